# Additional pod interfaces, underlay addresses and node interfaces.
- id: multus
  name: Multus
  role: CniController
  placement: per-node
  prefixes: [kube-multus, kube-multus-ds, multus, rke2-multus]
  namespaces: [openshift-multus]
  images: [multus-cni]
  source: openshift/cluster-network-operator docs/operands.md
  check: kubectl get network-attachment-definitions -A
  talks: [kube-apiserver]
  en: [adds pod interfaces, Calls other CNI plugins to give pods more than one network interface., 'New pods on that node may stay in ContainerCreating, even with one interface. Running pods are not affected.']
  zh: [提供多网卡, 调用其他 CNI 插件，为 Pod 提供多块网卡。, 该节点上的新 Pod 可能卡在 ContainerCreating，单网卡的 Pod 也不例外。已运行的 Pod 不受影响。]
  parts:
    - names: [admission-controller]
      name: Multus admission controller
      en: [validates networks, Validates the settings for additional pod networks when they are submitted., 'Changes to its objects are rejected or go unchecked. Its failurePolicy decides which.']
      zh: [校验网络配置, 在提交时校验 Pod 附加网络的配置。, 对这些对象的变更会被拒绝或跳过校验，取决于 Webhook 的 failurePolicy。]
    - names: [additional-cni-plugins]
      name: Multus additional CNI plugins
      en: [installs CNI plugins, Copies the CNI plugins for additional networks to its node., 'On a new node, pods that need these plugins cannot start. Installed plugins keep working.']
      zh: [安装 CNI 插件, 把附加网络所需的 CNI 插件复制到本节点。, 在新节点上，需要这些插件的 Pod 无法启动。已安装的插件继续工作。]
    - names: [network-metrics-daemon]
      name: Network metrics daemon
      en: [exports network metrics, Exposes metrics that show which network each pod interface belongs to., These metrics are missing. Applications are not affected.]
      zh: [导出网卡指标, 以指标形式提供每块 Pod 网卡所属的网络。, 这些指标会缺失。应用不受影响。]
  kinds:
    - {kind: NetworkAttachmentDefinition, group: k8s.cni.cncf.io, en: Defines an additional network that pods join through an annotation., zh: 定义一个附加网络，Pod 可通过注解加入。}
- id: whereabouts
  name: Whereabouts
  role: CniController
  placement: per-node
  prefixes: [whereabouts]
  images: [whereabouts]
  source: k8snetworkplumbingwg/whereabouts README.md
  check: kubectl get ippools.whereabouts.cni.cncf.io -A
  talks: [kube-apiserver]
  en: [assigns secondary IPs, 'Assigns addresses that are unique across the cluster, usually to additional pod interfaces.', 'Leaked addresses may not be released. On a new node, pods that use Whereabouts cannot start.']
  zh: [分配附加网卡地址, 分配全集群唯一的地址，通常用于 Pod 的附加网卡。, 泄漏的地址可能无法回收。在新节点上，使用 Whereabouts 的 Pod 无法启动。]
  kinds:
    - {kind: IPPool, group: whereabouts.cni.cncf.io, en: Records which pods use the addresses of one range., zh: 记录一个地址段中的地址被哪些 Pod 使用。}
