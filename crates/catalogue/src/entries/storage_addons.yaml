# Storage and backup add-ons: Longhorn, Rook and Ceph, cloud disks, NFS, Velero.
# docs/catalogue.md describes the format.

# Longhorn.

- id: longhorn-not-ready
  source: longhorn/longhorn-manager csi/controller_server.go; longhorn/longhorn-manager csi/node_server.go; longhorn/longhorn-manager controller/volume_controller.go
  severity: critical
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'volume {volume} is not ready for workloads'
    - 'volume {volume} failed to attach to node {machine} with attachmentID'
    - 'Action [attach] not available'
    - 'is not ready, couldn''t attach volume {volume} to it'
    - 'volume {volume} in state {state} is not ready for workloads'
    - 'volume {volume} share not yet available'
    - 'volume {volume} hasn''t been attached yet'
    - 'no healthy or scheduled replica for starting'
  brief: [Volume cannot be attached, 无法挂接卷]
  en:
    title: 'the Longhorn volume {volume|for this pod} cannot be attached yet'
    why: Common causes are no healthy replica, a restore in progress, unscheduled replicas, or a node that is not ready. A ReadWriteMany volume also needs its share-manager pod.
    fix: Check the volume's state and conditions. If it is Faulted, salvage a replica in the Longhorn UI; do not delete the volume.
  zh:
    title: '{volume|该 Pod 的} Longhorn 卷尚无法挂接'
    why: 常见原因是没有健康的副本、正在恢复、副本未能调度，或节点未就绪。ReadWriteMany 卷还需要其 share-manager Pod。
    fix: 查看该卷的状态和状况。如果是 Faulted，请在 Longhorn 界面中抢救（salvage）副本，不要删除卷。
  next:
    - kubectl describe volumes.longhorn.io {volume} -n longhorn-system
    - kubectl get nodes.longhorn.io -n longhorn-system
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : rpc error: code = Aborted desc = volume pvc-3f6b1c9e is not ready for workloads'
    - 'rpc error: code = Internal desc = Action [attach] not available'

- id: longhorn-engine-missing
  source: longhorn/longhorn-manager manager/volume.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'data engine … image {image} is not ready on node {machine}'
    - 'because the engine image {image} is not deployed on'
    - 'because the data engine image {image} is not deployed on'
    - 'failed to attach to node {target} with attachmentID … because the engine image {image} is not deployed on'
    - 'failed to attach to node {target} with attachmentID … because the data engine image {image} is not deployed on'
  short_why: [2]
  en:
    title: 'the Longhorn engine image {image} is not deployed on {machine|a required node}'
    why: Without it, the volume cannot be attached and its engine cannot be upgraded. Usually a taint keeps the engine-image pod off the node, or the image pull failed.
    fix: Get the engine-image pod running on the node where the volume attaches and on the nodes of its replicas.
  zh:
    title: 'Longhorn 引擎镜像 {image} 未部署到 {machine|所需节点} 上'
    why: 没有该镜像，卷就无法挂接，其引擎也无法升级。通常是污点使 engine-image Pod 无法调度到该节点，或镜像拉取失败。
    fix: 让 engine-image Pod 在卷要挂接的节点及其各副本所在的节点上运行。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'cannot attach volume pvc-1 because the engine image longhornio/longhorn-engine:v1.5.1 is not deployed on at least one of the the replicas'' nodes or the node that the volume is going to attach to'
    - 'data engine v1 image longhornio/longhorn-engine:v1.10.0 is not ready on node n3 for replica pvc-1-r-1 instance creation'

- id: longhorn-engine-silent
  source: unconfirmed
  severity: critical
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'timeout_handler: Timeout request {number} due to disconnection'
    - 'bs_longhorn_request({line}) fail to'
  en:
    title: I/O to a Longhorn volume fails because its engine is not responding
    why: Usually the disk, network or CPU is overloaded, the engine crashed, or the volume has no working replica.
    fix: Check the node's load and its instance-manager log, then reattach the volume.
  zh:
    title: Longhorn 卷的引擎没有响应，I/O 失败
    why: 通常是磁盘、网络或 CPU 过载，引擎崩溃，或该卷没有可用的副本。
    fix: 检查节点负载及其 instance-manager 的日志，然后重新挂接该卷。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'tgtd: bs_longhorn_request(111) fail to read at 0 for 4096'

- id: longhorn-no-space
  source: longhorn/longhorn-manager controller/volume_controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'precheck new replica failed: … insufficient storage'
    - 'replica scheduling failed: … insufficient storage'
    - 'volume {volume} cannot be scheduled due to lack of nodes or disks satisfied the space requirement'
    - 'precheck new replica failed: insufficient storage'
    - 'insufficient storage;precheck new replica failed'
    - 'insufficient storage; precheck new replica failed'
  en:
    title: no eligible Longhorn disk has enough schedulable space for a replica of the volume
    why: Each replica counts with the full size of the volume and, by default, needs its own node. Longhorn also reserves part of each disk, so the disk may not be full.
    fix: Add a disk or node, delete snapshots and volumes that you no longer need, or reduce the volume's replica count, which lowers redundancy.
  zh:
    title: 符合条件的 Longhorn 磁盘都没有足够的可调度空间存放该卷的副本
    why: 每个副本按卷的完整大小计算，且默认需要单独的节点。Longhorn 还会在每块磁盘上预留部分空间，因此磁盘未必已满。
    fix: 增加磁盘或节点，删除不再需要的快照和卷，或减少该卷的副本数（会降低冗余）。
  next:
    - kubectl describe nodes.longhorn.io -n longhorn-system
  samples:
    - 'precheck new replica failed: insufficient storage'

- id: longhorn-disk-unused
  source: longhorn/longhorn-manager controller/node_controller.go
  severity: warning
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'Disk {disk} on node {machine} is not ready: {reason...}'
    - 'Disk {disk} ({path}) on the node {machine} is not schedulable for more replica; {reason...}'
  en:
    title: 'Longhorn cannot schedule replicas on a disk of {machine}: {reason}'
    why: Existing volumes may stay degraded, and new volumes may fail to schedule.
    fix: If the disk is full, free up space or expand it. If it has free space, check its reserved storage and the over-provisioning setting. If it is not ready, check that it is mounted at the path in the Longhorn node's settings.
  zh:
    title: 'Longhorn 无法向 {machine} 的某个磁盘调度副本：{reason}'
    why: 已有的卷可能持续处于降级状态，新卷可能调度失败。
    fix: 如果磁盘已满，释放空间或扩容。如果仍有剩余空间，检查其预留空间和超额分配（over-provisioning）设置。如果磁盘未就绪，确认它已挂载到 Longhorn 节点设置中的路径。
  samples:
    - 'Disk default-disk-fd00(/var/lib/longhorn/) on node worker-3 is not ready: cannot find disk config file, maybe due to a mount error'

- id: longhorn-node-lacks
  source: longhorn/longhorn-manager controller/monitor/environment_check_monitor.go
  severity: warning
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Kernel modules {what...} are not loaded'
    - 'NFS clients {what...} not found. At least one should be enabled'
  en:
    title: 'the node lacks kernel support that some Longhorn volumes need: {what}'
    why: Encrypted volumes require dm_crypt, and ReadWriteMany volumes require an NFSv4 client.
    fix: Load the module with modprobe and add it to /etc/modules-load.d. Volumes that do not need it are unaffected.
  zh:
    title: 节点缺少部分 Longhorn 卷所需的内核支持：{what}
    why: 加密卷需要 dm_crypt，ReadWriteMany 卷需要 NFSv4 客户端。
    fix: 用 modprobe 加载模块，并写入 /etc/modules-load.d。不需要该模块的卷不受影响。
  samples:
    - 'Kernel modules [dm_crypt] are not loaded'

- id: longhorn-no-place
  source: longhorn/longhorn-manager controller/volume_controller.go; longhorn/longhorn-manager manager/volume.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'precheck new replica failed: {reason...}'
    - 'unable to attach volume {volume} to {node}: volume {same} not scheduled'
    - 'Replica Scheduling Failure'
    - 'volume {volume} has no scheduled replicas'
    - 'no replica scheduled'
  en:
    title: 'Longhorn cannot schedule a replica of the volume: {reason|see the volume''s conditions}'
    why: Usually too few nodes or disks are ready, have free space and carry the tags that the volume requires. By default, each replica needs its own node.
    fix: Restore or add nodes or disks, correct the tags, or reduce the volume's replica count, which lowers redundancy.
  zh:
    title: 'Longhorn 无法调度该卷的副本：{reason|见卷的状况}'
    why: 通常是已就绪、有剩余空间且带有卷所需标签的节点或磁盘不足。默认每个副本需要单独的节点。
    fix: 恢复或增加节点或磁盘，修正标签，或减少该卷的副本数（会降低冗余）。
  next:
    - kubectl get nodes.longhorn.io -n longhorn-system
  samples:
    - 'precheck new replica failed: nodes are unavailable'

- id: longhorn-object-failed
  source: longhorn/longhorn-manager controller/backing_image_controller.go; longhorn/longhorn-manager controller/backing_image_data_source_controller.go
  severity: warning
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to sync Longhorn {kind}: {reason...}'
    - 'Dropping Longhorn {what...} out of the queue: {reason...}'
    - 'Failed to sync Longhorn {what...} error="{reason...}"'
  en:
    title: 'Longhorn failed to reconcile a resource: {reason}'
    why: Longhorn retries, but volumes that depend on the resource may be unavailable.
    fix: 'Start by checking the Longhorn pods on the affected node.'
  zh:
    title: 'Longhorn 调谐资源失败：{reason}'
    why: Longhorn 会重试，但依赖该资源的卷可能不可用。
    fix: '先检查相关节点上的 Longhorn Pod。'
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'Dropping Longhorn replica out of the queue: failed to get instance manager for instance pvc-1-r-2'

- id: longhorn-copy-failed
  source: longhorn/longhorn-manager controller/engine_controller.go; longhorn/longhorn-manager controller/monitor/snapshot_monitor.go
  severity: warning
  site: [storage]
  role: outcome
  speakers: any
  patterns:
    - 'Detected replica {replica} ({address}) in error'
    - 'Detected corrupted replica {replica}'
    - 'Failed rebuilding replica with Address {replica}: {reason...}'
  en:
    title: 'the Longhorn replica {replica} has failed'
    why: If another replica is healthy, the volume keeps working and Longhorn rebuilds the failed one.
    fix: Check that the volume returns to Healthy. If replicas keep failing on one node, check its disk and network.
  zh:
    title: Longhorn 卷的一个副本出现故障（{replica}）
    why: 只要还有健康的副本，卷就能继续工作，Longhorn 会重建失败的副本。
    fix: 确认该卷恢复为 Healthy。如果某个节点上的副本反复出错，请检查其磁盘和网络。
  next:
    - kubectl get volumes.longhorn.io -n longhorn-system
  samples:
    - 'Detected replica pvc-3f6b1c9e-r-7d2a (10.244.2.9:10000) in error'

- id: longhorn-no-manager
  source: longhorn/longhorn-manager engineapi/instance_manager.go
  severity: critical
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'invalid Instance Manager {manager}, state'
  short_why: [2]
  en:
    title: 'the Longhorn instance manager {manager} is not running'
    why: Its engines and replicas are unavailable. Usually the pod is still starting, or its node is down or lacks the CPU that the pod requests.
    fix: Check the instance-manager pods and their nodes.
  zh:
    title: 'Longhorn 的 instance manager {manager} 未运行'
    why: 其上的引擎和副本不可用。通常是该 Pod 仍在启动，或其节点宕机、没有足够的 CPU 满足该 Pod 的请求。
    fix: 检查 instance-manager Pod 及其节点。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'fail to sync replica for longhorn-system/pvc-3f6b1c9e-r-7d2a: invalid Instance Manager instance-manager-r-6978a019, state: , IP: '

- id: longhorn-webhook-unreachable
  source: longhorn/longhorn-manager webhook/webhook.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'webhook service is not accessible on cluster after'
  en:
    title: longhorn-manager cannot reach its own webhook Service
    why: Usually pod traffic between nodes is blocked, or the Service name does not resolve.
    fix: Check the pod network between the nodes (firewall, CNI) and DNS.
  zh:
    title: longhorn-manager 无法访问自己的 Webhook Service
    why: 通常是节点之间的 Pod 流量被阻断，或该 Service 的名称无法解析。
    fix: 检查节点之间的 Pod 网络（防火墙、CNI）和 DNS。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'Error starting webhooks: admission webhook service is not accessible on cluster after 2m0s sec: timed out waiting for endpoint'

- id: longhorn-uninstall-flag
  source: longhorn/longhorn-manager controller/uninstall_controller.go
  severity: warning
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'deleting-confirmation-flag is set to'
    - 'Deleting confirmation flag is set to'
  en:
    title: Longhorn cannot be uninstalled while deleting-confirmation-flag is false
    why: 'The setting prevents accidental data loss: uninstalling deletes all Longhorn volumes.'
    fix: Back up the data you need, then set the value to true with `kubectl -n longhorn-system edit settings.longhorn.io deleting-confirmation-flag`.
  zh:
    title: Longhorn 的设置 deleting-confirmation-flag 为 false，因此不能卸载
    why: 该设置用于防止意外丢失数据：卸载会删除所有 Longhorn 卷。
    fix: 备份所需数据，然后执行 `kubectl -n longhorn-system edit settings.longhorn.io deleting-confirmation-flag`，将值改为 true。
  samples:
    - 'cannot uninstall Longhorn because deleting-confirmation-flag is set to `false`. Please set it to `true` using Longhorn UI'

