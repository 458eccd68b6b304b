brief:
  title: [Keeps crashing, 反复崩溃]
en:
  summary: A control-plane container is crash-looping.
  title: '{name} is crash-looping on this host'
  why_without_etcd: Without etcd, the API server cannot start and the other components exit too. Fix etcd first.
  why_controller_manager: The controller manager and scheduler exit without the API server. There is no sign that etcd is crashing.
  why_no_sign: There is no sign that etcd or the API server is crashing.
  fix: Read the end of the container's log and fix the error. The kubelet restarts the container automatically.
  shows: why the container exited
  api_server_depends: the API server depends on this container
zh:
  summary: 控制平面的某个容器反复退出。
  title: 本机上的 {name} 反复退出
  why_without_etcd: 没有 etcd，API Server 无法启动，其他组件也会随之退出。请先修复 etcd。
  why_controller_manager: 没有 API Server，控制器管理器和调度器也会退出。没有迹象表明 etcd 在崩溃。
  why_no_sign: 没有迹象表明 etcd 或 API Server 在崩溃。
  fix: 查看该容器日志的末尾并修复其中的错误；kubelet 会自动重启容器。
  shows: 它为何退出
  api_server_depends: API Server 依赖该容器
