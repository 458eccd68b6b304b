short_why:
  why: [2]
brief:
  title: [Duplicate address, 地址重复]
en:
  summary: Two nodes have the same address.
  node_address: the node's address
  title: '{a} and {b} have the same address {value}'
  why: 'Traffic for one node goes to the other: logs and exec reach the wrong machine, and connections to pods fail intermittently. Usually one machine is a clone, or a renamed machine left a stale Node object.'
  fix: Delete the stale Node object if a machine was renamed. If both machines exist, change the address of one and restart its kubelet.
  shows: a matching MACHINE column means a clone; a matching UUID too means one machine registered twice
zh:
  summary: 两个节点的地址相同。
  node_address: 节点的地址
  title: '{a} 与 {b} 的地址相同：{value}'
  why: 发往一个节点的流量会到达另一个：logs 和 exec 会连到错误的机器，到 Pod 的连接时断时续。通常是克隆的虚拟机，或机器改名后残留的 Node 对象。
  fix: 如果机器改过名，删除残留的 Node 对象。如果两台机器都存在，为其中一台更换地址并重启 kubelet。
  shows: MACHINE 相同说明是克隆；UUID 也相同则是同一台机器注册了两次
guesses: [why]
