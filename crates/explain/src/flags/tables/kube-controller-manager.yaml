# Flags of kube-controller-manager. The keys are described in crates/codegen/src/flags.rs.

- name: controllers
  en: "The controllers to run: `*` enables the default set, and `-name` disables one."
  zh: 运行哪些控制器：`*` 表示所有默认开启的，`-name` 表示关闭某一个。
  judge: kube_controller_manager::controllers
- name: use-service-account-credentials
  en: Each controller uses its own service account, with only the permissions it needs.
  zh: 每个控制器使用各自的服务账号，只拥有必要的权限。
  switch: true
  default: "false"
  remarks:
    - values: ["true"]
      verdict: good
      en: The kubeadm default.
      zh: 与 kubeadm 的设置一致。
    - values: ["false"]
      verdict: notable
      en: All controllers share one privileged account.
      zh: 所有控制器共用一个高权限账号。
- name: cluster-cidr
  en: The Pod address range. It must contain the network plugin's address pool.
  zh: Pod 的地址网段，必须包含网络插件使用的地址池。
- name: allocate-node-cidrs
  en: Assigns each node a subnet of the Pod range. Flannel and some other plugins require this; Calico with its own IPAM does not.
  zh: 为每个节点分配一段 Pod 网段。Flannel 等插件需要它；自带地址管理的 Calico 不需要。
  switch: true
  default: "false"
- name: cidr-allocator-type
  en: The allocator that assigns Pod CIDRs to nodes.
  zh: 节点 Pod 网段的分配方式。
  default: RangeAllocator
- name: node-cidr-mask-size
  en: The prefix length of each node's Pod CIDR. The IPv4 default, 24, gives 254 addresses.
  zh: 每个节点 Pod 网段的前缀长度；IPv4 默认为 24，即 254 个地址。
- name: node-cidr-mask-size-ipv4
  en: The prefix length of each node's IPv4 Pod CIDR in a dual-stack cluster.
  zh: 双栈集群中 IPv4 网段的前缀长度。
- name: node-cidr-mask-size-ipv6
  en: The prefix length of each node's IPv6 Pod CIDR in a dual-stack cluster.
  zh: 双栈集群中 IPv6 网段的前缀长度。
- name: service-cluster-ip-range
  en: The IP range for Services. Must match the API servers' setting.
  zh: Service 虚拟 IP 的网段，须与 API Server 一致。
- name: cluster-name
  en: The cluster name used for cloud resources.
  zh: 在云上创建资源时使用的集群名称。
  default: kubernetes
- name: node-monitor-period
  en: How often node status is checked.
  zh: 检查节点状态的间隔。
  default: 5s
# Source: kubernetes/kubernetes#126287, released with 1.32.
- name: node-monitor-grace-period
  en: How long a node can miss heartbeats before it is marked not ready. Defaults to 50 s since Kubernetes 1.32 and 40 s before.
  zh: 节点失去心跳多久后被判为未就绪。未设置时，Kubernetes 1.32 起为 50 秒，之前为 40 秒。
- name: node-startup-grace-period
  en: How long a starting node can be unresponsive before it is marked unhealthy.
  zh: 节点启动阶段失去心跳的宽限时间。
  default: 1m0s
- name: node-eviction-rate
  en: The maximum number of failed nodes per second whose Pods are evicted.
  zh: 节点故障时，每秒最多驱逐多少个节点上的 Pod。
  default: "0.1"
- name: pod-eviction-timeout
  en: Replaced by taints and tolerations.
  zh: 已由污点和容忍度取代。
  remarks:
    - verdict: notable
      en: This flag has no effect. Set toleration seconds on the API server or on the Pods instead.
      zh: 该参数不起作用：应改为在 API Server 或 Pod 上设置容忍时间。
- name: terminated-pod-gc-threshold
  en: How many finished Pods are kept before the oldest are deleted.
  zh: 保留多少个已终止的 Pod，超过后从最旧的开始删除。
  default: "12500"
- name: root-ca-file
  en: The CA given to every Pod to verify the API server's certificate.
  zh: 下发给每个 Pod、用于校验 API Server 证书的 CA。
