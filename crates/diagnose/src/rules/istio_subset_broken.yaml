brief:
  title_virtualservice: [Subset not defined, 子集未定义]
  title_subset: [Labels do not match, 标签不匹配]
en:
  summary: A VirtualService uses a subset that is not defined or has no pods.
  fix_add_subset_subsets: Add the subset to `subsets` in the DestinationRule.
  fix_add_subset_use: 'Add the subset to the DestinationRule, or use one that it defines: {defined}.'
  title_virtualservice_uses: VirtualService {route} uses subset {name}, which DestinationRule {rule} does not define
  why_envoy_no: Envoy has no cluster for an undefined subset. Requests routed to it fail with 503 and response flag NC, and mirrored requests are dropped.
  shows_defined_subsets: the defined subsets
  note_referenced_subset: the referenced subset
  note_destinationrule_host: the DestinationRule for this host
  title_subset_destinationrule: Subset {name} of DestinationRule {rule} selects {wanted}, but the pods of {workload} have {labels}
  why_virtualservice_sends: A VirtualService sends traffic to this subset, which has no endpoints. Those requests fail with 503 "no healthy upstream".
  fix_make_subset: Make the subset's labels match the pod template's labels.
  shows_any_pod: whether any pod has the subset's labels
  note_label_subset: the label that the subset selects
  note_pod_labels: the labels that the pods have
zh:
  summary: VirtualService 使用的子集未定义或没有 Pod。
  fix_add_subset_subsets: 在 DestinationRule 的 `subsets` 中添加该子集。
  fix_add_subset_use: 在 DestinationRule 中添加该子集，或改用已定义的子集：{defined}。
  title_virtualservice_uses: VirtualService {route} 使用了子集 {name}，但 DestinationRule {rule} 没有定义它
  why_envoy_no: Envoy 中没有与未定义子集对应的 cluster。路由到它的请求会得到 503（标志 NC），镜像请求则被丢弃。
  shows_defined_subsets: 它定义的子集
  note_referenced_subset: 所使用的子集
  note_destinationrule_host: 该主机的 DestinationRule
  title_subset_destinationrule: DestinationRule {rule} 的子集 {name} 选择 {wanted}，但 {workload} 的 Pod 的标签是 {labels}
  why_virtualservice_sends: 有 VirtualService 把流量发往该子集，但它没有端点。这些请求会得到 503（no healthy upstream）。
  fix_make_subset: 让子集与 Pod 模板使用相同的标签。
  shows_any_pod: 是否有 Pod 带有该子集的标签
  note_label_subset: 子集选择的标签
  note_pod_labels: Pod 实际带有的标签
