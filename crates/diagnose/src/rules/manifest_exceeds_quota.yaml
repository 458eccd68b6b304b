en:
  summary: A manifest does not fit the quota or LimitRange of its namespace.
zh:
  summary: 清单不符合其命名空间的配额或 LimitRange。
