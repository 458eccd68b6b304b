# Answers of the API server as kubectl, helm and client-go report them.
# docs/catalogue.md describes the format.

# On the way to the API server.

- id: kube-server-refused
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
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
    title: 'the connection to the API server at {server} was refused'
    why: Usually kube-apiserver is down, or the kubeconfig has the wrong address or port. A stopped tunnel or proxy causes the same error.
    fix: Check the server address in the kubeconfig, and any tunnel or proxy. If they are correct, check on the control-plane node why kube-apiserver is not running.
  zh:
    title: '到 API Server {server} 的连接被拒绝'
    why: 通常是 kube-apiserver 没有运行，或 kubeconfig 中的地址或端口有误。隧道或代理停止也会导致此错误。
    fix: 检查 kubeconfig 中的服务器地址，以及所用的隧道或代理。如果都无误，到控制平面节点上查明 kube-apiserver 为何没有运行。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
    - node: 'crictl ps -a --name kube-apiserver'
      en: whether kube-apiserver is running
      zh: kube-apiserver 是否在运行
  variants:
    - when: {speakers: [node]}
      en:
        title: 'the API server at {server} refuses connections'
        why: Usually kube-apiserver is down or has not started yet. The address may also be wrong, or belong to a load balancer or local proxy that has stopped.
        fix: On the control-plane node, check whether kube-apiserver or etcd has exited, and read that container's log. If both are running, check the address and any load balancer or proxy.
      zh:
        title: '{server} 的 API Server 拒绝连接'
        why: 通常是 kube-apiserver 已停止或尚未启动。也可能是地址有误，或该地址上的负载均衡器、本地代理已停止。
        fix: 在控制平面节点上检查 kube-apiserver 或 etcd 是否已退出，并查看该容器的日志。如果两者都在运行，请检查地址以及所用的负载均衡器或代理。
      next:
        - node: 'crictl ps -a --name ''kube-apiserver|etcd'''
          en: 'which of the two has exited'
          zh: '两者中哪个已退出'
  samples:
    - 'The connection to the server 10.0.0.10:6443 was refused - did you specify the right host or port?'
    - 'Error: UPGRADE FAILED: Kubernetes cluster unreachable: Get "https://127.0.0.1:58719/version": dial tcp 127.0.0.1:58719: connect: connection refused'

- id: kube-server-localhost
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
  role: cause
  tags: [guesses]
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
    title: the client is using localhost:8080, probably because it has no cluster configured
    why: kubectl and Helm fall back to this address when no kubeconfig is found or no context is selected. This is common under `sudo`, in a new shell or on a worker node.
    fix: Set KUBECONFIG to your cluster's kubeconfig, or copy that file to ~/.kube/config for the user who runs the command. If the address is intended, start the port-forward or server behind it.
  zh:
    title: 客户端正在访问 localhost:8080，可能是因为没有配置集群
    why: 找不到 kubeconfig 或没有选定上下文时，kubectl 和 Helm 会改用此地址。常见于使用 `sudo`、新开终端，或在工作节点上执行命令。
    fix: 将 KUBECONFIG 指向集群的 kubeconfig，或把该文件复制到执行命令的用户的 ~/.kube/config。如果确实要访问此地址，请启动对应的 port-forward 或服务。
  next:
    - run: 'kubectl config view'
      en: whether a cluster and a current-context are set
      zh: 是否配置了集群和 current-context
  samples:
    - 'The connection to the server localhost:8080 was refused - did you specify the right host or port?'

- id: kube-server-timeout
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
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
    title: 'the connection to the API server at {server|the configured address} timed out'
    why: Usually the VPN is disconnected, a firewall drops the traffic, the endpoint is private, or the address is out of date. The control plane may also be down or overloaded.
    fix: Check the VPN, that the firewall allows your IP address, and that the kubeconfig has the cluster's current address. Then check the control-plane hosts.
  zh:
    title: '连接 {server|所配置地址} 上的 API Server 超时'
    why: 通常是 VPN 未连接、流量被防火墙丢弃、端点仅限内网访问，或地址已失效。也可能是控制平面已宕机或负载过高。
    fix: 检查 VPN，确认防火墙放行了你的 IP 地址，且 kubeconfig 中是集群当前的地址。然后检查控制平面主机。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Unable to connect to the server: dial tcp 10.0.0.10:6443: i/o timeout'
    - 'Unable to connect to the server: context deadline exceeded (Client.Timeout exceeded while awaiting headers)'

- id: kube-server-no-route
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
  role: cause
  speakers: any
  superseded_by: apiserver-down
  patterns:
    - 'Unable to connect to the server: dial tcp {server}: connect: no route to host'
    - 'Unable to connect to the server: dial tcp {server}: connect: network is unreachable'
    - 'Unable to connect to the server: dial tcp {server}: connect: host is down'
  en:
    title: 'there is no route to the API server at {server}'
    why: The host is down, its firewall rejects the port, or your machine has no route to that network.
    fix: Check that the control-plane host is up and its port open, and that your VPN or route to that network is active.
  zh:
    title: 没有通往 API Server {server} 的网络路径
    why: 该主机已关机、其防火墙拒绝了该端口，或者本机没有到该网络的路由。
    fix: 确认控制平面主机已开机且端口开放，并确认 VPN 或路由有效。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Unable to connect to the server: dial tcp 10.0.0.10:6443: connect: no route to host'

- id: kube-server-unknown-host
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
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
    title: 'the API server''s hostname {host} does not resolve'
    why: The cluster was deleted or recreated, the hostname resolves only inside a VPN or private network, or your DNS server is failing.
    fix: Check your VPN and DNS settings, or download a new kubeconfig. If the cluster was deleted, remove its context.
  zh:
    title: DNS 无法解析 API Server 的主机名 {host}
    why: 集群已被删除或重建、该主机名只能在 VPN 或内网中解析，或 DNS 服务器有故障。
    fix: 检查 VPN 和 DNS 设置，或重新获取 kubeconfig；如果集群已删除，删除对应的上下文。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Unable to connect to the server: dial tcp: lookup api.shop.example.com on 10.0.0.2:53: no such host'

- id: kube-server-eof
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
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
    title: the connection to the API server closed before a response arrived
    why: Usually a load balancer or proxy has no healthy backend, the API server is restarting, or the network or VPN dropped the connection.
    fix: Retry the command. If the error persists, check the load balancer's backends and that the API servers are running.
  zh:
    title: 与 API Server 的连接在得到应答前被关闭
    why: 通常是负载均衡器或代理没有健康的后端、API Server 正在重启，或网络、VPN 中断了连接。
    fix: 重试该命令；如果依旧如此，检查负载均衡器的后端以及 API Server 是否在运行。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is ready
      zh: API Server 是否就绪
  samples:
    - 'Unable to connect to the server: EOF'

- id: kube-server-handshake-timeout
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
  role: cause
  speakers: any
  superseded_by: apiserver-down
  patterns: 'Unable to connect to the server: net/http: TLS handshake timeout'
  en:
    title: the TLS handshake with the API server timed out
    why: Usually the control plane is overloaded or low on memory, or a proxy or an MTU mismatch is dropping packets.
    fix: Check CPU and memory on the control-plane host. From outside the cluster, also check the proxy settings (HTTPS_PROXY, NO_PROXY) and the VPN's MTU.
  zh:
    title: 与 API Server 的 TLS 握手超时
    why: 通常是控制平面负载过高或内存不足，或者代理、MTU 不匹配导致丢包。
    fix: 检查控制平面主机的 CPU 和内存；从外部访问时，检查代理设置（HTTPS_PROXY、NO_PROXY）和 VPN 的 MTU。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is ready
      zh: API Server 是否就绪
  samples:
    - 'Unable to connect to the server: net/http: TLS handshake timeout'

- id: kube-server-not-https
  source: kubernetes/kubernetes pkg/kubelet/lifecycle/handlers.go
  severity: critical
  site: [kubectl, api-server]
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: apiserver-not-tls
  patterns:
    - 'http: server gave HTTP response to HTTPS client'
    - 'tls: first record does not look like a TLS handshake'
  en:
    title: TLS was expected, but the peer sent data without it
    why: In a client's log, the port is wrong, a proxy answered instead, or TLS is not enabled on the server. In a server's log, a client connected to the TLS port without TLS.
    fix: Correct the port, or make both sides use TLS. Switching the URL to http:// leaves the traffic unencrypted.
  zh:
    title: 连接要求 TLS，对端却发来了非 TLS 数据
    why: 出现在客户端日志中时，原因是端口有误、应答来自代理，或服务器没有启用 TLS。出现在服务器日志中时，表示有客户端未使用 TLS 就连接了 TLS 端口。
    fix: 修正端口，或让双方都使用 TLS。把 URL 改为 http:// 会使流量不再加密。
  samples:
    - 'Unable to connect to the server: http: server gave HTTP response to HTTPS client'

- id: kube-server-wants-https
  source: unconfirmed
  severity: warning
  site: [kubectl, api-server]
  role: generic
  speakers: any
  patterns: 'Client sent an HTTP request to an HTTPS server'
  en:
    title: a plain HTTP request was sent to an HTTPS port
    why: The client uses http://, but the server accepts only https://.
    fix: Use https:// in the URL, or set the scheme to HTTPS in the probe, Ingress or client.
  zh:
    title: 向 HTTPS 端口发送了明文 HTTP 请求
    why: 客户端使用 http://，而服务器只接受 https://。
    fix: 将地址改为 https://，或在探针、Ingress 或客户端中把协议设为 HTTPS。
  samples:
    - 'Client sent an HTTP request to an HTTPS server.'

- id: kube-proxy-forbids
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: warning
  site: [kubectl, api-server]
  role: cause
  speakers: any
  superseded_by: kubectl-no-config
  patterns:
    - 'Unable to connect to the server: Forbidden'
    - '/api?timeout=32s": Forbidden'
    - 'Unable to connect to the server: Proxy Authentication Required'
    - 'Unable to connect to the server: proxyconnect tcp: {reason...}'
    - 'Unable to connect to the server: Service Unavailable'
    - 'Unable to connect to the server: Bad Gateway'
  en:
    title: kubectl cannot reach the API server through the HTTP proxy
    why: The proxy set in HTTPS_PROXY, or in the kubeconfig's proxy-url, is unreachable, denied the connection, or cannot reach the API server itself.
    fix: Add the API server's address to NO_PROXY, or remove proxy-url. If the proxy is required, check its address and credentials, and that the API server is up.
  zh:
    title: kubectl 无法通过 HTTP 代理连接 API Server
    why: HTTPS_PROXY 或 kubeconfig 的 proxy-url 指定的代理不可达、拒绝了连接，或其自身无法访问 API Server。
    fix: 将 API Server 的地址加入 NO_PROXY，或删除 proxy-url。如果必须使用代理，请检查其地址和凭据，并确认 API Server 在运行。
  next:
    - run: 'kubectl config view --minify'
      en: the server address to add to NO_PROXY
      zh: 需要加入 NO_PROXY 的地址
  samples:
    - 'Unable to connect to the server: proxyconnect tcp: dial tcp 10.0.0.90:3128: connect: connection refused'

# Certificates, as clients see them.

- id: kube-x509-unknown-authority
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
  role: cause
  speakers: any
  superseded_by: [unknown-authority, webhook-ca-mismatch, image-pull]
  patterns:
    - 'Unable to connect to the server: … x509: certificate signed by unknown authority'
    - 'Unable to connect to the server: x509: certificate signed by unknown authority (possibly because of "crypto/rsa: verification error" … "{authority...}")'
    - 'Kubernetes cluster unreachable: … x509: certificate signed by unknown authority'
  en:
    title: the API server's certificate is not signed by the CA in the kubeconfig
    why: Usually the cluster was rebuilt and the kubeconfig is out of date, the kubeconfig has no CA, or a proxy intercepts TLS with its own certificate.
    fix: Download a new kubeconfig from the cluster, or bypass the intercepting proxy. Do not disable TLS verification.
  zh:
    title: API Server 的证书不是由 kubeconfig 中的 CA 签发的
    why: 通常是集群重建后 kubeconfig 已过时、kubeconfig 中没有 CA，或代理用自己的证书拦截了 TLS。
    fix: 从集群重新获取 kubeconfig，或绕过拦截 TLS 的代理。不要关闭 TLS 校验。
  next:
    - run: 'kubectl config view --minify'
      en: which cluster kubectl points to
      zh: kubectl 指向的集群
  samples:
    - 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate signed by unknown authority'

- id: x509-unknown-authority
  source: golang/go src/crypto/x509/verify.go
  severity: critical
  call_label: [certificate untrusted, 证书不受信任]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [unknown-authority, webhook-ca-mismatch, image-pull, metrics-server-kubelet-san]
  patterns:
    - 'x509: certificate signed by unknown authority'
    - 'certificate signed by unknown authority'
    - 'x509: "{authority...}" certificate is not trusted'
    - 'x509: "{authority...}" certificate is not standards compliant'
  unless: ['Unable to authenticate the request', 'calling webhook']
  brief: [Certificate not trusted, 证书不受信任]
  en:
    title: the peer's certificate is signed by an untrusted CA
    why: Usually the certificate is self-signed or issued by a private CA that the client lacks, or the server omits an intermediate certificate.
    fix: Add the CA certificate to the client's trust store (caBundle, ca.crt or the system store), or give the server a complete chain from a trusted CA.
  zh:
    title: 对端的证书由不受信任的 CA 签发
    why: 通常是证书为自签名、客户端缺少签发它的私有 CA，或服务器没有提供中间证书。
    fix: 将该 CA 证书加入客户端的信任库（caBundle、ca.crt 或系统证书库），或为服务器配置受信任 CA 签发的完整证书链。
  variants:
    - when: {contains: ['not standards compliant']}
      en:
        title: 'macOS rejected the peer''s certificate as not standards compliant'
        why: 'Usually the certificate is from a private CA or breaks Apple''s rules, for example with too long a validity period.'
        fix: 'Pass the CA certificate to the client explicitly, or reissue the certificate with a shorter validity, a DNS SAN and the serverAuth usage.'
      zh:
        title: 'macOS 认为对端的证书不符合标准，已将其拒绝'
        why: '通常是证书来自私有 CA，或不符合 Apple 的规则，例如有效期过长。'
        fix: '为客户端显式指定 CA 证书，或重新签发证书：缩短有效期，并包含 DNS SAN 和 serverAuth 用途。'
  samples:
    - 'Get "https://registry.example.com/v2/": x509: certificate signed by unknown authority'

- id: kube-x509-expired
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: critical
  site: [kubectl, api-server]
  role: cause
  speakers: any
  superseded_by: [apiserver-cert-expired, kubeadm-cert-not-yet-valid, x509-not-yet-valid]
  patterns:
    - 'Unable to connect to the server: … x509: certificate has expired or is not yet valid: current time {now} is after {end}'
    - 'Unable to connect to the server: x509: certificate has expired or is not yet valid'
    - 'Kubernetes cluster unreachable: … x509: certificate has expired or is not yet valid'
  unless: ['is before']
  en:
    title: the API server's certificate has expired, or a clock is wrong
    why: kubeadm certificates are valid for one year by default, and are renewed automatically only during an upgrade. A wrong clock on the client causes the same error.
    fix: Check the client's clock. If it is correct, renew the certificates on every control-plane node. With kubeadm, run `kubeadm certs renew all`, then restart the control-plane static pods.
  zh:
    title: API Server 的证书已过期，或时钟有误
    why: kubeadm 签发的证书默认有效期为一年，只有升级时才会自动续期。客户端时钟有误也会导致此错误。
    fix: 先核对客户端的时钟。如果无误，在每个控制平面节点上续期证书。kubeadm 集群请执行 `kubeadm certs renew all`，然后重启控制平面的静态 Pod。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  samples:
    - 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is after 2026-03-10T08:30:00Z'

- id: x509-expired
  source: golang/go src/crypto/x509/verify.go
  severity: critical
  call_label: [certificate expired, 证书已过期]
  site: [pod]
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
    why: 'The certificate was valid until {end|a date in the past}, so TLS verification now fails. A wrong clock on the verifying host causes the same error.'
    fix: Renew the certificate and restart or reload the service that presents it. If cert-manager issues it, check the Certificate resource. Also check the system clocks.
  zh:
    title: 证书已过期
    why: '证书有效期截至 {end|过去的某个日期}，因此 TLS 校验失败。校验方主机的时钟有误也会导致此错误。'
    fix: 续期证书，并重启或重新加载出示该证书的服务。如果由 cert-manager 签发，查看对应的 Certificate。同时核对时钟。
  samples:
    - 'Get "https://10.0.0.12:8443/": x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is after 2026-03-10T08:30:00Z'

- id: x509-expired-or-clock
  source: golang/go src/crypto/x509/verify.go
  severity: critical
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [apiserver-cert-expired, client-cert-expired, etcd-cert-expired, kubelet-client-cert-expired, webhook-ca-mismatch, x509-not-yet-valid, kubeadm-cert-not-yet-valid, x509-expired]
  patterns: 'x509: certificate has expired or is not'
  unless: ['current time', 'Unable to authenticate the request', 'calling webhook']
  en:
    title: a certificate has expired, or a clock is wrong
    why: The current time is outside the certificate's validity period. The message does not say whether it is too early or too late.
    fix: Check the clocks on both machines. If they are correct, renew the certificate.
  zh:
    title: 证书已过期，或时钟有误
    why: 当前时间不在证书的有效期内。消息没有说明是过早还是过晚。
    fix: 核对两台机器的时钟。如果时钟正确，则更新证书。
  samples:
    - 'Get https://10.0.0.12:6443/version: x509: certificate has expired or is not yet valid'

- id: x509-not-yet-valid
  source: golang/go src/crypto/x509/verify.go
  severity: critical
  site: [pod]
  role: generic
  tags: [guesses]
  speakers: any
  pull_failure: tls
  patterns: 'x509: certificate has expired or is not yet valid: current time {now} is before {begin}'
  brief: [Certificate not yet valid, 证书尚未生效]
  en:
    title: the certificate is not valid yet, probably because of clock skew
    why: 'This host''s clock reads {now}, but the certificate is valid from {begin}.'
    fix: Check the clocks on this host and on the host that issued the certificate, and enable time synchronisation (chronyd or systemd-timesyncd).
  zh:
    title: 证书尚未生效，可能是时钟偏差所致
    why: 本机时间为 {now}，而证书从 {begin} 起才有效。
    fix: 核对本机和证书签发主机的时钟，并启用时间同步（chronyd 或 systemd-timesyncd）。
  next:
    - node: 'timedatectl'
      en: whether the clock is right and synchronised
      zh: 时钟是否准确并已同步
  samples:
    - 'Unable to connect to the server: x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is before 2026-03-19T08:30:00Z'

- id: x509-name-missing
  source: golang/go src/crypto/x509/verify.go
  severity: warning
  call_label: [wrong certificate, 证书不匹配]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [apiserver-cert-san-missing, metrics-server-kubelet-san, webhook-ca-mismatch]
  patterns:
    - 'x509: certificate is valid for {names...}, not {host}'
    - 'x509: cannot validate certificate for {host} because it doesn''t contain any IP SANs'
  unless: ['calling webhook']
  brief: [Certificate name mismatch, 证书名称不匹配]
  en:
    title: 'the certificate is not valid for {host}'
    why: The address that the client connects to is not among the certificate's subject alternative names (SANs).
    fix: 'Connect to an address listed in the certificate, or reissue the certificate with {host} as a SAN.'
  zh:
    title: '证书对 {host} 无效'
    why: 客户端所连接的地址不在证书的主体备用名称（SAN）中。
    fix: '改用证书中列出的地址，或重新签发证书，把 {host} 加入 SAN。'
  samples:
    - 'Unable to connect to the server: tls: failed to verify certificate: x509: certificate is valid for 10.96.0.1, 10.0.0.10, not 203.0.113.7'
    - 'Get "https://10.0.0.12:10250/metrics/resource": x509: cannot validate certificate for 10.0.0.12 because it doesn''t contain any IP SANs'

- id: x509-name-malformed
  source: golang/go src/crypto/x509/x509.go
  severity: critical
  role: cause
  speakers: any
  patterns: 'x509: cannot parse dnsName "{host}"'
  short_why: [2]
  en:
    title: 'the certificate has the malformed name {host} among its SANs'
    why: The client rejects the whole certificate, although it may not connect by that name. A trailing dot or an empty label is the usual mistake.
    fix: Reissue the server's certificate without that entry, and restart the server.
  zh:
    title: '证书的 SAN 中有格式错误的名称 {host}'
    why: 即使客户端不使用该名称连接，也会拒绝整张证书。常见的错误是名称以点结尾或含有空标签。
    fix: 去掉该条目后重新签发服务器证书，并重启服务器。
  samples:
    - 'tls: failed to parse certificate from server: x509: cannot parse dnsName "api..example.com"'

- id: x509-common-name
  source: golang/go src/crypto/x509/verify.go
  severity: critical
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
    - 'x509: certificate relies on legacy Common Name field, use SANs instead'
    - 'https://{host}/… x509: certificate relies on legacy Common Name field, use SANs instead'
    - 'certificate is not valid for any names'
  en:
    title: the certificate has no host name among its subject alternative names (SANs)
    why: Since Go 1.15, Go programs no longer fall back to the legacy Common Name field.
    fix: Reissue the certificate with the host name as a DNS SAN.
  zh:
    title: 证书的主体备用名称（SAN）中没有主机名
    why: 自 Go 1.15 起，Go 程序忽略 Common Name，只看主体备用名称（SAN）。
    fix: 重新签发证书，把主机名作为 DNS 条目写入 SAN。
  samples:
    - 'Post "https://hook.shop.svc:443/validate": x509: certificate relies on legacy Common Name field, use SANs instead'
    - 'tls: failed to verify certificate: x509: certificate is not valid for any names, but wanted to match registry.example.com'

- id: tls-bad-certificate
  source: unconfirmed
  severity: critical
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [etcd-cert-expired, client-cert-expired, webhook-ca-mismatch]
  patterns:
    - 'remote error: tls: bad certificate'
    - 'remote error: tls: unknown certificate authority'
    - 'remote error: tls: unknown certificate'
    - 'remote error: tls: certificate required'
    - 'alert certificate required'
    - 'ALERT_CERTIFICATE_REQUIRED'
    - 'fatal alert: certificate_required'
    - 'No required SSL certificate was sent'
  en:
    title: the peer rejected the TLS certificate
    why: Usually the certificate has expired, lacks the expected host name or is signed by a CA that the peer does not trust, or a required client certificate was not sent.
    fix: Check the expiry date, names and issuer of the certificate on the side that logged this error. Reissue or configure the certificate, or add its CA to the peer's trust store.
  zh:
    title: 对端拒绝了 TLS 证书
    why: 通常是证书已过期、缺少所需的主机名、由对端不信任的 CA 签发，或没有发送必需的客户端证书。
    fix: 在记录此错误的一方检查证书的有效期、名称和签发者。重新签发或配置证书，或将其 CA 加入对端的信任库。
  samples:
    - 'Get "https://10.0.0.12:2379/health": remote error: tls: bad certificate'

- id: tls-client-distrusts
  source: unconfirmed
  severity: warning
  site: [pod]
  role: cause
  speakers: any
  matches_info: true
  superseded_by: [etcd-cert-expired, webhook-ca-mismatch]
  patterns:
    - 'http: TLS handshake error from {client}: remote error: tls: bad certificate'
    - 'http: TLS handshake error from {client}: remote error: tls: unknown certificate'
    - 'http: TLS handshake error from {client}: remote error: tls: unknown certificate authority'
    - 'http: TLS handshake error from {client}: remote error: tls: expired certificate'
  short_why: [1, 2]
  en:
    title: a client rejected this server's certificate
    why: The log line shows the client's address. For a webhook, the client is the API server, whose caBundle may be out of date. For a k3s or RKE2 server, it may be a node left over from another cluster or an earlier installation.
    fix: Identify the client at that address and configure it to trust this server's current CA. Reissue the server's certificate if it has expired or lacks the name that the client uses.
  zh:
    title: 有客户端拒绝了本服务器的证书
    why: 该行中有客户端的地址。对于 Webhook，客户端是 API Server，其 caBundle 可能已过时。对于 k3s 或 RKE2 服务器，可能是其他集群或上一次安装遗留的节点。
    fix: 查明该地址上的客户端，并让它信任本服务器当前的 CA。如果服务器证书已过期或缺少客户端所用的名称，请重新签发。
  samples:
    - 'http: TLS handshake error from 10.0.0.12:40212: remote error: tls: bad certificate'

# Who asks.

- id: kube-unauthorized
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go; kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: critical
  site: [kubectl, api-server]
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
    title: the API server rejected the credentials (401 Unauthorized)
    why: 'Authentication failed: usually the token or client certificate is missing, expired, revoked or from another cluster. On EKS, a valid IAM identity is also rejected if it is not mapped to the cluster. This is not an RBAC error.'
    fix: Log in again or download a new kubeconfig. For a managed cluster, run the cloud provider's login command. On EKS, check that the IAM identity has an access entry or an aws-auth mapping.
  zh:
    title: API Server 拒绝了凭据（401 Unauthorized）
    why: 认证失败：通常是令牌或客户端证书缺失、过期、被吊销，或属于另一个集群。在 EKS 上，有效的 IAM 身份如果没有映射到集群，也会被拒绝。这不是 RBAC 错误。
    fix: 重新登录或重新获取 kubeconfig；云上集群请执行云厂商的登录命令。在 EKS 上，确认该 IAM 身份有访问条目或 aws-auth 映射。
  next:
    - run: 'kubectl config view --minify'
      en: which user and cluster kubectl uses
      zh: kubectl 使用的用户和集群
  samples:
    - 'error: You must be logged in to the server (Unauthorized)'

- id: kube-anonymous
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go; kubernetes/kubernetes pkg/kubeapiserver/options/authentication.go
  severity: critical
  site: [kubectl, api-server]
  role: cause
  certain: true
  speakers: any
  superseded_by: kubectl-unauthorized
  patterns:
    - 'User "system:anonymous" cannot {verb}'
    - 'forbidden: User "system:anonymous" cannot get path "{path}"'
  short_why: [1, 2]
  en:
    title: the request arrived without credentials and was denied as system:anonymous
    why: 'The API server treats unauthenticated requests as anonymous. Do not grant permissions to system:anonymous: anyone who can reach the API server would get them.'
    fix: Add credentials to the kubeconfig's user entry, or to the client's Authorization header. If they are already set, check for a proxy that terminates TLS or drops the header.
  zh:
    title: 请求到达时未携带凭据，以 system:anonymous 身份被拒绝
    why: API Server 把未经认证的请求视为匿名。切勿给 system:anonymous 授权：任何能访问 API Server 的人都会获得这些权限。
    fix: 在 kubeconfig 的用户条目或客户端的 Authorization 头中添加凭据。如果已经设置，请检查是否有代理终止了 TLS 或丢弃了该请求头。
  next:
    - run: 'kubectl config view --minify'
      en: whether the current context has a user
      zh: 当前上下文是否配置了用户
  samples:
    - 'pods is forbidden: User "system:anonymous" cannot list resource "pods" in API group "" in the namespace "default"'

- id: kube-forbidden-account
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go
  severity: critical
  site: [pod, api-server]
  role: cause
  certain: true
  speakers: any
  tags: [grants]
  signal: rbac-forbidden-app
  superseded_by: [rbac-forbidden-app, scope-forbidden]
  patterns:
    - 'User "system:serviceaccount:{space}:{account}" cannot {verb} resource "{resource}" in API group … in the namespace "{namespace}"'
    - 'User "system:serviceaccount:{space}:{account}" cannot {verb} resource "{resource}"'
    - 'User "system:serviceaccount:{space}:{account}" cannot {verb} {resource}'
  brief: ['Forbidden to {verb} {resource}', '无权 {verb} {resource}']
  en:
    title: 'the service account {account} is not allowed to {verb} {resource}'
    why: No Role or ClusterRole bound to the service account allows the request.
    fix: 'Add the verb and resource to a Role in the request''s namespace, bound to {space}/{account}. For a request at the cluster scope, use a ClusterRole and a ClusterRoleBinding. If a Helm chart installed the workload, enable its RBAC option.'
  zh:
    title: 服务账号 {account} 没有对 {resource} 执行 {verb} 的权限
    why: 绑定到该服务账号的 Role 和 ClusterRole 都不允许此请求。
    fix: '在请求所涉命名空间的 Role 中添加该动词和资源，并绑定到 {space}/{account}。集群范围的请求需使用 ClusterRole 和 ClusterRoleBinding。如果工作负载由 Helm chart 安装，启用其 RBAC 选项。'
  next:
    - run: 'kubectl auth can-i --list --as=system:serviceaccount:{space}:{account} -n {space}'
      en: the service account's permissions in its own namespace
      zh: 该服务账号在自身命名空间中的权限
  samples:
    - 'pods is forbidden: User "system:serviceaccount:shop:operator" cannot list resource "pods" in API group "" at the cluster scope'

- id: kube-forbidden-unnamed
  source: unconfirmed
  severity: critical
  site: [api-server]
  role: cause
  speakers: any
  tags: [grants]
  patterns:
    - 'Failure executing: … Message: Forbidden'
    - 'Exec Failure: HTTP 403, Status: 403'
  en:
    title: the API server denied the request (403 Forbidden)
    why: Usually the pod's service account lacks a permission in that namespace. An exceeded quota or an admission policy also returns 403.
    fix: Check the rest of the message for a quota or policy. Otherwise bind a Role that allows the request to the service account. A Spark driver needs an account that can create, list and watch pods (spark.kubernetes.authenticate.driver.serviceAccountName).
  zh:
    title: API Server 拒绝了请求（403 Forbidden）
    why: 通常是 Pod 的服务账号在该命名空间中缺少权限。超出配额或被准入策略拒绝也会返回 403。
    fix: 查看消息的其余部分是否提到配额或策略。如果没有，为该服务账号绑定允许此请求的 Role。Spark driver 需要有权 create、list 和 watch Pod 的服务账号（spark.kubernetes.authenticate.driver.serviceAccountName）。
  next:
    - kubectl get serviceaccounts,rolebindings{all}
  samples:
    - 'KubernetesClientException: Failure executing: GET at: https://10.96.0.1/api/v1/namespaces/shop/pods?watch=true. Message: Forbidden.'

