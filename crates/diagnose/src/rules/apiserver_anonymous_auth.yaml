short_why:
  why: [1, 2]
brief:
  title: [Anonymous access is on, 允许匿名访问]
en:
  summary: '--anonymous-auth=true is set.'
  title: Requests without credentials are accepted as system:anonymous
  why: This is the default. With RBAC, anonymous callers can read little more than the health and version endpoints, unless a binding grants them more.
  fix: Review the bindings for system:anonymous and system:unauthenticated. `system:public-info-viewer` (health checks) and kubeadm's `kubeadm:bootstrap-signer-clusterinfo` (joining nodes) are expected.
  shows: the permissions of anonymous callers
  note: set explicitly, although it is the default
zh:
  summary: 设置了 --anonymous-auth=true。
  title: 没有凭据的请求会以 system:anonymous 身份被接受
  why: 这是默认行为。启用 RBAC 时，匿名请求几乎只能读取健康状态和版本，除非有绑定授予更多权限。
  fix: 检查 system:anonymous 和 system:unauthenticated 的绑定。`system:public-info-viewer`（健康检查）和 kubeadm 的 `kubeadm:bootstrap-signer-clusterinfo`（节点加入）属于正常。
  shows: 匿名请求拥有的权限
  note: 在此显式设置，不过这就是默认值
