# The metrics APIs, and what scales pods and nodes.
- id: metrics-server
  name: metrics-server
  role: Metrics
  placement: replicas
  prefixes: [metrics-server, rke2-metrics-server]
  images: [metrics-server, metrics-server-amd64]
  source: kubernetes-sigs/metrics-server README.md
  check: kubectl get apiservice v1beta1.metrics.k8s.io
  talks: [kube-apiserver, kubelet]
  en: [serves usage metrics, Collects CPU and memory usage from the kubelets for autoscalers and kubectl top., 'kubectl top fails, and HPAs stop scaling on CPU and memory.']
  zh: [提供资源用量指标, 从 kubelet 采集 CPU 和内存用量，供自动扩缩和 kubectl top 使用。, kubectl top 不可用，HPA 无法再按 CPU 和内存扩缩。]
- id: prometheus-adapter
  name: Prometheus Adapter
  role: Metrics
  placement: replicas
  prefixes: [prometheus-adapter]
  images: [prometheus-adapter, k8s-prometheus-adapter]
  source: kubernetes-sigs/prometheus-adapter README.md
  check: kubectl get apiservices
  talks: [kube-apiserver, prometheus]
  en: [serves scaling metrics, 'Serves Prometheus query results through the Kubernetes metrics APIs, for autoscalers.', Autoscalers that use these metrics stop scaling. kubectl top also fails if the adapter replaces metrics-server.]
  zh: [提供扩缩指标, 通过 Kubernetes 指标 API 提供 Prometheus 的查询结果，供自动扩缩使用。, 依赖这些指标的 HPA 停止扩缩。如果它替代了 metrics-server，kubectl top 也不可用。]
