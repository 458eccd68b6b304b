short_why:
  why: [2]
brief:
  title: [Waiting for the CSI driver, 正在等待 CSI 驱动]
en:
  summary: A CSI driver has not created a requested volume snapshot.
  title: Snapshot {name} is waiting for its CSI driver
  why: The snapshot-controller has handed the request to the driver, but no snapshot was created. The driver's csi-snapshotter sidecar is missing or cannot reach the API server, or the storage backend is rejecting the request.
  fix: Install a version of the driver's csi-snapshotter that matches the snapshot CRDs, or fix the errors in its log.
  shows_driver_controller: whether the driver's controller pod is running
  shows_errors_reported: errors reported by the driver
  shows_latest_event: the latest event
  note: waiting for the driver
zh:
  summary: 卷快照一直等待驱动创建。
  title: 快照 {name} 在等待 CSI 驱动创建
  why: snapshot-controller 已把请求交给驱动，但快照没有创建。驱动的 csi-snapshotter sidecar 容器不存在或无法访问 API Server，或存储后端拒绝了请求。
  fix: 安装该驱动的 csi-snapshotter（版本须与快照 CRD 匹配），或修复其日志中的错误。
  shows_driver_controller: 驱动的控制器 Pod 是否在运行
  shows_errors_reported: 驱动报告的错误
  shows_latest_event: 最新的事件
  note: 它在等待驱动
guesses: [why]
