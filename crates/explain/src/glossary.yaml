# One-sentence definitions, by category. The words of an entry share its definition. Sources: see glossary.rs.

# STATUS of Pods.
- category: status
  entries:
    - words: [Pending]
      en: "The Pod is waiting to be scheduled or for its images to be pulled. For a PVC: no volume is bound yet."
      zh: Pod 已被接受，但容器尚未全部启动：还没分配到节点，或者正在拉取镜像。对 PVC：还没有卷。
    - words: [ContainerCreating]
      en: The Pod is scheduled, and the kubelet is setting up its network, volumes and images. If this takes more than a few minutes, check the Pod's events.
      zh: 节点已选定，kubelet 正在准备网络、存储卷和镜像。如果持续几分钟以上，请查看 Pod 的事件。
    - words: [PodInitializing]
      en: The init containers have completed, and the app containers are about to start.
      zh: Init 容器已完成，其他容器即将启动。
    - words: [Init:N/M]
      en: N of M init containers have completed; sidecars count once they have started. Init containers run one at a time, before the app containers.
      zh: M 个 Init 容器中已完成 N 个，其中的 sidecar 容器启动后即计入。它们依次运行，然后才启动普通容器。
    - words: [Running]
      en: At least one container is running. Check the READY column for readiness.
      zh: 至少有一个容器在运行。是否就绪要看 READY 列。
    - words: [Completed, Succeeded]
      en: All containers exited with code 0. For a Job, that is success.
      zh: 所有容器都以退出码 0 结束。对 Job 来说就是成功。
    - words: [Error, Failed]
      en: A container exited with a non-zero code.
      zh: 某个容器以非 0 退出码结束。
    - words: [CrashLoopBackOff]
      en: The container keeps crashing. The kubelet delays each restart, from 10 seconds up to 5 minutes, unless the node sets a lower limit.
      zh: 容器反复退出。kubelet 每次重启前都要等待，从 10 秒逐步增加到最多 5 分钟，除非节点设置了更低的上限。
    - words: [ErrImagePull]
      en: The image could not be pulled.
      zh: 拉取镜像失败。
    - words: [ImagePullBackOff]
      en: The image pull failed, and the kubelet is waiting before it retries.
      zh: 镜像拉取失败，kubelet 正在等待下一次重试。
    - words: [InvalidImageName]
      en: The image name is malformed, so no pull was attempted.
      zh: 镜像名称格式不合法，没有向任何仓库发出请求。
    - words: [ErrImageNeverPull]
      en: The image is not on the node, and the pull policy is `Never`.
      zh: 节点上没有该镜像，而拉取策略为 `Never`。
    - words: [ImageInspectError]
      en: The container runtime failed to inspect the image on the node.
      zh: 容器运行时无法检查节点上的镜像。
    - words: [CreateContainerConfigError]
      en: The container's configuration could not be generated, usually because a ConfigMap, Secret or key is missing.
      zh: 无法生成容器配置：多半是缺少 ConfigMap、Secret，或其中的某个键。
    - words: [CreateContainerError]
      en: The runtime could not create the container. Common causes are a name conflict, a failed mount or a missing command.
      zh: 运行时无法创建容器：名称仍被占用、挂载失败，或缺少启动命令。
    - words: [RunContainerError, StartError, ContainerCannotRun]
      en: The container was created but its process could not start, usually because the command is not in the image.
      zh: 容器已创建，但进程无法启动：多半是镜像里没有该命令。
    - words: [PostStartHookError]
      en: The `postStart` hook failed, so the container was killed.
      zh: "`postStart` 钩子失败，容器因此被终止。"
    - words: [OOMKilled]
      en: The kernel killed the process because memory ran out. Usually the container exceeded its limit; sometimes the whole node ran out.
      zh: 内存不足，进程被内核终止：通常是容器达到了内存限制，有时是整个节点内存耗尽。
    - words: [DeadlineExceeded]
      en: The Pod or Job exceeded `activeDeadlineSeconds` and was terminated.
      zh: 运行时间超过 `activeDeadlineSeconds`，被终止。
    - words: [Evicted]
      en: The kubelet evicted the Pod, usually because the node ran low on memory, disk or process IDs. Only the Pod object remains.
      zh: kubelet 驱逐了该 Pod，通常是因为节点内存、磁盘或进程号不足。只留下 Pod 对象。
    - words: [Terminating]
      en: "Deletion has not finished: processes are still running, the node is unreachable, or a finalizer is blocking it."
      zh: 已请求删除但尚未完成：进程没有退出、节点没有响应，或被 finalizer 阻止。
    - words: [Unknown, NodeLost]
      en: The node has stopped reporting, so the Pod's state is unknown.
      zh: 节点已停止上报，无从得知该 Pod 的状态。
    - words: [ContainerStatusUnknown]
      en: The kubelet cannot determine how the container exited, usually after a node reboot.
      zh: kubelet 已无法得知容器是如何结束的，常见于节点重启之后。
    - words: [SchedulingGated]
      en: The Pod has scheduling gates; the scheduler ignores it until they are removed.
      zh: Pod 带有调度门控，移除之前调度器不会处理它。
    - words: [NodeAffinity, MatchNodeSelector]
      en: The kubelet rejected the Pod because the node no longer has the required labels.
      zh: kubelet 拒绝了该 Pod：节点已不再具有它要求的标签。
    - words: [OutOfcpu, OutOfmemory, OutOfpods, OutOfephemeral-storage]
      en: The kubelet rejected the Pod because the node had insufficient resources.
      zh: kubelet 拒绝了该 Pod：它到达时节点已没有足够的资源。
    - words: [UnexpectedAdmissionError]
      en: The kubelet could not admit the Pod, usually because no device such as a GPU could be assigned.
      zh: kubelet 未能接纳该 Pod，多半是无法分配 GPU 之类的设备。
    - words: [NotReady]
      en: "For a node: it cannot run Pods, or its kubelet has stopped reporting. For a Pod: it is running, but a container is not ready."
      zh: 对节点：无法运行 Pod，或 kubelet 没有上报。对 Pod：正在运行，但有容器未就绪。
    - words: [Ready]
      en: The node's kubelet is reporting, and the node can run Pods.
      zh: 对节点：kubelet 正常上报，可以运行 Pod。
    - words: [SchedulingDisabled]
      en: The node is cordoned. No new Pods are scheduled on it; existing Pods keep running.
      zh: 节点已标记为不可调度（cordon）：不再安排新的 Pod，已有的继续运行。
    - words: ["Ready,SchedulingDisabled"]
      en: The node is healthy but cordoned, so no new Pods are scheduled on it.
      zh: 节点正常，但已标记为不可调度：不再接收新的 Pod。
    - words: ["NotReady,SchedulingDisabled"]
      en: The node is cordoned and cannot run Pods.
      zh: 节点无法运行 Pod，并且已标记为不可调度。
    - words: [NodeShutdown, Shutdown, Terminated]
      en: The kubelet terminated the Pod because its node was shutting down. Only the Pod object remains.
      zh: 节点关机，kubelet 事先终止了该 Pod。留下的只是一条记录。
    - words: [NodePorts, TopologyAffinityError, SysctlForbidden, AppArmor]
      en: "The kubelet rejected the Pod: a host port is in use, CPUs and devices cannot be NUMA-aligned, or the node does not allow the Pod's settings."
      zh: kubelet 拒绝了该 Pod：主机端口被占用、CPU 与设备无法对齐，或节点不允许它的设置。
    - words: [<none>, <unset>]
      en: Nothing is set, or there is no value yet.
      zh: 没有设置，或者还没有值。
    - words: [<pending>]
      en: The Service is waiting for a load balancer to assign an address.
      zh: 对 Service：正在等待负载均衡器分配地址。
    - words: [<unknown>]
      en: "The value is unknown. For an HPA: the metric is unavailable."
      zh: 未知。对 HPA：没有取到指标。

