short_why:
  why_other_nodes: [2]
  why_runtime_found: [1, 2]
brief:
  title: [No pod network, 没有 Pod 网络]
en:
  summary: A node is not Ready because it has no pod network.
  node_network_agent: it is that node's network agent, which the node needs to become Ready
  note_kubelet_reports: the kubelet reports that the network is not ready
  note_node_network: the node's network agent
  note_status: STATUS is {status}
  note_node_network_failing: the node's network agent is failing
  note_plugin_binary: a plugin binary is missing
  shows_why_agent: why the agent exits
  shows_why_not_started: why the agent is not ready, under Events
  shows_network_agent: is there a network agent, and is it running?
  shows_cni_configuration: the CNI configuration and plugins
  title_node_no_agent: 'Node {name} has no pod network: its agent {agent} is failing'
  title_node_no: Node {name} has no pod network
  why_cni_configuration: The CNI configuration names a plugin that is not in /opt/cni/bin, so the runtime cannot use it.
  fix_restart_network: Restart the network agent's pod on that node if the agent installs this plugin. For a standard plugin such as `loopback`, install `kubernetes-cni` from pkgs.k8s.io (not `containernetworking-plugins`, which uses a different directory).
  why_agent_writes: The agent {agent} writes the node's CNI configuration, but it is in {state}. New pods on that node cannot get an IP address until the agent is running.
  fix_check_agent: Check the agent's log for the cause. Once the agent is running, the node becomes Ready automatically.
  why_network_agent: 'The network agent reports that it is running, but the runtime has no usable CNI configuration: it has not reloaded /etc/cni/net.d, uses a different directory, or is missing a plugin named in the file.'
  fix_compare_etc: Compare /etc/cni/net.d and /opt/cni/bin with those of a working node, then restart the container runtime.
  why_full_pod: The full pod list shows no network plugin. Kubernetes does not include one, and nodes cannot become Ready without it.
  fix_install_network: Install a network plugin such as Calico, Cilium or Flannel, configured with the cluster's pod CIDR.
  why_agent_running: 'The agent {agent} is running, but the runtime has no usable CNI configuration: the file in /etc/cni/net.d is missing or names a missing plugin, or the runtime uses a different directory.'
  why_runtime_found: The runtime found no CNI configuration in /etc/cni/net.d. The network agent that writes it is missing from the node or cannot start.
  fix_check_network: Check the network agent's pod on that node. If the cluster has no network plugin, install one.
  why_other_nodes: Other nodes are Ready, so the cluster has a network plugin. The runtime on this node found no usable CNI configuration in /etc/cni/net.d.
zh:
  why_other_nodes: 其他节点处于 Ready 状态，说明集群已有网络插件。该节点上的运行时在 /etc/cni/net.d 中没有找到可用的 CNI 配置。
  summary: 节点没有 Pod 网络，因此未就绪。
  node_network_agent: 它是该节点的网络代理，节点在等待它
  note_kubelet_reports: kubelet 报告网络未就绪
  note_node_network: 该节点的网络代理
  note_status: STATUS 为 {status}
  note_node_network_failing: 它的网络代理失败
  note_plugin_binary: 缺少插件二进制文件
  shows_why_agent: 代理退出的原因
  shows_why_not_started: Events 中代理未就绪的原因
  shows_network_agent: 该节点上有网络代理吗？它在运行吗？
  shows_cni_configuration: CNI 配置与插件
  title_node_no_agent: 节点 {name} 没有 Pod 网络：网络代理 {agent} 失败
  title_node_no: 节点 {name} 没有 Pod 网络
  why_cni_configuration: CNI 配置引用的插件不在 /opt/cni/bin 中，运行时无法使用该配置。
  fix_restart_network: 如果缺少的是由网络代理安装的插件，重启该节点上网络代理的 Pod。如果是 `loopback` 等标准插件，从 pkgs.k8s.io 安装 `kubernetes-cni`（不要用 `containernetworking-plugins`，它安装到别的目录）。
  why_agent_writes: 网络代理 {agent} 负责写入该节点的 CNI 配置，但它处于 {state}。在它恢复运行之前，该节点上的新 Pod 得不到地址。
  fix_check_agent: 从日志查明网络代理失败的原因。代理恢复后，节点会自行变为 Ready。
  why_network_agent: 网络代理报告自己正在运行，但运行时找不到可用的 CNI 配置：它没有重新读取 /etc/cni/net.d，读取的是别的目录，或缺少配置引用的插件。
  fix_compare_etc: 与正常节点对比 /etc/cni/net.d 和 /opt/cni/bin，然后重启容器运行时。
  why_full_pod: 所有 Pod 的列表中没有网络插件。Kubernetes 自身不带网络插件，没有它节点就不会变为 Ready。
  fix_install_network: 安装一个网络插件，如 Calico、Cilium 或 Flannel，并使用集群的 Pod 网段。
  why_agent_running: 网络代理 {agent} 正在运行，但运行时找不到可用的 CNI 配置：/etc/cni/net.d 中没有文件，文件引用的插件缺失，或运行时读取的是别的目录。
  why_runtime_found: 运行时在 /etc/cni/net.d 中找不到 CNI 配置。写入该配置的网络代理不存在，或没有成功启动。
  fix_check_network: 检查该节点上网络代理的 Pod；如果集群没有网络插件，就安装一个。
guesses: [why_network_agent, why_agent_running]
