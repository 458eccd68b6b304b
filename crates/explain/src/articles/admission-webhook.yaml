name:
  en: admission webhook
  zh: 准入 Webhook
synonyms: [webhook, mutating webhook, validating webhook]
picture:
  en: Like a reviewer who must sign off on a form before it is filed.
  zh: 表格归档之前必须签字的同事，有时还会改上几笔。
# Source: kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers.
what:
  en: An HTTP service that the API server calls before it stores an object. A mutating webhook can modify the object; a validating webhook can only accept or reject it. Service meshes use one to inject their proxies into Pods.
  zh: API Server 保存对象之前要调用的 HTTP 服务。变更型可以修改对象，验证型只能接受或拒绝。服务网格就是这样把代理加进 Pod 的。
check:
  en: List webhooks with `kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations`. Each webhook's Service needs ready Pods that the API server can reach.
  zh: "`kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations` 会列出它们。Webhook 所指的 Service 要有就绪的 Pod，而且 API Server 能访问到。"
without:
  en: "If a call fails or times out (10 seconds by default), `failurePolicy` applies: `Fail`, the default, rejects the request, and `Ignore` skips the webhook. With `Fail`, a Pod webhook can block the creation of its own Pods."
  zh: 如果调用失败或超时（默认 10 秒），就由 `failurePolicy` 决定：默认的 `Fail` 拒绝请求，`Ignore` 跳过检查。设为 `Fail` 时，检查 Pod 的 Webhook 甚至可能挡住自己的 Pod。
