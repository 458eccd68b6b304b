# Flags of etcd. The keys are described in crates/codegen/src/flags.rs.

- name: name
  en: This member's name; kubeadm uses the node name.
  zh: 本成员的名称；kubeadm 使用节点名。
  default: default
- name: data-dir
  en: The directory that holds all cluster state. Back it up with `etcdctl snapshot save`.
  zh: 保存集群全部状态的目录。请用 `etcdctl snapshot save` 备份。
- name: wal-dir
  en: The write-ahead log directory, ideally on a dedicated disk.
  zh: 预写日志（WAL）的目录，最好放在单独的磁盘上。
- name: initial-cluster
  en: The member list used at bootstrap. It is ignored after the first start.
  zh: 本成员首次启动时的成员列表，之后不再读取。
  judge: etcd::initial_cluster
- name: initial-cluster-state
  en: Whether this member bootstraps a cluster (`new`) or joins one (`existing`).
  zh: 首次启动时是新建集群（`new`）还是加入已有集群（`existing`）。
  default: new
  remarks:
    - values: [existing]
      verdict: plain
      en: This member joined an existing cluster.
      zh: 它加入的是已有的集群。
- name: initial-cluster-token
  en: Distinguishes clusters that start with the same members.
  zh: 用来区分初始成员相同的不同集群。
  default: etcd-cluster
- name: initial-advertise-peer-urls
  en: The address advertised to other members at bootstrap.
  zh: 首次启动时告知其他成员的地址。
- name: advertise-client-urls
  en: The address advertised to clients (the API servers).
  zh: 告知客户端（即 API Server）的地址。
- name: listen-client-urls
  en: The listen addresses for API servers, usually on port 2379.
  zh: 供 API Server 访问的监听地址，端口通常为 2379。
  judge: etcd::listen
- name: listen-peer-urls
  en: The listen addresses for other members, usually on port 2380.
  zh: 供其他成员访问的监听地址，端口通常为 2380。
  judge: etcd::listen
- name: listen-metrics-urls
  en: The listen addresses for metrics and health checks. kubeadm uses loopback port 2381, without authentication.
  zh: 指标与健康检查的监听地址。kubeadm 使用本机回环地址的 2381 端口，无需认证。
  judge: etcd::listen_metrics
- name: client-cert-auth
  en: Requires clients to present a certificate signed by the trusted CA.
  zh: 只允许持有受信任 CA 所签证书的客户端连接。
  switch: true
  default: "false"
  remarks: &client-certificate
    - values: ["true"]
      verdict: good
      en: A certificate is required.
      zh: 必须持有证书才能连接。
    - values: ["false"]
      verdict: bad
      en: Anyone who can reach the port can connect, unless a trusted CA is configured.
      zh: 除非配置了受信任的 CA，否则只要能访问该端口就能连接。
- name: peer-client-cert-auth
  en: Requires peers to present a certificate signed by the trusted CA.
  zh: 只允许持有受信任 CA 所签证书的成员互联。
  switch: true
  default: "false"
  remarks: *client-certificate
- name: trusted-ca-file
  en: The CA used to verify client certificates.
  zh: 客户端证书必须由该 CA 签发。
- name: peer-trusted-ca-file
  en: The CA used to verify peer certificates.
  zh: 其他成员的证书必须由该 CA 签发。
- name: cert-file
  en: The TLS serving certificate.
  zh: 向客户端出示的证书。
- name: key-file
  en: The private key for the peer certificate.
  zh: 成员间通信证书对应的私钥。
- name: peer-cert-file
  en: The certificate presented to other members.
  zh: 向其他成员出示的证书。
- name: peer-key-file
  en: The private key for the peer certificate.
  zh: 成员间通信证书对应的私钥。
- name: auto-tls
  en: Uses a self-signed certificate for clients.
  zh: 对客户端使用自签名证书。
  switch: true
  default: "false"
  remarks: &self-signed
    - values: ["true"]
      verdict: notable
      en: Traffic is encrypted, but the other side's identity is not verified.
      zh: 只加密，不验证对方的身份。
- name: peer-auto-tls
  en: Uses a self-signed certificate for other members.
  zh: 对其他成员使用自签名证书。
  switch: true
  default: "false"
  remarks: *self-signed
- name: cipher-suites
  en: The allowed TLS cipher suites.
  zh: 允许使用的 TLS 密码套件。
- name: tls-min-version
  en: The minimum TLS version.
  zh: 允许的最低 TLS 版本。
# Source: etcd.io/docs/v3.5/faq, "mvcc: database space exceeded".
- name: quota-backend-bytes
  en: The database size limit; 0 means 2 GiB. At the limit, etcd accepts only reads and deletes until you compact, defragment and run `etcdctl alarm disarm`.
  zh: 数据库达到这个大小后，etcd 只接受读取和删除，直到完成压缩、碎片整理并执行 `etcdctl alarm disarm`；0 表示 2 GiB。
  default: "0"
  judge: etcd::quota
