name:
  en: namespace
  zh: 命名空间
synonyms: [名字空间]
picture:
  en: "Like folders: the same name can exist in each one."
  zh: 好比文件夹：每个里面都可以有同名的文件。
# Source: kubernetes.io/docs/concepts/overview/working-with-objects/namespaces.
what:
  en: A namespace is a scope for names, permissions and quotas. `web` in `test` and `web` in `production` are different objects. Namespaces do not isolate network traffic; use a NetworkPolicy for that.
  zh: 命名空间是集群中的一个分区，名称、权限和配额各自独立。`test` 里的 `web` 和 `production` 里的 `web` 是两样东西。网络并没有隔开，那需要 NetworkPolicy。
check:
  en: "`kubectl get namespaces` lists them. Add `-n NAME` to a command to select one namespace, or `-A` for all."
  zh: "`kubectl get namespaces` 会列出它们。在命令后加 `-n NAME` 查看其中一个，加 `-A` 查看全部。"
without:
  en: Without `-n`, kubectl uses only the current namespace, usually `default`, and may find nothing. Deleting a namespace deletes everything in it.
  zh: 不加 `-n` 时，kubectl 只看当前命名空间，一般是 `default`，常常什么也找不到。删除命名空间会删掉其中的一切。
