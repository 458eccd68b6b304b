en:
  same_object: this fault affects the same {kind}
  not_created: this fault keeps the pods from being created
  not_scheduled: this fault keeps the pods from being scheduled
  not_running: this fault makes the containers fail
  not_ready: this fault keeps the pods from becoming ready
  not_started: this fault keeps the pods from starting
  own_messages: its own messages report the reason
  same_call: it is the call that fails for this reason
  same_pods: these are the same pods
zh:
  same_object: 该故障影响的是同一个 {kind}
  not_created: 该故障导致 Pod 无法创建
  not_scheduled: 该故障导致 Pod 无法调度
  not_running: 该故障导致容器运行失败
  not_ready: 该故障导致 Pod 无法就绪
  not_started: 该故障导致 Pod 无法启动
  own_messages: 它自己的消息说明了原因
  same_call: 正是这次调用因此失败
  same_pods: 它们是同一批 Pod
