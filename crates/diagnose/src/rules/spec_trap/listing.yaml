brief:
  title: [No Service to route to, 没有可转发的 Service]
en:
  title: '{route} has no Service in its namespace to send traffic to'
  why: The list shows no application Service. Requests to the route fail unless it only redirects or targets another namespace.
  fix: Create the Service that the route refers to, in the same namespace.
  shows: which Service the route refers to
  note_route: the route
  note_list_services: the list of Services
zh:
  title: '{route} 所在的命名空间中没有可接收其流量的 Service'
  why: 列表中没有任何应用的 Service。除非该路由只做重定向或使用其他命名空间，否则请求会失败。
  fix: 在同一命名空间中创建该路由指定的 Service。
  shows: 它指定了哪个 Service
  note_route: 该路由
  note_list_services: Service 列表
