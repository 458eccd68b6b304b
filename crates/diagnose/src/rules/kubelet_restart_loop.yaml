brief:
  title: [Kubelet keeps restarting, kubelet 反复重启]
en:
  summary: A kubelet keeps restarting.
  title: The kubelet on {node} keeps restarting
  why: The kubelet has started {n} times in the last ten minutes. The events do not show why it exits.
  fix: Fix the last error that the kubelet logs before each exit.
  shows_exit: the last error before an exit
zh:
  summary: kubelet 不断重启。
  title: '{node} 上的 kubelet 不断重启'
  why: kubelet 在最近十分钟内启动了 {n} 次。事件中没有显示退出的原因。
  fix: 解决 kubelet 每次退出前记录的最后一条错误。
  shows_exit: 退出前的最后一条错误
