# Pod networks that use Open vSwitch.
- id: antrea
  name: Antrea
  role: Cni
  placement: per-node
  prefixes: [antrea-agent, antrea-node-init]
  images: [antrea-agent, antrea-agent-ubuntu, antrea-ubuntu]
  cni: antrea
  source: antrea-io/antrea docs/design/architecture.md
  check: kubectl get antreaagentinfos
  talks: [kube-apiserver, antrea-controller]
  en: [connects pods, Connects the pods of its node and enforces network policies with Open vSwitch., 'New pods cannot start on that node, and running ones can lose connectivity.']
  zh: [连通 Pod 网络, 用 Open vSwitch 连通本节点的 Pod 并执行网络策略。, 新 Pod 无法在该节点启动，该节点上已运行的 Pod 也可能断网。]
  parts:
    - names: [node-init]
      name: Antrea node init
      source: antrea-io/antrea docs/gke-installation.md
      en: [prepares the node, Prepares a managed cloud node to use Antrea., Pods on a new node may not be managed by Antrea.]
      zh: [初始化节点, 配置云上托管节点，使其能使用 Antrea。, 新节点上的 Pod 可能不受 Antrea 管理。]
  kinds:
    - {kind: AntreaAgentInfo, group: crd.antrea.io, en: Shows the health of one node's Antrea agent., zh: 显示一个节点上 Antrea 代理的健康状况。}
    - {kind: ClusterNetworkPolicy, group: crd.antrea.io, en: 'Allows or denies traffic across namespaces, in order of priority.', zh: 按优先级跨命名空间允许或拒绝流量。}
- id: antrea-controller
  name: Antrea controller
  role: CniController
  placement: replicas
  prefixes: [antrea-controller]
  images: [antrea-controller, antrea-controller-ubuntu]
  cni: antrea
  source: antrea-io/antrea docs/design/architecture.md
  check: kubectl get antreacontrollerinfos
  talks: [kube-apiserver]
  en: [distributes policies, 'Calculates which network policies apply on each node, and sends them to the Antrea agents.', 'Rules are not updated for new pods or changed policies. Existing rules stay in place.']
  zh: [分发网络策略, 计算每个节点适用的网络策略，并发送给 Antrea 代理。, 现有规则保持不变，但不再随新 Pod 或策略变更而更新。]
- id: kube-ovn
  name: Kube-OVN
  role: Cni
  placement: per-node
  prefixes: [kube-ovn-cni]
  cni: kube-ovn
  source: kubeovn/docs docs/reference/architecture.en.md
  talks: [kube-apiserver, kube-ovn-node]
  en: [connects pods, 'Creates the network interfaces of its node''s pods, and attaches them to Open vSwitch.', New pods on that node stay in ContainerCreating. Running pods usually keep their connectivity.]
  zh: [连通 Pod 网络, 为本节点的 Pod 创建网卡，并接入 Open vSwitch。, 该节点上的新 Pod 会卡在 ContainerCreating。已运行的 Pod 通常仍可通信。]
  kinds:
    - {kind: Subnet, group: kubeovn.io, en: 'Defines a range of pod addresses, its gateway and the namespaces that use it.', zh: 定义 Pod 地址段、网关以及使用它的命名空间。}
    - {kind: Vpc, group: kubeovn.io, en: Defines an isolated virtual network with its own router., zh: 定义一个拥有独立路由器的隔离虚拟网络。}
    - {kind: IP, group: kubeovn.io, en: Records the address allocated to a pod or node., zh: 记录分配给 Pod 或节点的地址。}
- id: kube-ovn-controller
  name: Kube-OVN controllers
  role: CniController
  placement: replicas
  prefixes: [kube-ovn-controller, kube-ovn-monitor, kube-ovn-webhook, ovn-central]
  cni: kube-ovn
  source: kubeovn/docs docs/reference/architecture.en.md
  check: kubectl get subnets.kubeovn.io
  talks: [kube-apiserver]
  en: [configures OVN, 'Allocates pod addresses, and translates Services, subnets and network policies into OVN configuration.', 'New pods get no network, and Service and policy changes are not applied.']
  zh: [配置 OVN, 分配 Pod 地址，并把 Service、子网和网络策略转换为 OVN 配置。, 新 Pod 没有网络，Service 和策略的变更不会生效。]
  parts:
    - names: [ovn-central]
      name: OVN central
      en: [stores OVN state, 'Runs the OVN databases, which hold the virtual network and its logical flows.', 'Without a majority of replicas, new pods get no network. Existing traffic usually continues.']
      zh: [保存 OVN 状态, 运行 OVN 数据库，保存虚拟网络及其逻辑流表。, 可用副本未过半时，新 Pod 没有网络。现有流量通常不受影响。]
    - names: [monitor]
      name: Kube-OVN monitor
      en: [exports OVN metrics, Exposes the state of OVN and its databases as metrics., These metrics are missing. Applications are not affected.]
      zh: [导出 OVN 指标, 以指标形式提供 OVN 及其数据库的状态。, 这些指标会缺失。应用不受影响。]
    - names: [webhook]
      name: Kube-OVN webhook
      source: kubeovn/docs docs/guide/webhook.en.md
      en: [detects IP conflicts, Rejects pods and subnets whose addresses conflict with existing ones., 'Changes to its objects are rejected or go unchecked. Its failurePolicy decides which.']
      zh: [检测地址冲突, 拒绝地址与现有资源冲突的 Pod 和子网。, 对这些对象的变更会被拒绝或跳过校验，取决于 Webhook 的 failurePolicy。]
- id: kube-ovn-node
  name: Kube-OVN node services
  role: CniController
  placement: per-node
  prefixes: [ovs-ovn, kube-ovn-pinger]
  cni: kube-ovn
  source: kubeovn/docs docs/reference/architecture.en.md
  talks: [kube-ovn-controller]
  en: [switches pod traffic, 'Runs Open vSwitch, which forwards the packets of the node''s pods.', Pods on that node can lose connectivity.]
  zh: [转发 Pod 流量, 运行 Open vSwitch，转发本节点上 Pod 的数据包。, 该节点上的 Pod 可能断网。]
  parts:
    - names: [pinger]
      name: Kube-OVN pinger
      talks: [kube-apiserver]
      en: [tests node connectivity, 'Measures network reachability and latency from its node, and exposes them as metrics.', These metrics are missing. Applications are not affected.]
      zh: [检测节点连通性, 从本节点测量网络连通性和延迟，并以指标形式提供。, 这些指标会缺失。应用不受影响。]
- id: ovn-kubernetes
  name: OVN-Kubernetes
  role: Cni
  placement: per-node
  prefixes: [ovnkube-node]
  cni: ovn-kubernetes
  source: ovn-org/ovn-kubernetes docs/design/architecture.md
  talks: [kube-apiserver]
  en: [connects pods, 'Programs Open vSwitch on its node for pod traffic, Services and network policies.', 'New pods cannot start on that node. Most existing traffic continues, but Service and policy changes are not applied.']
  zh: [连通 Pod 网络, 配置本节点的 Open vSwitch，实现 Pod 通信、Service 和网络策略。, 新 Pod 无法在该节点启动。大部分现有流量不受影响，但 Service 和策略的变更不会生效。]
  kinds:
    - {kind: EgressIP, group: k8s.ovn.org, en: Gives selected pods a fixed source address for traffic that leaves the cluster., zh: 为选定 Pod 的出集群流量指定固定的源地址。}
    - {kind: EgressFirewall, group: k8s.ovn.org, en: Limits which external hosts the pods of a namespace can reach., zh: 限制命名空间内的 Pod 可访问哪些外部主机。}
- id: ovn-kubernetes-control-plane
  name: OVN-Kubernetes control plane
  role: CniController
  placement: replicas
  prefixes: [ovnkube-control-plane, ovnkube-master, ovnkube-db]
  namespaces: [openshift-ovn-kubernetes]
  cni: ovn-kubernetes
  source: ovn-org/ovn-kubernetes docs/design/architecture.md
  talks: [kube-apiserver]
  en: [allocates node subnets, Assigns a pod subnet to each node of the OVN network., 'New nodes get no pod network. Existing traffic continues.']
  zh: [分配节点子网, 为 OVN 网络中的每个节点分配 Pod 子网。, 新节点没有 Pod 网络。现有流量不受影响。]
  parts:
    - names: [ovnkube-master]
      name: OVN-Kubernetes master
      talks: [kube-apiserver]
      en: [configures OVN, 'Allocates pod addresses, and translates Services and network policies into OVN configuration.', 'New pods get no network, and Service and policy changes are not applied.']
      zh: [配置 OVN, 分配 Pod 地址，并把 Service 和网络策略转换为 OVN 配置。, 新 Pod 没有网络，Service 和策略的变更不会生效。]
    - names: [ovnkube-db]
      name: OVN databases
      en: [stores OVN state, 'Runs the OVN databases, which hold the virtual network and its logical flows.', 'Without a majority of replicas, new pods get no network. Existing traffic usually continues.']
      zh: [保存 OVN 状态, 运行 OVN 数据库，保存虚拟网络及其逻辑流表。, 可用副本未过半时，新 Pod 没有网络。现有流量通常不受影响。]
    - names: [ovs-node]
      name: Open vSwitch
      en: [switches pod traffic, 'Runs Open vSwitch, which forwards the packets of the node''s pods.', Pods on that node can lose connectivity.]
      zh: [转发 Pod 流量, 运行 Open vSwitch，转发本节点上 Pod 的数据包。, 该节点上的 Pod 可能断网。]
- id: openshift-sdn
  name: OpenShift SDN
  role: Cni
  placement: per-node
  namespaces: [openshift-sdn]
  cni: openshift-sdn
  source: openshift/sdn README.md
  check: kubectl get clusteroperator network
  talks: [kube-apiserver]
  en: [connects pods, 'Connects pods with Open vSwitch and VXLAN, and implements Services and network policies.', 'New pods cannot start on that node. Most existing traffic continues, but Service and policy changes are not applied.']
  zh: [连通 Pod 网络, 用 Open vSwitch 和 VXLAN 连通 Pod，并实现 Service 和网络策略。, 新 Pod 无法在该节点启动。大部分现有流量不受影响，但 Service 和策略的变更不会生效。]
  parts:
    - names: [sdn-controller]
      name: OpenShift SDN controller
      en: [allocates node subnets, Assigns a pod subnet to each node and a network ID to each namespace., Pods on new nodes or in new namespaces get no network. Existing traffic continues.]
      zh: [分配节点子网, 为每个节点分配 Pod 子网，为每个命名空间分配网络 ID。, 新节点或新命名空间中的 Pod 没有网络。现有流量不受影响。]
    - names: [ovs]
      name: Open vSwitch
      en: [switches pod traffic, 'Runs Open vSwitch, which forwards the packets of the node''s pods.', Pods on that node can lose connectivity.]
      zh: [转发 Pod 流量, 运行 Open vSwitch，转发本节点上 Pod 的数据包。, 该节点上的 Pod 可能断网。]
  kinds:
    - {kind: HostSubnet, group: network.openshift.io, en: Records the pod subnet of one node., zh: 记录一个节点的 Pod 子网。}
    - {kind: NetNamespace, group: network.openshift.io, en: Records the network ID and egress addresses of one namespace., zh: 记录一个命名空间的网络 ID 和出口地址。}
- id: nsx
  name: VMware NSX
  role: Cni
  placement: per-node
  prefixes: [nsx-node-agent]
  cni: nsx
  source: docs.vmware.com/en/VMware-NSX-T-Data-Center/3.1/ncp-kubernetes/GUID-7E5E7D7B-B03E-43FA-A9D2-D627A41F0E47.html
  talks: [kube-apiserver]
  en: [connects pods, 'Connects the pods of its node to the NSX network, and forwards Service traffic.', 'New pods cannot start on that node, and running ones can lose connectivity.']
  zh: [连通 Pod 网络, 把本节点的 Pod 接入 NSX 网络，并转发 Service 流量。, 新 Pod 无法在该节点启动，该节点上已运行的 Pod 也可能断网。]
- id: nsx-ncp
  name: VMware NSX Container Plugin
  role: CniController
  placement: replicas
  prefixes: [nsx-ncp, nsx-ncp-bootstrap]
  namespaces: [nsx-system]
  cni: nsx
  source: docs.vmware.com/en/VMware-NSX-T-Data-Center/3.1/ncp-kubernetes/GUID-7E5E7D7B-B03E-43FA-A9D2-D627A41F0E47.html
  talks: [kube-apiserver, backend]
  en: [configures NSX, 'Creates networks, ports and firewall rules in NSX Manager for the cluster''s objects.', 'New pods get no network and network changes are not applied.']
  zh: [配置 NSX, 根据集群对象在 NSX Manager 中创建网络、端口和防火墙规则。, 新 Pod 没有网络，网络变更不会生效。]
  parts:
    - names: [bootstrap]
      name: NSX bootstrap
      en: [prepares the node, Installs the NSX CNI plugin and the Open vSwitch kernel modules on its node., A new node gets no pod network.]
      zh: [初始化节点, 在本节点上安装 NSX CNI 插件和 Open vSwitch 内核模块。, 新节点没有 Pod 网络。]
