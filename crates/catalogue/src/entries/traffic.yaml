# Traffic and certificates: ingress controllers, Gateway API, cert-manager, external-dns, load balancers, meshes.
# docs/catalogue.md describes the format.

# ingress-nginx

- id: nginx-no-endpoint
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: critical
  site: [entry, service]
  role: state
  speakers: [pod, controller, tool, installer]
  signal: svc-no-endpoints
  superseded_by: [svc-no-endpoints, svc-selector-no-pods, svc-scaled-to-zero]
  patterns: 'Service "{namespace}/{service}" does not have any active Endpoint'
  brief: [No active endpoints, 没有可用的端点]
  en:
    title: 'ingress-nginx finds no active endpoints for the Service {service}'
    why: Usually the Service selector matches no pods, or the pods are not starting or are failing their readiness probe. The message also appears when the pods do not define the Service's named targetPort. HTTP clients normally get 503.
    fix: Compare the selector with the pod labels, then check any pods that are not ready. If they are ready, compare the Service's targetPort and protocol with the container ports.
  zh:
    title: 'ingress-nginx 找不到 Service {service} 的可用端点'
    why: 通常是 Service 的选择算符没有匹配任何 Pod，或者 Pod 未能启动或就绪探针失败。Pod 没有定义 Service 的 targetPort 所指的端口名称时，也会出现该消息。HTTP 客户端一般会收到 503。
    fix: 核对选择算符与 Pod 的标签，再检查未就绪的 Pod。如果 Pod 已就绪，请核对 Service 的 targetPort 和协议与容器端口。
  next:
    - kubectl describe service {service} -n {namespace}
    - run: kubectl get pods -n {namespace} --show-labels
      en: whether any pods match the selector and are ready
      zh: 是否有匹配且就绪的 Pod
  samples:
    - 'Service "shop/web" does not have any active Endpoint.'
    - 'Service "shop/web" does not have any active Endpoint for TCP port 8080'

- id: service-no-ready-pod
  source: kubernetes/kubernetes pkg/registry/core/service/storage/storage.go
  severity: critical
  site: [service, pod]
  role: generic
  tags: [symptom]
  speakers: any
  superseded_by: [svc-no-endpoints, svc-selector-no-pods, svc-scaled-to-zero]
  patterns:
    - 'no endpoints available for service "{service}"'
    - 'no endpoints available for service "http:{service}:"'
  brief: [No ready endpoints, 没有就绪的端点]
  en:
    title: 'the Service {service} has no ready endpoints for the requested port'
    why: The Service selector matches no pods, the pods are not ready, or the requested port does not match a Service port.
    fix: Compare the selector with the pod labels, then check any pods that are not ready. If they are ready, check the port in the request; a proxy URL must include the port if it has a name.
  zh:
    title: 'Service {service} 在所请求的端口上没有就绪的端点'
    why: Service 的选择算符没有匹配任何 Pod、Pod 未就绪，或请求的端口与 Service 端口不符。
    fix: 核对选择算符与 Pod 的标签，再检查未就绪的 Pod。如果 Pod 已就绪，请检查请求中的端口；端口有名称时，代理 URL 中必须写明端口。
  next:
    - kubectl get pods,svc,endpoints -A
  samples:
    - 'error trying to reach service: no endpoints available for service "web"'

- id: gke-backend-unhealthy
  source: unconfirmed
  severity: critical
  site: [entry, service]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'backend services are in UNHEALTHY state'
    - 'ingress.kubernetes.io/backends: … "UNHEALTHY"'
  en:
    title: the Google Cloud load balancer reports an Ingress backend as unhealthy
    why: The health check expects status 200. It requests / unless the path comes from a BackendConfig or the readiness probe. The pods may also be down or blocked by a firewall.
    fix: Make the pods return 200 on that path, or set another path in a BackendConfig. Allow 130.211.0.0/22 and 35.191.0.0/16 in the firewall.
  zh:
    title: Google Cloud 负载均衡器报告 Ingress 的某个后端不健康
    why: 健康检查要求返回状态码 200。除非路径取自 BackendConfig 或就绪探针，否则请求的是 /。Pod 也可能已停止或被防火墙拦截。
    fix: 让 Pod 在该路径上返回 200，或在 BackendConfig 中设置其他路径。在防火墙中放行 130.211.0.0/22 和 35.191.0.0/16。
  next:
    - kubectl describe ingress{in}
  samples:
    - 'Some backend services are in UNHEALTHY state'

- id: gcp-still-changing
  source: unconfirmed
  severity: info
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'is not ready, resourceNotReady'
    - 'Invalid fingerprint., conditionNotMet'
    - 'failed to ensure load balancer: … RetryableErrorDueToAnotherOperation'
    - 'failed to ensure load balancer: … current provisioning status: PENDING_{change}'
    - 'failed to ensure load balancer: load-balancer is not yet active'
  en:
    title: a cloud resource is still being created or changed, or was just changed by another operation
    why: The controller retries automatically.
    fix: Wait a few minutes. If the error persists, check whether another controller or tool is modifying the same resource.
  zh:
    title: 云资源仍在创建或变更中，或刚被其他操作修改
    why: 控制器会自动重试。
    fix: 等待几分钟。如果错误持续出现，请检查是否有其他控制器或工具在修改同一资源。
  samples:
    - 'googleapi: Error 400: The resource ''projects/shop/global/backendServices/k8s-be-30871'' is not ready, resourceNotReady'
    - 'Error syncing load balancer: failed to ensure load balancer: load balancer 4f2c is not ACTIVE, current provisioning status: PENDING_CREATE'
    - 'Error syncing load balancer: failed to ensure load balancer: Code="RetryableError" Message="A retryable error occurred." Details=[{"code":"RetryableErrorDueToAnotherOperation"}]'

- id: nginx-placeholder-upstream
  source: unconfirmed
  severity: critical
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'connect() failed (111: Connection refused) while connecting to upstream … upstream: "http://127.0.0.1:8181'
    - 'upstream: "http://127.0.0.1:8181'
    - 'nginx-502-server.sock'
  short_why: [2]
  brief: [Cannot serve requests, 无法处理请求]
  en:
    title: nginx cannot serve the request, usually because the Service behind this Ingress has no ready pods
    why: The F5 NGINX controller uses this placeholder upstream when it finds no endpoints. Usually the selector matches no pods or the pods are not ready; the Service or its port may also be missing. In other nginx setups, 127.0.0.1:8181 is a real local backend.
    fix: Check the Service name and port in the Ingress. Compare the selector with the pod labels, then check any pods that are not ready.
  zh:
    title: nginx 无法处理请求，通常是因为该 Ingress 的 Service 没有就绪的 Pod
    why: F5 NGINX 控制器找不到端点时会使用这个占位上游。通常是选择算符没有匹配任何 Pod，或 Pod 未就绪；也可能是 Service 或其端口不存在。在其他 nginx 部署中，127.0.0.1:8181 是真实的本地后端。
    fix: 检查 Ingress 中的 Service 名称和端口。核对选择算符与 Pod 的标签，再检查未就绪的 Pod。
  next:
    - run: kubectl get ingress,svc,endpoints{all}
      en: whether the Service has endpoints
      zh: Service 是否有端点
  samples:
    - 'connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.5, server: shop.example.com, upstream: "http://127.0.0.1:8181/tea"'

- id: ingress-default-backend
  source: kubernetes/ingress-gce cmd/404-server-with-metrics/server-with-metrics.go; kubernetes/ingress-gce cmd/404-server/server.go
  severity: info
  site: [entry]
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - 'default backend - 404'
    - '[upstream-default-backend]'
    - 'response 404 (backend NotFound), service rules for the path non-existent'
  en:
    title: the request went to the default backend, usually because no Ingress rule matches it
    why: The host or path differs from the Ingress, or the controller does not handle its IngressClass. The default backend normally returns 404.
    fix: Compare the request URL with the host, path and pathType of the Ingress, and check its ingressClassName.
  zh:
    title: 请求被转到默认后端，通常是因为没有匹配的 Ingress 规则
    why: 主机名或路径与 Ingress 不符，或控制器不处理其 IngressClass。默认后端一般返回 404。
    fix: 将请求 URL 与 Ingress 的 host、path 和 pathType 核对，并检查其 ingressClassName。
  next:
    - kubectl get ingress -A
  samples:
    - 'default backend - 404'
    - '"GET /lab HTTP/2.0" 404 548 "-" "curl/8.5.0" 31 0.000 [upstream-default-backend] [] 127.0.0.1:8181 548 0.001 404 c5527ae0'

- id: ingress-no-server
  source: nginx/nginx src/http/ngx_http_special_response.c
  severity: critical
  site: [entry]
  role: generic
  tags: [symptom, guesses]
  speakers: any
  superseded_by: [svc-no-endpoints, svc-selector-no-pods, svc-scaled-to-zero]
  patterns:
    - 'No server is available to handle this request'
    - 'The application is currently not serving requests at this endpoint'
    - 'failure to get a peer from the ring-balancer'
    - '<h1>503 Service Temporarily Unavailable'
  brief: [Proxy returns 503, 代理返回 503]
  en:
    title: the proxy returned 503, usually because no backend is available
    why: Usually the pods behind the Service are not ready, or its selector matches no pods. nginx also returns 503 when a rate limit is exceeded.
    fix: Check that the Service has endpoints. If it does, check the ingress controller logs.
  zh:
    title: 代理返回了 503，通常是因为没有可用的后端
    why: 通常是 Service 后面的 Pod 未就绪，或选择算符没有匹配任何 Pod。超过速率限制时，nginx 也会返回 503。
    fix: 检查 Service 是否有端点；如果有，请查看 Ingress 控制器的日志。
  next:
    - kubectl get pods,svc,endpoints -A
  samples:
    - 'No server is available to handle this request.'
    - '{"message":"failure to get a peer from the ring-balancer"}'

- id: ingress-bad-gateway
  source: nginx/nginx src/http/ngx_http_special_response.c
  severity: warning
  site: [entry, service]
  role: generic
  speakers: any
  patterns:
    - '<h1>502 Bad Gateway'
    - '<h1>504 Gateway Time-out'
  short_why: [1, 2]
  brief: [No valid response from backend, 后端没有有效响应]
  en:
    title: the proxy received no valid response from its backend
    why: A 502 usually means that the backend refused or closed the connection, or uses a different protocol. A 504 means that it timed out.
    fix: Check the backend and proxy logs. For a 502, compare targetPort with the port the application listens on.
  zh:
    title: 代理没有从后端收到有效响应
    why: 502 通常表示后端拒绝或关闭了连接，或使用了不同的协议。504 表示后端超时。
    fix: 查看后端和代理的日志。对于 502，请核对 targetPort 与应用监听的端口。
  next:
    - kubectl get pods,svc,endpoints -A
  samples:
    - '<center><h1>502 Bad Gateway</h1></center>'

- id: path-not-found-page
  source: unconfirmed
  severity: warning
  role: generic
  speakers: any
  patterns: '404 page not found'
  unless: [probe, kubectl]
  short_why: [1, 2]
  en:
    title: the server has no route for this URL (404)
    why: Traefik returns this page when no route matches. Go applications return the same page for unknown paths.
    fix: Compare the host, path and entry point with the Ingress or IngressRoute. If they match, the 404 probably comes from the application.
  zh:
    title: 服务器没有与该 URL 匹配的路由（404）
    why: 没有匹配的路由时，Traefik 会这样应答。Go 程序遇到未知路径时也是如此。
    fix: 核对 Ingress 或 IngressRoute 的主机名、路径和入口点；如果一致，404 很可能来自应用自身。
  next:
    - kubectl get ingress -A
  samples:
    - '404 page not found'

- id: ingress-service-missing
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go; kubernetes/ingress-nginx internal/ingress/controller/endpointslices.go; traefik/traefik pkg/provider/kubernetes/crd/kubernetes_http.go
  severity: critical
  site: [entry, service]
  role: cause
  speakers: [pod, controller, tool, installer]
  superseded_by: ingress-backend-missing
  patterns:
    - 'error getting service {namespace}/{service} from the cache'
    - 'Error obtaining Endpoints for Service "{namespace}/{service}": no object matching key'
    - 'Error getting Service "{namespace}/{service}": no object matching key'
    - 'kubernetes service not found: {namespace}/{service}'
    - 'Translation failed: invalid ingress spec: could not find service "{namespace}/{service}"'
    - 'Service not found for {namespace}/{service}'
    - 'Cannot create service error="service not found" … namespace={namespace} … serviceName={service}'
    - 'Cannot create service: service not found'
    - 'can''t add target for backend {backend}: no kubernetes service found'
    - 'Failed build model due to ingress: {ingress}: Service "{service}" not found'
    - 'default service: service ''{namespace}/{service}'' does not exist'
    - 'Ingress … service ''{namespace}/{service}'' does not exist'
    - 'failed to resolve Kubernetes Service for backend: failed to fetch Service {namespace}/{service}:'
  brief: [Backend Service not found, 找不到后端 Service]
  en:
    title: 'the ingress controller cannot find the backend Service {service|named in the route}'
    why: Requests to that backend fail, typically with 503 or 404 depending on the controller.
    fix: Create the Service in the namespace of the Ingress or route, or correct the backend name.
  zh:
    title: 'Ingress 控制器找不到后端 Service（{service|名称见路由}）'
    why: 发往该后端的请求会失败，视控制器不同，通常返回 503 或 404。
    fix: 在 Ingress 或路由所在的命名空间创建该 Service，或修正后端名称。
  next:
    - kubectl get services -n {namespace}
  variants:
    - when: {contains: ['Error obtaining Endpoints']}
      brief: [No Service or no endpoints, 没有 Service 或端点]
      en:
        title: 'the Service {service|behind the Ingress} does not exist or has no EndpointSlices'
        why: 'Usually the Service is missing. The message also appears when it exists but has no EndpointSlices, for example because it has no selector. Requests to it get 503.'
        fix: 'Create the Service in the namespace of the Ingress, or correct the backend name. If it exists, check its selector and EndpointSlices.'
      zh:
        title: '{service|Ingress 的后端} Service 不存在或没有 EndpointSlice'
        why: '通常是 Service 不存在。Service 存在但没有 EndpointSlice（例如没有选择算符）时，也会出现该消息。发往它的请求会收到 503。'
        fix: '在 Ingress 所在的命名空间创建该 Service，或修正后端名称。如果它已存在，请检查其选择算符和 EndpointSlice。'
      next:
        - kubectl get services,endpointslices -n {namespace}
  samples:
    - 'can''t add target for backend shop.web.80: no kubernetes service found'
    - 'Error obtaining Endpoints for Service "shop/web": no object matching key "shop/web" in local store'
    - 'failed to resolve Kubernetes Service for backend: failed to fetch Service shop/web: Service shop/web not found'
    - 'Failed build model due to ingress: shop/web: Service "tea" not found'

- id: ingress-certificate-missing
  source: kubernetes/ingress-nginx internal/ingress/controller/store/backend_ssl.go; kubernetes/ingress-gce pkg/controller/controller.go; kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: critical
  site: [entry, config]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  superseded_by: [ingress-tls-missing, certmanager-not-ready]
  patterns:
    - 'Unable to find the secret associated to secretId: [{namespace}/{secret}]'
    - 'Error getting SSL certificate "{namespace}/{secret}": local SSL certificate'
    - 'local SSL certificate {namespace}/{secret} was not found'
    - 'Error configuring TLS … secret {namespace}/{secret} does not exist'
    - 'Could not find TLS certificate: secrets "{secret}" not found'
    - 'Error obtaining X.509 certificate: no object matching key "{namespace}/{secret}" in local store'
    - 'Error getting SSL certificate "{namespace}/{secret}": no object matching key'
  brief: [Cannot load the TLS Secret, 无法加载 TLS Secret]
  en:
    title: 'the ingress controller cannot load the TLS Secret {secret}'
    why: 'The Secret is missing from its namespace ({namespace|that of the Ingress}) or has no valid certificate. ingress-nginx and Traefik serve their default certificate instead, which usually triggers browser warnings.'
    fix: Create the TLS Secret, or correct secretName in the Ingress. If cert-manager issues it, check the Certificate status.
  zh:
    title: 'Ingress 控制器无法加载 TLS Secret {secret}'
    why: '该 Secret 不在相应的命名空间（{namespace|即 Ingress 所在的命名空间}）中，或其中没有有效证书。ingress-nginx 和 Traefik 会改用默认证书，浏览器通常会发出警告。'
    fix: 创建该 TLS Secret，或修正 Ingress 中的 secretName。如由 cert-manager 签发，请检查 Certificate 的状态。
  next:
    - kubectl get secret {secret} -n {namespace}
    - kubectl get certificates -n {namespace}
  samples:
    - 'Error getting SSL certificate "shop/web-tls": local SSL certificate shop/web-tls was not found. Using default certificate'
    - 'Could not find TLS certificate: secrets "web-tls" not found'

- id: nginx-cert-expired
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  superseded_by: certmanager-not-ready
  patterns: 'SSL certificate for server "{host}" expired'
  en:
    title: 'the TLS certificate for {host} has expired'
    why: The certificate was not renewed, or its Secret was not updated.
    fix: Renew the certificate and update the Secret. If you use cert-manager, check why the Certificate is not ready.
  zh:
    title: '{host} 的 TLS 证书已过期'
    why: 证书没有续期，或者 Secret 没有更新。
    fix: 续期证书并更新 Secret。使用 cert-manager 时，请检查 Certificate 未就绪的原因。
  next:
    - kubectl get certificates -A
  samples:
    - 'SSL certificate for server "shop.example.com" expired (2025-12-10 08:30:00 +0000 UTC)'

- id: nginx-cert-expires-soon
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'SSL certificate for server "{host}" is about to expire'
  en:
    title: 'the TLS certificate for {host} expires soon'
    why: ingress-nginx warns 10 days before expiry. By default, cert-manager renews a 90-day certificate 30 days before expiry.
    fix: Renew the certificate and update its Secret.
  zh:
    title: '{host} 的 TLS 证书即将过期'
    why: ingress-nginx 在到期前 10 天发出警告。默认情况下，cert-manager 会在 90 天证书到期前 30 天续期。
    fix: 续期证书并更新其 Secret。
  next:
    - kubectl get certificates -A
  samples:
    - 'SSL certificate for server "shop.example.com" is about to expire (2025-12-20 08:30:00 +0000 UTC)'

- id: nginx-cert-other-name
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'SSL certificate "{namespace}/{secret}" does not contain a Common Name or Subject Alternative Name for server "{host}"'
    - 'SSL certificate "{namespace}/{secret}" does not contain a valid SSL certificate for server "{host}"'
  brief: [Certificate name mismatch, 证书名称不匹配]
  en:
    title: the certificate in the Secret {secret} is not valid for {host}
    why: The certificate was issued for other hostnames or could not be parsed, so nginx serves its default certificate.
    fix: 'Reissue the certificate to include {host}, or reference a different Secret in the Ingress.'
  zh:
    title: Secret {secret} 中的证书不适用于 {host}
    why: 证书是为其他主机名签发的，或无法解析，因此 nginx 改用默认证书。
    fix: 重新签发包含 {host} 的证书，或在 Ingress 中引用其他 Secret。
  next:
    - kubectl get certificates -n {namespace}
  samples:
    - 'SSL certificate "shop/web-tls" does not contain a Common Name or Subject Alternative Name for server "www.example.com": x509: certificate is valid for shop.example.com, not www.example.com'

