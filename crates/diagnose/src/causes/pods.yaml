# The possible causes of faults of containers and probes, the most common first.

- replaces: [exit_137_oom.fix]
  causes:
    - only: [not field=limits.memory]
      cause:
        - the node ran out of memory
        - 节点内存耗尽
      fix:
        - set `resources.requests.memory` to the container's real usage
        - 把 `resources.requests.memory` 设为容器的实际用量
      check: kubectl get events -A --field-selector reason=SystemOOM
    - unless: [not field=limits.memory]
      cause:
        - usage levels off above {limit|the limit}
        - 用量稳定在 {limit|上限} 之上
      fix:
        - raise `resources.limits.memory`
        - 调高 `resources.limits.memory`
    - only: [language=java]
      cause:
        - the JVM's heap can outgrow the limit
        - 进程的 JVM 堆可能超过上限
      fix:
        - lower `-Xmx` or `-XX:MaxRAMPercentage`
        - 调低 `-Xmx` 或 `-XX:MaxRAMPercentage`
      check: kubectl describe pod {pod}
    - only: [language=node]
      cause:
        - the Node.js heap can outgrow the limit
        - 进程的 Node.js 堆可能超过上限
      fix:
        - lower `--max-old-space-size`
        - 调低 `--max-old-space-size`
      check: kubectl describe pod {pod}
    - only: [language=go]
      cause:
        - garbage is collected too late
        - 垃圾回收不够及时
      fix:
        - set GOMEMLIMIT below the limit
        - 把 GOMEMLIMIT 设为低于上限
      check: kubectl describe pod {pod}
    - only: [product=redis]
      cause:
        - the data set outgrows the limit
        - 数据量超过上限
      fix:
        - set Redis's `maxmemory` well below it
        - 把 Redis 的 `maxmemory` 设为明显低于上限
    - cause:
        - memory usage keeps growing
        - 内存用量持续增长
      fix:
        - look for a leak, or for a heap or cache without a maximum size
        - 排查内存泄漏，以及没有设置上限的堆或缓存
      check: kubectl top pod {pod} --containers

- replaces: [liveness_failing.fix_add_startup]
  causes:
    - unless: [field=Startup]
      cause:
        - the container is killed during startup
        - 容器在启动期间被终止
      fix:
        - add a startup probe
        - 添加启动探针
      check: kubectl logs {pod} --previous --tail=50
    - only: [says=connection refused]
      cause:
        - the application listens on another port or only on localhost
        - 应用监听的是其他端口，或只监听 localhost
      fix:
        - correct the probe's port or the listen address
        - 更正探针端口或监听地址
      check: kubectl logs {pod} --previous --tail=50
    - unless: [says=connection refused]
      cause:
        - the container is killed under load
        - 容器在高负载时被终止
      fix:
        - raise the probe's timeout and find the bottleneck
        - 调高探针的超时时间并查找瓶颈
      check: kubectl top pod {pod} --containers
  always:
    - A liveness probe should not depend on other services.
    - 存活探针不应依赖其他服务。

- replaces: [readiness_failing.fix]
  causes:
    - only: ['says=statuscode: 5']
      cause:
        - the health check reports a failure
        - 健康检查报告了失败
      fix:
        - find the failing check or dependency in the application's log
        - 在应用日志中找出失败的检查项或依赖
    - only: [says=connection refused]
      cause:
        - the application has not finished starting
        - 应用尚未启动完成
      fix:
        - read its log to see what it is waiting for
        - 查看日志，确认它在等待什么
    - only: [says=connection refused]
      cause:
        - the application listens on another port or only on localhost
        - 应用监听的是其他端口，或只监听 localhost
      fix:
        - correct the probe's port or the listen address
        - 更正探针端口或监听地址
      check: kubectl logs {pod} --tail=50

- replaces: [probe-refused]
  causes:
    - cause:
        - the application is still starting or has exited
        - 应用仍在启动或已经退出
      fix:
        - read its log, and add a startup probe if it needs more time
        - 查看日志；如果只是启动较慢，添加启动探针
      check: kubectl get pod {pod}
    - cause:
        - the application listens on a different port from {address|the probed one}
        - 应用监听的端口与 {address|探针} 不一致
      fix:
        - correct the probe's port
        - 更正探针端口
      check: kubectl logs {pod} --tail=50
    - unless: [address=127.0.0.1|localhost]
      cause:
        - the application listens only on localhost
        - 应用只监听 localhost
      fix:
        - make it listen on 0.0.0.0
        - 改为监听 0.0.0.0
      check: kubectl logs {pod} --tail=50

