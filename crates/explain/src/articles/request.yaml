name:
  en: requests and limits
  zh: 请求与限制
synonyms: [limit, resources, requests, limits, 资源请求, 资源限制, 请求, 限制]
picture:
  en: A request is a reservation; a limit is a cap.
  zh: 请求是预留量，限制是上限。
# Source: kubernetes.io/docs/concepts/configuration/manage-resources-containers.
what:
  en: The scheduler reserves the requested resources on a node, whether or not they are used. The limit is the maximum a container can use. A container is throttled at its CPU limit and killed (OOMKilled) if it exceeds its memory limit.
  zh: 调度器按请求（requests）在节点上预留资源，不管是否用到。限制（limits）是容器最多能用的量。CPU 到了上限，容器会被限流；内存超过上限，容器会被终止（OOMKilled）。
check:
  en: "`Allocated resources` in `kubectl describe node NAME` shows what is reserved. `kubectl top pods` shows actual usage."
  zh: "`kubectl describe node NAME` 的 `Allocated resources` 显示预留了多少，`kubectl top pods` 显示实际用了多少。"
# Source: kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction, "Pod selection for kubelet eviction".
without:
  en: Without requests, nodes become overcommitted, and Pods with no requests are among the first evicted under memory pressure. If requests are too high, Pods stay Pending even though nodes are idle.
  zh: 不设请求，节点会接收过多的 Pod；内存不足时，没有设置请求的往往先被驱逐。请求设得太高，节点明明空闲，Pod 却一直 Pending。