- id: longhorn-backup-failed
  source: longhorn/longhorn-manager controller/backup_target_controller.go; longhorn/longhorn-manager api/backup.go; longhorn/longhorn-manager engineapi/backup_monitor.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'failed to list backup volumes in {target}: … error: {reason...}'
    - 'failed to list backup volumes in {target}: {reason...}'
    - 'fail to backup snapshot: {reason...}'
    - 'output failed to {what...}: AWS Error: {reason...}'
    - 'Cannot take snapshot backup … error="{reason...}"'
    - 'Failed to get backup target … error="{reason...}"'
    - 'backup target {target} is not available'
    - 'proxyServer={address} destination={engine}: failed to backup snapshot: {reason...}'
  en:
    title: 'a Longhorn backup operation failed: {reason|the backup target is unavailable}'
    why: Usually the backup target is unreachable or misconfigured, so backups and restores fail. A single backup also fails if its snapshot or the volume's engine is unavailable.
    fix: Check the backup target URL (s3://bucket@region/ for S3), and the credentials and endpoint in its Secret. If the target is available, check the volume.
  zh:
    title: 'Longhorn 备份操作失败：{reason|备份目标不可用}'
    why: 通常是备份目标不可达或配置错误，导致备份和恢复失败。快照或卷的引擎不可用时，单次备份也会失败。
    fix: 检查备份目标的 URL（S3 为 s3://bucket@region/），以及其 Secret 中的凭据和端点。如果备份目标可用，请检查该卷。
  next:
    - kubectl get backuptargets.longhorn.io -n longhorn-system -o yaml
  samples:
    - 'failed to list backup volumes in s3://shop@us-east-1/: error listing backup volume names: NoSuchBucket'

- id: longhorn-release-skipped
  source: longhorn/longhorn-manager upgrade/util/util.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'upgrading from {old} to {new} for minor version is not supported'
  en:
    title: 'Longhorn cannot be upgraded directly from {old} to {new}'
    why: Longhorn normally supports upgrading only one minor version at a time.
    fix: Upgrade to the next minor version first, and upgrade the engines of all volumes before continuing.
  zh:
    title: Longhorn 不能从 {old} 直接升级到 {new}
    why: Longhorn 通常每次只支持升级一个次要版本。
    fix: 先升级到下一个次要版本，并在继续之前升级所有卷的引擎。
  samples:
    - 'failed to upgrade since upgrading from v1.4.2 to v1.6.0 for minor version is not supported'

- id: longhorn-noise
  source: unconfirmed
  severity: harmless
  site: [storage]
  role: noise
  speakers: any
  patterns:
    - 'Failed to get device type of {path}'
  samples:
    - 'Failed to get device type of /var/lib/longhorn/'

- id: longhorn-no-iscsi
  source: longhorn/longhorn-manager app/daemon.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'please make sure you have iscsiadm/open-iscsi installed on the host'
    - 'nsenter: failed to execute iscsiadm: No such file or directory'
  short_why: [2]
  en:
    title: Longhorn cannot run iscsiadm (open-iscsi) on this node
    why: longhorn-manager requires iscsiadm on the host. Usually open-iscsi is not installed.
    fix: Install open-iscsi (Debian, Ubuntu, SUSE) or iscsi-initiator-utils (Red Hat) on every node, and start iscsid.
  zh:
    title: Longhorn 无法在此节点上运行 iscsiadm（open-iscsi）
    why: longhorn-manager 需要宿主机上的 iscsiadm。通常是没有安装 open-iscsi。
    fix: 在每个节点上安装 open-iscsi（Debian、Ubuntu、SUSE）或 iscsi-initiator-utils（Red Hat），并启动 iscsid。
  next:
    - node: systemctl status iscsid
      en: whether iscsid is installed and running
      zh: iscsid 是否已安装并运行
  samples:
    - 'Error starting manager: Failed environment check, please make sure you have iscsiadm/open-iscsi installed on the host'

- id: iscsid-not-running
  source: open-iscsi/open-iscsi usr/iscsid_req.c
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'can not connect to iSCSI daemon'
    - 'could not connect to iscsid'
    - 'could not communicate to iscsid'
    - 'iscsi: {step...}: exit status 127'
    - 'MountVolume.WaitForAttach failed … iscsi … executable file not found in $PATH'
    - '/etc/iscsi/initiatorname.iscsi: no such file or directory'
  en:
    title: iscsid or the iSCSI tools are not available, so iSCSI volumes cannot be attached
    why: Usually open-iscsi is not installed on the node, or its service is not running. A storage driver or kubelet that runs in a container may also lack access to the node's installation.
    fix: Install open-iscsi (iscsi-initiator-utils on Red Hat) on every node and run `systemctl enable --now iscsid`.
  zh:
    title: iscsid 或 iSCSI 工具不可用，无法挂接 iSCSI 卷
    why: 通常是节点上未安装 open-iscsi，或其服务未运行。也可能是在容器中运行的存储驱动或 kubelet 访问不到节点上安装的 open-iscsi。
    fix: 在每个节点上安装 open-iscsi（Red Hat 上为 iscsi-initiator-utils），并执行 `systemctl enable --now iscsid`。
  next:
    - node: systemctl status iscsid
  samples:
    - 'iscsiadm: can not connect to iSCSI daemon (111)!'
    - 'iscsiadm: initiator reported error (18 - could not communicate to iscsid)'
    - 'MountVolume.MountDevice failed for volume "tea" : rpc error: code = Internal desc = iscsi: error adding node record to db: exit status 127'

- id: iscsi-login-failed
  source: kubernetes/kubernetes pkg/volume/iscsi/iscsi_util.go; open-iscsi/open-iscsi usr/iscsi_err.c
  severity: critical
  site: [kubelet, storage]
  role: wrapper
  speakers: any
  superseded_by: iscsid-not-running
  patterns:
    - 'initiator reported error ({code} - {reason...})'
    - 'iscsi: error logging in target: {reason...}'
    - 'iscsi: failed to get any path for iscsi disk'
    - 'failed to get any path for iscsi disk, last err seen: Could not attach disk: {reason...}'
    - 'Failed to run ISCSI login: {reason...}'
    - 'failed to sendtargets to portal {portal}, err: {reason...}'
    - 'iscsiadm: cannot make connection to {address}: {reason...}'
    - 'discovery login to {address} rejected: {reason...}'
  unless: [session exists]
  en:
    title: 'an iSCSI operation failed on the node: {reason|no path to the disk was found}'
    why: Usually the target is unreachable, rejects the node's IQN or CHAP credentials during login, or has not mapped the LUN to this node. Error 15 means only that the session already exists.
    fix: Check that iscsid is running on the node. Then check connectivity, and the allowed initiators and LUN mapping on the storage system.
  zh:
    title: '节点上的 iSCSI 操作失败：{reason|找不到通往磁盘的路径}'
    why: 通常是目标不可达、在登录时拒绝了节点的 IQN 或 CHAP 凭据，或没有把 LUN 映射给此节点。错误 15 只表示会话已存在。
    fix: 确认节点上的 iscsid 正在运行，再检查连通性，以及存储系统上允许的发起端（initiator）和 LUN 映射。
  next:
    - node: systemctl status iscsid
  samples:
    - 'iscsiadm: initiator reported error (19 - encountered non-retryable iSCSI login failure)'

- id: iscsi-module-missing
  source: open-iscsi/open-iscsi usr/discovery.c
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'iSCSI driver tcp is not loaded'
    - 'could not find module by name=''iscsi_tcp'''
  short_why: [2]
  en:
    title: the iscsi_tcp kernel module is not loaded on the node
    why: iSCSI volumes require this module. Minimal cloud and Raspberry Pi images often do not include it.
    fix: Run `modprobe iscsi_tcp` on every node and add the module to /etc/modules-load.d. If it is not found, install the kernel's extra modules package.
  zh:
    title: 节点未加载内核模块 iscsi_tcp
    why: iSCSI 卷需要该模块。精简的云镜像和树莓派镜像常常不包含它。
    fix: 在每个节点上执行 `modprobe iscsi_tcp`，并把该模块写入 /etc/modules-load.d。如果找不到模块，请安装内核的附加模块软件包。
  next:
    - node: modinfo iscsi_tcp
      en: whether the module exists
      zh: 模块是否存在
  samples:
    - 'iscsiadm: iSCSI driver tcp is not loaded. Load the module then retry the command.'

- id: iscsi-connection-lost
  source: open-iscsi/open-iscsi usr/initiator.c
  severity: warning
  site: [kubelet, storage]
  role: state
  speakers: any
  patterns:
    - 'connection{number}: ping timeout of {time} secs expired'
    - 'connection{number}: detected conn error ({code})'
    - 'Kernel reported iSCSI connection {number} error ({code} - {reason...})'
  en:
    title: the node lost its iSCSI connection to a volume
    why: The storage system or Longhorn engine stopped responding or closed the connection, or the network failed. The node tries to reconnect, but file systems may have become read-only.
    fix: Check the network and the load on the node and the storage. If a file system is read-only, restart the pods that use it.
  zh:
    title: 节点与卷的 iSCSI 连接已中断
    why: 存储系统或 Longhorn 引擎停止响应或关闭了连接，或者网络故障。节点会尝试重连，但文件系统可能已变为只读。
    fix: 检查网络以及节点和存储的负载。如果文件系统已变为只读，重启使用它的 Pod。
  next:
    - node: systemctl status iscsid
  samples:
    - 'connection5:0: detected conn error (1022)'

# Ceph.

- id: ceph-unreachable
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'rbd: map failed: (110) Connection timed out'
    - 'mount error 110 = Connection timed out'
    - 'connecting failed: rados: ret=-110'
    - 'no mds server is up or the cluster is laggy'
    - 'no mds (Metadata Server) is up'
    - 'RADOS timed out'
    - 'rpc error: code = … RADOS timed out'
    - 'socket closed (con state'
  brief: [Ceph is unreachable, Ceph 不可达]
  en:
    title: the Ceph client cannot reach the Ceph cluster or one of its daemons
    why: Usually a firewall blocks ports 3300, 6789 or 6800–7568, the monitor addresses are outdated, or Ceph daemons are down (for CephFS, also the MDS). "no mds" can also mean a wrong key or file system name. An occasional "socket closed" can be just an idle connection.
    fix: Check Ceph's health first, then test connectivity from this node to the monitors.
  zh:
    title: Ceph 客户端无法访问 Ceph 集群或其某个守护进程
    why: 通常是防火墙阻断了 3300、6789 或 6800–7568 端口，监视器地址已过时，或 Ceph 守护进程（对 CephFS 还包括 MDS）停止运行。“no mds”也可能表示密钥或文件系统名称有误。偶尔出现的“socket closed”可能只是空闲连接被关闭。
    fix: 先检查 Ceph 的健康状态，再确认该节点能否访问监视器。
  next:
    - kubectl get cephclusters -A
    - node: dmesg
      en: libceph errors from the kernel client
      zh: 内核客户端的 libceph 错误
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = rbd: map failed with error an error (exit status 110) occurred while running rbd args: [map], rbd error output: rbd: sysfs write failed rbd: map failed: (110) Connection timed out'

- id: ceph-no-monitor
  source: rook/rook Documentation/Troubleshooting/ceph-common-issues.md
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'failed to fetch mon config'
    - 'unable to get monitor info from DNS SRV with service name'
    - 'handle_auth_bad_method server allowed_methods'
    - 'monclient(hunting): authenticate timed out after'
  en:
    title: a Ceph client or daemon cannot reach or authenticate with the monitors
    why: Usually the monitor addresses are missing or outdated, the monitors have no quorum, or the keyring is wrong or from a previous cluster.
    fix: Check that the mon pods are running, and check the client's monitor addresses and keyring. Delete /var/lib/rook on the nodes only if it is left over from a cluster whose data you no longer need.
  zh:
    title: Ceph 客户端或守护进程无法访问监视器，或认证失败
    why: 通常是监视器地址缺失或已过时、监视器未达到法定人数，或密钥环有误、属于以前的集群。
    fix: 确认 mon Pod 正在运行，并检查客户端的监视器地址和密钥环。只有当节点上的 /var/lib/rook 是旧集群的遗留且其数据不再需要时，才能删除它。
  next:
    - kubectl get pods -n rook-ceph -o wide
  samples:
    - 'failed to fetch mon config (--no-mon-config to skip)'

- id: ceph-login-refused
  source: rook/rook Documentation/Storage-Configuration/Advanced/cephx-key-rotation.md
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'rbd: map failed: (1) Operation not permitted'
    - 'rbd: map failed: (13) Permission denied'
    - 'mount error 13 = Permission denied'
    - 'rados: ret=-1, Operation not permitted'
    - 'rados: ret=-13, Permission denied'
    - 'RADOS permission error'
    - 'RADOS permission denied'
    - 'rpc error: code = … RADOS permission error'
    - 'rpc error: code = … RADOS permission denied'
  en:
    title: Ceph denied access to the client's user
    why: Usually the key is wrong or outdated, or the user lacks capabilities (caps) for this pool or file system. A storage driver reads its key from the Secret named in the StorageClass.
    fix: Compare the client's key with the user's key in Ceph, and check the user's caps.
  zh:
    title: Ceph 拒绝了客户端用户的访问
    why: 通常是密钥有误或已过时，或该用户没有此存储池或文件系统的权限（caps）。存储驱动从 StorageClass 指定的 Secret 中读取密钥。
    fix: 将客户端的密钥与 Ceph 中该用户的密钥对照，并检查用户的 caps。
  next:
    - kubectl describe storageclass
  samples:
    - 'rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied'

- id: ceph-key-unreadable
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'connecting failed: rados: ret=-22, Invalid argument'
    - 'auth: failed to decode key'
  en:
    title: the Ceph driver's key or connection settings are invalid
    why: Often the key was Base64-encoded twice. Older drivers also cannot read the newer aes256k key type.
    fix: Put the output of `ceph auth get-key` under `stringData` in the Secret. For aes256k keys, upgrade ceph-csi.
  zh:
    title: Ceph 驱动的密钥或连接设置无效
    why: 常见原因是密钥做了两次 Base64 编码。此外，旧版驱动无法读取较新的 aes256k 密钥类型。
    fix: 将 `ceph auth get-key` 的输出写入 Secret 的 `stringData`。如果是 aes256k 密钥，请升级 ceph-csi。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "reports": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-22, Invalid argument'

- id: ceph-secret-incomplete
  source: ceph/ceph-csi internal/util/credentials.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'missing ID field ''{field}'' in secrets'
    - 'missing key field ''{field}'' in secrets'
  en:
    title: 'the Ceph driver''s Secret is missing the field {field}'
    why: The driver reads its Ceph user and key from this Secret.
    fix: 'Add {field} to the Secret referenced by the StorageClass or, for an existing volume, by the PersistentVolume.'
  zh:
    title: Ceph 驱动的 Secret 缺少字段 {field}
    why: 驱动从该 Secret 中读取 Ceph 用户和密钥。
    fix: '在 StorageClass 指定的 Secret 中添加 {field}；对于已有的卷，则是 PersistentVolume 指定的 Secret。'
  next:
    - kubectl describe storageclass
  samples:
    - 'rpc error: code = InvalidArgument desc = missing ID field ''userID'' in secrets'

- id: ceph-no-subvolume-group
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'subvolume group ''{group}'' does not exist'
  en:
    title: the CephFS file system has no subvolume group {group}
    why: The storage driver creates its volumes in this group.
    fix: 'Run `ceph fs subvolumegroup create` with the file system name and {group} as arguments.'
  zh:
    title: CephFS 文件系统中没有子卷组 {group}
    why: 存储驱动在该组中创建卷。
    fix: '执行 `ceph fs subvolumegroup create`，参数为文件系统名称和 {group}。'
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "reports": rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "subvolume group ''csi'' does not exist"'

- id: ceph-protocol-differs
  source: https://github.com/rook/rook/issues/11522; https://github.com/ceph/ceph/pull/44886
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'failed to get mon address (possible ms_mode mismatch)'
  en:
    title: the kernel's Ceph client found no monitor address for its messenger protocol
    why: Only v2 monitor addresses (port 3300) are listed while `ms_mode` selects v1, or the reverse.
    fix: Recreate the StorageClass with `ms_mode=prefer-crc` in `mapOptions` (kernel 5.11 or later), or `ms_mode=secure` if Ceph requires encryption. Existing volumes keep their old options and need monitors that offer the matching protocol.
  zh:
    title: 内核的 Ceph 客户端找不到与其 messenger 协议匹配的监视器地址
    why: 只列出了 v2 监视器地址（3300 端口），而 `ms_mode` 选择的是 v1，或者相反。
    fix: 重新创建 StorageClass，在 `mapOptions` 中设置 `ms_mode=prefer-crc`（需要 5.11 或更新的内核）；如果 Ceph 要求加密，则设为 `ms_mode=secure`。已有的卷沿用旧选项，需要监视器提供相应的协议。
  next:
    - run: kubectl get storageclass -o yaml
      en: the value of mapOptions
      zh: mapOptions 的值
  samples:
    - 'rbd output: rbd: failed to get mon address (possible ms_mode mismatch) rbd: map failed: (2) No such file or directory'

- id: ceph-map-failed
  source: ceph/ceph-csi internal/rbd/rbd_attach.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  covers: [kernel-disk-error]
  patterns:
    - 'rbd: map failed: ({code}) {reason...}'
    - 'Volume.… rbd: map failed: ({code}) {reason...}'
    - 'rbd: map failed'
  en:
    title: 'the node cannot map the volume''s RBD image: {reason|see the kernel log}'
    why: The preceding lines and the node's kernel log usually show why Ceph or the kernel rejected the request.
    fix: 'Read the node''s kernel log with `dmesg`, which says why the image was not mapped. The mount is retried automatically.'
  zh:
    title: '节点无法映射该卷的 RBD 镜像：{reason|见内核日志}'
    why: 前面几行和节点的内核日志通常会说明 Ceph 或内核拒绝请求的原因。
    fix: '用 `dmesg` 查看节点的内核日志，其中有映射失败的原因。挂载会自动重试。'
  next:
    - node: dmesg
      en: rbd and libceph errors from the kernel client
      zh: 内核客户端的 rbd 和 libceph 错误
  samples:
    - 'rbd: sysfs write failed rbd: map failed: (5) Input/output error'

- id: ceph-image-features
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'RBD image feature set mismatch'
  en:
    title: the node's kernel does not support a feature of the RBD image
    why: The image was created with features that require a newer kernel.
    fix: Upgrade the node's kernel, or use a StorageClass with imageFeatures set to layering for new volumes.
  zh:
    title: 节点内核不支持该 RBD 镜像的某项特性
    why: 镜像创建时启用了只有较新内核才支持的特性。
    fix: 升级节点内核，或为新卷使用 imageFeatures 设为 layering 的 StorageClass。
  next:
    - run: kubectl get nodes -o wide
      en: the kernel version of each node
      zh: 各节点的内核版本
  samples:
    - 'rbd: sysfs write failed RBD image feature set mismatch. You can disable features unsupported by the kernel with "rbd feature disable".'

- id: ceph-image-in-use
  source: ceph/ceph-csi internal/rbd/rbd_attach.go; ceph/ceph-csi internal/rbd/controllerserver.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'rbd image {image} is still being used'
    - 'rbd {image} is still being used'
  brief: [RBD image is in use, RBD 镜像被占用]
  en:
    title: 'the RBD image {image} is still in use by another client'
    why: Usually a pod on another node is still using it, or that node went down without releasing it. Until it is released, the volume cannot be mounted elsewhere or deleted.
    fix: Find the other pod that uses the volume, and stop it. If its node has failed, paste the description of that node and its pods.
  zh:
    title: 'RBD 镜像 {image} 仍被另一个客户端使用'
    why: 通常是另一节点上的 Pod 仍在使用它，或该节点宕机时没有释放它。释放之前，该卷无法在别处挂载，也无法删除。
    fix: 找到使用该卷的另一个 Pod 并将其停止。如果其节点已故障，请粘贴该节点的描述及其上的 Pod。
  next:
    - kubectl get volumeattachments
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = rbd image replicapool/csi-vol-0a1b is still being used'

- id: ceph-image-missing
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'image not found (internal RBD image not found'
    - 'RBD image not found'
    - 'rpc error: code = … RBD image not found'
    - 'rbd image {image} was not found'
  en:
    title: the volume's RBD image was not found in Ceph
    why: Usually the image was deleted, or the PersistentVolume refers to the wrong cluster, pool or image name.
    fix: Search the pools and their trash (`rbd trash ls`) for the image. If it is gone, restore the volume from a backup.
  zh:
    title: Ceph 中找不到该卷的 RBD 镜像
    why: 通常是镜像已被删除，或 PersistentVolume 指向了错误的集群、存储池或镜像名称。
    fix: 在存储池及其回收站（`rbd trash ls`）中查找。如果确已不存在，从备份中恢复该卷。
  next:
    - kubectl get pv
  samples:
    - 'rpc error: code = Internal desc = rbd image k8s/csi-vol-8e3d was not found: RBD image not found'

- id: ceph-pool-missing
  source: ceph/ceph-csi internal/util/cephconf.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'pool ({pool}) not found in Ceph cluster'
    - 'error opening pool {pool}: (2) No such file or directory'
  en:
    title: 'the Ceph pool {pool} does not exist'
    why: The name is wrong, or the pool has not been created yet, for example because no OSDs are running.
    fix: Create the pool (with Rook, a CephBlockPool), or recreate the StorageClass with the correct `pool`. Then check that Ceph has running OSDs.
  zh:
    title: 'Ceph 存储池 {pool} 不存在'
    why: 名称有误，或存储池尚未创建（例如没有运行中的 OSD）。
    fix: 创建存储池（使用 Rook 时为 CephBlockPool），或用正确的 `pool` 重新创建 StorageClass。然后确认 Ceph 有运行中的 OSD。
  next:
    - kubectl get cephblockpools,cephclusters -A
  samples:
    - 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = pool not found: pool (replicapool) not found in Ceph cluster'

- id: csi-volume-id-foreign
  source: ceph/ceph-csi internal/cephfs/errors/errors.go
  severity: warning
  site: [storage]
  role: cause
  speakers: any
  patterns: 'invalid VolumeID'
  en:
    title: the storage driver does not recognize the volume ID
    why: Usually the PersistentVolume was created manually, so the driver cannot delete or resize the volume.
    fix: 'Set persistentVolumeReclaimPolicy to Retain before deleting the PersistentVolume. For a static Ceph volume, set `staticVolume: "true"` in volumeAttributes so that pods can mount it.'
  zh:
    title: 存储驱动无法识别卷 ID
    why: 通常是 PersistentVolume 为手动创建，驱动因此无法删除或扩容该卷。
    fix: '删除该 PersistentVolume 之前，将 persistentVolumeReclaimPolicy 设为 Retain。对于静态 Ceph 卷，在 volumeAttributes 中设置 `staticVolume: "true"`，以便 Pod 挂载。'
  next:
    - kubectl get pv
  samples:
    - 'volume deletion failed: rpc error: code = InvalidArgument desc = invalid VolumeID'

- id: csi-call-failed
  source: ceph/ceph-csi internal/csi-common/utils.go
  severity: warning
  site: [storage]
  role: wrapper
  speakers: any
  matches_info: true
  patterns:
    - 'GRPC error: … desc = {reason...}'
    - 'GRPC error" err="… desc = {reason...}"'
    - 'method failed" error="… desc = {reason...}"'
    - 'REP {number}: rpc error: … desc = {reason...}'
    - 'HTTP Status error from maya-apiserver: {reason...}'
  en:
    title: 'a call to the storage driver failed: {reason}'
    why: Kubernetes retries failed CSI calls with backoff.
    fix: Fix the error that the driver reports.
  zh:
    title: '对存储驱动的调用失败：{reason}'
    why: Kubernetes 会以退避方式重试失败的 CSI 调用。
    fix: 修复驱动报告的错误。
  next:
    - kubectl get events -A --field-selector type=Warning
  samples:
    - 'GRPC error: rpc error: code = Unknown desc = volume state is still Creating, not Succeeded'

- id: csi-driver-ended
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'provision volume … code = Unavailable desc = error reading from server: EOF'
    - 'provision volume … code = Unavailable desc = transport is closing'
    - 'for volume "{volume}" … code = Unavailable desc = error reading from server: EOF'
    - 'for volume "{volume}" … code = Unavailable desc = transport is closing'
  en:
    title: the connection to the storage driver closed during a call
    why: Usually the driver container crashed or restarted. Kubernetes retries the call.
    fix: Check the driver pods for restarts, and read the log of the previous container.
  zh:
    title: 调用过程中与存储驱动的连接被关闭
    why: 通常是驱动容器崩溃或重启。Kubernetes 会重试该调用。
    fix: 检查驱动 Pod 是否重启过，并查看上一个容器的日志。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "tea" : rpc error: code = Unavailable desc = error reading from server: EOF'
    - 'failed to provision volume with StorageClass "fast": rpc error: code = Unavailable desc = transport is closing'

- id: csi-socket-silent
  source: kubernetes-csi/external-snapshotter cmd/csi-snapshotter/main.go
  severity: warning
  site: [storage]
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'Still connecting to unix://'
    - 'Still connecting" address="unix://'
    - 'Lost connection to CSI driver'
    - 'connection error: desc = "transport: Error while dialing: dial unix /csi/csi.sock'
    - 'Still trying, connection is TRANSIENT_FAILURE'
    - 'GRPC error: … desc = all SubConns are in TransientFailure'
    - 'error connecting to CSI driver'
  en:
    title: a CSI sidecar cannot connect to the driver in its pod
    why: The driver container has not started yet, is crashing, or uses a different socket path. A few of these lines during startup are normal.
    fix: Check the driver container's log, and compare the socket paths of the sidecar and the driver.
  zh:
    title: CSI sidecar 容器无法连接同一 Pod 中的驱动
    why: 驱动容器尚未启动、不断崩溃，或使用了不同的 socket 路径。启动期间出现几行此类日志属于正常。
    fix: 查看驱动容器的日志，并核对 sidecar 容器与驱动的 socket 路径。
  next:
    - kubectl logs {pod} --all-containers --tail=50
  samples:
    - 'Still connecting to unix:///csi/csi.sock'

- id: ceph-cluster-id-unknown
  source: ceph/ceph-csi internal/util/csiconfig.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'missing configuration for cluster ID "{cluster}"'
  en:
    title: 'the Ceph driver has no configuration for cluster ID {cluster}'
    why: The clusterID of the StorageClass or volume is not in the driver's ConfigMap (ceph-csi-config or rook-ceph-csi-config).
    fix: Add the cluster and its monitors to the ConfigMap, or recreate the StorageClass with the correct clusterID. Existing volumes keep their old clusterID.
  zh:
    title: 'Ceph 驱动没有集群 ID {cluster} 的配置'
    why: StorageClass 或卷的 clusterID 不在驱动的 ConfigMap（ceph-csi-config 或 rook-ceph-csi-config）中。
    fix: 把该集群及其监视器加入 ConfigMap，或用正确的 clusterID 重新创建 StorageClass。已有的卷沿用原来的 clusterID。
  next:
    - kubectl get configmaps -A
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = InvalidArgument desc = failed to fetch monitor list using clusterID (b9127830): missing configuration for cluster ID "b9127830"'

- id: rook-no-devices
  source: rook/rook pkg/daemon/ceph/osd/daemon.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'skipping OSD configuration as no devices matched the storage settings for this node "{node}"'
    - 'skipping OSD configuration as no devices matched the storage settings'
  en:
    title: 'Rook found no usable disk on {node|the node} and created no OSD'
    why: Rook uses only raw devices or partitions that have no file system and match the CephCluster's storage settings.
    fix: Check the preceding log lines for why each disk was skipped. Rook uses only empty disks, without partitions or a file system.
  zh:
    title: 'Rook 在 {node|节点} 上没有找到可用的磁盘，未创建 OSD'
    why: Rook 只使用没有文件系统、且符合 CephCluster 存储设置的裸设备或分区。
    fix: 在前面的日志中查看每个磁盘被跳过的原因。Rook 只使用没有分区和文件系统的空磁盘。
  next:
    - run: kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare --tail=100
      en: why each disk was skipped
      zh: 各磁盘被跳过的原因
  samples:
    - 'cephosd: skipping OSD configuration as no devices matched the storage settings for this node "node-1"'

- id: rook-osd-failed
  source: rook/rook pkg/daemon/ceph/osd/daemon.go; rook/rook pkg/operator/ceph/cluster/osd/status.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'rookcmd: failed to configure devices: {reason...}'
    - 'failed to provision OSD(s) on node {node}. … Message:{reason...}'
  en:
    title: Rook failed to provision an OSD
    why: 'Common causes are old data on the disk, a disk in use, or unreachable Ceph monitors. The prepare job reports: {reason}'
    fix: 'Read the log of the rook-ceph-osd-prepare pod on that node, which says why each disk was skipped or failed. Restart the operator to retry.'
  zh:
    title: Rook 制备 OSD 失败
    why: '常见原因是磁盘上有旧数据、磁盘正在使用，或 Ceph 监视器不可达。prepare Job 报告：{reason}'
    fix: '查看该节点上 rook-ceph-osd-prepare Pod 的日志，其中有每块磁盘被跳过或失败的原因。重启 Operator 可以重试。'
  next:
    - kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare --tail=-1
  samples:
    - 'rookcmd: failed to configure devices: failed to generate osd keyring: failed to get or create auth key for client.bootstrap-osd: exit status 1'

- id: rook-device-used
  source: rook/rook pkg/daemon/ceph/osd/daemon.go
  severity: info
  site: [storage]
  role: cause
  speakers: any
  matches_info: true
  patterns: 'skipping device "{device}" because it contains a filesystem'
  short_why: [1, 2]
  en:
    title: 'Rook skipped the disk {device} because it contains a file system'
    why: Rook creates OSDs only on empty devices. The type ceph_bluestore means that the disk already holds an OSD, possibly of this cluster.
    fix: Nothing to do unless the disk is meant for Ceph. Rook uses only empty disks, so check what this one holds with `lsblk -f`.
  zh:
    title: 'Rook 跳过了磁盘 {device}，因为其中已有文件系统'
    why: Rook 只在空设备上创建 OSD。类型为 ceph_bluestore 表示该磁盘上已有 OSD，且可能属于本集群。
    fix: 除非该磁盘应交给 Ceph，否则无需处理。Rook 只使用空磁盘，可用 `lsblk -f` 查看其上有什么。
  samples:
    - 'skipping device "sdb" because it contains a filesystem "ext4"'

- id: ceph-no-quorum
  source: rook/rook pkg/operator/ceph/cluster/mon/mon.go; rook/rook pkg/operator/ceph/cluster/cluster.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'exceeded max retry count waiting for monitors to reach quorum'
    - 'failed to start ceph monitors: {reason...}'
  en:
    title: Rook cannot start the Ceph monitors
    why: Usually the mon pods cannot be scheduled or started, or they run but cannot form a quorum. Common causes of a missing quorum are blocked ports 3300 and 6789, or data of an earlier cluster in /var/lib/rook.
    fix: Check the events and logs of the rook-ceph-mon pods. By default, each needs its own node. If they run, check the pod network. If their logs show data of an earlier cluster in /var/lib/rook, give the new cluster another dataDirHostPath.
  zh:
    title: Rook 无法启动 Ceph 监视器
    why: 通常是 mon Pod 无法调度或启动，或者已运行但达不到法定人数。后者的常见原因是 3300 和 6789 端口不通，或 /var/lib/rook 中有旧集群的数据。
    fix: 查看 rook-ceph-mon Pod 的事件和日志。默认每个 mon 需要单独的节点。如果它们已运行，请检查 Pod 网络。如果日志表明 /var/lib/rook 中有旧集群的数据，请为新集群另设 dataDirHostPath。
  next:
    - kubectl get pods -n rook-ceph -l app=rook-ceph-mon -o wide
  samples:
    - 'failed to reconcile cluster "rook-ceph": failed to start ceph monitors: exceeded max retry count waiting for monitors to reach quorum'

- id: ceph-too-few-osds
  source: https://packages.debian.org/bookworm/librados2
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'OSD count {count} < osd_pool_default_size {copies}'
  en:
    title: 'Ceph has too few OSDs: the OSD count is {count}, but the default replica count is {copies}'
    why: Each replica needs a separate OSD. By default, Rook creates one OSD per empty disk.
    fix: Add empty disks or nodes. Check the osd-prepare pod logs for why a disk was skipped.
  zh:
    title: 'Ceph 的 OSD 过少：OSD 数量为 {count}，而默认副本数为 {copies}'
    why: 每个副本需要单独的 OSD。默认情况下，Rook 为每块空磁盘创建一个 OSD。
    fix: 增加空磁盘或节点。osd-prepare Pod 的日志会说明磁盘被跳过的原因。
  next:
    - run: kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare --tail=100
      en: why each disk was skipped
      zh: 各磁盘被跳过的原因
  samples:
    - 'OSD count 0 < osd_pool_default_size 3'

- id: ceph-osd-no-disk
  source: unconfirmed
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'BlueFS::_replay'
    - 'unable to open OSD superblock on {path}: {reason...}'
    - 'OSD::init(): unable to mount object store'
    - 'is another ceph-osd still running?'
    - '_read_bdev_label failed to open {path}: {reason...}'
  en:
    title: 'a Ceph OSD cannot open its disk: {reason|see the OSD log}'
    why: The disk may be missing, inaccessible, corrupted or locked by another process. If the OSD stays down, Ceph serves its data from any remaining replicas.
    fix: Make sure that no other ceph-osd process is using the disk, and check the node's kernel log for disk errors. Recreate a corrupted OSD only after Ceph has recovered its data on other OSDs.
  zh:
    title: 'Ceph OSD 无法打开磁盘：{reason|见 OSD 日志}'
    why: 磁盘可能缺失、无法访问、损坏或被其他进程锁定。如果该 OSD 一直停止，Ceph 会使用其余副本（如有）提供数据。
    fix: 确认没有其他 ceph-osd 进程在使用该磁盘，并在节点的内核日志中查找磁盘错误。只有在 Ceph 已将数据恢复到其他 OSD 之后，才能重建损坏的 OSD。
  next:
    - kubectl get pods -n rook-ceph -l app=rook-ceph-osd -o wide
  samples:
    - 'osd.1 0 OSD::init(): unable to mount object store'
    - 'bluestore(/var/lib/ceph/osd/ceph-1) _lock_fsid failed to lock /var/lib/ceph/osd/ceph-1/fsid (is another ceph-osd still running?)(11) Resource temporarily unavailable'

- id: ceph-data-unavailable
  source: https://packages.debian.org/bookworm/librados2
  severity: critical
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'Reduced data availability: {what...}'
    - 'PGs: [{{StateName:unknown'
  unless: [peering]
  en:
    title: 'Ceph reports reduced data availability: {what|placement groups are in an unknown state}'
    why: I/O to inactive placement groups blocks, so applications may hang. "unknown" means that the Ceph manager has no report on them, which also happens briefly after it restarts.
    fix: Restart the OSDs that are down; Ceph then usually recovers automatically. In a new cluster, check that there are enough OSDs and hosts for the pool's replica count.
  zh:
    title: 'Ceph 报告数据可用性下降：{what|归置组处于 unknown 状态}'
    why: 对非活动归置组的 I/O 会阻塞，因此应用可能挂起。“unknown”表示 Ceph 管理器（mgr）没有收到这些归置组的报告，管理器重启后也会短暂出现。
    fix: 重启已停止的 OSD，之后 Ceph 通常会自动恢复。如果是新集群，确认 OSD 和主机的数量满足存储池的副本数。
  next:
    - kubectl get pods -n rook-ceph -l app=rook-ceph-osd -o wide
  samples:
    - 'Reduced data availability: 12 pgs inactive'

- id: ceph-part-down
  source: rook/rook pkg/operator/ceph/cluster/mon/health.go; https://packages.debian.org/bookworm/librados2
  severity: warning
  site: [storage]
  role: state
  tags: [guesses]
  speakers: any
  patterns:
    - 'osds down'
    - 'mons down, quorum'
    - 'Degraded data redundancy'
    - 'not found in quorum, waiting for timeout'
    - 'NOT found in ceph mon map'
    - 'is stuck undersized for'
    - 'libceph: osd{number} down'
    - 'ceph: mds{number} hung'
  en:
    title: Ceph daemons are down or not responding, or replicas are missing
    why: Volumes keep working while enough replicas and monitors remain, but another failure may block I/O. "mds hung" means that a CephFS client gets no response from the metadata server (MDS), so its I/O may already be blocked.
    fix: Restore the Ceph pods that are not running; Ceph then rebuilds missing replicas automatically. If all are running, check the network, the load on the MDS, and that there are enough OSDs and hosts for the pool's replica count.
  zh:
    title: Ceph 有守护进程停止或无响应，或副本缺失
    why: 只要副本和监视器仍然足够，卷就能继续工作，但再有故障就可能阻塞 I/O。“mds hung”表示 CephFS 客户端得不到元数据服务器（MDS）的响应，其 I/O 可能已被阻塞。
    fix: 恢复没有运行的 Ceph Pod，之后 Ceph 会自动重建缺失的副本。如果都在运行，检查网络和 MDS 的负载，并确认 OSD 和主机的数量满足存储池的副本数。
  next:
    - kubectl get pods -n rook-ceph -o wide
  samples:
    - '1 osds down'
    - '1/3 mons down, quorum a,b'
    - 'Degraded data redundancy: 866/5694 objects degraded (15.209%), 38 pgs degraded'

- id: ceph-slow
  source: rook/rook Documentation/Troubleshooting/ceph-csi-common-issues.md
  severity: warning
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'slow ops, oldest one blocked for {time} sec'
    - 'slow requests are blocked'
  en:
    title: 'Ceph has slow operations, blocked for {time|many} seconds'
    why: Usually a disk or the network between OSDs is overloaded or failing, or some Ceph daemons are down.
    fix: If the message names an OSD, check its disk and node first.
  zh:
    title: 'Ceph 有慢操作，已阻塞 {time|若干} 秒'
    why: 通常是磁盘或 OSD 之间的网络过载或有故障，或部分 Ceph 守护进程停止运行。
    fix: 如果消息指出了 OSD，先检查其磁盘和节点。
  next:
    - kubectl get pods -n rook-ceph -o wide
  samples:
    - '7 slow ops, oldest one blocked for 323 sec, daemons [osd.1,osd.2] have slow ops'

- id: ceph-full
  source: https://packages.debian.org/bookworm/librados2
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - '{count} full osd(s)'
    - '{count} pool(s) full'
  en:
    title: a Ceph OSD or pool is full, so writes are blocked
    why: An OSD has reached the full ratio, or a pool has reached its quota. Applications hang or get errors until space is available.
    fix: Add disks, raise the pool quota, or delete unused volumes and snapshots. If OSD usage is uneven, check that the balancer is enabled.
  zh:
    title: Ceph 的 OSD 或存储池已满，写入被阻塞
    why: 某个 OSD 达到了 full 比例，或存储池达到了配额。在有可用空间之前，应用会卡住或报错。
    fix: 增加磁盘、提高存储池配额，或删除不用的卷和快照。如果各 OSD 用量不均，确认 balancer 已启用。
  next:
    - kubectl get cephclusters -A
  samples:
    - 'HEALTH_ERR 1 full osd(s); 3 pool(s) full'

- id: ceph-nearfull
  source: https://packages.debian.org/bookworm/librados2
  severity: warning
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - '{count} nearfull osd(s)'
    - '{count} pool(s) nearfull'
  en:
    title: Ceph is nearly full
    why: At least one OSD has passed the nearfull ratio (85% by default). Ceph blocks writes at the full ratio (95% by default).
    fix: Add disks, or delete unused volumes and snapshots.
  zh:
    title: Ceph 即将用满
    why: 至少一个 OSD 超过了 nearfull 比例（默认 85%）。达到 full 比例（默认 95%）时，Ceph 会阻塞写入。
    fix: 增加磁盘，或删除不用的卷和快照。
  next:
    - kubectl get cephclusters -A
  samples:
    - 'HEALTH_WARN 2 nearfull osd(s); 4 pool(s) nearfull'

- id: ceph-warns
  source: ceph/ceph src/include/health.h
  severity: warning
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'HEALTH_WARN {reason...}'
  unless: [nearfull, osds down, mons down, Degraded data, Reduced data, clock skew, full osd, OSD count]
  en:
    title: 'Ceph reports a health problem: {reason}'
    why: 'HEALTH_WARN needs attention and can already affect I/O.'
    fix: Run `ceph health detail` in the toolbox pod to see the affected components.
  zh:
    title: 'Ceph 报告健康问题：{reason}'
    why: 'HEALTH_WARN 需要关注，且可能已影响 I/O。'
    fix: 在 toolbox Pod 中执行 `ceph health detail`，查看受影响的组件。
  samples:
    - 'HEALTH_WARN mon a is low on available space'

- id: ceph-health-error
  source: ceph/ceph src/include/health.h
  severity: critical
  site: [storage]
  role: state
  speakers: any
  unless: [nearfull, osds down, mons down, Degraded data, Reduced data, clock skew, full osd, OSD count]
  patterns:
    - 'HEALTH_ERR {reason...}'
  en:
    title: 'Ceph reports a serious health problem: {reason}'
    why: 'With HEALTH_ERR, data may be unavailable or at risk.'
    fix: 'Run `ceph health detail` in the toolbox pod to see the affected components.'
  zh:
    title: 'Ceph 报告严重的健康问题：{reason}'
    why: '出现 HEALTH_ERR 时，数据可能不可用或面临风险。'
    fix: '在 toolbox Pod 中执行 `ceph health detail`，查看受影响的组件。'
  samples:
    - 'HEALTH_ERR 1 filesystem is offline'

# NFS and SMB.

- id: nfs-client-missing
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program'
    - 'you might need a /sbin/mount.{type} helper program'
    - 'bad option; for several filesystems'
    - 'cifs filesystem not supported by the system'
    - 'mount.nfs: No such device'
    - 'wrong fs type, bad option, bad superblock on {server}:/{path}, missing codepage or helper program'
    - '文件系统类型错误、选项错误、{server}:/{path} 上有坏超级块'
  short_why: [2]
  brief: [Probably no NFS or SMB client, 很可能缺少 NFS 或 SMB 客户端]
  en:
    title: the node probably lacks the client for a network file system such as NFS or SMB
    why: The kubelet mounts volumes with the node's tools. Usually the mount helper or kernel module for this type is missing. "wrong fs type, bad option" can also mean an invalid mount option.
    fix: Install nfs-common (Debian, Ubuntu), nfs-utils (Red Hat) or nfs-client (SUSE) on every node, or cifs-utils for SMB. On Ubuntu, also install linux-modules-extra if the kernel module is missing.
  zh:
    title: 节点很可能缺少 NFS、SMB 等网络文件系统的客户端
    why: kubelet 使用节点上的工具挂载卷。通常是该类型的挂载辅助程序或内核模块缺失。“wrong fs type, bad option”也可能表示挂载选项无效。
    fix: 在每个节点上安装 nfs-common（Debian、Ubuntu）、nfs-utils（Red Hat）或 nfs-client（SUSE）；SMB 则安装 cifs-utils。在 Ubuntu 上，如果缺少内核模块，还需安装 linux-modules-extra。
  next:
    - node: ls /sbin/mount.nfs /sbin/mount.cifs
      en: which mount helpers are installed
      zh: 已安装哪些挂载辅助程序
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32 Mounting command: mount Mounting arguments: -t nfs 10.0.0.40:/exports/reports /var/lib/kubelet/pods/0f7a/volumes/reports Output: mount: /var/lib/kubelet/pods/0f7a/volumes/reports: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.'
    - 'mount: wrong fs type, bad option, bad superblock on 10.0.8.9:/data, missing codepage or helper program, or other error'

- id: nfs-option-unknown
  source: https://packages.debian.org/bookworm/nfs-common
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  superseded_by: nfs-statd
  patterns:
    - 'an incorrect mount option was specified'
    - 'nfs: Unknown parameter ''{option}'''
  en:
    title: 'the NFS client rejects a mount option: {option|see mountOptions}'
    why: The option is misspelled or not supported on the node.
    fix: Correct mountOptions in the PersistentVolume. Changes to the StorageClass apply only to new volumes.
  zh:
    title: 'NFS 客户端拒绝了挂载选项：{option|见 mountOptions}'
    why: 该选项拼写错误，或节点不支持。
    fix: 修正 PersistentVolume 的 mountOptions。对 StorageClass 的修改只对新卷生效。
  next:
    - kubectl get pv -o yaml
  samples:
    - 'mount.nfs: an incorrect mount option was specified'

- id: share-refuses-owner
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'preserving times for ''{file}'': Operation not permitted'
    - 'preserving permissions for ''{file}'': Operation not permitted'
    - 'failed to preserve ownership for ''{file}'': Operation not permitted'
  brief: [Cannot change owner or mode, 无法更改属主或权限]
  en:
    title: the container is not permitted to set file ownership, permissions or timestamps
    why: The container's user does not own the files or cannot change their owner. On NFS and SMB shares, the server or the mount options often determine ownership.
    fix: Copy without preserving attributes (no `cp -p` or `cp -a`). Alternatively, set uid and gid in mountOptions to the container's user (SMB), or change the export (NFS).
  zh:
    title: 容器无权设置文件的属主、权限或时间戳
    why: 容器的用户不是文件属主，或无权更改属主。在 NFS 和 SMB 共享上，属主常由服务器或挂载选项决定。
    fix: 复制时不保留属性（不用 `cp -p` 或 `cp -a`）。或者在 mountOptions 中把 uid 和 gid 设为容器的用户（SMB），或修改导出设置（NFS）。
  samples:
    - 'cp: preserving times for ''/var/jenkins_home/plugins/git.jpi'': Operation not permitted'

- id: nfs-access-denied
  source: https://packages.debian.org/bookworm/nfs-common
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'mount.nfs: access denied by server while mounting {share}'
    - 'mount.nfs4: access denied by server while mounting {share}'
    - 'access denied by server while mounting {share}'
    - 'Mounting arguments: -t nfs {share} … mount.nfs: Operation not permitted'
    - 'mount.nfs: Operation not permitted'
  unless: ['mounting 127.0.0.1:', '-t efs']
  en:
    title: 'permission to mount {share|the NFS export} was denied'
    why: Usually the node's IP address is not in the server's export list, or the path is not exported. "Operation not permitted" can also mean that the server requires a privileged source port, or that mount ran in an unprivileged container.
    fix: Check that the server exports the path to the IP addresses of all nodes, then run `exportfs -ra`. Mount the export as a volume, not from inside a container.
  zh:
    title: '挂载 {share|NFS 导出目录} 的请求被拒绝'
    why: 通常是节点的 IP 地址不在服务器的导出列表中，或该路径没有导出。“Operation not permitted”也可能表示服务器要求特权源端口，或 mount 是在非特权容器中执行的。
    fix: 确认服务器已将该路径导出给所有节点的 IP 地址，然后执行 `exportfs -ra`。请以卷的方式挂载，不要在容器内挂载。
  next:
    - run: kubectl get nodes -o wide
      en: the node IP addresses that the export must allow
      zh: 导出配置必须允许的节点 IP 地址
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32 Output: mount.nfs: access denied by server while mounting 10.0.0.40:/exports/reports'

- id: nfs-unreachable
  source: https://packages.debian.org/bookworm/nfs-common
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'mount.nfs: Connection timed out'
    - 'mount.nfs: No route to host'
    - 'mount.nfs: Connection refused'
    - 'mount.nfs4: Connection timed out'
    - 'mount.nfs4: Connection refused'
    - 'mount.nfs: mount system call failed'
    - 'mount.nfs: Connection reset by peer'
    - 'mount.nfs4: Connection reset by peer'
    - 'clnt_create: RPC:'
    - 'Mount attempt {number} failed due to timeout after {seconds} sec'
    - 'mount.nfs: Network is unreachable'
    - 'Output: mount.nfs: Host is down'
    - 'mount.nfs: mount(2): Connection refused'
    - 'mount.nfs: mount(2): Connection timed out'
  en:
    title: the node cannot reach the NFS server
    why: Usually a firewall blocks TCP port 2049, the address is wrong, or the NFS service is not running.
    fix: Check the server address and the NFS service, and allow NFS traffic from all nodes to the server.
  zh:
    title: 节点无法访问 NFS 服务器
    why: 通常是防火墙阻断了 TCP 2049 端口、地址有误，或 NFS 服务没有运行。
    fix: 检查服务器地址和 NFS 服务，并放行所有节点到服务器的 NFS 流量。
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: ['mount system call failed']}
      en:
        title: 'the kernel failed to mount the NFS export'
        why: 'The server may be unreachable, or the NFS version or a mount option may be unsupported. This message does not name the cause.'
        fix: 'Check the node''s kernel log (`dmesg`) for the NFS error, then check connectivity to the server and mountOptions.'
      zh:
        title: '内核挂载 NFS 导出目录失败'
        why: '可能是服务器不可达，也可能是 NFS 版本或某个挂载选项不受支持。该消息没有给出原因。'
        fix: '在节点的内核日志（`dmesg`）中查找 NFS 错误，然后检查到服务器的连通性和 mountOptions。'
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32 Output: mount.nfs: Connection timed out'