# STATUS of volumes, claims, namespaces, Jobs, certificate requests and components.
- category: status
  entries:
    - words: [Bound]
      en: The PVC and PV are bound to each other.
      zh: PVC 与 PV 已绑定。
    - words: [Available]
      en: The PV is not yet bound to a PVC.
      zh: 尚未绑定 PVC 的 PV。
    - words: [Released]
      en: The PV's claim was deleted. With the `Retain` reclaim policy, the data is kept and no other PVC can bind until `claimRef` is cleared. With `Delete`, the data is being deleted.
      zh: 原来的 PVC 已删除。回收策略为 `Retain` 时数据仍保留，清除 `claimRef` 之前其他 PVC 无法使用它；为 `Delete` 时数据正在被删除。
    - words: [Lost]
      en: The PV bound to this PVC no longer exists.
      zh: PVC 所绑定的 PV 已不存在。
    - words: [Active]
      en: The namespace is in use.
      zh: 命名空间可正常使用。
    - words: [Complete]
      en: The Job has finished successfully.
      zh: Job 已成功完成。
    - words: [Suspended]
      en: "The Job is suspended: its Pods were terminated, and it creates no new ones."
      zh: Job 已挂起：Pod 被终止，也不会创建新的。
    - words: [Approved, "Approved,Issued", Denied]
      en: The certificate signing request was approved or denied. `Issued` means the certificate has been signed.
      zh: 证书签名请求已有审批结论；`Issued` 表示证书已签发。
    - words: [Healthy, Unhealthy]
      en: Whether the component passed the legacy ComponentStatus check. The scheduler and controller manager are only checked on the API server's host, so ignore Unhealthy if they run elsewhere.
      zh: 旧式组件列表中该组件是否应答了 API Server。调度器和控制器管理器只在 API Server 所在主机上检查；如果它们运行在别处，Unhealthy 就没有意义。

# Conditions.
- category: condition
  entries:
    - words: [PodScheduled]
      en: The Pod has been assigned to a node.
      zh: 已为 Pod 找到节点。
    - words: [Initialized]
      en: All init containers have completed.
      zh: 所有 Init 容器都已完成。
    - words: [PodReadyToStartContainers, PodHasNetwork]
      en: The Pod's sandbox and network are set up.
      zh: Pod 的沙箱和网络已经就绪。
    - words: [ContainersReady]
      en: All containers are ready.
      zh: 所有容器都已就绪。
    - words: [Ready]
      en: "For a Pod: it can receive Service traffic. For a node: its kubelet is reporting and it can run Pods."
      zh: 对 Pod：会收到 Service 的流量。对节点：kubelet 正常上报，可以运行 Pod。
    - words: [DisruptionTarget]
      en: The Pod is about to be terminated by preemption, eviction, a taint or garbage collection.
      zh: Pod 即将被终止：由于抢占、驱逐、污点或垃圾回收。
    - words: [MemoryPressure]
      en: The node is low on memory. The kubelet evicts Pods and rejects new BestEffort Pods.
      zh: 节点内存不足；kubelet 会驱逐 Pod，且不再接受 BestEffort 的 Pod。
    - words: [DiskPressure]
      en: The node is low on disk space or inodes. The kubelet deletes unused images, evicts Pods and rejects new ones.
      zh: 节点磁盘空间或 inode 不足；kubelet 会清理镜像、驱逐 Pod，并不再接受新的 Pod。
    - words: [PIDPressure]
      en: The node is low on process IDs.
      zh: 节点可用的进程号不足。
    - words: [NetworkUnavailable]
      en: The network plugin or cloud routes have not been configured for this node.
      zh: 节点网络尚未配置好：网络插件或云平台路由未就绪。
    - words: [Progressing]
      en: The Deployment's rollout is in progress or complete. False usually means no progress within `progressDeadlineSeconds`.
      zh: 对 Deployment：发布正在进行或已完成。为 False 通常表示超过 `progressDeadlineSeconds` 没有进展。
    - words: [ReplicaFailure]
      en: Pods could not be created or deleted, usually because of a quota, admission control or permissions.
      zh: 无法创建或删除 Pod：通常是配额、准入控制或权限所致。
    - words: [AbleToScale, ScalingActive]
      en: Whether the HPA can read and update the replica count, and whether it can fetch metrics.
      zh: 对 HPA：能否读取和修改副本数，以及能否取得指标。
    - words: [ScalingLimited]
      en: The HPA's desired replica count is capped by its minimum, maximum or scaling policy.
      zh: HPA 期望的副本数受到最小值、最大值或扩缩策略的限制。
    - words: [Available]
      en: "For a Deployment: the minimum number of Pods is available. For an APIService: its backend is responding."
      zh: 对 Deployment：就绪的 Pod 数达到最低要求。对 APIService：其后端有响应。
    - words: [Degraded, Upgradeable]
      en: Whether an OpenShift operator is partly failing, and whether an upgrade can start.
      zh: 对 OpenShift 的 Operator：是否有部分功能故障，以及能否开始升级。
    - words: [Updated, Updating, NodeDegraded, RenderDegraded]
      en: Whether an OpenShift node pool's machine configuration is rolled out, and what is blocking it.
      zh: 对 OpenShift 的一组节点：系统配置是否下发完成，以及受阻的原因。
    - words: [Complete, SuccessCriteriaMet]
      en: The required number of the Job's Pods have succeeded.
      zh: 对 Job：成功的 Pod 已足够。
    - words: [Failed, FailureTarget]
      en: The Job has failed, and its remaining Pods are terminated.
      zh: 对 Job：已失败，其 Pod 正在终止。
    - words: [Suspended]
      en: The Job is suspended.
      zh: 对 Job：已挂起。
    - words: [Resizing, FileSystemResizePending]
      en: The PVC is being expanded. The file system is resized when a Pod mounts the volume.
      zh: 对 PVC：正在扩容；文件系统要等 Pod 挂载该卷时才会扩展。
    - words: [ControllerResizeError, NodeResizeError, ModifyVolumeError]
      en: The PVC's volume could not be expanded or modified; see the message.
      zh: 对 PVC：卷扩容或修改失败，消息中有原因。
    - words: [DisruptionAllowed]
      en: Whether the PDB currently allows an eviction.
      zh: 对 PDB：当前是否允许驱逐 Pod。
    - words: [Established, NamesAccepted]
      en: The CRD is being served, and its names do not conflict with others.
      zh: 对 CRD：该资源类型已可用，名称没有冲突。
    - words: [NamespaceDeletionDiscoveryFailure, NamespaceDeletionGroupVersionParsingFailure]
      en: Namespace deletion is blocked because API discovery failed. Check for an unavailable APIService.
      zh: 某个扩展 API 没有响应，命名空间无法删除：查找不可用的 APIService。
    - words: [NamespaceContentRemaining, NamespaceFinalizersRemaining, NamespaceDeletionContentFailure]
      en: Namespace deletion is blocked by remaining objects or finalizers.
      zh: 命名空间删不掉的原因：还有对象残留，或 finalizer 未被移除。
    - words: [PodResizePending, PodResizeInProgress]
      en: The Pod's CPU or memory is being resized in place. Pending means the node lacks capacity.
      zh: Pod 的 CPU 或内存正在原地调整。Pending 表示节点资源不足。
    - words: [KernelDeadlock, ReadonlyFilesystem]
      en: "Reported by node-problem-detector: the kernel is deadlocked, or a file system became read-only."
      zh: 由 node-problem-detector 报告：内核挂死，或文件系统变为只读。
    - words: [EtcdIsVoter]
      en: The node's etcd member is a voting member.
      zh: 对带有 etcd 的节点：其成员拥有投票权。

