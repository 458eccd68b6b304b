en:
  in_namespace: '{title} (namespace {namespace})'
  on_node: '{name} on {node}'
  one_pod_first: One {name} pod
  one_pod: one {name} pod
zh:
  in_namespace: '{title}（命名空间 {namespace}）'
  on_node: '{node} 上的 {name}'
  one_pod_first: '一个 {name} Pod'
  one_pod: '一个 {name} Pod'
