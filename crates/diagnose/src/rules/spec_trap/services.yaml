brief:
  title_no_pasted: [Address is not announced, 地址未通告]
  title_externalname: [Invalid externalName, externalName 无效]
  title_externalips: [External IP is not announced, 外部 IP 未通告]
en:
  title_no_pasted: No pasted L2Advertisement or BGPAdvertisement announces {object}
  why_metallb_assigns: MetalLB assigns addresses from a pool, but announces them only if an advertisement exists. Without one, Services get unreachable addresses.
  fix_create_l2advertisement: Create an L2Advertisement in the pool's namespace, unless one already exists.
  title_externalname_ip: The externalName of {object} is the IP address {value}, not a DNS name
  why_externalname_service: An ExternalName Service is a DNS alias (CNAME), which cannot point to an IP address. Pods cannot resolve the Service.
  fix_use_service: Use a Service without a selector, and an EndpointSlice with this address.
  title_externalname_not: The externalName of {object} is not a plain DNS name
  why_dns_alias: A DNS alias cannot include a scheme, port or path, so the API server rejects the Service.
  fix_use_only: Use only the host name, and configure the port in the clients.
  title_externalips_no: '{object} has {value} in externalIPs, which no load balancer assigns or announces'
  why_externalips_only: '`externalIPs` only handles traffic for that address once it has reached a node. The load balancer ignores the field.'
  fix_request_address: Request the address with `loadBalancerIP` or your load balancer's annotation, such as `metallb.io/loadBalancerIPs`, and remove `externalIPs`.
zh:
  title_no_pasted: 粘贴的内容中没有通告 {object} 的 L2Advertisement 或 BGPAdvertisement
  why_metallb_assigns: MetalLB 从地址池分配地址，但只有配置了通告才会对外宣告。否则 Service 虽有地址却无法访问。
  fix_create_l2advertisement: 如果还没有，请在地址池所在的命名空间中创建 L2Advertisement。
  title_externalname_ip: '{object} 的 externalName 是 IP 地址 {value}，而不是 DNS 名称'
  why_externalname_service: ExternalName Service 是 DNS 别名（CNAME），不能指向 IP 地址。Pod 无法解析该 Service。
  fix_use_service: 改用没有选择器的 Service，并创建包含该地址的 EndpointSlice。
  title_externalname_not: '{object} 的 externalName 不是单纯的 DNS 名称'
  why_dns_alias: DNS 别名不含协议、端口或路径，因此 API Server 会拒绝该 Service。
  fix_use_only: 只写主机名，并在客户端中设置端口。
  title_externalips_no: '{object} 把 {value} 写在 externalIPs 中，负载均衡器不会分配或通告该地址'
  why_externalips_only: '`externalIPs` 只接收已经通过该地址到达节点的流量。负载均衡器会忽略该字段。'
  fix_request_address: 用 `loadBalancerIP` 或负载均衡器的注解（如 `metallb.io/loadBalancerIPs`）申请该地址，并删除 `externalIPs`。