# Reasons of events and conditions.
- category: reason
  entries:
    - words: [Scheduled]
      en: The scheduler chose a node.
      zh: 调度器已选定节点。
    - words: [FailedScheduling]
      en: No node currently fits the Pod. The message counts rejected nodes by reason, and the scheduler keeps retrying.
      zh: 目前没有合适的节点；消息按原因统计了节点数。调度器会继续尝试。
    - words: [Preempted]
      en: The Pod was terminated to make room for a higher-priority Pod.
      zh: 为给优先级更高的 Pod 腾出空间而被终止。
    - words: [NotTriggerScaleUp]
      en: "The cluster autoscaler did not add a node: the Pod fits no node group, or the groups are at their maximum size."
      zh: 集群自动扩缩不会添加节点：没有节点组适合该 Pod，或都已达到上限。
    - words: [TriggeredScaleUp]
      en: The cluster autoscaler is adding a node for the Pod.
      zh: 集群自动扩缩正在为该 Pod 添加节点。
    - words: [Pulling, Pulled, Created, Started, SuccessfulAttachVolume, SuccessfulMountVolume]
      en: Normal Pod startup events.
      zh: 正常启动过程中的步骤。
    - words: [SuccessfulCreate, SuccessfulDelete, ScalingReplicaSet, SawCompletedJob, Completed]
      en: Normal controller activity.
      zh: 控制器的正常动作。
    - words: [RegisteredNode, Starting, NodeReady, NodeSchedulable, NodeAllocatableEnforced, NodeHasSufficientMemory, NodeHasNoDiskPressure, NodeHasSufficientPID]
      en: Normal node events, usually after the kubelet starts.
      zh: 节点的正常记录，多见于 kubelet 启动之后。
    - words: [KubeletReady, KubeletHasSufficientMemory, KubeletHasNoDiskPressure, KubeletHasSufficientPID, CalicoIsUp, CiliumIsUp, FlannelIsUp, AsExpected]
      en: The condition is healthy.
      zh: 该项状况正常。
    - words: [NodeStatusUnknown]
      en: "The kubelet has stopped reporting: the node is down or unreachable, or the kubelet is not running."
      zh: kubelet 不再上报：节点宕机、网络中断，或 kubelet 没有运行。
    - words: [KubeletNotReady]
      en: The kubelet is running but cannot run Pods. The message gives the cause, usually the container runtime or network plugin.
      zh: kubelet 在运行，但无法运行 Pod。消息中有原因，多半是容器运行时或网络插件。
    - words: [ContainersNotReady, ContainersNotInitialized]
      en: The containers listed in the message are not ready, or init containers have not completed.
      zh: 有容器未就绪，或 Init 容器未完成；消息中列出了名称。
    - words: [PodCompleted, PodFailed]
      en: The Pod has succeeded or failed.
      zh: Pod 已结束：成功或失败。
    - words: [Unschedulable, SchedulerError]
      en: The Pod could not be scheduled; see the message for the reason.
      zh: Pod 无法调度；原因见消息。
    - words: [TerminationByKubelet, DeletionByTaintManager, EvictionByEvictionAPI, PreemptionByScheduler, DeletionByPodGC]
      en: "Why the Pod is being terminated: node shutdown or resource pressure, a taint, a drain, preemption, or cleanup after a node was lost."
      zh: Pod 被终止的原因：节点关机或资源不足、污点、drain、更高优先级的 Pod，或节点丢失后的清理。
    - words: [MinimumReplicasAvailable, NewReplicaSetAvailable]
      en: The Deployment has enough available Pods.
      zh: Deployment 所需的 Pod 已齐备。
    - words: [MinimumReplicasUnavailable]
      en: Too few of the Deployment's Pods are available. Check their status.
      zh: Deployment 就绪的 Pod 太少：查看它的 Pod。
    - words: [ReplicaSetUpdated, NewReplicaSetCreated, FoundNewReplicaSet]
      en: The rollout is in progress.
      zh: 发布正在进行。
    - words: [Failed]
      en: An image could not be pulled, or a container could not be created or started; see the message.
      zh: 镜像拉取失败，或容器无法创建、启动；以消息为准。
    - words: [InspectFailed, ErrImageNeverPull]
      en: The image name is invalid, or the image is not on the node and the pull policy forbids pulling it.
      zh: 无法使用该镜像：名称不合法，或节点上没有而又不允许拉取。
    - words: [FailedSync]
      en: The kubelet could not sync the Pod to its desired state; see the other events.
      zh: kubelet 未能使 Pod 达到期望状态；原因见相邻的事件。
    - words: [FailedPostStartHook, FailedPreStopHook]
      en: The `postStart` or `preStop` hook failed.
      zh: "`postStart` 或 `preStop` 钩子失败。"
    - words: [ExceededGracePeriod]
      en: The container runtime did not kill the Pod within the grace period.
      zh: 容器运行时未能在宽限期内终止 Pod。
    - words: [Evicted]
      en: The Pod was evicted, usually because the node ran low on memory, disk or process IDs.
      zh: Pod 被驱逐，通常是因为节点内存、磁盘或进程号不足。
    - words: [OOMKilling]
      en: "Reported by node-problem-detector: the kernel killed a process because memory ran out."
      zh: 由 node-problem-detector 报告：内核因内存不足终止了进程。
    - words: [NodeHasInsufficientMemory, NodeHasDiskPressure, NodeHasInsufficientPID, KubeletHasInsufficientMemory, KubeletHasDiskPressure, KubeletHasInsufficientPID]
      en: The node is low on memory, disk or process IDs.
      zh: 节点内存、磁盘或进程号不足。
    - words: [NodeNotSchedulable]
      en: The node was cordoned.
      zh: 节点已标记为不可调度（cordon）。
    - words: [ContainerGCFailed]
      en: The kubelet could not remove dead containers, usually because the container runtime is unresponsive.
      zh: kubelet 无法清理已结束的容器；多半是容器运行时没有响应。
    - words: [FailedPodSandBoxStatus]
      en: The runtime cannot report the state of the Pod's sandbox.
      zh: 运行时无法给出 Pod 沙箱的状态。
    - words: [CIDRNotAvailable, CIDRAssignmentFailed]
      en: The node could not be assigned a Pod CIDR, usually because the cluster's range is exhausted.
      zh: 无法为该节点分配 Pod 网段，通常是因为集群的网段已分完。
    - words: [Killing]
      en: The kubelet is stopping a container because the Pod was deleted, a probe failed or the container's spec changed.
      zh: kubelet 正在终止容器：被删除、探针失败，或定义发生了变化。
    - words: [BackOff]
      en: The kubelet is waiting before it restarts a container or retries an image pull.
      zh: kubelet 正在等待，之后再重启容器或重新拉取镜像。
    - words: [Unhealthy]
      en: A probe failed. Repeated readiness failures remove the Pod from its Services; repeated liveness or startup failures restart the container.
      zh: 探针失败。就绪探针连续失败会把 Pod 移出 Service；存活探针和启动探针连续失败会重启容器。
    - words: [FailedMount]
      en: A volume cannot be mounted. Common causes are an unattached disk, a missing ConfigMap or Secret, or unresponsive storage.
      zh: 存储卷无法挂载：尚未挂接、缺少 ConfigMap 或 Secret，或存储服务没有响应。
    - words: [FailedAttachVolume]
      en: The disk cannot be attached to the node, usually because it is still attached to another node.
      zh: 磁盘无法挂接到节点，多半是仍挂接在另一个节点上。
    - words: [FailedCreatePodSandBox]
      en: The Pod's sandbox cannot be created, usually because the node's network plugin is failing.
      zh: 无法创建 Pod 沙箱；多半是该节点上的网络插件故障。
    - words: [SandboxChanged]
      en: The Pod's sandbox was lost and is being recreated, usually after a runtime restart or node reboot.
      zh: Pod 沙箱丢失，正在重建，常见于运行时或节点重启之后。
    - words: [NetworkNotReady]
      en: The node's network plugin is not ready.
      zh: 该节点上的网络插件尚未就绪。
    - words: [FailedCreate]
      en: A controller cannot create a Pod. Common causes are a quota, admission control, a webhook or a missing ServiceAccount.
      zh: 控制器无法创建 Pod：配额、准入控制、Webhook 或缺少 ServiceAccount。
    - words: [FailedKillPod]
      en: The Pod cannot be stopped cleanly, usually because the network plugin failed to tear down its network.
      zh: 无法正常终止 Pod；多半是网络插件未能拆除其网络。
    - words: [EvictionThresholdMet]
      en: Memory or disk crossed an eviction threshold. The kubelet is reclaiming resources and may evict Pods.
      zh: 内存或磁盘达到阈值，kubelet 正在回收资源，可能会驱逐 Pod。
    - words: [FreeDiskSpaceFailed, ImageGCFailed]
      en: The kubelet could not free enough disk space by deleting images.
      zh: kubelet 清理镜像后仍未腾出足够的磁盘空间。
    - words: [SystemOOM]
      en: The whole node ran out of memory, and the kernel killed a process.
      zh: 整个节点内存耗尽，内核终止了某个进程。
    - words: [Rebooted]
      en: The node was rebooted.
      zh: 节点重启过。
    - words: [NodeNotReady]
      en: The node is no longer ready. By default, its Pods are evicted after about five minutes.
      zh: 节点变为未就绪；默认约五分钟后其上的 Pod 会被驱逐。
    - words: [TaintManagerEviction]
      en: The Pod is being evicted because it does not tolerate a taint on its node, or the eviction was cancelled; see the message.
      zh: Pod 不容忍节点上的某个污点，因此被驱逐，或者该驱逐已取消；以消息为准。
    - words: [DNSConfigForming]
      en: The node's resolv.conf has more nameservers or search domains than Kubernetes supports. The extra entries are ignored.
      zh: 节点 resolv.conf 中的域名服务器或搜索域超出 Kubernetes 支持的数量，多余的被忽略。
    - words: [InvalidDiskCapacity]
      en: The kubelet cannot determine the image file system's capacity yet. This is normal at startup.
      zh: kubelet 暂时无法获知镜像磁盘的容量；启动时出现属正常。
    - words: [FailedMapVolume, VolumeResizeFailed, FileSystemResizeFailed]
      en: The kubelet could not map or expand the volume; see the message.
      zh: kubelet 无法映射或扩展存储卷，消息中有原因。
    - words: [Provisioning, ProvisioningSucceeded, Resizing, FileSystemResizeRequired, FileSystemResizeSuccessful]
      en: Normal volume provisioning or expansion events.
      zh: 制备或扩容存储卷的正常步骤。
    - words: [WaitForPodScheduled]
      en: The PVC is waiting for its Pod to be scheduled. This is normal.
      zh: PVC 等待使用它的 Pod 分配到节点，这是正常的。
    - words: [ClaimLost, ClaimMisbound, VolumeMismatch]
      en: "The PVC and PV do not match: the PV no longer exists, is bound to another PVC or does not satisfy the request."
      zh: PVC 与 PV 不匹配：PV 已不存在、属于别的 PVC，或不符合要求。
    - words: [VolumeFailedDelete]
      en: The PVC was deleted, but the backing storage could not be.
      zh: PVC 已删除，但后端存储删除失败。
    - words: [ProvisioningFailed]
      en: A volume could not be provisioned for the PVC; see the message.
      zh: 无法为 PVC 创建存储卷；消息中有原因。
    - words: [ExternalProvisioning]
      en: The PVC is waiting for an external provisioner. It stays Pending if the provisioner is not running.
      zh: PVC 正在等待外部制备器创建存储卷。如果该制备器没有运行，会一直等下去。
    - words: [WaitForFirstConsumer]
      en: The PVC is waiting for a Pod to use it. This is normal.
      zh: PVC 等待第一个使用它的 Pod，这是正常的。
    - words: [FailedBinding]
      en: No PV matches the PVC, and there is no StorageClass to provision one.
      zh: 没有匹配的 PV，也没有 StorageClass 可以创建。
    - words: [FailedGetResourceMetric, FailedGetContainerResourceMetric, FailedComputeMetricsReplicas]
      en: The HPA cannot fetch metrics, usually because metrics-server is unavailable or the containers have no requests.
      zh: HPA 取不到指标：通常是 metrics-server 不可用，或容器没有设置 requests。
    - words: [FailedGetExternalMetric, FailedGetPodsMetric, FailedGetObjectMetric]
      en: "The HPA cannot fetch a custom metric: the metrics adapter is missing or does not serve that metric."
      zh: HPA 取不到自定义指标：缺少指标适配器，或适配器中没有该指标。
    - words: [FailedGetScale, FailedUpdateScale, FailedRescale]
      en: The HPA cannot read or update the replica count, usually because its target does not exist.
      zh: HPA 无法读取或修改副本数：多半是目标不存在。
    - words: [SuccessfulRescale, ValidMetricFound, SucceededGetScale, ReadyForNewScale, SucceededRescale, DesiredWithinRange, ScaleDownStabilized]
      en: The HPA is working normally. Scale-down is delayed by a stabilisation window.
      zh: HPA 工作正常；缩容之前会先等待。
    - words: [TooManyReplicas, TooFewReplicas]
      en: The HPA's desired replica count is above its maximum or below its minimum.
      zh: HPA 期望的副本数高于最大值，或低于最小值。
    - words: [ScalingDisabled]
      en: The HPA is inactive because its target was scaled to 0.
      zh: 目标被缩容到 0，HPA 已停用。
    - words: [NoPods]
      en: The PDB matches no Pods. Check its selector.
      zh: PDB 没有匹配到 Pod：检查选择算符。
    - words: [SufficientPods, InsufficientPods]
      en: Whether the PDB currently allows an eviction.
      zh: PDB 当前是否允许驱逐 Pod。
    - words: [ScaleDown, DeletionCandidate]
      en: The cluster autoscaler is removing the node, or is about to, because it is underutilised.
      zh: 节点利用率低，集群自动扩缩正在（或即将）移除它。
    - words: [FailedToScaleUpGroup, ScaleUpFailed]
      en: The cloud provider failed to create the node that the autoscaler requested.
      zh: 云平台没有提供自动扩缩所请求的节点。
    - words: [MissSchedule, TooManyMissedTimes]
      en: The CronJob missed a scheduled run, usually because the controller was down or `startingDeadlineSeconds` is too short.
      zh: CronJob 错过了执行时间：通常是控制器停过，或 `startingDeadlineSeconds` 太短。
    - words: [JobAlreadyActive]
      en: The CronJob skipped a run because the previous one is still running and `concurrencyPolicy` is `Forbid`.
      zh: 上一个 Job 仍在运行，而 `concurrencyPolicy` 为 `Forbid`，因此没有启动新的 Job。
    - words: [UnparseableSchedule, InvalidSchedule, UnknownTimeZone]
      en: The CronJob's schedule or time zone is invalid, so it never runs.
      zh: CronJob 的时间表或时区无效：它永远不会执行。
    - words: [FailedNeedsStart]
      en: The controller could not determine when the CronJob is due.
      zh: 控制器无法判断 CronJob 何时该执行。
    - words: [SyncLoadBalancerFailed, FailedBuildModel, FailedDeployModel, AllocationFailed]
      en: The Service's load balancer could not be created. Check cloud permissions, quotas, subnets and free addresses.
      zh: 无法为 Service 创建负载均衡器：云上的权限、配额、子网或地址有问题。
    - words: [IPAddressNotAllocated, ClusterIPNotAllocated]
      en: A Service's IP was not recorded as allocated, and the API server repaired the record. This is usually harmless after a restart.
      zh: Service 的地址未登记为已分配，API Server 已修复；重启后出现一般无害。
    - words: [FailedDiscoveryCheck, MissingEndpoints, EndpointsNotFound, ServiceNotFound]
      en: The Service behind the APIService is missing, has no ready Pods or is not responding.
      zh: 对 APIService：其后端 Service 不存在、没有就绪的 Pod，或没有响应。
    - words: [BackoffLimitExceeded]
      en: The Job reached its `backoffLimit` and will not be retried.
      zh: Job 失败次数达到 `backoffLimit`，不再重试。
    - words: [ProgressDeadlineExceeded]
      en: The rollout made no progress within `progressDeadlineSeconds` (10 minutes by default).
      zh: 发布超过 `progressDeadlineSeconds`（默认 10 分钟）没有进展。
    - words: [LeaderElection]
      en: A controller became the leader. Frequent elections mean that leases are being lost.
      zh: 某个控制器成为领导者。频繁出现说明租约不断丢失。

