# The possible causes of faults of manifests and requests to the API server, the most common first.

- replaces: [manifest-unknown-field]
  causes:
    - when: [slot=right_name]
      cause:
        - the field is called {right_name} in this API version
        - 该字段在此 API 版本中名为 {right_name}
      fix:
        - use {right_name} instead
        - 改用 {right_name}
    - when: [slot=right_place]
      cause:
        - the field is at the wrong level
        - 该字段的层级有误
      fix:
        - move it to {right_place}
        - 把它移到 {right_place}
    - cause:
        - the field is misspelled or wrongly indented
        - 该字段拼写或缩进有误
      fix:
        - correct it as `kubectl explain` shows
        - 按照 `kubectl explain` 的输出更正
    - cause:
        - the field is newer than the cluster or the installed CRD
        - 该字段比集群或已安装的 CRD 更新
      fix:
        - upgrade that first, or remove the field
        - 先升级，或删除该字段
  always:
    - 'Do not disable validation: the field would be silently dropped.'
    - 不要关闭校验，否则该字段会被悄悄丢弃。

- replaces: [kube-kind-unknown]
  causes:
    - when: [wrong_case]
      cause:
        - the kind or apiVersion has a letter in the wrong case
        - 清单中 kind 或 apiVersion 的大小写有误
      fix:
        - write apiVersion in lower case, and start the kind with a capital letter
        - 把 apiVersion 写成小写，kind 以大写字母开头
    - when: [says=is registered for version]
      cause:
        - the program that reads the object does not support {kind|this kind} in {version|this version}
        - 读取该对象的程序不支持 {version|该版本} 的 {kind|该类型}
      fix:
        - use a version that it supports, or upgrade the program
        - 改用它支持的版本，或升级该程序
    - when: ['says=version "resource.k8s.io/|version "apps/|version "batch/|version "v1"|version "networking.k8s.io/|version "autoscaling/|version "policy/|version "rbac.authorization.k8s.io/|version "storage.k8s.io/']
      cause:
        - this cluster does not serve {kind|this kind} in the built-in API {version|version}
        - 该集群的内置 API {version|版本} 不提供 {kind|该类型}
      fix:
        - use the kind and apiVersion that `kubectl api-resources` lists
        - 使用 `kubectl api-resources` 列出的 kind 和 apiVersion
    - cause:
        - the CRD of {kind|this kind} is not installed
        - 尚未安装 {kind|该类型} 的 CRD
      fix:
        - install the add-on or its CRDs before this manifest
        - 先安装对应的插件或其 CRD，再应用此清单
    - cause:
        - the CRD serves another version
        - 该 CRD 提供的是其他版本
      fix:
        - correct apiVersion
        - 更正 apiVersion
      check: kubectl api-resources
