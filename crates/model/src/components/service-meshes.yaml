# Service meshes and Dapr.
- id: istiod
  name: Istio
  role: Mesh
  placement: replicas
  prefixes: [istiod, istio-pilot, istio-operator, istio-citadel, istio-galley, istio-sidecar-injector, istio-telemetry, istio-policy, istio-init-crd]
  namespaces: [istio-system, istio-operator]
  source: istio/istio.io content/en/docs/ops/deployment/architecture/index.md
  talks: [kube-apiserver]
  en: [mesh control plane, 'Configures the proxies that encrypt and route traffic between pods, and issues their certificates.', 'New pods cannot join the mesh. Existing traffic can fail when pods are replaced or certificates expire.']
  zh: [网格控制平面, 配置负责加密和路由 Pod 间流量的代理，并为其签发证书。, 新 Pod 无法加入网格；Pod 被替换或证书过期后，现有流量可能中断。]
  parts:
  - names: [pilot]
    name: Istio Pilot
    source: istio/istio.io content/en/docs/concepts/traffic-management/index.md
    en: [configures the proxies, Turns routing objects and endpoints into configuration for Envoy., Requests can fail when pods are replaced. Running proxies keep their last configuration.]
    zh: [配置代理, 把路由对象和端点转换为 Envoy 的配置。, Pod 被替换后请求可能失败。运行中的代理沿用最后的配置。]
  - names: [citadel]
    name: Istio Citadel
    source: istio.io/v1.2/docs/reference/commands/
    en: [issues certificates, Issues the certificates that sidecars use for mutual TLS., New sidecars get no certificate. Running ones cannot connect once their certificates expire.]
    zh: [签发证书, 签发 sidecar 进行双向 TLS 所用的证书。, 新的 sidecar 得不到证书；运行中的 sidecar 在证书过期后无法建立连接。]
  - names: [galley]
    name: Istio Galley
    source: istio.io/v1.2/docs/reference/commands/
    en: [validates objects, Validates Istio objects and distributes them to the control plane in old Istio versions., Changes to these objects can be rejected or not applied.]
    zh: [校验对象, 在旧版 Istio 中校验 Istio 对象，并分发给控制平面。, 这些对象的变更可能被拒绝或不生效。]
  - names: [sidecar-injector]
    name: Istio sidecar injector
    source: istio/istio.io content/en/docs/setup/additional-setup/sidecar-injection/index.md
    en: [injects sidecars, Adds the Istio sidecar to new pods that have injection enabled., 'New pods of the mesh are rejected or start without the sidecar. The failurePolicy of the webhook decides which.']
    zh: [注入 sidecar, 为启用了注入的新 Pod 添加 Istio sidecar。, 这些 Pod 会被拒绝创建或不带 sidecar 启动，取决于 Webhook 的失败策略。]
  - names: [operator]
    name: Istio operator
    source: istio/operator README.md
    talks: [kube-apiserver]
    check: kubectl get istiooperators -A
    en: [installs Istio, 'Installs, configures and upgrades Istio.', Changes to the installation of Istio are not applied. Istio keeps running.]
    zh: [安装 Istio, 安装、配置并升级 Istio。, Istio 安装配置的变更不会生效。Istio 继续运行。]
  - names: [telemetry]
    name: Istio Mixer telemetry
    source: istio.io/v1.4/docs/ops/deployment/architecture/
    en: [collects mesh metrics, Collects request metrics from the sidecars in old Istio versions., Mesh metrics are missing. Traffic continues.]
    zh: [采集网格指标, 在旧版 Istio 中采集 sidecar 的请求指标。, 网格指标会缺失。流量不受影响。]
  - names: [policy]
    name: Istio Mixer policy
    source: istio.io/v1.4/docs/ops/deployment/architecture/
    en: [checks requests, Checks requests against policies and quotas in old Istio versions., 'If policy checks are enabled, requests can fail.']
    zh: [检查请求, 在旧版 Istio 中按策略和配额检查请求。, 如果启用了策略检查，请求可能失败。]
  - names: [init-crd, post-install, cleanup-secrets]
    name: Istio install job
    source: istio/istio install/kubernetes/helm/istio-init/README.md
    en: [installation step, 'Runs one step of the Istio installation, then exits. Completed is normal.', 'If it fails, the installation is incomplete.']
    zh: [安装步骤, 执行 Istio 安装过程中的一个步骤，然后退出。Completed 是正常状态。, 若失败，安装不完整。]
  - names: [tracing, zipkin]
    name: Istio tracing add-on
    source: istio/istio samples/addons/README.md
    en: [stores traces, Collects and shows the traces of requests in the mesh., Traces are lost. Traffic continues.]
    zh: [保存链路数据, 采集并展示网格中请求的链路数据。, 链路数据会丢失。流量不受影响。]
  kinds:
  - {kind: VirtualService, group: networking.istio.io, en: Routes the traffic that matches its rules to Services., zh: 把符合其规则的流量转发给 Service。}
  - {kind: DestinationRule, group: networking.istio.io, en: Defines the subsets of a Service and how the mesh connects to them., zh: 定义 Service 的子集，以及服务网格连接它们的方式。}
  - {kind: Gateway, group: networking.istio.io, en: 'Defines the ports, hosts and certificates of an Istio gateway.', zh: 定义 Istio 网关的端口、主机名和证书。}
  - {kind: ServiceEntry, group: networking.istio.io, en: 'Adds a service, usually an external one, to the registry of the mesh.', zh: 把服务（通常是外部服务）加入网格的服务注册表。}
  - {kind: Sidecar, group: networking.istio.io, en: Limits which services a sidecar receives configuration for., zh: 限定 sidecar 接收哪些服务的配置。}
  - {kind: EnvoyFilter, group: networking.istio.io, en: Patches the Envoy configuration that Istio generates., zh: 修改 Istio 生成的 Envoy 配置。}
  - {kind: PeerAuthentication, group: security.istio.io, en: Sets whether workloads require mutual TLS., zh: 设置工作负载是否要求双向 TLS。}
  - {kind: AuthorizationPolicy, group: security.istio.io, en: Allows or denies requests to workloads., zh: 允许或拒绝发往工作负载的请求。}
  - {kind: RequestAuthentication, group: security.istio.io, en: Defines how the JWTs in requests are validated., zh: 定义如何校验请求中的 JWT。}
