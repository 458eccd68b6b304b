brief:
  title_pvc_cannot: [Volume does not match, 卷不匹配]
  title_pvc_might: [Volume might not match, 卷可能不匹配]
en:
  summary: A PVC does not match the volume created for it.
  claim_not_match: the claim does not match its volume
  all_next: '{all}; {next}'
  title_pvc_cannot: 'PVC {name} cannot bind to volume {volume}: {detail}'
  title_pvc_might: 'PVC {name} might not bind to volume {volume}: {detail}'
  why_claim_requests: The claim requests this volume by name and cannot bind to any other, so it stays Pending.
  why_claim_never: A claim never binds to a volume that does not match. If its StorageClass has a provisioner, it gets a new, empty volume; otherwise it stays Pending until a matching volume exists.
  claim_requests: what the claim requests
  volume_offers: what the volume offers
  shows_claim_storageclass: the claim's StorageClass, volume and events
  shows_available_volumes: available volumes and the default StorageClass
  claim_sets_no_any: the claim sets no StorageClass and gets the default, if any, but the volume uses {offered}
  claim_sets_no_wanted: the claim sets no StorageClass and gets the default, {wanted}, but the volume uses {offered}
  claim_selects_but: the claim selects {wanted}, but the volume's labels are {offered}
  volume_claimref_points: the volume's claimRef points to {offered}, not {wanted}
  claim_requests_but: the claim requests {key} {wanted}, but the volume has {offered}
  fix_set_storageclassname: 'Set `storageClassName: {class}` in the claim. If the claim already exists, recreate it.'
  fix_correct_claimref: Correct `claimRef` in the volume, or use another volume if this one holds another claim's data.
  fix_add_labels: Add the labels to the volume, or correct the claim's selector.
  why_request_only: Request only what the volume offers, or update the volume if its storage supports more. An existing claim must be recreated to apply the change.
zh:
  summary: PVC 与为它创建的卷不匹配。
  claim_not_match: PVC 与卷不匹配
  all_next: '{all}；{next}'
  title_pvc_cannot: PVC {name} 无法绑定卷 {volume}：{detail}
  title_pvc_might: PVC {name} 可能无法绑定卷 {volume}：{detail}
  why_claim_requests: 该 PVC 指定了这个卷，不会绑定其他卷，因此会一直处于 Pending。
  why_claim_never: PVC 会忽略不匹配的卷。如果它的存储类有制备器，它会得到一个新的空卷；否则会一直处于 Pending，直到出现匹配的卷。
  claim_requests: PVC 的要求
  volume_offers: 卷的设置
  shows_claim_storageclass: 它的存储类、卷和事件
  shows_available_volumes: 空闲的卷，以及哪个存储类是默认
  claim_sets_no_any: 它没有指定存储类，会使用默认存储类（如果有），而卷的存储类是 {offered}
  claim_sets_no_wanted: 它没有指定存储类，会使用默认存储类 {wanted}，而卷的存储类是 {offered}
  claim_selects_but: 它的 selector 是 {wanted}，而卷的标签是 {offered}
  volume_claimref_points: 卷的 claimRef 指向 {offered}，而不是 {wanted}
  claim_requests_but: 它要求 {key} 为 {wanted}，而卷是 {offered}
  fix_set_storageclassname: '在 PVC 中设置 `storageClassName: {class}`。如果 PVC 已存在，需要重新创建。'
  fix_correct_claimref: 更正卷的 `claimRef`；如果该卷保存着其他 PVC 的数据，请改用别的卷。
  fix_add_labels: 为卷添加这些标签，或更正 PVC 的 selector。
  why_request_only: 只申请该卷能提供的规格；如果底层存储支持，也可以修改卷。已存在的 PVC 需要重新创建才能修改。
guesses: [why_request_only]
