# Calico, Canal, Flannel and Cilium.
- id: calico
  name: Calico
  role: Cni
  placement: per-node
  prefixes: [calico-node]
  images: [calico-node, mirrored-calico-node]
  cni: calico
  source: tigera/docs calico/reference/architecture/overview.mdx; projectcalico/calico goldmane/README.md
  talks: [kube-apiserver, calico-typha, calico-add-ons/goldmane]
  en: [connects pods, Programs the routes and network policy rules for the pods on its node., 'Routes and policies on that node are not updated. New pods may have no connectivity, and with BGP running pods can lose it too.']
  zh: [连通 Pod 网络, 为本节点上的 Pod 配置路由和网络策略规则。, 该节点的路由和策略不再更新。新 Pod 可能网络不通；使用 BGP 时，已运行的 Pod 也可能断网。]
  kinds:
    - {kind: IPPool, group: crd.projectcalico.org, en: 'Defines a range of pod addresses, with its encapsulation and NAT settings.', zh: 定义 Pod 地址段及其封装和 NAT 设置。}
    - {kind: IPAMBlock, group: crd.projectcalico.org, en: Records which addresses are in use in one block of an IP pool., zh: 记录地址池的一个地址块中哪些地址已被使用。}
    - {kind: BlockAffinity, group: crd.projectcalico.org, en: Assigns a block of pod addresses to a node., zh: 把一个 Pod 地址块分配给节点。}
    - {kind: GlobalNetworkPolicy, group: crd.projectcalico.org, en: Allows or denies traffic for pods and hosts across all namespaces., zh: 跨所有命名空间允许或拒绝 Pod 和主机的流量。}
    - {kind: FelixConfiguration, group: crd.projectcalico.org, en: 'Configures Felix, the Calico agent that programs routes and policies.', zh: 配置负责下发路由和策略的 Calico 代理 Felix。}
    - {kind: BGPPeer, group: crd.projectcalico.org, en: Names a router or node with which Calico exchanges routes., zh: 指定与 Calico 交换路由的路由器或节点。}
    - {kind: BGPConfiguration, group: crd.projectcalico.org, en: Sets Calico's AS number and other BGP options., zh: 设置 Calico 的 AS 号及其他 BGP 选项。}
- id: calico-kube-controllers
  name: Calico kube-controllers
  role: CniController
  placement: replicas
  prefixes: [calico-kube-controllers, calico-policy-controller]
  images: [kube-controllers, mirrored-calico-kube-controllers]
  cni: calico
  source: tigera/docs calico/reference/architecture/overview.mdx
  talks: [kube-apiserver]
  en: [syncs Calico data, 'Keeps Calico''s data in sync with Kubernetes, and releases the addresses of deleted nodes and pods.', 'Leaked addresses are not released. With an etcd datastore, policy changes are not applied. Existing traffic continues.']
  zh: [同步网络数据, 使 Calico 的数据与 Kubernetes 保持同步，并回收已删除节点和 Pod 的地址。, 泄漏的地址不再回收。使用 etcd 数据存储时，策略变更不会生效。现有流量不受影响。]
- id: calico-typha
  name: Calico Typha
  role: CniController
  placement: replicas
  prefixes: [calico-typha, calico-typha-horizontal-autoscaler]
  images: [typha, mirrored-calico-typha]
  cni: calico
  source: tigera/docs calico/reference/architecture/overview.mdx
  talks: [kube-apiserver]
  en: [relays Calico updates, 'Relays cluster changes to all calico-node pods, which reduces the load on the API server.', 'calico-node gets no updates, so new pods and policy changes do not work.']
  zh: [分发网络变更, 把集群变更分发给所有 calico-node，以减轻 API Server 的负载。, calico-node 收不到更新，新 Pod 网络不通，策略变更不会生效。]
  parts:
    - names: [autoscaler]
      name: Typha autoscaler
      source: kubernetes-sigs/cluster-proportional-autoscaler README.md
      en: [scales Typha, Scales Typha with the size of the cluster., The number of replicas no longer follows the size of the cluster. The existing replicas keep running.]
      zh: [扩缩 Typha, 根据集群规模调整 Typha 的副本数。, 副本数不再随集群规模调整。现有副本继续运行。]
- id: calico-vertical-autoscaler
  name: Calico vertical autoscaler
  role: CniController
  placement: replicas
  prefixes: [calico-node-vertical-autoscaler, calico-typha-vertical-autoscaler]
  cni: calico
  source: kubernetes-sigs/cluster-proportional-vertical-autoscaler README.md
  talks: [kube-apiserver]
  en: [sizes Calico pods, Adjusts the resource requests of Calico's pods to the size of the cluster., The requests stay at their current values. Pod traffic is not affected.]
  zh: [调整网络组件资源, 根据集群规模调整 Calico Pod 的资源请求。, 资源请求保持当前值。Pod 流量不受影响。]
- id: calico-apiserver
  name: Calico API server
  role: CniController
  placement: replicas
  prefixes: [calico-apiserver]
  namespaces: [calico-apiserver]
  cni: calico
  source: tigera/docs calico/reference/architecture/overview.mdx
  check: kubectl get apiservice v3.projectcalico.org
  talks: [kube-apiserver]
  en: [serves the Calico API, 'Serves the projectcalico.org/v3 API, so that kubectl can manage Calico resources.', 'Requests to that API fail, and deleted namespaces can stay Terminating. Pod traffic is not affected.']
  zh: [提供网络资源 API, 提供 projectcalico.org/v3 API，使 kubectl 能管理 Calico 资源。, 对该 API 的请求会失败，被删除的命名空间可能卡在 Terminating。Pod 流量不受影响。]
- id: calico-etcd
  name: Calico etcd
  role: CniController
  placement: replicas
  prefixes: [calico-etcd]
  cni: calico
  source: tigera/docs calico/reference/architecture/overview.mdx
  en: [stores Calico data, 'Stores Calico''s addresses and policies, separately from the cluster''s own etcd.', 'New pods get no address, and policy changes are not applied.']
  zh: [保存网络数据, 保存 Calico 的地址和策略，独立于集群自身的 etcd。, 新 Pod 得不到地址，策略变更不会生效。]
- id: calico-add-ons
  name: Calico add-ons
  role: CniController
  placement: replicas
  prefixes: [csi-node-driver, calico-windows-upgrade]
  namespaces: [calico-system]
  cni: calico
  source: tigera/operator README.md
  check: kubectl get tigerastatus
  en: [extends Calico, 'Provides an additional Calico feature, such as flow logs.', That feature is unavailable. Pod traffic is usually not affected.]
  zh: [扩展 Calico, 提供流日志等 Calico 附加功能。, 该功能不可用。Pod 流量通常不受影响。]
  parts:
    - names: [csi-node-driver]
      name: Calico CSI driver
      source: projectcalico/calico pod2daemon/README.md
      en: [mounts Calico's socket, 'Mounts a socket into pods that connects them to calico-node, for application layer policy.', New pods that need this socket cannot start on that node. Other pods and persistent volumes are not affected.]
      zh: [挂载策略套接字, 把连接 calico-node 的套接字挂载到 Pod 中，供应用层策略使用。, 需要该套接字的新 Pod 无法在该节点启动。其他 Pod 和持久卷不受影响。]
    - names: [goldmane]
      name: Calico Goldmane
      source: tigera/docs calico/observability/view-flow-logs.mdx
      en: [aggregates flow logs, 'Aggregates the network flows of all nodes, and serves them to Whisker.', Flow logs are unavailable. Pod traffic is not affected.]
      zh: [汇总流日志, 汇总所有节点的网络流，并提供给 Whisker。, 流日志不可用。Pod 流量不受影响。]
    - names: [whisker]
      name: Calico Whisker
      source: tigera/docs calico/observability/view-flow-logs.mdx; tigera/operator pkg/render/whisker/component.go
      talks: [calico-add-ons/goldmane]
      en: [shows flow logs, Shows allowed and denied network flows in a web interface., The web interface is unavailable. Applications are not affected.]
      zh: [展示流日志, 在网页界面中展示被允许和被拒绝的网络流。, 网页界面不可用。应用不受影响。]
- id: tigera-operator
  name: Tigera operator
  role: CniController
  placement: replicas
  prefixes: [tigera-operator]
  namespaces: [tigera-operator]
  cni: calico
  source: tigera/operator README.md
  check: kubectl get tigerastatus
  talks: [kube-apiserver]
  en: [manages Calico, 'Installs, configures and upgrades Calico.', Configuration changes and upgrades are not applied. Installed components keep running.]
  zh: [管理 Calico, 安装、配置并升级 Calico。, 配置变更和升级不会生效。已安装的组件继续运行。]
  kinds:
    - {kind: Installation, group: operator.tigera.io, en: 'Configures the Calico installation, including its IP pools.', zh: 配置 Calico 的安装参数，包括地址池。}
    - {kind: TigeraStatus, group: operator.tigera.io, en: 'Shows whether a Calico component is available, progressing or degraded.', zh: 显示 Calico 组件是可用、更新中还是已降级。}
- id: canal
  name: Canal
  role: Cni
  placement: per-node
  prefixes: [canal, rke2-canal]
  cni: canal
  source: kubernetes/website content/en/docs/concepts/cluster-administration/addons.md
  talks: [kube-apiserver]
  en: [connects pods, 'Connects pods across nodes with Flannel, and enforces network policies with Calico.', 'New pods on that node may have no connectivity. Network changes are not applied there.']
  zh: [连通 Pod 网络, 用 Flannel 连通不同节点上的 Pod，用 Calico 执行网络策略。, 该节点上的新 Pod 可能网络不通，网络变更也不会在该节点生效。]
- id: flannel
  name: Flannel
  role: Cni
  placement: per-node
  prefixes: [kube-flannel, kube-flannel-ds]
  namespaces: [kube-flannel]
  images: [flannel, mirrored-flannelcni-flannel, mirrored-flannel-flannel]
  cni: flannel
  source: flannel-io/flannel Documentation/running.md
  talks: [kube-apiserver]
  en: [connects pods, 'Sets up its node''s pod subnet and the routes to other nodes, usually over VXLAN.', 'A new or rebooted node has no working pod network. Routes are not updated. Existing routes usually keep working.']
  zh: [连通 Pod 网络, 配置本节点的 Pod 子网和通往其他节点的路由，通常使用 VXLAN。, 新加入或重启后的节点上，Pod 网络无法正常工作，路由也不再更新。现有路由通常仍然有效。]
- id: cilium
  name: Cilium
  role: Cni
  placement: per-node
  prefixes: [cilium, rke2-cilium]
  images: [cilium, cilium-ci]
  cni: cilium
  source: cilium/cilium Documentation/overview/component-overview.rst
  talks: [kube-apiserver]
  en: [connects pods, 'Connects pods and enforces network policies with eBPF, and can replace kube-proxy.', 'New pods cannot start on that node. Most existing traffic continues, but Service and policy changes are not applied.']
  zh: [连通 Pod 网络, 用 eBPF 连通 Pod 并执行网络策略，还可替代 kube-proxy。, 新 Pod 无法在该节点启动。大部分现有流量不受影响，但 Service 和策略的变更不会生效。]
  kinds:
    - {kind: CiliumNetworkPolicy, group: cilium.io, en: 'Controls the traffic of a namespace''s pods by label, port, DNS name or HTTP request.', zh: 按标签、端口、域名或 HTTP 请求控制命名空间内 Pod 的流量。}
    - {kind: CiliumClusterwideNetworkPolicy, group: cilium.io, en: Controls the traffic of pods or nodes across all namespaces., zh: 跨所有命名空间控制 Pod 或节点的流量。}
    - {kind: CiliumEndpoint, group: cilium.io, en: Records the addresses and security identity of one pod., zh: 记录一个 Pod 的地址和安全身份。}
    - {kind: CiliumIdentity, group: cilium.io, en: Maps a set of labels to the numeric identity that policies use., zh: 把一组标签映射为策略使用的数字身份。}
    - {kind: CiliumNode, group: cilium.io, en: Records a node's addresses and the pod addresses allocated to it., zh: 记录节点的地址及分配给它的 Pod 地址。}
    - {kind: CiliumLoadBalancerIPPool, group: cilium.io, en: Defines the addresses that Cilium assigns to LoadBalancer Services., zh: 定义 Cilium 可分配给 LoadBalancer Service 的地址。}
- id: cilium-operator
  name: Cilium operator
  role: CniController
  placement: replicas
  prefixes: [cilium-operator, rke2-cilium-operator]
  images: [operator-generic, cilium-operator]
  cni: cilium
  source: cilium/cilium Documentation/overview/component-overview.rst
  check: kubectl get ciliumnodes
  talks: [kube-apiserver]
  en: [coordinates Cilium, 'Runs Cilium''s cluster-wide tasks, such as allocating pod addresses to nodes and removing unused identities.', New nodes and pods may get no pod addresses. Existing traffic continues.]
  zh: [协调 Cilium, 执行 Cilium 的集群级任务，例如为节点分配 Pod 地址、清理不再使用的身份。, 新节点和新 Pod 可能得不到 Pod 地址。现有流量不受影响。]
- id: cilium-envoy
  name: Cilium Envoy
  role: CniController
  placement: per-node
  prefixes: [cilium-envoy]
  images: [cilium-envoy]
  cni: cilium
  source: cilium/cilium Documentation/security/network/proxy/envoy.rst
  talks: [cilium, pods]
  en: [proxies layer 7 traffic, 'Proxies its node''s traffic for Cilium''s HTTP policies, Ingress and Gateway API.', Traffic that uses these features fails on that node. Other traffic is not affected.]
  zh: [代理七层流量, 为 Cilium 的 HTTP 策略、Ingress 和 Gateway API 代理本节点的流量。, 该节点上使用这些功能的流量会中断。其他流量不受影响。]
- id: cilium-node-init
  name: Cilium node init
  role: CniController
  placement: per-node
  prefixes: [cilium-node-init, cilium-pre-flight-check]
  cni: cilium
  source: cilium/cilium install/kubernetes/cilium/files/nodeinit/startup.bash
  en: [prepares the node, Adjusts the node's kubelet and network settings before Cilium starts., Cilium may not start on a new or rebooted node.]
  zh: [初始化节点, 在 Cilium 启动前调整节点的 kubelet 和网络设置。, Cilium 可能无法在新加入或重启后的节点上启动。]
  parts:
    - names: [pre-flight-check]
      name: Cilium pre-flight check
      source: cilium/cilium Documentation/operations/upgrade.rst
      talks: [kube-apiserver]
      en: [prepares an upgrade, Pulls the new Cilium image and validates network policies before an upgrade., Do not upgrade Cilium until these pods are ready. Pod traffic is not affected.]
      zh: [升级前检查, 在升级前拉取新的 Cilium 镜像并校验网络策略。, 在这些 Pod 就绪之前不要升级 Cilium。Pod 流量不受影响。]
- id: cilium-clustermesh
  name: Cilium Cluster Mesh
  role: CniController
  placement: replicas
  prefixes: [clustermesh-apiserver]
  images: [clustermesh-apiserver]
  cni: cilium
  source: pkg.go.dev/github.com/cilium/cilium/clustermesh-apiserver
  talks: [kube-apiserver]
  en: [links Cilium clusters, 'Shares this cluster''s nodes, identities and Services with the other clusters in the mesh.', 'Other clusters get no updates, so cross-cluster traffic to new or moved pods can fail.']
  zh: [连接多个集群, 向网格中的其他集群共享本集群的节点、身份和 Service。, 其他集群收不到更新，发往新建或迁移后的 Pod 的跨集群流量可能失败。]
- id: hubble
  name: Hubble
  role: Monitoring
  placement: replicas
  prefixes: [hubble-relay, hubble-ui, hubble-generate-certs]
  images: [hubble-relay, hubble-ui]
  cni: cilium
  source: cilium/cilium Documentation/overview/component-overview.rst
  talks: [cilium]
  en: [observes network flows, Shows the network flows that Cilium forwards or drops., Cluster-wide flow data is unavailable. Pod traffic is not affected.]
  zh: [观测网络流, 展示 Cilium 转发或丢弃的网络流。, 无法查看全集群的网络流。Pod 流量不受影响。]
  parts:
    - names: [relay]
      name: Hubble Relay
      talks: [cilium]
      en: [collects network flows, 'Collects network flows from every Cilium agent, and serves them through one API.', The Hubble UI and cluster-wide flow queries fail. Pod traffic is not affected.]
      zh: [汇总网络流, 从每个 Cilium 代理收集网络流，并通过统一的 API 提供。, Hubble UI 和全集群的网络流查询不可用。Pod 流量不受影响。]
    - names: [ui]
      name: Hubble UI
      talks: [kube-apiserver, hubble/relay]
      en: [shows a service map, Shows the connections between services in a web interface., The web interface is unavailable. Applications are not affected.]
      zh: [展示服务拓扑, 在网页界面中展示服务之间的连接。, 网页界面不可用。应用不受影响。]
    - names: [generate-certs]
      name: Hubble certificate job
      source: cilium/certgen README.md
      talks: [kube-apiserver]
      en: [creates certificates, 'Creates the TLS certificates that Hubble''s components use, and then exits.', 'Without valid certificates, Hubble Relay cannot connect to the agents. Completed is its normal status.']
      zh: [生成证书, 生成 Hubble 各组件使用的 TLS 证书，完成后退出。Completed 是正常状态。, 没有有效证书时，Hubble Relay 无法连接各代理。]
