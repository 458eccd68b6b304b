# Prometheus, its exporters, alerting and dashboards.
- id: cadvisor
  name: cAdvisor
  role: Monitoring
  placement: per-node
  prefixes: [cadvisor]
  namespaces: [cadvisor]
  images: [cadvisor]
  source: google/cadvisor README.md
  talks: [container-runtime]
  en: [container metrics, Exports the resource usage of each container on its node as metrics., Its metrics for this node are missing.]
  zh: [容器指标, 把本节点每个容器的资源用量导出为指标。, 它提供的本节点指标会缺失。]
- id: prometheus
  name: Prometheus
  role: Monitoring
  placement: replicas
  prefixes: [prometheus, prometheus-server, prometheus-k8s, prometheus-kube-prometheus-stack-prometheus, kubecost-prometheus-server, gitlab-prometheus-server, loki-prometheus-server, loki-stack-prometheus-server]
  images: [prometheus]
  source: prometheus/docs content/docs/introduction/overview.md
  talks: [kube-apiserver, kubelet, pods, node-exporter, kube-state-metrics, alertmanager, prometheus/exporter]
  en: [collects metrics, 'Scrapes and stores metrics, and evaluates alert rules.', Metrics have a gap and alerts do not fire. Autoscalers that use these metrics stop scaling on them.]
  zh: [采集指标, 抓取并保存指标，同时计算告警规则。, 指标出现断档，告警不会触发。自动扩缩无法再依据这些指标进行。]
  parts:
    - names: [exporter]
      name: Prometheus exporter
      source: prometheus/docs content/docs/introduction/glossary.md
      en: [exports metrics, Converts the statistics of another system into metrics that Prometheus can scrape., The metrics of that system are missing.]
      zh: [导出指标, 把其他系统的统计数据转换为 Prometheus 可抓取的指标。, 该系统的指标会缺失。]
    - names: [grafana]
      name: Grafana
      standalone: true
      source: grafana/grafana README.md
      talks: [prometheus]
      en: [shows dashboards, 'Queries data sources such as Prometheus, and shows the results in dashboards.', Dashboards are unavailable and alerts defined in Grafana do not fire. Data is still collected.]
      zh: [展示仪表盘, 查询 Prometheus 等数据源，并以仪表盘展示结果。, 仪表盘不可用，Grafana 中定义的告警不会触发。数据采集不受影响。]
    - names: [kube-state-metrics]
      name: kube-state-metrics
      standalone: true
      source: kubernetes/website content/en/docs/concepts/cluster-administration/kube-state-metrics.md
      talks: [kube-apiserver]
      en: [object state metrics, 'Exports the state of the cluster''s objects as metrics, such as pod phases and replica counts.', Dashboards and alerts about object state have no data.]
      zh: [对象状态指标, 把 Pod 阶段、副本数等集群对象的状态导出为指标。, 与对象状态有关的仪表盘和告警没有数据。]
    - names: [node-exporter]
      name: node_exporter
      standalone: true
      source: prometheus/node_exporter README.md
      en: [node metrics, 'Exports the CPU, memory, disk and network usage of its node as metrics.', 'The node''s metrics are missing, so alerts such as low disk space do not fire for this node.']
      zh: [节点指标, 把本节点的 CPU、内存、磁盘和网络用量导出为指标。, 本节点的指标缺失，磁盘空间不足等告警不会触发。]
