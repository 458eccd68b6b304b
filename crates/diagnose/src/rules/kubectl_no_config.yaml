brief:
  title_proxy: [Proxy blocks the connection, 代理阻止了连接]
  title_kubectl: [No kubeconfig, 没有 kubeconfig]
  current_user_no: [Cannot read the kubeconfig, 无法读取 kubeconfig]
en:
  summary: kubectl has no usable kubeconfig or is blocked by a proxy.
  current_user_no: The current user has no permission to read {file}
  fix_restore_ownership: 'Restore ownership if the file is in your home directory: `sudo chown -R $(id -u):$(id -g) ~/.kube`. The usual cause is running kubectl or its installer with sudo.'
  fix_make_copy: 'Make a copy for this user, leaving any existing kubeconfig intact: `mkdir -p ~/.kube; sudo install -m 600 -o $(id -u) -g $(id -g) {from} {copy}; export KUBECONFIG={copy}`. The file grants administrator access, so keep the original readable only by root.'
  kubectl_cannot_use: kubectl cannot use its kubeconfig
  why_select_existing: Select an existing context (`kubectl config use-context NAME`), or regenerate the kubeconfig with the tool that created the cluster.
  shows_file_owner: the file's owner, the current user and the existing contexts
  why_kubectl_exited: The file cannot be read, or lacks the selected context or its settings. kubectl contacted no server, so this says nothing about the cluster.
  shows_proxy_hosts: the proxy, and the hosts that bypass it
  title_proxy_prevents: A proxy prevents kubectl from reaching the API server
  why_shell_sends: This shell sends kubectl's requests through a proxy that is down or rejects them. The requests never reached the API server, so this says nothing about the cluster.
  fix_add_api: Add the API server's host to NO_PROXY (and no_proxy), or unset HTTPS_PROXY for kubectl.
  shows_existing_kubeconfigs: the existing kubeconfigs and the current user
  title_kubectl_found: kubectl found no kubeconfig and tried localhost:8080
  why_without_kubeconfig: 'Without a kubeconfig, kubectl falls back to localhost:8080, so this says nothing about the cluster. Common causes: running as a different user (for example with sudo), KUBECONFIG not set in this shell, or a node with no admin kubeconfig.'
  fix_kubeadm_control: 'On a kubeadm control-plane node, run `export KUBECONFIG=/etc/kubernetes/admin.conf` as root, or copy that file to ~/.kube/config if there is none yet. k3s: /etc/rancher/k3s/k3s.yaml.'
zh:
  summary: kubectl 没有 kubeconfig、无法使用它，或被代理阻断。
  current_user_no: 当前用户无权读取 {file}
  fix_restore_ownership: 如果该文件在当前用户的主目录中，收回其所有权：`sudo chown -R $(id -u):$(id -g) ~/.kube`。通常是因为曾用 sudo 运行 kubectl 或安装程序。
  fix_make_copy: 为该用户单独复制一份，不影响已有的 kubeconfig：`mkdir -p ~/.kube; sudo install -m 600 -o $(id -u) -g $(id -g) {from} {copy}; export KUBECONFIG={copy}`。它拥有管理员权限，原文件应保持只有 root 可读。
  kubectl_cannot_use: kubectl 无法使用它的 kubeconfig
  why_select_existing: 切换到现有的 context（`kubectl config use-context NAME`），或用创建集群的工具重新生成 kubeconfig。
  shows_file_owner: 文件的所有者、当前用户以及现有的 context
  why_kubectl_exited: 该文件无法读取，或者缺少所选的 context 或其配置。kubectl 没有连接任何服务器，所以这与集群状态无关。
  shows_proxy_hosts: 所用的代理，以及不经过代理的主机
  title_proxy_prevents: 代理使 kubectl 无法连接 API Server
  why_shell_sends: 当前 shell 把 kubectl 的请求发给代理，而代理已停止或拒绝了请求。请求没有到达 API Server，所以这与集群状态无关。
  fix_add_api: 把 API Server 的主机加入 NO_PROXY（及 no_proxy），或为 kubectl 取消 HTTPS_PROXY。
  shows_existing_kubeconfigs: 现有的 kubeconfig 与当前用户
  title_kubectl_found: kubectl 没有找到 kubeconfig，转而访问 localhost:8080
  why_without_kubeconfig: 没有 kubeconfig 时，kubectl 会访问 localhost:8080，所以这与集群状态无关。常见原因：换了用户（例如使用了 sudo），当前 shell 没有设置 KUBECONFIG，或该节点没有管理员的 kubeconfig。
  fix_kubeadm_control: 在 kubeadm 控制平面节点上，以 root 执行 `export KUBECONFIG=/etc/kubernetes/admin.conf`，或在 ~/.kube/config 不存在时把该文件复制过去。k3s：/etc/rancher/k3s/k3s.yaml。
guesses: [why_select_existing, why_kubectl_exited]
