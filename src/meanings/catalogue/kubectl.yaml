# Answers of the API server as kubectl, helm and client-go report them.
# docs/meanings.md describes the format.

# On the way to the API server.

- id: kube-server-refused
  severity: critical
  role: cause
  speakers: any
  superseded_by: apiserver-down
  patterns:
    - 'The connection to the server {server} was refused'
    - 'Kubernetes cluster unreachable: Get "{url}": dial tcp {server}: connect: connection refused'
    - 'cluster reachability check failed: … dial tcp {server}: connect: connection refused'
    - 'Unable to connect to the server: dial tcp {server}: connectex: No connection could be made because the target machine actively refused it'
    - 'Get "https://localhost:{port}/api{path}": dial tcp {server}: connect: connection refused'
    - 'Get "https://127.0.0.1:{port}/api{path}": dial tcp {server}: connect: connection refused'
  unless: ['localhost:8080', '[::1]:8080', '127.0.0.1:8080', ':7445', 'ensure lease', 'failed to list']
  en:
    title: nothing answers at the API server's address {server}
    why: kube-apiserver is down, or the kubeconfig names a wrong address or port.
    fix: Compare the address with that of the cluster. If it is right, find out on the control plane why kube-apiserver does not run.
  zh:
    title: API 服务器的地址 {server} 没有响应
    why: kube-apiserver 没有运行，或 kubeconfig 中的地址或端口有误。
    fix: 核对该地址是否属于目标集群；如果无误，到控制平面节点上查明 kube-apiserver 为何没有运行。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
    - node: 'crictl ps -a --name kube-apiserver'
      en: whether the API server runs
      zh: API 服务器是否在运行
  variants:
    - when: {speakers: [node]}
      en:
        title: 'the API server at {server} refuses connections'
        why: 'kube-apiserver is not running there, or has not started yet. This service only reports it.'
        fix: 'Find out on the control-plane node why kube-apiserver or etcd exits, and read its log.'
      zh:
        title: '{server} 的 API 服务器拒绝连接'
        why: '那里的 kube-apiserver 没有运行，或尚未启动。该服务只是报告了这一点。'
        fix: '在控制平面节点上查明 kube-apiserver 或 etcd 为何退出，并查看其日志。'
      next:
        - node: 'crictl ps -a --name ''kube-apiserver|etcd'''
          en: 'which of the two has exited'
          zh: '两者中哪个已退出'
  samples:
    - 'The connection to the server 10.0.0.10:6443 was refused - did you specify the right host or port?'
    - 'Error: UPGRADE FAILED: Kubernetes cluster unreachable: Get "https://127.0.0.1:58719/version": dial tcp 127.0.0.1:58719: connect: connection refused'

- id: kube-server-localhost
  severity: critical
  role: cause
  speakers: [tool, installer]
  superseded_by: [kubectl-no-config, apiserver-down]
  patterns:
    - 'The connection to the server localhost:8080 was refused'
    - 'dial tcp [::1]:8080: connectex: No connection could be made'
    - 'dial tcp 127.0.0.1:8080: connectex: No connection could be made'
    - 'dial tcp 127.0.0.1:8080: connect: connection refused'
    - 'dial tcp [::1]:8080: connect: connection refused'
    - 'dial tcp 127.0.0.1:8080: connect: connection refused … /api'
    - 'Get "http://localhost:8080/'
  en:
    title: no kubeconfig was found, so kubectl asks localhost:8080 instead
    why: Common after `sudo`, in a new shell, or on a node that is no control plane.
    fix: Point KUBECONFIG to the file of your cluster, or place it at ~/.kube/config for the user who runs the command.
  zh:
    title: kubectl 没有可用的 kubeconfig，转而访问 localhost:8080
    why: 常见于使用 sudo、新开终端，或在工作节点上执行命令。
    fix: 将 KUBECONFIG 指向集群的配置文件，或把它放到当前用户的 ~/.kube/config。
  next:
    - run: 'kubectl config view'
      en: which configuration kubectl sees
      zh: kubectl 读到的配置
  samples:
    - 'The connection to the server localhost:8080 was refused - did you specify the right host or port?'

- id: kube-server-timeout
  severity: critical
  role: cause
  speakers: [tool, installer]
  superseded_by: apiserver-down
  patterns:
    - 'Unable to connect to the server: dial tcp {server}: i/o timeout'
    - 'Unable to connect to the server: dial tcp {server}: connect: operation timed out'
    - 'Unable to connect to the server: dial tcp {server}: connect: connection timed out'
    - 'Unable to connect to the server: dial tcp {server}: connectex: A connection attempt failed because the connected party did not properly respond'
    - 'Kubernetes cluster unreachable: … dial tcp {server}: i/o timeout'
    - 'Unable to connect to the server: net/http: request canceled while waiting for connection (Client.Timeout exceeded'
    - 'Unable to connect to the server: context deadline exceeded'
  en:
    title: 'no answer from the API server at {server|its address}: the network does not let the request through'
    why: A VPN is missing, a firewall is in between, the endpoint is private, or the address no longer exists.
    fix: Connect the VPN, allow your address in the firewall, and check that the kubeconfig has the cluster's present address.
  zh:
    title: '{server|配置的地址} 上的 API 服务器没有应答：请求无法通过网络'
    why: 未连接 VPN、被防火墙拦截、API 端点仅限内网访问，或地址已失效。
    fix: 连接 VPN，在防火墙中放行你的地址，并核对 kubeconfig 中的集群地址是否仍然有效。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Unable to connect to the server: dial tcp 10.0.0.10:6443: i/o timeout'
    - 'Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)'

- id: kube-server-no-route
  severity: critical
  role: cause
  speakers: any
  superseded_by: apiserver-down
  patterns:
    - 'Unable to connect to the server: dial tcp {server}: connect: no route to host'
    - 'Unable to connect to the server: dial tcp {server}: connect: network is unreachable'
    - 'Unable to connect to the server: dial tcp {server}: connect: host is down'
  en:
    title: there is no network path to the API server {server}
    why: The machine is switched off, its firewall rejects the port, or your own host has no route to that network.
    fix: Check that the control-plane host is up and its port open, and that your VPN or route to that network is active.
  zh:
    title: 没有通往 API 服务器 {server} 的网络路径
    why: 该主机已关机、其防火墙拒绝了该端口，或者本机没有到该网络的路由。
    fix: 确认控制平面主机已开机且端口开放，并确认 VPN 或路由有效。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Unable to connect to the server: dial tcp 10.0.0.10:6443: connect: no route to host'

- id: kube-server-unknown-host
  severity: critical
  role: cause
  speakers: [tool, installer]
  superseded_by: apiserver-down
  patterns:
    - 'Unable to connect to the server: dial tcp: lookup {host} on {resolver}: no such host'
    - 'Unable to connect to the server: dial tcp: lookup {host}: no such host'
    - 'Kubernetes cluster unreachable: … dial tcp: lookup {host}: no such host'
    - 'Kubernetes cluster unreachable: … dial tcp: lookup {host} on {resolver}: no such host'
    - 'Unable to connect to the server: dial tcp: lookup {host} on {resolver}: server misbehaving'
    - 'Unable to connect to the server: dial tcp: lookup {host}: Temporary failure in name resolution'
    - 'Unable to connect to the server: dial tcp: lookup {host} on {resolver}: read udp'
  en:
    title: the name of the API server, {host}, does not resolve in DNS
    why: The cluster was deleted or has got a new name, or the name is private and only known inside the VPN or the cloud network.
    fix: Connect the VPN, or fetch a new kubeconfig. If the cluster is gone, remove its context.
  zh:
    title: DNS 无法解析 API 服务器的主机名 {host}
    why: 集群已被删除或更换了名称，或者该名称是私有域名，只有在 VPN 或云内网中才能解析。
    fix: 连接 VPN，或重新获取 kubeconfig；如果集群已不存在，删除对应的上下文。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Unable to connect to the server: dial tcp: lookup api.shop.example.com on 10.0.0.2:53: no such host'

- id: kube-server-eof
  severity: critical
  role: cause
  speakers: any
  superseded_by: apiserver-down
  patterns:
    - 'Unable to connect to the server: EOF'
    - 'Unable to connect to the server: unexpected EOF'
    - 'Unable to connect to the server: read tcp … connection reset by peer'
    - 'Unable to connect to the server: write tcp … broken pipe'
    - 'Unable to connect to the server: http2: client connection lost'
    - 'Unable to connect to the server: http2: server sent GOAWAY'
  en:
    title: the connection to the API server was closed before it answered
    why: A load balancer or proxy has no working API server behind it, or the API server restarts.
    fix: Repeat the command. If it stays so, check the load balancer's backends and whether the API servers run.
  zh:
    title: 与 API 服务器的连接在得到应答前被关闭
    why: 负载均衡器或代理后面没有可用的 API 服务器，或者 API 服务器正在重启。
    fix: 重试该命令；如果依旧如此，检查负载均衡器的后端以及 API 服务器是否在运行。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is ready
      zh: API 服务器是否就绪
  samples:
    - 'Unable to connect to the server: EOF'

- id: kube-server-handshake-timeout
  severity: critical
  role: cause
  speakers: any
  superseded_by: apiserver-down
  patterns: 'Unable to connect to the server: net/http: TLS handshake timeout'
  en:
    title: the API server accepts connections but is too slow to start a session
    why: The control plane is overloaded or out of memory, or a proxy or a wrong MTU on the way swallows packets.
    fix: Check CPU and memory of the control-plane host; from outside, check proxy settings (HTTPS_PROXY, NO_PROXY) and the VPN's MTU.
  zh:
    title: API 服务器接受连接，但响应过慢，未能完成 TLS 握手
    why: 控制平面负载过高或内存不足，或者途中的代理、错误的 MTU 吞掉了数据包。
    fix: 检查控制平面主机的 CPU 和内存；从外部访问时，检查代理设置（HTTPS_PROXY、NO_PROXY）和 VPN 的 MTU。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is ready
      zh: API 服务器是否就绪
  samples:
    - 'Unable to connect to the server: net/http: TLS handshake timeout'

- id: kube-server-not-https
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: apiserver-not-tls
  patterns:
    - 'http: server gave HTTP response to HTTPS client'
    - 'tls: first record does not look like a TLS handshake'
  en:
    title: the port speaks plain HTTP where TLS is expected
    why: 'The client starts TLS, the other side answers without it: a wrong port, a proxy in between, or a server without a certificate.'
    fix: Correct the port or the scheme (http, https) of the address.
  zh:
    title: 该端口使用明文 HTTP，而客户端要求 TLS
    why: 客户端发起 TLS，对方却以明文应答：端口写错、途中有代理，或该服务没有配置证书。
    fix: 修正地址中的端口或协议（http、https）。
  samples:
    - 'Unable to connect to the server: http: server gave HTTP response to HTTPS client'

- id: kube-server-wants-https
  severity: warning
  role: generic
  speakers: any
  patterns: 'Client sent an HTTP request to an HTTPS server'
  en:
    title: the port expects TLS, the request came as plain HTTP
    why: The address begins with http:// where the server only speaks https://.
    fix: Use https:// in the address, or set the scheme HTTPS in the probe, Ingress or client.
  zh:
    title: 该端口要求 TLS，请求却是明文 HTTP
    why: 地址以 http:// 开头，而服务器只接受 https://。
    fix: 将地址改为 https://，或在探针、Ingress 或客户端中把协议设为 HTTPS。
  samples:
    - 'Client sent an HTTP request to an HTTPS server.'

- id: kube-proxy-forbids
  severity: warning
  role: cause
  speakers: any
  superseded_by: kubectl-no-config
  patterns:
    - 'Unable to connect to the server: Forbidden'
    - 'Unable to connect to the server: Proxy Authentication Required'
    - 'Unable to connect to the server: proxyconnect tcp: {reason...}'
    - 'Unable to connect to the server: Service Unavailable'
    - 'Unable to connect to the server: Bad Gateway'
  en:
    title: an HTTP proxy stands between kubectl and the API server and refuses
    why: HTTPS_PROXY is set, so kubectl sends its requests to that proxy, which does not pass them on.
    fix: Add the API server's address to NO_PROXY, or unset HTTPS_PROXY for this command.
  zh:
    title: kubectl 与 API 服务器之间的 HTTP 代理拒绝了请求
    why: 设置了 HTTPS_PROXY，kubectl 的请求因此发往该代理，而代理没有转发。
    fix: 将 API 服务器的地址加入 NO_PROXY，或为该命令取消 HTTPS_PROXY。
  next:
    - run: 'kubectl config view --minify'
      en: which address belongs into NO_PROXY
      zh: 需要加入 NO_PROXY 的地址
  samples:
    - 'Unable to connect to the server: proxyconnect tcp: dial tcp 10.0.0.90:3128: connect: connection refused'

# Certificates, as clients see them.

- id: kube-x509-unknown-authority
  severity: critical
  role: cause
  speakers: any
  superseded_by: [unknown-authority, webhook-ca-mismatch, image-pull]
  patterns:
    - 'Unable to connect to the server: … x509: certificate signed by unknown authority'
    - 'Unable to connect to the server: x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" … "{authority...}")'
    - 'Kubernetes cluster unreachable: … x509: certificate signed by unknown authority'
  en:
    title: the API server's certificate does not match the CA in the kubeconfig
    why: The kubeconfig is from an old or rebuilt cluster, or a proxy in between shows its own certificate.
    fix: Fetch a new kubeconfig from the cluster. Do not turn off verification.
  zh:
    title: API 服务器的证书与 kubeconfig 中的 CA 不匹配
    why: kubeconfig 来自旧集群或重建前的集群，或者途中的代理出示了自己的证书。
    fix: 从集群重新获取 kubeconfig；不要关闭证书校验。
  next:
    - run: 'kubectl config view --minify'
      en: which cluster kubectl means
      zh: kubectl 指向的集群
  samples:
    - 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority'

- id: x509-unknown-authority
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [unknown-authority, webhook-ca-mismatch, image-pull, metrics-server-kubelet-san]
  patterns:
    - 'x509: certificate signed by unknown authority'
    - 'certificate signed by unknown authority'
    - 'x509: "{authority...}" certificate is not trusted'
    - 'x509: “{authority...}” certificate is not standards compliant'
  unless: ['Unable to authenticate the request', 'calling webhook']
  en:
    title: the other side's certificate comes from a CA that is not trusted here
    why: The certificate is self-signed or issued by a private CA, and the client does not have that CA's certificate.
    fix: Add the CA certificate to what the client trusts (caBundle, ca.crt, the system store), or have the server use a certificate of a known CA.
  zh:
    title: 对方的证书由此处不信任的 CA 签发
    why: 该证书是自签名的，或由私有 CA 签发，而客户端没有这个 CA 的证书。
    fix: 将该 CA 证书加入客户端的信任配置（caBundle、ca.crt 或系统证书库），或让服务器改用受信任 CA 签发的证书。
  samples:
    - 'Get "https://registry.example.com/v2/": x509: certificate signed by unknown authority'

- id: kube-x509-expired
  severity: critical
  role: cause
  speakers: any
  superseded_by: [apiserver-cert-expired, kubeadm-cert-not-yet-valid, x509-not-yet-valid]
  patterns:
    - 'Unable to connect to the server: … x509: certificate has expired or is not yet valid: current time {now} is after {end}'
    - 'Unable to connect to the server: x509: certificate has expired or is not yet valid'
    - 'Kubernetes cluster unreachable: … x509: certificate has expired or is not yet valid'
  unless: ['is before']
  en:
    title: the API server's certificate has expired
    why: Certificates of kubeadm are valid for one year; only an upgrade renews them by itself.
    fix: 'Renew the certificates on every control-plane node, then restart the static pods there. With kubeadm: `kubeadm certs renew all`.'
  zh:
    title: API 服务器的证书已过期
    why: kubeadm 签发的证书有效期为一年，只有升级时才会自动续期。
    fix: 在每个控制平面节点上更新证书，然后重启那里的静态 Pod。kubeadm 集群执行 `kubeadm certs renew all`。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  samples:
    - 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is after 2026-03-10T08:30:00Z'

- id: x509-expired
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [apiserver-cert-expired, client-cert-expired, etcd-cert-expired, kubelet-client-cert-expired, webhook-ca-mismatch]
  patterns:
    - 'x509: certificate has expired or is not yet valid: current time {now} is after {end}'
    - 'x509: certificate has expired'
    - 'tls: expired certificate'
    - 'tls: failed to verify certificate: x509: certificate has expired'
  unless: ['Unable to authenticate the request', 'calling webhook']
  en:
    title: a certificate has expired
    why: It was valid until {end|a date that has passed}; since then the connection is refused.
    fix: Renew the server's certificate and restart or reload the server. With cert-manager, look at its Certificate. Compare the clocks too.
  zh:
    title: 证书已过期
    why: 有效期截至 {end|某个已过去的日期}，此后连接被拒绝。
    fix: 续期服务器证书，并重启服务器或重新加载配置。使用 cert-manager 时查看对应的 Certificate。同时核对时钟。
  samples:
    - 'Get "https://10.0.0.12:8443/": x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is after 2026-03-10T08:30:00Z'

- id: x509-expired-or-clock
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [apiserver-cert-expired, client-cert-expired, etcd-cert-expired, kubelet-client-cert-expired, webhook-ca-mismatch, x509-not-yet-valid, kubeadm-cert-not-yet-valid, x509-expired]
  patterns: 'x509: certificate has expired or is not'
  unless: ['current time', 'Unable to authenticate the request', 'calling webhook']
  en:
    title: a certificate has expired, or a clock is wrong
    why: This old message stands for both.
    fix: Compare the clocks of both machines. If they are right, renew the certificate.
  zh:
    title: 证书已过期，或时钟有误
    why: 这条旧版消息同时表示这两种情况。
    fix: 核对两台机器的时钟。如果时钟正确，则更新证书。
  samples:
    - 'Get https://10.0.0.12:6443/version: x509: certificate has expired or is not yet valid'

- id: x509-not-yet-valid
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  patterns: 'x509: certificate has expired or is not yet valid: current time {now} is before {begin}'
  en:
    title: 'the certificate is not valid yet: this host''s clock is behind'
    why: By this clock it is {now}, but the certificate begins at {begin}.
    fix: Set the clock of this host and turn on time synchronisation (chronyd or systemd-timesyncd).
  zh:
    title: 证书尚未生效：本机时钟偏慢
    why: 本机时间为 {now}，而证书从 {begin} 起才有效。
    fix: 校准本机时间，并启用时间同步（chronyd 或 systemd-timesyncd）。
  next:
    - node: 'timedatectl'
      en: whether the clock is right and synchronised
      zh: 时钟是否准确并已同步
  samples:
    - 'Unable to connect to the server: x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is before 2026-03-19T08:30:00Z'

- id: x509-name-missing
  severity: warning
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [apiserver-cert-san-missing, metrics-server-kubelet-san, webhook-ca-mismatch]
  patterns:
    - 'x509: certificate is valid for {names...}, not {host}'
    - 'x509: cannot validate certificate for {host} because it doesn''t contain any IP SANs'
  unless: ['calling webhook']
  en:
    title: the certificate does not name {host}, the address that is used
    why: It is not among the certificate's subject alternative names (SANs).
    fix: Use an address that the certificate names, or issue it again with this one among its SANs.
  zh:
    title: 证书中没有所用的地址 {host}
    why: 它不在证书的主体备用名称（SAN）中。
    fix: 改用证书中列出的地址，或重新签发证书，把该地址加入 SAN。
  samples:
    - 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate is valid for 10.96.0.1, 10.0.0.10, not 203.0.113.7'
    - 'Get "https://10.0.0.12:10250/metrics/resource": x509: cannot validate certificate for 10.0.0.12 because it doesn''t contain any IP SANs'

- id: x509-common-name
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
    - 'x509: certificate relies on legacy Common Name field, use SANs instead'
    - 'https://{host}/… x509: certificate relies on legacy Common Name field, use SANs instead'
    - 'certificate is not valid for any names'
  en:
    title: the certificate has no host name among its subject alternative names (SANs)
    why: Programs written in Go ignore the old Common Name field since Go 1.15.
    fix: Issue the certificate again with the host name as a DNS entry among its SANs.
  zh:
    title: 证书的主体备用名称（SAN）中没有主机名
    why: 自 Go 1.15 起，Go 程序忽略 Common Name，只看主体备用名称（SAN）。
    fix: 重新签发证书，把主机名作为 DNS 条目写入 SAN。
  samples:
    - 'Post "https://hook.shop.svc:443/validate": x509: certificate relies on legacy Common Name field, use SANs instead'
    - 'tls: failed to verify certificate: x509: certificate is not valid for any names, but wanted to match registry.example.com'

- id: tls-bad-certificate
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [etcd-cert-expired, client-cert-expired, webhook-ca-mismatch]
  patterns:
    - 'remote error: tls: bad certificate'
    - 'remote error: tls: unknown certificate authority'
    - 'remote error: tls: unknown certificate'
    - 'remote error: tls: certificate required'
  en:
    title: the other side does not accept the certificate that was shown to it
    why: The certificate has expired, comes from a CA that the other side does not trust, or none was shown.
    fix: Check date and issuer of the certificate on the side that presented it, and renew it or pass on its CA.
  zh:
    title: 对方不接受所出示的证书
    why: 该证书已过期、由对方不信任的 CA 签发，或者根本没有出示证书。
    fix: 在出示证书的一方检查有效期和签发者，然后更新证书，或让对方信任其 CA。
  samples:
    - 'Get "https://10.0.0.12:2379/health": remote error: tls: bad certificate'

- id: tls-client-distrusts
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  superseded_by: [etcd-cert-expired, webhook-ca-mismatch]
  patterns:
    - 'http: TLS handshake error from {client}: remote error: tls: bad certificate'
    - 'http: TLS handshake error from {client}: remote error: tls: unknown certificate'
    - 'http: TLS handshake error from {client}: remote error: tls: unknown certificate authority'
    - 'http: TLS handshake error from {client}: remote error: tls: expired certificate'
  en:
    title: a client does not trust the certificate of this server
    why: The line has the client's address. A webhook is asked by the API server, which may have an old caBundle; a k3s or RKE2 server by nodes whose token is from another cluster or from before a reinstallation.
    fix: Find out what runs at that address, and give it the CA that this server uses now.
  zh:
    title: 有客户端不信任本服务器的证书
    why: 该行中有客户端的地址。访问 Webhook 的是 API 服务器，其 caBundle 可能已过时；访问 k3s 或 RKE2 服务器的是节点，其令牌可能来自其他集群或重装之前。
    fix: 查明该地址上运行的是什么，并让它信任本服务器当前使用的 CA。
  samples:
    - 'http: TLS handshake error from 10.0.0.12:40212: remote error: tls: bad certificate'

# Who asks.

- id: kube-unauthorized
  severity: critical
  role: cause
  speakers: any
  superseded_by: kubectl-unauthorized
  patterns:
    - 'You must be logged in to the server'
    - 'the server has asked for the client to provide credentials'
    - 'Error from server (Unauthorized)'
    - 'listing nodes: Unauthorized'
    - 'unable to recognize "{file}": Unauthorized'
  unless: ['( pods/']
  en:
    title: 'the API server does not accept the login: expired, revoked, or of another cluster'
    why: This is about who you are, not about your rights.
    fix: Log in again or fetch a new kubeconfig. For cloud clusters run the provider's login command.
  zh:
    title: API 服务器不接受当前凭据：已过期、被吊销，或属于另一个集群
    why: 问题在于身份，而不是权限。
    fix: 重新登录或重新获取 kubeconfig；云上集群请执行云厂商的登录命令。
  next:
    - run: 'kubectl config view --minify'
      en: which user and cluster kubectl means
      zh: kubectl 使用的用户和集群
  samples:
    - 'error: You must be logged in to the server (Unauthorized)'

- id: kube-anonymous
  severity: critical
  role: cause
  speakers: any
  superseded_by: kubectl-unauthorized
  patterns:
    - 'User "system:anonymous" cannot {verb}'
    - 'forbidden: User "system:anonymous" cannot get path "{path}"'
  en:
    title: the request came without a login, so the API server treats it as anonymous
    why: Granting rights to system:anonymous would open the cluster to everybody.
    fix: 'Send credentials: check the user in the kubeconfig, or the Authorization header of the client.'
  zh:
    title: 请求未携带凭据，被 API 服务器视为匿名用户
    why: 切勿给 system:anonymous 授权，那会向所有人开放集群。
    fix: 提供凭据：检查 kubeconfig 中的用户，或客户端的 Authorization 头。
  next:
    - run: 'kubectl config view --minify'
      en: whether the current context has a user
      zh: 当前上下文是否配置了用户
  samples:
    - 'pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"'

- id: kube-forbidden-account
  severity: critical
  role: cause
  speakers: any
  signal: rbac-forbidden-app
  superseded_by: [rbac-forbidden-app, scope-forbidden]
  patterns:
    - 'User "system:serviceaccount:{space}:{account}" cannot {verb} resource "{resource}" in API group … in the namespace "{namespace}"'
    - 'User "system:serviceaccount:{space}:{account}" cannot {verb} resource "{resource}"'
    - 'User "system:serviceaccount:{space}:{account}" cannot {verb} {resource}'
  en:
    title: the service account {account} lacks the permission to {verb} {resource}
    why: The program behind the account gets no answer.
    fix: Add exactly this verb and resource to the program's Role and bind it to {space}/{account}. If it came with a Helm chart, turn on its RBAC option.
  zh:
    title: 服务账号 {account} 没有对 {resource} 执行 {verb} 的权限
    why: 使用该账号的程序得不到数据。
    fix: 在该程序的 Role 中只增加这个动词和资源，并绑定到 {space}/{account}；如果由 Helm chart 安装，启用其 RBAC 选项。
  next:
    - run: 'kubectl auth can-i --list --as=system:serviceaccount:{space}:{account} -n {space}'
      en: what the account may do
      zh: 该账号拥有的权限
  samples:
    - 'pods is forbidden: User "system:serviceaccount:shop:operator" cannot list resource "pods" in API group "" at the cluster scope'

