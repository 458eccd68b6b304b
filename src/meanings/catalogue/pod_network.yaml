# The network of pods: sandboxes and their plugins.
# docs/meanings.md describes the format.

# The agent of the pod network does not answer on the node.

- id: cni-calico-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'stat /var/lib/calico/nodename: no such file or directory'
    - 'check that the calico/node container is running and has mounted /var/lib/calico'
  en:
    title: calico-node does not run on this node, so no pod there gets a network
    why: Its pod is missing, crashes, or is not ready yet.
    fix: Look at the calico-node pod of this node and its log.
  zh:
    title: calico-node 没有在该节点上运行，Pod 无法获得网络
    why: 它的 Pod 缺失、崩溃或尚未就绪。
    fix: 查看该节点上的 calico-node Pod 及其日志。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e3f9c1b7a": plugin type="calico" failed (add): stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/'

- id: cni-calico-unauthorized
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error getting ClusterInformation: connection is unauthorized: Unauthorized'
    - 'error getting ClusterInformation: connection is unauthorized'
  unless: 'is forbidden'
  en:
    title: the API server refuses the token of the Calico plugin on this node
    why: It has expired, because calico-node hangs or does not run, or the cluster has new keys.
    fix: Restart the calico-node pod of this node; it writes a new kubeconfig for the plugin.
  zh:
    title: API 服务器拒绝了该节点上 Calico 插件的令牌
    why: calico-node 卡住或没有运行，或集群更换了密钥，因此令牌已失效。
    fix: 重启该节点上的 calico-node Pod，它会为插件写入新的 kubeconfig。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e3f9c1b7a": plugin type="calico" failed (add): error getting ClusterInformation: connection is unauthorized: Unauthorized'

- id: cni-calico-locked
  severity: critical
  role: cause
  speakers: any
  patterns: 'Calico is currently not ready to process requests'
  en:
    title: Calico's datastore is locked, so no new pod gets a network
    why: A migration or update locks it and has not ended.
    fix: Finish the migration, then run `calicoctl datastore migrate unlock`.
  zh:
    title: Calico 的数据存储已锁定，新 Pod 无法获得网络
    why: 迁移或升级会将其锁定，而该过程尚未结束。
    fix: 完成迁移，然后执行 `calicoctl datastore migrate unlock`。
  next:
    - kubectl get clusterinformations.crd.projectcalico.org default -o yaml
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): Calico is currently not ready to process requests'

- id: cni-calico-settings-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error getting ClusterInformation: resource does not exist: ClusterInformation(default)'
  en:
    title: Calico's own settings are not in the cluster, so no pod gets a network
    why: calico-node writes them when it starts. It has never run, or Calico was removed and its plugin stayed on the node.
    fix: Start calico-node. If another network replaces Calico, delete Calico's files in /etc/cni/net.d on each node.
  zh:
    title: 集群中没有 Calico 自身的配置，Pod 无法获得网络
    why: 该配置由 calico-node 在启动时写入。它从未运行，或 Calico 已被移除而插件仍留在节点上。
    fix: 启动 calico-node。如果已改用其他网络，请在每个节点上删除 /etc/cni/net.d 中 Calico 的文件。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: resource does not exist: ClusterInformation(default) with error: clusterinformations.crd.projectcalico.org "default" not found'

- id: cni-kubeconfig-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'stat /etc/cni/net.d/{file}kubeconfig: no such file or directory'
    - 'open /etc/cni/net.d/{file}kubeconfig: no such file or directory'
  en:
    title: 'the network plugin cannot log in to the API server: its kubeconfig is missing on this node'
    why: The plugin's own pod writes that file to /etc/cni/net.d. It does not run here, or the plugin was removed and its configuration stayed.
    fix: Restart the plugin's pod of this node. If the plugin is no longer used, delete its other files in /etc/cni/net.d.
  zh:
    title: 网络插件无法登录 API 服务器：该节点上缺少它的 kubeconfig
    why: 该文件由插件自己的 Pod 写入 /etc/cni/net.d。该 Pod 没有在此运行，或插件已被移除而配置仍在。
    fix: 重启该节点上插件的 Pod。如果不再使用该插件，请删除 /etc/cni/net.d 中它的其他文件。
  next:
    - kubectl get pods -A -o wide
    - node: ls -l /etc/cni/net.d
      en: which plugins are configured
      zh: 配置了哪些插件
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error building K8s client config: stat /etc/cni/net.d/calico-kubeconfig: no such file or directory'

- id: cni-cilium-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to connect to Cilium agent: {reason...}'
    - 'unable to connect to Cilium daemon: {reason...}'
    - 'failed to create cilium agent client after'
    - 'dial unix /var/run/cilium/cilium.sock'
  en:
    title: the Cilium agent does not run on this node, so no pod there gets a network
    why: The cilium pod is missing, crashes, or still starts.
    fix: Look at the cilium pod of this node and its log.
  zh:
    title: Cilium 代理没有在该节点上运行，Pod 无法获得网络
    why: cilium Pod 缺失、崩溃或仍在启动。
    fix: 查看该节点上的 cilium Pod 及其日志。
  next:
    - kubectl get pods -A -l k8s-app=cilium -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="cilium-cni" name="cilium" failed (add): unable to connect to Cilium agent: failed to create cilium agent client after 30.000000 seconds timeout: Get "http://localhost/v1/config": dial unix /var/run/cilium/cilium.sock: connect: no such file or directory'

- id: cni-flannel-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'
    - 'open /run/flannel/subnet.env: no such file or directory'
  en:
    title: flannel has not started on this node, so no pod there gets a network
    why: Its pod is missing or crashes, often because the node has no pod CIDR.
    fix: Read the log of the flannel pod of this node.
  zh:
    title: flannel 没有在该节点上启动，Pod 无法获得网络
    why: 它的 Pod 缺失或崩溃，常见原因是节点没有 Pod CIDR。
    fix: 查看该节点上 flannel Pod 的日志。
  next:
    - kubectl get pods -A -l app=flannel -o wide
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR
      en: whether every node has a pod CIDR
      zh: 各节点是否有 Pod CIDR
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="flannel" failed (add): loadFlannelSubnetEnv failed: open /run/flannel/subnet.env: no such file or directory'

- id: cni-weave-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to allocate IP address: Post "http://127.0.0.1:6784/{path}": dial tcp 127.0.0.1:6784: connect: connection refused'
    - 'dial tcp 127.0.0.1:6784: connect: connection refused'
  en:
    title: Weave Net is down on this node, so no pod there gets an address
    why: Its pod is missing, crashes, or still starts.
    fix: Look at the weave-net pod of this node and its log.
  zh:
    title: 该节点上的 Weave Net 没有运行，Pod 无法获得地址
    why: 它的 Pod 缺失、崩溃或仍在启动。
    fix: 查看该节点上的 weave-net Pod 及其日志。
  next:
    - kubectl get pods -n kube-system -l name=weave-net -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="weave-net" name="weave" failed (add): unable to allocate IP address: Post "http://127.0.0.1:6784/ip/8d5e3f9c1b7a": dial tcp 127.0.0.1:6784: connect: connection refused'

- id: weave-peer-lost
  severity: warning
  role: wrapper
  speakers: any
  matches_info: true
  patterns:
    - 'connection shutting down due to error: {reason...}'
    - 'connection shutting down due to error during handshake: {reason...}'
  unless: ['connect to ourself', 'Multiple connections', 'seeded by different peers']
  en:
    title: 'Weave Net lost its connection to another node: {reason}'
    why: Pods on the two nodes may not reach each other. A node that was just removed or restarted is normal.
    fix: Open TCP 6783 and UDP 6783-6784 between the nodes.
  zh:
    title: Weave Net 与另一节点的连接中断：{reason}
    why: 两个节点上的 Pod 可能无法互通。如果节点刚被移除或重启，则属于正常。
    fix: 在节点之间放行 TCP 6783 和 UDP 6783-6784。
  samples:
    - '->[10.0.0.12:6783|1e:96:3e:2b:11:b5(node-2)]: connection shutting down due to error: read tcp4 10.0.0.11:6783->10.0.0.12:40112: read: connection reset by peer'

- id: weave-seeded-apart
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns: 'IP allocation was seeded by different peers'
  en:
    title: the nodes form two Weave networks that do not join, so pods on one side do not reach the other
    why: Some nodes started without reaching the others and gave out addresses of their own.
    fix: On the smaller side, drain each node, delete /var/lib/weave/weave-netdata.db and reboot. First open TCP 6783 and UDP 6783-6784 between all nodes, or it happens again.
  zh:
    title: 节点分成了两个无法合并的 Weave 网络，两侧的 Pod 无法互通
    why: 一部分节点启动时无法访问其他节点，便自行开始分配地址。
    fix: 先在所有节点之间放行 TCP 6783 和 UDP 6783-6784，否则会再次发生。然后在节点较少的一侧，逐个腾空（drain）节点，删除 /var/lib/weave/weave-netdata.db 并重启。
  next:
    - kubectl get pods -n kube-system -l name=weave-net -o wide
  samples:
    - '->[10.0.0.12:6783|1e:96:3e:2b:11:b5(node-2)]: connection shutting down due to error: IP allocation was seeded by different peers (received: [1e:96:3e:2b:11:b5(node-2)], ours: [de:4a:ad:fe:82:e2])'

- id: cni-antrea-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'dial unix /var/run/antrea/cni.sock'
  en:
    title: the Antrea agent does not run on this node, so no pod there gets a network
    why: Without the kernel module openvswitch the agent does not start.
    fix: Look at the antrea-agent pod of this node and at the logs of its two containers.
  zh:
    title: Antrea 代理没有在该节点上运行，Pod 无法获得网络
    why: 缺少内核模块 openvswitch 时代理无法启动。
    fix: 查看该节点上的 antrea-agent Pod 及其两个容器的日志。
  next:
    - kubectl get pods -n kube-system -l component=antrea-agent -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing dial unix /var/run/antrea/cni.sock: connect: connection refused"'

- id: cni-ovn-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'ovn-cni-server.sock: connect: connection refused'
    - 'ovn-cni-server.sock: connect: no such file or directory'
  en:
    title: OVN-Kubernetes does not run on this node, so no pod there gets a network
    why: Its pod crashes or still starts.
    fix: Look at the ovnkube-node pod of this node and at the log of its ovnkube-controller container.
  zh:
    title: OVN-Kubernetes 没有在该节点上运行，Pod 无法获得网络
    why: 它的 Pod 崩溃或仍在启动。
    fix: 查看该节点上的 ovnkube-node Pod 及其 ovnkube-controller 容器的日志。
  next:
    - kubectl get pods -A -l app=ovnkube-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create pod network sandbox k8s_web-0_shop: error adding pod shop_web-0 to CNI network "multus-cni-network": failed to send CNI request: Post "http://dummy/": dial unix /var/run/ovn-kubernetes/cni//ovn-cni-server.sock: connect: connection refused'

