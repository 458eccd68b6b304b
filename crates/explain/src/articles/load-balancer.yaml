name:
  en: load balancer
  zh: 负载均衡
synonyms: [负载均衡器]
picture:
  en: "Like a switchboard: one public number, many extensions."
  zh: 总机：对外一个号码，对内多条分机。
# Source: metallb/metallb website/content/concepts/layer2.md, kube-vip/kube-vip README.md.
what:
  en: A load balancer provides an address that stays reachable when a node fails. LoadBalancer Services use such an address, and the API server often does too.
  zh: 负载均衡器提供不依赖单个节点的地址：节点故障时，该地址仍可访问。LoadBalancer 类型的 Service 使用这样的地址，API 往往也是。
check:
  en: Its Pods are ready, and no EXTERNAL-IP in `kubectl get svc -A` is stuck at `<pending>`.
  zh: 它的 Pod 都就绪，`kubectl get svc -A` 中没有一直是 `<pending>` 的 EXTERNAL-IP。
without:
  en: The shared address stops responding or no longer fails over. If it is the API endpoint, kubectl cannot reach the cluster.
  zh: 共享地址没有响应，或者不再转移。如果它是 API 的入口地址，kubectl 就连不上集群了。
