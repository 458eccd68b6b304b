en:
  control_plane_node: 'on a control-plane node: which of the two has exited'
  shows_address_responds: whether that address responds
  shows_name_object: the name of the object, which the input does not show
  shows_pod_affected: which pod is affected; the input does not name it
  shows_earlier_errors: earlier errors
  shows_pods_failing: which pods are failing
  last_log_lines: the last log lines before the container exited
  shows_key_names: the names of the keys; the values are not printed
zh:
  shows_key_names: 各个键的名称；不会输出值
  control_plane_node: 在控制平面节点上：两者中哪个已退出
  shows_address_responds: 该地址是否有应答
  shows_name_object: 该对象的名称，输入中没有显示
  shows_pod_affected: 受影响的是哪个 Pod；输入中没有它的名称
  shows_earlier_errors: 在它之前的错误
  shows_pods_failing: 哪些 Pod 有问题
  last_log_lines: 容器退出前的最后几行日志
