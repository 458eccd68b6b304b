# The control plane: API server, etcd, controllers, kube-proxy, CoreDNS, kubeadm, k3s.
# docs/meanings.md describes the format.

# etcd.

- id: etcd-database-full
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-nospace-alarm
  superseded_by: etcd-nospace-alarm
  matches_info: true
  patterns:
    - 'etcdserver: mvcc: database space exceeded'
    - 'etcdserver: no space'
    - 'message exceeded backend quota; raising alarm'
    - 'alarm:NOSPACE'
    - 'alarm raised … NOSPACE'
    - 'ALARM NOSPACE'
  en:
    title: the etcd database has reached its size limit and takes no more writes
    why: 'Nothing in the cluster can be created or changed until there is room; what runs goes on. Usual reasons: very many events or objects, or old revisions that were never compacted.'
    fix: Compact and defragment each member, then clear the alarm with `etcdctl alarm disarm`. Find what fills it, or raise --quota-backend-bytes (up to 8 GiB).
  zh:
    title: etcd 数据库已达到大小上限，不再接受写入
    why: 在腾出空间之前，集群中无法创建或修改任何对象；正在运行的 Pod 不受影响。常见原因：事件或对象过多，或旧版本从未压缩。
    fix: 逐个成员压缩并整理碎片，然后用 `etcdctl alarm disarm` 清除告警；找出占用空间的对象，或调高 --quota-backend-bytes（上限 8 GiB）。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd'
      en: the members, to run etcdctl in
      zh: 可在其中执行 etcdctl 的成员
  samples:
    - 'etcdserver: mvcc: database space exceeded'

- id: etcd-disk-slow
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-slow-fsync
  superseded_by: [etcd-slow-fsync, kernel-disk-full-node]
  patterns:
    - 'slow fdatasync'
    - 'sync duration of {time}, expected less than'
    - 'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk'
    - 'failed to send out heartbeat on time'
    - 'server is likely overloaded'
  en:
    title: the disk is too slow for etcd
    why: Writes should be confirmed within 10 ms; slower ones delay the whole API and cost the leader its place.
    fix: Give etcd a fast SSD of its own. Until then move whatever else writes to this disk (logs, images, backups) away.
  zh:
    title: 磁盘对 etcd 来说过慢
    why: 写入应在 10 毫秒内得到确认；过慢会拖慢整个 API，并导致领导者频繁更换。
    fix: 为 etcd 配备独立的高速 SSD；在此之前，把该磁盘上的其他写入（日志、镜像、备份）移走。
  next:
    - node: 'cat /proc/pressure/io'
      en: how much time is lost waiting for disks
      zh: 等待磁盘所耗的时间
  samples:
    - 'slow fdatasync'

- id: etcd-requests-slow
  severity: warning
  role: state
  speakers: any
  tags: [blocks-api]
  signal: etcd-slow-fsync
  programs: [etcd]
  superseded_by: etcd-slow-fsync
  patterns:
    - 'apply request took too long'
    - 'apply entries took too long'
    - 'read-only range request … took too long … to execute'
    - 'request … took too long … to execute'
  en:
    title: 'etcd answers slowly: a request took longer than 100 ms'
    why: A slow or busy disk is the usual reason, then too little CPU, or a client that lists very many objects at once. A few such lines do no harm.
    fix: Check disk and CPU of the etcd machine if they come often.
  zh:
    title: etcd 响应缓慢：某个请求超过了 100 毫秒
    why: 多半是磁盘过慢或繁忙，其次是 CPU 不足，或某个客户端一次列出大量对象；偶尔出现没有影响。
    fix: 如果频繁出现，检查 etcd 所在主机的磁盘和 CPU。
  next:
    - node: 'cat /proc/pressure/io'
      en: how much time is lost waiting for disks
      zh: 等待磁盘所耗的时间
  samples:
    - 'apply request took too long'

- id: etcd-leader-slow
  severity: warning
  role: state
  speakers: any
  tags: [blocks-api]
  signal: etcd-readindex-slow
  patterns:
    - 'waiting for ReadIndex response took too long, retrying'
    - 'timed out waiting for read index response'
    - 'ignored out-of-date read index response'
  en:
    title: this etcd member waits for its leader, which answers too slowly
    why: The leader is overloaded, or the network between the members is slow.
    fix: Check the disk of the leader and the latency between the members.
  zh:
    title: 该 etcd 成员在等待领导者，而领导者应答过慢
    why: 领导者过载，或成员之间的网络缓慢。
    fix: 检查领导者的磁盘和成员之间的网络延迟。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: the members and their nodes
      zh: 各成员及其节点
  samples:
    - 'waiting for ReadIndex response took too long, retrying'

- id: etcd-quorum-missing
  severity: critical
  role: state
  speakers: any
  tags: [blocks-api]
  superseded_by: etcd-quorum-lost
  patterns:
    - 'serving /health false; no leader'
    - 'etcdserver: no leader'
    - 'raft.node: {member} lost leader'
    - 'failed to publish local member to cluster through raft'
    - 'publish error: etcdserver: request timed out'
    - 'etcdserver: unhealthy cluster'
  en:
    title: 'etcd has no leader: fewer than half plus one of its members can reach each other'
    why: Nothing can be written. Members are down, or port 2380 between them is blocked.
    fix: Bring the missing members or the network between them back. Do not remove members or data to get out of this.
  zh:
    title: etcd 没有领导者：能够互通的成员不足半数以上
    why: 无法写入任何数据；有成员停止运行，或成员之间的 2380 端口被拦截。
    fix: 恢复缺失的成员或它们之间的网络；不要为此移除成员或删除数据。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members run
      zh: 哪些成员在运行
    - node: 'crictl ps -a --name etcd'
      en: whether etcd runs on this node
      zh: 该节点上的 etcd 是否在运行
  samples:
    - 'serving /health false; no leader'

- id: etcd-election
  severity: info
  role: state
  speakers: any
  tags: [blocks-api]
  superseded_by: etcd-leader-changes
  matches_info: true
  patterns:
    - 'is starting a new election at term {term}'
    - 'became candidate at term {term}'
    - 'lost leader {leader} at term {term}'
    - 'etcdserver: leader changed'
    - 'elected leader {leader} at term {term}'
    - 'raft.node: {member} changed leader from'
  en:
    title: etcd elects a new leader
    why: Once, after a restart, this is normal. Again and again it means that disk or network of the members is too slow, or that one is missing.
    fix: Look for lines about slow disks or unreachable peers, if it recurs.
  zh:
    title: etcd 正在选举新的领导者
    why: 重启后出现一次属于正常；反复出现说明成员的磁盘或网络过慢，或缺少成员。
    fix: 如果反复出现，查找有关磁盘过慢或对端不可达的日志。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd'
      en: whether a member restarts
      zh: 是否有成员在重启
  samples:
    - '8e9e05c52164694d is starting a new election at term 12'

- id: etcd-timeout
  severity: critical
  role: generic
  speakers: any
  tags: [blocks-api]
  signal: apiserver-request-timeout-etcd
  superseded_by: apiserver-request-timeout-etcd
  patterns:
    - 'etcdserver: request timed out'
    - 'etcdserver: request timed out, possibly due to previous leader failure'
    - 'etcdserver: request timed out, possibly due to connection lost'
    - 'etcdserver: request timed out, waiting for the applied index took too long'
    - 'etcdserver: too many requests'
    - 'retrying of unary invoker failed'
  unless:
    - 'required revision has been compacted'
    - 'context canceled'
  en:
    title: etcd did not answer in time, so the API server could not store or read
    why: Its disk is too slow, it is electing a leader, or members are missing.
    fix: 'Look at the log of etcd: it names slow disks and missing peers.'
  zh:
    title: etcd 没有及时应答，API 服务器无法读写数据
    why: etcd 的磁盘过慢、正在选举领导者，或缺少成员。
    fix: 查看 etcd 的日志，其中会指出磁盘过慢或对端缺失。
  next:
    - kubectl logs -n kube-system -l component=etcd --tail=50
  samples:
    - 'etcdserver: request timed out, possibly due to previous leader failure'

- id: etcd-peer-lost
  severity: warning
  role: wrapper
  speakers: any
  tags: [blocks-api]
  covers: [connection-refused]
  superseded_by: etcd-cert-expired
  patterns:
    - 'prober detected unhealthy status'
    - 'lost TCP streaming connection with remote peer'
    - 'lost the TCP streaming connection with peer {peer}'
    - 'health check for peer {peer} could not connect: {reason...}'
    - 'failed to reach the peer URL'
    - 'peer became inactive'
    - 'dropped internal Raft message since sending buffer is full'
  en:
    title: this etcd member does not reach another one
    why: 'Usually the other member is down, or port 2380 between the two machines is blocked: {reason|see the line}. The cluster works as long as a majority is left.'
    fix: Check that etcd runs on that machine and that its port 2380 is open.
  zh:
    title: 该 etcd 成员无法连接另一个成员
    why: 常见原因：对方已停止，或两台主机之间的 2380 端口被拦截：{reason|见该行}。只要仍有多数派，集群就能工作。
    fix: 确认那台主机上的 etcd 在运行，且 2380 端口已开放。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members run
      zh: 哪些成员在运行
  samples:
    - 'health check for peer aaaa000000000002 could not connect: dial tcp 10.0.0.12:2380: connect: connection refused'

- id: etcd-already-bootstrapped
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-initial-cluster-state-existing-wrong
  superseded_by: etcd-initial-cluster-state-existing-wrong
  patterns:
    - 'member {member} has already been bootstrapped'
    - 'has already been bootstrapped'
  en:
    title: this etcd member has lost its data, but the cluster still knows it
    why: Its data directory is empty or new, while it starts as a member that has been there before.
    fix: Remove the old entry with `etcdctl member remove` on a healthy member, add the machine again with `member add`, and start it with --initial-cluster-state=existing.
  zh:
    title: 该 etcd 成员的数据已丢失，而集群仍保留它的记录
    why: 它的数据目录为空或是新建的，却以原有成员的身份启动。
    fix: 在健康的成员上用 `etcdctl member remove` 移除旧记录，再用 `member add` 重新添加，并以 --initial-cluster-state=existing 启动。
  next:
    - node: 'ls -la /var/lib/etcd/member'
      en: whether its data is there
      zh: 数据是否存在
  samples:
    - 'discovery failed: member 8e9e05c52164694d has already been bootstrapped'

- id: etcd-initial-cluster
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-initial-cluster-state-existing-wrong
  superseded_by: etcd-initial-cluster-state-existing-wrong
  patterns:
    - 'error validating peerURLs {urls...}'
    - 'member count is unequal'
    - 'couldn''t find local name "{name_of}" in the initial cluster configuration'
    - '--initial-cluster has {urls} but missing from --initial-advertise-peer-urls'
  en:
    title: 'etcd does not start: --initial-cluster does not fit the members that exist'
    why: The names and peer addresses given there have to be exactly those of `etcdctl member list`, this member included.
    fix: Compare the two lists and correct the flag.
  zh:
    title: etcd 无法启动：--initial-cluster 与现有成员不一致
    why: 其中的名称和对端地址必须与 `etcdctl member list` 完全相同，并包含该成员自身。
    fix: 对比两份列表并修正该参数。
  next:
    - node: 'grep -e initial -e ''--name'' /etc/kubernetes/manifests/etcd.yaml'
      en: what etcd is given
      zh: 传给 etcd 的参数
  samples:
    - 'error validating peerURLs {ClusterID:cdf818194e3a8c32 Members:[&{ID:8e9e05c52164694d}]}: member count is unequal'

- id: etcd-cluster-id
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-initial-cluster-state-existing-wrong
  superseded_by: etcd-initial-cluster-state-existing-wrong
  patterns:
    - 'cluster ID mismatch'
    - 'request sent was ignored … cluster ID mismatch'
    - 'request cluster ID mismatch'
  en:
    title: two etcd members belong to different clusters
    why: One of them was started as a new cluster of its own, mostly with --initial-cluster-state=new or from a restored snapshot.
    fix: Decide which one has the right data. Join the other to it as a new member, with an empty data directory; keep a copy of the old one.
  zh:
    title: 两个 etcd 成员属于不同的集群
    why: 其中一个被当作新集群启动，多半因为使用了 --initial-cluster-state=new，或从快照恢复。
    fix: 确定哪一个拥有正确的数据，将另一个以空数据目录作为新成员加入，并保留旧目录的备份。
  samples:
    - 'request sent was ignored by remote peer due to cluster ID mismatch'

- id: etcd-removed
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-member-removed
  patterns:
    - 'the member has been permanently removed from the cluster'
    - 'rejected stream from remote peer because it was removed'
    - 'data-dir used by this member must be removed'
  en:
    title: this etcd member was removed from the cluster and may not come back as it is
    why: Somebody, or kubeadm reset, ran `member remove` for it.
    fix: If it is needed, add it again as a new member with an empty data directory.
  zh:
    title: 该 etcd 成员已被移出集群，不能直接恢复
    why: 有人或 kubeadm reset 对它执行了 `member remove`。
    fix: 如果仍需要它，以空数据目录作为新成员重新添加。
  samples:
    - 'the member has been permanently removed from the cluster'

- id: etcd-damaged
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-data-corrupt
  superseded_by: etcd-data-corrupt
  matches_info: true
  patterns:
    - 'etcdserver: corrupt cluster'
    - 'alarm raised … CORRUPT'
    - 'found data inconsistency with peers'
    - 'crc mismatch'
    - 'freepages: failed to get all reachable pages'
    - 'failed to find database snapshot file'
    - 'failed to recover v3 backend from snapshot'
    - 'failed to find [SNAPSHOT-INDEX].snap.db'
    - 'was the raft log corrupted, truncated, or lost?'
    - '(*Bucket).pageNode'
    - 'database file ({file} index {found}) does not match with snapshot'
  en:
    title: the data of this etcd member is damaged
    why: A power cut, a full disk or a faulty disk left it incomplete.
    fix: 'With other healthy members: remove this one and join it again with an empty data directory. With a single member restore the latest snapshot. Keep a copy of the damaged directory.'
  zh:
    title: 该 etcd 成员的数据已损坏
    why: 断电、磁盘写满或磁盘故障使数据不完整。
    fix: 如果还有其他健康成员：移除该成员，再以空数据目录重新加入；如果只有一个成员，从最近的快照恢复。保留损坏目录的备份。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd'
      en: whether other members are healthy
      zh: 其他成员是否健康
  samples:
    - 'walpb: crc mismatch'

- id: etcd-clocks
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: etcd-clock-drift
  superseded_by: etcd-clock-drift
  patterns:
    - 'prober found high clock drift'
    - 'the clock difference against peer {peer} is too high'
  en:
    title: the clocks of two etcd machines differ by more than a second
    why: etcd itself can bear it, but certificates and tokens fail when clocks drift further apart.
    fix: Turn on time synchronisation (chronyd) on all control planes.
  zh:
    title: 两台 etcd 主机的时钟相差超过一秒
    why: etcd 本身能够容忍，但偏差继续扩大时，证书和令牌会失效。
    fix: 在所有控制平面节点上启用时间同步（chronyd）。
  next:
    - node: 'timedatectl'
      en: whether the clock is right and synchronised
      zh: 时钟是否准确并已同步
  samples:
    - 'prober found high clock drift'

- id: etcd-rejected-client
  severity: warning
  role: wrapper
  speakers: any
  tags: [blocks-api]
  superseded_by: etcd-cert-expired
  patterns:
    - 'rejected connection … error="remote error: tls: bad certificate"'
    - 'rejected connection from "{client}" (error "{reason...}'
    - 'rejected connection … error="{reason...}'
  unless: ['EOF']
  en:
    title: etcd rejected a connection
    why: The usual cause is a client certificate that has expired or comes from another CA, or a client that connects to port 2379 without a certificate.
    fix: Check the date of the certificates in /etc/kubernetes/pki. If only a monitoring program asks, give it a client certificate or the metrics port 2381.
  zh:
    title: etcd 拒绝了一个连接
    why: 常见原因是客户端证书已过期或由其他 CA 签发，或者客户端未带证书就连接 2379 端口。
    fix: 检查 /etc/kubernetes/pki 中证书的有效期；如果只是监控程序在访问，为它配置客户端证书或改用指标端口 2381。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  samples:
    - 'rejected connection from "10.0.0.12:41312" (error "remote error: tls: bad certificate", ServerName "")'

- id: etcd-noise
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'rejected connection … error="EOF"'
    - 'it isn''t recommended to use default name'
    - 'simple token is not cryptographically signed'
    - 'found invalid file under data directory'
    - 'serving client traffic insecurely; this is strongly discouraged'
    - 'became leader at term'
    - 'finished scheduled compaction'
    - 'store.index: compact'
    - 'etcdserver: mvcc: required revision is a future revision'
    - 'closed TCP streaming connection with remote peer'
    - 'restarting local member'
    - 'Running http and grpc server on single port'
  en:
    title: 'harmless: ordinary reports of etcd'
    why: Load balancers and health checks that open and close a connection cause some of them.
    fix: Nothing to do.
  zh:
    title: 无害：etcd 的常规报告
    why: 其中一些由负载均衡器和健康检查建立又关闭连接引起。
    fix: 无需处理。
  samples:
    - 'simple token is not cryptographically signed'

- id: etcd-learner
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'can only promote a learner member which is in sync with leader'
    - 'rejecting promote learner: learner is not ready'
    - 'too many learner members in cluster'
    - 'rpc not supported for learner'
  en:
    title: the new etcd member is still copying its data and cannot vote yet
    why: With much data or a slow disk this takes minutes.
    fix: Wait and try again. If an earlier attempt left a learner behind, remove that one with `etcdctl member remove`.
  zh:
    title: 新的 etcd 成员仍在复制数据，尚不能参与投票
    why: 数据量大或磁盘慢时需要数分钟。
    fix: 稍后重试；如果先前的尝试遗留了学习者，用 `etcdctl member remove` 将其移除。
  samples:
    - 'etcdserver: can only promote a learner member which is in sync with leader'

- id: etcd-member-change-refused
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 're-configuration failed due to not enough started members'
    - 'rejecting member add request; not enough healthy members'
    - 'rejecting member remove request; not enough healthy members'
    - 'rejecting member add; started member will be less than quorum'
    - 'rejecting member remove; started member will be less than quorum'
  en:
    title: 'etcd refuses to change its members: too few are healthy'
    why: The change could cost it the majority, and with it all writes.
    fix: First bring the members that are down back, then repeat the change.
  zh:
    title: etcd 拒绝变更成员：健康成员过少
    why: 此变更可能使其失去多数派，从而无法写入。
    fix: 先恢复停止的成员，再重试变更。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members run
      zh: 哪些成员在运行
  samples:
    - 'etcdserver: re-configuration failed due to not enough started members'

# kube-apiserver.

- id: apiserver-etcd-refused
  severity: critical
  role: wrapper
  speakers: any
  tags: [blocks-api]
  covers: [time-limit-passed]
  signal: apiserver-etcd-unreachable
  superseded_by: apiserver-etcd-unreachable
  patterns:
    - 'dial tcp {etcd}:2379: connect: connection refused'
    - 'dial tcp {etcd}:2379: i/o timeout'
    - 'dial tcp {etcd}:2379: connect: no route to host'
    - 'unable to create storage backend: {reason...}'
    - 'etcd cluster is unavailable or misconfigured'
    - 'grpc: addrConn.createTransport failed to connect to {server...}:2379'
    - 'createTransport failed to connect to … dial tcp {etcd}:2379: connect: connection refused'
    - 'createTransport failed to connect to … dial tcp {etcd}:12379: connect: connection refused'
  unless: ['operation was canceled', 'context canceled', 'phase check-etcd']
  en:
    title: the API server or another client cannot connect to etcd
    why: Usually etcd is down, is restarting, or refuses the certificate. The API server cannot work while etcd does not answer.
    fix: See on the control plane whether etcd runs, and read its log first.
  zh:
    title: API 服务器或其他客户端无法连接 etcd
    why: 通常是 etcd 已停止、正在重启或拒绝了证书。etcd 没有应答时，API 服务器无法工作。
    fix: 在控制平面节点上确认 etcd 是否在运行，并先查看它的日志。
  next:
    - node: 'crictl ps -a --name etcd'
      en: whether etcd runs
      zh: etcd 是否在运行
  samples:
    - '"command failed" err="unable to create storage backend: config (&{...}), err (context deadline exceeded)"'

- id: apiserver-etcd-certificate
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: apiserver-etcd-unreachable
  superseded_by: apiserver-etcd-unreachable
  patterns:
    - 'createTransport failed to connect to {server...}:2379 … authentication handshake failed: remote error: tls: {reason...}"'
    - 'createTransport failed to connect to {server...}:2379 … authentication handshake failed: x509: {reason...}"'
  unless: [has expired]
  en:
    title: 'API server and etcd do not accept each other''s certificate: {reason}'
    why: etcd runs, but the connection ends there. After `remote error`, etcd has refused the API server's certificate; after `x509`, it was the other way round.
    fix: Check --etcd-cafile, --etcd-certfile and --etcd-keyfile of kube-apiserver, and the date of these certificates.
  zh:
    title: API 服务器与 etcd 不接受对方的证书：{reason}
    why: etcd 在运行，但连接在此中断。`remote error` 表示 etcd 拒绝了 API 服务器的证书；`x509` 则相反。
    fix: 检查 kube-apiserver 的 --etcd-cafile、--etcd-certfile 和 --etcd-keyfile，以及这些证书的有效期。
  next:
    - node: 'grep -- --etcd /etc/kubernetes/manifests/kube-apiserver.yaml'
      en: which files it uses
      zh: 使用的文件
  samples:
    - 'grpc: addrConn.createTransport failed to connect to {https://10.0.0.10:2379 0  <nil>}. Err :connection error: desc = "transport: authentication handshake failed: remote error: tls: bad certificate". Reconnecting...'

- id: apiserver-token-expired
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'Unable to authenticate the request … service account token has expired'
    - 'invalid bearer token, service account token has expired'
    - 'Unable to authenticate the request … token is expired'
    - 'Unable to authenticate the request … Token has expired'
  en:
    title: a program uses an old service account token that is no longer valid
    why: Tokens of pods live one hour; this client never read the new one, or the token was copied out of the cluster.
    fix: Restart the program, and update its Kubernetes client library, which then reads the file anew. The API server's audit log tells who it is.
  zh:
    title: 某个程序使用的服务账号令牌已过期
    why: Pod 的令牌有效期为一小时；该客户端没有读取新令牌，或者令牌被复制到集群外使用。
    fix: 重启该程序，并升级其 Kubernetes 客户端库，新版会重新读取令牌文件；审计日志可查出是哪个客户端。
  samples:
    - '"Unable to authenticate the request" err="[invalid bearer token, service account token has expired]"'

- id: apiserver-token-foreign
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'go-jose: error in cryptographic primitive'
    - 'square/go-jose: error in cryptographic primitive'
    - 'go-jose/go-jose: error in cryptographic primitive'
    - 'invalid bearer token, Token has been invalidated'
    - 'invalid bearer token, serviceaccounts "{account}" not found'
    - 'invalid bearer token, service account {account} has been deleted'
    - 'Token has been invalidated'
    - 'Unable to authenticate the request … invalid bearer token'
  unless: ['has expired']
  en:
    title: a client shows a token that this cluster does not accept
    why: 'The token of a service account was signed with another key, or its pod or account is gone. The token of a kubelet that joins has expired, or is not known here.'
    fix: Restart the pods that complain of "Unauthorized", so that they get new tokens, and compare sa.key on all control planes. For a new node create a token with `kubeadm token create`.
  zh:
    title: 客户端出示的令牌不被该集群接受
    why: 服务账号令牌由另一把密钥签名，或者对应的 Pod 或服务账号已被删除；正在加入的 kubelet 所用的引导令牌则已过期，或不属于该集群。
    fix: 重启报告 “Unauthorized” 的 Pod，使其获得新令牌，并核对各控制平面的 sa.key 是否相同；新节点用 `kubeadm token create` 创建令牌。
  next:
    - node: 'openssl sha256 /etc/kubernetes/pki/sa.pub'
      en: the same on every control plane?
      zh: 各控制平面上是否相同
  samples:
    - '"Unable to authenticate the request" err="[invalid bearer token, square/go-jose: error in cryptographic primitive]"'

- id: apiserver-client-certificate
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  signal: client-cert-expired
  superseded_by: client-cert-expired
  patterns: 'Unable to authenticate the request … x509: certificate has expired'
  en:
    title: a client of the API server presents a certificate that has expired
    why: Mostly a kubelet, the scheduler or the controller manager with a certificate that nobody renewed, or an old kubeconfig of a person.
    fix: On control planes check with `kubeadm certs check-expiration` and renew; then restart the static pods. If that is fine, the client is a kubelet or a person.
  zh:
    title: API 服务器的某个客户端出示了已过期的证书
    why: 多半是 kubelet、调度器或控制器管理器的证书没有续期，或某人的 kubeconfig 过旧。
    fix: 在控制平面上用 `kubeadm certs check-expiration` 检查并更新，然后重启静态 Pod；如果都有效，则客户端是某个 kubelet 或个人用户。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  samples:
    - '"Unable to authenticate the request" err="[x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is after 2026-03-10T08:30:00Z, verifying certificate SN=4892371, SKID=, AKID=5A:1F failed: x509: certificate has expired or is not yet valid]"'

- id: apiserver-start-hook
  severity: critical
  role: wrapper
  speakers: any
  tags: [blocks-api]
  patterns: 'PostStartHook "{hook}" failed: {reason...}'
  en:
    title: 'the API server ends while it starts: {hook} failed'
    why: 'It gives this reason: {reason}. Mostly etcd answers too slowly.'
    fix: Look at etcd and its disk first, then at the load of the control plane.
  zh:
    title: 'API 服务器在启动过程中退出：{hook} 失败'
    why: 原因：{reason}。多半是 etcd 响应过慢。
    fix: 先检查 etcd 及其磁盘，再检查控制平面的负载。
  samples:
    - 'PostStartHook "rbac/bootstrap-roles" failed: unable to initialize roles: timed out waiting for the condition'

- id: apiserver-client-unknown-ca
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns: 'Unable to authenticate the request … x509: certificate signed by unknown authority'
  en:
    title: a client presents a certificate of another cluster or of an old CA
    why: Its kubeconfig is older than the present CA, or was made for another cluster.
    fix: Give that client a new kubeconfig.
  zh:
    title: 客户端出示的证书来自其他集群或旧的 CA
    why: 其 kubeconfig 早于当前的 CA，或是为其他集群生成的。
    fix: 为该客户端重新生成 kubeconfig。
  samples:
    - '"Unable to authenticate the request" err="[x509: certificate signed by unknown authority, verifying certificate SN=4892371, SKID=, AKID=5A:1F failed: x509: certificate signed by unknown authority]"'

- id: apiserver-aggregated-api
  severity: warning
  role: wrapper
  speakers: any
  tags: [blocks-api]
  covers: [connection-refused]
  superseded_by: apiservice-unavailable
  patterns:
    - '{service} failed with: failing or missing response from {url}: {reason...}'
    - '{service} failed with: no response from {url}: {reason...}'
    - 'failing or missing response from {url}: {reason...}'
    - 'failing or missing response from {url}: Get "{url_again}": {reason...}'
    - 'no response from {url}: Get {url_again}: {reason...}'
  en:
    title: the API server gets no valid response from an add-on API
    why: Usually the APIService names a Service whose pods are down or unreachable, often metrics-server. This affects `kubectl top`, autoscalers and the deletion of namespaces.
    fix: Repair the pods behind that APIService. If the add-on is gone for good, delete its APIService.
  zh:
    title: API 服务器没有得到扩展 API 的有效应答
    why: 常见原因：该 APIService 指向的 Service 背后的 Pod 已停止或不可达，常见的是 metrics-server；`kubectl top`、自动扩缩和命名空间删除会受影响。
    fix: 修复该 APIService 背后的 Pod；如果附加组件已永久移除，请删除其 APIService。
  next:
    - run: 'kubectl get apiservices'
      en: which one is not available
      zh: 哪一个不可用
  samples:
    - 'v1beta1.metrics.k8s.io failed with: failing or missing response from https://10.96.12.34:443/apis/metrics.k8s.io/v1beta1: Get "https://10.96.12.34:443/apis/metrics.k8s.io/v1beta1": dial tcp 10.96.12.34:443: connect: connection refused'

