name:
  en: cAdvisor
  zh: cAdvisor
picture:
  en: Like a utility meter for each container.
  zh: 好比给每个容器装的电表。
# Source: kubernetes.io/docs/tasks/debug/debug-cluster/resource-metrics-pipeline.
what:
  en: cAdvisor exports the CPU, memory, disk and network usage of every container on its node to Prometheus. It is built into the kubelet; a standalone Pod is only used for extra monitoring.
  zh: cAdvisor 测量本节点上每个容器的 CPU、内存、磁盘和网络用量，供 Prometheus 采集。kubelet 里已经内置了同样的代码，单独部署的 Pod 是给监控系统额外准备的。
check:
  en: One ready Pod on each node.
  zh: 每个节点一个就绪的 Pod。
without:
  en: Dashboards have gaps. Workloads are not affected.
  zh: 监控图表会断一截，但没有任何业务依赖它。
