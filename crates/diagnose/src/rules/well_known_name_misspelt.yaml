brief:
  title: [Probably a typo, 很可能是拼写错误]
en:
  summary: An ingress class, storage driver, annotation or label looks like a misspelling of a well-known name.
  why_controllers_match: Controllers match keys exactly, so this one is silently ignored.
  ingress_class: ingress class
  why_no_controller: No controller serves the Ingress unless a class with this name exists.
  storage_driver: storage driver
  why_no_volume: No volume is created or mounted unless a driver with this name is installed.
  annotation: annotation
  label: label
  node_label: node label
  why_pods_stay: The pods stay Pending unless a node has this label.
  shows_classes_exist: which classes exist
  shows_drivers_installed: which drivers are installed
  shows_labels_nodes: which labels the nodes have
  shows_labels_annotations: the spelling of each label and annotation
  title: The {what} {name} of {object} is probably a typo for {right}
  fix: Change it to `{right}`.
  note: the misspelt name
zh:
  summary: Ingress 类、存储驱动、注解或标签疑似某个常见名称的拼写错误。
  why_controllers_match: 控制器只读取完全一致的键，因此该键会被忽略且不报错。
  ingress_class: Ingress 类
  why_no_controller: 除非存在同名的类，否则没有控制器会处理该 Ingress。
  storage_driver: 存储驱动
  why_no_volume: 除非安装了同名的驱动，否则卷不会被创建或挂载。
  annotation: 注解
  label: 标签
  node_label: 节点标签
  why_pods_stay: 除非有节点带有该标签，否则 Pod 会一直处于 Pending。
  shows_classes_exist: 存在哪些类
  shows_drivers_installed: 安装了哪些驱动
  shows_labels_nodes: 节点有哪些标签
  shows_labels_annotations: 各标签和注解的拼写
  title: '{object} 的{what} {name} 很可能是 {right} 的拼写错误'
  fix: 把它改为 `{right}`。
  note: 拼错的名称
guesses: [title]
