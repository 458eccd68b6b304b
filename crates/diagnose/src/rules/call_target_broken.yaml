short_why:
  why_hostname_must: [2]
brief:
  title_calls: [Calls a missing Service, 调用的 Service 不存在]
  title_calls_port: [Calls the wrong port, 调用的端口不对]
  title_cannot_resolve: [Wrong Service name, Service 名称不对]
en:
  summary: A workload calls a host or port that no Service exposes.
  title_calls: '{caller} calls {host}, {but}'
  why_hostname_must: The hostname must match a Service's name exactly. The caller's namespace has no Service named {name}, so the DNS lookup fails.
  existing_services: the existing Services
  title_calls_port: '{caller} calls port {port} of Service {name}, which exposes only {ports}'
  note_address_being: the address being called
  note_port_service: a port of the Service
  why_service_accepts: A Service accepts traffic only on its own `port`, which can differ from the pods' port. Connections to any other port time out or are refused.
  fix_use_port: Use a port that the Service exposes, or add port {port} to the Service.
  ports_each_service: the ports each Service exposes
  title_cannot_resolve: '{caller} cannot resolve {host}: the Service is named {name}'
  fix_change_caller: Change {host} to {name} in the caller's configuration.
  note_actual_service: the actual Service name
  fix_by_port: Change {host} to {name}, the only Service in the namespace with port {port}.
zh:
  fix_by_port: 把 {host} 改为 {name}，它是该命名空间中唯一有端口 {port} 的 Service。
  summary: 工作负载访问的主机名或端口不属于任何 Service。
  title_calls: '{caller} 访问 {host}，{but}'
  why_hostname_must: 主机名必须与 Service 的名称完全一致。调用方的命名空间中没有名为 {name} 的 Service，因此 DNS 解析失败。
  existing_services: 现有的 Service
  title_calls_port: '{caller} 访问 Service {name} 的端口 {port}，而后者只有 {ports}'
  note_address_being: 它访问的地址
  note_port_service: Service 的端口
  why_service_accepts: Service 只接收发往自己的 `port` 的流量，该端口可以与 Pod 的端口不同。连接其他端口会超时或被拒绝。
  fix_use_port: 改用 Service 已有的端口，或在 Service 中添加 {port}。
  ports_each_service: 各 Service 的端口
  title_cannot_resolve: '{caller} 无法解析 {host}：Service 的名称是 {name}'
  fix_change_caller: 在它的配置中把 {host} 改为 {name}。
  note_actual_service: 实际存在的 Service 名称
