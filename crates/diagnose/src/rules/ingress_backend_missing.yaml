brief:
  title: [Backend not found, 找不到后端]
en:
  summary: An Ingress points to a Service that does not exist.
  title_points: '{route} points to {target}, {but}'
  title_points_service: '{route} points to Service {service}, which does not exist'
  fix: Correct the name, or create {service} in the same namespace.
  note: the backend Service
  why: These requests have no backend and fail with 503, 500 or 404. The Service must be in the same namespace, unless a Gateway API ReferenceGrant allows otherwise.
  shows: the existing Services
zh:
  summary: Ingress 指向不存在的 Service。
  title_points: '{route} 指向 {target}，{but}'
  title_points_service: '{route} 指向不存在的 Service {service}'
  fix: 更正名称，或在同一命名空间创建 {service}。
  note: 它指向的 Service
  why: 这些请求没有后端，会得到错误响应：503、500 或 404。Service 必须在同一命名空间中，除非 Gateway API 的 ReferenceGrant 允许跨命名空间。
  shows: 现有的 Service
