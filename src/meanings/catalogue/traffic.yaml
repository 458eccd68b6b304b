# Traffic and certificates: ingress controllers, Gateway API, cert-manager, external-dns, load balancers, meshes.
# docs/meanings.md describes the format.

# ingress-nginx

- id: nginx-no-endpoint
  severity: critical
  role: state
  speakers: any
  signal: svc-no-endpoints
  superseded_by: [svc-no-endpoints, svc-selector-no-pods, svc-scaled-to-zero]
  patterns: 'Service "{namespace}/{service}" does not have any active Endpoint'
  en:
    title: no pod behind the Service {service} is ready, so visitors get 503
    why: Its selector matches no pod, or the pods do not start or fail their readiness probe.
    fix: Compare the selector with the labels of the pods, then look at pods that are not ready.
  zh:
    title: Service {service} 后面没有就绪的 Pod，访问者会收到 503
    why: 其选择算符没有匹配任何 Pod，或者 Pod 未能启动或就绪探针失败。
    fix: 核对选择算符与 Pod 的标签，再检查未就绪的 Pod。
  next:
    - kubectl describe service {service} -n {namespace}
    - run: kubectl get pods -n {namespace} --show-labels
      en: whether pods match and are ready
      zh: 是否有匹配且就绪的 Pod
  samples:
    - 'Service "shop/web" does not have any active Endpoint.'
    - 'Service "shop/web" does not have any active Endpoint for TCP port 8080'

- id: service-no-ready-pod
  severity: critical
  role: generic
  speakers: any
  superseded_by: [svc-no-endpoints, svc-selector-no-pods, svc-scaled-to-zero]
  patterns:
    - 'no endpoints available for service "{service}"'
    - 'no endpoints available for service "http:{service}:"'
  en:
    title: no pod behind the Service {service} is ready
    why: Its selector matches no pod, or the pods do not start or fail their readiness probe.
    fix: Compare the selector with the labels of the pods, then look at pods that are not ready.
  zh:
    title: Service {service} 后面没有就绪的 Pod
    why: 其选择算符没有匹配任何 Pod，或者 Pod 未能启动或就绪探针失败。
    fix: 核对选择算符与 Pod 的标签，再检查未就绪的 Pod。
  next:
    - kubectl get pods,svc,endpoints -A
  samples:
    - 'error trying to reach service: no endpoints available for service "web"'

- id: gke-backend-unhealthy
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'backend services are in UNHEALTHY state'
    - 'ingress.kubernetes.io/backends: … "UNHEALTHY"'
  en:
    title: Google's load balancer counts a backend of the Ingress as unhealthy
    why: Its health check wants the status 200, for the path / unless another is set.
    fix: Let the pods answer so, or set the path in a BackendConfig. Firewalls must let in 130.211.0.0/22 and 35.191.0.0/16.
  zh:
    title: Google 的负载均衡器认为该 Ingress 的某个后端不健康
    why: 健康检查要求返回状态码 200；如未另行设置，检查的路径为 /。
    fix: 让 Pod 按要求应答，或在 BackendConfig 中设置路径。防火墙需放行 130.211.0.0/22 和 35.191.0.0/16。
  next:
    - kubectl describe ingress{in}
  samples:
    - 'Some backend services are in UNHEALTHY state'

- id: gcp-still-changing
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'is not ready, resourceNotReady'
    - 'Invalid fingerprint., conditionNotMet'
    - 'failed to ensure load balancer: … RetryableErrorDueToAnotherOperation'
    - 'failed to ensure load balancer: … current provisioning status: PENDING_{change}'
    - 'failed to ensure load balancer: load-balancer is not yet active'
  en:
    title: the cloud refuses a change, because an earlier one of the same resource is not finished
    why: The controller tries again by itself.
    fix: Nothing to do if it stops within some minutes. If not, look for a second controller or tool that changes the same resource.
  zh:
    title: 云平台拒绝了修改：同一资源的上一次修改尚未完成
    why: 控制器会自动重试。
    fix: 如果几分钟内不再出现，则无需处理；否则检查是否有其他控制器或工具在修改同一资源。
  samples:
    - 'googleapi: Error 400: The resource ''projects/shop/global/backendServices/k8s-be-30871'' is not ready, resourceNotReady'
    - 'Error syncing load balancer: failed to ensure load balancer: load balancer 4f2c is not ACTIVE, current provisioning status: PENDING_CREATE'
    - 'Error syncing load balancer: failed to ensure load balancer: Code="RetryableError" Message="A retryable error occurred." Details=[{"code":"RetryableErrorDueToAnotherOperation"}]'

- id: nginx-placeholder-upstream
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'connect() failed (111: Connection refused) while connecting to upstream … upstream: "http://127.0.0.1:8181'
    - 'upstream: "http://127.0.0.1:8181'
    - 'nginx-502-server.sock'
  en:
    title: no pod behind the Service of this Ingress is ready, so visitors get 502
    why: Its selector matches no pod, or the pods do not start or fail their readiness probe.
    fix: Compare the selector with the labels of the pods, then look at pods that are not ready.
  zh:
    title: 该 Ingress 的 Service 后面没有就绪的 Pod，访问者会收到 502
    why: 其选择算符没有匹配任何 Pod，或者 Pod 未能启动或就绪探针失败。
    fix: 核对选择算符与 Pod 的标签，再检查未就绪的 Pod。
  next:
    - run: kubectl get ingress,svc,endpoints{all}
      en: whether the Service has endpoints
      zh: Service 是否有端点
  samples:
    - 'connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.5, server: shop.example.com, upstream: "http://127.0.0.1:8181/tea"'

- id: ingress-default-backend
  severity: info
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'default backend - 404'
    - '[upstream-default-backend]'
    - 'response 404 (backend NotFound), service rules for the path non-existent'
  en:
    title: 'no Ingress rule fits the request, so the default backend answers: 404'
    why: Host or path differ from those of the Ingress, or the controller does not serve its class.
    fix: Compare the address of the request with host, path and pathType of the Ingress, and check its ingressClassName.
  zh:
    title: 没有与该请求匹配的 Ingress 规则，由默认后端应答（404）
    why: 主机名或路径与 Ingress 不符，或控制器不处理该 Ingress 类。
    fix: 将请求地址与 Ingress 的 host、path 和 pathType 核对，并检查 ingressClassName。
  next:
    - kubectl get ingress -A
  samples:
    - 'default backend - 404'
    - '"GET /lab HTTP/2.0" 404 548 "-" "curl/8.5.0" 31 0.000 [upstream-default-backend] [] 127.0.0.1:8181 548 0.001 404 c5527ae0'

- id: ingress-no-server
  severity: critical
  role: generic
  speakers: any
  superseded_by: [svc-no-endpoints, svc-selector-no-pods, svc-scaled-to-zero]
  patterns:
    - 'No server is available to handle this request'
    - 'The application is currently not serving requests at this endpoint'
    - 'failure to get a peer from the ring-balancer'
    - '<h1>503 Service Temporarily Unavailable'
  en:
    title: 'the proxy has no ready pod for this request: 503'
    why: The pods behind the Service are not ready, or its selector matches none. nginx says so over a rate limit, too.
    fix: Check that the Service has endpoints. If it has, read the log of the ingress controller.
  zh:
    title: 代理没有可处理该请求的就绪 Pod（503）
    why: Service 后面的 Pod 未就绪，或选择算符没有匹配任何 Pod。超过速率限制时，nginx 也会如此。
    fix: 检查 Service 是否有端点；如果有，请查看 Ingress 控制器的日志。
  next:
    - kubectl get pods,svc,endpoints -A
  samples:
    - 'No server is available to handle this request.'
    - '{"message":"failure to get a peer from the ring-balancer"}'

- id: ingress-bad-gateway
  severity: warning
  role: generic
  speakers: any
  patterns:
    - '<h1>502 Bad Gateway'
    - '<h1>504 Gateway Time-out'
  en:
    title: the proxy gets no proper answer from the pod
    why: '502: nothing listens on that port, or it speaks another protocol. 504: the pod does not answer in time.'
    fix: Compare targetPort with the port of the program, and read the logs of the pod and of the proxy.
  zh:
    title: 代理没有从 Pod 得到正常应答
    why: 502：该端口没有程序监听，或协议不同。504：Pod 没有及时应答。
    fix: 核对 targetPort 与程序的端口，并查看 Pod 和代理的日志。
  next:
    - kubectl get pods,svc,endpoints -A
  samples:
    - '<center><h1>502 Bad Gateway</h1></center>'

- id: path-not-found-page
  severity: warning
  role: generic
  speakers: any
  patterns: '404 page not found'
  unless: [probe, kubectl]
  en:
    title: 'the server that answered does not know this address: 404'
    why: Traefik says so if no route fits; programs in Go say it for unknown paths.
    fix: Compare host, path and entry point with the Ingress or IngressRoute. If they fit, the pod itself answers.
  zh:
    title: 应答的服务器不认识该地址（404）
    why: 没有匹配的路由时，Traefik 会这样应答；Go 程序遇到未知路径时也是如此。
    fix: 核对 Ingress 或 IngressRoute 的主机名、路径和入口点；如果一致，则是 Pod 自身的应答。
  next:
    - kubectl get ingress -A
  samples:
    - '404 page not found'

- id: ingress-service-missing
  severity: critical
  role: cause
  speakers: any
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
  en:
    title: an Ingress names the Service {service|in its backend}, which does not exist
    why: Visitors get 503.
    fix: Create the Service, or correct the backend in the Ingress.
  zh:
    title: Ingress 引用的 Service {service|（见其后端）} 不存在
    why: 访问者会收到 503。
    fix: 创建该 Service，或修正 Ingress 中的后端。
  next:
    - kubectl get services -n {namespace}
  samples:
    - 'can''t add target for backend shop.web.80: no kubernetes service found'
    - 'Error obtaining Endpoints for Service "shop/web": no object matching key "shop/web" in local store'
    - 'failed to resolve Kubernetes Service for backend: failed to fetch Service shop/web: Service shop/web not found'
    - 'Failed build model due to ingress: shop/web: Service "tea" not found'

- id: ingress-certificate-missing
  severity: critical
  role: cause
  speakers: any
  superseded_by: [ingress-tls-missing, certmanager-not-ready]
  patterns:
    - 'Error getting SSL certificate "{namespace}/{secret}": local SSL certificate'
    - 'local SSL certificate {namespace}/{secret} was not found'
    - 'Error configuring TLS … secret {namespace}/{secret} does not exist'
    - 'Could not find TLS certificate: secrets "{secret}" not found'
    - 'Error obtaining X.509 certificate: no object matching key "{namespace}/{secret}" in local store'
    - 'Error getting SSL certificate "{namespace}/{secret}": no object matching key'
  en:
    title: the Secret {secret} with the certificate does not exist, so browsers warn
    why: Until it exists in the namespace {namespace|of the Ingress}, the ingress controller serves its own self-signed certificate.
    fix: Create the TLS Secret, or correct secretName in the Ingress. If cert-manager should issue it, look at its Certificate.
  zh:
    title: 保存证书的 Secret {secret} 不存在，浏览器会发出警告
    why: 在命名空间 {namespace|（即 Ingress 所在的）} 中有该 Secret 之前，Ingress 控制器使用自带的自签名证书。
    fix: 创建该 TLS Secret，或修正 Ingress 中的 secretName。如由 cert-manager 签发，请检查其 Certificate。
  next:
    - kubectl get secret {secret} -n {namespace}
    - kubectl get certificates -n {namespace}
  samples:
    - 'Error getting SSL certificate "shop/web-tls": local SSL certificate shop/web-tls was not found. Using default certificate'
    - 'Could not find TLS certificate: secrets "web-tls" not found'

- id: nginx-cert-expired
  severity: critical
  role: cause
  speakers: any
  superseded_by: certmanager-not-ready
  patterns: 'SSL certificate for server "{host}" expired'
  en:
    title: the TLS certificate of {host} has expired
    why: The certificate was not renewed, or its Secret not replaced.
    fix: Renew it and update the Secret. With cert-manager, look why the Certificate is not ready.
  zh:
    title: '{host} 的 TLS 证书已过期'
    why: 证书没有续期，或者 Secret 没有更新。
    fix: 续期证书并更新 Secret。使用 cert-manager 时，请检查 Certificate 未就绪的原因。
  next:
    - kubectl get certificates -A
  samples:
    - 'SSL certificate for server "shop.example.com" expired (2025-12-10 08:30:00 +0000 UTC)'

- id: nginx-cert-expires-soon
  severity: warning
  role: cause
  speakers: any
  patterns: 'SSL certificate for server "{host}" is about to expire'
  en:
    title: the TLS certificate of {host} expires soon
    why: nginx warns ten days ahead. cert-manager would have renewed it by now.
    fix: Renew the certificate and update its Secret.
  zh:
    title: '{host} 的 TLS 证书即将过期'
    why: nginx 提前十天发出警告。cert-manager 正常时早已续期。
    fix: 续期证书并更新其 Secret。
  next:
    - kubectl get certificates -A
  samples:
    - 'SSL certificate for server "shop.example.com" is about to expire (2025-12-20 08:30:00 +0000 UTC)'

- id: nginx-cert-other-name
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'SSL certificate "{namespace}/{secret}" does not contain a Common Name or Subject Alternative Name for server "{host}"'
    - 'SSL certificate "{namespace}/{secret}" does not contain a valid SSL certificate for server "{host}"'
  en:
    title: the certificate in the Secret {secret} is not valid for {host}
    why: It was issued for other names, so nginx serves its default certificate instead.
    fix: Have the certificate issued for {host} as well, or name another Secret in the Ingress.
  zh:
    title: Secret {secret} 中的证书不适用于 {host}
    why: 证书是为其他名称签发的，因此 nginx 改用默认证书。
    fix: 重新签发包含 {host} 的证书，或在 Ingress 中引用其他 Secret。
  next:
    - kubectl get certificates -n {namespace}
  samples:
    - 'SSL certificate "shop/web-tls" does not contain a Common Name or Subject Alternative Name for server "www.example.com": x509: certificate is valid for shop.example.com, not www.example.com'

- id: nginx-upstream-unreachable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'upstream timed out (110: Connection timed out) while connecting to upstream'
    - 'upstream timed out (110: Operation timed out) while connecting to upstream'
    - 'connect() failed (113: Host is unreachable) while connecting to upstream'
    - 'connect() failed (113: No route to host) while connecting to upstream'
  en:
    title: 'nginx gets no connection to the pod: visitors get 504 or 502'
    why: A NetworkPolicy or firewall drops the packets, the pod network between the nodes is broken, or the pod is gone.
    fix: Check whether a NetworkPolicy admits the ingress controller, then the network between the two nodes.
  zh:
    title: nginx 无法连接到 Pod，访问者会收到 504 或 502
    why: 数据包被 NetworkPolicy 或防火墙丢弃、节点间的 Pod 网络中断，或 Pod 已不存在。
    fix: 检查 NetworkPolicy 是否允许 Ingress 控制器访问，再检查两个节点之间的网络。
  next:
    - kubectl get networkpolicies -A
    - run: kubectl get pods -A -o wide
      en: on which nodes both pods run
      zh: 两个 Pod 所在的节点
  samples:
    - 'upstream timed out (110: Operation timed out) while connecting to upstream, client: 10.0.0.5, upstream: "http://10.244.1.17:8080/"'
    - 'connect() failed (113: Host is unreachable) while connecting to upstream'

- id: dns-kubernetes-unknown
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'server can''t find kubernetes: NXDOMAIN'
    - 'server can''t find kubernetes.default: NXDOMAIN'
    - 'server can''t find kubernetes.default.svc.cluster.local: NXDOMAIN'
    - 'can''t resolve ''kubernetes'''
    - 'can''t resolve ''kubernetes.default'''
    - 'can''t resolve ''kubernetes.default.svc.cluster.local'''
  en:
    title: DNS does not find `kubernetes`, a Service that every cluster has
    why: nslookup in busybox images after 1.28 looks up short names only as typed, which is no fault of the cluster. Otherwise the pod asks another DNS server, or CoreDNS does not answer.
    fix: Try it with the image busybox:1.28. If that fails too, compare the nameserver in the pod's /etc/resolv.conf with the address of the Service kube-dns, and read the log of CoreDNS.
  zh:
    title: DNS 找不到 `kubernetes`，而每个集群都有该 Service
    why: busybox 1.28 之后的镜像中，nslookup 不会为短名称补全搜索域，这不是集群的故障。否则就是 Pod 使用了其他 DNS 服务器，或 CoreDNS 没有应答。
    fix: 用镜像 busybox:1.28 再试。如果仍然失败，核对 Pod 的 /etc/resolv.conf 中的 nameserver 与 Service kube-dns 的地址，并查看 CoreDNS 的日志。
  next:
    - run: kubectl get pods,svc -n kube-system -l k8s-app=kube-dns -o wide
      en: whether CoreDNS runs, and its address
      zh: CoreDNS 是否在运行，及其地址
  samples:
    - '** server can''t find kubernetes.default: NXDOMAIN'
    - 'nslookup: can''t resolve ''kubernetes.default'''

- id: dns-answers-failure
  severity: warning
  role: generic
  speakers: any
  matches_info: true
  patterns:
    - 'server can''t find {host}: SERVFAIL'
    - 'server can''t find {host}: REFUSED'
    - '{type} IN {host} {protocol} … SERVFAIL qr'
    - '{type} IN {host} {protocol} … REFUSED qr'
  en:
    title: 'DNS cannot find out the address of {host}: a server on the way fails or refuses'
    why: CoreDNS forwards names outside of the cluster, and passes on such an answer. For the name of a Service it means that CoreDNS cannot read from the API server.
    fix: Ask the servers that CoreDNS forwards to from a node. If they fail as well, name others after `forward .` in the Corefile. Otherwise read the log of CoreDNS.
  zh:
    title: DNS 无法查出 {host} 的地址：途中某台服务器出错或拒绝查询
    why: CoreDNS 会转发集群外的名称，并原样返回此类应答。如果是 Service 的名称，说明 CoreDNS 无法从 API 服务器读取数据。
    fix: 在节点上直接查询 CoreDNS 转发到的服务器。如果同样失败，请在 Corefile 的 `forward .` 之后改用其他服务器；否则查看 CoreDNS 的日志。
  next:
    - run: kubectl get configmap coredns -n kube-system -o yaml
      en: where it forwards to
      zh: 它转发到哪里
    - run: kubectl logs -n kube-system -l k8s-app=kube-dns --tail=50
      en: errors of CoreDNS
      zh: CoreDNS 的错误
  samples:
    - '** server can''t find shop.example.com: SERVFAIL'
    - '[INFO] 10.244.1.7:35509 - 60408 "A IN shop.example.com. udp 32 false 512" SERVFAIL qr,rd 32 0.001466945s'

