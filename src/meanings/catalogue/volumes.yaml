# Volumes: claims, attaching, mounting, drivers.
# docs/meanings.md describes the format.

# What the volume is made of is missing.

- id: mount-secret-missing
  severity: critical
  role: cause
  speakers: any
  superseded_by: mount-missing-secret-cm
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : … secret "{secret}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : … secrets "{secret}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : secret "{secret}" not found'
  en:
    title: the Secret {secret} does not exist, and the pod mounts it
    why: Secrets are found only in the namespace of the pod.
    fix: Create the Secret {secret} in that namespace, or correct the name in the workload.
  zh:
    title: Pod 挂载的 Secret {secret} 不存在
    why: 只有 Pod 所在命名空间中的 Secret 才能被找到。
    fix: 在该命名空间中创建 Secret {secret}，或在工作负载中修正名称。
  next:
    - kubectl get secrets{in}
  samples:
    - 'MountVolume.SetUp failed for volume "tls" : secret "web-tls" not found'

- id: mount-configmap-missing
  severity: critical
  role: cause
  speakers: any
  superseded_by: mount-missing-secret-cm
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : … configmap "{configmap}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : … configmaps "{configmap}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : configmap "{configmap}" not found'
  en:
    title: the ConfigMap {configmap} does not exist, and the pod mounts it
    why: ConfigMaps are found only in the namespace of the pod.
    fix: Create the ConfigMap {configmap} in that namespace, or correct the name in the workload.
  zh:
    title: Pod 挂载的 ConfigMap {configmap} 不存在
    why: 只有 Pod 所在命名空间中的 ConfigMap 才能被找到。
    fix: 在该命名空间中创建 ConfigMap {configmap}，或在工作负载中修正名称。
  next:
    - kubectl get configmaps{in}
  samples:
    - 'MountVolume.SetUp failed for volume "config" : configmap "web-config" not found'

- id: mount-key-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'references non-existent secret key: {key}'
    - 'references non-existent config key: {key}'
  en:
    title: the mounted Secret or ConfigMap has no key {key}
    why: The volume lists a key under `items` that the object does not have.
    fix: Add the key {key} to the object, or correct `items` in the workload. Keys are case-sensitive.
  zh:
    title: 所挂载的 Secret 或 ConfigMap 中没有键 {key}
    why: 卷的 `items` 中列出了对象没有的键。
    fix: 在对象中添加键 {key}，或修正工作负载中的 `items`。键名区分大小写。
  next:
    - kubectl describe {object}
    - kubectl describe configmaps{in}
  samples:
    - 'MountVolume.SetUp failed for volume "config" : configmap references non-existent config key: app.yaml'
    - 'MountVolume.SetUp failed for volume "tls" : references non-existent secret key: tls.crt'

- id: mount-object-not-registered
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'object "{namespace}"/"{object_name}" not registered'
  en:
    title: 'harmless: the kubelet no longer watches {object_name} for a pod that has ended'
    why: Normal when a pod has just ended or the kubelet has just restarted.
    fix: Nothing to do, unless the pod still waits after some minutes.
  zh:
    title: 无害：Pod 已结束，kubelet 不再监视 {object_name}
    why: Pod 刚结束或 kubelet 刚重启时属于正常。
    fix: 无需处理，除非几分钟后 Pod 仍在等待。
  samples:
    - 'MountVolume.SetUp failed for volume "kube-api-access-7k2xq" : object "shop"/"kube-root-ca.crt" not registered'

- id: mount-cache-not-synced
  severity: info
  role: state
  speakers: any
  patterns:
    - 'failed to sync configmap cache: timed out waiting for the condition'
    - 'failed to sync secret cache: timed out waiting for the condition'
  en:
    title: the kubelet had not yet read the Secret or ConfigMap; it tries again
    why: If it lasts, the node reaches the API server slowly or not at all.
    fix: Nothing to do if the pod runs by now. Otherwise look at the node and at the log of its kubelet.
  zh:
    title: kubelet 尚未读取到 Secret 或 ConfigMap，会自动重试
    why: 如果持续出现，说明节点访问 API 服务器很慢或不通。
    fix: 如果 Pod 已经运行，则无需处理。否则请检查节点及其 kubelet 的日志。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'MountVolume.SetUp failed for volume "config" : failed to sync configmap cache: timed out waiting for the condition'

- id: mount-service-account-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : … failed to fetch token: serviceaccounts "{account}" not found'
    - 'failed to fetch token: serviceaccounts "{account}" not found'
  en:
    title: the ServiceAccount {account} no longer exists
    why: It was deleted after the pod was created, often by a Helm hook or a reinstallation.
    fix: Create the ServiceAccount {account} again, or name another one in the workload.
  zh:
    title: ServiceAccount {account} 已不存在
    why: 它在 Pod 创建之后被删除，常见原因是 Helm 钩子或重新安装。
    fix: 重新创建 ServiceAccount {account}，或在工作负载中指定其他账号。
  next:
    - kubectl get serviceaccounts{in}
  samples:
    - 'MountVolume.SetUp failed for volume "kube-api-access-7k2xq" : failed to fetch token: serviceaccounts "shop-web" not found'

- id: mount-local-path-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.NewMounter initialization failed for volume "{volume}" : path "{path}" does not exist'
  en:
    title: the directory {path} of the local volume {volume} does not exist on this node
    why: It was not created or mounted on this node, or the volume's node affinity names the wrong node.
    fix: Create the directory or mount the disk on the node. If the data is on another node, correct the node affinity.
  zh:
    title: 本地卷 {volume} 的目录 {path} 在该节点上不存在
    why: 它没有在该节点上创建或挂载，或者卷的节点亲和性指定了错误的节点。
    fix: 在节点上创建该目录或挂载磁盘。如果数据在其他节点上，请修正节点亲和性。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'MountVolume.NewMounter initialization failed for volume "data-1" : path "/mnt/disks/data" does not exist'

- id: mount-host-read-only
  severity: critical
  role: cause
  speakers: any
  patterns: 'MountVolume.SetUp failed for volume "{volume}" : mkdir {path}: read-only file system'
  en:
    title: the node cannot create {path}, because its own file system is read-only there
    why: Systems such as Talos or Container-Optimized OS let only a few directories be written. On others the disk may have had errors.
    fix: Choose a directory that the system keeps writable, usually below /var. Otherwise look at the disk of the node.
  zh:
    title: 节点无法创建 {path}：该处的文件系统为只读
    why: Talos、Container-Optimized OS 等系统只允许写入少数目录。在其他系统上，可能是磁盘出过错误。
    fix: 选择系统允许写入的目录，通常位于 /var 下。否则请检查节点的磁盘。
  next:
    - run: kubectl get nodes -o wide
      en: which system each node runs
      zh: 各节点的操作系统
  samples:
    - 'MountVolume.SetUp failed for volume "photos" : mkdir /srv/photos: read-only file system'

- id: mount-host-socket-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'hostPath type check failed: /var/run/docker.sock is not a {kind...}'
    - 'hostPath type check failed: /run/docker.sock is not a {kind...}'
  en:
    title: the node has no docker.sock, because Docker does not run there
    why: Since Kubernetes 1.24 nodes normally use containerd or CRI-O, so the socket is missing.
    fix: Use a tool that does not need Docker, such as BuildKit or Buildah for building images. For containerd the socket is /run/containerd/containerd.sock.
  zh:
    title: 节点上没有 docker.sock，因为没有运行 Docker
    why: 自 Kubernetes 1.24 起，节点通常使用 containerd 或 CRI-O，因此没有该套接字。
    fix: 改用不依赖 Docker 的工具，例如用 BuildKit 或 Buildah 构建镜像。containerd 的套接字是 /run/containerd/containerd.sock。
  next:
    - run: kubectl get nodes -o wide
      en: which runtime each node has
      zh: 各节点的容器运行时
  samples:
    - 'MountVolume.SetUp failed for volume "docker-sock" : hostPath type check failed: /var/run/docker.sock is not a socket file'

- id: mount-host-path-type
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'hostPath type check failed: {path} is not a {kind...}'
  en:
    title: '{path} on the node does not exist, or is not a {kind}'
    why: The hostPath volume demands this type.
    fix: Create it on the node, or correct the path. With type DirectoryOrCreate or FileOrCreate the kubelet creates it.
  zh:
    title: 节点上的 {path} 不存在，或类型不符（{kind}）
    why: hostPath 卷指定了该类型。
    fix: 在节点上创建该路径，或修正路径。类型为 DirectoryOrCreate 或 FileOrCreate 时，kubelet 会自动创建。
  next:
    - node: ls -ld {path}
      en: what is there on the node
      zh: 节点上的实际情况
  samples:
    - 'MountVolume.SetUp failed for volume "certs" : hostPath type check failed: /etc/shop/certs is not a directory'

# The claim is not ready.

- id: mount-claim-not-bound
  severity: critical
  role: state
  speakers: any
  patterns:
    - 'Unable to attach or mount volumes: … error processing PVC {claim}: PVC is not bound'
    - 'error processing PVC {claim}: PVC is not bound'
  en:
    title: the claim {claim} has no volume yet
    why: The pod reached a node before its claim was bound, for instance because its node was set by hand.
    fix: Find out from the events of the claim why it is Pending.
  zh:
    title: PVC {claim} 尚未绑定卷
    why: PVC 绑定之前，Pod 就已经到了节点上，例如手动指定了节点。
    fix: 查看该 PVC 的事件，找出它处于 Pending 的原因。
  next:
    - kubectl get pvc{in}
    - kubectl describe pvc{in}
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC shop/data: PVC is not bound'

- id: mount-volume-mode
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'volume {volume} has volumeMode Block, but is specified in volumeMounts'
    - 'volume {volume} has volumeMode Filesystem, but is specified in volumeDevices'
  en:
    title: the volume {volume} is used in the wrong mode
    why: A claim with volumeMode Block is a raw device and belongs under `volumeDevices`; one with a file system belongs under `volumeMounts`.
    fix: Change the pod, or create a claim with the other volumeMode. The mode of an existing claim cannot be changed.
  zh:
    title: 卷 {volume} 的使用模式不正确
    why: volumeMode 为 Block 的 PVC 是裸设备，应写在 `volumeDevices` 下；带文件系统的应写在 `volumeMounts` 下。
    fix: 修改 Pod，或创建另一种 volumeMode 的 PVC。已有 PVC 的模式无法更改。
  next:
    - run: kubectl get pvc{in} -o custom-columns=NAME:.metadata.name,MODE:.spec.volumeMode
      en: the mode of each claim
      zh: 各 PVC 的模式
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: volume data has volumeMode Block, but is specified in volumeMounts'

