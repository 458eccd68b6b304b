en:
  summary: A newer output shows that an earlier fault is over, or that its object is gone.
zh:
  summary: 较新的输出表明先前的故障已结束，或其对象已不存在。
