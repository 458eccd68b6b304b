short_why:
  why: [2]
brief:
  title: ['Forbidden to {verb} {resource}', '无权 {verb} {resource}']
en:
  summary: A pod runs a kubectl command that its Roles do not allow.
  cluster_wide: cluster-wide
  namespace_name: in namespace {name}
  namespace: in its namespace
  fix_add_rule: 'Add a rule to {role} with `apiGroups: ["{group}"]`, `resources: [{resource}]` and `verbs: [{verb}]`.'
  fix_grant_permission: 'Grant the permission with a ClusterRole and a ClusterRoleBinding: {binding} applies only in its own namespace.'
  fix_create_role: 'Create a Role and a RoleBinding {place}: {binding} applies only in namespace {namespace}.'
  title: '{workload} runs kubectl, but service account {account} cannot {verb} {resource} {place}'
  why: The command needs permission to {verb} {resource}. The command fails with Forbidden unless a binding that you did not paste grants that permission.
  shows: other bindings for the service account
  note_role_allows: what the role allows
  note_binding: the binding
zh:
  summary: Pod 运行的 kubectl 命令不在其 Role 允许的范围内。
  cluster_wide: 在整个集群中
  namespace_name: 在命名空间 {name} 中
  namespace: 在其命名空间中
  fix_add_rule: '在 {role} 中添加规则：`apiGroups: ["{group}"]`、`resources: [{resource}]`、`verbs: [{verb}]`。'
  fix_grant_permission: 用 ClusterRole 和 ClusterRoleBinding 授予该权限：{binding} 只在它自己的命名空间中生效。
  fix_create_role: '{place}创建 Role 和 RoleBinding：{binding} 只在命名空间 {namespace} 中生效。'
  title: '{workload} 会运行 kubectl，但 ServiceAccount {account} 无权{place} {verb} {resource}'
  why: 该命令需要 {verb} {resource} 的权限。除非有未粘贴的绑定授予了该权限，否则该命令会因 Forbidden 而失败。
  shows: 该 ServiceAccount 的其他绑定
  note_role_allows: 角色允许的操作
  note_binding: 该绑定
