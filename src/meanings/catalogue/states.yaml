# States that people name in words of their own: `my pod is in CrashLoopBackOff, what now?`. They hold only where nothing else in the text
# tells more; of several that are named the first counts. What kubectl itself prints is judged by rules.

- id: named-unknown-metric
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
    title: '<unknown>: the autoscaler gets no metrics'
    why: metrics-server is missing or does not work, or the containers have no CPU or memory request to compare with.
    fix: Check that `kubectl top pods` works, then that every container of the workload has a request.
  zh:
    title: <unknown>：自动扩缩器取不到指标
    why: 没有安装 metrics-server 或它不工作，或容器没有设置用于比较的 CPU、内存 request。
    fix: 先确认 `kubectl top pods` 可用，再确认该工作负载的每个容器都设置了 request。
  next:
    - kubectl top pods{all}
    - kubectl describe hpa{all}
  samples:
    - my hpa shows <unknown>/80%
- id: named-external-pending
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
    title: The Service of type LoadBalancer has no external address
    why: Kubernetes itself gives none. A cloud's controller does, or MetalLB, kube-vip or `minikube tunnel` on your own machines.
    fix: Install one of these, or use a NodePort or an Ingress.
  zh:
    title: LoadBalancer 类型的 Service 没有外部地址
    why: Kubernetes 自身不分配外部地址。它由云平台的控制器分配；自建机器上可用 MetalLB、kube-vip 或 `minikube tunnel`。
    fix: 安装其中一种，或改用 NodePort、Ingress。
  next:
    - kubectl get services{all}
  samples:
    - why is the EXTERNAL-IP of my service pending
- id: named-cordoned
  severity: warning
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
    title: 'SchedulingDisabled: the node takes no new pods'
    why: '`kubectl drain` or `kubectl cordon` marked it so, by hand or in an upgrade, and nobody took it back. Pods on it keep running.'
    fix: '`kubectl uncordon NODE`, once the maintenance is over.'
  zh:
    title: 'SchedulingDisabled：节点不再接受新的 Pod'
    why: '有人或升级程序执行了 `kubectl drain` 或 `kubectl cordon`，之后没有恢复。已有的 Pod 会继续运行。'
    fix: '维护结束后，执行 `kubectl uncordon NODE`。'
  next:
    - kubectl get nodes
  samples:
    - 'my node shows SchedulingDisabled since the upgrade'
- id: named-claim-pending
  severity: warning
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
    why: 'Its StorageClass is missing or has no working provisioner, or no PersistentVolume fits in size, access mode and class. With WaitForFirstConsumer it waits for a pod.'
    fix: 'Look at its events, and paste them here.'
  zh:
    title: 'Pending：PVC 尚未绑定存储卷'
    why: 'StorageClass 不存在或其制备器没有工作，或没有大小、访问模式和类别都匹配的 PV。使用 WaitForFirstConsumer 时，它会等待 Pod。'
    fix: '查看其事件，并粘贴到这里。'
  next:
    - kubectl describe pvc{all}
    - kubectl get storageclasses
  samples:
    - 'pvc 一直 Pending 绑定不上'
    - 'why is my pvc still Pending'
- id: named-no-room
  severity: warning
  role: hearsay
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
    title: 'No node has enough free CPU or memory for the pod'
    why: 'The scheduler adds up the requests of all pods, whatever they really use.'
    fix: 'Lower the requests of the pod or of others, or add a node.'
  zh:
    title: '没有节点有足够的空闲 CPU 或内存来运行该 Pod'
    why: '调度器按所有 Pod 的 request 之和计算，与实际用量无关。'
    fix: '调低该 Pod 或其他 Pod 的 request，或增加节点。'
  next:
    - kubectl describe nodes
  samples:
    - 'cpu 不足，0/3 节点可用'