- id: nfs-path-missing
  source: https://packages.debian.org/bookworm/nfs-common
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'mount.nfs: mounting {share} failed, reason given by server: No such file or directory'
    - 'mount.nfs4: mounting {share} failed, reason given by server: No such file or directory'
    - 'mount error(2): No such file or directory'
    - 'mount.nfs: No such file or directory'
  brief: [Share not found, 找不到共享目录]
  en:
    title: 'the directory or share {share|named in the volume} was not found on the file server'
    why: Usually the path is misspelled, was never created or was deleted. NFSv4 also hides paths that are not exported to this node, and its paths are relative to the server's root export (fsid=0).
    fix: Create the directory on the server, or correct the path in the volume. If it exists, check that it is exported to the nodes.
  zh:
    title: '在文件服务器上找不到目录或共享：{share|见卷的定义}'
    why: 通常是路径拼写错误、从未创建或已被删除。NFSv4 还会隐藏未导出给该节点的路径，且其路径相对于服务器的根导出（fsid=0）。
    fix: 在服务器上创建该目录，或修正卷中的路径。如果目录存在，确认它已导出给各节点。
  next:
    - kubectl get pv
  samples:
    - 'Output: mount.nfs: mounting 10.0.0.40:/exports/reports failed, reason given by server: No such file or directory'