- id: nginx-backend-protocol
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'upstream sent no valid HTTP/1.0 header while reading response header from upstream'
    - 'SSL_do_handshake() failed … wrong version number … while SSL handshaking to upstream'
    - 'Unrecognized SSL message, plaintext connection'
  en:
    title: 'nginx and the pod do not speak the same protocol, so visitors get 502'
    why: nginx sends plain HTTP to a port with TLS or gRPC, or TLS to a plain one.
    fix: Set the annotation nginx.ingress.kubernetes.io/backend-protocol to what the pod speaks (HTTP, HTTPS, GRPC, GRPCS).
  zh:
    title: nginx 与 Pod 使用的协议不一致，访问者会收到 502
    why: nginx 以明文 HTTP 访问了使用 TLS 或 gRPC 的端口，或以 TLS 访问了明文端口。
    fix: 将注解 nginx.ingress.kubernetes.io/backend-protocol 设为 Pod 实际使用的协议（HTTP、HTTPS、GRPC、GRPCS）。
  next:
    - run: kubectl get ingress{all} -o yaml
      en: its annotations
      zh: 其注解
  samples:
    - 'upstream sent no valid HTTP/1.0 header while reading response header from upstream, client: 10.0.0.5'

- id: nginx-proxy-protocol
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'while reading PROXY protocol'
  en:
    title: nginx expects the PROXY protocol, and whoever connects does not speak it
    why: use-proxy-protocol is on, but the load balancer in front does not send the header, or the request comes from inside the cluster.
    fix: Turn the PROXY protocol on at the load balancer, or off in the ConfigMap of the controller.
  zh:
    title: nginx 要求使用 PROXY 协议，而连接方没有使用
    why: 已启用 use-proxy-protocol，但前面的负载均衡器没有发送该头部，或请求来自集群内部。
    fix: 在负载均衡器上启用 PROXY 协议，或在控制器的 ConfigMap 中关闭它。
  next:
    - kubectl get configmaps -A
  samples:
    - 'broken header: "GET / HTTP/1.1" while reading PROXY protocol, client: 10.0.0.5, server: 0.0.0.0:80'

- id: nginx-auth-failed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'auth request unexpected status: {code}'
  en:
    title: the login service behind auth-url answers {code}, so clients get 500
    why: nginx asks it about every request and takes only 2xx, 401 and 403 for an answer.
    fix: Bring that service back, or correct the annotation auth-url.
  zh:
    title: auth-url 指向的登录服务返回 {code}，客户端收到 500
    why: nginx 的每个请求都会询问它，且只接受 2xx、401 和 403。
    fix: 恢复该服务，或修正注解 auth-url。
  next:
    - kubectl describe ingress{all}
  samples:
    - 'auth request unexpected status: 502 while sending to client'

- id: nginx-address-forbidden
  severity: warning
  role: cause
  speakers: any
  patterns: 'access forbidden by rule'
  en:
    title: 'nginx does not admit this client address: 403'
    why: 'An allow list (whitelist-source-range) or a deny rule excludes it. With externalTrafficPolicy: Cluster, nginx sees the address of a node instead of the client.'
    fix: 'If this client may enter, add its address. If it is that of a node, set externalTrafficPolicy: Local at the Service of the controller.'
  zh:
    title: nginx 拒绝了该客户端地址（403）
    why: '允许列表（whitelist-source-range）或 deny 规则不包含该地址。externalTrafficPolicy 为 Cluster 时，nginx 看到的是节点地址，而不是客户端地址。'
    fix: '如果允许该客户端访问，添加其地址。如果是节点地址，在控制器的 Service 上设置 externalTrafficPolicy: Local。'
  samples:
    - 'access forbidden by rule, client: 10.0.0.5, server: shop.example.com'

- id: nginx-path-defined-twice
  severity: warning
  role: cause
  speakers: any
  patterns: 'host "{host}" and path "{path}" is already defined in ingress {ingress}'
  en:
    title: the Ingress {ingress} already serves {host}{path}
    why: nginx admits one Ingress for each pair of host and path.
    fix: Delete the old Ingress if it is no longer needed, or use another host or path.
  zh:
    title: Ingress {ingress} 已占用 {host}{path}
    why: 同一主机名和路径只能由一个 Ingress 提供。
    fix: 若旧的 Ingress 已不需要，请将其删除；否则改用其他主机名或路径。
  next:
    - kubectl get ingress -A
  samples:
    - 'admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: host "shop.example.com" and path "/" is already defined in ingress shop/web-old'

- id: nginx-snippet-forbidden
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{annotation} annotation cannot be used. Snippet directives are disabled by the Ingress administrator'
    - 'annotation group {annotation} contains risky annotation based on ingress configuration'
  en:
    title: the ingress controller does not allow the annotation {annotation}
    why: Snippets put any nginx configuration into the shared controller, so they are off by default.
    fix: Use an annotation made for the purpose. Allow snippets only if everybody who may write an Ingress is trusted.
  zh:
    title: Ingress 控制器不允许使用注解 {annotation}
    why: 代码片段可把任意 nginx 配置写入共用的控制器，因此默认禁用。
    fix: 改用专门的注解。只有当所有能编写 Ingress 的人都可信时，才允许代码片段。
  next:
    - run: kubectl get configmaps -A
      en: the controller's settings are in one of them
      zh: 其中之一保存控制器的设置
  samples:
    - 'nginx.ingress.kubernetes.io/configuration-snippet annotation cannot be used. Snippet directives are disabled by the Ingress administrator'
    - 'annotation group ConfigurationSnippet contains risky annotation based on ingress configuration'

- id: nginx-annotation-refused
  severity: critical
  role: wrapper
  speakers: any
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
    title: 'nginx leaves out the Ingress or a part of it: {reason}'
    why: An annotation or an object that it names is missing or not valid. Clients get 503 or 404 there.
    fix: Correct the annotation, or create what it names.
  zh:
    title: nginx 忽略了该 Ingress 或其中一部分：{reason}
    why: 某个注解或其引用的对象缺失或无效，客户端在此处会收到 503 或 404。
    fix: 修正该注解，或创建它所引用的对象。
  next:
    - kubectl describe ingress{all}
  samples:
    - '"error reading Ingress annotation" err="unexpected error reading secret shop/auth: no object matching key \"shop/auth\" in local store" name="BasicDigestAuth" ingress="shop/web"'

- id: nginx-path-type
  severity: warning
  role: cause
  speakers: any
  patterns: 'path {path} cannot be used with pathType {type}'
  en:
    title: the path {path} needs the pathType ImplementationSpecific
    why: Prefix and Exact take plain paths only; this one has characters of a regular expression.
    fix: Set pathType to ImplementationSpecific, or write a plain path.
  zh:
    title: 路径 {path} 需要将 pathType 设为 ImplementationSpecific
    why: Prefix 和 Exact 只接受普通路径，而该路径含有正则表达式字符。
    fix: 将 pathType 设为 ImplementationSpecific，或改用普通路径。
  next:
    - kubectl get ingress -A
  samples:
    - 'ingress contains invalid paths: path /shop(/|$)(.*) cannot be used with pathType Prefix'

- id: nginx-check-killed
  severity: critical
  role: cause
  speakers: any
  patterns: 'validate.nginx.ingress.kubernetes.io" denied the request: … Error: signal: killed'
  en:
    title: 'the Ingress itself may be right: its check was killed for lack of memory'
    why: The controller tests the whole configuration with a second nginx, and its memory limit is too low for both.
    fix: Raise the memory limit of the ingress-nginx controller, then apply the Ingress again.
  zh:
    title: Ingress 本身可能没有问题：检查过程因内存不足而被杀死
    why: 控制器用另一个 nginx 进程测试整份配置，而其内存限制不足以同时运行两者。
    fix: 提高 ingress-nginx 控制器的内存限制，然后重新应用该 Ingress。
  next:
    - kubectl get pods -A -l app.kubernetes.io/name=ingress-nginx -o wide
  samples:
    - 'admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: ------------------------------------------------------------------------------- Error: signal: killed'

- id: nginx-host-taken
  severity: critical
  role: cause
  speakers: any
  patterns: 'All hosts are taken by other resources'
  en:
    title: another Ingress or VirtualServer already has this host, so this one is not served
    why: F5's NGINX controller gives a host to one object only. cert-manager's own Ingress for the domain check meets this, too.
    fix: Put the paths into one Ingress, or mark them as mergeable. For cert-manager set `acme.cert-manager.io/http01-edit-in-place` to "true".
  zh:
    title: 该主机名已被另一个 Ingress 或 VirtualServer 占用，当前对象不生效
    why: F5 的 NGINX 控制器只允许一个对象使用某个主机名。cert-manager 用于域名验证的 Ingress 也会遇到这种情况。
    fix: 将路径合并到一个 Ingress 中，或将它们标记为可合并（mergeable）。对于 cert-manager，将 `acme.cert-manager.io/http01-edit-in-place` 设为 "true"。
  next:
    - kubectl get ingress -A
  samples:
    - 'All hosts are taken by other resources'

- id: nginx-config-invalid
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Unexpected failure reloading the backend'
    - 'exit status 1 … nginx: [emerg] {reason...}'
    - 'nginx: [emerg] {reason...} in /tmp/nginx'
    - '[emerg] {process}: {reason...} in /tmp/nginx'
    - '{process}#{number}: {reason...} in /tmp/nginx'
  unless: ['[warn]', 'is obsolete', 'is deprecated', 'ignored in', 'duplicate MIME type', 'protocol options redefined']
  en:
    title: 'nginx cannot load its new configuration: {reason|see the controller''s log}'
    why: The usual cause is a wrong annotation. An Ingress refused by the admission webhook changes nothing. Otherwise the controller keeps the last good configuration, and no later change of any Ingress takes effect.
    fix: Undo the last change of an annotation, a snippet or the controller's ConfigMap.
  zh:
    title: nginx 无法加载新配置：{reason|见控制器的日志}
    why: 常见原因是某个注解有误。如果准入 Webhook 拒绝了该 Ingress，则没有任何改动。否则控制器继续使用上一份有效配置，此后任何 Ingress 的更改都不会生效。
    fix: 撤销最近对注解、代码片段或控制器 ConfigMap 的更改。
  next:
    - kubectl get ingress -A
  samples:
    - 'nginx: [emerg] unknown directive "more_set_header" in /tmp/nginx/nginx-cfg1234:812'
    - 'Unexpected failure reloading the backend:'

- id: nginx-class-ignored
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Ignoring ingress because of error while validating ingress class'
    - 'ingress does not contain a valid IngressClass'
  en:
    title: 'harmless: this controller leaves an Ingress of another class alone'
    why: It matters only if this controller should serve it.
    fix: Nothing to do. If it should be served here, set spec.ingressClassName.
  zh:
    title: 无害：该控制器忽略其他类的 Ingress
    why: 只有应由此控制器处理时才需要关注。
    fix: 无需处理。如应由此控制器处理，请设置 spec.ingressClassName。
  next:
    - kubectl get ingress,ingressclass -A
  samples:
    - '"Ignoring ingress because of error while validating ingress class" ingress="shop/web" error="ingress does not contain a valid IngressClass"'

- id: nginx-canary-alone
  severity: critical
  role: cause
  speakers: any
  patterns: 'cannot merge alternative backend {backend} into hostname {host} that does not exist'
  en:
    title: the canary Ingress has no main Ingress for {host}, so it gets no traffic
    why: ingress-nginx adds a canary only to an Ingress with the same host and path that is none itself.
    fix: Create that Ingress, or remove the annotation `nginx.ingress.kubernetes.io/canary`.
  zh:
    title: 金丝雀 Ingress 没有与 {host} 对应的主 Ingress，因此收不到流量
    why: ingress-nginx 只会把金丝雀加到主机名和路径相同的普通 Ingress 上。
    fix: 创建该 Ingress，或删除注解 `nginx.ingress.kubernetes.io/canary`。
  next:
    - kubectl get ingress -A
  samples:
    - 'cannot merge alternative backend shop-tea-80 into hostname shop.example.com that does not exist'

- id: nginx-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Configuration changes detected, backend reload required'
    - 'Backend successfully reloaded'
    - 'Dynamic reconfiguration failed (retrying'
    - 'successfully validated configuration, accepting'
  samples:
    - '"Configuration changes detected, backend reload required"'

# Traefik, Kong, Contour, HAProxy

- id: traefik-no-endpoints
  severity: critical
  role: state
  speakers: any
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
  en:
    title: the ingress controller finds no ready pod behind the Service
    why: Its selector matches no pod, or the pods do not start or fail their readiness probe.
    fix: Compare the selector with the labels of the pods, then look at pods that are not ready.
  zh:
    title: Ingress 控制器在 Service 后面找不到就绪的 Pod
    why: 其选择算符没有匹配任何 Pod，或者 Pod 未能启动或就绪探针失败。
    fix: 核对选择算符与 Pod 的标签，再检查未就绪的 Pod。
  next:
    - kubectl get endpointslices -A
  samples:
    - 'Skipping service: no endpoints found'
    - 'subset not found for shop/web'

- id: traefik-middleware-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'middleware "{middleware}" does not exist'
    - 'invalid middleware "{middleware}" configuration'
  en:
    title: the middleware {middleware} does not exist, so the route is off
    why: On an Ingress the name needs the namespace and @kubernetescrd, as in shop-auth@kubernetescrd.
    fix: Create the Middleware, or correct its name in the route.
  zh:
    title: 中间件 {middleware} 不存在，路由未生效
    why: 在 Ingress 上，名称须带命名空间和 @kubernetescrd，例如 shop-auth@kubernetescrd。
    fix: 创建该 Middleware，或修正路由中的名称。
  next:
    - kubectl get middlewares.traefik.io -A
  samples:
    - 'middleware "shop-auth@kubernetescrd" does not exist'

- id: traefik-service-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'the service "{backend}@{provider}" does not exist'
    - 'the service "{backend}@{provider}" does not have any type defined'
  en:
    title: the route leads to {backend}, which Traefik does not know
    why: A name from another provider needs its ending, such as @file or @kubernetescrd.
    fix: Define the service, or correct its name in the route.
  zh:
    title: 路由指向 Traefik 不认识的 {backend}
    why: 引用其他提供者的名称需要后缀，例如 @file 或 @kubernetescrd。
    fix: 定义该服务，或修正路由中的名称。
  next:
    - kubectl get traefikservices.traefik.io,services -A
  samples:
    - 'the service "shop-backend@file" does not exist'

- id: traefik-other-namespace
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{what} not in the parent resource namespace {namespace}'
    - '{what} is not in the IngressRoute namespace {namespace}'
  en:
    title: Traefik does not use objects of other namespaces for a route
    why: The route names something outside its own namespace {namespace}, which is off by default.
    fix: Put both into one namespace, or turn on allowCrossNamespace of the provider if all tenants are trusted.
  zh:
    title: Traefik 不允许路由使用其他命名空间的对象
    why: 路由引用了命名空间 {namespace} 之外的对象，默认不允许。
    fix: 把两者放在同一命名空间；若所有租户都可信，也可启用 allowCrossNamespace。
  next:
    - kubectl get ingressroutes.traefik.io -A
  samples:
    - 'service default/web not in the parent resource namespace shop'

- id: traefik-service-port
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cannot create service … service port not found'
    - 'service port not found: {port}'
    - 'TCP Port {port} not found on service'
    - 'Failed build model due to … unable to find port {port} on service {service}'
    - 'Translation failed: invalid ingress spec: could not find port "{port}" in service "{service}"'
    - 'service "{service}" does not have a port named "{port}"'
  en:
    title: the Service has no such port {port|as the route names}
    why: The route names a port number or name that the Service does not define.
    fix: Use a port of the Service, not one of the container.
  zh:
    title: Service 没有端口 {port|（路由所引用的端口）}
    why: 路由引用的端口号或端口名在 Service 中没有定义。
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
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Unable to obtain ACME certificate for domain'
    - 'Error renewing ACME certificate'
  unless: [urn:ietf]
  en:
    title: Traefik got no certificate from Let's Encrypt
    why: Mostly port 80 or 443 is not reachable from the internet, or the DNS record leads elsewhere.
    fix: Make the domain lead to Traefik. The end of the message has the reason.
  zh:
    title: Traefik 未能从 Let's Encrypt 获得证书
    why: 多半是 80 或 443 端口无法从互联网访问，或 DNS 记录指向别处。
    fix: 让域名指向 Traefik。消息末尾有具体原因。
  next:
    - kubectl get services -A
  samples:
    - 'Unable to obtain ACME certificate for domains error="unable to generate a certificate for the domains [shop.example.com]"'

- id: traefik-name-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - "EntryPoint doesn't exist"
    - 'Router uses a nonexistent certificate resolver'
  en:
    title: the route names an entry point or certificate resolver that Traefik does not have
    why: Both are defined when Traefik starts (its arguments or Helm values), not by objects in the cluster.
    fix: Correct the name in the route, or define it and restart Traefik.
  zh:
    title: 路由引用了 Traefik 中不存在的入口点或证书解析器
    why: 两者都在 Traefik 启动时定义（启动参数或 Helm values），而不是由集群中的对象定义。
    fix: 更正路由中的名称，或补充定义后重启 Traefik。
  samples:
    - "ERR EntryPoint doesn't exist entryPointName=web-secure routerName=shop-web@kubernetescrd"

- id: traefik-rule-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error while adding rule {matcher}: unexpected number of parameters; {reason...}'
    - 'error while parsing rule {rule...}: {reason...}'
  en:
    title: Traefik does not accept the rule of a route, so the route is off
    why: Since Traefik 3, Host, Path and PathPrefix take one value each.
    fix: Join several with ||, as in Host(`a.example`) || Host(`b.example`), or set ruleSyntax to v2.
  zh:
    title: Traefik 不接受路由的规则，路由未生效
    why: 从 Traefik 3 起，Host、Path 和 PathPrefix 各只接受一个值。
    fix: 用 || 连接多个条件，例如 Host(`a.example`) || Host(`b.example`)，或将 ruleSyntax 设为 v2。
  next:
    - kubectl get ingressroutes.traefik.io -A -o yaml
  samples:
    - 'error while adding rule Host: unexpected number of parameters; got 2, expected one of [1]'

- id: traefik-acme-file
  severity: critical
  role: cause
  speakers: any
  patterns: 'permissions {mode} for {file} are too open, please use 600'
  en:
    title: 'Traefik requests no certificates: others may read its file {file}'
    why: A volume with fsGroup often widens its permissions.
    fix: Set the mode to 600, with an init container if the volume resets it, and restart Traefik.
  zh:
    title: Traefik 不申请证书：其他用户可以读取文件 {file}
    why: 使用 fsGroup 的卷常会放宽其权限。
    fix: 将权限设为 600（如果卷会重置权限，使用 Init 容器），并重启 Traefik。
  samples:
    - 'unable to get ACME account: permissions 660 for /data/acme.json are too open, please use 600'

- id: ingress-external-name
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'externalName services not allowed: {namespace}/{service}'
    - 'Service "{namespace}/{service}" of type ExternalName not allowed due to Ingress configuration'
  en:
    title: the ingress controller does not serve {service}, because it is of type ExternalName
    why: Such a Service leads out of the cluster, which the controller's configuration forbids.
    fix: Allow ExternalName in the controller's configuration, if everybody who may create Services is trusted.
  zh:
    title: Ingress 控制器不代理 {service}，因为其类型为 ExternalName
    why: 此类 Service 指向集群外部，控制器的配置禁止这样做。
    fix: 如果信任所有可以创建 Service 的人，在控制器配置中允许 ExternalName。
  samples:
    - 'externalName services not allowed: shop/api'

