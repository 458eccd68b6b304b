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
    - unless: [outside_pods, not path_on_volume, sets=securityContext.fsGroup]
      cause:
        - '{path|the path} is on a volume'
        - 出错的 {path|路径} 位于卷上
      fix:
        - set fsGroup in the pod's securityContext, or for hostPath and NFS set the owner on the node or server
        - 在 Pod 的 securityContext 中设置 fsGroup；hostPath 和 NFS 则在节点或服务器上设置属主
      check: kubectl get pod {pod} -o yaml
    - only: [sets=securityContext.fsGroup]
      unless: [outside_pods, not path_on_volume]
      cause:
        - '{path|the path} is on a volume that ignores the pod''s fsGroup, such as hostPath or NFS'
        - 出错的 {path|路径} 位于不应用 fsGroup 的卷上（如 hostPath 或 NFS）
      fix:
        - set the owner and mode of {path|the path} on the node or storage server, because fsGroup is already set
        - 在节点或存储服务器上设置 {path|该路径} 的属主和权限，因为 fsGroup 已经设置
    - unless: [outside_pods, path_on_volume]
      cause:
        - the path is in the image
        - 该路径位于镜像中
      fix:
        - change the owner or mode of {path|the path} in the Dockerfile, or mount an emptyDir for temporary files
        - 在 Dockerfile 中更改 {path|该路径} 的属主或权限；临时文件可挂载 emptyDir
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
    - unless: [path_on_volume]
      cause:
        - '{path|the file} should come from a volume that is not mounted there'
        - 缺少的 {path|文件} 应由卷提供，但该处没有挂载卷
      fix:
        - add or correct the entry in volumeMounts
        - 在 volumeMounts 中添加或更正挂载
      check: kubectl describe pod {pod}
    - unless: [not path_on_volume]
      cause:
        - the volume mounted there lacks the file
        - 挂载在该处的卷中没有该文件
      fix:
        - check the volume's contents, or the keys of the ConfigMap or Secret
        - 检查卷的内容，或 ConfigMap、Secret 的键
    - unless: [path_on_volume]
      cause:
        - the file should be in the image
        - 该文件应在镜像中
      fix:
        - check its path there
        - 核对它在镜像中的路径
    - unless: [not path_on_volume]
      cause:
        - a mounted directory hides the image's file
        - 挂载的目录遮住了镜像中的文件
      fix:
        - mount the volume elsewhere, or mount single files with subPath
        - 把卷挂载到别处，或用 subPath 挂载单个文件

- replaces: [file-system-read-only]
  causes:
    - when: [says=sysctl|/proc/sys/]
      unless: [outside_pods]
      cause:
        - only a privileged container can change kernel settings
        - 只有特权容器才能修改内核参数
      fix:
        - set the parameter on the nodes, or run that step in a privileged init container
        - 在节点上设置该参数，或在特权 Init 容器中执行这一步
    - only: [outside_pods]
      cause:
        - the host's file system is read-only
        - 主机的文件系统是只读的
      fix:
        - use a writable directory, or check `dmesg` for disk errors if this one used to be writable
        - 改用可写的目录；如果该目录原本可写，用 `dmesg` 查看磁盘错误
    - unless: [outside_pods, path_on_volume, not sets=securityContext.readOnlyRootFilesystem:true]
      confirmed_by: [sets=securityContext.readOnlyRootFilesystem:true, not path_on_volume]
      cause:
        - the container sets readOnlyRootFilesystem
        - 容器设置了 readOnlyRootFilesystem
      fix:
        - mount an emptyDir at the directory of {path|the file} for temporary files, or a writable volume for data
        - 在 {path|该文件} 所在目录挂载 emptyDir（临时文件）或可写的卷（数据）
      check: kubectl get pod {pod} -o yaml
    - unless: [outside_pods, not path_on_volume]
      cause:
        - the mount is read-only, as ConfigMaps and Secrets always are
        - 该挂载是只读的（ConfigMap 和 Secret 总是只读）
      fix:
        - write to an emptyDir or a writable volume instead
        - 改为写入 emptyDir 或可写的卷
      check: kubectl describe pod {pod}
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
    - unless: [outside_pods, not path_on_volume]
      cause:
        - '{path|the path} is on a volume'
        - 写入的 {path|路径} 位于卷上
      fix:
        - expand the volume (its PVC, if it has one), or have the application clean up old files
        - 扩容该卷（有 PVC 时扩容 PVC），或让应用清理旧文件
      check: kubectl describe pod {pod}
    - unless: [path_on_volume, outside_pods]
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

