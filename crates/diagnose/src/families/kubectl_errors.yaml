en:
  shows: the address and user that kubectl uses
  note: kubectl error
  why: A later command succeeded, so the fault is resolved or intermittent, or that command used a different address.
zh:
  shows: kubectl 使用的地址和用户
  note: kubectl 的报错
  why: 同一文本中后面的命令得到了响应，说明故障已经消失或时有时无，或后来用了其他地址。
guesses: [why]
