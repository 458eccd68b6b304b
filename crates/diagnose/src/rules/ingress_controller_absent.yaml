short_why:
  why: [2]
brief:
  title: [No ingress controller, 没有 Ingress 控制器]
en:
  summary: Ingresses exist, but no ingress controller is running.
  note_no_address: no address
  title: No ingress controller is running for Ingress {which}
  why: An Ingress has no effect without a controller. The full pod list shows no known controller, and no address has been assigned for over five minutes.
  fix: 'Install an ingress controller and set `ingressClassName` to its class. Do not choose ingress-nginx: it was retired in March 2026.'
  shows: whether a controller was ever installed
zh:
  summary: 存在 Ingress，但没有 Ingress 控制器在运行。
  note_no_address: 没有地址
  title: 没有 Ingress 控制器处理 {which}
  why: 没有控制器，Ingress 就不起作用。所有 Pod 的列表中没有已知的控制器，而这些 Ingress 超过五分钟仍没有地址。
  fix: 安装一个 Ingress 控制器，并把 `ingressClassName` 设为它的类。不要选择 ingress-nginx：它已于 2026 年 3 月停止维护。
  shows: 是否安装过控制器？
