short_why:
  why_volume_only: []
  why_volume_only_not: [2]
brief:
  title: [StorageClass not found, 找不到 StorageClass]
en:
  summary: A claim names a StorageClass that does not exist.
  note_class_not_found: the class was not found
  note_claim_pending: the claim is Pending
  note_claim_requests: the claim requests class {class}
  note_class_not_list: that class is not in the list
  why_volume_only: A volume can only be provisioned by the StorageClass that the claim requests.
  why_volume_only_not: 'A volume can only be provisioned by the StorageClass that the claim requests, and {class} does not exist. Existing classes: {near}.'
  title: PVC {name} is waiting for StorageClass {class}, which does not exist
  fix: Create the StorageClass, or recreate the claim with an existing one. A claim's class cannot be changed.
  shows_existing_classes: the existing classes
  shows_claim_class: the claim's class and events
zh:
  summary: PVC 指定的 StorageClass 不存在。
  note_class_not_found: 找不到该存储类
  note_claim_pending: PVC 处于等待状态
  note_claim_requests: 它指定了存储类 {class}
  note_class_not_list: 列表中没有这个存储类
  why_volume_only: 只有 PVC 指定的存储类才能为它创建卷。
  why_volume_only_not: 只有 PVC 指定的存储类才能为它创建卷，而 {class} 不存在。现有的存储类：{near}。
  title: PVC {name} 等待的 StorageClass {class} 不存在
  fix: 创建该存储类，或用现有的存储类重建 PVC：PVC 的存储类不能修改。
  shows_existing_classes: 现有的存储类
  shows_claim_class: 它的存储类与事件
