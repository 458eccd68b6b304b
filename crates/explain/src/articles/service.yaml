name:
  en: Service
  zh: Service
synonyms: [endpoint, Endpoints, EndpointSlice, 服务, 端点]
picture:
  en: "Like a help desk number: it stays the same when the staff change."
  zh: 好比客服电话：接线的人会换，号码不变。
# Source: kubernetes.io/docs/concepts/services-networking/service.
what:
  en: A Service gives a group of Pods a stable name and IP address. It selects the Pods by label. The ready Pods are its endpoints, and each connection goes to one of them.
  zh: Service 为一组 Pod 提供固定的名称和地址。它的选择算符按标签挑选 Pod。其中已就绪的 Pod 的地址就是它的端点，每个连接会发往其中一个。
check:
  en: "`kubectl describe service NAME` lists the endpoints. If there are none, the selector matches no Pods or none of them are ready."
  zh: "`kubectl describe service NAME` 会列出端点（Endpoints）。如果为空，说明选择算符没有匹配到 Pod，或没有一个就绪。"
without:
  en: Without a Service, clients must track Pod IPs, which change whenever a Pod is replaced. Connections to a Service with no endpoints fail.
  zh: 没有它，客户端就得自己跟踪 Pod 的地址，而 Pod 每次重建，地址都会变。没有端点时，Service 虽然存在，连接仍会失败。
