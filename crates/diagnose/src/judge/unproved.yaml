en:
  output_of: 'the output of `{program}`'
  part_of_text: a part of the text
  log_without_success: a log that shows no success
  skipped_file: a file that was not read
  pods_ready_but: 'All pods are ready, but Porthole cannot judge {what}'
  rest_well_but: 'The listed objects are healthy, but Porthole cannot judge {what}'
  cannot_judge: 'Porthole cannot judge {what}'
  no_request_succeeded: 'No request to {object} succeeded; the last got HTTP {status}'
  no_work: 'The log of {object} has only warnings or errors, and no successful work'
zh:
  output_of: ' `{program}` 的输出'
  part_of_text: 部分文本
  log_without_success: 没有成功记录的日志
  skipped_file: 未能读取的文件
  pods_ready_but: '所有 Pod 均已就绪，但 Porthole 无法判断{what}'
  rest_well_but: '列出的对象均正常，但 Porthole 无法判断{what}'
  cannot_judge: 'Porthole 无法判断{what}'
  no_request_succeeded: '发往 {object} 的请求全部失败，最后一个的状态码为 HTTP {status}'
  no_work: '{object} 的日志中只有警告或错误，没有成功的工作记录'
