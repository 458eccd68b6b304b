en:
  summary: A kube-controller-manager pod is not ready.
  why_no_other: 'No other replica is ready: missing pods are not replaced, and endpoints are not updated.'
  why_other_replicas: Other replicas are ready ({left}) and one of them is the leader, so reconciliation continues.
zh:
  summary: 某个 kube-controller-manager Pod 未就绪。
  why_no_other: 没有其他就绪的副本：缺失的 Pod 不会重建，端点也不再更新。
  why_other_replicas: 另有 {left} 个副本就绪，其中一个是领导者：调谐仍在进行。
