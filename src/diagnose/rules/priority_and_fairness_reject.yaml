en:
  summary: The API server is throttling requests (429).
  note: kubectl's error
  title: 'The API server is rejecting requests: too many requests (429)'
  why: The API server gives each group of clients a share of its concurrency limit. Either one group exceeds its share (a controller in a hot loop, or many clients listing everything), or the server is slow and requests are piling up.
  fix: Find and throttle the client that sends the most requests before raising any limits.
  shows: which priority level has RejectedRequests
zh:
  summary: API 服务器拒绝请求：过多（429）。
  note: kubectl 的报错
  title: API 服务器拒绝请求：并发过多（429）
  why: API 服务器同时处理的请求按客户端类别分配份额。某类客户端超出了份额（控制器陷入循环，或大量全量 list），或服务器变慢导致请求堆积。
  fix: 找出请求最多的客户端并对其限流；之后才考虑提高上限。
  shows: RejectedRequests：哪个优先级在拒绝请求