- id: apiserver-openapi
  severity: info
  role: wrapper
  speakers: any
  tags: [blocks-api]
  superseded_by: apiservice-unavailable
  patterns:
    - 'loading OpenAPI spec for "{service}" failed with: {reason...}'
    - 'failed to download {service}: failed to retrieve openAPI spec'
    - 'Error updating APIService "{service}" with err: {reason...}'
  en:
    title: the API server cannot read the description of the add-on API {service}
    why: 'Usually the add-on behind it (for metrics.k8s.io: metrics-server) is starting or down. The built-in APIs are not affected.'
    fix: Nothing to do if it stops soon. Otherwise look at the pods of that add-on.
  zh:
    title: API 服务器无法读取附加 API {service} 的描述
    why: 常见原因：其背后的附加组件（metrics.k8s.io 对应 metrics-server）正在启动或已停止；内置 API 不受影响。
    fix: 如果很快消失则无需处理；否则检查该附加组件的 Pod。
  next:
    - run: 'kubectl get apiservices'
      en: whether it is available
      zh: 是否可用
  samples:
    - 'loading OpenAPI spec for "v1beta1.metrics.k8s.io" failed with: failed to retrieve openAPI spec, http error: ResponseCode: 503, Body: service unavailable'

- id: apiserver-encryption-key
  severity: critical
  role: wrapper
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'data from the storage is not transformable'
    - 'no matching prefix found'
    - 'unable to transform key "{key}": {reason...}'
    - 'no matching key was found for the provided'
    - 'output array was not large enough for encryption'
  en:
    title: the API server cannot decrypt objects in etcd
    why: 'The usual cause is a missing encryption key: the objects were written with a key that the current --encryption-provider-config does not list, or that differs between the control planes. With KMS, the plugin may be unreachable.'
    fix: Put the former key back into the configuration, the same on all control planes, and restart the API servers. Without that key the data cannot be read.
  zh:
    title: API 服务器无法解密 etcd 中的对象
    why: 常见原因是缺少加密密钥：写入对象时所用的密钥不在当前的 --encryption-provider-config 中，或各控制平面的密钥不一致。使用 KMS 时，也可能是无法连接其插件。
    fix: 将原来的密钥恢复到配置中，并在所有控制平面上保持一致，然后重启 API 服务器；没有该密钥就无法读取数据。
  samples:
    - 'Internal error occurred: unable to transform key "/registry/secrets/shop/tls": no matching prefix found'

- id: apiserver-flag-unknown
  severity: critical
  role: cause
  speakers: [pod, node]
  tags: [blocks-api]
  patterns:
    - 'Error: unknown flag: {flag}'
    - '"command failed" err="unknown flag: {flag}'
  en:
    title: the flag {flag} is unknown to this release
    why: Either the flag is misspelled, or this version has no such option. kube-apiserver removed --insecure-port in 1.24 and --cloud-provider in 1.33.
    fix: Correct or remove {flag}, or use a version that has it. For a control-plane component, edit its static pod manifest in /etc/kubernetes/manifests.
  zh:
    title: 该版本不识别选项 {flag}
    why: 要么选项拼写有误，要么该版本没有此选项。kube-apiserver 在 1.24 中移除了 --insecure-port，在 1.33 中移除了 --cloud-provider。
    fix: 改正或删除 {flag}，或使用支持它的版本。如果是控制平面组件，请修改 /etc/kubernetes/manifests 中它的静态 Pod 清单。
  next:
    - node: 'grep -rn -- {flag} /etc/kubernetes/manifests'
      en: where it is set
      zh: 设置位置
  samples:
    - 'Error: unknown flag: --insecure-port'

- id: apiserver-admission-plugin-unknown
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - '-admission-plugins plugin "{plugin}" is unknown'
    - 'unknown admission plugin: {plugin}'
  en:
    title: 'kube-apiserver does not start: this release has no admission plugin {plugin}'
    why: The name is misspelled, or an upgrade removed it; PodSecurityPolicy ended with 1.25.
    fix: Remove {plugin} from the admission plugins in the API server's manifest. With kubeadm also from the ConfigMap kubeadm-config, or the next upgrade brings it back.
  zh:
    title: kube-apiserver 无法启动：该版本没有准入插件 {plugin}
    why: 名称有误，或升级后已被移除；PodSecurityPolicy 在 1.25 中移除。
    fix: 从 API 服务器清单的准入插件选项中删除 {plugin}。使用 kubeadm 时，还要从 ConfigMap kubeadm-config 中删除，否则下次升级会再次出现。
  next:
    - node: grep -n admission-plugins /etc/kubernetes/manifests/kube-apiserver.yaml
      en: which plugins are set
      zh: 已设置的插件
  samples:
    - '"command failed" err="enable-admission-plugins plugin \"PodSecurityPolicy\" is unknown"'

- id: apiserver-token-options
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'service-account-issuer is a required flag'
    - 'service-account-key-file is a required flag'
  en:
    title: 'kube-apiserver does not start: the options for service account tokens are missing'
    why: They are required since 1.20.
    fix: Set --service-account-issuer (as a rule https://kubernetes.default.svc.cluster.local), --service-account-signing-key-file and --service-account-key-file, with the keys of kube-controller-manager.
  zh:
    title: kube-apiserver 无法启动：缺少服务账号令牌的选项
    why: 自 1.20 起必须设置这些选项。
    fix: 设置 --service-account-issuer（通常为 https://kubernetes.default.svc.cluster.local）、--service-account-signing-key-file 和 --service-account-key-file，密钥与 kube-controller-manager 使用的一致。
  samples:
    - '"command failed" err="[service-account-issuer is a required flag, --service-account-signing-key-file and --service-account-issuer are required flags]"'

- id: apiserver-port-taken
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'failed to create listener: failed to listen on {address}: listen tcp {again}: bind: address already in use'
    - 'failed to listen on {address}: listen tcp … address already in use'
  en:
    title: the port {address} is already taken, so the program cannot start
    why: Often the former process still runs, or a second control plane (k3s, minikube) on the same machine.
    fix: Wait a minute after a restart. Then find the process with `ss -ltnp` and end the one that should not run.
  zh:
    title: 端口 {address} 已被占用，程序无法启动
    why: 多半是旧进程仍在运行，或同一主机上还有另一个控制平面（k3s、minikube）。
    fix: 重启后先等一分钟，再用 `ss -ltnp` 找出进程，结束不该运行的那一个。
  next:
    - node: 'ss -ltnp'
      en: which process has the port
      zh: 哪个进程占用了端口
  samples:
    - '"command failed" err="failed to create listener: failed to listen on 0.0.0.0:6443: listen tcp 0.0.0.0:6443: bind: address already in use"'

- id: apiserver-no-address
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'Unable to find suitable network address'
    - 'no default routes found in "/proc/net/route"'
    - 'unable to select an IP from default routes'
    - 'failed to select a host interface'
  en:
    title: 'the program finds no address of its own: this machine has no default route'
    why: It takes the address of the interface with the default route, and there is none, for instance without a network connection.
    fix: 'Add a default route, or set the address: --advertise-address, or --node-ip for kubelet and k3s.'
  zh:
    title: 程序找不到自身地址：本机没有默认路由
    why: 它使用默认路由所在网卡的地址，而本机没有默认路由，例如没有连接网络。
    fix: 添加默认路由，或指定地址：--advertise-address；kubelet 和 k3s 用 --node-ip。
  next:
    - node: 'ip route'
      en: the routes that there are
      zh: 现有的路由
  samples:
    - 'Unable to find suitable network address.error=''no default routes found in "/proc/net/route" or "/proc/net/ipv6_route"''. Try to set the AdvertiseAddress directly or provide a valid BindAddress to fix this.'

- id: apiserver-missing-file
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  superseded_by: apiserver-flag-file-not-mounted
  patterns:
    - 'open /etc/kubernetes/pki/{file}: no such file or directory'
    - 'stat /etc/kubernetes/pki/{file}: no such file or directory'
  en:
    title: the certificate file /etc/kubernetes/pki/{file} is missing
    why: It was deleted or never created on this control plane, or the static pod does not mount its directory.
    fix: 'With kubeadm create what is missing: `kubeadm init phase certs` and the name of the certificate. On a joined control plane copy the CA files from another one first.'
  zh:
    title: 缺少证书文件 /etc/kubernetes/pki/{file}
    why: 它已被删除、从未在该控制平面上创建，或静态 Pod 没有挂载其目录。
    fix: kubeadm 集群可用 `kubeadm init phase certs` 加证书名称补建；后加入的控制平面要先从其他节点复制 CA 文件。
  next:
    - node: 'ls -l /etc/kubernetes/pki'
      en: which files are there
      zh: 现有的文件
  samples:
    - 'open /etc/kubernetes/pki/apiserver.crt: no such file or directory'

- id: apiserver-node-authorizer
  severity: harmless
  role: noise
  speakers: any
  patterns: 'no relationship found between node ''{node}'' and this object'
  en:
    title: 'harmless if it ends soon: the kubelet asked for an object that no pod on its node uses'
    why: Right after a pod is scheduled or deleted, its request can come too early or too late.
    fix: Nothing to do. If a pod stays stuck because of it, look at its events.
  zh:
    title: 如果很快消失则无害：kubelet 请求了其节点上没有 Pod 使用的对象
    why: 在 Pod 刚调度或刚删除时，请求可能过早或过晚。
    fix: 无需处理；如果某个 Pod 因此卡住，查看它的事件。
  samples:
    - 'secrets "tls" is forbidden: User "system:node:node-1" cannot get resource "secrets" in API group "" in the namespace "shop": no relationship found between node ''node-1'' and this object'

- id: mount-not-authorized
  severity: warning
  role: cause
  speakers: any
  event_reasons: [FailedMount]
  patterns: 'MountVolume.SetUp failed for volume "{volume}" : {what...} is forbidden: User "system:node:{machine}" … no relationship found between node'
  en:
    title: 'the kubelet may not read what the volume {volume} needs: {what}'
    why: A kubelet may read only what the pods on its own node use. For a moment after a pod is scheduled or deleted, the API server does not count it yet, or no more.
    fix: If the pod still waits after some minutes, compare the node's name in the message with the one the pod runs on, and delete the pod so that it is created anew.
  zh:
    title: kubelet 无权读取卷 {volume} 需要的对象：{what}
    why: kubelet 只能读取本节点上的 Pod 所使用的对象。Pod 刚调度或刚删除时，API 服务器会短暂地尚未计入或不再计入它。
    fix: 如果几分钟后 Pod 仍在等待，核对消息中的节点名与 Pod 实际所在的节点，然后删除该 Pod 让它重建。
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "settings" : configmaps "shop-settings" is forbidden: User "system:node:wrk-1" cannot get resource "configmaps" in API group "" in the namespace "shop": no relationship found between node ''wrk-1'' and this object'

- id: apiserver-range-full
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'failed to allocate a serviceIP: range is full'
    - 'failed to allocate a nodePort: range is full'
    - 'failed to allocate IP … range is full'
    - 'no free ports in the range'
  en:
    title: the cluster has no free service address or node port left
    why: Every Service takes an address, every NodePort and LoadBalancer Service also a port of 30000 to 32767.
    fix: Delete Services that nobody uses. Since Kubernetes 1.33 a further range can be added as a ServiceCIDR.
  zh:
    title: 集群已没有可用的服务地址或节点端口
    why: 每个 Service 占用一个地址，NodePort 和 LoadBalancer 类型还占用 30000 至 32767 中的端口。
    fix: 删除不再使用的 Service。自 Kubernetes 1.33 起，可以通过 ServiceCIDR 添加新的网段。
  next:
    - run: 'kubectl get svc -A'
      en: which Services there are
      zh: 现有的 Service
  samples:
    - 'Internal error occurred: failed to allocate a serviceIP: range is full'

- id: apiserver-noise
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'Resetting endpoints for master service "kubernetes"'
    - 'http: TLS handshake error from {client}: EOF'
    - 'http: TLS handshake error from {client}: read tcp … connection reset by peer'
    - 'apiserver received an error that is not an metav1.Status: … context canceled'
    - 'apiserver received an error that is not an metav1.Status: … http: Handler timeout'
    - 'watch chan error: etcdserver: mvcc: required revision has been compacted'
    - 'createTransport failed to connect to … context canceled'
    - 'createTransport failed to connect to … operation was canceled'
    - 'apiserver was unable to write a JSON response'
    - 'apiserver was unable to write a fallback JSON response'
    - 'OpenAPI AggregationController: … rate limited requeue'
    - 'OpenAPI spec does not exist'
    - 'suppressing panic for copyResponse error in test'
    - 'the cluster IP {ip} for service … is not allocated; repairing'
    - 'is not allocated; repairing'
    - 'appears to have leaked: cleaning up'
    - 'Failed to remove old endpoints from kubernetes service'
    - 'Unable to remove old endpoints from kubernetes service'
    - 'Error on socket receive: read tcp …'
    - '"Error on socket receive" err="read tcp …'
  en:
    title: 'harmless: a client closed its connection early, or the API server cleaned up'
    why: Load balancers do so every few seconds.
    fix: Nothing to do.
  zh:
    title: 无害：客户端或健康检查提前关闭了连接，或 API 服务器在做清理
    why: 负载均衡器每隔几秒就会这样做。
    fix: 无需处理。
  samples:
    - 'Resetting endpoints for master service "kubernetes" to [10.0.0.10]'
    - 'http: TLS handshake error from 10.0.0.5:40212: EOF'

- id: apiserver-ip-check
  severity: critical
  role: wrapper
  speakers: any
  tags: [blocks-api]
  covers: [connection-timed-out, time-limit-passed]
  patterns:
    - 'Unable to perform initial IP allocation check: {reason...}'
    - 'Unable to perform initial Kubernetes service initialization: {reason...}'
  en:
    title: the API server fails its startup check of Services
    why: 'The API server calls its own address once to set up Services, and exits if that fails: {reason}. Usually it cannot reach itself or etcd.'
    fix: Check that localhost and the advertised address work on this machine, and that etcd answers.
  zh:
    title: API 服务器启动时的 Service 检查失败
    why: API 服务器会访问一次自己的地址来初始化 Service，失败即退出：{reason}。通常是它无法访问自身或 etcd。
    fix: 确认本机的 localhost 和通告地址可用，且 etcd 有应答。
  next:
    - node: 'crictl ps -a --name etcd'
      en: whether etcd runs
      zh: etcd 是否在运行
  samples:
    - 'Unable to perform initial IP allocation check: unable to refresh the service IP block: Get https://localhost:6443/api/v1/services: dial tcp 127.0.0.1:6443: i/o timeout'

- id: apiserver-health-check
  severity: warning
  role: state
  speakers: any
  tags: [blocks-api]
  superseded_by: readyz-check-failed
  patterns: '[-]{check} failed: reason withheld'
  en:
    title: the health check {check} of the API server fails
    why: 'etcd: its database does not answer. poststarthook: the server is still starting, or a step of its start does not succeed.'
    fix: Look at the API server's log for the reason, and at etcd.
  zh:
    title: API 服务器的健康检查 {check} 失败
    why: etcd：数据库没有应答；poststarthook：服务器仍在启动，或某个启动步骤失败。
    fix: 查看 API 服务器的日志和 etcd。
  next:
    - kubectl logs -n kube-system -l component=kube-apiserver --tail=50
  samples:
    - '[-]etcd failed: reason withheld'

- id: apiserver-informers-late
  severity: warning
  role: state
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'informers not started yet: [{types...}]'
    - 'informer 没有同步'
  en:
    title: 'the API server is not ready: it has not read {types|some kinds of objects}'
    why: Normal for some seconds after its start. If it lasts, a feature gate may need an API version that is not served.
    fix: Turn that API version on with `--runtime-config`, or the feature gate off.
  zh:
    title: API 服务器尚未就绪：还没有读取 {types|某些类型的对象}
    why: 启动后的几秒内属于正常。如果持续不变，可能是某个特性门控所需的 API 版本没有启用。
    fix: 用 `--runtime-config` 启用该 API 版本，或关闭该特性门控。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: which checks fail
      zh: 未通过的检查
  samples:
    - '[-]informer-sync failed: 2 informers not started yet: [*v1.Secret *v1.ConfigMap]'

# Controllers and scheduler.

- id: leader-lost
  severity: critical
  role: outcome
  speakers: any
  signal: leader-election-lost
  matches_info: true
  superseded_by: [leader-election-churn, leader-lock-unreachable]
  patterns:
    - 'lost leadership, restarting kube-vip'
    - 'leaderelection lost'
    - 'leader election lost'
    - 'failed to renew lease {lease}: {reason...}'
    - 'Failed to renew lease'
    - 'stopped leading'
    - 'failed election to renew leadership on lease'
  en:
    title: the program lost its role as leader and ends; it is started again
    why: The lease was not renewed within ten seconds. Usually the API server or etcd was too slow or unreachable, or the machine was overloaded.
    fix: If it recurs, look at the speed of etcd's disk and at the load of the control plane.
  zh:
    title: 程序失去领导者角色并退出，随后会重新启动
    why: 租约未能在十秒内续订。通常是 API 服务器或 etcd 过慢或无法访问，或者机器过载。
    fix: 如果反复出现，检查 etcd 的磁盘速度和控制平面的负载。
  next:
    - run: 'kubectl get pods -n kube-system'
      en: which components restart
      zh: 哪些组件在重启
  samples:
    - '"leaderelection lost"'

- id: leader-lock-unreachable
  severity: warning
  role: wrapper
  speakers: any
  covers: [answer-too-late, time-limit-passed]
  superseded_by: leader-election-churn
  patterns:
    - 'endpoints/kube-controller-manager: {reason...}'
    - 'error retrieving resource lock {lock}: {reason...}'
    - 'Failed to update lock: {reason...}'
    - 'Failed to update lease optimistically, falling back to slow path'
    - 'Failed to update lock optimistically'
    - 'error initially creating leader election record: {reason...}'
  unless: ['the object has been modified', 'not found', 'already exists', 'is forbidden']
  en:
    title: the controller cannot read or renew its leader lease
    why: 'Usually the API server answers too slowly or not at all: {reason|see the line}. After ten seconds without a renewal, the leader loses its role and restarts.'
    fix: Look at the API server and at etcd behind it.
  zh:
    title: 控制器无法读取或续订领导者租约
    why: 通常是 API 服务器应答过慢或没有应答：{reason|见该行}。十秒内未能续订，领导者就会失去角色并重启。
    fix: 检查 API 服务器及其背后的 etcd。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether API server and etcd are healthy
      zh: API 服务器和 etcd 是否健康
  samples:
    - 'error retrieving resource lock kube-system/kube-scheduler: Get "https://10.0.0.10:6443/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler?timeout=5s": context deadline exceeded'

- id: leader-normal
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'attempting to acquire leader lease'
    - 'successfully acquired lease'
    - 'lock is held by {holder} and has not yet expired'
    - 'became leader'
    - 'new leader elected'
  en:
    title: 'harmless: one replica leads, and the others stand by'
    why: Controllers run as leader and standby, so that work goes on if one ends.
    fix: Nothing to do.
  zh:
    title: 无害：多个副本中只有一个是领导者，其余待命
    why: 控制器以一主多备的方式运行，其中一个停止时工作仍能继续。
    fix: 无需处理。
  samples:
    - 'attempting to acquire leader lease kube-system/kube-scheduler...'

- id: node-cidr-exhausted
  severity: critical
  role: cause
  speakers: any
  superseded_by: node-pod-cidr-missing
  patterns:
    - 'CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range'
    - 'no remaining CIDRs left to allocate'
    - 'status is now: CIDRNotAvailable'
    - 'status is now: CIDRAssignmentFailed'
  en:
    title: 'new nodes get no pod range: the cluster''s range for pods is used up'
    why: Each node takes a part of --cluster-cidr, by default a /24. Pods on the new node get no address.
    fix: Remove nodes that are gone. To make room, add a range, or give each node a smaller one (--node-cidr-mask-size), which needs planning.
  zh:
    title: 新节点分配不到 Pod 网段：集群的 Pod 地址范围已用尽
    why: 每个节点占用 --cluster-cidr 的一部分，默认为 /24；新节点上的 Pod 得不到地址。
    fix: 删除已不存在的节点；如需扩充，可增加网段或缩小每个节点的网段（--node-cidr-mask-size），这需要提前规划。
  next:
    - run: 'kubectl get nodes -o custom-columns=''NAME:.metadata.name,PODS:.spec.podCIDR'''
      en: which node has which range
      zh: 各节点的网段
  samples:
    - '"Error updating node" err="CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range"'

- id: kcm-all-nodes-silent
  severity: critical
  role: state
  speakers: any
  superseded_by: node-all-notready-same-time
  matches_info: true
  patterns:
    - 'Controller detected that all Nodes are not-Ready. Entering master disruption mode'
    - 'is now in state FullDisruption'
  en:
    title: no node reports any more, so the control plane itself is probably cut off
    why: Kubernetes evicts nothing then. The fault is likely with the API server, its load balancer or the network.
    fix: Check whether the nodes reach the API server's address.
  zh:
    title: 所有节点都不再上报，问题很可能在控制平面自身的网络
    why: 此时 Kubernetes 不会驱逐 Pod。故障多半在 API 服务器、其负载均衡器或网络。
    fix: 检查各节点能否访问 API 服务器的地址。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are silent
      zh: 哪些节点失联
  samples:
    - 'Controller detected that all Nodes are not-Ready. Entering master disruption mode.'

- id: kcm-signing-key
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to start certificate controller: {reason...}'
    - 'error reading CA cert file "{file}": {reason...}'
    - 'Error starting "{controller}": {reason...}'
    - 'error starting controllers: {reason...}'
    - 'Error starting controllers" err="{reason...}'
  en:
    title: the controller manager cannot start one of its controllers
    why: 'It says: {reason}. Often a file of /etc/kubernetes/pki is missing or not mounted.'
    fix: Correct the flag or restore the file, then the pod restarts by itself.
  zh:
    title: 控制器管理器无法启动其中一个控制器
    why: 它的说明：{reason}。多半是 /etc/kubernetes/pki 中的文件缺失或没有挂载。
    fix: 修正参数或恢复文件，Pod 随后会自动重启。
  next:
    - kubectl logs -n kube-system -l component=kube-controller-manager --tail=50
  samples:
    - 'error starting controllers: error reading key for service account token controller: data does not contain any valid RSA or ECDSA private keys'
    - '"Error starting controllers" err="error reading key for service account token controller: data does not contain a valid RSA or ECDSA private key"'

- id: gc-cache-sync
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'unable to sync caches for garbage collector'
    - 'timed out waiting for dependency graph builder sync during GC sync'
    - 'failed to sync all monitors'
  en:
    title: 'the garbage collector stands still: it cannot list all kinds of objects'
    why: An aggregated API or a conversion webhook does not answer. Until then namespaces stay Terminating.
    fix: Find the API that does not answer and repair or remove it.
  zh:
    title: 垃圾收集器停滞：它无法列出所有类型的对象
    why: 某个聚合 API 或转换 Webhook 没有应答；在此期间，命名空间会停留在 Terminating。
    fix: 找出没有应答的 API，修复或移除它。
  next:
    - run: 'kubectl get apiservices'
      en: which API is not available
      zh: 哪个 API 不可用
  samples:
    - 'unable to sync caches for garbage collector controller'

- id: ccm-load-balancer
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error syncing load balancer: failed to ensure load balancer: {reason...}'
    - 'error processing service {service} (will retry): failed to ensure load balancer: {reason...}'
    - 'Error creating load balancer (will retry): {reason...}'
    - 'error creating load balancer: {reason...}'
    - 'Error updating load balancer with new hosts … error: {reason...}'
  unless: ['is not yet active', 'RetryableErrorDueToAnotherOperation', 'status: PENDING_', 'missing prefix hcloud']
  en:
    title: 'the cloud did not set up the load balancer: {reason}'
    why: 'Usual reasons: a used-up quota, missing rights, or an annotation with a wrong value.'
    fix: Remove that reason; the controller tries again by itself.
  zh:
    title: 云平台未能创建负载均衡器：{reason}
    why: 常见原因是配额用尽、权限不足或注解的值有误。
    fix: 排除该原因，控制器会自动重试。
  next:
    - run: kubectl get events -A --field-selector involvedObject.kind=Service
      en: for which Services, and the whole answer
      zh: 涉及的 Service 和完整答复
  samples:
    - 'Error syncing load balancer: failed to ensure load balancer: googleapi: Error 403: Quota ''FORWARDING_RULES'' exceeded. Limit: 15.0 in region europe-west1.'

- id: ccm-load-balancer-stays
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Error syncing load balancer: failed to delete load balancer: {reason...}'
    - 'Error deleting load balancer (will retry): {reason...}'
    - 'Error deleting load balancer: {reason...}'
  en:
    title: 'the cloud does not delete the load balancer: {reason}'
    why: The Service stays in deletion until its load balancer is gone.
    fix: Remove what still uses the load balancer or its security group in the cloud; the controller tries again by itself.
  zh:
    title: 云平台没有删除负载均衡器：{reason}
    why: 负载均衡器删除之前，Service 一直处于删除中。
    fix: 在云平台中移除仍在使用该负载均衡器或其安全组的对象；控制器会自动重试。
  samples:
    - 'Error syncing load balancer: failed to delete load balancer: DependencyViolation: resource sg-0abc has a dependent object'

- id: ccm-no-nodes
  severity: critical
  role: cause
  speakers: any
  patterns: 'There are no available nodes for LoadBalancer'
  en:
    title: the load balancer has no node to send traffic to
    why: Every node is NotReady or excluded by the label node.kubernetes.io/exclude-from-external-load-balancers, as control planes are.
    fix: Make a worker node Ready, or remove that label.
  zh:
    title: 负载均衡器没有可用的后端节点
    why: 所有节点都未就绪，或带有标签 node.kubernetes.io/exclude-from-external-load-balancers（控制平面默认带有）而被排除。
    fix: 使某个工作节点就绪，或移除该标签。
  next:
    - run: 'kubectl get nodes --show-labels'
      en: which nodes are Ready, and their labels
      zh: 哪些节点就绪及其标签
  samples:
    - 'There are no available nodes for LoadBalancer'

- id: ccm-node-gone
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'because it does not exist in the cloud provider'
    - 'Deleting Node {node} because it''s not present according to cloud provider'
  en:
    title: the machine no longer exists in the cloud, so its node is removed from the cluster
    why: It was scaled down, replaced, or ended by the cloud (spot instance).
    fix: Nothing to do, if it was meant to go.
  zh:
    title: 该主机在云平台中已不存在，其节点正从集群中移除
    why: 它因缩容、替换或被云平台回收（竞价实例）而消失。
    fix: 如果是预期行为，则无需处理。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are left
      zh: 剩余的节点
  samples:
    - 'Deleting node node-1 because it does not exist in the cloud provider'

- id: ccm-node-uninitialised
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to initialize node {node} at cloudprovider: {reason...}'
    - 'error syncing ''{node}'': failed to get provider ID for node'
    - 'failed to get provider ID for node {node} at cloudprovider: {reason...}'
    - 'failed to get instance metadata for node {node}: {reason...}'
    - 'getting instance metadata for node {node}: {reason...}'
    - 'node.cloudprovider.kubernetes.io/uninitialized'
    - 'getting instance metadata for node addresses: {reason...}'
    - 'Error getting node addresses for node "{node}": {reason...}'
  en:
    title: the cloud-controller-manager has not set up the node, so it takes no pods
    why: 'The controller has to find its machine in the cloud first: {reason|it does not run, or does not know the machine}.'
    fix: Check that the cloud-controller-manager runs, has rights in the cloud, and that the node's name is that of the instance.
  zh:
    title: 云控制器管理器尚未初始化该节点，节点因此不接收 Pod
    why: 该控制器要先在云平台中找到对应主机：{reason|控制器没有运行，或找不到该主机}。
    fix: 确认云控制器管理器在运行且拥有云平台权限，并且节点名称与实例名称一致。
  next:
    - run: 'kubectl get pods -n kube-system'
      en: whether a cloud-controller-manager runs
      zh: 云控制器管理器是否在运行
  samples:
    - 'error syncing ''node-1'': failed to get provider ID for node node-1 at cloudprovider: failed to get instance ID from cloud provider: instance not found, requeuing'

- id: ccm-route-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Could not create route {route} {cidr} for node {node} after {time}: {reason...}'
    - 'Node created without a route'
    - 'RouteController failed to create a route'
    - 'Couldn''t reconcile node routes: {reason...}'
  en:
    title: the cloud has no route to the pods of this node
    why: 'The controller could not create it: {reason|it has not done so yet}. Cloud route tables have a limit, often 50 to 250 entries.'
    fix: Raise the limit of the route table or remove old routes; check the controller's rights.
  zh:
    title: 云平台中没有通往该节点 Pod 的路由
    why: 控制器未能创建路由：{reason|尚未创建}。云平台的路由表有上限，多为 50 至 250 条。
    fix: 提高路由表上限或删除旧路由，并检查控制器的权限。
  next:
    - kubectl describe {object}
  samples:
    - 'Could not create route 0f7a3f0e 10.244.7.0/24 for node node-1 after 112ms: RouteLimitExceeded: The maximum number of routes has been reached.'

# kube-proxy.

- id: kube-proxy-iptables-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to execute iptables-restore … err="{reason...}'
    - 'Failed to execute iptables-restore: {reason...}'
    - 'Failed to execute iptables-restore'
    - '"Sync failed" ipFamily='
    - 'Sync failed; retrying in'
    - 'could not run nftables command: {reason...}'
    - '"nftables sync failed"'
  en:
    title: kube-proxy cannot write its rules
    why: Services do not work on this node. Usually iptables in the image does not match the node's kernel, a kernel module is missing, or another tool damaged the tables.
    fix: 'Compare with a node that works: kernel, loaded modules, and what else writes iptables rules (Docker, firewalld). Load missing modules with modprobe.'
  zh:
    title: kube-proxy 无法写入规则
    why: 该节点上的 Service 无法工作。通常是镜像中的 iptables 与节点内核不匹配、缺少内核模块，或其他工具破坏了规则表。
    fix: 与正常节点比较内核、已加载的模块，以及还有哪些程序在写 iptables 规则（Docker、firewalld）；用 modprobe 加载缺少的模块。
  next:
    - run: 'kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide'
      en: on which nodes it runs
      zh: 运行在哪些节点上
  samples:
    - '"Failed to execute iptables-restore" err="exit status 2: ip6tables-restore v1.8.7 (nf_tables): unknown option \"--xor-mark\""'

- id: proxy-iptables-unavailable
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: kube-proxy-iptables-failed
  patterns:
    - 'iptables is not available on this host : {reason...}'
    - 'iptables is not available on this host'
    - 'No iptables support for family'
    - 'can''t initialize iptables table `{table}'': Table does not exist'
    - 'can''t initialize ip6tables table `{table}'': Table does not exist'
    - 'iptables who? (do you need to insmod?)'
    - 'modprobe: FATAL: Module ip_tables not found in directory'
    - 'modprobe: FATAL: Module ip6_tables not found in directory'
    - 'modprobe: FATAL: Module iptable_nat not found in directory'
  en:
    title: iptables cannot be used on this node
    why: 'Services do not work without it. Usually the node''s kernel lacks iptables support: a slim kernel leaves it out, or the kernel was updated without a reboot, so that its modules are gone.'
    fix: Reboot the node if its kernel was updated. Otherwise install the package with extra kernel modules (linux-modules-extra, kernel-modules-extra).
  zh:
    title: 该节点上无法使用 iptables
    why: 没有它，Service 无法工作。通常是节点内核缺少 iptables 支持：精简内核未包含它，或内核更新后没有重启，原有模块已不存在。
    fix: 如果更新过内核，重启节点；否则安装附加内核模块包（linux-modules-extra、kernel-modules-extra）。
  next:
    - node: 'uname -r; ls /lib/modules'
      en: the running kernel, and those with modules
      zh: 正在运行的内核和已安装模块的内核
  samples:
    - '"Error running ProxyServer" err="iptables is not available on this host : error listing chain \"POSTROUTING\" in table \"nat\": exit status 3: modprobe: FATAL: Module ip_tables not found in directory /lib/modules/6.1.0"'

- id: kernel-module-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'modprobe: FATAL: Module {module} not found in directory'
  en:
    title: the node's kernel has no module {module}
    why: A slim kernel leaves it out, or the kernel was updated without a reboot, so that its modules are gone.
    fix: Reboot the node if its kernel was updated. Otherwise install the package with extra kernel modules (linux-modules-extra, kernel-modules-extra).
  zh:
    title: 节点内核没有模块 {module}
    why: 精简内核不含该模块，或内核更新后尚未重启，旧模块已被删除。
    fix: 如果更新过内核，重启节点；否则安装附加内核模块包（linux-modules-extra、kernel-modules-extra）。
  samples:
    - 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.15.0-89-generic'

- id: iptables-permission
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'can''t initialize iptables table `{table}'': Permission denied'
    - 'iptables: Permission denied (you must be root)'
    - 'Could not fetch rule set generation id: Permission denied (you must be root)'
  en:
    title: 'the program may not change firewall rules: its container lacks the rights'
    why: That takes root and the capability NET_ADMIN, on some systems also a privileged container.
    fix: Add NET_ADMIN to the container's capabilities, if the program is meant to do this (service mesh, VPN, network plugin).
  zh:
    title: 程序无权修改防火墙规则：其容器缺少权限
    why: 这需要 root 身份和 NET_ADMIN 权能，在某些系统上还需要特权容器。
    fix: 如果该程序本来就负责此事（服务网格、VPN、网络插件），为容器添加 NET_ADMIN 权能。
  next:
    - run: 'kubectl get {object} -o yaml'
      en: its securityContext
      zh: 其 securityContext
  samples:
    - 'iptables v1.6.2: can''t initialize iptables table `nat'': Permission denied'

- id: proxy-conntrack-denied
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused, file-not-permitted]
  patterns:
    - 'open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
    - 'could not set conntrack parameters from kube-proxy configuration: {reason...}'
    - 'open /proc/sys/net/netfilter/nf_conntrack_max: read-only file system'
  en:
    title: kube-proxy cannot set conntrack parameters such as nf_conntrack_max
    why: The usual cause is that the node itself is a container (kind, minikube, LXC), in which this kernel setting is read-only. kube-proxy then exits.
    fix: 'Set conntrack.maxPerCore: 0 in the configuration of kube-proxy, so that it leaves the limit alone; newer releases of kind do so.'
  zh:
    title: kube-proxy 无法设置 nf_conntrack_max 等 conntrack 参数
    why: 常见原因是节点本身是容器（kind、minikube、LXC），其中该内核参数是只读的。kube-proxy 随即退出。
    fix: '在 kube-proxy 的配置中设置 conntrack.maxPerCore: 0，使其不修改上限（新版 kind 已默认如此）。'
  next:
    - run: 'kubectl get configmap kube-proxy -n kube-system -o yaml'
      en: its present configuration
      zh: 当前配置
  samples:
    - '"Error running ProxyServer" err="could not set conntrack parameters from kube-proxy configuration: open /proc/sys/net/netfilter/nf_conntrack_max: permission denied"'

