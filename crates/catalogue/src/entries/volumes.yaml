# Volumes: claims, attaching, mounting, drivers.
# docs/catalogue.md describes the format.

# What the volume is made of is missing.

- id: mount-secret-missing
  source: kubernetes/kubernetes pkg/volume/secret/secret.go
  severity: critical
  site: [kubelet, config]
  role: cause
  certain: true
  speakers: any
  superseded_by: mount-missing-secret-cm
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : … secret "{secret}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : … secrets "{secret}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : secret "{secret}" not found'
  brief: [Secret not found, 找不到 Secret]
  en:
    title: 'the pod mounts the Secret {secret}, which does not exist'
    why: A pod can mount only Secrets in its own namespace. For a storage driver's credentials, the PersistentVolume specifies the namespace.
    fix: Create the Secret {secret} in that namespace, or correct the name in the workload.
  zh:
    title: Pod 挂载的 Secret {secret} 不存在
    why: Pod 只能挂载其所在命名空间中的 Secret。如果是存储驱动的凭据，命名空间由 PersistentVolume 指定。
    fix: 在该命名空间中创建 Secret {secret}，或在工作负载中修正名称。
  next:
    - kubectl get secrets{in}
  samples:
    - 'MountVolume.SetUp failed for volume "tls" : secret "web-tls" not found'

- id: mount-configmap-missing
  source: kubernetes/kubernetes pkg/volume/configmap/configmap.go
  severity: critical
  site: [kubelet, config]
  role: cause
  certain: true
  speakers: any
  superseded_by: mount-missing-secret-cm
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : … configmap "{configmap}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : … configmaps "{configmap}" not found'
    - 'MountVolume.SetUp failed for volume "{volume}" : configmap "{configmap}" not found'
  brief: [ConfigMap not found, 找不到 ConfigMap]
  en:
    title: 'the pod mounts the ConfigMap {configmap}, which does not exist'
    why: A pod can mount only ConfigMaps in its own namespace.
    fix: Create the ConfigMap {configmap} in that namespace, or correct the name in the workload.
  zh:
    title: Pod 挂载的 ConfigMap {configmap} 不存在
    why: Pod 只能挂载其所在命名空间中的 ConfigMap。
    fix: 在该命名空间中创建 ConfigMap {configmap}，或在工作负载中修正名称。
  next:
    - kubectl get configmaps{in}
  samples:
    - 'MountVolume.SetUp failed for volume "config" : configmap "web-config" not found'

- id: mount-key-missing
  source: kubernetes/kubernetes pkg/volume/secret/secret.go; kubernetes/kubernetes pkg/volume/configmap/configmap.go
  severity: critical
  site: [kubelet, config]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'references non-existent secret key: {key}'
    - 'references non-existent config key: {key}'
  brief: [Key not found, 找不到键]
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
  source: kubernetes/kubernetes pkg/kubelet/util/manager/watch_based_manager.go
  severity: harmless
  site: [kubelet, config]
  role: noise
  speakers: any
  patterns:
    - 'object "{namespace}"/"{object_name}" not registered'
  en:
    title: 'the kubelet is not currently tracking {object_name}'
    why: This is normal just after a pod terminates or the kubelet restarts.
    fix: Ignore this unless the pod is still waiting after a few minutes.
  zh:
    title: 'kubelet 当前没有跟踪 {object_name}'
    why: Pod 刚结束或 kubelet 刚重启时属于正常。
    fix: 无需处理，除非几分钟后 Pod 仍在等待。
  samples:
    - 'MountVolume.SetUp failed for volume "kube-api-access-7k2xq" : object "shop"/"kube-root-ca.crt" not registered'

- id: mount-cache-not-synced
  source: kubernetes/kubernetes pkg/kubelet/util/manager/watch_based_manager.go
  severity: info
  site: [kubelet, config]
  role: state
  speakers: any
  patterns:
    - 'failed to sync configmap cache: timed out waiting for the condition'
    - 'failed to sync secret cache: timed out waiting for the condition'
  en:
    title: the kubelet timed out syncing a Secret or ConfigMap and will retry
    why: Repeated timeouts suggest that the API server is slow or unreachable from the node.
    fix: Ignore this if the pod is now running. Otherwise check the node and its kubelet log.
  zh:
    title: kubelet 同步 Secret 或 ConfigMap 超时，会自动重试
    why: 反复超时说明 API Server 可能响应缓慢，或从该节点不可达。
    fix: 如果 Pod 已经运行，则无需处理。否则请检查节点及其 kubelet 的日志。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'MountVolume.SetUp failed for volume "config" : failed to sync configmap cache: timed out waiting for the condition'

- id: mount-service-account-missing
  source: kubernetes/kubernetes pkg/kubelet/token/token_manager.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : … failed to fetch token: serviceaccounts "{account}" not found'
    - 'failed to fetch token: serviceaccounts "{account}" not found'
  en:
    title: the ServiceAccount {account} no longer exists
    why: Usually it was deleted after the pod was created, for example by a Helm hook or a reinstallation.
    fix: 'Recreate the ServiceAccount {account}, or set a different serviceAccountName in the workload.'
  zh:
    title: ServiceAccount {account} 已不存在
    why: 通常是它在 Pod 创建之后被删除，例如被 Helm 钩子或重新安装删除。
    fix: '重新创建 ServiceAccount {account}，或在工作负载中设置其他 serviceAccountName。'
  next:
    - kubectl get serviceaccounts{in}
  samples:
    - 'MountVolume.SetUp failed for volume "kube-api-access-7k2xq" : failed to fetch token: serviceaccounts "shop-web" not found'

- id: mount-local-path-missing
  source: kubernetes/kubernetes pkg/volume/util/hostutil/hostutil.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.NewMounter initialization failed for volume "{volume}" : path "{path}" does not exist'
  brief: [Volume path not found, 找不到卷的路径]
  en:
    title: 'the kubelet cannot find the path {path} of the local volume {volume} on this node'
    why: Usually it was not created or mounted on this node, or the volume's node affinity names the wrong node. If the kubelet runs in a container (RKE1, Talos), the path must also be mounted into that container.
    fix: Create the directory or mount the disk on the node. If the data is on another node, recreate the PersistentVolume with the correct node affinity, after setting its reclaim policy to Retain.
  zh:
    title: 'kubelet 在该节点上找不到本地卷 {volume} 的路径 {path}'
    why: 通常是它没有在该节点上创建或挂载，或者卷的节点亲和性指定了错误的节点。如果 kubelet 运行在容器中（RKE1、Talos），还须把该路径挂载到这个容器中。
    fix: 在节点上创建该目录或挂载磁盘。如果数据在其他节点上，请先把回收策略设为 Retain，再以正确的节点亲和性重建 PersistentVolume。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'MountVolume.NewMounter initialization failed for volume "data-1" : path "/mnt/disks/data" does not exist'

- id: mount-host-read-only
  source: kubernetes/kubernetes pkg/volume/hostpath/host_path.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'MountVolume.SetUp failed for volume "{volume}" : mkdir {path}: read-only file system'
  brief: [Node file system is read-only, 节点的文件系统只读]
  en:
    title: 'the kubelet cannot create {path} because the node''s file system is read-only'
    why: Immutable systems such as Talos and Container-Optimized OS have only a few writable directories. On other systems, disk errors may have caused a read-only remount.
    fix: Use a writable directory, usually under /var. If the path should be writable, check the node's disk.
  zh:
    title: '节点的文件系统为只读，kubelet 无法创建 {path}'
    why: Talos、Container-Optimized OS 等不可变系统只有少数目录可写。在其他系统上，可能是磁盘错误导致文件系统被重新挂载为只读。
    fix: 改用可写的目录，通常位于 /var 下。如果该路径本应可写，请检查节点的磁盘。
  next:
    - run: kubectl get nodes -o wide
      en: each node's operating system
      zh: 各节点的操作系统
  samples:
    - 'MountVolume.SetUp failed for volume "photos" : mkdir /srv/photos: read-only file system'

- id: mount-host-socket-missing
  source: kubernetes/kubernetes pkg/volume/hostpath/host_path.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'hostPath type check failed: /var/run/docker.sock is not a {kind...}'
    - 'hostPath type check failed: /run/docker.sock is not a {kind...}'
  en:
    title: docker.sock is missing on the node or does not match the hostPath type
    why: Usually the node does not run Docker. Since Kubernetes 1.24, most nodes use containerd or CRI-O.
    fix: Use a tool that does not need Docker, such as BuildKit or Buildah for image builds. If the node should run Docker, check that the daemon is running, the path is a socket and the hostPath type is Socket. Mounting the socket gives the pod root access to the node.
  zh:
    title: 节点上没有 docker.sock，或其类型与 hostPath 不符
    why: 通常是节点没有运行 Docker。自 Kubernetes 1.24 起，多数节点使用 containerd 或 CRI-O。
    fix: 改用不依赖 Docker 的工具，例如用 BuildKit 或 Buildah 构建镜像。如果节点本应运行 Docker，请确认其守护进程正在运行、该路径是套接字，且 hostPath 的类型为 Socket。挂载该套接字会使 Pod 获得节点的 root 权限。
  next:
    - run: kubectl get nodes -o wide
      en: each node's container runtime
      zh: 各节点的容器运行时
  samples:
    - 'MountVolume.SetUp failed for volume "docker-sock" : hostPath type check failed: /var/run/docker.sock is not a socket file'

- id: mount-host-path-type
  source: kubernetes/kubernetes pkg/volume/hostpath/host_path.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'hostPath type check failed: {path} is not a {kind...}'
  brief: [Host path missing or wrong type, 主机路径不存在或类型不对]
  en:
    title: '{path} on the node does not exist, or is not a {kind}'
    why: The kubelet checks the path against the hostPath volume's `type` before mounting it. A kubelet that runs in a container (RKE1, Talos) sees only the host paths mounted into that container.
    fix: Create the path on the node, or correct the path or type. With DirectoryOrCreate or FileOrCreate, the kubelet creates a missing path, but not a file's parent directory.
  zh:
    title: 节点上的 {path} 不存在，或类型不符（{kind}）
    why: kubelet 挂载之前会按 hostPath 卷的 `type` 检查该路径。运行在容器中的 kubelet（RKE1、Talos）只能看到挂载到该容器的主机路径。
    fix: 在节点上创建该路径，或修正路径或类型。类型为 DirectoryOrCreate 或 FileOrCreate 时，kubelet 会创建缺失的路径，但不会创建文件的父目录。
  next:
    - node: ls -ld {path}
      en: whether the path exists, and its type
      zh: 该路径是否存在及其类型
  samples:
    - 'MountVolume.SetUp failed for volume "certs" : hostPath type check failed: /etc/shop/certs is not a directory'

# The claim is not ready.

- id: mount-claim-not-bound
  source: kubernetes/kubernetes pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
  severity: critical
  site: [kubelet, storage]
  role: state
  speakers: any
  patterns:
    - 'Unable to attach or mount volumes: … error processing PVC {claim}: PVC is not bound'
    - 'error processing PVC {claim}: PVC is not bound'
  en:
    title: 'the PVC {claim} is not bound to a volume'
    why: Usually the pod was assigned to a node before its PVC was bound, for example because it sets nodeName.
    fix: Check the PVC's status and events. With WaitForFirstConsumer, replace nodeName with a node selector, since only the scheduler triggers binding.
  zh:
    title: PVC {claim} 尚未绑定卷
    why: 通常是 Pod 在 PVC 绑定之前就被分配到了节点，例如设置了 nodeName。
    fix: 查看 PVC 的状态和事件。使用 WaitForFirstConsumer 时，请用节点选择算符代替 nodeName，因为只有调度器会触发绑定。
  next:
    - kubectl get pvc{in}
    - kubectl describe pvc{in}
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: error processing PVC shop/data: PVC is not bound'

- id: mount-volume-mode
  source: kubernetes/kubernetes pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'volume {volume} has volumeMode Block, but is specified in volumeMounts'
    - 'volume {volume} has volumeMode Filesystem, but is specified in volumeDevices'
  en:
    title: 'the pod''s use of the volume {volume} does not match its volumeMode'
    why: A PVC with volumeMode Block must be listed under `volumeDevices`, and one with volumeMode Filesystem under `volumeMounts`.
    fix: Change the pod spec, or create a PVC with the other volumeMode. An existing PVC's mode cannot be changed.
  zh:
    title: 'Pod 使用卷 {volume} 的方式与其 volumeMode 不符'
    why: volumeMode 为 Block 的 PVC 必须写在 `volumeDevices` 下，为 Filesystem 的必须写在 `volumeMounts` 下。
    fix: 修改 Pod，或创建另一种 volumeMode 的 PVC。已有 PVC 的模式无法更改。
  next:
    - run: kubectl get pvc{in} -o custom-columns=NAME:.metadata.name,MODE:.spec.volumeMode
      en: each PVC's volumeMode
      zh: 各 PVC 的 volumeMode
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: volume data has volumeMode Block, but is specified in volumeMounts'

