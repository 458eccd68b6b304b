short_why:
  why_only_provision_input: [1, 2]
  why_only_provision_log: [1, 2]
brief:
  title: [Waiting for the provisioner, 正在等待制备器]
en:
  summary: A claim is waiting for an unresponsive provisioner.
  note_waiting: waiting for {driver}
  note_claim_pending: the claim is Pending
  note_no_such: no such CSI driver is registered
  why_only_provision_cluster: Only {driver} can provision this volume, and the cluster has no CSIDriver with that name, so the driver is probably not installed.
  why_only_provision_log: Only {driver} can provision this volume. The log of its pod, probably {pod}, should show why it has not.
  why_only_provision_any: Only {driver} can provision this volume, and no pod in any namespace has a similar name, so the driver is probably not installed.
  why_only_provision_input: Only {driver} can provision this volume. The input does not show whether it is running.
  title: PVC {name} is waiting for the provisioner {driver}
  fix: Install or fix the provisioner {driver}, or recreate the claim with another class.
  shows_why_volume: why the volume is not being provisioned
  shows_csi_driver: is the CSI driver installed?
  shows_driver_pods: are the driver's pods running?
  shows_latest_event: the latest event
zh:
  summary: PVC 等待的制备器没有响应。
  note_waiting: 它在等待 {driver}
  note_claim_pending: PVC 处于等待状态
  note_no_such: 没有注册这个 CSI 驱动
  why_only_provision_cluster: 只有 {driver} 能创建该卷，而集群中没有同名的 CSIDriver：该驱动很可能没有安装。
  why_only_provision_log: 只有 {driver} 才能创建这个卷。查看它的 Pod（可能是 {pod}）的日志，了解为何没有创建。
  why_only_provision_any: 只有 {driver} 才能创建这个卷，而所有命名空间中都没有名称相近的 Pod：它很可能没有安装。
  why_only_provision_input: 只有 {driver} 才能创建这个卷。文本中看不出它是否在运行。
  title: PVC {name} 在等待制备器 {driver}
  fix: 安装或修复制备器 {driver}，或用其他存储类重建 PVC。
  shows_why_volume: 为何没有创建卷
  shows_csi_driver: CSI 驱动是否已安装
  shows_driver_pods: 它的 Pod 是否在运行
  shows_latest_event: 最新的事件
guesses: [why_only_provision_cluster, why_only_provision_log, why_only_provision_any]
