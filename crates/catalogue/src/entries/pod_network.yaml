# The network of pods: sandboxes and their plugins.
# docs/catalogue.md describes the format.

# The agent of the pod network does not answer on the node.

- id: cni-calico-not-running
  source: projectcalico/calico cni-plugin/pkg/plugin/plugin.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'stat /var/lib/calico/nodename: no such file or directory'
    - 'check that the calico/node container is running and has mounted /var/lib/calico'
  brief: [Calico is not set up, Calico 尚未就绪]
  en:
    title: calico-node has not set up this node, so new pods there get no network
    why: Usually the calico-node pod is missing, crashing or still starting, or Calico was removed and its CNI configuration was left behind. A running calico-node may also not mount the host's /var/lib/calico.
    fix: Check the calico-node pod on this node and its logs. If Calico is no longer used, remove its files from /etc/cni/net.d.
  zh:
    title: calico-node 尚未完成该节点的配置，新 Pod 无法获得网络
    why: 通常是 calico-node Pod 缺失、崩溃或仍在启动，或 Calico 已被移除而其 CNI 配置仍在。也可能是 calico-node 正在运行，但没有挂载主机的 /var/lib/calico。
    fix: 查看该节点上的 calico-node Pod 及其日志。如果不再使用 Calico，请删除 /etc/cni/net.d 中它的文件。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e3f9c1b7a": plugin type="calico" failed (add): stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/'

- id: cni-calico-unauthorized
  source: projectcalico/calico cni-plugin/pkg/plugin/plugin.go; projectcalico/calico libcalico-go/lib/errors/errors.go
  severity: critical
  site: [network, api-server]
  role: cause
  speakers: any
  patterns:
    - 'error getting ClusterInformation: connection is unauthorized: Unauthorized'
    - 'error getting ClusterInformation: connection is unauthorized'
  unless: 'is forbidden'
  en:
    title: the API server denied access to the Calico CNI plugin on this node
    why: Usually the plugin's token has expired or been invalidated, and calico-node has not refreshed it. If the message says "forbidden", the plugin lacks RBAC permissions instead.
    fix: Restart the calico-node pod on this node to write a new kubeconfig for the plugin. For "forbidden", restore Calico's ClusterRoles and bindings. If Calico was uninstalled, remove its files from /etc/cni/net.d.
  zh:
    title: API Server 拒绝了该节点上 Calico CNI 插件的访问
    why: 通常是插件的令牌已过期或失效，而 calico-node 没有刷新。如果消息中有“forbidden”，则是插件缺少 RBAC 权限。
    fix: 重启该节点上的 calico-node Pod，为插件写入新的 kubeconfig。如果是“forbidden”，请恢复 Calico 的 ClusterRole 及其绑定。如果 Calico 已卸载，请删除 /etc/cni/net.d 中它的文件。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e3f9c1b7a": plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized'

- id: cni-calico-locked
  source: projectcalico/calico cni-plugin/pkg/plugin/plugin.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns: 'Calico is currently not ready to process requests'
  short_why: [2]
  en:
    title: Calico's datastore is locked, so new pods get no network
    why: datastoreReady is false in ClusterInformation. Usually a datastore migration or upgrade has not finished.
    fix: Finish the migration, then run `calicoctl datastore migrate unlock`.
  zh:
    title: Calico 的数据存储已锁定，新 Pod 无法获得网络
    why: ClusterInformation 中的 datastoreReady 为 false。通常是数据存储迁移或升级尚未完成。
    fix: 完成迁移，然后执行 `calicoctl datastore migrate unlock`。
  next:
    - kubectl get clusterinformations.crd.projectcalico.org default -o yaml
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): Calico is currently not ready to process requests'

- id: cni-calico-settings-missing
  source: projectcalico/calico cni-plugin/pkg/plugin/plugin.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'error getting ClusterInformation: resource does not exist: ClusterInformation(default)'
  short_why: [2]
  en:
    title: Calico's ClusterInformation resource is missing, so new pods get no network
    why: calico-node creates this resource at startup. Usually calico-node has never started, or Calico was removed and its CNI plugin was left on the node.
    fix: Start calico-node. If you replaced Calico with another CNI plugin, delete Calico's files from /etc/cni/net.d on each node.
  zh:
    title: 缺少 Calico 的 ClusterInformation 资源，新 Pod 无法获得网络
    why: 该资源由 calico-node 在启动时创建。通常是 calico-node 从未启动，或 Calico 已被移除而 CNI 插件仍留在节点上。
    fix: 启动 calico-node。如果已用其他 CNI 插件取代 Calico，请在每个节点上删除 /etc/cni/net.d 中 Calico 的文件。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: resource does not exist: ClusterInformation(default) with error: clusterinformations.crd.projectcalico.org "default" not found'

- id: cni-kubeconfig-missing
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'stat /etc/cni/net.d/{file}kubeconfig: no such file or directory'
    - 'open /etc/cni/net.d/{file}kubeconfig: no such file or directory'
  short_why: [2]
  en:
    title: the CNI plugin's kubeconfig is missing on this node
    why: The plugin's agent pod writes this file to /etc/cni/net.d. Usually the plugin's agent is not running on this node, or the plugin was removed and its configuration was left behind.
    fix: Restart the plugin's agent pod on this node. If the plugin is no longer used, delete its remaining files from /etc/cni/net.d.
  zh:
    title: 该节点上缺少 CNI 插件的 kubeconfig
    why: 该文件由插件的代理 Pod 写入 /etc/cni/net.d。通常是插件的代理没有在该节点上运行，或插件已被移除而配置仍在。
    fix: 重启该节点上插件的代理 Pod。如果不再使用该插件，请删除它在 /etc/cni/net.d 中残留的文件。
  next:
    - kubectl get pods -A -o wide
    - node: ls -l /etc/cni/net.d
      en: which plugins are configured
      zh: 配置了哪些插件
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error building K8s client config: stat /etc/cni/net.d/calico-kubeconfig: no such file or directory'

- id: cni-cilium-not-running
  source: cilium/cilium plugins/cilium-cni/cmd/cmd.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'unable to connect to Cilium agent: {reason...}'
    - 'unable to connect to Cilium daemon: {reason...}'
    - 'failed to create cilium agent client after'
    - 'dial unix /var/run/cilium/cilium.sock'
  brief: [Cilium agent unreachable, Cilium 代理不可达]
  en:
    title: the Cilium agent on this node is unreachable, so new pods there get no network
    why: The cilium pod is missing, crashing or still starting, or Cilium was removed and its CNI configuration was left behind.
    fix: Check the cilium pod on this node and its logs. If Cilium is no longer used, remove its files from /etc/cni/net.d.
  zh:
    title: 无法连接该节点上的 Cilium 代理，新 Pod 无法获得网络
    why: cilium Pod 缺失、崩溃或仍在启动，或 Cilium 已被移除而其 CNI 配置仍在。
    fix: 查看该节点上的 cilium Pod 及其日志。如果不再使用 Cilium，请删除 /etc/cni/net.d 中它的文件。
  next:
    - kubectl get pods -A -l k8s-app=cilium -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="cilium-cni" name="cilium" failed (add): unable to connect to Cilium agent: failed to create cilium agent client after 30.000000 seconds timeout: Get "http://localhost/v1/config": dial unix /var/run/cilium/cilium.sock: connect: no such file or directory'

- id: cni-flannel-not-running
  source: flannel-io/cni-plugin flannel.go; flannel-io/flannel main.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'
    - 'open /run/flannel/subnet.env: no such file or directory'
  short_why: [2]
  brief: [Flannel has not started, flannel 尚未启动]
  en:
    title: flannel has not started on this node, so new pods there get no network
    why: flannel writes /run/flannel/subnet.env at startup. The flannel pod is missing, still starting or crashing, often because the node has no pod CIDR.
    fix: Check the logs of the flannel pod on this node. If flannel is no longer used, remove its file from /etc/cni/net.d.
  zh:
    title: flannel 尚未在该节点上启动，新 Pod 无法获得网络
    why: flannel 在启动时写入 /run/flannel/subnet.env。flannel 的 Pod 缺失、仍在启动或崩溃，常见原因是节点没有 Pod CIDR。
    fix: 查看该节点上 flannel Pod 的日志。如果不再使用 flannel，请删除 /etc/cni/net.d 中它的文件。
  next:
    - kubectl get pods -A -l app=flannel -o wide
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR
      en: whether every node has a pod CIDR
      zh: 各节点是否有 Pod CIDR
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="flannel" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'

- id: cni-weave-not-running
  source: weaveworks/weave plugin/net/cni.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'unable to allocate IP address: Post "http://127.0.0.1:6784/{path}": dial tcp 127.0.0.1:6784: connect: connection refused'
    - 'dial tcp 127.0.0.1:6784: connect: connection refused'
  en:
    title: Weave Net is down on this node, so new pods there get no IP address
    why: The weave-net pod is missing, crashing or still starting, or Weave Net was removed and its CNI configuration was left behind.
    fix: Check the weave-net pod on this node and its logs. If Weave Net is no longer used, remove its file from /etc/cni/net.d.
  zh:
    title: 该节点上的 Weave Net 没有运行，新 Pod 无法获得 IP 地址
    why: weave-net Pod 缺失、崩溃或仍在启动，或 Weave Net 已被移除而其 CNI 配置仍在。
    fix: 查看该节点上的 weave-net Pod 及其日志。如果不再使用 Weave Net，请删除 /etc/cni/net.d 中它的文件。
  next:
    - kubectl get pods -n kube-system -l name=weave-net -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="weave-net" name="weave" failed (add): unable to allocate IP address: Post "http://127.0.0.1:6784/ip/8d5e3f9c1b7a": dial tcp 127.0.0.1:6784: connect: connection refused'

- id: weave-peer-lost
  source: unconfirmed
  severity: warning
  site: [network]
  role: wrapper
  speakers: cluster
  matches_info: true
  patterns:
    - 'connection shutting down due to error: {reason...}'
    - 'connection shutting down due to error during handshake: {reason...}'
  unless: ['connect to ourself', 'Multiple connections', 'seeded by different peers']
  en:
    title: 'Weave Net closed a peer connection: {reason}'
    why: Pods on the two nodes may be unable to reach each other. This is expected if the other node was just removed or restarted. "cannot connect to ourself" and an occasional "Multiple connections" are harmless.
    fix: If timeouts or resets persist, check that TCP 6783 and UDP 6783-6784 are open between the nodes. For other errors, check that both nodes use the same password and IP range and have different peer names.
  zh:
    title: 'Weave Net 关闭了一条对等连接：{reason}'
    why: 两个节点上的 Pod 可能无法互通。如果对端节点刚被移除或重启，则属于正常。“cannot connect to ourself”和偶尔出现的“Multiple connections”是无害的。
    fix: 如果持续超时或连接被重置，请确认节点之间已放行 TCP 6783 和 UDP 6783-6784。如果是其他错误，请确认两个节点的密码和 IP 地址段相同，且对等体名称不同。
  samples:
    - '->[10.0.0.12:6783|1e:96:3e:2b:11:b5(node-2)]: connection shutting down due to error: read tcp4 10.0.0.11:6783->10.0.0.12:40112: read: connection reset by peer'

- id: weave-seeded-apart
  source: weaveworks/weave ipam/allocator.go
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  matches_info: true
  patterns: 'IP allocation was seeded by different peers'
  en:
    title: the nodes have split into two Weave networks, so pods cannot communicate across them
    why: Some nodes started without reaching the others and initialized IP allocation independently.
    fix: First open TCP 6783 and UDP 6783-6784 between all nodes. Then, in the smaller group, drain each node, delete /var/lib/weave/weave-netdata.db and reboot.
  zh:
    title: 节点分成了两个 Weave 网络，两侧的 Pod 无法互通
    why: 一部分节点启动时无法访问其他节点，便独立初始化了 IP 分配。
    fix: 先在所有节点之间放行 TCP 6783 和 UDP 6783-6784。然后在节点较少的一侧，逐个排空（drain）节点，删除 /var/lib/weave/weave-netdata.db 并重启。
  next:
    - kubectl get pods -n kube-system -l name=weave-net -o wide
  samples:
    - '->[10.0.0.12:6783|1e:96:3e:2b:11:b5(node-2)]: connection shutting down due to error: IP allocation was seeded by different peers (received: [1e:96:3e:2b:11:b5(node-2)], ours: [de:4a:ad:fe:82:e2])'

- id: cni-antrea-not-running
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'dial unix /var/run/antrea/cni.sock'
  en:
    title: the Antrea agent on this node is unreachable, so new pods there get no network
    why: The antrea-agent pod is missing, crashing or still starting. One cause is a missing openvswitch kernel module.
    fix: Check the antrea-agent pod on this node and the logs of its containers.
  zh:
    title: 无法连接该节点上的 Antrea 代理，新 Pod 无法获得网络
    why: antrea-agent Pod 缺失、崩溃或仍在启动。原因之一是缺少内核模块 openvswitch。
    fix: 查看该节点上的 antrea-agent Pod 及其各容器的日志。
  next:
    - kubectl get pods -n kube-system -l component=antrea-agent -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /var/run/antrea/cni.sock: connect: connection refused"'

- id: cni-ovn-not-running
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'ovn-cni-server.sock: connect: connection refused'
    - 'ovn-cni-server.sock: connect: no such file or directory'
  en:
    title: OVN-Kubernetes is down on this node, so new pods there get no network
    why: The ovnkube-node pod is missing, crashing or still starting.
    fix: Check the ovnkube-node pod on this node and the logs of its ovnkube-controller or ovnkube-node container.
  zh:
    title: OVN-Kubernetes 没有在该节点上运行，新 Pod 无法获得网络
    why: ovnkube-node Pod 缺失、崩溃或仍在启动。
    fix: 查看该节点上的 ovnkube-node Pod，以及其 ovnkube-controller 或 ovnkube-node 容器的日志。
  next:
    - kubectl get pods -A -l app=ovnkube-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create pod network sandbox k8s_web-0_shop: error adding pod shop_web-0 to CNI network "multus-cni-network": failed to send CNI request: Post "http://dummy/": dial unix /var/run/ovn-kubernetes/cni//ovn-cni-server.sock: connect: connection refused'

