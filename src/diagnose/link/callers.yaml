en:
  calls_service: it calls Service {name}, which has this fault
  calls_dependent: it calls Service {name}, which depends on a failing Service
  same_call: it is the call that fails for this reason
  dns_is_down: no name resolves while cluster DNS is down
  proxy_is_stale: kube-proxy keeps the rules that lead from a Service to its pods up to date
zh:
  calls_service: 它调用的 Service {name} 存在这个故障
  calls_dependent: 它调用的 Service {name} 依赖发生故障的服务
  same_call: 正是这次调用因此失败
  dns_is_down: 集群 DNS 不可用时，任何名称都无法解析
  proxy_is_stale: 从 Service 到其 Pod 的转发规则由 kube-proxy 负责更新