- id: cni-ovn-port-slow
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'timed out waiting for OVS port binding'
    - 'failed to get pod annotation: timed out waiting for annotations'
  en:
    title: OVN-Kubernetes did not set up the port of the pod in time
    why: After a start of many pods at once it recovers by itself.
    fix: If it lasts for more than ten minutes, read the logs of ovnkube-node on this node and of ovnkube-control-plane.
  zh:
    title: OVN-Kubernetes 未能及时为 Pod 配置端口
    why: 如果是大量 Pod 同时启动所致，会自行恢复。
    fix: 如果超过十分钟仍未恢复，请查看该节点上 ovnkube-node 以及 ovnkube-control-plane 的日志。
  next:
    - kubectl get pods -A -l app=ovnkube-node -o wide
  samples:
    - "Failed to create pod sandbox: rpc error: code = Unknown desc = CNI request failed with status 400: '[shop/web-0 8d5e] failed to configure pod interface: timed out waiting for OVS port binding (ovn-installed) for 0a:58:0a:80:00:05 [10.128.0.5/23]'"

- id: cni-aws-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Error received from AddNetwork gRPC call: … dial tcp 127.0.0.1:50051: connect: connection refused'
    - 'create pod sandbox: … dial tcp 127.0.0.1:50051: connect: connection refused'
    - 'set up pod … dial tcp 127.0.0.1:50051: connect: connection refused'
    - 'Timed out waiting for IPAM daemon to start'
    - 'Failed to wait for IPAM daemon to complete'
  en:
    title: aws-node is down on this node, so no pod there gets an address
    why: It still starts, cannot reach the API server, or lacks IAM rights.
    fix: Look at the aws-node pod of this node and its log. Its role needs the policy AmazonEKS_CNI_Policy.
  zh:
    title: 该节点上的 aws-node 没有运行，Pod 无法获得地址
    why: 它仍在启动、无法访问 API 服务器，或缺少 IAM 权限。
    fix: 查看该节点上的 aws-node Pod 及其日志。其角色需要策略 AmazonEKS_CNI_Policy。
  next:
    - kubectl get pods -n kube-system -l k8s-app=aws-node -o wide
  samples:
    - 'level=error msg="Failed to wait for IPAM daemon to complete" error="exit status 1"'
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="aws-cni" name="aws-cni" failed (add): add cmd: Error received from AddNetwork gRPC call: rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial tcp 127.0.0.1:50051: connect: connection refused"'

- id: cni-aws-starting
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns: 'Retrying waiting for IPAM-D'
  en:
    title: aws-node waits for its own address service to start
    why: A few such lines after a start are normal. If they go on, it does not reach the API server or AWS, or its role lacks rights.
    fix: If they go on, read /var/log/aws-routed-eni/ipamd.log on the node. Its role needs the policy AmazonEKS_CNI_Policy.
  zh:
    title: aws-node 正在等待自己的地址服务启动
    why: 启动后出现几行属正常。如果持续出现，说明它无法访问 API 服务器或 AWS，或其角色缺少权限。
    fix: 如果持续出现，请在节点上查看 /var/log/aws-routed-eni/ipamd.log。其角色需要策略 AmazonEKS_CNI_Policy。
  next:
    - kubectl get pods -n kube-system -l k8s-app=aws-node -o wide
  samples:
    - 'Retrying waiting for IPAM-D'

- id: cni-azure-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to get IP address from CNS … connection refused'
    - 'Post "http://localhost:10090/{path}": dial tcp 127.0.0.1:10090: connect: connection refused'
  en:
    title: azure-cns is down on this node, so no pod there gets an address
    why: Its pod crashes or still starts.
    fix: Look at the azure-cns pod of this node and its log.
  zh:
    title: 该节点上的 azure-cns 没有运行，Pod 无法获得地址
    why: 它的 Pod 崩溃或仍在启动。
    fix: 查看该节点上的 azure-cns Pod 及其日志。
  next:
    - kubectl get pods -n kube-system -l k8s-app=azure-cns -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="azure-vnet" failed (add): IPAM Invoker Add failed with error: Failed to get IP address from CNS: http request failed: Post "http://localhost:10090/network/requestipconfigs": dial tcp 127.0.0.1:10090: connect: connection refused'

- id: cni-multus-waits
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'still waiting for readinessindicatorfile @ {path}'
    - 'PollImmediate error waiting for ReadinessIndicatorFile'
  en:
    title: Multus waits for the main pod network, which is not ready on this node
    why: The fault is in that network (OVN-Kubernetes, Calico …), not in Multus.
    fix: Look at the agent of the main network on this node and its log.
  zh:
    title: Multus 正在等待主 Pod 网络，它在该节点上尚未就绪
    why: 故障在该网络（OVN-Kubernetes、Calico 等），而不在 Multus。
    fix: 查看该节点上主网络的代理及其日志。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus" name="multus-cni-network" failed (add): Multus: [shop/web-0/0f7a]: have you checked that your default network is ready? still waiting for readinessindicatorfile @ /run/multus/cni/net.d/10-ovn-kubernetes.conf. pollimmediate error: timed out waiting for the condition'

- id: cni-multus-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'CmdAdd (shim): failed to send CNI request: … multus.sock: connect: {reason...}'
    - 'Daemon not reachable over socketfile: … multus.sock: connect: {reason...}'
  en:
    title: the Multus daemon does not run on this node, so no pod there gets a network
    why: It still starts, or it is killed again and again because its memory limit (50 MiB by default) is too low.
    fix: Look at the multus pod of this node. If it was OOMKilled, raise its memory limit.
  zh:
    title: Multus 守护进程没有在该节点上运行，Pod 无法获得网络
    why: 它仍在启动，或因内存限制过低（默认 50 MiB）而反复被杀死。
    fix: 查看该节点上的 multus Pod。如果它被 OOMKilled，请提高其内存限制。
  next:
    - kubectl get pods -A -l app=multus -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus-shim" name="multus-cni-network" failed (add): CmdAdd (shim): failed to send CNI request: Post "http://dummy/cni": dial unix /run/multus/multus.sock: connect: connection refused'

- id: cni-istio-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to send event request: … pluginevent.sock: connect: {reason...}'
  en:
    title: the Istio CNI agent does not run on this node, so pods of the mesh get no network there
    why: Its pod crashes or still starts, or Istio was removed and its plugin stayed on the node.
    fix: Look at the istio-cni-node pod of this node. If Istio is gone, remove istio-cni from the file in /etc/cni/net.d.
  zh:
    title: Istio CNI 代理没有在该节点上运行，网格中的 Pod 无法获得网络
    why: 它的 Pod 崩溃或仍在启动，或 Istio 已被移除而插件仍留在节点上。
    fix: 查看该节点上的 istio-cni-node Pod。如果已不再使用 Istio，请从 /etc/cni/net.d 的文件中删除 istio-cni。
  next:
    - kubectl get pods -A -l k8s-app=istio-cni-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="istio-cni" name="istio-cni" failed (add): failed to send event request: Post "http://localhost/cmdadd": dial unix /var/run/istio-cni/pluginevent.sock: connect: connection refused'

- id: cni-ztunnel-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unable to push CNI event … no ztunnel connection'
    - 'no ztunnel connection'
  en:
    title: Istio's ztunnel does not run on this node, so pods of the mesh get no network there
    why: In Istio's ambient mode each node needs one. Its pod crashes or still starts.
    fix: Look at the ztunnel pod of this node and its log.
  zh:
    title: ztunnel 没有在该节点上运行，网格中的 Pod 无法获得网络
    why: Istio 的 ambient 模式要求每个节点都有一个 ztunnel。它的 Pod 崩溃或仍在启动。
    fix: 查看该节点上的 ztunnel Pod 及其日志。
  next:
    - kubectl get pods -A -l app=ztunnel -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="istio-cni" name="istio-cni" failed (add): unable to push CNI event (status code 500): partial add error: no ztunnel connection'

- id: cni-dhcp-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error dialing DHCP daemon: dial unix {socket}: connect: {reason...}'
    - 'error dialing DHCP daemon: {reason...}'
  en:
    title: the DHCP daemon of the network plugins does not run on this node, so the pod gets no address
    why: An extra network with the IPAM type dhcp needs it on each node.
    fix: Run `/opt/cni/bin/dhcp daemon` there, best as a DaemonSet or systemd service.
  zh:
    title: 网络插件的 DHCP 守护进程没有在该节点上运行，Pod 无法获得地址
    why: IPAM 类型为 dhcp 的附加网络要求每个节点都运行它。
    fix: 在节点上运行 `/opt/cni/bin/dhcp daemon`，最好使用 DaemonSet 或 systemd 服务。
  samples:
    - 'plugin type="macvlan" name="office" failed (add): error dialing DHCP daemon: dial unix /run/cni/dhcp.sock: connect: no such file or directory'

- id: cni-token-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Unauthorized'
    - 'networkPlugin cni failed to set up pod … Unauthorized'
  unless: [ClusterInformation]
  en:
    title: the API server refuses the token of the network plugin {plugin|on this node}
    why: The token has expired, or the cluster has new keys.
    fix: Restart the agent pod of this plugin on the node; it writes a new token.
  zh:
    title: API 服务器拒绝了网络插件 {plugin|（该节点）} 的令牌
    why: 令牌已过期，或集群更换了密钥。
    fix: 重启该节点上此插件的代理 Pod，它会写入新令牌。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus" name="multus-cni-network" failed (add): Multus: [shop/web-0/0f7a]: error getting pod: Unauthorized'

- id: cni-ca-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … x509: {reason...}'
    - 'networkPlugin cni failed to set up pod … x509: {reason...}'
  en:
    title: the network plugin {plugin|of the node} does not trust the API server's certificate
    why: The plugin's kubeconfig on the node is from an earlier cluster or from before a change of the CA.
    fix: Restart the agent pod of this plugin on the node. After `kubeadm reset` old files in /etc/cni/net.d have to be removed by hand.
  zh:
    title: 网络插件 {plugin|（该节点）} 不信任 API 服务器的证书
    why: 节点上该插件的 kubeconfig 来自旧集群，或早于 CA 的更换。
    fix: 重启该节点上此插件的代理 Pod。执行 `kubeadm reset` 后，需要手动删除 /etc/cni/net.d 中的旧文件。
  next:
    - node: ls -l /etc/cni/net.d
      en: which files are there, and how old they are
      zh: 现有文件及其时间
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": x509: certificate signed by unknown authority'

