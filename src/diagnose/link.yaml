en:
  pod_also_blocked: the pod is also blocked by this and needs both faults fixed to start
zh:
  pod_also_blocked: Pod 同时在等待这一项，两者都解决后才会启动