- id: cni-ovn-port-slow
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'timed out waiting for OVS port binding'
    - 'failed to get pod annotation: timed out waiting for annotations'
  en:
    title: OVN-Kubernetes timed out setting up the pod's network port
    why: This can happen when many pods start at once, and then usually clears on its own. Otherwise, an OVN controller may be unhealthy.
    fix: If the error persists for more than 10 minutes, check the logs of ovnkube-node on this node and of ovnkube-control-plane.
  zh:
    title: OVN-Kubernetes 配置 Pod 的网络端口时超时
    why: 大量 Pod 同时启动时可能出现，通常会自行恢复。否则可能是 OVN 控制器不健康。
    fix: 如果超过十分钟仍未恢复，请查看该节点上 ovnkube-node 以及 ovnkube-control-plane 的日志。
  next:
    - kubectl get pods -A -l app=ovnkube-node -o wide
  samples:
    - "Failed to create pod sandbox: rpc error: code = Unknown desc = CNI request failed with status 400: '[shop/web-0 8d5e] failed to configure pod interface: timed out waiting for OVS port binding (ovn-installed) for 0a:58:0a:80:00:05 [10.128.0.5/23]'"

- id: cni-aws-not-running
  source: aws/amazon-vpc-cni-k8s cmd/aws-vpc-cni/main.go; aws/amazon-vpc-cni-k8s cmd/routed-eni-cni-plugin/cni.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'Error received from AddNetwork gRPC call: … dial tcp 127.0.0.1:50051: connect: connection refused'
    - 'create pod sandbox: … dial tcp 127.0.0.1:50051: connect: connection refused'
    - 'set up pod … dial tcp 127.0.0.1:50051: connect: connection refused'
    - 'Timed out waiting for IPAM daemon to start'
    - 'Failed to wait for IPAM daemon to complete'
  en:
    title: the aws-node IPAM daemon is down on this node, so new pods there get no IP address
    why: Usually aws-node is still starting, cannot reach the API server, or lacks IAM permissions. "Failed to wait for IPAM daemon to complete" means that the daemon started and later exited.
    fix: Check the aws-node pod on this node and /var/log/aws-routed-eni/ipamd.log. Make sure that the aws-node role has AmazonEKS_CNI_Policy.
  zh:
    title: 该节点上 aws-node 的 IPAM 守护进程没有运行，新 Pod 无法获得 IP 地址
    why: 通常是 aws-node 仍在启动、无法访问 API Server，或缺少 IAM 权限。“Failed to wait for IPAM daemon to complete”表示守护进程启动后又退出了。
    fix: 查看该节点上的 aws-node Pod 和 /var/log/aws-routed-eni/ipamd.log。确认 aws-node 的角色具有 AmazonEKS_CNI_Policy。
  next:
    - kubectl get pods -n kube-system -l k8s-app=aws-node -o wide
  samples:
    - 'level=error msg="Failed to wait for IPAM daemon to complete" error="exit status 1"'
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="aws-cni" name="aws-cni" failed (add): add cmd: Error received from AddNetwork gRPC call: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:50051: connect: connection refused"'

- id: cni-aws-starting
  source: aws/amazon-vpc-cni-k8s docs/troubleshooting.md
  severity: info
  site: [runtime, network]
  role: state
  speakers: any
  matches_info: true
  patterns: 'Retrying waiting for IPAM-D'
  short_why: [1, 2]
  en:
    title: aws-node is waiting for its IPAM daemon to start
    why: A few of these lines are normal at startup. If they continue, the daemon usually cannot reach the API server or the EC2 API, or lacks IAM permissions.
    fix: If the message persists, read /var/log/aws-routed-eni/ipamd.log on the node. Make sure that the aws-node role has AmazonEKS_CNI_Policy.
  zh:
    title: aws-node 正在等待其 IPAM 守护进程启动
    why: 启动时出现几行属正常。如果持续出现，通常是守护进程无法访问 API Server 或 EC2 API，或缺少 IAM 权限。
    fix: 如果持续出现，请在节点上查看 /var/log/aws-routed-eni/ipamd.log。确认 aws-node 的角色具有 AmazonEKS_CNI_Policy。
  next:
    - kubectl get pods -n kube-system -l k8s-app=aws-node -o wide
  samples:
    - 'Retrying waiting for IPAM-D'

- id: cni-azure-not-running
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Failed to get IP address from CNS … connection refused'
    - 'Post "http://localhost:10090/{path}": dial tcp 127.0.0.1:10090: connect: connection refused'
  en:
    title: azure-cns is down on this node, so new pods there get no IP address
    why: The azure-cns pod is missing, crashing or still starting.
    fix: Check the azure-cns pod on this node and its logs.
  zh:
    title: 该节点上的 azure-cns 没有运行，新 Pod 无法获得 IP 地址
    why: azure-cns Pod 缺失、崩溃或仍在启动。
    fix: 查看该节点上的 azure-cns Pod 及其日志。
  next:
    - kubectl get pods -n kube-system -l k8s-app=azure-cns -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="azure-vnet" failed (add): IPAM Invoker Add failed with error: Failed to get IP address from CNS: http request failed: Post "http://localhost:10090/network/requestipconfigs": dial tcp 127.0.0.1:10090: connect: connection refused'

- id: cni-multus-waits
  source: k8snetworkplumbingwg/multus-cni pkg/multus/multus.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'still waiting for readinessindicatorfile @ {path}'
    - 'PollImmediate error waiting for ReadinessIndicatorFile'
  short_why: [1, 2]
  en:
    title: Multus is waiting for the default pod network to become ready on this node
    why: The readiness indicator file of the default network, such as OVN-Kubernetes or Calico, does not exist. Usually that network's agent is not ready.
    fix: Check the default network's agent pod on this node and its logs.
  zh:
    title: Multus 正在等待该节点上的默认 Pod 网络就绪
    why: 默认网络（如 OVN-Kubernetes 或 Calico）的就绪指示文件不存在。通常是该网络的代理尚未就绪。
    fix: 查看该节点上默认网络的代理 Pod 及其日志。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus" name="multus-cni-network" failed (add): Multus: [shop/web-0/0f7a]: have you checked that your default network is ready? still waiting for readinessindicatorfile @ /run/multus/cni/net.d/10-ovn-kubernetes.conf. pollimmediate error: timed out waiting for the condition'

- id: cni-multus-not-running
  source: k8snetworkplumbingwg/multus-cni pkg/server/api/api.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'CmdAdd (shim): failed to send CNI request: … multus.sock: connect: {reason...}'
    - 'Daemon not reachable over socketfile: … multus.sock: connect: {reason...}'
  en:
    title: the Multus daemon on this node is unreachable, so new pods there get no network
    why: The daemon is missing, still starting or crashing. A common cause of crashes is the 50 MiB memory limit in the upstream manifest.
    fix: Check the Multus pod on this node. If it was OOMKilled, raise its memory limit. If Multus was uninstalled, remove its file from /etc/cni/net.d.
  zh:
    title: 无法连接该节点上的 Multus 守护进程，新 Pod 无法获得网络
    why: 守护进程缺失、仍在启动或崩溃。崩溃的常见原因是上游清单中 50 MiB 的内存限制。
    fix: 查看该节点上的 Multus Pod。如果它被 OOMKilled，请提高其内存限制。如果 Multus 已卸载，请删除 /etc/cni/net.d 中它的文件。
  next:
    - kubectl get pods -A -l app=multus -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: connection refused'

- id: cni-istio-not-running
  source: istio/istio cni/pkg/plugin/cnieventclient.go; istio/istio cni/pkg/constants/constants.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'failed to send event request: … pluginevent.sock: connect: {reason...}'
  en:
    title: the Istio CNI agent on this node is unreachable, so new mesh pods there cannot start
    why: The agent is crashing or still starting, or Istio was removed and its CNI plugin was left on the node.
    fix: Check the istio-cni-node pod on this node. If Istio was uninstalled, remove the istio-cni entry from the configuration in /etc/cni/net.d.
  zh:
    title: 无法连接该节点上的 Istio CNI 代理，网格中的新 Pod 无法启动
    why: 代理崩溃或仍在启动，或 Istio 已被移除而其 CNI 插件仍留在节点上。
    fix: 查看该节点上的 istio-cni-node Pod。如果 Istio 已卸载，请从 /etc/cni/net.d 的配置中删除 istio-cni 条目。
  next:
    - kubectl get pods -A -l k8s-app=istio-cni-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="istio-cni" name="istio-cni" failed (add): failed to send event request: Post "http://localhost/cmdadd": dial unix /var/run/istio-cni/pluginevent.sock: connect: connection refused'

- id: cni-ztunnel-not-running
  source: istio/istio cni/pkg/nodeagent/ztunnelserver_linux.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'unable to push CNI event … no ztunnel connection'
    - 'no ztunnel connection'
  short_why: [2]
  en:
    title: no ztunnel is connected on this node, so new pods there cannot join the mesh
    why: Istio ambient mode requires a ztunnel on every node. The ztunnel pod is missing, crashing or still starting.
    fix: Check the ztunnel pod on this node and its logs.
  zh:
    title: 该节点上没有已连接的 ztunnel，新 Pod 无法加入网格
    why: Istio 的 ambient 模式要求每个节点都有一个 ztunnel。ztunnel 的 Pod 缺失、崩溃或仍在启动。
    fix: 查看该节点上的 ztunnel Pod 及其日志。
  next:
    - kubectl get pods -A -l app=ztunnel -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="istio-cni" name="istio-cni" failed (add): unable to push CNI event (status code 500): partial add error: no ztunnel connection'

- id: cni-dhcp-not-running
  source: containernetworking/plugins plugins/ipam/dhcp/main.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'error dialing DHCP daemon: dial unix {socket}: connect: {reason...}'
    - 'error dialing DHCP daemon: {reason...}'
  en:
    title: the CNI DHCP daemon on this node is unreachable, so the pod gets no IP address
    why: Networks with the IPAM type dhcp require this daemon on every node.
    fix: Run `/opt/cni/bin/dhcp daemon` on each node, preferably as a DaemonSet or systemd service.
  zh:
    title: 无法连接该节点上的 CNI DHCP 守护进程，Pod 无法获得 IP 地址
    why: IPAM 类型为 dhcp 的网络要求每个节点都运行该守护进程。
    fix: 在每个节点上运行 `/opt/cni/bin/dhcp daemon`，最好使用 DaemonSet 或 systemd 服务。
  samples:
    - 'plugin type="macvlan" name="office" failed (add): error dialing DHCP daemon: dial unix /run/cni/dhcp.sock: connect: no such file or directory'

- id: cni-token-refused
  source: unconfirmed
  severity: critical
  site: [network, api-server]
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Unauthorized'
    - 'networkPlugin cni failed to set up pod … Unauthorized'
  unless: [ClusterInformation]
  brief: [CNI credentials rejected, CNI 凭据被拒绝]
  en:
    title: 'the API server rejected the credentials of the CNI plugin {plugin|on this node}'
    why: Usually the token has expired, or its service account or the cluster's signing keys were replaced.
    fix: Restart the plugin's agent pod on this node so that it writes a new token.
  zh:
    title: 'API Server 拒绝了 CNI 插件 {plugin|在该节点上} 使用的凭据'
    why: 通常是令牌已过期，或其服务账号、集群的签名密钥已更换。
    fix: 重启该节点上此插件的代理 Pod，它会写入新令牌。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus" name="multus-cni-network" failed (add): Multus: [shop/web-0/0f7a]: error getting pod: Unauthorized'

- id: cni-ca-unknown
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … x509: {reason...}'
    - 'networkPlugin cni failed to set up pod … x509: {reason...}'
  en:
    title: 'the CNI plugin {plugin|on this node} cannot verify the API server''s certificate'
    why: 'For "unknown authority", the plugin''s kubeconfig usually comes from a previous cluster or CA. The certificate may also have expired or not cover the address. The error is: {reason}.'
    fix: For an outdated CA, restart the plugin's agent pod on this node. If the node was reset earlier, remove old files from /etc/cni/net.d manually.
  zh:
    title: 'CNI 插件 {plugin|在该节点上} 无法验证 API Server 的证书'
    why: '如果是“unknown authority”，通常是插件的 kubeconfig 来自旧集群或旧 CA。也可能是证书已过期或不包含该地址。错误为：{reason}。'
    fix: 如果是 CA 过时，请重启该节点上此插件的代理 Pod。如果该节点之前被重置过，需要手动删除 /etc/cni/net.d 中的旧文件。
  next:
    - node: ls -l /etc/cni/net.d
      en: files that predate the current cluster
      zh: 早于当前集群的文件
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": x509: certificate signed by unknown authority'

- id: cni-api-unreachable
  source: unconfirmed
  severity: critical
  site: [network, api-server]
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Get "https://{server}:{port}/{path}": dial tcp … i/o timeout'
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Get "https://{server}:{port}/{path}": dial tcp … connection refused'
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Get "https://{server}:{port}/{path}": dial tcp … no route to host'
  brief: [CNI cannot reach the API server, CNI 无法访问 API Server]
  en:
    title: 'the CNI plugin {plugin} cannot reach the API server at {server}:{port}'
    why: If this is a Service IP such as 10.96.0.1, kube-proxy on this node may not be forwarding it. The API server may also be down or blocked by a firewall.
    fix: Check that kube-proxy is running on this node and that the node can reach the API server directly.
  zh:
    title: 'CNI 插件 {plugin} 无法访问 API Server {server}:{port}'
    why: 如果这是 10.96.0.1 之类的 Service IP，可能是该节点上的 kube-proxy 没有转发。也可能是 API Server 已停止或被防火墙拦截。
    fix: 确认该节点上的 kube-proxy 正在运行，且节点能直接访问 API Server。
  next:
    - kubectl get pods -n kube-system -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": dial tcp 10.96.0.1:443: i/o timeout'

