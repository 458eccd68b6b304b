en:
  last_such_log: the last of {n} such log lines
  log_line: log line
zh:
  last_such_log: 同类日志共 {n} 行，这是最后一行
  log_line: 日志原文