- id: kube-forbidden-unnamed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failure executing: … Message: Forbidden'
    - 'Exec Failure: HTTP 403, Status: 403'
  en:
    title: the API server forbids what the program asks for (403)
    why: The service account of its pod lacks a right in that namespace.
    fix: Bind a Role to it that allows this. Spark needs an account that may create, list and watch pods (spark.kubernetes.authenticate.driver.serviceAccountName).
  zh:
    title: API 服务器拒绝了该程序的请求（403）
    why: 其 Pod 的服务账号在该命名空间中缺少权限。
    fix: 为它绑定允许该操作的 Role。Spark 需要有权创建、列出和监听 Pod 的服务账号（spark.kubernetes.authenticate.driver.serviceAccountName）。
  next:
    - kubectl get serviceaccounts,rolebindings{all}
  samples:
    - 'KubernetesClientException: Failure executing: GET at: https://10.96.0.1/api/v1/namespaces/shop/pods?watch=true. Message: Forbidden.'

- id: kube-forbidden-user
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'forbidden: User "{user}" cannot {verb} resource "{resource}" in API group … in the namespace "{namespace}"'
    - 'forbidden: User "{user}" cannot {verb} resource "{resource}" in API group … at the cluster scope'
    - 'forbidden: User "{user}" cannot {verb} {resource}'
  unless: ['system:serviceaccount:', 'system:anonymous', 'system:kube-', 'no relationship found']
  en:
    title: the user {user} has no permission to {verb} {resource}
    why: The login is valid, but no Role or ClusterRole of this user allows the request there.
    fix: Ask an administrator for a role with this right, or use a namespace where you have it.
  zh:
    title: 用户 {user} 没有对 {resource} 执行 {verb} 的权限
    why: 登录有效，但该用户的 Role 和 ClusterRole 都不允许此请求。
    fix: 请管理员授予相应角色，或改用你有权限的命名空间。
  next:
    - run: 'kubectl auth can-i --list{in}'
      en: what you may do there
      zh: 你在那里拥有的权限
  samples:
    - 'Error from server (Forbidden): secrets is forbidden: User "jane" cannot list resource "secrets" in API group "" in the namespace "shop"'

- id: kube-escalation
  severity: warning
  role: cause
  speakers: any
  patterns: 'is attempting to grant RBAC permissions not currently held'
  en:
    title: you may only give away rights that you have yourself
    why: The message lists the rights that you lack.
    fix: Have the Role created by a cluster administrator, or by somebody who holds these rights or the verb escalate on roles.
  zh:
    title: 只能授予自己已拥有的权限
    why: 消息中列出了你缺少的权限。
    fix: 请集群管理员创建该 Role，或由已拥有这些权限（或对 roles 拥有 escalate 动词）的人创建。
  next:
    - run: 'kubectl auth can-i --list'
      en: what you may do
      zh: 你拥有的权限
  samples:
    - 'clusterroles.rbac.authorization.k8s.io "operator" is forbidden: user "jane" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:'

- id: kube-exec-plugin-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'exec: executable {plugin} not found'
    - 'exec: "{plugin}": executable file not found in $PATH … credential'
    - 'getting credentials: exec: "{plugin}": executable file not found in $PATH'
    - 'getting credentials: exec: fork/exec {plugin}: no such file or directory'
  en:
    title: the login program {plugin} of the kubeconfig is not installed
    why: kubectl gets its token from {plugin}, which is not in the PATH of this user.
    fix: 'Install {plugin} (for clouds: the provider''s command-line tool or its plugin) and open a new shell.'
  zh:
    title: 未安装 kubeconfig 所需的登录程序 {plugin}
    why: kubectl 通过 {plugin} 获取令牌，而当前用户的 PATH 中没有它。
    fix: 安装 {plugin}（云上集群即云厂商的命令行工具或其插件），然后重新打开终端。
  next:
    - run: 'kubectl config view --minify'
      en: which program the context calls
      zh: 当前上下文调用的程序
  samples:
    - 'Unable to connect to the server: getting credentials: exec: executable aws not found'
    - 'Unable to connect to the server: getting credentials: exec: executable gke-gcloud-auth-plugin not found'

- id: kube-exec-plugin-failed
  severity: critical
  role: outcome
  speakers: any
  superseded_by: kubectl-unknown-command
  patterns: 'getting credentials: exec: executable {plugin} failed with exit code {code}'
  en:
    title: the login program {plugin} of the kubeconfig fails
    why: Usually its own session has expired, or the profile is wrong (exit code {code}).
    fix: Log in again with that tool (for instance `aws sso login`, `gcloud auth login`, `az login`); its error stands above this line.
  zh:
    title: kubeconfig 调用的登录程序 {plugin} 执行失败
    why: 多半是其自身的登录已过期，或选错了配置文件（退出码 {code}）。
    fix: 用该工具重新登录（例如 `aws sso login`、`gcloud auth login`、`az login`）；具体错误在这一行的上方。
  next:
    - run: 'kubectl config view --minify'
      en: which program with which arguments
      zh: 调用的程序及其参数
  samples:
    - 'Unable to connect to the server: getting credentials: exec: executable aws failed with exit code 255'

- id: kube-exec-plugin-version
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'exec plugin: invalid apiVersion "{version}"'
    - 'exec plugin is configured to use API version {version}, plugin returned version'
  en:
    title: kubectl and the login plugin of the kubeconfig speak different versions
    why: kubectl 1.24 removed v1alpha1, so old kubeconfigs fail.
    fix: Update the cloud's command-line tool and let it write the kubeconfig anew.
  zh:
    title: kubectl 与 kubeconfig 中的登录插件版本不兼容
    why: kubectl 1.24 移除了 v1alpha1，旧的 kubeconfig 因此失效。
    fix: 更新云厂商的命令行工具，并用它重新生成 kubeconfig。
  next:
    - run: 'kubectl config view --minify'
      en: the version under users, exec
      zh: users 下 exec 中的版本
  samples:
    - 'error: exec plugin: invalid apiVersion "client.authentication.k8s.io/v1alpha1"'

- id: kube-auth-provider-removed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no Auth Provider found for name "{name}"'
    - 'The {name} auth plugin has been removed'
  unless: ['"oidc"']
  en:
    title: kubectl no longer has the built-in login for {name}
    why: The logins for gcp and azure were taken out of kubectl in 1.26; separate plugins replace them.
    fix: Install gke-gcloud-auth-plugin (Google) or kubelogin (Azure) and fetch the kubeconfig again.
  zh:
    title: kubectl 不再内置 {name} 的登录方式
    why: kubectl 1.26 移除了内置的 gcp 和 azure 登录，由独立插件取代。
    fix: 安装 gke-gcloud-auth-plugin（Google）或 kubelogin（Azure），并重新获取 kubeconfig。
  samples:
    - 'error: The gcp auth plugin has been removed.'
    - 'error: no Auth Provider found for name "azure"'

- id: client-without-oidc-login
  severity: critical
  role: cause
  speakers: any
  patterns: 'no Auth Provider found for name "oidc"'
  en:
    title: this program cannot log in with the OIDC entry of the kubeconfig
    why: kubectl has that login built in; other programs have it only if their makers included it.
    fix: Change the user in the kubeconfig to the exec plugin kubelogin (oidc-login), which works with every client, or update the program.
  zh:
    title: 该程序不支持 kubeconfig 中的 OIDC 登录方式
    why: kubectl 内置了这种登录方式；其他程序只有在开发者加入后才支持。
    fix: 将 kubeconfig 中的用户改为使用 exec 插件 kubelogin（oidc-login），各种客户端都支持；或升级该程序。
  samples:
    - 'failed to create clientset: no Auth Provider found for name "oidc"'

- id: kube-oidc-refresh-failed
  severity: critical
  role: wrapper
  speakers: [tool, installer]
  patterns:
    - 'failed to refresh token: {reason...}'
    - 'No valid id-token, and cannot refresh without refresh-token'
  en:
    title: 'the OIDC token cannot be refreshed'
    why: 'The ID token has expired. The usual cause is that the refresh token from the identity provider is missing, expired or revoked.'
    fix: Log in again with your OIDC login tool.
  zh:
    title: '无法刷新 OIDC 令牌'
    why: 'ID 令牌已过期。常见原因是身份提供商签发的刷新令牌缺失、过期或已被吊销。'
    fix: 使用 OIDC 登录工具重新登录。
  samples:
    - 'Unable to connect to the server: failed to refresh token: oauth2: cannot fetch token: 400 Bad Request'

# The kubeconfig.

- id: kubeconfig-none
  severity: critical
  role: cause
  speakers: any
  superseded_by: kubectl-no-config
  patterns:
    - 'no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
    - 'Missing or incomplete configuration info. Please point to an existing, complete config file'
    - 'stat {file}: no such file or directory … kubeconfig'
    - '/.kube/config: no such file or directory'
    - 'Config not found: {file}'
    - 'no server found for cluster "{cluster}"'
    - 'no client config'
    - 'Failed to construct REST client'
    - 'refers to an invalid path: "{file}"'
  en:
    title: 'there is no usable kubeconfig: the program does not know which cluster is meant'
    why: Neither KUBECONFIG nor ~/.kube/config of this user names a cluster; in CI the file is often missing altogether.
    fix: Set KUBECONFIG to the file of the cluster, or have your provider's tool write it.
  zh:
    title: 没有可用的 kubeconfig：程序不知道要连接哪个集群
    why: KUBECONFIG 和当前用户的 ~/.kube/config 都没有指明集群；在 CI 中多半是缺少该文件。
    fix: 将 KUBECONFIG 指向集群的配置文件，或用云厂商的工具生成它。
  next:
    - run: 'kubectl config view'
      en: which configuration kubectl sees
      zh: kubectl 读到的配置
  samples:
    - 'error: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
    - 'error: Missing or incomplete configuration info.  Please point to an existing, complete config file:'

- id: kubeconfig-context-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'context "{context}" does not exist'
    - 'context was not found for specified context: {context}'
    - 'no context exists with the name: "{context}"'
    - 'cannot locate context {context}'
    - 'error: no context exists with the name: {context}'
  en:
    title: the kubeconfig has no context named {context}
    why: The name is misspelled, or the context is in another file than the one that KUBECONFIG names.
    fix: Choose one of the contexts that exist, or add the missing file to KUBECONFIG.
  zh:
    title: kubeconfig 中没有名为 {context} 的上下文
    why: 名称写错，或者该上下文在另一个文件中，而 KUBECONFIG 没有包含它。
    fix: 选用已有的上下文，或把缺少的文件加入 KUBECONFIG。
  next:
    - run: 'kubectl config get-contexts'
      en: which contexts there are
      zh: 现有的上下文
  samples:
    - 'error: context "prod" does not exist'
    - 'Error in configuration: context was not found for specified context: prod'

- id: kubeconfig-current-unset
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'current-context is not set'
    - 'error: current-context must exist in order to minify'
    - 'no context chosen'
  en:
    title: no context is selected, so kubectl does not know which cluster is meant
    why: The kubeconfig has no current-context.
    fix: Select one with `kubectl config use-context` and a name from the list.
  zh:
    title: 没有选定上下文，kubectl 不知道要连接哪个集群
    why: kubeconfig 中没有设置 current-context。
    fix: 从列表中选一个名称，执行 `kubectl config use-context`。
  next:
    - run: 'kubectl config get-contexts'
      en: which contexts there are
      zh: 现有的上下文
  samples:
    - 'error: current-context is not set'

- id: kubeconfig-entry-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{kind} "{entry}" was not found for context "{context}"'
    - 'cluster was not specified for context "{context}"'
    - 'user was not specified for context "{context}"'
  en:
    title: the context {context} names a cluster or user that the kubeconfig does not have
    why: An entry was deleted or renamed, and the context still refers to it.
    fix: Fetch the kubeconfig again, or correct the context with `kubectl config set-context`.
  zh:
    title: 上下文 {context} 引用了 kubeconfig 中不存在的集群或用户
    why: 条目已被删除或改名，而上下文仍引用它。
    fix: 重新获取 kubeconfig，或用 `kubectl config set-context` 修正上下文。
  next:
    - run: 'kubectl config get-contexts'
      en: which cluster and user each context names
      zh: 各上下文对应的集群和用户
  samples:
    - 'error: user "shop-admin" was not found for context "shop"'

- id: kubeconfig-damaged
  severity: critical
  role: cause
  speakers: [node, tool, installer]
  superseded_by: kubectl-no-config
  patterns: 'error loading config file "{file}": {reason...}'
  en:
    title: the kubeconfig {file} cannot be read
    why: 'The reason: {reason}. For `permission denied` the file belongs to another user; a yaml error means that it is damaged, mostly by copy and paste.'
    fix: Give the user who runs the command a copy of their own, or fetch the file again.
  zh:
    title: 无法读取 kubeconfig 文件 {file}
    why: 原因：{reason}。`permission denied` 表示文件属于其他用户；yaml 错误表示文件已损坏，多半由复制粘贴造成。
    fix: 为执行命令的用户复制一份，或重新获取该文件。
  next:
    - run: 'kubectl config view'
      en: whether it can be read now
      zh: 现在能否读取
  samples:
    - 'error: error loading config file "/home/jane/.kube/config": yaml: line 12: mapping values are not allowed in this context'

- id: kubeconfig-certificate-file
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to read client-cert {file} for'
    - 'unable to read client-key {file} for'
    - 'unable to read certificate-authority {file} for'
  en:
    title: the kubeconfig refers to the file {file}, which cannot be read here
    why: It is missing on this machine, or belongs to another user.
    fix: 'Copy that file as well, or create the kubeconfig with its certificates inside: `kubectl config view --flatten --minify --raw` where it works.'
  zh:
    title: kubeconfig 引用的文件 {file} 在此处无法读取
    why: 该文件在本机不存在，或属于其他用户。
    fix: 同时复制该文件，或在可用的机器上执行 `kubectl config view --flatten --minify --raw`，生成内嵌证书的 kubeconfig。
  samples:
    - 'error: unable to read client-cert /home/jane/.minikube/profiles/minikube/client.crt for minikube due to open /home/jane/.minikube/profiles/minikube/client.crt: no such file or directory'

- id: in-cluster-config-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined'
  en:
    title: the program expects to run in a pod, but does so outside a cluster
    why: It looks for the API server in variables that Kubernetes only sets inside pods, and was given no kubeconfig.
    fix: Start it with a kubeconfig (KUBECONFIG or --kubeconfig), or run it in the cluster.
  zh:
    title: 该程序以为自己运行在 Pod 中，实际却在集群之外
    why: 它从只有 Pod 内才有的环境变量中查找 API 服务器，又没有得到 kubeconfig。
    fix: 启动时提供 kubeconfig（KUBECONFIG 或 --kubeconfig），或在集群内运行。
  samples:
    - 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined'

- id: service-account-token-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'serviceaccount/token is missing'
    - 'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
  en:
    title: the pod has no service account token, so its program cannot log in to the API
    why: automountServiceAccountToken is off for this pod or its service account, or the program runs outside a pod.
    fix: 'Set automountServiceAccountToken: true in the pod, if the program needs the API.'
  zh:
    title: Pod 中没有服务账号令牌，程序无法登录 API
    why: 该 Pod 或其服务账号关闭了 automountServiceAccountToken，或者程序并不在 Pod 中运行。
    fix: '如果程序需要访问 API，在 Pod 中设置 automountServiceAccountToken: true。'
  next:
    - run: 'kubectl get {object} -o yaml'
      en: whether the token is mounted
      zh: 是否挂载了令牌
  samples:
    - 'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'

# What the API server answers.

- id: kube-pod-not-found
  severity: warning
  role: cause
  speakers: [tool, installer]
  programs: [kubectl, oc, helm, argocd, kustomize-controller, helm-controller]
  patterns:
    - 'pods "{pod_name}" not found'
    - 'pod "{pod_name}" not found'
  unless: ['UID:']
  en:
    title: there is no pod {pod_name} in this namespace
    why: Pods of a Deployment get a new name whenever they are replaced, or the pod lives in another namespace.
    fix: List the pods again and use a present name. Address the workload instead (`deploy/web`) to be independent of pod names.
  zh:
    title: 此命名空间中没有 Pod {pod_name}
    why: Deployment 的 Pod 每次被替换都会换名，或者该 Pod 位于其他命名空间。
    fix: 重新列出 Pod 并使用现有名称；也可以直接指定工作负载（`deploy/web`），不依赖 Pod 名称。
  next:
    - run: 'kubectl get pods{all}'
      en: which pods there are
      zh: 现有的 Pod
  samples:
    - 'Error from server (NotFound): pods "web-7d4b9c6f5-x2x4z" not found'

- id: kube-namespace-not-found
  severity: warning
  role: cause
  speakers: any
  programs: [kubectl, oc, helm, argocd, kustomize-controller, helm-controller]
  patterns:
    - 'namespaces "{namespace}" not found'
    - 'namespace "{namespace}" not found'
    - 'Namespace "{namespace}" for {what...} is missing'
  en:
    title: the namespace {namespace} does not exist
    why: It was never created here, was deleted, or belongs to another cluster than the one kubectl talks to.
    fix: Create it with `kubectl create namespace`, or correct the name. Helm creates it with `--create-namespace`.
  zh:
    title: 命名空间 {namespace} 不存在
    why: 它从未在此创建、已被删除，或者属于另一个集群。
    fix: 用 `kubectl create namespace` 创建它，或修正名称；Helm 可加 `--create-namespace`。
  next:
    - run: 'kubectl get namespaces'
      en: which namespaces there are
      zh: 现有的命名空间
  samples:
    - 'Error from server (NotFound): error when creating "web.yaml": namespaces "shop" not found'

- id: namespace-not-named
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'an empty namespace may not be set'
  en:
    title: the program requests an object without naming a namespace
    why: This is a fault of the program, or the setting that names its namespace is empty.
    fix: Fill in that setting (often WATCH_NAMESPACE or metadata.namespace), or update the program.
  zh:
    title: 程序请求对象时没有指明命名空间
    why: 这是程序的缺陷，或者指定命名空间的设置为空。
    fix: 填写该设置（常见的是 WATCH_NAMESPACE 或 metadata.namespace），或升级该程序。
  samples:
    - 'an empty namespace may not be set when a resource name is provided'

- id: kube-object-not-found
  severity: warning
  role: generic
  speakers: [tool, installer]
  programs: [kubectl, oc, helm, argocd, kustomize-controller, helm-controller]
  patterns:
    - 'Error from server (NotFound): {resource} "{found}" not found'
    - 'Error from server (NotFound): error when {doing} "{file}": {resource} "{found}" not found'
    - 'deployments.apps "{found}" not found'
    - 'statefulsets.apps "{found}" not found'
    - 'services "{found}" not found'
    - 'ingresses.networking.k8s.io "{found}" not found'
    - 'jobs.batch "{found}" not found'
    - 'cronjobs.batch "{found}" not found'
    - 'customresourcedefinitions.apiextensions.k8s.io "{found}" not found'
    - 'persistentvolumeclaims "{found}" not found'
  unless: ['pods "', 'namespaces "', 'nodes "']
  en:
    title: there is no object named {found} where the request looked
    why: The name is misspelled, the object was deleted, or it is in another namespace or cluster. Without -n kubectl asks only the current namespace.
    fix: Look in all namespaces, and add `-n` with the right one.
  zh:
    title: 在所查询的位置没有名为 {found} 的对象
    why: 名称写错、对象已被删除，或者它在其他命名空间或集群中。不带 -n 时，kubectl 只查询当前命名空间。
    fix: 在所有命名空间中查找，然后用 `-n` 指定正确的命名空间。
  next:
    - run: 'kubectl get {resource} -A'
      en: whether it is in another namespace
      zh: 是否在其他命名空间中
  samples:
    - 'Error from server (NotFound): deployments.apps "web" not found'

- id: kube-reference-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'secrets "{found}" not found'
    - 'configmaps "{found}" not found'
    - 'serviceaccounts "{found}" not found'
    - 'configmap "{found}" does not exist'
  en:
    title: there is no Secret, ConfigMap or service account named {found}
    why: It is misspelled, was deleted, or is in another namespace.
    fix: Create it in the namespace of the object that names it, or correct the name there.
  zh:
    title: 没有名为 {found} 的 Secret、ConfigMap 或服务账号
    why: 名称写错、已被删除，或者它在另一个命名空间中。
    fix: 在引用它的对象所在的命名空间中创建它，或修正引用的名称。
  next:
    - kubectl get secrets,configmaps,serviceaccounts -A
  samples:
    - 'could not resolve Secret chart values reference: secrets "billing-values" not found'

- id: secret-key-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'key "{key}" in secret "{secret}" not found'
    - 'key "{key}" in secret {secret} not found'
    - 'key "{key}" not found in secret "{secret}"'
  en:
    title: the Secret {secret} has no key {key}
    why: Another object refers to it.
    fix: Add the key {key}, or correct its name where it is used. Capital letters count.
  zh:
    title: Secret {secret} 中没有键 {key}
    why: 有其他对象引用它。
    fix: 补上键 {key}，或修正引用处的键名，注意区分大小写。
  samples:
    - 'key "token" in secret "scrape-auth" not found'

- id: kube-custom-object-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{kind}.{group}.{top} "{found}" not found'
  en:
    title: there is no {kind} named {found}
    why: It is misspelled, was deleted, or is in another namespace.
    fix: Create it, or correct the name where it is used.
  zh:
    title: 没有名为 {found} 的 {kind}
    why: 名称写错、已被删除，或者它在另一个命名空间中。
    fix: 创建该对象，或修正引用处的名称。
  samples:
    - 'GitRepository.source.toolkit.fluxcd.io "ops" not found'

- id: kube-node-not-found
  severity: warning
  role: cause
  speakers: any
  programs: [kubectl, oc]
  patterns: 'Error from server (NotFound): nodes "{node}" not found'
  en:
    title: the cluster has no node of that name
    why: Its kubelet has not registered, or did so under another name, such as the host name instead of the address.
    fix: Compare the names. If the machine is missing, read the log of its kubelet.
  zh:
    title: 集群中没有该名称的节点
    why: 其 kubelet 尚未注册，或以其他名称注册（例如用主机名而不是地址）。
    fix: 核对节点名称；如果缺少该主机，查看它的 kubelet 日志。
  next:
    - kubectl get nodes -o wide
    - node: journalctl -u kubelet -n 50 --no-pager
      en: why it does not register
      zh: 未注册的原因
  samples:
    - 'Error from server (NotFound): nodes "node-1" not found'

- id: kube-already-exists
  severity: warning
  role: cause
  speakers: [tool, installer]
  programs: [kubectl, oc, helm, argocd, kustomize-controller, helm-controller]
  patterns:
    - 'Error from server (AlreadyExists): {resource} "{found}" already exists'
    - 'Error from server (AlreadyExists): error when {doing} "{file}": {resource} "{found}" already exists'
    - 'deployments.apps "{found}" already exists'
    - 'secrets "{found}" already exists'
    - 'configmaps "{found}" already exists'
    - 'services "{found}" already exists'
    - 'namespaces "{found}" already exists'
    - 'serviceaccounts "{found}" already exists'
    - 'object is being deleted: {resource} "{found}" already exists'
  en:
    title: an object named {found} is already there, and `create` does not overwrite
    why: It was created earlier, by hand, by another tool or by a former run of the same job.
    fix: To change it use `kubectl apply`; otherwise choose another name. Look at the present object before you replace it.
  zh:
    title: 名为 {found} 的对象已经存在，而 `create` 不会覆盖它
    why: 它先前已由人工、其他工具或同一任务的上次运行创建。
    fix: 要修改它，请使用 `kubectl apply`；否则换一个名称。替换之前先查看现有对象。
  next:
    - run: 'kubectl get {resource} {found}{in} -o yaml'
      en: the object that is there
      zh: 已存在的对象
  samples:
    - 'Error from server (AlreadyExists): error when creating "web.yaml": deployments.apps "web" already exists'

- id: kube-conflict-modified
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'the object has been modified; please apply your changes to the latest version and try again'
    - 'StorageError: invalid object, Code: 4'
    - 'Error from server (Conflict): error when replacing'
    - 'Precondition failed: UID in precondition'
  en:
    title: 'harmless: somebody else changed the object a moment earlier'
    why: Controllers load it again and repeat, so nothing is lost.
    fix: Nothing to do for a controller's log line. If you edited by hand, load the object again and repeat the change.
  zh:
    title: 无害：该对象刚刚被其他组件修改过
    why: 控制器会重新读取并重试，不会丢失任何内容。
    fix: 控制器日志中的这类消息无需处理；如果是手动编辑，请重新读取对象后再修改一次。
  samples:
    - 'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again'

- id: kube-namespace-terminating
  severity: warning
  role: cause
  speakers: any
  superseded_by: namespace-terminating-stuck
  patterns:
    - 'because it is being terminated'
    - 'namespace {namespace} is being terminated'
    - 'The system is ensuring all content is removed from this namespace'
    - 'object is being deleted: namespaces "{gone}" already exists'
  en:
    title: the namespace is being deleted, so nothing new may be created in it
    why: It stays until everything in it is gone; an object with a finalizer can hold that up.
    fix: Wait and create the namespace again. If it hangs, its conditions name what is left.
  zh:
    title: 命名空间正在删除，不能在其中创建新对象
    why: 带有 finalizer 的对象可能使其卡住。
    fix: 等待删除完成后重新创建命名空间；如果卡住，其状况会列出剩余的内容。
  next:
    - run: 'kubectl get namespaces'
      en: whether it still terminates
      zh: 是否仍在终止
  samples:
    - 'Error from server (Forbidden): error when creating "web.yaml": pods "web" is forbidden: unable to create new content in namespace shop because it is being terminated'