- id: kube-forbidden-user
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go
  severity: warning
  site: [kubectl, api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'forbidden: User "{user}" cannot {verb} resource "{resource}" in API group … in the namespace "{namespace}"'
    - 'forbidden: User "{user}" cannot {verb} resource "{resource}" in API group … at the cluster scope'
    - 'forbidden: User "{user}" cannot {verb} resource "{resource}"'
    - 'forbidden: User "{user}" cannot {verb} {resource}'
  unless: ['system:serviceaccount:', 'system:anonymous', 'system:kube-', 'no relationship found']
  en:
    title: 'the user {user} is not allowed to {verb} {resource}'
    why: Authentication succeeded, but no Role or ClusterRole bound to the user allows the request.
    fix: Ask a cluster administrator for the permission. For a namespaced resource, you can instead use `-n` with a namespace where you have it.
  zh:
    title: 用户 {user} 没有对 {resource} 执行 {verb} 的权限
    why: 认证成功，但绑定到该用户的 Role 和 ClusterRole 都不允许此请求。
    fix: 向集群管理员申请该权限。对于命名空间级资源，也可以用 `-n` 指定你有权限的命名空间。
  next:
    - run: 'kubectl auth can-i --list{in}'
      en: your permissions in the namespace
      zh: 你在该命名空间中的权限
  variants:
    - when: {contains: ['system:bootstrap']}
      en:
        title: 'the bootstrap token of a joining node is not allowed to {verb} {resource}'
        why: 'Usually the kubeadm on this node is of another minor version than the cluster, or the RBAC phase of `kubeadm init` did not finish. The token was accepted, but its group lacks a role that joining needs.'
        fix: 'Use the same kubeadm version as the control plane. If it is the same, check the RoleBindings in kube-system for the group system:bootstrappers.'
      zh:
        title: '正在加入的节点的引导令牌没有对 {resource} 执行 {verb} 的权限'
        why: '通常是该节点的 kubeadm 与集群的次版本不同，或 `kubeadm init` 的 RBAC 阶段没有完成。令牌已被接受，但它所属的组缺少加入集群所需的角色。'
        fix: '使用与控制平面相同版本的 kubeadm。如果版本相同，检查 kube-system 中 system:bootstrappers 组的 RoleBinding。'
      next:
        - {run: 'kubectl get rolebindings -n kube-system -o wide', en: 'the roles of system:bootstrappers', zh: 'system:bootstrappers 的角色'}
    - when: {contains: ['requires one of [']}
      en:
        title: 'the user {user} is not allowed to {verb} {resource}'
        why: 'Neither Google Cloud IAM nor Kubernetes RBAC allows the request.'
        fix: 'Ask an administrator for an IAM role with the permission that the message names, or for an equivalent RBAC binding.'
      zh:
        title: '用户 {user} 没有对 {resource} 执行 {verb} 的权限'
        why: 'Google Cloud IAM 和 Kubernetes RBAC 都不允许此请求。'
        fix: '向管理员申请包含消息所指权限的 IAM 角色，或等效的 RBAC 绑定。'
  samples:
    - 'Error from server (Forbidden): secrets is forbidden: User "jane" cannot list resource "secrets" in API group "" in the namespace "shop"'

- id: kube-escalation
  source: kubernetes/kubernetes pkg/registry/rbac/validation/rule.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'is attempting to grant RBAC permissions not currently held'
    - 'is forbidden: attempt to grant extra privileges'
  en:
    title: you cannot grant RBAC permissions that you do not hold
    why: The API server blocks privilege escalation. The message lists the permissions that you lack.
    fix: Have a user who holds these permissions apply the manifest, or ask for the `escalate` verb (to write a role) or the `bind` verb (to bind one).
  zh:
    title: 不能授予自己没有的 RBAC 权限
    why: API Server 会阻止权限提升。消息中列出了你缺少的权限。
    fix: 请已拥有这些权限的用户应用清单，或申请 `escalate` 动词（用于写入角色）或 `bind` 动词（用于绑定角色）。
  next:
    - run: 'kubectl auth can-i --list'
      en: your current permissions
      zh: 你拥有的权限
  samples:
    - 'clusterroles.rbac.authorization.k8s.io "operator" is forbidden: user "jane" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:'

- id: kube-exec-plugin-missing
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/plugin/pkg/client/auth/exec/exec.go
  severity: critical
  site: [kubectl]
  role: cause
  speakers: any
  tags: [outage]
  patterns:
    - 'exec: executable {plugin} not found'
    - 'exec: "{plugin}": executable file not found in $PATH … credential'
    - 'getting credentials: exec: "{plugin}": executable file not found in $PATH'
    - 'getting credentials: exec: fork/exec {plugin}: no such file or directory'
  en:
    title: 'the kubeconfig''s credential plugin {plugin} was not found'
    why: 'kubectl runs {plugin} to get a token, but it is not installed, not in this user''s PATH, or not at the path in the kubeconfig.'
    fix: 'Install {plugin} (usually the cloud provider''s CLI or its plugin) and open a new shell, or correct the command in the kubeconfig.'
  zh:
    title: '找不到 kubeconfig 的凭据插件 {plugin}'
    why: 'kubectl 运行 {plugin} 来获取令牌，但它没有安装、不在当前用户的 PATH 中，或不在 kubeconfig 指定的路径下。'
    fix: '安装 {plugin}（通常是云厂商的命令行工具或其插件）并重新打开终端，或修正 kubeconfig 中的命令。'
  next:
    - run: 'kubectl config view --minify'
      en: the command under users[].user.exec
      zh: users[].user.exec 下的命令
  samples:
    - 'Unable to connect to the server: getting credentials: exec: executable aws not found'
    - 'Unable to connect to the server: getting credentials: exec: executable gke-gcloud-auth-plugin not found'

- id: kube-exec-plugin-failed
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/plugin/pkg/client/auth/exec/exec.go
  severity: critical
  site: [kubectl]
  role: outcome
  speakers: any
  superseded_by: kubectl-unknown-command
  tags: [outage]
  patterns:
    - 'getting credentials: exec: executable {plugin} failed with exit code {code}'
    - 'getting credentials: exec: exit status {code}'
  short_why: [2]
  en:
    title: 'the kubeconfig''s credential plugin {plugin|command} failed'
    why: 'The plugin exited with code {code}. Usually its session has expired or the wrong profile is selected.'
    fix: Read the plugin's error above this line, then log in again, for example with `aws sso login`, `gcloud auth login` or `az login`.
  zh:
    title: 'kubeconfig 的凭据插件 {plugin|命令} 执行失败'
    why: '插件的退出码为 {code}。通常是其会话已过期，或选错了 profile。'
    fix: 查看此行上方插件输出的错误，然后重新登录，例如 `aws sso login`、`gcloud auth login` 或 `az login`。
  next:
    - run: 'kubectl config view --minify'
      en: the plugin's command and arguments
      zh: 插件的命令及其参数
  samples:
    - 'Unable to connect to the server: getting credentials: exec: executable aws failed with exit code 255'

- id: kube-exec-plugin-version
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/plugin/pkg/client/auth/exec/exec.go
  severity: critical
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  tags: [outage]
  patterns:
    - 'exec plugin: invalid apiVersion "{version}"'
    - 'exec plugin is configured to use API version {version}, plugin returned version'
  en:
    title: the API version of the kubeconfig's credential plugin is unsupported or mismatched
    why: kubectl, the kubeconfig and the plugin must agree on the version. Old kubeconfigs use v1alpha1, which was removed in kubectl 1.24.
    fix: Update the cloud provider's CLI and use it to regenerate the kubeconfig.
  zh:
    title: kubeconfig 中凭据插件的 API 版本不受支持或不一致
    why: kubectl、kubeconfig 和插件使用的版本必须一致。旧的 kubeconfig 使用 v1alpha1，它已在 kubectl 1.24 中移除。
    fix: 更新云厂商的命令行工具，并用它重新生成 kubeconfig。
  next:
    - run: 'kubectl config view --minify'
      en: the apiVersion under users[].user.exec
      zh: users[].user.exec 下的 apiVersion
  samples:
    - 'error: exec plugin: invalid apiVersion "client.authentication.k8s.io/v1alpha1"'

- id: kube-auth-provider-removed
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/rest/plugin.go; kubernetes/kubernetes staging/src/k8s.io/client-go/plugin/pkg/client/auth/gcp/gcp_stub.go
  severity: critical
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  tags: [outage]
  patterns:
    - 'no Auth Provider found for name "{name}"'
    - 'The {name} auth plugin has been removed'
  unless: ['"oidc"']
  en:
    title: 'the client has no built-in {name} auth provider'
    why: The gcp and azure auth providers were removed in kubectl 1.26 and replaced by credential plugins. Other clients support only the providers that were compiled in.
    fix: Install the provider's credential plugin, such as gke-gcloud-auth-plugin (Google) or kubelogin (Azure), then regenerate the kubeconfig.
  zh:
    title: '客户端没有内置 {name} 认证提供程序'
    why: kubectl 1.26 移除了 gcp 和 azure 认证提供程序，由凭据插件取代。其他客户端只支持编译时加入的提供程序。
    fix: 安装对应的凭据插件，例如 gke-gcloud-auth-plugin（Google）或 kubelogin（Azure），然后重新生成 kubeconfig。
  samples:
    - 'error: The gcp auth plugin has been removed.'
    - 'error: no Auth Provider found for name "azure"'

- id: client-without-oidc-login
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/rest/plugin.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'no Auth Provider found for name "oidc"'
  en:
    title: this client does not support the kubeconfig's oidc auth provider
    why: kubectl includes the oidc provider, but other clients have it only if it was compiled in.
    fix: Switch the kubeconfig user to the kubelogin (oidc-login) exec plugin, or update the client.
  zh:
    title: 该客户端不支持 kubeconfig 中的 oidc 认证提供程序
    why: kubectl 内置了 oidc 提供程序，其他客户端只有在编译时加入才支持。
    fix: 将 kubeconfig 中的用户改为使用 exec 插件 kubelogin（oidc-login），或升级客户端。
  samples:
    - 'failed to create clientset: no Auth Provider found for name "oidc"'

- id: kube-oidc-refresh-failed
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/plugin/pkg/client/auth/oidc/oidc.go
  severity: critical
  site: [kubectl]
  role: wrapper
  speakers: [tool, installer]
  tags: [outage]
  patterns:
    - 'failed to refresh token: {reason...}'
    - 'No valid id-token, and cannot refresh without refresh-token'
  short_why: [2]
  en:
    title: 'the OIDC token cannot be refreshed'
    why: The ID token is missing or has expired. Usually the refresh token is missing, expired or revoked; the identity provider may also be unreachable.
    fix: Log in again with your OIDC login tool. If that fails too, check the connection to the identity provider.
  zh:
    title: '无法刷新 OIDC 令牌'
    why: ID 令牌缺失或已过期。通常是刷新令牌缺失、过期或已被吊销；也可能是身份提供商不可达。
    fix: 使用 OIDC 登录工具重新登录。如果仍然失败，检查到身份提供商的连接。
  samples:
    - 'Unable to connect to the server: failed to refresh token: oauth2: cannot fetch token: 400 Bad Request'

# The kubeconfig.

- id: kubeconfig-none
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/validation.go; kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/loader.go
  severity: critical
  site: [kubectl]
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
    title: no usable kubeconfig was found
    why: The kubeconfig (KUBECONFIG, or this user's ~/.kube/config) is missing, has no current context, or has no server for the cluster. In CI, the file is often missing.
    fix: Set KUBECONFIG to the cluster's kubeconfig, or generate one with your cloud provider's CLI. If the file exists, select a context with `kubectl config use-context`.
  zh:
    title: 没有找到可用的 kubeconfig
    why: kubeconfig（KUBECONFIG 或当前用户的 ~/.kube/config）不存在、没有选定当前上下文，或其中没有该集群的服务器地址。在 CI 中，常见原因是缺少该文件。
    fix: 将 KUBECONFIG 指向集群的 kubeconfig，或用云厂商的命令行工具生成一份。如果文件存在，用 `kubectl config use-context` 选择一个上下文。
  next:
    - run: 'kubectl config view'
      en: the configuration that kubectl loads
      zh: kubectl 读到的配置
  variants:
    - when: {contains: ['Failed to construct REST client', 'no client config', 'refers to an invalid path']}
      en:
        title: 'the Terraform provider has no usable kubeconfig or cluster settings'
        why: 'Usually config_path points to a missing file, or the cluster does not exist yet. kubernetes_manifest needs a reachable cluster at plan time.'
        fix: 'Set config_path, or host and credentials, in the provider block. If the same run creates the cluster, create it in a separate apply first.'
      zh:
        title: 'Terraform provider 没有可用的 kubeconfig 或集群配置'
        why: '通常是 config_path 指向的文件不存在，或集群尚未创建。kubernetes_manifest 在 plan 阶段就需要能访问集群。'
        fix: '在 provider 块中设置 config_path，或 host 和凭据。如果集群也由同一次运行创建，请先单独 apply 以创建集群。'
    - when: {contains: ['failed to load admin kubeconfig']}
      en:
        title: 'kubeadm cannot find an administrator''s kubeconfig'
        why: 'Usually the command ran on a worker, which has no /etc/kubernetes/admin.conf.'
        fix: 'Run the command with `sudo` on a control-plane node, or pass an administrator''s file with `--kubeconfig`.'
      zh:
        title: 'kubeadm 找不到管理员的 kubeconfig'
        why: '通常是在工作节点上执行了该命令，而工作节点没有 /etc/kubernetes/admin.conf。'
        fix: '在控制平面节点上用 `sudo` 执行该命令，或用 `--kubeconfig` 指定管理员的文件。'
  samples:
    - 'error: no configuration has been provided, try setting KUBERNETES_MASTER environment variable'
    - 'error: Missing or incomplete configuration info.  Please point to an existing, complete config file:'

- id: kubeconfig-context-missing
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/validation.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/config/use_context.go
  severity: warning
  site: [kubectl]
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
    why: The name is misspelled, the context was deleted or renamed, or it is defined in a file that KUBECONFIG does not include.
    fix: Use an existing context, or add the missing file to KUBECONFIG.
  zh:
    title: kubeconfig 中没有名为 {context} 的上下文
    why: 名称写错、该上下文已被删除或改名，或者它在另一个文件中，而 KUBECONFIG 没有包含该文件。
    fix: 选用已有的上下文，或把缺少的文件加入 KUBECONFIG。
  next:
    - run: 'kubectl config get-contexts'
      en: the available contexts
      zh: 现有的上下文
  samples:
    - 'error: context "prod" does not exist'
    - 'Error in configuration: context was not found for specified context: prod'

- id: kubeconfig-current-unset
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/config/current_context.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  tags: [outage]
  patterns:
    - 'current-context is not set'
    - 'error: current-context must exist in order to minify'
    - 'no context chosen'
  en:
    title: no kubeconfig context is selected
    why: The kubeconfig has no current-context, or no kubeconfig was found.
    fix: Select a context with `kubectl config use-context`. If there are no contexts, set KUBECONFIG to your cluster's kubeconfig.
  zh:
    title: 没有选定 kubeconfig 上下文
    why: kubeconfig 中没有设置 current-context，或者没有找到 kubeconfig。
    fix: 用 `kubectl config use-context` 选择一个上下文。如果没有任何上下文，请将 KUBECONFIG 指向集群的 kubeconfig。
  next:
    - run: 'kubectl config get-contexts'
      en: the available contexts
      zh: 现有的上下文
  samples:
    - 'error: current-context is not set'

- id: kubeconfig-entry-missing
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/validation.go
  severity: critical
  site: [kubectl]
  role: cause
  speakers: any
  tags: [outage]
  patterns:
    - '{kind} "{entry}" was not found for context "{context}"'
    - 'cluster was not specified for context "{context}"'
    - 'user was not specified for context "{context}"'
  en:
    title: 'the cluster or user of the context {context} is missing from the kubeconfig'
    why: The context has no cluster or user set, or refers to one that was deleted or renamed.
    fix: Download the kubeconfig again, or correct the context with `kubectl config set-context`.
  zh:
    title: 'kubeconfig 中缺少上下文 {context} 的集群或用户'
    why: 该上下文没有设置集群或用户，或引用的条目已被删除或改名。
    fix: 重新获取 kubeconfig，或用 `kubectl config set-context` 修正上下文。
  next:
    - run: 'kubectl config get-contexts'
      en: the cluster and user of each context
      zh: 各上下文对应的集群和用户
  samples:
    - 'error: user "shop-admin" was not found for context "shop"'

- id: kubeconfig-damaged
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/loader.go
  severity: critical
  site: [kubectl]
  role: cause
  certain: true
  speakers: [node, tool, installer]
  superseded_by: kubectl-no-config
  patterns: 'error loading config file "{file}": {reason...}'
  en:
    title: the kubeconfig {file} cannot be read
    why: 'Loading failed: {reason}. `permission denied` usually means that another user owns the file. A YAML error means that it is malformed, often after copying and pasting.'
    fix: Give the user who runs the command a readable copy, or download the file again.
  zh:
    title: 无法读取 kubeconfig 文件 {file}
    why: '加载失败：{reason}。`permission denied` 通常表示文件属于其他用户。YAML 错误表示文件格式有误，常由复制粘贴造成。'
    fix: 为执行命令的用户提供一份可读的副本，或重新下载该文件。
  next:
    - run: 'kubectl config view'
      en: whether the file now loads
      zh: 现在能否读取
  samples:
    - 'error: error loading config file "/home/jane/.kube/config": yaml: line 12: mapping values are not allowed in this context'

- id: kubeconfig-certificate-file
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/validation.go
  severity: critical
  site: [kubectl]
  role: cause
  speakers: any
  tags: [outage]
  patterns:
    - 'unable to read client-cert {file} for'
    - 'unable to read client-key {file} for'
    - 'unable to read certificate-authority {file} for'
  en:
    title: 'the kubeconfig refers to {file}, which cannot be read'
    why: The file is missing on this machine, or this user has no permission to read it.
    fix: Copy the file too, or embed the certificates by running `kubectl config view --flatten --minify --raw` on a machine where the kubeconfig works. The output contains credentials.
  zh:
    title: '无法读取 kubeconfig 引用的文件 {file}'
    why: 该文件在本机不存在，或当前用户没有读取权限。
    fix: 同时复制该文件，或在可用的机器上执行 `kubectl config view --flatten --minify --raw`，生成内嵌证书的 kubeconfig。输出中包含凭据。
  samples:
    - 'error: unable to read client-cert /home/jane/.minikube/profiles/minikube/client.crt for minikube due to open /home/jane/.minikube/profiles/minikube/client.crt: no such file or directory'

- id: in-cluster-config-missing
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/rest/config.go
  severity: critical
  role: cause
  speakers: any
  patterns: 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined'
  short_why: [1, 2]
  brief: [No in-cluster configuration, 无法加载集群内配置]
  en:
    title: the client cannot load the in-cluster configuration
    why: KUBERNETES_SERVICE_HOST or KUBERNETES_SERVICE_PORT is not set. The kubelet sets both in pods, so the client is probably running outside the cluster.
    fix: Provide a kubeconfig (KUBECONFIG or --kubeconfig), or run the client in a pod.
  zh:
    title: 客户端无法加载集群内配置
    why: 没有设置 KUBERNETES_SERVICE_HOST 或 KUBERNETES_SERVICE_PORT。kubelet 会在 Pod 中设置两者，因此客户端多半运行在集群之外。
    fix: 启动时提供 kubeconfig（KUBECONFIG 或 --kubeconfig），或在集群内运行。
  samples:
    - 'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined'

- id: service-account-token-missing
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/rest/config.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'serviceaccount/token is missing'
    - '/var/run/secrets/kubernetes.io/serviceaccount/{file}: no such file or directory'
    - 'no such file or directory … /var/run/secrets/kubernetes.io/serviceaccount/'
  brief: [No service account token, 没有服务账号令牌]
  en:
    title: no service account token is mounted, so the client cannot authenticate to the API server
    why: automountServiceAccountToken is false on the pod or its service account, or the client is running outside a pod.
    fix: 'Set `automountServiceAccountToken: true` in the pod spec if the application needs API access.'
  zh:
    title: 没有挂载服务账号令牌，客户端无法向 API Server 认证
    why: 该 Pod 或其服务账号关闭了 automountServiceAccountToken，或者程序并不在 Pod 中运行。
    fix: '如果程序需要访问 API，在 Pod 中设置 automountServiceAccountToken: true。'
  next:
    - run: 'kubectl get {object} -o yaml'
      en: whether the token is mounted
      zh: 是否挂载了令牌
  samples:
    - 'open /var/run/secrets/kubernetes.io/serviceaccount/token: no such file or directory'
    - "Error: ENOENT: no such file or directory, open '/var/run/secrets/kubernetes.io/serviceaccount/namespace'"

# What the API server answers.

- id: kube-pod-not-found
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: [tool, installer]
  programs: [kubectl, oc, helm, argocd, kustomize-controller, helm-controller]
  patterns:
    - 'pods "{pod_name}" not found'
    - 'pod "{pod_name}" not found'
  unless: ['UID:']
  en:
    title: 'there is no pod `{pod_name}` in this namespace'
    why: The name is misspelled or is a workload's name, or the pod was deleted or is in another namespace. A Deployment's pods get new names whenever they are replaced.
    fix: List the pods and use a current name, or refer to the workload instead (`deploy/web`). For another namespace, add `-n`.
  zh:
    title: '此命名空间中没有 Pod `{pod_name}`'
    why: 名称写错或误用了工作负载的名称，或者该 Pod 已被删除、位于其他命名空间。Deployment 的 Pod 每次被替换都会换名。
    fix: 列出 Pod 并使用现有名称，或改为指定工作负载（`deploy/web`）。如果位于其他命名空间，加上 `-n`。
  next:
    - run: 'kubectl get pods{all}'
      en: the current pod names
      zh: 现有的 Pod
  variants:
    - when: {contains: [kube-apiserver, kube-scheduler, kube-controller-manager, '"etcd'], facts: ['distribution=k3s|k0s|microk8s']}
      certain: true
      en:
        title: this distribution has no pods for the control plane
        why: Its control plane is built into a service on the server nodes, so kubectl does not list it.
        fix: Read that service's log on a server node with `journalctl`. To check the API server, run `kubectl get --raw '/readyz?verbose'`.
      zh:
        title: 该发行版的控制平面没有 Pod
        why: 它的控制平面内置在服务器节点的系统服务中，因此 kubectl 不会列出。
        fix: 在服务器节点上用 `journalctl` 查看该服务的日志。要检查 API Server，运行 `kubectl get --raw '/readyz?verbose'`。
      next:
        - kubectl get --raw '/readyz?verbose'
    - when: {contains: [kube-apiserver, kube-scheduler, kube-controller-manager, '"etcd'], facts: ['distribution=eks|gke|aks']}
      certain: true
      en:
        title: a managed cluster has no pods for the control plane
        why: The provider runs the control plane outside the cluster, so kubectl does not list it.
        fix: Read its logs in the provider's console. To check the API server, run `kubectl get --raw '/readyz?verbose'`.
      zh:
        title: 托管集群的控制平面没有 Pod
        why: 控制平面由云服务商在集群之外运行，因此 kubectl 不会列出。
        fix: 在云服务商的控制台中查看其日志。要检查 API Server，运行 `kubectl get --raw '/readyz?verbose'`。
      next:
        - kubectl get --raw '/readyz?verbose'
    - when: {contains: ['pods "pod" not', 'pods "pods" not', 'pods "po" not', 'pods "deployment" not', 'pods "deploy" not', 'pods "service" not', 'pods "svc" not', 'pods "statefulset" not', 'pods "sts" not', 'pods "daemonset" not', 'pods "job" not'], facts: ['not typed=get|describe|delete|edit|label|annotate|patch|expose|wait|top|set']}
      certain: true
      en:
        title: 'kubectl read the resource type {pod_name} as a pod name'
        why: 'Commands such as `logs`, `exec` and `port-forward` take the type and the name as one argument.'
        fix: 'Join the type and the name with a slash, and keep the other arguments: `{typed_verb|logs} {pod_name}/{second_operand|NAME}`.'
      zh:
        title: 'kubectl 把资源类型 {pod_name} 当成了 Pod 名称'
        why: '`logs`、`exec` 和 `port-forward` 等命令要求把类型和名称写成一个参数。'
        fix: '用斜杠连接类型和名称，其他参数不变：`{typed_verb|logs} {pod_name}/{second_operand|NAME}`。'
    - when: {contains: [' "-', ' "–', ' "—']}
      en:
        title: 'kubectl read the flag {pod_name} as a name'
        why: 'Usually the flag starts with a typographic dash, copied from a web page or a document. A flag after `--` is also read as a name.'
        fix: 'Retype the flag with plain hyphens (`-` or `--`), before any separate `--`. If this is part of a name, check for an empty variable before the hyphen.'
      zh:
        title: 'kubectl 把参数 {pod_name} 当成了名称'
        why: '通常是该参数以从网页或文档复制来的破折号开头。写在 `--` 之后的参数也会被当作名称。'
        fix: '用半角连字符（`-` 或 `--`）重新输入该参数，并放在单独的 `--` 之前。如果它是名称的一部分，检查连字符前的变量是否为空。'
  samples:
    - 'Error from server (NotFound): pods "web-7d4b9c6f5-x2x4z" not found'

- id: kube-namespace-not-found
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  programs: [kubectl, oc, helm, argocd, kustomize-controller, helm-controller]
  patterns:
    - 'namespaces "{namespace}" not found'
    - 'namespace "{namespace}" not found'
    - 'Namespace "{namespace}" for {what...} is missing'
  en:
    title: the namespace {namespace} does not exist
    why: The name is misspelled, the namespace was never created or has been deleted, or the client is connected to the wrong cluster.
    fix: Create it with `kubectl create namespace NAME`, or correct the name. Helm creates it with `--create-namespace`.
  zh:
    title: 命名空间 {namespace} 不存在
    why: 名称写错、该命名空间从未创建或已被删除，或客户端连接了错误的集群。
    fix: 用 `kubectl create namespace NAME` 创建它，或修正名称；Helm 可加 `--create-namespace`。
  next:
    - run: 'kubectl get namespaces'
      en: the existing namespaces
      zh: 现有的命名空间
  samples:
    - 'Error from server (NotFound): error when creating "web.yaml": namespaces "shop" not found'

- id: namespace-not-named
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/rest/request.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'an empty namespace may not be set'
  en:
    title: the client sent a request with an empty namespace
    why: The client's namespace setting is empty, or the client has a bug.
    fix: Set the namespace (often WATCH_NAMESPACE or metadata.namespace), or update the client.
  zh:
    title: 客户端发出的请求中命名空间为空
    why: 客户端的命名空间设置为空，或客户端有缺陷。
    fix: 设置命名空间（常见的是 WATCH_NAMESPACE 或 metadata.namespace），或升级客户端。
  samples:
    - 'an empty namespace may not be set when a resource name is provided'

- id: kube-object-not-found
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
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
    title: 'the object {found} was not found'
    why: The name is misspelled, or the object was deleted or is in another namespace or cluster. Without `-n`, kubectl searches only the current namespace.
    fix: Check the name and the current context. For a namespaced object, search all namespaces with `-A`, then pass the correct one with `-n`.
  zh:
    title: '找不到对象 {found}'
    why: 名称写错、对象已被删除，或者它在其他命名空间或集群中。不带 -n 时，kubectl 只查询当前命名空间。
    fix: 核对名称和当前上下文。对于命名空间级对象，用 `-A` 在所有命名空间中查找，再用 `-n` 指定正确的命名空间。
  next:
    - run: 'kubectl get {resource} -A'
      en: whether it is in another namespace
      zh: 是否在其他命名空间中
  variants:
    - when: {contains: [' "-', ' "–', ' "—']}
      en:
        title: 'kubectl read the flag {found} as a name'
        why: 'Usually the flag starts with a typographic dash, copied from a web page or a document. A flag after `--` is also read as a name.'
        fix: 'Retype the flag with plain hyphens (`-` or `--`), before any separate `--`. If this is part of a name, check for an empty variable before the hyphen.'
      zh:
        title: 'kubectl 把参数 {found} 当成了名称'
        why: '通常是该参数以从网页或文档复制来的破折号开头。写在 `--` 之后的参数也会被当作名称。'
        fix: '用半角连字符（`-` 或 `--`）重新输入该参数，并放在单独的 `--` 之前。如果它是名称的一部分，检查连字符前的变量是否为空。'
    - when: {contains: ['deployments.apps "deployment" not', 'deployments.apps "deploy" not', 'services "service" not', 'services "svc" not', 'nodes "node" not', 'statefulsets.apps "statefulset" not']}
      en:
        title: 'kubectl read the resource type {found} as a name'
        why: The command names the type twice.
        fix: 'Remove the second `{found}` from the command.'
      zh:
        title: 'kubectl 把资源类型 {found} 当成了名称'
        why: 命令中的资源类型写了两次。
        fix: '从命令中删除第二个 `{found}`。'
    - when: {contains: [replicationcontrollers, deployments], facts: [typed=expose]}
      en:
        title: 'the workload {found} was not found'
        why: 'The name or namespace is wrong, or {found} is only a pod: `kubectl run` has created no Deployment or ReplicationController since 1.18.'
        fix: 'Write `expose pod NAME` if {found} is a pod. Otherwise correct the name, or pass the namespace with `-n`.'
      zh:
        title: '找不到工作负载 {found}'
        why: '名称或命名空间有误，或者 {found} 只是一个 Pod：从 1.18 起，`kubectl run` 不再创建 Deployment 或 ReplicationController。'
        fix: '如果 {found} 是 Pod，写成 `expose pod NAME`。否则请更正名称，或用 `-n` 指定命名空间。'
  samples:
    - 'Error from server (NotFound): deployments.apps "web" not found'

- id: kube-reference-missing
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'secrets "{found}" not found'
    - 'configmaps "{found}" not found'
    - 'serviceaccounts "{found}" not found'
    - 'configmap "{found}" does not exist'
  brief: ['{found} not found', '找不到 {found}']
  en:
    title: 'the Secret, ConfigMap or service account {found} was not found'
    why: The name is misspelled, or the object has not been created yet, was deleted or is in another namespace.
    fix: 'Create {found} in the namespace where it is looked up, usually that of the object that refers to it, or correct the reference.'
  zh:
    title: '找不到名为 {found} 的 Secret、ConfigMap 或服务账号'
    why: 名称写错，或者该对象尚未创建、已被删除或位于其他命名空间。
    fix: '在查找它的命名空间（通常是引用方所在的命名空间）中创建 {found}，或修正引用的名称。'
  next:
    - kubectl get secrets,configmaps,serviceaccounts -A
  variants:
    - when: {contains: ['serviceaccounts "', 'serviceaccounts \"']}
      en:
        title: 'the service account {found} was not found'
        why: The name is misspelled, or the object has not been created yet, was deleted or is in another namespace.
        fix: 'Create {found} in the namespace where it is looked up, usually that of the object that refers to it, or correct the reference.'
      zh:
        title: '找不到服务账号 {found}'
        why: 名称写错，或者该对象尚未创建、已被删除或位于其他命名空间。
        fix: '在查找它的命名空间（通常是引用方所在的命名空间）中创建 {found}，或修正引用的名称。'
      next:
        - kubectl get serviceaccounts -A --field-selector metadata.name={found}
    - when: {contains: ['configmaps "', 'configmaps \"', 'configmap "', 'configmap \"']}
      en:
        title: 'the ConfigMap {found} was not found'
        why: The name is misspelled, or the object has not been created yet, was deleted or is in another namespace.
        fix: 'Create {found} in the namespace where it is looked up, usually that of the object that refers to it, or correct the reference.'
      zh:
        title: '找不到 ConfigMap {found}'
        why: 名称写错，或者该对象尚未创建、已被删除或位于其他命名空间。
        fix: '在查找它的命名空间（通常是引用方所在的命名空间）中创建 {found}，或修正引用的名称。'
      next:
        - kubectl get configmaps -A --field-selector metadata.name={found}
    - when: {contains: ['secrets "', 'secrets \"']}
      en:
        title: 'the Secret {found} was not found'
        why: The name is misspelled, or the object has not been created yet, was deleted or is in another namespace.
        fix: 'Create {found} in the namespace where it is looked up, usually that of the object that refers to it, or correct the reference.'
      zh:
        title: '找不到 Secret {found}'
        why: 名称写错，或者该对象尚未创建、已被删除或位于其他命名空间。
        fix: '在查找它的命名空间（通常是引用方所在的命名空间）中创建 {found}，或修正引用的名称。'
      next:
        - kubectl get secrets -A --field-selector metadata.name={found}
  samples:
    - 'could not resolve Secret chart values reference: secrets "billing-values" not found'

- id: secret-key-missing
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'key "{key}" in secret "{secret}" not found'
    - 'key "{key}" in secret {secret} not found'
    - 'key "{key}" not found in secret "{secret}"'
  en:
    title: the Secret {secret} has no key {key}
    why: The Secret exists, but the referenced key is not in its data.
    fix: 'Add the key {key}, or correct the reference. Keys are case-sensitive.'
  zh:
    title: Secret {secret} 中没有键 {key}
    why: Secret 存在，但其数据中没有被引用的键。
    fix: 补上键 {key}，或修正引用处的键名，注意区分大小写。
  samples:
    - 'key "token" in secret "scrape-auth" not found'

- id: kube-custom-object-missing
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - '{kind}.{group}.{top} "{found}" not found'
  en:
    title: 'the {kind} {found} was not found'
    why: Usually the name is misspelled, or the object has not been created yet, was deleted or is in another namespace. A controller also reports this if its cache lags behind or filters the object out.
    fix: 'Create the {kind}, or correct the reference to it. If it exists, check which namespaces and labels the controller watches.'
  zh:
    title: '找不到名为 {found} 的 {kind}'
    why: 通常是名称写错，或者该对象尚未创建、已被删除或位于其他命名空间。控制器的缓存滞后或过滤掉了该对象时，也会这样报告。
    fix: '创建该 {kind}，或修正引用处的名称。如果它确实存在，请检查控制器监视哪些命名空间和标签。'
  variants:
    - when: {contains: [volumeattachments.storage.k8s.io]}
      certain: true
      en:
        title: 'the VolumeAttachment {found} is missing'
        why: 'The kubelet expects the volume on its node, but the object that records the attachment does not exist. Only the attach-detach controller creates it.'
        fix: 'Check the log of kube-controller-manager for this volume. If the pod belongs to a workload, delete the pod so that the volume is attached again.'
      zh:
        title: '缺少 VolumeAttachment {found}'
        why: 'kubelet 认为该卷已挂接到本节点，但记录挂接状态的对象不存在。它只由 attach-detach 控制器创建。'
        fix: '在 kube-controller-manager 的日志中查找该卷。如果 Pod 属于某个工作负载，删除该 Pod，使卷重新挂接。'
      next:
        - {run: 'kubectl get volumeattachments', en: 'which node each volume is attached to', zh: '每个卷挂接在哪个节点上'}
  samples:
    - 'GitRepository.source.toolkit.fluxcd.io "ops" not found'

- id: kube-node-not-found
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  programs: [kubectl, oc]
  patterns: 'Error from server (NotFound): nodes "{node}" not found'
  en:
    title: the node was not found in the cluster
    why: The name is misspelled, the node was deleted, or its kubelet has not registered under that name.
    fix: Check the name against the node list. If the node is missing, read its kubelet log.
  zh:
    title: 集群中没有该名称的节点
    why: 名称写错、节点已被删除，或其 kubelet 没有以该名称注册。
    fix: 对照节点列表核对名称。如果缺少该节点，查看其 kubelet 日志。
  next:
    - kubectl get nodes -o wide
    - node: journalctl -u kubelet -n 50 --no-pager
      en: node registration errors
      zh: 节点注册错误
  samples:
    - 'Error from server (NotFound): nodes "node-1" not found'

- id: kube-already-exists
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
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
  short_why: [2]
  en:
    title: 'an object named {found} already exists'
    why: '`create` never overwrites an object. The object was created earlier or is still being deleted.'
    fix: Review the existing object, then update it with `kubectl apply` or choose another name.
  zh:
    title: '名为 {found} 的对象已经存在'
    why: '`create` 不会覆盖已有对象。该对象先前已被创建，或仍在删除中。'
    fix: 先查看现有对象，再用 `kubectl apply` 更新它，或换一个名称。
  next:
    - run: 'kubectl get {resource} {found}{in} --show-labels'
      en: the existing object, and whether it has a deletionTimestamp
      zh: 已存在的对象，以及它是否带有 deletionTimestamp
  samples:
    - 'Error from server (AlreadyExists): error when creating "web.yaml": deployments.apps "web" already exists'

- id: kube-conflict-modified
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go
  severity: harmless
  site: [api-server]
  role: noise
  speakers: any
  patterns:
    - 'the object has been modified; please apply your changes to the latest version and try again'
    - 'StorageError: invalid object, Code: 4'
    - 'Precondition failed: UID in precondition'
  unless: ['(Conflict): error when replacing']
  en:
    title: 'an update conflicted with a concurrent change to the object'
    why: The object was modified, deleted or recreated after the client read it. Controllers reload the object and retry.
    fix: Ignore this in a controller's log, unless it keeps repeating for one object; then check for two controllers that overwrite each other. If your own edit failed, get the latest version of the object and make the change again.
  zh:
    title: 更新与该对象的并发修改发生冲突
    why: 客户端读取该对象之后，它被修改、删除或重建了。控制器会重新读取并重试。
    fix: 控制器日志中的这类消息可以忽略；但如果同一对象持续出现，请检查是否有两个控制器在互相覆盖。如果是你自己的修改失败，请获取对象的最新版本后重新修改。
  samples:
    - 'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again'

- id: kubectl-replace-conflict
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/replace/replace.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns:
    - 'Error from server (Conflict): error when replacing'
  en:
    title: 'kubectl replace failed because the object has changed on the server'
    why: 'The manifest''s resourceVersion or uid is out of date, or a concurrent update came first. Your change was not applied.'
    fix: 'Get the latest version of the object, make the change again and retry.'
  zh:
    title: '对象已在服务器上被修改，kubectl replace 失败'
    why: '清单中的 resourceVersion 或 uid 已过时，或有并发更新先一步完成。此次修改未生效。'
    fix: '获取对象的最新版本，重新修改后再试。'
  samples:
    - 'Error from server (Conflict): error when replacing "web.yaml": Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again'

- id: kube-namespace-terminating
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/namespace/lifecycle/admission.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  superseded_by: namespace-terminating-stuck
  patterns:
    - 'because it is being terminated'
    - 'namespace {namespace} is being terminated'
    - 'The system is ensuring all content is removed from this namespace'
    - 'object is being deleted: namespaces "{gone}" already exists'
  brief: [Namespace is being deleted, 命名空间正在删除]
  en:
    title: the namespace is being deleted and accepts no new objects
    why: A namespace stays Terminating until all its objects are deleted. Finalizers can block this.
    fix: Wait for the deletion to finish, then recreate the namespace. If it is stuck, check the conditions in `kubectl describe namespace` for the remaining objects.
  zh:
    title: 命名空间正在删除，不能在其中创建新对象
    why: 其中的对象全部删除之前，命名空间会保持 Terminating。finalizer 可能使其卡住。
    fix: 等待删除完成后重新创建命名空间。如果卡住，从 `kubectl describe namespace` 的状况中查看剩余的对象。
  next:
    - run: 'kubectl get namespaces'
      en: whether the namespace is still Terminating
      zh: 命名空间是否仍处于 Terminating
  samples:
    - 'Error from server (Forbidden): error when creating "web.yaml": pods "web" is forbidden: unable to create new content in namespace shop because it is being terminated'

- id: kube-resource-type-unknown
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go; kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/resource/builder.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns: 'the server doesn''t have a resource type "{type}"'
  en:
    title: 'the resource type {type} was not found in the cluster'
    why: Usually the type is misspelled, or belongs to an add-on whose CustomResourceDefinitions are not installed. Otherwise its API was removed or is disabled, or API discovery failed.
    fix: Look up the correct name with `kubectl api-resources`, or install the add-on.
  zh:
    title: '在集群中找不到资源类型 {type}'
    why: 通常是类型名写错，或它所属附加组件的 CustomResourceDefinition 尚未安装。否则是其 API 已被移除或未启用，或 API 发现失败。
    fix: 用 `kubectl api-resources` 查找正确的名称，或安装该附加组件。
  next:
    - run: 'kubectl api-resources'
      en: which types this cluster has
      zh: 该集群支持的资源类型
  variants:
    - when: {facts: ['typed=describe|delete|edit|rollout|scale|label|annotate|expose']}
      en:
        title: 'the resource type {type} was not found in the cluster'
        why: 'kubectl reads the first argument as a type, so the type is missing, is misspelled, or belongs to an add-on that is not installed.'
        fix: 'If {type} is an object''s name, put its type before it, such as `pod`, `node` or `deployment`. Otherwise look up the type with `kubectl api-resources`, or install the add-on.'
      zh:
        title: '在集群中找不到资源类型 {type}'
        why: 'kubectl 把第一个参数当作类型，因此是漏写了类型、类型拼写有误，或它属于尚未安装的附加组件。'
        fix: '如果 {type} 是对象名称，请在它前面加上类型，例如 `pod`、`node` 或 `deployment`。否则用 `kubectl api-resources` 查找类型，或安装该附加组件。'
  samples:
    - 'error: the server doesn''t have a resource type "ingres"'

- id: kube-removed-apps
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/api/apps/v1beta2/types.go; kubernetes/kubernetes staging/src/k8s.io/api/extensions/v1beta1/types.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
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
    title: the manifest uses a workload API version that was removed in Kubernetes 1.16
    why: apps/v1 replaces extensions/v1beta1, apps/v1beta1 and apps/v1beta2.
    fix: 'Set `apiVersion: apps/v1` and add the required spec.selector. If the manifest comes from a Helm chart, upgrade the chart.'
  zh:
    title: 清单使用的工作负载 API 版本已在 Kubernetes 1.16 中移除
    why: apps/v1 取代了 extensions/v1beta1、apps/v1beta1 和 apps/v1beta2。
    fix: '改为 `apiVersion: apps/v1`，并补上必填的 spec.selector；如果是 Helm chart，请改用新版。'
  samples:
    - 'error: unable to recognize "web.yaml": no matches for kind "Deployment" in version "extensions/v1beta1"'

- id: kube-removed-ingress
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/api/extensions/v1beta1/types.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'no matches for kind "Ingress" in version "extensions/v1beta1"'
    - 'no matches for kind "Ingress" in version "networking.k8s.io/v1beta1"'
    - 'no matches for kind "IngressClass" in version "extensions/v1beta1"'
    - 'no matches for kind "IngressClass" in version "networking.k8s.io/v1beta1"'
  en:
    title: the manifest uses an Ingress API version that was removed in Kubernetes 1.22
    why: The cluster serves only networking.k8s.io/v1, which has a different backend format.
    fix: 'Set `apiVersion: networking.k8s.io/v1`, add pathType, and replace serviceName and servicePort with service.name and service.port.number. If the manifest comes from a Helm chart, upgrade the chart.'
  zh:
    title: 清单使用了 Ingress 的旧 API 版本，它在 Kubernetes 1.22 中已移除
    why: 集群只提供 networking.k8s.io/v1，其后端写法也不同。
    fix: '改为 `apiVersion: networking.k8s.io/v1`，添加 pathType，并把 serviceName、servicePort 改为 service.name、service.port.number；如果是 Helm chart，请改用新版。'
  samples:
    - 'error: resource mapping not found for name: "web" namespace: "shop" from "ingress.yaml": no matches for kind "Ingress" in version "extensions/v1beta1"'

- id: kube-removed-cronjob
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/api/batch/v1beta1/types.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'no matches for kind "CronJob" in version "batch/v1beta1"'
    - 'no matches for kind "CronJob" in version "batch/v2alpha1"'
  en:
    title: the manifest uses a CronJob API version that is no longer served
    why: Since Kubernetes 1.25, CronJob is served only as batch/v1. The fields are the same.
    fix: 'Set `apiVersion: batch/v1`. If the manifest comes from a Helm chart, upgrade the chart.'
  zh:
    title: 清单使用了集群不再提供的 CronJob API 版本
    why: 自 Kubernetes 1.25 起，CronJob 只以 batch/v1 提供。字段不变。
    fix: '改为 `apiVersion: batch/v1`；如果是 Helm chart，请改用新版。'
  samples:
    - 'resource mapping not found for name: "report" namespace: "" from "": no matches for kind "CronJob" in version "batch/v1beta1"'

- id: kube-removed-pdb
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/api/policy/v1beta1/types.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"'
  en:
    title: the manifest uses a PodDisruptionBudget API version that was removed in Kubernetes 1.25
    why: 'policy/v1 replaces it, with one difference: an empty selector matches every pod in the namespace instead of none.'
    fix: 'Set `apiVersion: policy/v1`. If the manifest comes from a Helm chart, upgrade the chart.'
  zh:
    title: 清单使用了 PodDisruptionBudget 的旧 API 版本，它在 Kubernetes 1.25 中已移除
    why: 它由 policy/v1 取代，区别只有一处：空的选择算符匹配命名空间内的所有 Pod，而不是不匹配任何 Pod。
    fix: '改为 `apiVersion: policy/v1`；如果是 Helm chart，请改用新版。'
  samples:
    - 'unable to build kubernetes objects from release manifest: resource mapping not found for name: "web" namespace: "shop" from "": no matches for kind "PodDisruptionBudget" in version "policy/v1beta1"'

- id: kube-removed-psp
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'no matches for kind "PodSecurityPolicy" in version "'
  en:
    title: PodSecurityPolicy was removed in Kubernetes 1.25
    why: It is replaced by Pod Security admission, which is configured with namespace labels.
    fix: Remove the PodSecurityPolicy from the manifest or disable it in the chart's values. To keep restrictions, label the namespace with pod-security.kubernetes.io/enforce; new pods that violate the level are then rejected.
  zh:
    title: PodSecurityPolicy 已在 Kubernetes 1.25 中移除
    why: 它由 Pod 安全准入取代，后者通过命名空间标签配置。
    fix: 从清单中删除 PodSecurityPolicy，或在 chart 的 values 中将其关闭。如需保留限制，为命名空间添加标签 pod-security.kubernetes.io/enforce；此后违反该级别的新 Pod 会被拒绝。
  samples:
    - 'error: resource mapping not found for name: "restricted" namespace: "" from "psp.yaml": no matches for kind "PodSecurityPolicy" in version "policy/v1beta1"'

- id: kube-removed-hpa
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'no matches for kind "HorizontalPodAutoscaler" in version "autoscaling/v2beta1"'
    - 'no matches for kind "HorizontalPodAutoscaler" in version "autoscaling/v2beta2"'
  en:
    title: the manifest uses a removed HorizontalPodAutoscaler API version
    why: autoscaling/v2 replaces v2beta1 (removed in Kubernetes 1.25) and v2beta2 (removed in 1.26).
    fix: 'Set `apiVersion: autoscaling/v2`. When migrating from v2beta1, replace targetAverageUtilization with `target: {type: Utilization, averageUtilization: …}`.'
  zh:
    title: 清单使用了 HorizontalPodAutoscaler 已移除的旧 API 版本
    why: v2beta1 在 Kubernetes 1.25 中移除，v2beta2 在 1.26 中移除；集群提供的是 autoscaling/v2。
    fix: '改为 `apiVersion: autoscaling/v2`。从 v2beta1 迁移时，将 targetAverageUtilization 替换为 `target: {type: Utilization, averageUtilization: …}`。'
  samples:
    - 'no matches for kind "HorizontalPodAutoscaler" in version "autoscaling/v2beta2"'

- id: kube-removed-networkpolicy
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/api/extensions/v1beta1/types.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'no matches for kind "NetworkPolicy" in version "extensions/v1beta1"'
  en:
    title: the manifest uses a NetworkPolicy API version that was removed in Kubernetes 1.16
    why: The cluster only serves networking.k8s.io/v1; the fields are the same.
    fix: 'Set `apiVersion: networking.k8s.io/v1`. If the manifest comes from a Helm chart, upgrade the chart.'
  zh:
    title: 清单使用了 NetworkPolicy 的旧 API 版本，它在 Kubernetes 1.16 中已移除
    why: 集群只提供 networking.k8s.io/v1，字段不变。
    fix: '改为 `apiVersion: networking.k8s.io/v1`；如果是 Helm chart，请改用新版。'
  samples:
    - 'error: unable to recognize "policy.yaml": no matches for kind "NetworkPolicy" in version "extensions/v1beta1"'

- id: kube-removed-beta-api
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/api/rbac/v1beta1/types.go; kubernetes/kubernetes staging/src/k8s.io/api/admissionregistration/v1beta1/types.go
  severity: warning
  site: [api-server]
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
    title: 'the cluster does not serve this beta API version of {kind}'
    why: Usually the beta version was removed and replaced by v1. Newer beta APIs are disabled by default.
    fix: Change apiVersion to the version that the cluster serves, usually v1, and update any changed fields. If the manifest comes from a Helm chart, upgrade the chart.
  zh:
    title: '集群不提供 {kind} 的这个 Beta API 版本'
    why: 通常是该 Beta 版本已被移除并由 v1 取代。较新的 Beta API 则默认不启用。
    fix: 将 apiVersion 改为集群提供的版本（通常是 v1），并调整有变化的字段；如果是 Helm chart，请改用新版。
  next:
    - run: 'kubectl explain {kind}'
      en: the served version and its fields
      zh: 集群提供的版本及其字段
  samples:
    - 'error: unable to recognize "crd.yaml": no matches for kind "CustomResourceDefinition" in version "apiextensions.k8s.io/v1beta1"'

- id: kube-kind-unknown
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/runtime/error.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'isn''t valid for cluster, check the APIVersion and Kind'
    - 'no matches for kind "{kind}" in version "{version}"'
    - 'no matches for kind "{kind}" in group "{version}"'
    - 'no kind "{kind}" is registered for version "{version}"'
    - 'failed to get API group resources: unable to retrieve the complete list of server APIs: {version}: the server could not find the requested resource'
    - 'could not find {version}/{kind} for requested resource'
    - 'API did not recognize GroupVersionKind from manifest'
    - 'resource mapping not found for name'
    - 'ensure CRDs are installed first'
  superseded_by: [kube-removed-apps, kube-removed-ingress, kube-removed-cronjob, kube-removed-pdb, kube-removed-psp, kube-removed-hpa, kube-removed-networkpolicy, kube-removed-beta-api]
  en:
    title: '{kind|a resource kind} in {version|the manifest} is not recognised'
    why: Usually its CustomResourceDefinition (CRD) is not installed, or kind or apiVersion is wrong or no longer served. "no kind is registered" means that the program reading the object does not support that kind or version.
    fix: Install the add-on or its CRDs before this manifest, or correct kind and apiVersion. For "no kind is registered", use a version that the program supports, or upgrade the program.
  zh:
    title: '无法识别 {version|清单} 中的 {kind|资源类型}'
    why: 通常是没有安装其 CustomResourceDefinition（CRD），或 kind、apiVersion 有误或已不再提供。“no kind is registered”表示读取该对象的程序不支持此类型或版本。
    fix: 先安装该附加组件或其 CRD，再应用此清单；或修正 kind 和 apiVersion。如果是“no kind is registered”，请改用该程序支持的版本，或升级该程序。
  next:
    - run: 'kubectl get crd'
      en: which CRDs are installed
      zh: 已安装的 CRD
  variants:
    - when: {contains: [kubeadm.k8s.io]}
      en:
        title: 'this kubeadm does not support {version|the API version of its configuration}'
        why: 'Usually kubeadm is too new for the stored configuration, because a minor version was skipped. kubeadm reads only the recent versions of its configuration API.'
        fix: 'Use the kubeadm of the cluster''s next minor version, and upgrade one minor version at a time. For a configuration file, run `kubeadm config migrate` with an older kubeadm.'
      zh:
        title: '该 kubeadm 不支持 {version|其配置的 API 版本}'
        why: '通常是跳过了次版本，导致 kubeadm 对于已保存的配置来说太新。kubeadm 只能读取最近几个版本的配置 API。'
        fix: '使用集群下一个次版本的 kubeadm，每次只升级一个次版本。如果是配置文件，用较旧的 kubeadm 执行 `kubeadm config migrate`。'
      next:
        - {node: 'kubeadm version', en: 'whether it is more than one minor version ahead of the cluster', zh: '它是否比集群高出一个以上的次版本'}
    - when: {contains: ['for kind "Deployment" in version "v1"', 'for kind "StatefulSet" in version "v1"', 'for kind "DaemonSet" in version "v1"', 'for kind "ReplicaSet" in version "v1"', 'for kind "Job" in version "v1"', 'for kind "CronJob" in version "v1"', 'for kind "Ingress" in version "v1"']}
      certain: true
      en:
        title: '{kind|the kind} is not in the core API v1'
        why: 'The apiVersion in the manifest lacks the API group.'
        fix: 'Set apiVersion to `apps/v1` for a Deployment, StatefulSet, DaemonSet or ReplicaSet, `batch/v1` for a Job or CronJob, and `networking.k8s.io/v1` for an Ingress.'
      zh:
        title: '{kind|该类型} 不属于核心 API v1'
        why: '清单中的 apiVersion 缺少 API 组。'
        fix: 'Deployment、StatefulSet、DaemonSet 和 ReplicaSet 的 apiVersion 应设为 `apps/v1`，Job 和 CronJob 为 `batch/v1`，Ingress 为 `networking.k8s.io/v1`。'
      next:
        - {run: 'kubectl api-resources', en: 'the apiVersion of each kind', zh: '各类型的 apiVersion'}
  samples:
    - 'error: resource mapping not found for name: "web" namespace: "shop" from "monitor.yaml": no matches for kind "ServiceMonitor" in version "monitoring.coreos.com/v1"'
    - 'The Kubernetes API could not find monitoring.coreos.com/ServiceMonitor for requested resource shop/web. Make sure the "ServiceMonitor" CRD is installed on the destination cluster.'

- id: kube-core-kind-unknown
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go
  severity: critical
  site: [api-server]
  role: cause
  speakers: any
  tags: [exact-case]
  patterns:
    - 'no matches for kind "Namespace" in version "v1"'
    - 'no matches for kind "Pod" in version "v1"'
    - 'no matches for kind "Service" in version "v1"'
    - 'no matches for kind "Secret" in version "v1"'
    - 'no matches for kind "ConfigMap" in version "v1"'
  en:
    title: the client cannot find a built-in kind through API discovery
    why: Every cluster serves this kind, so the discovery request probably failed, for example because of a wrong address or invalid credentials.
    fix: Test the client's kubeconfig with `kubectl --kubeconfig FILE api-resources`.
  zh:
    title: 客户端无法通过 API 发现找到内置资源类型
    why: 每个集群都提供该类型，因此多半是发现请求失败，例如地址有误或凭据无效。
    fix: 用 `kubectl --kubeconfig FILE api-resources` 检查该程序使用的 kubeconfig。
  samples:
    - 'cannot get object: no matches for kind "Namespace" in version "v1"'

- id: kube-server-no-resource
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: generic
  speakers: any
  patterns: 'the server could not find the requested resource'
  unless: ['metrics.k8s.io', 'pods/log']
  en:
    title: the API server cannot find the requested resource (404)
    why: Usually a CustomResourceDefinition or aggregated API is missing, or the client uses an API version that the cluster does not serve.
    fix: Install the add-on that provides the resource, and use a client within one minor version of the cluster.
  zh:
    title: API Server 找不到所请求的资源（404）
    why: 通常是缺少某个 CustomResourceDefinition 或聚合 API，或客户端使用了集群不提供的 API 版本。
    fix: 安装提供该资源的附加组件，并使用与集群相差不超过一个次要版本的客户端。
  next:
    - run: 'kubectl version'
      en: the version skew between client and server
      zh: 客户端与服务器的版本差
  samples:
    - 'Error from server (NotFound): the server could not find the requested resource'

- id: kube-metrics-api-missing
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/top/top_pod.go
  severity: warning
  site: [api-server]
  role: cause
  tags: [guesses]
  speakers: any
  superseded_by: [metrics-api-missing-cascade, apiservice-unavailable]
  patterns:
    - 'error: Metrics API not available'
    - 'the server is currently unable to handle the request (get {what}.metrics.k8s.io'
    - 'the server could not find the requested resource (get {what}.metrics.k8s.io'
    - 'the server could not find the requested resource (get services http:heapster:)'
  unless: ['external metric', 'custom metric']
  brief: [Metrics API unavailable, 指标 API 不可用]
  en:
    title: the Metrics API is unavailable, usually because metrics-server is missing, down or unreachable
    why: '`kubectl top` and autoscaling on CPU or memory depend on this API. custom.metrics.k8s.io and external.metrics.k8s.io are served by an adapter instead, such as prometheus-adapter or KEDA.'
    fix: 'Install metrics-server. If it is already installed, check its pod and log: a common cause is that it does not trust the kubelet certificates. For custom or external metrics, check the adapter. For a heapster error, upgrade the client.'
  zh:
    title: Metrics API 不可用，通常是 metrics-server 未安装、未运行或不可达
    why: '`kubectl top` 和基于 CPU、内存的自动扩缩都依赖该 API。custom.metrics.k8s.io 和 external.metrics.k8s.io 则由 prometheus-adapter、KEDA 等适配器提供。'
    fix: 安装 metrics-server；如果已安装，查看其 Pod 和日志，常见原因是它不信任 kubelet 的证书。对于自定义或外部指标，检查适配器。如果错误提到 heapster，升级客户端。
  next:
    - run: 'kubectl get apiservices v1beta1.metrics.k8s.io'
      en: whether the metrics API is available
      zh: 指标 API 是否可用
    - run: 'kubectl get pods -n kube-system -l k8s-app=metrics-server'
      en: whether metrics-server is ready (the Helm chart uses other labels)
      zh: metrics-server 是否就绪（Helm chart 使用的标签不同）
  samples:
    - 'error: Metrics API not available'

- id: kube-metrics-not-yet
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/top/top_pod.go
  severity: warning
  site: [api-server]
  role: state
  speakers: any
  patterns:
    - 'error: metrics not available yet'
    - 'metrics not available for pod'
  short_why: [1, 2]
  en:
    title: metrics-server has no metrics for this pod or node yet
    why: This is normal for a minute or two after the pod or metrics-server starts. After that, the pod is probably not running, or metrics-server cannot scrape the kubelet. `kubectl top node` also prints this if its selector matches no node.
    fix: Wait a minute. If metrics are still missing, search the metrics-server log for "Failed to scrape node".
  zh:
    title: metrics-server 还没有该 Pod 或节点的指标
    why: Pod 或 metrics-server 启动后的一两分钟内属正常。之后则多半是 Pod 没有运行，或 metrics-server 无法从 kubelet 采集。`kubectl top node` 的选择算符没有匹配到节点时，也会输出此消息。
    fix: 等待一分钟。如果仍然没有指标，在 metrics-server 的日志中查找“Failed to scrape node”。
  next:
    - kubectl logs -n kube-system deploy/metrics-server
  samples:
    - 'error: metrics not available yet'

- id: kube-service-unavailable
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: generic
  speakers: any
  superseded_by: [apiservice-unavailable, apiserver-unavailable, metrics-api-missing-cascade]
  patterns:
    - 'Error from server (ServiceUnavailable)'
    - 'the server is currently unable to handle the request'
  unless: ['metrics.k8s.io']
  en:
    title: the requested API is unavailable (503)
    why: Usually the API server is starting or overloaded, or the resource belongs to an aggregated API whose backend is down or unreachable. A proxy in front of the API server can also return 503.
    fix: Retry the request. If the error persists, check for an unavailable APIService.
  zh:
    title: 所请求的 API 不可用（503）
    why: 通常是 API Server 正在启动或负载过高，或者该资源属于某个聚合 API，而其后端已停止或不可达。API Server 前面的代理也可能返回 503。
    fix: 重试；如果依旧如此，查找不可用的 APIService。
  next:
    - run: 'kubectl get apiservices'
      en: which aggregated API is not available
      zh: 哪个聚合 API 不可用
  samples:
    - 'Error from server (ServiceUnavailable): the server is currently unable to handle the request'

- id: kube-discovery-incomplete
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/discovery/discovery_client.go; kubernetes/kubernetes staging/src/k8s.io/client-go/discovery/cached/memory/memcache.go
  severity: warning
  site: [api-server]
  role: wrapper
  speakers: any
  covers: [kube-service-unavailable]
  superseded_by: [apiservice-unavailable, metrics-api-missing-cascade]
  patterns:
    - 'unable to retrieve the complete list of server APIs: {group}:'
    - 'couldn''t get resource list for {group}:'
    - 'failed to discover some groups: {group...}'
  unless:
    - ': Unauthorized'
  en:
    title: 'API discovery failed for {group|an API group}'
    why: The usual cause is an unavailable aggregated API. Other APIs keep working, but namespace deletion can hang.
    fix: Check the pods behind that APIService, and the control plane's access to them. If the add-on was uninstalled, delete its APIService.
  zh:
    title: '{group|某个 API 组} 的 API 发现失败'
    why: 常见原因是某个聚合 API 不可用。其他 API 仍可使用，但删除命名空间可能卡住。
    fix: 检查该 APIService 背后的 Pod，以及控制平面到这些 Pod 的连通性。如果附加组件已卸载，请删除其 APIService。
  next:
    - run: 'kubectl get apiservices'
      en: which APIService is not available
      zh: 哪个 APIService 不可用
  samples:
    - 'couldn''t get resource list for metrics.k8s.io/v1beta1: the server is currently unable to handle the request'

- id: priority-and-fairness-reject
  aliases: kube-too-many-requests
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  signal: priority-and-fairness-reject
  patterns:
    - 'the server has received too many requests and has asked us to try again later'
    - 'Error from server (TooManyRequests)'
  unless: ['disruption budget']
  en:
    title: the API server refused the request for now (429 Too Many Requests)
    why: 'Usually it is throttling: a client sends too many requests, or the API server or etcd cannot keep up. It also returns 429 while its watch cache initializes, and when a PodDisruptionBudget blocks an eviction.'
    fix: Retry. If the error persists, find the busiest client, such as a looping controller or a script with many kubectl calls, and reduce its request rate.
  zh:
    title: API Server 暂时拒绝了请求（429 Too Many Requests）
    why: 通常是限流：某个客户端请求过多，或 API Server、etcd 处理不过来。watch 缓存初始化期间，或 PodDisruptionBudget 阻止驱逐时，也会返回 429。
    fix: 重试。如果持续出现，找出请求最多的客户端（例如陷入循环的控制器、大量调用 kubectl 的脚本）并降低其请求频率。
  next:
    - run: 'kubectl get --raw=/debug/api_priority_and_fairness/dump_priority_levels'
      en: which priority level is full
      zh: 哪个优先级已满
  samples:
    - 'Error from server (TooManyRequests): the server has received too many requests and has asked us to try again later (get pods)'

- id: kube-client-throttling
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/rest/request.go
  severity: info
  site: [kubectl, api-server]
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'Waited for {time} due to client-side throttling, not priority and fairness'
  en:
    title: the client's own rate limiter is delaying its requests
    why: This is common in clusters with many CustomResourceDefinitions. The API server is not throttling the request.
    fix: Ignore this unless the delays matter. If they do, raise the client's QPS and burst settings, or upgrade kubectl.
  zh:
    title: 客户端自身的限速器正在延迟其请求
    why: 常见于 CustomResourceDefinition 很多的集群。API Server 并未对该请求限流。
    fix: 除非延迟造成影响，否则可以忽略。如有影响，调高客户端的 QPS 和 burst，或升级 kubectl。
  samples:
    - 'Waited for 1.195611s due to client-side throttling, not priority and fairness, request: GET:https://10.0.0.10:6443/apis/apps/v1'

- id: kube-client-out-of-time
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/rest/request.go
  severity: warning
  site: [kubectl, api-server]
  role: outcome
  speakers: any
  covers: [time-limit-passed]
  patterns:
    - 'client rate limiter Wait returned an error: {reason...}'
    - 'client rate limiter: context deadline exceeded'
  short_why: [1, 2]
  en:
    title: the operation ran out of time or was cancelled before the client sent its next request
    why: The rate limiter usually only reports the expired deadline. With `helm --wait`, the usual cause is a pod that never became ready. "would exceed context deadline" can also mean that the client's QPS limit is too low.
    fix: Check the resources that the client was waiting for. If they only need more time, raise the timeout, such as Helm's `--timeout`.
  zh:
    title: 客户端发出下一个请求之前，操作已超时或被取消
    why: 限速器通常只是报告时限已到。使用 `helm --wait` 时，多半是有 Pod 一直没有就绪。“would exceed context deadline”也可能表示客户端的 QPS 上限过低。
    fix: 检查客户端所等待的资源。如果只是需要更多时间，调高超时，例如 Helm 的 `--timeout`。
  next:
    - kubectl get pods {all} -o wide
  samples:
    - 'Error: client rate limiter Wait returned an error: context deadline exceeded'
    - 'client rate limiter Wait returned an error: rate: Wait(n=1) would exceed context deadline'

- id: kube-request-too-large
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/rest.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'Request entity too large: limit is {limit}'
    - 'rpc error: code = ResourceExhausted desc = trying to send message larger than max'
    - 'etcdserver: request is too large'
    - 'RequestEntityTooLarge'
  en:
    title: the request exceeds the size limit
    why: By default etcd accepts 1.5 MiB and the API server 3 MiB, usually exceeded by large files in a ConfigMap, Secret or Helm chart. Other gRPC services have their own message limits.
    fix: Split the object, or move large files into the image or a volume. For another gRPC service, send less data or raise its message size limit.
  zh:
    title: 请求超过了大小上限
    why: 默认上限为 etcd 1.5 MiB、API Server 3 MiB，超限通常是因为 ConfigMap、Secret 或 Helm chart 中含有大文件。其他 gRPC 服务有各自的消息大小上限。
    fix: 拆分对象，或把大文件放进镜像或卷。对于其他 gRPC 服务，减少发送的数据，或调高其消息大小上限。
  samples:
    - 'Error from server (RequestEntityTooLarge): error when creating "backup-cm.yaml": Request entity too large: limit is 3145728'

- id: kube-configmap-too-large
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go; kubernetes/kubernetes pkg/apis/core/types.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Too long: must have at most 1048576 bytes'
    - 'Too long: may not be more than 1048576 bytes'
    - 'Too long: must have at most 1048576 characters'
  en:
    title: the ConfigMap or Secret exceeds the 1 MiB limit
    why: The limit applies to all values combined. It also affects Helm, which stores each release in a Secret.
    fix: Split the object, or move large files into the image or a volume. For Helm, exclude unneeded files from the chart with .helmignore.
  zh:
    title: ConfigMap 或 Secret 超过了 1 MiB 的上限
    why: 所有值合并计算。Helm 也受此限制，因为它把每个 release 保存在 Secret 中。
    fix: 拆分对象，或把大文件放进镜像或卷。对 Helm，用 .helmignore 排除不需要的文件。
  samples:
    - 'create: failed to create: Secret "sh.helm.release.v1.shop.v3" is invalid: data: Too long: must have at most 1048576 bytes'

- id: kube-annotation-too-long
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'metadata.annotations: Too long: must have at most 262144 bytes'
    - 'metadata.annotations: Too long: may not be more than 262144 bytes'
    - 'metadata.annotations: Too long: must have at most 262144 characters'
  en:
    title: the object's annotations exceed the 256 KiB limit
    why: Usually the cause is client-side `kubectl apply`, which stores a copy of the object in the last-applied-configuration annotation.
    fix: Use `kubectl apply --server-side`, which stores no copy. In Argo CD, set the sync option ServerSideApply=true.
  zh:
    title: 对象的注解超过了 256 KiB 的上限
    why: 通常是因为客户端 `kubectl apply` 会把对象的副本存入注解 last-applied-configuration。
    fix: 改用 `kubectl apply --server-side`，它不需要副本。Argo CD 可设置同步选项 ServerSideApply=true。
  samples:
    - 'The CustomResourceDefinition "prometheuses.monitoring.coreos.com" is invalid: metadata.annotations: Too long: must have at most 262144 bytes'

- id: kube-timeout-answer
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/finisher/finisher.go
  severity: warning
  site: [api-server]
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
    title: the request timed out on the API server or a proxy in front of it
    why: Usually etcd or an admission webhook is slow, or the request covers too much data. The request may still complete.
    fix: Check whether the change was applied before you retry. Then check etcd and the admission webhooks.
  zh:
    title: 请求在 API Server 或其前面的代理上超时
    why: 通常是 etcd 或准入 Webhook 响应缓慢，或请求涉及的数据过多。该请求仍可能完成。
    fix: 重试之前先确认修改是否已经生效，然后检查 etcd 的健康状况和 Webhook。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether etcd and the API server are healthy
      zh: etcd 和 API Server 是否健康
  samples:
    - 'Error from server (Timeout): the server was unable to return a response in the time allotted, but may still be processing the request (get pods)'

- id: kube-internal-error
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: wrapper
  speakers: any
  covers: [download-refused]
  patterns:
    - 'an error on the server ("{reason...}") has prevented the request from succeeding'
    - 'an error on the server ("") has prevented the request from succeeding'
  unless: ['Request log error', 'failed calling webhook']
  en:
    title: 'the request failed with a server error: {reason|no reason given}'
    why: The error came from the API server, a proxy in front of it, or a backend such as the kubelet (for logs and exec).
    fix: Retry the request. If the error persists, read the kube-apiserver log, or the kubelet log for logs and exec.
  zh:
    title: '请求因服务端错误而失败：{reason|未说明原因}'
    why: 错误来自 API Server、其前面的代理，或 kubelet（对于 logs 和 exec）等后端。
    fix: 重试；如果依旧如此，查看 kube-apiserver 的日志，对 logs 和 exec 则查看 kubelet。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is healthy
      zh: API Server 是否健康
  samples:
    - 'Error from server (InternalError): an error on the server ("Internal Server Error: /apis/apps/v1") has prevented the request from succeeding (get deployments.apps)'

# Admission.

- id: kube-webhook-denied
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/policy/validating/dispatcher.go
  severity: warning
  site: [api-server]
  role: wrapper
  speakers: any
  superseded_by: kyverno-rule-broken
  patterns:
    - 'admission webhook "{webhook}" denied the request: {reason...}'
    - 'admission webhook "{webhook}" denied the request'
    - 'ValidatingAdmissionPolicy ''{webhook}'' with binding … denied request: {reason...}'
  brief: [Denied by admission control, 被准入控制拒绝]
  en:
    title: 'the admission webhook or policy {webhook} denied the request'
    why: 'The reported reason is: {reason|none given}.'
    fix: Change the manifest to comply with the policy, or ask the policy's owner for an exception. If the reason is an internal error, check the webhook's log.
  zh:
    title: '准入 Webhook 或策略 {webhook} 拒绝了请求'
    why: '报告的原因：{reason|未给出}。'
    fix: 修改清单使其符合策略，或向策略的维护者申请例外。如果原因是内部错误，请查看 Webhook 的日志。
  next:
    - run: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations'
      en: which configuration contains the webhook
      zh: 哪个配置包含该 Webhook
  variants:
    - when: {contains: ['ValidatingAdmissionPolicy']}
      brief: [Denied by an admission policy, 被准入策略拒绝]
      en:
        title: 'the ValidatingAdmissionPolicy {webhook} denied the request'
        why: 'The reported reason is: {reason|none given}.'
        fix: 'Change the manifest to comply with the policy, or ask the policy''s owner for an exception.'
      zh:
        title: 'ValidatingAdmissionPolicy {webhook} 拒绝了请求'
        why: '报告的原因：{reason|未给出}。'
        fix: '修改清单使其符合策略，或向策略的维护者申请例外。'
      next:
        - run: 'kubectl get validatingadmissionpolicy {webhook} -o yaml'
          en: 'the rules under spec.validations'
          zh: 'spec.validations 下的规则'
  samples:
    - 'Error from server: error when creating "web.yaml": admission webhook "policy.example.com" denied the request: image must come from registry.example.com'

- id: kube-webhook-no-dry-run
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/errors/statuserror.go
  severity: critical
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'admission webhook "{webhook}" does not support dry run'
    - 'admission webhook "{webhook}" does not support dry'
  en:
    title: 'the admission webhook {webhook} does not support dry runs, so the request was rejected'
    why: Flux and `kubectl diff` rely on server-side dry runs.
    fix: 'Upgrade the add-on that owns the webhook. Its configuration must declare `sideEffects: None` or `NoneOnDryRun`.'
  zh:
    title: '准入 Webhook {webhook} 不支持试运行（dry run），因此请求被拒绝'
    why: Flux 和 `kubectl diff` 依赖服务器端试运行。
    fix: '升级该 Webhook 所属的附加组件；其配置必须声明 `sideEffects: None` 或 `NoneOnDryRun`。'
  next:
    - run: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations -o yaml'
      en: sideEffects of each webhook
      zh: 各 Webhook 的 sideEffects
  samples:
    - 'Error from server (BadRequest): admission webhook "policy.example.com" does not support dry run'
    - 'Deployment/shop/web dry-run failed, error: admission webhook "policy.example.com" does not support dry run'

- id: kube-webhook-x509
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go
  severity: critical
  site: [api-server, service]
  role: cause
  speakers: any
  superseded_by: webhook-ca-mismatch
  event_reasons: [InternalError]
  patterns:
    - 'failed calling webhook "{webhook}": … x509: {reason...}'
    - 'failed to call webhook: … x509: {reason...}'
    - 'conversion webhook for {webhook}, … x509: {reason...}'
  short_why: [2]
  brief: [Webhook certificate not trusted, Webhook 证书不受信任]
  en:
    title: the API server cannot verify a webhook's certificate
    why: 'Verification failed: {reason}. Usually the caBundle is out of date after a reinstall or renewal, or the certificate has expired or lacks the Service''s DNS name.'
    fix: Regenerate the webhook's certificate and caBundle (with cert-manager's cainjector or the add-on's installation job), then restart the webhook's pods.
  zh:
    title: API Server 无法验证某个 Webhook 的证书
    why: '验证失败：{reason}。通常是重装或续期后 caBundle 已过时，或证书已过期、缺少 Service 的 DNS 名称。'
    fix: 重新生成 Webhook 的证书和 caBundle（通过 cert-manager 的 cainjector 或附加组件的安装任务），然后重启 Webhook 的 Pod。
  next:
    - run: 'kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations'
      en: which configuration contains the webhook (a conversion webhook is set in its CRD instead)
      zh: 哪个配置包含该 Webhook（转换 Webhook 则配置在其 CRD 中）
  samples:
    - 'Internal error occurred: failed calling webhook "webhook.cert-manager.io": failed to call webhook: Post "https://cert-manager-webhook.cert-manager.svc:443/validate?timeout=30s": tls: failed to verify certificate: x509: certificate signed by unknown authority'

- id: kube-webhook-not-running
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/util/proxy/proxy.go
  severity: critical
  site: [api-server, service]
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
  brief: [Webhook unreachable, Webhook 不可达]
  en:
    title: 'the API server cannot reach the admission webhook {webhook}'
    why: 'Usually the pods behind {service|its Service} are not ready, or the add-on was uninstalled and left its webhook configuration behind. If they are ready, check the port (connection refused), network and DNS.'
    fix: 'Restore the pods behind {service|the webhook}, or the control plane''s access to them. Delete the webhook configuration only if the add-on was permanently removed.'
  zh:
    title: 'API Server 无法连接准入 Webhook {webhook}'
    why: '通常是 {service|其 Service} 背后的 Pod 未就绪，或卸载附加组件时留下了 Webhook 配置。如果 Pod 已就绪，检查端口（连接被拒绝）、网络和 DNS。'
    fix: '恢复 {service|该 Webhook} 背后的 Pod，或控制平面到这些 Pod 的连通性。只有在附加组件已永久移除时，才删除 Webhook 配置。'
  next:
    - run: 'kubectl get svc,endpointslices,pods -A'
      en: whether the webhook's Service has endpoints, and whether their pods are ready
      zh: Webhook 的 Service 是否有端点，以及这些 Pod 是否就绪
  samples:
    - 'Internal error occurred: failed calling webhook "validate.nginx.ingress.kubernetes.io": failed to call webhook: Post "https://ingress-nginx-controller-admission.ingress-nginx.svc:443/networking/v1/ingresses?timeout=10s": no endpoints available for service "ingress-nginx-controller-admission"'

- id: kube-webhook-no-answer
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go
  severity: critical
  site: [api-server, service]
  role: cause
  speakers: any
  superseded_by: webhook-timeout-slow
  event_reasons: [InternalError]
  patterns:
    - 'failed calling webhook "{webhook}": … context deadline exceeded'
    - 'failed calling webhook "{webhook}": … i/o timeout'
    - 'failed calling webhook "{webhook}": … Client.Timeout exceeded'
    - 'failed calling webhook "{webhook}": … request canceled'
  brief: [Webhook times out, Webhook 超时]
  en:
    title: 'the call to the admission webhook {webhook} timed out or was cancelled'
    why: Usually a firewall between the control plane and the pods blocks the webhook's port, or the webhook is overloaded.
    fix: Allow traffic from the control plane to the webhook's pod port, then check that its pods are running and have enough CPU.
  zh:
    title: '调用准入 Webhook {webhook} 超时或被取消'
    why: 通常是控制平面与 Pod 之间的防火墙拦截了该 Webhook 的端口，或 Webhook 负载过高。
    fix: 允许控制平面访问 Webhook Pod 的端口，再确认这些 Pod 正常运行且 CPU 充足。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether the webhook's pods are running, and on which nodes
      zh: 其 Pod 是否运行及所在节点
  samples:
    - 'Internal error occurred: failed calling webhook "mutate.sidecar.example.com": failed to call webhook: Post "https://injector.mesh.svc:443/inject?timeout=10s": context deadline exceeded'

- id: kube-webhook-failed
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go
  severity: critical
  site: [api-server, service]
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
  short_why: [2]
  brief: [Webhook call fails, Webhook 调用失败]
  en:
    title: 'the API server''s call to a webhook ({webhook|name not given}) failed'
    why: 'The call returned: {reason|an error}. The request fails, unless this is an admission webhook with `failurePolicy: Ignore`. A conversion webhook has no such setting and is identified by the API version that it converts.'
    fix: Check the pods and logs of the add-on that owns the webhook.
  zh:
    title: 'API Server 调用 Webhook（{webhook|未给出名称}）失败'
    why: '调用结果：{reason|错误}。除非这是设置了 `failurePolicy: Ignore` 的准入 Webhook，否则请求会失败。转换 Webhook 没有该设置，消息中以它所转换的 API 版本来标识。'
    fix: 检查该 Webhook 所属附加组件的 Pod 及其日志。
  next:
    - run: 'kubectl get pods -A'
      en: whether the add-on's pods are running
      zh: 附加组件的 Pod 是否运行
  samples:
    - 'Internal error occurred: failed calling webhook "defaults.example.com": expected response.uid="1", got ""'

- id: kube-podsecurity-violation
  source: kubernetes/kubernetes staging/src/k8s.io/pod-security-admission/admission/admission.go
  severity: critical
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  superseded_by: rs-failedcreate
  patterns: 'violates PodSecurity "{level}": {reason...}'
  unless: ['would violate']
  brief: [Violates Pod Security, 违反 Pod 安全标准]
  en:
    title: 'the pod violates the namespace''s Pod Security level {level}'
    why: 'Pod Security admission rejected these settings: {reason}.'
    fix: Change the listed settings, usually in securityContext. If the pod needs these privileges, run it in a separate namespace with a less restrictive level, which weakens isolation from the node.
  zh:
    title: '该 Pod 违反了命名空间的 Pod 安全级别 {level}'
    why: 'Pod 安全准入拒绝了以下设置：{reason}。'
    fix: 修改列出的设置（通常在 securityContext 中）。如果该 Pod 确实需要这些权限，把它放到级别更宽松的独立命名空间，但这会削弱与节点的隔离。
  next:
    - run: 'kubectl get namespaces --show-labels'
      en: the level of each namespace
      zh: 各命名空间的级别
  samples:
    - 'Error from server (Forbidden): pods "web" is forbidden: violates PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false)'

- id: kube-podsecurity-would-violate
  source: kubernetes/kubernetes staging/src/k8s.io/pod-security-admission/admission/admission.go
  severity: harmless
  site: [api-server]
  role: noise
  speakers: any
  patterns:
    - 'would violate PodSecurity "{level}"'
    - 'existing pods in namespace "{namespace}" violate the new PodSecurity enforce level'
  short_why: [1, 2]
  en:
    title: 'the pods would violate the namespace''s Pod Security level'
    why: The object was accepted and running pods are unaffected. If the namespace enforces this level, new pods will be rejected.
    fix: Correct the listed securityContext settings, and check that the workload's pods are being created.
  zh:
    title: 这些 Pod 会违反命名空间的 Pod 安全级别
    why: 对象已被接受，正在运行的 Pod 不受影响。如果命名空间强制执行该级别，新的 Pod 会被拒绝。
    fix: 修正消息中列出的 securityContext 设置，并确认工作负载的 Pod 能够创建。
  samples:
    - 'Warning: would violate PodSecurity "restricted:latest": allowPrivilegeEscalation != false (container "web" must set securityContext.allowPrivilegeEscalation=false)'

# Objects that are not valid.

- id: kube-selector-immutable
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go; kubernetes/kubernetes pkg/apis/apps/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'spec.selector: Invalid value: … field is immutable'
  short_why: []
  en:
    title: the selector of an existing workload cannot be changed
    why: spec.selector is immutable after the workload is created.
    fix: Restore the original selector in the manifest. If you need the new one, delete and recreate the workload, which causes downtime.
  zh:
    title: 不能修改已有工作负载的选择算符
    why: 工作负载创建后，spec.selector 不可更改。
    fix: 在清单中恢复原来的选择算符。如果必须使用新的，则删除并重建该工作负载，这会导致服务中断。
  next:
    - run: 'kubectl get deploy,sts,ds{all} -o wide'
      en: the selectors in use
      zh: 现有的选择算符
  samples:
    - 'The Deployment "web" is invalid: spec.selector: Invalid value: v1.LabelSelector{MatchLabels:map[string]string{"app":"shop"}}: field is immutable'

- id: kube-job-immutable
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go; kubernetes/kubernetes pkg/apis/batch/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Job … spec.template: Invalid value: … field is immutable'
    - 'job … spec.template: Invalid value: … field is immutable'
    - 'jobs.batch … spec.template: Invalid value: … field is immutable'
    - 'Job … spec.selector: Invalid value: … field is immutable'
    - 'job … spec.selector: Invalid value: … field is immutable'
    - 'jobs.batch … spec.selector: Invalid value: … field is immutable'
  en:
    title: the pod template and selector of an existing Job cannot be changed
    why: A new image or command requires a new Job.
    fix: Rename the Job, or delete the finished one first. In Argo CD or Helm, make it a hook that is recreated on each run, or set ttlSecondsAfterFinished.
  zh:
    title: 不能修改已有 Job 的 Pod 模板和选择算符
    why: 更换镜像或命令需要新建 Job。
    fix: 为 Job 换一个名称，或先删除已完成的 Job。在 Argo CD 或 Helm 中，可把它设为每次都重建的钩子，或设置 ttlSecondsAfterFinished。
  next:
    - run: 'kubectl get jobs{all}'
      en: whether the Job has finished
      zh: 是否已经完成
  samples:
    - 'The Job "migrate" is invalid: spec.template: Invalid value: core.PodTemplateSpec{ObjectMeta:v1.ObjectMeta{Name:""}}: field is immutable'

- id: kube-statefulset-immutable
  source: kubernetes/kubernetes pkg/apis/apps/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns: 'updates to statefulset spec for fields other than'
  en:
    title: the update changes an immutable StatefulSet field
    why: Most often volumeClaimTemplates or serviceName was edited.
    fix: Revert the change. If you need it, delete the StatefulSet with `--cascade=orphan`, which keeps its pods and PVCs, and recreate it. Existing PVCs are not updated.
  zh:
    title: 不能修改已有 StatefulSet 的这个字段
    why: 多半是改动了 volumeClaimTemplates 或 serviceName。
    fix: 撤销修改；如果确有需要，用 `--cascade=orphan` 删除 StatefulSet（保留 Pod 和 PVC），再重新创建。已有的 PVC 不会随之更新。
  next:
    - run: 'kubectl get sts{all} -o yaml'
      en: the current values
      zh: 当前的字段
  samples:
    - 'The StatefulSet "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other than ''replicas'', ''ordinals'', ''template'', ''updateStrategy'', ''revisionHistoryLimit'', ''persistentVolumeClaimRetentionPolicy'' and ''minReadySeconds'' are forbidden'

- id: kube-pod-immutable
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'pod updates may not change fields other than'
  en:
    title: the update changes an immutable pod field
    why: Only the image and a few other fields of an existing pod can be changed.
    fix: Edit the owning Deployment, StatefulSet or DaemonSet instead. For a standalone pod or a Job, delete and recreate it.
  zh:
    title: 更新修改了 Pod 的不可变字段
    why: 已创建的 Pod 只有镜像等少数字段可以修改。
    fix: 改为编辑其所属的 Deployment、StatefulSet 或 DaemonSet；独立的 Pod 或 Job 需要删除后重建。
  next:
    - run: 'kubectl get deploy,sts,ds,jobs{all}'
      en: which workload owns the pod
      zh: 该 Pod 属于哪个工作负载
  samples:
    - 'The Pod "web" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`, `spec.initContainers[*].image`, `spec.activeDeadlineSeconds`, `spec.tolerations` (only additions to existing tolerations)'

- id: kube-roleref-immutable
  source: kubernetes/kubernetes pkg/apis/rbac/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'is invalid: roleRef: Invalid value: … cannot change roleRef'
    - 'cannot change roleRef'
  en:
    title: the roleRef of an existing binding cannot be changed
    why: roleRef is immutable in RoleBindings and ClusterRoleBindings.
    fix: Create a second binding with the new role, then delete the old one.
  zh:
    title: 不能更改已有绑定的 roleRef
    why: RoleBinding 和 ClusterRoleBinding 的 roleRef 不可更改。
    fix: 用新角色另建一个绑定，再删除旧的绑定。
  next:
    - run: 'kubectl get rolebindings,clusterrolebindings{all} -o wide'
      en: which role each binding has
      zh: 各绑定引用的角色
  samples:
    - 'The RoleBinding "deployer" is invalid: roleRef: Invalid value: rbac.RoleRef{APIGroup:"rbac.authorization.k8s.io", Kind:"Role", Name:"admin"}: cannot change roleRef'

- id: kube-claim-immutable
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'spec is immutable after creation except resources.requests'
    - 'is immutable after creation except resources.requests for bound claims'
    - 'spec: Forbidden: is immutable after creation'
    - 'spec.persistentvolumesource: Forbidden: spec.persistentvolumesource is immutable after creation'
  en:
    title: the update changes an immutable field of a PVC or PersistentVolume
    why: A PVC's StorageClass and access modes, and a PersistentVolume's source, are fixed. Only a bound PVC can be resized.
    fix: Revert the change. If only the size changed, wait until the PVC is bound. To switch StorageClass, create a new PVC and copy the data before you delete the old one.
  zh:
    title: 更新修改了 PVC 或 PersistentVolume 的不可变字段
    why: PVC 的 StorageClass 和访问模式，以及 PersistentVolume 的卷源都不可更改。只有已绑定的 PVC 才能扩容。
    fix: 撤销修改；如果只改了容量，请等 PVC 绑定后再改。如需更换 StorageClass，新建 PVC 并复制数据，确认后再删除旧的 PVC。
  next:
    - run: 'kubectl get pvc,pv{all}'
      en: the current StorageClass, size and volume
      zh: 当前的 StorageClass、容量和卷
  samples:
    - 'The PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims'

- id: kube-claim-shrink
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'spec.resources.requests.storage: Forbidden: field can not be less than'
  en:
    title: a PVC cannot be shrunk
    why: Kubernetes can only expand volumes, and the manifest reduces the PVC's storage request.
    fix: Set the request back to its current value. To use a smaller volume, create a new PVC and copy the data.
  zh:
    title: PVC 的容量不能缩小
    why: Kubernetes 只能为卷扩容，而清单调低了该 PVC 的存储请求。
    fix: 将请求的容量恢复为当前值。如需更小的卷，请新建 PVC 并复制数据。
  next:
    - run: 'kubectl get pvc{all} -o custom-columns=NAME:.metadata.name,REQUEST:.spec.resources.requests.storage,CAPACITY:.status.capacity.storage'
      en: the current request and capacity
      zh: 当前的请求量和容量
  samples:
    - 'The PersistentVolumeClaim "data" is invalid: spec.resources.requests.storage: Forbidden: field can not be less than previous value'

- id: kube-service-ip-immutable
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'spec.clusterIP: Invalid value: … field is immutable'
    - 'primary clusterIP can not be unset'
    - 'spec.clusterIPs[0]: Invalid value: … may not change once set'
  en:
    title: the cluster IP of an existing Service cannot be changed or removed
    why: The update sets clusterIP to a different or empty value.
    fix: Omit clusterIP and use `kubectl apply`, or set it to the current address. To change the address, delete and recreate the Service, which interrupts its traffic.
  zh:
    title: 不能更改或清除已有 Service 的集群 IP
    why: 此次更新把 clusterIP 设为了不同的值或空值。
    fix: 去掉 clusterIP 并使用 `kubectl apply`，或写入现有地址。如需更换地址，要删除并重建 Service，这会中断其流量。
  next:
    - run: 'kubectl get svc{all}'
      en: the current cluster IP
      zh: 现有地址
  samples:
    - 'The Service "web" is invalid: spec.clusterIPs[0]: Invalid value: []string(nil): primary clusterIP can not be unset'

- id: kube-field-immutable
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - '{field}: Invalid value: … field is immutable'
    - '{field}: Forbidden: field is immutable'
  short_why: []
  en:
    title: 'the field {field} is immutable'
    why: 'The field cannot be changed once it is set. In a ConfigMap or Secret, data is immutable only with `immutable: true`.'
    fix: Revert the change, or delete and recreate the object if that causes no data loss or downtime.
  zh:
    title: '字段 {field} 不可更改'
    why: '该字段一经设置便不能更改。ConfigMap 或 Secret 的数据只有在设置了 `immutable: true` 时才不可更改。'
    fix: 撤销修改；或者在不会丢失数据或中断服务的前提下删除并重建该对象。
  samples:
    - 'The StorageClass "fast" is invalid: parameters: Forbidden: field is immutable'

- id: kube-selector-labels
  source: kubernetes/kubernetes pkg/apis/apps/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - '`selector` does not match template `labels`'
    - 'selector does not match template labels'
  en:
    title: the workload's selector does not match its pod template labels
    why: Every label in spec.selector.matchLabels must also be in spec.template.metadata.labels.
    fix: Add the selector's labels to the pod template.
  zh:
    title: 工作负载的选择算符与其 Pod 模板的标签不一致
    why: spec.selector.matchLabels 中的标签必须都出现在 spec.template.metadata.labels 中。
    fix: 把选择算符中的标签加入 Pod 模板。
  samples:
    - 'The Deployment "web" is invalid: spec.template.metadata.labels: Invalid value: {"app":"shop-web"}: `selector` does not match template `labels`'

- id: kube-name-invalid
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/validate/content/dns.go; kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/validation.go
  severity: warning
  site: [api-server]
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
    title: 'the name {bad|of an object} in {field|the manifest} is invalid'
    why: Names may contain lowercase letters, digits and `-` (subdomain names also `.`), and must start and end with a letter or digit. A DNS-1035 label must start with a letter.
    fix: 'Correct {field|the name}: use lowercase letters and replace `_` with `-`. If it is empty or ends with `-`, check for an unset template variable.'
  zh:
    title: '{field|清单} 中的名称无效：{bad|不符合命名规则}'
    why: 名称可包含小写字母、数字和 `-`（子域名还可包含 `.`），并以字母或数字开头和结尾。DNS-1035 标签必须以字母开头。
    fix: '修正 {field|该名称}：使用小写字母，并用 `-` 代替 `_`。如果名称为空或以 `-` 结尾，检查是否有模板变量没有赋值。'
  samples:
    - 'The Deployment "Web_App" is invalid: metadata.name: Invalid value: "Web_App": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, ''-'' or ''.'', and must start and end with an alphanumeric character'

- id: kube-generate-name
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: cannot use generate name with apply
  en:
    title: '`kubectl apply` does not support generateName'
    why: '`apply` identifies objects by name, but generateName produces a new name each time.'
    fix: Use `kubectl create -f` for this file, or give the object a fixed name.
  zh:
    title: '`kubectl apply` 不支持使用 generateName 的清单'
    why: 它按名称查找对象，而 generateName 每次都会生成新名称。
    fix: 对该文件使用 `kubectl create -f`，或为对象指定固定名称。
  samples:
    - 'error: from job-: cannot use generate name with apply'

- id: kube-label-invalid
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/validate/content/kube.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - '{field}: Invalid value: "{bad...}": a valid label must be an empty string or consist of'
    - '{field}: Invalid value: "{bad...}": must be no more than 63 characters'
    - '{field}: Invalid value: "{bad...}": must be no more than 63 bytes'
  en:
    title: 'the value "{bad}" in {field} is too long or has an invalid format'
    why: Label values and many names are limited to 63 characters. A label value may contain letters, digits, `-`, `_` and `.`, and must start and end with a letter or digit.
    fix: Shorten the value, or correct its characters, including the first and last. Put free-form text in an annotation.
  zh:
    title: '{field} 中的值“{bad}”过长或格式无效'
    why: 标签值和许多名称最多 63 个字符。标签值只能包含字母、数字、`-`、`_` 和 `.`，并以字母或数字开头和结尾。
    fix: 缩短该值，或修正其中的字符（包括首尾字符）；任意文本应写入注解。
  samples:
    - 'The Deployment "web" is invalid: metadata.labels: Invalid value: "1.4.2+build7": a valid label must be an empty string or consist of alphanumeric characters, ''-'', ''_'' or ''.'''

- id: kube-volume-mount-unknown
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'volumeMounts[{index}].name: Not found: "{volume}"'
  en:
    title: 'the container mounts a volume {volume} that is missing from the pod or invalid'
    why: Each name in volumeMounts must match an entry in the pod's volumes. An invalid volume definition also causes this error.
    fix: Add the volume to spec.volumes, or correct the name. If the volume is already there, fix the error reported for it.
  zh:
    title: '容器挂载了卷 {volume}，但 Pod 中没有定义它，或其定义无效'
    why: volumeMounts 中的每个名称都需要在 Pod 的 volumes 中有同名条目。卷的定义无效时也会出现此错误。
    fix: 在 spec.volumes 中添加该卷，或修正名称。如果该卷已存在，修复针对它报告的错误。
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].volumeMounts[0].name: Not found: "config"'

- id: kube-mount-path-twice
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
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
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns: 'must be less than or equal to {resource} limit'
  brief: [Request exceeds the limit, 请求超过上限]
  en:
    title: 'the container''s {resource} request exceeds its limit'
    why: Often only one of the two was changed, or a LimitRange sets the other.
    fix: Raise the limit or lower the request.
  zh:
    title: 容器请求的 {resource} 超过了它自身的限制
    why: 多半只改了其中之一，或另一个由 LimitRange 设定。
    fix: 调高限制或降低请求。
  next:
    - run: 'kubectl get limitrange{all} -o yaml'
      en: the default limits
      zh: 默认的限制
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1'

- id: kube-quantity-invalid
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/resource/quantity.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'quantities must match the regular expression'
    - 'unable to parse quantity''s suffix'
  en:
    title: a CPU, memory or storage quantity has an invalid format
    why: Usually the quantity has an unknown unit such as `MB`, a comma, or a space before the unit.
    fix: Correct the quantity, usually under `resources`. Write memory and storage like `256Mi` or `2Gi`, and CPU like `500m` or `0.5`.
  zh:
    title: CPU、内存或存储的数量写法有误
    why: 通常是数量中有 `MB` 等无效单位、逗号，或单位前有空格。
    fix: 修正该数量，它通常位于 `resources` 下。内存和存储的写法如 `256Mi`、`2Gi`，CPU 如 `500m`、`0.5`。
  samples:
    - 'quantities must match the regular expression ''^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'''

- id: kube-nodeport-taken
  source: kubernetes/kubernetes pkg/registry/core/service/portallocator/allocator.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns: 'nodePort: Invalid value: {port}: provided port is already allocated'
  short_why: [2]
  en:
    title: 'the node port {port} is already allocated'
    why: A NodePort belongs to one Service in the whole cluster. Usually another Service has it, or one that had it was only just deleted.
    fix: Choose another port, or omit nodePort to have one allocated automatically.
  zh:
    title: '节点端口 {port} 已被分配'
    why: 一个 NodePort 在整个集群中只能属于一个 Service。通常是其他 Service 占用了它，或占用它的 Service 刚被删除。
    fix: 换一个端口，或去掉 nodePort，由集群自动分配。
  next:
    - run: 'kubectl get svc -A'
      en: which Service has the port
      zh: 哪个 Service 占用了该端口
  samples:
    - 'The Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 30080: provided port is already allocated'

- id: kube-nodeport-range
  source: kubernetes/kubernetes pkg/registry/core/service/portallocator/allocator.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'nodePort: Invalid value: {port}: provided port is not in the valid range'
  en:
    title: '{port} is outside the NodePort range'
    why: The default range is 30000–32767, set by the API server's --service-node-port-range.
    fix: Choose a port in the range (30000–32767 by default), or omit nodePort. To serve on 80 or 443, use an Ingress or a LoadBalancer Service.
  zh:
    title: '{port} 不在节点端口的范围内'
    why: 默认范围是 30000–32767，由 API Server 的 --service-node-port-range 设定。
    fix: 选择该范围（默认为 30000–32767）内的端口，或省略 nodePort。如需 80 和 443 端口，请使用 Ingress 或 LoadBalancer 类型的 Service。
  samples:
    - 'The Service "web" is invalid: spec.ports[0].nodePort: Invalid value: 8080: provided port is not in the valid range. The range of valid ports is 30000-32767'

- id: kube-cluster-ip-taken
  source: kubernetes/kubernetes pkg/registry/core/service/storage/alloc.go; kubernetes/kubernetes pkg/registry/core/service/ipallocator/interfaces.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'failed to allocate IP {ip}: provided IP is already allocated'
    - 'failed to allocate IP {ip}: the provided IP is not in the valid range'
    - 'failed to allocate IP {ip}: provided IP is not in the valid range'
  en:
    title: 'the cluster IP {ip} is already allocated or outside the Service CIDR'
    why: The manifest sets a fixed clusterIP, often copied from another cluster.
    fix: Remove clusterIP and clusterIPs from the manifest to have an address allocated automatically. If clients rely on the fixed address, as with cluster DNS, check the Service CIDR and which Service holds the address instead.
  zh:
    title: '集群 IP {ip} 已被分配或不在 Service CIDR 内'
    why: 清单指定了固定的 clusterIP，多半是从其他集群复制而来。
    fix: 从清单中去掉 clusterIP 和 clusterIPs，由集群自动分配。如果客户端依赖该固定地址（例如集群 DNS），则应检查 Service CIDR 以及哪个 Service 占用了该地址。
  next:
    - run: 'kubectl get svc -A'
      en: which Service has the address
      zh: 哪个 Service 使用了该地址
  samples:
    - 'The Service "dns" is invalid: spec.clusterIPs: Invalid value: []string{"10.96.0.10"}: failed to allocate IP 10.96.0.10: provided IP is already allocated'

- id: kube-resource-version-missing
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns: 'metadata.resourceVersion: Invalid value: 0x0: must be specified for an update'
  short_why: [2]
  en:
    title: the update is missing metadata.resourceVersion
    why: This resource requires a resourceVersion on update. Either the client did not read the object first, or `kubectl apply` removed the field because last-applied-configuration contains it.
    fix: Get the current object and update that copy. If `kubectl apply` fails, remove resourceVersion with `kubectl apply edit-last-applied`.
  zh:
    title: 更新请求缺少 metadata.resourceVersion
    why: 更新该资源时必须带有 resourceVersion。可能是客户端没有先读取对象，或 last-applied-configuration 中含有该字段，导致 `kubectl apply` 将其删除。
    fix: 读取当前对象后再修改。如果是 `kubectl apply` 失败，用 `kubectl apply edit-last-applied` 删除其中的 resourceVersion。
  samples:
    - 'ingresses.networking.k8s.io "web" is invalid: metadata.resourceVersion: Invalid value: 0x0: must be specified for an update'

- id: kube-unsupported-value
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: '{field}: Unsupported value: "{bad...}": supported values: {good...}'
  en:
    title: '{field} does not support the value "{bad}"'
    why: 'The supported values are {good}. They are case-sensitive.'
    fix: 'Set {field} to a supported value: {good}.'
  zh:
    title: '{field} 不支持值“{bad}”'
    why: 允许的值为 {good}。区分大小写。
    fix: '将 {field} 设为受支持的值：{good}。'
  samples:
    - 'The Job "migrate" is invalid: spec.template.spec.restartPolicy: Unsupported value: "Always": supported values: "OnFailure", "Never"'

- id: kube-duplicate-value
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns: '{field}: Duplicate value: {twice...}'
  short_why: [2]
  en:
    title: '{field} has a duplicate value'
    why: The value must be unique. Often a template or overlay adds it a second time.
    fix: Remove or rename the duplicate entry.
  zh:
    title: '{field} 中有重复的条目'
    why: 该值必须唯一。多半是模板或 overlay 又添加了一次。
    fix: 删除或重命名重复的条目。
  samples:
    - 'The Service "web" is invalid: spec.ports[1].name: Duplicate value: "http"'

- id: kube-required-value
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - '{field}: Required value: {hint...}'
    - '{field}: Required value'
    - '{field}: Required value, <nil>: Invalid value'
  short_why: [2]
  en:
    title: '{field} is missing, empty or incomplete'
    why: The field, or one of its subfields, is required. In a templated manifest, the cause is often an unset variable.
    fix: 'Set {field} in the manifest.'
  zh:
    title: '{field} 缺失、为空或不完整'
    why: 该字段或它的某个子字段为必填项。使用模板时，多半是某个变量没有赋值。
    fix: 填写 {field}。
  variants:
    - when: {contains: ['restartPolicy: Required value: valid values']}
      certain: true
      en:
        title: 'the Job''s pod template has no valid restartPolicy'
        why: 'A Job does not allow the default policy, Always.'
        fix: 'Set `restartPolicy: Never` or `restartPolicy: OnFailure` at the same level as `containers`.'
      zh:
        title: 'Job 的 Pod 模板没有有效的 restartPolicy'
        why: 'Job 不允许使用默认策略 Always。'
        fix: '在与 `containers` 同级的位置设置 `restartPolicy: Never` 或 `restartPolicy: OnFailure`。'
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].image: Required value'

