brief:
  title: [Cannot create a sandbox, 无法创建沙箱]
  title_cannot_start_status: [Cannot read sandbox status, 无法读取沙箱状态]
  title_more_cannot_sandbox: [Cannot read sandbox status, 无法读取沙箱状态]
  title_more_cannot_sandboxes: [Cannot create a sandbox, 无法创建沙箱]
en:
  summary: A pod's sandbox cannot be created.
  note_kubelet_message: the kubelet's message
  note_pod_still: the pod still has not started
  why_container_runtime: The container runtime did not return the status of the pod's sandbox, so the kubelet cannot start its containers.
  fix_check_container: Check that the container runtime on that node is responding, and read the kubelet's log.
  why_runtime_failed: The runtime failed to create the pod's sandbox (its network and pause container), which must exist before any container can start.
  fix_read_kubelet: Read the kubelet's log on that node. The cause is usually the network plugin or the pause image.
  runtime_error: the runtime's error
  why_sandbox_creation: why sandbox creation fails
  title_cannot_start_status: '{name} cannot start: its sandbox status cannot be read'
  title_more_cannot_sandbox: '{name} and {more} more cannot start: their sandbox status cannot be read'
  title_cannot_start_created: '{name} cannot start: its sandbox cannot be created'
  title_more_cannot_sandboxes: '{name} and {more} more cannot start: their sandboxes cannot be created'
  shows: whether the error is still occurring
zh:
  summary: 无法创建 Pod 的沙箱。
  note_kubelet_message: kubelet 报告的原因
  note_pod_still: 此后一直没有启动
  why_container_runtime: 容器运行时没有返回 Pod 沙箱的状态，因此 kubelet 无法启动其容器。
  fix_check_container: 检查该节点上的容器运行时是否有响应，并查看 kubelet 的日志。
  why_runtime_failed: 启动容器之前，运行时要先创建 Pod 的沙箱：网络和一个 pause 容器，失败的是这一步。
  fix_read_kubelet: 查看该节点上 kubelet 的日志。原因通常是网络插件或 pause 镜像。
  runtime_error: 运行时的错误
  why_sandbox_creation: 沙箱创建失败的原因
  title_cannot_start_status: '{name} 无法启动：无法读取沙箱状态'
  title_more_cannot_sandbox: '{name} 及另外 {more} 个 Pod 无法启动：无法读取沙箱状态'
  title_cannot_start_created: '{name} 无法启动：无法创建沙箱'
  title_more_cannot_sandboxes: '{name} 及另外 {more} 个 Pod 无法启动：无法创建沙箱'
  shows: 是否仍在失败
