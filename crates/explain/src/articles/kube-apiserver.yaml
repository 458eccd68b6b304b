name:
  en: kube-apiserver
  zh: kube-apiserver
synonyms: [API server, API 服务器]
picture:
  en: "Like a front desk: every request goes through it."
  zh: 好比前台：所有请求都要经过它。
# Source: kubernetes.io/docs/concepts/overview/components.
what:
  en: The API server handles every request from kubectl and from other components. It authenticates, authorises and validates each request before storing or returning data. It is the only component that accesses etcd.
  zh: 你敲的每条命令、集群里的每个组件，都要经过它。它先核实你是谁、有没有权限、请求是否合理，然后才写入或返回结果。只有它直接访问 etcd。
# Source: kubernetes.io/docs/reference/using-api/health-checks.
check:
  en: If `kubectl get` succeeds, at least one API server is up, but others may be down. Compare the number of API server Pods with the number of control-plane nodes, and check READY and RESTARTS.
  zh: "`kubectl get` 有返回，说明至少有一个 API Server 在工作，但不代表全都正常。要拿它的 Pod 数与控制平面节点数对照，并看 READY 和 RESTARTS 两列。"
without:
  en: With no API server, nothing can be viewed, changed or scheduled, but existing containers keep running. With several behind one address, losing one is barely noticeable.
  zh: 如果一个 API Server 都没有，就什么也看不到、改不了、调度不了，不过已在运行的容器会继续运行。如果多个实例共用一个入口地址，少一个几乎察觉不到。
