brief:
  title: [Allows every request, 允许所有请求]
en:
  summary: The API server runs without authorisation.
  title: The API server allows every authenticated request (AlwaysAllow)
  why: 'If `--authorization-mode` is unset or includes AlwaysAllow, RBAC has no effect: any ServiceAccount token can read all Secrets and run any workload.'
  fix: Grant your controllers the permissions they need, then set `--authorization-mode=Node,RBAC`.
  note: the authorisation mode is AlwaysAllow or unset
zh:
  summary: API Server 没有启用鉴权。
  title: API Server 允许所有已认证的请求（AlwaysAllow）
  why: 没有 `--authorization-mode`，或其中包含 AlwaysAllow 时，RBAC 不起作用：任何 ServiceAccount 令牌都能读取所有 Secret、运行任意工作负载。
  fix: 先授予各控制器所需的权限，再设置 `--authorization-mode=Node,RBAC`。
  note: 鉴权模式为 AlwaysAllow 或未设置
