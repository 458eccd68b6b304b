# The possible causes of faults of certificates and credentials, the most common first.

- replaces: [tls-ca-unknown]
  causes:
    - only: [language=java]
      cause:
        - the client runs on the JVM
        - 客户端运行在 JVM 上
      fix:
        - add the server's CA certificate to the Java truststore
        - 把服务器的 CA 证书加入 Java 信任库
    - only: [language=node]
      cause:
        - the client runs on Node.js
        - 客户端运行在 Node.js 上
      fix:
        - mount the server's CA certificate and set NODE_EXTRA_CA_CERTS
        - 挂载服务器的 CA 证书并设置 NODE_EXTRA_CA_CERTS
    - only: [language=python]
      cause:
        - the client runs on Python
        - 客户端运行在 Python 上
      fix:
        - mount the server's CA certificate and set REQUESTS_CA_BUNDLE or SSL_CERT_FILE
        - 挂载服务器的 CA 证书并设置 REQUESTS_CA_BUNDLE 或 SSL_CERT_FILE
  always:
    - Check that the certificate has not expired, and do not disable verification.
    - 确认证书没有过期，不要关闭证书校验。

- replaces: [kube-rejected-login]
  causes:
    - only: [product=calico]
      cause:
        - the token of Calico has expired
        - 所用的 Calico 令牌已过期
      fix:
        - restart the calico-node pod on that node to get a new token
        - 重启该节点上的 calico-node Pod 以获取新令牌
    - unless: [product=calico, outside_pods]
      cause:
        - a pod's token has expired
        - 该 Pod 的令牌已过期
      fix:
        - restart the pod to get a new token
        - 重启 Pod 以获取新令牌
    - unless: [product=calico]
      cause:
        - the client is the kubelet or a control-plane component
        - 客户端是 kubelet 或控制平面组件
      fix:
        - check and renew its client certificate
        - 检查并续期它的客户端证书
    - only: [distribution=eks]
      cause:
        - the node's IAM role is not mapped
        - 节点的 IAM 角色没有映射
      fix:
        - give it an access entry, or map it in aws-auth
        - 为它创建访问条目，或在 aws-auth 中映射

- replaces: [login-refused]
  causes:
    - only: [says=noauth|authentication required]
      cause:
        - the client sends no credentials
        - 客户端没有发送凭据
      fix:
        - add them to its configuration
        - 在客户端配置中加上凭据
    - cause:
        - the client's credentials differ from those on the server
        - 客户端的凭据与服务器上的不一致
      fix:
        - correct them in the Secret, and check for a trailing newline
        - 在 Secret 中更正，并检查末尾是否多了换行符

- replaces: [x509-unknown-authority]
  causes:
    - cause:
        - the certificate is self-signed or from a private CA
        - 证书是自签名的或由私有 CA 签发
      fix:
        - add the CA certificate to the client's trust store (caBundle, ca.crt or the system store)
        - 把 CA 证书加入客户端的信任库（caBundle、ca.crt 或系统信任库）
    - cause:
        - the server omits an intermediate certificate
        - 服务器没有提供中间证书
      fix:
        - give the server a complete chain from a trusted CA
        - 为服务器配置来自受信任 CA 的完整证书链

- replaces: [x509-expired]
  causes:
    - cause:
        - the certificate was not renewed
        - 证书没有续期
      fix:
        - renew it (with cert-manager, check the Certificate resource), then restart or reload the service that presents it
        - 续期证书（使用 cert-manager 时检查 Certificate 资源），再重启或重新加载出示它的服务
    - cause:
        - the certificate was already renewed
        - 证书已经续期
      fix:
        - restart or reload the service that still presents the old one
        - 重启或重新加载仍在出示旧证书的服务
    - cause:
        - '{now|the current time in the message} is not the real time'
        - 消息中的 {now|当前时间} 与实际不符
      fix:
        - correct the system clock of the verifying host
        - 校正执行校验的主机的系统时钟

- replaces: [x509-expired-or-clock]
  causes:
    - cause:
        - the clocks on both machines are correct
        - 两台机器的时钟都正确
      fix:
        - renew the certificate
        - 续期证书
    - cause:
        - a clock is wrong
        - 有时钟不准
      fix:
        - correct it and enable time synchronisation
        - 校正时钟并启用时间同步

- replaces: [tls-cert-expired]
  causes:
    - unless: [says=not yet valid|certificatenotyetvalidexception]
      cause:
        - the certificate was not renewed or reloaded
        - 证书没有续期或没有重新加载
      fix:
        - renew it (with cert-manager, check the Certificate), then restart or reload the program that uses it
        - 续期证书（使用 cert-manager 时检查 Certificate），再重启或重新加载使用它的程序
    - cause:
        - the certificate's dates are correct
        - 证书的起止日期没有问题
      fix:
        - check the clocks on both sides
        - 检查两端的时钟
    - unless: [says=not yet valid|certificatenotyetvalidexception]
      cause:
        - only clients with an old image fail
        - 只有使用旧镜像的客户端失败
      fix:
        - update the client's CA bundle
        - 更新客户端的 CA 证书包

