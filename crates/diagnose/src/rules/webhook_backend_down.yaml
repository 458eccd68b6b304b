short_why:
  why: [2]
  why_removed: [2]
brief:
  title: [Webhook unreachable, Webhook 不可达]
  title_removed: [Webhook's Service is gone, Webhook 的 Service 不存在]
  title_proxy: [Proxy blocks the webhook, 代理阻止了 Webhook 调用]
  api_server_no: [No network path to the webhook, 没有到 Webhook 的网络路径]
  webhook_unreachable_service: [Webhook has no working pods, Webhook 没有可用的 Pod]
en:
  summary: An admission webhook is unreachable.
  why: The API server must call this webhook before storing an object, but cannot connect. Either the webhook's Service is missing or has no ready pods, or the control-plane node has no network path to it.
  fix: Get the webhook's pods running. If the webhook blocks its own pods, back up its configuration, delete it, and reapply it once the pods are running; its checks are disabled in the meantime. Then exclude its namespace and kube-system in its namespaceSelector.
  api_server_no: The API server has no network path to webhook {name}
  webhook_unreachable_service: 'Webhook {name} is unreachable: its Service has no working pods'
  title_removed: 'Webhook {name} is unreachable: its Service does not exist'
  why_removed: The API server must call this webhook before storing an object. Webhook configurations have no namespace, so they are often left behind when an add-on is removed, renamed or moved.
  fix_removed: If the add-on is still needed, reinstall it. If it was removed, back up its ValidatingWebhookConfiguration or MutatingWebhookConfiguration and delete it.
  title: 'Webhook {name} is unreachable'
  title_proxy: 'The API server calls webhook {name} through an HTTP proxy, and the connection fails'
  why_proxy: 'kube-apiserver has a proxy in its environment, and NO_PROXY does not cover the webhook''s address.'
  fix_proxy: 'Add .svc and the pod and Service CIDRs to NO_PROXY in the environment of kube-apiserver, on every control-plane node. For a webhook outside the cluster, check the proxy''s address and allowlist.'
  shows_proxy: 'HTTPS_PROXY and NO_PROXY under Environment'
zh:
  title_removed: Webhook {name} 无法访问：其 Service 不存在
  why_removed: API Server 在保存对象之前要调用它。Webhook 配置不属于任何命名空间，因此在附加组件被删除、改名或迁移后常常遗留下来。
  fix_removed: 如果仍需要该附加组件，请重新安装。如果它已被删除，先备份其 ValidatingWebhookConfiguration 或 MutatingWebhookConfiguration，再将其删除。
  summary: 准入 Webhook 无法访问。
  why: API Server 在保存对象之前要调用它，但连接失败。Webhook 的 Service 没有就绪的 Pod 或已被删除，或控制平面节点到它的网络不通。
  fix: 恢复它的 Pod。如果正是该 Webhook 拒绝了这些 Pod，先把其配置保存到文件再删除，待 Pod 启动后用该文件恢复；在此期间不会执行它的检查。之后在 namespaceSelector 中排除它自己的命名空间和 kube-system。
  api_server_no: API Server 到 Webhook {name} 的网络不通
  webhook_unreachable_service: Webhook {name} 无法访问：其 Service 后面没有可用的 Pod
  title: 'Webhook {name} 无法访问'
  title_proxy: 'API Server 经 HTTP 代理调用 Webhook {name}，连接失败'
  why_proxy: 'kube-apiserver 的环境变量中设置了代理，而 NO_PROXY 没有包含该 Webhook 的地址。'
  fix_proxy: '在每个控制平面节点上，把 .svc 以及 Pod 和 Service 的网段加入 kube-apiserver 的环境变量 NO_PROXY。对于集群之外的 Webhook，请检查代理的地址和白名单。'
  shows_proxy: 'Environment 中的 HTTPS_PROXY 和 NO_PROXY'
guesses: [why, why_removed]
