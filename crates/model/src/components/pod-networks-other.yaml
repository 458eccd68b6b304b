# Other pod networks, and networks between clusters.
- id: weave-net
  name: Weave Net
  role: Cni
  placement: per-node
  prefixes: [weave-net]
  images: [weave-kube]
  cni: weave-net
  source: kubernetes/website content/en/docs/concepts/cluster-administration/addons.md
  talks: [kube-apiserver]
  en: [connects pods, 'Assigns pod addresses, connects nodes in an overlay network and enforces network policies.', 'New pods cannot start on that node, and running ones can lose connectivity.']
  zh: [连通 Pod 网络, 分配 Pod 地址，用覆盖网络连通各节点，并执行网络策略。, 新 Pod 无法在该节点启动，该节点上已运行的 Pod 也可能断网。]
- id: kube-router
  name: kube-router
  role: Cni
  placement: per-node
  prefixes: [kube-router]
  images: [kube-router]
  cni: kube-router
  source: cloudnativelabs/kube-router README.md
  talks: [kube-apiserver]
  en: [connects pods, 'Routes pod traffic with BGP, and can also enforce network policies and replace kube-proxy.', Routes and rules on that node are not updated. Other nodes can lose their routes to its pods.]
  zh: [连通 Pod 网络, 用 BGP 路由 Pod 流量，还可执行网络策略并替代 kube-proxy。, 该节点的路由和规则不再更新，其他节点可能失去通往其 Pod 的路由。]
- id: kindnet
  name: kindnet
  role: Cni
  placement: per-node
  prefixes: [kindnet]
  images: [kindnetd]
  cni: kindnet
  source: kubernetes-sigs/kind images/kindnetd/README.md
  talks: [kube-apiserver]
  en: [connects pods, 'Writes its node''s CNI configuration, and adds routes to the pods of other nodes.', 'A new or rebooted node has no working pod network. Routes are not updated. Existing routes usually keep working.']
  zh: [连通 Pod 网络, 生成本节点的 CNI 配置，并添加通往其他节点上 Pod 的路由。, 新加入或重启后的节点上，Pod 网络无法正常工作，路由也不再更新。现有路由通常仍然有效。]
- id: kilo
  name: Kilo
  role: Cni
  placement: per-node
  prefixes: [kilo]
  images: [kilo]
  cni: kilo
  source: squat/kilo README.md
  talks: [kube-apiserver]
  en: [builds a WireGuard mesh, Connects nodes and pods in different locations through encrypted WireGuard tunnels., That node and its pods can lose connectivity to other locations.]
  zh: [加密连通各站点, 通过加密的 WireGuard 隧道连通不同站点的节点和 Pod。, 该节点及其 Pod 可能无法与其他站点通信。]
  kinds:
    - {kind: Peer, group: kilo.squat.ai, en: Lets a machine outside the cluster join the WireGuard network., zh: 允许集群外的机器加入 WireGuard 网络。}
- id: romana
  name: Romana
  role: Cni
  placement: per-node
  prefixes: [romana-agent]
  cni: romana
  source: kubernetes/website content/en/docs/concepts/cluster-administration/addons.md
  en: [connects pods, 'Connects pods with layer 3 routes, and enforces network policies.', 'New pods on that node may have no connectivity. Network changes are not applied there.']
  zh: [连通 Pod 网络, 用三层路由连通 Pod，并执行网络策略。, 该节点上的新 Pod 可能网络不通，网络变更也不会在该节点生效。]
- id: contiv
  name: Contiv
  role: Cni
  placement: per-node
  prefixes: [contiv-netplugin, contiv-vswitch]
  cni: contiv
  source: kubernetes/website content/en/docs/concepts/cluster-administration/addons.md
  en: [connects pods, 'Connects the pods of its node through a virtual switch, and enforces network policies.', 'New pods cannot start on that node, and running ones can lose connectivity.']
  zh: [连通 Pod 网络, 通过虚拟交换机连通本节点的 Pod，并执行网络策略。, 新 Pod 无法在该节点启动，该节点上已运行的 Pod 也可能断网。]
