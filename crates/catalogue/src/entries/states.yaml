# States that people name in words of their own: `my pod is in CrashLoopBackOff, what now?`. They hold only where nothing else in the text
# tells more; of several that are named the first counts. What kubectl itself prints is judged by rules.

- id: named-unknown-metric
  source: kubernetes/kubernetes pkg/controller/podautoscaler/horizontal.go; kubernetes/kubernetes pkg/controller/podautoscaler/replica_calculator.go
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - '<unknown>'
    - 'FailedGetResourceMetric'
    - 'unable to get metrics'
    - 'hpa … unknown'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: '<unknown>: the autoscaler cannot get metrics'
    why: Usually metrics-server is missing or failing, or a container has no CPU or memory request to calculate utilization from. Custom and external metrics need their own adapter.
    fix: Check that `kubectl top pods` works, then that every container in the workload has a request.
  zh:
    title: <unknown>：自动扩缩器取不到指标
    why: 通常是 metrics-server 缺失或故障，或容器没有用于计算利用率的 CPU 或内存 request。自定义指标和外部指标需要各自的适配器。
    fix: 先确认 `kubectl top pods` 可用，再确认该工作负载的每个容器都设置了 request。
  next:
    - kubectl top pods{all}
    - kubectl describe hpa{all}
  samples:
    - my hpa shows <unknown>/80%
- id: named-external-pending
  source: kubernetes/kubernetes pkg/printers/internalversion/printers.go
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'EXTERNAL-IP'
    - 'external ip'
    - '外部 IP'
    - 'LoadBalancer … pending'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: The LoadBalancer Service has no external IP
    why: 'Kubernetes does not assign external IPs itself: it relies on a cloud controller or, on your own machines, on MetalLB, kube-vip or `minikube tunnel`. For ClusterIP and NodePort Services, an EXTERNAL-IP of <none> is normal.'
    fix: Check the Service's events for load balancer errors. If the cluster has no such controller, install one or use a NodePort.
  zh:
    title: LoadBalancer 类型的 Service 没有外部 IP
    why: Kubernetes 自身不分配外部 IP，而是依赖云控制器；在自建机器上则依赖 MetalLB、kube-vip 或 `minikube tunnel`。ClusterIP 和 NodePort 类型的 Service，其 EXTERNAL-IP 为 <none> 属于正常。
    fix: 查看 Service 的事件中是否有负载均衡器错误。如果集群没有此类控制器，请安装一个或改用 NodePort。
  next:
    - kubectl get services{all}
  samples:
    - why is the EXTERNAL-IP of my service pending
- id: named-cordoned
  source: kubernetes/kubernetes pkg/printers/internalversion/printers.go
  severity: warning
  site: [node]
  role: hearsay
  speakers: any
  patterns:
    - 'SchedulingDisabled'
    - 'is cordoned'
    - 'are cordoned'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'SchedulingDisabled: the node is cordoned and marked unschedulable'
    why: The node was cordoned with `kubectl cordon` or `kubectl drain`, or by an upgrade or autoscaler. Cordoning alone does not stop running pods, and DaemonSet pods are still scheduled there.
    fix: Run `kubectl uncordon NODE` when the maintenance is finished.
  zh:
    title: SchedulingDisabled：节点已被封锁并标记为不可调度
    why: 节点被 `kubectl cordon` 或 `kubectl drain` 封锁，或被升级程序、自动扩缩器封锁。仅封锁节点不会停止正在运行的 Pod，DaemonSet 的 Pod 也仍会调度到该节点。
    fix: '维护结束后，执行 `kubectl uncordon NODE`。'
  next:
    - kubectl get nodes
  samples:
    - 'my node shows SchedulingDisabled since the upgrade'
- id: named-claim-pending
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: warning
  site: [storage]
  role: hearsay
  speakers: any
  patterns:
    - 'pvc … Pending'
    - 'claim … Pending'
    - '存储卷声明 … Pending'
    - '存储卷声明 … 绑定'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'Pending: a PersistentVolumeClaim has no volume yet'
    why: Usually the StorageClass is missing, its provisioner is not working, or no PersistentVolume matches the size, access mode and StorageClass. With WaitForFirstConsumer, the PVC stays Pending until a pod uses it.
    fix: Get the PVC's events and paste them here.
  zh:
    title: 'Pending：PVC 尚未绑定存储卷'
    why: 通常是 StorageClass 不存在或其制备器没有工作，或没有容量、访问模式和 StorageClass 都匹配的 PV。使用 WaitForFirstConsumer 时，PVC 在有 Pod 使用之前会保持 Pending。
    fix: 获取 PVC 的事件，并粘贴到这里。
  next:
    - kubectl describe pvc{all}
    - kubectl get storageclasses
  samples:
    - 'pvc 一直 Pending 绑定不上'
    - 'why is my pvc still Pending'
