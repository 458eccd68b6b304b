en:
  same_phase: the error names no pod, and only this one is stuck at that step
  same_value: both messages are about {value}
  same_run: the run failed directly after this error
zh:
  same_phase: 该报错没有指明 Pod，而只有这个 Pod 卡在该步骤
  same_value: 两条消息都与 {value} 有关
  same_run: 该报错之后运行随即失败
