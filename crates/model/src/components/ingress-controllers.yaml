# Ingress controllers.
- id: ingress-nginx
  name: ingress-nginx
  role: Ingress
  placement: replicas
  prefixes: [ingress-nginx, ingress-nginx-controller, ingress-nginx-admission, nginx-ingress-controller, rke2-ingress-nginx, rke2-ingress-nginx-controller, nginx-ingress-microk8s-controller, nginx-ingress-ingress-nginx, nginx-ingress-default-backend]
  namespaces: [ingress-nginx]
  images: [nginx-ingress-controller]
  source: kubernetes/ingress-nginx docs/how-it-works.md; kubernetes/ingress-nginx docs/user-guide/default-backend.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, pods, ingress-nginx/defaultbackend]
  en: [routes external traffic, 'Routes requests from outside the cluster to Services by host and path, using NGINX.', 'The applications behind it are unreachable from outside the cluster.']
  zh: [转发外部流量, 通过 NGINX 按主机名和路径把集群外的请求转发给 Service。, 无法从集群外访问其后的应用。]
  parts:
  - names: [admission]
    name: ingress-nginx admission job
    source: kubernetes/ingress-nginx charts/ingress-nginx/templates/admission-webhooks/job-patch/job-createSecret.yaml
    talks: [kube-apiserver]
    en: [sets up the webhook, 'Sets up the certificate of the webhook that validates Ingresses, then exits. Completed is normal.', 'If it fails, the controller may not start, or Ingress changes are rejected.']
    zh: [配置 Webhook, 为校验 Ingress 的 Webhook 配置证书，然后退出。Completed 是正常状态。, 若失败，控制器可能无法启动，或 Ingress 的变更被拒绝。]
  - names: [defaultbackend, default-backend]
    name: ingress-nginx default backend
    source: kubernetes/ingress-nginx docs/user-guide/default-backend.md
    en: [default 404 page, 'Answers requests that match no Ingress rule, usually with 404.', Requests that match no rule no longer get the default page. Matching requests are not affected.]
    zh: [默认 404 页面, 响应不匹配任何 Ingress 规则的请求，通常返回 404。, 不匹配任何规则的请求不再得到默认页面。匹配规则的请求不受影响。]
- id: default-http-backend
  name: Ingress default backend
  role: AddOn
  placement: replicas
  prefixes: [default-http-backend]
  images: [defaultbackend, defaultbackend-amd64]
  source: kubernetes/ingress-nginx docs/user-guide/default-backend.md
  en: [default 404 page, 'Answers requests that match no Ingress rule, usually with 404.', Requests that match no rule no longer get the default page. Matching requests are not affected.]
  zh: [默认 404 页面, 响应不匹配任何 Ingress 规则的请求，通常返回 404。, 不匹配任何规则的请求不再得到默认页面。匹配规则的请求不受影响。]
- id: nginx-ingress
  name: NGINX Ingress Controller (F5)
  role: Ingress
  placement: replicas
  prefixes: [nginx-ingress]
  namespaces: [nginx-ingress]
  images: [nginx-ingress, nginx-plus-ingress]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, pods]
  en: [routes external traffic, 'Routes requests from outside the cluster to Services by host and path, using NGINX.', 'The applications behind it are unreachable from outside the cluster.']
  zh: [转发外部流量, 通过 NGINX 按主机名和路径把集群外的请求转发给 Service。, 无法从集群外访问其后的应用。]
  kinds:
  - {kind: VirtualServer, group: k8s.nginx.org, en: Routes the HTTP requests for one host to Services., zh: 把一个主机名的 HTTP 请求转发给 Service。}
  - {kind: TransportServer, group: k8s.nginx.org, en: Routes TCP or UDP traffic to Services., zh: 把 TCP 或 UDP 流量转发给 Service。}