- id: named-no-room
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/noderesources/fit.go
  severity: warning
  site: [scheduler, node]
  role: hearsay
  tags: [guesses]
  speakers: any
  patterns:
    - '资源不足'
    - 'cpu 不足'
    - 'CPU不足'
  unless: ['磁盘', '存储']
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: Probably no node has enough free CPU or memory for the pod
    why: The scheduler counts the pods' requests, not their actual usage.
    fix: Lower the requests of this pod or other pods, or add a node.
  zh:
    title: 很可能没有节点有足够的空闲 CPU 或内存来运行该 Pod
    why: '调度器按所有 Pod 的 request 之和计算，与实际用量无关。'
    fix: '调低该 Pod 或其他 Pod 的 request，或增加节点。'
  next:
    - kubectl describe nodes
  samples:
    - 'cpu 不足，0/3 节点可用'
- id: named-taint
  source: kubernetes/kubernetes pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go
  severity: warning
  site: [scheduler, node]
  role: hearsay
  speakers: any
  patterns:
    - '污点'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: A NoSchedule or NoExecute taint keeps off pods that do not tolerate it
    why: Control-plane nodes are usually tainted by default, and unhealthy nodes are tainted automatically.
    fix: 'Fix an unhealthy node to clear its taint. For other taints, add a toleration to the pod. On a single-node cluster, remove the control-plane taint: `kubectl taint nodes --all node-role.kubernetes.io/control-plane-`.'
  zh:
    title: NoSchedule 或 NoExecute 污点会排斥不容忍它的 Pod
    why: 控制平面节点通常默认带有污点，不健康的节点会被自动加上污点。
    fix: '节点故障排除后，对应的污点会自动消失。其他污点需为 Pod 添加对应的容忍度。单节点集群可删除控制平面的污点：`kubectl taint nodes --all node-role.kubernetes.io/control-plane-`。'
  next:
    - kubectl describe nodes
  samples:
    - 'master 节点不能调度 pod，提示有污点'
- id: named-evicted
  source: kubernetes/kubernetes pkg/kubelet/eviction/helpers.go
  severity: warning
  site: [pod]
  role: hearsay
  tags: [guesses]
  speakers: any
  patterns:
    - 'Evicted'
    - '被驱逐'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'Evicted: pods were stopped, usually because memory or disk space ran low'
    why: Under memory pressure, the kubelet first evicts pods that exceed their requests. Pods are also evicted for exceeding their ephemeral-storage limit, or by a drain or autoscaler. An evicted pod does not restart; its controller, if any, creates a replacement.
    fix: Read the evicted pod's status message or events for the reason. If a resource ran low, free up or add capacity, and set requests and limits to match actual usage.
  zh:
    title: Evicted：Pod 被驱逐，通常是因为内存或磁盘不足
    why: 内存紧张时，kubelet 会先驱逐用量超过 request 的 Pod。Pod 也会因超过 ephemeral-storage 限制、节点排空或自动扩缩而被驱逐。被驱逐的 Pod 不会重启；如果有控制器，控制器会创建替代的 Pod。
    fix: 从被驱逐 Pod 的状态消息或事件中查找原因。如果是资源不足，请释放或增加容量，并按实际用量设置 request 和 limit。
  next:
    - kubectl describe nodes
    - kubectl get pods -A --field-selector status.phase=Failed
  samples:
    - 'why are my pods Evicted every night'
    - 'pod 半夜被驱逐是什么原因'
- id: named-probe
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: warning
  site: [pod]
  role: hearsay
  speakers: any
  patterns:
    - '探针失败'
    - '健康检查失败'
    - '探测失败'
    - 'probe fails'
    - 'probes fail'
    - 'failing probe'
    - 'failing health check'
  unless: ['load balancer', 'target group', '负载均衡']
  programs: [people]
  requires_program: true
  fallback: true
  short_why: [2]
  en:
    title: A container's probe is failing
    why: Repeated liveness or startup probe failures restart the container; readiness failures remove the pod from Service endpoints. Usually the application is down, slow to start, or listening on another port or path.
    fix: Check that the probe's port and path match the application. If it starts slowly, add a startup probe with a high failureThreshold.
  zh:
    title: '容器的探针失败'
    why: 存活探针或启动探针连续失败会重启容器；就绪探针失败会把 Pod 从 Service 的端点中移除。通常是应用没有运行、启动较慢，或监听其他端口或路径。
    fix: 确认探针的端口和路径与应用一致。如果应用启动较慢，添加 failureThreshold 较高的启动探针。
  next:
    - kubectl describe pod {pod}
  samples:
    - '存活探针失败导致容器一直重启'
    - 'my readiness probe fails after the update'
