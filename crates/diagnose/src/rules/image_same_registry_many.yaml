short_why:
  why_several_workloads_get: [1, 2]
brief:
  title: [Pulls from one registry fail, 同一仓库的镜像拉取失败]
en:
  summary: Several images from one registry cannot be pulled for the same reason.
  because: its image comes from that registry
  another_image_same: another image with the same error
  another_image: another image
  note: one image
  shows_pulls_other: whether pulls from other registries also fail
  shows_error_each: the error for each pull
  shows_means_node: 200 or 401 means the node can reach the registry
  title: '{n} images from {registry} cannot be pulled: check the registry, not the pods'
  why_several_workloads_get: Several workloads get the same error from one registry ({which}), so their image names are probably correct. The likely cause is the registry, its certificate or credentials, or the network path to it. Running pods are unaffected until they restart or are rescheduled.
  why_several_workloads_waiting: Several workloads are waiting for images from one registry ({which}). The error is not shown, but they all depend on that registry and the network path to it.
  fix: Restore access to the registry first. Avoid restarts and drains until then.
zh:
  summary: 同一镜像仓库的多个镜像因相同原因拉取失败。
  because: 它的镜像来自该仓库
  another_image_same: 另一个，报错相同
  another_image: 另一个
  note: 一个镜像
  shows_pulls_other: 从其他镜像仓库拉取是否也失败？
  shows_error_each: 每次拉取的错误
  shows_means_node: 该节点能否访问镜像仓库？200 或 401 表示可以
  title: '{registry} 的 {n} 个镜像都拉取失败：应检查镜像仓库，而不是各个 Pod'
  why_several_workloads_get: 不同的工作负载从同一镜像仓库得到相同的错误（{which}），镜像名称应该没有问题。原因很可能在镜像仓库本身、其证书或凭据，或节点到仓库的网络。运行中的 Pod 在重启或迁移之前不受影响。
  why_several_workloads_waiting: 不同的工作负载在等待同一镜像仓库的镜像（{which}）。文本没有显示错误，但共同点是镜像仓库以及到它的网络。
  fix: 先恢复对镜像仓库的访问；在此之前避免重启 Pod 和排空节点。
guesses: [why_several_workloads_get]
