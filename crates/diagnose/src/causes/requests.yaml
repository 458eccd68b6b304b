# The possible causes of requests that reach a server or proxy and fail there, the most common first.

- replaces: [answer-too-late]
  causes:
    - cause:
        - the server is overloaded
        - 服务器过载
      fix:
        - give it more CPU or replicas
        - 为它增加 CPU 或副本
      check: kubectl top pods -A
    - cause:
        - the server is stuck or waiting for a dependency
        - 服务器卡住或在等待依赖
      fix:
        - check the server's log at that time, and fix what it is waiting for
        - 查看服务器当时的日志，并修复它所等待的对象
    - unless: [not target_ready]
      cause:
        - the request never appears in the server's log
        - 服务器日志中没有该请求
      fix:
        - check the firewalls and network policies on the way
        - 检查沿途的防火墙和网络策略
    - unless: [not target_ready]
      cause:
        - these requests are expected to be slow
        - 这些请求本来就很慢
      fix:
        - raise the client's timeout
        - 调高客户端的超时时间

- replaces: [requests-too-many]
  causes:
    - unless: [says=quota exceeded]
      cause:
        - the limit is on the request rate
        - 受限的是请求速率
      fix:
        - retry later at a lower request rate
        - 稍后以较低的请求速率重试
    - cause:
        - a quota is used up
        - 配额已用尽
      fix:
        - reduce usage or the request rate, or ask the provider for a higher limit
        - 减少用量或降低请求速率，或向提供方申请更高的限额

- replaces: [thing-missing]
  causes:
    - cause:
        - the name or URL is wrong
        - 名称或 URL 有误
      fix:
        - correct it in the configuration
        - 在配置中更正
    - cause:
        - the resource was deleted or never created
        - 该资源已被删除或从未创建
      fix:
        - create it
        - 创建它
    - cause:
        - the resource exists but is private
        - 该资源存在但不公开
      fix:
        - check the client's credentials, because some servers return 404 when access is denied
        - 检查客户端的凭据，因为有些服务器在拒绝访问时也返回 404

- replaces: [url-malformed]
  causes:
    - unless: [says=invalid control character]
      cause:
        - the URL lacks a part, for example because a variable is empty
        - 该 URL 不完整（例如某个变量为空）
      fix:
        - specify the scheme, host and port
        - 写明协议、主机和端口
    - cause:
        - the URL contains a space or newline
        - 该 URL 含有空格或换行符
      fix:
        - remove invisible characters from the URL; Windows editors and `echo` without `-n` often add them
        - 去掉 URL 中的不可见字符；Windows 编辑器和不带 `-n` 的 `echo` 常会加入这类字符

- replaces: [proxy-request-too-large]
  causes:
    - unless: [says=too big header, product=traefik|haproxy]
      cause:
        - ingress-nginx rejects the request body
        - 请求体被 ingress-nginx 拒绝
      fix:
        - raise the annotation nginx.ingress.kubernetes.io/proxy-body-size
        - 调高注解 nginx.ingress.kubernetes.io/proxy-body-size
    - only: [says=too big header]
      cause:
        - ingress-nginx rejects the response header
        - 响应头被 ingress-nginx 拒绝
      fix:
        - raise the annotation nginx.ingress.kubernetes.io/proxy-buffer-size
        - 调高注解 nginx.ingress.kubernetes.io/proxy-buffer-size
    - only: [says=too big header]
      cause:
        - another nginx rejects it
        - 它被其他 nginx 拒绝
      fix:
        - raise proxy_buffer_size
        - 调高 proxy_buffer_size
    - only: [says=client intended to send]
      cause:
        - another nginx rejects it
        - 它被其他 nginx 拒绝
      fix:
        - raise client_max_body_size
        - 调高 client_max_body_size
    - unless: [says=too big header|client intended to send]
      cause:
        - another proxy or the server rejects it
        - 它被其他代理或服务器拒绝
      fix:
        - raise the size limit on the proxy or server that rejected the request
        - 在拒绝请求的代理或服务器上调高大小上限

- replaces: [ingress-no-server]
  causes:
    - unless: [target_ready]
      confirmed_by: [not target_ready]
      cause:
        - the pods behind the Service are not ready
        - 该 Service 背后的 Pod 未就绪
      fix:
        - fix the backend pods so that the Service has endpoints
        - 修复后端 Pod，使 Service 拥有端点
      check: kubectl get pods,svc,endpoints -A
    - unless: [target_ready, not target_ready]
      cause:
        - the Service's selector matches no pods
        - 该 Service 的选择器没有匹配任何 Pod
      fix:
        - correct the selector
        - 更正选择器
      check: kubectl get pods -A --show-labels
    - unless: [not target_ready]
      cause:
        - the Service has endpoints
        - 该 Service 有端点
      fix:
        - check the ingress controller logs for a wrong route or a rate limit
        - 在 Ingress 控制器的日志中查找路由错误或限流

- replaces: [ingress-bad-gateway]
  causes:
    - unless: [target_ready]
      cause:
        - the backend is crashing or not ready
        - 后端在崩溃或未就绪
      fix:
        - read the backend's log and fix it first
        - 先查看后端的日志并修复
      check: kubectl get pods,svc,endpoints -A
    - only: [says=502 bad gateway]
      unless: [not target_ready]
      cause:
        - the backend is ready
        - 后端已就绪
      fix:
        - compare targetPort and the protocol with those that the application listens on, then check the proxy's log
        - 把 targetPort 和协议与应用实际监听的核对一下，再查看代理的日志
    - only: [says=504 gateway]
      unless: [not target_ready]
      cause:
        - the backend responds slowly or not at all
        - 后端响应很慢或没有响应
      fix:
        - find the request in the backend and proxy logs, and raise the proxy's timeout only if it is expected to be slow
        - 在后端和代理的日志中找到该请求；只有它本来就很慢时才调高代理的超时时间

- replaces: [grpc-aborted]
  causes:
    - unless: [lasting]
      cause:
        - the request conflicted with another one
        - 该请求与另一个请求冲突
      fix:
        - retry it
        - 重试
    - cause:
        - the error persists
        - 错误持续出现
      fix:
        - read the server's log starting from the first attempt
        - 从第一次尝试开始查看服务器的日志
