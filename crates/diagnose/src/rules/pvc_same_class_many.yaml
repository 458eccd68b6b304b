brief:
  title_claims_no: [Probably no default class, 很可能没有默认存储类]
  title_claims_class: [Provisioner probably down, 制备器很可能故障]
en:
  summary: Several claims of the same StorageClass are Pending.
  note_claim_pending: the claim is Pending
  note_also_pending: also Pending
  title_claims_no: '{n} claims with no StorageClass are Pending: there is probably no default class'
  why_without_storageclass: Without a StorageClass, no volumes are provisioned, so the claims can only bind to manually created volumes.
  fix_mark_storageclass: Mark a StorageClass as the default, or set `storageClassName` in the claims.
  shows_any_class: is any class marked as the default?
  title_claims_class: '{n} claims of class {class} are Pending: its provisioner is probably not working'
  why_claims_belong: The claims belong to several workloads and have been Pending for more than {minutes} minutes. They all use the same StorageClass.
  fix_check_class: Check the class's provisioner before investigating individual claims.
  shows_each_claim: what each claim is waiting for
  shows_class_provisioner: the class's provisioner and volume binding mode
zh:
  summary: 多个 PVC 在等待同一存储类的卷。
  note_claim_pending: PVC 处于等待状态
  note_also_pending: 同上
  title_claims_no: '{n} 个没有存储类的 PVC 在等待：可能没有默认存储类'
  why_without_storageclass: 没有存储类就不会自动创建卷，只能绑定人工创建的卷。
  fix_mark_storageclass: 将一个存储类设为默认，或在 PVC 中写明 `storageClassName`。
  shows_any_class: 其中是否有默认的存储类？
  title_claims_class: '{n} 个 PVC 在等待存储类 {class} 的卷：可能是其制备器没有工作'
  why_claims_belong: 它们属于多个工作负载，已等待超过 {minutes} 分钟。共同点是存储类。
  fix_check_class: 先检查该存储类的制备器，再逐个排查 PVC。
  shows_each_claim: 每个 PVC 在等待什么
  shows_class_provisioner: 它的制备器，以及是否等待 Pod
guesses: [title_claims_no, title_claims_class]
