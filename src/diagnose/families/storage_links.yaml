en:
  pods_belong_provisions: these pods belong to {driver}, which provisions the volume
  plugin_node: this is the {driver} plugin on that node
  pod_uses_unbound: the pod uses this unbound PVC
zh:
  pods_belong_provisions: 这些 Pod 属于制备该卷的 {driver}
  plugin_node: 这是 {driver} 在该节点上的插件
  pod_uses_unbound: 该 Pod 使用的正是这个尚未绑定卷的 PVC
