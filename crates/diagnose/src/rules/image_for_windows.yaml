short_why:
  why: [2]
brief:
  title: [Image needs Windows, 镜像需要 Windows]
en:
  summary: A pod uses a Windows image but does not select Windows nodes.
  title: '{name} uses a Windows image but does not select Windows nodes'
  why: The tag indicates a Windows image. Without a nodeSelector, the pod can be scheduled on a Linux node, which cannot run it.
  fix: 'Add `kubernetes.io/os: windows` to the pod template''s nodeSelector, or use a Linux image.'
  shows_nodes_run: which nodes run Windows
  shows_pod_node: the pod's node and nodeSelector
  note: waiting for its image
zh:
  summary: Pod 使用 Windows 镜像，但没有选择 Windows 节点。
  title: '{name} 使用 Windows 镜像，但没有选择 Windows 节点'
  why: 从标签看，这是 Windows 镜像。没有 nodeSelector 时，Pod 可能被调度到无法运行它的 Linux 节点。
  fix: '在 Pod 模板的 nodeSelector 中添加 `kubernetes.io/os: windows`，或改用 Linux 镜像。'
  shows_nodes_run: 哪些节点运行 Windows
  shows_pod_node: 它所在的节点与 nodeSelector
  note: 等待镜像
