# The possible causes of failed probes and of processes that crash or run out of resources, the most common first.

- replaces: [probe-server-error]
  causes:
    - unless: [lasting]
      cause:
        - the application is still starting
        - 应用仍在启动
      fix:
        - wait, or add a startup probe
        - 等待，或添加启动探针
    - cause:
        - the application log shows an error, such as an unavailable dependency
        - 应用日志中有错误（例如依赖不可用）
      fix:
        - fix the error in the application log
        - 修复应用日志中的错误
      check: kubectl logs {pod}
    - unless: [not several_containers]
      cause:
        - a sidecar forwards the probe
        - 探针由 sidecar 容器转发
      fix:
        - check that the application listens on the probed port
        - 确认应用在监听被探测的端口
      check: kubectl get pod {pod}
  always:
    - Keep dependency checks out of liveness probes, or an outage elsewhere will restart this container too.
    - 不要在存活探针中检查依赖，否则别处的故障也会导致该容器重启。

- replaces: [probe-other-status]
  causes:
    - unless: ['says=statuscode: 401|statuscode: 403|statuscode: 429']
      cause:
        - the probe's path or request is wrong
        - 探针的路径或请求有误
      fix:
        - point the probe at a path that returns 200 when the application is healthy
        - 让探针访问应用健康时返回 200 的路径
    - only: ['says=statuscode: 401|statuscode: 403']
      cause:
        - the path requires authentication
        - 该路径需要认证
      fix:
        - point the probe at a health path that returns 200 without credentials
        - 让探针访问无需凭据即可返回 200 的健康检查路径
    - only: ['says=statuscode: 429']
      cause:
        - the application rate-limits the probe
        - 应用对探针限流
      fix:
        - exempt the health path from the rate limit
        - 让健康检查路径不受限流
    - cause:
        - the probe is configured correctly
        - 探针配置正确
      fix:
        - check the application log for why it returns this status
        - 在应用日志中查找返回该状态码的原因
      check: kubectl logs {pod}

- replaces: [probe-connection-closed]
  causes:
    - cause:
        - the application is stopping, crashing or overloaded
        - 应用正在停止、崩溃或过载
      fix:
        - check the application log at that time
        - 查看应用当时的日志
      check: kubectl logs {pod}
    - cause:
        - the probe never succeeds
        - 探针从未成功过
      fix:
        - make the probe use the protocol that the port serves
        - 让探针使用该端口所提供的协议

- replaces: [probe-command-timeout]
  causes:
    - cause:
        - the application is healthy but the command is slow
        - 应用正常，但命令很慢
      fix:
        - raise `timeoutSeconds` or use a lighter check, such as `httpGet` or `tcpSocket`
        - 调高 `timeoutSeconds`，或改用 `httpGet`、`tcpSocket` 等更轻量的检查
    - cause:
        - the application is hung or at its CPU limit
        - 应用卡住或已达到 CPU 限制
      fix:
        - check its log, and raise the limit if it is throttled
        - 查看它的日志；如果被限流，调高限制
      check: kubectl top pod {pod} --containers
    - cause:
        - the node is overloaded
        - 节点过载
      fix:
        - reduce the node's load and check its container runtime
        - 降低节点负载，并检查其容器运行时
      check: kubectl top nodes

- replaces: [sandbox-timeout]
  causes:
    - cause:
        - the CNI agent pod on this node is not ready or logs errors
        - 该节点上的 CNI 代理 Pod 未就绪或有错误日志
      fix:
        - fix the CNI agent first
        - 先修复 CNI 代理
      check: kubectl get pods -A -o wide
    - cause:
        - the node's CPU or disk is overloaded
        - 节点的 CPU 或磁盘过载
      fix:
        - reduce the node's load
        - 降低节点负载
      check: kubectl top nodes

- replaces: [node-no-processes]
  causes:
    - cause:
        - the number of processes or threads keeps growing
        - 进程或线程数持续增长
      fix:
        - find and restart the application that is leaking them
        - 找到并重启泄漏进程或线程的应用
    - cause:
        - the application really needs that many
        - 应用确实需要这么多
      fix:
        - raise `podPidsLimit`, or `ulimit -u` for a user on the host
        - 调高 `podPidsLimit`；对主机上的用户则调高 `ulimit -u`
    - unless: [says=resource temporarily unavailable]
      cause:
        - the container or node is out of memory
        - 容器或节点内存不足
      fix:
        - raise the memory limit, or free memory on the node
        - 调高内存限制，或释放节点内存
      check: kubectl top nodes

- replaces: [errno-no-resources]
  causes:
    - cause:
        - a second instance holds a lock
        - 另一个实例持有锁
      fix:
        - stop that instance or wait for it
        - 停止该实例，或等待它结束
    - cause:
        - the program cannot create a process or thread
        - 程序无法创建进程或线程
      fix:
        - check the PID and thread limits
        - 检查 PID 和线程数限制

