# Programs: language runtimes, web servers, shells, clients.
# docs/catalogue.md describes the format.

# What is a fault without any explanation: no wording, the code names these.

- id: own-state
  source: unconfirmed
  severity: warning
  role: state
  speakers: any
  short_why: []
  en:
    title: '{said}'
    why: The object reports this status itself. Its conditions and events may have more detail.
    fix: Check the conditions and events, then the log of its controller.
  zh:
    title: '状态异常：{said}'
    why: 该对象自己报告了此状态。它的状况和事件可能有更多信息。
    fix: 先查看状况和事件，再查看其控制器的日志。
  next:
    - kubectl describe {object}

- id: own-remark
  source: unconfirmed
  severity: info
  role: outcome
  speakers: any
  en:
    title: '{said}'
    why: The object reports this about one detail. Its overall state shows no fault.
    fix: Check this detail if you rely on it.
  zh:
    title: '状态提示：{said}'
    why: 这是该对象报告的一项细节。其整体状态没有显示故障。
    fix: 如果你依赖这项功能，请检查它。
  next:
    - kubectl describe {object}

- id: helm-release-state
  source: helm/helm pkg/release/status.go
  severity: warning
  role: state
  speakers: any
  stated: [said]
  en:
    title: 'the last Helm operation did not succeed: {said}'
    why: The status is that of the release's last install, upgrade or rollback. Its resources may be only partly updated.
    fix: Read the error in the history of the release. Then upgrade it with corrected values, or roll back to the last deployed revision.
  zh:
    title: '最近一次 Helm 操作没有成功：{said}'
    why: 该状态属于此 release 最近一次安装、升级或回滚。它的资源可能只更新了一部分。
    fix: 在该 release 的历史中查看错误。然后用修正后的 values 升级，或回滚到最近部署成功的修订版本。
  next:
    - run: helm history {name}{in}
      en: the error of the failed revision, under DESCRIPTION
      zh: DESCRIPTION 列中失败修订版本的错误

- id: stop-signal
  source: kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle
  severity: info
  role: outcome
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - '(SIGTERM) received, exiting'
    - 'Signal received" signal=terminated'
    - 'Signal received: terminated'
    - 'Received signal: terminated'
    - 'Received signal terminated'
    - 'Got signal: terminated'
    - 'Received SIGTERM'
    - 'SIGTERM received'
    - 'Got SIGTERM'
    - 'Caught SIGTERM'
    - 'Received signal SIGTERM'
    - 'Received signal 15'
    - 'received signal; shutting down'
    - 'Caught signal: terminated'
    - 'signal 15 (SIGTERM) received'
    - 'signal 3 (SIGQUIT) received, shutting down'
    - 'to signal" signal=terminated'
    - 'to signal: terminated'
  short_why: [2]
  en:
    title: the program was stopped from outside with SIGTERM
    why: The program did not crash, and errors after this line come from its shutdown. In a pod, the kubelet sends this signal after a failed liveness or startup probe, an eviction, a rollout or a lost sandbox.
    fix: Check the pod's events for `Killing`, and for the reason just before it.
  zh:
    title: 程序被外部发来的 SIGTERM 信号停止
    why: 程序并没有崩溃，这一行之后的错误是关闭过程产生的。在 Pod 中，存活或启动探针失败、驱逐、滚动更新或沙箱丢失后，kubelet 都会发送该信号。
    fix: 在 Pod 的事件中查找 `Killing`，以及紧挨在它之前的原因。
  next:
    - kubectl describe pod {pod}
  variants:
    - when: {contains: [SIGQUIT]}
      en:
        title: nginx was stopped from outside with SIGQUIT, its signal for a graceful shutdown
        why: The program did not crash, and errors after this line come from its shutdown. In a pod, the kubelet sends the image's stop signal after a failed liveness or startup probe, an eviction, a rollout or a lost sandbox.
        fix: Check the pod's events for `Killing`, and for the reason just before it.
      zh:
        title: nginx 被外部发来的 SIGQUIT 信号（即平滑关闭信号）停止
        why: 程序并没有崩溃，这一行之后的错误是关闭过程产生的。在 Pod 中，存活或启动探针失败、驱逐、滚动更新或沙箱丢失后，kubelet 都会发送镜像指定的停止信号。
        fix: 在 Pod 的事件中查找 `Killing`，以及紧挨在它之前的原因。
  samples:
    - '2026/03/02 10:15:07 [notice] 1#1: signal 15 (SIGTERM) received, exiting'

- id: program-gives-up
  source: unconfirmed
  severity: warning
  site: [pod]
  role: outcome
  speakers: any
  short_why: []
  en:
    title: 'fatal error: {said}'
    why: The program logged this error as fatal.
    fix: 'Check the setting, file or address that this line names. The lines before it often have more detail.'
  zh:
    title: '致命错误：{said}'
    why: 程序将此错误记录为致命错误。
    fix: '检查这一行提到的设置、文件或地址。它前面的几行往往有更多信息。'
  next:
    - kubectl logs {pod} --previous --tail=50

# Names and connections: every runtime says it in its own words.

- id: command-ends-in-error
  source: unconfirmed
  severity: warning
  role: outcome
  speakers: any
  en:
    title: 'the command failed: {said}'
    why: This error is the command's last output. Porthole does not recognize it.
    fix: 'Check the argument, file or address that the error names. If it names none, rerun the command with verbose output.'
  zh:
    title: '命令执行失败：{said}'
    why: 这条报错是该命令最后的输出。Porthole 无法识别它。
    fix: '检查报错提到的参数、文件或地址。如果没有提到，开启详细输出后重新执行该命令。'

- id: log-keeps-repeating
  source: unconfirmed
  severity: warning
  role: state
  speakers: any
  en:
    title: 'the log has repeated “{said}” for {duration}'
    why: The log ends with this message, so the program is probably still waiting for a dependency.
    fix: Check the program or service named in the message.
  zh:
    title: 日志中的“{said}”已重复了 {duration}
    why: 日志以这条消息结束，程序很可能仍在等待某个依赖。
    fix: 检查消息中提到的程序或服务。
  next:
    - kubectl describe {object}

- id: password-in-host
  source: https://docs.sqlalchemy.org/en/20/core/engines.html
  severity: warning
  site: [pod, config]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'could not translate host name "{rest}@{host}" to address'
    - "failed to resolve host '{rest}@{host}'"
    - "Unknown MySQL server host '{rest}@{host}'"
    - "connect to MySQL server on '{rest}@{host}'"
    - 'tcp: lookup {rest}@{host}: no such host'
    - 'getaddrinfo ENOTFOUND {rest}@{host}'
  brief: ['Unescaped @ in the password', '密码中的 @ 未转义']
  en:
    title: 'the password in the URL for {host} has an unescaped @'
    why: The driver split the URL at the first @, and took the rest of the password for a part of the host name.
    fix: URL-encode the password, with %40 for @. Then change the password, because the log shows a part of it.
  zh:
    title: '连接 {host} 的 URL 中，密码含有未转义的 @'
    why: 驱动在第一个 @ 处拆分 URL，把密码的剩余部分当成了主机名的一部分。
    fix: 对密码做 URL 编码，把 @ 写成 %40。之后请更换密码，因为日志中已出现它的一部分。
  samples:
    - 'OperationalError: could not translate host name "Tide42@berths" to address: Name or service not known'

- id: host-unknown
  source: golang/go src/net/net.go
  severity: warning
  call_label: [unknown host, 未知主机]
  site: [pod, dns]
  role: generic
  speakers: any
  pull_failure: name
  superseded_by: [sts-service-name, dns-every-lookup-fails]
  patterns:
    - '{{java.net.UnknownHostException: {host}}}'
    - 'getaddrinfo(host=''{host}'', err=4): Domain name not found'
    - 'could not resolve address ''{host}'''
    - 'lookup {host} on … no such host'
    - 'lookup {host}: no such host'
    - 'UnknownHostException: {host}'
    - 'getaddrinfo ENOTFOUND {host}'
    - 'could not translate host name "{host}" to address'
    - 'Could not resolve host: {host}'
    - 'Couldn''t resolve host ''{host}'''
    - 'Could not resolve host "{host}"'
    - 'unable to resolve host address ''{host}'''
    - 'bad address ''{host}'''
    - 'Failed to resolve ''{host}'''
    - 'getaddrinfo for {host} failed'
    - 'getaddrinfo for {host} failed: Name or service not known'
    - 'ConnectionPool(host=''{host}'', port= … Name or service not known'
    - ': Name or service not known ({host}:'
    - 'Unknown MySQL server host ''{host}'''
    - 'Unknown host ''{host}'''
    - 'connecting to {host}. Name or service not known'
    - '{host}: Name or service not known'
    - 'Name or service not known ({host}'
    - 'server can''t find {host}: NXDOMAIN'
    - 'nslookup: can''t resolve ''{host}'''
    - 'epmd error for host {host}: nxdomain'
    - 'Could not find address for {host}: SocketException: Host not found'
    - '[Errno -2] Name or service not known'
    - 'getaddrinfo failed: Name or service not known'
    - 'failed to lookup address information: Name or service not known'
    - 'Name does not resolve'
    - 'no such host'
    - 'ping: bad address ''{host}'''
    - '域名解析失败'
    - '无法解析域名'
    - '解析不了域名'
    - 'UnknownHostException'
    - 'getaddrinfo: Name or service not known'
    - 'getaddrinfo for host "{host}" port {port}: Name or service not known'
  unless:
    - '(null)'
    - 'ping is not accessible'
    - 'could not be resolved: Name'
    - 'webhook'
    - 'Temporary failure'
    - 'docker.io/'
    - 'lookup docker'
    - 'failed to do request'
  en:
    title: 'cannot resolve {host|a host name}'
    why: 'Usually DNS has no record for the name: it may be misspelled, or the Service may be missing or in another namespace. Some clients report an unreachable DNS server the same way.'
    fix: Correct the host name in the configuration. For a Service in another namespace, use `SERVICE.NAMESPACE.svc`. If no name resolves, check the DNS server.
  zh:
    title: '无法解析 {host|主机名}'
    why: 通常是 DNS 中没有该名称的记录：可能是拼写错误，或 Service 不存在、位于其他命名空间。有些客户端在 DNS 服务器不可达时也这样报错。
    fix: 在配置中修正主机名。访问其他命名空间的 Service 请使用 `SERVICE.NAMESPACE.svc`。如果所有名称都无法解析，检查 DNS 服务器。
  next:
    - run: kubectl get svc -A
      en: whether the Service exists, and in which namespace
      zh: Service 是否存在，以及位于哪个命名空间
  variants:
    - when: {facts: [outside_pods]}
      en:
        title: 'cannot resolve {host|a host name}'
        why: 'This host''s DNS server has no record for the name, or is unreachable. The names of Services resolve only inside pods.'
        fix: 'Check the spelling of the name, then this host''s `/etc/resolv.conf` and `/etc/hosts`. A private name may need a VPN.'
      zh:
        title: '无法解析 {host|主机名}'
        why: '本机的 DNS 服务器没有该名称的记录，或无法访问。Service 的名称只能在 Pod 内解析。'
        fix: '检查名称的拼写，再检查本机的 `/etc/resolv.conf` 和 `/etc/hosts`。内网域名可能需要 VPN。'
  samples:
    - 'dial tcp: lookup db.shop on 10.96.0.10:53: no such host'
    - 'java.net.UnknownHostException: db: Name or service not known'
    - 'Error: getaddrinfo ENOTFOUND db'
    - 'psql: error: could not translate host name "db" to address: Name or service not known'
    - 'curl: (6) Could not resolve host: api.shop'
    - '** server can''t find backend: NXDOMAIN'
    - 'socket.gaierror: [Errno -2] Name or service not known'
    - 'nc: bad address ''mysql'''

- id: pod-name-unknown
  source: unconfirmed
  severity: warning
  site: [pod, dns]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'UnknownHostException: {peer}.{headless}.{namespace}.svc.cluster.local'
    - 'lookup {peer}.{headless}.{namespace}.svc.cluster.local on … no such host'
    - 'lookup {peer}.{headless}.{namespace}.svc.cluster.local: no such host'
    - 'getaddrinfo ENOTFOUND {peer}.{headless}.{namespace}.svc.cluster.local'
    - '{peer}.{headless}.{namespace}.svc.cluster.local: Name or service not known'
  brief: ['Cannot resolve {peer}', '无法解析 {peer}']
  en:
    title: 'cannot resolve the DNS name of pod {peer} of Service {headless}'
    why: Usually the pod is missing or not ready, the headless Service does not exist, or the StatefulSet's serviceName does not match it. Java also reports a cached failure or an unreachable DNS server this way.
    fix: 'Check pod {peer}. If members must discover each other before they are ready, set `publishNotReadyAddresses: true` on the Service.'
  zh:
    title: '无法解析 Service {headless} 的 Pod {peer} 的 DNS 名称'
    why: 通常是该 Pod 不存在或未就绪、Headless Service 不存在，或 StatefulSet 的 serviceName 与它不一致。Java 在缓存了失败结果或 DNS 服务器不可达时也这样报错。
    fix: '检查 Pod {peer}。如果成员在就绪之前就要互相发现，请在 Service 中设置 `publishNotReadyAddresses: true`。'
  next:
    - kubectl get pod {peer} -n {namespace} -o wide
    - kubectl get svc {headless} -n {namespace} -o yaml
  samples:
    - 'java.net.UnknownHostException: kafka-1.kafka.shop.svc.cluster.local'
    - 'dial tcp: lookup mongo-0.mongo.shop.svc.cluster.local on 10.96.0.10:53: no such host'

- id: dns-no-answer
  source: bminor/glibc resolv/netdb.h
  severity: warning
  site: [pod, dns]
  role: generic
  speakers: [pod, controller, tool]
  pull_failure: name
  patterns:
    - 'Temporary failure resolving ''{host}'''
    - 'getaddrinfo(host=''{host}'', … Timeout while contacting DNS servers'
    - 'getaddrinfo EAI_AGAIN {host}'
    - 'could not translate host name "{host}" to address: Temporary failure in name resolution'
    - '{host}: Temporary failure in name resolution'
    - 'Temporary failure in name resolution'
    - 'lookup {host} on {server}: … i/o timeout'
    - 'lookup {host} on {server}: … connection refused'
    - 'lookup {host} on {server}: server misbehaving'
    - 'connection timed out; no servers could be reached'
    - 'no servers could be reached'
    - 'nslookup: … Connection refused'
    - 'communications error to {server}#53: connection refused'
    - 'communications error to {server}#53: '
    - ':53: connect: connection refused'
    - ':53: read: connection refused'
    - 'dns does not work'
    - 'dns doesn''t work'
    - 'dns is not working'
    - 'dns not working'
  unless:
    - 'webhook'
    - 'failed to do request'
  brief: [DNS lookup fails, DNS 解析失败]
  en:
    title: 'the DNS lookup of {host|a host name} failed'
    why: The DNS server is down or returned an error, or a NetworkPolicy or firewall blocks port 53.
    fix: Check that the CoreDNS pods are ready and that NetworkPolicies allow DNS (port 53, UDP and TCP). If only this name fails, check its spelling and the upstream DNS server.
  zh:
    title: '{host|主机名} 的 DNS 查询失败'
    why: DNS 服务器已停止或返回了错误，或 NetworkPolicy、防火墙阻断了 53 端口。
    fix: 确认 CoreDNS 的 Pod 已就绪，且 NetworkPolicy 放行 DNS（53 端口，UDP 和 TCP）。如果只有这个名称失败，检查拼写和上游 DNS 服务器。
  next:
    - run: kubectl get pods -n kube-system -l k8s-app=kube-dns
      en: whether the DNS pods are ready
      zh: DNS Pod 是否就绪
  samples:
    - 'nslookup: write to ''10.96.0.10'': Connection refused'
    - ';; communications error to 10.96.0.10#53: connection refused'
    - 'dial tcp 10.96.0.10:53: connect: connection refused'
    - 'Error: getaddrinfo EAI_AGAIN db'
    - 'socket.gaierror: [Errno -3] Temporary failure in name resolution'
    - 'dial tcp: lookup db.shop on 10.96.0.10:53: read udp 10.244.1.7:40212->10.96.0.10:53: i/o timeout'
    - ';; connection timed out; no servers could be reached'

- id: connection-refused
  source: torvalds/linux include/uapi/asm-generic/errno.h; kubernetes/kubernetes pkg/proxy/iptables/proxier.go
  severity: warning
  call_label: [refused, 连接被拒绝]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: unreachable
  tags: [unreachable]
  superseded_by: [log-refused-joined, pod-api-unreachable]
  patterns:
    - 'Error condition on socket for SYNC: Connection refused'
    - 'ORA-12541: {reason...}'
    - 'provided port:{address} is not reachable'
    - 'Connection refused (Connection refused)'
    - 'request for "{address}": Connection refused'
    - 'ConnectException: Connection refused: {address}'
    - 'dial tcp {address}: connect: … refused'
    - 'connect ECONNREFUSED {address}'
    - 'Connection to {address} refused'
    - 'Connect to {address} … failed: Connection refused'
    - 'Failed to connect to {address...} after … ms: Connection refused'
    - 'Failed to connect to {address...}: Connection refused'
    - 'ConnectionPool(host=''{address}'', port= … Connection refused'
    - 'connection to server at "{address}" … failed: Connection refused'
    - 'Is the server running on host "{address}"'
    - 'Error 111 connecting to {address}. Connection refused'
    - 'Could not connect to Redis at {address}: Connection refused'
    - 'Can''t connect to MySQL server on ''{address}'' (111'
    - 'Can''t connect to server on ''{address}'' (111'
    - 'Can''t connect to MySQL server on ''{address}'' ([Errno 111] Connection refused'
    - 'can''t connect to remote host ({address}): Connection refused'
    - 'Connection refused ({address})'
    - 'Connection refused: {address}'
    - 'Connection refused - connect(2) for {address...}'
    - '{address}: [Errno 111] Connection refused'
    - '[Errno 111] Connection refused'
    - 'couldn''t connect to server {address}, connection attempt failed'
    - 'ConnectException: Connection refused'
    - 'SocketException (111): Connection refused'
    - 'could not connect to server: Connection refused'
    - 'Connection refused (os error 111)'
    - '[2002] Connection refused'
    - 'Failed to connect to {address}, in(checking … reason: Connection refused'
    - 'Error connecting to Redis on {address} (Errno::ECONNREFUSED)'
    - 'Connection refused executing {method} {address}'
    - 'kind: ConnectionRefused'
    - 'dial error (dial tcp {address}: connect: connection refused'
    - 'Connection to {address} failed: [Errno 111] Connection refused'
    - 'UnhandledPromiseRejectionWarning: Error: connect ECONNREFUSED {address}'
    - 'Connection refused'
    - 'createTransport failed to connect to … dial tcp {address}: connect: connection refused'
    - 'dial unix {address}: connect: … refused'
    - 'endpoint {address}: Connection refused (os error 111)'
    - 'last error: UNKNOWN: ipv4:{address}: Failed to connect to remote host: Connection refused'
    - 'failed to connect to all addresses; last error: … Failed to connect to remote host: Connection refused'
    - '连接被拒绝'
    - '拒绝连接'
    - 'nc: {address} ({again}): Connection refused'
    - 'nc: connect to {address} port {port} (tcp) failed: Connection refused'
  unless:
    - 'ping is not accessible'
    - 'probe failed'
    - 'webhook'
    - 'timed out'
    - 'apiserver'
    - 'kube-api'
    - 'forwarding'
    - 'proxyconnect'
    - 'failed to do request'
    - 'failed: No route to host'
    - 'server: No route to host'
  brief: [Connection refused, 连接被拒绝]
  en:
    title: 'the connection to {address|the server} was refused'
    why: 'Usually nothing is listening on that port or socket: the server is down or still starting, or the port is wrong. A Service with no ready endpoints also refuses connections.'
    fix: Check that the server is running and ready, and that the port matches its Service.
  zh:
    title: '到 {address|服务器} 的连接被拒绝'
    why: 通常是该端口或套接字上没有程序监听：服务器已停止或仍在启动，或端口有误。没有就绪端点的 Service 也会拒绝连接。
    fix: 确认服务器正在运行并已就绪，且端口与其 Service 一致。
  next:
    - run: kubectl get pods,svc,endpoints{all}
      en: whether the server is running and its Service has endpoints
      zh: 服务器是否在运行，其 Service 是否有端点
  variants:
    - when: {facts: [outside_pods]}
      en:
        title: 'the connection to {address|the server} was refused'
        why: 'Usually nothing is listening on that port or socket: the server is down or still starting, or the address is wrong.'
        fix: 'Check that the server is running, and that it listens on that address and port.'
      zh:
        title: '到 {address|服务器} 的连接被拒绝'
        why: '通常是该端口或套接字上没有程序监听：服务器已停止或仍在启动，或地址有误。'
        fix: '确认服务器正在运行，并且监听的是该地址和端口。'
  samples:
    - 'dial tcp 10.96.0.20:5432: connect: connection refused'
    - 'Error: connect ECONNREFUSED 10.96.0.20:6379'
    - 'org.postgresql.util.PSQLException: Connection to db:5432 refused. Check that the hostname and port are correct and that the postmaster is accepting TCP/IP connections.'
    - 'curl: (7) Failed to connect to api port 8080 after 2 ms: Connection refused'
    - 'redis.exceptions.ConnectionError: Error 111 connecting to redis:6379. Connection refused.'
    - 'java.net.ConnectException: Connection refused'
    - 'Failed to connect to 127.0.0.1:27017, in(checking socket for error after poll), reason: Connection refused'
    - 'nc: connect to db port 5432 (tcp) failed: Connection refused'

- id: connection-not-made
  source: unconfirmed
  severity: warning
  call_label: [cannot connect, 无法连接]
  site: [pod]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  superseded_by: [connection-refused, connection-refused-localhost, connection-timed-out, no-route-to-host, host-unknown, pod-name-unknown, dns-no-answer, db-password-refused, db-missing]
  patterns:
    - 'Could not connect to the endpoint URL: "{address}"'
    - 'Failed to connect to {address...} after … ms: Couldn''t connect to server'
    - 'Failed to connect to {address...} after … ms: Could not connect to server'
    - 'RedisConnectionException: Unable to connect to {address}'
    - 'NpgsqlException (0x80004005): Failed to connect to {address}'
    - 'We couldn''t connect to ''{address}'''
    - 'failed to connect to {address}'
    - 'unable to connect to {address}'
    - 'could not connect to {address}'
    - 'cannot connect to {address}'
    - 'error connecting to {address}'
    - 'failed to connect to the {address}'
    - 'unable to connect to the {address}'
    - 'could not connect to the {address}'
    - 'cannot connect to the {address}'
    - 'error connecting to the {address}'
    - 'unable to connect to remote host'
    - 'could not connect to the database'
    - 'failed to connect to the database'
    - 'unable to connect to the database'
    - 'cannot connect to the database'
    - 'could not connect to database'
    - 'failed to connect to database'
    - 'unable to connect to database'
    - 'failed to connect database'
    - 'connect database failed'
    - 'RemotingConnectException: connect to {address} failed'
    - 'Failed to connect to server: {address}'
    - 'A network-related or instance-specific error occurred while establishing a connection to SQL Server'
  unless:
    - 'in URL'
    - 'getting credentials:'
    - 'to the cluster'
  short_why: [1, 2]
  en:
    title: 'cannot connect to {address|the server}'
    why: An immediate failure usually means that nothing is listening on the port, or that name resolution, TLS or authentication failed. A timeout suggests that a firewall or NetworkPolicy is dropping packets.
    fix: Check the address and port, and that the server is running. After a timeout, check NetworkPolicies and firewalls.
  zh:
    title: '无法连接 {address|服务器}'
    why: 立即失败通常说明该端口上没有程序监听，或域名解析、TLS、认证失败。超时则可能是防火墙或 NetworkPolicy 丢弃了数据包。
    fix: 检查地址和端口，确认服务器正在运行。如果是超时，检查 NetworkPolicy 和防火墙。
  next:
    - run: kubectl get pods,svc,endpoints{all}
      en: whether the server is running and its Service has endpoints
      zh: 服务器是否在运行，其 Service 是否有端点
  variants:
    - when: {contains: [database]}
      en:
        title: 'cannot connect to {address|the database}'
        why: 'An immediate failure usually means that nothing is listening on the port, or that name resolution, TLS or authentication failed. A timeout suggests that a firewall or NetworkPolicy is dropping packets.'
        fix: 'Check the address and port, and that the server is running. After a timeout, check NetworkPolicies and firewalls.'
      zh:
        title: '无法连接 {address|数据库}'
        why: '立即失败通常说明该端口上没有程序监听，或域名解析、TLS、认证失败。超时则可能是防火墙或 NetworkPolicy 丢弃了数据包。'
        fix: '检查地址和端口，确认服务器正在运行。如果是超时，检查 NetworkPolicy 和防火墙。'
    - when: {facts: [outside_pods]}
      en:
        title: 'cannot connect to {address|the server}'
        why: 'An immediate failure usually means that nothing is listening on the port, or that name resolution, TLS or authentication failed. A timeout suggests a firewall.'
        fix: 'Check the address and port, that the server is running, and any firewall or proxy between this host and the server.'
      zh:
        title: '无法连接 {address|服务器}'
        why: '立即失败通常说明该端口上没有程序监听，或域名解析、TLS、认证失败。超时则可能是防火墙所致。'
        fix: '检查地址和端口，确认服务器正在运行，并检查本机与服务器之间的防火墙或代理。'
  samples:
    - 'curl: (7) Failed to connect to api port 8080 after 2 ms: Couldn''t connect to server'
    - 'wordpress 10:43:37.84 ERROR ==> Could not connect to the database'
    - 'panic: failed to connect database'
    - 'A network-related or instance-specific error occurred while establishing a connection to SQL Server. The server was not found or was not accessible.'

- id: grpc-unavailable
  source: grpc/grpc-go codes/codes.go
  severity: warning
  call_label: [unavailable, 不可用]
  role: generic
  tags: [status, callee-failed]
  speakers: any
  superseded_by: service-registry-silent
  patterns:
    - 'StatusRuntimeException: UNAVAILABLE'
    - 'code = Unavailable desc'
    - 'StatusCode.UNAVAILABLE'
    - 'failed to connect to all addresses'
  unless:
    - 'raylet'
    - 'webhook'
    - 'CSI'
    - 'csi'
    - 'kubelet'
    - 'containerd'
  brief: [gRPC server unavailable, gRPC 服务器不可用]
  en:
    title: the gRPC server is unreachable or temporarily unavailable
    why: The server may be down or still starting, the address or port may be wrong, or the connection or TLS handshake may have failed. A running server or proxy can also return this status, for example when it is overloaded.
    fix: Check that the server's pods are ready and that the address matches their Service.
  zh:
    title: gRPC 服务器无法访问或暂时不可用
    why: 可能是服务器已停止或仍在启动、地址或端口有误，或连接、TLS 握手失败。运行中的服务器或代理也可能返回此状态，例如在过载时。
    fix: 确认服务器的 Pod 已就绪，且地址与其 Service 一致。
  next:
    - kubectl get pods,svc,endpoints{all}
  variants:
    - when: {facts: [outside_pods]}
      en:
        title: 'the gRPC server is unreachable or temporarily unavailable'
        why: 'The server may be down or still starting, the address or port may be wrong, or the connection or TLS handshake may have failed. A running server or proxy can also return this status, for example when it is overloaded.'
        fix: 'Check the endpoint that the client is configured with: its address and port, that the server is running there, and that no firewall or proxy blocks it.'
      zh:
        title: 'gRPC 服务器无法访问或暂时不可用'
        why: '可能是服务器已停止或仍在启动、地址或端口有误，或连接、TLS 握手失败。运行中的服务器或代理也可能返回此状态，例如在过载时。'
        fix: '检查客户端配置的端点：地址和端口是否正确、服务器是否在那里运行，以及是否被防火墙或代理拦截。'
  samples:
    - 'io.grpc.StatusRuntimeException: UNAVAILABLE: io exception'

- id: connection-refused-localhost
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: warning
  site: [pod]
  role: cause
  speakers: [pod, tool]
  pull_failure: unreachable
  patterns:
    - 'dial error (dial tcp 127.0.0.1:{port}: connect: connection refused'
    - 'request for "http://localhost:{port}/…": Connection refused'
    - 'dial tcp 127.0.0.1:{port}: connect: … refused'
    - 'dial tcp [::1]:{port}: connect: … refused'
    - 'connect ECONNREFUSED 127.0.0.1:{port}'
    - 'connect ECONNREFUSED ::1:{port}'
    - 'Connection to localhost:{port} refused'
    - 'connection to server at "localhost" … port {port} failed: Connection refused'
    - 'connection to server at "127.0.0.1" … port {port} failed: Connection refused'
    - 'Connecting to localhost:{port}. Connection refused'
    - 'Could not connect to Redis at 127.0.0.1:{port}: Connection refused'
    - 'Connect to localhost:{port} … failed: Connection refused'
    - 'Can''t connect to MySQL server on ''localhost'
    - 'Can''t connect to MySQL server on ''127.0.0.1'
    - 'Can''t connect to local MySQL server through socket'
    - 'Can''t connect to local server through socket'
    - 'connection to server on socket "{socket}" failed: No such file'
    - 'Failed to connect to localhost port {port} after'
    - 'localhost/127.0.0.1:{port}: Connection refused'
    - 'createTransport failed to connect to … dial tcp [::1]:{port}: connect: connection refused'
    - 'createTransport failed to connect to … dial tcp 127.0.0.1:{port}: connect: connection refused'
    - 'Npgsql.NpgsqlException (0x80004005): Failed to connect to [::1]:{port}'
    - 'Npgsql.NpgsqlException (0x80004005): Failed to connect to 127.0.0.1:{port}'
  unless:
    - 'probe failed'
    - 'webhook'
    - ':6443'
    - ':2379'
    - ':10248'
    - ':10250'
    - ':10257'
    - ':10259'
    - '/api/'
    - '/api?'
    - '/apis/'
    - 'apiserver'
    - 'forwarding'
    - 'proxyconnect'
    - 'failed to do request'
    - '2379: connect'
    - 'pull image'
    - 'pulling image'
  brief: [Cannot connect to localhost, 无法连接 localhost]
  en:
    title: 'cannot connect to localhost on {port|the target port or socket}'
    why: The server address is probably not set, so the client defaults to localhost, which is the pod itself. A server in the same pod, such as a sidecar, may be down, still starting, or listening elsewhere (127.0.0.1 instead of ::1, or another socket path).
    fix: Set the server address to the name of its Service, such as `db` or `db.NAMESPACE.svc`. For a server in the same pod, check its log and listen address.
  zh:
    title: '无法连接 localhost 上的 {port|目标端口或套接字}'
    why: 很可能没有设置服务器地址，客户端默认连接 localhost，即 Pod 自身。同一 Pod 中的服务器（如 sidecar 容器）则可能已停止、仍在启动，或监听在别处（127.0.0.1 而非 ::1，或其他套接字路径）。
    fix: 把服务器地址设为其 Service 的名称，例如 `db` 或 `db.NAMESPACE.svc`。如果服务器在同一 Pod 中，查看其日志和监听地址。
  next:
    - kubectl describe {object}
    - kubectl get svc{all}
  variants:
    - when: {speakers: [tool]}
      en:
        title: 'cannot connect to {port|the target port or socket} on this machine'
        why: Usually the registry, server or port-forward is not running on localhost. localhost is the machine that runs the command. It may also be listening on another address, such as 127.0.0.1 instead of ::1.
        fix: 'Start the registry, server or port-forward, or correct the address in the command.'
      zh:
        title: '无法连接本机的 {port|目标端口或套接字}'
        why: 通常是镜像仓库、服务器或端口转发没有在本机运行。localhost 指执行命令的这台机器。它也可能监听在其他地址上，例如 127.0.0.1 而非 ::1。
        fix: '启动该镜像仓库、服务器或端口转发，或修正命令中的地址。'
      next:
        - run: 'ss -ltn'
          en: 'which ports are open on this machine'
          zh: '本机监听了哪些端口'
    - when: {contains: [installation failed, upgrade failed, 'oci://', /v2/]}
      en:
        title: 'cannot connect to {port|the target port or socket} on this machine'
        why: Usually the registry, server or port-forward is not running on localhost. localhost is the machine that runs the command. It may also be listening on another address, such as 127.0.0.1 instead of ::1.
        fix: 'Start the registry, server or port-forward, or correct the address in the command.'
      zh:
        title: '无法连接本机的 {port|目标端口或套接字}'
        why: 通常是镜像仓库、服务器或端口转发没有在本机运行。localhost 指执行命令的这台机器。它也可能监听在其他地址上，例如 127.0.0.1 而非 ::1。
        fix: '启动该镜像仓库、服务器或端口转发，或修正命令中的地址。'
      next:
        - run: 'ss -ltn'
          en: 'which ports are open on this machine'
          zh: '本机监听了哪些端口'
  samples:
    - 'Error: connect ECONNREFUSED 127.0.0.1:5432'
    - 'dial tcp 127.0.0.1:6379: connect: connection refused'
    - 'ERROR 2002 (HY000): Can''t connect to local MySQL server through socket ''/var/run/mysqld/mysqld.sock'' (2)'

