name:
  en: Cilium
  zh: Cilium
picture:
  en: Pod networking based on eBPF.
  zh: 基于 eBPF 的 Pod 网络。
# Source: cilium/cilium Documentation/overview/component-overview.rst.
what:
  en: A network plugin built on eBPF programs in the kernel. It enforces network policies, provides traffic visibility (Hubble) and can replace kube-proxy.
  zh: 基于内核 eBPF 程序的 Pod 网络。它执行网络策略，能观察流量（Hubble），还可以取代 kube-proxy。
check:
  en: Each node has one ready `cilium` Pod, and `cilium-operator` is running. Run `cilium status` for a summary.
  zh: 每个节点一个就绪的 `cilium` Pod，外加运行中的 `cilium-operator`。`cilium status` 会给出汇总。
# Source: cilium/cilium Documentation: traffic is still forwarded while the agents restart for an upgrade.
without:
  en: The loaded eBPF programs keep forwarding traffic, but new Pods get no IP address and policies are not updated.
  zh: 已加载到内核的程序会继续转发，但新 Pod 分不到地址，策略也不再更新。
