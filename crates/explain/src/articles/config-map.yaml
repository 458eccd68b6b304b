name:
  en: ConfigMap
  zh: ConfigMap
synonyms: [配置映射]
picture:
  en: Configuration stored outside the image.
  zh: 存放在镜像之外的配置。
# Source: kubernetes.io/docs/concepts/configuration/configmap, tasks/configure-pod-container/configure-pod-configmap.
what:
  en: A ConfigMap keeps settings out of the image, so the same image can run in test and production. Pods read it as files or environment variables. Mounted files usually update within a minute or two; environment variables and `subPath` mounts update only on a restart.
  zh: ConfigMap 把配置放在镜像之外，同一个镜像就能用于测试和生产。Pod 以文件或环境变量的形式读取配置。修改之后，文件通常一两分钟内更新，环境变量和 `subPath` 挂载要重启才会更新。
check:
  en: "`kubectl describe configmap NAME` shows the keys and values. The Pod must be in the same namespace and reference the exact names."
  zh: "`kubectl describe configmap NAME` 会显示键和值。Pod 中引用的名称必须与之完全一致，并且在同一个命名空间。"
without:
  en: If a required ConfigMap or key is missing, the container does not start and STATUS shows CreateContainerConfigError or ContainerCreating.
  zh: 缺少必需的 ConfigMap 或键，容器就无法启动。这时 STATUS 为 CreateContainerConfigError 或 ContainerCreating。