- id: named-taint
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - '污点'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'A node with a taint takes only pods that tolerate it'
    why: 'Control-plane nodes have such a taint from the start, and nodes with a fault get one.'
    fix: 'Repair a faulty node, and its taint disappears. For other taints, add a toleration to the pod. With a single node, remove that of the control plane: `kubectl taint nodes --all node-role.kubernetes.io/control-plane-`.'
  zh:
    title: '带有污点的节点只接受容忍该污点的 Pod'
    why: '控制平面节点默认带有污点，出现故障的节点也会被加上污点。'
    fix: '节点故障排除后，对应的污点会自动消失。其他污点需为 Pod 添加对应的容忍度。单节点集群可删除控制平面的污点：`kubectl taint nodes --all node-role.kubernetes.io/control-plane-`。'
  next:
    - kubectl describe nodes
  samples:
    - 'master 节点不能调度 pod，提示有污点'
- id: named-evicted
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'Evicted'
    - '被驱逐'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'Evicted: disk or memory ran short, so the kubelet ended pods'
    why: 'Pods that use more than they request go first. An evicted pod never comes back; its workload makes a new one.'
    fix: 'The message of the evicted pod tells what ran short. Free or add it, and set requests and limits that match the real use.'
  zh:
    title: 'Evicted：磁盘或内存不足，kubelet 驱逐了 Pod'
    why: '用量超过 request 的 Pod 会先被驱逐。被驱逐的 Pod 不会恢复，由其工作负载新建。'
    fix: '被驱逐 Pod 的消息会说明缺少哪种资源。清理或扩容，并按实际用量设置 request 和 limit。'
  next:
    - kubectl describe nodes
    - kubectl get pods -A --field-selector status.phase=Failed
  samples:
    - 'why are my pods Evicted every night'
    - 'pod 半夜被驱逐是什么原因'
- id: named-probe
  severity: warning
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
  en:
    title: 'A probe of a container fails'
    why: 'After a failed liveness or startup probe the container is restarted; after a failed readiness probe its Services leave it out. The program is down, slow to start, or answers on another port or path.'
    fix: 'Compare port and path of the probe with the program. If it only starts slowly, add a startup probe with a high failureThreshold.'
  zh:
    title: '容器的探针失败'
    why: '存活探针或启动探针失败后，容器会重启；就绪探针失败后，Service 不再向它转发流量。原因是程序没有运行、启动较慢，或探针的端口、路径不对。'
    fix: '核对探针的端口和路径。如果只是启动较慢，添加 failureThreshold 较高的启动探针。'
  next:
    - kubectl describe pod {pod}
  samples:
    - '存活探针失败导致容器一直重启'
    - 'my readiness probe fails after the update'
- id: named-container-config
  severity: warning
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
    title: The container cannot be created from its configuration
    why: Mostly a ConfigMap, a Secret or a key in one of them is missing, or the command is not in the image. The pod's events name it.
    fix: Look at the events, and paste them here.
  zh:
    title: 无法按配置创建容器
    why: 多半是缺少 ConfigMap、Secret 或其中的键，或镜像中没有启动命令。Pod 的事件会指出具体是哪一个。
    fix: 查看事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
  samples:
    - my pod shows CreateContainerConfigError
- id: named-image-pull
  severity: warning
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
    title: 'ImagePullBackOff: the node cannot get the image'
    why: The name or tag is wrong, the registry asks for a login, or the node does not reach it. The pod's events quote the registry's answer.
    fix: Look at the events, and paste them here.
  zh:
    title: ImagePullBackOff：节点无法获取镜像
    why: 镜像名或标签有误、镜像仓库需要登录，或节点连不上仓库。Pod 的事件中有仓库的答复。
    fix: 查看事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
  samples:
    - why does it say ImagePullBackOff
    - Pod 一直 ImagePullBackOff 怎么办
- id: named-oom-killed
  severity: warning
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
    title: 'OOMKilled: a container used more memory than its limit'
    why: The kernel ends the process at the limit. Exit code 137 alone can also mean that a failed liveness probe or a deletion ended it.
    fix: Compare the limit with what the program uses, then raise the limit or make the program use less.
  zh:
    title: OOMKilled：容器使用的内存超过了限制
    why: 达到限制时内核会终止进程。仅有退出码 137 时，也可能是存活探针失败或删除操作终止了它。
    fix: 对比内存限制与程序的实际用量，然后调高限制或减少程序的内存占用。
  next:
    - kubectl describe pod {pod}
    - kubectl top pod {pod} --containers
  samples:
    - why do I get OOMKilled all the time
