short_why:
  why_pod_ready: [2]
brief:
  title: [Readiness probe fails, 就绪探针失败]
  title_failed: [Readiness probe failed earlier, 就绪探针曾失败]
  title_pods_failed: [Readiness probe failed earlier, 就绪探针曾失败]
en:
  summary: A readiness probe failed.
  why_pod_receives: The pod receives no Service traffic until the probe passes.
  title_failing_readiness: '{name} is failing its readiness probe'
  title_pods_failing: '{n} pods of {workload} are failing their readiness probe'
  title_failed_readiness: '{name} failed a readiness probe and recovered'
  title_pods_failed: '{n} pods of {workload} failed a readiness probe and recovered'
  why_pod_ready: The pod is ready now. An API server returns 500 on `/readyz` only when one of its checks fails, usually the etcd check. Check etcd too, unless the API server had just started.
  why_occasional_probe: An occasional probe failure is common during startup.
  shows_check_failing: which check is failing, if any
  shows_event_repeats: whether the event repeats
  shows_errors_logged: errors logged when the probe runs
  fix: If the failures continue, find out why the health check fails before changing the probe.
zh:
  summary: 就绪探针失败。
  why_pod_receives: 探针成功之前，该 Pod 不会从 Service 收到流量。
  title_failing_readiness: '{name} 的就绪探针失败'
  title_pods_failing: '{workload} 的 {n} 个 Pod 就绪探针失败'
  title_failed_readiness: '{name} 的就绪探针失败过，随后恢复'
  title_pods_failed: '{workload} 的 {n} 个 Pod 就绪探针失败过，随后恢复'
  why_pod_ready: 它现在已就绪。API Server 的 `/readyz` 只有在某项检查失败时才返回 500，多半是 etcd 检查。除非当时刚刚启动，否则也要检查 etcd。
  why_occasional_probe: Pod 启动期间探针偶尔失败一次很常见。
  shows_check_failing: 若仍在失败，是哪一项检查
  shows_event_repeats: 该事件是否重复出现
  shows_errors_logged: 探针执行时日志中的错误
  fix: 如果反复出现，先查明检查为何失败，再考虑修改探针。
