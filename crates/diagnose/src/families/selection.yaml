brief:
  only_looks_namespace: [Wrong namespace, 命名空间不对]
en:
  note_selector: the selector that matches no pod
  note_labels_should: the labels that it should match
  only_looks_namespace: only looks in namespace {own}, while {target} is in {other}
  note_other_namespace: the other namespace
  no_namespace_labels: no {kind} in its namespace has these labels
  no_labels: '{target} has no labels'
  target_labels: '{target} has {labels}'
  pods_no_labels: the pods of {target} have no labels
  pods: the pods of {target} have {labels}
zh:
  note_selector: 没有匹配到 Pod 的选择算符
  note_labels_should: 它本应匹配的标签
  only_looks_namespace: 只在命名空间 {own} 中查找，而 {target} 位于 {other}
  note_other_namespace: 另一个命名空间
  no_namespace_labels: 其命名空间中没有带这些标签的 {kind}
  no_labels: '{target} 没有标签'
  target_labels: '{target} 的标签是 {labels}'
  pods_no_labels: '{target} 的 Pod 没有标签'
  pods: '{target} 的 Pod 标签是 {labels}'
