# The possible causes of faults of scheduling and quotas, the most common first.

- replaces: [sched_insufficient.fix_lower_requests]
  causes:
    - cause:
        - pods request more than they use
        - 各 Pod 的请求量高于实际用量
      fix:
        - lower their requests
        - 调低请求量
    - cause:
        - the nodes are really full
        - 节点确实已满
      fix:
        - remove unneeded workloads or add a node
        - 移除不需要的工作负载，或添加节点
      check: kubectl top nodes

- replaces: [quota-used-up, quota_exceeded.fix_lower_requests]
  causes:
    - cause:
        - unused objects count against {quota|the quota}
        - 不再使用的对象占用了 {quota|配额}
      fix:
        - delete them
        - 删除这些对象
    - cause:
        - the workload requests more than it needs
        - 工作负载的请求量超出所需
      fix:
        - lower its requests or replicas
        - 调低请求量或副本数
    - cause:
        - the namespace needs all of it
        - 命名空间确实需要这些资源
      fix:
        - raise the quota
        - 调高配额
