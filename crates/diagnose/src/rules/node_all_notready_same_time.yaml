short_why:
  why_became_unknown: [1, 2]
brief:
  title: [Stopped reporting, 已停止上报]
en:
  summary: Most nodes stopped reporting at the same time.
  still_works: Running containers are unaffected, as they do not depend on the API server.
  note_unknown: '{name}: Unknown'
  note_same_time: '{name}: at the same time'
  title: '{n} of {all} nodes stopped reporting at the same time'
  why_became_unknown: '{which} became Unknown within two minutes of {at}. Hosts rarely fail together, so suspect a shared dependency: usually the network path to the API server, the API server itself, or etcd.'
  fix: Check the API server, its load balancer and etcd at that time before touching the nodes. Once those recover, the nodes resume reporting automatically.
  shows_api_server: are the API server and etcd healthy?
  shows_any_nodes: have any nodes resumed reporting?
zh:
  summary: 多数节点同时失联。
  still_works: 运行中的容器会继续运行：它们不依赖 API Server。
  note_unknown: '{name}：Unknown'
  note_same_time: '{name}：同一时间'
  title: '{all} 个节点中有 {n} 个同时失联'
  why_became_unknown: '{which} 在 {at} 前后两分钟内全部变为 Unknown。主机很少同时损坏，应怀疑它们共同的依赖：通常是到 API Server 的网络，或 API Server、etcd 本身。'
  fix: 处理节点之前，先检查当时的 API Server、负载均衡器和 etcd；它们恢复后，节点会自行重新上报。
  shows_api_server: API Server 和 etcd 是否正常？
  shows_any_nodes: 是否已有节点恢复上报？
guesses: [why_became_unknown]