- id: haproxy-backend-missing
  severity: warning
  role: cause
  speakers: any
  superseded_by: ingress-service-missing
  patterns:
    - 'unable to find required default_backend: ''{backend}'''
    - 'unable to find required use_backend: ''{backend}'''
  en:
    title: 'HAProxy refuses its new configuration: there is no backend {backend}'
    why: Mostly an Ingress names a Service or port that does not exist.
    fix: Correct that Ingress, or define the backend in haproxy.cfg.
  zh:
    title: HAProxy 拒绝新配置：没有名为 {backend} 的后端
    why: 多半是某个 Ingress 引用了不存在的 Service 或端口。
    fix: 修正该 Ingress，或在 haproxy.cfg 中定义该后端。
  next:
    - kubectl get ingress,services -A
  samples:
    - '[ALERT] 080/140512 (88) : Proxy ''front'': unable to find required default_backend: ''shop-web-80''.'

- id: kong-no-route
  severity: critical
  role: cause
  speakers: any
  patterns: 'no Route matched with those values'
  en:
    title: 'Kong has no route for this host and path: 404'
    why: No Ingress or HTTPRoute of Kong's class fits the request, or Kong did not accept its latest configuration.
    fix: Compare host and path with the Ingress, and check that its ingressClassName is that of Kong.
  zh:
    title: Kong 没有与该主机名和路径匹配的路由（404）
    why: Kong 所属类的 Ingress 或 HTTPRoute 都不匹配该请求，或者 Kong 未接受最新配置。
    fix: 核对 Ingress 的主机名和路径，并确认 ingressClassName 是 Kong 的类。
  next:
    - kubectl get ingress -A
  samples:
    - '{"message":"no Route matched with those values"}'

- id: kong-object-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'KongConfigurationApplyFailed … "message": "{reason...}", "error"'
    - 'KongConfigurationTranslationFailed … "message": "{reason...}", "error"'
    - 'failed to resolve Kubernetes Service for backend: {reason...}'
    - 'failed to get backend for ingress path "{path}": {reason...}'
    - 'uniqueness violation: {reason...}'
    - 'failed posting new config to /config: {reason...}'
  unless: 'making HTTP request'
  en:
    title: 'Kong cannot use an object: {reason}'
    why: Until it is corrected, Kong may keep its last good configuration, so other changes do not take effect either.
    fix: Correct the object.
  zh:
    title: Kong 无法使用某个对象：{reason}
    why: 在修正之前，Kong 可能沿用上一个有效配置，其他更改也不会生效。
    fix: 修正该对象。
  samples:
    - '{"kind": "KongConsumer", "reason": "KongConfigurationApplyFailed", "message": "invalid consumer:: uniqueness violation", "error": "object failed to apply"}'

- id: apisix-no-etcd
  severity: critical
  role: cause
  speakers: any
  patterns: 'has no healthy etcd endpoint available'
  en:
    title: APISIX does not reach its etcd
    why: It keeps its routes there, so new ones do not take effect.
    fix: Bring the etcd pods of APISIX back. If they run, check their address in the configuration of APISIX.
  zh:
    title: APISIX 无法连接其 etcd
    why: 路由保存在 etcd 中，因此新路由不会生效。
    fix: 恢复 APISIX 的 etcd Pod。如果它们正常运行，请检查 APISIX 配置中的地址。
  next:
    - kubectl get pods -A -l app.kubernetes.io/name=etcd
  samples:
    - 'failed to list routes: unexpected status code 503; error message: {"error_msg":"has no healthy etcd endpoint available"}'

- id: contour-reference-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Spec.Routes unresolved service reference: {reason...}'
    - 'Spec.VirtualHost.TLS Secret "{secret}" is invalid: {reason...}'
  en:
    title: 'the HTTPProxy names something that cannot be used: {reason}'
    why: Contour serves no route whose Service or TLS Secret is missing or invalid.
    fix: Create the object, or correct its name or port in the HTTPProxy.
  zh:
    title: HTTPProxy 引用的对象不可用：{reason}
    why: 如果 Service 或 TLS Secret 缺失或无效，Contour 不会启用该路由。
    fix: 创建该对象，或在 HTTPProxy 中修正名称或端口。
  next:
    - kubectl get httpproxies -A
  samples:
    - 'Spec.Routes unresolved service reference: service "shop/web" not found'
    - 'Spec.VirtualHost.TLS Secret "web-tls" is invalid: Secret not found'

- id: contour-host-twice
  severity: critical
  role: cause
  speakers: any
  patterns: 'fqdn "{host}" is used in multiple HTTPProxies: {proxies...}'
  en:
    title: 'several HTTPProxies claim {host}, so Contour serves none of them: {proxies}'
    why: Only one HTTPProxy may name a host in virtualhost.fqdn.
    fix: Keep one as the root, and include the others from it without a virtualhost.
  zh:
    title: 多个 HTTPProxy 使用了 {host}，Contour 不会启用其中任何一个：{proxies}
    why: 一个主机名只能出现在一个 HTTPProxy 的 virtualhost.fqdn 中。
    fix: 保留一个作为根，其他的去掉 virtualhost，并通过 includes 引入。
  next:
    - kubectl get httpproxies -A
  samples:
    - 'fqdn "shop.example.com" is used in multiple HTTPProxies: shop/tea, shop/web'

- id: contour-proxy-orphaned
  severity: warning
  role: cause
  speakers: any
  patterns: 'this HTTPProxy is not part of a delegation chain from a root HTTPProxy'
  en:
    title: the HTTPProxy has no host and no other includes it, so it gets no requests
    why: Contour starts at HTTPProxies with a virtualhost and follows their includes.
    fix: Give it a virtualhost, or name it under includes of the one that has the host.
  zh:
    title: 该 HTTPProxy 没有主机名，也没有被其他对象引入，因此收不到请求
    why: Contour 从带有 virtualhost 的 HTTPProxy 开始，沿 includes 查找。
    fix: 为它设置 virtualhost，或在拥有该主机名的 HTTPProxy 的 includes 中引用它。
  next:
    - kubectl get httpproxies -A
  samples:
    - 'this HTTPProxy is not part of a delegation chain from a root HTTPProxy'

# Envoy: Istio, Envoy Gateway, Contour, Cilium

- id: envoy-no-route
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'NR route_not_found'
    - 'NR filter_chain_not_found'
  en:
    title: 'Envoy has no route for this host, port or path: 404'
    why: No VirtualService, HTTPRoute or Service that the mesh knows fits the request.
    fix: Compare the host of the request with hosts and gateways of the VirtualService. A Service port needs the right name or appProtocol.
  zh:
    title: Envoy 没有与该主机名、端口或路径匹配的路由（404）
    why: 网格中没有与该请求匹配的 VirtualService、HTTPRoute 或 Service。
    fix: 将请求的主机名与 VirtualService 的 hosts 和 gateways 核对。Service 端口需要正确的名称或 appProtocol。
  next:
    - kubectl get virtualservices,httproutes -A
  samples:
    - '"GET / HTTP/1.1" 404 NR route_not_found - "-" 0 0 0 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-no-cluster
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'NC cluster_not_found'
    - '503 NC'
  en:
    title: 'clients get 503: the route leads to a Service or subset that Envoy does not know'
    why: In Istio, the VirtualService names a subset that no DestinationRule defines, or a host that does not exist.
    fix: Define the subset in a DestinationRule for the same host, or correct the destination.
  zh:
    title: 客户端收到 503：路由指向 Envoy 不认识的 Service 或子集
    why: 在 Istio 中，VirtualService 引用了没有 DestinationRule 定义的子集，或不存在的主机。
    fix: 在同一主机的 DestinationRule 中定义该子集，或修正目标。
  next:
    - kubectl get virtualservices,destinationrules -A
  samples:
    - '"GET / HTTP/1.1" 503 NC cluster_not_found - "-" 0 0 0 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-authorization-refused
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '403 UAEX'
    - '401 UAEX'
  en:
    title: the external authorization service refuses the request
    why: Envoy asks it (ext_authz) before it passes the request on. The program behind never saw it.
    fix: If the caller may do this, look at the log of the authorization service.
  zh:
    title: 外部授权服务拒绝了该请求
    why: Envoy 转发请求前会先询问该服务（ext_authz），后面的程序没有收到请求。
    fix: 如果应允许该调用方，请查看授权服务的日志。
  samples:
    - '"GET / HTTP/1.1" 403 UAEX ext_authz_denied - "-" 0 0 2 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-rate-limited
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'RL request_rate_limited'
    - '429 RL'
  en:
    title: 'clients get 429: a rate limit of Envoy is reached'
    why: More requests came in than the rate limit service allows in this time.
    fix: If they are legitimate, raise the limit.
  zh:
    title: 客户端收到 429：已达到 Envoy 的速率限制
    why: 该时段内的请求数超过了速率限制服务允许的数量。
    fix: 如果请求正当，请提高限制。
  samples:
    - '"GET / HTTP/1.1" 429 RL request_rate_limited - "-" 0 18 2 - "10.0.0.5" "curl/8.5.0"'

- id: envoy-upstream-closed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'upstream_reset_before_response_started{{connection_termination'
    - 'upstream_reset_before_response_started{{remote_reset'
    - 'upstream_reset_after_response_started'
    - '503 UC'
    - '503 UR'
  en:
    title: the program behind Envoy closed the connection before its answer was complete
    why: It crashed or was restarted, or it closes idle connections sooner than Envoy does.
    fix: Look for restarts of its pods at that time. If there are none, let it keep idle connections longer, or set a shorter idleTimeout in the DestinationRule.
  zh:
    title: Envoy 后面的程序在应答完成前关闭了连接
    why: 程序崩溃或重启，或者它比 Envoy 更早关闭空闲连接。
    fix: 查看当时其 Pod 是否重启。如果没有，让程序更久地保持空闲连接，或在 DestinationRule 中设置更短的 idleTimeout。
  next:
    - run: kubectl get pods{all}
      en: whether pods were restarted
      zh: Pod 是否重启过
  samples:
    - '"GET /list HTTP/1.1" 503 UC upstream_reset_before_response_started{connection_termination} - "-" 0 95 1 - "10.0.0.5"'
    - '"GET /list HTTP/1.1" 503 UR upstream_reset_before_response_started{remote_reset} - "-" 0 95 1 -'

- id: envoy-upstream-unreachable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'upstream_reset_before_response_started{{connection_failure'
    - 'upstream_reset_before_response_started{{remote_connection_failure'
    - 'upstream_reset_before_response_started{{local_connection_failure'
    - 'upstream_reset_before_response_started{{connection_timeout'
    - 'upstream_reset_before_response_started{{immediate_connect_error'
    - '503 UF'
  en:
    title: 'clients get 503: Envoy cannot connect to the backend'
    why: The Service may name a port that is not open, a NetworkPolicy or firewall may drop the connection, or only one side may use TLS.
    fix: Compare the targetPort of the Service with the port on which the program listens; it must not listen on 127.0.0.1 only.
  zh:
    title: 客户端收到 503：Envoy 无法连接到程序
    why: 可能是 Service 指定的端口未打开，连接被 NetworkPolicy 或防火墙丢弃，或只有一端使用 TLS。
    fix: 核对 Service 的 targetPort 与程序监听的端口；程序不能只监听 127.0.0.1。
  next:
    - run: kubectl get endpoints{all}
      en: the addresses and ports behind each Service
      zh: 各 Service 后面的地址和端口
  samples:
    - '"GET / HTTP/1.1" 503 UF upstream_reset_before_response_started{remote_connection_failure,delayed_connect_error:_111} - "delayed_connect_error:_111" 0 145 2'
    - '"response_flags":"UF,URX","response_code_details":"upstream_reset_before_response_started{connection_failure}"'

- id: envoy-timeout
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'UT response_timeout'
    - 'upstream_response_timeout'
    - 'upstream_per_try_timeout'
    - 'upstream_max_stream_duration_reached'
    - '504 UT'
  en:
    title: the program did not answer Envoy in time, so clients get an error
    why: The timeout of the route was over, or that of one try.
    fix: Find out why it is slow. If it needs that long, raise the timeout of the route in the VirtualService or HTTPRoute.
  zh:
    title: 程序未及时应答 Envoy，客户端收到错误
    why: 已超过路由或单次尝试的超时时间。
    fix: 查明程序缓慢的原因。如确需更长时间，请在 VirtualService 或 HTTPRoute 中调大该路由的超时。
  next:
    - kubectl get virtualservices,httproutes -A
  samples:
    - '"GET /report HTTP/1.1" 504 UT response_timeout - "-" 0 24 15000 - "-"'

- id: envoy-overflow
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'upstream_reset_before_response_started{{overflow'
    - 'UO upstream_overflow'
    - 'reset reason: overflow'
    - '503 UO'
  en:
    title: 'clients get 503: more requests at once than the mesh lets through to the program'
    why: A limit of connectionPool in a DestinationRule is reached.
    fix: Raise maxConnections, http1MaxPendingRequests or http2MaxRequests there, or run more pods.
  zh:
    title: 客户端收到 503：同时到达的请求超过服务网格对该程序的限制
    why: 已达到 DestinationRule 中 connectionPool 的某个上限。
    fix: 调大其中的 maxConnections、http1MaxPendingRequests 或 http2MaxRequests，或增加 Pod。
  next:
    - kubectl get destinationrules -A
  samples:
    - '"GET / HTTP/1.1" 503 UO upstream_reset_before_response_started{overflow} - "-" 0 81 0 - "-"'

- id: envoy-protocol-differs
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'upstream_reset_before_response_started{{protocol_error'
    - 'reset reason: protocol error'
    - '502 UPE'
    - 'DPE http1.codec_error'
    - 'DPE http2.'
    - 'upstream connect error or disconnect/reset before headers. reset reason: protocol error'
  en:
    title: one side does not speak the kind of HTTP that Envoy expects on this port
    why: Envoy takes the protocol from the name or appProtocol of the Service port.
    fix: 'Name the port for what the program speaks: http, http2, grpc, https or tcp.'
  zh:
    title: 连接的一方使用的 HTTP 协议与 Envoy 对该端口的预期不符
    why: Envoy 根据 Service 端口的名称或 appProtocol 判断协议。
    fix: 按程序实际使用的协议命名端口：http、http2、grpc、https 或 tcp。
  next:
    - run: kubectl get services{all} -o wide
      en: the ports of the Services
      zh: 各 Service 的端口
  samples:
    - '"POST /rpc HTTP/2" 502 UPE upstream_reset_before_response_started{protocol_error} - "-" 5 87 3 - "-"'

- id: envoy-client-left
  severity: info
  role: cause
  speakers: any
  patterns: 'downstream_remote_disconnect'
  en:
    title: the client closed the connection before it had the answer
    why: Often its own timeout is shorter than the program needs.
    fix: If the requests are slow, look at the program, else there is nothing to do.
  zh:
    title: 客户端在收到应答前关闭了连接
    why: 多半是客户端的超时短于程序所需的时间。
    fix: 如果请求很慢，请检查程序；否则无需处理。
  samples:
    - '"GET /export HTTP/1.1" 0 DC downstream_remote_disconnect - "-" 0 0 4999 - "10.0.0.5"'

- id: envoy-program-answered
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - '500 - via_upstream'
    - '502 - via_upstream'
    - '503 - via_upstream'
    - '504 - via_upstream'
  en:
    title: the server error comes from the program itself
    why: Envoy only passed it on (via_upstream).
    fix: Look at the log of the program at that time.
  zh:
    title: 服务器错误来自程序本身
    why: Envoy 只是转发（via_upstream）。
    fix: 查看程序当时的日志。
  samples:
    - '"GET /cart HTTP/1.1" 503 - via_upstream - "-" 0 19 4 3 "-" "curl/8.5.0"'

- id: envoy-tls-failed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'upstream connect error or disconnect/reset before headers. retried and the latest reset reason: remote connection failure, transport failure reason: TLS_error'
    - 'upstream connect error or disconnect/reset before headers. reset reason: remote connection failure, transport failure reason: TLS_error'
    - 'upstream connect error or disconnect/reset before headers. reset reason: connection failure, transport failure reason: TLS error'
    - 'transport failure reason: TLS_error'
    - 'transport failure reason: TLS error'
    - 'upstream_reset_before_response_started{{connection_failure … TLS_error'
    - 'upstream_reset_before_response_started{{remote_connection_failure … TLS_error'
    - 'OPENSSL_internal:WRONG_VERSION_NUMBER'
  en:
    title: one side of the connection speaks TLS, the other does not or refuses the certificate
    why: In a mesh, mostly a DestinationRule turns mTLS off or on against the PeerAuthentication, or one of the pods has no sidecar.
    fix: Let the tls mode of the DestinationRule fit the PeerAuthentication, and check that both pods have the sidecar.
  zh:
    title: 连接的一端使用 TLS，另一端未使用或拒绝其证书
    why: 在服务网格中，多半是 DestinationRule 与 PeerAuthentication 的 mTLS 设置不一致，或其中一个 Pod 没有 Sidecar。
    fix: 使 DestinationRule 的 tls 模式与 PeerAuthentication 一致，并确认两个 Pod 都有 Sidecar。
  next:
    - kubectl get destinationrules,peerauthentications -A
  samples:
    - 'upstream connect error or disconnect/reset before headers. retried and the latest reset reason: remote connection failure, transport failure reason: TLS_error:|268435703:SSL routines:OPENSSL_internal:WRONG_VERSION_NUMBER'
    - '"GET / HTTP/1.1" 503 UF upstream_reset_before_response_started{connection_failure,TLS_error:_268435703:SSL_routines:OPENSSL_internal:WRONG_VERSION_NUMBER} - "TLS_error:_268435703:SSL_routines:OPENSSL_internal:WRONG_VERSION_NUMBER" 0 91'

- id: envoy-no-certificate
  severity: critical
  role: cause
  speakers: any
  superseded_by: gateway-certificate-missing
  patterns: 'Secret is not supplied by SDS'
  en:
    title: 'clients are refused: Envoy has no certificate for this connection'
    why: For a gateway, the Secret in credentialName is missing in the gateway's namespace; for a sidecar, istiod does not answer.
    fix: Create the Secret in that namespace, or look at the log of istiod.
  zh:
    title: 客户端被拒绝：Envoy 没有拿到该连接所需的证书
    why: 对于网关，credentialName 所指的 Secret 不在网关的命名空间中；对于 sidecar，则是 istiod 没有应答。
    fix: 在该命名空间中创建 Secret，或查看 istiod 的日志。
  next:
    - kubectl get secrets{all}
  samples:
    - '"GET /status HTTP/1.1" 503 UF,URX "-" "TLS error: Secret is not supplied by SDS" 0 91 67'

# Gateway API

- id: gateway-no-controller
  severity: critical
  role: state
  speakers: any
  patterns: 'Waiting for controller'
  unless: [controller to, controller-manager, controller manager, controllers, controller pod]
  event_reasons: [Pending]
  en:
    title: no gateway controller has taken this object yet
    why: The controller that its class names is not installed, not running, or runs without the Gateway API turned on.
    fix: Compare controllerName of the GatewayClass with the controllers in the cluster.
  zh:
    title: 还没有网关控制器接管该对象
    why: 其类指定的控制器未安装、未运行，或没有启用 Gateway API。
    fix: 核对 GatewayClass 的 controllerName 与集群中的控制器。
  next:
    - kubectl get gatewayclasses,gateways.gateway.networking.k8s.io -A
  samples:
    - 'Waiting for controller'

