# One sentence on what each part of a cluster is for. `of` lists ids of products, ids of articles and names of kinds. `without` says what
# fails without a part that has no article.

# Kubernetes itself. Source: kubernetes.io/docs/concepts/overview/components and /docs/concepts/architecture.
- of: [kubectl]
  en: Sends your commands to the API server and prints its responses.
  zh: 把你的命令发给 API 服务器，并输出响应。
- of: [load-balancer-endpoint]
  en: The address at which clients reach the API servers.
  zh: 客户端访问 API 服务器所用的地址。
- of: [kube-apiserver]
  en: Handles every request to read or change the cluster, from people and from other components.
  zh: 处理用户和其他组件读取或修改集群的所有请求。
- of: [etcd]
  en: Stores every object of the cluster for the API server.
  zh: 为 API 服务器保存集群的所有对象。
- of: [quorum]
  en: The majority of etcd members that must confirm each write.
  zh: 每次写入都必须得到多数 etcd 成员的确认。
- of: [kube-scheduler]
  en: Chooses a node for each new pod.
  zh: 为每个新 Pod 选择节点。
- of: [kube-controller-manager]
  en: Runs the controllers that reconcile objects, for example by replacing lost pods.
  zh: 运行调谐各类对象的控制器，例如补建丢失的 Pod。
- of: [cloud-controller-manager]
  en: Connects the cluster to its cloud provider for load balancers, routes and node addresses.
  zh: 把集群接入云服务商，管理负载均衡器、路由和节点地址。
- of: [control-plane-node]
  en: Runs the components that manage the cluster.
  zh: 运行管理集群的各个组件。
- of: [node]
  en: A machine on which pods run.
  zh: 运行 Pod 的机器。
- of: [kubelet]
  en: Starts the pods of its node and reports their state to the API server.
  zh: 启动本节点上的 Pod，并向 API 服务器上报其状态。
- of: [container-runtime, runtime]
  en: Pulls images and runs containers for the kubelet.
  zh: 为 kubelet 拉取镜像并运行容器。
- of: [kube-proxy]
  en: Sets the rules on each node that forward a Service's address to its pods.
  zh: 在每个节点上设置规则，把 Service 的地址转发到其 Pod。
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
- of: [coredns, dns]
  en: Resolves the names of Services and external hosts for pods.
  zh: 为 Pod 解析 Service 和外部主机的域名。
- of: [metrics, metrics-server]
  en: Serves the metrics that autoscalers use.
  zh: 提供自动扩缩所用的指标。
- of: [storage, open-local]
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

# The products that the sentence of their role does not describe, by their ids in products.yaml.
- of: [etcd-operator]
  en: Deploys and maintains the etcd members.
  zh: 部署并维护 etcd 成员。
- of: [etcd-backup]
  en: Takes snapshots of etcd, or defragments it.
  zh: 为 etcd 创建快照或整理碎片。
- of: [openshift-guard]
  en: Keeps a drain from stopping too many control-plane components at once.
  zh: 防止排空节点时同时停止过多的控制平面组件。
- of: [konnectivity-agent, konnectivity-server]
  en: Tunnels the API server's connections to nodes, pods and webhooks.
  zh: 为 API 服务器到节点、Pod 和 Webhook 的连接提供隧道。
- of: [kubernetes-dashboard, headlamp]
  en: A web interface for viewing and changing the cluster's objects.
  zh: 用于查看和修改集群对象的网页界面。
- of: [helm-controller]
  en: Installs and upgrades Helm charts that are declared as objects.
  zh: 安装并升级以对象形式声明的 Helm Chart。
- of: [crossplane]
  en: Creates cloud resources from Kubernetes objects.
  zh: 根据 Kubernetes 对象创建云资源。
- of: [kubevirt]
  en: Runs virtual machines in pods.
  zh: 在 Pod 中运行虚拟机。
- of: [containerized-data-importer]
  en: Imports the disk images of virtual machines into volumes.
  zh: 把虚拟机的磁盘镜像导入存储卷。
- of: [openkruise]
  en: Adds workload kinds with more control over updates.
  zh: 提供能更精细控制更新过程的工作负载类型。
- of: [operator-lifecycle-manager]
  en: Installs and upgrades operators.
  zh: 安装并升级 Operator。
