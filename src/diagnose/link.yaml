en:
  guessed: '{because} (inferred, not shown by a reference)'
  probably_needed: 'the requests probably need this workload, although the text shows no call to it'
zh:
  guessed: '{because}（推断得出，没有引用可以证实）'
  probably_needed: '这些请求很可能依赖该工作负载，但文本没有显示对它的调用'
