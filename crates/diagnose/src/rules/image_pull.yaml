short_why:
  why_node_cannot: [2]
  why_runtime_image: [2]
brief:
  title: [Cannot pull its image, 无法拉取镜像]
  invalid_image_name: [Invalid image name, 镜像名称无效]
  not_node_pulling: [Image is not on the node, 节点上没有该镜像]
  runtime_cannot_read: [Image is unreadable, 无法读取镜像]
en:
  summary: An image cannot be pulled.
  note_status: STATUS is {state}
  note_error_registry: the error from the registry or runtime
  note_reason_given: the reason given by the kubelet
  invalid_image_name: invalid image name
  why_image_name: The image name is invalid, so the kubelet does not attempt the pull.
  fix_correct_image: Correct the image name in the workload. Spaces, upper-case letters in the path, two tags and a leading `https://` are not allowed.
  not_node_pulling: not on the node, and pulling is disabled
  why_imagepullpolicy_never: '`imagePullPolicy: Never` is set, and the image is not on the node.'
  fix_load_image: Load the image onto the node (`kind load docker-image`, `minikube image load`, `ctr -n k8s.io images import`), or change `imagePullPolicy`.
  runtime_cannot_read: the runtime cannot read the image
  why_runtime_image: The runtime has the image but cannot read it. The node's image store may be corrupt, or its disk full.
  fix_check_runtime: Check the runtime's disk on that node, then delete the image there so that it is pulled again.
  why_node_cannot: The node cannot pull the image. Possible causes are a wrong name or tag, missing credentials, a rejected signature or an unreachable registry. The pod's events show which.
  fix_read_error: Read the error in the pod's events, then correct the image name, the pull secret or the network path to the registry.
  title_cannot_get: '{name} cannot get its image{image}: {what}'
  title_pods_cannot: '{n} pods of {workload} cannot get their image{image}: {what}'
  shows: the exact pull error
  why_older_revision: A newer pod of this workload uses another image, so fix that one first.
zh:
  why_older_revision: 该工作负载较新的 Pod 使用的是另一个镜像，请先修复那个镜像。
  summary: 镜像拉取失败。
  note_status: STATUS 为 {state}
  note_error_registry: 镜像仓库或运行时返回的错误
  note_reason_given: kubelet 报告的原因
  invalid_image_name: 镜像名称无效
  why_image_name: 镜像名称无效，kubelet 不会尝试拉取。
  fix_correct_image: 更正工作负载中的镜像名称：不允许空格、路径中的大写字母、两个标签或 `https://` 前缀。
  not_node_pulling: 节点上没有该镜像，又不允许拉取
  why_imagepullpolicy_never: '设置了 `imagePullPolicy: Never`，而节点上没有该镜像。'
  fix_load_image: 把镜像加载到节点上（`kind load docker-image`、`minikube image load`、`ctr -n k8s.io images import`），或修改 `imagePullPolicy`。
  runtime_cannot_read: 运行时无法读取
  why_runtime_image: 运行时有该镜像却无法读取。可能是节点上的镜像存储损坏，或磁盘已满。
  fix_check_runtime: 检查该节点上运行时的磁盘，然后删除该镜像，让它重新拉取。
  why_node_cannot: 节点拉取不到镜像。可能是名称或标签有误、缺少凭据、签名未通过验证，或镜像仓库无法访问。事件会说明是哪一种。
  fix_read_error: 查看 Pod 事件中的错误，再修正镜像名称、拉取凭据或到镜像仓库的网络。
  title_cannot_get: '{name} 拉取不到镜像{image}：{what}'
  title_pods_cannot: '{workload} 的 {n} 个 Pod 拉取不到镜像{image}：{what}'
  shows: 具体的拉取错误
