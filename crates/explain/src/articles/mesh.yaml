name:
  en: service mesh
  zh: 服务网格
picture:
  en: Manages traffic between services.
  zh: 管理服务之间的流量。
what:
  en: A service mesh runs a proxy next to each application, or on each node, to encrypt, measure and route traffic between services. The mesh's control plane configures the proxies.
  zh: 服务网格在每个应用旁边或每个节点上放一个代理，对服务之间的流量加密、计量和路由。它的控制平面负责配置这些代理。
check:
  en: Its control plane is ready, and Pods in the mesh show all containers ready, such as `2/2`.
  zh: 它的控制平面就绪，网格内的 Pod 所有容器都就绪，例如 `2/2`。
# Source: istio/istio manifests/charts: the injection webhook has the failure policy `Fail`.
without:
  en: The proxies keep their last configuration, but new Pods may not start and certificates are not renewed.
  zh: 代理会按最后一次的配置继续工作，但新 Pod 可能起不来，证书也不再更新。