- id: proxy-ipvs-modules
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'IPVS proxier will not be used because the following required kernel modules are not loaded: {modules...}'
    - 'can''t use the IPVS proxier: {modules...}'
    - 'can''t use ipvs proxier: {modules...}'
    - 'Can''t use the IPVS proxier … err="{modules...}'
    - 'Failed to add IPVS service … no such file or directory'
    - 'Can''t use ipvs proxier, trying iptables proxier'
    - 'Failed to sync service: …, err: no such file or directory'
  en:
    title: kube-proxy cannot use IPVS
    why: 'Usually the node lacks kernel modules: {modules|ip_vs, ip_vs_rr or nf_conntrack}. kube-proxy then falls back to iptables or exits, or Services do not work.'
    fix: 'Load them with modprobe and list them in /etc/modules-load.d, or set mode: iptables (or nftables).'
  zh:
    title: kube-proxy 无法使用 IPVS
    why: 通常是节点缺少内核模块：{modules|ip_vs、ip_vs_rr 或 nf_conntrack}。此时 kube-proxy 会退回 iptables 或退出，或者 Service 无法工作。
    fix: 用 modprobe 加载这些模块并写入 /etc/modules-load.d，或将模式设为 iptables（或 nftables）。
  next:
    - node: 'lsmod | grep -e ip_vs -e nf_conntrack'
      en: which modules are loaded
      zh: 已加载的模块
  samples:
    - 'can''t determine whether to use ipvs proxy, error: IPVS proxier will not be used because the following required kernel modules are not loaded: [ip_vs_rr ip_vs_wrr ip_vs_sh]'

- id: kube-vip-ipvs
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'querying backends … file does not exist'
    - 'ensure IPVS kernel modules are loaded'
    - 'starting IPVS … no such file or directory'
  en:
    title: kube-vip finds no IPVS service for the API server
    why: Normal once at the start. If it repeats, kube-proxy in IPVS mode deletes it. If kube-vip exits, the kernel lacks the module ip_vs.
    fix: Set lb_enable of kube-vip to false, or run kube-proxy in iptables or nftables mode.
  zh:
    title: kube-vip 找不到 API 服务器的 IPVS 虚拟服务
    why: 启动时出现一次属于正常。如果反复出现，则 IPVS 模式的 kube-proxy 会删除它；如果 kube-vip 退出，则内核缺少 ip_vs 模块。
    fix: 将 kube-vip 的 lb_enable 设为 false，或让 kube-proxy 使用 iptables 或 nftables 模式。
  next:
    - node: lsmod | grep ip_vs
      en: whether the module is loaded
      zh: 模块是否已加载
  samples:
    - 'level=error msg="Error querying backends file does not exist"'

- id: proxy-node-unknown
  severity: warning
  role: cause
  speakers: any
  programs: [kube-proxy]
  patterns:
    - 'Failed to retrieve node info: nodes "{node}" not found'
    - 'Failed to retrieve node info" err="nodes "{node}" not found'
    - 'Can''t determine this node''s IP, assuming 127.0.0.1'
    - 'invalid nodeIP, initializing kube-proxy with 127.0.0.1 as nodeIP'
  en:
    title: kube-proxy does not find its own node in the cluster
    why: The machine's host name differs from the node's name, so kube-proxy does not learn its IP and some Services fail.
    fix: Give kube-proxy the right name with --hostname-override, the same as for the kubelet.
  zh:
    title: kube-proxy 在集群中找不到自己的节点
    why: 主机名与节点名称不同，kube-proxy 因此无法获知节点 IP，部分 Service 会失败。
    fix: 用 --hostname-override 为 kube-proxy 指定正确的名称，与 kubelet 保持一致。
  next:
    - run: 'kubectl get nodes -o wide'
      en: the names of the nodes
      zh: 节点名称
  samples:
    - 'Failed to retrieve node info: nodes "node-1" not found'

- id: proxy-bridge-netfilter
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Missing br-netfilter module or unset sysctl br-nf-call-iptables, proxy may not work as intended'
    - 'Missing br-netfilter module or unset sysctl'
  en:
    title: 'pods may not reach Services on their own node: br_netfilter is not loaded'
    why: Without this kernel module packets that cross the pod bridge pass by the rules of kube-proxy.
    fix: Run `modprobe br_netfilter`, list it in /etc/modules-load.d, and set net.bridge.bridge-nf-call-iptables=1.
  zh:
    title: 同一节点上的 Pod 可能无法访问 Service：没有加载 br_netfilter
    why: 没有该内核模块时，经过 Pod 网桥的数据包会绕过 kube-proxy 的规则。
    fix: 执行 `modprobe br_netfilter`，将其写入 /etc/modules-load.d，并设置 net.bridge.bridge-nf-call-iptables=1。
  next:
    - node: 'sysctl net.bridge.bridge-nf-call-iptables'
      en: should be 1
      zh: 应为 1
  samples:
    - 'Missing br-netfilter module or unset sysctl br-nf-call-iptables, proxy may not work as intended'

- id: proxy-xtables-lock
  severity: info
  role: cause
  speakers: any
  patterns: 'Another app is currently holding the xtables lock'
  en:
    title: another program is changing the firewall rules at the same moment
    why: kube-proxy and network plugins try again. If it comes all the time, rules are very many or a program hangs.
    fix: Nothing to do for single lines. Otherwise look which iptables process runs long.
  zh:
    title: 另一个程序正在修改防火墙规则
    why: kube-proxy 和网络插件会自动重试；如果持续出现，说明规则过多或有程序卡住。
    fix: 偶尔出现无需处理；否则查看哪个 iptables 进程长时间运行。
  next:
    - node: 'ps -eo etime,pid,cmd | grep -i iptables'
      en: how long they run
      zh: 它们的运行时间
  samples:
    - 'Another app is currently holding the xtables lock; still 5s 0us time ahead to have a chance to grab the lock...'

- id: proxy-port-open
  severity: warning
  role: cause
  speakers: any
  programs: [kube-proxy]
  patterns:
    - 'can''t open port, skipping it … port="{port...}'
    - 'can''t open "nodePort for {service}'
    - 'can''t open port {port} for service'
  en:
    title: 'kube-proxy cannot reserve a node port: another program on the node uses it'
    why: A process of the host listens on that port, so requests from outside may end there instead of at the Service.
    fix: Find the process with `ss -ltnp`, or give the Service another nodePort.
  zh:
    title: kube-proxy 无法占用节点端口：节点上的其他程序正在使用它
    why: 主机上有进程监听该端口，外部请求可能到达该进程，而不是 Service。
    fix: 用 `ss -ltnp` 找出该进程，或为 Service 更换 nodePort。
  next:
    - node: 'ss -ltnp'
      en: which process has the port
      zh: 哪个进程占用了端口
  samples:
    - 'can''t open "nodePort for shop/web:http" (:30080/tcp), skipping this nodePort: listen tcp :30080: bind: address already in use'

- id: proxy-noise
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'nodePortAddresses is unset; NodePort connections will be accepted on all local IPs'
    - 'Kube-proxy configuration may be incomplete or incorrect'
    - 'Unknown proxy mode, assuming iptables proxy'
    - 'Flag proxy-mode="" unknown, assuming iptables proxy'
    - 'clusterCIDR not specified, unable to distinguish between internal and external traffic'
    - 'Detect-local-mode set to ClusterCIDR, but no cluster CIDR defined'
    - 'detect-local-mode set to ClusterCIDR, but no IPv6 cluster CIDR defined'
    - 'kube-proxy running in single-stack mode, this ipFamily is not supported'
    - 'kube-proxy running in single-stack {family} mode'
    - 'No iptables support for IPv6'
    - 'Setting route_localnet=1'
    - 'missing iptables --random-fully'
    - 'can''t set sysctl net/ipv4/vs/conn_reuse_mode'
  en:
    title: 'harmless: kube-proxy tells which defaults it uses'
    why: Services work with them.
    fix: Nothing to do.
  zh:
    title: 无害：kube-proxy 说明它所使用的默认设置
    why: Service 可正常工作。
    fix: 无需处理。
  samples:
    - '"Kube-proxy configuration may be incomplete or incorrect" err="nodePortAddresses is unset; NodePort connections will be accepted on all local IPs. Consider using `--nodeport-addresses primary`"'

# CoreDNS.

- id: dns-loop
  severity: critical
  role: cause
  speakers: any
  signal: coredns-loop
  superseded_by: coredns-loop
  patterns:
    - 'plugin/loop: Loop ({address} -> {port}) detected for zone'
    - 'plugin/loop: Loop'
    - 'plugin/loop: Seen … more than twice, loop detected'
  en:
    title: CoreDNS ends because it forwards queries to itself
    why: The node's resolv.conf names a local address such as 127.0.0.53 (systemd-resolved), which inside the pod is CoreDNS itself.
    fix: Set resolvConf in the kubelet's configuration to /run/systemd/resolve/resolv.conf and restart the CoreDNS pods, or name a real DNS server after `forward .` in the Corefile.
  zh:
    title: CoreDNS 因把查询转发给自己而退出
    why: 节点的 resolv.conf 中是本地地址，例如 127.0.0.53（systemd-resolved），而在 Pod 中该地址就是 CoreDNS 自身。
    fix: 在 kubelet 配置中将 resolvConf 设为 /run/systemd/resolve/resolv.conf 并重启 CoreDNS 的 Pod，或在 Corefile 的 `forward .` 后写明真实的 DNS 服务器。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: where it forwards to
      zh: 转发目标
  samples:
    - 'plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 4547991504243258144.3688648895315093531."'

- id: coredns-upstream-timeout
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'plugin/errors: {code} {name_asked} {type}: read udp {pod_address}->{upstream}: i/o timeout'
    - 'plugin/errors: {code} {name_asked} {type}: dial tcp {upstream}: i/o timeout'
    - 'plugin/errors: {code} {name_asked} {type}: dial udp {upstream}: i/o timeout'
    - 'unreachable backend: read udp {pod_address}->{upstream}: i/o timeout'
    - 'unreachable backend: no upstream host'
  en:
    title: CoreDNS gets no answer from the DNS servers to which it forwards
    why: Names outside of the cluster therefore do not resolve; Services still do. Port 53 of {upstream|these servers} is blocked, or nothing runs there.
    fix: Allow pods to reach them, or name other servers after `forward .` in the Corefile.
  zh:
    title: CoreDNS 转发查询的上游 DNS 服务器没有应答
    why: 集群外的名称因此无法解析，Service 不受影响；{upstream|这些服务器} 的 53 端口被拦截，或服务器已停止。
    fix: 允许 Pod 访问它们，或在 Corefile 的 `forward .` 后改用其他服务器。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: where it forwards to
      zh: 转发目标
  samples:
    - 'plugin/errors: 2 registry.example.com. A: read udp 10.244.0.3:41852->10.0.0.2:53: i/o timeout'
    - 'plugin/errors: 2 registry.example.com. A: unreachable backend: read udp 10.244.0.3:41852->10.0.0.2:53: i/o timeout'

- id: dns-loop-test-unanswered
  severity: warning
  role: cause
  speakers: any
  superseded_by: coredns-upstream-timeout
  patterns:
    - 'plugin/errors: {code} {name_asked} HINFO: read udp {pod_address}->{upstream}: i/o timeout'
    - 'plugin/errors: {code} {name_asked} HINFO: unreachable backend: read udp {pod_address}->{upstream}: i/o timeout'
  en:
    title: the DNS server {upstream} does not answer the test query of CoreDNS
    why: With it CoreDNS looks for forwarding loops at its start. Some servers ignore such queries (HINFO), which is harmless.
    fix: Nothing to do if names outside of the cluster resolve. Otherwise pods do not reach that server on port 53.
  zh:
    title: DNS 服务器 {upstream} 没有应答 CoreDNS 的测试查询
    why: CoreDNS 启动时用它检测转发环路。有些服务器会忽略这类查询（HINFO），这并无害处。
    fix: 如果集群外的名称能够解析，则无需处理；否则说明 Pod 无法访问该服务器的 53 端口。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: where it forwards to
      zh: 转发目标
  samples:
    - 'plugin/errors: 2 6120884371905523146.1480277390164485527. HINFO: read udp 10.233.71.4:52110->10.5.0.2:53: i/o timeout'

- id: dns-upstream-refused
  severity: critical
  role: cause
  speakers: any
  superseded_by: coredns-upstream-timeout
  patterns:
    - 'plugin/errors: {code} {name_asked} {type}: read udp {pod_address}->{upstream}: read: connection refused'
    - 'plugin/errors: {code} {name_asked} {type}: read udp {pod_address}->{upstream}: read: no route to host'
    - 'plugin/errors: {code} {name_asked} {type}: dial udp {upstream}: connect: network is unreachable'
    - 'plugin/errors: {code} {name_asked} {type}: dial tcp {upstream}: connect: connection refused'
  en:
    title: no DNS server answers at {upstream}, to which CoreDNS forwards
    why: The address comes from the node's resolv.conf or the Corefile. Names outside of the cluster do not resolve.
    fix: Name a server that works after `forward .` in the Corefile, or correct the node's resolv.conf and restart the CoreDNS pods.
  zh:
    title: CoreDNS 的转发目标 {upstream} 上没有 DNS 服务器应答
    why: 该地址来自节点的 resolv.conf 或 Corefile；集群外的名称无法解析。
    fix: 在 Corefile 的 `forward .` 后写明可用的服务器，或修正节点的 resolv.conf 并重启 CoreDNS 的 Pod。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: where it forwards to
      zh: 转发目标
  samples:
    - 'plugin/errors: 2 registry.example.com. A: read udp 10.244.0.3:41852->10.0.0.2:53: read: connection refused'

- id: dns-no-nameservers
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'plugin/forward: no nameservers found'
    - 'plugin/forward: no valid upstream addresses found'
  en:
    title: 'CoreDNS does not start: the node''s resolv.conf names no DNS server to forward to'
    why: '`forward` takes the servers from there.'
    fix: Enter a DNS server in the node's resolv.conf and restart the CoreDNS pods, or name one in the Corefile.
  zh:
    title: CoreDNS 无法启动：节点的 resolv.conf 中没有可供转发的 DNS 服务器
    why: '`forward` 从该文件读取服务器。'
    fix: 在节点的 resolv.conf 中填写 DNS 服务器并重启 CoreDNS 的 Pod，或在 Corefile 中直接写明。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: where it forwards to
      zh: 转发目标
  samples:
    - 'plugin/forward: no nameservers found'

- id: dns-no-next-plugin
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no next plugin found'
  en:
    title: nothing in the Corefile answers this name
    why: For names of the internet the line `forward` is missing. For names of Services, the domain after `kubernetes` is not the cluster's.
    fix: Add `forward . /etc/resolv.conf`, or write the cluster domain (mostly cluster.local) after `kubernetes`.
  zh:
    title: Corefile 中没有插件能够应答此名称
    why: 对于互联网域名，缺少 `forward` 一行；对于 Service 名称，`kubernetes` 后面的域不是集群的域。
    fix: 添加 `forward . /etc/resolv.conf`，或在 `kubernetes` 后写上集群域（多为 cluster.local）。
  next:
    - run: kubectl get configmap coredns -n kube-system -o yaml
      en: the Corefile
      zh: Corefile 的内容
  samples:
    - 'plugin/errors: 2 shop.example.com. A: plugin/loop: no next plugin found'

- id: coredns-corefile-bad
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Corefile:{line} - Error during parsing: {reason...}'
    - 'Error during parsing: Unknown directive ''{reason...}'''
    - 'plugin/reload: Corefile changed but reload failed: {reason...}'
    - 'cannot serve {reason...} - it is already defined'
    - 'plugin/forward: not an IP address or file: {reason...}'
  en:
    title: 'the Corefile has a mistake: {reason}'
    why: New pods do not start; running ones keep the old configuration.
    fix: Correct the ConfigMap coredns; the pods read it again within two minutes.
  zh:
    title: Corefile 有错误：{reason}
    why: 新的 Pod 无法启动，运行中的 Pod 继续使用旧配置。
    fix: 修正 ConfigMap coredns；Pod 会在两分钟内重新读取。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the Corefile
      zh: Corefile 的内容
  samples:
    - '/etc/coredns/Corefile:6 - Error during parsing: Unknown directive ''proxy'''

- id: dnsmasq-queries-full
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns: 'Maximum number of concurrent DNS queries reached (max: {max})'
  en:
    title: 'dnsmasq drops DNS queries: {max} at once is its limit'
    why: The DNS servers behind it answer slowly or not at all, so queries pile up; rarely there are that many.
    fix: Check the upstream servers first. Then raise --dns-forward-max, or run more DNS pods.
  zh:
    title: dnsmasq 丢弃了 DNS 查询：同时最多处理 {max} 个
    why: 多半是上游 DNS 服务器应答缓慢或没有应答，使查询积压；查询确实过多的情况较少。
    fix: 先检查上游服务器，再调高 --dns-forward-max 或增加 DNS Pod。
  next:
    - kubectl get pods -n kube-system -l k8s-app=kube-dns
  samples:
    - 'Maximum number of concurrent DNS queries reached (max: 150)'

- id: coredns-api-unreachable
  severity: critical
  role: cause
  speakers: any
  signal: coredns-api-unreachable
  patterns: 'plugin/kubernetes: Failed to watch … Get "https://{server}/api … dial tcp {reason...}'
  en:
    title: CoreDNS does not reach the API server, so names of Services do not resolve
    why: 'From its pod there is no way to {server}: kube-proxy or the pod network of its node do not work.'
    fix: Check kube-proxy and the network plugin on the nodes where CoreDNS runs.
  zh:
    title: CoreDNS 无法访问 API 服务器，Service 名称因此无法解析
    why: 从其 Pod 无法到达 {server}：所在节点的 kube-proxy 或 Pod 网络有问题。
    fix: 检查 CoreDNS 所在节点的 kube-proxy 和网络插件。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: network plugin and kube-proxy on that node
      zh: 该节点上的网络插件和 kube-proxy
  samples:
    - 'plugin/kubernetes: Failed to watch *v1.Namespace: failed to list *v1.Namespace: Get "https://10.96.0.1:443/api/v1/namespaces": dial tcp 10.96.0.1:443: i/o timeout'

- id: dns-api-waiting
  severity: info
  role: state
  speakers: any
  superseded_by: coredns-api-unreachable
  matches_info: true
  patterns:
    - 'plugin/kubernetes: starting server with unsynced Kubernetes API'
    - 'plugin/kubernetes: waiting for Kubernetes API before starting server'
    - 'plugin/ready: Still waiting on: "kubernetes"'
    - 'plugin/ready: Plugins not ready: "kubernetes"'
  en:
    title: CoreDNS does not reach the Kubernetes API yet, so names of Services do not resolve
    why: Normal for some seconds after a start. If it stays, kube-proxy or the pod network of its node do not work.
    fix: Check kube-proxy and the network plugin on the nodes where CoreDNS runs.
  zh:
    title: CoreDNS 尚未连上 Kubernetes API，Service 名称暂时无法解析
    why: 启动后的几秒内属于正常；如果持续，说明所在节点的 kube-proxy 或 Pod 网络有问题。
    fix: 检查 CoreDNS 所在节点的 kube-proxy 和网络插件。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: network plugin and kube-proxy on that node
      zh: 该节点上的网络插件和 kube-proxy
  samples:
    - 'plugin/kubernetes: starting server with unsynced Kubernetes API'

- id: dns-log-file
  severity: info
  role: cause
  speakers: any
  patterns: 'log: exiting because of error: log: cannot create log: {reason...}'
  en:
    title: the program ended because it could not write an error to a log file
    why: Its image has no /tmp. The error itself stands in the lines before.
    fix: Correct what those lines name.
  zh:
    title: 程序无法把错误写入日志文件，因此退出
    why: 其镜像中没有 /tmp。真正的错误在前面几行。
    fix: 解决前面几行所指的问题。
  samples:
    - 'log: exiting because of error: log: cannot create log: open /tmp/coredns.coredns-0.unknownuser.log.ERROR.20190722-083538.1: no such file or directory'

