en:
  ready: '{name} is running again, with {n} ready ‹pod|pods›.'
  rolled_out: The rollout of {name} has finished.
  completed: A newer run of {name} has completed.
  has_run: '{name} has run for at least {time} without a crash.'
  sound: '{kind} {name} no longer shows the fault.'
  succeeds: The same command now succeeds.
  answers: The API server now answers kubectl.
  requests: '{n} later requests for {route} succeeded in the log of {name}.'
  clean_log: The newer log of {name} shows work without the error.
  lacks_pods: No newer output shows that all pods of {name} are ready.
  lacks_object: No newer output shows {kind} {name} in full.
  short_run: '{name} is known to have run for only {time}. List the pods again when it has run for {needed}.'
  unknown_run: The output does not show that {name} has run for {needed}. List the pods again after that time.
  lacks_run: Run the command that failed again.
  lacks_sign: Porthole cannot judge the newer answer. Repeat the command so that it prints only its result, such as the HTTP status.
  lacks_requests: No newer log of {name} has enough successful requests for {route}. Send some, then read the log.
  lacks_log: No newer log of {name} shows work without the error. Probes, start-up messages and lines that also appeared during the fault do not count.
zh:
  ready: '{name} 已恢复运行，有 {n} 个就绪的 Pod。'
  rolled_out: '{name} 的发布已完成。'
  lacks_sign: Porthole 无法判断新的响应。请再次执行该命令，并让它只输出结果，例如 HTTP 状态码。
  completed: '{name} 较新的一次运行已成功完成。'
  has_run: '{name} 已连续运行至少 {time}，没有崩溃。'
  sound: '{kind} {name} 已不再显示该故障。'
  succeeds: 同一条命令现在执行成功。
  answers: API Server 现在能响应 kubectl。
  requests: '{name} 的日志中，此后有 {n} 个对 {route} 的请求成功。'
  clean_log: '{name} 较新的日志显示其正常工作，且没有该错误。'
  lacks_pods: 没有较新的输出表明 {name} 的所有 Pod 均已就绪。
  lacks_object: 没有较新的输出完整显示 {kind} {name}。
  short_run: 目前只能确认 {name} 运行了 {time}。请在它运行满 {needed} 后再次列出 Pod。
  unknown_run: 从输出中看不出 {name} 已运行满 {needed}。请过这段时间后再次列出 Pod。
  lacks_run: 请再次执行之前失败的命令。
  lacks_requests: '{name} 没有较新的日志显示足够多对 {route} 的成功请求。请先发送一些请求，再查看日志。'
  lacks_log: '{name} 没有较新的日志显示其正常工作且没有该错误。探针请求、启动信息以及故障期间也出现过的日志行都不算。'
