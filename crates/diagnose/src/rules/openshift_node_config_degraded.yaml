short_why:
  why_node_pool: [2]
brief:
  title: [Cannot apply its configuration, 无法应用机器配置]
en:
  summary: An OpenShift node cannot apply its machine configuration.
  operator_waiting_node: the operator is waiting for this node's pool
  cordoned_update_stuck: it was cordoned for an update that is stuck
  note_annotations_show: the annotations show state Degraded
  note_status: STATUS is {status}
  why_machine_config: 'The machine config daemon reports: "{reason}". Until this is fixed, the node''s pool is degraded and its nodes are not updated.'
  why_node_pool: The node's pool stays degraded and its nodes are not updated until this is fixed. The cause is in the machine config daemon's log.
  title: Node {name} cannot apply its machine configuration
  fix: 'Revert any manual changes on the node: file contents and permissions must match the machine config.'
  shows_not_match: which file or setting on the node differs from its MachineConfig
  shows_pool_status: the pool's status
zh:
  summary: OpenShift 节点无法应用其机器配置。
  operator_waiting_node: operator 在等待该节点所属的配置池
  cordoned_update_stuck: 它因一次未完成的更新而被标记为不可调度
  note_annotations_show: 其注解：state 为 Degraded
  note_status: STATUS 为 {status}
  why_machine_config: 机器配置守护进程报告：“{reason}”。修复之前，该节点所属的配置池处于降级状态，池中节点不会更新。
  why_node_pool: 修复之前，该节点所属的配置池处于降级状态，池中节点不会更新。原因见机器配置守护进程的日志。
  title: 节点 {name} 无法应用其机器配置
  fix: 撤销在该节点上手工做的改动：文件的内容和权限必须与机器配置一致。
  shows_not_match: 节点上哪个文件或设置与 MachineConfig 不一致
  shows_pool_status: 配置池的状态