- id: gateway-proxy-not-running
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'Envoy replicas unavailable'
    - 'Deployment replicas unavailable'
    - 'envoy deployment {deployment} is not available yet'
  en:
    title: no Envoy pod of the gateway is ready, so it serves nothing
    why: The controller has accepted the gateway and made a Deployment for it, whose pods do not start.
    fix: Look at these pods. They usually run in the namespace of the controller, such as envoy-gateway-system.
  zh:
    title: 网关的 Envoy Pod 均未就绪，因此没有提供服务
    why: 控制器已接受该网关并为其创建了 Deployment，但其中的 Pod 没有启动。
    fix: 检查这些 Pod。它们通常运行在控制器的命名空间中，例如 envoy-gateway-system。
  next:
    - run: kubectl get pods -A -l app.kubernetes.io/managed-by=envoy-gateway -o wide
      en: the pods of all gateways
      zh: 所有网关的 Pod
  samples:
    - 'Envoy replicas unavailable'

- id: gateway-no-address
  severity: warning
  role: state
  speakers: any
  patterns: 'No addresses have been assigned to the Gateway'
  en:
    title: the gateway has no address yet
    why: Outside of clouds, nothing hands out addresses unless MetalLB or the like is installed.
    fix: Install a load balancer such as MetalLB, or let the gateway's Service be a NodePort.
  zh:
    title: 网关还没有地址
    why: 在云平台之外，只有安装了 MetalLB 等组件才会分配地址。
    fix: 安装 MetalLB 等负载均衡器，或将网关的 Service 改为 NodePort 类型。
  next:
    - kubectl get services -A
  samples:
    - 'No addresses have been assigned to the Gateway'

- id: gateway-backend-missing
  severity: critical
  role: cause
  speakers: any
  superseded_by: ingress-backend-missing
  patterns:
    - 'Failed to process route rule … service {namespace}/{service} not found'
    - 'backend({service}) not found'
    - 'Object requested backendRef to target, but it does not exist'
    - 'backendRefs[{index}].name: Not found: "{service}"'
  event_reasons: [BackendNotFound, ResolvedRefs]
  en:
    title: 'the route leads to a Service that does not exist: {service|see its backendRefs}'
    why: Requests on this route get 500.
    fix: Create the Service, or correct backendRefs.
  zh:
    title: '路由指向的 Service 不存在：{service|见 backendRefs}'
    why: 该路由上的请求会得到 500。
    fix: 创建该 Service，或修正 backendRefs。
  next:
    - kubectl get services{all}
  samples:
    - 'backend(web.shop.svc.cluster.local) not found'
    - 'Failed to process route rule 0 backendRef 0: service shop/web not found'
    - 'Object requested backendRef to target, but it does not exist, skipping...'
    - 'spec.rules[0].backendRefs[0].name: Not found: "menu"'

- id: gateway-route-failed
  severity: critical
  role: wrapper
  speakers: any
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
    title: 'the gateway leaves out a part of the route: {reason}'
    why: Clients get 500 or 404 there until it is corrected.
    fix: Create the object that is missing, or correct the route or the policy that names it.
  zh:
    title: 网关忽略了路由的一部分：{reason}
    why: 在修正之前，客户端访问此处会收到 500 或 404。
    fix: 创建缺失的对象，或修正引用它的路由或策略。
  next:
    - kubectl get httproutes,ingresses -A
  samples:
    - 'Failed to process route rule 0 backendRef 0: failed to locate TLS secret for client auth: gw-system/client-auth specified in EnvoyProxy gw-system/main.'
    - 'Cannot load HTTPBackendRef shop/web: getting service: service not found'

- id: gateway-reference-not-permitted
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'not permitted by any ReferenceGrant'
    - '(missing a ReferenceGrant?)'
    - 'RefNotPermitted'
  en:
    title: a ReferenceGrant is missing for an object in another namespace
    why: The namespace of the Service or Secret has to allow its use by routes or gateways elsewhere.
    fix: Create a ReferenceGrant in the namespace of the Service or Secret, for exactly this kind and namespace.
  zh:
    title: 引用其他命名空间的对象，但缺少 ReferenceGrant
    why: Service 或 Secret 所在的命名空间必须允许其他命名空间的路由或网关使用它。
    fix: 在该 Service 或 Secret 所在的命名空间创建 ReferenceGrant，只允许这个类型和命名空间。
  next:
    - kubectl get referencegrants -A
  samples:
    - 'Backend ref to Service data/api not permitted by any ReferenceGrant.'
    - 'backendRef api/data not accessible to a HTTPRoute in namespace "shop" (missing a ReferenceGrant?)'

- id: gateway-route-not-allowed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No listeners included by this parent ref allowed this attachment'
    - 'hostnames matched parent hostname {host} but namespace "{namespace}" is not allowed by the parent'
    - 'is not allowed to attach to this Gateway due to namespace restrictions'
    - 'NotAllowedByListeners'
  en:
    title: the gateway does not admit routes of this namespace
    why: By default a listener takes only routes of its own namespace.
    fix: Set allowedRoutes.namespaces of the listener so that it admits this namespace.
  zh:
    title: 网关不接受来自该命名空间的路由
    why: 监听器默认只接受本命名空间的路由。
    fix: 在监听器的 allowedRoutes.namespaces 中允许该命名空间。
  next:
    - kubectl get gateways.gateway.networking.k8s.io -A
  samples:
    - 'No listeners included by this parent ref allowed this attachment.'
    - 'hostnames matched parent hostname "*.example.com", but namespace "shop" is not allowed by the parent'

- id: gateway-hostname-differs
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'There were no hostname intersections between'
    - 'no hostnames matched parent hostname "{host}"'
    - 'No matching listener hostname'
    - 'NoMatchingListenerHostname'
  en:
    title: none of the route's hostnames fits {host|a listener of the gateway}
    why: The hostnames of the route and of the listener must overlap; *.example.com fits shop.example.com, not example.com.
    fix: Correct hostnames in the route or hostname of the listener.
  zh:
    title: 路由的主机名与 {host|网关的监听器} 不匹配
    why: 路由与监听器的主机名必须有交集；*.example.com 匹配 shop.example.com，但不匹配 example.com。
    fix: 修正路由的 hostnames 或监听器的 hostname。
  next:
    - kubectl get gateways.gateway.networking.k8s.io,httproutes -A
  samples:
    - 'There were no hostname intersections between the HTTPRoute and this parent ref''s Listener(s).'
    - 'no hostnames matched parent hostname "shop.example.com"'

- id: gateway-listener-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No listeners match this parent ref'
    - 'NoMatchingParent'
  en:
    title: the route names a listener that the gateway does not have
    why: sectionName or port in its parentRefs fits none of the listeners.
    fix: Correct parentRefs, or add the listener to the Gateway.
  zh:
    title: 路由引用的监听器在网关中不存在
    why: 其 parentRefs 中的 sectionName 或 port 与任何监听器都不匹配。
    fix: 修正 parentRefs，或在 Gateway 中添加该监听器。
  next:
    - kubectl get gateways.gateway.networking.k8s.io,httproutes -A -o yaml
  samples:
    - 'No listeners match this parent ref'

- id: gateway-listener-conflict
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'All listeners for a given port must use a unique hostname'
    - 'All listeners for a given port must use a compatible protocol'
    - 'Port, protocol and hostname tuple must be unique for every listener'
  en:
    title: two listeners of the gateway contradict each other
    why: On one port, each listener needs its own hostname and a protocol that fits the others.
    fix: Change hostname or port of one of them, or merge them.
  zh:
    title: 网关的两个监听器互相冲突
    why: 同一端口上，每个监听器需要不同的主机名和兼容的协议。
    fix: 修改其中一个的主机名或端口，或将两者合并。
  next:
    - kubectl get gateways.gateway.networking.k8s.io -A
  samples:
    - 'All listeners for a given port must use a unique hostname'

- id: gateway-certificate-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'invalid certificate reference {reference}, secret {secret} not found'
    - 'certificate refs … Secret {secret} does not exist'
    - 'Certificate reference not found'
    - 'cannot find secret {secret} and cannot find fallback secret'
    - 'failed to fetch key and certificate for kubernetes://{secret}:'
    - 'EVENT: waiting for ingress gateway secret for proxy'
    - 'server cert/key pair from secret {secret}:'
  en:
    title: 'the gateway has no usable certificate: the Secret {secret|that it names} is missing, or lacks tls.crt or tls.key'
    why: 'Until then, the listener serves no HTTPS.'
    fix: 'Create the TLS Secret, or correct certificateRefs of the listener. For credentialName, Istio looks in the namespace of the gateway''s pods.'
  zh:
    title: '网关没有可用的证书：Secret {secret|（其引用的）} 不存在，或缺少 tls.crt 或 tls.key'
    why: '在问题解决之前，监听器不提供 HTTPS。'
    fix: '创建该 TLS Secret，或修正监听器的 certificateRefs。对于 credentialName，Istio 在网关 Pod 所在的命名空间中查找。'
  next:
    - kubectl get secrets,certificates{all}
  samples:
    - 'invalid certificate reference web-tls, secret shop/web-tls not found'
    - 'certificate refs 0: Secret shop/web-tls does not exist.'
    - 'secretFetcherLog cannot find secret shop-credential and cannot find fallback secret gateway-fallback'
    - 'failed load server cert/key pair from secret shop-gateway: server cert or private key is empty'

# cert-manager

- id: certificate-http-check-status
  severity: critical
  role: cause
  speakers: any
  patterns: 'wrong status code ''{code}'', expected ''200'''
  en:
    title: the domain check gets {code} instead of the token
    why: Another ingress controller or load balancer, a redirect or a login answers, or DNS leads elsewhere.
    fix: Open /.well-known/acme-challenge/ under the domain and see who answers. The solver's ingress class must be that of the controller behind the domain.
  zh:
    title: 域名验证得到 {code}，而不是令牌
    why: 由其他 Ingress 控制器或负载均衡器、重定向或登录页面应答，或 DNS 指向别处。
    fix: 访问该域名的 /.well-known/acme-challenge/，确认由谁应答。求解器的 Ingress 类必须与该域名后面的控制器一致。
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'Waiting for HTTP-01 challenge propagation: wrong status code ''404'', expected ''200'''
    - '"propagation check failed" err="wrong status code ''404'', expected ''200''" resource_name="web-tls-1-2-3"'

- id: certificate-http-check-unreachable
  severity: critical
  role: wrapper
  speakers: any
  covers: [connection-timed-out]
  patterns:
    - 'Waiting for HTTP-01 challenge propagation: failed to perform self check GET request'
    - 'failed to perform self check GET request'
  en:
    title: cert-manager cannot reach the domain to check it
    why: DNS has no record yet, port 80 is closed, or the cluster cannot reach its own public address (no hairpin NAT). EOF often means that the load balancer speaks the PROXY protocol.
    fix: 'The end of the message says which: create the DNS record, open port 80, or use a DNS-01 solver.'
  zh:
    title: cert-manager 无法访问该域名以进行验证
    why: DNS 尚无记录、80 端口未开放，或集群无法访问自己的公网地址（不支持回流 NAT）。EOF 多半表示负载均衡器使用了 PROXY 协议。
    fix: 消息末尾说明了具体原因：创建 DNS 记录、开放 80 端口，或改用 DNS-01 求解器。
  next:
    - kubectl get challenges -A
  samples:
    - 'Waiting for HTTP-01 challenge propagation: failed to perform self check GET request ''http://shop.example.com/.well-known/acme-challenge/abc'': Get "http://shop.example.com/.well-known/acme-challenge/abc": dial tcp 203.0.113.7:80: connect: connection timed out'

- id: certificate-http-check-other-answer
  severity: critical
  role: cause
  speakers: any
  patterns: 'did not get expected response … when querying endpoint'
  en:
    title: another program answers the domain check
    why: The solver's Ingress is not served, or the domain leads to another server.
    fix: Check that the DNS record leads to this cluster and that the solver uses the right ingress class.
  zh:
    title: 域名验证由其他程序应答
    why: 求解器的 Ingress 没有生效，或域名指向其他服务器。
    fix: 确认 DNS 记录指向本集群，且求解器使用正确的 Ingress 类。
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'Waiting for HTTP-01 challenge propagation: did not get expected response "abc.def" when querying endpoint, expected "abc.def" but got: <!doctype html>'

- id: certificate-self-check
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [certificate-http-check-status, certificate-http-check-unreachable, certificate-http-check-other-answer]
  patterns: 'http-01 self check failed for domain "{domain}"'
  en:
    title: 'cert-manager asks for no certificate yet: its own check of {domain} fails'
    why: The domain leads elsewhere, port 80 is closed, another ingress class answers, or the cluster cannot reach its own public address.
    fix: Open http://{domain}/.well-known/acme-challenge/ from a pod and from outside, and see who answers.
  zh:
    title: cert-manager 尚未申请证书：对域名 {domain} 的自检失败
    why: 域名指向别处、80 端口未开放、由其他 Ingress 类应答，或集群无法访问自己的公网地址。
    fix: 分别从 Pod 内和集群外访问 http://{domain}/.well-known/acme-challenge/，确认由谁应答。
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'http-01 self check failed for domain "shop.example.com"'

- id: certificate-dns-check-waiting
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'DNS record for "{host}" not yet propagated'
    - 'Could not determine authoritative nameservers for "_acme-challenge.{host}."'
    - 'returned REFUSED for _acme-challenge.{host}'
    - 'returned SERVFAIL for _acme-challenge.{host}'
    - 'Could not determine the zone for "_acme-challenge.{host}."'
    - 'Unexpected response code ''SERVFAIL'' for _acme-challenge.{host}'
  en:
    title: the DNS record that proves {host} is not visible yet
    why: If it stays so, the record is in another zone, or the cluster's DNS server answers from its own copy.
    fix: After 10 minutes compare _acme-challenge.{host} in public DNS. If it is there, set --dns01-recursive-nameservers.
  zh:
    title: 用于验证 {host} 的 DNS 记录尚不可见
    why: 如果一直如此，说明记录写入了其他区域，或集群的 DNS 服务器返回自己的副本。
    fix: 10 分钟后在公网 DNS 中查询 _acme-challenge.{host}。若已存在，请设置 --dns01-recursive-nameservers。
  next:
    - kubectl get challenges -A
  samples:
    - 'Waiting for DNS-01 challenge propagation: DNS record for "shop.example.com" not yet propagated'
    - 'Waiting for DNS-01 challenge propagation: NS ns1.example.com.:53 returned REFUSED for _acme-challenge.shop.example.com.'

- id: certificate-dns-server-unreachable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Waiting for DNS-01 challenge propagation: dial tcp {server}:53: {reason...}'
    - 'Waiting for DNS-01 challenge propagation: read udp {from}->{server}:53: {reason...}'
    - 'propagation check failed" err="dial tcp {server}:53: {reason...}'
    - 'propagation check failed" err="read udp {from}->{server}:53: {reason...}'
    - 'propagation check failed" "error"="dial tcp {server}:53: {reason...}'
    - 'propagation check failed" "error"="read udp {from}->{server}:53: {reason...}'
  en:
    title: cert-manager does not reach the domain's DNS server {server}, so it orders no certificate
    why: Before it asks for the certificate it looks for the record on that server itself, and a firewall blocks port 53.
    fix: Open port 53 to the outside, or set --dns01-recursive-nameservers-only and, in --dns01-recursive-nameservers, a server that can be reached.
  zh:
    title: cert-manager 无法访问该域名的 DNS 服务器 {server}，因此不会申请证书
    why: 申请证书前，它会直接向该服务器查询记录，而防火墙阻止了 53 端口。
    fix: 放行到外部的 53 端口，或设置 --dns01-recursive-nameservers-only，并用 --dns01-recursive-nameservers 指定可访问的服务器。
  next:
    - kubectl get challenges -A
  samples:
    - 'Waiting for DNS-01 challenge propagation: dial tcp 192.0.2.53:53: i/o timeout'
    - '"propagation check failed" err="dial tcp 192.0.2.53:53: i/o timeout" resource_name="tea-tls-1" type="DNS-01"'

- id: acme-dns-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'urn:ietf:params:acme:error:dns: … looking up {type} for {host}'
    - 'urn:ietf:params:acme:error:dns'
    - 'DNS problem: NXDOMAIN looking up {type} for {host}'
  unless: [rateLimited, 'SERVFAIL', 'networking error', 'timed out', 'DNSSEC']
  en:
    title: the certificate authority finds no DNS record for {host|the domain}
    why: The name does not resolve on the internet, or its DNS servers answer with errors.
    fix: Create the public record. A record in an internal DNS server is not enough.
  zh:
    title: 证书颁发机构查不到 {host|该域名} 的 DNS 记录
    why: 该名称在公网上无法解析，或其 DNS 服务器返回错误。
    fix: 创建公网 DNS 记录。只在内部 DNS 服务器上有记录是不够的。
  next:
    - kubectl get challenges -A
  samples:
    - 'acme: authorization error for shop.example.com: 400 urn:ietf:params:acme:error:dns: DNS problem: NXDOMAIN looking up A for shop.example.com - check that a DNS record exists for this domain'

- id: acme-dns-broken
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'networking error looking up {type} for {host}'
    - 'DNS problem: query timed out … looking up {type} for {host}'
    - 'DNS problem: looking up {type} for {host}: DNSSEC'
    - 'DNS problem: SERVFAIL looking up {type} for {host}'
  en:
    title: the certificate authority gets no valid answer from the DNS servers of {host}
    why: It also asks for CAA records, up to the parent domain. There need not be any, but an error stops the certificate.
    fix: If it happens rarely, try again. Otherwise `dig CAA {host}` must answer NOERROR. Check the delegation and DNSSEC of the domain.
  zh:
    title: 证书颁发机构未能从 {host} 的 DNS 服务器获得有效应答
    why: 它还会逐级向上查询 CAA 记录。没有该记录不影响签发，返回错误则会失败。
    fix: 如果只是偶尔发生，重试即可；否则 `dig CAA {host}` 的状态必须为 NOERROR，请检查该域名的委派和 DNSSEC 设置。
  next:
    - kubectl get challenges -A
  samples:
    - '400 urn:ietf:params:acme:error:dns: DNS problem: SERVFAIL looking up CAA for example.com - the domain''s nameservers may be malfunctioning'
    - 'DNS problem: query timed out looking up CAA for example.com'

- id: acme-connection-failed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'urn:ietf:params:acme:error:connection: {address}: Fetching {url}: {reason...}'
    - 'urn:ietf:params:acme:error:connection'
  en:
    title: the certificate authority cannot connect to the domain on port 80
    why: A firewall, a limit by country or a wrong address in DNS keeps it out.
    fix: Open port 80 for everybody, or use a DNS-01 solver, which needs no way in.
  zh:
    title: 证书颁发机构无法连接该域名的 80 端口
    why: 被防火墙、地区限制或错误的 DNS 地址挡住。
    fix: 对所有来源开放 80 端口，或改用无需入站访问的 DNS-01 求解器。
  next:
    - run: kubectl get services -A
      en: the public address of the ingress controller
      zh: Ingress 控制器的公网地址
  samples:
    - 'acme: authorization error for shop.example.com: 400 urn:ietf:params:acme:error:connection: 203.0.113.7: Fetching http://shop.example.com/.well-known/acme-challenge/abc: Timeout during connect (likely firewall problem)'

