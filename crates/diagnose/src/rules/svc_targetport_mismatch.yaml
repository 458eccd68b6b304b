brief:
  title: [Ports do not match, 端口不匹配]
  service_targets_port: [Ports do not match, 端口不匹配]
en:
  summary: A Service targets a port that its pods do not have.
  title_service_no: 'Service {name} has no endpoints: its port is named {port}, but the Endpoints port is named {other}'
  why_kube_proxy: kube-proxy matches Service and Endpoints ports by name, not by number. Without a match, the Service has no endpoints and connections are refused.
  fix_give_both: Give both ports the same name, or leave both unnamed if there is only one port.
  shows_names_both: the names of both ports
  note_name_service: the name in the Service
  note_name_endpoints: the name in its Endpoints
  title_service_targets: Service {name} targets port {wanted}, but {workload} has no port with that name
  service_targets_port: Service {name} targets port {wanted}, but {workload} declares only {list}
  why_containerport_informational: '`containerPort` is informational, so the application may still listen on {wanted}. If it does not, clients get "connection refused" even though the Service has endpoints.'
  why_selector_matches: The selector matches, but a named targetPort only resolves to pods that declare a container port with that name.
  note_target_port: the port to which connections are forwarded
  note_ports_selected: the ports that a selected pod declares
  fix_set_targetport: Set `targetPort` to the port that the application listens on, or to that port's name in the pod template.
  shows_addresses_ports: the addresses and ports of its endpoints
  shows_port_application: which port the application listens on, if it logs that
  title_listens: Service {name} targets port {wanted}, but {workload} listens on {port}
  why_listens: The Service forwards connections to port {wanted} of its pods. Clients get "connection refused" even though the pods are ready.
  fix_listens: Set `targetPort` to {port}.
  note_listens: the port that the application listens on
zh:
  title_listens: Service {name} 指向端口 {wanted}，但 {workload} 监听的是 {port}
  why_listens: Service 把连接转发到 Pod 的端口 {wanted}。即使 Pod 已就绪，客户端也会收到“connection refused”。
  fix_listens: 把 `targetPort` 改为 {port}。
  note_listens: 应用监听的端口
  summary: Service 的目标端口在 Pod 中不存在。
  title_service_no: Service {name} 没有可用的后端：它的端口名为 {port}，而 Endpoints 中的端口名为 {other}
  why_kube_proxy: kube-proxy 按端口名称而不是端口号匹配二者。名称不一致时 Service 没有端点，连接会被拒绝。
  fix_give_both: 为两处的端口使用相同的名称；只有一个端口时也可以都不写名称。
  shows_names_both: 两处端口的名称
  note_name_service: Service 中的名称
  note_name_endpoints: Endpoints 中的名称
  title_service_targets: Service {name} 指向端口 {wanted}，但 {workload} 没有该名称的端口
  service_targets_port: Service {name} 指向端口 {wanted}，但 {workload} 只声明了 {list}
  why_containerport_informational: '`containerPort` 只是声明，应用仍可能在监听 {wanted}。如果没有监听，即使 Service 有端点，客户端也会收到“connection refused”。'
  why_selector_matches: 选择算符是匹配的，但 targetPort 为名称时，只有容器声明了同名端口的 Pod 才会成为端点。
  note_target_port: 连接被转发到的端口
  note_ports_selected: 所选 Pod 声明的端口
  fix_set_targetport: 把 `targetPort` 改为程序监听的端口，或 Pod 模板中该端口的名称。
  shows_addresses_ports: 它的端点地址与端口
  shows_port_application: 程序监听哪个端口（如果日志中有）
guesses: [why_containerport_informational]
