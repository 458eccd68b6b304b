brief:
  pvc_lost_volume: [Volume is gone, 卷已不存在]
  volume_failed: [Cannot be reclaimed, 无法回收]
en:
  summary: A claim has lost its volume.
  pvc_lost_volume: 'PVC {name} is Lost: its volume {volume} no longer exists'
  why_persistentvolume_deleted: The PersistentVolume was deleted while the claim was bound to it, so pods that use the claim cannot start. The data may still exist on the storage backend.
  why_disk_still: If the disk still exists, recreate its PersistentVolume with the same name and no `claimRef`, and the claim will rebind. Otherwise, restore a backup to a new claim.
  volume_failed_could: 'Volume {name} is Failed: it could not be reclaimed'
  why_volume_claim: The volume's claim is gone, but the backing disk could not be deleted and still takes up space.
  fix: Fix the error in the volume's status message.
  shows: the status message and events
zh:
  summary: PVC 绑定的卷已不存在。
  pvc_lost_volume: PVC {name} 处于 Lost 状态：它的卷 {volume} 已不存在
  why_persistentvolume_deleted: PersistentVolume 在 PVC 仍绑定时被删除，因此使用该 PVC 的 Pod 无法启动。数据可能还在存储端。
  why_disk_still: 如果磁盘还在，为它创建同名的 PersistentVolume，不要写 `claimRef`：PVC 会重新绑定。否则把备份恢复到新的 PVC。
  volume_failed_could: 卷 {name} 处于 Failed 状态：回收失败
  why_volume_claim: 它的 PVC 已删除，但后端磁盘清理失败，仍占用空间。
  fix: 修复该卷状态消息中的错误。
  shows: 它的消息与事件