- replaces: [kernel-disk-error]
  causes:
    - cause:
        - '{device|the device or path in the error} is a local disk'
        - 出错的 {device|设备或路径} 是本地磁盘
      fix:
        - back up the data first, then check the disk with `smartctl`
        - 先备份数据，再用 `smartctl` 检查磁盘
    - cause:
        - it is a virtual, network or FUSE volume
        - 它是虚拟卷、网络卷或 FUSE 卷
      fix:
        - check the volume's attachment and its driver's log
        - 检查卷的挂接状态及其驱动的日志
      check: kubectl get volumeattachments

- replaces: [kernel-disk-full-node]
  causes:
    - cause:
        - '`df -h` shows a full file system'
        - 执行 `df -h` 显示有文件系统已满
      fix:
        - clean up its largest directories, or expand it before pods are evicted
        - 清理其中最大的目录，或在 Pod 被驱逐之前扩容
    - cause:
        - '`df -i` shows no free inodes'
        - 执行 `df -i` 显示 inode 已用尽
      fix:
        - clean up the directories with the most files
        - 清理文件最多的目录
    - cause:
        - neither space nor inodes are used up
        - 空间和 inode 都没有用尽
      fix:
        - check the kernel limits on inotify watches, cgroups and mounts
        - 检查内核对 inotify 监视、cgroup 和挂载数量的限制

- replaces: [file-locks-unavailable]
  causes:
    - cause:
        - the volume uses NFSv3
        - 该卷使用 NFSv3
      fix:
        - start the lock service (rpc.statd) on the server and the nodes, or mount with NFSv4
        - 在服务器和节点上启动锁服务（rpc.statd），或改用 NFSv4 挂载
    - cause:
        - the volume holds a database or cannot provide locks
        - 该卷存放数据库，或无法提供文件锁
      fix:
        - use block storage for this data
        - 改用块存储保存这些数据

- replaces: [lock-held]
  causes:
    - cause:
        - another replica or an old pod is using the data
        - 另一个副本或旧 Pod 正在使用这些数据
      fix:
        - wait for it, or stop it
        - 等待它结束，或停止它
      check: kubectl get pods{all} -o wide
    - cause:
        - a crash left the lock behind
        - 锁是崩溃后遗留的
      fix:
        - remove the stale lock
        - 移除残留的锁
    - cause:
        - the storage that holds the lock is unreachable
        - 保存锁的存储无法访问
      fix:
        - restore the connection to that storage
        - 恢复到该存储的连接
  always:
    - Remove the lock only if no process is using the data; otherwise the data may be corrupted.
    - 只有确认没有进程在使用这些数据时才能移除锁，否则数据可能损坏。

- replaces: [data-checksum]
  causes:
    - cause:
        - the file was downloaded
        - 文件是下载的
      fix:
        - download it again
        - 重新下载
    - cause:
        - the file is stored data
        - 文件是存储的数据
      fix:
        - restore it from a backup
        - 从备份恢复
  always:
    - 'Keep a copy first: restoring discards newer data.'
    - 先保留一份副本：恢复会丢弃较新的数据。

- replaces: [nfs-stale]
  causes:
    - cause:
        - the volume has not been remounted since the error began
        - 出错之后该卷还没有重新挂载过
      fix:
        - delete the pods that use the volume so that it is remounted
        - 删除使用该卷的 Pod，使其重新挂载
    - cause:
        - the error persists on NFS after a remount
        - 重新挂载后 NFS 上仍然出错
      fix:
        - run `exportfs -f` on the server
        - 在服务器上执行 `exportfs -f`

- replaces: [errno-not-found]
  causes:
    - cause:
        - '{path|the path} is misspelled'
        - 所用的 {path|路径} 拼写有误
      fix:
        - correct it
        - 更正路径
    - cause:
        - the path is correct
        - 路径正确
      fix:
        - create or mount the missing file or directory
        - 创建或挂载缺少的文件或目录
    - only: [says=exec]
      cause:
        - the path is a program that exists
        - 该路径是确实存在的程序
      fix:
        - install its interpreter or loader
        - 安装它的解释器或加载器

