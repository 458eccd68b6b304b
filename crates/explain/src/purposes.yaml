# One sentence on what a part without a record is for. `of` lists ids of articles and names of kinds. `without` says what
# fails without a part that has no article.

# Kubernetes itself. Source: kubernetes.io/docs/concepts/overview/components and /docs/concepts/architecture.
- of: [kubectl]
  en: Sends your commands to the API server and prints its responses.
  zh: 把你的命令发给 API Server，并输出响应。
- of: [load-balancer-endpoint]
  en: The address at which clients reach the API servers.
  zh: 客户端访问 API Server 所用的地址。
- of: [quorum]
  en: The majority of etcd members that must confirm each write.
  zh: 每次写入都必须得到多数 etcd 成员的确认。
- of: [control-plane-node]
  en: Runs the components that manage the cluster.
  zh: 运行管理集群的各个组件。
- of: [node]
  en: A machine on which pods run.
  zh: 运行 Pod 的机器。
- of: [kubelet]
  en: Starts the pods of its node and reports their state to the API server.
  zh: 启动本节点上的 Pod，并向 API Server 上报其状态。
- of: [container-runtime, runtime]
  en: Pulls images and runs containers for the kubelet.
  zh: 为 kubelet 拉取镜像并运行容器。
- of: [registry]
  en: Stores the images that nodes pull.
  zh: 存放供节点拉取的镜像。
- of: [external]
  en: A database or API that the application depends on.
  zh: 应用所依赖的数据库或 API。

# What the products of a role have in common, by the id of the role's article.
- of: [cni]
  en: Gives each pod an IP address and connects pods across nodes.
  zh: 为每个 Pod 分配 IP 地址，并连通不同节点上的 Pod。
- of: [cni-controller]
  en: Supports the network plugin that connects the pods.
  zh: 为连通各 Pod 的网络插件提供支持。
- of: [dns]
  en: Resolves the names of Services and external hosts for pods.
  zh: 为 Pod 解析 Service 和外部主机的域名。
- of: [metrics]
  en: Serves the metrics that autoscalers use.
  zh: 提供自动扩缩所用的指标。
- of: [storage]
  en: Provides persistent volumes to pods.
  zh: 为 Pod 提供持久卷。
- of: [ingress]
  en: Routes requests from outside the cluster to Services, by host and path.
  zh: 按主机名和路径，把集群外的请求转发给 Service。
- of: [load-balancer]
  en: Provides an address that stays reachable when a node fails.
  zh: 提供一个在节点故障时仍可访问的地址。
- of: [mesh]
  en: Part of a service mesh, which encrypts and routes the traffic between applications.
  zh: 服务网格的一部分；服务网格负责加密和路由应用之间的流量。
- of: [monitoring]
  en: Collects or stores metrics, traces or health checks.
  zh: 采集或保存指标、链路数据或健康检查结果。
- of: [logging]
  en: Collects logs and sends them to a central store.
  zh: 采集日志并发送到集中存储。
- of: [delivery]
  en: Builds or deploys applications.
  zh: 构建或部署应用。
- of: [security]
  en: Enforces or checks security rules in the cluster.
  zh: 在集群中执行或检查安全规则。
- of: [autoscaling]
  en: Adjusts the number or size of pods or nodes to the load.
  zh: 根据负载调整 Pod 或节点的数量或规格。
- of: [management]
  en: A platform for managing clusters and what runs in them.
  zh: 管理集群及其中应用的平台。
- of: [add-on]
  en: Adds a feature that is not built into Kubernetes.
  zh: 提供 Kubernetes 未内置的功能。

# Kinds, by their names or the ids of their articles. The other built-in kinds have the first sentence of their glossary entry.
- of: [Pod, pod]
  en: Runs one or more containers that share an IP address and volumes.
  zh: 运行一个或多个共享 IP 地址和存储卷的容器。
- of: [Service, service]
  en: Gives a group of pods a stable name and address.
  zh: 为一组 Pod 提供稳定的名称和地址。
- of: [ConfigMap, configmap]
  en: Holds configuration that pods read as files or environment variables.
  zh: 保存配置，供 Pod 以文件或环境变量的形式读取。
