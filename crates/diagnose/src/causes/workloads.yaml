# The possible causes of faults of workloads and rollouts, the most common first.

- replaces: [hpa_at_max.fix]
  causes:
    - unless: [nodes_busy]
      cause:
        - the load is expected and the nodes have capacity
        - 负载符合预期，且节点还有余量
      fix:
        - raise the HPA's `maxReplicas`
        - 调高 HPA 的 `maxReplicas`
      check: kubectl top nodes
    - only: [nodes_busy]
      cause:
        - the load is expected and the nodes are full
        - 负载符合预期，但节点已满
      fix:
        - add nodes, then raise the HPA's `maxReplicas`
        - 先添加节点，再调高 HPA 的 `maxReplicas`
    - cause:
        - the load is higher than expected
        - 负载高于预期
      fix:
        - find out what causes the load on the HPA's target
        - 查明 HPA 目标的负载来源
      check: kubectl top pods{all}

- replaces: [workload_unavailable.fix_check_node]
  causes:
    - cause:
        - the pod's node is not Ready
        - 该 Pod 所在的节点未就绪
      fix:
        - fix the node first
        - 先修复节点
      check: kubectl get nodes
    - cause:
        - one of the pod's conditions is False
        - 该 Pod 的某项状况为 False
      fix:
        - fix what the pod's conditions report
        - 修复 Pod 状况中报告的问题
      check: kubectl describe pods{all}
    - cause:
        - the node and the pod are both fine
        - 节点和 Pod 都正常
      fix:
        - check whether kube-controller-manager is lagging
        - 检查 kube-controller-manager 是否滞后
      check: kubectl get lease kube-controller-manager -n kube-system -o yaml

- replaces: [db-password-refused]
  causes:
    - cause:
        - the client's Secret differs from the server's
        - 客户端的 Secret 与服务器的不一致
      fix:
        - correct the user name and password in the client's Secret
        - 更正客户端 Secret 中的用户名和密码
    - unless: [product=redis|rabbitmq|mongodb|elasticsearch|kafka|minio|sql-server]
      cause:
        - the Secret was changed after the database was initialized
        - 数据库初始化之后改过 Secret
      fix:
        - set the new password in the database (ALTER USER), or restore the old value
        - 在数据库中设置新密码（ALTER USER），或恢复旧值
    - only: [product=redis|rabbitmq|mongodb|elasticsearch|kafka|minio|sql-server]
      cause:
        - the Secret was changed after the server was initialized
        - 服务器初始化之后改过 Secret
      fix:
        - set the new password on the server, or restore the old value
        - 在服务器上设置新密码，或恢复旧值
  always:
    - Check the server log for the reason.
    - 在服务器日志中查看原因。

- replaces: [webhook_backend_down.fix_removed]
  causes:
    - cause:
        - the add-on is still needed
        - 仍需要该附加组件
      fix:
        - reinstall it
        - 重新安装
    - cause:
        - the add-on was removed
        - 该附加组件已被删除
      fix:
        - back up its ValidatingWebhookConfiguration or MutatingWebhookConfiguration and delete it
        - 先备份其 ValidatingWebhookConfiguration 或 MutatingWebhookConfiguration，再将其删除