- id: named-mount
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
    title: A volume of the pod cannot be attached or mounted
    why: The disk is still attached to another node, the storage does not answer, or a ConfigMap or Secret is missing. The event's message says which.
    fix: Look at the events, and paste them here.
  zh:
    title: Pod 的存储卷无法挂接或挂载
    why: 磁盘仍挂接在其他节点上、存储服务没有响应，或缺少 ConfigMap、Secret。事件消息会说明是哪一种。
    fix: 查看事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
    - kubectl get volumeattachments
  samples:
    - we see FailedMount on one node
- id: named-crash-loop
  severity: warning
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
    title: 'CrashLoopBackOff: a container starts and ends again and again'
    why: The program in it ends by itself, is killed, or cannot be started. Its last log lines and its exit code say why.
    fix: Read the last lines before it ended, and paste them here.
  zh:
    title: CrashLoopBackOff：容器反复启动又退出
    why: 容器中的程序自行退出、被终止或无法启动。最后几行日志和退出码会说明原因。
    fix: 查看它退出前的最后几行日志，并粘贴到这里。
  next:
    - kubectl logs {pod} --previous --all-containers
    - kubectl describe pod {pod}
  samples:
    - my pod is in CrashLoopBackOff, what now?
    - Pod 一直重启怎么办
- id: named-exit-code
  severity: warning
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
  en:
    title: The exit code shows why the container stopped
    why: '137: killed, for memory or after a failed probe. 143: told to stop. 139: crashed. 126, 127: its command cannot be run. 255: lost when its node restarted, or ended with -1. Other codes come from the program itself.'
    fix: Read the last lines before it ended, and paste them here.
  zh:
    title: 退出码说明容器是怎样结束的
    why: 137：被强制终止（内存不足，或探针失败）。143：收到终止信号。139：内存访问错误。126、127：命令无法执行。255：节点重启时丢失，或程序以 -1 退出。其他数字由程序自己决定。
    fix: 查看它退出前的最后几行日志，并粘贴到这里。
  next:
    - kubectl logs {pod} --previous --all-containers
    - kubectl describe pod {pod}
  samples:
    - what does exit code 1 mean for my pod
    - 容器的退出状态码是 255，从哪里看原因
- id: named-creating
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
    title: 'ContainerCreating: the node cannot prepare the network or a volume of the pod'
    why: Its events say what fails.
    fix: Look at the events, and paste them here.
  zh:
    title: ContainerCreating：节点无法准备好 Pod 的网络或存储卷
    why: 事件会说明哪一步失败。
    fix: 查看事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
  samples:
    - the pods hang in ContainerCreating, what can I do?
- id: named-gateway-error
  severity: warning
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
  en:
    title: 'The proxy in front gets no answer from the application behind it'
    why: '502 and 503 mostly mean that no ready pod stands behind the Service, or that its port is not the one that the program listens on; 504 that the program answers too slowly.'
    fix: Check that the Service has endpoints, and that its targetPort is the port of the program.
  zh:
    title: 前端代理没有得到后端应用的响应
    why: 502 和 503 多半表示 Service 后面没有就绪的 Pod，或端口与程序监听的端口不一致；504 表示程序响应太慢。
    fix: 确认 Service 有端点，且 targetPort 就是程序监听的端口。
  next:
    - kubectl get endpointslices{all}
    - kubectl get pods{all} -o wide
  samples:
    - why do I get a 502 from my ingress
