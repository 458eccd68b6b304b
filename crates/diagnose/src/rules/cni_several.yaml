short_why:
  why: [1, 2]
brief:
  title: [Two pod networks, 装了两套 Pod 网络]
en:
  summary: Two network plugins are installed.
  title: 'Two pod networks are installed: {one} and {other}'
  why: 'This may be intentional: Cilium can be chained to another plugin, and Calico or kube-router can run in policy-only mode. If both assign pod IPs, they conflict. The runtime uses the alphabetically first file in /etc/cni/net.d, so nodes can end up on different networks, and both plugins write routes and iptables rules. Pods then cannot reach each other, or get no IP address.'
  fix: 'Check first whether the plugins are meant to run together: look for `cni-chaining-mode` in the ConfigMap cilium-config, or for `--run-router=false` or `--enable-cni=false` on kube-router. If so, keep both; removing either breaks NetworkPolicies or the network. Otherwise remove one: delete its manifests, delete its file in /etc/cni/net.d and its interfaces on every node (a reboot clears the interfaces), then recreate the pods.'
  shows_first_file: the first file is the one in use; if it lists both plugins, they are chained
  shows_pod_ips: the pod IPs
  note: the {name} agent
zh:
  summary: 安装了两个网络插件。
  title: 安装了两个 Pod 网络：{one} 和 {other}
  why: 这可能是有意为之：Cilium 可以链接在另一个插件之后，Calico 或 kube-router 可以只负责网络策略。如果两者都给 Pod 分配地址，就会冲突。容器运行时使用 /etc/cni/net.d 中按名称排序的第一个文件，各节点可能分属不同网络，而且两者都会写入路由和 iptables 规则。结果是 Pod 之间不通，或得不到地址。
  fix: 先确认两者是否本应配合使用：查看 ConfigMap cilium-config 中是否有 `cni-chaining-mode`，或 kube-router 是否带有 `--run-router=false` 或 `--enable-cni=false`。如果是，就都保留：移除任何一个都会破坏 NetworkPolicy 或网络。否则移除其中一个：删除它的清单，再在每个节点上删除它在 /etc/cni/net.d 中的文件和网络接口（重启节点即可清除接口），然后重建 Pod。
  shows_first_file: 第一个文件正在使用；如果其中有两个插件，说明它们是链接在一起的
  shows_pod_ips: 各 Pod 的地址
  note: '{name} 的代理'
guesses: [why]
