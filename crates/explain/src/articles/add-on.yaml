name:
  en: add-on
  zh: 附加组件
picture:
  en: An optional cluster extension.
  zh: 可选的集群扩展。
# Source: kubernetes.io/docs/concepts/cluster-administration/addons.
what:
  en: An add-on provides a feature that is not built into Kubernetes.
  zh: 附加组件为集群补充 Kubernetes 自身没有的功能。
check:
  en: Its Pods are ready and their restart counts are stable.
  zh: 它的 Pod 就绪，重启次数不再增加。
without:
  en: The add-on's feature is unavailable. The cluster itself usually keeps running.
  zh: 少了它提供的功能，集群本身通常照常运行。