- id: connection-timed-out
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: warning
  call_label: [timed out, 超时]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: unreachable
  tags: [unreachable]
  superseded_by: [pod-api-unreachable, pod-network-between-nodes]
  patterns:
    - 'server at {address} … failed: timeout expired'
    - 'to tcp://{address} timed out after'
    - 'dial tcp {address}: i/o timeout'
    - '"{address}": net/http: request canceled while waiting for connection'
    - 'dial tcp {address}: connect: connection timed out'
    - 'connect ETIMEDOUT {address}'
    - 'ConnectTimeoutException: Connect to {address}'
    - 'connection timed out: {address}'
    - 'SocketTimeoutException: Connect timed out'
    - 'SocketTimeoutException: failed to connect to {address}'
    - 'ConnectException: Connection timed out'
    - 'ConnectionPool(host=''{address}'', port= … timed out'
    - 'connection to server at "{address}" … failed: Connection timed out'
    - 'Failed to connect to {address...}: Connection timed out'
    - 'Connection timed out after … milliseconds'
    - 'Can''t connect to MySQL server on ''{address}'' (110'
    - '[Errno 110] Connection timed out'
    - 'wget: download timed out'
    - 'connect to host {address} port {port}: Connection timed out'
    - 'while trying to connect to ({address}, {port})'
    - 'Connection timed out'
    - '连接超时'
  unless:
    - 'ping is not accessible'
    - 'probe failed'
    - 'webhook'
    - 'read udp'
    - 'apiserver'
    - 'proxyconnect'
    - 'failed to do request'
  brief: [Connection times out, 连接超时]
  en:
    title: 'the connection to {address|the server} timed out'
    why: A NetworkPolicy or firewall may be dropping packets, the address may be unreachable, or the pod network between nodes may be broken.
    fix: Check the address, the NetworkPolicies on both sides, and any firewalls or security groups, including those between nodes.
  zh:
    title: '连接 {address|服务器} 超时'
    why: 可能是 NetworkPolicy 或防火墙丢弃了数据包、该地址不可达，或节点之间的 Pod 网络中断。
    fix: 检查地址、双方的 NetworkPolicy，以及途中（包括节点之间）的防火墙和安全组。
  next:
    - run: kubectl get networkpolicy -A
      en: which policies could block the connection
      zh: 哪些策略可能拦截该连接
  variants:
    - when: {facts: [outside_pods]}
      en:
        title: 'the connection to {address|the server} timed out'
        why: 'A firewall may be dropping packets, the server may be down, or this host may have no path to that network.'
        fix: 'Check the address, any firewalls or security groups on the way, and whether this host needs a VPN or a proxy.'
      zh:
        title: '连接 {address|服务器} 超时'
        why: '可能是防火墙丢弃了数据包、服务器已宕机，或本机无法到达该网络。'
        fix: '检查地址、途中的防火墙和安全组，以及本机是否需要 VPN 或代理。'
  samples:
    - 'dial tcp 10.0.0.40:5432: i/o timeout'
    - 'Error: connect ETIMEDOUT 10.0.0.40:443'
    - 'java.net.SocketTimeoutException: Connect timed out'

- id: request-unanswered
  source: curl/curl src/tool_writeout.c
  severity: warning
  call_label: [no response, 无响应]
  role: generic
  speakers: any
  tags: [unreachable]
  stated: [address]
  brief: [No response, 无响应]
  en:
    title: 'your request to {address|the server} got no response'
    why: A firewall or NetworkPolicy may be dropping packets, the address may be wrong, or the server may be down or hung.
    fix: Repeat the request with `curl -v --max-time 10`, which shows whether it connects. If it does not, check the address and the firewalls; otherwise, read the server's log.
  zh:
    title: '发往 {address|服务器} 的请求没有得到响应'
    why: 可能是防火墙或 NetworkPolicy 丢弃了数据包、地址有误，或服务器已宕机或卡住。
    fix: 用 `curl -v --max-time 10` 重发请求，查看能否建立连接。如果不能，检查地址和防火墙；否则查看服务器的日志。

- id: ping-no-answer
  source: unconfirmed
  severity: info
  role: state
  speakers: [pod, controller, tool, installer]
  superseded_by: pod-network-between-nodes
  patterns: '100% packet loss'
  short_why: [1, 2]
  en:
    title: ping received no replies
    why: A Service's cluster IP usually does not answer ping. For a pod on another node, the network between the nodes may be broken, or a firewall may be dropping ICMP.
    fix: Test the application's port instead, first from a pod on the same node, then from a pod on another node.
  zh:
    title: ping 没有任何应答
    why: Service 的集群 IP 通常不响应 ping。如果目标是其他节点上的 Pod，可能是节点间网络故障，或防火墙丢弃了 ICMP。
    fix: 改为访问程序的端口：先从同一节点上的 Pod 访问，再从其他节点上的 Pod 访问。
  next:
    - run: kubectl get pods,svc -A -o wide
      en: which pod or Service has that address, and on which node
      zh: 该地址属于哪个 Pod 或 Service，位于哪个节点
  samples:
    - '5 packets transmitted, 0 packets received, 100% packet loss'

- id: answer-too-late
  source: urllib3/urllib3 src/urllib3/response.py
  severity: warning
  call_label: [timed out, 超时]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: unreachable
  tags: [unreachable]
  superseded_by: pod-api-unreachable
  patterns:
    - '"{address}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
    - '"{address}": context deadline exceeded'
    - '"{address}": net/http: request canceled (Client.Timeout exceeded while awaiting headers)'
    - 'SocketTimeoutException: Read timed out'
    - 'ConnectionPool(host=''{address}'', port= … Read timed out'
    - 'AxiosError: timeout of {time} exceeded'
    - 'Error: ESOCKETTIMEDOUT'
    - 'The request was canceled due to the configured HttpClient.Timeout'
    - 'StatusCode.DEADLINE_EXCEEDED'
    - 'curl: (28) Operation timed out after'
    - 'Read timed out'
  unless:
    - 'probe failed'
    - 'webhook'
    - 'failed to do request'
    - 'Unable to connect to the server'
    - 'apiserver'
    - '/api/v1'
    - '/apis/'
    - ':6443'
    - ':2379'
    - '/cacerts'
  brief: [Request times out, 请求超时]
  en:
    title: 'the request to {address|the server} timed out'
    why: The server may be overloaded, stuck or waiting for a dependency, or packets are being dropped.
    fix: Check the server's log and load at that time. Raise the timeout only if these requests are expected to be slow.
  zh:
    title: '发往 {address|服务器} 的请求超时'
    why: 服务器可能过载、卡住或在等待依赖，也可能是数据包被丢弃。
    fix: 查看服务器当时的日志和负载。只有这些请求本来就耗时较长时，才调高超时。
  next:
    - run: kubectl top pods -A
      en: whether the server is overloaded
      zh: 服务器是否过载
  samples:
    - 'Get "http://orders.shop:8080/list": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
    - 'java.net.SocketTimeoutException: Read timed out'

- id: time-limit-passed
  source: etcd-io/etcd client/v3/doc.go
  fallback: true
  severity: warning
  role: generic
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'deadline exceeded'
    - 'operation timed out'
    - 'i/o timeout'
    - 'gave up waiting'
  en:
    title: an operation timed out
    why: The deadline passed while the program was waiting, for example for a response, a lock or an object to become ready.
    fix: 'Find the operation that timed out, in this message or the log lines before it, and check whether its target is slow or unreachable.'
  zh:
    title: 操作超时
    why: 程序在等待期间超过了时限，例如等待响应、锁或对象就绪。
    fix: '从这条消息或之前的日志中找出超时的操作，检查其目标是否响应缓慢或不可达。'
  variants:
    - when: {speakers: [node]}
      en:
        title: 'an operation timed out'
        why: 'Usually the container runtime or a plugin (CNI, CSI) did not respond in time, often because the node is overloaded. If the message names a remote address, that server is slow or unreachable.'
        fix: 'Check the node''s load and disk I/O, and the logs of the runtime and plugins. If the message names an address, test it from the node.'
      zh:
        title: '操作超时'
        why: '通常是容器运行时或插件（CNI、CSI）未能及时响应，常见原因是节点过载。如果消息中有远程地址，则是该服务器响应缓慢或不可达。'
        fix: '检查节点的负载、磁盘 I/O，以及运行时和插件的日志。如果消息中有地址，请从节点上测试其连通性。'
  samples:
    - 'failed to sync the shop index: context deadline exceeded'

- id: login-refused
  source: openbao/openbao sdk/logical/error.go
  severity: warning
  call_label: [login refused, 登录被拒绝]
  site: [pod, external]
  role: generic
  speakers: any
  pull_failure: unauthorized
  patterns:
    - 'authentication failed'
    - 'invalid credentials'
    - 'bad credentials'
    - 'invalid username or password'
    - 'incorrect username or password'
    - 'invalid api key'
    - 'authentication required'
    - '401 Unauthorized'
    - 'status code 401'
    - 'invalid_grant'
    - 'token is expired'
    - 'token has expired'
    - 'Username and Password not accepted'
    - 'invalid token'
    - 'jwt malformed'
    - 'jwt expired'
    - 'invalid password'
    - 'wrong password'
    - 'invalid login'
    - 'invalid_client_credentials'
    - ': Unauthorized'
    - 'Unauthenticated'
    - '密码错误'
    - '密码不正确'
    - '认证失败'
  unless:
    - 'failed to generate manifest'
    - 'no org id'
    - 'failed to list refs'
    - 'repository not found'
    - 'extension-apiserver-authentication'
    - 'executor error'
  brief: [Authentication fails, 认证失败]
  en:
    title: authentication failed or a token is invalid
    why: Usually the user name, password or token is missing, wrong, expired or meant for a different server. .NET also reports a failed TLS handshake as "Authentication failed", and parsers use "invalid token" for syntax errors.
    fix: Check that the credentials in the Secret match those on the server. Values created from files often have a stray trailing newline.
  zh:
    title: 认证失败或令牌无效
    why: 通常是用户名、密码或令牌缺失、有误、已过期，或属于另一台服务器。.NET 也把 TLS 握手失败报告为“Authentication failed”，解析器则用“invalid token”表示语法错误。
    fix: 确认 Secret 中的凭据与服务器上的一致。从文件创建的值末尾常有多余的换行符。
  variants:
    - when: {programs: [kube-, kubelet, k3s, rke2, k0s, microk8s], contains: [': Unauthorized']}
      brief: [Credentials rejected, 凭据被拒绝]
      en:
        title: the API server rejected this component's credentials (401)
        why: Usually the certificate or token in its kubeconfig has expired, or is from another cluster.
        fix: Renew the credentials in the component's kubeconfig, then restart it.
      zh:
        title: API Server 不接受该组件的凭据（401）
        why: 通常是其 kubeconfig 中的证书或令牌已过期，或属于其他集群。
        fix: 更新该组件 kubeconfig 中的凭据，然后重启它。
  samples:
    - 'cannot send mail: 535 5.7.8 Error: authentication failed'

- id: oauth2-proxy-no-session
  source: oauth2-proxy/oauth2-proxy oauthproxy.go
  severity: harmless
  role: noise
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - 'No valid authentication in request'
    - 'Error loading cookied session: … not present'
  en:
    title: 'a request to oauth2-proxy has no valid session'
    why: Usually the user has not logged in yet, or the session has expired. Browsers are sent to the login page; API clients usually get 401.
    fix: 'No action needed. If the login loops, the cookie is being lost: check --cookie-domain, --cookie-secure and HTTPS.'
  zh:
    title: 发往 oauth2-proxy 的请求没有有效会话
    why: 通常是用户尚未登录，或会话已过期。浏览器会转到登录页，API 客户端通常会收到 401。
    fix: 无需处理。如果用户反复被重定向，说明 Cookie 丢失，请检查 --cookie-domain、--cookie-secure 和 HTTPS。
  samples:
    - '[oauthproxy.go:1064] No valid authentication in request. Initiating login.'
    - '[oauthproxy.go:871] Error loading cookied session: Cookie "_oauth2_proxy" not present'

- id: oauth2-proxy-csrf-differs
  source: oauth2-proxy/oauth2-proxy oauthproxy.go
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Unable to find a valid CSRF token'
    - 'Error while loading CSRF cookie'
    - 'unable to obtain CSRF cookie'
    - 'Could not find CSRF cookie'
    - 'OAuthLogin(state mismatch)'
    - 'OAuth state mismatch'
    - 'CSRF token mismatch, potential attack'
    - 'CSRF cookie with name {cookie} was not found'
    - 'Cookies were found in OAuth callback, but none was a CSRF cookie'
  en:
    title: a login or request failed because the CSRF cookie is missing or does not match
    why: Usually several tabs logged in at once, the login took too long, or it started on a different host name. Over plain HTTP, browsers also drop Secure cookies, which is common with Kubeflow.
    fix: Reopen the application over HTTPS. If the error recurs with oauth2-proxy, set --cookie-csrf-per-request=true and check --cookie-domain and --redirect-url.
  zh:
    title: 登录或请求失败：CSRF Cookie 缺失或不匹配
    why: 通常是多个标签页同时登录、登录耗时过长，或登录从其他主机名发起。使用明文 HTTP 时，浏览器还会丢弃 Secure Cookie，这在 Kubeflow 中很常见。
    fix: 通过 HTTPS 重新打开应用。如果 oauth2-proxy 反复出现此问题，请设置 --cookie-csrf-per-request=true，并检查 --cookie-domain 和 --redirect-url。
  samples:
    - 'Login Failed: Unable to find a valid CSRF token. Please try again.'

- id: access-refused
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  fallback: true
  severity: warning
  role: generic
  speakers: any
  superseded_by: file-not-permitted
  patterns:
    - '403 Forbidden'
    - 'status code 403'
    - 'insufficient permission'
    - 'does not have permission'
    - 'not authorized to'
    - 'access denied'
    - 'PermissionDenied'
    - 'permission denied'
  unless:
    - 'read tcp'
  en:
    title: access was denied
    why: Usually a role, policy or file permission does not allow this user or service account to perform the operation.
    fix: Grant only the permission named in the message, or use an account that has it.
  zh:
    title: 访问被拒绝
    why: 通常是角色、策略或文件权限不允许该用户或服务账号执行此操作。
    fix: 只授予消息所指的权限，或使用具有该权限的账号。
  samples:
    - 'rpc error: code = PermissionDenied desc = caller may not read the topic'

- id: requests-too-many
  source: python/cpython Lib/http/__init__.py
  severity: warning
  role: generic
  speakers: any
  pull_failure: rate-limit
  patterns:
    - 'Too Many Requests'
    - 'rate limit exceeded'
    - 'ThrottlingException'
    - 'quota exceeded'
    - 'reduce your request rate'
  en:
    title: a rate limit or quota was exceeded
    why: The server's limit for this user, key or address has been reached, or the server is overloaded.
    fix: Retry later at a lower request rate. For a quota, reduce usage or ask the provider for a higher limit.
  zh:
    title: 超出了速率限制或配额
    why: 该用户、密钥或地址已达到服务器的限制，或服务器过载。
    fix: 稍后以更低的请求频率重试。如果是配额问题，减少用量或向提供方申请提高限额。
  samples:
    - 'openai: 429 Too Many Requests'

- id: versions-differ
  source: unconfirmed
  fallback: true
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'version mismatch'
    - 'incompatible version'
    - 'unsupported version'
    - 'is not compatible with'
    - 'is incompatible with'
  en:
    title: versions or settings are incompatible
    why: One component may have been upgraded without the other, or its image tag is not pinned. The message may also refer to two options that cannot be combined.
    fix: Check the documentation for compatible versions or options, and pin the versions.
  zh:
    title: 版本或设置不兼容
    why: 可能是某个组件被单独升级，或其镜像标签没有固定。该消息也可能指两个不能同时使用的选项。
    fix: 在文档中查明相互兼容的版本或选项，并固定版本。
  samples:
    - 'plugin shop-auth: version mismatch: built for 2.1, running 3.0'

- id: not-supported
  source: unconfirmed
  fallback: true
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'is not supported by'
    - 'is not supported on'
    - 'not supported in'
    - 'to not support'
    - 'driver does not support'
    - 'plugin does not support'
    - 'unsupported {what} {reason...}'
  unless:
    - 'deprecated'
  en:
    title: a requested feature or value is not supported
    why: It may be available in a different version, platform or edition.
    fix: Use a value that is documented for this version.
  zh:
    title: 请求的功能或取值不受支持
    why: 其他版本、平台或发行版可能支持。
    fix: 改用该版本文档中列出的值。
  samples:
    - 'unsupported storage driver "s3v9"'

- id: deprecation-notice
  source: unconfirmed
  fallback: true
  severity: info
  role: noise
  speakers: any
  patterns:
    - 'is deprecated'
    - 'are deprecated'
    - 'has been deprecated'
    - 'is now deprecated'
    - 'will be removed in a future'
  unless: [error, fail, cannot, unable, invalid, no longer, not supported, unsupported]
  en:
    title: a deprecated feature is in use
    why: It still works, but a later release may remove it.
    fix: Replace it before you upgrade.
  zh:
    title: 正在使用已弃用的功能
    why: 它目前仍可用，但以后的版本可能将其移除。
    fix: 在升级之前将其替换。
  samples:
    - 'The ipvs proxier is now deprecated and may be removed in a future release. Please use ''nftables'' instead.'

- id: lock-held
  source: openbao/openbao internal/vault/ha.go
  fallback: true
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'failed to acquire lock'
    - 'lock is held by'
    - 'could not obtain lock'
    - 'is locked by'
  en:
    title: cannot acquire a lock
    why: Usually another replica or an old pod is still using the same data, or a crash left a stale lock. The storage that holds the lock may also be unreachable.
    fix: Wait, or stop the other process. Remove the lock only if no process is using the data; otherwise the data may be corrupted.
  zh:
    title: 无法获取锁
    why: 通常是另一个副本或旧 Pod 仍在使用同一份数据，或崩溃后遗留了锁。也可能是保存锁的存储不可达。
    fix: 等待或停止另一个进程。只有在没有进程使用这些数据时才能删除锁，否则可能损坏数据。
  samples:
    - 'ledger: lock is held by another instance, waiting'

- id: file-locks-unavailable
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: critical
  role: generic
  speakers: any
  patterns: 'no locks available'
  en:
    title: file locking is not available on the volume
    why: Databases such as SQLite and Prometheus need file locks. NFSv3 supports them only if the lock service is running and reachable.
    fix: Use block storage for this data. With NFSv3, start the lock service (rpc.statd) on the server and the nodes, or mount with NFSv4.
  zh:
    title: 该卷上的文件锁不可用
    why: SQLite、Prometheus 等数据库需要文件锁。NFSv3 仅在锁服务运行且可访问时才支持。
    fix: 这类数据请使用块存储。使用 NFSv3 时，在服务器和节点上启动锁服务（rpc.statd），或改用 NFSv4 挂载。
  samples: 'opening storage failed: lock DB directory: no locks available'

- id: data-checksum
  source: minio/minio internal/hash/errors.go
  fallback: true
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'checksum mismatch'
    - 'crc mismatch'
    - 'checksum does not match'
    - 'data corruption'
    - 'is corrupted'
  brief: [Data is corrupt, 数据已损坏]
  en:
    title: data is corrupted or does not match its checksum
    why: A download or disk may be faulty, or the file changed after its checksum was calculated.
    fix: 'Download the file again, or restore it from a backup. Keep a copy first: restoring discards newer data.'
  zh:
    title: 数据已损坏，或与校验和不符
    why: 可能是下载或磁盘出错，或文件在计算校验和之后被修改。
    fix: 重新下载该文件，或从备份恢复。请先保留副本：恢复会丢弃较新的数据。
  samples:
    - 'checksum mismatch for /data/segment.12'

- id: license-refused
  source: unconfirmed
  fallback: true
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'license expired'
    - 'license has expired'
    - 'license is invalid'
    - 'license key is invalid'
    - 'invalid license'
  en:
    title: the license is invalid or has expired
    why: The license key is missing, expired, or issued for a different edition or cluster.
    fix: Provide a valid license key, usually in a Secret, and restart the pods.
  zh:
    title: 许可证无效或已过期
    why: 许可证缺失、已过期，或属于其他版本或集群。
    fix: 提供有效的许可证密钥（通常在 Secret 中），然后重启 Pod。
  samples:
    - 'Error: license key is invalid'

- id: thing-missing
  source: unconfirmed
  fallback: true
  severity: warning
  role: generic
  speakers: any
  pull_failure: not-found
  patterns:
    - '404 Not Found'
    - 'status code 404'
    - 'code = NotFound'
  en:
    title: a requested resource was not found
    why: The name or URL is wrong, or the resource was deleted or has not been created yet. Some servers also return 404 when access is denied.
    fix: Correct the name or URL in the configuration, or create the resource.
  zh:
    title: 找不到请求的资源
    why: 名称或 URL 有误，或资源已被删除、尚未创建。有些服务器在拒绝访问时也返回 404。
    fix: 在配置中修正名称或 URL，或创建该资源。
  samples:
    - 'GET https://api.example/v1/items: 404 Not Found'

- id: url-malformed
  source: nodejs/node lib/internal/url.js
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'Unable to connect to the server: … invalid control character in URL'
    - 'invalid control character in URL'
    - 'first path segment in URL cannot contain colon'
    - 'no Host in request URL'
    - 'unsupported protocol scheme "{scheme}"'
    - 'missing protocol scheme'
    - 'invalid character … in host name'
    - 'host must be a URL or a host:port pair'
    - 'ERR_INVALID_URL'
    - 'TypeError: Invalid URL'
    - 'No scheme supplied'
    - 'MalformedURLException: {reason...}'
  brief: [Invalid URL, URL 无效]
  en:
    title: a URL is malformed or has an unsupported scheme
    why: The URL may lack a scheme such as https://, end in a space or newline, or contain an empty variable.
    fix: Specify the scheme, host and port, and remove invisible characters. Windows editors and `echo` without `-n` often add them.
  zh:
    title: URL 格式错误，或其协议不受支持
    why: 该 URL 可能缺少 https:// 等协议、末尾有空格或换行，或其中的变量为空。
    fix: 写全协议、主机和端口，并去掉不可见字符；Windows 编辑器和不带 `-n` 的 `echo` 常会加入这类字符。
  samples:
    - 'Get "prometheus:9090/api/v1/query": unsupported protocol scheme "prometheus"'
    - 'Unable to connect to the server: parse "https://10.0.0.4:6443\r": net/url: invalid control character in URL'

- id: no-route-to-host
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: warning
  call_label: [no route, 没有路由]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: unreachable
  tags: [unreachable]
  superseded_by: [pod-api-unreachable, pod-network-between-nodes]
  patterns:
    - 'dial tcp {address}: connect: no route to host'
    - 'dial tcp {address}: connect: network is unreachable'
    - 'Failed to connect to {address...}: No route to host'
    - 'Failed to connect to {address...} after … ms: No route to host'
    - 'can''t connect to remote host ({address}): No route to host'
    - 'connect EHOSTUNREACH {address}'
    - 'connect ENETUNREACH {address}'
    - 'NoRouteToHostException: No route to host'
    - 'NoRouteToHostException: Host is unreachable'
    - '[Errno 113] No route to host'
    - '[Errno 101] Network is unreachable'
    - '[Errno 113] Host is unreachable'
    - 'no route to host'
    - 'network is unreachable'
    - 'EHOSTUNREACH'
  unless:
    - 'probe failed'
    - 'webhook'
    - 'failed to do request'
  en:
    title: 'no route to {address|the server}'
    why: The pod or host with that address may be gone, a firewall may be rejecting the traffic, or the pod network may be broken. "Network is unreachable" means that a route is missing, often for IPv6.
    fix: Check that the address is current. If the pod is on another node, allow pod traffic through the node firewalls and check the CNI plugin on both nodes.
  zh:
    title: '没有到 {address|服务器} 的路由'
    why: 可能是该地址对应的 Pod 或主机已不存在、防火墙拒绝了流量，或 Pod 网络中断。“Network is unreachable”表示缺少路由，常见于 IPv6。
    fix: 确认地址仍有效。如果对应的 Pod 在另一个节点上，让节点防火墙放行 Pod 流量，并检查两个节点上的 CNI 插件。
  next:
    - run: kubectl get pods -A -o wide
      en: whether a pod still has that address
      zh: 是否还有 Pod 使用该地址
  variants:
    - when: {facts: [outside_pods]}
      en:
        title: 'no route to {address|the server}'
        why: 'The host with that address may be down, or its firewall may be rejecting the traffic. "Network is unreachable" means that a route is missing, often for IPv6.'
        fix: 'Check that the address is current and its host is up. Then check that host''s firewall, and the routes of this host.'
      zh:
        title: '没有到 {address|服务器} 的路由'
        why: '可能是该地址对应的主机已宕机，或其防火墙拒绝了流量。“Network is unreachable”表示缺少路由，常见于 IPv6。'
        fix: '确认地址仍有效且对应的主机在运行。然后检查该主机的防火墙和本机的路由。'
  samples:
    - 'dial tcp 10.244.2.9:8080: connect: no route to host'
    - 'java.net.NoRouteToHostException: No route to host (Host unreachable)'
    - 'curl: (7) Failed to connect to 10.244.2.9 port 80: No route to host'

- id: connection-reset
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: info
  site: [pod]
  role: generic
  speakers: any
  pull_failure: unreachable
  patterns:
    - 'fatal: early EOF'
    - 'RPC failed; curl'
    - 'read: connection reset by peer'
    - 'read ECONNRESET'
    - 'socket hang up'
    - 'SocketException: Connection reset'
    - '[Errno 104] Connection reset by peer'
    - 'Connection reset by peer (os error 104)'
    - '(104: Connection reset by peer)'
    - 'RemoteDisconnected(''Remote end closed connection without response'')'
    - 'curl: (52) Empty reply from server'
    - 'curl: (56) Recv failure: Connection reset by peer'
    - 'write: broken pipe'
    - 'write EPIPE'
    - 'unexpected EOF'
    - 'transport is closing'
    - 'connection closed by remote host'
    - 'SocketException: Broken pipe'
    - '[Errno 32] Broken pipe'
    - 'Connection closed by peer'
  unless:
    - 'probe failed'
    - 'webhook'
    - 'failed to pull'
    - 'failed to do request'
    - 'Exporting failed'
  short_why: [1, 2]
  en:
    title: a connection or data stream ended unexpectedly
    why: Occasional resets are normal after a restart or idle timeout. Frequent resets suggest that the peer or a proxy is crashing or rejecting the traffic. "Unexpected EOF" can also mean a truncated file or a syntax error, and "broken pipe" a closed local pipe.
    fix: If this happens often, check the peer's log at that time, and compare idle timeouts and TLS settings on both sides.
  zh:
    title: 连接或数据流意外中断
    why: 重启或空闲超时后偶尔出现属正常现象。频繁出现则可能是对端或代理崩溃，或拒绝了该流量。“Unexpected EOF”也可能表示文件被截断或语法错误，“broken pipe”也可能表示本地管道已关闭。
    fix: 如果频繁出现，查看对端当时的日志，并核对两端的空闲超时和 TLS 设置。
  samples:
    - 'read tcp 10.244.1.7:40212->10.96.0.20:443: read: connection reset by peer'
    - 'Error: read ECONNRESET'
    - 'FetchError: request to http://10.0.14.7:4000/ failed, reason: socket hang up'

- id: grpc-method-unknown
  source: grpc/grpc-go server.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'unknown method {method} for service {api}'
  en:
    title: 'the gRPC server does not implement {method}'
    why: The client and server are probably different versions, for example because one still runs the old image after an upgrade.
    fix: Upgrade both to the same version and restart the outdated pods.
  zh:
    title: 'gRPC 服务器未实现 {method}'
    why: 客户端与服务器的版本很可能不同，例如升级后其中一方仍在运行旧镜像。
    fix: 将两者更新到同一版本，并重启较旧程序的 Pod。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'rpc error: code = Unimplemented desc = unknown method UpdateRevisionForPaths for service repository.RepoServerService'

- id: tls-ca-unknown
  source: openjdk/jdk src/java.base/share/classes/sun/security/validator/PKIXValidator.java
  severity: warning
  call_label: [certificate untrusted, 证书不受信任]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
    - 'ERR_CERT_AUTHORITY_INVALID'
    - 'PKIX path building failed'
    - 'unable to find valid certification path to requested target'
    - 'unable to get local issuer certificate'
    - 'unable to verify the first certificate'
    - 'self signed certificate in certificate chain'
    - 'self-signed certificate in certificate chain'
    - 'DEPTH_ZERO_SELF_SIGNED_CERT'
    - 'certificate verify failed: self'
    - 'SSL certificate problem: self'
    - 'server certificate verification failed. CAfile'
    - 'The remote certificate is invalid because of errors in the certificate chain'
    - 'certificate chain was issued by an authority that is not trusted'
    - 'SSL routines::certificate verify failed'
    - '证书不受信任'
    - '证书不被信任'
  unless:
    - 'webhook'
    - 'pull image'
    - 'kubeconfig'
    - 'registry'
    - 'Unable to connect to the server'
    - 'expired'
    - 'failed to do request'
  brief: [Certificate not trusted, 证书不受信任]
  en:
    title: the server's TLS certificate is not trusted
    why: The certificate may be self-signed, lack an intermediate, or come from a private CA or TLS-inspecting proxy that the image does not trust. Some clients report an expired certificate the same way.
    fix: If the certificate has expired, renew it. Otherwise, mount the CA certificate and point the client to it (SSL_CERT_FILE, NODE_EXTRA_CA_CERTS, REQUESTS_CA_BUNDLE or the Java truststore). Do not disable verification.
  zh:
    title: 服务器的 TLS 证书不受信任
    why: 证书可能是自签名的、缺少中间证书，或来自镜像不信任的私有 CA 或 TLS 检查代理。有些客户端在证书过期时也这样报错。
    fix: 如果证书已过期，请续期；否则挂载该 CA 证书并让客户端使用它（SSL_CERT_FILE、NODE_EXTRA_CA_CERTS、REQUESTS_CA_BUNDLE，或 Java 的 truststore）。不要关闭证书校验。
  variants:
    - when: {contains: ['ERR_CERT_AUTHORITY_INVALID']}
      en:
        title: 'the browser does not trust the issuer of the server''s certificate'
        why: 'Usually the server presents the ingress controller''s default certificate, or one from a staging or private CA.'
        fix: 'Check the certificate''s issuer in the browser. For a default certificate, correct `tls.hosts` and `secretName` in the Ingress. For a staging CA, switch to the production issuer. For your own CA, add it to the browser''s trust store.'
      zh:
        title: '浏览器不信任服务器证书的签发者'
        why: '通常是服务器使用了 Ingress 控制器的默认证书，或测试 CA、私有 CA 签发的证书。'
        fix: '在浏览器中查看证书的签发者。如果是默认证书，修正 Ingress 的 `tls.hosts` 和 `secretName`。如果是测试 CA，改用生产环境的签发者。如果是自己的 CA，把它加入浏览器的信任库。'
  samples:
    - 'sun.security.validator.ValidatorException: PKIX path building failed: sun.security.provider.certpath.SunCertPathBuilderException: unable to find valid certification path to requested target'
    - 'Error: unable to verify the first certificate'
    - 'ssl.SSLCertVerificationError: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: unable to get local issuer certificate (_ssl.c:1006)'
    - 'curl: (60) SSL certificate problem: self-signed certificate'

- id: tls-cert-expired
  source: openjdk/jdk src/java.base/share/classes/sun/security/x509/CertificateValidity.java
  severity: warning
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
    - 'certificate has expired'
    - 'CERT_HAS_EXPIRED'
    - 'CertificateExpiredException: NotAfter: {date...}'
    - 'certificate is not yet valid'
    - 'CertificateNotYetValidException'
    - '证书过期了'
    - '证书已过期'
    - '提示证书过期'
    - 'certificate is expired'
    - 'certificates are expired'
    - 'certificates expired'
  unless:
    - 'webhook'
    - 'pull image'
    - 'kubeconfig'
    - 'Unable to connect to the server'
    - 'Unable to authenticate'
    - 'apiserver'
    - 'etcd'
    - 'kubelet'
    - 'failed to do request'
  brief: [Certificate expired or not yet valid, 证书已过期或尚未生效]
  en:
    title: the TLS certificate has expired or is not yet valid
    why: Usually the certificate was not renewed, the server has not loaded the new one, or a clock is wrong. It may also be a client certificate, or a CA certificate in an old image.
    fix: Renew the certificate, then restart or reload the program that uses it. With cert-manager, check the Certificate. Also check the clocks on both sides and the client's CA bundle.
  zh:
    title: TLS 证书已过期或尚未生效
    why: 通常是证书没有续期、服务器没有加载新证书，或时钟不准。出问题的也可能是客户端证书，或旧镜像中的 CA 证书。
    fix: 续期证书，然后重启或重新加载使用它的程序。使用 cert-manager 时检查对应的 Certificate。同时核对两端的时钟和客户端的 CA 证书包。
  next:
    - run: kubectl get certificates -A
      en: whether cert-manager renewed them
      zh: cert-manager 是否已续期
  samples:
    - 'Error: certificate has expired'
    - 'curl: (60) SSL certificate problem: certificate has expired'

- id: tls-name-differs
  source: openjdk/jdk src/java.base/share/classes/sun/security/util/HostnameChecker.java
  severity: warning
  call_label: [wrong certificate, 证书不匹配]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
    - 'certificate relies on legacy Common Name field'
    - 'Hostname/IP does not match certificate''s altnames: Host: {host}. is not'
    - 'Hostname/IP does not match certificate''s altnames'
    - 'No subject alternative names matching IP address {host} found'
    - 'No subject alternative DNS name matching {host} found'
    - 'No subject alternative names present'
    - 'Certificate for <{host}> doesn''t match any of the subject alternative names'
    - 'certificate verify failed: Hostname mismatch, certificate is not valid for ''{host}'''
    - 'no alternative certificate subject name matches target host name ''{host}'''
    - 'server certificate for "{names}" … does not match host name "{host}"'
  unless:
    - 'webhook'
    - 'pull image'
    - 'Unable to connect to the server'
    - 'kubelet'
    - 'apiserver'
    - 'failed to do request'
  brief: [Certificate name mismatch, 证书名称不匹配]
  en:
    title: 'the server''s certificate is not valid for {host|the requested host name}'
    why: The host in the URL must match one of the certificate's subject alternative names (SANs).
    fix: 'Connect with a name listed in the certificate''s SANs, or issue one whose SANs include {host|this name}. For a Service, also include `NAME.NAMESPACE.svc`.'
  zh:
    title: '服务器证书不适用于 {host|所访问的主机名}'
    why: URL 中的主机必须与证书的某个主体备用名称（SAN）匹配。
    fix: '改用证书的 SAN 中列出的名称，或重新签发证书并在 SAN 中加入：{host|该名称}。对 Service 还应包含 `NAME.NAMESPACE.svc`。'
  samples:
    - 'java.security.cert.CertificateException: No subject alternative names matching IP address 10.0.0.40 found'

