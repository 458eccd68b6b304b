short_why:
  why: [2]
brief:
  title: [Certificate not trusted, 证书不受信任]
en:
  summary: The API server's certificate is signed by a CA that kubectl does not trust.
  shows_issuer_server: the issuer of the server's certificate and its key identifier
  shows_key_identifier: the key identifier of the CA in the kubeconfig, which must match
  title: 'kubectl does not trust the certificate at {at}: signed by an unknown authority'
  why: The server responds, but its certificate was not signed by the CA in the kubeconfig. The kubeconfig may be for a different or earlier cluster at this address or lack `certificate-authority-data`, or a proxy may be presenting its own certificate.
  fix: 'Fetch a fresh kubeconfig (kubeadm: /etc/kubernetes/admin.conf on a control-plane node). Do not bypass the check with --insecure-skip-tls-verify: anyone intercepting the connection could steal your credentials.'
zh:
  summary: API Server 的证书由 kubectl 不信任的机构签发。
  shows_issuer_server: 实际证书的签发者，以及该 CA 的密钥标识符
  shows_key_identifier: kubeconfig 中的 CA：其密钥标识符应与上面相同
  title: kubectl 不信任 {at} 的证书：由未知机构签发
  why: 服务器有应答，但其证书不是由 kubeconfig 中的 CA 签发的。可能是 kubeconfig 属于同一地址上的另一个或旧的集群，缺少 `certificate-authority-data`，或中间的代理换上了自己的证书。
  fix: 重新获取 kubeconfig（kubeadm：控制平面节点上的 /etc/kubernetes/admin.conf）。不要用 --insecure-skip-tls-verify 绕过检查：中间人可能窃取你的凭据。
guesses: [why]
