short_why:
  why: [2]
brief:
  title: [Disk is filling up, 磁盘即将写满]
en:
  summary: A node's disk is filling up, and image garbage collection cannot free enough space.
  because: the kubelet could not free space before the disk filled up
  title: The disk on {name} is filling up, and image garbage collection cannot free enough space
  why: 'The kubelet removes unused images at 85% disk usage by default, but could not free enough space. Either other data is filling the disk (container logs, emptyDir volumes, host files) or all images are in use. Disk pressure and evictions may follow. The kubelet reports: `{said}`.'
  fix: Find and remove what is filling the disk, or expand the disk.
  shows_uses_most: what uses the most disk space
  shows_node_report: does the node report DiskPressure now?
  note: the kubelet's reason
zh:
  summary: 节点磁盘将满，清理镜像也无法缓解。
  because: 在磁盘写满之前，kubelet 没能腾出空间
  title: '{name} 的磁盘将满，清理镜像也无法缓解'
  why: 磁盘用量达到 85%（默认）时，kubelet 会清理未使用的镜像，但没能腾出足够的空间。占满磁盘的是别的内容（容器日志、emptyDir 卷、主机文件），或所有镜像都在使用。接下来可能出现磁盘压力和驱逐。kubelet 报告：`{said}`。
  fix: 找出并清理占用磁盘的内容，或扩大磁盘。
  shows_uses_most: 占用磁盘最多的内容
  shows_node_report: 是否已出现磁盘压力？
  note: kubelet 报告的原因
guesses: [why]
