# The pod networks of cloud providers.
- id: aws-vpc-cni
  name: Amazon VPC CNI
  role: Cni
  placement: per-node
  prefixes: [aws-node]
  images: [amazon-k8s-cni]
  cni: aws-vpc-cni
  source: aws/amazon-vpc-cni-k8s README.md
  talks: [kube-apiserver, cloud]
  en: [assigns VPC addresses, 'Attaches network interfaces to its EC2 node, and gives each pod an address from the VPC.', New pods on that node stay in ContainerCreating. Running pods usually keep their connectivity.]
  zh: [分配 VPC 地址, 为所在的 EC2 节点挂载弹性网卡，并为每个 Pod 分配 VPC 地址。, 该节点上的新 Pod 会卡在 ContainerCreating。已运行的 Pod 通常仍可通信。]
  kinds:
    - {kind: ENIConfig, group: crd.k8s.amazonaws.com, en: Sets the subnet and security groups for pods when custom networking is enabled., zh: 在启用自定义网络时，设置 Pod 使用的子网和安全组。}
- id: azure-cni
  name: Azure CNI
  role: Cni
  placement: per-node
  prefixes: [azure-cns, azure-cni, azure-cni-networkmonitor]
  images: [azure-cns]
  cni: azure-cni
  source: docs.cilium.io/en/latest/network/concepts/ipam/azure-delegated-ipam
  talks: [kube-apiserver]
  en: [assigns pod addresses, Gives the pods of its node addresses from an Azure virtual network or overlay range., New pods on that node may get no address. Running pods keep their connectivity.]
  zh: [分配 Pod 地址, 从 Azure 虚拟网络或覆盖网络的地址段为本节点的 Pod 分配地址。, 该节点上的新 Pod 可能得不到地址。已运行的 Pod 仍可通信。]
  parts:
    - names: [networkmonitor]
      name: Azure CNI network monitor
      source: Azure/azure-container-networking cnms/cnmspackage/monitor2rules_linux.go
      en: [repairs bridge rules, 'Restores missing ebtables rules for the node''s pods, and removes stale ones.', Incorrect rules are not repaired. Existing rules keep working.]
      zh: [修复网桥规则, 为节点上的 Pod 补回缺失的 ebtables 规则，并清除过期规则。, 错误的规则不再被修复。现有规则仍然有效。]
  kinds:
    - {kind: NodeNetworkConfig, group: acn.azure.com, en: Records the pod addresses that Azure has allocated to one node., zh: 记录 Azure 分配给一个节点的 Pod 地址。}
- id: azure-npm
  name: Azure network policy manager
  role: CniController
  placement: per-node
  prefixes: [azure-npm]
  images: [azure-npm]
  cni: azure-cni
  source: Azure/azure-container-networking docs/npm.md
  check: kubectl get networkpolicies -A
  talks: [kube-apiserver]
  en: [enforces network policy, Translates NetworkPolicies into firewall rules on its node., 'Rules are not updated for new pods or changed policies. Existing rules stay in place.']
  zh: [执行网络策略, 把 NetworkPolicy 转换为本节点的防火墙规则。, 现有规则保持不变，但不再随新 Pod 或策略变更而更新。]
- id: ip-masq-agent
  name: IP masquerade agent
  role: CniController
  placement: per-node
  prefixes: [ip-masq-agent, azure-ip-masq-agent]
  images: [ip-masq-agent, ip-masq-agent-v2]
  source: kubernetes-sigs/ip-masq-agent README.md
  en: [masquerades pod traffic, 'Sets the rules that replace a pod''s source address with the node''s, except for configured destinations.', Pods on a new or rebooted node may not reach external hosts. Existing rules stay in place.]
  zh: [转换出站源地址, 设置规则，把 Pod 的源地址替换为节点地址，已配置的目标网段除外。, 新加入或重启后的节点上，Pod 可能无法访问外部主机。现有规则保持不变。]
- id: gke-dataplane-v2
  name: GKE Dataplane V2
  role: Cni
  placement: per-node
  prefixes: [anetd]
  cni: gke-dataplane-v2
  source: docs.cloud.google.com/kubernetes-engine/docs/concepts/dataplane-v2
  talks: [kube-apiserver]
  en: [connects pods, 'Routes pod and Service traffic and enforces network policies with Cilium, in place of kube-proxy.', 'New pods cannot start on that node. Most existing traffic continues, but Service and policy changes are not applied.']
  zh: [连通 Pod 网络, 用 Cilium 转发 Pod 和 Service 流量并执行网络策略，替代 kube-proxy。, 新 Pod 无法在该节点启动。大部分现有流量不受影响，但 Service 和策略的变更不会生效。]