- id: acme-wrong-answer
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'urn:ietf:params:acme:error:unauthorized: {address}: Invalid response from {url}: {reason...}'
    - 'urn:ietf:params:acme:error:unauthorized'
  en:
    title: the certificate authority got a wrong answer from the domain
    why: The domain leads to another server, or the challenge was already removed.
    fix: Check that all A and AAAA records lead to this cluster. A stale AAAA record is a common cause.
  zh:
    title: 证书颁发机构从该域名得到了错误的响应
    why: 域名指向其他服务器，或质询已被清除。
    fix: 确认所有 A 和 AAAA 记录都指向本集群。过时的 AAAA 记录是常见原因。
  next:
    - kubectl get challenges,ingress -A
  samples:
    - 'acme: authorization error for shop.example.com: 403 urn:ietf:params:acme:error:unauthorized: 203.0.113.7: Invalid response from http://shop.example.com/.well-known/acme-challenge/abc: 404'

- id: acme-rate-limited
  severity: critical
  role: cause
  speakers: any
  patterns: 'urn:ietf:params:acme:error:rateLimited: {reason...}'
  en:
    title: 'the certificate authority issues no more for now: a limit is reached'
    why: With Let's Encrypt, mostly five equal certificates within a week, or five failed checks of a name within an hour.
    fix: Wait until the time that the message names. Test with the staging server, and do not delete Secrets to force a renewal.
  zh:
    title: 证书颁发机构暂不签发：已达到频率上限
    why: 使用 Let's Encrypt 时，多半是同一证书一周内申请了五次，或同一名称一小时内验证失败了五次。
    fix: 等到消息中给出的时间。测试时请使用 staging 服务器，不要通过删除 Secret 来强制续期。
  next:
    - kubectl get orders -A
  samples:
    - '429 urn:ietf:params:acme:error:rateLimited: too many certificates (5) already issued for this exact set of identifiers in the last 168h0m0s'

- id: acme-name-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'urn:ietf:params:acme:error:rejectedIdentifier: {reason...}'
    - 'urn:ietf:params:acme:error:caa'
  unless: ['DNS problem']
  en:
    title: the certificate authority may not issue for this name
    why: The name is internal or not public, such as .local, or a CAA record of the domain admits only other authorities.
    fix: Use a CA issuer for internal names. For a public one, add the authority to the CAA record.
  zh:
    title: 证书颁发机构不能为该名称签发证书
    why: 该名称是内部名称（例如 .local），或域名的 CAA 记录只允许其他颁发机构。
    fix: 内部名称请使用 CA 类型的 Issuer；公网名称请在 CAA 记录中加入该颁发机构。
  next:
    - kubectl get orders -A
  samples:
    - '400 urn:ietf:params:acme:error:rejectedIdentifier: Cannot issue for "web.local": Domain name does not end with a valid public suffix (TLD)'

- id: acme-account-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to register ACME account: {reason...}'
    - 'Failed to verify ACME account: {reason...}'
  en:
    title: 'the issuer has no account with the certificate authority: {reason}'
    why: Mostly the e-mail address is not accepted (example.com never is), or the server cannot be reached.
    fix: Correct spec.acme.email or spec.acme.server of the issuer, or let cert-manager reach the internet.
  zh:
    title: 签发者未能在证书颁发机构注册账号：{reason}
    why: 多半是邮箱不被接受（例如 example.com），或无法连接服务器。
    fix: 修正 Issuer 的 spec.acme.email 或 spec.acme.server，或允许 cert-manager 访问互联网。
  next:
    - kubectl get clusterissuers,issuers -A
  samples:
    - 'Failed to register ACME account: 400 urn:ietf:params:acme:error:invalidContact: Error creating new account :: contact email has forbidden domain "example.com"'

- id: certificate-order-invalid
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'The certificate request has failed to complete and will be retried: Failed to wait for order resource "{order}" to become ready: order is in'
    - 'order is in "invalid" state'
    - 'order is in "errored" state'
  en:
    title: the ACME order for the certificate failed
    why: The usual cause is that the certificate authority refused the order because the domain check failed. The Order or its Challenge has the reason.
    fix: Read the Challenge, fix what it names, then ask for a new try with `cmctl renew`.
  zh:
    title: 证书的 ACME 订单失败
    why: 常见原因是域名验证失败，证书颁发机构拒绝了订单。具体原因在 Order 或其 Challenge 中。
    fix: 查看 Challenge 并修复其中的问题，再用 `cmctl renew` 重新申请。
  next:
    - kubectl describe challenges -A
    - kubectl describe orders -A
  samples:
    - 'The certificate request has failed to complete and will be retried: Failed to wait for order resource "web-tls-1-1234" to become ready: order is in "invalid" state:'

- id: certificate-request-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'The certificate request has failed to complete and will be retried: {reason...}'
    - 'Error accepting challenge: {reason...}'
    - 'Error accepting authorization: {reason...}'
    - 'urn:ietf:params:acme:error:{kind}: {reason...}'
  en:
    title: 'no certificate was issued: {reason}'
    why: cert-manager tries again, after an hour at first, then more and more seldom.
    fix: Fix what the message names, then ask for a new try with `cmctl renew`.
  zh:
    title: 证书未能签发：{reason}
    why: cert-manager 会重试，首次间隔一小时，之后逐渐拉长。
    fix: 排除该原因，再用 `cmctl renew` 重新申请。
  next:
    - kubectl describe certificaterequests -A
  samples:
    - 'The certificate request has failed to complete and will be retried: Error signing certificate'
    - 'Error accepting challenge: 404 urn:ietf:params:acme:error:malformed: No such challenge'

- id: certificate-issuer-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Referenced "{kind}" not found: … "{issuer}" not found'
    - 'Referenced Issuer {issuer} not found'
    - 'Referenced ClusterIssuer {issuer} not found'
    - 'issuer.cert-manager.io "{issuer}" not found'
    - 'issuers.cert-manager.io "{issuer}" not found'
  en:
    title: the issuer {issuer}, which the certificate names, does not exist
    why: For a ClusterIssuer, issuerRef.kind must say so, because Issuer is the default.
    fix: Correct name or kind in issuerRef, or create the issuer.
  zh:
    title: 证书引用的签发者 {issuer} 不存在
    why: 使用 ClusterIssuer 时，必须在 issuerRef.kind 中写明，因为默认是 Issuer。
    fix: 修正 issuerRef 中的名称或 kind，或创建该签发者。
  next:
    - kubectl get clusterissuers,issuers -A
  samples:
    - 'Referenced "Issuer" not found: issuer.cert-manager.io "letsencrypt" not found'

- id: certificate-issuer-not-ready
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'Referenced issuer does not have a Ready status condition'
    - 'does not have a Ready status condition'
  en:
    title: the issuer of the certificate is not ready
    why: Its own condition says what it lacks.
    fix: Describe the issuer and fix what its condition names. The certificate follows by itself.
  zh:
    title: 证书的签发者尚未就绪
    why: 具体原因见其状况。
    fix: 用 describe 查看签发者并修复其状况中的问题，证书随后会自动签发。
  next:
    - kubectl describe clusterissuers,issuers -A
  samples:
    - 'Referenced issuer does not have a Ready status condition'

- id: certificate-ca-secret-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Referenced secret {secret} not found'
    - 'Error getting keypair for CA issuer: secret "{secret}" not found'
    - 'Error getting keypair for CA issuer: secrets "{secret}" not found'
  en:
    title: the issuer's Secret {secret} with the CA key does not exist
    why: A ClusterIssuer looks for it in the namespace of cert-manager, an Issuer in its own.
    fix: Create the Secret there, with tls.crt and tls.key of the CA.
  zh:
    title: 签发者保存 CA 密钥的 Secret {secret} 不存在
    why: ClusterIssuer 在 cert-manager 所在的命名空间中查找，Issuer 在自己的命名空间中查找。
    fix: 在相应的命名空间创建该 Secret，包含 CA 的 tls.crt 和 tls.key。
  next:
    - kubectl get clusterissuers,issuers -A
  samples:
    - 'Referenced secret shop/ca-key-pair not found'
    - 'Error getting keypair for CA issuer: secrets "ca-key-pair" not found'

- id: certificate-ca-is-none
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Error getting keypair for CA issuer: certificate is not a CA'
    - 'signing certificate is not a CA'
  en:
    title: the certificate of the CA issuer is no CA certificate
    why: Only a certificate with the CA flag may sign others.
    fix: Issue it again with isCA set to true.
  zh:
    title: CA 签发者使用的证书不是 CA 证书
    why: 只有带 CA 标志的证书才能签发其他证书。
    fix: 将 isCA 设为 true 后重新签发。
  next:
    - kubectl get certificates -A
  samples:
    - 'Error getting keypair for CA issuer: certificate is not a CA'

- id: certificate-issuer-broken
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error getting keypair for CA issuer: {reason...}'
    - 'Error initializing issuer: {reason...}'
    - 'Error initializing acme client: {reason...}'
  en:
    title: 'the issuer cannot be used: {reason}'
    why: Until then, none of its certificates is issued or renewed.
    fix: Correct the Issuer or its Secret, as the message says.
  zh:
    title: 签发者不可用：{reason}
    why: 在此之前，由它签发的证书都不会签发或续期。
    fix: 在 Issuer 或其引用的 Secret 中排除该原因。
  next:
    - kubectl describe issuers,clusterissuers -A
  samples:
    - 'Error getting keypair for CA issuer: error decoding certificate PEM block'

- id: certificate-no-solver
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no configured challenge solvers can be used for this challenge'
    - 'Failed to determine a valid solver configuration for the set of domains'
    - 'no configured and supported challenge type found'
    - 'ACME server does not allow selected challenge type or no provider is configured for domain'
  en:
    title: no solver of the issuer fits this domain
    why: The selectors of the solvers leave it out, or it is a wildcard, which only a DNS-01 solver can prove.
    fix: Add a solver for the domain to the issuer, or correct its dnsZones and dnsNames.
  zh:
    title: 签发者没有适用于该域名的求解器
    why: 求解器的选择条件不包含该域名，或者它是通配符域名，只能用 DNS-01 验证。
    fix: 在签发者中为该域名添加求解器，或修正 dnsZones 和 dnsNames。
  next:
    - kubectl describe clusterissuers,issuers -A
  samples:
    - 'Failed to determine a valid solver configuration for the set of domains on the Order: no configured challenge solvers can be used for this challenge'

- id: cloudflare-token-right
  severity: critical
  role: cause
  speakers: any
  patterns: 'requires permission ''com.cloudflare.api.{right}'''
  en:
    title: the Cloudflare token lacks the right {right}
    why: It can log in, but may not look for the DNS zone or change it.
    fix: Create a token with Zone Read and DNS Edit for all zones.
  zh:
    title: Cloudflare 令牌缺少权限 {right}
    why: 该令牌可以登录，但不能查找或修改 DNS 区域。
    fix: 创建对所有区域具有 Zone Read 和 DNS Edit 权限的令牌。
  samples:
    - 'Error: 0: Actor ''com.cloudflare.api.token.3a1f'' requires permission ''com.cloudflare.api.account.zone.list'' to list zones'

- id: kube-webhook-through-proxy
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Forbidden'
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Service Unavailable'
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Bad Gateway'
    - 'failed calling webhook "{webhook}": … .svc:443/ … : Gateway Timeout'
  en:
    title: the API server calls the webhook {webhook} through an HTTP proxy, which cannot reach it
    why: The manifest of the API server sets HTTPS_PROXY, and NO_PROXY lacks the names of Services.
    fix: Add `.svc` and `.cluster.local` to NO_PROXY of the API server.
  zh:
    title: API 服务器通过 HTTP 代理调用 Webhook {webhook}，而代理无法访问它
    why: API 服务器的清单设置了 HTTPS_PROXY，而 NO_PROXY 中没有 Service 的域名。
    fix: 在 API 服务器的 NO_PROXY 中加入 `.svc` 和 `.cluster.local`。
  next:
    - node: grep -i proxy /etc/kubernetes/manifests/kube-apiserver.yaml
      en: which proxy the API server uses
      zh: API 服务器使用的代理
  samples:
    - 'failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": Forbidden'

- id: certificate-present-failed
  severity: critical
  role: wrapper
  speakers: any
  unless: [is not authorized to perform, InvalidClientTokenId]
  superseded_by: cloudflare-token-right
  patterns:
    - 'Error presenting challenge: {reason...}'
    - 'while querying the Cloudflare API for {call...} Error: {reason...}'
    - 'error instantiating {provider} challenge solver: {reason...}'
    - 'failed to change Route 53 record set: {reason...}'
    - 'failed to determine Route 53 hosted zone ID: {reason...}'
  en:
    title: 'cert-manager cannot publish the proof for the domain: {reason}'
    why: For DNS-01, credentials are missing or lack rights; for HTTP-01, the solver's pod or Ingress was refused.
    fix: Fix what the message names. Secrets that a ClusterIssuer names must be in the namespace of cert-manager.
  zh:
    title: cert-manager 无法发布域名验证信息：{reason}
    why: DNS-01：凭据缺失或权限不足；HTTP-01：求解器的 Pod 或 Ingress 被拒绝。
    fix: 排除该原因。ClusterIssuer 引用的 Secret 必须位于 cert-manager 所在的命名空间。
  next:
    - kubectl describe challenges -A
  samples:
    - 'Error presenting challenge: error getting cert-manager/cloudflare: secrets "cloudflare" not found'
    - 'error instantiating route53 challenge solver: unable to construct route53 provider: empty credentials; perhaps you meant to enable ambient credentials?'

- id: certificate-dns-zone-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'zone {zone} not found in Route 53 for domain {host}'
    - 'Zone {zone} not found for domain {host}'
    - 'Could not find the SOA record in the DNS tree for the domain ''{host}'''
    - 'Found no Zones for domain {host} (neither'
    - 'When querying the SOA record for the domain ''{host}'''
  en:
    title: cert-manager finds no DNS zone for {host}
    why: The account with the DNS provider has no such zone, or its token may not list it.
    fix: Check the zone and the rights of the token. Behind a DNS server with internal zones, set --dns01-recursive-nameservers.
  zh:
    title: cert-manager 找不到 {host} 的 DNS 区域
    why: DNS 服务商的账号中没有该区域，或令牌无权列出它。
    fix: 检查该区域和令牌的权限。若 DNS 服务器有内部区域，请设置 --dns01-recursive-nameservers。
  next:
    - kubectl get challenges -A
  samples:
    - 'zone example.com. not found in Route 53 for domain _acme-challenge.shop.example.com.'

- id: certificate-two-for-one-secret
  severity: critical
  role: cause
  speakers: any
  patterns: 'Secret was issued for "{certificate_name}". If this message is not transient'
  en:
    title: two Certificates write to the same Secret
    why: The other one is {certificate_name}. They overwrite each other, and order new certificates without end.
    fix: Give each Certificate a secretName of its own. Often one of them comes from an annotation of an Ingress.
  zh:
    title: 两个 Certificate 写入同一个 Secret
    why: 另一个是 {certificate_name}。它们互相覆盖，并不断申请新证书。
    fix: 为每个 Certificate 设置各自的 secretName。其中一个往往来自 Ingress 的注解。
  next:
    - kubectl get certificates -A
  samples:
    - 'Secret was issued for "web-old". If this message is not transient, you might have two conflicting Certificates pointing to the same secret.'

- id: certificate-being-issued
  severity: info
  role: state
  speakers: any
  superseded_by: certmanager-not-ready
  patterns:
    - 'Issuing certificate as Secret does not exist'
    - 'Issuing certificate as Secret was previously issued by'
    - 'Existing issued Secret is not up to date for spec'
    - 'Waiting on certificate issuance from order'
    - 'Fields on existing CertificateRequest resource not up to date'
    - 'secret is not well-formed, cannot update webhook configurations'
  en:
    title: the certificate is being issued right now
    why: That takes a minute or two.
    fix: Wait. After some minutes, follow the chain of objects.
  zh:
    title: 正在签发证书
    why: 通常需要一两分钟。
    fix: 请稍候。几分钟后仍未完成时，依次查看这些对象。
  next:
    - kubectl get certificaterequests,orders,challenges -A
  samples:
    - 'Issuing certificate as Secret does not exist'

- id: certificate-key-kept
  severity: critical
  role: cause
  speakers: any
  patterns: 'User intervention required: existing private key in Secret "{secret}" does not match requirements'
  en:
    title: the old private key does not fit the Certificate, and cert-manager may not replace it
    why: Size or algorithm of the key were changed, and rotationPolicy is Never.
    fix: Set spec.privateKey.rotationPolicy to Always, if no other program relies on the old key.
  zh:
    title: 旧私钥不符合 Certificate 的要求，而 cert-manager 无权替换
    why: 密钥的长度或算法已更改，而 rotationPolicy 为 Never。
    fix: 如果没有其他程序依赖旧私钥，请将 spec.privateKey.rotationPolicy 设为 Always。
  next:
    - kubectl get certificates{all}
  samples:
    - 'User intervention required: existing private key in Secret "web-tls" does not match requirements on Certificate resource, mismatching fields: [spec.privateKey.size], but cert-manager cannot create new private key'

- id: certificate-ingress-annotation
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Could not determine issuer for ingress due to bad annotations: {reason...}'
    - 'Skipped a TLS block: {reason...}'
  en:
    title: 'no certificate is ordered for the Ingress: {reason}'
    why: cert-manager needs the annotation for the issuer, and in each tls block a host and a secretName.
    fix: Complete the annotation or the tls block.
  zh:
    title: 没有为该 Ingress 申请证书：{reason}
    why: cert-manager 需要指定签发者的注解，且每个 tls 块中都要有主机名和 secretName。
    fix: 补全注解或 tls 块。
  next:
    - kubectl describe {object}
  samples:
    - 'Could not determine issuer for ingress due to bad annotations: failed to determine issuer name to be used for ingress resource'
    - 'Skipped a TLS block: spec.tls[0].secretName: Required value'

- id: certificate-vault-unreachable
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to initialize Vault client'
    - 'Failed to verify Vault is initialized and unsealed'
  en:
    title: the issuer cannot use Vault
    why: Vault is sealed, not reachable, or does not accept the login of cert-manager.
    fix: Check the server address, that Vault is unsealed, and the role in the issuer's auth section.
  zh:
    title: 签发者无法使用 Vault
    why: Vault 已封存、无法访问，或不接受 cert-manager 的登录。
    fix: 检查服务器地址、Vault 是否已解封，以及签发者 auth 部分的角色。
  next:
    - kubectl describe clusterissuers,issuers -A
  samples:
    - 'Failed to verify Vault is initialized and unsealed'

- id: certificate-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 're-queuing item due to optimistic locking on resource'
    - 'Not signing CertificateRequest until it is Approved'
    - 'Renewing certificate as renewal was scheduled at'
    - 'Failed to generate serving certificate, retrying'
  samples:
    - 're-queuing item due to optimistic locking on resource'

# external-dns, MetalLB, load balancers of clouds

- id: external-dns-up-to-date
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns: 'All records are already up to date'
  en:
    title: external-dns has nothing to change
    why: If a record is missing, its Service or Ingress has no host name or external address yet, or --source or --domain-filter leaves it out.
    fix: Nothing to do if all records are there.
  zh:
    title: external-dns 没有需要修改的记录
    why: 如果缺少记录，说明其 Service 或 Ingress 没有主机名或外部地址，或者被 --source、--domain-filter 排除。
    fix: 如果记录齐全，则无需处理。
  samples:
    - 'All records are already up to date'