- id: prometheus-operator
  name: Prometheus Operator
  role: Monitoring
  placement: replicas
  prefixes: [prometheus-operator, kube-prometheus-stack-operator, prometheus-kube-prometheus-operator, monitoring-kube-prometheus-operator, prometheus-stack-kube-prom-operator, rancher-monitoring-operator]
  images: [prometheus-operator]
  source: prometheus-operator/prometheus-operator Documentation/getting-started/design.md
  check: kubectl get prometheuses.monitoring.coreos.com -A
  talks: [kube-apiserver]
  en: [configures Prometheus, Deploys and configures Prometheus and Alertmanager from objects such as ServiceMonitors., Changes to monitors and rules are not applied. Prometheus keeps running with its last configuration.]
  zh: [配置 Prometheus, 根据 ServiceMonitor 等对象部署并配置 Prometheus 和 Alertmanager。, 监控目标和规则的变更不会生效。Prometheus 按现有配置继续运行。]
  parts:
    - names: [admission-webhook]
      name: Prometheus Operator webhook
      source: prometheus-operator/prometheus-operator Documentation/platform/webhook.md
      en: [validates alert rules, Validates PrometheusRules and AlertmanagerConfigs before the API server stores them., 'Changes to its objects are rejected or go unchecked. Its failurePolicy decides which.']
      zh: [校验告警规则, 在 API Server 保存 PrometheusRule 和 AlertmanagerConfig 之前进行校验。, 这些对象的变更会被拒绝或跳过校验，取决于 Webhook 的 failurePolicy。]
  kinds:
    - {kind: Prometheus, group: monitoring.coreos.com, en: Declares Prometheus servers and selects their monitors and rules., zh: 声明 Prometheus 实例，并选择其监控目标和规则。}
    - {kind: Alertmanager, group: monitoring.coreos.com, en: Declares a group of Alertmanager replicas., zh: 声明一组 Alertmanager 副本。}
    - {kind: ServiceMonitor, group: monitoring.coreos.com, en: Selects the Services whose endpoints Prometheus scrapes., zh: 选择 Service，让 Prometheus 抓取其端点。}
    - {kind: PodMonitor, group: monitoring.coreos.com, en: Selects the pods that Prometheus scrapes., zh: 选择 Prometheus 要抓取的 Pod。}
    - {kind: PrometheusRule, group: monitoring.coreos.com, en: Holds alerting and recording rules., zh: 保存告警规则和记录规则。}
    - {kind: AlertmanagerConfig, group: monitoring.coreos.com, en: Routes alerts to receivers., zh: 把告警路由到接收方。}
    - {kind: Probe, group: monitoring.coreos.com, en: Lists targets for a prober such as the Blackbox exporter., zh: 列出由 Blackbox exporter 等探测器检查的目标。}