- id: istio-gateway
  name: Istio gateways
  role: Ingress
  placement: replicas
  prefixes: [istio-ingressgateway, istio-egressgateway, istio-gateway, istio-ingress, istio-egress, istio-eastwestgateway, aks-istio-ingressgateway]
  namespaces: [istio-ingress, istio-egress]
  source: istio/istio.io content/en/docs/concepts/traffic-management/index.md
  check: kubectl get gateways.networking.istio.io -A
  talks: [istiod, pods]
  en: [gateway to the mesh, Routes requests from outside the cluster to the Services in the mesh., 'The applications behind it are unreachable from outside the cluster.']
  zh: [网格入口网关, 把集群外的请求转发给网格中的 Service。, 无法从集群外访问其后的应用。]
  parts:
  - names: [egressgateway, egress]
    name: Istio egress gateway
    talks: [istiod]
    en: [outbound gateway, Forwards outbound traffic from the mesh., 'Outbound requests that are routed through it fail.']
    zh: [出口网关, 转发网格的出站流量。, 经由它的出站请求会失败。]
  - names: [eastwestgateway]
    name: Istio east-west gateway
    source: istio/istio.io content/en/docs/setup/install/multicluster/multi-primary_multi-network/index.md
    talks: [istiod, pods]
    en: [connects clusters, Forwards mesh traffic from other clusters to local services., 'Requests from other clusters fail.']
    zh: [连通多个集群, 把来自其他集群的网格流量转发给本集群的服务。, 来自其他集群的请求会失败。]
