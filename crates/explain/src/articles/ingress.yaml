name:
  en: ingress controller
  zh: Ingress 控制器
picture:
  en: Like a receptionist who directs visitors to the right office.
  zh: 好比前台：把访客引导到正确的办公室。
# Source: kubernetes.io/docs/concepts/services-networking/ingress.
what:
  en: An Ingress maps hostnames and paths to Services. The controller reads these rules and routes external HTTP requests accordingly. Gateway objects work the same way. Neither has any effect without a controller.
  zh: Ingress 规定哪个域名和路径对应哪个 Service。控制器读取它，并据此转发来自集群外部的 HTTP 请求。Gateway 对象也是同样的道理。没有控制器，这些对象都不起作用。
check:
  en: Its Pods are ready, it has an external address or listens on its nodes, and `kubectl get ingress -A` shows an ADDRESS.
  zh: 它的 Pod 就绪，它有外部地址或直接在节点上监听，`kubectl get ingress -A` 能看到 ADDRESS。
without:
  en: Applications keep running but are unreachable from outside the cluster.
  zh: 应用本身没问题，但从外部无法访问。