- id: named-container-config
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go; kubernetes/kubernetes pkg/kubelet/container/sync_result.go
  severity: warning
  site: [kubelet, config]
  role: hearsay
  speakers: any
  patterns:
    - 'CreateContainerConfigError'
    - 'CreateContainerError'
    - 'RunContainerError'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: The container cannot be created or started
    why: Usually a referenced ConfigMap, Secret or key is missing, or the command is not in the image. The pod's events show the exact error.
    fix: Get the pod's events and paste them here.
  zh:
    title: 容器无法创建或启动
    why: 通常是引用的 ConfigMap、Secret 或键不存在，或镜像中没有该命令。Pod 的事件会显示具体错误。
    fix: 获取 Pod 的事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
  samples:
    - my pod shows CreateContainerConfigError
- id: named-image-pull
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go; kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: warning
  site: [runtime, registry]
  role: hearsay
  speakers: any
  patterns:
    - 'ImagePullBackOff'
    - 'ErrImagePull'
    - '拉取镜像失败'
    - '镜像拉取失败'
    - '拉取不'
    - '拉不到'
    - '拉不下来'
    - '无法拉取'
    - '拉取超时'
    - '拉取镜像超时'
    - 'cannot pull'
    - 'can''t pull'
    - 'pull fails'
    - 'fails to pull'
  unless: ['from git ', 'git pull', '代码']
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'ImagePullBackOff: the node cannot pull the image'
    why: Usually the name or tag is wrong, or the registry requires credentials or is unreachable. The pod's events show the pull error.
    fix: Get the pod's events and paste them here.
  zh:
    title: ImagePullBackOff：节点无法拉取镜像
    why: 通常是镜像名或标签有误，或镜像仓库需要凭据或不可达。Pod 的事件会显示拉取错误。
    fix: 获取 Pod 的事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
  samples:
    - why does it say ImagePullBackOff
    - Pod 一直 ImagePullBackOff 怎么办
- id: named-oom-killed
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/helpers.go
  severity: warning
  site: [pod]
  role: hearsay
  speakers: any
  patterns:
    - 'OOMKilled'
    - 'OOM killed'
    - 'exit code 137'
    - '退出码 137'
    - 'pod … 内存溢出'
    - '容器 … 内存溢出'
    - '退出码137'
    - '退出码是137'
    - '退出码为 137'
    - '被 OOM'
    - 'OOM 了'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'OOMKilled: a container ran out of memory'
    why: The kernel kills the process when the container reaches its memory limit or the node runs out of memory. Exit code 137 alone can also mean a forced kill after a failed liveness probe or a pod deletion.
    fix: Check that the container's last state is OOMKilled. If so, compare the memory limit with actual usage, then raise the limit or reduce the application's memory use.
  zh:
    title: OOMKilled：容器内存不足
    why: 容器达到内存限制或节点内存耗尽时，内核会终止进程。仅有退出码 137 时，也可能是存活探针失败或删除 Pod 后被强制终止。
    fix: 确认容器的上一次状态是 OOMKilled。如果是，对比内存限制与实际用量，然后调高限制或减少应用的内存占用。
  next:
    - kubectl describe pod {pod}
    - kubectl top pod {pod} --containers
  samples:
    - why do I get OOMKilled all the time
- id: named-mount
  source: kubernetes/kubernetes pkg/controller/volume/attachdetach/reconciler/reconciler.go; kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'FailedMount'
    - 'FailedAttachVolume'
    - '挂载失败'
    - '挂载不'
    - '挂载超时'
    - '无法挂载'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: One of the pod's volumes cannot be attached or mounted
    why: Usually the disk is still attached to another node, the storage is unreachable, or a ConfigMap or Secret is missing. The event message shows which.
    fix: Get the pod's events and paste them here.
  zh:
    title: Pod 的存储卷无法挂接或挂载
    why: 通常是磁盘仍挂接在其他节点上、存储不可达，或缺少 ConfigMap、Secret。事件消息会说明是哪一种。
    fix: 获取 Pod 的事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
    - kubectl get volumeattachments
  samples:
    - we see FailedMount on one node
