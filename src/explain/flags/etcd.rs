//! Flags of etcd.

mod judge;

use crate::explain::flags::flag::Opinion;
use crate::explain::flags::table::{Table, flags};
use crate::text;

pub const FLAGS: Table = flags![
    Flag::new("name", text!("This member's name; kubeadm uses the node name.", "本成员的名称；kubeadm 使用节点名。")).default("default"),
    Flag::new(
        "data-dir",
        text!(
            "The directory that holds all cluster state. Back it up with `etcdctl snapshot save`.",
            "保存集群全部状态的目录。请用 `etcdctl snapshot save` 备份。"
        ),
    ),
    Flag::new(
        "wal-dir",
        text!("The write-ahead log directory, ideally on a dedicated disk.", "预写日志（WAL）的目录，最好放在单独的磁盘上。"),
    ),
    Flag::new(
        "initial-cluster",
        text!("The member list used at bootstrap. It is ignored after the first start.", "本成员首次启动时的成员列表，之后不再读取。"),
    )
    .judged(judge::initial_cluster),
    Flag::new(
        "initial-cluster-state",
        text!(
            "Whether this member bootstraps a cluster (`new`) or joins one (`existing`).",
            "首次启动时是新建集群（`new`）还是加入已有集群（`existing`）。"
        ),
    )
    .default("new")
    .judged(|value, _| {
        (value == "existing").then_some(())?;
        Opinion::plain(text!("This member joined an existing cluster.", "它加入的是已有的集群。"))
    }),
    Flag::new(
        "initial-cluster-token",
        text!("Distinguishes clusters that start with the same members.", "用来区分初始成员相同的不同集群。")
    )
    .default("etcd-cluster"),
    Flag::new(
        "initial-advertise-peer-urls",
        text!("The address advertised to other members at bootstrap.", "首次启动时告知其他成员的地址。"),
    ),
    Flag::new(
        "advertise-client-urls",
        text!("The address advertised to clients (the API servers).", "告知客户端（即 API 服务器）的地址。"),
    ),
    Flag::new(
        "listen-client-urls",
        text!("The listen addresses for API servers, usually on port 2379.", "供 API 服务器访问的监听地址，端口通常为 2379。"),
    )
    .judged(judge::listen),
    Flag::new(
        "listen-peer-urls",
        text!("The listen addresses for other members, usually on port 2380.", "供其他成员访问的监听地址，端口通常为 2380。"),
    )
    .judged(judge::listen),
    Flag::new(
        "listen-metrics-urls",
        text!(
            "The listen addresses for metrics and health checks. kubeadm uses loopback port 2381, without authentication.",
            "指标与健康检查的监听地址。kubeadm 使用本机回环地址的 2381 端口，无需认证。"
        ),
    )
    .judged(judge::listen_metrics),
    Flag::new(
        "client-cert-auth",
        text!("Requires clients to present a certificate signed by the trusted CA.", "只允许持有受信任 CA 所签证书的客户端连接。"),
    )
    .switch("false")
    .judged(|value, _| judge::guard(value)),
    Flag::new(
        "peer-client-cert-auth",
        text!("Requires peers to present a certificate signed by the trusted CA.", "只允许持有受信任 CA 所签证书的成员互联。"),
    )
    .switch("false")
    .judged(|value, _| judge::guard(value)),
    Flag::new("trusted-ca-file", text!("The CA used to verify client certificates.", "客户端证书必须由该 CA 签发。")),
    Flag::new("peer-trusted-ca-file", text!("The CA used to verify peer certificates.", "其他成员的证书必须由该 CA 签发。")),
    Flag::new("cert-file", text!("The TLS serving certificate.", "向客户端出示的证书。")),
    Flag::new("key-file", text!("The private key for the peer certificate.", "成员间通信证书对应的私钥。")),
    Flag::new("peer-cert-file", text!("The certificate presented to other members.", "向其他成员出示的证书。")),
    Flag::new("peer-key-file", text!("The private key for the peer certificate.", "成员间通信证书对应的私钥。")),
    Flag::new("auto-tls", text!("Uses a self-signed certificate for clients.", "对客户端使用自签名证书。"))
        .switch("false")
        .judged(|value, _| judge::self_signed(value)),
    Flag::new("peer-auto-tls", text!("Uses a self-signed certificate for other members.", "对其他成员使用自签名证书。"))
        .switch("false")
        .judged(|value, _| judge::self_signed(value)),
    Flag::new("cipher-suites", text!("The allowed TLS cipher suites.", "允许使用的 TLS 密码套件。")),
    Flag::new("tls-min-version", text!("The minimum TLS version.", "允许的最低 TLS 版本。")),
    // Source: etcd.io/docs/v3.5/faq, "mvcc: database space exceeded".
    Flag::new(
        "quota-backend-bytes",
        text!(
            "The database size limit; 0 means 2 GiB. At the limit, etcd accepts only reads and deletes until you compact, defragment \
             and run `etcdctl alarm disarm`.",
            "数据库达到这个大小后，etcd 只接受读取和删除，直到完成压缩、碎片整理并执行 `etcdctl alarm disarm`；0 表示 2 GiB。"
        ),
    )
    .default("0")
    .judged(judge::quota),
    Flag::new(
        "auto-compaction-mode",
        text!("Whether old revisions are compacted by age or by count.", "按时间还是按版本数自动压缩历史版本。"),
    )
    .default("periodic"),
    Flag::new(
        "auto-compaction-retention",
        text!(
            "How much history etcd's auto-compaction keeps. 0 disables it; by default, the API servers compact every five minutes.",
            "etcd 自身保留多少历史。0 表示关闭：API 服务器默认每五分钟会压缩一次。"
        ),
    )
    .default("0"),
    // Source: etcd-io/etcd CHANGELOG/CHANGELOG-3.6.md.
    Flag::new(
        "snapshot-count",
        text!(
            "The number of writes between snapshots. Defaults to 10,000 since etcd 3.6 and 100,000 before.",
            "写入多少次后生成一次快照。未设置时，etcd 3.6 起为 10000，之前为 100000。"
        ),
    ),
    Flag::new("heartbeat-interval", text!("The leader's heartbeat interval, in milliseconds.", "领导者心跳的间隔，单位毫秒。"))
        .default("100"),
    Flag::new(
        "election-timeout",
        text!(
            "How long a member waits for a heartbeat before starting an election, in milliseconds.",
            "多少毫秒收不到心跳，就重新选举领导者。"
        ),
    )
    .default("1000")
    .judged(judge::election),
    Flag::new(
        "max-request-bytes",
        text!(
            "The maximum request size, which also limits object size. The default is 1.5 MiB.",
            "单个请求的大小上限，也限制了对象的大小。默认为 1.5 MiB。"
        ),
    )
    .default("1572864"),
    Flag::new("max-snapshots", text!("The number of snapshot files to keep.", "保留的快照文件数。")),
    Flag::new("max-wals", text!("The number of write-ahead log files to keep.", "保留的预写日志文件数。")).default("5"),
    Flag::new(
        "experimental-initial-corrupt-check",
        text!(
            "Checks this member's data against its peers at startup. Replaced by `--feature-gates=InitialCorruptCheck=true`.",
            "启动时与其他成员核对数据。由 `--feature-gates=InitialCorruptCheck=true` 取代。"
        ),
    )
    .switch("false"),
    Flag::new(
        "experimental-watch-progress-notify-interval",
        text!(
            "How often watch clients receive a progress notification. Replaced by `--watch-progress-notify-interval`.",
            "向 watch 客户端通报进度的间隔。由 `--watch-progress-notify-interval` 取代。"
        ),
    ),
    Flag::new(
        "watch-progress-notify-interval",
        text!("How often watch clients receive a progress notification.", "向 watch 客户端通报进度的间隔。")
    ),
    Flag::new(
        "experimental-compact-hash-check-enabled",
        text!(
            "Compares the members' data after each compaction. Replaced by `--feature-gates=CompactHashCheck=true`.",
            "每次压缩之后比对各成员的数据。由 `--feature-gates=CompactHashCheck=true` 取代。"
        ),
    )
    .switch("false"),
    Flag::new(
        "feature-gates",
        text!("Enables or disables individual features. Available since etcd 3.6.", "逐个开启或关闭特性；自 etcd 3.6 起提供。")
    ),
    Flag::new(
        "strict-reconfig-check",
        text!("Rejects membership changes that would cause a loss of quorum.", "拒绝会导致失去法定人数的成员变更。"),
    )
    .switch("true")
    .judged(|value, _| {
        (value == "false").then_some(())?;
        Opinion::notable(text!(
            "Disabled: adding or removing a member can cause a loss of quorum.",
            "已关闭：增减成员可能导致失去法定人数。"
        ))
    }),
    Flag::new(
        "force-new-cluster",
        text!(
            "Starts a new single-member cluster from this member's data and removes the others; for disaster recovery only.",
            "用本成员的数据启动单成员集群，并移除其他成员；仅用于灾难恢复。"
        ),
    )
    .switch("false")
    .judged(|value, _| {
        (value == "true").then_some(())?;
        Opinion::bad(text!(
            "If left set, this flag removes the other members on every restart.",
            "如果一直设置着，每次重启都会再次移除其他成员。"
        ))
    }),
    Flag::new("unsafe-no-fsync", text!("Disables fsync, so writes are acknowledged before they reach the disk.", "写入时不等待数据落盘。"))
        .switch("false")
        .judged(|value, _| {
            (value == "true").then_some(())?;
            Opinion::bad(text!("A power failure can destroy all cluster state.", "一旦断电，整个集群的状态可能丢失。"))
        }),
    Flag::new("enable-pprof", text!("Serves Go profiling data.", "提供 Go 性能剖析页面。")).switch("false"),
    Flag::new("enable-v2", text!("Serves the legacy v2 API, which Kubernetes does not use.", "提供旧的 v2 API，Kubernetes 并不使用。"),)
        .switch("false"),
    Flag::new("log-level", text!("The log level.", "日志级别。")).default("info"),
    Flag::new("logger", text!("The logging library; only `zap` is still supported.", "日志库；如今只剩 `zap`。")),
    Flag::new("log-outputs", text!("The log destinations.", "日志输出位置。")).default("default"),
    Flag::new("metrics", text!("The level of detail for metrics.", "指标的详细程度。")).default("basic"),
    Flag::new(
        "config-file",
        text!("The configuration file. If set, all other flags are ignored.", "写有全部配置的文件；设置后其他参数都会被忽略。"),
    ),
];