- id: kube-invalid-value
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'is invalid: {field}: Invalid value: {bad...}'
    - '{field}: Invalid value: {bad...}'
  en:
    title: '{field} has an invalid value'
    why: 'Validation failed: {bad}.'
    fix: 'Correct {field}. `kubectl explain` describes the field.'
  zh:
    title: '{field} 的值不合法'
    why: '校验失败：{bad}。'
    fix: '修正 {field}。`kubectl explain` 可查看该字段的说明。'
  variants:
    - when: {contains: ['discovery without caCertHashes']}
      en:
        title: 'the join command has no CA hash'
        why: '`--discovery-token-ca-cert-hash` is missing, often because only the first line of the command was copied.'
        fix: 'Add the hash instead of skipping the verification. On a control-plane node, print a complete command with `kubeadm token create --print-join-command`.'
      zh:
        title: '加入命令中没有 CA 哈希'
        why: '缺少 `--discovery-token-ca-cert-hash`，常见原因是只复制了命令的第一行。'
        fix: '请补上哈希，而不是跳过校验。在控制平面节点上，可用 `kubeadm token create --print-join-command` 生成完整的命令。'
    - when: {contains: ['couldn''t parse subnet']}
      certain: true
      en:
        title: '{field} is not a valid CIDR range'
        why: 'The range lacks a prefix length or has a malformed address.'
        fix: 'Write the range with its prefix length, as in `10.244.0.0/16`, in the kubeadm flag or configuration file.'
      zh:
        title: '{field} 不是有效的 CIDR 网段'
        why: '该网段缺少前缀长度，或地址格式有误。'
        fix: '在 kubeadm 的参数或配置文件中写出带前缀长度的网段，例如 `10.244.0.0/16`。'
  samples:
    - 'The Deployment "web" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0'
    - '* spec.ports[0].port: Invalid value: 0: must be between 1 and 65535, inclusive'

