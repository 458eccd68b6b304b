# The control plane and what maintains it.
- id: kube-apiserver
  name: kube-apiserver
  role: ApiServer
  placement: static
  prefixes: [kube-apiserver]
  images: [kube-apiserver, hyperkube]
  source: kubernetes/website content/en/docs/concepts/overview/components.md
  check: kubectl get --raw='/readyz?verbose'
  talks: [etcd, kubelet]
  en: [serves the cluster API, 'Handles every request to read or change the cluster, from people and from other components.', 'kubectl fails and no pods are scheduled or replaced. Running pods keep running.']
  zh: [提供集群 API, 处理用户和其他组件读取或修改集群的所有请求。, kubectl 不可用，Pod 不再被调度或补建。已运行的 Pod 继续运行。]
- id: etcd
  name: etcd
  role: Etcd
  placement: static
  quorum: true
  prefixes: [etcd]
  images: [etcd]
  source: kubernetes/website content/en/docs/concepts/overview/components.md
  check: kubectl get --raw=/readyz/etcd
  en: [stores cluster state, Stores every object of the cluster for the API server., 'Without a majority of members, all changes and most reads fail. Running pods keep running.']
  zh: [保存集群状态, 为 API Server 保存集群的所有对象。, 可用成员未过半时，所有修改和大部分读取都会失败。已运行的 Pod 继续运行。]
- id: kube-controller-manager
  name: kube-controller-manager
  role: ControllerManager
  placement: static
  prefixes: [kube-controller-manager]
  images: [kube-controller-manager]
  source: kubernetes/website content/en/docs/concepts/overview/components.md
  check: kubectl get lease kube-controller-manager -n kube-system -o yaml
  talks: [kube-apiserver]
  en: [reconciles objects, 'Runs the controllers that reconcile objects, for example by replacing lost pods.', 'Rollouts stop, and lost pods are not replaced. Service endpoints are not updated.']
  zh: [调谐集群对象, 运行调谐各类对象的控制器，例如补建丢失的 Pod。, 滚动更新停滞，丢失的 Pod 不再补建，Service 端点不再更新。]
- id: kube-scheduler
  name: kube-scheduler
  role: Scheduler
  placement: static
  prefixes: [kube-scheduler, openshift-kube-scheduler]
  images: [kube-scheduler]
  source: kubernetes/website content/en/docs/concepts/overview/components.md
  check: kubectl get pods -A --field-selector=status.phase=Pending -o wide
  talks: [kube-apiserver]
  en: [assigns pods to nodes, Chooses a node for each new pod., 'New pods stay Pending. Running pods are not affected.']
  zh: [调度 Pod, 为每个新 Pod 选择节点。, 新 Pod 一直处于 Pending。已运行的 Pod 不受影响。]
- id: cloud-controller-manager
  name: cloud-controller-manager
  role: CloudControllerManager
  placement: replicas
  prefixes: [cloud-controller-manager, aws-cloud-controller-manager, openstack-cloud-controller-manager, vsphere-cloud-controller-manager, azure-cloud-controller-manager, hcloud-cloud-controller-manager, digitalocean-cloud-controller-manager, oci-cloud-controller-manager, cloud-node-manager]
  images: [cloud-controller-manager, azure-cloud-node-manager, openstack-cloud-controller-manager, hcloud-cloud-controller-manager]
  source: kubernetes/website content/en/docs/concepts/overview/components.md
  talks: [kube-apiserver, cloud]
  en: [connects to the cloud, 'Connects the cluster to its cloud provider for load balancers, routes and node addresses.', Cloud load balancers and routes are not created or updated. New nodes may keep the uninitialized taint.]
  zh: [对接云服务商, 把集群接入云服务商，管理负载均衡器、路由和节点地址。, 云负载均衡器和路由不再创建或更新。新节点可能一直带有 uninitialized 污点。]
  parts:
    - names: [cloud-node-manager]
      name: Azure cloud node manager
      standalone: true
      source: kubernetes-sigs/cloud-provider-azure README.md
      en: [initializes Azure nodes, 'Sets the addresses, zone and instance type of its node from Azure''s metadata.', 'A new node keeps the uninitialized taint, so ordinary pods are not scheduled on it.']
      zh: [初始化云节点, 根据 Azure 元数据设置本节点的地址、可用区和实例类型。, 新节点一直带有 uninitialized 污点，普通 Pod 无法调度上去。]
