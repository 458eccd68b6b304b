en:
  in_namespace: '{title} (namespace {namespace})'
  on_node: '{name} on {node}'
  one_pod_first: A pod of {name}
  one_pod: a pod of {name}
zh:
  in_namespace: '{title}（命名空间 {namespace}）'
  on_node: '{node} 上的 {name}'
  one_pod_first: '{name} 的一个 Pod'
  one_pod: '{name} 的一个 Pod'
