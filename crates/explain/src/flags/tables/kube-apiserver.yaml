# Flags of kube-apiserver. The keys are described in crates/codegen/src/flags.rs.

# Storage and addresses.
- name: etcd-servers
  en: The etcd endpoints that store all cluster data.
  zh: 用来存储全部数据的 etcd 成员地址。
  judge: kube_apiserver::etcd_servers
- name: etcd-cafile
  en: The CA used to verify etcd's certificate.
  zh: etcd 的证书必须由该 CA 签发。
- name: etcd-certfile
  en: The client certificate for connecting to etcd.
  zh: 访问 etcd 时使用的客户端证书。
- name: etcd-keyfile
  en: The private key for the etcd client certificate.
  zh: etcd 客户端证书对应的私钥。
- name: etcd-prefix
  en: The prefix for all keys in etcd.
  zh: 它在 etcd 中所有键的前缀。
  default: /registry
- name: etcd-servers-overrides
  en: Separate etcd servers for specific resources, such as events.
  zh: 为个别资源（例如 Event）单独指定的 etcd。
- name: etcd-compaction-interval
  en: How often old revisions in etcd are compacted.
  zh: 多久压缩一次 etcd 中的历史版本。
  default: 5m0s
- name: etcd-healthcheck-timeout
  en: The timeout for the etcd health check.
  zh: 健康检查等待 etcd 的时间。
  default: 2s
- name: etcd-readycheck-timeout
  en: The timeout for the etcd readiness check.
  zh: 就绪检查等待 etcd 的时间。
  default: 2s
- name: storage-backend
  en: The storage backend; only `etcd3` is still supported.
  zh: 存储后端类型；如今只剩 `etcd3`。
- name: storage-media-type
  en: The encoding of objects in etcd.
  zh: 对象写入 etcd 时的编码格式。
  default: application/vnd.kubernetes.protobuf
- name: encryption-provider-config
  en: How Secrets and other objects are encrypted before they are written to etcd.
  zh: 规定 Secret 等对象写入 etcd 之前如何加密。
  remarks:
    - verdict: good
      en: The listed resources are encrypted at rest, unless their first provider is `identity`. Back up the encryption keys too.
      zh: 其中列出的资源会静态加密，除非其首个 provider 是 `identity`。备份时要包含加密密钥。
  judge_absence: kube_apiserver::encryption_provider_config_missing
- name: encryption-provider-config-automatic-reload
  en: Reloads the encryption configuration when its file changes.
  zh: 加密配置文件变化时自动重新加载。
  switch: true
  default: "false"
- name: watch-cache
  en: Serves watches and many reads from memory instead of etcd.
  zh: 用内存缓存响应 watch 和大部分读请求，减轻 etcd 压力。
  switch: true
  default: "true"
  remarks:
    - values: ["false"]
      verdict: notable
      en: "Disabled: every read and watch goes to etcd."
      zh: 已关闭：所有读请求和 watch 都直接访问 etcd。
- name: watch-cache-sizes
  en: Watch cache sizes for specific resources.
  zh: 个别资源的 watch 缓存大小。
- name: delete-collection-workers
  en: The number of workers for bulk deletes, which are used in namespace cleanup.
  zh: 批量删除（例如删除命名空间）时的并发数。
  default: "1"
- name: enable-garbage-collector
  en: Deletes objects whose owner no longer exists. Must match the controller manager's setting.
  zh: 删除属主已不存在的对象；须与控制器管理器的设置一致。
  switch: true
  default: "true"
- name: advertise-address
  en: The address that this API server advertises to the cluster. Each instance normally has its own.
  zh: 向集群公布的本 API Server 地址；每个实例通常各不相同。
- name: secure-port
  en: The HTTPS port.
  zh: 提供 HTTPS 服务的端口。
  default: "6443"
  # Source: `--help` of 1.36.
  remarks:
    - values: ["0"]
      verdict: bad
      en: "HTTPS cannot be disabled: the API server fails to start with port 0."
      zh: HTTPS 不能关闭：设为 0 时 API Server 无法启动。
- name: external-hostname
  en: The hostname used in external URLs.
  zh: 生成对外地址时使用的主机名。
- name: service-cluster-ip-range
  en: The IP range for Services. It must not overlap the Pod or node ranges, and must be the same on every API server.
  zh: Service 虚拟 IP 的网段。不能与 Pod 或节点网段重叠，且所有 API Server 必须一致。
