name:
  en: API endpoint
  zh: API 入口地址
picture:
  en: The address that clients use to reach the API.
  zh: 客户端访问 API 所用的地址。
what:
  en: This is the server address in your kubeconfig, shown by `kubectl cluster-info`. If several API servers are behind it, one can fail unnoticed. If it points to a single node, kubectl stops working when that node fails.
  zh: 写在你 kubeconfig 里的地址，`kubectl cluster-info` 会显示出来。如果它背后有多个 API Server，坏掉一个也不易察觉。如果它就是某个节点的地址，这个节点一坏 kubectl 就用不了。
# Source: kubernetes.io/docs/reference/using-api/health-checks.
check:
  en: Compare the host with each node's INTERNAL-IP. The load balancer should check `/readyz` on each API server so that failed ones receive no traffic.
  zh: 把它的主机部分与各节点的 INTERNAL-IP 对照。负载均衡器应当用 `/readyz` 探测每个 API Server，不给坏掉的实例分流量。
without:
  en: kubectl, the kubelets and all other clients of this address lose access, even if the API servers are healthy.
  zh: kubectl、kubelet 以及所有使用该地址的组件都会失联，即使背后的 API Server 还在工作。
