brief:
  title: [Callee is not ready, 被调用方未就绪]
en:
  summary: An application calls a Service that has no ready pods.
  title_cannot_connect_not: '{caller} cannot connect to pod {name}, which is not ready'
  why_address_caller: The address in the caller's log belongs to {name}.
  fix_fix_first: Fix {name} first; most callers then recover automatically.
  shows_why_not: why it is not ready
  note_pod_calls: the pod it calls
  note_service_calls: the Service it calls
  note_pod_service: a pod of that Service, not ready
  title_cannot_connect_service: '{caller} cannot connect to Service {name}, which has no ready pod'
  why_caller_log: The caller's log shows "connection refused" for Service {name}. That is expected when a Service has no ready pods; the caller itself may be fine.
  fix_fix_pods: Fix the pods behind {name} first; most callers then recover automatically.
  shows_service_ready: does the Service have a ready pod now?
  shows_service_selector: the Service's selector
  a_client: A client
zh:
  a_client: 某个客户端
  summary: 程序访问的 Service 没有就绪的 Pod。
  title_cannot_connect_not: '{caller} 无法连接 Pod {name}：后者未就绪'
  why_address_caller: 日志中的地址属于 {name}。
  fix_fix_first: 先修复 {name}；之后多数调用方会自行恢复。
  shows_why_not: 它为什么未就绪
  note_pod_calls: 它调用的 Pod
  note_service_calls: 它调用的 Service
  note_pod_service: 该 Service 的 Pod，未就绪
  title_cannot_connect_service: '{caller} 无法连接 Service {name}：后者没有就绪的 Pod'
  why_caller_log: 日志显示访问 Service {name} 时 "connection refused"。Service 没有就绪的 Pod 时就会这样；调用方本身可能没有问题。
  fix_fix_pods: 先修复 {name} 的 Pod；之后多数调用方会自行恢复。
  shows_service_ready: 它现在是否有就绪的 Pod？
  shows_service_selector: 它的选择算符