- id: cni-through-proxy
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'create pod sandbox: … Get "https://{server}/{path}": Service Unavailable'
    - 'create pod sandbox: … Get "https://{server}/{path}": Forbidden'
    - 'create pod sandbox: … Get "https://{server}/{path}": Bad Gateway'
    - 'create pod sandbox: … Get "https://{server}/{path}": Gateway Timeout'
    - 'create pod sandbox: … Get "https://{server}/{path}": Proxy Authentication Required'
  short_why: [2]
  en:
    title: 'an HTTP proxy appears to be blocking a request to {server} during sandbox creation'
    why: CNI plugins inherit HTTPS_PROXY from the container runtime. If this address is the API server, it is probably missing from NO_PROXY. If it is a registry, the pull of the sandbox (pause) image failed.
    fix: Add the API server address and the Service and pod CIDRs to NO_PROXY for containerd or CRI-O on every node, then restart the runtime. For a registry, check that the proxy allows it and that the proxy credentials are valid.
  zh:
    title: '创建沙箱时，对 {server} 的请求似乎被 HTTP 代理拦截'
    why: CNI 插件会沿用容器运行时的 HTTPS_PROXY。如果该地址是 API Server，很可能是 NO_PROXY 中缺少它。如果是镜像仓库，则是拉取沙箱（pause）镜像失败。
    fix: 在每个节点上，把 API Server 地址以及 Service 和 Pod CIDR 加入 containerd 或 CRI-O 的 NO_PROXY，然后重启运行时。如果是镜像仓库，请确认代理已放行该仓库，且代理凭据有效。
  next:
    - node: systemctl show containerd --property=Environment
      en: which proxy containerd uses
      zh: containerd 使用的代理
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": Service Unavailable'

# No address is left.

- id: cni-node-range-full
  source: containernetworking/plugins plugins/ipam/host-local/backend/allocator/allocator.go; containernetworking/plugins plugins/ipam/host-local/main.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'failed to allocate for range {index}: no IP addresses available in range set: {range}'
    - 'no IP addresses available in range set: {range}'
    - 'no IP addresses available in range set'
  brief: [No free pod IP, 没有空闲的 Pod IP]
  en:
    title: 'this node has no free pod IP addresses in {range|its pod CIDR}'
    why: The node runs too many pods for its range, or addresses of deleted pods were never released.
    fix: Compare the node's pod IPs with the files in /var/lib/cni/networks. If addresses have leaked, drain the node and delete the files that no pod uses; a reboot alone may not release them. Otherwise, run fewer pods on the node.
  zh:
    title: '该节点在 {range|其 Pod CIDR} 中已没有空闲的 Pod IP 地址'
    why: 节点上的 Pod 数量超出了地址段的容量，或已删除 Pod 的地址一直没有释放。
    fix: 将节点上的 Pod IP 与 /var/lib/cni/networks 中的文件对照。如果地址泄漏，请排空节点并删除没有 Pod 使用的文件；仅重启节点未必能释放这些地址。否则请减少该节点上的 Pod。
  next:
    - node: ls -R /var/lib/cni/networks
      en: one file per allocated IP address
      zh: 每个已用地址对应一个文件
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="flannel" failed (add): failed to delegate add: failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254'

- id: cni-address-taken
  source: containernetworking/plugins plugins/ipam/host-local/backend/allocator/allocator.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns: 'requested IP address {ip} is not available in range set {range}'
  en:
    title: 'the requested pod IP {ip} is already allocated on this node'
    why: Another pod uses the address, or it was not released after a crash. Each allocation is a file in /var/lib/cni/networks.
    fix: If no pod uses the address, delete its file. Otherwise, request a different address.
  zh:
    title: Pod 所要求的地址 {ip} 在该节点上已被分配
    why: 它属于另一个 Pod，或在崩溃后没有释放。每个地址对应 /var/lib/cni/networks 中的一个文件。
    fix: 如果已没有 Pod 使用该地址，删除对应的文件；否则改用其他地址。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'plugin type="bridge" name="crio" failed (add): failed to allocate for range 0: requested IP address 10.85.0.4 is not available in range set 10.85.0.1-10.85.255.254'

- id: cni-whereabouts-full
  source: unconfirmed
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns: 'Could not allocate IP in range: ip: {first} / - {last} / range: {range}'
  short_why: [2]
  en:
    title: 'the pod''s secondary network has no free IP addresses in {range}'
    why: Whereabouts allocates from one range for the whole cluster. Pods on failed nodes may still hold addresses.
    fix: Enlarge the range in the NetworkAttachmentDefinition, or remove allocations of deleted pods from its IPPool.
  zh:
    title: Pod 的附加网络在 {range} 中已没有空闲地址
    why: Whereabouts 从同一个地址段为整个集群分配地址。故障节点上的 Pod 可能仍占用着地址。
    fix: 扩大 NetworkAttachmentDefinition 中的范围，或在对应的 IPPool 中删除已不存在的 Pod 的分配记录。
  next:
    - kubectl get ippools.whereabouts.cni.cncf.io -A -o yaml
  samples:
    - 'error adding container to network "office": error at storage engine: Could not allocate IP in range: ip: 10.10.0.1 / - 10.10.0.14 / range: 10.10.0.0/28 / excludeRanges: []'

- id: cni-calico-no-address
  source: projectcalico/calico libcalico-go/lib/ipam/ipam.go; projectcalico/calico cni-plugin/pkg/ipamplugin/ipam_plugin.go; projectcalico/calico libcalico-go/lib/ipam/ipam_block_reader_writer.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'failed to request IPv4 addresses: Assigned 0 out of {count} requested IPv4 addresses'
    - 'No more free affine blocks and strict affinity enabled'
    - 'no configured Calico pools'
    - 'cannot allocate new block due to per host block limit'
  brief: [No free pod IP, 没有空闲的 Pod IP]
  en:
    title: Calico has no IP address available for the pod on this node
    why: The IP pools that the pod may use are full, missing or disabled, no pool selects this node and namespace, or the node has reached its block limit.
    fix: Run `calicoctl ipam check` to find leaked addresses. If there are none, add an IPPool that selects this node and namespace, or raise maxBlocksPerHost if the block limit was reached.
  zh:
    title: Calico 在该节点上没有可分配给该 Pod 的 IP 地址
    why: 该 Pod 可用的 IP 池已用尽、不存在或被停用，没有 IP 池选中该节点和命名空间，或该节点已达到地址块数量上限。
    fix: 用 `calicoctl ipam check` 查找泄漏的地址。如果没有，请添加选中该节点和命名空间的 IPPool；如果是达到地址块上限，则调大 maxBlocksPerHost。
  next:
    - kubectl get ippools.crd.projectcalico.org
    - kubectl get blockaffinities.crd.projectcalico.org
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): failed to request IPv4 addresses: Assigned 0 out of 1 requested IPv4 addresses; No more free affine blocks and strict affinity enabled'

- id: cni-cilium-no-address
  source: cilium/cilium plugins/cilium-cni/cmd/cmd.go
  severity: critical
  site: [runtime, network]
  role: wrapper
  speakers: any
  patterns:
    - 'unable to allocate IP via local cilium agent: {reason...}'
    - 'postIpamFailure {reason...}'
  brief: [Cannot allocate a pod IP, 无法分配 Pod IP]
  en:
    title: Cilium cannot allocate a pod IP address on this node
    why: 'Usually the node has run out of pod IP addresses. The agent reports: {reason}.'
    fix: If the range is full, run fewer pods on the node, or add cloud subnet capacity. A larger per-node pod CIDR applies only to new nodes. Otherwise, check the cilium and cilium-operator logs.
  zh:
    title: Cilium 无法在该节点上分配 Pod IP 地址
    why: 通常是该节点已没有空闲的 Pod 地址。代理报告：{reason}。
    fix: 如果地址段已满，请减少该节点上的 Pod，或扩充云上子网的容量。调大每个节点的 Pod CIDR 只对新节点生效。否则请查看 cilium 和 cilium-operator 的日志。
  next:
    - kubectl get ciliumnodes
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="cilium-cni" name="cilium" failed (add): unable to allocate IP via local cilium agent: [POST /ipam][502] postIpamFailure "range is full"'

- id: cni-aws-no-address
  source: aws/amazon-vpc-cni-k8s cmd/routed-eni-cni-plugin/cni.go; aws/amazon-vpc-cni-k8s pkg/ipamd/rpc_handler.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'add cmd: failed to assign an IP address to container'
    - 'failed to assign an IP address to container'
  brief: [Cannot allocate a pod IP, 无法分配 Pod IP]
  en:
    title: the Amazon VPC CNI could not assign an IP address to the pod
    why: Usually the instance has reached its IP limit or the subnet is full. The error can also appear briefly while aws-node attaches more addresses, or when a pod with its own security group has no branch ENI yet.
    fix: Check /var/log/aws-routed-eni/ipamd.log on the node for the cause. For the instance limit, enable prefix delegation or use larger instances. For a full subnet, add another subnet.
  zh:
    title: Amazon VPC CNI 未能为 Pod 分配 IP 地址
    why: 通常是实例达到了 IP 上限，或子网已满。aws-node 附加更多地址期间也可能短暂出现；使用独立安全组的 Pod 尚未获得分支 ENI 时也会出现。
    fix: 在节点上查看 /var/log/aws-routed-eni/ipamd.log 以确定原因。达到实例上限时，启用前缀委派或换用更大的实例；子网已满时，增加子网。
  next:
    - run: kubectl logs -n kube-system -l k8s-app=aws-node -c aws-node --tail=50
      en: errors from aws-node
      zh: aws-node 的错误
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="aws-cni" name="aws-cni" failed (add): add cmd: failed to assign an IP address to container'

- id: cni-aws-subnet-full
  source: aws/amazon-vpc-cni-k8s pkg/ipamd/ipamd.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'InsufficientFreeAddressesInSubnet'
    - 'InsufficientCidrBlocks'
    - "subnet doesn't seem to have enough IPs/Prefixes"
  short_why: [2]
  brief: [Subnet has too few free IPs, 子网的空闲 IP 不足]
  en:
    title: the AWS subnet does not have enough free IP addresses or prefixes
    why: Pods, nodes and load balancers all use subnet addresses. Prefix delegation needs contiguous /28 blocks, so a fragmented subnet can fail even with free addresses.
    fix: Add a larger subnet (for pods, through custom networking or subnet discovery), or delete unused network interfaces.
  zh:
    title: AWS 子网没有足够的空闲 IP 地址或前缀
    why: Pod、节点和负载均衡器都会占用子网地址。前缀委派需要连续的 /28 地址块，因此子网碎片化时，即使还有空闲地址也可能失败。
    fix: 增加更大的子网（供 Pod 使用时，通过自定义网络或子网发现），或删除闲置的网络接口。
  next:
    - run: kubectl logs -n kube-system -l k8s-app=aws-node -c aws-node --tail=50
      en: errors from aws-node; the details are in ipamd.log on the node
      zh: aws-node 的错误；详情见节点上的 ipamd.log
  samples:
    - 'Failed to CreateNetworkInterface operation error EC2: CreateNetworkInterface, api error InsufficientFreeAddressesInSubnet: The specified subnet does not have enough free addresses to satisfy the request. for subnet subnet-0a1b'

- id: cni-aws-config-missing
  source: aws/amazon-vpc-cni-k8s pkg/ipamd/ipamd.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'eniconfigs.crd.k8s.amazonaws.com "{config}" not found'
    - 'No ENIConfig could be found for this node'
  en:
    title: 'aws-node cannot find the ENIConfig {config|for this node}, so pods get no IP address'
    why: With custom networking, each node needs an ENIConfig, usually named after its Availability Zone. A node label or annotation selects it.
    fix: Create the ENIConfig with a subnet and security groups, and check that ENI_CONFIG_LABEL_DEF names a label on the node. If you do not need custom networking, set AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG to false and replace the nodes.
  zh:
    title: 'aws-node 找不到 {config|该节点的} ENIConfig，Pod 无法获得 IP 地址'
    why: 使用自定义网络时，每个节点都需要一个 ENIConfig，通常以可用区命名。它由节点的标签或注解选定。
    fix: 创建 ENIConfig 并指定子网和安全组，同时确认节点带有 ENI_CONFIG_LABEL_DEF 指定的标签。如果不需要自定义网络，请将 AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG 设为 false 并替换节点。
  samples:
    - 'Failed to get ENI config: eniconfigs.crd.k8s.amazonaws.com "eu-west-1a" not found'
    - 'No ENIConfig could be found for this node'

- id: cni-aws-no-trunk
  source: aws/amazon-vpc-cni-k8s pkg/ipamd/rpc_handler.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns: 'No trunk ENI found, cannot add a pod ENI'
  en:
    title: the node has no trunk ENI, so a pod with its own security group gets no network
    why: The trunk interface may not be attached yet. Many instance types, including the t family, do not support one.
    fix: Run the pod on an instance type that supports trunking, and check that aws-node has ENABLE_POD_ENI=true.
  zh:
    title: 节点没有中继（trunk）ENI，使用独立安全组的 Pod 无法获得网络
    why: 中继接口可能尚未附加。许多实例类型（包括 t 系列）不支持中继接口。
    fix: 让 Pod 运行在支持中继的实例类型上，并确认 aws-node 设置了 ENABLE_POD_ENI=true。
  next:
    - kubectl get securitygrouppolicies -A
  samples:
    - 'Send AddNetworkReply: No trunk ENI found, cannot add a pod ENI'