- id: claim-no-class
  severity: critical
  role: cause
  speakers: any
  superseded_by: pvc-pending-no-class
  patterns:
    - 'no persistent volumes available for this claim and no storage class is set'
    - 'no persistent volumes available for this claim'
  en:
    title: no volume fits the claim, and no StorageClass can create one
    why: The cluster has no default class, and no free PersistentVolume has the right size and access mode.
    fix: Name a StorageClass in the claim, or make one the default. A class cannot be changed later, so create the claim again if it has an empty one.
  zh:
    title: 没有符合 PVC 的卷，也没有可用于制备的 StorageClass
    why: 集群没有默认类，也没有大小和访问模式都符合的空闲 PersistentVolume。
    fix: 在 PVC 中指定 StorageClass，或设置默认类。类一旦设置就不能更改；如果写的是空值，请重新创建 PVC。
  next:
    - kubectl get storageclass
    - kubectl get pv
  samples:
    - 'no persistent volumes available for this claim and no storage class is set'

- id: default-class-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'Default StorageClass was not found'
  en:
    title: the cluster has no default StorageClass, which this installation needs
    why: Its claims name no class, so nothing would create their volumes.
    fix: Install a storage driver if there is none, and set the annotation storageclass.kubernetes.io/is-default-class to "true" on one class.
  zh:
    title: 集群没有默认 StorageClass，而该安装程序需要它
    why: 它的 PVC 不指定 StorageClass，因此没有程序会为其创建卷。
    fix: 如果没有存储驱动请先安装，然后在一个 StorageClass 上把注解 storageclass.kubernetes.io/is-default-class 设为 "true"。
  next:
    - run: kubectl get storageclass
      en: which classes there are; the default is marked
      zh: 已有的 StorageClass（默认的带有标记）
  samples:
    - '"msg": "Default StorageClass was not found !"'

- id: claim-class-missing
  severity: critical
  role: cause
  speakers: any
  superseded_by: pvc-pending-class-missing
  patterns:
    - 'storageclass.storage.k8s.io "{class}" not found'
    - 'storageclasses.storage.k8s.io "{class}" not found'
    - 'storageClass "{class}" not found'
  en:
    title: the StorageClass {class} does not exist
    why: Common with manifests from another cluster or cloud.
    fix: Create the class, or create the claim again with one that exists. The class of a claim cannot be changed.
  zh:
    title: StorageClass {class} 不存在
    why: 常见于从其他集群或云平台复制的清单。
    fix: 创建该类，或以已有的类重新创建 PVC。PVC 的类无法更改。
  next:
    - kubectl get storageclass
  samples:
    - 'storageclass.storage.k8s.io "fast" not found'

- id: claim-waits-for-pod
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'waiting for first consumer to be created before binding'
    - 'waiting for pod {pod} to be scheduled'
    - 'missing volume.kubernetes.io/selected-node annotation'
  en:
    title: 'normal: the volume is created when a pod that uses the claim is scheduled'
    why: The StorageClass sets WaitForFirstConsumer, so that the volume is created where the pod runs.
    fix: Nothing to do. If a pod that uses the claim is Pending itself, look at its events.
  zh:
    title: 正常：使用该 PVC 的 Pod 被调度后才会创建卷
    why: StorageClass 设置了 WaitForFirstConsumer，以便在 Pod 所在的位置创建卷。
    fix: 无需处理。如果使用它的 Pod 也处于 Pending，请查看该 Pod 的事件。
  samples:
    - 'waiting for first consumer to be created before binding'

- id: claim-waits-for-provisioner
  severity: warning
  role: state
  speakers: any
  superseded_by: [pvc-provisioner-absent, pvc-provisioning-failed]
  patterns:
    - "Waiting for a volume to be created either by the external provisioner '{provisioner}' or manually"
    - 'waiting for a volume to be created, either by external provisioner "{provisioner}" or manually'
  en:
    title: the claim waits for {provisioner} to create its volume
    why: Normal for some seconds. If it lasts, the provisioner does not run, is not installed, or fails.
    fix: Check that the pods of {provisioner} run, and read the log of their provisioner container.
  zh:
    title: PVC 正在等待 {provisioner} 创建卷
    why: 持续几秒属于正常。如果一直如此，说明制备器没有运行、没有安装或执行失败。
    fix: 确认 {provisioner} 的 Pod 正在运行，并查看其中制备器容器的日志。
  next:
    - kubectl get pods -A
    - kubectl get csidrivers
  samples:
    - "Waiting for a volume to be created either by the external provisioner 'ebs.csi.aws.com' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."
    - 'waiting for a volume to be created, either by external provisioner "nfs.csi.k8s.io" or manually created by system administrator'

- id: claim-volume-mismatch
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cannot bind to requested volume "{volume}": {reason...}'
  en:
    title: 'the claim does not fit the volume {volume}: {reason}'
    why: The claim names this volume, but both must agree in size, StorageClass, access mode and volume mode.
    fix: Create the claim again with the values of the volume. For a volume without a class write storageClassName as an empty string.
  zh:
    title: PVC 与卷 {volume} 不匹配：{reason}
    why: PVC 指定了该卷，但两者的大小、StorageClass、访问模式和卷模式必须一致。
    fix: 按该卷的属性重新创建 PVC。如果卷没有类，请把 storageClassName 写为空字符串。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'Cannot bind to requested volume "data-1": storageClassName does not match'

- id: claim-volume-taken
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'volume "{volume}" already bound to a different claim'
  en:
    title: the volume {volume} belongs to another claim
    why: A volume serves only one claim. It may still be reserved for one that was deleted.
    fix: See which claim holds it. Free it only if nobody needs its data there, or name another volume.
  zh:
    title: 卷 {volume} 已属于另一个 PVC
    why: 一个卷只能绑定一个 PVC。它可能仍保留给已删除的 PVC。
    fix: 查看哪个 PVC 占用了它。确认不再需要其数据后再释放，或指定其他卷。
  next:
    - kubectl get pv {volume}
  samples:
    - 'volume "data-1" already bound to a different claim.'

- id: claim-lost-volume
  severity: critical
  role: cause
  speakers: any
  superseded_by: pvc-lost
  patterns:
    - 'Bound claim has lost its PersistentVolume'
    - 'Bound claim has lost reference to PersistentVolume'
    - 'Two claims are bound to the same volume, this one is bound incorrectly'
  en:
    title: the volume of the claim is gone, or belongs to another claim
    why: The disk behind it may still exist.
    fix: If the disk is still in the storage system, create a PersistentVolume for it and a new claim that names it. Otherwise restore a backup.
  zh:
    title: PVC 绑定的卷已不存在，或已属于另一个 PVC
    why: 其背后的磁盘可能仍然存在。
    fix: 如果磁盘仍在存储系统中，请为它创建 PersistentVolume，并新建指定该卷的 PVC；否则从备份恢复。
  next:
    - kubectl get pv
  samples:
    - 'Bound claim has lost its PersistentVolume. Data on the volume is lost!'

- id: claim-no-topology
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'no topology key found on CSINode {node}'
    - 'no topology key found for node {node}'
    - 'error generating accessibility requirements: no available topology found'
    - 'error generating accessibility requirements: {reason...}'
  en:
    title: the provisioner cannot determine the topology of the new volume
    why: 'The usual cause is that the storage driver is not registered on the node: its node plugin is missing there, crashes, or has only just started.'
    fix: Check that the driver is installed and its DaemonSet has a ready pod on every node. Taints often keep it away.
  zh:
    title: 存储驱动无法确定新卷的拓扑
    why: 常见原因是存储驱动没有在节点上注册：其节点插件在该节点上缺失、崩溃或刚刚启动。
    fix: 确认已安装驱动，且其 DaemonSet 在每个节点上都有就绪的 Pod。污点常会使它无法调度。
  next:
    - run: kubectl get csinodes
      en: how many drivers each node has
      zh: 各节点的驱动数量
    - kubectl get daemonsets -A
  samples:
    - 'failed to provision volume with StorageClass "gp3": error generating accessibility requirements: no topology key found on CSINode node-1'

- id: provisioner-too-old
  severity: critical
  role: cause
  speakers: any
  patterns: "selfLink was empty, can't make reference"
  en:
    title: the provisioner is too old for this Kubernetes release, so it creates no volumes
    why: It relies on the field selfLink, which Kubernetes no longer fills since release 1.20.
    fix: Update the provisioner. The successor of nfs-client-provisioner is nfs-subdir-external-provisioner, which takes over its volumes if it gets the same provisioner name.
  zh:
    title: 制备器过旧，不适用于该 Kubernetes 版本，无法创建卷
    why: 它依赖 selfLink 字段，而 Kubernetes 自 1.20 起不再填充该字段。
    fix: 升级制备器。nfs-client-provisioner 的后继者是 nfs-subdir-external-provisioner，使用相同的制备器名称时可以接管原有的卷。
  next:
    - run: kubectl get deployments -A -o wide
      en: which image the provisioner has
      zh: 制备器使用的镜像
  samples:
    - 'provision "default/data" class "nfs": unexpected error getting claim reference: selfLink was empty, can''t make reference'

- id: claim-access-mode
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Volume capabilities {mode...} not supported. Only AccessModes'
    - 'only supports ReadWriteOnce and ReadWriteOncePod'
    - 'Only support ReadWriteOnce access mode'
    - 'provision volume … Volume capabilities not supported'
    - 'provision volume … Volume capability not supported'
    - 'provision volume … does not support access mode'
    - 'provision volume … unsupported access mode'
    - 'provision volume … multi node access modes are only supported on'
    - 'provision volume … MULTI_NODE_MULTI_WRITER'
    - 'does not support block volume provisioning'
  en:
    title: the storage does not support the access mode or volumeMode of the claim
    why: ReadWriteMany needs a shared file system such as NFS, CephFS, EFS or Azure Files.
    fix: Create the claim again with ReadWriteOnce and volumeMode Filesystem, or with a StorageClass that offers what it needs.
  zh:
    title: 该存储不支持 PVC 的访问模式或 volumeMode
    why: ReadWriteMany 需要 NFS、CephFS、EFS 或 Azure Files 等共享文件系统。
    fix: 以 ReadWriteOnce 和 volumeMode Filesystem 重新创建 PVC，或改用满足其要求的 StorageClass。
  next:
    - kubectl get pvc{in}
    - kubectl get storageclass
  samples:
    - 'failed to provision volume with StorageClass "gp3": rpc error: code = InvalidArgument desc = Volume capabilities MULTI_NODE_MULTI_WRITER not supported. Only AccessModes [ReadWriteOnce] supported.'
    - 'failed to provision volume with StorageClass "local-path": NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes'

- id: claim-class-binds-too-early
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … configuration error, no node was specified'
    - 'configuration error, no node was specified'
  en:
    title: the volume lies on a node, but its StorageClass does not wait until the pod has one
    why: The class has volumeBindingMode Immediate, so that no node is chosen when the volume is to be created.
    fix: 'Delete the class and create it again with `volumeBindingMode: WaitForFirstConsumer` (it cannot be changed), then do the same with the claim.'
  zh:
    title: 卷位于节点本地，而存储类没有等待 Pod 选定节点
    why: 存储类的 volumeBindingMode 为 Immediate，创建卷时还没有选定节点。
    fix: '该字段无法修改：请删除存储类，以 `volumeBindingMode: WaitForFirstConsumer` 重新创建，然后重建 PVC。'
  next:
    - run: kubectl get storageclass
      en: the binding mode of each class
      zh: 各存储类的绑定模式
  samples:
    - 'failed to provision volume with StorageClass "local": configuration error, no node was specified'

