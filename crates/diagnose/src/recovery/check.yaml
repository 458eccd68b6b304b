en:
  shows_pods: look for ready pods whose restart count no longer rises
  shows_object: 'look for the fix in {kind} {name}'
  shows_log: 'look for new successful work by {name}, and no errors'
  shows_access: look for any answer from the API server
  shows_success: check that the same command no longer fails
zh:
  shows_pods: 确认 Pod 已就绪，且重启次数不再增加
  shows_object: 确认 {kind} {name} 已体现修复
  shows_log: '确认 {name} 有新的正常日志，且没有错误'
  shows_access: 确认 API Server 有响应
  shows_success: 确认同一条命令不再报错