- id: kube-crd-schema
  source: kubernetes/kubernetes staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'openAPIV3Schema … Invalid value: {reason...}'
    - 'openAPIV3Schema … Required value: {reason...}'
    - 'openAPIV3Schema … Forbidden: {reason...}'
  en:
    title: 'the CustomResourceDefinition''s schema is invalid: {reason}'
    why: CRD schemas are usually generated, and output from an older generator can fail newer validation rules.
    fix: Upgrade the add-on. If the CRD is your own, correct the schema at the reported path, or regenerate it with current versions of controller-gen and k8s.io/api.
  zh:
    title: CustomResourceDefinition 的模式（schema）无效：{reason}
    why: CRD 的模式通常由工具生成，旧版生成器的输出可能无法通过较新的校验规则。
    fix: 升级该附加组件。如果是自己的 CRD，修正所报告路径处的模式，或用新版 controller-gen 和 k8s.io/api 重新生成。
  samples:
    - '* spec.validation.openAPIV3Schema.properties[spec].properties[claims].items.x-kubernetes-map-type: Invalid value: "null": must be atomic as item of a list with x-kubernetes-list-type=set'

- id: kube-owner-incomplete
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/validation/objectmeta.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'metadata.ownerReferences … must not be empty'
  en:
    title: an owner reference is missing its apiVersion, kind, name or uid
    why: All four fields are required, and the client that created the object left one empty.
    fix: Remove metadata.ownerReferences if the manifest was copied. Otherwise update the controller that creates the object.
  zh:
    title: 对象的属主引用缺少 apiVersion、kind、name 或 uid
    why: 这四个字段都是必填项，而创建该对象的客户端遗漏了其中之一。
    fix: 如果清单是复制来的，删除 metadata.ownerReferences；否则升级创建该对象的控制器。
  samples:
    - 'Job.batch "report-1" is invalid: metadata.ownerReferences.apiVersion: Invalid value: "": version must not be empty'
    - 'Pod "web" is invalid: metadata.ownerReferences[0].uid: Required value: must not be empty'

- id: crd-version-still-stored
  source: kubernetes/kubernetes staging/src/k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation/validation.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'CustomResourceDefinition … "{definition}" is invalid: status.storedVersions … Invalid value: "{version}": must appear in spec.versions'
    - 'CustomResourceDefinition … "{definition}" is invalid: status.storedVersions … Invalid value: "{version}": missing from spec.versions'
  short_why: [2]
  en:
    title: 'the new CRD {definition} drops {version}, which is still listed in status.storedVersions'
    why: Objects may still be stored in that version. Usually an upgrade skipped a storage migration, or this is a downgrade.
    fix: 'Install a release that serves both versions, migrate the stored objects, then remove {version} from status.storedVersions. Do not delete the CRD: that deletes all its objects.'
  zh:
    title: '新的 CRD {definition} 去掉了 {version}，但它仍列在 status.storedVersions 中'
    why: 可能仍有对象以该版本存储。通常是升级时跳过了存储迁移，或这是一次降级。
    fix: '先安装同时提供两个版本的发行版并迁移已存储的对象，再从 status.storedVersions 中移除 {version}。不要删除 CRD，否则其所有对象会一并删除。'
  next:
    - run: 'kubectl get crd {definition} -o jsonpath=''{.status.storedVersions} {.spec.versions[*].name}'''
      en: the stored versions and the defined versions
      zh: 对象的存储版本和已定义的版本
  samples:
    - 'CustomResourceDefinition.apiextensions.k8s.io "widgets.example.com" is invalid: status.storedVersions[0]: Invalid value: "v1beta1": must appear in spec.versions'
    - 'CustomResourceDefinition.apiextensions.k8s.io "widgets.example.com" is invalid: status.storedVersions[0]: Invalid value: "v1beta1": missing from spec.versions; v1beta1 was previously a storage version'

- id: kube-invalid-forbidden
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/field/errors.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'is invalid: {field}: Forbidden: {reason...}'
    - '* {field}: Forbidden: {reason...}'
  en:
    title: 'this setting of {field} is forbidden'
    why: 'Validation failed: {reason}.'
    fix: Remove or change {field} in the manifest.
  zh:
    title: '{field} 不能这样设置'
    why: '校验失败：{reason}。'
    fix: 在清单中去掉或修改 {field}。
  variants:
    - when: {contains: ['nodePort: Forbidden: may not be used when']}
      certain: true
      en:
        title: 'a ClusterIP Service cannot have a nodePort'
        why: 'The Service sets a nodePort, but its type is ClusterIP, which is the default.'
        fix: 'Set `type: NodePort` to expose the Service on the nodes, or remove nodePort.'
      zh:
        title: 'ClusterIP 类型的 Service 不能设置 nodePort'
        why: '该 Service 设置了 nodePort，但其类型是默认的 ClusterIP。'
        fix: '如需在节点上暴露该 Service，设置 `type: NodePort`；否则去掉 nodePort。'
  samples:
    - 'The Pod "web" is invalid: spec.hostNetwork: Forbidden: may not be set when hostUsers is false'

# Manifests that cannot be read.

- id: manifest-unknown-field
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/runtime/error.go; kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'unknown field "{field}" in io.k8s.{type}'
    - 'strict decoding error: unknown field "{field}"'
    - 'error validating data: … unknown field "{field}"'
    - 'Warning: unknown field "{field}"'
  en:
    title: 'the manifest has an unknown field {field}'
    why: The field is misspelled, is at the wrong indentation level, or belongs to a different API or CRD version. If this is only a warning, the object was accepted without the field.
    fix: 'Check the spelling and nesting with `kubectl explain`. Do not disable validation: the field would be silently dropped.'
  zh:
    title: '清单中有未知字段 {field}'
    why: 字段拼写错误、缩进层级有误，或属于其他 API 或 CRD 版本。如果只是警告，则对象已被接受，但不含该字段。
    fix: 用 `kubectl explain` 核对拼写和层级。不要关闭校验，否则该字段会被静默丢弃。
  variants:
    - when: {contains: ['Deployment: strict decoding error: unknown field "spec.selector.', 'Set: strict decoding error: unknown field "spec.selector.'], facts: ['not says=spec.selector.match|spec.selector.template|spec.selector.replicas|spec.selector.strategy|spec.selector.spec|spec.selector.servicename']}
      certain: true
      en:
        title: 'the manifest has an unknown field {field}'
        why: 'A workload''s selector accepts only `matchLabels` and `matchExpressions`.'
        fix: 'Indent the labels under spec.selector.matchLabels, and move any other field out of the selector.'
      zh:
        title: '清单中有未知字段 {field}'
        why: '工作负载的选择算符只接受 `matchLabels` 和 `matchExpressions`。'
        fix: '把标签缩进到 spec.selector.matchLabels 之下，并把其他字段移出选择算符。'
  samples:
    - 'error: error validating "web.yaml": error validating data: ValidationError(Deployment.spec): unknown field "replica" in io.k8s.api.apps.v1.DeploymentSpec'
    - 'Error from server (BadRequest): error when creating "web.yaml": Deployment in version "v1" cannot be handled as a Deployment: strict decoding error: unknown field "spec.replica"'

- id: manifest-required-field
  source: kubernetes/kube-openapi pkg/util/proto/validation/errors.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: [controller, tool, installer]
  patterns:
    - 'missing required field "{field}" in'
    - 'missing required field "{field}"'
  en:
    title: 'the manifest is missing the required field {field}'
    why: The field is absent or at the wrong indentation level.
    fix: 'Add {field} at the path shown in the message, or correct its indentation.'
  zh:
    title: 清单缺少必填字段 {field}
    why: 该字段不存在，或缩进层级有误。
    fix: 在消息所指的位置添加 {field}，或修正缩进。
  samples:
    - 'error: error validating "deploy.yaml": error validating data: ValidationError(Deployment.spec): missing required field "selector" in io.k8s.api.apps.v1.DeploymentSpec; if you choose to ignore these errors, turn validation off with --validate=false'

- id: manifest-string-expected
  source: kubernetes/kube-openapi pkg/util/proto/validation/errors.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot be handled as a … ReadString: expects " or n, but found'
    - 'json: cannot unmarshal number into Go struct field {field} of type string'
    - 'json: cannot unmarshal bool into Go struct field {field} of type string'
    - 'cannot unmarshal number into Go {field} of type string'
    - 'invalid type for {field}: got "integer", expected "string"'
    - 'invalid type for {field}: got "boolean", expected "string"'
    - 'cannot convert int64 to string'
    - 'cannot convert bool to string'
  en:
    title: '{field|a field} must be a string, but its value is a number or boolean'
    why: Without quotes, YAML parses 8080 as a number, and true, yes or on as a boolean.
    fix: Quote the value in the manifest or other input, for example "8080" or "true".
  zh:
    title: '{field|某个字段} 必须是字符串，实际却是数字或布尔值'
    why: 不加引号时，YAML 会把 8080 解析为数字，把 true、yes、on 解析为布尔值。
    fix: 在清单或其他输入中为该值加上引号，例如 "8080" 或 "true"。
  variants:
    - when: {contains: ['but found {', 'but found [']}
      en:
        title: 'a field must be a string, but its value is a map or list'
        why: 'YAML parses an indented block, or a value in braces or brackets, as a map or list.'
        fix: 'Correct the indentation, or quote the value. In a Service''s selector, remove `matchLabels`. For the contents of a file, write `|` after the key and indent the lines below it.'
      zh:
        title: '某个字段必须是字符串，实际却是映射或列表'
        why: 'YAML 会把缩进的块以及花括号、方括号中的值解析为映射或列表。'
        fix: '修正缩进，或为该值加上引号。在 Service 的选择算符中，去掉 `matchLabels`。如果是文件内容，在键后写 `|`，并缩进其下各行。'
  samples:
    - 'Error from server (BadRequest): error when creating "web.yaml": Deployment in version "v1" cannot be handled as a Deployment: json: cannot unmarshal number into Go struct field EnvVar.spec.template.spec.containers.env.value of type string'
    - 'UPGRADE FAILED: failed to create patch: unable to convert unstructured object to apps/v1, Kind=Deployment: cannot convert int64 to string'