- id: external-dns-type-skipped
  severity: harmless
  role: noise
  speakers: any
  patterns: 'Failed to extract targets for ''{record}'' with type ''{type}'''
  en:
    title: 'harmless: external-dns skips the DNS record {record}, because it does not read the type {type} or this form of it'
    why: It reads the whole zone, also records it did not create.
    fix: Nothing to do.
  zh:
    title: 无害：external-dns 跳过 DNS 记录 {record}，因为它不读取 {type} 类型或这种形式的记录
    why: 它会读取整个区域，包括不是由它创建的记录。
    fix: 无需处理。
  samples:
    - 'Failed to extract targets for ''lab'' with type ''NS''.'

- id: external-dns-no-right
  severity: critical
  role: cause
  speakers: any
  patterns: 'is not authorized to perform: route53:{action}'
  en:
    title: 'the AWS role may not change DNS: route53:{action} is refused'
    why: external-dns or cert-manager is logged in, but its IAM role lacks this right for Route 53.
    fix: Allow the action in the policy of that role. ListHostedZones needs the resource *, the changes only the ARN of the zone.
  zh:
    title: AWS 角色无权修改 DNS：route53:{action} 被拒绝
    why: external-dns 或 cert-manager 已登录，但其 IAM 角色缺少该 Route 53 权限。
    fix: 在该角色的策略中允许该操作。ListHostedZones 的资源须为 *，修改操作只需该区域的 ARN。
  next:
    - run: kubectl get serviceaccounts -A -o yaml
      en: eks.amazonaws.com/role-arn names the role
      zh: eks.amazonaws.com/role-arn 注明所用角色
  samples:
    - 'Failed to do run once: soft error records retrieval failed: soft error failed to list hosted zones: operation error Route 53: ListHostedZones, https response error StatusCode: 403, AccessDenied: User: arn:aws:sts::123456789012:assumed-role/node-role/i-0a1b2c3d4e5f67890 is not authorized to perform: route53:ListHostedZones'

- id: cloudflare-token-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Invalid request headers (6003)'
    - '6003: Invalid request headers'
    - 'Authentication error (10000)'
    - '10000: Authentication error'
  en:
    title: Cloudflare does not accept the API token
    why: The Secret holds a global API key instead of a token, a line end too much, or a token without the right to edit the zone.
    fix: Create a token with Zone Read and DNS Edit, and store it without a line end.
  zh:
    title: Cloudflare 不接受该 API 令牌
    why: Secret 中存放的是全局 API 密钥而非令牌、多了换行符，或令牌无权编辑该区域。
    fix: 创建具有 Zone Read 和 DNS Edit 权限的令牌，存入时不要带换行符。
  samples:
    - 'Invalid request headers (6003)'

- id: aws-api-throttled
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Throttling: Rate exceeded'
    - 'ThrottlingException: Rate exceeded'
    - 'RequestLimitExceeded: Request limit exceeded'
  en:
    title: AWS refuses requests, because too many were sent in a short time
    why: The limit holds for the whole account and region. What was refused is tried again.
    fix: 'If it lasts, ask less often: for external-dns raise --interval and set --aws-zones-cache-duration.'
  zh:
    title: AWS 拒绝了请求，因为短时间内请求过多
    why: 该限制针对整个账号和区域。被拒绝的请求会重试。
    fix: 如果持续出现，请降低请求频率：对于 external-dns，调大 --interval 并设置 --aws-zones-cache-duration。
  samples:
    - 'Throttling: Rate exceeded status code: 400, request id: 2c3d4e5f'

- id: external-dns-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to do run once: {reason...}'
    - 'records retrieval failed: {reason...}'
    - 'Failed submitting change (error: {reason...}'
    - 'InvalidChangeBatch: {reason...}'
    - 'RFC2136 {action} record failed: {reason...}'
    - 'AXFR error: {reason...}'
    - 'failed to find previous record:'
  en:
    title: 'external-dns did not update the DNS records: {reason|the record that it wants to change is gone}'
    why: It tries again every minute, but until the reason is gone no record is created or changed.
    fix: 'Fix what the message names: credentials, a right, or the connection to the DNS provider.'
  zh:
    title: external-dns 未能更新 DNS 记录：{reason|要修改的记录已不存在}
    why: 它每分钟重试一次，但在排除原因之前，不会创建或修改任何记录。
    fix: 排除该原因：凭据、权限，或与 DNS 服务商的连接。
  next:
    - run: kubectl get pods -A
      en: the pod of external-dns, whose log tells more
      zh: external-dns 的 Pod，其日志包含更多信息
  samples:
    - 'Failed to do run once: googleapi: Error 403: Forbidden'

- id: external-dns-other-owner
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns: 'because owner id does not match, found: "{found}", required: "{required}"'
  en:
    title: a DNS record is left alone, because another external-dns owns it
    why: Its TXT record names the owner {found}, this one is {required}.
    fix: If this cluster should manage it, delete the old record and its TXT record, or use the same --txt-owner-id.
  zh:
    title: DNS 记录未更改，因为它属于另一个 external-dns
    why: 其 TXT 记录中的所有者是 {found}，而当前为 {required}。
    fix: 若应由本集群管理，请删除旧记录及其 TXT 记录，或使用相同的 --txt-owner-id。
  next:
    - kubectl get services,ingress -A
  samples:
    - 'Skipping endpoint shop.example.com 300 IN A 10.0.0.12 [] because owner id does not match, found: "old", required: "prod"'

- id: external-dns-record-exists
  severity: warning
  role: cause
  speakers: any
  patterns: "Tried to create resource record set [name='{record}', type='{type}'] but it already exists"
  en:
    title: the DNS record {record} exists already, and external-dns did not create it
    why: All changes of the same batch fail with it.
    fix: Delete the old record, and external-dns creates it anew.
  zh:
    title: DNS 记录 {record} 已存在，且不是由 external-dns 创建
    why: 同一批次的其他修改也随之失败。
    fix: 删除旧记录，external-dns 会重新创建。
  samples:
    - "InvalidChangeBatch: [Tried to create resource record set [name='shop.example.com.', type='A'] but it already exists]"

- id: external-dns-no-zone
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'Skipping record {record} because no hosted zone matching record DNS Name was detected'
    - 'Skipping record {{ … Name: "{record}" … because no hosted zone matching record DNS Name was detected'
    - 'Ignoring changes to {record} because a suitable … zone was not found'
  en:
    title: no DNS zone for {record}, so external-dns creates no record
    why: The account has no zone for this name, or --domain-filter, --zone-id-filter or --aws-zone-type leaves it out.
    fix: Create the zone, or correct the filter.
  zh:
    title: 没有 {record} 的 DNS 区域，external-dns 不会创建记录
    why: 账号中没有该名称的区域，或它被 --domain-filter、--zone-id-filter 或 --aws-zone-type 排除。
    fix: 创建该区域，或修正过滤条件。
  next:
    - kubectl get services,ingress -A
  samples:
    - 'Skipping record shop.example.com because no hosted zone matching record DNS Name was detected'

- id: external-dns-no-txt
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unsupported endpoint {record} TXT'
  en:
    title: the DNS provider does not support TXT records, which external-dns uses to mark its own records
    why: The record for {record} itself is created.
    fix: Start external-dns with `--registry=noop` and `--policy=upsert-only`.
  zh:
    title: 该 DNS 服务商不支持 TXT 记录，而 external-dns 用它标记自己的记录
    why: '{record} 的记录本身会照常创建。'
    fix: 启动 external-dns 时使用 `--registry=noop` 和 `--policy=upsert-only`。
  samples:
    - 'Skipping unsupported endpoint shop.example.com TXT "heritage=external-dns"'

- id: watch-not-synced
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'failed to sync *v1.{kind}: context deadline exceeded'
    - 'failed to sync *v1.{kind} after'
    - 'failed to sync cache: timed out waiting for the condition'
  en:
    title: the program cannot list {kind|the objects it needs}, and ends
    why: Its ClusterRole may not list them, their CRD is missing, or the API server does not answer.
    fix: Compare its ClusterRole with what it watches. For external-dns that is each `--source`.
  zh:
    title: 程序无法列出 {kind|所需的对象}，因此退出
    why: 其 ClusterRole 无权列出它们、缺少相应的 CRD，或 API 服务器没有应答。
    fix: 核对 ClusterRole 与它监视的对象；对 external-dns 来说是每个 `--source`。
  samples:
    - 'failed to sync *v1.Ingress: context deadline exceeded'

- id: metallb-no-address
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to allocate IP for "{service}": no available IPs'
    - 'Failed to allocate IP for "{service}": no available IPs in pool {pool}'
    - 'IP allocation failed: no available IPs'
  event_reasons: [AllocationFailed]
  en:
    title: MetalLB has no free address for the Service
    why: All addresses of its IPAddressPools are given out, or no pool may be used by this Service.
    fix: Add a range to a pool, or delete Services of type LoadBalancer that nobody needs.
  zh:
    title: MetalLB 没有可分配给该 Service 的 IP 地址
    why: IPAddressPool 中的地址已全部分配，或没有该 Service 可用的地址池。
    fix: 为地址池增加地址段，或删除不再需要的 LoadBalancer 类型的 Service。
  next:
    - kubectl get ipaddresspools -A
    - kubectl get services -A
  samples:
    - 'Failed to allocate IP for "shop/web": no available IPs'
    - 'IP allocation failed: no available IPs'

- id: metallb-refused
  severity: critical
  role: wrapper
  speakers: any
  programs: [metallb, controller, speaker]
  patterns:
    - 'Failed to allocate IP for "{service}": {reason...}'
    - 'IP allocation failed: {reason...}'
    - 'parsing address pool {pool}: {reason...}'
    - 'new configuration rejected: {reason...}'
  en:
    title: 'MetalLB gives out no address: {reason}'
    why: The Service asks for something that the address pools do not offer, or a pool itself is not valid.
    fix: Correct the Service or the IPAddressPool.
  zh:
    title: MetalLB 没有分配地址：{reason}
    why: Service 的要求与地址池不符，或地址池本身无效。
    fix: 修正 Service 或 IPAddressPool。
  next:
    - kubectl get ipaddresspools -A -o yaml
  samples:
    - 'Failed to allocate IP for "shop/web": requested loadBalancer IP(s) ["10.1.1.1"] does not match the ipFamily of the service'
    - 'IP allocation failed: unknown pool "prod"'

- id: metallb-starting
  severity: info
  role: state
  speakers: any
  patterns:
    - 'controller not synced yet, cannot allocate IP'
  en:
    title: MetalLB has just started and assigns the address in a moment
    why: It first reads all Services, so that no address is given out twice.
    fix: 'Nothing to do, unless it lasts for minutes: then look at the log of the controller.'
  zh:
    title: MetalLB 刚启动，稍后会分配地址
    why: 它先读取所有 Service，以免重复分配地址。
    fix: 无需处理；如果持续数分钟，请查看控制器的日志。
  samples:
    - 'controller not synced yet, cannot allocate IP; will retry after sync'

- id: metallb-address-not-in-pool
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to allocate IP for "{service}": ["{address}"] is not allowed in config'
    - '"{address}" is not allowed in config'
    - 'Failed to allocate IP for "{service}": unknown pool "{address}"'
    - 'requested loadBalancer IP(s) ["{address}"] is not compatible with requested address pool'
  en:
    title: no address pool of MetalLB offers {address}, which the Service asks for
    why: MetalLB only gives out what an IPAddressPool contains and allows for this Service.
    fix: Add it to an IPAddressPool, or ask for an address or pool that exists.
  zh:
    title: MetalLB 的地址池不提供 Service 请求的 {address}
    why: MetalLB 只分配 IPAddressPool 中包含且允许该 Service 使用的地址。
    fix: 将其加入 IPAddressPool，或改用已有的地址或地址池。
  next:
    - kubectl get ipaddresspools -A
  samples:
    - 'Failed to allocate IP for "shop/web": ["10.0.9.9"] is not allowed in config'

- id: metallb-address-shared
  severity: critical
  role: cause
  speakers: any
  patterns: 'can''t change sharing key for "{service}", address also in use by {others...}'
  en:
    title: the address is already used by {others}
    why: Two Services share an address only with the same allow-shared-ip annotation, different ports, and externalTrafficPolicy Cluster or the same pods.
    fix: Give both Services the same sharing key, or ask for another address.
  zh:
    title: 该地址已被 {others} 使用
    why: 两个 Service 只有在 allow-shared-ip 注解相同、端口不同，且 externalTrafficPolicy 为 Cluster 或 Pod 完全相同时，才能共用地址。
    fix: 为两个 Service 设置相同的共享键，或改用其他地址。
  next:
    - kubectl get services -A
  samples:
    - 'Failed to allocate IP for "shop/web": can''t change sharing key for "shop/web", address also in use by shop/api'

- id: metallb-no-bgp
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'failed to create BGP session'
    - 'BGP session down'
  en:
    title: MetalLB has no BGP session with a router, so nobody outside learns the Services' addresses
    why: The router does not answer on port 179, or refuses the AS number or password.
    fix: Compare the BGPPeer with the router's configuration, and look at the log of the router.
  zh:
    title: MetalLB 与路由器之间没有 BGP 会话，外部无法获知 Service 的地址
    why: 路由器的 179 端口没有响应，或拒绝 AS 号或密码。
    fix: 对照 BGPPeer 与路由器的配置，并查看路由器日志。
  samples:
    - '{"level":"warn","event":"sessionDown","msg":"BGP session down"}'

- id: metallb-pools-overlap
  severity: critical
  role: cause
  speakers: any
  patterns: 'CIDR "{range}" in pool "{pool}" overlaps with already defined CIDR "{other}"'
  en:
    title: two address pools of MetalLB overlap in {other}
    why: MetalLB keeps its old configuration until each address is in one pool only.
    fix: Correct the range of the pool {pool}.
  zh:
    title: MetalLB 的两个地址池在 {other} 重叠
    why: 在每个地址只属于一个地址池之前，MetalLB 沿用旧配置。
    fix: 更正地址池 {pool} 的范围。
  samples:
    - 'CIDR "10.2.0.240-10.2.0.250" in pool "b" overlaps with already defined CIDR "10.2.0.240/28"'

- id: metallb-nodes-excluded
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'speaker''s node has labeled ''node.kubernetes.io/exclude-from-external-load-balancers'''
    - 'skipping should announce … no available nodes'
  en:
    title: MetalLB has no node that may announce the address of the Service
    why: Nodes with the label exclude-from-external-load-balancers, such as kubeadm's control planes, do not count. With externalTrafficPolicy Local a node also needs a pod of the Service.
    fix: Add a worker node, or remove that label from a node. In a cluster of control planes only, start the speakers with `--ignore-exclude-lb`.
  zh:
    title: MetalLB 没有可以通告该 Service 地址的节点
    why: 带有标签 exclude-from-external-load-balancers 的节点（如 kubeadm 的控制平面）不参与通告。externalTrafficPolicy 为 Local 时，节点上还必须有该 Service 的 Pod。
    fix: 增加工作节点，或从某个节点上删除该标签。如果集群只有控制平面节点，让 speaker 以 `--ignore-exclude-lb` 启动。
  next:
    - kubectl get nodes -l node.kubernetes.io/exclude-from-external-load-balancers
  samples:
    - 'event="skipping should announce bgp" service=shop/web reason="speaker''s node has labeled ''node.kubernetes.io/exclude-from-external-load-balancers''"'

- id: aws-lb-no-subnet
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'couldn''t auto-discover subnets: {reason...}'
    - 'unable to resolve at least one subnet'
    - 'failed to ensure load balancer: could not find any suitable subnets for creating the ELB'
    - 'could not find any suitable subnets for creating the ELB'
    - 'failed to resolve {count} qualified subnets'
  en:
    title: the controller cannot discover subnets for the AWS load balancer
    why: The usual cause is that no subnet has the right tag and free addresses. The tag is kubernetes.io/role/elb (public) or kubernetes.io/role/internal-elb (private), with value 1.
    fix: Tag the subnets of at least two availability zones, or name them in the subnets annotation.
  zh:
    title: 控制器无法为 AWS 负载均衡器找到子网
    why: 常见原因是没有带所需标签且有空闲地址的子网。标签为 kubernetes.io/role/elb（公有）或 kubernetes.io/role/internal-elb（私有），值为 1。
    fix: 为至少两个可用区的子网添加标签，或在 subnets 注解中指定子网。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to couldn''t auto-discover subnets: unable to resolve at least one subnet (0 match VPC and tags: [kubernetes.io/role/elb])'
    - 'Failed build model due to unable to resolve at least one subnet. Evaluated 3 subnets: 0 are tagged for other clusters, and 3 have insufficient available IP addresses'
    - 'Error syncing load balancer: failed to ensure load balancer: could not find any suitable subnets for creating the ELB'

- id: aws-lb-too-few-zones
  severity: critical
  role: cause
  speakers: any
  patterns: 'subnets count less than minimal required count: {found} < {wanted}'
  en:
    title: the AWS load balancer needs subnets in {wanted} availability zones and has {found}
    why: Only subnets with the right tag, or those that the subnets annotation names, count.
    fix: Tag a subnet of another zone, or add it to the annotation.
  zh:
    title: AWS 负载均衡器需要 {wanted} 个可用区的子网，目前只有 {found} 个
    why: 只计入带有所需标签的子网，或 subnets 注解中指定的子网。
    fix: 为另一个可用区的子网添加标签，或将其加入注解。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to subnets count less than minimal required count: 1 < 2'

- id: aws-lb-unknown-part
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed build model due to couldn''t find all security groups: {reason...}'
    - 'Failed build model due to couldn''t find all subnets, {reason...}'
  en:
    title: 'the load balancer is to use a subnet or security group that AWS does not find: {reason}'
    why: An annotation or the IngressClassParams name it, by its ID or its Name tag.
    fix: Correct the name. It must be in the VPC of the cluster.
  zh:
    title: 负载均衡器所指定的子网或安全组在 AWS 中找不到：{reason}
    why: 注解或 IngressClassParams 通过 ID 或 Name 标签引用了它。
    fix: 修正该名称。它必须位于集群所在的 VPC 中。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to couldn''t find all security groups: requested ids [sg-1, sg-2] but found [sg-1]'

- id: aws-lb-group-differs
  severity: critical
  role: cause
  speakers: any
  patterns: 'Failed build model due to conflicting {what...}: …'
  unless: 'IngressClassParams'
  en:
    title: 'Ingresses that share one AWS load balancer contradict each other: {what}'
    why: All Ingresses with the same group.name are one load balancer, which has this setting once.
    fix: Give them the same annotation, or another group.name.
  zh:
    title: 共用同一个 AWS 负载均衡器的 Ingress 设置互相冲突：{what}
    why: group.name 相同的 Ingress 共用一个负载均衡器，而该设置只能有一个值。
    fix: 为它们设置相同的注解，或使用不同的 group.name。
  next:
    - kubectl get ingress -A -o yaml
  samples:
    - 'Failed build model due to conflicting scheme: map[internal:{} internet-facing:{}]'

