short_why:
  why_cert_manager: [2]
  why_secret_missing: [2]
brief:
  title_acme: [ACME challenge fails, ACME 质询失败]
  title_certificate: [Certificate not issued, 证书未签发]
en:
  summary: A cert-manager Certificate is not ready.
  why_cert_manager: cert-manager's self-check cannot fetch the challenge URL. The DNS name points elsewhere, port 80 is not routed to the ingress controller, no controller serves the solver's ingress class, or the load balancer is unreachable from inside the cluster.
  why_request_http: Request `http://DOMAIN/.well-known/acme-challenge/` from outside the cluster and from a pod. If only the pod's request fails, make the load balancer reachable from inside. If both fail, fix the DNS record, port 80 or the ingress class.
  why_issuer_rate: The issuer's rate limit for this domain has been reached.
  fix_wait_until: Wait until the time given in the message. Use the issuer's staging environment for testing in the meantime.
  why_challenge_txt: 'The challenge''s TXT record is not visible: the solver cannot create it, or creates it in the wrong zone.'
  fix_check_dns: Check the DNS solver's credentials and the zone's name servers.
  cert_manager_reports: 'cert-manager reports:'
  fix_fix_reported: Fix the reported error. After a failed order, cert-manager backs off for at least an hour; `cmctl renew NAME` retries immediately.
  title_acme_challenge: The ACME challenge for {name} is failing, so no certificate is issued
  shows_solver_pod: the solver pod, and the class and address of its Ingress
  note_cert_manager: cert-manager's message
  why_secret_missing: Secret {secret} is missing, or still holds the old certificate, which will expire. Usually the ACME challenge cannot reach the cluster (DNS record, port 80, ingress class), the issuer is not ready, or its rate limit has been reached.
  title_certificate_not: Certificate {name} has not been issued
  fix_follow_chain: Follow the chain Certificate → CertificateRequest → Order → Challenge. The last object that exists shows the reason.
  shows_step_failed: which step failed, and the issuer's response
  shows_issuer_ready: whether the issuer is ready
  note_not_ready: not ready
zh:
  summary: cert-manager 的 Certificate 未就绪。
  why_cert_manager: cert-manager 会先自行访问校验地址，但没有成功。域名指向别处、80 端口没有通到 Ingress 控制器、solver 的 Ingress 类没有控制器处理，或从集群内部访问不到负载均衡。
  why_request_http: 分别从外部和 Pod 内访问 `http://DOMAIN/.well-known/acme-challenge/`。若只有 Pod 内失败，让负载均衡器可从集群内访问；若都失败，修正 DNS 记录、80 端口或 Ingress 类。
  why_issuer_rate: 该域名已达到签发者的速率限制。
  fix_wait_until: 等到消息中所述的时间；期间可用签发者的 staging 服务测试。
  why_challenge_txt: 校验所需的 TXT 记录还不可见：solver 无法写入，或写到了别的区域。
  fix_check_dns: 检查 DNS solver 的凭据与该区域的域名服务器。
  cert_manager_reports: cert-manager 报告：
  fix_fix_reported: 修复报告的错误。Order 失败后，cert-manager 至少等一小时才重试；`cmctl renew NAME` 可立即重试。
  title_acme_challenge: '{name} 的 ACME 校验没有通过，因此证书未签发'
  shows_solver_pod: solver 的 Pod，以及其 Ingress 的类与地址
  note_cert_manager: cert-manager 的消息
  why_secret_missing: Secret {secret} 不存在，或仍是旧证书，直到过期。常见原因：ACME 校验无法访问集群（DNS 记录、80 端口、Ingress 类）、签发者未就绪，或达到签发者的速率限制。
  title_certificate_not: 证书 {name} 没有签发
  fix_follow_chain: 沿着 Certificate → CertificateRequest → Order → Challenge 查看：链上最后一个存在的对象会说明原因。
  shows_step_failed: 哪一步失败，签发者如何应答
  shows_issuer_ready: 签发者是否就绪
  note_not_ready: 未就绪
guesses: [why_cert_manager, why_challenge_txt, why_secret_missing]
