brief:
  title_refers: [Reference not found, 找不到引用的对象]
  title_reads_key: [Key not found, 找不到键]
en:
  summary: An object refers to a name or a key that does not exist.
  why_api_server_rejects: The API server rejects pods whose service account does not exist.
  why_pods_stay: The pods stay Pending until the PVC exists.
  why_containers_cannot: The containers cannot start until the object exists. The pods stay in ContainerCreating or CreateContainerConfigError.
  why_autoscaler_no: An autoscaler has no effect without its target.
  why_route_receives: A route receives no traffic unless it is attached to a Gateway.
  why_api_server_accepts: The API server accepts the reference, but it has no effect.
  title_refers: '{holder} refers to {target}, {but}'
  names_exist: which names exist
  title_reads_key: '{holder} reads the key {wanted}, but {target} has only {keys}'
  why_subpath_must: A subPath must be a key of the mounted object. Otherwise an empty directory is mounted in place of the file, or the mount fails.
  why_keys_case: Keys are case-sensitive. The containers cannot start until the key exists.
  fix_change: Change {wanted} to {meant}.
  fix_use_key: Use a key that exists, or add {wanted} to {target}.
  note_referenced_key: the referenced key
  note_key_exists: a key that exists
  shows: which keys exist in the cluster
zh:
  summary: 对象引用了不存在的名称或键。
  why_api_server_rejects: ServiceAccount 不存在时，API Server 会拒绝创建 Pod。
  why_pods_stay: 在该 PVC 存在之前，它的 Pod 会一直 Pending。
  why_containers_cannot: 在该对象存在之前容器不会启动。Pod 会停在 ContainerCreating 或 CreateContainerConfigError。
  why_autoscaler_no: 找不到目标的自动扩缩器不会扩缩任何对象。
  why_route_receives: 没有挂接到 Gateway 的路由不会收到流量。
  why_api_server_accepts: API Server 会接受该引用，但它不起作用。
  title_refers: '{holder} 引用 {target}，{but}'
  names_exist: 实际有哪些名称
  title_reads_key: '{holder} 读取键 {wanted}，但 {target} 只有 {keys}'
  why_subpath_must: subPath 必须是所挂载对象的键。否则挂载的是空目录而不是文件，或者挂载失败。
  why_keys_case: 键区分大小写。在该键存在之前，容器不会启动。
  fix_change: 把 {wanted} 改为 {meant}。
  fix_use_key: 改用已有的键，或在 {target} 中添加 {wanted}。
  note_referenced_key: 它读取的键
  note_key_exists: 实际存在的键
  shows: 集群中实际有哪些键