- id: cni-api-unreachable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Get "https://{server}:{port}/{path}": dial tcp … i/o timeout'
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Get "https://{server}:{port}/{path}": dial tcp … connection refused'
    - 'Failed to create pod sandbox: … plugin type="{plugin}" … Get "https://{server}:{port}/{path}": dial tcp … no route to host'
  en:
    title: the network plugin {plugin} does not reach the API server at {server}:{port}
    why: If this is a Service address such as 10.96.0.1, kube-proxy on this node does not forward it.
    fix: Check that kube-proxy runs on this node, and that the node itself reaches the API server.
  zh:
    title: 网络插件 {plugin} 无法访问 API 服务器 {server}:{port}
    why: 如果这是 10.96.0.1 之类的 Service 地址，说明该节点上的 kube-proxy 没有转发。
    fix: 确认该节点上的 kube-proxy 正在运行，且节点本身能访问 API 服务器。
  next:
    - kubectl get pods -n kube-system -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": dial tcp 10.96.0.1:443: i/o timeout'

- id: cni-through-proxy
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'create pod sandbox: … Get "https://{server}/{path}": Service Unavailable'
    - 'create pod sandbox: … Get "https://{server}/{path}": Forbidden'
    - 'create pod sandbox: … Get "https://{server}/{path}": Bad Gateway'
    - 'create pod sandbox: … Get "https://{server}/{path}": Gateway Timeout'
    - 'create pod sandbox: … Get "https://{server}/{path}": Proxy Authentication Required'
  en:
    title: 'the network plugin asks an HTTP proxy for the API server, and the proxy refuses: {server}'
    why: The plugin gets HTTPS_PROXY from the service of the container runtime, and NO_PROXY lacks this address.
    fix: Add {server} and the ranges of Services and pods to NO_PROXY of containerd or CRI-O on every node, then restart that service.
  zh:
    title: 网络插件通过 HTTP 代理访问 API 服务器，被代理拒绝：{server}
    why: 插件沿用了容器运行时服务中的 HTTPS_PROXY，而 NO_PROXY 中没有该地址。
    fix: 在每个节点上，把 {server} 以及 Service 和 Pod 网段加入 containerd 或 CRI-O 服务的 NO_PROXY，然后重启该服务。
  next:
    - node: systemctl show containerd --property=Environment
      en: which proxy containerd uses
      zh: containerd 使用的代理
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): error getting ClusterInformation: Get "https://10.96.0.1:443/apis/crd.projectcalico.org/v1/clusterinformations/default": Service Unavailable'

# No address is left.

- id: cni-node-range-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to allocate for range {index}: no IP addresses available in range set: {range}'
    - 'no IP addresses available in range set: {range}'
    - 'no IP addresses available in range set'
  en:
    title: 'this node has no free pod address left: {range|its range} is full'
    why: It runs too many pods, or addresses of pods that are gone were never released.
    fix: 'Compare the pods of the node with the files in /var/lib/cni/networks: more files than pods means leaked addresses. Draining and rebooting the node frees them.'
  zh:
    title: 该节点已没有空闲的 Pod 地址：{range|地址段} 已用尽
    why: Pod 数量过多，或已消失 Pod 的地址没有释放。
    fix: 将节点上的 Pod 与 /var/lib/cni/networks 中的文件对照：文件多于 Pod 说明地址泄漏。腾空并重启节点可以释放。
  next:
    - node: ls -R /var/lib/cni/networks
      en: one file for each address in use
      zh: 每个已用地址对应一个文件
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="flannel" failed (add): failed to delegate add: failed to allocate for range 0: no IP addresses available in range set: 10.244.1.1-10.244.1.254'

- id: cni-address-taken
  severity: critical
  role: cause
  speakers: any
  patterns: 'requested IP address {ip} is not available in range set {range}'
  en:
    title: the address {ip}, which the pod asks for, is already given out on this node
    why: Another pod has it, or it was never released after a crash. Each address is a file in /var/lib/cni/networks.
    fix: If no pod has this address any more, delete its file there. Otherwise ask for another address.
  zh:
    title: Pod 所要求的地址 {ip} 在该节点上已被分配
    why: 它属于另一个 Pod，或在崩溃后没有释放。每个地址对应 /var/lib/cni/networks 中的一个文件。
    fix: 如果已没有 Pod 使用该地址，删除对应的文件；否则改用其他地址。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'plugin type="bridge" name="crio" failed (add): failed to allocate for range 0: requested IP address 10.85.0.4 is not available in range set 10.85.0.1-10.85.255.254'

- id: cni-whereabouts-full
  severity: critical
  role: cause
  speakers: any
  patterns: 'Could not allocate IP in range: ip: {first} / - {last} / range: {range}'
  en:
    title: the extra network of the pod has no free address left in {range}
    why: Whereabouts gives out each address once in the cluster, and pods whose node died may still hold theirs.
    fix: Enlarge the range in the NetworkAttachmentDefinition, or delete allocations of pods that are gone from its IPPool.
  zh:
    title: Pod 的附加网络在 {range} 中已没有空闲地址
    why: Whereabouts 在整个集群中只分配一次每个地址，节点故障后，其上的 Pod 可能仍占用地址。
    fix: 扩大 NetworkAttachmentDefinition 中的范围，或在对应的 IPPool 中删除已不存在的 Pod 的分配记录。
  next:
    - kubectl get ippools.whereabouts.cni.cncf.io -A -o yaml
  samples:
    - 'error adding container to network "office": error at storage engine: Could not allocate IP in range: ip: 10.10.0.1 / - 10.10.0.14 / range: 10.10.0.0/28 / excludeRanges: []'

- id: cni-calico-no-address
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to request IPv4 addresses: Assigned 0 out of {count} requested IPv4 addresses'
    - 'No more free affine blocks and strict affinity enabled'
    - 'no configured Calico pools'
    - 'cannot allocate new block due to per host block limit'
  en:
    title: Calico has no free pod address left for this node
    why: The IP pools are full, are disabled, or do not select this node.
    fix: Add another IPPool, or find out with `calicoctl ipam check` whether addresses of pods that are gone are still taken.
  zh:
    title: Calico 已没有可分配给该节点的 Pod 地址
    why: IP 池已用尽、被停用或没有选中该节点。
    fix: 添加 IPPool，或用 `calicoctl ipam check` 检查是否仍有已消失 Pod 的地址被占用。
  next:
    - kubectl get ippools.crd.projectcalico.org
    - kubectl get blockaffinities.crd.projectcalico.org
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): failed to request IPv4 addresses: Assigned 0 out of 1 requested IPv4 addresses; No more free affine blocks and strict affinity enabled'

- id: cni-cilium-no-address
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'unable to allocate IP via local cilium agent: {reason...}'
    - 'postIpamFailure {reason...}'
  en:
    title: Cilium cannot allocate a pod IP address on this node
    why: 'Usually the node has no free pod address left. The agent reports: {reason}.'
    fix: Run fewer pods on the node, or give the nodes larger ranges or the cloud a larger subnet.
  zh:
    title: Cilium 无法在该节点上分配 Pod IP 地址
    why: 通常是该节点已没有空闲的 Pod 地址。代理报告：{reason}。
    fix: 减少该节点上的 Pod，或为节点分配更大的地址段、在云上使用更大的子网。
  next:
    - kubectl get ciliumnodes
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="cilium-cni" name="cilium" failed (add): unable to allocate IP via local cilium agent: [POST /ipam][502] postIpamFailure "range is full"'

- id: cni-aws-no-address
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'add cmd: failed to assign an IP address to container'
    - 'failed to assign an IP address to container'
  en:
    title: the AWS network has no free address for the pod
    why: Either the instance type has reached its limit of addresses, or the subnet has none left.
    fix: See in the log of aws-node which of the two it is. Prefix delegation or larger instances help against the first, a further subnet against the second.
  zh:
    title: AWS 网络没有可分配给 Pod 的空闲地址
    why: 要么实例类型达到了地址上限，要么子网地址已用尽。
    fix: 从 aws-node 的日志判断属于哪一种。前者可启用前缀委派或换用更大的实例，后者需要增加子网。
  next:
    - run: kubectl logs -n kube-system -l k8s-app=aws-node -c aws-node --tail=50
      en: what aws-node says about addresses
      zh: aws-node 关于地址的日志
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="aws-cni" name="aws-cni" failed (add): add cmd: failed to assign an IP address to container'

- id: cni-aws-subnet-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'InsufficientFreeAddressesInSubnet'
    - 'InsufficientCidrBlocks'
    - "subnet doesn't seem to have enough IPs/Prefixes"
  en:
    title: the AWS subnet has no free addresses left
    why: With prefixes, whole blocks of 16 must be free in a row.
    fix: Add a larger subnet, for pods by custom networking or subnet discovery, or remove network interfaces that nothing uses.
  zh:
    title: AWS 子网的空闲地址已用尽
    why: 使用前缀时，还需要 16 个连续的空闲地址。
    fix: 增加更大的子网（通过自定义网络或子网发现供 Pod 使用），或清理闲置的网络接口。
  next:
    - run: kubectl logs -n kube-system -l k8s-app=aws-node -c aws-node --tail=50
      en: which subnet it is
      zh: 是哪个子网
  samples:
    - 'Failed to CreateNetworkInterface operation error EC2: CreateNetworkInterface, api error InsufficientFreeAddressesInSubnet: The specified subnet does not have enough free addresses to satisfy the request. for subnet subnet-0a1b'

- id: cni-aws-config-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'eniconfigs.crd.k8s.amazonaws.com "{config}" not found'
    - 'No ENIConfig could be found for this node'
  en:
    title: this node finds no ENIConfig {config|of its own}, so its pods get no address
    why: With custom networking each node needs one, mostly named after its zone.
    fix: Create it with subnet and security groups, or turn AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG off.
  zh:
    title: 该节点找不到 {config|对应的} ENIConfig，其 Pod 无法获得地址
    why: 使用自定义网络时，每个节点都需要一个，通常以可用区命名。
    fix: 创建 ENIConfig 并指定子网和安全组，或关闭 AWS_VPC_K8S_CNI_CUSTOM_NETWORK_CFG。
  samples:
    - 'Failed to get ENI config: eniconfigs.crd.k8s.amazonaws.com "eu-west-1a" not found'
    - 'No ENIConfig could be found for this node'