- id: named-crash-loop
  source: kubernetes/kubernetes pkg/kubelet/container/sync_result.go
  severity: warning
  site: [pod]
  role: hearsay
  speakers: any
  patterns:
    - 'CrashLoopBackOff'
    - 'crash loop'
    - 'crashloop'
    - 'Init:Error'
    - 'keeps restarting'
    - '反复重启'
    - '不断重启'
    - '一直重启'
    - '不停重启'
    - '频繁重启'
    - 'pod … 自动重启'
    - '容器 … 自动重启'
    - '无限重启'
    - 'keep restarting'
    - 'restarts again and again'
    - 'pod restarts every'
    - 'container restarts every'
    - 'exits immediately'
    - 'keeps crashing'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'CrashLoopBackOff: a container keeps crashing and restarting'
    why: The container's process exits, is killed or fails to start. Its last log lines and exit code usually show why.
    fix: Get the log of the previous run and paste its last lines here.
  zh:
    title: CrashLoopBackOff：容器反复崩溃并重启
    why: 容器的进程退出、被终止或无法启动。最后几行日志和退出码通常会说明原因。
    fix: 获取上一次运行的日志，并把最后几行粘贴到这里。
  next:
    - kubectl logs {pod} --previous --all-containers
    - kubectl describe pod {pod}
  samples:
    - my pod is in CrashLoopBackOff, what now?
    - Pod 一直重启怎么办
- id: named-exit-code
  source: unconfirmed
  severity: warning
  site: [pod]
  role: hearsay
  speakers: any
  patterns:
    - 'exit code'
    - 'pod … exit status'
    - 'container … exit status'
    - 'exit status … pod'
    - 'exit status … mean'
    - 'exited with code'
    - '退出码'
    - '退出状态码'
    - '退出代码'
  programs: [people]
  requires_program: true
  fallback: true
  short_why: [1, 2, 3, 4, 5, 6]
  en:
    title: The exit code shows why the container stopped
    why: '137: SIGKILL, often out of memory or after a failed probe. 143: SIGTERM. 139: segmentation fault. 126 or 127: command not executable or not found. 255: often a node restart, or exit(-1). Most other codes are defined by the application.'
    fix: Get the log of the previous run and paste its last lines here.
  zh:
    title: 退出码说明容器停止的原因
    why: 137：SIGKILL，多为内存不足或探针失败。143：SIGTERM。139：段错误。126、127：命令不可执行或不存在。255：多为节点重启，或 exit(-1)。其他退出码大多由应用自行定义。
    fix: 获取上一次运行的日志，并把最后几行粘贴到这里。
  next:
    - kubectl logs {pod} --previous --all-containers
    - kubectl describe pod {pod}
  samples:
    - what does exit code 1 mean for my pod
    - 容器的退出状态码是 255，从哪里看原因
- id: named-creating
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go; kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'ContainerCreating'
    - 'FailedCreatePodSandBox'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'ContainerCreating: the node is still setting up the pod''s volumes, network or image'
    why: If the pod is stuck, its events show which step is failing.
    fix: Get the pod's events and paste them here.
  zh:
    title: ContainerCreating：节点仍在准备 Pod 的存储卷、网络或镜像
    why: 如果 Pod 卡住，其事件会显示哪一步失败。
    fix: 获取 Pod 的事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
  samples:
    - the pods hang in ContainerCreating, what can I do?
- id: named-gateway-error
  source: unconfirmed
  severity: warning
  site: [entry, service]
  role: hearsay
  speakers: any
  patterns:
    - 'bad gateway'
    - 'gateway time-out'
    - 'gateway timeout'
    - '503 service'
    - 'returns 50'
    - 'get a 50'
    - '报错 50'
    - '返回 50'
  unless: [probe, 探针]
  programs: [people]
  requires_program: true
  fallback: true
  short_why: [1, 2]
  en:
    title: The proxy or its backend returns a server error
    why: 502 and 503 usually mean that the Service has no ready pods or targets the wrong port. 504 means that the backend did not respond in time. 500 usually comes from the application itself.
    fix: Check that the Service has endpoints and that its targetPort matches the port that the application listens on. For 500 and 504, read the application's log.
  zh:
    title: 代理或其后端返回服务器错误
    why: 502 和 503 通常表示 Service 没有就绪的 Pod，或指向了错误的端口。504 表示后端未及时响应。500 通常来自应用本身。
    fix: 确认 Service 有端点，且 targetPort 与应用监听的端口一致。遇到 500 和 504 时，查看应用的日志。
  next:
    - kubectl get endpointslices{all}
    - kubectl get pods{all} -o wide
  samples:
    - why do I get a 502 from my ingress
