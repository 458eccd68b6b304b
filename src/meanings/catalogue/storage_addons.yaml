# Storage and backup add-ons: Longhorn, Rook and Ceph, cloud disks, NFS, Velero.
# docs/meanings.md describes the format.

# Longhorn.

- id: longhorn-not-ready
  severity: critical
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
  en:
    title: 'the Longhorn volume cannot be attached yet: {volume|see its state}'
    why: It has no healthy copy that can be used, is being restored, or has found no disk for its copies.
    fix: Look at the state and the conditions of the volume. If it is Faulted, salvage a copy in the Longhorn UI; do not delete the volume.
  zh:
    title: Longhorn 卷尚不能挂接：{volume|见其状态}
    why: 它没有可用的健康副本、正在恢复，或没有找到存放副本的磁盘。
    fix: 查看该卷的状态和状况。如果是 Faulted，请在 Longhorn 界面中抢救（salvage）副本，不要删除卷。
  next:
    - kubectl describe volumes.longhorn.io {volume} -n longhorn-system
    - kubectl get nodes.longhorn.io -n longhorn-system
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : rpc error: code = Aborted desc = volume pvc-3f6b1c9e is not ready for workloads'
    - 'rpc error: code = Internal desc = Action [attach] not available'

- id: longhorn-engine-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'data engine … image {image} is not ready on node {machine}'
    - 'because the engine image {image} is not deployed on'
    - 'because the data engine image {image} is not deployed on'
    - 'failed to attach to node {target} with attachmentID … because the engine image {image} is not deployed on'
    - 'failed to attach to node {target} with attachmentID … because the data engine image {image} is not deployed on'
  en:
    title: 'Longhorn lacks its engine image on {machine|a node}, so the volume cannot be attached: {image}'
    why: A taint keeps the engine-image pod off the node, or its image was not pulled.
    fix: Get that pod running on the node, or move the replica to another node.
  zh:
    title: '{machine|某个节点} 上缺少 Longhorn 引擎镜像，卷无法挂接：{image}'
    why: engine-image Pod 被污点阻止，或其镜像未拉取。
    fix: 让该 Pod 在此节点上运行，或将副本移到其他节点。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'cannot attach volume pvc-1 because the engine image longhornio/longhorn-engine:v1.5.1 is not deployed on at least one of the the replicas'' nodes or the node that the volume is going to attach to'
    - 'data engine v1 image longhornio/longhorn-engine:v1.10.0 is not ready on node n3 for replica pvc-1-r-1 instance creation'

- id: longhorn-engine-silent
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'timeout_handler: Timeout request {number} due to disconnection'
    - 'bs_longhorn_request({line}) fail to'
  en:
    title: the Longhorn engine of a volume does not answer, so reading or writing fails
    why: Disk, network or CPU are too slow, or the engine ended.
    fix: Look at the load of the node and at the log of its instance-manager, then attach the volume again.
  zh:
    title: 卷的 Longhorn 引擎没有响应，读写失败
    why: 磁盘、网络或 CPU 太慢，或引擎已退出。
    fix: 检查节点负载及其 instance-manager 的日志，然后重新挂接该卷。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'tgtd: bs_longhorn_request(111) fail to read at 0 for 4096'

- id: longhorn-no-space
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'precheck new replica failed: … insufficient storage'
    - 'replica scheduling failed: … insufficient storage'
    - 'volume {volume} cannot be scheduled due to lack of nodes or disks satisfied the space requirement'
    - 'precheck new replica failed: insufficient storage'
    - 'insufficient storage;precheck new replica failed'
    - 'insufficient storage; precheck new replica failed'
  en:
    title: Longhorn finds no disk with enough free space for a copy of the volume
    why: Each copy needs the full size of the volume on a node of its own.
    fix: Add a disk or node, remove old snapshots and volumes, or set fewer replicas for the volume.
  zh:
    title: 没有磁盘有足够的空间存放 Longhorn 卷的副本
    why: 每个副本需要在不同节点上占用卷的全部大小。
    fix: 增加磁盘或节点，清理旧的快照和卷，或减少该卷的副本数。
  next:
    - kubectl describe nodes.longhorn.io -n longhorn-system
  samples:
    - 'precheck new replica failed: insufficient storage'

- id: longhorn-disk-unused
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Disk {disk} on node {machine} is not ready: {reason...}'
    - 'Disk {disk} ({path}) on the node {machine} is not schedulable for more replica; {reason...}'
  en:
    title: 'Longhorn puts no more copies on a disk of {machine}: {reason}'
    why: Volumes may lack copies, and new ones may find no place.
    fix: Free space on the disk or enlarge it. If the path changed, correct the disk in the settings of the Longhorn node.
  zh:
    title: 'Longhorn 不再向 {machine} 的某个磁盘放置副本：{reason}'
    why: 卷可能缺少副本，新卷可能没有位置。
    fix: 释放磁盘空间或扩容；如果路径有变化，在 Longhorn 节点设置中更正该磁盘。
  samples:
    - 'Disk default-disk-fd00(/var/lib/longhorn/) on node worker-3 is not ready: cannot find disk config file, maybe due to a mount error'

- id: longhorn-node-lacks
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Kernel modules {what...} are not loaded'
    - 'NFS clients {what...} not found. At least one should be enabled'
  en:
    title: 'the node lacks kernel support that some Longhorn volumes need: {what}'
    why: Encrypted volumes need dm_crypt, shared ones (ReadWriteMany) an NFS client of version 4.
    fix: Load the module with modprobe, and name it in /etc/modules-load.d. Other volumes work without it.
  zh:
    title: 节点缺少部分 Longhorn 卷所需的内核支持：{what}
    why: 加密卷需要 dm_crypt，共享卷（ReadWriteMany）需要 NFS 4 客户端。
    fix: 用 modprobe 加载模块，并写入 /etc/modules-load.d。其他卷不受影响。
  samples:
    - 'Kernel modules [dm_crypt] are not loaded'

- id: longhorn-no-place
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'precheck new replica failed: {reason...}'
    - 'unable to attach volume {volume} to {node}: volume {same} not scheduled'
    - 'Replica Scheduling Failure'
    - 'volume {volume} has no scheduled replicas'
    - 'no replica scheduled'
  en:
    title: 'Longhorn finds no place for a copy of the volume: {reason|see its conditions}'
    why: The usual cause is too few ready nodes or disks with the tags that the volume requires. Each replica needs its own node.
    fix: Bring back the missing nodes or disks, correct the tags, or set fewer replicas for the volume.
  zh:
    title: Longhorn 找不到存放卷副本的位置：{reason|见其状况}
    why: 常见原因是就绪且带有卷所需标签的节点或磁盘不足。每个副本需要单独的节点。
    fix: 恢复缺失的节点或磁盘，修正标签，或减少该卷的副本数。
  next:
    - kubectl get nodes.longhorn.io -n longhorn-system
  samples:
    - 'precheck new replica failed: nodes are unavailable'

- id: longhorn-object-failed
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to sync Longhorn {kind}: {reason...}'
    - 'Dropping Longhorn {what...} out of the queue: {reason...}'
    - 'Failed to sync Longhorn {what...} error="{reason...}"'
  en:
    title: 'Longhorn cannot work on an object: {reason}'
    why: It tries again, but volumes that depend on the object may not start.
    fix: Fix what the message names; look at the Longhorn pods on that node first.
  zh:
    title: Longhorn 无法处理某个对象：{reason}
    why: 它会重试，但依赖该对象的卷可能无法启动。
    fix: 排除该原因；先检查该节点上的 Longhorn Pod。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'Dropping Longhorn replica out of the queue: failed to get instance manager for instance pvc-1-r-2'

- id: longhorn-copy-failed
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'Detected replica {replica} ({address}) in error'
    - 'Detected corrupted replica {replica}'
    - 'Failed rebuilding replica with Address {replica}: {reason...}'
  en:
    title: one copy of a Longhorn volume has failed ({replica})
    why: The volume works on with its other copies, and Longhorn rebuilds this one.
    fix: Check that the volume becomes Healthy again. If copies keep failing on one node, check its disk and network.
  zh:
    title: Longhorn 卷的一个副本出现故障（{replica}）
    why: 该卷继续使用其他副本工作，Longhorn 会重建此副本。
    fix: 确认该卷恢复为 Healthy。如果某个节点上的副本反复出错，请检查其磁盘和网络。
  next:
    - kubectl get volumes.longhorn.io -n longhorn-system
  samples:
    - 'Detected replica pvc-3f6b1c9e-r-7d2a (10.244.2.9:10000) in error'

- id: longhorn-no-manager
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'invalid Instance Manager {manager}, state'
  en:
    title: the Longhorn pod {manager} does not run, so the volumes on its node stop
    why: Mostly the node is down, or has too little CPU for the pod.
    fix: Look at the pods whose names begin with instance-manager, and at their nodes.
  zh:
    title: Longhorn 的 Pod {manager} 未运行，其节点上的卷也随之停止
    why: 多半是节点故障，或 CPU 不足以运行该 Pod。
    fix: 检查名称以 instance-manager 开头的 Pod 及其节点。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'fail to sync replica for longhorn-system/pvc-3f6b1c9e-r-7d2a: invalid Instance Manager instance-manager-r-6978a019, state: , IP: '

- id: longhorn-webhook-unreachable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'webhook service is not accessible on cluster after'
  en:
    title: longhorn-manager ends, because it does not reach its own webhook
    why: The pods of its nodes cannot talk to each other, or its DNS name does not resolve.
    fix: Check the pod network between the nodes (firewall, CNI) and DNS.
  zh:
    title: longhorn-manager 无法访问自己的 Webhook，因此退出
    why: 各节点上的 Pod 无法互相通信，或其 DNS 名称无法解析。
    fix: 检查节点之间的 Pod 网络（防火墙、CNI）和 DNS。
  next:
    - kubectl get pods -n longhorn-system -o wide
  samples:
    - 'Error starting webhooks: admission webhook service is not accessible on cluster after 2m0s sec: timed out waiting for endpoint'

- id: longhorn-uninstall-flag
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'deleting-confirmation-flag is set to'
    - 'Deleting confirmation flag is set to'
  en:
    title: Longhorn may not be uninstalled, because its setting deleting-confirmation-flag is false
    why: 'The setting protects the data: uninstalling deletes all volumes.'
    fix: Back up what you need, then set its value to true with `kubectl -n longhorn-system edit settings.longhorn.io deleting-confirmation-flag`.
  zh:
    title: Longhorn 的设置 deleting-confirmation-flag 为 false，因此不能卸载
    why: 该设置用于保护数据：卸载会删除所有卷。
    fix: 备份所需数据，然后执行 `kubectl -n longhorn-system edit settings.longhorn.io deleting-confirmation-flag`，将值改为 true。
  samples:
    - 'cannot uninstall Longhorn because deleting-confirmation-flag is set to `false`. Please set it to `true` using Longhorn UI'

