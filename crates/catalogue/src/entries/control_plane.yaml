# The control plane: API server, etcd, controllers, kube-proxy, CoreDNS, kubeadm, k3s.
# docs/catalogue.md describes the format.

# etcd.

- id: etcd-database-full
  source: etcd-io/etcd server/etcdserver/server.go; etcd-io/etcd server/storage/quota.go
  severity: critical
  site: [etcd]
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
  short_why: [2]
  brief: [etcd is full, etcd 已满]
  en:
    title: the etcd database has reached its size limit and rejects writes
    why: Running pods continue, but no objects can be created or updated. The usual causes are too many events or objects, or old revisions that were never compacted.
    fix: Compact the history, defragment one member at a time, then run `etcdctl alarm disarm`. Find what is filling the database, or raise --quota-backend-bytes (8 GiB is the suggested maximum).
  zh:
    title: etcd 数据库已达到大小上限，不再接受写入
    why: 正在运行的 Pod 不受影响，但无法创建或更新任何对象。常见原因是事件或对象过多，或旧版本从未压缩。
    fix: 压缩历史版本，逐个成员整理碎片，然后执行 `etcdctl alarm disarm`。找出占用空间的对象，或调高 --quota-backend-bytes（建议不超过 8 GiB）。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd'
      en: the etcd pods in which to run etcdctl
      zh: 可在其中执行 etcdctl 的 etcd Pod
  samples:
    - 'etcdserver: mvcc: database space exceeded'

- id: etcd-disk-slow
  source: etcd-io/etcd server/etcdserver/raft.go; etcd-io/etcd server/storage/wal/wal.go
  severity: critical
  site: [etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api, guesses]
  signal: etcd-slow-fsync
  superseded_by: [etcd-slow-fsync, kernel-disk-full-node]
  patterns:
    - 'slow fdatasync'
    - 'sync duration of {time}, expected less than'
    - 'leader failed to send out heartbeat on time; took too long, leader is overloaded likely from slow disk'
    - 'failed to send out heartbeat on time'
    - 'server is likely overloaded'
  en:
    title: etcd is stalling, probably on a slow disk
    why: Disk syncs should take less than 10 ms. Slower syncs, or CPU starvation, delay API requests and can trigger leader elections.
    fix: Put etcd on a dedicated SSD. Until then, move other writes (logs, images, backups) off this disk.
  zh:
    title: etcd 出现停顿，很可能是磁盘过慢
    why: 磁盘同步应在 10 毫秒内完成。同步过慢或 CPU 不足会拖慢 API 请求，并可能触发领导者选举。
    fix: 为 etcd 配备专用的 SSD；在此之前，把该磁盘上的其他写入（日志、镜像、备份）移走。
  next:
    - node: 'cat /proc/pressure/io'
      en: how long processes stall on disk I/O
      zh: 进程因磁盘 I/O 停顿的时长
  samples:
    - 'slow fdatasync'

- id: etcd-requests-slow
  source: etcd-io/etcd server/etcdserver/txn/util.go
  severity: warning
  site: [etcd]
  role: state
  speakers: cluster
  tags: [blocks-api]
  signal: etcd-slow-fsync
  programs: [etcd]
  superseded_by: etcd-slow-fsync
  patterns:
    - 'apply request took too long'
    - 'apply entries took too long'
    - 'read-only range request … took too long … to execute'
    - 'request … took too long … to execute'
  brief: [etcd is slow, etcd 过慢]
  en:
    title: 'etcd is slow: a request exceeded the warning threshold (100 ms by default)'
    why: The usual causes are a slow or busy disk, CPU starvation, or a client listing many objects at once. Occasional warnings are harmless.
    fix: Check disk latency and CPU on the etcd host if the warning is frequent.
  zh:
    title: etcd 响应缓慢：某个请求超过了告警阈值（默认 100 毫秒）
    why: 常见原因是磁盘过慢或繁忙、CPU 不足，或某个客户端一次列出大量对象。偶尔出现没有影响。
    fix: 如果频繁出现，检查 etcd 所在主机的磁盘延迟和 CPU。
  next:
    - node: 'cat /proc/pressure/io'
      en: how long processes stall on disk I/O
      zh: 进程因磁盘 I/O 停顿的时长
  samples:
    - 'apply request took too long'

- id: etcd-leader-slow
  source: etcd-io/etcd server/etcdserver/read/read.go
  severity: warning
  site: [etcd]
  role: state
  speakers: cluster
  tags: [blocks-api]
  signal: etcd-readindex-slow
  patterns:
    - 'waiting for ReadIndex response took too long, retrying'
    - 'timed out waiting for read index response'
    - 'ignored out-of-date read index response'
  en:
    title: this etcd member is waiting for the leader to confirm a read
    why: Usually the leader is overloaded or the network between the members is slow. It also appears when there is no leader or no quorum.
    fix: Check that a majority of members is running, then the leader's disk and the latency between members.
  zh:
    title: 该 etcd 成员正在等待领导者确认读请求
    why: 通常是领导者过载，或成员之间的网络缓慢。没有领导者或失去多数派时也会出现。
    fix: 确认多数成员在运行，再检查领导者的磁盘和成员之间的网络延迟。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: the members and their nodes
      zh: 各成员及其节点
  samples:
    - 'waiting for ReadIndex response took too long, retrying'

- id: etcd-quorum-missing
  source: etcd-io/etcd server/etcdserver/api/etcdhttp/health.go
  severity: critical
  site: [etcd]
  role: state
  speakers: cluster
  tags: [blocks-api]
  superseded_by: etcd-quorum-lost
  patterns:
    - 'serving /health false; no leader'
    - 'etcdserver: no leader'
    - 'raft.node: {member} lost leader'
    - 'failed to publish local member to cluster through raft'
    - 'publish error: etcdserver: request timed out'
    - 'etcdserver: unhealthy cluster'
  short_why: [2]
  brief: [No leader or quorum, 没有领导者或法定人数]
  en:
    title: an etcd member has no leader or cannot reach a quorum
    why: Writes through this member fail; the others keep working if they still have a majority. Usually members are down or peer port 2380 is blocked. A brief loss during an election is normal.
    fix: Restore the missing members or the network between them. Do not remove members or delete data as a shortcut.
  zh:
    title: 某个 etcd 成员没有领导者，或无法连接多数派
    why: 经由该成员的写入会失败；其他成员如果仍构成多数派，则可继续工作。通常是有成员停止运行，或对等端口 2380 被拦截。选举期间短暂出现属于正常。
    fix: 恢复缺失的成员或它们之间的网络；不要为图省事而移除成员或删除数据。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members are running
      zh: 哪些成员在运行
    - node: 'crictl ps -a --name etcd'
      en: whether etcd is running on this node
      zh: 该节点上的 etcd 是否在运行
  variants:
    - when: {contains: ['etcdserver: unhealthy cluster']}
      en:
        title: 'etcd rejected the operation: too few members are connected'
        why: 'etcd refuses a membership change that could break quorum, and also for a few seconds after members connect. Writes may still work.'
        fix: 'Restore the unreachable members, wait a few seconds and retry.'
      zh:
        title: 'etcd 拒绝了该操作：已连接的成员过少'
        why: 'etcd 会拒绝可能破坏多数派的成员变更，成员刚连接的几秒内也会拒绝。写入可能仍然正常。'
        fix: '恢复不可达的成员，等待几秒后重试。'
  samples:
    - 'serving /health false; no leader'

- id: etcd-election
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: info
  site: [etcd]
  role: state
  speakers: cluster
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
  short_why: [2]
  en:
    title: etcd is holding or has just held a leader election
    why: One election after a restart is normal. Frequent elections point to slow disks, a slow network or a missing member.
    fix: If elections recur, search the etcd log for slow disks or unreachable peers.
  zh:
    title: etcd 正在进行或刚完成领导者选举
    why: 重启后出现一次属于正常。频繁选举说明成员的磁盘或网络过慢，或缺少成员。
    fix: 如果反复选举，在 etcd 日志中查找磁盘过慢或对端不可达的记录。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd'
      en: whether a member is restarting
      zh: 是否有成员在重启
  samples:
    - '8e9e05c52164694d is starting a new election at term 12'

- id: etcd-timeout
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: critical
  site: [etcd]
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
    - 'retrying of unary invoker failed … DeadlineExceeded'
  unless:
    - 'required revision has been compacted'
    - 'context canceled'
  en:
    title: a request to etcd timed out or failed
    why: Usually etcd is overloaded, has a slow disk, is electing a leader or is missing members.
    fix: Check the etcd log for slow disks and unreachable peers.
  zh:
    title: 对 etcd 的请求超时或失败
    why: 通常是 etcd 过载、磁盘过慢、正在选举领导者，或缺少成员。
    fix: 在 etcd 日志中查找磁盘过慢和对端不可达的记录。
  next:
    - kubectl logs -n kube-system -l component=etcd --tail=50
  samples:
    - 'etcdserver: request timed out, possibly due to previous leader failure'

- id: etcd-peer-lost
  source: etcd-io/etcd server/etcdserver/api/rafthttp/probing_status.go
  severity: warning
  site: [etcd]
  role: wrapper
  speakers: cluster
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
    title: this etcd member cannot reach a peer
    why: Usually the peer is down or port 2380 is blocked. A full sending buffer can also mean a slow peer or network. The cluster keeps working as long as it has quorum.
    fix: Check that etcd is running on the peer and that port 2380 is open.
  zh:
    title: 该 etcd 成员无法连接另一个成员
    why: 通常是对端已停止，或 2380 端口被拦截。发送缓冲区已满也可能是对端或网络过慢。只要仍有多数派，集群就能工作。
    fix: 确认对端的 etcd 在运行，且 2380 端口已开放。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members are running
      zh: 哪些成员在运行
  samples:
    - 'health check for peer aaaa000000000002 could not connect: dial tcp 10.0.0.12:2380: connect: connection refused'

- id: etcd-already-bootstrapped
  source: etcd-io/etcd server/etcdserver/bootstrap.go
  severity: critical
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  signal: etcd-initial-cluster-state-existing-wrong
  superseded_by: etcd-initial-cluster-state-existing-wrong
  patterns:
    - 'member {member} has already been bootstrapped'
    - 'has already been bootstrapped'
  en:
    title: this etcd member has no data but is already registered in the cluster
    why: Its data directory is empty or new, and it is trying to bootstrap under an existing member's identity.
    fix: Check that --data-dir and its volume are correct.
  zh:
    title: 该 etcd 成员没有数据，但已在集群中注册
    why: 它的数据目录为空或是新建的，却试图以现有成员的身份引导。
    fix: 确认 --data-dir 及其卷正确。
  last_resort:
    - needs: down
      component: etcd
      en: If the data is lost, run `etcdctl member remove` for the old member against a healthy one, add the host again with `member add`, and start it with --initial-cluster-state=existing.
      zh: 如果数据已丢失，在健康的成员上用 `etcdctl member remove` 移除旧成员，再用 `member add` 重新添加该主机，并以 --initial-cluster-state=existing 启动。
  next:
    - node: 'ls -la /var/lib/etcd/member'
      en: whether the member's data exists
      zh: 该成员的数据是否存在
  samples:
    - 'discovery failed: member 8e9e05c52164694d has already been bootstrapped'

- id: etcd-initial-cluster
  source: etcd-io/etcd server/etcdserver/bootstrap.go
  severity: critical
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  signal: etcd-initial-cluster-state-existing-wrong
  superseded_by: etcd-initial-cluster-state-existing-wrong
  patterns:
    - 'error validating peerURLs {urls...}'
    - 'member count is unequal'
    - 'couldn''t find local name "{name_of}" in the initial cluster configuration'
    - '--initial-cluster has {urls} but missing from --initial-advertise-peer-urls'
  brief: [Wrong --initial-cluster, '--initial-cluster 不对']
  en:
    title: 'etcd cannot start: --initial-cluster does not match this member or the cluster'
    why: The flag must contain this member's --name and --initial-advertise-peer-urls. When joining a cluster, it must also match `etcdctl member list`, and its hostnames must resolve.
    fix: Compare these values and correct the flags. Register a joining member with `etcdctl member add` first.
  zh:
    title: etcd 无法启动：--initial-cluster 与本成员或集群不一致
    why: 该参数必须包含本成员的 --name 和 --initial-advertise-peer-urls。加入集群时，它还必须与 `etcdctl member list` 一致，且其中的主机名能够解析。
    fix: 对比这些值并修正参数。要加入的成员须先用 `etcdctl member add` 注册。
  next:
    - node: 'grep -E ''initial|--name'' /etc/kubernetes/manifests/etcd.yaml'
      en: the name and initial-cluster flags
      zh: name 和 initial-cluster 参数
  samples:
    - 'error validating peerURLs {ClusterID:cdf818194e3a8c32 Members:[&{ID:8e9e05c52164694d}]}: member count is unequal'

