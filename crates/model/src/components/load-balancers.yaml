# Load balancers, virtual addresses and external DNS records.
- id: klipper-lb
  name: ServiceLB (klipper-lb)
  role: LoadBalancer
  placement: per-node
  prefixes: [svclb]
  images: [klipper-lb]
  source: k3s-io/docs docs/networking/networking-services.md
  check: kubectl get services -A
  talks: [pods]
  en: [exposes a Service, Forwards ports of its node to one LoadBalancer Service., The Service is no longer published on that node's address.]
  zh: [对外暴露 Service, 把本节点的端口转发到一个 LoadBalancer Service。, 该 Service 不再通过该节点的地址对外提供。]
- id: aws-load-balancer-controller
  name: AWS Load Balancer Controller
  role: LoadBalancer
  placement: replicas
  prefixes: [aws-load-balancer-controller, aws-alb-ingress-controller]
  images: [aws-load-balancer-controller, aws-alb-ingress-controller]
  source: kubernetes-sigs/aws-load-balancer-controller docs/how-it-works.md
  check: kubectl get ingress -A
  talks: [kube-apiserver, cloud]
  en: [creates load balancers, Creates AWS load balancers for Ingresses and Services., The targets of load balancers are not updated. Its webhook can block new Services and Ingresses. Load balancers keep running.]
  zh: [创建负载均衡器, 为 Ingress 和 Service 创建 AWS 负载均衡器。, 负载均衡器的后端不再更新。其 Webhook 可能阻止创建 Service 和 Ingress。负载均衡器继续运行。]
  kinds:
  - {kind: TargetGroupBinding, group: elbv2.k8s.aws, en: Keeps an AWS target group in sync with the backends of a Service., zh: 使 AWS 目标组与 Service 的后端保持一致。}
- id: metallb
  name: MetalLB
  role: LoadBalancer
  placement: per-node
  prefixes: [metallb-speaker, metallb-controller, metallb-operator, metallb-frr-k8s]
  namespaces: [metallb-system]
  source: metallb/metallb website/content/concepts/_index.md
  check: kubectl get services -A
  talks: [kube-apiserver]
  en: [external IP addresses, 'Gives LoadBalancer Services an IP address from a pool, and announces it to the network.', 'New Services get no external IP, or assigned addresses become unreachable.']
  zh: [提供外部 IP, 从地址池为 LoadBalancer Service 分配 IP，并向网络宣告。, 新的 Service 得不到外部 IP，或已分配的地址无法访问。]
  parts:
  - names: [controller]
    name: MetalLB controller
    talks: [kube-apiserver]
    check: kubectl get services -A
    en: [assigns IP addresses, Assigns an IP address from a pool to each LoadBalancer Service., New LoadBalancer Services get no address. Its webhook can block changes to MetalLB objects. Assigned addresses keep working.]
    zh: [分配 IP 地址, 从地址池为每个 LoadBalancer Service 分配 IP。, 新的 LoadBalancer Service 得不到地址。其 Webhook 可能阻止修改 MetalLB 对象。已分配的地址不受影响。]
  - names: [speaker]
    name: MetalLB speaker
    talks: [kube-apiserver]
    en: [announces IP addresses, 'Announces the external IP addresses of Services from its node, by ARP or BGP.', 'External IPs of Services are unreachable, unless another node announces them.']
    zh: [宣告 IP 地址, 在本节点上通过 ARP 或 BGP 宣告 Service 的外部 IP。, 该节点宣告的地址可能无法访问，除非有其他节点宣告这些地址。]
  - names: [operator-controller]
    name: MetalLB operator
    source: metallb/metallb-operator README.md
    talks: [kube-apiserver]
    en: [installs MetalLB, 'Installs, configures and upgrades MetalLB.', Changes to the installation of MetalLB are not applied. MetalLB keeps running.]
    zh: [安装 MetalLB, 安装、配置并升级 MetalLB。, MetalLB 安装配置的变更不会生效。MetalLB 继续运行。]
  - names: [webhook-server]
    name: MetalLB webhook
    source: metallb/metallb charts/metallb/templates/webhooks.yaml
    en: [validates objects, Checks MetalLB objects before the API server stores them., Creating or changing these objects can fail.]
    zh: [校验对象, 在 API Server 保存 MetalLB 对象之前进行校验。, 创建或修改这些对象可能失败。]
  kinds:
  - {kind: IPAddressPool, group: metallb.io, en: Lists the IP addresses that LoadBalancer Services can get., zh: 列出可分配给 LoadBalancer Service 的 IP 地址。}
  - {kind: L2Advertisement, group: metallb.io, en: Selects the address pools that are announced on the local network., zh: 选择在本地二层网络中宣告的地址池。}
  - {kind: BGPAdvertisement, group: metallb.io, en: Selects the address pools that are announced by BGP., zh: 选择通过 BGP 宣告的地址池。}
  - {kind: BGPPeer, group: metallb.io, en: Defines a router to which MetalLB announces addresses., zh: 定义 MetalLB 向其宣告地址的路由器。}
- id: openelb
  name: OpenELB
  role: LoadBalancer
  placement: per-node
  prefixes: [openelb-manager, openelb-speaker, openelb-controller, porter-manager]
  namespaces: [openelb-system]
  images: [openelb]
  source: openelb/openelb README.md
  check: kubectl get services -A
  talks: [kube-apiserver]
  en: [external IP addresses, 'Gives LoadBalancer Services an IP address from a pool, and announces it to the network.', 'New Services get no external IP, or assigned addresses become unreachable.']
  zh: [提供外部 IP, 从地址池为 LoadBalancer Service 分配 IP，并向网络宣告。, 新的 Service 得不到外部 IP，或已分配的地址无法访问。]
  kinds:
  - {kind: Eip, group: network.kubesphere.io, en: Lists the IP addresses that LoadBalancer Services can get., zh: 列出可分配给 LoadBalancer Service 的 IP 地址。}
- id: purelb
  name: PureLB
  role: LoadBalancer
  placement: per-node
  prefixes: [lbnodeagent]
  namespaces: [purelb, purelb-system]
  images: [purelb-lbnodeagent, purelb-allocator]
  source: purelb.io/docs/overview/architecture/
  check: kubectl get services -A
  talks: [kube-apiserver]
  en: [external IP addresses, 'Gives LoadBalancer Services an IP address from a pool, and announces it to the network.', 'New Services get no external IP, or assigned addresses become unreachable.']
  zh: [提供外部 IP, 从地址池为 LoadBalancer Service 分配 IP，并向网络宣告。, 新的 Service 得不到外部 IP，或已分配的地址无法访问。]
  parts:
  - names: [allocator]
    name: PureLB allocator
    talks: [kube-apiserver]
    check: kubectl get services -A
    en: [assigns IP addresses, Assigns an IP address from a pool to each LoadBalancer Service., New LoadBalancer Services get no external IP address. Assigned addresses keep working.]
    zh: [分配 IP 地址, 从地址池为每个 LoadBalancer Service 分配 IP。, 新的 LoadBalancer Service 得不到外部 IP。已分配的地址不受影响。]
  - names: [lbnodeagent]
    name: PureLB node agent
    en: [announces IP addresses, Configures Linux networking on its node to announce the external IP addresses of Services., 'External IPs of Services are unreachable, unless another node announces them.']
    zh: [宣告 IP 地址, 配置本节点的 Linux 网络，以宣告 Service 的外部 IP。, 该节点宣告的地址可能无法访问，除非有其他节点宣告这些地址。]
  kinds:
  - {kind: ServiceGroup, group: purelb.io, en: Lists the IP addresses that LoadBalancer Services can get., zh: 列出可分配给 LoadBalancer Service 的 IP 地址。}
- id: kube-vip
  name: kube-vip
  role: LoadBalancer
  placement: per-node
  prefixes: [kube-vip, kube-vip-ds]
  images: [kube-vip]
  source: kubernetes/kubeadm docs/ha-considerations.md
  talks: [kube-apiserver]
  en: [virtual IP address, Announces a virtual IP address for the API servers or for LoadBalancer Services., 'Another node takes over the address. If none can, the address is unreachable.']
  zh: [虚拟 IP, 为 API Server 或 LoadBalancer Service 宣告虚拟 IP。, 其他节点会接管该地址；若没有节点能接管，该地址将无法访问。]
- id: keepalived
  name: Keepalived
  role: LoadBalancer
  drawn_as: Management
  placement: static
  prefixes: [keepalived]
  images: [keepalived]
  source: kubernetes/kubeadm docs/ha-considerations.md
  talks: [kube-apiserver]
  en: [virtual IP address, 'Keeps a virtual IP address on one healthy node, usually for the API servers.', 'Another node takes over the address. If none can, the address is unreachable.']
  zh: [虚拟 IP, 把虚拟 IP 保持在一个健康的节点上，通常供 API Server 使用。, 其他节点会接管该地址；若没有节点能接管，该地址将无法访问。]
- id: haproxy
  name: HAProxy
  role: LoadBalancer
  drawn_as: Management
  placement: static
  prefixes: [haproxy]
  source: kubernetes/kubeadm docs/ha-considerations.md
  talks: [kube-apiserver]
  en: [API load balancer, Distributes connections across the healthy API servers., Clients that connect through this node cannot reach the API servers.]
  zh: [API 负载均衡, 把连接分发给健康的 API Server。, 经由该节点连接的客户端无法访问 API Server。]
- id: sealos-lvscare
  name: lvscare (sealos)
  role: LoadBalancer
  drawn_as: KubeProxy
  placement: per-node
  prefixes: [kube-sealos-lvscare, kube-lvscare]
  images: [lvscare]
  source: labring/lvscare README.md
  talks: [kube-apiserver]
  en: [API load balancer, Keeps its node's IPVS rules pointed at the healthy API servers., 'The rules are not updated, so the node can lose its connection to the API servers.']
  zh: [API 负载均衡, 维护本节点的 IPVS 规则，使其指向健康的 API Server。, 规则不再更新，节点可能因此连不上 API Server。]
- id: kubespray-nginx-proxy
  name: nginx proxy (kubespray)
  role: LoadBalancer
  drawn_as: KubeProxy
  placement: static
  prefixes: [nginx-proxy]
  source: kubernetes-sigs/kubespray docs/ha-mode.md
  check: kubectl get nodes
  talks: [kube-apiserver]
  en: [API load balancer, Forwards the connections of its node's kubelet and kube-proxy to the API servers., 'The kubelet cannot reach the API servers, and the node becomes NotReady.']
  zh: [API 负载均衡, 把本节点 kubelet 和 kube-proxy 的连接转发给各 API Server。, kubelet 无法访问 API Server，节点变为 NotReady。]
- id: external-dns
  name: ExternalDNS
  role: AddOn
  drawn_as: LoadBalancer
  placement: replicas
  prefixes: [external-dns]
  namespaces: [external-dns]
  images: [external-dns]
  source: kubernetes-sigs/external-dns charts/external-dns/Chart.yaml
  talks: [kube-apiserver, dns-provider]
  en: [publishes DNS records, Creates records at a DNS provider for Ingresses and Services., New hosts and changed addresses are not published. Existing records still resolve.]
  zh: [发布 DNS 记录, 在 DNS 服务商处为 Ingress 和 Service 创建记录。, 新主机名和地址变更不会发布。已有的记录仍可解析。]
  kinds:
  - {kind: DNSEndpoint, group: externaldns.k8s.io, en: Lists DNS records for ExternalDNS to publish., zh: 列出由 ExternalDNS 发布的 DNS 记录。}
