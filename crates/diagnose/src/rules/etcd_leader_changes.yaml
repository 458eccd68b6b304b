short_why:
  why: [3]
brief:
  title: [Leader keeps changing, 领导者频繁变更]
en:
  summary: The etcd leader keeps changing.
  title: 'The etcd leader keeps changing ({who}: {lines} log ‹line|lines› in {span} ‹minute|minutes›)'
  why: Members elect a new leader when heartbeats stop, by default for one second. Writes are blocked during an election, so the API stalls and leases can expire. The usual causes are a slow disk on the leader, packet loss between members, or a flapping member.
  fix: Check the members' disks first ("slow fdatasync"), then packet loss and latency between them on port 2380.
  shows: what happens right before each change
  leases_cannot_renewed: leases cannot be renewed during an etcd leader election
zh:
  summary: etcd 反复更换领导者。
  title: etcd 反复更换领导者（{who}：{span} 分钟内 {lines} 行）
  why: 成员收不到心跳（默认一秒）就会重新选主。选主期间无法写入：API 停顿，租约可能过期。原因通常是领导者磁盘慢、成员间网络丢包，或某个成员时好时坏。
  fix: 先检查各成员的磁盘（“slow fdatasync”），再检查它们之间 2380 端口的丢包与延迟。
  shows: 每次更换之前发生了什么
  leases_cannot_renewed: etcd 选主期间无法续约
guesses: [why]