- id: tls-to-plain-port
  source: openjdk/jdk src/java.base/share/classes/sun/security/ssl/SSLSocketInputRecord.java
  severity: warning
  call_label: [TLS mismatch, TLS 不匹配]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
    - 'SSL routines:ssl3_get_record:wrong version number'
    - 'SSL routines::wrong version number'
    - '[SSL: WRONG_VERSION_NUMBER]'
    - 'Unsupported or unrecognized SSL message'
    - 'The server does not support SSL'
    - 'server does not support SSL, but SSL was required'
    - 'SSL is not enabled on the server'
    - 'SSL … wrong version number'
    - 'TLS … wrong version number'
    - 'wrong version number (SSL routines'
  unless:
    - 'webhook'
    - 'pull image'
    - 'registry'
    - '/v2/'
    - 'probe failed'
    - 'failed to do request'
  brief: [Only one side uses TLS, 只有一端使用 TLS]
  en:
    title: one side of the connection uses TLS and the other does not
    why: 'Usually the client uses TLS on a plaintext port: the port or URL scheme is wrong, or TLS is disabled on the server or a proxy. If a server logs this for an incoming connection, a client sent plaintext to its TLS port.'
    fix: Enable TLS on the side that lacks it, or use the server's TLS port. If unencrypted traffic is acceptable, connect to a plaintext port with http:// or with SSL disabled.
  zh:
    title: 连接的一端使用 TLS，另一端没有使用
    why: 通常是客户端用 TLS 访问了明文端口：端口或 URL 协议有误，或服务器、代理没有启用 TLS。如果是服务器针对入站连接记录的，则是客户端向其 TLS 端口发送了明文。
    fix: 在未使用 TLS 的一端启用它，或改用服务器的 TLS 端口。如果可以接受明文传输，改用 http:// 或关闭 SSL，连接明文端口。
  samples:
    - 'write EPROTO 140:error:0A00010B:SSL routines::wrong version number'

- id: plain-to-tls-port
  source: nginx/nginx src/http/ngx_http_special_response.c
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'The plain HTTP request was sent to HTTPS port'
    - 'speaking plain HTTP to an SSL-enabled server port'
    - 'received plaintext http traffic on an https channel'
    - 'received plaintext traffic on an encrypted channel'
  unless: 'probe failed'
  en:
    title: a client sent plaintext to a TLS port
    why: Behind an Ingress, this usually means that the backend protocol is not set.
    fix: 'Use https://, or connect to the plaintext port. With ingress-nginx, set the annotation nginx.ingress.kubernetes.io/backend-protocol: HTTPS.'
  zh:
    title: 客户端以明文访问了 TLS 端口
    why: 经由 Ingress 访问时，通常是没有设置后端协议。
    fix: '改用 https://，或访问明文端口。使用 ingress-nginx 时设置注解 nginx.ingress.kubernetes.io/backend-protocol: HTTPS。'
  samples:
    - '400 The plain HTTP request was sent to HTTPS port'

- id: tls-no-common-version
  source: openjdk/jdk src/java.base/share/classes/sun/security/ssl/HandshakeContext.java
  severity: warning
  call_label: [TLS mismatch, TLS 不匹配]
  site: [pod]
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
    - 'tls: protocol version not supported'
    - 'SSL routines::unsupported protocol'
    - 'alert protocol version'
    - 'No appropriate protocol (protocol is disabled or cipher suites are inappropriate)'
    - 'Received fatal alert: handshake_failure'
    - 'sslv3 alert handshake failure'
    - 'tls: handshake failure'
    - 'dh key too small'
    - 'no shared cipher'
    - 'unsafe legacy renegotiation disabled'
    - 'SSL routines:{function}:unsupported protocol'
  unless: 'failed to do request'
  brief: [TLS parameters differ, TLS 参数不一致]
  en:
    title: the client and server cannot agree on TLS parameters
    why: They may have no TLS version or cipher in common, one side may use parameters that the other rejects as insecure, or the server may require a client certificate or server name (SNI).
    fix: Upgrade the older side or enable TLS 1.2 on it. If the server requires a client certificate, configure one.
  zh:
    title: 客户端与服务器无法协商 TLS 参数
    why: 可能是双方没有共同支持的 TLS 版本或加密套件、一方的参数被另一方视为不安全，或服务器要求客户端证书或服务器名称（SNI）。
    fix: 升级较旧的一方，或让它支持 TLS 1.2。如果服务器要求客户端证书，请配置证书。
  samples:
    - 'javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure'

- id: tls-closed-in-handshake
  source: curl/curl lib/vtls/openssl.c
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'SSL_connect: SSL_ERROR_SYSCALL in connection to {address}'
  brief: [TLS handshake is cut off, TLS 握手被中断]
  en:
    title: 'the connection to {address} was closed during the TLS handshake'
    why: 'Usually a gateway or load balancer has no listener, certificate or healthy backend for the requested host name (SNI). A firewall or proxy can also close the connection.'
    fix: 'Use the host name in the URL, with curl''s `--resolve` if needed: a Host header does not set SNI. Then check the gateway''s hosts, TLS Secret and backends, and any firewall or proxy.'
  zh:
    title: '到 {address} 的连接在 TLS 握手期间被关闭'
    why: '通常是网关或负载均衡器没有与所请求主机名（SNI）对应的监听器、证书或健康的后端。防火墙或代理也可能关闭连接。'
    fix: '在 URL 中使用主机名，必要时加上 curl 的 `--resolve`：Host 请求头不会设置 SNI。再检查网关的主机名、TLS Secret 和后端，以及防火墙或代理。'
  samples:
    - 'curl: (35) OpenSSL SSL_connect: SSL_ERROR_SYSCALL in connection to shop.example.com:443'

- id: tls-handshake-failed
  source: apache/kafka clients/src/main/java/org/apache/kafka/common/network/SslTransportLayer.java
  severity: warning
  site: [pod]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'SSL handshake failed'
    - 'TLS handshake failed'
    - 'SSLHandshakeException'
    - 'SSL_do_handshake() failed'
    - 'The SSL connection could not be established'
  en:
    title: the TLS handshake failed
    why: Common causes are an untrusted certificate, a host name mismatch, one side not using TLS, or a missing client certificate.
    fix: Check the surrounding log lines for the cause, or test with `openssl s_client -connect HOST:PORT`.
  zh:
    title: TLS 握手失败
    why: 常见原因是证书不受信任、主机名不匹配、有一方不使用 TLS，或缺少客户端证书。
    fix: 在前后的日志中查找原因，或用 `openssl s_client -connect HOST:PORT` 测试。
  samples:
    - 'org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed'
    - 'System.Net.Http.HttpRequestException: The SSL connection could not be established, see inner exception.'

- id: no-ca-bundle
  source: openjdk/jdk src/java.base/share/classes/java/security/cert/PKIXParameters.java
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'error setting certificate verify locations'
    - 'error adding trust anchors from file: {file}'
    - 'the trustAnchors parameter must be non-empty'
    - 'failed to load system roots and no roots provided'
    - 'Could not find a suitable TLS CA certificate bundle, invalid path: {file}'
  unless: 'Failed to report usage'
  en:
    title: 'cannot load CA certificates from {file|the image''s trust store}'
    why: The CA file is missing, empty or unreadable. Slim images often lack the ca-certificates package, and a volume can hide the certificate directory.
    fix: Install ca-certificates in the image, or correct the path in SSL_CERT_FILE or a similar setting. For Java, check the truststore's path and password.
  zh:
    title: '无法从 {file|镜像的信任库} 加载 CA 证书'
    why: CA 文件不存在、为空或不可读。精简镜像常缺少 ca-certificates 包，证书目录也可能被卷遮住。
    fix: 在镜像中安装 ca-certificates，或修正 SSL_CERT_FILE 等设置中的路径。对于 Java，检查 truststore 的路径和密码。
  samples:
    - 'java.security.InvalidAlgorithmParameterException: the trustAnchors parameter must be non-empty'

- id: proxy-in-between
  source: unconfirmed
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'proxyconnect tcp: … {reason...}'
    - 'Received HTTP code {code} from proxy after CONNECT'
    - 'CONNECT tunnel failed, response {code}'
    - 'Unable to tunnel through proxy. Proxy returns "{reason...}"'
    - 'ProxyError(''Cannot connect to proxy.'''
    - '407 Proxy Authentication Required'
  unless:
    - 'webhook'
    - 'pull image'
  en:
    title: the request through the HTTP proxy failed
    why: The proxy is unreachable, rejected the request or could not reach the target, or the TLS handshake with the proxy failed. In-cluster traffic should bypass the proxy.
    fix: Add .svc, .cluster.local and the pod and Service CIDRs to NO_PROXY. For external addresses, check the proxy's URL (usually http://), credentials and allowlist.
  zh:
    title: 经由 HTTP 代理的请求失败
    why: 代理不可达、拒绝了请求或无法访问目标，或与代理的 TLS 握手失败。集群内的流量不应经过代理。
    fix: 把 .svc、.cluster.local 以及 Pod 和 Service 网段加入 NO_PROXY。访问外部地址时，检查代理的 URL（通常为 http://）、凭据和允许列表。
  next:
    - kubectl describe {object}
  variants:
    - when: {speakers: [node]}
      en:
        title: the request through the HTTP proxy failed
        why: The service has a proxy in its environment, and that proxy is unreachable or rejected the request.
        fix: Add the addresses of the API server and the nodes to NO_PROXY in the service's unit, then restart it. For external addresses, check the proxy's URL and credentials.
      zh:
        title: 经由 HTTP 代理的请求失败
        why: 该服务的环境变量中设置了代理，而该代理不可达或拒绝了请求。
        fix: 在该服务的单元中，把 API Server 和各节点的地址加入 NO_PROXY，然后重启它。访问外部地址时，检查代理的 URL 和凭据。
  samples:
    - 'proxyconnect tcp: dial tcp 10.0.0.8:3128: i/o timeout'
    - 'curl: (56) Received HTTP code 403 from proxy after CONNECT'

# Ports.

- id: port-in-use
  source: torvalds/linux include/uapi/asm-generic/errno.h; benoitc/gunicorn gunicorn/sock.py
  severity: critical
  site: [pod]
  role: generic
  speakers: any
  tags: [port-in-use, guesses]
  patterns:
    - 'could not bind to distribution port {address}, it is in use'
    - 'eaddrinuse (address already in use)'
    - 'listen tcp {address}: bind: address already in use'
    - 'listen tcp :{address}: bind: address already in use'
    - 'listen tcp 0.0.0.0:{address}: bind: address already in use'
    - 'listen EADDRINUSE: address already in use {address}'
    - 'listen EADDRINUSE: address already in use :::{address}'
    - 'listen EADDRINUSE: address already in use 0.0.0.0:{address}'
    - 'bind() to 0.0.0.0:{address} failed (98'
    - 'Port {address} was already in use'
    - 'port {address} is already in use. Please check the flag'
    - 'bind() to {address} failed (98'
    - 'could not bind to address {address}'
    - 'Failed to bind to address http://{address}: address already in use'
    - 'Failed to bind to address {address}'
    - 'Port {address} is already allocated'
    - 'Port {address} is in use by another program'
    - 'Connection in use: ({address...})'
    - 'error while attempting to bind on address ({address...}): address already in use'
    - 'BindException: Address already in use'
    - 'Address already in use - bind(2) for {address...}'
    - '[Errno 98] Address already in use'
    - 'Address already in use (os error 98)'
    - 'bind: Address already in use'
    - 'Bind on TCP/IP port: Address already in use'
    - 'That port is already in use'
    - 'Connection in use: (''0.0.0.0'', {address})'
    - 'bind on address (''0.0.0.0'', {address}): address already in use'
    - 'Failed to bind to address http://[::]:{address}: address already in use'
    - 'Failed to bind to address http://0.0.0.0:{address}: address already in use'
    - 'could not bind IPv4 address "{address}": Address already in use'
    - 'Could not create server TCP listening socket {address}: bind: Address already in use'
    - 'cannot bind socket (Address already in use) [{address}]'
    - 'cannot bind socket (Address already in use) for [{address}]'
    - 'Port {address} seems to be in use by another application'
    - 'unable to bind listening socket for address ''{address}'': Address already in use'
    - 'Ray is trying to start at {address}, but is already running'
    - 'Address already in use'
    - 'Bind for 0.0.0.0:{port} failed: port is already allocated'
    - 'Do you already have another mysqld server running on port: {port}'
    - '端口被占用'
    - '端口已被占用'
    - '端口冲突'
  unless:
    - 'permission denied'
    - 'kubelet'
    - '[ERROR Port'
    - '13:'
    - 'nodePort'
    - 'Listeners failed'
    - 'listen unix'
    - 'Cannot assign requested address'
  short_why: [1, 2]
  brief: [Port probably in use, 端口很可能被占用]
  en:
    title: 'cannot listen on {address|the configured port}, probably because the port is already in use'
    why: Usually another process is already listening on that port. In a pod, this is a sidecar, a second instance or, with hostNetwork, a process on the node. A bind error can also name another reason, such as a missing permission or a non-local address.
    fix: Move one of the two to a different port. In a pod, check the other containers and the hostNetwork setting.
  zh:
    title: '无法监听 {address|配置的端口}，该端口很可能已被占用'
    why: 通常是另一个进程已在监听该端口。在 Pod 中，它可能是 sidecar 容器、第二个实例，或使用 hostNetwork 时节点上的进程。绑定错误也可能给出其他原因，例如没有权限或地址不属于本机。
    fix: 为其中一方更换端口。在 Pod 中，检查其他容器和 hostNetwork 设置。
  next:
    - kubectl describe {object}
  samples:
    - 'Web server failed to start. Port 8080 was already in use.'
    - 'Error: listen EADDRINUSE: address already in use :::3000'
    - 'listen tcp :8080: bind: address already in use'
    - 'nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)'
    - 'OSError: [Errno 98] Address already in use'

- id: ipv6-not-available
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: critical
  role: generic
  tags: [guesses]
  speakers: any
  patterns:
    - 'Address family not supported by protocol'
    - 'EAFNOSUPPORT'
  unless: [vsock, sctp, netlink]
  brief: [Address family not supported, 不支持该地址族]
  en:
    title: the socket's address family, usually IPv6, is not supported
    why: Usually the program tried to open an IPv6 socket while IPv6 is disabled on the node. Other socket types fail the same way if the kernel or sandbox does not support them.
    fix: Configure the program for IPv4 only, for example by listening on 0.0.0.0 instead of [::].
  zh:
    title: 不支持该套接字的地址族（通常是 IPv6）
    why: 通常是程序在节点已禁用 IPv6 的情况下尝试创建 IPv6 套接字。内核或沙箱不支持的其他套接字类型也会这样报错。
    fix: 让程序只使用 IPv4，例如监听 0.0.0.0 而不是 [::]。
  next:
    - kubectl describe {object}
  samples:
    - 'nginx: [emerg] socket() [::]:80 failed (97: Address family not supported by protocol)'

- id: port-not-permitted
  source: torvalds/linux include/uapi/asm-generic/errno-base.h; containerd/containerd internal/cri/config/config.go
  severity: critical
  role: cause
  certain: true
  speakers: [pod]
  patterns:
    - 'listen tcp {address}: bind: permission denied'
    - 'listen tcp :{address}: bind: permission denied'
    - 'listen tcp 0.0.0.0:{address}: bind: permission denied'
    - 'listen EACCES: permission denied 0.0.0.0:{address}'
    - 'bind() to 0.0.0.0:{address} failed (13: Permission denied)'
    - 'listen EACCES: permission denied {address}'
    - 'bind() to {address} failed (13: Permission denied)'
    - '(13)Permission denied: AH00072: make_sock: could not bind to address {address}'
    - 'BindException: Permission denied'
    - 'Permission denied - bind(2) for {address...}'
    - 'cannot bind socket (Permission denied) [{address}]'
    - 'cannot bind socket (Permission denied) for [{address}]'
    - 'SocketException (13): Permission denied'
    - '(13)Permission denied: AH00072: make_sock: could not bind to address [::]:{address}'
    - 'error while attempting to bind on address (''0.0.0.0'', {address}): permission denied'
  brief: [Not permitted to listen, 无权监听端口]
  en:
    title: 'permission denied to listen on {address|a port or socket}'
    why: Listening on a port below 1024 requires the NET_BIND_SERVICE capability unless net.ipv4.ip_unprivileged_port_start is lowered. Non-root processes usually lack it. For a Unix socket, the container's user needs write access to its path.
    fix: Listen on a high port such as 8080, and point the Service's targetPort to it.
  zh:
    title: '无权监听 {address|端口或套接字}'
    why: 除非调低 net.ipv4.ip_unprivileged_port_start，否则监听 1024 以下的端口需要 NET_BIND_SERVICE 能力。非 root 进程通常没有。如果是 Unix 套接字，容器用户需要对其路径有写权限。
    fix: 让程序监听 8080 等高位端口，并让 Service 的 targetPort 指向它。
  next:
    - kubectl describe {object}
  samples:
    - 'listen tcp :80: bind: permission denied'
    - 'nginx: [emerg] bind() to 0.0.0.0:80 failed (13: Permission denied)'

- id: port-reserved-by-windows
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'An attempt was made to access a socket in a way forbidden by its access permissions'
  en:
    title: Windows denied access to the port
    why: Hyper-V and WSL reserve port ranges at boot. A system service may also be using the port. For an outgoing connection, a firewall is the usual cause.
    fix: Listen on a different port. Restarting the winnat service as administrator (`net stop winnat`, then `net start winnat`) can free the ranges, but interrupts networking for running containers.
  zh:
    title: Windows 拒绝访问该端口
    why: Hyper-V 和 WSL 会在开机时保留成段的端口。也可能是系统服务占用了该端口。如果是出站连接，通常是防火墙所致。
    fix: 改为监听其他端口。以管理员身份重启 winnat 服务（先 `net stop winnat`，再 `net start winnat`）可能释放这些端口段，但会中断运行中容器的网络。
  next:
    - run: netsh interface ipv4 show excludedportrange protocol=tcp
      en: which ranges are reserved
      zh: 已保留的端口段
  samples:
    - 'unable to listen on port 8080: listen tcp4 127.0.0.1:8080: bind: An attempt was made to access a socket in a way forbidden by its access permissions.'

- id: listen-address-foreign
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: critical
  role: generic
  speakers: [pod]
  patterns:
    - 'listen EADDRNOTAVAIL: address not available {address}'
    - 'BindException: Cannot assign requested address'
    - '[Errno 99] Cannot assign requested address'
    - 'bind() to {address} failed (99'
    - 'Cannot assign requested address (os error 99)'
  short_why: [1, 2]
  brief: [Cannot assign an address, 无法分配地址]
  en:
    title: 'cannot assign {address|the requested address} to a socket'
    why: For a server, the listen address does not belong to the pod. For a client, ephemeral ports are exhausted or IPv6 is disabled.
    fix: 'Listen on 0.0.0.0 (or :: for IPv6). In a client, check that the target is not localhost by mistake, and reuse connections instead of opening new ones.'
  zh:
    title: '无法为套接字分配 {address|指定的地址}'
    why: 对于服务器，是监听地址不属于该 Pod。对于客户端，是临时端口已耗尽或 IPv6 已禁用。
    fix: 监听 0.0.0.0（IPv6 为 ::）。如果是客户端报错，确认目标没有误设为 localhost，并复用连接，不要反复新建。
  samples:
    - 'OSError: [Errno 99] Cannot assign requested address'

# Files, rights and limits.

- id: disk-full
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: critical
  role: generic
  speakers: any
  pull_failure: disk
  patterns:
    - ': No space left on device'
    - '[Errno 28] No space left on device'
    - 'No space left on device (os error 28)'
    - 'IOException: No space left on device'
    - 'Disk quota exceeded'
    - 'Operating system error number 28'
    - 'No space left on device'
    - 'database or disk is full'
    - '磁盘满了'
    - '磁盘空间不足'
    - '磁盘写满'
    - 'out of disk space'
  unless:
    - 'pull image'
    - 'register layer'
    - 'inotify'
    - 'fsnotify'
    - 'watches'
    - '/var/lib/kubelet'
    - 'containerd'
    - '/var/log/pods'
    - 'etcd'
    - 'cgroup'
    - 'shared memory'
    - 'sandbox'
    - 'snapshot'
  en:
    title: the disk is full
    why: Usually the volume or, for files outside volumes, the node's disk has run out of space, inodes or quota. A full /dev/shm (64 MiB by default) or a kernel limit, such as on inotify watches, produces the same error.
    fix: Find the full volume, then expand its PVC or have the application clean up old files. Do not delete database files manually.
  zh:
    title: 磁盘已满
    why: 通常是卷的空间、inode 或配额已用尽；对于卷之外的文件，则是节点磁盘。/dev/shm（默认 64 MiB）已满，或达到 inotify 监视数等内核上限时，也会报同样的错误。
    fix: 找出已满的卷，扩大其 PVC，或让程序清理旧文件。不要手动删除数据库文件。
  next:
    - run: kubectl exec {pod} -- df -h
      en: which file system is full
      zh: 哪个文件系统已满
    - kubectl get pvc{all}
  samples:
    - 'OSError: [Errno 28] No space left on device'
    - 'write /data/segment-12: no space left on device'

- id: file-watches-used-up
  source: nodejs/node lib/internal/errors.js; https://github.com/fluent/fluent-bit/issues/1777; https://github.com/fluent/fluent-bit/issues/2474
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  superseded_by: inotify-limit
  patterns:
    - 'System limit for number of file watchers reached, watch ''{file}'''
    - 'The configured user limit ({limit}) on the number of inotify instances has been reached'
    - 'inotify_add_watch … No space left on device'
    - 'errno=24] Too many open files'
  brief: [Inotify limit reached, inotify 已达上限]
  en:
    title: the node's inotify limit for file watches has been reached
    why: The limit applies per user ID, across all containers on the node.
    fix: Raise fs.inotify.max_user_watches and fs.inotify.max_user_instances on the node, or disable file watching, which production servers rarely need.
  zh:
    title: 已达到节点的 inotify 文件监视上限
    why: 该上限按用户 ID 计算，由节点上的所有容器共用。
    fix: 在节点上调高 fs.inotify.max_user_watches 和 fs.inotify.max_user_instances，或关闭文件监视；生产环境的服务器很少需要该功能。
  variants:
    - when: {contains: ['errno=24', 'per-process limit']}
      brief: [Inotify or file limit reached, inotify 或文件数已达上限]
      en:
        title: 'the node''s inotify limit or the open file limit has been reached'
        why: 'At startup, the cause is usually fs.inotify.max_user_instances, which applies per user ID across all containers on the node. The process''s own open file limit (nofile) produces the same error.'
        fix: 'Raise fs.inotify.max_user_instances on the node, or disable file watching. If the process has many files open, raise its nofile limit.'
      zh:
        title: '已达到节点的 inotify 上限或打开文件数上限'
        why: '如果发生在启动时，原因通常是 fs.inotify.max_user_instances，该上限按用户 ID 计算，由节点上的所有容器共用。进程自身的打开文件数上限（nofile）也会导致同样的错误。'
        fix: '在节点上调高 fs.inotify.max_user_instances，或关闭文件监视。如果进程打开了大量文件，调高其 nofile 上限。'
      next:
        - node: sysctl fs.inotify
          en: the current inotify limits
          zh: 当前的 inotify 上限
  next:
    - node: sysctl fs.inotify
      en: the current inotify limits
      zh: 当前的 inotify 上限
  samples:
    - 'Error: ENOSPC: System limit for number of file watchers reached, watch ''/app/src'''
    - 'System.IO.IOException: The configured user limit (128) on the number of inotify instances has been reached, or the per-process limit on the number of open file descriptors has been reached.'

- id: file-system-read-only
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'mkdir {file}: read-only file system'
    - 'open {file}: read-only file system'
    - '[Errno 30] Read-only file system: ''{file}'''
    - 'EROFS: read-only file system, {call} ''{file}'''
    - 'FileSystemException: {file}: Read-only file system'
    - 'cannot create directory ''{file}'': Read-only file system'
    - 'can''t create {file}: Read-only file system'
    - '{file}: Read-only file system'
    - '(30: Read-only file system)'
    - 'Read-only file system (os error 30)'
    - 'IOException: Read-only file system'
    - 'Read-only file system'
  unless:
    - 'OCI'
    - 'error mounting'
    - 'sandbox'
    - 'can not modify'
  brief: [File system is read-only, 文件系统只读]
  en:
    title: 'cannot write {file|a file}: the file system is read-only'
    why: The container sets readOnlyRootFilesystem, the volume is mounted read-only (ConfigMaps and Secrets always are), or the disk had errors.
    fix: Mount an emptyDir at that path for temporary files, or a writable volume for data. If the volume used to be writable, check the node for disk errors.
  zh:
    title: '无法写入 {file|文件}：文件系统只读'
    why: 容器设置了 readOnlyRootFilesystem，卷以只读方式挂载（ConfigMap 和 Secret 始终如此），或者磁盘出错。
    fix: 临时文件可在该处挂载 emptyDir。数据要写入可写的卷；如果该卷以前可写，请检查节点上的磁盘错误。
  next:
    - kubectl describe {object}
  samples:
    - 'mkdir /var/app: read-only file system'
    - 'OSError: [Errno 30] Read-only file system: ''/app/cache'''
    - 'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'

- id: dotnet-runtime-refused
  source: https://github.com/dotnet/runtime/issues/46093; https://github.com/dotnet/runtime/issues/86259
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to create CoreCLR, HRESULT: {code}'
    - 'Starting the CLR failed with HRESULT {code}.'
  en:
    title: 'the .NET runtime failed to start ({code})'
    why: On Linux, both 80004005 and 8007000E can mean that a read-only root file system prevents .NET from creating its diagnostics files in /tmp. 8007000E can also mean out of memory. "Starting the CLR failed" comes from Windows PowerShell, often when memory is low.
    fix: With readOnlyRootFilesystem, mount an emptyDir at /tmp or set DOTNET_EnableDiagnostics=0 (COMPlus_EnableDiagnostics=0 before .NET 6). Otherwise, check the memory limit.
  zh:
    title: '.NET 运行时启动失败（{code}）'
    why: 在 Linux 上，80004005 和 8007000E 都可能表示根文件系统只读，.NET 无法在 /tmp 中创建诊断文件。8007000E 也可能表示内存不足。“Starting the CLR failed”来自 Windows PowerShell，常见于内存不足时。
    fix: 如果设置了 readOnlyRootFilesystem，在 /tmp 挂载 emptyDir，或设置 DOTNET_EnableDiagnostics=0（.NET 6 之前为 COMPlus_EnableDiagnostics=0）。否则检查内存上限。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to create CoreCLR, HRESULT: 0x80004005'
    - 'Startup probe failed: Starting the CLR failed with HRESULT 8007000e.'

- id: file-not-permitted
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: critical
  role: generic
  speakers: [pod]
  patterns:
    - 'file_put_contents({file}): failed to open stream: Permission denied'
    - 'The stream or file "{file}" could not be opened in append mode'
    - 'The stream or file "{file}" could not be opened: … Permission denied'
    - 'mkdir {file}: permission denied'
    - 'open {file}: permission denied'
    - '[Errno 13] Permission denied: ''{file}'''
    - 'EACCES: permission denied, {call} ''{file}'''
    - 'FileNotFoundException: {file} (Permission denied)'
    - 'AccessDeniedException: {file}'
    - 'UnauthorizedAccessException: Access to the path ''{file}'' is denied'
    - 'mkdir() "{file}" failed (13: Permission denied)'
    - 'open() "{file}" failed (13: Permission denied)'
    - 'cannot create directory ''{file}'': Permission denied'
    - 'can''t create directory ''{file}'': Permission denied'
    - 'cannot touch ''{file}'': Permission denied'
    - 'can''t create {file}: Permission denied'
    - 'Permission denied @ {call} - {file}'
    - 'failed to open stream: Permission denied'
    - 'AccessDeniedException[{file}]'
    - 'PATHS_DATA=''{file}'' is not writable'
    - 'unable to create directory ''{file}'': permission denied'
    - '{file}: Permission denied'
    - '{file} due to Permission denied'
    - 'Permission denied (os error 13)'
    - 'Can''t create/write to file ''{file}'' (Errcode: 13'
    - '{file} pcfg_openfile: unable to check htaccess file'
    - 'Folder {file} is not accessible for user:'
    - 'Unable to create directory {file}. Is its parent directory writable by the server'
    - 'npm ERR! code EACCES'
    - 'npm error code EACCES'
    - 'Unable to write in the {what} directory ({file})'
    - 'Unable to create the {what} directory ({file})'
    - 'connect() to unix:{file} failed (13: Permission denied)'
  unless:
    - 'read tcp'
    - 'OCI'
    - 'exec:'
    - 'docker.sock'
    - 'publickey'
    - 'kubeconfig'
    - 'AccessDeniedException: User'
  brief: [Permission denied, 权限不足]
  en:
    title: permission denied for {file|a file}
    why: Usually the container runs as a different user from the one the image expects, or the volume is owned by root.
    fix: For a volume, set fsGroup in the pod's securityContext; for hostPath and NFS, set the owner on the node or server. For a path in the image, change its owner or mode in the Dockerfile, or mount an emptyDir for temporary files.
  zh:
    title: '无权访问 {file|某个文件}'
    why: 通常是容器的运行用户与镜像预期的不同，或卷属于 root。
    fix: 对于卷，在 Pod 的 securityContext 中设置 fsGroup；hostPath 和 NFS 则在节点或服务器上设置属主。对于镜像中的路径，在 Dockerfile 中更改属主或权限，或为临时文件挂载 emptyDir。
  next:
    - kubectl describe {object}
  samples:
    - 'mkdir: 无法创建目录 "/data": 权限不够'
    - 'PermissionError: [Errno 13] Permission denied: ''/data/app.log'''
    - 'Error: EACCES: permission denied, mkdir ''/app/uploads'''
    - 'OpenJDK 64-Bit Server VM warning: Cannot open file /opt/app/log/gc.log due to Permission denied'
    - 'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'
    - 'mkdir: cannot create directory ''/bitnami/postgresql/data'': Permission denied'
    - 'Unable to write in the "logs" directory (/app/var/log).'

- id: dotnet-watches-root
  source: https://github.com/dotnet/dotnet-docker/issues/485
  severity: critical
  site: [pod]
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - "UnauthorizedAccessException: Access to the path '/proc/{path}' is denied"
  short_why: [1, 2]
  en:
    title: .NET was denied access to /proc, probably while watching / for file changes
    why: .NET watches its working directory for configuration changes. If that directory is /, the watch includes /proc.
    fix: Set the container's workingDir, or WORKDIR in the Dockerfile, to the application directory. Alternatively, disable the watch with DOTNET_HOSTBUILDER__RELOADCONFIGONCHANGE=false.
  zh:
    title: .NET 访问 /proc 被拒绝，很可能是在监视 / 下的文件变化
    why: .NET 会监视工作目录中的配置变化。如果工作目录是 /，监视范围就包含 /proc。
    fix: 将容器的 workingDir 或 Dockerfile 中的 WORKDIR 设为应用目录。也可设置 DOTNET_HOSTBUILDER__RELOADCONFIGONCHANGE=false 关闭监视。
  next:
    - kubectl describe {object}
  samples:
    - "Unhandled exception. System.UnauthorizedAccessException: Access to the path '/proc/1/map_files' is denied."

- id: chown-refused
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: critical
  role: cause
  speakers: [pod]
  patterns:
    - 'changing ownership of ''{file}'': Operation not permitted'
    - 'changing ownership of ''{file}'': Permission denied'
    - 'changing permissions of ''{file}'': Operation not permitted'
    - 'chown: {file}: Operation not permitted'
    - 'chmod: {file}: Operation not permitted'
    - 'chown {file}: operation not permitted'
    - 'chmod {file}: operation not permitted'
    - 'chown: Operation not permitted'
  unless: [lchown, OCI, ApplyLayer, 'failed to register layer']
  short_why: [2]
  brief: [Cannot change owner or mode, 无法更改属主或权限]
  en:
    title: 'not permitted to change the owner or mode of {file|a file}'
    why: Changing the owner requires the CHOWN capability; changing the mode requires ownership or FOWNER. The container may be non-root, have dropped capabilities, or use NFS with root_squash.
    fix: Remove this step and set fsGroup in the pod's securityContext. For hostPath and in-tree NFS volumes, which ignore fsGroup, set the owner on the node or server.
  zh:
    title: '无权更改 {file|文件} 的属主或权限'
    why: 更改属主需要 CHOWN 能力；更改权限需要是文件属主或具有 FOWNER 能力。容器可能以非 root 运行、去掉了这些能力，或使用了启用 root_squash 的 NFS。
    fix: 去掉这一步，在 Pod 的 securityContext 中设置 fsGroup。hostPath 和内置 NFS 卷会忽略 fsGroup，请在节点或服务器上设置属主。
  next:
    - kubectl describe {object}
  samples:
    - 'chown: /vault/logs: Operation not permitted'
    - 'chown: changing ownership of ''/var/lib/postgresql/data'': Operation not permitted'

- id: sudo-not-possible
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'su: must be suid to work properly'
    - 'sudo: effective uid is not 0'
    - 'sudo: The "no new privileges" flag is set'
    - 'sudo: unable to change to root gid'
    - 'sudo: PERM_ROOT: setresuid('
  brief: [Cannot become root, 无法切换为 root]
  en:
    title: su or sudo failed because the container cannot become root
    why: Usually the securityContext sets allowPrivilegeEscalation to false or drops capabilities, or the image runs as a different user than intended. The binary may also lack the setuid bit.
    fix: Change the startup script so that it does not need root. Allow privilege escalation only as a last resort, since it weakens isolation.
  zh:
    title: 容器不能切换为 root，因此 su 或 sudo 失败
    why: 通常是 securityContext 把 allowPrivilegeEscalation 设为 false 或移除了 capabilities，或镜像以非预期的用户运行。也可能是该程序没有 setuid 位。
    fix: 修改启动脚本，使其不依赖 root。允许提升权限会削弱隔离，只应作为最后手段。
  next:
    - kubectl describe {object}
  samples:
    - 'sudo: effective uid is not 0, is /usr/bin/sudo on a file system with the ''nosuid'' option set or an NFS file system without root privileges?'
    - 'sudo: The "no new privileges" flag is set, which prevents sudo from running as root.'

- id: init-not-first-process
  source: just-containers/s6-overlay README.md
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'fatal: can only run as pid 1'
  en:
    title: the image's init process is not running as PID 1
    why: With shareProcessNamespace or hostPID, another process is PID 1. The same happens if `command` starts the init process through a shell.
    fix: Remove shareProcessNamespace and hostPID. Keep the image's ENTRYPOINT, or prefix the shell's last command with `exec`.
  zh:
    title: 镜像的 init 进程没有以 PID 1 运行
    why: 使用 shareProcessNamespace 或 hostPID 时，PID 1 是其他进程。`command` 通过 shell 启动 init 进程时也是如此。
    fix: 去掉 shareProcessNamespace 和 hostPID，保留镜像的 ENTRYPOINT；或在 shell 的最后一条命令前加上 `exec`。
  next:
    - kubectl describe {object}
  samples:
    - 's6-overlay-suexec: fatal: can only run as pid 1'

