short_why:
  why: [3]
brief:
  etcd_too_slow: [etcd is too slow, etcd 过慢]
  etcd_reports_slow: [Slow requests, 请求缓慢]
en:
  summary: etcd is logging slow writes and slow requests.
  etcd_too_slow_controllers: 'etcd is too slow ({who}): controllers are losing their leader leases'
  etcd_too_slow_api: 'etcd is too slow ({who}): API requests are timing out'
  etcd_reports_slow: etcd reports slow requests ({who}, {lines} log ‹line|lines›)
  why: etcd logs a warning when a request takes more than 100 ms or a disk write more than a second. Every write waits for the disks of a majority of members, so slow disks delay the whole API, including lease renewals. The usual cause is a slow or shared disk, but CPU starvation or a slow network between members has the same symptoms.
  fix: Give etcd a dedicated SSD, and move other I/O (images, logs, databases) off that disk.
  shows_slow_fdatasync: '"slow fdatasync" points to the disk; "took too long" alone may be CPU or network'
  shows_sum_divided: sum divided by count is the mean disk write latency; above 0.01 s is too slow
  logs_show_lease: their logs show lease renewals timing out, and etcd's log shows slow requests
  etcd_log_shows: etcd's log shows slow requests
zh:
  summary: etcd 过慢：其日志警告写入和应答缓慢。
  etcd_too_slow_controllers: etcd 过慢（{who}）：控制器因此丢失领导者租约
  etcd_too_slow_api: etcd 过慢（{who}）：API 请求因此超时
  etcd_reports_slow: etcd 警告应答缓慢（{who}，{lines} 行）
  why: 请求超过 100 毫秒，或一次落盘超过一秒，etcd 就会记录警告。每次写入都要等多数成员落盘，所以磁盘慢会拖慢整个 API 和租约的续期。常见原因是磁盘慢或与其他程序共用；CPU 不足或成员间网络慢也会出现同样的日志。
  fix: 给 etcd 独占的 SSD，并把其他写入（镜像、日志、数据库）移出该磁盘。
  shows_slow_fdatasync: “slow fdatasync” 说明是磁盘；若只有 “took too long”，也可能是 CPU 或网络
  shows_sum_divided: sum 除以 count 是平均落盘时间：超过 0.01 秒就太慢
  logs_show_lease: 它们的日志显示续约超时，而 etcd 的日志显示请求缓慢
  etcd_log_shows: etcd 的日志显示请求缓慢
guesses: [why]
