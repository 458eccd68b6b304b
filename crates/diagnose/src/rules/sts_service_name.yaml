brief:
  title: [Wrong serviceName, serviceName 不对]
en:
  summary: A StatefulSet's serviceName does not match its headless Service.
  title: 'The pods of StatefulSet {name} have no DNS names: its serviceName is not {service}'
  why: Pods get DNS names such as `{name}-0.{service}` only from the headless Service set in `serviceName`. {service} selects the pods, but the StatefulSet does not refer to it.
  fix: 'Set `serviceName: {service}`. The field is immutable, so delete the StatefulSet with `--cascade=orphan` (which keeps its pods) and recreate it. Then restart the pods: only new ones get DNS names.'
  shows: the current serviceName
  note_servicename_statefulset: serviceName of the StatefulSet
  note_headless_service: the headless Service of its pods
zh:
  summary: StatefulSet 的 serviceName 不是其 Pod 的 headless Service。
  title: StatefulSet {name} 的 Pod 没有 DNS 名称：它的 serviceName 不是 {service}
  why: 只有 `serviceName` 指定的 headless Service 才会为 Pod 提供 `{name}-0.{service}` 这样的名称。{service} 选中了这些 Pod，但 StatefulSet 没有指定它。
  fix: '设置 `serviceName: {service}`。该字段不可修改：用 `--cascade=orphan` 删除 StatefulSet（保留其 Pod），重新创建，再重启各 Pod：只有新建的 Pod 才有 DNS 名称。'
  shows: 它指定了哪个 Service
  note_servicename_statefulset: StatefulSet 的 serviceName
  note_headless_service: 其 Pod 的 headless Service
