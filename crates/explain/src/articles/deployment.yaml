name:
  en: Deployment
  zh: Deployment
picture:
  en: "Like a duty roster: three people on shift at all times, no matter who."
  zh: 值班表：任何时候都要有三个人在岗，是谁都行。
# Source: kubernetes.io/docs/concepts/workloads/controllers/deployment: at least 75% of the Pods stay up by default.
what:
  en: A Deployment keeps a set number of identical Pods running and replaces any that are lost. Changing the Pod template, such as the image, starts a rolling update. If the new Pods do not become ready, the rollout stalls and by default most old Pods keep serving.
  zh: Deployment 让指定数量的相同 Pod 保持运行，少了就补。修改 Pod 模板（例如换镜像）之后，它会用新 Pod 逐步替换旧 Pod。如果新 Pod 一直不就绪，替换就会停下，默认情况下多数旧 Pod 继续工作。
check:
  en: READY shows all replicas, such as `3/3`. Watch a rollout with `kubectl rollout status deployment/NAME`, and roll back with `kubectl rollout undo deployment/NAME`.
  zh: READY 列显示全部副本，例如 `3/3`。`kubectl rollout status deployment/NAME` 可以跟踪更新，`kubectl rollout undo deployment/NAME` 可以回滚。
without:
  en: A standalone Pod is not replaced when it is deleted or its node fails.
  zh: 手工创建的 Pod 一旦被删除，或所在节点故障，就不会有新的来补。
