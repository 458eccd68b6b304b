en:
  summary: The etcd members' clocks are out of sync.
  title: The etcd members' clocks are more than a second apart ({who})
  why: 'etcd itself does not depend on wall-clock time, but certificates and tokens do: new certificates are "not yet valid", tokens expire early, and events and logs appear out of order.'
  fix: Run chrony or systemd-timesyncd on every node, with the same time servers.
  shows: 'on each control-plane node: the clock''s sync status and offset'
zh:
  summary: etcd 成员之间的时钟不一致。
  title: etcd 成员的时钟相差超过 1 秒（{who}）
  why: etcd 本身不依赖时钟，但证书和令牌依赖：新证书会“尚未生效”，令牌提前过期，事件与日志也无法按序对照。
  fix: 在每个节点上运行 chrony 或 systemd-timesyncd，并使用相同的时间服务器。
  shows: 在每个控制平面节点上执行：时钟是否同步，偏差多少？
