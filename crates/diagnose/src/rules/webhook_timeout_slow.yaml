short_why:
  why: [2]
brief:
  webhook_timing_out: [Webhook times out, Webhook 超时]
en:
  summary: An admission webhook times out.
  why: The webhook did not respond within `timeoutSeconds`. Either the webhook's pods are overloaded, or traffic from the control plane to the pod network is being dropped (by a firewall on the webhook's port, a broken overlay or a NetworkPolicy).
  fix: 'Call the webhook from a control-plane node. A slow response suggests overload. No response suggests a network problem: allow traffic from the control plane to the webhook''s pod port.'
  webhook_timing_out: Webhook {name} is timing out
zh:
  summary: 准入 Webhook 应答超时。
  why: Webhook 没有在 `timeoutSeconds` 内应答。要么 Webhook 的 Pod 过载，要么控制平面节点到 Pod 网络的报文被丢弃（防火墙拦截 Webhook 端口、覆盖网络故障、NetworkPolicy）。
  fix: 在控制平面节点上调用它。应答缓慢多半是过载；完全没有应答多半是网络不通：放通控制平面节点到 Webhook Pod 的端口。
  webhook_timing_out: Webhook {name} 应答超时
guesses: [why]