- id: nfs-name-unknown
  source: https://packages.debian.org/bookworm/nfs-common; https://packages.debian.org/bookworm/cifs-utils
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'mount.nfs: Failed to resolve server {server}: {reason...}'
    - 'mount.nfs4: Failed to resolve server {server}: {reason...}'
    - 'mount error: could not resolve address for {server}: {reason...}'
  brief: [Cannot resolve the file server, 无法解析文件服务器]
  en:
    title: 'the node cannot resolve the file server name {server}'
    why: The name is wrong or unknown to the node's DNS. Mounts normally do not use cluster DNS, so Service names do not resolve.
    fix: Use the server's IP address or a name that the node can resolve. For an in-cluster Service, use its cluster IP.
  zh:
    title: 节点无法解析文件服务器的名称 {server}
    why: 名称有误，或节点的 DNS 中没有该名称。挂载通常不使用集群 DNS，因此 Service 名称无法解析。
    fix: 使用服务器的 IP 地址，或节点能解析的名称。集群内的 Service 请使用其 ClusterIP。
  next:
    - kubectl get services -A
  samples:
    - 'Output: mount.nfs: Failed to resolve server nfs.shop.svc.cluster.local: Name or service not known'
    - 'Output: mount error: could not resolve address for files.shop.example: Unknown error'

- id: nfs-statd
  source: https://packages.debian.org/bookworm/nfs-common
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'rpc.statd is not running but is required for remote locking'
  en:
    title: rpc.statd is not running on the node, but NFSv3 requires it for locking
    why: The NFS client is installed, but could not start its lock status service.
    fix: Start rpcbind and rpc-statd on the nodes, or mount with NFSv4 (nfsvers=4.1), which does not need them.
  zh:
    title: 节点上没有运行 rpc.statd，而 NFSv3 的文件锁需要它
    why: NFS 客户端已安装，但无法启动其锁状态服务。
    fix: 在节点上启动 rpcbind 和 rpc-statd，或改用不需要它们的 NFSv4（nfsvers=4.1）挂载。
  next:
    - node: systemctl status rpc-statd
      en: whether rpc-statd is running
      zh: rpc-statd 是否在运行
  samples:
    - 'Output: mount.nfs: rpc.statd is not running but is required for remote locking. mount.nfs: Either use ''-o nolock'' to keep locks local, or start statd.'

- id: nfs-version-refused
  source: https://packages.debian.org/bookworm/nfs-common
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'requested NFS version or transport protocol is not supported'
    - 'mount.nfs: Protocol not supported'
  en:
    title: the requested NFS version or transport protocol is not supported
    why: Usually the version in the mount options is disabled on the server, or the NFS service is not running.
    fix: Set a version that the server supports in mountOptions, such as nfsvers=4.1 or nfsvers=3.
  zh:
    title: 请求的 NFS 版本或传输协议不受支持
    why: 通常是挂载选项指定的版本在服务器上未启用，或 NFS 服务没有运行。
    fix: 在 mountOptions 中设置服务器支持的版本，例如 nfsvers=4.1 或 nfsvers=3。
  next:
    - kubectl describe pv
  samples:
    - 'Output: mount.nfs: requested NFS version or transport protocol is not supported'

- id: nfs-export-read-only
  source: kubernetes-csi/csi-driver-nfs pkg/nfs/controllerserver.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'unable to create directory to provision new pv: mkdir {path}: read-only file system'
    - 'failed to make subdirectory: mkdir {path}: read-only file system'
  en:
    title: the NFS provisioner cannot create a volume because the export is read-only
    why: The provisioner creates a subdirectory for each PVC.
    fix: Export the directory with `rw` and run `exportfs -ra` on the server. Also check the mount options for `ro`, and the server's disk for errors.
  zh:
    title: 导出目录为只读，NFS 制备器无法创建卷
    why: 制备器需要为每个 PVC 创建子目录。
    fix: 在服务器上以 `rw` 导出该目录并执行 `exportfs -ra`。同时检查挂载选项中是否有 `ro`，以及服务器的磁盘是否有错误。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'failed to provision volume with StorageClass "nfs": unable to create directory to provision new pv: mkdir /persistentvolumes/shop-data: read-only file system'

- id: nfs-stale
  source: kubernetes/kubernetes pkg/volume/util/subpath/subpath_linux.go; kubernetes-sigs/vsphere-csi-driver pkg/csi/service/osutils/linux_os_utils.go
  severity: critical
  site: [kubelet, storage]
  role: generic
  tags: [guesses]
  speakers: any
  patterns:
    - 'Stale file handle'
    - 'Stale NFS file handle'
    - 'Volume.… "{volume}" : … Stale file handle'
  brief: [Stale file handle, 文件句柄已失效]
  en:
    title: a file handle is stale, usually on an NFS volume
    why: Usually the file or exported directory was deleted, replaced or restored on the server, or the export changed. Other file systems, such as CephFS and GlusterFS, report the same error. A stale mount must be remounted.
    fix: Delete the pods that use the volume so that it is remounted. If the error persists on NFS, run `exportfs -f` on the server.
  zh:
    title: 文件句柄已失效，通常发生在 NFS 卷上
    why: 通常是服务器上的文件或导出目录被删除、替换或还原，或导出设置已变更。CephFS、GlusterFS 等其他文件系统也会报此错误。失效的挂载必须重新挂载。
    fix: 删除使用该卷的 Pod，使卷重新挂载。如果 NFS 上的错误持续，请在服务器上执行 `exportfs -f`。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'ls: cannot access /data: Stale file handle'

- id: nfs-directory-refused
  source: kubernetes-csi/csi-driver-nfs pkg/nfs/controllerserver.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'failed to make subdirectory: mkdir {path}: permission denied'
    - 'unable to create directory to provision new pv: mkdir {path}: permission denied'
  en:
    title: the NFS provisioner lacks permission to create the volume's directory
    why: Usually root_squash maps the provisioner's root user to a user without write access.
    fix: Give that user write access to the exported directory, and check that the export is rw. no_root_squash also works, but gives clients root access to the export; limit it to the nodes.
  zh:
    title: NFS 制备器没有权限创建卷的目录
    why: 通常是 root_squash 把制备器的 root 映射成了没有写权限的用户。
    fix: 为该用户授予导出目录的写权限，并确认导出为 rw。也可以设置 no_root_squash，但这会让客户端获得导出目录的 root 权限，应仅限于节点。
  next:
    - kubectl describe storageclass
  samples:
    - 'rpc error: code = Internal desc = failed to make subdirectory: mkdir /tmp/pvc-3f6b1c9e/pvc-3f6b1c9e: permission denied'

- id: smb-login-refused
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'mount error(13): Permission denied'
    - 'mount error(126): Required key not available'
    - 'cifs_mount failed w/return code = -13'
    - 'SessSetup = -13'
  brief: [SMB access denied, SMB 拒绝访问]
  en:
    title: authentication for the SMB share failed, or access was denied
    why: Usually the user, password or storage account key in the volume's Secret is wrong, or the account's network rules exclude the node (Azure Files). Error 126 usually means that there is no valid Kerberos ticket.
    fix: Update the volume's Secret (for Azure Files, with the current account key), and allow the nodes' subnet. With Kerberos, renew the ticket.
  zh:
    title: SMB 共享认证失败，或访问被拒绝
    why: 通常是卷的 Secret 中的用户、密码或存储账户密钥有误，或账户的网络规则不允许该节点（Azure Files）。错误 126 通常表示没有有效的 Kerberos 票据。
    fix: 更新该卷的 Secret（Azure Files 使用当前的账户密钥），并放行节点所在的子网。使用 Kerberos 时，请续订票据。
  next:
    - kubectl get secrets{in}
    - kubectl describe pv
  samples:
    - 'MountVolume.MountDevice failed for volume "share" : rpc error: code = Internal desc = mount failed: exit status 32 Output: mount error(13): Permission denied Refer to the mount.cifs(8) manual page'

- id: smb-version-refused
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns: 'mount error(95): Operation not supported'
  en:
    title: the SMB server or the node does not support the requested protocol version or option
    why: Usually the mount options specify a version that is disabled on the server, such as vers=1.0.
    fix: Set a version that the server supports in mountOptions, such as vers=3.0.
  zh:
    title: SMB 服务器或节点不支持请求的协议版本或选项
    why: 通常是挂载选项指定了服务器已停用的版本，例如 vers=1.0。
    fix: 在 mountOptions 中设置服务器支持的版本，例如 vers=3.0。
  next:
    - kubectl describe pv
  samples:
    - 'Output: mount error(95): Operation not supported Refer to the mount.cifs(8) manual page'

- id: smb-unreachable
  source: https://packages.debian.org/bookworm/cifs-utils
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'mount error(112): Host is down'
    - 'mount error(113): No route to host'
    - 'mount error(115): Operation now in progress'
    - 'mount error(110): Connection timed out'
    - 'mount error(111): could not connect to {address}'
    - 'mount error(113): could not connect to {address}'
  en:
    title: the node cannot reach the SMB server
    why: Usually the server is down, its address is wrong, or TCP port 445 is blocked. "Host is down" can also mean an SMB version mismatch.
    fix: Check the server address, and allow TCP port 445 from the nodes. For "Host is down", set `vers=` in mountOptions to a version that the server supports.
  zh:
    title: 节点无法访问 SMB 服务器
    why: 通常是服务器宕机、地址有误，或 TCP 445 端口被阻断。“Host is down”也可能表示 SMB 版本不匹配。
    fix: 检查服务器地址，并放行节点到服务器的 TCP 445 端口。如果是“Host is down”，在 mountOptions 中把 `vers=` 设为服务器支持的版本。
  next:
    - kubectl describe pv
  samples:
    - 'Output: mount error(115): Operation now in progress Refer to the mount.cifs(8) manual page'

# Amazon.

- id: ebs-forbidden
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/cloud.go; kubernetes-sigs/aws-ebs-csi-driver docs/install.md
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'could not create volume in EC2: … UnauthorizedOperation'
    - 'could not create volume in EC2: … AccessDenied'
    - 'Could not attach volume "{volume}" to node "{node}": … UnauthorizedOperation'
    - 'operation error EC2: {action}, … UnauthorizedOperation'
  unless: [AssignPrivateIpAddresses, NetworkInterface]
  brief: [IAM permission missing, 缺少 IAM 权限]
  en:
    title: the EBS driver or another AWS client lacks IAM permissions for an EC2 call
    why: The caller's IAM role lacks the permission, a policy denies it, or the pod is using the node's role instead of its own.
    fix: For the EBS driver, attach AmazonEBSCSIDriverPolicyV2 (or the older AmazonEBSCSIDriverPolicy) to the IAM role of the ebs-csi-controller-sa service account; encrypted volumes also need permissions on their KMS key. For other clients, allow the action in their own role.
  zh:
    title: EBS 驱动或其他 AWS 客户端没有调用 EC2 所需的 IAM 权限
    why: 调用方的 IAM 角色缺少该权限、有策略拒绝了该操作，或 Pod 使用的是节点的角色而非自己的角色。
    fix: 对于 EBS 驱动，为 ServiceAccount ebs-csi-controller-sa 的 IAM 角色附加 AmazonEBSCSIDriverPolicyV2（或旧版 AmazonEBSCSIDriverPolicy）；加密卷还需要其 KMS 密钥的权限。对于其他客户端，在其自身的角色中允许该操作。
  next:
    - run: kubectl get serviceaccount -n kube-system ebs-csi-controller-sa -o yaml
      en: which role the driver uses
      zh: 驱动使用的角色
  samples:
    - 'failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not create volume "pvc-3f6b1c9e": could not create volume in EC2: operation error EC2: CreateVolume, https response error StatusCode: 403, api error UnauthorizedOperation: You are not authorized to perform this operation.'

- id: ebs-key-unusable
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  tags: [guesses]
  speakers: any
  patterns: 'failed to get an available volume in EC2: … InvalidVolume.NotFound'
  en:
    title: the new EBS volume disappeared, probably because its KMS key cannot be used
    why: AWS validates the KMS key asynchronously after accepting the request, so the error reports only a missing volume.
    fix: Allow the driver's role to use the key (kms:CreateGrant, kms:Decrypt, kms:GenerateDataKey* and kms:DescribeKey) in both the IAM policy and the key policy.
  zh:
    title: 新建的 EBS 卷消失了，很可能是因为无法使用其 KMS 密钥
    why: AWS 在接受请求之后才异步验证 KMS 密钥，因此错误只报告卷不存在。
    fix: 在 IAM 策略和密钥策略中都允许驱动的角色使用该密钥（kms:CreateGrant、kms:Decrypt、kms:GenerateDataKey* 和 kms:DescribeKey）。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "sealed": rpc error: code = Internal desc = Could not create volume "pvc-2": failed to get an available volume in EC2: InvalidVolume.NotFound: The volume ''vol-0a1b'' does not exist.'

- id: ebs-no-instance-id
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/metadata/k8s.go; kubernetes-sigs/aws-efs-csi-driver pkg/cloud/k8s_metadata.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'did not find aws instance ID in node providerID string'
    - 'node providerID empty, cannot parse'
  short_why: [2]
  en:
    title: the AWS CSI driver cannot get the EC2 instance ID from the node's providerID
    why: The AWS cloud controller manager sets providerID. Usually the cloud controller manager is not running, or the node is not an EC2 instance.
    fix: Install the AWS cloud controller manager and run the kubelet with `--cloud-provider=external`. Alternatively, let pods reach instance metadata (IMDS), which also exposes the node's IAM credentials.
  zh:
    title: AWS CSI 驱动无法从节点的 providerID 获取 EC2 实例 ID
    why: providerID 由 AWS cloud controller manager 设置。通常是 cloud controller manager 没有运行，或节点不是 EC2 实例。
    fix: 安装 AWS cloud controller manager，并为 kubelet 设置 `--cloud-provider=external`。或者允许 Pod 访问实例元数据（IMDS），但这也会暴露节点的 IAM 凭据。
  next:
    - kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
  samples:
    - 'panic: did not find aws instance ID in node providerID string'

- id: aws-role-not-assumable
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to provision volume with StorageClass … Not authorized to perform sts:AssumeRoleWithWebIdentity'
    - 'failed to provision volume with StorageClass … WebIdentityErr: failed to retrieve credentials'
    - 'Not authorized to perform sts:AssumeRoleWithWebIdentity'
    - 'not authorized to perform: sts:AssumeRoleWithWebIdentity'
  brief: [Cannot assume its IAM role, 无法代入 IAM 角色]
  en:
    title: the service account cannot assume its AWS IAM role
    why: Usually the role's trust policy does not list this cluster's OIDC provider, or names a different namespace or service account. WebIdentityErr also wraps other errors, such as an unreachable STS endpoint.
    fix: If access is denied, check the role ARN and correct the role's trust policy; adding permission policies to the role does not help. Otherwise, fix the error after "caused by".
  zh:
    title: 该 ServiceAccount 无法担任其 AWS IAM 角色
    why: 通常是角色的信任策略中没有该集群的 OIDC 提供商，或写的是其他命名空间或 ServiceAccount。WebIdentityErr 也会包装其他错误，例如 STS 端点不可达。
    fix: 如果是访问被拒绝，核对角色 ARN 并更正角色的信任策略；为角色增加权限策略无济于事。否则，修复“caused by”之后的错误。
  next:
    - run: kubectl get serviceaccounts -A -o custom-columns='NS:.metadata.namespace,NAME:.metadata.name,ROLE:.metadata.annotations.eks\.amazonaws\.com/role-arn'
      en: which service account has which role
      zh: 各 ServiceAccount 对应的角色
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = WebIdentityErr: failed to retrieve credentials caused by: AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity'