- id: claim-parameter-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … desc = {parameter} is a required parameter'
    - 'provision volume … desc = missing required parameter {parameter}'
    - 'MountVolume.… "{volume}" : … desc = {parameter} is a required parameter'
    - 'MountVolume.… "{volume}" : … missing required field {parameter}'
  en:
    title: the storage driver needs the parameter {parameter}, which is missing
    why: It belongs in the StorageClass, or under `volumeAttributes` in a PersistentVolume made by hand.
    fix: Add it. The parameters of a StorageClass cannot be changed, so delete the class and create it again.
  zh:
    title: 缺少存储驱动所需的参数 {parameter}
    why: 该参数应写在 StorageClass 中；手动创建的 PersistentVolume 则写在 `volumeAttributes` 下。
    fix: 添加该参数。StorageClass 的参数无法修改，请删除后重新创建。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "reports": rpc error: code = InvalidArgument desc = server is a required parameter'
    - 'MountVolume.MountDevice failed for volume "scans" : rpc error: code = Internal desc = missing required field monitors'

- id: claim-parameter-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … invalid parameter {parameter} in storage class'
    - 'provision volume … InvalidParameterCombination: {reason...}'
    - 'provision volume … InvalidParameterValue: {reason...}'
    - 'provision volume … Error 400: Invalid value for field {parameter}: {reason...}'
  en:
    title: 'the storage does not accept the settings of the new volume: {reason|it does not know a parameter}'
    why: They come from the parameters of the StorageClass and the size in the claim.
    fix: Correct the size in a new claim, or delete the StorageClass and create it again with other parameters.
  zh:
    title: 存储不接受新卷的设置：{reason|参数未知}
    why: 这些设置来自 StorageClass 的参数和 PVC 申请的容量。
    fix: 以正确的容量重新创建 PVC，或删除 StorageClass 并以其他参数重新创建。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = InvalidArgument desc = api error InvalidParameterCombination: iops does not go with this type of disk.'

- id: claim-selector
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'claim.Spec.Selector is not supported'
    - 'claim Selector is not supported'
  en:
    title: the claim has a selector, so no volume is created for it
    why: A selector only chooses among volumes that exist already.
    fix: Create the claim again without `selector`. To use an existing volume, give the claim the storageClassName of that volume.
  zh:
    title: PVC 设置了 selector，因此不会为其创建新卷
    why: selector 只用于在已有的卷中选择。
    fix: 去掉 `selector` 后重新创建 PVC。要使用已有的卷，请使 PVC 的 storageClassName 与该卷一致。
  next:
    - kubectl get pv
  samples:
    - 'failed to provision volume with StorageClass "local": claim.Spec.Selector is not supported'

- id: claim-still-creating
  severity: warning
  role: state
  speakers: any
  patterns: 'provision volume … Volume {volume} not ready, current state: CREATING'
  en:
    title: the cloud is still creating the volume; the driver asks again
    why: Shared file systems such as Filestore or FSx take some minutes.
    fix: Wait. If it lasts for more than half an hour, look at the file system in the console of the cloud.
  zh:
    title: 云平台仍在创建卷，驱动会再次查询
    why: Filestore、FSx 等共享文件系统需要几分钟。
    fix: 请等待。如果超过半小时，请在云平台控制台中查看该文件系统。
  next:
    - kubectl get pvc{in}
  samples:
    - 'failed to provision volume with StorageClass "shared": rpc error: code = DeadlineExceeded desc = Volume pvc-3f6b1c9e not ready, current state: CREATING'

- id: claim-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'provision volume … "{class}": {reason...}'
    - 'provision volume … ": … desc = {reason...}'
    - 'provision volume … "{class}"'
  en:
    title: no volume can be created for the claim
    why: 'The storage driver gives this reason: {reason|see the whole event}.'
    fix: Fix what the message names; the driver tries again by itself. "context deadline exceeded" means that the storage did not answer in time.
  zh:
    title: 无法为 PVC 创建卷
    why: 存储驱动给出的原因：{reason|见完整事件}。
    fix: 消除该原因后，驱动会自动重试。“context deadline exceeded”表示存储没有及时响应。
  next:
    - kubectl describe pvc{in}
    - run: kubectl get pods -A
      en: the pod of the driver's controller, for its log
      zh: 驱动控制器的 Pod，以便查看日志
  samples:
    - 'failed to provision volume with StorageClass "rook-cephfs": rpc error: code = InvalidArgument desc = volume not found: failed to get pool: filesystem not found'

- id: claim-too-few-zones
  severity: critical
  role: cause
  speakers: any
  patterns: 'need {wanted} zones from topology, only got {count} unique zones'
  en:
    title: 'the disk is to be copied to {wanted} zones, but the driver may choose from only {count}'
    why: It counts only the zones that have nodes and that `allowedTopologies` of the StorageClass admits.
    fix: Add nodes in another zone or widen `allowedTopologies`, or use a StorageClass for disks in one zone.
  zh:
    title: 磁盘需要复制到 {wanted} 个可用区，但驱动只有 {count} 个可选
    why: 只计算有节点、且 StorageClass 的 `allowedTopologies` 允许的可用区。
    fix: 在其他可用区添加节点或放宽 `allowedTopologies`，或改用单可用区磁盘的 StorageClass。
  next:
    - run: kubectl get nodes -L topology.kubernetes.io/zone
      en: the zone of each node
      zh: 各节点所在的可用区
  samples:
    - 'failed to provision volume with StorageClass "twin": rpc error: code = InvalidArgument desc = failed to pick zones from topology: need 2 zones from topology, only got 1 unique zones'

- id: storage-class-unchangeable
  severity: warning
  role: cause
  speakers: any
  patterns: 'StorageClass "{class}" is invalid: … updates to … are forbidden'
  en:
    title: the StorageClass {class} was not changed, because its settings are fixed when it is created
    why: This holds for the provisioner, the parameters, the reclaim policy and the binding mode.
    fix: Delete the class and create it again. Volumes that exist are not affected, and keep their old settings.
  zh:
    title: StorageClass {class} 未被修改：其设置在创建后不能更改
    why: 制备器、参数、回收策略和绑定模式都是如此。
    fix: 删除该类并重新创建。已有的卷不受影响，仍保留原来的设置。
  next:
    - kubectl describe storageclass {class}
  samples:
    - 'The StorageClass "fast" is invalid: parameters: Forbidden: updates to parameters are forbidden.'

- id: claim-storage-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … code = ResourceExhausted desc = {reason...}'
    - 'provision volume … LimitExceeded: {reason...}'
    - 'provision volume … quota exceeded'
    - 'provision volume … Error 403: Quota {reason...}'
    - 'provision volume … limit exceeded'
    - 'provision volume … insufficient space'
    - 'provision volume … not enough space'
    - 'provision volume … no space left on device'
  unless: [RequestLimit, rate limit]
  en:
    title: no volume can be created, because the storage is full or a limit is reached
    why: 'The driver reached the storage, which refuses more: {reason|see the message}.'
    fix: Add storage, raise the quota, ask for less, or delete volumes that nobody needs. The driver tries again by itself.
  zh:
    title: 存储空间不足或已达到配额上限，无法创建卷
    why: 驱动能够访问存储系统，但后者拒绝创建：{reason|见消息}。
    fix: 增加存储空间、提高配额、减小申请的容量，或删除不再需要的卷。驱动会自动重试。
  next:
    - run: kubectl get pv
      en: which volumes there are, and which are no longer claimed
      zh: 现有的卷，以及哪些已不再被使用
  samples:
    - 'failed to provision volume with StorageClass "local": rpc error: code = ResourceExhausted desc = 3 of 3 volumes in use'

- id: claim-storage-denied
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … code = PermissionDenied desc = {reason...}'
    - 'provision volume … code = Unauthenticated desc = {reason...}'
    - 'provision volume … AccessDenied: {reason...}'
    - 'provision volume … Error 403: {reason...}'
  unless: [rate limit]
  en:
    title: the storage does not let its driver create the volume
    why: 'The account of the driver lacks a permission, or its credentials are wrong: {reason|see the message}.'
    fix: Grant the driver's account the permission that the message names, or renew its credentials. The driver tries again by itself.
  zh:
    title: 存储系统不允许驱动创建卷
    why: 驱动使用的账号缺少权限，或凭据有误：{reason|见消息}。
    fix: 为驱动的账号授予消息中所述的权限，或更新其凭据。驱动会自动重试。
  next:
    - run: kubectl get pods -A
      en: the pod of the driver's controller, for its log
      zh: 驱动控制器的 Pod，以便查看日志
  samples:
    - 'failed to provision volume with StorageClass "nas": rpc error: code = PermissionDenied desc = role viewer may not create shares'

- id: claim-storage-silent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … "{class}": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  en:
    title: no volume is created, because the storage behind {class} does not answer in time
    why: Wrong address or credentials, a blocked network, or a storage that is down or overloaded.
    fix: Read the log of the driver's controller from that time, and check the state of the storage.
  zh:
    title: 未能创建卷，因为 {class} 背后的存储没有及时响应
    why: 地址或凭据错误、网络被拦截，或存储停止、过载。
    fix: 查看驱动控制器在该时间的日志，并检查存储的状态。
  next:
    - run: kubectl get pods -A
      en: the pod of the driver's controller, for its log
      zh: 驱动控制器的 Pod，以便查看日志
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: volume-storage-unreachable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'provision volume … dial tcp {address}: i/o timeout'
    - 'provision volume … dial tcp {address}: connect: {reason...}'
    - 'AttachVolume.… dial tcp {address}: i/o timeout'
    - 'AttachVolume.… dial tcp {address}: connect: {reason...}'
    - 'MountVolume.… dial tcp {address}: i/o timeout'
    - 'MountVolume.… dial tcp {address}: connect: {reason...}'
  en:
    title: 'the storage server {address} cannot be reached, so the volume is not available'
    why: '{reason|No answer came in time}. The storage system is down, its address has changed, or a NetworkPolicy or firewall is in between.'
    fix: Check the pods of the storage system and the Service or host behind this address. The driver tries again by itself.
  zh:
    title: 无法连接存储服务器 {address}，因此卷不可用
    why: 原因：{reason|未及时响应}。存储系统已停止、地址已改变，或被 NetworkPolicy 或防火墙阻断。
    fix: 检查存储系统的 Pod，以及该地址对应的 Service 或主机。驱动会自动重试。
  next:
    - run: kubectl get svc,pods -A -o wide
      en: whose address it is
      zh: 该地址属于谁
  samples:
    - 'failed to provision volume with StorageClass "jiva": Get http://10.96.0.46:5656/latest/volumes/pvc-3f6b1c9e: dial tcp 10.96.0.46:5656: i/o timeout'

