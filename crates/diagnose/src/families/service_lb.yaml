en:
  k3s_runs_pods: k3s runs these pods as the load balancer of the Service
zh:
  k3s_runs_pods: k3s 用这些 Pod 作为该 Service 的负载均衡器
