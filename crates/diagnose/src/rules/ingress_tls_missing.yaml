brief:
  title: [TLS Secret not found, 找不到 TLS Secret]
en:
  summary: An Ingress references a TLS Secret that does not exist.
  shows_existing_secrets: the existing Secrets
  shows_where_cert: where cert-manager is stuck
  title: Ingress {name} references TLS Secret {secret}, which does not exist
  why_cert_manager: 'cert-manager has not created this Secret yet: the certificate is still being issued, or validation is failing. Meanwhile most controllers serve a default certificate, which triggers browser warnings.'
  why_namespace_no: The namespace has no Secret with that name, and an Ingress cannot use Secrets from other namespaces. Most controllers fall back to a default certificate, which triggers browser warnings.
  fix_check_certificate: Check the Certificate and its Challenge for the reason.
  fix_correct_name: 'Correct the name in the Ingress, or create the Secret: `kubectl create secret tls {secret}{of} --cert=tls.crt --key=tls.key`.'
  note_referenced_secret: the referenced Secret
  note_secret_not: the Secret is not in this list
zh:
  summary: Ingress 引用的 TLS Secret 不存在。
  shows_existing_secrets: 现有的 Secret
  shows_where_cert: cert-manager 卡在哪一步
  title: Ingress {name} 引用的 TLS Secret {secret} 不存在
  why_cert_manager: cert-manager 尚未创建这个 Secret：证书还没有签发，或验证失败。在此之前，多数控制器使用默认证书，浏览器会告警。
  why_namespace_no: 其命名空间中没有这个名称的 Secret，而 Ingress 不会读取其他命名空间。多数控制器此时使用默认证书，浏览器会告警。
  fix_check_certificate: 查看 Certificate 及其 Challenge，找出原因。
  fix_correct_name: 更正 Ingress 中的名称，或创建该 Secret：`kubectl create secret tls {secret}{of} --cert=tls.crt --key=tls.key`。
  note_referenced_secret: 它引用的 Secret
  note_secret_not: 列表中没有这个 Secret
guesses: [why_cert_manager]
