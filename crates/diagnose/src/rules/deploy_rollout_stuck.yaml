brief:
  title: [Rollout is stuck, 发布卡住]
  deployment_pods_cannot: [Cannot create pods, 无法创建 Pod]
en:
  summary: A Deployment exceeded its progress deadline.
  note_no_progress: no progress within the deadline
  note_output_kubectl: the output of `kubectl rollout status`
  note_new_replicaset: in the new ReplicaSet, and not ready after more than 10 minutes
  rollout_waiting_new: the rollout is waiting for these new pods
  note_pod_not: a pod that is not ready
  note_readiness_probe: the readiness probe that the new pods fail
  note_desired_available: desired and available replicas
  why_available_replicas: 'Available replicas, including old ones: {available} of {wanted}. The Deployment is still serving, but the new version is not fully rolled out.'
  why_no_replicas: No replicas are available ({wanted} desired).
  why_any_pods: Any pods of the old version are still serving.
  note_pods_being: its pods are being rejected
  deployment_pods_cannot: 'The Deployment''s pods cannot be created: {reason} {message}'
  why_new_pods: The new pods did not become ready within the progress deadline (10 minutes by default). Kubernetes does not roll back automatically.
  title: 'The rollout of {name} is stuck: its new pods are not becoming ready'
  fix: Find out why the new pods are not ready.
  shows_pods_not: the pods that are not ready
  shows_revisions_you: the revisions you can roll back to
zh:
  summary: Deployment 超过了进度期限。
  note_no_progress: 在期限内没有进展
  note_output_kubectl: '`kubectl rollout status` 的输出'
  note_new_replicaset: 属于新的 ReplicaSet：超过 10 分钟仍未就绪
  rollout_waiting_new: 发布等待的正是这些新 Pod
  note_pod_not: 未就绪的 Pod
  note_readiness_probe: 新 Pod 未通过的就绪探针
  note_desired_available: 期望与可用的副本数
  why_available_replicas: 可用副本（含旧版本）：{available}/{wanted}。Deployment 仍在提供服务，但新版本尚未完全上线。
  why_no_replicas: 它的 {wanted} 个副本都不可用。
  why_any_pods: 旧版本的 Pod（如果有）仍在提供服务。
  note_pods_being: 它的 Pod 创建被拒绝
  deployment_pods_cannot: 它的 Pod 无法创建：{reason} {message}
  why_new_pods: 它的新 Pod 没有在期限内（默认 10 分钟）就绪。Kubernetes 不会自动回滚。
  title: '{name} 的发布停滞：新 Pod 一直没有就绪'
  fix: 先查明新 Pod 为何未就绪。
  shows_pods_not: 未就绪的 Pod
  shows_revisions_you: 可以回滚到的版本
