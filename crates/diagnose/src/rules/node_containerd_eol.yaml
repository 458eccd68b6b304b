brief:
  title: [No longer supported, 已停止支持]
en:
  summary: Nodes run a containerd version that is no longer supported.
  no_fixes_since: no fixes since {end}
  title: 'No longer supported: {releases}'
  why_containerd_project: The containerd project no longer patches this version, even for security issues. Your vendor may still do so.
  why_kubernetes_last: Kubernetes 1.37 is the last release to support containerd 1.x, and the kubelet on {which} is newer.
  fix_upgrade_k3s: Upgrade k3s or RKE2, which bundles its own containerd.
  fix_upgrade_containerd: 'Upgrade to containerd 2.3 (supported until April 2028) one node at a time: drain, upgrade, check /etc/containerd/config.toml, then uncordon.'
  shows: each node's runtime version
zh:
  summary: containerd 的某个版本已停止维护。
  no_fixes_since: 自 {end} 起不再修复
  title: 已停止维护：{releases}
  why_containerd_project: containerd 项目不再修复它，包括安全漏洞。厂商可能仍提供补丁。
  why_kubernetes_last: Kubernetes 1.37 是最后一个支持 containerd 1.x 的版本，而 {which} 的 kubelet 版本更高。
  fix_upgrade_k3s: 升级 k3s 或 RKE2：containerd 随它一起更新。
  fix_upgrade_containerd: 逐个节点升级到 containerd 2.3（维护至 2028 年 4 月）：排空、升级、检查 /etc/containerd/config.toml，再恢复调度。
  shows: 各节点的运行时