- name: service-account-private-key-file
  en: The private key for long-lived service account tokens.
  zh: 签发长期服务账号令牌的私钥。
- name: cluster-signing-cert-file
  en: The CA that signs certificate requests, such as those of kubelets.
  zh: 用来签发证书签名请求（例如 kubelet 的）的 CA 证书。
- name: cluster-signing-key-file
  en: The private key of that CA.
  zh: 该 CA 的私钥。
- name: cluster-signing-duration
  en: The maximum validity of signed certificates. The default is one year.
  zh: 所签证书的最长有效期；默认一年。
  default: 8760h0m0s
- name: horizontal-pod-autoscaler-sync-period
  en: How often HPAs check their metrics.
  zh: HPA 检查指标的间隔。
  default: 15s
- name: horizontal-pod-autoscaler-downscale-stabilization
  en: The HPA stabilisation window for scaling down.
  zh: HPA 缩容之前的稳定等待时间。
  default: 5m0s
- name: horizontal-pod-autoscaler-tolerance
  en: How far a metric must deviate from its target before an HPA scales.
  zh: 指标偏离目标多少时 HPA 才动作。
  default: "0.1"
- name: cloud-provider
  en: The cloud provider; `external` delegates to the cloud-controller-manager.
  zh: 集群所在的云；`external` 表示交给 cloud-controller-manager 处理。
- name: cloud-config
  en: The cloud provider's configuration file.
  zh: 云平台的配置文件。
# Source: kubernetes/kubernetes#138002, also of `concurrent-service-syncs`.
- name: configure-cloud-routes
  en: "No effect since Kubernetes 1.31: the cloud-controller-manager sets the routes."
  zh: 自 Kubernetes 1.31 起不起作用：路由由 cloud-controller-manager 配置。
  switch: true
  default: "true"
- name: concurrent-deployment-syncs
  en: The number of Deployments reconciled concurrently.
  zh: 同时处理的 Deployment 数。
  default: "5"
- name: concurrent-replicaset-syncs
  en: The number of ReplicaSets reconciled concurrently.
  zh: 同时处理的 ReplicaSet 数。
  default: "5"
- name: concurrent-statefulset-syncs
  en: The number of StatefulSets reconciled concurrently.
  zh: 同时处理的 StatefulSet 数。
  default: "5"
- name: concurrent-daemonset-syncs
  en: The number of DaemonSets reconciled concurrently.
  zh: 同时处理的 DaemonSet 数。
  default: "2"
- name: concurrent-endpoint-syncs
  en: The number of Services whose Endpoints are reconciled concurrently.
  zh: 同时处理 Endpoints 的 Service 数。
  default: "5"
- name: concurrent-service-endpoint-syncs
  en: The number of Services whose EndpointSlices are reconciled concurrently.
  zh: 同时处理 EndpointSlice 的 Service 数。
  default: "5"
- name: concurrent-service-syncs
  en: The number of load balancers reconciled concurrently. No effect since Kubernetes 1.31.
  zh: 同时处理的负载均衡器数；自 Kubernetes 1.31 起不起作用。
- name: concurrent-namespace-syncs
  en: The number of namespaces cleaned up concurrently.
  zh: 同时清理的命名空间数。
  default: "10"
- name: concurrent-gc-syncs
  en: The number of garbage collector workers.
  zh: 垃圾回收的并发数。
  default: "20"
- name: concurrent-job-syncs
  en: The number of Jobs reconciled concurrently.
  zh: 同时处理的 Job 数。
  default: "5"
- name: enable-garbage-collector
  en: Deletes objects whose owner no longer exists. Must match the API server's setting.
  zh: 删除属主已不存在的对象；须与 API Server 的设置一致。
  switch: true
  default: "true"
- name: flex-volume-plugin-dir
  en: The directory for legacy FlexVolume plugins.
  zh: 旧式 FlexVolume 插件所在目录。
- name: enable-leader-migration
  en: Migrates controllers to a cloud-controller-manager without downtime.
  zh: 将部分控制器平滑移交给 cloud-controller-manager。
  switch: true
  default: "false"
- name: address
  en: The address of the legacy unencrypted port.
  zh: 旧的非加密端口的监听地址。
