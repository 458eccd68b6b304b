# API gateways and implementations of the Gateway API.
- id: nginx-gateway-fabric
  name: NGINX Gateway Fabric
  role: Ingress
  placement: replicas
  prefixes: [nginx-gateway-fabric, ngf-nginx-gateway-fabric]
  namespaces: [nginx-gateway]
  images: [nginx-gateway-fabric]
  source: nginx/nginx-gateway-fabric README.md
  check: kubectl get gateways.gateway.networking.k8s.io -A
  talks: [kube-apiserver, pods]
  en: [serves Gateways, Runs NGINX proxies that route external traffic according to Gateway API objects., 'Without the proxies, external requests fail. Without the controller, routes are not updated.']
  zh: [实现 Gateway, 运行 NGINX 代理，按 Gateway API 对象转发外部流量。, 代理停止时外部请求失败；控制器停止时路由不再更新。]
- id: kong
  name: Kong
  role: Ingress
  placement: replicas
  prefixes: [kong-kong, kong-controller, kong-gateway, ingress-kong, proxy-kong]
  namespaces: [kong]
  images: [kong, kong-gateway, kubernetes-ingress-controller]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, pods]
  en: [API gateway, 'Routes external requests to Services, and applies policies such as authentication and rate limits.', 'The applications behind it are unreachable from outside the cluster.']
  zh: [API 网关, 把外部请求转发给 Service，并执行认证、限流等策略。, 无法从集群外访问其后的应用。]
  parts:
  - names: [controller]
    name: Kong ingress controller
    talks: [kube-apiserver]
    check: kubectl get ingress -A
    en: [configures the proxies, Turns routing objects and endpoints into configuration for Kong Gateway., Requests can fail when pods are replaced. Running proxies keep their last configuration.]
    zh: [配置代理, 把路由对象和端点转换为 Kong Gateway 的配置。, Pod 被替换后请求可能失败。运行中的代理沿用最后的配置。]
  - names: [operator, operator-controller]
    name: Kong operator
    source: Kong/kong-operator README.md
    talks: [kube-apiserver]
    en: [installs Kong, 'Installs, configures and upgrades Kong.', Changes to Gateways and to the installation of Kong are not applied. Kong keeps running.]
    zh: [安装 Kong, 安装、配置并升级 Kong。, Kong 安装配置和 Gateway 的变更不会生效。Kong 继续运行。]
  - names: [migrations]
    name: Kong migration job
    source: Kong/charts charts/kong/templates/migrations.yaml
    en: [migrates the database, 'Creates or upgrades the schema of Kong''s database, then exits. Completed is normal.', 'If it fails, new Kong pods may not start.']
    zh: [迁移数据库, 创建或升级 Kong 数据库的表结构，然后退出。Completed 是正常状态。, 若失败，新的 Kong Pod 可能无法启动。]
  - names: [postgres, postgresql]
    name: Kong database
    source: developer.konghq.com/gateway/traditional-mode
    en: [stores configuration, 'Stores Kong''s routes, consumers and plugin settings.', 'Configuration cannot be changed. Requests that need uncached data can fail, and new Kong pods may not start.']
    zh: [保存网关配置, 保存 Kong 的路由、消费者和插件配置。, 配置无法修改；需要未缓存数据的请求可能失败，新的 Kong Pod 可能无法启动。]
  kinds:
  - {kind: KongPlugin, group: configuration.konghq.com, en: 'Configures a plugin, such as authentication, for routes, Services or consumers.', zh: 为路由、Service 或消费者配置认证等插件。}
  - {kind: KongConsumer, group: configuration.konghq.com, en: Represents a client of an API and refers to its credentials., zh: 表示 API 的一个调用方，并引用其凭据。}