- id: kube-resource-type-unknown
  severity: warning
  role: cause
  speakers: any
  patterns: 'the server doesn''t have a resource type "{type}"'
  en:
    title: the cluster knows no resource type {type}
    why: The type is misspelled, or it belongs to an add-on whose CustomResourceDefinitions are not installed.
    fix: Take the right name from the list of resource types, or install the add-on.
  zh:
    title: 集群中没有资源类型 {type}
    why: 类型名写错，或者它属于某个附加组件，而其 CustomResourceDefinition 尚未安装。
    fix: 从资源类型列表中选取正确的名称，或安装该附加组件。
  next:
    - run: 'kubectl api-resources'
      en: which types this cluster has
      zh: 该集群支持的资源类型
  samples:
    - 'error: the server doesn''t have a resource type "ingres"'

- id: kube-removed-apps
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no matches for kind "Deployment" in version "extensions/v1beta1"'
    - 'no matches for kind "Deployment" in version "apps/v1beta1"'
    - 'no matches for kind "Deployment" in version "apps/v1beta2"'
    - 'no matches for kind "DaemonSet" in version "extensions/v1beta1"'
    - 'no matches for kind "DaemonSet" in version "apps/v1beta1"'
    - 'no matches for kind "DaemonSet" in version "apps/v1beta2"'
    - 'no matches for kind "ReplicaSet" in version "extensions/v1beta1"'
    - 'no matches for kind "ReplicaSet" in version "apps/v1beta1"'
    - 'no matches for kind "ReplicaSet" in version "apps/v1beta2"'
    - 'no matches for kind "StatefulSet" in version "extensions/v1beta1"'
    - 'no matches for kind "StatefulSet" in version "apps/v1beta1"'
    - 'no matches for kind "StatefulSet" in version "apps/v1beta2"'
  en:
    title: the manifest uses an API version of this workload that ended with Kubernetes 1.16
    why: extensions/v1beta1, apps/v1beta1 and apps/v1beta2 are gone; the cluster only serves apps/v1.
    fix: 'Write `apiVersion: apps/v1` and add spec.selector, which is required there. For a Helm chart, take a newer version of it.'
  zh:
    title: 清单使用了该工作负载在 Kubernetes 1.16 中被移除的 API 版本
    why: extensions/v1beta1、apps/v1beta1 和 apps/v1beta2 已移除，集群只提供 apps/v1。
    fix: '改为 `apiVersion: apps/v1`，并补上必填的 spec.selector；如果是 Helm chart，请改用新版。'
  samples:
    - 'error: unable to recognize "web.yaml": no matches for kind "Deployment" in version "extensions/v1beta1"'

- id: kube-removed-ingress
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no matches for kind "Ingress" in version "extensions/v1beta1"'
    - 'no matches for kind "Ingress" in version "networking.k8s.io/v1beta1"'
    - 'no matches for kind "IngressClass" in version "extensions/v1beta1"'
    - 'no matches for kind "IngressClass" in version "networking.k8s.io/v1beta1"'
  en:
    title: the manifest uses an old API version of Ingress, removed in Kubernetes 1.22
    why: The cluster only serves networking.k8s.io/v1, which also writes the backend in another way.
    fix: 'Write `apiVersion: networking.k8s.io/v1`, add pathType, and change serviceName and servicePort to service.name and service.port. For a Helm chart, take a newer version of it.'
  zh:
    title: 清单使用了 Ingress 的旧 API 版本，它在 Kubernetes 1.22 中已移除
    why: 集群只提供 networking.k8s.io/v1，其后端写法也不同。
    fix: '改为 `apiVersion: networking.k8s.io/v1`，添加 pathType，并把 serviceName、servicePort 改为 service.name、service.port；如果是 Helm chart，请改用新版。'
  samples:
    - 'error: resource mapping not found for name: "web" namespace: "shop" from "ingress.yaml": no matches for kind "Ingress" in version "extensions/v1beta1"'

- id: kube-removed-cronjob
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no matches for kind "CronJob" in version "batch/v1beta1"'
    - 'no matches for kind "CronJob" in version "batch/v2alpha1"'
  en:
    title: the manifest uses an old API version of CronJob, removed in Kubernetes 1.25
    why: The cluster only serves batch/v1; the fields are the same.
    fix: 'Write `apiVersion: batch/v1`. For a Helm chart, take a newer version of it.'
  zh:
    title: 清单使用了 CronJob 的旧 API 版本，它在 Kubernetes 1.25 中已移除
    why: 集群只提供 batch/v1，字段不变。
    fix: '改为 `apiVersion: batch/v1`；如果是 Helm chart，请改用新版。'
  samples:
    - 'resource mapping not found for name: "report" namespace: "" from "": no matches for kind "CronJob" in version "batch/v1beta1"'

- id: kube-removed-pdb
  severity: warning
  role: cause
  speakers: any
  patterns: 'no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"'
  en:
    title: the manifest uses an old API version of PodDisruptionBudget, removed in Kubernetes 1.25
    why: In policy/v1 an empty selector matches all pods of the namespace, not none.
    fix: 'Write `apiVersion: policy/v1`. For a Helm chart, take a newer version of it.'
  zh:
    title: 清单使用了 PodDisruptionBudget 的旧 API 版本，它在 Kubernetes 1.25 中已移除
    why: 在 policy/v1 中，空的选择算符匹配命名空间内的所有 Pod，而不是不匹配任何 Pod。
    fix: '改为 `apiVersion: policy/v1`；如果是 Helm chart，请改用新版。'
  samples:
    - 'unable to build kubernetes objects from release manifest: resource mapping not found for name: "web" namespace: "shop" from "": no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"'

- id: kube-removed-psp
  severity: warning
  role: cause
  speakers: any
  patterns: 'no matches for kind "PodSecurityPolicy" in version "'
  en:
    title: 'PodSecurityPolicy no longer exists: it was removed in Kubernetes 1.25'
    why: Pod Security admission now decides by labels of the namespace.
    fix: Remove the PodSecurityPolicy, or switch it off in the values of the chart, and label the namespace with pod-security.kubernetes.io/enforce.
  zh:
    title: PodSecurityPolicy 已不存在：它在 Kubernetes 1.25 中被移除
    why: 现在由 Pod 安全准入根据命名空间的标签决定。
    fix: 删除 PodSecurityPolicy，或在 chart 的 values 中将其关闭，并为命名空间添加标签 pod-security.kubernetes.io/enforce。
  samples:
    - 'error: resource mapping not found for name: "restricted" namespace: "" from "psp.yaml": no matches for kind "PodSecurityPolicy" in version "policy/v1beta1"'

- id: kube-removed-hpa
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no matches for kind "HorizontalPodAutoscaler" in version "autoscaling/v2beta1"'
    - 'no matches for kind "HorizontalPodAutoscaler" in version "autoscaling/v2beta2"'
  en:
    title: the manifest uses an old API version of HorizontalPodAutoscaler that was removed
    why: v2beta1 ended with Kubernetes 1.25, v2beta2 with 1.26; the cluster serves autoscaling/v2.
    fix: 'Write `apiVersion: autoscaling/v2`. Coming from v2beta1, put the target under `target: {type: Utilization, averageUtilization: …}`.'
  zh:
    title: 清单使用了 HorizontalPodAutoscaler 已移除的旧 API 版本
    why: v2beta1 在 Kubernetes 1.25 中移除，v2beta2 在 1.26 中移除；集群提供的是 autoscaling/v2。
    fix: '改为 `apiVersion: autoscaling/v2`；从 v2beta1 迁移时，目标值要写在 `target: {type: Utilization, averageUtilization: …}` 中。'
  samples:
    - 'no matches for kind "HorizontalPodAutoscaler" in version "autoscaling/v2beta2"'

- id: kube-removed-networkpolicy
  severity: warning
  role: cause
  speakers: any
  patterns: 'no matches for kind "NetworkPolicy" in version "extensions/v1beta1"'
  en:
    title: the manifest uses an old API version of NetworkPolicy, removed in Kubernetes 1.16
    why: The cluster only serves networking.k8s.io/v1; the fields are the same.
    fix: 'Write `apiVersion: networking.k8s.io/v1`. For a Helm chart, take a newer version of it.'
  zh:
    title: 清单使用了 NetworkPolicy 的旧 API 版本，它在 Kubernetes 1.16 中已移除
    why: 集群只提供 networking.k8s.io/v1，字段不变。
    fix: '改为 `apiVersion: networking.k8s.io/v1`；如果是 Helm chart，请改用新版。'
  samples:
    - 'error: unable to recognize "policy.yaml": no matches for kind "NetworkPolicy" in version "extensions/v1beta1"'

- id: kube-removed-beta-api
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no matches for kind "{kind}" in version "rbac.authorization.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "apiextensions.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "admissionregistration.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "storage.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "discovery.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "scheduling.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "coordination.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "certificates.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "flowcontrol.apiserver.k8s.io/v1beta1"'
    - 'no matches for kind "{kind}" in version "flowcontrol.apiserver.k8s.io/v1beta2"'
    - 'no matches for kind "{kind}" in version "flowcontrol.apiserver.k8s.io/v1beta3"'
  en:
    title: the manifest uses a beta API version of {kind} that Kubernetes has removed
    why: The same group still serves {kind} as v1.
    fix: Change apiVersion from v1beta to v1 and adapt fields that were renamed. For a Helm chart, take a newer version of it.
  zh:
    title: 清单使用了 {kind} 的 Beta API 版本，Kubernetes 已将其移除
    why: 同一 API 组仍以 v1 提供 {kind}。
    fix: 将 apiVersion 从 v1beta 改为 v1，并调整已更名的字段；如果是 Helm chart，请改用新版。
  next:
    - run: 'kubectl explain {kind}'
      en: the present version and its fields
      zh: 当前版本及其字段
  samples:
    - 'error: unable to recognize "crd.yaml": no matches for kind "CustomResourceDefinition" in version "apiextensions.k8s.io/v1beta1"'

- id: kube-kind-unknown
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no matches for kind "{kind}" in version "{version}"'
    - 'no matches for kind "{kind}" in group "{version}"'
    - 'no kind "{kind}" is registered for version "{version}"'
    - 'failed to get API group resources: unable to retrieve the complete list of server APIs: {version}: the server could not find the requested resource'
    - 'could not find {version}/{kind} for requested resource'
    - 'API did not recognize GroupVersionKind from manifest'
    - 'resource mapping not found for name'
    - 'ensure CRDs are installed first'
  superseded_by: kube-removed-psp
  en:
    title: the cluster does not know {kind|the resources} of {version|the manifest}
    why: Usually the add-on that brings their CustomResourceDefinition (CRD) was not installed first.
    fix: Install the add-on or its CRDs before this manifest, or correct kind and apiVersion.
  zh:
    title: 集群不认识 {version|清单中} 的 {kind|资源}
    why: 多半是没有先安装提供其 CustomResourceDefinition（CRD）的附加组件。
    fix: 先安装该附加组件或其 CRD，再应用此清单；或修正 kind 和 apiVersion。
  next:
    - run: 'kubectl get crd'
      en: which CRDs are installed
      zh: 已安装的 CRD
  samples:
    - 'error: resource mapping not found for name: "web" namespace: "shop" from "monitor.yaml": no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
    - 'The Kubernetes API could not find monitoring.coreos.com/ServiceMonitor for requested resource shop/web. Make sure the "ServiceMonitor" CRD is installed on the destination cluster.'

- id: kube-core-kind-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no matches for kind "Namespace" in version "v1"'
    - 'no matches for kind "Pod" in version "v1"'
    - 'no matches for kind "Service" in version "v1"'
    - 'no matches for kind "Secret" in version "v1"'
    - 'no matches for kind "ConfigMap" in version "v1"'
  en:
    title: the program got no list of kinds from the API server
    why: The address or the login in use leads to something else, or the request for the list failed.
    fix: Check the kubeconfig that the program uses with `kubectl --kubeconfig FILE api-resources`.
  zh:
    title: 程序没有从 API 服务器获得资源类型列表
    why: 所用的地址或凭据指向了别处，或者获取列表的请求失败。
    fix: 用 `kubectl --kubeconfig FILE api-resources` 检查该程序使用的 kubeconfig。
  samples:
    - 'cannot get object: no matches for kind "Namespace" in version "v1"'

- id: kube-server-no-resource
  severity: warning
  role: generic
  speakers: any
  patterns: 'the server could not find the requested resource'
  unless: ['metrics.k8s.io', 'pods/log']
  en:
    title: the cluster does not serve the API that was asked for
    why: Client and cluster are too far apart in version, or a CustomResourceDefinition or aggregated API is missing.
    fix: Use a client of the cluster's version, within one minor release, and install the add-on that the request needs.
  zh:
    title: 集群不提供所请求的 API
    why: 客户端与集群的版本相差过大，或者缺少某个 CustomResourceDefinition 或聚合 API。
    fix: 使用与集群版本相近（相差不超过一个次要版本）的客户端，并安装该请求所需的附加组件。
  next:
    - run: 'kubectl version'
      en: how far client and server are apart
      zh: 客户端与服务器的版本
  samples:
    - 'Error from server (NotFound): the server could not find the requested resource'

- id: kube-metrics-api-missing
  severity: warning
  role: cause
  speakers: any
  superseded_by: [metrics-api-missing-cascade, apiservice-unavailable]
  patterns:
    - 'error: Metrics API not available'
    - 'the server is currently unable to handle the request (get {what}.metrics.k8s.io'
    - 'the server could not find the requested resource (get {what}.metrics.k8s.io'
    - 'the server could not find the requested resource (get services http:heapster:)'
  unless: ['external metric', 'custom metric']
  en:
    title: metrics-server is not installed, not running, or not reachable
    why: '`kubectl top` and autoscalers get no figures without it.'
    fix: 'Install metrics-server. If it is there, look at its pod and log: mostly it does not trust the kubelets'' certificates.'
  zh:
    title: metrics-server 未安装、未运行或不可达
    why: 没有它，`kubectl top` 和自动扩缩都没有数据。
    fix: 安装 metrics-server；如果已安装，查看其 Pod 和日志，常见原因是它不信任 kubelet 的证书。
  next:
    - run: 'kubectl get apiservices v1beta1.metrics.k8s.io'
      en: whether the metrics API is available
      zh: 指标 API 是否可用
    - run: 'kubectl get pods -n kube-system -l k8s-app=metrics-server'
      en: whether metrics-server runs
      zh: metrics-server 是否在运行
  samples:
    - 'error: Metrics API not available'

- id: kube-metrics-not-yet
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'error: metrics not available yet'
    - 'metrics not available for pod'
  en:
    title: 'no usage figures yet: metrics-server has not measured this pod or node so far'
    why: Normal in the first minute after its start. Later it means that it cannot read the kubelets.
    fix: Wait a minute. If it stays so, look for "Failed to scrape node" in its log.
  zh:
    title: 暂无用量数据：metrics-server 尚未采集到该 Pod 或节点
    why: 启动后的第一分钟属正常；之后则表示它无法读取 kubelet 的数据。
    fix: 请等待一分钟。如果持续存在，请在其日志中查找 "Failed to scrape node"。
  next:
    - kubectl logs -n kube-system deploy/metrics-server
  samples:
    - 'error: metrics not available yet'

- id: kube-service-unavailable
  severity: warning
  role: generic
  speakers: any
  superseded_by: [apiservice-unavailable, apiserver-unavailable, metrics-api-missing-cascade]
  patterns:
    - 'Error from server (ServiceUnavailable)'
    - 'the server is currently unable to handle the request'
  unless: ['metrics.k8s.io']
  en:
    title: the API server cannot answer this request at the moment
    why: Either the API servers are just starting or overloaded, or the resource belongs to an aggregated API whose own server is down.
    fix: Repeat it. If it stays so, look for an APIService that is not available.
  zh:
    title: API 服务器暂时无法处理此请求
    why: API 服务器正在启动或负载过高，或者该资源属于某个聚合 API，而其后端服务已停止。
    fix: 重试；如果依旧如此，查找不可用的 APIService。
  next:
    - run: 'kubectl get apiservices'
      en: which aggregated API is not available
      zh: 哪个聚合 API 不可用
  samples:
    - 'Error from server (ServiceUnavailable): the server is currently unable to handle the request'

- id: kube-discovery-incomplete
  severity: warning
  role: wrapper
  speakers: any
  covers: [kube-service-unavailable]
  superseded_by: [apiservice-unavailable, metrics-api-missing-cascade]
  patterns:
    - 'unable to retrieve the complete list of server APIs: {group}:'
    - 'couldn''t get resource list for {group}:'
    - 'failed to discover some groups: {group...}'
  en:
    title: 'API discovery failed for {group|an API group}'
    why: 'The usual cause is an aggregated API that does not answer. Other APIs then work, but listing and deleting namespaces can hang.'
    fix: Repair the pods behind that APIService. If the add-on is gone for good, delete its APIService.
  zh:
    title: 'API 组 {group|（见该行）} 的发现失败'
    why: '常见原因是某个聚合 API 没有应答。此时其他 API 仍可用，但删除命名空间等操作可能卡住。'
    fix: 修复该 APIService 背后的 Pod；如果附加组件已永久移除，请删除其 APIService。
  next:
    - run: 'kubectl get apiservices'
      en: which one is not available
      zh: 哪一个不可用
  samples:
    - 'couldn''t get resource list for metrics.k8s.io/v1beta1: the server is currently unable to handle the request'

- id: kube-too-many-requests
  severity: warning
  role: cause
  speakers: any
  signal: priority-and-fairness-reject
  superseded_by: priority-and-fairness-reject
  patterns:
    - 'the server has received too many requests and has asked us to try again later'
    - 'Error from server (TooManyRequests)'
  unless: ['disruption budget']
  en:
    title: 'the API server sheds load: it gets more requests than it may handle at once'
    why: Some client asks too often, or the API server and its etcd are too slow to keep up.
    fix: Find the client that sends most (a controller in a loop, a script with many kubectl calls) and slow it down.
  zh:
    title: API 服务器正在限流：请求数超出其并发上限
    why: 某个客户端请求过于频繁，或者 API 服务器及其 etcd 太慢。
    fix: 找出请求最多的客户端（陷入循环的控制器、大量调用 kubectl 的脚本）并降低其频率。
  next:
    - run: 'kubectl get --raw=/debug/api_priority_and_fairness/dump_priority_levels'
      en: which priority level is full
      zh: 哪个优先级已满
  samples:
    - 'Error from server (TooManyRequests): the server has received too many requests and has asked us to try again later (get pods)'

- id: kube-client-throttling
  severity: info
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'Waited for {time} due to client-side throttling, not priority and fairness'
  en:
    title: 'the program slows itself down: it sends more requests than it allows itself'
    why: Common with many CustomResourceDefinitions. The cluster is not the cause.
    fix: Nothing is broken. For a controller of your own raise QPS and burst of its client; for kubectl use a newer release.
  zh:
    title: 程序在自我限速：它的请求数超过了自身的上限
    why: 常见于 CustomResourceDefinition 很多的集群。原因不在集群。
    fix: 没有故障。自研控制器可以调高客户端的 QPS 和 burst；kubectl 请使用较新的版本。
  samples:
    - 'Waited for 1.195611s due to client-side throttling, not priority and fairness, request: GET:https://10.0.0.10:6443/apis/apps/v1'

- id: kube-client-out-of-time
  severity: warning
  role: outcome
  speakers: any
  covers: [time-limit-passed]
  patterns:
    - 'client rate limiter Wait returned an error: {reason...}'
    - 'client rate limiter: context deadline exceeded'
  en:
    title: 'the time limit of the program ended before it could send its next request'
    why: What it waited for had not happened by then. With `helm --wait` that is mostly a pod that does not become ready.
    fix: Find out what it waited for, and mend that. If it only needs longer, raise the limit, such as `--timeout` of Helm.
  zh:
    title: 程序的时限已到，下一个请求还没来得及发出
    why: 到那时，它等待的事情仍未发生。使用 `helm --wait` 时，多半是有 Pod 一直没有就绪。
    fix: 找出它在等什么并解决。如果只是需要更久，就调高时限，例如 Helm 的 `--timeout`。
  next:
    - kubectl get pods {all} -o wide
  samples:
    - 'Error: client rate limiter Wait returned an error: context deadline exceeded'
    - 'client rate limiter Wait returned an error: rate: Wait(n=1) would exceed context deadline'

- id: kube-request-too-large
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Request entity too large: limit is {limit}'
    - 'rpc error: code = ResourceExhausted desc = trying to send message larger than max'
    - 'etcdserver: request is too large'
    - 'RequestEntityTooLarge'
  en:
    title: 'the object is too big to be stored: etcd takes about 1.5 MB, the API 3 MB'
    why: Usually a ConfigMap or Secret with whole files in it, or a Helm release with large charts.
    fix: Split the content, leave large files out, or put them into the image or a volume.
  zh:
    title: 对象过大，无法存储：etcd 的上限约为 1.5 MB，API 为 3 MB
    why: 多半是把整份文件放进了 ConfigMap 或 Secret，或者 Helm chart 过大。
    fix: 拆分内容，移除大文件，或把它们放进镜像或卷。
  samples:
    - 'Error from server (RequestEntityTooLarge): error when creating "backup-cm.yaml": Request entity too large: limit is 3145728'

- id: kube-configmap-too-large
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Too long: must have at most 1048576 bytes'
    - 'Too long: may not be more than 1048576 bytes'
    - 'Too long: must have at most 1048576 characters'
  en:
    title: the ConfigMap or Secret is larger than 1 MiB, the most that is allowed
    why: All its values together count. Helm runs into this as well, since it keeps a release in a Secret.
    fix: Split it, or keep large files in the image or a volume. For Helm, leave files that are no templates out of the chart (.helmignore).
  zh:
    title: ConfigMap 或 Secret 超过了 1 MiB 的上限
    why: 所有值合并计算。Helm 也会遇到此问题，因为它把发布记录保存在 Secret 中。
    fix: 拆分内容，或把大文件放进镜像或卷。对 Helm，用 .helmignore 排除非模板文件。
  samples:
    - 'create: failed to create: Secret "sh.helm.release.v1.shop.v3" is invalid: data: Too long: must have at most 1048576 bytes'

- id: kube-annotation-too-long
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'metadata.annotations: Too long: must have at most 262144 bytes'
    - 'metadata.annotations: Too long: may not be more than 262144 bytes'
    - 'metadata.annotations: Too long: must have at most 262144 characters'
  en:
    title: the object is too large for client-side `kubectl apply`
    why: The copy in the annotation last-applied-configuration may have 256 KiB.
    fix: Use `kubectl apply --server-side`, which needs no copy. In Argo CD set the sync option ServerSideApply=true.
  zh:
    title: 对象过大，无法使用客户端 `kubectl apply`
    why: 注解 last-applied-configuration 中的副本上限为 256 KiB。
    fix: 改用 `kubectl apply --server-side`，它不需要副本。Argo CD 可设置同步选项 ServerSideApply=true。
  samples:
    - 'The CustomResourceDefinition "prometheuses.monitoring.coreos.com" is invalid: metadata.annotations: Too long: must have at most 262144 bytes'

- id: kube-timeout-answer
  severity: warning
  role: cause
  speakers: any
  superseded_by: apiserver-request-timeout-etcd
  patterns:
    - 'Error from server (Timeout)'
    - 'the server was unable to return a response in the time allotted'
    - 'Timeout: request did not complete within requested timeout'
    - 'the request did not complete within the allotted timeout'
    - 'Timeout: request did not complete within allowed duration'
  en:
    title: the API server did not finish the request in time
    why: Its etcd is slow, an admission webhook does not answer, or the request asks for very much at once. It may still be carried out.
    fix: Check whether the change was made before you repeat it. Then look at the health of etcd and at webhooks.
  zh:
    title: API 服务器未能及时完成请求
    why: etcd 响应缓慢、准入 Webhook 没有应答，或者一次请求的数据过多。该请求仍可能被执行。
    fix: 重试之前先确认修改是否已经生效，然后检查 etcd 的健康状况和 Webhook。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether etcd and the API server are healthy
      zh: etcd 和 API 服务器是否健康
  samples:
    - 'Error from server (Timeout): the server was unable to return a response in the time allotted, but may still be processing the request (get pods)'

- id: kube-internal-error
  severity: warning
  role: wrapper
  speakers: any
  covers: [download-refused]
  patterns:
    - 'an error on the server ("{reason...}") has prevented the request from succeeding'
    - 'an error on the server ("") has prevented the request from succeeding'
  unless: ['Request log error']
  en:
    title: 'the API server, or what it asks on your behalf, failed: {reason|it gives no reason}'
    why: This is an error inside the server. For logs and exec it comes from the kubelet of the pod's node.
    fix: Repeat it. If it stays so, look at the log of kube-apiserver, or at the kubelet for logs and exec.
  zh:
    title: API 服务器或它代为访问的组件出错：{reason|未说明原因}
    why: 这是服务端内部错误；对于 logs 和 exec，它来自 Pod 所在节点的 kubelet。
    fix: 重试；如果依旧如此，查看 kube-apiserver 的日志，对 logs 和 exec 则查看 kubelet。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is healthy
      zh: API 服务器是否健康
  samples:
    - 'Error from server (InternalError): an error on the server ("Internal Server Error: /apis/apps/v1") has prevented the request from succeeding (get deployments.apps)'

# Admission.