- id: gke-netd
  name: GKE netd
  role: Cni
  placement: per-node
  prefixes: [netd]
  images: [netd]
  cni: gke
  source: GoogleCloudPlatform/netd README.md
  talks: [kube-apiserver]
  en: [configures node network, Writes the CNI configuration of its GKE node from the node's pod address range., A new node may stay NotReady. Running pods usually keep their connectivity.]
  zh: [配置节点网络, 根据节点的 Pod 地址段生成所在 GKE 节点的 CNI 配置。, 新节点可能一直处于 NotReady。已运行的 Pod 通常仍可通信。]
- id: terway
  name: Terway
  role: Cni
  placement: per-node
  prefixes: [terway, terway-eniip, terway-eni]
  images: [terway]
  cni: terway
  source: AliyunContainerService/terway README.md
  talks: [kube-apiserver, cloud]
  en: [assigns VPC addresses, 'Connects pods to an Alibaba Cloud VPC, usually through elastic network interfaces.', New pods on that node stay in ContainerCreating. Running pods usually keep their connectivity.]
  zh: [分配 VPC 地址, 把 Pod 接入阿里云 VPC，通常使用弹性网卡。, 该节点上的新 Pod 会卡在 ContainerCreating。已运行的 Pod 通常仍可通信。]
- id: terway-controlplane
  name: Terway control plane
  role: CniController
  placement: replicas
  prefixes: [terway-controlplane]
  images: [terway-controlplane]
  cni: terway
  source: AliyunContainerService/terway docs/terway-trunk.md
  check: kubectl get podenis -A
  talks: [kube-apiserver, cloud]
  en: [manages pod ENIs, 'Creates elastic network interfaces for pods that need a fixed address, or their own vSwitch or security group.', New pods that need such an interface cannot start. Running pods are not affected.]
  zh: [管理弹性网卡, 为需要固定 IP、独立交换机或安全组的 Pod 创建弹性网卡。, 需要此类网卡的新 Pod 无法启动。已运行的 Pod 不受影响。]
  kinds:
    - {kind: PodNetworking, group: network.alibabacloud.com, en: 'Sets the vSwitches, security groups and address policy of selected pods.', zh: 为选定的 Pod 设置交换机、安全组和地址分配策略。}
    - {kind: PodENI, group: network.alibabacloud.com, en: Records the elastic network interface of one pod., zh: 记录一个 Pod 使用的弹性网卡。}
- id: tke-cni
  name: TKE CNI
  role: Cni
  placement: per-node
  prefixes: [tke-cni-agent, tke-bridge-agent, tke-eni-agent]
  images: [tke-cni-agent, tke-bridge-agent]
  cni: tke-cni
  source: tencentcloud.com/document/product/457/43557
  talks: [kube-apiserver]
  en: [connects pods, Installs and configures the plugins that connect its node's pods to the Tencent Cloud network., New pods on that node may get no address. Running pods usually keep their connectivity.]
  zh: [连通 Pod 网络, 安装并配置网络插件，把本节点的 Pod 接入腾讯云网络。, 该节点上的新 Pod 可能得不到地址。已运行的 Pod 通常仍可通信。]
- id: tke-eni-ipamd
  name: TKE ENI IPAM
  role: CniController
  placement: replicas
  prefixes: [tke-eni-ipamd, tke-eni-ip-scheduler]
  cni: tke-cni
  source: tencentcloud.com/document/product/457/43557
  talks: [kube-apiserver, cloud]
  en: [allocates VPC addresses, Creates elastic network interfaces and allocates their addresses for nodes and pods., New pods that need an additional VPC address cannot start. Running pods are not affected.]
  zh: [分配 VPC 地址, 为节点和 Pod 创建弹性网卡并分配网卡地址。, 需要新申请 VPC 地址的 Pod 无法启动。已运行的 Pod 不受影响。]
  parts:
    - names: [ip-scheduler]
      name: TKE ENI IP scheduler
      talks: [kube-apiserver]
      en: [schedules fixed-IP pods, Limits the scheduling of pods to nodes whose subnet has their fixed address or a free one., New pods that use VPC-CNI addresses may stay Pending.]
      zh: [按固定 IP 调度, 只让 Pod 调度到子网包含其固定 IP 或仍有空闲 IP 的节点。, 使用 VPC-CNI 地址的新 Pod 可能一直处于 Pending。]
- id: canal-cce
  name: CCE container network
  role: Cni
  placement: per-node
  prefixes: [yangtse-agent, canal-agent]
  cni: cce
  source: unconfirmed
  en: [connects pods, Connects the pods of its node to the container network of Huawei Cloud CCE., New pods on that node may have no connectivity.]
  zh: [连通 Pod 网络, 把本节点的 Pod 接入华为云 CCE 的容器网络。, 该节点上的新 Pod 可能网络不通。]
