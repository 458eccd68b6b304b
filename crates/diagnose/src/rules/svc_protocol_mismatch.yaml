brief:
  title: [Protocols do not match, 协议不匹配]
en:
  summary: A Service and its pods use different protocols for a port.
  title: Service {name} exposes port {number} as {own}, but {workload} declares it as {other}
  note_service_protocol: the Service's protocol
  note_port_pods: the port that the pods declare
  why: A Service forwards only the protocol set on its port. {other} traffic is not forwarded, even if the Service has endpoints.
  fix: Set `protocol` on the Service port to the protocol that the application uses.
  shows: the protocol of each of the Service's ports
zh:
  summary: Service 与其 Pod 对同一端口使用了不同的协议。
  title: Service {name} 以 {own} 提供端口 {number}，但 {workload} 声明的协议是 {other}
  note_service_protocol: Service 的协议
  note_port_pods: Pod 声明的端口
  why: Service 只转发其端口所声明协议的流量。即使它有端点，发给它的 {other} 流量也不会被转发。
  fix: 把 Service 端口的 `protocol` 改为程序实际使用的协议。
  shows: Service 各端口的协议