- id: claim-no-class
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  superseded_by: pvc-pending-no-class
  patterns:
    - 'no persistent volumes available for this claim and no storage class is set'
    - 'no persistent volumes available for this claim'
  brief: [No StorageClass, 没有 StorageClass]
  en:
    title: the PVC has no StorageClass and no PersistentVolume matches it
    why: Either the cluster has no default StorageClass, or the PVC sets storageClassName to "", which disables dynamic provisioning.
    fix: Mark a StorageClass as the default, recreate the PVC with a storageClassName, or create a matching PersistentVolume. A default does not apply to a PVC that sets "".
  zh:
    title: PVC 没有 StorageClass，也没有匹配的 PersistentVolume
    why: 集群没有默认 StorageClass，或 PVC 把 storageClassName 设为 ""，从而禁用了动态制备。
    fix: 设置默认 StorageClass、指定 storageClassName 后重建 PVC，或创建匹配的 PersistentVolume。默认值对设为 "" 的 PVC 无效。
  next:
    - kubectl get storageclass
    - kubectl get pv
  samples:
    - 'no persistent volumes available for this claim and no storage class is set'

- id: default-class-missing
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'Default StorageClass was not found'
  en:
    title: the cluster has no default StorageClass, which this installation needs
    why: PVCs without a storageClassName are provisioned only if a default StorageClass exists.
    fix: Install a storage driver if there is none, and set the annotation storageclass.kubernetes.io/is-default-class to "true" on one class.
  zh:
    title: 集群没有默认 StorageClass，而该安装程序需要它
    why: 只有存在默认 StorageClass 时，才会为未指定 storageClassName 的 PVC 制备卷。
    fix: 如果没有存储驱动请先安装，然后在一个 StorageClass 上把注解 storageclass.kubernetes.io/is-default-class 设为 "true"。
  next:
    - run: kubectl get storageclass
      en: the StorageClasses, and whether one is marked (default)
      zh: 已有的 StorageClass（默认的带有标记）
  samples:
    - '"msg": "Default StorageClass was not found !"'

- id: claim-class-missing
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  superseded_by: pvc-pending-class-missing
  patterns:
    - 'storageclass.storage.k8s.io "{class}" not found'
    - 'storageclasses.storage.k8s.io "{class}" not found'
    - 'storageClass "{class}" not found'
  en:
    title: the StorageClass {class} does not exist
    why: The name may be misspelled, or the manifest may come from another cluster or cloud.
    fix: Create the StorageClass, or recreate the PVC with an existing one. A PVC's storageClassName cannot be changed.
  zh:
    title: StorageClass {class} 不存在
    why: 可能是名称拼写有误，或清单来自其他集群或云平台。
    fix: 创建该 StorageClass，或以已有的 StorageClass 重建 PVC。PVC 的 storageClassName 无法更改。
  next:
    - kubectl get storageclass
  samples:
    - 'storageclass.storage.k8s.io "fast" not found'

- id: claim-waits-for-pod
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: harmless
  site: [storage]
  role: noise
  speakers: any
  patterns:
    - 'waiting for first consumer to be created before binding'
    - 'waiting for pod {pod} to be scheduled'
    - 'missing volume.kubernetes.io/selected-node annotation'
  en:
    title: 'normal: the PVC binds once a pod that uses it is scheduled'
    why: The StorageClass uses WaitForFirstConsumer, so that the volume is in the pod's zone or on its node.
    fix: No action is needed. If a pod that uses the PVC is also Pending, check that pod's events.
  zh:
    title: 正常：使用该 PVC 的 Pod 被调度后才会绑定
    why: StorageClass 使用 WaitForFirstConsumer，使卷位于 Pod 所在的可用区或节点。
    fix: 无需处理。如果使用它的 Pod 也处于 Pending，请查看该 Pod 的事件。
  samples:
    - 'waiting for first consumer to be created before binding'

- id: claim-waits-for-provisioner
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: warning
  site: [storage]
  role: state
  speakers: any
  superseded_by: [pvc-provisioner-absent, pvc-provisioning-failed]
  patterns:
    - "Waiting for a volume to be created either by the external provisioner '{provisioner}' or manually"
    - 'waiting for a volume to be created, either by external provisioner "{provisioner}" or manually'
  short_why: [1, 2]
  brief: [Waiting for the provisioner, 正在等待制备器]
  en:
    title: 'the PVC is waiting for {provisioner} to provision its volume'
    why: A short wait is normal. A long one means that the provisioner is not installed, not running or failing.
    fix: 'Check that the {provisioner} pods are running, and read the provisioner container''s log.'
  zh:
    title: PVC 正在等待 {provisioner} 创建卷
    why: 短暂等待属于正常。长时间等待说明制备器没有安装、没有运行或执行失败。
    fix: 确认 {provisioner} 的 Pod 正在运行，并查看其中制备器容器的日志。
  next:
    - kubectl get pods -A
    - kubectl get csidrivers
  samples:
    - "Waiting for a volume to be created either by the external provisioner 'ebs.csi.aws.com' or manually by the system administrator. If volume creation is delayed, please verify that the provisioner is running and correctly registered."
    - 'waiting for a volume to be created, either by external provisioner "nfs.csi.k8s.io" or manually created by system administrator'