- id: aws-lb-name-taken
  severity: critical
  role: cause
  speakers: any
  patterns: 'A load balancer with the same name ''{balancer}'' exists, but with different settings'
  en:
    title: the AWS account already has another load balancer named {balancer}
    why: A name is free only once in a region, and a load balancer made by hand, by another cluster or by an earlier installation has it.
    fix: Delete that one if nobody uses it, or choose another load-balancer-name.
  zh:
    title: AWS 账号中已有另一个名为 {balancer} 的负载均衡器
    why: 同一区域内名称不能重复，它可能由人工、其他集群或之前的安装创建。
    fix: 如果无人使用，将其删除；否则更换 load-balancer-name。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed deploy model due to DuplicateLoadBalancerName: A load balancer with the same name ''shop'' exists, but with different settings'

- id: aws-lb-protected
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'deletion_protection is enabled, cannot delete the ingress: {balanced}'
    - 'deletion_protection is enabled, cannot delete the service: {balanced}'
  en:
    title: the object is not deleted, because its AWS load balancer is protected against deletion
    why: The annotation load-balancer-attributes has deletion_protection.enabled=true.
    fix: If it may go, set that to false; the controller then deletes both.
  zh:
    title: AWS 负载均衡器启用了删除保护，因此该对象无法删除
    why: 注解 load-balancer-attributes 中设置了 deletion_protection.enabled=true。
    fix: 如果确定要删除，将其改为 false，控制器随后会删除两者。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed cleanup due to deletion_protection is enabled, cannot delete the ingress: tea'

- id: aws-lb-class-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'invalid ingress class: {resource} "{class}" not found'
  en:
    title: there is no IngressClass {class}, so the Ingress gets no load balancer
    why: ingressClassName must be the name of an IngressClass of the cluster.
    fix: Create the IngressClass, or correct ingressClassName.
  zh:
    title: IngressClass {class} 不存在，Ingress 无法获得负载均衡器
    why: ingressClassName 必须是集群中某个 IngressClass 的名称。
    fix: 创建该 IngressClass，或修正 ingressClassName。
  next:
    - kubectl get ingressclasses
  samples:
    - 'Failed build model due to invalid ingress class: IngressClass.networking.k8s.io "alb" not found'

- id: aws-controller-no-role
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed build model due to NoCredentialProviders: no valid providers in chain'
    - 'Failed build model due to … no EC2 IMDS role found'
    - 'failed to list hosted zones: … no EC2 IMDS role found'
    - 'failed to list hosted zones: NoCredentialProviders: no valid providers in chain'
  en:
    title: the controller has no AWS role, so it can change nothing in AWS
    why: Its service account has no role, or the pod is older than the annotation that gives it one.
    fix: Give the service account a role (annotation eks.amazonaws.com/role-arn, or EKS Pod Identity) and restart the pod.
  zh:
    title: 控制器没有 AWS 角色，无法在 AWS 中进行任何更改
    why: 它的服务账号没有关联角色，或 Pod 早于关联角色的注解创建。
    fix: 为服务账号关联角色（注解 eks.amazonaws.com/role-arn 或 EKS Pod Identity），然后重启 Pod。
  next:
    - kubectl get serviceaccounts -A -o yaml
  samples:
    - 'Failed build model due to NoCredentialProviders: no valid providers in chain. Deprecated.'
    - 'failed to list hosted zones: operation error Route 53: ListHostedZones, get identity: get credentials: failed to refresh cached credentials, no EC2 IMDS role found, operation error ec2imds: GetMetadata'

- id: aws-lb-no-certificate
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no certificate found for host: {host}'
    - 'couldn''t find certificate with matching hostnames: {host...}'
    - 'none certificate found for host: {host}'
  en:
    title: AWS Certificate Manager has no certificate for {host}
    why: The controller looks in ACM of the load balancer's region for a certificate that fits the host.
    fix: Issue or import it in that region, or name its ARN in alb.ingress.kubernetes.io/certificate-arn.
  zh:
    title: AWS Certificate Manager 中没有 {host} 的证书
    why: 控制器在负载均衡器所在区域的 ACM 中查找与主机名匹配的证书。
    fix: 在该区域签发或导入证书，或在 alb.ingress.kubernetes.io/certificate-arn 中指定其 ARN。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to ingress: shop/web: no certificate found for host: shop.example.com'

- id: aws-lb-security-group
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'expected exactly one securityGroup tagged with {tag} for eni {eni}'
    - 'failed to ensure load balancer: Multiple tagged security groups found for instance {machine}; ensure only the k8s security group is tagged'
    - 'Multiple tagged security groups found for instance {machine}; ensure only the k8s security group is tagged'
  en:
    title: a node must have exactly one security group with the tag {tag|kubernetes.io/cluster/…}
    why: The node has none or several, often since EKS tags its own group too.
    fix: Leave the tag on one security group of the node only.
  zh:
    title: 节点必须恰好有一个带标签 {tag|kubernetes.io/cluster/…} 的安全组
    why: 该节点没有或有多个，常见原因是 EKS 也为自己的安全组添加了标签。
    fix: 只在节点的一个安全组上保留该标签。
  next:
    - kubectl get targetgroupbindings -A
  samples:
    - 'expected exactly one securityGroup tagged with kubernetes.io/cluster/shop for eni eni-0a1b2c3d, got: [sg-1 sg-2] (clusterName: shop)'
    - 'Error syncing load balancer: failed to ensure load balancer: Multiple tagged security groups found for instance i-0a1b2c3d; ensure only the k8s security group is tagged; the tagged groups were sg-1(nodes) sg-2(cluster)'

- id: aws-lb-target-unhealthy
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'Target.FailedHealthChecks'
    - 'Target.Timeout'
    - 'Target.ResponseCodeMismatch'
  en:
    title: the AWS load balancer finds the pod or node unhealthy and sends it nothing
    why: The health check asks for a wrong path or port, or a security group blocks it.
    fix: Compare the healthcheck annotations with what the program answers, then the security groups.
  zh:
    title: AWS 负载均衡器判定 Pod 或节点不健康，不向其发送流量
    why: 健康检查的路径或端口有误，或被安全组阻止。
    fix: 先将 healthcheck 注解与程序的实际响应对照，再检查安全组。
  samples:
    - 'Target.FailedHealthChecks'

- id: aws-lb-pod-address
  severity: critical
  role: cause
  speakers: any
  patterns: 'cannot resolve pod ENI for pods: {pods...}'
  en:
    title: the AWS load balancer cannot reach the pods, because their addresses are not of the VPC
    why: The target type ip needs pods with addresses of the VPC, as the AWS network plugin gives them.
    fix: Use the target type instance, or the AWS network plugin.
  zh:
    title: AWS 负载均衡器无法访问 Pod，因为其地址不属于 VPC
    why: 目标类型 ip 要求 Pod 使用 VPC 地址，即由 AWS 网络插件分配的地址。
    fix: 将目标类型改为 instance，或使用 AWS 网络插件。
  samples:
    - 'cannot resolve pod ENI for pods: [shop/web-1]'

- id: lb-node-of-other-cloud
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'missing prefix hcloud://'
    - 'providerID {id} is invalid for EC2 instances'
    - 'providerID is not specified for node'
  unless: [fargate, hyperpod]
  en:
    title: the load balancer cannot send to the nodes, because they have no provider ID of this cloud
    why: 'The kubelet or k3s started without `--cloud-provider=external`, so the cloud controller never took over the node. An ID such as `k3s://…` comes from the controller that k3s has built in.'
    fix: 'Start the kubelet with `--cloud-provider=external` (k3s: also `--disable-cloud-controller`). A provider ID cannot be changed: delete each Node object and let the node register again.'
  zh:
    title: 节点没有该云平台的 provider ID，负载均衡器无法将流量发往节点
    why: 'kubelet 或 k3s 启动时未带 `--cloud-provider=external`，云控制器因此没有接管节点。`k3s://…` 这样的 ID 来自 k3s 内置的控制器。'
    fix: '为 kubelet 加上 `--cloud-provider=external`（k3s 还需 `--disable-cloud-controller`）。provider ID 无法修改：请删除各 Node 对象，让节点重新注册。'
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
      en: the provider ID of each node
      zh: 各节点的 provider ID
  samples:
    - 'Error syncing load balancer: failed to ensure load balancer: hcops/providerIDToServerID: missing prefix hcloud://: k3s://tea-1'
    - 'providerID k3s://tea-1 is invalid for EC2 instances, node: tea-1'

- id: aws-lb-no-node-port
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'minimum field value of 1, CreateTargetGroupInput.Port'
    - 'TargetGroup port is empty. When using Instance targets, your service'
    - 'service type must be either ''NodePort'' or ''LoadBalancer'''
    - 'unable to support instance target type with an unallocated NodePort'
  en:
    title: the AWS load balancer needs a node port, and the Service has none
    why: With the target type `instance` it sends requests to a port of the nodes.
    fix: 'Set the annotation `alb.ingress.kubernetes.io/target-type: ip` on the ingress, or the type of the Service to NodePort.'
  zh:
    title: AWS 负载均衡器需要节点端口，而该 Service 没有
    why: 目标类型为 `instance` 时，它把请求发往节点的端口。
    fix: '在 Ingress 上设置注解 `alb.ingress.kubernetes.io/target-type: ip`，或将 Service 的类型改为 NodePort。'
  samples:
    - 'Failed deploy model due to InvalidParameter: 1 validation error(s) found. - minimum field value of 1, CreateTargetGroupInput.Port.'

- id: eks-webhook-address
  severity: critical
  role: cause
  speakers: any
  patterns: 'failed calling webhook "{webhook}": … Address is not allowed'
  en:
    title: the control plane of EKS cannot reach the webhook {webhook}
    why: It reaches only addresses of the VPC. A network plugin other than the VPC CNI gives pods other ones.
    fix: Set `hostNetwork` to true for the pods of the webhook (charts have a value for that), with a port that is free on the node.
  zh:
    title: EKS 的控制平面无法访问 Webhook {webhook}
    why: 它只能访问 VPC 的地址，而 VPC CNI 以外的网络插件会给 Pod 分配其他地址。
    fix: 为该 Webhook 的 Pod 把 `hostNetwork` 设为 true（Chart 通常有此选项），并使用节点上空闲的端口。
  samples:
    - 'failed calling webhook "mtargetgroupbinding.elbv2.k8s.aws": Post "https://aws-load-balancer-webhook-service.kube-system.svc:443/mutate?timeout=10s": Address is not allowed'

- id: aws-lb-no-right
  severity: critical
  role: cause
  speakers: any
  patterns: 'is not authorized to perform: elasticloadbalancing:{action}'
  en:
    title: 'the AWS role may not manage load balancers: {action} is refused'
    why: The IAM policy of the controller is older than the controller, or not attached to its role.
    fix: Attach the policy that belongs to the installed release of the controller.
  zh:
    title: AWS 角色无权管理负载均衡器：{action} 被拒绝
    why: 控制器的 IAM 策略比控制器版本旧，或没有附加到其角色。
    fix: 附加与所装控制器版本对应的策略。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed deploy model due to AccessDenied: User: arn:aws:sts::123456789012:assumed-role/alb is not authorized to perform: elasticloadbalancing:AddTags on resource: arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/web'

- id: aws-ec2-denied
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'UnauthorizedOperation: You are not'
  en:
    title: the AWS role of this program lacks a right on EC2
    why: 'It stands after `perform:`, or encoded: `aws sts decode-authorization-message` shows it.'
    fix: Attach the policy from the documentation of the program to its role. Without a role of its own, it uses that of the node.
  zh:
    title: 该程序的 AWS 角色缺少 EC2 权限
    why: 具体权限见 `perform:` 之后，或在编码的消息中：可用 `aws sts decode-authorization-message` 解码。
    fix: 将该程序文档中的策略附加到其角色。没有自己的角色时，它使用节点的角色。
  samples:
    - 'UnauthorizedOperation: You are not authorized to perform this operation. status code: 403, request id: 1'

- id: aws-lb-failed
  severity: critical
  role: wrapper
  speakers: any
  covers: [not-supported]
  superseded_by: aws-lb-no-node-port
  patterns:
    - 'Failed build model due to {reason...}'
    - 'Failed deploy model due to {reason...}'
  en:
    title: 'the AWS load balancer is not set up: {reason}'
    why: The controller tries again by itself.
    fix: Correct the annotation, Service or right that the reason names.
  zh:
    title: AWS 负载均衡器未能创建：{reason}
    why: 控制器会自动重试。
    fix: 修正原因中提到的注解、Service 或权限。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed build model due to ingress: shop/web: unsupported pathType: Regex'

- id: google-lb-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Translation failed: invalid ingress spec: {reason...}'
    - 'Error syncing to GCP: error running load balancer syncing routine: {reason...}'
    - 'Error syncing to GCP: {reason...}'
    - 'error running load balancer syncing routine: {reason...}'
  en:
    title: 'Google''s load balancer is not set up: {reason}'
    why: The controller tries again by itself.
    fix: Correct the Service, annotation or quota that the reason names.
  zh:
    title: Google 负载均衡器未能配置：{reason}
    why: 控制器会自动重试。
    fix: 修正原因中提到的 Service、注解或配额。
  next:
    - kubectl describe {object}
  samples:
    - 'Translation failed: invalid ingress spec: failed to validate prefix path /tea/* due to invalid wildcard'
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer web does not exist: invalid ingress frontend configuration'

- id: google-lb-service-type
  severity: critical
  role: cause
  speakers: any
  patterns: 'Translation failed: invalid ingress spec: service "{service}" is type "{type}", expected "NodePort" or "LoadBalancer"'
  en:
    title: Google's load balancer cannot reach the Service {service}, because its type is {type}
    why: Without container-native load balancing (NEG), requests come in through a port of the nodes.
    fix: 'Add the annotation `cloud.google.com/neg: ''{"ingress": true}''` to the Service, or set its type to NodePort.'
  zh:
    title: Google 负载均衡器无法访问 Service {service}，因为其类型为 {type}
    why: 未使用容器原生负载均衡（NEG）时，请求通过节点端口进入。
    fix: '为该 Service 添加注解 `cloud.google.com/neg: ''{"ingress": true}''`，或将其类型改为 NodePort。'
  next:
    - kubectl get services -A
  samples:
    - 'Translation failed: invalid ingress spec: service "shop/web" is type "ClusterIP", expected "NodePort" or "LoadBalancer" when not using NEGs'

- id: google-lb-no-protocol
  severity: critical
  role: cause
  speakers: any
  patterns: 'both HTTP and HTTPS are disabled (kubernetes.io/ingress.allow-http is false and there is no valid TLS configuration)'
  en:
    title: the Ingress allows neither HTTP nor HTTPS, so it gets no load balancer
    why: The annotation kubernetes.io/ingress.allow-http is false, and no valid certificate is there yet.
    fix: Create the certificate first. If cert-manager is to issue it over HTTP, allow HTTP until then.
  zh:
    title: Ingress 既不允许 HTTP 也不允许 HTTPS，因此没有负载均衡器
    why: 注解 kubernetes.io/ingress.allow-http 为 false，而有效的证书尚不存在。
    fix: 先创建证书。如果由 cert-manager 通过 HTTP 验证签发，在此之前请允许 HTTP。
  next:
    - kubectl describe {object}
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: invalid configuration: both HTTP and HTTPS are disabled (kubernetes.io/ingress.allow-http is false and there is no valid TLS configuration); your Ingress will not be able to serve any traffic'

- id: google-lb-no-proxy-subnet
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Error syncing to GCP: error running load balancer syncing routine: … An active proxy-only subnetwork is required in the same region and VPC'
    - 'An active proxy-only subnetwork is required in the same region and VPC'
  en:
    title: the VPC has no proxy-only subnet in this region, which Google's load balancer needs
    why: Internal and regional load balancers run their proxies there.
    fix: Create one with `gcloud compute networks subnets create` and `--purpose=REGIONAL_MANAGED_PROXY --role=ACTIVE`.
  zh:
    title: VPC 在该区域没有仅限代理的子网，而 Google 负载均衡器需要它
    why: 内部和区域级负载均衡器在该子网中运行代理。
    fix: 使用 `gcloud compute networks subnets create` 并指定 `--purpose=REGIONAL_MANAGED_PROXY --role=ACTIVE` 创建。
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: googleapi: Error 400: Invalid value for field ''resource.target'': ''tea''. An active proxy-only subnetwork is required in the same region and VPC as the forwarding rule., invalid'

- id: lb-address-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Error syncing to GCP: error running load balancer syncing routine: … the given static IP name {address} doesn''t translate to an existing static IP'
    - 'failed to ensure load balancer: requested ip "{address}" is neither static nor assigned to the LB'
    - 'failed to ensure load balancer: {step}: cannot find public IP with IP address {address} in resource group {group}'
  en:
    title: the cloud has no reserved address {address} that this load balancer may use
    why: It does not exist, or is in another region, project or resource group, or of another kind (global, regional, network tier).
    fix: Reserve it where the load balancer looks for it, or correct the name in the Service or Ingress.
  zh:
    title: 云平台中没有可供该负载均衡器使用的预留地址 {address}
    why: 它不存在，或位于其他区域、项目或资源组，或类型不符（全球、区域、网络层级）。
    fix: 在负载均衡器查找的位置预留该地址，或修正 Service 或 Ingress 中的名称。
  next:
    - kubectl describe {object}
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: the given static IP name shop-ip doesn''t translate to an existing static IP.'
    - 'Error syncing load balancer: failed to ensure load balancer: requested ip "192.0.2.9" is neither static nor assigned to the LB'
    - 'Error syncing load balancer: failed to ensure load balancer: findMatchedPIPByLoadBalancerIP: cannot find public IP with IP address 192.0.2.9 in resource group shop'

- id: lb-address-taken
  severity: critical
  role: cause
  speakers: any
  patterns: 'Error syncing to GCP: error running load balancer syncing routine: … ''{address}''. Specified IP address is in-use and would result in a conflict'
  en:
    title: another load balancer already has the address {address}
    why: Another Ingress or Service uses it, or one that was deleted left its forwarding rule behind.
    fix: Find the rule with `gcloud compute forwarding-rules list` and delete it if it is a leftover. Otherwise reserve another address.
  zh:
    title: 地址 {address} 已被另一个负载均衡器使用
    why: 它属于另一个 Ingress 或 Service，或已删除的对象遗留了转发规则。
    fix: 用 `gcloud compute forwarding-rules list` 找到该规则，如为遗留则删除；否则预留另一个地址。
  next:
    - kubectl get ingress,services -A
  samples:
    - 'Error syncing to GCP: error running load balancer syncing routine: loadbalancer tea does not exist: googleapi: Error 400: Invalid value for field ''resource.IPAddress'': ''192.0.2.9''. Specified IP address is in-use and would result in a conflict., invalid'

- id: azure-lb-no-right
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to ensure load balancer: … AuthorizationFailed … does not have authorization to perform action ''{action}'''
    - 'failed to ensure load balancer: … AuthorizationFailed … does not have permission to perform action ''{action}'''
  en:
    title: 'the cluster''s Azure identity may not set up the load balancer: {action}'
    why: The network or the address is in a resource group on which the identity has no role.
    fix: Give the cluster's identity the role Network Contributor there. It takes effect within minutes.
  zh:
    title: 集群的 Azure 身份无权配置负载均衡器：{action}
    why: 网络或地址所在的资源组没有为该身份分配角色。
    fix: 在该处为集群的身份分配 Network Contributor（网络参与者）角色，几分钟内生效。
  next:
    - kubectl describe {object}
  samples:
    - 'Error syncing load balancer: failed to ensure load balancer: Retriable: false, RetryAfter: 0s, HTTPStatusCode: 403, RawError: {"error":{"code":"AuthorizationFailed","message":"The client ''x'' with object id ''x'' does not have authorization to perform action ''Microsoft.Network/virtualNetworks/subnets/read'' over scope ''/subscriptions/0''"}}'

