short_why:
  why_cloud_providers: [2]
brief:
  title: [No load balancer address, 没有负载均衡器地址]
  title_service_cannot: [Port is in use, 端口被占用]
  load_balancer_could: [Load balancer not set up, 负载均衡器未能创建]
en:
  summary: A load balancer has no address yet.
  note_no_address: no address assigned
  load_balancer_could: 'The load balancer could not be set up: {message}'
  fix_fix_error: Correct what the message names, usually an annotation of the Service, an address pool or a cloud quota. The controller retries automatically.
  why_minikube_loadbalancer: On minikube, a LoadBalancer Service has an address only while `minikube tunnel` is running.
  fix_run_minikube: 'Run `minikube tunnel` in a separate terminal and leave it open, or use the node port: `minikube service {name}{of}`.'
  why_kubernetes_not: Kubernetes does not create load balancers itself, and this cluster runs no cloud controller, MetalLB, kube-vip or equivalent. The Service will not get an address, but its node port still works.
  fix_install_metallb: Install MetalLB or kube-vip with a pool of free addresses, or use type NodePort.
  why_outside_cloud: Outside a cloud (for example on minikube, kind or kubeadm), you must install a load balancer controller yourself.
  why_minikube_run: On minikube, run `minikube tunnel`. On other local or bare-metal clusters, install MetalLB or kube-vip, or use the node port. In a cloud, check the Service's events.
  why_cloud_providers: Cloud providers usually assign an address within a minute or two. The load balancer controller may be down, lack permissions or quota, or have no free address.
  fix_check_service: Check the Service's events, then the logs of the cloud controller or MetalLB.
  title_service_no: Service {name} has no load balancer address yet
  title_service_waiting: Service {name} is waiting for its load balancer address
  why_service_new: The Service is new, and cloud providers usually take a minute or two. Outside a cloud, it stays pending unless MetalLB, kube-vip or an equivalent is installed.
  fix_check_again: Check again in a few minutes. If the Service is still pending, check its events.
  title_service_cannot: 'Service {name} cannot get a load balancer address: Service {other} already uses port {port}'
  why_k3s_load: The k3s load balancer (ServiceLB) binds each LoadBalancer Service's ports on the nodes, so only one Service can use a given port.
  fix_give_different: Give {name} a different port. If {other} is an ingress controller, you can instead change {name} to type ClusterIP and add an Ingress for it.
  shows_svclb_pods: which svclb pods are Pending
  note_service_uses: the Service that uses the port
  title_services_no: '{n} Services have no load balancer address'
  why_condition: The load balancer controller has seen the request, and reports in a condition of the Service why it cannot assign an address.
zh:
  title_services_no: '{n} 个 Service 没有负载均衡器地址'
  why_condition: 负载均衡器控制器已收到请求，并在 Service 的状况中说明了无法分配地址的原因。
  summary: 负载均衡器还没有地址。
  note_no_address: 没有分配地址
  load_balancer_could: 负载均衡器创建失败：{message}
  fix_fix_error: 修正消息中提到的内容，通常是 Service 的注解、地址池或云配额。控制器会自动重试。
  why_minikube_loadbalancer: 在 minikube 上，只有 `minikube tunnel` 运行期间，这类 Service 才有地址。
  fix_run_minikube: 在单独的终端中运行 `minikube tunnel` 并保持打开，或使用节点端口：`minikube service {name}{of}`。
  why_kubernetes_not: Kubernetes 本身不创建负载均衡器，而集群中既没有云控制器，也没有 MetalLB、kube-vip 之类的组件。该 Service 不会得到地址，但它的节点端口仍然可用。
  fix_install_metallb: 安装 MetalLB 或 kube-vip 并配置空闲地址池，或改用 NodePort。
  why_outside_cloud: 在云平台之外（例如 minikube、kind 或 kubeadm 集群），需要自行安装负载均衡器控制器。
  why_minikube_run: 在 minikube 上运行 `minikube tunnel`。在其他非云环境中安装 MetalLB 或 kube-vip，或使用节点端口。在云平台上查看该 Service 的事件。
  why_cloud_providers: 云平台通常在一两分钟内分配地址。负载均衡器控制器可能没有运行、权限或配额不足，或已没有空闲地址。
  fix_check_service: 查看该 Service 的事件，再看云控制器或 MetalLB 的日志。
  title_service_no: Service {name} 还没有负载均衡器地址
  title_service_waiting: Service {name} 正在等待负载均衡器地址
  why_service_new: 它刚刚创建，云平台通常需要一两分钟。在云平台之外，如果没有 MetalLB、kube-vip 之类的组件，它会一直等待。
  fix_check_again: 几分钟后再次查看。如果仍在等待，请查看它的事件。
  title_service_cannot: Service {name} 得不到负载均衡器地址：Service {other} 已占用端口 {port}
  why_k3s_load: k3s 的负载均衡器（ServiceLB）在节点上打开每个 LoadBalancer Service 的端口，因此一个端口只能供一个 Service 使用。
  fix_give_different: 给 {name} 换一个端口。如果 {other} 是 Ingress 控制器，也可以把 {name} 改为 ClusterIP 类型，并为它添加 Ingress。
  shows_svclb_pods: 哪些 svclb Pod 处于 Pending
  note_service_uses: 占用该端口的 Service
guesses: [why_cloud_providers, why_service_new]