- id: emissary
  name: Emissary (Ambassador)
  role: Ingress
  placement: replicas
  prefixes: [emissary-ingress, edge-stack, emissary-apiext]
  namespaces: [emissary, emissary-system, ambassador]
  images: [emissary, ambassador]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md
  check: kubectl get mappings -A
  talks: [kube-apiserver, pods]
  en: [API gateway, 'Routes external requests to Services, and applies policies such as authentication and rate limits.', 'The applications behind it are unreachable from outside the cluster.']
  zh: [API 网关, 把外部请求转发给 Service，并执行认证、限流等策略。, 无法从集群外访问其后的应用。]
  parts:
  - names: [apiext]
    name: Emissary conversion webhook
    source: documentation.gravitee.io/edge-stack/edge-stack-user-guide/deployment/ambassador-edge-stack-and-apiext
    talks: [kube-apiserver]
    en: [converts API versions, Converts Emissary objects between API versions., Reading or changing these objects can fail.]
    zh: [转换 API 版本, 在不同 API 版本之间转换 Emissary 对象。, 读取或修改这些对象可能失败。]
  - names: [agent]
    name: Ambassador agent
    source: datawire/ambassador-agent README.md
    talks: [kube-apiserver, backend]
    en: [reports to the vendor, Reports the state of the gateway to Ambassador Cloud., No reports are sent. Traffic is not affected.]
    zh: [向厂商上报状态, 向 Ambassador Cloud 上报网关状态。, 不再发送报告。流量不受影响。]
  - names: [redis]
    name: Edge Stack Redis
    source: getambassador.io/docs/edge-stack/latest/topics/running/aes-redis/
    en: [stores shared state, 'Stores data that Edge Stack replicas share, such as rate limit counters.', Rate limits and other features that need Redis can fail.]
    zh: [保存共享状态, 保存 Edge Stack 各副本共享的数据，例如限流计数。, 限流等依赖 Redis 的功能可能失效。]
  kinds:
  - {kind: Mapping, group: getambassador.io, en: Routes the requests for a URL prefix to a Service., zh: 把某个 URL 前缀的请求转发给 Service。}
- id: envoy-gateway
  name: Envoy Gateway
  role: Ingress
  placement: replicas
  prefixes: [envoy-gateway]
  namespaces: [envoy-gateway-system]
  source: envoyproxy/gateway README.md
  check: kubectl get gateways.gateway.networking.k8s.io -A
  talks: [kube-apiserver, pods]
  en: [serves Gateways, Runs Envoy proxies that route external traffic according to Gateway API objects., 'Without the proxies, external requests fail. Without the controller, routes are not updated.']
  zh: [实现 Gateway, 运行 Envoy 代理，按 Gateway API 对象转发外部流量。, 代理停止时外部请求失败；控制器停止时路由不再更新。]
  parts:
  - names: [certgen]
    name: Envoy Gateway certificate job
    source: envoyproxy/gateway internal/cmd/certgen.go
    talks: [kube-apiserver]
    en: [creates certificates, 'Creates the certificates for the connection between the controller and Envoy, then exits. Completed is normal.', 'If it fails, a new installation cannot start.']
    zh: [生成证书, 生成控制器与 Envoy 之间通信所用的证书，然后退出。Completed 是正常状态。, 若失败，新安装的组件无法启动。]
  kinds:
  - {kind: EnvoyProxy, group: gateway.envoyproxy.io, en: Defines how the proxies of a Gateway are deployed., zh: 定义 Gateway 的代理如何部署。}
  - {kind: SecurityPolicy, group: gateway.envoyproxy.io, en: 'Sets authentication, authorization and CORS for a Gateway or route.', zh: 为 Gateway 或路由设置认证、鉴权和 CORS。}
  - {kind: BackendTrafficPolicy, group: gateway.envoyproxy.io, en: 'Sets retries, rate limits and load balancing for traffic to backends.', zh: 为发往后端的流量设置重试、限流和负载均衡。}
- id: apisix
  name: APISIX
  role: Ingress
  placement: replicas
  prefixes: [apisix, apisix-ingress-controller, apisix-dashboard]
  namespaces: [apisix, ingress-apisix]
  images: [apisix, apisix-ingress-controller]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md; apisix.apache.org/docs/ingress-controller/concepts/deployment-architecture
  talks: [pods, apisix/etcd]
  en: [API gateway, 'Routes external requests to Services, and applies policies such as authentication and rate limits.', 'The applications behind it are unreachable from outside the cluster.']
  zh: [API 网关, 把外部请求转发给 Service，并执行认证、限流等策略。, 无法从集群外访问其后的应用。]
  parts:
  - names: [ingress-controller]
    name: APISIX ingress controller
    talks: [kube-apiserver, apisix]
    en: [configures the proxies, Turns routing objects and endpoints into configuration for APISIX., Requests can fail when pods are replaced. Running proxies keep their last configuration.]
    zh: [配置代理, 把路由对象和端点转换为 APISIX 的配置。, Pod 被替换后请求可能失败。运行中的代理沿用最后的配置。]
  - names: [dashboard]
    name: APISIX dashboard
    source: apache/apisix docs/en/latest/FAQ.md; apache/apisix-dashboard README.md
    talks: [apisix/etcd]
    en: [web interface, Serves the web interface of APISIX., The web interface is unavailable. Applications are not affected.]
    zh: [网页界面, 提供 APISIX 的网页界面。, 网页界面无法使用。应用不受影响。]
  - names: [etcd]
    name: APISIX etcd
    source: apache/apisix docs/en/latest/FAQ.md
    en: [stores configuration, 'Stores the routes and plugin settings of APISIX, separately from the cluster''s etcd.', 'Without quorum, routes cannot be changed and new APISIX pods may not start. Running proxies use their cached configuration.']
    zh: [保存网关配置, 保存 APISIX 的路由和插件配置，独立于集群自身的 etcd。, 可用副本未过半时，路由无法修改，新的 APISIX Pod 可能无法启动；运行中的代理沿用缓存的配置。]
  kinds:
  - {kind: ApisixRoute, group: apisix.apache.org, en: Routes matching requests to Services and applies plugins to them., zh: 把匹配的请求转发给 Service，并对其应用插件。}
