name:
  en: PodDisruptionBudget
  zh: PodDisruptionBudget
synonyms: [disruption budget, 干扰预算, Pod 干扰预算]
picture:
  en: "Like staggered lunch breaks: never everyone at once."
  zh: 午休的规矩：不能所有人同时离岗。
# Source: kubernetes.io/docs/concepts/workloads/pods/disruptions.
what:
  en: A PDB limits how many of an application's Pods can be unavailable during voluntary disruptions such as node maintenance. `kubectl drain` waits until the budget allows the next eviction. Budgets do not protect against failures.
  zh: PodDisruptionBudget 限制排空节点做维护时，同一应用最多可以少几个 Pod。`kubectl drain` 会等到允许驱逐下一个 Pod 为止。PDB 不能防止故障造成的中断。
check:
  en: In `kubectl get pdb -A`, ALLOWED DISRUPTIONS is at least 1.
  zh: "`kubectl get pdb -A` 中，ALLOWED DISRUPTIONS 至少为 1。"
without:
  en: "Without a PDB, maintenance can evict all of an application's Pods at once. A PDB that allows no disruptions blocks the drain: either Pods are not ready or the budget is too strict."
  zh: 没有它，一次维护可能把某个应用的 Pod 同时清光。如果它不允许驱逐，drain 就会一直等待：要么有 Pod 未就绪，要么预算太严格。