- id: claim-driver-secret-missing
  severity: critical
  role: wrapper
  speakers: any
  covers: [named-object-missing]
  patterns:
    - 'failed to provision volume with StorageClass … error getting secret {secret} in namespace {of}: {reason...}'
    - 'resize volume … error getting secret {secret} in namespace {of}: {reason...}'
    - 'fetching NodeStageSecretRef {of}/{secret} failed: … with error: {reason...}'
    - 'fetching NodePublishSecretRef {of}/{secret} failed: … with error: {reason...}'
  en:
    title: the storage driver cannot read its Secret {secret} in {of}
    why: 'The StorageClass or the volume names a Secret with the login to the storage system. Reading it failed: {reason}.'
    fix: Create the Secret there, or correct its name in the volume or in the `csi.storage.k8s.io/…-secret-name` parameters of the class.
  zh:
    title: 存储驱动无法读取 {of} 中的 Secret {secret}
    why: StorageClass 或卷指定了保存存储系统登录信息的 Secret，但读取失败：{reason}。
    fix: 在该命名空间创建 Secret，或修正卷中的名称，或类中的 `csi.storage.k8s.io/…-secret-name` 参数。
  next:
    - kubectl get secrets -n {of}
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "rook-ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
    - 'MountVolume.MountDevice failed for volume "scans" : fetching NodeStageSecretRef shop/share-login failed: kubernetes.io/csi: failed to find the secret share-login in the namespace shop with error: secrets "share-login" not found'

- id: claim-node-gone
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to get target node: node "{selected}" not found'
    - 'failed to get target node: nodes "{selected}" not found'
  en:
    title: the claim waits for a volume on node {selected}, which no longer exists
    why: The scheduler chose that node for the claim's pod, and the node was deleted before the volume was created.
    fix: Remove the annotation volume.kubernetes.io/selected-node from the claim, so that the scheduler chooses another node.
  zh:
    title: PVC 在等待节点 {selected} 上的卷，而该节点已不存在
    why: 调度器为使用该 PVC 的 Pod 选择了该节点，而节点在卷创建之前已被删除。
    fix: 从 PVC 上移除注解 volume.kubernetes.io/selected-node，让调度器重新选择节点。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to get target node: node "w-3" not found'
    - 'failed to get target node: nodes "spot-7" not found'

# Attaching.

- id: node-attachment-limit
  severity: critical
  role: cause
  speakers: any
  patterns: 'Node has reached its volume attachment limit, rejecting pod'
  en:
    title: the node has reached its volume attachment limit and rejected the pod
    why: The storage driver cannot attach another volume to this node. The pod's controller creates a new pod.
    fix: Move pods with volumes to other nodes, or use a machine type that allows more disks.
  zh:
    title: 节点已达到卷挂接数量上限，拒绝了该 Pod
    why: 存储驱动无法再向该节点挂接卷。Pod 的控制器会创建新的 Pod。
    fix: 把部分带卷的 Pod 移到其他节点，或使用允许更多磁盘的机型。
  next:
    - kubectl get volumeattachments
  samples:
    - 'Node has reached its volume attachment limit, rejecting pod. unmounted volumes=[tea], unattached volumes=[tea], failed to process volumes=[]: context deadline exceeded'

- id: attach-still-in-use
  severity: critical
  role: cause
  speakers: any
  superseded_by: volume-multi-attach
  patterns:
    - 'Multi-Attach error for volume "{volume}" Volume is already used by pod(s) {pods...}'
    - 'Multi-Attach error for volume "{volume}" Volume is already used by {pods...}'
    - 'Volume is already used by pod(s) {pods...}'
  en:
    title: the disk {volume|of the pod} is still used by another pod on another node
    why: During a rolling update the old pod ({pods}) keeps it, and the new one waits.
    fix: Use the update strategy Recreate for a Deployment with such a disk. To go on now, let the old pod end.
  zh:
    title: 磁盘 {volume|（该 Pod 的）} 仍被另一节点上的 Pod 使用
    why: 滚动更新时旧 Pod（{pods}）仍占用它，新 Pod 只能等待。
    fix: 使用此类磁盘的 Deployment 应采用 Recreate 更新策略。要立即继续，请让旧 Pod 结束。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'Multi-Attach error for volume "pvc-3f6b1c9e" Volume is already used by pod(s) web-7d4b9c6f5-8kq2m'

- id: attach-held-by-old-node
  severity: critical
  role: cause
  speakers: any
  superseded_by: volume-multi-attach
  patterns:
    - 'Multi-Attach error for volume "{volume}" Volume is already exclusively attached to one node'
    - 'Volume is already exclusively attached to one node'
    - 'Multi-Attach error'
    - 'Volume is already exclusively attached'
  en:
    title: the disk {volume|of the pod} is still attached to another node
    why: 'If that node is down, Kubernetes waits six minutes: both nodes writing would damage the data.'
    fix: Wait some minutes if the old node is well. If it is down for good, delete its Node object, or shut the machine down and set the taint out-of-service on it until it is back.
  zh:
    title: 磁盘 {volume|（该 Pod 的）} 仍挂接在另一节点上
    why: 如果该节点已宕机，Kubernetes 会等待六分钟，因为两个节点同时写入会损坏数据。
    fix: 旧节点正常时请等待几分钟。如果已永久停机，请删除其 Node 对象；或关闭机器，为节点添加 out-of-service 污点，恢复后再去掉。
  next:
    - run: kubectl get volumeattachments
      en: which node holds the disk
      zh: 哪个节点占用了磁盘
    - kubectl get nodes
  samples:
    - "Multi-Attach error for volume \"pvc-3f6b1c9e\" Volume is already exclusively attached to one node and can't be attached to another"

- id: attach-driver-silent
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'timed out waiting for external-attacher of {driver} CSI driver to attach volume {disk}'
    - 'attachment timeout for volume {disk}'
    - 'WaitForAttach failed … timed out'
  en:
    title: '{driver|the storage driver} did not attach the disk {disk|of the pod} in time'
    why: Its controller does not run, lacks permissions in the cloud, or waits for another node to release the disk.
    fix: Check that the controller pods of the driver run, and read the log of their csi-attacher container.
  zh:
    title: '{driver|存储驱动} 未能及时挂接磁盘 {disk|（该 Pod 的）}'
    why: 其控制器没有运行、缺少云平台权限，或仍在等待另一节点释放该磁盘。
    fix: 确认驱动的控制器 Pod 正在运行，并查看其中 csi-attacher 容器的日志。
  next:
    - kubectl get pods -A
    - kubectl describe volumeattachments
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : timed out waiting for external-attacher of ebs.csi.aws.com CSI driver to attach volume vol-0a1b2c3d4e5f67890'

- id: attach-machine-gone
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'AttachVolume.… "{volume}" : … desc = Instance "{machine}" not found'
    - 'AttachVolume.… failed to get azure instance id for node "{machine}" (instance not found)'
    - 'AttachVolume.… "{volume}" : … InvalidInstanceID.NotFound'
  en:
    title: the disk cannot be attached, because the machine {machine|of the node} no longer exists in the cloud
    why: It was deleted or replaced, but its Node object is still there.
    fix: If the machine is really gone, delete the Node object. The pod then starts on another node.
  zh:
    title: 无法挂接磁盘：机器 {machine|（该节点的）} 在云平台中已不存在
    why: 机器已被删除或替换，但其 Node 对象仍然存在。
    fix: 如果机器确实已不存在，请删除该 Node 对象，Pod 便会在其他节点上启动。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
      en: which machine each node is
      zh: 各节点对应的机器
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = NotFound desc = failed to get azure instance id for node "node-2" (instance not found)'
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = NotFound desc = Instance "i-0a1b2c" not found'

- id: detach-failed
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'DetachVolume.Detach failed for volume "{volume}" … on node "{machine}" : {reason...}'
    - 'DetachVolume.Detach failed for volume "{volume}" … on node "{machine}" : … desc = {reason...}'
  en:
    title: 'the disk {volume} cannot be detached from {machine}: {reason}'
    why: Until that succeeds, no pod on another node can use it.
    fix: Fix what the message names; Kubernetes tries again by itself.
  zh:
    title: 磁盘 {volume} 无法从 {machine} 分离：{reason}
    why: 分离成功之前，其他节点上的 Pod 无法使用它。
    fix: 消除该原因，Kubernetes 会自动重试。
  next:
    - kubectl get volumeattachments
  samples:
    - 'DetachVolume.Detach failed for volume "pvc-2" (UniqueName: "kubernetes.io/csi/disks.example^d-2") on node "node-2" : rpc error: code = Internal desc = shelf 4 is locked'

- id: attach-being-undone
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'volume attachment is being deleted'
    - 'volume attachment has been deleted'
  en:
    title: the disk is just being detached; the new attachment has to wait
    why: Kubernetes tries again. If it lasts for minutes, the driver cannot detach.
    fix: Wait two minutes, then read the log of the driver's csi-attacher container.
  zh:
    title: 磁盘正在分离，新的挂接需要等待
    why: Kubernetes 会重试。如果持续数分钟，说明驱动无法完成分离。
    fix: 等待两分钟；若仍未恢复，请查看驱动中 csi-attacher 容器的日志。
  next:
    - kubectl get volumeattachments
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : volume attachment is being deleted'

- id: attach-volume-being-deleted
  severity: critical
  role: cause
  speakers: any
  patterns: 'AttachVolume.… PersistentVolume "{volume}" is marked for deletion'
  en:
    title: somebody has deleted the PersistentVolume {volume}, so it is no longer attached
    why: It remains only until its claim is gone, and the deletion cannot be taken back.
    fix: To keep the data, set its reclaim policy to Retain before you delete the claim. Then create volume and claim again for the same disk.
  zh:
    title: PersistentVolume {volume} 已被删除，因此不再挂接
    why: 它只会保留到对应的 PVC 消失，而且删除无法撤销。
    fix: 要保留数据，请先将其回收策略改为 Retain，再删除 PVC，然后为同一磁盘重新创建卷和 PVC。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : PersistentVolume "pvc-2" is marked for deletion'

- id: attach-not-reported-yet
  severity: info
  role: state
  speakers: any
  patterns:
    - 'Volume not attached according to node status for volume "{volume}"'
    - "Volume has not been added to the list of VolumesInUse in the node's volume status for volume \"{volume}\""
  matches_info: true
  en:
    title: the disk {volume} is not attached yet; the kubelet waits for it
    why: This is normal for some seconds while the controller attaches the disk. It is tried again.
    fix: Nothing to do if the pod starts. Otherwise look for an event FailedAttachVolume of the pod.
  zh:
    title: 磁盘 {volume} 尚未挂接，kubelet 正在等待
    why: 控制器挂接磁盘期间，持续几秒属于正常，会自动重试。
    fix: 如果 Pod 能启动，则无需处理。否则请查看 Pod 的 FailedAttachVolume 事件。
  next:
    - kubectl get volumeattachments
  samples:
    - 'Volume not attached according to node status for volume "pvc-3f6b1c9e" (UniqueName: "kubernetes.io/csi/ebs.csi.aws.com^vol-0a1b") pod "db-0" (UID: "0f7a")'

