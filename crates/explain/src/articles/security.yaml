name:
  en: policy, certificates and secrets
  zh: 策略、证书与密钥
picture:
  en: Enforces policy and manages credentials.
  zh: 执行策略并管理凭据。
# Source: kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers.
what:
  en: These components validate new objects, issue certificates, supply secrets or monitor containers. Many are webhooks, which the API server calls before it stores an object.
  zh: 安全组件检查新建的对象、签发证书、同步密钥，或监视容器的行为。其中不少是 Webhook，API Server 在保存对象之前会调用它们。
check:
  en: Its Pods are ready. `kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations` shows whether it is a webhook.
  zh: 它的 Pod 就绪。`kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations` 能看出它是否为 Webhook。
without:
  en: While a webhook with the failure policy `Fail` is down, every request that it matches is rejected.
  zh: 如果它是失败策略为 `Fail` 的 Webhook，那么在它恢复之前，需要它检查的对象都创建不了。
