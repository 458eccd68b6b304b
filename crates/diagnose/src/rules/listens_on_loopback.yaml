brief:
  title: ['Listens only on {ip}', '只监听 {ip}']
en:
  summary: A program listens on loopback only, so its probes and callers are refused.
  title: '{workload} listens only on {ip}, so port {port} refuses probes and callers'
  why: A loopback address can be reached only from inside the pod. The kubelet and Services connect to the pod's own IP address.
  fix: Make the application listen on 0.0.0.0.
  shows: the address that it listens on after the change
  note_address: the address that it listens on
  note_probe: the probe is refused on that port
zh:
  summary: 程序只监听回环地址，因此探针和调用方的连接都被拒绝。
  title: '{workload} 只监听 {ip}，因此端口 {port} 拒绝探针和调用方的连接'
  why: 回环地址只能从 Pod 内部访问。kubelet 和 Service 连接的是 Pod 自己的 IP 地址。
  fix: 让应用监听 0.0.0.0。
  shows: 修改后它监听的地址
  note_address: 它监听的地址
  note_probe: 探针连接该端口时被拒绝
