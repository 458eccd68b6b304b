brief:
  title: [Restarted together, 同时重启]
en:
  summary: Several workloads restarted at the same time, and are still not ready.
  title: '{n} workloads restarted together and are not ready'
  why: Their containers restarted within seconds of each other, {time} ago. That points to a shared cause, such as a database, DNS or a node.
  fix: Read the log before the restart, and find the dependency that these workloads share.
  because: It restarted together with the others.
  shows_log: the last error before the restart
  shows_nodes: whether the pods share a node
  note_restart: restarted at the same time
zh:
  summary: 多个工作负载同时重启，且仍未就绪。
  title: '{n} 个工作负载同时重启，且未就绪'
  why: 它们的容器在 {time} 前的几秒内相继重启，说明存在共同的原因，例如数据库、DNS 或节点。
  fix: 查看重启前的日志，找出这些工作负载共同的依赖。
  because: 它与其他工作负载同时重启。
  shows_log: 重启前的最后一个错误
  shows_nodes: 这些 Pod 是否在同一节点上
  note_restart: 在同一时刻重启
guesses: [why]