- id: named-terminating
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
    title: 'Terminating: something was deleted and does not go away'
    why: Its processes have not ended, its node does not answer, or a finalizer waits for a controller that is gone.
    fix: Look at its finalizers and its node before you delete anything by force.
  zh:
    title: Terminating：对象已请求删除，但一直没有消失
    why: 进程没有退出、节点没有响应，或 finalizer 在等待一个已不存在的控制器。
    fix: 强制删除之前，先查看它的 finalizer 和所在节点。
  next:
    - kubectl get pods{all} -o wide
    - kubectl get namespaces
  samples:
    - my namespace is stuck in Terminating
- id: named-node-not-ready
  severity: warning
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
    title: 'NotReady: a node cannot run pods'
    why: Its kubelet has stopped reporting, or reports that the container runtime or the pod network is not ready.
    fix: Look at the conditions of the node, then at the kubelet's log on it, and paste them here.
  zh:
    title: NotReady：节点无法运行 Pod
    why: kubelet 停止上报，或报告容器运行时、Pod 网络未就绪。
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
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'Pending'
    - 'FailedScheduling'
  unless: [external, 外部]
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'Pending: no node has been found for the pod, or its images are still being pulled'
    why: The scheduler writes the reason into an event of the pod, such as too little CPU or memory, a taint, a node selector or a volume.
    fix: Look at the events, and paste them here.
  zh:
    title: Pending：尚未为 Pod 找到节点，或仍在拉取镜像
    why: 调度器会把原因写进 Pod 的事件，例如 CPU 或内存不足、污点、节点选择器或存储卷。
    fix: 查看事件，并粘贴到这里。
  next:
    - kubectl describe pod {pod}
    - kubectl get events -A --field-selector reason=FailedScheduling
  samples:
    - my pod stays Pending, why?
    - Pod 一直处于 Pending 状态怎么办
- id: named-websocket
  severity: warning
  role: hearsay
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
    title: 'A proxy ends WebSocket connections that are silent for a while'
    why: 'ingress-nginx does so after 60 seconds, many cloud load balancers too. It also ends all of them some minutes after it reloads its configuration.'
    fix: 'Let the program send a ping every 30 seconds, or raise the annotations proxy-read-timeout and proxy-send-timeout of the Ingress.'
  zh:
    title: '代理会断开一段时间没有数据的 WebSocket 连接'
    why: 'ingress-nginx 默认在 60 秒后断开，许多云负载均衡器也是如此。它重新加载配置几分钟后，也会断开原有的所有连接。'
    fix: '让程序每 30 秒发送一次 ping，或调高 Ingress 的注解 proxy-read-timeout 和 proxy-send-timeout。'
  next:
    - kubectl describe ingress{all}
  samples:
    - 'my websocket connections break after 60 seconds behind the ingress'
- id: named-api-silent
  severity: warning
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
    title: 'kubectl gets no answer from the API server'
    why: 'kube-apiserver or its etcd does not run, its certificate has expired, or kubectl has an old address.'
    fix: 'On the control plane look which of the containers have ended, then read the log of that one.'
  zh:
    title: 'kubectl 得不到 API 服务器的应答'
    why: 'kube-apiserver 或其 etcd 没有运行、证书已过期，或 kubectl 使用了旧地址。'
    fix: '在控制平面节点上查看哪个容器已退出，再查看其日志。'
  next:
    - run: kubectl config view --minify
      en: which address kubectl uses
      zh: kubectl 使用的地址
    - node: 'crictl ps -a'
      en: which container has ended
      zh: 哪个容器已退出
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: what the kubelet says
      zh: kubelet 的日志
  samples:
    - 'after a reboot kubectl cannot connect, please help'
    - '重启服务器后整个集群都挂了，kubectl 连不上 6443 端口'
- id: named-forbidden
  severity: warning
  role: hearsay
  speakers: any
  patterns:
    - 'forbidden'
    - '没有权限'
    - '权限不足'
  programs: [people]
  requires_program: true
  fallback: true
  en:
    title: 'Forbidden: the user or service account lacks a right'
    why: 'The message names the user, the verb and the resource. A pod without its own service account uses `default`, which may do next to nothing.'
    fix: 'Bind a Role or ClusterRole with this right to exactly that user or service account.'
  zh:
    title: 'Forbidden：用户或服务账号缺少权限'
    why: '消息会列出用户、动词和资源。Pod 未指定服务账号时使用 `default`，它几乎没有权限。'
    fix: '将包含该权限的 Role 或 ClusterRole 绑定到该用户或服务账号。'
  next:
    - kubectl get rolebindings,clusterrolebindings -A -o wide
  samples:
    - 'how do I fix the forbidden error in my pod'
    - 'serviceaccount 没有权限，提示报错 forbidden'
