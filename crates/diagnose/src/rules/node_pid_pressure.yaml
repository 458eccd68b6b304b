brief:
  running_out: [Low on process IDs, 进程 ID 不足]
en:
  summary: A node is running out of process IDs.
  running_out_process: 'is running out of process IDs: PIDPressure'
  why: A process is leaking child processes, threads or zombies. Once the IDs run out, nothing can start on the node, not even a shell.
  fix: Find and restart the leaking process. Set `podPidsLimit` in the kubelet configuration so that one pod cannot exhaust the IDs.
  shows_processes_most: the processes with the most threads
  shows_pods_node: the pods on that node
zh:
  summary: 节点的进程 ID 不足。
  running_out_process: 的进程 ID 不足：PIDPressure
  why: 有进程在泄漏子进程、线程或僵尸进程。ID 用尽之后，该节点上什么都无法启动，连 shell 也不行。
  fix: 找到该进程并重启。在 kubelet 配置中设置 `podPidsLimit`，避免单个 Pod 用光所有 ID。
  shows_processes_most: 线程最多的进程
  shows_pods_node: 该节点上的 Pod
