# The possible causes of faults of mounts and claims, the most common first.

- replaces: [mount_missing_secret_cm.fix]
  causes:
    - cause:
        - the object was never created or is in another namespace
        - 该对象从未创建，或位于其他命名空间
      fix:
        - create the object in the pod's namespace
        - 在 Pod 所在的命名空间创建该对象
      check: kubectl get configmaps,secrets -A
    - cause:
        - the object has a different name
        - 该对象的名称不同
      fix:
        - correct the name in the workload's volume
        - 更正工作负载的卷中引用的名称
      check: kubectl get configmaps,secrets{all}

- replaces: [env-secret-missing, mount-secret-missing]
  causes:
    - cause:
        - the Secret was never created or is in another namespace
        - 该 Secret 从未创建，或位于其他命名空间
      fix:
        - create the Secret {secret|that the pod references} in the namespace where it is expected
        - 在应有的命名空间中创建 Secret {secret|对象}
      check: kubectl get secrets -A --field-selector metadata.name={secret}
    - unless: [not listed=secrets]
      cause:
        - the Secret has a different name
        - 该 Secret 的名称不同
      fix:
        - correct the Secret's name in the workload
        - 在工作负载中更正 Secret 的名称
      check: kubectl get secrets{all}

- replaces: [env-configmap-missing, mount-configmap-missing]
  causes:
    - cause:
        - the ConfigMap was never created or is in another namespace
        - 该 ConfigMap 从未创建，或位于其他命名空间
      fix:
        - create the ConfigMap {configmap|that the pod references} in the namespace where it is expected
        - 在应有的命名空间中创建 ConfigMap {configmap|对象}
      check: kubectl get configmaps -A --field-selector metadata.name={configmap}
    - unless: [not listed=configmaps]
      cause:
        - the ConfigMap has a different name
        - 该 ConfigMap 的名称不同
      fix:
        - correct the ConfigMap's name in the workload
        - 在工作负载中更正 ConfigMap 的名称
      check: kubectl get configmaps{all}

- replaces: [claim-refused]
  causes:
    - cause:
        - the error names a parameter of the StorageClass
        - 错误提到了 StorageClass 的某个参数
      fix:
        - correct the StorageClass's parameters
        - 更正 StorageClass 的参数
      check: kubectl describe storageclass {class}
    - cause:
        - the storage system is out of space or quota
        - 存储系统的空间或配额已用完
      fix:
        - add capacity to the storage system or raise its quota
        - 为存储系统扩容，或调高其配额
    - cause:
        - the error shows neither
        - 错误与这两者都无关
      fix:
        - read the log of the CSI controller pod
        - 查看 CSI 控制器 Pod 的日志
  always:
    - The provisioner retries automatically.
    - 制备器会自动重试。

- replaces: [longhorn-disk-unused]
  causes:
    - cause:
        - the disk is full
        - 磁盘已满
      fix:
        - free up space or expand it
        - 释放空间或扩容
    - cause:
        - the disk has free space
        - 磁盘仍有剩余空间
      fix:
        - check its reserved storage and the over-provisioning setting
        - 检查其预留空间和超额分配（over-provisioning）设置
    - cause:
        - the disk is not ready
        - 磁盘未就绪
      fix:
        - check that it is mounted at the path in the Longhorn node's settings
        - 确认它已挂载到 Longhorn 节点设置中的路径

- replaces: [claim-lost-volume]
  always:
    - Otherwise restore from a backup.
    - 否则从备份恢复。
  causes:
    - cause:
        - the PersistentVolume is gone but its disk still exists
        - 该 PersistentVolume 已不存在而磁盘仍在
      fix:
        - create a PersistentVolume for the disk and a new PVC with that volumeName
        - 为该磁盘创建 PersistentVolume，并新建通过 volumeName 指向它的 PVC
    - cause:
        - another PVC holds the volume
        - 卷被另一个 PVC 占用
      fix:
        - check which one should own the data
        - 确认数据应归哪个 PVC

- replaces: [snapshot-content-missing]
  always:
    - Alternatively, take a new snapshot.
    - 也可以重新创建快照。
  causes:
    - cause:
        - the VolumeSnapshotContent is missing
        - 该 VolumeSnapshotContent 不存在
      fix:
        - create it with this snapshot's name and namespace in volumeSnapshotRef
        - 创建它，并在 volumeSnapshotRef 中写明该快照的名称和命名空间
    - cause:
        - the VolumeSnapshotContent exists
        - 该 VolumeSnapshotContent 已存在
      fix:
        - compare its volumeSnapshotRef with the snapshot, including the UID
        - 核对其 volumeSnapshotRef 与该快照是否一致（包括 UID）
