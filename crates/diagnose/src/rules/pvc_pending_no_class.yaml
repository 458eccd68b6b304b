short_why:
  why_claim_no_manually: [2]
  why_claim_no_provisioned: [2]
brief:
  title: [No StorageClass, 没有 StorageClass]
en:
  summary: A claim has no StorageClass and no matching volume.
  note_no_matching: no matching volume, and no class to provision one
  note_claim_pending: the claim is Pending
  note_claim_pending_shows: the claim is Pending and shows no class
  note_no_volume: no volume in the list is Available
  why_claim_no_manually: 'The claim has no StorageClass, so it needs a manually created volume, and none matches. The default class {class} does not apply because the claim sets `storageClassName: ""`.'
  why_claim_no_provisioned: The claim has no StorageClass, so no volume is provisioned. The claim needs an Available PersistentVolume with the right size and access mode, and there is none.
  title: PVC {name} has no StorageClass, and no matching volume is available
  fix: Recreate the claim with an existing StorageClass, or create a matching PersistentVolume.
  shows_available_volumes: available volumes, and which class is the default
  shows_claim_size: the claim's size, access modes and `storageClassName`
  why_only_such_already: The only such volume, {volume}, is already bound to the claim {holder}.
  why_only_such_still: The only such volume, {volume}, is still reserved for the deleted claim {holder}.
  note_no_class: the cluster has no default StorageClass
zh:
  summary: 未指定存储类的 PVC 找不到可用的卷。
  note_no_matching: 没有可用的卷，也没有能创建卷的存储类
  note_claim_pending: PVC 处于等待状态
  note_claim_pending_shows: 它在等待，且未显示存储类
  note_no_volume: 列表中没有 Available 的卷
  why_claim_no_manually: '它没有存储类，只能使用手工创建的卷，而没有合适的。默认存储类 {class} 不适用：该 PVC 写了 `storageClassName: ""`。'
  why_claim_no_provisioned: 它没有存储类，因此不会自动创建卷。该 PVC 需要容量和访问模式都合适的 Available 状态的 PersistentVolume，而现在没有。
  title: PVC {name} 没有 StorageClass，也没有可用的卷
  fix: 用现有的存储类重建该 PVC，或创建一个符合要求的 PersistentVolume。
  shows_available_volumes: 空闲的卷，以及哪个存储类是默认
  shows_claim_size: 它的大小、访问模式与 `storageClassName`
  why_only_such_already: 唯一这样的卷 {volume} 已绑定到 PVC {holder}。
  why_only_such_still: 唯一这样的卷 {volume} 仍为已删除的 PVC {holder} 保留。
  note_no_class: 集群中没有默认的 StorageClass
