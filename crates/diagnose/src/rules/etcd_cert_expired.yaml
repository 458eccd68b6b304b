short_why:
  why: [2]
brief:
  title_certificate_expired: [Certificate has expired, 证书已过期]
  title_connections_fail: [Bad certificate, 证书有误]
en:
  summary: A certificate used between etcd and its peers or clients is being rejected.
  title_certificate_expired: '{who}: a certificate has expired'
  title_connections_fail: '{who}: connections fail because of a bad certificate'
  why: The log shows "{said}". Members (port 2380) and API servers (port 2379) need certificates signed by the etcd CA. If a certificate has expired or was signed by another CA, the member drops out of the quorum, or the API server cannot use etcd.
  fix: Renew the rejected certificate. Run `kubeadm certs renew all` and restart the static pods, one control-plane node at a time. If no certificate has expired, compare the issuers with /etc/kubernetes/pki/etcd/ca.crt.
  shows_each_member: 'on each member: the validity dates and issuers'
  shows_members_ready: which members are ready
  certificate_used_connections: this certificate is used on connections to etcd on port 2379
zh:
  summary: etcd 与其他成员或客户端之间的证书被拒绝。
  title_certificate_expired: '{who}：证书已过期'
  title_connections_fail: '{who}：证书无效，连接失败'
  why: 日志：“{said}”。其他成员（端口 2380）和 API Server（端口 2379）需要 etcd 自有 CA 签发的证书。证书过期或来自别的 CA 时，成员会脱离法定人数，API Server 无法使用 etcd。
  fix: 续期被拒绝的证书。在每个控制平面节点上执行 `kubeadm certs renew all`，再逐个节点重启静态 Pod。若证书没有过期，则核对签发者与 /etc/kubernetes/pki/etcd/ca.crt。
  shows_each_member: 各成员证书的日期与签发者
  shows_members_ready: 哪些成员就绪
  certificate_used_connections: 连接 etcd 的 2379 端口时使用的正是这个证书
