brief:
  title: [Quorum at risk, 法定人数没有余量]
en:
  summary: etcd will lose quorum if one more member fails.
  title: 'etcd cannot tolerate another failure: {alive} of {members} members up, {needed} needed'
  why_members_etcd: With {members} members, etcd needs {needed} to elect a leader or commit a write. Only {alive} ‹is|are› left, so one more failure will block all changes to the cluster.
  fix: Take a snapshot now. Restore the lost member before doing any maintenance on the others, and do not restart or drain a node that hosts a healthy member.
  shows: the members and their nodes
  why_one_more: If one more etcd member fails, fewer than the required {needed} will remain, blocking all changes to the cluster.
zh:
  summary: 再有一个成员失效，etcd 就会失去法定人数。
  title: etcd 没有余量：{members} 个成员存活 {alive} 个，需要 {needed} 个
  why_members_etcd: '{members} 个成员的 etcd 需要 {needed} 个达成一致，才能选主和写入。现在只剩 {alive} 个：再失去一个，集群就无法做任何更改。'
  fix: 现在就做一次快照。在对其他成员做任何维护之前，先恢复失效的成员；不要重启或排空有健康成员的节点。
  shows: 各成员及其所在节点
  why_one_more: 再失去一个 etcd 成员，存活数就少于所需的 {needed} 个，集群将无法做任何更改。