# Exit codes: above 128, they are 128 plus the number of a signal.
- category: exit
  entries:
    - words: ["0"]
      en: The process exited successfully. For a long-running container, any exit is unexpected.
      zh: 正常退出。但需要持续运行的容器根本不应该退出。
    - words: ["1"]
      en: Application error. Check the last lines of the log.
      zh: 程序自身出错：看日志的最后几行。
    - words: ["2"]
      en: Usually a Go panic, invalid arguments or a shell syntax error.
      zh: 通常是 Go 程序发生 panic、参数错误，或 shell 脚本有语法错误。
    - words: ["126"]
      en: The command was found but is not executable.
      zh: 找到了命令但无法执行：不是可执行文件，或没有权限。
    - words: ["127"]
      en: The command was not found in the image.
      zh: 镜像中找不到该命令。
    - words: ["128"]
      en: The container could not be started, or returned an invalid exit code.
      zh: 容器未能启动，或返回了无效的退出码。
    - words: ["130"]
      en: Killed by SIGINT, for example by Ctrl-C.
      zh: 被 SIGINT 终止，相当于 Ctrl-C。
    - words: ["134"]
      en: "Killed by SIGABRT: the process aborted."
      zh: 被 SIGABRT 终止：程序主动中止。
    - words: ["137"]
      en: Killed by SIGKILL, usually by the OOM killer (reason OOMKilled) or by the kubelet after the grace period.
      zh: 被 SIGKILL 终止：内存不足时由内核终止（原因为 OOMKilled），或宽限期过后由 kubelet 终止。
    - words: ["139"]
      en: "Killed by SIGSEGV: a segmentation fault (invalid memory access)."
      zh: 被 SIGSEGV 终止：程序访问了非法内存。
    - words: ["143"]
      en: Killed by SIGTERM, for example after the Pod was deleted or a liveness probe failed.
      zh: 被 SIGTERM 终止：收到终止请求，例如被删除或存活探针失败。
    - words: ["255"]
      en: The process returned -1, or the container was lost when its node went down.
      zh: 程序返回了 -1，或容器随节点一起丢失。

