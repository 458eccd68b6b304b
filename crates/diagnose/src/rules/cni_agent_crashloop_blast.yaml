short_why:
  why: [1, 2]
brief:
  title: [Network agent fails, 网络代理故障]
en:
  summary: A node's network agent is failing, so pods cannot start there.
  note_network_agent: the network agent on {name}
  note_pod_stuck: a pod stuck on that node
  title: The network agent on node {name} is failing, so {n} ‹pod|pods› cannot start there
  why: '{agent} is in {state}. Without it, new pods on {name} get no IP address and stay in ContainerCreating: {which}. Running pods can lose their connections too, if the agent announces their routes.'
  fix: Fix the agent first. The pods then start automatically.
  shows_why_agent: why the agent exits
  shows_network_plugin: the network plugin's error
zh:
  summary: 节点的网络代理失败，其上的 Pod 无法启动。
  note_network_agent: '{name} 的网络代理'
  note_pod_stuck: 在该节点上等待的 Pod
  title: 节点 {name} 的网络代理失败，其上有 {n} 个 Pod 无法启动
  why: '{agent} 处于 {state}。没有它，{name} 上新建的 Pod 得不到地址，一直停在 ContainerCreating：{which}。如果路由由该代理通告，已在运行的 Pod 也可能断网。'
  fix: 先修复网络代理，其余 Pod 随后会自行启动。
  shows_why_agent: 代理退出的原因
  shows_network_plugin: 网络插件的报错