- id: manifest-wrong-type
  source: kubernetes/kube-openapi pkg/util/proto/validation/errors.go
  severity: warning
  site: [api-server]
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
    why: In a manifest or values file, usually a list dash is missing or extra, or a number is quoted. In a response, the client and server may expect different formats.
    fix: Check the expected type with `kubectl explain` or in the chart's values schema, and correct the dashes, indentation or quotes.
  zh:
    title: '{field|某个字段} 的类型有误：应为 {expected}，实际是 {got}'
    why: 在清单或 values 文件中，通常是列表少写或多写了 `-`，或数字加了引号。如果出现在响应中，可能是客户端与服务器使用的格式不一致。
    fix: 用 `kubectl explain` 或 chart 的 values schema 核对类型，修正 `-`、缩进或引号。
  variants:
    - when: {contains: [jsonPatchOp, jsonpatch.Patch], facts: [says=unmarshal object]}
      en:
        title: 'a JSON patch must be a list of operations'
        why: 'The patch is a single object, but `--type json` requires a list.'
        fix: 'Enclose the operations in `[` and `]`. If the patch is a partial manifest, remove `--type json`.'
      zh:
        title: 'JSON 补丁必须是操作列表'
        why: '该补丁是单个对象，而 `--type json` 要求列表。'
        fix: '用 `[` 和 `]` 括起这些操作。如果补丁是清单的片段，则去掉 `--type json`。'
    - when: {contains: [unmarshal array into Go value of type map], facts: [typed=patch]}
      en:
        title: 'the patch is a list, but its type requires an object'
        why: 'A list of operations is a JSON patch, which is not the default type.'
        fix: 'Pass `--type json`.'
      zh:
        title: '补丁是列表，但其类型要求对象'
        why: '操作列表属于 JSON 补丁，而这不是默认的补丁类型。'
        fix: '指定 `--type json`。'
    - when: {contains: ['object into Go struct field ServiceSpec.spec.selector']}
      en:
        title: 'a Service''s selector must be a plain map of labels'
        why: 'The selector has a nested key, usually `matchLabels`, which a Service does not support.'
        fix: 'Remove `matchLabels`, and put the labels directly under spec.selector.'
      zh:
        title: 'Service 的选择算符必须直接由标签组成'
        why: '选择算符中有嵌套的键，通常是 Service 不支持的 `matchLabels`。'
        fix: '去掉 `matchLabels`，把标签直接写在 spec.selector 下。'
    - when: {contains: ['of type []string', 'of type []v1.'], facts: [says=cannot be handled as|the request is invalid]}
      en:
        title: '{field|a field} must be a list'
        why: 'The manifest has a single {got} where the API requires a list.'
        fix: 'Start each item on its own line with a dash and a space. In `command` and `args`, each argument is one item, as in `["sleep", "60"]`.'
      zh:
        title: '{field|某个字段} 必须是列表'
        why: 'API 要求列表，而清单中是单个 {got}。'
        fix: '每一项另起一行，以短横线加空格开头。在 `command` 和 `args` 中，每个参数是一项，例如 `["sleep", "60"]`。'
    - when: {contains: [of type int32, of type int64, of type bool], facts: [says=unmarshal string into go struct]}
      en:
        title: '{field|a field} has the wrong type: {got} instead of {expected}'
        why: 'The value is read as a string because it is quoted or contains other characters.'
        fix: 'Write the number or boolean without quotes or a unit. In a template, check that the variable is replaced. For a response from another program, correct the field''s type in the client.'
      zh:
        title: '{field|某个字段} 的类型有误：应为 {expected}，实际是 {got}'
        why: '该值带有引号或含有其他字符，因此被当作字符串。'
        fix: '数字或布尔值不要带引号或单位。使用模板时，检查变量是否已被替换。如果是其他程序的响应，请修正客户端中该字段的类型。'
  samples:
    - 'json: cannot unmarshal string into Go struct field DeploymentSpec.spec.replicas of type int32'
    - 'at ''/spec/ports'': got object, want array'
    - 'spec.replicas: Invalid type. Expected: integer, given: string'

- id: manifest-empty-value
  source: kubernetes/kube-openapi pkg/util/proto/validation/errors.go
  severity: critical
  role: cause
  speakers: any
  patterns: 'unknown object type "nil" in {path}'
  en:
    title: '{path} is null, which is not allowed'
    why: Usually nothing follows a colon or a list dash, often because a chart value is unset.
    fix: Set a value, use "" for an empty string, or remove the line.
  zh:
    title: '{path} 不允许为 null'
    why: 通常是冒号或列表的 `-` 后面为空，常见原因是 chart 的某个值没有设置。
    fix: 填写该值、用 "" 表示空字符串，或删除该行。
  samples:
    - 'error validating data: unknown object type "nil" in Deployment.spec.template.metadata.annotations.revision'

- id: manifest-not-an-object
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/validation/validation.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns:
    - 'error validating data: invalid object to validate'
  en:
    title: 'a document in the file is not a Kubernetes object'
    why: 'The document is plain text or a bare list instead of a map, or is a List without `items`.'
    fix: 'Check that each document has top-level `apiVersion` and `kind` keys, with no leading dash and a space after each colon. Remove any other text.'
  zh:
    title: '文件中有文档不是 Kubernetes 对象'
    why: '该文档是纯文本或列表而不是映射，或是没有 `items` 的 List。'
    fix: '确认每个文档的顶层都有 `apiVersion` 和 `kind`，键前没有 `-`，冒号后有空格。删除其他无关文本。'
  samples:
    - 'error: error validating "mill.yaml": error validating data: invalid object to validate; if you choose to ignore these errors, turn validation off with --validate=false'

- id: manifest-yaml-error
  source: kubernetes-sigs/kustomize api/internal/kusterr/yamlformaterror.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns: 'error converting YAML to JSON: yaml: {reason...}'
  short_why: [2]
  en:
    title: the file is not valid YAML
    why: 'Parsing failed: {reason}. The usual cause is a tab, wrong indentation, or a missing quote or colon on or just above that line.'
    fix: Correct the syntax at that line, and indent with spaces only. The line number counts from the start of that YAML document; for Helm, in the output of `helm template --debug`.
  zh:
    title: 该文件不是有效的 YAML
    why: '解析失败：{reason}。常见原因是该行或其上方不远处有制表符、缩进有误，或缺少引号、冒号。'
    fix: 修正该处的语法，缩进只使用空格。行号从该 YAML 文档的开头算起；对于 Helm，以 `helm template --debug` 的输出为准。
  variants:
    - when: {contains: ['parsing https://github.com/'], facts: ['says=/blob/|/tree/']}
      certain: true
      en:
        title: 'the URL returns a web page instead of YAML'
        why: 'This GitHub address serves the HTML page that displays the file.'
        fix: 'Use the address of the file''s Raw button, on raw.githubusercontent.com.'
      zh:
        title: '该 URL 返回的是网页，而不是 YAML'
        why: '这个 GitHub 地址提供的是展示该文件的 HTML 页面。'
        fix: '改用该文件 Raw 按钮的地址，其域名为 raw.githubusercontent.com。'
    - when: {contains: ['mapping values are not allowed']}
      en:
        title: 'the file is not valid YAML'
        why: 'Usually a space is missing after a colon, a line is indented too far, or a value contains a colon ({reason}).'
        fix: 'Write that line and the one above as `key: value`, align their keys, and quote any value with a colon. The line number counts from the start of that YAML document; for Helm, in the output of `helm template --debug`.'
      zh:
        title: '该文件不是有效的 YAML'
        why: '通常是冒号后缺少空格、某行缩进过多，或值中含有冒号（{reason}）。'
        fix: '把该行及其上一行写成 `key: value`，对齐各键，并给含冒号的值加上引号。行号从该 YAML 文档的开头算起；对于 Helm，以 `helm template --debug` 的输出为准。'
    - when: {contains: ['did not find expected key', 'did not find expected ''-''']}
      en:
        title: 'the file is not valid YAML'
        why: 'Usually the lines of one block are indented differently, or a quote is misplaced ({reason}).'
        fix: 'Align the keys and list dashes around that line, and check its quotes. The line number counts from the start of that YAML document; for Helm, in the output of `helm template --debug`.'
      zh:
        title: '该文件不是有效的 YAML'
        why: '通常是同一块中各行的缩进不一致，或引号位置有误（{reason}）。'
        fix: '对齐该行附近的键和列表短横线，并检查引号。行号从该 YAML 文档的开头算起；对于 Helm，以 `helm template --debug` 的输出为准。'
    - when: {contains: ['invalid map key: map[']}
      certain: true
      en:
        title: 'the YAML contains a template expression that was not rendered'
        why: 'YAML reads an unquoted expression in double braces as a map. kubectl does not render templates, and Helm does not render values.yaml.'
        fix: 'Render the file first, with `helm template` for a chart, and remove any space between the two braces. In values.yaml, use a plain value, or quote the expression and pass it to `tpl` in the template.'
      zh:
        title: 'YAML 中含有未渲染的模板表达式'
        why: 'YAML 会把未加引号的双花括号表达式解析为映射。kubectl 不渲染模板，Helm 也不渲染 values.yaml。'
        fix: '先渲染该文件（Chart 用 `helm template`），并去掉两个花括号之间的空格。在 values.yaml 中使用普通值，或为表达式加上引号并在模板中交给 `tpl` 处理。'
  samples:
    - 'error: error parsing web.yaml: error converting YAML to JSON: yaml: line 12: did not find expected key'

- id: manifest-no-kind
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/validation/validation.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns:
    - 'Object ''Kind'' is missing in'
    - 'apiVersion not set'
    - 'kind not set'
    - 'Object ''apiVersion'' is missing in'
  en:
    title: the manifest is missing apiVersion or kind
    why: Often the file is not a manifest (for example Helm values), or a stray `---` splits an object in two.
    fix: Add apiVersion and kind, and make sure that the file is a manifest.
  zh:
    title: 清单缺少 apiVersion 或 kind
    why: 常见原因是该文件不是清单（例如 Helm 的 values），或多余的 `---` 把一个对象分成了两段。
    fix: 补上 apiVersion 和 kind，并确认该文件确实是清单。
  samples:
    - 'error: unable to decode "values.yaml": Object ''Kind'' is missing in ''{"image":"web"}'''

- id: kustomization-as-manifest
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/meta/errors.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'kustomization.yaml": error validating data: [apiVersion not set'
    - 'no matches for kind "Kustomization" in version "kustomize.config.k8s.io/{version}"'
  en:
    title: kustomization.yaml is being applied as a manifest
    why: The file is input for kustomize, not an API object.
    fix: Apply its directory with `kubectl apply -k DIRECTORY` instead of `-f`. In Argo CD, remove spec.source.directory so that Kustomize is detected.
  zh:
    title: kustomization.yaml 被当作清单应用
    why: 该文件是 kustomize 的输入，不是 API 对象。
    fix: 用 `kubectl apply -k DIRECTORY` 代替 `-f`，应用它所在的目录。在 Argo CD 中，删除 spec.source.directory，以便识别出 Kustomize。
  samples:
    - 'error: error validating "base/kustomization.yaml": error validating data: [apiVersion not set, kind not set]; if you choose to ignore these errors, turn validation off with --validate=false'
    - 'error: resource mapping not found for name: "" namespace: "" from "kustomization.yaml": no matches for kind "Kustomization" in version "kustomize.config.k8s.io/v1beta1"'

- id: manifest-file-missing
  source: kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/resource/builder.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: [tool, installer]
  patterns:
    - 'error: the path "{file}" does not exist'
    - 'error: open {file}: no such file or directory'
  en:
    title: 'the file {file} does not exist'
    why: Relative paths are resolved from the working directory. In CI, the checkout or an earlier step is often missing.
    fix: Change to the right directory or correct the path.
  zh:
    title: 文件 {file} 不存在
    why: 相对路径以工作目录为准。在 CI 中，多半缺少检出代码或前置步骤。
    fix: 切换到正确的目录或修正路径。
  samples:
    - 'error: the path "deploy/web.yaml" does not exist'

- id: manifest-nothing-to-apply
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go
  severity: warning
  site: [kubectl]
  role: outcome
  speakers: any
  patterns:
    - 'error: no objects passed to apply'
    - 'error: no objects passed to create'
  en:
    title: the input contains no objects to apply
    why: The file is empty or has only comments, or the command that generates the manifests printed nothing.
    fix: Save the manifest in the file. If a command generates it, run that command on its own and check its output.
  zh:
    title: 输入中没有可应用的对象
    why: 文件为空或只有注释，或者生成清单的命令没有任何输出。
    fix: 把清单保存到文件中。如果清单由命令生成，单独运行该命令并检查其输出。
  samples:
    - 'error: no objects passed to apply'

- id: manifest-namespace-mismatch
  source: kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'the namespace from the provided object "{own}" does not match the namespace "{given}"'
  en:
    title: 'the manifest sets the namespace {own}, but the command specifies {given}'
    why: metadata.namespace and `-n` must match when both are set.
    fix: Omit `-n`, or remove metadata.namespace from the manifest.
  zh:
    title: 清单指定的命名空间是 {own}，而命令中写的是 {given}
    why: 同时设置 metadata.namespace 和 `-n` 时，两者必须一致。
    fix: 去掉 `-n`，或从清单中删除 metadata.namespace。
  samples:
    - 'error: the namespace from the provided object "shop" does not match the namespace "default". You must pass ''--namespace=shop'' to perform this operation.'

- id: apply-conflict
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/managedfields/internal/conflict.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Apply failed with {count} conflict: conflict with "{manager}"{how...}'
    - 'Apply failed with {count} conflicts: {how...}'
    - 'conflict with "{manager}" using'
  en:
    title: server-side apply conflicts with another field manager
    why: 'The fields that you are changing are owned by {manager|another manager}.'
    fix: Remove the fields from your manifest if the other manager should keep them (such as replicas under an autoscaler), or add `--force-conflicts` to overwrite its values and take ownership. To list the owners, get the object with `-o yaml --show-managed-fields`.
  zh:
    title: 服务器端应用与另一个字段管理者冲突
    why: '你要修改的字段属于 {manager|其他管理者}。'
    fix: 如果应由对方继续管理（例如自动扩缩器管理的 replicas），从清单中去掉这些字段；或加上 `--force-conflicts`，覆盖对方的值并接管字段。用 `-o yaml --show-managed-fields` 获取该对象，可查看各字段的管理者。
  samples:
    - 'error: Apply failed with 1 conflict: conflict with "kubectl-client-side-apply" using apps/v1: .spec.replicas'

- id: kustomize-nothing-to-merge
  source: kubernetes-sigs/kustomize api/resmap/reswrangler.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'does not exist; cannot merge or replace'
  en:
    title: 'a kustomize generator has no ConfigMap or Secret to merge or replace'
    why: 'The generator has `behavior: merge` or `replace`, but its resources include no object with the same name and namespace.'
    fix: 'Add the base to `resources`, and give the generator the base object''s name and namespace. To create a new object, remove `behavior`.'
  zh:
    title: 'kustomize 生成器找不到要合并或替换的 ConfigMap 或 Secret'
    why: '生成器设置了 `behavior: merge` 或 `replace`，但引入的资源中没有名称和命名空间都相同的对象。'
    fix: '把 base 加入 `resources`，并让生成器使用 base 中对象的名称和命名空间。如果要新建对象，删除 `behavior`。'
  samples:
    - 'error: merging from generator &{0xc000a1}: id resid.ResId{Name:"mill", Namespace:""} does not exist; cannot merge or replace'

- id: kustomize-failed
  source: kubernetes-sigs/kustomize api/internal/target/kusttarget.go
  severity: warning
  site: [kubectl]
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
    why: 'Usually a resource path, patch target or generator refers to a missing file or object, or the directory has no kustomization.yaml. Error: {reason|the kustomization could not be loaded or applied}.'
    fix: Check the directory, and correct the entry that the error names in kustomization.yaml. Paths are relative to that file's directory.
  zh:
    title: 'kustomize 无法构建 kustomization'
    why: '通常是资源路径、补丁目标或生成器引用了不存在的文件或对象，或目录中没有 kustomization.yaml。错误：{reason|无法加载或应用该 kustomization}。'
    fix: 检查目录，并修正 kustomization.yaml 中错误所指的条目。路径以该文件所在目录为准。
  variants:
    - when: {contains: ['missing metadata.name']}
      en:
        title: 'kustomize cannot load a resource without metadata.name'
        why: 'The name is missing, wrongly indented, or a template expression, which kustomize does not render.'
        fix: 'Set a plain `metadata.name` in the file that the error names.'
      zh:
        title: 'kustomize 无法加载没有 metadata.name 的资源'
        why: '名称缺失、缩进有误，或写成了 kustomize 不会渲染的模板表达式。'
        fix: '在错误所指的文件中把 `metadata.name` 设为普通字符串。'
  samples:
    - 'error: accumulating resources: accumulation err=''accumulating resources from ''web.yaml'': open /shop/web.yaml: no such file or directory'''

- id: kustomize-defined-twice
  source: kubernetes-sigs/kustomize api/resmap/reswrangler.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns:
    - 'may not add resource with an already registered id: {what}'
    - 'exists; behavior must be merge or replace'
  en:
    title: the kustomization contains {what|an object} twice
    why: Two entries under resources, or a generator and a base, define the same object.
    fix: 'Remove the duplicate. To modify a base''s ConfigMap from a generator, add `behavior: merge`.'
  zh:
    title: kustomization 中 {what|某个对象} 出现了两次
    why: resources 下的两个条目，或生成器与 base，定义了同一个对象。
    fix: '删除重复项。如果要用生成器修改 base 中的 ConfigMap，请加上 `behavior: merge`。'
  samples:
    - 'Error: may not add resource with an already registered id: Deployment.v1.apps/web.shop'

- id: kustomize-outside-folder
  source: kubernetes-sigs/kustomize api/internal/loader/loadrestrictions.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'security; file {file} is not in or below {folder}'
  en:
    title: 'kustomize cannot load {file} from outside the kustomization''s directory'
    why: By default, only whole kustomizations can be loaded from outside that directory, not individual files.
    fix: Move the file, or add a kustomization.yaml to its directory and reference the directory. `--load-restrictor LoadRestrictionsNone` also works, but lets the build read any local file.
  zh:
    title: 'kustomize 无法加载 kustomization 目录之外的 {file}'
    why: 默认情况下，只能从该目录之外加载完整的 kustomization，不能加载单个文件。
    fix: 移动该文件，或在其目录中添加 kustomization.yaml 并引用该目录。也可以使用 `--load-restrictor LoadRestrictionsNone`，但构建过程将能读取任意本地文件。
  samples:
    - 'Error: security; file ''/src/common/env.properties'' is not in or below ''/src/overlays/prod'''

- id: kustomize-too-old
  source: kubernetes-sigs/kustomize api/types/kustomization.go
  severity: warning
  site: [kubectl]
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'error: json: unknown field "{field}"'
    - 'invalid Kustomization: json: unknown field "{field}"'
  en:
    title: 'the file, usually kustomization.yaml, has an unknown field {field}'
    why: The field is misspelled, or requires a newer version of the tool that reads it, usually kustomize.
    fix: Correct the field, or upgrade the tool (kubectl includes its own kustomize).
  zh:
    title: '文件（通常是 kustomization.yaml）中有未知字段 {field}'
    why: 字段拼写错误，或读取它的工具（通常是 kustomize）需要更新的版本。
    fix: 修正该字段，或升级该工具（kubectl 自带 kustomize）。
  next:
    - run: kubectl version --client
      en: the bundled kustomize version
      zh: 内置的 kustomize 版本
  samples:
    - 'error: json: unknown field "components"'

# kubectl logs, exec, attach, port-forward, cp.

- id: logs-not-started
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: info
  role: state
  speakers: any
  patterns:
    - 'container "{container}" in pod "{pod}" is waiting to start: ContainerCreating'
    - 'container "{container}" in pod "{pod}" is waiting to start: PodInitializing'
    - 'container "{container}" in pod "{pod}" is waiting to start: {state}'
  unless: ['ErrImagePull', 'ImagePullBackOff', 'CreateContainerConfigError', 'trying and failing to pull']
  en:
    title: 'the container {container} is waiting to start, so no logs are available'
    why: A container starts only after its volumes, network, init containers and image are ready.
    fix: Check the pod's events. ContainerCreating and PodInitializing often clear within a minute; an error such as InvalidImageName or CreateContainerError needs a fix.
  zh:
    title: '暂无日志：容器 {container} 正在等待启动'
    why: 卷、网络、Init 容器和镜像都就绪后，容器才会启动。
    fix: 查看 Pod 的事件。ContainerCreating 和 PodInitializing 往往一分钟内就会结束；InvalidImageName、CreateContainerError 等错误则需要修复。
  next:
    - 'kubectl describe pod {pod}'
  variants:
    - when: {contains: [PodInitializing]}
      en:
        title: 'the container {container} is waiting to start, so no logs are available'
        why: 'The pod''s init containers have not finished, or the image is still being pulled after them.'
        fix: 'Find the init container that is running or failing, and read its log with `kubectl logs -c`.'
      zh:
        title: '暂无日志：容器 {container} 正在等待启动'
        why: 'Pod 的 Init 容器尚未完成，或它们完成后镜像仍在拉取。'
        fix: '找到仍在运行或失败的 Init 容器，用 `kubectl logs -c` 查看它的日志。'
  samples:
    - 'Error from server (BadRequest): container "web" in pod "web-7d4b9c6f5-x2x4z" is waiting to start: ContainerCreating'

- id: logs-image-missing
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: critical
  role: state
  speakers: any
  superseded_by: [image-pull, image-google-no-right, image-tag-missing, image-access-denied, image-login-missing, image-repository-missing]
  patterns:
    - 'container "{container}" in pod "{pod}" is waiting to start: trying and failing to pull image'
    - 'container "{container}" in pod "{pod}" is waiting to start: image can''t be pulled'
    - 'container "{container}" in pod "{pod}" is waiting to start: ErrImagePull'
    - 'container "{container}" in pod "{pod}" is waiting to start: ImagePullBackOff'
  brief: [Cannot pull its image, 无法拉取镜像]
  en:
    title: 'the container {container} has no logs because its image cannot be pulled'
    why: Usually the image name or tag is wrong, or the registry requires credentials or is unreachable.
    fix: Check the pod's events for the pull error.
  zh:
    title: 没有日志：无法拉取容器 {container} 的镜像
    why: 通常是镜像名称或标签有误，或镜像仓库需要认证、无法访问。
    fix: 在 Pod 的事件中查看拉取错误。
  next:
    - 'kubectl describe pod {pod}'
  samples:
    - 'Error from server (BadRequest): container "web" in pod "web-7d4b9c6f5-x2x4z" is waiting to start: trying and failing to pull image'

- id: logs-config-error
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go; kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go
  severity: critical
  role: state
  speakers: any
  superseded_by: config-error
  patterns: 'container "{container}" in pod "{pod}" is waiting to start: CreateContainerConfigError'
  brief: [Configuration error, 配置错误]
  en:
    title: 'the container {container} has no logs because of a CreateContainerConfigError'
    why: Usually a referenced ConfigMap, Secret or key is missing, or runAsNonRoot conflicts with the image's user.
    fix: Fix the error shown in the pod's events. The kubelet retries automatically.
  zh:
    title: '没有日志：容器 {container} 处于 CreateContainerConfigError'
    why: 通常是引用的 ConfigMap、Secret 或键不存在，或 runAsNonRoot 与镜像的用户冲突。
    fix: 修复 Pod 事件中报告的错误，kubelet 会自动重试。
  next:
    - 'kubectl describe pod {pod}'
  samples:
    - 'Error from server (BadRequest): container "web" in pod "web-7d4b9c6f5-x2x4z" is waiting to start: CreateContainerConfigError'

- id: logs-no-previous
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: info
  role: cause
  speakers: any
  patterns: 'previous terminated container "{container}" in pod "{pod}" not found'
  en:
    title: 'the container {container} has no previous instance to show logs for'
    why: The container has not restarted, or the node has already removed the previous instance.
    fix: Run the command without `--previous`.
  zh:
    title: '容器 {container} 没有上一个实例，因此没有更早的日志'
    why: 该容器没有重启过，或节点已清理上一个实例。
    fix: 去掉 `--previous` 后重新执行。
  next:
    - 'kubectl logs {pod} -c {container}'
  samples:
    - 'Error from server (BadRequest): previous terminated container "web" in pod "web-7d4b9c6f5-x2x4z" not found'

- id: logs-which-container
  source: kubernetes/kubernetes pkg/registry/core/pod/strategy.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns: 'a container name must be specified for pod {pod}, choose one of: [{containers...}]'
  en:
    title: the pod has several containers and none was specified
    why: 'The containers are: {containers}.'
    fix: Add `-c` with one of these names, or use `--all-containers`.
  zh:
    title: 该 Pod 有多个容器，而命令没有指定
    why: 现有容器：{containers}。
    fix: 加上 `-c` 和其中一个名称，或使用 `--all-containers`。
  next:
    - 'kubectl logs {pod} --all-containers --ignore-errors'
  samples:
    - 'error: a container name must be specified for pod web-7d4b9c6f5-x2x4z, choose one of: [web istio-proxy]'

- id: logs-container-unknown
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/podcmd/podcmd.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'container {container} is not valid for pod {pod} out of: {containers...}'
    - 'container {container} is not valid for pod {pod}'
    - 'container {container} not found in pod {pod}'
    - 'error: unable to find container named "{container}"'
  en:
    title: 'there is no container named {container}'
    why: Container names are set in the pod spec and can differ from the image or Deployment name.
    fix: 'Use one of the pod''s containers ({containers|listed in its spec}).'
  zh:
    title: 没有名为 {container} 的容器
    why: 容器名称由 Pod 清单定义，不一定与镜像或 Deployment 同名。
    fix: '使用该 Pod 中已有的容器（{containers|列在其规约中}）。'
  next:
    - run: 'kubectl get pod {pod} -o jsonpath=''{.spec.containers[*].name}'''
      en: the container names
      zh: 其容器的名称
  samples:
    - 'error: container app is not valid for pod web-7d4b9c6f5-x2x4z out of: web, istio-proxy'

- id: dump-log-not-started
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go; kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: info
  role: state
  tags: [guesses]
  speakers: any
  patterns: 'Request log error: the server rejected our request for an unknown reason'
  en:
    title: the dump has no log for this container, probably because it had not started
    why: '`kubectl cluster-info dump` requests every container''s log. The request is rejected for a container that is still waiting to start.'
    fix: Check the pod's status and events instead.
  zh:
    title: 转储中没有该容器的日志，可能是因为它尚未启动
    why: '`kubectl cluster-info dump` 会请求每个容器的日志。对于仍在等待启动的容器，请求会被拒绝。'
    fix: 改为查看该 Pod 的状态和事件。
  next:
    - kubectl describe {object}
  samples:
    - 'Request log error: the server rejected our request for an unknown reason (get pods web-7d4b9c6f5-x2x4z)'

- id: dump-log-unreachable
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go; kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: info
  role: state
  speakers: any
  patterns: 'Request log error: an error on the server'
  en:
    title: the dump has no log for this container because the request failed with a server error
    why: The API server reads logs from the node's kubelet, which was probably down or unreachable.
    fix: Check the status of the pod's node.
  zh:
    title: 转储中没有该容器的日志：请求遇到服务端错误
    why: API Server 从节点的 kubelet 读取日志，当时它可能已停止或不可达。
    fix: 检查该 Pod 所在节点的状态。
  next:
    - run: 'kubectl get nodes'
      en: whether its node is Ready
      zh: 其节点是否就绪
  samples:
    - 'Request log error: an error on the server ("unknown") has prevented the request from succeeding (get pods web-7d4b9c6f5-x2x4z)'

- id: logs-gone
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go; kubernetes/kubernetes staging/src/k8s.io/cri-client/pkg/logs/logs.go
  severity: info
  role: wrapper
  speakers: [node, tool]
  patterns:
    - 'unable to retrieve container logs for {id}'
    - 'failed to open log file'
  en:
    title: 'the node cannot read the container''s log'
    why: Usually the node has already removed the container and its log. The container runtime may also be unavailable, or the file unreadable.
    fix: Retry to get the current container's log, or search your log storage for earlier output. If the error persists, check the container runtime and the log file on the node.
  zh:
    title: '节点无法读取容器的日志'
    why: 通常是节点已清理该容器及其日志。也可能是容器运行时不可用，或文件不可读。
    fix: 重试以获取当前容器的日志，或到日志存储中查找更早的输出。如果持续出现，检查节点上的容器运行时和日志文件。
  next:
    - kubectl logs {pod}
  samples:
    - 'unable to retrieve container logs for containerd://3e9f1a7c5b2d'

- id: logs-driver
  source: moby/moby daemon/logger/logger.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: configured logging driver does not support reading
  en:
    title: Docker's logging driver on the node does not support reading logs
    why: With the dual logging cache disabled, Docker can read logs only from the json-file, local and journald drivers.
    fix: Read the logs at the driver's destination, or set "log-driver" to json-file in /etc/docker/daemon.json. The change requires restarting Docker and recreating the containers.
  zh:
    title: 节点上 Docker 的日志驱动不支持读取日志
    why: 禁用双重日志（dual logging）缓存后，Docker 只能从 json-file、local 和 journald 驱动读取日志。
    fix: 在驱动发送的目的地查看日志，或在 /etc/docker/daemon.json 中将 "log-driver" 设为 json-file。修改后需要重启 Docker 并重建容器。
  samples:
    - 'Error response from daemon: configured logging driver does not support reading.'

- id: logs-watch-limit
  source: kubernetes/kubernetes staging/src/k8s.io/cri-client/pkg/logs/logs.go
  severity: warning
  role: cause
  tags: [guesses]
  speakers: any
  superseded_by: inotify-limit
  patterns:
    - 'failed to create fsnotify watcher: too many open files'
    - 'failed to watch file "{file}": no space left on device'
  en:
    title: a file watch cannot be created, probably because the node reached an inotify limit
    why: '"too many open files" here usually refers to fs.inotify.max_user_instances, and "no space left on device" to fs.inotify.max_user_watches.'
    fix: Raise the limits with sysctl, for example to 8192 and 524288, and persist them in /etc/sysctl.d. Then restart the failed command or pod.
  zh:
    title: 无法创建文件监视，可能是节点达到了 inotify 上限
    why: 此处的“too many open files”通常指 fs.inotify.max_user_instances，“no space left on device”则指 fs.inotify.max_user_watches。
    fix: 用 sysctl 调高这两个上限，例如设为 8192 和 524288，并写入 /etc/sysctl.d。然后重新执行失败的命令或重启 Pod。
  next:
    - node: 'sysctl fs.inotify'
      en: the current limits
      zh: 当前的限制
  samples:
    - 'failed to create fsnotify watcher: too many open files'

- id: kubelet-not-reached
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/proxy/upgradeaware.go
  severity: critical
  site: [api-server, kubelet]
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
    title: the API server cannot reach the node's kubelet (port 10250 by default)
    why: The kubelet is down, a firewall or security group blocks the port, the control plane cannot resolve the node's name, or the tunnel to the node (konnectivity, k3s, RKE2) is down.
    fix: Check that the node is Ready and its name resolves, and allow TCP 10250 from the control plane to the nodes. For a `proxy error`, check the tunnel agent. The pod itself may be healthy.
  zh:
    title: API Server 无法访问节点上的 kubelet（默认端口 10250）
    why: kubelet 已停止、端口被防火墙或安全组拦截、控制平面无法解析节点名称，或到节点的隧道（konnectivity、k3s、RKE2）已断开。
    fix: 确认节点处于 Ready 状态且名称可解析，并允许控制平面访问节点的 TCP 10250 端口。如果是 `proxy error`，检查隧道 agent。Pod 本身可能是正常的。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the node is Ready, and its address
      zh: 节点是否就绪及其地址
  samples:
    - 'Error from server: Get "https://10.0.0.12:10250/containerLogs/shop/web-7d4b9c6f5-x2x4z/web": dial tcp 10.0.0.12:10250: connect: connection refused'
    - 'Error from server: error dialing backend: dial tcp 10.0.0.12:10250: i/o timeout'

- id: kubelet-no-serving-certificate
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  site: [api-server, kubelet]
  role: generic
  speakers: any
  pull_failure: tls
  superseded_by: [csr-pending, kubelet-port-unreachable]
  patterns: 'remote error: tls: internal error'
  en:
    title: the TLS handshake failed with an internal error on the peer
    why: Usually the server has no certificate to present. For a kubelet (port 10250) with serverTLSBootstrap, logs, exec and metrics fail until its certificate signing request (CSR) is approved.
    fix: For a kubelet, approve the pending CSRs that come from your own nodes. For any other server, check its certificate configuration and log.
  zh:
    title: TLS 握手因对端内部错误而失败
    why: 通常是服务器没有可出示的证书。对于启用 serverTLSBootstrap 的 kubelet（端口 10250），证书签名请求（CSR）获批之前，logs、exec 和指标都不可用。
    fix: 如果是 kubelet，批准来自自己节点的待处理 CSR；如果是其他服务器，检查其证书配置和日志。
  next:
    - run: 'kubectl get csr'
      en: which requests are pending
      zh: 待批准的请求
  samples:
    - 'Error from server: Get "https://10.0.0.12:10250/containerLogs/shop/web-7d4b9c6f5-x2x4z/web": remote error: tls: internal error'

- id: kubelet-refuses-apiserver
  source: kubernetes/kubernetes pkg/kubelet/server/server.go
  severity: critical
  site: [api-server, kubelet]
  role: cause
  speakers: any
  patterns:
    - 'Forbidden (user={user}, verb={verb}, resource=nodes, subresource={subresource}'
    - 'Forbidden (user={user}, verb={verb}, resource=nodes, subresource(s)=[{subresource}])'
    - 'Forbidden (user={user}, verb={verb}, resource=nodes, subresource(s)=[{subresource} proxy])'
  en:
    title: 'the kubelet denied the request: {user} is not allowed to {verb} nodes/{subresource}'
    why: Usually no ClusterRoleBinding grants this user access to that kubelet endpoint. For logs and exec, the user is the one in the API server's client certificate. For metrics, it is usually the scraper's ServiceAccount.
    fix: 'Bind system:kubelet-api-admin to the API server''s user; grant other clients only nodes/{subresource} (nodes/proxy also allows exec in any pod). If the user is system:anonymous, grant nothing and give the client credentials (on the API server, --kubelet-client-certificate and --kubelet-client-key).'
  zh:
    title: 'kubelet 拒绝了请求：{user} 无权对 nodes/{subresource} 执行 {verb}'
    why: 通常是没有 ClusterRoleBinding 允许该用户访问此 kubelet 端点。对于 logs 和 exec，该用户即 API Server 客户端证书中的用户。对于指标，通常是采集程序的 ServiceAccount。
    fix: '将 system:kubelet-api-admin 绑定到 API Server 的用户；其他客户端只授予 nodes/{subresource}（nodes/proxy 还允许在任意 Pod 中执行 exec）。如果是 system:anonymous，不要授权，而应为客户端配置凭据（API Server 使用 --kubelet-client-certificate 和 --kubelet-client-key）。'
  samples:
    - 'error: unable to upgrade connection: Forbidden (user=kube-apiserver-kubelet-client, verb=create, resource=nodes, subresource=proxy)'
    - 'error: unable to upgrade connection: Forbidden (user=kube-apiserver-kubelet-client, verb=create, resource=nodes, subresource(s)=[proxy])'

- id: konnectivity-no-agent
  source: kubernetes-sigs/apiserver-network-proxy pkg/server/backend_manager.go
  severity: critical
  site: [api-server, kubelet]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'No agent available'
  en:
    title: the konnectivity server has no agent available to forward the request to a node
    why: In clusters that use konnectivity, the API server reaches kubelets and webhooks through the agent pods. If only some requests fail, one server replica or destination may have no agent.
    fix: Check the konnectivity-agent pods in kube-system, and allow their traffic to the control plane (usually port 8132 or 443).
  zh:
    title: konnectivity 服务器没有可用的代理，无法把请求转发到节点
    why: 在使用 konnectivity 的集群中，API Server 通过这些代理 Pod 访问 kubelet 和 Webhook。如果只有部分请求失败，可能是某个服务器副本或目标地址没有对应的代理。
    fix: 检查 kube-system 中的 konnectivity-agent Pod，并允许它们访问控制平面（通常是端口 8132 或 443）。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: whether the agents are running
      zh: 代理是否在运行
  samples:
    - 'Error from server: Get "https://10.0.0.12:10250/containerLogs/shop/web/web": No agent available'

- id: exec-no-shell
  source: opencontainers/runc libcontainer/setns_init_linux.go
  severity: warning
  role: cause
  speakers: [tool]
  patterns:
    - 'exec: "bash": executable file not found in $PATH'
    - 'exec: "/bin/bash": stat /bin/bash: no such file or directory'
    - 'exec: "sh": executable file not found in $PATH'
    - 'exec: "/bin/sh": stat /bin/sh: no such file or directory'
  en:
    title: that shell was not found in the container
    why: Minimal images often have only `sh`, and distroless images have no shell.
    fix: Try `sh` instead of `bash`. If the image has no shell, use `kubectl debug` with an image that has one.
  zh:
    title: 容器中找不到该 shell
    why: 精简镜像往往只有 `sh`，distroless 镜像则没有 shell。
    fix: 用 `sh` 代替 `bash`；如果完全没有 shell，用 `kubectl debug` 附加一个带 shell 的镜像。
  next:
    - run: 'kubectl debug {pod} -it --image=busybox'
      en: opens a shell in an ephemeral container
      zh: 在临时容器中打开 shell
  samples:
    - 'OCI runtime exec failed: exec failed: unable to start container process: exec: "bash": executable file not found in $PATH: unknown'

- id: exec-program-missing
  source: golang/go src/os/exec/lp_unix.go; opencontainers/runc libcontainer/setns_init_linux.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error executing command in container: … exec: "{program}": executable file not found in $PATH'
  unless: ['"bash"', '"sh"', '"tar"', '"nvidia-smi"']
  brief: [Command not found, 找不到命令]
  en:
    title: 'the container has no program {program} in its PATH'
    why: 'The image does not include the program, or its name is misspelled or is a shell built-in.'
    fix: 'Correct the name, give the full path, or run a built-in through `sh -c`. If the image lacks the program, use `kubectl debug` with an image that has it.'
  zh:
    title: '容器的 PATH 中没有程序 {program}'
    why: '镜像不包含该程序，或其名称拼写有误，或它是 shell 内置命令。'
    fix: '更正名称、写出完整路径，或通过 `sh -c` 执行内置命令。如果镜像中没有该程序，用 `kubectl debug` 附加一个带有它的镜像。'
  samples:
    - 'error: Internal error occurred: error executing command in container: failed to exec in container: OCI runtime exec failed: exec failed: unable to start container process: exec: "curl": executable file not found in $PATH: unknown'

