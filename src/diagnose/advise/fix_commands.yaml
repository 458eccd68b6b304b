en:
  run_on_host: Use the kubectl on {host}, where the output came from.
  run_with_sudo: Run it with sudo, as you ran the command for this output, because root has its own kubeconfig.
zh:
  run_on_host: 请使用 {host} 上的 kubectl，这些输出来自该主机。
  run_with_sudo: 请像获取这些输出时一样加上 sudo，因为 root 使用自己的 kubeconfig。
