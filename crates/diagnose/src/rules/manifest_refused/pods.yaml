brief:
  title_container_mounts: [Volume not defined, 卷未定义]
  title_request_exceeds: [Request exceeds the limit, 请求超过上限]
  no_handler: [No handler, 没有处理程序]
  successthreshold: [Invalid successThreshold, successThreshold 无效]
en:
  fix_change_mount: Change the mount to the unused volume `{candidate}`, or add a volume named `{name}`.
  fix_add_volume: Add a volume named `{name}` to `volumes`, or remove the mount.
  title_container_mounts: a container mounts {name}, but no volume has that name
  why_every_entry: Every entry of `volumeMounts` must name a volume of the pod.
  title_request_exceeds: the {resource} request {request} exceeds the limit {limit}
  why_container_request: A container's request must not exceed its limit.
  fix_lower_request: Lower the request or raise the limit.
  no_handler: '{probe} has no handler'
  why_probe_needs: A probe needs exactly one handler.
  fix_add_httpget: Add `httpGet`, `tcpSocket`, `exec` or `grpc`, or remove the probe.
  successthreshold: successThreshold of {probe} is {value}
  why_successthreshold_must: '`successThreshold` must be 1 for liveness and startup probes.'
  fix_set_successthreshold: Set `successThreshold` to 1.
  fix_add_key: 'Add `key`, or set `operator: Exists` to tolerate every taint.'
zh:
  fix_change_mount: 将挂载改为未使用的卷 `{candidate}`，或添加名为 `{name}` 的卷。
  fix_add_volume: 在 `volumes` 中添加名为 `{name}` 的卷，或删除该挂载。
  title_container_mounts: 容器挂载了 {name}，但没有同名的卷
  why_every_entry: '`volumeMounts` 中的每一项都必须对应 Pod 的一个卷。'
  title_request_exceeds: '{resource} 的请求 {request} 大于限制 {limit}'
  why_container_request: 容器的资源请求不能超过其限制。
  fix_lower_request: 调低请求，或调高限制。
  no_handler: '{probe} 没有指定检查方式'
  why_probe_needs: 探针必须指定且只能指定一种检查方式。
  fix_add_httpget: 添加 `httpGet`、`tcpSocket`、`exec` 或 `grpc`，或删除该探针。
  successthreshold: '{probe} 的 successThreshold 是 {value}'
  why_successthreshold_must: 存活探针和启动探针的 `successThreshold` 必须为 1。
  fix_set_successthreshold: 将 `successThreshold` 设为 1。
  fix_add_key: '添加 `key`，或设置 `operator: Exists` 以容忍所有污点。'
