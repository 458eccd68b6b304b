# Other storage systems that run in the cluster.
- id: mayastor
  name: OpenEBS Mayastor
  role: Storage
  placement: replicas
  prefixes: [openebs-io-engine, openebs-csi-node, openebs-agent-core, mayastor, mayastor-io-engine, mayastor-csi-node, mayastor-agent-core, openebs-agent-ha-node, openebs-api-rest, openebs-csi-controller, openebs-operator-diskpool, openebs-etcd]
  namespaces: [mayastor]
  images: [mayastor-io-engine]
  source: mayastor.gitbook.io/introduction/basic-architecture
  check: kubectl get diskpools -A
  talks: [kube-apiserver]
  en: [replicated volumes, Provides block volumes that are replicated across the nodes' disks., 'Volumes cannot be created or attached, or become unavailable. That depends on the part that stops.']
  zh: [多副本存储卷, 提供在多个节点的磁盘间复制的块存储卷。, 视停止的组件而定，存储卷可能无法创建、无法挂接或变得不可用。]
  parts:
  - names: [io-engine]
    name: Mayastor I/O engine
    en: [serves volume data, Runs the volume engines and replicas on its node., 'I/O is interrupted for volumes served from that node. Volumes with a replica there become degraded, or unavailable if it was their only one.']
    zh: [处理卷的读写, 运行本节点上的卷引擎和副本。, 由该节点提供的卷读写中断；在该节点上有副本的卷会降级，若是唯一副本则不可用。]
  - names: [agent-core]
    name: Mayastor core agent
    en: [manages volumes, 'Places the replicas of volumes, and coordinates their creation and attachment.', 'Creating, attaching and repairing volumes can fail. Attached volumes usually keep working.']
    zh: [管理存储卷, 安排卷副本的位置，并协调卷的创建和挂接。, 卷的创建、挂接和修复可能失败。已挂接的卷通常不受影响。]
  - names: [csi-controller]
    name: Mayastor CSI controller
    source: kubernetes-csi/docs book/src/deploying.md
    check: kubectl get pvc -A
    talks: [kube-apiserver]
    en: [creates volumes, 'Creates Mayastor volumes for claims, and attaches them to nodes.', 'New claims stay Pending, and volumes cannot be attached to another node. Mounted volumes keep working.']
    zh: [创建存储卷, 为 PVC 创建 Mayastor 卷，并将其挂接到节点。, 新的 PVC 会一直 Pending，卷也无法挂接到其他节点。已挂载的卷不受影响。]
  - names: [csi-node]
    name: Mayastor CSI node plugin
    source: kubernetes-csi/docs book/src/deploying.md
    en: [mounts volumes, Mounts Mayastor volumes into the pods on its node., 'New pods on that node cannot mount these volumes, so they do not start.']
    zh: [挂载存储卷, 把 Mayastor 卷挂载到本节点的 Pod 中。, 该节点上的新 Pod 无法挂载这类卷，因而无法启动。]
  - names: [api-rest]
    name: Mayastor REST API
    en: [storage management API, Serves the API through which the CSI driver manages volumes., 'New claims stay Pending, and volumes cannot be attached to another node. Mounted volumes keep working.']
    zh: [存储管理 API, 提供 CSI 驱动管理存储卷所用的 API。, 新的 PVC 会一直 Pending，卷也无法挂接到其他节点。已挂载的卷不受影响。]
  - names: [operator-diskpool]
    name: Mayastor DiskPool operator
    talks: [kube-apiserver]
    en: [creates disk pools, Creates storage pools from DiskPool objects., New pools are not created. Existing pools keep working.]
    zh: [创建磁盘池, 根据 DiskPool 对象创建存储池。, 无法创建新的存储池。已有的存储池不受影响。]
  - names: [agent-ha-node]
    name: Mayastor HA agent
    source: github.com/openebs/mayastor/releases/tag/v2.0.0
    en: [fails over volumes, Reconnects the volumes used on its node after a failover., Volumes used on that node do not fail over automatically.]
    zh: [卷故障转移, 在故障转移后重新连接本节点使用的存储卷。, 该节点使用的卷不会自动故障转移。]
  - names: [etcd]
    name: Mayastor etcd
    en: [stores volume state, 'Stores the configuration and state of Mayastor volumes, separately from the cluster''s etcd.', 'Without quorum, volumes cannot be created, attached or repaired.']
    zh: [保存卷状态, 保存 Mayastor 卷的配置和状态，独立于集群自身的 etcd。, 失去法定人数后，无法创建、挂接或修复存储卷。]
  kinds:
  - {kind: DiskPool, group: openebs.io, en: Assigns a disk of a node to Mayastor for storing replicas., zh: 把节点上的磁盘交给 Mayastor 存放副本。}
- id: portworx
  name: Portworx
  role: Storage
  placement: per-node
  prefixes: [portworx, portworx-api, portworx-operator, px-cluster, px-csi-ext, px-telemetry-phonehome]
  namespaces: [portworx]
  images: [px-enterprise, oci-monitor]
  source: 2.13.docs.portworx.com/reference/crd/storage-cluster/
  check: kubectl get storagenodes -A
  talks: [kube-apiserver]
  en: [replicated volumes, Provides block volumes that are replicated across the nodes' disks., 'Volumes cannot be created or attached, or become unavailable. That depends on the part that stops.']
  zh: [多副本存储卷, 提供在多个节点的磁盘间复制的块存储卷。, 视停止的组件而定，存储卷可能无法创建、无法挂接或变得不可用。]
  parts:
  - names: [operator]
    name: Portworx operator
    talks: [kube-apiserver]
    en: [installs Portworx, 'Installs, configures and upgrades Portworx.', Changes to the installation of Portworx are not applied. Portworx keeps running.]
    zh: [安装 Portworx, 安装、配置并升级 Portworx。, Portworx 安装配置的变更不会生效。Portworx 继续运行。]
  - names: [csi-ext]
    name: Portworx CSI controller
    source: libopenstorage/operator drivers/storage/portworx/testspec/csiDeployment_1.0.yaml
    check: kubectl get pvc -A
    talks: [kube-apiserver]
    en: [creates volumes, Creates Portworx volumes for claims., New claims stay Pending. Mounted volumes keep working.]
    zh: [创建存储卷, 为 PVC 创建 Portworx 卷。, 新的 PVC 会一直 Pending。已挂载的卷不受影响。]
  kinds:
  - {kind: StorageCluster, group: core.libopenstorage.org, en: Defines a Portworx installation and the disks that it uses., zh: 定义 Portworx 的安装配置及其使用的磁盘。}
- id: stork
  name: Stork
  role: Storage
  placement: replicas
  prefixes: [stork, stork-scheduler]
  images: [stork]
  source: libopenstorage/stork README.md
  talks: [kube-apiserver, portworx]
  en: [places pods near data, 'Ranks nodes by where a pod''s volume data is, and manages volume snapshots.', Pods are not moved off nodes whose storage fails. Pods that use the Stork scheduler can stay Pending.]
  zh: [就近调度 Pod, 按卷数据所在的位置为节点打分，并管理卷快照。, 节点存储故障时，其上的 Pod 不会被迁走；使用 Stork 调度器的 Pod 可能一直 Pending。]
  parts:
  - names: [scheduler]
    name: Stork scheduler
    talks: [kube-apiserver]
    en: [schedules storage pods, Chooses nodes for pods whose `schedulerName` is `stork`., New pods that use this scheduler stay Pending.]
    zh: [调度有存储的 Pod, 为 `schedulerName` 是 `stork` 的 Pod 选择节点。, 使用该调度器的新 Pod 会一直 Pending。]
- id: linstor
  name: LINSTOR (Piraeus)
  role: Storage
  placement: replicas
  prefixes: [linstor-controller, linstor-satellite, linstor-csi-controller, linstor-csi-node, piraeus-operator, piraeus-op, piraeus-ha-controller]
  namespaces: [piraeus-datastore, piraeus-system]
  images: [piraeus-server, piraeus-operator]
  source: piraeusdatastore/piraeus-operator docs/explanation/components.md
  check: kubectl get pvc -A
  talks: [kube-apiserver]
  en: [replicated volumes, Provides block volumes that are replicated across the nodes' disks., 'Volumes cannot be created or attached, or become unavailable. That depends on the part that stops.']
  zh: [多副本存储卷, 提供在多个节点的磁盘间复制的块存储卷。, 视停止的组件而定，存储卷可能无法创建、无法挂接或变得不可用。]
  parts:
  - names: [linstor-controller, cs-controller]
    name: LINSTOR controller
    talks: [kube-apiserver, linstor/satellite]
    en: [manages volumes, 'Places the replicas of volumes, and coordinates their creation and attachment.', 'Creating, attaching and repairing volumes can fail. Attached volumes usually keep working.']
    zh: [管理存储卷, 安排卷副本的位置，并协调卷的创建和挂接。, 卷的创建、挂接和修复可能失败。已挂接的卷通常不受影响。]
  - names: [csi-controller]
    name: LINSTOR CSI controller
    source: kubernetes-csi/docs book/src/deploying.md; piraeusdatastore/piraeus-operator docs/explanation/components.md
    check: kubectl get pvc -A
    talks: [kube-apiserver, linstor/linstor-controller]
    en: [creates volumes, 'Creates LINSTOR volumes for claims, and attaches them to nodes.', 'New claims stay Pending, and volumes cannot be attached to another node. Mounted volumes keep working.']
    zh: [创建存储卷, 为 PVC 创建 LINSTOR 卷，并将其挂接到节点。, 新的 PVC 会一直 Pending，卷也无法挂接到其他节点。已挂载的卷不受影响。]
  - names: [csi-node]
    name: LINSTOR CSI node plugin
    source: kubernetes-csi/docs book/src/deploying.md
    en: [mounts volumes, Mounts LINSTOR volumes into the pods on its node., 'New pods on that node cannot mount these volumes, so they do not start.']
    zh: [挂载存储卷, 把 LINSTOR 卷挂载到本节点的 Pod 中。, 该节点上的新 Pod 无法挂载这类卷，因而无法启动。]
  - names: [satellite, ns-node]
    name: LINSTOR satellite
    en: [configures node storage, Sets up volumes and their DRBD replication on its node., Volumes cannot be created or changed on that node.]
    zh: [配置节点存储, 在本节点上配置存储卷及其 DRBD 复制。, 该节点上无法创建或修改存储卷。]
  - names: [ha-controller]
    name: Piraeus HA controller
    talks: [kube-apiserver]
    en: [speeds up failover, Evicts pods from nodes that have lost access to their storage., Pods take longer to move after a node fails.]
    zh: [加快故障转移, 从无法访问存储的节点上驱逐 Pod。, 节点故障后，Pod 迁移所需的时间变长。]
  - names: [operator]
    name: Piraeus operator
    talks: [kube-apiserver, linstor/linstor-controller]
    en: [installs LINSTOR, 'Installs, configures and upgrades LINSTOR.', Changes to the installation of LINSTOR are not applied. LINSTOR keeps running.]
    zh: [安装 LINSTOR, 安装、配置并升级 LINSTOR。, LINSTOR 安装配置的变更不会生效。LINSTOR 继续运行。]
  - names: [operator-gencert]
    name: Piraeus certificate generator
    talks: [kube-apiserver]
    en: [renews a certificate, Issues and renews the TLS certificate for the Piraeus operator's webhook., 'The certificate is not renewed. On a new installation, the operator cannot start.']
    zh: [续期证书, 为 Piraeus Operator 的 Webhook 签发并续期 TLS 证书。, 证书不再续期；首次安装时 Operator 无法启动。]
  kinds:
  - {kind: LinstorCluster, group: piraeus.io, en: Defines a LINSTOR installation., zh: 定义 LINSTOR 的安装配置。}
- id: glusterfs
  name: GlusterFS
  role: Storage
  placement: per-node
  prefixes: [glusterfs, heketi, deploy-heketi]
  namespaces: [glusterfs]
  images: [gluster-centos, heketi]
  source: gluster/gluster-kubernetes README.md
  en: [shared file storage, Combines the nodes' disks into shared file systems., Data without a healthy replica elsewhere becomes unavailable.]
  zh: [共享文件存储, 把各节点的磁盘组合成共享文件系统。, 在别处没有健康副本的数据将不可用。]
  parts:
  - names: [heketi]
    name: Heketi
    check: kubectl get pvc -A
    talks: [kube-apiserver]
    en: [creates volumes, Creates GlusterFS volumes for claims., New claims stay Pending. Existing volumes keep working.]
    zh: [创建存储卷, 为 PVC 创建 GlusterFS 卷。, 新的 PVC 会一直 Pending。已有的卷不受影响。]
- id: seaweedfs
  name: SeaweedFS
  role: Storage
  placement: replicas
  prefixes: [seaweedfs-master, seaweedfs-volume, seaweedfs-filer, seaweedfs-s3, seaweedfs-csi-driver]
  images: [seaweedfs]
  source: seaweedfs/seaweedfs README.md
  en: [distributed file store, Stores files and objects across several servers., Applications may be unable to read or write their files.]
  zh: [分布式文件存储, 在多台服务器上存储文件和对象。, 应用可能无法读写文件。]
  parts:
  - names: [master]
    name: SeaweedFS master
    en: [locates data, 'Tracks which server holds each data volume, and assigns file IDs.', 'Without a leader, new files cannot be written.']
    zh: [定位数据, 记录各数据卷所在的服务器，并分配文件 ID。, 没有主节点时无法写入新文件。]
  - names: [volume]
    name: SeaweedFS volume server
    en: [stores data, Stores the contents of files on its disks., Data without a healthy replica elsewhere becomes unavailable.]
    zh: [存储数据, 在自己的磁盘上存储文件内容。, 在别处没有健康副本的数据将不可用。]
  - names: [filer]
    name: SeaweedFS filer
    en: [serves directories, Maps directories and file names to the stored data., 'Access by path or through S3 fails.']
    zh: [提供目录结构, 把目录和文件名映射到所存储的数据。, 按路径或通过 S3 的访问会失败。]
  - names: [controller]
    name: SeaweedFS CSI controller
    source: kubernetes-csi/docs book/src/deploying.md
    check: kubectl get pvc -A
    talks: [kube-apiserver]
    en: [creates volumes, Creates SeaweedFS directories for claims., 'New claims stay Pending, and volumes cannot be attached to another node. Mounted volumes keep working.']
    zh: [创建存储卷, 为 PVC 创建 SeaweedFS 目录。, 新的 PVC 会一直 Pending，卷也无法挂接到其他节点。已挂载的卷不受影响。]
  - names: [node]
    name: SeaweedFS CSI node plugin
    source: seaweedfs/seaweedfs-csi-driver README.md
    en: [mounts volumes, Mounts SeaweedFS directories into the pods on its node., New pods on that node cannot mount these volumes. Existing mounts can break.]
    zh: [挂载存储卷, 把 SeaweedFS 目录挂载到本节点的 Pod 中。, 该节点上的新 Pod 无法挂载这类卷，已有的挂载也可能中断。]
- id: minio
  name: MinIO
  role: Storage
  placement: replicas
  prefixes: [minio-operator]
  namespaces: [minio-operator]
  images: [minio, minio-operator]
  source: minio/operator README.md
  en: [object storage, Stores files behind an S3-compatible API., 'If too few servers remain, applications cannot read or write objects.']
  zh: [对象存储, 通过兼容 S3 的 API 存储文件。, 剩余的服务器过少时，应用无法读写对象。]
  parts:
  - names: [operator]
    name: MinIO operator
    source: minio/operator docs/STS.md
    check: kubectl get tenants.minio.min.io -A
    talks: [kube-apiserver]
    en: [installs MinIO, 'Installs, configures and upgrades MinIO.', 'Changes to the installation of MinIO are not applied. Applications that use the operator''s STS cannot get new credentials. MinIO keeps running.']
    zh: [安装 MinIO, 安装、配置并升级 MinIO。, MinIO 安装配置的变更不会生效。使用 Operator STS 的应用无法获取新凭据。MinIO 继续运行。]
  - names: [console]
    name: MinIO console
    en: [web interface, Serves the web interface of MinIO., The web interface is unavailable. Applications are not affected.]
    zh: [网页界面, 提供 MinIO 的网页界面。, 网页界面无法使用。应用不受影响。]
  kinds:
  - {kind: Tenant, group: minio.min.io, en: 'Defines one MinIO object store, with its servers and volumes.', zh: 定义一套 MinIO 对象存储及其服务器和存储卷。}