- id: longhorn-backup-failed
  severity: critical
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
    title: 'Longhorn cannot use its backup target: {reason|it is not available}'
    why: No backup is made or restored until this is corrected. The volumes themselves are not affected.
    fix: Check the URL (s3://bucket@region/), the keys in its Secret, and the address of the storage.
  zh:
    title: Longhorn 无法使用其备份目标：{reason|不可用}
    why: 在修正之前无法备份或恢复，卷本身不受影响。
    fix: 检查 URL（s3://bucket@region/）、其 Secret 中的密钥以及存储的地址。
  next:
    - kubectl get backuptargets.longhorn.io -n longhorn-system -o yaml
  samples:
    - 'failed to list backup volumes in s3://shop@us-east-1/: error listing backup volume names: NoSuchBucket'

- id: longhorn-release-skipped
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'upgrading from {old} to {new} for minor version is not supported'
  en:
    title: Longhorn cannot go from {old} to {new} in one step
    why: Each upgrade may move on by one minor version only.
    fix: Install the next minor version first, and wait until all volumes have its engine.
  zh:
    title: Longhorn 不能从 {old} 直接升级到 {new}
    why: 每次升级只能前进一个次要版本。
    fix: 先安装下一个次要版本，并等所有卷都使用其引擎。
  samples:
    - 'failed to upgrade since upgrading from v1.4.2 to v1.6.0 for minor version is not supported'

- id: longhorn-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Failed to get device type of {path}'
  samples:
    - 'Failed to get device type of /var/lib/longhorn/'

- id: longhorn-no-iscsi
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'please make sure you have iscsiadm/open-iscsi installed on the host'
    - 'nsenter: failed to execute iscsiadm: No such file or directory'
  en:
    title: open-iscsi is not installed on this node, and Longhorn needs it
    why: Its manager does not start on a node without the program iscsiadm.
    fix: Install open-iscsi (Debian, Ubuntu) or iscsi-initiator-utils (Red Hat, SUSE) on every node, and start iscsid.
  zh:
    title: 该节点没有安装 Longhorn 所需的 open-iscsi
    why: 节点上没有 iscsiadm 时，其 manager 无法启动。
    fix: 在每个节点上安装 open-iscsi（Debian、Ubuntu）或 iscsi-initiator-utils（Red Hat、SUSE），并启动 iscsid。
  next:
    - node: systemctl status iscsid
      en: whether it is there and runs
      zh: 是否已安装并运行
  samples:
    - 'Error starting manager: Failed environment check, please make sure you have iscsiadm/open-iscsi installed on the host'

- id: iscsid-not-running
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
    title: the service iscsid does not run on the node, which needs it for iSCSI volumes
    why: open-iscsi is not installed there, or its service is not started.
    fix: Install open-iscsi on every node and run `systemctl enable --now iscsid`.
  zh:
    title: 节点上的 iscsid 未运行，无法挂载 iSCSI 卷
    why: 节点未安装 open-iscsi，或其服务未启动。
    fix: 在每个节点上安装 open-iscsi，并执行 `systemctl enable --now iscsid`。
  next:
    - node: systemctl status iscsid
  samples:
    - 'iscsiadm: can not connect to iSCSI daemon (111)!'
    - 'iscsiadm: initiator reported error (18 - could not communicate to iscsid)'
    - 'MountVolume.MountDevice failed for volume "tea" : rpc error: code = Internal desc = iscsi: error adding node record to db: exit status 127'

- id: iscsi-login-failed
  severity: critical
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
    title: 'the node cannot log in to the iSCSI target: {reason|it is refused or gets no answer}'
    why: The storage is not reachable, does not know the name (IQN) or password of the node, or has given the volume to another node.
    fix: Check that iscsid runs on the node, then the network and the list of allowed hosts on the storage.
  zh:
    title: 节点无法登录 iSCSI 目标：{reason|被拒绝或没有应答}
    why: 存储无法访问、不认识节点的名称（IQN）或密码，或已将该卷分配给其他节点。
    fix: 确认节点上的 iscsid 正在运行，再检查网络以及存储上允许的主机列表。
  next:
    - node: systemctl status iscsid
  samples:
    - 'iscsiadm: initiator reported error (19 - encountered non-retryable iSCSI login failure)'

- id: iscsi-module-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'iSCSI driver tcp is not loaded'
    - 'could not find module by name=''iscsi_tcp'''
  en:
    title: the node lacks the kernel module iscsi_tcp, which iSCSI volumes need
    why: It is not loaded, or the kernel was installed without its extra modules, as on small images for clouds or Raspberry Pi.
    fix: Run `modprobe iscsi_tcp` on every node, and name the module in /etc/modules-load.d. If it is not found, install the package with the extra modules of the kernel.
  zh:
    title: 节点缺少 iSCSI 卷所需的内核模块 iscsi_tcp
    why: 模块没有加载，或内核安装时不含附加模块，常见于精简的云镜像和树莓派镜像。
    fix: 在每个节点上执行 `modprobe iscsi_tcp`，并把该模块写入 /etc/modules-load.d。如果找不到模块，请安装内核的附加模块软件包。
  next:
    - node: modinfo iscsi_tcp
      en: whether the module exists
      zh: 模块是否存在
  samples:
    - 'iscsiadm: iSCSI driver tcp is not loaded. Load the module then retry the command.'

- id: iscsi-connection-lost
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'connection{number}: ping timeout of {time} secs expired'
    - 'connection{number}: detected conn error ({code})'
    - 'Kernel reported iSCSI connection {number} error ({code} - {reason...})'
  en:
    title: the node lost its iSCSI connection to a volume
    why: The storage, or the Longhorn engine of the volume, did not answer in time. The node connects again by itself, but file systems may have turned read-only.
    fix: Check the network and the load of both sides. If a file system is read-only, restart the pods that use it.
  zh:
    title: 节点与卷的 iSCSI 连接已中断
    why: 存储（或该卷的 Longhorn 引擎）没有及时响应。节点会自动重连，但文件系统可能已变为只读。
    fix: 检查双方的网络和负载。如果文件系统已变为只读，重启使用它的 Pod。
  next:
    - node: systemctl status iscsid
  samples:
    - 'connection5:0: detected conn error (1022)'

# Ceph.

- id: ceph-unreachable
  severity: critical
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
  en:
    title: the node does not reach the Ceph cluster
    why: A firewall blocks ports 3300, 6789 or 6800 to 7568, the addresses are old, or Ceph itself is down.
    fix: Check the health of Ceph first, then whether this node reaches the monitors.
  zh:
    title: 节点无法访问 Ceph 集群
    why: 防火墙阻断了 3300、6789 或 6800 至 7568 端口，地址已过时，或 Ceph 本身停止运行。
    fix: 先检查 Ceph 的健康状态，再确认该节点能否访问监视器。
  next:
    - kubectl get cephclusters -A
    - node: dmesg
      en: what the Ceph client of the kernel reports
      zh: 内核 Ceph 客户端的报错
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = rbd: map failed with error an error (exit status 110) occurred while running rbd args: [map], rbd error output: rbd: sysfs write failed rbd: map failed: (110) Connection timed out'

- id: ceph-no-monitor
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to fetch mon config'
    - 'unable to get monitor info from DNS SRV with service name'
    - 'handle_auth_bad_method server allowed_methods'
    - 'monclient(hunting): authenticate timed out after'
  en:
    title: a program of Ceph gets no answer from the monitors, or they refuse its key
    why: Their addresses have changed, they have no quorum, or the keyring is of an earlier cluster.
    fix: Check that the mon pods run. Only if the old cluster was given up together with its data, delete what it left in /var/lib/rook on the nodes.
  zh:
    title: Ceph 程序得不到监视器的应答，或其密钥被拒绝
    why: 监视器的地址已变化、没有法定人数，或密钥环属于以前的集群。
    fix: 确认 mon Pod 正在运行。只有在旧集群及其数据都已放弃时，才删除它留在各节点 /var/lib/rook 中的内容。
  next:
    - kubectl get pods -n rook-ceph -o wide
  samples:
    - 'failed to fetch mon config (--no-mon-config to skip)'

- id: ceph-login-refused
  severity: critical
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
    title: Ceph refuses the user that the storage driver logs in with
    why: The key in the driver's Secret is wrong or old, or the user lacks the rights (caps) for this pool.
    fix: Compare the key in the Secret with that of the user in Ceph, and check the user's caps.
  zh:
    title: Ceph 拒绝了存储驱动使用的用户
    why: 驱动的 Secret 中的密钥有误或已过时，或该用户没有此存储池的权限（caps）。
    fix: 将 Secret 中的密钥与 Ceph 中该用户的密钥对照，并检查用户的 caps。
  next:
    - kubectl describe storageclass
  samples:
    - 'rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-13, Permission denied'

- id: ceph-key-unreadable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'connecting failed: rados: ret=-22, Invalid argument'
    - 'auth: failed to decode key'
  en:
    title: the Ceph driver cannot read the key in its Secret
    why: Most often the key was encoded in base64 once too often. Ceph also has a newer key type, aes256k, which older drivers do not know.
    fix: Put the key into the Secret as `ceph auth get-key` prints it, under `stringData`. For keys of the new type update ceph-csi.
  zh:
    title: Ceph 驱动无法读取其 Secret 中的密钥
    why: 通常是密钥多做了一次 base64 编码。Ceph 还有较新的密钥类型 aes256k，旧版驱动无法识别。
    fix: 将 `ceph auth get-key` 输出的密钥原样写入 Secret 的 `stringData`。如果是新类型的密钥，请升级 ceph-csi。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "reports": rpc error: code = Internal desc = failed to get connection: connecting failed: rados: ret=-22, Invalid argument'

- id: ceph-secret-incomplete
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'missing ID field ''{field}'' in secrets'
    - 'missing key field ''{field}'' in secrets'
  en:
    title: the Secret of the Ceph driver lacks the field {field}
    why: The driver takes from it the user and the key that it logs in to Ceph with.
    fix: Add {field} to the Secret that the StorageClass names.
  zh:
    title: Ceph 驱动的 Secret 缺少字段 {field}
    why: 驱动从中读取登录 Ceph 所用的用户和密钥。
    fix: 在 StorageClass 指定的 Secret 中添加 {field}。
  next:
    - kubectl describe storageclass
  samples:
    - 'rpc error: code = InvalidArgument desc = missing ID field ''userID'' in secrets'

- id: ceph-no-subvolume-group
  severity: critical
  role: cause
  speakers: any
  patterns: 'subvolume group ''{group}'' does not exist'
  en:
    title: the CephFS file system has no subvolume group {group}
    why: The storage driver creates its volumes in this group.
    fix: Create it in Ceph with `ceph fs subvolumegroup create`, followed by the name of the file system and {group}.
  zh:
    title: CephFS 文件系统中没有子卷组 {group}
    why: 存储驱动在该组中创建卷。
    fix: 在 Ceph 中用 `ceph fs subvolumegroup create` 加文件系统名称和 {group} 创建它。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "reports": rpc error: code = Internal desc = rados: ret=-2, No such file or directory: "subvolume group ''csi'' does not exist"'

- id: ceph-protocol-differs
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to get mon address (possible ms_mode mismatch)'
  en:
    title: 'the kernel of the node gets no Ceph monitor that speaks its protocol'
    why: The monitors were named by port 3300 (version 2) only, and `ms_mode` tells the kernel to use version 1, or the reverse.
    fix: Set `ms_mode=prefer-crc` in `mapOptions` of the StorageClass (kernel 5.11 or newer). For existing volumes, let the monitors answer on port 6789 too.
  zh:
    title: 节点内核没有得到使用同一协议的 Ceph 监视器地址
    why: 只提供了监视器的 3300 端口（协议版本 2），而 `ms_mode` 要求内核使用版本 1，或者相反。
    fix: 在 StorageClass 的 `mapOptions` 中设置 `ms_mode=prefer-crc`（需要 5.11 或更新的内核）。对于已有的卷，让监视器同时在 6789 端口上响应。
  next:
    - run: kubectl get storageclass -o yaml
      en: its mapOptions
      zh: 其中的 mapOptions
  samples:
    - 'rbd output: rbd: failed to get mon address (possible ms_mode mismatch) rbd: map failed: (2) No such file or directory'

- id: ceph-map-failed
  severity: critical
  role: wrapper
  speakers: any
  covers: [kernel-disk-error]
  patterns:
    - 'rbd: map failed: ({code}) {reason...}'
    - 'Volume.… rbd: map failed: ({code}) {reason...}'
    - 'rbd: map failed'
  en:
    title: 'the node cannot attach the Ceph image of the volume: {reason|see its kernel log}'
    why: The lines before it and the kernel log of the node say what Ceph or the kernel refused.
    fix: Remove what they name; the driver tries again by itself.
  zh:
    title: 节点无法映射该卷的 Ceph 镜像：{reason|见内核日志}
    why: 前面的几行和节点的内核日志写明了 Ceph 或内核拒绝的原因。
    fix: 消除其中的原因；驱动会自动重试。
  next:
    - node: dmesg
      en: what the Ceph client of the kernel reports
      zh: 内核 Ceph 客户端的报错
  samples:
    - 'rbd: sysfs write failed rbd: map failed: (5) Input/output error'

- id: ceph-image-features
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'RBD image feature set mismatch'
  en:
    title: the kernel of the node does not know a feature of the Ceph image
    why: The image was created with features that only newer kernels have.
    fix: Limit imageFeatures to layering in the StorageClass for new volumes, or update the kernel of the nodes.
  zh:
    title: 节点内核不支持该 Ceph 镜像的某项特性
    why: 镜像创建时启用了只有较新内核才支持的特性。
    fix: 对于新卷，在 StorageClass 中把 imageFeatures 限制为 layering，或升级节点内核。
  next:
    - run: kubectl get nodes -o wide
      en: the kernel of each node
      zh: 各节点的内核版本
  samples:
    - 'rbd: sysfs write failed RBD image feature set mismatch. You can disable features unsupported by the kernel with "rbd feature disable".'

- id: ceph-image-in-use
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'rbd image {image} is still being used'
    - 'rbd {image} is still being used'
  en:
    title: the Ceph image {image} is still in use by another node
    why: Either the pod there still runs, or the node went down without releasing it.
    fix: End the other pod. If its node is down for good, set the taint out-of-service on it until it is back; Rook then fences it off.
  zh:
    title: Ceph 镜像 {image} 仍被另一节点使用
    why: 那里的 Pod 仍在运行，或节点宕机时没有释放。
    fix: 结束另一个 Pod。如果该节点已停机，请为其添加 out-of-service 污点（恢复后去掉），Rook 随后会将其隔离。
  next:
    - kubectl get volumeattachments
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = rbd image replicapool/csi-vol-0a1b is still being used'

- id: ceph-image-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'image not found (internal RBD image not found'
    - 'RBD image not found'
    - 'rpc error: code = … RBD image not found'
    - 'rbd image {image} was not found'
  en:
    title: Ceph does not find the image behind the volume
    why: It was deleted, or the PersistentVolume belongs to another cluster or pool.
    fix: Look for it in the pools and their trash (`rbd trash ls`). If it is gone, restore the volume from a backup.
  zh:
    title: Ceph 中找不到该卷对应的镜像
    why: 它已被删除，或者该 PersistentVolume 属于另一个集群或存储池。
    fix: 在存储池及其回收站（`rbd trash ls`）中查找。如果确已不存在，从备份中恢复该卷。
  next:
    - kubectl get pv
  samples:
    - 'rpc error: code = Internal desc = rbd image k8s/csi-vol-8e3d was not found: RBD image not found'

- id: ceph-pool-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'pool ({pool}) not found in Ceph cluster'
    - 'error opening pool {pool}: (2) No such file or directory'
  en:
    title: the Ceph pool {pool} does not exist, and the StorageClass names it
    why: It was not created, or Ceph could not create it yet for lack of running OSDs.
    fix: Create the CephBlockPool or correct `pool` in the StorageClass. Then check that Ceph has running OSDs.
  zh:
    title: StorageClass 指定的 Ceph 存储池 {pool} 不存在
    why: 尚未创建，或因没有运行中的 OSD 而无法创建。
    fix: 创建 CephBlockPool，或修正 StorageClass 中的 `pool`，并确认 Ceph 有运行中的 OSD。
  next:
    - kubectl get cephblockpools,cephclusters -A
  samples:
    - 'failed to provision volume with StorageClass "rook-ceph-block": rpc error: code = Internal desc = pool not found: pool (replicapool) not found in Ceph cluster'

- id: csi-volume-id-foreign
  severity: warning
  role: cause
  speakers: any
  patterns: 'invalid VolumeID'
  en:
    title: the storage driver did not create this volume, so it cannot delete or resize it
    why: Somebody wrote the PersistentVolume by hand.
    fix: 'Set persistentVolumeReclaimPolicy to Retain before you delete the PersistentVolume. For Ceph, `staticVolume: "true"` in volumeAttributes lets pods mount it.'
  zh:
    title: 该卷不是由存储驱动创建的，驱动无法删除或扩容
    why: 该 PersistentVolume 是手工编写的。
    fix: '删除该 PersistentVolume 之前，将 persistentVolumeReclaimPolicy 设为 Retain。对于 Ceph，在 volumeAttributes 中设置 `staticVolume: "true"` 后 Pod 即可挂载。'
  next:
    - kubectl get pv
  samples:
    - 'volume deletion failed: rpc error: code = InvalidArgument desc = invalid VolumeID'

- id: csi-call-failed
  severity: warning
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
    title: 'the storage driver could not do what it was asked for: {reason}'
    why: Kubernetes asks again until it succeeds.
    fix: Fix what the message names.
  zh:
    title: 存储驱动未能完成请求：{reason}
    why: Kubernetes 会不断重试，直到成功。
    fix: 排除该原因。
  next:
    - kubectl get events -A --field-selector type=Warning
  samples:
    - 'GRPC error: rpc error: code = Unknown desc = volume state is still Creating, not Succeeded'

- id: csi-driver-ended
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … code = Unavailable desc = error reading from server: EOF'
    - 'provision volume … code = Unavailable desc = transport is closing'
    - 'for volume "{volume}" … code = Unavailable desc = error reading from server: EOF'
    - 'for volume "{volume}" … code = Unavailable desc = transport is closing'
  en:
    title: the storage driver ended in the middle of the call
    why: Its container crashed or was restarted; Kubernetes asks again.
    fix: Look at the restarts of the driver's pods, and read the end of the log before the last restart.
  zh:
    title: 存储驱动在处理请求的过程中退出
    why: 其容器崩溃或被重启；Kubernetes 会再次请求。
    fix: 查看驱动 Pod 的重启次数，并查看上次重启之前日志的末尾。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "tea" : rpc error: code = Unavailable desc = error reading from server: EOF'
    - 'failed to provision volume with StorageClass "fast": rpc error: code = Unavailable desc = transport is closing'

- id: csi-socket-silent
  severity: warning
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
    title: the helper of the storage driver does not reach the driver in the same pod
    why: The driver container has not started, crashes, or has its socket at another path.
    fix: Read the log of the driver container, and compare the socket paths of the two.
  zh:
    title: 存储驱动的辅助容器连接不到同一 Pod 中的驱动
    why: 驱动容器没有启动、不断崩溃，或其 socket 位于其他路径。
    fix: 查看驱动容器的日志，并核对两个容器的 socket 路径。
  next:
    - kubectl logs {pod} --all-containers --tail=50
  samples:
    - 'Still connecting to unix:///csi/csi.sock'

- id: ceph-cluster-id-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'missing configuration for cluster ID "{cluster}"'
  en:
    title: the Ceph driver does not know the cluster {cluster}
    why: clusterID in the StorageClass does not appear in the driver's ConfigMap (ceph-csi-config, or rook-ceph-csi-config).
    fix: Correct clusterID in a new StorageClass, or add the cluster with its monitors to the ConfigMap.
  zh:
    title: Ceph 驱动没有集群 {cluster} 的配置
    why: StorageClass 中的 clusterID 不在驱动的 ConfigMap（ceph-csi-config 或 rook-ceph-csi-config）中。
    fix: 用正确的 clusterID 新建 StorageClass，或把该集群及其监视器加入 ConfigMap。
  next:
    - kubectl get configmaps -A
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "ceph-rbd": rpc error: code = InvalidArgument desc = failed to fetch monitor list using clusterID (b9127830): missing configuration for cluster ID "b9127830"'

- id: rook-no-devices
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'skipping OSD configuration as no devices matched the storage settings for this node "{node}"'
    - 'skipping OSD configuration as no devices matched the storage settings'
  en:
    title: Rook finds no empty disk on {node|the node}, so it creates no OSD there
    why: Rook takes only disks without partitions or a file system that match the CephCluster's settings.
    fix: The log lines before tell why each disk was skipped. Wipe a disk only if nobody needs its data.
  zh:
    title: Rook 在 {node|节点} 上没有找到空磁盘，因此没有创建 OSD
    why: Rook 只使用没有分区和文件系统、且符合 CephCluster 设置的磁盘。
    fix: 前面的日志会说明每个磁盘被跳过的原因。确认不再需要数据后，才能擦除磁盘。
  next:
    - run: kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare --tail=100
      en: why each disk was skipped
      zh: 各磁盘被跳过的原因
  samples:
    - 'cephosd: skipping OSD configuration as no devices matched the storage settings for this node "node-1"'

- id: rook-osd-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'rookcmd: failed to configure devices: {reason...}'
    - 'failed to provision OSD(s) on node {node}. … Message:{reason...}'
  en:
    title: Rook cannot make an OSD of a disk
    why: 'The disk holds old data, is in use, or the monitors of Ceph do not answer. The job says: {reason}'
    fix: Fix what the message names. Wipe the disk only if nobody needs its data. Then restart the operator.
  zh:
    title: Rook 无法用磁盘创建 OSD
    why: 磁盘上有旧数据或正在使用，或者 Ceph 的 Monitor 没有应答。Job 的消息：{reason}
    fix: 排除该原因。仅当确定不再需要磁盘上的数据时，才清空磁盘。然后重启 Operator。
  next:
    - kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare
  samples:
    - 'rookcmd: failed to configure devices: failed to generate osd keyring: failed to get or create auth key for client.bootstrap-osd: exit status 1'

- id: rook-device-used
  severity: info
  role: cause
  speakers: any
  matches_info: true
  patterns: 'skipping device "{device}" because it contains a filesystem'
  en:
    title: Rook leaves the disk {device} alone, because it has a file system
    why: Rook takes empty disks only.
    fix: Wipe the disk only if Ceph should have it and nobody needs its data.
  zh:
    title: Rook 不使用磁盘 {device}，因为其中已有文件系统
    why: Rook 只使用空磁盘。
    fix: 只有在该磁盘应交给 Ceph 且数据不再需要时，才清空磁盘。
  samples:
    - 'skipping device "sdb" because it contains a filesystem "ext4"'

- id: ceph-no-quorum
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'exceeded max retry count waiting for monitors to reach quorum'
    - 'failed to start ceph monitors: {reason...}'
  en:
    title: Rook cannot start the Ceph monitors
    why: Either the mon pods cannot be scheduled or started, or they run but cannot form a quorum. The usual causes of a missing quorum are blocked ports 3300 and 6789, or data of an earlier cluster in /var/lib/rook.
    fix: 'Check the events and logs of the rook-ceph-mon pods. By default, each needs its own node. If they run, check the pod network. Remove /var/lib/rook only if their logs show data of an earlier cluster that you no longer need: this destroys that cluster.'
  zh:
    title: Rook 无法启动 Ceph 监视器
    why: 可能是 mon Pod 无法调度或启动，也可能是它们已运行但达不到法定人数。后者的常见原因是 3300 和 6789 端口不通，或 /var/lib/rook 中有旧集群的数据。
    fix: 查看 rook-ceph-mon Pod 的事件和日志。默认每个 mon 需要单独的节点。如果它们已运行，请检查 Pod 网络。只有日志表明存在不再需要的旧集群数据时，才能删除 /var/lib/rook，这会销毁该集群。
  next:
    - kubectl get pods -n rook-ceph -l app=rook-ceph-mon -o wide
  samples:
    - 'failed to reconcile cluster "rook-ceph": failed to start ceph monitors: exceeded max retry count waiting for monitors to reach quorum'

- id: ceph-too-few-osds
  severity: critical
  role: cause
  speakers: any
  patterns: 'OSD count {count} < osd_pool_default_size {copies}'
  en:
    title: 'Ceph has too few disks: {count} OSDs, and it keeps {copies} copies of its data'
    why: Rook turns each empty disk into one.
    fix: Add empty disks or nodes. The log of the osd-prepare pods tells why a disk was skipped.
  zh:
    title: Ceph 的磁盘过少：有 {count} 个 OSD，而数据要保存 {copies} 份副本
    why: Rook 会为每个空磁盘创建一个 OSD。
    fix: 增加空磁盘或节点。osd-prepare Pod 的日志会说明磁盘被跳过的原因。
  next:
    - run: kubectl logs -n rook-ceph -l app=rook-ceph-osd-prepare --tail=100
      en: why each disk was skipped
      zh: 各磁盘被跳过的原因
  samples:
    - 'OSD count 0 < osd_pool_default_size 3'

- id: ceph-osd-no-disk
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'BlueFS::_replay'
    - 'unable to open OSD superblock on {path}: {reason...}'
    - 'OSD::init(): unable to mount object store'
    - 'is another ceph-osd still running?'
    - '_read_bdev_label failed to open {path}: {reason...}'
  en:
    title: 'a Ceph OSD cannot open its disk: {reason|its data is damaged, or another process holds it}'
    why: This OSD stays down; its data is served from the copies on others.
    fix: Make sure that no second ceph-osd runs, and check the disk in the kernel log of the node. Create a damaged OSD again once Ceph has all other copies.
  zh:
    title: Ceph OSD 无法打开其磁盘：{reason|数据损坏，或被其他进程占用}
    why: 该 OSD 保持停止，其数据由其他 OSD 上的副本提供。
    fix: 确认没有第二个 ceph-osd 在运行，并在节点的内核日志中检查磁盘。如果数据损坏，待 Ceph 其余副本完整后，重建该 OSD。
  next:
    - kubectl get pods -n rook-ceph -l app=rook-ceph-osd -o wide
  samples:
    - 'osd.1 0 OSD::init(): unable to mount object store'
    - 'bluestore(/var/lib/ceph/osd/ceph-1) _lock_fsid failed to lock /var/lib/ceph/osd/ceph-1/fsid (is another ceph-osd still running?)(11) Resource temporarily unavailable'

- id: ceph-data-unavailable
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'Reduced data availability: {what...}'
    - 'PGs: [{{StateName:unknown'
  unless: [peering]
  en:
    title: 'Ceph cannot serve a part of its data: {what|no OSD reports its placement groups}'
    why: Programs whose volumes are on it hang.
    fix: Bring the OSDs that are down back, the rest follows by itself.
  zh:
    title: Ceph 的部分数据无法访问：{what|没有 OSD 上报归置组}
    why: 使用相应卷的程序会挂起。
    fix: 恢复停止的 OSD，其余会自动恢复。
  next:
    - kubectl get pods -n rook-ceph -l app=rook-ceph-osd -o wide
  samples:
    - 'Reduced data availability: 12 pgs inactive'

- id: ceph-part-down
  severity: warning
  role: state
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
    title: a part of Ceph is down
    why: Volumes work while enough copies are left, but another failure may stop them.
    fix: Bring the pods that do not run back. Ceph then copies what is missing by itself.
  zh:
    title: Ceph 的一部分已停止
    why: 副本足够时卷仍可使用，但再有故障就可能中断。
    fix: 恢复没有运行的 Pod，之后 Ceph 会自动补齐缺少的副本。
  next:
    - kubectl get pods -n rook-ceph -o wide
  samples:
    - '1 osds down'
    - '1/3 mons down, quorum a,b'
    - 'Degraded data redundancy: 866/5694 objects degraded (15.209%), 38 pgs degraded'

- id: ceph-slow
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'slow ops, oldest one blocked for {time} sec'
    - 'slow requests are blocked'
  en:
    title: 'Ceph is slow: some requests have waited {time|many} seconds for a disk'
    why: A disk or the network between the OSDs is overloaded or failing, or a part of Ceph is down.
    fix: If the message names an OSD, check its disk and node first.
  zh:
    title: Ceph 响应缓慢：部分请求等待磁盘已有 {time|很多} 秒
    why: 磁盘或 OSD 之间的网络过载或有故障，或 Ceph 的一部分停止运行。
    fix: 如果消息指出了 OSD，先检查其磁盘和节点。
  next:
    - kubectl get pods -n rook-ceph -o wide
  samples:
    - '7 slow ops, oldest one blocked for 323 sec, daemons [osd.1,osd.2] have slow ops'

- id: ceph-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{count} full osd(s)'
    - '{count} pool(s) full'
  en:
    title: 'Ceph is full: it accepts no more writes'
    why: Programs with volumes on Ceph hang or get errors until there is room.
    fix: Add disks, or delete volumes and snapshots that nobody needs. Uneven filling is corrected by the balancer.
  zh:
    title: Ceph 已满，不再接受写入
    why: 在腾出空间之前，使用 Ceph 卷的程序会挂起或报错。
    fix: 增加磁盘，或删除不再需要的卷和快照。分布不均可由 balancer 调整。
  next:
    - kubectl get cephclusters -A
  samples:
    - 'HEALTH_ERR 1 full osd(s); 3 pool(s) full'

- id: ceph-nearfull
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{count} nearfull osd(s)'
    - '{count} pool(s) nearfull'
  en:
    title: Ceph is nearly full
    why: At least one OSD has passed 85 percent. At 95 percent Ceph stops all writes.
    fix: Add disks, or delete volumes and snapshots that nobody needs, before that happens.
  zh:
    title: Ceph 即将用满
    why: 至少一个 OSD 的使用率超过 85%。达到 95% 时，Ceph 会停止所有写入。
    fix: 在此之前增加磁盘，或删除不再需要的卷和快照。
  next:
    - kubectl get cephclusters -A
  samples:
    - 'HEALTH_WARN 2 nearfull osd(s); 4 pool(s) nearfull'

- id: ceph-warns
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'HEALTH_WARN {reason...}'
    - 'HEALTH_ERR {reason...}'
  unless: [nearfull, osds down, mons down, Degraded data, Reduced data, clock skew, full osd, OSD count]
  en:
    title: 'Ceph warns: {reason}'
    why: With HEALTH_WARN it still serves all data, with HEALTH_ERR a part may be lost or locked.
    fix: '`ceph health detail` in the toolbox pod says which part is meant and what to do.'
  zh:
    title: Ceph 发出警告：{reason}
    why: HEALTH_WARN 时数据仍可访问；HEALTH_ERR 时部分数据可能丢失或被锁定。
    fix: 在 toolbox Pod 中执行 `ceph health detail`，查看涉及的部分和处理方法。
  samples:
    - 'HEALTH_WARN mon a is low on available space'

# NFS and SMB.

- id: nfs-client-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program'
    - 'you might need a /sbin/mount.{type} helper program'
    - 'bad option; for several filesystems'
    - 'cifs filesystem not supported by the system'
    - 'mount.nfs: No such device'
    - 'wrong fs type, bad option, bad superblock on {server}:/{path}, missing codepage or helper program'
  en:
    title: the NFS or SMB client is not installed on this node
    why: The kubelet mounts with the node's own tools, and the helper for this type is missing.
    fix: Install nfs-common (Debian, Ubuntu) or nfs-utils (Red Hat, SUSE) on every node; for SMB shares cifs-utils. If the kernel lacks the module, on Ubuntu linux-modules-extra too.
  zh:
    title: 该节点没有安装 NFS 或 SMB 客户端
    why: kubelet 使用节点上的工具进行挂载，而缺少此类型的辅助程序。
    fix: 在每个节点上安装 nfs-common（Debian、Ubuntu）或 nfs-utils（Red Hat、SUSE）；SMB 共享则安装 cifs-utils。如果内核缺少相应模块，Ubuntu 还需安装 linux-modules-extra。
  next:
    - node: ls /sbin/mount.nfs /sbin/mount.cifs
      en: which of the two is there
      zh: 两者是否存在
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32 Mounting command: mount Mounting arguments: -t nfs 10.0.0.40:/exports/reports /var/lib/kubelet/pods/0f7a/volumes/reports Output: mount: /var/lib/kubelet/pods/0f7a/volumes/reports: bad option; for several filesystems (e.g. nfs, cifs) you might need a /sbin/mount.<type> helper program.'
    - 'mount: wrong fs type, bad option, bad superblock on 10.0.8.9:/data, missing codepage or helper program, or other error'

- id: nfs-option-unknown
  severity: critical
  role: cause
  speakers: any
  superseded_by: nfs-statd
  patterns:
    - 'an incorrect mount option was specified'
    - 'nfs: Unknown parameter ''{option}'''
  en:
    title: 'the NFS client does not know a mount option of the volume: {option|see mountOptions}'
    why: It is misspelled, or the node does not support it.
    fix: Correct mountOptions of the PersistentVolume. Those in the StorageClass hold for new volumes only.
  zh:
    title: NFS 客户端不认识该卷的挂载选项：{option|见 mountOptions}
    why: 该选项拼写错误，或节点不支持。
    fix: 修正 PersistentVolume 的 mountOptions。StorageClass 中的选项只对新卷生效。
  next:
    - kubectl get pv -o yaml
  samples:
    - 'mount.nfs: an incorrect mount option was specified'

- id: share-refuses-owner
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'preserving times for ''{file}'': Operation not permitted'
    - 'preserving permissions for ''{file}'': Operation not permitted'
    - 'failed to preserve ownership for ''{file}'': Operation not permitted'
  en:
    title: the volume does not let the program set times or owners of files
    why: On NFS and SMB shares, all files belong to the user that the mount options or the server name.
    fix: Set uid and gid in the volume's mountOptions to the container's user (SMB), or change the export (NFS).
  zh:
    title: 该卷不允许程序设置文件的时间或所有者
    why: 在 NFS 和 SMB 共享上，所有文件都属于挂载选项或服务器所指定的用户。
    fix: 对于 SMB，在卷的 mountOptions 中将 uid 和 gid 设为容器的用户；对于 NFS，修改导出设置。
  samples:
    - 'cp: preserving times for ''/var/jenkins_home/plugins/git.jpi'': Operation not permitted'

- id: nfs-access-denied
  severity: critical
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
    title: the NFS server does not let this node mount {share|its directory}
    why: The address of the node is not in the export list, or the path is not exported.
    fix: Add the addresses of all nodes to the export on the server, and reload it with `exportfs -ra`.
  zh:
    title: NFS 服务器不允许该节点挂载 {share|该目录}
    why: 节点地址不在导出列表中，或该路径没有导出。
    fix: 在服务器的导出配置中加入所有节点的地址，并用 `exportfs -ra` 重新加载。
  next:
    - run: kubectl get nodes -o wide
      en: the addresses that the server must admit
      zh: 服务器需要放行的地址
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32 Output: mount.nfs: access denied by server while mounting 10.0.0.40:/exports/reports'

- id: nfs-unreachable
  severity: critical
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
    title: the node does not reach the NFS server
    why: A firewall blocks TCP port 2049, the address is wrong, or the NFS service does not run.
    fix: Check address and service, and open the ports from all nodes to the server.
  zh:
    title: 节点无法访问 NFS 服务器
    why: 防火墙阻断了 TCP 2049 端口、地址有误，或 NFS 服务没有运行。
    fix: 检查地址和服务，并放行所有节点到服务器的端口。
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32 Output: mount.nfs: Connection timed out'

- id: nfs-path-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'mount.nfs: mounting {share} failed, reason given by server: No such file or directory'
    - 'mount.nfs4: mounting {share} failed, reason given by server: No such file or directory'
    - 'mount error(2): No such file or directory'
    - 'mount.nfs: No such file or directory'
  en:
    title: the file server has no directory or share {share|of that name}
    why: It was never created, or is misspelled. NFS version 4 paths begin at the server's root export (fsid=0).
    fix: Create the directory on the server, or correct the path in the volume.
  zh:
    title: 文件服务器上没有目录或共享 {share|（见卷的定义）}
    why: 它从未创建，或名称写错了。NFS 版本 4 的路径从服务器的根导出（fsid=0）开始。
    fix: 在服务器上创建该目录，或修正卷中的路径。
  next:
    - kubectl get pv
  samples:
    - 'Output: mount.nfs: mounting 10.0.0.40:/exports/reports failed, reason given by server: No such file or directory'

- id: nfs-name-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'mount.nfs: Failed to resolve server {server}: {reason...}'
    - 'mount.nfs4: Failed to resolve server {server}: {reason...}'
    - 'mount error: could not resolve address for {server}: {reason...}'
  en:
    title: the node cannot resolve the name {server} of the file server
    why: The node does not use the cluster's DNS, so names of Services do not work here.
    fix: Use the address of the server, or a name that the node's own DNS knows. For a Service in the cluster take its cluster IP.
  zh:
    title: 节点无法解析文件服务器的名称 {server}
    why: 节点不使用集群 DNS，因此 Service 的名称在这里无效。
    fix: 使用服务器的地址，或节点自身 DNS 能解析的名称。集群内的 Service 请使用其 ClusterIP。
  next:
    - kubectl get services -A
  samples:
    - 'Output: mount.nfs: Failed to resolve server nfs.shop.svc.cluster.local: Name or service not known'
    - 'Output: mount error: could not resolve address for files.shop.example: Unknown error'

- id: nfs-statd
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'rpc.statd is not running but is required for remote locking'
  en:
    title: the node lacks rpc.statd, which NFS version 3 needs for file locks
    why: The NFS client is installed, but its lock service does not run there.
    fix: Start rpcbind and rpc-statd on the nodes, or mount with version 4 (mount option nfsvers=4.1), which does not need them.
  zh:
    title: 节点上没有运行 rpc.statd，NFS 版本 3 的文件锁需要它
    why: 已安装 NFS 客户端，但锁服务没有运行。
    fix: 在节点上启动 rpcbind 和 rpc-statd，或使用不需要它们的版本 4（挂载选项 nfsvers=4.1）。
  next:
    - node: systemctl status rpc-statd
      en: whether it runs
      zh: 是否在运行
  samples:
    - 'Output: mount.nfs: rpc.statd is not running but is required for remote locking. mount.nfs: Either use ''-o nolock'' to keep locks local, or start statd.'

- id: nfs-version-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'requested NFS version or transport protocol is not supported'
    - 'mount.nfs: Protocol not supported'
  en:
    title: the NFS server does not speak the version that the node asks for
    why: The mount options name a version that is switched off on the server, or the NFS service there does not run.
    fix: Set a version that the server offers in the mount options, such as nfsvers=4.1 or nfsvers=3.
  zh:
    title: NFS 服务器不支持节点请求的版本
    why: 挂载选项指定的版本在服务器上未启用，或 NFS 服务没有运行。
    fix: 在挂载选项中设置服务器支持的版本，例如 nfsvers=4.1 或 nfsvers=3。
  next:
    - kubectl describe pv
  samples:
    - 'Output: mount.nfs: requested NFS version or transport protocol is not supported'

- id: nfs-export-read-only
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to create directory to provision new pv: mkdir {path}: read-only file system'
    - 'failed to make subdirectory: mkdir {path}: read-only file system'
  en:
    title: the NFS server exports the directory for new volumes read-only
    why: The provisioner must create a subdirectory for each claim.
    fix: Export the directory with `rw` and run `exportfs -ra` on the server. Check also that its disk has no errors.
  zh:
    title: NFS 服务器以只读方式导出用于新卷的目录
    why: 制备器需要为每个 PVC 创建子目录。
    fix: 在服务器上以 `rw` 导出该目录并执行 `exportfs -ra`，同时确认其磁盘没有错误。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'failed to provision volume with StorageClass "nfs": unable to create directory to provision new pv: mkdir /persistentvolumes/shop-data: read-only file system'

- id: nfs-stale
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'Stale file handle'
    - 'Stale NFS file handle'
    - 'Volume.… "{volume}" : … Stale file handle'
  en:
    title: the NFS directory that is mounted no longer exists on the server
    why: It was deleted, moved or restored there, or the server exports another disk now. The old mount does not recover.
    fix: Restart the pods that use the volume, so that it is mounted again. If that ends in the same message, run `exportfs -f` on the server.
  zh:
    title: 已挂载的 NFS 目录在服务器上已不存在
    why: 该目录在服务器上被删除、移动或恢复过，或服务器改为导出其他磁盘。旧的挂载不会自行恢复。
    fix: 重启使用该卷的 Pod，使其重新挂载。如果仍报同样的错误，请在服务器上执行 `exportfs -f`。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'ls: cannot access /data: Stale file handle'

- id: nfs-directory-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to make subdirectory: mkdir {path}: permission denied'
    - 'unable to create directory to provision new pv: mkdir {path}: permission denied'
  en:
    title: the NFS server does not let the provisioner create a directory for the volume
    why: root_squash turns the driver's root into a user without write access, or the export is read-only.
    fix: On the server give that user write access to the exported directory, or set no_root_squash for the nodes only. Check that the export is rw.
  zh:
    title: NFS 服务器不允许制备器为卷创建目录
    why: root_squash 将驱动的 root 映射为无写入权限的用户，或导出为只读。
    fix: 在服务器上为该用户授予导出目录的写入权限，或仅对节点设置 no_root_squash，并确认导出为 rw。
  next:
    - kubectl describe storageclass
  samples:
    - 'rpc error: code = Internal desc = failed to make subdirectory: mkdir /tmp/pvc-3f6b1c9e/pvc-3f6b1c9e: permission denied'

- id: smb-login-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'mount error(13): Permission denied'
    - 'mount error(126): Required key not available'
    - 'cifs_mount failed w/return code = -13'
    - 'SessSetup = -13'
  en:
    title: the file share (SMB) refuses the login or the address of the node
    why: User, password or storage key in the volume's Secret are wrong. An Azure storage account that admits only certain networks answers the same.
    fix: Update the Secret of the volume, for Azure Files with the present account key, and admit the subnet of the nodes.
  zh:
    title: 文件共享（SMB）拒绝了登录或节点的地址
    why: 卷的 Secret 中的用户、密码或存储密钥有误。只允许特定网络访问的 Azure 存储账户也会这样回答。
    fix: 更新该卷的 Secret（Azure Files 使用当前的账户密钥），并放行节点所在的子网。
  next:
    - kubectl get secrets{in}
    - kubectl describe pv
  samples:
    - 'MountVolume.MountDevice failed for volume "share" : rpc error: code = Internal desc = mount failed: exit status 32 Output: mount error(13): Permission denied Refer to the mount.cifs(8) manual page'

- id: smb-version-refused
  severity: critical
  role: cause
  speakers: any
  patterns: 'mount error(95): Operation not supported'
  en:
    title: the file server does not speak the SMB version that the node asks for
    why: The mount options name a version that the server has switched off, such as vers=1.0.
    fix: Set a version that the server offers in the mount options, such as vers=3.0.
  zh:
    title: 文件服务器不支持节点请求的 SMB 版本
    why: 挂载选项指定了服务器已停用的版本，例如 vers=1.0。
    fix: 在挂载选项中设置服务器支持的版本，例如 vers=3.0。
  next:
    - kubectl describe pv
  samples:
    - 'Output: mount error(95): Operation not supported Refer to the mount.cifs(8) manual page'

- id: smb-unreachable
  severity: critical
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
    title: the node does not reach the file share (SMB)
    why: TCP port 445 is blocked, or the server does not speak the SMB version that the node asks for.
    fix: Open port 445 from the nodes to the server. For old servers set the version in the mount options, such as vers=3.0.
  zh:
    title: 节点无法访问文件共享（SMB）
    why: TCP 445 端口被阻断，或服务器不支持节点请求的 SMB 版本。
    fix: 放行节点到服务器的 445 端口。对于旧服务器，请在挂载选项中设置版本，例如 vers=3.0。
  next:
    - kubectl describe pv
  samples:
    - 'Output: mount error(115): Operation now in progress Refer to the mount.cifs(8) manual page'

# Amazon.

- id: ebs-forbidden
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'could not create volume in EC2: … UnauthorizedOperation'
    - 'could not create volume in EC2: … AccessDenied'
    - 'Could not attach volume "{volume}" to node "{node}": … UnauthorizedOperation'
    - 'operation error EC2: {action}, … UnauthorizedOperation'
  unless: [AssignPrivateIpAddresses, NetworkInterface]
  en:
    title: the EBS driver lacks the IAM permission to create or attach disks
    why: Its role lacks the rights, or it uses the node's role instead of its own.
    fix: Attach the policy AmazonEBSCSIDriverPolicy to the role of the service account ebs-csi-controller-sa. Encrypted disks need rights for their KMS key too.
  zh:
    title: EBS 驱动没有创建或挂接磁盘的 IAM 权限
    why: 其角色缺少权限，或驱动使用了节点的角色。
    fix: 为 ServiceAccount ebs-csi-controller-sa 的角色附加策略 AmazonEBSCSIDriverPolicy。加密磁盘还需要其 KMS 密钥的权限。
  next:
    - run: kubectl get serviceaccount -n kube-system ebs-csi-controller-sa -o yaml
      en: which role the driver uses
      zh: 驱动使用的角色
  samples:
    - 'failed to provision volume with StorageClass "gp3": rpc error: code = Internal desc = Could not create volume "pvc-3f6b1c9e": could not create volume in EC2: operation error EC2: CreateVolume, https response error StatusCode: 403, api error UnauthorizedOperation: You are not authorized to perform this operation.'

- id: ebs-key-unusable
  severity: critical
  role: cause
  speakers: any
  patterns: 'failed to get an available volume in EC2: … InvalidVolume.NotFound'
  en:
    title: AWS dropped the new disk at once, most likely because its encryption key cannot be used
    why: AWS accepts the request and checks the KMS key afterwards, so the message speaks only of a missing disk.
    fix: Let the driver's role use the key (kms:CreateGrant, kms:Decrypt, kms:GenerateDataKey* and kms:DescribeKey), also in the policy of the key itself.
  zh:
    title: AWS 立即撤销了新磁盘，很可能是因为无法使用其加密密钥
    why: AWS 先接受请求，之后才检查 KMS 密钥，因此消息只说磁盘不存在。
    fix: 允许驱动的角色使用该密钥（kms:CreateGrant、kms:Decrypt、kms:GenerateDataKey* 和 kms:DescribeKey），密钥自身的策略也要允许。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "sealed": rpc error: code = Internal desc = Could not create volume "pvc-2": failed to get an available volume in EC2: InvalidVolume.NotFound: The volume ''vol-0a1b'' does not exist.'

- id: ebs-no-instance-id
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'did not find aws instance ID in node providerID string'
    - 'node providerID empty, cannot parse'
  en:
    title: the EBS driver does not start, because the node does not carry its AWS instance ID
    why: The AWS cloud controller sets providerID. It does not run here, or the machine is not an EC2 instance.
    fix: Install the AWS cloud controller manager and set `cloud-provider=external` for the kubelet, or open the instance metadata (IMDS) to pods.
  zh:
    title: EBS 驱动无法启动，因为节点没有 AWS 实例 ID
    why: providerID 由 AWS 云控制器设置；它没有运行，或机器不是 EC2 实例。
    fix: 安装 AWS 云控制器管理器，并为 kubelet 设置 `cloud-provider=external`，或允许 Pod 访问实例元数据（IMDS）。
  next:
    - kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
  samples:
    - 'panic: did not find aws instance ID in node providerID string'

- id: aws-role-not-assumable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to provision volume with StorageClass … Not authorized to perform sts:AssumeRoleWithWebIdentity'
    - 'failed to provision volume with StorageClass … WebIdentityErr: failed to retrieve credentials'
    - 'Not authorized to perform sts:AssumeRoleWithWebIdentity'
    - 'not authorized to perform: sts:AssumeRoleWithWebIdentity'
  en:
    title: AWS does not let the service account take on its IAM role
    why: The trust policy of the role does not name this cluster's OIDC provider, or names another namespace or service account.
    fix: Correct the trust policy of the role. More permissions do not help, because the program cannot even log in.
  zh:
    title: AWS 不允许该 ServiceAccount 担任其 IAM 角色
    why: 角色的信任策略中没有该集群的 OIDC 提供商，或写的是其他命名空间或 ServiceAccount。
    fix: 修正角色的信任策略。增加权限没有用，因为程序还无法登录。
  next:
    - run: kubectl get serviceaccounts -A -o custom-columns='NS:.metadata.namespace,NAME:.metadata.name,ROLE:.metadata.annotations.eks\.amazonaws\.com/role-arn'
      en: which service account has which role
      zh: 各 ServiceAccount 对应的角色
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = WebIdentityErr: failed to retrieve credentials caused by: AccessDenied: Not authorized to perform sts:AssumeRoleWithWebIdentity'

- id: ebs-changed-recently
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'resize volume "{volume}" by resizer "{driver}" failed: … VolumeModificationRateExceeded'
    - 'resize volume {volume} failed: … VolumeModificationRateExceeded'
    - 'VolumeModificationRateExceeded'
    - 'You''ve reached the maximum modification rate per volume limit'
    - 'in OPTIMIZING state, cannot currently modify'
  en:
    title: AWS does not let the disk be changed again so soon
    why: The usual wait is 6 hours. The disk keeps working with its present size.
    fix: Wait; the driver tries again by itself. Next time choose a larger step.
  zh:
    title: AWS 不允许这么快再次修改该磁盘
    why: 通常需要等待 6 小时。磁盘仍以当前大小正常工作。
    fix: 请等待，驱动会自动重试。下次可一次扩容更多。
  next:
    - kubectl get pvc{in}
  samples:
    - 'resize volume "pvc-3f6b1c9e" by resizer "ebs.csi.aws.com" failed: rpc error: code = Internal desc = Could not resize volume "vol-0a1b2c3d4e5f67890": operation error EC2: ModifyVolume, api error VolumeModificationRateExceeded: You''ve reached the maximum modification rate per volume limit. Wait at least 6 hours between modifications per EBS volume.'

- id: cloud-disk-limit
  severity: critical
  role: cause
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
    title: the node already has as many disks as its machine type allows
    why: Disks attached outside Kubernetes are not known to the scheduler.
    fix: Move some pods with volumes to other nodes, or use larger machines.
  zh:
    title: 节点挂接的磁盘数已达到其机型的上限
    why: 调度器不知道在 Kubernetes 之外挂接的磁盘。
    fix: 把部分带卷的 Pod 移到其他节点，或使用更大的机型。
  next:
    - kubectl get volumeattachments
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = Could not attach volume "vol-0a1b" to node "i-0a1b": api error AttachmentLimitExceeded'

- id: cloud-disk-type-unfit
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{type} disk type cannot be used by {model} machine type'
    - 'AttachVolume.… "{volume}" : … [{type}] features are not compatible for creating instance'
  en:
    title: machines of the type {model|of this node} cannot use disks of the type {type}
    why: Each machine series of Google Cloud takes only some types of disks; the newer ones need Hyperdisk.
    fix: Let the pod run on nodes of a series that takes the disk, or restore a snapshot of it into a claim whose StorageClass has a fitting type.
  zh:
    title: 机型 {model|（该节点的）} 不支持 {type} 类型的磁盘
    why: Google Cloud 的每个机器系列只支持部分磁盘类型，较新的系列需要 Hyperdisk。
    fix: 让 Pod 运行在支持该磁盘的机器系列上，或将其快照恢复到使用合适磁盘类型的 StorageClass 的 PVC 中。
  next:
    - run: kubectl get nodes -L node.kubernetes.io/instance-type
      en: the machine type of each node
      zh: 各节点的机型
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = InvalidArgument desc = googleapi: Error 400: pd-balanced disk type cannot be used by c4-standard-8 machine type., badRequest'

- id: cloud-attach-paused
  severity: warning
  role: state
  speakers: any
  superseded_by: [cloud-disk-type-unfit, cloud-disk-limit, cloud-disk-missing, cloud-disk-other-zone, cloud-disk-held]
  patterns: 'ControllerPublish not permitted on node "{machine}" due to backoff condition'
  en:
    title: the driver waits before it tries again to attach the disk, because an earlier attempt failed
    why: This message hides the reason, which is in an earlier event FailedAttachVolume.
    fix: Read the earlier events of the pod. If they are gone, look at the disk and the machine in the console of Google Cloud.
  zh:
    title: 之前挂接磁盘失败，驱动正在等待重试
    why: 该消息没有给出原因；原因在更早的 FailedAttachVolume 事件中。
    fix: 查看 Pod 更早的事件。如果已不存在，请在 Google Cloud 控制台中查看该磁盘和机器。
  next:
    - kubectl describe {object}
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = Unavailable desc = ControllerPublish not permitted on node "projects/shop/zones/europe-west1-b/instances/node-2" due to backoff condition'

- id: cloud-disk-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'ControllerPublishVolume could not find volume with ID {disk}'
    - 'InvalidVolume.NotFound'
    - "The resource 'projects/{project}/zones/{zone}/disks/{disk}' was not found"
    - 'The Resource ''Microsoft.Compute/disks/{disk}'' under resource group'
  en:
    title: the disk {disk|of the volume} no longer exists in the cloud
    why: Somebody deleted it there, or the volume was copied from another project, account or zone.
    fix: Restore the disk from a snapshot, and create a PersistentVolume for the new disk. The old volume does not come back.
  zh:
    title: 磁盘 {disk|（该卷）} 在云端已不存在
    why: 它在云端被删除，或该卷是从其他项目、账号或可用区复制来的。
    fix: 从快照恢复磁盘，并为新磁盘创建 PersistentVolume。原来的卷无法恢复。
  next:
    - kubectl get pv
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : rpc error: code = NotFound desc = ControllerPublishVolume could not find volume with ID projects/shop/zones/europe-west1-b/disks/pvc-3f6b1c9e: googleapi: Error 404: The resource ''projects/shop/zones/europe-west1-b/disks/pvc-3f6b1c9e'' was not found, notFound'

- id: cloud-disk-other-zone
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'InvalidVolume.ZoneMismatch'
    - 'cannot be attached to the VM because it is not in {where...}'
    - 'is not in the same availability zone as instance'
  en:
    title: the disk is in another zone than the node
    why: The volume was bound before the pod had a node, or its node affinity is missing.
    fix: Run the pod in the zone of the disk. For new volumes use a StorageClass with WaitForFirstConsumer.
  zh:
    title: 磁盘与节点不在同一可用区
    why: 该卷在 Pod 分配到节点之前就已绑定，或缺少节点亲和性。
    fix: 让 Pod 运行在磁盘所在的可用区。新卷请使用 WaitForFirstConsumer 的 StorageClass。
  next:
    - kubectl describe pv
    - run: kubectl get nodes -L topology.kubernetes.io/zone
      en: the zone of each node
      zh: 各节点的可用区
  samples:
    - 'AttachVolume.Attach failed for volume "data" : Disk /subscriptions/0000/disks/data cannot be attached to the VM because it is not in zone ''1''.'

- id: cloud-disk-held
  severity: warning
  role: cause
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
  en:
    title: 'the disk is still attached to {holder|its former node}'
    why: It has not been released there yet. This is usual for a minute after a pod has moved; the driver tries again.
    fix: Wait some minutes. If it stays so, check that no pod uses the disk there any more, and detach it by hand in the storage system or cloud.
  zh:
    title: 磁盘仍挂接在 {holder|之前的节点} 上
    why: 存储系统尚未将其释放。Pod 迁移后的一分钟内属于常见现象，驱动会重试。
    fix: 等待几分钟。如果仍未释放，请确认那里已没有 Pod 使用该磁盘，然后在存储系统或云平台中手动分离。
  next:
    - kubectl get volumeattachments
  samples:
    - 'disk(/subscriptions/0000/resourceGroups/MC_shop/providers/Microsoft.Compute/disks/pvc-3f6b1c9e) is still attached to node(aks-node-1) on lun(2), vmState: Succeeded'
    - 'volume pvc-3f6b1c9e failed to attach to node node-3 with attachmentID csi-a782: the volume is currently attached to different node node-4'
    - 'failed to publish volume: volume is already attached to a server, please detach it first (service_error)'

- id: cloud-disk-not-seen
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to find disk on lun {place}'
    - 'Failed to find device path {place}'
    - 'failed to find and re-link disk {place} with udevadm'
  en:
    title: the cloud calls the disk attached, but the node does not find it
    why: The attachment was lost, for instance when the machine was stopped and started, or the node has not noticed the disk.
    fix: Cordon the node and delete the pod, so that another node gets the disk. Restart the cordoned node before you use it again.
  zh:
    title: 云平台显示磁盘已挂接，但节点找不到它
    why: 挂接已丢失（例如虚拟机停止后重新启动），或节点没有识别到该磁盘。
    fix: 封锁（cordon）该节点并删除该 Pod，使磁盘挂接到其他节点。重新启用该节点前先将其重启。
  next:
    - kubectl get volumeattachments
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3" : rpc error: code = Internal desc = failed to find disk on lun 3. timed out waiting for the condition'

- id: efs-no-mount-target
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to resolve "{host}" - check that your file system ID is correct'
    - 'Failed to resolve "{host}". The file system mount target ip address cannot be found'
    - 'No mount target for file system {host} is in available state'
  en:
    title: 'EFS: no mount target is found for {host}'
    why: The file system has no mount target in the VPC or zone of this node, its ID is wrong, or the VPC has DNS names switched off.
    fix: Create a mount target in the subnets of the nodes, and let its security group admit TCP port 2049 from them.
  zh:
    title: EFS：找不到 {host} 的挂载目标
    why: 该文件系统在此节点的 VPC 或可用区中没有挂载目标、ID 有误，或 VPC 停用了 DNS 名称。
    fix: 在节点所在的子网中创建挂载目标，并让其安全组放行来自节点的 TCP 2049 端口。
  next:
    - kubectl describe pv
  samples:
    - 'Output: Failed to resolve "fs-0a1b2c3d.efs.eu-west-1.amazonaws.com" - check that your file system ID is correct.'

- id: efs-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'provision volume … desc = File System does not exist'
  en:
    title: the EFS file system that the StorageClass names does not exist
    why: Its fileSystemId is wrong, or the file system is in another region or account.
    fix: Delete the StorageClass and create it again with the right fileSystemId.
  zh:
    title: StorageClass 指定的 EFS 文件系统不存在
    why: fileSystemId 有误，或该文件系统位于其他区域或账号。
    fix: 删除 StorageClass，并以正确的 fileSystemId 重新创建。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "shared": rpc error: code = InvalidArgument desc = File System does not exist: Resource was not found'

- id: s3-bucket-not-mounted
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused, download-refused]
  patterns: 'initial ListObjectsV2 failed for bucket {bucket} in region {region}'
  en:
    title: the S3 driver cannot read the bucket {bucket}
    why: It has no credentials, its role may not list the bucket, or the bucket does not exist.
    fix: Give the role of the service account s3-csi-driver-sa the right s3:ListBucket on the bucket, and restart the driver's pods after a change. With `authenticationSource` pod, the role of the pod's own service account counts.
  zh:
    title: S3 驱动无法读取存储桶 {bucket}
    why: 驱动没有凭据、其角色无权列出该存储桶，或存储桶不存在。
    fix: 为 ServiceAccount s3-csi-driver-sa 的角色授予该存储桶的 s3:ListBucket 权限，更改后重启驱动的 Pod。如果 `authenticationSource` 为 pod，则以 Pod 自身 ServiceAccount 的角色为准。
  next:
    - run: kubectl get serviceaccount -n kube-system s3-csi-driver-sa -o yaml
      en: which role the driver uses
      zh: 驱动使用的角色
  samples:
    - 'MountVolume.SetUp failed for volume "photos" : rpc error: code = Internal desc = Could not mount "shop-photos": Mount failed: Error: Failed to create S3 client Caused by: 0: initial ListObjectsV2 failed for bucket shop-photos in region eu-west-1 1: Client error 2: Forbidden: Access Denied'