# Mounting.

- id: mount-driver-not-registered
  severity: critical
  role: cause
  speakers: any
  superseded_by: csi-node-plugin-missing-on-node
  patterns:
    - 'driver name {driver} not found in the list of registered CSI drivers'
    - 'CSINode {node} does not contain driver {driver}'
    - 'has no NodeID annotation'
  en:
    title: the storage driver {driver|of the volume} does not run on this node
    why: Its node plugin is missing there, crashes, or has only just started.
    fix: Check that the driver is installed and its DaemonSet has a ready pod on every node. Taints often keep it away.
  zh:
    title: 该节点上没有运行 {driver|该卷的} 存储驱动
    why: 其节点插件在该节点上缺失、崩溃或刚刚启动。
    fix: 确认已安装驱动，且其 DaemonSet 在每个节点上都有就绪的 Pod。污点常会使它无法调度。
  next:
    - kubectl get csinodes
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name ebs.csi.aws.com not found in the list of registered CSI drivers'
    - 'failed to attach: node "node-1" has no NodeID annotation'

- id: csi-lifecycle-mode
  severity: critical
  role: cause
  speakers: any
  patterns: 'volume mode "{mode}" not supported by driver {driver}'
  en:
    title: the storage driver {driver} declares no support for volumes of the kind {mode}
    why: A CSIDriver object that an old release has left behind may lack Persistent.
    fix: For Persistent, delete the CSIDriver object and apply the driver's current manifests. For Ephemeral, use a claim instead.
  zh:
    title: 存储驱动 {driver} 未声明支持 {mode} 类型的卷
    why: 旧版本遗留的 CSIDriver 对象可能缺少 Persistent。
    fix: 如果是 Persistent，删除该 CSIDriver 对象并应用驱动的最新清单；如果是 Ephemeral，请改用 PVC。
  next:
    - kubectl describe csidriver {driver}
  samples:
    - 'volume mode "Persistent" not supported by driver ebs.csi.aws.com (only supports [])'

- id: cloud-provider-not-set
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cloud Provider. GetCloudProvider returned'
    - 'failed to get GCE GCECloudProvider with error'
  en:
    title: this cluster runs without the cloud provider that the volume needs
    why: kube-controller-manager was started without --cloud-provider.
    fix: In that cloud, install its CSI driver and use a StorageClass of it. Elsewhere choose another kind of volume.
  zh:
    title: 该集群没有启用此卷所需的云提供商
    why: kube-controller-manager 启动时没有设置 --cloud-provider。
    fix: 在该云平台上，请安装其 CSI 驱动并使用对应的 StorageClass；否则请改用其他类型的卷。
  next:
    - kubectl get storageclasses
  samples:
    - 'AttachVolume.NewAttacher failed for volume "data" : failed to get GCE GCECloudProvider with error <nil>'

- id: mount-plugin-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unable to attach or mount volumes: … failed to get Plugin from volumeSpec … no volume plugin matched'
    - 'no volume plugin matched'
    - 'no volume plugin matched name: {driver}'
  en:
    title: this Kubernetes release no longer has the plugin for the volume's type
    why: Volumes of removed built-in drivers need a CSI driver now.
    fix: Install the CSI driver of the storage, and create a PersistentVolume of type csi for the same data.
  zh:
    title: 该 Kubernetes 版本已不包含此类卷的插件
    why: 内置驱动已移除，其卷现在需要 CSI 驱动。
    fix: 安装该存储的 CSI 驱动，并为同一份数据创建 csi 类型的 PersistentVolume。
  next:
    - kubectl get csidrivers
    - kubectl describe pv
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: failed to get Plugin from volumeSpec for volume "data" err=no volume plugin matched'

- id: claim-made-by-hand
  severity: critical
  role: cause
  speakers: any
  superseded_by: pvc-unbound
  patterns:
    - 'no volume plugin matched name: kubernetes.io/no-provisioner'
    - 'unbound PersistentVolumeClaims … kubernetes.io/no-provisioner'
    - 'unbound immediate PersistentVolumeClaims … kubernetes.io/no-provisioner'
  en:
    title: 'the claim waits for a PersistentVolume: its StorageClass does not create any'
    why: With kubernetes.io/no-provisioner, volumes are made by hand, and none that is free fits in size, access mode and class.
    fix: Create a matching PersistentVolume, or use a class with a provisioner.
  zh:
    title: PVC 在等待 PersistentVolume：其 StorageClass 不会自动创建卷
    why: 使用 kubernetes.io/no-provisioner 时需手动创建卷，而现有的空闲卷在大小、访问模式和类别上都不匹配。
    fix: 创建匹配的 PersistentVolume，或使用带制备器的 StorageClass。
  next:
    - kubectl get pv,storageclass
  samples:
    - 'no volume plugin matched name: kubernetes.io/no-provisioner'

- id: mount-operation-pending
  severity: warning
  role: state
  speakers: any
  superseded_by: claim-storage-silent
  patterns:
    - 'An operation with the given Volume ID {disk} already exists'
    - 'an operation with the given volume key {disk} already exists'
    - 'There is already an operation pending for this volume'
  en:
    title: an earlier attempt for the volume {disk|of the pod} still hangs
    why: This is only an effect; usually the storage does not answer (network, firewall, login).
    fix: Read the log of the driver on this node from the first attempt on, and check that the node reaches the storage.
  zh:
    title: 卷 {disk|该卷} 的前一次操作仍未完成
    why: 这只是后果；通常是存储没有响应（网络、防火墙、登录）。
    fix: 从第一次尝试开始查看该节点上驱动的日志，并确认节点能访问存储。
  next:
    - kubectl describe {object}
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Aborted desc = an operation with the given Volume ID 0001-0009-rook-ceph-0001 already exists'

- id: mount-storage-silent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.MountDevice failed for volume "{volume}" : rpc error: code = DeadlineExceeded'
    - 'MountVolume.SetUp failed for volume "{volume}" : rpc error: code = DeadlineExceeded'
    - 'MountVolume.MountDevice failed for volume "{volume}" : … context deadline exceeded'
  en:
    title: the storage did not answer in time when {volume} was to be mounted
    why: Most often the network or a firewall blocks it, or the storage is down or overloaded.
    fix: Check that the node reaches the storage, and read the log of the driver's pod on this node.
  zh:
    title: 挂载 {volume} 时存储没有及时响应
    why: 多半是网络或防火墙阻断，或存储停机、负载过高。
    fix: 确认节点能访问存储，并查看该节点上驱动 Pod 的日志。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: mount-timed-out
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [volume-mount-failed, volume-multi-attach, mount-missing-secret-cm, csi-node-plugin-missing-on-node]
  patterns:
    - 'Unable to attach or mount volumes: unmounted volumes=[{volumes...}], unattached volumes … timed out waiting for the condition'
    - 'Unable to attach or mount volumes: unmounted volumes=[{volumes...}], unattached volumes … context deadline exceeded'
    - 'Unable to mount volumes for pod … timeout expired waiting for volumes to attach or mount … unmounted volumes=[{volumes...}]. list of'
    - 'Unable to mount volumes for pod … timeout expired waiting for volumes to attach or mount'
    - 'timeout expired waiting for volumes to attach/mount for pod'
    - 'unmounted volumes=[{volumes...}], unattached volumes'
    - 'Unable to attach or mount volumes'
  en:
    title: the kubelet cannot attach or mount {volumes|the pod's volumes}
    why: The kubelet times out after two minutes. The reason is usually in another event of the pod, FailedAttachVolume or FailedMount.
    fix: Read the other events of the pod. If there are none, check the VolumeAttachment and the storage driver on this node.
  zh:
    title: kubelet 无法挂接或挂载 {volumes|Pod 的卷}
    why: kubelet 等待两分钟后超时。原因通常在 Pod 的其他事件（FailedAttachVolume 或 FailedMount）中。
    fix: 查看 Pod 的其他事件。如果没有，请检查 VolumeAttachment 和该节点上的存储驱动。
  next:
    - kubectl describe {object}
    - kubectl get volumeattachments
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data kube-api-access-7k2xq]: timed out waiting for the condition'
    - 'Unable to mount volumes for pod "db-0_shop(5c1a)": timeout expired waiting for volumes to attach or mount for pod "shop"/"db-0". list of unmounted volumes=[data]. list of unattached volumes=[data token]'

- id: flexvolume-no-json
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : invalid character {letter} looking for beginning of value'
    - 'MountVolume.MountDevice failed for volume "{volume}" : invalid character {letter} looking for beginning of value'
    - 'AttachVolume.Attach failed for volume "{volume}" : invalid character {letter} looking for beginning of value'
    - 'MountVolume.SetUp failed for volume "{volume}" : unexpected end of JSON input'
  en:
    title: 'the FlexVolume driver of {volume} answers with a plain message instead of JSON'
    why: The driver is a program on the node. Most often it or its shell prints an error, for instance that a command is missing.
    fix: Run the driver on the node and mend what it prints. FlexVolume is deprecated, so prefer a CSI driver.
  zh:
    title: '卷 {volume} 的 FlexVolume 驱动输出的是普通文本，而不是 JSON'
    why: 该驱动是节点上的一个程序。通常是它或其 shell 输出了错误，例如缺少某个命令。
    fix: 在节点上运行该驱动，解决它输出的错误。FlexVolume 已弃用，建议改用 CSI 驱动。
  next:
    - node: ls -R /usr/libexec/kubernetes/kubelet-plugins/volume/exec
      en: the drivers, each a program that `init` tests
      zh: 各驱动程序，可用 `init` 参数测试
  samples:
    - 'MountVolume.SetUp failed for volume "photos" : invalid character ''/'' looking for beginning of value'

- id: mount-program-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.{step} failed for volume "{volume}" … executable file not found in $PATH'
    - 'MountVolume.{step} failed for volume "{volume}" … executable file not found'
    - 'attacher.MountDevice failed: … executable file not found in $PATH'
    - 'failed to stage volume: … executable file not found in $PATH'
    - 'format of disk … executable file not found in $PATH'
  en:
    title: a program that {volume|the volume} needs to be formatted or mounted is missing
    why: The kubelet runs a program of the node, and a CSI driver one of its own image, such as mkfs.xfs.
    fix: Install it on every node, such as nfs-common for NFS, open-iscsi for iSCSI or ceph-common for Ceph. For a CSI driver use a newer image, or another fsType in the StorageClass.
  zh:
    title: 缺少格式化或挂载卷 {volume|所需} 的程序
    why: kubelet 调用节点上的程序，CSI 驱动则调用自身镜像中的程序，例如 mkfs.xfs。
    fix: 在每个节点上安装相应程序，例如 NFS 需要 nfs-common，iSCSI 需要 open-iscsi，Ceph 需要 ceph-common。如果是 CSI 驱动，请换用较新的镜像，或在 StorageClass 中改用其他 fsType。
  next:
    - run: kubectl describe pv {volume}
      en: its type
      zh: 它的类型
  samples:
    - 'MountVolume.WaitForAttach failed for volume "tea" : fail to check rbd image status with: (executable file not found in $PATH), rbd output: ()'
    - 'kubernetes.io/csi: attacher.MountDevice failed: rpc error: code = Internal desc = failed to stage volume: executable file not found in $PATH'

