en:
  same_workload: these are pods of the same failing workload
  also_blocked: the pod is also blocked by this and needs both faults fixed to start
  same_resource: the same object reports both
  same_node: the node reports the same fault for each of its victims
  same_dns: these Services all exist, so their lookups probably fail for one reason
zh:
  same_node: 该节点为每个受影响的对象分别报告了同一故障
  same_dns: 这些 Service 都存在，因此解析失败很可能是同一原因
  same_workload: 这些 Pod 属于同一个出故障的工作负载
  also_blocked: Pod 同时在等待这一项，两者都解决后才会启动
  same_resource: 两者都由同一个对象报告
