name:
  en: ImagePullBackOff
  zh: ImagePullBackOff
synonyms: [ErrImagePull, 镜像拉取失败]
picture:
  en: The image pull keeps failing.
  zh: 镜像拉取持续失败。
# Source: kubernetes.io/docs/concepts/containers/images, "ImagePullBackOff".
what:
  en: The node cannot pull a container image. The kubelet retries with delays of up to 5 minutes. Usually the image name or tag is wrong, credentials for a private registry are missing, or the registry is unreachable.
  zh: 节点拿不到容器的镜像。kubelet 会不断重试，间隔最长 5 分钟。多半是名称或标签写错、缺少私有仓库的登录凭据，或节点连不上镜像仓库。
check:
  en: The events in `kubectl describe pod NAME` show the registry's error, such as `not found` or `unauthorized`.
  zh: "`kubectl describe pod NAME` 的事件里有镜像仓库的答复，例如 `not found` 或 `unauthorized`。"
without:
  en: The container starts automatically once the pull succeeds. During a rolling update, most old Pods keep serving.
  zh: 镜像能拉取之后，容器会自动启动，在此之前不会。如果是在更新，多数旧 Pod 会继续工作。