- id: cni-aws-no-trunk
  severity: critical
  role: cause
  speakers: any
  patterns: 'No trunk ENI found, cannot add a pod ENI'
  en:
    title: the node cannot give the pod its own security group, so the pod gets no network
    why: That needs a trunk interface, which many instance types do not have, among them all t types.
    fix: Run the pod on an instance type that supports it, and check that aws-node has ENABLE_POD_ENI=true.
  zh:
    title: 节点无法为 Pod 提供单独的安全组，Pod 无法获得网络
    why: 这需要中继（trunk）网络接口，而许多实例类型不支持，包括所有 t 系列。
    fix: 让 Pod 运行在支持该功能的实例类型上，并确认 aws-node 设置了 ENABLE_POD_ENI=true。
  next:
    - kubectl get securitygrouppolicies -A
  samples:
    - 'Send AddNetworkReply: No trunk ENI found, cannot add a pod ENI'

- id: cni-aws-policy-agent
  severity: critical
  role: cause
  speakers: any
  patterns: 'add cmd: failed to setup network policy'
  en:
    title: the network policy agent of this node does not answer, so no pod there gets a network
    why: It is the container aws-eks-nodeagent in the pod aws-node, and it crashes or still starts.
    fix: Read the log of that container on this node.
  zh:
    title: 该节点的网络策略代理没有响应，Pod 无法获得网络
    why: 它是 aws-node Pod 中的容器 aws-eks-nodeagent，正在崩溃或仍在启动。
    fix: 查看该节点上这个容器的日志。
  next:
    - kubectl get pods -n kube-system -l k8s-app=aws-node -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="aws-cni" name="aws-cni" failed (add): add cmd: failed to setup network policy'

- id: cni-azure-no-address
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to get IP address from CNS … not enough IPs available'
    - 'AllocateIPConfig failed: not enough IPs available'
    - 'Failed to allocate address: … No available addresses'
    - 'Failed to allocate pool: … No available address'
  en:
    title: the Azure network has no free address for the pod on this node
    why: After many pods at once it gets more within a minute.
    fix: If it lasts, check the free addresses of the pod subnet; add a subnet by a new node pool if it is full.
  zh:
    title: Azure 网络在该节点上没有可分配给 Pod 的地址
    why: 如果是大量 Pod 同时启动，一分钟内会获得更多地址。
    fix: 如果持续出现，请检查 Pod 子网的空闲地址；已满时通过新节点池增加子网。
  next:
    - kubectl get nodenetworkconfigs -A
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "4f2c": plugin type="azure-vnet" failed (add): IPAM Invoker Add failed with error: Failed to get IP address from CNS: not enough IPs available of type Pod for 8a1c, waiting on Azure CNS to allocate more'
    - 'networkPlugin cni failed to set up pod "tea-0_shop" network: Failed to allocate pool: Failed to delegate: Failed to allocate pool: No available address pools'

- id: kube-ovn-subnet-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error syncing {object_name}: NoAvailableAddress'
    - 'NoAvailableAddress'
  en:
    title: 'Kube-OVN has no free address for a pod: its subnet is full'
    why: Every address of the subnet is in use, excluded or reserved.
    fix: Widen the CIDR of the subnet, or give the namespace another one. Addresses of deleted pods that were not released are listed by `kubectl get ips`.
  zh:
    title: Kube-OVN 没有可分配给 Pod 的地址：子网已满
    why: 该子网的所有地址都已被占用、排除或保留。
    fix: 扩大子网的 CIDR，或为该命名空间指定其他子网。已删除的 Pod 未释放的地址可用 `kubectl get ips` 查看。
  next:
    - run: kubectl get subnets.kubeovn.io
      en: how many addresses each has left
      zh: 各子网剩余的地址数
  samples:
    - 'E0512 08:14:02.113207 7 pod.go:425] error syncing ''shop/tea-0'': NoAvailableAddress, requeuing'

- id: kube-ovn-no-address
  severity: critical
  role: cause
  speakers: any
  superseded_by: kube-ovn-subnet-full
  patterns:
    - 'no address allocated to pod … please see kube-ovn-controller logs to find errors'
    - 'no address allocated to pod {waiting} provider {provider}'
    - 'request ip return 500 no available ip for pod {waiting}'
  en:
    title: kube-ovn-controller has given the pod no address
    why: It does not run, the subnet is full, or an annotation of the pod asks for an address that cannot be had.
    fix: Its log names the reason next to the name of the pod.
  zh:
    title: kube-ovn-controller 没有为该 Pod 分配地址
    why: 它没有运行，子网已满，或 Pod 的注解指定了无法分配的地址。
    fix: 在其日志中查找该 Pod 的名称，旁边会写明原因。
  next:
    - run: kubectl logs -n kube-system -l app=kube-ovn-controller --tail=200
      en: why it gives no address
      zh: 没有分配地址的原因
    - kubectl get subnets.kubeovn.io
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="kube-ovn" failed (add): RPC failed; request ip return 500 no address allocated to pod shop/tea-0 provider ovn, please see kube-ovn-controller logs to find errors'

- id: ovs-database-unreachable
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
    title: the connection to an Open vSwitch or OVN database fails
    why: Usually its server (ovsdb-server) is not running or is still starting. Pods get no network until it answers.
    fix: Look at the pods of the pod network that run it, such as ovn-central, ovnkube-db or ovs-ovn, and at their logs.
  zh:
    title: 连接 Open vSwitch 或 OVN 数据库失败
    why: 常见原因：其服务（ovsdb-server）没有运行，或仍在启动。在此期间 Pod 无法获得网络。
    fix: 查看运行该数据库的 Pod（例如 ovn-central、ovnkube-db 或 ovs-ovn）及其日志。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'ovs-vsctl: unix:/var/run/openvswitch/db.sock: database connection failed (No such file or directory)'

# The plugin itself.

- id: cni-plugin-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to find plugin "{plugin}" in path [{path}]'
  unless: [validating CNI config]
  en:
    title: the network plugin {plugin} is not installed in {path} on this node
    why: Installers copy their own plugin; loopback, bridge, host-local and portmap come with the package kubernetes-cni.
    fix: Install kubernetes-cni on the node, or restart the network's agent pod so that it copies its plugin again. Remove configurations of networks that are no longer used.
  zh:
    title: 该节点的 {path} 中没有网络插件 {plugin}
    why: 网络组件会复制自己的插件；loopback、bridge、host-local 和 portmap 来自软件包 kubernetes-cni。
    fix: 在节点上安装 kubernetes-cni，或重启网络代理 Pod，使其重新复制插件。不再使用的网络配置请删除。
  next:
    - node: ls -l /etc/cni/net.d {path}
      en: configurations and plugins on the node
      zh: 节点上的配置和插件
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="loopback" failed (add): failed to find plugin "loopback" in path [/opt/cni/bin]'

- id: cni-plugin-cannot-run
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … fork/exec /opt/cni/bin/{plugin}: {reason...}'
    - 'fork/exec /opt/cni/bin/{plugin}: {reason...}'
    - 'netplugin failed with no error message: {reason...}'
  en:
    title: 'the network plugin {plugin|of the node} cannot run: {reason}'
    why: '"exec format error" is a program for another processor, "permission denied" a mount with noexec or a wrong mode, "signal: killed" a node without memory.'
    fix: Let the network's agent install its plugin again (restart its pod on this node), and check memory and the mount options of /opt.
  zh:
    title: 网络插件 {plugin|（该节点）} 无法运行：{reason}
    why: '“exec format error”表示程序属于其他处理器架构，“permission denied”表示以 noexec 挂载或权限不对，“signal: killed”表示节点内存不足。'
    fix: 重启该节点上的网络代理 Pod，使其重新安装插件，并检查内存和 /opt 的挂载选项。
  next:
    - node: ls -l /opt/cni/bin
      en: size and mode of the plugins
      zh: 插件的大小和权限
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": fork/exec /opt/cni/bin/calico: exec format error'
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="calico" failed (add): netplugin failed with no error message: signal: killed'

- id: cni-version-unsupported
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'incompatible CNI versions; config is "{wanted}", plugin supports [{known...}]'
  en:
    title: the network plugin is too old for its configuration (CNI {wanted})
    why: 'The file in /etc/cni/net.d asks for version {wanted} of the interface; the program on the node knows only {known}.'
    fix: Update the plugins in /opt/cni/bin (package kubernetes-cni), or set cniVersion in the configuration to one that they know.
  zh:
    title: 网络插件过旧，不支持其配置的版本（CNI {wanted}）
    why: /etc/cni/net.d 中的文件要求接口版本 {wanted}，而节点上的程序只支持 {known}。
    fix: 更新 /opt/cni/bin 中的插件（软件包 kubernetes-cni），或把配置中的 cniVersion 改为其支持的版本。
  next:
    - node: grep -r cniVersion /etc/cni/net.d
      en: the version that is asked for
      zh: 配置要求的版本
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="portmap" failed (add): incompatible CNI versions; config is "1.0.0", plugin supports ["0.1.0" "0.2.0" "0.3.0" "0.3.1" "0.4.0"]'

- id: cni-version-missing
  severity: critical
  role: cause
  speakers: any
  patterns: 'cannot convert version ["" "0.1.0" "0.2.0"] to {wanted}'
  en:
    title: a network plugin answers in the oldest format of CNI, but version {wanted} is expected
    why: Its configuration does not name a version, and plugins then assume the oldest one.
    fix: Enter cniVersion in each file in /etc/cni/net.d, and with Multus in each NetworkAttachmentDefinition.
  zh:
    title: 有网络插件以最旧的 CNI 格式应答，而期望的是版本 {wanted}
    why: 其配置没有写明版本，插件便按最旧的版本处理。
    fix: 在 /etc/cni/net.d 的每个文件中写明 cniVersion；使用 Multus 时，还要在每个 NetworkAttachmentDefinition 中写明。
  next:
    - node: grep -r -L cniVersion /etc/cni/net.d
      en: files without a version
      zh: 没有写明版本的文件
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to get network JSON for pod sandbox k8s_web-1_shop_0f7a_0(3f6b): cannot convert version ["" "0.1.0" "0.2.0"] to 0.4.0'