- name: service-node-port-range
  en: The port range for NodePort Services.
  zh: NodePort 类型的 Service 可以使用的端口范围。
  default: "30000-32767"
- name: kubernetes-service-node-port
  en: Exposes the API itself on this port of every node.
  zh: 在每个节点的这个端口上也提供 API。
- name: endpoint-reconciler-type
  en: How the endpoints of the `kubernetes` Service are maintained.
  zh: 如何维护 `kubernetes` 这个 Service 的端点。
  default: lease
  remarks:
    - values: [lease]
      verdict: good
      en: A failed API server is removed automatically.
      zh: 失效的 API Server 会自动移除。
    - values: [master-count, none]
      verdict: notable
      en: A failed API server stays in the `kubernetes` Service, so some requests from Pods still go to it.
      zh: 失效的 API Server 不会从 `kubernetes` 这个 Service 中移除，Pod 的部分请求仍会发往它。
- name: apiserver-count
  en: The number of API servers; used only by the legacy `master-count` reconciler.
  zh: API Server 的数量；仅用于旧的 `master-count` 方式。
# Kubelets and aggregated APIs.
- name: kubelet-client-certificate
  en: The client certificate for connecting to kubelets, used for logs and exec.
  zh: 访问 kubelet（查看日志、执行 exec）时使用的客户端证书。
- name: kubelet-client-key
  en: The private key for the proxy client certificate.
  zh: 访问聚合 API 的客户端证书对应的私钥。
- name: kubelet-certificate-authority
  en: The CA used to verify kubelet certificates. If unset, they are not verified.
  zh: kubelet 的证书必须由该 CA 签发；未设置则不校验。
  remarks:
    - verdict: good
      en: Kubelet certificates are verified.
      zh: 已设置：会校验 kubelet 的证书。
- name: kubelet-preferred-address-types
  en: The preferred order of node address types for connecting to kubelets.
  zh: 访问 kubelet 时按什么顺序尝试节点的各类地址。
  default: Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP
- name: kubelet-timeout
  en: The timeout for kubelet requests.
  zh: 等待 kubelet 响应的时间。
  default: 5s
- name: proxy-client-cert-file
  en: The client certificate for aggregated APIs such as metrics-server.
  zh: 访问聚合 API（例如 metrics-server）时使用的客户端证书。
- name: proxy-client-key-file
  en: The private key for the proxy client certificate.
  zh: 访问聚合 API 的客户端证书对应的私钥。
- name: enable-aggregator-routing
  en: Routes aggregated API requests to Pod IPs instead of the Service IP.
  zh: 把聚合 API 的请求直接发给 Pod IP，而不是 Service 的 IP。
  switch: true
  default: "false"
- name: egress-selector-config-file
  en: Configures the proxy used to reach nodes and Pods.
  zh: 规定经由哪个代理访问节点和 Pod。
- name: cloud-provider
  en: The cloud provider.
  zh: 集群所在的云。
- name: cloud-config
  en: The cloud provider's configuration file.
  zh: 云平台的配置文件。
# The audit log.
- name: audit-log-path
  en: The audit log file.
  zh: 审计日志的写入路径。
  judge: kube_apiserver::audit_log_path
- name: audit-policy-file
  en: Which requests are audited, and in what detail.
  zh: 规定审计哪些请求、记录到什么程度。
  judge: kube_apiserver::audit_policy_file
  judge_absence: kube_apiserver::audit_policy_file_missing
# Source of the next three: kubernetes/kubernetes#136478.
- name: audit-log-maxage
  en: How many days to keep old audit logs. Defaults to 366 since Kubernetes 1.36; unlimited before.
  zh: 旧审计日志保留的天数。未设置时，Kubernetes 1.36 起为 366，之前不限。
  remarks: &zero-keeps-all
    - values: ["0"]
      verdict: notable
      en: "0 means no limit: the disk may fill up."
      zh: 0 表示不设上限：磁盘可能被写满。
- name: audit-log-maxbackup
  en: How many old audit log files to keep. Defaults to 100 since Kubernetes 1.36; unlimited before.
  zh: 保留多少个旧审计日志文件。未设置时，Kubernetes 1.36 起为 100，之前不限。
  remarks: *zero-keeps-all
- name: audit-log-maxsize
  en: The size in MB at which the audit log is rotated.
  zh: 审计日志文件达到多少 MB 后轮转。
  default: "100"
  remarks:
    - values: ["0"]
      verdict: notable
      en: Since Kubernetes 1.36, 0 disables rotation and the file grows without limit. In earlier releases, 0 means 100.
      zh: 自 Kubernetes 1.36 起，0 表示不轮转，文件会不断增长；之前的版本等同于 100。