- id: kube-prometheus-stack
  name: kube-prometheus-stack
  role: Monitoring
  placement: replicas
  prefixes: [kube-prometheus-stack, prometheus-kube-prometheus-stack, prometheus-kube-prometheus-admission, monitoring-kube-prometheus-admission]
  source: prometheus-community/helm-charts charts/kube-prometheus-stack/Chart.yaml
  talks: [kube-apiserver]
  en: [monitoring stack, 'Monitors the cluster with Prometheus, its operator, Grafana and exporters from one Helm chart.', 'Some metrics, dashboards or alerts can be unavailable.']
  zh: [监控套件, 通过同一个 Helm Chart 中的 Prometheus、Operator、Grafana 和各 exporter 监控集群。, 部分指标、仪表盘或告警可能不可用。]
  parts:
    - names: [admission-create, admission-patch]
      name: kube-prometheus-stack certificate job
      source: prometheus-community/helm-charts charts/kube-prometheus-stack/templates/prometheus-operator/admission-webhooks/job-patch/job-createSecret.yaml
      talks: [kube-apiserver]
      en: [webhook certificate job, Sets up the certificate of the operator's webhook during an installation or upgrade. Completed is normal., 'If the job fails, the Helm installation or upgrade fails.']
      zh: [Webhook 证书任务, 在安装或升级时为 Operator 的 Webhook 配置证书。Completed 是正常状态。, 任务失败会导致 Helm 安装或升级失败。]
- id: prometheus-pushgateway
  name: Prometheus Pushgateway
  role: Monitoring
  placement: replicas
  prefixes: [prometheus-pushgateway, pushgateway, prometheus-prometheus-pushgateway]
  images: [pushgateway]
  source: prometheus/docs content/docs/introduction/glossary.md
  en: [holds pushed metrics, 'Holds the metrics that batch jobs push, so that Prometheus can scrape them later.', Jobs cannot push metrics. Metrics already pushed are lost unless persistence is enabled.]
  zh: [暂存推送的指标, 保存批处理任务推送的指标，供 Prometheus 之后抓取。, 任务无法推送指标。未启用持久化时，已推送的指标会丢失。]
- id: prometheus-blackbox-exporter
  name: Blackbox exporter
  role: Monitoring
  placement: replicas
  prefixes: [blackbox-exporter, prometheus-blackbox-exporter]
  images: [blackbox-exporter]
  source: prometheus/blackbox_exporter README.md
  talks: [pods]
  en: [probes endpoints, 'Probes endpoints over HTTP, TCP, DNS or ICMP, and exports the results as metrics.', 'No probes run, so outages of those endpoints can go unnoticed.']
  zh: [探测端点, 通过 HTTP、TCP、DNS 或 ICMP 探测端点，并把结果导出为指标。, 探测停止，这些端点的故障可能无法被发现。]
- id: alertmanager
  name: Alertmanager
  role: Monitoring
  placement: replicas
  prefixes: [alertmanager, prometheus-alertmanager]
  images: [alertmanager]
  source: prometheus/alertmanager docs/alertmanager.md
  talks: [backend]
  en: [sends alerts, 'Groups and deduplicates alerts, and sends notifications by email, chat or pager.', Nobody is notified of alerts.]
  zh: [发送告警, 对告警分组、去重，并通过邮件、聊天或值班系统发送通知。, 告警不会发出通知。]
- id: grafana
  name: Grafana
  role: Monitoring
  placement: replicas
  prefixes: [grafana, kube-prometheus-stack-grafana, prometheus-grafana, monitoring-grafana, prometheus-operator-grafana, prometheus-stack-grafana, rancher-monitoring-grafana, loki-grafana, loki-stack-grafana, kubecost-grafana]
  images: [grafana]
  source: grafana/grafana README.md
  talks: [prometheus]
  en: [shows dashboards, 'Queries data sources such as Prometheus, and shows the results in dashboards.', Dashboards are unavailable and alerts defined in Grafana do not fire. Data is still collected.]
  zh: [展示仪表盘, 查询 Prometheus 等数据源，并以仪表盘展示结果。, 仪表盘不可用，Grafana 中定义的告警不会触发。数据采集不受影响。]
- id: grafana-operator
  name: Grafana Operator
  role: Monitoring
  placement: replicas
  prefixes: [grafana-operator]
  images: [grafana-operator]
  source: grafana/grafana-operator README.md
  talks: [kube-apiserver, grafana]
  en: [configures Grafana, 'Deploys Grafana, and loads dashboards and data sources from Kubernetes objects.', Changes to the custom resources of Grafana are not applied. Grafana keeps running.]
  zh: [配置 Grafana, 部署 Grafana，并从 Kubernetes 对象加载仪表盘和数据源。, Grafana 自定义资源的变更不会生效。Grafana 继续运行。]
  kinds:
    - {kind: GrafanaDashboard, group: grafana.integreatly.org, en: Declares a dashboard to load into Grafana., zh: 声明要加载到 Grafana 的仪表盘。}
    - {kind: GrafanaDatasource, group: grafana.integreatly.org, en: Declares a data source that Grafana can query., zh: 声明 Grafana 可查询的数据源。}
- id: kube-state-metrics
  name: kube-state-metrics
  role: Monitoring
  placement: replicas
  prefixes: [kube-state-metrics, prometheus-kube-state-metrics, kube-prometheus-stack-kube-state-metrics, monitoring-kube-state-metrics, prometheus-operator-kube-state-metrics, prometheus-stack-kube-state-metrics, rancher-monitoring-kube-state-metrics, kubecost-kube-state-metrics, datadog-kube-state-metrics, newrelic-bundle-kube-state-metrics, nri-bundle-kube-state-metrics, loki-stack-kube-state-metrics]
  images: [kube-state-metrics]
  source: kubernetes/website content/en/docs/concepts/cluster-administration/kube-state-metrics.md
  talks: [kube-apiserver]
  en: [object state metrics, 'Exports the state of the cluster''s objects as metrics, such as pod phases and replica counts.', Dashboards and alerts about object state have no data.]
  zh: [对象状态指标, 把 Pod 阶段、副本数等集群对象的状态导出为指标。, 与对象状态有关的仪表盘和告警没有数据。]
- id: node-exporter
  name: node_exporter
  role: Monitoring
  placement: per-node
  prefixes: [node-exporter, prometheus-node-exporter, prometheus-prometheus-node-exporter, kube-prometheus-stack-prometheus-node-exporter, monitoring-prometheus-node-exporter, prometheus-operator-prometheus-node-exporter, prometheus-stack-prometheus-node-exporter, rancher-monitoring-prometheus-node-exporter, kubecost-prometheus-node-exporter, loki-stack-prometheus-node-exporter]
  images: [node-exporter]
  source: prometheus/node_exporter README.md
  en: [node metrics, 'Exports the CPU, memory, disk and network usage of its node as metrics.', 'The node''s metrics are missing, so alerts such as low disk space do not fire for this node.']
  zh: [节点指标, 把本节点的 CPU、内存、磁盘和网络用量导出为指标。, 本节点的指标缺失，磁盘空间不足等告警不会触发。]
