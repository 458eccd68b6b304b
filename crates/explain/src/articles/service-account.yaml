name:
  en: ServiceAccount and RBAC
  zh: ServiceAccount 与 RBAC
synonyms: [RBAC, Role, RoleBinding, ClusterRole, ClusterRoleBinding, 服务账号, 角色]
picture:
  en: Like a staff badge and the list of doors it opens.
  zh: 一张工牌，加上它能打开哪些门的清单。
# Source: kubernetes.io/docs/concepts/security/service-accounts, reference/access-authn-authz/rbac.
what:
  en: A ServiceAccount is the identity a Pod uses to call the API. A Role lists permissions, and a RoleBinding grants them to a ServiceAccount or user. Anything not explicitly allowed is forbidden.
  zh: ServiceAccount 是 Pod 访问 API 时的身份。Role 列出允许做什么，RoleBinding 把它授予账号或用户。没有任何 Role 允许的事，一律禁止。
check:
  en: "`kubectl auth can-i list pods --as=system:serviceaccount:NAMESPACE:NAME` prints `yes` or `no`."
  zh: "`kubectl auth can-i list pods --as=system:serviceaccount:NAMESPACE:NAME` 会回答 `yes` 或 `no`。"
without:
  en: If a permission is missing, the API returns `Forbidden`. With excessive permissions such as `cluster-admin`, an attacker who compromises the Pod controls the cluster.
  zh: 权限太少，API 会返回 `Forbidden`。权限太大，例如 `cluster-admin`，谁控制了这个 Pod，谁就控制了集群。
