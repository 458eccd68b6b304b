en:
  why: 'Do not grant `nodes/proxy`: it allows running commands in every pod on a node. For metrics, query the kubelet directly (port 10250) and grant `get` on `nodes/metrics` and `nodes/stats`.'
zh:
  why: 不要授予 `nodes/proxy`：拥有它就能在节点的每个 Pod 中执行命令。要读取指标，请直接访问 kubelet（端口 10250），并授予 `nodes/metrics` 和 `nodes/stats` 的 `get` 权限。
