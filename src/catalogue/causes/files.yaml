# The possible causes of faults of files, volumes and operating system errors, the most common first.

- replaces: [file-not-permitted]
  causes:
    - only: [outside_pods]
      cause:
        - the user lacks access on this host
        - 该用户在本机上没有权限
      fix:
        - check the owner and mode of {path|the path} on this host, then its SELinux or AppArmor denials
        - 检查本机上 {path|该路径} 的属主和权限，再查看 SELinux 或 AppArmor 的拒绝记录
    - unless: [outside_pods]
      cause:
        - '{path|the path} is on a volume'
        - 出错的 {path|路径} 位于卷上
      fix:
        - set fsGroup in the pod's securityContext, or for hostPath and NFS set the owner on the node or server
        - 在 Pod 的 securityContext 中设置 fsGroup；hostPath 和 NFS 则在节点或服务器上设置属主
    - unless: [outside_pods]
      cause:
        - the path is in the image
        - 该路径位于镜像中
      fix:
        - change its owner or mode in the Dockerfile, or mount an emptyDir for temporary files
        - 在 Dockerfile 中更改属主或权限；临时文件可挂载 emptyDir
      check: kubectl describe pod {pod}

- replaces: [file-missing]
  causes:
    - when: [says= /proc/| /sys/| /dev/]
      cause:
        - '{path|the path} comes from the node''s kernel, not from the image'
        - 缺少的 {path|路径} 由节点内核提供，与镜像无关
      fix:
        - check on the node that the device, module or process behind this path exists
        - 在节点上确认该路径对应的设备、模块或进程是否存在
    - cause:
        - '{path|the file} should come from a volume'
        - 缺少的 {path|文件} 应由卷提供
      fix:
        - check the volumeMounts, and the keys of the ConfigMap or Secret
        - 检查 volumeMounts，以及 ConfigMap 或 Secret 的键
    - cause:
        - the file should be in the image
        - 该文件应在镜像中
      fix:
        - check its path there, and that no mounted directory hides it
        - 核对它在镜像中的路径，并确认没有被挂载的目录遮住
      check: kubectl describe pod {pod}

- replaces: [file-system-read-only]
  causes:
    - only: [outside_pods]
      cause:
        - the host's file system is read-only
        - 主机的文件系统是只读的
      fix:
        - use a writable directory, or check `dmesg` for disk errors if this one used to be writable
        - 改用可写的目录；如果该目录原本可写，用 `dmesg` 查看磁盘错误
    - unless: [outside_pods]
      cause:
        - the container sets readOnlyRootFilesystem, or the mount is read-only
        - 容器设置了 readOnlyRootFilesystem，或该挂载是只读的
      fix:
        - mount an emptyDir there for temporary files, or a writable volume for data
        - 在该处挂载 emptyDir（临时文件）或可写的卷（数据）
    - unless: [outside_pods]
      cause:
        - the volume used to be writable
        - 该卷原本可写
      fix:
        - check the node for disk errors
        - 检查节点上的磁盘错误

- replaces: [disk-full]
  causes:
    - only: [outside_pods]
      cause:
        - a disk of the host is full
        - 主机的某块磁盘已满
      fix:
        - find the full file system with `df -h` and `df -i`, then clean it up or expand it
        - 用 `df -h` 和 `df -i` 找到已满的文件系统，再清理或扩容
    - unless: [outside_pods]
      cause:
        - '{path|the path} is on a volume'
        - 写入的 {path|路径} 位于卷上
      fix:
        - expand its PVC, or have the application clean up old files
        - 扩容它的 PVC，或让应用清理旧文件
    - unless: [outside_pods]
      cause:
        - the path is on no volume
        - 该路径不在卷上
      fix:
        - free disk space on the node
        - 释放节点的磁盘空间
  always:
    - Do not delete database files manually.
    - 不要手动删除数据库文件。

- replaces: [pvc_pending.fix_check_pods, pvc_provisioner_absent.fix]
  causes:
    - when: [eks_auto_mode, says=ebs.csi.aws.com]
      cause:
        - the cluster uses EKS Auto Mode, whose EBS provisioner has a different name
        - 集群使用 EKS Auto Mode，其 EBS 制备器的名称不同
      fix:
        - create a StorageClass with the provisioner ebs.csi.eks.amazonaws.com, and recreate the Pending claim with it
        - 创建制备器为 ebs.csi.eks.amazonaws.com 的 StorageClass，再用它重建处于 Pending 的 PVC

- replaces: [node_containerd_eol.fix_upgrade_containerd]
  causes:
    - only: [eks_auto_mode]
      cause:
        - the nodes belong to EKS Auto Mode
        - 节点属于 EKS Auto Mode
      fix:
        - keep the cluster's version current, because AWS updates and replaces these nodes
        - 保持集群版本更新即可，这些节点由 AWS 更新和替换
    - only: [distribution=eks|gke|aks]
      unless: [eks_auto_mode]
      cause:
        - the provider builds the node image
        - 节点镜像由云厂商提供
      fix:
        - upgrade the node pools to a newer node image
        - 把节点池升级到较新的节点镜像
