brief:
  title: [Member is missing, 成员缺失]
  title_etcd_missing_manifest: [Manifest is gone, 清单文件丢失]
en:
  summary: One control-plane node has no etcd pod, unlike the others.
  because_each_api: each API server talks only to the etcd on its own node
  because_api_server: an API server without its etcd cannot start
  because_missing_member: a missing member counts against the quorum
  note_manifests_not: the manifests on {node} do not include etcd.yaml
  title_etcd_missing_manifest: 'etcd is missing on {node}: its manifest etcd.yaml is gone'
  why_kubelet_runs: The kubelet runs etcd as a static pod only while `{path}/etcd.yaml` exists. The directory contains the API server's manifest, but not etcd's.
  fix_restore_etcd: Restore etcd.yaml to {path} on {node}, either from a backup or from another control-plane node with the node name and addresses changed. The kubelet then starts etcd.
  note_existing_member_none: an existing member; {node} has none
  note_existing_member: an existing member
  note_full_kube: 'the full kube-system list: {n} etcd ‹pod|pods› for {total} control-plane nodes'
  note_control_plane: '{node} is a control-plane node'
  note_api_server: the API server on the same node is failing
  title_etcd_missing: etcd is missing on {node}
  why_control_plane: '{total} control-plane nodes should have {total} etcd members, but the list shows {n} ({which}). The list is unfiltered, so `{pod}` should appear in it.'
  fix_check_disk: Check the disk, the manifest and the kubelet log on {node} to find out why etcd is not running. Restore the manifest if it is missing.
  last_resort: If the data directory is gone, or etcd no longer lists the member, remove the member and rejoin the node instead.
  shows_manifest_exists: whether the manifest exists and the disk is full
  shows_kubelet_tried: whether the kubelet tried to start etcd
  shows_kubelet_log: kubelet log lines about etcd
  shows_etcd_still: whether etcd still lists {node} as a member
  why_kubectl_still_responding: 'kubectl still works: {ready} of {total} API servers are responding behind {host}, each with a healthy local etcd.'
  why_kubectl_still_ready: 'kubectl still works: {ready} of {total} API servers are ready.'
  why_running_pods: 'Running pods are unaffected: they do not depend on this API server.'
zh:
  summary: 某个控制平面节点上没有 etcd Pod，而其他控制平面节点上都有。
  because_each_api: 每个 API Server 只连接本节点上的 etcd
  because_api_server: 没有 etcd，API Server 就无法启动
  because_missing_member: 缺失的成员仍计入法定人数的总数
  note_manifests_not: '{node} 上的清单文件：其中没有 etcd.yaml'
  title_etcd_missing_manifest: '{node} 上缺少 etcd：清单文件 etcd.yaml 不存在'
  why_kubelet_runs: 只有 `{path}/etcd.yaml` 存在时，kubelet 才会以静态 Pod 运行 etcd。该目录中有 API Server 的清单文件，却没有这一份。
  fix_restore_etcd: 在 {node} 的 {path} 中恢复 etcd.yaml：从备份恢复，或从其他控制平面节点复制并替换节点名和地址，kubelet 随后会启动 etcd。
  note_existing_member_none: 已有的成员；{node} 上没有
  note_existing_member: 已有的成员
  note_full_kube: kube-system 的完整列表：{total} 个控制平面节点只有 {n} 个 etcd Pod
  note_control_plane: '{node} 是控制平面节点'
  note_api_server: 同一节点上的 API Server 也在失败
  title_etcd_missing: '{node} 上缺少 etcd'
  why_control_plane: '{total} 个控制平面节点应有 {total} 个 etcd 成员，但列表中只有 {n} 个（{which}）。该列表没有经过过滤，如果 `{pod}` 存在，就会列出来。'
  fix_check_disk: 在 {node} 上查明 kubelet 为什么没有运行 etcd：检查磁盘、清单文件和 kubelet 日志。如果清单文件丢失，将其恢复。
  last_resort: 如果该成员的数据目录已丢失，或 etcd 的成员列表中已没有它，则应移除该成员并让节点重新加入。
  shows_manifest_exists: 清单文件在吗？磁盘满了吗？
  shows_kubelet_tried: kubelet 是否尝试启动过 etcd？
  shows_kubelet_log: kubelet 对此的记录
  shows_etcd_still: etcd 是否仍把 {node} 算作成员？
  why_kubectl_still_responding: kubectl 仍然可用：{host} 背后的 {total} 个 API Server 中有 {ready} 个能够应答，各自节点上的 etcd 都正常。
  why_kubectl_still_ready: kubectl 仍然可用：{total} 个 API Server 中有 {ready} 个就绪。
  why_running_pods: 已在运行的 Pod 不受影响：它们不依赖这个 API Server。
guesses: [last_resort]
