en:
  run: To do that, run `{command}`.
  run_both: To do that, run `{command}` and then `{then}`.
  run_on_host: Use the kubectl on {host}, where the output came from.
zh:
  run: 可执行 `{command}`。
  run_both: 可先执行 `{command}`，再执行 `{then}`。
  run_on_host: 请使用 {host} 上的 kubectl，这些输出来自该主机。
