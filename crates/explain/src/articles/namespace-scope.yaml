name:
  en: scope of a list
  zh: 列表的范围
picture:
  en: A list covers only the namespaces you query.
  zh: 列表只包含所查询的命名空间。
# Source: kubernetes.io/docs/concepts/overview/working-with-objects/namespaces.
what:
  en: With `-n kube-system`, a list covers only that namespace; without `-n`, it covers the current one. Objects in other namespaces may exist but are not listed. Porthole reports an object as missing only if the list would have included it.
  zh: 带 `-n kube-system` 的列表只显示这一个命名空间，不带 `-n` 则只显示当前命名空间。其他命名空间里的东西不是缺失，只是没有列出。只有当列表本该显示某样东西时，Porthole 才会说它缺失。
check:
  en: "`kubectl get pods -A -o wide` shows every Pod with its namespace and node."
  zh: "`kubectl get pods -A -o wide` 会显示所有 Pod 及其命名空间和节点。"
without:
  en: Without a complete list, counts are lower bounds and some checks are inconclusive.
  zh: 没有完整的列表，计数就只是下限，有些问题也无法回答。