- id: cni-bridge-old-address
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to set bridge addr: "{bridge}" already has an IP address different from {address}'
    - '"{bridge}" already has an IP address different from {address}'
  en:
    title: the bridge {bridge} still has an address of an earlier pod range
    why: It was made before the node joined again or the network was reinstalled. The range is {address} now.
    fix: Drain the node and reboot it, or delete the link {bridge} there; it is made anew. Pods that still run on the node lose their network by that.
  zh:
    title: 网桥 {bridge} 仍保留旧 Pod 地址段的地址
    why: 它是在节点重新加入或重装网络之前创建的。现在的地址段是 {address}。
    fix: 腾空并重启节点，或在节点上删除 {bridge}，它会自动重建。仍在该节点上运行的 Pod 会因此断网。
  next:
    - node: ip address show {bridge}
      en: the address that it has now
      zh: 它当前的地址
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="flannel" failed (add): failed to delegate add: failed to set bridge addr: "cni0" already has an IP address different from 10.244.1.1/24'

- id: cni-calico-old-route
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'route (Ifindex: {index}, Dst: {ip}, Scope: {scope}) already exists for an interface other than'
  en:
    title: the pod's address {ip} still has a route to an earlier pod on this node
    why: The network interface of a pod that is gone was not removed, usually after a crash of the runtime or a forced deletion.
    fix: Check that no running pod has {ip}. Then drain and reboot the node, or delete that one route.
  zh:
    title: Pod 地址 {ip} 在该节点上仍有指向旧 Pod 的路由
    why: 已消失 Pod 的网络接口没有清除，常见于运行时崩溃或强制删除之后。
    fix: 确认没有运行中的 Pod 使用 {ip}，然后腾空并重启节点，或只删除这条路由。
  next:
    - kubectl get pods -A -o wide
    - node: ip route show {ip}
      en: where the route leads
      zh: 该路由指向何处
  samples:
    - "error adding host side routes for interface: cali37fa4caaf94, error: route (Ifindex: 1458, Dst: 10.44.182.230/32, Scope: 253) already exists for an interface other than 'cali37fa4caaf94'"

- id: cni-extra-network-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'cannot find a network-attachment-definition ({network}) in namespace ({of})'
    - 'cannot find get a network-attachment-definition ({network}) in namespace ({of})'
  en:
    title: 'the NetworkAttachmentDefinition {network} does not exist in {of}'
    why: If the pod's annotation names no namespace, the pod's own is searched.
    fix: Create {network} in {of}, or correct the annotation; other namespaces are written as namespace/name.
  zh:
    title: '{of} 中不存在 NetworkAttachmentDefinition {network}'
    why: 注解中没有写命名空间时，会在 Pod 所在的命名空间中查找。
    fix: 在 {of} 中创建 {network}，或修正注解；其他命名空间写作 namespace/name。
  next:
    - kubectl get network-attachment-definitions -A
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="multus" name="multus-cni-network" failed (add): Multus: [shop/web-0/0f7a]: error loading k8s delegates k8s args: TryLoadPodDelegates: error in getting k8s network for pod: GetNetworkDelegates: failed getting the delegate: getKubernetesDelegate: cannot find a network-attachment-definition (macvlan-conf) in namespace (shop): network-attachment-definitions.k8s.cni.cncf.io "macvlan-conf" not found'

- id: cni-extra-network-elsewhere
  severity: critical
  role: cause
  speakers: any
  patterns: 'namespace isolation enabled, annotation violates permission, pod is in namespace {of} but refers to target namespace {target}'
  en:
    title: the pod may not use an extra network of the namespace {target}
    why: Multus runs with namespaceIsolation, which admits only networks of the pod's own namespace.
    fix: Create the NetworkAttachmentDefinition in {of}, or add {target} to globalNamespaces of Multus.
  zh:
    title: Pod 不能使用命名空间 {target} 中的附加网络
    why: Multus 启用了 namespaceIsolation，只允许使用 Pod 自身命名空间中的网络。
    fix: 在 {of} 中创建该 NetworkAttachmentDefinition，或将 {target} 加入 Multus 的 globalNamespaces。
  next:
    - kubectl get network-attachment-definitions -A
  samples:
    - 'GetNetworkDelegates: namespace isolation enabled, annotation violates permission, pod is in namespace shop but refers to target namespace office'

- id: cni-plugin-failed
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: pod-sandbox-failed
  patterns:
    - 'plugin type="{plugin}" failed (add): {reason...}'
    - 'plugin type="{plugin}" … failed (add): {reason...}'
    - 'plugin type="{plugin}" failed (status): {reason...}'
  unless: ['setup network for sandbox', 'create pod sandbox']
  en:
    title: 'the network plugin {plugin} cannot connect the pod: {reason}'
    why: The runtime tries again by itself.
    fix: Remove the reason that the plugin gives; its configuration is in /etc/cni/net.d on the node.
  zh:
    title: '网络插件 {plugin} 无法为 Pod 接入网络：{reason}'
    why: 运行时会自动重试。
    fix: 消除插件给出的原因；其配置位于节点的 /etc/cni/net.d。
  samples:
    - 'plugin type="bridge" failed (add): could not add "veth1a2b" to bridge: exchange full'

- id: cni-host-interface-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to lookup master "{interface}": Link not found'
  en:
    title: the node has no network interface {interface}, on which the pod's network is built
    why: Interfaces have different names on different hardware.
    fix: Correct `master` in the NetworkAttachmentDefinition, or keep the pod on nodes that have {interface}.
  zh:
    title: 节点上没有 Pod 网络所依赖的网络接口 {interface}
    why: 不同硬件上的接口名称不同。
    fix: 修正 NetworkAttachmentDefinition 中的 `master`，或让 Pod 只运行在有 {interface} 的节点上。
  next:
    - node: ip link
      en: which interfaces the node has
      zh: 节点上的网络接口
  samples:
    - 'plugin type="macvlan" failed (add): failed to create macvlan: failed to lookup master "eth1": Link not found'

- id: cni-portmap-iptables
  severity: critical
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
    - "can't initialize iptables table `{table}': Table does not exist"
    - 'iptables-restore: unable to initialize table ''{table}'''
  en:
    title: the iptables rules for the pod cannot be set
    why: Usually iptables is not installed, its kernel modules are not loaded (as after an update without a reboot), or nftables and legacy iptables are mixed.
    fix: Run iptables on the node to see its own message. After a kernel update, reboot the node.
  zh:
    title: 无法为 Pod 设置 iptables 规则
    why: 常见原因：没有安装 iptables，其内核模块没有加载（例如更新后没有重启），或混用了 nftables 与旧版 iptables。
    fix: 在节点上执行 iptables，查看其报错。更新过内核时请重启节点。
  next:
    - node: iptables -t nat -S
      en: whether iptables works at all
      zh: iptables 能否工作
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="portmap" failed (add): unable to create chain CNI-HOSTPORT-SETMARK: failed to list chains: running [/usr/sbin/iptables -t nat -S --wait]: exit status 3'
    - 'plugin type="bridge" name="bridge" failed (add): failed to locate iptables: exec: "iptables": executable file not found in $PATH'
    - 'plugin type="portmap" name="cbr0" failed (add): neither iptables nor ip6tables is usable'

- id: cni-cilium-busy
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'putEndpointIdTooManyRequests'
    - 'Cilium API client timeout exceeded'
    - 'Unable to create endpoint: context deadline exceeded'
    - 'did not synchronously regenerate after timeout'
  en:
    title: the Cilium agent on this node does not connect the pod in time
    why: Many pods start on the node at once, and the agent connects only some at a time. Or it hangs.
    fix: Wait some minutes. If it lasts, check the CPU of the cilium pod on this node, and restart that pod.
  zh:
    title: 该节点上的 Cilium 代理没有及时为 Pod 接入网络
    why: 节点上同时启动的 Pod 较多，代理一次只能接入一部分；也可能是代理卡住了。
    fix: 等待几分钟。如果持续出现，请检查该节点上 cilium Pod 的 CPU，并重启该 Pod。
  next:
    - kubectl get pods -A -l k8s-app=cilium -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="cilium-cni" name="cilium" failed (add): unable to create endpoint: [PUT /endpoint/{id}][429] putEndpointIdTooManyRequests'

- id: cilium-no-iptables
  severity: warning
  role: cause
  speakers: any
  patterns: 'iptables modules could not be initialized'
  en:
    title: Cilium cannot load the iptables modules of the node's kernel
    why: One of ip_tables, iptable_nat, iptable_mangle, iptable_raw and iptable_filter is missing, often since an update of the node.
    fix: Load it on the node with `modprobe`, or use a node image whose kernel has it.
  zh:
    title: Cilium 无法加载节点内核的 iptables 模块
    why: 缺少 ip_tables、iptable_nat、iptable_mangle、iptable_raw、iptable_filter 中的某一个，多半发生在升级节点之后。
    fix: 在节点上用 `modprobe` 加载，或换用内核包含该模块的节点镜像。
  next:
    - node: lsmod
      en: which modules are loaded
      zh: 已加载的模块
  samples:
    - 'level=warning msg="iptables modules could not be initialized. It probably means that iptables is not available on this system" error="could not load module iptable_raw: exit status 1"'

- id: cilium-program-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Regeneration of endpoint failed'
    - 'Error regenerating endpoint: {reason...}'
    - 'Failed to load program for host endpoint'
    - 'Failed to compile {program}: exit status'
  en:
    title: Cilium cannot regenerate an endpoint or load its BPF program
    why: Usually the kernel is too old or lacks an option, or another program uses the same interface.
    fix: Read the error in the same line, and compare the kernel with Cilium's requirements.
  zh:
    title: Cilium 无法重新生成端点或加载其 BPF 程序
    why: 常见原因：内核过旧或缺少选项，或有其他程序占用同一网卡。
    fix: 查看同一行中的错误，并对照 Cilium 的内核要求。
  samples:
    - 'level=warning msg="Regeneration of endpoint failed" error="failed to compile template program: Failed to compile bpf_lxc.o: exit status 1"'

- id: cilium-kernel-old
  severity: critical
  role: cause
  speakers: any
  patterns: 'minimal supported kernel version is {needed}; kernel version that is running is: {version}'
  en:
    title: the node's kernel {version} is too old for Cilium
    why: Cilium ends on this node, so no pod there gets a network.
    fix: Update the kernel or the system of the node.
  zh:
    title: 节点内核 {version} 对 Cilium 来说过旧
    why: Cilium 在该节点上退出，因此那里的 Pod 没有网络。
    fix: 更新节点的内核或操作系统。
  samples:
    - 'kernel version: NOT OK: minimal supported kernel version is 4.9.17; kernel version that is running is: 3.10.0'

