brief:
  title: [IngressClass not found, 找不到 IngressClass]
en:
  summary: An Ingress references an IngressClass that does not exist.
  why_cluster_no: The cluster has no IngressClass, so an ingress controller is probably not installed.
  why_existing_classes: 'Existing classes: {which}. Probably no controller serves {class}; only a few controllers, such as Contour, work without an IngressClass.'
  title: Ingress {name} references IngressClass {class}, which does not exist
  fix: Set `ingressClassName` to an existing class, or install the controller that provides this one.
  shows: the classes and their controllers
  note: the referenced class
zh:
  summary: Ingress 引用了不存在的 IngressClass。
  why_cluster_no: 集群中没有任何 IngressClass：很可能没有安装 Ingress 控制器。
  why_existing_classes: 现有的 IngressClass：{which}。很可能没有控制器处理 {class}；只有 Contour 等少数控制器不需要 IngressClass。
  title: Ingress {name} 引用的 IngressClass {class} 不存在
  fix: 把 `ingressClassName` 改为现有的 IngressClass，或安装提供该类的控制器。
  shows: IngressClass 及其控制器
  note: 它引用的 IngressClass
guesses: [why_cluster_no]