- id: ebs-changed-recently
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/cloud.go; https://github.com/awslabs/data-on-eks/pull/1106
  severity: warning
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'resize volume "{volume}" by resizer "{driver}" failed: … VolumeModificationRateExceeded'
    - 'resize volume {volume} failed: … VolumeModificationRateExceeded'
    - 'VolumeModificationRateExceeded'
    - 'You''ve reached the maximum modification rate per volume limit'
    - 'in OPTIMIZING state, cannot currently modify'
  en:
    title: the EBS volume cannot be modified again yet
    why: The previous modification must complete first, and AWS allows four modifications per volume in 24 hours. The volume remains usable.
    fix: Wait; the resize is retried automatically. Expand in larger steps to avoid the limit.
  zh:
    title: 该 EBS 卷暂时不能再次修改
    why: 必须等上一次修改完成，且 AWS 限制每个卷在 24 小时内最多修改四次。卷仍可正常使用。
    fix: 请等待，扩容会自动重试。每次多扩容一些可避免触及该限制。
  next:
    - kubectl get pvc{in}
  samples:
    - 'resize volume "pvc-3f6b1c9e" by resizer "ebs.csi.aws.com" failed: rpc error: code = Internal desc = Could not resize volume "vol-0a1b2c3d4e5f67890": operation error EC2: ModifyVolume, api error VolumeModificationRateExceeded: You''ve reached the maximum modification rate per volume limit. Wait at least 6 hours between modifications per EBS volume.'

- id: cloud-disk-limit
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/devicemanager/manager.go; kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/cloud.go
  severity: critical
  site: [storage]
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'AttachmentLimitExceeded'
    - 'AttachVolume.… "{volume}" : … Could not attach volume … AttachmentLimitExceeded'
    - 'The maximum number of data disks allowed to be attached to a VM of this size is {limit}'
    - 'could not get a free device name to assign to node'
    - 'Exceeded limit ''maximum_persistent_disks'''
  unless:
    - 'NetworkInterface'
  en:
    title: the node has reached an attachment limit for its machine type, usually for disks
    why: The scheduler does not count disks attached outside Kubernetes. On many AWS instance types, network interfaces count toward the same limit. AWS also returns AttachmentLimitExceeded when a node has too many network interfaces.
    fix: Move some pods to other nodes (for the disk limit, pods with volumes), or use larger machines.
  zh:
    title: 节点已达到其机型的挂接数量上限，通常是磁盘数
    why: 调度器不会计入在 Kubernetes 之外挂接的磁盘。在许多 AWS 实例类型上，网络接口也占用同一限额。节点的网络接口过多时，AWS 同样返回 AttachmentLimitExceeded。
    fix: 把部分 Pod（磁盘数超限时为带卷的 Pod）移到其他节点，或使用更大的机型。
  next:
    - kubectl get volumeattachments
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = Could not attach volume "vol-0a1b" to node "i-0a1b": api error AttachmentLimitExceeded'

- id: cloud-disk-type-unfit
  source: kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/gce-cloud-provider/compute/gce-compute.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - '{type} disk type cannot be used by {model} machine type'
    - 'AttachVolume.… "{volume}" : … [{type}] features are not compatible for creating instance'
  en:
    title: 'the machine type {model|of this node} does not support {type} disks'
    why: Each Google Cloud machine series supports only certain disk types. The newest series require Hyperdisk.
    fix: Schedule the pod on a machine series that supports the disk, or restore a snapshot into a PVC whose StorageClass uses a supported type.
  zh:
    title: '{model|该节点的} 机型不支持 {type} 类型的磁盘'
    why: Google Cloud 的每个机器系列只支持部分磁盘类型。最新的系列需要 Hyperdisk。
    fix: 让 Pod 运行在支持该磁盘的机器系列上，或将其快照恢复到使用合适磁盘类型的 StorageClass 的 PVC 中。
  next:
    - run: kubectl get nodes -L node.kubernetes.io/instance-type
      en: the machine type of each node
      zh: 各节点的机型
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = InvalidArgument desc = googleapi: Error 400: pd-balanced disk type cannot be used by c4-standard-8 machine type., badRequest'

- id: cloud-attach-paused
  source: kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/gce-pd-csi-driver/controller.go
  severity: warning
  role: state
  speakers: any
  superseded_by: [cloud-disk-type-unfit, cloud-disk-limit, cloud-disk-missing, cloud-disk-other-zone, cloud-disk-held]
  patterns: 'ControllerPublish not permitted on node "{machine}" due to backoff condition'
  en:
    title: the driver is backing off after a failed disk attach or detach
    why: The original error is usually in an earlier FailedAttachVolume event.
    fix: Check the pod's earlier events. If they have expired, check the disk and the VM in the Google Cloud console.
  zh:
    title: 挂接或分离磁盘失败，驱动正在退避等待
    why: 最初的错误通常在更早的 FailedAttachVolume 事件中。
    fix: 查看 Pod 更早的事件。如果事件已过期，请在 Google Cloud 控制台中检查该磁盘和虚拟机。
  next:
    - kubectl describe {object}
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = Unavailable desc = ControllerPublish not permitted on node "projects/shop/zones/europe-west1-b/instances/node-2" due to backoff condition'

- id: cloud-disk-missing
  source: kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/gce-pd-csi-driver/controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'ControllerPublishVolume could not find volume with ID {disk}'
    - 'InvalidVolume.NotFound'
    - "The resource 'projects/{project}/zones/{zone}/disks/{disk}' was not found"
    - 'The Resource ''Microsoft.Compute/disks/{disk}'' under resource group'
  brief: [Disk not found, 找不到磁盘]
  en:
    title: 'the cloud provider cannot find the disk {disk|behind this volume}'
    why: Usually the disk was deleted, or the PersistentVolume has a wrong disk ID or refers to a different project, account or zone.
    fix: Check the disk ID in the PersistentVolume. If the disk was deleted, restore it from a snapshot and create a PersistentVolume for the new disk.
  zh:
    title: '云平台找不到 {disk|该卷对应的} 磁盘'
    why: 通常是磁盘已被删除，或 PersistentVolume 中的磁盘 ID 有误、指向其他项目、账号或可用区。
    fix: 核对 PersistentVolume 中的磁盘 ID。如果磁盘已被删除，从快照恢复，并为新磁盘创建 PersistentVolume。
  next:
    - kubectl get pv
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : rpc error: code = NotFound desc = ControllerPublishVolume could not find volume with ID projects/shop/zones/europe-west1-b/disks/pvc-3f6b1c9e: googleapi: Error 404: The resource ''projects/shop/zones/europe-west1-b/disks/pvc-3f6b1c9e'' was not found, notFound'

- id: cloud-disk-other-zone
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'InvalidVolume.ZoneMismatch'
    - 'cannot be attached to the VM because it is not in {where...}'
    - 'is not in the same availability zone as instance'
  en:
    title: the disk and the node are in different zones
    why: Usually the PersistentVolume's node affinity is missing or wrong, so the pod was scheduled outside the disk's zone.
    fix: Schedule the pod in the disk's zone. For new volumes, use a StorageClass with WaitForFirstConsumer.
  zh:
    title: 磁盘与节点不在同一可用区
    why: 通常是 PersistentVolume 的节点亲和性缺失或有误，导致 Pod 被调度到磁盘所在可用区之外。
    fix: 让 Pod 运行在磁盘所在的可用区。新卷请使用 WaitForFirstConsumer 的 StorageClass。
  next:
    - kubectl describe pv
    - run: kubectl get nodes -L topology.kubernetes.io/zone
      en: the zone of each node
      zh: 各节点的可用区
  samples:
    - 'AttachVolume.Attach failed for volume "data" : Disk /subscriptions/0000/disks/data cannot be attached to the VM because it is not in zone ''1''.'

- id: cloud-disk-held
  source: longhorn/longhorn-manager controller/volume_attachment_controller.go; kubernetes-sigs/azuredisk-csi-driver pkg/azuredisk/azure_controller_common.go
  severity: warning
  site: [storage]
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'disk({disk}) is still attached to node({holder}) on lun({lun})'
    - 'disk({disk}) already attached to node({holder}), could not be attached to node({wanted})'
    - "The disk resource '{disk}' is already being used by '{holder}'"
    - 'the volume is currently attached to different node {holder}'
    - 'the disk is currently being detached or the last detach operation failed'
    - 'with attachmentID {attachment}: the volume is currently attached to different node {holder}'
    - 'cannot be attached to the node {wanted} since it is already attached to the node {holder}'
    - 'volume is already attached to a server, please detach it first'
    - 'status must be ''available''. Currently in ''in-use'''
    - 'AcquireDiskLeaseFailed'
    - 'AttachVolume.… AcquireDiskLeaseFailed'
    - 'Volume is attached on another node'
    - 'VolumeInUse'
    - 'is already attached to an instance'
    - 'Volume has been published to a different host already'
    - 'AttachDiskWhileBeingDetached'
    - 'IncorrectState: {disk} is not ''available'''
    - 'The resource ''volume'' is in use'
  brief: [Disk is not available, 磁盘不可用]
  en:
    title: 'the disk is not available, usually because it is still attached to {holder|its previous node}'
    why: This is normal for a short time after a pod moves to another node or is deleted, and the operation is retried automatically. It persists if pods on different nodes use the same ReadWriteOnce volume. IncorrectState can also mean that the disk is being created or deleted.
    fix: Wait a few minutes. If the error persists, confirm that nothing on the old node uses the disk, then detach it in the cloud console or storage system. Detaching a disk in use can corrupt data.
  zh:
    title: '磁盘不可用，通常是因为它仍挂接在 {holder|之前的节点} 上'
    why: Pod 迁移到其他节点或被删除后，短时间内出现属于正常，操作会自动重试。如果不同节点上的 Pod 使用同一个 ReadWriteOnce 卷，该错误会一直持续。IncorrectState 也可能表示磁盘正在创建或删除。
    fix: 等待几分钟。如果错误持续，确认旧节点不再使用该磁盘，然后在云控制台或存储系统中分离它。分离使用中的磁盘可能损坏数据。
  next:
    - kubectl get volumeattachments
  samples:
    - 'disk(/subscriptions/0000/resourceGroups/MC_shop/providers/Microsoft.Compute/disks/pvc-3f6b1c9e) is still attached to node(aks-node-1) on lun(2), vmState: Succeeded'
    - 'volume pvc-3f6b1c9e failed to attach to node node-3 with attachmentID csi-a782: the volume is currently attached to different node node-4'
    - 'failed to publish volume: volume is already attached to a server, please detach it first (service_error)'

- id: cloud-disk-not-seen
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/driver/node.go; kubernetes-sigs/azuredisk-csi-driver pkg/azuredisk/nodeserver.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'failed to find disk on lun {place}'
    - 'Failed to find device path {place}'
    - 'failed to find and re-link disk {place} with udevadm'
  en:
    title: the disk is reported as attached, but the node cannot find the device
    why: Usually the node has not detected the device yet, or the attachment was lost, for example when the VM was stopped and started.
    fix: If the error persists, cordon the node and delete the pod so that the disk attaches to another node. Drain and reboot the node before uncordoning it.
  zh:
    title: 磁盘显示为已挂接，但节点找不到该设备
    why: 通常是节点尚未识别到该设备，或挂接已丢失（例如虚拟机停止后重新启动）。
    fix: 如果错误持续，封锁（cordon）该节点并删除该 Pod，使磁盘挂接到其他节点。解除封锁前先排空并重启该节点。
  next:
    - kubectl get volumeattachments
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3" : rpc error: code = Internal desc = failed to find disk on lun 3. timed out waiting for the condition'

- id: efs-no-mount-target
  source: kubernetes-sigs/aws-efs-csi-driver pkg/cloud/cloud.go; aws/efs-utils src/mount_efs/dns_resolver.py
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'Failed to resolve "{host}" - check that your file system ID is correct'
    - 'Failed to resolve "{host}". The file system mount target ip address cannot be found'
    - 'No mount target for file system {host} is in available state'
  en:
    title: 'no EFS mount target was found for {host}'
    why: Usually the file system has no mount target in the node's VPC or zone, its ID is wrong, or DNS is disabled for the VPC.
    fix: Check the file system ID and the VPC's DNS settings. Create a mount target in each zone that has nodes, and allow TCP port 2049 from the nodes in its security group.
  zh:
    title: '找不到 {host} 的 EFS 挂载目标'
    why: 通常是该文件系统在节点的 VPC 或可用区中没有挂载目标、其 ID 有误，或 VPC 停用了 DNS。
    fix: 检查文件系统 ID 和 VPC 的 DNS 设置。在每个有节点的可用区中创建挂载目标，并在其安全组中放行来自节点的 TCP 2049 端口。
  next:
    - kubectl describe pv
  variants:
    - when: {contains: ['is in available state']}
      en:
        title: 'no mount target of the EFS file system {host} is available yet'
        why: 'Mount targets exist, but none is in the available state: usually they are still being created.'
        fix: 'Wait about five minutes. If the error persists, check the state of the mount targets in the EFS console.'
      zh:
        title: 'EFS 文件系统 {host} 尚无可用的挂载目标'
        why: '挂载目标已存在，但都不处于 available 状态：通常是它们仍在创建中。'
        fix: '等待约五分钟。如果错误持续，在 EFS 控制台中检查挂载目标的状态。'
  samples:
    - 'Output: Failed to resolve "fs-0a1b2c3d.efs.eu-west-1.amazonaws.com" - check that your file system ID is correct.'

- id: efs-missing
  source: kubernetes-sigs/aws-efs-csi-driver pkg/driver/controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns: 'provision volume … desc = File System does not exist'
  en:
    title: the EFS file system in the StorageClass does not exist
    why: fileSystemId is wrong, or the file system was deleted or is in a different region or account.
    fix: Recreate the StorageClass with the correct fileSystemId.
  zh:
    title: StorageClass 指定的 EFS 文件系统不存在
    why: fileSystemId 有误，或该文件系统已被删除、位于其他区域或账号。
    fix: 删除 StorageClass，并以正确的 fileSystemId 重新创建。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "shared": rpc error: code = InvalidArgument desc = File System does not exist: Resource was not found'

- id: s3-bucket-not-mounted
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused, download-refused]
  patterns: 'initial ListObjectsV2 failed for bucket {bucket} in region {region}'
  en:
    title: the S3 driver cannot read the bucket {bucket}
    why: Usually the driver has no credentials, its role lacks permission to list the bucket, or the bucket does not exist.
    fix: 'Grant s3:ListBucket on the bucket to the role of the s3-csi-driver-sa service account, and restart the driver pods if you changed the role. With `authenticationSource: pod`, grant it to the role of the pod''s service account.'
  zh:
    title: S3 驱动无法读取存储桶 {bucket}
    why: 通常是驱动没有凭据、其角色无权列出该存储桶，或存储桶不存在。
    fix: '为 ServiceAccount s3-csi-driver-sa 的角色授予该存储桶的 s3:ListBucket 权限；如果更换了角色，请重启驱动的 Pod。使用 `authenticationSource: pod` 时，则授予 Pod 自身 ServiceAccount 的角色。'
  next:
    - run: kubectl get serviceaccount -n kube-system s3-csi-driver-sa -o yaml
      en: which role the driver uses
      zh: 驱动使用的角色
  samples:
    - 'MountVolume.SetUp failed for volume "photos" : rpc error: code = Internal desc = Could not mount "shop-photos": Mount failed: Error: Failed to create S3 client Caused by: 0: initial ListObjectsV2 failed for bucket shop-photos in region eu-west-1 1: Client error 2: Forbidden: Access Denied'

- id: efs-access-denied
  source: https://github.com/awslabs/cdk-eks-blueprints/issues/1052
  severity: critical
  site: [storage]
  role: cause
  tags: [guesses]
  speakers: any
  patterns: 'access denied by server while mounting 127.0.0.1:'
  short_why: [2]
  brief: [NFS server denies the mount, NFS 服务器拒绝挂载]
  en:
    title: the NFS server, usually Amazon EFS, denied the mount
    why: EFS mounts use a local tunnel at 127.0.0.1. Usually the file system policy requires IAM authorization, or the access point does not exist.
    fix: Check the access point ID. For IAM authorization, add `iam` and `tls` to mountOptions in the PersistentVolume, and grant the EFS driver's role elasticfilesystem:ClientMount and ClientWrite. For another NFS server, check its export list.
  zh:
    title: NFS 服务器（通常是 Amazon EFS）拒绝挂载
    why: EFS 挂载使用 127.0.0.1 上的本地隧道。通常是文件系统的策略要求 IAM 授权，或接入点不存在。
    fix: 检查接入点 ID。如需 IAM 授权，在 PersistentVolume 的 mountOptions 中加入 `iam` 和 `tls`，并为 EFS 驱动的角色授予 elasticfilesystem:ClientMount 和 ClientWrite。如果是其他 NFS 服务器，请检查其导出列表。
  next:
    - kubectl get pv -o yaml
  samples:
    - 'MountVolume.SetUp failed for volume "efs-pv" : rpc error: code = Internal desc = Could not mount "fs-0a1b2c3d:/" at "/var/lib/kubelet/pods/0f7a/volumes/efs-pv/mount": mount failed: exit status 32 Output: mount.nfs4: access denied by server while mounting 127.0.0.1:/'

- id: efs-no-port
  source: aws/efs-utils src/efs_utils_common/proxy.py
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'Failed to locate an available port in the range'
  en:
    title: the EFS mount helper has no free local port for its TLS tunnel
    why: Usually stale tunnels from earlier mounts still hold the ports.
    fix: Upgrade the driver. Restarting efs-csi-node frees the ports, but can interrupt EFS mounts on that node.
  zh:
    title: EFS 挂载辅助程序没有可用于 TLS 隧道的空闲本地端口
    why: 通常是以前的挂载遗留的隧道仍占用着端口。
    fix: 升级驱动。重启 efs-csi-node 可释放端口，但可能中断该节点上的 EFS 挂载。
  next:
    - kubectl get pods -n kube-system -l app=efs-csi-node -o wide
  samples:
    - 'Failed to locate an available port in the range [20049, 20449], try specifying a different port range in /etc/amazon/efs/efs-utils.conf'

- id: efs-no-right
  source: kubernetes-sigs/aws-efs-csi-driver pkg/driver/controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns: 'Access Denied. Please ensure you have the right AWS permissions'
  en:
    title: the EFS driver lacks IAM permissions to manage access points
    why: The controller has no IAM role, or its role does not allow these calls.
    fix: Assign the efs-csi-controller-sa service account a role with AmazonEFSCSIDriverPolicy.
  zh:
    title: EFS 驱动缺少管理接入点的 IAM 权限
    why: 控制器没有 IAM 角色，或其角色不允许这些调用。
    fix: 为 ServiceAccount efs-csi-controller-sa 分配带有 AmazonEFSCSIDriverPolicy 的角色。
  samples:
    - 'rpc error: code = Unauthenticated desc = Access Denied. Please ensure you have the right AWS permissions: AccessDenied'

- id: azure-resource-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns: 'The Resource ''{resource}'' under resource group ''{group}'' was not found'
  en:
    title: 'the Azure resource {resource} does not exist in the resource group {group}'
    why: The name is wrong, or the resource was deleted or is in a different resource group. Storage drivers use the node resource group by default.
    fix: Correct the name or resource group. For volumes, check the StorageClass parameters.
  zh:
    title: 资源组 {group} 中没有 Azure 资源 {resource}
    why: 名称有误，或该资源已被删除、位于其他资源组。存储驱动默认使用节点资源组。
    fix: 修正名称或资源组。对于卷，请检查 StorageClass 的参数。
  samples:
    - 'Status=404 Code="ResourceNotFound" Message="The Resource ''Microsoft.Storage/storageAccounts/shopfiles'' under resource group ''MC_shop'' was not found."'

