brief:
  title: [Requests are slow, 请求变慢]
en:
  summary: The requests to a route have become many times slower.
  title: '{name} is slow: {route} went from {before} ms to {after} s'
  why: These are the median durations of five earlier requests and of the last five.
  fix: Check what last changed in {name}, then its CPU limit and the backends that this route calls.
  note_slow: the last request
  note_quick: the last quick request
zh:
  summary: 某个路径的请求耗时增加了许多倍。
  title: '{name} 响应变慢：{route} 的耗时从 {before} 毫秒增至 {after} 秒'
  why: 这两个数分别是此前五个请求和最近五个请求耗时的中位数。
  fix: 先检查 {name} 最近的变更，再检查它的 CPU 限制以及该路径调用的后端。
  note_slow: 最后一个请求
  note_quick: 最后一个耗时正常的请求
