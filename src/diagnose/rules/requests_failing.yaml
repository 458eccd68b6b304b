en:
  summary: Most of the last requests in a workload's log ended in a server error.
  title: '{name} failed {failed} of its last {total} requests (HTTP {status})'
  why: The last failed request got the status {status}. A pod stays ready unless its probe fails too.
  why_since: The first of these requests failed at {time}.
  why_error: The log also shows `{message}`.
  fix: Check what last changed in {name}, then the addresses and ports of the backends that it calls.
  fix_error: Fix the logged error. If it began with a rollout, compare the two revisions.
  note_last: the last failed request
  note_error: an error in the same pod
  shows: the last changes, and whether each backend has endpoints
zh:
  summary: 工作负载日志中最近的大多数请求都以服务器错误结束。
  title: '{name} 最近的 {total} 个请求中有 {failed} 个失败（HTTP {status}）'
  why: 最后一个失败请求的状态码是 {status}。只要探针没有失败，Pod 就会保持就绪。
  why_since: 这些请求中最早的一个失败于 {time}。
  why_error: 日志中还有：`{message}`。
  fix: 先检查 {name} 最近的变更，再检查它所调用后端的地址和端口。
  fix_error: 修复日志中的错误。如果它是随某次发布出现的，请比较前后两个版本。
  note_last: 最后一个失败的请求
  note_error: 同一 Pod 中的错误
  shows: 最近的变更，以及各后端是否有端点
