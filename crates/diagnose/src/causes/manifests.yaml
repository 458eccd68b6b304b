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
        - write apiVersion in lower case, and start each word of the kind with a capital letter, as in `ConfigMap`
        - 把 apiVersion 写成小写，kind 的每个单词以大写字母开头，例如 `ConfigMap`
    - when: [says=is registered for version]
      cause:
        - the program that reads the object does not support {kind|this kind} in {version|this version}
        - 读取该对象的程序不支持 {version|该版本} 的 {kind|该类型}
      fix:
        - use a version that it supports, or upgrade the program
        - 改用它支持的版本，或升级该程序
    - when: ['says=version "resource.k8s.io/|version "extensions/|version "extensions"|version "apps/|version "apps"|version "batch/|version "batch"|version "v1"|version "networking.k8s.io/|version "autoscaling/|version "policy/|version "rbac.authorization.k8s.io/|version "storage.k8s.io/']
      cause:
        - this cluster does not serve {kind|this kind} in the built-in API {version|version}
        - 该集群的内置 API {version|版本} 不提供 {kind|该类型}
      fix:
        - use the kind and apiVersion that `kubectl api-resources` lists
        - 使用 `kubectl api-resources` 列出的 kind 和 apiVersion
    - unless: [crd_installed]
      cause:
        - the CRD of {kind|this kind} is not installed
        - 尚未安装 {kind|该类型} 的 CRD
      fix:
        - install the add-on or the CRD for {kind|this kind} before this manifest
        - 先安装 {kind|该类型} 对应的插件或 CRD，再应用此清单
      check: kubectl get crd
    - unless: [not crd_installed]
      cause:
        - the CRD serves another version
        - 该 CRD 提供的是其他版本
      fix:
        - set apiVersion to the version that `kubectl api-resources` lists for {kind|this kind}
        - 把 apiVersion 改为 `kubectl api-resources` 为 {kind|该类型} 列出的版本
      check: kubectl api-resources

- replaces: [named-object-missing]
  causes:
    - cause:
        - '{missing|the object} does not exist'
        - 所引用的 {missing|对象} 不存在
      fix:
        - create it in the expected namespace
        - 在预期的命名空间中创建它
    - cause:
        - it has another name or is in another namespace
        - 它的名称不同或位于其他命名空间
      fix:
        - correct the reference to it
        - 更正对它的引用
      check: kubectl get secrets,configmaps,serviceaccounts -A
    - unless: [says=not found|does not exist]
      cause:
        - the object exists but cannot be read
        - 对象存在但无法读取
      fix:
        - fix the error at the end of the message, such as forbidden access or a timeout
        - 修复消息末尾的错误，例如访问被禁止或超时

- replaces: [kube-object-not-found]
  causes:
    - cause:
        - '{found|the object} is in another namespace'
        - 要找的 {found|对象} 位于其他命名空间
      fix:
        - find it with `-A`, then pass its namespace with `-n`
        - 用 `-A` 找到它，再用 `-n` 指定其命名空间
      check: kubectl get {resource} -A
    - cause:
        - the current context is another cluster
        - 当前上下文指向其他集群
      fix:
        - switch the context
        - 切换上下文
      check: kubectl config current-context
    - cause:
        - the name is misspelled or the object was deleted
        - 名称拼写有误或对象已被删除
      fix:
        - correct the name or create the object
        - 更正名称，或创建该对象

- replaces: [kube-server-no-resource]
  causes:
    - cause:
        - the resource's CRD or aggregated API is missing
        - 缺少该资源的 CRD 或聚合 API
      fix:
        - install the add-on that provides the resource
        - 安装提供该资源的插件
      check: kubectl api-resources
    - cause:
        - the client requests an API version that the cluster does not serve
        - 客户端请求的 API 版本在集群中不存在
      fix:
        - use a client within one minor version of the cluster
        - 使用与集群相差不超过一个次版本的客户端
      check: kubectl version

- replaces: [kube-service-unavailable]
  causes:
    - cause:
        - an APIService is unavailable
        - 有 APIService 不可用
      fix:
        - fix the pods behind it, or the API server's connection to them
        - 修复它背后的 Pod，或 API Server 到这些 Pod 的连接
      check: kubectl get apiservices
    - cause:
        - the API server is starting or overloaded
        - 集群的 API Server 正在启动或过载
      fix:
        - retry the request when it is ready
        - 等它就绪后重试请求
      check: kubectl get --raw='/readyz?verbose'
    - cause:
        - a proxy in front of the API server returns the error
        - 错误由 API Server 前面的代理返回
      fix:
        - check the proxy's backends
        - 检查该代理的后端

