short_why:
  why_kubectl_returned: [1, 2]
brief:
  title: [Pod is missing, Pod 缺失]
en:
  summary: A control-plane node is missing one of its static pods.
  why_kubectl_returned: kubectl returned this list, so an API server is running. The kubelet probably cannot create its mirror pod.
  why_list_shows_scheduler: The list shows no other scheduler. If none is running, new pods stay Pending.
  why_list_shows_controller: The list shows no other controller manager. If none is running, pods are not created or replaced.
  why_component_still: The component is still running on other nodes, but with less redundancy.
  note_another_static: another static pod on that node
  note_list_no: the list has no {name} pod for that node
  title: The {name} pod is missing on {node}
  fix: Check that {manifests}/{name}.yaml exists on {node} and is valid. The kubelet's log shows why it rejects a manifest or cannot create a mirror pod.
  shows_manifest_exists: whether the manifest exists
  shows_container_running: whether the container is running
  shows_errors_about: errors about its manifest or mirror pod
zh:
  summary: 控制平面节点缺少一个静态 Pod。
  why_kubectl_returned: kubectl 取得了这份列表，说明有 API Server 在运行。很可能是 kubelet 无法创建代表它的镜像 Pod（mirror pod）。
  why_list_shows_scheduler: 列表中没有其他调度器。如果没有调度器在运行，新 Pod 会一直处于 Pending。
  why_list_shows_controller: 列表中没有其他控制器管理器。如果没有实例在运行，Pod 不会被创建或替换。
  why_component_still: 它仍在其他节点上运行，但冗余已减少。
  note_another_static: 该节点的另一个静态 Pod
  note_list_no: 列表中没有该节点的 {name} Pod
  title: '{node} 上缺少 {name} Pod'
  fix: 检查 {node} 上的 {manifests}/{name}.yaml 是否存在且有效。kubelet 的日志会说明它为何拒绝清单或无法创建镜像 Pod。
  shows_manifest_exists: 清单文件是否存在
  shows_container_running: 它的容器是否在运行
  shows_errors_about: 有关其清单或镜像 Pod 的错误
