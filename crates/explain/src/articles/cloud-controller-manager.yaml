name:
  en: cloud-controller-manager
  zh: cloud-controller-manager
picture:
  en: Connects the cluster to the cloud provider.
  zh: 负责集群与云平台的对接。
# Source: kubernetes.io/docs/concepts/overview/components.
what:
  en: The cloud controller manager calls the cloud provider's API to create load balancers for Services and routes between nodes. It also checks whether the machine behind an unreachable node still exists.
  zh: cloud-controller-manager 调用云平台的 API，创建 Service 的负载均衡器和节点之间的路由。节点失联时，它还会查明那台机器是否还存在。
# Source: kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration.
check:
  en: LoadBalancer Services get an external address, and the taint `node.cloudprovider.kubernetes.io/uninitialized` is removed from new nodes soon after they join.
  zh: LoadBalancer 类型的 Service 能拿到地址，新节点加入后很快就会去掉污点 `node.cloudprovider.kubernetes.io/uninitialized`。
without:
  en: New load balancers stay pending, and Pods are not scheduled on new nodes. Bare-metal clusters do not need this component.
  zh: 新的负载均衡器一直处于 pending，新节点也不接收 Pod。裸金属集群本来就不需要它。