- replaces: [kube-method-not-allowed]
  causes:
    - cause:
        - the resource type does not support the verb
        - 该资源类型不支持此动词
      fix:
        - use a verb that it supports
        - 改用它支持的动词
      check: kubectl api-resources -o wide
    - cause:
        - the request goes to a proxy or another server
        - 请求发往了代理或其他服务器
      fix:
        - correct the server address in the kubeconfig
        - 更正 kubeconfig 中的服务器地址
      check: kubectl cluster-info

- replaces: [kube-request-not-understood]
  causes:
    - cause:
        - the request is a patch
        - 该请求是补丁
      fix:
        - make the patch and its type fit the object
        - 使补丁及其类型与对象相符
    - cause:
        - every request fails
        - 所有请求都失败
      fix:
        - check that the server URL in the kubeconfig uses https://, and that no proxy alters the request
        - 确认 kubeconfig 中的服务器 URL 使用 https://，且没有代理改动请求
      check: kubectl config view --minify
    - only: [says=pods/log]
      cause:
        - the container has not started
        - 容器尚未启动
      fix:
        - request its log after it has started
        - 等它启动后再获取日志
  always:
    - Rerun with `-v=8` to see the full response.
    - 加上 `-v=8` 重新运行，可以看到完整的响应。

- replaces: [kubectl-watch-ended]
  causes:
    - cause:
        - this happened only once
        - 这种情况只出现过一次
      fix:
        - rerun the command
        - 重新运行命令
    - cause:
        - the command always stops after the same time
        - 命令总是在相同时长后中断
      fix:
        - raise the timeout of any proxy in front of the API server
        - 调高 API Server 前面的代理的超时时间
    - only: [says=unexpected eof]
      cause:
        - the command fails at once
        - 命令立即失败
      fix:
        - check whether the input file is truncated
        - 检查输入文件是否被截断
  always:
    - Check what has already been applied before you rerun it.
    - 重新运行之前，先检查哪些内容已经应用。

- replaces: [api-server-asks-to-retry]
  causes:
    - only: [says=post operation|create operation]
      cause:
        - an object of that name still exists
        - 同名对象仍然存在
      fix:
        - wait until it is gone, or use another name
        - 等它消失，或改用其他名称
    - cause:
        - etcd is slow or unreachable
        - 集群的 etcd 很慢或无法访问
      fix:
        - check the etcd members and their disks
        - 检查 etcd 成员及其磁盘
      check: kubectl get --raw='/readyz?verbose'
    - cause:
        - etcd is healthy
        - 集群的 etcd 正常
      fix:
        - check the API server's load
        - 检查 API Server 的负载
  always:
    - 'Retry the request: a single failure needs no other action.'
    - 重试该请求：只失败一次时无需其他处理。

- replaces: [etcd-timeout]
  causes:
    - cause:
        - the etcd log reports slow disk writes
        - 日志显示 etcd 写盘很慢
      fix:
        - give etcd a faster disk, or move other I/O off its disk
        - 为 etcd 换用更快的磁盘，或把其他 I/O 移出该磁盘
      check: kubectl logs -n kube-system -l component=etcd --tail=50
    - cause:
        - it reports unreachable peers or leader elections
        - 日志显示有成员无法访问或在选举领导者
      fix:
        - restore the missing members and the network between them
        - 恢复缺失的成员及成员之间的网络
      check: kubectl get pods -n kube-system -l component=etcd -o wide
    - cause:
        - it reports neither
        - 日志中两者都没有
      fix:
        - check etcd's CPU usage, and reduce the requests of the busiest API clients
        - 检查 etcd 的 CPU 用量，并减少最繁忙的 API 客户端的请求

- replaces: [already-there]
  causes:
    - cause:
        - the existing resource is the intended one
        - 现有资源正是所需的
      fix:
        - keep it; no action is needed
        - 保留即可，无需处理
    - cause:
        - it belongs to another application or an earlier run
        - 它属于其他应用或之前的运行
      fix:
        - use a different name, or delete it only if its data is no longer needed
        - 改用其他名称；只有不再需要其数据时才删除它