- id: istio-cni
  name: Istio CNI agent
  role: Mesh
  placement: per-node
  prefixes: [istio-cni-node]
  source: istio/istio cni/README.md
  talks: [kube-apiserver]
  en: [redirects pod traffic, Sets up the redirection of pod traffic to the mesh proxies on its node., New pods on that node can fail to start.]
  zh: [重定向 Pod 流量, 在本节点上配置重定向，使 Pod 流量经过网格代理。, 该节点上的新 Pod 可能无法启动。]
- id: ztunnel
  name: Istio ztunnel
  role: Mesh
  placement: per-node
  prefixes: [ztunnel]
  images: [ztunnel]
  source: istio/istio.io content/en/docs/ambient/overview/index.md; istio/istio architecture/ambient/ztunnel-cni-lifecycle.md
  talks: [istiod, pods, istio-cni]
  en: [mesh node proxy, Encrypts and authorizes the connections of the ambient mesh pods on its node., Ambient mesh pods on that node lose their connections.]
  zh: [网格节点代理, 为本节点上 Ambient 网格中的 Pod 加密连接并鉴权。, 该节点上 Ambient 网格中的 Pod 连接会中断。]
- id: kiali
  name: Kiali
  role: Mesh
  placement: replicas
  prefixes: [kiali]
  images: [kiali, kiali-operator]
  source: istio/istio.io content/en/docs/ops/integrations/kiali/index.md
  talks: [kube-apiserver, prometheus, istiod]
  en: [mesh dashboard, 'Shows the traffic, health and configuration of an Istio mesh.', The dashboard is unavailable. Traffic is not affected.]
  zh: [网格仪表盘, 展示 Istio 网格的流量、健康状况和配置。, 仪表盘无法使用。流量不受影响。]
  parts:
  - names: [operator]
    name: Kiali operator
    source: kiali.io/docs/installation/installation-guide/creating-updating-kiali-cr/
    talks: [kube-apiserver]
    en: [installs Kiali, 'Installs, configures and upgrades Kiali.', Changes to the installation of Kiali are not applied. Kiali keeps running.]
    zh: [安装 Kiali, 安装、配置并升级 Kiali。, Kiali 安装配置的变更不会生效。Kiali 继续运行。]