- id: traefik
  name: Traefik
  role: Ingress
  placement: replicas
  prefixes: [traefik, helm-install-traefik, helm-install-traefik-crd, rke2-traefik]
  namespaces: [traefik]
  images: [traefik, mirrored-library-traefik]
  source: k3s-io/docs docs/networking/networking-services.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, pods]
  en: [routes external traffic, 'Routes requests from outside the cluster to Services, following Ingresses and IngressRoutes.', 'The applications behind it are unreachable from outside the cluster.']
  zh: [转发外部流量, 按 Ingress 和 IngressRoute 把集群外的请求转发给 Service。, 无法从集群外访问其后的应用。]
  parts:
  - names: [helm-install]
    name: Traefik install job
    talks: [kube-apiserver]
    en: [installs Traefik, 'Installs the Helm chart of Traefik or of its CRDs, then exits. Completed is normal.', 'If it keeps failing, Traefik is not installed or upgraded.']
    zh: [安装 Traefik, 安装 Traefik 或其 CRD 的 Helm Chart，然后退出。Completed 是正常状态。, 若持续失败，Traefik 不会被安装或升级。]
  kinds:
  - {kind: IngressRoute, group: traefik.io, en: Routes the HTTP requests that match its rules to Services., zh: 把符合其规则的 HTTP 请求转发给 Service。}
  - {kind: IngressRouteTCP, group: traefik.io, en: Routes TCP connections to Services., zh: 把 TCP 连接转发给 Service。}
  - {kind: Middleware, group: traefik.io, en: 'Adds a step to a route, such as a redirect, authentication or a rate limit.', zh: 为路由添加重定向、认证或限流等处理步骤。}
- id: haproxy-ingress
  name: HAProxy Ingress
  role: Ingress
  placement: replicas
  prefixes: [haproxy-ingress, haproxy-kubernetes-ingress]
  namespaces: [haproxy-controller]
  images: [haproxy-ingress]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, pods]
  en: [routes external traffic, 'Routes requests from outside the cluster to Services by host and path, using HAProxy.', 'The applications behind it are unreachable from outside the cluster.']
  zh: [转发外部流量, 通过 HAProxy 按主机名和路径把集群外的请求转发给 Service。, 无法从集群外访问其后的应用。]
  parts:
  - names: [default-backend]
    name: HAProxy default backend
    source: haproxy-ingress/charts haproxy-ingress/values.yaml
    en: [default 404 page, 'Answers requests that match no Ingress rule, usually with 404.', Requests that match no rule no longer get the default page. Matching requests are not affected.]
    zh: [默认 404 页面, 响应不匹配任何 Ingress 规则的请求，通常返回 404。, 不匹配任何规则的请求不再得到默认页面。匹配规则的请求不受影响。]
- id: contour
  name: Contour
  role: Ingress
  placement: replicas
  prefixes: [contour-contour, contour-envoy, contour-certgen]
  namespaces: [projectcontour]
  images: [contour]
  source: projectcontour/contour site/content/docs/main/architecture.md
  check: kubectl get httpproxies -A
  talks: [kube-apiserver, pods]
  en: [routes external traffic, 'Routes requests from outside the cluster to Services by host and path, using Envoy.', 'Without the proxies, external requests fail. Without the controller, routes are not updated.']
  zh: [转发外部流量, 通过 Envoy 按主机名和路径把集群外的请求转发给 Service。, 代理停止时外部请求失败；控制器停止时路由不再更新。]
  parts:
  - names: [contour-contour]
    name: Contour controller
    talks: [kube-apiserver]
    check: kubectl get httpproxies -A
    en: [configures the proxies, Turns routing objects and endpoints into configuration for Envoy., Requests can fail when pods are replaced. Running proxies keep their last configuration.]
    zh: [配置代理, 把路由对象和端点转换为 Envoy 的配置。, Pod 被替换后请求可能失败。运行中的代理沿用最后的配置。]
  - names: [envoy]
    name: Contour Envoy proxy
    talks: [pods, contour/contour-contour]
    en: [routes external traffic, 'Routes requests from outside the cluster to Services by host and path, using Envoy.', 'The applications behind it are unreachable from outside the cluster.']
    zh: [转发外部流量, 通过 Envoy 按主机名和路径把集群外的请求转发给 Service。, 无法从集群外访问其后的应用。]
  - names: [certgen, contour-contour-certgen]
    name: Contour certificate job
    source: projectcontour/contour examples/contour/02-job-certgen.yaml
    talks: [kube-apiserver]
    en: [creates certificates, 'Creates the certificates for the connection between the controller and Envoy, then exits. Completed is normal.', 'If it fails, a new installation cannot start.']
    zh: [生成证书, 生成控制器与 Envoy 之间通信所用的证书，然后退出。Completed 是正常状态。, 若失败，新安装的组件无法启动。]
  kinds:
  - {kind: HTTPProxy, group: projectcontour.io, en: Routes the requests for a host or path to Services., zh: 把某个主机名或路径的请求转发给 Service。}
