en:
  shows_pods: ready pods that no longer restart
  shows_object: '{kind} {name} after the fix'
  shows_log: new work of {name}, without errors
  shows_access: any answer from the API server
  shows_success: the same command, without the error
zh:
  shows_pods: Pod 已就绪且不再重启
  shows_object: 修复后的 {kind} {name}
  shows_log: '{name} 有新的正常记录，且没有错误'
  shows_access: API Server 是否响应
  shows_success: 同一条命令不再报错
