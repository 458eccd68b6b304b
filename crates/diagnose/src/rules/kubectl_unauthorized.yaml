brief:
  title_kubectl: [Cannot get credentials, 无法获取凭据]
  title_api: [Credentials rejected, 凭据被拒绝]
en:
  summary: kubectl's credentials are missing or rejected by the API server.
  fix_install_make: Install {program} and make sure it is in the PATH of the shell that runs kubectl.
  fix_run_arguments: 'Run {program} with the arguments from the kubeconfig to see the error: usually an expired login, the wrong profile, or a version too old for this kubectl. Then regenerate the kubeconfig with your provider''s tool (`aws eks update-kubeconfig`, `gcloud container clusters get-credentials`, `az aks get-credentials`).'
  shows_credential_plugin: the credential plugin and its arguments
  title_kubectl_could: kubectl could not get credentials from {program}
  why_kubeconfig_credential: The kubeconfig's credential plugin failed on this machine. No request was sent, so this says nothing about the cluster.
  shows_session_still: is the session still valid?
  shows_subject_expiry: subject and expiry of the client certificate; an error if a token or plugin is used
  title_api_server: The API server rejects kubectl's credentials (401)
  why_api_server: Usually the client certificate or token has expired, or belongs to another cluster or to a cloud identity that this cluster does not know. Missing RBAC permissions would show as `Forbidden`.
  fix_log_again: 'Log in again: `oc login`.'
  fix_get_new: 'Get new credentials: log in again with your provider''s tool, or copy a renewed admin.conf.'
zh:
  summary: API Server 拒绝 kubectl 的凭据，或 kubectl 没有得到凭据。
  fix_install_make: 安装 {program}，并确认它在运行 kubectl 的 shell 的 PATH 中。
  fix_run_arguments: 按 kubeconfig 中的方式运行 {program}。它会输出原因：通常是登录已过期、profile 不对，或版本相对 kubectl 过旧。然后用云厂商的工具重新生成 kubeconfig（`aws eks update-kubeconfig`、`gcloud container clusters get-credentials`、`az aks get-credentials`）。
  shows_credential_plugin: 所调用的程序及其参数
  title_kubectl_could: kubectl 没有从 {program} 得到凭据
  why_kubeconfig_credential: kubeconfig 通过该程序获取凭据，而它在本机上运行失败。请求并未发出，所以这与集群状态无关。
  shows_session_still: 会话是否仍有效？
  shows_subject_expiry: 客户端证书的主体与有效期；若使用令牌或插件则会报错
  title_api_server: API Server 拒绝 kubectl 的凭据（401）
  why_api_server: 通常是客户端证书或令牌已过期、属于另一个集群，或属于本集群未登记的云身份。如果是权限（RBAC）不足，会显示 `Forbidden`。
  fix_log_again: 重新登录：`oc login`。
  fix_get_new: 获取新的凭据：用云厂商的工具重新登录，或复制续期后的 admin.conf。
guesses: [why_api_server]
