name:
  en: probe
  zh: 探针
synonyms: [liveness probe, readiness probe, startup probe, 存活探针, 就绪探针, 启动探针]
picture:
  en: A container health check.
  zh: 容器的健康检查。
# Source: kubernetes.io/docs/concepts/configuration/liveness-readiness-startup-probes.
what:
  en: The kubelet runs each configured probe periodically. If the liveness probe keeps failing, the container is restarted. While the readiness probe fails, the Pod receives no Service traffic. Neither runs until the startup probe succeeds.
  zh: kubelet 会定期执行已配置的探针。存活探针连续失败，容器会被重启。就绪探针失败期间，Pod 不会收到 Service 的流量。启动探针成功之前，另外两种探针不会运行。
check:
  en: "`kubectl describe pod NAME` shows the probes. Failures appear as `Unhealthy` events with the error."
  zh: "`kubectl describe pod NAME` 会显示探针。如果有探针失败，原因为 `Unhealthy` 的事件会说明为什么。"
without:
  en: Without a readiness probe, a Pod receives traffic before it can serve it. Without a liveness probe, a hung process is not restarted. An overly strict liveness probe restarts healthy containers under load.
  zh: 没有就绪探针，Pod 还不能应答就会收到流量。没有存活探针，程序卡死了也不会重启。但存活探针太严格，负载一高，正常的容器也会被重启。
