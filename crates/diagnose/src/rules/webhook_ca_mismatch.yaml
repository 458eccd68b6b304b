brief:
  api_server_not: [Certificate not trusted, 证书不受信任]
en:
  summary: An admission webhook's certificate is not trusted.
  why: The webhook's caBundle does not match the certificate that its pods serve, or the certificate has expired or is for a different Service. Usually the certificate was renewed but the caBundle was not updated (with cert-manager, cainjector does this).
  fix: Check that cainjector (or the operator that issues the certificate) is running. Then compare caBundle with the certificate's Secret, and restart the webhook's pods to reload the certificate.
  api_server_not: The API server does not trust the certificate of webhook {name}
zh:
  summary: 准入 Webhook 的证书不受信任。
  why: 其配置中的 caBundle 与 Pod 提供的证书不匹配，或证书已过期、属于其他 Service。常见于证书重新签发后，caBundle 没有更新（cert-manager 由 cainjector 完成）。
  fix: 检查 cainjector（或签发证书的 Operator）是否在运行；再比对 caBundle 与证书 Secret，并重启 Webhook 的 Pod 使其加载新证书。
  api_server_not: API Server 不信任 Webhook {name} 的证书
guesses: [why]