- id: kube-webhook-denied
  severity: warning
  role: wrapper
  speakers: any
  superseded_by: kyverno-rule-broken
  patterns:
    - 'admission webhook "{webhook}" denied the request: {reason...}'
    - 'admission webhook "{webhook}" denied the request'
    - 'ValidatingAdmissionPolicy ''{webhook}'' with binding … denied request: {reason...}'
  en:
    title: the admission policy {webhook} refuses the object
    why: 'A rule of this cluster forbids it: {reason|no reason is given}.'
    fix: Change the manifest so that it meets the rule, or ask whoever runs that policy for an exception.
  zh:
    title: 准入策略 {webhook} 拒绝了该对象
    why: 集群中的一条规则不允许它：{reason|未给出原因}。
    fix: 修改清单使其符合规则，或向策略的维护者申请例外。
  next:
    - run: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations'
      en: which policies decide here
      zh: 生效的策略
  samples:
    - 'Error from server: error when creating "web.yaml": admission webhook "policy.example.com" denied the request: image must come from registry.example.com'

- id: kube-webhook-no-dry-run
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'admission webhook "{webhook}" does not support dry run'
    - 'admission webhook "{webhook}" does not support dry'
  en:
    title: 'the admission webhook {webhook} does not allow a dry run, so nothing is applied'
    why: Flux and `kubectl diff` need one.
    fix: 'Update the add-on that the webhook belongs to. Its configuration has to say `sideEffects: None` or `NoneOnDryRun`.'
  zh:
    title: 准入 Webhook {webhook} 不支持试运行（dry run），因此未应用任何内容
    why: Flux 和 `kubectl diff` 需要试运行。
    fix: '升级该 Webhook 所属的附加组件；其配置必须声明 `sideEffects: None` 或 `NoneOnDryRun`。'
  next:
    - run: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml'
      en: sideEffects of each webhook
      zh: 各 Webhook 的 sideEffects
  samples:
    - 'Error from server (BadRequest): admission webhook "policy.example.com" does not support dry run'
    - 'Deployment/shop/web dry-run failed, error: admission webhook "policy.example.com" does not support dry run'

- id: kube-webhook-x509
  severity: critical
  role: cause
  speakers: any
  superseded_by: webhook-ca-mismatch
  event_reasons: [InternalError]
  patterns:
    - 'failed calling webhook "{webhook}": … x509: {reason...}'
    - 'failed to call webhook: … x509: {reason...}'
    - 'conversion webhook for {webhook}, … x509: {reason...}'
  en:
    title: the API server does not trust the certificate of an admission webhook
    why: '{reason}. The caBundle of the webhook is out of date, mostly after a reinstallation or renewal.'
    fix: Let the add-on write its caBundle again (cert-manager's cainjector, or its installation job), then restart the webhook's pods.
  zh:
    title: API 服务器不信任某个准入 Webhook 的证书
    why: '{reason}。Webhook 的 caBundle 已过时，多半发生在重新安装或更新证书之后。'
    fix: 让附加组件重新写入 caBundle（cert-manager 的 cainjector 或其安装任务），然后重启 Webhook 的 Pod。
  next:
    - run: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations'
      en: which webhooks there are
      zh: 现有的 Webhook
  samples:
    - 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": tls: failed to verify certificate: x509: certificate signed by unknown authority'

- id: kube-webhook-not-running
  severity: critical
  role: cause
  speakers: any
  superseded_by: webhook-backend-down
  event_reasons: [InternalError]
  patterns:
    - 'failed calling webhook "{webhook}": … no endpoints available for service "{service}"'
    - 'failed calling webhook "{webhook}": … service "{service}" not found'
    - 'failed calling webhook "{webhook}": … connect: connection refused'
    - 'failed calling webhook "{webhook}": … connect: no route to host'
    - 'failed calling webhook "{webhook}": … no such host'
  en:
    title: the admission webhook {webhook} is not running, so the API server refuses the change
    why: 'Nothing answers behind {service|its Service}: the pods are down, or the add-on was removed without this configuration.'
    fix: Bring the pods of {service|the webhook} up again. Only if the add-on is gone for good, delete the webhook configuration that it left behind.
  zh:
    title: 准入 Webhook {webhook} 没有运行，API 服务器因此拒绝修改
    why: '{service|其 Service} 背后没有应答：Pod 已停止，或者卸载附加组件时留下了配置。'
    fix: 恢复 {service|该 Webhook} 的 Pod；只有在附加组件确已弃用时，才删除残留的 Webhook 配置。
  next:
    - run: 'kubectl get svc,endpointslices,pods -A'
      en: whether pods stand behind it
      zh: 它背后是否有 Pod
  samples:
    - 'Internal error occurred: failed calling webhook "validate.nginx.ingress.kubernetes.io": failed to call webhook: Post "https://ingress-nginx-controller-admission.ingress-nginx.svc:443/networking/v1/ingresses?timeout=10s": no endpoints available for service "ingress-nginx-controller-admission"'

- id: kube-webhook-no-answer
  severity: critical
  role: cause
  speakers: any
  superseded_by: webhook-timeout-slow
  event_reasons: [InternalError]
  patterns:
    - 'failed calling webhook "{webhook}": … context deadline exceeded'
    - 'failed calling webhook "{webhook}": … i/o timeout'
    - 'failed calling webhook "{webhook}": … Client.Timeout exceeded'
    - 'failed calling webhook "{webhook}": … request canceled'
  en:
    title: the admission webhook {webhook} does not answer the API server in time
    why: A firewall between control plane and pods blocks the webhook's port, or the webhook is overloaded.
    fix: Allow the control plane to reach the port of the webhook's pods; then check that these run and have CPU.
  zh:
    title: 准入 Webhook {webhook} 没有及时应答 API 服务器
    why: 控制平面与 Pod 之间的防火墙拦截了该 Webhook 的端口，或者 Webhook 负载过高。
    fix: 允许控制平面访问 Webhook Pod 的端口，再确认这些 Pod 正常运行且 CPU 充足。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether its pods run, and where
      zh: 其 Pod 是否运行及所在节点
  samples:
    - 'Internal error occurred: failed calling webhook "mutate.sidecar.example.com": failed to call webhook: Post "https://injector.mesh.svc:443/inject?timeout=10s": context deadline exceeded'

- id: kube-webhook-failed
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: [webhook-backend-down, webhook-timeout-slow, webhook-ca-mismatch]
  event_reasons: [InternalError]
  patterns:
    - 'failed calling webhook "{webhook}": {reason...}'
    - 'conversion webhook for {webhook}, … failed: {reason...}'
    - 'failed calling webhook "{webhook}"'
    - 'failed calling webhook'
    - 'failed calling admission webhook "{webhook}": {reason...}'
  en:
    title: the webhook {webhook|of an add-on} fails, so the API server refuses the request
    why: 'The API server has to ask this webhook first and got: {reason|an error}.'
    fix: Look at the pods of the add-on that the webhook belongs to, and at their log.
  zh:
    title: Webhook {webhook|（见消息）} 出错，API 服务器因此拒绝请求
    why: API 服务器必须先询问该 Webhook，得到的结果是：{reason|错误}。
    fix: 检查该 Webhook 所属附加组件的 Pod 及其日志。
  next:
    - run: 'kubectl get pods -A'
      en: whether the add-on's pods run
      zh: 附加组件的 Pod 是否运行
  samples:
    - 'Internal error occurred: failed calling webhook "defaults.example.com": expected response.uid="1", got ""'

- id: kube-podsecurity-violation
  severity: critical
  role: cause
  speakers: any
  superseded_by: rs-failedcreate
  patterns: 'violates PodSecurity "{level}": {reason...}'
  unless: ['would violate']
  en:
    title: 'Pod Security forbids the pod: the namespace only allows the level {level}'
    why: 'These settings break it: {reason}.'
    fix: Set the securityContext as the message asks. If the pod truly needs such rights, run it in a namespace with a wider level.
  zh:
    title: Pod 安全准入拒绝了该 Pod：此命名空间只允许 {level} 级别
    why: 违反规定的设置：{reason}。
    fix: 按消息的要求设置 securityContext；如果该 Pod 确实需要这些权限，把它放到级别更宽松的命名空间。
  next:
    - run: 'kubectl get namespaces --show-labels'
      en: the level of each namespace
      zh: 各命名空间的级别
  samples:
    - 'Error from server (Forbidden): pods "web" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false)'

- id: kube-podsecurity-would-violate
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'would violate PodSecurity "{level}"'
    - 'existing pods in namespace "{namespace}" violate the new PodSecurity enforce level'
  en:
    title: 'harmless for now: the pods would break the namespace''s Pod Security level'
    why: 'This is only a warning: the object was accepted, and what runs goes on.'
    fix: Nothing to do today. Set the securityContext that the message lists before the level is enforced.
  zh:
    title: 暂时无害：这些 Pod 会违反 命名空间的 Pod 安全级别
    why: 这只是警告：对象已被接受，正在运行的 Pod 不受影响。
    fix: 目前无需处理；在强制执行之前，按消息补全 securityContext。
  samples:
    - 'Warning: would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false)'

# Objects that are not valid.

- id: kube-selector-immutable
  severity: warning
  role: cause
  speakers: any
  patterns: 'spec.selector: Invalid value: … field is immutable'
  en:
    title: the selector of an existing workload cannot be changed
    why: Its labels are fixed for good when the workload is created.
    fix: Put the old selector back into the manifest. If the new labels are needed, delete the workload and create it again; its pods stop meanwhile.
  zh:
    title: 不能修改已有工作负载的选择算符
    why: 其标签在工作负载创建后不可更改。
    fix: 在清单中恢复原来的选择算符；如果必须使用新标签，则删除并重建该工作负载，期间其 Pod 会停止。
  next:
    - run: 'kubectl get deploy,sts,ds{all} -o wide'
      en: the selectors in use
      zh: 现有的选择算符
  samples:
    - 'The Deployment "web" is invalid: spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"app":"shop"}}: field is immutable'

- id: kube-job-immutable
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Job … spec.template: Invalid value: … field is immutable'
    - 'job … spec.template: Invalid value: … field is immutable'
    - 'jobs.batch … spec.template: Invalid value: … field is immutable'
    - 'Job … spec.selector: Invalid value: … field is immutable'
    - 'job … spec.selector: Invalid value: … field is immutable'
    - 'jobs.batch … spec.selector: Invalid value: … field is immutable'
  en:
    title: the pod template of an existing Job cannot be changed
    why: 'A Job is fixed when it is created: a new image or command needs a new Job.'
    fix: Give the Job a new name, or delete the finished one first. In Argo CD and Helm make it a hook that replaces itself, or set ttlSecondsAfterFinished.
  zh:
    title: 不能修改已有 Job 的 Pod 模板
    why: Job 创建后即固定：更换镜像或命令需要新的 Job。
    fix: 为 Job 换一个名称，或先删除已完成的 Job。在 Argo CD 和 Helm 中可把它设为会自动替换的钩子，或设置 ttlSecondsAfterFinished。
  next:
    - run: 'kubectl get jobs{all}'
      en: whether it has finished
      zh: 是否已经完成
  samples:
    - 'The Job "migrate" is invalid: spec.template: Invalid value: core.PodTemplateSpec{ObjectMeta:v1.ObjectMeta{Name:""}}: field is immutable'

- id: kube-statefulset-immutable
  severity: warning
  role: cause
  speakers: any
  patterns: 'updates to statefulset spec for fields other than'
  en:
    title: this field of an existing StatefulSet cannot be changed
    why: Most often volumeClaimTemplates or serviceName was edited.
    fix: Undo the change of that field. If it is needed, delete the StatefulSet with `--cascade=orphan`, which keeps pods and volumes, and create it again.
  zh:
    title: 不能修改已有 StatefulSet 的这个字段
    why: 多半是改动了 volumeClaimTemplates 或 serviceName。
    fix: 撤销对该字段的修改；如果确有需要，用 `--cascade=orphan` 删除 StatefulSet（保留 Pod 和卷），再重新创建。
  next:
    - run: 'kubectl get sts{all} -o yaml'
      en: the fields as they are
      zh: 当前的字段
  samples:
    - 'The StatefulSet "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''revisionHistoryLimit'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'

- id: kube-pod-immutable
  severity: warning
  role: cause
  speakers: any
  patterns: 'pod updates may not change fields other than'
  en:
    title: a running pod cannot be changed, apart from its image and a few other fields
    why: What a controller owns is changed in that controller.
    fix: Edit the Deployment (or StatefulSet, DaemonSet, Job) instead. A pod without a controller has to be deleted and created again.
  zh:
    title: 不能修改已创建的 Pod，只有镜像等少数字段例外
    why: 由控制器管理的 Pod 应在控制器中修改。
    fix: 改为编辑 Deployment（或 StatefulSet、DaemonSet、Job）；没有控制器的 Pod 需要删除后重建。
  next:
    - run: 'kubectl get deploy,sts,ds,jobs{all}'
      en: which workload owns the pod
      zh: 该 Pod 属于哪个工作负载
  samples:
    - 'The Pod "web" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`, `spec.initContainers[*].image`, `spec.activeDeadlineSeconds`, `spec.tolerations` (only additions to existing tolerations)'

- id: kube-roleref-immutable
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'is invalid: roleRef: Invalid value: … cannot change roleRef'
    - 'cannot change roleRef'
  en:
    title: the role that a RoleBinding refers to cannot be changed
    why: roleRef is fixed when the binding is created, so that nobody can swap the rights behind it.
    fix: Create a second binding with the new role, then delete the old one.
  zh:
    title: 不能更改 RoleBinding 所引用的角色
    why: roleRef 在创建绑定时即固定，以防有人暗中替换其权限。
    fix: 用新角色另建一个绑定，再删除旧的绑定。
  next:
    - run: 'kubectl get rolebindings{all} -o wide'
      en: which role each binding has
      zh: 各绑定引用的角色
  samples:
    - 'The RoleBinding "deployer" is invalid: roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"Role", Name:"admin"}: cannot change roleRef'

- id: kube-claim-immutable
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'spec is immutable after creation except resources.requests'
    - 'is immutable after creation except resources.requests for bound claims'
    - 'spec: Forbidden: is immutable after creation'
    - 'spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation'
  en:
    title: a volume or claim that exists cannot be changed, only the size that a claim asks for
    why: StorageClass, access modes and the volume behind it are fixed when it is created.
    fix: Undo the change. For another class create a new claim and copy the data; delete the old one only after that.
  zh:
    title: 不能修改已有的卷或 PVC，只能调大 PVC 请求的容量
    why: StorageClass、访问模式以及背后的卷在创建时即固定。
    fix: 撤销修改；如需更换 StorageClass，新建 PVC 并复制数据，确认后再删除旧的 PVC。
  next:
    - run: 'kubectl get pvc,pv'
      en: class, size and volume as they are
      zh: 当前的存储类、容量和卷
  samples:
    - 'The PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

- id: kube-claim-shrink
  severity: warning
  role: cause
  speakers: any
  patterns: 'spec.resources.requests.storage: Forbidden: field can not be less than'
  en:
    title: a claim cannot be made smaller
    why: 'Volumes grow but never shrink: the size in the manifest is below the one that the claim already has.'
    fix: Put at least the present size into the manifest.
  zh:
    title: PVC 的容量不能缩小
    why: 卷只能扩容，不能缩容：清单中的容量小于该 PVC 现有的容量。
    fix: 在清单中写入不小于当前值的容量。
  next:
    - run: 'kubectl get pvc{all}'
      en: the size that it has
      zh: 现有容量
  samples:
    - 'The PersistentVolumeClaim "data" is invalid: spec.resources.requests.storage: Forbidden: field can not be less than previous value'

- id: kube-service-ip-immutable
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'spec.clusterIP: Invalid value: … field is immutable'
    - 'primary clusterIP can not be unset'
    - 'spec.clusterIPs[0]: Invalid value: … may not change once set'
  en:
    title: the cluster IP of an existing Service cannot be changed or taken away
    why: The manifest has another clusterIP, or none where `kubectl replace` expects the present one.
    fix: 'Leave clusterIP out and use `kubectl apply`, or write the present address. For another address delete the Service and create it again: its clients are cut off meanwhile.'
  zh:
    title: 不能更改或清除已有 Service 的集群 IP
    why: 清单中的 clusterIP 与现有的不同，或在使用 `kubectl replace` 时没有写出。
    fix: 去掉 clusterIP 并使用 `kubectl apply`，或写入现有地址。如需更换地址，要删除并重建 Service，期间客户端会中断。
  next:
    - run: 'kubectl get svc{all}'
      en: the address that it has
      zh: 现有地址
  samples:
    - 'The Service "web" is invalid: spec.clusterIPs[0]: Invalid value: []string(nil): primary clusterIP can not be unset'

- id: kube-field-immutable
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{field}: Invalid value: … field is immutable'
    - '{field}: Forbidden: field is immutable'
  en:
    title: the field {field} cannot be changed on an object that exists
    why: It is fixed when the object is created.
    fix: Undo the change, or delete the object and create it again, if that loses nothing.
  zh:
    title: 对象创建后，字段 {field} 不可更改
    why: 该字段在创建对象时即固定。
    fix: 撤销修改；或者在不丢失数据的前提下删除并重建该对象。
  samples:
    - 'The StorageClass "fast" is invalid: parameters: Forbidden: field is immutable'

- id: kube-selector-labels
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '`selector` does not match template `labels`'
    - 'selector does not match template labels'
  en:
    title: the workload's selector does not match the labels of its own pods
    why: Every label of spec.selector.matchLabels has to be in spec.template.metadata.labels as well.
    fix: Write the same labels in both places.
  zh:
    title: 工作负载的选择算符与其 Pod 模板的标签不一致
    why: spec.selector.matchLabels 中的标签必须都出现在 spec.template.metadata.labels 中。
    fix: 在两处写入相同的标签。
  samples:
    - 'The Deployment "web" is invalid: spec.template.metadata.labels: Invalid value: {"app":"shop-web"}: `selector` does not match template `labels`'

- id: kube-name-invalid
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{field}: Invalid value: "{bad...}": a lowercase RFC 1123 subdomain must consist of'
    - '{field}: Invalid value: "{bad...}": a lowercase RFC 1123 label must consist of'
    - '{field}: Invalid value: "{bad...}": a DNS-1035 label must consist of'
    - '{field}: Invalid value: "{bad...}": a DNS-1123 subdomain must consist of'
    - '{field}: Invalid value: "{bad...}": a DNS-1123 label must consist of'
    - 'a lowercase RFC 1123 subdomain must consist of'
  en:
    title: the name "{bad|of the object}" in {field|the manifest} has characters that are not allowed
    why: Names may have small letters, digits and `-` only, and begin and end with a letter or digit.
    fix: Correct {field|it}; write `-` instead of `_`.
  zh:
    title: '{field|清单} 中的名称“{bad|（见消息）}”含有不允许的字符'
    why: 名称只能包含小写字母、数字和 `-`，并以字母或数字开头和结尾。
    fix: 修正 {field|该名称}，用 `-` 代替 `_`。
  samples:
    - 'The Deployment "Web_App" is invalid: metadata.name: Invalid value: "Web_App": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character'

- id: kube-generate-name
  severity: warning
  role: cause
  speakers: any
  patterns: cannot use generate name with apply
  en:
    title: '`kubectl apply` does not take manifests with generateName'
    why: It looks the object up by its name, and generateName makes a new one each time.
    fix: Use `kubectl create -f` for this file, or give the object a fixed name.
  zh:
    title: '`kubectl apply` 不支持使用 generateName 的清单'
    why: 它按名称查找对象，而 generateName 每次都会生成新名称。
    fix: 对该文件使用 `kubectl create -f`，或为对象指定固定名称。
  samples:
    - 'error: from job-: cannot use generate name with apply'

- id: kube-label-invalid
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{field}: Invalid value: "{bad...}": a valid label must be an empty string or consist of'
    - '{field}: Invalid value: "{bad...}": must be no more than 63 characters'
    - '{field}: Invalid value: "{bad...}": must be no more than 63 bytes'
  en:
    title: 'the value "{bad}" in {field} is no valid label: too long, or with a forbidden character'
    why: Label values have at most 63 letters, digits, `-`, `_` and `.`, and begin and end with a letter or digit.
    fix: Shorten it or replace the character. Free text belongs into an annotation.
  zh:
    title: '{field} 中的值“{bad}”不是有效标签：过长或含有不允许的字符'
    why: 标签值最多 63 个字符，只能包含字母、数字、`-`、`_` 和 `.`，并以字母或数字开头和结尾。
    fix: 缩短该值或替换字符；任意文本应写入注解。
  samples:
    - 'The Deployment "web" is invalid: metadata.labels: Invalid value: "1.4.2+build7": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'''

- id: kube-volume-mount-unknown
  severity: warning
  role: cause
  speakers: any
  patterns: 'volumeMounts[{index}].name: Not found: "{volume}"'
  en:
    title: the container mounts a volume {volume} that the pod does not define
    why: Each name under volumeMounts needs an entry of the same name under the pod's volumes.
    fix: Add the volume to spec.volumes, or correct the name.
  zh:
    title: 容器挂载了卷 {volume}，但 Pod 中没有定义它
    why: volumeMounts 中的每个名称都需要在 Pod 的 volumes 中有同名条目。
    fix: 在 spec.volumes 中添加该卷，或修正名称。
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].volumeMounts[0].name: Not found: "config"'

- id: kube-mount-path-twice
  severity: warning
  role: cause
  speakers: any
  patterns: 'volumeMounts[{index}].mountPath: Invalid value: "{path}": must be unique'
  en:
    title: two volumes are mounted at the same path {path}
    why: Often a chart and its values both add the mount.
    fix: Remove one of the two, or mount single files with subPath.
  zh:
    title: 两个卷挂载到了同一路径 {path}
    why: 常见原因是 chart 和 values 各添加了一次。
    fix: 去掉其中一个，或用 subPath 挂载单个文件。
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].volumeMounts[1].mountPath: Invalid value: "/etc/shop": must be unique'

- id: kube-request-above-limit
  severity: warning
  role: cause
  speakers: any
  patterns: 'must be less than or equal to {resource} limit'
  en:
    title: the container asks for more {resource} than its own limit allows
    why: Often only one of the two was changed, or a LimitRange sets the other.
    fix: Raise the limit or lower the request.
  zh:
    title: 容器请求的 {resource} 超过了它自身的限制
    why: 多半只改了其中之一，或另一个由 LimitRange 设定。
    fix: 调高限制或降低请求。
  next:
    - run: 'kubectl get limitrange{all} -o yaml'
      en: limits that are set by default
      zh: 默认的限制
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1'

- id: kube-quantity-invalid
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'quantities must match the regular expression'
    - 'unable to parse quantity''s suffix'
  en:
    title: a CPU, memory or storage amount is written in a wrong way
    why: Right are `500m`, `0.5`, `256Mi`, `2Gi`. `MB`, a blank before the unit, or a comma are not understood.
    fix: Correct the amount in resources.
  zh:
    title: CPU、内存或存储的数量写法有误
    why: 正确写法如 `500m`、`0.5`、`256Mi`、`2Gi`；不支持 `MB`、单位前的空格或逗号。
    fix: 修正 resources 中的数量。
  samples:
    - 'quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'''

- id: kube-nodeport-taken
  severity: warning
  role: cause
  speakers: any
  patterns: 'nodePort: Invalid value: {port}: provided port is already allocated'
  en:
    title: the node port {port} is already in use by another Service
    why: A NodePort belongs to one Service in the whole cluster.
    fix: Choose another port, or leave nodePort out and let the cluster pick one.
  zh:
    title: 节点端口 {port} 已被其他 Service 占用
    why: 一个 NodePort 在整个集群中只能属于一个 Service。
    fix: 换一个端口，或去掉 nodePort，由集群自动分配。
  next:
    - run: 'kubectl get svc -A'
      en: which Service has the port
      zh: 哪个 Service 占用了该端口
  samples:
    - 'The Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated'

- id: kube-nodeport-range
  severity: warning
  role: cause
  speakers: any
  patterns: 'nodePort: Invalid value: {port}: provided port is not in the valid range'
  en:
    title: '{port} is outside the range of node ports'
    why: Unless the API server is set otherwise, a NodePort lies between 30000 and 32767.
    fix: Choose a port of that range. For ports 80 and 443 use an Ingress or a Service of type LoadBalancer.
  zh:
    title: '{port} 不在节点端口的范围内'
    why: 除非 API 服务器另有配置，NodePort 的范围是 30000 至 32767。
    fix: 选择该范围内的端口；如需 80 和 443 端口，请使用 Ingress 或 LoadBalancer 类型的 Service。
  samples:
    - 'The Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 8080: provided port is not in the valid range. The range of valid ports is 30000-32767'

- id: kube-cluster-ip-taken
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'failed to allocate IP {ip}: provided IP is already allocated'
    - 'failed to allocate IP {ip}: the provided IP is not in the valid range'
    - 'failed to allocate IP {ip}: provided IP is not in the valid range'
  en:
    title: 'the Service cannot have the cluster IP {ip}: it is taken or outside the service range'
    why: The manifest demands a fixed clusterIP, often copied from another cluster.
    fix: Remove clusterIP from the manifest and let the cluster pick one.
  zh:
    title: Service 无法使用集群 IP {ip}：它已被占用或不在服务网段内
    why: 清单指定了固定的 clusterIP，多半是从其他集群复制而来。
    fix: 从清单中去掉 clusterIP，由集群自动分配。
  next:
    - run: 'kubectl get svc -A'
      en: which Service has the address
      zh: 哪个 Service 使用了该地址
  samples:
    - 'The Service "dns" is invalid: spec.clusterIPs: Invalid value: []string{"10.96.0.10"}: failed to allocate IP 10.96.0.10: provided IP is already allocated'

