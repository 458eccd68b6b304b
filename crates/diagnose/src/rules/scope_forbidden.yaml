short_why:
  why_not_cluster: [2]
brief:
  title: [Forbidden, 没有权限]
en:
  summary: The user lacks permission for a request (403).
  note: the API server's response
  title_forbidden_list_other: '{user} is forbidden to list other namespaces'
  title_forbidden_list_named: '{user} is forbidden to list {named}'
  forbidden_list_other: '{user} is forbidden to list {named} and {more} other ‹kind|kinds›'
  why_not_cluster: 'This is not a cluster fault. The objects that this user cannot list were not checked: they may still exist, and may contain a fault.'
  fix_ask_administrator_commands: Ask an administrator to run the commands that were refused.
  shows_user_permissions: this user's permissions
  shows_grants_only: grants only this permission; run it as an administrator if the user should have it
  why_request_unauthenticated: 'The request was unauthenticated: either the kubeconfig has no credentials, or a load balancer that terminates TLS drops the client certificate. The objects may still exist.'
  fix_log_use: 'Log in, or use a kubeconfig with credentials. Do not grant permissions to `system:anonymous`: anyone who can reach the API server would get them.'
  why_identity_cluster: '{user} is the identity of a cluster component and has only the permissions that component needs. The objects may still exist.'
  fix_use_your: Use your own or an administrator's kubeconfig instead of the component's. Do not give the component extra permissions.
  why_no_role: No Role or ClusterRole bound to this user allows the request. This is not a cluster fault, and the objects may still exist.
  fix_ask_administrator_command: Ask an administrator to run the command or grant the permission.
  user: The user
  title_forbidden: '{user} is forbidden to {verb} {full}'
zh:
  summary: 当前用户没有该请求所需的权限（403）。
  note: API Server 的应答
  title_forbidden_list_other: '{user} 无权列出其他命名空间中的对象'
  title_forbidden_list_named: '{user} 无权列出 {named}'
  forbidden_list_other: '{user} 无权列出 {named} 及另外 {more} 种资源'
  why_not_cluster: 这不是集群故障。该用户无法列出的对象未经检查：它们仍可能存在，故障也可能就在其中。
  fix_ask_administrator_commands: 请管理员代为执行被拒绝的命令。
  shows_user_permissions: 当前用户可以做什么
  shows_grants_only: 如确应允许，只授予这一项权限；由管理员执行
  why_request_unauthenticated: 请求未经认证：kubeconfig 中没有凭据，或终止 TLS 的负载均衡器丢掉了客户端证书。所请求的对象仍可能存在。
  fix_log_use: 先登录，或使用带有凭据的 kubeconfig。不要给 `system:anonymous` 授权：任何能访问 API Server 的人都会得到该权限。
  why_identity_cluster: '{user} 是集群组件的身份，只拥有该组件所需的权限。所请求的对象仍可能存在。'
  fix_use_your: 使用自己的或管理员的 kubeconfig，而不是该组件的 kubeconfig。不要给该组件额外的权限。
  why_no_role: 绑定到该用户的 Role 和 ClusterRole 都不允许此请求。这不是集群故障，所请求的对象仍可能存在。
  fix_ask_administrator_command: 请管理员代为执行，或申请相应权限。
  user: 该用户
  title_forbidden: '{user} 无权 {verb} {full}'
guesses: [why_not_cluster, why_request_unauthenticated]