- id: efs-access-denied
  severity: critical
  role: cause
  speakers: any
  patterns: 'access denied by server while mounting 127.0.0.1:'
  en:
    title: Amazon EFS refuses the mount
    why: The file system has a policy that asks for IAM, or the access point does not exist.
    fix: Add `iam` to the mountOptions of the PersistentVolume or StorageClass, next to `tls`, and allow the role of the EFS driver elasticfilesystem:ClientMount and ClientWrite.
  zh:
    title: Amazon EFS 拒绝挂载
    why: 文件系统的策略要求 IAM 授权，或接入点不存在。
    fix: 在 PersistentVolume 或 StorageClass 的 mountOptions 中，除 `tls` 外再加上 `iam`，并允许 EFS 驱动的角色执行 elasticfilesystem:ClientMount 和 ClientWrite。
  next:
    - kubectl get pv -o yaml
  samples:
    - 'MountVolume.SetUp failed for volume "efs-pv" : rpc error: code = Internal desc = Could not mount "fs-0a1b2c3d:/" at "/var/lib/kubelet/pods/0f7a/volumes/efs-pv/mount": mount failed: exit status 32 Output: mount.nfs4: access denied by server while mounting 127.0.0.1:/'

- id: efs-no-port
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to locate an available port in the range'
  en:
    title: EFS finds no free port on the node for its encrypted connection
    why: Mostly, old connections that were never closed hold them.
    fix: Update the driver. A restart of efs-csi-node frees them, but pods on the node may lose their volumes.
  zh:
    title: EFS 在节点上找不到用于加密连接的空闲端口
    why: 多半是端口被未关闭的旧连接占满。
    fix: 升级驱动。重启 efs-csi-node 可释放端口，但该节点上的 Pod 可能失去卷。
  next:
    - kubectl get pods -n kube-system -l app=efs-csi-node -o wide
  samples:
    - 'Failed to locate an available port in the range [20049, 20449], try specifying a different port range in /etc/amazon/efs/efs-utils.conf'

