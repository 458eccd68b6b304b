short_why:
  why: [1, 2]
brief:
  title: [Service variable clashes, Service 注入的变量冲突]
en:
  summary: A program fails on a variable that Kubernetes injects for a Service.
  title: '{workload} fails on {variable}, which Kubernetes injects for Service {service}'
  why: For each Service in the namespace, the kubelet sets a variable such as {variable} to `tcp://ADDRESS:PORT`. The application probably expects a port number there.
  fix: 'Set {variable} in the container, or set `enableServiceLinks: false` in the pod template so that the application uses its default.'
  shows: whether the container sets {variable} itself
  note_service: the Service with that address
zh:
  summary: 程序因 Kubernetes 为 Service 注入的变量而失败。
  title: '{workload} 因 {variable} 而失败，该变量是 Kubernetes 为 Service {service} 注入的'
  why: kubelet 会为命名空间中的每个 Service 设置 {variable} 这样的变量，值为 `tcp://ADDRESS:PORT`。应用需要的很可能是端口号。
  fix: '在容器中设置 {variable}，或在 Pod 模板中设置 `enableServiceLinks: false`，让应用使用自己的默认值。'
  shows: 容器自己是否设置了 {variable}
  note_service: 使用该地址的 Service
guesses: [why]
