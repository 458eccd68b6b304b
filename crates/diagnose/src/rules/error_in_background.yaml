brief:
  title: [Background errors, 背景错误]
en:
  summary: A ready application logs an error now and then, while its requests succeed.
  title: '{name} logs an error now and then, while requests succeed'
  why: The error is much rarer than the successful requests, and nothing else shows harm. The input does not show whether a background task is affected.
  fix: Check this error if you rely on the work that it names.
  note_error: the recurring error
  note_success: a successful request
zh:
  summary: 已就绪的应用偶尔输出错误日志，但请求正常。
  title: '{name} 偶尔输出错误日志，但请求正常'
  why: 该错误远少于成功的请求，也没有其他受影响的迹象。从输入中看不出后台任务是否受影响。
  fix: 如果你依赖该错误提到的功能，请检查它。
  note_error: 反复出现的错误
  note_success: 成功的请求