- id: exec-command-quoted
  source: golang/go src/os/exec/lp_unix.go; opencontainers/runc libcontainer/setns_init_linux.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'error executing command in container: … exec: "{program} {arguments...}": executable file not found in $PATH'
    - 'error executing command in container: … exec: "{program} {arguments...}": stat … no such file or directory'
  en:
    title: 'the command and its arguments are read as one file name'
    why: 'The quotes make the whole command one argument, and `kubectl exec` starts no shell to split it.'
    fix: 'Remove the quotes around the command. For pipes or variables, write `-- sh -c ''COMMAND''`.'
  zh:
    title: '命令及其参数被当成了一个文件名'
    why: '引号使整条命令成为一个参数，而 `kubectl exec` 不会启动 shell 来拆分它。'
    fix: '去掉命令两侧的引号。如需使用管道或变量，写成 `-- sh -c ''COMMAND''`。'
  variants:
    - when: {contains: [':/Program Files/Git/']}
      certain: true
      en:
        title: 'Git Bash converted the container''s path to a Windows path'
        why: 'Git Bash rewrites arguments that start with a slash before kubectl receives them.'
        fix: 'Put `MSYS_NO_PATHCONV=1` before the command, or start the path with two slashes, as in `//bin/sh`.'
      zh:
        title: 'Git Bash 把容器内的路径转换成了 Windows 路径'
        why: 'Git Bash 会先改写以斜杠开头的参数，再传给 kubectl。'
        fix: '在命令前加上 `MSYS_NO_PATHCONV=1`，或让路径以两个斜杠开头，例如 `//bin/sh`。'
  samples:
    - 'error: Internal error occurred: error executing command in container: failed to exec in container: OCI runtime exec failed: exec failed: unable to start container process: exec: "ls -l": executable file not found in $PATH: unknown'

- id: exec-pod-completed
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/exec/exec.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot exec into a container in a completed pod; current phase is {phase}'
    - 'cannot attach a container in a completed pod; current phase is {phase}'
    - 'cannot exec into a deleted pod'
  en:
    title: 'cannot exec into the pod because it has terminated ({phase|deleted})'
    why: Exec needs a running container. Logs remain available until the pod is deleted.
    fix: Read the logs, or start a new pod and exec into it.
  zh:
    title: Pod 已结束（{phase|已删除}），无法再进入容器
    why: exec 需要正在运行的容器。Pod 被删除之前，日志仍可查看。
    fix: 查看日志，或启动一个新的 Pod 再进入。
  next:
    - kubectl logs {pod} --all-containers --ignore-errors
  samples:
    - 'error: cannot exec into a container in a completed pod; current phase is Succeeded'

- id: exec-container-not-running
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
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
    title: the container is not running, so exec and similar commands fail
    why: The container is restarting after a crash, has not started yet, or has exited.
    fix: Check the container's state and previous log, and retry once it is running.
  zh:
    title: 容器没有运行，因此 exec 等命令失败
    why: 容器正在崩溃后重启、尚未启动，或已退出。
    fix: 检查容器的状态和上一次的日志，待其运行后重试。
  next:
    - kubectl describe {object}
    - kubectl logs {pod} --previous
  samples:
    - 'error: unable to upgrade connection: container not found ("web")'

- id: exec-pod-gone
  source: kubernetes/kubernetes pkg/kubelet/server/server.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unable to upgrade connection: pod does not exist'
    - 'could not find the requested resource ( pods/log {pod_asked})'
  en:
    title: the kubelet that received the request does not have this pod
    why: Usually the pod was just deleted, or the request reached the wrong node because two nodes share an IP address (typically 10.0.2.15 in VirtualBox). A kubelet that has just restarted may not have synced its pods yet.
    fix: Check that the pod still exists. If nodes share an address, give each its own with the kubelet's --node-ip.
  zh:
    title: 收到请求的 kubelet 上没有这个 Pod
    why: 通常是 Pod 刚被删除，或两个节点的 IP 地址相同（典型情况是 VirtualBox 中的 10.0.2.15），导致请求到达了错误的节点。刚重启的 kubelet 也可能尚未同步 Pod。
    fix: 确认 Pod 仍然存在。如果节点地址相同，用 kubelet 的 --node-ip 为每个节点设置各自的地址。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether two nodes share an address
      zh: 是否有节点地址相同
  samples:
    - 'error: unable to upgrade connection: pod does not exist'

- id: kubelet-refuses-api-server
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go; kubernetes/kubernetes pkg/kubelet/server/server.go
  severity: critical
  site: [api-server, kubelet]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'the server has asked for the client to provide credentials ( pods/'
    - 'unable to upgrade connection: Unauthorized'
  en:
    title: the kubelet rejected the API server's credentials, so logs and exec fail
    why: The API server forwards these requests to the kubelet using its own client certificate, which is missing, expired or not trusted by the kubelet. Your own credentials are usually not the cause.
    fix: Check that the API server's --kubelet-client-certificate is valid and signed by the CA in the kubelet's authentication.x509.clientCAFile. Restart the affected component after replacing a certificate.
  zh:
    title: kubelet 不接受 API Server 的凭据，因此无法查看日志或执行 exec
    why: API Server 使用自己的客户端证书把这类请求转给 kubelet，而该证书缺失、已过期或不被 kubelet 信任。原因通常不在你自己的凭据。
    fix: 确认 API Server 的 --kubelet-client-certificate 有效，且由 kubelet 的 authentication.x509.clientCAFile 中的 CA 签发。更换证书后重启相应组件。
  next:
    - node: kubeadm certs check-expiration
      en: when the certificates of the control plane expire
      zh: 控制平面各证书的到期时间
  samples:
    - 'error: You must be logged in to the server (the server has asked for the client to provide credentials ( pods/log web-7d5c8))'
    - 'error: unable to upgrade connection: Unauthorized'

- id: exec-exit-code
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/remotecommand/v4.go
  severity: info
  role: outcome
  speakers: any
  patterns: 'command terminated with exit code {code}'
  en:
    title: 'the command in the container exited with code {code}'
    why: By convention, 126 means that the command is not executable, 127 that it was not found, and 137 that it was killed, often for exceeding the memory limit.
    fix: Read what the command printed above this line.
  zh:
    title: '容器中的命令以退出码 {code} 结束'
    why: 按照惯例，126 表示命令不可执行，127 表示找不到命令，137 表示被强制终止，常见原因是超出内存限制。
    fix: 查看该行上方命令自身的输出。
  samples:
    - 'command terminated with exit code 1'

- id: portforward-port-taken
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/portforward/portforward.go
  severity: warning
  role: wrapper
  speakers: [tool]
  covers: [port-in-use]
  tags: [port-in-use]
  patterns:
    - 'Unable to listen on port {port}: {reason...}'
    - 'unable to listen on any of the requested ports: {reason...}'
  unless: ['permission denied']
  en:
    title: 'port-forward cannot listen on the local port {port|that you chose}'
    why: Usually another process on your machine is using the port, often an earlier `kubectl port-forward`.
    fix: Stop that process, or choose another local port, for example `8081:80`.
  zh:
    title: 'port-forward 无法监听 {port|所选的} 本地端口'
    why: '常见原因是该端口已被其他程序占用，例如先前的 `kubectl port-forward` 仍在运行。'
    fix: 结束该程序，或换一个本地端口，例如 `8081:80`。
  samples:
    - 'Unable to listen on port 8080: Listeners failed to create with the following errors: [unable to create listener: Error listen tcp4 127.0.0.1:8080: bind: address already in use]'

- id: portforward-privileged
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/portforward/portforward.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'unable to create listener: Error listen tcp4 {address}: bind: permission denied'
  en:
    title: 'port-forward has no permission to listen on {address}'
    why: Ports below 1024 are reserved for root on most systems.
    fix: Choose a higher local port, for instance `8080:80`.
  zh:
    title: 'port-forward 无权监听 {address}'
    why: 在多数系统中，1024 以下的端口仅限 root 使用。
    fix: 换用更大的本地端口，例如 `8080:80`。
  samples:
    - 'Unable to listen on port 80: Listeners failed to create with the following errors: [unable to create listener: Error listen tcp4 127.0.0.1:80: bind: permission denied]'

- id: portforward-refused
  source: kubernetes/kubernetes staging/src/k8s.io/cri-streaming/pkg/streaming/portforward/httpstream.go
  severity: warning
  role: wrapper
  speakers: any
  covers: [connection-refused]
  patterns:
    - 'error forwarding port {port} to pod {id}, uid : {reason...}'
    - 'error forwarding port {port} to pod {id}: {reason...}'
  en:
    title: 'forwarding to port {port} in the pod failed'
    why: 'Usually nothing is listening on that port: the application uses another port, has not started yet, or does not listen on localhost. It also appears when the pod was replaced or a connection was reset.'
    fix: Forward to the port that the application listens on. If the pod was replaced, run port-forward again.
  zh:
    title: '转发到 Pod 内的端口 {port} 失败'
    why: 通常是没有程序监听该端口：应用使用其他端口、尚未启动，或没有监听 localhost。Pod 被替换或连接被重置时也会出现。
    fix: 转发到应用实际监听的端口。如果 Pod 已被替换，请重新执行 port-forward。
  next:
    - kubectl logs {pod}
  samples:
    - 'E1102 08:09:10.123456   23711 portforward.go:409] an error occurred forwarding 8080 -> 80: error forwarding port 80 to pod 3e9f1a7c, uid : failed to connect to localhost:80 inside namespace "3e9f1a7c": dial tcp4 127.0.0.1:80: connect: connection refused'

- id: portforward-lost
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/portforward/portforward.go
  severity: info
  role: outcome
  speakers: any
  patterns:
    - 'error: lost connection to pod'
    - 'lost connection to pod'
  en:
    title: port-forward lost its connection to the pod
    why: The pod was replaced or restarted, a forwarded connection failed, or the session timed out while idle. port-forward does not reconnect automatically.
    fix: Run port-forward again. If it keeps disconnecting, check whether the pod is restarting.
  zh:
    title: port-forward 已结束：与 Pod 的连接断开
    why: Pod 被替换或重启、某个转发的连接失败，或会话空闲超时。port-forward 不会自动重连。
    fix: 重新执行；如果反复出现，检查 Pod 是否在重启。
  next:
    - run: 'kubectl get pods{all}'
      en: whether the pod restarted
      zh: Pod 是否重启过
  samples:
    - 'error: lost connection to pod'

- id: portforward-pod-pending
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/portforward/portforward.go
  severity: warning
  role: state
  speakers: any
  patterns: 'unable to forward port because pod is not running. Current status={phase}'
  en:
    title: 'port-forward failed because the pod is not running ({phase})'
    why: port-forward needs a running pod. Given a Service, it selects one of the Service's pods.
    fix: Check the pod's events to see why it is not running.
  zh:
    title: Pod 没有运行（{phase}），无法转发端口
    why: port-forward 需要正在运行的 Pod。指定 Service 时，它会从该 Service 的 Pod 中选取一个。
    fix: 查看 Pod 的事件，查明它为何没有运行。
  next:
    - run: 'kubectl get pods{all}'
      en: which pods are running
      zh: 正在运行的 Pod
  samples:
    - 'error: unable to forward port because pod is not running. Current status=Pending'

- id: portforward-no-service-port
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/util/service_port.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'error: Service {service} does not have a service port {port}'
    - 'Service {service} does not have a service port {port}'
    - 'Pod ''{service}'' does not have a named port ''{port}'''
  en:
    title: 'the Service or pod {service} has no port {port}'
    why: For a Service, port-forward expects the Service port, not the container port. A named port must be declared in the Service or pod.
    fix: Use a port from the Service's PORT(S) column, or the container's port number for a pod.
  zh:
    title: '{service} 没有端口 {port}'
    why: 对于 Service，port-forward 需要的是 Service 端口，而不是容器端口。命名端口必须已在 Service 或 Pod 中声明。
    fix: 使用 Service 的 PORT(S) 列中的端口；对于 Pod，则使用容器的端口号。
  next:
    - run: 'kubectl get svc{all}'
      en: the Service's ports
      zh: Service 的端口
  samples:
    - 'error: Service web does not have a service port 8080'

- id: portforward-socat
  source: Mirantis/cri-dockerd streaming/streaming_others.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'unable to do port forwarding: socat not found'
    - 'unable to do port forwarding: nsenter not found'
  en:
    title: port-forward needs socat and nsenter, and one is missing on the node
    why: cri-dockerd, dockershim and some older runtimes use these tools to forward ports.
    fix: 'Install the missing tool on the node: the socat package, or util-linux for nsenter.'
  zh:
    title: port-forward 需要 socat 和 nsenter，而节点上缺少其中之一
    why: cri-dockerd、dockershim 和部分旧版运行时借助这两个工具转发端口。
    fix: 在节点上安装缺少的工具：socat 软件包，或提供 nsenter 的 util-linux。
  samples:
    - 'error forwarding port 80 to pod 3e9f1a7c, uid : unable to do port forwarding: socat not found'

- id: cp-no-tar
  source: golang/go src/os/exec/lp_unix.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/cp/cp.go
  severity: warning
  role: cause
  speakers: [tool]
  patterns: 'exec: "tar": executable file not found in $PATH'
  en:
    title: tar was not found in the PATH
    why: Usually the image has no tar, which `kubectl cp` runs inside the container to transfer files.
    fix: For `kubectl cp`, stream the file with `kubectl exec … -- cat` instead, or use `kubectl debug` with an image that includes tar. Otherwise install tar where the command runs.
  zh:
    title: 在 PATH 中找不到 tar
    why: 通常是镜像中没有 tar，而 `kubectl cp` 需要在容器内运行它来传输文件。
    fix: 对于 `kubectl cp`，改为输出文件内容（`kubectl exec … -- cat`），或用 `kubectl debug` 附加带 tar 的容器。其他情况下，请在运行该命令的环境中安装 tar。
  samples:
    - 'OCI runtime exec failed: exec failed: unable to start container process: exec: "tar": executable file not found in $PATH: unknown'

# Drain, rollout, wait.

- id: drain-daemonset-pods
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/drain/filters.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): {pods...}'
    - 'DaemonSet-managed pods (use --ignore-daemonsets to ignore): {pods...}'
  en:
    title: drain stopped because the node runs DaemonSet-managed pods
    why: drain does not evict these pods because the DaemonSet controller would recreate them immediately.
    fix: Rerun the command with `--ignore-daemonsets` to skip them and evict the other pods.
  zh:
    title: drain 已停止：节点上有 DaemonSet 管理的 Pod
    why: drain 不会驱逐这些 Pod，因为 DaemonSet 控制器会立即重建它们。
    fix: 加上 `--ignore-daemonsets` 重新执行：它会跳过这些 Pod，驱逐其余的。
  samples:
    - 'error: unable to drain node "node-1" due to error: cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): kube-system/kube-proxy-5x8kd, continuing command...'

- id: drain-local-storage
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/drain/filters.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot delete Pods with local storage (use --delete-emptydir-data to override): {pods...}'
    - 'cannot delete Pods with local storage (use --delete-local-data to override): {pods...}'
    - 'pods with local storage (use --delete-local-data to override): {pods...}'
  en:
    title: drain stopped because evicting the pods would delete their emptyDir data
    why: 'Affected pods: {pods}.'
    fix: Check whether the data can be discarded; it is often a cache.
  zh:
    title: drain 已停止：驱逐这些 Pod 会删除其 emptyDir 数据
    why: '受影响的 Pod：{pods}。'
    fix: 确认这些数据是否可以丢弃，它往往只是缓存。
  last_resort:
    - needs: refusal
      en: If so, rerun with `--delete-emptydir-data` (`--delete-local-data` before kubectl 1.20).
      zh: 如果可以，加上 `--delete-emptydir-data` 重新执行（kubectl 1.20 之前为 `--delete-local-data`）。
  samples:
    - 'error: unable to drain node "node-1" due to error: cannot delete Pods with local storage (use --delete-emptydir-data to override): shop/web-7d4b9c6f5-x2x4z, continuing command...'

- id: drain-bare-pods
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/drain/filters.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot delete Pods declare no controller (use --force to override): {pods...}'
    - 'cannot delete Pods that declare no controller (use --force to override): {pods...}'
    - 'cannot delete Pods not managed by ReplicationController, ReplicaSet, Job, DaemonSet or StatefulSet (use --force to override): {pods...}'
    - 'cannot delete Pods not managed by'
    - 'pods not managed by ReplicationController, ReplicaSet, Job, DaemonSet or StatefulSet (use --force to override): {pods...}'
  en:
    title: drain stopped because pods without a controller would not be recreated
    why: 'Affected pods: {pods|those that no workload owns}.'
    fix: Save their manifests if you need them.
  zh:
    title: drain 已停止：没有控制器的 Pod 删除后不会重建
    why: '受影响的 Pod：{pods|不属于任何工作负载的 Pod}。'
    fix: 如有需要，先保存它们的清单。
  last_resort:
    - needs: refusal
      en: Then rerun with `--force`, which deletes these pods permanently.
      zh: 然后加上 `--force` 重新执行，这会永久删除这些 Pod。
  samples:
    - 'error: unable to drain node "node-1" due to error: cannot delete Pods that declare no controller (use --force to override): shop/debug, continuing command...'

- id: drain-disruption-budget
  source: kubernetes/kubernetes pkg/registry/core/pod/storage/eviction.go
  severity: warning
  role: cause
  speakers: any
  superseded_by: pdb-blocks-drain
  patterns: 'Cannot evict pod as it would violate the pod''s disruption budget'
  en:
    title: a PodDisruptionBudget is blocking the pod's eviction
    why: Usually too few of the application's pods are ready, or the budget allows no disruptions. A new or changed budget also blocks evictions until it has been processed. `kubectl drain` retries every five seconds.
    fix: Wait for the replacement pods to become ready. If the drain stays blocked, add a replica, or temporarily relax the budget at the risk of downtime.
  zh:
    title: PodDisruptionBudget 目前不允许驱逐该 Pod
    why: 通常是该应用就绪的 Pod 太少，或者其预算完全不允许中断。新建或刚修改的预算在处理完成之前也会阻止驱逐。`kubectl drain` 每五秒重试一次。
    fix: 等待替代的 Pod 就绪。如果 drain 一直受阻，增加一个副本，或临时放宽预算（有服务中断的风险）。
  next:
    - run: 'kubectl get pdb -A'
      en: which budget has ALLOWED DISRUPTIONS at 0
      zh: 哪个预算的 ALLOWED DISRUPTIONS 为 0
  samples:
    - 'error when evicting pods/"web-7d4b9c6f5-x2x4z" -n "shop" (will retry after 5s): Cannot evict pod as it would violate the pod''s disruption budget.'

- id: rollout-waiting
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go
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
    title: 'the rollout is in progress'
    why: kubectl is waiting for the workload's pods to be updated and become ready.
    fix: Wait for the rollout to finish. If it stalls, check the new pods.
  zh:
    title: 滚动更新正在进行
    why: kubectl 正在等待该工作负载的 Pod 完成更新并就绪。
    fix: 等待滚动更新完成。如果停滞，请检查新的 Pod。
  samples:
    - 'Waiting for deployment "web" rollout to finish: 1 old replicas are pending termination...'

- id: wait-timed-out
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/wait/error.go
  severity: warning
  role: outcome
  speakers: [tool, installer]
  patterns:
    - 'error: timed out waiting for the condition on {what}'
    - 'timed out waiting for the condition on {what}'
    - 'error: timed out waiting for the condition'
  en:
    title: 'timed out waiting for {what|the object} to reach the expected state'
    why: With kubectl, the timeout stops only the wait, and the operation continues in the cluster. An installer such as Helm may also mark the run as failed or roll it back.
    fix: Check the object's status and events. If it only needs more time, retry with a longer `--timeout`.
  zh:
    title: '等待 {what|该对象} 达到预期状态时超时'
    why: 对于 kubectl，超时只会结束等待，操作仍在集群中继续。Helm 等安装工具还可能将此次运行标记为失败或回滚。
    fix: 查看其状态和事件；如果只是需要更多时间，用更长的 `--timeout` 重试。
  next:
    - run: 'kubectl describe {what}{in}'
      en: the conditions and events
      zh: 状况和事件
  samples:
    - 'error: timed out waiting for the condition on pods/web-7d4b9c6f5-x2x4z'

- id: rollout-no-history
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollback.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error: no rollout history found for deployment "{workload}"'
    - 'error: no last revision to roll back to'
    - 'error: unable to find the specified revision'
    - 'error: unable to find specified revision {revision} in history'
  en:
    title: the revision to roll back to does not exist
    why: The workload has only one revision, the revision number is wrong, or revisionHistoryLimit pruned it.
    fix: Choose a revision from the rollout history, or apply the previous manifest or image manually.
  zh:
    title: 要回滚到的版本不存在
    why: 该工作负载只有一个版本、版本号有误，或该版本已被 revisionHistoryLimit 清除。
    fix: 从发布历史中选择一个版本，或手动应用之前的清单或镜像。
  next:
    - run: 'kubectl rollout history deploy,sts,ds{in}'
      en: the available revisions
      zh: 保留的版本
  samples:
    - 'error: no rollout history found for deployment "web"'

# Notices that frighten without need.

- id: kubectl-defaulted-container
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/podcmd/podcmd.go
  severity: harmless
  site: [kubectl]
  role: noise
  speakers: any
  patterns:
    - 'Defaulted container "{container}" out of'
    - 'Defaulting container name to'
    - 'Defaulting debug container name to'
  en:
    title: 'no container was specified, so kubectl used a default'
    why: Use `-c` to specify a different container.
    fix: No action is needed.
  zh:
    title: 未指定容器，kubectl 自动选择了一个
    why: 如需指定其他容器，请加 `-c`。
    fix: 无需处理。
  samples:
    - 'Defaulted container "web" out of: web, istio-proxy, istio-init (init)'

- id: kubectl-deprecated-api
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/deprecation/deprecation.go
  severity: harmless
  site: [kubectl]
  role: noise
  speakers: any
  patterns:
    - 'is deprecated in v{version}, unavailable in v{end}'
    - 'is deprecated in v{version}'
  en:
    title: 'this API version is deprecated'
    why: The API still works, but may be removed in a later Kubernetes release.
    fix: Migrate to the replacement API before upgrading to a release that removes this one.
  zh:
    title: 该 API 版本已弃用
    why: 该 API 仍可使用，但可能在后续的 Kubernetes 版本中移除。
    fix: 在升级到移除该 API 的版本之前，迁移到替代的 API。
  samples:
    - 'Warning: policy/v1beta1 PodDisruptionBudget is deprecated in v1.21+, unavailable in v1.25+; use policy/v1 PodDisruptionBudget'

- id: kubectl-last-applied-missing
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go
  severity: harmless
  site: [kubectl]
  role: noise
  speakers: any
  patterns: 'is missing the kubectl.kubernetes.io/last-applied-configuration annotation'
  en:
    title: 'kubectl is adding the missing last-applied-configuration annotation'
    why: The object was not created with client-side `kubectl apply`, which uses this annotation to track changes.
    fix: No action is needed.
  zh:
    title: kubectl 会自动补上缺少的注解 last-applied-configuration
    why: 该对象不是用客户端 `kubectl apply` 创建的，而它依靠此注解跟踪变更。
    fix: 无需处理。
  samples:
    - 'Warning: resource deployments/web is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply.'

- id: attach-without-tty
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/attach/attach.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Unable to use a TTY - container {container} did not allocate one'
  en:
    title: 'container {container} has no terminal to attach to'
    why: 'The container was created without `tty: true`, which cannot be changed in an existing pod.'
    fix: 'For a shell, use exec instead of attach. If this is a sidecar, select your container with `-c`. To attach to the main process, set `stdin: true` and `tty: true` in the workload''s pod template.'
  zh:
    title: '容器 {container} 没有可连接的终端'
    why: '创建容器时没有设置 `tty: true`，而已有 Pod 的该字段不能修改。'
    fix: '如需 shell，用 exec 代替 attach。如果这是 sidecar 容器，用 `-c` 指定你的容器。如需连接主进程，在工作负载的 Pod 模板中设置 `stdin: true` 和 `tty: true`。'
  samples:
    - 'error: Unable to use a TTY - container mill did not allocate one'

- id: kubectl-notice
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/attach/attach.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/exec/exec.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/delete/delete.go
  severity: harmless
  site: [kubectl]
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
    title: 'this is a notice, not an error'
    why: The message does not mean that the command failed.
    fix: No action is needed now. Replace any deprecated API or label that the message names before you upgrade.
  zh:
    title: 这是提示，不是错误
    why: 该消息并不表示命令失败。
    fix: 目前无需处理。如果消息提到已弃用的 API 或标签，请在升级前替换。
  variants:
    - when: {contains: ['group-readable', 'world-readable']}
      en:
        title: 'other local users can read the kubeconfig'
        why: 'The command still works, but the file may contain cluster credentials.'
        fix: 'Restrict the file to its owner with `chmod 600`.'
      zh:
        title: '本机的其他用户可以读取 kubeconfig'
        why: '命令仍能执行，但该文件可能包含集群凭据。'
        fix: '用 `chmod 600` 将该文件限制为仅属主可访问。'
    - when: {contains: ['Immediate deletion']}
      en:
        title: 'kubectl did not wait for the force-deleted object to terminate'
        why: 'A force-deleted pod''s containers may keep running on the node.'
        fix: 'For a stateful pod, confirm that the old containers have stopped: two running copies can corrupt data.'
      zh:
        title: 'kubectl 没有等待被强制删除的对象终止'
        why: 'Pod 被强制删除后，其容器可能仍在节点上运行。'
        fix: '对于有状态的 Pod，请确认旧容器已停止：两个副本同时运行可能损坏数据。'
  samples:
    - 'If you don''t see a command prompt, try pressing enter.'
    - 'Warning: deleting cluster-scoped resources, not scoped to the provided namespace'

- id: kubectl-nothing-found
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/describe/describe.go
  severity: info
  site: [kubectl]
  role: state
  speakers: any
  patterns: 'No resources found in {space} namespace'
  en:
    title: 'no matching resources were found in the namespace {space}'
    why: The objects may be in another namespace, or a selector may exclude them.
    fix: Search all namespaces with `-A`.
  zh:
    title: '命名空间 {space} 中没有匹配的资源'
    why: 对象可能在其他命名空间中，或被选择算符排除。
    fix: 加上 `-A` 在所有命名空间中查找。
  samples:
    - 'No resources found in shop namespace.'

- id: kubectl-version-skew
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/version/skew_warning.go
  severity: harmless
  site: [kubectl, api-server]
  role: noise
  speakers: any
  patterns: 'version difference between client ({client}) and server ({server}) exceeds the supported minor version skew'
  en:
    title: 'kubectl {client} and the server {server} exceed the supported version skew'
    why: Most commands still work, but some may fail or show incomplete output.
    fix: Install a kubectl within one minor version of the server.
  zh:
    title: kubectl {client} 与服务器 {server} 的版本差超出支持范围
    why: 多数命令仍能正常工作，少数可能失败或显示不正确。
    fix: 安装与服务器相差不超过一个次要版本的 kubectl。
  samples:
    - 'WARNING: version difference between client (1.33) and server (1.30) exceeds the supported minor version skew of +/-1'

# Programs that use client-go.

- id: reflector-forbidden
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/cache/reflector.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/errors.go
  severity: critical
  site: [pod, api-server]
  role: cause
  certain: true
  speakers: any
  tags: [grants]
  signal: rbac-forbidden-app
  superseded_by: rbac-forbidden-app
  patterns:
    - 'failed to list {type}: {resource} is forbidden: User "system:serviceaccount:{space}:{account}" cannot list resource "{what}"'
    - 'Failed to watch {type}: {resource} is forbidden: User "system:serviceaccount:{space}:{account}" cannot list resource "{what}"'
    - 'err="{resource} is forbidden: User "system:serviceaccount:{space}:{account}" cannot watch resource "{what}"'
  brief: [Forbidden to list or watch, 无权列出或监视]
  en:
    title: 'the service account {account} is not allowed to list or watch {what}'
    why: The client keeps retrying and cannot sync these objects. Many controllers do not start until their caches have synced.
    fix: 'Grant list and watch on {what} to {space}/{account}. If the message says "at the cluster scope", use a ClusterRole and ClusterRoleBinding; a Role is not enough.'
  zh:
    title: '服务账号 {account} 无权对 {what} 执行 list 或 watch'
    why: 客户端会不断重试，但无法同步这些对象。许多控制器在缓存同步完成之前不会启动。
    fix: '授予 {space}/{account} 对 {what} 的 list 和 watch 权限。如果消息中有“at the cluster scope”，需使用 ClusterRole 和 ClusterRoleBinding，仅有 Role 不够。'
  next:
    - run: 'kubectl auth can-i list {what} -A --as=system:serviceaccount:{space}:{account}'
      en: whether list is now allowed in all namespaces
      zh: 现在是否可以在所有命名空间中执行 list
  samples:
    - 'failed to list *v1.Pod: pods is forbidden: User "system:serviceaccount:shop:operator" cannot list resource "pods" in API group "" at the cluster scope'

- id: reflector-unreachable
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/cache/reflector.go
  severity: critical
  site: [pod, api-server]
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
  brief: [Cannot reach the API server, 无法访问 API Server]
  en:
    title: the client cannot reach the API server
    why: Usually kube-apiserver is down or restarting, or the network path to it is broken. If the message names a conversion webhook, it is the API server that cannot reach that webhook.
    fix: Check that kube-apiserver is running. If it is, and only this pod is affected, check the pod network and kube-proxy on its node.
  zh:
    title: 客户端无法连接 API Server
    why: 通常是 kube-apiserver 已停止或正在重启，或者到它的网络中断。如果消息提到转换 webhook，则是 API Server 无法连接该 webhook。
    fix: 确认 kube-apiserver 正在运行。如果它在运行且只有该 Pod 受影响，检查其节点上的 Pod 网络和 kube-proxy。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server is ready
      zh: API Server 是否就绪
  variants:
    - when: {contains: ['Failed to initialize Calico datastore']}
      en:
        title: 'Calico cannot initialize its datastore'
        why: 'Usually the API server (or etcd, if Calico uses it directly) is unreachable. Rejected credentials, missing permissions or missing CRDs have the same effect.'
        fix: 'Read the error in this or the preceding log lines. For a timeout or refused connection, check kube-proxy and the pod network on this node, then kube-apiserver.'
      zh:
        title: 'Calico 无法初始化其数据存储'
        why: '通常是 API Server（如果 Calico 直接使用 etcd，则是 etcd）不可达。凭据被拒绝、缺少权限或缺少 CRD 也会导致此错误。'
        fix: '查看此行或前几行日志中的错误。如果是超时或连接被拒绝，检查该节点上的 kube-proxy 和 Pod 网络，再检查 kube-apiserver。'
    - when: {contains: ['//localhost', '//127.0.0.1', 'pkg/kubelet']}
      en:
        title: 'the client cannot reach the API server'
        why: 'Usually kube-apiserver is not running on the control-plane node, often because etcd is down. The client is on a node, and connects to a control-plane node or to a load balancer on its own host.'
        fix: 'On the control-plane node, read the logs of the kube-apiserver and etcd containers. If there are none, read the log of its kubelet. On a worker, also check any node-local load balancer and its backends.'
      zh:
        title: '客户端无法连接 API Server'
        why: '通常是控制平面节点上的 kube-apiserver 没有运行，而这往往是因为 etcd 已停止。该客户端位于节点上，连接的是控制平面节点或本机的负载均衡器。'
        fix: '在控制平面节点上查看 kube-apiserver 和 etcd 容器的日志。如果没有这些容器，查看该节点 kubelet 的日志。在工作节点上，还要检查节点本地的负载均衡器及其后端。'
      next:
        - {node: 'crictl ps -a --name ''kube-apiserver|etcd''', en: 'on a control-plane node: which of the two has exited', zh: '在控制平面节点上：两者中哪个已退出'}
  samples:
    - 'k8s.io/client-go/informers/factory.go:134: Failed to watch *v1.Node: failed to list *v1.Node: Get "https://10.0.0.10:6443/api/v1/nodes?limit=500&resourceVersion=0": dial tcp 10.0.0.10:6443: connect: connection refused'

- id: sa-token-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no API token found for service account {account}, retry after the token'
    - 'No API token found for service account "{account}", retry after the token'
  short_why: [2]
  brief: [Service account has no token, 服务账号没有令牌]
  en:
    title: 'the service account {account} has no token, so its pods are rejected'
    why: Before Kubernetes 1.24, kube-controller-manager created a token Secret for each service account. The controller manager may be down or have no signing key (--service-account-private-key-file).
    fix: Retry if the account was just created. Otherwise check that kube-controller-manager is running with that flag.
  zh:
    title: 服务账号 {account} 没有令牌，因此其 Pod 被拒绝
    why: 在 Kubernetes 1.24 之前，kube-controller-manager 会为每个服务账号创建令牌 Secret。控制器管理器可能没有运行，或缺少签名密钥（--service-account-private-key-file）。
    fix: 如果账号刚刚创建，请重试；否则确认 kube-controller-manager 正在运行且设置了该参数。
  next:
    - kubectl get serviceaccounts{in}
  samples:
    - 'pods "web-" is forbidden: no API token found for service account shop/default, retry after the token is automatically created and added to the service account'

- id: reflector-crd-missing
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/cache/reflector.go; kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'failed to list {type}: the server could not find the requested resource'
    - 'Failed to watch … the server could not find the requested resource'
  en:
    title: 'the client is watching {type|a resource type}, which the cluster does not serve'
    why: The CustomResourceDefinition is missing, or the client uses an API version that this cluster does not have.
    fix: Install the CRDs that match the client's release, or use a release that supports this Kubernetes version.
  zh:
    title: '客户端正在监视 {type|某种资源}，但集群不提供该类型'
    why: 缺少 CustomResourceDefinition，或客户端使用了该集群没有的 API 版本。
    fix: 安装与客户端版本对应的 CRD，或改用支持此 Kubernetes 版本的客户端版本。
  next:
    - run: 'kubectl get crd'
      en: which CRDs are installed
      zh: 已安装的 CRD
  samples:
    - 'failed to list *v1beta1.Ingress: the server could not find the requested resource'

- id: reflector-noise
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/cache/reflector.go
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
    title: 'a watch was closed or a requested revision has expired'
    why: Watches close from time to time, and etcd compacts old revisions. Kubernetes clients reconnect and catch up with the current state.
    fix: Ignore occasional occurrences. If the message repeats constantly, check the connection to the API server and any proxy in between.
  zh:
    title: watch 已关闭，或请求的版本已过期
    why: watch 会不时关闭，etcd 也会压缩旧版本。Kubernetes 客户端会重新连接并同步到最新状态。
    fix: 偶尔出现可以忽略。如果不断重复，检查到 API Server 的连接以及途中的代理。
  samples:
    - 'very short watch: k8s.io/client-go/informers/factory.go:160: Unexpected watch close - watch lasted less than a second and no items received'
    - 'watch of *v1.Pod ended with: too old resource version: 123456 (234567)'
    - 'Unable to decode an event from the watch stream: http2: client connection lost'

- id: api-client-too-old
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to list *v1.{kind}: v1.{list}: Items: []v1.'
    - 'Failed to list *v1.{kind}: v1.{list}.Items: []v1.'
    - 'v1.NodeList: Items: []v1.Node:'
  unless: [expects]
  en:
    title: the client cannot decode the API server's response
    why: Its Kubernetes client library is probably too old for this cluster.
    fix: Upgrade the component that logged this error.
  zh:
    title: 客户端无法解码 API Server 的响应
    why: 其 Kubernetes 客户端库对本集群来说可能过旧。
    fix: 升级记录此错误的组件。
  next:
    - kubectl version
  samples:
    - 'Failed to list *v1.Node: v1.NodeList: Items: []v1.Node: v1.Node: ......'

# Further errors of kubectl.

- id: kubectl-manifest-url
  source: kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/resource/visitor.go
  severity: warning
  site: [kubectl]
  role: wrapper
  certain: true
  speakers: any
  covers: [thing-missing]
  patterns:
    - 'unable to read URL "{url}", server reported {code}, status code={number}'
    - 'unable to read URL "{url}"'
  en:
    title: the manifest at {url} cannot be downloaded
    why: 'The server returned {code|an error}. A 404 usually means that the file has moved or the version in the URL does not exist.'
    fix: For a 404, get the current URL from the project's installation guide. For 401 or 403, download the file with credentials; for 429 or 5xx, retry later.
  zh:
    title: 无法下载 {url} 处的清单
    why: '服务器返回 {code|错误}。404 通常表示文件已移动，或 URL 中的版本不存在。'
    fix: 如果是 404，从该项目的安装文档获取当前的 URL。如果是 401 或 403，带上凭据下载该文件；如果是 429 或 5xx，稍后重试。
  samples:
    - 'error: unable to read URL "https://example.com/v1.2/install.yaml", server reported 404 Not Found, status code=404'

