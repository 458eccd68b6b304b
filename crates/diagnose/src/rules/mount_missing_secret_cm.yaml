brief:
  title: ['Missing {what}', '找不到 {what}']
en:
  summary: A pod mounts a ConfigMap or Secret that does not exist.
  title: '{name} cannot start: {what} not found'
  why: The object does not exist in the pod's namespace, and containers cannot start until the volume is mounted. The kubelet keeps retrying, so the pod starts automatically once the object exists.
  fix: Create the object in that namespace, or correct the name in the workload.
  shows: the existing ConfigMaps and Secrets
  note: the kubelet's reason
zh:
  summary: Pod 挂载的 ConfigMap 或 Secret 不存在。
  title: '{name} 无法启动：它挂载的 {what} 不存在'
  why: Pod 的命名空间中没有这个名称的对象，而卷就绪之前 kubelet 不会启动容器。它会不断重试，对象出现后 Pod 会自动启动。
  fix: 在该命名空间创建它，或更正工作负载中的名称。
  shows: 现有的 ConfigMap 和 Secret
  note: kubelet 报告的原因