# Istio, Linkerd

- id: istio-no-configuration
  severity: critical
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'config not received from XDS server (is Istiod running?)'
    - 'config not received from Pilot (is Pilot running?)'
    - 'Envoy proxy is NOT ready: cds updates: 0 successful'
  en:
    title: the proxy has no usable configuration from istiod
    why: istiod is down or refuses the proxy, its port 15012 is blocked, or Envoy rejects what it sends (`rejected` above 0).
    fix: Check the pods of istiod, then whether this pod may reach port 15012.
  zh:
    title: 代理没有从 istiod 获得可用的配置
    why: istiod 已停止或拒绝该代理，其 15012 端口被拦截，或者 Envoy 拒绝了下发的配置（`rejected` 大于 0）。
    fix: 检查 istiod 的 Pod，再检查该 Pod 能否访问 15012 端口。
  next:
    - kubectl get pods -n istio-system
    - kubectl logs -n istio-system deploy/istiod
  samples:
    - 'Envoy proxy is NOT ready: config not received from XDS server (is Istiod running?): cds updates: 0 successful, 0 rejected; lds updates: 0 successful, 0 rejected'

- id: envoy-no-control-plane
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'gRPC config stream closed: 14, {reason...}'
  en:
    title: 'Envoy does not reach its control plane: {reason}'
    why: It keeps its last configuration; a new proxy does not become ready. With Istio the control plane is istiod, port 15012.
    fix: Check the pods of the control plane, then DNS and NetworkPolicies between it and this pod.
  zh:
    title: Envoy 无法连接控制平面：{reason}
    why: 它会保留最近的配置；新的代理则无法就绪。Istio 的控制平面是 istiod，端口 15012。
    fix: 检查控制平面的 Pod，再检查它与该 Pod 之间的 DNS 和 NetworkPolicy。
  next:
    - kubectl get pods,services -n istio-system
  samples:
    - 'StreamAggregatedResources gRPC config stream closed: 14, no healthy upstream'

- id: istio-proxy-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'code = Unauthenticated desc = authentication failure'
    - 'Failed to authenticate client from {address}: {reason...}'
  en:
    title: istiod does not accept the service account token of the proxy
    why: The token has expired or has another audience, or the pod belongs to a cluster that istiod does not know.
    fix: 'The log of istiod says why: look for "Failed to authenticate client". A restarted pod gets a new token.'
  zh:
    title: istiod 不接受该代理的 ServiceAccount 令牌
    why: 令牌已过期、受众不符，或该 Pod 属于 istiod 不认识的集群。
    fix: istiod 的日志会说明原因：查找“Failed to authenticate client”。重启 Pod 会得到新令牌。
  next:
    - kubectl logs -n istio-system deploy/istiod
  samples:
    - 'upstream terminated with unexpected error rpc error: code = Unauthenticated desc = authentication failure'

- id: istio-starting
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Envoy proxy is NOT ready: failed to get readiness stats'
    - 'Envoy proxy is NOT ready: failed retrieving Envoy stats'
  en:
    title: the sidecar is still starting
    why: Normal for some seconds after the start and before the end of a pod.
    fix: Wait. If it stays so, read the log of the container istio-proxy.
  zh:
    title: Sidecar 仍在启动
    why: 在 Pod 启动后和终止前的几秒内属正常。
    fix: 请稍候。如果持续存在，请查看 istio-proxy 容器的日志。
  next:
    - kubectl logs {pod} -c istio-proxy
  samples:
    - 'Envoy proxy is NOT ready: failed to get readiness stats: Get "http://127.0.0.1:15000/stats": dial tcp 127.0.0.1:15000: connect: connection refused'

- id: istio-install-waits
  severity: critical
  role: outcome
  speakers: any
  patterns: '✘ {part...} encountered an error: failed to wait for resource: resources not ready after {time}'
  en:
    title: 'a part of Istio did not become ready: {part}'
    why: Its pod has no node, cannot pull its image, or gets no configuration from istiod.
    fix: Look at the pods in istio-system, mend what they say, and run the installation again.
  zh:
    title: Istio 的组件未能就绪：{part}
    why: 其 Pod 没有可用节点、无法拉取镜像，或没有从 istiod 收到配置。
    fix: 查看 istio-system 中的 Pod，解决其中的问题后重新安装。
  next:
    - kubectl describe pods -n istio-system
  samples: '✘ Ingress gateways encountered an error: failed to wait for resource: resources not ready after 5m0s: timed out waiting for the condition'

- id: istio-configuration-rejected
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'config received from XDS server, but was rejected'
    - 'ACK ERROR {proxy}'
    - 'gRPC config for {type} rejected: {reason...}'
    - 'listener {listener} validation failed: … caused by: {reason...}'
  en:
    title: 'the sidecar rejects its configuration: {reason|it is not valid}'
    why: Mostly an EnvoyFilter does not fit this release of Istio, or a Gateway names an unusable certificate.
    fix: Undo the last change. istiod logs which part was rejected and why.
  zh:
    title: Sidecar 拒绝其配置：{reason|配置无效}
    why: 多半是 EnvoyFilter 与该 Istio 版本不兼容，或 Gateway 引用了不可用的证书。
    fix: 撤销最近的更改。istiod 的日志会说明哪部分被拒绝及其原因。
  next:
    - kubectl get envoyfilters -A
    - kubectl logs -n istio-system deploy/istiod
  samples:
    - 'Envoy proxy is NOT ready: config received from XDS server, but was rejected: cds updates: 1 successful, 0 rejected; lds updates: 0 successful, 1 rejected'
    - 'gRPC config for type.googleapis.com/envoy.config.listener.v3.Listener rejected: Error adding/updating listener(s) 0.0.0.0_8443'

- id: istio-no-certificate
  severity: critical
  role: wrapper
  speakers: any
  covers: [connection-refused]
  patterns:
    - 'failed to warm certificate: {reason...}'
    - 'failed to generate workload certificate: {reason...}'
    - 'create certificate: rpc error: {reason...}'
    - 'ca request failed, starting attempt'
  en:
    title: the sidecar cannot get its certificate from istiod
    why: Either istiod is down or refuses the proxy, or it cannot be reached because port 15012 is blocked.
    fix: Check the pods of istiod, then whether this pod may reach port 15012.
  zh:
    title: Sidecar 无法从 istiod 获得证书
    why: 可能是 istiod 已停止或拒绝该代理，也可能是 15012 端口被拦截，无法访问。
    fix: 检查 istiod 的 Pod，再检查该 Pod 能否访问 15012 端口。
  next:
    - kubectl get pods,services -n istio-system
  samples:
    - 'failed to warm certificate: failed to generate workload certificate: create certificate: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 10.96.8.20:15012: connect: connection refused"'

- id: istio-node-not-ready
  severity: critical
  role: cause
  speakers: any
  patterns: 'iptables validation failed; workload is not ready for Istio'
  en:
    title: the pod started before Istio's network plugin was ready on its node
    why: So its traffic is not led through the sidecar, and it refuses to run.
    fix: Delete the pod. If the new one fails too, look at istio-cni-node on that node.
  zh:
    title: Pod 启动时，所在节点上的 Istio 网络插件尚未就绪
    why: 因此其流量不经过 Sidecar，Pod 拒绝运行。
    fix: 删除该 Pod。如果新的 Pod 仍然失败，检查该节点上的 istio-cni-node。
  samples:
    - 'Failed to start istio-validation: iptables validation failed; workload is not ready for Istio.'

- id: istio-access-denied
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'RBAC: access denied'
    - 'rbac_access_denied_matched_policy['
  en:
    title: an AuthorizationPolicy of the mesh refuses the request
    why: Once a workload has a policy that allows something, everything else is refused. Calls from pods without a sidecar have no identity.
    fix: Add the caller's service account or namespace to a rule of the policy.
  zh:
    title: 服务网格的 AuthorizationPolicy 拒绝了请求
    why: 工作负载一旦有了允许规则，其他请求都会被拒绝。没有 Sidecar 的 Pod 发出的请求不带身份。
    fix: 在策略的规则中加入调用方的 ServiceAccount 或命名空间。
  next:
    - kubectl get authorizationpolicies -A
  samples:
    - 'RBAC: access denied'

- id: istio-tunnel-blocked
  severity: critical
  role: cause
  speakers: any
  patterns: 'maybe a NetworkPolicy is blocking HBONE port 15008'
  en:
    title: a NetworkPolicy or firewall seems to block port 15008, through which ambient pods talk
    why: ztunnel sends all traffic of the mesh to this port of the other pod, whatever port the program uses.
    fix: Allow TCP 15008 to the pods in their NetworkPolicies, and between the nodes.
  zh:
    title: NetworkPolicy 或防火墙可能阻止了 15008 端口，而 ambient 模式的 Pod 通过它通信
    why: 无论程序使用哪个端口，ztunnel 都会将网格流量发往对方 Pod 的这个端口。
    fix: 在这些 Pod 的 NetworkPolicy 中以及节点之间放行 TCP 15008。
  next:
    - kubectl get networkpolicies -A
  samples:
    - 'error="connection timed out, maybe a NetworkPolicy is blocking HBONE port 15008: deadline has elapsed"'

- id: istio-token-refused
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Jwt is missing'
    - 'Jwt is expired'
    - 'Jwt issuer is not configured'
    - 'Jwt verification fails'
    - 'Jwks remote fetch is failed'
    - 'Jwks doesn''t have key to match kid or alg from Jwt'
  en:
    title: the caller's token (JWT) is not accepted
    why: It is missing, expired, from an unknown issuer, or signed with a new key that the mesh has not fetched yet.
    fix: Get a new token, and compare its issuer with issuer and jwksUri of the RequestAuthentication.
  zh:
    title: 调用方的令牌（JWT）未被接受
    why: 令牌缺失、已过期、签发者未知，或使用了网格尚未获取的新密钥签名。
    fix: 获取新令牌，并将其签发者与 RequestAuthentication 的 issuer 和 jwksUri 核对。
  next:
    - kubectl get requestauthentications -A
  samples:
    - 'Jwt is expired'

- id: istio-analyze-missing
  severity: warning
  role: cause
  speakers: any
  patterns: '[IST0101] ({what...}) Referenced {kind} not found: "{reference}"'
  en:
    title: the mesh configuration names {reference}, which does not exist
    why: The route or rule has no effect until the {kind} exists.
    fix: Create it, or correct the name. A name in another namespace must be written in full.
  zh:
    title: 网格配置引用的 {reference} 不存在
    why: 在该 {kind} 存在之前，路由或规则不会生效。
    fix: 创建该对象或修正名称。其他命名空间中的名称必须写全称。
  next:
    - kubectl get gateways.networking.istio.io,virtualservices,destinationrules -A
  samples:
    - 'Error [IST0101] (VirtualService shop/web) Referenced gateway not found: "web-gateway"'

- id: istio-analyze-finding
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Error [IST{code}] ({thing...}) {finding...}'
    - 'Warning [IST{code}] ({thing...}) {finding...}'
  en:
    title: '{finding}'
    why: '`istioctl analyze` says so of {thing}.'
    fix: https://istio.io/latest/docs/reference/config/analysis/ explains IST{code}.
  zh:
    title: Istio 配置问题：{finding}
    why: '`istioctl analyze` 针对 {thing} 的结论。'
    fix: IST{code} 的说明见 https://istio.io/latest/zh/docs/reference/config/analysis/。
  samples:
    - 'Warning [IST0132] (VirtualService shop/web) one or more host [shop.example.com] defined in VirtualService shop/web not found in Gateway shop/gw.'

- id: linkerd-no-identity
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to obtain identity error='
    - 'linkerd_proxy_identity_client::certify: Failed to obtain identity'
    - 'Failed to certify identity'
    - 'Waiting for identity to be initialized...'
    - 'Failed to resolve control-plane component'
  en:
    title: the Linkerd proxy cannot get its identity certificate
    why: Either the identity service of the control plane is down or unreachable, or the trust anchor or issuer certificate has expired.
    fix: Run `linkerd check`; it names an expired certificate.
  zh:
    title: Linkerd 代理无法获得身份证书
    why: 可能是控制平面的 identity 服务已停止或无法访问，也可能是信任锚或签发者证书已过期。
    fix: 运行 `linkerd check`，它会指出过期的证书。
  next:
    - kubectl get pods -n linkerd
  samples:
    - 'WARN ThreadId(01) linkerd_app: Waiting for identity to be initialized...'
    - 'Failed to obtain identity error=status: Unavailable'

- id: linkerd-certificate-expired
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{certificate} not valid anymore. Expired on {date}'
    - 'issuer certificate is not valid anymore. Expired on {date}'
  en:
    title: 'a certificate of Linkerd expired on {date}: {certificate|that of the issuer}'
    why: New proxies get no certificate, and those that run lose theirs within a day.
    fix: Renew it as `linkerd check` links to, then restart the control plane and the meshed pods. An expired trust anchor (root) has to be replaced together with the issuer.
  zh:
    title: Linkerd 的证书已于 {date} 过期：{certificate|签发者证书}
    why: 新的代理得不到证书，运行中的代理也会在一天内失去证书。
    fix: 按 `linkerd check` 给出的链接更新证书，然后重启控制平面和网格中的 Pod。信任锚（根证书）过期时，必须连同签发者证书一起更换。
  samples:
    - 'issuer certificate is not valid anymore. Expired on 2026-02-19T09:21:08Z'
    - '* 1996079417 identity.linkerd.cluster.local not valid anymore. Expired on 2026-02-19T13:08:18Z'

- id: linkerd-request-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unauthorized request on route'
    - 'linkerd_app_inbound::policy::http: Request denied'
    - 'linkerd_app_inbound::policy::tcp: Connection denied'
  en:
    title: a policy of Linkerd refuses the request
    why: A Server exists for this port, and no AuthorizationPolicy admits the caller.
    fix: Admit the caller's service account in an AuthorizationPolicy.
  zh:
    title: Linkerd 的策略拒绝了请求
    why: 该端口有对应的 Server，但没有 AuthorizationPolicy 允许该调用方。
    fix: 在 AuthorizationPolicy 中允许调用方的 ServiceAccount。
  next:
    - kubectl get servers,authorizationpolicies -A
  samples:
    - 'unauthorized request on route'

- id: linkerd-fail-fast
  severity: critical
  role: state
  speakers: any
  patterns: 'service in fail-fast'
  en:
    title: the Linkerd proxy finds no endpoint that answers, so requests fail at once
    why: The pods behind the Service are not ready or overloaded, or their proxies do not answer.
    fix: Look at the endpoints of the Service that the line names, and at the proxies of its pods.
  zh:
    title: Linkerd 代理找不到有响应的端点，请求立即失败
    why: Service 后端的 Pod 未就绪或过载，或其代理没有响应。
    fix: 检查该行所示 Service 的端点及其 Pod 的代理。
  samples:
    - 'linkerd_app_outbound: HTTP Logical service in fail-fast'

- id: linkerd-part-not-ready
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'The "{pod}" pod''s "{container}" container is not ready'
    - 'pod/{pod} container {container} is not ready'
    - 'No running pods for "{container}"'
  en:
    title: 'a part of Linkerd is not ready: {container}'
    why: '`linkerd check` stops here, because the rest needs the control plane.'
    fix: Read its log; the probes in its description say what fails.
  zh:
    title: Linkerd 的组件 {container} 未就绪
    why: 其余检查依赖控制平面，因此 `linkerd check` 在此停止。
    fix: 查看其日志；其描述中的探针说明了失败之处。
  next:
    - kubectl get pods -n linkerd
  samples:
    - 'The "linkerd-controller-5d8f" pod''s "linkerd-proxy" container is not ready'
    - 'pod/linkerd-destination-5d8f container linkerd-proxy is not ready'

# oauth2-proxy

- id: oauth2-proxy-cookie-secret
  severity: critical
  role: cause
  speakers: any
  patterns: 'must be 16, 24, or 32 bytes to create an AES cipher, but is {length} bytes'
  en:
    title: the cookie secret of oauth2-proxy has {length} bytes, not 16, 24 or 32
    why: Mostly a line break or another round of base64 got into the Secret.
    fix: Create a new one with `openssl rand -base64 32 | tr -- '+/' '-_'` and store it without a line break.
  zh:
    title: oauth2-proxy 的 Cookie 密钥为 {length} 字节，应为 16、24 或 32 字节
    why: 多半是 Secret 中混入了换行符，或多做了一次 base64 编码。
    fix: 用 `openssl rand -base64 32 | tr -- '+/' '-_'` 重新生成，保存时不要带换行符。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'cookie_secret must be 16, 24, or 32 bytes to create an AES cipher, but is 45 bytes'

- id: oidc-issuer-differs
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'issuer did not match the issuer returned by provider, expected "{expected}" got "{got}"'
    - 'issuer URL provided to client ("{expected}") did not match the issuer URL returned by provider ("{got}")'
  en:
    title: the login server calls itself {got}, not {expected}
    why: Both addresses must be the same to the letter, also the slash at the end.
    fix: Set the issuer URL to {got}.
  zh:
    title: 登录服务器的签发者是 {got}，而不是 {expected}
    why: 两个地址必须完全一致，包括末尾的斜杠。
    fix: 将签发者 URL 设为 {got}。
  next:
    - kubectl describe {object}
  samples:
    - 'oidc: issuer did not match the issuer returned by provider, expected "https://login.example.com" got "https://login.example.com/"'

- id: oidc-client-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error redeeming code during OAuth2 callback: {reason...}'
    - '"error":"invalid_client"'
    - '"error":"unauthorized_client"'
    - 'redirect_uri_mismatch'
  en:
    title: the application cannot complete the OAuth2 login
    why: 'The usual cause is that the login server refuses the application: its client ID, secret or redirect address differs from the registered one, or the secret has expired.'
    fix: Compare all three with the registration at the login server.
  zh:
    title: 应用无法完成 OAuth2 登录
    why: 常见原因是登录服务器拒绝该应用：客户端 ID、密钥或重定向地址与登记的不一致，或密钥已过期。
    fix: 将这三项与登录服务器上的登记信息核对。
  next:
    - kubectl describe {object}
  samples:
    - 'Error redeeming code during OAuth2 callback: token exchange failed: oauth2: "invalid_client"'

- id: oauth2-proxy-user-refused
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Invalid authentication via OAuth2: unauthorized'
    - 'email in id_token ({email}) isn''t verified'
  en:
    title: the user logged in, but oauth2-proxy does not admit them
    why: Their e-mail address or group is not on its list, or the login server has not verified the address.
    fix: Add the domain to --email-domain or the group to --allowed-group.
  zh:
    title: 用户已登录，但 oauth2-proxy 不允许其访问
    why: 其邮箱或用户组不在允许列表中，或登录服务器尚未验证该邮箱。
    fix: 将域名加入 --email-domain，或将用户组加入 --allowed-group。
  next:
    - kubectl describe {object}
  samples:
    - '[AuthFailure] Invalid authentication via OAuth2: unauthorized'