- id: kube-resource-version-missing
  severity: warning
  role: cause
  speakers: any
  patterns: 'metadata.resourceVersion: Invalid value: 0x0: must be specified for an update'
  en:
    title: the update does not say on which version of the object it rests
    why: 'The object exists, but the manifest has no resourceVersion: `replace`, or a controller that updates what it did not read first.'
    fix: Use `kubectl apply`, or read the object again and change that.
  zh:
    title: 更新请求没有说明它基于对象的哪个版本
    why: 对象已存在，而清单中没有 resourceVersion：常见于 `replace`，或控制器更新前没有先读取对象。
    fix: 使用 `kubectl apply`，或重新读取对象后再修改。
  samples:
    - 'ingresses.networking.k8s.io "web" is invalid: metadata.resourceVersion: Invalid value: 0x0: must be specified for an update'

- id: kube-unsupported-value
  severity: warning
  role: cause
  speakers: any
  patterns: '{field}: Unsupported value: "{bad...}": supported values: {good...}'
  en:
    title: '{field} does not know the value "{bad}"'
    why: Allowed are {good}. Capital letters count.
    fix: Write one of these values.
  zh:
    title: '{field} 不支持值“{bad}”'
    why: 允许的值为 {good}，区分大小写。
    fix: 改用其中之一。
  samples:
    - 'The Job "migrate" is invalid: spec.template.spec.restartPolicy: Unsupported value: "Always": supported values: "OnFailure", "Never"'

- id: kube-duplicate-value
  severity: warning
  role: cause
  speakers: any
  patterns: '{field}: Duplicate value: {twice...}'
  en:
    title: '{field} contains the same entry twice'
    why: Templates and overlays often add it a second time.
    fix: Remove one of the two.
  zh:
    title: '{field} 中有重复的条目'
    why: 多半是模板或 overlay 又添加了一次。
    fix: 去掉其中一个。
  samples:
    - 'The Service "web" is invalid: spec.ports[1].name: Duplicate value: "http"'

- id: kube-required-value
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{field}: Required value: {hint...}'
    - '{field}: Required value'
    - '{field}: Required value, <nil>: Invalid value'
  en:
    title: '{field} is missing or empty'
    why: In templates it is often a variable that was not set.
    fix: Fill in {field}.
  zh:
    title: 缺少 {field}，或其值为空
    why: 使用模板时，多半是某个变量没有赋值。
    fix: 填写 {field}。
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].image: Required value'

- id: kube-invalid-value
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'is invalid: {field}: Invalid value: {bad...}'
    - '{field}: Invalid value: {bad...}'
  en:
    title: the value of {field} is not allowed
    why: 'The API server refuses it: {bad}.'
    fix: Correct {field}; `kubectl explain` tells what belongs there.
  zh:
    title: '{field} 的值不合法'
    why: API 服务器拒绝了它：{bad}。
    fix: 修正 {field}；用 `kubectl explain` 可查看允许的内容。
  samples:
    - 'The Deployment "web" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0'
    - '* spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive'

- id: kube-crd-schema
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'openAPIV3Schema … Invalid value: {reason...}'
    - 'openAPIV3Schema … Required value: {reason...}'
    - 'openAPIV3Schema … Forbidden: {reason...}'
  en:
    title: 'the schema of the CustomResourceDefinition is not valid: {reason}'
    why: Such schemas are generated, and older generators break rules that came later.
    fix: Use a current release of the add-on. For a definition of your own, generate it again with a current controller-gen and k8s.io/api.
  zh:
    title: CustomResourceDefinition 的模式（schema）无效：{reason}
    why: 这类模式由工具生成，旧版工具会违反后来增加的规则。
    fix: 使用附加组件的最新版本。如果是自己的定义，用新版 controller-gen 和 k8s.io/api 重新生成。
  samples:
    - '* spec.validation.openAPIV3Schema.properties[spec].properties[claims].items.x-kubernetes-map-type: Invalid value: "null": must be atomic as item of a list with x-kubernetes-list-type=set'

- id: kube-owner-incomplete
  severity: warning
  role: cause
  speakers: any
  patterns: 'metadata.ownerReferences … must not be empty'
  en:
    title: the owner reference of the object lacks its apiVersion, kind, name or uid
    why: The program that created it left this field empty.
    fix: Remove metadata.ownerReferences from a copied manifest. Otherwise update the program that creates the object.
  zh:
    title: 对象的属主引用缺少 apiVersion、kind、name 或 uid
    why: 创建该对象的程序没有填写此字段。
    fix: 从复制来的清单中删除 metadata.ownerReferences；否则升级创建该对象的程序。
  samples:
    - 'Job.batch "report-1" is invalid: metadata.ownerReferences.apiVersion: Invalid value: "": version must not be empty'
    - 'Pod "web" is invalid: metadata.ownerReferences[0].uid: Required value: must not be empty'

- id: crd-version-still-stored
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'CustomResourceDefinition … "{definition}" is invalid: status.storedVersions … Invalid value: "{version}": must appear in spec.versions'
  en:
    title: 'the new definition of {definition} drops {version}, in which objects are still stored'
    why: A release in between that has both versions was skipped, or this one is older than what was installed.
    fix: Install the release in between first. Never delete the definition, because its objects go with it.
  zh:
    title: '{definition} 的新定义去掉了 {version}，但仍有对象以该版本存储'
    why: 升级时跳过了同时包含两个版本的中间版本，或者此版本比已安装的更旧。
    fix: 先安装中间版本。不要删除该定义，否则其所有对象会一并删除。
  next:
    - run: 'kubectl get crd {definition} -o jsonpath=''{.status.storedVersions} {.spec.versions[*].name}'''
      en: versions in which objects are stored, and those defined
      zh: 对象的存储版本和已定义的版本
  samples:
    - 'CustomResourceDefinition.apiextensions.k8s.io "widgets.example.com" is invalid: status.storedVersions[0]: Invalid value: "v1beta1": must appear in spec.versions'

- id: kube-invalid-forbidden
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'is invalid: {field}: Forbidden: {reason...}'
    - '* {field}: Forbidden: {reason...}'
  en:
    title: '{field} may not be set like this'
    why: 'The API server says: {reason}.'
    fix: Remove or change {field} in the manifest.
  zh:
    title: '{field} 不能这样设置'
    why: API 服务器的说明：{reason}。
    fix: 在清单中去掉或修改 {field}。
  samples:
    - 'The Pod "web" is invalid: spec.hostNetwork: Forbidden: may not be set when hostUsers is false'

# Manifests that cannot be read.

- id: manifest-unknown-field
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unknown field "{field}" in io.k8s.{type}'
    - 'strict decoding error: unknown field "{field}"'
    - 'error validating data: … unknown field "{field}"'
    - 'Warning: unknown field "{field}"'
  en:
    title: the manifest has a field {field} that does not exist there
    why: It is misspelled, indented too far or not far enough, or belongs to a newer version of the API.
    fix: 'Check spelling and indentation with `kubectl explain`. Do not just turn validation off: the field would be ignored.'
  zh:
    title: 清单中的字段 {field} 在该位置不存在
    why: 字段拼写错误、缩进有误，或属于更新的 API 版本。
    fix: 用 `kubectl explain` 核对拼写和层级；不要只关闭校验，否则该字段会被忽略。
  samples:
    - 'error: error validating "web.yaml": error validating data: ValidationError(Deployment.spec): unknown field "replica" in io.k8s.api.apps.v1.DeploymentSpec'
    - 'Error from server (BadRequest): error when creating "web.yaml": Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.replica"'

- id: manifest-required-field
  severity: warning
  role: cause
  speakers: [controller, tool, installer]
  patterns:
    - 'missing required field "{field}" in'
    - 'missing required field "{field}"'
  en:
    title: the manifest lacks the required field {field}
    why: Often it is there, but indented at the wrong level.
    fix: Add {field} where the message says, or correct the indentation.
  zh:
    title: 清单缺少必填字段 {field}
    why: 常见情况是字段存在，但缩进层级有误。
    fix: 在消息所指的位置添加 {field}，或修正缩进。
  samples:
    - 'error: error validating "deploy.yaml": error validating data: ValidationError(Deployment.spec): missing required field "selector" in io.k8s.api.apps.v1.DeploymentSpec; if you choose to ignore these errors, turn validation off with --validate=false'

- id: manifest-string-expected
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'json: cannot unmarshal number into Go struct field {field} of type string'
    - 'json: cannot unmarshal bool into Go struct field {field} of type string'
    - 'cannot unmarshal number into Go {field} of type string'
    - 'invalid type for {field}: got "integer", expected "string"'
    - 'invalid type for {field}: got "boolean", expected "string"'
    - 'cannot convert int64 to string'
    - 'cannot convert bool to string'
  en:
    title: '{field|a field} must be text: put the value in quotes'
    why: YAML reads 8080 as a number, and true, yes or on as a boolean.
    fix: Write the value in quotes, for instance "8080" or "true".
  zh:
    title: '{field|某个字段} 必须是字符串：请为该值加上引号'
    why: YAML 会把 8080 读作数字，把 true、yes、on 读作布尔值。
    fix: 为值加上引号，例如 "8080" 或 "true"。
  samples:
    - 'Error from server (BadRequest): error when creating "web.yaml": Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal number into Go struct field EnvVar.spec.template.spec.containers.env.value of type string'
    - 'UPGRADE FAILED: failed to create patch: unable to convert unstructured object to apps/v1, Kind=Deployment: cannot convert int64 to string'

- id: manifest-wrong-type
  severity: warning
  role: generic
  speakers: [controller, tool, installer]
  patterns:
    - 'json: cannot unmarshal {got} into Go struct field {field} of type {expected}'
    - 'json: cannot unmarshal {got} into Go value of type {expected}'
    - 'invalid type for {field}: got "{got}", expected "{expected}"'
    - 'at ''{field}'': got {got}, want {expected}'
    - 'at ''{field}'': expected {expected}, but got {got}'
    - '''{field}'' does not validate with … expected {expected}, but got {got}'
    - '{field}: expected {expected}, but got {got}'
    - '{field}: Invalid type. Expected: {expected}, given: {got}'
    - '{field} in body must be of type {expected}: "{got}"'
    - 'ValidationError({field}): invalid type for … got "{got}", expected "{expected}"'
  en:
    title: '{field|a field} has the wrong type: {got} instead of {expected}'
    why: Usually a dash is missing or too many, or a number is written as text.
    fix: Compare the place with `kubectl explain` and correct dashes, indentation or quotes.
  zh:
    title: '{field|某个字段}的类型有误：此处应为 {expected}，实际是 {got}'
    why: 多半是少写或多写了 `-`，或把数字写成了文本。
    fix: 用 `kubectl explain` 对照，修正 `-`、缩进或引号。
  samples:
    - 'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32'
    - 'at ''/spec/ports'': got object, want array'
    - 'spec.replicas: Invalid type. Expected: integer, given: string'

- id: manifest-empty-value
  severity: critical
  role: cause
  speakers: any
  patterns: 'unknown object type "nil" in {path}'
  en:
    title: '{path} has no value, which is not allowed'
    why: A value of the chart is not set, or nothing stands after the colon.
    fix: Set it, write "" for an empty text, or remove the line.
  zh:
    title: '{path} 没有值，这是不允许的'
    why: Chart 的某个值没有设置，或冒号后面为空。
    fix: 填写该值；如需空文本，写成 ""；或者删除该行。
  samples:
    - 'error validating data: unknown object type "nil" in Deployment.spec.template.metadata.annotations.revision'

- id: manifest-yaml-error
  severity: warning
  role: cause
  speakers: any
  patterns: 'error converting YAML to JSON: yaml: {reason...}'
  en:
    title: the file is no valid YAML
    why: 'The reader stopped: {reason}. The mistake is there or just above: a tab, a wrong indentation, or a missing quote or colon.'
    fix: Correct the indentation there, with spaces only.
  zh:
    title: 该文件不是有效的 YAML
    why: 解析中止：{reason}。错误就在该处或其上方：使用了制表符、缩进有误，或缺少引号、冒号。
    fix: 修正该处的缩进，只使用空格。
  samples:
    - 'error: error parsing web.yaml: error converting YAML to JSON: yaml: line 12: did not find expected key'

- id: manifest-no-kind
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Object ''Kind'' is missing in'
    - 'apiVersion not set'
    - 'kind not set'
    - 'Object ''apiVersion'' is missing in'
  en:
    title: the manifest has no apiVersion or no kind
    why: Often the file is empty in part, holds Helm values, or has a stray `---`.
    fix: Add apiVersion and kind, and make sure that the file is a manifest.
  zh:
    title: 清单缺少 apiVersion 或 kind
    why: 常见原因是文件部分为空、实际是 Helm 的 values，或多了一个 `---`。
    fix: 补上 apiVersion 和 kind，并确认该文件确实是清单。
  samples:
    - 'error: unable to decode "values.yaml": Object ''Kind'' is missing in ''{"image":"web"}'''

- id: kustomization-as-manifest
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'kustomization.yaml": error validating data: [apiVersion not set'
    - 'no matches for kind "Kustomization" in version "kustomize.config.k8s.io/{version}"'
  en:
    title: kustomization.yaml is not a manifest and cannot be applied with -f
    why: It tells kustomize what to build, and the API server knows no such object.
    fix: Apply its directory with `kubectl apply -k DIRECTORY`.
  zh:
    title: kustomization.yaml 不是清单，不能用 -f 应用
    why: 它只告诉 kustomize 要构建什么，API 服务器不认识这种对象。
    fix: 用 `kubectl apply -k DIRECTORY` 应用它所在的目录。
  samples:
    - 'error: error validating "base/kustomization.yaml": error validating data: [apiVersion not set, kind not set]; if you choose to ignore these errors, turn validation off with --validate=false'
    - 'error: resource mapping not found for name: "" namespace: "" from "kustomization.yaml": no matches for kind "Kustomization" in version "kustomize.config.k8s.io/v1beta1"'

- id: manifest-file-missing
  severity: warning
  role: cause
  speakers: [tool, installer]
  patterns:
    - 'error: the path "{file}" does not exist'
    - 'error: open {file}: no such file or directory'
  en:
    title: the file {file} does not exist here
    why: In CI the checkout or an earlier step is often missing.
    fix: Change to the right directory or correct the path.
  zh:
    title: 文件 {file} 不存在
    why: 在 CI 中，多半缺少检出代码或前置步骤。
    fix: 切换到正确的目录或修正路径。
  samples:
    - 'error: the path "deploy/web.yaml" does not exist'

- id: manifest-nothing-to-apply
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'error: no objects passed to apply'
    - 'error: no objects passed to create'
  en:
    title: 'there is nothing to apply: the input is empty'
    why: Often the command before it failed.
    fix: Look at the output of the command that writes the manifests.
  zh:
    title: 没有可应用的内容：输入为空
    why: 多半是前一个命令失败了。
    fix: 检查生成清单的命令的输出。
  samples:
    - 'error: no objects passed to apply'

- id: manifest-namespace-mismatch
  severity: warning
  role: cause
  speakers: any
  patterns: 'the namespace from the provided object "{own}" does not match the namespace "{given}"'
  en:
    title: the manifest is made for the namespace {own}, the command says {given}
    why: kubectl refuses to guess which of the two is right.
    fix: Leave `-n` out, or remove metadata.namespace from the manifest.
  zh:
    title: 清单指定的命名空间是 {own}，而命令中写的是 {given}
    why: kubectl 不会猜测哪一个正确。
    fix: 去掉 `-n`，或从清单中删除 metadata.namespace。
  samples:
    - 'error: the namespace from the provided object "shop" does not match the namespace "default". You must pass ''--namespace=shop'' to perform this operation.'

- id: apply-conflict
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Apply failed with {count} conflict: conflict with "{manager}"{how...}'
    - 'Apply failed with {count} conflicts: {how...}'
    - 'conflict with "{manager}" using'
  en:
    title: another tool manages the fields that you want to change
    why: 'Server-side apply keeps record of who set which field: {manager|another manager} owns these.'
    fix: 'If the other one should keep them (an autoscaler owns replicas, for instance), remove the fields from your manifest. Only to take them over, add `--force-conflicts`. To see who owns each field, get the object with `-o yaml --show-managed-fields`.'
  zh:
    title: 你要修改的字段由另一个工具管理
    why: 服务器端应用会记录每个字段由谁设置：这些字段属于 {manager|其他管理者}。
    fix: '如果应由对方继续管理（例如自动扩缩器管理 replicas），从清单中去掉这些字段；只有确定要接管时才加 `--force-conflicts`。用 `-o yaml --show-managed-fields` 获取该对象，可查看各字段由谁管理。'
  samples:
    - 'error: Apply failed with 1 conflict: conflict with "kubectl-client-side-apply" using apps/v1: .spec.replicas'

- id: kustomize-failed
  severity: warning
  role: wrapper
  speakers: any
  covers: [file-missing]
  patterns:
    - 'error: accumulating resources: {reason...}'
    - 'accumulation err=''{reason...}'''
    - 'error: unable to find one of ''kustomization.yaml'', ''kustomization.yml'' or ''Kustomization'' in directory'
    - 'error: trouble configuring builtin {what...}'
    - 'no resource matches strategic merge patch {target...}'
    - 'no matches for Id {target...}'
  unless: ['git cmd =', 'timeout running']
  en:
    title: 'kustomize cannot build the kustomization'
    why: 'The usual cause is a path under resources, a patch target or a configuration entry that names a missing file or object: {reason|see the line}.'
    fix: Correct that entry of kustomization.yaml; paths count from its own directory.
  zh:
    title: 'kustomize 无法构建 kustomization'
    why: '常见原因是 resources 中的路径、补丁目标或配置项引用了不存在的文件或对象：{reason|见该行}。'
    fix: 修正 kustomization.yaml 中的对应条目；路径以该文件所在目录为准。
  samples:
    - 'error: accumulating resources: accumulation err=''accumulating resources from ''web.yaml'': open /work/web.yaml: no such file or directory'''

- id: kustomize-defined-twice
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'may not add resource with an already registered id: {what}'
    - 'exists; behavior must be merge or replace'
  en:
    title: the kustomization contains {what|an object} twice
    why: Two entries under resources, or a generator and a base, define the same object.
    fix: 'Remove one. If a generator is to change a ConfigMap of the base, add `behavior: merge`.'
  zh:
    title: kustomization 中 {what|某个对象} 出现了两次
    why: resources 下的两个条目，或生成器与基准，定义了同一个对象。
    fix: '删除其中一个。如果要用生成器修改基准中的 ConfigMap，请加上 `behavior: merge`。'
  samples:
    - 'Error: may not add resource with an already registered id: Deployment.v1.apps/web.shop'

- id: kustomize-outside-folder
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'security; file {file} is not in or below {folder}'
  en:
    title: 'kustomize does not read {file}: it is outside the folder of the kustomization'
    why: Only whole kustomizations may be used from other folders, not single files.
    fix: Move the file, or give its folder a kustomization.yaml and name that. Or run `kustomize build --load-restrictor LoadRestrictionsNone`.
  zh:
    title: kustomize 不读取 {file}：它在 kustomization 所在目录之外
    why: 其他目录中只能引用完整的 kustomization，不能引用单个文件。
    fix: 移动该文件，或在其目录中添加 kustomization.yaml 并引用该目录。也可以执行 `kustomize build --load-restrictor LoadRestrictionsNone`。
  samples:
    - 'Error: security; file ''/src/common/env.properties'' is not in or below ''/src/overlays/prod'''

- id: kustomize-too-old
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error: json: unknown field "{field}"'
    - 'invalid Kustomization: json: unknown field "{field}"'
  en:
    title: the kustomize in use does not know the field {field} of kustomization.yaml
    why: 'It is misspelled or newer than the tool: `components` needs kubectl 1.21, `labels` 1.22.'
    fix: Correct the field or use a newer kubectl.
  zh:
    title: 当前的 kustomize 不认识 kustomization.yaml 的字段 {field}
    why: 字段写错，或者比工具更新：`components` 需要 kubectl 1.21，`labels` 需要 1.22。
    fix: 修正该字段，或使用更新的 kubectl。
  next:
    - run: kubectl version --client
      en: how old it is
      zh: 其版本
  samples:
    - 'error: json: unknown field "components"'

# kubectl logs, exec, attach, port-forward, cp.

- id: logs-not-started
  severity: info
  role: state
  speakers: any
  patterns:
    - 'container "{container}" in pod "{pod}" is waiting to start: ContainerCreating'
    - 'container "{container}" in pod "{pod}" is waiting to start: PodInitializing'
    - 'container "{container}" in pod "{pod}" is waiting to start: {state}'
  unless: ['ErrImagePull', 'ImagePullBackOff', 'CreateContainerConfigError', 'trying and failing to pull']
  en:
    title: 'no log yet: the container {container} has not started'
    why: 'Normal for a minute: image, volumes, network and init containers come first.'
    fix: Wait. If it lasts longer, the events of the pod tell what it waits for.
  zh:
    title: 暂无日志：容器 {container} 尚未启动
    why: 一分钟以内属于正常：先要处理镜像、卷、网络和 Init 容器。
    fix: 稍等；如果持续更久，Pod 的事件会说明它在等待什么。
  next:
    - 'kubectl describe pod {pod}'
  samples:
    - 'Error from server (BadRequest): container "web" in pod "web-7d4b9c6f5-x2x4z" is waiting to start: ContainerCreating'

- id: logs-image-missing
  severity: critical
  role: state
  speakers: any
  superseded_by: [image-pull, image-google-no-right, image-tag-missing, image-access-denied, image-login-missing, image-repository-missing]
  patterns:
    - 'container "{container}" in pod "{pod}" is waiting to start: trying and failing to pull image'
    - 'container "{container}" in pod "{pod}" is waiting to start: image can''t be pulled'
    - 'container "{container}" in pod "{pod}" is waiting to start: ErrImagePull'
    - 'container "{container}" in pod "{pod}" is waiting to start: ImagePullBackOff'
  en:
    title: 'no log: the image of container {container} cannot be pulled'
    why: The image name or tag is wrong, or the registry demands a login.
    fix: 'Read the pod''s events: they quote the registry''s answer.'
  zh:
    title: 没有日志：无法拉取容器 {container} 的镜像
    why: 镜像名称或标签有误，或者镜像仓库要求登录。
    fix: 查看 Pod 的事件，其中有镜像仓库的答复。
  next:
    - 'kubectl describe pod {pod}'
  samples:
    - 'Error from server (BadRequest): container "web" in pod "web-7d4b9c6f5-x2x4z" is waiting to start: trying and failing to pull image'

- id: logs-config-error
  severity: critical
  role: state
  speakers: any
  superseded_by: config-error
  patterns: 'container "{container}" in pod "{pod}" is waiting to start: CreateContainerConfigError'
  en:
    title: 'no log: container {container} lacks a ConfigMap, Secret or key that it refers to'
    why: The kubelet cannot assemble its configuration, so the program has never started.
    fix: The pod's events name what is missing. Create it; the container then starts by itself.
  zh:
    title: 没有日志：容器 {container} 引用的 ConfigMap、Secret 或其中的键不存在
    why: kubelet 无法生成容器配置，程序从未启动。
    fix: Pod 的事件会指出缺少什么；创建后容器会自动启动。
  next:
    - 'kubectl describe pod {pod}'
  samples:
    - 'Error from server (BadRequest): container "web" in pod "web-7d4b9c6f5-x2x4z" is waiting to start: CreateContainerConfigError'

- id: logs-no-previous
  severity: info
  role: cause
  speakers: any
  patterns: 'previous terminated container "{container}" in pod "{pod}" not found'
  en:
    title: the container {container} has not restarted, so there is no earlier log
    why: '`--previous` shows the run before the present one, and this is the first; or the node has already removed the old one.'
    fix: Leave `--previous` out.
  zh:
    title: 容器 {container} 没有重启过，因此没有更早的日志
    why: '`--previous` 显示上一次运行的日志，而当前是第一次运行；也可能节点已清理旧容器。'
    fix: 去掉 `--previous`。
  next:
    - 'kubectl logs {pod} -c {container}'
  samples:
    - 'Error from server (BadRequest): previous terminated container "web" in pod "web-7d4b9c6f5-x2x4z" not found'

- id: logs-which-container
  severity: info
  role: cause
  speakers: any
  patterns: 'a container name must be specified for pod {pod}, choose one of: [{containers...}]'
  en:
    title: 'the pod has more than one container: say which with `-c`'
    why: 'These are there: {containers}.'
    fix: Add `-c` and one of these names, or `--all-containers`.
  zh:
    title: 该 Pod 有多个容器：请用 `-c` 指定一个
    why: 现有容器：{containers}。
    fix: 加上 `-c` 和其中一个名称，或使用 `--all-containers`。
  next:
    - 'kubectl logs {pod} --all-containers --ignore-errors'
  samples:
    - 'error: a container name must be specified for pod web-7d4b9c6f5-x2x4z, choose one of: [web istio-proxy]'

- id: logs-container-unknown
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'container {container} is not valid for pod {pod} out of: {containers...}'
    - 'container {container} is not valid for pod {pod}'
    - 'container {container} not found in pod {pod}'
    - 'error: unable to find container named "{container}"'
  en:
    title: no container is named {container}
    why: A container has its own name in the pod's manifest; it need not be that of the image or the Deployment.
    fix: 'Use one of the names that the pod has: {containers|see its manifest}.'
  zh:
    title: 没有名为 {container} 的容器
    why: 容器名称由 Pod 清单定义，不一定与镜像或 Deployment 同名。
    fix: 使用该 Pod 中已有的名称：{containers|见其清单}。
  next:
    - run: 'kubectl get pod {pod} -o jsonpath=''{.spec.containers[*].name}'''
      en: the names of its containers
      zh: 其容器的名称
  samples:
    - 'error: container app is not valid for pod web-7d4b9c6f5-x2x4z out of: web, istio-proxy'