- id: dns-port-denied
  severity: critical
  role: cause
  speakers: [pod]
  patterns:
    - 'Listen: listen tcp :53: bind: permission denied'
    - 'listen udp :53: bind: permission denied'
    - 'listen tcp :53: bind: permission denied'
  en:
    title: 'CoreDNS may not open port 53: its container lacks the right to use low ports'
    why: Ports below 1024 need the capability NET_BIND_SERVICE, which was dropped, or its program cannot use it because allowPrivilegeEscalation is off.
    fix: Give the container the capability NET_BIND_SERVICE, as the standard manifest does.
  zh:
    title: CoreDNS 无权打开 53 端口：容器缺少使用低端口的权限
    why: 1024 以下的端口需要 NET_BIND_SERVICE 权能，它被移除，或因关闭了 allowPrivilegeEscalation 而无法生效。
    fix: 像标准清单那样，为容器添加 NET_BIND_SERVICE 权能。
  next:
    - run: 'kubectl get deploy coredns -n kube-system -o yaml'
      en: its securityContext
      zh: 其 securityContext
  samples:
    - 'Listen: listen tcp :53: bind: permission denied'

- id: dns-port-taken
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'listen tcp :53: bind: address already in use'
    - 'listen udp :53: bind: address already in use'
    - 'listen tcp 0.0.0.0:53: bind: address already in use'
    - 'listen udp 0.0.0.0:53: bind: address already in use'
  en:
    title: port 53 is already taken by another DNS server on this host
    why: Mostly systemd-resolved, dnsmasq or a second DNS pod with hostNetwork.
    fix: Stop the other server's listener (DNSStubListener=no for systemd-resolved), or use another address.
  zh:
    title: 53 端口已被本机的另一个 DNS 服务占用
    why: 多半是 systemd-resolved、dnsmasq，或另一个使用 hostNetwork 的 DNS Pod。
    fix: 关闭对方的监听（systemd-resolved 设置 DNSStubListener=no），或改用其他地址。
  next:
    - node: 'ss -lunp sport = :53'
      en: which process has the port
      zh: 哪个进程占用了端口
  samples:
    - 'listen udp :53: bind: address already in use'

- id: dns-overloaded
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'Local health request to "{url}" took more than 1s'
    - 'Local health request to "{url}" failed: {reason...}'
    - 'plugin/forward: concurrent queries exceeded maximum'
    - 'concurrent queries exceeded maximum'
  en:
    title: CoreDNS is overloaded and answers late
    why: 'It does not even answer its own health check in a second: too little CPU, or very many queries.'
    fix: Raise its CPU limit or the number of replicas; NodeLocal DNSCache takes load off it.
  zh:
    title: CoreDNS 过载，应答缓慢
    why: 它甚至无法在一秒内应答自身的健康检查：CPU 不足，或查询过多。
    fix: 调高其 CPU 限制或副本数；NodeLocal DNSCache 可减轻负载。
  next:
    - run: 'kubectl top pods -n kube-system -l k8s-app=kube-dns'
      en: how much CPU it uses
      zh: CPU 用量
  samples:
    - 'Local health request to "http://:8080/health" took more than 1s: 2.371s'

- id: dns-noise
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'No files matching import glob pattern'
    - 'Going into lameduck mode for'
    - 'plugin/health: Going into lameduck'
    - '[INFO] SIGTERM: Shutting down servers then terminating'
    - 'plugin/reload: Running configuration'
    - 'HINFO: read udp'
    - 'HINFO: dial tcp'
  en:
    title: 'harmless: CoreDNS starts, stops, or tests itself'
    why: The optional files of extra configuration need not exist.
    fix: Nothing to do.
  zh:
    title: 无害：CoreDNS 在启动、停止或自检
    why: 额外配置文件是可选的，可以不存在。
    fix: 无需处理。
  samples:
    - '[WARNING] No files matching import glob pattern: /etc/coredns/custom/*.server'

# kubeadm: checks before it starts.

- id: kubeadm-port-used
  severity: critical
  role: cause
  speakers: [node, tool, installer]
  patterns:
    - '[ERROR Port-{port}]: Port {port_again} is in use'
    - '[ERROR Port-{port}]'
    - 'Port {port} is in use'
  unless: [trying, instead, another]
  en:
    title: 'port {port} is already in use: this machine has been part of a cluster, or another one runs here'
    why: Mostly an earlier `init` or `join` left its processes running.
    fix: If the old cluster on this machine is not needed, run `kubeadm reset`, which deletes it; otherwise end the program that has the port.
  zh:
    title: 端口 {port} 已被占用：本机曾加入集群，或正在运行另一个集群
    why: 多半是先前的 `init` 或 `join` 遗留了进程。
    fix: 如果本机上的旧集群不再需要，执行 `kubeadm reset`（会将其删除）；否则结束占用端口的程序。
  next:
    - node: 'ss -ltnp'
      en: which process has the port
      zh: 哪个进程占用了端口
  samples:
    - '[ERROR Port-10250]: Port 10250 is in use'

- id: kubeadm-file-exists
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[ERROR FileAvailable-{check}]: {file} already exists'
    - '[ERROR DirAvailable-{check}]: {file} is not empty'
    - '[ERROR FileAvailable-{check}]: {file}'
  en:
    title: 'this machine still has files of an earlier cluster: {file}'
    why: kubeadm does not overwrite what a former `init` or `join` left.
    fix: If that cluster is not needed, run `kubeadm reset`, which deletes its data on this machine, and repeat the command. If it is, this node has already joined.
  zh:
    title: 本机仍有旧集群的文件：{file}
    why: kubeadm 不会覆盖先前 `init` 或 `join` 遗留的内容。
    fix: 如果不再需要那个集群，执行 `kubeadm reset`（会删除本机上的集群数据）后重试；如果仍需要，说明该节点已经加入。
  next:
    - node: 'ls -la /etc/kubernetes /var/lib/etcd'
      en: what is there
      zh: 现有的内容
  samples:
    - '[ERROR FileAvailable--etc-kubernetes-kubelet.conf]: /etc/kubernetes/kubelet.conf already exists'

- id: kubeadm-sysctl
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[ERROR FileContent--proc-sys-{check}]: {file} contents are not set to {value}'
    - '[ERROR FileContent--proc-sys-{check}]: {file} does not exist'
    - '{file} contents are not set to {value}'
  unless: ['WARNING']
  en:
    title: 'a kernel setting for the pod network is missing: {file}'
    why: Nodes have to forward packets and let iptables see those of the pod bridge.
    fix: Run `modprobe br_netfilter`, set net.ipv4.ip_forward=1 and net.bridge.bridge-nf-call-iptables=1 in a file in /etc/sysctl.d, and run `sysctl --system`.
  zh:
    title: 缺少 Pod 网络所需的内核设置：{file}
    why: 节点必须转发数据包，并让 iptables 处理 Pod 网桥上的流量。
    fix: 执行 `modprobe br_netfilter`，在 /etc/sysctl.d 的文件中设置 net.ipv4.ip_forward=1 和 net.bridge.bridge-nf-call-iptables=1，然后执行 `sysctl --system`。
  next:
    - node: 'sysctl net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables'
      en: both should be 1
      zh: 两者都应为 1
  samples:
    - '[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: /proc/sys/net/ipv4/ip_forward contents are not set to 1'

- id: kubeadm-program-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[ERROR FileExisting-{program}]: {program_again} not found in system path'
    - '{program} not found in system path'
  unless: ['WARNING']
  en:
    title: the program {program} is not installed on this machine
    why: The kubelet or kube-proxy needs it.
    fix: Install its package (conntrack, socat, iptables, cri-tools for crictl, iproute2 for ip) and repeat the command. With sudo, also check that its directory is in root's PATH.
  zh:
    title: 本机没有安装程序 {program}
    why: kubelet 或 kube-proxy 需要它。
    fix: 安装对应的软件包（conntrack、socat、iptables；crictl 属于 cri-tools，ip 属于 iproute2）后重试；使用 sudo 时，还要确认其目录在 root 的 PATH 中。
  samples:
    - '[ERROR FileExisting-conntrack]: conntrack not found in system path'

- id: kubeadm-swap
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[ERROR Swap]: running with swap on is not supported'
    - '[ERROR Swap]: {reason...}'
    - 'running with swap on is not supported. Please disable swap'
  en:
    title: swap is on, and kubeadm wants it off
    why: Without a setting for it the kubelet does not allow that.
    fix: 'Turn swap off (`swapoff -a`) and remove its line from /etc/fstab, or it is back after the next reboot. To keep it, set failSwapOn: false in the kubelet''s configuration.'
  zh:
    title: 启用了交换分区，而 kubeadm 要求关闭
    why: 除非另行配置，kubelet 不允许这样。
    fix: '关闭交换分区（`swapoff -a`），并删除 /etc/fstab 中的对应行，否则重启后会恢复。如需保留，在 kubelet 配置中设置 failSwapOn: false。'
  next:
    - node: 'swapon --show'
      en: whether swap is on
      zh: 是否启用了交换分区
  samples:
    - '[ERROR Swap]: running with swap on is not supported. Please disable swap'

- id: kubeadm-too-small
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[ERROR NumCPU]: the number of available CPUs {have} is less than the required {need}'
    - '[ERROR Mem]: the system RAM ({have} MB) is less than the minimum {need} MB'
  en:
    title: 'the machine is too small for a control plane: it has {have}, {need} is needed'
    why: A control plane needs two CPUs and 1,700 MB of memory.
    fix: Give the machine more. For a test only, `--ignore-preflight-errors=NumCPU,Mem` skips the check.
  zh:
    title: 主机配置不足以运行控制平面：现有 {have}，需要 {need}
    why: 控制平面至少需要 2 个 CPU 和 1700 MB 内存。
    fix: 增加主机配置；仅用于测试时，可用 `--ignore-preflight-errors=NumCPU,Mem` 跳过检查。
  samples:
    - '[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2'

- id: kubeadm-cri
  severity: critical
  role: wrapper
  speakers: any
  covers: [file-missing]
  patterns:
    - '[ERROR CRI]: container runtime is not running: {reason...}'
    - '[ERROR CRI]: could not connect to the container runtime: {reason...}'
    - '[ERROR CRI]: unable to check if the container runtime … is running: {reason...}'
  unless: ['unknown service runtime']
  en:
    title: kubeadm cannot connect to the container runtime
    why: Usually containerd, CRI-O or cri-dockerd is not installed, is not running, or uses another socket.
    fix: Start it and check with `crictl info`. With several runtimes name one with --cri-socket.
  zh:
    title: kubeadm 无法连接容器运行时
    why: 常见原因：containerd、CRI-O 或 cri-dockerd 没有安装、没有运行，或使用了其他套接字。
    fix: 启动它并用 `crictl info` 检查；有多个运行时时，用 --cri-socket 指定一个。
  next:
    - node: 'systemctl status containerd crio cri-docker --no-pager'
      en: which runtime runs
      zh: 哪个运行时在运行
  samples:
    - '[ERROR CRI]: container runtime is not running: output: time="2026-11-02T07:57:42Z" level=fatal msg="connect: no such file or directory"'

- id: kubeadm-several-runtimes
  severity: critical
  role: cause
  speakers: any
  patterns: 'Found multiple CRI endpoints on the host'
  en:
    title: two container runtimes are installed, and kubeadm does not know which to use
    why: Mostly containerd beside cri-dockerd.
    fix: Add --cri-socket, for instance `--cri-socket unix:///run/containerd/containerd.sock`.
  zh:
    title: 安装了两个容器运行时，kubeadm 不知道使用哪一个
    why: 多半是 containerd 与 cri-dockerd 并存。
    fix: 加上 --cri-socket，例如 `--cri-socket unix:///run/containerd/containerd.sock`。
  samples:
    - 'Found multiple CRI endpoints on the host. Please define which one do you wish to use by setting the ''criSocket'' field in the kubeadm configuration file: unix:///var/run/containerd/containerd.sock, unix:///var/run/cri-dockerd.sock'

- id: kubeadm-not-root
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[ERROR IsPrivilegedUser]: user is not running as root'
    - 'user is not running as root'
  en:
    title: kubeadm has to run as root
    why: It writes to /etc/kubernetes and starts services.
    fix: Put `sudo` before the command.
  zh:
    title: kubeadm 必须以 root 身份运行
    why: 它需要写入 /etc/kubernetes 并启动服务。
    fix: 在命令前加上 `sudo`。
  samples:
    - '[ERROR IsPrivilegedUser]: user is not running as root'

- id: kubeadm-image-pull
  severity: critical
  role: wrapper
  speakers: any
  covers: [connection-timed-out, time-limit-passed]
  patterns:
    - '[ERROR ImagePull]: failed to pull image {image}: output: {reason...}'
    - '[ERROR ImagePull]: failed to pull image {image}: rpc error: {reason...}'
    - '[ERROR ImagePull]: failed to pull image "{image}": {reason...}'
  en:
    title: this machine cannot fetch the image {image}
    why: 'Usually the registry is unreachable: no internet access, a proxy that is not configured for the runtime, or a registry that is blocked in this country.'
    fix: Set the proxy for the runtime's service, or take the images from a mirror with --image-repository.
  zh:
    title: 本机无法拉取镜像 {image}
    why: 常见原因：无法访问镜像仓库：没有外网、运行时未配置代理，或所在地区无法访问。
    fix: 为运行时的服务配置代理，或用 --image-repository 从镜像站获取。
  next:
    - node: 'kubeadm config images list'
      en: which images it needs
      zh: 所需的镜像
  samples:
    - '[ERROR ImagePull]: failed to pull image registry.k8s.io/kube-apiserver:v1.30.2: output: dial tcp: i/o timeout, error: exit status 1'

- id: kubeadm-kubelet-version
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[ERROR KubeletVersion]: {reason...}'
    - 'the kubelet version is higher than the control plane version'
    - 'this version of kubeadm only supports deploying clusters with the control plane version >= {least}'
    - 'error updating CSINode annotation: … the server could not find the requested resource'
  en:
    title: the versions of kubeadm, kubelet and cluster do not go together
    why: The kubelet may not be newer than the control plane, and kubeadm handles its own minor release and the one before.
    fix: Install kubeadm and kubelet in the version of the cluster, and repeat the command.
  zh:
    title: kubeadm、kubelet 与集群的版本不匹配
    why: kubelet 不能比控制平面新，而 kubeadm 只支持自身的次要版本及其前一个版本。
    fix: 安装与集群版本一致的 kubeadm 和 kubelet，然后重试。
  next:
    - run: 'kubectl get nodes'
      en: the version of each node
      zh: 各节点的版本
  samples:
    - 'the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster.'

- id: kubeadm-coredns-plugins
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'there are unsupported plugins in the CoreDNS Corefile'
    - 'CoreDNSUnsupportedPlugins'
    - 'CoreDNSMigration'
    - 'start version ''{version}'' not supported'
  en:
    title: the Corefile uses plugins or a version that kubeadm cannot convert for the new CoreDNS
    why: The upgrade writes a new Corefile.
    fix: Look at the Corefile. If its plugins exist in the new CoreDNS, go on with `--ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration`, which leaves it as it is.
  zh:
    title: Corefile 使用了 kubeadm 无法为新版 CoreDNS 转换的插件或版本
    why: 升级过程会写入新的 Corefile。
    fix: 检查 Corefile；如果新版 CoreDNS 支持这些插件，用 `--ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration` 继续，Corefile 将保持不变。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the Corefile
      zh: Corefile 的内容
  samples:
    - '[ERROR CoreDNSUnsupportedPlugins]: there are unsupported plugins in the CoreDNS Corefile'

- id: kubeadm-check-other
  severity: critical
  role: wrapper
  speakers: [node, tool, installer]
  patterns: '[ERROR {check}]: {reason...}'
  en:
    title: the kubeadm check {check} failed
    why: 'kubeadm looks at the machine first and has stopped here: {reason}.'
    fix: Correct that and run the same command again.
  zh:
    title: kubeadm 的检查项 {check} 未通过
    why: kubeadm 会先检查主机，并在此停止：{reason}。
    fix: 解决该问题后重新执行同一命令。
  samples:
    - '[ERROR Service-Docker]: docker service is not active, please run ''systemctl start docker.service'''

- id: kubeadm-warnings
  severity: harmless
  role: noise
  speakers: [node, tool, installer]
  patterns:
    - '[WARNING Hostname]: hostname "{host}" could not be reached'
    - '[WARNING Hostname]: hostname "{host}": lookup'
    - '[WARNING {check}]:'
    - 'hostname "{host}" could not be reached'
    - 'detected that the sandbox image'
    - 'could not fetch a Kubernetes version from the internet'
    - 'falling back to the local client version'
    - 'Using dockershim is deprecated'
  en:
    title: 'harmless for now: only a warning of kubeadm, it goes on'
    why: 'For the host name: it is not in DNS. Enter it in /etc/hosts, if other machines should find this one by name.'
    fix: Nothing to do, if the command succeeds.
  zh:
    title: 暂时无害：这只是 kubeadm 的警告，过程会继续
    why: 如果涉及主机名：它不在 DNS 中；如需其他主机按名称访问，写入 /etc/hosts。
    fix: 只要命令成功，就无需处理。
  samples:
    - '[WARNING Hostname]: hostname "cp-1" could not be reached'

# kubeadm: init, join, upgrade.

- id: kubeadm-kubelet-silent
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [kubeadm-failed, kubeadm-check-etcd]
  patterns:
    - '[kubelet-check] The kubelet is not healthy after {time}'
    - '[kubelet-check] The HTTP call equal to ''curl -sSL http://{address}/healthz'' failed with error'
    - 'It seems like the kubelet isn''t running or healthy'
    - '[kubelet-check] Initial timeout of 40s passed'
    - 'The kubelet is unhealthy due to a misconfiguration of the node in some way'
  en:
    title: kubeadm waits for the kubelet, which does not start
    why: 'Frequent reasons: swap, different cgroup drivers, or a runtime that is not running.'
    fix: Read the kubelet's log; its last error names the reason. Then run `kubeadm reset` and the command again.
  zh:
    title: kubeadm 在等待 kubelet，而 kubelet 没有启动
    why: 常见原因：交换分区、cgroup 驱动不一致，或运行时没有运行。
    fix: 查看 kubelet 日志，最后的错误会说明原因；解决后执行 `kubeadm reset`，再重新运行该命令。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: why it ends
      zh: 退出原因
  samples:
    - '[kubelet-check] The kubelet is not healthy after 4m0.000513s'

- id: kubeadm-control-plane-silent
  severity: critical
  role: outcome
  speakers: any
  superseded_by: kubeadm-failed
  patterns:
    - '[control-plane-check] {component} is not healthy after {time}'
    - 'error execution phase wait-control-plane: {reason...}'
    - 'couldn''t initialize a Kubernetes cluster'
    - 'stuck … This can take up to'
    - 'hangs … This can take up to'
    - '卡 … This can take up to'
  en:
    title: 'the control plane does not come up: {component|a component} does not answer'
    why: Its container ends or cannot be started.
    fix: Look at the containers and the log of the one that ended. Often --apiserver-advertise-address or controlPlaneEndpoint is an address that this machine does not have.
  zh:
    title: 控制平面没有启动成功：{component|某个组件}没有应答
    why: 其容器退出或无法启动。
    fix: 查看各容器及已退出容器的日志；常见原因是 --apiserver-advertise-address 或 controlPlaneEndpoint 使用了本机没有的地址。
  next:
    - node: 'crictl ps -a'
      en: which container ended
      zh: 哪个容器已退出
  samples:
    - '[control-plane-check] kube-apiserver is not healthy after 4m0.000248s'

- id: kubeadm-token-old
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'token id "{token}" is invalid for this cluster or it has expired'
    - 'there is no JWS signed token in the cluster-info ConfigMap'
    - 'could not find a JWS signature in the cluster-info ConfigMap'
    - 'phase preflight: unable to fetch the kubeadm-config ConfigMap: failed to get config map: Unauthorized'
  en:
    title: the join token has expired or belongs to another cluster
    why: Tokens are valid for 24 hours.
    fix: Create a new one on a control plane with `kubeadm token create --print-join-command` and use the command that it prints.
  zh:
    title: 加入令牌已过期，或属于其他集群
    why: 令牌的有效期为 24 小时。
    fix: 在控制平面上执行 `kubeadm token create --print-join-command` 生成新令牌，并使用它输出的命令。
  next:
    - node: 'kubeadm token list'
      en: which tokens are valid
      zh: 有效的令牌
  samples:
    - 'error execution phase preflight: couldn''t validate the identity of the API Server: token id "abcdef" is invalid for this cluster or it has expired. Use "kubeadm token create" on the control-plane node to create a new valid token'

- id: kubeadm-etcd-client-file
  severity: critical
  role: wrapper
  speakers: any
  covers: [file-missing]
  patterns:
    - 'failed to create etcd client for external etcd: open {file}'
    - 'failed to create etcd client for external etcd'
  en:
    title: kubeadm cannot use the etcd client certificate {file|that is configured}
    why: 'Usually this node has no file of that name: the cluster''s configuration names one set of files for all control planes.'
    fix: Correct certFile and keyFile under etcd.external in the ConfigMap kubeadm-config, or copy the files to this node.
  zh:
    title: kubeadm 无法使用 etcd 客户端证书：{file|所配置的文件}
    why: 常见原因：集群配置为所有控制平面指定了同一组文件，而本节点上没有该文件。
    fix: 修正 ConfigMap kubeadm-config 中 etcd.external 下的 certFile 和 keyFile，或把文件复制到本节点。
  next:
    - kubectl get configmap kubeadm-config -n kube-system -o yaml
  samples:
    - '[upgrade/apply] FATAL: failed to create etcd client for external etcd: open /etc/ssl/etcd/ssl/node-1.pem: no such file or directory'

- id: kubeadm-ca-hash
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'none of the public keys "{hash}" are pinned'
    - 'none of the public keys … are pinned'
    - 'cluster CA found in cluster-info ConfigMap is invalid'
  en:
    title: the CA hash in the join command does not fit the cluster
    why: The command is from another or an earlier cluster, or the address leads to the wrong one.
    fix: Create a new join command on a control plane with `kubeadm token create --print-join-command`.
  zh:
    title: 加入命令中的 CA 哈希与集群不符
    why: 该命令来自其他集群或重建前的集群，或者地址指向了错误的集群。
    fix: 在控制平面上执行 `kubeadm token create --print-join-command` 生成新的加入命令。
  samples:
    - 'cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "sha256:0f7a" are pinned'

- id: kubeadm-api-unreachable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'couldn''t validate the identity of the API Server: … dial tcp {server}: {reason...}'
    - 'failed to request the cluster-info ConfigMap: … dial tcp {server}: {reason...}'
    - 'couldn''t validate the identity of the API Server: … context deadline exceeded'
    - 'couldn''t validate the identity of the API Server: … Client.Timeout exceeded'
    - 'failed to request the cluster-info ConfigMap: … context deadline exceeded'
    - 'failed to request the cluster-info ConfigMap: … Client.Timeout exceeded'
  en:
    title: 'this machine does not reach the API server: it cannot join'
    why: A firewall blocks port 6443, the API server is down, or the address in the join command is one that only others can use.
    fix: Open the port, or take another address of the control plane; test with `curl -k` and /livez.
  zh:
    title: 本机无法访问 API 服务器，不能加入集群
    why: 防火墙拦截了 6443 端口、API 服务器已停止，或加入命令中的地址在此处不可达。
    fix: 放行该端口，或改用控制平面的其他地址；可用 `curl -k` 访问 /livez 测试。
  next:
    - run: 'kubectl get nodes -o wide'
      en: addresses of the control planes
      zh: 控制平面的地址
  samples:
    - 'couldn''t validate the identity of the API Server: failed to request the cluster-info ConfigMap: Get "https://10.0.0.10:6443/api/v1/namespaces/kube-public/configmaps/cluster-info?timeout=10s": dial tcp 10.0.0.10:6443: connect: no route to host'

- id: kubeadm-certs-secret
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Secret "kubeadm-certs" was not found in the "kube-system" Namespace'
    - 'error downloading certs: {reason...}'
  en:
    title: kubeadm cannot download the control-plane certificates
    why: Usually the Secret kubeadm-certs has expired, because `--upload-certs` stores the certificates for only two hours. A wrong --certificate-key fails here too.
    fix: On an existing control plane run `kubeadm init phase upload-certs --upload-certs` and use the new key with --certificate-key.
  zh:
    title: kubeadm 无法下载控制平面证书
    why: 通常是 Secret kubeadm-certs 已过期：`--upload-certs` 只保存证书两小时。--certificate-key 有误时也会在此失败。
    fix: 在现有控制平面上执行 `kubeadm init phase upload-certs --upload-certs`，并把新密钥传给 --certificate-key。
  samples:
    - 'error downloading certs: error downloading the secret: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run `kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one'

- id: kubeadm-no-endpoint
  severity: critical
  role: cause
  speakers: any
  patterns: 'unable to add a new control plane instance to a cluster that doesn''t have a stable controlPlaneEndpoint address'
  en:
    title: the cluster has no common address for several control planes
    why: It was created without --control-plane-endpoint, so every kubeconfig names the first machine.
    fix: Put a load balancer or a DNS name before the API servers, enter it as controlPlaneEndpoint in the ConfigMap kubeadm-config, and issue the API server's certificate again with that name.
  zh:
    title: 集群没有供多个控制平面共用的地址
    why: 创建时没有指定 --control-plane-endpoint，所有 kubeconfig 都指向第一台主机。
    fix: 在 API 服务器前设置负载均衡器或 DNS 名称，写入 ConfigMap kubeadm-config 的 controlPlaneEndpoint，并重新签发包含该名称的 API 服务器证书。
  next:
    - run: 'kubectl get configmap kubeadm-config -n kube-system -o yaml'
      en: the present configuration
      zh: 当前配置
  samples:
    - 'unable to add a new control plane instance to a cluster that doesn''t have a stable controlPlaneEndpoint address'

- id: kubeadm-check-etcd
  severity: critical
  role: wrapper
  speakers: any
  covers: [time-limit-passed]
  patterns:
    - 'error execution phase check-etcd: {reason...}'
    - 'etcd cluster is not healthy: {reason...}'
    - 'timeout waiting for etcd cluster to be available'
    - 'Failed to get etcd status for {address}: {reason...}'
  en:
    title: the new control plane fails the etcd health check
    why: 'Usually an etcd member does not answer, often because the member list still has a control plane that no longer exists: {reason|no answer in time}.'
    fix: List the members with `etcdctl member list` and remove the one that is gone for good; then repeat the join.
  zh:
    title: 新控制平面未通过 etcd 健康检查
    why: 通常是某个 etcd 成员没有应答，多因成员列表中还留有已不存在的控制平面：{reason|未及时应答}。
    fix: 用 `etcdctl member list` 列出成员，移除确已不存在的那一个，然后重新加入。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members run
      zh: 正在运行的成员
  samples:
    - 'error execution phase check-etcd: etcd cluster is not healthy: failed to dial endpoint https://10.0.0.12:2379 with maintenance client: context deadline exceeded'

- id: kubeadm-name-taken
  severity: critical
  role: cause
  speakers: any
  patterns: 'a Node with name "{node}" and status "{status}" already exists in the cluster'
  en:
    title: there is already a node named {node} in the cluster
    why: Two machines have the same host name, often because one was cloned, or this one joins again under its old name.
    fix: Give the machine a name of its own, or pass --node-name. If it is the same machine, delete the old node first.
  zh:
    title: 集群中已有名为 {node} 的节点
    why: 两台主机的主机名相同（多半因为克隆），或者该主机以旧名称重新加入。
    fix: 为主机设置唯一的名称，或使用 --node-name；如果是同一台主机，先删除旧节点。
  next:
    - run: 'kubectl get nodes -o wide'
      en: which machine has the name
      zh: 哪台主机使用该名称
  samples:
    - 'a Node with name "node-1" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node'

