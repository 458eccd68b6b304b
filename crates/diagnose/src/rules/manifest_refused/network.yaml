brief:
  title: [Wrong Service type, Service 类型不对]
  several_ports: [Port has no name, 端口没有名称]
  path_not_start: [Invalid path, 路径无效]
  port_endport: [Invalid port range, 端口范围无效]
en:
  several_ports_port: it has several ports, and port {port} has no name
  why_every_port: Every port of a multi-port Service must have a name.
  fix_give_each: Give each port a unique `name`.
  title_set_but: '{field} is set, but the type is ClusterIP'
  title_clusterip_none: clusterIP is None, but the type is not ClusterIP
  why_only_service: Only a Service of type ClusterIP can be headless.
  path_not_start: path {path} does not start with /
  why_ingress_path: An Ingress path must be absolute.
  fix_start_path: Start the path with `/`.
  port_endport_not: port and endPort {end} do not form a range
  why_endport_requires: '`endPort` requires a numeric `port` that is less than or equal to it.'
  fix_set_port: Set `port` to the first number of the range and `endPort` to the last.
zh:
  several_ports_port: 它有多个端口，但端口 {port} 没有名称
  why_every_port: Service 有多个端口时，每个端口都必须有名称。
  fix_give_each: 为每个端口设置唯一的 `name`。
  title_set_but: 设置了 {field}，但类型是 ClusterIP
  title_clusterip_none: clusterIP 为 None，但类型不是 ClusterIP
  why_only_service: 只有 ClusterIP 类型的 Service 才能是 headless 的。
  path_not_start: 路径 {path} 没有以 / 开头
  why_ingress_path: Ingress 的路径必须是绝对路径。
  fix_start_path: 让路径以 `/` 开头。
  port_endport_not: port 与 endPort {end} 不构成有效范围
  why_endport_requires: 使用 `endPort` 时，`port` 必须是不大于它的数字。
  fix_set_port: 将 `port` 设为范围的起始端口号，`endPort` 设为结束端口号。
