brief:
  title_etcd_no: [etcd has no leader, etcd 没有领导者]
  title_api_server: [Requests to etcd time out, 访问 etcd 超时]
en:
  summary: API requests time out waiting for etcd.
  note: kubectl reports the etcd error
  title_etcd_no: 'etcd has no leader: the API cannot read or write'
  title_api_server: API server requests to etcd are timing out
  why_api_server: An API server is responding, but too few etcd members can reach each other, or a leader election is in progress. If this lasts more than a few seconds, quorum has been lost.
  why_etcd_not: 'etcd is not completing the API server''s requests: too few members are up, a leader election is in progress, or the disk is too slow.'
  fix: Check that all etcd members are up, then check their disk latency. The API server itself is not at fault.
  shows_etcd_checks: whether the etcd checks pass
  shows_members_nodes: the members and their nodes; if the API is down, run `crictl ps -a --name etcd` on each node
  lease_renewals_go: lease renewals go through etcd, which is timing out
zh:
  summary: etcd 应答超时，导致 API 请求失败。
  note: kubectl 显示了 etcd 的错误
  title_etcd_no: etcd 没有领导者：API 无法读写
  title_api_server: etcd 未能及时应答 API Server
  why_api_server: API Server 有应答，但能互通的 etcd 成员不足多数，或正在选主。若持续超过几秒，就是失去了法定人数。
  why_etcd_not: API Server 把请求转给 etcd，但 etcd 没有完成：存活成员太少、正在选主，或磁盘太慢。
  fix: 先确认所有 etcd 成员都在运行，再检查其磁盘延迟。问题不在 API Server 本身。
  shows_etcd_checks: etcd 的检查是否通过？
  shows_members_nodes: 各成员及其节点；若 API 不应答，在每个节点执行 `crictl ps -a --name etcd`
  lease_renewals_go: 续约要写入 etcd，而 etcd 未能及时应答
guesses: [why_api_server, why_etcd_not]