- id: volume-access-modes-conflict
  source: kubernetes-csi/csi-lib-utils accessmodes/access_modes.go
  severity: critical
  site: [controllers, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'CSI does not support ReadOnlyMany and ReadWriteOnce on the same PersistentVolume'
  en:
    title: 'the volume cannot be both ReadOnlyMany and ReadWriteOnce'
    why: 'The PersistentVolume lists both access modes, and CSI has no mode that combines them.'
    fix: 'Keep only one of them in the `accessModes` of the PersistentVolume, which can be edited in place. Keep the bound PVC, and list only that mode in new PVCs.'
  zh:
    title: '卷不能同时为 ReadOnlyMany 和 ReadWriteOnce'
    why: '该 PersistentVolume 同时列出了这两种访问模式，而 CSI 没有兼具两者的模式。'
    fix: '在 PersistentVolume 的 `accessModes` 中只保留一种，该字段可以直接修改。保留已绑定的 PVC，新建的 PVC 只写这一种模式。'
  samples:
    - 'AttachVolume.Attach failed for volume "mill-data" : CSI does not support ReadOnlyMany and ReadWriteOnce on the same PersistentVolume'

- id: claim-volume-mismatch
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Cannot bind to requested volume "{volume}": {reason...}'
  en:
    title: 'the PVC cannot bind to the volume {volume}: {reason}'
    why: The volume named in volumeName must be large enough, offer the requested access modes, have the same StorageClass and volumeMode, and not be marked for deletion.
    fix: 'Recreate the PVC to match the volume, or use another volume. If the volume has no StorageClass, set `storageClassName: ""`.'
  zh:
    title: 'PVC 无法绑定卷 {volume}：{reason}'
    why: volumeName 指定的卷必须容量足够、支持所请求的访问模式、StorageClass 和 volumeMode 一致，且未被标记为删除。
    fix: '按该卷的属性重建 PVC，或改用其他卷。如果卷没有 StorageClass，请设置 `storageClassName: ""`。'
  next:
    - kubectl describe pv {volume}
  samples:
    - 'Cannot bind to requested volume "data-1": storageClassName does not match'

- id: claim-volume-taken
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'volume "{volume}" already bound to a different claim'
  short_why: [1, 2]
  brief: [Volume is bound elsewhere, 卷已绑定其他 PVC]
  en:
    title: 'the volume {volume} is already bound to another PVC'
    why: A PersistentVolume binds to only one PVC. Its claimRef may still point to a deleted one.
    fix: Check the volume's claimRef. If that PVC was deleted, remove the claimRef to reuse the volume, which exposes its existing data to the new PVC. Otherwise use another volume.
  zh:
    title: '卷 {volume} 已绑定到另一个 PVC'
    why: 一个 PersistentVolume 只能绑定一个 PVC。其 claimRef 可能仍指向已删除的 PVC。
    fix: 查看该卷的 claimRef。如果对应的 PVC 已删除，可移除 claimRef 以复用该卷，新 PVC 将能访问其中原有的数据；否则请改用其他卷。
  next:
    - kubectl get pv {volume}
  samples:
    - 'volume "data-1" already bound to a different claim.'

- id: claim-lost-volume
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  superseded_by: pvc-lost
  patterns:
    - 'Bound claim has lost its PersistentVolume'
    - 'Bound claim has lost reference to PersistentVolume'
    - 'Two claims are bound to the same volume, this one is bound incorrectly'
  en:
    title: the PVC's PersistentVolume is missing or bound to another PVC
    why: The underlying disk and its data may still exist.
    fix: If the PersistentVolume is gone but its disk still exists, create a PersistentVolume for the disk and a new PVC with that volumeName. If another PVC holds the volume, check which one should own the data. Otherwise restore from a backup.
  zh:
    title: PVC 的 PersistentVolume 不存在，或已绑定到另一个 PVC
    why: 底层磁盘及其数据可能仍然存在。
    fix: 如果 PersistentVolume 已不存在而磁盘仍在，请为该磁盘创建 PersistentVolume，并新建通过 volumeName 指向它的 PVC。如果卷被另一个 PVC 占用，请确认数据应归哪个 PVC。否则从备份恢复。
  next:
    - kubectl get pv
  samples:
    - 'Bound claim has lost its PersistentVolume. Data on the volume is lost!'

- id: claim-no-topology
  source: kubernetes-csi/external-provisioner pkg/controller/controller.go; kubernetes-csi/external-provisioner pkg/controller/topology.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'no topology key found on CSINode {node}'
    - 'no topology key found for node {node}'
    - 'error generating accessibility requirements: no available topology found'
    - 'error generating accessibility requirements: {reason...}'
  en:
    title: the provisioner cannot determine the topology of the new volume
    why: 'Usually the CSI driver is not registered on the node: its node plugin is missing, crashing or still starting.'
    fix: Check that the driver's DaemonSet has a ready pod on every node and tolerates the nodes' taints. If it does, compare the StorageClass's allowedTopologies with the node labels.
  zh:
    title: 制备器无法确定新卷的拓扑
    why: 通常是 CSI 驱动没有在节点上注册：其节点插件缺失、崩溃或仍在启动。
    fix: 确认驱动的 DaemonSet 在每个节点上都有就绪的 Pod，并能容忍节点的污点。如果没有问题，请核对 StorageClass 的 allowedTopologies 与节点标签。
  next:
    - run: kubectl get csinodes
      en: how many drivers each node has
      zh: 各节点的驱动数量
    - kubectl get daemonsets -A
  samples:
    - 'failed to provision volume with StorageClass "gp3": error generating accessibility requirements: no topology key found on CSINode node-1'

- id: provisioner-too-old
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: "selfLink was empty, can't make reference"
  en:
    title: the provisioner is too old for this Kubernetes version and cannot create volumes
    why: It relies on metadata.selfLink, which Kubernetes stopped populating in 1.20.
    fix: Upgrade the provisioner. Replace nfs-client-provisioner with nfs-subdir-external-provisioner, keeping the same provisioner name.
  zh:
    title: 制备器过旧，不适用于该 Kubernetes 版本，无法创建卷
    why: 它依赖 metadata.selfLink，而 Kubernetes 自 1.20 起不再填充该字段。
    fix: 升级制备器。nfs-client-provisioner 请替换为 nfs-subdir-external-provisioner，并保持制备器名称不变。
  next:
    - run: kubectl get deployments -A -o wide
      en: the provisioner's image version
      zh: 制备器的镜像版本
  samples:
    - 'provision "default/data" class "nfs": unexpected error getting claim reference: selfLink was empty, can''t make reference'

- id: claim-access-mode
  source: rancher/local-path-provisioner provisioner.go; kubernetes-sigs/aws-ebs-csi-driver pkg/driver/controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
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
  brief: [Access mode not supported, 不支持该访问模式或卷模式]
  en:
    title: the storage driver does not support the PVC's access mode or volumeMode
    why: Most disk drivers support only single-node access. ReadWriteMany usually needs a shared file system such as NFS, CephFS, EFS or Azure Files.
    fix: Recreate the PVC with ReadWriteOnce and volumeMode Filesystem, or with a StorageClass that supports the requested mode.
  zh:
    title: 存储驱动不支持 PVC 的访问模式或 volumeMode
    why: 多数磁盘驱动只支持单节点访问。ReadWriteMany 通常需要 NFS、CephFS、EFS 或 Azure Files 等共享文件系统。
    fix: 以 ReadWriteOnce 和 volumeMode Filesystem 重新创建 PVC，或改用满足其要求的 StorageClass。
  next:
    - kubectl get pvc{in}
    - kubectl get storageclass
  samples:
    - 'failed to provision volume with StorageClass "gp3": rpc error: code = InvalidArgument desc = Volume capabilities MULTI_NODE_MULTI_WRITER not supported. Only AccessModes [ReadWriteOnce] supported.'
    - 'failed to provision volume with StorageClass "local-path": NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes'

- id: claim-class-binds-too-early
  source: rancher/local-path-provisioner provisioner.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'provision volume … configuration error, no node was specified'
    - 'configuration error, no node was specified'
  en:
    title: the local volume cannot be provisioned because no node was selected
    why: Usually the StorageClass has volumeBindingMode Immediate, so provisioning starts before the pod is scheduled.
    fix: 'Recreate the StorageClass with `volumeBindingMode: WaitForFirstConsumer` (the field is immutable), then recreate the PVC.'
  zh:
    title: 没有选定节点，无法制备本地卷
    why: 通常是 StorageClass 的 volumeBindingMode 为 Immediate，Pod 尚未调度就开始制备。
    fix: '以 `volumeBindingMode: WaitForFirstConsumer` 重建 StorageClass（该字段不可更改），然后重建 PVC。'
  next:
    - run: kubectl get storageclass
      en: each StorageClass's binding mode
      zh: 各 StorageClass 的绑定模式
  samples:
    - 'failed to provision volume with StorageClass "local": configuration error, no node was specified'

- id: claim-parameter-missing
  source: kubernetes-csi/csi-driver-nfs pkg/nfs/nodeserver.go; ceph/ceph-csi internal/cephfs/store/volumeoptions.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'provision volume … desc = {parameter} is a required parameter'
    - 'provision volume … desc = missing required parameter {parameter}'
    - 'MountVolume.… "{volume}" : … desc = {parameter} is a required parameter'
    - 'MountVolume.… "{volume}" : … missing required field {parameter}'
  en:
    title: 'the storage driver''s required parameter {parameter} is missing'
    why: Parameters come from the StorageClass, or from `volumeAttributes` in a statically provisioned PersistentVolume.
    fix: 'Recreate the StorageClass or PersistentVolume with the parameter: neither can be edited in place. Set a PersistentVolume''s reclaim policy to Retain first to keep its data.'
  zh:
    title: 缺少存储驱动所需的参数 {parameter}
    why: 该参数应写在 StorageClass 中；手动创建的 PersistentVolume 则写在 `volumeAttributes` 下。
    fix: 加上该参数后重建 StorageClass 或 PersistentVolume，两者都无法直接修改。为保留数据，请先把 PersistentVolume 的回收策略设为 Retain。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "reports": rpc error: code = InvalidArgument desc = server is a required parameter'
    - 'MountVolume.MountDevice failed for volume "scans" : rpc error: code = Internal desc = missing required field monitors'

- id: claim-parameter-refused
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/cloud.go; kubernetes-sigs/aws-ebs-csi-driver pkg/driver/controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'provision volume … invalid parameter {parameter} in storage class'
    - 'provision volume … InvalidParameterCombination: {reason...}'
    - 'provision volume … InvalidParameterValue: {reason...}'
    - 'provision volume … Error 400: Invalid value for field {parameter}: {reason...}'
  en:
    title: 'the storage driver or backend rejected the new volume''s settings: {reason|invalid parameter}'
    why: The settings come from the StorageClass parameters and the size requested by the PVC.
    fix: Recreate the PVC with a valid size, or recreate the StorageClass with corrected parameters.
  zh:
    title: '存储驱动或后端拒绝了新卷的设置：{reason|参数无效}'
    why: 这些设置来自 StorageClass 的参数和 PVC 申请的容量。
    fix: 以有效的容量重建 PVC，或修正参数后重建 StorageClass。
  next:
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = InvalidArgument desc = api error InvalidParameterCombination: iops does not go with this type of disk.'

- id: claim-selector
  source: rancher/local-path-provisioner provisioner.go; kubernetes-csi/external-provisioner pkg/controller/controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'claim.Spec.Selector is not supported'
    - 'claim Selector is not supported'
  en:
    title: the provisioner does not support PVCs with a selector
    why: A selector can only match existing PersistentVolumes.
    fix: Recreate the PVC without `selector`. To bind an existing volume, match its labels and storageClassName.
  zh:
    title: 制备器不支持带有 selector 的 PVC
    why: selector 只用于在已有的卷中选择。
    fix: 去掉 `selector` 后重建 PVC。要绑定已有的卷，请与其标签和 storageClassName 保持一致。
  next:
    - kubectl get pv
  samples:
    - 'failed to provision volume with StorageClass "local": claim.Spec.Selector is not supported'

- id: claim-still-creating
  source: unconfirmed
  severity: warning
  site: [storage]
  role: state
  speakers: any
  patterns: 'provision volume … Volume {volume} not ready, current state: CREATING'
  en:
    title: the cloud provider is still creating the volume
    why: Shared file systems such as Filestore take several minutes to create. The driver retries automatically.
    fix: Wait. If the PVC is still Pending after half an hour, check the file system in the cloud console.
  zh:
    title: 云平台仍在创建卷
    why: Filestore 等共享文件系统需要几分钟才能创建完成。驱动会自动重试。
    fix: 请等待。如果超过半小时，请在云平台控制台中查看该文件系统。
  next:
    - kubectl get pvc{in}
  samples:
    - 'failed to provision volume with StorageClass "shared": rpc error: code = DeadlineExceeded desc = Volume pvc-3f6b1c9e not ready, current state: CREATING'

- id: claim-refused
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'provision volume … "{class}": {reason...}'
    - 'provision volume … ": … desc = {reason...}'
    - 'provision volume … "{class}"'
  en:
    title: the PVC's volume cannot be provisioned
    why: 'The provisioner reports: {reason|provisioning failed}.'
    fix: 'Check the parameters of the StorageClass and the free space or quota of the storage system, then the log of the CSI controller pod. The provisioner retries automatically.'
  zh:
    title: 无法为 PVC 制备卷
    why: '制备器报告：{reason|制备失败}。'
    fix: '检查 StorageClass 的参数和存储系统的剩余空间或配额，再查看 CSI 控制器 Pod 的日志。制备器会自动重试。'
  next:
    - kubectl describe pvc{in}
    - run: kubectl get pods -A
      en: the driver's controller pod, whose log has the details
      zh: 驱动的控制器 Pod，其日志中有详细信息
  samples:
    - 'failed to provision volume with StorageClass "rook-cephfs": rpc error: code = InvalidArgument desc = volume not found: failed to get pool: filesystem not found'

- id: claim-too-few-zones
  source: kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/gce-pd-csi-driver/controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'need {wanted} zones from topology, only got {count} unique zones'
  en:
    title: 'the replicated disk needs {wanted} zones, but the driver found only {count}'
    why: Only zones that have nodes and are permitted by the StorageClass's `allowedTopologies` count.
    fix: Add nodes in another zone, widen `allowedTopologies`, or use a StorageClass for single-zone disks.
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
  source: kubernetes/kubernetes pkg/apis/storage/validation/validation.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'StorageClass "{class}" is invalid: … updates to … are forbidden'
  en:
    title: 'the update changes an immutable field of the StorageClass {class}'
    why: provisioner, parameters, reclaimPolicy and volumeBindingMode cannot be changed after creation.
    fix: Delete and recreate the StorageClass. Existing volumes keep their data and their old settings.
  zh:
    title: '此次更新修改了 StorageClass {class} 的不可变字段'
    why: provisioner、parameters、reclaimPolicy 和 volumeBindingMode 在创建后不能更改。
    fix: 删除并重建该 StorageClass。已有的卷会保留数据和原来的设置。
  next:
    - kubectl describe storageclass {class}
  samples:
    - 'The StorageClass "fast" is invalid: parameters: Forbidden: updates to parameters are forbidden.'

- id: claim-storage-full
  source: kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/common/utils.go; kubernetes-sigs/aws-ebs-csi-driver pkg/driver/controller.go
  severity: critical
  site: [storage]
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
  unless: [RequestLimit, rate limit, rateLimit, rate exceeded, throttl, TooManyRequests, too many requests, per minute]
  brief: [Storage is full or at a limit, 存储已满或达到上限]
  en:
    title: provisioning failed because the storage is full or a limit was reached
    why: 'The provisioner reports: {reason|not enough space, or a limit exceeded}. Some drivers also report API rate limits and unavailable zones this way.'
    fix: Add capacity, raise the quota or request a smaller volume. Deleting unused volumes also frees space, but destroys their data. Provisioning is retried automatically, so a rate limit usually needs no action.
  zh:
    title: 存储已满或达到某项上限，制备失败
    why: '制备器报告：{reason|空间不足或超出上限}。有些驱动也会这样报告 API 限流和可用区不可用。'
    fix: 增加容量、提高配额，或申请更小的卷。删除不用的卷也能释放空间，但会销毁其中的数据。制备会自动重试，因此限流通常无需处理。
  next:
    - run: kubectl get pv
      en: which volumes are Released or Available
      zh: 哪些卷处于 Released 或 Available 状态
  samples:
    - 'failed to provision volume with StorageClass "local": rpc error: code = ResourceExhausted desc = 3 of 3 volumes in use'

- id: claim-storage-denied
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'provision volume … code = PermissionDenied desc = {reason...}'
    - 'provision volume … code = Unauthenticated desc = {reason...}'
    - 'provision volume … AccessDenied: {reason...}'
    - 'provision volume … Error 403: {reason...}'
  unless: [rate limit]
  en:
    title: the storage backend denied the driver's request to create the volume
    why: 'Usually the driver''s identity lacks a permission or its credentials are invalid: {reason}.'
    fix: Grant the permission named in the message to the driver's identity, or renew its credentials. The driver retries automatically.
  zh:
    title: 存储后端拒绝了驱动创建卷的请求
    why: '通常是驱动的身份缺少权限，或其凭据无效：{reason}。'
    fix: 为驱动的身份授予消息中所述的权限，或更新其凭据。驱动会自动重试。
  next:
    - run: kubectl get pods -A
      en: the driver's controller pod, whose log has the details
      zh: 驱动的控制器 Pod，其日志中有详细信息
  samples:
    - 'failed to provision volume with StorageClass "nas": rpc error: code = PermissionDenied desc = role viewer may not create shares'

- id: claim-storage-silent
  source: kubernetes-csi/external-provisioner pkg/controller/controller.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'provision volume … "{class}": rpc error: code = DeadlineExceeded desc = context deadline exceeded'
  short_why: [2]
  brief: [Provisioning timed out, 卷制备超时]
  en:
    title: 'provisioning a volume with the StorageClass {class} timed out'
    why: The driver did not finish in time. The storage backend may be slow, down or unreachable, or its address or credentials may be wrong.
    fix: Read the driver's controller log for that time, and check the health of the storage backend.
  zh:
    title: '使用 StorageClass {class} 制备卷超时'
    why: 驱动未能及时完成。存储后端可能缓慢、已停止或不可达，也可能是地址或凭据有误。
    fix: 查看驱动控制器在该时间的日志，并检查存储后端的健康状况。
  next:
    - run: kubectl get pods -A
      en: the driver's controller pod, whose log has the details
      zh: 驱动的控制器 Pod，其日志中有详细信息
  samples:
    - 'failed to provision volume with StorageClass "fast": rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: volume-storage-unreachable
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'provision volume … dial tcp {address}: i/o timeout'
    - 'provision volume … dial tcp {address}: connect: {reason...}'
    - 'AttachVolume.… dial tcp {address}: i/o timeout'
    - 'AttachVolume.… dial tcp {address}: connect: {reason...}'
    - 'MountVolume.… dial tcp {address}: i/o timeout'
    - 'MountVolume.… dial tcp {address}: connect: {reason...}'
  short_why: [2]
  brief: [Storage is unreachable, 存储不可达]
  en:
    title: 'a volume operation failed because {address} is unreachable'
    why: 'The connection failed: {reason|i/o timeout}. Usually the storage system or API at this address is down or has moved, or a NetworkPolicy or firewall blocks it.'
    fix: Identify the Service or host at this address, and check that it is running and reachable. The operation is retried automatically.
  zh:
    title: '卷操作失败：{address} 不可达'
    why: '连接失败：{reason|i/o timeout}。通常是该地址上的存储系统或 API 已停止、地址已改变，或被 NetworkPolicy、防火墙阻断。'
    fix: 找出该地址对应的 Service 或主机，确认它正在运行且可以访问。操作会自动重试。
  next:
    - run: kubectl get svc,pods -A -o wide
      en: which Service or pod has this address
      zh: 哪个 Service 或 Pod 使用该地址
  samples:
    - 'failed to provision volume with StorageClass "jiva": Get http://10.96.0.46:5656/latest/volumes/pvc-3f6b1c9e: dial tcp 10.96.0.46:5656: i/o timeout'

- id: claim-driver-secret-missing
  source: kubernetes/kubernetes pkg/volume/csi/csi_attacher.go; kubernetes/kubernetes pkg/volume/csi/csi_mounter.go; kubernetes-csi/external-resizer pkg/resizer/csi_resizer.go
  severity: critical
  site: [storage]
  role: wrapper
  certain: true
  speakers: any
  covers: [named-object-missing]
  patterns:
    - 'failed to provision volume with StorageClass … error getting secret {secret} in namespace {of}: {reason...}'
    - 'resize volume … error getting secret {secret} in namespace {of}: {reason...}'
    - 'fetching NodeStageSecretRef {of}/{secret} failed: … with error: {reason...}'
    - 'fetching NodePublishSecretRef {of}/{secret} failed: … with error: {reason...}'
  en:
    title: 'the storage driver''s Secret {secret} in {of} cannot be read'
    why: 'The StorageClass or PersistentVolume refers to this Secret for the storage credentials. Reading it failed: {reason}.'
    fix: Create the Secret if it is missing, or grant access if the error is "forbidden". For a wrong name, recreate the StorageClass with corrected `csi.storage.k8s.io/…-secret-name` parameters; existing volumes keep the old name.
  zh:
    title: '无法读取 {of} 中存储驱动的 Secret {secret}'
    why: 'StorageClass 或 PersistentVolume 引用该 Secret 作为存储凭据。读取失败：{reason}。'
    fix: Secret 不存在时请创建它；错误为“forbidden”时请授予读取权限。如果名称有误，请修正 `csi.storage.k8s.io/…-secret-name` 参数后重建 StorageClass；已有的卷仍使用旧名称。
  next:
    - kubectl get secrets -n {of}
    - kubectl describe storageclass
  samples:
    - 'failed to provision volume with StorageClass "rook-ceph-block": error getting secret rook-csi-rbd-provisioner in namespace rook-ceph: secrets "rook-csi-rbd-provisioner" not found'
    - 'MountVolume.MountDevice failed for volume "scans" : fetching NodeStageSecretRef shop/share-login failed: kubernetes.io/csi: failed to find the secret share-login in the namespace shop with error: secrets "share-login" not found'

- id: claim-node-gone
  source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Failed to get target node: node "{selected}" not found'
    - 'failed to get target node: nodes "{selected}" not found'
  en:
    title: 'the PVC is waiting for a volume on the node {selected}, which no longer exists'
    why: The scheduler selected that node for the PVC's pod, but the node was deleted before the volume was provisioned.
    fix: Remove the volume.kubernetes.io/selected-node annotation from the PVC so that the scheduler selects another node.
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
  source: kubernetes/kubernetes pkg/kubelet/volumemanager/volume_manager.go
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Node has reached its volume attachment limit, rejecting pod'
    - 'VolumeAttachmentLimitExceeded'
  en:
    title: the node has reached its volume attachment limit and rejected the pod
    why: The storage driver cannot attach another volume to this node. If the pod has a controller, it is replaced.
    fix: Move pods with volumes to other nodes, or use a machine type that allows more disks.
  zh:
    title: 节点已达到卷挂接数量上限，拒绝了该 Pod
    why: 存储驱动无法再向该节点挂接卷。如果 Pod 有控制器，它会被替换。
    fix: 把部分带卷的 Pod 移到其他节点，或使用允许更多磁盘的机型。
  next:
    - kubectl get volumeattachments
  samples:
    - 'Node has reached its volume attachment limit, rejecting pod. unmounted volumes=[tea], unattached volumes=[tea], failed to process volumes=[]: context deadline exceeded'

- id: attach-still-in-use
  source: kubernetes/kubernetes pkg/controller/volume/attachdetach/reconciler/reconciler.go
  severity: critical
  site: [controllers, storage]
  role: cause
  certain: true
  speakers: any
  superseded_by: volume-multi-attach
  patterns:
    - 'Multi-Attach error for volume "{volume}" Volume is already used by pod(s) {pods...}'
    - 'Multi-Attach error for volume "{volume}" Volume is already used by {pods...}'
    - 'Volume is already used by pod(s) {pods...}'
  brief: [Volume is on another node, 卷在其他节点上使用]
  en:
    title: 'the volume {volume|of this pod} is still in use by a pod on another node'
    why: 'The volume can be attached to only one node at a time and is held by {pods}. This often happens during a rolling update.'
    fix: Stop the old pod if it no longer needs the volume. For a Deployment, use one replica and the Recreate strategy, which causes brief downtime on each update. To share data across nodes, use ReadWriteMany storage.
  zh:
    title: '{volume|该 Pod 的卷} 仍被另一节点上的 Pod 使用'
    why: '该卷同一时间只能挂接到一个节点，目前被 {pods} 占用。这常见于滚动更新期间。'
    fix: 如果旧 Pod 不再需要该卷，请停止它。Deployment 应使用单副本和 Recreate 策略，每次更新会有短暂中断。要跨节点共享数据，请使用 ReadWriteMany 存储。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'Multi-Attach error for volume "pvc-3f6b1c9e" Volume is already used by pod(s) web-7d4b9c6f5-8kq2m'

- id: attach-held-by-old-node
  source: kubernetes/kubernetes pkg/controller/volume/attachdetach/reconciler/reconciler.go; kubernetes/kubernetes pkg/controller/volume/attachdetach/attach_detach_controller.go
  severity: critical
  site: [controllers, storage]
  role: cause
  certain: true
  speakers: any
  superseded_by: volume-multi-attach
  patterns:
    - 'Multi-Attach error for volume "{volume}" Volume is already exclusively attached to one node'
    - 'Volume is already exclusively attached to one node'
    - 'Multi-Attach error'
    - 'Volume is already exclusively attached'
  short_why: [2]
  brief: [Volume is on another node, 卷挂接在其他节点]
  en:
    title: 'the volume {volume|of this pod} is still attached to another node'
    why: The volume must be detached first. If the old node is down, Kubernetes by default force-detaches the volume six minutes after the old pod is deleted.
    fix: 'Wait a few minutes if the old node is healthy. Otherwise bring it back, or paste its description and its pods. Do not detach the volume while that node may be running: two writers can corrupt the data.'
  zh:
    title: '{volume|该 Pod 的卷} 仍挂接在另一节点上'
    why: 该卷必须先分离。如果旧节点已宕机，Kubernetes 默认在旧 Pod 删除六分钟后强制分离该卷。
    fix: 旧节点正常时请等待几分钟。否则恢复该节点，或粘贴它的描述及其上的 Pod。该节点可能仍在运行时不要强行分离卷：两个节点同时写入会损坏数据。
  next:
    - run: kubectl get volumeattachments
      en: which node the volume is attached to
      zh: 卷挂接在哪个节点上
    - kubectl get nodes
  samples:
    - "Multi-Attach error for volume \"pvc-3f6b1c9e\" Volume is already exclusively attached to one node and can't be attached to another"

- id: attach-driver-silent
  source: kubernetes/kubernetes pkg/volume/csi/csi_attacher.go
  severity: critical
  site: [controllers, storage]
  role: outcome
  speakers: any
  patterns:
    - 'timed out waiting for external-attacher of {driver} CSI driver to attach volume {disk}'
    - 'attachment timeout for volume {disk}'
    - 'WaitForAttach failed … timed out'
  brief: [Attaching timed out, 挂接超时]
  en:
    title: '{driver|the storage driver} timed out attaching the disk {disk|for this pod}'
    why: Usually the driver's controller is not running, lacks cloud permissions, or is waiting for another node to release the disk.
    fix: Check that the driver's controller pods are running, and read their csi-attacher log. For an in-tree volume such as iSCSI, read the kubelet's log instead.
  zh:
    title: '{driver|存储驱动} 挂接 {disk|该 Pod 的磁盘} 超时'
    why: 通常是驱动的控制器没有运行、缺少云平台权限，或在等待另一节点释放该磁盘。
    fix: 确认驱动的控制器 Pod 正在运行，并查看其 csi-attacher 日志。如果是 iSCSI 等内置类型的卷，请改为查看 kubelet 日志。
  next:
    - kubectl get pods -A
    - kubectl describe volumeattachments
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : timed out waiting for external-attacher of ebs.csi.aws.com CSI driver to attach volume vol-0a1b2c3d4e5f67890'

- id: attach-machine-gone
  source: kubernetes-sigs/aws-ebs-csi-driver pkg/cloud/cloud.go; kubernetes/kubernetes staging/src/k8s.io/cloud-provider/cloud.go
  severity: critical
  site: [controllers, storage]
  role: cause
  speakers: any
  patterns:
    - 'AttachVolume.… "{volume}" : … desc = Instance "{machine}" not found'
    - 'AttachVolume.… failed to get azure instance id for node "{machine}" (instance not found)'
    - 'AttachVolume.… "{volume}" : … InvalidInstanceID.NotFound'
  en:
    title: 'the disk cannot be attached because the cloud provider cannot find the instance {machine|for this node}'
    why: Usually the instance was deleted or replaced, but its Node object remains. The driver may also be using the wrong region, account or resource group.
    fix: If the instance is gone, delete the Node object so that the pod's controller recreates it on another node. Otherwise check the driver's cloud configuration.
  zh:
    title: '无法挂接磁盘：云平台找不到 {machine|该节点对应的} 实例'
    why: 通常是实例已被删除或替换，但其 Node 对象仍然存在。也可能是驱动使用了错误的地域、账号或资源组。
    fix: 如果实例已不存在，请删除 Node 对象，让 Pod 的控制器在其他节点上重建它。否则请检查驱动的云平台配置。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.spec.providerID
      en: each node's instance ID
      zh: 各节点的实例 ID
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = NotFound desc = failed to get azure instance id for node "node-2" (instance not found)'
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = NotFound desc = Instance "i-0a1b2c" not found'

- id: detach-failed
  source: kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go
  severity: warning
  site: [controllers, storage]
  role: wrapper
  speakers: any
  patterns:
    - 'DetachVolume.Detach failed for volume "{volume}" … on node "{machine}" : {reason...}'
    - 'DetachVolume.Detach failed for volume "{volume}" … on node "{machine}" : … desc = {reason...}'
  en:
    title: 'the disk {volume} cannot be detached from {machine}: {reason}'
    why: A single-node volume cannot be attached elsewhere until it is detached.
    fix: 'Check the state of the disk and the machine in the storage system, then the log of the CSI controller pod. Kubernetes retries automatically.'
  zh:
    title: 磁盘 {volume} 无法从 {machine} 分离：{reason}
    why: 单节点卷在分离之前无法挂接到其他节点。
    fix: '在存储系统中检查该磁盘和机器的状态，再查看 CSI 控制器 Pod 的日志。Kubernetes 会自动重试。'
  next:
    - kubectl get volumeattachments
  samples:
    - 'DetachVolume.Detach failed for volume "pvc-2" (UniqueName: "kubernetes.io/csi/disks.example^d-2") on node "node-2" : rpc error: code = Internal desc = shelf 4 is locked'

- id: attach-being-undone
  source: kubernetes/kubernetes pkg/volume/csi/csi_attacher.go
  severity: warning
  site: [controllers, storage]
  role: state
  speakers: any
  patterns:
    - 'volume attachment is being deleted'
    - 'volume attachment has been deleted'
  en:
    title: the attach failed because the volume's VolumeAttachment is being deleted or is already gone
    why: Usually a previous detach overlapped with this attach, and Kubernetes retries automatically. If the error persists for minutes, the driver is probably failing to detach the volume.
    fix: Wait two minutes, then read the log of the driver's csi-attacher container.
  zh:
    title: 卷的 VolumeAttachment 正在删除或已被删除，挂接失败
    why: 通常是上一次分离与本次挂接重叠，Kubernetes 会自动重试。如果错误持续数分钟，很可能是驱动分离该卷失败。
    fix: 等待两分钟；若仍未恢复，请查看驱动中 csi-attacher 容器的日志。
  next:
    - kubectl get volumeattachments
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-3f6b1c9e" : volume attachment is being deleted'

- id: attach-volume-being-deleted
  source: kubernetes-csi/external-attacher pkg/controller/csi_handler.go
  severity: critical
  site: [controllers, storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'AttachVolume.… PersistentVolume "{volume}" is marked for deletion'
  en:
    title: 'the PersistentVolume {volume} is marked for deletion and cannot be attached'
    why: A finalizer keeps the PersistentVolume while its PVC exists, but the deletion cannot be undone.
    fix: 'Set the reclaim policy to Retain now: otherwise the data is deleted as soon as the PVC is. Then recreate the PersistentVolume and PVC for the same disk.'
  zh:
    title: 'PersistentVolume {volume} 已标记为删除，无法挂接'
    why: 只要 PVC 还在，finalizer 就会保留该 PersistentVolume，但删除无法撤销。
    fix: 请立即把回收策略改为 Retain，否则 PVC 一旦删除，数据就会随之删除。然后为同一磁盘重新创建卷和 PVC。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'AttachVolume.Attach failed for volume "pvc-2" : PersistentVolume "pvc-2" is marked for deletion'

- id: attach-not-reported-yet
  source: kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go
  severity: info
  site: [controllers, storage]
  role: state
  speakers: any
  patterns:
    - 'Volume not attached according to node status for volume "{volume}"'
    - "Volume has not been added to the list of VolumesInUse in the node's volume status for volume \"{volume}\""
  matches_info: true
  en:
    title: 'the kubelet is waiting for the volume {volume} to be attached'
    why: This is normal for a few seconds while the controller attaches the volume and the node status is updated.
    fix: Ignore this if the pod starts. Otherwise check the pod for FailedAttachVolume events.
  zh:
    title: 'kubelet 正在等待卷 {volume} 挂接'
    why: 控制器挂接卷、节点状态更新期间，持续几秒属于正常。
    fix: 如果 Pod 能启动，则无需处理。否则请查看 Pod 的 FailedAttachVolume 事件。
  next:
    - kubectl get volumeattachments
  samples:
    - 'Volume not attached according to node status for volume "pvc-3f6b1c9e" (UniqueName: "kubernetes.io/csi/ebs.csi.aws.com^vol-0a1b") pod "db-0" (UID: "0f7a")'

# Mounting.

- id: mount-driver-not-registered
  source: kubernetes/kubernetes pkg/volume/csi/csi_client.go; kubernetes-csi/external-attacher pkg/controller/csi_handler.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  superseded_by: csi-node-plugin-missing-on-node
  patterns:
    - 'driver name {driver} not found in the list of registered CSI drivers'
    - 'CSINode {node} does not contain driver {driver}'
    - 'has no NodeID annotation'
  brief: [No CSI driver on the node, 节点上没有 CSI 驱动]
  en:
    title: 'the CSI driver {driver|for this volume} is not registered on the node'
    why: The driver's node plugin is missing, crashing or still starting, or is configured with the wrong kubelet directory.
    fix: Check that the driver is installed, and that its DaemonSet has a ready pod on this node and tolerates the node's taints.
  zh:
    title: '{driver|该卷的} CSI 驱动没有在该节点上注册'
    why: 其节点插件缺失、崩溃、仍在启动，或配置了错误的 kubelet 目录。
    fix: 确认已安装驱动，且其 DaemonSet 在该节点上有就绪的 Pod，并能容忍该节点的污点。
  next:
    - kubectl get csinodes
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: driver name ebs.csi.aws.com not found in the list of registered CSI drivers'
    - 'failed to attach: node "node-1" has no NodeID annotation'

- id: csi-lifecycle-mode
  source: kubernetes/kubernetes pkg/volume/csi/csi_mounter.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'volume mode "{mode}" not supported by driver {driver}'
  en:
    title: 'the CSI driver {driver} does not declare support for {mode} volumes'
    why: The mode is not in the CSIDriver object's volumeLifecycleModes, or, for Ephemeral, the object is missing. An existing object may be left over from an older driver release.
    fix: For Persistent, check that the driver supports PVCs, then delete the CSIDriver object and apply the driver's current manifests. For Ephemeral, install the driver if it supports inline volumes, or use a PVC instead.
  zh:
    title: 'CSI 驱动 {driver} 未声明支持 {mode} 类型的卷'
    why: CSIDriver 对象的 volumeLifecycleModes 中没有该模式；对于 Ephemeral，也可能是该对象不存在。现有的对象可能是旧版驱动遗留的。
    fix: 如果是 Persistent，先确认驱动支持 PVC，再删除 CSIDriver 对象并应用驱动的最新清单。如果是 Ephemeral，驱动支持内联卷时请安装该驱动，或改用 PVC。
  next:
    - kubectl describe csidriver {driver}
  samples:
    - 'volume mode "Persistent" not supported by driver ebs.csi.aws.com (only supports [])'

- id: cloud-provider-not-set
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cloud Provider. GetCloudProvider returned'
    - 'failed to get GCE GCECloudProvider with error'
  en:
    title: the volume needs an in-tree cloud provider that is not configured
    why: Usually kube-controller-manager or the kubelet was started without the matching --cloud-provider.
    fix: Install the cloud's CSI driver and use one of its StorageClasses. Outside that cloud, use a different volume type.
  zh:
    title: 该卷需要的内置（in-tree）云提供商没有配置
    why: 通常是 kube-controller-manager 或 kubelet 启动时没有设置对应的 --cloud-provider。
    fix: 在该云平台上，请安装其 CSI 驱动并使用对应的 StorageClass；否则请改用其他类型的卷。
  next:
    - kubectl get storageclasses
  samples:
    - 'AttachVolume.NewAttacher failed for volume "data" : failed to get GCE GCECloudProvider with error <nil>'

- id: mount-plugin-unknown
  source: kubernetes/kubernetes pkg/volume/plugins.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'Unable to attach or mount volumes: … failed to get Plugin from volumeSpec … no volume plugin matched'
    - 'no volume plugin matched'
    - 'no volume plugin matched name: {driver}'
  en:
    title: no volume plugin supports this volume's type
    why: Usually the in-tree plugin was removed from Kubernetes, or a FlexVolume driver is not installed. For a Pending PVC, the StorageClass may name a `kubernetes.io/` provisioner that does not exist.
    fix: Install the storage system's CSI driver. For existing data, create a csi PersistentVolume that points to it. For a new PVC, use one of the driver's StorageClasses.
  zh:
    title: 没有支持该卷类型的卷插件
    why: 通常是内置插件已从 Kubernetes 中移除，或没有安装 FlexVolume 驱动。如果 PVC 处于 Pending，也可能是 StorageClass 指定了不存在的 `kubernetes.io/` 制备器。
    fix: 安装该存储的 CSI 驱动。对于已有数据，创建指向它的 csi 类型 PersistentVolume；对于新的 PVC，使用该驱动的 StorageClass。
  next:
    - kubectl get csidrivers
    - kubectl describe pv
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[], failed to process volumes=[data]: failed to get Plugin from volumeSpec for volume "data" err=no volume plugin matched'

- id: claim-made-by-hand
  source: kubernetes/kubernetes pkg/volume/plugins.go; kubernetes/kubernetes staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  superseded_by: pvc-unbound
  patterns:
    - 'no volume plugin matched name: kubernetes.io/no-provisioner'
    - 'unbound PersistentVolumeClaims … kubernetes.io/no-provisioner'
    - 'unbound immediate PersistentVolumeClaims … kubernetes.io/no-provisioner'
  short_why: [2]
  brief: [No matching volume, 没有匹配的卷]
  en:
    title: the PVC has no matching PersistentVolume, and its StorageClass has no provisioner
    why: With kubernetes.io/no-provisioner, volumes must be created in advance. No available volume matches the PVC's size, access mode, volume mode, selector and StorageClass.
    fix: Create a matching PersistentVolume, or use a StorageClass with a provisioner.
  zh:
    title: PVC 没有匹配的 PersistentVolume，其 StorageClass 也没有制备器
    why: 使用 kubernetes.io/no-provisioner 时需预先创建卷。没有空闲卷同时符合该 PVC 的容量、访问模式、卷模式、选择器和 StorageClass。
    fix: 创建匹配的 PersistentVolume，或使用带制备器的 StorageClass。
  next:
    - kubectl get pv,storageclass
  samples:
    - 'no volume plugin matched name: kubernetes.io/no-provisioner'

- id: mount-operation-pending
  source: ceph/ceph-csi internal/util/idlocker.go
  severity: warning
  site: [kubelet, storage]
  role: state
  speakers: any
  superseded_by: claim-storage-silent
  patterns:
    - 'An operation with the given Volume ID {disk} already exists'
    - 'an operation with the given volume key {disk} already exists'
    - 'There is already an operation pending for this volume'
  short_why: [3]
  en:
    title: 'an earlier operation on {disk|the volume} is still in progress'
    why: The driver rejects retries until the first operation finishes. A brief overlap is normal. If it persists, the storage backend is usually slow or not responding.
    fix: Find the first attempt in the driver's log, and check connectivity to the storage backend.
  zh:
    title: '{disk|该卷} 的前一次操作仍未完成'
    why: 第一次操作完成之前，驱动会拒绝重试。短暂重叠属于正常。如果持续出现，通常是存储后端缓慢或没有响应。
    fix: 在驱动日志中找到第一次尝试，并检查到存储后端的连通性。
  next:
    - kubectl describe {object}
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Aborted desc = an operation with the given Volume ID 0001-0009-rook-ceph-0001 already exists'

- id: mount-storage-silent
  source: kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go; kubernetes/kubernetes pkg/volume/csi/csi_attacher.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.MountDevice failed for volume "{volume}" : rpc error: code = DeadlineExceeded'
    - 'MountVolume.SetUp failed for volume "{volume}" : rpc error: code = DeadlineExceeded'
    - 'MountVolume.MountDevice failed for volume "{volume}" : … context deadline exceeded'
  short_why: [2]
  en:
    title: 'mounting the volume {volume} timed out'
    why: The CSI driver did not finish in time. Usually the storage backend is unreachable, down or overloaded.
    fix: Check that the node can reach the storage backend, and read the log of the driver's pod on this node.
  zh:
    title: '挂载卷 {volume} 超时'
    why: CSI 驱动未能及时完成。通常是存储后端不可达、已停止或负载过高。
    fix: 确认节点能访问存储，并查看该节点上驱动 Pod 的日志。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: mount-timed-out
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go; kubernetes/kubernetes pkg/kubelet/volumemanager/volume_manager.go
  severity: critical
  site: [kubelet, storage]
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
  short_why: [2]
  en:
    title: the kubelet cannot attach or mount {volumes|the pod's volumes}
    why: The kubelet waits up to about two minutes per attempt. Unless the end of the message names the cause, it is usually in another FailedAttachVolume or FailedMount event on the pod.
    fix: Read the pod's other events. If there are none, check the VolumeAttachment and the storage driver on this node.
  zh:
    title: kubelet 无法挂接或挂载 {volumes|Pod 的卷}
    why: kubelet 每次尝试最多等待约两分钟。如果消息末尾没有说明原因，原因通常在 Pod 的其他 FailedAttachVolume 或 FailedMount 事件中。
    fix: 查看 Pod 的其他事件。如果没有，请检查 VolumeAttachment 和该节点上的存储驱动。
  next:
    - kubectl describe {object}
    - kubectl get volumeattachments
  samples:
    - 'Unable to attach or mount volumes: unmounted volumes=[data], unattached volumes=[data kube-api-access-7k2xq]: timed out waiting for the condition'
    - 'Unable to mount volumes for pod "db-0_shop(5c1a)": timeout expired waiting for volumes to attach or mount for pod "shop"/"db-0". list of unmounted volumes=[data]. list of unattached volumes=[data token]'

- id: flexvolume-no-json
  source: kubernetes/kubernetes pkg/volume/flexvolume/driver-call.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'MountVolume.SetUp failed for volume "{volume}" : invalid character {letter} looking for beginning of value'
    - 'MountVolume.MountDevice failed for volume "{volume}" : invalid character {letter} looking for beginning of value'
    - 'AttachVolume.Attach failed for volume "{volume}" : invalid character {letter} looking for beginning of value'
    - 'MountVolume.SetUp failed for volume "{volume}" : unexpected end of JSON input'
  en:
    title: 'the driver for the volume {volume} returned invalid JSON'
    why: Usually a FlexVolume driver on the node printed nothing, or printed an error such as a missing command.
    fix: Run the driver with `init` on the node and fix any error that it prints. FlexVolume is deprecated, so plan a move to a CSI driver.
  zh:
    title: '卷 {volume} 的驱动返回了无效的 JSON'
    why: 通常是节点上的 FlexVolume 驱动没有输出，或输出了错误，例如缺少某个命令。
    fix: 在节点上以 `init` 参数运行该驱动，并修复它输出的错误。FlexVolume 已弃用，请计划迁移到 CSI 驱动。
  next:
    - node: ls -R /usr/libexec/kubernetes/kubelet-plugins/volume/exec
      en: the installed FlexVolume drivers
      zh: 已安装的 FlexVolume 驱动
  samples:
    - 'MountVolume.SetUp failed for volume "photos" : invalid character ''/'' looking for beginning of value'

- id: xfs-log-not-replayed
  source: unconfirmed
  severity: critical
  site: [storage]
  role: cause
  tags: [warns]
  speakers: any
  patterns: 'The filesystem has valuable metadata changes in a log which needs'
  brief: [XFS log must be replayed, 需要重放 XFS 日志]
  en:
    title: the XFS volume cannot be repaired until its log is replayed
    why: The volume was not unmounted cleanly, so its log holds changes that are not yet applied.
    fix: Take a snapshot, then mount and unmount the volume, which replays the log. Run the repair again only if it still does not work. Discarding the log loses data.
  zh:
    title: 重放日志之前无法修复该 XFS 卷
    why: 该卷没有正常卸载，日志中还有尚未写入的更改。
    fix: 先创建快照，再挂载并卸载该卷，以重放日志。如果仍不可用，再重新修复。丢弃日志会丢失数据。
  samples:
    - 'ERROR: The filesystem has valuable metadata changes in a log which needs to be replayed.'

- id: mount-program-missing
  source: kubernetes/kubernetes staging/src/k8s.io/mount-utils/mount_linux.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'MountVolume.{step} failed for volume "{volume}" … executable file not found in $PATH'
    - 'MountVolume.{step} failed for volume "{volume}" … executable file not found'
    - 'attacher.MountDevice failed: … executable file not found in $PATH'
    - 'failed to stage volume: … executable file not found in $PATH'
    - 'format of disk … executable file not found in $PATH'
  en:
    title: 'a tool needed to format or mount {volume|the volume} is missing'
    why: In-tree volume plugins run tools installed on the node. CSI drivers usually run tools from their own image, such as mkfs.xfs.
    fix: 'Install the tool on every node: nfs-common for NFS, open-iscsi for iSCSI or ceph-common for Ceph. For a CSI driver, use a newer image or a different fsType in the StorageClass.'
  zh:
    title: '缺少格式化或挂载 {volume|该卷} 所需的工具'
    why: 内置卷插件调用节点上安装的工具。CSI 驱动通常调用自身镜像中的工具，例如 mkfs.xfs。
    fix: 在每个节点上安装相应程序，例如 NFS 需要 nfs-common，iSCSI 需要 open-iscsi，Ceph 需要 ceph-common。如果是 CSI 驱动，请换用较新的镜像，或在 StorageClass 中改用其他 fsType。
  next:
    - run: kubectl describe pv {volume}
      en: the volume's type and driver
      zh: 卷的类型和驱动
  samples:
    - 'MountVolume.WaitForAttach failed for volume "tea" : fail to check rbd image status with: (executable file not found in $PATH), rbd output: ()'
    - 'kubernetes.io/csi: attacher.MountDevice failed: rpc error: code = Internal desc = failed to stage volume: executable file not found in $PATH'

- id: mount-command-failed
  source: kubernetes/kubernetes staging/src/k8s.io/mount-utils/mount_linux.go
  severity: critical
  site: [kubelet, storage]
  role: outcome
  speakers: any
  patterns: 'mount failed: exit status {code}'
  unless: ['Output:']
  short_why: [2]
  en:
    title: the mount command failed on the node
    why: The exit status does not identify the cause. The details follow "Output:" in the full event.
    fix: Read the pod's full FailedMount event.
  zh:
    title: 节点上的挂载命令失败
    why: 退出码不能说明原因。详细信息在完整事件的“Output:”之后。
    fix: 查看该 Pod 完整的 FailedMount 事件。
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "reports" : mount failed: exit status 32'

- id: mount-fuse-ended
  source: kubernetes/kubernetes staging/src/k8s.io/mount-utils/mount_helper_unix.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'mount: transport endpoint is not connected'
    - 'stat {path}: transport endpoint is not connected'
    - 'cannot access {path}: Transport endpoint is not connected'
    - 'stat {path}: software caused connection abort'
    - '传输端点尚未连接'
  en:
    title: the volume's mount is disconnected, usually because its FUSE process exited
    why: FUSE mounts (ceph-fuse, s3fs, JuiceFS, GlusterFS) break when the process that serves them exits, often because its driver pod restarted. GlusterFS also reports this when its servers are unreachable.
    fix: 'Recreate the pods that use the volume on this node to remount it. If that fails, check the storage servers and unmount {path|the path} on the node with `umount -l`.'
  zh:
    title: 卷的挂载已断开，通常是因为其 FUSE 进程已退出
    why: 提供 FUSE 挂载（ceph-fuse、s3fs、JuiceFS、GlusterFS）的进程退出时，挂载就会断开，常见原因是其驱动 Pod 重启。GlusterFS 在服务器不可达时也会报告此错误。
    fix: '重建该节点上使用此卷的 Pod，以便重新挂载。如果仍然失败，请检查存储服务器，并在节点上用 `umount -l` 卸载 {path|该路径}。'
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : stat /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-3f6b1c9e/globalmount: transport endpoint is not connected'

- id: mount-in-other-directory
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'stat {root}/volumes/kubernetes.io~csi/{volume}/mount: no such file or directory'
    - 'special device {root}/globalmount does not exist'
    - 'special device {root}/globalmount/{image} does not exist'
  en:
    title: the volume is not mounted at the path that the kubelet expects
    why: Usually the CSI driver is configured with the wrong kubelet directory (common on MicroK8s and k0s), or the mount was lost when the driver restarted.
    fix: Set the driver's kubelet directory (often the Helm value kubeletDir) to the part of the path before `/pods` or `/plugins`. If it is already correct, recreate the pod to remount the volume.
  zh:
    title: 卷没有挂载在 kubelet 预期的路径上
    why: 通常是 CSI 驱动配置了错误的 kubelet 目录（常见于 MicroK8s 和 k0s），或驱动重启时丢失了挂载。
    fix: 将驱动的 kubelet 目录（常为 Helm 值 kubeletDir）设为该路径中 `/pods` 或 `/plugins` 之前的部分。如果设置无误，请重建 Pod 以重新挂载该卷。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'Error: stat /var/snap/microk8s/common/var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b1c9e/mount: no such file or directory'
    - 'mount: special device /var/lib/k0s/kubelet/plugins/kubernetes.io/csi/pv/pvc-3f6b1c9e/globalmount does not exist.'

- id: mount-left-over
  source: kubernetes/kubernetes pkg/volume/csi/csi_attacher.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'failed to create dir … mkdir {path}/globalmount: file exists'
    - 'failed to create dir … mkdir {path}/mount: file exists'
  short_why: [2]
  en:
    title: a stale mount on the node blocks the volume
    why: The mount point exists, but the kubelet cannot read it. Usually its storage connection or FUSE process was lost while the volume was mounted.
    fix: On the pod's node, stop what still uses that path and unmount it with `umount`. The kubelet then mounts the volume again. Do not delete files below it.
  zh:
    title: 节点上失效的挂载阻止了卷的挂载
    why: 挂载点存在，但 kubelet 无法读取。通常是卷挂载期间，存储连接或 FUSE 进程中断了。
    fix: 在 Pod 所在节点上，停止仍在使用该路径的进程，并用 `umount` 卸载它。kubelet 随后会重新挂载该卷。不要删除其下的文件。
  next:
    - node: 'findmnt | grep -F {path}'
      en: the stale mount and its source
      zh: 失效的挂载及其来源
  samples:
    - 'attacher.MountDevice failed to create dir "/var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-52d1/globalmount": mkdir /var/lib/kubelet/plugins/kubernetes.io/csi/pv/pvc-52d1/globalmount: file exists'

- id: fuse-not-allowed
  source: unconfirmed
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
    title: the container cannot mount a FUSE file system
    why: Usually the container has no /dev/fuse device or lacks the SYS_ADMIN capability. An AppArmor or seccomp profile can also block the mount.
    fix: Use a CSI driver, which mounts outside the pod. Otherwise load the fuse module on the node and give the container /dev/fuse and SYS_ADMIN, which weakens its isolation.
  zh:
    title: 容器无法通过 FUSE 挂载文件系统
    why: 通常是容器没有 /dev/fuse 设备，或缺少 SYS_ADMIN 权能。AppArmor 或 seccomp 配置也可能阻止挂载。
    fix: 改用在 Pod 之外挂载的 CSI 驱动。否则请在节点上加载 fuse 模块，并为容器提供 /dev/fuse 和 SYS_ADMIN，这会削弱隔离性。
  next:
    - kubectl describe {object}
  samples:
    - 'fuse: device not found, try ''modprobe fuse'' first'

- id: mount-on-wrong-node
  source: kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go
  severity: critical
  site: [kubelet, storage]
  role: wrapper
  speakers: any
  patterns: 'MountVolume.NodeAffinity check failed for volume "{volume}"'
  en:
    title: the node affinity check failed for the volume {volume}
    why: Usually the volume is restricted to another node or zone and the pod bypassed the scheduler, for example with `nodeName`. The node's labels may also have changed.
    fix: Remove `nodeName` from the workload so that the scheduler picks a node that can access the volume. If it is not set, compare the volume's node affinity with the node's labels.
  zh:
    title: 卷 {volume} 未通过节点亲和性检查
    why: 通常是卷被限制在其他节点或可用区，而 Pod 绕过了调度器，例如设置了 `nodeName`。也可能是节点的标签已改变。
    fix: 从工作负载中去掉 `nodeName`，由调度器选择能访问该卷的节点。如果没有设置它，请核对卷的节点亲和性与节点的标签。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'MountVolume.NodeAffinity check failed for volume "disk-4" : no matching NodeSelectorTerms'

- id: mount-other-file-system
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'failed to mount the volume as "{wanted}", it already contains {found...}. Mount error:'
    - 'failed to mount the volume as "{wanted}", it already contains {found...}. Mount error: … wrong fs type, bad option, bad superblock on {device}, missing codepage'
  brief: [Wrong file system type, 文件系统类型不对]
  en:
    title: 'the volume cannot be mounted as {wanted} because it already contains {found}'
    why: To prevent data loss, Kubernetes does not reformat a disk on which it detects a file system or partition table.
    fix: If {found} is the file system that holds your data, set the PersistentVolume's reclaim policy to Retain and recreate it with that fsType. If the data is not needed, use a new PVC.
  zh:
    title: '卷中已有 {found}，无法以 {wanted} 挂载'
    why: 为避免丢失数据，Kubernetes 检测到磁盘上有文件系统或分区表时，不会重新格式化。
    fix: 如果 {found} 是存有数据的文件系统，请把 PersistentVolume 的回收策略设为 Retain，再以该 fsType 重建它。如果不需要这些数据，改用新的 PVC。
  next:
    - kubectl describe pv
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-2" : rpc error: code = Internal desc = failed to mount the volume as "ext4", it already contains xfs. Mount error: mount failed: exit status 32'

- id: mount-needs-check
  source: kubernetes/kubernetes staging/src/k8s.io/mount-utils/mount_linux.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - "'fsck' found errors on device {device} but could not correct them"
    - '{device}: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY'
    - 'mount … Structure needs cleaning'
    - 'cannot mount; probably corrupted filesystem on {device}'
  brief: [File system is corrupt, 文件系统已损坏]
  en:
    title: 'the file system on {device|the volume} is corrupt and needs manual repair'
    why: The usual causes are a node crash or two nodes writing to the same disk.
    fix: Stop the pod and snapshot the disk, since a repair can discard data. Then run fsck (xfs_repair for XFS) while the disk is unmounted.
  zh:
    title: '{device|该卷} 上的文件系统已损坏，需要手动修复'
    why: 常见原因是节点崩溃，或两个节点同时写入了该磁盘。
    fix: 修复可能丢弃数据，请先停止 Pod 并为磁盘创建快照，再在未挂载的状态下运行 fsck（XFS 用 xfs_repair）。
  next:
    - kubectl describe {object}
  samples:
    - "MountVolume.MountDevice failed for volume \"pvc-3f6b1c9e\" : rpc error: code = Internal desc = 'fsck' found errors on device /dev/sdb but could not correct them: /dev/sdb: UNEXPECTED INCONSISTENCY; RUN fsck MANUALLY."

- id: mount-refused-by-kernel
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'wrong fs type, bad option, bad superblock on {device}, missing codepage or helper program'
    - 'wrong fs type, bad option, bad superblock on {device}'
    - '文件系统类型错误、选项错误、{device} 上有坏超级块'
  unless: [nfs, cifs, "mount.<type>"]
  brief: [Cannot mount the device, 无法挂载设备]
  en:
    title: the node cannot mount {device} with this file system type and options
    why: Possible causes are a wrong fsType, an invalid mount option, a missing mount helper, corruption, or an XFS clone on the same node as its source.
    fix: Read the last lines of dmesg on the node. For an XFS clone, add the mount option `nouuid`. Repair the disk only if dmesg reports corruption.
  zh:
    title: 节点无法以该文件系统类型和选项挂载 {device}
    why: 可能是 fsType 有误、挂载选项无效、缺少挂载辅助程序、文件系统损坏，或 XFS 克隆卷与源卷在同一节点。
    fix: 查看节点上 dmesg 的最后几行。如果是 XFS 克隆卷，请添加挂载选项 `nouuid`。只有 dmesg 报告损坏时才修复磁盘。
  next:
    - node: dmesg
      en: the kernel's reason for rejecting the mount
      zh: 内核拒绝的原因
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/globalmount: wrong fs type, bad option, bad superblock on /dev/sdb, missing codepage or helper program, or other error.'

- id: mount-type-unknown
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - "mount … unknown filesystem type '{type}'"
  en:
    title: 'the node does not support the file system type {type}'
    why: 'Usually the kernel module or mount helper for {type} is not installed on this node. A value such as LVM2_member or crypto_LUKS means that the disk does not hold a file system directly.'
    fix: 'Install the package that provides {type} on every node, or correct fsType.'
  zh:
    title: 节点不支持文件系统类型 {type}
    why: '通常是该节点没有安装 {type} 的内核模块或挂载辅助程序。如果值是 LVM2_member 或 crypto_LUKS 等，说明磁盘上并非直接存放文件系统。'
    fix: 在每个节点上安装 {type} 的软件包，或修正 fsType。
  next:
    - node: cat /proc/filesystems
      en: the file system types that the kernel currently supports
      zh: 内核当前支持的类型
  samples:
    - "MountVolume.SetUp failed for volume \"data\" : mount failed: exit status 32 Output: mount: /var/lib/kubelet/pods/0f7a/volumes/data: unknown filesystem type 'glusterfs'."

- id: mount-device-busy
  source: unconfirmed
  severity: critical
  site: [kubelet, storage]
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
    title: '{device|the disk} is already in use on the node'
    why: Often multipathd has claimed the device. LVM or an existing mount can also hold it.
    fix: Check with lsblk what holds the device. If it is multipathd and your storage does not use multipath, blacklist the device in /etc/multipath.conf and restart multipathd.
  zh:
    title: '{device|该磁盘} 在节点上已被占用'
    why: 常见原因是 multipathd 接管了该设备。LVM 或已有的挂载也可能占用它。
    fix: 用 lsblk 查看占用者。如果是 multipathd 且存储不使用多路径，请在 /etc/multipath.conf 中把该设备加入黑名单，然后重启 multipathd。
  next:
    - node: lsblk
      en: mount points or mpath devices under the disk
      zh: 磁盘下的挂载点或 mpath 设备
  samples:
    - 'MountVolume.MountDevice failed for volume "pvc-3f6b1c9e" : rpc error: code = Internal desc = mount failed: exit status 32 Output: mount: /var/lib/kubelet/plugins/globalmount: /dev/sdb already mounted or mount point busy.'
    - '/dev/sdb is apparently in use by the system; will not make a filesystem here!'
    - "'fsck' failed: fsck from util-linux 2.39 /dev/sdb is in use. e2fsck: Cannot continue, aborting."

- id: unmount-busy
  source: kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go
  severity: warning
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'umount: {path}: target is busy'
    - 'UnmountVolume.TearDown failed … device or resource busy'
    - 'UnmountDevice failed … device or resource busy'
    - 'error cleaning subPath mounts for volume … device or resource busy'
    - 'error cleaning subPath mounts for volume … device is busy'
  en:
    title: a volume cannot be unmounted because it is still in use
    why: Often a backup, monitoring or security agent has files open on it. The pod can stay Terminating until the unmount succeeds.
    fix: 'Find and stop the process on the node. Set `mountPropagation: HostToContainer` for agents that mount the host''s file system.'
  zh:
    title: 卷仍在使用中，无法卸载
    why: 常见原因是备份、监控或安全代理仍打开着其中的文件。卸载成功之前，Pod 可能一直处于 Terminating。
    fix: '在节点上找到并停止该进程。为挂载主机文件系统的代理设置 `mountPropagation: HostToContainer`。'
  next:
    - node: fuser -vm {path}
      en: which processes are using the mount
      zh: 哪些进程正在使用该挂载
  samples:
    - 'umount: /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b1c9e/mount: target is busy.'

- id: unmount-volume-unknown
  source: kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go
  severity: warning
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'UnmountVolume.TearDown failed … volume not mounted'
    - 'UnmountVolume.TearDown failed … code = NotFound'
    - 'GRPC error: … desc = volume not mounted'
  en:
    title: unmounting failed because the driver cannot find the volume or its mount
    why: The kubelet keeps retrying while the driver returns an error, so the pod can stay Terminating.
    fix: 'Check whether the volume was deleted from the storage backend, and upgrade the driver: unmounting an already unmounted volume should succeed.'
  zh:
    title: 驱动找不到该卷或其挂载，卸载失败
    why: 只要驱动返回错误，kubelet 就会不断重试，Pod 可能因此停留在 Terminating 状态。
    fix: 检查该卷是否已在存储后端被删除，并升级驱动：卸载已卸载的卷本应成功。
  samples:
    - 'UnmountVolume.TearDown failed for volume "data" : kubernetes.io/csi: Unmounter.TearDownAt failed: rpc error: code = NotFound desc = volume not mounted'

- id: unmount-data-file-missing
  source: kubernetes/kubernetes pkg/volume/csi/csi_util.go
  severity: warning
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'failed to open volume data file [{path}]'
    - 'vol_data.json: no such file or directory'
  en:
    title: the kubelet cannot clean up a CSI volume because it cannot open vol_data.json
    why: The file can be lost after a node crash or an interrupted cleanup. The disk may stay attached.
    fix: Unmount anything still mounted in the directory that the message names, then remove the empty directories with rmdir. Deleting a directory that is still mounted destroys the volume's data.
  zh:
    title: kubelet 无法打开 vol_data.json，因此无法清理 CSI 卷
    why: 节点崩溃或清理中断后，该文件可能丢失。磁盘可能一直保持挂接。
    fix: 先卸载消息所指目录中仍然挂载的内容，再用 rmdir 删除空目录。删除仍处于挂载状态的目录会销毁卷中的数据。
  next:
    - node: grep kubelet /proc/mounts
      en: what is still mounted
      zh: 仍然挂载的内容
  samples:
    - 'UnmountVolume.NewUnmounter error for volume "data": kubernetes.io/csi: unmounter failed to load volume data file [/var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b/mount]: kubernetes.io/csi: failed to open volume data file [/var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b/vol_data.json]: open /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/pvc-3f6b/vol_data.json: no such file or directory'

- id: volume-refused
  source: kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go
  severity: critical
  site: [storage]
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
  brief: [Cannot attach or mount a volume, 无法挂接或挂载卷]
  en:
    title: the volume {volume} cannot be attached or mounted
    why: 'The reported error is: {reason}.'
    fix: 'For a failed mount, read the log of the CSI node plugin on the pod''s node; for a failed attach, that of the CSI controller. Kubernetes retries automatically.'
  zh:
    title: 卷 {volume} 无法挂接或挂载
    why: '报告的错误：{reason}。'
    fix: '挂载失败时，查看 Pod 所在节点上 CSI 节点插件的日志；挂接失败时，查看 CSI 控制器的日志。Kubernetes 会自动重试。'
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "bpf-maps" : mkdir /sys/fs/bpf: operation not permitted'
    - 'AttachVolume.Attach failed for volume "pvc-2" : rpc error: code = Internal desc = shelf 4 is locked'

# Owners of files.

- id: volume-ownership-slow
  source: kubernetes/kubernetes pkg/volume/volume_linux.go
  severity: warning
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Setting volume ownership for {path} is taking longer than expected'
    - 'If the volume has a lot of files then setting volume ownership could be slow'
  matches_info: true
  en:
    title: applying fsGroup to every file in the volume can delay the pod's start
    why: By default the kubelet changes ownership recursively on every mount, which can take many minutes with millions of files.
    fix: 'Set `fsGroupChangePolicy: OnRootMismatch` in the pod''s securityContext to skip this when the volume''s root directory already matches.'
  zh:
    title: 为卷中的每个文件应用 fsGroup 可能拖慢 Pod 启动
    why: kubelet 默认在每次挂载时递归修改属主，文件达到数百万时可能需要很多分钟。
    fix: '在 Pod 的 securityContext 中设置 `fsGroupChangePolicy: OnRootMismatch`，卷的根目录已符合要求时便会跳过此步骤。'
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.securityContext}'
      en: fsGroup and fsGroupChangePolicy
      zh: fsGroup 和 fsGroupChangePolicy 的值
  samples:
    - 'Setting volume ownership for 0f7a/volumes/kubernetes.io~csi/pvc-3f6b/mount is taking longer than expected, consider using OnRootMismatch - https://kubernetes.io/docs/tasks/configure-pod-container/security-context/'

- id: volume-ownership-refused
  source: kubernetes/kubernetes pkg/volume/csi/csi_mounter.go
  severity: critical
  site: [kubelet, storage]
  role: wrapper
  certain: true
  speakers: any
  covers: [errno-not-permitted, access-refused, file-not-permitted]
  patterns:
    - 'applyFSGroup failed for vol {volume}: {reason...}'
  en:
    title: 'the kubelet cannot apply fsGroup to the volume {volume}'
    why: 'Changing file ownership failed: {reason}.'
    fix: Remove fsGroup from the pod and set ownership on the storage side if the backend does not allow chown. For an input/output error, check the disk.
  zh:
    title: 'kubelet 无法为卷 {volume} 应用 fsGroup'
    why: '更改文件属主失败：{reason}。'
    fix: 如果存储后端不允许 chown，请去掉 Pod 的 fsGroup，在存储一侧设置属主。如果是 input/output error，请检查磁盘。
  next:
    - kubectl describe {object}
  samples:
    - 'MountVolume.SetUp failed for volume "pvc-3f6b1c9e" : applyFSGroup failed for vol pvc-3f6b1c9e: lchown /var/lib/kubelet/pods/0f7a/mount/data: operation not permitted'

# Growing.

- id: resize-waits-for-driver
  source: kubernetes/kubernetes pkg/controller/volume/expand/expand_controller.go
  severity: info
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'waiting for an external controller to expand this PVC'
    - "didn't find a plugin capable of expanding the volume; waiting for an external controller"
  short_why: [2]
  en:
    title: the PVC is waiting for the storage driver to expand its volume
    why: This is a normal step for CSI volumes. If the capacity does not change within minutes, the driver's resizer may be missing or failing, or the volume type (such as hostPath or in-tree nfs) cannot be expanded.
    fix: Check whether the PVC shows the new capacity. If not, read its events and the csi-resizer log.
  zh:
    title: PVC 正在等待存储驱动为卷扩容
    why: 对 CSI 卷来说，这是正常步骤。如果几分钟后容量仍未变化，可能是驱动的 resizer 缺失或执行失败，或该卷类型（如 hostPath、内置的 nfs）不支持扩容。
    fix: 查看 PVC 是否已显示新容量。如果没有，请查看其事件和 csi-resizer 日志。
  next:
    - kubectl get pvc{in}
  samples:
    - 'waiting for an external controller to expand this PVC'

- id: resize-waits-for-mount
  source: kubernetes-csi/external-resizer pkg/controller/controller.go; kubernetes/kubernetes pkg/volume/util/resize_util.go
  severity: info
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'Require file system resize of volume on node'
    - 'Waiting for user to (re-)start a pod to finish file system resize of volume on node'
  en:
    title: the disk has been expanded, and the file system resize is pending on the node
    why: The kubelet resizes the file system while a pod has the volume mounted. Some drivers require a pod restart.
    fix: If the PVC still shows the old capacity after a few minutes, restart the pod that uses it, or start one if there is none.
  zh:
    title: 磁盘已扩容，节点上的文件系统尚待扩容
    why: kubelet 会在 Pod 挂载该卷时扩展文件系统。有些驱动需要重启 Pod。
    fix: 如果几分钟后 PVC 仍显示原容量，请重启使用它的 Pod；如果没有这样的 Pod，请启动一个。
  next:
    - kubectl get pvc{in}
  samples:
    - 'Require file system resize of volume on node'

- id: resize-failed
  source: kubernetes-csi/external-resizer pkg/controller/controller.go; kubernetes/kubernetes pkg/volume/util/operationexecutor/operation_generator.go
  severity: warning
  site: [storage]
  role: wrapper
  speakers: any
  superseded_by: pvc-resize-failed
  patterns:
    - 'resize volume "{volume}" by resizer "{driver}" failed: {reason...}'
    - 'resize volume {volume} failed: {reason...}'
    - 'NodeExpandVolume failed for volume "{volume}" {reason...}'
    - 'NodeExpandVolume failed for volume "{volume}": {reason...}'
  en:
    title: '{driver|the storage driver} cannot expand the volume {volume}'
    why: 'The resize failed: {reason}.'
    fix: 'Check for a quota, the disk type''s maximum size and missing permissions.'
  zh:
    title: '{driver|存储驱动} 无法扩容 {volume}'
    why: '扩容失败：{reason}。'
    fix: '检查以下常见原因：配额、磁盘类型的最大容量和权限不足。'
  next:
    - kubectl describe pvc{in}
  samples:
    - 'resize volume "pvc-3f6b1c9e" by resizer "disk.csi.azure.com" failed: rpc error: code = Internal desc = failed to resize disk'

- id: resize-storage-silent
  source: kubernetes-csi/external-resizer pkg/controller/controller.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'resize volume "{volume}" by resizer "{driver}" failed: … context deadline exceeded'
  en:
    title: '{driver} timed out expanding the volume and will retry'
    why: Expanding a large disk can take longer than the resizer's timeout.
    fix: Check the PVC's capacity after a few minutes. If it has not changed, read the driver's controller log.
  zh:
    title: '{driver} 为卷扩容超时，将会重试'
    why: 大磁盘的扩容时间可能超过 resizer 的时限。
    fix: 几分钟后查看 PVC 是否已显示新的大小。如果没有，请查看驱动控制器的日志。
  next:
    - kubectl get pvc{in}
  samples:
    - 'resize volume "pvc-2" by resizer "disks.example" failed: rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: resize-unsupported
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'found CSI plugin {driver} to not support node expansion'
  en:
    title: 'the storage driver {driver} does not support volume expansion on the node'
    why: Usually the PersistentVolume's capacity is larger than the capacity in the PVC's status, so the kubelet attempts a resize when mounting it.
    fix: Revert any manual change to the PersistentVolume's capacity. To get more space, copy the data to a larger PVC.
  zh:
    title: '存储驱动 {driver} 不支持在节点上为卷扩容'
    why: 通常是 PersistentVolume 的容量大于 PVC 状态中的容量，因此 kubelet 在挂载时尝试扩容。
    fix: 撤销对 PersistentVolume 容量的手动修改。如需更多空间，请把数据复制到更大的 PVC。
  next:
    - run: kubectl get pv,pvc{all}
      en: whether the volume and PVC capacities differ
      zh: 卷与 PVC 的容量是否不同
  samples:
    - 'Expander.NodeExpand found CSI plugin kubernetes.io/csi/files.example.com to not support node expansion'

- id: resize-not-allowed
  source: kubernetes/kubernetes plugin/pkg/admission/storage/persistentvolume/resize/admission.go
  severity: warning
  role: cause
  speakers: any
  patterns: 'only dynamically provisioned pvc can be resized'
  en:
    title: the PVC cannot be resized without a StorageClass that allows volume expansion
    why: The StorageClass does not set allowVolumeExpansion to true, or the PVC has no existing StorageClass.
    fix: 'Set `allowVolumeExpansion: true` in the StorageClass if the driver supports expansion, then retry. Otherwise, or if the PVC has no StorageClass, copy the data to a larger PVC.'
  zh:
    title: 该 PVC 没有允许扩容的 StorageClass，无法扩容
    why: StorageClass 没有把 allowVolumeExpansion 设为 true，或该 PVC 没有对应的 StorageClass。
    fix: 如果驱动支持扩容，在 StorageClass 中将 allowVolumeExpansion 设为 true 后重试。如果不支持，或 PVC 没有 StorageClass，请把数据复制到更大的 PVC。
  next:
    - kubectl get storageclass
  samples:
    - 'persistentvolumeclaims "data" is forbidden: only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize'

# Snapshots and copies.

- id: snapshot-no-default-class
  source: kubernetes-csi/external-snapshotter pkg/common-controller/snapshot_controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot find default snapshot class'
    - '{count} default snapshot classes were found'
  en:
    title: the snapshot has no VolumeSnapshotClass, and its driver has no unique default
    why: A snapshot without volumeSnapshotClassName needs exactly one default VolumeSnapshotClass for its CSI driver.
    fix: 'Set volumeSnapshotClassName in the snapshot, or set `snapshot.storage.kubernetes.io/is-default-class: "true"` on exactly one class for that driver.'
  zh:
    title: 快照没有指定 VolumeSnapshotClass，驱动也没有唯一的默认类
    why: 未设置 volumeSnapshotClassName 的快照要求其 CSI 驱动恰好有一个默认 VolumeSnapshotClass。
    fix: '在快照中设置 volumeSnapshotClassName，或只为该驱动的一个 VolumeSnapshotClass 添加注解 `snapshot.storage.kubernetes.io/is-default-class: "true"`。'
  next:
    - kubectl get volumesnapshotclass
  samples:
    - 'Failed to set default snapshot class with error cannot find default snapshot class'

- id: snapshot-class-missing
  source: kubernetes-csi/external-snapshotter pkg/common-controller/snapshot_controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns: 'volumesnapshotclass.snapshot.storage.k8s.io "{class}" not found'
  en:
    title: the VolumeSnapshotClass {class} does not exist
    why: The snapshot refers to this class and cannot be taken without it.
    fix: Create the VolumeSnapshotClass, or use an existing one.
  zh:
    title: VolumeSnapshotClass {class} 不存在
    why: 快照引用了该 VolumeSnapshotClass，缺少它就无法创建快照。
    fix: 创建该 VolumeSnapshotClass，或改用已有的。
  next:
    - kubectl get volumesnapshotclass
  samples:
    - 'failed to retrieve snapshot class csi-snap from the informer: "volumesnapshotclass.snapshot.storage.k8s.io \"csi-snap\" not found"'

- id: snapshot-not-csi
  source: kubernetes-csi/external-snapshotter pkg/common-controller/snapshot_controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot find CSI PersistentVolumeSource for volume {volume}'
  en:
    title: 'the volume {volume} cannot be snapshotted because it is not a CSI volume'
    why: VolumeSnapshots work only with CSI volumes, not with hostPath, local or in-tree nfs volumes.
    fix: Use a file-level backup, or move the data to a PVC whose CSI driver supports snapshots.
  zh:
    title: 卷 {volume} 不是由 CSI 驱动提供的，无法创建快照
    why: VolumeSnapshot 只适用于 CSI 卷，不适用于 hostPath、local 或内置的 nfs 卷。
    fix: 改为备份文件，或把数据迁移到支持快照的 CSI 驱动的 PVC。
  next:
    - kubectl describe pv {volume}
  samples:
    - 'Failed to create snapshot content with error cannot find CSI PersistentVolumeSource for volume data-1'

- id: snapshot-content-missing
  source: kubernetes-csi/external-snapshotter pkg/common-controller/snapshot_controller.go
  severity: critical
  site: [storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'VolumeSnapshotContent is missing'
    - 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'
  unless: [restore size]
  en:
    title: the snapshot's VolumeSnapshotContent is missing or bound to another snapshot
    why: The snapshot cannot be restored without it. The error can be transient just after creation.
    fix: If the VolumeSnapshotContent is missing, create it with this snapshot's name and namespace in volumeSnapshotRef. If it exists, compare its volumeSnapshotRef with the snapshot, including the UID. Alternatively, take a new snapshot.
  zh:
    title: 快照引用的 VolumeSnapshotContent 不存在，或属于另一个快照
    why: 缺少它就无法从该快照创建卷。如果刚刚创建，该消息可能会自行消失。
    fix: 如果 VolumeSnapshotContent 不存在，请创建它，并在 volumeSnapshotRef 中写明该快照的名称和命名空间。如果已存在，请核对其 volumeSnapshotRef 与该快照是否一致（包括 UID）。也可以重新创建快照。
  next:
    - kubectl get volumesnapshotcontent
  samples:
    - 'VolumeSnapshotContent is missing'
    - 'VolumeSnapshotContent is not bound to the VolumeSnapshot correctly'

- id: snapshot-failed
  source: kubernetes-csi/external-snapshotter pkg/common-controller/snapshot_controller.go; kubernetes-csi/external-snapshotter pkg/sidecar-controller/snapshot_controller.go
  severity: critical
  site: [storage]
  role: wrapper
  speakers: any
  patterns:
    - 'failed to take snapshot of the volume {disk}: {reason...}'
    - 'Failed to create snapshot content with error {reason...}'
    - 'Failed to check and update snapshot content: {reason...}'
  en:
    title: 'an attempt to create or update the snapshot failed: {reason}'
    why: The snapshot cannot be restored until it is ready. The source volume is not affected.
    fix: 'Read the log of the csi-snapshotter container in the CSI controller pod. The controller retries automatically, so a conflict ("the object has been modified") usually needs no action.'
  zh:
    title: '创建或更新快照的一次尝试失败：{reason}'
    why: 快照就绪之前无法用于恢复。源卷不受影响。
    fix: '查看 CSI 控制器 Pod 中 csi-snapshotter 容器的日志。控制器会自动重试，因此冲突（“the object has been modified”）通常无需处理。'
  next:
    - kubectl get volumesnapshot{all}
    - kubectl get volumesnapshotclass
  samples:
    - 'Failed to create snapshot content with error snapshot controller failed to update db-daily on API server: cannot get claim from snapshot'

- id: snapshot-not-ready
  source: kubernetes-csi/external-provisioner pkg/controller/controller.go
  severity: warning
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'DataSource Type VolumeSnapshot … snapshot {snapshot} is not Ready'
    - 'DataSource Type VolumeSnapshot … snapshot {snapshot} is being deleted'
    - 'error getting snapshot {snapshot} from api server'
  short_why: [2]
  en:
    title: 'the new volume is waiting for the snapshot {snapshot}, which is unavailable or not ready'
    why: A PVC's dataSource must be a ready snapshot in the same namespace. The snapshot may be missing, still in progress or being deleted, or the provisioner may be unable to read it.
    fix: Check that the snapshot's READYTOUSE is true. If the snapshot is missing or being deleted, recreate the PVC with another dataSource. For "forbidden", correct the provisioner's RBAC permissions.
  zh:
    title: '新卷在等待快照 {snapshot}，该快照不可用或未就绪'
    why: PVC 的 dataSource 必须是同一命名空间中已就绪的快照。快照可能不存在、仍在创建或正在删除，也可能是制备器无法读取它。
    fix: 确认快照的 READYTOUSE 为 true。如果快照不存在或正在删除，请以其他 dataSource 重建 PVC。如果错误为“forbidden”，请修正制备器的 RBAC 权限。
  next:
    - kubectl get volumesnapshot{in}
  samples:
    - 'failed to provision volume with StorageClass "gp3": error getting handle for DataSource Type VolumeSnapshot by Name db-daily: snapshot db-daily is not Ready'

- id: clone-too-small
  source: kubernetes-csi/external-provisioner pkg/controller/controller.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'requested volume size {size} is less than the size {least} for the source snapshot {source}'
    - 'new PVC request must be greater than or equal in size to the specified PVC data source'
  en:
    title: 'the new PVC is smaller than {source|its source volume}'
    why: A clone or restored volume must be at least as large as its source.
    fix: Recreate the PVC with at least the size of the source.
  zh:
    title: '新的 PVC 小于 {source|其源卷}'
    why: 克隆或恢复出的卷不能小于其来源。
    fix: 以不小于来源的大小重新创建 PVC。
  next:
    - kubectl get volumesnapshot,pvc{in}
  samples:
    - 'failed to provision volume with StorageClass "gp3": error getting handle for DataSource Type VolumeSnapshot by Name db-daily: requested volume size 5368709120 is less than the size 10737418240 for the source snapshot db-daily'

- id: volume-delete-by-hand
  source: kubernetes/kubernetes pkg/volume/plugins.go; kubernetes/kubernetes pkg/volume/hostpath/host_path.go
  severity: warning
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'no deletable volume plugin matched'
    - 'host_path deleter only supports /tmp/.+ but received provided {path}'
  short_why: [1, 2]
  en:
    title: Kubernetes cannot delete the volume's storage, so the PersistentVolume stays Failed
    why: The reclaim policy is Delete, but no plugin can delete this volume. Usually it was created manually.
    fix: The data is still on the storage, and only you can decide what happens to it. Use the Retain policy for manually created volumes.
  zh:
    title: Kubernetes 无法删除该卷的存储，PersistentVolume 停留在 Failed 状态
    why: 回收策略为 Delete，但没有插件能删除该卷。它通常是手动创建的。
    fix: 数据仍在存储上，如何处置只能由你决定。人工创建的卷应使用 Retain 策略。
  next:
    - kubectl get pv
  samples:
    - 'error getting deleter volume plugin for volume "photos": no deletable volume plugin matched'
    - 'host_path deleter only supports /tmp/.+ but received provided /srv/photos'

- id: volume-delete-still-attached
  source: kubernetes-csi/external-provisioner pkg/controller/controller.go
  severity: warning
  site: [storage]
  role: state
  speakers: any
  patterns:
    - 'persistentvolume {volume} is still attached to node {node}'
  short_why: [2]
  en:
    title: 'the volume {volume} cannot be deleted while it is attached to {node}'
    why: Deletion is retried until the VolumeAttachment is gone. A long wait usually means that the node is down or the detach is failing.
    fix: 'Check the node {node} and the VolumeAttachment if this lasts more than ten minutes.'
  zh:
    title: '卷 {volume} 仍挂接在 {node} 上，无法删除'
    why: 删除会不断重试，直到 VolumeAttachment 消失。长时间等待通常表示节点宕机或分离失败。
    fix: '如果超过十分钟仍如此，请检查节点 {node} 和 VolumeAttachment。'
  next:
    - kubectl get volumeattachments
    - kubectl get node {node}
  samples:
    - 'persistentvolume pvc-3f6b1c9e is still attached to node node-1'

# Secrets from outside.

- id: secrets-store-class-missing
  source: kubernetes-sigs/secrets-store-csi-driver pkg/secrets-store/utils.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'failed to get secretproviderclass {class}, error: SecretProviderClass … not found'
    - 'secretproviderclasses.secrets-store.csi.x-k8s.io "{class}" not found'
  en:
    title: 'the SecretProviderClass {class} does not exist'
    why: The pod's Secrets Store volume refers to this object, which must be in the pod's namespace.
    fix: Create the SecretProviderClass in that namespace, or correct secretProviderClass in the volume's attributes.
  zh:
    title: 'SecretProviderClass {class} 不存在'
    why: Pod 的 Secrets Store 卷引用了该对象，它必须位于 Pod 所在的命名空间。
    fix: 在该命名空间中创建 SecretProviderClass，或修正卷属性中的 secretProviderClass。
  next:
    - kubectl get secretproviderclass{in}
  samples:
    - 'MountVolume.SetUp failed for volume "vault" : rpc error: code = Unknown desc = failed to get secretproviderclass shop/web-vault, error: SecretProviderClass.secrets-store.csi.x-k8s.io "web-vault" not found'

- id: secrets-store-class-unreadable
  source: kubernetes-sigs/secrets-store-csi-driver pkg/secrets-store/utils.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to get secretproviderclass {class}, error: {reason...}'
  brief: [SecretProviderClass unreadable, 无法读取 SecretProviderClass]
  en:
    title: 'the Secrets Store CSI driver cannot read the SecretProviderClass {class}'
    why: 'The lookup failed: {reason}.'
    fix: 'Check the driver''s log on the pod''s node, its RBAC permissions and that its CRDs are installed.'
  zh:
    title: 'Secrets Store CSI 驱动无法读取 SecretProviderClass {class}'
    why: '查询失败：{reason}。'
    fix: '查看 Pod 所在节点上该驱动的日志，检查其 RBAC 权限，并确认其 CRD 已安装。'
  samples:
    - 'failed to get secretproviderclass shop/web-vault, error: the cache is not started, can not read objects'

- id: secrets-store-provider-missing
  source: kubernetes-sigs/secrets-store-csi-driver pkg/secrets-store/provider_client.go; kubernetes-sigs/secrets-store-csi-driver pkg/secrets-store/nodeserver.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'failed to mount secrets store objects for pod … error connecting to provider "{provider}": provider not found'
    - 'error connecting to provider "{provider}": provider not found'
    - 'provider not found: provider "{provider}"'
  brief: [Secrets provider not found, 找不到密钥提供程序]
  en:
    title: 'the Secrets Store driver cannot find the provider {provider} on this node'
    why: Each provider (Azure, AWS, Google Cloud or HashiCorp Vault) runs as a separate DaemonSet and exposes a socket to the driver.
    fix: 'Install the {provider} provider, or check why its pod is not running on this node.'
  zh:
    title: 'Secrets Store 驱动在该节点上找不到提供程序 {provider}'
    why: 每个提供程序（Azure、AWS、Google Cloud 或 HashiCorp Vault）都作为单独的 DaemonSet 运行，并向驱动提供套接字。
    fix: '安装提供程序 {provider}，或查明其 Pod 为何没有在该节点上运行。'
  next:
    - kubectl get daemonsets -A
  samples:
    - 'MountVolume.SetUp failed for volume "vault" : rpc error: code = Unknown desc = failed to mount secrets store objects for pod shop/web-0, err: error connecting to provider "azure": provider not found'

- id: secrets-store-refused
  source: kubernetes-sigs/secrets-store-csi-driver pkg/secrets-store/nodeserver.go
  severity: critical
  role: wrapper
  speakers: any
  covers: [access-refused]
  patterns:
    - 'failed to mount secrets store objects for pod {who}, err: {reason...}'
  short_why: [2]
  brief: [Cannot mount its secrets, 无法挂载密钥]
  en:
    title: the Secrets Store driver cannot mount the pod's secrets
    why: 'The error is: {reason}. Usually the pod''s identity has no access to the vault, or the secret does not exist.'
    fix: Check the identity and secret names in the SecretProviderClass, and the vault's access policy.
  zh:
    title: Secrets Store 驱动无法挂载 Pod 的密钥
    why: 错误为：{reason}。常见原因是 Pod 的身份无权读取密钥库，或其中没有该名称的密钥。
    fix: 检查 SecretProviderClass 中的身份和密钥名称，以及密钥库的访问策略。
  next:
    - kubectl get secretproviderclass{in}
  samples:
    - 'MountVolume.SetUp failed for volume "vault" : rpc error: code = Unknown desc = failed to mount secrets store objects for pod shop/web-0, err: rpc error: code = Unknown desc = failed to get keyvault client: 403 Forbidden'