- id: ansible-manifest-unreadable
  source: ansible-collections/kubernetes.core plugins/module_utils/k8s/runner.py
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'Failed to load resource definition: {reason...}'
  en:
    title: 'Ansible cannot read the manifest: {reason}'
    why: The file is missing, unreadable or not valid YAML. It is read on the host where the task runs, as the remote user.
    fix: 'Fix any reported YAML error. Otherwise, copy the file to that host and make it readable by that user, or pass it from the control node with `definition: "{{ lookup(''file'', …) }}"`.'
  zh:
    title: Ansible 无法读取清单：{reason}
    why: 文件不存在、不可读或不是有效的 YAML。它是在执行任务的主机上以远程用户的身份读取的。
    fix: '如果报告了 YAML 错误，先修复。否则把文件复制到该主机并让该用户可读，或用 `definition: "{{ lookup(''file'', …) }}"` 从控制节点传入。'
  samples:
    - 'Failed to load resource definition: [Errno 13] Permission denied: ''/root/web.yaml'''

- id: file-missing
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: critical
  role: generic
  speakers: [pod]
  patterns:
    - 'Primary script unknown'
    - 'open() "{file}" failed (2: No such file or directory)'
    - 'open {file}: … such file'
    - 'stat {file}: … such file'
    - '[Errno 2] No such file or directory: ''{file}'''
    - 'can''t open file ''{file}'': [Errno 2]'
    - 'ENOENT: no such file or directory, {call} ''{file}'''
    - 'FileNotFoundException: {file} (No such file or directory)'
    - 'NoSuchFileException: {file}'
    - 'Could not find file ''{file}'''
    - 'Could not open input file: {file}'
    - 'Failed opening required ''{file}'''
    - 'cannot open {file}: No such file'
    - 'can''t open ''{file}'': No such file'
    - 'cannot access ''{file}'': No such file'
    - 'can''t cd to {file}: No such file'
    - '{file}: No such file or directory'
    - 'No such file or directory (os error 2)'
    - 'failed to read configuration file ''{file}'''
    - '({file}): Failed to open stream: No such file'
    - 'kind: NotFound, message: "No such file or directory"'
    - 'No such file or directory'
    - 'Directory ''{file}'' does not exist'
    - 'File ''{file}'' does not exist'
    - 'file not found: {file}'
    - 'file {file} does not exist'
    - 'errno {code}: No such file or directory'
  unless:
    - '.pid" failed'
    - 'open log file'
    - 'OCI'
    - 'exec:'
    - 'exec /'
    - 'exec user process'
    - 'kubelet'
    - 'MountVolume'
    - 'provision volume'
    - 'accumulating'
    - 'minikube'
    - 'certificate'
    - 'kubeconfig'
    - 'shared librar'
    - 'shared object'
    - 'bird:'
    - '.sock'
    - 'in "/usr/share/nginx'
    - 'conmon'
    - 'tap interface'
    - 'could not process rule'
    - 'containers/storage'
    - 'kustomiz'
  brief: [File not found, 找不到文件]
  en:
    title: '{file|a required file} was not found'
    why: Usually the path is misspelled or relative to a different directory, the file is missing from the image, or a volume mount hides it. Some programs, such as PHP, report an unreadable file the same way.
    fix: Check the path against the image and the volumeMounts. A ConfigMap or Secret mounted on a directory hides the image's files in that directory.
  zh:
    title: '找不到 {file|所需的文件}'
    why: 通常是路径写错或相对于其他目录，镜像中缺少该文件，或者挂载在那里的卷把它遮住。PHP 等程序在文件不可读时也会这样报错。
    fix: 核对路径、镜像内容和 volumeMounts：把 ConfigMap 或 Secret 挂载到目录上，会遮住镜像中该目录的内容。
  next:
    - kubectl describe {object}
  variants:
    - when: {facts: [outside_pods]}
      en:
        title: '{file|a required file} was not found'
        why: 'The path is misspelled or relative to a different directory, or the step that creates the file has not run on this host.'
        fix: 'Check the path on this host, and which step should have created it.'
      zh:
        title: '找不到 {file|所需的文件}'
        why: '路径拼写有误、是相对于其他目录的路径，或创建该文件的步骤没有在本机执行。'
        fix: '检查本机上的该路径，并确认它应由哪个步骤创建。'
  samples:
    - 'open /etc/app/config.yaml: no such file or directory'
    - 'FileNotFoundError: [Errno 2] No such file or directory: ''config.yaml'''
    - 'Error: ENOENT: no such file or directory, open ''/app/.env'''

- id: webhook-server-no-certificate
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'open /tmp/k8s-webhook-server/serving-certs/tls.crt: … such file'
    - 'stat /tmp/certs/tls.crt: … such file'
  brief: [Certificate file is missing, 缺少证书文件]
  en:
    title: the TLS certificate file, usually for an operator's webhook, is missing
    why: The Secret is not mounted, or cert-manager or the operator's own certificate controller or Job has not filled it yet.
    fix: 'If the error persists, check the component that issues the certificate: the cert-manager Certificate, or the log of the operator''s cert-controller or setup Job.'
  zh:
    title: 缺少 TLS 证书文件（通常用于 Operator 的 Webhook）
    why: Secret 没有挂载，或 cert-manager、Operator 自带的证书控制器或 Job 尚未写入证书。
    fix: 如果持续报错，检查签发证书的组件：cert-manager 的 Certificate，或 Operator 的 cert-controller、安装 Job 的日志。
  next:
    - kubectl get certificates,issuers -A
  samples:
    - 'problem running manager: open /tmp/k8s-webhook-server/serving-certs/tls.crt: no such file or directory'

- id: too-many-open-files
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'accept: too many open files'
    - 'EMFILE: too many open files'
    - '[Errno 24] Too many open files'
    - '(24: Too many open files)'
    - 'socket: too many open files'
    - 'Too many open files (os error 24)'
    - 'too many open files'
  unless:
    - 'inotify'
    - 'fsnotify'
  brief: [Too many open files, 打开的文件过多]
  en:
    title: the open file limit has been reached
    why: Usually the process is leaking file descriptors or the nofile limit is too low for its load. File watchers report the same error when fs.inotify.max_user_instances is reached.
    fix: Check whether the number of open files keeps growing, which indicates a leak. Otherwise, raise the container runtime's LimitNOFILE on the nodes or add replicas.
  zh:
    title: 已达到打开文件数上限
    why: 通常是进程泄漏了文件描述符，或 nofile 上限对当前负载过低。达到 fs.inotify.max_user_instances 时，文件监视也会报同样的错误。
    fix: 检查打开的文件数是否持续增长，持续增长说明有泄漏。否则调高节点上容器运行时的 LimitNOFILE，或增加副本。
  next:
    - run: 'kubectl exec {pod} -- sh -c ''ulimit -n'''
      en: the open file limit
      zh: 打开文件数上限
  samples:
    - 'http: Accept error: accept tcp [::]:8080: accept4: too many open files; retrying in 1s'

- id: no-more-threads
  source: redis/redis src/bio.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'unable to create new native thread'
    - 'unable to create native thread'
    - 'can''t start new thread'
    - 'runtime/cgo: pthread_create failed: {reason...}'
    - 'pthread_create failed (EPERM)'
    - 'pthread_create failed (EAGAIN)'
    - 'OpenBLAS blas_thread_init: pthread_create failed'
    - 'fork: retry: Resource temporarily unavailable'
    - 'fork: Resource temporarily unavailable'
    - 'Cannot fork'
    - 'Can''t create thread to handle bootstrap (errno: {code})'
    - 'Can''t initialize Background Jobs'
  en:
    title: cannot create a new thread or process
    why: The pod may have reached its PID limit (podPidsLimit) or run out of memory. An old container runtime can also block the clone3 system call that newer images use.
    fix: Find what is creating the threads and limit the thread pools. If the error occurs at startup, upgrade the container runtime and libseccomp on the node.
  zh:
    title: 无法创建新的线程或进程
    why: Pod 可能已达到 PID 上限（podPidsLimit）或内存不足。旧版容器运行时也可能拦截新镜像使用的 clone3 系统调用。
    fix: 查明线程过多的原因，并限制线程池大小。如果刚启动就失败，请升级节点上的容器运行时和 libseccomp。
  samples:
    - 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
    - 'runtime/cgo: pthread_create failed: Operation not permitted'

# Settings.

- id: variable-missing
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod]
  patterns:
    - 'required environment variable "{variable}" is not set'
    - 'required key {variable} missing value'
    - 'environment variable not found: {variable}'
    - 'environment variable {variable} is not set'
    - 'environment variable ''{variable}'' is not set'
    - 'environment variable {variable} is required'
    - 'environment variable {variable} is not defined'
    - 'environment variable {variable} must be set'
    - 'missing env var {variable}'
    - 'missing required env var: {variable}'
    - 'missing required env var {variable}'
    - 'env var {variable} is not set'
    - 'Missing required environment variable: {variable}'
    - 'Missing required environment variables: {variable}'
    - 'Missing environment variable: {variable}'
    - 'Set the {variable} environment variable'
    - '{variable} environment variable is required'
    - '{variable} environment variable is not set'
    - '{variable} environment variable must be set'
    - '{variable} environment variable not set'
    - '{variable} must be set'
    - '{variable}: unbound variable'
    - '{variable}: parameter not set'
    - '{variable}: parameter null or not set'
    - '{variable} must have a value'
    - '{variable} must be specified'
    - 'Missing required setting {variable}'
    - 'Missing required setting: {variable}'
    - 'Missing required configuration {variable}'
    - 'Missing required configuration: {variable}'
    - 'missing field `{variable}`'
    - 'the field ''{variable}'' is required'
    - 'Missing required parameter {variable}'
    - 'Missing required parameter: {variable}'
    - 'Please define a `{variable}`'
    - 'required flag(s) "{variable}" not set'
    - 'Config validation error: "{variable}" is required'
    - '{variable} environment variable is missing'
    - 'environment variable {variable} is missing'
    - 'could not fetch environment variable "{variable}" because it is not set'
  unless:
    - 'highly recommended'
    - 'must be set to'
    - 'must be set for'
    - '--'
  en:
    title: 'the required setting {variable} is missing'
    why: Such a setting usually comes from an environment variable, but it can also be a flag or a field in a configuration file or request.
    fix: 'If {variable} is an environment variable, add it to the container''s env or envFrom, and check the key name in its ConfigMap or Secret. Otherwise, set it in the args, file or request.'
  zh:
    title: '缺少必需的设置 {variable}'
    why: 这类设置通常来自环境变量，但也可能是命令行参数，或配置文件、请求中的字段。
    fix: '如果 {variable} 是环境变量，把它加入容器的 env 或 envFrom，并核对 ConfigMap 或 Secret 中的键名。否则在 args、文件或请求中设置。'
  next:
    - kubectl describe {object}
  samples:
    - '/entrypoint.sh: line 4: DB_HOST: unbound variable'
    - 'env: required environment variable "API_TOKEN" is not set'
    - 'error: Environment variable not found: DATABASE_URL.'
    - 'Error: Config validation error: "DATABASE_HOST" is required'

- id: python-key-missing
  source: python/cpython Lib/os.py
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod]
  patterns:
    - 'KeyError: ''{key}'''
    - 'key not found: "{key}" (KeyError)'
  short_why: [1, 2]
  en:
    title: 'the key {key} is missing'
    why: An upper-case key is usually an environment variable that the pod does not define. Otherwise, the input data lacks this field.
    fix: 'If {key} is an environment variable, add it to the container''s env or to the ConfigMap or Secret in envFrom. The stack trace shows which line reads it.'
  zh:
    title: '缺少键 {key}'
    why: 全大写的键通常是 Pod 没有定义的环境变量。否则是输入数据中缺少该字段。
    fix: '如果 {key} 是环境变量，把它加入容器的 env，或 envFrom 引用的 ConfigMap、Secret。堆栈会显示是哪一行读取它。'
  next:
    - kubectl describe {object}
  samples:
    - 'KeyError: ''DATABASE_URL'''

- id: config-not-parsed
  source: yaml/pyyaml lib/yaml/scanner.py
  severity: critical
  site: [pod]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed to get config: {reason...}'
    - 'yaml: line {line}: {reason...}'
    - 'yaml: unmarshal errors'
    - 'mapping values are not allowed here'
    - 'failed parsing config: {file}: {reason...}'
    - 'CONFIG ERROR: {reason...}'
    - 'SyntaxError: Unexpected token {reason...} JSON'
    - 'JSONDecodeError: {reason...}'
    - 'looking for beginning of value'
    - 'cannot load TOML value of type {reason...}'
    - 'org.yaml.snakeyaml.{reason...}'
    - 'looking for beginning of object key string'
    - 'parser ''{parser}'' is not registered'
    - 'tried to instance a plugin name that don''t exists'
    - 'failed to load config: {reason...}'
    - 'failed to load configuration: {reason...}'
    - 'error loading config: {reason...}'
    - 'error loading configuration: {reason...}'
    - 'failed to parse config: {reason...}'
    - 'failed to parse configuration: {reason...}'
    - 'error parsing config: {reason...}'
    - 'error parsing configuration: {reason...}'
    - 'could not load config: {reason...}'
    - 'could not load configuration: {reason...}'
    - 'unable to load config: {reason...}'
    - 'unable to load configuration: {reason...}'
    - 'invalid config: {reason...}'
    - 'invalid configuration: {reason...}'
    - 'configuration error: {reason...}'
    - 'failed to read config: {reason...}'
    - 'failed to read configuration: {reason...}'
    - 'unable to parse yaml: {reason...}'
    - 'failed to parse yaml: {reason...}'
    - 'Unexpected token {reason...} in JSON'
    - 'cannot deserialize value'
    - 'failed to load next.config'
    - 'yaml: unmarshal errors: {reason...}'
    - 'cannot load configuration: {reason...}'
    - 'cannot build pipelines: {reason...}'
    - 'failed to build pipelines: {reason...}'
    - 'expected a map, got'
    - 'got unconvertible type'
  unless:
    - 'permission denied'
    - 'no such file'
    - 'connection refused'
    - 'no such host'
    - 'kubectl'
    - 'error converting YAML'
    - 'helm'
    - 'kubeconfig'
    - 'kustomiz'
    - 'manifest'
    - 'pull'
    - 'decoding failed due to'
  brief: [Cannot load configuration or input, 无法加载配置或输入]
  en:
    title: 'cannot load the configuration or input: {reason|invalid format}'
    why: 'Usually a setting is invalid, the file cannot be read, or the syntax is wrong: indentation, a tab or a missing space after a colon in YAML, or a stray comma in JSON. A JSON error can also come from an empty or HTML response from a server.'
    fix: Fix the reported line or setting, usually in a ConfigMap, then restart the pods. If the input is a server's response, check the URL and what the server returns.
  zh:
    title: '无法加载配置或输入：{reason|格式无效}'
    why: 通常是某项设置无效、文件无法读取，或语法有误：YAML 中的缩进、制表符或冒号后缺少空格，JSON 中多余的逗号。服务器返回空响应或 HTML 时也会出现 JSON 错误。
    fix: 修正报错的行或设置（通常在 ConfigMap 中），然后重启 Pod。如果输入是服务器的响应，检查 URL 和服务器返回的内容。
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: ["invalid character '<' looking"]}
      en:
        title: 'the program received HTML or XML instead of JSON'
        why: Usually a proxy, a login page or the wrong server responded with a web page.
        fix: Request the same URL with curl and read the page. Then correct the address, or bypass the proxy with NO_PROXY.
      zh:
        title: '程序收到的是 HTML 或 XML，而不是 JSON'
        why: 通常是代理、登录页或错误的服务器返回了网页。
        fix: 用 curl 请求同一 URL 并查看该网页。然后修正地址，或用 NO_PROXY 绕过代理。
    - when: {speakers: [node, tool, installer]}
      en:
        title: 'cannot load the configuration or input: {reason|invalid format}'
        why: 'Usually a setting is invalid, the file cannot be read, or the syntax is wrong: indentation, a tab or a missing space after a colon in YAML, or a stray comma in JSON. A JSON error can also come from an empty or HTML response from a server.'
        fix: Fix the reported line in the configuration file, then run the program again. If the input is a server's response, check the URL and what the server returns.
      zh:
        title: '无法加载配置或输入：{reason|格式无效}'
        why: 通常是某项设置无效、文件无法读取，或语法有误：YAML 中的缩进、制表符或冒号后缺少空格，JSON 中多余的逗号。服务器返回空响应或 HTML 时也会出现 JSON 错误。
        fix: 修正配置文件中报错的行，然后重新运行程序。如果输入是服务器的响应，检查 URL 和服务器返回的内容。
  samples:
    - 'yaml: line 12: did not find expected key'
    - 'failed parsing config: /etc/loki/config.yaml: yaml: unmarshal errors: line 4: field ruler_storage not found in type loki.ConfigWrapper'

- id: google-key-not-json
  source: thanos-io/objstore providers/gcs/gcs.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed to create credentials from JSON'
  short_why: [2]
  en:
    title: cannot parse the Google service account key
    why: The value is not a valid JSON key. Often the setting contains a path or the account name instead of the key file's contents.
    fix: Provide the full JSON key, or remove the setting to use the pod's own identity.
  zh:
    title: 无法解析 Google 服务账号的密钥
    why: 该值不是有效的 JSON 密钥。常见原因是填入了路径或账号名称，而不是密钥文件的内容。
    fix: 填入完整的 JSON 密钥；或删除该设置，改用 Pod 自身的身份。
  samples:
    - 'create GCS client: failed to create credentials from JSON: invalid character ''s'' looking for beginning of value'

- id: value-refused
  source: unconfirmed
  fallback: true
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'IllegalArgumentException: {reason...}'
    - 'ValueError: {reason...}'
    - 'Invalid argument: {reason...}'
    - 'ArgumentException: {reason...}'
  en:
    title: 'a value was rejected as invalid: {reason}'
    why: The value may come from the configuration, the arguments or the input data.
    fix: Check the pod's env, args and ConfigMap against what this version expects.
  zh:
    title: '某个值无效，已被拒绝：{reason}'
    why: 该值可能来自配置、参数或输入数据。
    fix: 核对 Pod 的 env、args 和 ConfigMap 与该版本的要求。
  samples:
    - 'java.lang.IllegalArgumentException: System memory 259522560 must be at least 471859200'

- id: program-exception
  source: python/cpython Lib/threading.py
  fallback: true
  severity: critical
  site: [pod]
  role: generic
  speakers: any
  patterns:
    - 'Unhandled exception. {reason...}'
    - 'Unhandled exception: {reason...}'
    - 'Exception in thread "{thread}" {reason...}'
    - 'RuntimeError: {reason...}'
    - 'AttributeError: {reason...}'
    - 'AssertionError: {reason...}'
    - 'NameError: {reason...}'
    - 'TypeError: {reason...}'
    - 'IllegalStateException: {reason...}'
    - 'NullPointerException'
    - 'NullReferenceException'
    - 'InvalidOperationException: {reason...}'
    - 'Could not start application {name}: {reason...}'
    - 'uninitialized constant {reason...}'
    - 'uninitialized constant {symbol}'
    - 'undefined method {reason...} (NoMethodError)'
    - 'SparkException: {reason...}'
  en:
    title: the application threw an exception
    why: The stack trace shows where in the application's code the exception occurred.
    fix: Compare the configuration and data that this code reads with the last working release, or roll back.
  zh:
    title: 应用抛出了异常
    why: 堆栈会显示异常发生在应用代码的哪个位置。
    fix: 将这段代码读取的设置和数据与上一个正常版本对照，或回退到该版本。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'Unhandled exception. System.InvalidOperationException: Sequence contains no elements'
    - 'Exception in thread "main" java.lang.IllegalStateException: no tenants are set'
    - 'config/initializers/pulse.rb:3: uninitialized constant RailsPulse (NameError)'

- id: service-variable-taken
  source: kubernetes/kubernetes pkg/kubelet/envvars/envvars.go; openjdk/jdk src/java.base/share/classes/java/lang/NumberFormatException.java
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'invalid literal for int() with base 10: ''tcp://{value}'''
    - 'parsing "tcp://{value}": invalid syntax'
    - 'For input string: "tcp://{value}"'
    - 'Received type string (''tcp://{value}'')'
    - 'Received tcp://{value}'
    - 'invalid port number: tcp://{value}'
    - 'invalid port "tcp://{value}"'
    - 'invalid port in "tcp://{value}"'
  short_why: [1, 2]
  brief: [Service variable clashes, Service 注入的变量冲突]
  en:
    title: 'a port setting was overridden by the Service variable tcp://{value}'
    why: Kubernetes injects variables such as REDIS_PORT for each Service in the pod's namespace. The application uses the same variable name but expects a number.
    fix: 'Set enableServiceLinks: false in the pod spec, or define the variable under env, which takes precedence.'
  zh:
    title: '端口设置被 Service 变量 tcp://{value} 覆盖'
    why: Kubernetes 会为 Pod 所在命名空间的每个 Service 注入 REDIS_PORT 之类的变量。应用使用了同名变量，但期望的是数字。
    fix: '在 Pod 中设置 enableServiceLinks: false，或在 env 中自行定义该变量，后者优先。'
  next:
    - kubectl get svc{all}
  samples:
    - 'ValueError: invalid literal for int() with base 10: ''tcp://10.96.0.20:6379'''
    - 'strconv.Atoi: parsing "tcp://10.96.0.20:6379": invalid syntax'

- id: flag-unknown
  source: python/cpython Lib/argparse.py
  severity: critical
  role: cause
  speakers: [pod]
  patterns:
    - 'unrecognised option ''{flag}'''
    - 'flag provided but not defined: -{flag}'
    - 'unknown flag: {flag}'
    - 'unknown shorthand flag: {flag...}'
    - 'unrecognized arguments: {flag...}'
    - 'unexpected argument ''{flag}'' found'
    - 'unrecognized option ''{flag}'''
    - 'unrecognized option: {flag}'
    - 'invalid option -- ''{flag}'''
    - 'No such option: {flag}'
    - 'Unknown option: {flag}'
    - 'bad option: {flag}'
    - 'unknown long flag ''{flag}'''
    - 'unknown option {flag}'
    - 'unknown command "{flag}" for'
    - 'unknown configuration key "{flag}"'
    - 'expected command but got "{flag}"'
  unless:
    - 'kubelet'
    - 'kubectl'
    - 'VM'
    - '-enable-v2'
    - '-experimental'
  brief: ['Unknown argument {flag}', '未知参数 {flag}']
  en:
    title: 'unknown flag or argument: {flag}'
    why: The argument is misspelled, is not supported by this image version, or is being passed to the wrong program, such as the entrypoint.
    fix: 'Correct or remove {flag} in the container''s args or configuration file, or use an image version that has it.'
  zh:
    title: '未知参数：{flag}'
    why: 参数拼写有误、不受该镜像版本支持，或被传给了其他程序（如入口程序）。
    fix: '在容器的 args 或配置文件中更正或删除 {flag}，或改用支持它的镜像版本。'
  next:
    - kubectl describe {object}
  samples:
    - 'flag provided but not defined: -log-level'
    - 'app.py: error: unrecognized arguments: --workers 4'

- id: argument-missing
  source: python/cpython Lib/argparse.py
  severity: critical
  role: cause
  certain: true
  speakers: [pod]
  patterns:
    - 'the following arguments are required: {option...}'
    - 'one of the arguments {option...} is required'
    - 'the following required arguments were not provided: {option...}'
    - 'Missing required argument: {option}'
    - 'Missing required arguments: {option...}'
    - 'Missing option ''{option}'''
    - 'Missing option "{option}"'
    - 'Missing argument ''{option}'''
  en:
    title: 'a required argument is missing: {option}'
    why: The container's args do not include it. If an operator or scheduler generates the args, its version may not match the image.
    fix: Add the argument to args, or use matching versions.
  zh:
    title: '缺少必需的参数：{option}'
    why: 容器的 args 中没有该参数。如果 args 由 Operator 或调度程序生成，其版本可能与镜像不匹配。
    fix: 在 args 中添加该参数，或使用相互匹配的版本。
  next:
    - kubectl describe {object}
  samples:
    - 'app.py: error: the following arguments are required: --config'

# Shells and libraries.

- id: shell-command-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'env: can''t execute ''{command}'': No such file or directory'
    - 'line {line}: {command}: command not found'
    - 'sh: {line}: {command}: not found'
    - 'sh: {command}: not found'
    - 'line {line}: {command}: not found'
    - '{command}: command not found'
    - 'zsh: command not found: {command}'
    - 'env: ''{command}'': No such file or directory'
    - 'env: can''t execute ''{command}'''
    - 'exec: {command}: not found'
  unless:
    - 'OCI'
    - '$'''
  en:
    title: 'the command {command} was not found'
    why: Usually the command is not installed or not on the PATH. Slim images often omit tools such as curl and bash. If the file exists, its interpreter or loader is missing, as with a glibc binary on Alpine.
    fix: 'Install {command} in the image or on the machine, or use its full path. Without bash, scripts must start with #!/bin/sh.'
  zh:
    title: '找不到命令 {command}'
    why: 通常是该命令未安装或不在 PATH 中。精简镜像常常没有 curl、bash 等工具。如果文件存在，则是缺少它的解释器或加载器，例如在 Alpine 上运行 glibc 程序。
    fix: '在镜像或主机中安装 {command}，或写出完整路径。没有 bash 时，脚本应以 #!/bin/sh 开头。'
  samples:
    - '/entrypoint.sh: line 12: envsubst: command not found'
    - 'sh: 1: nodemon: not found'
    - '/usr/bin/env: ''python'': No such file or directory'

- id: script-windows-line-ends
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - '$''\r'': command not found'
    - '/bin/bash^M: bad interpreter'
    - '/bin/sh^M: bad interpreter'
    - 'env: ''bash\r'': No such file or directory'
    - 'env: ''sh\r'': No such file or directory'
    - 'env: ''python\r'': No such file or directory'
    - 'env: ''python3\r'': No such file or directory'
    - 'env: ''node\r'': No such file or directory'
  en:
    title: the script has Windows line endings
    why: The lines end in CRLF, and the shell treats the CR as part of the command.
    fix: Convert the script with dos2unix and rebuild the image. Add `*.sh text eol=lf` to .gitattributes to prevent a recurrence.
  zh:
    title: 脚本使用了 Windows 换行符
    why: 每行以 CR LF 结尾，shell 把 CR 当成命令的一部分。
    fix: 用 dos2unix 转换为 LF，再重新构建镜像。在 .gitattributes 中加入 `*.sh text eol=lf` 可避免再次出现。
  samples:
    - '/init/start.sh: line 2: $''\r'': command not found'
    - '/usr/bin/env: ''bash\r'': No such file or directory'

- id: shell-syntax
  source: unconfirmed
  severity: critical
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'syntax error: unexpected {token...}'
    - 'syntax error near unexpected token {token...}'
    - 'Syntax error: {token...} unexpected'
    - 'syntax error: unterminated quoted string'
    - 'Bad substitution'
    - 'Unterminated quoted string'
  unless:
    - 'nginx'
    - 'SQL'
    - 'at character'
    - 'parse error'
  en:
    title: syntax error, usually in a shell script
    why: In a shell script, common causes are bash syntax run with sh, an unclosed quote, Windows line endings or lines folded by a YAML block. A binary for a different CPU architecture can also cause this, as the shell tries to run it as a script.
    fix: Fix the reported line. If the script uses bash features, install bash in the image and run the script with it.
  zh:
    title: 语法错误，通常出自 shell 脚本
    why: shell 脚本中的常见原因：用 sh 执行 bash 语法、引号没有闭合、Windows 换行符，或 YAML 块折叠了换行。为其他 CPU 架构构建的程序也可能这样报错，因为 shell 会把它当成脚本执行。
    fix: 修正该行。如果脚本使用了 bash 特性，用 bash 启动它，并在镜像中安装 bash。
  next:
    - kubectl describe {object}
  samples:
    - '/entrypoint.sh: line 7: syntax error near unexpected token `fi'''
    - '/bin/sh: 1: Syntax error: "(" unexpected'

- id: shared-library-missing
  source: openjdk/jdk src/java.base/share/classes/java/lang/System.java
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'error while loading shared libraries: {library}: cannot open shared object file'
    - 'Error loading shared library {library}: No such file'
    - 'ImportError: {library}: cannot open shared object file'
    - 'Unable to load shared library ''{library}'''
    - 'UnsatisfiedLinkError: {library}'
    - 'UnsatisfiedLinkError: no {library} in java.library.path'
    - 'Error: {library}: cannot open shared object file'
  en:
    title: 'cannot load the shared library {library}'
    why: The library or one of its dependencies is probably missing from the image. A missing libc.musl or ld-linux indicates a mix of musl (Alpine) and glibc.
    fix: 'Install the package that provides {library}, or build and run on the same base image.'
  zh:
    title: '无法加载动态库 {library}'
    why: 镜像中很可能缺少该库或其依赖。缺少 libc.musl 或 ld-linux 说明混用了 musl（Alpine）和 glibc。
    fix: 安装包含 {library} 的软件包，或者用同一基础镜像构建和运行。
  samples:
    - '/app/server: error while loading shared libraries: libssl.so.1.1: cannot open shared object file: No such file or directory'
    - 'ImportError: libGL.so.1: cannot open shared object file: No such file or directory'

- id: libc-differs
  source: unconfirmed
  severity: critical
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'version ''GLIBC_{version}'' not found'
    - 'version `GLIBC_{version}'' not found'
    - 'version `GLIBCXX_{version}'' not found'
    - 'Error relocating {file}: {symbol}: symbol not found'
    - 'invalid ELF header'
    - 'wrong ELF class'
    - 'was compiled against a different Node.js version using'
    - 'was compiled against a different Node.js version'
    - 'rosetta error: failed to open elf'
    - 'Could not load the "{module}" module using the {platform} runtime'
  unless:
    - 'cannot be preloaded'
  brief: [Cannot load a binary, 无法加载二进制文件]
  en:
    title: a binary or native module cannot be loaded, usually because it was built for a different platform
    why: It may have been built for a newer distribution, another CPU architecture or another Node.js version, built for glibc but run on Alpine, or copied from a laptop with node_modules.
    fix: Build on the same base image and architecture that you run on (use a multi-stage build), and add node_modules to .dockerignore.
  zh:
    title: 无法加载二进制文件或原生模块，通常是因为它是为其他平台构建的
    why: 它可能是为更新的发行版、其他 CPU 架构或其他 Node.js 版本构建的，为 glibc 构建却在 Alpine 上运行，或随 node_modules 从本机复制而来。
    fix: 使用与运行时相同的基础镜像和架构构建（多阶段构建），并把 node_modules 加入 .dockerignore。
  samples:
    - '/app/server: /lib/x86_64-linux-gnu/libc.so.6: version `GLIBC_2.34'' not found (required by /app/server)'
    - 'Error: /app/node_modules/bcrypt/lib/binding/napi-v3/bcrypt_lib.node: invalid ELF header'

# Java and the JVM, Spring Boot, Hibernate.

- id: java-heap-full
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'OutOfMemoryError: Java heap space'
    - 'OutOfMemoryError: GC overhead limit exceeded'
    - 'Requested array size exceeds VM limit'
    - 'Terminating due to java.lang.OutOfMemoryError: Java heap space'
  en:
    title: the JVM ran out of heap memory
    why: By default, the maximum heap is usually only a quarter of the container's memory limit. "Requested array size exceeds VM limit" means that one array is too large for any heap size.
    fix: Raise the heap size (-XX:MaxRAMPercentage=75 or -Xmx) along with the memory limit. If usage keeps growing, check a heap dump for a leak.
  zh:
    title: JVM 的堆内存已用尽
    why: 默认情况下，最大堆通常只有容器内存上限的四分之一。“Requested array size exceeds VM limit”表示单个数组过大，调高堆也无效。
    fix: 同时调高堆（-XX:MaxRAMPercentage=75 或 -Xmx）和内存上限。如果占用只增不减，用堆转储排查内存泄漏。
  next:
    - kubectl describe {object}
  samples:
    - 'java.lang.OutOfMemoryError: Java heap space'

- id: java-memory-outside-heap
  source: openjdk/jdk src/java.base/share/classes/java/nio/Bits.java
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'os::commit_memory({size}, … failed; error=''Cannot allocate memory'''
    - 'os::commit_memory({size}, … failed; error=''Not enough space'''
    - 'OutOfMemoryError: Metaspace'
    - 'OutOfMemoryError: Compressed class space'
    - 'OutOfMemoryError: Direct buffer memory'
    - 'Cannot reserve … bytes of direct buffer memory'
    - 'failed to allocate … direct memory'
    - 'There is insufficient memory for the Java Runtime Environment to continue'
    - 'Could not reserve enough space for {size} object heap'
    - 'Native memory allocation (mmap) failed to map {size} bytes'
  en:
    title: the JVM cannot allocate native memory
    why: The limit for class metadata or direct buffers is too low, or the heap is too large for the available memory.
    fix: 'Leave about a quarter of the memory limit for non-heap use: lower -Xmx or raise the limit. For Metaspace or direct buffer errors, raise -XX:MaxMetaspaceSize or -XX:MaxDirectMemorySize.'
  zh:
    title: JVM 无法分配本机内存
    why: 类元数据或直接缓冲区的上限过低，或堆相对于可用内存过大。
    fix: 为堆外内存留出约四分之一的内存上限：调低 -Xmx 或调高上限。如果是 Metaspace 或直接缓冲区错误，调高 -XX:MaxMetaspaceSize 或 -XX:MaxDirectMemorySize。
  next:
    - kubectl describe {object}
  samples:
    - 'java.lang.OutOfMemoryError: Metaspace'

