//! Flags of kube-apiserver.

pub(super) mod access;
mod judge;

use crate::explain::flags::flag::Opinion;
use crate::explain::flags::table::{Table, flags};
use crate::text;

/// The catalogue, except for the flags in [`access`].
pub const FLAGS: Table = flags![
    // Storage and addresses.
    Flag::new("etcd-servers", text!("The etcd endpoints that store all cluster data.", "用来存储全部数据的 etcd 成员地址。"))
        .judged(judge::etcd_servers),
    Flag::new("etcd-cafile", text!("The CA used to verify etcd's certificate.", "etcd 的证书必须由该 CA 签发。")),
    Flag::new("etcd-certfile", text!("The client certificate for connecting to etcd.", "访问 etcd 时使用的客户端证书。")),
    Flag::new("etcd-keyfile", text!("The private key for the etcd client certificate.", "etcd 客户端证书对应的私钥。")),
    Flag::new("etcd-prefix", text!("The prefix for all keys in etcd.", "它在 etcd 中所有键的前缀。")).default("/registry"),
    Flag::new(
        "etcd-servers-overrides",
        text!("Separate etcd servers for specific resources, such as events.", "为个别资源（例如 Event）单独指定的 etcd。")
    ),
    Flag::new("etcd-compaction-interval", text!("How often old revisions in etcd are compacted.", "多久压缩一次 etcd 中的历史版本。"))
        .default("5m0s"),
    Flag::new("etcd-healthcheck-timeout", text!("The timeout for the etcd health check.", "健康检查等待 etcd 的时间。")).default("2s"),
    Flag::new("etcd-readycheck-timeout", text!("The timeout for the etcd readiness check.", "就绪检查等待 etcd 的时间。")).default("2s"),
    Flag::new("storage-backend", text!("The storage backend; only `etcd3` is still supported.", "存储后端类型；如今只剩 `etcd3`。")),
    Flag::new("storage-media-type", text!("The encoding of objects in etcd.", "对象写入 etcd 时的编码格式。"))
        .default("application/vnd.kubernetes.protobuf"),
    Flag::new(
        "encryption-provider-config",
        text!("How Secrets and other objects are encrypted before they are written to etcd.", "规定 Secret 等对象写入 etcd 之前如何加密。")
    )
    .judged(|_, _| Opinion::good(text!(
        "The listed resources are encrypted at rest, unless their first provider is `identity`. Back up the encryption keys too.",
        "其中列出的资源会静态加密，除非其首个 provider 是 `identity`。备份时要包含加密密钥。"
    )))
    .missed(|command| {
        // A command without `--etcd-servers` is truncated, so other flags may be cut off too.
        command.has_flag("etcd-servers").then_some(())?;
        Opinion::notable(text!(
            "Not set: Secrets are stored in etcd in plain text. Anyone with access to the data directory or a backup can read \
                 them.",
            "未设置：Secret 以明文存放在 etcd 中。能读到其数据目录或备份的人，就能读到这些 Secret。"
        ))
    }),
    Flag::new(
        "encryption-provider-config-automatic-reload",
        text!("Reloads the encryption configuration when its file changes.", "加密配置文件变化时自动重新加载。")
    )
    .switch("false"),
    Flag::new(
        "watch-cache",
        text!("Serves watches and many reads from memory instead of etcd.", "用内存缓存响应 watch 和大部分读请求，减轻 etcd 压力。")
    )
    .switch("true")
    .judged(|value, _| {
        (value == "false").then_some(())?;
        Opinion::notable(text!("Disabled: every read and watch goes to etcd.", "已关闭：所有读请求和 watch 都直接访问 etcd。"))
    }),
    Flag::new("watch-cache-sizes", text!("Watch cache sizes for specific resources.", "个别资源的 watch 缓存大小。")),
    Flag::new(
        "delete-collection-workers",
        text!("The number of workers for bulk deletes, which are used in namespace cleanup.", "批量删除（例如删除命名空间）时的并发数。")
    )
    .default("1"),
    Flag::new(
        "enable-garbage-collector",
        text!(
            "Deletes objects whose owner no longer exists. Must match the controller manager's setting.",
            "删除属主已不存在的对象；须与控制器管理器的设置一致。"
        )
    )
    .switch("true"),
    Flag::new(
        "advertise-address",
        text!(
            "The address that this API server advertises to the cluster. Each instance normally has its own.",
            "向集群公布的本 API 服务器地址；每个实例通常各不相同。"
        )
    ),
    Flag::new("secure-port", text!("The HTTPS port.", "提供 HTTPS 服务的端口。")).default("6443").judged(|value, _| {
        (value == "0").then_some(())?;
        // Source: `--help` of 1.36.
        Opinion::bad(text!(
            "HTTPS cannot be disabled: the API server fails to start with port 0.",
            "HTTPS 不能关闭：设为 0 时 API 服务器无法启动。"
        ))
    }),
    Flag::new("external-hostname", text!("The hostname used in external URLs.", "生成对外地址时使用的主机名。")),
    Flag::new(
        "service-cluster-ip-range",
        text!(
            "The IP range for Services. It must not overlap the Pod or node ranges, and must be the same on every API server.",
            "Service 虚拟 IP 的网段。不能与 Pod 或节点网段重叠，且所有 API 服务器必须一致。"
        )
    ),
    Flag::new("service-node-port-range", text!("The port range for NodePort Services.", "NodePort 类型的 Service 可以使用的端口范围。"))
        .default("30000-32767"),
    Flag::new(
        "kubernetes-service-node-port",
        text!("Exposes the API itself on this port of every node.", "在每个节点的这个端口上也提供 API。")
    ),
    Flag::new(
        "endpoint-reconciler-type",
        text!("How the endpoints of the `kubernetes` Service are maintained.", "如何维护 `kubernetes` 这个 Service 的端点。")
    )
    .default("lease")
    .judged(|value, _| match value {
        "lease" => Opinion::good(text!("A failed API server is removed automatically.", "失效的 API 服务器会自动移除。")),
        "master-count" | "none" => Opinion::notable(text!(
            "A failed API server stays in the `kubernetes` Service, so some requests from Pods still go to it.",
            "失效的 API 服务器不会从 `kubernetes` 这个 Service 中移除，Pod 的部分请求仍会发往它。"
        )),
        _ => None,
    }),
    Flag::new(
        "apiserver-count",
        text!(
            "The number of API servers; used only by the legacy `master-count` reconciler.",
            "API 服务器的数量；仅用于旧的 `master-count` 方式。"
        )
    ),
    // Kubelets and aggregated APIs.
    Flag::new(
        "kubelet-client-certificate",
        text!(
            "The client certificate for connecting to kubelets, used for logs and exec.",
            "访问 kubelet（查看日志、执行 exec）时使用的客户端证书。"
        )
    ),
    Flag::new("kubelet-client-key", text!("The private key for the proxy client certificate.", "访问聚合 API 的客户端证书对应的私钥。")),
    Flag::new(
        "kubelet-certificate-authority",
        text!(
            "The CA used to verify kubelet certificates. If unset, they are not verified.",
            "kubelet 的证书必须由该 CA 签发；未设置则不校验。"
        )
    )
    .judged(|_, _| Opinion::good(text!("Kubelet certificates are verified.", "已设置：会校验 kubelet 的证书。"))),
    Flag::new(
        "kubelet-preferred-address-types",
        text!("The preferred order of node address types for connecting to kubelets.", "访问 kubelet 时按什么顺序尝试节点的各类地址。")
    )
    .default("Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP"),
    Flag::new("kubelet-timeout", text!("The timeout for kubelet requests.", "等待 kubelet 响应的时间。")).default("5s"),
    Flag::new(
        "proxy-client-cert-file",
        text!(
            "The client certificate for aggregated APIs such as metrics-server.",
            "访问聚合 API（例如 metrics-server）时使用的客户端证书。"
        )
    ),
    Flag::new("proxy-client-key-file", text!("The private key for the proxy client certificate.", "访问聚合 API 的客户端证书对应的私钥。")),
    Flag::new(
        "enable-aggregator-routing",
        text!(
            "Routes aggregated API requests to Pod IPs instead of the Service IP.",
            "把聚合 API 的请求直接发给 Pod IP，而不是 Service 的 IP。"
        )
    )
    .switch("false"),
    Flag::new(
        "egress-selector-config-file",
        text!("Configures the proxy used to reach nodes and Pods.", "规定经由哪个代理访问节点和 Pod。")
    ),
    Flag::new("cloud-provider", text!("The cloud provider.", "集群所在的云。")),
    Flag::new("cloud-config", text!("The cloud provider's configuration file.", "云平台的配置文件。")),
    // The audit log.
    Flag::new("audit-log-path", text!("The audit log file.", "审计日志的写入路径。")).judged(judge::audit_log_path),
    Flag::new("audit-policy-file", text!("Which requests are audited, and in what detail.", "规定审计哪些请求、记录到什么程度。"))
        .judged(judge::audit_policy_file)
        .missed(|command| {
            command.has_any(&["audit-log-path", "audit-webhook-config-file"]).then_some(())?;
            Opinion::bad(text!("Not set: without a policy nothing is audited.", "未设置：没有审计策略就不会审计任何请求。"))
        }),
    // Source of the next three: kubernetes/kubernetes#136478.
    Flag::new(
        "audit-log-maxage",
        text!(
            "How many days to keep old audit logs. Defaults to 366 since Kubernetes 1.36; unlimited before.",
            "旧审计日志保留的天数。未设置时，Kubernetes 1.36 起为 366，之前不限。"
        )
    )
    .judged(judge::zero_keeps_all),
    Flag::new(
        "audit-log-maxbackup",
        text!(
            "How many old audit log files to keep. Defaults to 100 since Kubernetes 1.36; unlimited before.",
            "保留多少个旧审计日志文件。未设置时，Kubernetes 1.36 起为 100，之前不限。"
        )
    )
    .judged(judge::zero_keeps_all),
    Flag::new("audit-log-maxsize", text!("The size in MB at which the audit log is rotated.", "审计日志文件达到多少 MB 后轮转。"))
        .default("100")
        .judged(|value, _| {
            (value == "0").then_some(())?;
            Opinion::notable(text!(
                "Since Kubernetes 1.36, 0 disables rotation and the file grows without limit. In earlier releases, 0 means 100.",
                "自 Kubernetes 1.36 起，0 表示不轮转，文件会不断增长；之前的版本等同于 100。"
            ))
        }),
    Flag::new("audit-log-format", text!("The format of the audit log.", "审计日志的格式。")).default("json"),
    Flag::new("audit-log-mode", text!("Whether requests wait until their audit events are written.", "请求是否等待审计事件写完。"))
        .default("blocking"),
    Flag::new("audit-log-compress", text!("Compresses rotated audit logs.", "压缩轮转后的审计日志。")).switch("false"),
    Flag::new("audit-log-batch-max-size", text!("How many audit events are written in one batch.", "一次写入的审计事件数上限。")),
    Flag::new("audit-webhook-config-file", text!("A webhook that receives the audit events.", "接收审计事件的 Webhook。")),
    Flag::new("audit-webhook-mode", text!("How audit events are sent: in batches or one by one.", "审计事件的发送方式：批量或逐条。"))
        .default("batch"),
    Flag::new("audit-webhook-batch-max-size", text!("How many audit events are sent in one batch.", "一次发送的审计事件数上限。"))
        .default("400"),
    // Load.
    Flag::new(
        "max-requests-inflight",
        text!(
            "The maximum number of concurrent read requests. With API Priority and Fairness, this is added to \
         `--max-mutating-requests-inflight` to form one limit.",
            "同时处理的只读请求数上限。启用优先级与公平性后，只有它与 `--max-mutating-requests-inflight` 之和起作用。"
        )
    )
    .default("400")
    .judged(judge::max_requests),
    Flag::new("max-mutating-requests-inflight", text!("The maximum number of concurrent write requests.", "同时处理的变更请求数上限。"))
        .default("200")
        .judged(judge::max_mutating),
    Flag::new(
        "enable-priority-and-fairness",
        text!("Shares capacity fairly, so that one busy client cannot starve the others.", "公平分配处理能力，避免某个客户端占满资源。")
    )
    .switch("true")
    .judged(|value, _| {
        (value == "false").then_some(())?;
        Opinion::notable(text!("Disabled: one busy client can starve all the others.", "已关闭：一个繁忙的客户端就能阻塞其他所有客户端。"))
    }),
    Flag::new("request-timeout", text!("The timeout for requests other than watches.", "单个请求的最长处理时间（watch 除外）。"))
        .default("1m0s"),
    Flag::new("min-request-timeout", text!("The minimum time in seconds that a watch stays open.", "watch 连接至少保持的秒数。"))
        .default("1800"),
    Flag::new(
        "goaway-chance",
        text!(
            "The probability of telling an HTTP/2 client to reconnect (GOAWAY), which rebalances clients across API servers.",
            "一个请求使 HTTP/2 客户端重新连接的概率，用来让客户端在多个 API 服务器之间重新分布。"
        )
    )
    .default("0"),
    Flag::new(
        "http2-max-streams-per-connection",
        text!("The maximum number of concurrent requests per connection.", "单个连接上允许的并发请求数。")
    ),
    Flag::new(
        "shutdown-delay-duration",
        text!(
            "How long to keep serving after a shutdown signal, giving load balancers time to react.",
            "收到停止信号后继续服务多久，让负载均衡器有时间感知。"
        )
    ),
    Flag::new("livez-grace-period", text!("How long the liveness check tolerates an incomplete startup.", "启动期间存活检查的宽限时间。")),
    Flag::new("max-connection-bytes-per-sec", text!("Limits the bandwidth of each connection.", "限制单个连接的带宽。")),
    // The rest.
    Flag::new(
        "default-not-ready-toleration-seconds",
        text!("Seconds before Pods are evicted from a node that is not ready.", "节点未就绪多少秒后，其上的 Pod 被驱逐。")
    )
    .default("300")
    .judged(judge::toleration),
    Flag::new(
        "default-unreachable-toleration-seconds",
        text!("Seconds before Pods are evicted from a node that is unreachable.", "节点失联多少秒后，其上的 Pod 被驱逐。")
    )
    .default("300")
    .judged(judge::toleration),
    Flag::new("event-ttl", text!("How long events are kept.", "Event 的保留时间。")).default("1h0m0s").judged(|value, _| {
        (matches!(value, "1h" | "1h0m0s" | "60m")).then_some(())?;
        Opinion::plain(text!("`kubectl describe` cannot show events older than this.", "这就是 `kubectl describe` 看不到更早事件的原因。"))
    }),
    Flag::new("runtime-config", text!("Enables or disables API versions.", "开启或关闭某些 API 版本。")).judged(|value, _| {
        (value.contains("api/all=true") || value.contains("api/alpha=true")).then_some(())?;
        Opinion::notable(text!(
            "Alpha APIs are enabled. They can change or be removed in any release.",
            "已开启 Alpha API：任何版本中它们可能变化或消失。"
        ))
    }),
    Flag::new("tracing-config-file", text!("Where request traces are sent.", "请求链路追踪的发送配置。")),
    Flag::new("cors-allowed-origins", text!("The origins allowed to call the API from a browser (CORS).", "允许哪些来源的网页调用 API。")),
    Flag::new("enable-logs-handler", text!("Serves the node's log directory under `/logs`.", "在 `/logs` 路径下提供节点的日志目录。"))
        .switch("")
        .judged(|value, _| {
            (value == "true").then_some(())?;
            Opinion::notable(text!(
                "Anyone with access to `/logs` can read the node's log files.",
                "能访问 `/logs` 的人可以读取节点上的日志文件。"
            ))
        }),
    Flag::new(
        "permit-port-sharing",
        text!(
            "Lets a second process listen on the same port, for restarts without downtime.",
            "允许另一个进程监听同一端口，用于不间断重启。"
        )
    )
    .switch("false"),
    Flag::new(
        "permit-address-sharing",
        text!("Allows binding to the address before the previous process has released it.", "允许在前一个进程释放地址之前就开始监听。")
    )
    .switch("false"),
    Flag::new("strict-transport-security-directives", text!("The HSTS header for browsers.", "发给浏览器的 HSTS 响应头。")),
];