- id: kubeadm-crisocket
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'error uploading crisocket: {reason...}'
    - 'Error writing Crisocket information for the control-plane node: {reason...}'
  en:
    title: kubeadm cannot record the CRI socket on the Node object
    why: 'Usually the kubelet runs, but its node did not register in time: {reason}. The kubelet''s log shows why.'
    fix: Read that log, then run `kubeadm reset` on this machine and join again.
  zh:
    title: kubeadm 无法在 Node 对象上记录 CRI 套接字
    why: 通常是 kubelet 在运行，但其节点未能及时注册：{reason}。原因见 kubelet 的日志。
    fix: 查看该日志，然后在本机执行 `kubeadm reset` 并重新加入。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: why it does not register
      zh: 未注册的原因
  samples:
    - 'error execution phase kubelet-start: error uploading crisocket: nodes "node-1" not found'

- id: kubeadm-upgrade-version
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Specified version to upgrade to "{version}" {reason...}'
    - 'FATAL: the --version argument is invalid due to these fatal errors'
  en:
    title: kubeadm refuses to upgrade to this version
    why: Each upgrade goes one minor release up, and kubeadm itself must have the target version first.
    fix: Install kubeadm of the next minor release, and repeat `kubeadm upgrade plan`.
  zh:
    title: kubeadm 拒绝升级到该版本
    why: 每次只能升级一个次要版本，且 kubeadm 自身必须先升级到目标版本。
    fix: 安装下一个次要版本的 kubeadm，再执行 `kubeadm upgrade plan`。
  next:
    - run: 'kubectl version'
      en: the version of the cluster
      zh: 集群版本
  samples:
    - 'Specified version to upgrade to "v1.32.0" is higher than the kubeadm version "v1.31.4". Upgrade kubeadm first using the tool you used to install kubeadm'

- id: kubeadm-upgrade-node-not-ready
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'there are NotReady control-planes in the cluster: [{node}'
    - 'there are NotReady Nodes in the cluster: [{node}'
  en:
    title: kubeadm does not upgrade while the node {node} is not ready
    why: An upgrade restarts the control plane node by node, so the others must be healthy.
    fix: Get that node Ready first; often its network plugin or kubelet is down.
  zh:
    title: 节点 {node} 未就绪时，kubeadm 不会升级
    why: 升级会逐个节点重启控制平面，因此其余节点必须正常。
    fix: 先让该节点恢复 Ready；常见原因是网络插件或 kubelet 没有运行。
  next:
    - run: kubectl describe node {node}
      en: why it is not ready, under Conditions
      zh: 未就绪的原因（见 Conditions）
  samples:
    - '[ERROR ControlPlaneNodesReady]: there are NotReady control-planes in the cluster: [cp-1]'

- id: kubeadm-upgrade-job
  severity: critical
  role: outcome
  speakers: any
  patterns: 'Job "upgrade-health-check-{end}" in the namespace "kube-system" did not complete in {time}'
  en:
    title: the test pod of kubeadm did not run within {time}, so it does not upgrade
    why: No node has room for it, the image cannot be pulled, or nodes are not ready.
    fix: Run the command again and read the events of that pod meanwhile. If the cluster is only slow, add `--ignore-preflight-errors=CreateJob`.
  zh:
    title: kubeadm 的测试 Pod 未能在 {time} 内完成，因此不会升级
    why: 没有节点能容纳它、镜像无法拉取，或节点未就绪。
    fix: 重新执行命令，同时查看该 Pod 的事件。如果集群只是较慢，可加上 `--ignore-preflight-errors=CreateJob`。
  next:
    - run: kubectl get events -n kube-system --sort-by=.metadata.creationTimestamp
      en: what hinders the pod
      zh: 该 Pod 受阻的原因
  samples:
    - '[ERROR CreateJob]: Job "upgrade-health-check-qh24w" in the namespace "kube-system" did not complete in 15s: no condition of type Complete'

- id: kubeadm-upgrade-stuck
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'static Pod hash for component {component} on Node {node} did not change after {time}'
    - 'couldn''t upgrade control plane. kubeadm has tried to recover everything into the earlier state'
  en:
    title: 'the upgrade was undone: {component|a component} did not restart with the new version'
    why: The image could not be pulled, or the kubelet fails.
    fix: Pull the images first (`kubeadm config images pull`), check the kubelet, and start the upgrade again.
  zh:
    title: 升级已回退：{component|某个组件}没有以新版本重新启动
    why: 镜像无法拉取，或 kubelet 有问题。
    fix: 先拉取镜像（`kubeadm config images pull`），检查 kubelet，然后重新升级。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: what hinders it
      zh: 受阻的原因
  samples:
    - 'couldn''t upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: static Pod hash for component kube-apiserver on Node cp-1 did not change after 5m0s: timed out waiting for the condition'

- id: kubeadm-config-old
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'your configuration file uses an old API spec: "{version}"'
    - 'your configuration file uses a deprecated API spec: "{version}"'
  en:
    title: the kubeadm configuration is in an old format ({version})
    why: This kubeadm no longer reads it, or will soon stop to.
    fix: Convert it with `kubeadm config migrate`, using the kubeadm release before, if this one refuses it.
  zh:
    title: kubeadm 配置文件使用旧格式（{version}）
    why: 当前版本的 kubeadm 已不支持，或即将不再支持该格式。
    fix: 用 `kubeadm config migrate` 转换；如果当前版本拒绝，使用前一个版本的 kubeadm。
  samples:
    - 'your configuration file uses an old API spec: "kubeadm.k8s.io/v1beta2" (kind: "ClusterConfiguration"). Please use kubeadm v1.22 instead and run ''kubeadm config migrate --old-config old.yaml --new-config new.yaml'''

- id: kubeadm-phase-failed
  severity: critical
  role: outcome
  speakers: any
  superseded_by: kubeadm-failed
  patterns:
    - 'error execution phase {phase}: {reason...}'
    - '[upgrade/{phase}] FATAL: {reason...}'
  en:
    title: kubeadm stopped in the phase {phase}
    why: 'The reason it gives: {reason}.'
    fix: Correct that, then run the command again. Only after a failed `init` or `join` run `kubeadm reset` first; it deletes what this machine has of the cluster.
  zh:
    title: kubeadm 在 {phase} 阶段停止
    why: 给出的原因：{reason}。
    fix: 解决该问题，然后重新执行命令。仅在 `init` 或 `join` 失败后，才需要先执行 `kubeadm reset`，它会删除本机上的集群数据。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: what the kubelet says
      zh: kubelet 的日志
  samples:
    - 'error execution phase addon/coredns: unable to create RBAC clusterrole'

# k3s and RKE2.

- id: k3s-node-password-rejected
  severity: critical
  role: cause
  speakers: any
  fatal: true
  matches_info: true
  patterns:
    - 'Node password rejected, duplicate hostname or contents of ''{file}'' may not match server node-passwd entry'
    - 'Node password rejected, duplicate hostname'
    - 'Waiting to retrieve agent configuration; server is not ready: Node password rejected'
    - 'node password validation failed for {node}'
    - 'unable to verify password for node {node}'
    - '/v1-k3s/node.crt: 403 Forbidden'
    - '/v1-k3s/serving-kubelet.crt: 403 Forbidden'
    - 'Waiting to retrieve agent configuration; server is not ready: … /v1-k3s/serving-kubelet.crt: 403 Forbidden'
  en:
    title: 'the server refuses this node: another machine had the same host name before'
    why: The server remembers a password for each node name.
    fix: If it is the same machine, delete its old node and its Secret NAME.node-password.k3s (for RKE2 .rke2) in kube-system. If there are two, give each its own name.
  zh:
    title: 服务器拒绝该节点：此前有另一台主机使用过相同的主机名
    why: 服务器为每个节点名称保存一个密码。
    fix: 如果是同一台主机，删除旧节点及 kube-system 中的 Secret“名称.node-password.k3s”（RKE2 为 .rke2）；如果是两台主机，分别设置不同的名称。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the name is taken
      zh: 名称是否已被使用
    - run: 'kubectl get secrets -n kube-system'
      en: the passwords on record
      zh: 已保存的密码
  samples:
    - 'Waiting to retrieve agent configuration; server is not ready: Node password rejected, duplicate hostname or contents of ''/etc/rancher/node/password'' may not match server node-passwd entry, try enabling a unique node name with the --with-node-id flag'

- id: k3s-token-differs
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'bootstrap data already found and encrypted with different token'
    - 'bootstrap data already found and encrypted with different'
  en:
    title: the server is given another token than the one the cluster was created with
    why: The data in the datastore is encrypted with the first token, and cannot be read with a new one.
    fix: 'Start it with the original token; a server that still runs has it in /var/lib/rancher/k3s/server/token (RKE2: /var/lib/rancher/rke2/server/token).'
  zh:
    title: 服务器使用的令牌与创建集群时不同
    why: 数据存储中的内容用最初的令牌加密，新令牌无法读取。
    fix: 使用最初的令牌启动；仍在运行的服务器上可在 /var/lib/rancher/k3s/server/token 找到（RKE2 为 /var/lib/rancher/rke2/server/token）。
  samples:
    - 'starting kubernetes: preparing server: bootstrap data already found and encrypted with different token'

- id: k3s-token-form
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'failed to normalize server token; must be in format'
    - 'failed to normalize token; must be in format'
  en:
    title: the token for the server has the wrong form
    why: A server needs the full token (K10…::server:PASSWORD) or a bare password, not a bootstrap token with a dot.
    fix: Copy the token from /var/lib/rancher/k3s/server/token of a server that runs.
  zh:
    title: 服务器令牌的格式有误
    why: 服务器需要完整令牌（K10…::server:密码）或纯密码，而不是带点号的引导令牌。
    fix: 从正在运行的服务器的 /var/lib/rancher/k3s/server/token 复制令牌。
  samples:
    - 'Failed to reconcile with temporary etcd: failed to normalize server token; must be in format K10<CA-HASH>::<USERNAME>:<PASSWORD> or <PASSWORD>'

- id: k3s-ca-differs
  severity: critical
  role: wrapper
  speakers: any
  fatal: true
  patterns:
    - 'token CA hash does not match the Cluster CA certificate hash'
    - 'token does not match the server'
    - 'failed to validate token: {reason...}'
    - '/server-bootstrap: 401 Unauthorized'
    - '/v1-k3s/serving-kubelet.crt: 401 Unauthorized'
  en:
    title: this node cannot validate its join token with the server
    why: 'Usually the token belongs to another cluster, so its CA hash does not match: the server was reinstalled after the token was copied, or the URL leads to another cluster.'
    fix: Copy the token again from the server that the URL names.
  zh:
    title: 该节点无法向服务器验证加入令牌
    why: 通常是令牌属于另一个集群，CA 哈希因此不匹配：复制令牌后服务器被重装过，或 URL 指向了另一个集群。
    fix: 从 URL 所指的服务器重新复制令牌。
  samples:
    - 'failed to validate token: token CA hash does not match the Cluster CA certificate hash: 0f7a != 3f6b'

- id: dqlite-members-damaged
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'open cluster.yaml node store: {reason...}'
    - 'open cluster.yaml node store: error converting YAML to JSON: {reason...}'
  en:
    title: MicroK8s cannot read its datastore's member list (cluster.yaml)
    why: 'The API server does not start without it: {reason}. Usually the file is damaged: cut off or empty after a power failure or on a full disk.'
    fix: Copy /var/snap/microk8s/current/var/kubernetes/backend first. Then write the entry of this node into cluster.yaml again; info.yaml beside it has Address, ID and Role.
  zh:
    title: MicroK8s 无法读取数据存储的成员列表（cluster.yaml）
    why: 没有它，API 服务器无法启动：{reason}。通常是文件已损坏：断电或磁盘写满后被截断或清空。
    fix: 先备份 /var/snap/microk8s/current/var/kubernetes/backend，然后在 cluster.yaml 中重新写入本节点的条目；旁边的 info.yaml 中有 Address、ID 和 Role。
  next:
    - node: head /var/snap/microk8s/current/var/kubernetes/backend/cluster.yaml /var/snap/microk8s/current/var/kubernetes/backend/info.yaml
      en: both files
      zh: 两个文件的内容
  samples:
    - 'Error: open cluster.yaml node store: error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context'

- id: dqlite-data-damaged
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'raft_start(): io: {reason...}'
    - 'raft_start(): {reason...}'
    - 'vfsWalRestore: Assertion'
  en:
    title: MicroK8s cannot start its datastore (dqlite)
    why: 'The API server does not start without it. Usually the data is damaged after a power failure, a hard shutdown or a full disk: {reason|its log cannot be read}.'
    fix: 'Copy /var/snap/microk8s/current/var/kubernetes/backend first. If other control planes work, let this node leave and join again. Otherwise move the file that the message names out of that directory, and start MicroK8s again: the last changes may be lost.'
  zh:
    title: MicroK8s 无法启动其数据存储（dqlite）
    why: 没有它，API 服务器无法启动。通常是断电、强制关机或磁盘写满后数据损坏：{reason|无法读取其日志}。
    fix: 先备份 /var/snap/microk8s/current/var/kubernetes/backend。如果其他控制平面仍正常，让本节点退出后重新加入；否则把消息中提到的文件移出该目录，再启动 MicroK8s，最近的改动可能丢失。
  next:
    - node: ls -l /var/snap/microk8s/current/var/kubernetes/backend
      en: the files of the datastore
      zh: 数据存储的文件
  samples:
    - 'Error: start node: raft_start(): io: load closed segment 0000000000000512-0000000000000640: entries batch 9 starting at byte 4096: entries count in preamble is zero'

- id: k3s-server-unreachable
  severity: critical
  role: wrapper
  speakers: any
  covers: [connection-refused]
  fatal: true
  matches_info: true
  patterns:
    - 'failed to get CA certs: Get "{url}": {reason...}'
    - 'Failed to validate connection to cluster at {url}: failed to get CA certs: {reason...}'
    - 'Failed to retrieve agent config: {reason...}'
    - 'Error loading CA certs: Get "{url}": {reason...}'
    - 'failed to validate token: failed to get CA certs: {reason...}'
    - 'failed to get CA certs: {reason...}'
    - 'failed to get CA certs at {url}: {reason...}'
    - 'failed to retrieve configuration from server: Get "{url}": {reason...} (Client.Timeout exceeded while awaiting headers)'
    - 'CA cert validation failed: Get "{url}": {reason...}'
  en:
    title: this node does not reach the server
    why: 'Usually the server is down, a firewall blocks its port 6443 (RKE2: 9345), or the URL is wrong: {reason}.'
    fix: 'Open these ports, or correct the server''s URL in the configuration (K3S_URL, or server: in config.yaml).'
  zh:
    title: 该节点无法访问服务器
    why: 常见原因：服务器已停止、端口 6443（RKE2 为 9345）被防火墙拦截，或 URL 有误：{reason}。
    fix: 放行这些端口，或修正配置中的服务器 URL（K3S_URL，或 config.yaml 中的 server:）。
  samples:
    - 'failed to get CA certs: Get "https://10.0.0.10:6443/cacerts": dial tcp 10.0.0.10:6443: connect: connection refused'

- id: k3s-waiting
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'Waiting to retrieve agent configuration; server is not ready: {reason...}'
    - 'Waiting to retrieve kube-proxy configuration; server is not ready: {reason...}'
    - 'Waiting for control-plane node {node} startup: {reason...}'
    - 'Waiting for API server to become available'
    - 'Waiting for cloud-controller-manager privileges to become available'
    - 'Waiting for etcd server to become available'
    - 'Waiting for cri connection: {reason...}'
    - 'runtime core not ready'
  en:
    title: k3s or RKE2 waits for another part that is still starting
    why: Normal for a minute or two. If it goes on, that part does not come up.
    fix: Wait. Then look for the first error above these lines.
  zh:
    title: k3s 或 RKE2 正在等待尚未启动完成的组件
    why: 一两分钟以内属于正常；如果持续，说明该组件没有启动成功。
    fix: 稍等片刻，然后查找这些行上方的第一个错误。
  next:
    - node: 'journalctl -u k3s -u k3s-agent -u rke2-server -u rke2-agent -p warning -n 50 --no-pager'
      en: its warnings and errors
      zh: 其警告和错误
  samples:
    - 'Waiting for control-plane node cp-1 startup: nodes "cp-1" not found'

- id: k3s-duplicate-etcd-name
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'etcd cluster join failed: duplicate node name found, please use a unique name for this node'
    - 'duplicate node name found, please use a unique name for this node'
  en:
    title: a server of this name is already a member of etcd
    why: It was reinstalled and its old member is still on record, or two machines have the same name.
    fix: If the old one is gone, delete its node from the cluster, which removes the member; then start this server again.
  zh:
    title: etcd 中已有同名的服务器成员
    why: 该服务器被重装而旧成员仍在记录中，或者两台主机重名。
    fix: 如果旧的已不存在，从集群中删除它的节点（会同时移除成员），然后重新启动该服务器。
  next:
    - run: 'kubectl get nodes'
      en: which servers are on record
      zh: 已记录的服务器
  samples:
    - 'etcd cluster join failed: duplicate node name found, please use a unique name for this node'

- id: k3s-config-mismatch
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'critical configuration value mismatch between servers: {values...}'
    - 'critical configuration mismatched: {values...}'
  en:
    title: 'the servers of the cluster are configured differently: {values}'
    why: Network ranges, DNS domain and the parts that are switched off have to be the same on every server.
    fix: Give this server the same values as the first one and start it again.
  zh:
    title: 集群各服务器的配置不一致：{values}
    why: 网段、DNS 域名以及禁用的组件在每台服务器上都必须相同。
    fix: 将该服务器的配置改为与第一台相同，然后重新启动。
  samples:
    - 'critical configuration value mismatch between servers: ClusterDomain'

- id: k3s-memory-cgroup
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'failed to find memory cgroup, you may need to add'
    - 'Failed to find memory cgroup, you may need to add'
    - 'failed to find memory cgroup (v2)'
  en:
    title: 'k3s does not start: the kernel''s memory cgroup is off'
    why: The default on a Raspberry Pi.
    fix: 'Add `cgroup_memory=1 cgroup_enable=memory` to the single line of /boot/firmware/cmdline.txt (older systems: /boot/cmdline.txt) and reboot.'
  zh:
    title: k3s 无法启动：内核的 memory cgroup 处于关闭状态
    why: 这是 Raspberry Pi 的默认设置。
    fix: 在 /boot/firmware/cmdline.txt（旧系统为 /boot/cmdline.txt）的同一行中加上 `cgroup_memory=1 cgroup_enable=memory`，然后重启。
  next:
    - node: 'cat /proc/cmdline'
      en: the present settings
      zh: 当前设置
  samples:
    - 'failed to find memory cgroup, you may need to add "cgroup_memory=1 cgroup_enable=memory" to your linux cmdline (/boot/cmdline.txt on a Raspberry Pi)'

- id: k3s-slow-sql
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'Slow SQL (started: {start}) (total time: {time})'
    - 'Slow SQL'
    - 'database is locked … kine'
  en:
    title: 'the datastore of k3s is slow: a query took more than a second'
    why: With SQLite or an outer database the disk or that database is overloaded.
    fix: Put the data on an SSD, or move to embedded etcd. Check what else loads the disk.
  zh:
    title: k3s 的数据存储过慢：某个查询超过了一秒
    why: 使用 SQLite 或外部数据库时，磁盘或该数据库过载。
    fix: 将数据放到 SSD 上，或改用嵌入式 etcd；检查磁盘的其他负载。
  next:
    - node: 'cat /proc/pressure/io'
      en: how much time is lost waiting for disks
      zh: 等待磁盘所耗的时间
  samples:
    - 'Slow SQL (started: 2026-11-02 08:09:10.123 +0000 UTC) (total time: 2.412s): SELECT * FROM kine'

- id: k3s-tunnel
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Remotedialer proxy error; reconnecting… to {server}: {reason...}'
    - 'Remotedialer proxy error; reconnecting... {reason...}'
    - 'Failed to connect to proxy. Empty dialer response'
    - 'Remotedialer proxy error" error="{reason...}'
    - 'error in remotedialer server [{code}]: {reason...}'
    - 'Unable to watch for tunnel endpoints: {reason...}'
  en:
    title: the tunnel between this node and its server is interrupted
    why: '`kubectl logs`, exec and webhooks go through it. It reconnects by itself; once after a restart is normal.'
    fix: 'If it recurs, check port 6443 (RKE2: 9345) between node and server, and time-outs of a load balancer in between.'
  zh:
    title: 该节点与服务器之间的隧道中断
    why: '`kubectl logs`、exec 和 Webhook 都经过该隧道；它会自动重连，重启后出现一次属于正常。'
    fix: 如果反复出现，检查节点与服务器之间的 6443 端口（RKE2 为 9345），以及中间负载均衡器的超时设置。
  samples:
    - 'Remotedialer proxy error" error="websocket: close 1006 (abnormal closure): unexpected EOF'

- id: k3s-part-ended
  severity: critical
  role: wrapper
  speakers: any
  fatal: true
  patterns:
    - 'kubelet exited: {reason...}'
    - 'apiserver exited: {reason...}'
    - 'flannel exited: {reason...}'
    - 'scheduler exited: {reason...}'
    - 'controller-manager exited: {reason...}'
    - 'cloud-controller-manager exited: {reason...}'
    - 'containerd exited: {reason...}'
  unless: ['apiserver exited: <nil>']
  en:
    title: 'k3s or RKE2 ended because one of its parts failed: {reason}'
    why: All parts run in one process or depend on each other, so the whole service restarts.
    fix: Correct that reason; the service tries again by itself.
  zh:
    title: k3s 或 RKE2 因其中一个组件失败而退出：{reason}
    why: 各组件运行在同一进程中或相互依赖，因此整个服务会重启。
    fix: 解决该问题，服务会自动重试。
  next:
    - node: 'journalctl -u k3s -u k3s-agent -u rke2-server -u rke2-agent -n 50 --no-pager'
      en: the lines before it
      zh: 此前的日志
  samples:
    - 'flannel exited: failed to register flannel network: operation not supported'

- id: k3s-datastore
  severity: critical
  role: wrapper
  speakers: any
  covers: [connection-refused]
  patterns:
    - 'Failed to test data store connection: {reason...}'
    - 'Failed to get member list from etcd cluster. Will assume this member is already added'
    - 'starting kubernetes: preparing server: {reason...}'
    - 'building kine: {reason...}'
    - 'failed to start managed database: {reason...}'
  en:
    title: 'the server does not start: {reason|it does not reach its datastore}'
    why: k3s and RKE2 first need their datastore (etcd, SQLite or an outer database) and the other servers.
    fix: Check that the datastore runs and that its address and password are right. With embedded etcd, more than half of the servers have to be up.
  zh:
    title: 服务器无法启动：{reason|无法连接数据存储}
    why: k3s 和 RKE2 启动时首先需要数据存储（etcd、SQLite 或外部数据库）以及其他服务器。
    fix: 确认数据存储在运行，且地址和密码正确；使用嵌入式 etcd 时，必须有半数以上的服务器在线。
  next:
    - node: 'journalctl -u k3s -u rke2-server -n 50 --no-pager'
      en: the lines before it
      zh: 此前的日志
  samples:
    - 'starting kubernetes: preparing server: failed to start cluster: dial tcp 10.0.0.30:3306: connect: connection refused'

- id: k3s-config-denied
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Unable to read /etc/rancher/k3s/k3s.yaml, please start server with --write-kubeconfig-mode'
    - 'open /etc/rancher/k3s/k3s.yaml: permission denied'
    - 'open /etc/rancher/rke2/rke2.yaml: permission denied'
  en:
    title: only root may read the kubeconfig of k3s or RKE2
    why: The file gives full rights in the cluster, so it is closed to other users.
    fix: 'Run kubectl with sudo, or copy the file for your user: `sudo install -m 600 -o "$(id -u)" /etc/rancher/k3s/k3s.yaml ~/.kube/k3s.yaml`, and set KUBECONFIG to the copy.'
  zh:
    title: 只有 root 能读取 k3s 或 RKE2 的 kubeconfig
    why: 该文件拥有集群的全部权限，因此不对其他用户开放。
    fix: 用 sudo 运行 kubectl，或为当前用户复制一份：`sudo install -m 600 -o "$(id -u)" /etc/rancher/k3s/k3s.yaml ~/.kube/k3s.yaml`，并将 KUBECONFIG 指向该副本。
  samples:
    - 'WARN[0000] Unable to read /etc/rancher/k3s/k3s.yaml, please start server with --write-kubeconfig-mode or --write-kubeconfig-group to modify kube config permissions'

- id: microk8s-stopped
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'microk8s is not running. Use microk8s inspect for a deeper inspection'
    - 'microk8s is not running, try microk8s start'
    - 'FAIL: Service {unit} is not running'
  en:
    title: MicroK8s is not running on this machine
    why: It was stopped, or its service ends with an error.
    fix: Run `microk8s start`. If it does not stay up, `microk8s inspect` collects the logs and names known faults.
  zh:
    title: 本机的 MicroK8s 没有运行
    why: 它已被停止，或其服务因错误退出。
    fix: 执行 `microk8s start`；如果无法保持运行，`microk8s inspect` 会收集日志并指出已知问题。
  next:
    - node: 'journalctl -u snap.microk8s.daemon-kubelite -n 50 --no-pager'
      en: why it ends
      zh: 退出原因
  samples:
    - 'microk8s is not running. Use microk8s inspect for a deeper inspection.'

- id: environment-dropped-by-sudo
  severity: critical
  role: cause
  speakers: any
  patterns: 'preserving the entire environment is not supported'
  en:
    title: sudo ignores `-E` here, so the command runs without your variables
    why: This is sudo-rs, the default since Ubuntu 25.10. Scripts such as those of MicroK8s then miss their files.
    fix: Return to the former sudo with `update-alternatives --set sudo /usr/bin/sudo.ws`, or name each variable as in `sudo NAME=value COMMAND`.
  zh:
    title: 此处的 sudo 会忽略 `-E`，命令运行时没有你的环境变量
    why: 这是 sudo-rs，Ubuntu 25.10 起的默认版本。MicroK8s 等的脚本因此找不到文件。
    fix: 用 `update-alternatives --set sudo /usr/bin/sudo.ws` 换回原来的 sudo，或逐个写出变量，如 `sudo NAME=value COMMAND`。
  samples:
    - 'sudo: preserving the entire environment is not supported, ''-E'' is ignored'

- id: microk8s-permissions
  severity: warning
  role: cause
  speakers: any
  patterns: 'Insufficient permissions to access MicroK8s'
  en:
    title: this user may not use MicroK8s
    why: Access is for root and the members of the group microk8s.
    fix: Add the user to the group (`sudo usermod -a -G microk8s $USER`) and log in again.
  zh:
    title: 当前用户无权使用 MicroK8s
    why: 只有 root 和 microk8s 组的成员可以访问。
    fix: 将用户加入该组（`sudo usermod -a -G microk8s $USER`），然后重新登录。
  samples:
    - 'Insufficient permissions to access MicroK8s.'

