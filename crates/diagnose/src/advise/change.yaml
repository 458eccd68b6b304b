short_why:
  changed_since: [1, 2]
  previous_works: [1]
en:
  changed: '{name} changed {when} (revision {revision}): {changes}.'
  both: '{first}; {next}'
  more_fields: '{n} more ‹field differs|fields differ›'
  replaced: '{field} went from `{before}` to `{after}`'
  added: '{field} was set to `{after}`'
  removed: '{field} (`{before}`) was removed'
  restarted: its pods were restarted, perhaps with a changed ConfigMap or Secret
  configuration: its configuration is different ({field})
  edited: '{field} was edited'
  previous_works: The previous revision still has ready pods, so this rollout is the likely cause.
  failures_began: Requests began to fail within two minutes of this rollout.
  changed_since: '{name} changed {when} (revision {revision}). Since revision {earlier}, {changes}.'
  changed_unseen: '{name} changed {when} (revision {revision}), in a value that this text does not show.'
  container_added: 'the container `{name}` was added'
  init_container_added: 'the init container `{name}` was added'
  ago: '{age} ago'
  at: 'at {time}'
  just_now: 'less than a minute ago'
  check_blamed: 'The error points at {field}, which the last rollout changed, so check that value first.'
zh:
  changed: '{name} 在 {when}发生变更（修订版本 {revision}）：{changes}。'
  both: '{first}；{next}'
  more_fields: 另有 {n} 个字段不同
  replaced: '{field} 从 `{before}` 改为 `{after}`'
  added: '{field} 设为 `{after}`'
  removed: 删除了 {field}（`{before}`）
  restarted: 重启了 Pod，可能因此读到了已修改的 ConfigMap 或 Secret
  configuration: 配置已更改（{field}）
  edited: 修改了 {field}
  previous_works: 上一个修订版本仍有就绪的 Pod，因此原因很可能是这次发布。
  failures_began: 这次发布后两分钟内，请求开始失败。
  changed_since: '{name} 在 {when}发生变更（修订版本 {revision}）。与修订版本 {earlier} 相比，{changes}。'
  changed_unseen: '{name} 在 {when}发生变更（修订版本 {revision}），但文本中看不到变更的值。'
  container_added: '添加了容器 `{name}`'
  init_container_added: '添加了 Init 容器 `{name}`'
  ago: '{age}前'
  at: '{time} 时'
  just_now: '1 分钟内'
  check_blamed: '错误指向最近一次发布修改的 {field}，请先检查这个值。'
guesses: [previous_works]
