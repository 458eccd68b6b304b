en:
  application_connects_target: the application connects to this target
  controller_therefore_cannot: the controller therefore cannot serve this Ingress
zh:
  application_connects_target: 应用连接的正是该目标
  controller_therefore_cannot: 控制器因此无法处理该 Ingress