# Signals; exit codes above 128 without an entry of their own are explained from here.
- category: signal
  entries:
    - words: ["1", SIGHUP]
      en: The terminal was closed. Many servers reload their configuration on this signal.
      zh: 终端断开；许多服务收到后会重新读取配置。
    - words: ["2", SIGINT]
      en: Interrupted, for example by Ctrl-C.
      zh: 被中断，相当于 Ctrl-C。
    - words: ["3", SIGQUIT]
      en: Quit with a dump. Go programs print all goroutine stacks.
      zh: 被要求退出并输出转储；Go 程序会打印所有 goroutine。
    - words: ["4", SIGILL]
      en: Illegal instruction, usually because the image was built for a different or newer CPU.
      zh: CPU 不支持某条指令：多半是镜像针对其他或更新的 CPU 编译。
    - words: ["6", SIGABRT]
      en: The process aborted.
      zh: 程序主动中止。
    - words: ["7", SIGBUS]
      en: Mapped memory could not be accessed, usually because `/dev/shm` is full or a file was truncated.
      zh: 无法访问映射的内存：多半是 `/dev/shm` 已满，或文件被截断。
    - words: ["8", SIGFPE]
      en: An arithmetic error such as a division by zero.
      zh: 除以零之类的运算错误。
    - words: ["9", SIGKILL]
      en: Killed immediately, with no chance to clean up.
      zh: 被立即终止，没有机会清理。
    - words: ["11", SIGSEGV]
      en: "Segmentation fault: the process accessed invalid memory."
      zh: 程序访问了非法内存。
    - words: ["13", SIGPIPE]
      en: The process wrote to a closed pipe or connection.
      zh: 向对端已关闭的连接或管道写入。
    - words: ["15", SIGTERM]
      en: A request to shut down gracefully within the grace period (30 seconds by default).
      zh: 收到终止请求，宽限期开始计时（默认 30 秒）。

