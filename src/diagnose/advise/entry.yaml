en:
  why_error_starts: The error starts with “{action}”.
  title: '{title} (for {n} ‹minute|minutes›)'
  why_message_normal: This message is normal for a short time, but it has been repeating for {age}, so a dependency is stuck.
  fix: Check the dependency that the message refers to, starting with its first error.
  address: has this address
  name: has this name
  program_node: '{program} on {node}'
zh:
  why_error_starts: 报错的开头是：“{action}”。
  title: '{title}，已持续 {n} 分钟'
  why_message_normal: 该消息短时间内出现属于正常，但它已重复了 {age}，说明某个依赖项卡住了。
  fix: 检查消息所指的依赖项，从它的第一条错误查起。
  address: 该地址属于它
  name: 该名称属于它
  program_node: '{node} 上的 {program}'
