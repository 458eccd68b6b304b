short_why:
  why_namespace_pods: [2]
  why_service_other: [2]
brief:
  title: [No endpoints, 没有端点]
en:
  summary: A Service has no endpoints.
  note_no_endpoints: no endpoints
  why_service_other: The Service's other ports have endpoints, so its selector matches. This port targets a named container port that no ready pod declares.
  note_port_no: this port has no endpoints
  title_service_no_port: Service {name} has no endpoints for port {port}
  why_no_ready: No ready pod matches the Service's selector. Clients get "connection refused", or 503 through an Ingress.
  note_similar_name: similar name, and ready
  why_service_namespace: The Service's namespace has no pods. Clients get "connection refused".
  why_namespace_pods: The namespace has {n} ‹pod, which is ready|pods, all ready›, but the Service has no endpoints. Either its selector matches no pod, or it targets a port name that no matching pod declares.
  title_service_no: Service {name} has no endpoints
  fix: Compare the Service's selector with the pod labels, and any named targetPort with the container port names.
  shows_selector_target: whether the selector and the target port match the pods
  shows_pod_labels: whether a pod has every label of the selector
  why_no_pods: The Service selects {kind} {name}, which has no running pod.
  fix_missing_pods: The selector is correct. Find out why {kind} {name} has no pods.
  shows_why_missing: why pods were not created or were removed
zh:
  why_no_pods: 该 Service 选择的 {kind} {name} 没有正在运行的 Pod。
  fix_missing_pods: 选择算符没有问题。请查明 {kind} {name} 为什么没有 Pod。
  shows_why_missing: Pod 为什么没有创建或被移除
  summary: Service 没有端点。
  note_no_endpoints: 没有端点
  why_service_other: 它的其他端口有端点，说明选择算符是匹配的。该端口按名称引用容器端口，而没有就绪的 Pod 具有这个名称的端口。
  note_port_no: 该端口没有端点
  title_service_no_port: Service {name} 的端口 {port} 没有端点
  why_no_ready: 没有就绪的 Pod 匹配它的选择算符。客户端会得到 "connection refused"，经 Ingress 访问则得到 503。
  note_similar_name: 名称相近且已就绪
  why_service_namespace: 其命名空间中没有任何 Pod。客户端会得到 "connection refused"。
  why_namespace_pods: 其命名空间的 {n} 个 Pod 全部就绪，却没有一个是它的端点。选择算符不匹配，或引用了 Pod 没有的命名端口。
  title_service_no: Service {name} 没有端点
  fix: 对比选择算符与 Pod 的标签；若 targetPort 是名称，再对比容器端口的名称。
  shows_selector_target: 选择算符和目标端口是否与 Pod 一致
  shows_pod_labels: 是否有 Pod 带有选择算符中的全部标签
