name:
  en: Calico
  zh: Calico
picture:
  en: Pod networking with network policy.
  zh: 支持网络策略的 Pod 网络。
# Source: projectcalico/calico manifests/calico.yaml.
what:
  en: A network plugin that also enforces NetworkPolicies. Its agent, `calico-node`, runs on every node and routes Pod traffic with BGP or over tunnels (IPIP, VXLAN).
  zh: 一种 Pod 网络，同时负责执行 NetworkPolicy。它的代理 `calico-node` 运行在每个节点上，通过 BGP 或隧道（IPIP、VXLAN）为 Pod 流量建立路由。
# Source: tigera/operator README.md, projectcalico/calico manifests/calico.yaml.
check:
  en: "Each node has one ready `calico-node` Pod: in `calico-system` if installed by the Tigera operator, or in `kube-system` if installed from a manifest."
  zh: 每个节点一个就绪的 `calico-node`：由 Tigera operator 安装的在 `calico-system`，用清单文件安装的在 `kube-system`。
# Source: projectcalico/calico felix/rules/dispatch.go: traffic of interfaces that the agent does not know is dropped.
without:
  en: On a node without the agent, new Pods have no connectivity, and routes and policies are not updated.
  zh: 节点上没有它的代理，新 Pod 就连不上网络，路由和策略也不再更新。
