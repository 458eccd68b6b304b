short_why:
  why_pod_failed: []
  why_pod_status: []
  why_scheduler_ignores: [2]
brief:
  title_not_started: [Has not started, 尚未启动]
  title_cannot_start_kubelet: [Resources not assigned, 无法分配资源]
  title_held_back: [Held by a scheduling gate, 被调度门控阻止]
  title_killed_make: [Preempted, 被抢占]
  title_stopped_because: [Node shut down, 节点已关机]
  title_agent_stopped: [Stopped, 已停止]
  title_keeps_restarting: [The postStart hook fails, postStart 回调失败]
  title_rejected_node: [Rejected by its node, 被节点拒绝]
  title_unknown_state: [State unknown, 状态未知]
  title_cannot_start_init: [Init container fails, Init 容器失败]
  title_exceeded_deadline: [Deadline exceeded, 超过截止时间]
  title_only_partly: [Only partly finished, 只完成了一部分]
  title_failed: [Failed, 已失败]
  title_stuck: [Stuck, 卡住]
  title_each_pods: []
  title_pull_hangs: [Image pull hangs, 镜像拉取卡住]
  title_pulls_hang: [Image pull hangs, 镜像拉取卡住]
en:
  summary: A pod is stuck, neither running nor finished.
  title_not_started: has not started
  why_pod_scheduled: 'The pod is scheduled, but its containers have not been created: a volume cannot be mounted, the pod network cannot be set up, a Secret or ConfigMap is missing, or a large image is still being pulled.'
  shows_heartbeat: the node's Ready condition and its last heartbeat
  why_kubelet_silent: The pod has a node, but that node's kubelet has not reported on it.
  fix_check_kubelet: Check that the pod's node is Ready, and that its kubelet runs and can reach the API server.
  title_cannot_start_kubelet: 'cannot start: the kubelet cannot assign its resources'
  why_internal_kubelet: An internal kubelet hook (CPU, memory or topology manager) failed. The pod's own `lifecycle` hooks are not involved.
  title_held_back: is held back by a scheduling gate
  why_scheduler_ignores: The scheduler ignores the pod until its `spec.schedulingGates` are removed. The controller that added the gates, such as a job queue, is waiting for capacity or is not running.
  title_killed_make: was killed to make room for a critical pod
  why_node_did: The node did not have enough resources for a static pod or a pod with a system priority class, so the kubelet preempted this pod.
  title_stopped_because: was stopped because its node shut down
  why_kubelet_stops: The kubelet stops all pods before its node shuts down. They are not restarted; their controllers create new ones.
  title_keeps_restarting: keeps restarting because its postStart hook fails
  why_kubelet_kills: The kubelet kills and restarts a container whose `lifecycle.postStart` hook fails. The application itself may be fine.
  title_rejected_node: was rejected by its node
  why_kubelet_did: The kubelet did not admit the pod because the node cannot meet a requirement, such as CPU, a device or a label. Rejected pods are not retried; their controller creates new ones.
  title_unknown_state: is in an unknown state
  why_pod_node: The pod's node stopped reporting or was restarted, and the kubelet could not determine the state of the containers.
  title_cannot_start_init: 'cannot start: an init container is failing'
  why_init_container: An init container failed, so the pod's other containers cannot start.
  title_exceeded_deadline: exceeded its deadline
  why_pod_terminated: The pod was terminated because it ran longer than `activeDeadlineSeconds`.
  title_only_partly: 'is only partly finished: one container has exited while others are still running'
  why_job_only: 'A Job only completes when all containers have exited, and a sidecar proxy never exits. A native sidecar (an init container with `restartPolicy: Always`) stops automatically with the other containers.'
  title_failed: has failed
  why_pod_failed: A pod in the Failed phase is not restarted.
  why_one_pod: One of the pod's containers exited with an error and will not be restarted.
  title_stuck: is stuck
  why_pod_status: The pod's STATUS shows the reason.
  fix_check_replacement_shutdown: Check that a replacement is running, then delete this pod. If the shutdown was unplanned, find out what caused it.
  fix_check_replacement_leave: Check that a replacement is running, then delete this pod. Leave room on the node for critical pods.
  fix_read_names: Read the names in the pod's `spec.schedulingGates`, then check the controller that they belong to.
  fix_find_out: Find out why the pod ran so long, or increase `activeDeadlineSeconds`.
  fix_fix_error: Read the pod's status message and events, which give the reason.
  who_title: '{who} {title}'
  who_title_state: '{who} {title} ({state})'
  note_pod_status: the pod's STATUS
  note_kubelet_message: the kubelet's message
  why_kubelet_reports: 'The kubelet reports: `{message}`.'
  note_why_stopped: why it was stopped
  why_pod_stopped: The pod was stopped with the message `{message}`.
  title_each_pods: Each of {n} pods of {workload}
  shows: the pod's status message and events
  title_agent_stopped: has stopped
  why_agent_stopped: This pod must keep running on its node. It has exited, often at a shutdown of the node, and was not started again.
  title_pull_hangs: '{name} has been pulling its image for {time}'
  title_pulls_hang: '{n} pods of {workload} have been pulling their image for {time}'
  why_pull_hangs: The pull has neither finished nor failed. By default, a kubelet pulls one image at a time, so one slow pull delays all others on its node.
  fix_pull_hangs: Check the node's connection to the registry, and the size of the image. Look for an earlier pull on that node that has not finished.
  shows_other_pulls: which other pulls have begun, and when
  note_pull_began: the last event of the pod