- id: efs-no-right
  severity: critical
  role: cause
  speakers: any
  patterns: 'Access Denied. Please ensure you have the right AWS permissions'
  en:
    title: the EFS driver lacks the IAM permission to manage access points
    why: The role of its controller is missing or does not allow these calls.
    fix: Give the service account efs-csi-controller-sa a role with the policy AmazonEFSCSIDriverPolicy.
  zh:
    title: EFS 驱动缺少管理接入点的 IAM 权限
    why: 其控制器的角色不存在，或不允许这些调用。
    fix: 为服务账号 efs-csi-controller-sa 绑定带有 AmazonEFSCSIDriverPolicy 策略的角色。
  samples:
    - 'rpc error: code = Unauthenticated desc = Access Denied. Please ensure you have the right AWS permissions: AccessDenied'

- id: azure-resource-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'The Resource ''{resource}'' under resource group ''{group}'' was not found'
  en:
    title: 'the Azure resource {resource} does not exist in the resource group {group}'
    why: It was deleted, or is in another resource group. For volumes the driver looks in the group of the nodes unless told otherwise.
    fix: Correct the name or the resource group, for a volume in the parameters of the StorageClass.
  zh:
    title: 资源组 {group} 中没有 Azure 资源 {resource}
    why: 该资源已被删除，或位于其他资源组。对于卷，驱动默认在节点所在的资源组中查找。
    fix: 修正名称或资源组；对于卷，请修改 StorageClass 的参数。
  samples:
    - 'Status=404 Code="ResourceNotFound" Message="The Resource ''Microsoft.Storage/storageAccounts/shopfiles'' under resource group ''MC_shop'' was not found."'

