brief:
  title: [Violates the LimitRange, 违反 LimitRange]
en:
  title: '{workload} has {actual}, but LimitRange {range} sets {role} {bound}'
  why: The API server applies the LimitRange's defaults, then rejects pods that are out of range or request more than their limit.
  fix: Set requests and limits that fit the LimitRange, or change the LimitRange.
  shows: the namespace's minimums, maximums and defaults
  note_pod_value: the pod's value
  note_limitrange: the LimitRange
  maximum: a maximum of
  minimum: a minimum of
  default_limit: a default limit of
  maximum_ratio: a maximum ratio of
  maximum_per_pod: a maximum per pod of
zh:
  title: '{workload} 的 {actual}，但 LimitRange {range} 规定{role} {bound}'
  why: API Server 先填入 LimitRange 的默认值，再拒绝超出其范围或 requests 大于 limits 的 Pod。
  fix: 设置符合 LimitRange 的 requests 和 limits，或修改 LimitRange。
  shows: 命名空间的上下限与默认值
  note_pod_value: Pod 的取值
  note_limitrange: LimitRange 的规定
  maximum: 最大值为
  minimum: 最小值为
  default_limit: 默认 limit 为
  maximum_ratio: 两者之比最大为
  maximum_per_pod: 每个 Pod 的最大值为