zh:
  title_pull_hangs: '{name} 拉取镜像已持续 {time}'
  title_pulls_hang: '{workload} 的 {n} 个 Pod 拉取镜像已持续 {time}'
  why_pull_hangs: 拉取既没有完成，也没有失败。kubelet 默认一次只拉取一个镜像，因此一次缓慢的拉取会拖延该节点上的其他拉取。
  fix_pull_hangs: 检查节点到镜像仓库的连接和镜像的大小，并查看该节点上是否有更早的拉取尚未完成。
  shows_other_pulls: 还有哪些拉取已经开始，以及开始的时间
  note_pull_began: 该 Pod 的最后一个事件
  summary: Pod 停滞在某个状态，既没有运行，也没有结束。
  title_not_started: 一直没有启动
  why_pod_scheduled: 它已分配到节点，但容器没有创建：卷无法挂载、Pod 网络无法建立、Secret 或 ConfigMap 不存在，或仍在拉取很大的镜像。
  shows_heartbeat: 节点的 Ready 状况及其最近一次心跳
  why_kubelet_silent: Pod 已分配到节点，但该节点的 kubelet 从未上报它的状态。
  fix_check_kubelet: 检查 Pod 所在的节点是否 Ready，以及它的 kubelet 是否在运行、能否访问 API Server。
  title_cannot_start_kubelet: 无法启动：kubelet 无法为它分配资源
  why_internal_kubelet: kubelet 的内部钩子（CPU、内存或拓扑管理器）执行失败。这与 Pod 自己的 `lifecycle` 钩子无关。
  title_held_back: 被调度门控阻挡
  why_scheduler_ignores: 移除 `spec.schedulingGates` 之前，调度器不会处理该 Pod。添加门控的控制器（例如作业队列）在等待资源，或没有运行。
  title_killed_make: 被终止，以便为关键 Pod 腾出资源
  why_node_did: 节点容纳不下某个静态 Pod 或具有系统优先级的 Pod，因此 kubelet 抢占了该 Pod。
  title_stopped_because: 因节点关机而停止
  why_kubelet_stops: 节点关机前，kubelet 会停止所有 Pod。这些 Pod 不会重新启动，由控制器另行创建。
  title_keeps_restarting: 因启动钩子失败而重启
  why_kubelet_kills: 容器的启动钩子（`lifecycle.postStart`）失败时，kubelet 会终止并重新启动该容器。程序本身可能没有问题。
  title_rejected_node: 被节点拒绝
  why_kubelet_did: kubelet 没有接纳它：节点缺少它需要的东西，例如 CPU、设备或标签。这样的 Pod 不会重试，由控制器另行创建。
  title_unknown_state: 状态未知
  why_pod_node: 节点曾经失联或重启，kubelet 无法得知容器的结果。
  title_cannot_start_init: 无法启动：Init 容器失败
  why_init_container: 它的一个 Init 容器失败，因此其他容器不会启动。
  title_exceeded_deadline: 运行时间超出限制
  why_pod_terminated: 超过 `activeDeadlineSeconds` 后被终止。
  title_only_partly: 只完成了一部分：有容器已退出，其他容器仍在运行
  why_job_only: 'Job 要在所有容器退出后才算完成，而 sidecar 代理不会退出。改为原生 sidecar 容器（带 `restartPolicy: Always` 的 Init 容器）后，它会随其他容器一起停止。'
  title_failed: 已失败
  why_pod_failed: 处于 Failed 阶段的 Pod 不会重新启动。
  why_one_pod: 它的一个容器出错退出，且不会重新启动。
  title_stuck: 停滞不前
  why_pod_status: STATUS 说明了原因。
  fix_check_replacement_shutdown: 确认替代的 Pod 已在运行，然后删除该 Pod。如果不是计划内关机，查明关机原因。
  fix_check_replacement_leave: 确认替代的 Pod 已在运行，然后删除该 Pod。在节点上为关键 Pod 留出资源。
  fix_read_names: 查看该 Pod 的 `spec.schedulingGates` 中的名称，再检查对应的控制器。
  fix_find_out: 查明 Pod 为何运行这么久，或调大 `activeDeadlineSeconds`。
  fix_fix_error: 查看该 Pod 的状态消息和事件，其中会给出原因。
  who_title: '{who} {title}'
  who_title_state: '{who} {title}（{state}）'
  note_pod_status: 它的 STATUS
  note_kubelet_message: kubelet 报告的原因
  why_kubelet_reports: kubelet 报告：`{message}`。
  note_why_stopped: 它被停止的原因
  why_pod_stopped: 它被停止时的消息：`{message}`。
  title_each_pods: '{workload} 的 {n} 个 Pod'
  shows: 它的消息与事件
  title_agent_stopped: 已停止
  why_agent_stopped: 该 Pod 必须在节点上持续运行。它已退出（常见于节点关机时），且没有再次启动。
guesses: [why_pod_scheduled]
