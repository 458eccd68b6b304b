en:
  note: the same
zh:
  note: 同上
