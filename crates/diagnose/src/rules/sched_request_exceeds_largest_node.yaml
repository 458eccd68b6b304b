short_why:
  why: [2]
brief:
  title: ['Requests too much {resource}', '请求的 {resource} 过多']
en:
  summary: A pod requests more than any node can allocate.
  title: it requests {want} {resource}, but the largest node has {have}
  why: The pod requests {want} {resource}, so it would not fit even on an empty node. The largest node, {name}, has {have} allocatable.
  fix: Lower the request to what the application needs, or add a node with more than {want} {resource}.
  shows: the allocatable resources of each node
zh:
  summary: Pod 请求的资源超过任何一个节点。
  title: 它请求 {want} {resource}，最大的节点只能提供 {have}
  why: 该 Pod 请求 {want} {resource}，即使节点是空的也放不下。最大的节点 {name} 可分配 {have}。
  fix: 把请求降到程序实际需要的量，或加入一个大于 {want} {resource} 的节点。
  shows: 每个节点能提供多少
