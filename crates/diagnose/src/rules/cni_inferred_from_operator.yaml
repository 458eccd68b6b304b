short_why:
  why: [1, 2]
brief:
  title: []
en:
  summary: The pod network is inferred from its operator.
  title: The pod network is {name}, inferred from its operator
  why: The list shows the operator but no agents. They probably run in a namespace that was not pasted, so their health is unknown.
  fix: No action is needed. Paste the pods from all namespaces to check the agents.
  shows: one agent per node
  note: the operator
zh:
  summary: 由 operator 推断出 Pod 网络插件。
  title: Pod 网络插件是 {name}，由它的 operator 推断得出
  why: 列表中只有 Operator，没有代理。代理很可能位于未粘贴的命名空间，因此无法判断其状态。
  fix: 无需修复。粘贴所有命名空间的 Pod 列表即可看到这些代理。
  shows: 各节点上的代理 Pod
  note: operator
guesses: [why]
