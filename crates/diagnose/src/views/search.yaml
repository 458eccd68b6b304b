en:
  shows_pods: pods that are not ready or keep restarting
  shows_replacement: the pod that has replaced the one that was not found
  shows_nodes: whether a node is NotReady or cordoned
  shows_controller: requests that fail in the ingress controller
  shows_other_pods: the state of DNS, the pod network and the ingress controller
  shows_omitted: the routes, policies and settings that a dump leaves out
  shows_longer_tail: how often the error appears; stack traces filled the shorter log
zh:
  shows_longer_tail: 该错误出现的频率；较短的日志被堆栈跟踪占满了
  shows_omitted: 转储中没有的路由、网络策略和配置
  shows_pods: 未就绪或反复重启的 Pod
  shows_replacement: 接替那个未找到的 Pod 的新 Pod
  shows_nodes: 是否有节点处于 NotReady 或不可调度状态
  shows_controller: 在 Ingress 控制器处失败的请求
  shows_other_pods: DNS、Pod 网络和 Ingress 控制器的状态