- id: cni-aws-policy-agent
  source: aws/amazon-vpc-cni-k8s cmd/routed-eni-cni-plugin/cni.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns: 'add cmd: failed to setup network policy'
  en:
    title: the Amazon VPC CNI could not set up network policy, so the pod gets no network
    why: The network policy agent is unreachable or returned an error. It runs as the aws-eks-nodeagent container in the aws-node pod.
    fix: Check the status and logs of aws-eks-nodeagent on this node.
  zh:
    title: Amazon VPC CNI 未能设置网络策略，Pod 无法获得网络
    why: 网络策略代理无法访问或返回了错误。它是 aws-node Pod 中的容器 aws-eks-nodeagent。
    fix: 查看该节点上 aws-eks-nodeagent 的状态和日志。
  next:
    - kubectl get pods -n kube-system -l k8s-app=aws-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="aws-cni" name="aws-cni" failed (add): add cmd: failed to setup network policy'

- id: cni-azure-no-address
  source: https://github.com/Azure/azure-container-networking/issues/333; https://github.com/Azure/aks-engine/issues/4263
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'Failed to delegate: Failed to allocate pool: No available address pools'
    - 'Failed to get IP address from CNS … not enough IPs available'
    - 'AllocateIPConfig failed: not enough IPs available'
    - 'Failed to allocate address: … No available addresses'
    - 'Failed to allocate pool: … No available address'
  brief: [No free pod IP, 没有空闲的 Pod IP]
  en:
    title: Azure CNI has no free IP address for the pod on this node
    why: Usually the node's address pool is exhausted. With dynamic IP allocation, the pool grows automatically if the pod subnet has free addresses. Otherwise, the node has a fixed number of addresses.
    fix: If the error persists, check the free addresses in the pod subnet. If it is full, add a node pool with a new subnet. With a fixed pool, compare the node's pod count with its secondary IPs.
  zh:
    title: Azure CNI 在该节点上没有可分配给 Pod 的空闲 IP 地址
    why: 通常是该节点的地址池已用尽。使用动态 IP 分配时，只要 Pod 子网还有空闲地址，地址池就会自动扩大。否则节点的地址数量是固定的。
    fix: 如果持续出现，请检查 Pod 子网的空闲地址；已满时，添加使用新子网的节点池。地址池固定时，请对比节点的 Pod 数量和辅助 IP 数量。
  next:
    - kubectl get nodenetworkconfigs -A
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "4f2c": plugin type="azure-vnet" failed (add): IPAM Invoker Add failed with error: Failed to get IP address from CNS: not enough IPs available of type Pod for 8a1c, waiting on Azure CNS to allocate more'
    - 'networkPlugin cni failed to set up pod "tea-0_shop" network: Failed to allocate pool: Failed to delegate: Failed to allocate pool: No available address pools'

- id: kube-ovn-subnet-full
  source: kubeovn/kube-ovn pkg/ipam/ipam.go; kubeovn/kube-ovn pkg/controller/pod.go
  severity: critical
  site: [network]
  role: cause
  speakers: any
  patterns:
    - 'error syncing {object_name}: NoAvailableAddress'
    - 'NoAvailableAddress'
  brief: [No free pod IP, 没有空闲的 Pod IP]
  en:
    title: Kube-OVN has no IP address available for the pod
    why: Usually every address in the subnet or IP pool is in use, excluded or reserved. A StatefulSet may also have more replicas than its ip_pool annotation has addresses.
    fix: Enlarge the subnet's CIDR or the IP pool, or assign another subnet to the namespace. Check `kubectl get ips` for addresses still held by deleted pods.
  zh:
    title: Kube-OVN 没有可分配给 Pod 的 IP 地址
    why: 通常是子网或 IP 池中的所有地址都已被占用、排除或保留。也可能是 StatefulSet 的副本数多于其 ip_pool 注解中的地址数。
    fix: 扩大子网的 CIDR 或 IP 池，或为该命名空间指定其他子网。用 `kubectl get ips` 查看已删除的 Pod 仍占用的地址。
  next:
    - run: kubectl get subnets.kubeovn.io
      en: the available addresses in each subnet
      zh: 各子网剩余的地址数
  samples:
    - 'E0512 08:14:02.113207 7 pod.go:425] error syncing ''shop/tea-0'': NoAvailableAddress, requeuing'

- id: kube-ovn-no-address
  source: kubeovn/kube-ovn pkg/daemon/handler.go
  severity: critical
  site: [network]
  role: cause
  speakers: any
  superseded_by: kube-ovn-subnet-full
  patterns:
    - 'no address allocated to pod … please see kube-ovn-controller logs to find errors'
    - 'no address allocated to pod {waiting} provider {provider}'
    - 'request ip return 500 no available ip for pod {waiting}'
  en:
    title: kube-ovn-controller has not allocated an IP address to the pod
    why: Usually the controller is down, the subnet is full, or a pod annotation requests an unavailable address.
    fix: Search the kube-ovn-controller logs for the pod name to find the reason.
  zh:
    title: kube-ovn-controller 没有为该 Pod 分配地址
    why: 通常是控制器没有运行、子网已满，或 Pod 的注解指定了不可用的地址。
    fix: 在 kube-ovn-controller 的日志中搜索该 Pod 的名称，查明原因。
  next:
    - run: kubectl logs -n kube-system -l app=kube-ovn-controller --tail=200
      en: allocation errors for the pod
      zh: 该 Pod 的地址分配错误
    - kubectl get subnets.kubeovn.io
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="kube-ovn" failed (add): RPC failed; request ip return 500 no address allocated to pod shop/tea-0 provider ovn, please see kube-ovn-controller logs to find errors'

- id: ovs-database-unreachable
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: any
  covers: [file-missing]
  patterns:
    - 'sock: database connection failed ({reason...})'
    - 'unix:{socket}: database connection failed ({reason...})'
    - 'tcp:{server}: database connection failed ({reason...})'
    - 'ssl:{server}: database connection failed ({reason...})'
  en:
    title: the connection to an Open vSwitch or OVN database failed
    why: Usually ovsdb-server is down or still starting, and new pods may get no network until it responds. The client may also be using the wrong socket or address, or lack permission.
    fix: Check the pods that run the database, such as ovn-central, ovnkube-db or ovs-ovn, and their logs.
  zh:
    title: 连接 Open vSwitch 或 OVN 数据库失败
    why: 通常是 ovsdb-server 没有运行或仍在启动，在它恢复之前，新 Pod 可能无法获得网络。也可能是客户端使用的套接字或地址有误，或没有权限。
    fix: 查看运行该数据库的 Pod（例如 ovn-central、ovnkube-db 或 ovs-ovn）及其日志。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)'

# The plugin itself.

- id: cni-plugin-missing
  source: containernetworking/cni pkg/invoke/find.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'failed to find plugin "{plugin}" in path [{path}]'
  unless: [validating CNI config]
  short_why: [2]
  brief: [CNI plugin not installed, 未安装 CNI 插件]
  en:
    title: 'the CNI plugin {plugin} is not installed in {path} on this node'
    why: Network add-ons install their own plugins. The standard plugins, such as loopback, bridge, host-local and portmap, come from the kubernetes-cni package.
    fix: 'Install kubernetes-cni on the node, or restart the network''s agent pod to reinstall its plugin. Check that the agent installs into {path}. Remove the CNI configuration of any network that is no longer used.'
  zh:
    title: '该节点的 {path} 中没有安装 CNI 插件 {plugin}'
    why: 网络组件会安装自己的插件。loopback、bridge、host-local 和 portmap 等标准插件来自软件包 kubernetes-cni。
    fix: '在节点上安装 kubernetes-cni，或重启网络插件的 Pod 以重新安装其插件。确认它的安装目录是 {path}。删除不再使用的网络的 CNI 配置。'
  next:
    - node: ls -l /etc/cni/net.d {path}
      en: the CNI configurations and plugins on the node
      zh: 节点上的配置和插件
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="loopback" failed (add): failed to find plugin "loopback" in path [/opt/cni/bin]'

- id: sandbox-has-no-address
  source: unconfirmed
  severity: warning
  site: [kubelet]
  role: state
  tags: [symptom]
  speakers: cluster
  patterns: 'find network status for {which} through plugin: invalid network status for'
  brief: [Pod address not readable, 读取不到 Pod 地址]
  en:
    title: 'the kubelet cannot read the IP address of {which}'
    why: This usually follows from a container that has just exited, and is no fault of the network.
    fix: Find out why that pod restarts. If it is ready and does not restart, no action is needed.
  zh:
    title: 'kubelet 读取不到 {which} 的 IP 地址'
    why: 这通常是容器刚刚退出造成的，并非网络故障。
    fix: 查明该 Pod 为何重启。如果它已就绪且不再重启，则无需操作。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to read pod IP from plugin/docker: Couldn''t find network status for shop/web-0 through plugin: invalid network status for'

- id: cni-plugin-cannot-run
  source: containernetworking/cni pkg/invoke/raw_exec.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … fork/exec /opt/cni/bin/{plugin}: {reason...}'
    - 'fork/exec /opt/cni/bin/{plugin}: {reason...}'
    - 'netplugin failed with no error message: {reason...}'
    - 'netplugin failed with no error message'
  en:
    title: 'the CNI plugin {plugin|on this node} failed to run: {reason|it printed no error}'
    why: '"exec format error" indicates a corrupt binary or the wrong CPU architecture. "permission denied" indicates a noexec mount or wrong file mode. "signal: killed" usually indicates a timeout or an OOM kill.'
    fix: Restart the network's agent pod on this node to reinstall the plugin. Check the node's memory and the mount options of /opt.
  zh:
    title: 'CNI 插件 {plugin|在该节点上} 运行失败：{reason|它没有输出错误}'
    why: '“exec format error”表示二进制文件损坏或 CPU 架构不符。“permission denied”表示以 noexec 挂载或文件权限不对。“signal: killed”通常表示超时或因内存不足被杀死。'
    fix: 重启该节点上网络插件的 Pod，使其重新安装插件，并检查节点的内存和 /opt 的挂载选项。
  next:
    - node: ls -l /opt/cni/bin
      en: the size and permissions of each plugin
      zh: 插件的大小和权限
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": fork/exec /opt/cni/bin/calico: exec format error'
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): netplugin failed with no error message: signal: killed'

- id: cni-cache-damaged
  source: containernetworking/cni libcni/api.go
  severity: warning
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns: 'cached result: … unexpected end of JSON input'
  short_why: [2]
  en:
    title: the sandbox cannot be removed, because its CNI cache file is empty or truncated
    why: The runtime keeps one file for each sandbox in /var/lib/cni/results. A power failure or a full disk can leave it empty.
    fix: On the node, move the empty files out of /var/lib/cni/results. The kubelet retries automatically.
  zh:
    title: 沙箱的 CNI 缓存文件为空或不完整，无法删除沙箱
    why: 运行时在 /var/lib/cni/results 中为每个沙箱保存一个文件。断电或磁盘写满可能使该文件变空。
    fix: 在节点上把空文件移出 /var/lib/cni/results。kubelet 会自动重试。
  next:
    - node: ls -lS /var/lib/cni/results
      en: files of size 0
      zh: 大小为 0 的文件
  samples:
    - 'failed to destroy network for sandbox "8d5e": failed to get network "cbr0" cached result: decoding version from network config: unexpected end of JSON input'

- id: cni-version-unsupported
  source: containernetworking/cni pkg/version/reconcile.go; containernetworking/cni pkg/skel/skel.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'incompatible CNI versions; config is "{wanted}", plugin supports [{known...}]'
  en:
    title: 'the CNI plugin does not support the configured cniVersion {wanted}'
    why: 'The configuration specifies CNI version {wanted}, but the plugin on the node supports only {known}.'
    fix: Upgrade the plugin in /opt/cni/bin (the standard plugins are in the kubernetes-cni package), or set cniVersion to a supported version.
  zh:
    title: 'CNI 插件不支持配置中的 cniVersion {wanted}'
    why: '配置指定了 CNI 版本 {wanted}，而节点上的插件只支持 {known}。'
    fix: 升级 /opt/cni/bin 中的插件（标准插件来自软件包 kubernetes-cni），或把 cniVersion 改为其支持的版本。
  next:
    - node: grep -r cniVersion /etc/cni/net.d
      en: the configured cniVersion
      zh: 配置要求的版本
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="portmap" failed (add): incompatible CNI versions; config is "1.0.0", plugin supports ["0.1.0" "0.2.0" "0.3.0" "0.3.1" "0.4.0"]'

- id: cni-version-missing
  source: https://github.com/cri-o/cri-o/pull/2026
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns: 'cannot convert version ["" "0.1.0" "0.2.0"] to {wanted}'
  en:
    title: 'a CNI plugin returned a result in the 0.1.0 or 0.2.0 format, but version {wanted} is expected'
    why: Usually the plugin's configuration has no cniVersion, or sets 0.2.0 or earlier.
    fix: Set cniVersion to 0.3.0 or later in each file in /etc/cni/net.d and, with Multus, in each NetworkAttachmentDefinition.
  zh:
    title: 'CNI 插件以 0.1.0 或 0.2.0 格式返回结果，而期望的是版本 {wanted}'
    why: 通常是插件的配置没有 cniVersion，或设为 0.2.0 及更早的版本。
    fix: 在 /etc/cni/net.d 的每个文件中将 cniVersion 设为 0.3.0 或更高；使用 Multus 时，还要在每个 NetworkAttachmentDefinition 中设置。
  next:
    - node: grep -r -L cniVersion /etc/cni/net.d
      en: files without a cniVersion
      zh: 没有写明版本的文件
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to get network JSON for pod sandbox k8s_web-1_shop_0f7a_0(3f6b): cannot convert version ["" "0.1.0" "0.2.0"] to 0.4.0'