- replaces: [errno-not-permitted]
  causes:
    - cause:
        - the process does not own the file
        - 进程不是该文件的属主
      fix:
        - run it as a user with the required permission
        - 以具有所需权限的用户运行
    - cause:
        - the call needs a Linux capability
        - 该调用需要某项 Linux capability
      fix:
        - grant only the capability that it needs
        - 只授予所需的 capability
    - cause:
        - the node logs a seccomp, SELinux or AppArmor denial
        - 节点记录了 seccomp、SELinux 或 AppArmor 的拒绝
      fix:
        - allow only that call in the profile
        - 在配置文件中只放行该调用
    - only: [says=dial|connect|sendto|sendmsg|write udp]
      cause:
        - a network call fails
        - 失败的是网络调用
      fix:
        - allow the traffic in the firewall or network policy
        - 在防火墙或网络策略中放行该流量

- replaces: [errno-busy]
  causes:
    - cause:
        - '`fuser -vm` shows a process that uses {path|the file or device}'
        - 执行 `fuser -vm` 显示有进程在使用 {path|该文件或设备}
      fix:
        - stop that process
        - 停止该进程
    - unless: [says=text file busy]
      cause:
        - '`findmnt` shows a mount there'
        - 执行 `findmnt` 显示该处有挂载
      fix:
        - unmount it, or use a path that is not a mount point
        - 卸载它，或改用不是挂载点的路径

- replaces: [errno-not-empty]
  causes:
    - cause:
        - '{path|the directory} contains only `lost+found`'
        - 出错的 {path|目录} 中只有 `lost+found`
      fix:
        - use a subdirectory
        - 改用子目录
    - cause:
        - it contains files from an earlier run
        - 其中有之前运行留下的文件
      fix:
        - check the contents before removing anything, or use another directory
        - 删除任何内容之前先检查，或改用其他目录

- replaces: [errno-no-device]
  causes:
    - unless: [says=/dev/tty]
      cause:
        - '`lsblk` or `ip link` shows the device under another name'
        - 执行 `lsblk` 或 `ip link` 显示该设备用的是其他名称
      fix:
        - correct the name in the configuration
        - 在配置中更正名称
    - unless: [says=/dev/tty]
      cause:
        - the device is not listed
        - 没有列出该设备
      fix:
        - attach it or load its kernel module
        - 挂接该设备，或加载它的内核模块
    - only: [says=/dev/tty]
      cause:
        - the program has no terminal
        - 程序没有终端
      fix:
        - run the program in its non-interactive mode, or give it a terminal
        - 以非交互模式运行程序，或为它分配终端

- replaces: [errno-too-long]
  causes:
    - only: [says=file name too long]
      cause:
        - a file name is too long
        - 文件名过长
      fix:
        - shorten the file name, usually to at most 255 bytes
        - 缩短文件名，通常不能超过 255 字节
    - unless: [says=file name too long]
      cause:
        - an argument or variable is very large
        - 某个参数或变量过大
      fix:
        - shorten the arguments or the environment
        - 缩短参数或环境变量
    - unless: [says=file name too long, outside_pods, sets=enableServiceLinks:false]
      cause:
        - variables for many Services fill the environment
        - 大量 Service 的变量占满了环境
      fix:
        - 'set `enableServiceLinks: false` in the pod spec'
        - '在 Pod 规约中设置 `enableServiceLinks: false`'
      check: kubectl get services{all}

- replaces: [errno-not-supported]
  causes:
    - cause:
        - the operation fails only on one volume
        - 该操作只在某个卷上失败
      fix:
        - use a different file system
        - 改用其他文件系统
    - cause:
        - it fails only on some nodes or in a sandboxed runtime
        - 该操作只在部分节点或沙箱运行时中失败
      fix:
        - use a node whose kernel and runtime support it
        - 改用内核和运行时支持该操作的节点
    - cause:
        - the feature is optional
        - 该功能不是必需的
      fix:
        - disable it in the application
        - 在应用中关闭它