- id: named-init-waits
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
  en:
    title: 'Init: the pod waits for its init containers'
    why: 'They run one after the other, and the program starts after the last one. Mostly one of them waits for a database or another Service.'
    fix: 'Read the log of the init container that runs.'
  zh:
    title: 'Init：Pod 正在等待其 Init 容器完成'
    why: 'Init 容器依次运行，全部完成后程序才会启动。多数情况下，其中一个在等待数据库或其他 Service。'
    fix: '查看正在运行的 Init 容器的日志。'
  next:
    - kubectl describe pod {pod}
    - kubectl logs {pod} --all-containers --tail=20
  samples:
    - 'my pod is stuck in Init:0/1 forever'
    - 'pod 一直卡在 Init:0/1'
- id: named-no-internet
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
    title: 'Pods do not get out to the internet'
    why: 'A NetworkPolicy or firewall blocks it, the nodes do not forward or translate the addresses of pods, or their subnet has no NAT gateway.'
    fix: 'Test from a node first. If it works there, look at the network plugin (masquerading), at `sysctl net.ipv4.ip_forward` and at NetworkPolicies.'
  zh:
    title: 'Pod 无法访问外网'
    why: '被 NetworkPolicy 或防火墙拦截、节点没有转发或转换 Pod 的地址，或者子网没有 NAT 网关。'
    fix: '先在节点上测试。如果节点正常，检查网络插件的地址伪装、`sysctl net.ipv4.ip_forward` 和 NetworkPolicy。'
  next:
    - kubectl get networkpolicies -A
  samples:
    - 'my pods cannot reach the internet'
    - 'Pod 里面 ping 不通外网，但是宿主机可以'
- id: named-ingress-no-address
  severity: warning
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
    title: 'The Ingress has no address: no controller serves it, or that has none itself'
    why: 'Kubernetes has no ingress controller of its own, and each serves only its own class.'
    fix: 'Install a controller, and set ingressClassName to one of `kubectl get ingressclass`. If it runs, look at the EXTERNAL-IP of its Service.'
  zh:
    title: 'Ingress 没有地址：没有控制器处理它，或控制器自身没有地址'
    why: 'Kubernetes 不自带 Ingress 控制器，且每个控制器只处理自己的类别。'
    fix: '安装控制器，并将 ingressClassName 设为 `kubectl get ingressclass` 中的一个。如果控制器已在运行，查看其 Service 的 EXTERNAL-IP。'
  next:
    - kubectl get ingressclass
  samples:
    - 'my ingress has no ADDRESS'
    - 'ingress 没有地址怎么办，一直卡住'
- id: named-web-404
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
    title: '404: nobody serves this host and path'
    why: 'Either no rule of the Ingress fits, then its controller answers, or the application does not know the path.'
    fix: 'Compare host, path and ingressClassName of the Ingress with the address that you call. Then ask the application directly with `kubectl port-forward`.'
  zh:
    title: '404：没有程序处理该主机名和路径'
    why: '可能没有匹配的 Ingress 规则，此时由控制器返回 404；也可能是应用不认识该路径。'
    fix: '核对 Ingress 的 host、path 和 ingressClassName 与所访问的地址。再用 `kubectl port-forward` 直接访问应用。'
  next:
    - kubectl get ingress{all}
    - kubectl describe ingress{all}
  samples:
    - 'I get a 404 from the ingress'
    - 'ingress 配置了域名，访问是 404，无法打开'
