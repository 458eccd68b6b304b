en:
  pod_uses_volume: the pod that uses the volume is on that node
zh:
  pod_uses_volume: 占用该卷的 Pod 在该节点上