- id: cinder-zone-unknown
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'provision volume … Availability zone ''{zone}'' is invalid'
  en:
    title: 'OpenStack Cinder has no availability zone {zone}'
    why: Nova and Cinder have separate availability zones, and the driver uses the node's zone by default.
    fix: Recreate the StorageClass with the `availability` parameter set to a valid Cinder zone.
  zh:
    title: 'OpenStack Cinder 没有可用区 {zone}'
    why: Nova 和 Cinder 的可用区相互独立，而驱动默认使用节点的可用区。
    fix: 重新创建 StorageClass，将 `availability` 参数设为有效的 Cinder 可用区。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "cinder": rpc error: code = Internal desc = error message: {"badRequest": {"message": "Availability zone ''hall-1'' is invalid."}}'

- id: cloud-disk-quota
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/cloud.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'VolumeSizeExceedsAvailableQuota'
    - "Quota 'SSD_TOTAL_GB' exceeded"
    - "Quota 'DISKS_TOTAL_GB' exceeded"
    - 'could not create volume in EC2: … VolumeLimitExceeded'
    - 'VolumeLimitExceeded'
  en:
    title: the cloud provider's disk quota is exceeded
    why: Disks left behind by deleted PVCs with the Retain reclaim policy also count toward the quota.
    fix: Request a quota increase, or delete disks whose data you no longer need.
  zh:
    title: 已超出云平台的磁盘配额
    why: 回收策略为 Retain 的已删除 PVC 所留下的磁盘也会计入。
    fix: 申请提高配额，或删除数据已不再需要的磁盘。
  next:
    - kubectl get pv
  samples:
    - 'failed to provision volume with StorageClass "cinder": rpc error: code = Internal desc = CreateVolume failed with error VolumeSizeExceedsAvailableQuota: Requested volume or snapshot exceeds allowed gigabytes quota.'

- id: cloud-disk-type-absent
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'InvalidDataDiskCategory.NotSupported'
    - 'InvalidDataDiskCatagory.NotSupported'
    - 'The specified AZone inventory is insufficient'
  en:
    title: the requested disk type is not available in this zone
    why: The zone does not offer the disk type in the StorageClass, or is out of capacity.
    fix: Use a StorageClass with a different disk type, or schedule the pod in another zone.
  zh:
    title: 该可用区没有所请求的磁盘类型
    why: 该可用区不提供 StorageClass 指定的类型，或库存不足。
    fix: 使用其他磁盘类型的 StorageClass，或将 Pod 调度到其他可用区。
  next:
    - kubectl get storageclass -o yaml
  samples:
    - 'ErrorCode: InvalidDataDiskCategory.NotSupported Message: The specified AZone inventory is insufficient.'

- id: azure-pod-identity-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no azure identity found for request clientID'
    - 'BackupStorageLocation … is unavailable: … no azure identity found for request clientID'
    - 'getting assigned identities for pod {pod} in CREATED state failed'
  short_why: [1, 2]
  brief: [No matching Azure identity, 没有匹配的 Azure 身份]
  en:
    title: the pod cannot get a token because no matching Azure identity was found for it
    why: Azure AD Pod Identity issues tokens only for identities that are bound to the pod. Usually the binding is missing or is for a different client ID, or the MIC controller has not assigned the identity yet.
    fix: Set the pod's `aadpodidbinding` label to the selector of an AzureIdentityBinding. If it is set, check the client ID and the MIC log. A pod that uses the node's identity needs an AzurePodIdentityException, which gives it access to all identities on the node.
  zh:
    title: 找不到与该 Pod 匹配的 Azure 标识，因此无法获取令牌
    why: Azure AD Pod Identity 只为已绑定到该 Pod 的标识签发令牌。通常是缺少绑定、绑定的是其他客户端 ID，或 MIC 控制器尚未分配该标识。
    fix: 为 Pod 添加标签 `aadpodidbinding`，值为 AzureIdentityBinding 的选择算符。如果已设置，请检查客户端 ID 和 MIC 的日志。使用节点标识的 Pod 需要 AzurePodIdentityException，这会让它能够使用节点上的所有标识。
  next:
    - kubectl get azureidentity,azureidentitybinding,azurepodidentityexception -A
  samples:
    - 'adal: Refresh request failed. Status Code = ''404''. Response body: no azure identity found for request clientID 4e95##### REDACTED #####0777'

- id: azure-action-denied
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'does not have authorization to perform action ''{action}'''
    - '"code":"AuthorizationFailed"'
    - '"code": "AuthorizationFailed"'
    - 'Code="AuthorizationFailed"'
    - 'Code: AuthorizationFailed'
    - '(AuthorizationFailed)'
    - 'rpc error: code = … AuthorizationFailed'
    - 'does not have permission to perform action ''{action}'''
  brief: [Azure denies access, Azure 拒绝访问]
  en:
    title: 'the Azure identity is not authorized to perform {action|the requested action}'
    why: Usually the calling identity (cluster, workload or user) has no role assignment that allows this action on the resource.
    fix: Assign a suitable role on the resource or its resource group. The assignment can take several minutes to propagate.
  zh:
    title: '该 Azure 标识无权执行 {action|所请求的操作}'
    why: 通常是调用方的标识（集群、工作负载或用户）没有允许对该资源执行此操作的角色分配。
    fix: 在该资源或其资源组上分配合适的角色。角色分配可能需要几分钟才能生效。
  samples:
    - 'RawError: {"error":{"code":"AuthorizationFailed","message":"The client ''x'' with object id ''x'' does not have authorization to perform action ''Microsoft.Compute/disks/write'' over scope ''/subscriptions/0''"}}'

- id: azure-policy-refuses
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Resource ''{resource}'' was disallowed by policy'
    - 'RequestDisallowedByPolicy'
  en:
    title: 'Azure Policy denied the request for {resource|a resource}'
    why: The policy is assigned in Azure, outside Kubernetes. The full error includes its name.
    fix: Change the setting that violates the policy, or ask the policy owner for an exemption (for resources that AKS creates, on the node resource group).
  zh:
    title: 'Azure Policy 拒绝了针对 {resource|某个资源} 的请求'
    why: 该策略是在 Azure 中分配的，不在 Kubernetes 之内。完整的错误中包含其名称。
    fix: 修改违反策略的设置，或向策略负责人申请豁免（对于 AKS 创建的资源，豁免节点资源组）。
  samples:
    - '"code":"RequestDisallowedByPolicy","message":"Resource ''aks-nic-0'' was disallowed by policy.'
    - 'RESPONSE 403: 403 Forbidden ERROR CODE: RequestDisallowedByPolicy'

- id: azure-login-refused
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'AADSTS{code}: {reason...}'
    - 'rpc error: code = … desc = … AADSTS{code}: {reason...}'
    - 'error_description":"AADSTS{code}: {reason...}'
    - 'error_description": "AADSTS{code}: {reason...}'
    - 'failed to acquire a token … AADSTS{code}: {reason...}'
    - 'adal: Refresh request failed. … error_description":"{reason...}'
    - 'adal: Refresh request failed. Status Code = ''{reason}'''
  unless: ['no azure identity found', 'getting assigned identities']
  en:
    title: 'Azure authentication failed: {reason}'
    why: Common causes are an expired service principal secret, a federated credential that does not match the service account (workload identity), or a managed identity that is not assigned to the node.
    fix: Look up the AADSTS code or read the response body. Rotate an expired secret, or correct the federated credential or identity assignment. To give an AKS cluster the new secret, use `az aks update-credentials`.
  zh:
    title: 'Azure 认证失败：{reason}'
    why: 常见原因是服务主体的客户端密码已过期、联合凭据与 ServiceAccount 不符（工作负载标识），或托管标识没有分配给节点。
    fix: 查询 AADSTS 错误码或查看响应正文。轮换过期的客户端密码，或更正联合凭据或标识分配。要为 AKS 集群设置新密码，使用 `az aks update-credentials`。
  samples:
    - 'adal: Refresh request failed. Status Code = ''401''. Response body: {"error":"invalid_client","error_description":"AADSTS7000222: The provided client secret keys are expired."}'
    - 'azure.BearerAuthorizer#WithAuthorization: Failed to refresh the Token for request to https://management.azure.com/subscriptions/0: StatusCode=0 -- Original Error: adal: Refresh request failed. Status Code = ''401'''

- id: azure-disk-resize-attached
  source: kubernetes-sigs/azuredisk-csi-driver pkg/azuredisk/azure_managedDiskController.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'disk resize is only supported on Unattached disk'
  en:
    title: the Azure disk cannot be expanded while it is attached
    why: Online resize is disabled or unsupported in this driver. The disk remains usable at its current size.
    fix: Scale the workload to 0 until the disk is resized, then scale it back up. Newer driver versions can expand most disks online.
  zh:
    title: 该 Azure 磁盘在挂接状态下无法扩容
    why: 该驱动已停用或不支持在线扩容。磁盘仍可按当前大小使用。
    fix: 将工作负载缩容到 0，待磁盘扩容完成后再恢复。较新版本的驱动可以在线扩容大多数磁盘。
  next:
    - kubectl get pvc{in}
  samples:
    - 'resize volume "pvc-2" by resizer "disk.csi.azure.com" failed: rpc error: code = Internal desc = azureDisk - disk resize is only supported on Unattached disk, current disk state: Attached'

- id: azure-busy
  source: kubernetes-sigs/azuredisk-csi-driver pkg/azuredisk/azure_controller_common.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'failed due to conflict with a concurrent request'
    - 'AnotherOperationInProgress'
    - 'OperationPreempted'
    - 'rpc error: code = … OperationPreempted'
  en:
    title: the Azure request conflicts with another operation on the same resource
    why: The request is normally retried automatically.
    fix: Wait a few minutes. If the error persists, check the resource's activity log in Azure.
  zh:
    title: 该 Azure 请求与同一资源上的另一项操作冲突
    why: 请求通常会自动重试。
    fix: 等待几分钟。如果错误持续，在 Azure 中查看该资源的活动日志。
  samples:
    - 'Status=409 Code="Conflict" Message="The request failed due to conflict with a concurrent request. "'

- id: google-action-denied
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Required ''{action}'' permission for'
    - 'Request had insufficient authentication scopes'
  brief: [Google Cloud denies access, Google Cloud 拒绝访问]
  en:
    title: 'the Google account or service account lacks {action|a required permission}'
    why: Its IAM roles do not include the permission, or the access scopes of the node or token are too narrow.
    fix: 'Grant the account a role with this permission. A role does not fix insufficient scopes: use Workload Identity, or create nodes with the required scopes.'
  zh:
    title: '该 Google 账号或服务账号缺少 {action|所需的权限}'
    why: 其 IAM 角色不包含该权限，或节点或令牌的访问范围太窄。
    fix: 为该账号授予包含此权限的角色。角色无法解决访问范围不足的问题：请使用 Workload Identity，或创建具有所需访问范围的节点。
  samples:
    - 'googleapi: Error 403: Required ''compute.disks.create'' permission for ''projects/shop/zones/europe-west1-b/disks/pvc-1'', forbidden'

- id: google-api-off
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'API has not been used in project {project} before or it is disabled'
    - 'API has not been used in project {project} before or it is disabled. Enable it by visiting {link} then retry'
  en:
    title: 'a required Google Cloud API is disabled in the project {project}'
    why: APIs must be enabled per project, such as the Filestore API for shared volumes.
    fix: Enable the API using the link in the message. The change can take a few minutes to propagate.
  zh:
    title: 项目 {project} 未启用此处所需的 Google Cloud API
    why: 每个项目都必须启用其使用的 API，例如共享卷需要 Filestore 的 API。
    fix: 通过消息中的链接启用该 API。更改可能需要几分钟才能生效。
  samples:
    - 'googleapi: Error 403: Cloud Filestore API has not been used in project 424242 before or it is disabled. Enable it by visiting https://console.example/enable then retry.'

- id: gcsfuse-no-sidecar
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to find the sidecar container in Pod spec'
    - 'the webhook failed to inject the sidecar container into the Pod spec'
  en:
    title: the pod is missing the Cloud Storage FUSE sidecar that mounts its bucket
    why: The `gke-gcsfuse/volumes` annotation is missing, or the injection webhook was unavailable when the pod was created.
    fix: 'Add the annotation `gke-gcsfuse/volumes: "true"` to the pod template. If it is already set, recreate the pod.'
  zh:
    title: Pod 缺少用于挂载存储桶的 Cloud Storage FUSE sidecar 容器
    why: 缺少注解 `gke-gcsfuse/volumes`，或创建 Pod 时注入 Webhook 不可用。
    fix: '在 Pod 模板上添加注解 `gke-gcsfuse/volumes: "true"`。如果已经设置，请重新创建该 Pod。'
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "bucket" : rpc error: code = FailedPrecondition desc = failed to find the sidecar container in Pod spec'

- id: vsphere-disk-not-seen
  source: kubernetes-sigs/vsphere-csi-driver pkg/csi/service/osutils/linux_os_utils.go
  severity: critical
  role: cause
  speakers: any
  patterns: 'disk: {disk} not attached to node'
  en:
    title: the node cannot find the attached vSphere disk
    why: Usually disk.EnableUUID is not set on the VM, so the guest cannot identify its disks.
    fix: Drain the node and power off its VM, set disk.EnableUUID to TRUE in the advanced settings, then power it on. Repeat for each node.
  zh:
    title: 节点找不到已挂接给它的 vSphere 磁盘
    why: 通常是虚拟机没有设置 disk.EnableUUID，客户机系统因此无法识别其磁盘。
    fix: 排空节点并关闭其虚拟机，在高级设置中把 disk.EnableUUID 设为 TRUE，然后开机。对每个节点重复此操作。
  next:
    - node: ls -l /dev/disk/by-id
      en: whether vSphere disks are listed; their IDs start with wwn-0x
      zh: 是否列出了 vSphere 磁盘；其 ID 以 wwn-0x 开头
    - kubectl get volumeattachments
  samples:
    - 'MountVolume.MountDevice failed for volume "tea" : rpc error: code = NotFound desc = disk: 6000c291aa58 not attached to node'

- id: vsphere-no-datastore
  source: kubernetes-sigs/vsphere-csi-driver pkg/csi/service/common/vsphereutil.go; kubernetes-sigs/vsphere-csi-driver pkg/common/cns-lib/node/nodes.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to get shared datastores {reason...}'
    - 'Empty List of Node VMs returned from nodeManager'
    - 'Datastore: {datastore} specified in the storage class is not accessible to all nodes'
  en:
    title: the vSphere driver cannot determine the shared datastores
    why: Usually the datastore is not accessible to all nodes, or the driver cannot find a node's VM, for example because it was deleted or the node has no providerID. A failed vCenter call has the same effect.
    fix: 'Check that the datastore is mounted on all hosts, and delete Node objects whose VM no longer exists.'
  zh:
    title: vSphere 驱动无法确定共享的数据存储
    why: 通常是并非所有节点都能访问该数据存储，或驱动找不到某个节点的虚拟机（例如已被删除，或节点没有 providerID）。vCenter 调用失败也会导致此错误。
    fix: '确认数据存储已挂载到所有主机，并删除虚拟机已不存在的 Node 对象。'
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
      en: which nodes have no providerID
      zh: 哪些节点没有 providerID
  samples:
    - 'failed to provision volume with StorageClass "vsphere": rpc error: code = Internal desc = failed to get shared datastores in kubernetes cluster. Error: Empty List of Node VMs returned from nodeManager'

- id: vsphere-policy-unmet
  source: kubernetes-sigs/vsphere-csi-driver pkg/csi/service/vanilla/controller.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No compatible datastores found for storage policy'
    - 'No compatible datastores found for accessibility requirements'
    - 'No compatible datastores found that satisfy the storage policy requirements'
  en:
    title: no vSphere datastore matches the PVC's storage policy and zone
    why: No datastore matches the policy, or none that matches is shared by the hosts of the nodes in the zone.
    fix: Check in vCenter which datastores are compatible with the policy, and mount one on all hosts in the zone.
  zh:
    title: 没有符合该 PVC 的存储策略和可用区的 vSphere 数据存储
    why: 没有数据存储匹配该策略，或匹配的数据存储都未被该可用区内节点所在的主机共享。
    fix: 在 vCenter 中查看哪些数据存储与该策略兼容，并将其中之一挂载到该可用区的所有主机。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "gold": rpc error: code = Internal desc = failed to create volume. Error: No compatible datastores found for storage policy "gold"'

- id: vsphere-no-provider-id
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns: 'Node: "{machine}" with empty providerId found in the cluster'
  en:
    title: 'the vSphere driver cannot provision volumes because the node {machine} has no providerID'
    why: Usually the vSphere cloud provider is not running, or the kubelet started without `--cloud-provider=external`.
    fix: Check the kubelet flag. Install the vSphere cloud provider, or check its log if it is already installed.
  zh:
    title: '节点 {machine} 没有 providerID，vSphere 驱动无法制备卷'
    why: 通常是 vSphere cloud provider 没有运行，或 kubelet 启动时未带 `--cloud-provider=external`。
    fix: 检查 kubelet 的该参数。安装 vSphere cloud provider；如果已安装，请查看其日志。
  next:
    - kubectl get pods -n kube-system
  samples:
    - 'Node: "k8s-worker-2" with empty providerId found in the cluster. aborting get all nodes'

- id: vsphere-login-refused
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'ServerFaultCode: NotAuthenticated'
    - 'ServerFaultCode: Cannot complete login due to an incorrect user name or password'
  en:
    title: authentication with vCenter failed
    why: The user name or password is wrong, or the client's session expired and was not renewed.
    fix: Check the user and password. For the storage driver, they are in the Secret vsphere-config-secret; restart the vsphere-csi-controller pods afterward.
  zh:
    title: vCenter 认证失败
    why: 用户名或密码有误，或客户端的会话已过期且没有续期。
    fix: 检查用户和密码。存储驱动的用户和密码在 Secret vsphere-config-secret 中；之后请重启 vsphere-csi-controller Pod。
  next:
    - kubectl get secrets,pods -n vmware-system-csi
  samples:
    - 'failed to provision volume with StorageClass "default": rpc error: code = Internal desc = failed to create volume. Error: ServerFaultCode: NotAuthenticated'

- id: vsphere-no-right
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'ServerFaultCode: Permission to perform this operation was denied'
    - 'ServerFaultCode: NoPermission'
  en:
    title: the vCenter user lacks a required privilege
    why: The user is authenticated, but is not authorized for this operation.
    fix: Grant the privileges listed in the documentation of the client, such as the vSphere CSI driver, at each inventory level that it specifies.
  zh:
    title: vCenter 用户缺少所需的权限
    why: 该用户已通过认证，但无权执行此操作。
    fix: 按客户端（例如 vSphere CSI 驱动）文档的说明，在其指定的各清单层级授予所列权限。
  samples:
    - 'ServerFaultCode: Permission to perform this operation was denied.'