- of: [kubeadm-upgrade]
  en: Upgrades Kubernetes on the nodes.
  zh: 升级节点上的 Kubernetes。
- of: [node-feature-discovery]
  en: Labels nodes with their hardware features.
  zh: 根据硬件特性为节点添加标签。
- of: [nvidia-device-plugin, amd-device-plugin, ascend-device-plugin]
  en: Reports the node's accelerators to the kubelet, so that pods can request them.
  zh: 向 kubelet 上报节点的加速卡，供 Pod 申请使用。
- of: [nvidia-gpu-operator]
  en: Installs the drivers and plugins that pods need to use NVIDIA GPUs.
  zh: 安装 Pod 使用 NVIDIA GPU 所需的驱动和插件。
- of: [reloader]
  en: Restarts workloads when their ConfigMaps or Secrets change.
  zh: 在 ConfigMap 或 Secret 变化时重启相应的工作负载。
- of: [knative]
  en: Runs applications that scale with their requests, down to zero pods.
  zh: 运行随请求量扩缩的应用，可缩容到零个 Pod。
- of: [coredns-autoscaler]
  en: Scales the cluster's DNS servers with the size of the cluster.
  zh: 根据集群规模调整集群 DNS 的副本数。
- of: [node-local-dns]
  en: Caches DNS answers on each node.
  zh: 在每个节点上缓存 DNS 应答。
- of: [external-dns]
  en: Creates records at a DNS provider for Ingresses and Services.
  zh: 在 DNS 服务商处为 Ingress 和 Service 创建记录。
- of: [keda]
  en: Scales workloads on external signals, such as the length of a queue.
  zh: 根据队列长度等外部信号扩缩工作负载。
- of: [cluster-autoscaler, karpenter]
  en: Adds nodes for pods that do not fit, and removes nodes that are not needed.
  zh: 为无处调度的 Pod 添加节点，并移除多余的节点。
- of: [vertical-pod-autoscaler]
  en: Recommends or sets the CPU and memory requests of pods from their usage.
  zh: 根据实际用量建议或设置 Pod 的 CPU 和内存请求。
- of: [descheduler]
  en: Evicts pods so that they are scheduled on more suitable nodes.
  zh: 驱逐 Pod，使其被调度到更合适的节点。
- of: [kured]
  en: Drains and reboots nodes after operating system updates.
  zh: 在操作系统更新后排空并重启节点。
- of: [volcano, kueue]
  en: Queues batch jobs until there are resources for them.
  zh: 让批处理任务排队，直到有足够的资源。
- of: [kubelet-csr-approver]
  en: Approves the kubelets' requests for serving certificates.
  zh: 批准 kubelet 的服务端证书申请。
- of: [gke-metadata-server]
  en: Gives pods their credentials for Google Cloud.
  zh: 向 Pod 提供访问 Google Cloud 的凭据。
- of: [secrets-store-csi, external-secrets]
  en: Fetches secrets for pods from an external store.
  zh: 从外部存储为 Pod 获取敏感信息。
- of: [sealed-secrets]
  en: Decrypts SealedSecrets into Secrets.
  zh: 把 SealedSecret 解密为 Secret。
- of: [vault]
  en: Stores secrets and issues them to applications.
  zh: 保存敏感信息并发放给应用。
- of: [cert-manager]
  en: Issues and renews TLS certificates.
  zh: 签发并续期 TLS 证书。
- of: [trust-manager]
  en: Distributes trusted CA certificates to namespaces.
  zh: 向各命名空间分发受信任的 CA 证书。
- of: [kyverno, gatekeeper, kubewarden]
  en: Checks new and changed objects against policies, and can reject them.
  zh: 按策略检查新建和修改的对象，并可拒绝它们。
- of: [dex, oauth2-proxy]
  en: Signs users in through an identity provider.
  zh: 通过身份提供方完成用户登录。
- of: [spire]
  en: Issues identities to workloads.
  zh: 为工作负载签发身份。
- of: [node-problem-detector]
  en: Reports problems of the kernel and the runtime as node conditions and events.
  zh: 把内核和运行时的问题上报为节点状况和事件。
- of: [prometheus, kube-prometheus-stack]
  en: Scrapes and stores metrics, and evaluates alert rules.
  zh: 抓取并保存指标，同时计算告警规则。
