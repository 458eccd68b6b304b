brief:
  title: ['Forbidden to {verb} {resource}', '无权 {verb} {resource}']
en:
  summary: A service account lacks a permission that its application needs.
  namespace: in namespace {namespace}
  cluster_wide: cluster-wide
  title: Service account {account} is forbidden to {verb} {resource} {place}
  why: 'No Role bound to the application''s service account, {namespace}:{account}, allows this request. Common causes: the chart was installed without its RBAC objects, `serviceAccountName` is unset so the pod uses `default`, or a new version needs more permissions.'
  fix: Restore the Role that ships with the chart or manifest. If there is none and the application should have this permission, run `{grant}`.
  shows_request_allowed: whether the request is allowed now
  shows_all_permissions: all permissions of the service account
zh:
  summary: ServiceAccount 缺少程序所需的权限。
  namespace: 命名空间 {namespace} 中
  cluster_wide: 整个集群范围内
  title: ServiceAccount {account} 无权 {verb} {resource}（{place}）
  why: 程序使用的 ServiceAccount 是 {namespace}:{account}，绑定到它的 Role 都不允许此操作。常见原因：安装 chart 时关闭了 RBAC、没有设置 `serviceAccountName` 而使用了 `default`，或新版本需要更多权限。
  fix: 恢复 chart 或清单自带的 Role。如果没有，而程序确实需要该权限：`{grant}`。
  shows_request_allowed: 现在是否已有权限
  shows_all_permissions: 它的全部权限
