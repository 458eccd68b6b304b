en:
  control_plane_node: 'on a control-plane node: which of the two has exited'
  shows_address_responds: whether that address responds
  shows_name_object: the name of the object, which the input does not show
  shows_pod_affected: which pod is affected; the input does not name it
  status_recent_events: status and recent events
  shows_earlier_errors: earlier errors
  shows_pods_failing: which pods are failing
  last_log_lines: the last log lines before the container exited
  errors_log: errors in the log
  related_events: related events
  full_spec_status: the full spec and status
  object_exists_status: whether the object exists, and its status
  objects_exist_status: which objects exist, and their status
  more_details: more details
zh:
  control_plane_node: 在控制平面节点上：两者中哪个已退出
  shows_address_responds: 该地址是否有应答
  shows_name_object: 该对象的名称，输入中没有显示
  shows_pod_affected: 受影响的是哪个 Pod；输入中没有它的名称
  status_recent_events: 状态和最近的事件
  shows_earlier_errors: 在它之前的错误
  shows_pods_failing: 哪些 Pod 有问题
  last_log_lines: 容器退出前的最后几行日志
  errors_log: 日志中的错误
  related_events: 相关事件
  full_spec_status: 完整的定义和状态
  object_exists_status: 对象是否存在及其状态
  objects_exist_status: 现有对象及其状态
  more_details: 更多信息