- id: sriov-network
  name: SR-IOV networking
  role: CniController
  placement: per-node
  prefixes: [sriov-cni, sriov-device-plugin, sriov-network-config-daemon, sriov-network-operator, kube-sriov-device-plugin, kube-sriov-cni]
  images: [sriov-cni, sriov-network-device-plugin, sriov-network-operator]
  source: k8snetworkplumbingwg/sriov-network-operator README.md
  en: [gives direct NIC access, Attaches virtual functions of a physical network card directly to pods., New pods that need SR-IOV may not start. Running pods are not affected.]
  zh: [提供网卡直通, 把物理网卡的虚拟功能（VF）直接分配给 Pod。, 需要 SR-IOV 的新 Pod 可能无法启动。已运行的 Pod 不受影响。]
  parts:
    - names: [operator]
      name: SR-IOV network operator
      check: kubectl get sriovnetworknodestates -A
      talks: [kube-apiserver]
      en: [manages SR-IOV, 'Deploys the SR-IOV components, and generates each node''s configuration from policies.', Configuration changes and upgrades are not applied. Installed components keep running.]
      zh: [管理 SR-IOV, 部署 SR-IOV 组件，并根据策略生成各节点的配置。, 配置变更和升级不会生效。已安装的组件继续运行。]
    - names: [config-daemon]
      name: SR-IOV config daemon
      check: kubectl get sriovnetworknodestates -A
      talks: [kube-apiserver]
      en: [configures network cards, Creates and configures virtual functions on its node's network cards., Policy changes are not applied on that node. Virtual functions may be missing after a reboot.]
      zh: [配置网卡 VF, 在本节点的网卡上创建并配置虚拟功能（VF）。, 策略变更不会在该节点生效，重启后 VF 可能缺失。]
    - names: [device-plugin]
      name: SR-IOV device plugin
      talks: [kubelet]
      en: [advertises SR-IOV VFs, 'Reports the node''s virtual functions to the kubelet, so that pods can request them.', New pods that request these devices cannot start on that node. Running pods keep their devices.]
      zh: [上报网卡 VF, 向 kubelet 上报节点的虚拟功能（VF），供 Pod 申请使用。, 申请这些设备的新 Pod 无法在该节点启动。已运行的 Pod 可继续使用设备。]
  kinds:
    - {kind: SriovNetwork, group: sriovnetwork.openshift.io, en: Defines a network that pods join through a virtual function., zh: 定义 Pod 通过虚拟功能（VF）接入的网络。}
    - {kind: SriovNetworkNodePolicy, group: sriovnetwork.openshift.io, en: 'Selects network cards, and sets the number and driver of their virtual functions.', zh: 选择网卡，并设置其 VF 的数量和驱动。}
    - {kind: SriovNetworkNodeState, group: sriovnetwork.openshift.io, en: Shows the desired and current SR-IOV configuration of one node., zh: 显示一个节点期望的和当前的 SR-IOV 配置。}
- id: spiderpool
  name: Spiderpool
  role: Cni
  placement: per-node
  prefixes: [spiderpool-agent]
  images: [spiderpool-agent]
  cni: spiderpool
  source: spidernet-io/spiderpool docs/concepts/arch.md
  check: kubectl get spiderippools
  talks: [kube-apiserver]
  en: [assigns underlay IPs, Assigns addresses from the underlay network's pools to the pods of its node., New pods that use Spiderpool cannot start on that node. Running pods are not affected.]
  zh: [分配底层网络地址, 从 Underlay 网络的地址池为本节点的 Pod 分配地址。, 使用 Spiderpool 的新 Pod 无法在该节点启动。已运行的 Pod 不受影响。]
  kinds:
    - {kind: SpiderIPPool, group: spiderpool.spidernet.io, en: Defines a set of addresses for pods., zh: 定义一组供 Pod 使用的地址。}
    - {kind: SpiderSubnet, group: spiderpool.spidernet.io, en: Defines a subnet from which IP pools take their addresses., zh: 定义供地址池划分地址的子网。}
- id: spiderpool-controller
  name: Spiderpool controller
  role: CniController
  placement: replicas
  prefixes: [spiderpool-controller]
  images: [spiderpool-controller]
  cni: spiderpool
  source: spidernet-io/spiderpool docs/concepts/arch.md
  check: kubectl get spiderippools
  talks: [kube-apiserver]
  en: [manages IP pools, 'Validates IP pools, and reclaims the addresses of deleted pods.', 'Leaked addresses are not reclaimed, and changes to pools can be rejected.']
  zh: [管理地址池, 校验地址池，并回收已删除 Pod 的地址。, 泄漏的地址不再回收，对地址池的修改可能被拒绝。]
- id: nmstate
  name: Kubernetes NMState
  role: AddOn
  placement: replicas
  prefixes: [nmstate-handler, nmstate-operator, nmstate-webhook, nmstate-cert-manager]
  namespaces: [nmstate, openshift-nmstate]
  source: nmstate/kubernetes-nmstate README.md
  check: kubectl get nodenetworkconfigurationpolicies
  talks: [kube-apiserver]
  en: [configures node networks, 'Configures the bonds, bridges, VLANs and routes of nodes from Kubernetes objects.', Changes to the network settings of nodes may not be applied. Nodes keep their current settings.]
  zh: [配置节点网络, 根据 Kubernetes 对象配置节点的网卡绑定、网桥、VLAN 和路由。, 节点网络配置的变更可能不会生效。节点保持现有配置。]
  kinds:
    - {kind: NodeNetworkConfigurationPolicy, group: nmstate.io, en: Declares the interfaces and routes that selected nodes should have., zh: 声明选定节点应有的网卡和路由配置。}
    - {kind: NodeNetworkConfigurationEnactment, group: nmstate.io, en: Shows the result of applying one policy on one node., zh: 显示一条策略在一个节点上的应用结果。}
    - {kind: NodeNetworkState, group: nmstate.io, en: Shows the current network configuration of one node., zh: 显示一个节点当前的网络配置。}
