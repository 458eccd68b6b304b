name:
  en: kubectl
  zh: kubectl
picture:
  en: The Kubernetes command-line client.
  zh: Kubernetes 的命令行客户端。
what:
  en: kubectl reads the server address and your credentials from the kubeconfig, sends requests to the API server and prints the responses.
  zh: 你这一侧的命令行工具。它从 kubeconfig 中读取地址和凭据，向 API Server 发请求，再把结果打印出来。
# Source: kubernetes.io/releases/version-skew-policy.
check:
  en: "`kubectl version` shows a server version. Client and server should be at most one minor version apart."
  zh: "`kubectl version` 能显示服务端版本。客户端与服务端的次要版本相差不应超过一。"
without:
  en: You cannot inspect the cluster, but it keeps running.
  zh: 你看不到集群，但它照样在运行。