- id: keda
  name: KEDA
  role: Autoscaling
  placement: replicas
  prefixes: [keda-operator, keda-admission-webhooks, keda-metrics-apiserver, keda-admission, keda-add-ons-http]
  namespaces: [keda]
  images: [keda, keda-metrics-apiserver]
  source: keda.sh/docs/latest/reference/glossary; kedacore/http-add-on docs/design.md
  check: kubectl get scaledobjects -A
  talks: [kube-apiserver, keda/http-external-scaler]
  en: [scales on events, 'Scales workloads on external signals, such as the length of a queue.', Workloads no longer scale on events. Those at zero replicas stay at zero.]
  zh: [按事件扩缩, 根据队列长度等外部信号扩缩工作负载。, 工作负载不再按事件扩缩，已缩容到零的不会被拉起。]
  parts:
    - names: [metrics-apiserver]
      name: KEDA metrics server
      source: keda.sh/docs/latest/reference/glossary; kedacore/charts keda/templates/metrics-server/deployment.yaml
      check: kubectl get apiservice v1beta1.external.metrics.k8s.io
      talks: [kube-apiserver, keda]
      en: [serves external metrics, Serves KEDA's metrics to HorizontalPodAutoscalers through the external metrics API., Autoscalers cannot read these metrics and stop scaling on them.]
      zh: [提供外部指标, 通过外部指标 API 向 HPA 提供 KEDA 的指标。, HPA 读不到这些指标，无法据此扩缩。]
    - names: [admission]
      name: KEDA admission webhooks
      source: keda.sh/docs/latest/reference/glossary; kedacore/charts keda/templates/webhooks/ciliumnetworkpolicy.yaml
      talks: [kube-apiserver]
      en: [validates ScaledObjects, 'Rejects invalid ScaledObjects, such as a second one for the same workload.', 'Changes to its objects are rejected or go unchecked. Its failurePolicy decides which.']
      zh: [校验扩缩配置, 拒绝无效的 ScaledObject，例如为同一工作负载重复创建的对象。, 对这些对象的变更会被拒绝或跳过校验，取决于 Webhook 的 failurePolicy。]
    - names: [http-interceptor]
      name: KEDA HTTP interceptor
      source: kedacore/http-add-on docs/design.md
      talks: [kube-apiserver, pods]
      en: [proxies HTTP requests, 'Forwards and counts HTTP requests, and holds them while the application scales up from zero.', 'Requests routed through the interceptor fail.']
      zh: [代理 HTTP 请求, 转发并统计 HTTP 请求，在应用从零扩容期间暂存请求。, 经它转发的请求都会失败。]
    - names: [http-external-scaler]
      name: KEDA HTTP scaler
      source: kedacore/http-add-on docs/design.md; kedacore/charts http-add-on/templates/scaler/rbac.yml
      talks: [kube-apiserver, keda/http-interceptor]
      en: [reports HTTP load, Reports the interceptors' request counts to KEDA., Applications no longer scale on HTTP traffic. Requests to those at zero replicas time out.]
      zh: [上报 HTTP 负载, 向 KEDA 上报拦截器统计的请求数。, 应用不再按 HTTP 流量扩缩，发往零副本应用的请求会超时。]
    - names: [http-controller-manager]
      name: KEDA HTTP operator
      source: kedacore/http-add-on docs/design.md
      check: kubectl get httpscaledobjects -A
      talks: [kube-apiserver]
      en: [configures HTTP scaling, Creates a ScaledObject for each HTTPScaledObject., New scaling settings are not applied. Existing scaling continues.]
      zh: [配置 HTTP 扩缩, 为每个 HTTPScaledObject 创建 ScaledObject。, 新的扩缩配置不会生效。现有扩缩照常进行。]
  kinds:
    - {kind: ScaledObject, group: keda.sh, en: Scales a workload on one or more event sources., zh: 根据一个或多个事件源扩缩工作负载。}
    - {kind: ScaledJob, group: keda.sh, en: Starts Jobs according to the number of waiting events., zh: 根据待处理事件的数量启动 Job。}
    - {kind: TriggerAuthentication, group: keda.sh, en: Specifies how KEDA authenticates to an event source., zh: 指定 KEDA 向事件源认证的方式。}
    - {kind: HTTPScaledObject, group: http.keda.sh, en: Scales a workload on its HTTP traffic., zh: 根据 HTTP 流量扩缩工作负载。}
- id: cluster-autoscaler
  name: Cluster Autoscaler
  role: Autoscaling
  placement: replicas
  prefixes: [cluster-autoscaler, aws-cluster-autoscaler]
  images: [cluster-autoscaler]
  source: kubernetes/autoscaler cluster-autoscaler/README.md
  check: kubectl get configmaps -A --field-selector=metadata.name=cluster-autoscaler-status -o yaml
  talks: [kube-apiserver, cloud]
  en: [adds and removes nodes, 'Grows node groups for pods that do not fit, and removes nodes that are not needed.', 'Pods that do not fit stay Pending, and idle nodes are not removed.']
  zh: [自动增减节点, 为无处调度的 Pod 扩容节点组，并移除多余的节点。, 无处调度的 Pod 一直处于 Pending，空闲节点不会被移除。]
- id: karpenter
  name: Karpenter
  role: Autoscaling
  placement: replicas
  prefixes: [karpenter]
  namespaces: [karpenter]
  images: [karpenter]
  source: kubernetes-sigs/karpenter README.md
  check: kubectl get nodeclaims
  talks: [kube-apiserver, cloud]
  en: [adds and removes nodes, 'Launches nodes that match the needs of unschedulable pods, and removes nodes that are not needed.', 'Pods that do not fit stay Pending, and idle nodes are not removed.']
  zh: [自动增减节点, 按无法调度的 Pod 的需求创建节点，并移除多余的节点。, 无处调度的 Pod 一直处于 Pending，空闲节点不会被移除。]
  kinds:
    - {kind: NodePool, group: karpenter.sh, en: 'Defines which nodes Karpenter may launch, and when it may remove them.', zh: 定义 Karpenter 可以创建哪些节点，以及何时可以移除。}
    - {kind: NodeClaim, group: karpenter.sh, en: Tracks one machine from its launch to its termination., zh: 跟踪一台机器从创建到终止的过程。}
    - {kind: EC2NodeClass, group: karpenter.k8s.aws, en: 'Sets the AMI, subnets, security groups and IAM role of Karpenter''s nodes.', zh: 设置 Karpenter 节点的 AMI、子网、安全组和 IAM 角色。}
- id: vertical-pod-autoscaler
  name: Vertical Pod Autoscaler
  role: Autoscaling
  placement: replicas
  prefixes: [vpa-recommender, vpa-updater, vpa-admission-controller, vertical-pod-autoscaler, goldilocks-vpa]
  images: [vpa-recommender, vpa-updater, vpa-admission-controller]
  source: kubernetes/autoscaler vertical-pod-autoscaler/docs/components.md
  check: kubectl get verticalpodautoscalers -A
  talks: [kube-apiserver]
  en: [sizes pod requests, Recommends or sets the CPU and memory requests of pods from their usage., Requests are no longer adjusted to usage.]
  zh: [调整资源请求, 根据实际用量建议或设置 Pod 的 CPU 和内存请求。, 资源请求不再随用量调整。]
  parts:
    - names: [recommender]
      name: VPA recommender
      check: kubectl get verticalpodautoscalers -A
      talks: [kube-apiserver]
      en: [recommends requests, Calculates recommended CPU and memory requests from current and past usage., The last recommendations stay in use and are not updated.]
      zh: [计算资源建议值, 根据当前和历史用量计算 CPU 和内存请求的建议值。, 沿用最后一次的建议值，不再更新。]
    - names: [updater]
      name: VPA updater
      talks: [kube-apiserver]
      en: [applies recommendations, Evicts or resizes pods whose requests are far from the recommendation., The requests of running pods are not adjusted until the pods are recreated.]
      zh: [应用资源建议值, 驱逐资源请求明显偏离建议值的 Pod，或原地调整其资源。, 已运行的 Pod 在重建前不会调整资源请求。]
    - names: [admission-controller]
      name: VPA admission controller
      talks: [kube-apiserver]
      en: [sizes new pods, Sets the recommended requests on pods as they are created., 'By default, new pods start with the requests in their template.']
      zh: [创建时设置资源请求, 在创建 Pod 时写入建议的资源请求。, 默认情况下，新 Pod 按模板中的资源请求启动。]
  kinds:
    - {kind: VerticalPodAutoscaler, group: autoscaling.k8s.io, en: 'Holds the recommended requests of a workload, and sets whether they are applied.', zh: 保存工作负载的资源请求建议值，并设置是否自动应用。}
    - {kind: VerticalPodAutoscalerCheckpoint, group: autoscaling.k8s.io, en: Keeps a container's usage history across restarts of the recommender., zh: 保存容器的历史用量，供 recommender 重启后使用。}
- id: goldilocks
  name: Goldilocks
  role: Autoscaling
  placement: replicas
  prefixes: [goldilocks-controller, goldilocks-dashboard]
  images: [goldilocks]
  source: FairwindsOps/goldilocks docs/installation.md
  check: kubectl get verticalpodautoscalers -A
  talks: [kube-apiserver]
  en: [suggests pod requests, 'Creates a VerticalPodAutoscaler for each workload in enabled namespaces, to get recommended requests.', New workloads get no recommendations. Running pods are not affected.]
  zh: [建议资源请求, 为已启用的命名空间中的每个工作负载创建 VPA，以获得资源请求建议值。, 新的工作负载得不到建议值。已运行的 Pod 不受影响。]
  parts:
    - names: [dashboard]
      name: Goldilocks dashboard
      en: [shows recommendations, Shows recommended requests and limits in a web interface., The web interface is unavailable. Applications are not affected.]
      zh: [展示资源建议值, 在网页界面中展示建议的资源请求和限制。, 网页界面不可用。应用不受影响。]
- id: overprovisioning
  name: Node overprovisioning
  role: Autoscaling
  placement: replicas
  prefixes: [overprovisioning, cluster-overprovisioner]
  source: kubernetes/website content/en/docs/tasks/administer-cluster/node-overprovisioning.md
  en: [reserves spare capacity, 'Reserves node capacity with low-priority placeholder pods, which other pods can preempt.', New pods may wait longer for a node. Placeholders are normally Pending while a node is added.]
  zh: [预留空闲容量, 用可被其他 Pod 抢占的低优先级占位 Pod 预留节点容量。, 新 Pod 等待节点的时间可能变长。添加节点期间，占位 Pod 处于 Pending 属于正常现象。]
- id: cluster-proportional-autoscaler
  name: Cluster Proportional Autoscaler
  role: Autoscaling
  placement: replicas
  prefixes: [cluster-proportional-autoscaler, overprovisioning-autoscaler, antrea-controller-horizontal-autoscaler]
  images: [cluster-proportional-autoscaler, cluster-proportional-autoscaler-amd64]
  source: kubernetes-sigs/cluster-proportional-autoscaler README.md
  talks: [kube-apiserver]
  en: [scales with cluster size, Scales a workload with the number of nodes and cores in the cluster., The number of replicas no longer follows the size of the cluster. The existing replicas keep running.]
  zh: [按集群规模扩缩, 根据集群的节点数和核数调整工作负载的副本数。, 副本数不再随集群规模调整。现有副本继续运行。]
- id: descheduler
  name: Descheduler
  role: Autoscaling
  placement: replicas
  prefixes: [descheduler]
  images: [descheduler]
  source: kubernetes-sigs/descheduler charts/descheduler/Chart.yaml
  talks: [kube-apiserver]
  en: [rebalances pods, Evicts pods so that their replacements can be scheduled on more suitable nodes., 'Pods stay where they are, so node load may become uneven.']
  zh: [重新平衡 Pod, 驱逐 Pod，使重建的 Pod 有机会调度到更合适的节点。, Pod 留在原节点，各节点的负载可能逐渐不均。]