- id: java-option-unknown
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Unrecognized VM option ''{option}'''
    - 'Unrecognized option: {option} … Could not create the Java Virtual Machine'
    - 'Invalid maximum heap size: {option}'
    - 'Conflicting collector combinations in option list'
    - 'Initial heap size set to a larger value than the maximum heap size'
    - 'Could not create the Java Virtual Machine'
    - 'Error opening zip file or JAR manifest missing : {option}'
  brief: [Invalid JVM option, JVM 选项无效]
  en:
    title: 'the JVM cannot start because {option|an option} is invalid'
    why: JVM options usually come from JAVA_OPTS, JAVA_TOOL_OPTIONS or the container's args. "Error opening zip file" means that the JAR in -javaagent is missing, unreadable or corrupt.
    fix: Remove or correct the option named in the surrounding lines. MaxPermSize is rejected as of Java 17, and UseConcMarkSweepGC as of Java 15.
  zh:
    title: 'JVM 无法启动：{option|某个选项} 无效'
    why: JVM 选项通常来自 JAVA_OPTS、JAVA_TOOL_OPTIONS 或容器的 args。“Error opening zip file”表示 -javaagent 指定的 JAR 不存在、不可读或已损坏。
    fix: 删除或修正前后几行指出的选项。MaxPermSize 自 Java 17、UseConcMarkSweepGC 自 Java 15 起不再被接受。
  next:
    - kubectl describe {object}
  samples:
    - 'Unrecognized VM option ''UseConcMarkSweepGC'''

- id: java-jar-missing
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Unable to access jarfile {file}'
    - 'no main manifest attribute, in {file}'
    - 'Invalid or corrupt jarfile {file}'
  en:
    title: Java cannot run {file}
    why: The JAR is not at that path, is not readable by the container's user, or is not an executable JAR.
    fix: Check the path against the Dockerfile's COPY lines, and make sure that no volume hides it. For "no main manifest attribute" with Spring Boot, copy the repackaged JAR.
  zh:
    title: Java 无法运行 {file}
    why: 该 JAR 不在此路径、容器用户无权读取，或不是可执行的 JAR。
    fix: 对照 Dockerfile 的 COPY 行核对路径，并确认它没有被卷遮住。如果 Spring Boot 应用提示“no main manifest attribute”，请复制重新打包后的 JAR。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: Unable to access jarfile /app/app.jar'

- id: java-class-missing
  source: openjdk/jdk src/java.base/share/classes/java/lang/ClassLoader.java
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Could not find or load main class {class}'
    - 'ClassNotFoundException: {class}'
    - 'NoClassDefFoundError: {class}'
    - 'NoClassDefFoundError: Could not initialize class {class}'
    - 'NoSuchMethodError: {class}'
    - 'ClassNotFoundException: Class {class} not found'
    - 'NoSuchMethodError: ''{type} {class}('
    - 'Unable to initialize main class {class}'
  en:
    title: 'Java cannot load {class}'
    why: The JAR is not on the classpath or is a different version from the one used at build time. "Could not initialize class" means that a static initializer failed earlier.
    fix: Add the dependency or align the versions (`mvn dependency:tree`, `gradle dependencies`). For a main class, correct the container's command.
  zh:
    title: 'Java 无法加载 {class}'
    why: 对应的 jar 不在类路径中，或版本与构建时不同。“Could not initialize class”表示静态初始化此前已失败。
    fix: 添加依赖或统一版本（`mvn dependency:tree`、`gradle dependencies`）。如果是主类，修正容器的命令。
  variants:
    - when: {contains: ['main class $']}
      brief: [Variable is not expanded, 变量未展开]
      certain: true
      en:
        title: 'Java received an unexpanded variable in place of its main class'
        why: 'No shell expanded the variable, so Java treats its name as a class. Kubernetes expands only `$(NAME)`, and only for variables that the pod spec defines.'
        fix: 'Start Java through `sh -c`, or put the JVM options in `JAVA_TOOL_OPTIONS`. In an `env` value, write `$(NAME)` and define that variable earlier in the list.'
      zh:
        title: 'Java 把未展开的变量当成了主类'
        why: '该变量没有经过 shell 展开，因此 Java 把变量名当成了类名。Kubernetes 只展开 `$(NAME)`，且仅限 Pod 中定义的变量。'
        fix: '通过 `sh -c` 启动 Java，或把 JVM 选项放入 `JAVA_TOOL_OPTIONS`。在 `env` 的值中应写成 `$(NAME)`，并在列表中先定义该变量。'
  samples:
    - 'Error: Could not find or load main class com.example.Shop'
    - 'java.lang.ClassNotFoundException: com.mysql.cj.jdbc.Driver'

- id: java-release-older
  source: openjdk/jdk src/java.base/share/classes/java/lang/UnsupportedClassVersionError.java
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'has been compiled by a more recent version of the Java Runtime (class file version {version}), this'
    - 'has been compiled by a more recent version of the Java Runtime'
    - 'Unsupported major.minor version {version}'
    - 'UnsupportedClassVersionError: {class}'
  brief: [Java version too old, Java 版本过旧]
  en:
    title: the image's Java version is older than the one the code was compiled for
    why: 'Each class file version requires a minimum Java version: 52 is Java 8, 55 is 11, 61 is 17 and 65 is 21.'
    fix: Use a base image with a newer Java version, or compile for the older one (`--release`).
  zh:
    title: 镜像中的 Java 比构建时的版本旧
    why: 类文件至少需要编译时的 Java 版本：52 为 Java 8，55 为 11，61 为 17，65 为 21。
    fix: 改用较新 Java 的基础镜像，或以较旧版本为目标编译（`--release`）。
  samples:
    - 'java.lang.UnsupportedClassVersionError: com/example/Shop has been compiled by a more recent version of the Java Runtime (class file version 65.0), this version of the Java Runtime only recognizes class file versions up to 61.0'

- id: java-module-closed
  source: openjdk/jdk src/java.base/share/classes/java/lang/reflect/AccessibleObject.java
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'InaccessibleObjectException: Unable to make … module {module} does not "opens {package}"'
    - 'IllegalAccessError: … module {module} does not export {package} to'
  en:
    title: a library was denied access to Java module internals
    why: The library is probably too old for this Java version.
    fix: 'Upgrade the library. As a workaround, run with `--add-opens {module}/{package}=ALL-UNNAMED`.'
  zh:
    title: 某个库访问 Java 模块内部接口被拒绝
    why: 该库对这个 Java 版本来说很可能过旧。
    fix: '升级该库。也可临时加上 `--add-opens {module}/{package}=ALL-UNNAMED` 运行。'
  samples:
    - 'java.lang.reflect.InaccessibleObjectException: Unable to make field private final byte[] java.lang.String.value accessible: module java.base does not "opens java.lang" to unnamed module @1b2c'

- id: spring-no-database-url
  source: spring-projects/spring-boot module/spring-boot-jdbc/src/main/java/org/springframework/boot/jdbc/autoconfigure/DataSourceBeanCreationFailureAnalyzer.java
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to configure a DataSource'
    - 'Failed to determine a suitable driver class'
  en:
    title: Spring Boot has no usable database URL
    why: 'Usually the environment variable, profile or configuration file that sets spring.datasource.url is missing from the pod. A URL with an unknown scheme, such as jdbc:postgres: instead of jdbc:postgresql:, also causes this.'
    fix: Set SPRING_DATASOURCE_URL in the pod to a valid JDBC URL, or activate the profile that defines it (SPRING_PROFILES_ACTIVE).
  zh:
    title: Spring Boot 没有可用的数据库 URL
    why: '通常是 Pod 中缺少设置 spring.datasource.url 的环境变量、profile 或配置文件。URL 的协议名无法识别（例如把 jdbc:postgresql: 写成 jdbc:postgres:）也会导致此错误。'
    fix: 在 Pod 中把 SPRING_DATASOURCE_URL 设为有效的 JDBC URL，或激活包含它的 profile（SPRING_PROFILES_ACTIVE）。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to configure a DataSource: ''url'' attribute is not specified and no embedded datasource could be configured.'

- id: spring-property-missing
  source: spring-projects/spring-boot core/spring-boot/src/main/java/org/springframework/boot/context/config/ConfigDataLocationNotFoundException.java
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Could not resolve placeholder ''{property}'' in value'
    - 'Failed to bind properties under ''{property}'' to'
    - 'No spring.config.import property has been defined'
    - 'Config data resource ''{property}'' via location … does not exist'
    - 'Config data location ''{property}'''
    - 'Could not locate PropertySource and the fail fast property is set'
  en:
    title: 'Spring Boot cannot load {property|its external configuration}'
    why: No environment variable, profile or configuration file in the pod provides a valid value, or the config server is unreachable or not configured (spring.config.import).
    fix: Set the property in env (shop.api-url becomes SHOP_APIURL), mount the file that defines it, or check the config server's address.
  zh:
    title: 'Spring Boot 无法加载 {property|外部配置}'
    why: Pod 中的环境变量、profile 和配置文件都没有提供有效的值，或配置服务器不可达、未配置（spring.config.import）。
    fix: 在 env 中设置（shop.api-url 写作 SHOP_APIURL），挂载包含它的文件，或检查配置服务器地址。
  next:
    - kubectl describe {object}
  samples:
    - 'java.lang.IllegalArgumentException: Could not resolve placeholder ''shop.api-url'' in value "${shop.api-url}"'

- id: spring-bean-missing
  source: spring-projects/spring-boot core/spring-boot-autoconfigure/src/main/java/org/springframework/boot/autoconfigure/diagnostics/analyzer/NoSuchBeanDefinitionFailureAnalyzer.java
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'required a bean of type ''{bean}'' that could not be found'
    - 'required a bean named ''{bean}'' that could not be found'
    - 'No qualifying bean of type ''{bean}'' available'
  en:
    title: 'Spring cannot resolve a bean for {bean}'
    why: No matching component is in a scanned package, or a condition (profile, property or library) disables it. "Expected single matching bean" means that several match.
    fix: Activate the profile that defines the bean, or add the missing dependency or annotation. If several match, choose one with @Primary or @Qualifier.
  zh:
    title: 'Spring 无法解析 {bean} 的 bean'
    why: 扫描的包中没有匹配的组件，或它被某个条件（profile、属性或库）禁用。“Expected single matching bean”表示有多个匹配项。
    fix: 激活定义该 bean 的 profile，或补上缺少的依赖或注解。如果有多个匹配项，用 @Primary 或 @Qualifier 指定一个。
  samples:
    - 'Parameter 0 of constructor in com.example.ShopController required a bean of type ''com.example.ShopRepository'' that could not be found.'

- id: spring-bean-cycle
  source: spring-projects/spring-boot core/spring-boot/src/main/java/org/springframework/boot/diagnostics/analyzer/BeanCurrentlyInCreationFailureAnalyzer.java
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'beans in the application context form a cycle'
  brief: [Circular bean dependency, Bean 循环依赖]
  en:
    title: Spring Boot cannot start because of a circular dependency between beans
    why: The following log lines show the cycle.
    fix: Break the cycle with @Lazy or by extracting a third class. As a workaround, set spring.main.allow-circular-references=true.
  zh:
    title: Spring Boot 无法启动：bean 之间存在循环依赖
    why: 后面几行日志列出了该循环。
    fix: 用 @Lazy 或抽取第三个类来打破循环。也可临时设置 spring.main.allow-circular-references=true。
  samples:
    - 'The dependencies of some of the beans in the application context form a cycle:'

- id: spring-bean-failed
  source: spring-projects/spring-boot module/spring-boot-tomcat/src/main/java/org/springframework/boot/tomcat/TomcatWebServer.java
  fallback: true
  severity: info
  site: [pod]
  role: wrapper
  speakers: any
  patterns:
    - 'Error creating bean with name ''{bean}'''
    - 'UnsatisfiedDependencyException: … name ''{bean}'''
    - 'BeanCreationException'
    - 'Unable to start embedded Tomcat'
  en:
    title: 'Spring Boot failed to initialize {bean|a component}'
    why: The root cause is in the last "Caused by:" line of the stack trace. It is often a database or configuration error.
    fix: Find the last "Caused by:" line and paste it here.
  zh:
    title: 'Spring Boot 初始化 {bean|某个组件} 失败'
    why: 根本原因在堆栈的最后一行“Caused by:”中。常见的是数据库或配置错误。
    fix: 查看最后一行“Caused by:”，并把它粘贴到这里。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''entityManagerFactory'' defined in class path resource'

- id: spring-stopped
  source: spring-projects/spring-boot module/spring-boot-tomcat/src/main/java/org/springframework/boot/tomcat/GracefulShutdown.java
  severity: info
  site: [pod]
  role: state
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - 'ReadinessState changed to REFUSING_TRAFFIC'
    - 'Commencing graceful shutdown. Waiting for active requests to complete'
    - 'Closing JPA EntityManagerFactory for persistence unit'
  short_why: [1, 2]
  en:
    title: the Spring application began shutting down
    why: This is normal during a rollout. Shortly after startup, it can mean that a liveness or startup probe failed, startup failed, or the application has no server and simply finished.
    fix: If the shutdown was unexpected, compare the startup time with the probe settings, and add a startup probe with a high failureThreshold.
  zh:
    title: Spring 应用开始关闭
    why: 滚动更新时属于正常现象。如果发生在启动后不久，可能是存活或启动探针失败、启动出错，或应用没有服务器、已运行完毕。
    fix: 如果是意外关闭，把启动耗时与探针设置对照，并添加 failureThreshold 较大的启动探针。
  next:
    - kubectl describe {object}
  samples:
    - 'Commencing graceful shutdown. Waiting for active requests to complete'

- id: service-registry-silent
  source: https://github.com/alibaba/nacos/issues/6326
  severity: critical
  role: cause
  tags: [callee-failed]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Server check fail, please check server {server}'
    - 'NacosException: Client not connected'
    - 'after all servers([{server}]) tried'
    - 'Cannot execute request on any known server'
  unless: 'ErrCode:403'
  en:
    title: 'requests to the service registry ({server|Nacos or Eureka}) failed'
    why: The registry is down or returned an error, its address is wrong, or a port is blocked. Nacos 2 clients also need port 9848 (the main port + 1000).
    fix: Check that the registry's pods are ready and that the configured address and credentials are correct. The Nacos Service must expose both ports.
  zh:
    title: '请求服务注册中心（{server|Nacos 或 Eureka}）失败'
    why: 注册中心没有运行或返回了错误、地址有误，或端口被阻断。Nacos 2 客户端还需要 9848 端口（主端口 + 1000）。
    fix: 确认注册中心的 Pod 已就绪，且配置的地址和凭据正确。Nacos 的 Service 必须同时开放这两个端口。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'Server check fail, please check server nacos ,port 9848 is available , error ={}'
    - 'com.netflix.discovery.shared.transport.TransportException: Cannot execute request on any known server'

- id: service-not-registered
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'No provider available from registry … for service {service} on consumer'
    - 'No provider available for the service {service}'
    - 'Load balancer does not contain an instance for the service {service}'
    - 'Load balancer does not have available server for client: {service}'
    - 'No servers available for service: {service}'
    - 'No instances available for {service}'
    - 'Unable to find instance for {service}'
  en:
    title: 'the client found no available instance of {service}'
    why: Usually the provider is down or still starting, or is registered under a different name, group, version or registry namespace. The client's instance list may also be stale, or its service discovery misconfigured.
    fix: 'Check the log of the application that provides {service}, then its entry in the registry (Nacos, Eureka or ZooKeeper). If it is listed, check the client''s discovery settings.'
  zh:
    title: '客户端找不到 {service} 的可用实例'
    why: 通常是提供该服务的程序没有运行或仍在启动，或者注册时使用了其他名称、分组、版本或命名空间。也可能是客户端的实例列表已过时，或服务发现配置有误。
    fix: '查看提供 {service} 的程序的日志，再到注册中心（Nacos、Eureka、ZooKeeper）中查找其条目。如果已注册，检查客户端的服务发现设置。'
  next:
    - kubectl get pods{all}
  samples:
    - 'Load balancer does not contain an instance for the service orders'
    - 'org.apache.dubbo.rpc.RpcException: No provider available from registry zookeeper:2181 for service com.shop.OrderService on consumer 10.244.1.7 use dubbo version 3.1.0'

- id: java-api-call-failed
  source: unconfirmed
  severity: warning
  site: [pod]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  tags: [grants]
  patterns:
    - 'KubernetesClientException: Operation: [{verb}] for kind: [{kind}]'
    - 'KubernetesClientException'
    - 'StandardPodUtils : Failed to get pod'
  unless:
    - 'Message: '
    - 'not ready after'
  en:
    title: a Kubernetes API call from the Java client failed
    why: Often the service account lacks a permission or the API server is unreachable.
    fix: Check the last "Caused by:" line. For Forbidden, bind a Role to the service account. For a timeout or unknown host, check the pod's network and DNS.
  zh:
    title: Java 客户端调用 Kubernetes API 失败
    why: 常见原因是服务账号缺少权限，或 API Server 不可达。
    fix: 查看最后一行“Caused by:”。如果是 Forbidden，为服务账号绑定 Role；如果是超时或未知主机，检查 Pod 的网络和 DNS。
  samples: 'io.fabric8.kubernetes.client.KubernetesClientException: Operation: [get]  for kind: [Pod]  with name: [web-1]  in namespace: [shop]  failed.'

- id: quarkus-setting-wrong
  source: smallrye/smallrye-config implementation/src/main/java/io/smallrye/config/_private/ConfigMessages.java
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'The config property {property} is required but it could not be found'
    - 'SRCFG00011: Could not expand value {property} in property'
    - 'SRCFG00014: {reason...}'
    - 'One or more configuration errors have prevented the application from starting'
  short_why: []
  brief: [Property missing or invalid, 配置项缺失或无效]
  en:
    title: 'a configuration property is missing or invalid: {property|see the following lines}'
    why: The message comes from Quarkus or its SmallRye Config library, which WildFly also uses. Keycloak is built on Quarkus and can report the same error, for example for an invalid KC_DB.
    fix: Set the property in env (quarkus.datasource.username becomes QUARKUS_DATASOURCE_USERNAME), and check the other properties for typos.
  zh:
    title: '配置属性缺失或无效：{property|见后续几行}'
    why: 该消息来自 Quarkus 或其 SmallRye Config 库（WildFly 也使用该库）。Keycloak 基于 Quarkus，也可能报同样的错误，例如 KC_DB 无效时。
    fix: 在 env 中设置（quarkus.datasource.username 写作 QUARKUS_DATASOURCE_USERNAME），并检查其他设置有无拼写错误。
  samples:
    - 'java.util.NoSuchElementException: SRCFG00014: The config property shop.api.url is required but it could not be found in any config source'
    - 'io.quarkus.runtime.configuration.ConfigurationException: One or more configuration errors have prevented the application from starting. The errors are:'

- id: hibernate-no-dialect
  source: unconfirmed
  severity: warning
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Unable to determine Dialect without JDBC metadata'
    - 'Access to DialectResolutionInfo cannot be null when ''hibernate.dialect'' not set'
  short_why: [2]
  brief: [Cannot query the database, 无法查询数据库]
  en:
    title: Hibernate could not query the database at startup
    why: Hibernate detects the SQL dialect from its first connection, which failed. The URL may be missing or wrong, the password may be wrong, or the database may not be up yet.
    fix: Fix the connection error in the preceding log lines. Setting the dialect manually only hides the problem.
  zh:
    title: Hibernate 启动时无法查询数据库
    why: Hibernate 通过第一个连接检测 SQL 方言，而该连接失败了。可能是 URL 缺失或有误、密码错误，或数据库尚未启动。
    fix: 修复前面日志中的连接错误。手动设置方言只会掩盖问题。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'org.hibernate.HibernateException: Unable to determine Dialect without JDBC metadata (please set ''jakarta.persistence.jdbc.url'' for common cases)'

- id: db-pool-empty
  source: brettwooldridge/HikariCP src/main/java/com/zaxxer/hikari/pool/HikariPool.java
  severity: warning
  site: [pod, external]
  role: generic
  speakers: any
  patterns:
    - 'Connection is not available, request timed out after {time}'
    - 'Exception during pool initialization'
    - 'QueuePool limit of size {size} overflow {overflow} reached, connection timed out'
    - 'Timed out fetching a new connection from the connection pool'
    - 'Timeout acquiring a connection. The pool is probably full'
    - 'could not obtain a connection from the pool within'
    - 'The timeout period elapsed prior to obtaining a connection from the pool'
    - 'PoolTimedOut'
    - 'pool timed out while waiting for an open connection'
  brief: [Connection pool is empty, 连接池没有可用连接]
  en:
    title: no database connection is available from the pool
    why: Slow queries or leaked connections have exhausted the pool, or new connections fail. An error during pool initialization means that the first connection failed.
    fix: Check that the database responds and accepts the credentials. Look for slow queries and unclosed connections before increasing the pool size.
  zh:
    title: 连接池中没有可用的数据库连接
    why: 连接池被慢查询或泄漏的连接占满，或无法建立新连接。连接池初始化时报错，说明第一个连接就失败了。
    fix: 确认数据库有响应并接受该凭据。先排查慢查询和未关闭的连接，再考虑扩大连接池。
  samples:
    - 'HikariPool-1 - Connection is not available, request timed out after 30000ms.'

- id: db-migration-failed
  source: golang-migrate/migrate migrate.go
  severity: critical
  site: [pod]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Migration checksum mismatch for migration version {migration}'
    - 'Validate failed: Migrations have failed validation'
    - 'Detected failed migration to version {migration}'
    - 'Detected resolved migration not applied to database: {migration}'
    - 'but no schema history table'
    - 'Validation Failed: … change sets check sum'
    - 'migrate found failed migrations in the target database'
    - 'Dirty database version {migration}. Fix and force version'
    - 'Can''t locate revision identified by ''{migration}'''
    - 'The `{migration}` migration started at … failed'
    - 'migration {migration} was previously applied but is missing in the resolved migrations'
    - 'migration {migration} was previously applied but has been modified'
    - 'was previously applied but is missing in the resolved migrations'
    - 'was previously applied but has been modified'
    - 'relation "{table}" already exists'
    - 'migration {migration} failed'
    - 'The database schema is not empty'
  unless:
    - 'already exists, skipping'
  en:
    title: the database migration or schema change failed
    why: 'Usually the migration history does not match the application: a migration was edited, removed, added out of order or failed partway, or the schema was created by another tool.'
    fix: Restore any edited or removed migration. For a failed one, back up the database, repair the schema manually, then update the history (`flyway repair`, `migrate force`).
  zh:
    title: 数据库迁移或 schema 变更失败
    why: 通常是迁移记录与应用不一致：某个迁移被修改、删除、未按顺序添加或中途失败，或 schema 由其他工具创建。
    fix: 恢复被修改或删除的迁移。对于失败的迁移，先备份数据库，手动修复 schema，再更新记录（`flyway repair`、`migrate force`）。
  samples:
    - 'Migration checksum mismatch for migration version 12'

- id: db-migration-locked
  source: knex/knex lib/migrations/migrate/Migrator.js
  severity: warning
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Could not acquire change log lock'
    - 'Waiting for changelog lock'
    - 'Migration table is already locked'
  brief: [Migration lock is held, 迁移锁被占用]
  en:
    title: the database migration lock is held by another process
    why: Either another replica is running a migration, or a pod was killed mid-migration and left a stale lock.
    fix: Wait until no pod is running a migration. If the lock remains, release it (`liquibase releaseLocks`, `knex migrate:unlock`).
  zh:
    title: 数据库迁移锁被另一个进程占用
    why: 要么另一个副本正在迁移，要么某个 Pod 中途被终止而留下了锁。
    fix: 等到没有 Pod 在迁移。如果锁仍存在，将其释放（`liquibase releaseLocks`、`knex migrate:unlock`）。
  next:
    - kubectl get pods{all}
  samples:
    - 'liquibase.exception.LockException: Could not acquire change log lock.  Currently locked by web-1 (10.244.1.7) since 11/2/26, 8:09 AM'

- id: db-release-too-old
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - '{database} {needed} or later is required (found {have})'
    - 'Unsupported Database: {database} {have}'
  en:
    title: 'the application does not support {database} {have}'
    why: The database version is too old or too new, or support for this database is not installed.
    fix: Use an application version that supports this database or, if the database is too old, back it up and upgrade it. Flyway 10 and later also need a separate module for most databases.
  zh:
    title: 程序不支持 {database} {have}
    why: 数据库版本过旧或过新，或未安装对该数据库的支持。
    fix: 使用支持该数据库的应用版本；如果数据库过旧，也可备份后升级。Flyway 10 及以上版本对多数数据库还需要单独的模块。
  samples:
    - 'django.db.utils.NotSupportedError: PostgreSQL 13 or later is required (found 12.9).'

# Node.js, npm, TypeScript.

- id: nextcloud-version-jump
  source: nextcloud/docker docker-entrypoint.sh
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Can''t start Nextcloud because upgrading from {old} to {new} is not supported'
    - 'Can''t start Nextcloud because the version of the data ({old}) is higher than the docker image version ({new})'
  en:
    title: 'Nextcloud cannot switch from version {old} to {new}'
    why: Nextcloud upgrades one major version at a time and does not support downgrades.
    fix: 'Upgrade the image one major version at a time from {old}, starting Nextcloud at each step. If the image is older than the data, use version {old}.'
  zh:
    title: 'Nextcloud 无法从 {old} 版本切换到 {new}'
    why: Nextcloud 每次只能升级一个主版本，且不支持降级。
    fix: 从 {old} 开始，每次将镜像升级一个主版本，并各启动一次。如果镜像比数据旧，请使用 {old} 版本的镜像。
  samples:
    - 'Can''t start Nextcloud because upgrading from 24.0.6.1 to 27.0.2.1 is not supported.'

- id: node-module-missing
  source: nodejs/node lib/internal/modules/cjs/loader.js
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Cannot find module ''{module}'''
    - 'Cannot find package ''{module}'' imported from'
    - 'Error: Cannot find module {module}'
    - 'Module not found: Error: Can''t resolve ''{module}'''
    - 'error TS2307: Cannot find module ''{module}'''
  short_why: [1, 2]
  brief: [Module not found, 找不到模块]
  en:
    title: 'cannot find the JavaScript or TypeScript module {module}'
    why: For a path, the file is misnamed, missing from the image or hidden by a volume. For a package name, the package is usually not installed; it may be listed only in devDependencies. TS2307 can also mean missing type declarations.
    fix: For a path, correct the command or the COPY and build steps. For a package, move it to dependencies and install it in the image.
  zh:
    title: '找不到 JavaScript 或 TypeScript 模块 {module}'
    why: 如果是路径，说明文件名有误、镜像中没有该文件，或被卷遮住。如果是包名，通常是没有安装，可能只列在 devDependencies 中。TS2307 也可能表示缺少类型声明。
    fix: 路径：修正命令，或 Dockerfile 的 COPY 和构建步骤。包名：把它移到 dependencies，并在镜像中安装。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: Cannot find module ''/app/server.js'''
    - 'Error [ERR_MODULE_NOT_FOUND]: Cannot find package ''express'' imported from /app/index.js'

- id: node-heap-full
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'JavaScript heap out of memory'
    - 'Ineffective mark-compacts near heap limit'
  en:
    title: Node.js ran out of heap memory
    why: V8 has its own heap limit, which may be lower than the container's memory limit.
    fix: Set --max-old-space-size (in MiB) in NODE_OPTIONS to about three quarters of the container's memory limit. If usage keeps growing, check for a leak.
  zh:
    title: Node.js 的堆内存已用尽
    why: V8 有自己的上限，可能低于容器的内存上限。
    fix: 在 NODE_OPTIONS 中把 --max-old-space-size（单位 MiB）设为容器内存上限的约四分之三。如果占用只增不减，排查内存泄漏。
  next:
    - kubectl describe {object}
  samples:
    - 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory'

- id: node-module-type
  source: nodejs/node lib/internal/modules/cjs/loader.js; nodejs/node lib/internal/modules/esm/module_job.js
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Cannot use import statement outside a module'
    - 'Error [ERR_REQUIRE_ESM]: require() of ES Module {file}'
    - 'exports is not defined in ES module scope'
    - 'require is not defined in ES module scope'
    - 'Unknown file extension ".ts" for {file}'
    - 'Unexpected token ''export'''
    - 'Unexpected token ''import'''
  brief: [Wrong module type, 模块类型不对]
  en:
    title: Node.js loaded a file as the wrong module type
    why: ES module code is running as CommonJS or vice versa, or TypeScript is running without being compiled.
    fix: Run the compiled file (such as dist/main.js), and set "type" in package.json to match the code.
  zh:
    title: Node.js 把文件当成了错误的模块类型
    why: ES 模块代码按 CommonJS 运行（或相反），或 TypeScript 未经编译就运行。
    fix: 运行编译后的文件（如 dist/main.js），并让 package.json 中的 "type" 与代码一致。
  samples:
    - 'SyntaxError: Cannot use import statement outside a module'

- id: node-build-missing
  source: npm/cli lib/commands/run.js
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Could not find a production build in the ''{directory}'' directory'
    - 'Could not read package.json: {reason...}'
    - 'npm error Missing script: "{script}"'
    - 'npm ERR! Missing script: "{script}"'
    - 'npm ERR! missing script: {script}'
    - 'Couldn''t find a package.json file in "{directory}"'
    - 'error Command "{script}" not found'
  brief: [Script missing or unreadable, 脚本缺失或不可读]
  en:
    title: 'the Node.js command failed because {script|package.json or the build output} is missing or unreadable'
    why: npm, Yarn or Next.js ran in a directory that lacks a readable package.json, the requested script or a production build.
    fix: Run the build in the Dockerfile, copy its output into the final stage, and check WORKDIR and the script name.
  zh:
    title: 'Node.js 命令失败：{script|package.json 或构建产物} 缺失或不可读'
    why: npm、Yarn 或 Next.js 的运行目录中缺少可读的 package.json、所需脚本或生产构建产物。
    fix: 在 Dockerfile 中执行构建，把产物复制到最终阶段，并检查 WORKDIR 和脚本名。
  samples:
    - 'npm error Missing script: "start"'
    - 'Error: Could not find a production build in the ''.next'' directory. Try building your app with ''next build'' before starting the production server.'

- id: npm-install-conflict
  source: npm/cli lib/commands/ci.js
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'npm ERR! code ERESOLVE'
    - 'npm error code ERESOLVE'
    - 'unable to resolve dependency tree'
    - 'can only install packages when your package.json and package-lock.json'
    - 'Your lockfile needs to be updated, but yarn was run with'
    - 'ERR_PNPM_OUTDATED_LOCKFILE'
    - 'The engine "node" is incompatible with this module. Expected version "{version}"'
  en:
    title: package installation failed because of a version conflict
    why: package.json and the lock file are out of sync, peer dependencies conflict, or the Node.js version is not supported.
    fix: Run the install locally with the image's Node.js version, resolve any conflicts, and commit the updated lock file.
  zh:
    title: 版本冲突导致软件包安装失败
    why: package.json 与锁文件不同步、peer 依赖冲突，或 Node.js 版本不受支持。
    fix: 在本地用与镜像相同的 Node.js 版本安装，解决冲突后提交更新的锁文件。
  samples:
    - 'npm error code ERESOLVE'
    - 'npm error `npm ci` can only install packages when your package.json and package-lock.json or npm-shrinkwrap.json are in sync.'

- id: package-unavailable
  source: pypa/pip src/pip/_internal/index/package_finder.py; Debian/apt apt-pkg/cacheset.cc
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - '{package} is not in this registry'
    - 'No matching version found for {package}'
    - 'No matching distribution found for {package}'
    - 'Could not find a version that satisfies the requirement {package}'
    - 'Unable to locate package {package}'
    - '{package} has no installation candidate'
    - '{package}: invalid version: unknown revision'
  brief: [Package not found, 找不到软件包]
  en:
    title: 'the package {package} or its requested version was not found'
    why: The name or version is wrong, the package requires a different Python or Node.js version, or its registry is not configured or unreachable.
    fix: Check the preceding lines for network errors. Correct the name and version, or configure the private registry and its credentials. With apt, run `apt-get update` first.
  zh:
    title: '找不到软件包 {package} 或所需的版本'
    why: 名称或版本有误，该包需要其他 Python 或 Node.js 版本，或其仓库未配置、不可达。
    fix: 检查前面几行有无网络错误。修正名称和版本，或配置私有仓库及其凭据。使用 apt 时，先执行 `apt-get update`。
  samples:
    - 'ERROR: No matching distribution found for shop-client==1.2.3'

- id: kubernetes-repository-gone
  source: https://github.com/kubernetes/release/issues/3485
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - '{host}.kubernetes.io kubernetes-xenial'
    - 'packages.cloud.google.com/apt kubernetes-xenial'
    - 'packages.cloud.google.com/apt/dists/kubernetes-xenial'
    - 'packages.cloud.google.com/yum/repos/kubernetes'
  en:
    title: the legacy Kubernetes package repository has been removed
    why: The Kubernetes repositories at apt.kubernetes.io, yum.kubernetes.io and packages.cloud.google.com were removed in 2024.
    fix: Switch to pkgs.k8s.io, which has a separate repository for each minor version, such as https://pkgs.k8s.io/core:/stable:/v1.35/deb/.
  zh:
    title: Kubernetes 旧的软件包仓库已不存在
    why: apt.kubernetes.io、yum.kubernetes.io 和 packages.cloud.google.com 中的 Kubernetes 仓库已于 2024 年关闭。
    fix: 改用 pkgs.k8s.io，其中每个次要版本有单独的仓库，例如 https://pkgs.k8s.io/core:/stable:/v1.35/deb/。
  next:
    - node: grep -rl kubernetes /etc/apt/sources.list.d /etc/yum.repos.d
      en: which files refer to the old repository
      zh: 哪些文件引用了旧仓库
  samples:
    - 'E: The repository ''https://apt.kubernetes.io kubernetes-xenial Release'' does not have a Release file.'

- id: package-key-missing
  source: Debian/apt methods/gpgv.cc
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  matches_info: true
  patterns:
    - 'the public key is not available: NO_PUBKEY {key}'
    - 'The following signatures were invalid: {key...}'
  en:
    title: 'apt cannot verify a repository''s signature: {key}'
    why: Usually the signing key is missing, has expired or has been replaced. BADSIG means that the index does not match its signature, often because of a proxy or stale cache.
    fix: Download the current key according to the repository's instructions, and save it to the signed-by path in the source list. For BADSIG, check the proxy or mirror and run `apt-get update` again.
  zh:
    title: 'apt 无法验证软件源的签名：{key}'
    why: 通常是签名密钥缺失、已过期或已被更换。BADSIG 表示索引与其签名不符，常由代理或过时的缓存导致。
    fix: 按照该仓库的说明重新获取密钥，保存到其源列表中 signed-by 指定的文件。如果是 BADSIG，检查代理或镜像站，再重新执行 `apt-get update`。
  samples:
    - 'The following signatures couldn''t be verified because the public key is not available: NO_PUBKEY 234654DA9A296436'

