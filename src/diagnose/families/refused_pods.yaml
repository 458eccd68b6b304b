en:
  pods_cannot_created: its pods cannot be created
  pods_service_selects: the pods that this Service selects cannot be created
  webhook_rejects_rollout: this webhook rejects the rollout's pods
zh:
  pods_cannot_created: 它的 Pod 无法创建
  pods_service_selects: 该 Service 选择的 Pod 无法创建
  webhook_rejects_rollout: 该 Webhook 拒绝了发布要创建的 Pod