- id: cilium-no-device
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'external facing device could not be determined'
    - 'unable to determine direct routing device'
  en:
    title: Cilium does not find the network interface of the node
    why: It takes the one with the default route or the node's address, and none fits.
    fix: Name the interface in Cilium's setting `devices`.
  zh:
    title: Cilium 找不到节点的网卡
    why: Cilium 使用默认路由或节点地址所在的网卡，但没有符合条件的网卡。
    fix: 在 Cilium 的 `devices` 设置中指明网卡。
  samples:
    - 'daemon creation failed: failed to detect devices: unable to determine direct routing device. Use --direct-routing-device to specify it'
    - "Host firewall's external facing device could not be determined. Use --devices to specify."

- id: cilium-no-api
  severity: critical
  role: wrapper
  speakers: any
  covers: [api-service-unreachable, connection-timed-out, time-limit-passed]
  patterns:
    - 'Unable to contact k8s api-server … /api/v1/namespaces/kube-system": dial tcp {server}:{port}: {reason...}'
    - 'Unable to contact k8s api-server'
  en:
    title: Cilium cannot reach the API server
    why: 'The node gets no pod network. The usual cause is that Cilium replaces kube-proxy: a Service address such as 10.96.0.1 then works only once Cilium runs.'
    fix: Set Cilium's k8sServiceHost and k8sServicePort to the API server's own address. If kube-proxy is in use, look at its pod on this node.
  zh:
    title: Cilium 无法访问 API 服务器
    why: 该节点因此没有 Pod 网络。常见原因是 Cilium 取代了 kube-proxy：此时 10.96.0.1 这类 Service 地址要等 Cilium 运行后才可用。
    fix: 将 Cilium 的 k8sServiceHost 和 k8sServicePort 设为 API 服务器自身的地址。如果使用 kube-proxy，请检查该节点上它的 Pod。
  next:
    - kubectl get pods -n kube-system -o wide
  samples:
    - 'level=error msg="Unable to contact k8s api-server" error="Get \"https://10.96.0.1:443/api/v1/namespaces/kube-system\": dial tcp 10.96.0.1:443: i/o timeout" ipAddr="https://10.96.0.1:443" subsys=k8s-client'

- id: cilium-tunnel-taken
  severity: critical
  role: cause
  speakers: any
  patterns: 'setting up device cilium_vxlan: address already in use'
  en:
    title: 'Cilium does not start: another network already has a VXLAN tunnel on this node'
    why: Mostly it is flannel.1 of an earlier flannel, or of K3s, which has flannel built in.
    fix: Turn the other network off and delete its interface, as with `ip link delete flannel.1`. If both must stay, give Cilium another tunnelPort.
  zh:
    title: Cilium 无法启动：该节点上已有其他网络的 VXLAN 隧道
    why: 多半是之前安装的 flannel 留下的 flannel.1，或来自内置 flannel 的 K3s。
    fix: 停用另一个网络并删除其接口，例如执行 `ip link delete flannel.1`。如果两者都要保留，为 Cilium 设置其他 tunnelPort。
  next:
    - node: ip -d link show type vxlan
      en: which tunnels the node has
      zh: 节点上有哪些隧道
  samples:
    - 'failed to setup vxlan tunnel device: setting up vxlan device: creating vxlan device: setting up device cilium_vxlan: address already in use'

- id: cilium-address-gone
  severity: warning
  role: cause
  speakers: any
  patterns: 'drop (Stale or unroutable IP)'
  en:
    title: Cilium drops packets to an address that no pod has any more
    why: For a moment that is normal when a pod is replaced. If it lasts, a program keeps an old address.
    fix: If it lasts, restart the program that sends them, and use the name of the Service instead of a pod's address.
  zh:
    title: Cilium 丢弃了发往已不存在的 Pod 地址的数据包
    why: 更换 Pod 时短暂出现属正常。如果持续出现，说明有程序仍在使用旧地址。
    fix: 如果持续出现，重启发送方程序，并使用 Service 名称而不是 Pod 地址。
  next:
    - kubectl get pods -A -o wide
  samples:
    - 'xx drop (Stale or unroutable IP) flow 0x0 to endpoint 0, ifindex 5, identity 4711->unknown: 10.0.1.2:40912 -> 10.0.2.3:53 udp'

- id: cilium-drop-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'drop (Unsupported L3 protocol)'
    - 'drop (Unsupported L2 protocol)'
  samples:
    - 'xx drop (Unsupported L3 protocol) flow 0x0 to endpoint 0, ifindex 5, identity 4711->0: fe80::1 -> ff02::2 RouterSolicitation'

- id: cilium-connections-full
  severity: critical
  role: cause
  speakers: any
  patterns: 'CT: Map insertion failed'
  en:
    title: Cilium's connection table on this node is full, so new connections fail
    why: Each open connection takes an entry.
    fix: Raise bpf.ctTcpMax and bpf.ctAnyMax, or bpf.mapDynamicSizeRatio, and look for the pod that opens so many.
  zh:
    title: 该节点上 Cilium 的连接跟踪表已满，新连接失败
    why: 每个打开的连接占用一个条目。
    fix: 调大 bpf.ctTcpMax 和 bpf.ctAnyMax，或 bpf.mapDynamicSizeRatio，并找出打开大量连接的 Pod。
  samples:
    - 'xx drop (CT: Map insertion failed) flow 0x0 to endpoint 0'

- id: network-policy-drops
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'drop (Policy denied)'
    - 'Policy denied DROPPED'
    - 'policy-verdict:none … DENIED'
  en:
    title: a NetworkPolicy does not allow this connection
    why: As soon as one policy selects a pod, only what a policy names gets through.
    fix: If the connection is wanted, allow it in a policy, with the labels and the port that the line shows.
  zh:
    title: NetworkPolicy 不允许该连接
    why: 只要有一条策略选中某个 Pod，就只有策略列明的流量才能通过。
    fix: 如果需要该连接，按该行显示的标签和端口在策略中放行。
  samples:
    - 'xx drop (Policy denied) flow 0x0 to endpoint 1234, ifindex 5, identity 4711->8899: 10.0.1.2:40912 -> 10.0.2.3:8080 tcp SYN'

- id: weave-policy-drops
  severity: warning
  role: cause
  speakers: any
  patterns: 'connection from {source} to {target} blocked by Weave NPC'
  en:
    title: 'Weave drops connections to {target}'
    why: A NetworkPolicy does not allow them, or Weave does not know the pod yet, which happens shortly after its start.
    fix: If a policy selects the pod, allow the connection there. If there is none, restart the weave-net pod of that node.
  zh:
    title: Weave 丢弃了发往 {target} 的连接
    why: NetworkPolicy 不允许该连接，或 Weave 尚未识别该 Pod，这种情况多出现在 Pod 刚启动时。
    fix: 如果有策略选中该 Pod，请在策略中放行；如果没有策略，请重启该节点的 weave-net Pod。
  next:
    - kubectl get networkpolicies -A
  samples:
    - 'UDP connection from 10.36.0.4:51220 to 10.44.0.2:53 blocked by Weave NPC.'

- id: cilium-routes-and-tunnel
  severity: critical
  role: cause
  speakers: any
  patterns: 'auto-direct-node-routes cannot be used with tunneling'
  en:
    title: 'Cilium does not start: autoDirectNodeRoutes cannot be combined with tunnel mode'
    why: With a tunnel (VXLAN or Geneve) nodes need no routes to the pods of others.
    fix: 'Set `autoDirectNodeRoutes: false`. Or set `routingMode: native`, if all nodes are in one layer 2 network.'
  zh:
    title: Cilium 无法启动：autoDirectNodeRoutes 不能与隧道模式同时使用
    why: 使用隧道（VXLAN 或 Geneve）时，节点不需要指向其他节点 Pod 的路由。
    fix: '设置 `autoDirectNodeRoutes: false`；如果所有节点位于同一二层网络，也可以设置 `routingMode: native`。'
  next:
    - kubectl get configmap cilium-config -n kube-system -o yaml
  samples:
    - 'level=fatal msg="auto-direct-node-routes cannot be used with tunneling. Packets must be routed through the tunnel device." subsys=daemon'

# The sandbox.

- id: sandbox-name-reserved
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to reserve sandbox name "{sandbox}": name {name} is reserved for {id}'
    - 'error reserving pod name {sandbox} for id {id}'
  en:
    title: an earlier attempt to create the pod's sandbox still hangs on the node
    why: The network plugin does not return, or the disk is overloaded.
    fix: Look for the first FailedCreatePodSandBox event and at the network's agent on this node. If all is well there, restart the container runtime.
  zh:
    title: 节点上创建该 Pod 沙箱的前一次尝试仍未结束
    why: 原因是网络插件没有返回，或磁盘负载过高。
    fix: 查看最早的 FailedCreatePodSandBox 事件和该节点上的网络代理。如果都正常，请重启容器运行时。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to reserve sandbox name "web-0_shop_0f7a_0": name "web-0_shop_0f7a_0" is reserved for "8d5e3f9c1b7a"'

- id: sandbox-timeout
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded'
    - 'Failed to create pod sandbox: … context deadline exceeded'
  unless: [cilium, failed to get sandbox image]
  en:
    title: the node did not create the pod's sandbox in time
    why: The container runtime got no answer, most often from the network plugin; an overloaded disk or CPU does the same.
    fix: Look at the agent of the pod network on this node first, then at the load of the node.
  zh:
    title: 节点未能及时创建 Pod 的沙箱
    why: 容器运行时没有得到应答，多半是网络插件没有返回；磁盘或 CPU 负载过高也会如此。
    fix: 先检查该节点上 Pod 网络的代理，再检查节点的负载。
  next:
    - kubectl get pods -A -o wide
    - kubectl describe nodes
  samples:
    - 'Failed to create pod sandbox: rpc error: code = DeadlineExceeded desc = context deadline exceeded'

- id: sandbox-runtime-ended
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'create pod sandbox: … code = Unavailable desc = transport is closing'
    - 'create pod sandbox: … code = Unavailable desc = error reading from server: EOF'
  en:
    title: the container runtime ended while it created the pod's sandbox
    why: containerd or CRI-O crashed or was restarted.
    fix: Once is harmless. If it repeats, read the log of the runtime on this node.
  zh:
    title: 创建 Pod 沙箱时容器运行时退出
    why: containerd 或 CRI-O 崩溃或被重启。
    fix: 偶尔一次并无害处。如果反复出现，查看该节点上容器运行时的日志。
  next:
    - node: journalctl -u containerd -u crio -n 50 --no-pager
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unavailable desc = error reading from server: EOF'

