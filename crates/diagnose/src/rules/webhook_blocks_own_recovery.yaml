brief:
  title: [Webhook blocks its own pods, Webhook 阻止了自己的 Pod]
en:
  summary: A webhook blocks its own pods.
  shows_configuration_contains: which configuration contains the webhook
  shows_backs_up: backs up and deletes the configuration so that the webhook's pods can start; its checks are disabled until you reapply the file
  title: Webhook {name} blocks its own pods and cannot recover on its own
  why: New pods in {namespace} must be admitted by a webhook that itself runs in {namespace}. None of its pods is running, so no new pod can be admitted. Waiting will not resolve this deadlock.
  fix: Back up the webhook configuration, delete it, wait for the pods to start, then reapply it. Its checks are disabled in the meantime. Then exclude {namespace} in its namespaceSelector (label kubernetes.io/metadata.name).
  note: the webhook's own pod is rejected
  webhook_blocks_own: the webhook blocks its own pods
  shows_selector: whether Service {service} selects the rejected pods
  fix_check_first: Check that Service {service} selects the rejected pods. If it does, exclude {namespace} in the webhook's namespaceSelector (label kubernetes.io/metadata.name), so that they can start.
zh:
  summary: Webhook 阻止了它自己的 Pod 启动。
  shows_configuration_contains: 哪个配置包含它
  shows_backs_up: 先把配置保存到文件，再将其删除，让它的 Pod 得以启动；用该文件恢复之前，不会执行它的检查
  title: Webhook {name} 拒绝了它自己的 Pod：无法自行恢复
  why: '{namespace} 中新建的 Pod 必须经过一个 Webhook 批准，而该 Webhook 自己的 Pod 就在 {namespace} 中。它们都没有运行，因此无法批准任何新 Pod。等待没有用。'
  fix: 把该 Webhook 配置保存到文件后删除，待 Pod 启动后再用该文件恢复；在此期间不会执行它的检查。之后在 namespaceSelector 中排除 {namespace}（标签 kubernetes.io/metadata.name）。
  note: 被拒绝的正是 Webhook 自己的 Pod
  webhook_blocks_own: 它拒绝了自己的 Pod
  shows_selector: Service {service} 是否选择了被拒绝的 Pod
  fix_check_first: 先确认 Service {service} 选择的正是被拒绝的 Pod。如果是，请在 Webhook 的 namespaceSelector 中排除 {namespace}（标签 kubernetes.io/metadata.name），让这些 Pod 得以启动。
