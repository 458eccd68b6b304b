en:
  event: event
  status_message: status message
  log_line: log line
  kubectl_error: kubectl error
zh:
  event: 事件原文
  status_message: 状态原文
  log_line: 日志原文
  kubectl_error: kubectl 的报错
