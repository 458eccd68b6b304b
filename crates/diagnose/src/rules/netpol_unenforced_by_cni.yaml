short_why:
  why: [3]
brief:
  title: [Policies have no effect, 策略不生效]
en:
  summary: NetworkPolicies exist, but the pod network does not enforce them.
  title: 'NetworkPolicies have no effect: flannel does not enforce them ({n} found)'
  why: NetworkPolicies are enforced by the network plugin, not the API server. Flannel does not enforce them, and no other listed pod does. All pods can reach each other despite {which}.
  fix: Add `kube-network-policies` (`netpol.enabled=true` in flannel's chart), or switch to a plugin such as Calico or Cilium. Test the policies, as they have never been enforced.
  shows: the policies that are not enforced
  note_pod_network: the pod network is flannel
  note_policy: a policy
zh:
  summary: 存在 NetworkPolicy，但网络插件不执行它们。
  title: '{n} 个 NetworkPolicy 没有生效：flannel 不执行网络策略'
  why: NetworkPolicy 由网络插件而不是 API Server 执行。flannel 本身不执行，列表中也没有其他执行策略的 Pod。尽管有 {which}，所有 Pod 仍可互相访问。
  fix: 增加 `kube-network-policies`（flannel chart 的 `netpol.enabled=true`），或改用 Calico、Cilium 等网络。然后测试这些策略：它们从未生效过。
  shows: 没有生效的策略
  note_pod_network: Pod 网络是 flannel
  note_policy: 一个策略
