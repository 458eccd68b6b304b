brief:
  stopped: ['{service} is stopped', '{service} 已停止']
en:
  summary: The kubelet or another node service is stopped.
  stopped_masked: '{service} is stopped and masked'
  why_masked_unit: A masked unit cannot be started, even manually.
  fix_find_out: Find out why it was masked. Then run `systemctl unmask {name}` and `systemctl enable --now {name}`.
  stopped_disabled: '{service} is stopped and disabled'
  why_disabled_unit: A disabled unit does not start at boot.
  fix_start_enable: 'Start and enable it: `systemctl enable --now {name}`.'
  stopped: '{service} is stopped'
  why_unit_not: The unit is not running, and systemd does not restart it.
  fix_run_systemctl: Run `systemctl start {name}`, unless the unit was stopped for maintenance.
  note_not_running: not running
  note_not_start: does not start at boot
  why_earlier_run: 'An earlier run exited with: "{error}".'
  note_last_error: the last error before the service stopped
  shows: when the unit stopped, and any errors before that
  why_without_service: Without this service, the node becomes NotReady and cannot start pods.
  why_without_container: Without the container runtime, the kubelet cannot start or stop containers, and the node becomes NotReady.
  why_host_cannot: This host cannot serve API requests.
  why_api_server: The API server works only while a majority of etcd members are running.
  why_without_running_scheduler: Without a running scheduler, new pods stay Pending with no events.
  why_without_running_controller: Without a running controller manager, Deployments create no pods and endpoints are not updated.
  why_node_service: This node's Service rules are no longer updated, so its pods cannot reach new or changed endpoints.
  why_matters_only: This matters only if the cluster uses the service.
zh:
  summary: 节点上的 kubelet 或其他服务已停止。
  stopped_masked: '{service} 已停止并被屏蔽'
  why_masked_unit: 被屏蔽的单元无法启动，手动启动也不行。
  fix_find_out: 先查明屏蔽的原因，再执行 `systemctl unmask {name}` 和 `systemctl enable --now {name}`。
  stopped_disabled: '{service} 已停止且未设置开机启动'
  why_disabled_unit: 未启用的单元不会在开机时启动。
  fix_start_enable: 启动并启用它：`systemctl enable --now {name}`。
  stopped: '{service} 已停止'
  why_unit_not: 该单元没有运行，systemd 也不会重启它。
  fix_run_systemctl: 如果不是因维护而停止，请启动它：`systemctl start {name}`。
  note_not_running: 它没有运行
  note_not_start: 它不会在开机时启动
  why_earlier_run: 之前的一次运行退出时报错：“{error}”。
  note_last_error: 服务停止前的最后一条错误
  shows: 它何时停止，之前是否有报错
  why_without_service: 没有它，节点会变为 NotReady，也不会启动 Pod。
  why_without_container: 没有容器运行时，kubelet 无法启动或停止容器，节点会变为 NotReady。
  why_host_cannot: 该主机不再响应 API 请求。
  why_api_server: 只有多数 etcd 成员在运行，API Server 才能工作。
  why_without_running_scheduler: 没有调度器运行时，新 Pod 会一直 Pending，且没有任何事件。
  why_without_running_controller: 没有控制器管理器运行时，Deployment 不会创建 Pod，端点也不会更新。
  why_node_service: 该节点的 Service 规则不再更新，其中的 Pod 无法访问新增或变更的端点。
  why_matters_only: 只有集群用到该服务时才有影响。
