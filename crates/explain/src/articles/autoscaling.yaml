name:
  en: autoscaling and node maintenance
  zh: 自动扩缩与节点维护
synonyms: [autoscaler, 自动扩缩, 自动扩缩容]
picture:
  en: Matches capacity to load.
  zh: 让容量与负载相匹配。
# Source: kubernetes/autoscaler README.md.
what:
  en: Autoscalers adjust the number or size of Pods or nodes to match the load. Related maintenance tools move Pods or reboot nodes one at a time.
  zh: 自动扩缩组件按负载调整 Pod 或节点的数量或规格。也有一些组件负责维护：迁移 Pod，或逐个重启节点。
check:
  en: Its Pods are ready, and its events show each decision and the reason for it.
  zh: 它的 Pod 就绪，事件里能看到它做了什么决定、为什么。
without:
  en: The cluster stays at its current size. Nothing fails immediately, but capacity no longer follows the load.
  zh: 集群停留在当前规模：不会马上出问题，但不再随负载变化。
