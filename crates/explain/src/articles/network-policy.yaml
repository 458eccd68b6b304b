name:
  en: NetworkPolicy
  zh: NetworkPolicy
synonyms: [网络策略]
picture:
  en: "Like a guest list: once there is one, only those on it get in."
  zh: 门口的宾客名单：一旦有了名单，只有名单上的人才能进。
# Source: kubernetes.io/docs/concepts/services-networking/network-policies.
what:
  en: By default, every Pod can reach every other Pod. Once a policy selects a Pod, only explicitly allowed connections get through. Ingress and egress are controlled separately.
  zh: 没有策略时，任何 Pod 都可以互相访问。一旦有策略选中了某个 Pod，就只有策略允许的连接才能通过。入站和出站流量分别设置。
check:
  en: "`kubectl get networkpolicies -A` lists them. They take effect only if the network plugin enforces them: Calico and Cilium do, but Flannel alone does not."
  zh: "`kubectl get networkpolicies -A` 会列出它们。只有 Pod 网络支持时才生效：Calico 和 Cilium 支持，Flannel 自身不支持。"
without:
  en: Without policies, one compromised Pod can reach all the others. When you restrict egress, allow DNS, or every connection by hostname fails.
  zh: 没有策略，攻破一个 Pod 就能访问其他所有 Pod。限制出站流量时要当心：忘了放行 DNS，所有按名称的访问都会失败。