- id: nginx-upstream-unreachable
  source: nginx/nginx src/http/ngx_http_upstream.c
  severity: critical
  call_label: [cannot connect, 无法连接]
  site: [entry, service]
  role: cause
  tags: [callee-failed, guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream timed out (110: Connection timed out) while connecting to upstream'
    - 'upstream timed out (110: Operation timed out) while connecting to upstream'
    - 'connect() failed (113: Host is unreachable) while connecting to upstream'
    - 'connect() failed (113: No route to host) while connecting to upstream'
  brief: [Cannot connect to upstream, 无法连接上游]
  en:
    title: nginx cannot connect to its upstream, so clients may get 504 or 502
    why: Usually a NetworkPolicy or firewall is dropping packets, networking between the nodes is broken, or the upstream pod or host no longer exists.
    fix: Check that the upstream address in the message is current and that NetworkPolicies and firewalls allow traffic from nginx. For a pod, also test connectivity between the two nodes.
  zh:
    title: nginx 无法连接到上游，客户端可能收到 504 或 502
    why: 通常是数据包被 NetworkPolicy 或防火墙丢弃、节点间的网络中断，或上游的 Pod 或主机已不存在。
    fix: 确认消息中的上游地址仍然有效，且 NetworkPolicy 和防火墙允许来自 nginx 的流量。如果上游是 Pod，还需测试两个节点之间的连通性。
  next:
    - kubectl get networkpolicies -A
    - run: kubectl get pods -A -o wide
      en: whether a pod has the upstream IP, and on which node
      zh: 是否有 Pod 使用该上游 IP，及其所在节点
  samples:
    - 'upstream timed out (110: Operation timed out) while connecting to upstream, client: 10.0.0.5, upstream: "http://10.244.1.17:8080/"'
    - 'connect() failed (113: Host is unreachable) while connecting to upstream'

- id: dns-kubernetes-unknown
  source: unconfirmed
  severity: warning
  site: [pod, dns]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  superseded_by: dns-every-lookup-fails
  patterns:
    - 'server can''t find kubernetes: NXDOMAIN'
    - 'server can''t find kubernetes.default: NXDOMAIN'
    - 'server can''t find kubernetes.default.svc.cluster.local: NXDOMAIN'
    - 'can''t resolve ''kubernetes'''
    - 'nslookup: can''t resolve ''kubernetes'''
    - 'can''t resolve ''kubernetes.default'''
    - 'can''t resolve ''kubernetes.default.svc.cluster.local'''
  short_why: [1, 3]
  brief: [Cluster DNS lookup fails, 集群 DNS 解析失败]
  en:
    title: the DNS lookup failed for `kubernetes`, a Service that exists in every cluster
    why: In busybox images after 1.28, nslookup can ignore the search domains, which is not a cluster fault. The bare name `kubernetes` resolves only in the default namespace. Otherwise, the pod uses a different DNS server or CoreDNS is not responding.
    fix: Look up kubernetes.default from a busybox:1.28 pod. If that also fails, compare the nameserver in the pod's /etc/resolv.conf with the kube-dns Service IP, and check the CoreDNS logs.
  zh:
    title: DNS 找不到 `kubernetes`，而每个集群都有该 Service
    why: busybox 1.28 之后的镜像中，nslookup 可能忽略搜索域，这不是集群故障。短名称 `kubernetes` 只能在 default 命名空间中解析。否则就是 Pod 使用了其他 DNS 服务器，或 CoreDNS 没有应答。
    fix: 在 busybox:1.28 的 Pod 中查询 kubernetes.default。如果仍然失败，核对 Pod 的 /etc/resolv.conf 中的 nameserver 与 Service kube-dns 的地址，并查看 CoreDNS 的日志。
  next:
    - run: kubectl get pods,svc -n kube-system -l k8s-app=kube-dns -o wide
      en: whether CoreDNS is running, and its Service IP
      zh: CoreDNS 是否在运行，及其 Service IP
  samples:
    - '** server can''t find kubernetes.default: NXDOMAIN'
    - 'nslookup: can''t resolve ''kubernetes.default'''

- id: dns-answers-failure
  source: coredns/coredns plugin/kubernetes/handler.go; coredns/coredns plugin/kubernetes/README.md
  severity: warning
  site: [pod, dns]
  role: generic
  speakers: any
  matches_info: true
  patterns:
    - 'server can''t find {host}: SERVFAIL'
    - 'server can''t find {host}: REFUSED'
    - '{type} IN {host} {protocol} … SERVFAIL qr'
    - '{type} IN {host} {protocol} … REFUSED qr'
  short_why: [1, 2]
  brief: [DNS lookup fails, DNS 解析失败]
  en:
    title: 'the DNS lookup for {host} failed with SERVFAIL or REFUSED'
    why: For external names, CoreDNS usually relays this response from its upstream servers. For Service names, CoreDNS has usually not synced with the API server.
    fix: Query the upstream servers directly from a node. If they also fail, list working servers after `forward .` in the Corefile. Otherwise, check the CoreDNS logs.
  zh:
    title: '对 {host} 的 DNS 查询失败，返回 SERVFAIL 或 REFUSED'
    why: 对于集群外的名称，通常是 CoreDNS 转发了上游服务器的应答。对于 Service 名称，通常是 CoreDNS 尚未与 API Server 完成同步。
    fix: 在节点上直接查询上游服务器。如果同样失败，请在 Corefile 的 `forward .` 之后列出可用的服务器；否则查看 CoreDNS 的日志。
  next:
    - run: kubectl get configmap coredns -n kube-system -o yaml
      en: the upstream servers after `forward`
      zh: '`forward` 之后的上游服务器'
    - run: kubectl logs -n kube-system -l k8s-app=kube-dns --tail=50
      en: upstream or API server errors
      zh: 上游或 API Server 相关的错误
  samples:
    - '** server can''t find shop.example.com: SERVFAIL'
    - '[INFO] 10.244.1.7:35509 - 60408 "A IN shop.example.com. udp 32 false 512" SERVFAIL qr,rd 32 0.001466945s'

- id: nginx-backend-protocol
  source: nginx/nginx src/http/modules/ngx_http_proxy_module.c
  severity: critical
  site: [entry, service]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream sent no valid HTTP/1.0 header while reading response header from upstream'
    - 'SSL_do_handshake() failed … wrong version number … while SSL handshaking to upstream'
    - 'Unrecognized SSL message, plaintext connection'
  brief: [Protocols do not match, 协议不匹配]
  en:
    title: the client or proxy uses a different protocol from the backend
    why: Usually plain HTTP is sent to a TLS or gRPC port, or TLS to a plain HTTP port. "No valid HTTP/1.0 header" can also mean a malformed response. Behind nginx, clients get 502 or an unreadable response.
    fix: For ingress-nginx, set the nginx.ingress.kubernetes.io/backend-protocol annotation to the pod's protocol (HTTP, HTTPS, GRPC or GRPCS). For other clients, correct the URL scheme or port.
  zh:
    title: 客户端或代理使用的协议与后端不一致
    why: 通常是以明文 HTTP 访问了 TLS 或 gRPC 端口，或以 TLS 访问了明文端口。“No valid HTTP/1.0 header”也可能表示响应格式有误。经过 nginx 时，客户端会收到 502 或无法解析的响应。
    fix: 对于 ingress-nginx，将注解 nginx.ingress.kubernetes.io/backend-protocol 设为 Pod 使用的协议（HTTP、HTTPS、GRPC 或 GRPCS）。对于其他客户端，请修正 URL 的协议或端口。
  next:
    - run: kubectl get ingress{all} -o yaml
      en: the backend-protocol annotation
      zh: backend-protocol 注解
  samples:
    - 'upstream sent no valid HTTP/1.0 header while reading response header from upstream, client: 10.0.0.5'

- id: nginx-proxy-protocol
  source: nginx/nginx src/http/ngx_http_request.c; nginx/nginx src/core/ngx_proxy_protocol.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'while reading PROXY protocol'
  en:
    title: nginx expected a PROXY protocol header but did not receive a valid one
    why: Usually use-proxy-protocol is enabled but the load balancer does not send the header, or the request came from inside the cluster and bypassed it. Health checks and port scans can also cause this message.
    fix: Enable the PROXY protocol on the load balancer, or disable use-proxy-protocol in the controller's ConfigMap. The two must match, or all requests fail; change neither if requests through the load balancer succeed.
  zh:
    title: nginx 要求 PROXY 协议头，但没有收到有效的头部
    why: 通常是已启用 use-proxy-protocol，但负载均衡器没有发送该头部，或请求来自集群内部，绕过了负载均衡器。健康检查和端口扫描也可能引发该消息。
    fix: 在负载均衡器上启用 PROXY 协议，或在控制器的 ConfigMap 中关闭 use-proxy-protocol。两端必须一致，否则所有请求都会失败；如果经过负载均衡器的请求正常，两端都不要改。
  next:
    - kubectl get configmaps -A
  samples:
    - 'broken header: "GET / HTTP/1.1" while reading PROXY protocol, client: 10.0.0.5, server: 0.0.0.0:80'

- id: nginx-auth-failed
  source: nginx/nginx src/http/modules/ngx_http_auth_request_module.c
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'auth request unexpected status: {code}'
  en:
    title: 'the nginx authentication subrequest (auth-url) returned {code}, so clients get 500'
    why: nginx checks requests with an authentication service and treats any status other than 2xx, 401 or 403 as an error. A 502 or 504 often means that the service is unreachable.
    fix: Restore the authentication service, or correct the auth-url annotation.
  zh:
    title: 'nginx 的认证子请求（auth-url）返回 {code}，客户端收到 500'
    why: nginx 通过认证服务校验请求，并将 2xx、401 和 403 以外的状态码视为错误。502 或 504 往往表示该服务无法访问。
    fix: 恢复认证服务，或修正注解 auth-url。
  next:
    - kubectl describe ingress{all}
  samples:
    - 'auth request unexpected status: 502 while sending to client'

- id: nginx-address-forbidden
  source: nginx/nginx src/http/modules/ngx_http_access_module.c
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'access forbidden by rule'
  en:
    title: an nginx access rule denied the request (403)
    why: 'An allowlist (whitelist-source-range) or a deny rule blocks the address or path. With externalTrafficPolicy: Cluster, nginx may see a node IP instead of the client IP.'
    fix: 'Add the client IP to the allowlist if it should have access. If the log shows a node IP, set externalTrafficPolicy: Local on the controller''s Service.'
  zh:
    title: nginx 的访问规则拒绝了该请求（403）
    why: 允许列表（whitelist-source-range）或 deny 规则拦截了该地址或路径。externalTrafficPolicy 为 Cluster 时，nginx 看到的可能是节点 IP，而不是客户端 IP。
    fix: '如果应允许该客户端访问，请将其 IP 加入允许列表。如果日志显示的是节点 IP，请在控制器的 Service 上设置 externalTrafficPolicy: Local。'
  samples:
    - 'access forbidden by rule, client: 10.0.0.5, server: shop.example.com'

- id: nginx-path-defined-twice
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'host "{host}" and path "{path}" is already defined in ingress {ingress}'
  en:
    title: the Ingress {ingress} already serves {host}{path}
    why: ingress-nginx allows one Ingress per host and path, plus one canary.
    fix: Delete the old Ingress if it is no longer needed, or use a different host or path.
  zh:
    title: Ingress {ingress} 已占用 {host}{path}
    why: 对于同一主机名和路径，ingress-nginx 只允许一个 Ingress，外加一个金丝雀。
    fix: 若旧的 Ingress 已不需要，请将其删除；否则改用其他主机名或路径。
  next:
    - kubectl get ingress -A
  samples:
    - 'admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: host "shop.example.com" and path "/" is already defined in ingress shop/web-old'

- id: nginx-snippet-forbidden
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go; kubernetes/ingress-nginx internal/ingress/errors/errors.go; kubernetes/ingress-nginx internal/ingress/controller/config/config.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - '{annotation} annotation contains invalid word'
    - '{annotation} annotation cannot be used. Snippet directives are disabled by the Ingress administrator'
    - 'annotation group {annotation} contains risky annotation based on ingress configuration'
  brief: [Annotation not allowed, 注解不被允许]
  en:
    title: 'the ingress controller does not allow a snippet or risky annotation: {annotation}'
    why: Snippets inject arbitrary nginx configuration into the shared controller. Since ingress-nginx 1.12, the defaults are allow-snippet-annotations false and annotations-risk-level High, which blocks Critical annotations. The message may name an annotation group instead of the annotation.
    fix: Use a dedicated annotation instead. Relax these settings in the controller's ConfigMap only if you trust everyone who can create an Ingress.
  zh:
    title: 'Ingress 控制器不允许使用代码片段或有风险的注解：{annotation}'
    why: 代码片段可向共用的控制器注入任意 nginx 配置。自 ingress-nginx 1.12 起，默认 allow-snippet-annotations 为 false，annotations-risk-level 为 High，会拦截 Critical 级别的注解。消息中给出的可能是注解组的名称，而不是注解本身。
    fix: 改用专门的注解。只有信任所有能创建 Ingress 的人时，才在控制器的 ConfigMap 中放宽这些设置。
  next:
    - run: kubectl get configmaps -A
      en: the name of the controller's ConfigMap
      zh: 控制器 ConfigMap 的名称
  variants:
    - when: {contains: ['contains invalid word']}
      certain: true
      en:
        title: 'the ingress controller blocks a word in {annotation}'
        why: 'The annotation contains a word from the controller''s `annotation-value-word-blocklist`.'
        fix: 'Remove the word that the message names. Change the list in the controller''s ConfigMap only if you trust everyone who can create an Ingress.'
      zh:
        title: 'Ingress 控制器禁用了 {annotation} 中的某个词'
        why: '该注解含有控制器的 `annotation-value-word-blocklist` 中列出的词。'
        fix: '删除消息所指的词。只有信任所有能创建 Ingress 的人时，才在控制器的 ConfigMap 中修改该列表。'
  samples:
    - 'nginx.ingress.kubernetes.io/configuration-snippet annotation cannot be used. Snippet directives are disabled by the Ingress administrator'
    - 'annotation group ConfigurationSnippet contains risky annotation based on ingress configuration'

- id: nginx-annotation-refused
  source: kubernetes/ingress-nginx internal/ingress/annotations/annotations.go; kubernetes/ingress-nginx internal/ingress/annotations/auth/main.go; kubernetes/ingress-nginx internal/ingress/controller/store/store.go
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'error reading Ingress annotation" err="{reason...}" name'
    - 'Error parsing annotations: {reason...}'
    - 'ingress contains invalid annotation value" err="{reason...}"'
    - 'unexpected error reading secret {secret}: {reason...}'
    - 'Configuration for {thing} was added or updated … with warning(s): {reason...}'
    - 'Configuration for {thing} was added or updated … not applied: {reason...}'
    - 'VirtualServer {thing} was rejected with error: {reason...}'
    - 'VirtualServerRoute {thing} was rejected with error: {reason...}'
    - 'TransportServer {thing} was rejected with error: {reason...}'
    - 'Policy {thing} is invalid and was rejected: {reason...}'
  en:
    title: 'nginx found a problem in the routing configuration: {reason}'
    why: An annotation, a field or a referenced object is missing, invalid or in conflict. The resource may be rejected or only partly applied, and affected requests may get 503 or 404.
    fix: Correct the annotation or field, or create the referenced object.
  zh:
    title: 'nginx 发现路由配置有问题：{reason}'
    why: 某个注解、字段或引用的对象缺失、无效或存在冲突。该资源可能被拒绝或仅部分生效，受影响的请求可能收到 503 或 404。
    fix: 修正该注解或字段，或创建所引用的对象。
  next:
    - kubectl describe ingress{all}
  samples:
    - '"error reading Ingress annotation" err="unexpected error reading secret shop/auth: no object matching key \"shop/auth\" in local store" name="BasicDigestAuth" ingress="shop/web"'

- id: nginx-path-type
  source: kubernetes/ingress-nginx internal/ingress/inspector/inspector.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'path {path} cannot be used with pathType {type}'
  en:
    title: 'the path {path} is not valid for pathType {type}'
    why: With strict path validation, ingress-nginx accepts only plain paths for Prefix and Exact. Special characters, such as those in a regular expression, are rejected.
    fix: Set pathType to ImplementationSpecific, or use a plain path.
  zh:
    title: '路径 {path} 不能用于 pathType {type}'
    why: 启用严格路径校验时，ingress-nginx 对 Prefix 和 Exact 只接受普通路径。正则表达式等特殊字符会被拒绝。
    fix: 将 pathType 设为 ImplementationSpecific，或改用普通路径。
  next:
    - kubectl get ingress -A
  samples:
    - 'ingress contains invalid paths: path /shop(/|$)(.*) cannot be used with pathType Prefix'

- id: nginx-check-killed
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'validate.nginx.ingress.kubernetes.io" denied the request: … Error: signal: killed'
  short_why: [2, 3]
  en:
    title: the ingress-nginx configuration test was killed, so the Ingress was rejected
    why: The Ingress itself may be valid. The webhook tests the configuration in a second nginx process, which probably exceeded the controller's memory limit. Versions 1.11.5 and 1.12.1 disabled this test because of CVE-2025-1974, so this controller is vulnerable.
    fix: Upgrade the ingress-nginx controller to 1.11.5, 1.12.1 or later, then apply the Ingress again.
  zh:
    title: ingress-nginx 的配置测试进程被杀死，Ingress 因此被拒绝
    why: Ingress 本身可能没有问题。Webhook 用另一个 nginx 进程测试配置，很可能因此超出了控制器的内存限制。1.11.5 和 1.12.1 因 CVE-2025-1974 停用了该测试，说明这个控制器存在漏洞。
    fix: 把 ingress-nginx 控制器升级到 1.11.5、1.12.1 或更高版本，然后重新应用该 Ingress。
  next:
    - kubectl get pods -A -l app.kubernetes.io/name=ingress-nginx -o wide
  samples:
    - 'admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: ------------------------------------------------------------------------------- Error: signal: killed'

- id: nginx-host-taken
  source: https://github.com/absmach/supermq-devops/issues/83; https://github.com/nginx/kubernetes-ingress/issues/1243
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'All hosts are taken by other resources'
  en:
    title: another Ingress or VirtualServer already owns this host, so this one is not served
    why: The F5 NGINX controller assigns each host to a single resource. This also affects the Ingress that cert-manager creates for HTTP-01 challenges.
    fix: Combine the paths in one Ingress, or use mergeable Ingresses. For cert-manager, set `acme.cert-manager.io/http01-edit-in-place` to "true".
  zh:
    title: 该主机名已被另一个 Ingress 或 VirtualServer 占用，当前对象不生效
    why: F5 NGINX 控制器只把每个主机名分配给一个资源。cert-manager 为 HTTP-01 质询创建的 Ingress 也受此影响。
    fix: 将路径合并到一个 Ingress 中，或将它们标记为可合并（mergeable）。对于 cert-manager，将 `acme.cert-manager.io/http01-edit-in-place` 设为 "true"。
  next:
    - kubectl get ingress -A
  samples:
    - 'All hosts are taken by other resources'

- id: nginx-config-invalid
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Unexpected failure reloading the backend'
    - 'exit status 1 … nginx: [emerg] {reason...}'
    - 'nginx: [emerg] {reason...} in /tmp/nginx'
    - '[emerg] {process}: {reason...} in /tmp/nginx'
    - '{process}#{number}: {reason...} in /tmp/nginx'
  unless: ['[warn]', 'is obsolete', 'is deprecated', 'ignored in', 'duplicate MIME type', 'protocol options redefined']
  en:
    title: 'nginx cannot load its new configuration: {reason|the reload failed}'
    why: With ingress-nginx, the usual cause is an invalid annotation. If the admission webhook rejected the Ingress, nothing changed. Otherwise, a running nginx keeps its last valid configuration, and changes that need a reload are blocked for every Ingress.
    fix: Check the nginx error in the logs. If it concerns a directive, revert the most recent change to an annotation, a snippet or the controller's ConfigMap.
  zh:
    title: 'nginx 无法加载新配置：{reason|重新加载失败}'
    why: 对于 ingress-nginx，常见原因是某个注解无效。如果准入 Webhook 拒绝了该 Ingress，则没有任何改动。否则运行中的 nginx 沿用上一份有效配置，所有 Ingress 中需要重新加载的更改都不会生效。
    fix: 查看日志中的 nginx 错误。如果与某条指令有关，请撤销最近对注解、代码片段或控制器 ConfigMap 的更改。
  next:
    - kubectl get ingress -A
  samples:
    - 'nginx: [emerg] unknown directive "more_set_header" in /tmp/nginx/nginx-cfg1234:812'
    - 'Unexpected failure reloading the backend:'

- id: nginx-class-ignored
  source: kubernetes/ingress-nginx internal/ingress/controller/store/store.go
  severity: harmless
  site: [entry]
  role: noise
  tags: [fault-if-chosen]
  matches_info: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Ignoring ingress because of error while validating ingress class'
    - 'ingress does not contain a valid IngressClass'
  en:
    title: 'the controller ignores an Ingress that does not have its IngressClass'
    why: This matters only if this controller should serve the Ingress.
    fix: Set spec.ingressClassName to this controller's IngressClass, and check that the class exists. No action is needed if another controller serves the Ingress.
  zh:
    title: 控制器忽略不属于其 IngressClass 的 Ingress
    why: 只有该 Ingress 应由此控制器处理时才需要关注。
    fix: 将 spec.ingressClassName 设为此控制器的 IngressClass，并确认该 IngressClass 存在。如果该 Ingress 由其他控制器处理，则无需操作。
  next:
    - kubectl get ingress,ingressclass -A
  samples:
    - '"Ignoring ingress because of error while validating ingress class" ingress="shop/web" error="ingress does not contain a valid IngressClass"'

- id: nginx-canary-alone
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'cannot merge alternative backend {backend} into hostname {host} that does not exist'
  en:
    title: 'ingress-nginx found no primary Ingress for {host}, so the canary receives no traffic'
    why: ingress-nginx merges a canary only into a non-canary Ingress with the same host and path.
    fix: Create the primary Ingress with the same ingress class, or remove the `nginx.ingress.kubernetes.io/canary` annotation.
  zh:
    title: 'ingress-nginx 找不到与 {host} 对应的主 Ingress，因此金丝雀收不到流量'
    why: ingress-nginx 只会把金丝雀合并到主机名和路径相同的非金丝雀 Ingress 中。
    fix: 创建使用相同 IngressClass 的主 Ingress，或删除注解 `nginx.ingress.kubernetes.io/canary`。
  next:
    - kubectl get ingress -A
  samples:
    - 'cannot merge alternative backend shop-tea-80 into hostname shop.example.com that does not exist'

- id: nginx-noise
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go; kubernetes/ingress-nginx internal/admission/controller/main.go
  severity: harmless
  role: noise
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Configuration changes detected, backend reload required'
    - 'Backend successfully reloaded'
    - 'Dynamic reconfiguration failed (retrying'
    - 'successfully validated configuration, accepting'
  samples:
    - '"Configuration changes detected, backend reload required"'

# Traefik, Kong, Contour, HAProxy

- id: traefik-no-endpoints
  source: traefik/traefik pkg/provider/kubernetes/ingress/kubernetes.go
  severity: critical
  site: [entry, service]
  role: state
  speakers: [pod, controller, tool, installer]
  superseded_by: svc-no-endpoints
  patterns:
    - 'Skipping service: no endpoints found'
    - 'subset not found for {namespace}/{service}'
    - 'Endpoints not available for {namespace}/{service}'
    - 'Endpoints not found for {namespace}/{service}'
    - 'Service endpoints not found for {namespace}/{service}'
    - 'msg="Endpoints not found"'
    - 'Endpoints not found'
    - 'Ingress ''{ingress}'': no available endpoints'
  brief: [No ready backend pods, 没有就绪的后端 Pod]
  en:
    title: the ingress controller found no ready pods behind the Service
    why: The Service selector matches no pods, or the pods are not starting or are failing their readiness probe.
    fix: Compare the selector with the pod labels, then check any pods that are not ready.
  zh:
    title: Ingress 控制器在 Service 后面找不到就绪的 Pod
    why: Service 的选择算符没有匹配任何 Pod，或者 Pod 未能启动或就绪探针失败。
    fix: 核对选择算符与 Pod 的标签，再检查未就绪的 Pod。
  next:
    - kubectl get pods,endpointslices -A -o wide
  samples:
    - 'Skipping service: no endpoints found'
    - 'subset not found for shop/web'

- id: traefik-middleware-missing
  source: traefik/traefik pkg/server/middleware/middlewares.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'middleware "{middleware}" does not exist'
    - 'invalid middleware "{middleware}" configuration'
  brief: [No valid middleware, 没有有效的中间件]
  en:
    title: 'Traefik found no valid middleware {middleware}, so the route is disabled'
    why: In an Ingress annotation, the name needs the namespace as a prefix and @kubernetescrd as a suffix, as in shop-auth@kubernetescrd.
    fix: Create or fix the Middleware, or correct its name in the route. If it exists, check that Traefik's kubernetesCRD provider is enabled and watches its namespace.
  zh:
    title: 'Traefik 找不到有效的中间件 {middleware}，路由未生效'
    why: 在 Ingress 注解中，名称须以命名空间为前缀、以 @kubernetescrd 为后缀，例如 shop-auth@kubernetescrd。
    fix: 创建或修正该 Middleware，或更正路由中的名称。如果它已存在，请确认 Traefik 的 kubernetesCRD 提供者已启用并监视其命名空间。
  next:
    - kubectl get middlewares.traefik.io -A
  samples:
    - 'middleware "shop-auth@kubernetescrd" does not exist'

- id: traefik-service-missing
  source: traefik/traefik pkg/server/service/service.go
  severity: critical
  site: [entry, service]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'the service "{backend}@{provider}" does not exist'
    - 'the service "{backend}@{provider}" does not have any type defined'
  en:
    title: 'the Traefik service {backend} is missing or has no type'
    why: The service is not defined, failed to load, or is referenced without its provider's suffix, such as @file or @kubernetescrd.
    fix: Define the service, or correct its name in the route. If it is defined, check earlier errors in the Traefik logs.
  zh:
    title: 'Traefik 服务 {backend} 不存在或没有定义类型'
    why: 该服务未定义、加载失败，或引用时缺少其提供者的后缀，例如 @file 或 @kubernetescrd。
    fix: 定义该服务，或修正路由中的名称。如果已定义，请查看 Traefik 日志中更早的错误。
  next:
    - kubectl get traefikservices.traefik.io,services -A
  samples:
    - 'the service "shop-backend@file" does not exist'

- id: traefik-other-namespace
  source: traefik/traefik pkg/provider/kubernetes/crd/kubernetes_http.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - '{what} not in the parent resource namespace {namespace}'
    - '{what} is not in the IngressRoute namespace {namespace}'
  en:
    title: Traefik rejected a cross-namespace reference in a route
    why: 'The route references an object outside its namespace {namespace}, which is not allowed by default.'
    fix: Move both objects into the same namespace. Enable allowCrossNamespace on the provider only if you trust all tenants.
  zh:
    title: Traefik 拒绝了路由中的跨命名空间引用
    why: 路由引用了命名空间 {namespace} 之外的对象，默认不允许。
    fix: 把两个对象放在同一命名空间。只有信任所有租户时，才在提供者上启用 allowCrossNamespace。
  next:
    - kubectl get ingressroutes.traefik.io -A
  samples:
    - 'service default/web not in the parent resource namespace shop'

- id: traefik-service-port
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go; traefik/traefik pkg/provider/kubernetes/ingress/kubernetes.go; envoyproxy/gateway internal/gatewayapi/validate.go
  severity: critical
  site: [entry, service]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Cannot create service … service port not found'
    - 'service port not found: {port}'
    - 'TCP Port {port} not found on service'
    - 'Failed build model due to … unable to find port {port} on service {service}'
    - 'Translation failed: invalid ingress spec: could not find port "{port}" in service "{service}"'
    - 'service "{service}" does not have a port named "{port}"'
  brief: [Ports do not match, 端口不匹配]
  en:
    title: 'the route references a port that the Service does not define: {port|see the route''s backend}'
    why: The backend port must match the number or name of a port in the Service. With Envoy Gateway, the protocol (TCP or UDP) must also match.
    fix: Reference the Service port, not the container port.
  zh:
    title: '路由引用了 Service 未定义的端口：{port|见路由的后端}'
    why: 后端端口必须与 Service 中某个端口的端口号或名称一致。使用 Envoy Gateway 时，协议（TCP 或 UDP）也必须一致。
    fix: 使用 Service 的端口，而不是容器的端口。
  next:
    - kubectl get services -A
  samples:
    - 'Cannot create service error="service port not found" ingress=web namespace=shop'
    - 'service port not found: 8080'
    - 'Failed build model due to ingress: shop/web: unable to find port 80 on service shop/web'
    - 'Translation failed: invalid ingress spec: could not find port "8080" in service "shop/web"'
    - 'service "web" does not have a port named "http"'

- id: traefik-acme-failed
  source: traefik/traefik pkg/provider/acme/provider.go
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Unable to obtain ACME certificate for domain'
    - 'Error renewing ACME certificate'
  unless: [urn:ietf]
  en:
    title: Traefik failed to obtain an ACME certificate
    why: Common causes are that port 80 or 443 is unreachable from the internet, that the DNS record points elsewhere, a rate limit, or invalid DNS-01 credentials.
    fix: Read the ACME error at the end of the message, and check that the domain points to Traefik.
  zh:
    title: Traefik 未能获得 ACME 证书
    why: 常见原因有：80 或 443 端口无法从互联网访问、DNS 记录指向别处、触发速率限制，或 DNS-01 凭据无效。
    fix: 查看消息末尾的 ACME 错误，并确认域名指向 Traefik。
  next:
    - kubectl get services -A
  samples:
    - 'Unable to obtain ACME certificate for domains error="unable to generate a certificate for the domains [shop.example.com]"'

- id: traefik-name-unknown
  source: traefik/traefik cmd/traefik/traefik.go; traefik/traefik pkg/config/runtime/runtime_tcp.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - "EntryPoint doesn't exist"
    - 'Router uses a nonexistent certificate resolver'
  en:
    title: the route references an entry point or certificate resolver that Traefik has not loaded
    why: Both come from Traefik's static configuration (arguments or Helm values), not from cluster objects. A resolver that fails to initialize is also skipped.
    fix: Correct the name in the route, or define it and restart Traefik. If the resolver is already defined, check Traefik's startup logs.
  zh:
    title: 路由引用了 Traefik 未加载的入口点或证书解析器
    why: 两者都来自 Traefik 的静态配置（启动参数或 Helm values），而不是集群中的对象。初始化失败的解析器也会被跳过。
    fix: 更正路由中的名称，或补充定义后重启 Traefik。如果解析器已定义，请查看 Traefik 的启动日志。
  samples:
    - "ERR EntryPoint doesn't exist entryPointName=web-secure routerName=shop-web@kubernetescrd"

- id: traefik-rule-refused
  source: traefik/traefik pkg/muxer/http/matcher.go; traefik/traefik pkg/muxer/http/mux.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'error while adding rule {matcher}: unexpected number of parameters; {reason...}'
    - 'error while parsing rule {rule...}: {reason...}'
  short_why: [2]
  en:
    title: Traefik rejected a routing rule, so the route is disabled
    why: The rule has invalid syntax. A common cause is that since Traefik 3, Host, Path and PathPrefix each accept only one value.
    fix: Correct the rule. Combine multiple values with ||, as in Host(`a.example`) || Host(`b.example`).
  zh:
    title: Traefik 不接受路由的规则，路由未生效
    why: 规则的语法无效。常见原因是从 Traefik 3 起，Host、Path 和 PathPrefix 各只接受一个值。
    fix: 修正规则。多个值用 || 连接，例如 Host(`a.example`) || Host(`b.example`)。
  next:
    - kubectl get ingressroutes.traefik.io -A -o yaml
  samples:
    - 'error while adding rule Host: unexpected number of parameters; got 2, expected one of [1]'

- id: traefik-acme-file
  source: traefik/traefik pkg/provider/acme/local_store_unix.go
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'permissions {mode} for {file} are too open, please use 600'
  en:
    title: 'Traefik cannot request certificates because the permissions on {file} are too open'
    why: Mounting the volume with fsGroup often adds group permissions to the file.
    fix: Set the file mode to 600 and restart Traefik. Use an init container if mounting the volume resets the mode.
  zh:
    title: '{file} 的权限过宽，Traefik 无法申请证书'
    why: 使用 fsGroup 挂载卷时，常会给该文件加上组权限。
    fix: 将文件权限设为 600 并重启 Traefik。如果挂载卷会重置权限，请使用 Init 容器。
  samples:
    - 'unable to get ACME account: permissions 660 for /data/acme.json are too open, please use 600'

- id: ingress-external-name
  source: kubernetes/ingress-nginx internal/ingress/controller/controller.go; traefik/traefik pkg/provider/kubernetes/ingress/kubernetes.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'externalName services not allowed: {namespace}/{service}'
    - 'Service "{namespace}/{service}" of type ExternalName not allowed due to Ingress configuration'
  en:
    title: 'the ingress controller does not route to the ExternalName Service {service}'
    why: ExternalName Services can point to any host, and the controller is configured to reject them.
    fix: Allow ExternalName Services in the controller's configuration only if you trust everyone who can create Services.
  zh:
    title: Ingress 控制器不代理 {service}，因为其类型为 ExternalName
    why: ExternalName 类型的 Service 可以指向任意主机，控制器的配置禁止使用它们。
    fix: 只有信任所有能创建 Service 的人时，才在控制器配置中允许 ExternalName 类型的 Service。
  samples:
    - 'externalName services not allowed: shop/api'

- id: haproxy-backend-missing
  source: unconfirmed
  severity: warning
  site: [entry, service]
  role: cause
  speakers: [pod, controller, tool, installer]
  superseded_by: ingress-service-missing
  patterns:
    - 'unable to find required default_backend: ''{backend}'''
    - 'unable to find required use_backend: ''{backend}'''
  en:
    title: 'HAProxy rejected its configuration because the backend {backend} is not defined'
    why: With an ingress controller, the usual cause is an Ingress that references a missing Service or port.
    fix: Correct that Ingress, or define the backend in haproxy.cfg.
  zh:
    title: 'HAProxy 拒绝了配置：后端 {backend} 未定义'
    why: 使用 Ingress 控制器时，常见原因是某个 Ingress 引用了不存在的 Service 或端口。
    fix: 修正该 Ingress，或在 haproxy.cfg 中定义该后端。
  next:
    - kubectl get ingress,services -A
  samples:
    - '[ALERT] 080/140512 (88) : Proxy ''front'': unable to find required default_backend: ''shop-web-80''.'

- id: kong-no-route
  source: unconfirmed
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'no Route matched with those values'
  en:
    title: Kong has no route that matches the request (404)
    why: No Ingress or HTTPRoute handled by Kong matches the request, or Kong rejected its latest configuration.
    fix: Compare the host and path with the Ingress, and check that ingressClassName selects Kong.
  zh:
    title: Kong 没有与该请求匹配的路由（404）
    why: Kong 处理的 Ingress 或 HTTPRoute 都不匹配该请求，或者 Kong 拒绝了最新配置。
    fix: 将主机名和路径与 Ingress 核对，并确认 ingressClassName 选择的是 Kong。
  next:
    - kubectl get ingress -A
  samples:
    - '{"message":"no Route matched with those values"}'

- id: kong-object-refused
  source: unconfirmed
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'KongConfigurationApplyFailed … "message": "{reason...}", "error"'
    - 'KongConfigurationTranslationFailed … "message": "{reason...}", "error"'
    - 'failed to resolve Kubernetes Service for backend: {reason...}'
    - 'failed to get backend for ingress path "{path}": {reason...}'
    - 'uniqueness violation: {reason...}'
    - 'failed posting new config to /config: {reason...}'
  unless: 'making HTTP request'
  en:
    title: 'Kong cannot apply its configuration: {reason}'
    why: Usually a resource is invalid. Kong may keep its last valid configuration until the error is fixed, which also blocks other changes.
    fix: Fix the resource named in the message or event. For a connection error, check that Kong's Admin API is reachable.
  zh:
    title: 'Kong 无法应用配置：{reason}'
    why: 通常是某个资源无效。在错误修复之前，Kong 可能沿用上一份有效配置，其他更改也不会生效。
    fix: 修正消息或事件中指出的资源。如果是连接错误，请确认 Kong 的 Admin API 可以访问。
  samples:
    - '{"kind": "KongConsumer", "reason": "KongConfigurationApplyFailed", "message": "invalid consumer:: uniqueness violation", "error": "object failed to apply"}'

- id: apisix-no-etcd
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'has no healthy etcd endpoint available'
  en:
    title: APISIX cannot reach a healthy etcd endpoint
    why: APISIX stores its routes in etcd, so route changes do not take effect.
    fix: Restore the etcd pods used by APISIX. If they are running, check the etcd address in the APISIX configuration.
  zh:
    title: APISIX 无法连接到健康的 etcd 端点
    why: APISIX 将路由保存在 etcd 中，因此路由的更改不会生效。
    fix: 恢复 APISIX 使用的 etcd Pod。如果它们正在运行，请检查 APISIX 配置中的 etcd 地址。
  next:
    - kubectl get pods -A -l app.kubernetes.io/name=etcd
  samples:
    - 'failed to list routes: unexpected status code 503; error message: {"error_msg":"has no healthy etcd endpoint available"}'

- id: contour-reference-missing
  source: projectcontour/contour internal/dag/httpproxy_processor.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Spec.Routes unresolved service reference: {reason...}'
    - 'Spec.VirtualHost.TLS Secret "{secret}" is invalid: {reason...}'
  en:
    title: 'the HTTPProxy has an invalid reference: {reason}'
    why: Contour cannot serve a route whose Service or TLS Secret is missing or invalid.
    fix: Create or fix the object, or correct its name or port in the HTTPProxy.
  zh:
    title: 'HTTPProxy 中有无效的引用：{reason}'
    why: 如果 Service 或 TLS Secret 缺失或无效，Contour 不会启用该路由。
    fix: 创建或修正该对象，或在 HTTPProxy 中更正其名称或端口。
  next:
    - kubectl get httpproxies -A
  samples:
    - 'Spec.Routes unresolved service reference: service "shop/web" not found'
    - 'Spec.VirtualHost.TLS Secret "web-tls" is invalid: Secret not found'

- id: contour-host-twice
  source: projectcontour/contour internal/dag/httpproxy_processor.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'fqdn "{host}" is used in multiple HTTPProxies: {proxies...}'
  en:
    title: 'multiple HTTPProxies claim {host}, so Contour serves none of them: {proxies}'
    why: A host can appear in the virtualhost.fqdn of only one HTTPProxy.
    fix: Keep one HTTPProxy as the root. Remove virtualhost from the others and add them to the root's includes.
  zh:
    title: 多个 HTTPProxy 使用了 {host}，Contour 不会启用其中任何一个：{proxies}
    why: 一个主机名只能出现在一个 HTTPProxy 的 virtualhost.fqdn 中。
    fix: 保留一个 HTTPProxy 作为根。从其他 HTTPProxy 中删除 virtualhost，并将它们加入根的 includes。
  next:
    - kubectl get httpproxies -A
  samples:
    - 'fqdn "shop.example.com" is used in multiple HTTPProxies: shop/tea, shop/web'

- id: contour-proxy-orphaned
  source: projectcontour/contour internal/dag/httpproxy_processor.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'this HTTPProxy is not part of a delegation chain from a root HTTPProxy'
  en:
    title: the HTTPProxy is orphaned and receives no traffic
    why: It has no virtualhost, and no valid root HTTPProxy includes it.
    fix: Add a virtualhost, or list this HTTPProxy under includes in the root HTTPProxy. If it is already listed, fix the root's errors.
  zh:
    title: 该 HTTPProxy 处于孤立状态，收不到流量
    why: 它没有 virtualhost，也没有被任何有效的根 HTTPProxy 引入。
    fix: 添加 virtualhost，或在根 HTTPProxy 的 includes 中列出该 HTTPProxy。如果已列出，请修复根 HTTPProxy 的错误。
  next:
    - kubectl get httpproxies -A
  samples:
    - 'this HTTPProxy is not part of a delegation chain from a root HTTPProxy'

# Envoy: Istio, Envoy Gateway, Contour, Cilium

- id: envoy-no-route
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'NR route_not_found'
    - 'NR filter_chain_not_found'
  short_why: [1, 2]
  brief: [No route matches, 没有匹配的路由]
  en:
    title: Envoy has no route for this host, port or path
    why: route_not_found returns 404 because no route matches. filter_chain_not_found closes the connection, often because of an SNI mismatch or plaintext sent to a port that requires mTLS.
    fix: Compare the request host with the hosts and gateways of the VirtualService or HTTPRoute. Check the name or appProtocol of the Service port, and the TLS mode.
  zh:
    title: Envoy 没有与该主机名、端口或路径匹配的路由
    why: route_not_found 表示没有匹配的路由，返回 404。filter_chain_not_found 会关闭连接，常见原因是 SNI 不匹配，或向要求 mTLS 的端口发送了明文。
    fix: 将请求的主机名与 VirtualService 或 HTTPRoute 的主机名和网关核对，并检查 Service 端口的名称或 appProtocol，以及 TLS 模式。
  next:
    - kubectl get virtualservices -A
  samples:
    - '"GET / HTTP/1.1" 404 NR route_not_found - "-" 0 0 0 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-no-cluster
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'NC cluster_not_found'
    - '503 NC'
  en:
    title: the route points to a Service or subset that is missing from Envoy's configuration
    why: In Istio, the VirtualService usually references a subset that no DestinationRule defines, or a host that does not exist.
    fix: Define the subset in a DestinationRule for the same host, or correct the destination.
  zh:
    title: 路由指向的 Service 或子集不在 Envoy 的配置中
    why: 在 Istio 中，通常是 VirtualService 引用了没有 DestinationRule 定义的子集，或不存在的主机。
    fix: 在同一主机的 DestinationRule 中定义该子集，或修正目标。
  next:
    - kubectl get virtualservices,destinationrules -A
  samples:
    - '"GET / HTTP/1.1" 503 NC cluster_not_found - "-" 0 0 0 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-authorization-refused
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - '403 UAEX'
    - '401 UAEX'
  en:
    title: Envoy's external authorization check denied the request
    why: The ext_authz service denied the request or, with a 403, may have been unreachable. The request never reached the application.
    fix: If the caller should have access, check that the authorization service is running and read its logs.
  zh:
    title: Envoy 的外部授权检查拒绝了该请求
    why: ext_authz 服务拒绝了请求；返回 403 时，也可能是该服务无法访问。请求没有到达应用。
    fix: 如果应允许该调用方，请确认授权服务正在运行，并查看其日志。
  samples:
    - '"GET / HTTP/1.1" 403 UAEX ext_authz_denied - "-" 0 0 2 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-rate-limited
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'RL request_rate_limited'
    - '429 RL'
  en:
    title: an Envoy rate limit was exceeded, so clients get 429
    why: The request rate is above a local or global rate limit.
    fix: Raise the limit if the traffic is legitimate.
  zh:
    title: 客户端收到 429：已达到 Envoy 的速率限制
    why: 请求速率超过了本地或全局速率限制。
    fix: 如果请求正当，请提高限制。
  samples:
    - '"GET / HTTP/1.1" 429 RL request_rate_limited - "-" 0 18 2 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-upstream-closed
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst
  severity: critical
  call_label: [connection lost, 连接中断]
  role: cause
  tags: [callee-failed]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream_reset_before_response_started{{connection_termination'
    - 'upstream_reset_before_response_started{{remote_reset'
    - 'upstream_reset_after_response_started'
    - '503 UC'
    - '503 UR'
  brief: [Backend connection is reset, 后端连接被重置]
  en:
    title: Envoy's connection or stream to the backend was closed or reset before the response was complete
    why: Usually the application crashed or restarted, or it closes idle connections sooner than Envoy does. A TLS or protocol mismatch has the same effect. A proxy or firewall in between can also close the connection.
    fix: Check whether the backend pods restarted at that time. If not, raise the application's keep-alive timeout, or lower idleTimeout in the DestinationRule. If every request fails, check the mTLS mode and the port's protocol.
  zh:
    title: Envoy 到后端的连接或流在响应完成前被关闭或重置
    why: 通常是应用崩溃或重启，或者它比 Envoy 更早关闭空闲连接。TLS 或协议不一致也会如此。中间的代理或防火墙也可能关闭连接。
    fix: 查看后端 Pod 当时是否重启。如果没有，请调大应用的 keep-alive 超时，或调小 DestinationRule 中的 idleTimeout。如果所有请求都失败，请检查 mTLS 模式和端口的协议。
  next:
    - run: kubectl get pods{all}
      en: recent pod restarts
      zh: Pod 最近是否重启过
  samples:
    - '"GET /list HTTP/1.1" 503 UC upstream_reset_before_response_started{connection_termination} - "-" 0 95 1 - "10.0.0.5"'
    - '"GET /list HTTP/1.1" 503 UR upstream_reset_before_response_started{remote_reset} - "-" 0 95 1 -'

- id: envoy-upstream-unreachable
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst; https://support.huaweicloud.com/intl/es-us/usermanual-ucs/en-us_topic_0000001687898517.html
  severity: critical
  call_label: [cannot connect, 无法连接]
  role: cause
  tags: [callee-failed]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream_reset_before_response_started{{connection_failure'
    - 'upstream_reset_before_response_started{{remote_connection_failure'
    - 'upstream_reset_before_response_started{{local_connection_failure'
    - 'upstream_reset_before_response_started{{connection_timeout'
    - 'upstream_reset_before_response_started{{immediate_connect_error'
    - '503 UF'
  brief: [Cannot connect to the backend, 无法连接后端]
  en:
    title: Envoy cannot connect to the backend, so clients get 503
    why: The target port may be closed, a NetworkPolicy or firewall may be dropping the connection, or only one side may be using TLS.
    fix: Compare the Service's targetPort with the port the application listens on. Make sure that it does not listen only on 127.0.0.1.
  zh:
    title: Envoy 无法连接到后端，客户端收到 503
    why: 可能是目标端口未打开，连接被 NetworkPolicy 或防火墙丢弃，或只有一端使用 TLS。
    fix: 核对 Service 的 targetPort 与应用监听的端口，并确认应用不是只监听 127.0.0.1。
  next:
    - run: kubectl get endpoints{all}
      en: the addresses and ports behind each Service
      zh: 各 Service 后面的地址和端口
  samples:
    - '"GET / HTTP/1.1" 503 UF upstream_reset_before_response_started{remote_connection_failure,delayed_connect_error:_111} - "delayed_connect_error:_111" 0 145 2'
    - '"response_flags":"UF,URX","response_code_details":"upstream_reset_before_response_started{connection_failure}"'

- id: envoy-timeout
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'UT response_timeout'
    - 'upstream_response_timeout'
    - 'upstream_per_try_timeout'
    - 'upstream_max_stream_duration_reached'
    - '504 UT'
  en:
    title: Envoy timed out waiting for the backend
    why: The route timeout, per-try timeout or maximum stream duration was exceeded.
    fix: Find out why the backend is slow. If the latency is expected, raise the timeout that was exceeded, usually in the VirtualService or HTTPRoute.
  zh:
    title: Envoy 等待后端应答超时
    why: 已超过路由超时、单次尝试超时或流的最长持续时间。
    fix: 查明后端缓慢的原因。如果该延迟符合预期，请调大被超过的那项超时，通常在 VirtualService 或 HTTPRoute 中设置。
  next:
    - kubectl get virtualservices -A
  samples:
    - '"GET /report HTTP/1.1" 504 UT response_timeout - "-" 0 24 15000 - "-"'

- id: envoy-overflow
  source: https://www.kancloud.cn/linimbus/envoyproxy/498788
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream_reset_before_response_started{{overflow'
    - 'UO upstream_overflow'
    - 'reset reason: overflow'
    - '503 UO'
  en:
    title: Envoy's circuit breaker rejected requests to the backend, so clients get 503
    why: A limit on concurrent connections or requests was reached. In Istio, connectionPool in the DestinationRule sets these limits.
    fix: Raise maxConnections, http1MaxPendingRequests or http2MaxRequests, or scale up the backend if it is slow.
  zh:
    title: Envoy 的熔断器拒绝了发往后端的请求，客户端收到 503
    why: 已达到并发连接数或请求数的上限。在 Istio 中，这些上限由 DestinationRule 的 connectionPool 设置。
    fix: 调大 maxConnections、http1MaxPendingRequests 或 http2MaxRequests；如果后端缓慢，请为其扩容。
  next:
    - kubectl get destinationrules -A
  samples:
    - '"GET / HTTP/1.1" 503 UO upstream_reset_before_response_started{overflow} - "-" 0 81 0 - "-"'

- id: envoy-protocol-differs
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream_reset_before_response_started{{protocol_error'
    - 'reset reason: protocol error'
    - '502 UPE'
    - 'DPE http1.codec_error'
    - 'DPE http2.'
    - 'upstream connect error or disconnect/reset before headers. reset reason: protocol error'
  en:
    title: Envoy received invalid HTTP or an unexpected protocol on this port
    why: The usual causes are malformed headers or a protocol mismatch. Istio selects the protocol from the name or appProtocol of the Service port.
    fix: 'Name the Service port after the application''s protocol: http, http2, grpc, https or tcp. If it is already correct, check for invalid headers.'
  zh:
    title: Envoy 在该端口收到无效的 HTTP 或非预期的协议
    why: 常见原因是头部格式错误或协议不一致。Istio 根据 Service 端口的名称或 appProtocol 选择协议。
    fix: 按应用使用的协议命名 Service 端口：http、http2、grpc、https 或 tcp。如果已经正确，请检查是否有无效的头部。
  next:
    - run: 'kubectl get services{all} -o yaml'
      en: the name and appProtocol of each Service port
      zh: 各 Service 端口的名称和 appProtocol
  samples:
    - '"POST /rpc HTTP/2" 502 UPE upstream_reset_before_response_started{protocol_error} - "-" 5 87 3 - "-"'

- id: envoy-client-left
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst
  severity: info
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'downstream_remote_disconnect'
  en:
    title: the client disconnected before the response was complete
    why: Often the client timeout is shorter than the backend's response time.
    fix: Check the backend if requests are slow. Otherwise, no action is needed.
  zh:
    title: 客户端在响应完成前断开了连接
    why: 往往是客户端的超时短于后端的响应时间。
    fix: 如果请求很慢，请检查后端；否则无需处理。
  samples:
    - '"GET /export HTTP/1.1" 0 DC downstream_remote_disconnect - "-" 0 0 4999 - "10.0.0.5"'

- id: envoy-program-answered
  source: envoyproxy/envoy docs/root/configuration/http/http_conn_man/response_code_details.rst
  severity: warning
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - '500 - via_upstream'
    - '502 - via_upstream'
    - '503 - via_upstream'
    - '504 - via_upstream'
  en:
    title: the server error came from the upstream, not from this Envoy
    why: via_upstream means that Envoy only relayed the status. The upstream is the application or another proxy, such as its sidecar.
    fix: Check the upstream's logs for that time.
  zh:
    title: 服务器错误来自上游，而不是当前 Envoy
    why: via_upstream 表示 Envoy 只是转发了状态码。上游是应用或另一个代理，例如其 Sidecar。
    fix: 查看上游当时的日志。
  samples:
    - '"GET /cart HTTP/1.1" 503 - via_upstream - "-" 0 19 4 3 "-" "curl/8.5.0"'

- id: envoy-tls-failed
  source: unconfirmed
  severity: critical
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream connect error or disconnect/reset before headers. retried and the latest reset reason: remote connection failure, transport failure reason: TLS_error'
    - 'upstream connect error or disconnect/reset before headers. reset reason: remote connection failure, transport failure reason: TLS_error'
    - 'upstream connect error or disconnect/reset before headers. reset reason: connection failure, transport failure reason: TLS error'
    - 'transport failure reason: TLS_error'
    - 'transport failure reason: TLS error'
    - 'upstream_reset_before_response_started{{connection_failure … TLS_error'
    - 'upstream_reset_before_response_started{{remote_connection_failure … TLS_error'
    - 'OPENSSL_internal:WRONG_VERSION_NUMBER'
  brief: [TLS connection fails, TLS 连接失败]
  en:
    title: the TLS connection failed, usually because one side is not using TLS or rejected the certificate
    why: In Istio, usually the mTLS mode of a DestinationRule conflicts with the PeerAuthentication, or one pod has no sidecar.
    fix: Check that both sides use TLS on this port. In Istio, align the tls mode of the DestinationRule with the PeerAuthentication, and check that both pods have a sidecar.
  zh:
    title: TLS 连接失败，通常是一端未使用 TLS 或拒绝了证书
    why: 在 Istio 中，通常是 DestinationRule 与 PeerAuthentication 的 mTLS 模式冲突，或其中一个 Pod 没有 Sidecar。
    fix: 确认两端在该端口上都使用 TLS。在 Istio 中，使 DestinationRule 的 tls 模式与 PeerAuthentication 一致，并确认两个 Pod 都有 Sidecar。
  next:
    - kubectl get destinationrules,peerauthentications -A
  samples:
    - 'upstream connect error or disconnect/reset before headers. retried and the latest reset reason: remote connection failure, transport failure reason: TLS_error:|268435703:SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER'
    - '"GET / HTTP/1.1" 503 UF upstream_reset_before_response_started{connection_failure,TLS_error:_268435703:SSL_routines:OPENSSL_internal:WRONG_VERSION_NUMBER} - "TLS_error:_268435703:SSL_routines:OPENSSL_internal:WRONG_VERSION_NUMBER" 0 91'

- id: envoy-no-certificate
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  superseded_by: gateway-certificate-missing
  patterns: 'Secret is not supplied by SDS'
  short_why: [1, 2]
  en:
    title: Envoy has not received the certificate for this connection from SDS
    why: On a gateway, the Secret in credentialName is usually missing from the gateway's namespace. On a sidecar, istiod may be unreachable.
    fix: Create the Secret in that namespace, or check the istiod logs.
  zh:
    title: Envoy 尚未从 SDS 获得该连接所需的证书
    why: 对于网关，通常是 credentialName 所指的 Secret 不在网关的命名空间中。对于 Sidecar，可能是无法访问 istiod。
    fix: 在该命名空间中创建 Secret，或查看 istiod 的日志。
  next:
    - kubectl get secrets{all}
  samples:
    - '"GET /status HTTP/1.1" 503 UF,URX "-" "TLS error: Secret is not supplied by SDS" 0 91 67'

# Gateway API

- id: gateway-no-controller
  source: kubernetes-sigs/gateway-api apis/v1/gatewayclass_types.go
  severity: critical
  site: [entry]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns: 'Waiting for controller'
  unless: [controller to, controller-manager, controller manager, controllers, controller pod]
  event_reasons: [Pending]
  short_why: [2]
  en:
    title: no Gateway controller has reconciled this resource yet
    why: This is the initial status. If it persists, usually the GatewayClass is missing, or its controller is not installed, is not running, has Gateway API support disabled, or does not watch this namespace.
    fix: Check gatewayClassName, and compare the controllerName of the GatewayClass with the controllers installed in the cluster.
  zh:
    title: 还没有 Gateway 控制器调谐该资源
    why: 这是初始状态。如果一直如此，通常是 GatewayClass 不存在，或其控制器未安装、未运行、没有启用 Gateway API 支持或没有监视该命名空间。
    fix: 检查 gatewayClassName，并核对 GatewayClass 的 controllerName 与集群中安装的控制器。
  next:
    - kubectl get gatewayclasses,gateways.gateway.networking.k8s.io -A
  samples:
    - 'Waiting for controller'

- id: gateway-proxy-not-running
  source: envoyproxy/gateway internal/gatewayapi/status/gateway.go
  severity: critical
  site: [entry]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Envoy replicas unavailable'
    - 'Deployment replicas unavailable'
    - 'envoy deployment {deployment} is not available yet'
  en:
    title: the Gateway has no ready Envoy pods, so it cannot serve traffic
    why: The Envoy Deployment or DaemonSet for this Gateway is missing or has no available replicas.
    fix: Check the events and logs of the Envoy pods. They usually run in the controller's namespace, such as envoy-gateway-system.
  zh:
    title: Gateway 没有就绪的 Envoy Pod，因此无法处理流量
    why: 该 Gateway 的 Envoy Deployment 或 DaemonSet 不存在，或没有可用副本。
    fix: 查看 Envoy Pod 的事件和日志。它们通常运行在控制器的命名空间中，例如 envoy-gateway-system。
  next:
    - run: kubectl get pods -A -l app.kubernetes.io/managed-by=envoy-gateway -o wide
      en: the status of the Envoy pods
      zh: Envoy Pod 的状态
  samples:
    - 'Envoy replicas unavailable'

- id: gateway-no-address
  source: envoyproxy/gateway internal/gatewayapi/status/gateway.go
  severity: warning
  site: [entry]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns: 'No addresses have been assigned to the Gateway'
  en:
    title: the Gateway has no address yet
    why: Its LoadBalancer Service usually has no external IP yet. Without a cloud provider, this requires a load balancer implementation such as MetalLB.
    fix: Check the events of the Gateway's Service. If the cluster has no load balancer implementation, install one or change the Service to NodePort.
  zh:
    title: 网关还没有地址
    why: 通常是其 LoadBalancer Service 还没有外部 IP。没有云平台时，需要 MetalLB 等负载均衡器实现来分配。
    fix: 查看网关 Service 的事件。如果集群没有负载均衡器实现，请安装一个，或将 Service 改为 NodePort 类型。
  next:
    - kubectl get services -A
  samples:
    - 'No addresses have been assigned to the Gateway'

- id: gateway-backend-missing
  source: envoyproxy/gateway internal/gatewayapi/validate.go; istio/istio pilot/pkg/config/kube/gateway/conversion.go
  severity: critical
  site: [entry, service]
  role: cause
  speakers: [pod, controller, tool, installer]
  superseded_by: ingress-backend-missing
  patterns:
    - 'Failed to process route rule … service {namespace}/{service} not found'
    - 'backend({service}) not found'
    - 'Object requested backendRef to target, but it does not exist'
    - 'backendRefs[{index}].name: Not found: "{service}"'
  event_reasons: [BackendNotFound, ResolvedRefs]
  brief: [Backend not found, 找不到后端]
  en:
    title: 'the controller cannot find a backend of the route: {service|see backendRefs}'
    why: Usually the Service does not exist, or is in another namespace. HTTP requests routed to it typically get 500.
    fix: Create the backend, or correct backendRefs. If it exists, check that the controller watches its namespace.
  zh:
    title: '控制器找不到路由引用的后端：{service|见 backendRefs}'
    why: 通常是 Service 不存在，或位于其他命名空间。路由到该后端的 HTTP 请求一般会收到 500。
    fix: 创建该后端，或修正 backendRefs。如果它已存在，请确认控制器监视其命名空间。
  next:
    - kubectl get services{all}
  samples:
    - 'backend(web.shop.svc.cluster.local) not found'
    - 'Failed to process route rule 0 backendRef 0: service shop/web not found'
    - 'Object requested backendRef to target, but it does not exist, skipping...'
    - 'spec.rules[0].backendRefs[0].name: Not found: "menu"'

- id: gateway-route-failed
  source: traefik/traefik pkg/provider/kubernetes/gateway/httproute.go; envoyproxy/gateway internal/gatewayapi/route.go
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to process route rule {rule} backendRef {index}: {reason...}'
    - 'Failed to process route rule {rule}: {reason...}'
    - 'Cannot load HTTPBackendRef {backend}: {reason...}'
    - 'Cannot load GRPCBackendRef {backend}: {reason...}'
    - 'BackendRef {backend}: {reason...}'
    - 'Unable to load HTTPRoute backend: {reason...}'
    - 'Cannot create service error="{reason...}"'
    - 'Cannot load HTTPRoute service {backend}: {reason...}'
  en:
    title: 'the gateway or ingress controller cannot process part of the route: {reason}'
    why: Affected requests fail, typically with 500, 503 or 404.
    fix: 'Correct what the error names in the route, or in the Service, Secret or policy that it uses.'
  zh:
    title: '网关或 Ingress 控制器无法处理路由的一部分：{reason}'
    why: 受影响的请求会失败，通常返回 500、503 或 404。
    fix: '在路由或其使用的 Service、Secret 或策略中修正报错中提到的内容。'
  next:
    - kubectl get ingresses -A
  samples:
    - 'Failed to process route rule 0 backendRef 0: failed to locate TLS secret for client auth: gw-system/client-auth specified in EnvoyProxy gw-system/main.'
    - 'Cannot load HTTPBackendRef shop/web: getting service: service not found'

- id: gateway-reference-not-permitted
  source: envoyproxy/gateway internal/gatewayapi/validate.go; istio/istio pilot/pkg/config/kube/agentgateway/listener.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'not permitted by any ReferenceGrant'
    - '(missing a ReferenceGrant?)'
    - 'RefNotPermitted'
  brief: [No ReferenceGrant, 缺少 ReferenceGrant]
  en:
    title: a cross-namespace reference is not permitted by any ReferenceGrant
    why: Routes and Gateways can use a Service or Secret in another namespace only if that namespace grants access.
    fix: Create a ReferenceGrant in the namespace of the Service or Secret that allows the referencing kind and namespace.
  zh:
    title: 没有任何 ReferenceGrant 允许该跨命名空间引用
    why: 只有目标命名空间授权后，路由和 Gateway 才能使用其他命名空间中的 Service 或 Secret。
    fix: 在该 Service 或 Secret 所在的命名空间创建 ReferenceGrant，允许引用方的 kind 和命名空间。
  next:
    - kubectl get referencegrants -A
  samples:
    - 'Backend ref to Service data/api not permitted by any ReferenceGrant.'
    - 'backendRef api/data not accessible to a HTTPRoute in namespace "shop" (missing a ReferenceGrant?)'

- id: gateway-route-not-allowed
  source: projectcontour/contour internal/dag/gatewayapi_processor.go; istio/istio pilot/pkg/config/kube/agentgateway/parentref.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'No listeners included by this parent ref allowed this attachment'
    - 'hostnames matched parent hostname {host} but namespace "{namespace}" is not allowed by the parent'
    - 'is not allowed to attach to this Gateway due to namespace restrictions'
    - 'NotAllowedByListeners'
  en:
    title: the Gateway's listeners do not allow this route to attach
    why: By default, a listener accepts only routes from the Gateway's namespace, and only route kinds that match its protocol.
    fix: 'Allow the route''s namespace in the listener''s allowedRoutes.namespaces, and check allowedRoutes.kinds. Prefer a selector: `from: All` lets every namespace attach routes.'
  zh:
    title: 网关的监听器不允许该路由挂接
    why: 监听器默认只接受网关所在命名空间的路由，且路由类型必须与其协议匹配。
    fix: '在监听器的 allowedRoutes.namespaces 中允许路由的命名空间，并检查 allowedRoutes.kinds。建议使用选择算符：`from: All` 会允许所有命名空间挂接路由。'
  next:
    - kubectl get gateways.gateway.networking.k8s.io -A -o yaml
  samples:
    - 'No listeners included by this parent ref allowed this attachment.'
    - 'hostnames matched parent hostname "*.example.com", but namespace "shop" is not allowed by the parent'

- id: gateway-hostname-differs
  source: envoyproxy/gateway internal/gatewayapi/route.go; istio/istio pilot/pkg/config/kube/agentgateway/parentref.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'There were no hostname intersections between'
    - 'no hostnames matched parent hostname "{host}"'
    - 'No matching listener hostname'
    - 'NoMatchingListenerHostname'
  en:
    title: 'none of the route''s hostnames matches {host|a Gateway listener}'
    why: The route and listener hostnames must overlap. For example, *.example.com matches shop.example.com but not example.com.
    fix: Correct the route's hostnames or the listener's hostname.
  zh:
    title: 路由的主机名与 {host|网关的监听器} 不匹配
    why: 路由与监听器的主机名必须有交集。*.example.com 匹配 shop.example.com，但不匹配 example.com。
    fix: 修正路由的 hostnames 或监听器的 hostname。
  next:
    - kubectl get gateways.gateway.networking.k8s.io,httproutes -A -o yaml
  samples:
    - 'There were no hostname intersections between the HTTPRoute and this parent ref''s Listener(s).'
    - 'no hostnames matched parent hostname "shop.example.com"'

- id: gateway-listener-missing
  source: projectcontour/contour internal/dag/gatewayapi_processor.go; istio/istio pilot/pkg/config/kube/agentgateway/types.go
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'No listeners match this parent ref'
    - 'NoMatchingParent'
  en:
    title: the route's parentRefs match no usable listener on the Gateway
    why: Usually the sectionName or port in parentRefs matches no listener. Contour also reports this when the listener exists but is invalid, for example because its TLS Secret is missing.
    fix: Correct parentRefs, or add the listener to the Gateway. If it exists, fix the error in its status.
  zh:
    title: 路由的 parentRefs 没有匹配到网关上可用的监听器
    why: 通常是 parentRefs 中的 sectionName 或 port 与任何监听器都不匹配。监听器存在但无效（例如缺少 TLS Secret）时，Contour 也会这样报告。
    fix: 修正 parentRefs，或在 Gateway 中添加该监听器。如果它已存在，请修复其状态中的错误。
  next:
    - kubectl get gateways.gateway.networking.k8s.io,httproutes -A -o yaml
  samples:
    - 'No listeners match this parent ref'

- id: gateway-listener-conflict
  source: envoyproxy/gateway internal/gatewayapi/validate.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'All listeners for a given port must use a unique hostname'
    - 'All listeners for a given port must use a compatible protocol'
    - 'Port, protocol and hostname tuple must be unique for every listener'
  en:
    title: two Gateway listeners conflict
    why: Listeners on the same port need unique hostnames and compatible protocols. With Envoy Gateway's mergeGateways, this applies across all Gateways of the GatewayClass.
    fix: Change the hostname or port of one listener, or merge the two.
  zh:
    title: 网关的两个监听器互相冲突
    why: 同一端口上，每个监听器需要不同的主机名和兼容的协议。启用 Envoy Gateway 的 mergeGateways 时，该规则适用于同一 GatewayClass 的所有 Gateway。
    fix: 修改其中一个监听器的主机名或端口，或将两者合并。
  next:
    - kubectl get gateways.gateway.networking.k8s.io -A -o yaml
  samples:
    - 'All listeners for a given port must use a unique hostname'

- id: gateway-certificate-missing
  source: istio/istio pilot/pkg/config/kube/agentgateway/listener.go; istio/istio pilot/pkg/xds/sds.go
  severity: critical
  site: [entry, config]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'invalid certificate reference {reference}, secret {secret} not found'
    - 'certificate refs … Secret {secret} does not exist'
    - 'Certificate reference not found'
    - 'cannot find secret {secret} and cannot find fallback secret'
    - 'failed to fetch key and certificate for kubernetes://{secret}:'
    - 'EVENT: waiting for ingress gateway secret for proxy'
    - 'server cert/key pair from secret {secret}:'
  en:
    title: 'the Gateway cannot load the TLS Secret {secret|in its certificateRefs}'
    why: Usually the Secret is missing or has no valid tls.crt and tls.key. The listener cannot serve HTTPS with this certificate.
    fix: Create the TLS Secret, or correct the listener's certificateRefs. With Istio's credentialName, the Secret must be in the namespace of the gateway pods.
  zh:
    title: 'Gateway 无法加载 {secret|其引用的} TLS Secret'
    why: 通常是 Secret 不存在，或没有有效的 tls.crt 和 tls.key。监听器无法使用该证书提供 HTTPS。
    fix: 创建该 TLS Secret，或修正监听器的 certificateRefs。使用 Istio 的 credentialName 时，Secret 必须位于网关 Pod 所在的命名空间。
  next:
    - kubectl get secrets{all}
  samples:
    - 'invalid certificate reference web-tls, secret shop/web-tls not found'
    - 'certificate refs 0: Secret shop/web-tls does not exist.'
    - 'secretFetcherLog cannot find secret shop-credential and cannot find fallback secret gateway-fallback'
    - 'failed load server cert/key pair from secret shop-gateway: server cert or private key is empty'

# cert-manager

- id: certificate-http-check-status
  source: cert-manager/cert-manager pkg/issuer/acme/http/http.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'wrong status code ''{code}'', expected ''200'''
  short_why: [1, 2]
  brief: [HTTP-01 self check fails, HTTP-01 自检失败]
  en:
    title: 'the HTTP-01 self check got status {code} instead of the challenge token'
    why: With 502, 503 or 504, the solver pod is usually still starting or is blocked by a NetworkPolicy. Otherwise, usually another ingress controller, a redirect or a login page is intercepting the request, or DNS points elsewhere.
    fix: Request the full challenge URL, /.well-known/acme-challenge/ followed by the Challenge's spec.token, and check which server responds. The solver's ingress class must match the controller that serves the domain.
  zh:
    title: 'HTTP-01 自检收到状态码 {code}，而不是质询令牌'
    why: 如果是 502、503 或 504，通常是求解器 Pod 仍在启动或被 NetworkPolicy 阻止。否则通常是请求被其他 Ingress 控制器、重定向或登录页面拦截，或 DNS 指向别处。
    fix: 请求完整的质询 URL（/.well-known/acme-challenge/ 加上 Challenge 的 spec.token），确认由哪个服务器响应。求解器的 IngressClass 必须与为该域名提供服务的控制器一致。
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'Waiting for HTTP-01 challenge propagation: wrong status code ''404'', expected ''200'''
    - '"propagation check failed" err="wrong status code ''404'', expected ''200''" resource_name="web-tls-1-2-3"'

- id: certificate-http-check-unreachable
  source: cert-manager/cert-manager pkg/issuer/acme/http/http.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  covers: [connection-timed-out]
  patterns:
    - 'Waiting for HTTP-01 challenge propagation: failed to perform self check GET request'
    - 'failed to perform self check GET request'
  brief: [HTTP-01 self check fails, HTTP-01 自检失败]
  en:
    title: cert-manager's HTTP-01 self check request to the domain failed
    why: Common causes are a missing DNS record, a closed port 80, or a cluster that cannot reach its own public IP (no hairpin NAT). EOF often indicates a PROXY protocol mismatch.
    fix: Read the error at the end of the message, then create the DNS record, open port 80, or switch to a DNS-01 solver.
  zh:
    title: cert-manager 对该域名的 HTTP-01 自检请求失败
    why: 常见原因是缺少 DNS 记录、80 端口未开放，或集群无法访问自己的公网 IP（不支持回流 NAT）。EOF 往往表示 PROXY 协议设置不一致。
    fix: 查看消息末尾的错误，再相应地创建 DNS 记录、开放 80 端口，或改用 DNS-01 求解器。
  next:
    - kubectl get challenges -A
  samples:
    - 'Waiting for HTTP-01 challenge propagation: failed to perform self check GET request ''http://shop.example.com/.well-known/acme-challenge/abc'': Get "http://shop.example.com/.well-known/acme-challenge/abc": dial tcp 203.0.113.7:80: connect: connection timed out'

- id: certificate-http-check-other-answer
  source: cert-manager/cert-manager pkg/issuer/acme/http/http.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'did not get expected response … when querying endpoint'
  brief: [HTTP-01 self check fails, HTTP-01 自检失败]
  en:
    title: the HTTP-01 self check got an unexpected response instead of the challenge token
    why: The solver's Ingress is not being served, or the domain points to another server.
    fix: Check that the DNS record points to this cluster and that the solver uses the correct ingress class.
  zh:
    title: HTTP-01 自检收到非预期的响应，而不是质询令牌
    why: 求解器的 Ingress 没有生效，或域名指向其他服务器。
    fix: 确认 DNS 记录指向本集群，且求解器使用正确的 IngressClass。
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'Waiting for HTTP-01 challenge propagation: did not get expected response "abc.def" when querying endpoint, expected "abc.def" but got: <!doctype html>'

- id: certificate-self-check
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  superseded_by: [certificate-http-check-status, certificate-http-check-unreachable, certificate-http-check-other-answer]
  patterns: 'http-01 self check failed for domain "{domain}"'
  brief: [HTTP-01 self check fails, HTTP-01 自检失败]
  en:
    title: 'cert-manager''s HTTP-01 self check for {domain} is failing, so issuance is blocked'
    why: Usually the domain points elsewhere, port 80 is closed, a different ingress controller responds, or the cluster cannot reach its own public IP.
    fix: 'Request http://{domain}/.well-known/acme-challenge/ followed by the challenge token, from a pod and from outside the cluster, and check which server responds.'
  zh:
    title: 'cert-manager 对 {domain} 的 HTTP-01 自检失败，签发因此受阻'
    why: 通常是域名指向别处、80 端口未开放、由其他 Ingress 控制器响应，或集群无法访问自己的公网 IP。
    fix: '分别从 Pod 内和集群外请求 http://{domain}/.well-known/acme-challenge/ 加上质询令牌的地址，确认由哪个服务器响应。'
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'http-01 self check failed for domain "shop.example.com"'

- id: certificate-dns-check-waiting
  source: cert-manager/cert-manager pkg/issuer/acme/dns/util/cache.go; cert-manager/cert-manager pkg/issuer/acme/dns/dns.go
  severity: warning
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'DNS record for "{host}" not yet propagated'
    - 'Could not determine authoritative nameservers for "_acme-challenge.{host}."'
    - 'returned REFUSED for _acme-challenge.{host}'
    - 'returned SERVFAIL for _acme-challenge.{host}'
    - 'Could not determine the zone for "_acme-challenge.{host}."'
    - 'Unexpected response code ''SERVFAIL'' for _acme-challenge.{host}'
  short_why: [1, 2]
  en:
    title: 'cert-manager cannot see the DNS-01 challenge record for {host} yet'
    why: Propagation can take several minutes. After that, the record may be in the wrong zone, or the cluster's resolver may be failing or serving a private zone (split-horizon DNS).
    fix: After 10 minutes, look up the challenge's TXT record in public DNS. If it exists, set --dns01-recursive-nameservers to a public resolver.
  zh:
    title: 'cert-manager 尚未查到 {host} 的 DNS-01 质询记录'
    why: 传播可能需要几分钟。之后仍查不到，可能是记录写入了错误的区域，或集群的解析器出错、返回了私有区域的结果（分离解析）。
    fix: 10 分钟后在公网 DNS 中查询质询的 TXT 记录。若已存在，请将 --dns01-recursive-nameservers 设为公共解析器。
  next:
    - kubectl get challenges -A
  samples:
    - 'Waiting for DNS-01 challenge propagation: DNS record for "shop.example.com" not yet propagated'
    - 'Waiting for DNS-01 challenge propagation: NS ns1.example.com.:53 returned REFUSED for _acme-challenge.shop.example.com.'

- id: certificate-dns-server-unreachable
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Waiting for DNS-01 challenge propagation: dial tcp {server}:53: {reason...}'
    - 'Waiting for DNS-01 challenge propagation: read udp {from}->{server}:53: {reason...}'
    - 'propagation check failed" err="dial tcp {server}:53: {reason...}'
    - 'propagation check failed" err="read udp {from}->{server}:53: {reason...}'
    - 'propagation check failed" "error"="dial tcp {server}:53: {reason...}'
    - 'propagation check failed" "error"="read udp {from}->{server}:53: {reason...}'
  en:
    title: 'cert-manager cannot reach the DNS server {server} to verify the DNS-01 record'
    why: By default, cert-manager finds the domain's authoritative servers through cluster DNS, then queries them directly. A firewall often blocks outbound port 53.
    fix: 'Allow outbound port 53, or set --dns01-recursive-nameservers-only and list a reachable resolver in --dns01-recursive-nameservers. If {server} is the cluster DNS, check CoreDNS and NetworkPolicies.'
  zh:
    title: 'cert-manager 无法访问 DNS 服务器 {server} 来核实 DNS-01 记录'
    why: 默认情况下，cert-manager 先通过集群 DNS 找到该域名的权威服务器，再直接查询它们。防火墙常会阻止出站的 53 端口。
    fix: '放行出站的 53 端口，或设置 --dns01-recursive-nameservers-only，并在 --dns01-recursive-nameservers 中列出可访问的解析器。如果 {server} 是集群 DNS，请检查 CoreDNS 和 NetworkPolicy。'
  next:
    - kubectl get challenges -A
  samples:
    - 'Waiting for DNS-01 challenge propagation: dial tcp 192.0.2.53:53: i/o timeout'
    - '"propagation check failed" err="dial tcp 192.0.2.53:53: i/o timeout" resource_name="tea-tls-1" type="DNS-01"'

- id: acme-dns-missing
  source: letsencrypt/boulder bdns/problem.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'urn:ietf:params:acme:error:dns: … looking up {type} for {host}'
    - 'urn:ietf:params:acme:error:dns'
    - 'DNS problem: NXDOMAIN looking up {type} for {host}'
  unless: [rateLimited, 'SERVFAIL', 'networking error', 'timed out', 'DNSSEC']
  en:
    title: 'the certificate authority found no usable DNS record for {host|the domain}'
    why: The record does not exist in public DNS or has only private IP addresses, or the domain's nameservers return errors.
    fix: Create or correct the record in public DNS, or fix the nameservers. A public certificate authority cannot see internal DNS records. For a host with a private IP, use a DNS-01 solver.
  zh:
    title: '证书颁发机构查不到 {host|该域名} 的可用 DNS 记录'
    why: 公网 DNS 中没有该记录、记录中只有私有 IP 地址，或该域名的 DNS 服务器返回错误。
    fix: 在公网 DNS 中创建或修正该记录，或修复 DNS 服务器。公共证书颁发机构看不到内部 DNS 记录。对于使用私有 IP 的主机，请使用 DNS-01 求解器。
  next:
    - kubectl get challenges -A
  samples:
    - 'acme: authorization error for shop.example.com: 400 urn:ietf:params:acme:error:dns: DNS problem: NXDOMAIN looking up A for shop.example.com - check that a DNS record exists for this domain'

- id: acme-dns-broken
  source: letsencrypt/boulder bdns/problem.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'networking error looking up {type} for {host}'
    - 'DNS problem: query timed out … looking up {type} for {host}'
    - 'DNS problem: looking up {type} for {host}: DNSSEC'
    - 'DNS problem: SERVFAIL looking up {type} for {host}'
  en:
    title: 'the certificate authority got no valid response from the nameservers for {host}'
    why: The authority looks up A, AAAA or TXT records, and also CAA records for the name and its parent domains. CAA records are optional, but a failed lookup blocks issuance.
    fix: 'Retry if the error is intermittent. Otherwise, check the domain''s delegation and DNSSEC. `dig {type} {host}` must not time out or return SERVFAIL.'
  zh:
    title: 证书颁发机构未能从 {host} 的 DNS 服务器获得有效应答
    why: 颁发机构会查询 A、AAAA 或 TXT 记录，还会查询该名称及其上级域名的 CAA 记录。CAA 记录是可选的，但查询失败会阻止签发。
    fix: '如果只是偶尔发生，重试即可；否则请检查该域名的委派和 DNSSEC。`dig {type} {host}` 不能超时或返回 SERVFAIL。'
  next:
    - kubectl get challenges -A
  samples:
    - '400 urn:ietf:params:acme:error:dns: DNS problem: SERVFAIL looking up CAA for example.com - the domain''s nameservers may be malfunctioning'
    - 'DNS problem: query timed out looking up CAA for example.com'

- id: acme-connection-failed
  source: letsencrypt/boulder va/va.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'urn:ietf:params:acme:error:connection: {address}: Fetching {url}: {reason...}'
    - 'urn:ietf:params:acme:error:connection'
  en:
    title: the certificate authority's validation request to the domain failed
    why: The usual causes are a firewall, geo-blocking or a wrong IP in DNS. A redirect loop or an invalid redirect gives the same error type. HTTP-01 uses port 80. TLS-ALPN-01 and HTTPS redirects use port 443.
    fix: Open the port to the internet, or fix the redirect if the message names one. Alternatively, use a DNS-01 solver, which needs no inbound access.
  zh:
    title: 证书颁发机构对该域名的验证请求失败
    why: 常见原因是防火墙、地区限制或 DNS 中的 IP 有误。重定向循环或无效的重定向也会返回这类错误。HTTP-01 使用 80 端口。TLS-ALPN-01 和 HTTPS 重定向使用 443 端口。
    fix: 向互联网开放该端口；如果消息提到重定向，请修正重定向。也可以改用无需入站访问的 DNS-01 求解器。
  next:
    - run: kubectl get services -A
      en: the external IP of the ingress controller
      zh: Ingress 控制器的外部 IP
  samples:
    - 'acme: authorization error for shop.example.com: 400 urn:ietf:params:acme:error:connection: 203.0.113.7: Fetching http://shop.example.com/.well-known/acme-challenge/abc: Timeout during connect (likely firewall problem)'

- id: acme-wrong-answer
  source: letsencrypt/boulder va/http.go; letsencrypt/boulder wfe2/wfe.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'urn:ietf:params:acme:error:unauthorized: {address}: Invalid response from {url}: {reason...}'
    - 'urn:ietf:params:acme:error:unauthorized'
  short_why: [1, 2]
  en:
    title: the certificate authority could not verify control of the domain or account
    why: For HTTP-01, the domain usually points to another server or the challenge is not being served. For DNS-01, the TXT record is missing or wrong. A deactivated or mismatched ACME account gives the same error type.
    fix: For HTTP-01, check that all A and AAAA records point to this cluster; a stale AAAA record is a common cause. For DNS-01, check the _acme-challenge TXT record.
  zh:
    title: 证书颁发机构未能确认对该域名或账号的控制权
    why: 对于 HTTP-01，通常是域名指向其他服务器，或质询内容无法访问。对于 DNS-01，则是 TXT 记录缺失或有误。ACME 账号已停用或不匹配时，也会返回这类错误。
    fix: 对于 HTTP-01，确认所有 A 和 AAAA 记录都指向本集群，过时的 AAAA 记录是常见原因。对于 DNS-01，检查 _acme-challenge 的 TXT 记录。
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'acme: authorization error for shop.example.com: 403 urn:ietf:params:acme:error:unauthorized: 203.0.113.7: Invalid response from http://shop.example.com/.well-known/acme-challenge/abc: 404'

- id: acme-rate-limited
  source: letsencrypt/boulder ratelimits/limiter.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'urn:ietf:params:acme:error:rateLimited: {reason...}'
  brief: [CA rate limit exceeded, 超出 CA 的速率限制]
  en:
    title: the certificate authority's rate limit was exceeded
    why: With Let's Encrypt, the usual limits are five certificates for the same set of names per week, and five failed validations per name per hour.
    fix: Wait until the retry time in the message. Use the staging server for testing, and do not delete Secrets to force renewal.
  zh:
    title: 已超过证书颁发机构的速率限制
    why: 对于 Let's Encrypt，常见的限制是：同一组名称每周五张证书，每个名称每小时五次验证失败。
    fix: 等到消息中给出的重试时间。测试时请使用 staging 服务器，不要通过删除 Secret 来强制续期。
  next:
    - kubectl get orders -A
  samples:
    - '429 urn:ietf:params:acme:error:rateLimited: too many certificates (5) already issued for this exact set of identifiers in the last 168h0m0s'

- id: acme-name-refused
  source: letsencrypt/boulder policy/pa.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'urn:ietf:params:acme:error:rejectedIdentifier: {reason...}'
    - 'urn:ietf:params:acme:error:caa'
  unless: ['DNS problem']
  en:
    title: the certificate authority refuses to issue a certificate for this name
    why: Usually the name is invalid or not public, such as .local, or the domain's CAA records allow only other authorities.
    fix: Use a CA issuer for internal names. For a CAA error, add the authority to the domain's CAA records.
  zh:
    title: 证书颁发机构拒绝为该名称签发证书
    why: 通常是名称无效或不是公网名称（例如 .local），或域名的 CAA 记录只允许其他颁发机构。
    fix: 内部名称请使用 CA 类型的 Issuer；如果是 CAA 错误，请在域名的 CAA 记录中加入该颁发机构。
  next:
    - kubectl get orders -A
  samples:
    - '400 urn:ietf:params:acme:error:rejectedIdentifier: Cannot issue for "web.local": Domain name does not end with a valid public suffix (TLD)'

- id: acme-account-refused
  source: cert-manager/cert-manager pkg/issuer/acme/setup.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to register ACME account: {reason...}'
    - 'Failed to verify ACME account: {reason...}'
  en:
    title: 'the issuer cannot register or verify its ACME account: {reason}'
    why: Common causes are a rejected email address, such as one at example.com, or an unreachable ACME server.
    fix: Correct spec.acme.email or spec.acme.server in the issuer, or allow cert-manager to reach the ACME server.
  zh:
    title: '签发者无法注册或验证其 ACME 账号：{reason}'
    why: 常见原因是邮箱地址被拒绝（例如 example.com 的邮箱），或 ACME 服务器无法访问。
    fix: 修正 Issuer 的 spec.acme.email 或 spec.acme.server，或允许 cert-manager 访问 ACME 服务器。
  next:
    - kubectl get clusterissuers,issuers -A
  samples:
    - 'Failed to register ACME account: 400 urn:ietf:params:acme:error:invalidContact: Error creating new account :: contact email has forbidden domain "example.com"'

- id: certificate-order-invalid
  source: cert-manager/cert-manager pkg/controller/certificates/issuing/issuing_controller.go; cert-manager/cert-manager pkg/controller/certificatesigningrequests/acme/acme.go
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'The certificate request has failed to complete and will be retried: Failed to wait for order resource "{order}" to become ready: order is in'
    - 'order is in "invalid" state'
    - 'order is in "errored" state'
  en:
    title: the ACME order for the certificate failed
    why: The usual cause is failed domain validation. The Order or its Challenge shows the reason.
    fix: Fix the error shown in the Order or Challenge, then retry with `cmctl renew`.
  zh:
    title: 证书的 ACME 订单失败
    why: 常见原因是域名验证失败。具体原因在 Order 或其 Challenge 中。
    fix: 修复 Order 或 Challenge 报告的错误，再用 `cmctl renew` 重试。
  next:
    - kubectl describe challenges -A
    - kubectl describe orders -A
  samples:
    - 'The certificate request has failed to complete and will be retried: Failed to wait for order resource "web-tls-1-1234" to become ready: order is in "invalid" state:'

- id: certificate-request-failed
  source: cert-manager/cert-manager pkg/controller/certificates/issuing/issuing_controller.go; cert-manager/cert-manager pkg/controller/acmechallenges/sync.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'The certificate request has failed to complete and will be retried: {reason...}'
    - 'Error accepting challenge: {reason...}'
    - 'Error accepting authorization: {reason...}'
    - 'urn:ietf:params:acme:error:{kind}: {reason...}'
  en:
    title: 'certificate issuance failed: {reason}'
    why: Once an issuance has failed, cert-manager retries with exponential backoff, starting at one hour by default. It retries temporary ACME errors sooner. Other ACME clients have their own schedules.
    fix: 'Read the events of the request and its issuer. With cert-manager, then retry with `cmctl renew`.'
  zh:
    title: 证书未能签发：{reason}
    why: 签发失败后，cert-manager 按指数退避重试，默认首次间隔一小时。临时的 ACME 错误会更快重试。其他 ACME 客户端有各自的重试间隔。
    fix: '查看该请求及其签发者的事件。如果使用 cert-manager，再用 `cmctl renew` 重试。'
  next:
    - kubectl describe certificaterequests -A
  samples:
    - 'The certificate request has failed to complete and will be retried: Error signing certificate'
    - 'Error accepting challenge: 404 urn:ietf:params:acme:error:malformed: No such challenge'

- id: certificate-issuer-missing
  source: cert-manager/cert-manager pkg/controller/certificaterequests/sync.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Referenced "{kind}" not found: … "{issuer}" not found'
    - 'Referenced Issuer {issuer} not found'
    - 'Referenced ClusterIssuer {issuer} not found'
    - 'issuer.cert-manager.io "{issuer}" not found'
    - 'issuers.cert-manager.io "{issuer}" not found'
  brief: [Issuer not found, 找不到签发者]
  en:
    title: 'cert-manager cannot find the referenced issuer {issuer}'
    why: issuerRef.kind defaults to Issuer, which must be in the Certificate's namespace. To use a ClusterIssuer, set the kind explicitly.
    fix: Correct the name or kind in issuerRef, or create the issuer.
  zh:
    title: 'cert-manager 找不到引用的签发者 {issuer}'
    why: issuerRef.kind 默认为 Issuer，且 Issuer 必须与 Certificate 位于同一命名空间。使用 ClusterIssuer 时必须写明 kind。
    fix: 修正 issuerRef 中的名称或 kind，或创建该签发者。
  next:
    - kubectl get clusterissuers,issuers -A
  samples:
    - 'Referenced "Issuer" not found: issuer.cert-manager.io "letsencrypt" not found'

- id: certificate-issuer-not-ready
  source: cert-manager/cert-manager pkg/controller/certificaterequests/sync.go
  severity: critical
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Referenced issuer does not have a Ready status condition'
    - 'does not have a Ready status condition'
  en:
    title: the certificate's issuer is not ready
    why: The issuer's Ready condition shows the reason.
    fix: Describe the issuer and fix the error in its status. Issuance then resumes automatically.
  zh:
    title: 证书的签发者尚未就绪
    why: 具体原因见签发者的 Ready 状况。
    fix: 用 describe 查看签发者，并修复其状态中的错误。签发随后会自动继续。
  next:
    - kubectl describe clusterissuers,issuers -A
  samples:
    - 'Referenced issuer does not have a Ready status condition'

- id: certificate-ca-secret-missing
  source: cert-manager/cert-manager pkg/controller/certificaterequests/ca/ca.go; cert-manager/cert-manager pkg/issuer/ca/setup.go; cert-manager/cert-manager pkg/controller/certificaterequests/selfsigned/selfsigned.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Referenced secret {secret} not found'
    - 'Error getting keypair for CA issuer: secret "{secret}" not found'
    - 'Error getting keypair for CA issuer: secrets "{secret}" not found'
  short_why: [1, 2]
  en:
    title: 'cert-manager cannot find the Secret {secret} with the issuer''s signing key'
    why: A CA Issuer reads the Secret from its own namespace. A ClusterIssuer reads it from the cluster resource namespace, usually cert-manager. With a SelfSigned issuer, it is the request's own private key Secret.
    fix: For a CA issuer, create the Secret in that namespace with the CA's tls.crt and tls.key. For a SelfSigned issuer, check the Certificate's events if the message persists.
  zh:
    title: 'cert-manager 找不到保存签发者签名密钥的 Secret {secret}'
    why: CA 类型的 Issuer 从自己的命名空间读取该 Secret。ClusterIssuer 从集群资源命名空间（通常是 cert-manager）读取。对于 SelfSigned 签发者，它是该请求自己的私钥 Secret。
    fix: 对于 CA 签发者，在相应的命名空间创建该 Secret，包含 CA 的 tls.crt 和 tls.key。对于 SelfSigned 签发者，如果消息持续出现，请查看 Certificate 的事件。
  next:
    - kubectl get clusterissuers,issuers -A
  samples:
    - 'Referenced secret shop/ca-key-pair not found'
    - 'Error getting keypair for CA issuer: secrets "ca-key-pair" not found'

- id: certificate-ca-is-none
  source: cert-manager/cert-manager pkg/issuer/ca/setup.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Error getting keypair for CA issuer: certificate is not a CA'
    - 'signing certificate is not a CA'
  en:
    title: the CA issuer's certificate is not a CA certificate
    why: Only a certificate with the CA basic constraint can sign other certificates.
    fix: Reissue the issuer's certificate with isCA set to true, or point the issuer to a Secret that holds a CA certificate.
  zh:
    title: CA 签发者使用的证书不是 CA 证书
    why: 只有带 CA 基本约束的证书才能签发其他证书。
    fix: 将 isCA 设为 true 后重新签发签发者的证书，或让签发者引用包含 CA 证书的 Secret。
  next:
    - kubectl get certificates -A
  samples:
    - 'Error getting keypair for CA issuer: certificate is not a CA'

- id: certificate-issuer-broken
  source: cert-manager/cert-manager pkg/issuer/ca/setup.go; cert-manager/cert-manager pkg/controller/issuers/sync.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Error getting keypair for CA issuer: {reason...}'
    - 'Error initializing issuer: {reason...}'
    - 'Error initializing acme client: {reason...}'
  en:
    title: 'the issuer failed to initialize: {reason}'
    why: The issuer cannot issue or renew certificates until this is fixed.
    fix: 'Correct what the error names in the issuer or its Secret.'
  zh:
    title: '签发者初始化失败：{reason}'
    why: 修复之前，该签发者无法签发或续期证书。
    fix: '在签发者或其 Secret 中修正报错中提到的内容。'
  next:
    - kubectl describe issuers,clusterissuers -A
  samples:
    - 'Error getting keypair for CA issuer: error decoding certificate PEM block'

- id: certificate-no-solver
  source: cert-manager/cert-manager pkg/controller/acmeorders/sync.go; cert-manager/cert-manager pkg/controller/acmeorders/util.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'no configured challenge solvers can be used for this challenge'
    - 'Failed to determine a valid solver configuration for the set of domains'
    - 'no configured and supported challenge type found'
    - 'ACME server does not allow selected challenge type or no provider is configured for domain'
  en:
    title: the issuer has no solver that matches this domain
    why: The solver selectors exclude the domain, or it is a wildcard name, which requires a DNS-01 solver.
    fix: Add a solver for the domain to the issuer, or correct dnsZones and dnsNames in the selector.
  zh:
    title: 签发者没有适用于该域名的求解器
    why: 求解器的选择算符排除了该域名，或者它是通配符域名，需要 DNS-01 求解器。
    fix: 在签发者中为该域名添加求解器，或修正选择算符中的 dnsZones 和 dnsNames。
  next:
    - kubectl describe clusterissuers,issuers -A
  samples:
    - 'Failed to determine a valid solver configuration for the set of domains on the Order: no configured challenge solvers can be used for this challenge'

- id: cloudflare-token-right
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'requires permission ''com.cloudflare.api.{right}'''
  en:
    title: 'the Cloudflare API token lacks the permission {right}'
    why: The token is valid but is not allowed to list or edit the DNS zone.
    fix: Grant the token the Zone Read and DNS Edit permissions. Listing zones may require access to all zones.
  zh:
    title: Cloudflare 令牌缺少权限 {right}
    why: 该令牌有效，但无权列出或修改 DNS 区域。
    fix: 为令牌授予 Zone Read 和 DNS Edit 权限。列出区域可能需要访问所有区域的权限。
  samples:
    - 'Error: 0: Actor ''com.cloudflare.api.token.3a1f'' requires permission ''com.cloudflare.api.account.zone.list'' to list zones'

- id: kube-webhook-through-proxy
  source: unconfirmed
  severity: critical
  site: [api-server]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Forbidden'
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Service Unavailable'
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Bad Gateway'
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Gateway Timeout'
  en:
    title: 'an HTTP proxy appears to be blocking the API server''s calls to the webhook {webhook}'
    why: Usually the API server has HTTPS_PROXY set, and NO_PROXY does not include the Service domains.
    fix: Add `.svc` and `.cluster.local` to NO_PROXY for the API server. Editing its manifest restarts it.
  zh:
    title: 'API Server 对 Webhook {webhook} 的调用似乎被 HTTP 代理拦截'
    why: 通常是 API Server 设置了 HTTPS_PROXY，而 NO_PROXY 中没有 Service 的域名。
    fix: 在 API Server 的 NO_PROXY 中加入 `.svc` 和 `.cluster.local`。修改其清单会使它重启。
  next:
    - node: grep -i proxy /etc/kubernetes/manifests/kube-apiserver.yaml
      en: which proxy the API server uses
      zh: API Server 使用的代理
  samples:
    - 'failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": Forbidden'

- id: certificate-present-failed
  source: cert-manager/cert-manager pkg/issuer/acme/dns/route53/route53.go; cert-manager/cert-manager pkg/issuer/acme/dns/cloudflare/cloudflare.go; cert-manager/cert-manager pkg/controller/acmechallenges/sync.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  unless: [is not authorized to perform, InvalidClientTokenId]
  superseded_by: cloudflare-token-right
  patterns:
    - 'Error presenting challenge: {reason...}'
    - 'while querying the Cloudflare API for {call...} Error: {reason...}'
    - 'error instantiating {provider} challenge solver: {reason...}'
    - 'failed to change Route 53 record set: {reason...}'
    - 'failed to determine Route 53 hosted zone ID: {reason...}'
  short_why: [1, 2]
  en:
    title: 'cert-manager cannot present the ACME challenge: {reason}'
    why: For DNS-01, credentials are often missing or lack permissions. For HTTP-01, the solver's pod or Ingress may have been rejected.
    fix: 'Check the solver''s settings and credentials in the issuer. By default, Secrets referenced by a ClusterIssuer must be in cert-manager''s namespace.'
  zh:
    title: 'cert-manager 无法部署 ACME 质询：{reason}'
    why: DNS-01：常见原因是凭据缺失或权限不足。HTTP-01：求解器的 Pod 或 Ingress 可能被拒绝。
    fix: '检查签发者中求解器的设置和凭据。默认情况下，ClusterIssuer 引用的 Secret 必须位于 cert-manager 所在的命名空间。'
  next:
    - kubectl describe challenges -A
  samples:
    - 'Error presenting challenge: error getting cert-manager/cloudflare: secrets "cloudflare" not found'
    - 'error instantiating route53 challenge solver: unable to construct route53 provider: empty credentials; perhaps you meant to enable ambient credentials?'

- id: certificate-dns-zone-missing
  source: cert-manager/cert-manager pkg/issuer/acme/dns/util/cache.go; cert-manager/cert-manager pkg/issuer/acme/dns/route53/route53.go; cert-manager/cert-manager pkg/issuer/acme/dns/cloudflare/cloudflare.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'zone {zone} not found in Route 53 for domain {host}'
    - 'Zone {zone} not found for domain {host}'
    - 'Could not find the SOA record in the DNS tree for the domain ''{host}'''
    - 'Found no Zones for domain {host} (neither'
    - 'When querying the SOA record for the domain ''{host}'''
  en:
    title: 'cert-manager cannot find the DNS zone for {host}'
    why: The SOA lookup failed or returned an internal zone, the DNS provider account has no such zone, or the credentials cannot list it.
    fix: Check the zone and the permissions of the credentials. With split-horizon DNS, set --dns01-recursive-nameservers to a public resolver.
  zh:
    title: cert-manager 找不到 {host} 的 DNS 区域
    why: SOA 查询失败或返回了内部区域、DNS 服务商的账号中没有该区域，或凭据无权列出它。
    fix: 检查该区域和凭据的权限。使用分离解析时，请将 --dns01-recursive-nameservers 设为公共解析器。
  next:
    - kubectl get challenges -A
  samples:
    - 'zone example.com. not found in Route 53 for domain _acme-challenge.shop.example.com.'

- id: certificate-two-for-one-secret
  source: cert-manager/cert-manager internal/controller/certificates/policies/checks.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'Secret was issued for "{certificate_name}". If this message is not transient'
  en:
    title: 'the Secret was issued for a different Certificate, {certificate_name}'
    why: If the message persists, two Certificates probably use the same secretName and conflict.
    fix: Give each Certificate its own secretName. One of them is often created from an Ingress annotation.
  zh:
    title: '该 Secret 是为另一个 Certificate {certificate_name} 签发的'
    why: 如果该消息持续出现，很可能是两个 Certificate 使用了同一个 secretName 而发生冲突。
    fix: 为每个 Certificate 设置各自的 secretName。其中一个往往来自 Ingress 的注解。
  next:
    - kubectl get certificates -A
  samples:
    - 'Secret was issued for "web-old". If this message is not transient, you might have two conflicting Certificates pointing to the same secret.'

- id: certificate-being-issued
  source: cert-manager/cert-manager internal/controller/certificates/policies/checks.go; cert-manager/cert-manager pkg/controller/certificatesigningrequests/acme/acme.go
  severity: info
  role: state
  speakers: [pod, controller, tool, installer]
  superseded_by: certmanager-not-ready
  patterns:
    - 'Issuing certificate as Secret does not exist'
    - 'Issuing certificate as Secret was previously issued by'
    - 'Existing issued Secret is not up to date for spec'
    - 'Waiting on certificate issuance from order'
    - 'Fields on existing CertificateRequest resource not up to date'
  en:
    title: the certificate is being issued
    why: Issuance usually takes a few minutes at most.
    fix: Wait a few minutes. If the certificate is still not ready, check its CertificateRequest, Order and Challenge.
  zh:
    title: 正在签发证书
    why: 签发通常最多需要几分钟。
    fix: 等待几分钟。如果证书仍未就绪，依次检查其 CertificateRequest、Order 和 Challenge。
  next:
    - kubectl get certificaterequests,orders,challenges -A
  samples:
    - 'Issuing certificate as Secret does not exist'

- id: webhook-certificate-not-generated
  source: unconfirmed
  severity: info
  site: [api-server, service]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'secret is not well-formed, cannot update webhook configurations'
  en:
    title: 'the controller''s webhook certificate is not in its Secret yet'
    why: 'The controller generates this certificate itself, without cert-manager. The message is normal briefly after installation.'
    fix: 'Wait a minute. If the message persists, check that the controller can update the Secret and that no GitOps tool keeps resetting it.'
  zh:
    title: '控制器的 Webhook 证书尚未写入其 Secret'
    why: '该证书由控制器自行生成，不经过 cert-manager。安装后短暂出现该消息属正常。'
    fix: '等待一分钟。如果消息持续出现，请确认控制器有权更新该 Secret，且没有 GitOps 工具反复重置它。'
  samples:
    - 'secret is not well-formed, cannot update webhook configurations'

- id: certificate-key-kept
  source: cert-manager/cert-manager pkg/controller/certificates/keymanager/keymanager_controller.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'User intervention required: existing private key in Secret "{secret}" does not match requirements'
  en:
    title: the existing private key does not match the Certificate, and cert-manager is not allowed to rotate it
    why: The key size or algorithm changed, and rotationPolicy is Never (the default before cert-manager 1.18).
    fix: Set spec.privateKey.rotationPolicy to Always if nothing depends on the old key.
  zh:
    title: 现有私钥与 Certificate 不符，而 cert-manager 不被允许轮换它
    why: 密钥的长度或算法已更改，而 rotationPolicy 为 Never（cert-manager 1.18 之前的默认值）。
    fix: 如果没有任何东西依赖旧私钥，请将 spec.privateKey.rotationPolicy 设为 Always。
  next:
    - kubectl get certificates{all}
  samples:
    - 'User intervention required: existing private key in Secret "web-tls" does not match requirements on Certificate resource, mismatching fields: [spec.privateKey.size], but cert-manager cannot create new private key'

- id: certificate-ingress-annotation
  source: cert-manager/cert-manager pkg/controller/certificate-shim/sync.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Could not determine issuer for ingress due to bad annotations: {reason...}'
    - 'Skipped a TLS block: {reason...}'
  en:
    title: 'cert-manager did not create a Certificate for the Ingress: {reason}'
    why: cert-manager needs a valid issuer annotation, plus hosts and a secretName in each tls block.
    fix: Correct the issuer annotation or the tls block.
  zh:
    title: 'cert-manager 没有为该 Ingress 创建 Certificate：{reason}'
    why: cert-manager 需要有效的签发者注解，且每个 tls 块中都要有 hosts 和 secretName。
    fix: 修正签发者注解或 tls 块。
  next:
    - kubectl describe {object}
  samples:
    - 'Could not determine issuer for ingress due to bad annotations: failed to determine issuer name to be used for ingress resource'
    - 'Skipped a TLS block: spec.tls[0].secretName: Required value'

- id: certificate-vault-unreachable
  source: cert-manager/cert-manager pkg/issuer/vault/setup.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to initialize Vault client'
    - 'Failed to verify Vault is initialized and unsealed'
  en:
    title: the issuer cannot use Vault
    why: Usually Vault is sealed or unreachable, or cert-manager failed to authenticate.
    fix: Check that Vault is unsealed, then verify the server URL and the role in the issuer's auth section.
  zh:
    title: 签发者无法使用 Vault
    why: 通常是 Vault 已封存、无法访问，或 cert-manager 认证失败。
    fix: 确认 Vault 已解封，再核对服务器 URL 和签发者 auth 部分的角色。
  next:
    - kubectl describe clusterissuers,issuers -A
  samples:
    - 'Failed to verify Vault is initialized and unsealed'

- id: certificate-noise
  source: cert-manager/cert-manager pkg/controller/controller.go; cert-manager/cert-manager pkg/controller/certificaterequests/sync.go; cert-manager/cert-manager internal/controller/certificates/policies/checks.go
  severity: harmless
  role: noise
  speakers: [pod, controller, tool, installer]
  patterns:
    - 're-queuing item due to optimistic locking on resource'
    - 'Not signing CertificateRequest until it is Approved'
    - 'Renewing certificate as renewal was scheduled at'
  samples:
    - 're-queuing item due to optimistic locking on resource'

- id: certificate-webhook-retrying
  source: cert-manager/cert-manager pkg/server/tls/dynamic_source.go
  severity: info
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to generate serving certificate, retrying'
  en:
    title: 'cert-manager has not generated its serving certificate yet and is retrying'
    why: 'This is common briefly at startup. If it persists, the webhook cannot serve TLS with a new certificate.'
    fix: 'If the message persists, fix the error that follows it, and check that the webhook can read and write its CA Secret.'
  zh:
    title: 'cert-manager 尚未生成其服务端证书，正在重试'
    why: '启动时短暂出现很常见。如果持续出现，Webhook 就无法使用新证书提供 TLS。'
    fix: '如果消息持续出现，请修复其后的错误，并确认 Webhook 可以读写其 CA Secret。'
  samples:
    - '"Failed to generate serving certificate, retrying..." interval="1s"'

# external-dns, MetalLB, load balancers of clouds

- id: external-dns-up-to-date
  source: kubernetes-sigs/external-dns controller/controller.go
  severity: harmless
  role: noise
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns: 'All records are already up to date'
  en:
    title: external-dns found no records to change
    why: If a record is missing, its Service or Ingress may have no hostname or external address yet, or --source or --domain-filter may exclude it.
    fix: No action is needed if all expected records exist.
  zh:
    title: external-dns 没有需要修改的记录
    why: 如果缺少记录，可能是其 Service 或 Ingress 还没有主机名或外部地址，或者被 --source、--domain-filter 排除。
    fix: 如果记录齐全，则无需处理。
  samples:
    - 'All records are already up to date'

- id: external-dns-type-skipped
  source: kubernetes-sigs/external-dns provider/azure/azure_private_dns.go
  severity: harmless
  role: noise
  speakers: [pod, controller, tool, installer]
  patterns: 'Failed to extract targets for ''{record}'' with type ''{type}'''
  en:
    title: 'external-dns skipped the {type} record {record} because it cannot read its targets'
    why: external-dns reads the whole zone, including records it does not manage.
    fix: No action is needed.
  zh:
    title: 'external-dns 无法读取 {type} 记录 {record} 的目标，已将其跳过'
    why: external-dns 会读取整个区域，包括不由它管理的记录。
    fix: 无需处理。
  samples:
    - 'Failed to extract targets for ''lab'' with type ''NS''.'

- id: external-dns-no-right
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'is not authorized to perform: route53:{action}'
  en:
    title: 'the AWS identity is not authorized to perform route53:{action}'
    why: The caller, usually external-dns or cert-manager, authenticated, but its IAM policy does not allow this Route 53 action, or a service control policy or permissions boundary blocks it.
    fix: Allow the action in the policy that the message names, usually the IAM policy. ListHostedZones requires the resource *; record changes can be limited to the zone's ARN.
  zh:
    title: '该 AWS 身份无权执行 route53:{action}'
    why: 调用方（通常是 external-dns 或 cert-manager）已通过认证，但其 IAM 策略不允许该 Route 53 操作，或该操作被服务控制策略或权限边界阻止。
    fix: 在消息指出的策略（通常是 IAM 策略）中允许该操作。ListHostedZones 的资源须为 *；记录的修改可以限定到该区域的 ARN。
  next:
    - run: kubectl get serviceaccounts -A -o yaml
      en: the role in the eks.amazonaws.com/role-arn annotation
      zh: 注解 eks.amazonaws.com/role-arn 中的角色
  samples:
    - 'Failed to do run once: soft error records retrieval failed: soft error failed to list hosted zones: operation error Route 53: ListHostedZones, https response error StatusCode: 403, AccessDenied: User: arn:aws:sts::123456789012:assumed-role/node-role/i-0a1b2c3d4e5f67890 is not authorized to perform: route53:ListHostedZones'

- id: cloudflare-token-refused
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Invalid request headers (6003)'
    - '6003: Invalid request headers'
    - 'Authentication error (10000)'
    - '10000: Authentication error'
  en:
    title: Cloudflare rejected the API token
    why: Common causes are a global API key used as a token, a trailing newline in the Secret, or a token without permission to edit the zone.
    fix: Create a token with the Zone Read and DNS Edit permissions, and store it without a trailing newline.
  zh:
    title: Cloudflare 不接受该 API 令牌
    why: 常见原因是把全局 API 密钥当作令牌使用、Secret 末尾多了换行符，或令牌无权编辑该区域。
    fix: 创建具有 Zone Read 和 DNS Edit 权限的令牌，存入时不要带换行符。
  samples:
    - 'Invalid request headers (6003)'

- id: aws-api-throttled
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Throttling: Rate exceeded'
    - 'ThrottlingException: Rate exceeded'
    - 'RequestLimitExceeded: Request limit exceeded'
  en:
    title: AWS is throttling API requests
    why: API rate limits are shared across the account, usually per region. Clients normally retry throttled requests.
    fix: If throttling persists, reduce the request rate. For external-dns, raise --interval and set --aws-zones-cache-duration.
  zh:
    title: AWS 正在对 API 请求限流
    why: API 速率限制由整个账号共用，通常按区域计算。客户端一般会重试被限流的请求。
    fix: 如果持续出现，请降低请求频率：对于 external-dns，调大 --interval 并设置 --aws-zones-cache-duration。
  samples:
    - 'Throttling: Rate exceeded status code: 400, request id: 2c3d4e5f'

- id: external-dns-failed
  source: kubernetes-sigs/external-dns provider/aws/aws.go; kubernetes-sigs/external-dns provider/cloudflare/cloudflare_batch.go; kubernetes-sigs/external-dns controller/controller.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to do run once: {reason...}'
    - 'records retrieval failed: {reason...}'
    - 'Failed submitting change (error: {reason...}'
    - 'InvalidChangeBatch: {reason...}'
    - 'RFC2136 {action} record failed: {reason...}'
    - 'AXFR error: {reason...}'
    - 'failed to find previous record:'
  en:
    title: 'DNS records failed to sync: {reason|the record to change was not found}'
    why: The message usually comes from external-dns, which retries on its next sync, every minute by default, or exits if the error is fatal. The affected records stay out of date until a sync succeeds. Any Route 53 client can report InvalidChangeBatch.
    fix: 'Check the credentials, permissions and connectivity to the DNS provider.'
  zh:
    title: 'DNS 记录同步失败：{reason|找不到要修改的记录}'
    why: 该消息通常来自 external-dns，它会在下次同步时重试（默认每分钟一次），遇到致命错误则退出。同步成功之前，受影响的记录不会更新。任何 Route 53 客户端都可能报告 InvalidChangeBatch。
    fix: '检查凭据、权限以及与 DNS 服务商的连接。'
  next:
    - run: kubectl get pods -A
      en: the name of the external-dns pod, to read its logs
      zh: external-dns Pod 的名称，以便查看其日志
  samples:
    - 'Failed to do run once: googleapi: Error 403: Forbidden'

- id: external-dns-other-owner
  source: kubernetes-sigs/external-dns provider/awssd/aws_sd.go; kubernetes-sigs/external-dns endpoint/endpoint.go
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns: 'because owner id does not match, found: "{found}", required: "{required}"'
  en:
    title: external-dns skipped a DNS record that it does not own
    why: 'The record''s owner ID is "{found}", but this instance uses "{required}". This is normal when several instances share a zone.'
    fix: To manage the record from this cluster, delete it and its TXT record; the name will not resolve until it is recreated. Reuse the other --txt-owner-id only if that instance is retired.
  zh:
    title: external-dns 跳过了不属于它的 DNS 记录
    why: '该记录的所有者 ID 是“{found}”，而当前实例使用“{required}”。多个实例共用一个区域时，这属于正常现象。'
    fix: 若要由本集群管理，请删除该记录及其 TXT 记录；重建之前该名称无法解析。只有原实例已停用时，才可沿用其 --txt-owner-id。
  next:
    - kubectl get services,ingress -A
  samples:
    - 'Skipping endpoint shop.example.com 300 IN A 10.0.0.12 [] because owner id does not match, found: "old", required: "prod"'

- id: external-dns-record-exists
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: "Tried to create resource record set [name='{record}', type='{type}'] but it already exists"
  en:
    title: 'Route 53 cannot create the record {record} because it already exists'
    why: It may be a manual record or a leftover ownership TXT record. Route 53 rejects the whole change batch.
    fix: If the old record is no longer needed, delete it so that external-dns can recreate it. The record will not resolve until the next sync.
  zh:
    title: '记录 {record} 已存在，Route 53 无法创建'
    why: 它可能是手动创建的记录，或遗留的所有权 TXT 记录。Route 53 会拒绝整批修改。
    fix: 如果不再需要旧记录，将其删除，由 external-dns 重新创建。下次同步之前该记录无法解析。
  samples:
    - "InvalidChangeBatch: [Tried to create resource record set [name='shop.example.com.', type='A'] but it already exists]"

- id: external-dns-no-zone
  source: kubernetes-sigs/external-dns provider/ns1/ns1.go; kubernetes-sigs/external-dns provider/azure/azure_private_dns.go
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - 'Skipping record {record} because no hosted zone matching record DNS Name was detected'
    - 'Skipping record {{ … Name: "{record}" … because no hosted zone matching record DNS Name was detected'
    - 'Ignoring changes to {record} because a suitable … zone was not found'
  en:
    title: 'external-dns skipped {record} because it found no matching DNS zone'
    why: The account has no zone for this name, the credentials cannot see it, or a filter such as --domain-filter, --zone-id-filter or --aws-zone-type excludes it.
    fix: Create the zone, give the credentials access to it, or correct the filter.
  zh:
    title: 'external-dns 找不到与 {record} 匹配的 DNS 区域，已将其跳过'
    why: 账号中没有该名称的区域、凭据看不到该区域，或它被 --domain-filter、--zone-id-filter、--aws-zone-type 等过滤条件排除。
    fix: 创建该区域、授予凭据访问权限，或修正过滤条件。
  next:
    - kubectl get services,ingress -A
  samples:
    - 'Skipping record shop.example.com because no hosted zone matching record DNS Name was detected'

- id: external-dns-no-txt
  source: kubernetes-sigs/external-dns provider/pihole/client.go; kubernetes-sigs/external-dns docs/tutorials/pihole.md
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'unsupported endpoint {record} TXT'
  en:
    title: the DNS provider does not support the TXT records that external-dns uses to track ownership
    why: 'Only the TXT record {record} is skipped. A, AAAA and CNAME records are still created.'
    fix: Run external-dns with `--registry=noop`. Also set `--policy=upsert-only`, or it may delete records that you manage manually.
  zh:
    title: 该 DNS 服务商不支持 external-dns 用来记录所有权的 TXT 记录
    why: '只有 TXT 记录 {record} 被跳过。A、AAAA 和 CNAME 记录仍会创建。'
    fix: 使用 `--registry=noop` 运行 external-dns。同时设置 `--policy=upsert-only`，否则它可能删除手动管理的记录。
  samples:
    - 'Skipping unsupported endpoint shop.example.com TXT "heritage=external-dns"'

- id: watch-not-synced
  source: kubernetes-sigs/external-dns source/informers/informers.go; kubernetes-sigs/external-dns docs/faq.md
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed to sync *v1.{kind}: context deadline exceeded'
    - 'failed to sync *v1.{kind} after'
    - 'failed to sync cache: timed out waiting for the condition'
  en:
    title: 'the controller timed out syncing its cache of {kind|Kubernetes} objects'
    why: Its ClusterRole may lack list and watch permissions, a CRD may be missing, or the API server may be unreachable.
    fix: Check that the ClusterRole covers every resource that the controller watches. For external-dns, check each `--source`.
  zh:
    title: '控制器同步 {kind|Kubernetes} 对象的缓存时超时'
    why: 可能是其 ClusterRole 缺少 list 和 watch 权限、缺少 CRD，或无法访问 API Server。
    fix: 确认 ClusterRole 涵盖控制器监视的每种资源。对于 external-dns，请逐个检查 `--source`。
  samples:
    - 'failed to sync *v1.Ingress: context deadline exceeded'

- id: metallb-no-address
  source: metallb/metallb controller/service.go; metallb/metallb internal/allocator/allocation.go
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to allocate IP for "{service}": no available IPs'
    - 'Failed to allocate IP for "{service}": no available IPs in pool {pool}'
    - 'IP allocation failed: no available IPs'
  event_reasons: [AllocationFailed]
  brief: [No free IP address, 没有空闲的 IP 地址]
  en:
    title: MetalLB has no free IP address for the Service
    why: All addresses in the IPAddressPools are assigned, no pool exists, or none is eligible for this Service (autoAssign, serviceAllocation, IP family).
    fix: Create a pool or add an address range to one, or delete unused LoadBalancer Services.
  zh:
    title: MetalLB 没有可分配给该 Service 的 IP 地址
    why: IPAddressPool 中的地址已全部分配、没有任何地址池，或没有适用于该 Service 的地址池（autoAssign、serviceAllocation、IP 协议族）。
    fix: 创建地址池或为其增加地址段，或删除不再使用的 LoadBalancer 类型的 Service。
  next:
    - kubectl get ipaddresspools -A
    - kubectl get services -A
  samples:
    - 'Failed to allocate IP for "shop/web": no available IPs'
    - 'IP allocation failed: no available IPs'

- id: metallb-refused
  source: metallb/metallb speaker/main.go; metallb/metallb controller/service.go; metallb/metallb internal/config/config.go
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  programs: [metallb, controller, speaker]
  patterns:
    - 'Failed to allocate IP for "{service}": {reason...}'
    - 'IP allocation failed: {reason...}'
    - 'parsing address pool {pool}: {reason...}'
    - 'new configuration rejected: {reason...}'
  en:
    title: 'MetalLB cannot allocate an IP address or apply its configuration: {reason}'
    why: No address pool satisfies the Service's request, or the configuration of a pool, BGP peer or advertisement is invalid.
    fix: Correct the Service or the MetalLB resource that the error refers to.
  zh:
    title: 'MetalLB 无法分配 IP 地址或应用其配置：{reason}'
    why: 没有地址池能满足该 Service 的请求，或地址池、BGP 对等体或通告的配置无效。
    fix: 修正 Service 或错误所指的 MetalLB 资源。
  next:
    - kubectl get ipaddresspools -A -o yaml
  samples:
    - 'Failed to allocate IP for "shop/web": requested loadBalancer IP(s) ["10.1.1.1"] does not match the ipFamily of the service'
    - 'IP allocation failed: unknown pool "prod"'

- id: metallb-starting
  source: unconfirmed
  severity: info
  site: [entry]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'controller not synced yet, cannot allocate IP'
  en:
    title: MetalLB is still syncing and cannot allocate IP addresses yet
    why: After starting, the controller reads all Services first to avoid assigning an address twice.
    fix: Wait a few minutes. If the message persists, check the MetalLB controller logs.
  zh:
    title: MetalLB 仍在同步，暂时无法分配 IP 地址
    why: 控制器启动后会先读取所有 Service，以免重复分配地址。
    fix: 等待几分钟。如果消息持续出现，请查看 MetalLB 控制器的日志。
  samples:
    - 'controller not synced yet, cannot allocate IP; will retry after sync'

- id: metallb-address-not-in-pool
  source: metallb/metallb controller/service.go; metallb/metallb internal/allocator/allocator.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to allocate IP for "{service}": ["{address}"] is not allowed in config'
    - '"{address}" is not allowed in config'
    - 'Failed to allocate IP for "{service}": unknown pool "{address}"'
    - 'requested loadBalancer IP(s) ["{address}"] is not compatible with requested address pool'
  en:
    title: 'the requested address or pool does not match MetalLB''s configuration: {address}'
    why: MetalLB assigns only addresses from an IPAddressPool that this Service is allowed to use.
    fix: Add the address to an IPAddressPool, or request an existing address or pool.
  zh:
    title: '请求的地址或地址池与 MetalLB 的配置不符：{address}'
    why: MetalLB 只分配 IPAddressPool 中包含且允许该 Service 使用的地址。
    fix: 将该地址加入 IPAddressPool，或改为请求已有的地址或地址池。
  next:
    - kubectl get ipaddresspools -A
  samples:
    - 'Failed to allocate IP for "shop/web": ["10.0.9.9"] is not allowed in config'

- id: metallb-address-shared
  source: metallb/metallb internal/allocator/allocator.go
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'can''t change sharing key for "{service}", address also in use by {others...}'
  en:
    title: 'the requested IP address is already used by {others}'
    why: 'Services can share an IP only if they have the same allow-shared-ip annotation and different ports, and either use externalTrafficPolicy: Cluster or have identical selectors.'
    fix: Set the same sharing key on both Services and check the other conditions, or request a different address.
  zh:
    title: '请求的 IP 地址已被 {others} 使用'
    why: 多个 Service 只有在 allow-shared-ip 注解相同、端口不同，且 externalTrafficPolicy 为 Cluster 或选择算符完全相同时，才能共用 IP。
    fix: 为两个 Service 设置相同的共享键并检查其他条件，或请求其他地址。
  next:
    - kubectl get services -A
  samples:
    - 'Failed to allocate IP for "shop/web": can''t change sharing key for "shop/web", address also in use by shop/api'

- id: metallb-no-bgp
  source: metallb/metallb speaker/bgp_controller.go; metallb/metallb internal/bgp/native/native.go
  severity: critical
  site: [entry]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed to create BGP session'
    - 'BGP session down'
  en:
    title: MetalLB has no BGP session with a peer and cannot advertise Service IPs to it
    why: 'Usually the router is unreachable on TCP port 179, or the AS number, password or other peer settings are wrong. "failed to create BGP session" is a local error: the speaker could not apply the peer''s settings.'
    fix: Read the error in the speaker's log and compare the BGPPeer with the router's configuration. If the session is down, check the router logs too.
  zh:
    title: MetalLB 与某个对等体之间没有 BGP 会话，无法向其通告 Service IP
    why: 通常是路由器的 TCP 179 端口无法访问，或 AS 号、密码等对等体设置有误。“failed to create BGP session”是本地错误：speaker 未能应用该对等体的设置。
    fix: 查看 speaker 日志中的错误，并对照 BGPPeer 与路由器的配置。如果是会话中断，还应查看路由器日志。
  samples:
    - '{"level":"warn","event":"sessionDown","msg":"BGP session down"}'

- id: metallb-pools-overlap
  source: metallb/metallb internal/config/config.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'CIDR "{range}" in pool "{pool}" overlaps with already defined CIDR "{other}"'
  en:
    title: 'two MetalLB address ranges overlap in {other}'
    why: MetalLB rejects overlapping ranges and keeps its previous configuration.
    fix: 'Change the range {range} in the pool {pool} so that it no longer overlaps.'
  zh:
    title: 'MetalLB 的两个地址段在 {other} 重叠'
    why: MetalLB 会拒绝重叠的地址段，并沿用之前的配置。
    fix: '修改地址池 {pool} 中的地址段 {range}，使其不再重叠。'
  samples:
    - 'CIDR "10.2.0.240-10.2.0.250" in pool "b" overlaps with already defined CIDR "10.2.0.240/28"'

- id: metallb-nodes-excluded
  source: metallb/metallb speaker/bgp_controller.go; metallb/metallb speaker/layer2_controller.go; metallb/metallb speaker/main.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'speaker''s node has labeled ''node.kubernetes.io/exclude-from-external-load-balancers'''
  short_why: [1, 2]
  en:
    title: 'a MetalLB speaker is not announcing the Service IP because its node is excluded from load balancers'
    why: 'MetalLB skips nodes labeled exclude-from-external-load-balancers. This is normal on kubeadm control plane nodes, as long as another node announces the IP.'
    fix: If no other node announces the IP, add a worker node or remove the label from a node. On a cluster with only control plane nodes, run the speakers with `--ignore-exclude-lb`.
  zh:
    title: 'MetalLB 的 speaker 未通告 Service IP：其节点已被排除在负载均衡之外'
    why: 'MetalLB 会跳过带有 exclude-from-external-load-balancers 标签的节点。只要有其他节点通告该 IP，这在 kubeadm 的控制平面节点上属于正常现象。'
    fix: 如果没有其他节点通告该 IP，请增加工作节点，或从某个节点上删除该标签。如果集群只有控制平面节点，让 speaker 以 `--ignore-exclude-lb` 启动。
  next:
    - kubectl get nodes -l node.kubernetes.io/exclude-from-external-load-balancers
  samples:
    - 'event="skipping should announce bgp" service=shop/web reason="speaker''s node has labeled ''node.kubernetes.io/exclude-from-external-load-balancers''"'

- id: metallb-no-eligible-node
  source: metallb/metallb speaker/layer2_controller.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'skipping should announce … no available nodes'
  en:
    title: 'MetalLB has no eligible node to announce the Service IP'
    why: 'A node needs a running speaker, must match an L2Advertisement and must not be labeled exclude-from-external-load-balancers. With externalTrafficPolicy: Local, it also needs a ready pod of the Service.'
    fix: 'Check the speakers, the node labels and the L2Advertisement''s nodeSelectors. On a cluster with only control plane nodes, run the speakers with `--ignore-exclude-lb`.'
  zh:
    title: 'MetalLB 没有可通告 Service IP 的节点'
    why: '节点上必须运行 speaker，节点须匹配某个 L2Advertisement，且不能带有 exclude-from-external-load-balancers 标签。externalTrafficPolicy 为 Local 时，节点上还必须有该 Service 已就绪的 Pod。'
    fix: '检查 speaker、节点标签和 L2Advertisement 的 nodeSelectors。如果集群只有控制平面节点，让 speaker 以 `--ignore-exclude-lb` 启动。'
  next:
    - kubectl get nodes -l node.kubernetes.io/exclude-from-external-load-balancers
  samples:
    - 'event="skipping should announce l2" service=shop/web reason="no available nodes"'

- id: aws-lb-no-subnet
  source: kubernetes-sigs/aws-load-balancer-controller pkg/networking/subnet_resolver.go; kubernetes-sigs/aws-load-balancer-controller pkg/ingress/model_build_load_balancer.go; kubernetes-sigs/aws-load-balancer-controller docs/deploy/subnet_discovery.md
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'couldn''t auto-discover subnets: {reason...}'
    - 'unable to resolve at least one subnet'
    - 'failed to ensure load balancer: could not find any suitable subnets for creating the ELB'
    - 'could not find any suitable subnets for creating the ELB'
    - 'failed to resolve {count} qualified subnets'
  brief: [No subnets found, 找不到子网]
  en:
    title: the controller cannot discover subnets for the AWS load balancer
    why: Usually no subnet has both the required tag and enough free IPs. The tag is kubernetes.io/role/elb (public) or kubernetes.io/role/internal-elb (private), set to 1. Discovery also fails on AWS credential, permission or network errors.
    fix: Tag subnets in at least two Availability Zones, or list them in the subnets annotation. If the message shows an AWS API error, fix that first.
  zh:
    title: 控制器无法为 AWS 负载均衡器找到子网
    why: 通常是没有既带所需标签又有足够空闲 IP 的子网。标签为 kubernetes.io/role/elb（公有）或 kubernetes.io/role/internal-elb（私有），值为 1。AWS 凭据、权限或网络错误也会导致发现失败。
    fix: 为至少两个可用区的子网添加标签，或在 subnets 注解中列出子网。如果消息中有 AWS API 错误，请先修复它。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to couldn''t auto-discover subnets: unable to resolve at least one subnet (0 match VPC and tags: [kubernetes.io/role/elb])'
    - 'Failed build model due to unable to resolve at least one subnet. Evaluated 3 subnets: 0 are tagged for other clusters, and 3 have insufficient available IP addresses'
    - 'Error syncing load balancer: failed to ensure load balancer: could not find any suitable subnets for creating the ELB'

- id: aws-lb-too-few-zones
  source: kubernetes-sigs/aws-load-balancer-controller pkg/networking/subnet_resolver.go
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'subnets count less than minimal required count: {found} < {wanted}'
  en:
    title: 'the AWS load balancer needs subnets in {wanted} Availability Zones but has {found}'
    why: Only auto-discovered subnets, or those listed in the subnets annotation, are counted.
    fix: Tag a subnet in another Availability Zone, or add it to the annotation.
  zh:
    title: AWS 负载均衡器需要 {wanted} 个可用区的子网，目前只有 {found} 个
    why: 只计入自动发现的子网，或 subnets 注解中列出的子网。
    fix: 为另一个可用区的子网添加标签，或将其加入注解。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to subnets count less than minimal required count: 1 < 2'

- id: aws-lb-unknown-part
  source: kubernetes-sigs/aws-load-balancer-controller pkg/networking/security_group_resolver.go; kubernetes-sigs/aws-load-balancer-controller pkg/networking/subnet_resolver.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed build model due to couldn''t find all security groups: {reason...}'
    - 'Failed build model due to couldn''t find all subnets, {reason...}'
  en:
    title: 'the controller cannot find a subnet or security group for the AWS load balancer: {reason}'
    why: An annotation or the IngressClassParams references it by ID or Name tag. A security group lookup also fails on AWS credential, permission or network errors.
    fix: Correct the ID or name, and check that the resource is in the cluster's VPC. If the message shows a credential, permission or network error, fix that first.
  zh:
    title: '控制器找不到 AWS 负载均衡器所需的子网或安全组：{reason}'
    why: 注解或 IngressClassParams 通过 ID 或 Name 标签引用了它。AWS 凭据、权限或网络错误也会导致安全组查询失败。
    fix: 修正 ID 或名称，并确认该资源位于集群所在的 VPC 中。如果消息中有凭据、权限或网络错误，请先修复它。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to couldn''t find all security groups: requested ids [sg-1, sg-2] but found [sg-1]'

- id: aws-lb-group-differs
  source: kubernetes-sigs/aws-load-balancer-controller pkg/ingress/model_build_load_balancer.go
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'Failed build model due to conflicting {what...}: …'
  unless: 'IngressClassParams'
  en:
    title: 'the settings for the AWS load balancer conflict: {what}'
    why: Usually Ingresses with the same group.name, which share one load balancer, disagree on this setting. An annotation can also conflict with the IngressClassParams.
    fix: Use the same value on all of them and in the IngressClassParams, or move one Ingress to a different group.name, which gives it a different load balancer address.
  zh:
    title: 'AWS 负载均衡器的设置互相冲突：{what}'
    why: 通常是 group.name 相同、共用一个负载均衡器的多个 Ingress 在该设置上不一致。注解也可能与 IngressClassParams 冲突。
    fix: 在这些 Ingress 和 IngressClassParams 中使用相同的值，或将某个 Ingress 移到其他 group.name，其负载均衡器地址会随之改变。
  next:
    - kubectl get ingress -A -o yaml
  samples:
    - 'Failed build model due to conflicting scheme: map[internal:{} internet-facing:{}]'

- id: aws-lb-name-taken
  source: unconfirmed
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'A load balancer with the same name ''{balancer}'' exists, but with different settings'
  short_why: [2]
  en:
    title: 'the AWS account already has a different load balancer named {balancer}'
    why: Names must be unique within an account and region. The existing load balancer may have been created manually, by another cluster or by an earlier installation.
    fix: Choose a different load-balancer-name, or delete the existing load balancer after confirming that it is unused.
  zh:
    title: AWS 账号中已有另一个名为 {balancer} 的负载均衡器
    why: 名称在同一账号和区域内必须唯一。现有的负载均衡器可能是手动创建的，也可能来自其他集群或之前的安装。
    fix: 更换 load-balancer-name，或在确认现有负载均衡器无人使用后将其删除。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed deploy model due to DuplicateLoadBalancerName: A load balancer with the same name ''shop'' exists, but with different settings'

- id: aws-lb-protected
  source: kubernetes-sigs/aws-load-balancer-controller pkg/ingress/model_builder.go; kubernetes-sigs/aws-load-balancer-controller pkg/service/model_builder.go
  severity: warning
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'deletion_protection is enabled, cannot delete the ingress: {balanced}'
    - 'deletion_protection is enabled, cannot delete the service: {balanced}'
  en:
    title: deletion is blocked because the AWS load balancer has deletion protection enabled
    why: The load-balancer-attributes annotation sets deletion_protection.enabled=true.
    fix: If the load balancer is no longer needed, set the attribute to false. The controller then deletes it, and its DNS name is lost.
  zh:
    title: AWS 负载均衡器启用了删除保护，因此该对象无法删除
    why: 注解 load-balancer-attributes 中设置了 deletion_protection.enabled=true。
    fix: 如果不再需要该负载均衡器，将该属性改为 false。控制器随后会删除它，其 DNS 名称也随之失效。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed cleanup due to deletion_protection is enabled, cannot delete the ingress: tea'

- id: aws-lb-class-missing
  source: kubernetes-sigs/aws-load-balancer-controller pkg/ingress/class_loader.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'invalid ingress class: {resource} "{class}" not found'
  en:
    title: 'the IngressClass or its parameters were not found: {class}'
    why: The controller cannot provision a load balancer until the IngressClass and any IngressClassParams it references exist.
    fix: Create the missing resource, or correct ingressClassName.
  zh:
    title: '找不到 IngressClass 或其参数：{class}'
    why: 只有 IngressClass 及其引用的 IngressClassParams 都存在，控制器才能创建负载均衡器。
    fix: 创建缺失的资源，或修正 ingressClassName。
  next:
    - kubectl get ingressclasses
  samples:
    - 'Failed build model due to invalid ingress class: IngressClass.networking.k8s.io "alb" not found'

- id: aws-controller-no-role
  source: kubernetes-sigs/external-dns provider/aws/aws.go; kubernetes-sigs/aws-load-balancer-controller controllers/ingress/group_controller.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed build model due to NoCredentialProviders: no valid providers in chain'
    - 'Failed build model due to … no EC2 IMDS role found'
    - 'failed to list hosted zones: … no EC2 IMDS role found'
    - 'failed to list hosted zones: NoCredentialProviders: no valid providers in chain'
  en:
    title: the controller has no AWS credentials
    why: Usually its service account has no IAM role, or the pod started before the role was assigned.
    fix: Assign a role to the service account with the eks.amazonaws.com/role-arn annotation or EKS Pod Identity, then recreate the pod.
  zh:
    title: 控制器没有 AWS 凭据
    why: 通常是其服务账号没有关联 IAM 角色，或 Pod 在关联角色之前就已启动。
    fix: 通过注解 eks.amazonaws.com/role-arn 或 EKS Pod Identity 为服务账号关联角色，然后重建 Pod。
  next:
    - kubectl get serviceaccounts -A -o yaml
  samples:
    - 'Failed build model due to NoCredentialProviders: no valid providers in chain. Deprecated.'
    - 'failed to list hosted zones: operation error Route 53: ListHostedZones, get identity: get credentials: failed to refresh cached credentials, no EC2 IMDS role found, operation error ec2imds: GetMetadata'

- id: aws-lb-no-certificate
  source: kubernetes-sigs/aws-load-balancer-controller pkg/certs/cert_discovery.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'no certificate found for host: {host}'
    - 'couldn''t find certificate with matching hostnames: {host...}'
    - 'none certificate found for host: {host}'
  en:
    title: 'the controller found no certificate for {host} in AWS Certificate Manager'
    why: The controller searches ACM in the load balancer's region for an issued certificate that matches the host.
    fix: Request or import a certificate in that region, or set its ARN in alb.ingress.kubernetes.io/certificate-arn.
  zh:
    title: '控制器在 AWS Certificate Manager 中找不到 {host} 的证书'
    why: 控制器在负载均衡器所在区域的 ACM 中查找已签发且与主机名匹配的证书。
    fix: 在该区域申请或导入证书，或在 alb.ingress.kubernetes.io/certificate-arn 中指定其 ARN。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to ingress: shop/web: no certificate found for host: shop.example.com'

- id: aws-lb-security-group
  source: kubernetes-sigs/aws-load-balancer-controller pkg/networking/networking_manager.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'expected exactly one securityGroup tagged with {tag} for eni {eni}'
    - 'failed to ensure load balancer: Multiple tagged security groups found for instance {machine}; ensure only the k8s security group is tagged'
    - 'Multiple tagged security groups found for instance {machine}; ensure only the k8s security group is tagged'
  en:
    title: 'a node or pod does not have exactly one security group tagged {tag|kubernetes.io/cluster/…}'
    why: Its network interface has none or several. Duplicates are common because EKS also tags the cluster security group. If there are none, the controller's `--cluster-name` may be wrong.
    fix: Check the cluster name in the tag, then make sure that exactly one of the interface's security groups has the tag.
  zh:
    title: '节点或 Pod 上带标签 {tag|kubernetes.io/cluster/…} 的安全组不是恰好一个'
    why: 其网络接口没有或有多个这样的安全组。重复很常见，因为 EKS 也会给集群安全组添加该标签。如果一个也没有，可能是控制器的 `--cluster-name` 有误。
    fix: 先核对标签中的集群名称，再确保该网络接口的安全组中恰好有一个带该标签。
  next:
    - kubectl get targetgroupbindings -A
  samples:
    - 'expected exactly one securityGroup tagged with kubernetes.io/cluster/shop for eni eni-0a1b2c3d, got: [sg-1 sg-2] (clusterName: shop)'
    - 'Error syncing load balancer: failed to ensure load balancer: Multiple tagged security groups found for instance i-0a1b2c3d; ensure only the k8s security group is tagged; the tagged groups were sg-1(nodes) sg-2(cluster)'

- id: aws-lb-target-unhealthy
  source: unconfirmed
  severity: warning
  site: [entry, service]
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Target.FailedHealthChecks'
    - 'Target.Timeout'
    - 'Target.ResponseCodeMismatch'
  en:
    title: a pod or node is failing the AWS load balancer's health checks
    why: The health check may use the wrong path, port or success codes, a security group may block it, or the application may be down.
    fix: Compare the healthcheck annotations with the application's actual response, then check the security groups.
  zh:
    title: Pod 或节点未通过 AWS 负载均衡器的健康检查
    why: 可能是健康检查的路径、端口或成功状态码有误，被安全组阻止，或应用已停止。
    fix: 先将 healthcheck 注解与应用的实际响应对照，再检查安全组。
  samples:
    - 'Target.FailedHealthChecks'

- id: aws-lb-pod-address
  source: kubernetes-sigs/aws-load-balancer-controller pkg/networking/pod_eni_info_resolver.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'cannot resolve pod ENI for pods: {pods...}'
  en:
    title: the AWS Load Balancer Controller cannot find the network interface (ENI) for some pods
    why: The target type ip requires pod IPs from the VPC, as assigned by the Amazon VPC CNI. Overlay networks do not provide them.
    fix: If the pod IPs are outside the VPC, use the target type instance with a NodePort Service, or switch to the Amazon VPC CNI. Otherwise, check the controller's VPC ID.
  zh:
    title: AWS Load Balancer Controller 找不到部分 Pod 的网络接口（ENI）
    why: 目标类型 ip 要求 Pod 使用 VPC 地址，例如由 Amazon VPC CNI 分配的地址。Overlay 网络不提供此类地址。
    fix: 如果 Pod IP 不属于 VPC，请使用目标类型 instance 和 NodePort 类型的 Service，或改用 Amazon VPC CNI。否则请检查控制器的 VPC ID。
  samples:
    - 'cannot resolve pod ENI for pods: [shop/web-1]'

- id: lb-node-of-other-cloud
  source: kubernetes-sigs/aws-load-balancer-controller pkg/k8s/node_utils.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'missing prefix hcloud://'
    - 'providerID {id} is invalid for EC2 instances'
    - 'providerID is not specified for node'
  unless: [fargate, hyperpod]
  en:
    title: the load balancer cannot register a node that has no valid provider ID for this cloud
    why: Usually the kubelet or k3s started without `--cloud-provider=external`, so the cloud controller never initialized the node. An ID such as `k3s://…` comes from the built-in k3s cloud controller. The node may also be virtual or run outside this cloud.
    fix: Run this cloud's controller manager and start the kubelet with `--cloud-provider=external` (on k3s, also set `--disable-cloud-controller`). A provider ID cannot be changed once set, so drain each affected node, delete its Node object and restart the kubelet. For a virtual or external node, add the label node.kubernetes.io/exclude-from-external-load-balancers instead.
  zh:
    title: 节点没有该云平台的有效 provider ID，负载均衡器无法注册它
    why: 通常是 kubelet 或 k3s 启动时未带 `--cloud-provider=external`，云控制器因此没有初始化节点。`k3s://…` 这样的 ID 来自 k3s 内置的云控制器。该节点也可能是虚拟节点，或不在该云平台上。
    fix: 运行该云平台的控制器管理器，并为 kubelet 加上 `--cloud-provider=external`（k3s 还需 `--disable-cloud-controller`）。provider ID 设置后无法修改：请逐个排空受影响的节点、删除其 Node 对象，并重启 kubelet。对于虚拟节点或外部节点，请改为添加标签 node.kubernetes.io/exclude-from-external-load-balancers。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
      en: the provider ID of each node
      zh: 各节点的 provider ID
  samples:
    - 'Error syncing load balancer: failed to ensure load balancer: hcops/providerIDToServerID: missing prefix hcloud://: k3s://tea-1'
    - 'providerID k3s://tea-1 is invalid for EC2 instances, node: tea-1'

- id: aws-lb-no-node-port
  source: kubernetes-sigs/aws-load-balancer-controller pkg/ingress/model_build_target_group.go; kubernetes-sigs/aws-load-balancer-controller pkg/service/model_build_target_group.go; kubernetes-sigs/aws-load-balancer-controller pkg/backend/endpoint_resolver.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'minimum field value of 1, CreateTargetGroupInput.Port'
    - 'TargetGroup port is empty. When using Instance targets, your service'
    - 'service type must be either ''NodePort'' or ''LoadBalancer'''
    - 'unable to support instance target type with an unallocated NodePort'
  en:
    title: the AWS load balancer needs a NodePort, but the Service has none
    why: With the target type `instance`, the load balancer sends traffic to a port on each node.
    fix: 'Set `alb.ingress.kubernetes.io/target-type: ip` on the Ingress, or change the Service type to NodePort. On a LoadBalancer Service, enable allocateLoadBalancerNodePorts.'
  zh:
    title: AWS 负载均衡器需要 NodePort，而该 Service 没有
    why: 目标类型为 `instance` 时，负载均衡器把流量发往每个节点上的端口。
    fix: '在 Ingress 上设置 `alb.ingress.kubernetes.io/target-type: ip`，或将 Service 类型改为 NodePort。对于 LoadBalancer 类型的 Service，请启用 allocateLoadBalancerNodePorts。'
  samples:
    - 'Failed deploy model due to InvalidParameter: 1 validation error(s) found. - minimum field value of 1, CreateTargetGroupInput.Port.'

- id: eks-webhook-address
  source: https://github.com/cert-manager/cert-manager/issues/3645; https://github.com/cert-manager/cert-manager/pull/3113
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'failed calling webhook "{webhook}": … Address is not allowed'
  short_why: [1, 2]
  en:
    title: 'the EKS control plane cannot reach the webhook {webhook}'
    why: The control plane can reach only VPC addresses. An overlay CNI plugin assigns pod IPs outside the VPC.
    fix: Set `hostNetwork` to true for the webhook pods (many charts have a value for this), and use a port that is free on the node. This exposes the port on the node's network.
  zh:
    title: EKS 的控制平面无法访问 Webhook {webhook}
    why: 控制平面只能访问 VPC 地址。Overlay 类 CNI 插件分配的 Pod IP 不属于 VPC。
    fix: 将 Webhook Pod 的 `hostNetwork` 设为 true（许多 Chart 有此选项），并使用节点上空闲的端口。这会把该端口暴露在节点网络上。
  samples:
    - 'failed calling webhook "mtargetgroupbinding.elbv2.k8s.aws": Post "https://aws-load-balancer-webhook-service.kube-system.svc:443/mutate?timeout=10s": Address is not allowed'

- id: aws-lb-no-right
  source: unconfirmed
  severity: critical
  site: [entry]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'is not authorized to perform: elasticloadbalancing:{action}'
  en:
    title: 'the AWS identity is not authorized to perform elasticloadbalancing:{action}'
    why: Usually the controller's IAM policy is from an older release or is not attached to its role.
    fix: Attach the IAM policy published for the installed controller version.
  zh:
    title: '该 AWS 身份无权执行 elasticloadbalancing:{action}'
    why: 通常是控制器的 IAM 策略来自旧版本，或没有附加到其角色。
    fix: 附加为所装控制器版本发布的 IAM 策略。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed deploy model due to AccessDenied: User: arn:aws:sts::123456789012:assumed-role/alb is not authorized to perform: elasticloadbalancing:AddTags on resource: arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/web'

- id: aws-ec2-denied
  source: aws/amazon-vpc-cni-k8s pkg/awsutils/awsutils.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'UnauthorizedOperation: You are not'
  en:
    title: the AWS identity lacks an EC2 permission
    why: The denied action follows `perform:` in the message. If the message is encoded, decode it with `aws sts decode-authorization-message`.
    fix: Attach the component's documented IAM policy to its role. A pod without its own role usually falls back to the node's role.
  zh:
    title: 该 AWS 身份缺少 EC2 权限
    why: 被拒绝的操作见消息中的 `perform:` 之后。如果消息经过编码，请用 `aws sts decode-authorization-message` 解码。
    fix: 将该组件文档中的 IAM 策略附加到其角色。没有自己角色的 Pod 通常会改用节点的角色。
  samples:
    - 'UnauthorizedOperation: You are not authorized to perform this operation. status code: 403, request id: 1'

- id: aws-lb-failed
  source: kubernetes-sigs/aws-load-balancer-controller controllers/ingress/group_controller.go
  severity: critical
  site: [entry]
  role: wrapper
  certain: true
  speakers: [pod, controller, tool, installer]
  covers: [not-supported]
  superseded_by: aws-lb-no-node-port
  patterns:
    - 'Failed build model due to {reason...}'
    - 'Failed deploy model due to {reason...}'
  en:
    title: 'the controller failed to reconcile the AWS load balancer: {reason}'
    why: The controller retries automatically.
    fix: 'Correct what the error names, which is usually an annotation, a Service or an IAM permission.'
  zh:
    title: '控制器未能调谐 AWS 负载均衡器：{reason}'
    why: 控制器会自动重试。
    fix: '修正报错中提到的内容，它通常与注解、Service 或 IAM 权限有关。'
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to ingress: shop/web: unsupported pathType: Regex'

- id: google-lb-failed
  source: kubernetes/ingress-gce pkg/sync/sync.go; kubernetes/ingress-gce pkg/controller/controller.go
  severity: critical
  site: [entry]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Translation failed: invalid ingress spec: {reason...}'
    - 'Error syncing to GCP: error running load balancer syncing routine: {reason...}'
    - 'Error syncing to GCP: {reason...}'
    - 'error running load balancer syncing routine: {reason...}'
  en:
    title: 'the controller failed to sync the Google Cloud load balancer: {reason}'
    why: The controller retries automatically.
    fix: 'Correct what the error names, which is usually a Service, an annotation or a quota.'
  zh:
    title: '控制器未能同步 Google Cloud 负载均衡器：{reason}'
    why: 控制器会自动重试。
    fix: '修正报错中提到的内容，它通常与 Service、注解或配额有关。'
  next:
    - kubectl describe {object}
  samples:
    - 'Translation failed: invalid ingress spec: failed to validate prefix path /tea/* due to invalid wildcard'
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer web does not exist: invalid ingress frontend configuration'

- id: google-lb-service-type
  source: kubernetes/ingress-gce pkg/controller/errors/errors.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'Translation failed: invalid ingress spec: service "{service}" is type "{type}", expected "NodePort" or "LoadBalancer"'
  en:
    title: 'the Google Cloud load balancer cannot use the Service {service} of type {type}'
    why: Without container-native load balancing (NEGs), traffic enters through a NodePort.
    fix: 'Add the annotation `cloud.google.com/neg: ''{"ingress": true}''` to the Service, or set its type to NodePort.'
  zh:
    title: 'Google Cloud 负载均衡器无法使用类型为 {type} 的 Service {service}'
    why: 未使用容器原生负载均衡（NEG）时，流量通过 NodePort 进入。
    fix: '为该 Service 添加注解 `cloud.google.com/neg: ''{"ingress": true}''`，或将其类型改为 NodePort。'
  next:
    - kubectl get services -A
  samples:
    - 'Translation failed: invalid ingress spec: service "shop/web" is type "ClusterIP", expected "NodePort" or "LoadBalancer" when not using NEGs'

- id: google-lb-no-protocol
  source: kubernetes/ingress-gce pkg/loadbalancers/l7.go
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'both HTTP and HTTPS are disabled (kubernetes.io/ingress.allow-http is false and there is no valid TLS configuration)'
  en:
    title: the Ingress has both HTTP and HTTPS disabled, so its load balancer cannot be configured
    why: The kubernetes.io/ingress.allow-http annotation is false, and the Ingress has no valid TLS configuration.
    fix: Configure a certificate first. If cert-manager issues it through HTTP-01, allow HTTP for the challenge.
  zh:
    title: Ingress 同时禁用了 HTTP 和 HTTPS，因此无法配置其负载均衡器
    why: 注解 kubernetes.io/ingress.allow-http 为 false，而 Ingress 没有有效的 TLS 配置。
    fix: 先配置证书。如果由 cert-manager 通过 HTTP-01 签发，请为质询允许 HTTP。
  next:
    - kubectl describe {object}
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: invalid configuration: both HTTP and HTTPS are disabled (kubernetes.io/ingress.allow-http is false and there is no valid TLS configuration); your Ingress will not be able to serve any traffic'

- id: google-lb-no-proxy-subnet
  source: unconfirmed
  severity: critical
  site: [entry]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Error syncing to GCP: error running load balancer syncing routine: … An active proxy-only subnetwork is required in the same region and VPC'
    - 'An active proxy-only subnetwork is required in the same region and VPC'
  en:
    title: the VPC has no proxy-only subnet in this region for the Google Cloud load balancer
    why: Regional internal and external Application Load Balancers run their proxies in this subnet.
    fix: Create one with `gcloud compute networks subnets create` and `--purpose=REGIONAL_MANAGED_PROXY --role=ACTIVE`.
  zh:
    title: VPC 在该区域没有供 Google Cloud 负载均衡器使用的代理专用子网
    why: 区域级内部和外部应用负载均衡器在该子网中运行代理。
    fix: 使用 `gcloud compute networks subnets create` 并指定 `--purpose=REGIONAL_MANAGED_PROXY --role=ACTIVE` 创建。
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: googleapi: Error 400: Invalid value for field ''resource.target'': ''tea''. An active proxy-only subnetwork is required in the same region and VPC as the forwarding rule., invalid'

- id: lb-address-unknown
  source: kubernetes/ingress-gce pkg/loadbalancers/forwarding_rules.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Error syncing to GCP: error running load balancer syncing routine: … the given static IP name {address} doesn''t translate to an existing static IP'
    - 'failed to ensure load balancer: requested ip "{address}" is neither static nor assigned to the LB'
    - 'failed to ensure load balancer: {step}: cannot find public IP with IP address {address} in resource group {group}'
  en:
    title: 'the cloud provider cannot find the static IP {address} for this load balancer'
    why: Usually the address does not exist, is in another region, project or resource group, or has the wrong scope (global or regional) or network tier. For a GKE Ingress, a permission or API error during the lookup produces the same message.
    fix: Reserve the address in the load balancer's location and scope, or correct the reference in the Service or Ingress.
  zh:
    title: '云平台找不到该负载均衡器的静态 IP {address}'
    why: 通常是该地址不存在，位于其他区域、项目或资源组，或者范围（全球或区域）或网络层级不符。对于 GKE 的 Ingress，查询时的权限或 API 错误也会产生同样的消息。
    fix: 在负载均衡器所在的位置和范围预留该地址，或修正 Service 或 Ingress 中的引用。
  next:
    - kubectl describe {object}
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: the given static IP name shop-ip doesn''t translate to an existing static IP.'
    - 'Error syncing load balancer: failed to ensure load balancer: requested ip "192.0.2.9" is neither static nor assigned to the LB'
    - 'Error syncing load balancer: failed to ensure load balancer: findMatchedPIPByLoadBalancerIP: cannot find public IP with IP address 192.0.2.9 in resource group shop'

- id: lb-address-taken
  source: kubernetes/ingress-gce pkg/l4/resources/forwarding_rules.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Error syncing to GCP: error running load balancer syncing routine: … ''{address}''. Specified IP address is in-use and would result in a conflict'
    - 'load balancer: … IP ''{address}'' is already being used by another resource'
  en:
    title: 'the IP address {address} is already in use by another resource'
    why: Usually another Ingress or Service uses it, or a deleted one left its forwarding rule behind.
    fix: Find the rule with `gcloud compute forwarding-rules list`, and delete it only if it is orphaned. Otherwise, reserve a different address.
  zh:
    title: 'IP 地址 {address} 已被其他资源使用'
    why: 通常是另一个 Ingress 或 Service 在使用它，或已删除的对象遗留了转发规则。
    fix: 用 `gcloud compute forwarding-rules list` 找到该规则，只有确认它是遗留的才删除；否则请预留其他地址。
  next:
    - kubectl get ingress,services -A
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: googleapi: Error 400: Invalid value for field ''resource.IPAddress'': ''192.0.2.9''. Specified IP address is in-use and would result in a conflict., invalid'

- id: azure-lb-no-right
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed to ensure load balancer: … AuthorizationFailed … does not have authorization to perform action ''{action}'''
    - 'failed to ensure load balancer: … AuthorizationFailed … does not have permission to perform action ''{action}'''
  en:
    title: 'the cluster''s Azure identity is not authorized to perform {action} for the load balancer'
    why: Usually the subnet or public IP is in a resource group where the identity has no role assignment.
    fix: Assign the Network Contributor role to the cluster identity on the scope shown in the error. The assignment can take up to an hour to propagate.
  zh:
    title: '集群的 Azure 身份无权为负载均衡器执行 {action}'
    why: 通常是子网或公共 IP 所在的资源组没有为该身份分配角色。
    fix: 在错误所示的范围上为集群身份分配 Network Contributor（网络参与者）角色。生效最长可能需要一小时。
  next:
    - kubectl describe {object}
  samples:
    - 'Error syncing load balancer: failed to ensure load balancer: Retriable: false, RetryAfter: 0s, HTTPStatusCode: 403, RawError: {"error":{"code":"AuthorizationFailed","message":"The client ''x'' with object id ''x'' does not have authorization to perform action ''Microsoft.Network/virtualNetworks/subnets/read'' over scope ''/subscriptions/0''"}}'

# Istio, Linkerd

- id: istio-no-configuration
  source: istio/istio pilot/cmd/pilot-agent/status/ready/probe.go; istio/istio pilot/cmd/pilot-agent/status/server.go
  severity: critical
  role: state
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - 'config not received from XDS server (is Istiod running?)'
    - 'config not received from Pilot (is Pilot running?)'
    - 'Envoy proxy is NOT ready: cds updates: 0 successful'
  short_why: [2]
  en:
    title: the proxy has no usable configuration from istiod
    why: This is normal briefly at startup. If it persists, istiod is down or rejecting the proxy, DNS fails, port 15012 is blocked, or Envoy rejected the configuration (`rejected` is above 0).
    fix: Check the istiod pods, then check that this pod can reach istiod on port 15012.
  zh:
    title: 代理没有从 istiod 获得可用的配置
    why: 启动时短暂出现属正常。如果持续出现，则是 istiod 已停止或拒绝该代理、DNS 解析失败、15012 端口被拦截，或 Envoy 拒绝了配置（`rejected` 大于 0）。
    fix: 检查 istiod 的 Pod，再确认该 Pod 能访问 istiod 的 15012 端口。
  next:
    - kubectl get pods -n istio-system
    - kubectl logs -n istio-system deploy/istiod
  samples:
    - 'Envoy proxy is NOT ready: config not received from XDS server (is Istiod running?): cds updates: 0 successful, 0 rejected; lds updates: 0 successful, 0 rejected'

- id: istio-no-listeners
  source: istio/istio pilot/cmd/pilot-agent/status/ready/probe.go
  severity: critical
  role: state
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - 'config not received from XDS server (is Istiod running?): cds updates: {count} successful, 0 rejected; lds updates: 0 successful'
    - 'config not received from Pilot (is Pilot running?): cds updates: {count} successful, 0 rejected; lds updates: 0 successful'
  unless: 'cds updates: 0 successful'
  short_why: [2]
  en:
    title: the proxy is connected to istiod, but has accepted no listeners
    why: The proxy has received its clusters (CDS), so the connection works. Either istiod has sent no listeners (LDS), or Envoy has rejected them.
    fix: If `rejected` is above 0, the proxy's log names the invalid listener; correct the EnvoyFilter or Gateway behind it. Otherwise, search the istiod log for this pod's name.
  zh:
    title: 代理已连接 istiod，但没有接受任何监听器
    why: 代理已收到集群配置（CDS），说明连接正常。可能是 istiod 没有下发监听器（LDS），或 Envoy 拒绝了它们。
    fix: 如果 `rejected` 大于 0，代理日志会指出无效的监听器；请修正对应的 EnvoyFilter 或 Gateway。否则，在 istiod 日志中搜索该 Pod 的名称。
  next:
    - run: kubectl logs -n istio-system deploy/istiod --tail=200
      en: errors about this proxy
      zh: 与该代理有关的错误
  samples:
    - 'Envoy proxy is NOT ready: config not received from XDS server (is Istiod running?): cds updates: 1 successful, 0 rejected; lds updates: 0 successful, 1 rejected'

- id: envoy-no-control-plane
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'gRPC config stream closed: 14, {reason...}'
  en:
    title: 'Envoy lost or cannot establish the connection to its control plane: {reason}'
    why: Envoy reconnects automatically. Until then, running proxies keep their last configuration, but new proxies cannot become ready. In Istio, the control plane is istiod on port 15012.
    fix: If the message repeats, check the control plane pods, then DNS and any NetworkPolicies between them and this pod.
  zh:
    title: 'Envoy 与控制平面的连接中断或无法建立：{reason}'
    why: Envoy 会自动重连。在此之前，运行中的代理沿用最近的配置，新的代理则无法就绪。Istio 的控制平面是 istiod，端口为 15012。
    fix: 如果消息反复出现，请检查控制平面的 Pod，再检查 DNS 以及它们与该 Pod 之间的 NetworkPolicy。
  next:
    - kubectl get pods,services -n istio-system
  samples:
    - 'StreamAggregatedResources gRPC config stream closed: 14, no healthy upstream'

- id: istio-proxy-refused
  source: istio/istio pkg/security/authentication.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'code = Unauthenticated desc = authentication failure'
    - 'Failed to authenticate client from {address}: {reason...}'
  en:
    title: istiod failed to authenticate the proxy
    why: Usually the service account token has expired or has the wrong audience, or the pod's cluster is not registered with istiod.
    fix: Search the istiod logs for "Failed to authenticate client" to find the reason. Recreate the pod to get a new token.
  zh:
    title: istiod 对该代理的认证失败
    why: 通常是 ServiceAccount 令牌已过期、受众不符，或 Pod 所在的集群没有注册到 istiod。
    fix: 在 istiod 的日志中搜索“Failed to authenticate client”以查明原因。重建 Pod 以获取新令牌。
  next:
    - kubectl logs -n istio-system deploy/istiod
  samples:
    - 'upstream terminated with unexpected error rpc error: code = Unauthenticated desc = authentication failure'

- id: istio-starting
  source: istio/istio pilot/cmd/pilot-agent/status/ready/probe.go; istio/istio pilot/cmd/pilot-agent/status/server.go
  severity: info
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Envoy proxy is NOT ready: failed to get readiness stats'
    - 'Envoy proxy is NOT ready: failed retrieving Envoy stats'
  short_why: [1, 2]
  en:
    title: the Envoy proxy is not ready because its status cannot be read
    why: This is normal for a few seconds while a pod starts or shuts down. At other times, Envoy may have crashed or be overloaded.
    fix: Wait. If the message persists, check the logs of the istio-proxy container.
  zh:
    title: 无法读取 Envoy 代理的状态，因此它未就绪
    why: 在 Pod 启动或关闭期间持续几秒属正常。其他时候出现，可能是 Envoy 已崩溃或过载。
    fix: 请稍候。如果持续存在，请查看 istio-proxy 容器的日志。
  next:
    - kubectl logs {pod} -c istio-proxy
  samples:
    - 'Envoy proxy is NOT ready: failed to get readiness stats: Get "http://127.0.0.1:15000/stats": dial tcp 127.0.0.1:15000: connect: connection refused'

- id: istio-install-waits
  source: istio/istio operator/pkg/install/install.go; istio/istio operator/pkg/install/wait.go
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns: '✘ {part...} encountered an error: failed to wait for resource: resources not ready after {time}'
  en:
    title: 'an Istio component did not become ready: {part}'
    why: Usually its pod cannot be scheduled, cannot pull its image, or receives no configuration from istiod.
    fix: Fix the errors in the events of the istio-system pods, then rerun the installation.
  zh:
    title: Istio 的组件未能就绪：{part}
    why: 通常是其 Pod 无法调度、无法拉取镜像，或没有从 istiod 收到配置。
    fix: 修复 istio-system 中 Pod 的事件报告的错误，然后重新运行安装。
  next:
    - kubectl describe pods -n istio-system
  samples: '✘ Ingress gateways encountered an error: failed to wait for resource: resources not ready after 5m0s: timed out waiting for the condition'

- id: istio-configuration-rejected
  source: istio/istio pilot/cmd/pilot-agent/status/ready/probe.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'config received from XDS server, but was rejected'
    - 'ACK ERROR {proxy}'
    - 'gRPC config for {type} rejected: {reason...}'
    - 'listener {listener} validation failed: … caused by: {reason...}'
  en:
    title: 'the Envoy proxy rejected its configuration: {reason|validation failed}'
    why: Common causes are an EnvoyFilter that is incompatible with this Istio version, or a Gateway with an invalid certificate.
    fix: Check the proxy or control plane logs (istiod in Istio) for what was rejected and why, then fix or revert that configuration change.
  zh:
    title: 'Envoy 代理拒绝了其配置：{reason|校验失败}'
    why: 常见原因是 EnvoyFilter 与该 Istio 版本不兼容，或 Gateway 的证书无效。
    fix: 在代理或控制平面（Istio 中为 istiod）的日志中查看被拒绝的内容及原因，再修正或撤销相应的配置更改。
  next:
    - kubectl get envoyfilters -A
    - kubectl logs -n istio-system deploy/istiod
  samples:
    - 'Envoy proxy is NOT ready: config received from XDS server, but was rejected: cds updates: 1 successful, 0 rejected; lds updates: 0 successful, 1 rejected'
    - 'gRPC config for type.googleapis.com/envoy.config.listener.v3.Listener rejected: Error adding/updating listener(s) 0.0.0.0_8443'

- id: istio-no-certificate
  source: istio/istio security/pkg/nodeagent/cache/secretcache.go; istio/istio pkg/security/retry.go; istio/istio security/pkg/nodeagent/sds/sdsservice.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  covers: [connection-refused]
  patterns:
    - 'failed to warm certificate: {reason...}'
    - 'failed to generate workload certificate: {reason...}'
    - 'create certificate: rpc error: {reason...}'
    - 'ca request failed, starting attempt'
  en:
    title: the Istio proxy cannot get its certificate
    why: Usually istiod is down, is rejecting the proxy, or is unreachable because of DNS or a blocked port 15012.
    fix: Check the istiod pods, then check that this pod can reach istiod on port 15012. If the mesh uses an external CA such as istio-csr, check that CA instead.
  zh:
    title: Istio 代理无法获得证书
    why: 通常是 istiod 已停止、拒绝该代理，或因 DNS 问题、15012 端口被拦截而无法访问。
    fix: 检查 istiod 的 Pod，再确认该 Pod 能访问 istiod 的 15012 端口。如果网格使用 istio-csr 等外部 CA，请改为检查该 CA。
  next:
    - kubectl get pods,services -n istio-system
  samples:
    - 'failed to warm certificate: failed to generate workload certificate: create certificate: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.96.8.20:15012: connect: connection refused"'

- id: istio-node-not-ready
  source: istio/istio tools/istio-iptables/pkg/cmd/root.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'iptables validation failed; workload is not ready for Istio'
  en:
    title: Istio traffic redirection is not set up for the pod
    why: Usually the pod started before the Istio CNI plugin was ready on its node. The istio-validation init container blocks startup so that traffic cannot bypass the sidecar.
    fix: Delete the pod so that its controller recreates it; a standalone pod must be recreated manually. If the new pod also fails, check istio-cni-node on that node.
  zh:
    title: 该 Pod 的 Istio 流量重定向尚未设置
    why: 通常是 Pod 启动时，节点上的 Istio CNI 插件尚未就绪。Init 容器 istio-validation 会阻止启动，以免流量绕过 Sidecar。
    fix: 删除该 Pod，由其控制器重建；独立的 Pod 须手动重建。如果新的 Pod 仍然失败，请检查该节点上的 istio-cni-node。
  samples:
    - 'Failed to start istio-validation: iptables validation failed; workload is not ready for Istio.'

- id: istio-access-denied
  source: unconfirmed
  severity: critical
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'RBAC: access denied'
    - 'rbac_access_denied_matched_policy['
  brief: [Denied by an RBAC rule, 被 RBAC 规则拒绝]
  en:
    title: an Envoy RBAC rule, usually an Istio AuthorizationPolicy, denied the request
    why: Either a DENY policy matches, or the workload has ALLOW policies and none matches. Callers outside the mesh have no identity to match.
    fix: If the caller should have access, add its service account or namespace to an ALLOW rule, or narrow the DENY policy.
  zh:
    title: Envoy 的 RBAC 规则（通常是 Istio 的 AuthorizationPolicy）拒绝了请求
    why: 要么匹配了某条 DENY 策略，要么工作负载有 ALLOW 策略但都不匹配。网格外的调用方没有可供匹配的身份。
    fix: 如果应允许该调用方，请在 ALLOW 规则中加入其 ServiceAccount 或命名空间，或缩小 DENY 策略的范围。
  next:
    - kubectl get authorizationpolicies -A
  samples:
    - 'RBAC: access denied'

- id: istio-tunnel-blocked
  source: unconfirmed
  severity: critical
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns: 'maybe a NetworkPolicy is blocking HBONE port 15008'
  en:
    title: a NetworkPolicy or firewall may be blocking HBONE port 15008, which ambient mode requires
    why: ztunnel sends mesh traffic to port 15008 on the destination pod, regardless of the application port. The connection also times out if that pod or its node is unreachable.
    fix: Allow TCP port 15008 in the pods' NetworkPolicies and between the nodes.
  zh:
    title: NetworkPolicy 或防火墙可能阻止了 ambient 模式所需的 HBONE 端口 15008
    why: 无论应用使用哪个端口，ztunnel 都会将网格流量发往目标 Pod 的 15008 端口。该 Pod 或其节点无法访问时，连接同样会超时。
    fix: 在这些 Pod 的 NetworkPolicy 中以及节点之间放行 TCP 15008。
  next:
    - kubectl get networkpolicies -A
  samples:
    - 'error="connection timed out, maybe a NetworkPolicy is blocking HBONE port 15008: deadline has elapsed"'

- id: istio-token-refused
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Jwt is missing'
    - 'Jwt is expired'
    - 'Jwt issuer is not configured'
    - 'Jwt verification fails'
    - 'Jwks remote fetch is failed'
    - 'Jwks doesn''t have key to match kid or alg from Jwt'
  en:
    title: the proxy could not validate the caller's JWT
    why: The token is missing, expired or from an unknown issuer, or its signing key (JWKS) could not be fetched or does not match.
    fix: Send a valid token, and check it against the configured issuer and JWKS URL (in Istio, in the RequestAuthentication). Make sure that the JWKS URL is reachable.
  zh:
    title: 代理未能验证调用方的 JWT
    why: 令牌缺失、已过期或签发者未知，或者其签名密钥（JWKS）无法获取或不匹配。
    fix: 发送有效的令牌，并与所配置的签发者和 JWKS 地址（Istio 中位于 RequestAuthentication）核对。确认 JWKS 地址可以访问。
  next:
    - kubectl get requestauthentications -A
  samples:
    - 'Jwt is expired'

- id: istio-analyze-missing
  source: istio/istio pkg/config/analysis/msg/messages.gen.go
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: '[IST0101] ({what...}) Referenced {kind} not found: "{reference}"'
  en:
    title: 'the mesh configuration references {reference}, which was not found'
    why: 'The analyzer found no match for the referenced {kind}, so the route or rule probably does not work. It sees only the files and clusters that it analyzes.'
    fix: Create the resource, or correct the reference. A selector must match the labels of existing pods. For another namespace, use the fully qualified host or namespace/name.
  zh:
    title: '找不到网格配置引用的 {reference}'
    why: '分析器没有找到与所引用的 {kind} 匹配的对象，因此路由或规则很可能不会生效。它只能看到所分析的文件和集群。'
    fix: 创建该资源或修正引用。选择算符必须与现有 Pod 的标签匹配。引用其他命名空间时，请使用完整主机名或 namespace/name。
  next:
    - kubectl get gateways.networking.istio.io,virtualservices,destinationrules -A
  samples:
    - 'Error [IST0101] (VirtualService shop/web) Referenced gateway not found: "web-gateway"'

- id: istio-analyze-finding
  source: istio/istio pkg/config/analysis/msg/messages.gen.go
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Error [IST{code}] ({thing...}) {finding...}'
    - 'Warning [IST{code}] ({thing...}) {finding...}'
  en:
    title: '{finding}'
    why: '`istioctl analyze` reported this for {thing}.'
    fix: 'Look up IST{code} at https://istio.io/latest/docs/reference/config/analysis/ for the fix.'
  zh:
    title: Istio 配置问题：{finding}
    why: '这是 `istioctl analyze` 针对 {thing} 报告的问题。'
    fix: '在 https://istio.io/latest/zh/docs/reference/config/analysis/ 查找 IST{code} 的修复方法。'
  samples:
    - 'Warning [IST0132] (VirtualService shop/web) one or more host [shop.example.com] defined in VirtualService shop/web not found in Gateway shop/gw.'

- id: linkerd-no-identity
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to obtain identity error='
    - 'linkerd_proxy_identity_client::certify: Failed to obtain identity'
    - 'Failed to certify identity'
    - 'Waiting for identity to be initialized...'
    - 'Failed to resolve control-plane component'
  en:
    title: the Linkerd proxy cannot get its identity certificate or resolve a control plane service
    why: 'Usually the identity service is down or unreachable, or the trust anchor or issuer certificate has expired. "Failed to resolve" can also refer to the destination or policy service: it has no ready pod, or DNS is failing.'
    fix: Run `linkerd check` to find unhealthy components and expired certificates.
  zh:
    title: Linkerd 代理无法获得身份证书，或无法解析控制平面的服务
    why: 通常是 identity 服务已停止或无法访问，或者信任锚或签发者证书已过期。“Failed to resolve”也可能指 destination 或 policy 服务：它没有就绪的 Pod，或 DNS 出现故障。
    fix: 运行 `linkerd check`，查找不健康的组件和过期的证书。
  next:
    - kubectl get pods -n linkerd
  samples:
    - 'WARN ThreadId(01) linkerd_app: Waiting for identity to be initialized...'
    - 'Failed to obtain identity error=status: Unavailable'

- id: linkerd-certificate-expired
  source: linkerd/linkerd2 pkg/issuercerts/issuercerts.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - '{certificate} not valid anymore. Expired on {date}'
    - 'issuer certificate is not valid anymore. Expired on {date}'
  en:
    title: 'a Linkerd certificate ({certificate|issuer}) expired on {date}'
    why: If it is the issuer or trust anchor, proxies cannot get valid certificates and mTLS fails. Webhook and API service certificates affect only that component.
    fix: Renew the certificate using the guide that `linkerd check` links to. For an expired trust anchor, replace the issuer too, then restart the control plane and all meshed pods.
  zh:
    title: 'Linkerd 的证书（{certificate|签发者}）已于 {date} 过期'
    why: 如果是签发者证书或信任锚，代理无法获得有效证书，mTLS 会失败。Webhook 和 API 服务的证书只影响相应组件。
    fix: 按 `linkerd check` 给出的链接更新证书。信任锚过期时，须同时更换签发者证书，然后重启控制平面和网格中的所有 Pod。
  samples:
    - 'issuer certificate is not valid anymore. Expired on 2026-02-19T09:21:08Z'
    - '* 1996079417 identity.linkerd.cluster.local not valid anymore. Expired on 2026-02-19T13:08:18Z'

- id: linkerd-request-refused
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'unauthorized request on route'
    - 'linkerd_app_inbound::policy::http: Request denied'
    - 'linkerd_app_inbound::policy::tcp: Connection denied'
  en:
    title: a Linkerd policy denied the request
    why: A Server or a restrictive default inbound policy covers this port, and no AuthorizationPolicy allows the caller.
    fix: If the caller should have access, allow its service account in an AuthorizationPolicy.
  zh:
    title: Linkerd 的策略拒绝了请求
    why: 该端口受某个 Server 或限制性的默认入站策略约束，而没有 AuthorizationPolicy 允许该调用方。
    fix: 如果应允许该调用方，请在 AuthorizationPolicy 中允许其 ServiceAccount。
  next:
    - kubectl get servers,authorizationpolicies -A
  samples:
    - 'unauthorized request on route'

- id: linkerd-fail-fast
  source: unconfirmed
  severity: critical
  role: state
  speakers: [pod, controller, tool, installer]
  patterns: 'service in fail-fast'
  en:
    title: the Linkerd proxy has no available endpoints and is failing requests immediately
    why: Usually the pods behind the Service are not ready or are overloaded, or their proxies are not responding. On inbound traffic, the unavailable endpoint is usually the pod's own application.
    fix: Check the endpoints of the Service named in the log line, and the proxy logs of its pods.
  zh:
    title: Linkerd 代理没有可用的端点，请求立即失败
    why: 通常是 Service 后端的 Pod 未就绪或过载，或其代理没有响应。对于入站流量，不可用的端点通常是该 Pod 自己的应用。
    fix: 检查日志行中所示 Service 的端点，以及其 Pod 的代理日志。
  samples:
    - 'linkerd_app_outbound: HTTP Logical service in fail-fast'

- id: linkerd-part-not-ready
  source: linkerd/linkerd2 pkg/healthcheck/healthcheck.go
  severity: critical
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'The "{pod}" pod''s "{container}" container is not ready'
    - 'pod/{pod} container {container} is not ready'
    - 'No running pods for "{container}"'
  en:
    title: 'a Linkerd component is not ready: {container}'
    why: '`linkerd check` cannot complete until the component is ready.'
    fix: Check the component's logs, and describe its pod to see events and failed probes.
  zh:
    title: Linkerd 的组件 {container} 未就绪
    why: 该组件就绪之前，`linkerd check` 无法完成。
    fix: 查看该组件的日志，并用 describe 查看其 Pod 的事件和失败的探针。
  next:
    - kubectl get pods -n linkerd
  samples:
    - 'The "linkerd-controller-5d8f" pod''s "linkerd-proxy" container is not ready'
    - 'pod/linkerd-destination-5d8f container linkerd-proxy is not ready'

# oauth2-proxy

- id: oauth2-proxy-cookie-secret
  source: oauth2-proxy/oauth2-proxy pkg/validation/cookie.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'must be 16, 24, or 32 bytes to create an AES cipher, but is {length} bytes'
  en:
    title: 'the oauth2-proxy cookie secret is {length} bytes long instead of 16, 24 or 32'
    why: Common causes are a trailing newline or the wrong base64 encoding in the Secret.
    fix: Generate a new secret with `openssl rand -base64 32 | tr -- '+/' '-_'` and store it without a trailing newline. Changing the secret signs out all users.
  zh:
    title: oauth2-proxy 的 Cookie 密钥为 {length} 字节，应为 16、24 或 32 字节
    why: 常见原因是 Secret 末尾多了换行符，或 base64 编码方式不对。
    fix: 用 `openssl rand -base64 32 | tr -- '+/' '-_'` 重新生成，保存时不要带换行符。更换密钥会使所有用户退出登录。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'cookie_secret must be 16, 24, or 32 bytes to create an AES cipher, but is 45 bytes'

- id: oidc-issuer-differs
  source: oauth2-proxy/oauth2-proxy pkg/providers/oidc/provider.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'issuer did not match the issuer returned by provider, expected "{expected}" got "{got}"'
    - 'issuer URL provided to client ("{expected}") did not match the issuer URL returned by provider ("{got}")'
  en:
    title: 'the OIDC provider reports its issuer as {got}, not {expected}'
    why: The two URLs must match exactly, including any trailing slash.
    fix: 'Set the client''s issuer URL to {got}, or correct the provider''s external URL if that value is wrong.'
  zh:
    title: 'OIDC 提供方报告的签发者是 {got}，而不是 {expected}'
    why: 两个地址必须完全一致，包括末尾的斜杠。
    fix: '将客户端的签发者 URL 设为 {got}；如果该值有误，请修正提供方的外部 URL。'
  next:
    - kubectl describe {object}
  samples:
    - 'oidc: issuer did not match the issuer returned by provider, expected "https://login.example.com" got "https://login.example.com/"'

- id: oidc-client-refused
  source: oauth2-proxy/oauth2-proxy oauthproxy.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Error redeeming code during OAuth2 callback: {reason...}'
    - '"error":"invalid_client"'
    - '"error":"unauthorized_client"'
    - 'redirect_uri_mismatch'
  en:
    title: the application cannot complete the OAuth2 login
    why: Usually the client ID, client secret or redirect URI differs from the one registered with the identity provider, or the secret has expired. "Error redeeming code" also covers network, TLS and ID token errors.
    fix: Compare the client ID, client secret and redirect URI with the registration at the identity provider. If the message shows a network, TLS or ID token error, fix that instead.
  zh:
    title: 应用无法完成 OAuth2 登录
    why: 通常是客户端 ID、客户端密钥或重定向 URI 与身份提供方登记的不一致，或密钥已过期。“Error redeeming code”也包括网络、TLS 和 ID 令牌错误。
    fix: 将客户端 ID、客户端密钥和重定向 URI 与身份提供方的登记信息核对。如果消息中是网络、TLS 或 ID 令牌错误，请改为修复该错误。
  next:
    - kubectl describe {object}
  samples:
    - 'Error redeeming code during OAuth2 callback: token exchange failed: oauth2: "invalid_client"'

- id: oauth2-proxy-user-refused
  source: oauth2-proxy/oauth2-proxy oauthproxy.go; oauth2-proxy/oauth2-proxy pkg/apis/middleware/session.go
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Invalid authentication via OAuth2: unauthorized'
    - 'email in id_token ({email}) isn''t verified'
  en:
    title: the user signed in, but oauth2-proxy denied access
    why: The user's email address or group is not allowed, or the identity provider has not verified the address.
    fix: If the user should have access, verify the address at the identity provider, or allow it in --authenticated-emails-file. Adding to --email-domain or --allowed-group admits the whole domain or group.
  zh:
    title: 用户已登录，但 oauth2-proxy 不允许其访问
    why: 该用户的邮箱或用户组不被允许，或身份提供方尚未验证该邮箱。
    fix: 如果应允许该用户，请在身份提供方验证该邮箱，或将其加入 --authenticated-emails-file。加入 --email-domain 或 --allowed-group 会放行整个域名或用户组。
  next:
    - kubectl describe {object}
  samples:
    - '[AuthFailure] Invalid authentication via OAuth2: unauthorized'
