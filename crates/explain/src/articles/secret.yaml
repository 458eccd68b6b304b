name:
  en: Secret
  zh: Secret
picture:
  en: Sensitive data, not encrypted by default.
  zh: 敏感数据，默认不加密。
# Source: kubernetes.io/docs/concepts/configuration/secret.
what:
  en: A Secret holds passwords, keys and certificates for Pods. Values are base64-encoded, not encrypted, so anyone who can read the Secret can decode them. Anyone who can create Pods in the namespace can also read them.
  zh: Secret 为 Pod 保存密码、密钥和证书。内容只是经过编码（base64），并未加密：谁能读取这个 Secret，谁就知道内容。能在同一命名空间创建 Pod 的人，同样能读到。
check:
  en: "`kubectl describe secret NAME` shows the keys and hides the values, except a service account's token. `kubectl auth can-i get secrets` shows whether you have permission to read them."
  zh: "`kubectl describe secret NAME` 只显示键，不显示值，但 ServiceAccount 的令牌除外。`kubectl auth can-i get secrets` 会告诉你是否有权读取。"
without:
  en: Without Secrets, passwords end up in images or Git. If a required Secret is missing, the Pod's containers do not start.
  zh: 没有它，密码就会写进镜像或 Git。Pod 需要的 Secret 不存在时，容器无法启动。
