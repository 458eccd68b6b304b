short_why:
  why: [2]
brief:
  title: [Probably a cgroup driver mismatch, 很可能是 cgroup 驱动不一致]
en:
  summary: Pod sandboxes on a node keep being recreated.
  note_kubelet_recreating: the kubelet is recreating the pod's sandbox
  note_more_restarts: more restarts than crash back-off allows
  note_restarts: the restart count
  title: '{n} ‹pod keeps|pods keep› being recreated, probably because of a cgroup driver mismatch: {which}'
  why: The applications are probably not at fault. Usually the kubelet uses the systemd cgroup driver and containerd does not, so systemd removes the cgroups that containerd creates.
  fix: Set `SystemdCgroup = true` for runc in /etc/containerd/config.toml on that node, then restart containerd and the kubelet.
  shows: whether the two cgroup drivers match
zh:
  summary: 节点上 Pod 的沙箱反复重建。
  note_kubelet_recreating: kubelet 重建它的沙箱
  note_more_restarts: 重启次数超过退避机制允许的上限
  note_restarts: 重启次数
  title: '{n} 个 Pod 反复被重建，很可能是 cgroup 驱动不一致：{which}'
  why: 应用本身很可能没有出错。通常是 kubelet 使用 systemd cgroup 驱动而 containerd 没有，systemd 会清理 containerd 创建的 cgroup。
  fix: 在该节点的 /etc/containerd/config.toml 中为 runc 设置 `SystemdCgroup = true`，再重启 containerd 和 kubelet。
  shows: 两者的 cgroup 驱动是否一致
guesses: [title]
