short_why:
  why_image_built: [1]
brief:
  title: [Exec format error, 可执行文件格式错误]
en:
  summary: A container's binary cannot run on its node (exec format error).
  why_image_built: The image was built for a different architecture (for example, built on an arm64 laptop and run on amd64 nodes), or its entrypoint is a script without a `#!` line.
  why_node_architecture: The node's architecture is {arch}.
  title_cannot_run: '{name} cannot run on its node: exec format error'
  title_pods_cannot: '{n} pods of {workload} cannot run on their nodes: exec format error'
  fix: Build the image for the nodes' architecture, build a multi-arch image (`docker buildx build --platform linux/amd64,linux/arm64`), or select nodes by `kubernetes.io/arch`.
  shows_architecture_each: the architecture of each node
  shows_pod_node: the pod's node and image
zh:
  summary: 程序无法在该节点的 CPU 上运行（exec format error）。
  why_image_built: 镜像是为其他架构构建的（例如在 arm64 笔记本上构建、节点是 amd64），或入口脚本缺少 `#!` 行。
  why_node_architecture: 它的节点是 {arch}。
  title_cannot_run: '{name} 无法在所在节点上运行：exec format error'
  title_pods_cannot: '{workload} 的 {n} 个 Pod 无法在所在节点上运行：exec format error'
  fix: 为节点的架构构建镜像，或构建多平台镜像（`docker buildx build --platform linux/amd64,linux/arm64`），或按 `kubernetes.io/arch` 选择节点。
  shows_architecture_each: 各节点的架构
  shows_pod_node: Pod 的节点与镜像
guesses: [why_image_built]