- id: linkerd
  name: Linkerd
  role: Mesh
  placement: replicas
  prefixes: [linkerd-destination, linkerd-identity, linkerd-proxy-injector, linkerd-controller, linkerd-heartbeat, linkerd-cni, linkerd-sp-validator, linkerd-policy, linkerd-web, linkerd-tap]
  namespaces: [linkerd, linkerd-viz, linkerd-cni, linkerd-jaeger]
  source: linkerd/website linkerd.io/content/2.11/reference/architecture.md
  talks: [kube-apiserver]
  en: [mesh control plane, 'Configures the proxies that encrypt and route traffic between pods, and issues their certificates.', 'New pods cannot join the mesh. Existing traffic can fail when pods are replaced or certificates expire.']
  zh: [网格控制平面, 配置负责加密和路由 Pod 间流量的代理，并为其签发证书。, 新 Pod 无法加入网格；Pod 被替换或证书过期后，现有流量可能中断。]
  parts:
  - names: [destination]
    name: Linkerd destination
    source: linkerd/website linkerd.io/content/2.11/reference/architecture.md; linkerd/linkerd2 charts/linkerd-control-plane/templates/destination.yaml
    talks: [kube-apiserver, linkerd/identity]
    en: [service discovery, 'Sends endpoints, routes and policies to the Linkerd proxies.', 'Proxies cannot look up endpoints. Requests to new destinations or replaced pods can fail.']
    zh: [服务发现, 向 Linkerd 代理下发端点、路由和策略。, 代理无法查询端点，发往新目标或被替换的 Pod 的请求可能失败。]
  - names: [identity]
    name: Linkerd identity
    source: linkerd/website linkerd.io/content/2.11/reference/architecture.md; linkerd/linkerd2 charts/linkerd-control-plane/templates/identity-rbac.yaml
    talks: [kube-apiserver]
    en: [issues certificates, Issues the certificates that sidecars use for mutual TLS., New sidecars get no certificate. Running ones cannot connect once their certificates expire.]
    zh: [签发证书, 签发 sidecar 进行双向 TLS 所用的证书。, 新的 sidecar 得不到证书；运行中的 sidecar 在证书过期后无法建立连接。]
  - names: [proxy-injector]
    name: Linkerd proxy injector
    source: linkerd/website linkerd.io/content/2.11/reference/architecture.md; linkerd/linkerd2 charts/linkerd-control-plane/templates/proxy-injector.yaml
    talks: [kube-apiserver, linkerd/identity, linkerd/destination]
    en: [injects sidecars, Adds the Linkerd sidecar to new pods that have injection enabled., 'New pods of the mesh are rejected or start without the sidecar. The failurePolicy of the webhook decides which.']
    zh: [注入 sidecar, 为启用了注入的新 Pod 添加 Linkerd sidecar。, 这些 Pod 会被拒绝创建或不带 sidecar 启动，取决于 Webhook 的失败策略。]
  - names: [cni]
    name: Linkerd CNI plugin
    en: [redirects pod traffic, Sets up the redirection of pod traffic to the mesh proxies on its node., New pods on that node can fail to start.]
    zh: [重定向 Pod 流量, 在本节点上配置重定向，使 Pod 流量经过网格代理。, 该节点上的新 Pod 可能无法启动。]
  - names: [sp-validator]
    name: Linkerd profile validator
    source: linkerd/website linkerd.io/content/2.9/reference/architecture.md
    en: [validates objects, Checks ServiceProfile objects before the API server stores them., Creating or changing these objects can fail.]
    zh: [校验对象, 在 API Server 保存 ServiceProfile 对象之前进行校验。, 创建或修改这些对象可能失败。]
  - names: [heartbeat]
    name: Linkerd heartbeat
    source: linkerd/linkerd2 controller/cmd/heartbeat/main.go
    talks: [kube-apiserver, backend]
    en: [sends usage statistics, 'Sends usage statistics to the Linkerd project, then exits.', No reports are sent. Traffic is not affected.]
    zh: [上报使用统计, 向 Linkerd 项目发送使用统计，然后退出。, 不再发送报告。流量不受影响。]
  - names: [web]
    name: Linkerd dashboard
    source: linkerd/linkerd2 BUILD.md; linkerd/linkerd2 viz/charts/linkerd-viz/templates/web.yaml; linkerd/linkerd2 viz/charts/linkerd-viz/templates/web-rbac.yaml
    talks: [kube-apiserver, linkerd/metrics-api]
    en: [web interface, Serves the web interface of Linkerd., The web interface is unavailable. Applications are not affected.]
    zh: [网页界面, 提供 Linkerd 的网页界面。, 网页界面无法使用。应用不受影响。]
  - names: [tap]
    name: Linkerd tap
    source: linkerd/linkerd2 BUILD.md
    talks: [kube-apiserver, pods]
    en: [shows live requests, Lets users watch live requests in the mesh., Live requests may not be shown. Traffic is not affected.]
    zh: [查看实时请求, 让用户查看网格中的实时请求。, 可能无法查看实时请求。流量不受影响。]
  - names: [metrics-api, prometheus, grafana, jaeger, collector]
    name: Linkerd observability
    source: linkerd/website linkerd.io/content/2.9/reference/architecture.md
    en: [mesh metrics and traces, Provides metrics or traces of the traffic in the mesh., Metrics or traces are missing. Traffic is not affected.]
    zh: [网格指标与链路, 提供网格流量的指标或链路数据。, 指标或链路数据会缺失。流量不受影响。]
  kinds:
  - {kind: ServiceProfile, group: linkerd.io, en: 'Defines the routes of a Service for metrics, retries and timeouts.', zh: 定义 Service 的路由，用于指标、重试和超时。}