- id: cinder-zone-unknown
  severity: critical
  role: cause
  speakers: any
  patterns: 'provision volume … Availability zone ''{zone}'' is invalid'
  en:
    title: 'the disk service of OpenStack has no availability zone {zone}'
    why: The zones of the machines and those of the disks are separate lists. The driver takes over the zone of the node.
    fix: Set `availability` in the parameters of the StorageClass to a zone of the disk service (Cinder).
  zh:
    title: OpenStack 的磁盘服务没有可用区 {zone}
    why: 虚拟机与磁盘的可用区是两份独立的列表，而驱动沿用了节点的可用区。
    fix: 在 StorageClass 的参数中，将 `availability` 设为磁盘服务（Cinder）的可用区。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "cinder": rpc error: code = Internal desc = error message: {"badRequest": {"message": "Availability zone ''hall-1'' is invalid."}}'

- id: cloud-disk-quota
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'VolumeSizeExceedsAvailableQuota'
    - "Quota 'SSD_TOTAL_GB' exceeded"
    - "Quota 'DISKS_TOTAL_GB' exceeded"
    - 'could not create volume in EC2: … VolumeLimitExceeded'
    - 'VolumeLimitExceeded'
  en:
    title: the cloud's quota for disks is used up, so no volume can be created
    why: Disks of deleted claims with the reclaim policy Retain count as well.
    fix: Delete disks that nobody needs, or have the quota raised.
  zh:
    title: 云平台的磁盘配额已用尽，无法创建卷
    why: 回收策略为 Retain 的已删除 PVC 所留下的磁盘也会计入。
    fix: 删除不再需要的磁盘，或申请提高配额。
  next:
    - kubectl get pv
  samples:
    - 'failed to provision volume with StorageClass "cinder": rpc error: code = Internal desc = CreateVolume failed with error VolumeSizeExceedsAvailableQuota: Requested volume or snapshot exceeds allowed gigabytes quota.'