- id: higress
  name: Higress
  role: Ingress
  placement: replicas
  prefixes: [higress-gateway, higress-controller, higress-console]
  namespaces: [higress-system]
  images: [higress]
  source: alibaba/higress docs/architecture.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, pods]
  en: [API gateway, 'Routes external requests to Services, and applies policies such as authentication and rate limits.', 'Without the proxies, external requests fail. Without the controller, routes are not updated.']
  zh: [API 网关, 把外部请求转发给 Service，并执行认证、限流等策略。, 代理停止时外部请求失败；控制器停止时路由不再更新。]
  parts:
  - names: [gateway]
    name: Higress gateway
    talks: [pods]
    en: [API gateway, 'Routes external requests to Services, and applies policies such as authentication and rate limits.', 'The applications behind it are unreachable from outside the cluster.']
    zh: [API 网关, 把外部请求转发给 Service，并执行认证、限流等策略。, 无法从集群外访问其后的应用。]
  - names: [controller]
    name: Higress controller
    talks: [kube-apiserver]
    check: kubectl get ingress -A
    en: [configures the proxies, Turns routing objects and endpoints into configuration for Envoy., Requests can fail when pods are replaced. Running proxies keep their last configuration.]
    zh: [配置代理, 把路由对象和端点转换为 Envoy 的配置。, Pod 被替换后请求可能失败。运行中的代理沿用最后的配置。]
  - names: [console]
    name: Higress console
    talks: [kube-apiserver]
    en: [web interface, Serves the web interface of Higress., The web interface is unavailable. Applications are not affected.]
    zh: [网页界面, 提供 Higress 的网页界面。, 网页界面无法使用。应用不受影响。]
  kinds:
  - {kind: McpBridge, group: networking.higress.io, en: Imports services from registries such as Nacos or Consul., zh: 从 Nacos、Consul 等注册中心导入服务。}
- id: gloo
  name: Gloo Gateway
  role: Ingress
  placement: replicas
  prefixes: [gloo-proxy]
  namespaces: [gloo-system]
  images: [gloo, gloo-envoy-wrapper]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md
  talks: [kube-apiserver, pods]
  en: [API gateway, 'Routes external requests to Services, and applies policies such as authentication and rate limits.', 'Without the proxies, external requests fail. Without the controller, routes are not updated.']
  zh: [API 网关, 把外部请求转发给 Service，并执行认证、限流等策略。, 代理停止时外部请求失败；控制器停止时路由不再更新。]
  parts:
  - names: [gateway-proxy, gloo-proxy]
    name: Gloo proxy
    talks: [pods]
    en: [API gateway, 'Routes external requests to Services, and applies policies such as authentication and rate limits.', 'The applications behind it are unreachable from outside the cluster.']
    zh: [API 网关, 把外部请求转发给 Service，并执行认证、限流等策略。, 无法从集群外访问其后的应用。]
- id: kgateway
  name: kgateway
  role: Ingress
  placement: replicas
  prefixes: [kgateway]
  namespaces: [kgateway-system]
  images: [kgateway]
  source: kgateway-dev/kgateway README.md
  check: kubectl get gateways.gateway.networking.k8s.io -A
  talks: [kube-apiserver, pods]
  en: [serves Gateways, Runs Envoy proxies that route external traffic according to Gateway API objects., 'Without the proxies, external requests fail. Without the controller, routes are not updated.']
  zh: [实现 Gateway, 运行 Envoy 代理，按 Gateway API 对象转发外部流量。, 代理停止时外部请求失败；控制器停止时路由不再更新。]