- id: named-terminating
  source: kubernetes/kubernetes pkg/printers/internalversion/printers.go
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'Terminating'
    - '删不掉'
    - '无法删除'
    - '删除不了'
    - 'cannot delete'
    - 'can''t delete'
  unless: ['权限', forbidden, permission]
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: The object is stuck in Terminating or cannot be deleted
    why: Usually a pod's containers have not stopped, its node is unreachable, or a finalizer is waiting for cleanup or for a failing controller. A namespace waits for the objects in it. If the object is not Terminating, its controller may be recreating it, or the deletion was denied.
    fix: Check the object's finalizers and, for a pod, its node. Force deletion can leave processes running or external resources behind.
  zh:
    title: 对象卡在 Terminating 或无法删除
    why: 通常是 Pod 的容器尚未停止、其节点不可达，或 finalizer 在等待清理完成或等待出故障的控制器。命名空间会等待其中的对象删除。如果对象不处于 Terminating，可能是控制器重新创建了它，或删除请求被拒绝。
    fix: 检查对象的 finalizer；如果是 Pod，还要检查其节点。强制删除可能留下仍在运行的进程或外部资源。
  next:
    - kubectl get pods{all} -o wide
    - kubectl get namespaces
  samples:
    - my namespace is stuck in Terminating
- id: named-node-not-ready
  source: kubernetes/kubernetes pkg/printers/internalversion/printers.go
  severity: warning
  site: [node]
  role: hearsay
  speakers: any
  patterns:
    - 'NotReady'
    - 'node is not ready'
    - 'nodes are not ready'
    - 'node not ready'
    - '未就绪'
    - '不就绪'
  unless: [pod, '容器']
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'NotReady: a node is unhealthy or unreachable'
    why: Usually its kubelet has stopped reporting, or reports that the container runtime or the pod network is not ready. If only a pod is not ready, usually a container has stopped or is failing its readiness probe.
    fix: Get the node's conditions and its kubelet log, and paste them here.
  zh:
    title: NotReady：节点不健康或不可达
    why: 通常是 kubelet 停止上报，或报告容器运行时、Pod 网络未就绪。如果只是 Pod 未就绪，通常是容器已停止或就绪探针失败。
    fix: 先查看节点的状况（Conditions），再查看该节点上 kubelet 的日志，并粘贴到这里。
  next:
    - kubectl describe nodes
    - node: journalctl -u kubelet -n 50 --no-pager
      en: why the kubelet is not ready
      zh: kubelet 未就绪的原因
  samples:
    - my node is NotReady since the update
    - 节点 NotReady 怎么排查
- id: named-pending
  source: kubernetes/kubernetes pkg/scheduler/schedule_one.go
  severity: warning
  role: hearsay
  tags: [guesses]
  speakers: any
  patterns:
    - 'Pending'
    - 'FailedScheduling'
  unless: [external, 外部]
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'Pending: the pod is not scheduled yet, or its containers have not started'
    why: If the pod is not scheduled, a FailedScheduling event shows the reason, such as insufficient CPU or memory, a taint, a node selector or an unbound volume.
    fix: Get the pod's events and paste them here.
  zh:
    title: Pending：Pod 尚未被调度，或其容器尚未启动
    why: 如果 Pod 未被调度，FailedScheduling 事件会显示原因，例如 CPU 或内存不足、污点、节点选择器或未绑定的卷。
    fix: 获取 Pod 的事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
    - kubectl get events -A --field-selector reason=FailedScheduling
  samples:
    - my pod stays Pending, why?
    - Pod 一直处于 Pending 状态怎么办
- id: named-websocket
  source: kubernetes/ingress-nginx internal/ingress/controller/config/config.go
  severity: warning
  role: hearsay
  tags: [guesses]
  speakers: any
  patterns:
    - 'websocket … disconnect'
    - 'websocket … break'
    - 'websocket … close'
    - 'websocket … drop'
    - 'websocket … 断'
    - 'websocket … 超时'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: A proxy may be closing idle WebSocket connections
    why: ingress-nginx closes idle connections after 60 seconds by default, and cloud load balancers have their own idle timeouts. ingress-nginx also drops open connections a few minutes after a configuration reload.
    fix: Send a ping every 30 seconds, or raise the Ingress's proxy-read-timeout and proxy-send-timeout annotations.
  zh:
    title: 可能是代理断开了空闲的 WebSocket 连接
    why: ingress-nginx 默认在空闲 60 秒后断开连接，云负载均衡器也有各自的空闲超时。ingress-nginx 重新加载配置几分钟后，也会断开原有的连接。
    fix: '让程序每 30 秒发送一次 ping，或调高 Ingress 的注解 proxy-read-timeout 和 proxy-send-timeout。'
  next:
    - kubectl describe ingress{all}
  samples:
    - 'my websocket connections break after 60 seconds behind the ingress'