- name: audit-log-format
  en: The format of the audit log.
  zh: 审计日志的格式。
  default: json
- name: audit-log-mode
  en: Whether requests wait until their audit events are written.
  zh: 请求是否等待审计事件写完。
  default: blocking
- name: audit-log-compress
  en: Compresses rotated audit logs.
  zh: 压缩轮转后的审计日志。
  switch: true
  default: "false"
- name: audit-log-batch-max-size
  en: How many audit events are written in one batch.
  zh: 一次写入的审计事件数上限。
- name: audit-webhook-config-file
  en: A webhook that receives the audit events.
  zh: 接收审计事件的 Webhook。
- name: audit-webhook-mode
  en: "How audit events are sent: in batches or one by one."
  zh: 审计事件的发送方式：批量或逐条。
  default: batch
- name: audit-webhook-batch-max-size
  en: How many audit events are sent in one batch.
  zh: 一次发送的审计事件数上限。
  default: "400"
# Load.
- name: max-requests-inflight
  en: The maximum number of concurrent read requests. With API Priority and Fairness, this is added to `--max-mutating-requests-inflight` to form one limit.
  zh: 同时处理的只读请求数上限。启用优先级与公平性后，只有它与 `--max-mutating-requests-inflight` 之和起作用。
  default: "400"
  judge: kube_apiserver::max_requests
- name: max-mutating-requests-inflight
  en: The maximum number of concurrent write requests.
  zh: 同时处理的变更请求数上限。
  default: "200"
  judge: kube_apiserver::max_mutating
- name: enable-priority-and-fairness
  en: Shares capacity fairly, so that one busy client cannot starve the others.
  zh: 公平分配处理能力，避免某个客户端占满资源。
  switch: true
  default: "true"
  remarks:
    - values: ["false"]
      verdict: notable
      en: "Disabled: one busy client can starve all the others."
      zh: 已关闭：一个繁忙的客户端就能阻塞其他所有客户端。
- name: request-timeout
  en: The timeout for requests other than watches.
  zh: 单个请求的最长处理时间（watch 除外）。
  default: 1m0s
- name: min-request-timeout
  en: The minimum time in seconds that a watch stays open.
  zh: watch 连接至少保持的秒数。
  default: "1800"
- name: goaway-chance
  en: The probability of telling an HTTP/2 client to reconnect (GOAWAY), which rebalances clients across API servers.
  zh: 一个请求使 HTTP/2 客户端重新连接的概率，用来让客户端在多个 API Server 之间重新分布。
  default: "0"
- name: http2-max-streams-per-connection
  en: The maximum number of concurrent requests per connection.
  zh: 单个连接上允许的并发请求数。
- name: shutdown-delay-duration
  en: How long to keep serving after a shutdown signal, giving load balancers time to react.
  zh: 收到停止信号后继续服务多久，让负载均衡器有时间感知。
- name: livez-grace-period
  en: How long the liveness check tolerates an incomplete startup.
  zh: 启动期间存活检查的宽限时间。
- name: max-connection-bytes-per-sec
  en: Limits the bandwidth of each connection.
  zh: 限制单个连接的带宽。
# The rest.
- name: default-not-ready-toleration-seconds
  en: Seconds before Pods are evicted from a node that is not ready.
  zh: 节点未就绪多少秒后，其上的 Pod 被驱逐。
  default: "300"
  judge: kube_apiserver::toleration
- name: default-unreachable-toleration-seconds
  en: Seconds before Pods are evicted from a node that is unreachable.
  zh: 节点失联多少秒后，其上的 Pod 被驱逐。
  default: "300"
  judge: kube_apiserver::toleration
- name: event-ttl
  en: How long events are kept.
  zh: Event 的保留时间。
  default: 1h0m0s
  remarks:
    - values: [1h, 1h0m0s, 60m]
      verdict: plain
      en: "`kubectl describe` cannot show events older than this."
      zh: 这就是 `kubectl describe` 看不到更早事件的原因。
- name: runtime-config
  en: Enables or disables API versions.
  zh: 开启或关闭某些 API 版本。
  judge: kube_apiserver::runtime_config
- name: tracing-config-file
  en: Where request traces are sent.
  zh: 请求链路追踪的发送配置。
- name: cors-allowed-origins
  en: The origins allowed to call the API from a browser (CORS).
  zh: 允许哪些来源的网页调用 API。
