en:
  last_such_log: the last of {n} such log lines
  note_log: from the log
  log_shows: The log shows `{message}`.
  log_shows_both: The log shows `{first}`, and then `{message}`.
zh:
  last_such_log: 同类日志共 {n} 行，这是最后一行
  note_log: 日志原文
  log_shows: 日志：`{message}`。
  log_shows_both: 日志：`{first}`，随后是 `{message}`。