- id: apt-sources-old
  source: Debian/apt apt-pkg/acquire-item.cc
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'does not have a Release file'
    - 'no longer has a Release file'
    - 'Unable to fetch some archives'
    - 'E: Failed to fetch {address...} 404'
  en:
    title: apt cannot fetch packages from a repository
    why: The package lists are stale (often from a cached image layer), the repository does not support this distribution release, or it is unreachable.
    fix: Use a supported distribution release, or correct the repository URL. In a Dockerfile, run `apt-get update && apt-get install` in a single RUN step.
  zh:
    title: apt 无法从某个软件源获取软件包
    why: 软件包列表已过时（常因镜像层缓存）、该软件源不支持此发行版版本，或软件源不可达。
    fix: 使用仍受支持的发行版版本，或修正软件源 URL。在 Dockerfile 中，把 `apt-get update && apt-get install` 写在同一个 RUN 步骤中。
  samples:
    - 'E: The repository ''http://deb.debian.org/debian buster Release'' does not have a Release file.'

- id: program-ended
  source: apache/kafka core/src/main/scala/kafka/Kafka.scala
  severity: info
  site: [pod]
  role: outcome
  speakers: [pod, controller, tool, installer]
  tags: [exit]
  patterns:
    - 'npm ERR! code ELIFECYCLE'
    - 'npm error Lifecycle script `{script}` failed with error'
    - 'npm ERR! errno 1'
    - 'npm error command failed'
    - 'npm error signal SIGTERM'
    - 'npm ERR! signal SIGTERM'
    - 'error Command failed with exit code {code}.'
    - 'ERR_PNPM_RECURSIVE_RUN_FIRST_FAIL'
    - 'Application run failed'
    - 'Exiting Kafka due to fatal exception'
    - '[Server] Aborting'
    - 'BOOT FAILED'
    - 'The process ''{script}'' failed with exit code'
    - 'Process completed with exit code {code}'
    - 'did not complete successfully: exit code'
    - 'script returned exit code {code}'
    - 'waiting for process to exit: exit status'
    - 'process exited: exit status {code}'
    - 'process exited before'
    - 'caught signal (SIGTERM)'
    - 'service will shutdown in max {time} seconds'
    - 'Engine core initialization failed'
    - 'EngineCore failed to start'
    - 'EngineCore encountered a fatal error'
    - 'WorkerProc failed to start'
    - 'WorkerProc initialization failed'
    - 'exitCode: {code} terminated message'
    - 'ERROR: Job failed: command terminated with exit code {code}'
    - 'exit code 143'
    - '退出码 143'
  short_why: [2]
  en:
    title: the process exited or was stopped
    why: This line does not give the cause. In a pod, SIGTERM usually comes from Kubernetes, for example during a rollout or after a failed liveness probe.
    fix: Check the surrounding log lines. If npm starts the application, run `node` directly so that it receives signals.
  zh:
    title: 进程已退出或被停止
    why: 这一行没有说明原因。在 Pod 中，SIGTERM 通常来自 Kubernetes，例如滚动更新或存活探针失败。
    fix: 查看前后的日志。如果程序由 npm 启动，建议改为直接启动 `node`，程序才能自己收到信号。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'npm ERR! code ELIFECYCLE'
    - 'RuntimeError: Engine core initialization failed. See root cause above.'

- id: build-step-failed
  source: moby/moby daemon/builder/dockerfile/dispatchers.go
  severity: warning
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed to solve: process {command...} did not complete successfully: exit code: {code}'
    - 'executor failed running {command...}: exit code: {code}'
    - 'The command {command...} returned a non-zero code: {code}'
    - 'error building stage: failed to execute command: {reason...}'
  en:
    title: a RUN step in the Dockerfile failed
    why: The cause is in that step's output, above this line.
    fix: Paste the preceding lines. Build with `--progress=plain` to see the full output.
  zh:
    title: Dockerfile 中的某个 RUN 步骤失败
    why: 原因在上方该步骤的输出中。
    fix: 请粘贴上方的几行。用 `--progress=plain` 构建可看到完整输出。
  samples:
    - 'ERROR: failed to solve: process "/bin/sh -c npm run build" did not complete successfully: exit code: 1'

- id: build-file-missing
  source: moby/moby daemon/builder/dockerfile/copy.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'failed to read dockerfile: open {file}: no such file'
    - 'failed to compute cache key: … "{file}": not found'
    - 'failed to calculate checksum of ref … "{file}": not found'
    - 'COPY failed: file not found in build context or excluded by .dockerignore: stat {file}: file does not exist'
    - 'unable to prepare context: path "{file}" not found'
  en:
    title: 'the image build cannot find {file}'
    why: COPY reads from the build context, without the files that .dockerignore excludes, or from the stage or image named in --from. Output from an earlier CI job must be passed on as an artifact.
    fix: Correct the path relative to the build context or the --from stage, or use -f to specify the Dockerfile.
  zh:
    title: '构建镜像时找不到 {file}'
    why: COPY 从构建上下文（不含被 .dockerignore 排除的文件）或 --from 指定的阶段、镜像中读取。前一个 CI 作业的产物必须作为制品传递。
    fix: 以构建上下文或 --from 指定的阶段为基准修正路径，或用 -f 指定 Dockerfile。
  samples:
    - 'ERROR: failed to solve: failed to compute cache key: failed to calculate checksum of ref abc::def: "/dist": not found'

- id: build-compiler-missing
  source: pypa/pip src/pip/_internal/operations/build/wheel.py
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Could not build wheels for {package}'
    - 'Failed building wheel for {package}'
    - 'command ''gcc'' failed'
    - 'gyp ERR! {reason...}'
    - 'error: command ''gcc'' failed: No such file or directory'
  en:
    title: 'failed to build {package|a package} from source'
    why: Usually there is no prebuilt binary for this platform (often Alpine or a new Python version), and the image lacks a compiler or header files.
    fix: Check the build output for what is missing, and install the compiler and -dev packages in the build stage. On Alpine, a Debian-based (slim) image may avoid the build.
  zh:
    title: '从源码构建 {package|某个软件包} 失败'
    why: 通常是没有适用于该平台（常见于 Alpine 或较新的 Python）的预编译包，而镜像缺少编译器或头文件。
    fix: 在构建输出中查看缺少什么，并在构建阶段安装编译器和 -dev 软件包。如果用的是 Alpine，改用 Debian（slim）镜像或许无需编译。
  samples:
    - 'ERROR: Could not build wheels for psycopg2, which is required to install pyproject.toml-based projects'

- id: build-tool-older
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'go.mod requires go >= {version}'
    - 'invalid target release: {version}'
    - 'release version {version} not supported'
  en:
    title: the build image's toolchain does not support the required version
    why: The code usually requires a newer Go or Java version than the image provides.
    fix: Use a build image with the required version.
  zh:
    title: 构建镜像的工具链不支持所需版本
    why: 通常是代码要求的 Go 或 Java 版本比镜像中的新。
    fix: 使用包含所需版本的构建镜像。
  samples:
    - 'go: go.mod requires go >= 1.22 (running go 1.20.5; GOTOOLCHAIN=local)'

- id: already-there
  source: unconfirmed
  fallback: true
  severity: info
  role: generic
  speakers: any
  patterns:
    - 'already exists'
    - 'AlreadyExists'
  unless:
    - 'skipping'
  en:
    title: a resource with that name already exists
    why: An earlier run created it, or two applications use the same name.
    fix: If the existing resource is the intended one, no action is needed. Otherwise, use a different name, or delete it if its data is no longer needed.
  zh:
    title: 同名资源已存在
    why: 由之前的运行创建，或者两个程序使用了相同的名称。
    fix: 如果现有资源正是所需的，无需处理。否则换一个名称，或在确认不再需要其数据后删除。
  variants:
    - when: {speakers: [tool, installer]}
      en:
        title: the command failed because an object with that name already exists
        why: 'An earlier run created it, or it belongs to another release or tool.'
        fix: Check who owns the existing object. Have this tool adopt it, use a different name, or delete it if it is unused. Then rerun the command.
      zh:
        title: '同名对象已存在，命令因此中止'
        why: 它由之前的运行创建，或属于其他 release 或工具。
        fix: 查明现有对象的归属；交由该工具接管、换一个名称，或在确认无人使用后删除，然后重新执行命令。
    - when: {contains: [upgrade failed, installation failed, unable to continue, error from server]}
      en:
        title: the command failed because an object with that name already exists
        why: 'An earlier run created it, or it belongs to another release or tool.'
        fix: Check who owns the existing object. Have this tool adopt it, use a different name, or delete it if it is unused. Then rerun the command.
      zh:
        title: '同名对象已存在，命令因此中止'
        why: 它由之前的运行创建，或属于其他 release 或工具。
        fix: 查明现有对象的归属；交由该工具接管、换一个名称，或在确认无人使用后删除，然后重新执行命令。
  samples:
    - 'Error while executing topic command : Topic ''orders'' already exists.'

- id: cancelled-from-outside
  source: unconfirmed
  severity: info
  role: generic
  speakers: any
  patterns:
    - 'context canceled'
    - 'context cancelled'
    - 'The operation was canceled'
  en:
    title: the operation was canceled
    why: Usually the client disconnected or timed out, another step failed first, or the process was shutting down.
    fix: Check earlier log lines or the caller's log for the cause.
  zh:
    title: 操作已取消
    why: 通常是客户端已断开或超时、另一个步骤先失败，或进程正在关闭。
    fix: 在更早的日志或调用方的日志中查找原因。
  samples:
    - 'setting volume permissions: context canceled'

- id: node-openssl-old-hash
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'error:0308010C:digital envelope routines'
    - 'ERR_OSSL_EVP_UNSUPPORTED'
  en:
    title: OpenSSL 3 rejected an algorithm that is not enabled
    why: OpenSSL 3, used by Node.js 17 and later, disables legacy algorithms such as the MD4 hash used by webpack 4 and the RC2 cipher in old PKCS#12 files.
    fix: Upgrade webpack or the framework, or re-export the PKCS#12 file with a current cipher. As a workaround in Node.js, set NODE_OPTIONS=--openssl-legacy-provider, which re-enables weak algorithms.
  zh:
    title: OpenSSL 3 拒绝使用未启用的算法
    why: OpenSSL 3（Node.js 17 及以上版本使用）默认禁用旧算法，例如 webpack 4 使用的 MD4 哈希和旧 PKCS#12 文件中的 RC2 加密。
    fix: 升级 webpack 或框架，或用较新的加密算法重新导出 PKCS#12 文件。对于 Node.js，也可临时设置 NODE_OPTIONS=--openssl-legacy-provider，但这会重新启用弱算法。
  samples:
    - 'Error: error:0308010C:digital envelope routines::unsupported'

- id: node-release-older
  source: npm/cli lib/utils/error-message.js
  severity: critical
  site: [pod]
  role: cause
  tags: [guesses]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'notsup Unsupported engine'
    - 'engine Unsupported engine'
    - 'EBADENGINE'
    - 'fetch is not defined'
  en:
    title: the application or a package probably requires a different Node.js or npm version
    why: The message or the engines field in package.json gives the required version. The built-in fetch requires Node.js 18 or later, and Jest's jsdom environment lacks it in any version.
    fix: Use a node image with the required version in the Dockerfile.
  zh:
    title: 应用或某个软件包很可能需要其他 Node.js 或 npm 版本
    why: 消息或 package.json 的 engines 字段给出了所需版本。内置的 fetch 需要 Node.js 18 及以上版本；Jest 的 jsdom 环境在任何版本下都没有 fetch。
    fix: 在 Dockerfile 中使用所需版本的 node 镜像。
  samples:
    - 'ReferenceError: fetch is not defined'

- id: node-release-older-warning
  source: unconfirmed
  severity: info
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'npm warn EBADENGINE Unsupported engine'
    - 'npm warn EBADENGINE'
    - 'npm warn notsup Unsupported engine'
  en:
    title: a package requires a different Node.js or npm version
    why: This is only a warning. Installation continues, but the package may fail at run time.
    fix: Compare the required and current versions in the warning, and use a node image with the required version.
  zh:
    title: 某个软件包要求其他 Node.js 或 npm 版本
    why: 这只是警告。安装会继续，但该软件包可能在运行时出错。
    fix: 对照警告中的所需版本和当前版本，改用所需版本的 node 镜像。
  samples:
    - 'npm warn EBADENGINE Unsupported engine {'

- id: prisma-engine-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Prisma Client could not locate the Query Engine for runtime "{runtime}"'
    - '@prisma/client did not initialize yet'
    - 'Unable to require(`{file}`). The Prisma engines do not seem to be compatible with your system'
  en:
    title: Prisma Client cannot load its generated client or query engine
    why: Usually `prisma generate` was not run or ran on a different platform, or its output was not copied into the image or bundle. With a custom output path, importing @prisma/client can fail too. The engine depends on the distribution and OpenSSL version.
    fix: Run `prisma generate` in the Dockerfile, ship its output, and import the client from that path. For engine errors, install openssl and add the image's target to binaryTargets in schema.prisma.
  zh:
    title: Prisma Client 无法加载生成的客户端或查询引擎
    why: 通常是 `prisma generate` 没有执行或在其他平台上执行，或其输出没有复制到镜像或打包产物中。设置了自定义 output 路径时，导入 @prisma/client 也可能失败。引擎取决于发行版和 OpenSSL 版本。
    fix: 在 Dockerfile 中执行 `prisma generate`，把输出放入镜像，并从该路径导入客户端。如果是引擎错误，安装 openssl，并把镜像平台加入 schema.prisma 的 binaryTargets。
  samples:
    - 'PrismaClientInitializationError: Prisma Client could not locate the Query Engine for runtime "linux-musl-openssl-3.0.x".'

- id: node-exception
  source: nodejs/node lib/internal/process/promises.js
  severity: critical
  site: [pod]
  role: generic
  speakers: any
  patterns:
    - 'UnhandledPromiseRejection'
    - 'Uncaught TypeError: {reason...}'
    - 'TypeError: Cannot read properties of undefined (reading ''{property}'')'
    - 'TypeError: Cannot read property ''{property}'' of undefined'
  short_why: [2]
  en:
    title: the application threw an error
    why: The stack trace shows where the error occurred. An undefined value often comes from a missing setting or unexpected input.
    fix: Find the failing line in the stack trace, and check that the pod provides the settings it reads.
  zh:
    title: 应用抛出了错误
    why: 堆栈会显示出错的位置。值为 undefined 时，往往是缺少某项设置或输入不符合预期。
    fix: 在堆栈中找到出错的行，并确认 Pod 提供了该行读取的设置。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'TypeError: Cannot read properties of undefined (reading ''split'')'

# Python, Django, gunicorn, Celery.

- id: airflow-provider-skipped
  source: unconfirmed
  severity: harmless
  role: noise
  speakers: [pod, controller, tool, installer]
  patterns: 'Exception when importing ''{class}'' from ''{package}'' package'
  samples:
    - 'WARNING - Exception when importing ''airflow.providers.example.hooks.store.StoreHook'' from ''apache-airflow-providers-example'' package: No module named ''store'''

- id: python-module-missing
  source: python/cpython Lib/runpy.py
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'No module named ''{module}'''
    - 'No module named {module}'
    - 'Error loading {module} module: No module named'
    - 'Error loading {module} or psycopg module'
  en:
    title: 'Python cannot find the module {module}'
    why: The module is not installed for this interpreter, was moved in a different package version, or is not on the import path.
    fix: Add the package to requirements.txt or pyproject.toml with a pinned version and rebuild the image. For your own modules, correct WORKDIR or PYTHONPATH.
  zh:
    title: 'Python 找不到模块 {module}'
    why: 当前解释器未安装该模块、该模块在其他版本的软件包中已被移动，或不在导入路径中。
    fix: 把软件包以固定版本加入 requirements.txt 或 pyproject.toml，重新构建镜像。如果是自己的模块，修正 WORKDIR 或 PYTHONPATH。
  samples:
    - 'ModuleNotFoundError: No module named ''requests'''

- id: python-name-missing
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'cannot import name ''{symbol}'' from ''{module}'''
    - 'module ''{module}'' has no attribute ''{symbol}'''
  en:
    title: 'the Python module {module} has no attribute {symbol}'
    why: Usually a dependency is a different version than expected. A local file with the same name or a circular import can also cause this.
    fix: 'Pin the package that provides {module} to the last working version in requirements.txt or a lock file, and rebuild the image.'
  zh:
    title: 'Python 模块 {module} 中没有 {symbol}'
    why: 通常是某个依赖的版本与预期不同。同名的本地文件或循环导入也会导致此错误。
    fix: '在 requirements.txt 或锁文件中，把提供 {module} 的软件包固定到上一个正常的版本，然后重新构建镜像。'
  samples:
    - 'ImportError: cannot import name ''url_quote'' from ''werkzeug.urls'' (/usr/local/lib/python3.11/site-packages/werkzeug/urls.py)'

- id: python-settings-invalid
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'validation error for {symbol}'
    - 'validation errors for {symbol}'
    - 'ZodError'
    - 'Invalid environment variables'
    - 'Config validation error'
  unless:
    - 'pull'
    - 'certificate'
  en:
    title: 'validation failed for {symbol|the application''s settings or input}'
    why: The following lines list each invalid or missing field.
    fix: For settings, define those fields as environment variables in the container. For request data, correct the input.
  zh:
    title: '{symbol|应用的设置或输入} 未通过校验'
    why: 后面几行列出了每个无效或缺失的字段。
    fix: 如果是设置，在容器中把这些字段定义为环境变量；如果是请求数据，修正输入。
  next:
    - kubectl describe {object}
  samples:
    - 'pydantic_core._pydantic_core.ValidationError: 1 validation error for Settings'
    - '❌ Invalid environment variables: { SESSION_SECRET: [ Required ] }'

- id: web-framework-key-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'The SECRET_KEY setting must not be empty'
    - 'settings are not configured. You must either define the environment variable {variable}'
    - 'Set the {variable} environment variable … ImproperlyConfigured'
    - 'RuntimeError: A secret key is required'
    - 'No application encryption key has been specified'
    - 'Missing `secret_key_base` for ''{environment}'' environment'
    - 'Missing encryption key to decrypt file with'
  en:
    title: 'the web framework is missing {variable|its secret key}'
    why: Usually the variable is empty or not defined in the pod. It may also be set but not read by the application's settings, or hidden by a cached configuration.
    fix: Set the variable in the container. Store keys such as SECRET_KEY, SECRET_KEY_BASE, RAILS_MASTER_KEY or APP_KEY in a Secret.
  zh:
    title: 'Web 框架缺少 {variable|密钥}'
    why: 通常是该变量为空，或没有在 Pod 中定义。也可能已经设置，但应用的配置没有读取它，或仍在使用缓存的配置。
    fix: 在容器中设置该变量。SECRET_KEY、SECRET_KEY_BASE、RAILS_MASTER_KEY、APP_KEY 等密钥应存放在 Secret 中。
  next:
    - kubectl describe {object}
  samples:
    - 'django.core.exceptions.ImproperlyConfigured: The SECRET_KEY setting must not be empty.'
    - 'ArgumentError: Missing `secret_key_base` for ''production'' environment, set this string with `bin/rails credentials:edit`'

- id: host-header-refused
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Invalid HTTP_HOST header: ''{host}'''
    - 'DisallowedHost'
    - 'Blocked hosts: {host}'
    - 'Blocked host: {host}'
    - 'Invalid Host header'
  brief: [Host header is rejected, Host 头被拒绝]
  en:
    title: 'the web framework rejected a request for {host|a host that is not allowed}'
    why: The Host header is not on the allowlist. Probes and load balancers often send the pod's IP address as the host.
    fix: Add the name to ALLOWED_HOSTS (Django), config.hosts (Rails) or your framework's equivalent, but only if it is yours. For probes, set a Host header under httpHeaders.
  zh:
    title: 'Web 框架拒绝了对 {host|未获允许的主机} 的请求'
    why: Host 请求头不在允许列表中。探针和负载均衡器常以 Pod 的 IP 地址作为 Host。
    fix: 仅当该名称属于你时，才把它加入 ALLOWED_HOSTS（Django）、config.hosts（Rails）或所用框架的对应设置。对于探针，在 httpHeaders 中设置 Host。
  samples:
    - 'Invalid HTTP_HOST header: ''10.244.1.7:8000''. You may need to add ''10.244.1.7'' to ALLOWED_HOSTS.'

- id: migrations-pending
  source: unconfirmed
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'You need to initialize the database'
    - 'unapplied migration(s)'
    - 'ActiveRecord::PendingMigrationError'
    - 'Migrations are pending'
    - 'There are still unapplied migrations after'
    - 'New migrations available; run'
    - 'Database needs bootstrapping'
  en:
    title: the database has unapplied migrations
    why: This version's migrations have not been run on the database in use, so queries that need new tables or columns will fail. The application may also be connected to the wrong database.
    fix: 'Run the migrations in a Job or init container before the rollout: `manage.py migrate`, `rails db:migrate`, `airflow db migrate`, `kong migrations bootstrap` or `up`.'
  zh:
    title: 数据库有尚未执行的迁移
    why: 当前使用的数据库尚未执行该版本的迁移，访问新表和新列的查询会失败。应用也可能连接了错误的数据库。
    fix: 在发布前以 Job 或 Init 容器执行迁移：`manage.py migrate`、`rails db:migrate`、`airflow db migrate`、`kong migrations bootstrap` 或 `up`。
  samples:
    - 'You have 3 unapplied migration(s). Your project may not work properly until you apply the migrations for app(s): shop.'
    - 'TimeoutError: There are still unapplied migrations after 60 seconds'

- id: worker-timeout
  source: benoitc/gunicorn gunicorn/arbiter.py
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'WORKER TIMEOUT (pid:{pid})'
    - 'Timeout reached for worker, killing it'
  en:
    title: a server worker timed out and was killed
    why: The worker was unresponsive for too long (in Gunicorn, --timeout, 30 seconds by default), often because of a slow database or API call, a slow startup or too little CPU.
    fix: Find the slow call, and raise the CPU limit if the container is throttled. Raise --timeout only if these requests are expected to be slow.
  zh:
    title: 服务器的工作进程超时并被终止
    why: 工作进程无响应的时间过长（Gunicorn 中为 --timeout，默认 30 秒），常见原因是数据库或 API 调用缓慢、启动缓慢或 CPU 不足。
    fix: 找出缓慢的调用；如果容器被限流，调高 CPU 上限。只有这些请求本来就耗时较长时，才调高 --timeout。
  next:
    - run: kubectl top pod {pod}
      en: CPU and memory usage
      zh: 内存和 CPU 的占用情况
  samples:
    - '[2026-11-02 08:09:10 +0000] [1] [CRITICAL] WORKER TIMEOUT (pid:12)'

- id: airflow-webserver-late
  source: https://github.com/apache/airflow/issues/10964
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns: 'No response from gunicorn master within {seconds} seconds'
  en:
    title: 'the Airflow webserver did not respond within {seconds} seconds'
    why: The webserver may have too little CPU or memory, or its database may be slow.
    fix: Increase its CPU and memory, or set AIRFLOW__WEBSERVER__WORKERS to 2. To allow more time, raise AIRFLOW__WEBSERVER__WEB_SERVER_MASTER_TIMEOUT.
  zh:
    title: 'Airflow webserver 未能在 {seconds} 秒内响应'
    why: webserver 可能 CPU 或内存不足，或其数据库缓慢。
    fix: 增加 CPU 和内存，或将 AIRFLOW__WEBSERVER__WORKERS 设为 2。如需放宽时限，调高 AIRFLOW__WEBSERVER__WEB_SERVER_MASTER_TIMEOUT。
  next:
    - kubectl top pod {pod}
  samples: '[2021-06-24 13:02:10,551] {webserver_command.py:430} ERROR - No response from gunicorn master within 120 seconds'

- id: airflow-dag-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Dag ''{dag}'' could not be found; either it does not exist or it failed to parse'
    - 'dag_id could not be found: {dag}'
  en:
    title: 'Airflow cannot find the DAG {dag}'
    why: The DAG ID is wrong, the DAG files are not available in this pod (through git-sync, a volume or the image), or the file fails to parse.
    fix: Use the same DAGs and image for the workers and the scheduler, then run `airflow dags list-import-errors`.
  zh:
    title: 'Airflow 找不到 DAG {dag}'
    why: DAG ID 有误、该 Pod 中没有 DAG 文件（来自 git-sync、卷或镜像），或文件解析失败。
    fix: 让 worker 使用与 scheduler 相同的 DAG 和镜像，再执行 `airflow dags list-import-errors`。
  samples:
    - 'airflow.exceptions.AirflowException: Dag ''etl'' could not be found; either it does not exist or it failed to parse.'

- id: airflow-scheduler-silent
  source: unconfirmed
  severity: critical
  role: state
  speakers: [pod, controller, tool, installer]
  patterns: 'The scheduler does not appear to be running'
  en:
    title: the Airflow scheduler has stopped sending heartbeats
    why: The scheduler has exited, is stuck, or cannot reach the database.
    fix: Check the scheduler pod's log.
  zh:
    title: Airflow scheduler 已停止发送心跳
    why: scheduler 已退出或卡住，或无法连接数据库。
    fix: 查看 scheduler Pod 的日志。
  next:
    - kubectl get pods{all}
  samples: 'The scheduler does not appear to be running. Last heartbeat was received 5 minutes ago.'

- id: airflow-log-gone
  source: unconfirmed
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Could not read served logs'
    - 'Failed to fetch log file from worker'
  en:
    title: Airflow cannot fetch the task log from the worker
    why: The worker is gone or unreachable; with the KubernetesExecutor, the pod is usually deleted when the task finishes. A 403 usually means that the components' secret keys or clocks differ.
    fix: Store logs on a volume or in object storage (remote_logging). For a 403, set the same secret_key on all components.
  zh:
    title: Airflow 无法从 worker 获取任务日志
    why: worker 已不存在或不可达；使用 KubernetesExecutor 时，Pod 通常在任务结束后被删除。403 通常表示各组件的 secret_key 或时钟不一致。
    fix: 将日志保存到卷或对象存储（remote_logging）。出现 403 时，为所有组件设置相同的 secret_key。
  samples: 'Could not read served logs: Client error ''403 FORBIDDEN'' for url ''http://10.244.1.9:8793/log/etl'''

- id: airflow-fernet-key
  source: pyca/cryptography src/cryptography/fernet.py
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Fernet key must be 32 url-safe base64-encoded bytes'
    - 'fernet.InvalidToken'
  en:
    title: the Fernet key is invalid or cannot decrypt the stored data
    why: The key is malformed or differs from the one used for encryption. Unless a key is set, each new installation of the Airflow chart generates one.
    fix: Restore the original key (AIRFLOW__CORE__FERNET_KEY in Airflow), or re-create the connections.
  zh:
    title: Fernet 密钥无效，或无法解密已保存的数据
    why: 密钥格式有误，或与加密时使用的不同。如果没有设置密钥，每次全新安装 Airflow Chart 都会生成新密钥。
    fix: 恢复原来的密钥（Airflow 中为 AIRFLOW__CORE__FERNET_KEY），或重新创建连接。
  samples: 'cryptography.fernet.InvalidToken'

- id: worker-killed
  source: benoitc/gunicorn gunicorn/arbiter.py
  severity: critical
  role: generic
  tags: [guesses]
  speakers: any
  patterns:
    - 'was sent SIGKILL! Perhaps out of memory?'
    - 'Worker exited prematurely: signal 9 (SIGKILL)'
    - 'line {line}: {pid} Killed'
    - '^Killed'
    - 'WorkerLostError'
  short_why: [2]
  brief: [Probably out of memory, 很可能是内存耗尽]
  en:
    title: a process in the container was killed, probably because it ran out of memory
    why: The parent process or shell reported the kill. A timeout, crash or shutdown can also be the cause. If the main process keeps running, the pod may not show OOMKilled.
    fix: Check the memory usage. If it reaches the limit, raise the limit or run fewer workers. For Celery, lower --concurrency or set --max-memory-per-child.
  zh:
    title: 容器中的一个进程被强制终止，很可能是内存不足
    why: 父进程或 shell 报告了此次终止。原因也可能是超时、崩溃或关闭。如果主进程继续运行，Pod 可能不会显示 OOMKilled。
    fix: 检查内存用量。如果达到上限，调高上限或减少工作进程数。对于 Celery，降低 --concurrency 或设置 --max-memory-per-child。
  next:
    - kubectl describe {object}
  samples:
    - '[ERROR] Worker (pid:12) was sent SIGKILL! Perhaps out of memory?'
    - 'Killed'

- id: worker-died
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Worker {worker} pid {pid} died, exit code: {code}'
  short_why: [1, 2]
  en:
    title: 'a worker process died with exit code {code}'
    why: A negative code is a signal number. -9 (SIGKILL) usually means out of memory; -15 (SIGTERM) often follows the failure of another worker.
    fix: Find the first worker error earlier in the log.
  zh:
    title: '一个工作进程退出，退出码为 {code}'
    why: 负数是信号编号。-9（SIGKILL）通常表示内存不足；-15（SIGTERM）常发生在另一个工作进程出错之后。
    fix: 在前面的日志中找到工作进程的第一个错误。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'ERROR 11-23 20:11:02 multiproc_worker_utils.py:120] Worker VllmWorkerProcess pid 143 died, exit code: -15'

- id: python-app-not-loaded
  source: benoitc/gunicorn gunicorn/util.py
  severity: critical
  site: [pod]
  role: outcome
  speakers: [pod, controller, tool, installer]
  superseded_by: [python-module-missing, python-name-missing, python-settings-invalid, python-key-missing]
  patterns:
    - 'Failed to find attribute ''{symbol}'' in ''{module}'''
    - 'Error loading ASGI app. Could not import module "{module}"'
    - 'Error loading ASGI app. Attribute "{symbol}" not found in module "{module}"'
    - 'Could not locate a Flask application'
    - 'Unable to load celery application … The module {module} was not found'
    - 'Unable to load celery application'
    - 'Failed to parse ''{module}'' as an attribute name'
    - 'HaltServer ''Worker failed to boot'
    - 'HaltServer ''App failed to load'
    - 'Reason: Worker failed to boot'
    - 'Reason: App failed to load'
  en:
    title: 'the server cannot load {module|the Python application}'
    why: The module or attribute name in the start command is wrong, or the import or other startup code failed. In that case, the traceback shows the cause.
    fix: Correct the container's command and WORKDIR, or fix the first error in the traceback.
  zh:
    title: '服务器无法加载 {module|Python 应用}'
    why: 启动命令中的模块名或属性名有误，或导入及其他启动代码出错。对于后者，traceback 会显示原因。
    fix: 修正容器的命令和 WORKDIR，或解决 traceback 中的第一个错误。
  next:
    - kubectl describe {object}
  samples:
    - 'gunicorn.errors.HaltServer: <HaltServer ''Worker failed to boot.'' 3>'
    - 'ERROR:    Error loading ASGI app. Could not import module "main".'

- id: celery-broker-unreachable
  source: celery/celery celery/worker/consumer/consumer.py
  severity: warning
  call_label: [cannot connect, 无法连接]
  site: [pod, external]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'consumer: Cannot connect to {broker}: … Trying again in … seconds'
    - 'consumer: Cannot connect to {broker}: … Connection refused.. Trying again'
    - 'kombu.exceptions.OperationalError: {reason...}'
    - 'Connection to broker lost'
  en:
    title: 'Celery cannot connect to {broker|its broker}'
    why: Workers retry automatically by default, but receive no tasks until they reconnect.
    fix: Check that the broker is running, and verify the address and password in the broker URL.
  zh:
    title: 'Celery 无法连接 {broker|消息代理}'
    why: 工作进程默认会自动重试，但在重新连接之前收不到任务。
    fix: 确认代理正在运行，并核对 broker URL 中的地址和密码。
  next:
    - kubectl get pods,svc{all}
  samples:
    - '[ERROR/MainProcess] consumer: Cannot connect to redis://redis:6379/0: Error 111 connecting to redis:6379. Connection refused.. Trying again in 2.00 seconds... (1/100)'

- id: celery-task-unknown
  source: celery/celery celery/worker/consumer/consumer.py
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns: 'Received unregistered task of type ''{task}'''
  en:
    title: 'the task {task} is not registered on the Celery worker'
    why: The sender and the worker run different code, the worker does not import the task's module, or another application shares the queue.
    fix: Deploy the worker and the sender from the same image, and add the module to include or autodiscover_tasks.
  zh:
    title: '任务 {task} 未在 Celery 工作进程中注册'
    why: 发送方与工作进程运行的代码不同、工作进程没有导入该任务的模块，或另一个应用共用了该队列。
    fix: 让工作进程与发送方使用同一镜像，并在 include 或 autodiscover_tasks 中列出该模块。
  samples:
    - 'Received unregistered task of type ''shop.tasks.send_mail''.'

- id: airflow-connection-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'The conn_id `{connection}` isn''t defined'
  en:
    title: 'Airflow cannot find the connection {connection}'
    why: The connection is not defined, is defined only in another pod's environment, or is in a secrets backend that this pod cannot read.
    fix: Add the connection under Admin > Connections, or set an environment variable named AIRFLOW_CONN_ followed by the connection ID in upper case.
  zh:
    title: 'Airflow 找不到连接 {connection}'
    why: 该连接没有定义、只定义在另一个 Pod 的环境变量中，或位于此 Pod 无法读取的密钥后端中。
    fix: 在 Admin > Connections 中添加该连接，或设置名为 AIRFLOW_CONN_ 加大写连接 ID 的环境变量。
  samples:
    - 'airflow.exceptions.AirflowNotFoundException: The conn_id `warehouse` isn''t defined'

- id: gpu-memory-full
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'CUDA out of memory'
    - 'CUDA error: out of memory'
    - 'torch.OutOfMemoryError'
    - 'No available memory for the cache blocks'
    - 'that can be stored in KV cache'
    - 'larger than the available KV cache memory'
  en:
    title: not enough GPU memory
    why: GPU memory is separate from the container's memory limit.
    fix: Reduce the batch size, context length or model size, or use a larger GPU or more GPUs. Check for other processes on the GPU. For vLLM's KV cache, also check whether gpu_memory_utilization is too low.
  zh:
    title: GPU 显存不足
    why: 显存与容器的内存上限无关。
    fix: 减小批次、上下文长度或模型，或改用更大的 GPU 或多块 GPU，并检查是否有其他进程占用。对于 vLLM 的 KV 缓存，还要检查 gpu_memory_utilization 是否过低。
  next:
    - run: kubectl exec {pod} -- nvidia-smi
      en: GPU memory usage by process
      zh: 各进程的显存用量
  samples:
    - 'torch.OutOfMemoryError: CUDA out of memory. Tried to allocate 2.00 GiB.'
    - 'ValueError: The model''s max seq len (131072) is larger than the maximum number of tokens that can be stored in KV cache (60000).'