- id: kubectl-openapi-download
  source: kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/resource/query_param_verifier.go
  severity: critical
  site: [kubectl, api-server]
  role: wrapper
  speakers: any
  tags: [blocks-kubectl]
  covers: [connection-timed-out, time-limit-passed]
  superseded_by: [apiserver-down, kubectl-no-config]
  patterns: 'failed to download openapi: {reason...}'
  en:
    title: 'kubectl cannot download the OpenAPI schema to validate the manifest'
    why: 'Usually kubectl cannot reach or authenticate to the API server: {reason}.'
    fix: Fix the connection or credentials. `--validate=false` does not help if the API server is unreachable.
  zh:
    title: 'kubectl 无法下载用于校验清单的 OpenAPI 模式'
    why: '常见原因是 kubectl 无法连接 API Server 或认证失败：{reason}。'
    fix: 先解决连接或凭据问题。API Server 不可达时，`--validate=false` 无济于事。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'error: error validating "web.yaml": error validating data: failed to download openapi: Get "https://10.0.0.10:6443/openapi/v2?timeout=32s": dial tcp 10.0.0.10:6443: i/o timeout; if you choose to ignore these errors, turn validation off with --validate=false'

- id: kubectl-schema-error
  source: unconfirmed
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns: 'SchemaError({type}): invalid object doesn''t have additional properties'
  en:
    title: kubectl cannot parse the cluster's OpenAPI schema
    why: Usually kubectl is much older than the cluster.
    fix: Install a kubectl within one minor version of the server. Run `which kubectl` to check whether an old copy, such as Docker Desktop's, comes first in the PATH.
  zh:
    title: kubectl 无法解析集群的 OpenAPI 模式
    why: 通常是 kubectl 比集群旧得多。
    fix: 安装与服务器相差不超过一个次要版本的 kubectl；`which kubectl` 可查看 PATH 中是否有旧版本（例如 Docker Desktop 自带的）排在前面。
  next:
    - run: 'kubectl version'
      en: the version skew between client and server
      zh: 客户端与服务器的版本差
  samples:
    - 'error: SchemaError(io.k8s.api.core.v1.ContainerState): invalid object doesn''t have additional properties'

- id: kubectl-unknown-command
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  tags: [wrong-command]
  patterns:
    - 'unknown command "{command}" for "kubectl"'
    - 'unknown command "{command}" for "oc"'
    - 'unknown command "{command}" for "helm"'
  en:
    title: 'the subcommand {command} is not recognized'
    why: 'It is misspelled, does not exist in this version of the tool, or belongs to a plugin that is not installed (for kubectl, an executable named kubectl-{command} in the PATH).'
    fix: Correct the spelling, check which commands this version offers with `--help`, or install the plugin.
  zh:
    title: '无法识别子命令 {command}'
    why: '拼写有误、该版本的工具没有此命令，或它属于尚未安装的插件（对 kubectl 而言，即 PATH 中名为 kubectl-{command} 的程序）。'
    fix: 修正拼写，用 `--help` 查看该版本提供的命令，或安装插件。
  variants:
    - when: {contains: ['"init" for "helm"']}
      certain: true
      en:
        title: 'the subcommand init was removed in Helm 3'
        why: 'The instructions are for Helm 2, in which this command installed Tiller.'
        fix: 'Skip this step and any other step for Tiller. Helm needs only a kubeconfig.'
      zh:
        title: '子命令 init 已在 Helm 3 中移除'
        why: '所用的教程针对 Helm 2，该命令当时用于安装 Tiller。'
        fix: '跳过这一步以及其他与 Tiller 有关的步骤。Helm 只需要 kubeconfig。'
  samples:
    - 'error: unknown command "neat" for "kubectl"'
    - 'error: unknown command "oidc-login" for "kubectl"'

- id: kubectl-got-web-page
  source: unconfirmed
  severity: critical
  site: [kubectl]
  role: cause
  speakers: any
  tags: [blocks-kubectl]
  patterns:
    - 'current server API group list: <html'
    - 'current server API group list: <!DOCTYPE html'
    - 'unable to parse the server version: invalid character ''<'''
  en:
    title: kubectl received a web page instead of the Kubernetes API
    why: Usually kubectl found no kubeconfig and used localhost:8080, where another program such as Jenkins listens, or a proxy returned its own page.
    fix: Set KUBECONFIG for the user or job that runs kubectl. If it is already set, check the server address in it, and bypass the proxy with NO_PROXY.
  zh:
    title: kubectl 收到的是网页，而不是 Kubernetes API 的响应
    why: 通常是 kubectl 没有找到 kubeconfig，于是访问了 localhost:8080，而那里运行着 Jenkins 等其他程序；也可能是代理返回了自己的页面。
    fix: 为运行 kubectl 的用户或任务设置 KUBECONFIG。如果已经设置，请检查其中的服务器地址，并用 NO_PROXY 绕过代理。
  next:
    - {run: kubectl config view --minify, en: the server address that kubectl uses, zh: kubectl 使用的服务器地址}
  samples:
    - "couldn't get current server API group list: <html><head><title>Sign in</title></head>"
    - "error: unable to parse the server version: invalid character '<' looking for beginning of value"

- id: cli-unknown-flag
  source: spf13/pflag flag.go
  severity: warning
  role: cause
  speakers: any
  stated: [tool, flag]
  en:
    title: 'the flag {flag} is not recognized by {tool}'
    why: 'The flag is misspelled, belongs to another subcommand, or does not exist in this version of {tool}. The command did not run.'
    fix: 'Correct the flag. Run the command with `--help` to list its flags.'
  zh:
    title: '{tool} 无法识别参数 {flag}'
    why: '该参数拼写有误、属于其他子命令，或在该版本的 {tool} 中不存在。命令没有执行。'
    fix: '修正该参数。在命令后加 `--help` 可列出它的参数。'
  variants:
    - when: {facts: [typed=helm]}
      en:
        title: 'the flag {flag} is not recognized by {tool}'
        why: 'The flag is misspelled, belongs to another subcommand, or was removed, like `--name` and `--purge` in Helm 3.'
        fix: 'Correct or remove the flag; `--help` lists the valid ones. The release name is the first argument and needs no flag.'
      zh:
        title: '{tool} 无法识别参数 {flag}'
        why: '该参数拼写有误、属于其他子命令或已被移除，例如 Helm 3 移除了 `--name` 和 `--purge`。'
        fix: '修正或去掉该参数；`--help` 可列出有效的参数。release 名称直接作为第一个位置参数即可。'
    # Keeps the general text for the tools and subcommands that the remaining variants do not cover.
    - when: {facts: ['not typed=kubectl|k|oc', 'not typed=exec|run|version|get|secret', 'typed=generic|tls|docker-registry']}
      en:
        title: 'the flag {flag} is not recognized by {tool}'
        why: 'The flag is misspelled, belongs to another subcommand, or does not exist in this version of {tool}. The command did not run.'
        fix: 'Correct the flag. Run the command with `--help` to list its flags.'
      zh:
        title: '{tool} 无法识别参数 {flag}'
        why: '该参数拼写有误、属于其他子命令，或在该版本的 {tool} 中不存在。命令没有执行。'
        fix: '修正该参数。在命令后加 `--help` 可列出它的参数。'
    - when: {facts: [typed=exec]}
      certain: true
      en:
        title: 'the flag {flag} is not recognized by {tool}'
        why: 'Every flag that does not follow `--` is read by {tool}, even if it is meant for the container''s command.'
        fix: 'Put the container''s command and its flags after `--`, as in `-- ls -l`. If the flag is meant for {tool}, check it with `--help`.'
      zh:
        title: '{tool} 无法识别参数 {flag}'
        why: '不在 `--` 之后的参数都由 {tool} 解析，即使它本属于容器中的命令。'
        fix: '把容器中的命令及其参数写在 `--` 之后，例如 `-- ls -l`。如果该参数是给 {tool} 的，用 `--help` 核对。'
    - when: {facts: ['says=flag: --replicas|flag: --generator']}
      en:
        title: 'the flag {flag} is not recognized by {tool}'
        why: 'The flag usually comes from old instructions for `kubectl run`, which has created only single pods since 1.18.'
        fix: 'Remove the flag. For several replicas, write `create deployment` instead of `run`, with `--replicas`.'
      zh:
        title: '{tool} 无法识别参数 {flag}'
        why: '该参数通常来自 `kubectl run` 的旧教程，而该命令从 1.18 起只创建单个 Pod。'
        fix: '去掉该参数。如需多个副本，把 `run` 换成 `create deployment`，并指定 `--replicas`。'
    - when: {facts: ['says=flag: --short|flag: --export']}
      certain: true
      en:
        title: 'the flag {flag} is not recognized by {tool}'
        why: 'The flags `version --short` and `get --export` were removed from kubectl.'
        fix: 'Run the command without {flag}.'
      zh:
        title: '{tool} 无法识别参数 {flag}'
        why: 'kubectl 已移除 `version --short` 和 `get --export` 这两个参数。'
        fix: '去掉 {flag} 后重新执行命令。'
    - when: {facts: ['says=flag: --from-literal|flag: --from-file|flag: --from-env-file']}
      en:
        title: 'the flag {flag} is not recognized by {tool}'
        why: 'Usually the word `generic` is missing after `create secret`.'
        fix: 'Write `create secret generic NAME` or `create configmap NAME`, followed by `--from-literal`, `--from-file` or `--from-env-file`.'
      zh:
        title: '{tool} 无法识别参数 {flag}'
        why: '通常是 `create secret` 之后漏写了 `generic`。'
        fix: '写成 `create secret generic NAME` 或 `create configmap NAME`，后接 `--from-literal`、`--from-file` 或 `--from-env-file`。'

- id: cli-unknown-command
  source: spf13/cobra args.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  stated: [tool, command]
  en:
    title: 'the subcommand {command} is not recognized by {tool}'
    why: 'The subcommand is misspelled or does not exist in this version of {tool}. The command did not run.'
    fix: 'Correct the spelling. Run {tool} with `--help` to list its subcommands.'
  zh:
    title: '{tool} 无法识别子命令 {command}'
    why: '该子命令拼写有误，或在该版本的 {tool} 中不存在。命令没有执行。'
    fix: '修正拼写。在 {tool} 后加 `--help` 可列出它的子命令。'

- id: cli-flag-value
  source: spf13/pflag flag.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  stated: [tool, flag]
  en:
    title: 'the flag {flag} of {tool} has a missing or invalid value'
    why: 'The value was left out or has the wrong type. An unset shell variable also leaves a flag without its value. The command did not run.'
    fix: 'Give {flag} a valid value. Run the command with `--help` to see what the flag accepts.'
  zh:
    title: '{tool} 的参数 {flag} 缺少取值或取值无效'
    why: '取值被遗漏或类型不对。未设置的 shell 变量也会使参数缺少取值。命令没有执行。'
    fix: '为 {flag} 提供有效的取值。在命令后加 `--help` 可查看该参数接受的值。'

- id: rollout-not-supported
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/objectpauser.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'rollout status is only available for RollingUpdate strategy type'
    - '" pausing is not supported'
    - '" resuming is not supported'
    - '" restarting is not supported'
    - 'no status viewer has been implemented for'
    - 'no history viewer has been implemented for'
    - 'no rollbacker has been implemented for'
  en:
    title: 'this `kubectl rollout` command does not apply to the object'
    why: 'Only Deployments can be paused and resumed. Status, history, undo and restart also work for StatefulSets and DaemonSets; status needs the RollingUpdate strategy.'
    fix: 'Run the command on the workload that owns the pods. With the OnDelete strategy, delete the pods to update them.'
  zh:
    title: '该 `kubectl rollout` 命令不适用于此对象'
    why: '只有 Deployment 可以暂停和恢复。查看状态、历史、回滚和重启也适用于 StatefulSet 和 DaemonSet；查看状态要求使用 RollingUpdate 策略。'
    fix: '对拥有这些 Pod 的工作负载执行该命令。使用 OnDelete 策略时，删除 Pod 即可更新。'
  samples:
    - 'error: statefulsets.apps "db" pausing is not supported'

- id: rollout-nothing-to-do
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/objectpauser.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_restart.go
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'deployments.apps "{workload}" is already paused'
    - 'deployments.apps "{workload}" is not paused'
    - 'failed to create patch for {workload}: if restart has already been triggered within the past second'
  en:
    title: 'the rollout of {workload} is already in the requested state'
    why: 'The workload was already paused or resumed, or was restarted less than a second ago. The command changed nothing.'
    fix: 'Check the rollout with `kubectl rollout status`.'
  zh:
    title: '{workload} 的发布已处于所请求的状态'
    why: '该工作负载已经暂停或恢复，或在不到一秒之前刚被重启。命令没有做任何更改。'
    fix: '用 `kubectl rollout status` 查看发布状态。'
  samples:
    - 'error: deployments.apps "web" is already paused'

- id: rollout-superseded
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollout_status.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/rollout/rollout_status.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'desired revision ({wanted}) is different from the running revision ({running})'
    - 'error: object has been deleted'
  en:
    title: 'the watched rollout was replaced or its workload was deleted'
    why: '`kubectl rollout status` stops when the workload is deleted, or is at a different revision from the one given with --revision.'
    fix: 'Check whether another deployment changed the workload, then watch the current revision.'
  zh:
    title: '所监视的发布已被取代，或其工作负载已被删除'
    why: '工作负载被删除，或其版本与 --revision 指定的不同时，`kubectl rollout status` 会停止。'
    fix: '检查是否有其他部署更改了该工作负载，然后监视当前版本。'
  samples:
    - 'error: desired revision (3) is different from the running revision (4)'

- id: run-pod-failed
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/run/run.go
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'pod {namespace}/{pod} terminated ({reason})'
    - 'pod {namespace}/{pod} failed with unknown exit code'
  en:
    title: 'the command in pod {pod} failed'
    why: '`kubectl run` waited for the container, which exited with an error ({reason|no exit code}).'
    fix: 'Read the output above this line. To inspect the pod afterwards, run it again without --rm.'
  zh:
    title: 'Pod {pod} 中的命令执行失败'
    why: '`kubectl run` 等待的容器因错误退出（{reason|没有退出码}）。'
    fix: '查看这一行上方的输出。如需事后检查该 Pod，去掉 --rm 再运行一次。'
  samples:
    - 'pod default/probe terminated (Error)'

- id: cp-interrupted
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/cp/cp.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Dropping out copy after {count} retries'
    - 'error: tar contents corrupted'
  en:
    title: '`kubectl cp` did not copy the whole archive'
    why: 'The stream from the container ended early or did not have the expected content. Large files often hit a proxy timeout.'
    fix: 'Copy again with `--retries=10`, and compare the checksums of both files.'
  zh:
    title: '`kubectl cp` 没有复制完整的归档'
    why: '来自容器的数据流提前结束，或内容与预期不符。大文件经常遇到代理超时。'
    fix: '加上 `--retries=10` 重新复制，并比较两个文件的校验和。'
  samples:
    - 'Dropping out copy after 0 retries'

- id: logs-pod-unscheduled
  source: kubernetes/kubernetes pkg/registry/core/pod/strategy.go
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'pod {pod} does not have a host assigned'
  en:
    title: 'the pod {pod} is not scheduled to a node yet'
    why: 'A Pending pod without a node has no running container, so it has no logs and cannot run a command.'
    fix: 'Read the FailedScheduling event of the pod.'
  zh:
    title: 'Pod {pod} 尚未调度到节点'
    why: '没有节点的 Pending Pod 没有运行中的容器，因此没有日志，也无法执行命令。'
    fix: '查看该 Pod 的 FailedScheduling 事件。'
  next:
    - 'kubectl describe pod {pod}'
  samples:
    - 'Error from server (BadRequest): pod web-1 does not have a host assigned'

- id: logs-container-gone
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: info
  role: state
  speakers: any
  patterns:
    - 'container "{container}" in pod "{pod}" is terminated'
    - 'container "{container}" in pod "{pod}" is not available'
  en:
    title: 'the container {container} has no log on its node'
    why: 'The container never started or has been removed, for example after an eviction.'
    fix: 'Check the pod''s status and events instead.'
  zh:
    title: '容器 {container} 在节点上没有日志'
    why: '该容器从未启动，或已被移除，例如在驱逐之后。'
    fix: '改为查看该 Pod 的状态和事件。'
  next:
    - 'kubectl describe pod {pod}'
  samples:
    - 'Error from server (BadRequest): container "web" in pod "web-1" is terminated'

- id: log-not-fetched
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go; kubernetes/kubernetes staging/src/k8s.io/cri-client/pkg/logs/logs.go; replicatedhq/troubleshoot pkg/collect/logs.go
  severity: info
  role: state
  speakers: any
  patterns:
    - 'failed to try resolving symlinks in path … no such file or directory'
    - 'failed to get log stream: the server rejected our request for an unknown reason'
    - 'failed to get log stream: the server could not find the requested resource'
    - 'Request log error: the server could not find the requested resource'
    - 'Request log error: pods "{pod}" not found'
  en:
    title: 'the log of this container could not be fetched'
    why: 'This error was written in place of the log and does not come from the application. The container had not started, or it or its log had been removed.'
    fix: 'Fetch the log again with `kubectl logs`, or check the pod''s status and events.'
  zh:
    title: '未能获取该容器的日志'
    why: '这条错误取代了日志，并非来自应用。容器当时尚未启动，或容器或其日志已被移除。'
    fix: '用 `kubectl logs` 重新获取日志，或查看该 Pod 的状态和事件。'
  samples:
    - 'Request log error: the server could not find the requested resource (get pods web-1)'

- id: log-request-failed
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/clusterinfo/clusterinfo_dump.go; replicatedhq/troubleshoot pkg/collect/logs.go
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Request log error: Get "https:'
    - 'failed to get log stream: Get "https:'
  en:
    title: 'the request for this container''s log failed'
    why: 'The collector wrote this error in place of the log, so it does not come from the application. The API server or the node''s kubelet was unreachable.'
    fix: 'Check that the pod''s node is Ready, and fetch the log again with `kubectl logs`.'
  zh:
    title: '获取该容器日志的请求失败'
    why: '这条错误是收集工具写在日志位置上的，并非来自应用。当时无法访问 API Server 或节点的 kubelet。'
    fix: '确认 Pod 所在的节点处于 Ready，再用 `kubectl logs` 重新获取日志。'
  samples:
    - 'failed to get log stream: Get "https://10.0.0.2:10250/containerLogs/shop/web-1/web": dial tcp 10.0.0.2:10250: i/o timeout'

- id: kubectl-usage
  source: kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/resource/builder.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  tags: [wrong-command]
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
    - 'error: required resource not specified'
    - 'error: source and destination are required'
    - 'error: one of src or dest must be a'
    - 'error: filespec must match the canonical format'
    - 'error: filepath can not be empty'
    - 'error: NAME is required for run'
    - 'error: required flag(s) "image" not set'
    - 'error: required flag(s) "replicas" not set'
    - 'error: --rm should only be used for attached containers'
    - 'error: -i/--stdin is required for containers with -t'
    - 'error: --port must be set when exposing a service'
    - 'error: --dry-run=[server|client] can''t be used with attached containers'
    - 'error: revision must be a positive integer'
    - 'error: invalid restart policy:'
    - 'error: invalid image pull policy:'
    - 'exec [POD] [COMMAND] is not supported anymore'
    - 'error: You must specify the type of resource to'
    - 'TYPE/NAME and list of ports are required for port-forward'
    - 'couldn''t find port via --port flag or introspection'
    - 'error: invalid taint spec:'
    - 'error: invalid taint effect:'
    - 'at least one taint update is required'
  en:
    title: 'the kubectl arguments are invalid'
    why: 'A required argument is missing, or the names, types and flags cannot be combined.'
    fix: 'Check the syntax with `--help`, for example `kubectl get pod web-1 -n shop` or `kubectl exec web-1 -- ls`.'
  zh:
    title: 'kubectl 的参数无效'
    why: '缺少必需的参数，或名称、类型和选项的组合有误。'
    fix: '用 `--help` 核对语法，例如 `kubectl get pod web-1 -n shop` 或 `kubectl exec web-1 -- ls`。'
  variants:
    - when: {contains: ['exec [POD]', 'at least one command for']}
      en:
        title: 'kubectl exec needs `--` followed by a command'
        why: 'The `--` that separates kubectl''s arguments from the container''s command is missing, or no command follows it.'
        fix: 'Put the command after `--`, as in `kubectl exec -it NAME -- sh`.'
      zh:
        title: 'kubectl exec 需要 `--` 及其后的命令'
        why: '缺少分隔 kubectl 参数与容器命令的 `--`，或其后没有命令。'
        fix: '把命令写在 `--` 之后，例如 `kubectl exec -it NAME -- sh`。'
    - when: {contains: ['"image" not set']}
      certain: true
      en:
        title: 'the command does not specify an image'
        why: 'The required flag `--image` is missing. The name in the command only names the new object.'
        fix: 'Add `--image=IMAGE` before any `--`.'
      zh:
        title: '命令没有指定镜像'
        why: '缺少必需的 `--image` 参数。命令中的名称只是新对象的名称。'
        fix: '加上 `--image=IMAGE`；如果有 `--`，须写在它之前。'
    - when: {contains: ['"replicas" not set']}
      certain: true
      en:
        title: 'the command does not specify the number of replicas'
        why: 'The required flag `--replicas` is missing.'
        fix: 'Pass the number as `--replicas=COUNT`.'
      zh:
        title: '命令没有指定副本数'
        why: '缺少必需的 `--replicas` 参数。'
        fix: '用 `--replicas=COUNT` 指定数量。'
    - when: {contains: ['Unexpected args'], facts: ['typed=-f|--filename']}
      certain: true
      en:
        title: 'the command has extra arguments besides its file'
        why: 'Each `-f` takes one path, but a wildcard or an unquoted space produces several.'
        fix: 'Pass the directory with `-f DIRECTORY`, or repeat `-f` for each file. Quote a path that contains spaces. Remove any resource type or name, and retype a copied flag with plain hyphens.'
      zh:
        title: '命令中除文件外还有多余的参数'
        why: '每个 `-f` 只接受一个路径，而通配符或未加引号的空格会产生多个。'
        fix: '用 `-f DIRECTORY` 指定目录，或为每个文件各写一个 `-f`。含空格的路径要加引号。去掉资源类型和名称；复制来的参数要用半角连字符重新输入。'
    - when: {contains: ['.yaml]', '.yml]', '.json]', 'one of -f and -k']}
      certain: true
      en:
        title: 'the manifest is not passed with `-f`'
        why: 'kubectl reads a manifest only if its path follows `-f`.'
        fix: 'Write `-f FILE` for each manifest, or `-k DIRECTORY` for a kustomization.'
      zh:
        title: '没有用 `-f` 指定清单'
        why: '只有路径写在 `-f` 之后，kubectl 才会读取该清单。'
        fix: '每个清单都写成 `-f FILE`；kustomization 则写成 `-k DIRECTORY`。'
    - when: {contains: ['no need to specify a resource type']}
      certain: true
      en:
        title: 'the command mixes the forms `TYPE NAME` and `TYPE/NAME`'
        why: 'kubectl reads any argument with a slash as `TYPE/NAME`, so the type is given twice.'
        fix: 'Write either `TYPE NAME` or `TYPE/NAME`. If the word before the slash is a namespace, pass it with `-n` instead.'
      zh:
        title: '命令混用了 `TYPE NAME` 和 `TYPE/NAME` 两种写法'
        why: 'kubectl 把带斜杠的参数都当作 `TYPE/NAME`，因此类型被指定了两次。'
        fix: '只使用 `TYPE NAME` 或 `TYPE/NAME` 中的一种。如果斜杠前是命名空间，请改用 `-n` 指定。'
    - when: {contains: ['required resource not specified', 'must specify the type of resource']}
      certain: true
      en:
        title: 'the command does not specify a resource type'
        why: 'The resource type after the subcommand is missing.'
        fix: 'Add a type, as in `kubectl get pods`. `kubectl api-resources` lists the types.'
      zh:
        title: '命令没有指定资源类型'
        why: '子命令之后缺少资源类型。'
        fix: '加上类型，例如 `kubectl get pods`。`kubectl api-resources` 可列出所有类型。'
    - when: {contains: ['by name across all namespaces']}
      certain: true
      en:
        title: 'a name cannot be combined with `--all-namespaces`'
        why: 'A name identifies an object only within one namespace.'
        fix: 'Replace `-A` with `-n` and the namespace. To search all namespaces, replace the name with `--field-selector metadata.name=NAME`.'
      zh:
        title: '名称不能与 `--all-namespaces` 同时使用'
        why: '名称只在一个命名空间内唯一标识对象。'
        fix: '把 `-A` 换成 `-n` 和命名空间。如需搜索所有命名空间，把名称换成 `--field-selector metadata.name=NAME`。'
    - when: {contains: ['were provided, but no name']}
      en:
        title: 'the command has a resource type but no name'
        why: 'The object''s name is missing, or comes from an empty variable.'
        fix: 'Add the name after the type, or select objects with `-l KEY=VALUE`.'
      zh:
        title: '命令只有资源类型，没有名称'
        why: '缺少对象名称，或名称来自一个空变量。'
        fix: '在类型之后加上名称，或用 `-l KEY=VALUE` 选择对象。'
    - when: {contains: ['list of ports are required']}
      certain: true
      en:
        title: 'port-forward needs a target and a port'
        why: 'The port or the target is missing from the command.'
        fix: 'Give the target, then the local and remote ports, as in `svc/NAME 8080:80`.'
      zh:
        title: 'port-forward 需要目标和端口'
        why: '命令中缺少端口或目标。'
        fix: '先写目标，再写本地端口和远端端口，例如 `svc/NAME 8080:80`。'
    - when: {contains: ['via --port flag', '--port must be set']}
      certain: true
      en:
        title: 'kubectl has no port for the new Service'
        why: 'The object declares no port, and the command has no `--port`.'
        fix: 'Add `--port=PORT` with the port on which the application listens.'
      zh:
        title: 'kubectl 无法确定新 Service 的端口'
        why: '该对象没有声明端口，命令中也没有 `--port`。'
        fix: '加上 `--port=PORT`，填入应用监听的端口。'
    - when: {contains: ['invalid taint', 'taint update']}
      en:
        title: 'the taint is not in the form `KEY=VALUE:EFFECT`'
        why: 'The effect is missing or misspelled, or the key or value is invalid.'
        fix: 'Write the taint as `KEY=VALUE:NoSchedule`, with a trailing `-` to remove it. The other effects are PreferNoSchedule and NoExecute, which evicts pods.'
      zh:
        title: '污点不符合 `KEY=VALUE:EFFECT` 格式'
        why: '效果缺失或拼写有误，或者键、值不合法。'
        fix: '把污点写成 `KEY=VALUE:NoSchedule`；如需移除，在末尾加 `-`。其他效果还有 PreferNoSchedule 和会驱逐 Pod 的 NoExecute。'
    - when: {contains: ['one of src or dest']}
      certain: true
      en:
        title: 'kubectl cp needs one local path and one path in a pod'
        why: 'Exactly one path must have a colon, and kubectl also reads a Windows drive letter as a pod name.'
        fix: 'Write the path in the pod as `NAME:/path`, and the local one as a relative path without a drive letter.'
      zh:
        title: 'kubectl cp 需要一个本地路径和一个 Pod 内的路径'
        why: '必须恰好有一个路径带冒号，而 Windows 盘符也会被 kubectl 当作 Pod 名称。'
        fix: 'Pod 内的路径写成 `NAME:/path`，本地路径写成不带盘符的相对路径。'
  samples:
    - 'error: there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. ''kubectl get resource/<resource_name>'' instead of ''kubectl get resource resource/<resource_name>'''
    - 'error: exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead'
    - 'error: invalid taint spec: gpu=true, name part must consist of alphanumeric characters, ''-'', ''_'' or ''.'''

- id: kube-request-not-json
  source: golang/go src/encoding/json/scanner.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Error from server (BadRequest): invalid character {character} looking for beginning of object key string'
    - 'Error from server: invalid character {character} looking for beginning of object key string'
  en:
    title: 'the patch or request is not valid JSON'
    why: 'Usually the shell removed the double quotes around the keys. A trailing comma causes the same error.'
    fix: 'Put the whole JSON in single quotes, with its keys in double quotes. On Windows, save the patch in a file and use `--patch-file FILE`.'
  zh:
    title: '补丁或请求不是有效的 JSON'
    why: '通常是 shell 去掉了键两侧的双引号。末尾多余的逗号也会导致该错误。'
    fix: '用单引号括起整段 JSON，其中的键使用双引号。在 Windows 上，把补丁存入文件并使用 `--patch-file FILE`。'
  samples:
    - 'Error from server (BadRequest): invalid character ''s'' looking for beginning of object key string'

- id: kubectl-taint-missing
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/taint/utils.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error: taint "{taint}" not found'
    - 'taint "node-role.kubernetes.io/{taint}" not found'
  unless: ['label "', 'annotation "']
  en:
    title: 'a node has no {taint} taint to remove'
    why: 'The taint is already gone, or has a different key or effect. With `--all`, every node without the taint reports this.'
    fix: 'Check the taints of the nodes, and use the exact key. If the taint is gone, no action is needed.'
  zh:
    title: '节点上没有可移除的 {taint} 污点'
    why: '该污点已被移除，或其键、效果不同。使用 `--all` 时，每个没有该污点的节点都会报告此消息。'
    fix: '检查节点的污点，并使用准确的键。如果污点已不存在，则无需处理。'
  next:
    - {run: 'kubectl describe nodes', en: 'the keys under Taints', zh: 'Taints 下的键'}
  variants:
    - when: {contains: ['node-role.kubernetes.io/master']}
      certain: true
      en:
        title: 'a node has no master taint to remove'
        why: 'Since Kubernetes 1.25, kubeadm sets only the control-plane taint, which replaced the master taint. Workers have neither.'
        fix: 'Use `node-role.kubernetes.io/control-plane-` in the command. If the output shows the control-plane node as untainted, no action is needed.'
      zh:
        title: '节点上没有可移除的 master 污点'
        why: '从 Kubernetes 1.25 起，kubeadm 只设置 control-plane 污点，不再设置 master 污点。工作节点上两者都没有。'
        fix: '在命令中改用 `node-role.kubernetes.io/control-plane-`。如果输出中控制平面节点显示为 untainted，则无需处理。'
  samples:
    - 'error: taint "gpu" not found'

- id: kubectl-wait-no-match
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/wait/wait.go
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns:
    - 'error: no matching resources found'
  short_why: [2]
  en:
    title: 'kubectl found no matching resources'
    why: When waiting for a condition, `kubectl wait` fails immediately if nothing matches. The objects may not exist yet, or the selector or namespace is wrong.
    fix: 'Check the selector and namespace. For pods that are still being created, run `kubectl rollout status` on their workload instead.'
  zh:
    title: 'kubectl 没有找到匹配的资源'
    why: 等待某个状况时，如果没有匹配的对象，`kubectl wait` 会立即失败。对象可能尚未创建，也可能是选择算符或命名空间有误。
    fix: '检查选择算符和命名空间。如果 Pod 仍在创建中，请改为对其工作负载执行 `kubectl rollout status`。'
  samples:
    - 'error: no matching resources found'

- id: shell-no-matches
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'zsh: no matches found: {pattern...}'
  en:
    title: zsh found no file matching an unquoted glob pattern
    why: zsh expands unquoted `[…]`, `*` and `?` to file names, and does not run the command if nothing matches.
    fix: 'Unless you meant to match local files, put the argument in single quotes, for instance -o jsonpath=''{.items[0].metadata.name}''.'
  zh:
    title: zsh 找不到与未加引号的通配符匹配的文件
    why: zsh 会把未加引号的 `[…]`、`*` 和 `?` 展开为文件名，没有匹配时就不执行命令。
    fix: '如果本意不是匹配本地文件，请用单引号括住该参数，例如 -o jsonpath=''{.items[0].metadata.name}''。'
  samples:
    - 'zsh: no matches found: jsonpath={.items[0].metadata.name}'

- id: kubectl-object-selects-no-pods
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/helpers.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'selector for *{type} not implemented'
    - 'invalid service ''{service}'': Service is defined without a selector'
  en:
    title: 'kubectl cannot choose a pod for an object that has no pod selector'
    why: 'logs, exec, attach and port-forward act on a pod, which kubectl finds through the selector of a workload or Service.'
    fix: 'Name a pod instead. For an Ingress, use a pod of its controller or backend; for a CronJob, use one of its Jobs.'
  zh:
    title: '该对象没有 Pod 选择算符，kubectl 无法据此选择 Pod'
    why: 'logs、exec、attach 和 port-forward 都作用于 Pod，kubectl 通过工作负载或 Service 的选择算符查找 Pod。'
    fix: '改为指定 Pod。对于 Ingress，使用其控制器或后端的 Pod；对于 CronJob，使用它的某个 Job。'
  samples:
    - 'error: cannot get the logs from *v1.CronJob: selector for *v1.CronJob not implemented'

- id: kubectl-jsonpath
  source: kubernetes/kubernetes staging/src/k8s.io/cli-runtime/pkg/printers/jsonpath.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'error: error parsing jsonpath {expression...}'
    - 'error: error executing jsonpath "{expression}": {reason...}'
    - 'error executing jsonpath "{expression...}": Error executing template: {reason...}'
  en:
    title: the JSONPath expression failed
    why: The expression is invalid or does not match the data.
    fix: Compare the expression with the output of `-o json`, and put it in single quotes.
  zh:
    title: JSONPath 表达式无法执行
    why: 表达式无效，或与数据不匹配。
    fix: 用 `-o json` 执行同一命令进行对照；用单引号括住表达式。
  variants:
    - when: {contains: ['length 0']}
      en:
        title: the JSONPath expression takes an item from an empty list
        why: Usually the selector matches no object in this namespace.
        fix: Run the command without `-o jsonpath`. If it lists nothing, correct the selector or the namespace.
      zh:
        title: JSONPath 表达式要从空列表中取值
        why: 通常是选择器在该命名空间中没有匹配到任何对象。
        fix: 去掉 `-o jsonpath` 后重新执行。如果没有列出任何对象，请更正选择器或命名空间。
    - when: {contains: ['unrecognized identifier']}
      en:
        title: 'a word in the JSONPath expression has no quotes or leading dot'
        why: 'Usually the shell removed the quotes around a string, or a field name lacks its dot.'
        fix: 'Put the whole expression in single quotes, and strings inside it in double quotes. Start each field name with a dot.'
      zh:
        title: 'JSONPath 表达式中有词缺少引号或开头的点'
        why: '通常是 shell 去掉了字符串两侧的引号，或字段名前缺少点。'
        fix: '用单引号括住整个表达式，其中的字符串使用双引号。每个字段名都以点开头。'
  samples:
    - 'error: error executing jsonpath "{.items[0].metadata.name}": Error executing template: array index out of bounds: index 0, length 0.'

- id: kubectl-cannot-expose
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/canbeexposed.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  tags: [wrong-command]
  speakers: any
  patterns: 'error: cannot expose a {exposed}'
  brief: [This kind cannot be exposed, 无法暴露该类型]
  en:
    title: '`kubectl expose` does not accept a {exposed}'
    why: It accepts only pods, Services, Deployments, ReplicaSets and ReplicationControllers.
    fix: Write a Service manifest whose selector has the labels of the workload's pods, and apply it.
  zh:
    title: '`kubectl expose` 不支持 {exposed}'
    why: 它只支持 Pod、Service、Deployment、ReplicaSet 和 ReplicationController。
    fix: 编写一个 Service 清单，让选择器使用该工作负载的 Pod 标签，然后应用它。
  samples:
    - 'error: cannot expose a StatefulSet.apps'

- id: helm-no-repositories
  source: helm/helm pkg/cmd/repo_list.go; helm/helm pkg/cmd/repo_update.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'no repositories to show'
    - 'no repositories found. You must add one before updating'
    - 'Error: no repositories configured'
  en:
    title: Helm has no chart repositories
    why: Helm starts without any, and each user has a separate list, including root under `sudo`.
    fix: Add one with `helm repo add NAME URL`, using the address in the chart's documentation.
  zh:
    title: Helm 没有任何 chart 仓库
    why: Helm 初始不带仓库，而且每个用户的列表相互独立，通过 `sudo` 使用的 root 也是如此。
    fix: 用 `helm repo add NAME URL` 添加仓库，地址见该 chart 的文档。
  samples:
    - 'Error: no repositories to show'