- name: enable-logs-handler
  en: Serves the node's log directory under `/logs`.
  zh: 在 `/logs` 路径下提供节点的日志目录。
  switch: true
  remarks:
    - values: ["true"]
      verdict: notable
      en: Anyone with access to `/logs` can read the node's log files.
      zh: 能访问 `/logs` 的人可以读取节点上的日志文件。
- name: permit-port-sharing
  en: Lets a second process listen on the same port, for restarts without downtime.
  zh: 允许另一个进程监听同一端口，用于不间断重启。
  switch: true
  default: "false"
- name: permit-address-sharing
  en: Allows binding to the address before the previous process has released it.
  zh: 允许在前一个进程释放地址之前就开始监听。
  switch: true
  default: "false"
- name: strict-transport-security-directives
  en: The HSTS header for browsers.
  zh: 发给浏览器的 HSTS 响应头。
# Authentication.
- name: anonymous-auth
  en: Accepts unauthenticated requests as the user `system:anonymous`.
  zh: 接受不带凭据的请求，其身份为 `system:anonymous`。
  switch: true
  default: "true"
  # Source: kubernetes/kubeadm#798, #3174.
  remarks:
    - values: ["true"]
      verdict: notable
      en: The default. With RBAC, anonymous users can read only health and version information, unless a binding grants `system:anonymous` more.
      zh: 这是默认值。启用 RBAC 时，匿名用户只能看到健康状态和版本，除非有绑定给了 `system:anonymous` 更多权限。
    - values: ["false"]
      verdict: notable
      en: Unauthenticated health checks fail, including kubelet probes. With kubeadm's default probes, the API server restarts repeatedly.
      zh: 不带凭据的健康检查会失败，包括 kubelet 的探针：按 kubeadm 的默认探针，API Server 会被反复重启。
- name: authentication-config
  en: The configuration file for OIDC authentication and anonymous access.
  zh: 配置 OIDC 认证与匿名访问的文件。
- name: enable-bootstrap-token-auth
  en: Accepts the bootstrap tokens that new nodes use to join.
  zh: 接受启动引导令牌，新节点凭它加入集群。
  switch: true
  default: "false"
  remarks:
    - values: ["true"]
      verdict: plain
      en: The kubeadm default, needed for `kubeadm join`.
      zh: kubeadm 的默认设置，供 `kubeadm join` 使用。
- name: token-auth-file
  en: A file with static tokens in plain text.
  zh: 以明文保存静态令牌的文件。
  remarks:
    - verdict: bad
      en: These tokens never expire, and changes require a restart.
      zh: 这些令牌永不过期，修改后须重启才能生效。
- name: basic-auth-file
  en: A file with passwords in plain text.
  zh: 以明文保存密码的文件。
  remarks:
    - verdict: bad
      en: Passwords are stored in plain text.
      zh: 密码以明文保存。
- name: insecure-port
  en: A port with no encryption, authentication or authorisation.
  zh: 不加密、不认证、不鉴权的端口。
  remarks:
    - values: ["0"]
      verdict: good
      en: 0 disables the port.
      zh: 0 表示关闭。
    - verdict: bad
      en: Up to Kubernetes 1.19, anyone who can reach this port controls the cluster without authentication. Later releases fail to start with it enabled.
      zh: 在 Kubernetes 1.19 及以前，谁能访问这个端口，谁就能不经认证控制整个集群。之后的版本无法以此启动。
- name: insecure-bind-address
  en: The address of the insecure port.
  zh: 非安全端口的监听地址。
  remarks:
    - verdict: notable
      en: A legacy flag; see `--insecure-port`.
      zh: 遗留参数，见 `--insecure-port`。
- name: service-account-issuer
  en: The issuer named in service account tokens.
  zh: 写入服务账号令牌的签发者名称。
- name: service-account-key-file
  en: The public key that verifies service account tokens.
  zh: 用于校验服务账号令牌的公钥。
- name: service-account-signing-key-file
  en: The private key that signs service account tokens. Every API server must trust the matching public key.
  zh: 用于签发服务账号令牌的私钥。所有 API Server 都必须信任对应的公钥。
- name: service-account-lookup
  en: Rejects tokens whose service account or Secret was deleted.
  zh: 服务账号或其 Secret 已被删除时，拒绝对应的令牌。
  switch: true
  default: "true"
  remarks:
    - values: ["false"]
      verdict: bad
      en: "Disabled: legacy tokens remain valid after their service account is deleted."
      zh: 已关闭：已删除的服务账号，其旧式令牌依然有效。
