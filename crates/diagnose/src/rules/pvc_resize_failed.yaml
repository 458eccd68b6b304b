short_why:
  why_volume_keeps: [2]
brief:
  title_disk: [File system not resized, 文件系统尚未扩容]
  title_volume: [Cannot be expanded, 无法扩容]
en:
  summary: A volume cannot be expanded.
  title_disk_expanded: The disk for {name} was expanded, but its file system has not been resized yet
  why_node_resizes: The node resizes the file system while a pod has the volume mounted. Some drivers only do so on the next mount.
  fix_start_pod: Start a pod that uses the claim, or restart the one that does.
  shows_used_pod: 'Used By: the pod to restart'
  note_waiting_pod: waiting for a pod
  pod: pod
  pvc: PVC
  title_volume_cannot: The volume for {kind} {name} cannot be expanded
  why_volume_keeps: 'The volume keeps its current size and may fill up. The event reports: `{said}`.'
  fix_fix_error: Fix the error in the message. Since 1.32, you can also lower the request, as long as it stays above the volume's current size.
  shows_resize_conditions: the resize conditions and events
  shows_allowvolumeexpansion_claim: ALLOWVOLUMEEXPANSION for the claim's class
zh:
  summary: 卷扩容失败。
  title_disk_expanded: '{name} 的磁盘已扩大，文件系统尚未扩大'
  why_node_resizes: 节点在 Pod 挂载该卷时扩大文件系统。有些驱动要到下次挂载时才会扩大。
  fix_start_pod: 启动一个使用该 PVC 的 Pod，或重启正在使用它的 Pod。
  shows_used_pod: Used By：需要重启的 Pod
  note_waiting_pod: 它在等待 Pod
  pod: Pod
  pvc: PVC
  title_volume_cannot: '{kind} {name} 的卷扩容失败'
  why_volume_keeps: 卷仍是原来的大小，可能会写满。事件原文：`{said}`。
  fix_fix_error: 修复消息中的错误。自 1.32 起也可以重新申请较小的容量，但必须大于卷的现有容量。
  shows_resize_conditions: 扩容的状况与事件
  shows_allowvolumeexpansion_claim: 其存储类的 ALLOWVOLUMEEXPANSION