- id: etcd-operator
  name: etcd operator
  role: Management
  placement: replicas
  prefixes: [etcd-operator, etcd-druid]
  namespaces: [openshift-etcd-operator]
  images: [etcd-operator, etcd-druid]
  source: gardener/etcd-druid README.md
  talks: [kube-apiserver]
  en: [manages etcd members, Deploys and maintains the members of an etcd cluster., 'etcd is not scaled, upgraded or reconfigured. It keeps running.']
  zh: [管理 etcd 成员, 部署并维护 etcd 集群的成员。, etcd 无法扩缩、升级或更新配置。它会继续运行。]
  kinds:
    - {kind: Etcd, group: druid.gardener.cloud, en: Describes an etcd cluster and its backup schedule., zh: 描述一个 etcd 集群及其备份计划。}
- id: etcd-backup
  name: etcd backup
  role: AddOn
  placement: replicas
  prefixes: [etcd-backup, etcd-defrag, etcd-snapshot]
  source: etcd-io/website content/en/docs/v3.5/op-guide/maintenance.md
  check: kubectl get cronjobs -A
  talks: [etcd]
  en: [backs up etcd, Takes snapshots from which etcd can be restored., No new snapshots are taken. A restore loses all changes since the last one.]
  zh: [备份 etcd, 创建可用于恢复 etcd 的快照。, 不再生成新快照，恢复时会丢失上次快照之后的所有变更。]
  parts:
    - names: [defrag]
      name: etcd defragmentation
      talks: [etcd]
      en: [defragments etcd, Returns unused space in etcd's database file to the file system., 'The database file does not shrink. If it reaches its quota, etcd rejects writes.']
      zh: [整理 etcd 碎片, 把 etcd 数据库文件中的空闲空间归还给文件系统。, 数据库文件不会缩小；达到配额后，etcd 会拒绝写入。]
- id: openshift-guard
  name: OpenShift guard pods
  role: Management
  placement: replicas
  prefixes: [etcd-guard, etcd-quorum-guard, kube-apiserver-guard, kube-controller-manager-guard, openshift-kube-scheduler-guard]
  source: openshift/library-go pkg/operator/staticpod/controller/guard/guard_controller.go
  check: kubectl get poddisruptionbudgets -A
  en: [blocks unsafe drains, Keeps a drain from stopping too many control-plane components at once., Drains and upgrades of control-plane nodes can be blocked. An unready guard usually means that the guarded component is unhealthy.]
  zh: [阻止不安全的排空, 防止排空节点时同时停止过多的控制平面组件。, 控制平面节点的排空和升级可能受阻。guard 未就绪通常说明它保护的组件不健康。]
- id: konnectivity-agent
  name: Konnectivity agent
  role: Management
  placement: per-node
  prefixes: [konnectivity-agent, konnectivity-agent-autoscaler]
  images: [apiserver-network-proxy-agent]
  source: kubernetes/website content/en/docs/concepts/architecture/control-plane-node-communication.md
  talks: [konnectivity-server, kubelet, pods]
  en: [tunnels API server calls, 'Opens a tunnel through which the API server reaches nodes, pods and webhooks.', 'kubectl logs, exec and top fail, as do calls to webhooks in the cluster.']
  zh: [控制平面隧道代理, 建立隧道，供 API Server 访问节点、Pod 和 Webhook。, kubectl logs、exec、top 以及对集群内 Webhook 的调用都会失败。]
  parts:
    - names: [autoscaler]
      name: Konnectivity agent autoscaler
      source: kubernetes-sigs/cluster-proportional-autoscaler README.md
      talks: [kube-apiserver]
      en: [scales tunnel agents, Scales the Konnectivity agents with the size of the cluster., The number of replicas no longer follows the size of the cluster. The existing replicas keep running.]
      zh: [扩缩隧道代理, 根据集群规模调整 Konnectivity 代理的副本数。, 副本数不再随集群规模调整。现有副本继续运行。]
- id: konnectivity-server
  name: Konnectivity server
  role: Management
  placement: static
  prefixes: [konnectivity-server]
  source: kubernetes/website content/en/docs/concepts/architecture/control-plane-node-communication.md
  talks: [kube-apiserver]
  en: [tunnels API server calls, Forwards the API server's connections through the tunnels that the Konnectivity agents open., 'kubectl logs, exec and calls to webhooks in the cluster fail on the API server that uses this instance.']
  zh: [控制平面隧道服务端, 通过 Konnectivity 代理建立的隧道转发 API Server 的连接。, 使用该实例的 API Server 无法处理 kubectl logs 和 exec，也无法调用集群内的 Webhook。]
