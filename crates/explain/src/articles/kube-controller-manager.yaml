name:
  en: kube-controller-manager
  zh: kube-controller-manager
synonyms: [controller manager, 控制器管理器]
picture:
  en: "Like a thermostat: keeps correcting the actual state to match the desired one."
  zh: 好比恒温器：不断把实际状态调整到期望状态。
# Source: kubernetes.io/docs/concepts/overview/components.
what:
  en: This process runs dozens of controllers. Each reconciles actual state with desired state, for example by replacing missing Pods, marking failed nodes or updating endpoints. One replica is the leader; the others are on standby.
  zh: 一个进程里跑着几十个控制器。每个控制器都在比较“期望状态”和“实际状态”并补齐差距：补上缺少的 Pod，标记失联的节点，更新 Service 的端点。多个副本中只有一个是领导者，其余待命。
check:
  en: One ready replica is enough. Frequent restarts often mean lost leader leases, usually caused by a slow etcd or API server.
  zh: 有一个副本就绪就够了。重启次数很多，往往说明它一次次失去领导者身份，多半是 etcd 或 API 响应太慢。
without:
  en: "Running Pods are not affected, but reconciliation stops: deleted Pods are not replaced, rollouts stall and node failures go undetected."
  zh: 已经运行的 Pod 不受影响，但什么都不会修复：Pod 被删了不会补，滚动更新停住，节点坏了也没人发现。
