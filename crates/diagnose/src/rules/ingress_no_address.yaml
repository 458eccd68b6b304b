short_why:
  why: [2]
brief:
  title: [No address, 没有地址]
  ingress_controller_reports: [Controller reports an error, 控制器报告了错误]
en:
  summary: No controller has assigned an address to an Ingress.
  note_no_address: no address
  note_controller_event: the controller's event
  ingress_controller_reports: 'The ingress controller reports an error: {message}'
  fix_fix_error: Correct the annotation, Service or permission that the event names. The controller retries automatically.
  why: A controller normally publishes its address on every Ingress it serves. Either no controller is running, none serves this class, or the Ingress sets no class and there is no default.
  fix_set_ingressclassname: Set `ingressClassName` to the class of a running controller.
  title: Ingress {name} has no address
  shows_ingressclasses_annotation: the IngressClasses; an annotation marks the default
  shows_ingress_class: the Ingress's class and the controller's events
zh:
  summary: Ingress 没有得到控制器分配的地址。
  note_no_address: 它没有地址
  note_controller_event: 控制器的事件
  ingress_controller_reports: 控制器报告错误：{message}
  fix_fix_error: 更正事件中提到的注解、Service 或权限。控制器会自动重试。
  why: 控制器通常会把地址写入它处理的每个 Ingress。这里没有地址：没有控制器在运行，没有控制器处理该类，或没有指定类而又没有默认的 IngressClass。
  fix_set_ingressclassname: 把 `ingressClassName` 设为某个正在运行的控制器的类。
  title: Ingress {name} 没有地址
  shows_ingressclasses_annotation: 现有的类；注解标明哪个是默认
  shows_ingress_class: 它的类与控制器的事件
guesses: [why]
