brief:
  title: [Kubelet unreachable, kubelet 不可达]
en:
  summary: 'The API server cannot reach a kubelet: logs and exec fail.'
  title_api_server_place: 'The API server cannot reach the kubelet on {place}: logs and exec fail'
  title_api_server_pod: 'The API server cannot reach the pod''s kubelet: logs and exec fail'
  why_kubelet_no: 'The kubelet has no serving certificate that the API server accepts. `tls: internal error` means it has none at all, usually because its signing request is awaiting approval.'
  why_approve_node: Approve the node's pending request (`kubectl certificate approve NAME`) if you recognise the node. If there is no request, restart the kubelet to create one.
  why_node_reachable: 'The node is reachable, but nothing is listening on port {port}: the kubelet is down or restarting.'
  fix_check_kubelet: Check the kubelet on that node.
  why_port_unreachable: 'Port {port} is unreachable: the node is down, a firewall or security group blocks the control plane, or a managed control plane''s tunnel (konnectivity) is broken.'
  fix_open_tcp: Open {port}/TCP from the control plane to the nodes; on a managed cluster, check the konnectivity-agent pods in kube-system.
  shows_node_pending: does the node have a pending request (kubernetes.io/kubelet-serving)?
  shows_node_ready: is the node Ready, and does its address match?
  note: kubectl's error
  why_name_missing: The kubelet's serving certificate does not list the name or address that the API server connects to among its SANs.
  fix_name_missing: 'Reissue the kubelet''s serving certificate with the node''s name and IP address as SANs. With `serverTLSBootstrap: true`, the kubelet requests one, which you then approve.'
  why_name_unknown: 'The API server addresses the kubelet by the node''s host name, which it cannot resolve.'
  fix_name_unknown: 'Put InternalIP first in kube-apiserver''s --kubelet-preferred-address-types, or add the node''s name to DNS.'
zh:
  why_name_missing: kubelet 服务端证书的 SAN 中没有 API Server 所连接的名称或地址。
  fix_name_missing: '重新签发 kubelet 的服务端证书，把节点名称和 IP 地址加入 SAN。设置 `serverTLSBootstrap: true` 后，kubelet 会自行申请，再由你批准。'
  summary: API Server 连不上某个 kubelet：logs 和 exec 失败。
  title_api_server_place: API Server 连不上 {place} 的 kubelet：logs 和 exec 失败
  title_api_server_pod: API Server 连不上 Pod 所在节点的 kubelet：logs 和 exec 失败
  why_kubelet_no: 'kubelet 没有 API Server 认可的服务端证书。`tls: internal error` 说明它还没有证书，通常是因为证书请求仍在等待批准。'
  why_approve_node: 确认该节点可信后，批准它的待处理请求（`kubectl certificate approve NAME`）。如果没有请求，就重启 kubelet，它会重新申请证书。
  why_node_reachable: 该节点可以访问，但 {port} 端口没有监听：kubelet 已停止，或正在重启。
  fix_check_kubelet: 检查该节点上的 kubelet。
  why_port_unreachable: '{port} 端口无法访问：节点宕机，防火墙或安全组阻断了控制平面，或托管控制平面的隧道（konnectivity）中断。'
  fix_open_tcp: 放通控制平面到节点的 {port}/TCP；托管集群请检查 kube-system 中的 konnectivity-agent Pod。
  shows_node_pending: 该节点是否有待处理的请求（kubernetes.io/kubelet-serving）？
  shows_node_ready: 节点是否就绪，地址是否一致？
  note: kubectl 的报错
  why_name_unknown: 'API Server 用节点的主机名访问 kubelet，但无法解析该名称。'
  fix_name_unknown: '在 kube-apiserver 的 --kubelet-preferred-address-types 中把 InternalIP 放在最前，或把节点名称加入 DNS。'
guesses: [why_port_unreachable]
