en:
  why_not_grant: 'Do not grant this to the `default` service account: every pod in the namespace would get the permission. Give the workload its own service account with `serviceAccountName`, and bind a {role} with only this permission to that account. If a Helm chart installed the workload, enable its RBAC and service account options.'
  fix: Grant permissions only to the workload's own service account, never to `default`.
  why_not_force: 'Do not force anything yet: the input does not show that the node is down.'
  why_not_reset: 'Do not reset the node unless it is new: it may hold the data of a cluster.'
  node_already_belongs: whether the node already belongs to a cluster
  why_not_erase_safe: 'Do not erase anything yet: the safe procedure depends on the distribution, which the input does not show.'
  versions_show_distribution: the versions, which show the distribution
  why_not_erase_component: 'Do not erase anything yet: the input does not show that the component is down.'
  shows: whether the node still reports
  component_down: whether the component is down
zh:
  why_not_grant: 不要把该权限授予 `default` ServiceAccount，否则命名空间中的每个 Pod 都会得到它。请用 `serviceAccountName` 为工作负载指定专用的 ServiceAccount，再把只含该权限的 {role} 绑定到它。如果工作负载由 Helm chart 安装，请启用其 RBAC 和 ServiceAccount 选项。
  fix: 只把权限授予工作负载专用的 ServiceAccount，不要授予 `default`。
  why_not_force: 暂时不要执行任何强制操作：输入中看不出该节点已宕机。
  why_not_reset: 除非这是新节点，否则不要重置它：其上可能存有集群的数据。
  node_already_belongs: 该节点是否已属于某个集群
  why_not_erase_safe: 暂时不要清除任何数据：安全的做法取决于发行版，而输入中看不出是哪一种。
  versions_show_distribution: 版本号，从中可以看出发行版
  why_not_erase_component: 暂时不要清除任何数据：输入中看不出该组件已停止工作。
  shows: 该节点是否仍在上报状态
  component_down: 该组件是否已停止工作
guesses: [why_not_reset]