- id: vsphere-failed
  source: kubernetes-sigs/vsphere-csi-driver pkg/common/cns-lib/volume/listview.go
  severity: critical
  role: wrapper
  speakers: any
  covers: [download-refused]
  patterns:
    - 'ServerFaultCode: {reason...}'
    - 'Volume.… ServerFaultCode: {reason...}'
    - 'POST "/vsanHealth": {reason...}'
    - 'provision volume … ServerFaultCode: {reason...}'
    - 'A general system error occurred: {reason...}'
    - 'CnsFault error: {reason...}" }'
    - 'CNS: Failed to {what...}:Fault cause: {reason}'
    - 'CnsFault error: CNS: Failed to {what...}:Fault cause: {reason}'
    - 'provision volume … CnsFault error: CNS: Failed to {what...}:Fault cause: {reason}'
  en:
    title: 'a vCenter operation failed: {reason}'
    why: The corresponding task in vCenter usually has more details.
    fix: Find the failed task in vCenter and fix the error that it reports. If there is no task, check that the vCenter services are running.
  zh:
    title: 'vCenter 操作失败：{reason}'
    why: vCenter 中对应的任务通常有更多详情。
    fix: 在 vCenter 中找到失败的任务，并修复其报告的错误。如果没有任务，确认 vCenter 的各项服务正在运行。
  samples:
    - 'failed to provision volume with StorageClass "gold": rpc error: code = Internal desc = Failed to create volume. Error: ServerFaultCode: ManagedObjectNotFound'
    - 'failed to create volume. Error: POST "/vsanHealth": 503 Service Unavailable'

- id: vsphere-no-vm
  source: kubernetes-sigs/vsphere-csi-driver pkg/common/cns-lib/vsphere/virtualmachine.go; kubernetes-sigs/vsphere-csi-driver pkg/common/cns-lib/node/manager.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to discover with err: virtual machine wasn''t found'
    - 'failed to get VirtualMachine for node'
    - 'Error: node wasn''t found'
    - 'Couldnt find VM instance with nodeUUID'
  en:
    title: the storage driver cannot find the node's VM in vCenter
    why: Usually the VM was deleted, cloned or moved to another vCenter or datacenter, or the driver's user lacks permission to see it. The driver may also not have registered the node yet.
    fix: Check that the VM exists, and check the vCenter, datacenter and user in the driver's configuration. Then restart the driver's controller.
  zh:
    title: 存储驱动在 vCenter 中找不到该节点的虚拟机
    why: 通常是虚拟机被删除、克隆或移到了其他 vCenter 或数据中心，或驱动的用户无权查看它。也可能是驱动尚未注册该节点。
    fix: 确认虚拟机存在，并检查驱动配置中的 vCenter、数据中心和用户。然后重启驱动的控制器。
  next:
    - kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
  samples:
    - 'Couldn''t find VM instance with nodeUUID 4203c4a5, failed to discover with err: virtual machine wasn''t found'

- id: trident-backend-failed
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Could not initialize storage driver. error="{reason...}"'
    - 'problem initializing storage driver … : {reason...}'
    - 'no available backends for storage class'
  en:
    title: 'Trident cannot use a storage backend: {reason|none is available for the StorageClass}'
    why: A backend failed to initialize, or no working backend matches the StorageClass. Other backends may still work.
    fix: Correct the address, credentials or SVM in the TridentBackendConfig, or the parameters of the StorageClass.
  zh:
    title: 'Trident 无法使用存储后端：{reason|该 StorageClass 没有可用的后端}'
    why: 某个后端初始化失败，或没有正常工作的后端符合该 StorageClass。其他后端可能仍然正常。
    fix: 修正 TridentBackendConfig 中的地址、凭据或 SVM，或修正 StorageClass 的参数。
  next:
    - kubectl get tridentbackendconfigs,tridentbackends -A
  samples:
    - 'problem initializing storage driver ''ontap-nas'': error initializing ontap-nas driver: could not create Data ONTAP API client'

- id: vsphere-datastore-denied
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'ServerFaultCode: createSpecs.datastores is empty'
  en:
    title: the vSphere driver found no datastore that it is allowed to use
    why: One possible cause is that the driver's vCenter user lacks file privileges on the datastores.
    fix: Grant the user the "Low level file operations" privilege on every datastore used for volumes.
  zh:
    title: vSphere 驱动找不到有权使用的数据存储
    why: 一个可能的原因是驱动的 vCenter 用户没有数据存储的文件权限。
    fix: 在 vCenter 中为该用户授予每个用于卷的数据存储的“低级别文件操作”（Low level file operations）权限。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "vsphere": rpc error: code = Internal desc = failed to create volume. Error: ServerFaultCode: createSpecs.datastores is empty'

- id: vsphere-no-file-service
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'no file service enabled vsan datastore'
  en:
    title: no vSAN datastore with File Service is available for ReadWriteMany volumes
    why: The vSphere driver provisions ReadWriteMany file volumes as vSAN file shares.
    fix: Enable vSAN File Service and check the driver's vCenter privileges on that cluster, or request ReadWriteOnce.
  zh:
    title: 没有启用了 File Service 的 vSAN 数据存储可供 ReadWriteMany 卷使用
    why: vSphere 驱动以 vSAN 文件共享的形式制备 ReadWriteMany 文件卷。
    fix: 启用 vSAN File Service 并检查驱动在该集群上的 vCenter 权限，或改用 ReadWriteOnce。
  next:
    - kubectl get pvc -A
  samples:
    - 'failed to provision volume with StorageClass "vsan": rpc error: code = Internal desc = failed to create volume. Error: No file service enabled vsan datastore is present in the environment.'

- id: local-path-helper-stuck
  source: rancher/local-path-provisioner provisioner.go
  severity: critical
  site: [storage]
  role: outcome
  speakers: any
  patterns:
    - 'create process timeout after {seconds} seconds'
  en:
    title: the local-path helper pod timed out
    why: Usually the helper image cannot be pulled, the pod cannot start on the node, or the path is not writable.
    fix: Check the events of the helper pods in the provisioner's namespace. The pod is deleted after the timeout; recent versions copy its output to the provisioner's log.
  zh:
    title: local-path 的辅助 Pod 超时
    why: 通常是辅助 Pod 的镜像无法拉取、Pod 无法在节点上启动，或路径不可写。
    fix: 在制备器所在的命名空间中查看辅助 Pod 的事件。该 Pod 在超时后会被删除；较新的版本会把它的输出写入制备器的日志。
  next:
    - kubectl get events -A
  samples:
    - 'failed to provision volume with StorageClass "local-path": failed to create volume pvc-3f6b1c9e: create process timeout after 120 seconds'

- id: local-path-no-directory
  source: rancher/local-path-provisioner provisioner.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'config doesn''t contain node {machine}, and no DEFAULT_PATH_FOR_NON_LISTED_NODES available'
    - 'provision volume … no local path available on node {machine}'
    - 'no local path available on node {machine}'
  en:
    title: 'local-path-provisioner has no storage path for the node {machine}'
    why: '`nodePathMap` in its configuration does not list the node, or lists it without a path.'
    fix: Add a path for this node or for DEFAULT_PATH_FOR_NON_LISTED_NODES in the provisioner's ConfigMap, usually local-path-config.
  zh:
    title: local-path-provisioner 没有为节点 {machine} 配置存放卷的目录
    why: 其配置的 `nodePathMap` 没有列出该节点，或列出时没有路径。
    fix: 在制备器的 ConfigMap（通常为 local-path-config）中，为该节点或 DEFAULT_PATH_FOR_NON_LISTED_NODES 添加路径。
  next:
    - run: kubectl get configmaps -A --field-selector metadata.name=local-path-config -o yaml
      en: the current nodePathMap
      zh: 当前的 nodePathMap
  samples:
    - 'failed to provision volume with StorageClass "local-path": config doesn''t contain node box-3, and no DEFAULT_PATH_FOR_NON_LISTED_NODES available'
    - 'failed to provision volume with StorageClass "local-path": no local path available on node box-3'

- id: openebs-no-pool
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'provision volume … Not enough suitable pools available'
    - 'Not enough suitable pools available'
  en:
    title: OpenEBS Mayastor has too few disk pools for the volume
    why: Each replica needs an online pool with enough free space on a separate node.
    fix: Check that the pools are online. Then add a pool, free up space, or use a StorageClass with fewer replicas, which lowers redundancy.
  zh:
    title: OpenEBS Mayastor 没有足够的磁盘池来创建卷
    why: 每个副本都需要一个位于单独节点、在线且空间充足的磁盘池。
    fix: 确认各磁盘池在线，然后增加磁盘池、释放空间，或使用副本数更少的 StorageClass（会降低冗余）。
  next:
    - run: kubectl get diskpools -A
      en: the state and free space of each pool
      zh: 各磁盘池的状态和剩余空间
  samples:
    - 'failed to provision volume with StorageClass "triple": rpc error: code = Internal desc = Operation failed: Not enough suitable pools available, 2/3'

- id: openebs-no-volume-group
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'no vg available to serve volume request having regex="{group}"'
  en:
    title: 'OpenEBS found no LVM volume group matching {group} with enough space'
    why: No volume group matches the name in the StorageClass, or none has enough free space.
    fix: Create or extend the volume group on the nodes, or recreate the StorageClass with the correct volgroup.
  zh:
    title: 'OpenEBS 找不到与 {group} 匹配且空间足够的 LVM 卷组'
    why: 没有卷组与 StorageClass 中的名称匹配，或匹配的卷组都没有足够的剩余空间。
    fix: 在节点上创建或扩大卷组，或用正确的 volgroup 重新创建 StorageClass。
  next:
    - kubectl get lvmnodes -A
  samples:
    - 'failed to provision volume with StorageClass "openebs-lvmpv": rpc error: code = ResourceExhausted desc = no vg available to serve volume request having regex="^lvmvg$" & capacity="4294967296"'

- id: zfs-create-failed
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: any
  patterns: 'zfs: could not create volume … error: cannot create ''{path}'': {reason...}'
  en:
    title: 'ZFS on the node cannot create the volume: {reason}'
    why: Usually the pool is full or missing on this node, or the StorageClass parameters are invalid.
    fix: Free up space or expand the pool, or recreate the StorageClass with the correct poolname.
  zh:
    title: 节点上的 ZFS 无法创建卷：{reason}
    why: 通常是存储池已满、在该节点上不存在，或 StorageClass 的参数无效。
    fix: 释放空间或扩容存储池，或用正确的 poolname 重新创建 StorageClass。
  next:
    - node: zpool list
      en: which pools exist and how much space is free
      zh: 存储池及其剩余空间
  samples:
    - 'zfs: could not create volume tank/pvc-3f6b1c9e cmd [create -o quota=4294967296 tank/pvc-3f6b1c9e] error: cannot create ''tank/pvc-3f6b1c9e'': out of space'

- id: linstor-drbd-failed
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'failed to provision volume with StorageClass … (Node: ''{machine}'') Failed to adjust DRBD resource'
    - '(Node: ''{machine}'') Failed to adjust DRBD resource'
  en:
    title: 'LINSTOR cannot configure the volume''s DRBD resource on {machine}'
    why: Often the DRBD kernel module is missing or too old on that node. The LINSTOR error report has the exact cause.
    fix: Run `linstor error-reports show` with the report ID from the message.
  zh:
    title: 'LINSTOR 无法在 {machine} 上配置该卷的 DRBD 资源'
    why: 常见原因是该节点的 DRBD 内核模块缺失或过旧。确切原因见 LINSTOR 的错误报告。
    fix: 用消息中的报告 ID 执行 `linstor error-reports show`。
  next:
    - kubectl get nodes -o wide
  samples:
    - 'CreateVolume failed for pvc-3f6b1c9e: Message: ''(Node: ''node-3'') Failed to adjust DRBD resource pvc-3f6b1c9e'''

- id: linstor-no-node
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Message: ''Not enough available nodes'''
    - 'Not enough nodes fulfilling the following auto-place criteria'
  en:
    title: LINSTOR found too few eligible nodes for the volume's replicas
    why: Each replica needs a separate online node that meets the placement rules and has free space in the storage pool.
    fix: Add capacity or a node to the pool, or use a StorageClass with fewer replicas, which lowers redundancy.
  zh:
    title: LINSTOR 找不到足够的合格节点来放置卷的副本
    why: 每个副本需要一个单独的在线节点，该节点须满足放置规则且存储池有剩余空间。
    fix: 为存储池增加容量或节点，或使用副本数更少的 StorageClass（会降低冗余）。
  next:
    - kubectl get pods -A -o wide -l app.kubernetes.io/component=linstor-satellite
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = CreateVolume failed for pvc-1: rpc error: code = ResourceExhausted desc = failed to enough replicas on requisite nodes: Message: ''Not enough available nodes''; Details: ''Not enough nodes fulfilling the following auto-place criteria:'''

- id: minio-full
  source: minio/minio cmd/api-errors.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'XMinioStorageFull: Storage backend has reached its minimum free drive threshold'
    - 'Storage backend has reached its minimum free drive threshold. Please delete a few objects'
    - 'XMinioStorageFull'
  en:
    title: MinIO rejects uploads because its drives have too little free space
    why: One drive that is full or out of inodes can be enough, and large uploads can fail before the drives are full. Backups and logs that are written to MinIO may fail.
    fix: Expand the MinIO volumes, or delete unneeded objects and set a lifecycle rule.
  zh:
    title: MinIO 的磁盘剩余空间不足，拒绝上传
    why: 只要一块磁盘写满或 inode 耗尽就可能出现此错误，较大的上传也可能在磁盘写满之前失败。写入 MinIO 的备份和日志可能失败。
    fix: 扩容 MinIO 的卷，或删除不再需要的对象并设置生命周期规则。
  next:
    - kubectl get pvc -A
  samples:
    - 'XMinioStorageFull: Storage backend has reached its minimum free drive threshold. Please delete a few objects to proceed.'

- id: minio-drives-missing
  source: minio/minio cmd/object-api-errors.go; minio/minio cmd/prepare-storage.go
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'Waiting for a minimum of {count} drives to come online (elapsed'
    - 'Waiting for a minimum of {count} disks to come online (elapsed'
    - 'Storage resources are insufficient for the read operation .minio.sys'
    - 'Unable to use the drive {drive}: {reason...}'
    - 'InsufficientReadQuorum'
    - 'InsufficientWriteQuorum'
  unless: [backend type]
  en:
    title: MinIO cannot use some of its drives
    why: Usually some servers in the pool are down or unreachable, or their volumes are missing, empty or not writable.
    fix: Check that all pods in the pool are running and have their volumes mounted and writable.
  zh:
    title: MinIO 无法使用部分磁盘
    why: 通常是池中部分服务器宕机或不可达，或其卷缺失、为空或不可写。
    fix: 确认池中所有 Pod 都在运行，且其卷已挂载并可写。
  next:
    - kubectl get pods,pvc{all}
  samples:
    - 'Waiting for a minimum of 2 drives to come online (elapsed 3m7s)'
    - 'Storage resources are insufficient for the read operation .minio.sys/config'

# Backups.

- id: velero-location-unavailable
  source: vmware-tanzu/velero pkg/controller/backup_deletion_controller.go; vmware-tanzu/velero pkg/controller/backup_controller.go
  severity: critical
  role: wrapper
  speakers: any
  covers: [connection-timed-out, time-limit-passed]
  patterns:
    - 'BackupStorageLocation "{location}" is unavailable: rpc error: … desc = {reason...}'
    - 'BackupStorageLocation "{location}" is unavailable: {reason...}'
    - "backup can't be created because BackupStorageLocation {location} is in Unavailable status"
    - 'The BSL {location} is unavailable'
    - 'cannot delete backup because backup storage location {location} is currently in Unavailable state'
    - 'Error listing backups in backup store: … desc = {reason...}'
    - 'Error listing backups in backup store: {reason...}'
    - 'backupstoragelocations.velero.io "{location}" not found'
    - 'backup store for location "{location}" is invalid: {reason...}'
    - 'error uploading backup'
    - 'error to connect to storage: {reason...}'
    - 'error to connect backup repo: {reason...}'
  en:
    title: 'Velero cannot use the backup storage location {location|for this operation}'
    why: 'Usually the bucket, endpoint or credentials are wrong, the storage is down, or no location has that name. Details: {reason|see the location''s status}.'
    fix: Check that the BackupStorageLocation exists, and correct it or its Secret. By default, Velero revalidates it every minute.
  zh:
    title: 'Velero 无法使用备份存储位置 {location|执行此操作}'
    why: '通常是存储桶、端点或凭据有误，存储停止运行，或没有该名称的位置。详情：{reason|见该位置的状态}。'
    fix: 确认 BackupStorageLocation 存在，并修正它或其 Secret。默认情况下，Velero 每分钟重新验证一次。
  next:
    - kubectl describe backupstoragelocations -A
  samples:
    - 'BackupStorageLocation "default" is unavailable: rpc error: code = Unknown desc = NoSuchBucket: The specified bucket does not exist'
    - 'Error listing backups in backup store: rpc error: code = Unknown desc = RequestError: send request failed caused by: Get "http://minio.velero.svc:9000/velero?list-type=2": dial tcp 10.96.0.33:9000: i/o timeout'

- id: velero-location-read-only
  source: vmware-tanzu/velero pkg/controller/backup_controller.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'backup storage location {location} is currently in read-only mode'
  en:
    title: 'Velero cannot create or delete backups because the location {location} is read-only'
    why: Locations are often set to ReadOnly to protect backups during a restore.
    fix: If no restore is running and this cluster should write to the location, set accessMode to ReadWrite in the BackupStorageLocation.
  zh:
    title: '存储位置 {location} 为只读，Velero 无法创建或删除备份'
    why: 存储位置常被设为 ReadOnly，以便在恢复期间保护备份。
    fix: 如果没有正在进行的恢复，且此集群应当写入该位置，把 BackupStorageLocation 的 accessMode 设为 ReadWrite。
  next:
    - kubectl get backupstoragelocations -A
  samples:
    - "backup can't be created because backup storage location default is currently in read-only mode"

- id: velero-no-default-location
  source: vmware-tanzu/velero pkg/controller/backup_controller.go; vmware-tanzu/velero pkg/controller/backup_storage_location_controller.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'There is no existing BackupStorageLocation set as default'
    - 'an existing backup storage location was not specified at backup creation time and the'
  en:
    title: Velero has no default backup storage location, or cannot find the one that a backup names
    why: If no location is marked as the default, backups that name none fail, unless a location has the server's default name (usually `default`). "The default … was not found" means that the backup names a location that does not exist.
    fix: Set `default` to true in the spec of one BackupStorageLocation, or name an existing location in every backup and schedule.
  zh:
    title: Velero 没有默认的备份存储位置，或找不到备份指定的位置
    why: 没有位置被标记为默认时，未指定位置的备份会失败，除非某个位置使用了服务器的默认名称（通常为 `default`）。“The default … was not found”表示备份指定的位置不存在。
    fix: 在一个 BackupStorageLocation 的 spec 中把 `default` 设为 true，或在每个备份和计划中指定一个已存在的位置。
  next:
    - kubectl get backupstoragelocations -A
  samples:
    - 'There is no existing BackupStorageLocation set as default. Please see `velero backup-location -h` for options.'

- id: velero-plugin-missing
  source: vmware-tanzu/velero pkg/plugin/clientmgmt/process/registry.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to locate {kind} plugin named {plugin}'
  en:
    title: 'Velero cannot find the plugin {plugin}'
    why: Usually the plugin image is not an init container of the velero Deployment, or the provider name is misspelled.
    fix: Add the plugin image to the Deployment, or correct the provider in the storage or snapshot location.
  zh:
    title: 'Velero 找不到插件 {plugin}'
    why: 通常是该插件的镜像不在 velero Deployment 的 Init 容器中，或 provider 名称拼写错误。
    fix: 在 Deployment 中添加该插件的镜像，或修正存储位置或快照位置中的 provider。
  next:
    - run: kubectl get deployment -n velero velero -o jsonpath='{.spec.template.spec.initContainers[*].image}'
      en: which plugins are installed
      zh: 已安装的插件
  samples:
    - 'unable to locate ObjectStore plugin named velero.io/aws'

