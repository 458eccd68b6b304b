short_why:
  why_k3s_runs: [2]
brief:
  title: [Host port is in use, 主机端口被占用]
en:
  summary: 'A pod cannot be scheduled: its host port is in use.'
  title_port_service: a port of Service {service} is in use on the nodes
  why_k3s_runs: k3s runs this pod as the load balancer for Service {service}. The port is already taken by a pod with a host port or by another LoadBalancer Service (by default, Traefik takes 80 and 443).
  fix_move_different: Move {service} to a different port, or change it to type ClusterIP and add an Ingress for it.
  shows_loadbalancer_service: which LoadBalancer Service uses the port
  why_only_one_pods: Only one pod per node can use a host port, and pods of {workload} already use this one. Either there are more replicas than eligible nodes, or a rollout is starting the new pod before the old one has stopped.
  why_only_one_uses: Only one pod per node can use a host port, and {holder} already uses this one.
  why_only_one_hostport: Only one pod per node can use a host port (`hostPort`, or any port of a pod with `hostNetwork`), and this one is taken on every remaining node.
  title_host_port: its host port is in use
  title_host_port_which: host port {which} is in use
  fix_use_service: 'Use a Service instead of `hostPort`. If you need a host port, use a DaemonSet, or run no more replicas than nodes and have the Deployment stop the old pod first (`strategy: Recreate`, or `maxSurge: 0`).'
  shows_host_ports: the host ports in use, by pod and node
zh:
  summary: Pod 需要的主机端口已被占用，无法调度。
  title_port_service: Service {service} 的端口在节点上已被占用
  why_k3s_runs: k3s 用该 Pod 作为 Service {service} 的负载均衡器。另一个 LoadBalancer Service（默认是使用 80 和 443 的 Traefik）或使用主机端口的 Pod 已占用该端口。
  fix_move_different: 给 {service} 换一个端口，或把它改为 ClusterIP 类型并为它添加 Ingress。
  shows_loadbalancer_service: 哪个 LoadBalancer Service 占用了该端口
  why_only_one_pods: 每个节点的同一主机端口只能由一个 Pod 使用，而 {workload} 的 Pod 已占用它。副本数多于可用节点数，或滚动更新在旧 Pod 停止之前就启动了新 Pod。
  why_only_one_uses: 每个节点的同一主机端口只能由一个 Pod 使用，而 {holder} 已占用它。
  why_only_one_hostport: 每个节点的同一主机端口（`hostPort`，或 `hostNetwork` Pod 的任何端口）只能由一个 Pod 使用，而其余节点上都已被其他 Pod 占用。
  title_host_port: 所需的主机端口已被占用
  title_host_port_which: 主机端口 {which} 已被占用
  fix_use_service: '用 Service 代替 `hostPort`。如果必须使用主机端口，就用 DaemonSet，或让副本数不超过节点数，并让 Deployment 先停止旧 Pod（`strategy: Recreate` 或 `maxSurge: 0`）。'
  shows_host_ports: 各节点上的主机端口由哪些 Pod 占用
guesses: [why_only_one_hostport]