- id: dump-log-not-started
  severity: info
  role: state
  speakers: any
  patterns: 'Request log error: the server rejected our request for an unknown reason'
  en:
    title: the dump has no log of this container, because it has not started
    why: '`kubectl cluster-info dump` asks for the log of each container; one that waits has none.'
    fix: Look at the pod's state and events instead.
  zh:
    title: 转储中没有该容器的日志，因为它尚未启动
    why: '`kubectl cluster-info dump` 会读取每个容器的日志，而处于等待状态的容器没有日志。'
    fix: 改为查看该 Pod 的状态和事件。
  next:
    - kubectl describe {object}
  samples:
    - 'Request log error: the server rejected our request for an unknown reason (get pods web-7d4b9c6f5-x2x4z)'

- id: dump-log-unreachable
  severity: info
  role: state
  speakers: any
  patterns: 'Request log error: an error on the server'
  en:
    title: 'the dump has no log of this container: the kubelet of its node did not answer'
    why: Logs are read from the node itself, which was down or cut off at that moment.
    fix: Look at the node first.
  zh:
    title: 转储中没有该容器的日志：其所在节点的 kubelet 没有应答
    why: 日志要从节点读取，而当时节点已停止或无法访问。
    fix: 先检查该节点。
  next:
    - run: 'kubectl get nodes'
      en: whether its node is Ready
      zh: 其节点是否就绪
  samples:
    - 'Request log error: an error on the server ("unknown") has prevented the request from succeeding (get pods web-7d4b9c6f5-x2x4z)'

- id: logs-gone
  severity: info
  role: wrapper
  speakers: [node, tool]
  patterns:
    - 'unable to retrieve container logs for {id}'
    - 'failed to open log file'
  en:
    title: 'the node cannot read the container''s log'
    why: 'The usual cause is that the node has already removed that container, so its log is gone. The log of a running container is not affected.'
    fix: Ask again, or look into your log storage for what happened earlier.
  zh:
    title: '节点无法读取容器的日志'
    why: '常见原因是节点已清理该容器，日志已不存在。正在运行的容器的日志不受影响。'
    fix: 重新查询；更早的内容请到日志系统中查找。
  next:
    - kubectl logs {pod}
  samples:
    - 'unable to retrieve container logs for containerd://3e9f1a7c5b2d'

- id: logs-driver
  severity: warning
  role: cause
  speakers: any
  patterns: configured logging driver does not support reading
  en:
    title: the node's Docker sends the logs elsewhere, so kubectl cannot show them
    why: Unless its cache is on, Docker keeps them only with the log drivers json-file, local and journald.
    fix: Read them where the driver sends them, or set "log-driver" to json-file in /etc/docker/daemon.json.
  zh:
    title: 节点上的 Docker 把日志发送到别处，kubectl 无法显示
    why: 未启用缓存时，只有 json-file、local 和 journald 日志驱动会在本地保留日志。
    fix: 在驱动发送的目的地查看日志，或在 /etc/docker/daemon.json 中将 "log-driver" 设为 json-file。
  samples:
    - 'Error response from daemon: configured logging driver does not support reading.'

- id: logs-watch-limit
  severity: warning
  role: cause
  speakers: any
  superseded_by: inotify-limit
  patterns:
    - 'failed to create fsnotify watcher: too many open files'
    - 'failed to watch file "{file}": no space left on device'
  en:
    title: the node has no inotify watches left, so logs cannot be followed
    why: Neither disk nor file handles are the problem, but the kernel limits fs.inotify.max_user_instances and max_user_watches.
    fix: Raise both with sysctl, for instance to 8192 and 524288, and keep them in /etc/sysctl.d. Then restart what failed.
  zh:
    title: 节点的 inotify 配额已用尽，无法跟踪日志
    why: 问题不在磁盘或文件句柄，而在内核限制 fs.inotify.max_user_instances 和 max_user_watches。
    fix: 用 sysctl 调高两者，例如设为 8192 和 524288，并写入 /etc/sysctl.d，然后重启失败的程序。
  next:
    - node: 'sysctl fs.inotify'
      en: the limits in force
      zh: 当前的限制
  samples:
    - 'failed to create fsnotify watcher: too many open files'

- id: kubelet-not-reached
  severity: critical
  role: cause
  speakers: any
  superseded_by: kubelet-port-unreachable
  patterns:
    - 'Error from server: Get "https://{node_address}:10250/{path}": dial tcp … connection refused'
    - 'Error from server: Get "https://{node_address}:10250/{path}": dial tcp … i/o timeout'
    - 'Error from server: Get "https://{node_address}:10250/{path}": dial tcp … no route to host'
    - 'error dialing backend: dial tcp {node_address}:10250: {reason...}'
    - 'error dialing backend: dial tcp: lookup {node_address} on {resolver}: no such host'
    - 'error dialing backend: dial tcp: lookup {node_address}: no such host'
    - 'error dialing backend: EOF'
    - 'proxy error from {proxy} while dialing {node_address}:10250, code {code}: {reason...}'
  en:
    title: the API server cannot reach the kubelet of the pod's node on port 10250
    why: The kubelet is stopped, a firewall or security group blocks the port, or the node's name does not resolve there.
    fix: Check that the node is Ready, and allow TCP 10250 from the control plane to the nodes. The pod itself can be healthy.
  zh:
    title: API 服务器无法访问 Pod 所在节点的 kubelet（端口 10250）
    why: kubelet 已停止、端口被防火墙或安全组拦截，或者节点名称无法解析。
    fix: 确认节点处于 Ready 状态，并允许控制平面访问节点的 TCP 10250 端口。Pod 本身可能是正常的。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the node is Ready, and its address
      zh: 节点是否就绪及其地址
  samples:
    - 'Error from server: Get "https://10.0.0.12:10250/containerLogs/shop/web-7d4b9c6f5-x2x4z/web": dial tcp 10.0.0.12:10250: connect: connection refused'
    - 'Error from server: error dialing backend: dial tcp 10.0.0.12:10250: i/o timeout'

- id: kubelet-no-serving-certificate
  severity: critical
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [csr-pending, kubelet-port-unreachable]
  patterns: 'remote error: tls: internal error'
  en:
    title: 'the kubelet of that node has no serving certificate: its request waits for approval'
    why: With serverTLSBootstrap somebody has to approve it. Until then logs, exec and metrics fail.
    fix: Look at the pending requests and approve those of your own nodes.
  zh:
    title: 该节点的 kubelet 没有服务证书：证书签名请求等待批准
    why: 启用 serverTLSBootstrap 后需要手动批准。在此之前，logs、exec 和指标都不可用。
    fix: 查看待处理的请求，批准属于自己节点的请求。
  next:
    - run: 'kubectl get csr'
      en: which requests are pending
      zh: 待批准的请求
  samples:
    - 'Error from server: Get "https://10.0.0.12:10250/containerLogs/shop/web-7d4b9c6f5-x2x4z/web": remote error: tls: internal error'

- id: kubelet-refuses-apiserver
  severity: critical
  role: cause
  speakers: any
  patterns: 'Forbidden (user={user}, verb={verb}, resource=nodes, subresource={subresource}'
  en:
    title: 'the kubelet does not let the API server in: {user} may not {verb} nodes/{subresource}'
    why: The ClusterRoleBinding is missing, or the API server's certificate names another user.
    fix: Bind system:kubelet-api-admin to that user. If it is system:anonymous, give the API server --kubelet-client-certificate and its key instead.
  zh:
    title: kubelet 拒绝了 API 服务器：{user} 无权对 nodes/{subresource} 执行 {verb}
    why: 缺少 ClusterRoleBinding，或 API 服务器的证书中是其他用户。
    fix: 将 system:kubelet-api-admin 绑定到该用户；如果是 system:anonymous，则应为 API 服务器配置 --kubelet-client-certificate 及其私钥。
  samples:
    - 'error: unable to upgrade connection: Forbidden (user=kube-apiserver-kubelet-client, verb=create, resource=nodes, subresource=proxy)'

- id: konnectivity-no-agent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No agent available'
    - 'failed to find agent for'
  en:
    title: no konnectivity agent is connected, so the control plane cannot reach the nodes
    why: Managed control planes reach kubelets and webhooks only through these pods.
    fix: Look at the konnectivity-agent pods in kube-system, and allow them to reach the control plane (port 8132 or 443).
  zh:
    title: 没有已连接的 konnectivity 代理，控制平面无法访问节点
    why: 托管控制平面只能通过这些 Pod 访问 kubelet 和 Webhook。
    fix: 检查 kube-system 中的 konnectivity-agent Pod，并允许它们访问控制平面（端口 8132 或 443）。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: whether the agents run
      zh: 代理是否在运行
  samples:
    - 'Error from server: Get "https://10.0.0.12:10250/containerLogs/shop/web/web": No agent available'

- id: exec-no-shell
  severity: warning
  role: cause
  speakers: [tool]
  patterns:
    - 'exec: "bash": executable file not found in $PATH'
    - 'exec: "/bin/bash": stat /bin/bash: no such file or directory'
    - 'exec: "sh": executable file not found in $PATH'
    - 'exec: "/bin/sh": stat /bin/sh: no such file or directory'
  en:
    title: the image does not include that shell
    why: Small images have only `sh`, and distroless ones have no shell at all.
    fix: Try `sh` instead of `bash`. Without any shell use `kubectl debug` with an image that has one.
  zh:
    title: 镜像中没有该 shell
    why: 精简镜像只有 `sh`，distroless 镜像则没有任何 shell。
    fix: 用 `sh` 代替 `bash`；如果完全没有 shell，用 `kubectl debug` 附加一个带 shell 的镜像。
  next:
    - run: 'kubectl debug {pod} -it --image=busybox'
      en: a shell beside the container
      zh: 在容器旁打开 shell
  samples:
    - 'OCI runtime exec failed: exec failed: unable to start container process: exec: "bash": executable file not found in $PATH: unknown'

- id: exec-pod-completed
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'cannot exec into a container in a completed pod; current phase is {phase}'
    - 'cannot attach a container in a completed pod; current phase is {phase}'
    - 'cannot exec into a deleted pod'
  en:
    title: the pod has ended ({phase|gone}), so there is nothing left to exec into
    why: The log of its containers is still there.
    fix: Read the log, or start a new pod and step into that.
  zh:
    title: Pod 已结束（{phase|已删除}），无法再进入容器
    why: 其容器的日志仍然保留。
    fix: 查看日志，或启动一个新的 Pod 再进入。
  next:
    - kubectl logs {pod} --all-containers --ignore-errors
  samples:
    - 'error: cannot exec into a container in a completed pod; current phase is Succeeded'

- id: exec-container-not-running
  severity: warning
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'unable to upgrade connection: container not found ("{container}")'
    - 'cannot exec in a stopped container'
    - 'cannot exec in a stopped state'
    - 'container is not running'
    - 'container {id} is not running'
    - 'unable to upgrade connection: container not found'
  en:
    title: the container is not running right now, so exec is not possible
    why: It is restarting after a crash, has not started yet, or has ended.
    fix: Find out from its state and its last log why it does not stay up; then try again.
  zh:
    title: 该容器当前没有运行，无法执行 exec
    why: 它正在崩溃后重启、尚未启动，或已经结束。
    fix: 先从状态和上次的日志查明它为何没有持续运行，然后重试。
  next:
    - kubectl describe {object}
    - kubectl logs {pod} --previous
  samples:
    - 'error: unable to upgrade connection: container not found ("web")'

- id: exec-pod-gone
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unable to upgrade connection: pod does not exist'
    - 'could not find the requested resource ( pods/log {pod_asked})'
  en:
    title: the kubelet that was asked does not know this pod
    why: 'The API server asked the wrong machine: two nodes have the same address, typically 10.0.2.15 in VirtualBox. Or the pod was just deleted.'
    fix: Give each node its own address with the kubelet's --node-ip.
  zh:
    title: 被访问的 kubelet 上没有这个 Pod
    why: API 服务器访问了错误的主机：两个节点的地址相同，典型情况是 VirtualBox 中的 10.0.2.15；也可能 Pod 刚被删除。
    fix: 用 kubelet 的 --node-ip 为每个节点设置各自的地址。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether two nodes share an address
      zh: 是否有节点地址相同
  samples:
    - 'error: unable to upgrade connection: pod does not exist'

- id: kubelet-refuses-api-server
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'the server has asked for the client to provide credentials ( pods/'
    - 'unable to upgrade connection: Unauthorized'
  en:
    title: a kubelet does not accept the API server's login, so logs and exec fail
    why: Your own login is fine. The API server passes such requests on to the node, whose kubelet does not trust the client certificate that the API server shows it, or that has expired.
    fix: Compare --kubelet-client-certificate of the API server with the kubelet's authentication.x509.clientCAFile. They must belong to the same CA; after a renewal, restart both.
  zh:
    title: kubelet 不接受 API 服务器的凭据，因此无法查看日志或执行 exec
    why: 你自己的登录没有问题。API 服务器会把这类请求转给节点，而该节点的 kubelet 不信任 API 服务器出示的客户端证书，或该证书已过期。
    fix: 核对 API 服务器的 --kubelet-client-certificate 与 kubelet 的 authentication.x509.clientCAFile：两者必须属于同一个 CA；更新证书后需重启两者。
  next:
    - node: kubeadm certs check-expiration
      en: when the certificates of the control plane expire
      zh: 控制平面各证书的到期时间
  samples:
    - 'error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log web-7d5c8))'
    - 'error: unable to upgrade connection: Unauthorized'

- id: exec-exit-code
  severity: info
  role: outcome
  speakers: any
  patterns: 'command terminated with exit code {code}'
  en:
    title: the command ran in the container and ended with exit code {code}
    why: 126 and 127 mean that the command could not be started, 137 that it was killed, often for its memory.
    fix: Read what the command printed above this line.
  zh:
    title: 命令已在容器中执行，退出码为 {code}
    why: 126 和 127 表示命令无法启动，137 表示被终止，多半因为内存。
    fix: 查看该行上方命令自身的输出。
  samples:
    - 'command terminated with exit code 1'

- id: portforward-port-taken
  severity: warning
  role: wrapper
  speakers: [tool]
  covers: [port-in-use]
  patterns:
    - 'Unable to listen on port {port}: {reason...}'
    - 'unable to listen on any of the requested ports: {reason...}'
  unless: ['permission denied']
  en:
    title: 'port-forward cannot listen on the local port {port|that you chose}'
    why: 'The usual cause is that the port is already in use by another program on your computer, often an earlier `kubectl port-forward`.'
    fix: End that program, or choose another local port, for instance `8081:80`.
  zh:
    title: 'port-forward 无法监听本机端口 {port|（见该行）}'
    why: '常见原因是该端口已被其他程序占用，例如先前的 `kubectl port-forward` 仍在运行。'
    fix: 结束该程序，或换一个本地端口，例如 `8081:80`。
  samples:
    - 'Unable to listen on port 8080: Listeners failed to create with the following errors: [unable to create listener: Error listen tcp4 127.0.0.1:8080: bind: address already in use]'

- id: portforward-privileged
  severity: warning
  role: cause
  speakers: any
  patterns: 'unable to create listener: Error listen tcp4 {address}: bind: permission denied'
  en:
    title: the local port {address} needs administrator rights
    why: Ports below 1024 are reserved for root on most systems.
    fix: Choose a higher local port, for instance `8080:80`.
  zh:
    title: 本机端口 {address} 需要管理员权限
    why: 在多数系统中，1024 以下的端口仅限 root 使用。
    fix: 换用更大的本地端口，例如 `8080:80`。
  samples:
    - 'Unable to listen on port 80: Listeners failed to create with the following errors: [unable to create listener: Error listen tcp4 127.0.0.1:80: bind: permission denied]'

- id: portforward-refused
  severity: warning
  role: wrapper
  speakers: any
  covers: [connection-refused]
  patterns:
    - 'error forwarding port {port} to pod {id}, uid : {reason...}'
    - 'error forwarding port {port} to pod {id}: {reason...}'
  en:
    title: 'port-forward cannot connect to port {port} in the pod'
    why: 'The usual cause is that nothing listens on that port: the application uses another port, has not started yet, or does not listen on localhost.'
    fix: Forward the port on which the program really listens.
  zh:
    title: 'port-forward 无法连接 Pod 内的端口 {port}'
    why: '常见原因是没有程序监听该端口：应用使用其他端口、尚未启动，或没有监听 localhost。'
    fix: 转发程序实际监听的端口。
  next:
    - kubectl logs {pod}
  samples:
    - 'E1102 08:09:10.123456   23711 portforward.go:409] an error occurred forwarding 8080 -> 80: error forwarding port 80 to pod 3e9f1a7c, uid : failed to connect to localhost:80 inside namespace "3e9f1a7c": dial tcp4 127.0.0.1:80: connect: connection refused'

- id: portforward-lost
  severity: info
  role: outcome
  speakers: any
  patterns:
    - 'error: lost connection to pod'
    - 'lost connection to pod'
  en:
    title: 'port-forward ended: the connection to the pod is gone'
    why: The pod was replaced or restarted, or the connection was idle too long. port-forward never reconnects by itself.
    fix: Start it again. If this recurs, see whether the pod restarts.
  zh:
    title: port-forward 已结束：与 Pod 的连接断开
    why: Pod 被替换或重启，或者连接空闲过久。port-forward 不会自动重连。
    fix: 重新执行；如果反复出现，检查 Pod 是否在重启。
  next:
    - run: 'kubectl get pods{all}'
      en: whether the pod restarted
      zh: Pod 是否重启过
  samples:
    - 'error: lost connection to pod'

- id: portforward-pod-pending
  severity: warning
  role: state
  speakers: any
  patterns: 'unable to forward port because pod is not running. Current status={phase}'
  en:
    title: the pod is not running ({phase}), so no port can be forwarded
    why: port-forward needs a running pod; of a Service it picks one, and found none that is ready.
    fix: Find out first why the pod does not run.
  zh:
    title: Pod 没有运行（{phase}），无法转发端口
    why: port-forward 需要正在运行的 Pod；指定 Service 时，它会选取其中一个。
    fix: 先查明 Pod 为何没有运行。
  next:
    - run: 'kubectl get pods{all}'
      en: which pods run
      zh: 正在运行的 Pod
  samples:
    - 'error: unable to forward port because pod is not running. Current status=Pending'

- id: portforward-no-service-port
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error: Service {service} does not have a service port {port}'
    - 'Service {service} does not have a service port {port}'
    - 'Pod ''{service}'' does not have a named port ''{port}'''
  en:
    title: '{service} has no port {port}'
    why: port-forward expects a port that the Service itself offers, not that of the container.
    fix: Take one from its PORT(S) column.
  zh:
    title: '{service} 没有端口 {port}'
    why: port-forward 需要的是 Service 自身提供的端口，而不是容器端口。
    fix: 从 PORT(S) 列中选取一个端口。
  next:
    - run: 'kubectl get svc{all}'
      en: the ports that it has
      zh: 它拥有的端口
  samples:
    - 'error: Service web does not have a service port 8080'

- id: portforward-socat
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unable to do port forwarding: socat not found'
    - 'unable to do port forwarding: nsenter not found'
  en:
    title: the node lacks the program socat, which port-forward needs
    why: Docker and old container runtimes forward ports with the help of socat.
    fix: Install the package socat on the node.
  zh:
    title: 节点缺少 port-forward 所需的程序 socat
    why: Docker 和旧版容器运行时借助 socat 转发端口。
    fix: 在节点上安装 socat 软件包。
  samples:
    - 'error forwarding port 80 to pod 3e9f1a7c, uid : unable to do port forwarding: socat not found'

- id: cp-no-tar
  severity: warning
  role: cause
  speakers: [tool]
  patterns: 'exec: "tar": executable file not found in $PATH'
  en:
    title: '`kubectl cp` does not work: the image has no tar'
    why: It packs the files with tar inside the container.
    fix: Print the file instead (`kubectl exec … -- cat`), or attach a container that has tar with `kubectl debug`.
  zh:
    title: 无法使用 `kubectl cp`：镜像中没有 tar
    why: 它在容器内用 tar 打包文件。
    fix: 改为输出文件内容（`kubectl exec … -- cat`），或用 `kubectl debug` 附加带 tar 的容器。
  samples:
    - 'OCI runtime exec failed: exec failed: unable to start container process: exec: "tar": executable file not found in $PATH: unknown'

# Drain, rollout, wait.

- id: drain-daemonset-pods
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): {pods...}'
    - 'DaemonSet-managed pods (use --ignore-daemonsets to ignore): {pods...}'
  en:
    title: drain stops at pods of a DaemonSet, which would come back at once
    why: Such pods run on every node and stay there in maintenance; drain only asks for your consent.
    fix: 'Repeat the command with `--ignore-daemonsets`: it leaves them alone and evicts the others.'
  zh:
    title: drain 停在 DaemonSet 的 Pod 上，这类 Pod 删除后会立即重建
    why: 这类 Pod 在每个节点上运行，维护期间留在原处即可；drain 只是需要你确认。
    fix: 加上 `--ignore-daemonsets` 重新执行：它会跳过这些 Pod，驱逐其余的。
  samples:
    - 'error: unable to drain node "node-1" due to error: cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): kube-system/kube-proxy-5x8kd, continuing command...'

- id: drain-local-storage
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'cannot delete Pods with local storage (use --delete-emptydir-data to override): {pods...}'
    - 'cannot delete Pods with local storage (use --delete-local-data to override): {pods...}'
    - 'pods with local storage (use --delete-local-data to override): {pods...}'
  en:
    title: 'drain stops: pods keep files in an emptyDir, which are lost when they move'
    why: 'Affected: {pods}.'
    fix: Make sure that these files are not needed (mostly caches), then repeat with `--delete-emptydir-data`.
  zh:
    title: drain 已停止：有 Pod 在 emptyDir 中存有文件，迁移后会丢失
    why: 涉及：{pods}。
    fix: 确认这些文件不再需要（多为缓存），然后加上 `--delete-emptydir-data` 重新执行。
  samples:
    - 'error: unable to drain node "node-1" due to error: cannot delete Pods with local storage (use --delete-emptydir-data to override): shop/web-7d4b9c6f5-x2x4z, continuing command...'

- id: drain-bare-pods
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'cannot delete Pods declare no controller (use --force to override): {pods...}'
    - 'cannot delete Pods that declare no controller (use --force to override): {pods...}'
    - 'cannot delete Pods not managed by ReplicationController, ReplicaSet, Job, DaemonSet or StatefulSet (use --force to override): {pods...}'
    - 'cannot delete Pods not managed by'
    - 'pods not managed by ReplicationController, ReplicaSet, Job, DaemonSet or StatefulSet (use --force to override): {pods...}'
  en:
    title: 'drain stops: pods without a controller would be gone for good'
    why: 'Nobody creates these again elsewhere: {pods|see the message}.'
    fix: Save their manifests if you need them, then repeat with `--force`.
  zh:
    title: drain 已停止：没有控制器的 Pod 删除后不会重建
    why: 涉及：{pods|见消息}。
    fix: 如有需要，先保存它们的清单，再加上 `--force` 重新执行。
  samples:
    - 'error: unable to drain node "node-1" due to error: cannot delete Pods that declare no controller (use --force to override): shop/debug, continuing command...'

- id: drain-disruption-budget
  severity: warning
  role: cause
  speakers: any
  superseded_by: pdb-blocks-drain
  patterns: 'Cannot evict pod as it would violate the pod''s disruption budget'
  en:
    title: a PodDisruptionBudget does not allow this pod to be evicted now
    why: Too few pods of the application are ready, or its budget allows no disruption at all. kubectl tries again every five seconds.
    fix: Wait until the replacement pods are ready. If nothing moves, run one replica more or loosen the budget for the maintenance.
  zh:
    title: PodDisruptionBudget 目前不允许驱逐该 Pod
    why: 该应用就绪的 Pod 太少，或者其预算完全不允许中断。kubectl 每五秒重试一次。
    fix: 等待替代的 Pod 就绪；如果一直没有进展，增加一个副本，或在维护期间放宽预算。
  next:
    - run: 'kubectl get pdb -A'
      en: which budget allows no disruption
      zh: 哪个预算不允许中断
  samples:
    - 'error when evicting pods/"web-7d4b9c6f5-x2x4z" -n "shop" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'

- id: rollout-waiting
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Waiting for deployment "{workload}" rollout to finish'
    - 'Waiting for deployment spec update to be observed'
    - 'Waiting for daemon set "{workload}" rollout to finish'
    - 'Waiting for {count} pods to be ready...'
    - 'Waiting for partitioned roll out to finish'
  en:
    title: 'harmless: the rollout is under way'
    why: kubectl only reports how many pods have been replaced so far.
    fix: Wait; it ends by itself.
  zh:
    title: 无害：发布正在进行
    why: kubectl 只是报告已替换的 Pod 数量。
    fix: 等待即可，它会自行结束。
  samples:
    - 'Waiting for deployment "web" rollout to finish: 1 old replicas are pending termination...'

- id: wait-timed-out
  severity: warning
  role: outcome
  speakers: [tool, installer]
  patterns:
    - 'error: timed out waiting for the condition on {what}'
    - 'timed out waiting for the condition on {what}'
    - 'error: timed out waiting for the condition'
  en:
    title: '{what|the object} did not reach the awaited state in time'
    why: kubectl gave up waiting; the object itself goes on.
    fix: Look at its state and events, then repeat with a longer `--timeout` if it only needs more time.
  zh:
    title: '{what|该对象} 没有在限定时间内达到所等待的状态'
    why: kubectl 停止等待，但对象本身不受影响。
    fix: 查看其状态和事件；如果只是需要更多时间，用更长的 `--timeout` 重试。
  next:
    - run: 'kubectl describe {what}{in}'
      en: its state and its events
      zh: 它的状态和事件
  samples:
    - 'error: timed out waiting for the condition on pods/web-7d4b9c6f5-x2x4z'

