brief:
  title: [Violates Pod Security, 违反 Pod 安全标准]
en:
  summary: A manifest violates the Pod Security level of its namespace.
  all_next: '{all}; {next}'
  note: the enforced level
  title: '{workload} violates the Pod Security level {level} of namespace {namespace}: {field}'
  why: The namespace enforces this level, so the API server rejects the pods. A workload is accepted with a warning but cannot create pods.
  fix: 'Change the pod spec: {changes}. If the pod needs these privileges, run it in a namespace with a less restrictive level.'
zh:
  summary: 清单不符合其命名空间的 Pod 安全级别。
  all_next: '{all}；{next}'
  note: 强制执行的级别
  title: '{workload} 不符合命名空间 {namespace} 的 Pod 安全级别 {level}：{field}'
  why: 该命名空间强制执行此级别，因此 API Server 会拒绝这些 Pod。工作负载会被接受并收到警告，但无法创建 Pod。
  fix: 修改 Pod：{changes}。如果确实需要这些权限，请改在限制更宽松的命名空间中运行。
