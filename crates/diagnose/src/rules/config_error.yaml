short_why:
  why_container_runtime: [2]
brief:
  title: [Configuration error, 配置错误]
en:
  summary: A container cannot be created from its configuration.
  note_status: STATUS is {state}
  note_kubelet_error: the kubelet's error
  runtime_error: the runtime's error
  name_missing_object: the kubelet's error, which usually names a missing object or key
  why_container_cannot_said: 'The container cannot be created: `{said}`.'
  fix_fix_error_message: Compare the name or field that the message quotes with the container's `env`, `volumeMounts` and `securityContext`. The kubelet retries automatically.
  why_container_runtime: The container runtime cannot create the container. Usually an old container still holds its name, or its command or a mounted path does not exist.
  fix_fix_error_event: Check the container's command, mounts and user against the runtime's message in the pod's events.
  why_container_cannot_pod: The container cannot be created from the pod spec, usually because a referenced ConfigMap, Secret or key does not exist.
  fix_create_object: Create the object or key named in the event, or correct the reference in the workload.
  title_cannot_start: '{name} cannot start: {state}'
  title_pods_cannot: '{n} pods of {workload} cannot be started: {state}'
zh:
  summary: 无法按配置创建容器。
  note_status: STATUS 为 {state}
  note_kubelet_error: kubelet 报告的原因
  runtime_error: 容器运行时报告的原因
  name_missing_object: kubelet 报告的原因，通常会指出缺失的对象或键
  why_container_cannot_said: 无法创建容器：`{said}`。
  fix_fix_error_message: 把消息中提到的名称或字段与容器的 `env`、`volumeMounts` 和 `securityContext` 核对。kubelet 会自动重试。
  why_container_runtime: 容器运行时无法创建容器。通常是旧容器仍占用该名称，或者启动命令、挂载路径不存在。
  fix_fix_error_event: 根据 Pod 事件中容器运行时的消息，检查容器的命令、挂载和用户。
  why_container_cannot_pod: 无法按 Pod 的配置创建容器：通常是引用的 ConfigMap、Secret 或其中的键不存在。
  fix_create_object: 创建事件中提到的对象或键，或修正工作负载中的引用。
  title_cannot_start: '{name} 无法启动：{state}'
  title_pods_cannot: '{workload} 的 {n} 个 Pod 无法启动：{state}'