- id: named-api-silent
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: warning
  site: [kubectl, api-server]
  role: hearsay
  speakers: any
  patterns:
    - 'kubectl 连不'
    - 'kubectl 连接不'
    - 'kubectl 无法连接'
    - '连不上 6443'
    - '连不上 apiserver'
    - 'apiserver 连不上'
    - 'apiserver 起不来'
    - '集群都挂'
    - '集群挂了'
    - '集群访问不了'
    - 'kubectl cannot connect'
    - 'kubectl can not connect'
    - 'kubectl can''t connect'
    - 'cannot connect to the cluster'
    - 'can''t connect to the cluster'
    - 'kubectl cannot reach'
    - 'kubectl can''t reach'
    - 'api server is down'
    - 'apiserver is down'
    - 'cluster is down'
  unless: ['cluster ip', 'cluster dns']
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: kubectl cannot connect to the API server
    why: Usually kube-apiserver or etcd is down, a certificate has expired, or the kubeconfig has an outdated address.
    fix: Check the address in the kubeconfig. Then find the exited containers on the control-plane node and read their logs.
  zh:
    title: kubectl 无法连接 API Server
    why: 通常是 kube-apiserver 或 etcd 没有运行、证书已过期，或 kubeconfig 中的地址已过时。
    fix: 先核对 kubeconfig 中的地址，再到控制平面节点上找出已退出的容器并查看其日志。
  next:
    - run: kubectl config view --minify
      en: which address kubectl uses
      zh: kubectl 使用的地址
    - node: 'crictl ps -a'
      en: which containers have exited
      zh: 哪个容器已退出
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: errors from the kubelet
      zh: kubelet 报告的错误
  samples:
    - 'after a reboot kubectl cannot connect, please help'
    - '重启服务器后整个集群都挂了，kubectl 连不上 6443 端口'
- id: named-forbidden
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go
  severity: warning
  site: [kubectl, api-server]
  role: hearsay
  speakers: any
  tags: [grants, guesses]
  patterns:
    - 'forbidden'
    - '没有权限'
    - '权限不足'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'Forbidden: the user or service account probably lacks a permission'
    why: An RBAC error names the user, verb and resource. A pod without serviceAccountName uses the `default` service account, which has almost no permissions. Quotas and admission policies also return Forbidden.
    fix: Read the full message. For an RBAC error, bind a Role or ClusterRole with only that permission to the user or service account.
  zh:
    title: Forbidden：用户或服务账号很可能缺少权限
    why: RBAC 错误会列出用户、动词和资源。未设置 serviceAccountName 的 Pod 使用 `default` 服务账号，它几乎没有权限。配额和准入策略也会返回 Forbidden。
    fix: 查看完整的消息。如果是 RBAC 错误，将只包含该权限的 Role 或 ClusterRole 绑定到该用户或服务账号。
  next:
    - kubectl get rolebindings,clusterrolebindings -A -o wide
  samples:
    - 'how do I fix the forbidden error in my pod'
    - 'serviceaccount 没有权限，提示报错 forbidden'
- id: named-init-waits
  source: kubernetes/kubernetes pkg/printers/internalversion/printers.go
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'Init:0/'
    - 'Init:1/'
    - 'Init:2/'
    - 'PodInitializing'
  programs: [people]
  requires_program: true
  fallback: true
  short_why: [2]
  en:
    title: 'Init: the pod is still initializing'
    why: Init containers run in order before the application starts. Often an init container is waiting for a database or another Service, or cannot start because a volume is not mounted. PodInitializing in the STATUS column means that they have finished and the main containers are starting.
    fix: Read the log of the running init container. If none is running, check the pod's events.
  zh:
    title: Init：Pod 仍在初始化
    why: Init 容器依次运行，之后应用才会启动。常见情况是某个 Init 容器在等待数据库或其他 Service，或因卷未挂载而无法启动。STATUS 列中的 PodInitializing 表示它们已完成，主容器正在启动。
    fix: 查看正在运行的 Init 容器的日志。如果没有正在运行的，请查看 Pod 的事件。
  next:
    - kubectl describe pod {pod}
    - kubectl logs {pod} --all-containers --tail=20
  samples:
    - 'my pod is stuck in Init:0/1 forever'
    - 'pod 一直卡在 Init:0/1'