- replaces: [too-many-open-files]
  causes:
    - cause:
        - the number of open files keeps growing
        - 打开的文件数持续增长
      fix:
        - fix the file descriptor leak in the application
        - 修复应用中的文件描述符泄漏
    - unless: [outside_pods]
      cause:
        - the number is stable but near the limit
        - 数量稳定但接近上限
      fix:
        - raise the container runtime's LimitNOFILE on the nodes, or add replicas
        - 在节点上调高容器运行时的 LimitNOFILE，或增加副本
    - only: [outside_pods]
      cause:
        - the number is stable but near the limit
        - 数量稳定但接近上限
      fix:
        - raise the service's LimitNOFILE, or `ulimit -n` in the shell
        - 调高该服务的 LimitNOFILE，或在 shell 中调高 `ulimit -n`
    - unless: [says=accept|accept4|socket]
      cause:
        - the error comes from a file watcher
        - 错误来自文件监视器
      fix:
        - raise fs.inotify.max_user_instances on the host
        - 在主机上调高 fs.inotify.max_user_instances

- replaces: [ci-step-killed]
  causes:
    - cause:
        - the step runs many jobs in parallel
        - 该步骤并行运行许多任务
      fix:
        - reduce the build's parallelism
        - 降低构建的并行度
    - cause:
        - the step needs more memory than its limit
        - 该步骤所需内存超过限制
      fix:
        - raise the memory limit of the container that runs the step
        - 调高运行该步骤的容器的内存限制

- replaces: [worker-killed]
  causes:
    - cause:
        - memory usage reaches the limit
        - 内存用量达到限制
      fix:
        - raise the memory limit or run fewer workers
        - 调高内存限制，或减少工作进程
      check: kubectl top pod {pod} --containers
    - only: [says=celery|billiard|workerlosterror|worker exited prematurely]
      cause:
        - Celery workers use too much memory
        - 所用的 Celery 工作进程占用内存过多
      fix:
        - lower --concurrency or set --max-memory-per-child
        - 调低 --concurrency，或设置 --max-memory-per-child
    - cause:
        - memory usage stays below the limit
        - 内存用量一直低于限制
      fix:
        - check the preceding log lines for a timeout, crash or shutdown
        - 在之前的日志中查找超时、崩溃或关闭的记录

- replaces: [memory-refused]
  causes:
    - cause:
        - the workload needs more memory than it has
        - 工作负载所需内存超过可用量
      fix:
        - raise the memory limit
        - 调高内存限制
    - cause:
        - one large request or file causes the error
        - 错误由单个很大的请求或文件引起
      fix:
        - process less data at once
        - 减少每次处理的数据量
    - cause:
        - usage keeps growing
        - 用量持续增长
      fix:
        - check for a memory leak
        - 检查是否有内存泄漏
      check: kubectl top pod {pod} --containers

- replaces: [process-killed]
  causes:
    - cause:
        - the container shows OOMKilled or reaches its memory limit
        - 容器显示 OOMKilled 或达到了内存限制
      fix:
        - raise the container's memory limit, or process less data at once
        - 调高容器的内存限制，或减少每次处理的数据量
      check: kubectl describe {object}
    - cause:
        - the process is always killed after the same time
        - 进程总是在相同时长后被终止
      fix:
        - raise the caller's timeout, or speed up the operation
        - 调高调用方的超时时间，或加快该操作
    - unless: [outside_pods]
      cause:
        - the pod was stopping
        - 当时 Pod 正在停止
      fix:
        - handle SIGTERM in the application, or raise terminationGracePeriodSeconds
        - 让应用处理 SIGTERM，或调高 terminationGracePeriodSeconds

- replaces: [program-exception]
  causes:
    - cause:
        - the configuration or data changed
        - 配置或数据有变化
      fix:
        - compare what the code in the stack trace reads with the last working release
        - 把堆栈中的代码所读取的内容与上一个正常版本对比
    - cause:
        - the exception began with a new release
        - 异常是从新版本开始的
      fix:
        - roll back, then fix the code in the stack trace
        - 先回滚，再修复堆栈中的代码

- replaces: [go-panic]
  causes:
    - cause:
        - the panic began with a new version or is in the project's issues
        - 崩溃是从新版本开始的，或项目的 issue 中已有记录
      fix:
        - upgrade to a release with the fix, or roll back
        - 升级到已修复的版本，或回滚
    - unless: [says=concurrent map|stack overflow]
      cause:
        - the first frames of the stack trace read a setting
        - 堆栈最前面的几帧在读取某项设置
      fix:
        - add the missing setting
        - 补上缺少的设置
      check: kubectl logs {pod} --previous
    - cause:
        - the stack trace is not a known issue
        - 该堆栈不是已知问题
      fix:
        - report it to the program's developers
        - 把它报告给程序的开发者

- replaces: [versions-differ]
  causes:
    - cause:
        - the message names two versions
        - 消息中提到两个版本
      fix:
        - install versions that the documentation lists as compatible, and pin them
        - 安装文档中列为兼容的版本，并固定版本
    - cause:
        - it names two options
        - 消息中提到两个选项
      fix:
        - remove one of them, as the documentation describes
        - 按照文档去掉其中一个