- id: rollout-no-history
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error: no rollout history found for deployment "{workload}"'
    - 'error: no last revision to roll back to'
    - 'error: unable to find specified revision {revision} in history'
  en:
    title: there is no earlier version to go back to
    why: The workload has had one version only, or revisionHistoryLimit removed the older ones.
    fix: Apply the former manifest or image by hand.
  zh:
    title: 没有可回滚的早期版本
    why: 该工作负载只有一个版本，或较旧的版本已被 revisionHistoryLimit 清除。
    fix: 手动应用之前的清单或镜像。
  next:
    - run: 'kubectl rollout history deploy{in}'
      en: which versions are kept
      zh: 保留的版本
  samples:
    - 'error: no rollout history found for deployment "web"'

# Notices that frighten without need.

- id: kubectl-defaulted-container
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Defaulted container "{container}" out of'
    - 'Defaulting container name to'
    - 'Defaulting debug container name to'
  en:
    title: 'harmless: kubectl chose a container because none was named'
    why: The pod has several containers; add `-c` for another one.
    fix: Nothing to do.
  zh:
    title: 无害：未指定容器，kubectl 自动选择了一个
    why: 该 Pod 有多个容器；如需其他容器，请加 `-c`。
    fix: 无需处理。
  samples:
    - 'Defaulted container "web" out of: web, istio-proxy, istio-init (init)'

- id: kubectl-deprecated-api
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'is deprecated in v{version}, unavailable in v{end}'
    - 'is deprecated in v{version}'
  en:
    title: 'harmless for now: this API version will be removed in a later release'
    why: The request worked. The manifest has to name a newer apiVersion before the cluster is upgraded that far.
    fix: Change apiVersion at the next opportunity.
  zh:
    title: 暂时无害：该 API 版本将在后续发行版中移除
    why: 请求已经成功；在集群升级到相应版本之前，需要把清单改为更新的 apiVersion。
    fix: 择机修改 apiVersion。
  samples:
    - 'Warning: policy/v1beta1 PodDisruptionBudget is deprecated in v1.21+, unavailable in v1.25+; use policy/v1 PodDisruptionBudget'

- id: kubectl-last-applied-missing
  severity: harmless
  role: noise
  speakers: any
  patterns: 'is missing the kubectl.kubernetes.io/last-applied-configuration annotation'
  en:
    title: 'harmless: the object was not made with `kubectl apply`; the missing note is now added'
    why: '`apply` compares with the manifest of the last time, which it keeps in an annotation. kubectl writes it now.'
    fix: Nothing to do.
  zh:
    title: 无害：该对象不是用 `kubectl apply` 创建的，缺少的注解已自动补上
    why: '`apply` 要与上次的清单比较，而清单保存在注解中；kubectl 现在会写入它。'
    fix: 无需处理。
  samples:
    - 'Warning: resource deployments/web is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply.'

- id: kubectl-notice
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'If you don''t see a command prompt, try pressing enter'
    - 'Unable to use a TTY - input is not a terminal or the right kind of file'
    - 'deleting cluster-scoped resources, not scoped to the provided namespace'
    - 'Immediate deletion does not wait for confirmation that the running resource has been terminated'
    - 'v1 ComponentStatus is deprecated'
    - 'Edit cancelled, no changes made'
    - 'warning: ignoring DaemonSet-managed Pods'
    - 'WARNING: ignoring DaemonSet-managed Pods'
    - 'couldn''t attach to pod/{name_of}, falling back to streaming logs'
    - 'tar: Removing leading `/'' from member names'
    - 'Kubernetes configuration file is group-readable'
    - 'Kubernetes configuration file is world-readable'
    - 'spec.template.spec.affinity.nodeAffinity … is deprecated'
    - 'v1 Endpoints is deprecated in'
  en:
    title: 'harmless: a notice of kubectl, not an error'
    why: The command did what it was asked to do.
    fix: Nothing to do.
  zh:
    title: 无害：这是 kubectl 的提示，不是错误
    why: 命令已按要求执行。
    fix: 无需处理。
  samples:
    - 'If you don''t see a command prompt, try pressing enter.'
    - 'Warning: deleting cluster-scoped resources, not scoped to the provided namespace'

- id: kubectl-nothing-found
  severity: info
  role: state
  speakers: any
  tags: [blocks-kubectl]
  patterns: 'No resources found in {space} namespace'
  en:
    title: there is nothing of this kind in the namespace {space}
    why: Perhaps the objects are in another namespace.
    fix: Look in all namespaces with `-A`.
  zh:
    title: 命名空间 {space} 中没有此类对象
    why: 对象可能在其他命名空间中。
    fix: 加上 `-A` 在所有命名空间中查找。
  samples:
    - 'No resources found in shop namespace.'

- id: kubectl-version-skew
  severity: harmless
  role: noise
  speakers: any
  patterns: 'version difference between client ({client}) and server ({server}) exceeds the supported minor version skew'
  en:
    title: kubectl {client} and the server {server} are further apart than supported
    why: Most commands work all the same; a few may fail or show fields wrongly.
    fix: Install a kubectl within one minor release of the server.
  zh:
    title: kubectl {client} 与服务器 {server} 的版本差超出支持范围
    why: 多数命令仍能正常工作，少数可能失败或显示不正确。
    fix: 安装与服务器相差不超过一个次要版本的 kubectl。
  samples:
    - 'WARNING: version difference between client (1.33) and server (1.30) exceeds the supported minor version skew of +/-1'

# Programs that use client-go.

- id: reflector-forbidden
  severity: critical
  role: cause
  speakers: any
  signal: rbac-forbidden-app
  superseded_by: rbac-forbidden-app
  patterns:
    - 'failed to list {type}: {resource} is forbidden: User "system:serviceaccount:{space}:{account}" cannot list resource "{what}"'
    - 'Failed to watch {type}: {resource} is forbidden: User "system:serviceaccount:{space}:{account}" cannot list resource "{what}"'
    - 'err="{resource} is forbidden: User "system:serviceaccount:{space}:{account}" cannot watch resource "{what}"'
  en:
    title: 'the program cannot watch {what}: its service account {account} has no permission for it'
    why: It repeats the request for ever and does not see these objects; many controllers do not even start without them.
    fix: Allow list and watch of {what} in the ClusterRole or Role that is bound to {space}/{account}.
  zh:
    title: 程序无法监视 {what}：其服务账号 {account} 没有权限
    why: 它会不断重试，却看不到这些对象；许多控制器因此无法启动。
    fix: 在绑定到 {space}/{account} 的 ClusterRole 或 Role 中允许对 {what} 执行 list 和 watch。
  next:
    - run: 'kubectl auth can-i list {what} -A --as=system:serviceaccount:{space}:{account}'
      en: whether it may by now
      zh: 现在是否已有权限
  samples:
    - 'failed to list *v1.Pod: pods is forbidden: User "system:serviceaccount:shop:operator" cannot list resource "pods" in API group "" at the cluster scope'

- id: reflector-unreachable
  severity: critical
  role: generic
  speakers: any
  tags: [unreachable]
  superseded_by: [pod-api-unreachable, apiserver-down, kubelet-api-unreachable]
  patterns:
    - 'Failed to watch … connect: connection refused'
    - 'failed to list {type}: Get "https://{server}/{path}": dial tcp … connect: connection refused'
    - 'failed to list {type}: Get "https://{server}/{path}": dial tcp … i/o timeout'
    - 'failed to list {type}: Get "https://{server}/{path}": dial tcp … no route to host'
    - 'failed to list {type}: Get "https://{server}/{path}": … connection reset by peer'
    - 'failed to list {type}: Get "https://{server}/{path}": net/http: TLS handshake timeout'
    - 'Failed to initialize Calico datastore'
    - 'failed to query kubeadm''s config map'
    - 'Failed to list {type}: Get "https://{server}/{path}": dial tcp … connection refused'
  en:
    title: the program does not reach the API server
    why: kube-apiserver is down or restarting, or the network to it is broken.
    fix: 'If only this program complains, check the pod network and kube-proxy of its node; otherwise check kube-apiserver. At 127.0.0.1 a load balancer of the node may listen: check it, and port 6443 behind it.'
  zh:
    title: 程序无法连接 API 服务器
    why: kube-apiserver 已停止或正在重启，或者到它的网络中断。
    fix: 如果只有该程序报错，检查所在节点的 Pod 网络和 kube-proxy；否则检查 kube-apiserver。如果地址是 127.0.0.1，可能是节点本地的负载均衡器：检查它以及其后端的 6443 端口。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is ready
      zh: API 服务器是否就绪
  samples:
    - 'k8s.io/client-go/informers/factory.go:134: Failed to watch *v1.Node: failed to list *v1.Node: Get "https://10.0.0.10:6443/api/v1/nodes?limit=500&resourceVersion=0": dial tcp 10.0.0.10:6443: connect: connection refused'

- id: sa-token-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no API token found for service account {account}, retry after the token'
    - 'No API token found for service account "{account}", retry after the token'
  en:
    title: 'the service account {account} has no token, so its pods are refused'
    why: 'kube-controller-manager creates the tokens. It does not run, or lacks the signing key (--service-account-private-key-file).'
    fix: Try again if the account was created a moment ago. Otherwise give kube-controller-manager that key and restart it.
  zh:
    title: 服务账号 {account} 没有令牌，因此其 Pod 被拒绝
    why: 令牌由 kube-controller-manager 创建。它没有运行，或缺少签名密钥（--service-account-private-key-file）。
    fix: 如果账号刚刚创建，请重试；否则为 kube-controller-manager 配置该密钥并重启。
  next:
    - kubectl get serviceaccounts{in}
  samples:
    - 'pods "web-" is forbidden: no API token found for service account shop/default, retry after the token is automatically created and added to the service account'

- id: reflector-crd-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'failed to list {type}: the server could not find the requested resource'
    - 'Failed to watch … the server could not find the requested resource'
  en:
    title: this cluster does not know {type|a resource type} that the program watches
    why: The CustomResourceDefinition is missing, or the program is too old or too new for the cluster's API versions.
    fix: Install the CRDs that belong to the program's version, or use a version that fits the cluster.
  zh:
    title: 该集群不认识程序所监视的 {type|资源类型}
    why: 缺少 CustomResourceDefinition，或者程序版本与集群的 API 版本不匹配。
    fix: 安装与程序版本对应的 CRD，或改用适合该集群的版本。
  next:
    - run: 'kubectl get crd'
      en: which CRDs are installed
      zh: 已安装的 CRD
  samples:
    - 'failed to list *v1beta1.Ingress: the server could not find the requested resource'

- id: reflector-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'very short watch'
    - 'Unexpected watch close - watch lasted less than a second'
    - 'watch of {type} ended with: too old resource version'
    - 'watch of {type} closed with: too old resource version'
    - 'watch of {type} ended with: an error on the server ("unable to decode an event from the watch stream: {reason...}'
    - 'etcdserver: mvcc: required revision has been compacted'
    - 'The resourceVersion for the provided watch is too old'
    - 'http2: client connection lost … watch'
    - 'Event … is too old. Starting informer from'
    - 'Unable to decode an event from the watch stream'
  en:
    title: 'harmless: the program lost its watch and starts a new one'
    why: Watches end now and then. The list is read again, so nothing is missed.
    fix: Nothing to do.
  zh:
    title: 无害：程序的监视连接中断，正在重新建立
    why: 监视会偶尔中断；程序会重新读取列表，不会遗漏内容。
    fix: 无需处理。
  samples:
    - 'very short watch: k8s.io/client-go/informers/factory.go:160: Unexpected watch close - watch lasted less than a second and no items received'
    - 'watch of *v1.Pod ended with: too old resource version: 123456 (234567)'
    - 'Unable to decode an event from the watch stream: http2: client connection lost'

- id: api-client-too-old
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to list *v1.{kind}: v1.{list}: Items: []v1.'
    - 'Failed to list *v1.{kind}: v1.{list}.Items: []v1.'
    - 'v1.NodeList: Items: []v1.Node:'
  unless: [expects]
  en:
    title: the program cannot read the API server's answer
    why: Its Kubernetes client library is too old for this cluster.
    fix: Install a current release of the program.
  zh:
    title: 程序无法解析 API 服务器的应答
    why: 其 Kubernetes 客户端库对本集群来说过旧。
    fix: 安装该程序的最新版本。
  next:
    - kubectl version
  samples:
    - 'Failed to list *v1.Node: v1.NodeList: Items: []v1.Node: v1.Node: ......'

# Further errors of kubectl.

- id: kubectl-manifest-url
  severity: warning
  role: wrapper
  speakers: any
  tags: [blocks-kubectl]
  covers: [thing-missing]
  patterns:
    - 'unable to read URL "{url}", server reported {code}, status code={number}'
    - 'unable to read URL "{url}"'
  en:
    title: the manifest at {url} cannot be downloaded
    why: 'The server answers {code|with an error}: mostly the file was moved, or the version in the address does not exist.'
    fix: Take the present address from the project's installation page.
  zh:
    title: 无法下载 {url} 处的清单
    why: 服务器返回 {code|错误}：多半是文件已移动，或地址中的版本不存在。
    fix: 从该项目的安装文档获取当前地址。
  samples:
    - 'error: unable to read URL "https://example.com/v1.2/install.yaml", server reported 404 Not Found, status code=404'

- id: kubectl-openapi-download
  severity: critical
  role: wrapper
  speakers: any
  tags: [blocks-kubectl]
  covers: [connection-timed-out, time-limit-passed]
  superseded_by: [apiserver-down, kubectl-no-config]
  patterns: 'failed to download openapi: {reason...}'
  en:
    title: 'kubectl cannot download the OpenAPI schema to validate the manifest'
    why: 'The usual cause is that kubectl cannot reach the API server or log in to it: {reason}.'
    fix: Correct the connection first. Turning validation off would not help.
  zh:
    title: 'kubectl 无法下载用于校验清单的 OpenAPI 模式'
    why: '常见原因是 kubectl 无法连接或登录 API 服务器：{reason}。'
    fix: 先解决连接问题；关闭校验无济于事。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'error: error validating "web.yaml": error validating data: failed to download openapi: Get "https://10.0.0.10:6443/openapi/v2?timeout=32s": dial tcp 10.0.0.10:6443: i/o timeout; if you choose to ignore these errors, turn validation off with --validate=false'

- id: kubectl-schema-error
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-kubectl]
  patterns: 'SchemaError({type}): invalid object doesn''t have additional properties'
  en:
    title: this kubectl is much too old for the cluster
    why: It does not understand the server's description of its objects.
    fix: Install a kubectl within one minor release of the server. `which kubectl` shows whether an old one, for instance of Docker Desktop, comes first in the PATH.
  zh:
    title: 该 kubectl 相对于集群过旧
    why: 它无法理解服务器的对象描述。
    fix: 安装与服务器相差不超过一个次要版本的 kubectl；`which kubectl` 可查看 PATH 中是否有旧版本（例如 Docker Desktop 自带的）排在前面。
  next:
    - run: 'kubectl version'
      en: how far client and server are apart
      zh: 客户端与服务器的版本
  samples:
    - 'error: SchemaError(io.k8s.api.core.v1.ContainerState): invalid object doesn''t have additional properties'

- id: kubectl-unknown-command
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-kubectl]
  patterns:
    - 'unknown command "{command}" for "kubectl"'
    - 'unknown command "{command}" for "oc"'
    - 'unknown command "{command}" for "helm"'
  en:
    title: there is no command {command}
    why: It is misspelled, or belongs to a plugin that is not installed (for kubectl a program kubectl-{command} in the PATH).
    fix: Correct the word or install the plugin.
  zh:
    title: 没有命令 {command}
    why: 拼写有误，或它属于尚未安装的插件（对 kubectl 而言，即 PATH 中名为 kubectl-{command} 的程序）。
    fix: 修正命令或安装插件。
  samples:
    - 'error: unknown command "neat" for "kubectl"'
    - 'error: unknown command "oidc-login" for "kubectl"'

- id: kubectl-usage
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-kubectl]
  patterns:
    - 'error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form'
    - 'error: a resource cannot be retrieved by name across all namespaces'
    - 'error: resource(s) were provided, but no name was specified'
    - 'error: resource(s) were provided, but no name, label selector, or --all flag specified'
    - 'error: name cannot be provided when a selector is specified'
    - 'error: You must provide one or more resources by argument or filename'
    - 'error: must specify one of -f and -k'
    - 'error: exactly one NAME is required, got'
    - 'error: expected ''exec (POD | TYPE/NAME) COMMAND [ARG1] [ARG2] ... [ARGN]'''
    - 'error: you must specify at least one command for the container'
    - 'error: arguments in resource/name form must have a single resource and name'
    - 'Unexpected args: ['
    - 'error: no matching resources found'
  en:
    title: kubectl does not understand the command as typed
    why: Names, types or options do not go together; nothing was changed.
    fix: Write it like `kubectl get pod web-1 -n shop` or `kubectl exec web-1 -- ls`; `--help` behind the command shows examples.
  zh:
    title: kubectl 无法理解所输入的命令
    why: 名称、类型或选项的组合有误；没有做任何修改。
    fix: 参照 `kubectl get pod web-1 -n shop` 或 `kubectl exec web-1 -- ls` 的写法；在命令后加 `--help` 可查看示例。
  samples:
    - 'error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. ''kubectl get resource/<resource_name>'' instead of ''kubectl get resource resource/<resource_name>'''

- id: shell-no-matches
  severity: warning
  role: cause
  speakers: any
  patterns: 'zsh: no matches found: {pattern...}'
  en:
    title: the shell took brackets in the command as a file pattern
    why: zsh looks for files when it sees `[…]`, `*` or `?` without quotes, and did not run the command.
    fix: Put the argument in single quotes, for instance -o jsonpath='{.items[0].metadata.name}'.
  zh:
    title: shell 把命令中的方括号当成了文件名通配符
    why: 未加引号时，zsh 会把 `[…]`、`*` 或 `?` 用于匹配文件，因此没有执行命令。
    fix: 用单引号括住该参数，例如 -o jsonpath='{.items[0].metadata.name}'。
  samples:
    - 'zsh: no matches found: jsonpath={.items[0].metadata.name}'

- id: kubectl-jsonpath
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-kubectl]
  patterns:
    - 'error: error parsing jsonpath {expression...}'
    - 'error: error executing jsonpath "{expression}": {reason...}'
    - 'error executing jsonpath "{expression}": Error executing template: {reason...}'
  en:
    title: the JSONPath expression does not work
    why: 'Either it has a mistake, or the list it reads is empty: `array index out of bounds` means that nothing was found.'
    fix: Run the same command with `-o json` and compare. Put the expression in single quotes.
  zh:
    title: JSONPath 表达式无法执行
    why: 表达式有误，或读取的列表为空：`array index out of bounds` 表示没有找到任何内容。
    fix: 用 `-o json` 执行同一命令进行对照；用单引号括住表达式。
  samples:
    - 'error: error executing jsonpath "{.items[0].metadata.name}": Error executing template: array index out of bounds: index 0, length 0.'

- id: kube-method-not-allowed
  severity: warning
  role: generic
  speakers: any
  patterns: 'the server does not allow this method on the requested resource'
  en:
    title: this resource does not support the request
    why: For instance a list that can only be read, or a custom resource without a scale or status part.
    fix: See which verbs the type has.
  zh:
    title: 该资源不支持此请求
    why: 例如只读的列表，或者没有 scale、status 子资源的自定义资源。
    fix: 查看该类型支持的动词。
  next:
    - run: 'kubectl api-resources -o wide'
      en: the verbs of each type
      zh: 各类型支持的动词
  samples:
    - 'Error from server (MethodNotAllowed): the server does not allow this method on the requested resource'

- id: kube-request-not-understood
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'the server rejected our request for an unknown reason'
    - 'the server rejected our request due to an error in our request'
    - 'the body of the request was in an unknown format - accepted media types include'
    - 'The request is invalid: {reason...}'
  unless: ['Request log error']
  en:
    title: the API server does not understand the request
    why: Often a proxy changes it, http stands in place of https, or a patch does not fit the object.
    fix: Check the server's address in the kubeconfig, and the patch if there is one. `-v=8` shows the server's full answer.
  zh:
    title: API 服务器无法理解该请求
    why: 多半是代理改动了请求、用 http 代替了 https，或者补丁与对象不符。
    fix: 检查 kubeconfig 中的服务器地址以及补丁内容；`-v=8` 可显示服务器的完整答复。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Error from server (BadRequest): the server rejected our request for an unknown reason'

- id: kube-continue-expired
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'The provided continue parameter is too old'
    - 'The provided from parameter is too old to display a consistent list result'
  en:
    title: 'harmless: a long list took so long that the server dropped its state'
    why: Reading it again from the beginning works.
    fix: Repeat the command.
  zh:
    title: 无害：读取长列表耗时过长，服务器已丢弃其状态
    why: 从头重新读取即可。
    fix: 重新执行命令。
  samples:
    - 'Error from server (Expired): The provided continue parameter is too old to display a consistent list result.'

- id: exec-upgrade-blocked
  severity: warning
  role: cause
  speakers: [tool]
  patterns:
    - 'Upgrade request required'
    - 'unable to upgrade connection: <html'
    - 'websocket: bad handshake'
    - 'unable to upgrade streaming request'
    - 'Upgrade request failed'
    - 'unable to upgrade: missing upgrade headers in request'
  en:
    title: something between you and the API server does not pass on exec, attach and port-forward
    why: A proxy or load balancer does not let a connection switch to a stream (SPDY or WebSocket).
    fix: 'Let the proxy pass upgraded connections, or go round it (NO_PROXY). Older kubectl speaks only SPDY: try a present one.'
  zh:
    title: 你与 API 服务器之间的组件没有转发 exec、attach 和 port-forward
    why: 代理或负载均衡器不允许把连接升级为流（SPDY 或 WebSocket）。
    fix: 让代理放行升级后的连接，或绕过它（NO_PROXY）。旧版 kubectl 只支持 SPDY，可换用新版。
  samples:
    - 'error: unable to upgrade connection: <html><head><title>400 Bad Request</title></head>'

- id: kubectl-watch-ended
  severity: info
  role: generic
  speakers: [tool, installer]
  tags: [blocks-kubectl]
  patterns:
    - 'watch closed before UntilWithoutRetry timeout'
    - 'error: unexpected EOF'
    - 'http2: stream closed'
    - 'stream error: stream ID {id}; INTERNAL_ERROR'
  unless:
    - 'parse_error'
  en:
    title: the connection was interrupted while kubectl was watching
    why: What was being done goes on in the cluster.
    fix: Repeat the command.
  zh:
    title: kubectl 监视期间连接中断
    why: 集群中的操作仍在继续。
    fix: 重新执行命令。
  samples:
    - 'error: watch closed before UntilWithoutRetry timeout'

- id: kubectl-debug-unsupported
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-kubectl]
  patterns: 'ephemeral containers are disabled for this cluster'
  en:
    title: this cluster is too old for `kubectl debug` in a running pod
    why: Ephemeral containers are on by default from Kubernetes 1.23 on.
    fix: Use `kubectl debug POD --copy-to=NAME`, which starts a copy of the pod.
  zh:
    title: 集群版本过旧，不支持在运行中的 Pod 内使用 `kubectl debug`
    why: 临时容器自 Kubernetes 1.23 起默认启用。
    fix: 使用 `kubectl debug POD --copy-to=名称`，它会启动 Pod 的副本。
  next:
    - run: 'kubectl version'
      en: the version of the cluster
      zh: 集群版本
  samples:
    - 'error: ephemeral containers are disabled for this cluster (error from server: "the server could not find the requested resource").'

