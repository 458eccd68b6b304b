short_why:
  why: [2]
brief:
  title: [Request limits are reversed, 请求上限设置颠倒]
en:
  summary: Without priority and fairness, --max-mutating-requests-inflight is above --max-requests-inflight.
  title: The API server allows more concurrent writes ({writes}) than reads ({reads})
  why: The defaults are 200 writes and 400 reads. With `--enable-priority-and-fairness=false` the limits apply separately, so a burst of writes can overload etcd.
  fix: Remove that flag, or set the write limit below the read limit.
  note_write_limit: the write limit
  note_read_limit: the read limit
zh:
  summary: 关闭优先级和公平性时，--max-mutating-requests-inflight 大于 --max-requests-inflight。
  title: API Server 允许的并发写请求（{writes}）多于读请求（{reads}）
  why: 默认值是 200 个写请求和 400 个读请求。设置 `--enable-priority-and-fairness=false` 后两个上限各自生效，突发的写请求可能压垮 etcd。
  fix: 去掉该参数，或把写请求的上限设得低于读请求。
  note_write_limit: 写请求的上限
  note_read_limit: 读请求的上限