- id: openshift-router
  name: OpenShift router
  role: Ingress
  placement: replicas
  prefixes: [router-default]
  namespaces: [openshift-ingress]
  source: openshift/router README.md
  check: kubectl get routes.route.openshift.io -A
  talks: [kube-apiserver, pods]
  en: [serves Routes, 'Forwards requests from outside the cluster to pods, following Route objects.', 'Routes are unreachable, including the web console and login.']
  zh: [转发 Route 流量, 按 Route 对象把集群外的请求转发给 Pod。, 各 Route 都无法访问，包括 Web 控制台和登录。]
  kinds:
  - {kind: Route, group: route.openshift.io, en: Exposes a Service under a host name through the OpenShift router., zh: 通过 OpenShift 路由器以主机名对外暴露 Service。}
- id: gke-ingress
  name: GKE ingress backend
  role: Ingress
  drawn_as: AddOn
  placement: replicas
  prefixes: [l7-default-backend, l7-lb-controller]
  images: [ingress-gce-404-server-with-metrics]
  source: kubernetes/kubernetes cluster/addons/cluster-loadbalancing/glbc/README.md
  check: kubectl get ingress -A
  en: [default 404 page, 'Answers requests that match no Ingress rule, usually with 404.', Requests that match no rule no longer get the default page. Matching requests are not affected.]
  zh: [默认 404 页面, 响应不匹配任何 Ingress 规则的请求，通常返回 404。, 不匹配任何规则的请求不再得到默认页面。匹配规则的请求不受影响。]
  parts:
  - names: [lb-controller]
    name: GCE ingress controller
    talks: [kube-apiserver, cloud]
    check: kubectl get ingress -A
    en: [creates load balancers, Creates Google Cloud load balancers for Ingresses., The rules and targets of load balancers are not updated. Existing load balancers keep running.]
    zh: [创建负载均衡器, 为 Ingress 创建 Google Cloud 负载均衡器。, 负载均衡器的规则和后端不再更新。已有的负载均衡器继续运行。]
  kinds:
  - {kind: BackendConfig, group: cloud.google.com, en: 'Sets the load balancer''s health checks, timeouts and CDN options for a Service.', zh: 为 Service 设置负载均衡器的健康检查、超时和 CDN 选项。}
  - {kind: ManagedCertificate, group: networking.gke.io, en: Requests a Google-managed TLS certificate for an Ingress., zh: 为 Ingress 申请由 Google 托管的 TLS 证书。}
- id: azure-application-gateway
  name: Application Gateway ingress
  role: Ingress
  placement: replicas
  prefixes: [ingress-appgw-deployment, ingress-azure]
  images: [kubernetes-ingress-appgw]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, cloud]
  en: [configures Azure gateway, Configures an Azure Application Gateway from Ingresses., The rules and targets of load balancers are not updated. Existing load balancers keep running.]
  zh: [配置 Azure 网关, 根据 Ingress 配置 Azure 应用程序网关。, 负载均衡器的规则和后端不再更新。已有的负载均衡器继续运行。]
- id: f5-bigip-controller
  name: F5 Container Ingress Services
  role: Ingress
  placement: replicas
  prefixes: [k8s-bigip-ctlr, f5-bigip-ctlr]
  images: [k8s-bigip-ctlr]
  source: kubernetes/website content/en/docs/concepts/services-networking/ingress-controllers.md
  talks: [kube-apiserver, backend]
  en: [configures BIG-IP, Configures virtual servers on an F5 BIG-IP from objects such as Ingresses., The rules and targets of load balancers are not updated. Existing load balancers keep running.]
  zh: [配置 BIG-IP, 根据 Ingress 等对象配置 F5 BIG-IP 上的虚拟服务器。, 负载均衡器的规则和后端不再更新。已有的负载均衡器继续运行。]
- id: cloudflared
  name: Cloudflare Tunnel
  role: AddOn
  drawn_as: LoadBalancer
  placement: replicas
  prefixes: [cloudflared, cloudflare-tunnel]
  source: cloudflare/cloudflared README.md
  talks: [backend, pods]
  en: [tunnel to Cloudflare, Opens an outbound tunnel through which Cloudflare forwards requests to the cluster., 'If no replica is connected, applications cannot be reached through the tunnel.']
  zh: [Cloudflare 隧道, 建立出站隧道，供 Cloudflare 把请求转发到集群。, 如果没有副本保持连接，就无法通过隧道访问应用。]