- id: cloud-disk-type-absent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'InvalidDataDiskCategory.NotSupported'
    - 'InvalidDataDiskCatagory.NotSupported'
    - 'The specified AZone inventory is insufficient'
  en:
    title: the cloud has no disk of this type left in the zone
    why: The zone does not offer the type that the StorageClass names, or it is sold out.
    fix: Name another type in a StorageClass, or let the pod run in another zone.
  zh:
    title: 该可用区没有这种类型的云盘
    why: 该可用区不提供 StorageClass 指定的类型，或库存不足。
    fix: 在 StorageClass 中改用其他类型，或让 Pod 运行在其他可用区。
  next:
    - kubectl get storageclass -o yaml
  samples:
    - 'ErrorCode: InvalidDataDiskCategory.NotSupported Message: The specified AZone inventory is insufficient.'

- id: azure-pod-identity-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no azure identity found for request clientID'
    - 'BackupStorageLocation … is unavailable: … no azure identity found for request clientID'
    - 'getting assigned identities for pod {pod} in CREATED state failed'
  en:
    title: no Azure identity is bound to this pod, so it gets no token
    why: Azure AD Pod Identity hands out only identities that are bound to the pod.
    fix: Label the pod with `aadpodidbinding` and the selector of an AzureIdentityBinding. A pod that uses the identity of its node needs an AzurePodIdentityException.
  zh:
    title: 没有为该 Pod 绑定 Azure 标识，因此无法获取令牌
    why: Azure AD Pod Identity 只提供已绑定到该 Pod 的标识。
    fix: 为 Pod 添加标签 `aadpodidbinding`，值为 AzureIdentityBinding 的选择算符。使用节点标识的 Pod 需要 AzurePodIdentityException。
  next:
    - kubectl get azureidentity,azureidentitybinding,azurepodidentityexception -A
  samples:
    - 'adal: Refresh request failed. Status Code = ''404''. Response body: no azure identity found for request clientID 4e95##### REDACTED #####0777'

- id: azure-action-denied
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'does not have authorization to perform action ''{action}'''
    - 'AuthorizationFailed'
    - 'rpc error: code = … AuthorizationFailed'
    - 'does not have permission to perform action ''{action}'''
  en:
    title: the Azure identity may not do {action|what the message names}
    why: The identity of the cluster or of the program has no role that allows it on this resource.
    fix: Give it such a role on the resource or its resource group. It may take minutes to take effect.
  zh:
    title: 该 Azure 身份无权执行 {action|消息中的操作}
    why: 集群或程序的身份在该资源上没有相应的角色。
    fix: 在该资源或其资源组上为它分配相应角色，几分钟后才会生效。
  samples:
    - 'RawError: {"error":{"code":"AuthorizationFailed","message":"The client ''x'' with object id ''x'' does not have authorization to perform action ''Microsoft.Compute/disks/write'' over scope ''/subscriptions/0''"}}'

- id: azure-policy-refuses
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Resource ''{resource}'' was disallowed by policy'
    - 'RequestDisallowedByPolicy'
  en:
    title: 'an Azure policy forbids creating {resource|what the cluster needs}'
    why: The policy is assigned to the subscription or resource group, outside Kubernetes. Its name is in the message.
    fix: Have its owner exempt the resource group of the nodes, or change the setting that the policy objects to.
  zh:
    title: 'Azure Policy 禁止创建 {resource|集群所需的资源}'
    why: 该策略在 Kubernetes 之外分配给订阅或资源组，其名称在消息中。
    fix: 请策略负责人豁免节点所在的资源组，或修改不符合策略的设置。
  samples:
    - '"code":"RequestDisallowedByPolicy","message":"Resource ''aks-nic-0'' was disallowed by policy.'
    - 'RESPONSE 403: 403 Forbidden ERROR CODE: RequestDisallowedByPolicy'

- id: azure-login-refused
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
    title: 'Azure refuses the login of the program: {reason}'
    why: Most often the client secret of the service principal has expired. With workload identity, the federated credential does not fit the service account.
    fix: 'Renew the secret (on AKS: `az aks update-credentials`), or correct the federated credential.'
  zh:
    title: Azure 拒绝该程序登录：{reason}
    why: 最常见的是服务主体的客户端密码已过期。使用工作负载身份时，则是联合凭据与服务账号不符。
    fix: 更新该密码（AKS：`az aks update-credentials`），或修正联合凭据。
  samples:
    - 'adal: Refresh request failed. Status Code = ''401''. Response body: {"error":"invalid_client","error_description":"AADSTS7000222: The provided client secret keys are expired."}'
    - 'azure.BearerAuthorizer#WithAuthorization: Failed to refresh the Token for request to https://management.azure.com/subscriptions/0: StatusCode=0 -- Original Error: adal: Refresh request failed. Status Code = ''401'''

- id: azure-disk-resize-attached
  severity: warning
  role: cause
  speakers: any
  patterns: 'disk resize is only supported on Unattached disk'
  en:
    title: the Azure disk can be enlarged only while no pod uses it
    why: This driver does not allow it while the disk is attached. The disk keeps working with its present size.
    fix: Scale the workload to 0 until the disk has the new size, then scale it up again. Newer releases of the driver can enlarge most disks while they are in use.
  zh:
    title: 该 Azure 磁盘只能在没有 Pod 使用时扩容
    why: 该驱动不支持在挂接状态下扩容。磁盘仍以当前大小正常工作。
    fix: 将工作负载缩容到 0，待磁盘达到新的大小后再恢复。较新版本的驱动可以对大多数使用中的磁盘扩容。
  next:
    - kubectl get pvc{in}
  samples:
    - 'resize volume "pvc-2" by resizer "disk.csi.azure.com" failed: rpc error: code = Internal desc = azureDisk - disk resize is only supported on Unattached disk, current disk state: Attached'

- id: azure-busy
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'failed due to conflict with a concurrent request'
    - 'AnotherOperationInProgress'
    - 'OperationPreempted'
    - 'rpc error: code = … OperationPreempted'
  en:
    title: Azure is still busy with another change of the same resource
    why: The request is sent again by itself.
    fix: Wait some minutes. If it goes on, look at its activity log in Azure.
  zh:
    title: Azure 仍在处理同一资源的另一项更改
    why: 请求会自动重发。
    fix: 等待几分钟。如果仍然如此，在 Azure 中查看其活动日志。
  samples:
    - 'Status=409 Code="Conflict" Message="The request failed due to conflict with a concurrent request. "'

- id: google-action-denied
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Required ''{action}'' permission for'
    - 'Request had insufficient authentication scopes'
  en:
    title: the Google service account may not do {action|this}
    why: Its roles do not allow it, or the nodes were created with too narrow access scopes.
    fix: Give the service account a role with this right. Access scopes need new nodes.
  zh:
    title: 该 Google 服务账号无权执行 {action|此操作}
    why: 其角色不允许，或创建节点时的访问范围太窄。
    fix: 为该服务账号授予包含此权限的角色。更改访问范围需要新建节点。
  samples:
    - 'googleapi: Error 403: Required ''compute.disks.create'' permission for ''projects/shop/zones/europe-west1-b/disks/pvc-1'', forbidden'

- id: google-api-off
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'API has not been used in project {project} before or it is disabled'
    - 'API has not been used in project {project} before or it is disabled. Enable it by visiting {link} then retry'
  en:
    title: an API of Google Cloud that is needed here is switched off in the project {project}
    why: Each project must enable the APIs that it uses, such as that of Filestore for shared volumes.
    fix: Open the link in the message and enable the API. It takes some minutes to take effect.
  zh:
    title: 项目 {project} 未启用此处所需的 Google Cloud API
    why: 每个项目都必须启用其使用的 API，例如共享卷需要 Filestore 的 API。
    fix: 打开消息中的链接并启用该 API，几分钟后生效。
  samples:
    - 'googleapi: Error 403: Cloud Filestore API has not been used in project 424242 before or it is disabled. Enable it by visiting https://console.example/enable then retry.'

- id: gcsfuse-no-sidecar
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to find the sidecar container in Pod spec'
    - 'the webhook failed to inject the sidecar container into the Pod spec'
  en:
    title: the pod lacks the sidecar that mounts its Google Cloud Storage bucket
    why: The annotation `gke-gcsfuse/volumes` is missing, or the webhook did not answer when the pod was created.
    fix: 'Set `gke-gcsfuse/volumes: "true"` on the pod template, or delete the pod if it is set.'
  zh:
    title: Pod 缺少挂载 Google Cloud Storage 存储桶的边车容器
    why: 缺少注解 `gke-gcsfuse/volumes`，或创建 Pod 时 Webhook 没有响应。
    fix: '在 Pod 模板上设置 `gke-gcsfuse/volumes: "true"`；如果已经设置，请删除该 Pod。'
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "bucket" : rpc error: code = FailedPrecondition desc = failed to find the sidecar container in Pod spec'

- id: vsphere-disk-not-seen
  severity: critical
  role: cause
  speakers: any
  patterns: 'disk: {disk} not attached to node'
  en:
    title: the node does not find the vSphere disk that was attached to it
    why: Most often its virtual machine lacks the setting disk.EnableUUID, so that disks have no ID there.
    fix: Shut the machine down, set disk.EnableUUID to TRUE in its advanced settings, and start it again. Do this for every node.
  zh:
    title: 节点找不到已挂接给它的 vSphere 磁盘
    why: 多半是虚拟机没有设置 disk.EnableUUID，磁盘在系统中因此没有 ID。
    fix: 关闭虚拟机，在高级设置中将 disk.EnableUUID 设为 TRUE，再重新开机。每个节点都需要设置。
  next:
    - node: ls -l /dev/disk/by-id
      en: which disks have an ID; those of vSphere begin with wwn-0x
      zh: 哪些磁盘有 ID；vSphere 磁盘以 wwn-0x 开头
    - kubectl get volumeattachments
  samples:
    - 'MountVolume.MountDevice failed for volume "tea" : rpc error: code = NotFound desc = disk: 6000c291aa58 not attached to node'

- id: vsphere-no-datastore
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to get shared datastores {reason...}'
    - 'Empty List of Node VMs returned from nodeManager'
    - 'Datastore: {datastore} specified in the storage class is not accessible to all nodes'
  en:
    title: the vSphere driver cannot determine the shared datastores
    why: Either no datastore is accessible to all nodes, or the driver cannot find the VMs, for instance one that was deleted or a node without ProviderID.
    fix: Connect a datastore to all hosts, and remove Node objects whose VM is gone.
  zh:
    title: vSphere 驱动无法确定共享的数据存储
    why: 可能是没有所有节点都能访问的数据存储，也可能是驱动找不到虚拟机（例如已被删除，或节点没有 ProviderID）。
    fix: 把数据存储连接到所有主机，并删除虚拟机已不存在的 Node 对象。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
      en: which nodes the driver can find
      zh: 驱动能找到的节点
  samples:
    - 'failed to provision volume with StorageClass "vsphere": rpc error: code = Internal desc = failed to get shared datastores in kubernetes cluster. Error: Empty List of Node VMs returned from nodeManager'

- id: vsphere-policy-unmet
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No compatible datastores found for storage policy'
    - 'No compatible datastores found for accessibility requirements'
    - 'No compatible datastores found that satisfy the storage policy requirements'
  en:
    title: vSphere has no datastore that fits the storage policy and the zone of the claim
    why: The policy matches no datastore, or only some that the hosts of these nodes do not reach.
    fix: Look in vCenter which datastores the policy matches, and connect one to all hosts of the zone.
  zh:
    title: vSphere 中没有符合存储策略和 PVC 所在区域的数据存储
    why: 没有数据存储匹配该策略，或匹配的数据存储无法从这些节点的主机访问。
    fix: 在 vCenter 中查看该策略匹配哪些数据存储，并将其中之一连接到该区域的所有主机。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "gold": rpc error: code = Internal desc = failed to create volume. Error: No compatible datastores found for storage policy "gold"'

- id: vsphere-no-provider-id
  severity: critical
  role: cause
  speakers: any
  patterns: 'Node: "{machine}" with empty providerId found in the cluster'
  en:
    title: the node {machine} has no provider ID, so the vSphere driver creates no volumes
    why: The cloud provider for vSphere does not run, or the kubelet started without `--cloud-provider=external`.
    fix: Install the cloud provider for vSphere, or look at its log.
  zh:
    title: 节点 {machine} 没有 provider ID，vSphere 驱动因此不创建卷
    why: vSphere 的 cloud provider 没有运行，或 kubelet 启动时未带 `--cloud-provider=external`。
    fix: 安装 vSphere 的 cloud provider，或查看其日志。
  next:
    - kubectl get pods -n kube-system
  samples:
    - 'Node: "k8s-worker-2" with empty providerId found in the cluster. aborting get all nodes'

- id: vsphere-login-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'ServerFaultCode: NotAuthenticated'
    - 'ServerFaultCode: Cannot complete login due to an incorrect user name or password'
  en:
    title: vCenter refuses the login of the storage driver
    why: The password was changed, or the driver's session has ended and was not renewed.
    fix: Compare user and password in the Secret of the driver (vsphere-config-secret) with vCenter, then restart the pods of vsphere-csi-controller.
  zh:
    title: vCenter 拒绝存储驱动的登录
    why: 密码已更改，或者驱动的会话已失效且没有续期。
    fix: 将驱动的 Secret（vsphere-config-secret）中的用户和密码与 vCenter 核对，然后重启 vsphere-csi-controller 的 Pod。
  next:
    - kubectl get secrets,pods -n vmware-system-csi
  samples:
    - 'failed to provision volume with StorageClass "default": rpc error: code = Internal desc = failed to create volume. Error: ServerFaultCode: NotAuthenticated'

- id: vsphere-no-right
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'ServerFaultCode: Permission to perform this operation was denied'
    - 'ServerFaultCode: NoPermission'
  en:
    title: the vCenter user of the driver lacks a right
    why: It can log in, but may not do what the volume needs.
    fix: Give its role the privileges that the documentation of the vSphere CSI driver lists, on every level that it names.
  zh:
    title: 驱动使用的 vCenter 用户缺少权限
    why: 该用户可以登录，但无权执行卷所需的操作。
    fix: 按 vSphere CSI 驱动文档的说明，在其列出的各层级为该用户的角色授予权限。
  samples:
    - 'ServerFaultCode: Permission to perform this operation was denied.'

- id: vsphere-failed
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
    title: 'vCenter refuses or fails what the storage driver asks for: {reason}'
    why: The task of the same time in vCenter names the details.
    fix: Look at that task and fix its cause in vSphere.
  zh:
    title: vCenter 拒绝或未能完成存储驱动的请求：{reason}
    why: vCenter 中同一时间的任务有详细信息。
    fix: 查看该任务，并在 vSphere 中排除原因。
  samples:
    - 'failed to provision volume with StorageClass "gold": rpc error: code = Internal desc = Failed to create volume. Error: ServerFaultCode: ManagedObjectNotFound'
    - 'failed to create volume. Error: POST "/vsanHealth": 503 Service Unavailable'

- id: vsphere-no-vm
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to discover with err: virtual machine wasn''t found'
    - 'failed to get VirtualMachine for node'
    - 'Error: node wasn''t found'
    - 'Couldnt find VM instance with nodeUUID'
  en:
    title: the storage driver finds no virtual machine in vCenter for the node
    why: The VM was cloned, moved to another vCenter or datacenter, or the user may not see it.
    fix: Check vCenter, datacenter and user in the configuration of the driver, then restart its controller.
  zh:
    title: 存储驱动在 vCenter 中找不到该节点的虚拟机
    why: 虚拟机被克隆、移到其他 vCenter 或数据中心，或该用户无权查看。
    fix: 检查驱动配置中的 vCenter、数据中心和用户，然后重启其控制器。
  next:
    - kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
  samples:
    - 'Couldn''t find VM instance with nodeUUID 4203c4a5, failed to discover with err: virtual machine wasn''t found'

