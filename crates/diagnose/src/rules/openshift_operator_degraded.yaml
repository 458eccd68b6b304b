brief:
  title: [Degraded, 已降级]
  title_cluster_operator_unavailable: [Unavailable, 不可用]
en:
  summary: An OpenShift cluster operator or machine config pool is unavailable or degraded.
  operator_waiting_pool: the operator is waiting for this pool
  reached_through_route: it is reached through a route, which the ingress operator serves
  title_machine_config: Machine config pool {name} is degraded
  why_pool_reports: 'The pool reports: {said}. Its remaining nodes are not being updated.'
  why_node_pool: A node in the pool could not apply the configuration, so the remaining nodes are not being updated. The pool's conditions show which node and why.
  fix_find_node: Find the node that cannot apply its configuration and read its `machineconfiguration.openshift.io/reason` annotation.
  shows_nodedegraded_condition: the NodeDegraded condition shows which node and why
  shows_node_cordoned: which node is cordoned or not Ready?
  note_degraded_true: DEGRADED is True
  title_cluster_operator_unavailable: Cluster operator {name} is unavailable
  title_cluster_operator_degraded: Cluster operator {name} is degraded
  why_operator_reports: 'The operator reports: {message}. A degraded operator prevents OpenShift upgrades from completing.'
  why_cause_operator: The cause is in the operator's conditions. A degraded operator prevents OpenShift upgrades from completing.
  fix_read_operator: Read the operator's conditions, then check the pods in its namespace.
  shows_operator_conditions: the operator's conditions and related objects
  shows_pool_degraded: which pool is degraded?
  shows_pods_operator: the pods in the operator's namespace
  note_operator_own: the operator's own status
zh:
  summary: OpenShift 的集群 operator 或机器配置池不可用或已降级。
  operator_waiting_pool: operator 在等待这个配置池
  reached_through_route: 它通过路由访问，而路由由 ingress operator 提供
  title_machine_config: 机器配置池 {name} 已降级
  why_pool_reports: 它报告：{said}。池中其余节点不会更新。
  why_node_pool: 池中有节点未能应用配置，其余节点不会更新。配置池的状况（conditions）会写明节点和原因。
  fix_find_node: 找出无法应用配置的节点：它的注解 `machineconfiguration.openshift.io/reason` 会说明原因。
  shows_nodedegraded_condition: NodeDegraded 状况会写明节点和原因
  shows_node_cordoned: 哪个节点不可调度或未就绪？
  note_degraded_true: DEGRADED 为 True
  title_cluster_operator_unavailable: 集群 operator {name} 不可用
  title_cluster_operator_degraded: 集群 operator {name} 已降级
  why_operator_reports: 它报告：{message}。operator 处于降级状态时，OpenShift 的升级无法完成。
  why_cause_operator: 原因见其状况（conditions）。operator 处于降级状态时，OpenShift 的升级无法完成。
  fix_read_operator: 先查看该 operator 的状况，再检查其命名空间中的 Pod。
  shows_operator_conditions: 它的状况与相关对象
  shows_pool_degraded: 哪个配置池已降级？
  shows_pods_operator: 其命名空间中的 Pod
  note_operator_own: operator 报告的自身状态