# Kinds of objects, by the name in `kind:`.
- category: kind
  entries:
    - words: [Pod]
      en: Usually created from a template by a workload. A standalone Pod is not replaced if it is lost.
      zh: 一般由工作负载按模板创建；手工创建的丢失后不会重建。
    - words: [Node, 节点]
      en: Registered by the kubelet. If the machine is permanently removed and no cloud controller cleans up, delete the Node object manually.
      zh: 由 kubelet 注册。机器不再使用后，如果没有云控制器清理，需要手工删除这个对象。
    - words: [Namespace, 命名空间]
      en: A scope for names, permissions and quotas. A deleted namespace stays Terminating until everything in it is deleted.
      zh: 集群中的一个分区，名称、权限和配额各自独立。里面有资源删不掉时，会一直处于 Terminating。
    - words: [Service]
      en: A stable address for the Pods that match its selector. If none are ready, the Service has no endpoints and connections fail.
      zh: 为选择算符匹配的 Pod 提供稳定的地址。没有就绪的 Pod 就没有端点，连接会失败。
    - words: [Endpoints]
      en: The addresses behind a Service, maintained by a controller. If empty, no matching Pod is ready. Deprecated since 1.33 in favour of EndpointSlice.
      zh: Service 背后的地址，由控制器维护。为空说明没有匹配且就绪的 Pod。自 1.33 起已弃用，由 EndpointSlice 取代。
    - words: [EndpointSlice, 端点切片]
      en: The addresses behind a Service, up to 100 per slice by default, maintained by a controller and read by kube-proxy.
      zh: Service 背后的地址，由控制器维护，默认每份最多 100 个；kube-proxy 读取的就是它。
    - words: [Deployment]
      en: Keeps a set number of identical Pods running and rolls out changes gradually, with one ReplicaSet per revision. The rollout stalls if new Pods do not become ready.
      zh: 维持一定数量的相同 Pod，更新时逐步替换，每个版本对应一个 ReplicaSet。新 Pod 不就绪，发布就会停住。
    - words: [ReplicaSet]
      en: Keeps a set number of identical Pods running. A Deployment creates one per revision and keeps old ones at 0 replicas for rollbacks.
      zh: 维持一定数量的相同 Pod。Deployment 为每个版本创建一个，旧的保留为 0 个副本，用于回滚。
    - words: [ReplicationController]
      en: The predecessor of the ReplicaSet; use a Deployment instead.
      zh: ReplicaSet 的前身，应改用 Deployment。
    - words: [DaemonSet]
      en: Runs one Pod on each selected node, for network, storage or monitoring agents. It skips nodes with taints that it does not tolerate.
      zh: 在选定的每个节点上运行一个 Pod，用于网络、存储、监控等代理。节点上有不容忍的污点时不会运行。
    - words: [StatefulSet]
      en: Runs Pods with stable names and their own volumes, typically for databases. By default they start in order, so a Pod that is not ready blocks the next.
      zh: Pod 名称固定、各有自己的卷，默认依次启动，常用于数据库。前一个不就绪，后一个就不会启动。
    - words: [Job]
      en: Runs Pods until the required number succeed. The Job fails when it reaches `backoffLimit` or `activeDeadlineSeconds`.
      zh: 运行 Pod，直到成功的数量足够。达到 `backoffLimit` 或 `activeDeadlineSeconds` 即失败。
    - words: [CronJob]
      en: Creates Jobs on a schedule, in the controller manager's time zone unless `timeZone` is set. While suspended, it creates none.
      zh: 按时间表创建 Job；未设置 `timeZone` 时以控制器管理器的时区为准。挂起期间不会创建。
    - words: [ConfigMap]
      en: Configuration for Pods, as files or environment variables. A container cannot start if a required ConfigMap or key is missing. Environment variables update only on a restart.
      zh: 给 Pod 的配置，以文件或环境变量提供。缺少必需的 ConfigMap 或键，容器无法启动。环境变量要重启后才会更新。
    - words: [Secret]
      en: "Like a ConfigMap, but for passwords and keys. Base64 is not encryption: anyone with read access can decode the values."
      zh: 与 ConfigMap 类似，用于密码和密钥。base64 不是加密：有读权限就能看到内容。
    - words: [ServiceAccount, 服务账号]
      en: The identity a Pod uses to call the API. Every namespace has one named `default`. Permissions come from role bindings.
      zh: Pod 访问 API 时的身份。每个命名空间都有 `default`；权限来自各种绑定。
    - words: [Event, 事件]
      en: A report from a component about an object. Events expire after an hour by default.
      zh: 组件对某个对象的记录，默认一小时后删除。
    - words: [Ingress]
      en: Routes HTTP requests to Services by host and path. It needs an Ingress controller.
      zh: 按主机名和路径把 HTTP 请求转给 Service。需要有 Ingress 控制器才起作用。
    - words: [IngressClass]
      en: Selects the controller that serves an Ingress. An Ingress without a class uses the default IngressClass, if any.
      zh: 指定由哪个控制器处理 Ingress。没有写明的 Ingress 使用默认的 IngressClass（如果有）。
    - words: [NetworkPolicy, 网络策略]
      en: Defines the traffic that the selected Pods can send or receive. Other traffic in the covered directions is dropped. Requires a network plugin that enforces policies.
      zh: 规定所选 Pod 可以收发的流量；在它涉及的方向上，其余流量会被丢弃。只有网络插件支持时才生效。
    - words: [PersistentVolumeClaim, 持久卷申领]
      en: A request for storage. The PVC and its Pod stay Pending until a matching volume is found or provisioned.
      zh: Pod 对存储的申请。匹配到或制备出卷之前一直是 Pending，使用它的 Pod 也跟着等待。
    - words: [PersistentVolume, 持久卷]
      en: Storage for one PVC, created by a provisioner or manually. With the `Retain` reclaim policy, it stays Released after the PVC is deleted.
      zh: 供一个 PVC 使用的存储，由制备器或管理员创建。回收策略为 `Retain` 时，PVC 删除后停留在 Released。
    - words: [StorageClass, 存储类]
      en: Defines which driver provisions volumes, and with what parameters. A PVC that names no StorageClass uses the default one.
      zh: 规定卷由哪个驱动、按什么参数制备。PVC 未指定时使用默认的 StorageClass。
    - words: [VolumeAttachment]
      en: Records that a volume is attached to a node. A stale attachment to a lost node can block other nodes from using the volume.
      zh: 表示某个卷挂接在某个节点上。残留在失联节点上时，其他节点可能无法使用该卷。
    - words: [CSINode]
      en: Lists the storage drivers registered on a node. Volumes cannot be mounted on the node unless their driver is listed.
      zh: 节点上运行的存储驱动，由 kubelet 写入。这里没有的驱动无法在该节点上挂载卷。
    - words: [CSIDriver]
      en: A storage driver and its properties, such as whether its volumes must be attached.
      zh: 存储驱动及其使用方式，例如卷是否需要挂接。
    - words: [HorizontalPodAutoscaler]
      en: Scales the replica count on CPU, memory or other metrics, every 15 seconds by default. It cannot scale without metrics.
      zh: 按 CPU、内存等指标调整副本数，默认每 15 秒一次。取不到任何指标时不会伸缩。
    - words: [PodDisruptionBudget, Pod 干扰预算]
      en: Limits how many of an application's Pods a drain can evict at once. The drain blocks while 0 disruptions are allowed.
      zh: 限制 drain 时同一应用最多同时驱逐几个 Pod。允许数为 0 时，drain 会一直等待。
    - words: [ResourceQuota, 配额, 资源配额]
      en: Limits a namespace's total resource usage. If it covers CPU or memory, Pods that do not specify those resources are rejected.
      zh: 命名空间的用量上限，超出即拒绝。限制了 CPU 或内存后，没有设置它们的 Pod 也会被拒绝。
    - words: [LimitRange, 限制范围]
      en: Sets default, minimum and maximum resources for containers in a namespace. Pods outside the range are rejected.
      zh: 命名空间内容器资源的默认值、最小值和最大值，超出范围的 Pod 会被拒绝。
    - words: [Lease, 租约]
      en: A timestamped heartbeat, used by nodes (in `kube-node-lease`) and for leader election (in `kube-system`). A holder that stops renewing is considered down.
      zh: 带时间的心跳：节点的在 `kube-node-lease`，领导者的在 `kube-system`。不再续约，持有者就视为失联。
    - words: [Role, 角色]
      en: A set of permissions in one namespace. Permissions are additive; there are no deny rules.
      zh: 一个命名空间内的权限，只能叠加，不能禁止。
    - words: [RoleBinding]
      en: Grants a Role or ClusterRole to users and ServiceAccounts in one namespace.
      zh: 在一个命名空间内，把 Role 或 ClusterRole 授予用户和 ServiceAccount。
    - words: [ClusterRole]
      en: A set of permissions that can be granted cluster-wide or in any namespace. `cluster-admin` allows everything.
      zh: 针对整个集群的权限，也可在任意命名空间内授予。`cluster-admin` 可以做任何事。
    - words: [ClusterRoleBinding]
      en: Grants a ClusterRole in all namespaces. Check who has `cluster-admin`.
      zh: 在所有命名空间授予 ClusterRole。留意谁拥有 `cluster-admin`。
    - words: [CustomResourceDefinition, 自定义资源, 定制资源定义]
      en: Adds a kind to the API, usually handled by an operator. Deleting it deletes every object of that kind.
      zh: 为 API 增加一种资源，通常由相应的 Operator 处理。删除它会删掉该类型的所有对象。
    - words: [APIService]
      en: "Registers the server for an API group: the API server itself or an extension such as metrics-server. An unavailable APIService blocks namespace deletion."
      zh: 某个 API 组由谁提供：API Server，或 metrics-server 之类的扩展。不可用期间，命名空间删不掉。
    - words: [MutatingWebhookConfiguration]
      en: A webhook that can modify objects before they are stored. If it is unreachable and `failurePolicy` is `Fail`, requests are rejected.
      zh: 可在对象保存之前修改它的 Webhook。没有响应且 `failurePolicy` 为 `Fail` 时，请求会被拒绝。
    - words: [ValidatingWebhookConfiguration]
      en: A webhook that can reject objects before they are stored. If it is unreachable and `failurePolicy` is `Fail`, requests are rejected.
      zh: 可在对象保存之前拒绝它的 Webhook。没有响应且 `failurePolicy` 为 `Fail` 时，请求会被拒绝。
    - words: [CertificateSigningRequest, 证书签名请求]
      en: A request to sign a certificate, usually from a kubelet. It stays Pending until a controller or an administrator approves it.
      zh: 请求集群签发证书，多见于 kubelet。由控制器或管理员批准之前一直是 Pending。
    - words: [PriorityClass, 优先级类]
      en: Sets Pod priority. When resources are scarce, higher-priority Pods can preempt lower-priority ones.
      zh: Pod 的优先级。资源不足时，会为高优先级的 Pod 抢占低优先级的。
    - words: [RuntimeClass, 运行时类]
      en: Selects the runtime for a Pod, such as gVisor. The Pod cannot start on a node without that runtime.
      zh: 指定 Pod 使用的运行时，例如 gVisor。节点上没有该运行时，Pod 就无法启动。
    - words: [ComponentStatus]
      en: The legacy health check for the scheduler, controller manager and etcd, deprecated since 1.19. It checks the scheduler and controller manager only on the API server's host.
      zh: 调度器、控制器管理器和 etcd 的旧健康列表，自 1.19 起已弃用。调度器和控制器管理器只在 API Server 所在主机上检查。
    - words: [Cluster, 集群]
      en: A set of nodes and their workloads, managed through one API.
      zh: 由同一个 API 管理的全部节点和其上运行的一切。
    - words: [ClusterOperator, clusteroperators, co]
      en: An OpenShift component that reports whether it is available, progressing or degraded.
      zh: OpenShift 的平台组件，会报告自己是否可用、更新中或降级。
    - words: [MachineConfigPool, machineconfigpools, mcp]
      en: A group of OpenShift nodes that share a role and machine configuration. Degraded means a node failed to apply the configuration.
      zh: OpenShift 中同一角色的一组节点，系统配置统一下发。Degraded 表示有节点应用失败。