- id: named-cronjob-idle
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
    title: 'The CronJob does not start its jobs'
    why: 'It is suspended, the last job still runs (`concurrencyPolicy: Forbid`), or the schedule is meant in another time zone: without `timeZone` that of the control plane counts, mostly UTC.'
    fix: 'Look at its events and at LAST SCHEDULE.'
  zh:
    title: 'CronJob 没有启动作业'
    why: '它被挂起、上一个作业仍在运行（`concurrencyPolicy: Forbid`），或时区不同：未设置 `timeZone` 时按控制平面的时区计算，通常是 UTC。'
    fix: '查看其事件和 LAST SCHEDULE。'
  next:
    - kubectl get cronjobs{all}
    - kubectl describe cronjobs{all}
  samples:
    - 'why does my cronjob not run at night'
    - 'cronjob 到时间没有执行，是不是卡住了'
- id: named-old-image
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
    title: 'The pods still run the old image'
    why: 'With an unchanged tag nothing changes in the Deployment, and nodes take the image that they have already.'
    fix: 'Give each build its own tag. With a fixed tag, set `imagePullPolicy: Always` and run `kubectl rollout restart deployment NAME`.'
  zh:
    title: 'Pod 仍在运行旧镜像'
    why: '标签不变时，Deployment 没有变化，节点也会使用本地已有的镜像。'
    fix: '每次构建使用新标签。如果标签固定，设置 `imagePullPolicy: Always`，并执行 `kubectl rollout restart deployment NAME`。'
  next:
    - kubectl get pods{all} -o jsonpath='{.items[*].status.containerStatuses[*].imageID}'
  samples:
    - 'deployment 更新后 pod 还是旧版本，不能更新'
    - 'my deployment still runs the old version of my app'
- id: named-config-not-read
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
    title: 'A changed ConfigMap does not reach the program'
    why: 'Variables are read only when a container starts. Mounted files follow after about a minute, but not with subPath, and most programs read them only once.'
    fix: 'Restart the pods after each change: `kubectl rollout restart deployment NAME`.'
  zh:
    title: '修改后的 ConfigMap 没有在程序中生效'
    why: '环境变量只在容器启动时读取。挂载的文件约一分钟后更新，但使用 subPath 时不会更新，而且多数程序只读取一次。'
    fix: '每次修改后重启 Pod：`kubectl rollout restart deployment NAME`。'
  next:
    - kubectl get pods{all}
  samples:
    - 'configmap 更新后 pod 里的配置没有变化'
    - 'my pod does not see the new ConfigMap, the configmap is not updated'
- id: named-not-reached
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
    title: 'Something in the cluster cannot be reached'
    why: 'A Service needs a selector that matches ready pods and a targetPort on which they listen. From outside it also takes a NodePort, LoadBalancer or Ingress, and open firewalls.'
    fix: 'Check in this order: the pods are ready, the Service has endpoints, it answers inside the cluster.'
  zh:
    title: '集群中的服务无法访问'
    why: 'Service 的选择算符要匹配就绪的 Pod，targetPort 要与其监听端口一致。从集群外访问还需要 NodePort、LoadBalancer 或 Ingress，并放通防火墙。'
    fix: '依次确认：Pod 已就绪，Service 有端点，在集群内可以访问。'
  next:
    - kubectl get pods,svc,endpoints{all} -o wide
  samples:
    - 'nodeport 在集群外访问不了'
    - 'I cannot access my service from the browser'
- id: node-without-figures
  severity: warning
  role: state
  speakers: any
  patterns: 'usage: <unknown>'
  en:
    title: metrics-server gets no figures from this node
    why: It does not reach the kubelet's port 10250 there, or does not trust its certificate. Autoscalers lack the figures of its pods.
    fix: Look for the node's name in the log of metrics-server.
  zh:
    title: metrics-server 取不到该节点的指标
    why: 它无法访问该节点 kubelet 的 10250 端口，或不信任其证书。自动扩缩器因此缺少该节点上 Pod 的指标。
    fix: 在 metrics-server 的日志中查找该节点的名称。
  next:
    - kubectl logs -n kube-system deployment/metrics-server --tail=50
  samples:
    - 'usage: <unknown>'