- id: trident-backend-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Could not initialize storage driver. error="{reason...}"'
    - 'problem initializing storage driver … : {reason...}'
    - 'no available backends for storage class'
  en:
    title: 'Trident cannot use its storage system: {reason|no backend fits the storage class}'
    why: Without a working backend it creates no volumes.
    fix: Correct address, user or SVM in the TridentBackendConfig, or the StorageClass.
  zh:
    title: Trident 无法使用其存储系统：{reason|没有符合该存储类的后端}
    why: 没有可用的后端，就不会创建卷。
    fix: 修正 TridentBackendConfig 中的地址、用户或 SVM，或修正 StorageClass。
  next:
    - kubectl get tridentbackendconfigs,tridentbackends -A
  samples:
    - 'problem initializing storage driver ''ontap-nas'': error initializing ontap-nas driver: could not create Data ONTAP API client'

- id: vsphere-datastore-denied
  severity: critical
  role: cause
  speakers: any
  patterns: 'ServerFaultCode: createSpecs.datastores is empty'
  en:
    title: the vSphere driver finds no datastore that it may use
    why: Most often its user lacks the right to work with files on them.
    fix: Give the user in vCenter the privilege "Low level file operations" on every datastore for volumes.
  zh:
    title: vSphere 驱动找不到有权使用的数据存储
    why: 通常是其用户没有在数据存储上操作文件的权限。
    fix: 在 vCenter 中为该用户授予每个用于卷的数据存储的“低级别文件操作”（Low level file operations）权限。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "vsphere": rpc error: code = Internal desc = failed to create volume. Error: ServerFaultCode: createSpecs.datastores is empty'

- id: vsphere-no-file-service
  severity: critical
  role: cause
  speakers: any
  patterns: 'no file service enabled vsan datastore'
  en:
    title: vSphere offers no storage for ReadWriteMany volumes
    why: A volume that several nodes write to is a file share, and only vSAN with its File Service provides those.
    fix: Turn on vSAN File Service, or ask for ReadWriteOnce.
  zh:
    title: vSphere 没有可用于 ReadWriteMany 卷的存储
    why: 多个节点同时写入的卷是文件共享，只有启用了 File Service 的 vSAN 才能提供。
    fix: 启用 vSAN File Service，或改用 ReadWriteOnce。
  next:
    - kubectl get pvc -A
  samples:
    - 'failed to provision volume with StorageClass "vsan": rpc error: code = Internal desc = failed to create volume. Error: No file service enabled vsan datastore is present in the environment.'

- id: local-path-helper-stuck
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'create process timeout after {seconds} seconds'
  en:
    title: the helper pod that prepares the volume's directory does not finish
    why: Its image cannot be pulled, the path is not writable, or a policy forbids the pod.
    fix: Look at the events of the helper pods in the provisioner's namespace.
  zh:
    title: 为卷准备目录的辅助 Pod 没有完成
    why: 它的镜像无法拉取、路径不可写，或被策略禁止。
    fix: 在制备器所在的命名空间中查看辅助 Pod 的事件。
  next:
    - kubectl get events -A
  samples:
    - 'failed to provision volume with StorageClass "local-path": failed to create volume pvc-3f6b1c9e: create process timeout after 120 seconds'

- id: local-path-no-directory
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'config doesn''t contain node {machine}, and no DEFAULT_PATH_FOR_NON_LISTED_NODES available'
    - 'provision volume … no local path available on node {machine}'
    - 'no local path available on node {machine}'
  en:
    title: local-path-provisioner has no directory for volumes on the node {machine}
    why: In its configuration, `nodePathMap` does not list the node, or lists it without a path.
    fix: Add a path for this node or for DEFAULT_PATH_FOR_NON_LISTED_NODES in the ConfigMap of the provisioner, usually local-path-config.
  zh:
    title: local-path-provisioner 没有为节点 {machine} 配置存放卷的目录
    why: 其配置的 `nodePathMap` 没有列出该节点，或列出时没有路径。
    fix: 在制备器的 ConfigMap（通常为 local-path-config）中，为该节点或 DEFAULT_PATH_FOR_NON_LISTED_NODES 添加路径。
  next:
    - run: kubectl get configmaps -A --field-selector metadata.name=local-path-config -o yaml
      en: the present setting
      zh: 当前设置
  samples:
    - 'failed to provision volume with StorageClass "local-path": config doesn''t contain node box-3, and no DEFAULT_PATH_FOR_NON_LISTED_NODES available'
    - 'failed to provision volume with StorageClass "local-path": no local path available on node box-3'

- id: openebs-no-pool
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … Not enough suitable pools available'
    - 'Not enough suitable pools available'
  en:
    title: OpenEBS Mayastor has too few disk pools for the volume
    why: Each copy needs a pool of its own that is online and has enough free space.
    fix: Check that the pools are online, then add one, free space, or ask for fewer copies in the StorageClass.
  zh:
    title: OpenEBS Mayastor 没有足够的磁盘池来创建卷
    why: 每个副本都需要一个在线且空间充足的磁盘池。
    fix: 确认各磁盘池在线，然后增加磁盘池、释放空间，或在 StorageClass 中减少副本数。
  next:
    - run: kubectl get diskpools -A
      en: state and free space of the pools
      zh: 各磁盘池的状态和剩余空间
  samples:
    - 'failed to provision volume with StorageClass "triple": rpc error: code = Internal desc = Operation failed: Not enough suitable pools available, 2/3'

- id: openebs-no-volume-group
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no vg available to serve volume request having regex="{group}"'
  en:
    title: 'OpenEBS finds no LVM volume group {group} with enough space'
    why: No node has a volume group of the name in the StorageClass, or none has room for the volume.
    fix: Create the volume group on the nodes, enlarge it, or correct volgroup in a new StorageClass.
  zh:
    title: OpenEBS 找不到空间足够的 LVM 卷组 {group}
    why: 没有节点具有 StorageClass 中指定名称的卷组，或卷组空间不足。
    fix: 在节点上创建或扩大卷组，或用正确的 volgroup 新建 StorageClass。
  next:
    - kubectl get lvmnodes -A
  samples:
    - 'failed to provision volume with StorageClass "openebs-lvmpv": rpc error: code = ResourceExhausted desc = no vg available to serve volume request having regex="^lvmvg$" & capacity="4294967296"'

- id: zfs-create-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns: 'zfs: could not create volume … error: cannot create ''{path}'': {reason...}'
  en:
    title: 'ZFS on the node cannot create the volume: {reason}'
    why: The pool is full, does not exist on this node, or the parameters of the StorageClass do not fit.
    fix: Free space in the pool or enlarge it, or correct poolname in a new StorageClass.
  zh:
    title: 节点上的 ZFS 无法创建卷：{reason}
    why: 存储池已满、在该节点上不存在，或 StorageClass 的参数不合适。
    fix: 释放或扩大存储池的空间，或用正确的 poolname 新建 StorageClass。
  next:
    - node: zpool list
      en: pools and their free space
      zh: 存储池及其剩余空间
  samples:
    - 'zfs: could not create volume tank/pvc-3f6b1c9e cmd [create -o quota=4294967296 tank/pvc-3f6b1c9e] error: cannot create ''tank/pvc-3f6b1c9e'': out of space'

- id: linstor-drbd-failed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'failed to provision volume with StorageClass … (Node: ''{machine}'') Failed to adjust DRBD resource'
    - '(Node: ''{machine}'') Failed to adjust DRBD resource'
  en:
    title: LINSTOR created the volume, but cannot start its replication on {machine}
    why: Mostly the DRBD kernel module is missing or too old there, or the nodes do not reach each other.
    fix: Read the report that the message names with `linstor error-reports show`.
  zh:
    title: LINSTOR 已创建卷，但无法在 {machine} 上启动复制
    why: 多半是该节点缺少 DRBD 内核模块或版本过旧，或节点之间无法通信。
    fix: 用 `linstor error-reports show` 查看消息中提到的报告。
  next:
    - kubectl get nodes -o wide
  samples:
    - 'CreateVolume failed for pvc-3f6b1c9e: Message: ''(Node: ''node-3'') Failed to adjust DRBD resource pvc-3f6b1c9e'''

- id: linstor-no-node
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Message: ''Not enough available nodes'''
    - 'Not enough nodes fulfilling the following auto-place criteria'
  en:
    title: LINSTOR finds too few nodes with free space in the storage pool
    why: Each replica needs a node of its own.
    fix: Add space or a node to the pool, or ask for fewer replicas in the StorageClass.
  zh:
    title: LINSTOR 找不到足够的、存储池中有空闲空间的节点
    why: 每个副本需要一个单独的节点。
    fix: 为存储池增加空间或节点，或在 StorageClass 中减少副本数。
  next:
    - kubectl get pods -A -o wide -l app.kubernetes.io/component=linstor-satellite
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = Internal desc = CreateVolume failed for pvc-1: rpc error: code = ResourceExhausted desc = failed to enough replicas on requisite nodes: Message: ''Not enough available nodes''; Details: ''Not enough nodes fulfilling the following auto-place criteria:'''

- id: minio-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'XMinioStorageFull: Storage backend has reached its minimum free drive threshold'
    - 'Storage backend has reached its minimum free drive threshold. Please delete a few objects'
    - 'XMinioStorageFull'
  en:
    title: the disks of MinIO are full, so it refuses uploads
    why: Backups and logs that go there fail.
    fix: Enlarge the volumes of MinIO, or delete objects that nobody needs and set a lifecycle rule.
  zh:
    title: MinIO 的磁盘已满，拒绝上传
    why: 存放到此处的备份和日志会失败。
    fix: 扩容 MinIO 的卷，或删除不再需要的对象并设置生命周期规则。
  next:
    - kubectl get pvc -A
  samples:
    - 'XMinioStorageFull: Storage backend has reached its minimum free drive threshold. Please delete a few objects to proceed.'

- id: minio-drives-missing
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'Waiting for a minimum of {count} drives to come online (elapsed'
    - 'Waiting for a minimum of {count} disks to come online (elapsed'
    - 'Storage resources are insufficient for the read operation .minio.sys'
    - 'Storage resources are insufficient for the write operation'
    - 'Unable to use the drive {drive}: {reason...}'
    - 'InsufficientReadQuorum'
    - 'InsufficientWriteQuorum'
  unless: [backend type]
  en:
    title: MinIO cannot use some of its drives
    why: Servers of the pool are not running or not reachable, or volumes are missing or empty.
    fix: Bring all pods of the pool up, and check that each has its volumes.
  zh:
    title: MinIO 无法使用部分磁盘
    why: 池中的服务器未运行或无法访问，或卷缺失、为空。
    fix: 让该池的所有 Pod 正常运行，并检查每个 Pod 的卷。
  next:
    - kubectl get pods,pvc{all}
  samples:
    - 'Waiting for a minimum of 2 drives to come online (elapsed 3m7s)'
    - 'Storage resources are insufficient for the read operation .minio.sys/config'

# Backups.

- id: velero-location-unavailable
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
    title: Velero cannot use its backup storage {location|location}, so there are no backups
    why: 'The bucket, its address or the credentials are wrong, or the storage is down. The message of the location tells which: {reason|see its status}.'
    fix: Correct the location or its Secret. Velero checks it again within a minute.
  zh:
    title: Velero 无法使用备份存储{location|位置}，因此无法备份
    why: 存储桶、地址或凭据有误，或存储停止运行。具体原因：{reason|见该位置的状态}。
    fix: 修正备份位置或其 Secret。Velero 会在一分钟内重新检查。
  next:
    - kubectl describe backupstoragelocations -A
  samples:
    - 'BackupStorageLocation "default" is unavailable: rpc error: code = Unknown desc = NoSuchBucket: The specified bucket does not exist'
    - 'Error listing backups in backup store: rpc error: code = Unknown desc = RequestError: send request failed caused by: Get "http://minio.velero.svc:9000/velero?list-type=2": dial tcp 10.96.0.33:9000: i/o timeout'

- id: velero-location-read-only
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'backup storage location {location} is currently in read-only mode'
  en:
    title: Velero's storage {location} is set to read-only, so no backup can be made or deleted
    why: It protects the backups during a restore, and was not set back.
    fix: If no restore runs, set accessMode of the BackupStorageLocation to ReadWrite.
  zh:
    title: Velero 的备份存储 {location} 为只读，无法创建或删除备份
    why: 它用于在恢复期间保护备份，设置后没有改回。
    fix: 如果没有正在进行的恢复，请把 BackupStorageLocation 的 accessMode 设为 ReadWrite。
  next:
    - kubectl get backupstoragelocations -A
  samples:
    - "backup can't be created because backup storage location default is currently in read-only mode"

- id: velero-no-default-location
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'There is no existing BackupStorageLocation set as default'
    - 'an existing backup storage location was not specified at backup creation time and the'
  en:
    title: Velero has no default storage location for backups
    why: Backups that do not name a location fail.
    fix: Set `default` to true in the spec of one BackupStorageLocation, or name the location in every backup and schedule.
  zh:
    title: Velero 没有默认的备份存储位置
    why: 没有指定位置的备份会失败。
    fix: 在一个 BackupStorageLocation 的 spec 中把 `default` 设为 true，或在每个备份和计划中指定位置。
  next:
    - kubectl get backupstoragelocations -A
  samples:
    - 'There is no existing BackupStorageLocation set as default. Please see `velero backup-location -h` for options.'

- id: velero-plugin-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to locate {kind} plugin named {plugin}'
  en:
    title: Velero lacks the plugin {plugin}
    why: Its image is not among the init containers of the velero Deployment, or its provider name is misspelled.
    fix: Add the image of the plugin to the Deployment, or correct the provider in the location.
  zh:
    title: Velero 缺少插件 {plugin}
    why: velero Deployment 的 Init 容器中没有它的镜像，或 provider 名称写错了。
    fix: 在 Deployment 中添加该插件的镜像，或修正位置中的 provider。
  next:
    - run: kubectl get deployment -n velero velero -o jsonpath='{.spec.template.spec.initContainers[*].image}'
      en: which plugins are installed
      zh: 已安装的插件
  samples:
    - 'unable to locate ObjectStore plugin named velero.io/aws'

- id: velero-no-snapshots
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error getting volume snapshotter for volume snapshot location: … desc = {reason...}'
    - 'Error getting volume snapshotter for volume snapshot location: {reason...}'
    - 'CSI modules are not ready for restore. {reason...}'
  en:
    title: 'Velero does not use snapshots of volumes: {reason}'
    why: The rest of the backup is made, but it lacks the data of these volumes.
    fix: Correct spec.provider and spec.config of the VolumeSnapshotLocation (AWS needs `region`), then make a new backup.
  zh:
    title: Velero 没有使用卷快照：{reason}
    why: 备份的其余部分会完成，但缺少这些卷的数据。
    fix: 修正 VolumeSnapshotLocation 的 spec.provider 和 spec.config（AWS 需要 `region`），然后重新备份。
  next:
    - kubectl get volumesnapshotlocations -A -o yaml
  samples:
    - 'Error getting volume snapshotter for volume snapshot location: rpc error: code = Unknown desc = missing region in aws configuration'