- id: sandbox-disk-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … no space left on device'
  en:
    title: the node's disk is full, so no new pod starts there
    why: Free inodes can run out as well.
    fix: Free space on the node, beginning with unused images and large logs, or move pods elsewhere.
  zh:
    title: 节点磁盘已满，无法启动新的 Pod
    why: 也可能是 inode 已用尽。
    fix: 在节点上释放空间（先清理未使用的镜像和大日志），或把 Pod 移到其他节点。
  next:
    - node: df -h; df -i
      en: which disk is full, by space or inodes
      zh: 哪个磁盘的空间或 inode 已用尽
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to create containerd task: mkdir /run/containerd/io.containerd.runtime.v2.task/k8s.io/8d5e: no space left on device'

- id: sandbox-no-resolv-conf
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to create pod sandbox: … open {file}resolv.conf: no such file or directory'
    - 'open /run/systemd/resolve/resolv.conf: no such file or directory'
  en:
    title: the node's resolv.conf is missing, which the kubelet copies into every pod
    why: The kubelet is set to the file of systemd-resolved, and that service does not run on this node.
    fix: Start systemd-resolved on the node, or set resolvConf in /var/lib/kubelet/config.yaml to /etc/resolv.conf and restart the kubelet.
  zh:
    title: 节点缺少 resolv.conf，kubelet 需要将其复制到每个 Pod
    why: kubelet 配置为使用 systemd-resolved 的文件，而该服务没有在此节点上运行。
    fix: 在节点上启动 systemd-resolved，或把 /var/lib/kubelet/config.yaml 中的 resolvConf 改为 /etc/resolv.conf 并重启 kubelet。
  next:
    - node: systemctl status systemd-resolved
      en: whether the service runs
      zh: 该服务是否在运行
  samples:
    - 'Failed to create pod sandbox: open /run/systemd/resolve/resolv.conf: no such file or directory'

- id: sandbox-refused
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'create pod sandbox: {reason...}'
    - 'create pod sandbox: … desc = {reason...}'
    - 'create pod sandbox'
  en:
    title: the node cannot create the pod's sandbox
    why: 'The container runtime gives this reason: {reason|see its events}.'
    fix: Fix what the message names. If it names a network plugin, look at the agent of the pod network on this node.
  zh:
    title: 节点无法创建 Pod 的沙箱
    why: 容器运行时给出的原因：{reason|见其事件}。
    fix: 消除该原因。如果其中提到网络插件，请检查该节点上 Pod 网络的代理。
  next:
    - kubectl describe {object}
    - kubectl get pods -A -o wide
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "8d5e": plugin type="kindnet" failed (add): no route'

- id: sandbox-netns-gone
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'failed to open netns "{netns}": failed to Statfs'
    - 'failed to Statfs "{netns}": no such file or directory'
    - 'failed to create network namespace for sandbox'
  en:
    title: the network namespace of the pod's sandbox is gone or cannot be made
    why: The kubelet makes a new one.
    fix: Nothing to do if the pod runs by now. If it lasts, restart the container runtime of the node.
  zh:
    title: Pod 沙箱的网络命名空间已消失或无法创建
    why: kubelet 会新建一个。
    fix: 如果 Pod 已经运行，则无需处理。如果持续出现，请重启节点的容器运行时。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'plugin type="calico" failed (add): failed to open netns "/var/run/netns/cni-5a1c": failed to Statfs "/var/run/netns/cni-5a1c": no such file or directory'

- id: sandbox-changed
  severity: info
  role: state
  speakers: any
  patterns:
    - 'Pod sandbox changed, it will be killed and re-created'
  en:
    title: the pod's sandbox ended, so the pod starts again with a new network address
    why: Normal once after the node or its container runtime was restarted.
    fix: Nothing to do if the pod runs. If it repeats, look for FailedCreatePodSandBox events.
  zh:
    title: Pod 的沙箱已结束，Pod 将重新启动并获得新地址
    why: 节点或容器运行时重启后出现一次属于正常。
    fix: Pod 正常运行时无需处理。如果反复出现，请查看 FailedCreatePodSandBox 事件。
  next:
    - kubectl get events{all} --field-selector reason=FailedCreatePodSandBox
  samples:
    - 'Pod sandbox changed, it will be killed and re-created.'

# What the agents log.

- id: calico-starting
  severity: info
  role: state
  speakers: any
  patterns:
    - 'Readiness probe failed: … calico/node is not ready: felix is not ready: {reason...}'
    - 'Liveness probe failed: … calico/node is not ready: felix is not ready: {reason...}'
    - 'calico/node is not ready: felix is not ready: {reason...}'
    - 'calico/node is not ready: BIRD is not ready: Error querying BIRD'
    - 'calico/node is not ready: BIRD is not ready: Failed to stat'
  en:
    title: Calico's agent (felix or BIRD) has not started yet on this node
    why: Normal in the first minute. If it lasts, new pods on the node get no network.
    fix: Nothing to do if calico-node is ready by now. Otherwise read its log.
  zh:
    title: 该节点上 Calico 的代理（felix 或 BIRD）尚未启动
    why: 第一分钟内属于正常。如果持续出现，节点上的新 Pod 无法获得网络。
    fix: calico-node 已就绪时无需处理，否则请查看其日志。
  next:
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Readiness probe failed: calico/node is not ready: felix is not ready: Get "http://localhost:9099/readiness": dial tcp 127.0.0.1:9099: connect: connection refused'

- id: calico-iptables-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to program iptables, loading diags before panic. error={reason...}'
    - 'Failed to program iptables, loading diags before panic'
    - 'Failed to list routing rules, retrying... error=operation not supported'
  en:
    title: Calico cannot write its network rules on this node
    why: Usually the kernel lacks a module or option that Calico needs, or another iptables backend (legacy, nftables) has written rules there.
    fix: Run `iptables-save` on the node. If it fails, load the missing modules or use a complete kernel. If it warns of legacy tables, use one kind only.
  zh:
    title: Calico 无法在该节点上写入网络规则
    why: 常见原因：内核缺少 Calico 所需的模块或选项，或另一种 iptables（legacy 或 nftables）已在此写入规则。
    fix: 在节点上执行 `iptables-save`。如果失败，请加载缺少的模块或换用完整的内核；如果提示存在 legacy 表，请只使用其中一种。
  next:
    - node: iptables-save | head
      en: whether iptables works at all
      zh: iptables 能否工作
  samples:
    - 'Failed to program iptables, loading diags before panic. error=exit status 1 ipVersion=0x4 table="nat"'

- id: calico-usage-report
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'Failed to report usage/get deprecation warnings'
  en:
    title: 'harmless: Calico could not send its usage report'
    why: The network does not need it.
    fix: Nothing to do.
  zh:
    title: 无害：Calico 未能发送使用情况报告
    why: 网络功能不受影响。
    fix: 无需处理。
  samples:
    - 'Failed to report usage/get deprecation warnings. error=Get https://usage.projectcalico.org/UsageCheck/calicoVersionCheck?size=3: x509: failed to load system roots and no roots provided'

- id: calico-no-bgp
  severity: critical
  role: cause
  speakers: any
  signal: bgp-not-established
  superseded_by: bgp-not-established
  patterns:
    - 'BIRD is not ready: BGP not established with {peers...}'
    - 'bird: Mesh_{peers}: Socket error: No route to host'
  en:
    title: Calico on this node exchanges no routes with {peers}
    why: A firewall blocks TCP port 179, or Calico has chosen the wrong network interface of a node.
    fix: Open port 179 between the nodes. If the addresses are not those of the nodes, set IP_AUTODETECTION_METHOD.
  zh:
    title: 该节点上的 Calico 与 {peers} 之间没有交换路由
    why: 防火墙阻断了 TCP 179 端口，或 Calico 选错了节点的网络接口。
    fix: 在节点之间放行 179 端口。如果这些地址不是节点地址，请设置 IP_AUTODETECTION_METHOD。
  next:
    - kubectl get nodes -o wide
    - kubectl get pods -A -l k8s-app=calico-node -o wide
  samples:
    - 'Readiness probe failed: calico/node is not ready: BIRD is not ready: BGP not established with 10.0.0.13,10.0.0.14'

- id: calico-rpf-loose
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns: 'Kernel''s RPF check is set to ''loose'' … This would allow endpoints to spoof'
  en:
    title: 'calico-node ends: the node''s rp_filter is 2 (loose)'
    why: With it pods could use false source addresses, which Calico does not accept unless told so. Ubuntu 20.04 sets it.
    fix: Set net.ipv4.conf.all.rp_filter to 1 on the node, or, on a test cluster, FELIX_IGNORELOOSERPF=true for calico-node.
  zh:
    title: calico-node 退出：节点的 rp_filter 为 2（loose）
    why: 该设置会让 Pod 能够伪造源地址，除非另行配置，Calico 不接受。Ubuntu 20.04 默认如此。
    fix: 在节点上将 net.ipv4.conf.all.rp_filter 设为 1；测试集群也可为 calico-node 设置 FELIX_IGNORELOOSERPF=true。
  next:
    - node: sysctl net.ipv4.conf.all.rp_filter
      en: the present value
      zh: 当前值
  samples:
    - 'Kernel''s RPF check is set to ''loose''.  This would allow endpoints to spoof their IP address.'

- id: calico-typha-unreachable
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to connect to Typha'
  en:
    title: Calico on this node does not reach Typha, its link to the API server
    why: Usually a firewall blocks TCP port 5473, or no calico-typha pod is running.
    fix: Open TCP port 5473 between the nodes, and check the calico-typha pods.
  zh:
    title: 该节点上的 Calico 无法访问 Typha（它与 API 服务器之间的中继）
    why: 常见原因：防火墙阻断了 TCP 5473 端口，或没有 calico-typha Pod 在运行。
    fix: 在节点之间放行 TCP 5473 端口，并检查 calico-typha Pod。
  next:
    - kubectl get pods -A -l k8s-app=calico-typha -o wide
  samples:
    - 'Failed to connect to Typha, giving up after timeout'

- id: calico-address-conflict
  severity: critical
  role: cause
  speakers: any
  patterns:
    - "Calico node '{other}' is already using the IPv4 address {ip}"
  en:
    title: 'two Calico nodes claim the address {ip}: this one and {other}'
    why: A node came back under another name, or Calico detected a wrong interface that has the same address on every node.
    fix: Delete the old node object if {other} is gone. Otherwise set IP_AUTODETECTION_METHOD to the right interface.
  zh:
    title: 两个 Calico 节点使用了同一地址 {ip}：本节点和 {other}
    why: 节点以新名称重新加入，或 Calico 选中了在每个节点上地址都相同的接口。
    fix: 如果 {other} 已不存在，请删除旧的节点对象；否则将 IP_AUTODETECTION_METHOD 设为正确的接口。
  next:
    - kubectl get nodes -o wide
  samples:
    - "startup/startup.go 983: Calico node 'node-2' is already using the IPv4 address 10.0.0.12."