- id: named-no-internet
  source: unconfirmed
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'not reach the internet'
    - 'can''t reach the internet'
    - 'not access the internet'
    - 'can''t access the internet'
    - 'not connect to the internet'
    - 'can''t connect to the internet'
    - 'no internet'
    - '不通外网'
    - '无法访问外网'
    - '不能访问外网'
    - '不了外网'
    - '不上外网'
    - '外网不通'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: Pods cannot reach the internet
    why: Usually a NetworkPolicy or firewall blocks egress, DNS is failing, the nodes do not forward or masquerade pod traffic, or the subnet has no NAT gateway.
    fix: Test from a node first. If that works, check DNS in the pod, the network plugin's masquerading, `sysctl net.ipv4.ip_forward` and NetworkPolicies.
  zh:
    title: 'Pod 无法访问外网'
    why: 通常是 NetworkPolicy 或防火墙拦截了出站流量、DNS 故障、节点没有转发或伪装 Pod 的流量，或子网没有 NAT 网关。
    fix: 先在节点上测试。如果节点正常，检查 Pod 中的 DNS、网络插件的地址伪装、`sysctl net.ipv4.ip_forward` 和 NetworkPolicy。
  next:
    - kubectl get networkpolicies -A
  samples:
    - 'my pods cannot reach the internet'
    - 'Pod 里面 ping 不通外网，但是宿主机可以'
- id: named-ingress-no-address
  source: unconfirmed
  severity: warning
  site: [entry]
  role: hearsay
  speakers: any
  patterns:
    - 'ingress … no address'
    - 'ingress … address is empty'
    - 'ingress … without address'
    - 'ingress … no ip'
    - 'ingress 没有 ADDRESS'
    - 'ingress … 没有地址'
    - 'ADDRESS 为空'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: The Ingress has no address
    why: Usually no ingress controller handles its IngressClass, or the controller has no address to publish. Kubernetes does not include an ingress controller.
    fix: Install a controller and set ingressClassName to a class from `kubectl get ingressclass`. If one is already running, check its Service's EXTERNAL-IP.
  zh:
    title: Ingress 没有地址
    why: 通常是没有控制器处理其 IngressClass，或控制器自身没有可发布的地址。Kubernetes 不自带 Ingress 控制器。
    fix: '安装控制器，并将 ingressClassName 设为 `kubectl get ingressclass` 中的一个。如果控制器已在运行，查看其 Service 的 EXTERNAL-IP。'
  next:
    - kubectl get ingressclass
  samples:
    - 'my ingress has no ADDRESS'
    - 'ingress 没有地址怎么办，一直卡住'
- id: named-web-404
  source: unconfirmed
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'get a 404'
    - 'a 404 from'
    - 'gives a 404'
    - '404 error'
    - 'error 404'
    - 'returns 404'
    - 'get 404'
    - '返回 404'
    - '返回404'
    - '报 404'
    - '报404'
    - '是 404'
    - '404 错误'
  unless: [helm, 'apt-get', 'docker build', pull, download]
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: '404: no route matches the host and path'
    why: Either no Ingress rule matches and the controller returns the 404, or the application does not serve that path.
    fix: Compare the Ingress's host and path with the URL, and check its ingressClassName. Then test the application directly with `kubectl port-forward`.
  zh:
    title: 404：没有与该主机名和路径匹配的路由
    why: 可能没有匹配的 Ingress 规则，此时由控制器返回 404；也可能是应用不提供该路径。
    fix: '核对 Ingress 的 host、path 和 ingressClassName 与所访问的地址。再用 `kubectl port-forward` 直接访问应用。'
  next:
    - kubectl get ingress{all}
    - kubectl describe ingress{all}
  samples:
    - 'I get a 404 from the ingress'
    - 'ingress 配置了域名，访问是 404，无法打开'
- id: named-cronjob-idle
  source: kubernetes/kubernetes pkg/controller/cronjob/cronjob_controllerv2.go
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'cronjob … not run'
    - 'cronjob not start'
    - 'cronjob does not start'
    - 'cronjob … not trigger'
    - 'cronjob … not execut'
    - 'cronjob … 没有执行'
    - 'cronjob … 不执行'
    - 'cronjob … 没执行'
    - '定时任务 … 没有执行'
    - '定时任务 … 不执行'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: The CronJob is not starting Jobs
    why: 'It may be suspended, blocked by a running Job (`concurrencyPolicy: Forbid`), or scheduled in a different time zone. Without `timeZone`, kube-controller-manager''s time zone applies, usually UTC.'
    fix: Check the CronJob's events and its SUSPEND and LAST SCHEDULE columns.
  zh:
    title: CronJob 没有启动 Job
    why: '它可能被挂起、被仍在运行的 Job 阻塞（`concurrencyPolicy: Forbid`），或按其他时区调度。未设置 `timeZone` 时使用 kube-controller-manager 的时区，通常是 UTC。'
    fix: 查看 CronJob 的事件，以及 SUSPEND 和 LAST SCHEDULE 列。
  next:
    - kubectl get cronjobs{all}
    - kubectl describe cronjobs{all}
  samples:
    - 'why does my cronjob not run at night'
    - 'cronjob 到时间没有执行，是不是卡住了'