- id: gpu-call-failed
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'CUDA error: {reason...}'
    - 'CUDA runtime error: {reason...}'
    - 'CUDNN_STATUS_{reason...}'
    - 'NCCL error: {reason...}'
  en:
    title: a CUDA, cuDNN or NCCL call failed
    why: Possible causes are an application bug, a library and driver mismatch, insufficient GPU memory or a faulty GPU (Xid errors in the kernel log). NCCL can also fail because of the pod network or a small /dev/shm.
    fix: Run the pod on a different node. If it fails there too, roll back to the last working image.
  zh:
    title: CUDA、cuDNN 或 NCCL 调用失败
    why: 可能的原因有应用缺陷、库与驱动不匹配、显存不足或 GPU 故障（内核日志中有 Xid 错误）。NCCL 还可能因 Pod 网络问题或 /dev/shm 过小而失败。
    fix: 在另一个节点上运行该 Pod；如果同样失败，回退到上一个正常的镜像。
  samples: 'RuntimeError: CUDA error: an illegal memory access was encountered'

- id: gpu-not-visible
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'No CUDA GPUs are available'
    - 'Found no NVIDIA driver on your system'
    - 'CUDA driver version is insufficient for CUDA runtime version'
    - 'no CUDA-capable device is detected'
    - 'Torch not compiled with CUDA enabled'
    - 'Failed to infer device type'
  en:
    title: no usable GPU was found
    why: Usually the pod does not request nvidia.com/gpu or use the NVIDIA runtime, the node's driver is missing or too old for the image's CUDA version, or the library is a CPU-only build.
    fix: Add nvidia.com/gpu to the container's limits and check runtimeClassName. Then check that the library is a CUDA build and that the node's driver supports its CUDA version.
  zh:
    title: 没有找到可用的 GPU
    why: 通常是 Pod 没有申请 nvidia.com/gpu 或没有使用 NVIDIA 运行时，节点驱动缺失或对镜像的 CUDA 版本来说过旧，或库是仅支持 CPU 的版本。
    fix: 在容器的 limits 中加入 nvidia.com/gpu，并检查 runtimeClassName。然后确认库在编译时启用了 CUDA，且节点驱动支持其 CUDA 版本。
  next:
    - kubectl describe {object}
  samples:
    - 'RuntimeError: No CUDA GPUs are available'

- id: gpu-runtime-not-used
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'exec: "nvidia-smi": executable file not found'
    - 'nvidia-smi: command not found'
    - 'nvidia-smi: not found'
  short_why: [2]
  en:
    title: nvidia-smi was not found
    why: The NVIDIA runtime mounts nvidia-smi into the container from the node's driver. Usually the container does not request a GPU or use that runtime, or the driver is not installed. On GKE, it is in /usr/local/nvidia/bin, which may not be in PATH.
    fix: 'Request nvidia.com/gpu, and set `runtimeClassName: nvidia` in the pod spec or make nvidia the node''s default runtime. Check that the driver is installed on the node.'
  zh:
    title: 找不到 nvidia-smi
    why: nvidia-smi 由 NVIDIA 运行时从节点的驱动挂载到容器中。通常是容器没有申请 GPU 或没有使用该运行时，或节点没有安装驱动。在 GKE 上它位于 /usr/local/nvidia/bin，该目录可能不在 PATH 中。
    fix: '申请 nvidia.com/gpu，并在 Pod 中设置 `runtimeClassName: nvidia` 或把 nvidia 设为节点的默认运行时。确认节点上已安装驱动。'
  next:
    - kubectl get runtimeclasses
  samples:
    - 'exec: "nvidia-smi": executable file not found in $PATH: unknown'

- id: gpu-fabric-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'system not yet initialized'
    - 'CUDA_ERROR_SYSTEM_NOT_READY'
    - 'cudaErrorSystemNotReady'
  en:
    title: CUDA reports that the GPU system is not yet initialized
    why: On machines with NVSwitch, this usually means that NVIDIA Fabric Manager is not running.
    fix: Start nvidia-fabricmanager on the node. Its version must match the driver's.
  zh:
    title: CUDA 报告 GPU 系统尚未初始化
    why: 在带有 NVSwitch 的机器上，这通常说明 NVIDIA Fabric Manager 没有运行。
    fix: 在节点上启动与驱动版本相同的 nvidia-fabricmanager。
  next:
    - node: systemctl status nvidia-fabricmanager
      en: whether the service is running
      zh: 该服务是否正在运行
  samples:
    - 'Failed to allocate device vector A (error code system not yet initialized)!'

# Go, .NET, PHP, Ruby, Rust.

- id: model-access-refused
  source: huggingface/huggingface_hub src/huggingface_hub/utils/_http.py
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Cannot access gated repo'
    - 'trying to access a gated repo'
    - 'Access to model {model} is restricted'
  en:
    title: 'access to {model|the model} on Hugging Face is gated'
    why: The pod needs a token from an account that has been granted access to the model.
    fix: Accept the terms or request access on the model's page, then pass that account's token to the pod as HF_TOKEN.
  zh:
    title: 'Hugging Face 上的 {model|该模型} 需要获得授权才能访问'
    why: Pod 需要使用已获准访问该模型的账户的令牌。
    fix: 在模型页面接受条款或申请访问权限，再将该账户的令牌以 HF_TOKEN 提供给 Pod。
  samples:
    - 'OSError: You are trying to access a gated repo.'

- id: go-panic
  source: unconfirmed
  severity: critical
  site: [pod]
  role: generic
  speakers: any
  patterns:
    - 'panic: runtime error: {reason...}'
    - 'invalid memory address or nil pointer dereference'
    - 'signal SIGSEGV: segmentation violation'
    - 'panic: assignment to entry in nil map'
    - 'fatal error: concurrent map {action...}'
    - 'fatal error: all goroutines are asleep - deadlock!'
    - 'fatal error: stack overflow'
  en:
    title: 'the Go program panicked or crashed: {reason|runtime error}'
    why: The first frames of the program's own code in the stack trace show where it failed. HTTP servers and controllers often recover from a panic and keep running.
    fix: Search the project's issues for this stack trace, then upgrade or roll back. Also check for missing settings, a common trigger.
  zh:
    title: 'Go 程序发生 panic 或崩溃：{reason|运行时错误}'
    why: 堆栈中最靠前的程序自身代码帧指明了出错位置。HTTP 服务器和控制器常会从 panic 中恢复并继续运行。
    fix: 在该项目的 issue 中搜索此堆栈，然后升级或回退。同时检查是否缺少设置，这是常见的诱因。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'panic: runtime error: invalid memory address or nil pointer dereference'

- id: dotnet-runtime-missing
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'a compatible .NET SDK is not installed'
    - 'The command could not be loaded, possibly because'
    - 'It was not possible to find any compatible framework version'
    - 'You must install or update .NET to run this application'
    - 'The framework ''{framework}'', version ''{version}'' … was not found'
    - 'The specified framework ''{framework}'', version ''{version}'' was not found'
    - 'A fatal error occurred. The required library {library} could not be found'
    - 'Could not execute because the specified command or file was not found'
    - 'No .NET SDKs were found'
    - 'The application to execute does not exist: ''{file}'''
    - 'The application ''{file}'' does not exist'
    - 'Could not load file or assembly ''{file}, Version='
  brief: [Application or runtime not found, 找不到应用或运行时]
  en:
    title: .NET cannot find the application or the runtime it needs
    why: The image has a different .NET version or lacks ASP.NET Core, or a DLL is missing or misnamed. Commands such as `dotnet run` need the SDK, which runtime images do not include.
    fix: Use the aspnet image for the version that the project targets, copy the full `dotnet publish` output, and check the DLL name in ENTRYPOINT.
  zh:
    title: .NET 找不到应用或其所需的运行时
    why: 镜像中是其他 .NET 版本或没有 ASP.NET Core，或某个 DLL 缺失、名称有误。`dotnet run` 等命令需要 SDK，而运行时镜像不含 SDK。
    fix: 使用与项目目标版本一致的 aspnet 镜像，完整复制 `dotnet publish` 的输出，并核对 ENTRYPOINT 中的 DLL 名称。
  samples:
    - 'You must install or update .NET to run this application.'

- id: dotnet-service-unregistered
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Unable to resolve service for type ''{class}'' while attempting to activate ''{symbol}'''
    - 'No service for type ''{class}'' has been registered'
    - 'Some services are not able to be constructed'
  en:
    title: '.NET dependency injection cannot resolve {class|a required service}'
    why: Usually the service is not registered, for example because a setting disables its registration. A singleton that depends on a scoped service also fails validation.
    fix: Register the service in Program.cs, or provide the setting that its registration depends on.
  zh:
    title: '.NET 依赖注入无法解析 {class|所需的服务}'
    why: 通常是该服务没有注册，例如某项设置禁用了它的注册。singleton 服务依赖 scoped 服务时也无法通过校验。
    fix: 在 Program.cs 中注册，或补上注册所依赖的设置。
  samples:
    - 'System.InvalidOperationException: Unable to resolve service for type ''Shop.IOrders'' while attempting to activate ''Shop.OrdersController''.'

- id: dotnet-setting-empty
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'The ConnectionString property has not been initialized'
    - 'Value cannot be null. (Parameter ''{name}'')'
    - 'Format of the initialization string does not conform to specification'
    - 'No connection string named ''{name}'' could be found'
  en:
    title: 'the .NET application has no valid value for {name|its connection string}'
    why: Usually a setting is missing, malformed or misspelled in the pod; in environment variable names, nested keys are separated by two underscores. "Value cannot be null" can also be an application bug.
    fix: Set the environment variable, for example ConnectionStrings__Default. If the value is in an appsettings file, check ASPNETCORE_ENVIRONMENT.
  zh:
    title: '.NET 应用的 {name|连接字符串} 没有有效的值'
    why: 通常是 Pod 中的某项设置缺失、格式有误或名称写错；在环境变量名中，嵌套的键用两个下划线分隔。“Value cannot be null”也可能是应用缺陷。
    fix: 设置该环境变量，例如 ConnectionStrings__Default。如果该值在 appsettings 文件中，检查 ASPNETCORE_ENVIRONMENT。
  next:
    - kubectl describe {object}
  samples:
    - 'System.ArgumentNullException: Value cannot be null. (Parameter ''connectionString'')'

- id: dotnet-icu-missing
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Couldn''t find a valid ICU package installed on the system'
    - 'Only the invariant culture is supported in globalization-invariant mode'
  en:
    title: .NET cannot use the ICU globalization libraries
    why: Minimal images such as Alpine omit ICU and may enable globalization-invariant mode.
    fix: Install icu-libs (Alpine) or libicu and set DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=false. If the application needs no culture data, setting it to true also fixes the missing ICU package, but not "Only the invariant culture is supported".
  zh:
    title: .NET 无法使用 ICU 全球化库
    why: Alpine 等精简镜像不含 ICU，并可能启用了全球化固定模式。
    fix: 安装 icu-libs（Alpine）或 libicu，并设置 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=false。如果应用不需要区域数据，设为 true 也能解决缺少 ICU 包的错误，但不能解决“Only the invariant culture is supported”。
  samples:
    - 'Process terminated. Couldn''t find a valid ICU package installed on the system.'

- id: dotnet-https-certificate
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'Unable to configure HTTPS endpoint. No server certificate was specified'
  en:
    title: ASP.NET Core is configured for HTTPS but has no certificate
    why: The development certificate from a workstation is not available in the image.
    fix: 'Behind an Ingress that terminates TLS, serve HTTP only: ASPNETCORE_URLS=http://+:8080. Otherwise, mount a certificate and set Kestrel__Certificates__Default__Path.'
  zh:
    title: ASP.NET Core 配置了 HTTPS，却没有证书
    why: 镜像中没有本机的开发证书。
    fix: 如果由 Ingress 终止 TLS，只提供 HTTP 即可：ASPNETCORE_URLS=http://+:8080。否则挂载证书，并设置 Kestrel__Certificates__Default__Path。
  samples:
    - 'System.InvalidOperationException: Unable to configure HTTPS endpoint. No server certificate was specified, and the default developer certificate could not be found or is out of date.'

- id: dotnet-keys-not-kept
  source: unconfirmed
  severity: info
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Failed to determine the https port for redirect'
    - 'No XML encryptor configured'
    - 'that may not be persisted outside of the container'
    - 'was not found in the key ring'
  en:
    title: ASP.NET Core's data protection or HTTPS redirection is not fully configured
    why: If data protection keys are stored only in the container, login cookies and form tokens stop working after a restart or on another replica. "No XML encryptor" means that the keys may be stored unencrypted. The HTTPS port warning only means that requests are not redirected.
    fix: Store the data protection keys on a shared volume, in Redis or in a database. Ignore the HTTPS port warning if the Ingress handles redirects.
  zh:
    title: ASP.NET Core 的数据保护或 HTTPS 重定向配置不完整
    why: 如果数据保护密钥只保存在容器内，重启后或在其他副本上，登录 Cookie 和表单令牌会失效。“No XML encryptor”表示密钥可能以明文保存。HTTPS 端口警告只表示请求不会被重定向。
    fix: 把数据保护密钥存放在共享卷、Redis 或数据库中。如果由 Ingress 负责重定向，可忽略 HTTPS 端口警告。
  samples:
    - 'Storing keys in a directory ''/root/.aspnet/DataProtection-Keys'' that may not be persisted outside of the container.'

- id: php-memory-limit
  source: unconfirmed
  severity: warning
  site: [pod]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'Allowed memory size of {size} bytes exhausted'
  en:
    title: a PHP script exceeded memory_limit
    why: 'PHP''s memory_limit ({size} bytes) applies to each request and is separate from the container''s memory limit.'
    fix: Load less data at once, or raise memory_limit. Keep workers × memory_limit below the container's limit.
  zh:
    title: PHP 脚本超出了 memory_limit
    why: 'PHP 的 memory_limit（{size} 字节）针对每个请求，与容器的内存上限无关。'
    fix: 减少一次加载的数据量，或调高 memory_limit，并保证“进程数 × memory_limit”低于容器上限。
  samples:
    - 'PHP Fatal error:  Allowed memory size of 134217728 bytes exhausted (tried to allocate 20480 bytes) in /app/src/Report.php on line 12'

- id: php-part-missing
  source: unconfirmed
  severity: critical
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Call to undefined function {symbol}()'
    - 'Uncaught Error: Class "{symbol}" not found'
    - 'Class ''{symbol}'' not found'
    - 'could not find driver'
    - 'Unable to load dynamic library ''{symbol}'''
    - 'requires ext-{symbol}'
  en:
    title: 'PHP cannot find {symbol|the database driver}'
    why: Usually the name is misspelled, or the file, package or extension that defines it is missing from the image.
    fix: If it belongs to your own code, check the name and the `require` of its file. Otherwise add its Composer package or PHP extension to the image.
  zh:
    title: 'PHP 找不到 {symbol|数据库驱动}'
    why: 通常是名称拼写有误，或镜像中缺少定义它的文件、软件包或扩展。
    fix: 如果它属于你自己的代码，检查名称以及对其文件的 `require`。否则把它的 Composer 包或 PHP 扩展加入镜像。
  variants:
    - when: {contains: [could not find driver, dynamic library, requires ext-, function mysqli, function pg_, function mb_, function curl_, function imagecreate]}
      en:
        title: 'PHP cannot find {symbol|the database driver}'
        why: An extension is missing from the image, or is not enabled.
        fix: Install the extension with docker-php-ext-install (for example pdo_mysql) during the image build.
      zh:
        title: 'PHP 找不到 {symbol|数据库驱动}'
        why: 镜像中缺少某个扩展，或该扩展未启用。
        fix: 构建镜像时用 docker-php-ext-install 安装该扩展（如 pdo_mysql）。
  samples:
    - 'PDOException: could not find driver'
    - 'PHP Fatal error:  Uncaught Error: Call to undefined function mysqli_connect()'

- id: php-fpm-full
  source: unconfirmed
  severity: warning
  site: [pod]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'reached pm.max_children setting ({number})'
    - 'server reached pm.max_children'
  en:
    title: all PHP-FPM workers are busy
    why: The pool has reached pm.max_children, often because workers are waiting for a slow database or API.
    fix: Find the slow requests. Raise pm.max_children only as far as the container's memory allows.
  zh:
    title: PHP-FPM 工作进程已全部占用
    why: 进程池已达到 pm.max_children，常见原因是工作进程在等待缓慢的数据库或 API。
    fix: 找出缓慢的请求。只有在容器内存允许时才调高 pm.max_children。
  samples:
    - 'WARNING: [pool www] server reached pm.max_children setting (5), consider raising it'

- id: ruby-gem-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'An error occurred while installing {gem} ('
    - 'bundler: command not found: {gem}'
    - 'Could not find {gem} in any of the sources'
    - 'Could not find {gem} in locally installed gems'
    - 'Bundler::GemNotFound'
    - 'cannot load such file -- {gem}'
    - 'Your Ruby version is {version}, but your Gemfile specified {wanted}'
    - 'Could not find ''bundler'' ({version}) required by'
  brief: ['Cannot load {gem|a gem}', '无法加载 {gem|Gem}']
  en:
    title: 'Ruby cannot load or install {gem|a gem or Ruby version required by the Gemfile}'
    why: The gems may have been installed for a different Ruby version, platform or group, or not copied into the final image. An installation error often means that a compiler or header files are missing.
    fix: Run `bundle install` in the image with the Gemfile's Ruby version, and add the platform with `bundle lock --add-platform x86_64-linux`.
  zh:
    title: 'Ruby 无法加载或安装 {gem|Gemfile 要求的 gem 或 Ruby 版本}'
    why: gem 可能是为其他 Ruby 版本、平台或分组安装的，或没有复制到最终镜像。安装出错则常因缺少编译器或头文件。
    fix: 在镜像中用 Gemfile 指定的 Ruby 版本执行 `bundle install`，并用 `bundle lock --add-platform x86_64-linux` 添加平台。
  samples:
    - 'Could not find nokogiri-1.15.4 in any of the sources (Bundler::GemNotFound)'
    - 'LoadError: cannot load such file -- bootsnap/setup'

- id: rails-pid-left
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'A server is already running. Check {file}'
    - 'A server is already running (pid: {pid}, file: {file})'
  brief: [PID file already exists, PID 文件已存在]
  en:
    title: Rails cannot start because a PID file already exists
    why: '{file} was probably left on a volume or in the image by a server that was killed.'
    fix: 'If no other server is running, delete {file} before startup, for example with `rm -f tmp/pids/server.pid` in the entrypoint. Exclude tmp/ from the image.'
  zh:
    title: Rails 因 PID 文件已存在而无法启动
    why: '{file} 很可能是被强制终止的服务器留在卷或镜像中的。'
    fix: '如果没有其他服务器在运行，在启动前删除 {file}，例如在入口脚本中执行 `rm -f tmp/pids/server.pid`。不要把 tmp/ 放入镜像。'
  samples:
    - 'A server is already running. Check /app/tmp/pids/server.pid.'

- id: rust-panic
  source: unconfirmed
  severity: critical
  site: [pod]
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'thread ''{thread}'' panicked at ''{reason...}'', src'
    - 'thread ''{thread}'' panicked at'
    - 'called `Result::unwrap()` on an `Err` value: {reason...}'
  en:
    title: 'the Rust program panicked: {reason|see the next line}'
    why: In recent Rust versions, the panic message is on the line after "panicked at".
    fix: Check the panic message. Common causes are a missing setting or file, or an unreachable server.
  zh:
    title: 'Rust 程序发生 panic：{reason|原因见下一行}'
    why: 在较新的 Rust 版本中，panic 消息在“panicked at”的下一行。
    fix: 查看 panic 消息。常见原因是缺少设置或文件，或服务器不可达。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'thread ''main'' panicked at src/main.rs:12:34:'

# nginx, Apache, Envoy, HAProxy, Caddy.

- id: nginx-host-unknown
  source: nginx/nginx src/core/ngx_inet.c
  severity: critical
  site: [pod, dns]
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'host not found in upstream "{host}"'
    - '{host} could not be resolved (3: Host not found)'
  brief: ['Cannot resolve {host}', '无法解析 {host}']
  en:
    title: 'nginx cannot resolve the host {host}'
    why: Usually the name is wrong, or its Service does not exist. nginx resolves static upstream names at startup and exits if one fails. Names in variables are resolved at request time, without the pod's DNS search domains.
    fix: Create the Service, or correct the name in proxy_pass or upstream. For another namespace or with `resolver`, use `SERVICE.NAMESPACE.svc.cluster.local`. If the name is correct, check cluster DNS and, for a headless Service, that it has ready pods.
  zh:
    title: 'nginx 无法解析主机 {host}'
    why: 通常是名称有误，或对应的 Service 不存在。nginx 在启动时解析静态的上游名称，解析失败就会退出。变量中的名称在处理请求时解析，且不使用 Pod 的 DNS 搜索域。
    fix: 创建该 Service，或修正 proxy_pass、upstream 中的名称。跨命名空间或使用 `resolver` 时，请写 `SERVICE.NAMESPACE.svc.cluster.local`。如果名称无误，检查集群 DNS；对于无头 Service，确认它有就绪的 Pod。
  next:
    - kubectl get svc{all}
  samples:
    - 'nginx: [emerg] host not found in upstream "api" in /etc/nginx/conf.d/default.conf:3'

- id: nginx-config-wrong
  source: nginx/nginx src/core/ngx_conf_file.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - '[emerg] no "{what}" is defined for'
    - '[emerg] invalid host in upstream "{what}"'
    - '[emerg] unknown directive {what...} in {file}'
    - '[emerg] invalid number of arguments in {what...} in {file}'
    - '[emerg] {what...} directive is not allowed here in {file}'
    - '[emerg] duplicate {what...} in {file}'
    - '[emerg] unexpected {what...} in {file}'
    - '[emerg] unknown {what...} variable'
    - '[emerg] directive {what...} is not terminated by ";" in {file}'
    - 'nginx: configuration file {file} test failed'
  unless: ['/tmp/nginx']
  brief: [Cannot load its configuration, 无法加载配置]
  en:
    title: 'nginx cannot load its configuration: {what|see the preceding lines}'
    why: Common causes are a misspelled or misplaced directive, a missing semicolon or an unsubstituted template variable. The test also fails if nginx cannot open a file or resolve an upstream.
    fix: Fix the reported line, usually in a ConfigMap, validate it with `nginx -t`, and restart the pods.
  zh:
    title: 'nginx 无法加载配置：{what|见前面几行}'
    why: 常见原因是指令写错或位置不对、缺少分号，或模板变量没有被替换。nginx 无法打开文件或解析上游名称时，配置测试也会失败。
    fix: 修正报错的行（通常在 ConfigMap 中），用 `nginx -t` 校验，然后重启 Pod。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'nginx: [emerg] unknown directive "proxy_pas" in /etc/nginx/conf.d/default.conf:12'

- id: web-certificate-missing
  source: nginx/nginx src/event/ngx_event_openssl.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'cannot load certificate "{file}"'
    - 'cannot load certificate key "{file}"'
    - 'PEM_read_bio_X509_AUX("{file}") failed'
    - 'key values mismatch'
    - 'SSLCertificateFile: file ''{file}'' does not exist or is empty'
    - 'unable to load SSL certificate from PEM file ''{file}'''
    - 'unable to load certificate from file ''{file}'''
    - 'tls: failed to find any PEM data in {what} input'
    - 'tls: private key does not match public key'
  en:
    title: 'cannot load {file|the TLS certificate or key}'
    why: The file is missing, unreadable, empty or not in PEM format, or the key does not match the certificate.
    fix: Check that the Secret with tls.crt and tls.key is mounted at that path and that the two are a matching pair.
  zh:
    title: '无法加载 {file|TLS 证书或私钥}'
    why: 文件不存在、不可读、为空或不是 PEM 格式，或私钥与证书不匹配。
    fix: 确认包含 tls.crt 和 tls.key 的 Secret 挂载在该路径，且两者互相匹配。
  next:
    - kubectl describe {object}
  samples:
    - 'nginx: [emerg] cannot load certificate "/etc/nginx/tls/tls.crt": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory)'

- id: upstream-refused
  source: nginx/nginx src/http/ngx_http_upstream.c
  severity: warning
  call_label: [cannot connect, 无法连接]
  site: [entry, service]
  role: cause
  tags: [callee-failed]
  speakers: [pod, controller, tool, installer]
  superseded_by: log-refused-joined
  patterns:
    - 'upstream connect error or disconnect/reset before headers. retried and the latest reset reason: connection failure'
    - 'upstream connect error or disconnect/reset before headers. retried and the latest reset reason: remote connection failure'
    - 'upstream connect error or disconnect/reset before headers. reset reason: remote connection failure'
    - 'upstream connect error or disconnect/reset before headers. reset reason: connection failure'
    - 'Server {upstream} is DOWN, reason: Layer4 connection problem'
    - 'connect() failed (111: Connection refused) while connecting to upstream … upstream: "{upstream}"'
    - 'connect() failed (111: Connection refused) while connecting to upstream'
    - 'connect() failed (113: {reason}) while connecting to upstream … upstream: "{upstream}"'
    - 'proxy: HTTP: attempt to connect to {upstream} … failed'
    - 'AH00957: HTTP: attempt to connect to {upstream} … failed'
    - 'reset reason: connection failure'
    - 'reset reason: remote connection failure'
    - 'immediate connect error'
    - 'UF upstream_reset_before_response_started{{connection_failure'
    - 'HTTP: failed to make connection to backend: {upstream}'
    - 'connect() to unix:{upstream} failed (2:'
    - 'connect() to unix:{upstream} failed (111:'
  brief: [Cannot connect to the backend, 无法连接后端]
  en:
    title: 'the proxy cannot connect to {upstream|the backend} (502 or 503)'
    why: The backend may be down or on another port, a NetworkPolicy or firewall may block the connection, or only one side may use TLS.
    fix: Check that the backend pods are ready and listening on that port, then check the NetworkPolicies and TLS settings on both sides.
  zh:
    title: '代理无法连接 {upstream|后端}（502 或 503）'
    why: 可能是后端已停止或端口不符，连接被 NetworkPolicy 或防火墙拦截，或只有一端使用 TLS。
    fix: 确认后端 Pod 已就绪并监听该端口，再检查 NetworkPolicy 和两端的 TLS 设置。
  variants:
    - when: {contains: ['refused', 'error: 111', 'error:_111', '(111', 'failed (2:']}
      brief: [Backend refuses connections, 后端拒绝连接]
      en:
        title: '{upstream|the backend} is not accepting connections from the proxy (502 or 503)'
        why: Usually the backend is down, still starting or listening only on localhost, or the port or socket path is wrong. A Service with no ready endpoints also refuses connections.
        fix: Check that the backend pods are ready and that the proxy uses the port they listen on.
      zh:
        title: '{upstream|后端} 不接受代理的连接（502 或 503）'
        why: 通常是后端已停止、仍在启动或只监听 localhost，或端口、套接字路径有误。没有就绪端点的 Service 也会拒绝连接。
        fix: 确认后端 Pod 已就绪，且代理使用的是它们监听的端口。
      next:
        - run: kubectl get pods,svc,endpoints{all}
          en: whether the backend is ready
          zh: 后端是否就绪
  next:
    - run: kubectl get pods,svc,endpoints{all}
      en: whether the backend is ready
      zh: 后端是否就绪
  samples:
    - 'upstream connect error or disconnect/reset before headers. reset reason: remote connection failure'
    - 'connect() failed (111: Connection refused) while connecting to upstream, client: 10.0.0.5, server: shop.example.com, request: "GET / HTTP/1.1", upstream: "http://10.244.1.17:8080/", host: "shop.example.com"'

- id: upstream-none-left
  source: nginx/nginx src/http/ngx_http_upstream.c
  severity: warning
  call_label: [unavailable, 不可用]
  site: [entry, service]
  role: state
  tags: [callee-failed]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Server {upstream} is DOWN, reason: Layer7 wrong status'
    - 'no live upstreams while connecting to upstream … upstream: "{upstream}"'
    - 'no live upstreams while connecting to upstream'
    - 'backend ''{upstream}'' has no server available'
    - 'backend {upstream} has no server available'
    - 'no healthy upstream'
    - 'no upstreams available'
    - 'no available server'
    - 'UH no_healthy_upstream'
  brief: [Backend unavailable, 后端不可用]
  en:
    title: 'the proxy considers {upstream|the backend} unavailable'
    why: Health checks or connections failed, or the backend has no endpoints. When no healthy server is left, the proxy returns 502 or 503. HAProxy's "Server … is DOWN" refers to one server; others may still be up.
    fix: Check that the backend pods are ready and that the health check uses the correct port and path.
  zh:
    title: '代理认为 {upstream|后端} 不可用'
    why: 健康检查或连接失败，或后端没有端点。没有健康的服务器时，代理返回 502 或 503。HAProxy 的“Server … is DOWN”只针对一台服务器，其他服务器可能仍然正常。
    fix: 确认后端 Pod 已就绪，且健康检查使用了正确的端口和路径。
  next:
    - run: kubectl get pods,endpoints{all}
      en: whether the backend is ready
      zh: 后端是否就绪
  samples:
    - 'backend ''shop'' has no server available!'

- id: upstream-slow
  source: nginx/nginx src/http/ngx_http_upstream.c
  severity: warning
  call_label: [timed out, 超时]
  site: [entry, service]
  role: cause
  tags: [callee-failed]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream connect error or disconnect/reset before headers. reset reason: connection timeout'
    - 'Server {upstream} is DOWN, reason: Layer4 timeout'
    - 'upstream timed out (110: {reason}) while reading response header from upstream … upstream: "{upstream}"'
    - 'upstream timed out (110: … while reading response header from upstream'
    - 'upstream timed out (110: … while connecting to upstream'
    - 'upstream request timeout'
    - 'reset reason: connection timeout'
    - 'AH01102: error reading status line from remote server {upstream}'
    - 'upstream connect error or disconnect/reset before headers. retried and the latest reset reason: connection timeout'
  brief: [Backend times out, 后端超时]
  en:
    title: 'the proxy timed out waiting for {upstream|the backend}'
    why: The backend may be overloaded, stuck or waiting for its database. A timeout while connecting suggests dropped packets.
    fix: Check the backend's load and log; for a connection timeout, check NetworkPolicies. Raise the proxy's timeout (proxy_read_timeout in nginx) only if these requests are expected to be slow.
  zh:
    title: '代理等待 {upstream|后端} 响应超时'
    why: 后端可能过载、卡住或在等待数据库。如果是建立连接时超时，则可能是数据包被丢弃。
    fix: 检查后端的负载和日志；如果是连接超时，检查 NetworkPolicy。只有请求确实耗时较长时，才调高代理的超时（nginx 中为 proxy_read_timeout）。
  variants:
    - when: {contains: ['(104)Connection reset', '(103)Software caused', '(70014)', '(20014)']}
      brief: [No valid response from backend, 后端没有有效响应]
      en:
        title: 'the proxy received no valid response from {upstream|the backend}'
        why: 'Usually the backend closed the connection: it crashed, restarted, or closes idle connections sooner than the proxy.'
        fix: 'Check whether the backend pods restarted at that time. If not, set the backend''s keep-alive timeout higher than the proxy''s.'
      zh:
        title: '代理没有收到 {upstream|后端} 的有效响应'
        why: '通常是后端关闭了连接：它崩溃、重启，或比代理更早关闭空闲连接。'
        fix: '查看后端 Pod 当时是否重启。如果没有，把后端的 keep-alive 超时设得比代理的更长。'
      next:
        - kubectl get pods{all}
  next:
    - run: kubectl top pods{all}
      en: CPU and memory usage of the backend pods
      zh: 后端 Pod 的 CPU 和内存用量
  samples:
    - 'upstream timed out (110: Connection timed out) while reading response header from upstream'

- id: web-server-full
  source: nginx/nginx src/event/ngx_event.c
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'worker_connections are not enough'
    - 'server reached MaxRequestWorkers setting'
  brief: [Out of connections or workers, 连接或工作进程已用尽]
  en:
    title: the web server has run out of connections or workers
    why: Usually a slow backend is tying them up, or traffic exceeds the configured capacity.
    fix: Check for slow backends first. Then raise worker_connections (nginx) or MaxRequestWorkers (Apache), or add replicas.
  zh:
    title: Web 服务器的连接或工作进程已用尽
    why: 通常是后端过慢占用了它们，或访问量超过配置。
    fix: 先排查缓慢的后端。然后调高 worker_connections（nginx）或 MaxRequestWorkers（Apache），或增加副本。
  samples:
    - '[alert] 1#1: 1024 worker_connections are not enough'

- id: upstream-closed
  source: nginx/nginx src/http/ngx_http_upstream.c
  severity: warning
  call_label: [connection lost, 连接中断]
  site: [entry, service]
  role: cause
  tags: [callee-failed]
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'upstream prematurely closed connection while reading response header from upstream … upstream: "{upstream}"'
    - 'upstream prematurely closed connection'
    - 'recv() failed (104: Connection reset by peer) while reading response header from upstream'
    - 'reset reason: connection termination'
    - 'upstream connect error or disconnect/reset before headers'
    - 'AH00898: Error reading from remote server'
  brief: [Incomplete backend response, 后端响应不完整]
  en:
    title: 'the proxy did not receive a complete response from {upstream|the backend}'
    why: 'Usually the backend closed the connection: it crashed or restarted during the request, closes idle connections sooner than the proxy, or expects TLS or another protocol. Apache also logs AH00898 after a timeout.'
    fix: Check whether the backend pods restarted at that time. If not, set the backend's keep-alive timeout higher than the proxy's.
  zh:
    title: '代理没有收到 {upstream|后端} 的完整响应'
    why: 通常是后端关闭了连接：它在处理请求时崩溃或重启、比代理更早关闭空闲连接，或要求使用 TLS 或其他协议。Apache 在超时后也会记录 AH00898。
    fix: 查看后端 Pod 当时是否重启。如果没有，把后端的 keep-alive 超时设得比代理的更长。
  variants:
    - when: {contains: ['reason: overflow', 'reason: local']}
      certain: true
      en:
        title: 'the proxy aborted the request to {upstream|the backend}'
        why: 'The reset came from the proxy itself. "Overflow" means that a circuit breaker limit was reached.'
        fix: 'Check the proxy''s log, its connection pool limits and the backend''s load.'
      zh:
        title: '代理中止了发往 {upstream|后端} 的请求'
        why: '重置来自代理自身。“Overflow”表示达到了熔断上限。'
        fix: '检查代理的日志、连接池上限和后端的负载。'
      next:
        - kubectl get pods{all}
  next:
    - kubectl get pods{all}
  samples:
    - 'upstream prematurely closed connection while reading response header from upstream, client: 10.0.0.5, upstream: "http://10.244.1.17:8080/"'

