short_why:
  why_claim_no: [2]
  why_class_binds: [2]
  why_input_not: [1]
  why_no_volume: [1]
  why_normal_storageclass: [1, 2]
brief:
  title: [Waiting for a volume, 正在等待卷]
  pvc_waiting_specific: [Waiting for a volume, 正在等待卷]
  pvc_still_unbound: [Not bound, 尚未绑定]
en:
  summary: A claim is Pending, and no event explains why.
  shows_class_binds: whether the class binds immediately or waits for a pod
  title_pvc_pending_no: 'PVC {name} is Pending: no volume of class {class} yet'
  why_normal_storageclass: This is normal if the StorageClass waits for a pod to use the claim (WaitForFirstConsumer). Otherwise, the provisioner is not responding or the class does not exist.
  fix_check_claim_see: Check the claim's events to see what it is waiting for.
  note_claim_pending: the claim is Pending
  shows_events_show: the events show why the claim is Pending
  note_latest_event: the latest event
  note_requested_volume: the requested volume
  why_volume_reserved: The volume is {state} and reserved for {of}.
  why_no_volume: No volume with that name exists.
  why_input_not: The input does not include that volume.
  pvc_waiting_specific: PVC {name} is waiting for a specific volume, {wanted}
  why_claim_names: A claim that names a volume cannot bind to any other, and the class, size and access modes must still match.
  fix_create_volume: Create that volume or make it available (a Released volume keeps its old `claimRef` until you remove it), or recreate the claim without `volumeName`.
  shows_volume_status: the volume's status, claimRef, class, size and access modes
  pvc_still_unbound: PVC {name} is still unbound, and the input does not show why
  why_either_storageclass: Either StorageClass {class} is waiting for a pod to use the claim, or its provisioner is failing.
  why_unless_claim: Unless the claim is new or is waiting for its first pod, no volume matches it or its provisioner is failing.
  why_claim_no: 'The claim has no StorageClass, so no volume is provisioned. Either there is no default class, or the claim sets `storageClassName: ""`.'
  fix_check_claim_fix: Check the claim's events and fix the error they report.
  shows_classes_default: the classes, and which is the default
  note_class_binds: the class binds immediately
  title_pvc_pending_waiting: PVC {name} is Pending, waiting for a volume of class {class}
  why_class_no: The class has no provisioner, so its volumes must be created manually, and none matches this claim.
  why_class_binds: The class binds immediately, so the volume should exist within a minute or two. The provisioner {driver} is unresponsive or failing.
  fix_create_persistentvolume: Create a PersistentVolume of this class with enough capacity and the same access mode.
  fix_check_pods: Check that the {driver} pods are running, and read the controller's log.
  shows_provisioner_running: is the provisioner running?
zh:
  summary: PVC 一直在等待卷，而没有事件说明原因。
  shows_class_binds: 它是立即绑定，还是等待 Pod
  title_pvc_pending_no: PVC {name} 处于 Pending：尚未得到存储类 {class} 的卷
  why_normal_storageclass: 如果该存储类等待第一个使用此 PVC 的 Pod（WaitForFirstConsumer），这是正常的。如果它立即绑定，则是制备器没有响应，或该存储类不存在。
  fix_check_claim_see: 查看该 PVC 的事件：其中说明它在等待什么。
  note_claim_pending: PVC 处于等待状态
  shows_events_show: 它的事件：为何等待
  note_latest_event: 最近的事件
  note_requested_volume: 它等待的卷
  why_volume_reserved: 该卷的状态是 {state}，归属于 {of}。
  why_no_volume: 没有这个名称的卷。
  why_input_not: 文本中没有显示该卷。
  pvc_waiting_specific: PVC {name} 只等待卷 {wanted}
  why_claim_names: 指定了卷名的 PVC 只能绑定到该卷，且存储类、容量和访问模式也必须匹配。
  fix_create_volume: 创建该卷或使其可用（Released 的卷在清除旧的 `claimRef` 之前不会重新绑定），或去掉 `volumeName` 重建 PVC。
  shows_volume_status: 它的状态、claimRef、存储类、容量与访问模式
  pvc_still_unbound: PVC {name} 一直没有卷，文本没有说明原因
  why_either_storageclass: 可能是存储类 {class} 在等待使用该 PVC 的 Pod，而没有这样的 Pod；也可能是其制备器出错。
  why_unless_claim: 除非该 PVC 刚刚创建或在等待第一个 Pod，否则是没有匹配的卷，或其制备器出错。
  why_claim_no: '它没有存储类，因此不会自动创建卷。集群没有默认存储类，或该 PVC 写了 `storageClassName: ""`。'
  fix_check_claim_fix: 查看它的事件，并修复其中报告的错误。
  shows_classes_default: 现有的存储类，以及默认的是哪个
  note_class_binds: 它的存储类立即绑定
  title_pvc_pending_waiting: PVC {name} 处于 Pending，在等待存储类 {class} 的卷
  why_class_no: 该存储类没有制备器：卷由人工创建，而没有一个符合该 PVC。
  why_class_binds: 该存储类立即绑定，卷应在一两分钟内创建好。制备器 {driver} 没有响应，或创建失败。
  fix_create_persistentvolume: 创建一个属于该存储类、容量足够且访问模式相同的 PersistentVolume。
  fix_check_pods: 检查 {driver} 的 Pod 是否在运行，并查看其控制器的日志。
  shows_provisioner_running: 制备器是否在运行
