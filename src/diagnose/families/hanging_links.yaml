en:
  pods_got_stuck: the pods got stuck within the same minute, and {node} is the only node that is not Ready
  pod_holds_volume: the pod holds the volume until it is removed
zh:
  pods_got_stuck: 它们从同一分钟起停滞，而未就绪的节点只有 {node}
  pod_holds_volume: Pod 被删除之前会一直占用该卷
