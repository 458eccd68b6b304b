en:
  subject_cannot_apigroup: a {kind} subject cannot have apiGroup {group}
  why: The API group is empty for a ServiceAccount, and `rbac.authorization.k8s.io` for a User or Group.
  fix: 'Remove `apiGroup` from the subject: the default is correct.'
zh:
  subject_cannot_apigroup: '{kind} 主体的 apiGroup 不能是 {group}'
  why: ServiceAccount 的 API 组为空，User 和 Group 的 API 组为 `rbac.authorization.k8s.io`。
  fix: 删除该主体的 `apiGroup`，使用默认值即可。
