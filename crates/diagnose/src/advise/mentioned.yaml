en:
  why_port_typically: Port {port} is typically used by {server}.
  why_pod_node: '{host} is pod {pod} on node {node}.'
  why_pod: '{host} is pod {pod}.'
  why_service: '{host} is Service {service}.'
zh:
  why_port_typically: 端口 {port} 通常属于 {server}。
  why_pod_node: '{host} 是节点 {node} 上的 Pod {pod}。'
  why_pod: '{host} 是 Pod {pod}。'
  why_service: '{host} 是 Service {service}。'
guesses: [why_port_typically]
