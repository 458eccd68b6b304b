short_why:
  why_typically_happens: [1]
brief:
  title: [Name missing from certificate, 证书中缺少该名称]
en:
  summary: The API server's certificate does not include the address in use.
  why_typically_happens: This typically happens after a load balancer, IP address or DNS name is added to an existing cluster.
  why_certificate_valid: The certificate is valid for {names}.
  shows: the names in the certificate, on each control-plane node
  title: The API server's certificate does not include {host}
  fix: Use an address listed in the certificate, or reissue it with {host}. With kubeadm, add the address to `apiServer.certSANs`, and on each control-plane node move apiserver.crt and apiserver.key aside, run `kubeadm init phase certs apiserver --config FILE` and restart kube-apiserver.
zh:
  summary: API Server 的证书不包含所用的地址。
  why_typically_happens: 常见于集群建好之后才加上负载均衡、IP 地址或域名。
  why_certificate_valid: 证书只对 {names} 有效。
  shows: 证书中的名称，在每个控制平面节点上查看
  title: API Server 的证书不包含 {host}
  fix: 使用证书中已有的地址，或重新签发包含 {host} 的证书。kubeadm 集群请把该地址加入 `apiServer.certSANs`，并在每个控制平面节点上移走 apiserver.crt 和 apiserver.key，执行 `kubeadm init phase certs apiserver --config FILE`，再重启 kube-apiserver。
guesses: [why_typically_happens]
