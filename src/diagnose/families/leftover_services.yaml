en:
  why: The Service is over a day old, and nothing in the input uses it. It is probably left over from a removed workload.
  why_no_routes: The input has no list of Ingresses, so a route may still send requests to it.
  fix: Check whether a route or a client still uses the Service. If so, restore its workload or correct its selector.
  shows_routes: an Ingress that may use the Service
zh:
  why: 该 Service 已创建超过一天，且输入中没有任何对象使用它。它很可能是已删除的工作负载遗留下来的。
  why_no_routes: 输入中没有 Ingress 列表，因此仍可能有路由把请求转发给它。
  fix: 检查是否仍有路由或客户端使用该 Service。如果有，请恢复其工作负载或修正选择算符。
  shows_routes: 可能使用该 Service 的 Ingress
