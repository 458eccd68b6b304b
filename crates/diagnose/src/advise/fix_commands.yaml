en:
  run_on_host: Use the kubectl on {host}, where the output came from.
  fill_in_context: Replace `CONTEXT` with the context of this cluster, which the input does not show.
zh:
  fill_in_context: 输入中看不出该集群的上下文，请把 `CONTEXT` 替换为它的名称。
  run_on_host: 请使用 {host} 上的 kubectl，这些输出来自该主机。