- id: named-old-image
  source: unconfirmed
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - '还是旧版本'
    - '还是旧镜像'
    - '还是旧的镜像'
    - 'still runs the old'
    - 'still run the old'
    - 'still running the old'
    - 'still uses the old'
    - 'still use the old'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: The pods are still running the old image
    why: 'Pushing to the same tag does not trigger a rollout, and with `imagePullPolicy: IfNotPresent` nodes reuse their cached image. Old pods also remain while a rollout is stuck.'
    fix: 'Check that the rollout has completed, and give each build its own tag. With a fixed tag, set `imagePullPolicy: Always` and run `kubectl rollout restart deployment NAME`.'
  zh:
    title: 'Pod 仍在运行旧镜像'
    why: '推送相同的标签不会触发滚动更新，而且在 `imagePullPolicy: IfNotPresent` 下，节点会使用缓存的镜像。滚动更新卡住时，旧 Pod 也会保留。'
    fix: '确认滚动更新已完成，并为每次构建使用新标签。如果标签固定，设置 `imagePullPolicy: Always`，并执行 `kubectl rollout restart deployment NAME`。'
  next:
    - kubectl get pods{all} -o jsonpath='{.items[*].status.containerStatuses[*].imageID}'
  samples:
    - 'deployment 更新后 pod 还是旧版本，不能更新'
    - 'my deployment still runs the old version of my app'
- id: named-config-not-read
  source: unconfirmed
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'configmap … 没有变'
    - 'configmap … 不生效'
    - 'configmap … 没有更新'
    - 'configmap … 没更新'
    - 'configmap … not update'
    - 'configmap … not reflect'
    - 'configmap … not picked up'
    - 'configmap … not see'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: The application has not picked up the ConfigMap change
    why: Environment variables are set only when a container starts. Mounted files update within a minute or two, except with subPath, but many applications read them only at startup.
    fix: 'Restart the pods after each change: `kubectl rollout restart deployment NAME`.'
  zh:
    title: '修改后的 ConfigMap 没有在程序中生效'
    why: 环境变量只在容器启动时设置。挂载的文件会在一两分钟内更新（subPath 除外），但许多应用只在启动时读取。
    fix: '每次修改后重启 Pod：`kubectl rollout restart deployment NAME`。'
  next:
    - kubectl get pods{all}
  samples:
    - 'configmap 更新后 pod 里的配置没有变化'
    - 'my pod does not see the new ConfigMap, the configmap is not updated'
- id: named-not-reached
  source: unconfirmed
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - '访问不通'
    - '访问不了'
    - '无法访问'
    - '不能访问'
    - '访问不到'
    - '网络不通'
    - 'ping 不通'
    - 'cannot access'
    - 'can''t access'
    - 'unable to access'
    - 'not accessible'
    - 'can not access'
    - 'cannot open … browser'
    - 'can''t open … browser'
    - 'cannot reach'
    - 'can''t reach'
  unless: [file, directory, volume, permission, '文件', '目录']
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: A service in the cluster is unreachable
    why: A Service usually needs a selector that matches ready pods and a targetPort that they listen on. External access also needs a NodePort, LoadBalancer or Ingress, and open firewall ports. Even a working ClusterIP often does not answer ping.
    fix: Check that the pods are ready, then that the Service has endpoints, then that it responds from inside the cluster.
  zh:
    title: '集群中的服务无法访问'
    why: Service 的选择算符通常要匹配就绪的 Pod，targetPort 要与其监听端口一致。从集群外访问还需要 NodePort、LoadBalancer 或 Ingress，并放通防火墙。即使 ClusterIP 工作正常，也往往 ping 不通。
    fix: '依次确认：Pod 已就绪，Service 有端点，在集群内可以访问。'
  next:
    - kubectl get pods,svc,endpoints{all} -o wide
  samples:
    - 'nodeport 在集群外访问不了'
    - 'I cannot access my service from the browser'
- id: node-without-figures
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/metricsutil/metrics_printer.go
  severity: warning
  site: [node]
  role: state
  speakers: any
  patterns: 'usage: <unknown>'
  en:
    title: metrics-server has no metrics for this node
    why: Usually the node is new or down, or metrics-server cannot reach its kubelet on port 10250 or does not trust its certificate. Autoscalers may lack metrics for the node's pods.
    fix: Search the metrics-server log for the node's name.
  zh:
    title: metrics-server 取不到该节点的指标
    why: 通常是节点刚加入或已宕机，或 metrics-server 无法访问其 kubelet 的 10250 端口、不信任其证书。自动扩缩器可能因此缺少该节点上 Pod 的指标。
    fix: 在 metrics-server 的日志中查找该节点的名称。
  next:
    - kubectl logs -n kube-system deployment/metrics-server --tail=50
  samples:
    - 'usage: <unknown>'
