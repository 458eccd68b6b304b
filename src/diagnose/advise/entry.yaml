en:
  why_error_starts: The error starts with “{action}”.
  title_overdue: '{title} (for {age})'
  why_overdue: This message is normal for a short time, but it has been repeating for {age}, so a dependency is stuck.
  fix_overdue: Check the dependency that the message refers to, starting with its first error.
  note_has_address: has this address
  note_has_name: has this name
  program_node: '{program} on {node}'
  shared_service: Service {name}
  title_possibly: '{title} (possibly)'
  why_similar: This message is not known, but it differs from a known one by only one word.
  workloads: '{n} workloads'
zh:
  workloads: '{n} 个工作负载'
  title_possibly: '{title}（可能）'
  why_similar: 消息库中没有这条消息，但它与一条已知消息只差一个词。
  shared_service: Service {name}
  why_error_starts: 报错的开头是：“{action}”。
  title_overdue: '{title}，已持续 {age}'
  why_overdue: 该消息短时间内出现属于正常，但它已重复了 {age}，说明某个依赖项卡住了。
  fix_overdue: 检查消息所指的依赖项，从它的第一条错误查起。
  note_has_address: 该地址属于它
  note_has_name: 该名称属于它
  program_node: '{node} 上的 {program}'
