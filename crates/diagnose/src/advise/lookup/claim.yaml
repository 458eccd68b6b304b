short_why:
  why: [2]
brief:
  wants_volume: [Claim needs one volume, PVC 指定了卷]
  no_class: [No StorageClass, 没有 StorageClass]
  reason: [Volume is Released, 卷处于 Released 状态]
en:
  why: 'No volume is Available. {name} is Released: it still refers to a deleted claim, so no new claim can bind to it, even one with the same name.'
  fix: 'Remove `spec.claimRef` from volume {name} if the new claim may use its old data. Otherwise, create another volume.'
  reason: 'volume {name} is Released'
  note: 'not available for a new claim'
  why_named: 'Claim {name} sets `volumeName`, so it can bind only to {volume}, and no volume is provisioned for it.'
  fix_named: 'Check that volume {volume} exists, is Available, and has the claim''s class, access modes and size. To get a new volume, recreate the claim without `volumeName`.'
  wants_volume: 'claim {name} needs the volume {volume}'
  shows_volume: whether the volume exists and fits the claim
  note_named: the volume that the claim needs
  why_no_class: 'Without a StorageClass, no volume is provisioned, so the claim can bind only to a volume that was created manually.'
  fix_no_class: 'Install a storage provisioner and make its StorageClass the default, or create a PersistentVolume that matches the claim.'
  no_class: the cluster has no StorageClass
  note_no_class: the list of StorageClasses is empty
zh:
  why: '没有处于 Available 状态的卷。{name} 处于 Released 状态：它仍指向已删除的 PVC，因此新的 PVC 即使同名也无法绑定。'
  fix: '如果新的 PVC 可以使用卷 {name} 中的旧数据，请删除该卷的 `spec.claimRef`。否则请另建一个卷。'
  reason: '卷 {name} 处于 Released 状态'
  note: '不能供新的 PVC 使用'
  why_named: 'PVC {name} 设置了 `volumeName`，因此只能绑定 {volume}，也不会为它制备新卷。'
  fix_named: '确认卷 {volume} 存在且处于 Available，其存储类、访问模式和容量与 PVC 相符。如果需要新卷，去掉 `volumeName` 后重建该 PVC。'
  wants_volume: 'PVC {name} 需要卷 {volume}'
  shows_volume: 该卷是否存在并符合 PVC 的要求
  note_named: PVC 需要的卷
  why_no_class: '没有 StorageClass 就不会制备卷，因此该 PVC 只能绑定手动创建的卷。'
  fix_no_class: '安装存储制备器并把它的 StorageClass 设为默认，或创建与该 PVC 匹配的 PersistentVolume。'
  no_class: 集群中没有 StorageClass
  note_no_class: StorageClass 列表为空
