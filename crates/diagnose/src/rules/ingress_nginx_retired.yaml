brief:
  title: [No longer supported, 已停止支持]
en:
  summary: The cluster runs the retired ingress-nginx controller.
  title: 'No longer supported: ingress-nginx'
  why: Maintenance ended in March 2026. The controller keeps working, but gets no security fixes.
  fix: Plan a migration to Gateway API or to another ingress controller.
  shows: the Ingresses that use its class
zh:
  summary: 集群在运行已停止维护的 ingress-nginx 控制器。
  title: 已停止维护：ingress-nginx
  why: 该项目已于 2026 年 3 月停止维护。控制器仍可运行，但不再有安全修复。
  fix: 规划迁移到 Gateway API 或其他 Ingress 控制器。
  shows: 使用该 IngressClass 的 Ingress
