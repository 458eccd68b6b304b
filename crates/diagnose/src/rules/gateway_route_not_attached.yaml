brief:
  title_references_listener: [Listener not found, 找不到监听器]
  title_references_port: [Ports do not match, 端口不匹配]
  title_cannot_attach: [Route kind not accepted, 不接受该路由类型]
  title_namespace_but: [Namespace not accepted, 不接受该命名空间]
  title_but_listener: [Hosts do not match, 主机名不匹配]
en:
  summary: A route is not accepted by any listener on its Gateway.
  why: The controller rejects the route with reason {reason}, so the route receives no traffic from this Gateway.
  shows: the Accepted condition and its reason
  note_route_specifies: what the route specifies
  note_listener_accepts: what the listener accepts
  title_references_listener: '{route} references listener {wanted}, but Gateway {gateway} has only {names}'
  fix_set_sectionname: Set `sectionName` to the name of a listener, or remove it.
  title_references_port: '{route} references port {wanted}, but its listener on Gateway {gateway} uses {ports}'
  fix_set_port: Set `port` in `parentRefs` to the port of a listener, or remove it.
  title_cannot_attach: '{route} cannot attach to Gateway {gateway}: the listener accepts only {kinds}'
  fix_attach_route: Attach the route to a listener whose `protocol` and `allowedRoutes.kinds` allow this kind of route, or add such a listener.
  title_namespace_but: '{route} is in namespace {namespace}, but Gateway {gateway} accepts routes only from {limit}'
  fix_allow_namespace: 'Allow this namespace in the listener''s `allowedRoutes.namespaces`: use `from: Selector` and label the namespace, or set `from: All`, which lets every namespace attach routes.'
  own_namespace: its own namespace {own}
  namespaces: namespaces with {wanted}
  title_but_listener: '{route} is for {wanted}, but its listener on Gateway {gateway} serves only {served}'
  fix_change_route: Change the route's `hostnames` to match the listener's `hostname`, or add a listener for this host.
zh:
  summary: Gateway 没有任何监听器接受该路由。
  why: 控制器会以 {reason} 为由拒绝该路由，因此它收不到来自这个 Gateway 的流量。
  shows: Accepted 状况及其原因
  note_route_specifies: 路由的要求
  note_listener_accepts: 监听器接受的内容
  title_references_listener: '{route} 指定了监听器 {wanted}，但 Gateway {gateway} 只有 {names}'
  fix_set_sectionname: 把 `sectionName` 改为某个监听器的名称，或删除该字段。
  title_references_port: '{route} 指定了端口 {wanted}，但它在 Gateway {gateway} 中的监听器使用 {ports}'
  fix_set_port: 把 `parentRefs` 中的 `port` 改为监听器的端口，或删除该字段。
  title_cannot_attach: '{route} 无法挂接到 Gateway {gateway}：监听器只接受 {kinds}'
  fix_attach_route: 把路由挂接到 `protocol` 和 `allowedRoutes.kinds` 与其类型相符的监听器，或添加这样的监听器。
  title_namespace_but: '{route} 位于命名空间 {namespace}，但 Gateway {gateway} 只接受来自{limit}的路由'
  fix_allow_namespace: '在监听器的 `allowedRoutes.namespaces` 中允许该命名空间：使用 `from: Selector` 并给命名空间加上标签，或设置 `from: All`（这会允许所有命名空间挂接路由）。'
  own_namespace: 其自身命名空间（{own}）
  namespaces: 带有 {wanted} 的命名空间
  title_but_listener: '{route} 的主机名是 {wanted}，但它在 Gateway {gateway} 中的监听器只服务 {served}'
  fix_change_route: 让路由的 `hostnames` 与监听器的 `hostname` 匹配，或为该主机添加监听器。