- id: etcd-cluster-id
  source: etcd-io/etcd server/etcdserver/api/rafthttp/stream.go
  severity: critical
  site: [etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  signal: etcd-initial-cluster-state-existing-wrong
  superseded_by: etcd-initial-cluster-state-existing-wrong
  patterns:
    - 'cluster ID mismatch'
    - 'request sent was ignored … cluster ID mismatch'
    - 'request cluster ID mismatch'
  en:
    title: two etcd members belong to different clusters
    why: Usually one member was bootstrapped as a separate cluster, with --initial-cluster-state=new or from a restored snapshot. An old cluster may also still list this host's address as a peer.
    fix: Compare the cluster ID of each member with `etcdctl endpoint status -w json` to find the one that does not belong.
  zh:
    title: 两个 etcd 成员属于不同的集群
    why: 通常是某个成员因使用 --initial-cluster-state=new 或从快照恢复，被引导成了独立的集群。也可能是旧集群仍把本机地址列为对端。
    fix: 用 `etcdctl endpoint status -w json` 比较各成员的集群 ID，找出不属于该集群的那个。
  last_resort:
    - needs: down
      component: etcd
      en: If it should be a member and the others have quorum, back up its data directory, then add it as a new member with an empty one.
      zh: 如果它应当是成员且其他成员满足法定人数，先备份其数据目录，再以空目录作为新成员加入。
  samples:
    - 'request sent was ignored by remote peer due to cluster ID mismatch'

- id: etcd-removed
  source: etcd-io/etcd server/etcdserver/api/rafthttp/transport.go
  severity: critical
  site: [etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  signal: etcd-member-removed
  patterns:
    - 'the member has been permanently removed from the cluster'
    - 'data-dir used by this member must be removed'
  brief: [Removed from the etcd cluster, 已被移出 etcd 集群]
  en:
    title: an etcd member was removed from the cluster and cannot rejoin with its old data
    why: Usually an administrator, an operator or `kubeadm reset` removed the member.
    fix: If the member is no longer needed, stop it.
  zh:
    title: 某个 etcd 成员已被移出集群，不能用旧数据重新加入
    why: 通常是管理员、Operator 或 `kubeadm reset` 移除了该成员。
    fix: 如果不再需要该成员，将其停止。
  last_resort:
    - needs: down
      component: etcd
      en: If it should be a member and the others have quorum, back up its data directory, then add it as a new member with an empty one.
      zh: 如果它应当是成员且其他成员满足法定人数，先备份其数据目录，再以空目录作为新成员加入。
  samples:
    - 'the member has been permanently removed from the cluster'

- id: etcd-removed-peer-calls
  source: etcd-io/etcd server/etcdserver/api/rafthttp/http.go
  severity: info
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'rejected stream from remote peer because it was removed'
    - 'rejected the stream from peer {peer} since it was removed'
  en:
    title: a removed etcd member keeps trying to connect
    why: The member that wrote this is working, and correctly refuses a peer that was removed from the cluster.
    fix: Stop etcd on the host that was removed. Leave the remaining members as they are.
  zh:
    title: 已被移除的 etcd 成员仍在尝试连接
    why: 写下这条日志的成员工作正常，它拒绝了一个已被移出集群的对端，这是正确的。
    fix: 在被移除的主机上停止 etcd。其余成员不要改动。
  samples:
    - 'rejected stream from remote peer because it was removed'

- id: etcd-data-corrupt
  aliases: etcd-damaged
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: critical
  site: [etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api, guesses]
  signal: etcd-data-corrupt
  matches_info: true
  patterns:
    - 'etcdserver: corrupt cluster'
    - 'alarm raised … CORRUPT'
    - 'alarm:CORRUPT'
    - 'found data inconsistency with peers'
    - 'walpb: crc mismatch'
    - 'wal: crc mismatch'
    - 'snap: crc mismatch'
    - 'freepages: failed to get all reachable pages'
    - 'failed to find database snapshot file'
    - 'failed to recover v3 backend from snapshot'
    - 'failed to find [SNAPSHOT-INDEX].snap.db'
    - 'was the raft log corrupted, truncated, or lost?'
    - '(*Bucket).pageNode'
    - 'database file ({file} index {found}) does not match with snapshot'
  brief: [Data is corrupt, 数据已损坏]
  en:
    title: stored data is corrupt or inconsistent, usually an etcd member's
    why: The usual causes are a power failure, a full disk or a failing disk. Other programs that use bbolt or Raft, such as containerd, print some of the same errors about their own data.
    fix: If the error comes from etcd, identify the member (`etcdctl alarm list` shows the member of a CORRUPT alarm) and back up its data directory.
  zh:
    title: 存储的数据已损坏或不一致，通常是某个 etcd 成员的数据
    why: 常见原因是断电、磁盘写满或磁盘故障。containerd 等使用 bbolt 或 Raft 的程序在自身数据损坏时，也会输出其中一些错误。
    fix: 如果错误来自 etcd，确定受影响的成员（`etcdctl alarm list` 会显示 CORRUPT 告警对应的成员），并备份其数据目录。
  last_resort:
    # After `kubeadm init` and every upgrade, the manifest names this member alone: kubernetes/kubernetes cmd/kubeadm/app/phases/etcd/local.go.
    - needs: down
      component: etcd
      distribution: kubeadm
      en: 'If the others have quorum, run `kubeadm reset` on that node and rejoin it as a control-plane node. Do not just empty the directory: the member may then start a new, empty cluster. Without a healthy majority, restore a snapshot; changes made since the snapshot are lost.'
      zh: 如果其他成员仍构成多数派，在该节点上执行 `kubeadm reset`，再作为控制平面节点重新加入。不要只清空目录：该成员可能因此启动一个新的空集群。如果健康成员不足多数，则从快照恢复；快照之后的更改会丢失。
    - needs: down
      component: etcd
      en: If the others have quorum, remove it and add it again with an empty directory. Otherwise restore the latest snapshot; later changes are lost.
      zh: 如果其他成员仍构成多数派，移除该成员，再以空目录重新加入；否则从最近的快照恢复，快照之后的变更会丢失。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd'
      en: whether other members are healthy
      zh: 其他成员是否健康
    - node: ls -l /var/lib/etcd/member/snap /var/lib/etcd/member/wal; dmesg | grep -iE 'i/o error|ext4|xfs' | tail
      en: whether the disk reports errors
      zh: 磁盘是否报错
  variants:
    - when: {programs: [etcd]}
      en:
        title: the data of an etcd member is corrupt
        why: The usual causes are a power failure during a write, a disk that acknowledges writes too early, or a data directory restored from a different point in time. The cluster's data is safe as long as a majority of members are healthy.
        fix: Back up the member's data directory, usually /var/lib/etcd, and check that a majority of members are healthy.
      zh:
        title: etcd 成员的数据已损坏
        why: 常见原因：写入时断电、磁盘过早确认写入，或恢复了其他时间的数据目录。只要多数成员正常，集群数据就是安全的。
        fix: 备份该成员的数据目录（通常是 /var/lib/etcd），并确认多数成员健康。
  samples:
    - 'walpb: crc mismatch'

- id: etcd-clock-drift
  aliases: etcd-clocks
  source: etcd-io/etcd server/etcdserver/api/rafthttp/probing_status.go
  severity: warning
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  signal: etcd-clock-drift
  patterns:
    - 'prober found high clock drift'
    - 'the clock difference against peer {peer} is too high'
  en:
    title: the clocks of two etcd hosts differ by more than a second
    why: etcd tolerates this, but larger clock drift can break certificate and token validation. High network latency also inflates the measured drift.
    fix: Enable time synchronization (chronyd) on all control-plane nodes.
  zh:
    title: 两台 etcd 主机的时钟相差超过一秒
    why: etcd 本身能够容忍，但更大的时钟偏差可能导致证书和令牌校验失败。网络延迟过高也会使测得的偏差变大。
    fix: 在所有控制平面节点上启用时间同步（chronyd）。
  next:
    - node: chronyc tracking || timedatectl status
      en: 'on each control-plane node: the clock''s sync status and offset'
      zh: 在每个控制平面节点上执行：时钟是否同步，偏差多少？
  samples:
    - 'prober found high clock drift'

- id: etcd-rejected-client
  source: etcd-io/etcd server/embed/config_logging.go
  severity: warning
  site: [etcd]
  role: wrapper
  speakers: cluster
  tags: [blocks-api]
  superseded_by: etcd-cert-expired
  patterns:
    - 'rejected connection … error="remote error: tls: bad certificate"'
    - 'rejected connection from "{client}" (error "{reason...}'
    - 'rejected connection … error="{reason...}'
  unless: ['EOF']
  en:
    title: etcd rejected a connection
    why: Usually the client's certificate is missing, expired or signed by a different CA, or the client does not trust etcd's certificate. The client may also have used plain HTTP or disconnected during the handshake.
    fix: Check the expiry dates of the certificates in /etc/kubernetes/pki. If the client is a monitoring agent, give it a client certificate or point it at metrics port 2381.
  zh:
    title: etcd 拒绝了一个连接
    why: 通常是客户端证书缺失、已过期或由其他 CA 签发，或者客户端不信任 etcd 的证书。也可能是客户端使用了明文 HTTP，或在握手期间断开了连接。
    fix: 检查 /etc/kubernetes/pki 中证书的有效期。如果客户端是监控代理，为它配置客户端证书，或让它改用指标端口 2381。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  samples:
    - 'rejected connection from "10.0.0.12:41312" (error "remote error: tls: bad certificate", ServerName "")'

- id: etcd-noise
  source: etcd-io/etcd server/embed/config.go; etcd-io/etcd server/auth/store.go
  severity: harmless
  site: [etcd]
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
    - 'closed TCP streaming connection with remote peer'
    - 'restarting local member'
    - 'Running http and grpc server on single port'
  en:
    title: 'routine etcd messages'
    why: Some come from load balancers and health checks that open a connection and close it immediately.
    fix: Usually nothing to do. Investigate frequent leader changes, and enable TLS if etcd is "serving client traffic insecurely" on an address that other hosts can reach.
  zh:
    title: etcd 的常规消息
    why: 其中一些来自负载均衡器和健康检查，它们建立连接后立即关闭。
    fix: 通常无需处理。如果领导者频繁更换，请查明原因；如果 etcd 在其他主机可访问的地址上报告“serving client traffic insecurely”，请启用 TLS。
  samples:
    - 'simple token is not cryptographically signed'

- id: etcd-future-revision
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: info
  site: [etcd]
  role: cause
  speakers: any
  patterns:
    - 'etcdserver: mvcc: required revision is a future revision'
  en:
    title: 'a client requested a revision that etcd has not reached'
    why: 'Usually etcd was restored from a snapshot and the client remembers a later revision. Without a restore, repeated errors can mean that the members'' data differs.'
    fix: 'After a restore, restart the API servers and other etcd clients. Otherwise compare the members'' revisions with `etcdctl endpoint status --cluster -w json`.'
  zh:
    title: '客户端请求的修订版本超出了 etcd 当前的版本'
    why: '通常是 etcd 从快照恢复过，而客户端仍记着更新的修订版本。如果没有恢复过，反复报错可能说明各成员的数据不一致。'
    fix: '恢复之后，重启 API Server 和其他 etcd 客户端；否则用 `etcdctl endpoint status --cluster -w json` 比较各成员的修订版本。'
  samples:
    - 'etcdserver: mvcc: required revision is a future revision'

- id: etcd-learner
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: warning
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'can only promote a learner member which is in sync with leader'
    - 'rejecting promote learner: learner is not ready'
    - 'too many learner members in cluster'
    - 'rpc not supported for learner'
  en:
    title: a new etcd member is still a learner and cannot vote yet
    why: A learner must catch up with the leader before it is promoted. With a large database or a slow disk, this takes minutes. By default, a cluster allows only one learner at a time.
    fix: Wait and retry. `etcdctl member list` shows whether an earlier attempt left a learner behind; etcd allows only one by default.
  zh:
    title: 新的 etcd 成员仍是学习者，尚不能参与投票
    why: 学习者必须追上领导者才能被提升。数据量大或磁盘慢时需要数分钟。默认情况下，集群同时只允许一个学习者。
    fix: 稍后重试。`etcdctl member list` 可以显示先前的尝试是否遗留了学习者；etcd 默认只允许一个。
  variants:
    - when: {contains: ['rpc not supported for learner']}
      certain: true
      en:
        title: 'the request went to an etcd learner, which cannot serve it'
        why: 'A learner serves only status requests and serializable reads until it is promoted.'
        fix: 'Send the request to a voting member, or promote the learner with `etcdctl member promote` once it has caught up.'
      zh:
        title: '请求发给了 etcd 学习者，而它无法处理'
        why: '学习者在被提升之前，只处理状态请求和可串行化读。'
        fix: '把请求发给有投票权的成员，或在学习者追上后用 `etcdctl member promote` 提升它。'
  samples:
    - 'etcdserver: can only promote a learner member which is in sync with leader'

- id: etcd-member-change-refused
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: warning
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 're-configuration failed due to not enough started members'
    - 'rejecting member add request; not enough healthy members'
    - 'rejecting member remove request; not enough healthy members'
    - 'rejecting member add; started member will be less than quorum'
    - 'rejecting member remove; started member will be less than quorum'
  en:
    title: 'etcd rejected a membership change: too few members are healthy'
    why: The change could break quorum and block all writes.
    fix: Restore the unhealthy members, then retry the change. To replace a permanently failed member, remove it before adding the new one.
  zh:
    title: etcd 拒绝变更成员：健康成员过少
    why: 此变更可能使集群失去多数派，从而阻塞所有写入。
    fix: 先恢复不健康的成员，再重试变更。如果要替换已永久故障的成员，先移除它，再添加新成员。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members are running
      zh: 哪些成员在运行
  samples:
    - 'etcdserver: re-configuration failed due to not enough started members'

# kube-apiserver.

- id: apiserver-etcd-refused
  source: unconfirmed
  severity: critical
  site: [api-server, etcd]
  role: wrapper
  speakers: cluster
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
  brief: [Cannot connect to etcd, 无法连接 etcd]
  en:
    title: the API server or another client cannot connect to etcd
    why: Usually etcd is down or restarting, the port is blocked, or etcd rejects the client certificate. The API server needs at least one reachable member of a cluster that has quorum.
    fix: Check that etcd is running at that address and that its port is reachable, and read its log.
  zh:
    title: API Server 或其他客户端无法连接 etcd
    why: 通常是 etcd 已停止或正在重启、端口被拦截，或 etcd 拒绝了客户端证书。API Server 至少要能连接一个成员，且该 etcd 集群仍有多数派。
    fix: 确认该地址上的 etcd 在运行且端口可达，并查看它的日志。
  next:
    - node: 'crictl ps -a --name etcd'
      en: whether etcd is running
      zh: etcd 是否在运行
  samples:
    - '"command failed" err="unable to create storage backend: config (&{...}), err (context deadline exceeded)"'

- id: apiserver-etcd-certificate
  source: unconfirmed
  severity: critical
  site: [api-server, etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  signal: apiserver-etcd-unreachable
  superseded_by: apiserver-etcd-unreachable
  patterns:
    - 'createTransport failed to connect to {server...}:2379 … authentication handshake failed: remote error: tls: {reason...}"'
    - 'createTransport failed to connect to {server...}:2379 … authentication handshake failed: x509: {reason...}"'
  unless: [has expired]
  short_why: [2]
  en:
    title: 'the TLS handshake with etcd failed: {reason}'
    why: etcd is reachable. `remote error` usually means that etcd rejected the certificate of its client, typically the API server; `x509` means that the client rejected etcd's.
    fix: Check the client's CA, certificate and key (--etcd-cafile, --etcd-certfile and --etcd-keyfile for kube-apiserver), and the expiry dates and hostnames of the certificates.
  zh:
    title: '与 etcd 的 TLS 握手失败：{reason}'
    why: etcd 可达。`remote error` 通常表示 etcd 拒绝了客户端（一般是 API Server）的证书；`x509` 表示客户端拒绝了 etcd 的证书。
    fix: 检查客户端的 CA、证书和密钥（kube-apiserver 为 --etcd-cafile、--etcd-certfile 和 --etcd-keyfile），以及证书的有效期和主机名。
  next:
    - node: 'grep -- --etcd /etc/kubernetes/manifests/kube-apiserver.yaml'
      en: which etcd certificate files the API server uses
      zh: API Server 使用的 etcd 证书文件
  samples:
    - 'grpc: addrConn.createTransport failed to connect to {https://10.0.0.10:2379 0  <nil>}. Err :connection error: desc = "transport: authentication handshake failed: remote error: tls: bad certificate". Reconnecting...'

- id: apiserver-token-expired
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/filters/authentication.go; kubernetes/kubernetes pkg/serviceaccount/claims.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'Unable to authenticate the request … service account token has expired'
    - 'invalid bearer token, service account token has expired'
    - 'Unable to authenticate the request … token is expired'
    - 'Unable to authenticate the request … Token has expired'
  short_why: [2]
  en:
    title: a client is using an expired token
    why: Service account tokens mounted in pods are rotated. Usually the client never reloaded its token, or the token was copied out of the cluster. A user's OIDC token can also expire.
    fix: Identify the client by its source IP in the API server's audit log. Restart it, and upgrade its Kubernetes client library to one that reloads the token file. Replace a copied or OIDC token.
  zh:
    title: 某个客户端使用的令牌已过期
    why: 挂载到 Pod 中的服务账号令牌会轮换。通常是客户端没有重新读取令牌，或者令牌被复制到集群外使用。用户的 OIDC 令牌也会过期。
    fix: 根据 API Server 审计日志中的源 IP 找出客户端。重启它，并把其 Kubernetes 客户端库升级到会重新读取令牌文件的版本。复制的令牌或 OIDC 令牌需要更换。
  samples:
    - '"Unable to authenticate the request" err="[invalid bearer token, service account token has expired]"'

- id: apiserver-token-foreign
  source: kubernetes/kubernetes pkg/serviceaccount/claims.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: cluster
  tags: [blocks-api, guesses]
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
  brief: [Token rejected, 令牌被拒绝]
  en:
    title: a token was rejected, usually a bearer token sent to the API server
    why: A service account token may be signed with a different key, or its pod, Secret or account may have been deleted. For a joining kubelet, the bootstrap token is usually expired or unknown. Other programs also print the go-jose error when a key does not match.
    fix: Restart pods that log "Unauthorized" so that they get new tokens, and check that sa.key is identical on all control-plane nodes. For a new node, run `kubeadm token create`.
  zh:
    title: 某个令牌被拒绝，通常是发给 API Server 的 Bearer 令牌
    why: 服务账号令牌可能由另一把密钥签名，或者对应的 Pod、Secret 或服务账号可能已被删除。对于正在加入的 kubelet，通常是引导令牌已过期或不存在。其他程序在密钥不匹配时也会输出 go-jose 错误。
    fix: 重启日志中出现“Unauthorized”的 Pod，使其获得新令牌，并核对各控制平面节点的 sa.key 是否相同。对于新节点，执行 `kubeadm token create`。
  next:
    - node: 'openssl sha256 /etc/kubernetes/pki/sa.pub'
      en: the hash must match on every control-plane node
      zh: 各控制平面节点上的哈希必须相同
  samples:
    - '"Unable to authenticate the request" err="[invalid bearer token, square/go-jose: error in cryptographic primitive]"'

- id: apiserver-client-certificate
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/filters/authentication.go
  severity: critical
  site: [api-server]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  signal: client-cert-expired
  superseded_by: client-cert-expired
  patterns: 'Unable to authenticate the request … x509: certificate has expired'
  unless: ['is before']
  brief: [Client certificate not valid, 客户端证书不在有效期内]
  en:
    title: a client presented an expired or not yet valid certificate to the API server
    why: Usually the certificate of a kubelet, the scheduler or the controller manager was not renewed, or a user has an old kubeconfig. A wrong clock has the same effect.
    fix: Run `kubeadm certs check-expiration` on each control-plane node, renew expired certificates and restart the static pods. If all are valid, check the kubelets and users' kubeconfigs.
  zh:
    title: 某个客户端向 API Server 出示了已过期或尚未生效的证书
    why: 通常是 kubelet、调度器或控制器管理器的证书没有续期，或某个用户的 kubeconfig 过旧。时钟不准也会如此。
    fix: 在每个控制平面节点上执行 `kubeadm certs check-expiration`，续期已过期的证书并重启静态 Pod。如果都有效，检查各 kubelet 和用户的 kubeconfig。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificates have expired
      zh: 哪些证书已过期
  samples:
    - '"Unable to authenticate the request" err="[x509: certificate has expired or is not yet valid: current time 2026-03-18T10:11:12Z is after 2026-03-10T08:30:00Z, verifying certificate SN=4892371, SKID=, AKID=5A:1F failed: x509: certificate has expired or is not yet valid]"'

- id: apiserver-start-hook
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/hooks.go
  severity: critical
  site: [api-server]
  role: wrapper
  speakers: cluster
  tags: [blocks-api]
  patterns: 'PostStartHook "{hook}" failed: {reason...}'
  short_why: [2]
  brief: [Startup hook failed, 启动钩子失败]
  en:
    title: 'the API server exited during startup: hook {hook} failed'
    why: 'The error is: {reason}. A slow or unreachable etcd is the usual cause.'
    fix: Check etcd and its disk, then the load on the control plane.
  zh:
    title: 'API Server 在启动过程中退出：钩子 {hook} 失败'
    why: '错误为：{reason}。通常是 etcd 过慢或不可达。'
    fix: 先检查 etcd 及其磁盘，再检查控制平面的负载。
  samples:
    - 'PostStartHook "rbac/bootstrap-roles" failed: unable to initialize roles: timed out waiting for the condition'

- id: apiserver-client-unknown-ca
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/endpoints/filters/authentication.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  patterns: 'Unable to authenticate the request … x509: certificate signed by unknown authority'
  brief: [Client certificate not trusted, 客户端证书不受信任]
  en:
    title: a client presented a certificate from a CA that the API server does not trust
    why: Usually its kubeconfig predates the current CA or belongs to another cluster. In the log of an aggregated API such as metrics-server, the front-proxy CA usually does not match.
    fix: Issue a new kubeconfig for that client. For an aggregated API, check that kube-apiserver's --proxy-client-cert-file is signed by --requestheader-client-ca-file.
  zh:
    title: 客户端出示的证书来自 API Server 不信任的 CA
    why: 通常是其 kubeconfig 早于当前的 CA，或属于其他集群。如果出现在 metrics-server 等聚合 API 的日志中，通常是 front-proxy CA 不匹配。
    fix: 为该客户端重新签发 kubeconfig。对于聚合 API，确认 kube-apiserver 的 --proxy-client-cert-file 由 --requestheader-client-ca-file 签发。
  variants:
    - when: {contains: ['https://', 'oidc']}
      certain: true
      en:
        title: 'the API server does not trust the certificate of the service that verifies tokens'
        why: 'The TLS connection to a token webhook or OIDC issuer failed, so tokens cannot be verified. For an aggregated API, that service is kube-apiserver.'
        fix: 'Add the CA of the URL in the message to the webhook''s kubeconfig, --oidc-ca-file or the authentication configuration.'
      zh:
        title: 'API Server 不信任令牌校验服务的证书'
        why: '到令牌 Webhook 或 OIDC 签发方的 TLS 连接失败，因此无法校验令牌。对于聚合 API，该服务是 kube-apiserver。'
        fix: '把消息中 URL 对应的 CA 加入 Webhook 的 kubeconfig、--oidc-ca-file 或认证配置。'
  samples:
    - '"Unable to authenticate the request" err="[x509: certificate signed by unknown authority, verifying certificate SN=4892371, SKID=, AKID=5A:1F failed: x509: certificate signed by unknown authority]"'

- id: apiserver-aggregated-api
  source: kubernetes/kubernetes staging/src/k8s.io/kube-aggregator/pkg/controllers/status/remote/remote_available_controller.go
  severity: warning
  site: [api-server, service]
  role: wrapper
  speakers: cluster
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
    title: the API server is not getting a valid response from an aggregated API
    why: Usually the pods behind the APIService, often metrics-server, are down or unreachable. This can break `kubectl top`, autoscaling and namespace deletion.
    fix: Fix the pods behind the APIService. If they are healthy, check that the control plane can reach their port. If the add-on was uninstalled, delete its APIService.
  zh:
    title: API Server 没有得到聚合 API 的有效响应
    why: 通常是 APIService 背后的 Pod（多为 metrics-server）已停止或不可达。这可能影响 `kubectl top`、自动扩缩和命名空间删除。
    fix: 修复该 APIService 背后的 Pod。如果它们正常，确认控制平面能访问其端口。如果附加组件已卸载，删除其 APIService。
  next:
    - run: 'kubectl get apiservices'
      en: which APIService is unavailable
      zh: 哪个 APIService 不可用
  samples:
    - 'v1beta1.metrics.k8s.io failed with: failing or missing response from https://10.96.12.34:443/apis/metrics.k8s.io/v1beta1: Get "https://10.96.12.34:443/apis/metrics.k8s.io/v1beta1": dial tcp 10.96.12.34:443: connect: connection refused'

- id: apiserver-openapi
  source: kubernetes/kubernetes staging/src/k8s.io/kube-aggregator/pkg/controllers/openapi/controller.go
  severity: info
  site: [api-server]
  role: wrapper
  speakers: cluster
  tags: [blocks-api]
  superseded_by: apiservice-unavailable
  patterns:
    - 'loading OpenAPI spec for "{service}" failed with: {reason...}'
    - 'failed to download {service}: failed to retrieve openAPI spec'
    - 'Error updating APIService "{service}" with err: {reason...}'
  en:
    title: 'the API server cannot load the OpenAPI spec of {service}'
    why: Usually the add-on that serves it (metrics-server for metrics.k8s.io) is starting or down. Built-in APIs are not affected.
    fix: Check the add-on's pods if the error persists.
  zh:
    title: 'API Server 无法加载 {service} 的 OpenAPI 规范'
    why: 通常是提供它的附加组件（metrics.k8s.io 对应 metrics-server）正在启动或已停止。内置 API 不受影响。
    fix: 如果持续报错，检查该附加组件的 Pod。
  next:
    - run: 'kubectl get apiservices'
      en: whether the APIService is available
      zh: 该 APIService 是否可用
  samples:
    - 'loading OpenAPI spec for "v1beta1.metrics.k8s.io" failed with: failed to retrieve openAPI spec, http error: ResponseCode: 503, Body: service unavailable'

- id: apiserver-encryption-key
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/options/encryptionconfig/config.go; kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/storage/etcd3/store.go
  severity: critical
  site: [api-server]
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
    why: Usually the objects were encrypted with a key that is missing from --encryption-provider-config or differs between control-plane nodes. With KMS, the plugin may be unreachable.
    fix: Restore the old key to the configuration on every control-plane node and restart the API servers; the data is unreadable without that key. With KMS, check the plugin first.
  zh:
    title: API Server 无法解密 etcd 中的对象
    why: 通常是加密这些对象所用的密钥不在 --encryption-provider-config 中，或各控制平面节点的密钥不一致。使用 KMS 时，也可能是其插件不可达。
    fix: 在每个控制平面节点上将原密钥恢复到配置中，然后重启 API Server；没有该密钥就无法读取数据。使用 KMS 时，先检查其插件。
  samples:
    - 'Internal error occurred: unable to transform key "/registry/secrets/shop/tls": no matching prefix found'

- id: apiserver-flag-unknown
  source: unconfirmed
  severity: critical
  site: [api-server]
  role: cause
  speakers: [pod, node]
  patterns:
    - 'Error: unknown flag: {flag}'
    - '"command failed" err="unknown flag: {flag}'
  brief: ['Unknown flag {flag}', '未知参数 {flag}']
  en:
    title: 'this version does not recognize the flag {flag}'
    why: 'The flag is misspelled, is not supported by this version, or is being passed to the wrong program.'
    fix: 'Correct the command or the container''s args. Check the release notes to see whether {flag} was added or removed.'
  zh:
    title: '该版本不支持参数 {flag}'
    why: '参数拼写有误、不受该版本支持，或被传给了其他程序。'
    fix: '修正命令或容器的 args。在发行说明中查看 {flag} 是否为新增或已被移除。'
  variants:
    - when: {programs: [kube-apiserver, kube-controller-manager, kube-scheduler, etcd]}
      certain: true
      en:
        title: 'this version does not recognize the flag {flag}'
        why: 'The flag is misspelled or does not exist in this version. For example, kube-apiserver removed --insecure-port in 1.24 and --cloud-provider in 1.33.'
        fix: 'Correct or remove {flag}, or use a version that has it. For a control-plane component, edit its static pod manifest in /etc/kubernetes/manifests.'
      zh:
        title: '该版本不支持参数 {flag}'
        why: '该参数拼写有误，或在该版本中不存在。例如，kube-apiserver 在 1.24 中移除了 --insecure-port，在 1.33 中移除了 --cloud-provider。'
        fix: '改正或删除 {flag}，或使用支持它的版本。如果是控制平面组件，请修改 /etc/kubernetes/manifests 中它的静态 Pod 清单。'
      next:
        - node: 'grep -rn -- {flag} /etc/kubernetes/manifests'
          en: which manifest sets the flag
          zh: 哪个清单设置了该参数
    - when: {contains: [insecure-port]}
      certain: true
      en:
        title: 'this version does not recognize the flag {flag}'
        why: 'The flag is misspelled or does not exist in this version. For example, kube-apiserver removed --insecure-port in 1.24 and --cloud-provider in 1.33.'
        fix: 'Correct or remove {flag}, or use a version that has it. For a control-plane component, edit its static pod manifest in /etc/kubernetes/manifests.'
      zh:
        title: '该版本不支持参数 {flag}'
        why: '该参数拼写有误，或在该版本中不存在。例如，kube-apiserver 在 1.24 中移除了 --insecure-port，在 1.33 中移除了 --cloud-provider。'
        fix: '改正或删除 {flag}，或使用支持它的版本。如果是控制平面组件，请修改 /etc/kubernetes/manifests 中它的静态 Pod 清单。'
      next:
        - node: 'grep -rn -- {flag} /etc/kubernetes/manifests'
          en: which manifest sets the flag
          zh: 哪个清单设置了该参数
  samples:
    - 'Error: unknown flag: --insecure-port'

- id: apiserver-admission-plugin-unknown
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/options/admission.go
  severity: critical
  site: [api-server]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - '-admission-plugins plugin "{plugin}" is unknown'
    - 'unknown admission plugin: {plugin}'
  brief: [Unknown admission plugin, 未知的准入插件]
  en:
    title: 'kube-apiserver cannot start: unknown admission plugin {plugin}'
    why: The name is misspelled or the plugin was removed, as PodSecurityPolicy was in 1.25.
    fix: 'Correct or remove {plugin} in the admission plugin flags in the API server''s manifest. With kubeadm, also change the kubeadm-config ConfigMap, or the next upgrade restores the old value.'
  zh:
    title: 'kube-apiserver 无法启动：未知的准入插件 {plugin}'
    why: 名称拼写有误，或该插件已被移除，例如 PodSecurityPolicy 已在 1.25 中移除。
    fix: '在 API Server 清单的准入插件参数中改正或删除 {plugin}。使用 kubeadm 时，还要修改 ConfigMap kubeadm-config，否则下次升级会恢复旧值。'
  next:
    - node: grep -n admission-plugins /etc/kubernetes/manifests/kube-apiserver.yaml
      en: which plugins are set
      zh: 已设置的插件
  samples:
    - '"command failed" err="enable-admission-plugins plugin \"PodSecurityPolicy\" is unknown"'

- id: apiserver-token-options
  source: kubernetes/kubernetes pkg/kubeapiserver/options/authentication.go
  severity: critical
  site: [api-server]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'service-account-issuer is a required flag'
    - 'service-account-key-file is a required flag'
  brief: [Required flags are missing, 缺少必需的参数]
  en:
    title: 'kube-apiserver cannot start: the service account token flags are missing'
    why: These flags have been required since 1.20.
    fix: Set --service-account-issuer (usually https://kubernetes.default.svc.cluster.local), --service-account-signing-key-file and --service-account-key-file. Use the same key pair as kube-controller-manager.
  zh:
    title: kube-apiserver 无法启动：缺少服务账号令牌相关参数
    why: 自 1.20 起必须设置这些参数。
    fix: 设置 --service-account-issuer（通常为 https://kubernetes.default.svc.cluster.local）、--service-account-signing-key-file 和 --service-account-key-file。使用与 kube-controller-manager 相同的密钥对。
  samples:
    - '"command failed" err="[service-account-issuer is a required flag, --service-account-signing-key-file and --service-account-issuer are required flags]"'

- id: apiserver-port-taken
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/options/serving.go
  severity: critical
  site: [api-server]
  role: cause
  speakers: cluster
  tags: [port-in-use, blocks-api]
  patterns:
    - 'failed to create listener: failed to listen on {address}: listen tcp {again}: bind: address already in use'
    - 'failed to listen on {address}: listen tcp … address already in use'
  brief: [Port is in use, 端口被占用]
  en:
    title: 'cannot listen on {address}: the port is already in use'
    why: Often the previous process is still running, or a second control plane (k3s, minikube) is on the same host.
    fix: After a restart, wait a minute. Then find the process with `ss -ltnp` and stop it if it should not be running.
  zh:
    title: '无法监听 {address}：端口已被占用'
    why: 常见原因是旧进程仍在运行，或同一主机上还有另一个控制平面（k3s、minikube）。
    fix: 重启后先等一分钟，再用 `ss -ltnp` 找出进程；如果它不该运行，将其停止。
  next:
    - node: 'ss -ltnp'
      en: which process is listening on the port
      zh: 哪个进程占用了端口
  samples:
    - '"command failed" err="failed to create listener: failed to listen on 0.0.0.0:6443: listen tcp 0.0.0.0:6443: bind: address already in use"'

- id: apiserver-no-address
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/options/server_run_options.go
  severity: critical
  site: [api-server]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'Unable to find suitable network address'
    - 'no default routes found in "/proc/net/route"'
    - 'unable to select an IP from default routes'
    - 'failed to select a host interface'
  en:
    title: 'the host''s IP address cannot be detected: there is no usable default route'
    why: Kubernetes components use the address of the interface that has the default route. An offline host often has none.
    fix: 'Add a default route, or set the address: --advertise-address, or --node-ip for kubelet and k3s.'
  zh:
    title: 无法检测本机的 IP 地址：没有可用的默认路由
    why: Kubernetes 组件使用默认路由所在网卡的地址。离线主机往往没有默认路由。
    fix: 添加默认路由，或指定地址：--advertise-address；kubelet 和 k3s 用 --node-ip。
  next:
    - node: 'ip route'
      en: whether there is a default route
      zh: 是否有默认路由
  samples:
    - 'Unable to find suitable network address.error=''no default routes found in "/proc/net/route" or "/proc/net/ipv6_route"''. Try to set the AdvertiseAddress directly or provide a valid BindAddress to fix this.'

- id: apiserver-missing-file
  source: unconfirmed
  severity: critical
  site: [api-server]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  superseded_by: apiserver-flag-file-not-mounted
  patterns:
    - 'open /etc/kubernetes/pki/{file}: no such file or directory'
    - 'stat /etc/kubernetes/pki/{file}: no such file or directory'
  brief: [Certificate or key missing, 缺少证书或密钥]
  en:
    title: 'the certificate or key file /etc/kubernetes/pki/{file} is missing'
    why: The file was deleted or never created on this node, or the static pod does not mount its directory.
    fix: 'Restore the file from a backup. With kubeadm, you can recreate it with `kubeadm init phase certs` followed by the certificate name and the cluster''s `--config`. Do not regenerate the CA files or sa.key: copy them from another control-plane node or a backup.'
  zh:
    title: '缺少证书或密钥文件 /etc/kubernetes/pki/{file}'
    why: 该文件已被删除、从未在该节点上创建，或静态 Pod 没有挂载其目录。
    fix: 从备份恢复该文件。kubeadm 集群可用 `kubeadm init phase certs` 加证书名称和集群的 `--config` 重建。不要重新生成 CA 文件或 sa.key，应从其他控制平面节点或备份复制。
  next:
    - node: 'ls -l /etc/kubernetes/pki'
      en: which files exist
      zh: 现有的文件
  samples:
    - 'open /etc/kubernetes/pki/apiserver.crt: no such file or directory'

- id: apiserver-node-authorizer
  source: kubernetes/kubernetes plugin/pkg/auth/authorizer/node/node_authorizer.go
  severity: harmless
  site: [api-server]
  role: noise
  speakers: cluster
  patterns: 'no relationship found between node ''{node}'' and this object'
  en:
    title: 'the API server sees no pod on the kubelet''s node that uses the requested object'
    why: The node authorizer can lag briefly after a pod is scheduled or deleted.
    fix: Nothing to do unless a pod is stuck; then check its events.
  zh:
    title: API Server 未发现该 kubelet 的节点上有 Pod 使用所请求的对象
    why: Pod 刚调度或刚删除时，节点鉴权器可能短暂滞后。
    fix: 无需处理；如果某个 Pod 因此卡住，查看它的事件。
  samples:
    - 'secrets "tls" is forbidden: User "system:node:node-1" cannot get resource "secrets" in API group "" in the namespace "shop": no relationship found between node ''node-1'' and this object'

- id: mount-not-authorized
  source: kubernetes/kubernetes plugin/pkg/auth/authorizer/node/node_authorizer.go
  severity: warning
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: cluster
  event_reasons: [FailedMount]
  patterns: 'MountVolume.SetUp failed for volume "{volume}" : {what...} is forbidden: User "system:node:{machine}" … no relationship found between node'
  short_why: [2]
  en:
    title: 'the kubelet is forbidden to mount volume {volume} ({what})'
    why: A kubelet can only read objects used by pods on its own node. The node authorizer can lag briefly after a pod is scheduled or deleted.
    fix: If the pod is still stuck after a few minutes, check that the node name in the message matches the pod's node. If a controller manages the pod, delete it so that it is recreated.
  zh:
    title: 'kubelet 无权挂载卷 {volume}（{what}）'
    why: kubelet 只能读取本节点上的 Pod 所使用的对象。Pod 刚调度或刚删除时，节点鉴权器可能短暂滞后。
    fix: 如果几分钟后 Pod 仍然卡住，核对消息中的节点名与 Pod 所在的节点是否一致。如果该 Pod 由控制器管理，删除它以便重建。
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "settings" : configmaps "shop-settings" is forbidden: User "system:node:wrk-1" cannot get resource "configmaps" in API group "" in the namespace "shop": no relationship found between node ''wrk-1'' and this object'

- id: apiserver-range-full
  source: kubernetes/kubernetes pkg/registry/core/service/storage/alloc.go
  severity: critical
  site: [api-server]
  role: cause
  certain: true
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'failed to allocate a serviceIP: range is full'
    - 'failed to allocate a nodePort: range is full'
    - 'failed to allocate IP … range is full'
  en:
    title: the cluster has run out of Service IPs or node ports
    why: Each Service with a cluster IP uses one address. NodePort and LoadBalancer Services also use node ports (30000–32767 by default).
    fix: Delete unused Services. For more IPs, add a ServiceCIDR (Kubernetes 1.33 and later); for more ports, widen --service-node-port-range.
  zh:
    title: 集群的 Service IP 或节点端口已用尽
    why: 每个带集群 IP 的 Service 占用一个地址。NodePort 和 LoadBalancer 类型还占用节点端口（默认 30000–32767）。
    fix: 删除不再使用的 Service。地址不足时添加 ServiceCIDR（Kubernetes 1.33 起）；端口不足时扩大 --service-node-port-range。
  next:
    - run: 'kubectl get svc -A'
      en: which Services are no longer needed
      zh: 哪些 Service 已不再需要
  samples:
    - 'Internal error occurred: failed to allocate a serviceIP: range is full'

- id: apiserver-noise
  source: kubernetes/kubernetes pkg/controlplane/reconcilers/instancecount.go
  severity: harmless
  site: [api-server]
  role: noise
  speakers: cluster
  matches_info: true
  unless: ['Handler timeout']
  patterns:
    - 'Resetting endpoints for master service "kubernetes"'
    - 'http: TLS handshake error from {client}: EOF'
    - 'http: TLS handshake error from {client}: read tcp … connection reset by peer'
    - 'apiserver received an error that is not an metav1.Status: … context canceled'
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
    title: 'a client disconnected early, or the API server ran routine cleanup'
    why: Load balancer health checks can cause such disconnects every few seconds. Repeated "unable to write" errors can mean that requests are timing out. Constant endpoint resets can mean that an API server is unstable.
    fix: Nothing to do unless requests are slow or failing; then check the API servers and etcd.
  zh:
    title: 客户端提前断开了连接，或 API Server 在做例行清理
    why: 负载均衡器的健康检查可能每隔几秒就造成一次这样的断开。反复出现“unable to write”可能表示请求超时。端点不断被重置可能表示某个 API Server 不稳定。
    fix: 无需处理；如果请求缓慢或失败，请检查各 API Server 和 etcd。
  variants:
    - when: {contains: ['OpenAPI AggregationController', 'OpenAPI spec does not exist']}
      en:
        title: 'the API server could not load the OpenAPI spec of an aggregated API'
        why: 'The aggregated API is starting, is unavailable or publishes no spec. The API server retries.'
        fix: 'If it persists, check that the APIService is Available with `kubectl get apiservices`.'
      zh:
        title: 'API Server 未能加载某个聚合 API 的 OpenAPI 规范'
        why: '该聚合 API 正在启动、不可用或没有发布规范。API Server 会重试。'
        fix: '如果持续出现，用 `kubectl get apiservices` 确认该 APIService 处于 Available 状态。'
  samples:
    - 'Resetting endpoints for master service "kubernetes" to [10.0.0.10]'
    - 'http: TLS handshake error from 10.0.0.5:40212: EOF'

- id: apiserver-ip-check
  source: kubernetes/kubernetes pkg/registry/core/rest/storage_core.go
  severity: critical
  site: [api-server]
  role: wrapper
  speakers: cluster
  tags: [blocks-api]
  covers: [connection-timed-out, time-limit-passed]
  patterns:
    - 'Unable to perform initial IP allocation check: {reason...}'
    - 'Unable to perform initial Kubernetes service initialization: {reason...}'
  short_why: [2]
  en:
    title: the API server failed its startup check of Services
    why: 'At startup, the API server calls its own API to initialize Services, and this failed: {reason}. Usually it cannot reach itself or etcd. It exits if the IP allocation check fails, but retries the initialization of the kubernetes Service.'
    fix: Check that localhost and the advertised address are reachable on this host, and that etcd is healthy.
  zh:
    title: API Server 启动时的 Service 检查失败
    why: 'API Server 启动时会调用自己的 API 来初始化 Service，这一步失败了：{reason}。通常是它无法访问自身或 etcd。IP 分配检查失败时它会退出，而 kubernetes Service 的初始化会重试。'
    fix: 确认本机上 localhost 和通告地址可达，且 etcd 健康。
  next:
    - node: 'crictl ps -a --name etcd'
      en: whether etcd is running
      zh: etcd 是否在运行
  samples:
    - 'Unable to perform initial IP allocation check: unable to refresh the service IP block: Get https://localhost:6443/api/v1/services: dial tcp 127.0.0.1:6443: i/o timeout'

- id: apiserver-health-check
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/healthz/healthz.go
  severity: warning
  site: [api-server]
  role: state
  speakers: cluster
  tags: [blocks-api]
  superseded_by: readyz-check-failed
  patterns: '[-]{check} failed: reason withheld'
  en:
    title: 'the health check {check} is failing'
    why: In the API server, a failing etcd check means that etcd is slow or unreachable, and a failing poststarthook check means that startup is still in progress or stuck. Kubelets and controllers report their checks in the same format.
    fix: Read the log of the component that returned this output for the reason. For the API server, also check etcd.
  zh:
    title: '健康检查 {check} 失败'
    why: 对于 API Server，etcd 检查失败表示 etcd 过慢或不可达，poststarthook 检查失败表示启动仍在进行或已卡住。kubelet 和控制器也用相同的格式报告各自的检查。
    fix: 在返回该输出的组件的日志中查找原因。如果是 API Server，还要检查 etcd。
  next:
    - kubectl logs -n kube-system -l component=kube-apiserver --tail=50
  samples:
    - '[-]etcd failed: reason withheld'

- id: apiserver-informers-late
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/healthz/healthz.go
  severity: warning
  site: [api-server]
  role: state
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'informers not started yet: [{types...}]'
    - 'informer 没有同步'
  short_why: [2]
  en:
    title: 'the API server is not ready: the caches for {types|some resource types} have not synced'
    why: 'This is normal for a few seconds after startup. If it persists, the objects cannot be listed: etcd may be failing, or a feature gate may need a disabled API version.'
    fix: Find the list error in the API server's log. If an API version is disabled, enable it with `--runtime-config` or turn off the feature gate.
  zh:
    title: 'API Server 尚未就绪：{types|某些资源类型} 的缓存还没有同步'
    why: 启动后的几秒内属于正常。如果持续，说明无法列出这些对象：可能是 etcd 故障，或某个特性门控所需的 API 版本没有启用。
    fix: 在 API Server 的日志中查找 list 错误。如果是 API 版本未启用，用 `--runtime-config` 启用它，或关闭该特性门控。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: which checks fail
      zh: 未通过的检查
  samples:
    - '[-]informer-sync failed: 2 informers not started yet: [*v1.Secret *v1.ConfigMap]'

# Controllers and scheduler.

- id: leader-lost
  source: kubernetes/kubernetes cmd/kube-controller-manager/app/controllermanager.go; kubernetes/kubernetes staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go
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
    - 'failed election to renew leadership on lease'
  unless:
    - 'lease for ['
  en:
    title: the controller lost its leader lease
    why: Usually the lease was not renewed in time (10 seconds by default) because the API server or etcd was slow or unreachable, or the node was overloaded. Most controllers then exit and restart. It is also logged during a normal shutdown.
    fix: If this recurs, check etcd's disk latency and the load on the control plane.
  zh:
    title: 控制器失去了领导者租约
    why: 通常是 API Server 或 etcd 过慢或不可达，或者节点过载，导致租约未能及时续订（默认 10 秒）。多数控制器随后会退出并重启。正常关闭时也会输出该消息。
    fix: 如果反复出现，检查 etcd 的磁盘延迟和控制平面的负载。
  next:
    - run: 'kubectl get pods -n kube-system'
      en: which components are restarting
      zh: 哪些组件在重启
  samples:
    - '"leaderelection lost"'

- id: leader-lock-unreachable
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go
  severity: warning
  site: [pod, api-server]
  role: wrapper
  speakers: any
  tags: [symptom, grants]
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
  brief: [Leader lease request failed, 领导者租约请求失败]
  en:
    title: a request to read or write the controller's leader lease failed
    why: Usually the API server is slow or unreachable, or RBAC forbids the request. An occasional conflict between replicas is harmless. A leader that cannot renew its lease in time (10 seconds by default) steps down.
    fix: If the error says "forbidden", grant the controller access to its Lease. Otherwise, if it repeats, check the health of the API server and etcd.
  zh:
    title: 读取或写入控制器领导者租约的请求失败
    why: 通常是 API Server 过慢或不可达，或 RBAC 禁止了该请求。副本之间偶尔冲突没有影响。领导者未能及时续订租约（默认 10 秒）就会卸任。
    fix: 如果错误为“forbidden”，请授予控制器访问其 Lease 的权限；其他错误如果反复出现，请检查 API Server 和 etcd 的健康状况。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server and etcd are healthy
      zh: API Server 和 etcd 是否健康
  samples:
    - 'error retrieving resource lock kube-system/kube-scheduler: Get "https://10.0.0.10:6443/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler?timeout=5s": context deadline exceeded'

- id: leader-normal
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'attempting to acquire leader lease'
    - 'successfully acquired lease'
    - 'lock is held by {holder} and has not yet expired'
    - 'became leader'
    - 'stopped leading'
    - 'new leader elected'
  en:
    title: 'routine leader election'
    why: One replica is active. The others stand by to take over if it stops.
    fix: Nothing to do.
  zh:
    title: 常规的领导者选举
    why: 一个副本处于活动状态。其余副本待命，在它停止时接管。
    fix: 无需处理。
  samples:
    - 'attempting to acquire leader lease kube-system/kube-scheduler...'

- id: node-cidr-exhausted
  source: kubernetes/kubernetes pkg/controller/nodeipam/ipam/cidrset/cidr_set.go
  severity: critical
  site: [controllers]
  role: cause
  speakers: cluster
  superseded_by: node-pod-cidr-missing
  patterns:
    - 'CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range'
    - 'no remaining CIDRs left to allocate'
    - 'status is now: CIDRNotAvailable'
  en:
    title: a node cannot be assigned a pod CIDR
    why: 'Usually --cluster-cidr is exhausted: each node takes one block, a /24 by default.'
    fix: Delete Node objects for machines that no longer exist. Widening --cluster-cidr or changing --node-cidr-mask-size also helps, but needs planning and can disrupt the pod network.
  zh:
    title: 无法为节点分配 Pod 网段
    why: 通常是 --cluster-cidr 已用尽：每个节点占用一段，默认为 /24。
    fix: 删除已不存在的主机对应的 Node 对象。也可以扩大 --cluster-cidr 或修改 --node-cidr-mask-size，但需要提前规划，且可能中断 Pod 网络。
  next:
    - run: 'kubectl get nodes -o custom-columns=''NAME:.metadata.name,PODS:.spec.podCIDR'''
      en: each node's pod CIDR
      zh: 各节点的网段
  samples:
    - '"Error updating node" err="CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range"'

- id: node-cidr-not-saved
  source: kubernetes/kubernetes pkg/controller/nodeipam/ipam/range_allocator.go
  severity: critical
  site: [node]
  role: state
  speakers: cluster
  superseded_by: node-pod-cidr-missing
  patterns:
    - 'status is now: CIDRAssignmentFailed'
  en:
    title: 'kube-controller-manager could not set the pod CIDR on a node'
    why: 'A range was allocated, but updating the Node object failed.'
    fix: 'Search the kube-controller-manager log for "Failed to update node PodCIDR" and fix the error that it reports.'
  zh:
    title: 'kube-controller-manager 未能为节点设置 Pod 网段'
    why: '网段已分配，但更新 Node 对象失败。'
    fix: '在 kube-controller-manager 的日志中搜索“Failed to update node PodCIDR”，并修复其报告的错误。'
  samples:
    - 'Node node-1 status is now: CIDRAssignmentFailed'

- id: kcm-all-nodes-silent
  source: kubernetes/kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go
  severity: critical
  site: [controllers]
  role: state
  speakers: cluster
  superseded_by: node-all-notready-same-time
  matches_info: true
  patterns:
    - 'Controller detected that all Nodes are not-Ready. Entering master disruption mode'
    - 'is now in state FullDisruption'
  en:
    title: all nodes in the cluster or in one zone are NotReady
    why: If the whole cluster is affected, Kubernetes suspends evictions, and the fault is probably in the API server, its load balancer or the network. In a new cluster, this is normal until the network plugin is running.
    fix: Check the nodes' Ready condition, and that they can reach the API server.
  zh:
    title: 整个集群或某个可用区的所有节点都处于 NotReady
    why: 如果整个集群都受影响，Kubernetes 会暂停驱逐，故障很可能在 API Server、其负载均衡器或网络。新集群在网络插件运行之前出现该消息属于正常。
    fix: 检查各节点的 Ready 状况，以及它们能否访问 API Server。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are NotReady
      zh: 哪些节点处于 NotReady
  samples:
    - 'Controller detected that all Nodes are not-Ready. Entering master disruption mode.'

- id: kcm-signing-key
  source: kubernetes/kubernetes pkg/controller/certificates/signer/ca_provider.go
  severity: critical
  site: [controllers]
  role: wrapper
  speakers: cluster
  patterns:
    - 'failed to start certificate controller: {reason...}'
    - 'error reading CA cert file "{file}": {reason...}'
    - 'Error starting "{controller}": {reason...}'
    - 'error starting controllers: {reason...}'
    - 'Error starting controllers" err="{reason...}'
  short_why: [2]
  en:
    title: the controller manager cannot start one of its controllers
    why: 'The error is: {reason}. Common causes are a missing or unmounted file in /etc/kubernetes/pki, an invalid flag and a failing API request.'
    fix: 'Check the flag and the file that the error names in the controller manager''s manifest or unit, and that the file is mounted. The pod restarts automatically.'
  zh:
    title: 控制器管理器无法启动其中一个控制器
    why: '错误为：{reason}。常见原因是 /etc/kubernetes/pki 中的文件缺失或没有挂载、参数无效，或 API 请求失败。'
    fix: '在控制器管理器的清单或单元中检查报错提到的参数和文件，并确认该文件已挂载。Pod 会自动重启。'
  next:
    - kubectl logs -n kube-system -l component=kube-controller-manager --tail=50
  samples:
    - 'error starting controllers: error reading key for service account token controller: data does not contain any valid RSA or ECDSA private keys'
    - '"Error starting controllers" err="error reading key for service account token controller: data does not contain a valid RSA or ECDSA private key"'

- id: gc-cache-sync
  source: kubernetes/kubernetes pkg/controller/garbagecollector/garbagecollector.go
  severity: warning
  site: [controllers]
  role: state
  speakers: cluster
  patterns:
    - 'unable to sync caches for garbage collector'
    - 'timed out waiting for dependency graph builder sync during GC sync'
    - 'failed to sync all monitors'
  en:
    title: the garbage collector or quota controller cannot sync its caches
    why: Usually an aggregated API or a conversion webhook is unavailable. Cascading deletion can stall, and namespaces can get stuck in Terminating.
    fix: Find the unavailable API or webhook in the controller manager's list errors and restore it. Delete its APIService only if the add-on was uninstalled.
  zh:
    title: 垃圾收集器或配额控制器无法同步缓存
    why: 通常是某个聚合 API 或转换 Webhook 不可用。级联删除可能停滞，命名空间可能停留在 Terminating。
    fix: 根据控制器管理器的 list 错误找出不可用的 API 或 Webhook，并将其恢复。仅当附加组件已卸载时，才删除其 APIService。
  next:
    - run: 'kubectl get apiservices'
      en: which APIService is unavailable
      zh: 哪个 APIService 不可用
  samples:
    - 'unable to sync caches for garbage collector controller'

- id: ccm-load-balancer
  source: kubernetes/kubernetes staging/src/k8s.io/cloud-provider/controllers/service/controller.go
  severity: critical
  site: [controllers]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Error syncing load balancer: failed to ensure load balancer: {reason...}'
    - 'error processing service {service} (will retry): failed to ensure load balancer: {reason...}'
    - 'Error creating load balancer (will retry): {reason...}'
    - 'error creating load balancer: {reason...}'
    - 'Error updating load balancer with new hosts … error: {reason...}'
  unless: ['is not yet active', 'RetryableErrorDueToAnotherOperation', 'status: PENDING_', 'missing prefix hcloud']
  brief: [Load balancer not provisioned, 负载均衡器未能创建或更新]
  en:
    title: 'the cloud load balancer could not be provisioned or updated: {reason}'
    why: The usual causes are an exceeded quota, missing cloud permissions or an invalid annotation.
    fix: 'Check the Service''s annotations, then the cloud account''s quotas and the permissions of the cloud controller. The controller retries automatically.'
  zh:
    title: '无法创建或更新云负载均衡器：{reason}'
    why: 常见原因是超出配额、缺少云平台权限或注解无效。
    fix: '检查 Service 的注解，再检查云账号的配额和云控制器的权限。控制器会自动重试。'
  next:
    - run: kubectl get events -A --field-selector involvedObject.kind=Service
      en: the affected Services and the full error
      zh: 受影响的 Service 和完整的错误
  samples:
    - 'Error syncing load balancer: failed to ensure load balancer: googleapi: Error 403: Quota ''FORWARDING_RULES'' exceeded. Limit: 15.0 in region europe-west1.'

- id: ccm-load-balancer-stays
  source: kubernetes/kubernetes staging/src/k8s.io/cloud-provider/controllers/service/controller.go
  severity: warning
  site: [controllers]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Error syncing load balancer: failed to delete load balancer: {reason...}'
    - 'Error deleting load balancer (will retry): {reason...}'
    - 'Error deleting load balancer: {reason...}'
  en:
    title: 'the cloud load balancer could not be deleted: {reason}'
    why: A deleted Service keeps its finalizer until the load balancer is gone.
    fix: Check the controller's cloud permissions, and detach any resources that still use the load balancer or its security group. The controller retries automatically.
  zh:
    title: '无法删除云负载均衡器：{reason}'
    why: 在负载均衡器删除之前，已删除的 Service 会一直保留其 finalizer。
    fix: 检查控制器的云平台权限，并解除仍在使用该负载均衡器或其安全组的资源；控制器会自动重试。
  samples:
    - 'Error syncing load balancer: failed to delete load balancer: DependencyViolation: resource sg-0abc has a dependent object'

- id: ccm-no-nodes
  source: kubernetes/kubernetes staging/src/k8s.io/cloud-provider/controllers/service/controller.go
  severity: critical
  site: [controllers]
  role: cause
  speakers: cluster
  patterns: 'There are no available nodes for LoadBalancer'
  en:
    title: the service controller found no eligible nodes for the load balancer
    why: There are no nodes, or each is being removed or has the label node.kubernetes.io/exclude-from-external-load-balancers, which kubeadm sets on control-plane nodes. Older versions also exclude NotReady nodes.
    fix: Add or restore a worker node, or remove the label.
  zh:
    title: Service 控制器没有找到可用作负载均衡器后端的节点
    why: 集群没有节点，或每个节点都正在被移除或带有标签 node.kubernetes.io/exclude-from-external-load-balancers（kubeadm 会为控制平面节点设置）。旧版本还会排除 NotReady 的节点。
    fix: 添加或恢复工作节点，或移除该标签。
  next:
    - run: 'kubectl get nodes --show-labels'
      en: which nodes are Ready, and their labels
      zh: 哪些节点就绪及其标签
  samples:
    - 'There are no available nodes for LoadBalancer'

- id: ccm-node-gone
  source: kubernetes/kubernetes staging/src/k8s.io/cloud-provider/controllers/nodelifecycle/node_lifecycle_controller.go
  severity: info
  site: [controllers]
  role: cause
  speakers: cluster
  patterns:
    - 'because it does not exist in the cloud provider'
    - 'Deleting Node {node} because it''s not present according to cloud provider'
  en:
    title: the node is being deleted because the cloud provider cannot find its instance
    why: Usually the instance was scaled down, replaced or reclaimed (spot instance).
    fix: Nothing to do if this was expected. If the instance still exists, check the node's name and providerID, and the controller's region and account.
  zh:
    title: 云平台找不到该节点的实例，节点正在被删除
    why: 通常是实例已被缩容、替换或回收（竞价实例）。
    fix: 如果是预期行为，则无需处理。如果实例仍然存在，检查节点的名称和 providerID，以及控制器使用的区域和账号。
  next:
    - run: 'kubectl get nodes'
      en: which nodes remain
      zh: 剩余的节点
  samples:
    - 'Deleting node node-1 because it does not exist in the cloud provider'

- id: ccm-node-uninitialised
  source: kubernetes/kubernetes staging/src/k8s.io/cloud-provider/controllers/node/node_controller.go
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: cluster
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
    title: the cloud-controller-manager has not initialized or updated the node
    why: 'An uninitialized node stays tainted until the controller finds its instance: {reason|the controller is not running or cannot find the instance}.'
    fix: Check that the cloud-controller-manager is running with the required cloud permissions, and that the node name matches the instance.
  zh:
    title: cloud-controller-manager 尚未初始化或更新该节点
    why: '在控制器找到对应实例之前，未初始化的节点会一直带有污点：{reason|控制器没有运行，或找不到该实例}。'
    fix: 确认 cloud-controller-manager 在运行且拥有所需的云平台权限，并且节点名称与实例一致。
  next:
    - run: 'kubectl get pods -n kube-system'
      en: whether a cloud-controller-manager is running
      zh: cloud-controller-manager 是否在运行
  samples:
    - 'error syncing ''node-1'': failed to get provider ID for node node-1 at cloudprovider: failed to get instance ID from cloud provider: instance not found, requeuing'

- id: ccm-route-failed
  source: kubernetes/kubernetes staging/src/k8s.io/cloud-provider/controllers/route/route_controller.go
  severity: critical
  site: [controllers]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Could not create route {route} {cidr} for node {node} after {time}: {reason...}'
    - 'Node created without a route'
    - 'RouteController failed to create a route'
    - 'Couldn''t reconcile node routes: {reason...}'
  en:
    title: a cloud route to a node's pods is missing or could not be reconciled
    why: 'The route controller has not created or verified the route: {reason|no details in this message}. This is normal briefly on a new node. Cloud route tables have a size limit.'
    fix: Check the controller's cloud permissions. If the route table is full, delete stale routes or raise the limit.
  zh:
    title: 通往节点上 Pod 的云路由缺失或无法调谐
    why: '路由控制器尚未创建或核实该路由：{reason|该消息中没有详情}。新节点上短暂出现属于正常。云平台的路由表有条数上限。'
    fix: 检查控制器的云平台权限。如果路由表已满，删除旧路由或提高上限。
  next:
    - kubectl describe {object}
  samples:
    - 'Could not create route 0f7a3f0e 10.244.7.0/24 for node node-1 after 112ms: RouteLimitExceeded: The maximum number of routes has been reached.'

# kube-proxy.

- id: kube-proxy-iptables-failed
  source: kubernetes/kubernetes pkg/proxy/iptables/proxier.go; kubernetes/kubernetes pkg/proxy/nftables/proxier.go
  severity: critical
  site: [network]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Failed to execute iptables-restore … err="{reason...}'
    - 'Failed to execute iptables-restore: {reason...}'
    - 'Failed to execute iptables-restore'
    - '"Sync failed" ipFamily='
    - 'Sync failed; retrying in'
    - 'could not run nftables command: {reason...}'
    - '"nftables sync failed"'
  short_why: [2]
  brief: [Cannot sync packet rules, 无法同步转发规则]
  en:
    title: kube-proxy or a network plugin cannot sync its iptables or nftables rules
    why: Service routing on this node may be stale until a retry succeeds. Usually the image's iptables or nft is incompatible with the kernel, a kernel module is missing, or another tool modified the tables.
    fix: Compare the kernel, loaded modules and other iptables users (Docker, firewalld) with a healthy node. Load missing modules with modprobe.
  zh:
    title: kube-proxy 或网络插件无法同步 iptables 或 nftables 规则
    why: 在重试成功之前，该节点上的 Service 转发规则可能已过时。通常是镜像中的 iptables 或 nft 与内核不兼容、缺少内核模块，或其他工具修改了规则表。
    fix: 与正常节点比较内核、已加载的模块，以及还有哪些程序在写 iptables 规则（Docker、firewalld）；用 modprobe 加载缺少的模块。
  next:
    - run: 'kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide'
      en: the status of kube-proxy on each node
      zh: 各节点上 kube-proxy 的状态
  samples:
    - '"Failed to execute iptables-restore" err="exit status 2: ip6tables-restore v1.8.7 (nf_tables): unknown option \"--xor-mark\""'

- id: proxy-iptables-unavailable
  source: kubernetes/kubernetes cmd/kube-proxy/app/server_linux.go
  severity: critical
  site: [network]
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
  brief: [iptables is unavailable, iptables 不可用]
  en:
    title: iptables, or one of its tables, is unavailable on this node
    why: 'Usually the kernel modules are missing: a minimal kernel omits them, or the kernel was upgraded without a reboot. The error can also affect only IPv6, or only legacy iptables on a host that uses nftables.'
    fix: Load the modules on the host with modprobe. If they are not found, reboot after a kernel upgrade, or install linux-modules-extra or kernel-modules-extra. On an nftables-only host, switch the program to iptables-nft.
  zh:
    title: 该节点上无法使用 iptables 或其中某个表
    why: 通常是缺少内核模块：精简内核未包含它们，或内核升级后没有重启。该错误也可能只影响 IPv6，或在使用 nftables 的主机上只影响 legacy 模式的 iptables。
    fix: 在宿主机上用 modprobe 加载模块。如果找不到模块：内核升级过就重启节点，否则安装 linux-modules-extra 或 kernel-modules-extra。在仅支持 nftables 的主机上，让程序改用 iptables-nft。
  next:
    - node: 'uname -r; ls /lib/modules'
      en: whether modules are installed for the running kernel
      zh: 正在运行的内核是否安装了模块
  variants:
    - when: {contains: ['No iptables support for family']}
      en:
        title: 'kube-proxy cannot use iptables for one IP family'
        why: 'The other family works. This matters only if the cluster uses the family named in the message.'
        fix: 'Nothing to do if that family is unused, such as IPv6 in an IPv4 cluster. Otherwise enable it on the node and load its iptables modules.'
      zh:
        title: 'kube-proxy 无法为某个 IP 协议族使用 iptables'
        why: '另一个协议族可用。只有集群使用消息所指的协议族时才有影响。'
        fix: '如果没有使用该协议族（例如 IPv4 集群中的 IPv6），则无需处理；否则在节点上启用它，并加载其 iptables 模块。'
  samples:
    - '"Error running ProxyServer" err="iptables is not available on this host : error listing chain \"POSTROUTING\" in table \"nat\": exit status 3: modprobe: FATAL: Module ip_tables not found in directory /lib/modules/6.1.0"'

- id: kernel-module-missing
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: any
  patterns: 'modprobe: FATAL: Module {module} not found in directory'
  en:
    title: 'the kernel module {module} was not found'
    why: Usually the kernel omits it or was upgraded without a reboot. A container also needs /lib/modules mounted from the host.
    fix: 'Run `modprobe {module}` on the host. If that fails too, reboot after a kernel upgrade, or install the package with the module (often linux-modules-extra or kernel-modules-extra).'
  zh:
    title: '找不到内核模块 {module}'
    why: 通常是内核不含该模块，或内核升级后尚未重启。在容器中还需要挂载宿主机的 /lib/modules。
    fix: '在宿主机上执行 `modprobe {module}`。如果同样失败：内核升级过就重启节点，否则安装包含该模块的软件包（多为 linux-modules-extra 或 kernel-modules-extra）。'
  samples:
    - 'modprobe: FATAL: Module rbd not found in directory /lib/modules/5.15.0-89-generic'

- id: iptables-permission
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'can''t initialize iptables table `{table}'': Permission denied'
    - 'iptables: Permission denied (you must be root)'
    - 'Could not fetch rule set generation id: Permission denied (you must be root)'
  en:
    title: the process lacks permission to change iptables rules
    why: This requires root and the NET_ADMIN capability, and on some systems a privileged container.
    fix: On a host, rerun the command with `sudo`. Run a container as root with NET_ADMIN only if it is meant to manage firewall rules (service mesh, VPN, network plugin).
  zh:
    title: 进程无权修改 iptables 规则
    why: 这需要 root 身份和 NET_ADMIN 权能，在某些系统上还需要特权容器。
    fix: 在主机上，用 `sudo` 重新执行命令。仅当容器本就负责管理防火墙规则（服务网格、VPN、网络插件）时，才让它以 root 身份运行并添加 NET_ADMIN。
  next:
    - run: 'kubectl get {object} -o yaml'
      en: the capabilities and user in securityContext
      zh: securityContext 中的权能和用户
  samples:
    - 'iptables v1.6.2: can''t initialize iptables table `nat'': Permission denied'

- id: proxy-conntrack-denied
  source: kubernetes/kubernetes cmd/kube-proxy/app/server_linux.go
  severity: critical
  site: [network]
  role: wrapper
  speakers: cluster
  covers: [access-refused, file-not-permitted]
  patterns:
    - 'open /proc/sys/net/netfilter/nf_conntrack_max: permission denied'
    - 'could not set conntrack parameters from kube-proxy configuration: {reason...}'
    - 'open /proc/sys/net/netfilter/nf_conntrack_max: read-only file system'
  en:
    title: kube-proxy cannot set conntrack parameters such as nf_conntrack_max
    why: Usually the node is itself a container (kind, minikube, LXC), where this sysctl is read-only. kube-proxy then exits.
    fix: 'Set conntrack.maxPerCore: 0 in the kube-proxy configuration to leave the limit unchanged. Recent kind releases do this by default.'
  zh:
    title: kube-proxy 无法设置 nf_conntrack_max 等 conntrack 参数
    why: 通常是节点本身是容器（kind、minikube、LXC），其中该内核参数是只读的。kube-proxy 随即退出。
    fix: '在 kube-proxy 的配置中设置 conntrack.maxPerCore: 0，使其不修改上限（新版 kind 已默认如此）。'
  next:
    - run: 'kubectl get configmap kube-proxy -n kube-system -o yaml'
      en: the current conntrack settings
      zh: 当前的 conntrack 设置
  samples:
    - '"Error running ProxyServer" err="could not set conntrack parameters from kube-proxy configuration: open /proc/sys/net/netfilter/nf_conntrack_max: permission denied"'

- id: proxy-ipvs-modules
  source: kubernetes/kubernetes cmd/kube-proxy/app/server_linux.go
  severity: warning
  site: [network]
  role: wrapper
  speakers: cluster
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
    why: 'Usually kernel modules are missing: {modules|ip_vs, ip_vs_rr or nf_conntrack}. kube-proxy then exits or fails to program Services; old releases fall back to iptables.'
    fix: Load the modules with modprobe and list them in /etc/modules-load.d, or switch to nftables or iptables mode. IPVS mode is deprecated.
  zh:
    title: kube-proxy 无法使用 IPVS
    why: '通常是缺少内核模块：{modules|ip_vs、ip_vs_rr 或 nf_conntrack}。此时 kube-proxy 会退出或无法配置 Service；旧版本会退回 iptables。'
    fix: 用 modprobe 加载这些模块并写入 /etc/modules-load.d，或改用 nftables 或 iptables 模式。IPVS 模式已弃用。
  next:
    - node: 'lsmod | grep -e ip_vs -e nf_conntrack'
      en: which modules are loaded
      zh: 已加载的模块
  samples:
    - 'can''t determine whether to use ipvs proxy, error: IPVS proxier will not be used because the following required kernel modules are not loaded: [ip_vs_rr ip_vs_wrr ip_vs_sh]'

- id: kube-vip-ipvs
  source: kube-vip/kube-vip pkg/loadbalancer/ipvs.go
  severity: warning
  site: [api-server]
  role: cause
  speakers: cluster
  patterns:
    - 'querying backends … file does not exist'
    - 'ensure IPVS kernel modules are loaded'
    - 'starting IPVS … no such file or directory'
  short_why: [1, 2]
  en:
    title: kube-vip cannot use IPVS to load-balance the API server
    why: One "querying backends" error at startup is normal. If it repeats, kube-proxy in IPVS mode may be deleting the virtual service. The other errors usually mean that ip_vs is not loaded or that kube-vip lacks NET_ADMIN.
    fix: Load ip_vs, check kube-vip's capabilities, and add the VIP to kube-proxy's ipvs.excludeCIDRs. Alternatively, set lb_enable to false in kube-vip.
  zh:
    title: kube-vip 无法用 IPVS 为 API Server 做负载均衡
    why: 启动时出现一次“querying backends”错误属于正常。如果反复出现，可能是 IPVS 模式的 kube-proxy 删除了该虚拟服务。其他错误通常表示没有加载 ip_vs，或 kube-vip 缺少 NET_ADMIN。
    fix: 加载 ip_vs，检查 kube-vip 的权能，并把 VIP 加入 kube-proxy 的 ipvs.excludeCIDRs；也可以将 kube-vip 的 lb_enable 设为 false。
  next:
    - node: lsmod | grep ip_vs
      en: whether the module is loaded
      zh: 模块是否已加载
  samples:
    - 'level=error msg="Error querying backends file does not exist"'

- id: proxy-node-unknown
  source: unconfirmed
  severity: warning
  role: cause
  speakers: cluster
  programs: [kube-proxy]
  patterns:
    - 'Failed to retrieve node info: nodes "{node}" not found'
    - 'Failed to retrieve node info" err="nodes "{node}" not found'
    - 'Can''t determine this node''s IP, assuming 127.0.0.1'
    - 'invalid nodeIP, initializing kube-proxy with 127.0.0.1 as nodeIP'
  en:
    title: kube-proxy cannot find its own node
    why: Usually the hostname differs from the node name, the node has not registered yet, or the API server is unreachable. Without the node's IP, some Services fail.
    fix: Check the preceding errors. If the names differ, set kube-proxy's --hostname-override to the node name that the kubelet uses.
  zh:
    title: kube-proxy 在集群中找不到自己的节点
    why: 通常是主机名与节点名称不同、节点尚未注册，或 API Server 不可达。无法获知节点 IP 时，部分 Service 会失败。
    fix: 查看之前的错误。如果名称不同，将 kube-proxy 的 --hostname-override 设为 kubelet 使用的节点名称。
  next:
    - run: 'kubectl get nodes -o wide'
      en: the names of the nodes
      zh: 节点名称
  samples:
    - 'Failed to retrieve node info: nodes "node-1" not found'

- id: proxy-bridge-netfilter
  source: unconfirmed
  severity: warning
  role: cause
  tags: [guesses]
  speakers: cluster
  patterns:
    - 'Missing br-netfilter module or unset sysctl br-nf-call-iptables, proxy may not work as intended'
    - 'Missing br-netfilter module or unset sysctl'
  en:
    title: 'Service traffic between pods on this node may fail: bridge netfilter is disabled'
    why: Without br_netfilter and its sysctl, packets crossing the pod bridge bypass kube-proxy's rules.
    fix: Run `modprobe br_netfilter`, list it in /etc/modules-load.d, and set net.bridge.bridge-nf-call-iptables=1.
  zh:
    title: 该节点上 Pod 之间的 Service 流量可能不通：网桥 netfilter 未启用
    why: 没有 br_netfilter 及其 sysctl 设置时，经过 Pod 网桥的数据包会绕过 kube-proxy 的规则。
    fix: 执行 `modprobe br_netfilter`，将其写入 /etc/modules-load.d，并设置 net.bridge.bridge-nf-call-iptables=1。
  next:
    - node: 'sysctl net.bridge.bridge-nf-call-iptables'
      en: should be 1
      zh: 应为 1
  samples:
    - 'Missing br-netfilter module or unset sysctl br-nf-call-iptables, proxy may not work as intended'

- id: proxy-xtables-lock
  source: unconfirmed
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns: 'Another app is currently holding the xtables lock'
  en:
    title: another process is holding the xtables lock
    why: kube-proxy and network plugins retry automatically, but an iptables command without `-w` fails at once. Constant contention points to a very large rule set or a hung process.
    fix: Ignore occasional retries, and add `-w` to iptables commands in scripts. If the message persists, check for a long-running iptables process.
  zh:
    title: 另一个进程持有 xtables 锁
    why: kube-proxy 和网络插件会自动重试，但不带 `-w` 的 iptables 命令会立即失败。持续争用往往说明规则集过大或有进程卡住。
    fix: 偶尔的重试无需处理；为脚本中的 iptables 命令加上 `-w`。如果持续出现，查看哪个 iptables 进程长时间运行。
  next:
    - node: 'ps -eo etime,pid,cmd | grep -i iptables'
      en: how long each iptables process has been running
      zh: 各 iptables 进程已运行的时间
  samples:
    - 'Another app is currently holding the xtables lock; still 5s 0us time ahead to have a chance to grab the lock...'

- id: proxy-port-open
  source: unconfirmed
  severity: warning
  role: cause
  speakers: cluster
  programs: [kube-proxy]
  tags: [port-in-use]
  patterns:
    - 'can''t open port, skipping it … port="{port...}'
    - 'can''t open "nodePort for {service}'
    - 'can''t open port {port} for service'
  en:
    title: kube-proxy cannot reserve a node port
    why: Usually a host process is already listening on that port and conflicts with the Service.
    fix: Find the process with `ss -ltnp`, or assign the Service a different nodePort.
  zh:
    title: kube-proxy 无法预留节点端口
    why: 通常是主机上已有进程监听该端口，与 Service 冲突。
    fix: 用 `ss -ltnp` 找出该进程，或为 Service 更换 nodePort。
  next:
    - node: 'ss -ltnp'
      en: which process is listening on the port
      zh: 哪个进程占用了端口
  samples:
    - 'can''t open "nodePort for shop/web:http" (:30080/tcp), skipping this nodePort: listen tcp :30080: bind: address already in use'

- id: proxy-noise
  source: kubernetes/kubernetes cmd/kube-proxy/app/server.go
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  unless: ['cluster is IPv', 'cluster appears to be']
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
    - 'can''t set sysctl net/ipv4/vs/conn_reuse_mode, kernel version must be at least'
  en:
    title: 'kube-proxy is reporting a default, a fallback or a configuration warning at startup'
    why: Services normally work with these settings.
    fix: Nothing to do, unless the message reports addresses of the wrong IP family, or no support for a family that the cluster uses. In that case, correct the named setting or enable that family on the node.
  zh:
    title: kube-proxy 在启动时报告默认设置、回退设置或配置警告
    why: 在这些设置下，Service 通常可正常工作。
    fix: 无需处理，除非消息指出地址的 IP 协议族有误，或不支持集群所用的协议族。此时修正所指的设置，或在节点上启用该协议族。
  samples:
    - '"Kube-proxy configuration may be incomplete or incorrect" err="nodePortAddresses is unset; NodePort connections will be accepted on all local IPs. Consider using `--nodeport-addresses primary`"'

# CoreDNS.

- id: dns-loop
  source: coredns/coredns plugin/loop/loop.go
  severity: critical
  site: [dns]
  role: cause
  speakers: cluster
  signal: coredns-loop
  superseded_by: coredns-loop
  patterns:
    - 'plugin/loop: Loop ({address} -> {port}) detected for zone'
    - 'plugin/loop: Loop'
    - 'plugin/loop: Seen … more than twice, loop detected'
  brief: [DNS forwarding loop, DNS 转发环路]
  en:
    title: CoreDNS exited after detecting a forwarding loop
    why: Usually the node's resolv.conf lists a loopback address such as 127.0.0.53 (systemd-resolved), which inside the pod is CoreDNS itself. An upstream server can also forward queries back.
    fix: With systemd-resolved, set resolvConf in the kubelet configuration to /run/systemd/resolve/resolv.conf, then restart the kubelet and the CoreDNS pods. Otherwise put a real DNS server after `forward .` in the Corefile.
  zh:
    title: CoreDNS 检测到转发环路后退出
    why: 通常是节点的 resolv.conf 中有回环地址，例如 127.0.0.53（systemd-resolved），在 Pod 中它就是 CoreDNS 自身。也可能是上游服务器把查询转发了回来。
    fix: 使用 systemd-resolved 时，在 kubelet 配置中将 resolvConf 设为 /run/systemd/resolve/resolv.conf，然后重启 kubelet 和 CoreDNS 的 Pod；否则在 Corefile 的 `forward .` 后写明真实的 DNS 服务器。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the servers after `forward`
      zh: '`forward` 后的服务器'
  samples:
    - 'plugin/loop: Loop (127.0.0.1:55953 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 4547991504243258144.3688648895315093531."'

- id: coredns-upstream-timeout
  source: unconfirmed
  severity: warning
  site: [dns, external]
  role: cause
  speakers: cluster
  patterns:
    - 'plugin/errors: {code} {name_asked} {type}: read udp {pod_address}->{upstream}: i/o timeout'
    - 'plugin/errors: {code} {name_asked} {type}: dial tcp {upstream}: i/o timeout'
    - 'plugin/errors: {code} {name_asked} {type}: dial udp {upstream}: i/o timeout'
    - 'unreachable backend: read udp {pod_address}->{upstream}: i/o timeout'
    - 'unreachable backend: no upstream host'
  short_why: [2]
  brief: [No answer from upstream DNS, 上游 DNS 无应答]
  en:
    title: CoreDNS is getting no answer from the upstream DNS server
    why: 'Queries to {upstream|the upstream server} time out or fail, so forwarded names may not resolve: usually external names, but Service names too if NodeLocal DNSCache logs this. Usually the traffic is blocked, or the server is down or overloaded.'
    fix: Allow DNS traffic from pods to the upstream server, or change the servers after `forward .` in the Corefile.
  zh:
    title: CoreDNS 收不到上游 DNS 服务器的应答
    why: '发往 {upstream|上游服务器} 的查询超时或失败，被转发的名称可能无法解析：通常是集群外的名称；如果日志来自 NodeLocal DNSCache，也包括 Service 名称。原因通常是流量被拦截，或该服务器已停止或过载。'
    fix: 放行 Pod 到上游服务器的 DNS 流量，或更换 Corefile 中 `forward .` 后的服务器。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the servers after `forward`
      zh: '`forward` 后的服务器'
  samples:
    - 'plugin/errors: 2 registry.example.com. A: read udp 10.244.0.3:41852->10.0.0.2:53: i/o timeout'
    - 'plugin/errors: 2 registry.example.com. A: unreachable backend: read udp 10.244.0.3:41852->10.0.0.2:53: i/o timeout'

- id: dns-loop-test-unanswered
  source: unconfirmed
  severity: warning
  site: [dns]
  role: cause
  speakers: cluster
  superseded_by: coredns-upstream-timeout
  patterns:
    - 'plugin/errors: {code} {name_asked} HINFO: read udp {pod_address}->{upstream}: i/o timeout'
    - 'plugin/errors: {code} {name_asked} HINFO: unreachable backend: read udp {pod_address}->{upstream}: i/o timeout'
  short_why: [2]
  en:
    title: 'the DNS server {upstream} did not answer CoreDNS''s loop-detection query'
    why: CoreDNS sends an HINFO query at startup to detect forwarding loops. Public resolvers answer this query, so a timeout usually means that pods cannot reach that server. A few private servers ignore it, which is harmless.
    fix: Look up an external name from a pod. If that fails, check the firewall, IP forwarding and NAT between pods and port 53 of that server.
  zh:
    title: 'DNS 服务器 {upstream} 没有应答 CoreDNS 的环路检测查询'
    why: CoreDNS 启动时会发送 HINFO 查询来检测转发环路。公共 DNS 会应答该查询，因此超时通常说明 Pod 无法访问该服务器。少数私有服务器会忽略它，这并无害处。
    fix: 在 Pod 中查询一个集群外的名称。如果失败，检查 Pod 到该服务器 53 端口之间的防火墙、IP 转发和 NAT。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the servers after `forward`
      zh: '`forward` 后的服务器'
  samples:
    - 'plugin/errors: 2 6120884371905523146.1480277390164485527. HINFO: read udp 10.233.71.4:52110->10.5.0.2:53: i/o timeout'

- id: dns-upstream-refused
  source: unconfirmed
  severity: critical
  site: [dns, external]
  role: cause
  certain: true
  speakers: cluster
  superseded_by: coredns-upstream-timeout
  patterns:
    - 'plugin/errors: {code} {name_asked} {type}: read udp {pod_address}->{upstream}: read: connection refused'
    - 'plugin/errors: {code} {name_asked} {type}: read udp {pod_address}->{upstream}: read: no route to host'
    - 'plugin/errors: {code} {name_asked} {type}: dial udp {upstream}: connect: network is unreachable'
    - 'plugin/errors: {code} {name_asked} {type}: dial tcp {upstream}: connect: connection refused'
  brief: [Upstream DNS unreachable, 上游 DNS 不可达]
  en:
    title: 'CoreDNS cannot connect to the upstream DNS server {upstream}'
    why: The address comes from the node's resolv.conf or the Corefile. Forwarded names fail to resolve unless another upstream works. For NodeLocal DNSCache, the upstream can be the cluster's CoreDNS.
    fix: Check that the server is up and that no firewall rejects pod traffic to it. If the address is wrong, change it after `forward .` in the Corefile, or correct the node's resolv.conf and restart the CoreDNS pods.
  zh:
    title: 'CoreDNS 无法连接上游 DNS 服务器 {upstream}'
    why: 该地址来自节点的 resolv.conf 或 Corefile。除非还有其他可用的上游，否则被转发的名称无法解析。对于 NodeLocal DNSCache，上游可能是集群的 CoreDNS。
    fix: 确认该服务器在运行，且没有防火墙拒绝 Pod 发往它的流量。如果地址有误，在 Corefile 的 `forward .` 后修改，或修正节点的 resolv.conf 并重启 CoreDNS 的 Pod。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the servers after `forward`
      zh: '`forward` 后的服务器'
  samples:
    - 'plugin/errors: 2 registry.example.com. A: read udp 10.244.0.3:41852->10.0.0.2:53: read: connection refused'

- id: dns-no-nameservers
  source: coredns/coredns plugin/pkg/parse/host.go
  severity: critical
  site: [dns]
  role: cause
  speakers: cluster
  patterns:
    - 'plugin/forward: no nameservers found'
    - 'plugin/forward: no valid upstream addresses found'
  brief: [No upstream DNS server, 没有上游 DNS 服务器]
  en:
    title: 'CoreDNS cannot start: no upstream DNS server is configured'
    why: '`forward` usually reads its servers from the node''s resolv.conf, and found none.'
    fix: Add a nameserver to the node's resolv.conf and restart the CoreDNS pods, or set one in the Corefile.
  zh:
    title: CoreDNS 无法启动：没有配置上游 DNS 服务器
    why: '`forward` 通常从节点的 resolv.conf 读取服务器，但没有找到。'
    fix: 在节点的 resolv.conf 中填写 DNS 服务器并重启 CoreDNS 的 Pod，或在 Corefile 中直接写明。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the servers after `forward`
      zh: '`forward` 后的服务器'
  samples:
    - 'plugin/forward: no nameservers found'

- id: dns-no-next-plugin
  source: coredns/coredns plugin/plugin.go
  severity: critical
  site: [dns]
  role: cause
  speakers: cluster
  patterns:
    - 'no next plugin found'
  short_why: [1, 2]
  en:
    title: no plugin in the Corefile handles this name
    why: For external names, the `forward` line is usually missing. For Service names, the zone after `kubernetes` is usually not the cluster domain.
    fix: Add `forward . /etc/resolv.conf`, or put the cluster domain (usually cluster.local) after `kubernetes`.
  zh:
    title: Corefile 中没有插件处理此名称
    why: 对于集群外的名称，通常是缺少 `forward` 一行。对于 Service 名称，通常是 `kubernetes` 后面的域不是集群域。
    fix: 添加 `forward . /etc/resolv.conf`，或在 `kubernetes` 后写上集群域（多为 cluster.local）。
  next:
    - run: kubectl get configmap coredns -n kube-system -o yaml
      en: the Corefile
      zh: Corefile 的内容
  samples:
    - 'plugin/errors: 2 shop.example.com. A: plugin/loop: no next plugin found'

- id: coredns-corefile-bad
  source: coredns/coredns plugin/reload/reload.go
  severity: critical
  site: [dns]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'Corefile:{line} - Error during parsing: {reason...}'
    - 'Error during parsing: Unknown directive ''{reason...}'''
    - 'plugin/reload: Corefile changed but reload failed: {reason...}'
    - 'cannot serve {reason...} - it is already defined'
    - 'plugin/forward: not an IP address or file: {reason...}'
  short_why: [2]
  brief: [Cannot load the Corefile, 无法加载 Corefile]
  en:
    title: 'CoreDNS cannot load the Corefile: {reason}'
    why: Running pods keep the old configuration. New pods cannot start if the Corefile is invalid; a reload can also fail because a port is in use.
    fix: Correct the coredns ConfigMap. With the reload plugin, pods pick up the change in about two minutes.
  zh:
    title: 'CoreDNS 无法加载 Corefile：{reason}'
    why: 运行中的 Pod 继续使用旧配置。如果 Corefile 无效，新 Pod 无法启动；重新加载也可能因端口被占用而失败。
    fix: 修正 ConfigMap coredns。启用 reload 插件时，Pod 会在约两分钟内重新读取。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the Corefile
      zh: Corefile 的内容
  samples:
    - '/etc/coredns/Corefile:6 - Error during parsing: Unknown directive ''proxy'''

- id: dnsmasq-queries-full
  source: unconfirmed
  severity: warning
  role: cause
  speakers: cluster
  matches_info: true
  patterns: 'Maximum number of concurrent DNS queries reached (max: {max})'
  en:
    title: 'dnsmasq has reached its limit of {max} concurrent queries'
    why: Usually queries pile up because the upstream servers are slow or down. High query volume is a less common cause.
    fix: Check the upstream servers first. Then raise --dns-forward-max, or run more DNS pods.
  zh:
    title: 'dnsmasq 已达到 {max} 个并发查询的上限'
    why: 通常是上游服务器缓慢或已停止，使查询积压。查询量过大的情况较少见。
    fix: 先检查上游服务器，再调高 --dns-forward-max 或增加 DNS Pod。
  next:
    - kubectl get pods -n kube-system -l k8s-app=kube-dns
  samples:
    - 'Maximum number of concurrent DNS queries reached (max: 150)'

- id: coredns-api-unreachable
  source: unconfirmed
  severity: critical
  site: [dns, api-server]
  role: cause
  speakers: cluster
  signal: coredns-api-unreachable
  patterns: 'plugin/kubernetes: Failed to watch … Get "https://{server}/api … dial tcp {reason...}'
  short_why: [2]
  en:
    title: CoreDNS cannot reach the API server
    why: 'Service records are missing or stale until CoreDNS can connect to {server}. Usually the API server is down, kube-proxy or the pod network is broken on this node, or a firewall blocks the traffic.'
    fix: Check the API server, then kube-proxy, the network plugin and the firewall on the nodes where CoreDNS runs.
  zh:
    title: CoreDNS 无法访问 API Server
    why: '在 CoreDNS 连上 {server} 之前，Service 记录会缺失或过时。通常是 API Server 已停止、该节点的 kube-proxy 或 Pod 网络有问题，或防火墙拦截了流量。'
    fix: 先检查 API Server，再检查 CoreDNS 所在节点的 kube-proxy、网络插件和防火墙。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: whether the network plugin and kube-proxy are running on that node
      zh: 该节点上的网络插件和 kube-proxy 是否在运行
  samples:
    - 'plugin/kubernetes: Failed to watch *v1.Namespace: failed to list *v1.Namespace: Get "https://10.96.0.1:443/api/v1/namespaces": dial tcp 10.96.0.1:443: i/o timeout'

- id: dns-api-waiting
  source: coredns/coredns plugin/kubernetes/kubernetes.go
  severity: info
  site: [dns, api-server]
  role: state
  speakers: cluster
  superseded_by: coredns-api-unreachable
  matches_info: true
  patterns:
    - 'plugin/kubernetes: starting server with unsynced Kubernetes API'
    - 'plugin/kubernetes: waiting for Kubernetes API before starting server'
    - 'plugin/ready: Still waiting on: "kubernetes"'
    - 'plugin/ready: Plugins not ready: "kubernetes"'
  short_why: [2]
  en:
    title: CoreDNS is waiting for the Kubernetes API and cannot resolve Service names yet
    why: This is normal for a few seconds after startup. If it persists, usually kube-proxy or the pod network is broken on this node, or CoreDNS lacks RBAC permissions.
    fix: Check kube-proxy and the network plugin on the nodes where CoreDNS runs. If its log says "forbidden", correct the system:coredns ClusterRole.
  zh:
    title: CoreDNS 正在等待 Kubernetes API，暂时无法解析 Service 名称
    why: 启动后的几秒内属于正常。如果持续，通常是该节点的 kube-proxy 或 Pod 网络有问题，或 CoreDNS 缺少 RBAC 权限。
    fix: 检查 CoreDNS 所在节点的 kube-proxy 和网络插件。如果其日志中有“forbidden”，修正 ClusterRole system:coredns。
  next:
    - run: 'kubectl get pods -n kube-system -o wide'
      en: whether the network plugin and kube-proxy are running on that node
      zh: 该节点上的网络插件和 kube-proxy 是否在运行
  samples:
    - 'plugin/kubernetes: starting server with unsynced Kubernetes API'

- id: dns-log-file
  source: unconfirmed
  severity: info
  role: cause
  speakers: cluster
  patterns: 'log: exiting because of error: log: cannot create log: {reason...}'
  en:
    title: the process exited because it could not create a log file
    why: glog and old klog versions write to files in /tmp by default, and that directory is usually missing or read-only in the container. Any log line can trigger this, so there may be no other error.
    fix: Mount an emptyDir at the log directory, or pass `-logtostderr` if the program supports it. If an error precedes this line, fix that too.
  zh:
    title: 进程因无法创建日志文件而退出
    why: glog 和旧版 klog 默认把日志写入 /tmp 下的文件，通常是容器中没有该目录或它是只读的。任何一行日志都可能触发该问题，因此不一定有其他错误。
    fix: 在日志目录挂载 emptyDir；如果程序支持，也可传入 `-logtostderr`。如果该行之前有错误，也要一并修复。
  samples:
    - 'log: exiting because of error: log: cannot create log: open /tmp/coredns.coredns-0.unknownuser.log.ERROR.20190722-083538.1: no such file or directory'

- id: dns-port-denied
  source: unconfirmed
  severity: critical
  site: [dns]
  role: cause
  certain: true
  speakers: [pod]
  patterns:
    - 'Listen: listen tcp :53: bind: permission denied'
    - 'listen udp :53: bind: permission denied'
    - 'listen tcp :53: bind: permission denied'
  en:
    title: the DNS server lacks permission to bind port 53
    why: Ports below 1024 require the NET_BIND_SERVICE capability. The container does not have it, or it is not effective for the non-root process.
    fix: Add NET_BIND_SERVICE to the container, or set the sysctl net.ipv4.ip_unprivileged_port_start to 53 in the pod's securityContext.
  zh:
    title: DNS 服务器无权绑定 53 端口
    why: 1024 以下的端口需要 NET_BIND_SERVICE 权能。容器没有该权能，或它对非 root 进程没有生效。
    fix: 为容器添加 NET_BIND_SERVICE，或在 Pod 的 securityContext 中把 sysctl net.ipv4.ip_unprivileged_port_start 设为 53。
  next:
    - run: 'kubectl get deploy coredns -n kube-system -o yaml'
      en: the capabilities and user in securityContext
      zh: securityContext 中的权能和用户
  samples:
    - 'Listen: listen tcp :53: bind: permission denied'

- id: dns-port-taken
  source: unconfirmed
  severity: critical
  site: [dns]
  role: cause
  speakers: any
  patterns:
    - 'listen tcp :53: bind: address already in use'
    - 'listen udp :53: bind: address already in use'
    - 'listen tcp 0.0.0.0:53: bind: address already in use'
    - 'listen udp 0.0.0.0:53: bind: address already in use'
  en:
    title: port 53 is already in use
    why: On the host network, the listener is usually systemd-resolved, dnsmasq or another DNS pod. Without hostNetwork, it is in the same pod.
    fix: Bind to a specific address, or disable the other listener. For systemd-resolved, set DNSStubListener=no and link /etc/resolv.conf to /run/systemd/resolve/resolv.conf, or the host loses DNS.
  zh:
    title: 53 端口已被占用
    why: 在主机网络中，占用者通常是 systemd-resolved、dnsmasq 或另一个 DNS Pod。未使用 hostNetwork 时，占用者在同一个 Pod 内。
    fix: 绑定到指定的地址，或关闭对方的监听。对于 systemd-resolved，设置 DNSStubListener=no，并把 /etc/resolv.conf 链接到 /run/systemd/resolve/resolv.conf，否则主机将无法解析域名。
  next:
    - node: ss -ltunp sport = :53
      en: which process is listening on the port
      zh: 哪个进程占用了端口
  samples:
    - 'listen udp :53: bind: address already in use'

- id: dns-overloaded
  source: coredns/coredns plugin/health/overloaded.go
  severity: warning
  site: [dns]
  role: state
  speakers: cluster
  patterns:
    - 'Local health request to "{url}" took more than 1s'
    - 'Local health request to "{url}" failed: {reason...}'
    - 'plugin/forward: concurrent queries exceeded maximum'
    - 'concurrent queries exceeded maximum'
  short_why: [2]
  en:
    title: CoreDNS appears to be overloaded
    why: Its own health check is slow or failing, or it has reached max_concurrent. The usual causes are CPU throttling, high query volume or a slow upstream.
    fix: Raise the CPU limit or add replicas, and check the upstream servers if max_concurrent was reached. NodeLocal DNSCache also reduces the load.
  zh:
    title: CoreDNS 可能已过载
    why: 它自身的健康检查缓慢或失败，或已达到 max_concurrent。常见原因是 CPU 受限、查询过多或上游缓慢。
    fix: 调高 CPU 限制或增加副本；如果达到了 max_concurrent，检查上游服务器。NodeLocal DNSCache 也可减轻负载。
  next:
    - run: 'kubectl top pods -n kube-system -l k8s-app=kube-dns'
      en: the CPU usage of each CoreDNS pod
      zh: 各 CoreDNS Pod 的 CPU 用量
  samples:
    - 'Local health request to "http://:8080/health" took more than 1s: 2.371s'

- id: dns-noise
  source: coredns/coredns plugin/health/health.go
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
    title: 'routine CoreDNS startup, shutdown or self-test messages'
    why: Imported configuration files are optional.
    fix: Nothing to do.
  zh:
    title: CoreDNS 启动、关闭或自检的常规消息
    why: 导入的配置文件是可选的。
    fix: 无需处理。
  samples:
    - '[WARNING] No files matching import glob pattern: /etc/coredns/custom/*.server'

# kubeadm: checks before it starts.

- id: kubeadm-port-used
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  role: cause
  speakers: [node, tool, installer]
  tags: [port-in-use]
  patterns:
    - '[ERROR Port-{port}]: Port {port_again} is in use'
    - '[ERROR Port-{port}]'
    - 'Port {port} is in use'
  unless: [trying, instead, another]
  en:
    title: 'port {port} is already in use'
    why: Usually another process is listening on it. With kubeadm, an earlier `init` or `join` often left components running, or another cluster runs on this host.
    fix: Find the process on the port, and stop it if it is not needed. If it is a Kubernetes component, this node is already part of a cluster.
  zh:
    title: '端口 {port} 已被占用'
    why: 通常是其他进程正在监听该端口。对于 kubeadm，常见原因是先前的 `init` 或 `join` 留下了仍在运行的组件，或本机运行着另一个集群。
    fix: 找出占用端口的进程，如果不再需要就将其停止。如果它是 Kubernetes 组件，说明该节点已属于某个集群。
  next:
    - node: 'ss -ltnp'
      en: which process is listening on the port
      zh: 哪个进程占用了端口
  samples:
    - '[ERROR Port-10250]: Port 10250 is in use'

- id: kubeadm-file-exists
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - '[ERROR FileAvailable-{check}]: {file} already exists'
    - '[ERROR DirAvailable-{check}]: {file} is not empty'
    - '[ERROR FileAvailable-{check}]: {file}'
  en:
    title: 'kubeadm found existing content at {file}'
    why: Usually it is left over from a previous `init` or `join`. Any entry in /var/lib/etcd fails the check, including lost+found on a new disk.
    fix: 'Check whether this node is already part of a cluster: these files may be its data. If there is only an empty lost+found, remove it.'
  zh:
    title: 'kubeadm 发现 {file} 已有内容'
    why: 通常是先前的 `init` 或 `join` 遗留的。/var/lib/etcd 中有任何条目都会使检查失败，包括新磁盘上的 lost+found。
    fix: 检查该节点是否已属于某个集群：这些文件可能是它的数据。如果只有空的 lost+found，将其删除。
  next:
    - node: 'ls -la /etc/kubernetes /var/lib/etcd'
      en: which files exist
      zh: 现有的文件
  variants:
    - when: {contains: [FileAvailable], facts: [typed=join]}
      en:
        title: 'kubeadm found existing content at {file}'
        why: 'Usually `init` or `join` has already run on this machine.'
        fix: 'Run `join` on the new node, not on the one where `init` ran. If this is the new node, check whether it is already part of a cluster: these files may be its data.'
      zh:
        title: 'kubeadm 发现 {file} 已有内容'
        why: '通常是这台机器已经执行过 `init` 或 `join`。'
        fix: '在新节点上执行 `join`，而不是在执行过 `init` 的节点上。如果这就是新节点，检查它是否已属于某个集群：这些文件可能是它的数据。'
  samples:
    - '[ERROR FileAvailable--etc-kubernetes-kubelet.conf]: /etc/kubernetes/kubelet.conf already exists'

- id: kubeadm-sysctl
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '[ERROR FileContent--proc-sys-{check}]: {file} contents are not set to {value}'
    - '[ERROR FileContent--proc-sys-{check}]: {file} does not exist'
    - '{file} contents are not set to {value}'
  unless: ['WARNING']
  en:
    title: 'a required kernel setting is missing or wrong: {file}'
    why: Nodes must forward packets, and iptables must see bridged pod traffic.
    fix: Run `modprobe br_netfilter`, set the named sysctl to 1 in a file in /etc/sysctl.d (usually net.ipv4.ip_forward or net.bridge.bridge-nf-call-iptables), and run `sysctl --system`.
  zh:
    title: '必需的内核设置缺失或有误：{file}'
    why: 节点必须转发数据包，并让 iptables 处理 Pod 网桥上的流量。
    fix: 执行 `modprobe br_netfilter`，在 /etc/sysctl.d 的文件中把消息所指的 sysctl（通常是 net.ipv4.ip_forward 或 net.bridge.bridge-nf-call-iptables）设为 1，然后执行 `sysctl --system`。
  next:
    - node: 'sysctl net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables'
      en: both should be 1
      zh: 两者都应为 1
  samples:
    - '[ERROR FileContent--proc-sys-net-ipv4-ip_forward]: /proc/sys/net/ipv4/ip_forward contents are not set to 1'

- id: kubeadm-program-missing
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '[ERROR FileExisting-{program}]: {program_again} not found in system path'
    - '{program} not found in system path'
  unless: ['WARNING']
  short_why: []
  en:
    title: '{program} is not installed or not in PATH'
    why: kubeadm's preflight checks look for it. An ERROR stops kubeadm; a WARNING means that the program is optional or that the check was ignored.
    fix: Install its package (cri-tools for crictl, iproute2 for ip) and retry. With sudo, check that its directory is in root's PATH.
  zh:
    title: '{program} 没有安装，或不在 PATH 中'
    why: kubeadm 的预检会查找该程序。ERROR 会使 kubeadm 停止；WARNING 表示该程序是可选的，或该检查已被忽略。
    fix: 安装对应的软件包（crictl 属于 cri-tools，ip 属于 iproute2）后重试；使用 sudo 时，确认其目录在 root 的 PATH 中。
  samples:
    - '[ERROR FileExisting-conntrack]: conntrack not found in system path'

- id: kubeadm-swap
  source: kubernetes/kubernetes pkg/kubelet/cm/container_manager_linux.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '[ERROR Swap]: running with swap on is not supported'
    - '[ERROR Swap]: {reason...}'
    - 'running with swap on is not supported. Please disable swap'
  en:
    title: swap is enabled on this node
    why: By default, the kubelet does not start with swap enabled.
    fix: 'Run `swapoff -a` and remove the swap entry from /etc/fstab so that it stays off after a reboot. To keep swap, set failSwapOn: false in the kubelet configuration.'
  zh:
    title: 该节点启用了 swap
    why: 默认情况下，启用 swap 时 kubelet 不会启动。
    fix: '执行 `swapoff -a`，并删除 /etc/fstab 中的 swap 条目，使其重启后仍保持关闭。如需保留 swap，在 kubelet 配置中设置 failSwapOn: false。'
  next:
    - node: 'swapon --show'
      en: whether swap is on
      zh: 是否启用了 swap
  samples:
    - '[ERROR Swap]: running with swap on is not supported. Please disable swap'

- id: kubeadm-too-small
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '[ERROR NumCPU]: the number of available CPUs {have} is less than the required {need}'
    - '[ERROR Mem]: the system RAM ({have} MB) is less than the minimum {need} MB'
  en:
    title: 'the host has too few CPUs or too little memory for a control plane (has {have}, needs {need})'
    why: kubeadm requires 2 CPUs and 1,700 MB of memory.
    fix: Add CPUs or memory. On a test host, skip the check with `--ignore-preflight-errors=NumCPU,Mem`.
  zh:
    title: '主机的 CPU 或内存不足以运行控制平面（现有 {have}，需要 {need}）'
    why: kubeadm 要求 2 个 CPU 和 1700 MB 内存。
    fix: 增加 CPU 或内存。在测试主机上，可用 `--ignore-preflight-errors=NumCPU,Mem` 跳过检查。
  samples:
    - '[ERROR NumCPU]: the number of available CPUs 1 is less than the required 2'

- id: kubeadm-cri
  source: kubernetes/kubernetes cmd/kubeadm/app/util/runtime/runtime.go
  severity: critical
  role: wrapper
  speakers: cluster
  covers: [file-missing]
  patterns:
    - '[ERROR CRI]: container runtime is not running: {reason...}'
    - '[ERROR CRI]: could not connect to the container runtime: {reason...}'
    - '[ERROR CRI]: unable to check if the container runtime … is running: {reason...}'
  unless: ['unknown service runtime']
  en:
    title: kubeadm cannot connect to the container runtime
    why: Usually containerd, CRI-O or cri-dockerd is not running or uses a different socket, or containerd's CRI plugin is disabled.
    fix: Start the runtime and test it with `crictl info`. If several are installed, select one with --cri-socket.
  zh:
    title: kubeadm 无法连接容器运行时
    why: 通常是 containerd、CRI-O 或 cri-dockerd 没有运行或使用了其他套接字，或者 containerd 禁用了 CRI 插件。
    fix: 启动运行时并用 `crictl info` 测试；安装了多个运行时时，用 --cri-socket 指定一个。
  next:
    - node: 'systemctl status containerd crio cri-docker --no-pager'
      en: which runtime is running
      zh: 哪个运行时在运行
  samples:
    - '[ERROR CRI]: container runtime is not running: output: time="2026-11-02T07:57:42Z" level=fatal msg="connect: no such file or directory"'

- id: kubeadm-several-runtimes
  source: kubernetes/kubernetes cmd/kubeadm/app/util/runtime/runtime.go
  severity: critical
  role: cause
  speakers: cluster
  patterns: 'Found multiple CRI endpoints on the host'
  en:
    title: kubeadm found more than one container runtime
    why: Usually both containerd and cri-dockerd are installed.
    fix: Select one with --cri-socket, for example `--cri-socket unix:///run/containerd/containerd.sock`.
  zh:
    title: kubeadm 发现了多个容器运行时
    why: 通常是同时安装了 containerd 和 cri-dockerd。
    fix: 用 --cri-socket 指定一个，例如 `--cri-socket unix:///run/containerd/containerd.sock`。
  samples:
    - 'Found multiple CRI endpoints on the host. Please define which one do you wish to use by setting the ''criSocket'' field in the kubeadm configuration file: unix:///var/run/containerd/containerd.sock, unix:///var/run/cri-dockerd.sock'

- id: kubeadm-not-root
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks_unix.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '[ERROR IsPrivilegedUser]: user is not running as root'
    - 'user is not running as root'
  en:
    title: kubeadm must run as root
    why: kubeadm writes to /etc/kubernetes and starts services.
    fix: Rerun the command with `sudo`.
  zh:
    title: kubeadm 必须以 root 身份运行
    why: 它需要写入 /etc/kubernetes 并启动服务。
    fix: 在命令前加上 `sudo`。
  samples:
    - '[ERROR IsPrivilegedUser]: user is not running as root'

- id: kubeadm-image-pull
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  site: [runtime, registry]
  role: wrapper
  speakers: cluster
  covers: [connection-timed-out, time-limit-passed]
  patterns:
    - '[ERROR ImagePull]: failed to pull image {image}: output: {reason...}'
    - '[ERROR ImagePull]: failed to pull image {image}: rpc error: {reason...}'
    - '[ERROR ImagePull]: failed to pull image "{image}": {reason...}'
  en:
    title: 'kubeadm cannot pull the image {image}'
    why: 'Usually the registry is unreachable: the host has no internet access, the runtime has no proxy configured, or the registry is blocked in your region. The tag may also be missing from a mirror.'
    fix: Configure the proxy in the runtime's service, or use --image-repository with a mirror that has this image.
  zh:
    title: 'kubeadm 无法拉取镜像 {image}'
    why: 通常是镜像仓库不可达：主机没有外网、运行时未配置代理，或所在地区屏蔽了该仓库。也可能是镜像站缺少该标签。
    fix: 为运行时的服务配置代理，或用 --image-repository 指定有该镜像的镜像站。
  next:
    - node: 'kubeadm config images list'
      en: which images kubeadm needs
      zh: 所需的镜像
  samples:
    - '[ERROR ImagePull]: failed to pull image registry.k8s.io/kube-apiserver:v1.30.2: output: dial tcp: i/o timeout, error: exit status 1'

- id: kubeadm-kubelet-version
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '[ERROR KubeletVersion]: {reason...}'
    - 'the kubelet version is higher than the control plane version'
    - 'this version of kubeadm only supports deploying clusters with the control plane version >= {least}'
    - 'error updating CSINode annotation: … the server could not find the requested resource'
  en:
    title: the kubelet or Kubernetes version is unsupported or cannot be determined
    why: The kubelet must be installed and must not be newer than the control plane. kubeadm supports control planes of its own minor version and the previous one.
    fix: Install kubeadm and kubelet versions that match the cluster, and retry.
  zh:
    title: kubelet 或 Kubernetes 的版本不受支持，或无法确定
    why: kubelet 必须已安装，且不能比控制平面新。kubeadm 只支持与自身相同或低一个次要版本的控制平面。
    fix: 安装与集群版本一致的 kubeadm 和 kubelet，然后重试。
  next:
    - run: 'kubectl get nodes'
      en: the version of each node
      zh: 各节点的版本
  variants:
    - when: {contains: ['only supports deploying clusters']}
      certain: true
      en:
        title: 'this kubeadm is too new for the cluster''s Kubernetes version'
        why: 'kubeadm supports control planes of its own minor version and the previous one.'
        fix: 'To join a node, install the kubeadm version of the cluster. To upgrade, go one minor version at a time, each with its own kubeadm. For a new cluster, set a `--kubernetes-version` that matches kubeadm.'
      zh:
        title: '该 kubeadm 对集群的 Kubernetes 版本来说过新'
        why: 'kubeadm 只支持与自身相同或低一个次要版本的控制平面。'
        fix: '加入节点时，安装与集群版本一致的 kubeadm。升级时，每次只升一个次要版本，并使用对应版本的 kubeadm。新建集群时，把 `--kubernetes-version` 设为与 kubeadm 匹配的版本。'
    - when: {contains: ['get kubelet version']}
      en:
        title: 'kubeadm cannot determine the kubelet''s version'
        why: 'Running `kubelet --version` failed: usually the kubelet is not installed or is not in PATH.'
        fix: 'Run `kubelet --version` as the same user, and install or repair the kubelet.'
      zh:
        title: 'kubeadm 无法确定 kubelet 的版本'
        why: '执行 `kubelet --version` 失败：通常是 kubelet 未安装或不在 PATH 中。'
        fix: '以同一用户执行 `kubelet --version`，并安装或修复 kubelet。'
    - when: {contains: ['error updating CSINode annotation']}
      en:
        title: 'the kubelet cannot update its CSINode object: the API server does not serve that API'
        why: 'Usually the kubelet is newer than the control plane, which is not supported.'
        fix: 'Upgrade the control plane first, or install a kubelet version that matches it.'
      zh:
        title: 'kubelet 无法更新其 CSINode 对象：API Server 不提供该 API'
        why: '通常是 kubelet 比控制平面新，这种组合不受支持。'
        fix: '先升级控制平面，或安装与其版本一致的 kubelet。'
  samples:
    - 'the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster.'

- id: kubeadm-coredns-plugins
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/upgrade/preflight.go; kubernetes/kubernetes cmd/kubeadm/app/phases/addons/dns/dns.go
  severity: warning
  role: cause
  speakers: cluster
  patterns:
    - 'there are unsupported plugins in the CoreDNS Corefile'
    - 'CoreDNSUnsupportedPlugins'
    - 'CoreDNSMigration'
    - 'start version ''{version}'' not supported'
  en:
    title: kubeadm cannot migrate the Corefile to the new CoreDNS version
    why: Usually the Corefile uses a plugin, or the cluster runs a CoreDNS version, that kubeadm's migration does not support. The checks also fail if kubeadm cannot read the CoreDNS Deployment or ConfigMap.
    fix: Back up the Corefile and check that the new CoreDNS supports its plugins. Then continue with `--ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration`, and review the Corefile afterwards.
  zh:
    title: kubeadm 无法将 Corefile 迁移到新版 CoreDNS
    why: 通常是 Corefile 使用的插件或集群运行的 CoreDNS 版本不在 kubeadm 迁移功能的支持范围内。kubeadm 无法读取 CoreDNS 的 Deployment 或 ConfigMap 时，这些检查也会失败。
    fix: 备份 Corefile，并确认新版 CoreDNS 支持其中的插件；然后用 `--ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration` 继续，完成后再检查 Corefile。
  next:
    - run: 'kubectl get configmap coredns -n kube-system -o yaml'
      en: the Corefile
      zh: Corefile 的内容
  samples:
    - '[ERROR CoreDNSUnsupportedPlugins]: there are unsupported plugins in the CoreDNS Corefile'

- id: kubeadm-check-other
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go
  severity: critical
  role: wrapper
  speakers: [node, tool, installer]
  patterns: '[ERROR {check}]: {reason...}'
  en:
    title: 'the kubeadm preflight check {check} failed'
    why: 'kubeadm stopped with: {reason}.'
    fix: 'Correct the host setting that the check names, and rerun the command. Ignoring the check usually moves the failure to a later step.'
  zh:
    title: 'kubeadm 的预检项 {check} 未通过'
    why: 'kubeadm 因以下错误停止：{reason}。'
    fix: '修正该检查项提到的主机设置，然后重新执行命令。忽略该检查通常只会让失败推迟到后面的步骤。'
  samples:
    - '[ERROR Service-Docker]: docker service is not active, please run ''systemctl start docker.service'''

- id: kubeadm-warnings
  source: kubernetes/kubernetes cmd/kubeadm/app/preflight/checks.go; kubernetes/kubernetes cmd/kubeadm/app/componentconfigs/configset.go
  severity: info
  role: noise
  speakers: [node, tool, installer]
  patterns:
    - '[WARNING Hostname]: hostname "{host}" could not be reached'
    - '[WARNING Hostname]: hostname "{host}": lookup'
    - '[WARNING {check}]:'
    - 'hostname "{host}" could not be reached'
    - 'detected that the sandbox image'
    - 'kubeadm cannot validate component configs for API groups'
    - 'Using dockershim is deprecated'
  en:
    title: kubeadm printed a warning and continued
    why: 'Some warnings matter later: by default, swap prevents the kubelet from starting, and a disabled kubelet service does not start after a reboot. A hostname warning means that the name does not resolve.'
    fix: Fix warnings about swap, disabled services and kernel settings, and any error that --ignore-preflight-errors turned into a warning. Add the hostname to DNS or /etc/hosts if other hosts need it. Most other warnings need no action if the command succeeds.
  zh:
    title: kubeadm 输出警告后继续执行
    why: 有些警告之后会产生影响：默认情况下 swap 会使 kubelet 无法启动，未启用的 kubelet 服务在重启后不会启动。主机名警告表示该名称无法解析。
    fix: 处理有关 swap、服务未启用和内核参数的警告，以及被 --ignore-preflight-errors 降级为警告的错误。如果其他主机需要使用该主机名，将其加入 DNS 或 /etc/hosts。只要命令成功，其他警告大多无需处理。
  samples:
    - '[WARNING Hostname]: hostname "cp-1" could not be reached'

- id: kubeadm-version-lookup
  source: kubernetes/kubernetes cmd/kubeadm/app/util/version.go
  severity: info
  role: noise
  speakers: any
  patterns:
    - 'could not fetch a Kubernetes version from the internet: unable to get URL "{url}": Get "{again}": {reason...}'
    - 'could not fetch a Kubernetes version from the internet'
    - 'falling back to the local client version'
  en:
    title: kubeadm cannot look up the latest version, so it uses its own
    why: This is normal on a host without access to dl.k8s.io, and the command continues.
    fix: To skip the lookup, pass `--kubernetes-version`, or set `kubernetesVersion` in the configuration file.
  zh:
    title: kubeadm 查询不到最新版本，因此使用自身的版本
    why: 主机无法访问 dl.k8s.io 时这属于正常，命令会继续执行。
    fix: 要跳过查询，可传入 `--kubernetes-version`，或在配置文件中设置 `kubernetesVersion`。
  samples:
    - 'could not fetch a Kubernetes version from the internet: unable to get URL "https://dl.k8s.io/release/stable-1.txt": Get "https://dl.k8s.io/release/stable-1.txt": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'

# kubeadm: init, join, upgrade.

- id: kubeadm-kubelet-silent
  source: kubernetes/kubernetes cmd/kubeadm/app/util/apiclient/wait.go
  severity: critical
  role: outcome
  speakers: cluster
  superseded_by: [kubeadm-failed, kubeadm-check-etcd]
  patterns:
    - '[kubelet-check] The kubelet is not healthy after {time}'
    - '[kubelet-check] The HTTP call equal to ''curl -sSL http://{address}/healthz'' failed with error'
    - 'It seems like the kubelet isn''t running or healthy'
    - '[kubelet-check] Initial timeout of 40s passed'
    - 'The kubelet is unhealthy due to a misconfiguration of the node in some way'
  en:
    title: the kubelet or its static pods did not become healthy while kubeadm was waiting
    why: Common causes are enabled swap, mismatched cgroup drivers or a stopped container runtime. "Initial timeout of 40s passed" alone can also mean a slow or failing control plane.
    fix: Fix the last error in the kubelet's log.
  zh:
    title: kubeadm 等待期间，kubelet 或其静态 Pod 未能进入健康状态
    why: 常见原因是启用了 swap、cgroup 驱动不一致，或容器运行时已停止。如果只有“Initial timeout of 40s passed”，也可能是控制平面启动缓慢或失败。
    fix: 修复 kubelet 日志中的最后一个错误。
  last_resort:
    - needs: failed-install
      component: kubeadm
      en: Before you retry `init` or `join`, run `kubeadm reset`, which deletes this node's cluster data.
      zh: 重试 `init` 或 `join` 之前，先执行 `kubeadm reset`，这会删除本节点的集群数据。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: the last error before the service exited
      zh: 服务退出前的最后一个错误
  samples:
    - '[kubelet-check] The kubelet is not healthy after 4m0.000513s'

- id: kubeadm-control-plane-silent
  source: kubernetes/kubernetes cmd/kubeadm/app/util/apiclient/wait.go
  severity: critical
  role: outcome
  speakers: cluster
  superseded_by: kubeadm-failed
  patterns:
    - '[control-plane-check] {component} is not healthy after {time}'
    - 'error execution phase wait-control-plane: {reason...}'
    - 'couldn''t initialize a Kubernetes cluster'
    - 'stuck … This can take up to'
    - 'hangs … This can take up to'
    - '卡 … This can take up to'
  en:
    title: 'the control plane did not come up: {component|a component} is not healthy'
    why: Usually its container is crashing or cannot start, or the kubelet is not running.
    fix: List the containers and read the log of the one that exited, or the kubelet's log if there are none. Check that --apiserver-advertise-address belongs to this host and that controlPlaneEndpoint is reachable.
  zh:
    title: '控制平面没有启动成功：{component|某个组件} 不健康'
    why: 通常是其容器反复崩溃或无法启动，或 kubelet 没有运行。
    fix: 列出容器并查看已退出容器的日志；如果没有容器，查看 kubelet 的日志。确认 --apiserver-advertise-address 是本机地址，且 controlPlaneEndpoint 可以访问。
  next:
    - node: 'crictl ps -a'
      en: which container exited
      zh: 哪个容器已退出
  samples:
    - '[control-plane-check] kube-apiserver is not healthy after 4m0.000248s'

- id: kubeadm-token-old
  source: kubernetes/kubernetes cmd/kubeadm/app/discovery/token/token.go
  severity: critical
  role: cause
  tags: [guesses]
  speakers: cluster
  patterns:
    - 'token id "{token}" is invalid for this cluster or it has expired'
    - 'there is no JWS signed token in the cluster-info ConfigMap'
    - 'could not find a JWS signature in the cluster-info ConfigMap'
    - 'phase preflight: unable to fetch the kubeadm-config ConfigMap: failed to get config map: Unauthorized'
  en:
    title: the join token cannot be verified, usually because it is expired or unknown to this cluster
    why: Tokens are valid for 24 hours by default. If a new token also has no JWS signature, kube-controller-manager, which signs it, may be down.
    fix: Run `kubeadm token create --print-join-command` on a control-plane node and use the command that it prints.
  zh:
    title: 加入令牌无法通过验证，通常是已过期或在该集群中不存在
    why: 令牌的默认有效期为 24 小时。如果新令牌也没有 JWS 签名，可能是负责签名的 kube-controller-manager 已停止。
    fix: 在控制平面节点上执行 `kubeadm token create --print-join-command`，并使用它输出的命令。
  next:
    - node: 'kubeadm token list'
      en: which tokens are valid
      zh: 有效的令牌
  samples:
    - 'error execution phase preflight: couldn''t validate the identity of the API Server: token id "abcdef" is invalid for this cluster or it has expired. Use "kubeadm token create" on the control-plane node to create a new valid token'

- id: kubeadm-etcd-client-file
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/upgrade/staticpods.go
  severity: critical
  role: wrapper
  speakers: cluster
  covers: [file-missing]
  patterns:
    - 'failed to create etcd client for external etcd: open {file}'
    - 'failed to create etcd client for external etcd'
  en:
    title: kubeadm cannot create a client for the external etcd
    why: 'Usually {file|a configured certificate file} is missing on this node. The cluster configuration uses the same paths for all control-plane nodes.'
    fix: Correct certFile and keyFile under etcd.external in the kubeadm-config ConfigMap, or copy the files to this node.
  zh:
    title: kubeadm 无法创建外部 etcd 的客户端
    why: '通常是本节点上缺少 {file|所配置的证书文件}。集群配置对所有控制平面节点使用相同的路径。'
    fix: 修正 ConfigMap kubeadm-config 中 etcd.external 下的 certFile 和 keyFile，或把文件复制到本节点。
  next:
    - kubectl get configmap kubeadm-config -n kube-system -o yaml
  samples:
    - '[upgrade/apply] FATAL: failed to create etcd client for external etcd: open /etc/ssl/etcd/ssl/node-1.pem: no such file or directory'

- id: kubeadm-ca-hash
  source: kubernetes/kubernetes cmd/kubeadm/app/util/pubkeypin/pubkeypin.go
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'none of the public keys "{hash}" are pinned'
    - 'none of the public keys … are pinned'
    - 'cluster CA found in cluster-info ConfigMap is invalid'
  en:
    title: the CA hash in the join command does not match the cluster
    why: The hash was copied incorrectly, the command is from a different or rebuilt cluster, or the address points to the wrong cluster.
    fix: Generate a new join command on a control-plane node with `kubeadm token create --print-join-command`.
  zh:
    title: 加入命令中的 CA 哈希与集群不符
    why: 哈希复制有误、该命令来自其他集群或重建前的集群，或者地址指向了错误的集群。
    fix: 在控制平面上执行 `kubeadm token create --print-join-command` 生成新的加入命令。
  samples:
    - 'cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "sha256:0f7a" are pinned'

- id: kubeadm-api-unreachable
  source: kubernetes/kubernetes cmd/kubeadm/app/discovery/discovery.go
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'couldn''t validate the identity of the API Server: … dial tcp {server}: {reason...}'
    - 'failed to request the cluster-info ConfigMap: … dial tcp {server}: {reason...}'
    - 'couldn''t validate the identity of the API Server: … context deadline exceeded'
    - 'couldn''t validate the identity of the API Server: … Client.Timeout exceeded'
    - 'couldn''t validate the identity of the API Server: abort connecting to API servers'
    - 'failed to request the cluster-info ConfigMap: … context deadline exceeded'
    - 'failed to request the cluster-info ConfigMap: … Client.Timeout exceeded'
  en:
    title: this host cannot reach the API server to join the cluster
    why: Usually a firewall is blocking the API port (6443 by default), the API server is down, or the address in the join command does not resolve or is not routable from here.
    fix: Open the port or use a reachable control-plane address. Test it by requesting /livez with `curl -k`.
  zh:
    title: 本机无法访问 API Server，不能加入集群
    why: 通常是防火墙拦截了 API 端口（默认 6443）、API Server 已停止，或加入命令中的地址在本机无法解析或不可路由。
    fix: 放行该端口，或改用可达的控制平面地址；可用 `curl -k` 请求 /livez 测试。
  next:
    - run: 'kubectl get nodes -o wide'
      en: the addresses of the control-plane nodes
      zh: 控制平面节点的地址
  variants:
    - when: {contains: [abort connecting]}
      en:
        title: kubeadm timed out verifying the API server, so this host cannot join
        why: Usually the join token has expired (after 24 hours by default), or this host cannot reach the API server.
        fix: Get a new join command with `kubeadm token create --print-join-command` on a control-plane node. If that fails too, check the address and the firewall.
      zh:
        title: kubeadm 验证 API Server 超时，本机无法加入集群
        why: 通常是加入令牌已过期（默认有效期 24 小时），或本机无法访问 API Server。
        fix: 在控制平面节点上用 `kubeadm token create --print-join-command` 生成新的加入命令。如果仍然失败，检查地址和防火墙。
  samples:
    - 'couldn''t validate the identity of the API Server: failed to request the cluster-info ConfigMap: Get "https://10.0.0.10:6443/api/v1/namespaces/kube-public/configmaps/cluster-info?timeout=10s": dial tcp 10.0.0.10:6443: connect: no route to host'

- id: kubeadm-certs-secret
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/copycerts/copycerts.go
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'Secret "kubeadm-certs" was not found in the "kube-system" Namespace'
    - 'error downloading certs: {reason...}'
  en:
    title: kubeadm cannot download the control-plane certificates
    why: Usually the kubeadm-certs Secret has expired; `--upload-certs` keeps it for only two hours. A wrong --certificate-key also fails here.
    fix: Run `kubeadm init phase upload-certs --upload-certs` on an existing control-plane node, and pass the new key with --certificate-key.
  zh:
    title: kubeadm 无法下载控制平面证书
    why: 通常是 Secret kubeadm-certs 已过期：`--upload-certs` 只保存证书两小时。--certificate-key 有误时也会在此失败。
    fix: 在现有控制平面上执行 `kubeadm init phase upload-certs --upload-certs`，并把新密钥传给 --certificate-key。
  samples:
    - 'error downloading certs: error downloading the secret: Secret "kubeadm-certs" was not found in the "kube-system" Namespace. This Secret might have expired. Please, run `kubeadm init phase upload-certs --upload-certs` on a control plane to generate a new one'

- id: kubeadm-no-endpoint
  source: kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/join/preflight.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns: 'unable to add a new control plane instance to a cluster that doesn''t have a stable controlPlaneEndpoint address'
  en:
    title: 'a control-plane node cannot join: the cluster has no controlPlaneEndpoint'
    why: The cluster was created without --control-plane-endpoint, so every kubeconfig points to the first node.
    fix: Put a load balancer or DNS name in front of the API servers, set it as controlPlaneEndpoint in the kubeadm-config ConfigMap, and reissue the API server certificate with that name.
  zh:
    title: 控制平面节点无法加入：集群没有 controlPlaneEndpoint
    why: 创建时没有指定 --control-plane-endpoint，所有 kubeconfig 都指向第一台主机。
    fix: 在 API Server 前设置负载均衡器或 DNS 名称，写入 ConfigMap kubeadm-config 的 controlPlaneEndpoint，并重新签发包含该名称的 API Server 证书。
  next:
    - run: 'kubectl get configmap kubeadm-config -n kube-system -o yaml'
      en: whether controlPlaneEndpoint is set
      zh: 当前配置
  samples:
    - 'unable to add a new control plane instance to a cluster that doesn''t have a stable controlPlaneEndpoint address'

- id: kubeadm-check-etcd
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/etcd/local.go
  severity: critical
  role: wrapper
  speakers: cluster
  covers: [time-limit-passed]
  patterns:
    - 'error execution phase check-etcd: {reason...}'
    - 'etcd cluster is not healthy: {reason...}'
    - 'timeout waiting for etcd cluster to be available'
    - 'Failed to get etcd status for {address}: {reason...}'
  en:
    title: kubeadm's etcd health check failed
    why: 'Usually an etcd member is unreachable, often a deleted control-plane node that is still in the member list: {reason|timed out}.'
    fix: Run `etcdctl member list`. Restore the unreachable member, or remove it if its host no longer exists, then retry.
  zh:
    title: kubeadm 的 etcd 健康检查未通过
    why: '通常是某个 etcd 成员不可达，常见的是已删除的控制平面节点仍留在成员列表中：{reason|超时}。'
    fix: 执行 `etcdctl member list`。恢复不可达的成员；如果其主机已不存在，则将其移除，然后重试。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members are running
      zh: 正在运行的成员
  samples:
    - 'error execution phase check-etcd: etcd cluster is not healthy: failed to dial endpoint https://10.0.0.12:2379 with maintenance client: context deadline exceeded'

- id: kubeadm-name-taken
  source: kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/join/kubelet.go
  severity: critical
  role: cause
  speakers: cluster
  patterns: 'a Node with name "{node}" and status "{status}" already exists in the cluster'
  en:
    title: 'a node named {node} already exists in the cluster'
    why: Two hosts share a hostname, often after cloning, or this host is rejoining under its old name.
    fix: Set a unique hostname or pass --node-name. If this is the same host, delete the old Node object first.
  zh:
    title: 集群中已有名为 {node} 的节点
    why: 两台主机的主机名相同（常见于克隆之后），或者该主机以旧名称重新加入。
    fix: 设置唯一的主机名，或传入 --node-name；如果是同一台主机，先删除旧的 Node 对象。
  next:
    - run: 'kubectl get nodes -o wide'
      en: which host is using the name
      zh: 哪台主机使用该名称
  samples:
    - 'a Node with name "node-1" and status "Ready" already exists in the cluster. You must delete the existing Node or change the name of this new joining Node'

- id: kubeadm-crisocket
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: cluster
  patterns:
    - 'error uploading crisocket: {reason...}'
    - 'Error writing Crisocket information for the control-plane node: {reason...}'
  en:
    title: kubeadm cannot record the CRI socket on the Node object
    why: 'Usually the kubelet did not register the node in time: {reason}.'
    fix: Fix the error in the kubelet's log.
  zh:
    title: kubeadm 无法在 Node 对象上记录 CRI 套接字
    why: '通常是 kubelet 未能及时注册节点：{reason}。'
    fix: 修复 kubelet 日志中的错误。
  last_resort:
    - needs: failed-install
      component: kubeadm
      en: Before you retry `init` or `join`, run `kubeadm reset`, which deletes this node's cluster data.
      zh: 重试 `init` 或 `join` 之前，先执行 `kubeadm reset`，这会删除本节点的集群数据。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: why the node did not register
      zh: 未注册的原因
  samples:
    - 'error execution phase kubelet-start: error uploading crisocket: nodes "node-1" not found'

- id: kubeadm-upgrade-version
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/upgrade/policy.go
  severity: warning
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'Specified version to upgrade to "{version}" {reason...}'
    - 'FATAL: the --version argument is invalid due to these fatal errors'
  en:
    title: kubeadm rejected the target version of the upgrade
    why: Upgrades cannot skip a minor version, and kubeadm itself must be upgraded to the target version first. Targets that are too old or are pre-releases are also rejected.
    fix: Install the target version of kubeadm, at most one minor version ahead of the cluster, and rerun `kubeadm upgrade plan`.
  zh:
    title: kubeadm 拒绝升级到该版本
    why: 升级不能跳过次要版本，且 kubeadm 自身必须先升级到目标版本。过旧的目标版本和预发布版本也会被拒绝。
    fix: 安装目标版本的 kubeadm（最多比集群高一个次要版本），再执行 `kubeadm upgrade plan`。
  next:
    - run: 'kubectl version'
      en: the version of the cluster
      zh: 集群版本
  samples:
    - 'Specified version to upgrade to "v1.32.0" is higher than the kubeadm version "v1.31.4". Upgrade kubeadm first using the tool you used to install kubeadm'

- id: kubeadm-upgrade-node-not-ready
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/upgrade/health.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'there are NotReady control-planes in the cluster: [{node}'
    - 'there are NotReady Nodes in the cluster: [{node}'
  en:
    title: 'kubeadm cannot upgrade while node {node} is NotReady'
    why: An upgrade restarts the control plane one node at a time, so the other nodes must be healthy.
    fix: Fix that node first. Often its kubelet or network plugin is down.
  zh:
    title: '节点 {node} 处于 NotReady，kubeadm 无法升级'
    why: 升级会逐个节点重启控制平面，因此其余节点必须正常。
    fix: 先修复该节点。常见原因是其 kubelet 或网络插件没有运行。
  next:
    - run: kubectl describe node {node}
      en: the reason under Conditions
      zh: 未就绪的原因（见 Conditions）
  samples:
    - '[ERROR ControlPlaneNodesReady]: there are NotReady control-planes in the cluster: [cp-1]'

- id: kubeadm-upgrade-job
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/upgrade/health.go
  severity: critical
  role: outcome
  speakers: cluster
  patterns: 'Job "upgrade-health-check-{end}" in the namespace "kube-system" did not complete in {time}'
  en:
    title: 'kubeadm''s pre-upgrade health check Job did not complete within {time}'
    why: Usually its pod cannot be scheduled, its image cannot be pulled, or nodes are NotReady.
    fix: Rerun the command and watch the pod's events. If the cluster is just slow, add `--ignore-preflight-errors=CreateJob`.
  zh:
    title: 'kubeadm 升级前的健康检查 Job 未能在 {time} 内完成'
    why: 通常是其 Pod 无法调度、镜像无法拉取，或节点处于 NotReady。
    fix: 重新执行命令，同时查看该 Pod 的事件。如果集群只是较慢，可加上 `--ignore-preflight-errors=CreateJob`。
  next:
    - run: kubectl get events -n kube-system --sort-by=.metadata.creationTimestamp
      en: what is blocking the pod
      zh: 该 Pod 受阻的原因
  samples:
    - '[ERROR CreateJob]: Job "upgrade-health-check-qh24w" in the namespace "kube-system" did not complete in 15s: no condition of type Complete'

- id: kubeadm-upgrade-stuck
  source: kubernetes/kubernetes cmd/kubeadm/app/util/apiclient/wait.go
  severity: critical
  role: outcome
  speakers: cluster
  patterns:
    - 'static Pod hash for component {component} on Node {node} did not change after {time}'
    - 'couldn''t upgrade control plane. kubeadm has tried to recover everything into the earlier state'
  short_why: [2]
  en:
    title: 'kubeadm failed to upgrade {component|the control plane}'
    why: 'kubeadm tries to roll back. Usually a static pod did not restart: its image could not be pulled, the kubelet is unhealthy, or the new container crashes. Any other cause follows "Errors faced".'
    fix: Pre-pull the images with `kubeadm config images pull`, check the kubelet and the component's log, and retry the upgrade.
  zh:
    title: 'kubeadm 未能升级 {component|控制平面}'
    why: kubeadm 会尝试回滚。通常是静态 Pod 没有重新启动：镜像无法拉取、kubelet 不健康，或新容器崩溃。其他原因见“Errors faced”之后的内容。
    fix: 用 `kubeadm config images pull` 预先拉取镜像，检查 kubelet 和该组件的日志，然后重新升级。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: why the static pod did not restart
      zh: 静态 Pod 没有重启的原因
  samples:
    - 'couldn''t upgrade control plane. kubeadm has tried to recover everything into the earlier state. Errors faced: static Pod hash for component kube-apiserver on Node cp-1 did not change after 5m0s: timed out waiting for the condition'

- id: kubeadm-config-old
  source: kubernetes/kubernetes cmd/kubeadm/app/util/config/common.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'your configuration file uses an old API spec: "{version}"'
    - 'your configuration file uses a deprecated API spec: "{version}"'
  en:
    title: 'the kubeadm configuration uses an old API version ({version})'
    why: This version is deprecated or no longer supported.
    fix: Convert the file with `kubeadm config migrate`. If this kubeadm rejects it, use the older release named in the message.
  zh:
    title: 'kubeadm 配置使用了旧的 API 版本（{version}）'
    why: 该版本已弃用或不再受支持。
    fix: 用 `kubeadm config migrate` 转换；如果当前的 kubeadm 拒绝，使用消息中指出的旧版本。
  samples:
    - 'your configuration file uses an old API spec: "kubeadm.k8s.io/v1beta2" (kind: "ClusterConfiguration"). Please use kubeadm v1.22 instead and run ''kubeadm config migrate --old-config old.yaml --new-config new.yaml'''

- id: kubeadm-config-with-flags
  source: kubernetes/kubernetes cmd/kubeadm/app/apis/kubeadm/validation/validation.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'can not mix ''--config'' with arguments [{flags...}]'
  en:
    title: 'kubeadm does not accept these flags together with `--config`: {flags}'
    why: 'With `--config`, these settings must be in the configuration file.'
    fix: 'Remove the flags, and set their fields in the file. For example, `--pod-network-cidr` becomes networking.podSubnet, and `--cri-socket` becomes nodeRegistration.criSocket.'
  zh:
    title: 'kubeadm 不允许这些参数与 `--config` 同时使用：{flags}'
    why: '使用 `--config` 时，这些设置必须写在配置文件中。'
    fix: '去掉这些参数，改在文件中设置对应字段。例如，`--pod-network-cidr` 对应 networking.podSubnet，`--cri-socket` 对应 nodeRegistration.criSocket。'
  samples:
    - 'error: can not mix ''--config'' with arguments [pod-network-cidr]'

- id: kubeadm-phase-failed
  source: kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/workflow/runner.go
  severity: critical
  role: outcome
  speakers: cluster
  superseded_by: kubeadm-failed
  patterns:
    - 'error execution phase {phase}: {reason...}'
    - '[upgrade/{phase}] FATAL: {reason...}'
  en:
    title: 'kubeadm failed in phase {phase}'
    why: 'The error is: {reason}.'
    fix: Fix the error and rerun the command.
  zh:
    title: 'kubeadm 在 {phase} 阶段失败'
    why: '错误为：{reason}。'
    fix: 修复错误后重新执行命令。
  last_resort:
    - needs: failed-install
      component: kubeadm
      en: Before you retry `init` or `join`, run `kubeadm reset`, which deletes this node's cluster data.
      zh: 重试 `init` 或 `join` 之前，先执行 `kubeadm reset`，这会删除本节点的集群数据。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: recent kubelet errors
      zh: kubelet 最近的错误
  samples:
    - 'error execution phase addon/coredns: unable to create RBAC clusterrole'

# k3s and RKE2.

- id: k3s-node-password-rejected
  source: https://gitlab.com/sylva-projects/sylva-core/-/issues/1443
  severity: critical
  role: cause
  certain: true
  speakers: cluster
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
    title: the server could not verify this node's password
    why: The server stores a password for each node name. Usually it does not match because the host was reinstalled or another host has the same name. Verification also fails if the server cannot read the stored password; its log shows the reason.
    fix: For a reinstalled host, delete the old Node and its Secret `NAME.node-password.k3s` (`.rke2` for RKE2) in kube-system. Otherwise give each host a unique name.
  zh:
    title: 服务器未能验证该节点的密码
    why: 服务器为每个节点名称保存一个密码。通常是主机被重装过或另一台主机与它重名，导致密码不符。服务器无法读取已保存的密码时，验证也会失败；原因见服务器日志。
    fix: 如果主机重装过，删除旧的 Node 及其在 kube-system 中的 Secret `NAME.node-password.k3s`（RKE2 为 `.rke2`）；否则为每台主机设置唯一的名称。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the name is taken
      zh: 名称是否已被使用
    - run: 'kubectl get secrets -n kube-system'
      en: the node-password Secrets
      zh: 保存节点密码的 Secret
  samples:
    - 'Waiting to retrieve agent configuration; server is not ready: Node password rejected, duplicate hostname or contents of ''/etc/rancher/node/password'' may not match server node-passwd entry, try enabling a unique node name with the --with-node-id flag'

- id: k3s-token-differs
  source: https://github.com/k3s-io/k3s/issues/4640
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns:
    - 'bootstrap data already found and encrypted with different token'
    - 'bootstrap data already found and encrypted with different'
  en:
    title: the server token differs from the one that encrypted the cluster's bootstrap data
    why: The bootstrap data in the datastore can only be decrypted with the original token.
    fix: 'Start the server with the original token. Copy it from /var/lib/rancher/k3s/server/token on a working server (RKE2: /var/lib/rancher/rke2/server/token).'
  zh:
    title: 服务器令牌与加密集群引导数据所用的令牌不同
    why: 数据存储中的引导数据只能用最初的令牌解密。
    fix: 使用最初的令牌启动；仍在运行的服务器上可在 /var/lib/rancher/k3s/server/token 找到（RKE2 为 /var/lib/rancher/rke2/server/token）。
  samples:
    - 'starting kubernetes: preparing server: bootstrap data already found and encrypted with different token'

- id: k3s-token-form
  source: https://github.com/k3s-io/k3s/pull/7389
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns:
    - 'failed to normalize server token; must be in format'
    - 'failed to normalize token; must be in format'
  en:
    title: the server token has an invalid format
    why: A server needs a full token (`K10…::server:PASSWORD`) or a plain password, not a bootstrap token in id.secret format.
    fix: Copy the token from /var/lib/rancher/k3s/server/token on a working server.
  zh:
    title: 服务器令牌的格式有误
    why: 服务器需要完整令牌（`K10…::server:PASSWORD`）或纯密码，而不是 id.secret 格式的引导令牌。
    fix: 从正在运行的服务器的 /var/lib/rancher/k3s/server/token 复制令牌。
  samples:
    - 'Failed to reconcile with temporary etcd: failed to normalize server token; must be in format K10<CA-HASH>::<USERNAME>:<PASSWORD> or <PASSWORD>'

- id: k3s-ca-differs
  source: k3s-io/k3s pkg/clientaccess/token.go
  severity: critical
  role: wrapper
  speakers: cluster
  fatal: true
  patterns:
    - 'token CA hash does not match the Cluster CA certificate hash'
    - 'token does not match the server'
    - 'failed to validate token: {reason...}'
    - '/server-bootstrap: 401 Unauthorized'
    - '/v1-k3s/serving-kubelet.crt: 401 Unauthorized'
  en:
    title: this node cannot validate its join token with the server
    why: 'Usually the token is wrong or belongs to another cluster: the server was reinstalled, or the URL points to a different cluster.'
    fix: Copy the current token from the server that the URL points to.
  zh:
    title: 该节点无法向服务器验证加入令牌
    why: 通常是令牌有误或属于另一个集群：服务器被重装过，或 URL 指向了其他集群。
    fix: 从 URL 所指的服务器重新复制令牌。
  samples:
    - 'failed to validate token: token CA hash does not match the Cluster CA certificate hash: 0f7a != 3f6b'

- id: dqlite-members-damaged
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'open cluster.yaml node store: {reason...}'
    - 'open cluster.yaml node store: error converting YAML to JSON: {reason...}'
  short_why: [2]
  en:
    title: MicroK8s cannot read its datastore's member list (cluster.yaml)
    why: 'The API server cannot start without it: {reason}. Usually the file was truncated by a power failure or a full disk.'
    fix: Back up /var/snap/microk8s/current/var/kubernetes/backend. Copy cluster.yaml from a healthy node. On a single node, restore its entry using the Address, ID and Role from info.yaml in the same directory.
  zh:
    title: MicroK8s 无法读取数据存储的成员列表（cluster.yaml）
    why: '没有它，API Server 无法启动：{reason}。通常是文件因断电或磁盘写满而被截断。'
    fix: 先备份 /var/snap/microk8s/current/var/kubernetes/backend，再从健康的节点复制 cluster.yaml。如果是单节点，用同一目录下 info.yaml 中的 Address、ID 和 Role 恢复其条目。
  next:
    - node: head /var/snap/microk8s/current/var/kubernetes/backend/cluster.yaml /var/snap/microk8s/current/var/kubernetes/backend/info.yaml
      en: whether cluster.yaml has the entry from info.yaml
      zh: cluster.yaml 中是否有 info.yaml 的条目
  samples:
    - 'Error: open cluster.yaml node store: error converting YAML to JSON: yaml: line 2: mapping values are not allowed in this context'

- id: dqlite-data-damaged
  source: https://github.com/canonical/microk8s/issues/2144
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'raft_start(): io: {reason...}'
    - 'raft_start(): {reason...}'
    - 'vfsWalRestore: Assertion'
  short_why: [2]
  en:
    title: the dqlite datastore cannot start
    why: 'MicroK8s needs dqlite for its API server; LXD also uses it. Usually the data was corrupted by a power failure, a hard shutdown or a full disk: {reason|its log is unreadable}.'
    fix: On MicroK8s, back up /var/snap/microk8s/current/var/kubernetes/backend.
  zh:
    title: dqlite 数据存储无法启动
    why: 'MicroK8s 的 API Server 依赖 dqlite，LXD 也使用它。通常是断电、强制关机或磁盘写满后数据损坏：{reason|无法读取其日志}。'
    fix: 在 MicroK8s 上，先备份 /var/snap/microk8s/current/var/kubernetes/backend。
  last_resort:
    - needs: down
      component: microk8s dqlite
      en: If other control-plane nodes are healthy, remove this node and rejoin it. Otherwise, if the message names a corrupt segment, move it out of that directory and restart MicroK8s; recent changes may be lost.
      zh: 如果其他控制平面节点健康，移除本节点后重新加入。否则，如果消息指出了损坏的段文件，把它移出该目录并重启 MicroK8s；最近的变更可能丢失。
  next:
    - node: ls -l /var/snap/microk8s/current/var/kubernetes/backend
      en: the segment file named in the error
      zh: 错误中提到的段文件
  samples:
    - 'Error: start node: raft_start(): io: load closed segment 0000000000000512-0000000000000640: entries batch 9 starting at byte 4096: entries count in preamble is zero'

- id: k3s-server-unreachable
  source: k3s-io/k3s pkg/clientaccess/token.go
  severity: critical
  role: wrapper
  speakers: cluster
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
    title: this node cannot fetch its configuration or CA certificates from the server
    why: 'Usually the server is down, port 6443 (RKE2: 9345) is blocked, or the URL is wrong: {reason}.'
    fix: Check that the server is running, open the port, or correct the server URL (K3S_URL, or `server` in config.yaml). If the URL is 127.0.0.1:6444, it is the local load balancer that forwards to that server.
  zh:
    title: 该节点无法从服务器获取配置或 CA 证书
    why: '通常是服务器已停止、端口 6443（RKE2 为 9345）被拦截，或 URL 有误：{reason}。'
    fix: 确认服务器在运行，放行该端口，或修正服务器 URL（K3S_URL，或 config.yaml 中的 `server`）。如果 URL 是 127.0.0.1:6444，那是转发到该服务器的本地负载均衡器。
  samples:
    - 'failed to get CA certs: Get "https://10.0.0.10:6443/cacerts": dial tcp 10.0.0.10:6443: connect: connection refused'

- id: k3s-waiting
  source: unconfirmed
  severity: info
  role: state
  speakers: cluster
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
  short_why: [1, 2]
  en:
    title: k3s or RKE2 is waiting for a component to start
    why: This is normal for a minute or two. A longer wait usually means that the component is failing or unreachable.
    fix: If the wait continues, find the first error above these lines.
  zh:
    title: k3s 或 RKE2 正在等待某个组件启动
    why: 一两分钟以内属于正常。等待更久通常说明该组件有故障或不可达。
    fix: 如果一直等待，查找这些行上方的第一个错误。
  next:
    - node: journalctl -u k3s -u k3s-agent -u rke2-server -u rke2-agent -n 200 --no-pager
      en: the first error before the wait
      zh: 等待之前的第一个错误
  samples:
    - 'Waiting for control-plane node cp-1 startup: nodes "cp-1" not found'

- id: k3s-duplicate-etcd-name
  source: unconfirmed
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'etcd cluster join failed: duplicate node name found, please use a unique name for this node'
    - 'duplicate node name found, please use a unique name for this node'
  en:
    title: etcd already has a member with this server's name
    why: The server was reinstalled and its old member is still registered, or two hosts share a name.
    fix: If the old server is gone, delete its Node, which also removes the etcd member, and restart this server. Otherwise set a unique node name.
  zh:
    title: etcd 中已有与该服务器同名的成员
    why: 该服务器被重装而旧成员仍在记录中，或者两台主机重名。
    fix: 如果旧服务器已不存在，删除它的节点（会同时移除 etcd 成员），然后重启本服务器；否则设置唯一的节点名称。
  next:
    - run: 'kubectl get nodes'
      en: which servers are registered
      zh: 已注册的服务器
  samples:
    - 'etcd cluster join failed: duplicate node name found, please use a unique name for this node'

- id: k3s-config-mismatch
  source: https://docs.k3s.io/cli/server
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'critical configuration value mismatch between servers: {values...}'
    - 'critical configuration mismatched: {values...}'
  en:
    title: 'a critical setting differs between servers: {values}'
    why: The cluster and Service CIDRs, the cluster domain and several other flags must be identical on all servers.
    fix: Set the same values as on the first server, and restart this one.
  zh:
    title: '各服务器的关键配置不一致：{values}'
    why: 集群网段、Service 网段、集群域名及其他若干参数在所有服务器上必须相同。
    fix: 将该服务器的配置改为与第一台相同，然后重新启动。
  samples:
    - 'critical configuration value mismatch between servers: ClusterDomain'

- id: k3s-memory-cgroup
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns:
    - 'failed to find memory cgroup, you may need to add'
    - 'Failed to find memory cgroup, you may need to add'
    - 'failed to find memory cgroup (v2)'
  en:
    title: 'k3s cannot start: the memory cgroup is disabled'
    why: Raspberry Pi OS disables it by default. In a container or rootless mode, the memory controller may not be delegated.
    fix: On a Raspberry Pi, append `cgroup_memory=1 cgroup_enable=memory` to the line in /boot/firmware/cmdline.txt (/boot/cmdline.txt on older systems) and reboot.
  zh:
    title: k3s 无法启动：内核的 memory cgroup 处于关闭状态
    why: Raspberry Pi OS 默认禁用它。在容器或 rootless 模式中，可能是 memory 控制器没有被委派。
    fix: 在 Raspberry Pi 上，把 `cgroup_memory=1 cgroup_enable=memory` 追加到 /boot/firmware/cmdline.txt（旧系统为 /boot/cmdline.txt）的同一行，然后重启。
  next:
    - node: 'cat /proc/cmdline'
      en: whether the cgroup parameters are set
      zh: 是否设置了 cgroup 参数
  samples:
    - 'failed to find memory cgroup, you may need to add "cgroup_memory=1 cgroup_enable=memory" to your linux cmdline (/boot/cmdline.txt on a Raspberry Pi)'

- id: k3s-slow-sql
  source: unconfirmed
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'Slow SQL (started: {start}) (total time: {time})'
    - 'Slow SQL'
    - 'database is locked … kine'
  en:
    title: database queries are slow or blocked
    why: In k3s, usually the disk under SQLite, or the external database, is overloaded. Applications that use GORM also log "SLOW SQL" for their own queries.
    fix: Check for other disk load. Move the data to an SSD, or give the external database more resources. For an application, check the logged query and its indexes.
  zh:
    title: 数据库查询缓慢或被阻塞
    why: 在 k3s 中，通常是 SQLite 所在的磁盘或外部数据库过载。使用 GORM 的应用也会为自己的查询记录“SLOW SQL”。
    fix: 检查磁盘的其他负载。将数据移到 SSD 上，或为外部数据库增加资源。如果是应用，检查日志中的查询及其索引。
  next:
    - node: 'cat /proc/pressure/io'
      en: how long processes stall on disk I/O
      zh: 进程因磁盘 I/O 停顿的时长
  samples:
    - 'Slow SQL (started: 2026-11-02 08:09:10.123 +0000 UTC) (total time: 2.412s): SELECT * FROM kine'

- id: k3s-tunnel
  source: unconfirmed
  severity: warning
  role: wrapper
  speakers: cluster
  patterns:
    - 'Remotedialer proxy error; reconnecting… to {server}: {reason...}'
    - 'Remotedialer proxy error; reconnecting... {reason...}'
    - 'Failed to connect to proxy. Empty dialer response'
    - 'Remotedialer proxy error" error="{reason...}'
    - 'error in remotedialer server [{code}]: {reason...}'
    - 'Unable to watch for tunnel endpoints: {reason...}'
  en:
    title: the tunnel between this node and the server is down
    why: '`kubectl logs`, exec and some webhook calls use this tunnel. It reconnects automatically, and one drop after a restart is normal.'
    fix: 'If this recurs, check port 6443 (RKE2: 9345, Rancher: 443) between the node and the server, and any load balancer''s idle timeout.'
  zh:
    title: 该节点与服务器之间的隧道中断
    why: '`kubectl logs`、exec 和部分 Webhook 调用经过该隧道。它会自动重连，重启后断开一次属于正常。'
    fix: 如果反复出现，检查节点与服务器之间的 6443 端口（RKE2 为 9345，Rancher 为 443），以及负载均衡器的空闲超时。
  samples:
    - 'Remotedialer proxy error" error="websocket: close 1006 (abnormal closure): unexpected EOF'

- id: k3s-part-ended
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: cluster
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
    title: 'a k3s or RKE2 component exited: {reason}'
    why: The components share a process or depend on each other, so a failure usually restarts the whole service. "context canceled" usually means that the service was already stopping.
    fix: 'Read the lines of that component just before this one in the service''s journal; "context canceled" only means that another part failed first. Under systemd, the service restarts automatically after a failure.'
  zh:
    title: 'k3s 或 RKE2 的某个组件已退出：{reason}'
    why: 各组件运行在同一进程中或相互依赖，因此一个组件失败通常会使整个服务重启。“context canceled”通常表示服务本已在停止。
    fix: '在服务日志中查看该组件紧挨在这一行之前的内容；“context canceled”只说明另一部分先失败了。由 systemd 管理时，服务失败后会自动重启。'
  next:
    - node: 'journalctl -u k3s -u k3s-agent -u rke2-server -u rke2-agent -n 50 --no-pager'
      en: the errors before the exit
      zh: 退出前的错误
  samples:
    - 'flannel exited: failed to register flannel network: operation not supported'

- id: k3s-datastore
  source: unconfirmed
  severity: critical
  role: wrapper
  certain: true
  speakers: cluster
  covers: [connection-refused]
  patterns:
    - 'Failed to test data store connection: {reason...}'
    - 'Failed to get member list from etcd cluster. Will assume this member is already added'
    - 'starting kubernetes: preparing server: {reason...}'
    - 'building kine: {reason...}'
    - 'failed to start managed database: {reason...}'
  en:
    title: 'the server has not completed startup: {reason|the etcd member list is unavailable}'
    why: This step sets up certificates, listeners and the datastore (etcd, SQLite or an external database). A joining server must also reach an existing one. "Failed to test data store connection" is retried, and is normal briefly while etcd starts.
    fix: 'If the error concerns the datastore, check that it is running and that its address and credentials are correct. Embedded etcd needs a majority of servers up.'
  zh:
    title: '服务器尚未完成启动：{reason|无法获取 etcd 成员列表}'
    why: 该步骤会准备证书、监听端口和数据存储（etcd、SQLite 或外部数据库）。正在加入的服务器还必须能访问现有的服务器。“Failed to test data store connection”会自动重试，在 etcd 启动期间短暂出现属于正常。
    fix: '如果报错与数据存储有关，确认它在运行，且地址和凭据正确。嵌入式 etcd 需要多数服务器在线。'
  next:
    - node: 'journalctl -u k3s -u rke2-server -n 50 --no-pager'
      en: the first error during startup
      zh: 启动期间的第一个错误
  samples:
    - 'starting kubernetes: preparing server: failed to start cluster: dial tcp 10.0.0.30:3306: connect: connection refused'

- id: k3s-config-denied
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'Unable to read /etc/rancher/k3s/k3s.yaml, please start server with --write-kubeconfig-mode'
    - 'open /etc/rancher/k3s/k3s.yaml: permission denied'
    - 'open /etc/rancher/rke2/rke2.yaml: permission denied'
  en:
    title: only root can read the k3s or RKE2 kubeconfig
    why: The file grants cluster-admin access, so other users cannot read it by default.
    fix: 'Run kubectl with sudo, or copy the file for your user: `sudo install -m 600 -o "$(id -u)" /etc/rancher/k3s/k3s.yaml ~/.kube/k3s.yaml` (RKE2: /etc/rancher/rke2/rke2.yaml), and set KUBECONFIG to the copy.'
  zh:
    title: 只有 root 能读取 k3s 或 RKE2 的 kubeconfig
    why: 该文件授予 cluster-admin 权限，因此默认其他用户无法读取。
    fix: 用 sudo 运行 kubectl，或为当前用户复制一份：`sudo install -m 600 -o "$(id -u)" /etc/rancher/k3s/k3s.yaml ~/.kube/k3s.yaml`（RKE2 为 /etc/rancher/rke2/rke2.yaml），并将 KUBECONFIG 指向该副本。
  samples:
    - 'WARN[0000] Unable to read /etc/rancher/k3s/k3s.yaml, please start server with --write-kubeconfig-mode or --write-kubeconfig-group to modify kube config permissions'

- id: microk8s-stopped
  source: canonical/microk8s scripts/wrappers/status.py; canonical/microk8s scripts/inspect.sh
  severity: critical
  role: state
  speakers: cluster
  patterns:
    - 'microk8s is not running. Use microk8s inspect for a deeper inspection'
    - 'microk8s is not running, try microk8s start'
    - 'FAIL: Service {unit} is not running'
  en:
    title: MicroK8s is stopped or not ready on this host
    why: MicroK8s was stopped, is still starting, or has a failing service. `microk8s status` also says "not running" when the API server is up but no node is Ready.
    fix: Run `microk8s start`. If it does not stay up, run `microk8s inspect` to collect logs and check for known problems.
  zh:
    title: 本机的 MicroK8s 已停止或尚未就绪
    why: MicroK8s 已被停止、仍在启动，或某个服务有故障。API Server 在运行但没有节点处于 Ready 时，`microk8s status` 也会显示“not running”。
    fix: 执行 `microk8s start`。如果无法保持运行，执行 `microk8s inspect` 收集日志并检查已知问题。
  next:
    - node: 'journalctl -u snap.microk8s.daemon-kubelite -n 50 --no-pager'
      en: the last error before the service exited
      zh: 服务退出前的最后一个错误
  variants:
    - when: {contains: ['FAIL:']}
      en:
        title: 'the MicroK8s service {unit|named in the message} is not running'
        why: '`microk8s inspect` checks each service separately. The cluster may still work if this is an auxiliary service.'
        fix: 'Read the service''s log with `journalctl -u` and its name, fix the error, and run `microk8s start`.'
      zh:
        title: 'MicroK8s 的 {unit|某个} 服务没有运行'
        why: '`microk8s inspect` 会分别检查每个服务。如果这只是辅助服务，集群可能仍可工作。'
        fix: '用 `journalctl -u` 加服务名称查看其日志，修复错误后执行 `microk8s start`。'
      next:
        - node: 'journalctl -u {unit} -n 50 --no-pager'
          en: the last error before the service exited
          zh: 服务退出前的最后一个错误
  samples:
    - 'microk8s is not running. Use microk8s inspect for a deeper inspection.'

- id: environment-dropped-by-sudo
  source: https://github.com/canonical/microk8s/issues/5266; https://github.com/trifectatechfoundation/sudo-rs/issues/1299
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns: 'preserving the entire environment is not supported'
  en:
    title: sudo ignored `-E`, so the command ran without your environment variables
    why: sudo-rs, the default since Ubuntu 25.10, does not support `-E`. This breaks scripts that rely on it, including those in older MicroK8s releases.
    fix: Pass each variable explicitly (`sudo NAME=value COMMAND`), or switch to the original sudo with `update-alternatives --set sudo /usr/bin/sudo.ws`.
  zh:
    title: sudo 忽略了 `-E`，命令运行时没有你的环境变量
    why: sudo-rs（Ubuntu 25.10 起的默认版本）不支持 `-E`。依赖它的脚本（包括旧版 MicroK8s 的脚本）会因此出错。
    fix: 逐个显式传入变量（`sudo NAME=value COMMAND`），或用 `update-alternatives --set sudo /usr/bin/sudo.ws` 换回原版 sudo。
  samples:
    - 'sudo: preserving the entire environment is not supported, ''-E'' is ignored'

- id: microk8s-permissions
  source: canonical/microk8s microk8s-resources/actions/common/utils.sh
  severity: warning
  role: cause
  certain: true
  speakers: cluster
  patterns: 'Insufficient permissions to access MicroK8s'
  en:
    title: this user lacks permission to access MicroK8s
    why: By default, only root and members of the microk8s group (snap_microk8s for the strictly confined snap) have access.
    fix: Add the user to the group named in the message (usually `sudo usermod -a -G microk8s $USER`), which grants cluster-admin access, and log in again.
  zh:
    title: 当前用户无权使用 MicroK8s
    why: 默认只有 root 和 microk8s 组（严格限制模式的 snap 为 snap_microk8s 组）的成员可以访问。
    fix: 将用户加入消息所指的组（通常是 `sudo usermod -a -G microk8s $USER`，这会授予 cluster-admin 权限），然后重新登录。
  samples:
    - 'Insufficient permissions to access MicroK8s.'

- id: microk8s-forward-drop
  source: canonical/microk8s scripts/inspect.sh
  severity: warning
  role: cause
  tags: [guesses]
  speakers: cluster
  patterns: 'IPtables FORWARD policy is DROP. Consider enabling traffic forwarding'
  en:
    title: the host firewall may be dropping pod traffic
    why: The FORWARD chain's policy is DROP, usually set by Docker or ufw. This can cut pods off from other nodes and the internet.
    fix: Set the policy to ACCEPT and persist it with iptables-persistent. This allows all forwarded traffic that no rule blocks.
  zh:
    title: 本机防火墙可能正在丢弃 Pod 的流量
    why: FORWARD 链的默认策略为 DROP，通常由 Docker 或 ufw 设置。这可能使 Pod 无法访问其他节点和互联网。
    fix: 将策略设为 ACCEPT，并用 iptables-persistent 使其永久生效。这会放行所有未被规则拦截的转发流量。
  next:
    - node: 'sudo iptables -P FORWARD ACCEPT'
      en: allows forwarded traffic until the next reboot
      zh: 放行转发流量，重启后失效
  samples:
    - 'WARNING:  IPtables FORWARD policy is DROP. Consider enabling traffic forwarding with: sudo iptables -P FORWARD ACCEPT'

- id: microk8s-join-failed
  source: canonical/microk8s scripts/wrappers/join.py
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'Connection failed. Invalid token'
    - 'Connection failed. The hostname ({host}) of the joining node does not resolve to the IP'
  en:
    title: 'the node cannot join the MicroK8s cluster: {host|the token} was rejected'
    why: By default, a join token works only once. The existing node must also resolve the new node's hostname to its IP address.
    fix: For an invalid token, run `microk8s add-node` to get a new one. For a hostname error, add the new node to /etc/hosts on the existing node.
  zh:
    title: '节点无法加入 MicroK8s 集群：{host|令牌} 未被接受'
    why: 加入令牌默认只能使用一次。现有节点还必须能把新节点的主机名解析为其 IP 地址。
    fix: 如果令牌无效，执行 `microk8s add-node` 获取新令牌。如果是主机名错误，在现有节点的 /etc/hosts 中添加新节点。
  samples:
    - 'Connection failed. Invalid token (500).'

- id: kind-cluster-exists
  source: kubernetes-sigs/kind pkg/cluster/internal/create/create.go
  severity: warning
  role: cause
  speakers: any
  patterns: 'node(s) already exist for a cluster with the name "{cluster}"'
  en:
    title: 'a kind cluster named {cluster} already exists'
    why: An earlier cluster was not deleted, possibly after a failed attempt.
    fix: Use the existing cluster, or choose another name with `--name`.
  zh:
    title: 已存在名为 {cluster} 的 kind 集群
    why: 先前的集群没有删除，可能是上次创建失败后遗留的。
    fix: 直接使用现有集群，或用 `--name` 另取名称。
  samples:
    - 'ERROR: failed to create cluster: node(s) already exist for a cluster with the name "kind"'

- id: kind-create-failed
  source: kubernetes-sigs/kind pkg/cluster/internal/create/actions/kubeadminit/init.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to create cluster: failed to init node with kubeadm'
    - 'ERROR: failed to create cluster: {reason...}'
    - 'could not find a log line that matches "Reached target'
  en:
    title: 'kind could not create the cluster: {reason|the node did not start}'
    why: If a node does not start, common causes are too little memory for Docker, low inotify limits, or a host cgroup setup that the node image does not support.
    fix: 'Rerun with `--retain` and inspect `kind export logs`. If needed, raise fs.inotify.max_user_watches and max_user_instances, give Docker more memory, or upgrade kind.'
  zh:
    title: kind 无法创建集群：{reason|节点没有启动成功}
    why: 如果是节点没有启动，常见原因是 Docker 内存不足、inotify 上限过低，或节点镜像不支持宿主机的 cgroup 配置。
    fix: '加上 `--retain` 重新执行，并查看 `kind export logs` 的结果。必要时调高 fs.inotify.max_user_watches 和 max_user_instances、为 Docker 分配更多内存，或升级 kind。'
  variants:
    - when: {contains: ['node with kubeadm']}
      en:
        title: 'kind could not create the cluster: kubeadm failed on a node'
        why: kubeadm's own error is below "Command Output" in kind's message. Common causes are too little memory for Docker, low inotify limits, or a host cgroup setup that the node image does not support.
        fix: 'Read kubeadm''s error first. If the kubelet did not start, rerun with `--retain` and inspect `kind export logs`.'
      zh:
        title: 'kind 无法创建集群：kubeadm 在节点上执行失败'
        why: kubeadm 自己的报错位于 kind 消息的“Command Output”之后。常见原因是 Docker 内存不足、inotify 上限过低，或节点镜像不支持主机的 cgroup 配置。
        fix: '先查看 kubeadm 的报错。如果 kubelet 没有启动，加上 `--retain` 重新运行，并查看 `kind export logs` 的输出。'
  samples:
    - 'ERROR: failed to create cluster: could not find a log line that matches "Reached target .*Multi-User System.*|detected cgroup v1"'

- id: kind-image-missing
  source: kubernetes-sigs/kind pkg/cmd/kind/load/docker-image/docker-image.go
  severity: warning
  role: cause
  speakers: any
  patterns: 'image: "{image}" not present locally'
  en:
    title: 'kind cannot find {image} in the local Docker daemon'
    why: Usually the image was not built or pulled there. kind prints this for any failure of `docker image inspect`, including when Docker is unreachable or only Podman is installed.
    fix: 'Run `docker image inspect {image}` to see the error. If the image is missing, build or pull it with Docker. With Podman, save it to a file and use `kind load image-archive`.'
  zh:
    title: 'kind 在本机的 Docker 守护进程中找不到 {image}'
    why: 通常是没有在其中构建或拉取该镜像。只要 `docker image inspect` 失败，kind 就会输出这条消息，包括 Docker 不可达或只安装了 Podman 的情况。
    fix: '执行 `docker image inspect {image}` 查看错误。如果缺少镜像，用 Docker 构建或拉取。使用 Podman 时，把镜像保存为文件，再用 `kind load image-archive` 加载。'
  samples:
    - 'ERROR: image: "shop/web:1.4" not present locally'

- id: kind-cluster-missing
  source: kubernetes-sigs/kind pkg/cmd/kind/load/docker-image/docker-image.go
  severity: warning
  role: cause
  speakers: any
  patterns: 'no nodes found for cluster "{cluster}"'
  en:
    title: 'kind cannot find a cluster named {cluster}'
    why: The cluster was deleted, has a different name, or runs under another Docker context or provider.
    fix: Run `kind get clusters` and pass the correct name with `--name`.
  zh:
    title: 'kind 找不到名为 {cluster} 的集群'
    why: 集群已被删除、使用了其他名称，或运行在另一个 Docker context 或 provider 下。
    fix: 用 `kind get clusters` 查看，并通过 `--name` 指定正确的名称。
  samples:
    - 'ERROR: no nodes found for cluster "kind"'

- id: k3d-node-not-up
  source: k3d-io/k3d pkg/client/cluster.go
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Failed Cluster Start: … Node {node} failed to get ready'
    - 'Failed waiting for log message … from node ''{node}'''
    - 'node ''{node}'' failed to get ready: Node'
  en:
    title: 'the k3d node {node} did not become ready'
    why: The container's log has the cause, often a low inotify limit or a missing kernel module. An old k3d can also fail with a newer Docker even though the node is healthy.
    fix: Upgrade k3d. If it still fails, read this node's log with `docker logs`. When creating a cluster, add `--no-rollback` to keep the containers.
  zh:
    title: 'k3d 节点 {node} 未能就绪'
    why: 原因在该容器的日志中，常见的是 inotify 上限过低或缺少内核模块。旧版 k3d 与新版 Docker 搭配时，即使节点正常也可能失败。
    fix: 升级 k3d。如仍失败，用 `docker logs` 查看该节点的日志。创建集群时，加上 `--no-rollback` 以保留容器。
  samples:
    - 'ERRO[0040] Failed Cluster Start: Failed to start server k3d-shop-server-0: Node k3d-shop-server-0 failed to get ready: error waiting for log line `k3s is up and running` from node ''k3d-shop-server-0'': stopped returning log lines'

- id: k3d-create-failed
  source: k3d-io/k3d cmd/cluster/clusterCreate.go
  severity: critical
  role: outcome
  speakers: any
  superseded_by: k3d-node-not-up
  patterns:
    - 'Failed to create cluster >>> Rolling Back'
    - 'Cluster creation FAILED, '
  short_why: [2]
  en:
    title: k3d could not create the cluster
    why: This line is only a summary. The cause is in the ERRO lines above it.
    fix: Read those lines. If they show no cause, rerun with `--no-rollback` to keep the containers, and check `docker logs`.
  zh:
    title: k3d 无法创建集群
    why: 这只是最后的结论。原因在它上方标有 ERRO 的几行中。
    fix: 查看那几行。如果没有写明原因，加上 `--no-rollback` 重新执行以保留容器，再用 `docker logs` 查看其日志。
  samples:
    - 'ERRO[0026] Failed to create cluster >>> Rolling Back'

- id: minikube-docker
  source: kubernetes/minikube cmd/minikube/cmd/start.go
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
    title: minikube cannot use Docker or could not select a driver
    why: Usually Docker is not installed or not running, or this user lacks permission to use it. A running Docker is also rejected if its version is unsupported or it is set to Windows containers.
    fix: Start Docker and test it with `docker ps`. If that works, follow the suggestion in minikube's output, or select another driver with `--driver`.
  zh:
    title: minikube 无法使用 Docker，或未能选出驱动
    why: 通常是 Docker 没有安装或没有启动，或当前用户无权使用。即使 Docker 在运行，版本不受支持或处于 Windows 容器模式时也会被拒绝。
    fix: 启动 Docker 并用 `docker ps` 测试。如果正常，按 minikube 输出中的建议处理，或用 `--driver` 指定其他驱动。
  samples:
    - 'Exiting due to PROVIDER_DOCKER_NOT_RUNNING: "docker version --format <no value>-<no value>:<no value>" exit status 1'

- id: minikube-root
  source: kubernetes/minikube cmd/minikube/cmd/start.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Exiting due to DRV_AS_ROOT'
    - 'driver should not be used with root privileges'
  en:
    title: minikube does not allow this driver to run as root
    why: Drivers such as docker are meant for non-root users.
    fix: Run minikube as a regular user (in the docker group for the docker driver). On a test host, `--force` skips the check.
  zh:
    title: minikube 不允许以 root 身份使用该驱动
    why: docker 等驱动是供非 root 用户使用的。
    fix: 以普通用户运行 minikube（使用 docker 驱动时须属于 docker 组）。在测试主机上，可用 `--force` 跳过该检查。
  samples:
    - 'Exiting due to DRV_AS_ROOT: The "docker" driver should not be used with root privileges.'

- id: minikube-resources
  source: kubernetes/minikube pkg/minikube/reason/reason.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Exiting due to RSRC_INSUFFICIENT_CORES: {reason...}'
    - 'Exiting due to RSRC_{what}: {reason...}'
    - 'Exiting due to RSRC_INSUFFICIENT_CONTAINER_MEMORY: {reason...}'
  en:
    title: minikube's CPU, memory or disk requirements are not met
    why: 'minikube reports: {reason}.'
    fix: Give Docker Desktop or the VM at least 2 CPUs, 2 GB of memory and enough free disk space. Keep `--cpus` and `--memory` within what is available.
  zh:
    title: 不满足 minikube 对 CPU、内存或磁盘的要求
    why: 'minikube 报告：{reason}。'
    fix: 为 Docker Desktop 或虚拟机分配至少 2 个 CPU、2 GB 内存和足够的磁盘空间；`--cpus` 和 `--memory` 不要超过可用量。
  samples:
    - 'Exiting due to RSRC_INSUFFICIENT_CORES: Docker has less than 2 CPUs available, but Kubernetes requires at least 2 to be available'

- id: minikube-start-failed
  source: kubernetes/minikube pkg/minikube/bootstrapper/bsutil/kverify/api_server.go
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
    - 'Error starting host: {reason...}'
    - 'kubelet checks failed: {reason...}'
    - 'X Error starting cluster: {reason...}'
    - 'Error starting cluster: kubeadm init {reason...}'
    - 'X Unable to start VM: {reason...}'
  short_why: [2]
  en:
    title: minikube's attempt to start the cluster failed
    why: 'The error is: {reason|the API server is not responding}. Common causes are state left by an older version and too little memory. After "will try again", the retry may still succeed.'
    fix: Read `minikube logs`. If the cluster's data is disposable, run `minikube delete` and start again.
  zh:
    title: minikube 尝试启动集群失败
    why: '错误为：{reason|API Server 没有响应}。常见原因是旧版本遗留的状态，或内存不足。如果消息含有“will try again”，重试仍可能成功。'
    fix: 查看 `minikube logs`。如果集群的数据可以丢弃，执行 `minikube delete` 后重新启动。
  variants:
    - when: {contains: ['K8S_DOWNGRADE_UNSUPPORTED', 'K8S_NEW_UNSUPPORTED', 'K8S_OLD_UNSUPPORTED']}
      en:
        title: 'minikube cannot use the requested Kubernetes version'
        why: 'This minikube release does not support the version, or it is older than the existing cluster, which cannot be downgraded.'
        fix: 'Choose a supported `--kubernetes-version`, or create a second cluster with `minikube start -p` and a new profile name.'
      zh:
        title: 'minikube 无法使用所请求的 Kubernetes 版本'
        why: '当前 minikube 不支持该版本，或该版本低于现有集群，而集群不能降级。'
        fix: '选择受支持的 `--kubernetes-version`，或用 `minikube start -p` 加新的 profile 名称创建第二个集群。'
    - when: {contains: ['due to GUEST_IMAGE_', 'due to GUEST_MOUNT', 'due to GUEST_PAUSE', 'due to GUEST_UNPAUSE', 'due to GUEST_STOP_', 'due to GUEST_STATUS', 'due to GUEST_DELETION', 'due to GUEST_PROFILE_DELETION', 'due to GUEST_NODE_DELETE', 'due to GUEST_NODE_RETRIEVE']}
      certain: true
      en:
        title: 'a minikube operation on the node failed'
        why: 'The error is: {reason|not included}.'
        fix: 'Fix the reported error. Check `minikube status` and `minikube logs` for details.'
      zh:
        title: 'minikube 对节点的操作失败'
        why: '错误为：{reason|文本中没有}。'
        fix: '修复报告的错误。查看 `minikube status` 和 `minikube logs` 了解详情。'
  samples:
    - 'Exiting due to GUEST_START: failed to start node: wait 6m0s for node: wait for healthy API server: apiserver healthz never reported healthy: context deadline exceeded'

- id: minikube-no-virtualisation
  source: kubernetes/minikube pkg/drivers/virtualbox/vbm.go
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
    title: hardware virtualization is unavailable on this host
    why: VT-x or AMD-V is disabled in the BIOS, Hyper-V is using it, or this host is a VM without nested virtualization.
    fix: Enable virtualization in the BIOS, or use `minikube start --driver=docker`.
  zh:
    title: 本机的硬件虚拟化不可用
    why: BIOS 中关闭了 VT-x 或 AMD-V、Hyper-V 占用了它，或本机是未启用嵌套虚拟化的虚拟机。
    fix: 在 BIOS 中启用虚拟化，或使用 `minikube start --driver=docker`。
  samples:
    - 'VBoxManage: error: VT-x is not available (VERR_VMX_NO_VMX)'
    - 'StartHost failed, but will try again: creating host: create: precreate: This computer doesn''t have VT-X/AMD-v enabled. Enabling it in the BIOS is mandatory'

- id: minikube-kubeconfig
  source: kubernetes/minikube pkg/minikube/node/start.go
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused, file-not-permitted]
  patterns: 'Exiting due to {code}: … Failed kubeconfig update: {reason...}'
  short_why: [2]
  en:
    title: minikube cannot read or write the kubeconfig
    why: 'minikube reports: {reason}. Usually KUBECONFIG points to a directory or another tool''s file, or root owns the file after a run with sudo.'
    fix: Unset KUBECONFIG or point it to a file that you own, fix the ownership of ~/.kube with `chown`, and retry.
  zh:
    title: minikube 无法读写 kubeconfig
    why: 'minikube 报告：{reason}。通常是 KUBECONFIG 指向了目录或其他工具的文件，或者用 sudo 运行后该文件属于 root。'
    fix: 取消 KUBECONFIG，或让它指向自己的文件；用 `chown` 取回 ~/.kube 的所有权，然后重新启动。
  samples:
    - 'Exiting due to HOST_KUBECONFIG_PERMISSION: Failed kubeconfig update: writing kubeconfig: Error writing file /home/dev/.kube/config: open /home/dev/.kube/config: permission denied'
    - 'Exiting due to GUEST_START: failed to start node: Failed kubeconfig update: read kubeconfig from "/home/dev/.kube": read /home/dev/.kube: is a directory'

- id: minikube-no-registry
  source: kubernetes/minikube site/content/en/docs/drivers/qemu.md
  severity: warning
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'is having trouble accessing {address}'
  en:
    title: 'the minikube node cannot reach {address}, so image pulls may fail'
    why: Usually the network requires a proxy or blocks the registry, or DNS does not work inside the node.
    fix: Set HTTP_PROXY, HTTPS_PROXY and NO_PROXY before `minikube start`, or use `--image-mirror-country`.
  zh:
    title: 'minikube 节点无法访问 {address}，镜像拉取可能失败'
    why: 通常是网络需要代理或屏蔽了该镜像仓库，或者节点内的 DNS 不可用。
    fix: 在 `minikube start` 之前设置 HTTP_PROXY、HTTPS_PROXY 和 NO_PROXY，或使用 `--image-mirror-country`。
  samples:
    - '! This container is having trouble accessing https://registry.k8s.io'

- id: minikube-exit
  source: kubernetes/minikube pkg/minikube/exit/exit.go
  severity: warning
  role: wrapper
  speakers: any
  patterns: 'Exiting due to {code}: {reason...}'
  en:
    title: 'minikube failed: {reason}'
    why: 'The error code is {code}.'
    fix: 'Run `minikube logs`, and read the last errors of the component that the message names.'
  zh:
    title: 'minikube 执行失败：{reason}'
    why: 对应的错误代码为 {code}。
    fix: '执行 `minikube logs`，查看消息中提到的组件最后的错误。'
  samples:
    - 'Exiting due to SVC_UNREACHABLE: service not available: no running pod for service web found'

- id: minikube-profile-missing
  source: kubernetes/minikube cmd/minikube/cmd/logs.go; kubernetes/minikube pkg/minikube/mustload/mustload.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Profile "{profile}" not found. Run "minikube profile list" to view all profiles'
    - 'The control-plane node {profile} host is not running: state=Stopped'
    - 'The control plane node must be running for this command'
  en:
    title: the minikube cluster is stopped or was not found
    why: The cluster was stopped or deleted, uses a different profile name, or was created under another user (such as with sudo) or MINIKUBE_HOME.
    fix: Check `minikube profile list`, then run `minikube start`.
  zh:
    title: minikube 集群已停止或未找到
    why: 集群已被停止或删除、使用了其他 profile 名称，或是在其他用户（例如通过 sudo）或其他 MINIKUBE_HOME 下创建的。
    fix: 先查看 `minikube profile list`，再执行 `minikube start`。
  samples:
    - 'Profile "minikube" not found. Run "minikube profile list" to view all profiles.'

- id: talos-not-bootstrapped
  source: siderolabs/talos internal/app/machined/pkg/system/services/etcd.go
  severity: critical
  role: state
  speakers: cluster
  matches_info: true
  patterns:
    - 'etcd is waiting to join the cluster'
    - 'failed to build initial etcd cluster: {reason...}'
    - 'service "etcd" not in expected state "Running": current state [Preparing]'
  en:
    title: etcd has not started on this Talos node
    why: 'Usually the cluster is not bootstrapped: a control-plane node never creates an etcd cluster automatically. Otherwise the other members are unreachable or reject the join, or the etcd image is still being pulled.'
    fix: For a new cluster, run `talosctl bootstrap` once, on one node. Never bootstrap an existing cluster again; check `talosctl service etcd` and TCP ports 2379 and 2380 between the nodes instead.
  zh:
    title: 该 Talos 节点上的 etcd 尚未启动
    why: 通常是集群尚未引导：控制平面节点不会自动创建 etcd 集群。也可能是其他成员不可达或拒绝其加入，或仍在拉取 etcd 镜像。
    fix: 对于新集群，在一个节点上执行一次 `talosctl bootstrap`。切勿再次引导已有的集群，而应查看 `talosctl service etcd`，并检查节点之间的 TCP 端口 2379 和 2380。
  next:
    - run: talosctl get members
      en: which nodes have been discovered
      zh: 已发现的节点
  samples:
    - '[talos] etcd is waiting to join the cluster, if this node is the first node in the cluster, please run `talosctl bootstrap` against one of the following IPs:'

- id: talos-not-configured
  source: unconfirmed
  severity: critical
  role: cause
  tags: [guesses]
  speakers: cluster
  patterns:
    - 'method Bootstrap not implemented'
    - 'method Kubeconfig not implemented'
    - 'API is not implemented in maintenance mode'
    - 'executing bootstrap: … certificate signed by unknown authority'
  en:
    title: the Talos node is probably still in maintenance mode
    why: Without a machine configuration, Talos serves a limited API with a self-signed certificate. If the node is already configured, talosconfig may belong to another cluster.
    fix: If the node is unconfigured, run `talosctl apply-config --insecure`, which overwrites the configured install disk. After the reboot, bootstrap one control-plane node, once per cluster. Otherwise use this cluster's talosconfig.
  zh:
    title: Talos 节点可能仍处于维护模式
    why: 没有机器配置时，Talos 只提供有限的 API，并使用自签名证书。如果节点已配置，可能是 talosconfig 属于另一个集群。
    fix: 如果节点尚未配置，执行 `talosctl apply-config --insecure`，这会覆盖配置中指定的安装磁盘；重启后引导一个控制平面节点，每个集群只需一次。否则改用该集群的 talosconfig。
  samples:
    - 'rpc error: code = Unimplemented desc = method Bootstrap not implemented'

- id: talosctl-no-node
  source: siderolabs/talos pkg/machinery/client/client.go; siderolabs/talos cmd/talosctl/pkg/talos/global/factory.go
  severity: warning
  role: cause
  speakers: cluster
  patterns:
    - 'error constructing client: failed to determine endpoints'
    - 'nodes are not set for the command: please use `--nodes` flag'
  en:
    title: talosctl has no endpoint or node configured
    why: The current context lacks endpoints or nodes, or talosctl is reading the wrong file.
    fix: Pass `--endpoints` and `--nodes`, or save them with `talosctl config endpoint` and `talosctl config node`. Point TALOSCONFIG to this cluster's file.
  zh:
    title: talosctl 没有配置端点或节点
    why: 当前 context 缺少端点或节点，或者 talosctl 读取了错误的文件。
    fix: 用 `--endpoints` 和 `--nodes` 指定地址，或用 `talosctl config endpoint` 和 `talosctl config node` 保存。将 TALOSCONFIG 指向该集群的配置文件。
  next:
    - run: talosctl config info
      en: the configured endpoints and nodes
      zh: 已配置的端点和节点
  samples:
    - 'error constructing client: failed to determine endpoints'

- id: talos-api-silent
  source: siderolabs/talos pkg/machinery/constants/constants.go
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'dial tcp 127.0.0.1:7445: connect: connection refused'
    - 'dial tcp [::1]:7445: connect: connection refused'
  en:
    title: the connection to KubePrism, Talos's API server proxy on localhost:7445, was refused
    why: KubePrism may be disabled, and it is only reachable from the host network. Brief failures after boot are normal.
    fix: Enable KubePrism in the machine configuration and run the client (often Cilium) with hostNetwork, or point it to another API server address.
  zh:
    title: 连接 KubePrism（Talos 在 localhost:7445 上的 API Server 代理）被拒绝
    why: KubePrism 可能已禁用，且只能从主机网络访问。节点刚启动时短暂失败属于正常。
    fix: 在机器配置中启用 KubePrism，并让客户端（多为 Cilium）使用 hostNetwork；或为它指定其他 API Server 地址。
  next:
    - run: talosctl get kubeprismstatuses
      en: whether KubePrism is healthy
      zh: KubePrism 是否健康
  samples:
    - 'Get "https://127.0.0.1:7445/api?timeout=32s": dial tcp 127.0.0.1:7445: connect: connection refused'

- id: talos-no-disk
  source: siderolabs/talos internal/app/machined/pkg/runtime/v1alpha1/v1alpha1_sequencer_tasks.go; siderolabs/talos internal/app/machined/pkg/controllers/block/internal/volumes/locate.go
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'no disks matched the expression: {expression...}'
    - 'no disks matched selector for volume'
    - 'no disks matched for volume'
    - 'no disk matched the selector'
  en:
    title: no disk matches the Talos disk selector
    why: No disk has the required size, type or path, or the matching disks are full or in use.
    fix: Compare the selector with `talosctl get disks`.
  zh:
    title: 没有磁盘匹配 Talos 的磁盘选择器
    why: 没有磁盘符合所需的大小、类型或路径，或者匹配的磁盘已满或已被占用。
    fix: 将选择器与 `talosctl get disks` 的输出对照。
  samples:
    - 'no disks matched the expression: disk.size > 100u * GB'

- id: talos-etcd-has-data
  source: siderolabs/talos internal/app/machined/internal/server/v1alpha1/v1alpha1_server.go
  severity: warning
  role: cause
  certain: true
  speakers: cluster
  patterns: 'etcd data directory is not empty'
  en:
    title: this Talos node already has etcd data and cannot be bootstrapped again
    why: '`talosctl bootstrap` is needed only once per cluster, on one node.'
    fix: 'Nothing to do if the cluster is running: a cluster is bootstrapped only once. Otherwise, check `talosctl service etcd`.'
  zh:
    title: 该 Talos 节点已有 etcd 数据，不能再次引导
    why: 每个集群只需在一个节点上执行一次 `talosctl bootstrap`。
    fix: 如果集群正常运行，无需处理：集群只需引导一次。否则查看 `talosctl service etcd`。
  samples:
    - 'rpc error: code = AlreadyExists desc = etcd data directory is not empty'

- id: talos-etcd-member-down
  source: siderolabs/talos internal/pkg/etcd/etcd.go
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns: 'etcd member {member} is not started, all members must be running to perform an upgrade'
  en:
    title: Talos cannot upgrade a control-plane node while an etcd member has not started
    why: The member was added to etcd but has not finished joining. The upgrade could break etcd quorum.
    fix: Wait for member {member} to join, or fix etcd on its host. `talosctl etcd members` shows which host that is.
  zh:
    title: 有 etcd 成员尚未启动时，Talos 无法升级控制平面节点
    why: 该成员已添加到 etcd，但尚未完成加入。升级可能使 etcd 失去多数派。
    fix: 等待成员 {member} 加入，或修复其主机上的 etcd。`talosctl etcd members` 可以显示是哪台主机。
  samples:
    - 'etcd member 9c1d2e is not started, all members must be running to perform an upgrade'

- id: talos-service-restarts
  source: siderolabs/talos internal/app/machined/pkg/system/runner/restart/restart.go
  severity: critical
  role: wrapper
  speakers: cluster
  matches_info: true
  patterns: 'Error running {runner}({unit}), going to restart forever: {reason...}'
  en:
    title: 'the Talos service {unit} failed and is restarting'
    why: 'The error is: {reason}.'
    fix: Read the service's log and fix the error that it reports.
  zh:
    title: 'Talos 服务 {unit} 失败，正在重启'
    why: '错误为：{reason}。'
    fix: 查看该服务的日志，修复其中报告的错误。
  next:
    - run: talosctl logs {unit}
      en: the last error before the service exited
      zh: 服务退出前的最后一个错误
  samples:
    - 'Error running Containerd(kubelet), going to restart forever: task "kubelet" failed: exit code 1'

- id: k0s-token
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'failed to decode join token: {reason...}'
    - 'failed to load join token: {reason...}'
    - 'failed to join existing etcd cluster: {reason...}'
  en:
    title: 'this node cannot join the k0s cluster: {reason}'
    why: Usually the token is truncated or expired, or port 9443 on the controller is unreachable.
    fix: Run `k0s token create` on a controller with the correct `--role`, and copy the whole token without line breaks. For a joining controller, also check port 9443.
  zh:
    title: 该节点无法加入 k0s 集群：{reason}
    why: 通常是令牌被截断或已过期，或者控制器的 9443 端口不可达。
    fix: 在控制器上用正确的 `--role` 执行 `k0s token create`，并完整复制令牌，不要带换行。如果加入的是控制器，还要检查 9443 端口。
  samples:
    - 'failed to decode join token: illegal base64 data at input byte 4'

# OpenShift.

- id: openshift-scc
  source: openshift/apiserver-library-go pkg/securitycontextconstraints/sccadmission/admission.go
  severity: critical
  role: cause
  speakers: any
  tags: [grants]
  patterns:
    - 'unable to validate against any security context constraint'
    - 'security context constraint: [provider'
  brief: [No SCC allows the pod, 没有 SCC 允许该 Pod]
  en:
    title: 'OpenShift rejected the pod: no security context constraint (SCC) allows its settings'
    why: Common causes are a fixed UID, running as root, hostPath or privileged mode. The message lists why each SCC was rejected.
    fix: Change the listed fields, and omit runAsUser and fsGroup so that OpenShift assigns them. If the workload needs more privileges, ask an administrator to grant its service account a suitable SCC.
  zh:
    title: OpenShift 拒绝该 Pod：没有安全上下文约束（SCC）允许它的设置
    why: 常见原因是固定的 UID、以 root 运行、hostPath 或特权模式。消息列出了每个 SCC 不适用的原因。
    fix: 修改消息所列的字段，并省略 runAsUser 和 fsGroup，由 OpenShift 自动分配。如果工作负载需要更多权限，请管理员为其服务账号授予合适的 SCC。
  next:
    - run: 'kubectl get scc'
      en: which constraints exist
      zh: 现有的约束
  samples:
    - 'pods "web-" is forbidden: unable to validate against any security context constraint: [provider "anyuid": Forbidden: not usable by user or serviceaccount, spec.containers[0].securityContext.runAsUser: Invalid value: 0: must be in the ranges: [1000680000, 1000689999]]'

- id: openshift-route-canonical
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'route is not available at canonical host {host}'
    - 'Route is not available at canonical host {host}'
    - 'OAuthServerRouteEndpointAccessibleController{state}: Get "https://{host}/healthz": {reason...}'
    - 'OAuthServerRouteEndpointAccessibleController{state}: "https://{host}/healthz" returned "{reason...}'
  en:
    title: 'the OpenShift route {host} is unavailable'
    why: '"not available at canonical host" means that no router has admitted the route, usually because the router pods are down. A failed /healthz request can also mean that the *.apps wildcard is missing from DNS or the load balancer does not forward to the routers. If this is the OAuth route, password logins can fail.'
    fix: Check the pods in openshift-ingress and the route's status, then check that the name resolves to the ingress address. The installer's kubeconfig works without the login page.
  zh:
    title: 'OpenShift 路由 {host} 不可用'
    why: “not available at canonical host”表示没有路由器接纳该路由，通常是路由器 Pod 没有运行。/healthz 请求失败还可能是 DNS 中没有通配域名 *.apps，或负载均衡器没有指向路由器。如果是 OAuth 路由，密码登录可能失败。
    fix: 检查 openshift-ingress 中的 Pod 和该路由的状态，再确认该名称解析到 Ingress 地址。安装程序生成的 kubeconfig 不依赖登录页面。
  next:
    - run: 'kubectl get pods -n openshift-ingress -o wide'
      en: whether the router pods are running
      zh: 路由器是否在运行
  samples:
    - 'RouteStatusDegraded: route is not available at canonical host oauth-openshift.apps.shop.example.com: []'

- id: openshift-etcd-members
  source: unconfirmed
  severity: critical
  role: state
  speakers: cluster
  superseded_by: [etcd-quorum-lost]
  patterns:
    - 'EtcdMembersDegraded: {reason...}'
    - 'EtcdEndpointsDegraded: {reason...}'
    - 'members are available, {members...} is unhealthy'
  short_why: [2]
  en:
    title: OpenShift reports etcd as degraded
    why: 'The operator reports: {reason|a member is unhealthy}. A three-member cluster keeps working with two members, but cannot lose another.'
    fix: Check the affected control-plane node and its pod in openshift-etcd.
  zh:
    title: OpenShift 报告 etcd 已降级
    why: 'Operator 报告：{reason|某个成员不健康}。三个成员中仍有两个时集群可以工作，但不能再失去任何一个。'
    fix: 检查受影响的控制平面节点及其在 openshift-etcd 中的 Pod。
  next:
    - run: 'kubectl get pods -n openshift-etcd -o wide'
      en: which member is failing
      zh: 哪个成员有故障
  samples:
    - 'EtcdMembersDegraded: 2 of 3 members are available, cp-1 is unhealthy'

- id: openshift-nodes-not-ready
  source: unconfirmed
  severity: critical
  role: state
  speakers: cluster
  superseded_by: [node-not-ready]
  patterns:
    - 'NodeControllerDegraded: The master nodes not ready: node "{node}" not ready since {reason...}'
    - 'NodeControllerDegraded: The master nodes not ready: {reason...}'
  en:
    title: an OpenShift control-plane node is NotReady
    why: This Degraded condition comes from the node, not from the operator that reports it.
    fix: Check whether the host is down, the kubelet has stopped, the network plugin is failing or CSRs are pending approval.
  zh:
    title: OpenShift 的某个控制平面节点处于 NotReady
    why: 该 Degraded 状况源于节点，而不是报告它的 Operator。
    fix: 检查主机是否宕机、kubelet 是否已停止、网络插件是否有故障，或是否有 CSR 等待批准。
  next:
    - run: 'kubectl get nodes'
      en: which node is NotReady
      zh: 哪个节点未就绪
    - run: 'kubectl get csr'
      en: whether any CSRs are pending
      zh: 是否有 CSR 等待批准
  samples:
    - 'NodeControllerDegraded: The master nodes not ready: node "cp-1" not ready since 2026-11-02 08:00:00 +0000 UTC because NodeStatusUnknown (Kubelet stopped posting node status.)'

- id: openshift-static-pod
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'StaticPodsDegraded: {reason...}'
    - 'NodeInstallerDegraded: {reason...}'
    - 'GuardControllerDegraded: {reason...}'
    - 'MissingStaticPodControllerDegraded: {reason...}'
  en:
    title: an OpenShift control-plane pod is unhealthy or missing
    why: 'The operator reports: {reason}.'
    fix: Describe that pod and read the failing container's log. If the pod is missing, check the installer pod and the kubelet on that node.
  zh:
    title: OpenShift 的某个控制平面 Pod 不健康或缺失
    why: 'Operator 报告：{reason}。'
    fix: 对该 Pod 执行 describe，并查看失败容器的日志。如果 Pod 缺失，检查该节点上的 installer Pod 和 kubelet。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: which control-plane pod is failing
      zh: 哪个控制平面 Pod 有故障
  samples:
    - 'StaticPodsDegraded: pod/kube-apiserver-cp-1 container "kube-apiserver" is waiting: CrashLoopBackOff: back-off 5m0s restarting failed container=kube-apiserver'

- id: openshift-machine-config
  source: openshift/machine-config-operator pkg/daemon/on_disk_validation.go
  severity: critical
  role: cause
  speakers: cluster
  superseded_by: openshift-node-config-degraded
  patterns:
    - 'unexpected on-disk state validating against {config}: content mismatch for file "{file}"'
    - 'content mismatch for file "{file}"'
    - 'unexpected on-disk state validating against {config}'
    - 'Unexpected on-disk state'
    - 'content mismatch for file: "{file}"'
  unless: osImageURL
  en:
    title: the node has drifted from its MachineConfig, which blocks updates
    why: 'The machine config daemon found that {file|the on-disk state} differs from the rendered configuration, often after a manual edit.'
    fix: Restore the content defined in the MachineConfig. To keep the change, add it to a MachineConfig afterwards.
  zh:
    title: 节点与其 MachineConfig 不一致，更新因此受阻
    why: '机器配置守护进程发现 {file|磁盘上的状态} 与渲染后的配置不同，常见于手动修改之后。'
    fix: 恢复 MachineConfig 中定义的内容。如需保留修改，之后再把它写入 MachineConfig。
  next:
    - run: 'kubectl get machineconfigpools'
      en: which pool is degraded
      zh: 哪个池处于降级状态
  samples:
    - 'unexpected on-disk state validating against rendered-worker-0f7a3f0e: content mismatch for file "/etc/chrony.conf"'

- id: openshift-rendered-config-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'machineconfig.machineconfiguration.openshift.io "{config}" not found'
    - 'machineconfigs.machineconfiguration.openshift.io "{config}" not found'
  en:
    title: 'the MachineConfig {config} does not exist'
    why: Usually a node's annotations reference a rendered configuration that was deleted or existed only during installation. This blocks updates of the node's pool.
    fix: Recreate the MachineConfig, or set the node's machineconfiguration.openshift.io/currentConfig and desiredConfig annotations to the pool's rendered configuration. Changing them can drain and reboot the node.
  zh:
    title: 'MachineConfig {config} 不存在'
    why: 通常是节点的注解引用了已被删除、或只存在于安装过程中的渲染配置。该节点所在的池因此无法更新。
    fix: 重新创建该 MachineConfig，或把节点的注解 machineconfiguration.openshift.io/currentConfig 和 desiredConfig 改为所在池的渲染配置。修改注解可能导致节点排空并重启。
  next:
    - run: 'kubectl get machineconfigpools'
      en: the configuration of each pool
      zh: 各个池的配置
  samples:
    - 'Node cp-1 is reporting: "machineconfig.machineconfiguration.openshift.io \"rendered-master-3f6b\" not found"'

- id: openshift-pool-degraded
  source: openshift/machine-config-operator pkg/operator/sync.go
  severity: critical
  role: state
  speakers: cluster
  covers: [time-limit-passed]
  superseded_by: [openshift-operator-degraded, openshift-node-config-degraded]
  patterns:
    - 'MachineConfigPool {pool} is not ready, retrying. Status: {reason...}'
    - 'error MachineConfigPool {pool} is not ready'
    - 'required MachineConfigPool {pool} is paused'
    - 'error pool {pool} is not ready'
  en:
    title: 'the MachineConfigPool {pool} has not finished updating'
    why: Usually a node is degraded or cannot be drained, or the pool is paused. The message also appears while nodes are still updating normally.
    fix: Check the pool's conditions for the affected node and the reason.
  zh:
    title: 'MachineConfigPool {pool} 尚未完成更新'
    why: 通常是有节点已降级或无法排空，或该池已暂停。节点仍在正常更新时也会出现该消息。
    fix: 查看该池的状况，找出受影响的节点和原因。
  next:
    - run: 'kubectl describe machineconfigpool {pool}'
      en: the node and the reason
      zh: 节点和原因
  samples:
    - 'Failed to resync 4.14.8 because: error during syncRequiredMachineConfigPools: [context deadline exceeded, error MachineConfigPool master is not ready, retrying. Status: (pool degraded: true total: 3, ready 2, updated: 2, unavailable: 1)]'

- id: openshift-registry-storage
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'unable to sync storage configuration: exactly one storage type should be configured'
    - 'The registry is removed … storage'
    - 'storage backend not configured'
  en:
    title: OpenShift's internal image registry has no valid storage configuration
    why: The registry needs exactly one storage type, but none or several are configured. Bare metal and vSphere installations have none by default.
    fix: To use the registry, set exactly one type, such as a PVC or bucket, under spec.storage in configs.imageregistry.operator.openshift.io/cluster, and set managementState to Managed. Images in a storage type that you remove are not migrated.
  zh:
    title: OpenShift 内置镜像仓库没有有效的存储配置
    why: 镜像仓库需要且只能配置一种存储，但当前没有配置或配置了多种。裸机和 vSphere 安装默认没有配置。
    fix: 如需使用，在 configs.imageregistry.operator.openshift.io/cluster 的 spec.storage 中只指定一种存储（如 PVC 或存储桶），并将 managementState 设为 Managed。被移除的存储中的镜像不会迁移。
  next:
    - run: 'kubectl get configs.imageregistry.operator.openshift.io cluster -o yaml'
      en: spec.storage and managementState
      zh: spec.storage 和 managementState
  samples:
    - 'Unable to apply resources: unable to sync storage configuration: exactly one storage type should be configured at the same time, got 0: []'

- id: openshift-ingress-canary
  source: openshift/cluster-ingress-operator pkg/operator/controller/canary/controller.go
  severity: warning
  role: state
  speakers: cluster
  patterns:
    - 'Canary route checks for the default ingress controller are failing'
    - 'CanaryChecksRepetitiveFailures'
    - 'Canary route is not admitted by the default ingress controller'
  short_why: [2]
  en:
    title: OpenShift's ingress canary checks are failing
    why: The canary-openshift-ingress-canary route is failing test requests or was not admitted. The usual causes are *.apps DNS, the load balancer, a firewall, or a route selector that excludes it.
    fix: Check that the route is admitted. Then resolve and request the canary hostname from a node, and fix the step that fails.
  zh:
    title: OpenShift 的 Ingress canary 检查失败
    why: 路由 canary-openshift-ingress-canary 的测试请求失败，或该路由未被接纳。常见原因是 *.apps 的 DNS、负载均衡器、防火墙，或路由选择器排除了它。
    fix: 确认该路由已被接纳，再从节点上解析并请求 canary 主机名，修复失败的环节。
  next:
    - run: 'kubectl get pods -n openshift-ingress -o wide'
      en: whether the router pods are running
      zh: 路由器是否在运行
  samples:
    - 'The "default" ingress controller reports Degraded=True: DegradedConditions: One or more other status conditions indicate a degraded state: CanaryChecksSucceeding=False (CanaryChecksRepetitiveFailures: Canary route checks for the default ingress controller are failing)'

- id: openshift-admin-ack
  source: openshift/cluster-version-operator pkg/risk/adminack/adminack.go
  severity: warning
  role: cause
  speakers: cluster
  patterns:
    - 'remove several APIs which require admin consideration'
    - 'requires an administrator acknowledgement'
    - 'removes several APIs which require admin consideration'
  en:
    title: the OpenShift upgrade requires an administrator's acknowledgement
    why: Usually the next release removes API versions, which breaks clients that still use them.
    fix: Update those clients, then add the acknowledgement to the admin-acks ConfigMap as described in the linked article.
  zh:
    title: OpenShift 升级需要管理员确认
    why: 通常是下一版本会移除某些 API 版本，仍在使用它们的客户端会失败。
    fix: 更新这些客户端，然后按消息所链接文章的说明，在 ConfigMap admin-acks 中确认。
  next:
    - run: 'kubectl get apirequestcounts'
      en: which old APIs are in use
      zh: 仍在使用的旧 API
  samples:
    - 'Kubernetes 1.25 and therefore OpenShift 4.12 remove several APIs which require admin consideration. Please see the knowledge article for details and instructions.'

- id: openshift-operator-unavailable
  source: openshift/cluster-version-operator pkg/payload/task.go
  severity: critical
  role: state
  speakers: cluster
  superseded_by: openshift-operator-degraded
  patterns:
    - 'Cluster operator {operator} is not available'
    - 'Cluster operator {operator} is degraded'
    - 'Cluster operator {operator} has not yet successfully rolled out'
    - 'the cluster operator {operator} has not yet successfully rolled out'
    - 'the cluster operator {operator} is not available'
    - 'Cluster operator {operator} is still updating'
  en:
    title: 'the OpenShift operator {operator} is unavailable, degraded or still updating'
    why: An installation or update cannot complete until every cluster operator is available and at the target version. A degraded operator can also block an update.
    fix: Check the operator's conditions for the reason.
  zh:
    title: 'OpenShift 的 Operator {operator} 不可用、已降级或仍在更新'
    why: 只有每个集群 Operator 都可用且达到目标版本，安装或更新才能完成。已降级的 Operator 也可能阻塞更新。
    fix: 在该 Operator 的状况中查找原因。
  next:
    - run: 'kubectl describe clusteroperator {operator}'
      en: the operator's conditions and their messages
      zh: 该 Operator 的状况及其消息
  samples:
    - 'Cluster operator authentication is not available'

- id: openshift-operator-reports
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: cluster
  fallback: true
  superseded_by: openshift-operator-degraded
  patterns:
    - 'Cluster operator {operator} Degraded is True with {reason...}'
    - 'Cluster operator {operator} Available is False with {reason...}'
  en:
    title: 'the OpenShift operator {operator} is unhealthy'
    why: Installation and updates wait until every operator is available.
    fix: 'Check the pods in the namespaces of this operator and of what it manages. The message names the controller that is failing.'
  zh:
    title: OpenShift 的 Operator {operator} 状态异常
    why: 只有所有 Operator 都可用，安装和更新才会完成。
    fix: '检查该 Operator 及其所管理组件所在命名空间中的 Pod。消息中指出了出错的控制器。'
  next:
    - run: 'kubectl describe clusteroperator {operator}'
      en: the operator's conditions and their messages
      zh: 该 Operator 的状况及其消息
  samples:
    - 'Cluster operator network Degraded is True with RolloutHung: DaemonSet "openshift-sdn/sdn" rollout is not making progress'

- id: openshift-bootstrap-failed
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: cluster
  superseded_by: [openshift-ingress-degraded, openshift-operator-reports, openshift-static-pod, openshift-etcd-members]
  patterns:
    - 'Bootstrap failed to complete:'
    - 'failed to wait for bootstrapping to complete'
  en:
    title: the OpenShift bootstrap did not complete
    why: Often the control-plane hosts cannot fetch their configuration or images, or the api and api-int names do not resolve correctly.
    fix: Run `openshift-install gather bootstrap`, and start with the bootkube log from the bootstrap host.
  zh:
    title: OpenShift 的引导（bootstrap）没有完成
    why: 常见原因是控制平面主机无法获取配置或镜像，或者 api 和 api-int 域名解析不正确。
    fix: 用 `openshift-install gather bootstrap` 收集日志，先查看引导主机上 bootkube 的日志。
  samples:
    - 'Bootstrap failed to complete: timed out waiting for the condition'

- id: openshift-login
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [tool, installer]
  patterns:
    - 'error: Login failed (401 Unauthorized)'
    - 'Login failed (401 Unauthorized)'
    - 'couldn''t get {url}: unexpected response status 401'
  en:
    title: OpenShift rejected the username or password
    why: The credentials are wrong, the user does not exist in the identity provider, or the OAuth pods have not loaded a recent change yet.
    fix: Check the credentials, or log in with a token from the web console ("Copy login command").
  zh:
    title: OpenShift 不接受该用户名或密码
    why: 凭据有误、身份提供商中没有该用户，或 OAuth Pod 尚未加载最近的变更。
    fix: 核对凭据，或使用 Web 控制台中“复制登录命令”提供的令牌登录。
  samples:
    - 'error: Login failed (401 Unauthorized)'

- id: openshift-project-forbidden
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'You are not allowed to request a project at this time'
    - 'You may not request a new project via this API'
  en:
    title: this user is not allowed to create OpenShift projects
    why: Project self-provisioning is disabled for this user.
    fix: Ask an administrator to create the project for you.
  zh:
    title: 该用户无权创建 OpenShift 项目
    why: 该用户的项目自助创建功能已被关闭。
    fix: 请管理员为你创建项目。
  samples:
    - 'Error from server (Forbidden): You may not request a new project via this API.'

# etcdctl and further messages of the control plane.

- id: etcdctl-unhealthy
  source: etcd-io/etcd etcdctl/ctlv3/command/printer_simple.go; etcd-io/etcd etcdctl/ctlv3/command/ep_command.go
  severity: critical
  site: [etcd]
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
    title: 'the health check of {endpoint|an etcd endpoint} failed'
    why: Usually the member is down or unreachable, rejects the client certificate, or has no quorum. An active alarm, such as NOSPACE, also fails the check.
    fix: Check etcd and port 2379 on that host, and `etcdctl alarm list`. Pass --cacert, --cert and --key; without them, a healthy TLS member also appears unhealthy.
  zh:
    title: '{endpoint|某个 etcd 端点} 的健康检查失败'
    why: 通常是该成员已停止或不可达、拒绝了客户端证书，或没有多数派。存在 NOSPACE 等告警时，检查也会失败。
    fix: 检查该主机上的 etcd 和 2379 端口，并查看 `etcdctl alarm list`。传入 --cacert、--cert 和 --key，否则启用 TLS 的健康成员也会显示为不健康。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o wide'
      en: which members are running
      zh: 哪些成员在运行
  samples:
    - 'https://10.0.0.12:2379 is unhealthy: failed to commit proposal: context deadline exceeded'

- id: etcd-members-unhealthy
  source: etcd-io/etcd etcdctl/ctlv3/command/ep_command.go
  severity: critical
  site: [etcd]
  role: state
  speakers: cluster
  stated: [down, total, which]
  en:
    title: 'the health check fails for {down} of {total} etcd members'
    why: 'It fails for {which}. The other members pass it, so they still have a quorum, which another failure may end.'
    fix: Read the logs of the unhealthy members, and check ports 2379 and 2380 of their hosts. Do not stop or restart a healthy member.
  zh:
    title: '{total} 个 etcd 成员中有 {down} 个不健康'
    why: '{which} 的健康检查失败。其余成员通过了检查，因此仍满足法定人数，但再有成员故障就可能失去法定人数。'
    fix: 查看不健康成员的日志，并检查其主机的 2379 和 2380 端口。不要停止或重启健康的成员。
  next:
    - node: 'crictl ps -a --name etcd'
      en: on the host of an unhealthy member, whether etcd is running
      zh: 在不健康成员的主机上，etcd 是否在运行

- id: etcd-member-unstarted
  source: etcd-io/etcd etcdctl/ctlv3/command/printer.go
  severity: warning
  site: [etcd]
  role: state
  speakers: cluster
  stated: [peer]
  en:
    title: 'the etcd member at {peer} was added but has not started'
    why: 'The member has never joined. Unless it is a learner, it already counts towards the quorum, so the cluster tolerates fewer failures.'
    fix: 'Start etcd on that host with --initial-cluster-state=existing, or remove the entry with `etcdctl member remove` if the join was abandoned.'
  zh:
    title: '{peer} 上的 etcd 成员已添加，但尚未启动'
    why: '该成员从未加入。除非它是 learner，否则已计入法定人数，集群能容忍的故障因此更少。'
    fix: '在该主机上以 --initial-cluster-state=existing 启动 etcd；如果已放弃加入，用 `etcdctl member remove` 移除该条目。'

- id: etcd-data-dir
  source: etcd-io/etcd server/etcdserver/bootstrap.go
  severity: critical
  site: [etcd]
  role: wrapper
  speakers: cluster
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
    why: Usually the owner or permissions are wrong after a restore or copy, or another etcd process has the files open. The disk may also be full or read-only, or a file corrupt.
    fix: For "permission denied", make the etcd user the directory's owner and set mode 0700. Otherwise check the disk, and that only one etcd process uses the directory.
  zh:
    title: etcd 无法使用其数据目录
    why: 通常是恢复或复制后所有者或权限有误，或者另一个 etcd 进程打开了这些文件。也可能是磁盘已满或只读，或文件已损坏。
    fix: 如果是“permission denied”，将目录所有者改为运行 etcd 的用户，权限设为 0700。否则检查磁盘，并确认只有一个 etcd 进程使用该目录。
  next:
    - node: 'ls -la /var/lib/etcd'
      en: the owner and permissions
      zh: 所有者和权限
  samples:
    - 'cannot access data directory: open /var/lib/etcd/.touch: permission denied'

- id: etcd-database-not-opened
  source: etcd-io/etcd server/storage/backend.go
  severity: critical
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  matches_info: true
  patterns:
    - 'db file is flocked by another process, or taking too long'
    - 'another etcd process is using "{file}" and holds the file lock'
  en:
    title: 'etcd is waiting to open its database: the file is locked or the disk is slow'
    why: The file did not open within ten seconds. etcd keeps waiting.
    fix: Stop any other etcd process that uses the same data directory. If there is none, check disk performance.
  zh:
    title: etcd 正在等待打开数据库：文件被锁定，或磁盘过慢
    why: etcd 在十秒内未能打开该文件。etcd 会继续等待。
    fix: 查找使用同一数据目录的另一个 etcd 并将其停止。如果没有，检查磁盘速度。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'db file is flocked by another process, or taking too long'

- id: etcd-snapshot-restore
  source: etcd-io/etcd etcdutl/snapshot/v3_snapshot.go
  severity: warning
  site: [etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'data-dir "{directory}" not empty or could not be read'
    - 'snapshot missing hash but --skip-hash-check=false'
    - 'expected sha256 {expected}, got {got}'
  en:
    title: the etcd snapshot could not be restored
    why: The target directory is not empty or not readable, or the snapshot's checksum is missing or wrong. A direct copy of the db file has no checksum, and neither does a truncated snapshot.
    fix: Restore into a new, empty directory from a file created by `etcdctl snapshot save`. Use --skip-hash-check only for a direct copy of the db file.
  zh:
    title: etcd 快照没有恢复成功
    why: 目标目录不为空或不可读，或快照的校验和缺失或不符。直接复制的 db 文件和被截断的快照都没有校验和。
    fix: 用 `etcdctl snapshot save` 生成的文件恢复到新的空目录。仅对直接复制的 db 文件使用 --skip-hash-check。
  samples:
    - 'Error: data-dir "/var/lib/etcd" not empty or could not be read'

- id: etcd-flag-gone
  source: unconfirmed
  severity: critical
  site: [etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  programs: [etcd, etcdctl]
  patterns: 'flag provided but not defined: {flag}'
  brief: ['Unknown flag {flag}', '未知参数 {flag}']
  en:
    title: 'this version of etcd or etcdctl does not recognize the flag {flag}'
    why: The flag is misspelled, was removed, or belongs to a newer version or another etcdctl API version. etcd 3.6 removed --enable-v2, and 3.7 removed the deprecated --experimental-… flags.
    fix: Remove the flag from the etcd manifest or the command, or use the flag or feature gate that replaces it. With etcdctl 3.3 or older, set ETCDCTL_API=3.
  zh:
    title: '该版本的 etcd 或 etcdctl 不支持参数 {flag}'
    why: 该参数拼写有误、已被移除，或属于更新的版本或 etcdctl 的另一个 API 版本。etcd 3.6 移除了 --enable-v2，3.7 移除了已弃用的 --experimental-… 参数。
    fix: 从 etcd 的清单或命令中删除该参数，或改用取代它的参数或特性门控。使用 etcdctl 3.3 及更早版本时，设置 ETCDCTL_API=3。
  next:
    - node: 'grep -n -e -- /etc/kubernetes/manifests/etcd.yaml'
      en: the flags in use
      zh: 当前使用的参数
  samples:
    - 'flag provided but not defined: -enable-v2'

- id: apiserver-authorizer-webhook
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/plugin/pkg/authenticator/token/webhook/webhook.go
  severity: warning
  site: [api-server]
  role: wrapper
  certain: true
  speakers: cluster
  tags: [blocks-api]
  covers: [connection-refused]
  patterns:
    - 'Failed to make webhook authenticator request: {reason...}'
    - 'Failed to make webhook authorizer request: {reason...}'
  short_why: [2]
  en:
    title: a call to the authentication or authorization webhook failed
    why: 'The error is: {reason}. Requests that depend on this check are rejected. Kubelets and add-ons log the same message when their delegated check against the API server fails.'
    fix: Restore the service named in the error, or correct its address in the webhook configuration file.
  zh:
    title: 调用认证或鉴权 Webhook 失败
    why: '错误为：{reason}。依赖该检查的请求会被拒绝。kubelet 和附加组件委托 API Server 检查失败时，也会输出同样的消息。'
    fix: 恢复错误中提到的服务，或在 Webhook 配置文件中修正其地址。
  next:
    - kubectl logs -n kube-system -l component=kube-apiserver --tail=50
  samples:
    - 'Failed to make webhook authenticator request: Post "https://auth.example.com/authenticate": dial tcp 10.0.0.70:443: connect: connection refused'

- id: apiserver-audit-backend
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/audit/metrics.go
  severity: warning
  site: [api-server]
  role: wrapper
  speakers: cluster
  tags: [blocks-api]
  covers: [connection-timed-out, time-limit-passed]
  patterns: 'Error in audit plugin ''{plugin}'' affecting {count} audit events: {reason...}'
  en:
    title: the API server cannot write audit events
    why: 'The audit backend failed: {reason|usually its disk is full or its receiver is unreachable}. These events are lost. In blocking-strict mode, API requests fail too.'
    fix: Free disk space for the audit log, or restore the webhook receiver. If the buffer is full, raise --audit-webhook-batch-buffer-size or audit fewer events.
  zh:
    title: API Server 无法写入审计事件
    why: '审计后端出错：{reason|通常是磁盘已满或接收端不可达}。这些事件会丢失。在 blocking-strict 模式下，API 请求也会失败。'
    fix: 为审计日志腾出磁盘空间，或恢复 Webhook 接收端。如果缓冲区已满，调高 --audit-webhook-batch-buffer-size 或减少审计的事件。
  samples:
    - 'Error in audit plugin ''webhook'' affecting 400 audit events: Post "https://audit.example.com/": dial tcp 10.0.0.71:443: i/o timeout'

- id: apiserver-slow-request
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/filters/wrap.go
  severity: warning
  site: [api-server]
  role: state
  speakers: cluster
  tags: [blocks-api]
  matches_info: true
  patterns:
    - 'Timeout or abort while handling: method={method} URI="{path}"'
    - 'timeout or abort while handling: method={method} URI="{path}"'
    - 'Post-timeout activity - time-elapsed: {time}, {method} "{path}"'
    - 'killing connection/stream because serving request timed out and response had been started'
    - 'apiserver received an error that is not an metav1.Status: … http: Handler timeout'
    - 'apiserver was unable to write a … response: http: Handler timeout'
  en:
    title: 'an API request timed out or was aborted: {path|path not logged}'
    why: Usually etcd is slow, a webhook is not responding, or a list request is very large. It also appears when a client disconnects early.
    fix: If this is frequent, check etcd's disk, then the webhooks, then which clients send large list requests.
  zh:
    title: '某个 API 请求超时或被中止：{path|未记录路径}'
    why: 通常是 etcd 过慢、Webhook 没有响应，或 list 请求过大。客户端提前断开时也会出现。
    fix: 如果频繁出现，依次检查 etcd 的磁盘、Webhook，以及哪些客户端在发送大型 list 请求。
  next:
    - run: 'kubectl get --raw=''/readyz?verbose'''
      en: whether the API server and etcd are healthy
      zh: API Server 和 etcd 是否健康
  samples:
    - 'Timeout or abort while handling: method=GET URI="/api/v1/pods" audit-ID="0f7a"'

- id: scheduler-config-invalid
  source: kubernetes/kubernetes staging/src/k8s.io/apimachinery/pkg/runtime/error.go
  severity: critical
  site: [scheduler]
  role: cause
  speakers: cluster
  patterns:
    - 'strict decoding error: unknown field "{field}" … KubeSchedulerConfiguration'
    - 'no kind "KubeSchedulerConfiguration" is registered for version "{version}"'
    - 'no kind "KubeProxyConfiguration" is registered for version "{version}"'
    - 'no kind "KubeletConfiguration" is registered for version "{version}"'
  en:
    title: the component cannot load its configuration file
    why: 'Usually this release does not support {version|a field or the apiVersion in the file}.'
    fix: Update apiVersion to a supported version, or remove the unknown field.
  zh:
    title: 组件无法加载其配置文件
    why: '通常是当前版本不支持 {version|文件中的某个字段或 apiVersion}。'
    fix: 将 apiVersion 改为受支持的版本，或删除未知字段。
  variants:
    - when: {contains: ['no such file or directory', 'permission denied']}
      certain: true
      en:
        title: 'the component cannot read its configuration file'
        why: 'The file is missing, is not mounted into the container or is not readable.'
        fix: 'Check the path in `--config`, the volume mount and the file permissions.'
      zh:
        title: '组件无法读取其配置文件'
        why: '文件不存在、未挂载到容器中，或不可读。'
        fix: '检查 `--config` 中的路径、卷挂载和文件权限。'
  samples:
    - 'no kind "KubeSchedulerConfiguration" is registered for version "kubescheduler.config.k8s.io/v1beta2" in scheme "k8s.io/kubernetes/pkg/scheduler/apis/config/scheme/scheme.go:30"'

- id: component-kubeconfig-missing
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/loader.go
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'stat /etc/kubernetes/{file}: no such file or directory'
    - 'open /etc/kubernetes/{file}: no such file or directory'
    - 'error loading config file "/etc/kubernetes/{file}": open /etc/kubernetes/{file_again}: no such file or directory'
    - 'invalid configuration: [unable to read client-cert {file} for {user} due to {reason...}'
  brief: [File missing or unreadable, 文件缺失或不可读]
  en:
    title: 'the required file {file} is missing or unreadable'
    why: The file was deleted or never created on this host, or the container does not mount it. For "unable to read client-cert", the kubeconfig may also have a stale path, or this user may lack read permission.
    fix: Check the path and permissions, or restore the file from a backup. With kubeadm, regenerate a control-plane kubeconfig with `kubeadm init phase kubeconfig` followed by the component name. A worker gets its kubeconfig from `kubeadm join` and has no admin.conf.
  zh:
    title: '所需的文件 {file} 缺失或无法读取'
    why: 该文件已被删除、没有在该主机上创建，或容器没有挂载它。如果是“unable to read client-cert”，也可能是 kubeconfig 中的路径已过时，或当前用户没有读取权限。
    fix: 检查路径和权限，或从备份恢复该文件。kubeadm 集群可用 `kubeadm init phase kubeconfig` 加组件名称重新生成控制平面的 kubeconfig。工作节点的 kubeconfig 来自 `kubeadm join`，且没有 admin.conf。
  next:
    - node: 'ls -l /etc/kubernetes'
      en: which files exist
      zh: 现有的文件
  samples:
    - 'stat /etc/kubernetes/scheduler.conf: no such file or directory'

- id: nodes-disrupted-events
  source: kubernetes/kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go
  severity: info
  role: state
  speakers: cluster
  matches_info: true
  patterns:
    - 'Node {node} event: Removing Node {node_again} from Controller'
    - 'event: Removing Node'
  en:
    title: a node was removed from the cluster
    why: A user, the autoscaler or the cloud controller deleted the Node object.
    fix: Nothing to do if this was expected. Otherwise restart the node's kubelet to register it again.
  zh:
    title: 某个节点已从集群中移除
    why: 用户、自动扩缩器或云控制器删除了该 Node 对象。
    fix: 如果是预期行为，则无需处理；否则重启该节点的 kubelet，使其重新注册。
  next:
    - run: 'kubectl get nodes'
      en: which nodes remain
      zh: 剩余的节点
  samples:
    - 'Node node-1 event: Removing Node node-1 from Controller'

# Still more of the control plane.

- id: ccm-in-tree-removed
  source: kubernetes/kubernetes staging/src/k8s.io/cloud-provider/plugins.go
  aliases: cloud-provider-built-in
  severity: critical
  site: [controllers]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'unknown cloud provider "{provider}"'
    - 'cloud provider "{provider}" was specified, but built-in cloud providers are disabled'
  en:
    title: 'the cloud provider {provider} is not built into this release'
    why: The last in-tree providers were removed in 1.31. They now run in a separate cloud-controller-manager, which reports the same error if --cloud-provider names a provider that it does not include.
    fix: 'Check the provider name. Set --cloud-provider=external on the kubelet and kube-controller-manager, and install the cloud-controller-manager for {provider}.'
  zh:
    title: '该版本没有内置云提供商 {provider}'
    why: 最后一批树内（in-tree）云提供商已在 1.31 中移除。它们现在运行在独立的 cloud-controller-manager 中；如果 --cloud-provider 指定了后者不包含的云提供商，它也会报告同样的错误。
    fix: '核对云提供商名称。为 kubelet 和 kube-controller-manager 设置 --cloud-provider=external，并安装 {provider} 的 cloud-controller-manager。'
  samples:
    - 'cloud provider could not be initialized: unknown cloud provider "aws"'
    - 'cloud provider "aws" was specified, but built-in cloud providers are disabled. Please set --cloud-provider=external and migrate to an external cloud provider'

- id: etcd-login
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: warning
  site: [etcd]
  role: cause
  speakers: any
  tags: [blocks-api]
  patterns:
    - 'etcdserver: user name is empty'
    - 'etcdserver: authentication failed, invalid user ID or password'
    - 'etcdserver: permission denied'
    - 'etcdserver: invalid auth token'
  short_why: [2]
  en:
    title: etcd rejected the client's credentials or permissions
    why: Authentication is enabled. The credentials are missing, wrong or expired, or the user's role does not allow the request.
    fix: Pass --user to etcdctl or set the credentials in the client's configuration. For "permission denied", check the user's roles.
  zh:
    title: etcd 因凭据或权限问题拒绝了客户端
    why: 该 etcd 启用了认证。凭据缺失、有误或已过期，或者用户的角色不允许该请求。
    fix: 为 etcdctl 传入 --user，或在客户端配置中写明凭据。如果是“permission denied”，检查用户的角色。
  samples:
    - 'etcdserver: user name is empty'

- id: etcd-peer-exists
  source: etcd-io/etcd api/v3rpc/rpctypes/error.go
  severity: warning
  site: [etcd]
  role: cause
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'etcdserver: Peer URLs already exists'
    - 'etcdserver: member ID already exist'
    - 'etcdserver: member not found'
  en:
    title: the change conflicts with etcd's member list
    why: The member is already registered or has already been removed, often by an earlier attempt. "member not found" also appears for a mistyped ID.
    fix: Run `etcdctl member list` and check the ID and peer URL. Remove a leftover member only if it never started or its host is gone.
  zh:
    title: 该变更与 etcd 的成员列表冲突
    why: 该成员已注册或已被移除，常见于先前的尝试之后。ID 输错时也会出现“member not found”。
    fix: 执行 `etcdctl member list`，核对 ID 和对端 URL。仅当残留成员从未启动或其主机已不存在时，才将其移除。
  samples:
    - 'etcdserver: Peer URLs already exists'

- id: kubeadm-cert-ca
  source: kubernetes/kubernetes cmd/kubeadm/app/phases/certs/certs.go
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'is not signed by corresponding CA'
    - 'certificate {certificate} is not signed by corresponding CA'
    - 'failure loading {certificate} certificate: {reason...}'
  en:
    title: kubeadm cannot use a certificate or its key
    why: The certificate or key, by default in /etc/kubernetes/pki, is missing or unreadable, or the certificate is outside its validity period or not signed by the CA there. A CA mismatch usually occurs when files from two clusters are mixed or only the CA was replaced.
    fix: Run kubeadm as root and check the clock. If it still fails, move the old certificate and key aside, and regenerate them with `kubeadm init phase certs` followed by the certificate name and the cluster's `--config`. Copy a CA from another control-plane node or a backup instead of regenerating it.
  zh:
    title: kubeadm 无法使用某个证书或其密钥
    why: 证书或密钥（默认位于 /etc/kubernetes/pki）缺失或不可读，或者证书不在有效期内或不是由该目录中的 CA 签发的。CA 不符多因混用了两个集群的文件，或只更换了 CA。
    fix: 以 root 运行 kubeadm，并检查时钟。如仍失败，将旧证书和密钥移到别处，用 `kubeadm init phase certs` 加证书名称和集群的 `--config` 重新生成。CA 应从其他控制平面节点或备份复制，不要重新生成。
  next:
    - node: 'kubeadm certs check-expiration'
      en: which certificate belongs to which CA
      zh: 各证书对应的 CA
  samples:
    - '[certs] certificate apiserver not signed by CA certificate ca: certificate apiserver is not signed by corresponding CA'

- id: kubeadm-cert-not-yet-valid
  source: kubernetes/kubernetes cmd/kubeadm/app/util/pkiutil/pki_helpers.go
  severity: critical
  role: cause
  speakers: cluster
  patterns: 'the certificate is not valid yet'
  en:
    title: a certificate is not valid yet
    why: This host's clock is behind, or the issuing host's clock was ahead.
    fix: Synchronize all nodes with NTP. If the clocks are correct, wait or reissue the certificate.
  zh:
    title: 证书尚未生效
    why: 本机时钟偏慢，或者签发证书的主机时钟偏快。
    fix: 在所有节点上用 NTP 校准时钟；如果时钟无误，则等待证书生效，或重新生成证书。
  next:
    - node: timedatectl
      en: whether the clock is correct and synchronized
      zh: 时钟是否准确、是否已同步
  samples:
    - 'failure loading ca certificate: the certificate is not valid yet: NotBefore: 2026-01-02 03:04:05 +0000 UTC, NotAfter: 2036-01-02 03:04:05 +0000 UTC'

- id: kubeadm-done
  source: kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/init/showjoincommand.go
  severity: harmless
  role: noise
  speakers: cluster
  matches_info: true
  patterns:
    - 'Your Kubernetes control-plane has initialized successfully'
    - 'This node has joined the cluster'
    - 'Your cluster was upgraded to'
  samples:
    - 'Your Kubernetes control-plane has initialized successfully!'

- id: component-rights-not-there-yet
  source: unconfirmed
  severity: info
  role: cause
  certain: true
  speakers: cluster
  patterns: 'forbidden: User "system:kube-{component}" cannot {verb} resource "{resource}"'
  en:
    title: 'kube-{component} is being denied access to the API'
    why: This is normal for a few seconds while the API server starts and loads its RBAC roles.
    fix: 'If this persists, check whether kube-{component} is newer than the API server or the default roles were modified. Restarting the API server restores the default permissions, unless auto-update is disabled on the role. kube-controller-manager also needs --use-service-account-credentials.'
  zh:
    title: 'kube-{component} 访问 API 被拒绝'
    why: API Server 启动并加载 RBAC 角色期间，持续几秒属于正常。
    fix: '如果持续存在，检查 kube-{component} 是否比 API Server 新，或默认角色是否被改动过。除非角色禁用了自动更新，否则重启 API Server 会恢复默认权限。kube-controller-manager 还需要 --use-service-account-credentials。'
  next:
    - kubectl get clusterroles,clusterrolebindings -l kubernetes.io/bootstrapping=rbac-defaults
  variants:
    - when: {facts: [lasting]}
      en:
        title: 'kube-{component} is being denied access to the API'
        why: 'The denials have lasted for more than ten minutes, so the API server is not just starting.'
        fix: 'Start kube-controller-manager with --use-service-account-credentials, so that each controller uses its own role. Otherwise check whether kube-{component} is newer than the API server, or the default roles were modified.'
      zh:
        title: 'kube-{component} 访问 API 被拒绝'
        why: '拒绝已持续十分钟以上，因此不是 API Server 刚启动造成的。'
        fix: '为 kube-controller-manager 加上 --use-service-account-credentials，使每个控制器使用各自的角色。否则检查 kube-{component} 是否比 API Server 新，或默认角色是否被改动过。'
  samples:
    - 'Failed to list *v1.Node: nodes is forbidden: User "system:kube-scheduler" cannot list resource "nodes" in API group "" at the cluster scope'

- id: component-login-lookup
  source: kubernetes/kubernetes staging/src/k8s.io/apiserver/pkg/server/options/authentication.go
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Continuing without authentication configuration'
    - 'To require authentication configuration lookup to succeed'
  samples:
    - 'Continuing without authentication configuration. This may treat all requests as anonymous.'

- id: k3s-interface
  source: unconfirmed
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'failed to find interface with specified node ip'
    - 'failed to find the interface'
  en:
    title: no usable network interface or address was found on this host
    why: With k3s or flannel, usually the interface or address in --flannel-iface or --node-ip does not exist or was not up yet at boot. Without an explicit address, k3s, kubeadm and the API server need a default route on an interface with a usable IP.
    fix: Correct or set the flag (--apiserver-advertise-address for kubeadm), or add a default route.
  zh:
    title: 在本机上找不到可用的网卡或地址
    why: 对于 k3s 或 flannel，通常是 --flannel-iface 或 --node-ip 指定的网卡或地址不存在，或在启动时尚未就绪。未明确指定地址时，k3s、kubeadm 和 API Server 需要默认路由，且其网卡上有可用的 IP。
    fix: 修正或设置该参数（kubeadm 为 --apiserver-advertise-address），或添加默认路由。
  next:
    - node: 'ip -br address'
      en: the host's interfaces and addresses
      zh: 本机的网卡和地址
  samples:
    - 'failed to find interface with specified node ip'

- id: rke-plane-failed
  source: rancher/rke cluster/cluster.go
  severity: critical
  role: wrapper
  speakers: cluster
  covers: [connection-refused]
  patterns:
    - 'Failed to bring up Control Plane: {reason...}'
    - 'Failed to bring up Worker Plane: {reason...}'
    - '[etcd] Failed to bring up Etcd Plane: {reason...}'
    - 'Failed to bring up Etcd Plane: {reason...}'
    - 'Failed to verify healthcheck: Failed to check {url} for service … on host … {reason...}'
  en:
    title: 'RKE could not start a cluster component: {reason}'
    why: Usually the host is unreachable or the component's container is crashing.
    fix: Run `docker logs` on that host for the container named in the message, fix the error, and rerun `rke up`.
  zh:
    title: 'RKE 未能启动某个集群组件：{reason}'
    why: 通常是主机不可达，或该组件的容器反复崩溃。
    fix: 在该主机上用 `docker logs` 查看消息所指的容器，修复错误后重新执行 `rke up`。
  samples:
    - '[controlPlane] Failed to bring up Control Plane: [Failed to verify healthcheck: Failed to check https://localhost:6443/healthz for service [kube-apiserver] on host [10.0.0.10]: connection refused]'

- id: rke-ssh
  source: rancher/rke cluster/hosts.go
  severity: critical
  role: wrapper
  speakers: cluster
  patterns:
    - 'Failed to set up SSH tunneling for host [{host}]: {reason...}'
    - 'Unable to access node with address [{host}] using SSH. {reason...}'
    - 'Cluster must have at least one etcd plane host: failed to connect to the following etcd host(s) [{host...}]'
  en:
    title: 'RKE cannot reach Docker on {host} over SSH'
    why: Usually the key, user or port is wrong, Docker is not running, or the SSH server does not allow forwarding ("administratively prohibited").
    fix: Log in as RKE's SSH user and run `docker ps`. The user must be in the docker group, and sshd needs `AllowTcpForwarding yes`.
  zh:
    title: RKE 无法通过 SSH 访问主机 {host} 上的 Docker
    why: 通常是密钥、用户或端口有误、Docker 没有运行，或 SSH 服务器不允许转发（“administratively prohibited”）。
    fix: 用 RKE 的 SSH 用户登录并执行 `docker ps`。该用户必须属于 docker 组，且 sshd 需要 `AllowTcpForwarding yes`。
  samples:
    - 'Failed to set up SSH tunneling for host [10.0.0.11]: Can''t retrieve Docker Info: error during connect: Get "http://%2Fvar%2Frun%2Fdocker.sock/v1.24/info": Unable to access the service on /var/run/docker.sock. The service might be still starting up. Error: ssh: rejected: connect failed (open failed)'

- id: kops-machine-missing
  source: unconfirmed
  severity: warning
  role: state
  speakers: cluster
  matches_info: true
  patterns:
    - 'machine "{machine}" has not yet joined cluster'
    - 'kops-controller DNS not setup yet (placeholder IP found'
  short_why: [2]
  en:
    title: '{machine|a machine} has not joined the kops cluster yet'
    why: This is normal for a few minutes. If it persists, usually node setup is failing or dns-controller has not published the control plane's DNS records.
    fix: Read the kops-configuration and kubelet logs on that machine.
  zh:
    title: '{machine|某台主机} 尚未加入 kops 集群'
    why: 持续几分钟属于正常。如果一直如此，通常是节点初始化失败，或 dns-controller 没有发布控制平面的 DNS 记录。
    fix: 查看该主机上 kops-configuration 和 kubelet 的日志。
  next:
    - node: journalctl -u kops-configuration -u kubelet -n 50 --no-pager
      en: which step is failing
      zh: 失败的步骤
  samples:
    - 'machine "i-0596d5c309b1463f8" has not yet joined cluster'

- id: rancher-node-silent
  source: rancher/rancher pkg/ref/parse.go
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'can not build dialer to [{node}]'
    - 'Failed to set up SSH tunneling for host [{host}]: … can not build dialer to [{node}]'
  short_why: [2]
  en:
    title: Rancher has no connection to the agent on this node
    why: The connection is initiated by the agent. The agent is either not running or cannot reach the Rancher server.
    fix: Run `docker logs` for the rancher/rancher-agent container on the node. Check that the server URL resolves and that its certificate is trusted.
  zh:
    title: Rancher 与该节点上的 agent 之间没有连接
    why: 连接由 agent 发起。agent 没有运行，或无法访问 Rancher 服务器。
    fix: 在该节点上用 `docker logs` 查看 rancher/rancher-agent 容器的日志。确认服务器 URL 能够解析，且其证书受信任。
  samples:
    - 'error during connect: Get "http://%2Fvar%2Frun%2Fdocker.sock/v1.24/info": can not build dialer to [c-hq8kn:m-p2ngv]'

- id: rancher-agent
  source: rancher/rancher package/run.sh
  severity: critical
  role: wrapper
  speakers: cluster
  covers: [exec-upgrade-blocked]
  patterns:
    - 'https://{server}/ping is not accessible ({reason...})'
    - 'Failed to connect to proxy. Response status: {status...}'
  en:
    title: the Rancher agent cannot connect to the Rancher server
    why: Usually the server URL does not resolve from pods, a firewall blocks port 443, or the server's certificate is not trusted. An HTTP status can mean a rejected token or a proxy that does not pass WebSockets.
    fix: Test the URL from a pod in the cluster. Correct server-url in Rancher or the agent's CA checksum, and allow WebSockets on any proxy.
  zh:
    title: Rancher agent 无法连接 Rancher 服务器
    why: 通常是从 Pod 中无法解析服务器 URL、防火墙拦截了 443 端口，或服务器证书不受信任。如果返回了 HTTP 状态码，可能是令牌被拒绝，或代理不转发 WebSocket。
    fix: 从集群中的 Pod 测试该 URL。修正 Rancher 的 server-url 或 agent 的 CA 校验和，并在代理上放行 WebSocket。
  next:
    - kubectl logs -n cattle-system -l app=cattle-cluster-agent --tail=50
  samples:
    - 'ERROR: https://rancher.example.com/ping is not accessible (Could not resolve host: rancher.example.com)'

- id: rancher-plan-waits
  source: rancher/rancher pkg/capr/planner/store.go; rancher/rancher pkg/controllers/capr/plansecret/plansecret.go
  severity: warning
  role: state
  speakers: cluster
  superseded_by: rancher-ca-checksum
  matches_info: true
  patterns:
    - 'waiting for agent to check in and apply initial plan'
    - 'waiting for plan to be applied'
    - 'error applying plan -- check rancher-system-agent.service'
    - 'failure while applying plan'
  short_why: [1, 2]
  en:
    title: a node's Rancher agent has not applied its plan
    why: Waiting a few minutes is normal. A longer wait or an error means that rancher-system-agent is not running, cannot reach or trust the Rancher server, or is failing a step.
    fix: Read the agent's log on that node. If the machine is no longer listed in Rancher, register it again.
  zh:
    title: 某个节点的 Rancher agent 尚未应用其 plan
    why: 等待几分钟属于正常。等待更久或出现错误，说明 rancher-system-agent 没有运行、无法访问或不信任 Rancher 服务器，或某个步骤失败。
    fix: 查看该节点上 agent 的日志。如果 Rancher 中已没有这台机器，请重新注册。
  next:
    - node: journalctl -u rancher-system-agent -n 50
      en: which step is failing
      zh: 失败的步骤
  samples:
    - 'configuring etcd node(s) custom-0c95ee7a13b8: waiting for plan to be applied'

- id: rancher-roles-missing
  source: unconfirmed
  severity: warning
  role: state
  speakers: cluster
  matches_info: true
  patterns: 'Either cluster is not ready for registering'
  en:
    title: the node is waiting to register with Rancher
    why: The cluster is still provisioning, or it lacks an etcd, controlplane or worker node.
    fix: Register at least one node for each role.
  zh:
    title: 该节点正在等待向 Rancher 注册
    why: 集群仍在创建，或缺少 etcd、controlplane、worker 中某个角色的节点。
    fix: 继续注册节点，直到每个角色至少有一个节点。
  samples:
    - 'Waiting for node to register. Either cluster is not ready for registering, cluster is currently provisioning, or etcd, controlplane and worker node have to be registered'

- id: controller-noise
  source: k3s-io/k3s pkg/clientaccess/token.go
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
  source: rancher/rancher cmd/agent/main.go
  severity: critical
  role: cause
  speakers: cluster
  patterns: 'Strict CA verification is enabled but encountered error finding root CA'
  short_why: [2]
  en:
    title: the Rancher agent has no CA certificate to verify the server
    why: agent-tls-mode is strict, but the agent found no CA. Usually Rancher's cacerts setting is empty.
    fix: Provide your CA in the tls-ca Secret and set the Helm value privateCA=true. If Rancher's certificate is from a public CA, you can instead set agent-tls-mode to system-store, which makes agents trust every CA in the system store.
  zh:
    title: Rancher agent 缺少用于验证服务器的 CA 证书
    why: agent-tls-mode 设为 strict，但 agent 没有找到 CA。通常是 Rancher 的 cacerts 设置为空。
    fix: 在 Secret tls-ca 中提供自己的 CA，并设置 Helm 值 privateCA=true。如果 Rancher 的证书来自公共 CA，也可以把 agent-tls-mode 设为 system-store，这会使 agent 信任系统证书库中的所有 CA。
  samples:
    - 'Strict CA verification is enabled but encountered error finding root CA'

- id: ansible-task-failed
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'fatal: [{host}]: FAILED! => … "msg": "{reason...}"'
    - 'failed: [{host}] (item= … "msg": "{reason...}'
  unless: ['Job for ']
  en:
    title: 'an Ansible task failed on {host}: {reason}'
    why: Unless the playbook ignores or rescues the error, Ansible runs no further tasks on that host.
    fix: Fix the error and rerun the playbook. Completed tasks are not rolled back.
  zh:
    title: 'Ansible 任务在 {host} 上失败：{reason}'
    why: 除非 playbook 忽略或处理了该错误，否则 Ansible 不再在该主机上执行后续任务。
    fix: 修复错误后重新运行 playbook。已完成的任务不会回滚。
  samples:
    - 'fatal: [10.0.0.11]: FAILED! => {"changed": false, "msg": "Destination /boot/firmware/cmdline.txt does not exist !", "rc": 257}'

- id: installer-command-failed
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [installer]
  programs: [installer, ansible, sealos, kk, kind, minikube]
  requires_program: true
  stated: [node, command, reason]
  short_why: []
  en:
    title: 'the command “{command}” failed on {node|the host}'
    why: 'The installer only passes on this command''s result. Output: {reason|not included}.'
    fix: 'Run the command manually on {node|that host} to see the full error. Fix it, then rerun the installer.'
  zh:
    title: '命令“{command}”在 {node|主机} 上执行失败'
    why: '安装工具只是报告该命令的结果。命令的输出：{reason|文本中没有}。'
    fix: '在 {node|该主机} 上手动执行该命令，查看完整的报错；解决后重新运行安装工具。'
  variants:
    - when: {programs: [minikube]}
      en:
        title: 'the command “{command}” failed in minikube'
        why: 'The installer only passes on this command''s result. Output: {reason|not included}.'
        fix: Find the first error in the stderr output below this line, or in the minikube log.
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
        why: 'The installer only passes on this command''s result. Output: {reason|not included}.'
        fix: 'Find the first error in kubeadm''s stderr, or run the command manually on {node|that host} with `--v=5`.'
      zh:
        title: '命令“{command}”在 {node|主机} 上执行失败'
        why: '安装工具只是报告该命令的结果。命令的输出：{reason|文本中没有}。'
        fix: '在 kubeadm 的 stderr 中查找第一条错误，或在 {node|该主机} 上加 `--v=5` 手动执行该命令。'
      next:
        - node: 'journalctl -u kubelet -n 50 --no-pager'
          en: 'why the kubelet or the control plane does not start'
          zh: 'kubelet 或控制平面为何没有启动'

- id: installer-step-failed
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: cluster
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
  short_why: [2]
  en:
    title: 'the installer failed: {step|a command on a host returned an error}'
    why: A step on a host failed, often `kubeadm init` or `kubeadm join`. The cause is usually in earlier output.
    fix: Find the first error above this line, or rerun the installer with debug output.
  zh:
    title: '安装工具执行失败：{step|主机上的某条命令返回了错误}'
    why: 主机上的某个步骤失败，常见的是 `kubeadm init` 或 `kubeadm join`。原因通常在之前的输出中。
    fix: '在该行上方查找第一条错误，或开启调试输出后重新运行安装工具。'
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: 'why the kubelet or the control plane does not start'
      zh: 'kubelet 或控制平面为何没有启动'
  samples:
    - 'Applied to cluster error: failed to add nodes 10.0.0.14:22, error: exit status 2'

- id: ansible-part-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'couldn''t resolve module/action ''{part}'''
    - 'the role ''{part}'' was not found'
  en:
    title: 'Ansible cannot find {part}'
    why: The collection or role is not installed or not in Ansible's search path, or the name is misspelled.
    fix: Check the name and roles_path, and install the playbook's roles and collections with `ansible-galaxy install -r requirements.yml`.
  zh:
    title: Ansible 找不到 {part}
    why: 对应的 collection 或 role 没有安装或不在 Ansible 的搜索路径中，或者名称拼写有误。
    fix: 核对名称和 roles_path，并用 `ansible-galaxy install -r requirements.yml` 安装 playbook 所需的 role 和 collection。
  samples:
    - 'ERROR! couldn''t resolve module/action ''kubernetes.core.k8s''. This often indicates a misspelling, missing collection, or incorrect module path.'

- id: ansible-unreachable
  source: unconfirmed
  severity: critical
  role: wrapper
  certain: true
  speakers: any
  covers: [access-refused, file-not-permitted]
  patterns: 'fatal: [{host}]: UNREACHABLE! => … "msg": "{reason...}"'
  short_why: []
  en:
    title: 'Ansible reports {host} as unreachable'
    why: 'The error is: {reason}. Besides a failed connection or login, Ansible also reports this when it cannot create its temporary directory on the host.'
    fix: Test `ssh` to that host with the address, user and key from the inventory (ansible_host, ansible_user). For a temporary directory error, check free disk space and the permissions of remote_tmp.
  zh:
    title: 'Ansible 报告 {host} 不可达'
    why: '错误为：{reason}。除连接或登录失败外，无法在该主机上创建临时目录时，Ansible 也会这样报告。'
    fix: 用 inventory 中的地址、用户和密钥（ansible_host、ansible_user）测试能否 `ssh` 到该主机。如果是临时目录错误，检查磁盘剩余空间和 remote_tmp 的权限。
  samples:
    - 'fatal: [10.0.0.11]: UNREACHABLE! => {"changed": false, "msg": "Failed to connect to the host via ssh: Permission denied (publickey).", "unreachable": true}'

- id: kubespray-limit
  source: kubernetes-sigs/kubespray roles/kubernetes/preinstall/tasks/0040-verify-settings.yml
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns: 'Kubespray does not support ''--limit'' without a populated facts cache'
  en:
    title: Kubespray has no cached facts for the hosts excluded by `--limit`
    why: Kubespray needs facts for all hosts, gathered by an earlier run without a limit.
    fix: Run `ansible-playbook playbooks/facts.yml` without `--limit` first, then repeat the command.
  zh:
    title: Kubespray 缺少被 `--limit` 排除的主机的 facts
    why: 它需要所有主机的 facts，这些数据来自之前不带限制的运行。
    fix: 先不带 `--limit` 运行 `ansible-playbook playbooks/facts.yml`，再重新执行原命令。
  samples:
    - 'Kubespray does not support ''--limit'' without a populated facts cache for the excluded hosts.'

- id: kubekey-binary-missing
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns: 'get KubeBinary key {program} by pipeline cache failed'
  en:
    title: 'KubeKey cannot find the {program} binary to install'
    why: The binary was not downloaded or is missing from the offline artifact.
    fix: Upgrade KubeKey. For an offline installation, build the artifact with the same KubeKey version that installs it.
  zh:
    title: 'KubeKey 找不到要安装的 {program} 二进制文件'
    why: 它没有被下载，或离线制品中不包含它。
    fix: 升级 KubeKey。离线安装时，用执行安装的同一版本 KubeKey 制作制品。
  samples:
    - '[SyncCriDockerdBinaries] exec failed after 2 retries: get KubeBinary key cri-dockerd by pipeline cache failed'

- id: kubekey-etcd-unhealthy
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: cluster
  patterns: 'etcd health check failed: Failed to exec command'
  en:
    title: KubeKey's etcd health check failed
    why: Usually data or certificates remain from an earlier attempt, port 2379 or 2380 is blocked, or the hosts' clocks differ.
    fix: Read the etcd log on each host, fix its error, and run the same command again.
  zh:
    title: KubeKey 的 etcd 健康检查未通过
    why: 通常是残留着上次安装的数据或证书、2379 或 2380 端口被拦截，或各主机的时钟不一致。
    fix: 在每台主机上查看 etcd 的日志，修复其中的错误，再重新执行同一条命令。
  next:
    - node: journalctl -u etcd -n 50 --no-pager
      en: why etcd is unhealthy
      zh: etcd 不健康的原因
  samples:
    - 'etcd health check failed: Failed to exec command: sudo -E /bin/bash -c "etcdctl cluster-health"'

- id: rancher-ca-checksum
  source: rancher/rancher package/run.sh
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'Initial connection to Kubernetes cluster failed with error … certificate signed by unknown authority'
    - 'error while connecting to Kubernetes cluster with nullified CA data'
    - 'cacerts checksum ({seen}) does not match given --ca-checksum'
    - 'CATTLE_CA_CHECKSUM is set but there is no CA certificate configured'
  en:
    title: the Rancher agent could not verify the server with the configured CA
    why: Usually the certificate was replaced, a proxy is presenting its own, or Rancher's cacerts setting is empty or lacks the private CA. After "Initial connection … failed", the agent retries with the system CAs, which may succeed. "nullified CA data" reports that retry's error, which is not always about certificates.
    fix: Check that the cacerts setting matches the served certificate, then run the current registration command from Rancher. If the certificate was changed by mistake, restore the old one.
  zh:
    title: Rancher agent 未能用所配置的 CA 验证服务器
    why: 通常是证书已更换、代理出示了自己的证书，或 Rancher 的 cacerts 设置为空或缺少私有 CA。出现“Initial connection … failed”后，agent 会改用系统 CA 重试，并可能成功。“nullified CA data”报告的是这次重试的错误，不一定与证书有关。
    fix: 确认 cacerts 设置与实际提供的证书一致，再执行 Rancher 当前的注册命令。如果证书是误换的，恢复旧证书。
  samples:
    - '[ERROR] Configured cacerts checksum (2711819a) does not match given --ca-checksum (215197b7)'

- id: kubesphere-token-unknown
  source: unconfirmed
  severity: warning
  role: cause
  speakers: any
  programs: [ks-apiserver]
  patterns:
    - 'Unable to authenticate the request due to error: token not found in cache'
    - 'token not found in cache'
  unless: ['access token', 'refresh token']
  en:
    title: KubeSphere rejected the login token
    why: Usually the session has expired. On a member cluster, jwtSecret may differ from the host cluster's, or accessTokenMaxAge may not be 0.
    fix: Log in again. On a member cluster, correct both values in the kubesphere-config ConfigMap and restart ks-apiserver.
  zh:
    title: KubeSphere 拒绝了登录令牌
    why: 通常是会话已过期。在成员集群上，可能是 jwtSecret 与主集群不同，或 accessTokenMaxAge 不为 0。
    fix: 重新登录。在成员集群上，修正 ConfigMap kubesphere-config 中的这两个值，并重启 ks-apiserver。
  next:
    - kubectl get configmap kubesphere-config -n kubesphere-system -o yaml
  samples:
    - 'Unable to authenticate the request due to error: token not found in cache'

- id: openshift-ingress-degraded
  source: openshift/cluster-ingress-operator pkg/operator/controller/status/controller.go
  severity: critical
  role: state
  speakers: cluster
  superseded_by: openshift-operator-degraded
  patterns:
    - 'ingresscontroller "{controller}" is degraded: {reason...}'
    - 'The "{controller}" ingress controller reports {reason...}'
    - 'Authentication requires functional ingress which requires {reason...}'
    - 'secret "v4-0-config-system-router-certs" not found'
  unless: ['CanaryChecks', 'reports Available=True', 'reports Degraded=False']
  short_why: [2]
  en:
    title: 'the OpenShift ingress controller "{controller|default}" is unhealthy'
    why: 'The operator reports: {reason|the router certificates Secret is missing}. Often router pods cannot be scheduled; with host networking, each needs its own node. DNS or the load balancer can also be the cause. Available=True and Degraded=False are not faults.'
    fix: Check the status and events of the router pods, then the IngressController's conditions.
  zh:
    title: 'OpenShift 的 Ingress 控制器“{controller|default}”不健康'
    why: 'Operator 报告：{reason|缺少保存路由器证书的 Secret}。常见原因是路由器 Pod 无法调度；使用主机网络时，每个 Pod 需要单独的节点。也可能是 DNS 或负载均衡器的问题。Available=True 和 Degraded=False 不是故障。'
    fix: 检查路由器 Pod 的状态和事件，再查看 IngressController 的状况。
  next:
    - run: 'kubectl get pods -n openshift-ingress -o wide'
      en: whether the router pods are running
      zh: 路由器是否在运行
  samples:
    - 'Some ingresscontrollers are degraded: ingresscontroller "default" is degraded: DegradedConditions: One or more other status conditions indicate a degraded state: PodsScheduled=False'

- id: openshift-image-stream
  source: unconfirmed
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'imagestreamtags.image.openshift.io "{tag}" not found'
    - 'Output image could not be resolved'
    - 'unable to locate any images in image streams, local docker images with name "{tag}"'
    - 'Failed to push the image to the registry'
  en:
    title: 'OpenShift cannot resolve or push {tag|the build''s image}'
    why: Usually the name is wrong, the image stream or tag does not exist yet, or the internal registry is disabled or unavailable. A push can also fail on registry credentials.
    fix: Check the name, create the image stream, and build or import the tag. For a failed push, check the registry and the build's push secret.
  zh:
    title: 'OpenShift 无法解析或推送 {tag|构建的镜像}'
    why: 通常是名称有误、镜像流或标签尚不存在，或内部镜像仓库已禁用或不可用。推送也可能因镜像仓库凭据而失败。
    fix: 核对名称，创建镜像流，并构建或导入该标签。如果推送失败，检查镜像仓库和构建的推送 Secret。
  next:
    - run: 'kubectl get imagestreams{all}'
      en: which tags exist
      zh: 现有的标签
  samples:
    - 'Error from server (NotFound): imagestreamtags.image.openshift.io "web:latest" not found'

- id: openshift-update-blocked
  source: openshift/cluster-version-operator pkg/cvo/sync_worker.go; openshift/cluster-version-operator pkg/cvo/status.go
  severity: warning
  role: wrapper
  speakers: cluster
  superseded_by: openshift-operator-degraded
  patterns:
    - 'Unable to apply {version}: {reason...}'
    - 'Cluster operator {operator} should not be upgraded between minor versions: {reason...}'
    - 'Multiple errors are preventing progress'
    - 'Precondition "{check}" failed because of "{why}": {reason...}'
    - 'Some cluster operators are still updating: {reason...}'
  en:
    title: an OpenShift update is blocked or waiting
    why: 'The reason is: {reason|several operators have errors}. "should not be upgraded between minor versions" does not block patch updates.'
    fix: 'Check the operator or precondition that the message names. An update in progress resumes automatically.'
  zh:
    title: OpenShift 更新受阻或正在等待
    why: '原因为：{reason|多个 Operator 有错误}。“should not be upgraded between minor versions”不会阻止补丁版本更新。'
    fix: '检查消息中提到的 Operator 或前置条件。进行中的更新会自动继续。'
  next:
    - run: 'kubectl get clusteroperators'
      en: which operators are unhealthy
      zh: 哪些 Operator 状态异常
  samples:
    - 'Cluster operator storage should not be upgraded between minor versions: VSphereOlderVersionDetected'

# Versions and ports.

- id: etcd-version-mix
  source: etcd-io/etcd server/etcdserver/api/rafthttp/stream.go
  severity: critical
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  patterns:
    - 'request sent was ignored by remote peer due to server version incompatibility'
    - 'cluster version of remote member is not compatible; too low'
    - 'cluster version of remote member is not compatible; too high'
    - 'invalid downgrade; server version is lower than determined cluster version'
  en:
    title: the etcd members run incompatible versions
    why: Members can differ by at most one minor version, and an upgraded cluster rejects older members.
    fix: Run the same version on all members, upgrading one minor version at a time. To roll back, use `etcdctl downgrade` (3.6 and later).
  zh:
    title: etcd 成员运行的版本不兼容
    why: 成员之间最多只能相差一个次要版本，已升级的集群会拒绝旧版本的成员。
    fix: 在所有成员上运行相同版本，每次只升一个次要版本。如需回退，使用 `etcdctl downgrade`（3.6 起）。
  next:
    - run: 'kubectl get pods -n kube-system -l component=etcd -o custom-columns=''NAME:.metadata.name,IMAGE:.spec.containers[0].image'''
      en: the version of each member
      zh: 各成员的版本
  samples:
    - 'cluster version of remote member is not compatible; too low'

- id: component-port-taken
  source: unconfirmed
  severity: critical
  role: cause
  speakers: cluster
  tags: [port-in-use]
  patterns:
    - 'listen tcp :10257: bind: address already in use'
    - 'listen tcp :10259: bind: address already in use'
    - 'listen tcp 127.0.0.1:10257: bind: address already in use'
    - 'listen tcp 127.0.0.1:10259: bind: address already in use'
    - 'listen tcp {address}:2379: bind: address already in use'
    - 'listen tcp {address}:2380: bind: address already in use'
    - 'listen tcp {address}:6443: bind: address already in use'
  brief: [Port is in use, 端口被占用]
  en:
    title: this control-plane component's port is already in use
    why: Often the previous process is still running, or a second control plane (k3s, minikube) is on the same host.
    fix: After a restart, wait a minute. Then find the process with `ss -ltnp` and stop it if it should not be running.
  zh:
    title: 该控制平面组件的端口已被占用
    why: 常见原因是旧进程仍在运行，或同一主机上还有另一个控制平面（k3s、minikube）。
    fix: 重启后先等一分钟，再用 `ss -ltnp` 找出进程；如果它不该运行，将其停止。
  next:
    - node: 'ss -ltnp'
      en: which process is listening on the port
      zh: 哪个进程占用了端口
  samples:
    - 'listen tcp 127.0.0.1:2379: bind: address already in use'

- id: node-no-addresses
  source: kubernetes/kubernetes pkg/util/node/node.go
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'no preferred addresses found; known addresses: [{addresses...}]'
    - 'no preferred addresses found; known addresses: []'
  en:
    title: the API server has no usable address for the pod's node, so logs and exec fail
    why: Usually the node registered without an IP because no cloud-controller-manager has initialized it. If the message lists addresses, none has a type in --kubelet-preferred-address-types.
    fix: Start the cloud-controller-manager, or set the kubelet's --node-ip. If addresses are listed, add their type to that API server flag.
  zh:
    title: API Server 没有 Pod 所在节点的可用地址，logs 和 exec 因此失败
    why: 通常是没有 cloud-controller-manager 初始化该节点，节点注册时没有 IP。如果消息列出了地址，则它们的类型都不在 --kubelet-preferred-address-types 中。
    fix: 启动 cloud-controller-manager，或为 kubelet 设置 --node-ip。如果列出了地址，把其类型加入 API Server 的该参数。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the nodes have an INTERNAL-IP
      zh: 节点是否有 INTERNAL-IP
  samples:
    - 'Error from server: no preferred addresses found; known addresses: []'

- id: sysctl-read-only
  source: kubernetes/kubernetes pkg/proxy/util/utils.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'can''t set sysctl {setting} to {value}: {reason...}'
    - 'open /proc/sys/net/ipv4/conf/all/route_localnet: read-only file system'
  en:
    title: '{setting|a sysctl} cannot be set'
    why: Usually /proc/sys is read-only because the container is not privileged or the node is itself a container. "no such file or directory" means that the kernel lacks the setting or its module is not loaded.
    fix: Set the value on the host beforehand, or run kube-proxy or the network plugin as privileged, which gives it full access to the host.
  zh:
    title: '无法设置 {setting|某个 sysctl}'
    why: 通常是容器不是特权模式或节点本身就是容器，导致 /proc/sys 只读。“no such file or directory”表示内核没有该设置，或其模块没有加载。
    fix: 预先在宿主机上设置该参数；或以特权模式运行 kube-proxy 或网络插件，这会使其拥有宿主机的全部权限。
  samples:
    - 'can''t set sysctl net/ipv4/conf/all/route_localnet to 1: open /proc/sys/net/ipv4/conf/all/route_localnet: read-only file system'
