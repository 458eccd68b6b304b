short_why:
  why: [2]
brief:
  title: [No CSI driver on the node, 节点上没有 CSI 驱动]
en:
  summary: A volume's CSI driver is not registered on the pod's node.
  title: '{name} cannot mount its volume: CSI driver {driver} is not registered on its node'
  why: The driver's node plugin, a DaemonSet, registers with the kubelet on each node. On this node the driver's plugin is not running, has just restarted, or cannot register. A common cause is a node taint that it does not tolerate.
  fix: Get the {driver} node plugin running on that node.
  shows_drivers_registered: the drivers registered on the node
  shows_driver_pod: whether the driver's pod is running on that node
  shows_event_recurring: whether the event is recurring
  note: the kubelet's message
zh:
  summary: Pod 所在节点没有注册卷的 CSI 驱动。
  title: '{name} 无法挂载卷：其节点上没有注册 CSI 驱动 {driver}'
  why: 驱动的节点插件（DaemonSet）要向每个节点的 kubelet 注册。该节点上的驱动插件没有运行、刚刚重启，或注册失败。常见原因是插件不容忍该节点的污点。
  fix: 让 {driver} 的节点插件在该节点上运行。
  shows_drivers_registered: 该节点有哪些驱动
  shows_driver_pod: 驱动的 Pod 是否在该节点运行
  shows_event_recurring: 事件是否重复出现
  note: kubelet 报告的原因
guesses: [why]
