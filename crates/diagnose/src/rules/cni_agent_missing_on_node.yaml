en:
  summary: A node has no network agent.
  why: The node is Ready, possibly because an earlier agent left its configuration behind, but it has no {name} agent. New pods on it get no IP address or no routes, and NetworkPolicies are not updated.
zh:
  summary: 节点上没有网络代理。
  why: 节点为 Ready（可能是之前的代理留下了配置），但其上没有 {name} 的代理。新建的 Pod 得不到地址或路由，NetworkPolicy 也不会更新。
guesses: [why]
