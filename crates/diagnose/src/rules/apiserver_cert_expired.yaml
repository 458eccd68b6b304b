short_why:
  why_cloud_provider: [2]
  why_kubeadm_certificates: [1]
  why_kubectl_prints: [2]
brief:
  title: [Certificate has expired, 证书已过期]
  title_api_server_not: [Certificate expired or not yet valid, 证书已过期或尚未生效]
  title_not_yet_valid: [Certificate not yet valid, 证书尚未生效]
  api_server_certificate: [Certificate not yet valid, 证书尚未生效]
  api_server_certificate_expired: [Certificate has expired, 证书已过期]
en:
  summary: The API server certificate has expired.
  title_api_server: The API server certificate has expired
  title_api_server_not: The API server certificate has expired or is not yet valid
  fix_check_clocks: Check the clocks first, and go on only if they are correct.
  shows_each_control: 'on each control-plane node: expired certificates and the current time'
  shows_certificate_actually: the certificate actually being served
  note: not yet valid
  why_cloud_provider: The cloud provider manages this certificate. This machine's clock may be wrong, or a proxy or an outdated endpoint may be serving a different certificate.
  why_clock_reads: The clock reads {now}.
  fix_check_machine: Check this machine's clock, any HTTPS proxy, and the endpoint in your kubeconfig. If all are correct, follow the provider's certificate rotation procedure or contact its support.
  api_server_certificate: 'The API server certificate is not yet valid: a clock is wrong'
  why_kubectl_prints: kubectl prints the same error for an expired and a not-yet-valid certificate. Another line shows that the validity period has not started.
  why_synchronise_clocks: Synchronise the clocks on this machine and the control plane (NTP) before issuing new certificates.
  title_control_plane: '{n} control-plane ‹certificate has|certificates have› expired'
  shows_repeat_other: repeat on the other control-plane nodes, and check the clock
  expired_invalid: 'expired: `<invalid>`'
  kubeadm_issues_client: kubeadm issues client and server certificates together, so they expire together
  nodes_stopped_reporting: the nodes stopped reporting when the certificate expired
  title_not_yet_valid: 'The API server certificate ({at}) is not yet valid: a clock is wrong'
  why_certificate_valid: The certificate is valid from {from}, but this machine's clock reads {now}. Either this clock is behind, or the issuing machine's clock was ahead.
  why_kubeadm_certificates: kubeadm certificates last one year and are renewed automatically only during an upgrade. Running pods are unaffected, but clients that verify the certificate, including kubelets and controllers, cannot use the API.
  why_certificate_expired: The certificate expired at {until}; this machine's clock reads {now}.
  api_server_certificate_expired: The API server certificate has expired ({at})
  fix_run_kubeadm: Renew the certificates; k3s and RKE2 do that when their service restarts. With kubeadm, run `kubeadm certs renew all` on one control-plane node at a time, restart the four static pods (move their manifests out of /etc/kubernetes/manifests for 20 seconds, then back) and switch to the new admin.conf.
zh:
  summary: API Server 的证书已过期。
  title_api_server: API Server 的证书已过期
  title_api_server_not: API Server 的证书已过期或尚未生效
  fix_check_clocks: 先检查时钟，确认无误后再继续。
  shows_each_control: 在每个控制平面节点上执行：查看过期的证书和当前时间
  shows_certificate_actually: 实际使用的证书
  note: 尚未生效
  why_cloud_provider: 该证书由云厂商管理。可能是本机时钟不准，也可能是代理或过时的端点提供了另一张证书。
  why_clock_reads: 本机时钟是 {now}。
  fix_check_machine: 检查本机时钟、HTTPS 代理和 kubeconfig 中的端点。如果都正确，按云厂商的流程轮换证书，或联系其技术支持。
  api_server_certificate: API Server 的证书尚未生效：有时钟不准
  why_kubectl_prints: kubectl 的报错既可能指过期，也可能指未生效。另一行表明证书尚未生效。
  why_synchronise_clocks: 先用 NTP 校准本机和控制平面节点的时钟，再考虑重新签发证书。
  title_control_plane: 控制平面有 {n} 个证书已过期
  shows_repeat_other: 在其他控制平面节点上同样检查；时钟是否正确？
  expired_invalid: 已过期：`<invalid>`
  kubeadm_issues_client: kubeadm 同时签发客户端和服务端证书，它们也同时过期
  nodes_stopped_reporting: 节点正是在它过期时停止上报的
  title_not_yet_valid: '{at} 的证书尚未生效：有时钟不准'
  why_certificate_valid: 证书从 {from} 起有效，而本机时钟是 {now}。要么本机时钟慢了，要么签发时的时钟快了。
  why_kubeadm_certificates: kubeadm 签发的证书有效期为一年，只在升级时自动续期。已运行的 Pod 不受影响，但校验证书的客户端（包括 kubelet 和控制器）都无法使用 API。
  why_certificate_expired: 证书已在 {until} 过期；本机时钟是 {now}。
  api_server_certificate_expired: API Server {at} 的证书已过期
  fix_run_kubeadm: 续期证书；k3s 和 RKE2 在重启服务时自动续期。kubeadm 集群请在控制平面节点上逐个执行 `kubeadm certs renew all`，重启四个静态 Pod（把清单移出 /etc/kubernetes/manifests 约 20 秒后移回），并改用新的 admin.conf。
guesses: [why_cloud_provider]