- id: calico-unknown-peer
  severity: warning
  role: cause
  speakers: any
  patterns: 'Unexpected connect from unknown address {address}'
  en:
    title: '{address} wants a BGP session, but is not configured as a peer'
    why: Often it is a node whose calico-node took the address of another interface.
    fix: Compare it with the addresses in `calicoctl get nodes -o wide`. If nodes have several interfaces, set IP_AUTODETECTION_METHOD.
  zh:
    title: '{address} 请求建立 BGP 会话，但未配置为对等体'
    why: 常见情况是某个节点的 calico-node 选用了另一块网卡的地址。
    fix: 与 `calicoctl get nodes -o wide` 中的地址对照。如果节点有多块网卡，设置 IP_AUTODETECTION_METHOD。
  samples:
    - 'bird: BGP: Unexpected connect from unknown address 10.2.0.1 (port 40912)'

- id: calico-no-interface
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unable to auto-detect an IPv4 address'
    - "Couldn't autodetect an IPv4 address"
  en:
    title: Calico finds no network interface on this node that fits its setting
    why: IP_AUTODETECTION_METHOD names an interface or address range that this node does not have.
    fix: Set it to one that every node has, or to `kubernetes-internal-ip`, which takes the address of the Node object.
  zh:
    title: Calico 在该节点上找不到符合设置的网络接口
    why: IP_AUTODETECTION_METHOD 指定了该节点没有的接口或地址段。
    fix: 改为每个节点都有的接口，或设为 `kubernetes-internal-ip`，即使用 Node 对象中的地址。
  next:
    - kubectl get nodes -o wide
  samples:
    - 'Unable to auto-detect an IPv4 address using interface regexes [eth.*]: no valid host interfaces found'

- id: flannel-no-subnet
  severity: critical
  role: cause
  speakers: any
  patterns: 'failed to acquire lease: node "{node}" pod cidr not assigned'
  en:
    title: 'flannel ends: its node has no address range for pods (podCIDR)'
    why: The controller manager hands out these ranges only with --allocate-node-cidrs and --cluster-cidr.
    fix: Set both flags of kube-controller-manager to the range in flannel's ConfigMap.
  zh:
    title: flannel 退出：其节点没有 Pod 地址段（podCIDR）
    why: 控制器管理器只有设置了 --allocate-node-cidrs 和 --cluster-cidr 才会分配。
    fix: 按 flannel 的 ConfigMap 中的地址段设置 kube-controller-manager 的这两个参数。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR
      en: which nodes have a range
      zh: 哪些节点有地址段
  samples:
    - 'Error registering network: failed to acquire lease: node "node-1" pod cidr not assigned'

- id: flannel-no-interface
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to find any valid interface to use: {reason...}'
    - Failed to find interface to use that matches the interfaces and/or regexes provided
  en:
    title: 'flannel ends: it finds no network interface to use'
    why: This machine has no default route, or not the interface that --iface names.
    fix: Give the machine a default route, or name an interface with --iface that every node has.
  zh:
    title: flannel 退出：找不到可用的网卡
    why: 本机没有默认路由，或没有 --iface 指定的网卡。
    fix: 为本机配置默认路由，或用 --iface 指定每个节点都有的网卡。
  next:
    - node: 'ip route; ip -br address'
      en: the default route and the interfaces
      zh: 默认路由和网卡
  samples:
    - 'Failed to find any valid interface to use: failed to get default interface: unable to find default route'
    - Failed to find interface to use that matches the interfaces and/or regexes provided

- id: flannel-old-address
  severity: critical
  role: cause
  speakers: any
  patterns: 'has incompatible addresses. Remove additional addresses and try again'
  en:
    title: flannel's interface still has an address of an earlier pod range, so flannel does not start
    why: The node joined again or the range was changed, and the interface was not removed.
    fix: Run `ip link delete flannel.1` on the node; flannel makes it again.
  zh:
    title: flannel 的接口仍保留旧 Pod 网段的地址，flannel 无法启动
    why: 节点重新加入了集群或更改了网段，而该接口没有删除。
    fix: 在节点上执行 `ip link delete flannel.1`，flannel 会重新创建它。
  next:
    - node: ip address show flannel.1
      en: the addresses that it has
      zh: 该接口现有的地址
  samples:
    - 'Error registering network: failed to configure interface flannel.1: failed to ensure address of interface flannel.1: link has incompatible addresses. Remove additional addresses and try again'

- id: flannel-no-vxlan
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Error registering network: operation not supported'
    - 'failed to create vxlan interface: operation not supported'
    - 'flannel exited: operation not supported'
  en:
    title: 'flannel does not start: the kernel of this node has no VXLAN'
    why: The module vxlan is not installed or not loaded. Slim kernels leave it out, as Ubuntu does on the Raspberry Pi.
    fix: Install the package with the extra kernel modules (linux-modules-extra-raspi on the Raspberry Pi) and reboot.
  zh:
    title: flannel 无法启动：该节点的内核不支持 VXLAN
    why: 没有安装或加载 vxlan 模块。精简内核不含该模块，例如树莓派上的 Ubuntu。
    fix: 安装额外内核模块的软件包（树莓派上为 linux-modules-extra-raspi），然后重启。
  next:
    - node: modprobe vxlan
      en: whether the kernel has the module
      zh: 内核是否有该模块
  samples:
    - 'Error registering network: operation not supported'

- id: network-no-pod-cidr
  severity: critical
  role: cause
  speakers: any
  superseded_by: node-pod-cidr-missing
  patterns:
    - 'required IPv4 PodCIDR not available'
    - 'Failed to get pod CIDR from node spec'
    - 'node.Spec.PodCIDR not set for node: {node}'
    - 'mask size of cluster CIDR must be less than or equal to --node-cidr-mask-size'
    - 'Kubenet does not have netConfig'
  en:
    title: the node has no address range for its pods (podCIDR)
    why: Each node takes a /24 of --cluster-cidr; with kubeadm that is podSubnet.
    fix: Set --allocate-node-cidrs and --cluster-cidr of kube-controller-manager, with a range that is large enough for all nodes, such as a /16.
  zh:
    title: 节点没有 Pod 地址段（podCIDR）
    why: 每个节点占用 --cluster-cidr 中的一个 /24；使用 kubeadm 时对应 podSubnet。
    fix: 为 kube-controller-manager 设置 --allocate-node-cidrs 和 --cluster-cidr，地址段要能容纳所有节点，例如 /16。
  next:
    - run: kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR
      en: which nodes have a range
      zh: 哪些节点有地址段
  samples:
    - 'level=warning msg="Waiting for k8s node information" error="required IPv4 PodCIDR not available" subsys=k8s'

- id: flannel-no-config
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Couldn''t fetch network config: {reason...}'
    - 'Failed to retrieve network config: {reason...}'
    - 'Failed to create SubnetManager: {reason...}'
    - 'Failed to acquire subnet: {number}: {reason...}'
  en:
    title: flannel cannot read its configuration
    why: 'The node gets no pod network. flannel reads it from the API server, or from the etcd key /coreos.com/network/config, and reports: {reason}.'
    fix: In a pod, apply the kube-flannel.yml of its version, with its roles. With etcd, write that key. An old flannel reads it through API v2, which etcd 3.4 and 3.5 offer only with --enable-v2.
  zh:
    title: flannel 无法读取其配置
    why: 该节点因此没有 Pod 网络。flannel 从 API 服务器或 etcd 的键 /coreos.com/network/config 读取配置，它报告：{reason}。
    fix: 如果在 Pod 中运行，应用对应版本的 kube-flannel.yml（包含其角色）；如果使用 etcd，写入该键。旧版 flannel 通过 v2 API 读取，etcd 3.4 和 3.5 需要 --enable-v2 才提供该 API。
  samples:
    - 'Couldn''t fetch network config: 100: Key not found (/coreos.com) [4]'

- id: flannel-wrong-range
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'specified in the flannel net config doesn''t contain "{range}" PodCIDR of the "{node}" node'
  en:
    title: the pod range {range} of {node} is outside flannel's network
    why: Its default is 10.244.0.0/16.
    fix: Set Network in the ConfigMap kube-flannel-cfg to the cluster's pod range, and restart the flannel pods.
  zh:
    title: '{node} 的 Pod 地址段 {range} 不在 flannel 的网络范围内'
    why: 其默认值为 10.244.0.0/16。
    fix: 把 ConfigMap kube-flannel-cfg 中的 Network 改为集群的 Pod 地址段，并重启 flannel Pod。
  next:
    - kubectl get configmap -A -l app=flannel -o yaml
  samples:
    - 'subnet "10.244.0.0/16" specified in the flannel net config doesn''t contain "10.42.1.0/24" PodCIDR of the "node-1" node'

- id: flannel-no-br-netfilter
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to check br_netfilter: {reason...}'
    - 'stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory'
  en:
    title: the kernel module br_netfilter is not loaded on this node
    why: Without it iptables does not see the traffic between pods, and flannel does not start.
    fix: Run `modprobe br_netfilter`, list it in /etc/modules-load.d, and set net.bridge.bridge-nf-call-iptables=1.
  zh:
    title: 该节点没有加载内核模块 br_netfilter
    why: 没有它，iptables 看不到 Pod 之间的流量，flannel 也不会启动。
    fix: 执行 `modprobe br_netfilter`，将其写入 /etc/modules-load.d，并设置 net.bridge.bridge-nf-call-iptables=1。
  next:
    - node: lsmod
      en: which modules are loaded
      zh: 已加载的模块
  samples:
    - 'Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory'

- id: aws-node-no-api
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
  en:
    title: aws-node cannot reach the API server
    why: 'The node assigns no pod addresses. Usually the API server''s Service address does not work: kube-proxy is not running on the node, or a security group blocks port 443.'
    fix: Check kube-proxy on this node and the security groups between node and control plane.
  zh:
    title: aws-node 无法访问 API 服务器
    why: 该节点因此无法分配 Pod 地址。通常是 API 服务器的 Service 地址不通：节点上没有运行 kube-proxy，或安全组拦截了 443 端口。
    fix: 检查该节点上的 kube-proxy，以及节点与控制平面之间的安全组。
  next:
    - kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide
  samples:
    - 'Unable to reach API Server, Get "https://10.100.0.1:443/version?timeout=5s": context deadline exceeded'