- id: cni-bridge-old-address
  source: containernetworking/plugins plugins/main/bridge/bridge.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'failed to set bridge addr: "{bridge}" already has an IP address different from {address}'
    - '"{bridge}" already has an IP address different from {address}'
  en:
    title: 'the bridge {bridge} has an IP address that does not match the pod CIDR'
    why: 'Usually the bridge is left over from before the node rejoined or the network was reinstalled, and its address should now be {address}. Two CNI networks with different subnets may also share the same bridge name.'
    fix: 'Drain the node, then reboot it or delete the {bridge} interface, which is recreated automatically. Pods still running on the node lose connectivity. If two networks share the bridge, give each its own.'
  zh:
    title: '网桥 {bridge} 的 IP 地址与 Pod CIDR 不符'
    why: '通常是节点重新加入或重装网络之前遗留的网桥，它现在的地址应为 {address}。也可能是两个子网不同的 CNI 网络使用了同一个网桥名称。'
    fix: '排空并重启节点，或在节点上删除 {bridge}，它会自动重建。仍在该节点上运行的 Pod 会因此断网。如果两个网络共用该网桥，请让它们各用一个。'
  next:
    - node: ip address show {bridge}
      en: the current address of the bridge
      zh: 网桥当前的地址
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="flannel" failed (add): failed to delegate add: failed to set bridge addr: "cni0" already has an IP address different from 10.244.1.1/24'

- id: cni-calico-old-route
  source: projectcalico/calico cni-plugin/pkg/dataplane/linux/dataplane_linux.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'route (Ifindex: {index}, Dst: {ip}, Scope: {scope}) already exists for an interface other than'
  en:
    title: 'this node already routes the pod IP {ip} to a different interface'
    why: Usually the interface of a deleted pod was not cleaned up after a runtime crash or a forced deletion.
    fix: 'Confirm that no running pod uses {ip}, then delete the stale route, or drain and reboot the node.'
  zh:
    title: '该节点已将 Pod IP {ip} 路由到其他接口'
    why: 通常是运行时崩溃或强制删除之后，已删除 Pod 的网络接口没有被清理。
    fix: '确认没有运行中的 Pod 使用 {ip}，然后删除这条残留路由，或排空并重启节点。'
  next:
    - kubectl get pods -A -o wide
    - node: ip route show {ip}
      en: the interface that the route points to
      zh: 该路由指向的接口
  samples:
    - "error adding host side routes for interface: cali37fa4caaf94, error: route (Ifindex: 1458, Dst: 10.44.182.230/32, Scope: 253) already exists for an interface other than 'cali37fa4caaf94'"

- id: cni-extra-network-missing
  source: k8snetworkplumbingwg/multus-cni pkg/k8sclient/k8sclient.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'cannot find a network-attachment-definition ({network}) in namespace ({of})'
    - 'cannot find get a network-attachment-definition ({network}) in namespace ({of})'
  en:
    title: 'Multus cannot find the NetworkAttachmentDefinition {network} in the namespace {of}'
    why: Multus looks in the pod's own namespace unless the annotation specifies another. It prints the same words when the API request itself fails.
    fix: 'If the error ends in "not found", create {network} in {of} or correct the pod''s annotation (use namespace/name for another namespace). Otherwise, check that the CRD is installed and that Multus has API access.'
  zh:
    title: 'Multus 在命名空间 {of} 中找不到 NetworkAttachmentDefinition {network}'
    why: 注解没有指定命名空间时，Multus 在 Pod 所在的命名空间中查找。API 请求本身失败时，它也会输出同样的消息。
    fix: '如果错误以“not found”结尾，请在 {of} 中创建 {network}，或修正 Pod 的注解（其他命名空间写作 namespace/name）。否则请确认已安装 CRD，且 Multus 能够访问 API。'
  next:
    - kubectl get network-attachment-definitions -A
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus" name="multus-cni-network" failed (add): Multus: [shop/web-0/0f7a]: error loading k8s delegates k8s args: TryLoadPodDelegates: error in getting k8s network for pod: GetNetworkDelegates: failed getting the delegate: getKubernetesDelegate: cannot find a network-attachment-definition (macvlan-conf) in namespace (shop): network-attachment-definitions.k8s.cni.cncf.io "macvlan-conf" not found'

- id: cni-extra-network-elsewhere
  source: k8snetworkplumbingwg/multus-cni pkg/k8sclient/k8sclient.go
  severity: critical
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns: 'namespace isolation enabled, annotation violates permission, pod is in namespace {of} but refers to target namespace {target}'
  en:
    title: 'the pod is not allowed to use a NetworkAttachmentDefinition from the namespace {target}'
    why: Multus has namespaceIsolation enabled, which allows only networks from the pod's own namespace and from globalNamespaces.
    fix: 'Create the NetworkAttachmentDefinition in {of}, or add {target} to globalNamespaces in the Multus configuration, which opens its networks to pods in every namespace.'
  zh:
    title: 'Pod 无权使用命名空间 {target} 中的 NetworkAttachmentDefinition'
    why: Multus 启用了 namespaceIsolation，只允许使用 Pod 自身命名空间和 globalNamespaces 中的网络。
    fix: '在 {of} 中创建该 NetworkAttachmentDefinition，或将 {target} 加入 Multus 配置的 globalNamespaces，但这会让所有命名空间的 Pod 都能使用其中的网络。'
  next:
    - kubectl get network-attachment-definitions -A
  samples:
    - 'GetNetworkDelegates: namespace isolation enabled, annotation violates permission, pod is in namespace shop but refers to target namespace office'

- id: cni-plugin-failed
  source: containernetworking/cni libcni/api.go
  severity: critical
  site: [runtime, network]
  role: wrapper
  speakers: any
  superseded_by: pod-sandbox-failed
  patterns:
    - 'plugin type="{plugin}" failed (add): {reason...}'
    - 'plugin type="{plugin}" … failed (add): {reason...}'
    - 'plugin type="{plugin}" failed (status): {reason...}'
    - 'networkPlugin cni failed to set up pod "{which}" network: {reason...}'
  unless: ['setup network for sandbox', 'create pod sandbox']
  brief: [CNI plugin fails, CNI 插件失败]
  en:
    title: 'the CNI plugin {plugin|on this node} cannot set up pod networking: {reason}'
    why: The kubelet retries automatically.
    fix: Check the plugin's agent pod on that node, its configuration in /etc/cni/net.d and its binary in /opt/cni/bin.
  zh:
    title: 'CNI 插件 {plugin|在该节点上} 无法配置 Pod 网络：{reason}'
    why: kubelet 会自动重试。
    fix: 检查该节点上此插件的代理 Pod、/etc/cni/net.d 中的配置，以及 /opt/cni/bin 中的可执行文件。
  samples:
    - 'plugin type="bridge" failed (add): could not add "veth1a2b" to bridge: exchange full'

- id: cni-host-interface-missing
  source: containernetworking/plugins plugins/main/macvlan/macvlan.go
  severity: critical
  site: [runtime, network]
  role: cause
  speakers: any
  patterns:
    - 'failed to lookup master "{interface}": Link not found'
  en:
    title: 'the CNI plugin cannot find the interface {interface}, which the pod''s network uses as its parent'
    why: Usually this node has no such interface, since names can differ between nodes. With linkInContainer, the plugin looks in the pod instead.
    fix: 'Correct `master` in the NetworkAttachmentDefinition, or schedule the pod only on nodes that have {interface}.'
  zh:
    title: 'CNI 插件找不到接口 {interface}，而 Pod 的网络以它作为父接口'
    why: 通常是该节点没有这个接口，因为不同节点上的接口名称可能不同。设置了 linkInContainer 时，插件改为在 Pod 中查找。
    fix: 修正 NetworkAttachmentDefinition 中的 `master`，或让 Pod 只运行在有 {interface} 的节点上。
  next:
    - node: ip link
      en: the node's interface names
      zh: 节点上的网络接口
  samples:
    - 'plugin type="macvlan" failed (add): failed to create macvlan: failed to lookup master "eth1": Link not found'

- id: cni-portmap-iptables
  source: containernetworking/plugins plugins/meta/portmap/portmap_iptables.go; containernetworking/plugins pkg/ip/ipmasq_iptables_linux.go
  severity: critical
  site: [runtime, network]
  role: wrapper
  speakers: any
  patterns:
    - 'plugin type="portmap" … unable to create chain {chain}: {reason...}'
    - 'plugin type="portmap" … failed to list chains: {reason...}'
    - 'plugin type="{plugin}" … failed to locate iptables: exec: "iptables": executable file not found'
    - 'failed to locate iptables: {reason...}'
    - 'neither iptables nor ip6tables is usable'
    - 'neither iptables nor ip6tables usable'
    - 'unable to create chain CNI-HOSTPORT-{chain}: {reason...}'
    - 'iptables-restore: unable to initialize table ''{table}'''
  en:
    title: iptables rules cannot be configured on this node
    why: Usually iptables is not installed, its kernel modules are not loaded (for example, after a kernel update without a reboot), or the nftables and legacy backends are mixed.
    fix: Run iptables on the node to see the underlying error. If the kernel was updated, drain and reboot the node. If only a container fails, check that it runs as root with NET_ADMIN and NET_RAW and uses the node's backend.
  zh:
    title: 无法在该节点上配置 iptables 规则
    why: 通常是没有安装 iptables、其内核模块没有加载（例如更新内核后没有重启），或混用了 nftables 与 legacy 后端。
    fix: 在节点上执行 iptables，查看底层错误。如果更新过内核，请排空并重启节点。如果只在容器中失败，请确认容器以 root 运行、具有 NET_ADMIN 和 NET_RAW，且使用与节点相同的后端。
  next:
    - node: iptables -t nat -S
      en: whether iptables can list the nat table
      zh: iptables 能否列出 nat 表
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="portmap" failed (add): unable to create chain CNI-HOSTPORT-SETMARK: failed to list chains: running [/usr/sbin/iptables -t nat -S --wait]: exit status 3'
    - 'plugin type="bridge" name="bridge" failed (add): failed to locate iptables: exec: "iptables": executable file not found in $PATH'
    - 'plugin type="portmap" name="cbr0" failed (add): neither iptables nor ip6tables is usable'