- replaces: [probe-timeout]
  causes:
    - cause:
        - the application is slow or hung
        - 应用响应缓慢或已卡住
      fix:
        - check its log, and raise `timeoutSeconds` if it is healthy
        - 查看日志；如果应用正常，调高 `timeoutSeconds`
    - unless: [not field=limits.cpu]
      cause:
        - the container is throttled
        - 容器的 CPU 被限流
      fix:
        - raise its CPU limit
        - 调高 CPU 上限
      check: kubectl top pod {pod} --containers

- replaces: [port-in-use]
  causes:
    - unless: [outside_pods, not several_containers]
      cause:
        - another container of the pod uses the port
        - 同一 Pod 的另一个容器占用了该端口
      fix:
        - move one of them to a different port
        - 为其中一个换用其他端口
      check: kubectl get pod {pod} -o yaml
    - unless: [outside_pods, 'not sets=hostNetwork:true']
      cause:
        - the pod uses hostNetwork
        - 该 Pod 使用 hostNetwork
      fix:
        - find the process on the node with `ss -ltnp`, and change one of the ports
        - 在节点上用 `ss -ltnp` 找到占用端口的进程，再更改其中一个端口
      check: kubectl get pod {pod} -o yaml
    - cause:
        - another process or an earlier instance holds the port
        - 另一个进程或旧实例占用了该端口
      fix:
        - stop that process or use a different port
        - 停止该进程，或换用其他端口

- replaces: [process-crashed]
  causes:
    - cause:
        - the crash began with a new image
        - 崩溃始于更换镜像之后
      fix:
        - check the preceding lines, and roll back to the last working image
        - 查看之前的日志，并回滚到上一个正常的镜像
      check: kubectl get replicasets{all} -o wide
    - only: [says=bus error|sigbus]
      cause:
        - the directory /dev/shm is full
        - 目录 /dev/shm 已满
      fix:
        - 'mount an emptyDir with `medium: Memory` there'
        - '在该处挂载 `medium: Memory` 的 emptyDir'

- replaces: [libc-differs]
  causes:
    - cause:
        - the image was built on a different platform
        - 镜像是在其他平台上构建的
      fix:
        - build on the same base image and architecture that you run on
        - 在与运行时相同的基础镜像和架构上构建
    - only: [language=node]
      cause:
        - node_modules was copied from the host
        - 目录 node_modules 是从主机复制的
      fix:
        - add it to .dockerignore
        - 把它加入 .dockerignore

- replaces: [docker-not-running]
  causes:
    - only: [outside_pods]
      cause:
        - the docker service is stopped
        - 本机的 docker 服务已停止
      fix:
        - start the docker service on this host, and read its journal if that fails
        - 启动本机的 docker 服务；如果失败，查看它的日志

- replaces: [restarts_recent.fix]
  causes:
    - cause:
        - the container's Last State is OOMKilled
        - 容器的 Last State 是 OOMKilled
      fix:
        - compare the container's memory usage with its memory limit
        - 把容器的内存用量与内存上限核对一下
      check: kubectl describe pod {pod}
    - unless: [not field=Liveness|Startup]
      cause:
        - the exit code is 143 or 137 and there are `Killing` events
        - 退出码是 143 或 137，且有 `Killing` 事件
      fix:
        - fix the probe that the events name
        - 修复事件中提到的探针
      check: kubectl describe pod {pod}
    - cause:
        - the application exited by itself
        - 应用是自行退出的
      fix:
        - read the log of the container's previous run
        - 查看容器上一次运行的日志
      check: kubectl logs {pod} --previous --tail=50

- replaces: [liveness_failing.fix_find_failing]
  causes:
    - unless: [field=Startup]
      cause:
        - the events show a failing probe and the application starts slowly
        - 事件显示探针失败，且应用启动较慢
      fix:
        - add a startup probe
        - 添加启动探针
      check: kubectl describe pod {pod}
    - cause:
        - the events show that the probe timed out
        - 事件显示探针超时
      fix:
        - raise the probe's timeout if the application is just slow
        - 在应用只是响应较慢时调高探针的超时时间
      check: kubectl describe pod {pod}
    - cause:
        - the events show another probe error
        - 事件显示其他探针错误
      fix:
        - fix the error that the failing probe reports
        - 修复失败的探针报告的错误
      check: kubectl describe pod {pod}
