en:
  summary: A kube-apiserver pod is not ready.
  why_no_other: No other API server in this list is ready, although one must have responded to produce the list.
  why_requests_api: Requests to this API server fail; {left} ‹other is|others are› ready.
zh:
  summary: 某个 kube-apiserver Pod 未就绪。
  why_no_other: 列表中没有其他就绪的 API Server；不过既然能得到这份列表，当时至少有一个在响应。
  why_requests_api: 发往这个 API Server 的请求都会失败；另有 {left} 个已就绪。
