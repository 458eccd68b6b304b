brief:
  title: [Node cannot pull an image, 节点无法拉取镜像]
en:
  summary: One node cannot pull images that run on other nodes.
  because: the same image runs on other nodes
  note_waiting_image: waiting for its image on {on}
  note_running_same: running the same image on {there}
  note_pull_error: the pull error
  note_another_pod: another pod on {on}
  shows_disk_dns: disk, DNS, registry and proxy settings; compare them with a working node
  shows_source_column: whether the SOURCE column lists other nodes too
  shows_means_node: 200 or 401 means the node can reach the registry
  title: Node {on} cannot pull an image that runs on other nodes
  why: Only pods on {on} are waiting for their image ({which}), while a pod of similar age runs the same image on {there}. The name, tag and pull secret are therefore probably correct. Check the node's network path to the registry, DNS, proxy, trusted certificates, clock and disk.
  fix: Run `kubectl cordon {on}` so that new pods are scheduled elsewhere, then compare the node with a working one.
zh:
  summary: 某个节点拉取不到其他节点上正在运行的镜像。
  because: 同一镜像在其他节点上正常运行
  note_waiting_image: 在 {on} 上等待镜像
  note_running_same: 在 {there} 上运行同一镜像
  note_pull_error: 拉取错误
  note_another_pod: '{on} 上的另一个 Pod'
  shows_disk_dns: 磁盘、DNS、镜像仓库配置与代理，与其他节点对比
  shows_source_column: SOURCE 列是否也有其他节点？
  shows_means_node: 该节点能否访问镜像仓库？200 或 401 表示可以
  title: 节点 {on} 拉取不到其他节点上正在运行的镜像
  why: 只有 {on} 上的 Pod 在等待镜像（{which}），而 {there} 上创建时间相近的 Pod 正在运行同一镜像。因此名称、标签和拉取凭据很可能没有问题。请检查该节点到镜像仓库的网络、DNS、代理、受信任的证书、时钟或磁盘。
  fix: 先将该节点标记为不可调度，让 Pod 调度到能拉取镜像的节点：`kubectl cordon {on}`；再与正常节点对比。
