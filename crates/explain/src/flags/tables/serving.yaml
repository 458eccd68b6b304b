# Flags of the components that serve HTTPS. The keys are described in crates/codegen/src/flags.rs.

- name: bind-address
  en: The listen address; `0.0.0.0` means all interfaces.
  zh: 监听地址；`0.0.0.0` 表示节点上的所有地址。
  default: "0.0.0.0"
  judge: common::bind_address
- name: secure-port
  en: The HTTPS port. Defaults to 10257 for the controller manager and 10259 for the scheduler.
  zh: 提供 HTTPS 服务的端口；未设置时，控制器管理器为 10257，调度器为 10259。
- name: profiling
  en: Serves Go profiling data at `/debug/pprof`.
  zh: 在 `/debug/pprof` 下提供 Go 性能剖析页面。
  switch: true
  default: "true"
  remarks:
    - values: ["false"]
      verdict: good
      en: Disabled, as the CIS benchmark recommends.
      zh: 已关闭，符合 CIS 基准的要求。
    - values: ["true"]
      verdict: notable
      en: Enabled (the default). Anyone with access to this endpoint can see process internals.
      zh: 已开启，这也是默认值：有权访问这些页面的人可以看到进程内部信息。
- name: contention-profiling
  en: Also profiles lock contention.
  zh: 额外提供锁竞争的剖析数据。
- name: cert-dir
  en: The directory for the self-signed certificate generated when none is provided.
  zh: 未指定证书时，自签名证书的存放目录。
- name: tls-cert-file
  en: The TLS serving certificate.
  zh: 向客户端出示的证书。
- name: tls-private-key-file
  en: The private key for the serving certificate.
  zh: 服务端证书对应的私钥。
- name: tls-sni-cert-key
  en: Additional certificates, selected by the hostname that the client requests (SNI).
  zh: 按客户端请求的主机名选用的其他证书。
- name: tls-cipher-suites
  en: The allowed TLS cipher suites.
  zh: 允许使用的 TLS 密码套件。
- name: tls-min-version
  en: The minimum TLS version. Defaults to TLS 1.2.
  zh: 允许的最低 TLS 版本；未设置时为 TLS 1.2。
  remarks:
    - values: [VersionTLS10, VersionTLS11]
      verdict: bad
      en: This TLS version is obsolete and has known weaknesses.
      zh: 版本已过时，存在已知弱点。
    - values: [VersionTLS12, VersionTLS13]
      verdict: good
      en: A current TLS version.
      zh: 属于现行版本。
- name: client-ca-file
  en: The CA for client certificate authentication. The username and groups come from the certificate.
  zh: 客户端可凭该 CA 签发的证书认证，用户名和用户组取自证书。
- name: authentication-kubeconfig
  en: The kubeconfig used to authenticate callers through the API server.
  zh: 用来向 API Server 查询调用方身份的凭据。
- name: authorization-kubeconfig
  en: The kubeconfig used to authorise callers through the API server.
  zh: 用来向 API Server 查询调用方权限的凭据。
- name: authorization-always-allow-paths
  en: Paths that skip authorisation, such as `/healthz`.
  zh: 任何人都可以访问的路径，例如 `/healthz`。
- name: requestheader-client-ca-file
  en: The CA that verifies a front proxy's certificate before its identity headers are trusted.
  zh: 前置代理必须持有由该 CA 签发的证书，它声明的用户身份才会被采信。
- name: requestheader-allowed-names
  en: Common names allowed in a front proxy's certificate; empty allows any.
  zh: 前置代理证书中允许的名称；留空表示不限。
- name: requestheader-username-headers
  en: The HTTP header that a front proxy uses to pass the username.
  zh: 前置代理用来传递用户名的 HTTP 头。
- name: requestheader-group-headers
  en: The HTTP header that a front proxy uses to pass the user's groups.
  zh: 前置代理用来传递用户组的 HTTP 头。
- name: requestheader-extra-headers-prefix
  en: The prefix of the HTTP headers that a front proxy uses to pass extra user attributes.
  zh: 前置代理传递用户其他信息时，HTTP 头使用的前缀。
- name: requestheader-uid-headers
  en: The HTTP header that a front proxy uses to pass the user's UID.
  zh: 前置代理用来传递用户 UID 的 HTTP 头。
- name: kube-api-qps
  en: The sustained rate limit for requests to the API server, per second.
  zh: 平均每秒最多向 API Server 发送的请求数。
- name: kube-api-burst
  en: The burst limit for requests to the API server.
  zh: 允许瞬间向 API Server 发送的请求数。
