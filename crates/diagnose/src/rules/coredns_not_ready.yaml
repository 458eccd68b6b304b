brief:
  title_cluster_dns_start: [Cluster has no nodes, 集群没有节点]
  title_cluster_dns_down: [No node fits, 没有合适的节点]
  cluster_dns_down_all: [Keeps crashing, 反复崩溃]
  cluster_dns_down_no: [Not ready, 未就绪]
en:
  summary: No cluster DNS pod is ready.
  note_not_ready: not ready
  note_also_not: also not ready
  note_dns_service: so the DNS Service has no endpoints
  title_cluster_dns_start: 'Cluster DNS cannot start: the cluster has no nodes yet'
  title_cluster_dns_down: 'Cluster DNS is down: {workload} cannot be scheduled on any node'
  cluster_dns_down_all: 'Cluster DNS is down: all {workload} pods are crash-looping'
  cluster_dns_down_no: 'Cluster DNS is down: no {workload} pod is ready ({state})'
  fix_join_node: Join a node to the cluster. A k0s controller runs pods only with `--enable-worker`; a k3s server does by default.
  fix_check_pod_scheduler: 'Check the pod''s events for the scheduler''s reason: nodes not Ready, insufficient resources, or no pod network yet.'
  fix_check_pod_forwarding: Check the pod's log for a forwarding loop, an error in the Corefile, or failed connections to the API server.
  fix_check_pod_plugin: Check the pod's events. Usually the network plugin on its node is failing or not installed.
  fix_check_pod_cannot: Check the pod's events and log. Usually it cannot reach the API server because the pod network or kube-proxy on its node is failing.
  shows_pod_events: the pod's events
  shows_any_node: whether any node is Ready; pods are scheduled only on Ready nodes
  shows_errors_end: errors at the end of the log
  why: No DNS pod is ready ({n} listed), so pods cannot resolve Service names or external names. Applications fail with "no such host", "EAI_AGAIN" or timeouts.
zh:
  summary: 集群 DNS 的 Pod 全部未就绪。
  note_not_ready: 未就绪
  note_also_not: 同样未就绪
  note_dns_service: 因此 DNS 的 Service 没有端点
  title_cluster_dns_start: 集群 DNS 在等待节点：集群中还没有节点
  title_cluster_dns_down: 集群 DNS 不可用：{workload} 无法调度到任何节点
  cluster_dns_down_all: 集群 DNS 不可用：{workload} 的 Pod 全部反复退出
  cluster_dns_down_no: 集群 DNS 不可用：{workload} 没有一个 Pod 就绪（{state}）
  fix_join_node: 将节点加入集群。k0s 控制节点只有以 `--enable-worker` 启动时才运行 Pod；k3s 服务器默认就会运行。
  fix_check_pod_scheduler: 在 Pod 的事件中查看调度器给出的原因：节点未就绪、资源不足，或尚无 Pod 网络。
  fix_check_pod_forwarding: 查看 Pod 的日志，确认是否有转发环路、Corefile 写错，或无法访问 API Server。
  fix_check_pod_plugin: 查看 Pod 的事件。通常是所在节点的网络插件失败，或没有安装。
  fix_check_pod_cannot: 查看其事件与日志：通常是无法访问 API Server，原因在于所在节点的 Pod 网络或 kube-proxy。
  shows_pod_events: 它的事件
  shows_any_node: 是否有节点为 Ready：只有这样的节点才接受 Pod
  shows_errors_end: 它最后的日志
  why: 没有 DNS Pod 就绪（共 {n} 个），任何 Pod 都无法解析域名，无论是 Service 还是外部地址。程序会报 "no such host"、"EAI_AGAIN" 或超时。