- of: [Secret]
  en: Holds passwords, keys or certificates for pods.
  zh: 为 Pod 保存密码、密钥或证书。
- of: [Namespace, namespace]
  en: Groups objects, and scopes their names, permissions and quotas.
  zh: 对对象分组，并限定名称、权限和配额的范围。
- of: [ReplicationController]
  en: Keeps a set number of identical pods running.
  zh: 保持指定数量的相同 Pod 运行。
- of: [Gateway]
  en: Accepts traffic from outside the cluster on its listeners.
  zh: 通过监听器接收来自集群外的流量。
  without:
    en: The routes that are attached to it receive no traffic.
    zh: 挂接在它上面的路由收不到流量。
- of: [HTTPRoute, GRPCRoute, TLSRoute, TCPRoute, UDPRoute, Route, IngressRoute, VirtualService]
  en: Routes the traffic that matches its rules to Services.
  zh: 把符合其规则的流量转发给 Service。
  without:
    en: That traffic no longer reaches these Services by this route.
    zh: 这些流量无法再经此路由到达相应的 Service。
- of: [DestinationRule]
  en: Defines the subsets of a Service and how the mesh connects to them.
  zh: 定义 Service 的子集，以及服务网格连接它们的方式。
  without:
    en: Routes to its subsets fail.
    zh: 发往其子集的路由会失败。
- of: [ServiceMonitor, PodMonitor]
  en: Selects the targets that Prometheus scrapes.
  zh: 选择 Prometheus 要抓取的目标。
  without:
    en: Their metrics, and the alerts on them, are missing.
    zh: 这些目标的指标及相应的告警会缺失。
- of: [Certificate]
  en: Requests a TLS certificate from cert-manager, which stores it in a Secret.
  zh: 向 cert-manager 申请 TLS 证书，证书保存在 Secret 中。
  without:
    en: The certificate is not issued or renewed.
    zh: 证书不会被签发或续期。
- of: [Ingress]
  en: Routes requests from outside the cluster to Services, by host and path.
  zh: 按主机名和路径，把集群外的请求转发给 Service。
  without:
    en: Requests for its hosts get the controller's default response, usually 404.
    zh: 访问其主机名的请求会得到控制器的默认响应，通常是 404。
- of: [PersistentVolume]
  en: A piece of storage that one claim is bound to.
  zh: 与一个 PVC 绑定的存储。
  without:
    en: Pods that use its claim cannot start.
    zh: 使用相应 PVC 的 Pod 无法启动。
- of: [StorageClass]
  en: Defines which driver creates volumes for claims.
  zh: 定义由哪个驱动为 PVC 创建存储卷。
  without:
    en: New claims of this class stay Pending, unless a matching volume already exists.
    zh: 除非已有匹配的卷，否则使用该存储类的新 PVC 会一直 Pending。
- of: [ResourceQuota, LimitRange]
  en: Limits the resources that the pods of a namespace can request.
  zh: 限制命名空间中的 Pod 可以申请的资源。
  without:
    en: Nothing fails, but these limits no longer apply.
    zh: 不会出现故障，但这些限制不再生效。
- of: [ValidatingWebhookConfiguration, MutatingWebhookConfiguration]
  en: Makes the API server call a webhook before it stores an object.
  zh: 让 API Server 在保存对象之前调用 Webhook。
  without:
    en: If the webhook is down and `failurePolicy` is `Fail`, matching objects cannot be created or changed.
    zh: 如果 Webhook 不可用且 `failurePolicy` 为 `Fail`，匹配的对象就无法创建或修改。
- of: [ReplicaSet]
  en: Keeps a set number of identical pods running, usually for one revision of a Deployment.
  zh: 保持指定数量的相同 Pod 运行，通常对应 Deployment 的一个修订版本。
  without:
    en: Lost pods are not replaced.
    zh: 丢失的 Pod 不会被补建。
- of: [Role, RoleBinding, ClusterRole, ClusterRoleBinding]
  en: Defines or grants permissions for the API.
  zh: 定义或授予访问 API 的权限。
  without:
    en: Requests that need these permissions are forbidden.
    zh: 需要这些权限的请求会被拒绝。
