short_why:
  why: [2]
brief:
  title: [Cannot mount a volume, 无法挂载卷]
en:
  summary: A volume cannot be attached or mounted.
  title_cannot_start: '{name} cannot start: a volume is not mounted'
  title_cannot_start_disk: '{name} cannot start: volume {disk} is not mounted'
  why: Containers cannot start until all volumes are mounted. The event identifies the volume, and an earlier event may give the reason.
  fix: Check the pod's other events, then the storage driver's logs on that node.
  shows: all volume events
  note: the volume event
zh:
  summary: 卷无法挂接或挂载。
  title_cannot_start: '{name} 无法启动：有卷未能挂载'
  title_cannot_start_disk: '{name} 无法启动：卷 {disk} 未能挂载'
  why: 所有卷都挂载之后才会启动容器。事件写明了是哪个卷；更早的事件可能写明原因。
  fix: 查看该 Pod 的其他事件，再看该节点上存储驱动的日志。
  shows: 与卷有关的所有事件
  note: 该卷的事件