- id: microk8s-forward-drop
  severity: warning
  role: cause
  speakers: any
  patterns: 'IPtables FORWARD policy is DROP. Consider enabling traffic forwarding'
  en:
    title: the machine's firewall drops the traffic of pods
    why: The policy of the chain FORWARD is DROP, mostly set by Docker or ufw. Pods then reach neither other nodes nor the internet.
    fix: Set it to ACCEPT, and make that permanent with iptables-persistent.
  zh:
    title: 本机防火墙丢弃 Pod 的流量
    why: FORWARD 链的默认策略为 DROP，多由 Docker 或 ufw 设置；Pod 因此无法访问其他节点和互联网。
    fix: 将策略设为 ACCEPT，并用 iptables-persistent 使其永久生效。
  next:
    - node: 'sudo iptables -P FORWARD ACCEPT'
      en: lets the traffic through
      zh: 放行流量
  samples:
    - 'WARNING:  IPtables FORWARD policy is DROP. Consider enabling traffic forwarding with: sudo iptables -P FORWARD ACCEPT'

- id: microk8s-join-failed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Connection failed. Invalid token'
    - 'Connection failed. The hostname ({host}) of the joining node does not resolve to the IP'
  en:
    title: 'the node cannot join the MicroK8s cluster: {host|the token} is not accepted'
    why: A join token works once and for a short time, and the first node has to be able to resolve the new one's host name.
    fix: Run `microk8s add-node` again for a new token, and enter the host names in /etc/hosts of both machines.
  zh:
    title: 节点无法加入 MicroK8s 集群：{host|令牌}未被接受
    why: 加入令牌只能使用一次且有效期很短，并且首个节点必须能解析新节点的主机名。
    fix: 重新执行 `microk8s add-node` 获取新令牌，并在两台主机的 /etc/hosts 中写入主机名。
  samples:
    - 'Connection failed. Invalid token (500).'

- id: kind-cluster-exists
  severity: warning
  role: cause
  speakers: any
  patterns: 'node(s) already exist for a cluster with the name "{cluster}"'
  en:
    title: there is already a kind cluster named {cluster}
    why: An earlier one was never deleted, perhaps after a failed attempt.
    fix: Use it, choose another name with `--name`, or delete the old one with `kind delete cluster`, if nobody needs it.
  zh:
    title: 已存在名为 {cluster} 的 kind 集群
    why: 先前的集群没有删除，可能是上次创建失败后遗留的。
    fix: 直接使用它，用 `--name` 另取名称，或在不再需要时用 `kind delete cluster` 删除旧集群。
  samples:
    - 'ERROR: failed to create cluster: node(s) already exist for a cluster with the name "kind"'

- id: kind-create-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to create cluster: failed to init node with kubeadm'
    - 'ERROR: failed to create cluster: {reason...}'
    - 'could not find a log line that matches "Reached target'
  en:
    title: 'kind could not create the cluster: {reason|its node does not come up}'
    why: Mostly Docker has too little memory or too few inotify watches, or the host's cgroups do not fit the node image.
    fix: Raise fs.inotify.max_user_watches and max_user_instances, give Docker more memory, and use the latest release of kind. `--retain` keeps the node for a look at its log.
  zh:
    title: kind 无法创建集群：{reason|节点没有启动成功}
    why: 多半是 Docker 内存不足、inotify 配额过小，或宿主机的 cgroup 与节点镜像不匹配。
    fix: 调高 fs.inotify.max_user_watches 和 max_user_instances，为 Docker 分配更多内存，并使用最新版 kind；`--retain` 可保留节点以便查看日志。
  samples:
    - 'ERROR: failed to create cluster: could not find a log line that matches "Reached target .*Multi-User System.*|detected cgroup v1"'

- id: kind-image-missing
  severity: warning
  role: cause
  speakers: any
  patterns: 'image: "{image}" not present locally'
  en:
    title: the image {image} is not on this machine, so kind cannot load it
    why: '`kind load docker-image` copies from the local Docker only.'
    fix: Build or pull {image} with Docker first.
  zh:
    title: 本机没有镜像 {image}，kind 无法加载
    why: '`kind load docker-image` 只能从本机 Docker 复制。'
    fix: 先用 Docker 构建或拉取 {image}。
  samples:
    - 'ERROR: image: "shop/web:1.4" not present locally'

- id: kind-cluster-missing
  severity: warning
  role: cause
  speakers: any
  patterns: 'no nodes found for cluster "{cluster}"'
  en:
    title: there is no kind cluster named {cluster} on this machine
    why: It was deleted, or has another name.
    fix: See `kind get clusters`, and name the right one with `--name`.
  zh:
    title: 本机没有名为 {cluster} 的 kind 集群
    why: 集群已被删除，或使用了其他名称。
    fix: 用 `kind get clusters` 查看，并通过 `--name` 指定正确的名称。
  samples:
    - 'ERROR: no nodes found for cluster "kind"'

- id: k3d-node-not-up
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Failed Cluster Start: … Node {node} failed to get ready'
    - 'Failed waiting for log message … from node ''{node}'''
    - 'node ''{node}'' failed to get ready: Node'
  en:
    title: 'k3d could not create the cluster: {node} does not come up'
    why: The reason is in the log of that container, often too few inotify instances or a missing kernel module. An old k3d also fails with a newer Docker although the node is fine.
    fix: Update k3d. If it still fails, repeat with `--no-rollback`, which keeps the containers, and read the log of this one with `docker logs`.
  zh:
    title: k3d 无法创建集群：{node} 没有启动成功
    why: 原因在该容器的日志中，多为 inotify 实例配额过小或缺少内核模块。旧版 k3d 与新版 Docker 搭配时，即使节点正常也会报错。
    fix: 升级 k3d。如仍失败，加上 `--no-rollback` 重新执行以保留容器，再用 `docker logs` 查看该容器的日志。
  samples:
    - 'ERRO[0040] Failed Cluster Start: Failed to start server k3d-shop-server-0: Node k3d-shop-server-0 failed to get ready: error waiting for log line `k3s is up and running` from node ''k3d-shop-server-0'': stopped returning log lines'

- id: k3d-create-failed
  severity: critical
  role: outcome
  speakers: any
  superseded_by: k3d-node-not-up
  patterns:
    - 'Failed to create cluster >>> Rolling Back'
    - 'Cluster creation FAILED, '
  en:
    title: k3d could not create the cluster
    why: This is only its last word. The reason stands in the lines with ERRO above it.
    fix: Read those lines. If they name no reason, repeat with `--no-rollback`, which keeps the containers, and read their logs with `docker logs`.
  zh:
    title: k3d 无法创建集群
    why: 这只是最后的结论，原因在它上方标有 ERRO 的几行中。
    fix: 查看那几行。如果没有写明原因，加上 `--no-rollback` 重新执行以保留容器，再用 `docker logs` 查看其日志。
  samples:
    - 'ERRO[0026] Failed to create cluster >>> Rolling Back'

- id: minikube-docker
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Exiting due to PROVIDER_DOCKER_NOT_RUNNING'
    - 'Exiting due to PROVIDER_DOCKER_{reason}:'
    - 'Exiting due to DRV_NOT_HEALTHY'
    - 'Exiting due to DRV_NOT_DETECTED'
    - 'Exiting due to DRV_DOCKER_NOT_RUNNING'
    - 'Unable to pick a default driver'
  en:
    title: 'minikube finds nothing to run on: Docker or the virtual machine driver does not work'
    why: Docker is not started, or this user may not use it.
    fix: Start Docker and test it with `docker ps`, or name another driver with `--driver`.
  zh:
    title: minikube 找不到可用的运行环境：Docker 或虚拟机驱动不可用
    why: Docker 没有启动，或当前用户无权使用。
    fix: 启动 Docker 并用 `docker ps` 测试，或用 `--driver` 指定其他驱动。
  samples:
    - 'Exiting due to PROVIDER_DOCKER_NOT_RUNNING: "docker version --format <no value>-<no value>:<no value>" exit status 1'

- id: minikube-root
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Exiting due to DRV_AS_ROOT'
    - 'driver should not be used with root privileges'
  en:
    title: minikube refuses to use Docker as root
    why: The docker driver is meant for ordinary users.
    fix: Run it as an ordinary user who is in the group docker. On a test machine `--force` overrides it.
  zh:
    title: minikube 拒绝以 root 身份使用 Docker
    why: docker 驱动供普通用户使用。
    fix: 以属于 docker 组的普通用户运行；在测试机上可用 `--force` 强制执行。
  samples:
    - 'Exiting due to DRV_AS_ROOT: The "docker" driver should not be used with root privileges.'

- id: minikube-resources
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Exiting due to RSRC_INSUFFICIENT_CORES: {reason...}'
    - 'Exiting due to RSRC_{what}: {reason...}'
    - 'Exiting due to RSRC_INSUFFICIENT_CONTAINER_MEMORY: {reason...}'
  en:
    title: the machine, or Docker on it, has too few resources for minikube
    why: 'minikube says: {reason}.'
    fix: Give Docker Desktop or the virtual machine at least 2 CPUs, 2 GB of memory and free disk space.
  zh:
    title: 主机或其上的 Docker 资源不足，无法运行 minikube
    why: minikube 的说明：{reason}。
    fix: 为 Docker Desktop 或虚拟机分配至少 2 个 CPU、2 GB 内存，并留出磁盘空间。
  samples:
    - 'Exiting due to RSRC_INSUFFICIENT_CORES: Docker has less than 2 CPUs available, but Kubernetes requires at least 2 to be available'

- id: minikube-start-failed
  severity: critical
  role: wrapper
  speakers: any
  covers: [time-limit-passed]
  patterns:
    - 'Exiting due to GUEST_START: {reason...}'
    - 'Exiting due to GUEST_PROVISION: {reason...}'
    - 'Exiting due to K8S_APISERVER_MISSING: {reason...}'
    - 'Exiting due to GUEST_{what}: {reason...}'
    - 'Exiting due to K8S_{what}: {reason...}'
    - 'apiserver healthz never reported healthy'
    - 'StartHost failed, but will try again: {reason...}'
    - '"minikube start" may fix it: {reason...}'
    - 'Error restarting cluster: {reason...}'
    - 'Error starting cluster: {reason...}'
    - 'Error starting host: {reason...}'
    - 'kubelet checks failed: {reason...}'
    - 'Unable to start VM: {reason...}'
  en:
    title: minikube did not get its cluster running
    why: 'It says: {reason|the API server does not answer}. Often the remains of an older version, or too little memory.'
    fix: Read `minikube logs`. If nothing in this cluster is needed, `minikube delete` and a new start is the quickest way.
  zh:
    title: minikube 未能启动集群
    why: 它的说明：{reason|API 服务器没有应答}。多半是旧版本的残留，或内存不足。
    fix: 查看 `minikube logs`；如果该集群中没有需要保留的内容，`minikube delete` 后重新启动最快。
  samples:
    - 'Exiting due to GUEST_START: failed to start node: wait 6m0s for node: wait for healthy API server: apiserver healthz never reported healthy: context deadline exceeded'

- id: minikube-no-virtualisation
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'VT-x is not available'
    - 'VT-x is disabled in the BIOS'
    - 'AMD-V is disabled in the BIOS'
    - 'This computer doesn''t have VT-X/AMD-v enabled'
    - 'Exiting due to HOST_VIRT_UNAVAILABLE'
  en:
    title: this computer offers no hardware virtualization for the virtual machine
    why: VT-x or AMD-V is off in the BIOS, Hyper-V has taken it, or this computer is a virtual machine itself.
    fix: 'Turn it on in the BIOS, or do without: `minikube start --driver=docker`.'
  zh:
    title: 本机没有为虚拟机提供硬件虚拟化
    why: BIOS 中关闭了 VT-x 或 AMD-V、Hyper-V 占用了它，或本机自身就是虚拟机。
    fix: 在 BIOS 中启用，或改用不需要它的方式：`minikube start --driver=docker`。
  samples:
    - 'VBoxManage: error: VT-x is not available (VERR_VMX_NO_VMX)'
    - 'StartHost failed, but will try again: creating host: create: precreate: This computer doesn''t have VT-X/AMD-v enabled. Enabling it in the BIOS is mandatory'

- id: minikube-kubeconfig
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused, file-not-permitted]
  patterns: 'Exiting due to {code}: … Failed kubeconfig update: {reason...}'
  en:
    title: minikube cannot read or write the kubeconfig
    why: 'It says: {reason}. Mostly KUBECONFIG names a directory or a file of another tool, or the file belongs to root after a start with sudo.'
    fix: Unset KUBECONFIG or let it name a file of yours, take over ~/.kube with `chown`, and start again.
  zh:
    title: minikube 无法读写 kubeconfig
    why: 它的说明：{reason}。多半是 KUBECONFIG 指向了目录或其他工具的文件，或者用 sudo 启动后该文件属于 root。
    fix: 取消 KUBECONFIG，或让它指向自己的文件；用 `chown` 取回 ~/.kube 的所有权，然后重新启动。
  samples:
    - 'Exiting due to HOST_KUBECONFIG_PERMISSION: Failed kubeconfig update: writing kubeconfig: Error writing file /home/dev/.kube/config: open /home/dev/.kube/config: permission denied'
    - 'Exiting due to GUEST_START: failed to start node: Failed kubeconfig update: read kubeconfig from "/home/dev/.kube": read /home/dev/.kube: is a directory'

- id: minikube-no-registry
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'is having trouble accessing {address}'
  en:
    title: minikube's machine does not reach {address}, so images may not be pulled
    why: The network needs a proxy, or blocks the registry.
    fix: Set HTTP_PROXY, HTTPS_PROXY and NO_PROXY before `minikube start`, or use `--image-mirror-country`.
  zh:
    title: minikube 的机器无法访问 {address}，可能拉取不到镜像
    why: 网络需要代理，或屏蔽了该镜像仓库。
    fix: 在 `minikube start` 之前设置 HTTP_PROXY、HTTPS_PROXY 和 NO_PROXY，或使用 `--image-mirror-country`。
  samples:
    - '! This container is having trouble accessing https://registry.k8s.io'

- id: minikube-exit
  severity: warning
  role: wrapper
  speakers: any
  patterns: 'Exiting due to {code}: {reason...}'
  en:
    title: 'minikube stopped: {reason}'
    why: Its code for this is {code}.
    fix: Correct what the message names; `minikube logs` tells more.
  zh:
    title: minikube 已停止：{reason}
    why: 对应的错误代码为 {code}。
    fix: 解决消息所指的问题；`minikube logs` 可提供更多信息。
  samples:
    - 'Exiting due to SVC_UNREACHABLE: service not available: no running pod for service web found'

- id: minikube-profile-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Profile "{profile}" not found. Run "minikube profile list" to view all profiles'
    - 'The control-plane node {profile} host is not running: state=Stopped'
    - 'The control plane node must be running for this command'
  en:
    title: the minikube cluster does not run or does not exist
    why: It was stopped, deleted, or has another profile name.
    fix: Start it with `minikube start`; `minikube profile list` shows all.
  zh:
    title: minikube 集群没有运行或不存在
    why: 它已被停止、删除，或使用了其他配置名称。
    fix: 用 `minikube start` 启动；`minikube profile list` 可列出全部。
  samples:
    - 'Profile "minikube" not found. Run "minikube profile list" to view all profiles.'

- id: talos-not-bootstrapped
  severity: critical
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'etcd is waiting to join the cluster'
    - 'failed to build initial etcd cluster: {reason...}'
    - 'service "etcd" not in expected state "Running": current state [Preparing]'
  en:
    title: 'etcd waits: this Talos cluster is not bootstrapped yet, or its other members are not reachable'
    why: A control plane node joins existing members; it never creates the first one by itself.
    fix: 'For a new cluster run `talosctl bootstrap` once, on one node. For an existing one never do that: open 2379 and 2380/TCP between the nodes.'
  zh:
    title: etcd 在等待：该 Talos 集群尚未引导，或无法访问其他成员
    why: 控制平面节点只会加入已有的成员，不会自行创建第一个成员。
    fix: 新集群：在其中一个节点上执行一次 `talosctl bootstrap`。已有的集群切勿执行，应放行节点之间的 2379 和 2380/TCP。
  next:
    - run: talosctl get members
      en: which nodes it knows
      zh: 它已发现的节点
  samples:
    - '[talos] etcd is waiting to join the cluster, if this node is the first node in the cluster, please run `talosctl bootstrap` against one of the following IPs:'

- id: talos-not-configured
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'method Bootstrap not implemented'
    - 'method Kubeconfig not implemented'
    - 'API is not implemented in maintenance mode'
    - 'executing bootstrap: … certificate signed by unknown authority'
  en:
    title: the Talos node is still in maintenance mode, without a machine configuration
    why: Until it has one, it answers few calls and shows a certificate of its own. If it does have one, talosconfig belongs to another cluster.
    fix: Apply the configuration with `talosctl apply-config --insecure`, which installs Talos on the disk named there. After the reboot, bootstrap one control plane node, once per cluster.
  zh:
    title: Talos 节点仍处于维护模式，尚未应用机器配置
    why: 在此之前它只支持少数调用，并使用自签名证书。如果已应用配置，则 talosconfig 属于另一个集群。
    fix: 用 `talosctl apply-config --insecure` 应用配置，这会把 Talos 安装到其中指定的磁盘。重启后，每个集群只在一个控制平面节点上执行一次 bootstrap。
  samples:
    - 'rpc error: code = Unimplemented desc = method Bootstrap not implemented'

- id: talosctl-no-node
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'error constructing client: failed to determine endpoints'
    - 'nodes are not set for the command: please use `--nodes` flag'
  en:
    title: talosctl does not know which machine to ask
    why: Its configuration names no endpoint or no node, or it reads another file.
    fix: Add `--endpoints` and `--nodes` with the address, or store them with `talosctl config endpoint` and `talosctl config node`. Point TALOSCONFIG to the file of this cluster.
  zh:
    title: talosctl 不知道要访问哪台主机
    why: 其配置中没有端点或节点，或者读取了另一个文件。
    fix: 用 `--endpoints` 和 `--nodes` 指定地址，或用 `talosctl config endpoint` 和 `talosctl config node` 保存。将 TALOSCONFIG 指向该集群的配置文件。
  next:
    - run: talosctl config info
      en: what is configured
      zh: 当前配置
  samples:
    - 'error constructing client: failed to determine endpoints'

