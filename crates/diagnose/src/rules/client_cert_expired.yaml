short_why:
  why: [2, 4]
brief:
  kubelet_certificate: [Certificate probably expired, 证书很可能已过期]
  client_using: [Client certificate expired, 客户端证书已过期]
en:
  summary: An API client is presenting an expired certificate.
  kubelet_certificate_probably: '{node}''s kubelet certificate has probably expired ({until})'
  shows_expiry_date: an expiry date of {until} confirms that this is the certificate
  client_using_certificate: A client is using a certificate that expired at {until}
  shows_nodes_not: nodes that are not Ready, and CSRs awaiting approval
  why: The API servers reject the expired certificate. A kubelet rotates its certificate automatically, unless it was down or unreachable at the time or its CSR was never approved. After expiry it can neither report status nor request a new certificate. The log does not identify the client, which could also be a monitoring agent or an old kubeconfig.
  fix: Give the kubelet a new client certificate. For a kubeadm node, run `kubeadm kubeconfig user --org system:nodes --client-name system:node:{name} > kubelet-{name}.conf` on a control-plane node, and point `server:` in that file at the load balancer, if there is one. On the affected node, replace /etc/kubernetes/kubelet.conf with that file, move /var/lib/kubelet/pki/kubelet-client* aside and restart the kubelet. Once kubelet-client-current.pem has been recreated, set `client-certificate` and `client-key` in kubelet.conf to its path in place of the embedded data, and restart again. Otherwise the problem will recur in a year.
  note: the only node that has stopped reporting
zh:
  summary: 某个客户端用已过期的证书访问 API。
  kubelet_certificate_probably: 节点 {node} 的 kubelet 证书很可能已过期（{until}）
  shows_expiry_date: 如果到期时间是 {until}，就是它
  client_using_certificate: 有客户端使用已在 {until} 过期的证书
  shows_nodes_not: 未就绪的节点，以及等待批准的证书请求
  why: API Server 会拒绝过期的证书。kubelet 会自行续期，除非当时它已停机或失联，或没有人批准它的请求。过期之后它既不能上报状态，也不能申请新证书。日志没有写明是哪个客户端：也可能是监控程序或旧的 kubeconfig。
  fix: 为 kubelet 签发新的客户端证书。若是 kubeadm 节点：在控制平面节点执行 `kubeadm kubeconfig user --org system:nodes --client-name system:node:{name} > kubelet-{name}.conf`；如果有负载均衡，把文件中的 `server:` 改为它。在该节点上用它替换 /etc/kubernetes/kubelet.conf，移走 /var/lib/kubelet/pki/kubelet-client*，再重启 kubelet。等该目录重新出现 kubelet-client-current.pem 后，在 kubelet.conf 中用 `client-certificate` 和 `client-key` 指向它，替换内嵌数据，并再次重启；否则一年后会再次失败。
  note: 唯一失联的节点
guesses: [kubelet_certificate_probably]