- id: helm-tiller-unreachable
  source: unconfirmed
  severity: warning
  site: [kubectl]
  role: cause
  speakers: any
  patterns:
    - 'cannot connect to Tiller'
    - 'could not find tiller'
    - 'could not find a ready tiller pod'
  en:
    title: Helm 2 cannot reach its server, Tiller
    why: Tiller is not installed or not running. Helm 2 is no longer maintained, and later versions need no Tiller.
    fix: Install a current Helm version. If the cluster has Helm 2 releases, migrate them with the `2to3` plugin.
  zh:
    title: Helm 2 连不上它的服务端 Tiller
    why: Tiller 没有安装或没有运行。Helm 2 已停止维护，之后的版本不需要 Tiller。
    fix: 安装当前版本的 Helm。如果集群中有 Helm 2 的 release，用 `2to3` 插件迁移。
  next:
    - run: kubectl get pods -n kube-system -l name=tiller
      en: whether Tiller is running
      zh: Tiller 是否在运行
  samples:
    - 'Error: cannot connect to Tiller'

- id: kube-method-not-allowed
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go
  severity: warning
  site: [api-server]
  role: generic
  speakers: any
  patterns: 'the server does not allow this method on the requested resource'
  en:
    title: the resource does not support this operation (405)
    why: Usually the resource type does not offer the verb, for example because it is read-only. A proxy or a server that is not the API server can also return 405.
    fix: Check which verbs the resource type supports, then the server address in the kubeconfig.
  zh:
    title: 该资源不支持此操作（405）
    why: 通常是该资源类型不提供此动词，例如它是只读的。代理或并非 API Server 的其他服务器也可能返回 405。
    fix: 查看该资源类型支持的动词，再检查 kubeconfig 中的服务器地址。
  next:
    - run: 'kubectl api-resources -o wide'
      en: the verbs of each type
      zh: 各类型支持的动词
  samples:
    - 'Error from server (MethodNotAllowed): the server does not allow this method on the requested resource'

- id: kube-request-not-understood
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/api/errors/errors.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/errors.go
  severity: warning
  site: [api-server]
  role: generic
  speakers: any
  patterns:
    - 'the server rejected our request for an unknown reason'
    - 'the server rejected our request due to an error in our request'
    - 'the body of the request was in an unknown format - accepted media types include'
    - 'The request is invalid: {reason...}'
  unless: ['Request log error']
  en:
    title: the server rejected the request as invalid
    why: Common causes are a patch or patch type that does not fit the object, http:// instead of https://, or a proxy that alters the request. For a log request, the container has usually not started.
    fix: Rerun with `-v=8` to see the full response, then check the patch and the server URL in the kubeconfig.
  zh:
    title: 服务器认为请求无效并予以拒绝
    why: 常见原因是补丁或补丁类型与对象不符、误用 http:// 而非 https://，或代理改动了请求。如果请求的是日志，通常是容器尚未启动。
    fix: 加上 `-v=8` 重新执行以查看完整响应，然后检查补丁和 kubeconfig 中的服务器 URL。
  next:
    - run: 'kubectl config view --minify'
      en: which address kubectl uses
      zh: kubectl 使用的地址
  samples:
    - 'Error from server (BadRequest): the server rejected our request for an unknown reason'

- id: kube-continue-expired
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/storage/etcd3/errors.go
  severity: harmless
  site: [api-server]
  role: noise
  speakers: any
  patterns:
    - 'The provided continue parameter is too old'
    - 'The provided from parameter is too old to display a consistent list result'
  en:
    title: 'the continue token of a paginated list expired'
    why: etcd compacted the list's revision before the client had read all the pages.
    fix: Rerun the command.
  zh:
    title: 分页列表的 continue 令牌已过期
    why: 客户端读完所有分页之前，etcd 已压缩了该列表对应的版本。
    fix: 重新执行命令。
  samples:
    - 'Error from server (Expired): The provided continue parameter is too old to display a consistent list result.'

- id: exec-upgrade-blocked
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/proxy/upgradeaware.go; kubernetes/kubernetes staging/src/k8s.io/streaming/pkg/httpstream/httpstream.go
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
  short_why: [2]
  en:
    title: the connection cannot be upgraded to WebSocket or SPDY
    why: exec, attach and port-forward need this upgrade. Usually a proxy or load balancer in front of the server does not forward it. A 401 or 403 in the handshake points to credentials or permissions instead.
    fix: 'Enable connection upgrades on the proxy, or bypass it with NO_PROXY. If it supports only WebSocket, upgrade kubectl: older versions use only SPDY.'
  zh:
    title: 无法将连接升级为 WebSocket 或 SPDY
    why: exec、attach 和 port-forward 都需要这种升级。通常是服务器前面的代理或负载均衡器没有转发升级请求。如果握手返回 401 或 403，则问题在于凭据或权限。
    fix: 在代理上启用连接升级，或用 NO_PROXY 绕过它。如果代理只支持 WebSocket，请升级 kubectl：旧版本只使用 SPDY。
  samples:
    - 'error: unable to upgrade connection: <html><head><title>400 Bad Request</title></head>'

- id: kubectl-watch-ended
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/watch/until.go
  severity: info
  site: [kubectl]
  role: generic
  speakers: [tool, installer]
  patterns:
    - 'watch closed before UntilWithoutRetry timeout'
    - 'error: unexpected EOF'
    - 'http2: stream closed'
    - 'stream error: stream ID {id}; INTERNAL_ERROR'
  unless:
    - 'parse_error'
  en:
    title: the watch or stream was interrupted
    why: Usually the connection closed early; `unexpected EOF` can also mean a truncated input file. Operations already started in the cluster continue.
    fix: Check what has already been applied, then rerun the command. If it keeps failing, check the input and any proxy timeouts.
  zh:
    title: 监视或数据流中断
    why: 通常是连接提前关闭；`unexpected EOF` 也可能表示输入文件不完整。集群中已开始的操作仍会继续。
    fix: 先确认哪些操作已经生效，再重新执行命令。如果一直失败，检查输入以及代理的超时设置。
  samples:
    - 'error: watch closed before UntilWithoutRetry timeout'

- id: kubectl-debug-unsupported
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/debug/debug.go
  severity: warning
  site: [kubectl]
  role: cause
  certain: true
  speakers: any
  patterns: 'ephemeral containers are disabled for this cluster'
  en:
    title: '`kubectl debug` needs ephemeral containers, which are disabled in this cluster'
    why: Ephemeral containers are enabled by default since Kubernetes 1.23.
    fix: Debug a copy of the pod instead, by adding `--copy-to` with a name for the copy.
  zh:
    title: '`kubectl debug` 需要临时容器，而该集群没有启用'
    why: 临时容器自 Kubernetes 1.23 起默认启用。
    fix: 改为调试 Pod 的副本：加上 `--copy-to` 并指定副本名称。
  next:
    - run: 'kubectl version'
      en: the version of the cluster
      zh: 集群版本
  samples:
    - 'error: ephemeral containers are disabled for this cluster (error from server: "the server could not find the requested resource").'

- id: kube-rejected-login
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/cache/reflector.go
  severity: critical
  site: [kubectl, api-server]
  role: cause
  speakers: any
  tags: [outage]
  patterns:
    - 'Failed to list {type}: Unauthorized'
    - 'Failed to watch {type}: failed to list {type_again}: Unauthorized'
    - 'Failed to watch … failed to list … Unauthorized'
    - 'failed to get server groups: Unauthorized'
    - 'complete list of server APIs: … Unauthorized'
    - 'connection is unauthorized: Unauthorized'
    - 'lease exists, will retry in … Unauthorized'
  en:
    title: the API server rejected this client's credentials (401)
    why: The token or certificate has expired or was signed by another cluster or an old key, or the service account was deleted. This is not a network problem.
    fix: Restart the pod to get a new token (calico-node, if Calico's CNI plugin reports the error). For the kubelet or a control-plane component, renew its certificate. On EKS, give the node's IAM role an access entry or map it in aws-auth.
  zh:
    title: API Server 拒绝了该客户端的凭据（401）
    why: 令牌或证书已过期、由其他集群或旧密钥签名，或服务账号已被删除。这不是网络问题。
    fix: 重启该 Pod 以获得新令牌（如果是 Calico 的 CNI 插件报错，则重启 calico-node）。对于 kubelet 或控制平面组件，请续期其证书。在 EKS 上，为节点的 IAM 角色添加访问条目，或在 aws-auth 中映射该角色。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  variants:
    - when: {programs: [kubelet], facts: [distribution=eks]}
      en:
        title: the API server rejected the kubelet's credentials (401)
        why: On EKS, this usually means that the node's IAM role has no access to the cluster.
        fix: Add an EC2_LINUX access entry for the node's role, or map the role in aws-auth.
      zh:
        title: 'API Server 不接受 kubelet 的凭据（401）'
        why: 在 EKS 上，这通常表示节点的 IAM 角色无权访问集群。
        fix: '为节点的角色添加 EC2_LINUX 类型的访问条目，或在 aws-auth 中映射该角色。'
      next:
        - run: 'kubectl describe configmap aws-auth -n kube-system'
          en: whether the node's role is listed
          zh: '其中是否有节点的角色'
    - when: {programs: [kubelet], facts: [aws_host]}
      en:
        title: the API server rejected the kubelet's credentials (401)
        why: On EKS, the node's IAM role usually has no access to the cluster. Elsewhere, the kubelet's client certificate has expired or is from another cluster.
        fix: On EKS, add an EC2_LINUX access entry for the node's role, or map the role in aws-auth. Elsewhere, rejoin the node.
      zh:
        title: 'API Server 不接受 kubelet 的凭据（401）'
        why: 在 EKS 上，通常是节点的 IAM 角色无权访问集群。在其他集群上，则是 kubelet 的客户端证书已过期或属于其他集群。
        fix: 在 EKS 上，为节点的角色添加 EC2_LINUX 类型的访问条目，或在 aws-auth 中映射该角色。在其他集群上，请重新加入节点。
      next:
        - run: 'kubectl describe configmap aws-auth -n kube-system'
          en: whether the node's role is listed
          zh: '其中是否有节点的角色'
    - when: {programs: [kubelet]}
      certain: true
      en:
        title: the API server rejected the kubelet's credentials (401)
        why: The kubelet's client certificate has expired or is from another cluster. On EKS, the node's IAM role usually has no access.
        fix: Regenerate kubelet.conf, or rejoin the node. On EKS, add an access entry for the node's role, or map it in aws-auth.
      zh:
        title: 'API Server 不接受 kubelet 的凭据（401）'
        why: kubelet 的客户端证书已过期或属于其他集群。在 EKS 上，通常是节点的 IAM 角色无权访问。
        fix: 重新生成 kubelet.conf，或重新加入节点。在 EKS 上，为节点的角色添加访问条目，或在 aws-auth 中映射。
      next:
        - node: 'openssl x509 -noout -dates -issuer -in /var/lib/kubelet/pki/kubelet-client-current.pem'
          en: 'whether the certificate has expired, and who issued it'
          zh: '证书是否过期，由谁签发'
    - when: {programs: [kube-scheduler, kube-controller-manager]}
      en:
        title: the API server rejected this control-plane component's certificate (401)
        why: 'The client certificate in its kubeconfig has expired, or is from another cluster.'
        fix: 'Renew the certificate in its kubeconfig, then restart the component.'
      zh:
        title: 'API Server 不接受该控制平面组件的证书（401）'
        why: '其 kubeconfig 中的客户端证书已过期，或属于其他集群。'
        fix: '续期其 kubeconfig 中的证书，然后重启该组件。'
    - when: {speakers: [node]}
      en:
        title: the API server rejected this service's credentials (401)
        why: 'The certificate or token in its kubeconfig has expired, or is from another cluster.'
        fix: Renew the credentials in the service's kubeconfig, then restart its unit.
      zh:
        title: 'API Server 不接受该服务的凭据（401）'
        why: '其 kubeconfig 中的证书或令牌已过期，或属于其他集群。'
        fix: '更新该服务 kubeconfig 中的凭据，然后重启它的单元。'
      next:
        - node: 'timedatectl'
          en: 'whether the clock is right'
          zh: '时钟是否准确'
    - when: {speakers: [pod]}
      en:
        title: the API server rejected the pod's token (401)
        why: The token has expired or was signed with an old key, or its service account was deleted.
        fix: 'Check that the service account exists, then restart the pod to get a new token.'
      zh:
        title: API Server 不接受该 Pod 的令牌（401）
        why: '令牌已过期、由旧密钥签名，或其服务账号已被删除。'
        fix: '确认服务账号存在，然后重启 Pod 以获得新令牌。'
      next:
        - 'kubectl get serviceaccounts{in}'
  samples:
    - 'Failed to list *v1.Pod: Unauthorized'

- id: deletion-interrupted
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/delete/delete.go
  severity: info
  role: state
  speakers: any
  superseded_by: [deleted-still-there, deletion-waits, namespace-terminating-stuck, pod-terminating-stuck, volume-terminating-stuck]
  stated: [type, item, place]
  short_why: [2]
  en:
    title: 'kubectl was interrupted while waiting for {item} to be deleted'
    why: kubectl prints "deleted" immediately, then waits until the object is gone. A long wait usually means that a finalizer's controller is missing or cannot finish.
    fix: Check which finalizers are left, and restore their controller. Removing a finalizer by hand skips its cleanup.
  zh:
    title: 'kubectl 在等待 {item} 删除完成时被中断'
    why: kubectl 会立即输出“deleted”，然后等待对象真正消失。长时间等待通常表示某个 finalizer 的控制器不存在，或无法完成清理。
    fix: 查看还剩哪些 finalizer，并恢复对应的控制器。手动移除 finalizer 会跳过其清理工作。
  next:
    - run: 'kubectl get {type} {item} -n {place|default} -o jsonpath=''{.metadata.finalizers}'''
      en: 'whether it still exists, and its finalizers'
      zh: '它是否仍然存在，以及它的 finalizer'

- id: api-server-refused-by-port
  source: unconfirmed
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
  unless:
    - 'ensure lease'
    - 'node status'
    - 'get CA certs'
    - 'validate connection'
    - 'register node'
    - 'failed to list'
    - 'agent config'
    - 'failing or missing response'
    - 'error trying to reach service'
  short_why: [1, 2]
  en:
    title: 'the API server at {server}:6443 is unreachable'
    why: '`connection refused` usually means that kube-apiserver is not running. A timeout or routing error points to a host that is down, a firewall or a missing route; `EOF` to a restart or a load balancer without backends.'
    fix: Check kube-apiserver on that control-plane node, then the load balancer and firewall in front of it.
  zh:
    title: '{server}:6443 上的 API Server 不可达'
    why: '`connection refused` 通常表示 kube-apiserver 没有运行。超时或路由错误多指向主机宕机、防火墙拦截或缺少路由；`EOF` 多指向正在重启，或负载均衡器没有后端。'
    fix: 先检查该控制平面节点上的 kube-apiserver，再检查其前面的负载均衡器和防火墙。
  next:
    - node: 'crictl ps -a --name kube-apiserver'
      en: whether kube-apiserver is running
      zh: kube-apiserver 是否在运行
  samples:
    - 'Post "https://10.0.0.10:6443/api/v1/namespaces/shop/events": dial tcp 10.0.0.10:6443: connect: connection refused'

- id: api-service-unreachable
  source: unconfirmed
  severity: critical
  site: [pod, api-server]
  role: cause
  speakers: any
  signal: pod-api-unreachable
  superseded_by: [pod-api-unreachable, coredns-api-unreachable]
  patterns:
    - 'Get "https://{api_address}:443/api{path}": dial tcp {address}:443: i/o timeout'
    - 'Get "https://{api_address}:443/api{path}": dial tcp {address}:443: connect: connection refused'
    - 'Get "https://{api_address}:443/api{path}": dial tcp {address}:443: connect: no route to host'
    - 'Get "https://{api_address}:443/version{path}": dial tcp {address}:443: i/o timeout'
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
    title: the API server cannot be reached on port 443
    why: For the kubernetes Service's address, usually kube-proxy's rules are missing on this node, the pod network is broken, a NetworkPolicy or firewall blocks the traffic, or the API server is down.
    fix: Check kube-proxy and the network plugin on the pod's node, then connectivity from that node to the control plane. If the address is not the kubernetes Service's cluster IP, check that endpoint directly.
  zh:
    title: 无法通过 443 端口访问 API Server
    why: 如果访问的是 kubernetes Service 的地址，通常是该节点缺少 kube-proxy 的规则、Pod 网络有故障、流量被 NetworkPolicy 或防火墙拦截，或 API Server 已停止。
    fix: 检查该 Pod 所在节点的 kube-proxy 和网络插件，再检查从该节点到控制平面的连通性。如果该地址不是 kubernetes Service 的集群 IP，请直接检查该端点。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: whether kube-proxy and the network plugin are ready on that node
      zh: 该节点上的 kube-proxy 和网络插件是否就绪
  samples:
    - 'Failed to create SubnetManager: error retrieving pod spec for ''kube-flannel/kube-flannel-ds-4x2kd'': Get "https://10.96.0.1:443/api/v1/namespaces/kube-flannel/pods/kube-flannel-ds-4x2kd": dial tcp 10.96.0.1:443: i/o timeout'
    - 'Failed to set NetworkUnavailable to False; will retry error=Patch https://10.96.0.1:443/api/v1/nodes/worker-1/status?timeout=2s: net/http: request canceled while waiting for connection (Client.Timeout exceeded while awaiting headers)'

# Further objects that are refused.

- id: kube-recreate-rolling-update
  source: kubernetes/kubernetes pkg/apis/apps/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is ''Recreate'''
  en:
    title: the Deployment cannot have rollingUpdate settings with the Recreate strategy
    why: If only `type` is changed, the live object keeps its existing rollingUpdate settings.
    fix: 'Set `rollingUpdate: null` next to `type: Recreate` and apply again.'
  zh:
    title: Recreate 策略不能与 Deployment 中仍保留的 rollingUpdate 设置并存
    why: 只修改 `type` 时，集群中的对象会保留原来的 rollingUpdate 部分。
    fix: '在 `type: Recreate` 旁写明 `rollingUpdate: null`，然后重新应用。'
  samples:
    - 'The Deployment "web" is invalid: spec.strategy.rollingUpdate: Forbidden: may not be specified when strategy `type` is ''Recreate'''

- id: kube-port-name-long
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/util/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'ports[{index}].name: Invalid value: "{bad}": must be no more than 15 characters'
    - 'ports[{index}].name: Invalid value: "{bad}": must be no more than 15 bytes'
  en:
    title: the port name {bad} is too long
    why: Container port names are limited to 15 characters.
    fix: Shorten the name, and update any Service or probe that refers to it.
  zh:
    title: 端口名称 {bad} 过长
    why: 容器端口名称最多 15 个字符。
    fix: 缩短名称，并同步修改引用它的 Service 或探针。
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].ports[0].name: Invalid value: "http-management-port": must be no more than 15 characters'

- id: kube-cron-schedule
  source: kubernetes/kubernetes pkg/apis/batch/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'spec.schedule: Invalid value: "{bad...}": {reason...}'
  en:
    title: 'the CronJob''s schedule "{bad}" is invalid'
    why: 'Validation failed: {reason}. A schedule has five fields: minute, hour, day of month, month and day of week.'
    fix: Correct the schedule, for example `0 3 * * *` for 03:00 every day.
  zh:
    title: 'CronJob 的调度表达式“{bad}”无效'
    why: '校验失败：{reason}。调度表达式有五个字段：分、时、日、月、星期。'
    fix: 修正调度表达式，例如每天凌晨三点为 `0 3 * * *`。
  samples:
    - 'The CronJob "report" is invalid: spec.schedule: Invalid value: "60 * * * *": end of range (60) above maximum (59): 60'

- id: kube-env-both
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'may not be specified when `value` is not empty'
  en:
    title: an environment variable sets both value and valueFrom
    why: Only one is allowed. `kubectl apply` can merge the live object's value with a new valueFrom.
    fix: 'Remove one of them. If the manifest has only valueFrom, add `value: null` to clear the old value.'
  zh:
    title: 某个环境变量同时设置了 value 和 valueFrom
    why: 两者只能设置其一。`kubectl apply` 可能把集群中对象的 value 与新的 valueFrom 合并。
    fix: '去掉其中之一；如果清单中只有 valueFrom，加上 `value: null` 以清除旧值。'
  samples:
    - 'The Deployment "web" is invalid: spec.template.spec.containers[0].env[2].valueFrom: Invalid value: "": may not be specified when `value` is not empty'

- id: kube-secret-base64
  source: unconfirmed
  severity: warning
  site: [api-server]
  role: cause
  speakers: [controller, tool, installer]
  patterns:
    - 'cannot be handled as a Secret: illegal base64 data at input byte {position}'
    - 'illegal base64 data at input byte {position}'
  unless: ['join token']
  en:
    title: a value is not valid base64
    why: Usually the value is under a Secret's `data` or in a field such as caBundle, which must be base64-encoded. Plain text, stray spaces or an unexpanded template variable cause this error, as does a damaged token or key.
    fix: Encode the value with `base64 -w0`, or put plain text under the Secret's `stringData`. If it is an already encoded token or key, copy it again in full.
  zh:
    title: 某个值不是有效的 base64 编码
    why: 该值通常位于 Secret 的 `data` 下或 caBundle 等字段中，必须用 base64 编码。明文、多余的空格、未替换的模板变量，以及损坏的令牌或密钥都会导致此错误。
    fix: 用 `base64 -w0` 编码该值，或将明文写在 Secret 的 `stringData` 下。如果它是已编码的令牌或密钥，请重新完整复制。
  samples:
    - 'Error from server (BadRequest): error when creating "secret.yaml": Secret in version "v1" cannot be handled as a Secret: illegal base64 data at input byte 8'

- id: kube-immutable-config
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'field is immutable when `immutable` is set'
  en:
    title: the ConfigMap or Secret is immutable, so its data cannot be changed
    why: 'Once set, `immutable: true` cannot be reverted.'
    fix: Create a copy under a new name and update the workload to use it.
  zh:
    title: 该 ConfigMap 或 Secret 已标记为不可变，无法修改
    why: '`immutable: true` 永久生效，不能再关闭。'
    fix: 用新名称另建一个，并让工作负载引用它。
  samples:
    - 'The ConfigMap "app-config" is invalid: data: Forbidden: field is immutable when `immutable` is set'

- id: kube-docker-secret
  source: kubernetes/kubernetes pkg/apis/core/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'data[.dockerconfigjson]: Required value'
    - 'data[.dockerconfigjson]: Invalid value: "<secret contents redacted>": {reason...}'
  en:
    title: the pull secret has no valid .dockerconfigjson
    why: A Secret of type kubernetes.io/dockerconfigjson needs that key, containing the registry credentials as JSON.
    fix: Create the Secret with `kubectl create secret docker-registry`.
  zh:
    title: 该镜像拉取 Secret 没有有效的 .dockerconfigjson
    why: 类型为 kubernetes.io/dockerconfigjson 的 Secret 必须包含该键，值为 JSON 格式的镜像仓库凭据。
    fix: 用 `kubectl create secret docker-registry` 创建。
  samples:
    - 'The Secret "regcred" is invalid: data[.dockerconfigjson]: Required value'

- id: kube-path-type
  source: kubernetes/kubernetes pkg/apis/networking/validation/validation.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'pathType: Required value: pathType must be specified'
  en:
    title: an Ingress path is missing pathType
    why: 'In networking.k8s.io/v1, every path needs a pathType: Prefix, Exact or ImplementationSpecific.'
    fix: 'Add a pathType to each path, usually `pathType: Prefix`.'
  zh:
    title: Ingress 的某个路径缺少 pathType
    why: 在 networking.k8s.io/v1 中，每个路径都要说明匹配方式：Prefix、Exact 或 ImplementationSpecific。
    fix: '为每个路径加上 pathType，通常是 `pathType: Prefix`。'
  samples:
    - 'The Ingress "web" is invalid: spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified'

- id: kube-old-resource-version
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/apply/apply.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns: 'Error from server (Conflict): error when applying patch'
  en:
    title: the manifest conflicts with a newer version of the object
    why: Usually the file was exported from the cluster and still contains resourceVersion or uid, or another client updated the object at the same time.
    fix: Remove resourceVersion, uid, creationTimestamp and status from the manifest and apply again.
  zh:
    title: 清单与该对象的较新版本冲突
    why: 多半是文件从集群导出，仍带有 resourceVersion 或 uid，或其他客户端同时更新了该对象。
    fix: 从清单中删除 resourceVersion、uid、creationTimestamp 和 status，然后重新应用。
  samples:
    - 'Error from server (Conflict): error when applying patch:'

- id: kube-overwrite-label
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/label/label.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/set/set_env.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'already has a value ({old}), and --overwrite is false'
  en:
    title: 'the key is already set to {old}'
    why: kubectl does not replace an existing label, annotation or variable while --overwrite is false.
    fix: Add `--overwrite` to replace the value.
  zh:
    title: '该键已设置为 {old}'
    why: --overwrite 为 false 时，kubectl 不会替换已有的标签、注解或变量。
    fix: 加上 `--overwrite` 以替换该值。
  samples:
    - 'error: ''tier'' already has a value (backend), and --overwrite is false'

- id: kube-paused-deployment
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/objectrestarter.go; kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/polymorphichelpers/rollback.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'can''t restart paused deployment (run rollout resume first)'
    - 'cannot rollback a paused deployment'
  en:
    title: the Deployment is paused and cannot be restarted or rolled back
    why: spec.paused is true, usually because of `kubectl rollout pause`.
    fix: Run `kubectl rollout resume` first. This also rolls out any changes made while it was paused.
  zh:
    title: 该 Deployment 已暂停，无法重启或回滚
    why: spec.paused 为 true，通常是因为执行过 `kubectl rollout pause`。
    fix: 先执行 `kubectl rollout resume`。暂停期间所做的修改也会随之发布。
  samples:
    - 'error: deployments.apps "web" can''t restart paused deployment (run rollout resume first)'

- id: kube-quota-answer
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/admission/plugin/resourcequota/controller.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  superseded_by: quota-exceeded
  patterns:
    - 'error when {doing} "{file}": pods "{refused}" is forbidden: exceeded quota: {quota}, requested: {numbers...}'
    - 'error when {doing} "{file}": {resource} "{refused}" is forbidden: exceeded quota: {quota}, requested: {numbers...}'
  brief: [Quota exceeded, 超出配额]
  en:
    title: 'the request exceeds the namespace''s ResourceQuota {quota}'
    why: 'Requested: {numbers}.'
    fix: Delete unused objects in the namespace, lower requests or replicas, or raise the quota.
  zh:
    title: '请求超出了命名空间的 ResourceQuota {quota}'
    why: '请求量：{numbers}。'
    fix: 清理该命名空间中不再需要的对象，降低请求量或副本数，或申请提高配额。
  next:
    - run: 'kubectl get quota -A'
      en: current usage against each quota
      zh: 配额的使用情况
  samples:
    - 'Error from server (Forbidden): error when creating "pod.yaml": pods "web" is forbidden: exceeded quota: compute, requested: pods=1, used: pods=10, limited: pods=10'

- id: kube-account-answer
  source: kubernetes/kubernetes plugin/pkg/admission/serviceaccount/admission.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns: 'error when {doing} "{file}": pods "{refused}" is forbidden: error looking up service account {space}/{account}: {reason...}'
  brief: [Service account not found, 找不到服务账号]
  en:
    title: 'the pod''s service account {account} does not exist in {space}'
    why: A pod cannot be created until its service account exists.
    fix: Create it with `kubectl create serviceaccount {account} -n {space}`, or correct serviceAccountName.
  zh:
    title: Pod 引用的服务账号 {account} 在 {space} 中不存在
    why: 只有在服务账号存在之后才能创建 Pod。
    fix: 用 `kubectl create serviceaccount {account} -n {space}` 创建它，或修正 serviceAccountName。
  next:
    - run: 'kubectl get serviceaccounts -n {space}'
      en: the existing service accounts
      zh: 现有的服务账号
  variants:
    - when: {contains: ['"default" not found']}
      brief: [Default service account is missing, 缺少默认服务账号]
      en:
        title: 'namespace {space} has no `default` service account yet'
        why: kube-controller-manager creates this account automatically, a few seconds after the namespace or the cluster.
        fix: Wait a few seconds and try again. If the account is still missing, check that kube-controller-manager is running.
      zh:
        title: '命名空间 {space} 中还没有 `default` 服务账号'
        why: 命名空间或集群创建几秒后，kube-controller-manager 会自动创建该账号。
        fix: 等待几秒后重试。如果该账号仍不存在，检查 kube-controller-manager 是否在运行。
      next:
        - run: kubectl get pods -n kube-system -l component=kube-controller-manager
          en: whether the controller manager is running
          zh: 控制器管理器是否在运行
  samples:
    - 'Error from server (Forbidden): error when creating "pod.yaml": pods "web" is forbidden: error looking up service account shop/web: serviceaccount "web" not found'

- id: kube-field-selector
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/runtime/conversion.go; kubernetes/kubernetes pkg/apis/core/pods/helpers.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'field label not supported: {field}'
    - '"{field}" is not a known field selector: {reason...}'
  en:
    title: '{field} is not supported in this field selector or fieldRef'
    why: Each resource type supports only a few field selectors, often just metadata.name and metadata.namespace. A pod's fieldRef (downward API) also accepts only certain fields.
    fix: Filter by label (`-l`), or list everything with `-o json` and filter with jq. In a fieldRef, use a supported fieldPath, such as metadata.name or spec.nodeName.
  zh:
    title: '此字段选择算符或 fieldRef 不支持 {field}'
    why: 每种资源只支持少数字段选择算符，多为 metadata.name 和 metadata.namespace。Pod 的 fieldRef（Downward API）也只接受特定字段。
    fix: 改用标签筛选（`-l`），或用 `-o json` 取得全部结果后以 jq 过滤。在 fieldRef 中，请使用受支持的 fieldPath，例如 metadata.name 或 spec.nodeName。
  samples:
    - 'Error from server (BadRequest): Unable to find "/v1, Resource=services" that match label selector "", field selector "spec.type=LoadBalancer": field label not supported: spec.type'

- id: kube-selector-syntax
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/labels/selector.go
  severity: warning
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'unable to parse requirement: {reason...}'
    - 'couldn''t parse the selector string "{selector}": {reason...}'
  en:
    title: the label selector is invalid
    why: 'Parsing failed: {reason}.'
    fix: Use the form `-l app=web,tier!=cache` or `-l 'env in (a,b)'`. Quote selectors that contain spaces or parentheses.
  zh:
    title: 标签选择算符的写法有误
    why: '解析失败：{reason}。'
    fix: 参照 `-l app=web,tier!=cache` 或 `-l 'env in (a,b)'` 的写法；含空格或括号时加引号。
  samples:
    - 'unable to parse requirement: found ''web'', expected: identifier after '','''

- id: cp-file-missing
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/cp/cp.go
  severity: warning
  role: cause
  certain: true
  speakers: [tool]
  patterns:
    - 'tar: {file}: Cannot stat: No such file or directory'
    - 'tar: can''t open ''{file}'': No such file or directory'
    - '{file} doesn''t exist in local filesystem'
    - 'no such file or directory … in local filesystem'
  en:
    title: '{file|the file to copy} was not found'
    why: With `kubectl cp`, relative paths in the container are resolved from its working directory, and `~` and `*` are not expanded there.
    fix: Use an absolute path. For a file in the container, check it first with `kubectl exec … -- ls`.
  zh:
    title: '找不到 {file|要复制的文件}'
    why: 使用 `kubectl cp` 时，容器内的相对路径以其工作目录为准，且 `~` 和 `*` 不会展开。
    fix: 使用绝对路径。对于容器中的文件，先用 `kubectl exec … -- ls` 确认它存在。
  samples:
    - 'tar: /var/log/app.log: Cannot stat: No such file or directory'

- id: kube-plugin-output
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/plugin/pkg/client/auth/exec/exec.go
  severity: critical
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'getting credentials: decoding stdout: {reason...}'
    - 'exec plugin didn''t return a token or cert/key pair'
    - 'exec plugin didn''t return a status field'
  short_why: [2]
  en:
    title: the kubeconfig's credential plugin returned no valid credentials
    why: Its output is not a valid ExecCredential. Often the plugin printed an error or a prompt instead, or it is out of date.
    fix: Run the plugin's command manually and check its output, then log in again or update the plugin.
  zh:
    title: kubeconfig 的凭据插件没有返回有效凭据
    why: 其输出不是有效的 ExecCredential。多半是插件输出了错误或提示信息，或版本过旧。
    fix: 手动运行插件命令并检查输出，然后重新登录或升级插件。
  next:
    - run: 'kubectl config view --minify'
      en: the plugin's command and arguments
      zh: 插件的命令及其参数
  samples:
    - 'Unable to connect to the server: getting credentials: decoding stdout: couldn''t get version/kind; json parse error: unexpected end of JSON input'

- id: cloud-login-expired
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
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
    title: the cloud credentials have expired or are missing
    why: The cloud provider's CLI or SDK needs a valid session. On a managed cluster, kubectl cannot get a token without one.
    fix: Log in again with `aws sso login`, `gcloud auth login` or `az login`. In a pod or CI job, refresh its temporary credentials.
  zh:
    title: 云平台凭据已过期或缺失
    why: 云厂商的命令行工具或 SDK 需要有效的会话。对于托管集群，没有会话时 kubectl 无法获取令牌。
    fix: 用 `aws sso login`、`gcloud auth login` 或 `az login` 重新登录。在 Pod 或 CI 任务中，请刷新其临时凭据。
  samples:
    - 'An error occurred (ExpiredTokenException) when calling the GetCallerIdentity operation: The security token included in the request is expired'

- id: kube-cloud-user-unknown
  source: unconfirmed
  severity: critical
  site: [api-server]
  role: cause
  speakers: any
  patterns:
    - 'Your current user or role does not have access to Kubernetes objects on this EKS cluster'
    - 'is not mapped in aws-auth'
    - 'ARN is not mapped'
    - 'Your current IAM principal doesn''t have access to Kubernetes objects on this cluster'
  en:
    title: the IAM user or role has no access to the cluster
    why: Usually the identity has no access entry or mapping in the aws-auth ConfigMap; by default, only the cluster's creator has access. The EKS console also shows this for a mapped identity without permissions.
    fix: Check your identity with `aws sts get-caller-identity`, then ask a cluster administrator for an access entry with a suitable access policy or RBAC binding.
  zh:
    title: 该 IAM 用户或角色无权访问集群
    why: 通常是该身份既没有访问条目，也没有在 ConfigMap aws-auth 中映射；默认只有集群的创建者有权访问。对于已映射但没有权限的身份，EKS 控制台也会显示此消息。
    fix: 用 `aws sts get-caller-identity` 确认当前身份，然后请集群管理员添加访问条目，并配置合适的访问策略或 RBAC 绑定。
  next:
    - run: 'kubectl config view --minify'
      en: which user and cluster kubectl uses
      zh: kubectl 使用的用户和集群
  samples:
    - 'access denied: ARN is not mapped: arn:aws:iam::111122223333:role/developer'

- id: kubectl-notice-more
  source: kubernetes/kubernetes staging/src/k8s.io/kubectl/pkg/cmd/auth/cani.go; kubernetes/kubernetes pkg/serviceaccount/legacy.go
  severity: harmless
  site: [kubectl]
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
    - 'unrecognized format "int32"'
    - 'unrecognized format "int64"'
    - 'unrecognized format "float"'
    - 'unrecognized format "double"'
    - 'All commands and output from this session will be recorded in container logs'
    - 'pod "{pod_name}" force deleted'
  en:
    title: 'this is a deprecation or usage notice'
    why: The message does not mean that the command failed. Deprecated flags and fields may be removed in a later release.
    fix: No action is needed now.
  zh:
    title: 这是弃用或用法提示
    why: 该消息并不表示命令失败。已弃用的参数和字段可能在后续版本中移除。
    fix: 目前无需处理。
  variants:
    - when: {contains: ['force deleted']}
      en:
        title: 'kubectl did not wait for the force-deleted object to terminate'
        why: 'A force-deleted pod''s containers may keep running on the node.'
        fix: 'For a stateful pod, confirm that the old containers have stopped: two running copies can corrupt data.'
      zh:
        title: 'kubectl 没有等待被强制删除的对象终止'
        why: 'Pod 被强制删除后，其容器可能仍在节点上运行。'
        fix: '对于有状态的 Pod，请确认旧容器已停止：两个副本同时运行可能损坏数据。'
  samples:
    - 'Flag --short has been deprecated, and will be removed in the future.'