- id: cni-cilium-busy
  source: https://github.com/cilium/cilium/issues/15394; https://github.com/cilium/cilium/issues/21604
  severity: warning
  site: [runtime, network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'putEndpointIdTooManyRequests'
    - 'Cilium API client timeout exceeded'
    - 'Unable to create endpoint: context deadline exceeded'
    - 'did not synchronously regenerate after timeout'
  en:
    title: the Cilium agent on this node timed out or hit a rate limit
    why: The agent limits how many endpoints it creates at once, so this is common when many pods start together. The agent may also be overloaded or stuck.
    fix: Wait a few minutes. If the error persists, check the logs and CPU usage of the cilium pod on this node, then restart it.
  zh:
    title: 该节点上的 Cilium 代理响应超时或触发了限流
    why: 代理会限制同时创建的端点数量，因此大量 Pod 同时启动时较常见。也可能是代理过载或卡住了。
    fix: 等待几分钟。如果持续出现，请检查该节点上 cilium Pod 的日志和 CPU 用量，然后重启该 Pod。
  next:
    - kubectl get pods -A -l k8s-app=cilium -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="cilium-cni" name="cilium" failed (add): unable to create endpoint: [PUT /endpoint/{id}][429] putEndpointIdTooManyRequests'

- id: cilium-no-iptables
  source: unconfirmed
  severity: warning
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns: 'iptables modules could not be initialized'
  en:
    title: Cilium cannot load the iptables kernel modules on this node
    why: Cilium could not find or load ip_tables, iptable_nat, iptable_mangle, iptable_raw or iptable_filter. This can be harmless if they are built into the kernel or the node uses nftables.
    fix: If Cilium also fails to install iptables rules, load the module with `modprobe`, or use a node image that includes it.
  zh:
    title: Cilium 无法加载节点内核的 iptables 模块
    why: Cilium 找不到或无法加载 ip_tables、iptable_nat、iptable_mangle、iptable_raw 或 iptable_filter。如果它们已编译进内核，或节点使用 nftables，则可能无害。
    fix: 如果 Cilium 还无法写入 iptables 规则，请用 `modprobe` 加载该模块，或换用包含它的节点镜像。
  next:
    - node: lsmod
      en: which modules are loaded
      zh: 已加载的模块
  samples:
    - 'level=warning msg="iptables modules could not be initialized. It probably means that iptables is not available on this system" error="could not load module iptable_raw: exit status 1"'

- id: cilium-program-refused
  source: unconfirmed
  severity: critical
  site: [network]
  role: wrapper
  speakers: any
  patterns:
    - 'Regeneration of endpoint failed'
    - 'Error regenerating endpoint: {reason...}'
    - 'Failed to load program for host endpoint'
    - 'Failed to compile {program}: exit status'
  en:
    title: Cilium cannot regenerate an endpoint or load its BPF program
    why: Possible causes include an old kernel, a missing kernel option, a full BPF map, or a pod that was deleted during regeneration.
    fix: Read the error in the same log line. If a BPF program failed to load, compare the kernel with Cilium's system requirements.
  zh:
    title: Cilium 无法重新生成端点或加载其 BPF 程序
    why: 可能的原因包括内核过旧、缺少内核选项、BPF 映射已满，或 Pod 在重新生成期间被删除。
    fix: 查看同一行日志中的错误。如果是 BPF 程序加载失败，请对照 Cilium 的内核要求。
  samples:
    - 'level=warning msg="Regeneration of endpoint failed" error="failed to compile template program: Failed to compile bpf_lxc.o: exit status 1"'

- id: cilium-kernel-old
  source: unconfirmed
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns: 'minimal supported kernel version is {needed}; kernel version that is running is: {version}'
  en:
    title: the node's kernel {version} is too old for Cilium
    why: The Cilium agent exits on this node, so new pods there get no network.
    fix: Upgrade the node's kernel or operating system.
  zh:
    title: 节点内核 {version} 对 Cilium 来说过旧
    why: Cilium 代理在该节点上退出，因此新 Pod 无法获得网络。
    fix: 更新节点的内核或操作系统。
  samples:
    - 'kernel version: NOT OK: minimal supported kernel version is 4.9.17; kernel version that is running is: 3.10.0'

- id: cilium-no-device
  source: unconfirmed
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'external facing device could not be determined'
    - 'unable to determine direct routing device'
  en:
    title: Cilium cannot determine which network interface to use on this node
    why: Auto-detection looks for the interface with the node IP or the default route, and found no unambiguous match. The `devices` setting may also match no interface.
    fix: Specify the interface in Cilium's `devices` setting, or with `--direct-routing-device` if there are several.
  zh:
    title: Cilium 无法确定应使用该节点的哪块网卡
    why: 自动检测会查找带有节点 IP 或默认路由的网卡，但没有找到唯一的匹配项。也可能是 `devices` 设置没有匹配到任何网卡。
    fix: 在 Cilium 的 `devices` 设置中指明网卡；有多块网卡时，用 `--direct-routing-device` 指定。
  samples:
    - 'daemon creation failed: failed to detect devices: unable to determine direct routing device. Use --direct-routing-device to specify it'
    - "Host firewall's external facing device could not be determined. Use --devices to specify."

- id: cilium-no-api
  source: unconfirmed
  severity: critical
  site: [network, api-server]
  role: wrapper
  certain: true
  speakers: any
  covers: [api-service-unreachable, connection-timed-out, time-limit-passed]
  patterns:
    - 'Unable to contact k8s api-server … /api/v1/namespaces/kube-system": dial tcp {server}:{port}: {reason...}'
    - 'Unable to contact k8s api-server'
  short_why: [2]
  en:
    title: Cilium cannot reach the API server
    why: Cilium cannot start without the API server. When Cilium replaces kube-proxy, a common cause is using a Service IP such as 10.96.0.1, which works only once Cilium is running.
    fix: If Cilium replaces kube-proxy, set k8sServiceHost and k8sServicePort to the API server's direct address. Otherwise, check the kube-proxy pod on this node. For a TLS or authorization error, check the certificate or Cilium's service account.
  zh:
    title: Cilium 无法访问 API Server
    why: 无法访问 API Server 时，Cilium 无法启动。Cilium 取代 kube-proxy 时，常见原因是使用了 10.96.0.1 这类 Service IP，而它要等 Cilium 运行后才可用。
    fix: 如果 Cilium 取代了 kube-proxy，请将 k8sServiceHost 和 k8sServicePort 设为 API Server 的直连地址；否则请检查该节点上的 kube-proxy Pod。如果是 TLS 或鉴权错误，请检查证书或 Cilium 的服务账号。
  next:
    - kubectl get pods -n kube-system -o wide
  samples:
    - 'level=error msg="Unable to contact k8s api-server" error="Get \"https://10.96.0.1:443/api/v1/namespaces/kube-system\": dial tcp 10.96.0.1:443: i/o timeout" ipAddr="https://10.96.0.1:443" subsys=k8s-client'

- id: cilium-tunnel-taken
  source: https://github.com/cilium/cilium/issues/38581; https://github.com/cilium/cilium/issues/8990
  severity: critical
  site: [network]
  role: cause
  speakers: any
  patterns: 'setting up device cilium_vxlan: address already in use'
  en:
    title: Cilium cannot bring up cilium_vxlan because its UDP port is already in use on this node
    why: Usually another VXLAN interface holds the port, such as flannel.1 from an earlier flannel installation or from the flannel built into K3s.
    fix: Disable the other network and delete its interface, for example with `ip link delete flannel.1`. Pods that still use it lose connectivity. To keep both, give Cilium a different tunnelPort.
  zh:
    title: 该节点上的 UDP 端口已被占用，Cilium 无法启用 cilium_vxlan
    why: 通常是其他 VXLAN 接口占用了该端口，例如之前安装的 flannel 或 K3s 内置的 flannel 创建的 flannel.1。
    fix: 停用另一个网络并删除其接口，例如执行 `ip link delete flannel.1`，仍在使用它的 Pod 会断网。如果两者都要保留，为 Cilium 设置其他 tunnelPort。
  next:
    - node: ip -d link show type vxlan
      en: the VXLAN interfaces and their dstport
      zh: 各 VXLAN 接口及其 dstport
  samples:
    - 'failed to setup vxlan tunnel device: setting up vxlan device: creating vxlan device: setting up device cilium_vxlan: address already in use'

- id: cilium-address-gone
  source: https://github.com/cilium/cilium/issues/13451; https://github.com/cilium/cilium/issues/14437
  severity: warning
  site: [network]
  role: cause
  speakers: any
  patterns: 'drop (Stale or unroutable IP)'
  short_why: [2]
  en:
    title: Cilium is dropping packets to an IP address that belongs to no known pod
    why: Brief drops are normal when a pod is replaced. Persistent drops usually mean that a client has cached an old pod IP, or that Cilium does not manage the destination pod.
    fix: If the drops persist, check whether a pod has the destination IP. If so, check that it has a CiliumEndpoint. If not, restart the client and configure it to use the Service name.
  zh:
    title: Cilium 丢弃了发往不属于任何已知 Pod 的 IP 地址的数据包
    why: 更换 Pod 时短暂丢包属正常。如果持续丢包，通常是客户端缓存了旧的 Pod IP，或目标 Pod 不受 Cilium 管理。
    fix: 如果持续丢包，请检查是否有 Pod 使用该目标 IP。如果有，确认它有对应的 CiliumEndpoint；如果没有，重启客户端并让它改用 Service 名称。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'xx drop (Stale or unroutable IP) flow 0x0 to endpoint 0, ifindex 5, identity 4711->unknown: 10.0.1.2:40912 -> 10.0.2.3:53 udp'

- id: cilium-drop-noise
  source: https://github.com/cilium/cilium-cli/pull/2436; https://github.com/cilium/cilium/issues/18257
  severity: harmless
  site: [network]
  role: noise
  speakers: any
  unless: ['tcp SYN']
  patterns:
    - 'drop (Unsupported L3 protocol)'
    - 'drop (Unsupported L2 protocol)'
  samples:
    - 'xx drop (Unsupported L3 protocol) flow 0x0 to endpoint 0, ifindex 5, identity 4711->0: fe80::1 -> ff02::2 RouterSolicitation'

- id: cilium-connections-full
  source: unconfirmed
  severity: critical
  site: [network]
  role: cause
  speakers: any
  patterns: 'CT: Map insertion failed'
  en:
    title: Cilium cannot add entries to its connection tracking table on this node, so new connections are dropped
    why: Usually the table is filling up faster than garbage collection can free entries.
    fix: Find the pod that opens the most connections. Raise bpf.ctTcpMax and bpf.ctAnyMax, or bpf.mapDynamicSizeRatio. Resizing the maps can disrupt existing connections.
  zh:
    title: Cilium 无法向该节点的连接跟踪表添加条目，新连接被丢弃
    why: 通常是表的填充速度超过了垃圾回收释放条目的速度。
    fix: 找出打开连接最多的 Pod。调大 bpf.ctTcpMax 和 bpf.ctAnyMax，或 bpf.mapDynamicSizeRatio。调整映射大小可能中断现有连接。
  samples:
    - 'xx drop (CT: Map insertion failed) flow 0x0 to endpoint 0'

- id: network-policy-drops
  source: unconfirmed
  severity: warning
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'drop (Policy denied)'
    - 'Policy denied DROPPED'
    - 'policy-verdict:none … DENIED'
  en:
    title: a network policy is blocking this connection
    why: Once a policy selects a pod for ingress or egress, only explicitly allowed traffic passes in that direction.
    fix: If the connection is legitimate, allow it in a policy for the source, destination and port shown in the log line.
  zh:
    title: 网络策略阻止了该连接
    why: 只要有策略针对入站或出站选中某个 Pod，该方向上就只有明确允许的流量才能通过。
    fix: 如果该连接是正当的，请按日志行中的来源、目标和端口在策略中放行。
  samples:
    - 'xx drop (Policy denied) flow 0x0 to endpoint 1234, ifindex 5, identity 4711->8899: 10.0.1.2:40912 -> 10.0.2.3:8080 tcp SYN'

- id: weave-policy-drops
  source: weaveworks/weave npc/metrics/metrics.go
  severity: warning
  site: [network]
  role: cause
  speakers: any
  patterns: 'connection from {source} to {target} blocked by Weave NPC'
  en:
    title: 'Weave Net is blocking connections to {target}'
    why: No NetworkPolicy allows the traffic, or Weave Net has not yet added rules for a newly started pod.
    fix: If a NetworkPolicy selects the pod, allow the connection in it. Otherwise, restart the weave-net pod on that node.
  zh:
    title: 'Weave Net 正在阻止发往 {target} 的连接'
    why: 没有 NetworkPolicy 允许该流量，或 Weave Net 尚未为刚启动的 Pod 添加规则。
    fix: 如果有 NetworkPolicy 选中该 Pod，请在其中放行该连接；否则请重启该节点上的 weave-net Pod。
  next:
    - kubectl get networkpolicies -A
  samples:
    - 'UDP connection from 10.36.0.4:51220 to 10.44.0.2:53 blocked by Weave NPC.'

- id: cilium-routes-and-tunnel
  source: unconfirmed
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns: 'auto-direct-node-routes cannot be used with tunneling'
  en:
    title: Cilium cannot start because autoDirectNodeRoutes is incompatible with tunnel mode
    why: In tunnel mode (VXLAN or Geneve), nodes do not need direct routes to each other's pods.
    fix: 'Set `autoDirectNodeRoutes: false`. Alternatively, set `routingMode: native`, usually with `ipv4NativeRoutingCIDR`, if all nodes share a layer 2 network.'
  zh:
    title: Cilium 无法启动：autoDirectNodeRoutes 不能与隧道模式同时使用
    why: 使用隧道（VXLAN 或 Geneve）时，节点不需要指向其他节点 Pod 的路由。
    fix: '设置 `autoDirectNodeRoutes: false`；如果所有节点位于同一二层网络，也可以设置 `routingMode: native`，通常还需设置 `ipv4NativeRoutingCIDR`。'
  next:
    - kubectl get configmap cilium-config -n kube-system -o yaml
  samples:
    - 'level=fatal msg="auto-direct-node-routes cannot be used with tunneling. Packets must be routed through the tunnel device." subsys=daemon'

# The sandbox.

- id: sandbox-name-reserved
  source: containerd/containerd internal/cri/server/sandbox_run.go; containerd/containerd internal/cri/server/restart.go; cri-o/cri-o internal/lib/container_server.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'failed to reserve sandbox name "{sandbox}": name {name} is reserved for {id}'
    - 'error reserving pod name {sandbox} for id {id}'
  en:
    title: an earlier attempt to create the pod sandbox still holds its name
    why: That attempt is usually stuck on a slow CNI plugin or an overloaded disk.
    fix: Check the first FailedCreatePodSandBox event and the CNI agent on this node. If neither shows a cause, restart the container runtime.
  zh:
    title: 前一次创建 Pod 沙箱的尝试仍占用着其名称
    why: 那次尝试通常是因 CNI 插件缓慢或磁盘负载过高而卡住。
    fix: 查看最早的 FailedCreatePodSandBox 事件和该节点上的 CNI 代理。如果都看不出原因，请重启容器运行时。
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: ['failed to recover state']}
      certain: true
      en:
        title: containerd cannot start its CRI service because two stored sandboxes have the same name
        why: containerd reloads its sandboxes at startup and exits if it finds a duplicate. Restarting it does not help.
        fix: Drain the node. Start containerd with its CRI plugin temporarily disabled, remove the duplicate sandbox with `ctr -n k8s.io`, then enable the plugin again. Alternatively, replace the node.
      zh:
        title: 已保存的两个沙箱同名，containerd 无法启动其 CRI 服务
        why: containerd 启动时会重新加载沙箱，发现重名就会退出。重启无法解决。
        fix: 排空节点。临时禁用 CRI 插件后启动 containerd，用 `ctr -n k8s.io` 删除重复的沙箱，再重新启用该插件。也可以替换该节点。
      next:
        - node: journalctl -u containerd -n 50 --no-pager
          en: the name and ID of the duplicate sandbox
          zh: 重复沙箱的名称和 ID
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to reserve sandbox name "web-0_shop_0f7a_0": name "web-0_shop_0f7a_0" is reserved for "8d5e3f9c1b7a"'

- id: sandbox-timeout
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: critical
  site: [runtime]
  role: generic
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded'
    - 'Failed to create pod sandbox: … context deadline exceeded'
  unless: [cilium, failed to get sandbox image]
  en:
    title: creating the pod sandbox timed out
    why: Usually the CNI plugin is not responding, or the node's disk or CPU is overloaded.
    fix: Check the CNI agent pod on this node, then the node's load.
  zh:
    title: 创建 Pod 沙箱超时
    why: 通常是 CNI 插件没有响应，或节点的磁盘、CPU 负载过高。
    fix: 先检查该节点上的 CNI 代理 Pod，再检查节点的负载。
  next:
    - kubectl get pods -A -o wide
    - kubectl describe nodes
  samples:
    - 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: sandbox-runtime-ended
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: critical
  site: [kubelet, runtime]
  role: cause
  speakers: any
  patterns:
    - 'create pod sandbox: … code = Unavailable desc = transport is closing'
    - 'create pod sandbox: … code = Unavailable desc = error reading from server: EOF'
  en:
    title: a gRPC connection was lost while the pod sandbox was being created
    why: Usually containerd or CRI-O crashed or restarted. If the message names a CNI plugin, its agent may have restarted instead.
    fix: Ignore a single occurrence. If the error recurs, check the container runtime logs on this node.
  zh:
    title: 创建 Pod 沙箱时 gRPC 连接中断
    why: 通常是 containerd 或 CRI-O 崩溃或重启。如果消息中提到 CNI 插件，则可能是其代理重启了。
    fix: 只出现一次可以忽略。如果反复出现，请查看该节点上容器运行时的日志。
  next:
    - node: journalctl -u containerd -u crio -n 50 --no-pager
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unavailable desc = error reading from server: EOF'

