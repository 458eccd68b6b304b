short_why:
  why: [3]
brief:
  title: [Duplicate advertise address, 通告地址重复]
en:
  summary: Two API servers advertise the same address.
  title: '{one} and {two} both advertise {address}'
  why: Each API server registers its address as an endpoint of the Service default/kubernetes. When two share an address, pods reach only one API server, and none while its node is down. The usual cause is a manifest copied between nodes.
  fix: Set --advertise-address in each manifest to that node's own address.
  shows_addresses_pods: the addresses that pods use
  shows_address_each: the address of each node
  note_one_api: one API server
  note_other_api: the other API server
zh:
  summary: 两个 API Server 通告同一地址。
  title: '{one} 和 {two} 都通告 {address}'
  why: 每个 API Server 都把该地址登记为 Service default/kubernetes 的端点。地址相同时，Pod 只能访问其中一个 API Server；它所在的节点宕机后，一个也访问不到。通常是把清单从一个节点复制到了另一个节点。
  fix: 在每个清单中，把 --advertise-address 设为该节点自己的地址。
  shows_addresses_pods: Pod 实际使用的地址
  shows_address_each: 各节点的地址
  note_one_api: 其中一个
  note_other_api: 另一个
guesses: [why]
