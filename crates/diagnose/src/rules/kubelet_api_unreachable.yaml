brief:
  title_kubelet_not: [Kubelet not registered, kubelet 未注册]
  title_kubelet_cannot: [Cannot reach the API server, 无法访问 API Server]
en:
  summary: A kubelet cannot reach the API server.
  node: this node
  place: '{place}'
  api_server: the API server
  api_server_url: the API server at {url}
  title_kubelet_not: The kubelet on {node} has not registered with the API server
  title_kubelet_cannot: 'The kubelet on {node} cannot reach {server}: {how}'
  why_node_object: 'The Node object does not exist: it was deleted, or the kubelet was not allowed to create it (on EKS, the node''s role is missing from aws-auth and the access entries).'
  why_kubelet_running: 'The kubelet is running, but the API server or its load balancer is not responding. On a control-plane node, this kubelet starts the API server from /etc/kubernetes/manifests. `node not found` is only a symptom: the kubelet cannot read its Node.'
  fix_restart_kubelet: Restart the kubelet, which only registers at startup. If the Node still does not appear, check the kubelet's permissions.
  fix_control_plane: On a control-plane node, check the etcd log, then the kube-apiserver log, for a crash. On a worker, test the connection to that address.
  shows_result_registration: the result of the registration attempt
  shows_address_respond: does that address respond?
  shows_control_plane: 'on a control-plane node: which of the two has exited? Then run `crictl logs ID`'
zh:
  summary: kubelet 连不上 API Server。
  node: 该节点
  place: '{place} '
  api_server: API Server
  api_server_url: API Server {url}
  title_kubelet_not: '{node}上的 kubelet 还没有在 API Server 上注册节点'
  title_kubelet_cannot: '{node}上的 kubelet 连不上 {server}：{how}'
  why_node_object: API Server 上没有这个 Node：它被删除了，或 kubelet 无权创建它（在 EKS 上，aws-auth 和访问条目中都没有节点的角色）。
  why_kubelet_running: kubelet 在运行，但 API Server 或它前面的负载均衡器没有应答。在控制平面节点上，API Server 正是由该 kubelet 从 /etc/kubernetes/manifests 启动的。`node not found` 只是后果：kubelet 读不到自己的 Node。
  fix_restart_kubelet: 重启 kubelet：它只在启动时注册。如果 Node 仍未出现，请检查 kubelet 的权限。
  fix_control_plane: 在控制平面节点上，先后查看 etcd 和 kube-apiserver 的日志，确认是否发生崩溃。在工作节点上，测试到该地址的连接。
  shows_result_registration: 注册的结果
  shows_address_respond: 该地址是否有应答？
  shows_control_plane: 在控制平面节点上：两者中哪个已退出？再执行 `crictl logs ID`