- replaces: [x509-name-missing, tls-name-differs]
  causes:
    - cause:
        - '{host|the host in the URL} is not the server''s intended name'
        - 所用的 {host|主机名} 不是服务器应有的名称
      fix:
        - connect with a name or address listed in the certificate's SANs
        - 改用证书 SAN 中列出的名称或地址连接
    - cause:
        - clients must use this name or address
        - 客户端必须使用该名称或地址
      fix:
        - reissue the certificate with {host|this name} as a SAN, and for a Service also with `NAME.NAMESPACE.svc`
        - 重新签发证书，把 {host|该名称} 加入 SAN；如果是 Service，还要加入 `NAME.NAMESPACE.svc`

- replaces: [tls-bad-certificate]
  causes:
    - when: [says=certificate required|certificate_required|required ssl certificate]
      cause:
        - the peer requires a client certificate
        - 对端要求客户端证书
      fix:
        - configure a client certificate from a CA that the server trusts
        - 配置由服务器信任的 CA 签发的客户端证书
    - cause:
        - the peer does not trust the issuer
        - 对端不信任签发者
      fix:
        - add the CA of this side's certificate to the peer's trust store
        - 把本端证书的 CA 加入对端的信任库
    - unless: [says=unknown certificate authority]
      cause:
        - the certificate has expired or lacks the expected name
        - 证书已过期或缺少所需的名称
      fix:
        - reissue the certificate of the side that logged this error
        - 为记录此错误的一端重新签发证书
    - unless: [says=unknown certificate authority]
      cause:
        - the client sends no certificate
        - 客户端没有发送证书
      fix:
        - configure a client certificate
        - 配置客户端证书

- replaces: [kubelet-no-serving-certificate]
  causes:
    - unless: [not listed=certificatesigningrequests]
      cause:
        - the server is a kubelet (port 10250) with a pending CSR
        - 服务器是 kubelet（端口 10250），且其 CSR 尚待批准
      fix:
        - approve the pending CSRs that come from your own nodes
        - 批准来自你自己节点的待处理 CSR
      check: kubectl get csr
    - cause:
        - the server has no pending CSR
        - 服务器没有待批准的 CSR
      fix:
        - check the server's certificate configuration and log
        - 检查服务器的证书配置和日志

- replaces: [kube-server-not-https, tls-to-plain-port]
  causes:
    - cause:
        - the server has a separate TLS port
        - 服务器另有 TLS 端口
      fix:
        - correct the port in the client's address
        - 更正客户端地址中的端口
    - cause:
        - TLS is disabled on the server, a proxy or the client
        - 服务器、代理或客户端没有启用 TLS
      fix:
        - enable TLS on the side that lacks it
        - 在缺少 TLS 的一端启用它
    - cause:
        - unencrypted traffic is acceptable
        - 可以接受不加密的流量
      fix:
        - connect to a plaintext port with http:// or with SSL disabled
        - 用 http:// 或关闭 SSL 连接明文端口

- replaces: [kube-server-wants-https, plain-to-tls-port]
  causes:
    - cause:
        - the request comes directly from a client
        - 请求直接来自客户端
      fix:
        - use https:// in its URL, or connect to the plaintext port
        - 在其 URL 中使用 https://，或连接明文端口
    - unless: [product=traefik|haproxy]
      cause:
        - the request comes through ingress-nginx
        - 请求经过 ingress-nginx
      fix:
        - 'set the annotation nginx.ingress.kubernetes.io/backend-protocol: HTTPS on the Ingress'
        - '在 Ingress 上设置注解 nginx.ingress.kubernetes.io/backend-protocol: HTTPS'
    - cause:
        - the request comes from a probe or another proxy
        - 请求来自探针或其他代理
      fix:
        - set its scheme to HTTPS
        - 把它的协议设为 HTTPS

- replaces: [tls-no-common-version]
  causes:
    - cause:
        - one side supports only old TLS versions or ciphers
        - 有一端只支持旧的 TLS 版本或密码套件
      fix:
        - upgrade the older side or enable TLS 1.2 on it
        - 升级较旧的一端，或在该端启用 TLS 1.2
    - only: [says=handshake failure|handshake_failure]
      cause:
        - the server requires a client certificate
        - 服务器要求客户端证书
      fix:
        - configure one in the client
        - 在客户端配置证书
    - only: [says=handshake failure|handshake_failure]
      cause:
        - the server requires a server name (SNI)
        - 服务器要求服务器名称（SNI）
      fix:
        - connect by host name instead of by IP address
        - 用主机名而不是 IP 地址连接
