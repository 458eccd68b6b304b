brief:
  title: [Hosts do not match, 主机名不匹配]
en:
  summary: An Istio Gateway does not serve a VirtualService's hosts, or cannot find its certificate.
  note_virtualservice_host: the VirtualService's host
  note_host_gateway: a host that the Gateway serves
  title: VirtualService {route} is for {hosts}, but Gateway {gateway} serves only {served}
  why: A VirtualService applies to a Gateway only for hosts that both list, and the `namespace/host` form also restricts the namespace. The Gateway ignores these routes, so requests get a 404 or fail to connect.
  fix: Add the host to one of the Gateway's servers, or correct `hosts` in the VirtualService.
  hosts_listed_gateway: the hosts listed in the Gateway's servers
zh:
  summary: Istio Gateway 不服务 VirtualService 的主机，或找不到其证书。
  note_virtualservice_host: VirtualService 的主机
  note_host_gateway: Gateway 服务的主机
  title: VirtualService {route} 的主机是 {hosts}，但 Gateway {gateway} 只服务 {served}
  why: Gateway 只对双方都列出的主机使用 VirtualService，`namespace/host` 还会限定其命名空间。这个 Gateway 会忽略这些路由，请求会得到 404 或无法连接。
  fix: 把该主机添加到 Gateway 的某个 server 中，或更正 VirtualService 的 `hosts`。
  hosts_listed_gateway: 各 server 的主机
