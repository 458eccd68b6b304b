short_why:
  why: [4]
brief:
  title: [Unsupported version skew, 版本偏差不受支持]
en:
  summary: Control-plane components are running incompatible versions.
  title: 'Unsupported version skew: {behind} runs {was}, but {ahead} runs {is}'
  why: API servers may differ by one minor version. The controller manager and scheduler may be one minor version older than the API servers, but never newer. Beyond that, one component may use fields and APIs that another does not support. The usual cause is an unfinished upgrade.
  fix: Finish the upgrade node by node, one minor version at a time, starting with the API servers.
  shows: which component has a different image tag
  note_older_version: the older version
  note_newer_version: the newer version
zh:
  summary: 控制平面组件的版本不匹配。
  title: 版本偏差不受支持：{behind} 为 {was}，而 {ahead} 为 {is}
  why: API Server 之间最多相差一个次要版本。控制器管理器和调度器可以比 API Server 旧一个次要版本，但不能比它新。否则一方可能使用另一方不支持的字段和 API。通常是升级没有完成。
  fix: 逐个节点完成升级，每次一个次要版本，先升级 API Server。
  shows: 哪个组件的镜像标签不同
  note_older_version: 较旧的
  note_newer_version: 较新的
guesses: [why]