- id: mount-command-failed
  severity: critical
  role: outcome
  speakers: any
  patterns: 'mount failed: exit status {code}'
  unless: ['Output:']
  en:
    title: the node's mount command failed; the reason is missing here
    why: The lines after "Output:" tell it, and they are cut off in this text.
    fix: Read the whole event of the pod.
  zh:
    title: 节点上的挂载命令失败，此处缺少原因
    why: 原因在“Output:”之后的几行中，而这段文本没有包含。
    fix: 查看该 Pod 的完整事件。
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32'

- id: mount-fuse-ended
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'mount: transport endpoint is not connected'
    - 'stat {path}: transport endpoint is not connected'
    - 'cannot access {path}: Transport endpoint is not connected'
    - 'stat {path}: software caused connection abort'
    - '传输端点尚未连接'
  en:
    title: 'a mounted volume is dead: the FUSE process behind it has ended'
    why: Its driver pod was restarted or killed (ceph-fuse, s3fs, JuiceFS, GlusterFS).
    fix: Delete the pods on this node that use the volume, so that it is mounted again. If that fails, detach {path|the path} on the node with `umount -l`.
  zh:
    title: 已挂载的卷失效：其背后的 FUSE 进程已退出
    why: 驱动的 Pod 重启或被终止（ceph-fuse、s3fs、JuiceFS、GlusterFS）。
    fix: 删除该节点上使用此卷的 Pod，以便重新挂载。如果仍然失败，在节点上用 `umount -l` 卸载 {path|该路径}。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : stat /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-3f6b1c9e/globalmount: transport endpoint is not connected'

- id: mount-in-other-directory
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'stat {root}/volumes/kubernetes.io~csi/{volume}/mount: no such file or directory'
    - 'special device {root}/globalmount does not exist'
    - 'special device {root}/globalmount/{image} does not exist'
  en:
    title: the storage driver has not mounted the volume where the kubelet looks for it
    why: The driver was installed for another directory of the kubelet than the one in this path, as happens on MicroK8s and k0s, or its pod restarted and lost the mount.
    fix: Set the driver's kubelet directory to the part of the path before `/pods` or `/plugins`; Helm charts call it kubeletDir or similar. If it is right, delete the pod, so that the volume is mounted again.
  zh:
    title: 存储驱动没有把卷挂载到 kubelet 查找的位置
    why: 驱动安装时使用的 kubelet 目录与该路径不同（常见于 MicroK8s 和 k0s），或驱动的 Pod 重启后丢失了挂载。
    fix: 将驱动的 kubelet 目录设为该路径中 `/pods` 或 `/plugins` 之前的部分，Helm Chart 中通常称为 kubeletDir。如果设置无误，删除该 Pod 以便重新挂载。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'Error: stat /var/snap/microk8s/common/var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b1c9e/mount: no such file or directory'
    - 'mount: special device /var/lib/k0s/kubelet/plugins/kubernetes.io/csi/pv/pvc-3f6b1c9e/globalmount does not exist.'

- id: fuse-not-allowed
  severity: critical
  role: cause
  speakers: [pod, tool]
  patterns:
    - 'fuse: device not found'
    - 'fuse: mount failed: {reason...}'
    - 'fusermount: mount failed: {reason...}'
    - 'fusermount3: mount failed: {reason...}'
    - 'fusermount: fuse device not found'
    - 'fusermount3: fuse device not found'
  en:
    title: the container may not mount a file system with FUSE
    why: It lacks the device /dev/fuse or the right to mount.
    fix: Use a CSI driver, which mounts outside the pod. Otherwise the container must be privileged, and the node needs the module fuse.
  zh:
    title: 容器无法通过 FUSE 挂载文件系统
    why: 缺少设备 /dev/fuse，或没有挂载权限。
    fix: 改用在 Pod 之外挂载的 CSI 驱动。否则容器必须以特权模式运行，且节点需要 fuse 模块。
  next:
    - kubectl describe {object}
  samples:
    - 'fuse: device not found, try ''modprobe fuse'' first'

- id: mount-on-wrong-node
  severity: critical
  role: wrapper
  speakers: any
  patterns: 'MountVolume.NodeAffinity check failed for volume "{volume}"'
  en:
    title: the node affinity check failed for the volume {volume}
    why: The usual cause is that the volume's node affinity names another node or zone, and the pod bypassed the scheduler, for instance through `nodeName`.
    fix: Remove `nodeName` from the workload, so that the scheduler chooses a node that reaches the volume.
  zh:
    title: 卷 {volume} 未通过节点亲和性检查
    why: 常见原因是卷的节点亲和性指定了其他节点或可用区，而 Pod 绕过了调度器，例如设置了 `nodeName`。
    fix: 从工作负载中去掉 `nodeName`，由调度器选择能访问该卷的节点。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'MountVolume.NodeAffinity check failed for volume "disk-4" : no matching NodeSelectorTerms'

- id: mount-other-file-system
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to mount the volume as "{wanted}", it already contains {found...}. Mount error:'
    - 'failed to mount the volume as "{wanted}", it already contains {found...}. Mount error: … wrong fs type, bad option, bad superblock on {device}, missing codepage'
  en:
    title: 'the volume holds {found}, but it is to be mounted as {wanted}'
    why: Kubernetes does not format a disk that already holds something, so that no data is lost.
    fix: Set fsType to {found} if that is a file system with your data. If nobody needs what is there, delete the claim and create it again.
  zh:
    title: 卷中已有 {found}，却要以 {wanted} 挂载
    why: 为避免丢失数据，Kubernetes 不会格式化已有内容的磁盘。
    fix: 如果 {found} 是存有数据的文件系统，请将 fsType 改为它。如果其中的内容不再需要，请删除并重新创建 PVC。
  next:
    - kubectl describe pv
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-2" : rpc error: code = Internal desc = failed to mount the volume as "ext4", it already contains xfs. Mount error: mount failed: exit status 32'

- id: mount-needs-check
  severity: critical
  role: cause
  speakers: any
  patterns:
    - "'fsck' found errors on device {device} but could not correct them"
    - '{device}: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY'
    - 'mount … Structure needs cleaning'
    - 'cannot mount; probably corrupted filesystem on {device}'
  en:
    title: the file system {device|of the volume} is damaged and must be repaired by hand
    why: Usual causes are a node that crashed, or a disk that two nodes wrote to.
    fix: Stop the pod and take a snapshot of the disk first. Then repair it with fsck, or xfs_repair for XFS, while it is not mounted anywhere.
  zh:
    title: 文件系统 {device|（该卷）} 已损坏，需要手动修复
    why: 常见原因是节点崩溃，或两个节点同时写入了该磁盘。
    fix: 先停止 Pod 并为磁盘创建快照，再在未挂载的状态下用 fsck（XFS 用 xfs_repair）修复。
  next:
    - kubectl describe {object}
  samples:
    - "MountVolume.MountDevice failed for volume \"pvc-3f6b1c9e\" : rpc error: code = Internal desc = 'fsck' found errors on device /dev/sdb but could not correct them: /dev/sdb: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY."

- id: mount-refused-by-kernel
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'wrong fs type, bad option, bad superblock on {device}, missing codepage or helper program'
    - 'wrong fs type, bad option, bad superblock on {device}'
  unless: [nfs, cifs, "mount.<type>"]
  en:
    title: the node cannot mount {device} with this file system type and options
    why: It has another file system than fsType says, an unknown mount option, damage, or is a copy of an XFS volume beside its original.
    fix: Read the last lines of dmesg on the node. For a copy of an XFS volume add the mount option `nouuid`. Repair the disk only if dmesg reports damage.
  zh:
    title: 节点无法以该文件系统类型和选项挂载 {device}
    why: 实际文件系统与 fsType 不同、挂载选项未知、文件系统损坏，或它是 XFS 卷的副本且与原卷在同一节点。
    fix: 查看节点上 dmesg 的最后几行。如果是 XFS 卷的副本，请添加挂载选项 `nouuid`。只有 dmesg 报告损坏时才修复磁盘。
  next:
    - node: dmesg
      en: what the kernel objects to
      zh: 内核拒绝的原因
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/globalmount: wrong fs type, bad option, bad superblock on /dev/sdb, missing codepage or helper program, or other error.'

- id: mount-type-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - "mount … unknown filesystem type '{type}'"
  en:
    title: the node does not know the file system type {type}
    why: The kernel module or the mount program for {type} is not installed on this node.
    fix: Install the package of {type} on every node, or correct fsType.
  zh:
    title: 节点不支持文件系统类型 {type}
    why: 该节点没有安装 {type} 的内核模块或挂载程序。
    fix: 在每个节点上安装 {type} 的软件包，或修正 fsType。
  next:
    - node: cat /proc/filesystems
      en: which types the kernel knows now
      zh: 内核当前支持的类型
  samples:
    - "MountVolume.SetUp failed for volume \"data\" : mount failed: exit status 32 Output: mount: /var/lib/kubelet/pods/0f7a/volumes/data: unknown filesystem type 'glusterfs'."

- id: mount-device-busy
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'mount: {path} {device} already mounted or mount point busy'
    - '{device} already mounted or mount point busy'
    - '{device} is apparently in use by the system'
    - '{device} is in use. e2fsck: Cannot continue, aborting'
    - '{device} is mounted. e2fsck: Cannot continue, aborting'
    - 'e2fsck: Cannot continue, aborting'
  en:
    title: '{device|The disk} is in use by something else on the node'
    why: Very often multipathd has taken it over; LVM or a manual mount do the same.
    fix: See with lsblk what holds the disk. Exclude the disks of Kubernetes from multipath in /etc/multipath.conf, then restart multipathd.
  zh:
    title: 节点上有其他程序占用了 {device|该磁盘}
    why: 最常见的是被 multipathd 接管，LVM 或手动挂载也会如此。
    fix: 用 lsblk 查看占用者。在 /etc/multipath.conf 中排除 Kubernetes 的磁盘，然后重启 multipathd。
  next:
    - node: lsblk
      en: what holds the disk
      zh: 磁盘的占用者
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/globalmount: /dev/sdb already mounted or mount point busy.'
    - '/dev/sdb is apparently in use by the system; will not make a filesystem here!'
    - "'fsck' failed: fsck from util-linux 2.39 /dev/sdb is in use. e2fsck: Cannot continue, aborting."

