short_why:
  why_node_port: [1, 2]
  why_none_ready: [2]
  why_stranger: [1, 2]
brief:
  log_names_port: [Log names another port, 日志中是另一个端口]
  is_node_port: [Node port is not reachable, 节点端口不可达]
  is_local: [No backend on this node, 本节点上没有后端]
  none_ready: ['Service {name} has no ready pod', 'Service {name} 没有就绪的 Pod']
  is_loopback: ['Server listens only on {ip}', '服务器只监听 {ip}']
  listens_on: [Server listens on another port, 服务器监听其他端口]
  selects_stranger: [Selector matches other pods, 选择器选中了其他 Pod]
  no_port: [Ports do not match, 端口不匹配]
en:
  why_no_port: 'Service {name} exposes only {ports}, so connections to port {number} are refused or time out.'
  fix_no_port: 'Use a port that the Service exposes, or add port {number} to the Service.'
  no_port: 'Service {name} exposes only {ports}'
  note_port: 'a port of the Service'
  why_local: 'With `internalTrafficPolicy: Local`, Service {name} sends traffic only to pods on the caller''s node, and none is ready on {node}.'
  fix_local: 'Set `internalTrafficPolicy: Cluster` on Service {name}, or run one of its pods on every node with a caller.'
  is_local: 'Service {name} is node-local and has no pod on {node}'
  note_policy: 'the traffic policy'
  why_stranger: 'Service {name} selects both {meant} and {stranger}. Only {meant} declares port {target}, so the requests that go to {stranger} probably fail.'
  fix_stranger: 'Change the selector or the labels so that the Service selects {meant}, but not {stranger}.'
  selects_stranger: 'Service {name} also selects {stranger}'
  note_selector: 'the selector'
  why_loopback: '{name} listens on port {port} only at {ip}, which other pods cannot reach.'
  fix_loopback: 'Set the server''s listen address to `0.0.0.0`.'
  is_loopback: 'the server listens only on {ip}'
  note_listens: 'where the server listens'
  why_closed: '{name} listens on {ports}, but the traffic arrives at port {port}.'
  fix_closed: 'Send the traffic to the port that the server listens on (for a Service, set `targetPort`), or make the server listen on {port}.'
  listens_on: 'the server listens on {ports}'
  why_none_ready: 'Service {name} has no ready pod to send requests to. {pod_name} is not ready (STATUS {status}).'
  fix_none_ready: 'Find out what {pod_name} is waiting for. The calls work again once a pod is ready.'
  none_ready: 'Service {name} has no ready pod'
  note_unready: 'not ready'
  shows_wait: 'which container it is waiting for, and why'
  why_probe_port: 'The probe uses port {port}, but the log says that the program listens on {ports}.'
  fix_probe_port: 'Change the probe''s port to {ports}, or make the program listen on {port}. If {ports} only serves metrics or administration, check why the main server has not started.'
  why_node_port: 'Port {port} is the node port of Service {name}, so it is open on the nodes. Where these are containers or virtual machines, the host often cannot reach it.'
  fix_node_port: 'Use `kubectl port-forward` to reach Service {name}. On minikube, `minikube service {name}` opens a tunnel. On kind, list the port in `extraPortMappings`.'
  is_node_port: 'it is the node port of Service {name}'
  log_names_port: 'its log names port {ports}'
zh:
  why_no_port: 'Service {name} 只有端口 {ports}，因此连接端口 {number} 会被拒绝或超时。'
  fix_no_port: '改用 Service 已有的端口，或在 Service 中添加端口 {number}。'
  no_port: 'Service {name} 只有端口 {ports}'
  note_port: 'Service 的端口'
  why_local: 'Service {name} 设置了 `internalTrafficPolicy: Local`，只把流量发往调用方所在节点上的 Pod，而 {node} 上没有就绪的 Pod。'
  fix_local: '把 Service {name} 改为 `internalTrafficPolicy: Cluster`，或在每个有调用方的节点上运行它的 Pod。'
  is_local: 'Service {name} 只限本节点，而 {node} 上没有它的 Pod'
  note_policy: '流量策略'
  why_stranger: 'Service {name} 同时选中了 {meant} 和 {stranger}。只有 {meant} 声明了端口 {target}，因此发往 {stranger} 的请求很可能失败。'
  fix_stranger: '修改选择算符或标签，使该 Service 只选中 {meant}，而不选中 {stranger}。'
  selects_stranger: 'Service {name} 还选中了 {stranger}'
  note_selector: '选择算符'
  why_loopback: '{name} 只在 {ip} 上监听端口 {port}，其他 Pod 无法访问该地址。'
  fix_loopback: '把服务端的监听地址改为 `0.0.0.0`。'
  is_loopback: '服务端只监听 {ip}'
  note_listens: '服务端监听的地址'
  why_closed: '{name} 监听的是 {ports}，而流量发往端口 {port}。'
  fix_closed: '把流量发往服务端监听的端口（对于 Service，请设置 `targetPort`），或让服务端监听 {port}。'
  listens_on: '服务端监听的是 {ports}'
  why_none_ready: 'Service {name} 没有可接收请求的就绪 Pod。{pod_name} 尚未就绪（STATUS 为 {status}）。'
  fix_none_ready: '查明 {pod_name} 在等待什么。只要有 Pod 就绪，调用就会恢复。'
  none_ready: 'Service {name} 没有就绪的 Pod'
  note_unready: '未就绪'
  shows_wait: '它在等待哪个容器，以及原因'
  why_probe_port: '探针使用端口 {port}，但日志显示程序监听的是 {ports}。'
  fix_probe_port: '把探针的端口改为 {ports}，或让程序监听 {port}。如果 {ports} 只用于指标或管理，检查主服务为何没有启动。'
  why_node_port: '端口 {port} 是 Service {name} 的节点端口，只在节点上开放。如果节点是容器或虚拟机，宿主机往往访问不到它。'
  fix_node_port: '用 `kubectl port-forward` 访问 Service {name}。在 minikube 上，`minikube service {name}` 会建立隧道。在 kind 上，把该端口写入 `extraPortMappings`。'
  is_node_port: '它是 Service {name} 的节点端口'
  log_names_port: '其日志中的端口是 {ports}'
guesses: [why_stranger]
