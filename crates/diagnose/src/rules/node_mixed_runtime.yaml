brief:
  title: [Different runtimes, 容器运行时不一致]
en:
  summary: Nodes run different container runtimes.
  title: 'Nodes run different container runtimes: {a} on {n}, {b} on {m}'
  why: A migration is in progress or was never finished. Each runtime stores images, logs and registry settings in a different place, so what works on one node can fail on another.
  fix: Finish the migration one node at a time, starting with {which}.
  shows: each node's runtime
  note_one_runtime: one runtime
  note_different_runtime: a different runtime
zh:
  summary: 节点使用不同的容器运行时。
  title: 节点的容器运行时不一致：{n} 个为 {a}，{m} 个为 {b}
  why: 运行时迁移正在进行，或没有完成。各运行时存放镜像、日志和镜像仓库配置的位置不同，在一个节点上正常的操作在另一个节点上可能失败。
  fix: 逐个节点完成迁移，从 {which} 开始。
  shows: 各节点的运行时
  note_one_runtime: 一种运行时
  note_different_runtime: 另一种