- name: auto-compaction-mode
  en: Whether old revisions are compacted by age or by count.
  zh: 按时间还是按版本数自动压缩历史版本。
  default: periodic
- name: auto-compaction-retention
  en: How much history etcd's auto-compaction keeps. 0 disables it; by default, the API servers compact every five minutes.
  zh: etcd 自身保留多少历史。0 表示关闭：API Server 默认每五分钟会压缩一次。
  default: "0"
# Source: etcd-io/etcd CHANGELOG/CHANGELOG-3.6.md.
- name: snapshot-count
  en: The number of writes between snapshots. Defaults to 10,000 since etcd 3.6 and 100,000 before.
  zh: 写入多少次后生成一次快照。未设置时，etcd 3.6 起为 10000，之前为 100000。
- name: heartbeat-interval
  en: The leader's heartbeat interval, in milliseconds.
  zh: 领导者心跳的间隔，单位毫秒。
  default: "100"
- name: election-timeout
  en: How long a member waits for a heartbeat before starting an election, in milliseconds.
  zh: 多少毫秒收不到心跳，就重新选举领导者。
  default: "1000"
  judge: etcd::election
- name: max-request-bytes
  en: The maximum request size, which also limits object size. The default is 1.5 MiB.
  zh: 单个请求的大小上限，也限制了对象的大小。默认为 1.5 MiB。
  default: "1572864"
- name: max-snapshots
  en: The number of snapshot files to keep.
  zh: 保留的快照文件数。
- name: max-wals
  en: The number of write-ahead log files to keep.
  zh: 保留的预写日志文件数。
  default: "5"
- name: experimental-initial-corrupt-check
  en: Checks this member's data against its peers at startup. Replaced by `--feature-gates=InitialCorruptCheck=true`.
  zh: 启动时与其他成员核对数据。由 `--feature-gates=InitialCorruptCheck=true` 取代。
  switch: true
  default: "false"
- name: experimental-watch-progress-notify-interval
  en: How often watch clients receive a progress notification. Replaced by `--watch-progress-notify-interval`.
  zh: 向 watch 客户端通报进度的间隔。由 `--watch-progress-notify-interval` 取代。
- name: watch-progress-notify-interval
  en: How often watch clients receive a progress notification.
  zh: 向 watch 客户端通报进度的间隔。
- name: experimental-compact-hash-check-enabled
  en: Compares the members' data after each compaction. Replaced by `--feature-gates=CompactHashCheck=true`.
  zh: 每次压缩之后比对各成员的数据。由 `--feature-gates=CompactHashCheck=true` 取代。
  switch: true
  default: "false"
- name: feature-gates
  en: Enables or disables individual features. Available since etcd 3.6.
  zh: 逐个开启或关闭特性；自 etcd 3.6 起提供。
- name: strict-reconfig-check
  en: Rejects membership changes that would cause a loss of quorum.
  zh: 拒绝会导致失去法定人数的成员变更。
  switch: true
  default: "true"
  remarks:
    - values: ["false"]
      verdict: notable
      en: "Disabled: adding or removing a member can cause a loss of quorum."
      zh: 已关闭：增减成员可能导致失去法定人数。
- name: force-new-cluster
  en: Starts a new single-member cluster from this member's data and removes the others; for disaster recovery only.
  zh: 用本成员的数据启动单成员集群，并移除其他成员；仅用于灾难恢复。
  switch: true
  default: "false"
  remarks:
    - values: ["true"]
      verdict: bad
      en: If left set, this flag removes the other members on every restart.
      zh: 如果一直设置着，每次重启都会再次移除其他成员。
- name: unsafe-no-fsync
  en: Disables fsync, so writes are acknowledged before they reach the disk.
  zh: 写入时不等待数据落盘。
  switch: true
  default: "false"
  remarks:
    - values: ["true"]
      verdict: bad
      en: A power failure can destroy all cluster state.
      zh: 一旦断电，整个集群的状态可能丢失。
- name: enable-pprof
  en: Serves Go profiling data.
  zh: 提供 Go 性能剖析页面。
  switch: true
  default: "false"
- name: enable-v2
  en: Serves the legacy v2 API, which Kubernetes does not use.
  zh: 提供旧的 v2 API，Kubernetes 并不使用。
  switch: true
  default: "false"
- name: log-level
  en: The log level.
  zh: 日志级别。
  default: info
- name: logger
  en: The logging library; only `zap` is still supported.
  zh: 日志库；如今只剩 `zap`。
- name: log-outputs
  en: The log destinations.
  zh: 日志输出位置。
  default: default
- name: metrics
  en: The level of detail for metrics.
  zh: 指标的详细程度。
  default: basic
- name: config-file
  en: The configuration file. If set, all other flags are ignored.
  zh: 写有全部配置的文件；设置后其他参数都会被忽略。
