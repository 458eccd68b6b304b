en:
  guessed: '{because} (inferred, not shown by a reference)'
  probably_needed: 'the requests probably need this workload, although the text shows no call to it'
  same_as_alert: 'The alert is about the object or namespace that fails.'
  same_as_request: 'The request probably goes to this application. This is inferred from its address or namespace.'
  same_trace: 'both errors are in one stack trace'
zh:
  guessed: '{because}（推断得出，没有引用可以证实）'
  probably_needed: '这些请求很可能依赖该工作负载，但文本没有显示对它的调用'
  same_as_alert: '告警针对的正是发生故障的对象或命名空间。'
  same_as_request: '该请求很可能发往这个应用，这是根据地址或命名空间推断的。'
  same_trace: '两个错误出现在同一段堆栈中'
guesses: [probably_needed, same_as_request]