- id: consul
  name: Consul
  role: Mesh
  placement: replicas
  prefixes: [consul-server, consul-client, consul-connect-injector, consul-consul, consul-controller, consul-mesh-gateway, consul-webhook-cert-manager]
  namespaces: [consul]
  images: [consul, consul-k8s-control-plane]
  source: hashicorp/consul-k8s README.md
  talks: [kube-apiserver]
  en: [service discovery, 'Keeps a catalog of services, and can connect them in a service mesh.', Service registration and lookups can fail.]
  zh: [服务发现, 维护服务目录，并可把服务连成服务网格。, 服务注册和查询可能失败。]
  parts:
  - names: [server]
    name: Consul server
    source: developer.hashicorp.com/consul/api-docs/features/consistency
    en: [stores the catalog, 'Stores the service catalog, key-value data and mesh configuration.', 'Without a majority of servers, writes fail and only stale reads work. With one, Consul keeps working.']
    zh: [保存服务目录, 保存服务目录、键值数据和网格配置。, 失去多数服务器后写入会失败，只能以 stale 模式读取。多数服务器在线时 Consul 照常工作。]
  - names: [server-acl-init]
    name: Consul ACL job
    source: hashicorp/consul-k8s charts/consul/templates/server-acl-init-job.yaml
    talks: [kube-apiserver]
    en: [sets up ACLs, 'Sets up access control for Consul''s components, then exits. Completed is normal.', 'If it fails, the components cannot log in.']
    zh: [初始化 ACL, 为 Consul 各组件初始化访问控制，然后退出。Completed 是正常状态。, 若失败，各组件无法登录。]
  - names: [connect-injector]
    name: Consul injector
    source: hashicorp/consul-helm templates/connect-inject-mutatingwebhook.yaml
    talks: [kube-apiserver]
    en: [injects sidecars, Adds the Consul sidecar to new pods that have injection enabled., 'Its webhook rejects new pods by default, even pods that do not use the mesh.']
    zh: [注入 sidecar, 为启用了注入的新 Pod 添加 Consul sidecar。, 其 Webhook 默认会拒绝创建新 Pod，不使用网格的 Pod 也不例外。]
  - names: [mesh-gateway]
    name: Consul mesh gateway
    source: developer.hashicorp.com/consul/docs/east-west/mesh-gateway/federation
    talks: [pods]
    en: [connects clusters, Forwards mesh traffic from other clusters to local services., 'Cross-cluster requests that are routed through it fail.']
    zh: [连通多个集群, 把来自其他集群的网格流量转发给本集群的服务。, 经由它的跨集群请求会失败。]
  - names: [sync-catalog]
    name: Consul catalog sync
    talks: [kube-apiserver]
    en: [syncs services, Synchronizes services between Kubernetes and the Consul catalog., The synchronized entries become outdated.]
    zh: [同步服务, 在 Kubernetes 与 Consul 服务目录之间同步服务。, 已同步的条目不再更新。]
  - names: [webhook-cert-manager]
    name: Consul webhook certificate manager
    source: hashicorp/consul-k8s control-plane/subcommand/webhook-cert-manager/command.go
    talks: [kube-apiserver]
    en: [renews certificates, Issues and renews the certificates of Consul's webhooks., The webhooks fail once their certificates expire.]
    zh: [续期证书, 签发并续期 Consul Webhook 的证书。, 证书过期后 Webhook 会失败。]
  kinds:
  - {kind: ServiceIntentions, group: consul.hashicorp.com, en: Defines which services may connect to a service., zh: 定义哪些服务可以连接某个服务。}
  - {kind: ServiceDefaults, group: consul.hashicorp.com, en: Sets the protocol and other mesh defaults of a service., zh: 设置服务的协议及其他网格默认值。}
- id: kuma
  name: Kuma
  role: Mesh
  placement: replicas
  prefixes: [kuma-control-plane, kuma-ingress, kuma-egress]
  namespaces: [kuma-system, kong-mesh-system]
  images: [kuma-cp]
  source: kumahq/kuma README.md
  check: kubectl get dataplanes.kuma.io -A
  talks: [kube-apiserver]
  en: [mesh control plane, 'Configures the proxies that encrypt and route traffic between pods, and issues their certificates.', 'New pods cannot join the mesh. Existing traffic can fail when pods are replaced or certificates expire.']
  zh: [网格控制平面, 配置负责加密和路由 Pod 间流量的代理，并为其签发证书。, 新 Pod 无法加入网格；Pod 被替换或证书过期后，现有流量可能中断。]
  parts:
  - names: [ingress]
    name: Kuma zone ingress
    talks: [pods]
    en: [connects clusters, Forwards mesh traffic from other clusters to local services., 'Requests from other clusters fail.']
    zh: [连通多个集群, 把来自其他集群的网格流量转发给本集群的服务。, 来自其他集群的请求会失败。]
  - names: [egress]
    name: Kuma zone egress
    source: developer.konghq.com/docs/2.11/production/cp-deployment/zoneegress
    en: [outbound gateway, Forwards outbound traffic from the mesh., 'Outbound requests that are routed through it fail.']
    zh: [出口网关, 转发网格的出站流量。, 经由它的出站请求会失败。]
  kinds:
  - {kind: Mesh, group: kuma.io, en: Defines one isolated mesh and its mutual TLS settings., zh: 定义一个隔离的网格及其双向 TLS 设置。}
  - {kind: MeshTrafficPermission, group: kuma.io, en: Allows or denies traffic between services., zh: 允许或拒绝服务之间的流量。}
- id: osm
  name: Open Service Mesh
  role: Mesh
  placement: replicas
  prefixes: [osm-controller, osm-injector, osm-bootstrap]
  namespaces: [osm-system]
  images: [osm-controller]
  source: openservicemesh/osm README.md
  talks: [kube-apiserver]
  en: [mesh control plane, 'Configures the proxies that encrypt and route traffic between pods, and issues their certificates.', 'New pods cannot join the mesh. Existing traffic can fail when pods are replaced or certificates expire.']
  zh: [网格控制平面, 配置负责加密和路由 Pod 间流量的代理，并为其签发证书。, 新 Pod 无法加入网格；Pod 被替换或证书过期后，现有流量可能中断。]
  parts:
  - names: [injector]
    name: OSM injector
    en: [injects sidecars, Adds the Envoy sidecar to new pods that have injection enabled., 'New pods of the mesh are rejected or start without the sidecar. The failurePolicy of the webhook decides which.']
    zh: [注入 sidecar, 为启用了注入的新 Pod 添加 Envoy sidecar。, 这些 Pod 会被拒绝创建或不带 sidecar 启动，取决于 Webhook 的失败策略。]
  - names: [bootstrap]
    name: OSM bootstrap
    source: openservicemesh/osm cmd/osm-bootstrap/osm-bootstrap.go
    talks: [kube-apiserver]
    en: [sets up OSM, Installs the CRDs and the default configuration of the mesh., Other OSM components may not start.]
    zh: [初始化 OSM, 安装网格的 CRD 和默认配置。, OSM 的其他组件可能无法启动。]
- id: traefik-mesh
  name: Traefik Mesh
  role: Mesh
  placement: replicas
  prefixes: [traefik-mesh-controller, traefik-mesh-proxy]
  namespaces: [traefik-mesh]
  source: traefik/mesh docs/content/index.md
  talks: [kube-apiserver, pods]
  en: [mesh without sidecars, Routes traffic between Services through a proxy on each node., Requests to mesh addresses can fail. Ordinary Service addresses keep working.]
  zh: [无 sidecar 网格, 通过每个节点上的代理转发 Service 之间的流量。, 发往网格地址的请求可能失败。普通的 Service 地址不受影响。]
  parts:
  - names: [controller]
    name: Traefik Mesh controller
    talks: [kube-apiserver]
    en: [configures the proxies, Turns routing objects and endpoints into configuration for Traefik., Requests can fail when pods are replaced. Running proxies keep their last configuration.]
    zh: [配置代理, 把路由对象和端点转换为 Traefik 的配置。, Pod 被替换后请求可能失败。运行中的代理沿用最后的配置。]
- id: aws-app-mesh
  name: AWS App Mesh controller
  role: Mesh
  placement: replicas
  prefixes: [appmesh-controller]
  images: [appmesh-controller]
  source: aws/aws-app-mesh-controller-for-k8s README.md
  talks: [kube-apiserver, cloud]
  en: [configures App Mesh, Creates AWS App Mesh resources from Kubernetes objects., Changes are not applied to the mesh. Its webhook rejects new pods in namespaces labeled for sidecar injection.]
  zh: [配置 App Mesh, 根据 Kubernetes 对象创建 AWS App Mesh 资源。, 变更不会应用到网格；在带有 sidecar 注入标签的命名空间中，其 Webhook 会拒绝创建新 Pod。]
- id: dapr
  name: Dapr
  role: AddOn
  placement: replicas
  prefixes: [dapr-operator, dapr-sentry, dapr-placement, dapr-placement-server, dapr-sidecar-injector, dapr-dashboard, dapr-scheduler-server]
  namespaces: [dapr-system]
  source: dapr/docs daprdocs/content/en/operations/hosting/kubernetes/kubernetes-overview.md
  check: kubectl get components.dapr.io -A
  talks: [kube-apiserver]
  en: [application runtime, 'Gives applications APIs for state, messaging and service calls through a sidecar.', New pods that use Dapr may not start.]
  zh: [应用运行时, 通过 sidecar 为应用提供状态、消息和服务调用 API。, 使用 Dapr 的新 Pod 可能无法启动。]
  parts:
  - names: [operator]
    name: Dapr operator
    talks: [kube-apiserver]
    check: kubectl get components.dapr.io -A
    en: [configures sidecars, 'Sends component definitions to the sidecars, and creates Services for Dapr applications.', New sidecars cannot load their components.]
    zh: [配置 sidecar, 向 sidecar 下发组件定义，并为 Dapr 应用创建 Service。, 新的 sidecar 无法加载组件。]
  - names: [sentry]
    name: Dapr Sentry
    en: [issues certificates, Issues the certificates that sidecars use for mutual TLS., New sidecars get no certificate. Running ones cannot connect once their certificates expire.]
    zh: [签发证书, 签发 sidecar 进行双向 TLS 所用的证书。, 新的 sidecar 得不到证书；运行中的 sidecar 在证书过期后无法建立连接。]
  - names: [sidecar-injector]
    name: Dapr sidecar injector
    en: [injects sidecars, Adds the Dapr sidecar to new pods that have injection enabled., 'New pods of the mesh are rejected or start without the sidecar. The failurePolicy of the webhook decides which.']
    zh: [注入 sidecar, 为启用了注入的新 Pod 添加 Dapr sidecar。, 这些 Pod 会被拒绝创建或不带 sidecar 启动，取决于 Webhook 的失败策略。]
  - names: [dashboard]
    name: Dapr dashboard
    source: dapr/dashboard README.md
    talks: [kube-apiserver]
    en: [web interface, Serves the web interface of Dapr., The web interface is unavailable. Applications are not affected.]
    zh: [网页界面, 提供 Dapr 的网页界面。, 网页界面无法使用。应用不受影响。]
  - names: [placement]
    name: Dapr placement
    en: [locates actors, Maps actors to the pods that run them., Actor calls and workflows can fail.]
    zh: [定位 Actor, 把 Actor 映射到运行它们的 Pod。, Actor 调用和工作流可能失败。]
  - names: [scheduler]
    name: Dapr scheduler
    source: dapr/docs daprdocs/content/en/concepts/dapr-services/scheduler.md
    en: [triggers jobs, Stores scheduled jobs and triggers them when they are due., Scheduled jobs are not triggered.]
    zh: [触发定时任务, 保存定时任务，并在到期时触发。, 定时任务不会被触发。]
  kinds:
  - {kind: Component, group: dapr.io, en: 'Connects Dapr to a state store, message broker or other service.', zh: 把 Dapr 接入状态存储、消息代理或其他服务。}