- id: unmount-busy
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'umount: {path}: target is busy'
    - 'UnmountVolume.TearDown failed … device or resource busy'
    - 'UnmountDevice failed … device or resource busy'
    - 'error cleaning subPath mounts for volume … device or resource busy'
    - 'error cleaning subPath mounts for volume … device is busy'
  en:
    title: a volume cannot be unmounted, because a process still uses it
    why: Often an agent for backup, monitoring or security has files open. The pod stays Terminating.
    fix: Find the process on the node and end it. An agent that mounts the whole host needs mountPropagation HostToContainer.
  zh:
    title: 仍有进程在使用卷，无法卸载
    why: 常见的是备份、监控或安全代理仍打开着文件。Pod 因此停在 Terminating。
    fix: 在节点上找到并结束该进程。挂载整个主机目录的代理需要设置 mountPropagation 为 HostToContainer。
  next:
    - node: fuser -vm {path}
      en: which processes use it
      zh: 正在使用它的进程
  samples:
    - 'umount: /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b1c9e/mount: target is busy.'

- id: unmount-volume-unknown
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'UnmountVolume.TearDown failed … volume not mounted'
    - 'UnmountVolume.TearDown failed … code = NotFound'
    - 'GRPC error: … desc = volume not mounted'
  en:
    title: a volume cannot be cleaned up, because its driver no longer finds it
    why: The driver should count this as done. As it reports an error, the kubelet repeats it and the pod stays Terminating.
    fix: Update the storage driver.
  zh:
    title: 卷无法清理：存储驱动已找不到该卷
    why: 驱动本应视为已完成，却返回了错误，因此 kubelet 不断重试，Pod 停留在 Terminating 状态。
    fix: 升级存储驱动。
  samples:
    - 'UnmountVolume.TearDown failed for volume "data" : kubernetes.io/csi: Unmounter.TearDownAt failed: rpc error: code = NotFound desc = volume not mounted'

- id: unmount-data-file-missing
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'failed to open volume data file [{path}]'
    - 'vol_data.json: no such file or directory'
  en:
    title: the kubelet cannot clean up the volume of a pod that is gone
    why: After a crash or on a full disk its file vol_data.json was lost. The disk may stay attached.
    fix: 'Look whether something is still mounted below that pod''s directory and unmount it. Only then remove the empty directories: a mounted volume would lose its data.'
  zh:
    title: kubelet 无法清理已消失 Pod 的卷
    why: 因崩溃或磁盘写满，缺少了 vol_data.json 文件。磁盘可能一直保持挂接。
    fix: 检查该 Pod 的目录下是否仍有挂载并将其卸载，然后才能删除空目录，否则会丢失已挂载卷中的数据。
  next:
    - node: 'grep /var/lib/kubelet/pods /proc/mounts'
      en: what is still mounted
      zh: 仍然挂载的内容
  samples:
    - 'UnmountVolume.NewUnmounter error for volume "data": kubernetes.io/csi: unmounter failed to load volume data file [/var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b/mount]: kubernetes.io/csi: failed to open volume data file [/var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b/vol_data.json]: open /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b/vol_data.json: no such file or directory'

- id: volume-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'AttachVolume.… "{volume}" : {reason...}'
    - 'AttachVolume.… "{volume}" : … desc = {reason...}'
    - 'MountVolume.… "{volume}" : {reason...}'
    - 'MountVolume.… "{volume}" : … desc = {reason...}'
    - 'MountVolume.… "{volume}" : … Output: {reason...}'
    - 'MapVolume.… "{volume}" : {reason...}'
  unless: [succeeded, UnmountVolume., UnmapVolume.]
  en:
    title: the volume {volume} cannot be attached or mounted
    why: 'The node or the storage gives this reason: {reason}.'
    fix: Fix what the message names; the kubelet tries again by itself.
  zh:
    title: 卷 {volume} 无法挂接或挂载
    why: 节点或存储给出的原因：{reason}。
    fix: 消除该原因后，kubelet 会自动重试。
  next:
    - kubectl describe {object}
    - kubectl get pv {volume}
  samples:
    - 'MountVolume.SetUp failed for volume "bpf-maps" : mkdir /sys/fs/bpf: operation not permitted'
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = Internal desc = shelf 4 is locked'

# Owners of files.

- id: volume-ownership-slow
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Setting volume ownership for {path} is taking longer than expected'
    - 'If the volume has a lot of files then setting volume ownership could be slow'
  matches_info: true
  en:
    title: the pod starts slowly, because the owner of every file in the volume is set first
    why: With millions of files this takes many minutes at each start.
    fix: Set `fsGroupChangePolicy` to OnRootMismatch in the pod's securityContext. Then this happens only when the top directory has another owner.
  zh:
    title: Pod 启动缓慢：正在逐个设置卷中文件的属主
    why: 文件达到数百万时，每次启动都需要很多分钟。
    fix: 在 Pod 的 securityContext 中把 `fsGroupChangePolicy` 设为 OnRootMismatch，仅当根目录属主不符时才会执行。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.securityContext}'
      en: the present setting
      zh: 当前设置
  samples:
    - 'Setting volume ownership for 0f7a/volumes/kubernetes.io~csi/pvc-3f6b/mount is taking longer than expected, consider using OnRootMismatch - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'

- id: volume-ownership-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'applyFSGroup failed for vol {volume}: {reason...}'
  en:
    title: the kubelet cannot change the owner of files in the volume {volume}
    why: 'The pod sets fsGroup, but the storage refused: {reason}.'
    fix: Remove fsGroup from the pod and set the owner on the storage side. If the reason is an input/output error, check the disk.
  zh:
    title: kubelet 无法更改卷 {volume} 中文件的属主
    why: Pod 设置了 fsGroup，但存储拒绝了更改：{reason}。
    fix: 去掉 Pod 的 fsGroup，在存储一侧设置属主。如果原因是 input/output error，请检查磁盘。
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "pvc-3f6b1c9e" : applyFSGroup failed for vol pvc-3f6b1c9e: lchown /var/lib/kubelet/pods/0f7a/mount/data: operation not permitted'

# Growing.

- id: resize-waits-for-driver
  severity: info
  role: state
  speakers: any
  patterns:
    - 'waiting for an external controller to expand this PVC'
    - "didn't find a plugin capable of expanding the volume; waiting for an external controller"
  en:
    title: the storage driver is to enlarge the volume; this message is normal
    why: If the size does not change within minutes, the driver has no resizer, or it fails.
    fix: Nothing to do if the claim shows the new size. Otherwise read the events of the claim and the log of the csi-resizer container.
  zh:
    title: 卷的扩容由存储驱动完成，该消息属于正常
    why: 如果几分钟后大小仍未变化，说明驱动没有 resizer，或它执行失败。
    fix: PVC 已显示新大小时无需处理。否则请查看 PVC 的事件和 csi-resizer 容器的日志。
  next:
    - kubectl get pvc{in}
  samples:
    - 'waiting for an external controller to expand this PVC'

- id: resize-waits-for-mount
  severity: info
  role: state
  speakers: any
  patterns:
    - 'Require file system resize of volume on node'
    - 'Waiting for user to (re-)start a pod to finish file system resize of volume on node'
  en:
    title: the disk is larger already; its file system grows when a pod mounts it
    why: Some drivers do so only after the pod has started again.
    fix: If the claim still shows the old size after some minutes, restart the pod that uses it.
  zh:
    title: 磁盘已扩容，文件系统会在 Pod 挂载时扩大
    why: 有些驱动需要 Pod 重新启动后才能完成。
    fix: 如果几分钟后 PVC 仍显示原大小，请重启使用它的 Pod。
  next:
    - kubectl get pvc{in}
  samples:
    - 'Require file system resize of volume on node'

- id: resize-failed
  severity: warning
  role: wrapper
  speakers: any
  superseded_by: pvc-resize-failed
  patterns:
    - 'resize volume "{volume}" by resizer "{driver}" failed: {reason...}'
    - 'resize volume {volume} failed: {reason...}'
    - 'NodeExpandVolume failed for volume "{volume}" {reason...}'
    - 'NodeExpandVolume failed for volume "{volume}": {reason...}'
  en:
    title: '{driver|the storage driver} cannot enlarge {volume}'
    why: 'The resize failed with this error: {reason}. The volume keeps working with its old size.'
    fix: Remove the reason named there. Quota, the largest size of the disk type and missing permissions are the usual ones.
  zh:
    title: '{driver|存储驱动} 无法扩容 {volume}'
    why: 扩容失败，错误为：{reason}。该卷仍以原大小正常工作。
    fix: 消除其中给出的原因。常见的是配额、磁盘类型的最大容量和权限不足。
  next:
    - kubectl describe pvc{in}
  samples:
    - 'resize volume "pvc-3f6b1c9e" by resizer "disk.csi.azure.com" failed: rpc error: code = Internal desc = failed to resize disk'

- id: resize-storage-silent
  severity: warning
  role: cause
  speakers: any
  patterns: 'resize volume "{volume}" by resizer "{driver}" failed: … context deadline exceeded'
  en:
    title: the storage has not enlarged the volume in time; {driver} tries again
    why: Large disks take longer than one attempt. The volume keeps working with its old size.
    fix: Look after some minutes whether the claim shows the new size. If not, read the log of the driver's controller.
  zh:
    title: 存储未能及时完成扩容，{driver} 会重试
    why: 大磁盘的扩容时间可能超过一次尝试的时限。该卷仍以原大小正常工作。
    fix: 几分钟后查看 PVC 是否已显示新的大小。如果没有，请查看驱动控制器的日志。
  next:
    - kubectl get pvc{in}
  samples:
    - 'resize volume "pvc-2" by resizer "disks.example" failed: rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: resize-unsupported
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'found CSI plugin {driver} to not support node expansion'
  en:
    title: the storage driver {driver} cannot resize a volume on the node
    why: The size of the volume differs from the one in the status of its claim, so the kubelet tries to expand it before each mount.
    fix: Make the capacity of the PersistentVolume and the size of the claim agree again. To get more space, copy the data to a larger claim.
  zh:
    title: 存储驱动 {driver} 无法在节点上为卷扩容
    why: 卷的容量与 PVC 状态中的容量不一致，因此 kubelet 每次挂载前都会尝试扩容。
    fix: 让 PersistentVolume 的容量与 PVC 的大小恢复一致。如需更多空间，请把数据复制到更大的 PVC。
  next:
    - run: kubectl get pv,pvc{all}
      en: the sizes of the volume and its claim
      zh: 卷及其 PVC 的容量
  samples:
    - 'Expander.NodeExpand found CSI plugin kubernetes.io/csi/files.example.com to not support node expansion'

- id: resize-not-allowed
  severity: warning
  role: cause
  speakers: any
  patterns: 'only dynamically provisioned pvc can be resized'
  en:
    title: the StorageClass of the claim does not allow volumes to grow
    why: It lacks allowVolumeExpansion, or the volume was created by hand and has no class.
    fix: If the driver can enlarge volumes, set allowVolumeExpansion to true in the StorageClass and try again.
  zh:
    title: 该 PVC 的 StorageClass 不允许扩容
    why: StorageClass 没有设置 allowVolumeExpansion，或该卷由人工创建、没有存储类。
    fix: 如果驱动支持扩容，在 StorageClass 中将 allowVolumeExpansion 设为 true 后重试。
  next:
    - kubectl get storageclass
  samples:
    - 'persistentvolumeclaims "data" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'