- id: proxy-request-too-large
  source: nginx/nginx src/http/ngx_http_request.c
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'client intended to send too large body: {size} bytes'
    - 'client intended to send too large chunked body'
    - 'upstream sent too big header while reading response header'
    - 'Request body is larger than the configured limit'
    - 'Request Entity Too Large'
    - 'Payload Too Large'
    - 'RPC failed; HTTP 413'
    - '报 413'
    - '返回 413'
    - 'error 413'
    - '413 error'
  brief: [Size limit exceeded, 超出大小限制]
  en:
    title: a request body or response header exceeds the size limit
    why: nginx returns 413 for request bodies larger than client_max_body_size (1 MB by default), and 502 for response headers larger than proxy_buffer_size.
    fix: Raise the limit on the proxy or server that rejected the request. With ingress-nginx, use the annotation nginx.ingress.kubernetes.io/proxy-body-size or proxy-buffer-size.
  zh:
    title: 请求体或响应头超过了大小限制
    why: 请求体超过 client_max_body_size（默认 1 MB）时 nginx 返回 413；响应头超过 proxy_buffer_size 时返回 502。
    fix: 在拒绝该请求的代理或服务器上调高限制。使用 ingress-nginx 时，设置注解 nginx.ingress.kubernetes.io/proxy-body-size 或 proxy-buffer-size。
  samples:
    - 'client intended to send too large body: 10485761 bytes'

- id: web-page-missing
  source: nginx/nginx src/http/ngx_http_core_module.c
  severity: info
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'open() "{file}" failed (2: No such file or directory), client'
    - 'directory index of "{file}" is forbidden'
    - 'AH01276: Cannot serve directory {file}'
    - 'AH01630: client denied by server configuration: {file}'
    - 'redirection cycle while internally redirecting to "{file}"'
  en:
    title: 'the web server could not serve {file}'
    why: The file does not exist, access is denied, or the directory has no index page. A redirection cycle usually means that the try_files fallback is missing. Occasional requests for missing files come from browsers and scanners and are harmless.
    fix: If the file should be served, check that the document root matches its location in the image or volume.
  zh:
    title: 'Web 服务器无法提供 {file}'
    why: 文件不存在、访问被拒绝，或目录没有首页。重定向循环通常表示 try_files 的回退文件不存在。浏览器和扫描器偶尔请求不存在的文件，没有影响。
    fix: 如果本应提供该文件，确认文档根目录与它在镜像或卷中的位置一致。
  samples:
    - 'open() "/usr/share/nginx/html/favicon.ico" failed (2: No such file or directory), client: 10.0.0.5, server: localhost'

- id: web-server-noise
  source: nginx/nginx src/core/nginx.c; nginx/nginx src/http/ngx_http_request_body.c
  severity: harmless
  role: noise
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'the "user" directive makes sense only if the master process runs with super-user privileges'
    - 'Could not reliably determine the server''s fully qualified domain name'
    - 'can not modify /etc/nginx/conf.d/default.conf'
    - '10-listen-on-ipv6-by-default.sh: info'
    - 'a client request body is buffered to a temporary file'
  en:
    title: 'a routine web server notice'
    why: The server continues to run normally.
    fix: No action needed. If the server fails to start, the cause is in another line.
  zh:
    title: Web 服务器的常规提示
    why: 服务器仍会正常运行。
    fix: 无需处理。如果服务器没有启动，原因在其他行。
  samples:
    - 'AH00558: httpd: Could not reliably determine the server''s fully qualified domain name, using 10.244.1.7. Set the ''ServerName'' directive globally to suppress this message'

- id: web-server-config-wrong
  source: unconfirmed
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'AH00526: Syntax error on line {line} of {file}'
    - 'Invalid command ''{directive}'', perhaps misspelled or defined by a module not included'
    - '[ALERT] … Fatal errors found in configuration'
    - '[ALERT] … parsing [{file}]'
    - 'adapting config using caddyfile: {reason...}'
    - 'error initializing configuration ''{file}'': {reason...}'
  brief: [Invalid configuration, 配置无效]
  en:
    title: 'the web server configuration is invalid: {reason|see the reported line}'
    why: Often a module is not loaded, or a directive is not supported in this version.
    fix: Fix the configuration, usually in a ConfigMap, and restart the pods. Validate it first with `httpd -t`, `haproxy -c -f FILE` or `caddy validate`.
  zh:
    title: Web 服务器的配置有误：{reason|见所指的行}
    why: 常见原因是没有加载某个模块，或该版本不支持某条指令。
    fix: 修正配置（通常在 ConfigMap 中），然后重启 Pod。请先用 `httpd -t`、`haproxy -c -f FILE` 或 `caddy validate` 校验。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'AH00526: Syntax error on line 12 of /usr/local/apache2/conf/httpd.conf:'

# CI runners, git, curl.

- id: git-login-refused
  source: git/git remote-curl.c
  severity: critical
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'could not read Username for ''{repository}'''
    - 'could not read Password for ''{repository}'''
    - 'Authentication failed for ''{repository}'''
    - 'HTTP Basic: Access denied'
    - 'git@{repository}: Permission denied (publickey'
    - 'Support for password authentication was removed'
    - 'remote: Invalid username or token'
    - '": error in libcrypto'
  unless: 'sshd'
  brief: [Git or SSH login fails, Git 或 SSH 认证失败]
  en:
    title: 'Git or SSH authentication failed for {repository|the remote server}'
    why: The token or SSH key is missing, expired or lacks access to the repository. GitHub no longer accepts passwords. "error in libcrypto" comes from ssh or ssh-add and usually indicates a malformed key, often one missing its final newline.
    fix: Put a valid token or deploy key in the Secret that the job or pod uses. It needs read access to the repository, or write access to push.
  zh:
    title: '{repository|远程服务器} 的 Git 或 SSH 认证失败'
    why: 令牌或 SSH 密钥缺失、已过期，或无权访问该仓库。GitHub 已不接受密码。“error in libcrypto”来自 ssh 或 ssh-add，通常表示密钥格式有误，常见原因是缺少末尾的换行符。
    fix: 在作业或 Pod 使用的 Secret 中放入有效的令牌或部署密钥。它需要该仓库的读权限，推送时还需要写权限。
  samples:
    - 'fatal: could not read Username for ''https://git.example.com'': terminal prompts disabled'
    - 'git@git.example.com: Permission denied (publickey).'

- id: git-host-key-unknown
  source: argoproj/argo-cd util/git/ssh.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Host key verification failed'
    - 'No ECDSA host key is known for {host}'
    - 'No ED25519 host key is known for {host}'
    - 'REMOTE HOST IDENTIFICATION HAS CHANGED'
    - 'knownhosts: key is unknown'
    - 'knownhosts: key mismatch'
  short_why: [1, 2]
  en:
    title: the server's SSH host key is unknown or has changed
    why: With strict host key checking, SSH connects only to hosts listed in known_hosts, which is usually empty in a new container. An unexpected key change can indicate an attack.
    fix: Get the host key from a trusted source (the provider's documentation, or `ssh-keyscan` output verified against it) and mount it as known_hosts.
  zh:
    title: 服务器的 SSH 主机密钥未知或已变更
    why: 启用严格主机密钥检查时，SSH 只连接 known_hosts 中列出的主机，而新容器中该文件通常为空。密钥意外变更可能意味着遭到攻击。
    fix: 从可信来源取得主机密钥（提供方的文档，或与之核对过的 `ssh-keyscan` 输出），并挂载为 known_hosts。
  samples:
    - 'Host key verification failed.'

- id: git-owner-differs
  source: git/git setup.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'detected dubious ownership in repository at ''{directory}'''
    - 'unsafe repository (''{directory}'' is owned by someone else)'
  en:
    title: 'Git does not trust {directory} because it is owned by a different user'
    why: Usually another user checked out the repository, or the directory is the root of a volume, which is often owned by root.
    fix: 'Run Git as the directory''s owner, or clone into a subdirectory of the volume. If you trust the repository, you can instead run `git config --global --add safe.directory {directory}`.'
  zh:
    title: 'Git 不信任 {directory}：它属于其他用户'
    why: 通常是仓库由另一个用户检出，或该目录是卷的根目录，而卷的根目录常属于 root。
    fix: '以目录所有者的身份运行 Git，或克隆到卷的子目录中。如果信任该仓库，也可执行 `git config --global --add safe.directory {directory}`。'
  samples:
    - 'fatal: detected dubious ownership in repository at ''/workspace/shop'''

- id: git-repository-missing
  source: git/git remote-curl.c
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'repository ''{repository}'' not found'
    - 'Remote branch {repository} not found in upstream origin'
    - 'couldn''t find remote ref {repository}'
    - 'pathspec ''{repository}'' did not match any file'
    - 'Repository not found'
    - 'Couldn''t find any revision to build'
  en:
    title: 'Git cannot find {repository|the repository or revision}'
    why: The repository, branch or path is misspelled, renamed or deleted, the branch was not fetched, or the repository is private and the credentials lack access.
    fix: Correct the URL, branch or path, and check that the token or key has read access.
  zh:
    title: 'Git 找不到 {repository|所需的仓库或修订版本}'
    why: 仓库、分支或路径写错、已改名或删除，分支尚未拉取，或仓库是私有的而凭据无权访问。
    fix: 修正 URL、分支或路径，并确认令牌或密钥有读权限。
  samples:
    - 'fatal: repository ''https://git.example.com/shop/web.git/'' not found'

- id: ci-docker-missing
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: [pod, tool]
  patterns:
    - 'lookup docker on … no such host'
    - 'error during connect: … lookup docker'
    - 'dial unix /var/run/docker.sock: connect: {reason...}'
    - 'Got permission denied while trying to connect to the Docker daemon socket'
  en:
    title: cannot connect to the Docker daemon
    why: The daemon is not running or its socket is not mounted. In CI, the docker:dind service may be missing, not ready or not privileged. "Permission denied" means that the user cannot access the Docker socket.
    fix: On a host, start Docker and check access to its socket, which is equivalent to root. In CI, build with rootless BuildKit or Buildah, or run docker:dind alongside the job and set DOCKER_HOST; this requires a privileged container.
  zh:
    title: 无法连接 Docker 守护进程
    why: 守护进程没有运行，或其套接字没有挂载。在 CI 中，docker:dind 服务可能缺失、尚未就绪或没有以特权模式运行。“Permission denied”表示该用户无权访问 Docker 套接字。
    fix: 在主机上，启动 Docker 并检查其套接字的访问权限（该权限等同于 root）。在 CI 中，改用 rootless BuildKit 或 Buildah 构建，或随作业运行 docker:dind 并设置 DOCKER_HOST，这需要特权容器。
  samples:
    - 'error during connect: Get "http://docker:2375/v1.24/info": dial tcp: lookup docker on 10.96.0.10:53: no such host'

- id: ci-runner-pod-late
  source: gitlabhq/gitlab-runner executors/kubernetes/kubernetes.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'prepare environment: waiting for pod running: {reason...}'
    - 'timed out waiting for pod to start'
    - 'ERROR: Job failed (system failure): {reason...}'
    - 'prepare environment: waiting for pod running: {reason...}. Check https'
    - 'ERROR: Job failed (system failure): prepare environment: {reason...}. Check https'
    - 'Job failed: prepare environment: {reason...}'
  unless: 'prepare environment: exit status'
  en:
    title: 'the GitLab runner could not run the job: {reason|timed out waiting for the pod to start}'
    why: With the Kubernetes executor, often the job's pod was rejected, could not be scheduled, or did not pull its image in time.
    fix: Check the events in the runner's namespace. If the pod is just slow to start, raise poll_timeout in the runner's config.toml.
  zh:
    title: 'GitLab Runner 无法运行作业：{reason|等待 Pod 启动超时}'
    why: 使用 Kubernetes 执行器时，常见原因是作业的 Pod 被拒绝、无法调度，或未能及时拉取镜像。
    fix: 查看 Runner 所在命名空间的事件。如果只是启动较慢，在 Runner 的 config.toml 中调高 poll_timeout。
  next:
    - kubectl get events{all}
  samples:
    - 'ERROR: Job failed (system failure): prepare environment: waiting for pod running: timed out waiting for pod to start'

- id: ci-job-not-prepared
  source: gitlabhq/gitlab-runner common/build.go
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'ERROR: Preparation failed: {reason...}'
    - 'Preparation failed: failed to pull image {image}: {reason...}'
  en:
    title: 'the GitLab runner could not prepare the job: {reason}'
    why: The job's script has not started yet.
    fix: 'Correct what the error names in the runner''s config.toml, on its host or in the job''s image settings.'
  zh:
    title: GitLab Runner 无法准备作业环境：{reason}
    why: 作业自身的脚本尚未执行。
    fix: '在 Runner 的 config.toml、其主机或作业的镜像设置中修正报错中提到的内容。'
  samples:
    - 'ERROR: Preparation failed: adding cache volume: set volume permissions: running permission container'

- id: ci-job-container-failed
  source: actions/runner-container-hooks packages/k8s/src/hooks/prepare-job.ts
  severity: critical
  role: wrapper
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'pod failed to come online with error: {reason...}'
    - 'Executing the custom container implementation failed'
    - 'running command ''PrepareJob'' did not execute successfully'
  en:
    title: 'the GitHub runner could not run the job''s container: {reason|see the pod''s events}'
    why: The pod may have failed to schedule, mount a volume or pull its image, or the runner may lack permission to create it. A failed step can produce the same message.
    fix: Check the preceding log lines, the events in the runner's namespace and the runner's service account.
  zh:
    title: 'GitHub Runner 无法运行作业的容器：{reason|见 Pod 的事件}'
    why: Pod 可能调度失败、无法挂载卷或拉取镜像，或 Runner 无权创建它。某个步骤失败时也可能出现同样的消息。
    fix: 查看前面的日志、Runner 所在命名空间的事件，以及 Runner 的 ServiceAccount。
  next:
    - kubectl get events{all}
  samples:
    - 'Error: pod failed to come online with error: Error: Pod web-workflow is unhealthy with phase status Failed'

- id: jenkins-agent-ended
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns: 'Pod has terminated containers: {pod} ({container...})'
  en:
    title: 'container {container} of the Jenkins agent exited before the build started'
    why: The jnlp container needs a Jenkins agent image, its default command and network access to Jenkins. Other containers need a long-running command.
    fix: 'Check the container''s log. Set `podRetention: onFailure()` in the pod template to keep the failed pod.'
  zh:
    title: Jenkins 代理的容器 {container} 在构建开始前就已结束
    why: jnlp 容器需要使用 Jenkins 代理镜像、保留默认命令，并能访问 Jenkins。其他容器需要一个持续运行的命令。
    fix: '查看该容器的日志。在 Pod 模板中设置 `podRetention: onFailure()` 可保留失败的 Pod。'
  samples:
    - 'java.lang.IllegalStateException: Pod has terminated containers: jenkins/agent-2gwl3 (jnlp)'

- id: jenkins-agent-awaited
  source: jenkinsci/kubernetes-plugin src/main/java/org/csanchez/jenkins/plugins/kubernetes/KubernetesLauncher.java
  severity: warning
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Still waiting to schedule task'
    - 'doesn''t have label ''{label}'''
    - 'Agent is not connected after {seconds} seconds'
    - 'tcpSlaveAgentListener/ is invalid'
  en:
    title: the Jenkins build is waiting for an agent
    why: No agent with the required label is available, or the agent pod cannot start or reach Jenkins.
    fix: Find the agent's name or label in the build log. Check its pod, or that a pod template has this label.
  zh:
    title: Jenkins 构建正在等待代理
    why: 没有带有所需标签的空闲代理，或者代理的 Pod 无法启动或无法访问 Jenkins。
    fix: 在构建日志中找到代理的名称或标签。检查它的 Pod，或确认有 Pod 模板带有该标签。
  next:
    - kubectl get pods -A
  samples:
    - 'Still waiting to schedule task'

- id: jenkins-script-approval
  source: jenkinsci/script-security-plugin src/main/java/org/jenkinsci/plugins/scriptsecurity/sandbox/RejectedAccessException.java
  severity: warning
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Scripts not permitted to use {method...}'
  en:
    title: 'the Jenkins sandbox does not allow the pipeline to use {method}'
    why: Pipelines run in a sandbox that permits only approved methods.
    fix: Rewrite the step without this method, or ask an administrator to approve it under Manage Jenkins > In-process Script Approval. An approval applies to all pipelines.
  zh:
    title: 'Jenkins 沙箱不允许流水线使用 {method}'
    why: 流水线在沙箱中运行，沙箱只允许已批准的方法。
    fix: 改写该步骤以避免使用此方法，或请管理员在 Manage Jenkins > In-process Script Approval 中批准。批准对所有流水线生效。
  samples:
    - 'Scripts not permitted to use method java.lang.String getBytes'

- id: jupyter-server-late
  source: jupyterhub/kubespawner kubespawner/spawner.py
  severity: warning
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'pod/{pod} did not start in {seconds} seconds'
    - 'pod {pod} did not start in {seconds} seconds'
    - 'Server at {url} didn''t respond in {seconds} seconds'
    - 'spawn failed: Timeout'
    - 'finish_user_spawn() … TimeoutError'
  en:
    title: JupyterHub timed out waiting for the notebook server to start
    why: Scheduling, the image pull or a volume mount took too long, or the server exited or is unreachable from the hub.
    fix: Check the pod's events and log. If the pod is just slow to start, raise singleuser.startTimeout; for "didn't respond", raise Spawner.http_timeout.
  zh:
    title: Notebook 服务器未在 JupyterHub 规定的时间内启动
    why: 调度、拉取镜像或挂载卷耗时过长，或服务器已退出、无法从 hub 访问。
    fix: 查看该 Pod 的事件和日志。如果只是启动较慢，调高 singleuser.startTimeout；对于“didn't respond”，调高 Spawner.http_timeout。
  next:
    - kubectl get pods{all}
  samples:
    - 'pod jhub/jupyter-ann did not start in 300 seconds!'
    - 'Preventing implicit spawn for ann because last spawn failed: Timeout'

- id: ci-runner-unregistered
  source: gitlabhq/gitlab-runner commands/register.go
  severity: critical
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'is deprecated and cannot receive messages'
    - 'A session for this runner already exists'
    - 'The runner registration has been deleted from the server'
    - 'Verifying runner... is removed'
    - 'PANIC: Failed to verify the runner'
    - 'Http response code: NotFound from ''POST https://api.github.com/actions/runner-registration'''
    - 'An error occurred: Not configured'
  en:
    title: the CI runner cannot register or open a session
    why: The runner was removed or never registered, its URL or token is wrong, its version is too old, or another runner has the same name. Verification also fails if the server is unreachable.
    fix: Check the URL and the preceding log lines. Update an outdated runner image, or re-register the runner with a new token and a unique name.
  zh:
    title: CI Runner 无法注册或建立会话
    why: 该 Runner 已被删除或从未注册、URL 或令牌有误、版本过旧，或与另一个 Runner 同名。服务器不可达时验证也会失败。
    fix: 检查 URL 和前面的日志。更新过旧的 Runner 镜像，或用新令牌和唯一的名称重新注册。
  samples:
    - 'Runner version v2.300.0 is deprecated and cannot receive messages.'

- id: ci-job-too-long
  source: gitlabhq/gitlab-runner common/build.go
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Job failed: execution took longer than {time}'
    - 'has exceeded the maximum execution time of {time}'
  en:
    title: 'the CI job exceeded its time limit ({time})'
    why: A step is stuck, or the job needs more time than the limit allows.
    fix: Check the job log for the last step that ran. If the job just needs more time, raise its timeout.
  zh:
    title: 'CI 作业超出了时限（{time}）'
    why: 某个步骤挂起，或作业所需时间超过时限。
    fix: 在日志中查看停在哪一步。如果只是需要更长时间，请调高作业的超时时间。
  samples:
    - 'ERROR: Job failed: execution took longer than 1h0m0s seconds'

- id: ci-runner-none
  source: unconfirmed
  severity: warning
  role: state
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'doesn''t have any runners online assigned to it'
    - 'No runner matching the specified labels was found'
    - 'No agent found in pool {pool}'
  en:
    title: no CI runner is available for the job
    why: No runner with matching tags or labels is online and idle.
    fix: Check that the runner pods are running and registered, and that their tags match the job's.
  zh:
    title: 没有可用于该作业的 CI Runner
    why: 没有标签匹配、在线且空闲的 Runner。
    fix: 确认 Runner 的 Pod 正在运行并已注册，且其标签与作业的一致。
  next:
    - kubectl get pods -A
  samples:
    - 'This job is stuck because the project doesn''t have any runners online assigned to it.'

- id: ci-runner-lost
  source: gitlabhq/gitlab-runner executors/kubernetes/kubernetes.go
  severity: critical
  role: outcome
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'runner: {runner} lost communication with the server'
    - 'The channel is closing down or has closed down'
    - 'Cannot contact {runner}: java'
    - 'Job failed: pod {runner} status is "Failed"'
    - 'Job failed (system failure): pods {runner} not found'
  en:
    title: the CI runner was lost during the job
    why: The runner or job pod may have been OOM-killed or evicted, its node removed, or its network connection lost.
    fix: Check the pod's last state and events. After an OOM kill, raise its memory limit; after a scale-down, prevent the autoscaler from evicting it.
  zh:
    title: CI Runner 在作业期间失联
    why: Runner 或作业的 Pod 可能因内存不足被终止或被驱逐，也可能是节点被移除或网络中断。
    fix: 查看该 Pod 的上一状态和事件。如果因内存不足被终止，调高内存上限；如果是缩容所致，禁止自动扩缩器驱逐它。
  next:
    - kubectl get events -A
  samples:
    - 'The self-hosted runner: runner-7 lost communication with the server. Verify the machine is running and has a healthy network connection.'

- id: ci-scale-set-session
  source: https://github.com/actions/actions-runner-controller/issues/4285
  severity: warning
  role: cause
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'already has an active session for owner {owner}'
  en:
    title: 'another listener ({owner}) still has an active session for this runner scale set'
    why: The previous listener did not shut down cleanly, or another cluster uses the same scale set.
    fix: Wait a few minutes for the old session to expire. Use a unique runnerScaleSetName in each cluster.
  zh:
    title: 另一个监听器仍占用该 Runner Scale Set 的会话：{owner}
    why: 之前的监听器没有正常结束，或有第二个集群使用同一个 Scale Set。
    fix: 等待几分钟，直到旧会话过期。为每个集群设置各自的 runnerScaleSetName。
  samples:
    - 'The runner scale set arc-runner-set already has an active session for owner arc-runner-set-754b578d-listener.'

- id: websocket-not-upgraded
  source: chromium/chromium net/websockets/websocket_basic_handshake_stream.cc; https://nginx.org/en/docs/http/websocket.html
  severity: warning
  site: [entry, service]
  role: cause
  speakers: any
  patterns:
    - 'WebSocket handshake: Unexpected response code: 200'
    - 'WebSocket handshake: Unexpected response code: 400'
    - 'WebSocket handshake: Unexpected response code: 426'
  en:
    title: 'the server did not upgrade the request to a WebSocket'
    why: 'Usually a proxy or load balancer drops the Upgrade and Connection headers, or the path is not the WebSocket endpoint.'
    fix: 'Check the path, and that every proxy forwards both headers over HTTP/1.1. If a load balancer cannot forward them, use a TCP listener. With Socket.IO and several replicas, also enable session affinity.'
  zh:
    title: '服务器没有把请求升级为 WebSocket'
    why: '通常是代理或负载均衡器丢弃了 Upgrade 和 Connection 请求头，或该路径不是 WebSocket 端点。'
    fix: '核对路径，并确认每个代理都通过 HTTP/1.1 转发这两个请求头。如果负载均衡器无法转发，改用 TCP 监听器。如果使用 Socket.IO 且有多个副本，还需启用会话亲和性。'
  samples:
    - 'WebSocket connection to ''wss://shop.example.com/live'' failed: Error during WebSocket handshake: Unexpected response code: 400'

- id: download-refused
  source: prometheus/prometheus scrape/scrape.go
  severity: warning
  call_label: [HTTP error, HTTP 错误]
  role: generic
  tags: [callee-failed]
  speakers: any
  superseded_by: [upstream-refused, upstream-closed, upstream-slow]
  patterns:
    - 'Server returned HTTP response code: {code}'
    - 'The requested URL returned error: {code}'
    - 'server returned error: HTTP/1.1 {code}'
    - 'ERROR {code}: Not Found'
    - 'ERROR {code}: Forbidden'
    - 'HTTP Error {code}: {reason}'
    - 'server returned HTTP status {code}'
    - 'bad response status {code}'
    - 'Request failed with status code {code}'
    - 'unexpected status code {code}'
    - 'unexpected status code: {code}'
    - 'unexpected response code: {code}'
    - 'unexpected HTTP status {code}'
    - 'unexpected HTTP status: {code}'
    - 'Bad Gateway'
    - 'Service Unavailable'
    - 'Internal Server Error'
  unless:
    - 'AttachVolume.'
    - 'MountVolume.'
    - 'provision volume'
    - 'registry'
    - 'probe failed'
    - 'no org id'
    - 'out of order'
    - 'timestamp'
    - 'for stream'
    - 'limit exceeded'
    - 'pull image'
    - 'proto=ESMTP'
    - 'proto=SMTP'
  en:
    title: 'the server responded with {code|an HTTP error}'
    why: 401 and 403 indicate missing credentials or permissions, 404 usually a wrong path, 429 rate limiting, and 5xx an error in the server or a proxy in front of it.
    fix: For 4xx, check the URL, credentials and request rate. For 5xx, check the server's log.
  zh:
    title: '服务器返回了 {code|HTTP 错误}'
    why: 401 和 403 表示缺少凭据或权限，404 通常表示路径错误，429 表示限流，5xx 表示服务器或其前面的代理出错。
    fix: 4xx：检查地址、凭据和请求频率；5xx：查看该服务器的日志。
  samples:
    - 'curl: (22) The requested URL returned error: 404'

- id: curl-failed
  source: curl/curl src/tool_operate.c
  fallback: true
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'curl: ({code}) {reason}'
  en:
    title: 'A request from curl failed with exit code {code}'
    why: The request did not complete.
    fix: Repeat the request with `-v` to see the step at which it fails.
  zh:
    title: 'curl 的请求失败，退出码为 {code}'
    why: 请求没有完成。
    fix: 加上 `-v` 重新发送请求，查看它在哪一步失败。
  samples:
    - 'curl: (47) Maximum (50) redirects followed'

- id: eks-cluster-missing
  source: https://docs.aws.amazon.com/eks/latest/APIReference/API_DescribeCluster.html
  severity: warning
  site: [external]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns: 'No cluster found for name: {cluster}'
  en:
    title: 'EKS has no cluster named {cluster} in this region and account'
    why: The name is wrong, the command uses another region or profile, or the cluster was deleted.
    fix: List the clusters with `aws eks list-clusters`, then correct the name, `--region` or `--profile`.
  zh:
    title: '该区域和账号下没有名为 {cluster} 的 EKS 集群'
    why: 名称有误、命令使用了其他区域或配置文件，或该集群已被删除。
    fix: 用 `aws eks list-clusters` 列出集群，然后修正名称、`--region` 或 `--profile`。
  samples:
    - 'An error occurred (ResourceNotFoundException) when calling the DescribeCluster operation: No cluster found for name: prod.'

- id: google-resource-missing
  source: googleapis/google-api-go-client googleapi/googleapi.go
  severity: warning
  site: [external]
  role: cause
  certain: true
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'googleapi: Error 404: Not found: {path}'
    - 'googleapi: Error 404: The resource ''{path}'' was not found'
    - 'ResponseError: code=404, message=Not found: {path}'
  en:
    title: 'Google Cloud cannot find {path}'
    why: The resource does not exist in that project and location. A zonal resource is not found under its region, nor a regional one under a zone.
    fix: Compare the project, the location and the name in this path with those of the resource. If it is created in the same run, make this step depend on it.
  zh:
    title: 'Google Cloud 找不到 {path}'
    why: 该项目和位置中没有此资源。可用区级资源在所属区域下找不到，区域级资源在可用区下也找不到。
    fix: 把该路径中的项目、位置和名称与实际资源核对。如果资源是在同一次运行中创建的，让这一步依赖它。
  samples:
    - 'Error: googleapi: Error 404: Not found: projects/shop/locations/us-east1/clusters/prod., notFound'

- id: memory-refused
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'Cannot allocate memory for the buffer pool'
    - 'MemoryError'
    - 'std::bad_alloc'
    - 'fatal error: runtime: out of memory'
    - 'runtime: out of memory: cannot allocate'
    - '[Errno 12] Cannot allocate memory'
    - 'Cannot allocate memory (os error 12)'
    - 'failed to allocate memory (NoMemoryError)'
    - 'System.OutOfMemoryException'
    - 'ENOMEM: not enough memory'
    - 'out of memory'
    - 'mmap({size} bytes) failed; errno 12'
    - 'could not map anonymous shared memory: Cannot allocate memory'
  unless:
    - '-XX:'
    - 'OCI'
    - 'cgroup'
    - 'kernel'
  en:
    title: the process ran out of memory
    why: An allocation exceeded the memory available to the process, its container or the node, often because of a single very large object.
    fix: Raise the memory limit, or process less data at once. If usage keeps growing, check for a leak.
  zh:
    title: 进程内存不足
    why: 所需内存超过了进程、容器或节点的可用内存，常因一次分配过大的对象。
    fix: 调高内存上限，或减少一次处理的数据量。如果占用只增不减，排查内存泄漏。
  next:
    - kubectl describe {object}
  samples:
    - 'numpy.core._exceptions._ArrayMemoryError: Unable to allocate 8.00 GiB for an array'

- id: process-killed
  source: unconfirmed
  severity: critical
  role: generic
  tags: [guesses]
  speakers: any
  patterns:
    - 'signal: killed'
    - 'exit code 137'
    - 'exit code: 137'
    - 'exit status 137'
    - 'exited with code 137'
    - 'Exited (137)'
    - 'was terminated by signal 9: Killed'
    - 'failed to solve: process {command...} did not complete successfully: exit code: 137'
  brief: [Killed with SIGKILL, 被 SIGKILL 终止]
  en:
    title: a process was killed (SIGKILL), possibly because it ran out of memory
    why: The kernel kills processes when their container exceeds its memory limit. A timeout or an expired termination grace period also results in SIGKILL.
    fix: Check for OOMKilled or a timeout. If memory is the cause, raise the container's limit or process less data at once.
  zh:
    title: 某个进程被强制终止（SIGKILL），可能是内存不足
    why: 容器超出内存上限时，内核会终止其进程。超时或终止宽限期结束也会触发 SIGKILL。
    fix: 检查是否出现 OOMKilled 或超时。如果是内存问题，提高容器的内存上限，或减少一次处理的数据量。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to get the cluster status: signal: killed'

- id: process-crashed
  source: redis/redis src/debug.c
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'SIGSEGV (0xb) at pc='
    - 'Segmentation fault'
    - 'Aborted (core dumped)'
    - 'Bus error'
    - 'double free or corruption'
    - 'terminate called after throwing an instance of ''{exception}'''
    - '*** stack smashing detected ***'
    - 'crashed by signal: {signal}'
    - 'exit code 139'
    - 'exited with code 139'
  unless:
    - 'kernel'
    - 'segfault at'
    - 'dbus'
    - 'd-bus'
  en:
    title: the program crashed in native code
    why: A segmentation fault usually indicates a bug or an incompatible library. An abort follows an error that is often in the preceding lines. A bus error often means that /dev/shm or the file system of a memory-mapped file is full.
    fix: 'Check the preceding lines, or roll back to the last working image. If /dev/shm is full, mount an emptyDir with medium: Memory there.'
  zh:
    title: 程序在本机代码中崩溃
    why: Segmentation fault 通常说明程序有缺陷或动态库不兼容。Abort 的原因往往在前面几行。Bus error 常表示 /dev/shm 或内存映射文件所在的文件系统已满。
    fix: '查看前面几行，或回退到上一个正常的镜像。如果 /dev/shm 已满，在该处挂载 medium: Memory 的 emptyDir。'
  next:
    - kubectl describe {object}
  samples:
    - 'Segmentation fault (core dumped)'

# Noise of a start that ends well.

- id: program-noise
  source: pypa/pip src/pip/_internal/cli/req_command.py
  severity: harmless
  site: [pod]
  role: noise
  speakers: [pod, controller, tool, installer]
  patterns:
    - 'Configurations based on environment variables will not be applied'
    - 'Using a password on the command line interface can be insecure'
    - 'SLF4J: {text...}'
    - 'DeprecationWarning'
    - 'ExperimentalWarning'
    - 'npm WARN deprecated'
    - 'Unable to find image ''{image}'' locally'
    - 'npm warn deprecated'
    - 'Running pip as the ''root'' user'
    - 'This is a development server. Do not use it in a production deployment'
    - 'An illegal reflective access operation has occurred'
    - 'Picked up JAVA_TOOL_OPTIONS'
    - 'spring.jpa.open-in-view is enabled by default'
    - 'OpenJDK 64-Bit Server VM warning: Sharing is only supported for boot loader classes'
    - 'failed to send usage report'
    - 'Redis is starting'
    - 'Redis version='
    - 'Valkey is starting'
    - 'Valkey version='
    - 'Configuration loaded'
    - 'Server initialized'
  unless:
    - 'no configuration loaded'
    - 'Failed to instantiate'
    - 'Failed toString'
  samples:
    - 'spring.jpa.open-in-view is enabled by default. Therefore, database queries may be performed during view rendering.'