- id: contrail
  name: Contrail
  role: Cni
  placement: per-node
  prefixes: [contrail-agent, contrail-vrouter]
  cni: contrail
  source: kubernetes/website content/en/docs/concepts/cluster-administration/addons.md
  en: [connects pods, 'Connects the pods of its node to Contrail''s virtual networks, and enforces their policies.', 'New pods cannot start on that node, and running ones can lose connectivity.']
  zh: [连通 Pod 网络, 把本节点的 Pod 接入 Contrail 虚拟网络，并执行其策略。, 新 Pod 无法在该节点启动，该节点上已运行的 Pod 也可能断网。]
- id: hybridnet
  name: Hybridnet
  role: Cni
  placement: per-node
  prefixes: [hybridnet-daemon]
  images: [hybridnet]
  cni: hybridnet
  source: alibaba/hybridnet docs/components.md
  talks: [kube-apiserver]
  en: [connects pods, 'Sets up pod interfaces and routes on its node, for overlay and underlay networks.', New pods on that node stay in ContainerCreating. Running pods usually keep their connectivity.]
  zh: [连通 Pod 网络, 在本节点上为 Overlay 和 Underlay 网络配置 Pod 网卡和路由。, 该节点上的新 Pod 会卡在 ContainerCreating。已运行的 Pod 通常仍可通信。]
- id: hybridnet-manager
  name: Hybridnet manager
  role: CniController
  placement: replicas
  prefixes: [hybridnet-manager, hybridnet-webhook]
  cni: hybridnet
  source: alibaba/hybridnet docs/components.md
  check: kubectl get ipinstances -A
  talks: [kube-apiserver]
  en: [assigns pod addresses, 'Allocates addresses to new pods, and releases those of deleted pods.', 'New pods get no network and network changes are not applied. Existing traffic continues.']
  zh: [分配 Pod 地址, 为新 Pod 分配地址，并回收已删除 Pod 的地址。, 新 Pod 没有网络，网络变更不会生效。现有流量不受影响。]
  parts:
    - names: [webhook]
      name: Hybridnet webhook
      en: [validates networks, 'Validates network settings, and restricts new pods to the nodes that have their network.', 'New pods and network changes are rejected or go unchecked, depending on the webhook''s failurePolicy.']
      zh: [校验网络配置, 校验网络配置，并把新 Pod 限定到具备相应网络的节点。, 新 Pod 和网络变更会被拒绝或跳过校验，取决于 Webhook 的 failurePolicy。]
  kinds:
    - {kind: IPInstance, group: networking.alibaba.com, en: Records an address that is allocated to a pod., zh: 记录分配给 Pod 的一个地址。}
- id: submariner
  name: Submariner
  role: AddOn
  placement: replicas
  prefixes: [submariner-operator, submariner-gateway, submariner-routeagent, submariner-lighthouse, submariner-globalnet]
  namespaces: [submariner-operator]
  source: submariner.io/getting-started/architecture
  talks: [kube-apiserver]
  en: [connects clusters, Connects the pods and Services of several clusters., Traffic between clusters may fail.]
  zh: [连通多个集群, 连通多个集群的 Pod 和 Service。, 跨集群流量可能中断。]
  parts:
    - names: [operator]
      name: Submariner operator
      en: [manages Submariner, Installs and upgrades Submariner's components., Configuration changes and upgrades are not applied. Installed components keep running.]
      zh: [管理跨集群组件, 安装并升级 Submariner 的各个组件。, 配置变更和升级不会生效。已安装的组件继续运行。]
    - names: [gateway]
      name: Submariner gateway
      en: [tunnels between clusters, Maintains the tunnels that carry traffic to other clusters., Traffic between clusters fails unless a standby gateway takes over.]
      zh: [维护跨集群隧道, 维护通往其他集群的流量隧道。, 如果没有备用网关接管，跨集群流量会中断。]
    - names: [routeagent]
      name: Submariner route agent
      en: [routes to the gateway, Routes its node's cross-cluster traffic to the active gateway., Pods on that node can lose access to other clusters when the gateway changes.]
      zh: [把流量路由到网关, 把本节点的跨集群流量路由到当前活动的网关。, 网关切换后，该节点上的 Pod 可能无法访问其他集群。]
    - names: [lighthouse]
      name: Submariner Lighthouse
      en: [resolves remote Services, Makes Services that other clusters export available through DNS., Lookups of clusterset.local names fail or return outdated addresses.]
      zh: [跨集群服务发现, 使其他集群导出的 Service 可通过 DNS 解析。, clusterset.local 域名解析失败，或返回过期的地址。]
