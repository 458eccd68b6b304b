en:
  last_such_log: the last of {n} such log lines
zh:
  last_such_log: 同类日志共 {n} 行，这是最后一行