- id: sandbox-disk-full
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … no space left on device'
  brief: [Node disk is full, 节点磁盘已满]
  en:
    title: 'the node cannot create the pod sandbox: no space left on device'
    why: Usually a filesystem has run out of space or inodes. Kernel limits on cgroups, mounts or namespaces produce the same error.
    fix: Free up space on the full filesystem. On a disk, start with unused images and large logs; /run is a separate tmpfs. If no filesystem is full, drain and reboot the node.
  zh:
    title: 节点无法创建 Pod 沙箱：设备上没有剩余空间
    why: 通常是文件系统的空间或 inode 已用尽。达到内核对 cgroup、挂载或命名空间数量的限制时，也会出现同样的错误。
    fix: 在已满的文件系统上释放空间。如果是磁盘，先清理未使用的镜像和大日志；/run 是独立的 tmpfs。如果没有文件系统已满，请排空并重启节点。
  next:
    - node: df -h; df -i
      en: which filesystem is out of space or inodes
      zh: 哪个文件系统的空间或 inode 已用尽
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: mkdir /run/containerd/io.containerd.runtime.v2.task/k8s.io/8d5e: no space left on device'

- id: sandbox-no-resolv-conf
  source: kubernetes/kubernetes pkg/kubelet/network/dns/dns.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … open {file}resolv.conf: no such file or directory'
    - 'open /run/systemd/resolve/resolv.conf: no such file or directory'
  en:
    title: the resolv.conf file used for pod DNS is missing on the node
    why: Usually the kubelet is configured to use the systemd-resolved file, but that service is not running on this node.
    fix: Start systemd-resolved, or set resolvConf in /var/lib/kubelet/config.yaml to an existing file such as /etc/resolv.conf and restart the kubelet. The file must not list a loopback nameserver.
  zh:
    title: 节点上缺少用于 Pod DNS 的 resolv.conf
    why: 通常是 kubelet 配置为使用 systemd-resolved 的文件，而该服务没有在此节点上运行。
    fix: 启动 systemd-resolved，或把 /var/lib/kubelet/config.yaml 中的 resolvConf 改为已存在的文件（如 /etc/resolv.conf）并重启 kubelet。该文件不能使用回环地址作为 nameserver。
  next:
    - node: systemctl status systemd-resolved
      en: whether systemd-resolved is running
      zh: 该服务是否在运行
  samples:
    - 'Failed to create pod sandbox: open /run/systemd/resolve/resolv.conf: no such file or directory'

- id: sandbox-refused
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: any
  patterns:
    - 'create pod sandbox: {reason...}'
    - 'create pod sandbox: … desc = {reason...}'
    - 'create pod sandbox'
  en:
    title: the node cannot create the pod's sandbox
    why: 'Reported error: {reason|not included here, so check the pod''s events}.'
    fix: 'If the error mentions a CNI plugin, read the log of that plugin''s agent pod on this node. Otherwise read the journal of the container runtime there.'
  zh:
    title: 节点无法创建 Pod 的沙箱
    why: '报告的错误：{reason|此处未包含，请查看 Pod 的事件}。'
    fix: '如果报错提到 CNI 插件，查看该节点上此插件代理 Pod 的日志。否则查看该节点上容器运行时的日志。'
  next:
    - kubectl describe {object}
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="kindnet" failed (add): no route'

- id: sandbox-netns-gone
  source: containerd/containerd internal/cri/server/sandbox_run.go; containernetworking/plugins pkg/ns/ns_linux.go
  severity: warning
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'failed to open netns "{netns}": failed to Statfs'
    - 'failed to Statfs "{netns}": no such file or directory'
    - 'failed to create network namespace for sandbox'
  en:
    title: the pod sandbox's network namespace is missing or cannot be created
    why: A missing namespace usually belongs to a sandbox that was already removed, and the kubelet retries with a new one. Creation can fail because of kernel limits or missing privileges.
    fix: No action is needed if the pod is now running. If a namespace cannot be created, fix the error at the end of the message. If it keeps disappearing, restart the container runtime on the node.
  zh:
    title: Pod 沙箱的网络命名空间已消失或无法创建
    why: 网络命名空间缺失，通常是因为对应的沙箱已被删除，kubelet 会用新的沙箱重试。创建失败则可能是因为内核限制或权限不足。
    fix: 如果 Pod 已经运行，则无需处理。如果无法创建命名空间，请修复消息末尾的错误。如果它反复消失，请重启节点的容器运行时。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'plugin type="calico" failed (add): failed to open netns "/var/run/netns/cni-5a1c": failed to Statfs "/var/run/netns/cni-5a1c": no such file or directory'

- id: sandbox-changed
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: info
  site: [runtime]
  role: state
  tags: [guesses]
  speakers: any
  patterns:
    - 'Pod sandbox changed, it will be killed and re-created'
  en:
    title: the pod sandbox is being recreated, which restarts the containers and may change the pod IP
    why: A single occurrence is normal after a node or container runtime restart.
    fix: No action is needed if the pod is running. If the event recurs, check for FailedCreatePodSandBox events.
  zh:
    title: 正在重建 Pod 沙箱，容器将重启，Pod IP 可能改变
    why: 节点或容器运行时重启后出现一次属于正常。
    fix: Pod 正常运行时无需处理。如果反复出现，请查看 FailedCreatePodSandBox 事件。
  next:
    - kubectl get events{all} --field-selector reason=FailedCreatePodSandBox
  samples:
    - 'Pod sandbox changed, it will be killed and re-created.'

# What the agents log.

- id: calico-starting
  source: projectcalico/calico node/pkg/health/health.go
  severity: info
  site: [network]
  role: state
  speakers: any
  patterns:
    - 'Readiness probe failed: … calico/node is not ready: felix is not ready: {reason...}'
    - 'Liveness probe failed: … calico/node is not ready: felix is not ready: {reason...}'
    - 'calico/node is not ready: felix is not ready: {reason...}'
    - 'calico/node is not ready: BIRD is not ready: Error querying BIRD'
    - 'calico/node is not ready: BIRD is not ready: Failed to stat'
  en:
    title: a Calico component (Felix or BIRD) is not ready on this node
    why: This is normal for about a minute after calico-node starts. If it persists, pod networking on the node may not work.
    fix: No action is needed if calico-node is now ready. Otherwise, check its logs.
  zh:
    title: 该节点上的 Calico 组件（Felix 或 BIRD）未就绪
    why: calico-node 启动后约一分钟内属正常。如果持续出现，该节点的 Pod 网络可能无法工作。
    fix: calico-node 已就绪时无需处理，否则请查看其日志。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Readiness probe failed: calico/node is not ready: felix is not ready: Get "http://localhost:9099/readiness": dial tcp 127.0.0.1:9099: connect: connection refused'

- id: calico-iptables-failed
  source: projectcalico/calico felix/iptables/table.go; projectcalico/calico felix/routerule/route_rule.go
  severity: critical
  site: [network]
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to program iptables, loading diags before panic. error={reason...}'
    - 'Failed to program iptables, loading diags before panic'
    - 'Failed to list routing rules, retrying... error=operation not supported'
  en:
    title: Calico cannot program iptables or routing rules on this node
    why: Usually the kernel lacks a module or option that Calico needs, or the legacy and nftables iptables backends are mixed.
    fix: Run `iptables-save` on the node, or `ip rule` for routing rules. If it fails, load the missing modules or use a kernel that includes them. If it warns about legacy tables, switch to a single backend.
  zh:
    title: Calico 无法在该节点上写入 iptables 或路由规则
    why: 通常是内核缺少 Calico 所需的模块或选项，或混用了 iptables 的 legacy 与 nftables 后端。
    fix: 在节点上执行 `iptables-save`；如果是路由规则，则执行 `ip rule`。如果失败，请加载缺少的模块或换用包含这些模块的内核。如果提示存在 legacy 表，请统一使用一种后端。
  next:
    - node: iptables-save | head
      en: errors or warnings about legacy tables
      zh: 错误，或关于 legacy 表的警告
  samples:
    - 'Failed to program iptables, loading diags before panic. error=exit status 1 ipVersion=0x4 table="nat"'

- id: calico-usage-report
  source: projectcalico/calico felix/usagerep/usagerep.go
  severity: harmless
  site: [network]
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'Failed to report usage/get deprecation warnings'
  en:
    title: 'Calico could not send its usage report'
    why: Usage reporting does not affect networking.
    fix: No action is needed.
  zh:
    title: Calico 未能发送使用情况报告
    why: 网络功能不受影响。
    fix: 无需处理。
  samples:
    - 'Failed to report usage/get deprecation warnings. error=Get https://usage.projectcalico.org/UsageCheck/calicoVersionCheck?size=3: x509: failed to load system roots and no roots provided'

- id: calico-no-bgp
  source: projectcalico/calico node/pkg/health/health.go
  severity: critical
  site: [network]
  role: cause
  speakers: any
  signal: bgp-not-established
  superseded_by: bgp-not-established
  patterns:
    - 'BIRD is not ready: BGP not established with {peers...}'
    - 'bird: Mesh_{peers}: Socket error: No route to host'
  brief: [No BGP session, 没有 BGP 会话]
  en:
    title: 'Calico on this node has no BGP session with {peers}'
    why: Usually a firewall blocks TCP port 179, Calico detected the wrong interface, or the peer is down or still starting.
    fix: Check that the peer is up and that TCP port 179 is open between the nodes. If the listed addresses are not the node IPs, set IP_AUTODETECTION_METHOD.
  zh:
    title: '该节点上的 Calico 与 {peers} 之间没有 BGP 会话'
    why: 通常是防火墙阻断了 TCP 179 端口、Calico 选错了网络接口，或对端已停止、仍在启动。
    fix: 确认对端正在运行，且节点之间已放行 TCP 179 端口。如果列出的地址不是节点 IP，请设置 IP_AUTODETECTION_METHOD。
  next:
    - kubectl get nodes -o wide
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Readiness probe failed: calico/node is not ready: BIRD is not ready: BGP not established with 10.0.0.13,10.0.0.14'

- id: calico-rpf-loose
  source: https://github.com/projectcalico/felix/pull/1322; https://github.com/projectcalico/libcalico-go/pull/1181
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  matches_info: true
  patterns: 'Kernel''s RPF check is set to ''loose'' … This would allow endpoints to spoof'
  en:
    title: calico-node exits because the node's rp_filter is 2 (loose)
    why: Loose mode would let pods spoof source addresses, so older Calico releases refuse to start. Some distributions, such as Ubuntu 20.04, use it by default.
    fix: Set net.ipv4.conf.all.rp_filter to 1 on the node, or upgrade Calico. FELIX_IGNORELOOSERPF=true skips the check but allows spoofing, so use it only on test clusters.
  zh:
    title: calico-node 退出：节点的 rp_filter 为 2（loose）
    why: loose 模式会让 Pod 能够伪造源地址，因此旧版 Calico 拒绝启动。Ubuntu 20.04 等发行版默认使用该模式。
    fix: 在节点上将 net.ipv4.conf.all.rp_filter 设为 1，或升级 Calico。FELIX_IGNORELOOSERPF=true 可跳过检查，但会允许地址伪造，只应用于测试集群。
  next:
    - node: sysctl net.ipv4.conf.all.rp_filter
      en: the current value
      zh: 当前值
  samples:
    - 'Kernel''s RPF check is set to ''loose''.  This would allow endpoints to spoof their IP address.'

- id: calico-typha-unreachable
  source: projectcalico/calico felix/daemon/daemon.go; projectcalico/calico typha/pkg/syncclientutils/startsyncerclient.go
  severity: critical
  site: [network]
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to connect to Typha'
  en:
    title: Calico on this node cannot connect to Typha, its datastore proxy
    why: Usually a firewall blocks TCP port 5473, or no calico-typha pod is running. Expired or mismatched TLS certificates also cause this error.
    fix: Open TCP port 5473 between the nodes, and check the calico-typha pods. For a TLS error, check the certificates of Typha and calico-node.
  zh:
    title: 该节点上的 Calico 无法连接 Typha（其数据存储代理）
    why: 通常是防火墙阻断了 TCP 5473 端口，或没有 calico-typha Pod 在运行。TLS 证书过期或不匹配也会导致此错误。
    fix: 在节点之间放行 TCP 5473 端口，并检查 calico-typha Pod。如果是 TLS 错误，请检查 Typha 和 calico-node 的证书。
  next:
    - kubectl get pods -A -l k8s-app=calico-typha -o wide
  samples:
    - 'Failed to connect to Typha, giving up after timeout'

- id: calico-address-conflict
  source: projectcalico/calico node/pkg/lifecycle/startup/startup.go
  severity: critical
  site: [network]
  role: cause
  speakers: any
  patterns:
    - "Calico node '{other}' is already using the IPv4 address {ip}"
  en:
    title: 'this node and the Calico node {other} both claim the IP address {ip}'
    why: Usually a node rejoined under a different name or reused an old node's IP, or Calico detected an interface that has the same address on every node.
    fix: 'If {other} no longer exists, delete its Node object. Otherwise, set IP_AUTODETECTION_METHOD to the correct interface.'
  zh:
    title: 两个 Calico 节点使用了同一地址 {ip}：本节点和 {other}
    why: 通常是节点以新名称重新加入、复用了旧节点的 IP，或 Calico 选中了在每个节点上地址都相同的接口。
    fix: '如果 {other} 已不存在，请删除它的 Node 对象；否则将 IP_AUTODETECTION_METHOD 设为正确的接口。'
  next:
    - kubectl get nodes -o wide
  samples:
    - "startup/startup.go 983: Calico node 'node-2' is already using the IPv4 address 10.0.0.12."

- id: calico-unknown-peer
  source: unconfirmed
  severity: warning
  site: [network]
  role: cause
  speakers: any
  patterns: 'Unexpected connect from unknown address {address}'
  en:
    title: 'BIRD rejected a BGP connection from {address}, which is not a configured peer'
    why: Often this is a node whose calico-node detected the address of a different interface.
    fix: Compare the address with `calicoctl get nodes -o wide`. If nodes have multiple interfaces, set IP_AUTODETECTION_METHOD.
  zh:
    title: 'BIRD 拒绝了来自 {address} 的 BGP 连接，该地址不是已配置的对等体'
    why: 常见情况是某个节点的 calico-node 选用了另一块网卡的地址。
    fix: 与 `calicoctl get nodes -o wide` 中的地址对照。如果节点有多块网卡，设置 IP_AUTODETECTION_METHOD。
  samples:
    - 'bird: BGP: Unexpected connect from unknown address 10.2.0.1 (port 40912)'

