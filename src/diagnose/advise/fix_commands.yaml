en:
  run: To do that, run `{command}`.
  run_both: To do that, run `{command}` and then `{then}`.
  change_source: '{tool} manages {kind} {name}, so make the change in its source too; otherwise {tool} can revert it.'
zh:
  run: 可执行 `{command}`。
  run_both: 可先执行 `{command}`，再执行 `{then}`。
  change_source: '{kind} {name} 由 {tool} 管理，因此还要在源文件中做同样的修改，否则 {tool} 可能会将其还原。'
