name:
  en: delivery (GitOps, CI)
  zh: 交付（GitOps、CI）
picture:
  en: Deploys applications from Git.
  zh: 从 Git 部署应用。
what:
  en: These tools build or deploy applications and keep the cluster in sync with a Git repository.
  zh: 交付工具负责构建或安装应用，并让集群与代码仓库中的描述保持一致。
check:
  en: Its Pods are ready, and its applications are in sync.
  zh: 它的 Pod 就绪，所管理的应用显示已同步。
without:
  en: Running applications are not affected, but new versions are not rolled out.
  zh: 已经运行的不受影响，但新版本发布不出去。