- of: [prometheus-operator]
  en: Deploys and configures Prometheus from objects such as ServiceMonitors.
  zh: 根据 ServiceMonitor 等对象部署并配置 Prometheus。
- of: [alertmanager]
  en: Groups alerts and sends the notifications.
  zh: 对告警分组并发送通知。
- of: [grafana, kibana, kiali]
  en: Shows the data of a monitoring or logging system in dashboards.
  zh: 以仪表盘形式展示监控或日志系统的数据。
- of: [kube-state-metrics]
  en: Exports the state of the cluster's objects as metrics.
  zh: 把集群对象的状态导出为指标。
- of: [node-exporter]
  en: Exports the CPU, memory, disk and network usage of its node as metrics.
  zh: 把本节点的 CPU、内存、磁盘和网络用量导出为指标。
- of: [cadvisor]
  en: Exports the resource usage of each container as metrics.
  zh: 把每个容器的资源用量导出为指标。
- of: [kubecost, opencost]
  en: Calculates what each workload costs.
  zh: 计算各工作负载的成本。
- of: [k8sgpt]
  en: Scans the cluster for problems.
  zh: 扫描集群中的问题。
- of: [loki, elasticsearch, opensearch]
  en: Stores logs or other documents and makes them searchable.
  zh: 保存日志或其他文档，并提供检索。
- of: [velero]
  en: Backs up and restores objects and volumes.
  zh: 备份和恢复对象及存储卷。
- of: [minio]
  en: Stores files behind an S3-compatible API.
  zh: 通过兼容 S3 的 API 存储文件。
- of: [snapshot-controller]
  en: Manages the snapshots of volumes.
  zh: 管理存储卷的快照。
- of: [metallb, openelb, purelb, klipper-lb, kube-vip-cloud-provider]
  en: Gives LoadBalancer Services an external address.
  zh: 为 LoadBalancer 类型的 Service 分配外部地址。
- of: [aws-load-balancer-controller]
  en: Creates AWS load balancers for Ingresses and Services.
  zh: 为 Ingress 和 Service 创建 AWS 负载均衡器。
- of: [tigera-operator]
  en: Installs and upgrades Calico.
  zh: 安装并升级 Calico。
- of: [calico-typha]
  en: Relays changes from the API server to Calico's agents, to reduce its load.
  zh: 把 API 服务器的变更转发给 Calico 的各代理，以减轻其负载。
- of: [multus]
  en: Attaches additional network interfaces to pods.
  zh: 为 Pod 添加额外的网络接口。
- of: [ip-masq-agent]
  en: Sets which traffic from pods leaves the node with the node's address.
  zh: 设置 Pod 的哪些流量以节点地址发出。
- of: [argocd, flux, fleet]
  en: Keeps the cluster in sync with a Git repository.
  zh: 使集群与 Git 仓库保持一致。
- of: [argo-rollouts]
  en: Rolls out new versions as canary or blue-green deployments.
  zh: 以金丝雀或蓝绿方式发布新版本。
- of: [argo-workflows, tekton, jenkins, gitlab-runner, actions-runner-controller]
  en: Runs the steps of pipelines in pods.
  zh: 在 Pod 中运行流水线的各个步骤。
- of: [harbor]
  en: Stores container images and charts.
  zh: 存放容器镜像和 Chart。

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
  zh: 与一个持久卷申领绑定的存储。
  without:
    en: Pods that use its claim cannot start.
    zh: 使用相应申领的 Pod 无法启动。
- of: [StorageClass]
  en: Defines which driver creates volumes for claims.
  zh: 定义由哪个驱动为申领创建存储卷。
  without:
    en: New claims of this class stay Pending, unless a matching volume already exists.
    zh: 除非已有匹配的卷，否则使用该存储类的新申领会一直 Pending。
- of: [ResourceQuota, LimitRange]
  en: Limits the resources that the pods of a namespace can request.
  zh: 限制命名空间中的 Pod 可以申请的资源。
  without:
    en: Nothing fails, but these limits no longer apply.
    zh: 不会出现故障，但这些限制不再生效。
- of: [ValidatingWebhookConfiguration, MutatingWebhookConfiguration]
  en: Makes the API server call a webhook before it stores an object.
  zh: 让 API 服务器在保存对象之前调用 Webhook。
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
