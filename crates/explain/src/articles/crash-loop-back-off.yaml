name:
  en: CrashLoopBackOff
  zh: CrashLoopBackOff
picture:
  en: The container starts, then exits.
  zh: 容器启动后随即退出。
# Source: kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle, reference/command-line-tools-reference/feature-gates/KubeletCrashLoopBackOffMax.
what:
  en: "The container keeps exiting and being restarted. The kubelet doubles the delay before each restart, from 10 seconds up to 5 minutes, unless the node sets a lower limit. This is a symptom: check the last lines of the container's log and its dependencies for the cause."
  zh: 容器退出后被重启，周而复始。kubelet 会把每次重启前的等待时间逐次加倍，从 10 秒到最长 5 分钟，除非节点设置了更低的上限。它只是症状：原因在容器退出前的最后几行日志里，或在它所依赖的东西上。
check:
  en: "`kubectl logs --previous` shows why the container exited. `kubectl describe pod` shows the exit code and events."
  zh: "`kubectl logs --previous` 能看到它为什么退出；`kubectl describe pod` 能看到退出码和事件。"
without:
  en: The container keeps crashing until the cause is fixed. Deleting the Pod usually only resets the back-off delay.
  zh: 原因不除，它不会自愈。删掉 Pod 通常只是让等待时间重新从头计算。
