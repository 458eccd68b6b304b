name:
  en: label and selector
  zh: 标签与选择算符
synonyms: [selector, label selector, 标签, 选择算符, 标签选择算符]
picture:
  en: Like coloured stickers used to sort boxes.
  zh: 好比给箱子分类用的彩色贴纸。
# Source: kubernetes.io/docs/concepts/overview/working-with-objects/labels.
what:
  en: A label is a key-value pair on an object, such as `app=web`. A selector matches all objects with the given labels. Services and Deployments use selectors to find their Pods.
  zh: 标签是贴在对象上的一对键值，例如 `app=web`。选择算符挑出带有指定标签的所有对象。Service 靠它找到 Pod，Deployment 靠它认出自己的 Pod。
check:
  en: "`kubectl get pods --show-labels` shows the labels. `kubectl get pods -l app=web` lists the Pods that match a selector."
  zh: "`kubectl get pods --show-labels` 会显示标签，`kubectl get pods -l app=web` 只列出匹配的 Pod。"
without:
  en: A typo in a Service's selector produces no error; the Service just has no endpoints.
  zh: 标签和选择算符只要差一个字母，就匹配不上，也不会报错：Service 只是没有端点。
