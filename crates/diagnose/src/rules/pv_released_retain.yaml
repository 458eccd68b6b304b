brief:
  title_released: [Volume is being deleted, 卷正在被删除]
  title_volumes: [Volume has no claim, 卷没有对应的 PVC]
en:
  summary: Volumes remain after their claims were deleted.
  title_released_volumes: '{n} released ‹volume is being deleted along with its|volumes are being deleted along with their› data: {which}'
  why_reclaim_policy: The reclaim policy is not Retain, so the storage driver deletes the volumes, retrying until it succeeds. If a volume stays Released for long, its deletion is failing.
  fix_you_still: 'If you still need the data, patch each volume now: `{retain}`. Otherwise, check the VolumeFailedDelete event to see what is blocking deletion.'
  why_volume_not: why the volume has not been deleted, and its former claim
  note_claim_gone_due: the claim is gone, and the volume is due for deletion
  title_volumes_retained: '{n} ‹volume is|volumes are› retained without a claim: {which}'
  why_retain_reclaim: The Retain reclaim policy keeps a volume and its data after the claim is deleted. This is by design, but no new claim can bind to a Released volume.
  fix_reuse_data: To reuse the data, remove `spec.claimRef` from the volume and create a claim that names it in `volumeName`. Its disk takes up space for as long as you keep it.
  volume_former_claim: the volume's former claim and where its data is stored
  note_claim_gone_retained: the claim is gone, and the volume is retained
zh:
  summary: PVC 已删除，但卷仍然存在。
  title_released_volumes: 有 {n} 个没有 PVC 的卷正在连同数据一起删除：{which}
  why_reclaim_policy: 它们的回收策略不是 Retain，因此存储驱动会删除它们，失败则不断重试。长时间停留在 Released 的卷，说明删除一直失败。
  fix_you_still: 如果还需要数据，请立即逐个保留：`{retain}`。否则查看 VolumeFailedDelete 事件，其中有删除失败的原因。
  why_volume_not: 为何尚未删除，以及它原属哪个 PVC
  note_claim_gone_due: PVC 已不在，卷将被删除
  title_volumes_retained: 有 {n} 个卷没有 PVC 但被保留：{which}
  why_retain_reclaim: 回收策略 Retain 会在 PVC 删除后保留卷及其数据。这符合预期，但新的 PVC 无法绑定 Released 的卷。
  fix_reuse_data: 要重新使用数据，先去掉该卷的 `spec.claimRef`，再创建以 `volumeName` 指定它的 PVC。保留期间，其磁盘会一直占用空间。
  volume_former_claim: 它原属哪个 PVC，数据存放在哪里
  note_claim_gone_retained: PVC 已不在，卷被保留