- id: calico-no-interface
  source: projectcalico/calico node/pkg/lifecycle/startup/startup.go; projectcalico/calico node/pkg/lifecycle/startup/autodetection/autodetection_methods.go
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Unable to auto-detect an IPv4 address'
    - "Couldn't autodetect an IPv4 address"
  en:
    title: Calico cannot auto-detect an IPv4 address on this node
    why: No interface with an IPv4 address matches IP_AUTODETECTION_METHOD. calico-node exits unless it has a previously stored address.
    fix: Set IP_AUTODETECTION_METHOD to an interface that every node has, or to `kubernetes-internal-ip` to use the Node's internal IP.
  zh:
    title: Calico 无法自动检测该节点的 IPv4 地址
    why: 没有任何带 IPv4 地址的接口符合 IP_AUTODETECTION_METHOD。除非之前保存过地址，否则 calico-node 会退出。
    fix: 将 IP_AUTODETECTION_METHOD 设为每个节点都有的接口，或设为 `kubernetes-internal-ip` 以使用 Node 的内部 IP。
  next:
    - kubectl get nodes -o wide
  samples:
    - 'Unable to auto-detect an IPv4 address using interface regexes [eth.*]: no valid host interfaces found'

- id: flannel-no-subnet
  source: flannel-io/flannel pkg/subnet/kube/kube.go; flannel-io/flannel Documentation/troubleshooting.md
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns: 'failed to acquire lease: node "{node}" pod cidr not assigned'
  en:
    title: flannel exits because its node has no podCIDR
    why: kube-controller-manager assigns pod CIDRs only when --allocate-node-cidrs and --cluster-cidr are set and the range has room for another node.
    fix: Run kube-controller-manager with --allocate-node-cidrs=true, and set --cluster-cidr to the Network in flannel's ConfigMap. If other nodes have a pod CIDR, check whether the range is exhausted.
  zh:
    title: flannel 退出：其节点没有 Pod 地址段（podCIDR）
    why: 只有设置了 --allocate-node-cidrs 和 --cluster-cidr，且地址段还能容纳新节点时，kube-controller-manager 才会分配 Pod CIDR。
    fix: 为 kube-controller-manager 设置 --allocate-node-cidrs=true，并将 --cluster-cidr 设为 flannel 的 ConfigMap 中的 Network。如果其他节点有 Pod CIDR，请检查地址段是否已用尽。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR
      en: which nodes have a pod CIDR
      zh: 哪些节点有 Pod CIDR
  samples:
    - 'Error registering network: failed to acquire lease: node "node-1" pod cidr not assigned'

- id: flannel-no-interface
  source: flannel-io/flannel main.go; flannel-io/flannel pkg/ipmatch/match.go
  severity: critical
  site: [network]
  role: cause
  speakers: any
  patterns:
    - 'Failed to find any valid interface to use: {reason...}'
    - Failed to find interface to use that matches the interfaces and/or regexes provided
  en:
    title: flannel exits because it cannot find a network interface to use
    why: Usually the node has no default route, no interface matches --iface or --iface-regex, or the interface has no address in an enabled IP family (IPv4 or IPv6).
    fix: Add a default route on the node for each enabled IP family, or set --iface to an interface that exists and has an address on every node.
  zh:
    title: flannel 退出：找不到可用的网卡
    why: 通常是节点没有默认路由、没有网卡符合 --iface 或 --iface-regex，或网卡缺少已启用的 IP 协议族（IPv4 或 IPv6）的地址。
    fix: 在节点上为每个已启用的 IP 协议族添加默认路由，或用 --iface 指定每个节点都有且配有地址的网卡。
  next:
    - node: 'ip route; ip -br address'
      en: the default route and the interfaces
      zh: 默认路由和网卡
  samples:
    - 'Failed to find any valid interface to use: failed to get default interface: unable to find default route'
    - Failed to find interface to use that matches the interfaces and/or regexes provided

- id: flannel-old-address
  source: https://github.com/flannel-io/flannel/pull/1401; https://github.com/flannel-io/flannel/issues/1018
  severity: critical
  site: [network]
  role: cause
  speakers: any
  patterns: 'has incompatible addresses. Remove additional addresses and try again'
  short_why: [1, 2]
  en:
    title: flannel cannot start because its interface has unexpected IP addresses
    why: The interface has more than one address, which older flannel releases reject. Often a DHCP client such as dhcpcd added one, or an old address was left behind.
    fix: Run `ip link delete flannel.1` on the node and restart flannel to recreate the interface. Pod traffic to other nodes is interrupted until then. If the error recurs, exclude the interface from DHCP or upgrade flannel.
  zh:
    title: flannel 的接口上有非预期的 IP 地址，flannel 无法启动
    why: 该接口有多个地址，旧版 flannel 不接受这种情况。常见原因是 dhcpcd 等 DHCP 客户端添加了地址，或残留了旧地址。
    fix: 在节点上执行 `ip link delete flannel.1`，并重启 flannel 以重建该接口。在此之前，跨节点的 Pod 流量会中断。如果再次出现，请让 DHCP 排除该接口，或升级 flannel。
  next:
    - node: ip address show flannel.1
      en: the addresses on the interface
      zh: 该接口现有的地址
  samples:
    - 'Error registering network: failed to configure interface flannel.1: failed to ensure address of interface flannel.1: link has incompatible addresses. Remove additional addresses and try again'

- id: flannel-no-vxlan
  source: flannel-io/flannel main.go; flannel-io/flannel Documentation/backends.md
  severity: critical
  site: [network]
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'Error registering network: operation not supported'
    - 'failed to create vxlan interface: operation not supported'
    - 'flannel exited: operation not supported'
  en:
    title: flannel cannot start because the node's kernel does not support its backend, usually VXLAN
    why: Usually the vxlan module is missing. Some minimal kernels omit it, such as Ubuntu 21.10 and 22.04 on the Raspberry Pi.
    fix: Install the extra kernel modules package (linux-modules-extra-raspi on those releases) and reboot the node.
  zh:
    title: flannel 无法启动：节点内核不支持其后端（通常是 VXLAN）
    why: 通常是缺少 vxlan 模块。一些精简内核不含该模块，例如树莓派上的 Ubuntu 21.10 和 22.04。
    fix: 安装额外内核模块的软件包（上述版本为 linux-modules-extra-raspi），然后重启节点。
  next:
    - node: modprobe vxlan
      en: whether the vxlan module loads
      zh: vxlan 模块能否加载
  samples:
    - 'Error registering network: operation not supported'

- id: network-no-pod-cidr
  source: kubernetes/kubernetes pkg/controller/nodeipam/node_ipam_controller.go; Mirantis/cri-dockerd network/kubenet/kubenet_linux.go
  severity: critical
  site: [network]
  role: cause
  speakers: any
  superseded_by: node-pod-cidr-missing
  patterns:
    - 'required IPv4 PodCIDR not available'
    - 'Failed to get pod CIDR from node spec'
    - 'node.Spec.PodCIDR not set for node: {node}'
    - 'mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size'
    - 'Kubenet does not have netConfig'
  short_why: [2]
  brief: [No pod CIDR, 没有 Pod CIDR]
  en:
    title: no pod CIDR (podCIDR) is available for the node
    why: By default, kube-controller-manager gives each node a /24 from --cluster-cidr (podSubnet in kubeadm), and exits if the range is smaller than that. Unless the node has only just joined or restarted, allocation is usually disabled or the range is too small.
    fix: Run kube-controller-manager with --allocate-node-cidrs=true and a --cluster-cidr large enough for all nodes, such as a /16. With Cilium's cluster-pool IPAM, check cilium-operator instead, since it assigns the CIDRs.
  zh:
    title: 节点没有可用的 Pod 地址段（podCIDR）
    why: 默认情况下，kube-controller-manager 从 --cluster-cidr（kubeadm 中为 podSubnet）为每个节点分配一个 /24；整个地址段比这还小时，它会退出。除非节点刚刚加入或重启，否则通常是没有启用分配，或地址段太小。
    fix: 为 kube-controller-manager 设置 --allocate-node-cidrs=true，以及能容纳所有节点的 --cluster-cidr，例如 /16。使用 Cilium 的 cluster-pool IPAM 时，CIDR 由 cilium-operator 分配，请改为检查它。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR
      en: which nodes have a pod CIDR
      zh: 哪些节点有 Pod CIDR
  samples:
    - 'level=warning msg="Waiting for k8s node information" error="required IPv4 PodCIDR not available" subsys=k8s'

- id: flannel-no-config
  source: flannel-io/flannel main.go
  severity: critical
  site: [network]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Couldn''t fetch network config: {reason...}'
    - 'Failed to retrieve network config: {reason...}'
    - 'Failed to create SubnetManager: {reason...}'
    - 'Failed to acquire subnet: {number}: {reason...}'
  short_why: [2]
  en:
    title: flannel cannot load its configuration or subnet information
    why: 'Until it can, flannel cannot set up or update the node''s pod network. flannel reads its settings from its ConfigMap and the API server, or from the etcd key /coreos.com/network/config. It reports: {reason}.'
    fix: In Kubernetes, check that the API server is reachable, that net-conf.json is valid, and that flannel's RBAC rules are applied. With etcd, check that it is reachable and has that key. Old flannel releases use the v2 API, which requires --enable-v2 on etcd 3.4 and 3.5.
  zh:
    title: flannel 无法加载其配置或子网信息
    why: '在此之前，flannel 无法建立或更新该节点的 Pod 网络。flannel 从其 ConfigMap 和 API Server，或 etcd 的键 /coreos.com/network/config 读取配置。它报告：{reason}。'
    fix: 在 Kubernetes 中，确认能访问 API Server、net-conf.json 有效，且已应用 flannel 的 RBAC 规则。使用 etcd 时，确认能访问它且该键存在。旧版 flannel 使用 v2 API，etcd 3.4 和 3.5 需要 --enable-v2 才提供该 API。
  samples:
    - 'Couldn''t fetch network config: 100: Key not found (/coreos.com) [4]'

- id: flannel-wrong-range
  source: flannel-io/flannel pkg/subnet/kube/kube.go
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'specified in the flannel net config doesn''t contain "{range}" PodCIDR of the "{node}" node'
  en:
    title: 'the pod CIDR {range} of {node} is outside flannel''s configured network'
    why: The standard flannel manifest uses 10.244.0.0/16.
    fix: Set Network in the kube-flannel-cfg ConfigMap to the cluster's pod CIDR, and restart the flannel pods.
  zh:
    title: '{node} 的 Pod 地址段 {range} 不在 flannel 的网络范围内'
    why: flannel 的标准清单使用 10.244.0.0/16。
    fix: 把 ConfigMap kube-flannel-cfg 中的 Network 改为集群的 Pod 地址段，并重启 flannel Pod。
  next:
    - kubectl get configmap -A -l app=flannel -o yaml
  samples:
    - 'subnet "10.244.0.0/16" specified in the flannel net config doesn''t contain "10.42.1.0/24" PodCIDR of the "node-1" node'

- id: flannel-no-br-netfilter
  source: flannel-io/flannel main.go
  severity: critical
  site: [network]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Failed to check br_netfilter: {reason...}'
    - 'stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory'
  brief: [br_netfilter is not loaded, 未加载 br_netfilter]
  en:
    title: the br_netfilter kernel module is not loaded on this node
    why: Without this module, bridged pod traffic bypasses iptables, and flannel does not start.
    fix: Run `modprobe br_netfilter`, add the module to a file in /etc/modules-load.d, and set net.bridge.bridge-nf-call-iptables=1.
  zh:
    title: 该节点没有加载内核模块 br_netfilter
    why: 没有该模块，经过网桥的 Pod 流量会绕过 iptables，flannel 也不会启动。
    fix: 执行 `modprobe br_netfilter`，将该模块写入 /etc/modules-load.d 下的文件，并设置 net.bridge.bridge-nf-call-iptables=1。
  next:
    - node: lsmod
      en: which modules are loaded
      zh: 已加载的模块
  samples:
    - 'Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory'

- id: aws-node-no-api
  source: aws/amazon-vpc-cni-k8s cmd/aws-k8s-agent/main.go; aws/amazon-vpc-cni-k8s pkg/k8sapi/k8sutils.go
  severity: critical
  role: wrapper
  speakers: any
  covers: [answer-too-late, time-limit-passed]
  patterns:
    - 'Failed to check API server connectivity: {reason...}'
    - 'Unable to reach API Server, Get "{url}": {reason...}'
    - 'Unable to reach API Server, {reason...}'
    - 'error communicating with apiserver'
  programs: [aws-node, aws-vpc, ipamd]
  short_why: [2]
  en:
    title: aws-node cannot reach the API server
    why: aws-node may be unable to assign pod IP addresses. Usually kube-proxy is not running on the node, so the API server's Service IP does not work, or a security group blocks port 443.
    fix: Check kube-proxy on this node and the security groups between the node and the control plane. For a TLS or authentication error, check the cluster CA and the aws-node service account instead.
  zh:
    title: aws-node 无法访问 API Server
    why: aws-node 可能无法分配 Pod IP 地址。通常是节点上没有运行 kube-proxy，导致 API Server 的 Service IP 不通，或安全组拦截了 443 端口。
    fix: 检查该节点上的 kube-proxy，以及节点与控制平面之间的安全组。如果是 TLS 或认证错误，请改为检查集群 CA 和 aws-node 的服务账号。
  next:
    - kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide
  samples:
    - 'Unable to reach API Server, Get "https://10.100.0.1:443/version?timeout=5s": context deadline exceeded'
