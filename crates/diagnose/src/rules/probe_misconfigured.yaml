brief:
  uses_wrong_protocol: [Probe uses the wrong protocol, 探针的协议不对]
  uses_port_but: [Probe uses the wrong port, 探针的端口不对]
  killed_before: [Probe allows too little time, 探针给的时间太短]
en:
  summary: A probe uses the wrong port or protocol, or allows too little time for startup.
  why_until_probe: Until the probe passes, the pod gets no traffic from its Services.
  why_kubelet_restarts: The kubelet restarts the container each time this probe reaches its failure threshold.
  note_probe_failure: the probe failure
  note_kubelet_kills: the kubelet kills the container
  shows: which port the application listens on, and how long it takes to start
  liveness_probe: liveness probe
  readiness_probe: readiness probe
  startup_probe: startup probe
  uses_wrong_protocol: '{name}: the {probe} uses the wrong protocol'
  uses_port_but: '{name}: the {probe} uses port {probed}, but the container listens on port {working}'
  why_no_container: No container declares port {probed}, and the probe gets no response on it. The other probe passes on port {working}.
  fix_change_port: Change the port of the {probe} to {working}.
  why_probe_uses_different: The probe uses HTTP/1.1, but the port serves a different protocol, such as gRPC, TLS or a database protocol.
  fix_replace_httpget: 'Replace `httpGet` with `grpc` or `tcpSocket`, or use the port that serves HTTP. For a TLS port, set `scheme: HTTPS`.'
  why_probe_uses_another: The probe uses gRPC, but the port serves HTTP/1.1 or another protocol.
  fix_replace_grpc: Replace `grpc` with `httpGet` or `tcpSocket`, or use the port that serves gRPC.
  killed_before_finishes: '{name} is killed before it finishes starting: its {probe} allows only {secs} s'
  why_application_must: The application must respond within about {secs} s of starting (delay + period × failures), which is too short.
  fix_raise_startup: Raise the startup probe's `failureThreshold` or `periodSeconds`.
  fix_add_startup: Add a startup probe, or raise the liveness probe's `initialDelaySeconds` and `failureThreshold`.
zh:
  summary: 探针使用了错误的端口或协议，或留给启动的时间太短。
  why_until_probe: 探针通过之前，该 Pod 不会从 Service 收到流量。
  why_kubelet_restarts: 该探针每次达到失败阈值，kubelet 就会重启容器。
  note_probe_failure: 失败的检查
  note_kubelet_kills: kubelet 终止容器
  shows: 程序监听哪个端口，以及多久开始监听
  liveness_probe: 存活探针
  readiness_probe: 就绪探针
  startup_probe: 启动探针
  uses_wrong_protocol: '{name}：{probe}使用了错误的协议'
  uses_port_but: '{name}：{probe}使用端口 {probed}，而容器监听的是端口 {working}'
  why_no_container: 没有容器声明端口 {probed}，探针在该端口上得不到响应。另一个探针在端口 {working} 上能够通过。
  fix_change_port: 把{probe}的端口改为 {working}。
  why_probe_uses_different: 探针发送的是 HTTP/1.1，而该端口以其他协议响应，例如 gRPC、TLS 或数据库协议。
  fix_replace_httpget: '把 `httpGet` 换成 `grpc` 或 `tcpSocket`，或改用提供 HTTP 的端口。如果是 TLS 端口，设置 `scheme: HTTPS`。'
  why_probe_uses_another: 探针发送的是 gRPC，而该端口以 HTTP/1.1 或其他协议响应。
  fix_replace_grpc: 把 `grpc` 换成 `httpGet` 或 `tcpSocket`，或改用提供 gRPC 的端口。
  killed_before_finishes: '{name} 尚未启动完成就被终止：{probe}只留了 {secs} 秒'
  why_application_must: 每次启动后，程序必须在大约 {secs} 秒内响应（延迟 + 周期 × 失败次数），这个时间太短。
  fix_raise_startup: 调大启动探针的 `failureThreshold` 或 `periodSeconds`。
  fix_add_startup: 添加启动探针，或调大存活探针的 `initialDelaySeconds` 和 `failureThreshold`。