# Snapshots and copies.

- id: snapshot-no-default-class
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'cannot find default snapshot class'
    - '{count} default snapshot classes were found'
  en:
    title: the snapshot names no VolumeSnapshotClass, and there is no single default for its driver
    why: Without a class in the snapshot, its driver needs exactly one with the annotation for the default.
    fix: Set volumeSnapshotClassName in the snapshot, or annotate one class with `snapshot.storage.kubernetes.io/is-default-class`.
  zh:
    title: 快照没有指定 VolumeSnapshotClass，驱动也没有唯一的默认类
    why: 快照没有指定类时，其驱动需要恰好一个带默认注解的类。
    fix: 在快照中设置 volumeSnapshotClassName，或为一个类添加注解 `snapshot.storage.kubernetes.io/is-default-class`。
  next:
    - kubectl get volumesnapshotclass
  samples:
    - 'Failed to set default snapshot class with error cannot find default snapshot class'

- id: snapshot-class-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'volumesnapshotclass.snapshot.storage.k8s.io "{class}" not found'
  en:
    title: the VolumeSnapshotClass {class} does not exist
    why: The snapshot names it, so no snapshot is taken.
    fix: Create the class, or name one that exists.
  zh:
    title: VolumeSnapshotClass {class} 不存在
    why: 快照引用了该类，因此不会创建快照。
    fix: 创建该类，或改用已有的类。
  next:
    - kubectl get volumesnapshotclass
  samples:
    - 'failed to retrieve snapshot class csi-snap from the informer: "volumesnapshotclass.snapshot.storage.k8s.io \"csi-snap\" not found"'

- id: snapshot-not-csi
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'cannot find CSI PersistentVolumeSource for volume {volume}'
  en:
    title: no snapshot can be taken of {volume}, because it does not come from a CSI driver
    why: Snapshots exist only for volumes of CSI drivers. Volumes of type hostPath, local or nfs have none.
    fix: Back up the files instead, or move the data to a claim of a CSI driver that supports snapshots.
  zh:
    title: 卷 {volume} 不是由 CSI 驱动提供的，无法创建快照
    why: 只有 CSI 驱动的卷支持快照，hostPath、local 或 nfs 类型的卷不支持。
    fix: 改为备份文件，或把数据迁移到支持快照的 CSI 驱动的 PVC。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'Failed to create snapshot content with error cannot find CSI PersistentVolumeSource for volume data-1'

- id: snapshot-content-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'VolumeSnapshotContent is missing'
    - 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'
  unless: [restore size]
  en:
    title: the VolumeSnapshotContent that the snapshot names is missing, or belongs to another snapshot
    why: Without it no volume can be created from the snapshot. Just after creation the message may pass by itself.
    fix: Create the VolumeSnapshotContent with the name and namespace of this snapshot in volumeSnapshotRef, or take a new snapshot.
  zh:
    title: 快照引用的 VolumeSnapshotContent 不存在，或属于另一个快照
    why: 缺少它就无法从该快照创建卷。如果刚刚创建，该消息可能会自行消失。
    fix: 创建 VolumeSnapshotContent，并在 volumeSnapshotRef 中写明该快照的名称和命名空间；或重新创建快照。
  next:
    - kubectl get volumesnapshotcontent
  samples:
    - 'VolumeSnapshotContent is missing'
    - 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'

- id: snapshot-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to take snapshot of the volume {disk}: {reason...}'
    - 'Failed to create snapshot content with error {reason...}'
    - 'Failed to check and update snapshot content: {reason...}'
  en:
    title: 'the snapshot cannot be used: {reason}'
    why: The volume itself is not affected.
    fix: Remove the reason named there. The controller tries again by itself.
  zh:
    title: 快照不可用：{reason}
    why: 卷本身不受影响。
    fix: 消除其中给出的原因，控制器会自动重试。
  next:
    - kubectl get volumesnapshot{all}
    - kubectl get volumesnapshotclass
  samples:
    - 'Failed to create snapshot content with error snapshot controller failed to update db-daily on API server: cannot get claim from snapshot'

- id: snapshot-not-ready
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'DataSource Type VolumeSnapshot … snapshot {snapshot} is not Ready'
    - 'DataSource Type VolumeSnapshot … snapshot {snapshot} is being deleted'
    - 'error getting snapshot {snapshot} from api server'
  en:
    title: the new volume waits for the snapshot {snapshot}, which is not ready or missing
    why: A claim can be filled only from a snapshot that has been completed, in the claim's own namespace.
    fix: Check that READYTOUSE is true for the snapshot. If it is missing, correct the dataSource of the claim.
  zh:
    title: 新卷在等待快照 {snapshot}，该快照未就绪或不存在
    why: 只有同一命名空间中已完成的快照才能用来填充 PVC。
    fix: 确认该快照的 READYTOUSE 为 true。如果不存在，请修正 PVC 的 dataSource。
  next:
    - kubectl get volumesnapshot{in}
  samples:
    - 'failed to provision volume with StorageClass "gp3": error getting handle for DataSource Type VolumeSnapshot by Name db-daily: snapshot db-daily is not Ready'

- id: clone-too-small
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'requested volume size {size} is less than the size {least} for the source snapshot {source}'
    - 'new PVC request must be greater than or equal in size to the specified PVC data source'
  en:
    title: the new claim is smaller than {source|the volume that it is copied from}
    why: The copy needs at least as much space as its source.
    fix: Create the claim again with at least the size of the source.
  zh:
    title: 新的 PVC 小于其数据来源 {source|（源卷）}
    why: 副本所需的空间不能小于来源。
    fix: 以不小于来源的大小重新创建 PVC。
  next:
    - kubectl get volumesnapshot,pvc{in}
  samples:
    - 'failed to provision volume with StorageClass "gp3": error getting handle for DataSource Type VolumeSnapshot by Name db-daily: requested volume size 5368709120 is less than the size 10737418240 for the source snapshot db-daily'

- id: volume-delete-by-hand
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'no deletable volume plugin matched'
    - 'host_path deleter only supports /tmp/.+ but received provided {path}'
  en:
    title: Kubernetes cannot delete the data of this volume, so the volume stays as Failed
    why: It was made by hand with the reclaim policy Delete, which needs a driver that created the volume.
    fix: Save or delete the data yourself, then delete the PersistentVolume. Give volumes made by hand the policy Retain.
  zh:
    title: Kubernetes 无法删除该卷的数据，卷停留在 Failed 状态
    why: 该卷由人工创建，回收策略却是 Delete，而该策略只适用于由驱动创建的卷。
    fix: 自行备份或删除数据，再删除该 PersistentVolume。人工创建的卷应使用 Retain 策略。
  next:
    - kubectl get pv
  samples:
    - 'error getting deleter volume plugin for volume "photos": no deletable volume plugin matched'
    - 'host_path deleter only supports /tmp/.+ but received provided /srv/photos'

- id: volume-delete-still-attached
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'persistentvolume {volume} is still attached to node {node}'
  en:
    title: the volume {volume} is to be deleted, but is still attached to {node}
    why: Kubernetes tries again; it lasts only if the node is down or a pod still runs there.
    fix: If it stays so for more than ten minutes, check the node {node} and the attachment.
  zh:
    title: 卷 {volume} 待删除，但仍挂接在 {node} 上
    why: Kubernetes 会重试；只有节点宕机或仍有 Pod 运行时才会持续。
    fix: 如果超过十分钟仍如此，请检查节点 {node} 和挂接情况。
  next:
    - kubectl get volumeattachments
    - kubectl get node {node}
  samples:
    - 'persistentvolume pvc-3f6b1c9e is still attached to node node-1'

# Secrets from outside.

- id: secrets-store-class-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to get secretproviderclass {class}'
    - 'secretproviderclasses.secrets-store.csi.x-k8s.io "{class}" not found'
  en:
    title: the SecretProviderClass {class} does not exist
    why: The pod mounts secrets from a vault through this object, which must be in the pod's own namespace.
    fix: Create the SecretProviderClass there, or correct its name in the volume of the workload.
  zh:
    title: SecretProviderClass {class} 不存在
    why: Pod 通过该对象挂载密钥库中的 Secret，它必须位于 Pod 所在的命名空间。
    fix: 在该命名空间创建 SecretProviderClass，或修正工作负载卷中的名称。
  next:
    - kubectl get secretproviderclass{in}
  samples:
    - 'MountVolume.SetUp failed for volume "vault" : rpc error: code = Unknown desc = failed to get secretproviderclass shop/web-vault, error: SecretProviderClass.secrets-store.csi.x-k8s.io "web-vault" not found'

- id: secrets-store-provider-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to mount secrets store objects for pod … error connecting to provider "{provider}": provider not found'
    - 'error connecting to provider "{provider}": provider not found'
    - 'provider not found: provider "{provider}"'
  en:
    title: the provider {provider} of the Secrets Store driver does not run on this node
    why: The driver needs a second DaemonSet for each vault, such as that of Azure, AWS, Google Cloud or HashiCorp Vault.
    fix: Install the provider {provider}, or find out why its pod on this node is missing.
  zh:
    title: Secrets Store 驱动的提供程序 {provider} 没有在该节点上运行
    why: 每种密钥库（Azure、AWS、Google Cloud 或 HashiCorp Vault）都需要另外一个 DaemonSet。
    fix: 安装提供程序 {provider}，或查明该节点上缺少其 Pod 的原因。
  next:
    - kubectl get daemonsets -A
  samples:
    - 'MountVolume.SetUp failed for volume "vault" : rpc error: code = Unknown desc = failed to mount secrets store objects for pod shop/web-0, err: error connecting to provider "azure": provider not found'

- id: secrets-store-refused
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused]
  patterns:
    - 'failed to mount secrets store objects for pod {who}, err: {reason...}'
  en:
    title: the Secrets Store driver cannot mount the pod's secrets
    why: 'The error is: {reason}. The usual cause is that the pod''s identity may not read the vault, or that a secret of that name does not exist.'
    fix: Check the identity and the names in the SecretProviderClass, and the access rules of the vault.
  zh:
    title: Secrets Store 驱动无法挂载 Pod 的密钥
    why: 错误为：{reason}。常见原因是 Pod 的身份无权读取密钥库，或其中没有该名称的密钥。
    fix: 检查 SecretProviderClass 中的身份和名称，以及密钥库的访问规则。
  next:
    - kubectl get secretproviderclass{in}
  samples:
    - 'MountVolume.SetUp failed for volume "vault" : rpc error: code = Unknown desc = failed to mount secrets store objects for pod shop/web-0, err: rpc error: code = Unknown desc = failed to get keyvault client: 403 Forbidden'
