name:
  en: management
  zh: 管理平台
picture:
  en: A user interface for the cluster.
  zh: 集群的管理界面。
what:
  en: A dashboard or platform for managing the cluster. Like any other client, it uses the API server.
  zh: 用来管理集群的控制台或平台。它同样要通过 API Server 工作。
check:
  en: Its Pods are ready and its web UI loads.
  zh: 它的 Pod 就绪，页面能打开。
without:
  en: The management tool is unavailable. The cluster keeps running and kubectl still works.
  zh: 这条管理途径不可用；集群照常运行，kubectl 也还能用。
