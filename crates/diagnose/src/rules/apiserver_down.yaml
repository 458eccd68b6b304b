short_why:
  why_accepted_connection_but: [1, 2]
  why_accepted_connection_closed: [2]
  why_refused_connection: [2]
  why_request_timed: [2]
brief:
  title: [API server unreachable, API Server 不可达]
  nothing_listening: [API server unreachable, API Server 不可达]
  api_server_hostname: [Cannot resolve the API server, 无法解析 API Server]
en:
  summary: kubectl cannot reach the API server.
  shows_no_response: no response means no API server is running there; "ok" or JSON means it is up
  shows_each_control: 'on each control-plane node: check that both are running; if one has exited, read its log with `crictl logs ID`'
  same_server_different: the same server at a different time
  title_kubectl_cannot: kubectl cannot reach the API server
  title_kubectl_cannot_at: kubectl cannot reach the API server at {at}
  nothing_listening_api: 'Nothing is listening on {at}: the API server is down, or the address is wrong'
  why_refused_connection: '{host} refused the connection: nothing is listening on that port, or a firewall rejects connections to it. Either kube-apiserver or its load balancer is down, or the kubeconfig has the wrong port.'
  fix_check_control: 'Check on a control-plane node that kube-apiserver is running. If it is crash-looping, check etcd first: the API server cannot start without it.'
  api_server_hostname: The API server hostname {host} cannot be resolved
  why_machine_cannot: This machine cannot resolve the hostname in the kubeconfig. The cluster was never contacted and may be healthy.
  fix_check_machine: Check this machine's VPN and DNS settings. If the cluster's hostname has changed, update the server in the kubeconfig.
  why_accepted_connection_but: '{at} accepted the connection but did not complete the TLS handshake. The API server may be short of CPU or memory, a proxy may be interfering, or the path MTU may be too small.'
  fix_check_load: Check load and memory on the control-plane nodes. If both are normal, retry without the proxy or VPN.
  why_accepted_connection_closed: '{at} accepted the connection, then closed it without responding. Usually the load balancer has no healthy API server behind it, or the API server is shutting down.'
  why_test_each: Test each API server directly, bypassing the load balancer, and investigate any that do not respond.
  why_no_route: 'There is no route to {host}: the host is down, no node holds the virtual IP, or this machine is on a different network.'
  fix_check_node: Check which node should hold that address (keepalived, kube-vip) and whether it is up.
  why_request_timed: The request timed out. Either packets to {host} are being dropped (firewall, VPN, host down), or the API server is stalled, usually on etcd.
  why_test_port: 'Test the port first. If it accepts connections, the API server is slow: check etcd and its disk. Otherwise check the network.'
zh:
  summary: kubectl 连不上 API Server。
  shows_no_response: 没有响应说明那里没有 API Server 在运行；返回 "ok" 或 JSON 则说明它在运行
  shows_each_control: 在每个控制平面节点上执行：两者是否在运行？如有容器已退出，用 `crictl logs ID` 查看其日志
  same_server_different: 同一台服务器，只是时刻不同
  title_kubectl_cannot: kubectl 连不上 API Server
  title_kubectl_cannot_at: kubectl 连不上 API Server {at}
  nothing_listening_api: '{at} 上没有程序在监听：API Server 已停止，或地址有误'
  why_refused_connection: '{host} 拒绝了连接：该端口上没有程序在监听，或被防火墙拒绝。要么 kube-apiserver 或其前面的负载均衡没有运行，要么 kubeconfig 中的端口不对。'
  fix_check_control: 在控制平面节点上查看 kube-apiserver 是否在运行；如果它反复退出，先检查 etcd：没有 etcd 它无法启动。
  api_server_hostname: 无法解析 API Server 的域名 {host}
  why_machine_cannot: 本机的 DNS 无法解析 kubeconfig 中的域名。请求没有到达集群，集群本身可能正常。
  fix_check_machine: 检查本机的 VPN 与 DNS 设置。如果集群的域名已变更，请更新 kubeconfig 中的 server。
  why_accepted_connection_but: '{at} 接受了连接，却没有完成 TLS 握手。可能是 API Server 缺 CPU 或内存、代理干扰了连接，或链路 MTU 太小。'
  fix_check_load: 查看控制平面节点的负载与内存；如果正常，再绕开代理和 VPN 试一次。
  why_accepted_connection_closed: '{at} 接受连接后没有应答就断开了。通常是负载均衡后面没有健康的 API Server，或 API Server 正在退出。'
  why_test_each: 绕过负载均衡，逐个访问 API Server；再排查没有应答的那些。
  why_no_route: 没有到 {host} 的路由：主机已关机，虚拟 IP 没有节点持有，或本机不在同一网络。
  fix_check_node: 查明哪个节点应持有该地址（keepalived、kube-vip），以及它是否在运行。
  why_request_timed: 请求超时。要么发往 {host} 的报文被丢弃（防火墙、VPN、主机关机），要么 API Server 卡住了，通常是在等待 etcd。
  why_test_port: 先测试端口：能连通说明 API Server 慢，应检查 etcd 及其磁盘；不通则检查网络。
