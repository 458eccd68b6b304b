# The possible causes of faults of scheduling and quotas, the most common first.

- replaces: [sched_insufficient.fix_lower_requests]
  causes:
    - cause:
        - pods request more than they use
        - 各 Pod 的请求量高于实际用量
      fix:
        - lower their requests
        - 调低这些 Pod 的请求量
      check: kubectl top pods -A --containers
    - confirmed_by: [nodes_busy]
      cause:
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
        - 不再使用的对象占用了 {quota|该} 配额
      fix:
        - delete them
        - 删除这些对象
      check: kubectl describe resourcequota{all}
    - cause:
        - the workload requests more than it needs
        - 工作负载的请求量超出所需
      fix:
        - lower its requests or replicas
        - 调低请求量或副本数
      check: kubectl top pods{all} --containers
    - cause:
        - the namespace needs all of it
        - 命名空间确实需要这些资源
      fix:
        - raise the quota
        - 调高配额

- replaces: [sched_untolerated_taint.fix_add_toleration_taint]
  causes:
    - cause:
        - the pod belongs on the tainted nodes
        - 该 Pod 应当运行在带污点的节点上
      fix:
        - add a toleration to the workload
        - 为工作负载添加容忍度
    - cause:
        - the taint was set by mistake
        - 污点是误加的
      fix:
        - remove the taint from the node
        - 从节点上移除该污点
    - cause:
        - the taint starts with `node.kubernetes.io/`
        - 污点以 `node.kubernetes.io/` 开头
      fix:
        - fix the node; Kubernetes removes its own taints when the node recovers
        - 修复节点；节点恢复后 Kubernetes 会自动移除自己添加的污点
      check: kubectl get nodes -o custom-columns=NAME:.metadata.name,TAINTS:.spec.taints

- replaces: [sched_insufficient.fix_no_node]
  causes:
    - cause:
        - no node offers {resource|the resource}
        - 没有节点提供 {resource|该资源}
      fix:
        - check the hardware and the device plugin pods
        - 检查硬件和设备插件的 Pod
      check: kubectl describe nodes
    - cause:
        - all of {resource|the resource} is in use
        - 所有 {resource|该类资源} 都已被占用
      fix:
        - wait for a pod to finish, or add a node with the device
        - 等待其他 Pod 结束，或添加带有该设备的节点
      check: kubectl describe nodes

- replaces: [sched_insufficient.fix_delete_unneeded]
  causes:
    - cause:
        - the nodes run pods that are no longer needed
        - 节点上运行着不再需要的 Pod
      fix:
        - delete the unneeded pods
        - 删除不需要的 Pod
      check: kubectl get pods -A -o wide
    - unless: [nodes_busy]
      cause:
        - the nodes have CPU, memory and pod addresses to spare
        - 节点的 CPU、内存和 Pod 地址都有富余
      fix:
        - raise the kubelet's `maxPods`
        - 调高 kubelet 的 `maxPods`
      check: kubectl top nodes
    - cause:
        - the nodes are really full
        - 节点确实已满
      fix:
        - add a node
        - 添加节点
      check: kubectl top nodes

- replaces: [autoscaler-addresses-used-up]
  causes:
    - cause:
        - the pod range is full
        - 分配给 Pod 的地址段已满
      fix:
        - add a pod range and a node pool that uses it, or create a node pool with a lower maximum of pods per node
        - 添加 Pod 地址段及使用它的节点池，或新建每节点 Pod 上限更低的节点池
    - cause:
        - the node range is full
        - 节点地址段已满
      fix:
        - expand the subnet's primary range
        - 扩大子网的主地址段