- id: velero-no-snapshots
  source: vmware-tanzu/velero pkg/backup/item_backupper.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error getting volume snapshotter for volume snapshot location: … desc = {reason...}'
    - 'Error getting volume snapshotter for volume snapshot location: {reason...}'
    - 'CSI modules are not ready for restore. {reason...}'
  en:
    title: 'Velero cannot use volume snapshots: {reason}'
    why: The backup or restore may be missing the data of the affected volumes.
    fix: Correct spec.provider and spec.config in the VolumeSnapshotLocation (AWS requires `region`), then retry. For CSI snapshots, check that the EnableCSI feature is enabled.
  zh:
    title: 'Velero 无法使用卷快照：{reason}'
    why: 备份或恢复可能缺少相关卷的数据。
    fix: 更正 VolumeSnapshotLocation 的 spec.provider 和 spec.config（AWS 需要 `region`），然后重试。使用 CSI 快照时，确认已启用 EnableCSI 功能。
  next:
    - kubectl get volumesnapshotlocations -A -o yaml
  samples:
    - 'Error getting volume snapshotter for volume snapshot location: rpc error: code = Unknown desc = missing region in aws configuration'

- id: velero-ended-during-backup
  source: vmware-tanzu/velero pkg/cmd/server/server.go
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'found a backup with status "{phase}" during the server starting, mark it as'
    - 'found a restore with status "{phase}" during the server starting, mark it as'
    - 'found a podvolumebackup with status "{phase}" during the server starting, mark it as'
  en:
    title: a backup or restore failed because Velero restarted while it was running
    why: Often the velero or node-agent pod was OOM-killed, or its node was drained.
    fix: Run the backup or restore again. If the container's last state is OOMKilled, raise its memory limit first.
  zh:
    title: Velero 在备份或恢复期间重启，该任务因此失败
    why: 常见原因是 velero 或 node-agent Pod 因 OOM 被终止，或其节点被排空。
    fix: 重新运行备份或恢复。如果容器的上一个状态是 OOMKilled，先提高其内存限制。
  next:
    - kubectl describe pods -n velero
  samples:
    - 'found a backup with status "InProgress" during the server starting, mark it as "Failed"'

- id: velero-files-timeout
  source: vmware-tanzu/velero pkg/podvolume/restorer.go; vmware-tanzu/velero pkg/podvolume/backupper.go
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'timed out waiting for all PodVolumeBackups to complete'
    - 'timed out waiting for all PodVolumeRestores to complete'
  en:
    title: Velero's file system backup or restore timed out
    why: Usually the volumes are large, the storage is slow, or node-agent is not running on the pod's node. A restore also times out if the restored pod cannot start.
    fix: Check the node-agent pods and, for a restore, the restored pod. For large volumes, raise `--fs-backup-timeout` on the Velero server, or use snapshots.
  zh:
    title: Velero 的文件系统备份或恢复超时
    why: 通常是卷很大、存储缓慢，或 Pod 所在节点上没有运行 node-agent。如果被恢复的 Pod 无法启动，恢复也会超时。
    fix: 检查 node-agent Pod；如果是恢复，还要检查被恢复的 Pod。对于大卷，请提高 Velero 服务器的 `--fs-backup-timeout`，或改用快照。
  next:
    - kubectl get podvolumebackups,podvolumerestores -A
    - kubectl get pods -n velero -o wide
  samples:
    - 'timed out waiting for all PodVolumeBackups to complete'

- id: velero-restore-waits
  source: vmware-tanzu/velero cmd/velero-restore-helper/velero-restore-helper.go
  severity: info
  role: state
  speakers: any
  patterns:
    - 'Not found: /restores/{volume_name}/.velero/'
    - 'restore done file /restores/{volume_name}/.velero/'
  en:
    title: 'the pod is waiting for Velero to restore the volume {volume_name}'
    why: Large volumes take a long time. If there is no progress, the restore may have failed or node-agent may not be running on this node.
    fix: Check the progress of the PodVolumeRestore.
  zh:
    title: Pod 正在等待 Velero 恢复卷 {volume_name} 中的文件
    why: 大容量的卷耗时较长。如果没有进展，可能是恢复已失败，或此节点上没有运行 node-agent。
    fix: 查看 PodVolumeRestore 的进度。
  next:
    - kubectl get podvolumerestores,pods -n velero
  samples:
    - 'Not found: /restores/www/.velero/0b8f1c52-7f0e-4d2a-b8b1-5d0d0a1f6b11'

- id: velero-copy-broke-off
  source: vmware-tanzu/velero pkg/restic/exec_commands.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to find summary in restic backup command output'
    - 'running backup, … signal: killed'
    - 'error running restic backup … signal: killed'
  en:
    title: restic was killed or reported no result for a volume, so the backup is incomplete
    why: '"signal: killed" usually means that the node-agent container reached its memory limit. Volumes with many files need a lot of memory.'
    fix: Check the node-agent log. If restic was killed, raise the memory limit of the node-agent DaemonSet, then rerun the backup.
  zh:
    title: restic 备份卷时被终止或未报告结果，备份不完整
    why: '“signal: killed”通常表示 node-agent 容器达到了内存限制。文件很多的卷需要大量内存。'
    fix: 查看 node-agent 的日志。如果 restic 被终止，提高 node-agent DaemonSet 的内存限制，然后重新备份。
  next:
    - kubectl get pods -n velero -o wide
  samples:
    - 'pod volume backup failed: running backup, stderr=error running restic backup command restic backup --repo=gs:shop --json with error: signal: killed stderr: '

- id: velero-volume-failed
  source: vmware-tanzu/velero pkg/podvolume/backupper.go; vmware-tanzu/velero pkg/podvolume/restorer.go; vmware-tanzu/velero pkg/controller/data_upload_controller.go; vmware-tanzu/velero pkg/controller/data_download_controller.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'pod volume backup failed: {reason...}'
    - 'pod volume restore failed: {reason...}'
    - 'pod volume backup failed: error running restic backup … "Err":2'
    - 'data path backup failed: {reason...}'
    - 'data path restore failed: {reason...}'
  short_why: [2]
  en:
    title: 'Velero failed to back up or restore a volume: {reason|a file or directory was not found}'
    why: The backup or restore is incomplete. In backups, one common cause is a file that is deleted while it is being read.
    fix: 'Read the node-agent log on that node. If files change during the backup, pause the application with a backup hook, or use snapshots.'
  zh:
    title: 'Velero 备份或恢复卷失败：{reason|找不到文件或目录}'
    why: 备份或恢复不完整。备份时的一个常见原因是文件在读取过程中被删除。
    fix: '查看该节点上 node-agent 的日志。如果文件在备份期间变化，用备份钩子暂停应用，或改用快照。'
  samples:
    - 'pod volume backup failed: error running restic backup, stderr={"message_type":"error","error":{"Op":"lstat"}}: exit status 3'

- id: velero-repository-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns: 'repository not initialized in the provided storage'
  en:
    title: Kopia cannot find its backup repository in the storage
    why: Usually the repository data was deleted from the bucket, or the bucket or prefix changed. Velero and other backup tools use Kopia.
    fix: Correct the bucket and prefix. With Velero, if the data is permanently lost, delete the BackupRepository whose spec.volumeNamespace is the namespace being backed up; the next backup creates a new, empty repository.
  zh:
    title: Kopia 在存储中找不到其备份仓库
    why: 通常是仓库数据已从存储桶中删除，或存储桶或前缀已更改。Velero 等备份工具会使用 Kopia。
    fix: 修正存储桶和前缀。使用 Velero 时，如果数据已无法找回，删除 spec.volumeNamespace 为被备份命名空间的 BackupRepository，下次备份会创建新的空仓库。
  next:
    - kubectl get backuprepositories,backupstoragelocations -A
  samples:
    - 'error to connect backup repo: error to connect repo with storage: error to connect to repository: repository not initialized in the provided storage'

- id: velero-host-path
  source: vmware-tanzu/velero pkg/util/kube/utils.go
  severity: critical
  role: cause
  speakers: any
  patterns: 'expected one matching path: {path}, got 0'
  en:
    title: Velero's node-agent cannot find the volume's directory on the node
    why: Usually the kubelet root directory is not /var/lib/kubelet (MicroK8s, k0s), or file system backup does not support the volume type, such as hostPath. The directory is also gone once the pod has stopped.
    fix: Point node-agent's hostPath at the kubelet's actual pods directory, or exclude the volume.
  zh:
    title: Velero 的 node-agent 在节点上找不到该卷的目录
    why: 通常是 kubelet 的根目录不是 /var/lib/kubelet（MicroK8s、k0s），或文件系统备份不支持该卷类型（如 hostPath）。Pod 停止后，该目录也会消失。
    fix: 将 node-agent 的 hostPath 指向 kubelet 实际的 pods 目录，或排除该卷。
  next:
    - kubectl get daemonset -n velero -o yaml
  samples:
    - 'error identifying unique volume path on host: expected one matching path: /host_pods/0f7a/volumes/*/data, got 0'

- id: velero-snapshot-late
  source: vmware-tanzu/velero pkg/util/csi/volume_snapshot.go; vmware-tanzu/velero pkg/backup/actions/csi/pvc_action.go
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Failed to wait for VolumeSnapshot {snapshot} to become ReadyToUse within timeout'
    - 'Timed out awaiting reconciliation of volumesnapshot'
    - 'Fail to wait VolumeSnapshot snapshot handle created'
  en:
    title: a CSI snapshot did not become ready, so the Velero backup is incomplete
    why: Usually the storage driver is slow, the snapshot failed, or the snapshot controller is not running.
    fix: Check the status of the VolumeSnapshots. If Velero has already deleted them, check the csi-snapshotter log. If they are only slow, raise csiSnapshotTimeout in the Backup or Schedule.
  zh:
    title: CSI 快照未能就绪，Velero 备份不完整
    why: 通常是存储驱动较慢、快照失败，或快照控制器没有运行。
    fix: 查看 VolumeSnapshot 的状态；如果 Velero 已将其删除，请查看 csi-snapshotter 的日志。如果只是耗时较长，请调大 Backup 或 Schedule 的 csiSnapshotTimeout。
  next:
    - kubectl get volumesnapshots,volumesnapshotcontents -A
  samples:
    - 'Timed out awaiting reconciliation of volumesnapshot shop/velero-data-x7k2p'

- id: velero-no-node-agent
  source: vmware-tanzu/velero pkg/nodeagent/node_agent.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'daemonset pod not found in running state in node {machine}'
  en:
    title: 'Velero cannot copy the volume because node-agent is not running on {machine}'
    why: Velero needs a node-agent pod on the node where the volume is mounted.
    fix: If the node-agent pod exists, check why it is not running. Otherwise, install Velero with `--use-node-agent`, or add tolerations for this node's taints to the node-agent DaemonSet.
  zh:
    title: Velero 无法复制卷：{machine} 上没有运行 node-agent
    why: Velero 需要在挂载该卷的节点上有 node-agent Pod。
    fix: 如果 node-agent Pod 存在，检查它为何没有运行。否则，安装 Velero 时加上 `--use-node-agent`，或在 node-agent DaemonSet 中为该节点的污点添加容忍度。
  next:
    - kubectl get pods -n velero -o wide
  samples:
    - 'node-agent pod is not running in node node-3: daemonset pod not found in running state in node node-3'

- id: velero-helper-late
  source: vmware-tanzu/velero pkg/controller/data_download_controller.go
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'timeout on preparing {what...}'
  en:
    title: Velero timed out preparing the pod that transfers the volume data
    why: Usually the pod could not be scheduled, get its volume or pull its image within the timeout (30 minutes by default).
    fix: Rerun the backup or restore, and check the events of that pod.
  zh:
    title: Velero 准备用于传输卷数据的 Pod 时超时
    why: 通常是该 Pod 未能在时限（默认 30 分钟）内完成调度、获得卷或拉取镜像。
    fix: 重新运行备份或恢复，并查看该 Pod 的事件。
  next:
    - kubectl get events -n velero --sort-by=.metadata.creationTimestamp
  samples:
    - 'timeout on preparing data upload'

- id: velero-incomplete
  source: vmware-tanzu/velero pkg/cmd/util/output/backup_describer.go
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [velero-item-failed, velero-volume-failed, velero-snapshot-late, velero-files-timeout, velero-no-node-agent, velero-helper-late]
  patterns:
    - 'PartiallyFailed (run `velero {what} logs {backup}`'
  en:
    title: 'the Velero {what} {backup} partially failed'
    why: Some resources or volumes failed; the rest were processed.
    fix: Run `velero {what} logs {backup}` and look for level=error.
  zh:
    title: 'Velero {what} {backup} 部分失败'
    why: 部分资源或卷失败，其余已处理。
    fix: 执行 `velero {what} logs {backup}`，查找 level=error。
  samples:
    - 'Phase:  PartiallyFailed (run `velero backup logs nightly` for more information)'

- id: velero-item-failed
  source: vmware-tanzu/velero pkg/backup/item_backupper.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'error executing custom action (… desc = {reason...}'
    - 'error executing custom action (…): {reason...}'
    - 'error taking snapshot of volume: {reason...}'
    - 'error restoring {kind}/{item}: {reason...}'
    - 'error preparing {kind}/{item}: {reason...}'
  en:
    title: 'Velero failed to back up or restore a resource or volume: {reason}'
    why: Velero continues with the other items, but the result is incomplete.
    fix: 'Run `velero backup logs` or `velero restore logs` to see which item failed and why, then rerun the backup or restore.'
  zh:
    title: 'Velero 备份或恢复某个资源或卷失败：{reason}'
    why: Velero 会继续处理其他项，但结果不完整。
    fix: '用 `velero backup logs` 或 `velero restore logs` 查看哪一项失败及其原因，然后重新执行备份或恢复。'
  samples:
    - 'error restoring services/shop/web: Service "web" is invalid: spec.ports[0].nodePort: provided port is already allocated'
    - 'error executing custom action (groupResource=persistentvolumeclaims, namespace=shop, name=data): rpc error: code = Unknown desc = failed to get volumesnapshot shop/velero-data-1'

- id: velero-no-snapshot-class
  source: vmware-tanzu/velero pkg/backup/actions/csi/pvc_action.go; vmware-tanzu/velero pkg/util/csi/volume_snapshot.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to get VolumeSnapshotClass for provisioner {driver}: {reason...}'
    - 'failed to get VolumeSnapshotClass for StorageClass {class}'
  en:
    title: 'Velero cannot select a VolumeSnapshotClass for {driver|the volume''s driver}'
    why: Usually the driver has no VolumeSnapshotClass, or has several and none is marked as the default. The snapshot CRDs may also be missing. Older Velero versions always require the `velero.io/csi-volumesnapshot-class` label.
    fix: Create a VolumeSnapshotClass for the driver if needed, and label it `velero.io/csi-volumesnapshot-class=true`.
  zh:
    title: 'Velero 无法为 {driver|该卷的驱动} 选择 VolumeSnapshotClass'
    why: 通常是该驱动没有 VolumeSnapshotClass，或有多个但都未标记为默认。也可能是缺少快照 CRD。旧版 Velero 始终要求 `velero.io/csi-volumesnapshot-class` 标签。
    fix: 如有需要，为该驱动创建 VolumeSnapshotClass，并添加标签 `velero.io/csi-volumesnapshot-class=true`。
  next:
    - kubectl get volumesnapshotclass --show-labels
  samples:
    - 'failed to get VolumeSnapshotClass for provisioner ebs.csi.aws.com: ensure that the desired VolumeSnapshotClass has the velero.io/csi-volumesnapshot-class label'

- id: velero-object-kept
  source: vmware-tanzu/velero pkg/restore/restore.go
  severity: info
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'could not restore, {kind} "{kept}" already exists'
    - 'could not restore, {kind}:{kept} already exists'
  en:
    title: 'Velero did not restore {kept} because it already exists'
    why: This is normal for objects that Kubernetes creates automatically, such as kube-root-ca.crt.
    fix: Ignore the warning for such objects. To get the backed-up version, restore into another namespace, or use `--existing-resource-policy=update`, which overwrites the existing object.
  zh:
    title: '{kept} 已存在，因此 Velero 没有恢复它'
    why: 对于 kube-root-ca.crt 等由 Kubernetes 自动创建的对象，这属于正常。
    fix: 对此类对象可忽略该警告。如需备份中的版本，请恢复到其他命名空间，或使用 `--existing-resource-policy=update`，它会覆盖现有对象。
  next:
    - kubectl get restores -A
  samples:
    - 'could not restore, ConfigMap "kube-root-ca.crt" already exists. Warning: the in-cluster version is different than the backed-up version'

- id: backup-password-wrong
  source: restic/restic internal/repository/key.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'wrong password or no key found'
    - 'invalid repository password'
  en:
    title: the backup repository password is incorrect
    why: Usually the Secret that holds the password was changed or recreated after the first backup.
    fix: Restore the original password in the Secret. Without it, existing backups cannot be read and new backups need a new repository.
  zh:
    title: 备份仓库的密码不正确
    why: 通常是保存密码的 Secret 在首次备份后被修改或重新创建。
    fix: 在 Secret 中恢复原来的密码。没有它就无法读取旧备份，新备份则需要新的仓库。
  next:
    - kubectl get secrets{in}
  samples:
    - 'Fatal: wrong password or no key found'

- id: restic-locked
  source: restic/restic internal/repository/lock_file.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'repository is already locked by {holder...}'
    - 'repository is already locked exclusively by {holder...}'
  en:
    title: the restic repository is locked by a running or interrupted operation
    why: A pod that is killed during an operation leaves a stale lock.
    fix: Make sure that no other operation is running, then run `restic unlock`. It removes stale locks and does not modify backup data.
  zh:
    title: restic 仓库被正在运行或已中断的操作锁定
    why: Pod 在操作期间被终止时会留下失效的锁。
    fix: 确认没有其他操作在运行，然后执行 `restic unlock`。它只清除失效的锁，不会修改备份数据。
  next:
    - kubectl get pods -A
  samples:
    - 'unable to create lock in backend: repository is already locked exclusively by PID 12 on backup-0 by root (UID 0, GID 0)'

- id: cnpg-archive-failing
  source: cloudnative-pg/cloudnative-pg docs/src/troubleshooting.md
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'unexpected failure invoking barman-cloud-wal-archive: {reason...}'
    - 'unexpected failure invoking barman-cloud-wal-archive'
    - 'Error invoking barman-cloud-wal-archive: {reason...}'
  en:
    title: PostgreSQL cannot archive WAL to the backup storage
    why: Usually the backup storage endpoint or credentials are wrong, or the path already holds another cluster's archive. Unarchived WAL accumulates until the volume is full.
    fix: 'Check the backup storage endpoint and credentials. A new cluster needs an empty path: use a different path or server name instead of deleting the old backups.'
  zh:
    title: PostgreSQL 无法把 WAL 归档到备份存储
    why: 通常是备份存储的端点或凭据有误，或该路径中已有另一个集群的归档。未归档的 WAL 会不断累积，直到卷被写满。
    fix: 检查备份存储的端点和凭据。新集群需要空的路径：请换用其他路径或服务器名称，不要删除旧备份。
  next:
    - kubectl get clusters.postgresql.cnpg.io -A
    - kubectl get pvc -A
  samples:
    - 'unexpected failure invoking barman-cloud-wal-archive: exit status 4'

- id: cnpg-no-backup-found
  source: cloudnative-pg/cloudnative-pg pkg/management/postgres/restore.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'no target backup found'
  en:
    title: CloudNativePG found no base backup to restore from
    why: 'It searches under serverName, which defaults to the name of the externalClusters entry. WAL alone is not enough: a base backup must exist and precede any recoveryTarget.'
    fix: Set serverName to the bucket folder that holds the backup, usually the name of the old cluster.
  zh:
    title: CloudNativePG 找不到可用于恢复的基础备份
    why: 它在 serverName 下查找，默认值为 externalClusters 条目的名称。仅有 WAL 不够：必须有基础备份，且早于 recoveryTarget（如已设置）。
    fix: 将 serverName 设为存储桶中存放备份的目录名，通常是旧集群的名称。
  next:
    - kubectl describe clusters.postgresql.cnpg.io{all}
  samples:
    - '{"level":"error","msg":"Error while restoring a backup","logging_pod":"db-1-full-recovery","error":"no target backup found"}'
