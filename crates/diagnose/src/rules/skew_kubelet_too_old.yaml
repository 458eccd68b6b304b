brief:
  title: [Kubelet is too old, kubelet 版本过旧]
en:
  summary: A kubelet is too old for the API server.
  title: The kubelet on {which} is too old for the API server ({version})
  why: The API server supports kubelets up to three minor releases older (two before 1.28). Larger skews are untested, and the old kubelet may use APIs that have been removed.
  fix: Drain and upgrade those nodes before you upgrade the control plane again.
  shows: all versions side by side
zh:
  summary: kubelet 的版本过旧，超出 API Server 支持的范围。
  title: '{which} 的 kubelet 对 API Server（{version}）来说过旧'
  why: API Server 最多支持比自己低三个次要版本的 kubelet（1.28 之前为两个）。超出之后的版本偏差未经测试，旧 kubelet 使用的 API 也可能已被移除。
  fix: 在再次升级控制平面之前，先排空并升级这些节点。
  shows: 并列查看所有版本