- id: talos-api-silent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'dial tcp 127.0.0.1:7445: connect: connection refused'
    - 'dial tcp [::1]:7445: connect: connection refused'
  en:
    title: the program looks for the API server at localhost:7445 (Talos's KubePrism), where nothing listens
    why: KubePrism can be off in the machine configuration, and only programs in the node's own network reach it. Right after a start this is normal.
    fix: Enable KubePrism in the machine configuration, or give the program (often Cilium) another address of the API server.
  zh:
    title: 程序在 localhost:7445（Talos 的 KubePrism）查找 API 服务器，但该端口没有监听
    why: KubePrism 可能在机器配置中被关闭，且只有使用节点网络的程序才能访问它。节点刚启动时出现该消息属于正常。
    fix: 在机器配置中启用 KubePrism，或为该程序（多为 Cilium）指定 API 服务器的其他地址。
  next:
    - run: talosctl get kubeprismstatuses
      en: whether it runs
      zh: 它是否在运行
  samples:
    - 'Get "https://127.0.0.1:7445/api?timeout=32s": dial tcp 127.0.0.1:7445: connect: connection refused'

- id: talos-no-disk
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no disks matched the expression: {expression...}'
    - 'no disks matched selector for volume'
    - 'no disks matched for volume'
    - 'no disk matched the selector'
  en:
    title: Talos finds no disk that fits its configuration
    why: The selector names a size, type or path that no disk of this machine has, or the disk is full or already in use.
    fix: Compare the selector with `talosctl get disks`.
  zh:
    title: Talos 找不到符合配置的磁盘
    why: 选择器指定的大小、类型或路径与本机磁盘不符，或磁盘已满或已被占用。
    fix: 将选择器与 `talosctl get disks` 的输出对照。
  samples:
    - 'no disks matched the expression: disk.size > 100u * GB'

- id: talos-etcd-has-data
  severity: warning
  role: cause
  speakers: any
  patterns: 'etcd data directory is not empty'
  en:
    title: this cluster was bootstrapped before
    why: '`talosctl bootstrap` works once, on one node. This node already has etcd data.'
    fix: Nothing to do if the cluster runs. To begin anew, reset the node first.
  zh:
    title: 该集群此前已执行过引导
    why: '`talosctl bootstrap` 只能在一个节点上执行一次；该节点已有 etcd 数据。'
    fix: 如果集群正常运行，无需处理；要重新开始，先重置节点。
  samples:
    - 'rpc error: code = AlreadyExists desc = etcd data directory is not empty'

- id: talos-etcd-member-down
  severity: critical
  role: cause
  speakers: any
  patterns: 'etcd member {member} is not started, all members must be running to perform an upgrade'
  en:
    title: Talos upgrades no control plane node while an etcd member is down
    why: Otherwise etcd could lose its majority.
    fix: Bring the member {member} back, or remove it if its machine is gone for good.
  zh:
    title: 有 etcd 成员未运行时，Talos 不升级控制平面节点
    why: 否则 etcd 可能失去多数成员。
    fix: 恢复成员 {member}；如果对应机器已永久移除，将其从 etcd 中删除。
  samples:
    - 'etcd member 9c1d2e is not started, all members must be running to perform an upgrade'

- id: talos-service-restarts
  severity: critical
  role: wrapper
  speakers: any
  matches_info: true
  patterns: 'Error running {runner}({unit}), going to restart forever: {reason...}'
  en:
    title: the Talos service {unit} ends again and again
    why: 'It says: {reason}.'
    fix: Correct what the message names. If the system itself is damaged, such as /var, reboot the node.
  zh:
    title: Talos 服务 {unit} 反复退出
    why: '它的说明：{reason}。'
    fix: 解决消息所指的问题。如果是系统本身损坏（例如 /var），请重启节点。
  next:
    - run: talosctl logs {unit}
      en: its last words
      zh: 其最后的输出
  samples:
    - 'Error running Containerd(kubelet), going to restart forever: task "kubelet" failed: exit code 1'

- id: k0s-token
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to decode join token: {reason...}'
    - 'failed to load join token: {reason...}'
    - 'failed to join existing etcd cluster: {reason...}'
  en:
    title: 'this node cannot join the k0s cluster: {reason}'
    why: Usually the token file is incomplete or too old, or port 9443 of the controller is unreachable.
    fix: Create a new token on a controller with `k0s token create` and copy it whole, without line breaks.
  zh:
    title: 该节点无法加入 k0s 集群：{reason}
    why: 常见原因：令牌文件不完整或已过期，或者无法访问控制器的 9443 端口。
    fix: 在控制器上用 `k0s token create` 生成新令牌并完整复制，不要带换行。
  samples:
    - 'failed to decode join token: illegal base64 data at input byte 4'

# OpenShift.

- id: openshift-scc
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to validate against any security context constraint'
    - 'security context constraint: [provider'
  en:
    title: 'OpenShift forbids the pod: no security context constraint (SCC) allows its settings'
    why: Typical are a fixed user ID, root, hostPath or privileged. The message lists what each SCC objects to.
    fix: Change the fields that it names. Leave runAsUser and fsGroup out of the manifest, so that OpenShift chooses them. If the program truly needs more, have an administrator allow a fitting SCC for its service account.
  zh:
    title: OpenShift 拒绝该 Pod：没有安全上下文约束（SCC）允许它的设置
    why: 常见的是固定的用户 ID、root、hostPath 或特权模式；消息列出了每个 SCC 的拒绝原因。
    fix: 修改消息所列的字段；不要在清单中写 runAsUser 和 fsGroup，由 OpenShift 自动分配。如果程序确有需要，请管理员为其服务账号授予合适的 SCC。
  next:
    - run: 'kubectl get scc'
      en: which constraints there are
      zh: 现有的约束
  samples:
    - 'pods "web-" is forbidden: unable to validate against any security context constraint: [provider "anyuid": Forbidden: not usable by user or serviceaccount, spec.containers[0].securityContext.runAsUser: Invalid value: 0: must be in the ranges: [1000680000, 1000689999]]'

- id: openshift-route-canonical
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: openshift-operator-degraded
  patterns:
    - 'route is not available at canonical host {host}'
    - 'Route is not available at canonical host {host}'
    - 'OAuthServerRouteEndpointAccessibleController{state}: Get "https://{host}/healthz": {reason...}'
    - 'OAuthServerRouteEndpointAccessibleController{state}: "https://{host}/healthz" returned "{reason...}'
  en:
    title: OpenShift's login page {host} cannot be reached
    why: Nobody can log in with a password. Usually the wildcard name *.apps is not in DNS, the load balancer does not lead to the routers, or the router pods are not running.
    fix: Check that the name resolves to the ingress address, then the pods in openshift-ingress. The installer's kubeconfig works without the login page.
  zh:
    title: 无法访问 OpenShift 的登录页面 {host}
    why: 所有人都无法用密码登录。通常是 DNS 中没有通配域名 *.apps、负载均衡器没有指向路由器，或路由器 Pod 没有运行。
    fix: 确认该名称解析到 Ingress 地址，再检查 openshift-ingress 中的 Pod。安装程序生成的 kubeconfig 不依赖登录页面。
  next:
    - run: 'kubectl get pods -n openshift-ingress -o wide'
      en: whether the routers run
      zh: 路由器是否在运行
  samples:
    - 'RouteStatusDegraded: route is not available at canonical host oauth-openshift.apps.shop.example.com: []'

- id: openshift-etcd-members
  severity: critical
  role: state
  speakers: any
  superseded_by: [openshift-operator-degraded, etcd-quorum-lost]
  patterns:
    - 'EtcdMembersDegraded: {reason...}'
    - 'EtcdEndpointsDegraded: {reason...}'
    - 'members are available, {members...} is unhealthy'
  en:
    title: an etcd member of OpenShift is unhealthy
    why: '{reason|A control-plane machine is down, or etcd on it does not run}. While two of three are left, the cluster works, but no further one may fail.'
    fix: Look at that control-plane machine and at its etcd pod in openshift-etcd.
  zh:
    title: OpenShift 的某个 etcd 成员不健康
    why: '{reason|某台控制平面主机已停止，或其上的 etcd 没有运行}。三个成员中仍有两个时集群可以工作，但不能再失去任何一个。'
    fix: 检查对应的控制平面主机及其在 openshift-etcd 中的 etcd Pod。
  next:
    - run: 'kubectl get pods -n openshift-etcd -o wide'
      en: which member fails
      zh: 哪个成员有故障
  samples:
    - 'EtcdMembersDegraded: 2 of 3 members are available, cp-1 is unhealthy'

- id: openshift-nodes-not-ready
  severity: critical
  role: state
  speakers: any
  superseded_by: [openshift-operator-degraded, node-not-ready]
  patterns:
    - 'NodeControllerDegraded: The master nodes not ready: node "{node}" not ready since {reason...}'
    - 'NodeControllerDegraded: The master nodes not ready: {reason...}'
  en:
    title: a control-plane node of OpenShift is not ready
    why: The operators report the node, not a fault of their own.
    fix: 'Find out why its kubelet does not report: machine off, kubelet stopped, disk full, or certificates waiting for approval.'
  zh:
    title: OpenShift 的某个控制平面节点未就绪
    why: 这些 Operator 报告的是节点的问题，而不是自身的故障。
    fix: 查明其 kubelet 未上报的原因：主机关机、kubelet 停止、磁盘写满，或证书等待批准。
  next:
    - run: 'kubectl get nodes'
      en: which one is not ready
      zh: 哪个节点未就绪
    - run: 'kubectl get csr'
      en: whether certificates wait for approval
      zh: 是否有证书等待批准
  samples:
    - 'NodeControllerDegraded: The master nodes not ready: node "cp-1" not ready since 2026-11-02 08:00:00 +0000 UTC because NodeStatusUnknown (Kubelet stopped posting node status.)'

- id: openshift-static-pod
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: openshift-operator-degraded
  patterns:
    - 'StaticPodsDegraded: {reason...}'
    - 'NodeInstallerDegraded: {reason...}'
    - 'GuardControllerDegraded: {reason...}'
    - 'MissingStaticPodControllerDegraded: {reason...}'
  en:
    title: a control-plane pod of OpenShift does not run as it should
    why: 'The operator says: {reason}.'
    fix: Look at that pod and at the log of its container that fails.
  zh:
    title: OpenShift 的某个控制平面 Pod 运行异常
    why: Operator 的说明：{reason}。
    fix: 检查该 Pod 及其失败容器的日志。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: which control-plane pod fails
      zh: 哪个控制平面 Pod 有故障
  samples:
    - 'StaticPodsDegraded: pod/kube-apiserver-cp-1 container "kube-apiserver" is waiting: CrashLoopBackOff: back-off 5m0s restarting failed container=kube-apiserver'

- id: openshift-machine-config
  severity: critical
  role: cause
  speakers: any
  superseded_by: openshift-node-config-degraded
  patterns:
    - 'unexpected on-disk state validating against {config}: content mismatch for file "{file}"'
    - 'content mismatch for file "{file}"'
    - 'unexpected on-disk state validating against {config}'
    - 'Unexpected on-disk state'
    - 'content mismatch for file: "{file}"'
  unless: osImageURL
  en:
    title: a file on the node was changed by hand, so OpenShift stops updating it
    why: The machine config daemon compares {file|the files} with the rendered configuration and finds a difference.
    fix: Restore the file to what the MachineConfig says. To keep the change, put it into a MachineConfig.
  zh:
    title: 节点上的文件被手动修改，OpenShift 因此停止更新该节点
    why: 机器配置守护进程将 {file|文件}与渲染后的配置比较，发现了差异。
    fix: 将文件恢复为 MachineConfig 中的内容；如需保留修改，把它写入 MachineConfig。
  next:
    - run: 'kubectl get machineconfigpools'
      en: which pool is degraded
      zh: 哪个池处于降级状态
  samples:
    - 'unexpected on-disk state validating against rendered-worker-0f7a3f0e: content mismatch for file "/etc/chrony.conf"'

- id: openshift-rendered-config-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'machineconfig.machineconfiguration.openshift.io "{config}" not found'
    - 'machineconfigs.machineconfiguration.openshift.io "{config}" not found'
  en:
    title: a node of OpenShift refers to the configuration {config}, which does not exist
    why: The name is in the node's annotations. The configuration was deleted, or only the installer had it. The node's pool is not updated until this is solved.
    fix: In the annotations machineconfiguration.openshift.io/currentConfig and desiredConfig of the node, write the configuration that its pool names.
  zh:
    title: OpenShift 节点引用了不存在的配置 {config}
    why: 该名称写在节点的注解中。配置已被删除，或只存在于安装过程中。解决之前，该节点所在的池不会更新。
    fix: 在节点的注解 machineconfiguration.openshift.io/currentConfig 和 desiredConfig 中，改为其所在池的配置名称。
  next:
    - run: 'kubectl get machineconfigpools'
      en: the configuration of each pool
      zh: 各个池的配置
  samples:
    - 'Node cp-1 is reporting: "machineconfig.machineconfiguration.openshift.io \"rendered-master-3f6b\" not found"'

- id: openshift-pool-degraded
  severity: critical
  role: state
  speakers: any
  covers: [time-limit-passed]
  superseded_by: [openshift-operator-degraded, openshift-node-config-degraded]
  patterns:
    - 'MachineConfigPool {pool} is not ready, retrying. Status: {reason...}'
    - 'error MachineConfigPool {pool} is not ready'
    - 'required MachineConfigPool {pool} is paused'
    - 'error pool {pool} is not ready'
  en:
    title: OpenShift cannot finish configuring the nodes of the pool {pool}
    why: One node of it is degraded, cannot be drained, or the pool is paused.
    fix: 'Look at the pool: its conditions name the node and the reason.'
  zh:
    title: OpenShift 无法完成 {pool} 池中节点的配置
    why: 其中有节点处于降级状态、无法排空，或该池已暂停。
    fix: 查看该池，其状况会指出节点和原因。
  next:
    - run: 'kubectl describe machineconfigpool {pool}'
      en: the node and the reason
      zh: 节点和原因
  samples:
    - 'Failed to resync 4.14.8 because: error during syncRequiredMachineConfigPools: [context deadline exceeded, error MachineConfigPool master is not ready, retrying. Status: (pool degraded: true total: 3, ready 2, updated: 2, unavailable: 1)]'

- id: openshift-registry-storage
  severity: warning
  role: cause
  speakers: any
  superseded_by: openshift-operator-degraded
  patterns:
    - 'unable to sync storage configuration: exactly one storage type should be configured'
    - 'The registry is removed … storage'
    - 'storage backend not configured'
  en:
    title: the built-in image registry of OpenShift has no storage
    why: On bare metal and vSphere nothing is set by default, so the registry stays off.
    fix: If you need it, name a claim or bucket under spec.storage of configs.imageregistry.operator.openshift.io/cluster and set managementState to Managed.
  zh:
    title: OpenShift 内置镜像仓库没有配置存储
    why: 在裸机和 vSphere 上默认不配置存储，镜像仓库因此处于关闭状态。
    fix: 如需使用，在 configs.imageregistry.operator.openshift.io/cluster 的 spec.storage 中指定 PVC 或存储桶，并将 managementState 设为 Managed。
  next:
    - run: 'kubectl get configs.imageregistry.operator.openshift.io cluster -o yaml'
      en: its present settings
      zh: 当前设置
  samples:
    - 'Unable to apply resources: unable to sync storage configuration: exactly one storage type should be configured at the same time, got 0: []'

- id: openshift-ingress-canary
  severity: warning
  role: state
  speakers: any
  superseded_by: openshift-operator-degraded
  patterns:
    - 'Canary route checks for the default ingress controller are failing'
    - 'CanaryChecksRepetitiveFailures'
    - 'Canary route is not admitted by the default ingress controller'
  en:
    title: OpenShift's routers cannot be reached from inside the cluster through their own address
    why: 'A test request to canary-openshift-ingress-canary fails: DNS for *.apps, the load balancer, or a firewall between nodes and load balancer.'
    fix: Resolve and request that name from a node, and correct whatever does not answer.
  zh:
    title: 从集群内部无法通过自身地址访问 OpenShift 的路由器
    why: 对 canary-openshift-ingress-canary 的测试请求失败：*.apps 的 DNS、负载均衡器，或节点与负载均衡器之间的防火墙有问题。
    fix: 在节点上解析并请求该名称，修复没有应答的环节。
  next:
    - run: 'kubectl get pods -n openshift-ingress -o wide'
      en: whether the routers run
      zh: 路由器是否在运行
  samples:
    - 'The "default" ingress controller reports Degraded=True: DegradedConditions: One or more other status conditions indicate a degraded state: CanaryChecksSucceeding=False (CanaryChecksRepetitiveFailures: Canary route checks for the default ingress controller are failing)'

- id: openshift-admin-ack
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'remove several APIs which require admin consideration'
    - 'requires an administrator acknowledgement'
    - 'removes several APIs which require admin consideration'
  en:
    title: 'the upgrade of OpenShift waits for your consent: the next release removes old API versions'
    why: Programs that still use them would fail afterwards.
    fix: See who uses them, update those programs, and then give the acknowledgement in the ConfigMap admin-acks as the message says.
  zh:
    title: OpenShift 升级等待管理员确认：下一版本会移除旧的 API 版本
    why: 仍在使用它们的程序在升级后会失败。
    fix: 查明使用者并更新这些程序，然后按消息的说明在 ConfigMap admin-acks 中确认。
  next:
    - run: 'kubectl get apirequestcounts'
      en: which old APIs are in use
      zh: 仍在使用的旧 API
  samples:
    - 'Kubernetes 1.25 and therefore OpenShift 4.12 remove several APIs which require admin consideration. Please see the knowledge article for details and instructions.'

- id: openshift-operator-unavailable
  severity: critical
  role: state
  speakers: any
  superseded_by: openshift-operator-degraded
  patterns:
    - 'Cluster operator {operator} is not available'
    - 'Cluster operator {operator} is degraded'
    - 'Cluster operator {operator} has not yet successfully rolled out'
    - 'the cluster operator {operator} has not yet successfully rolled out'
    - 'the cluster operator {operator} is not available'
    - 'Cluster operator {operator} is still updating'
  en:
    title: 'the OpenShift operator {operator} is unhealthy and holds up the installation or update'
    why: It continues only when each operator has finished its part.
    fix: Look at its conditions; the message there names the reason.
  zh:
    title: OpenShift 的 Operator {operator} 状态异常，阻碍了安装或更新
    why: 只有每个 Operator 都完成自己的部分，才会继续。
    fix: 查看它的状况，其中的消息会说明原因。
  next:
    - run: 'kubectl describe clusteroperator {operator}'
      en: its conditions and their reasons
      zh: 其状况和原因
  samples:
    - 'Cluster operator authentication is not available'

- id: openshift-operator-reports
  severity: critical
  role: wrapper
  speakers: any
  fallback: true
  superseded_by: openshift-operator-degraded
  patterns:
    - 'Cluster operator {operator} Degraded is True with {reason...}'
    - 'Cluster operator {operator} Available is False with {reason...}'
  en:
    title: 'the OpenShift operator {operator} is unhealthy'
    why: Installation and updates wait until every operator is available.
    fix: Remedy what the message names, then look at the pods of that operator.
  zh:
    title: OpenShift 的 Operator {operator} 状态异常
    why: 只有所有 Operator 都可用，安装和更新才会完成。
    fix: 解决消息所指的问题，再查看该 Operator 的 Pod。
  next:
    - run: 'kubectl describe clusteroperator {operator}'
      en: its conditions and their reasons
      zh: 其状况和原因
  samples:
    - 'Cluster operator network Degraded is True with RolloutHung: DaemonSet "openshift-sdn/sdn" rollout is not making progress'

- id: openshift-bootstrap-failed
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [openshift-ingress-degraded, openshift-operator-reports, openshift-static-pod, openshift-etcd-members]
  patterns:
    - 'Bootstrap failed to complete:'
    - 'failed to wait for bootstrapping to complete'
  en:
    title: 'the new OpenShift cluster did not come up in time'
    why: 'Often the control plane machines got no configuration or images, or the names api and api-int do not lead to them.'
    fix: Collect the logs with `openshift-install gather bootstrap` and begin with those of bootkube on the bootstrap machine.
  zh:
    title: 新的 OpenShift 集群没有按时启动
    why: 多半是控制平面主机没有获得配置或镜像，或者 api 和 api-int 域名没有指向它们。
    fix: 用 `openshift-install gather bootstrap` 收集日志，先查看引导主机上 bootkube 的日志。
  samples:
    - 'Bootstrap failed to complete: timed out waiting for the condition'

- id: openshift-login
  severity: warning
  role: cause
  speakers: [tool, installer]
  patterns:
    - 'error: Login failed (401 Unauthorized)'
    - 'Login failed (401 Unauthorized)'
    - 'couldn''t get {url}: unexpected response status 401'
  en:
    title: OpenShift does not accept user name or password
    why: They are wrong, or the identity provider behind the login does not know the user.
    fix: Check both. A token from the web console ("Copy login command") works as well.
  zh:
    title: OpenShift 不接受该用户名或密码
    why: 用户名或密码有误，或者登录所用的身份提供商中没有该用户。
    fix: 核对两者；也可以使用 Web 控制台中“复制登录命令”提供的令牌。
  samples:
    - 'error: Login failed (401 Unauthorized)'

- id: openshift-project-forbidden
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'You are not allowed to request a project at this time'
    - 'You may not request a new project via this API'
  en:
    title: ordinary users may not create projects in this OpenShift cluster
    why: An administrator has turned self-service off.
    fix: Ask an administrator to create the project for you.
  zh:
    title: 在该 OpenShift 集群中，普通用户不能创建项目
    why: 管理员关闭了自助创建功能。
    fix: 请管理员为你创建项目。
  samples:
    - 'Error from server (Forbidden): You may not request a new project via this API.'

# etcdctl and further messages of the control plane.

- id: etcdctl-unhealthy
  severity: critical
  role: wrapper
  speakers: [node, tool, installer]
  covers: [time-limit-passed]
  signal: etcd-endpoint-unhealthy
  superseded_by: etcd-endpoint-unhealthy
  patterns:
    - '{endpoint} is unhealthy: failed to commit proposal: {reason...}'
    - '{endpoint} is unhealthy: {reason...}'
    - 'failed to get the status of endpoint {endpoint} ({reason...})'
    - '{endpoint} | false | … deadline exceeded'
    - 'Error: unhealthy cluster'
  en:
    title: the etcd member {endpoint|that was asked} does not answer properly
    why: 'Usually the member is down, is unreachable from here, refuses the certificate, or has no majority: {reason|see the line}.'
    fix: Check etcd on that machine and port 2379. Pass --cacert, --cert and --key, or a healthy member looks unhealthy too.
  zh:
    title: etcd 成员 {endpoint|（所查询的）} 没有正常应答
    why: 常见原因：它已停止、从此处不可达、拒绝了证书，或没有多数派支持：{reason|见该行}。
    fix: 检查该主机上的 etcd 和 2379 端口；要传入 --cacert、--cert 和 --key，否则健康的成员也会显示为不健康。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members run
      zh: 哪些成员在运行
  samples:
    - 'https://10.0.0.12:2379 is unhealthy: failed to commit proposal: context deadline exceeded'

- id: etcd-data-dir
  severity: critical
  role: wrapper
  speakers: any
  tags: [blocks-api]
  covers: [access-refused, file-not-permitted]
  programs: [etcd]
  patterns:
    - 'cannot access data directory: {reason...}'
    - 'open /var/lib/etcd/member/snap/db: permission denied'
    - 'cannot open database at {file}: {reason...}'
    - 'open wal error: {reason...}'
  en:
    title: etcd cannot use its data directory
    why: The usual cause is a wrong owner or wrong permissions after a restore or copy, or another etcd that still has the files open.
    fix: Give the directory to the user that etcd runs as, with mode 0700; make sure that only one etcd uses it.
  zh:
    title: etcd 无法使用其数据目录
    why: 常见原因：恢复或复制后所有者或权限有误，或者另一个 etcd 仍在使用这些文件。
    fix: 将目录所有者改为运行 etcd 的用户，权限设为 0700，并确保只有一个 etcd 使用它。
  next:
    - node: 'ls -la /var/lib/etcd'
      en: owner and rights
      zh: 所有者和权限
  samples:
    - 'cannot access data directory: open /var/lib/etcd/.touch: permission denied'

- id: etcd-database-not-opened
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  matches_info: true
  patterns:
    - 'db file is flocked by another process, or taking too long'
    - 'another etcd process is using "{file}" and holds the file lock'
  en:
    title: 'etcd waits for its database file: another etcd uses it, or the disk is slow'
    why: It could not open the file within ten seconds, and goes on waiting.
    fix: Look for a second etcd with the same data directory and end it. If there is none, check the speed of the disk.
  zh:
    title: etcd 正在等待打开数据库文件：另一个 etcd 正在使用它，或磁盘太慢
    why: etcd 在十秒内未能打开该文件，会继续等待。
    fix: 查找使用同一数据目录的另一个 etcd 并将其停止。如果没有，检查磁盘速度。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'db file is flocked by another process, or taking too long'

- id: etcd-snapshot-restore
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'data-dir "{directory}" not empty or could not be read'
    - 'snapshot missing hash but --skip-hash-check=false'
    - 'expected sha256 {expected}, got {got}'
  en:
    title: the etcd snapshot was not restored
    why: 'Either the target directory already has data, or the file is no complete snapshot: a copy of the db file has no checksum at its end.'
    fix: Restore into a new, empty directory. Use a file made with `etcdctl snapshot save`; for a plain copy of the database add --skip-hash-check.
  zh:
    title: etcd 快照没有恢复成功
    why: 目标目录中已有数据，或者该文件不是完整的快照：直接复制的 db 文件末尾没有校验和。
    fix: 恢复到新的空目录；使用 `etcdctl snapshot save` 生成的文件，如果是直接复制的数据库，加上 --skip-hash-check。
  samples:
    - 'Error: data-dir "/var/lib/etcd" not empty or could not be read'

- id: etcd-flag-gone
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  programs: [etcd, etcdctl]
  patterns: 'flag provided but not defined: {flag}'
  en:
    title: 'etcd does not start: this release has no option {flag}'
    why: '--enable-v2 is gone since etcd 3.6, and all --experimental-… options since 3.7.'
    fix: Remove it from the manifest of etcd, or use its successor without "experimental".
  zh:
    title: etcd 无法启动：该版本没有选项 {flag}
    why: '--enable-v2 自 etcd 3.6 起移除，所有 --experimental-… 选项自 3.7 起移除。'
    fix: 从 etcd 的清单中删除该选项，或改用去掉 experimental 的新选项。
  next:
    - node: 'grep -n -e ''--'' /etc/kubernetes/manifests/etcd.yaml'
      en: the options in use
      zh: 当前使用的选项
  samples:
    - 'flag provided but not defined: -enable-v2'

- id: apiserver-authorizer-webhook
  severity: warning
  role: wrapper
  speakers: any
  tags: [blocks-api]
  covers: [connection-refused]
  patterns:
    - 'Failed to make webhook authenticator request: {reason...}'
    - 'Failed to make webhook authorizer request: {reason...}'
  en:
    title: a call to the authentication or authorization webhook fails
    why: 'An outer authentication or authorisation webhook is set up, and it fails: {reason}. Users that depend on it are refused.'
    fix: Bring that service back, or correct its address in the webhook's configuration file.
  zh:
    title: 调用认证或鉴权 Webhook 失败
    why: 配置了外部认证或鉴权 Webhook，而它出错：{reason}。依赖它的用户会被拒绝。
    fix: 恢复该服务，或在 Webhook 配置文件中修正其地址。
  next:
    - kubectl logs -n kube-system -l component=kube-apiserver --tail=50
  samples:
    - 'Failed to make webhook authenticator request: Post "https://auth.example.com/authenticate": dial tcp 10.0.0.70:443: connect: connection refused'

- id: apiserver-audit-backend
  severity: warning
  role: wrapper
  speakers: any
  tags: [blocks-api]
  covers: [connection-timed-out, time-limit-passed]
  patterns: 'Error in audit plugin ''{plugin}'' affecting {count} audit events: {reason...}'
  en:
    title: the API server cannot write audit events
    why: 'These audit events are lost, but API requests continue. The audit log or its receiver fails: {reason|usually its disk is full or its address does not answer}.'
    fix: Make room for the audit log, or bring its receiver back.
  zh:
    title: API 服务器无法写入审计事件
    why: 这些审计事件会丢失，但 API 请求不受影响。审计日志或其接收端出错：{reason|通常是磁盘已满或地址没有应答}。
    fix: 为审计日志腾出空间，或恢复其接收服务。
  samples:
    - 'Error in audit plugin ''webhook'' affecting 400 audit events: Post "https://audit.example.com/": dial tcp 10.0.0.71:443: i/o timeout'

- id: apiserver-slow-request
  severity: warning
  role: state
  speakers: any
  tags: [blocks-api]
  matches_info: true
  patterns:
    - 'Timeout or abort while handling: method={method} URI="{path}"'
    - 'timeout or abort while handling: method={method} URI="{path}"'
    - 'Post-timeout activity - time-elapsed: {time}, {method} "{path}"'
    - 'killing connection/stream because serving request timed out and response had been started'
  en:
    title: 'a request to the API took so long that client or server gave it up: {path|see the line}'
    why: Mostly etcd is slow, a webhook does not answer, or the list that was asked for is very long.
    fix: If such lines are many, check etcd's disk, then webhooks, then who asks for these lists.
  zh:
    title: 某个 API 请求耗时过长，被客户端或服务器放弃：{path|见该行}
    why: 多半是 etcd 过慢、Webhook 没有应答，或请求的列表过长。
    fix: 如果这类日志很多，依次检查 etcd 的磁盘、Webhook，以及谁在请求这些列表。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether API server and etcd are healthy
      zh: API 服务器和 etcd 是否健康
  samples:
    - 'Timeout or abort while handling: method=GET URI="/api/v1/pods" audit-ID="0f7a"'

- id: scheduler-config-invalid
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'couldn''t get or decode the kube-scheduler config: {reason...}'
    - 'strict decoding error: unknown field "{field}" … KubeSchedulerConfiguration'
    - 'no kind "KubeSchedulerConfiguration" is registered for version "{version}"'
    - 'no kind "KubeProxyConfiguration" is registered for version "{version}"'
    - 'no kind "KubeletConfiguration" is registered for version "{version}"'
  en:
    title: 'the component does not start: its configuration file has a version or field that this release does not know'
    why: '{version|A field} was removed or never existed.'
    fix: Change apiVersion to the present one, or remove the field.
  zh:
    title: 组件无法启动：其配置文件中的版本或字段不受该版本支持
    why: '{version|某个字段}已被移除或从未存在。'
    fix: 将 apiVersion 改为当前版本，或删除该字段。
  samples:
    - 'no kind "KubeSchedulerConfiguration" is registered for version "kubescheduler.config.k8s.io/v1beta2" in scheme "k8s.io/kubernetes/pkg/scheduler/apis/config/scheme/scheme.go:30"'

- id: component-kubeconfig-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'stat /etc/kubernetes/{file}: no such file or directory'
    - 'open /etc/kubernetes/{file}: no such file or directory'
    - 'error loading config file "/etc/kubernetes/{file}": open /etc/kubernetes/{file_again}: no such file or directory'
    - 'invalid configuration: [unable to read client-cert {file} for {user} due to {reason...}'
  en:
    title: 'the component does not start: /etc/kubernetes/{file} is missing'
    why: The file was deleted or not created on this control plane, or the static pod does not mount it.
    fix: With kubeadm create it with `kubeadm init phase kubeconfig` and the component's name, or copy it from a backup.
  zh:
    title: 组件无法启动：缺少 /etc/kubernetes/{file}
    why: 该文件已被删除、没有在该控制平面上创建，或静态 Pod 没有挂载它。
    fix: kubeadm 集群可用 `kubeadm init phase kubeconfig` 加组件名称补建，或从备份恢复。
  next:
    - node: 'ls -l /etc/kubernetes'
      en: which files are there
      zh: 现有的文件
  samples:
    - 'stat /etc/kubernetes/scheduler.conf: no such file or directory'

- id: nodes-disrupted-events
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'Node {node} event: Removing Node {node_again} from Controller'
    - 'event: Removing Node'
  en:
    title: a node was removed from the cluster
    why: Somebody, or the autoscaler or the cloud, deleted it.
    fix: Nothing to do, if it was meant to go. Its kubelet registers it again when restarted.
  zh:
    title: 某个节点已从集群中移除
    why: 它被人工、自动扩缩器或云平台删除。
    fix: 如果是预期行为，则无需处理；重启其 kubelet 后会重新注册。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are left
      zh: 剩余的节点
  samples:
    - 'Node node-1 event: Removing Node node-1 from Controller'

# Still more of the control plane.

- id: ccm-in-tree-removed
  aliases: cloud-provider-built-in
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unknown cloud provider "{provider}"'
    - 'cloud provider "{provider}" was specified, but built-in cloud providers are disabled'
  en:
    title: this release of Kubernetes no longer contains the cloud provider {provider}
    why: Since 1.31 it is a program of its own, the cloud-controller-manager.
    fix: Set --cloud-provider=external for kubelet and kube-controller-manager, and install the cloud-controller-manager of {provider}.
  zh:
    title: 该版本的 Kubernetes 不再内置云平台 {provider}
    why: 自 1.31 起，云平台支持由独立的 cloud-controller-manager 提供。
    fix: 为 kubelet 和 kube-controller-manager 设置 --cloud-provider=external，并安装 {provider} 的 cloud-controller-manager。
  samples:
    - 'cloud provider could not be initialized: unknown cloud provider "aws"'
    - 'cloud provider "aws" was specified, but built-in cloud providers are disabled. Please set --cloud-provider=external and migrate to an external cloud provider'

- id: etcd-login
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'etcdserver: user name is empty'
    - 'etcdserver: authentication failed, invalid user ID or password'
    - 'etcdserver: permission denied'
    - 'etcdserver: invalid auth token'
  en:
    title: etcd wants a login, and the client gave none or a wrong one
    why: Authentication is switched on in this etcd.
    fix: Pass --user to etcdctl, or name the login in the client's configuration. Kubernetes itself uses certificates and needs no etcd users.
  zh:
    title: etcd 要求登录，而客户端没有提供或提供了错误的凭据
    why: 该 etcd 启用了身份认证。
    fix: 为 etcdctl 传入 --user，或在客户端配置中写明凭据；Kubernetes 自身使用证书，不需要 etcd 用户。
  samples:
    - 'etcdserver: user name is empty'

- id: etcd-peer-exists
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'etcdserver: Peer URLs already exists'
    - 'etcdserver: member ID already exist'
    - 'etcdserver: member not found'
  en:
    title: the list of etcd members does not fit this change
    why: The member is already on record, or no longer is; often an earlier attempt added it.
    fix: Look at `etcdctl member list` and remove a leftover entry that never started.
  zh:
    title: etcd 的成员列表与该变更不符
    why: 该成员已在记录中，或已不存在；多半是先前的尝试添加过它。
    fix: 用 `etcdctl member list` 查看，移除从未启动的残留条目。
  samples:
    - 'etcdserver: Peer URLs already exists'

- id: kubeadm-cert-ca
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'is not signed by corresponding CA'
    - 'certificate {certificate} is not signed by corresponding CA'
    - 'failure loading {certificate} certificate: {reason...}'
  en:
    title: kubeadm cannot use a certificate in /etc/kubernetes/pki
    why: The certificate may be missing or expired, or not signed by the CA in that directory. The latter happens when files of two clusters are mixed, or when only the CA was replaced.
    fix: Move the old certificate aside and let kubeadm create it again with `kubeadm init phase certs`.
  zh:
    title: kubeadm 无法使用 /etc/kubernetes/pki 中的某个证书
    why: 证书可能缺失、已过期，或不是由该目录中的 CA 签发的。后者多因混用了两个集群的文件，或只更换了 CA。
    fix: 将旧证书移到别处，用 `kubeadm init phase certs` 重新生成。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificate belongs to which CA
      zh: 各证书对应的 CA
  samples:
    - '[certs] certificate apiserver not signed by CA certificate ca: certificate apiserver is not signed by corresponding CA'

- id: kubeadm-cert-not-yet-valid
  severity: critical
  role: cause
  speakers: any
  patterns: 'the certificate is not valid yet'
  en:
    title: 'a certificate is valid only from a later time on: a clock is wrong'
    why: This machine's clock is behind, or it was ahead when the certificate was made.
    fix: Set the clock with NTP on all nodes. If it is right, wait, or make the certificates again.
  zh:
    title: 证书尚未生效：时钟有误
    why: 本机时钟偏慢，或者签发证书时的时钟偏快。
    fix: 在所有节点上用 NTP 校准时钟；如果时钟无误，则等待证书生效，或重新生成证书。
  next:
    - node: timedatectl
      en: whether the clock is right and synchronized
      zh: 时钟是否准确、是否已同步
  samples:
    - 'failure loading ca certificate: the certificate is not valid yet: NotBefore: 2026-01-02 03:04:05 +0000 UTC, NotAfter: 2036-01-02 03:04:05 +0000 UTC'

- id: kubeadm-done
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'Your Kubernetes control-plane has initialized successfully'
    - 'This node has joined the cluster'
    - 'Your cluster was upgraded to'
  samples:
    - 'Your Kubernetes control-plane has initialized successfully!'

- id: component-rights-not-there-yet
  severity: info
  role: cause
  speakers: any
  patterns: 'forbidden: User "system:kube-{component}" cannot {verb} resource "{resource}"'
  en:
    title: 'kube-{component} has no rights yet'
    why: Normal for some seconds while the API server starts and sets up its default roles.
    fix: Nothing to do. If it lasts, kube-{component} is newer than the API server, or the default roles were changed; a restart of the API server restores them.
  zh:
    title: kube-{component} 暂时还没有权限
    why: API 服务器启动并建立默认角色期间，持续几秒属正常现象。
    fix: 无需处理。如果持续存在，则 kube-{component} 比 API 服务器新，或默认角色被改动过；重启 API 服务器会恢复它们。
  next:
    - kubectl get clusterroles,clusterrolebindings -l kubernetes.io/bootstrapping=rbac-defaults
  samples:
    - 'Failed to list *v1.Node: nodes is forbidden: User "system:kube-scheduler" cannot list resource "nodes" in API group "" at the cluster scope'

- id: component-login-lookup
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Continuing without authentication configuration'
    - 'To require authentication configuration lookup to succeed'
  samples:
    - 'Continuing without authentication configuration. This may treat all requests as anonymous.'

- id: k3s-interface
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to find interface with specified node ip'
    - 'failed to find the interface'
    - 'unable to select an IP from default routes'
  en:
    title: the network of k3s or flannel does not find the interface that is configured
    why: '--flannel-iface or --node-ip names a card or address that this machine does not have (or not yet, at boot).'
    fix: Correct the setting, or leave it out on machines with one card.
  zh:
    title: k3s 或 flannel 的网络找不到所配置的网卡
    why: '--flannel-iface 或 --node-ip 指定的网卡或地址在本机上不存在（或在启动时尚未就绪）。'
    fix: 修正该设置；只有一块网卡的主机可以不设置。
  next:
    - node: 'ip -br address'
      en: cards and addresses of the machine
      zh: 本机的网卡和地址
  samples:
    - 'failed to find interface with specified node ip'

- id: rke-plane-failed
  severity: critical
  role: wrapper
  speakers: any
  covers: [connection-refused]
  patterns:
    - 'Failed to bring up Control Plane: {reason...}'
    - 'Failed to bring up Worker Plane: {reason...}'
    - '[etcd] Failed to bring up Etcd Plane: {reason...}'
    - 'Failed to bring up Etcd Plane: {reason...}'
    - 'Failed to verify healthcheck: Failed to check {url} for service … on host … {reason...}'
  en:
    title: 'RKE could not start a part of the cluster: {reason}'
    why: Usually the machine does not answer, or the container on it exits.
    fix: Look at the container named in the message on that host (`docker logs`), then run `rke up` again.
  zh:
    title: RKE 未能启动集群的某个部分：{reason}
    why: 常见原因：主机没有应答，或其上的容器退出。
    fix: 在对应主机上查看消息所指的容器（`docker logs`），然后重新执行 `rke up`。
  samples:
    - '[controlPlane] Failed to bring up Control Plane: [Failed to verify healthcheck: Failed to check https://localhost:6443/healthz for service [kube-apiserver] on host [10.0.0.10]: connection refused]'

- id: rke-ssh
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to set up SSH tunneling for host [{host}]: {reason...}'
    - 'Unable to access node with address [{host}] using SSH. {reason...}'
    - 'Cluster must have at least one etcd plane host: failed to connect to the following etcd host(s) [{host...}]'
  en:
    title: 'RKE does not reach Docker on the host {host} over SSH'
    why: Usually the key, user or port is wrong, Docker is not running there, or the SSH server does not allow forwarding ("administratively prohibited").
    fix: Log in there as RKE's SSH user and run `docker ps`. The user must be in the group docker, and sshd needs AllowTcpForwarding yes.
  zh:
    title: RKE 无法通过 SSH 访问主机 {host} 上的 Docker
    why: 常见原因：密钥、用户或端口有误，该主机上的 Docker 没有运行，或 SSH 服务器不允许转发（“administratively prohibited”）。
    fix: 用 RKE 的 SSH 用户登录该主机并执行 `docker ps`。该用户必须属于 docker 组，且 sshd 需要 AllowTcpForwarding yes。
  samples:
    - 'Failed to set up SSH tunneling for host [10.0.0.11]: Can''t retrieve Docker Info: error during connect: Get "http://%2Fvar%2Frun%2Fdocker.sock/v1.24/info": Unable to access the service on /var/run/docker.sock. The service might be still starting up. Error: ssh: rejected: connect failed (open failed)'

- id: kops-machine-missing
  severity: warning
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'machine "{machine}" has not yet joined cluster'
    - 'kops-controller DNS not setup yet (placeholder IP found'
  en:
    title: 'a machine has not joined the kops cluster: {machine|it waits for the address of the control plane}'
    why: Normal for some minutes. If it lasts, its setup fails, or dns-controller has not entered the control plane in DNS.
    fix: Read the log of kops-configuration and kubelet on that machine.
  zh:
    title: 有主机尚未加入 kops 集群：{machine|正在等待控制平面的地址}
    why: 持续几分钟属于正常。如果一直如此，则是该主机的配置过程失败，或 dns-controller 没有在 DNS 中登记控制平面。
    fix: 查看该主机上 kops-configuration 和 kubelet 的日志。
  next:
    - node: journalctl -u kops-configuration -u kubelet -n 50 --no-pager
      en: what it fails at
      zh: 失败的步骤
  samples:
    - 'machine "i-0596d5c309b1463f8" has not yet joined cluster'

- id: rancher-node-silent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'can not build dialer to [{node}]'
    - 'Failed to set up SSH tunneling for host [{host}]: … can not build dialer to [{node}]'
  en:
    title: Rancher has no connection from its agent on the node
    why: The agent opens it. It does not run, or does not reach the Rancher server.
    fix: Read the log of the container with the image rancher/rancher-agent on the node (`docker logs`). Often the server URL does not resolve there, or its certificate is not trusted.
  zh:
    title: Rancher 与该节点上的代理之间没有连接
    why: 连接由代理发起。代理没有运行，或无法访问 Rancher 服务器。
    fix: 在该节点上查看镜像为 rancher/rancher-agent 的容器的日志（`docker logs`）。多半是无法解析服务器 URL，或其证书不受信任。
  samples:
    - 'error during connect: Get "http://%2Fvar%2Frun%2Fdocker.sock/v1.24/info": can not build dialer to [c-hq8kn:m-p2ngv]'

- id: rancher-agent
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'https://{server}/ping is not accessible ({reason...})'
    - 'Failed to connect to proxy. Response status: {status...}'
  en:
    title: the Rancher agent does not reach its server
    why: Usually the server URL does not resolve from pods, a firewall blocks port 443, or the server's certificate is not trusted.
    fix: Open that URL from a pod of the cluster. Correct server-url in Rancher, or the CA checksum of the agent.
  zh:
    title: Rancher 代理无法访问其服务器
    why: 常见原因：从 Pod 中无法解析服务器 URL、防火墙拦截了 443 端口，或证书不受信任。
    fix: 从集群中的 Pod 访问该 URL；修正 Rancher 的 server-url 或代理的 CA 校验和。
  next:
    - kubectl logs -n cattle-system -l app=cattle-cluster-agent --tail=50
  samples:
    - 'ERROR: https://rancher.example.com/ping is not accessible (Could not resolve host: rancher.example.com)'

- id: rancher-plan-waits
  severity: warning
  role: state
  speakers: any
  superseded_by: rancher-ca-checksum
  matches_info: true
  patterns:
    - 'waiting for agent to check in and apply initial plan'
    - 'waiting for plan to be applied'
    - 'error applying plan -- check rancher-system-agent.service'
    - 'failure while applying plan'
  en:
    title: Rancher waits for its agent on a node
    why: Normal for some minutes. If it lasts, rancher-system-agent does not run there, cannot reach or trust the Rancher server, or a step fails.
    fix: Read the agent's log on that node. If Rancher no longer knows the machine, register it again.
  zh:
    title: Rancher 在等待某个节点上的 agent
    why: 持续几分钟属于正常。如果一直如此，则该节点上的 rancher-system-agent 没有运行、无法访问或不信任 Rancher 服务器，或某个步骤失败。
    fix: 查看该节点上 agent 的日志。如果 Rancher 中已没有这台机器，请重新注册。
  next:
    - node: journalctl -u rancher-system-agent -n 50
      en: what the agent fails at
      zh: agent 的报错
  samples:
    - 'configuring etcd node(s) custom-0c95ee7a13b8: waiting for plan to be applied'

- id: rancher-roles-missing
  severity: warning
  role: state
  speakers: any
  matches_info: true
  patterns: 'Either cluster is not ready for registering'
  en:
    title: Rancher does not accept the node yet
    why: The cluster is still being set up, or none of its nodes has one of the roles etcd, controlplane and worker.
    fix: Register nodes until each role is taken at least once.
  zh:
    title: Rancher 尚未接受该节点
    why: 集群仍在创建，或缺少 etcd、controlplane、worker 中某个角色的节点。
    fix: 继续注册节点，直到每个角色至少有一个节点。
  samples:
    - 'Waiting for node to register. Either cluster is not ready for registering, cluster is currently provisioning, or etcd, controlplane and worker node have to be registered'

- id: controller-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'received secret to process that was older than the last secret'
    - 'handler secret-watch: secret received was too old, requeuing'
    - 'Could not construct reference to'
    - 'Cluster CA certificate is not trusted by the host CA bundle, but the token does not include a CA hash'
  samples:
    - '[K8s] received secret to process that was older than the last secret operated on. (98 vs 100)'
    - 'Could not construct reference to: ''&v1.Node{}'' due to: ''no kind is registered''. Will not report event'

- id: rancher-strict-ca
  severity: critical
  role: cause
  speakers: any
  patterns: 'Strict CA verification is enabled but encountered error finding root CA'
  en:
    title: the Rancher agent has no CA certificate with which to check the server
    why: The setting agent-tls-mode is strict, and Rancher has no certificate in its setting cacerts.
    fix: With a certificate of a public CA, set agent-tls-mode to system-store in Rancher. Otherwise enter your CA in cacerts.
  zh:
    title: Rancher agent 缺少用于验证服务器的 CA 证书
    why: agent-tls-mode 设为 strict，而 Rancher 的 cacerts 设置为空。
    fix: 使用公共 CA 的证书时，在 Rancher 中把 agent-tls-mode 设为 system-store；否则在 cacerts 中填入自己的 CA。
  samples:
    - 'Strict CA verification is enabled but encountered error finding root CA'

- id: ansible-task-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'fatal: [{host}]: FAILED! => … "msg": "{reason...}"'
    - 'failed: [{host}] (item= … "msg": "{reason...}'
  en:
    title: 'Ansible stopped on {host}: {reason}'
    why: The task failed on that host, so Ansible ran no further tasks there.
    fix: Correct that and run the playbook again; what is done already stays as it is.
  zh:
    title: Ansible 在 {host} 上中止：{reason}
    why: 任务在该主机上失败，Ansible 不再在该主机上执行后续任务。
    fix: 解决该问题后重新运行 playbook，已完成的部分保持不变。
  samples:
    - 'fatal: [10.0.0.11]: FAILED! => {"changed": false, "msg": "Destination /boot/firmware/cmdline.txt does not exist !", "rc": 257}'

- id: installer-command-failed
  severity: critical
  role: wrapper
  speakers: [installer]
  programs: [installer, ansible, sealos, kk, kind, minikube]
  requires_program: true
  patterns:
    - 'on {node} the installer ran «{command...}», which failed: {reason...}'
    - 'the installer ran «{command...}», which failed: {reason...}'
  en:
    title: 'the command “{command}” failed on {node|the host}'
    why: 'The installer only reports the result of this command. Its output: {reason|not in this text}.'
    fix: 'Run the command by hand on {node|that host} to see its full error. Fix that, then run the installer again.'
  zh:
    title: '命令“{command}”在 {node|主机} 上执行失败'
    why: '安装工具只是报告该命令的结果。命令的输出：{reason|文本中没有}。'
    fix: '在 {node|该主机} 上手动执行该命令，查看完整的报错；解决后重新运行安装工具。'
  variants:
    - when: {programs: [minikube]}
      en:
        title: 'the command “{command}” failed in minikube'
        why: 'The installer only reports the result of this command. Its output: {reason|not in this text}.'
        fix: 'Find the first error in the stderr below this line, or in the log of minikube.'
      zh:
        title: '命令“{command}”在 minikube 中执行失败'
        why: '安装工具只是报告该命令的结果。命令的输出：{reason|文本中没有}。'
        fix: '在该行下方的 stderr 或 minikube 的日志中查找第一条错误。'
      next:
        - run: 'minikube logs --problems'
          en: 'the errors of kubeadm and the kubelet'
          zh: 'kubeadm 和 kubelet 的报错'
    - when: {contains: [kubeadm init, kubeadm join, kubeadm upgrade]}
      en:
        title: 'the command “{command}” failed on {node|the host}'
        why: 'The installer only reports the result of this command. Its output: {reason|not in this text}.'
        fix: 'Find the first error in the stderr of kubeadm, or run the command by hand on {node|that host} with `--v=5`.'
      zh:
        title: '命令“{command}”在 {node|主机} 上执行失败'
        why: '安装工具只是报告该命令的结果。命令的输出：{reason|文本中没有}。'
        fix: '在 kubeadm 的 stderr 中查找第一条错误，或在 {node|该主机} 上加 `--v=5` 手动执行该命令。'
      next:
        - node: 'journalctl -u kubelet -n 50 --no-pager'
          en: 'why the kubelet or the control plane does not start'
          zh: 'kubelet 或控制平面为何没有启动'
  samples:
    - 'on 10.0.0.12 the installer ran «bash prepare.sh», which failed: the loom is not threaded'

- id: installer-step-failed
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [installer-command-failed, kubeadm-failed]
  patterns:
    - 'Applied to cluster error: {step...}, error: exit status'
    - 'Applied to cluster error: {step...}'
    - 'Pipeline[{pipeline}] execute failed: {step...}'
    - 'failed to join … exit status'
    - 'failed to join … Process exited with status'
    - 'failed to init … exit status'
    - 'failed to init … Process exited with status'
    - 'failed to install … exit status'
  en:
    title: 'the installer stopped: {step|a command on a host failed}'
    why: 'A command that it ran on a host failed, such as `kubeadm init` or `kubeadm join`. This line does not say why.'
    fix: 'Find the first error above this line, or run the installer again with debug output.'
  zh:
    title: '安装工具已中止：{step|主机上的某条命令失败}'
    why: '它在主机上执行的某条命令失败，例如 `kubeadm init` 或 `kubeadm join`。这一行没有说明原因。'
    fix: '在该行上方查找第一条错误，或开启调试输出后重新运行安装工具。'
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: 'why the kubelet or the control plane does not start'
      zh: 'kubelet 或控制平面为何没有启动'
  samples:
    - 'Applied to cluster error: failed to add nodes 10.0.0.14:22, error: exit status 2'

- id: ansible-part-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'couldn''t resolve module/action ''{part}'''
    - 'the role ''{part}'' was not found'
  en:
    title: Ansible does not find {part}
    why: Its collection or role is not installed here, or the name is misspelled.
    fix: Run `ansible-galaxy install -r requirements.yml`, which installs the roles and collections listed there.
  zh:
    title: Ansible 找不到 {part}
    why: 此处没有安装对应的 collection 或 role，或者名称写错。
    fix: 执行 `ansible-galaxy install -r requirements.yml`，安装其中列出的 role 和 collection。
  samples:
    - 'ERROR! couldn''t resolve module/action ''kubernetes.core.k8s''. This often indicates a misspelling, missing collection, or incorrect module path.'

- id: ansible-unreachable
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused, file-not-permitted]
  patterns: 'fatal: [{host}]: UNREACHABLE! => … "msg": "{reason...}"'
  en:
    title: Ansible cannot log in to {host}
    why: 'SSH says: {reason}'
    fix: Check that `ssh` logs in to that host with the address, user and key of the inventory (ansible_host, ansible_user).
  zh:
    title: Ansible 无法登录 {host}
    why: SSH 的报错：{reason}
    fix: 确认使用清单中的地址、用户和密钥（ansible_host、ansible_user）能通过 `ssh` 登录该主机。
  samples:
    - 'fatal: [10.0.0.11]: UNREACHABLE! => {"changed": false, "msg": "Failed to connect to the host via ssh: Permission denied (publickey).", "unreachable": true}'

