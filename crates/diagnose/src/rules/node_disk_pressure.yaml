brief:
  low_disk_space: [Low on disk space, 磁盘空间不足]
en:
  summary: A node is low on disk space.
  low_disk_space: 'is low on disk space: DiskPressure'
  why: Free disk space or inodes are below the eviction threshold. The kubelet deletes unused images, then evicts pods. The node is tainted and accepts no new pods.
  fix: 'Find what is filling the disk: images, logs in /var/log, emptyDir volumes or host files. The condition clears a few minutes after you free up space.'
  shows_disk_out: which disk is out of space or inodes?
  shows_largest_directories: the largest directories
  shows_disk_usage: the disk usage of each pod
zh:
  summary: 节点磁盘空间不足。
  low_disk_space: 磁盘空间不足：DiskPressure
  why: 剩余磁盘空间或 inode 低于驱逐阈值。kubelet 会先删除未使用的镜像，再驱逐 Pod。节点带有污点，不接收新的 Pod。
  fix: 找出占满磁盘的内容：镜像、/var/log 下的日志、emptyDir 卷或主机自身的文件。腾出空间几分钟后，该状况会自行消失。
  shows_disk_out: 哪个磁盘已满：空间还是 inode？
  shows_largest_directories: 占用空间最多的目录
  shows_disk_usage: 各 Pod 的磁盘用量