- id: kube-rejected-login
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to list {type}: Unauthorized'
    - 'Failed to watch {type}: failed to list {type_again}: Unauthorized'
    - 'Failed to watch … failed to list … Unauthorized'
    - 'failed to get server groups: Unauthorized'
    - 'connection is unauthorized: Unauthorized'
    - 'lease exists, will retry in … Unauthorized'
  en:
    title: the API server does not accept the credentials of this program (401)
    why: Its token or certificate has expired, was signed by another cluster or with an older key, or its service account was deleted. The network is fine.
    fix: Restart the pod, which brings a new token. For kubelet and control plane renew their certificates; on EKS, the role of the nodes needs an access entry (or a line in aws-auth).
  zh:
    title: API 服务器不接受该程序的凭据（401）
    why: 其令牌或证书已过期、由其他集群或旧密钥签名，或者其服务账号已被删除；网络没有问题。
    fix: 重启该 Pod 以获得新令牌；对 kubelet 和控制平面组件，则更新其证书。在 EKS 上，节点角色需要访问条目（或 aws-auth 中的一行）。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  variants:
    - when: {programs: [kubelet], facts: [distribution=eks]}
      en:
        title: 'the API server does not accept the credentials of the kubelet (401)'
        why: 'On EKS, the IAM role of the node has no access to the cluster.'
        fix: 'Add an access entry of type EC2_LINUX for the role of the node, or map the role in aws-auth.'
      zh:
        title: 'API 服务器不接受 kubelet 的凭据（401）'
        why: '在 EKS 上，节点的 IAM 角色无权访问集群。'
        fix: '为节点的角色添加 EC2_LINUX 类型的访问条目，或在 aws-auth 中映射该角色。'
      next:
        - run: 'kubectl describe configmap aws-auth -n kube-system'
          en: 'whether the role of the node is listed'
          zh: '其中是否有节点的角色'
    - when: {programs: [kubelet], facts: [aws_host]}
      en:
        title: 'the API server does not accept the credentials of the kubelet (401)'
        why: 'On EKS, the IAM role of the node has no access to the cluster. On other clusters, the client certificate of the kubelet has expired or is from another cluster.'
        fix: 'Add an access entry of type EC2_LINUX for the role of the node, or map the role in aws-auth. Outside EKS, join the node again.'
      zh:
        title: 'API 服务器不接受 kubelet 的凭据（401）'
        why: '在 EKS 上，节点的 IAM 角色无权访问集群。在其他集群上，则是 kubelet 的客户端证书已过期或属于其他集群。'
        fix: '为节点的角色添加 EC2_LINUX 类型的访问条目，或在 aws-auth 中映射该角色。如果不是 EKS，请重新加入节点。'
      next:
        - run: 'kubectl describe configmap aws-auth -n kube-system'
          en: 'whether the role of the node is listed'
          zh: '其中是否有节点的角色'
    - when: {programs: [kubelet]}
      en:
        title: 'the API server does not accept the credentials of the kubelet (401)'
        why: 'Its client certificate has expired or is from another cluster. On EKS, the IAM role of the node has no access.'
        fix: 'Renew kubelet.conf, or join the node again. On EKS, add an access entry for the role of the node, or map it in aws-auth.'
      zh:
        title: 'API 服务器不接受 kubelet 的凭据（401）'
        why: '它的客户端证书已过期或属于其他集群。在 EKS 上，则是节点的 IAM 角色无权访问。'
        fix: '更新 kubelet.conf，或重新加入节点。在 EKS 上，为节点的角色添加访问条目，或在 aws-auth 中映射。'
      next:
        - node: 'openssl x509 -noout -dates -issuer -in /var/lib/kubelet/pki/kubelet-client-current.pem'
          en: 'whether the certificate has expired, and who issued it'
          zh: '证书是否过期，由谁签发'
    - when: {programs: [kube-scheduler, kube-controller-manager]}
      en:
        title: 'the API server does not accept the certificate of this control-plane component (401)'
        why: 'The client certificate in its kubeconfig has expired, or is from another cluster.'
        fix: 'Renew the certificate in its kubeconfig, then restart the component.'
      zh:
        title: 'API 服务器不接受该控制平面组件的证书（401）'
        why: '其 kubeconfig 中的客户端证书已过期，或属于其他集群。'
        fix: '续期其 kubeconfig 中的证书，然后重启该组件。'
    - when: {speakers: [node]}
      en:
        title: 'the API server does not accept the credentials of this service (401)'
        why: 'The certificate or token in its kubeconfig has expired, or is from another cluster.'
        fix: 'Renew the credentials in the kubeconfig of the service, then restart its unit.'
      zh:
        title: 'API 服务器不接受该服务的凭据（401）'
        why: '其 kubeconfig 中的证书或令牌已过期，或属于其他集群。'
        fix: '更新该服务 kubeconfig 中的凭据，然后重启它的单元。'
      next:
        - node: 'timedatectl'
          en: 'whether the clock is right'
          zh: '时钟是否准确'
    - when: {speakers: [pod]}
      en:
        title: 'the API server does not accept the token of this program (401)'
        why: 'Its token has expired or was signed with an older key, or its service account was deleted.'
        fix: 'Check that the service account exists, then restart the pod to get a new token.'
      zh:
        title: 'API 服务器不接受该程序的令牌（401）'
        why: '令牌已过期、由旧密钥签名，或其服务账号已被删除。'
        fix: '确认服务账号存在，然后重启 Pod 以获得新令牌。'
      next:
        - 'kubectl get serviceaccounts{in}'
  samples:
    - 'Failed to list *v1.Pod: Unauthorized'

- id: deletion-interrupted
  severity: info
  role: state
  speakers: any
  superseded_by: [deleted-still-there, deletion-waits, namespace-terminating-stuck, pod-terminating-stuck, volume-terminating-stuck]
  patterns:
    - 'interrupted while deleting {type} «{item}» in {place}'
    - 'interrupted while deleting {type} «{item}»'
  en:
    title: 'kubectl was interrupted while it waited for the deletion of {item}'
    why: 'kubectl prints "deleted" at once, then waits until every object is gone. A finalizer usually blocks that: its controller has been removed, or cannot finish.'
    fix: 'Check which finalizers are left, and restore their controller. Remove a finalizer by hand only if that controller is permanently gone.'
  zh:
    title: 'kubectl 在等待 {item} 删除完成时被中断'
    why: 'kubectl 会立即输出“deleted”，然后等待所有对象真正消失。阻塞它的通常是 finalizer：其控制器已被移除，或无法完成清理。'
    fix: '查看还剩哪些 finalizer，并恢复对应的控制器。只有该控制器永久不再运行时，才手动移除 finalizer。'
  next:
    - run: 'kubectl get {type} {item} -n {place|default} -o jsonpath=''{.metadata.finalizers}'''
      en: 'whether it still exists, and its finalizers'
      zh: '它是否仍然存在，以及它的 finalizer'
  samples:
    - 'interrupted while deleting namespace «trial»'

- id: api-server-refused-by-port
  severity: critical
  role: cause
  speakers: any
  superseded_by: [apiserver-down, kubelet-api-unreachable, pod-api-unreachable]
  patterns:
    - 'dial tcp {server}:6443: connect: connection refused'
    - 'dial tcp {server}:6443: getsockopt: connection refused'
    - 'dial tcp {server}:6443: i/o timeout'
    - 'dial tcp {server}:6443: connect: no route to host'
    - 'dial tcp {server}:6443: connect: connection timed out'
    - 'dial tcp {server}:6443: connect: network is unreachable'
    - 'https://{server}:6443/{path}: EOF'
  unless: ['ensure lease', 'node status', 'get CA certs', 'validate connection', 'register node', 'failed to list', 'agent config']
  en:
    title: the API server at {server}:6443 does not answer
    why: '`refused`: the machine is there, but kube-apiserver does not run. `timeout` and `no route`: the machine is off, or a firewall is in between.'
    fix: Check kube-apiserver on that control plane, then load balancer and firewall before it.
  zh:
    title: '{server}:6443 上的 API 服务器没有应答'
    why: '`refused` 表示主机在线，但 kube-apiserver 没有运行；`timeout` 和 `no route` 表示主机关机或被防火墙拦截。'
    fix: 先检查该控制平面上的 kube-apiserver，再检查其前面的负载均衡器和防火墙。
  next:
    - node: 'crictl ps -a --name kube-apiserver'
      en: whether the API server runs
      zh: API 服务器是否在运行
  samples:
    - 'Post "https://10.0.0.10:6443/api/v1/namespaces/shop/events": dial tcp 10.0.0.10:6443: connect: connection refused'

- id: api-service-unreachable
  severity: critical
  role: cause
  speakers: any
  signal: pod-api-unreachable
  superseded_by: [pod-api-unreachable, coredns-api-unreachable]
  patterns:
    - 'Get "https://{address}:443/api{path}": dial tcp {address_again}:443: i/o timeout'
    - 'Get "https://{address}:443/api{path}": dial tcp {address_again}:443: connect: connection refused'
    - 'Get "https://{address}:443/api{path}": dial tcp {address_again}:443: connect: no route to host'
    - 'Get "https://{address}:443/version{path}": dial tcp {address_again}:443: i/o timeout'
    - 'dial tcp 10.96.0.1:443: {reason...}'
    - 'dial tcp 10.43.0.1:443: {reason...}'
    - 'dial tcp 10.152.183.1:443: {reason...}'
    - 'dial tcp 10.233.0.1:443: {reason...}'
    - 'dial tcp 10.100.0.1:443: {reason...}'
    - 'dial tcp 172.20.0.1:443: {reason...}'
    - 'dial tcp 172.30.0.1:443: {reason...}'
    - 'https://10.96.0.1:443/{path}: net/http: request canceled while waiting for connection'
    - 'https://10.43.0.1:443/{path}: net/http: request canceled while waiting for connection'
    - 'https://10.233.0.1:443/{path}: net/http: request canceled while waiting for connection'
    - 'https://10.100.0.1:443/{path}: net/http: request canceled while waiting for connection'
  unless: ['missing response from']
  en:
    title: the API server cannot be reached through its Service address
    why: The rules of kube-proxy are missing on this node, the pod network does not work, or a firewall blocks port 6443.
    fix: Check kube-proxy and the network plugin on the node of this pod, then the way from there to the control plane.
  zh:
    title: 无法通过 Service 地址访问 API 服务器
    why: 该节点缺少 kube-proxy 的规则、Pod 网络有故障，或防火墙拦截了 6443 端口。
    fix: 检查该 Pod 所在节点的 kube-proxy 和网络插件，再检查从该节点到控制平面的网络。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: kube-proxy and network plugin on that node
      zh: 该节点上的 kube-proxy 和网络插件
  samples:
    - 'Failed to create SubnetManager: error retrieving pod spec for ''kube-flannel/kube-flannel-ds-4x2kd'': Get "https://10.96.0.1:443/api/v1/namespaces/kube-flannel/pods/kube-flannel-ds-4x2kd": dial tcp 10.96.0.1:443: i/o timeout'
    - 'Failed to set NetworkUnavailable to False; will retry error=Patch https://10.96.0.1:443/api/v1/nodes/worker-1/status?timeout=2s: net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'

# Further objects that are refused.

- id: kube-recreate-rolling-update
  severity: warning
  role: cause
  speakers: any
  patterns: 'spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is ''Recreate'''
  en:
    title: the strategy Recreate does not go with the rollingUpdate settings that the Deployment still has
    why: The object in the cluster keeps its old rollingUpdate part when only `type` is changed.
    fix: 'Set `rollingUpdate: null` beside `type: Recreate` and apply again.'
  zh:
    title: Recreate 策略不能与 Deployment 中仍保留的 rollingUpdate 设置并存
    why: 只修改 `type` 时，集群中的对象会保留原来的 rollingUpdate 部分。
    fix: '在 `type: Recreate` 旁写明 `rollingUpdate: null`，然后重新应用。'
  samples:
    - 'The Deployment "web" is invalid: spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is ''Recreate'''

- id: kube-port-name-long
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'ports[{index}].name: Invalid value: "{bad}": must be no more than 15 characters'
    - 'ports[{index}].name: Invalid value: "{bad}": must be no more than 15 bytes'
  en:
    title: the port name {bad} is too long
    why: Names of container ports have at most 15 characters.
    fix: Shorten it, also where a Service or probe refers to it.
  zh:
    title: 端口名称 {bad} 过长
    why: 容器端口名称最多 15 个字符。
    fix: 缩短名称，并同步修改引用它的 Service 或探针。
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].ports[0].name: Invalid value: "http-management-port": must be no more than 15 characters'

- id: kube-cron-schedule
  severity: warning
  role: cause
  speakers: any
  patterns: 'spec.schedule: Invalid value: "{bad...}": {reason...}'
  en:
    title: the CronJob's schedule "{bad}" cannot be read
    why: 'It needs five fields: minute, hour, day of month, month, day of week. {reason}.'
    fix: Correct the schedule, for instance `0 3 * * *` for every night at three.
  zh:
    title: CronJob 的调度表达式“{bad}”无法识别
    why: 表达式需要五个字段：分、时、日、月、星期。原因：{reason}。
    fix: 修正调度表达式，例如每天凌晨三点为 `0 3 * * *`。
  samples:
    - 'The CronJob "report" is invalid: spec.schedule: Invalid value: "60 * * * *": end of range (60) above maximum (59): 60'

- id: kube-env-both
  severity: warning
  role: cause
  speakers: any
  patterns: 'may not be specified when `value` is not empty'
  en:
    title: an environment variable has both a value and a valueFrom
    why: Only one of the two may be set. `kubectl apply` merges the old value with the new reference.
    fix: 'Remove one of them. If the manifest has only valueFrom, add `value: null` once, or set the variable anew with `kubectl set env`.'
  zh:
    title: 某个环境变量同时设置了 value 和 valueFrom
    why: 两者只能设置其一；`kubectl apply` 会把旧值与新的引用合并。
    fix: '去掉其中之一；如果清单中只有 valueFrom，临时加上 `value: null`，或用 `kubectl set env` 重新设置。'
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].env[2].valueFrom: Invalid value: "": may not be specified when `value` is not empty'

- id: kube-secret-base64
  severity: warning
  role: cause
  speakers: [controller, tool, installer]
  patterns:
    - 'cannot be handled as a Secret: illegal base64 data at input byte {position}'
    - 'illegal base64 data at input byte {position}'
  unless: ['join token']
  en:
    title: the values of the Secret are not base64
    why: Under `data` each value has to be encoded; a plain text, a line break or a template variable that was not replaced breaks that.
    fix: Put plain text under `stringData` instead, or encode it with `base64 -w0`.
  zh:
    title: Secret 中的值不是 base64 编码
    why: '`data` 下的每个值都必须编码；明文、换行或未替换的模板变量都会出错。'
    fix: 将明文写在 `stringData` 下，或用 `base64 -w0` 编码。
  samples:
    - 'Error from server (BadRequest): error when creating "secret.yaml": Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 8'

- id: kube-immutable-config
  severity: warning
  role: cause
  speakers: any
  patterns: 'field is immutable when `immutable` is set'
  en:
    title: this ConfigMap or Secret is marked as immutable and cannot be changed
    why: '`immutable: true` protects it for good; it cannot be switched off again.'
    fix: Create a new one under another name and point the workload to it.
  zh:
    title: 该 ConfigMap 或 Secret 已标记为不可变，无法修改
    why: '`immutable: true` 永久生效，不能再关闭。'
    fix: 用新名称另建一个，并让工作负载引用它。
  samples:
    - 'The ConfigMap "app-config" is invalid: data: Forbidden: field is immutable when `immutable` is set'

- id: kube-docker-secret
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'data[.dockerconfigjson]: Required value'
    - 'data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": {reason...}'
  en:
    title: the pull secret has no valid .dockerconfigjson
    why: A Secret of type kubernetes.io/dockerconfigjson needs that key, with the login as JSON.
    fix: Create it with `kubectl create secret docker-registry`.
  zh:
    title: 该镜像拉取 Secret 没有有效的 .dockerconfigjson
    why: 类型为 kubernetes.io/dockerconfigjson 的 Secret 必须包含该键，值为 JSON 格式的登录信息。
    fix: 用 `kubectl create secret docker-registry` 创建。
  samples:
    - 'The Secret "regcred" is invalid: data[.dockerconfigjson]: Required value'

- id: kube-path-type
  severity: warning
  role: cause
  speakers: any
  patterns: 'pathType: Required value: pathType must be specified'
  en:
    title: the Ingress lacks pathType for one of its paths
    why: 'In networking.k8s.io/v1 every path says how it is compared: Prefix, Exact or ImplementationSpecific.'
    fix: 'Add `pathType: Prefix` to each path.'
  zh:
    title: Ingress 的某个路径缺少 pathType
    why: 在 networking.k8s.io/v1 中，每个路径都要说明匹配方式：Prefix、Exact 或 ImplementationSpecific。
    fix: '为每个路径加上 `pathType: Prefix`。'
  samples:
    - 'The Ingress "web" is invalid: spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified'

- id: kube-old-resource-version
  severity: warning
  role: cause
  speakers: any
  patterns: 'Error from server (Conflict): error when applying patch'
  en:
    title: the manifest rests on an older version of the object
    why: Mostly the file was exported from the cluster and still has resourceVersion or uid, or two people apply at once.
    fix: Remove resourceVersion, uid, creationTimestamp and status from the manifest and apply again.
  zh:
    title: 清单基于该对象的旧版本
    why: 多半是文件从集群导出，仍带有 resourceVersion 或 uid，或者两人同时在应用。
    fix: 从清单中删除 resourceVersion、uid、creationTimestamp 和 status，然后重新应用。
  samples:
    - 'Error from server (Conflict): error when applying patch:'

- id: kube-overwrite-label
  severity: warning
  role: cause
  speakers: any
  patterns: 'already has a value ({old}), and --overwrite is false'
  en:
    title: the label or annotation is already set to {old}
    why: kubectl does not replace it without being asked to.
    fix: Add `--overwrite` if the new value is right.
  zh:
    title: 该标签或注解已设置为 {old}
    why: 未经确认，kubectl 不会替换它。
    fix: 如果新值正确，加上 `--overwrite`。
  samples:
    - 'error: ''tier'' already has a value (backend), and --overwrite is false'

- id: kube-paused-deployment
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'can''t restart paused deployment (run rollout resume first)'
    - 'cannot rollback a paused deployment'
  en:
    title: the Deployment is paused, so it changes nothing in its pods
    why: Somebody ran `kubectl rollout pause`.
    fix: Run `kubectl rollout resume` first.
  zh:
    title: 该 Deployment 已暂停，不会更新其 Pod
    why: 有人执行过 `kubectl rollout pause`。
    fix: 先执行 `kubectl rollout resume`。
  samples:
    - 'error: deployments.apps "web" can''t restart paused deployment (run rollout resume first)'

- id: kube-quota-answer
  severity: warning
  role: cause
  speakers: any
  superseded_by: quota-exceeded
  patterns:
    - 'error when {doing} "{file}": pods "{refused}" is forbidden: exceeded quota: {quota}, requested: {numbers...}'
    - 'error when {doing} "{file}": {resource} "{refused}" is forbidden: exceeded quota: {quota}, requested: {numbers...}'
  en:
    title: the quota {quota} of the namespace is used up
    why: 'Asked for and used: {numbers}.'
    fix: Remove what is no longer needed in the namespace, lower requests or replicas, or have the quota raised.
  zh:
    title: 命名空间的配额 {quota} 已用尽
    why: 请求量与用量：{numbers}。
    fix: 清理该命名空间中不再需要的对象，降低请求量或副本数，或申请提高配额。
  next:
    - run: 'kubectl get quota -A'
      en: how full the quotas are
      zh: 配额的使用情况
  samples:
    - 'Error from server (Forbidden): error when creating "pod.yaml": pods "web" is forbidden: exceeded quota: compute, requested: pods=1, used: pods=10, limited: pods=10'

- id: kube-account-answer
  severity: warning
  role: cause
  speakers: any
  patterns: 'error when {doing} "{file}": pods "{refused}" is forbidden: error looking up service account {space}/{account}: {reason...}'
  en:
    title: the pod names the service account {account}, which does not exist in {space}
    why: A pod can only be created once its service account is there.
    fix: Create it with `kubectl create serviceaccount`, or correct serviceAccountName.
  zh:
    title: Pod 引用的服务账号 {account} 在 {space} 中不存在
    why: 只有在服务账号存在之后才能创建 Pod。
    fix: 用 `kubectl create serviceaccount` 创建它，或修正 serviceAccountName。
  next:
    - run: 'kubectl get serviceaccounts -n {space}'
      en: which accounts there are
      zh: 现有的服务账号
  samples:
    - 'Error from server (Forbidden): error when creating "pod.yaml": pods "web" is forbidden: error looking up service account shop/web: serviceaccount "web" not found'

- id: kube-field-selector
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'field label not supported: {field}'
    - '"{field}" is not a known field selector: {reason...}'
  en:
    title: the list cannot be filtered by {field}
    why: Each resource type supports only a few field selectors, mostly metadata.name and metadata.namespace.
    fix: Filter by label (`-l`), or take all and filter the output, for instance with `-o json` and jq.
  zh:
    title: 列表不能按 {field} 筛选
    why: 每种资源只支持少数字段选择算符，多为 metadata.name 和 metadata.namespace。
    fix: 改用标签筛选（`-l`），或取得全部结果后再过滤，例如用 `-o json` 配合 jq。
  samples:
    - 'Error from server (BadRequest): Unable to find "/v1, Resource=services" that match label selector "", field selector "spec.type=LoadBalancer": field label not supported: spec.type'

- id: kube-selector-syntax
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unable to parse requirement: {reason...}'
    - 'couldn''t parse the selector string "{selector}": {reason...}'
  en:
    title: the label selector is written in a wrong way
    why: '{reason}.'
    fix: Write it like `-l app=web,tier!=cache` or `-l 'env in (a,b)'`, in quotes if it has blanks or brackets.
  zh:
    title: 标签选择算符的写法有误
    why: 原因：{reason}。
    fix: 参照 `-l app=web,tier!=cache` 或 `-l 'env in (a,b)'` 的写法；含空格或括号时加引号。
  samples:
    - 'unable to parse requirement: found ''web'', expected: identifier after '','''

- id: cp-file-missing
  severity: warning
  role: cause
  speakers: [tool]
  patterns:
    - 'tar: {file}: Cannot stat: No such file or directory'
    - 'tar: can''t open ''{file}'': No such file or directory'
    - '{file} doesn''t exist in local filesystem'
    - 'no such file or directory … in local filesystem'
  en:
    title: the file {file|to copy} does not exist where `kubectl cp` looks
    why: Paths in the container count from its working directory; `~` and `*` are not expanded there.
    fix: Give the full path, after `kubectl exec … -- ls` of its directory.
  zh:
    title: '`kubectl cp` 在所指位置找不到文件 {file|（要复制的）}'
    why: 容器内的路径以其工作目录为准，`~` 和 `*` 不会展开。
    fix: 先用 `kubectl exec … -- ls` 查看目录，再写出完整路径。
  samples:
    - 'tar: /var/log/app.log: Cannot stat: No such file or directory'

- id: kube-plugin-output
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'getting credentials: decoding stdout: {reason...}'
    - 'exec plugin didn''t return a token or cert/key pair'
    - 'exec plugin didn''t return a status field'
  en:
    title: the login program of the kubeconfig ran, but gave no valid credentials
    why: Often its own login has expired and it printed an error instead, or an old version writes another format.
    fix: Log in again with that tool and update it.
  zh:
    title: kubeconfig 的登录程序已运行，但没有返回有效凭据
    why: 多半是它自身的登录已过期，输出的是错误信息；也可能旧版本的输出格式不同。
    fix: 用该工具重新登录，并升级它。
  next:
    - run: 'kubectl config view --minify'
      en: which program the context calls
      zh: 当前上下文调用的程序
  samples:
    - 'Unable to connect to the server: getting credentials: decoding stdout: couldn''t get version/kind; json parse error: unexpected end of JSON input'

- id: cloud-login-expired
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'The security token included in the request is expired'
    - 'The SSO session associated with this profile has expired or is otherwise invalid'
    - 'Error loading SSO Token'
    - 'Error when retrieving token from sso: Token has expired and refresh failed'
    - 'Reauthentication required'
    - 'Reauthentication failed. cannot prompt during non-interactive execution'
    - 'AADSTS700082'
    - 'AADSTS70043'
    - 'Please run ''az login'' to setup account'
    - 'You do not currently have an active account selected'
  en:
    title: your login at the cloud has expired, so kubectl gets no token for the cluster
    why: The kubeconfig asks the cloud's tool for a token each time, and that needs a valid session.
    fix: 'Log in again: `aws sso login`, `gcloud auth login` or `az login`.'
  zh:
    title: 云平台的登录已过期，kubectl 因此得不到集群令牌
    why: kubeconfig 每次都向云厂商的工具索取令牌，而这需要有效的会话。
    fix: 重新登录：`aws sso login`、`gcloud auth login` 或 `az login`。
  samples:
    - 'An error occurred (ExpiredTokenException) when calling the GetCallerIdentity operation: The security token included in the request is expired'

- id: kube-cloud-user-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Your current user or role does not have access to Kubernetes objects on this EKS cluster'
    - 'is not mapped in aws-auth'
    - 'ARN is not mapped'
    - 'Your current IAM principal doesn''t have access to Kubernetes objects on this cluster'
  en:
    title: 'the cluster does not know this cloud user: the login is valid, but not allowed in'
    why: On EKS only the creator of the cluster has access at first; other users and roles need an access entry (or a line in the ConfigMap aws-auth).
    fix: Have somebody with access add your role. Check with `aws sts get-caller-identity` who you are.
  zh:
    title: 集群不认识该云用户：登录有效，但未获准访问
    why: 在 EKS 上，最初只有集群的创建者有权访问；其他用户和角色需要访问条目（或 ConfigMap aws-auth 中的一行）。
    fix: 请有权限的人添加你的角色；用 `aws sts get-caller-identity` 确认当前身份。
  next:
    - run: 'kubectl config view --minify'
      en: which user and cluster kubectl means
      zh: kubectl 使用的用户和集群
  samples:
    - 'access denied: ARN is not mapped: arn:aws:iam::111122223333:role/developer'

- id: kubectl-notice-more
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'the gcp auth plugin is deprecated in'
    - 'is not namespace scoped'
    - 'warning: --cascade='
    - 'Flag --{flag} has been deprecated'
    - 'DEPRECATED: `kubectl {command}` is deprecated'
    - 'kubectl exec [POD] [COMMAND] is DEPRECATED and will be removed'
    - 'Use tokens from the TokenRequest API or manually created secret-based tokens instead of auto-generated secret-based tokens'
    - 'metadata.finalizers: "{finalizer}": prefer a domain-qualified finalizer name'
    - 'unrecognized format "{format}"'
    - 'All commands and output from this session will be recorded in container logs'
    - 'pod "{pod_name}" force deleted'
  en:
    title: 'harmless: kubectl recommends another way, the command worked'
    why: An option or field will go in a later release, or has no effect here.
    fix: Nothing to do now.
  zh:
    title: 无害：kubectl 建议改用其他方式，命令已执行成功
    why: 某个选项或字段会在后续版本中移除，或在此不起作用。
    fix: 目前无需处理。
  samples:
    - 'Flag --short has been deprecated, and will be removed in the future.'