- id: velero-ended-during-backup
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'found a backup with status "{phase}" during the server starting, mark it as'
    - 'found a restore with status "{phase}" during the server starting, mark it as'
    - 'found a podvolumebackup with status "{phase}" during the server starting, mark it as'
  en:
    title: Velero was restarted during a backup or restore, which has therefore failed
    why: Most often the velero pod ran out of memory, or its node was drained.
    fix: Start the backup again. If the last container state is OOMKilled, raise the memory limit of the velero Deployment.
  zh:
    title: Velero 在备份或恢复期间重启，该任务因此失败
    why: 多半是 velero Pod 内存不足，或所在节点被腾空。
    fix: 重新开始备份。如果容器上次的状态是 OOMKilled，请提高 velero Deployment 的内存限制。
  next:
    - kubectl describe pods -n velero
  samples:
    - 'found a backup with status "InProgress" during the server starting, mark it as "Failed"'

- id: velero-files-timeout
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'timed out waiting for all PodVolumeBackups to complete'
    - 'timed out waiting for all PodVolumeRestores to complete'
  en:
    title: Velero did not finish copying the files of the volumes in time
    why: The volumes are large, the storage is slow, or node-agent does not run there.
    fix: Check the node-agent pods. For large volumes raise `--fs-backup-timeout` of the velero server, or use snapshots.
  zh:
    title: Velero 未能在时限内完成卷文件的复制
    why: 卷很大、存储缓慢，或该节点上没有运行 node-agent。
    fix: 检查 node-agent Pod。对于大卷，请提高 velero 服务器的 `--fs-backup-timeout`，或改用快照。
  next:
    - kubectl get podvolumebackups -A
    - kubectl get pods -n velero -o wide
  samples:
    - 'timed out waiting for all PodVolumeBackups to complete'

- id: velero-restore-waits
  severity: info
  role: state
  speakers: any
  patterns:
    - 'Not found: /restores/{volume_name}/.velero/'
    - 'restore done file /restores/{volume_name}/.velero/'
  en:
    title: the pod waits until Velero has restored the files of its volume {volume_name}
    why: Large volumes take long. If it stays so, the node agent of Velero does not run on this node.
    fix: Look at the progress of the PodVolumeRestore.
  zh:
    title: Pod 正在等待 Velero 恢复卷 {volume_name} 中的文件
    why: 大的卷需要较长时间。如果一直如此，说明该节点上没有运行 Velero 的 node-agent。
    fix: 查看 PodVolumeRestore 的进度。
  next:
    - kubectl get podvolumerestores,pods -n velero
  samples:
    - 'Not found: /restores/www/.velero/0b8f1c52-7f0e-4d2a-b8b1-5d0d0a1f6b11'

- id: velero-copy-broke-off
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to find summary in restic backup command output'
    - 'running backup, … signal: killed'
    - 'error running restic backup … signal: killed'
  en:
    title: restic was interrupted while copying a volume, so the backup is incomplete
    why: '"signal: killed" means that the node-agent container reached its memory limit; volumes with many files need much.'
    fix: Raise the memory limit of the DaemonSet node-agent, then back up again.
  zh:
    title: restic 在复制卷时中断，备份不完整
    why: '“signal: killed”表示 node-agent 容器达到了内存上限；文件很多的卷需要大量内存。'
    fix: 提高 DaemonSet node-agent 的内存上限，然后重新备份。
  next:
    - kubectl get pods -n velero -o wide
  samples:
    - 'pod volume backup failed: running backup, stderr=error running restic backup command restic backup --repo=gs:shop --json with error: signal: killed stderr: '

- id: velero-volume-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'pod volume backup failed: {reason...}'
    - 'pod volume restore failed: {reason...}'
    - 'pod volume backup failed: error running restic backup … "Err":2'
    - 'data path backup failed: {reason...}'
    - 'data path restore failed: {reason...}'
  en:
    title: 'Velero did not copy a volume, so the backup or restore is incomplete: {reason|a file vanished while it was read}'
    why: In backups, often a file vanishes while it is read.
    fix: If the program writes all the time, let a hook stop it during the backup, or use snapshots.
  zh:
    title: Velero 未能复制某个卷，备份或恢复不完整：{reason|某个文件在读取时消失}
    why: 备份时，常有文件在读取过程中消失。
    fix: 如果程序持续写入，请用 hook 在备份期间暂停它，或改用快照。
  samples:
    - 'pod volume backup failed: error running restic backup, stderr={"message_type":"error","error":{"Op":"lstat"}}: exit status 3'

- id: velero-repository-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'repository not initialized in the provided storage'
  en:
    title: Velero does not find its repository for volumes in the storage, so it cannot copy them
    why: Its data was deleted from the bucket, or bucket or prefix changed.
    fix: Correct bucket and prefix. If the data is gone for good, delete the BackupRepository of this namespace; the next backup makes a new one.
  zh:
    title: Velero 在存储中找不到用于卷的仓库，因此无法复制卷
    why: 仓库数据已从存储桶中删除，或存储桶或前缀已更改。
    fix: 修正存储桶和前缀。如果数据已无法找回，删除该命名空间的 BackupRepository，下次备份会重新创建。
  next:
    - kubectl get backuprepositories,backupstoragelocations -A
  samples:
    - 'error to connect backup repo: error to connect repo with storage: error to connect to repository: repository not initialized in the provided storage'

- id: velero-host-path
  severity: critical
  role: cause
  speakers: any
  patterns: 'expected one matching path: {path}, got 0'
  en:
    title: Velero's node agent does not find the volume on the node
    why: This kubelet keeps its data elsewhere than /var/lib/kubelet (MicroK8s, k0s), or the volume is of a kind that cannot be copied as files, such as hostPath.
    fix: Set the host path of the node agent to the kubelet's own directory for pods, or exclude the volume.
  zh:
    title: Velero 的 node agent 在节点上找不到该卷
    why: 该 kubelet 的数据不在 /var/lib/kubelet（MicroK8s、k0s），或该卷的类型（如 hostPath）无法按文件复制。
    fix: 将 node agent 的主机路径设为 kubelet 实际的 Pod 目录，或排除该卷。
  next:
    - kubectl get daemonset -n velero -o yaml
  samples:
    - 'error identifying unique volume path on host: expected one matching path: /host_pods/0f7a/volumes/*/data, got 0'

- id: velero-snapshot-late
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Failed to wait for VolumeSnapshot {snapshot} to become ReadyToUse within timeout'
    - 'Timed out awaiting reconciliation of volumesnapshot'
    - 'Fail to wait VolumeSnapshot snapshot handle created'
  en:
    title: the storage did not finish a snapshot in time, so Velero's backup is incomplete
    why: The driver is slow, or its snapshots fail.
    fix: Look at the state of the VolumeSnapshots. If they only take long, raise csiSnapshotTimeout of the Backup or Schedule.
  zh:
    title: 存储未能及时完成快照，Velero 的备份不完整
    why: 驱动程序过慢，或其快照失败。
    fix: 查看 VolumeSnapshot 的状态。如果只是耗时较长，请调大 Backup 或 Schedule 的 csiSnapshotTimeout。
  next:
    - kubectl get volumesnapshots,volumesnapshotcontents -A
  samples:
    - 'Timed out awaiting reconciliation of volumesnapshot shop/velero-data-x7k2p'

- id: velero-no-node-agent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'daemonset pod not found in running state in node {machine}'
  en:
    title: 'Velero cannot copy the volume: its node agent does not run on {machine}'
    why: The node-agent pod of a node copies the volumes there.
    fix: Install Velero with `--use-node-agent`, and give the DaemonSet node-agent the tolerations of this node.
  zh:
    title: Velero 无法复制卷：{machine} 上没有运行 node-agent
    why: 各节点上的 node-agent Pod 负责复制该节点的卷。
    fix: 安装 Velero 时加上 `--use-node-agent`，并为 DaemonSet node-agent 添加该节点所需的容忍度。
  next:
    - kubectl get pods -n velero -o wide
  samples:
    - 'node-agent pod is not running in node node-3: daemonset pod not found in running state in node node-3'

- id: velero-helper-late
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'timeout on preparing {what...}'
  en:
    title: the pod that copies the volume did not start in time
    why: It got no node, no volume or no image within 30 minutes.
    fix: Start the backup again, and look at the events of that pod.
  zh:
    title: 复制卷的 Pod 未能及时启动
    why: 它在 30 分钟内没有得到节点、卷或镜像。
    fix: 重新开始备份，并查看该 Pod 的事件。
  next:
    - kubectl get events -n velero --sort-by=.metadata.creationTimestamp
  samples:
    - 'timeout on preparing data upload'

- id: velero-incomplete
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [velero-item-failed, velero-volume-failed, velero-snapshot-late, velero-files-timeout, velero-no-node-agent, velero-helper-late]
  patterns:
    - 'PartiallyFailed (run `velero {what} logs {backup}`'
  en:
    title: the {what} {backup} is incomplete
    why: Some objects or volumes failed, the rest was done.
    fix: Run `velero {what} logs {backup}` and look for level=error.
  zh:
    title: '{what} {backup} 不完整'
    why: 部分对象或卷失败，其余已完成。
    fix: 执行 `velero {what} logs {backup}`，查找 level=error。
  samples:
    - 'Phase:  PartiallyFailed (run `velero backup logs nightly` for more information)'

- id: velero-item-failed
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
    title: 'Velero left out an object or volume, so the backup or restore is incomplete: {reason}'
    why: The rest was done.
    fix: Fix what the message names, then run the backup or restore again.
  zh:
    title: Velero 跳过了某个对象或卷，备份或恢复不完整：{reason}
    why: 其余部分已完成。
    fix: 排除该原因，然后重新执行备份或恢复。
  samples:
    - 'error restoring services/shop/web: Service "web" is invalid: spec.ports[0].nodePort: provided port is already allocated'
    - 'error executing custom action (groupResource=persistentvolumeclaims, namespace=shop, name=data): rpc error: code = Unknown desc = failed to get volumesnapshot shop/velero-data-1'

- id: velero-no-snapshot-class
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to get VolumeSnapshotClass for provisioner {driver}: {reason...}'
    - 'failed to get VolumeSnapshotClass for StorageClass {class}'
  en:
    title: Velero finds no VolumeSnapshotClass for {driver|the driver of the volume}
    why: It takes only a class of the same driver that has the label `velero.io/csi-volumesnapshot-class`.
    fix: Set this label to "true" on the VolumeSnapshotClass of the driver.
  zh:
    title: Velero 找不到相应驱动的 VolumeSnapshotClass
    why: 它只使用同一驱动、且带有标签 `velero.io/csi-volumesnapshot-class` 的类。
    fix: 在该驱动的 VolumeSnapshotClass 上把此标签设为 "true"。
  next:
    - kubectl get volumesnapshotclass --show-labels
  samples:
    - 'failed to get VolumeSnapshotClass for provisioner ebs.csi.aws.com: ensure that the desired VolumeSnapshotClass has the velero.io/csi-volumesnapshot-class label'

- id: velero-object-kept
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'could not restore, {kind} "{kept}" already exists'
    - 'could not restore, {kind}:{kept} already exists'
  en:
    title: Velero left {kept} as it is, because it exists already
    why: For objects that Kubernetes makes itself, such as kube-root-ca.crt, this is normal.
    fix: Nothing to do for these. To get the state of the backup, restore into another namespace, or use `--existing-resource-policy=update`, which overwrites the present object.
  zh:
    title: Velero 保留了已存在的 {kept}
    why: 对于 kube-root-ca.crt 等由 Kubernetes 自动创建的对象，这属于正常。
    fix: 此类对象无需处理。如需备份中的状态，请恢复到其他命名空间，或使用 `--existing-resource-policy=update`，它会覆盖现有对象。
  next:
    - kubectl get restores -A
  samples:
    - 'could not restore, ConfigMap "kube-root-ca.crt" already exists. Warning: the in-cluster version is different than the backed-up version'

- id: backup-password-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'wrong password or no key found'
    - 'invalid repository password'
  en:
    title: the password does not open the backup repository
    why: The Secret with the password was changed or created anew after the first backup.
    fix: Bring back the old password into the Secret. Without it the old backups cannot be read; new ones need a new repository.
  zh:
    title: 密码无法打开备份仓库
    why: 保存密码的 Secret 在首次备份后被修改或重新创建。
    fix: 在 Secret 中恢复原来的密码。没有它就无法读取旧备份，新备份则需要新的仓库。
  next:
    - kubectl get secrets{in}
  samples:
    - 'Fatal: wrong password or no key found'

- id: restic-locked
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'repository is already locked by {holder...}'
    - 'repository is already locked exclusively by {holder...}'
  en:
    title: the backup repository is locked by another run, or by one that was interrupted
    why: A pod that ended in the middle leaves its lock behind.
    fix: Make sure that no other backup runs. Then remove the old lock with `restic unlock`, which touches no data.
  zh:
    title: 备份仓库被另一个任务锁定，或留有中断任务的锁
    why: 中途结束的 Pod 会留下锁。
    fix: 确认没有其他备份在运行，然后用 `restic unlock` 清除旧锁，不会影响数据。
  next:
    - kubectl get pods -A
  samples:
    - 'unable to create lock in backend: repository is already locked exclusively by PID 12 on backup-0 by root (UID 0, GID 0)'

- id: cnpg-archive-failing
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'unexpected failure invoking barman-cloud-wal-archive: {reason...}'
    - 'unexpected failure invoking barman-cloud-wal-archive'
    - 'Error invoking barman-cloud-wal-archive: {reason...}'
  en:
    title: PostgreSQL cannot archive its log (WAL) to the backup storage
    why: 'The usual cause is that the backup storage refuses the upload: the address or keys are wrong, or the path already holds the archive of another cluster. WAL that is not archived stays on the volume until it is full.'
    fix: 'Check the address and keys of the backup storage. A new cluster needs an empty path there: give it another name, do not delete the old backups.'
  zh:
    title: PostgreSQL 无法把 WAL 日志归档到备份存储
    why: 常见原因是备份存储拒绝写入：地址或密钥错误，或该路径中已有另一个集群的归档。未归档的日志会留在卷中，直到写满。
    fix: 检查备份存储的地址和密钥。新集群需要空的路径：请换用其他名称，不要删除旧备份。
  next:
    - kubectl get clusters.postgresql.cnpg.io -A
    - kubectl get pvc -A
  samples:
    - 'unexpected failure invoking barman-cloud-wal-archive: exit status 4'

- id: cnpg-no-backup-found
  severity: critical
  role: cause
  speakers: any
  patterns: 'no target backup found'
  en:
    title: CloudNativePG finds no backup to restore from
    why: 'It looks under the name of the entry in externalClusters, unless serverName is set there. Archived logs alone are not enough: a base backup is needed.'
    fix: Set serverName to the folder in the bucket that holds the backup, mostly the name of the old cluster.
  zh:
    title: CloudNativePG 找不到可用于恢复的备份
    why: 未设置 serverName 时，它按 externalClusters 中该条目的名称查找。仅有归档日志还不够，必须有基础备份。
    fix: 将 serverName 设为存储桶中存放备份的目录名，通常是旧集群的名称。
  next:
    - kubectl describe clusters.postgresql.cnpg.io{all}
  samples:
    - '{"level":"error","msg":"Error while restoring a backup","logging_pod":"db-1-full-recovery","error":"no target backup found"}'
