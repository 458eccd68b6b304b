brief:
  title: [Probe port not declared, 探针的端口未声明]
en:
  summary: A probe uses a port that its container does not declare.
  declares_no_ports: declares no ports
  declares_only: declares only {list}
  title: The {probe} of {workload} uses port {port}, but its container {but}
  why_nothing_listens: If nothing listens on that port, the probe fails. A failing readiness probe keeps the pod out of its Services; a failing liveness or startup probe restarts the container.
  why_kubelet_cannot: The kubelet cannot run a probe whose port name the container does not declare.
  note_probe_port: the probe's port
  note_port_container: the port that the container declares
  fix: Point the probe at the port that the application listens on.
  shows: whether the probe fails
zh:
  summary: 探针访问的端口未在容器中声明。
  declares_no_ports: 没有声明端口
  declares_only: 只声明了 {list}
  title: '{workload} 的 {probe} 访问端口 {port}，但其容器{but}'
  why_nothing_listens: 如果该端口没有进程监听，探针就会失败。就绪探针失败会使 Pod 无法加入 Service，存活探针或启动探针失败会使容器重启。
  why_kubelet_cannot: 容器没有声明该端口名称时，kubelet 无法执行探针。
  note_probe_port: 探针的端口
  note_port_container: 它声明的端口
  fix: 把探针指向程序实际监听的端口。
  shows: 探针是否失败
