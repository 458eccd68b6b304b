# Longhorn and Rook Ceph.
- id: longhorn
  name: Longhorn
  role: Storage
  placement: replicas
  prefixes: [longhorn-manager, longhorn-driver-deployer, longhorn-ui, longhorn-csi-plugin, longhorn-admission-webhook, longhorn-conversion-webhook, longhorn-recovery-backend, engine-image-ei, share-manager-pvc, backing-image-manager]
  namespaces: [longhorn-system]
  images: [longhorn-manager, longhorn-ui, longhorn-engine, longhorn-instance-manager]
  source: longhorn/longhorn README.md
  check: kubectl get volumes.longhorn.io -A
  talks: [kube-apiserver]
  en: [replicated volumes, Provides block volumes that are replicated across the nodes' disks., 'Volumes cannot be created or attached, or become unavailable. That depends on the part that stops.']
  zh: [多副本存储卷, 提供在多个节点的磁盘间复制的块存储卷。, 视停止的组件而定，存储卷可能无法创建、无法挂接或变得不可用。]
  parts:
  - names: [longhorn-manager]
    name: Longhorn manager
    source: longhorn/longhorn README.md; longhorn/website content/docs/1.6.0/references/networking.md
    check: kubectl get volumes.longhorn.io -A
    talks: [kube-apiserver, longhorn/instance-manager, longhorn/backing-image-manager]
    en: [manages volumes, 'Places the replicas of volumes, and coordinates their creation and attachment.', 'Creating, attaching and repairing volumes can fail. Attached volumes usually keep working.']
    zh: [管理存储卷, 安排卷副本的位置，并协调卷的创建和挂接。, 卷的创建、挂接和修复可能失败。已挂接的卷通常不受影响。]
  - names: [instance-manager]
    name: Longhorn instance manager
    check: kubectl get volumes.longhorn.io -A
    en: [serves volume data, Runs the volume engines and replicas on its node., 'I/O is interrupted for volumes served from that node. Volumes with a replica there become degraded, or unavailable if it was their only one.']
    zh: [处理卷的读写, 运行本节点上的卷引擎和副本。, 由该节点提供的卷读写中断；在该节点上有副本的卷会降级，若是唯一副本则不可用。]
  - names: [engine-image]
    name: Longhorn engine image
    source: replicatedhq/sbctl tests/support-bundle/cluster-resources/pods/longhorn-system.json
    en: [installs the engine, Installs one version of the volume engine on its node., Volumes that use this version may fail to attach or rebuild on that node.]
    zh: [安装卷引擎, 在本节点上安装某个版本的卷引擎。, 使用该版本的卷可能无法在该节点上挂接或重建。]
  - names: [share-manager]
    name: Longhorn share manager
    source: longhorn/longhorn README.md; longhorn/longhorn enhancements/20220727-dedicated-recovery-backend-for-rwx-volume-nfs-server.md
    talks: [longhorn/recovery-backend]
    en: [shares a volume, Exports one ReadWriteMany volume over NFS., Reads and writes hang in all pods that use that volume.]
    zh: [共享存储卷, 通过 NFS 导出一个 ReadWriteMany 卷。, 所有使用该卷的 Pod 的读写都会卡住。]
  - names: [backing-image-manager]
    name: Longhorn backing image manager
    source: longhorn/longhorn README.md; longhorn/website content/docs/1.6.0/references/networking.md
    talks: [longhorn/instance-manager]
    en: [manages base images, Keeps the base images of volumes on one disk., New replicas that need these images cannot start on that disk.]
    zh: [管理基础镜像, 管理一块磁盘上的卷基础镜像。, 需要这些镜像的新副本无法在该磁盘上启动。]
  - names: [driver-deployer]
    name: Longhorn driver deployer
    source: longhorn/longhorn-manager app/driver.go; longhorn/website content/docs/1.6.0/references/networking.md
    talks: [kube-apiserver, longhorn/longhorn-manager]
    en: [installs Longhorn CSI, 'Installs, configures and upgrades Longhorn CSI.', Changes to the installation of Longhorn CSI are not applied. Longhorn CSI keeps running.]
    zh: [安装 Longhorn CSI, 安装、配置并升级 Longhorn CSI。, Longhorn CSI 安装配置的变更不会生效。Longhorn CSI 继续运行。]
  - names: [ui]
    name: Longhorn UI
    source: longhorn/longhorn README.md; longhorn/website content/docs/1.6.0/references/networking.md
    talks: [longhorn/longhorn-manager]
    en: [web interface, Serves the web interface of Longhorn., The web interface is unavailable. Applications are not affected.]
    zh: [网页界面, 提供 Longhorn 的网页界面。, 网页界面无法使用。应用不受影响。]
  - names: [csi-plugin]
    name: Longhorn CSI plugin
    source: kubernetes-csi/docs book/src/deploying.md; longhorn/website content/docs/1.6.0/references/networking.md
    talks: [longhorn/longhorn-manager]
    en: [mounts volumes, Mounts Longhorn volumes into the pods on its node., 'New pods on that node cannot mount these volumes, so they do not start.']
    zh: [挂载存储卷, 把 Longhorn 卷挂载到本节点的 Pod 中。, 该节点上的新 Pod 无法挂载这类卷，因而无法启动。]
  - names: [csi-provisioner]
    name: Longhorn CSI provisioner
    source: kubernetes-csi/docs book/src/deploying.md; longhorn/website content/docs/1.6.0/references/networking.md
    check: kubectl get pvc -A
    talks: [kube-apiserver, longhorn/csi-plugin]
    en: [creates volumes, Creates Longhorn volumes for claims., New claims stay Pending. Existing volumes keep working.]
    zh: [创建存储卷, 为 PVC 创建 Longhorn 卷。, 新的 PVC 会一直 Pending。已有的卷不受影响。]
  - names: [csi-attacher]
    name: Longhorn CSI attacher
    source: kubernetes-csi/docs book/src/deploying.md; longhorn/website content/docs/1.6.0/references/networking.md
    check: kubectl get volumeattachments
    talks: [kube-apiserver, longhorn/csi-plugin]
    en: [attaches volumes, Calls the storage driver to attach volumes to nodes and detach them., Pods whose volume is not yet attached cannot start.]
    zh: [挂接存储卷, 调用存储驱动，在节点上挂接和分离存储卷。, 存储卷尚未挂接的 Pod 无法启动。]
  - names: [csi-resizer]
    name: Longhorn CSI resizer
    source: kubernetes-csi/docs book/src/deploying.md; longhorn/website content/docs/1.6.0/references/networking.md
    check: kubectl get pvc -A
    talks: [kube-apiserver, longhorn/csi-plugin]
    en: [expands volumes, Expands a volume when its claim requests more space., Volumes cannot be resized.]
    zh: [扩容存储卷, 在 PVC 请求更多空间时扩容存储卷。, 存储卷无法扩容。]
  - names: [csi-snapshotter]
    name: Longhorn CSI snapshotter
    source: kubernetes-csi/docs book/src/deploying.md; longhorn/website content/docs/1.6.0/references/networking.md
    check: kubectl get volumesnapshots -A
    talks: [kube-apiserver, longhorn/csi-plugin]
    en: [takes snapshots, Calls the storage driver to create and delete volume snapshots., New VolumeSnapshots do not become ready.]
    zh: [创建快照, 调用存储驱动创建和删除卷快照。, 新的 VolumeSnapshot 无法就绪。]
  - names: [admission-webhook]
    name: Longhorn admission webhook
    source: longhorn/longhorn-manager webhook/server/server.go
    talks: [kube-apiserver]
    en: [validates objects, Checks Longhorn objects before the API server stores them., Creating or changing these objects can fail.]
    zh: [校验对象, 在 API Server 保存 Longhorn 对象之前进行校验。, 创建或修改这些对象可能失败。]
  - names: [conversion-webhook]
    name: Longhorn conversion webhook
    source: longhorn/longhorn-manager webhook/server/server.go
    talks: [kube-apiserver]
    en: [converts API versions, Converts Longhorn objects between API versions., Reading or changing these objects can fail.]
    zh: [转换 API 版本, 在不同 API 版本之间转换 Longhorn 对象。, 读取或修改这些对象可能失败。]
  - names: [recovery-backend]
    name: Longhorn recovery backend
    source: longhorn/longhorn enhancements/20220727-dedicated-recovery-backend-for-rwx-volume-nfs-server.md
    talks: [kube-apiserver]
    en: [stores NFS client state, Records the NFS clients of shared volumes for recovery after a failover., Clients may be unable to reclaim their locks after a failover.]
    zh: [保存 NFS 客户端状态, 记录共享卷的 NFS 客户端，供故障转移后恢复。, 故障转移后，客户端可能无法恢复文件锁。]
  kinds:
  - {kind: Volume, group: longhorn.io, en: 'Represents a Longhorn volume, with its state and health.', zh: 表示一个 Longhorn 卷及其状态和健康状况。}
  - {kind: Replica, group: longhorn.io, en: Represents one copy of a volume's data on one disk., zh: 表示卷数据在一块磁盘上的副本。}
  - {kind: RecurringJob, group: longhorn.io, en: Schedules snapshots or backups of volumes., zh: 定期为存储卷创建快照或备份。}
- id: rook-ceph
  name: Rook Ceph
  role: Storage
  placement: replicas
  prefixes: [rook-ceph, rook-ceph-operator, rook-ceph-mon, rook-ceph-mgr, rook-ceph-osd, rook-ceph-mds, rook-ceph-rgw, rook-ceph-tools, rook-discover]
  namespaces: [rook-ceph, rook-ceph-external]
  images: [ceph]
  source: rook/rook Documentation/Getting-Started/storage-architecture.md
  check: kubectl get cephclusters -A
  talks: [kube-apiserver]
  en: [Ceph storage cluster, 'Runs Ceph in the cluster to provide block, file and object storage.', 'If the monitors lose quorum or too many OSDs stop, reads and writes hang.']
  zh: [Ceph 存储集群, 在集群中运行 Ceph，提供块、文件和对象存储。, 如果监视器失去法定人数或过多 OSD 停止，读写会卡住。]
  parts:
  - names: [ceph-operator]
    name: Rook operator
    source: rook/rook Documentation/Getting-Started/storage-architecture.md; rook/rook Documentation/Troubleshooting/ceph-common-issues.md
    check: kubectl get cephclusters -A
    talks: [kube-apiserver, rook-ceph/ceph-mon]
    en: [installs Ceph, 'Installs, configures and upgrades Ceph.', 'Failed monitors are not replaced, and changes to Ceph are not applied. Ceph keeps running.']
    zh: [安装 Ceph, 安装、配置并升级 Ceph。, 故障的监视器不会被替换，Ceph 的配置变更也不会生效。Ceph 继续运行。]
  - names: [ceph-mon]
    name: Ceph monitor
    source: ceph/ceph doc/start/intro.rst; rook/rook deploy/examples/networkpolicy.yaml
    check: kubectl get cephclusters -A
    talks: [rook-ceph/ceph-mgr]
    en: [keeps the cluster map, Keeps the maps that Ceph clients and daemons use to find data and each other., 'Without a majority of monitors, storage becomes unavailable. With one, Ceph keeps working.']
    zh: [维护集群映射, 维护 Ceph 客户端和守护进程定位数据及彼此所需的映射。, 失去多数监视器后存储不可用。多数监视器在线时 Ceph 照常工作。]
  - names: [ceph-mgr]
    name: Ceph manager
    source: ceph/ceph doc/start/intro.rst; ceph/ceph doc/mgr/administrator.rst; rook/rook deploy/examples/networkpolicy.yaml
    talks: [kube-apiserver, rook-ceph/ceph-mon]
    en: [metrics and management, 'Collects Ceph''s metrics, and runs its dashboard and management modules.', 'Without a standby, metrics stop and creating CephFS volumes fails. Reads and writes continue.']
    zh: [指标与管理, 采集 Ceph 的指标，并运行仪表盘和管理模块。, 若没有备用实例，指标会中断，CephFS 卷也无法创建。读写不受影响。]
  - names: [ceph-osd]
    name: Ceph OSD
    source: ceph/ceph doc/start/intro.rst; ceph/ceph doc/architecture.rst
    check: kubectl get cephclusters -A
    talks: [rook-ceph/ceph-mon]
    en: [stores data, Stores data on one disk and replicates it to other OSDs., 'If too few copies remain, reads and writes hang. Otherwise, Ceph uses the remaining ones.']
    zh: [存储数据, 在一块磁盘上存储数据，并复制到其他 OSD。, 副本过少时读写会卡住。否则 Ceph 改用其余副本。]
  - names: [ceph-osd-prepare]
    name: Ceph OSD preparation
    source: rook/rook design/dedicated-osd-pod.md; rook/rook deploy/examples/networkpolicy.yaml
    talks: [kube-apiserver]
    en: [prepares disks, 'Prepares disks for use as OSDs, then exits. Completed is normal.', 'If it fails, these disks are not added to Ceph.']
    zh: [初始化磁盘, 把磁盘初始化为 OSD，然后退出。Completed 是正常状态。, 若失败，这些磁盘不会加入 Ceph。]
  - names: [ceph-mds]
    name: Ceph metadata server
    source: ceph/ceph doc/start/intro.rst; rook/rook deploy/examples/networkpolicy.yaml
    talks: [rook-ceph/ceph-mon, rook-ceph/ceph-mgr, rook-ceph/ceph-osd]
    en: [serves CephFS metadata, Manages the directories and file metadata of CephFS., CephFS hangs unless a standby takes over. Block and object storage are not affected.]
    zh: [管理文件元数据, 管理 CephFS 的目录和文件元数据。, 若没有备用实例接管，CephFS 会卡住。块存储和对象存储不受影响。]
  - names: [ceph-rgw]
    name: Ceph object gateway
    source: rook/rook Documentation/Getting-Started/glossary.md; ceph/ceph doc/radosgw/index.rst
    talks: [rook-ceph/ceph-mon, rook-ceph/ceph-osd]
    en: [S3 gateway, Serves stored objects through an S3-compatible API., 'S3 requests fail.']
    zh: [S3 网关, 通过兼容 S3 的 API 提供对象存储。, S3 请求会失败。]
  - names: [ceph-tools]
    name: Rook toolbox
    source: rook/rook Documentation/Getting-Started/glossary.md; rook/rook deploy/examples/toolbox.yaml
    talks: [rook-ceph/ceph-mon]
    en: [Ceph command line, Provides a shell with the Ceph commands for troubleshooting., The shell is unavailable. Storage is not affected.]
    zh: [Ceph 命令行, 提供带有 Ceph 命令的 Shell，用于排查问题。, 该 Shell 不可用。存储不受影响。]
  - names: [discover]
    name: Rook discovery
    source: rook/rook design/dedicated-osd-pod.md
    talks: [kube-apiserver]
    en: [finds disks, Reports the disks of its node to the Rook operator., New disks are not detected automatically.]
    zh: [发现磁盘, 向 Rook Operator 上报本节点的磁盘。, 新磁盘不会被自动发现。]
  kinds:
  - {kind: CephCluster, group: ceph.rook.io, en: Defines a Ceph cluster and reports its health., zh: 定义 Ceph 集群并报告其健康状况。}
  - {kind: CephBlockPool, group: ceph.rook.io, en: Defines a pool for block volumes and its replication., zh: 定义块存储池及其副本策略。}
  - {kind: CephFilesystem, group: ceph.rook.io, en: Defines a shared file system and its metadata servers., zh: 定义共享文件系统及其元数据服务器。}
  - {kind: CephObjectStore, group: ceph.rook.io, en: Defines an S3-compatible object store and its gateways., zh: 定义兼容 S3 的对象存储及其网关。}
  - {kind: ObjectBucketClaim, group: objectbucket.io, en: Requests a bucket and credentials for it., zh: 申请一个存储桶及其访问凭据。}
