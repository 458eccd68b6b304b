short_why:
  why_controller_manager_normally: [2]
brief:
  title: [Awaiting approval, 等待批准]
en:
  summary: Certificate signing requests are awaiting approval.
  note_awaiting_approval: awaiting approval
  why_controller_manager_approve: The controller manager does not approve kubelet serving certificates because it cannot verify their addresses. Until they are approved, metrics-server, `kubectl logs` and `exec` may fail for these nodes.
  why_controller_manager_normally: The controller manager normally approves kubelet client certificates immediately. Either the controller manager is not running, or the requestor lacks permission for auto-approval. The node cannot join, or will lose access when its current certificate expires.
  title: '{n} certificate signing ‹request is|requests are› awaiting approval ({who})'
  fix: 'Approve only requests that you recognise: the holder of the certificate can act as that node. For serving certificates, install an automatic approver.'
  shows_requestor_names: the requestor, and the names and addresses requested
  kubelets_requesting_certificates: the kubelets are requesting certificates with the bootstrap account because theirs have expired
  node_kubelet_requested: this node's kubelet requested a new certificate, which has not been approved
  shows_approves_request: approves the request
zh:
  summary: 证书签名请求在等待批准。
  note_awaiting_approval: 它在等待批准
  why_controller_manager_approve: 控制器管理器不会自动批准 kubelet 的服务证书，因为它无法核实地址。在批准之前，对这些节点的 `kubectl logs`、`exec` 以及 metrics-server 可能失败。
  why_controller_manager_normally: kubelet 的客户端证书通常由控制器管理器立即批准。要么控制器管理器没有运行，要么请求者没有被自动批准的权限。节点将无法加入，或在旧证书到期后失去访问权限。
  title: '{n} 个证书请求在等待批准（{who}）'
  fix: 只批准你确认过来源的请求：证书持有者能以该节点的身份行事。服务证书可部署自动批准程序。
  shows_requestor_names: 谁在申请，包含哪些名称和地址
  kubelets_requesting_certificates: 有 kubelet 通过引导账户申请证书，因为它们原来的证书已过期
  node_kubelet_requested: 该节点的 kubelet 申请了新证书，但一直没有人批准
  shows_approves_request: 批准该请求
guesses: [why_controller_manager_normally]