- id: kubespray-limit
  severity: critical
  role: cause
  speakers: any
  patterns: 'Kubespray does not support ''--limit'' without a populated facts cache'
  en:
    title: Kubespray has no facts of the hosts that `--limit` leaves out
    why: It needs those of all hosts, from an earlier run without a limit.
    fix: Run `ansible-playbook playbooks/facts.yml` without `--limit` first, then repeat the command.
  zh:
    title: Kubespray 缺少被 `--limit` 排除的主机的 facts
    why: 它需要所有主机的 facts，这些数据来自之前不带限制的运行。
    fix: 先不带 `--limit` 运行 `ansible-playbook playbooks/facts.yml`，再重新执行原命令。
  samples:
    - 'Kubespray does not support ''--limit'' without a populated facts cache for the excluded hosts.'

- id: kubekey-binary-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'get KubeBinary key {program} by pipeline cache failed'
  en:
    title: KubeKey has no {program} to install
    why: It was not downloaded, or the offline artifact does not contain it.
    fix: Use a current release of KubeKey. Build an artifact with the same release that installs it.
  zh:
    title: KubeKey 没有可安装的 {program}
    why: 它没有被下载，或离线制品中不包含它。
    fix: 使用 KubeKey 的最新版本；离线制品要用安装时的同一版本制作。
  samples:
    - '[SyncCriDockerdBinaries] exec failed after 2 retries: get KubeBinary key cri-dockerd by pipeline cache failed'

- id: kubekey-etcd-unhealthy
  severity: critical
  role: outcome
  speakers: any
  patterns: 'etcd health check failed: Failed to exec command'
  en:
    title: 'KubeKey does not go on: the etcd that it installed is not healthy'
    why: Mostly data or certificates of an earlier attempt are still on the machines, port 2379 or 2380 between them is blocked, or their clocks differ.
    fix: Read the log of etcd on each of these machines. After a failed attempt, run `kk delete cluster` with the same configuration before you create the cluster again.
  zh:
    title: KubeKey 无法继续：它安装的 etcd 不健康
    why: 多半是主机上残留着上次安装的数据或证书，主机之间的 2379 或 2380 端口被拦截，或时钟不一致。
    fix: 在每台主机上查看 etcd 的日志。安装失败后，先用同一配置执行 `kk delete cluster`，再重新创建集群。
  next:
    - node: journalctl -u etcd -n 50 --no-pager
      en: why it is not healthy
      zh: 不健康的原因
  samples:
    - 'etcd health check failed: Failed to exec command: sudo -E /bin/bash -c "etcdctl cluster-health"'

- id: rancher-ca-checksum
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Initial connection to Kubernetes cluster failed with error … certificate signed by unknown authority'
    - 'error while connecting to Kubernetes cluster with nullified CA data'
    - 'cacerts checksum ({seen}) does not match given --ca-checksum'
    - 'CATTLE_CA_CHECKSUM is set but there is no CA certificate configured'
  en:
    title: the CA certificate of Rancher is not the one that this node was registered with
    why: The certificate was replaced, or a proxy on the way shows its own.
    fix: Copy the registration command from Rancher again and run it. If the change was a mistake, restore the old certificate.
  zh:
    title: Rancher 的 CA 证书与该节点注册时的不同
    why: Rancher 的证书已更换，或途中的代理出示了自己的证书。
    fix: 从 Rancher 重新复制注册命令并执行。如果证书更换有误，请恢复旧证书。
  samples:
    - '[ERROR] Configured cacerts checksum (2711819a) does not match given --ca-checksum (215197b7)'

- id: kubesphere-token-unknown
  severity: warning
  role: cause
  speakers: any
  programs: [ks-apiserver]
  patterns:
    - 'Unable to authenticate the request due to error: token not found in cache'
    - 'token not found in cache'
  unless: ['access token', 'refresh token']
  en:
    title: KubeSphere rejects the login token
    why: 'Mostly the login has expired. On a member cluster: its jwtSecret is not that of the host cluster, or its accessTokenMaxAge is not 0.'
    fix: Log in again. On a member cluster, correct both values in the ConfigMap kubesphere-config and restart ks-apiserver.
  zh:
    title: KubeSphere 拒绝了登录令牌
    why: 多半是登录已过期。如果是成员集群：其 jwtSecret 与主集群不同，或 accessTokenMaxAge 不为 0。
    fix: 重新登录。在成员集群上，修正 ConfigMap kubesphere-config 中的这两个值，并重启 ks-apiserver。
  next:
    - kubectl get configmap kubesphere-config -n kubesphere-system -o yaml
  samples:
    - 'Unable to authenticate the request due to error: token not found in cache'

- id: openshift-ingress-degraded
  severity: critical
  role: state
  speakers: any
  superseded_by: openshift-operator-degraded
  patterns:
    - 'ingresscontroller "{controller}" is degraded: {reason...}'
    - 'The "{controller}" ingress controller reports {reason...}'
    - 'Authentication requires functional ingress which requires {reason...}'
    - 'secret "v4-0-config-system-router-certs" not found'
  unless: ['CanaryChecks']
  en:
    title: the routers of OpenShift (ingress controller {controller|default}) are unhealthy
    why: '{reason|Too few router pods run}. Often no node is free for them: each needs a node of its own.'
    fix: Look at the router pods and why they wait.
  zh:
    title: OpenShift 的路由器（Ingress 控制器 {controller|default}）状态异常
    why: 原因：{reason|运行的路由器 Pod 不足}。多半是没有空闲节点，因为每个路由器 Pod 需要独占一个节点。
    fix: 查看路由器 Pod 及其等待的原因。
  next:
    - run: 'kubectl get pods -n openshift-ingress -o wide'
      en: whether the routers run
      zh: 路由器是否在运行
  samples:
    - 'Some ingresscontrollers are degraded: ingresscontroller "default" is degraded: DegradedConditions: One or more other status conditions indicate a degraded state: PodsScheduled=False'

- id: openshift-image-stream
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'imagestreamtags.image.openshift.io "{tag}" not found'
    - 'Output image could not be resolved'
    - 'unable to locate any images in image streams, local docker images with name "{tag}"'
    - 'Failed to push the image to the registry'
  en:
    title: OpenShift does not find the image stream tag {tag|that the build needs}
    why: The image stream has no such tag yet, or the internal registry is off or full.
    fix: Create the image stream, run the build that fills it, and check that the registry runs.
  zh:
    title: OpenShift 找不到镜像流标签 {tag|（构建所需）}
    why: 镜像流中尚无该标签，或内部镜像仓库已关闭或写满。
    fix: 创建镜像流，运行生成它的构建，并确认镜像仓库在运行。
  next:
    - run: 'kubectl get imagestreams{all}'
      en: which tags there are
      zh: 现有的标签
  samples:
    - 'Error from server (NotFound): imagestreamtags.image.openshift.io "web:latest" not found'

- id: openshift-update-blocked
  severity: warning
  role: wrapper
  speakers: any
  superseded_by: openshift-operator-degraded
  patterns:
    - 'Unable to apply {version}: {reason...}'
    - 'Cluster operator {operator} should not be upgraded between minor versions: {reason...}'
    - 'Multiple errors are preventing progress'
    - 'Precondition "{check}" failed because of "{why}": {reason...}'
    - 'Some cluster operators are still updating: {reason...}'
  en:
    title: OpenShift cannot go on with its update
    why: '{reason|Several operators report faults}.'
    fix: Repair what is named; the update continues by itself.
  zh:
    title: OpenShift 无法继续更新
    why: 原因：{reason|多个 Operator 报告故障}。
    fix: 修复所指出的问题，更新会自动继续。
  next:
    - run: 'kubectl get clusteroperators'
      en: which operators are unhealthy
      zh: 哪些 Operator 状态异常
  samples:
    - 'Cluster operator storage should not be upgraded between minor versions: VSphereOlderVersionDetected'

# Versions and ports.

- id: etcd-version-mix
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'request sent was ignored by remote peer due to server version incompatibility'
    - 'cluster version of remote member is not compatible; too low'
    - 'cluster version of remote member is not compatible; too high'
    - 'invalid downgrade; server version is lower than determined cluster version'
  en:
    title: etcd members run versions that do not go together
    why: Members may differ by one minor release only, and a cluster that has been upgraded does not take an older one back.
    fix: Run the same release on all members, one minor step at a time. To go back use `etcdctl downgrade` (from 3.6 on) or a snapshot.
  zh:
    title: etcd 成员运行的版本不兼容
    why: 成员之间只能相差一个次要版本，已升级的集群不再接受旧版本的成员。
    fix: 在所有成员上运行相同版本，每次只升一个次要版本；如需回退，使用 `etcdctl downgrade`（3.6 起）或快照。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o custom-columns=''NAME:.metadata.name,IMAGE:.spec.containers[0].image'''
      en: the version of each member
      zh: 各成员的版本
  samples:
    - 'cluster version of remote member is not compatible; too low'

- id: component-port-taken
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'listen tcp :10257: bind: address already in use'
    - 'listen tcp :10259: bind: address already in use'
    - 'listen tcp 127.0.0.1:10257: bind: address already in use'
    - 'listen tcp 127.0.0.1:10259: bind: address already in use'
    - 'listen tcp {address}:2379: bind: address already in use'
    - 'listen tcp {address}:2380: bind: address already in use'
    - 'listen tcp {address}:6443: bind: address already in use'
  en:
    title: another copy of this control-plane component already runs on the machine
    why: Often the former process still runs, or a second control plane (k3s, minikube) on the same machine.
    fix: Wait a minute after a restart. Then find the process with `ss -ltnp` and end the one that should not run.
  zh:
    title: 本机已有该控制平面组件的另一个实例在运行
    why: 多半是旧进程仍在运行，或同一主机上还有另一个控制平面（k3s、minikube）。
    fix: 重启后先等一分钟，再用 `ss -ltnp` 找出进程，结束不该运行的那一个。
  next:
    - node: 'ss -ltnp'
      en: which process has the port
      zh: 哪个进程占用了端口
  samples:
    - 'listen tcp 127.0.0.1:2379: bind: address already in use'

- id: node-no-addresses
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no preferred addresses found; known addresses: [{addresses...}]'
    - 'no preferred addresses found; known addresses: []'
  en:
    title: the API server knows no address of the pod's node, so logs and exec fail
    why: The node has registered without an IP, mostly because no cloud-controller-manager has set it up.
    fix: Start the cloud-controller-manager, or set --node-ip for the kubelet.
  zh:
    title: API 服务器不知道 Pod 所在节点的地址，logs 和 exec 因此失败
    why: 节点注册时没有 IP，多半因为没有云控制器管理器对其初始化。
    fix: 启动云控制器管理器，或为 kubelet 设置 --node-ip。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the nodes have an INTERNAL-IP
      zh: 节点是否有 INTERNAL-IP
  samples:
    - 'Error from server: no preferred addresses found; known addresses: []'

- id: sysctl-read-only
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'can''t set sysctl {setting} to {value}: {reason...}'
    - 'open /proc/sys/net/ipv4/conf/all/route_localnet: read-only file system'
  en:
    title: a kernel setting ({setting|sysctl}) cannot be changed
    why: 'Usually /proc/sys is read-only in the container: it is not privileged, or the node itself is a container.'
    fix: Run kube-proxy or the network plugin as privileged, or set the value on the host beforehand.
  zh:
    title: 无法修改内核参数（{setting|sysctl}）
    why: 常见原因：容器中的 /proc/sys 为只读：容器不是特权模式，或节点本身就是容器。
    fix: 以特权模式运行 kube-proxy 或网络插件，或预先在宿主机上设置该参数。
  samples:
    - 'can''t set sysctl net/ipv4/conf/all/route_localnet to 1: open /proc/sys/net/ipv4/conf/all/route_localnet: read-only file system'
