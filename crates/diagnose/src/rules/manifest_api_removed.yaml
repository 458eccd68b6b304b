brief:
  title_uses_removed: [API version was removed, API 版本已移除]
  title_apiversion_but: [Wrong apiVersion, apiVersion 不对]
  title_unknown_kind: ['Unknown kind {kind}', '未知类型 {kind}']
  title_not_served: [API version not served, 不提供该 API 版本]
en:
  summary: A manifest uses an API version that was removed or does not include its kind.
  fix_remove_object: Remove the object, and use Pod Security Admission labels on the namespace instead.
  fix_set_apiversion_update: 'Set `apiVersion: {version}` and update the fields that changed in that version: {fields}.'
  note_removed_api: the removed API version
  note_cluster_version: the cluster version
  title_uses_removed: '{object} uses {version}, which was removed in {release}'
  why_later_kubectl: With {release} or later, kubectl fails with `no matches for kind`, and the object is not created.
  title_apiversion_but: '{object} has apiVersion {version}, but its kind is in {right}'
  note_api_version: the API version
  title_unknown_kind: '{name} has the unknown kind {kind}: the correct spelling is {right}'
  fix_set_kind: 'Set `kind: {kind}`.'
  why_kubectl_fails: kubectl fails with `no matches for kind`, and the object is not created.
  fix_set_apiversion: 'Set `apiVersion: {version}`.'
  shows: the API version that the cluster serves for each kind
  title_not_served: '{object} uses {version}, which {release} does not serve'
zh:
  summary: 清单使用的 API 版本已被移除，或其中没有该类型。
  fix_remove_object: 删除该对象，改为在命名空间上使用 Pod 安全准入标签。
  fix_set_apiversion_update: '设置 `apiVersion: {version}`，并调整随之变化的字段：{fields}。'
  note_removed_api: 已移除的 API 版本
  note_cluster_version: 集群的版本
  title_uses_removed: '{object} 使用的 {version} 已在 {release} 中移除'
  why_later_kubectl: 在 {release} 及更高版本中，kubectl 会报错 `no matches for kind`，对象不会被创建。
  title_apiversion_but: '{object} 的 apiVersion 是 {version}，但该类型属于 {right}'
  note_api_version: API 版本
  title_unknown_kind: '{name} 的类型 {kind} 不存在：正确的拼写是 {right}'
  fix_set_kind: '设置 `kind: {kind}`。'
  why_kubectl_fails: kubectl 会报错 `no matches for kind`，对象不会被创建。
  fix_set_apiversion: '设置 `apiVersion: {version}`。'
  shows: 集群为每种类型提供的 API 版本
  title_not_served: '{object} 使用的 {version} 在 {release} 中不可用'