- name: service-account-extend-token-expiration
  en: Extends mounted tokens to up to a year, for legacy clients.
  zh: 为兼容旧客户端，把挂载的令牌有效期延长至最多一年。
  switch: true
  default: "true"
- name: service-account-max-token-expiration
  en: The maximum lifetime of a requested token.
  zh: 申请令牌时允许的最长有效期。
- name: service-account-jwks-uri
  en: The URL of the public keys that verify service account tokens.
  zh: 供外部获取令牌校验公钥的地址。
- name: api-audiences
  en: The audiences accepted in a token.
  zh: 令牌允许的受众（audience）。
- name: oidc-issuer-url
  en: The trusted OpenID Connect provider.
  zh: 所信任的 OpenID Connect 身份提供者地址。
- name: oidc-client-id
  en: The client ID that OIDC tokens must be issued for.
  zh: OIDC 令牌必须签发给这个客户端。
- name: oidc-username-claim
  en: The OIDC claim used as the username.
  zh: 用作用户名的 OIDC 声明。
  default: sub
- name: oidc-username-prefix
  en: A prefix for OIDC usernames that prevents name clashes.
  zh: OIDC 用户名的前缀，避免与其他用户名冲突。
- name: oidc-groups-claim
  en: The OIDC claim used for groups.
  zh: 用作用户组的 OIDC 声明。
- name: oidc-groups-prefix
  en: A prefix for OIDC groups.
  zh: OIDC 用户组的前缀。
- name: oidc-ca-file
  en: The CA used to verify the OIDC provider's certificate.
  zh: OIDC 身份提供者证书的 CA。
- name: oidc-required-claim
  en: A claim that an OIDC token must have.
  zh: OIDC 令牌必须包含的声明。
- name: oidc-signing-algs
  en: The signature algorithms accepted for OIDC tokens.
  zh: 允许的 OIDC 令牌签名算法。
- name: authentication-token-webhook-config-file
  en: The webhook that authenticates bearer tokens.
  zh: 用来查询令牌持有者身份的 Webhook。
- name: authentication-token-webhook-cache-ttl
  en: How long authentication webhook responses are cached.
  zh: Webhook 认证结果的缓存时间。
  default: 2m0s
# Authorisation.
# Source: kubernetes/kubernetes, pkg/kubeapiserver/options/authorization.go: AlwaysAllow is still the default; since 1.29 only if
# `--authorization-config` is not given.
- name: authorization-mode
  en: "How requests are authorised: `Node` restricts kubelets to their own objects, and `RBAC` uses roles."
  zh: 如何鉴权：`Node` 限制 kubelet 只能访问自己的对象，`RBAC` 按角色授权。
  judge: kube_apiserver::authorization_mode
  judge_absence: kube_apiserver::authorization_mode_missing
- name: authorization-config
  en: A file that configures the authoriser chain, instead of `--authorization-mode`.
  zh: 用文件配置鉴权链，取代 `--authorization-mode`。
- name: authorization-policy-file
  en: The policy file for `ABAC` mode.
  zh: "`ABAC` 模式使用的策略文件。"
- name: authorization-webhook-config-file
  en: The webhook that authorises requests.
  zh: 用来决定请求是否放行的 Webhook。
- name: enable-admission-plugins
  en: Admission plugins to enable in addition to the defaults. They can modify or reject objects before storage.
  zh: 在默认插件之外启用的准入插件。它们可以在对象保存之前修改或拒绝它。
  judge: kube_apiserver::enable_admission_plugins
- name: disable-admission-plugins
  en: Default admission plugins to disable.
  zh: 要关闭的默认准入插件。
  judge: kube_apiserver::disable_admission_plugins
- name: admission-control
  en: The deprecated ordered list of admission plugins.
  zh: 旧式的准入插件有序列表；已弃用。
- name: admission-control-config-file
  en: Settings for admission plugins, such as the cluster-wide Pod Security level.
  zh: 准入插件的配置，例如全集群的 Pod 安全级别。
- name: allow-privileged
  en: Allows privileged containers.
  zh: 允许运行特权容器。
  switch: true
  default: "false"
  remarks:
    - values: ["true"]
      verdict: plain
      en: "Normal: kube-proxy and most network and storage agents need it. Pod Security can restrict it per namespace."
      zh: 正常：kube-proxy 和多数网络、存储代理都需要它。可用 Pod 安全标准按命名空间限制。