# Terms, in both languages.
- category: term
  entries:
    - words: [taint, taints, 污点]
      en: Keeps Pods off a node unless they tolerate it. The `NoExecute` effect also evicts Pods that are already running.
      zh: 使不容忍它的 Pod 不会调度到该节点。效果为 `NoExecute` 时，还会驱逐已在运行的 Pod。
    - words: [toleration, tolerations, 容忍度]
      en: Lets a Pod run on nodes with a matching taint.
      zh: 允许 Pod 运行在带有匹配污点的节点上。
    - words: [liveness probe, livenessProbe, 存活探针]
      en: A health check. After repeated failures, the kubelet restarts the container.
      zh: 连续多次失败后，kubelet 会重启容器。
    - words: [readiness probe, readinessProbe, 就绪探针]
      en: While this probe fails, the Pod receives no Service traffic.
      zh: 失败期间，Pod 不会收到 Service 的流量。
    - words: [startup probe, startupProbe, 启动探针]
      en: Delays the other probes until it succeeds. If it does not succeed in time, the kubelet restarts the container.
      zh: 成功之前，其他探针不会运行。迟迟不成功时，kubelet 会重启容器。
    - words: [container, containers, 容器]
      en: An isolated process with its own file system and resource limits, started from an image.
      zh: 与其他程序隔离运行的程序，有自己的文件系统和资源限制，由镜像启动。
    - words: [image, images, 镜像]
      en: An application packaged with its files and stored in a registry. It is identified by name and tag, such as `nginx:1.27`.
      zh: 程序及其全部文件的打包，存放在镜像仓库中，以名称和标签标识，例如 `nginx:1.27`。
    - words: [replica, replicas, 副本]
      en: One of several identical Pods that share the work.
      zh: 分担同一工作的多个相同 Pod 中的一个。
    - words: [controller, controllers, 控制器]
      en: A control loop that continuously reconciles actual state with desired state.
      zh: 不断比较期望状态与实际状态并补齐差距的程序。
    - words: [leader, leader election, 领导者]
      en: The one active replica among several. If it stops renewing its lease, another replica takes over.
      zh: 多个副本中负责工作的那一个。它不再续约时，由另一个接替。
    - words: [init container, init containers, initContainers, Init 容器]
      en: Runs to completion before the app containers start. If it fails, they do not start.
      zh: 在普通容器启动之前运行，并且必须成功结束。失败时，普通容器只能等待。
    - words: [sidecar, sidecar container, sidecars, 边车, 边车容器, sidecar 容器]
      en: A helper container, such as a proxy, that runs alongside the main container in a Pod.
      zh: 在同一个 Pod 中辅助主容器的容器，例如代理。
    - words: [affinity, node affinity, anti-affinity, 亲和性]
      en: "Required or preferred placement rules for a Pod: on nodes with certain labels, or near or away from other Pods."
      zh: Pod 必须或最好运行在哪里：带有某些标签的节点，靠近或远离其他 Pod。
    - words: [node selector, nodeSelector, 节点选择算符]
      en: The labels that a node must have to run the Pod.
      zh: 节点必须带有这些标签，Pod 才能在上面运行。
    - words: [cordon, cordoned, 不可调度]
      en: Marks a node as unschedulable. Existing Pods keep running. Undo it with `kubectl uncordon`.
      zh: 标记为不可调度的节点不再接收新的 Pod，已有的继续运行。用 `kubectl uncordon` 解除。
    - words: [drain, drained, 腾空, 排空]
      en: Prepares a node for maintenance by cordoning it and evicting its Pods, subject to their PDBs.
      zh: 为维护排空节点：标记为不可调度，并在 PDB 允许的范围内驱逐其上的 Pod。
    - words: [finalizers, finalizer]
      en: A marker that blocks an object's deletion until cleanup has finished and the marker is removed.
      zh: 对象上的标记，表示还有清理工作未完成。标记移除之前，对象不会被删除。
    - words: [operator, operators, Operator 模式]
      en: A controller that installs, upgrades and repairs an application based on custom resources.
      zh: 按自定义资源的描述来安装、升级和修复某个应用的程序。
    - words: [kubeconfig, kubeconfig 文件]
      en: The file that holds the cluster address and your credentials, usually `~/.kube/config`.
      zh: 写有集群地址和凭据的文件，一般是 `~/.kube/config`。
    - words: [workload, workloads, 工作负载]
      en: "An object that creates and replaces Pods: a Deployment, StatefulSet, DaemonSet, Job or CronJob."
      zh: 创建和替换 Pod 的对象：Deployment、StatefulSet、DaemonSet、Job 或 CronJob。
    - words: [502 Bad Gateway, "502", HTTP 502, 502 错误]
      en: The ingress controller got no valid response from the Pod. Usually the Service's `targetPort` is wrong, or the Pod crashed or stopped during the request. The controller's log shows the address that it tried.
      zh: Ingress 控制器没有从 Pod 得到有效响应。通常是 Service 的 `targetPort` 有误，或 Pod 在请求期间崩溃或停止。控制器的日志会显示它尝试连接的地址。
    - words: [503 Service Unavailable, "503", HTTP 503, 503 错误]
      en: "From an ingress controller, this usually means the Service has no ready Pods: the selector matches none, or their readiness probes fail. Check the addresses in `kubectl get endpointslices -A`."
      zh: 来自 Ingress 控制器时，通常表示 Service 没有就绪的 Pod：选择算符没有匹配到 Pod，或就绪探针失败。请检查 `kubectl get endpointslices -A` 中的地址。
    - words: [504 Gateway Timeout, "504", HTTP 504, 504 错误]
      en: The request from the ingress controller to the Pod timed out. Either the application is too slow, or a NetworkPolicy or firewall is dropping packets.
      zh: Ingress 控制器发往 Pod 的请求超时。可能是应用响应太慢，也可能是 NetworkPolicy 或防火墙丢弃了数据包。
    - words: [ndots]
      en: An option in `/etc/resolv.conf`, set to 5 in Pods by default. A name with fewer dots is first tried with each search domain, which slows down lookups of external names. End the name with a dot, or lower the value in `dnsConfig.options`.
      zh: 写在 `/etc/resolv.conf` 中的选项，在 Pod 中默认为 5。点数少于该值的名称会先逐个拼接搜索域查询，因此外部域名解析变慢。可在名称末尾加一个点，或在 `dnsConfig.options` 中调低该值。
    - words: [Gateway API, HTTPRoute, GatewayClass, 网关 API]
      en: "The successor to Ingress: a GatewayClass selects the controller, a Gateway opens ports, and an HTTPRoute sends requests to Services. Its CRDs and a controller must be installed. If a route does not work, check its `Accepted` and `ResolvedRefs` conditions."
      zh: Ingress 的后继者：GatewayClass 指定控制器，Gateway 开放端口，HTTPRoute 把请求转给 Service。需要安装相应的 CRD 和控制器。路由不生效时，请检查它的 `Accepted` 和 `ResolvedRefs` 状况。
    - words: [rolling update, rollout, 滚动更新]
      en: Gradually replaces old Pods with new ones so that the application stays available.
      zh: 用新 Pod 逐步替换旧 Pod，让应用始终可用。
