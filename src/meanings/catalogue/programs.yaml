# Programs: language runtimes, web servers, shells, clients.
# docs/meanings.md describes the format.

# What is a fault without any explanation: no wording, the code names these.

- id: own-state
  severity: warning
  role: state
  speakers: any
  en:
    title: '{said}'
    why: The object reports this itself; its conditions and events may say more.
    fix: Read them, then the log of its controller.
  zh:
    title: '状态异常：{said}'
    why: 该对象自己报告了此状态；它的状况和事件可能有更多信息。
    fix: 先查看这些信息，再查看管理它的控制器的日志。
  next:
    - kubectl describe {object}

- id: program-gives-up
  severity: warning
  role: outcome
  speakers: any
  en:
    title: 'fatal error: {said}'
    why: The program itself calls this the reason why it cannot go on.
    fix: Remedy what the message names. The lines above it often say more.
  zh:
    title: '致命错误：{said}'
    why: 程序自己说明这是它无法继续运行的原因。
    fix: 解决消息中指出的问题；它上面的几行往往有更多信息。
  next:
    - kubectl logs {pod} --previous --tail=50

# Names and connections: every runtime says it in its own words.

- id: command-ends-in-error
  severity: warning
  role: outcome
  speakers: any
  en:
    title: 'the command failed: {said}'
    why: This error is the last thing that the command printed. Porthole has no explanation for it.
    fix: Correct what the message names, or run the command again with verbose output.
  zh:
    title: '命令执行失败：{said}'
    why: 这条报错是该命令最后的输出。Porthole 没有对应的解释。
    fix: 修正消息中指出的问题，或开启详细输出后重新执行该命令。

- id: log-keeps-repeating
  severity: warning
  role: state
  speakers: any
  en:
    title: 'the log has repeated “{said}” for {duration}'
    why: The log ends in this message, so the program still waits. The fault is in what it waits for.
    fix: Check the program or service that the message names.
  zh:
    title: 日志中的“{said}”已重复了 {duration}
    why: 日志以这条消息结束，说明程序仍在等待。故障在它所等待的对象上。
    fix: 检查消息中提到的程序或服务。
  next:
    - kubectl describe {object}

- id: host-unknown
  severity: warning
  role: generic
  speakers: any
  pull_failure: name
  superseded_by: sts-service-name
  patterns:
    - 'getaddrinfo(host=''{host}'', err=4): Domain name not found'
    - 'could not resolve address ''{host}'''
    - 'lookup {host} on … no such host'
    - 'lookup {host}: no such host'
    - 'UnknownHostException: {host}'
    - 'getaddrinfo ENOTFOUND {host}'
    - 'could not translate host name "{host}" to address'
    - 'Could not resolve host: {host}'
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
    - 'ping is not accessible'
    - 'could not be resolved: Name'
    - 'webhook'
    - 'Temporary failure'
    - 'docker.io/'
    - 'lookup docker'
    - 'failed to do request'
  en:
    title: the host name {host|that it calls} cannot be resolved
    why: 'DNS has no such name: it is misspelled, or it is a Service in another namespace.'
    fix: 'Correct the host name in the program''s settings. A Service in another namespace needs its full name: SERVICE.NAMESPACE.svc.'
  zh:
    title: 无法解析主机名：{host|所请求的名称}
    why: DNS 中没有这个名称：名称写错，或者它是另一个命名空间中的 Service。
    fix: 在程序配置中修正主机名。访问其他命名空间的 Service 要写全名：SERVICE.NAMESPACE.svc。
  next:
    - run: kubectl get svc -A
      en: which Services exist
      zh: 有哪些 Service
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
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'UnknownHostException: {peer}.{headless}.{namespace}.svc.cluster.local'
    - 'lookup {peer}.{headless}.{namespace}.svc.cluster.local on … no such host'
    - 'lookup {peer}.{headless}.{namespace}.svc.cluster.local: no such host'
    - 'getaddrinfo ENOTFOUND {peer}.{headless}.{namespace}.svc.cluster.local'
    - '{peer}.{headless}.{namespace}.svc.cluster.local: Name or service not known'
  en:
    title: 'DNS has no entry for the pod {peer} of the Service {headless}'
    why: The pod is missing or not ready, or serviceName of its StatefulSet is another one.
    fix: 'Look at the pod {peer}. Members that must find each other before they are ready need `publishNotReadyAddresses: true` in the Service.'
  zh:
    title: 'DNS 中没有 Service {headless} 的 Pod {peer} 的记录'
    why: 该 Pod 缺失或未就绪，或其 StatefulSet 的 serviceName 是另一个名称。
    fix: '检查 Pod {peer}。如果成员在就绪之前就要互相发现，请在 Service 中设置 `publishNotReadyAddresses: true`。'
  next:
    - kubectl get pod {peer} -n {namespace} -o wide
    - kubectl get svc {headless} -n {namespace} -o yaml
  samples:
    - 'java.net.UnknownHostException: kafka-1.kafka.shop.svc.cluster.local'
    - 'dial tcp: lookup mongo-0.mongo.shop.svc.cluster.local on 10.96.0.10:53: no such host'

- id: dns-no-answer
  severity: warning
  role: generic
  speakers: [pod, controller, tool]
  pull_failure: name
  patterns:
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
  en:
    title: no answer from DNS about {host|a name}
    why: The cluster's DNS does not run, or a NetworkPolicy or firewall blocks port 53.
    fix: Check that the CoreDNS pods are ready and that NetworkPolicies allow DNS (port 53, UDP and TCP). If only this name fails, check its spelling and the upstream DNS server.
  zh:
    title: DNS 没有应答对该名称的查询：{host|某个主机名}
    why: 集群 DNS 未运行，或者 NetworkPolicy、防火墙拦截了 53 端口。
    fix: 确认 CoreDNS 的 Pod 已就绪，且 NetworkPolicy 放行 DNS（53 端口，UDP 和 TCP）。如果只有这个名称失败，检查拼写和上游 DNS 服务器。
  next:
    - run: kubectl get pods -n kube-system -l k8s-app=kube-dns
      en: whether DNS runs
      zh: DNS 是否在运行
  samples:
    - 'nslookup: write to ''10.96.0.10'': Connection refused'
    - ';; communications error to 10.96.0.10#53: connection refused'
    - 'dial tcp 10.96.0.10:53: connect: connection refused'
    - 'Error: getaddrinfo EAI_AGAIN db'
    - 'socket.gaierror: [Errno -3] Temporary failure in name resolution'
    - 'dial tcp: lookup db.shop on 10.96.0.10:53: read udp 10.244.1.7:40212->10.96.0.10:53: i/o timeout'
    - ';; connection timed out; no servers could be reached'

- id: connection-refused
  severity: warning
  role: generic
  speakers: any
  pull_failure: unreachable
  tags: [unreachable]
  superseded_by: [log-refused-joined, pod-api-unreachable]
  patterns:
    - 'Error condition on socket for SYNC: Connection refused'
    - 'ORA-12541: {reason...}'
    - 'A network-related or instance-specific error occurred while establishing a connection to SQL Server'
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
  en:
    title: nothing listens at {address|the address it calls}
    why: 'The host is reached, but no process accepts connections on that port: the server is down or still starting, or the port is wrong.'
    fix: Check that the server runs and is ready, then compare the port with that of its Service.
  zh:
    title: 没有程序监听 {address|所访问的地址}
    why: 能够到达主机，但该端口上没有进程接受连接：对方服务已停止或仍在启动，或者端口写错。
    fix: 确认对方服务正在运行并已就绪，再核对端口与其 Service 是否一致。
  next:
    - run: kubectl get pods,svc,endpoints{all}
      en: whether the server runs and its Service has endpoints
      zh: 对方是否在运行，其 Service 是否有端点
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
  severity: warning
  role: wrapper
  speakers: any
  superseded_by: [connection-refused, connection-refused-localhost, connection-timed-out, no-route-to-host, host-unknown, pod-name-unknown, dns-no-answer, db-password-refused, db-missing]
  patterns:
    - 'no upstream connections available to {address}'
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
  unless:
    - 'in URL'
    - 'to the cluster'
  en:
    title: no connection to {address|the database}
    why: 'At once: nothing listens on that port. After many seconds: a firewall or NetworkPolicy drops the packets.'
    fix: Check the address and port, that the server runs, and in the second case the NetworkPolicies and firewalls on the way.
  zh:
    title: 无法连接到{address|数据库}
    why: 立即失败：该端口无人监听。许多秒后才失败：数据包被防火墙或 NetworkPolicy 丢弃。
    fix: 检查地址和端口，确认服务器正在运行；属于后一种情况时，检查途中的 NetworkPolicy 和防火墙。
  next:
    - run: kubectl get pods,svc,endpoints{all}
      en: whether the server runs and its Service has endpoints
      zh: 对方是否在运行，其 Service 是否有端点
  samples:
    - 'curl: (7) Failed to connect to api port 8080 after 2 ms: Couldn''t connect to server'
    - 'wordpress 10:43:37.84 ERROR ==> Could not connect to the database'
    - 'panic: failed to connect database'

- id: grpc-unavailable
  severity: warning
  role: generic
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
  en:
    title: the server that it calls (gRPC) cannot be reached
    why: It is down or still starting, or the address or port is wrong.
    fix: Check that its pods are ready, and compare the address with its Service.
  zh:
    title: 无法访问所调用的服务器（gRPC）
    why: 服务器已停止或仍在启动，或者地址或端口有误。
    fix: 确认其 Pod 已就绪，并核对地址与其 Service。
  next:
    - kubectl get pods,svc,endpoints{all}
  samples:
    - 'io.grpc.StatusRuntimeException: UNAVAILABLE: io exception'

- id: connection-refused-localhost
  severity: warning
  role: cause
  speakers: [pod, tool]
  pull_failure: unreachable
  patterns:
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
  en:
    title: the program looks for its server in its own pod, where nothing listens on {port|that port}
    why: The address of the server was probably never set, so that the program uses its default.
    fix: Set the server's address to the name of its Service, such as db or db.NAMESPACE.svc.
  zh:
    title: 程序访问的是自己的 Pod，其中没有程序监听该端口：{port|所需端口}
    why: 多半没有设置服务器地址，程序用了默认值。
    fix: 把服务器地址设为其 Service 的名称，例如 db 或 db.NAMESPACE.svc。
  next:
    - kubectl describe {object}
    - kubectl get svc{all}
  variants:
    - when: {speakers: [tool]}
      en:
        title: 'nothing listens on port {port|that the command uses} of this machine'
        why: 'The command runs on your machine, so localhost is that machine. The registry, server or port-forward that it calls is not running there.'
        fix: 'Start the registry, server or port-forward, or correct the address in the command.'
      zh:
        title: '本机的 {port|目标} 端口上没有监听'
        why: '命令在你的机器上运行，localhost 指的就是这台机器。它访问的镜像仓库、服务器或端口转发没有在本机运行。'
        fix: '启动该镜像仓库、服务器或端口转发，或修正命令中的地址。'
      next:
        - run: 'ss -ltn'
          en: 'which ports are open on this machine'
          zh: '本机监听了哪些端口'
    - when: {contains: [installation failed, upgrade failed, 'oci://', /v2/]}
      en:
        title: 'nothing listens on port {port|that the command uses} of this machine'
        why: 'The command runs on your machine, so localhost is that machine. The registry, server or port-forward that it calls is not running there.'
        fix: 'Start the registry, server or port-forward, or correct the address in the command.'
      zh:
        title: '本机的 {port|目标} 端口上没有监听'
        why: '命令在你的机器上运行，localhost 指的就是这台机器。它访问的镜像仓库、服务器或端口转发没有在本机运行。'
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
  severity: warning
  role: generic
  speakers: any
  pull_failure: unreachable
  tags: [unreachable]
  superseded_by: pod-api-unreachable
  patterns:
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
  en:
    title: '{address|the server it calls} does not answer at all'
    why: A NetworkPolicy or firewall drops the packets, the address is not reachable from here, or the pod network between two nodes is broken.
    fix: Check the address, the NetworkPolicies of both sides, and firewalls or security groups on the way, those between the nodes too.
  zh:
    title: 对方完全没有响应：{address|所访问的服务器}
    why: 数据包被 NetworkPolicy 或防火墙丢弃，该地址从此处无法到达，或两个节点之间的 Pod 网络中断。
    fix: 检查地址、双方的 NetworkPolicy，以及途中（包括节点之间）的防火墙和安全组。
  next:
    - run: kubectl get networkpolicy -A
      en: which policies may block it
      zh: 哪些策略可能拦截
  samples:
    - 'dial tcp 10.0.0.40:5432: i/o timeout'
    - 'Error: connect ETIMEDOUT 10.0.0.40:443'
    - 'java.net.SocketTimeoutException: Connect timed out'

- id: ping-no-answer
  severity: info
  role: state
  speakers: any
  patterns: '100% packet loss'
  en:
    title: nothing answers the ping
    why: The cluster IP of a Service never does. If it is the address of a pod on another node, the pod network between the nodes is broken, or a firewall drops ping alone.
    fix: Try the port of the program instead, first from a pod on the same node, then from one on another.
  zh:
    title: ping 没有任何应答
    why: Service 的集群 IP 从不应答 ping。如果这是另一个节点上 Pod 的地址，则节点之间的 Pod 网络中断，或防火墙只丢弃 ping。
    fix: 改为访问程序的端口：先从同一节点上的 Pod 访问，再从其他节点上的 Pod 访问。
  next:
    - run: kubectl get pods,svc -A -o wide
      en: what has that address, and on which node
      zh: 该地址属于谁，在哪个节点上
  samples:
    - '5 packets transmitted, 0 packets received, 100% packet loss'

- id: answer-too-late
  severity: warning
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
  en:
    title: '{address|the server it asked} did not answer in time'
    why: The server is overloaded, blocked, waits for something itself, or packets to it are dropped.
    fix: Look at the log and the load of that server at the same time. Raise the timeout only if such answers are meant to take long.
  zh:
    title: 对方没有及时应答：{address|所请求的服务器}
    why: 对方过载、阻塞、自身在等待，或发往它的数据包被丢弃。
    fix: 查看对方同一时刻的日志和负载。只有确实需要较长时间时才调高超时。
  next:
    - run: kubectl top pods -A
      en: whether the server is overloaded
      zh: 对方是否过载
  samples:
    - 'Get "http://orders.shop:8080/list": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
    - 'java.net.SocketTimeoutException: Read timed out'

- id: time-limit-passed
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
    title: something was broken off, because it did not finish in time
    why: 'The program waits only for a set time: for an answer, for an object to become ready, or for a lock.'
    fix: 'The words before it name what it waited for: look whether that works.'
  zh:
    title: 操作因未能按时完成而中断
    why: 程序只等待规定的时间，例如等待应答、等待对象就绪或等待锁。
    fix: 消息前面的文字说明了它在等待什么：检查其是否正常。
  samples:
    - 'failed to sync the shop index: context deadline exceeded'

- id: login-refused
  severity: warning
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
  en:
    title: 'the login was refused: user, password or token is missing or not valid'
    why: It was not given, is misspelled or expired, or is meant for another server.
    fix: Compare the Secret that the program reads with what the server expects. Values from files often end with a line break that does not belong there.
  zh:
    title: 登录被拒绝：用户名、密码或令牌缺失或无效
    why: 凭据缺失、写错、已过期，或属于另一台服务器。
    fix: 核对程序读取的 Secret 与服务器要求的凭据。来自文件的值末尾常有多余的换行符。
  samples:
    - 'cannot send mail: 535 5.7.8 Error: authentication failed'

- id: oauth2-proxy-no-session
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'No valid authentication in request'
    - 'Error loading cookied session: … not present'
  en:
    title: 'harmless: a visitor of oauth2-proxy is not logged in yet'
    why: The request has no valid session. A browser is sent to the login, a program gets 401.
    fix: Nothing to do. If the login repeats endlessly, the cookie gets lost; check --cookie-domain, --cookie-secure and HTTPS.
  zh:
    title: 无害：oauth2-proxy 的访问者尚未登录
    why: 请求中没有有效会话。浏览器会转到登录页，程序会收到 401。
    fix: 无需处理。如果用户反复被重定向，说明 Cookie 丢失，请检查 --cookie-domain、--cookie-secure 和 HTTPS。
  samples:
    - '[oauthproxy.go:1064] No valid authentication in request. Initiating login.'
    - '[oauthproxy.go:871] Error loading cookied session: Cookie "_oauth2_proxy" not present'

- id: oauth2-proxy-csrf-differs
  severity: warning
  role: cause
  speakers: any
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
    title: the login is refused, because its CSRF cookie is missing or another one
    why: Several tabs logged in at once, the login took too long, or it began under another host name or without HTTPS.
    fix: Open the application again. If it repeats with oauth2-proxy, set --cookie-csrf-per-request=true, and check --cookie-domain and --redirect-url.
  zh:
    title: 登录被拒绝：CSRF Cookie 缺失或不匹配
    why: 多个标签页同时登录、登录耗时过长，从其他主机名开始，或未使用 HTTPS。
    fix: 重新打开应用。如果 oauth2-proxy 反复出现此问题，请设置 --cookie-csrf-per-request=true，并检查 --cookie-domain 和 --redirect-url。
  samples:
    - 'Login Failed: Unable to find a valid CSRF token. Please try again.'

- id: access-refused
  fallback: true
  severity: warning
  role: generic
  speakers: any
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
    title: 'access was refused: a right is missing'
    why: The user, role or service account is known, but a role or policy does not allow this.
    fix: Grant just the right that the message names, or use an account that has it.
  zh:
    title: 访问被拒绝：缺少权限
    why: 用户、角色或服务账号有效，但无权执行此操作。
    fix: 只授予消息所指的权限，或使用具有该权限的账号。
  samples:
    - 'rpc error: code = PermissionDenied desc = caller may not read the topic'

- id: requests-too-many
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
    title: a server refuses requests, because it got too many in a short time
    why: A limit for this user, key or address is reached.
    fix: Wait, then send less often, or ask the provider for a higher limit.
  zh:
    title: 服务器因短时间内请求过多而拒绝请求
    why: 该用户、密钥或地址已达到限制。
    fix: 稍后重试并降低请求频率，或向提供方申请提高限制。
  samples:
    - 'openai: 429 Too Many Requests'

- id: versions-differ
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
    title: two parts are of versions that do not fit together
    why: One of them was upgraded alone, or its image has no fixed tag.
    fix: Find out which versions fit in the documentation of the program, and pin them.
  zh:
    title: 两个组件的版本互不兼容
    why: 其中一个被单独升级，或其镜像没有固定标签。
    fix: 在该程序的文档中查明相互兼容的版本，并固定版本。
  samples:
    - 'plugin shop-auth: version mismatch: built for 2.1, running 3.0'

- id: not-supported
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
    title: the program is asked for something that it does not support
    why: Another release, platform or edition may have it.
    fix: Choose a value that its documentation names for this release.
  zh:
    title: 请求了程序不支持的功能
    why: 其他版本、平台或发行版可能支持。
    fix: 改用该版本文档中列出的值。
  samples:
    - 'unsupported storage driver "s3v9"'

- id: lock-held
  fallback: true
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'failed to acquire lock'
    - 'lock is held by'
    - 'could not obtain lock'
    - 'is locked by'
    - 'lock DB directory: resource temporarily unavailable'
  en:
    title: another process holds the lock
    why: A second replica or an old pod still works with the same data, or a crash left the lock behind.
    fix: Wait, or stop the other process. Remove the lock only if no process uses the data.
  zh:
    title: 锁被另一个进程占用
    why: 另一个副本或旧 Pod 仍在使用同一份数据，或者崩溃后遗留了锁。
    fix: 等待或停止另一个进程。只有在没有进程使用这些数据时，才能删除锁。
  samples:
    - 'ledger: lock is held by another instance, waiting'

- id: file-locks-unavailable
  severity: critical
  role: generic
  speakers: any
  patterns: 'no locks available'
  en:
    title: the file system of the volume cannot lock files
    why: Databases such as SQLite and Prometheus need locks. NFS version 3 has them only if the lock service runs and can be reached.
    fix: Use block storage for this data. For NFSv3 start the lock service (rpc.statd) on the server and the nodes, or mount with version 4.
  zh:
    title: 卷的文件系统无法锁定文件
    why: SQLite、Prometheus 等数据库需要文件锁。NFSv3 仅在锁服务运行且可访问时才支持。
    fix: 这类数据请使用块存储。使用 NFSv3 时，在服务器和节点上启动锁服务（rpc.statd），或改用第 4 版挂载。
  samples: 'opening storage failed: lock DB directory: no locks available'

- id: data-checksum
  fallback: true
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'checksum mismatch'
    - 'checksum does not match'
    - 'data corruption'
    - 'is corrupted'
  en:
    title: the data is damaged, or not what was expected
    why: A broken download or disk, or a file that was changed since its checksum was taken.
    fix: Fetch it again, or restore it from a backup.
  zh:
    title: 数据已损坏，或与预期不符
    why: 下载或磁盘出错，或者文件在计算校验和之后被修改。
    fix: 重新获取，或从备份恢复。
  samples:
    - 'checksum mismatch for /data/segment.12'

- id: license-refused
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
    title: the program does not accept its licence
    why: It is missing, has expired, or was issued for another edition or cluster.
    fix: Enter a valid licence key, most often in a Secret, and restart the pods.
  zh:
    title: 程序的许可证无效或已过期
    why: 许可证缺失、已过期，或属于其他版本或集群。
    fix: 填写有效的许可证密钥（多半在 Secret 中），然后重启 Pod。
  samples:
    - 'Error: license key is invalid'

- id: thing-missing
  fallback: true
  severity: warning
  role: generic
  speakers: any
  pull_failure: not-found
  patterns:
    - '404 Not Found'
    - 'status code 404'
    - 'code = NotFound'
    - 'bucket "{missing}" does not exist'
  en:
    title: something that the program asks for does not exist
    why: Its name or address is wrong, or it was deleted.
    fix: Correct it in the program's settings, or create it.
  zh:
    title: 程序请求的内容不存在
    why: 名称或地址有误，或已被删除。
    fix: 在程序配置中修正，或创建它。
  samples:
    - 'GET https://api.example/v1/items: 404 Not Found'

- id: url-malformed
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
  en:
    title: an address (URL) in the settings is malformed
    why: It lacks https://, has a blank or line break at its end, or a variable in it is empty.
    fix: Write it out with scheme, host and port, and remove invisible characters; Windows editors and `echo` without `-n` add them.
  zh:
    title: 配置中的地址（URL）格式错误
    why: 缺少 https://，末尾有空格或换行，或其中的变量为空。
    fix: 写全协议、主机和端口，并去掉不可见字符；Windows 编辑器和不带 `-n` 的 `echo` 会加入这类字符。
  samples:
    - 'Get "prometheus:9090/api/v1/query": unsupported protocol scheme "prometheus"'
    - 'Unable to connect to the server: parse "https://10.0.0.4:6443\r": net/url: invalid control character in URL'

- id: no-route-to-host
  severity: warning
  role: generic
  speakers: any
  pull_failure: unreachable
  tags: [unreachable]
  superseded_by: pod-api-unreachable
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
    title: no network path to {address|the server it calls}
    why: The pod behind that address is gone, a firewall on the way refuses it, or the pod network between two nodes is broken.
    fix: Check that the address is current. If its pod runs on another node, let the nodes' firewalls pass the traffic of the pod network, and look at the network plugin on both nodes.
  zh:
    title: 没有通往该地址的网络路径：{address|目标服务器}
    why: 该地址对应的 Pod 已不存在，途中的防火墙拒绝访问，或两个节点之间的 Pod 网络中断。
    fix: 确认地址仍有效。如果对应的 Pod 在另一个节点上，让节点防火墙放行 Pod 网络的流量，并检查两个节点上的网络插件。
  next:
    - run: kubectl get pods -A -o wide
      en: whether a pod still has that address
      zh: 是否还有 Pod 使用该地址
  samples:
    - 'dial tcp 10.244.2.9:8080: connect: no route to host'
    - 'java.net.NoRouteToHostException: No route to host (Host unreachable)'
    - 'curl: (7) Failed to connect to 10.244.2.9 port 80: No route to host'

- id: connection-reset
  severity: info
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
  en:
    title: the other side closed an open connection
    why: 'Single lines are normal: a restart, or an idle connection that was cut. Many mean that the peer crashes or refuses the protocol.'
    fix: If it repeats, read the log of the other side at the same time, and compare idle timeouts and TLS settings.
  zh:
    title: 对方关闭了已建立的连接
    why: 零星出现属正常现象：对方重启，或空闲连接被切断。大量出现则说明对方崩溃或不接受该协议。
    fix: 如果反复出现，查看对方同一时刻的日志，并核对空闲超时和 TLS 设置。
  samples:
    - 'read tcp 10.244.1.7:40212->10.96.0.20:443: read: connection reset by peer'
    - 'Error: read ECONNRESET'
    - 'FetchError: request to http://10.0.14.7:4000/ failed, reason: socket hang up'

- id: grpc-method-unknown
  severity: critical
  role: cause
  speakers: any
  patterns: 'unknown method {method} for service {api}'
  en:
    title: the server does not know the call {method}, so the two programs are of different releases
    why: After an update one of them still runs the old image.
    fix: Bring both to the same release and restart the pods of the older one.
  zh:
    title: 服务器不认识调用 {method}，说明两个程序的版本不同
    why: 升级之后，其中一个仍在运行旧镜像。
    fix: 将两者更新到同一版本，并重启较旧程序的 Pod。
  next:
    - kubectl get pods{all} -o wide
  samples:
    - 'rpc error: code = Unimplemented desc = unknown method UpdateRevisionForPaths for service repository.RepoServerService'

- id: tls-ca-unknown
  severity: warning
  role: generic
  speakers: any
  pull_failure: tls
  patterns:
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
    - 'The SSL connection could not be established'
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
  en:
    title: the server's TLS certificate is not trusted
    why: It comes from a private CA that the image does not contain, or from a proxy that inspects TLS.
    fix: Mount the CA's certificate and name it to the program (SSL_CERT_FILE, NODE_EXTRA_CA_CERTS, REQUESTS_CA_BUNDLE, or Java's truststore). Do not turn verification off.
  zh:
    title: 服务器的 TLS 证书不受信任
    why: 证书来自镜像中没有的私有 CA，或来自审查 TLS 的代理。
    fix: 挂载该 CA 证书并告知程序（SSL_CERT_FILE、NODE_EXTRA_CA_CERTS、REQUESTS_CA_BUNDLE，或 Java 的 truststore）。不要关闭证书校验。
  samples:
    - 'sun.security.validator.ValidatorException: PKIX path building failed: sun.security.provider.certpath.SunCertPathBuilderException: unable to find valid certification path to requested target'
    - 'Error: unable to verify the first certificate'
    - 'ssl.SSLCertVerificationError: [SSL: CERTIFICATE_VERIFY_FAILED] certificate verify failed: unable to get local issuer certificate (_ssl.c:1006)'
    - 'curl: (60) SSL certificate problem: self-signed certificate'

- id: tls-cert-expired
  severity: warning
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
  en:
    title: the TLS certificate is out of date
    why: It was not renewed, the server has not loaded the new one, or a clock is wrong.
    fix: Renew the server's certificate and restart or reload the server. With cert-manager, look at its Certificate. Compare the clocks too.
  zh:
    title: TLS 证书不在有效期内
    why: 证书没有续期，服务器没有加载新证书，或者时钟不准。
    fix: 续期服务器证书，并重启服务器或重新加载配置。使用 cert-manager 时查看对应的 Certificate。同时核对时钟。
  next:
    - run: kubectl get certificates -A
      en: whether cert-manager renewed them
      zh: cert-manager 是否已续期
  samples:
    - 'Error: certificate has expired'
    - 'curl: (60) SSL certificate problem: certificate has expired'

- id: tls-name-differs
  severity: warning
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
  en:
    title: the server's certificate is not made for {host|the name it is called by}
    why: TLS compares the host in the address with the names (SANs) of the certificate.
    fix: 'Use a name that the certificate lists, or issue one that includes {host|this name}: for a Service also NAME.NAMESPACE.svc.'
  zh:
    title: 服务器证书不适用于该名称：{host|访问时使用的名称}
    why: TLS 会把访问地址中的主机与证书中的名称（SAN）比对。
    fix: 改用证书中列出的名称，或签发包含该名称的证书；对 Service 还应包含 NAME.NAMESPACE.svc。
  samples:
    - 'java.security.cert.CertificateException: No subject alternative names matching IP address 10.0.0.40 found'

- id: tls-to-plain-port
  severity: warning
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
    - 'wrong version number'
  unless:
    - 'webhook'
    - 'pull image'
    - 'registry'
    - '/v2/'
    - 'probe failed'
    - 'failed to do request'
  en:
    title: the program speaks TLS to a port without TLS
    why: 'The server behind this address answers without encryption: https:// where it has to be http://, or the wrong port.'
    fix: Use http:// (or turn SSL off in the connection settings), or the server's TLS port.
  zh:
    title: 程序用 TLS 访问了未加密的端口
    why: 该地址后的服务器以明文应答：应为 http:// 却写成 https://，或者端口写错。
    fix: 改用 http://（或在连接设置中关闭 SSL），或者改用服务器的 TLS 端口。
  samples:
    - 'write EPROTO 140:error:0A00010B:SSL routines::wrong version number'

- id: plain-to-tls-port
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
    title: a client calls a TLS port without encryption
    why: Behind an Ingress, the backend protocol is usually missing.
    fix: 'Use https:// there, or call the plain port. For ingress-nginx set the annotation nginx.ingress.kubernetes.io/backend-protocol: HTTPS.'
  zh:
    title: 客户端以明文访问了 TLS 端口
    why: 经由 Ingress 访问时，多半没有设置后端协议。
    fix: '改用 https://，或访问明文端口。使用 ingress-nginx 时设置注解 nginx.ingress.kubernetes.io/backend-protocol: HTTPS。'
  samples:
    - '400 The plain HTTP request was sent to HTTPS port'

- id: tls-no-common-version
  severity: warning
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
  unless: 'failed to do request'
  en:
    title: client and server agree on no TLS version or cipher
    why: One side is much older than the other, or the server asks for a client certificate that was not sent.
    fix: Update the older side or allow TLS 1.2 there. If the server needs a client certificate, configure it.
  zh:
    title: 客户端与服务器没有共同支持的 TLS 版本或加密套件
    why: 一方的版本过旧，或者服务器要求客户端证书而客户端没有发送。
    fix: 升级较旧的一方，或让它支持 TLS 1.2。如果服务器要求客户端证书，请配置证书。
  samples:
    - 'javax.net.ssl.SSLHandshakeException: Received fatal alert: handshake_failure'

- id: tls-handshake-failed
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'SSL handshake failed'
    - 'TLS handshake failed'
    - 'SSLHandshakeException'
    - 'SSL_do_handshake() failed'
  en:
    title: the two sides did not agree on an encrypted connection
    why: The certificate is not trusted or has another name, one side speaks no TLS, or the server wants a client certificate.
    fix: The lines around it often name the reason. Else test with `openssl s_client -connect HOST:PORT`.
  zh:
    title: 双方未能建立加密连接
    why: 证书不受信任或名称不符、有一方不使用 TLS，或服务器要求客户端证书。
    fix: 附近的日志行通常会说明原因。否则用 `openssl s_client -connect HOST:PORT` 测试。
  samples:
    - 'org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed'

- id: no-ca-bundle
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error setting certificate verify locations'
    - 'error adding trust anchors from file: {file}'
    - 'the trustAnchors parameter must be non-empty'
    - 'failed to load system roots and no roots provided'
    - 'Could not find a suitable TLS CA certificate bundle, invalid path: {file}'
  unless: 'Failed to report usage'
  en:
    title: there are no CA certificates at {file|the usual place of the image}
    why: Slim images often lack the package ca-certificates, or a volume hides its directory.
    fix: Install ca-certificates in the image, or correct the path that a variable such as SSL_CERT_FILE names.
  zh:
    title: 没有 CA 证书：{file|镜像的默认位置}
    why: 精简镜像常缺少 ca-certificates 包，或者其目录被卷遮住。
    fix: 在镜像中安装 ca-certificates，或修正 SSL_CERT_FILE 等变量中的路径。
  samples:
    - 'java.security.InvalidAlgorithmParameterException: the trustAnchors parameter must be non-empty'

- id: proxy-in-between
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
    title: the HTTP proxy does not let the request through
    why: The proxy refuses or cannot be reached. Addresses in the cluster should not go through it at all.
    fix: Add .svc, .cluster.local and the ranges of pods and Services to NO_PROXY. For outside addresses, check the proxy's address and login.
  zh:
    title: HTTP 代理没有放行该请求
    why: 代理拒绝请求或无法到达。访问集群内地址本不应经过代理。
    fix: 把 .svc、.cluster.local 以及 Pod 和 Service 网段加入 NO_PROXY。访问外部地址时，检查代理的地址和账号。
  next:
    - kubectl describe {object}
  samples:
    - 'proxyconnect tcp: dial tcp 10.0.0.8:3128: i/o timeout'
    - 'curl: (56) Received HTTP code 403 from proxy after CONNECT'

# Ports.

- id: port-in-use
  severity: critical
  role: generic
  speakers: any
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
  en:
    title: port {address|it needs} is taken by another process
    why: A sidecar, a second copy, or with hostNetwork a program of the node already listens there.
    fix: Give one of the two another port. Check the other containers of the pod, and hostNetwork.
  zh:
    title: 端口已被其他进程占用：{address|所需端口}
    why: 边车容器、第二个进程，或使用 hostNetwork 时节点上的程序已在监听该端口。
    fix: 为其中一方更换端口。检查该 Pod 的其他容器，以及是否启用了 hostNetwork。
  next:
    - kubectl describe {object}
  samples:
    - 'Web server failed to start. Port 8080 was already in use.'
    - 'Error: listen EADDRINUSE: address already in use :::3000'
    - 'listen tcp :8080: bind: address already in use'
    - 'nginx: [emerg] bind() to 0.0.0.0:80 failed (98: Address already in use)'
    - 'OSError: [Errno 98] Address already in use'

- id: ipv6-not-available
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'Address family not supported by protocol'
    - 'EAFNOSUPPORT'
  unless: [vsock, sctp, netlink]
  en:
    title: the program wants to use IPv6, which the node or container does not have
    why: IPv6 is switched off in the kernel of the node or in the container.
    fix: Let it use IPv4 only, for instance listen on 0.0.0.0 in place of [::].
  zh:
    title: 程序要使用 IPv6，但节点或容器没有启用
    why: 节点内核或容器中关闭了 IPv6。
    fix: 让程序只使用 IPv4，例如监听 0.0.0.0 而不是 [::]。
  next:
    - kubectl describe {object}
  samples:
    - 'nginx: [emerg] socket() [::]:80 failed (97: Address family not supported by protocol)'

- id: port-not-permitted
  severity: critical
  role: cause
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
  en:
    title: no right to listen on port {address|numbers below 1024}
    why: The container does not run as root, and ports below 1024 need the capability NET_BIND_SERVICE.
    fix: Let the program listen on a high port such as 8080 and point the Service's targetPort there.
  zh:
    title: 无权监听端口：{address|小于 1024 的端口}
    why: 容器不以 root 运行，而小于 1024 的端口需要 NET_BIND_SERVICE 权能。
    fix: 让程序监听 8080 等高位端口，并让 Service 的 targetPort 指向它。
  next:
    - kubectl describe {object}
  samples:
    - 'listen tcp :80: bind: permission denied'
    - 'nginx: [emerg] bind() to 0.0.0.0:80 failed (13: Permission denied)'

- id: port-reserved-by-windows
  severity: critical
  role: cause
  speakers: any
  patterns: 'An attempt was made to access a socket in a way forbidden by its access permissions'
  en:
    title: Windows does not let the program open this port
    why: Hyper-V and WSL reserve whole ranges at each start of the computer, or a system service uses the port.
    fix: Choose another port. Restarting the service winnat as administrator (`net stop winnat`, then `net start winnat`) frees the ranges, but cuts off running containers for a moment.
  zh:
    title: Windows 不允许程序打开该端口
    why: 每次开机时，Hyper-V 和 WSL 都会保留成段的端口；也可能是系统服务占用了该端口。
    fix: 换用其他端口。以管理员身份重启 winnat 服务（先 `net stop winnat`，再 `net start winnat`）可释放这些端口段，但会使运行中的容器短暂断网。
  next:
    - run: netsh interface ipv4 show excludedportrange protocol=tcp
      en: which ranges are reserved
      zh: 已保留的端口段
  samples:
    - 'unable to listen on port 8080: listen tcp4 127.0.0.1:8080: bind: An attempt was made to access a socket in a way forbidden by its access permissions.'

- id: listen-address-foreign
  severity: critical
  role: generic
  speakers: [pod]
  patterns:
    - 'listen EADDRNOTAVAIL: address not available {address}'
    - 'BindException: Cannot assign requested address'
    - '[Errno 99] Cannot assign requested address'
    - 'bind() to {address} failed (99'
    - 'Cannot assign requested address (os error 99)'
  en:
    title: 'the program cannot use {address|its address}: the pod has no such address'
    why: Client programs say the same when their local ports are used up, or IPv6 is off.
    fix: 'Listen on 0.0.0.0 (or :: with IPv6). If a client says it, reuse connections instead of opening new ones.'
  zh:
    title: Pod 没有程序要监听的地址：{address|指定的地址}
    why: 客户端在本地端口用尽或没有启用 IPv6 时也会这样报错。
    fix: 监听 0.0.0.0（IPv6 为 ::）。如果是客户端报错，请复用连接，不要反复新建。
  samples:
    - 'OSError: [Errno 99] Cannot assign requested address'

# Files, rights and limits.

- id: disk-full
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
    why: Either its volume is full, or, for files outside of volumes, the node's disk.
    fix: Find the full volume, then enlarge its PVC or let the program delete old files. Do not delete database files by hand.
  zh:
    title: 磁盘已满
    why: 要么是它的卷已满；如果文件不在卷中，则是节点磁盘已满。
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
  severity: warning
  role: cause
  speakers: any
  superseded_by: inotify-limit
  patterns:
    - 'System limit for number of file watchers reached, watch ''{file}'''
    - 'The configured user limit ({limit}) on the number of inotify instances has been reached'
    - 'inotify_add_watch … No space left on device'
    - 'errno=24] Too many open files'
  en:
    title: the node's limit for watching files (inotify) is reached
    why: It is counted per user of the node, and all containers share it.
    fix: 'Raise fs.inotify.max_user_watches and max_user_instances on the node. Servers in production seldom need to watch files: turn that off.'
  zh:
    title: 节点监视文件的上限（inotify）已达到
    why: 该上限按节点上的用户计算，所有容器共用。
    fix: 在节点上调高 fs.inotify.max_user_watches 和 max_user_instances。生产环境很少需要监视文件，可以关闭该功能。
  next:
    - node: sysctl fs.inotify
      en: the limits
      zh: 当前上限
  samples:
    - 'Error: ENOSPC: System limit for number of file watchers reached, watch ''/app/src'''
    - 'System.IO.IOException: The configured user limit (128) on the number of inotify instances has been reached, or the per-process limit on the number of open file descriptors has been reached.'

- id: file-system-read-only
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
  en:
    title: 'cannot write {file|a file}: the file system is read-only'
    why: The container has readOnlyRootFilesystem, the volume is mounted read-only (ConfigMaps and Secrets always are), or its disk had errors.
    fix: For temporary files mount an emptyDir there. For data use a writable volume; if it was writable before, look for disk errors on the node.
  zh:
    title: 文件系统只读，无法写入：{file|所需文件}
    why: 容器设置了 readOnlyRootFilesystem，卷以只读方式挂载（ConfigMap 和 Secret 始终如此），或者磁盘出错。
    fix: 临时文件可在该处挂载 emptyDir。数据要写入可写的卷；如果该卷以前可写，请检查节点上的磁盘错误。
  next:
    - kubectl describe {object}
  samples:
    - 'mkdir /var/app: read-only file system'
    - 'OSError: [Errno 30] Read-only file system: ''/app/cache'''
    - 'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (30: Read-only file system)'

- id: dotnet-runtime-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to create CoreCLR, HRESULT: {code}'
    - 'Starting the CLR failed with HRESULT {code}.'
  en:
    title: .NET cannot start its runtime ({code})
    why: 8007000E means too little memory. With 80004005 it could mostly not write to /tmp, where it puts files for diagnostics, because readOnlyRootFilesystem is set.
    fix: Raise the memory limit, or set DOTNET_EnableDiagnostics=0 (COMPlus_EnableDiagnostics=0 before .NET 6) or mount an emptyDir at /tmp.
  zh:
    title: .NET 无法启动运行时（{code}）
    why: 8007000E 表示内存不足。80004005 多半表示无法写入 /tmp：.NET 要在那里存放诊断文件，而容器设置了 readOnlyRootFilesystem。
    fix: 调高内存上限；或设置 DOTNET_EnableDiagnostics=0（.NET 6 之前为 COMPlus_EnableDiagnostics=0），或在 /tmp 挂载 emptyDir。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to create CoreCLR, HRESULT: 0x80004005'
    - 'Startup probe failed: Starting the CLR failed with HRESULT 8007000e.'

- id: file-not-permitted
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
  en:
    title: permission denied for {file|a file}
    why: The program runs as another user than the image was made for, or the volume belongs to root.
    fix: For a volume, set fsGroup in the pod's securityContext. For a directory of the image, give it to that user in the Dockerfile, or mount an emptyDir there.
  zh:
    title: 无权访问：{file|所需文件}
    why: 程序运行时的用户与镜像预设不同，或者卷属于 root。
    fix: 对于卷，在 Pod 的 securityContext 中设置 fsGroup；对于镜像中的目录，在 Dockerfile 中将其交给该用户，或在该处挂载 emptyDir。
  next:
    - kubectl describe {object}
  samples:
    - 'PermissionError: [Errno 13] Permission denied: ''/data/app.log'''
    - 'Error: EACCES: permission denied, mkdir ''/app/uploads'''
    - 'OpenJDK 64-Bit Server VM warning: Cannot open file /opt/app/log/gc.log due to Permission denied'
    - 'nginx: [emerg] mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'
    - 'mkdir: cannot create directory ''/bitnami/postgresql/data'': Permission denied'
    - 'Unable to write in the "logs" directory (/app/var/log).'

- id: dotnet-watches-root
  severity: critical
  role: cause
  speakers: any
  patterns:
    - "UnauthorizedAccessException: Access to the path '/proc/{path}' is denied"
  en:
    title: the .NET program watches all files below / for changes, and /proc refuses
    why: It looks for its configuration in its working directory, which is / here.
    fix: Set workingDir of the container, or WORKDIR in the Dockerfile, to the program's own directory. Setting DOTNET_HOSTBUILDER__RELOADCONFIGONCHANGE=false also ends the watching.
  zh:
    title: .NET 程序在监视 / 下所有文件的变化，而 /proc 拒绝访问
    why: 它在工作目录中查找配置，而这里的工作目录是 /。
    fix: 将容器的 workingDir 或 Dockerfile 中的 WORKDIR 设为程序自己的目录。设置 DOTNET_HOSTBUILDER__RELOADCONFIGONCHANGE=false 也可停止监视。
  next:
    - kubectl describe {object}
  samples:
    - "Unhandled exception. System.UnauthorizedAccessException: Access to the path '/proc/1/map_files' is denied."

- id: chown-refused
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
  en:
    title: no right to change the owner or mode of {file|a file}
    why: Only root with the capability CHOWN may do that. The container runs as another user, a policy took the capability away, or the volume is on NFS, whose server refuses root (root_squash).
    fix: Leave this step out and set fsGroup in the pod's securityContext. For NFS and hostPath, which ignore fsGroup, set the owner on the server or the node.
  zh:
    title: 无权更改属主或权限：{file|所需文件}
    why: 只有具备 CHOWN 权能的 root 才能更改。容器以其他用户运行、策略去掉了该权能，或者卷在 NFS 上，而服务器不接受 root（root_squash）。
    fix: 去掉这一步，在 Pod 的 securityContext 中设置 fsGroup。NFS 和 hostPath 不支持 fsGroup，请在服务器或节点上设置属主。
  next:
    - kubectl describe {object}
  samples:
    - 'chown: /vault/logs: Operation not permitted'
    - 'chown: changing ownership of ''/var/lib/postgresql/data'': Operation not permitted'

- id: sudo-not-possible
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'su: must be suid to work properly'
    - 'sudo: effective uid is not 0'
    - 'sudo: The "no new privileges" flag is set'
    - 'sudo: unable to change to root gid'
    - 'sudo: PERM_ROOT: setresuid('
  en:
    title: the container may not become root, so su or sudo fails
    why: Its security context sets allowPrivilegeEscalation to false or drops capabilities, or the image is run as another user than intended.
    fix: Let the image's start script do without root. If it truly needs it, allow privilege escalation for this container.
  zh:
    title: 容器不能切换为 root，因此 su 或 sudo 失败
    why: 它的安全上下文把 allowPrivilegeEscalation 设为 false，或移除了 capabilities；也可能镜像以非预期的用户运行。
    fix: 让镜像的启动脚本不依赖 root。如果确有必要，为该容器允许提升权限。
  next:
    - kubectl describe {object}
  samples:
    - 'sudo: effective uid is not 0, is /usr/bin/sudo on a file system with the ''nosuid'' option set or an NFS file system without root privileges?'
    - 'sudo: The "no new privileges" flag is set, which prevents sudo from running as root.'

- id: init-not-first-process
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'fatal: can only run as pid 1'
  en:
    title: the image's init program is not the first process of the container
    why: shareProcessNamespace or hostPID gives that place to another process, or `command` starts the image's program through a shell.
    fix: Leave out shareProcessNamespace and hostPID, and keep the ENTRYPOINT of the image, or begin the shell's last command with `exec`.
  zh:
    title: 镜像的 init 程序不是容器中的第一个进程
    why: shareProcessNamespace 或 hostPID 使其他进程占用了该位置，或 `command` 通过 shell 启动了镜像的程序。
    fix: 去掉 shareProcessNamespace 和 hostPID，保留镜像的 ENTRYPOINT；或在 shell 的最后一条命令前加上 `exec`。
  next:
    - kubectl describe {object}
  samples:
    - 's6-overlay-suexec: fatal: can only run as pid 1'

- id: ansible-manifest-unreadable
  severity: critical
  role: cause
  speakers: any
  patterns: 'Failed to load resource definition: {reason...}'
  en:
    title: 'Ansible cannot read the manifest: {reason}'
    why: The file is read on the machine where the task runs, as the user who logs in there.
    fix: 'Copy the file there and make it readable for that user, or pass it from the control machine with `definition: "{{ lookup(''file'', …) }}"`.'
  zh:
    title: Ansible 无法读取清单：{reason}
    why: 文件是在执行任务的机器上以登录用户的身份读取的。
    fix: '把文件复制到目标机器并让该用户可读，或用 `definition: "{{ lookup(''file'', …) }}"` 从控制机传入。'
  samples:
    - 'Failed to load resource definition: [Errno 13] Permission denied: ''/root/web.yaml'''

- id: file-missing
  severity: critical
  role: generic
  speakers: [pod]
  patterns:
    - 'Primary script unknown'
    - 'open() "{file}" failed (2: No such file or directory) in'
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
  en:
    title: the file {file|it needs} does not exist
    why: The path is misspelled or relative to another directory, the file is missing in the image, or a volume mounted there hides it.
    fix: 'Compare the path with the image and the volumeMounts: a ConfigMap or Secret mounted on a directory hides what the image has there.'
  zh:
    title: 文件不存在：{file|所需文件}
    why: 路径写错或相对于其他目录，镜像中缺少该文件，或者挂载在那里的卷把它遮住。
    fix: 核对路径、镜像内容和 volumeMounts：把 ConfigMap 或 Secret 挂载到目录上，会遮住镜像中该目录的内容。
  next:
    - kubectl describe {object}
  samples:
    - 'open /etc/app/config.yaml: no such file or directory'
    - 'FileNotFoundError: [Errno 2] No such file or directory: ''config.yaml'''
    - 'Error: ENOENT: no such file or directory, open ''/app/.env'''

- id: webhook-server-no-certificate
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'open /tmp/k8s-webhook-server/serving-certs/tls.crt: … such file'
    - 'stat /tmp/certs/tls.crt: … such file'
  en:
    title: the certificate for the operator's webhook is missing
    why: cert-manager, or a job of the operator, has not made the Secret yet, or it is not mounted.
    fix: If it stays, check that cert-manager is installed and that the Certificate is ready.
  zh:
    title: 缺少 Operator 的 Webhook 所用的证书
    why: cert-manager 或 Operator 自己的任务尚未创建该 Secret，或者它没有挂载。
    fix: 如果一直如此，请检查 cert-manager 是否已安装，以及 Certificate 是否就绪。
  next:
    - kubectl get certificates,issuers -A
  samples:
    - 'problem running manager: open /tmp/k8s-webhook-server/serving-certs/tls.crt: no such file or directory'

- id: too-many-open-files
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
  en:
    title: the program has reached its limit of open files
    why: Either the program does not close them, or the runtime's limit (nofile) is too low for its load.
    fix: 'Look for a leak: does the number only grow? Else raise LimitNOFILE of the container runtime on the nodes, or spread the load over more replicas.'
  zh:
    title: 程序打开的文件数已达上限
    why: 要么程序没有关闭它们，要么运行时的上限（nofile）对当前负载过低。
    fix: 先排查泄漏：数量是否只增不减？否则调高节点上容器运行时的 LimitNOFILE，或用更多副本分担负载。
  next:
    - run: 'kubectl exec {pod} -- sh -c ''ulimit -n'''
      en: its limit
      zh: 它的上限
  samples:
    - 'http: Accept error: accept tcp [::]:8080: accept4: too many open files; retrying in 1s'

- id: no-more-threads
  severity: critical
  role: cause
  speakers: any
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
    title: the program cannot start another thread or process
    why: The pod has reached its limit of processes (podPidsLimit), or the node's runtime is too old and blocks the call of a newer image.
    fix: Find out why it has so many threads and bound its pools. If it fails right at the start, update container runtime and libseccomp on the node.
  zh:
    title: 程序无法再创建线程或进程
    why: Pod 的进程数已达上限（podPidsLimit），或者节点的容器运行时过旧，拦截了新镜像使用的系统调用。
    fix: 查明线程过多的原因，并限制线程池大小。如果刚启动就失败，请升级节点上的容器运行时和 libseccomp。
  samples:
    - 'java.lang.OutOfMemoryError: unable to create native thread: possibly out of memory or process/resource limits reached'
    - 'runtime/cgo: pthread_create failed: Operation not permitted'

# Settings.

- id: variable-missing
  severity: critical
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
    title: the setting {variable} is missing
    why: The program reads it, most often from the environment, and the pod does not define it.
    fix: Add {variable} to env or envFrom of the container. If it comes from a ConfigMap or Secret, compare the key's name there.
  zh:
    title: 缺少设置 {variable}
    why: 程序要读取它（多半来自环境变量），而 Pod 中没有定义。
    fix: 在容器的 env 或 envFrom 中加入 {variable}。如果它来自 ConfigMap 或 Secret，核对其中的键名。
  next:
    - kubectl describe {object}
  samples:
    - '/entrypoint.sh: line 4: DB_HOST: unbound variable'
    - 'env: required environment variable "API_TOKEN" is not set'
    - 'error: Environment variable not found: DATABASE_URL.'
    - 'Error: Config validation error: "DATABASE_HOST" is required'

- id: python-key-missing
  severity: critical
  role: cause
  speakers: [pod]
  patterns:
    - 'KeyError: ''{key}'''
    - 'key not found: "{key}" (KeyError)'
  en:
    title: the value {key} is missing
    why: A name in capitals is nearly always an environment variable that the pod does not define. Otherwise the data that the program reads lacks this field.
    fix: Add {key} to env of the container, or to the ConfigMap or Secret behind envFrom. The trace shows which line reads it.
  zh:
    title: 缺少值 {key}
    why: 全大写的名称几乎都是 Pod 没有定义的环境变量；否则是程序读取的数据中缺少该字段。
    fix: 在容器的 env 中，或 envFrom 引用的 ConfigMap、Secret 中加入 {key}。堆栈会显示是哪一行读取它。
  next:
    - kubectl describe {object}
  samples:
    - 'KeyError: ''DATABASE_URL'''

- id: config-not-parsed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to get config: {reason...}'
    - 'Datasource provisioning error: {reason...}'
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
  en:
    title: 'the program cannot read its configuration: {reason|it is not valid}'
    why: In YAML an indentation, a tab or a missing space after a colon is enough; in JSON a comma.
    fix: 'Correct the named line, most often in a ConfigMap, then restart the pods: they do not read it again by themselves.'
  zh:
    title: 程序无法读取配置：{reason|格式无效}
    why: YAML 中缩进、制表符或冒号后缺少空格都会出错，JSON 中则可能是逗号。
    fix: 修正所指的行（多半在 ConfigMap 中），然后重启 Pod，程序不会自动重新读取。
  next:
    - kubectl describe {object}
  variants:
    - when: {speakers: [node, tool, installer]}
      en:
        title: 'the program cannot read its configuration: {reason|it is not valid}'
        why: 'In YAML, a wrong indentation, a tab or a missing space after a colon is enough; in JSON, a comma.'
        fix: 'Correct the line that the message names in the configuration file, then start the program again.'
      zh:
        title: '程序无法读取配置：{reason|格式无效}'
        why: 'YAML 中缩进、制表符或冒号后缺少空格都会出错，JSON 中则可能是逗号。'
        fix: '修正配置文件中消息所指的行，然后重新启动程序。'
  samples:
    - 'yaml: line 12: did not find expected key'
    - 'failed parsing config: /etc/loki/config.yaml: yaml: unmarshal errors: line 4: field ruler_storage not found in type loki.ConfigWrapper'

- id: google-key-not-json
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to create credentials from JSON'
  en:
    title: the key of the Google service account cannot be read
    why: The setting takes the content of the key file, not its path or the name of the account.
    fix: Put in the whole JSON key, or leave the setting out to use the account of the pod.
  zh:
    title: 无法读取 Google 服务账号的密钥
    why: 该设置需要密钥文件的内容，而不是路径或账号名称。
    fix: 填入完整的 JSON 密钥；或删除该设置，改用 Pod 的账号。
  samples:
    - 'create GCS client: failed to create credentials from JSON: invalid character ''s'' looking for beginning of value'

- id: value-refused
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
    title: 'the program refuses a value that it was given: {reason}'
    why: The value comes from its settings, its arguments or the data that it reads.
    fix: Compare env, args and ConfigMap of the pod with what this release expects.
  zh:
    title: 程序拒绝了传入的值：{reason}
    why: 该值来自其设置、参数或读取的数据。
    fix: 核对 Pod 的 env、args 和 ConfigMap 与该版本的要求。
  samples:
    - 'java.lang.IllegalArgumentException: System memory 259522560 must be at least 471859200'

- id: program-exception
  fallback: true
  severity: critical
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
    - 'undefined method {reason...} (NoMethodError)'
    - 'SparkException: {reason...}'
  en:
    title: the program met an error that it does not handle
    why: The first line of the trace that names its own code tells where.
    fix: Compare the settings and data that this code reads with the last release that worked, or go back to that.
  zh:
    title: 程序遇到未处理的错误
    why: 堆栈中第一行属于自身代码的位置说明了出错处。
    fix: 将这段代码读取的设置和数据与上一个正常版本对照，或回退到该版本。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'Unhandled exception. System.InvalidOperationException: Sequence contains no elements'
    - 'Exception in thread "main" java.lang.IllegalStateException: no tenants are set'
    - 'config/initializers/pulse.rb:3: uninitialized constant RailsPulse (NameError)'

- id: service-variable-taken
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'invalid literal for int() with base 10: ''tcp://{value}'''
    - 'parsing "tcp://{value}": invalid syntax'
    - 'For input string: "tcp://{value}"'
    - 'Received type string (''tcp://{value}'')'
    - 'Received tcp://{value}'
    - 'invalid port number: tcp://{value}'
    - 'invalid port "tcp://{value}"'
    - 'invalid port in "tcp://{value}"'
  en:
    title: a Service of the same name has overwritten a port setting with tcp://{value}
    why: Kubernetes sets variables for each Service in every pod of its namespace, and the program expects a number there.
    fix: 'Set enableServiceLinks: false in the pod, or define the variable yourself under env: that wins.'
  zh:
    title: 同名 Service 把端口变量改成了 tcp://{value}
    why: Kubernetes 会在命名空间的所有 Pod 中为每个 Service 设置变量，而程序在此需要数字。
    fix: '在 Pod 中设置 enableServiceLinks: false，或在 env 中自行定义该变量，后者优先。'
  next:
    - kubectl get svc{all}
  samples:
    - 'ValueError: invalid literal for int() with base 10: ''tcp://10.96.0.20:6379'''
    - 'strconv.Atoi: parsing "tcp://10.96.0.20:6379": invalid syntax'

- id: flag-unknown
  severity: critical
  role: cause
  speakers: [pod]
  patterns:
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
  en:
    title: the program does not know the option {flag}
    why: The args of the container do not fit this version of the image, or go to another program than intended (an entrypoint).
    fix: Correct args in the pod; look up which release added or removed {flag}.
  zh:
    title: 程序不认识选项 {flag}
    why: 容器的 args 与该版本镜像不符，或者传给了别的程序（entrypoint）。
    fix: 修正 Pod 中的 args；查明哪个版本增加或移除了 {flag}。
  next:
    - kubectl describe {object}
  samples:
    - 'flag provided but not defined: -log-level'
    - 'app.py: error: unrecognized arguments: --workers 4'

- id: argument-missing
  severity: critical
  role: cause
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
    title: 'the program was started without an option that it needs: {option}'
    why: The args of the container lack it. If an operator or scheduler writes them, its version does not fit the image.
    fix: Add it to args, or use matching versions.
  zh:
    title: 程序启动时缺少必需的选项：{option}
    why: 容器的 args 中没有该选项。如果 args 由 Operator 或调度程序生成，则其版本与镜像不匹配。
    fix: 在 args 中添加该选项，或使用相互匹配的版本。
  next:
    - kubectl describe {object}
  samples:
    - 'app.py: error: the following arguments are required: --config'

# Shells and libraries.

- id: shell-command-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'env: can''t execute ''{command}'': No such file or directory'
    - 'line {line}: {command}: command not found'
    - 'sh: {line}: {command}: not found'
    - 'sh: {command}: not found'
    - 'line {line}: {command}: not found'
    - '{command}: command not found'
    - 'env: ''{command}'': No such file or directory'
    - 'env: can''t execute ''{command}'''
    - 'exec: {command}: not found'
  unless:
    - 'OCI'
    - '$'''
  en:
    title: the program {command} is not installed here
    why: Slim images lack curl, bash and many others.
    fix: 'Install {command} in the image or on the machine, or write its full path. Without bash, scripts have to begin with #!/bin/sh.'
  zh:
    title: 此处没有安装程序 {command}
    why: 精简镜像没有 curl、bash 等许多程序。
    fix: '在镜像或主机中安装 {command}，或写出完整路径。没有 bash 时，脚本应以 #!/bin/sh 开头。'
  samples:
    - '/entrypoint.sh: line 12: envsubst: command not found'
    - 'sh: 1: nodemon: not found'
    - '/usr/bin/env: ''python'': No such file or directory'

- id: script-windows-line-ends
  severity: critical
  role: cause
  speakers: any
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
    title: the script was saved with Windows line endings
    why: Each line ends with CR LF, and the shell takes the CR for a part of the command.
    fix: Convert it to LF with dos2unix and build the image again. `*.sh text eol=lf` in .gitattributes keeps it so.
  zh:
    title: 脚本使用了 Windows 换行符
    why: 每行以 CR LF 结尾，shell 把 CR 当成命令的一部分。
    fix: 用 dos2unix 转换为 LF，再重新构建镜像。在 .gitattributes 中加入 `*.sh text eol=lf` 可避免再次出现。
  samples:
    - '/init/start.sh: line 2: $''\r'': command not found'
    - '/usr/bin/env: ''bash\r'': No such file or directory'

- id: shell-syntax
  severity: critical
  role: cause
  speakers: any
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
    title: a shell script has a syntax error
    why: Often it needs bash but runs with sh, quotes are not closed, or a YAML block broke its lines. A program built for another CPU gives the same message, because the shell takes it for a script.
    fix: Correct the line. If the script uses bash features, start it with bash and install bash in the image.
  zh:
    title: shell 脚本有语法错误
    why: 常见原因：脚本需要 bash 却由 sh 执行，引号没有闭合，或 YAML 块打乱了换行。为其他 CPU 构建的程序也会这样报错，因为 shell 把它当成了脚本。
    fix: 修正该行。如果脚本使用了 bash 特性，用 bash 启动它，并在镜像中安装 bash。
  next:
    - kubectl describe {object}
  samples:
    - '/entrypoint.sh: line 7: syntax error near unexpected token `fi'''
    - '/bin/sh: 1: Syntax error: "(" unexpected'

- id: shared-library-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error while loading shared libraries: {library}: cannot open shared object file'
    - 'Error loading shared library {library}: No such file'
    - 'ImportError: {library}: cannot open shared object file'
    - 'Unable to load shared library ''{library}'''
    - 'UnsatisfiedLinkError: {library}'
    - 'UnsatisfiedLinkError: no {library} in java.library.path'
    - 'Error: {library}: cannot open shared object file'
  en:
    title: the library {library} is missing in the image
    why: On Alpine, libc.musl and ld-linux names mean a mix of musl and glibc.
    fix: Install the package that contains {library}, or build and run on the same base image.
  zh:
    title: 镜像中缺少动态库 {library}
    why: 在 Alpine 上，出现 ld-linux 之类的名称说明混用了 musl 与 glibc。
    fix: 安装包含 {library} 的软件包，或者用同一基础镜像构建和运行。
  samples:
    - '/app/server: error while loading shared libraries: libssl.so.1.1: cannot open shared object file: No such file or directory'
    - 'ImportError: libGL.so.1: cannot open shared object file: No such file or directory'

- id: libc-differs
  severity: critical
  role: cause
  speakers: any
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
  en:
    title: the program was built for another system than this image
    why: Built on a newer distribution, for glibc but run on Alpine, or with node_modules from a laptop.
    fix: Build in the same base image that runs it (a multi-stage build), and add node_modules to .dockerignore.
  zh:
    title: 程序是为其他系统构建的，与该镜像不符
    why: 在更新的发行版上构建，为 glibc 构建却在 Alpine 上运行，或从本机复制了 node_modules。
    fix: 在运行时的同一基础镜像中构建（多阶段构建），并把 node_modules 加入 .dockerignore。
  samples:
    - '/app/server: /lib/x86_64-linux-gnu/libc.so.6: version `GLIBC_2.34'' not found (required by /app/server)'
    - 'Error: /app/node_modules/bcrypt/lib/binding/napi-v3/bcrypt_lib.node: invalid ELF header'

# Java and the JVM, Spring Boot, Hibernate.

- id: java-heap-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'OutOfMemoryError: Java heap space'
    - 'OutOfMemoryError: GC overhead limit exceeded'
    - 'Requested array size exceeds VM limit'
    - 'Terminating due to java.lang.OutOfMemoryError: Java heap space'
  en:
    title: Java has used up its heap
    why: Without -Xmx the heap is only a quarter of the container's memory limit.
    fix: Raise the heap (-XX:MaxRAMPercentage=75, or -Xmx) together with the memory limit. If it only ever grows, look for a leak in a heap dump.
  zh:
    title: Java 的堆内存已用尽
    why: 未设置 -Xmx 时，堆只有容器内存上限的四分之一。
    fix: 同时调高堆（-XX:MaxRAMPercentage=75 或 -Xmx）和内存上限。如果占用只增不减，用堆转储排查内存泄漏。
  next:
    - kubectl describe {object}
  samples:
    - 'java.lang.OutOfMemoryError: Java heap space'

- id: java-memory-outside-heap
  severity: critical
  role: cause
  speakers: any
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
    title: Java lacks memory outside of its heap
    why: The limit for classes, threads or buffers is too low, or the heap takes nearly all of the container's memory.
    fix: 'Leave a quarter of the memory limit to the rest: lower -Xmx or raise the limit. Else raise -XX:MaxMetaspaceSize or -XX:MaxDirectMemorySize.'
  zh:
    title: Java 缺少堆以外的内存
    why: 类、线程或缓冲区的上限过低，或堆几乎占满了容器内存。
    fix: 为其余部分留出约四分之一的内存上限：调低 -Xmx 或调高上限。否则调高 -XX:MaxMetaspaceSize 或 -XX:MaxDirectMemorySize。
  next:
    - kubectl describe {object}
  samples:
    - 'java.lang.OutOfMemoryError: Metaspace'

- id: java-option-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unrecognized VM option ''{option}'''
    - 'Unrecognized option: {option} … Could not create the Java Virtual Machine'
    - 'Invalid maximum heap size: {option}'
    - 'Conflicting collector combinations in option list'
    - 'Initial heap size set to a larger value than the maximum heap size'
    - 'Could not create the Java Virtual Machine'
    - 'Error opening zip file or JAR manifest missing : {option}'
  en:
    title: 'Java does not start: {option|an option} is wrong'
    why: See JAVA_OPTS, JAVA_TOOL_OPTIONS and the args of the container.
    fix: Remove or correct it; the lines around name it. MaxPermSize is refused since Java 17, UseConcMarkSweepGC since 15.
  zh:
    title: Java 无法启动，选项有误：{option|见前后几行}
    why: 见容器的 JAVA_OPTS、JAVA_TOOL_OPTIONS 和 args。
    fix: 删除或修正它，前后几行会指明是哪一个。MaxPermSize 自 Java 17、UseConcMarkSweepGC 自 Java 15 起不再接受。
  next:
    - kubectl describe {object}
  samples:
    - 'Unrecognized VM option ''UseConcMarkSweepGC'''

- id: java-jar-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unable to access jarfile {file}'
    - 'no main manifest attribute, in {file}'
    - 'Invalid or corrupt jarfile {file}'
  en:
    title: Java cannot run {file}
    why: The jar is not where the command looks for it, cannot be read by the container's user, or is not an executable one.
    fix: Compare the path with the COPY lines of the Dockerfile, and check that no volume is mounted there. For "no main manifest", copy the jar that Spring Boot repackaged.
  zh:
    title: Java 无法运行 {file}
    why: 该 jar 不在命令指定的位置，容器用户无权读取，或者它不是可执行的 jar。
    fix: 核对 Dockerfile 中 COPY 的路径，并确认没有卷挂载在那里。如果提示 no main manifest，请复制 Spring Boot 重新打包后的 jar。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: Unable to access jarfile /app/app.jar'

- id: java-class-missing
  severity: critical
  role: cause
  speakers: any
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
    title: Java does not find {class}
    why: The jar with it is not on the class path, or comes in another version than the code was built for.
    fix: Add the dependency or align the versions (`mvn dependency:tree`, `gradle dependencies`). For a main class, correct the command of the container.
  zh:
    title: Java 找不到 {class}
    why: 包含它的 jar 不在类路径中，或者其版本与编译代码时不同。
    fix: 添加依赖或统一版本（`mvn dependency:tree`、`gradle dependencies`）。如果是主类，修正容器的命令。
  samples:
    - 'Error: Could not find or load main class com.example.Shop'
    - 'java.lang.ClassNotFoundException: com.mysql.cj.jdbc.Driver'

- id: java-release-older
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'has been compiled by a more recent version of the Java Runtime (class file version {version}), this'
    - 'has been compiled by a more recent version of the Java Runtime'
    - 'Unsupported major.minor version {version}'
    - 'UnsupportedClassVersionError: {class}'
  en:
    title: the image's Java is older than the one it was built with
    why: 'Class files need at least the Java release of their compiler: 52 is Java 8, 55 is 11, 61 is 17, 65 is 21.'
    fix: Use a base image with the newer Java, or compile for the older one (`--release`).
  zh:
    title: 镜像中的 Java 比构建时的版本旧
    why: 类文件至少需要编译时的 Java 版本：52 为 Java 8，55 为 11，61 为 17，65 为 21。
    fix: 改用较新 Java 的基础镜像，或以较旧版本为目标编译（`--release`）。
  samples:
    - 'java.lang.UnsupportedClassVersionError: com/example/Shop has been compiled by a more recent version of the Java Runtime (class file version 65.0), this version of the Java Runtime only recognizes class file versions up to 61.0'

- id: java-module-closed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'InaccessibleObjectException: Unable to make … module {module} does not "opens {package}"'
    - 'IllegalAccessError: … module {module} does not export {package} to'
  en:
    title: a library uses closed parts of Java
    why: The library is too old for this Java.
    fix: Update the library. Until then, run with `--add-opens {module}/{package}=ALL-UNNAMED`.
  zh:
    title: 某个库使用了 Java 的内部接口
    why: 该库对这个 Java 版本来说过旧。
    fix: 升级该库。在此之前，可加上 `--add-opens {module}/{package}=ALL-UNNAMED` 运行。
  samples:
    - 'java.lang.reflect.InaccessibleObjectException: Unable to make field private final byte[] java.lang.String.value accessible: module java.base does not "opens java.lang" to unnamed module @1b2c'

- id: spring-no-database-url
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Failed to configure a DataSource'
    - 'Failed to determine a suitable driver class'
  en:
    title: Spring Boot has no database address
    why: The variable, the profile or the configuration file with spring.datasource.url is missing in the pod.
    fix: Set SPRING_DATASOURCE_URL in the pod, or activate the profile that has it (SPRING_PROFILES_ACTIVE).
  zh:
    title: Spring Boot 没有数据库地址
    why: Pod 中缺少设置 spring.datasource.url 的变量、profile 或配置文件。
    fix: 在 Pod 中设置 SPRING_DATASOURCE_URL，或激活包含它的 profile（SPRING_PROFILES_ACTIVE）。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to configure a DataSource: ''url'' attribute is not specified and no embedded datasource could be configured.'

- id: spring-property-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Could not resolve placeholder ''{property}'' in value'
    - 'Failed to bind properties under ''{property}'' to'
    - 'No spring.config.import property has been defined'
    - 'Config data resource ''{property}'' via location … does not exist'
    - 'Config data location ''{property}'''
    - 'Could not locate PropertySource and the fail fast property is set'
  en:
    title: 'Spring Boot lacks a setting: {property|the address of its configuration}'
    why: No variable, profile or configuration file of the pod defines it in a form that Spring can read.
    fix: Set it in env (shop.api-url becomes SHOP_APIURL), mount the file that has it, or check the config server's address.
  zh:
    title: Spring Boot 缺少设置：{property|配置的来源地址}
    why: Pod 的变量、profile 和配置文件都没有以 Spring 可读取的形式定义它。
    fix: 在 env 中设置（shop.api-url 写作 SHOP_APIURL），挂载包含它的文件，或检查配置服务器地址。
  next:
    - kubectl describe {object}
  samples:
    - 'java.lang.IllegalArgumentException: Could not resolve placeholder ''shop.api-url'' in value "${shop.api-url}"'

- id: spring-bean-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'required a bean of type ''{type}'' that could not be found'
    - 'required a bean named ''{type}'' that could not be found'
    - 'No qualifying bean of type ''{type}'' available'
  en:
    title: Spring finds nothing that provides {type}
    why: No class of that type is a component in a scanned package, or a condition (profile, property, library) switches it off.
    fix: Activate the profile that defines it, or add its dependency or annotation.
  zh:
    title: Spring 找不到提供 {type} 的 bean
    why: 扫描的包中没有该类型的组件，或者某个条件（profile、属性、依赖库）将其关闭。
    fix: 激活定义它的 profile，或补上依赖或注解。
  samples:
    - 'Parameter 0 of constructor in com.example.ShopController required a bean of type ''com.example.ShopRepository'' that could not be found.'

- id: spring-bean-cycle
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'beans in the application context form a cycle'
  en:
    title: 'Spring Boot does not start: some of its parts need each other'
    why: The lines below draw the cycle.
    fix: Break the cycle with @Lazy or a third class. spring.main.allow-circular-references=true brings the old behaviour back.
  zh:
    title: Spring Boot 无法启动：某些组件互相依赖
    why: 下面几行画出了该循环。
    fix: 用 @Lazy 或第三个类打破循环。spring.main.allow-circular-references=true 可恢复旧行为。
  samples:
    - 'The dependencies of some of the beans in the application context form a cycle:'

- id: spring-bean-failed
  fallback: true
  severity: info
  role: wrapper
  speakers: any
  patterns:
    - 'Error creating bean with name ''{bean}'''
    - 'UnsatisfiedDependencyException: … name ''{bean}'''
    - 'BeanCreationException'
    - 'Unable to start embedded Tomcat'
  en:
    title: 'Spring Boot does not start: {bean|one of its parts} failed'
    why: The real reason stands in the last "Caused by:" of the trace, often a database or a setting.
    fix: Read the last "Caused by:" line and paste it here.
  zh:
    title: Spring Boot 无法启动，组件初始化失败：{bean|某个组件}
    why: 真正的原因在堆栈的最后一个“Caused by:”中，多半是数据库或配置问题。
    fix: 查看最后一行“Caused by:”，并把它粘贴到这里。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'org.springframework.beans.factory.BeanCreationException: Error creating bean with name ''entityManagerFactory'' defined in class path resource'

- id: spring-stopped
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns:
    - 'ReadinessState changed to REFUSING_TRAFFIC'
    - 'Commencing graceful shutdown. Waiting for active requests to complete'
    - 'Closing JPA EntityManagerFactory for persistence unit'
  en:
    title: the program was told to stop, and shut down in order
    why: Normal during a rollout. Soon after a start, a probe gave up before the program was ready, or the program has no server and simply finished.
    fix: If it was not meant to stop, compare the time that the start takes with the probes, and add a startup probe with a high failureThreshold.
  zh:
    title: 程序收到停止信号并正常退出
    why: 滚动更新期间属于正常。如果刚启动就退出，说明探针在程序就绪前已判定失败，或者程序没有提供服务，运行完即结束。
    fix: 如果不应停止，把启动所需的时间与探针设置对照，并添加 failureThreshold 较大的启动探针。
  next:
    - kubectl describe {object}
  samples:
    - 'Commencing graceful shutdown. Waiting for active requests to complete'

- id: service-registry-silent
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Server check fail, please check server {server}'
    - 'NacosException: Client not connected'
    - 'after all servers([{server}]) tried'
    - 'Cannot execute request on any known server'
  unless: 'ErrCode:403'
  en:
    title: 'the service registry cannot be reached: {server|Nacos or Eureka}'
    why: 'It does not run, its address is wrong, or a port is closed: clients of Nacos 2 also need 9848 (its port + 1000).'
    fix: Check that its pods are ready, then its address in the program's settings. Its Service must offer both ports of Nacos.
  zh:
    title: 无法连接服务注册中心：{server|Nacos 或 Eureka}
    why: 注册中心没有运行、地址有误，或端口未开放：Nacos 2 客户端还需要 9848 端口（主端口 + 1000）。
    fix: 确认其 Pod 已就绪，再检查程序配置中的地址。Nacos 的 Service 必须同时开放这两个端口。
  next:
    - kubectl get pods,svc{all}
  samples:
    - 'Server check fail, please check server nacos ,port 9848 is available , error ={}'
    - 'com.netflix.discovery.shared.transport.TransportException: Cannot execute request on any known server'

- id: service-not-registered
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No provider available from registry … for service {service} on consumer'
    - 'No provider available for the service {service}'
    - 'Load balancer does not contain an instance for the service {service}'
    - 'Load balancer does not have available server for client: {service}'
    - 'No servers available for service: {service}'
    - 'Unable to find instance for {service}'
  en:
    title: 'no running instance of {service} is registered'
    why: The program that provides it is down or still starting, or registers under another name, group, version or namespace of the registry.
    fix: Look at the log of the program that provides {service}, then for its entry in the registry (Nacos, Eureka, ZooKeeper).
  zh:
    title: 注册中心没有 {service} 的可用实例
    why: 提供该服务的程序没有运行或仍在启动，或者注册时使用了其他名称、分组、版本或命名空间。
    fix: 查看提供 {service} 的程序的日志，再到注册中心（Nacos、Eureka、ZooKeeper）中查找其条目。
  next:
    - kubectl get pods{all}
  samples:
    - 'Load balancer does not contain an instance for the service orders'
    - 'org.apache.dubbo.rpc.RpcException: No provider available from registry zookeeper:2181 for service com.shop.OrderService on consumer 10.244.1.7 use dubbo version 3.1.0'

- id: java-api-call-failed
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'KubernetesClientException: Operation: [{verb}] for kind: [{kind}]'
    - 'KubernetesClientException'
    - 'StandardPodUtils : Failed to get pod'
  unless:
    - 'Message: '
    - 'not ready after'
  en:
    title: the Java program cannot use the Kubernetes API
    why: Its service account lacks a right, or the API server cannot be reached.
    fix: 'Read the last "Caused by:" of the trace. Forbidden: bind a Role to the service account. A timeout or unknown host: check network and DNS of the pod.'
  zh:
    title: Java 程序无法使用 Kubernetes API
    why: 其服务账号缺少权限，或无法连接 API 服务器。
    fix: 查看堆栈中最后一个 "Caused by:"。如果是 Forbidden，为服务账号绑定 Role；如果是超时或未知主机，检查 Pod 的网络和 DNS。
  samples: 'io.fabric8.kubernetes.client.KubernetesClientException: Operation: [get]  for kind: [Pod]  with name: [web-1]  in namespace: [shop]  failed.'

- id: quarkus-setting-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'The config property {property} is required but it could not be found'
    - 'SRCFG00011: Could not expand value {property} in property'
    - 'SRCFG00014: {reason...}'
    - 'One or more configuration errors have prevented the application from starting'
  en:
    title: 'a setting of the Quarkus program is missing or wrong: {property|the next lines name it}'
    why: Keycloak is built on Quarkus and says the same, for a wrong KC_DB too.
    fix: Set it in env (quarkus.datasource.username becomes QUARKUS_DATASOURCE_USERNAME) and check the others for typing errors.
  zh:
    title: Quarkus 程序缺少设置或设置有误：{property|见后续几行}
    why: Keycloak 基于 Quarkus，KC_DB 写错时也会出现此消息。
    fix: 在 env 中设置（quarkus.datasource.username 写作 QUARKUS_DATASOURCE_USERNAME），并检查其他设置有无拼写错误。
  samples:
    - 'java.util.NoSuchElementException: SRCFG00014: The config property shop.api.url is required but it could not be found in any config source'
    - 'io.quarkus.runtime.configuration.ConfigurationException: One or more configuration errors have prevented the application from starting. The errors are:'

- id: hibernate-no-dialect
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'Unable to determine Dialect without JDBC metadata'
    - 'Access to DialectResolutionInfo cannot be null when ''hibernate.dialect'' not set'
  en:
    title: Hibernate could not ask its database at the start
    why: 'It takes the SQL dialect from the first connection, and that failed: wrong address or password, or the database is not up yet.'
    fix: Correct the connection; the lines above name its error. Setting the dialect by hand only hides it.
  zh:
    title: Hibernate 启动时无法查询数据库
    why: 它从第一个连接得知 SQL 方言，而连接失败：地址或密码错误，或者数据库尚未启动。
    fix: 修正数据库连接，上方几行有具体错误。手动设置方言只会掩盖问题。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'org.hibernate.HibernateException: Unable to determine Dialect without JDBC metadata (please set ''jakarta.persistence.jdbc.url'' for common cases)'

- id: db-pool-empty
  severity: warning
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
  en:
    title: no free connection to its database
    why: The program's pool is used up by slow queries or connections that are never returned, or the database accepts none.
    fix: Check that the database answers. Then look for slow queries and unclosed connections before you enlarge the pool.
  zh:
    title: 没有可用的数据库连接
    why: 连接池被慢查询或没有归还的连接占满，或者数据库不接受连接。
    fix: 先确认数据库有响应；再排查慢查询和未关闭的连接，然后才考虑扩大连接池。
  samples:
    - 'HikariPool-1 - Connection is not available, request timed out after 30000ms.'

- id: db-migration-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Migration checksum mismatch for migration version {version}'
    - 'Validate failed: Migrations have failed validation'
    - 'Detected failed migration to version {version}'
    - 'Detected resolved migration not applied to database: {version}'
    - 'but no schema history table'
    - 'Validation Failed: … change sets check sum'
    - 'migrate found failed migrations in the target database'
    - 'Dirty database version {version}. Fix and force version'
    - 'Can''t locate revision identified by ''{version}'''
    - 'was previously applied but is missing in the resolved migrations'
    - 'was previously applied but has been modified'
    - 'relation "{table}" already exists'
    - 'migration {version} failed'
    - 'The database schema is not empty'
  unless:
    - 'already exists, skipping'
  en:
    title: 'the database migration failed'
    why: 'The usual cause is that the migrations do not match the program: an applied migration was changed afterwards or failed halfway, or another program filled the database.'
    fix: Restore the changed file, or repair by hand what failed and record it (`flyway repair`, `migrate force`), after a backup.
  zh:
    title: '数据库迁移失败'
    why: '常见原因是迁移记录与程序不一致：已执行的迁移文件被修改过，某次迁移中途失败，或者数据库由其他程序写入。'
    fix: 恢复被改动的文件；或在备份后手动修复失败的部分，再更新记录（`flyway repair`、`migrate force`）。
  samples:
    - 'Migration checksum mismatch for migration version 12'

- id: db-migration-locked
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Could not acquire change log lock'
    - 'Waiting for changelog lock'
    - 'Migration table is already locked'
  en:
    title: another run holds the lock for database migrations
    why: Either another replica is migrating right now, or a pod was killed in the middle and its lock stayed behind.
    fix: Wait until no pod migrates. If the lock stays, release it (`liquibase releaseLocks`, `knex migrate:unlock`).
  zh:
    title: 数据库迁移锁被另一次运行占用
    why: 要么另一个副本正在迁移，要么某个 Pod 中途被终止而留下了锁。
    fix: 等到没有 Pod 在迁移。如果锁仍存在，将其释放（`liquibase releaseLocks`、`knex migrate:unlock`）。
  next:
    - kubectl get pods{all}
  samples:
    - 'liquibase.exception.LockException: Could not acquire change log lock.  Currently locked by web-1 (10.244.1.7) since 11/2/26, 8:09 AM'

- id: db-release-too-old
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{database} {needed} or later is required (found {have})'
    - 'Unsupported Database: {database} {have}'
  en:
    title: the program does not support {database} {have}
    why: The release of the database is too old for it, or too new.
    fix: Upgrade the database after a backup, or use a release of the program that supports this one.
  zh:
    title: 程序不支持 {database} {have}
    why: 数据库版本过旧，或者过新。
    fix: 备份后升级数据库，或使用支持该版本的程序版本。
  samples:
    - 'django.db.utils.NotSupportedError: PostgreSQL 13 or later is required (found 12.9).'

# Node.js, npm, TypeScript.

- id: nextcloud-version-jump
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Can''t start Nextcloud because upgrading from {old} to {new} is not supported'
    - 'Can''t start Nextcloud because the version of the data ({old}) is higher than the docker image version ({new})'
  en:
    title: 'Nextcloud cannot go from {old} to {new}'
    why: 'It upgrades by one major version at a time, and never goes back.'
    fix: Raise the image by one major version at a time from {old} on, and let it start once at each. If the image is older than the data, use one of version {old}.
  zh:
    title: 'Nextcloud 无法从 {old} 升级到 {new}'
    why: 它每次只能升级一个主版本，且不能降级。
    fix: 从 {old} 开始，每次将镜像升级一个主版本，并各启动一次。如果镜像比数据旧，请使用 {old} 版本的镜像。
  samples:
    - 'Can''t start Nextcloud because upgrading from 24.0.6.1 to 27.0.2.1 is not supported.'

- id: node-module-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cannot find module ''{module}'''
    - 'Cannot find package ''{module}'' imported from'
    - 'Error: Cannot find module {module}'
    - 'Module not found: Error: Can''t resolve ''{module}'''
    - 'error TS2307: Cannot find module ''{module}'''
  en:
    title: Node.js does not find {module}
    why: 'A path means that the file is missing in the image, or hidden by a volume. A name means that the package is not installed: it may be listed under devDependencies only.'
    fix: For a path, correct the command or the COPY and build steps. For a package, move it to dependencies and install it in the image.
  zh:
    title: Node.js 找不到 {module}
    why: 如果是路径，说明镜像中没有该文件，或被卷遮住。如果是包名，说明没有安装，可能只列在 devDependencies 中。
    fix: 路径：修正命令，或 Dockerfile 的 COPY 和构建步骤。包名：把它移到 dependencies，并在镜像中安装。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: Cannot find module ''/app/server.js'''
    - 'Error [ERR_MODULE_NOT_FOUND]: Cannot find package ''express'' imported from /app/index.js'

- id: node-heap-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'JavaScript heap out of memory'
    - 'Ineffective mark-compacts near heap limit'
  en:
    title: Node.js has used up its heap
    why: V8 sets its own limit, which may be below that of the container.
    fix: Set NODE_OPTIONS=--max-old-space-size to about three quarters of the container's limit, in MB. If it only ever grows, look for a leak.
  zh:
    title: Node.js 的堆内存已用尽
    why: V8 有自己的上限，可能低于容器的内存上限。
    fix: 把 NODE_OPTIONS=--max-old-space-size 设为容器上限的约四分之三（单位 MB）。如果占用只增不减，排查内存泄漏。
  next:
    - kubectl describe {object}
  samples:
    - 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory'

- id: node-module-type
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cannot use import statement outside a module'
    - 'Error [ERR_REQUIRE_ESM]: require() of ES Module {file}'
    - 'exports is not defined in ES module scope'
    - 'require is not defined in ES module scope'
    - 'Unknown file extension ".ts" for {file}'
    - 'Unexpected token ''export'''
    - 'Unexpected token ''import'''
  en:
    title: Node.js takes the file for the wrong kind of module
    why: Code with import runs as CommonJS, code with require as an ES module, or TypeScript runs uncompiled.
    fix: Start the compiled file (such as dist/main.js), and set "type" in package.json to what that code is.
  zh:
    title: Node.js 把文件当成了错误的模块类型
    why: 使用 import 的代码按 CommonJS 运行，使用 require 的代码按 ES 模块运行，或者 TypeScript 未经编译就运行。
    fix: 运行编译后的文件（如 dist/main.js），并让 package.json 中的 "type" 与代码一致。
  samples:
    - 'SyntaxError: Cannot use import statement outside a module'

- id: node-build-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Could not find a production build in the ''{directory}'' directory'
    - 'Could not read package.json: {reason...}'
    - 'npm error Missing script: "{script}"'
    - 'npm ERR! Missing script: "{script}"'
    - 'npm ERR! missing script: {script}'
    - 'Couldn''t find a package.json file in "{directory}"'
    - 'error Command "{script}" not found'
  en:
    title: 'Node.js has nothing to start: {script|package.json or the build} is missing'
    why: npm or Next.js starts in a directory without package.json, without that script, or without a finished build.
    fix: Run the build in the Dockerfile, copy its result into the final stage, and check WORKDIR and the script's name.
  zh:
    title: Node.js 没有可启动的内容：缺少 {script|package.json 或构建产物}
    why: npm 或 Next.js 启动时，所在目录没有 package.json、没有该脚本，或没有构建产物。
    fix: 在 Dockerfile 中执行构建，把产物复制到最终阶段，并检查 WORKDIR 和脚本名。
  samples:
    - 'npm error Missing script: "start"'
    - 'Error: Could not find a production build in the ''.next'' directory. Try building your app with ''next build'' before starting the production server.'

- id: npm-install-conflict
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'npm ERR! code ERESOLVE'
    - 'npm error code ERESOLVE'
    - 'unable to resolve dependency tree'
    - 'can only install packages when your package.json and package-lock.json'
    - 'Your lockfile needs to be updated, but yarn was run with'
    - 'ERR_PNPM_OUTDATED_LOCKFILE'
    - 'The engine "node" is incompatible with this module. Expected version "{version}"'
  en:
    title: 'packages cannot be installed: the required versions contradict each other'
    why: package.json and the lock file differ, two packages want different versions of a third, or this Node.js is the wrong release.
    fix: Run the install locally with the same Node.js release as the image and commit the new lock file.
  zh:
    title: 无法安装软件包：所需版本互相矛盾
    why: package.json 与锁文件不一致，两个包要求第三个包的不同版本，或者 Node.js 版本不符。
    fix: 在本地用与镜像相同的 Node.js 版本安装，并提交新的锁文件。
  samples:
    - 'npm error code ERESOLVE'
    - 'npm error `npm ci` can only install packages when your package.json and package-lock.json or npm-shrinkwrap.json are in sync.'

- id: package-unavailable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{package} is not in this registry'
    - 'No matching version found for {package}'
    - 'No matching distribution found for {package}'
    - 'Could not find a version that satisfies the requirement {package}'
    - 'Unable to locate package {package}'
    - '{package} has no installation candidate'
    - '{package}: invalid version: unknown revision'
  en:
    title: the package {package} is not offered in that version
    why: The name or version is wrong, it needs another Python or Node.js release, or it lies in a private registry that was not asked.
    fix: Correct name and version, set the private registry and its login, or update the package lists (`apt-get update`) first.
  zh:
    title: 软件源中没有该软件包或版本：{package}
    why: 名称或版本有误，需要其他 Python 或 Node.js 版本，或者它位于未配置的私有仓库中。
    fix: 修正名称和版本，配置私有仓库及其登录信息，或先更新软件包列表（`apt-get update`）。
  samples:
    - 'ERROR: No matching distribution found for shop-client==1.2.3'

- id: kubernetes-repository-gone
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - '{host}.kubernetes.io kubernetes-xenial'
    - 'packages.cloud.google.com/apt kubernetes-xenial'
    - 'packages.cloud.google.com/apt/dists/kubernetes-xenial'
    - 'packages.cloud.google.com/yum/repos/kubernetes'
  en:
    title: the old package repository of Kubernetes no longer exists
    why: apt.kubernetes.io, yum.kubernetes.io and packages.cloud.google.com were shut down for Kubernetes in 2024.
    fix: Replace it by pkgs.k8s.io, which has a repository of its own for each minor release, such as https://pkgs.k8s.io/core:/stable:/v1.35/deb/.
  zh:
    title: Kubernetes 旧的软件包仓库已不存在
    why: apt.kubernetes.io、yum.kubernetes.io 和 packages.cloud.google.com 中的 Kubernetes 仓库已于 2024 年关闭。
    fix: 改用 pkgs.k8s.io，其中每个次要版本有单独的仓库，例如 https://pkgs.k8s.io/core:/stable:/v1.35/deb/。
  next:
    - node: grep -rl kubernetes /etc/apt/sources.list.d /etc/yum.repos.d
      en: where it is entered
      zh: 配置所在的文件
  samples:
    - 'E: The repository ''https://apt.kubernetes.io kubernetes-xenial Release'' does not have a Release file.'

- id: package-key-missing
  severity: critical
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'the public key is not available: NO_PUBKEY {key}'
    - 'The following signatures were invalid: {key...}'
  en:
    title: 'apt does not trust a package repository: its signing key {key} is missing or has expired'
    why: Without it packages from there are not installed.
    fix: Fetch the current key as the repository's instructions say, into the file that signed-by names in its source list.
  zh:
    title: apt 不信任某个软件包仓库：其签名密钥 {key} 缺失或已过期
    why: 没有该密钥就不会安装来自该仓库的软件包。
    fix: 按照该仓库的说明重新获取密钥，保存到其源列表中 signed-by 指定的文件。
  samples:
    - 'The following signatures couldn''t be verified because the public key is not available: NO_PUBKEY 234654DA9A296436'

- id: apt-sources-old
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'does not have a Release file'
    - 'no longer has a Release file'
    - 'Unable to fetch some archives'
    - 'E: Failed to fetch {address...} 404'
  en:
    title: apt gets no packages from one of its repositories
    why: The package lists are old (a cached image layer), the repository has nothing for this release of the distribution, or it cannot be reached.
    fix: Use a release that is still supported, or correct the repository. In a Dockerfile write `apt-get update && apt-get install` in one RUN line.
  zh:
    title: apt 无法从某个软件源获取软件包
    why: 软件包列表已过时（缓存的镜像层）、该软件源不含此发行版版本，或者无法访问。
    fix: 使用仍受支持的发行版版本，或修正软件源。在 Dockerfile 中，把 `apt-get update && apt-get install` 写在同一行 RUN 中。
  samples:
    - 'E: The repository ''http://deb.debian.org/debian buster Release'' does not have a Release file.'

- id: program-ended
  severity: info
  role: outcome
  speakers: any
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
    - 'Received SIGTERM'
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
  en:
    title: the program has ended; this line does not say why
    why: 'The reason stands in other lines. SIGTERM means that Kubernetes stopped it: a rollout, or a failed probe.'
    fix: 'Read the lines around it. If npm starts the program, start `node` directly: it then gets the signals itself.'
  zh:
    title: 程序已退出，这一行没有说明原因
    why: 原因在日志的其他行。SIGTERM 表示 Kubernetes 终止了它：滚动更新，或探针失败。
    fix: 查看前后的日志。如果程序由 npm 启动，建议改为直接启动 `node`，程序才能自己收到信号。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'npm ERR! code ELIFECYCLE'
    - 'RuntimeError: Engine core initialization failed. See root cause above.'

- id: build-step-failed
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'failed to solve: process {command...} did not complete successfully: exit code: {code}'
    - 'executor failed running {command...}: exit code: {code}'
    - 'The command {command...} returned a non-zero code: {code}'
    - 'error building stage: failed to execute command: {reason...}'
  en:
    title: 'the image was not built: a RUN step of the Dockerfile failed'
    why: The reason stands above, in the output of that step.
    fix: Paste the lines above. To see them in full, build with `--progress=plain`.
  zh:
    title: 镜像构建失败：Dockerfile 中的某个 RUN 步骤出错
    why: 原因在上方该步骤的输出中。
    fix: 请粘贴上方的几行。用 `--progress=plain` 构建可看到完整输出。
  samples:
    - 'ERROR: failed to solve: process "/bin/sh -c npm run build" did not complete successfully: exit code: 1'

- id: build-file-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to read dockerfile: open {file}: no such file'
    - 'failed to compute cache key: … "{file}": not found'
    - 'failed to calculate checksum of ref … "{file}": not found'
    - 'COPY failed: file not found in build context or excluded by .dockerignore: stat {file}: file does not exist'
    - 'unable to prepare context: path "{file}" not found'
  en:
    title: 'the image build does not find {file}'
    why: COPY sees only the directory that is given to the build, and nothing that .dockerignore names. What an earlier CI job built has to be handed on as an artifact.
    fix: Correct the path, counted from that directory, or -f for the Dockerfile.
  zh:
    title: '构建镜像时找不到 {file}'
    why: COPY 只能看到传给构建的目录，且不含 .dockerignore 排除的内容。前一个 CI 作业的产物需要作为制品传递。
    fix: 按该目录修正路径；如果是 Dockerfile，修正 -f 参数。
  samples:
    - 'ERROR: failed to solve: failed to compute cache key: failed to calculate checksum of ref abc::def: "/dist": not found'

- id: build-compiler-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Could not build wheels for {package}'
    - 'Failed building wheel for {package}'
    - 'command ''gcc'' failed'
    - 'gyp ERR! {reason...}'
    - 'error: command ''gcc'' failed: No such file or directory'
  en:
    title: '{package|a package} has to be compiled for this image, and that failed'
    why: There is no finished build of it for this system, often Alpine or a new Python, and the image lacks a compiler or header files.
    fix: Take a Debian image (slim), or install the compiler and the -dev packages in the build stage.
  zh:
    title: 需要为该镜像编译 {package|某个软件包}，但编译失败
    why: 没有适用于该系统（常见于 Alpine 或较新的 Python）的预编译包，而镜像缺少编译器或头文件。
    fix: 改用 Debian（slim）镜像，或在构建阶段安装编译器和 -dev 软件包。
  samples:
    - 'ERROR: Could not build wheels for psycopg2, which is required to install pyproject.toml-based projects'

- id: build-tool-older
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'go.mod requires go >= {version}'
    - 'invalid target release: {version}'
    - 'release version {version} not supported'
  en:
    title: the build image is older than the code asks for
    why: The code names a newer release of Go or Java than the image has.
    fix: Take a base image with that release for the build.
  zh:
    title: 构建镜像的版本低于代码要求
    why: 代码要求的 Go 或 Java 版本比镜像中的新。
    fix: 使用包含该版本的基础镜像进行构建。
  samples:
    - 'go: go.mod requires go >= 1.22 (running go 1.20.5; GOTOOLCHAIN=local)'

- id: already-there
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
    title: something of that name exists already, so it is not created again
    why: An earlier run made it, or two programs use the same name.
    fix: If it is the right one, go on. Else remove it or choose another name.
  zh:
    title: 同名的内容已存在，因此不会再次创建
    why: 由之前的运行创建，或者两个程序使用了相同的名称。
    fix: 如果正是所需的内容，可以继续。否则将其删除或换一个名称。
  variants:
    - when: {speakers: [tool, installer]}
      en:
        title: 'an object of that name already exists, so the command stopped'
        why: 'An earlier run created it, or it belongs to another release or tool.'
        fix: 'Find out who owns the existing object. Delete it or let this tool adopt it, or choose another name. Then run the command again.'
      zh:
        title: '同名对象已存在，命令因此中止'
        why: '它由之前的运行创建，或属于其他发布或工具。'
        fix: '查明现有对象的归属；将其删除、交由该工具接管，或换一个名称，然后重新执行命令。'
    - when: {contains: [upgrade failed, installation failed, unable to continue, error from server]}
      en:
        title: 'an object of that name already exists, so the command stopped'
        why: 'An earlier run created it, or it belongs to another release or tool.'
        fix: 'Find out who owns the existing object. Delete it or let this tool adopt it, or choose another name. Then run the command again.'
      zh:
        title: '同名对象已存在，命令因此中止'
        why: '它由之前的运行创建，或属于其他发布或工具。'
        fix: '查明现有对象的归属；将其删除、交由该工具接管，或换一个名称，然后重新执行命令。'
  samples:
    - 'Error while executing topic command : Topic ''orders'' already exists.'

- id: cancelled-from-outside
  severity: info
  role: generic
  speakers: any
  patterns:
    - 'context canceled'
    - 'context cancelled'
    - 'The operation was canceled'
  en:
    title: the operation was cancelled from outside
    why: The client went away, another step failed first, or the program was being stopped.
    fix: The reason stands in an earlier line, or in the log of the caller.
  zh:
    title: 操作被外部取消
    why: 客户端已断开、另一个步骤先失败，或者程序正在停止。
    fix: 原因在更早的日志行或调用方的日志中。
  samples:
    - 'setting volume permissions: context canceled'

- id: node-openssl-old-hash
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error:0308010C:digital envelope routines'
    - 'ERR_OSSL_EVP_UNSUPPORTED'
  en:
    title: the build tool is too old for this Node.js
    why: Since Node.js 17, OpenSSL 3 refuses the hash (MD4) that webpack 4 uses.
    fix: Update webpack or the framework. Until then, build with Node.js 16 or NODE_OPTIONS=--openssl-legacy-provider.
  zh:
    title: 构建工具对该 Node.js 版本来说过旧
    why: 自 Node.js 17 起，OpenSSL 3 拒绝 webpack 4 使用的哈希算法（MD4）。
    fix: 升级 webpack 或框架。在此之前，用 Node.js 16 构建，或设置 NODE_OPTIONS=--openssl-legacy-provider。
  samples:
    - 'Error: error:0308010C:digital envelope routines::unsupported'

- id: node-release-older
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unsupported engine'
    - 'EBADENGINE'
    - 'fetch is not defined'
  en:
    title: the Node.js of the image is too old for the program or a package
    why: The message or package.json (engines) names the release that is needed.
    fix: Use a newer node image in the Dockerfile.
  zh:
    title: 镜像中的 Node.js 对该程序或其软件包来说过旧
    why: 消息或 package.json（engines）指明了所需版本。
    fix: 在 Dockerfile 中使用较新的 node 镜像。
  samples:
    - 'ReferenceError: fetch is not defined'

- id: prisma-engine-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Prisma Client could not locate the Query Engine for runtime "{runtime}"'
    - '@prisma/client did not initialize yet'
    - 'Unable to require(`{file}`). The Prisma engines do not seem to be compatible with your system'
  en:
    title: Prisma's engine does not fit the image
    why: '`prisma generate` ran on another system, or not at all: the engine depends on the distribution and on OpenSSL.'
    fix: Run `prisma generate` in the Dockerfile, install openssl, and add the image's target to binaryTargets in schema.prisma.
  zh:
    title: Prisma 引擎与镜像不匹配
    why: '`prisma generate` 在其他系统上执行，或根本没有执行：引擎取决于发行版和 OpenSSL。'
    fix: 在 Dockerfile 中执行 `prisma generate`，安装 openssl，并把镜像平台加入 schema.prisma 的 binaryTargets。
  samples:
    - 'PrismaClientInitializationError: Prisma Client could not locate the Query Engine for runtime "linux-musl-openssl-3.0.x".'

- id: node-exception
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'UnhandledPromiseRejection'
    - 'Uncaught TypeError: {reason...}'
    - 'TypeError: Cannot read properties of undefined (reading ''{property}'')'
    - 'TypeError: Cannot read property ''{property}'' of undefined'
  en:
    title: the Node.js program ended by an error it did not catch
    why: A missing setting is often behind an undefined value.
    fix: Read the trace. Compare the settings of the pod with what that line reads.
  zh:
    title: Node.js 程序因未捕获的错误而退出
    why: 值为 undefined 时，往往是缺少某项设置。
    fix: 查看堆栈，并核对该行读取的内容与 Pod 的设置。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'TypeError: Cannot read properties of undefined (reading ''split'')'

# Python, Django, gunicorn, Celery.

- id: airflow-provider-skipped
  severity: harmless
  role: noise
  speakers: any
  patterns: 'Exception when importing ''{class}'' from ''{package}'' package'
  samples:
    - 'WARNING - Exception when importing ''airflow.providers.example.hooks.store.StoreHook'' from ''apache-airflow-providers-example'' package: No module named ''store'''

- id: python-module-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No module named ''{module}'''
    - 'No module named {module}'
    - 'Error loading {module} module: No module named'
    - 'Error loading {module} or psycopg module'
  en:
    title: Python does not find {module}
    why: It is not installed for the Python that runs, its version has changed, or the program starts in another directory.
    fix: Add it to requirements.txt or pyproject.toml with a fixed version and build the image again. For a module of your own, correct WORKDIR or PYTHONPATH.
  zh:
    title: Python 找不到 {module}
    why: 运行时使用的 Python 中没有安装它，其版本已变化，或者程序的启动目录不对。
    fix: 把它以固定版本加入 requirements.txt 或 pyproject.toml，重新构建镜像。如果是自己的模块，修正 WORKDIR 或 PYTHONPATH。
  samples:
    - 'ModuleNotFoundError: No module named ''requests'''

- id: python-name-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'cannot import name ''{name}'' from ''{module}'''
    - 'module ''{module}'' has no attribute ''{name}'''
  en:
    title: '{module} has no {name}: its version does not fit'
    why: A dependency came in another release than expected, or a file of your own has the same name.
    fix: Pin {module} to the release that worked, in requirements.txt or a lock file, and build the image again.
  zh:
    title: '{module} 中没有 {name}：版本不匹配'
    why: 依赖的版本与预期不同，或者自己的文件与它重名。
    fix: 在 requirements.txt 或锁文件中把 {module} 固定到可用的版本，重新构建镜像。
  samples:
    - 'ImportError: cannot import name ''url_quote'' from ''werkzeug.urls'' (/usr/local/lib/python3.11/site-packages/werkzeug/urls.py)'

- id: python-settings-invalid
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'validation error for {class}'
    - 'validation errors for {class}'
    - 'ZodError'
    - 'Invalid environment variables'
    - 'Config validation error'
  unless:
    - 'pull'
    - 'certificate'
  en:
    title: 'missing or invalid values in {class|the settings of the program}'
    why: The next lines name each field and what is wrong with it.
    fix: For settings, define those fields as variables of the container; for data, correct what is sent.
  zh:
    title: '{class|程序的设置} 缺少必要的值，或值无效'
    why: 接下来的几行列出每个字段及其问题。
    fix: 如果是设置，在容器中定义对应的环境变量；如果是数据，修正发送的内容。
  next:
    - kubectl describe {object}
  samples:
    - 'pydantic_core._pydantic_core.ValidationError: 1 validation error for Settings'
    - '❌ Invalid environment variables: { SESSION_SECRET: [ Required ] }'

- id: web-framework-key-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'The SECRET_KEY setting must not be empty'
    - 'settings are not configured. You must either define the environment variable {variable}'
    - 'Set the {variable} environment variable … ImproperlyConfigured'
    - 'RuntimeError: A secret key is required'
    - 'No application encryption key has been specified'
    - 'Missing `secret_key_base` for ''{environment}'' environment'
    - 'Missing encryption key to decrypt file with'
  en:
    title: the web framework lacks {variable|its secret key} and does not start
    why: The pod does not define it, or a Secret is missing.
    fix: Put the key into a Secret and pass it as a variable (SECRET_KEY, SECRET_KEY_BASE, RAILS_MASTER_KEY, APP_KEY).
  zh:
    title: Web 框架无法启动，缺少设置：{variable|密钥}
    why: Pod 没有定义它，或者缺少 Secret。
    fix: 把密钥放入 Secret，并以环境变量传入（SECRET_KEY、SECRET_KEY_BASE、RAILS_MASTER_KEY、APP_KEY）。
  next:
    - kubectl describe {object}
  samples:
    - 'django.core.exceptions.ImproperlyConfigured: The SECRET_KEY setting must not be empty.'
    - 'ArgumentError: Missing `secret_key_base` for ''production'' environment, set this string with `bin/rails credentials:edit`'

- id: host-header-refused
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Invalid HTTP_HOST header: ''{host}'''
    - 'DisallowedHost'
    - 'Blocked hosts: {host}'
    - 'Blocked host: {host}'
    - 'Invalid Host header'
  en:
    title: the web framework refuses requests for {host|this host name}
    why: Probes and load balancers often ask by IP address.
    fix: Add the name to ALLOWED_HOSTS (Django) or config.hosts (Rails). For probes, set a Host header under httpHeaders.
  zh:
    title: Web 框架拒绝了对该主机名的请求：{host|见原文}
    why: 探针和负载均衡器常用 IP 地址访问。
    fix: 把该名称加入 ALLOWED_HOSTS（Django）或 config.hosts（Rails）。对于探针，在 httpHeaders 中设置 Host。
  samples:
    - 'Invalid HTTP_HOST header: ''10.244.1.7:8000''. You may need to add ''10.244.1.7'' to ALLOWED_HOSTS.'

- id: migrations-pending
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'You need to initialize the database'
    - 'unapplied migration(s)'
    - 'ActiveRecord::PendingMigrationError'
    - 'Migrations are pending'
    - 'There are still unapplied migrations after'
    - 'New migrations available; run'
    - 'Database needs bootstrapping'
  en:
    title: the program is newer than its database schema
    why: Migrations of this release were not run, so queries for new tables and columns will fail.
    fix: 'Run them as a Job or init container before the rollout: `manage.py migrate`, `rails db:migrate`, `airflow db migrate`, `kong migrations bootstrap` or `up`.'
  zh:
    title: 程序比数据库结构新
    why: 该版本的迁移尚未执行，访问新表和新列的查询会失败。
    fix: 在发布前以 Job 或 Init 容器执行迁移：`manage.py migrate`、`rails db:migrate`、`airflow db migrate`、`kong migrations bootstrap` 或 `up`。
  samples:
    - 'You have 3 unapplied migration(s). Your project may not work properly until you apply the migrations for app(s): shop.'
    - 'TimeoutError: There are still unapplied migrations after 60 seconds'

- id: worker-timeout
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'WORKER TIMEOUT (pid:{pid})'
    - 'Timeout reached for worker, killing it'
  en:
    title: 'a worker of gunicorn was killed: it was busy for too long'
    why: 'A request or the start took longer than --timeout (30 seconds): a slow database or API, or too little CPU.'
    fix: Find the slow call; raise the CPU limit if it is throttled. Raise --timeout only if such requests are meant to take long.
  zh:
    title: gunicorn 终止了长时间无响应的工作进程
    why: 某个请求或启动过程超过了 --timeout（30 秒）：数据库或 API 缓慢，或 CPU 不足。
    fix: 找出缓慢的调用；如果 CPU 被限流，调高上限。只有确实需要长时间处理时才调高 --timeout。
  next:
    - run: kubectl top {object}
      en: what uses memory and CPU
      zh: 内存和 CPU 的占用情况
  samples:
    - '[2026-11-02 08:09:10 +0000] [1] [CRITICAL] WORKER TIMEOUT (pid:12)'

- id: airflow-webserver-late
  severity: critical
  role: outcome
  speakers: any
  patterns: 'No response from gunicorn master within {seconds} seconds'
  en:
    title: the Airflow webserver did not start within {seconds} seconds
    why: It got too little CPU or memory, or its database is slow.
    fix: Give it more CPU and memory, or set AIRFLOW__WEBSERVER__WORKERS to 2. AIRFLOW__WEBSERVER__WEB_SERVER_MASTER_TIMEOUT raises the limit.
  zh:
    title: Airflow webserver 未能在 {seconds} 秒内启动
    why: CPU 或内存不足，或其数据库缓慢。
    fix: 增加 CPU 和内存，或将 AIRFLOW__WEBSERVER__WORKERS 设为 2。AIRFLOW__WEBSERVER__WEB_SERVER_MASTER_TIMEOUT 可放宽时限。
  next:
    - kubectl top {object}
  samples: '[2021-06-24 13:02:10,551] {webserver_command.py:430} ERROR - No response from gunicorn master within 120 seconds'

- id: airflow-dag-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Dag ''{dag}'' could not be found; either it does not exist or it failed to parse'
    - 'dag_id could not be found: {dag}'
  en:
    title: 'the pod of the Airflow task does not have the DAG {dag}'
    why: The DAG files do not reach this pod (git-sync, volume or image), or this file cannot be loaded there.
    fix: Give the workers the same DAGs and the same image as the scheduler, then run `airflow dags list-import-errors`.
  zh:
    title: 'Airflow 任务的 Pod 中没有 DAG {dag}'
    why: DAG 文件没有同步到该 Pod（git-sync、卷或镜像），或该文件在其中无法加载。
    fix: 让 worker 使用与 scheduler 相同的 DAG 和镜像，再执行 `airflow dags list-import-errors`。
  samples:
    - 'airflow.exceptions.AirflowException: Dag ''etl'' could not be found; either it does not exist or it failed to parse.'

- id: airflow-scheduler-silent
  severity: critical
  role: state
  speakers: any
  patterns: 'The scheduler does not appear to be running'
  en:
    title: the Airflow scheduler does not run
    why: Its pod has ended or hangs, or it has no connection to the database.
    fix: Read the log of the scheduler pod.
  zh:
    title: Airflow scheduler 没有运行
    why: 其 Pod 已退出或卡住，或无法连接数据库。
    fix: 查看 scheduler Pod 的日志。
  next:
    - kubectl get pods{all}
  samples: 'The scheduler does not appear to be running. Last heartbeat was received 5 minutes ago.'

- id: airflow-log-gone
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Could not read served logs'
    - 'Failed to fetch log file from worker'
  en:
    title: Airflow cannot fetch the log of the task from its worker
    why: With the KubernetesExecutor the pod is gone after the task. 403 means that the components have different secret keys or clocks.
    fix: Keep logs on a volume or in object storage (remote_logging). For 403 set the same secret_key everywhere.
  zh:
    title: Airflow 无法从 worker 获取任务日志
    why: 使用 KubernetesExecutor 时，任务结束后 Pod 即被删除。403 表示各组件的 secret_key 或时钟不一致。
    fix: 将日志保存到卷或对象存储（remote_logging）。出现 403 时，为所有组件设置相同的 secret_key。
  samples: 'Could not read served logs: Client error ''403 FORBIDDEN'' for url ''http://10.244.1.9:8793/log/etl'''

- id: airflow-fernet-key
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Fernet key must be 32 url-safe base64-encoded bytes'
    - 'fernet.InvalidToken'
  en:
    title: the program cannot decrypt its stored passwords with this Fernet key
    why: The key is malformed, or another one than when they were stored. Without a fixed key, a new installation of the chart makes its own.
    fix: Set the old key again (AIRFLOW__CORE__FERNET_KEY), or enter the connections anew.
  zh:
    title: 程序无法用当前 Fernet 密钥解密已保存的密码
    why: 密钥格式有误，或与保存时使用的不同。未固定密钥时，重新安装 Chart 会生成新的密钥。
    fix: 恢复原来的密钥（AIRFLOW__CORE__FERNET_KEY），或重新录入连接信息。
  samples: 'cryptography.fernet.InvalidToken'

- id: worker-killed
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'was sent SIGKILL! Perhaps out of memory?'
    - 'Worker exited prematurely: signal 9 (SIGKILL)'
    - 'line {line}: {pid} Killed'
    - '^Killed'
    - 'WorkerLostError'
  en:
    title: a process of the container was killed, most likely for memory
    why: The shell or main process that started it notes it. If that goes on, the pod shows no OOMKilled.
    fix: Raise the memory limit or run fewer workers. For Celery, lower --concurrency or set --max-memory-per-child.
  zh:
    title: 容器中的一个进程被强制终止，多半是内存不足
    why: 这是启动它的 shell 或主进程的记录。如果主进程继续运行，Pod 就不会显示 OOMKilled。
    fix: 调高内存上限，或减少工作进程数。对于 Celery，降低 --concurrency 或设置 --max-memory-per-child。
  next:
    - kubectl describe {object}
  samples:
    - '[ERROR] Worker (pid:12) was sent SIGKILL! Perhaps out of memory?'
    - 'Killed'

- id: worker-died
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Worker {worker} pid {pid} died, exit code: {code}'
  en:
    title: 'a worker process ended ({code}), and the program with it'
    why: A negative number is a signal. -9 is mostly a lack of memory; -15 means that it was told to stop, usually after another worker failed.
    fix: Find the first error of a worker further up in the log.
  zh:
    title: '一个工作进程退出（{code}），程序也随之停止'
    why: 负数表示信号。-9 多半是内存不足；-15 表示它被要求停止，通常是另一个工作进程先出错。
    fix: 在前面的日志中找到工作进程的第一个错误。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'ERROR 11-23 20:11:02 multiproc_worker_utils.py:120] Worker VllmWorkerProcess pid 143 died, exit code: -15'

- id: python-app-not-loaded
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [python-module-missing, python-name-missing, python-settings-invalid, python-key-missing]
  patterns:
    - 'Failed to find attribute ''{name}'' in ''{module}'''
    - 'Error loading ASGI app. Could not import module "{module}"'
    - 'Error loading ASGI app. Attribute "{name}" not found in module "{module}"'
    - 'Could not locate a Flask application'
    - 'Unable to load celery application … The module {module} was not found'
    - 'Unable to load celery application'
    - 'Failed to parse ''{module}'' as an attribute name'
    - 'HaltServer ''Worker failed to boot'
    - 'HaltServer ''App failed to load'
    - 'Reason: Worker failed to boot'
    - 'Reason: App failed to load'
  en:
    title: the server cannot load the application {module|that it should run}
    why: One of module and variable in the start command is wrong, or importing it failed; then the traceback above ends with the reason.
    fix: Correct the command of the container and WORKDIR, or the import error above this line.
  zh:
    title: 服务器无法加载应用：{module|应用模块}
    why: 启动命令中的模块或变量有误，或者导入失败，此时上方 traceback 的最后一行就是原因。
    fix: 修正容器的命令和 WORKDIR，或解决上方的导入错误。
  next:
    - kubectl describe {object}
  samples:
    - 'gunicorn.errors.HaltServer: <HaltServer ''Worker failed to boot.'' 3>'
    - 'ERROR:    Error loading ASGI app. Could not import module "main".'

- id: celery-broker-unreachable
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'consumer: Cannot connect to {broker}: … Trying again in … seconds'
    - 'consumer: Cannot connect to {broker}: … Connection refused.. Trying again'
    - 'kombu.exceptions.OperationalError: {reason...}'
    - 'Connection to broker lost'
  en:
    title: Celery cannot reach its broker {broker|(Redis or RabbitMQ)}
    why: It tries again by itself; until then no task runs.
    fix: Check that the broker runs, and its address and password in the broker URL.
  zh:
    title: Celery 无法连接消息代理：{broker|Redis 或 RabbitMQ}
    why: 它会自动重试，在此之前任务不会执行。
    fix: 确认代理正在运行，并核对 broker URL 中的地址和密码。
  next:
    - kubectl get pods,svc{all}
  samples:
    - '[ERROR/MainProcess] consumer: Cannot connect to redis://redis:6379/0: Error 111 connecting to redis:6379. Connection refused.. Trying again in 2.00 seconds... (1/100)'

- id: celery-task-unknown
  severity: warning
  role: cause
  speakers: any
  patterns: 'Received unregistered task of type ''{task}'''
  en:
    title: the Celery worker does not know the task {task}
    why: It was sent by newer code than the worker runs, or its module is not imported there.
    fix: Deploy worker and sender from the same image, and list the module under include or autodiscover_tasks.
  zh:
    title: Celery 工作进程不认识任务 {task}
    why: 发送方的代码比工作进程新，或者工作进程没有导入该模块。
    fix: 让工作进程与发送方使用同一镜像，并在 include 或 autodiscover_tasks 中列出该模块。
  samples:
    - 'Received unregistered task of type ''shop.tasks.send_mail''.'

- id: airflow-connection-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'The conn_id `{connection}` isn''t defined'
  en:
    title: Airflow has no connection named {connection}
    why: The task takes address and password from it.
    fix: Add it under Admin > Connections, or as the variable AIRFLOW_CONN_ and its name in capitals.
  zh:
    title: Airflow 没有名为 {connection} 的连接
    why: 任务从中读取地址和密码。
    fix: 在 Admin > Connections 中添加，或设置名为 AIRFLOW_CONN_ 加大写连接名的环境变量。
  samples:
    - 'airflow.exceptions.AirflowNotFoundException: The conn_id `warehouse` isn''t defined'

- id: gpu-memory-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'CUDA out of memory'
    - 'CUDA error: out of memory'
    - 'torch.OutOfMemoryError'
    - 'No available memory for the cache blocks'
    - 'that can be stored in KV cache'
    - 'larger than the available KV cache memory'
  en:
    title: the GPU's own memory is full
    why: The container's memory limit plays no part.
    fix: Use a smaller batch, context length or model, a larger GPU, or several. Check what else runs on it.
  zh:
    title: GPU 显存已用尽
    why: 这与容器的内存上限无关。
    fix: 减小批次、上下文长度或模型，改用更大的 GPU 或多块 GPU，并检查是否有其他进程占用。
  next:
    - run: kubectl exec {pod} -- nvidia-smi
      en: what uses the GPU
      zh: 哪些进程占用 GPU
  samples:
    - 'torch.OutOfMemoryError: CUDA out of memory. Tried to allocate 2.00 GiB.'
    - 'ValueError: The model''s max seq len (131072) is larger than the maximum number of tokens that can be stored in KV cache (60000).'

- id: gpu-call-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'CUDA error: {reason...}'
    - 'CUDA runtime error: {reason...}'
    - 'CUDNN_STATUS_{reason...}'
    - 'NCCL error: {reason...}'
  en:
    title: a call to the GPU or its libraries failed
    why: A bug in the program, a library that does not fit the driver, too little GPU memory, or a defective GPU (Xid lines in the kernel log). For NCCL also the network between the pods, or a small /dev/shm.
    fix: 'Restart the pod on another node: if it fails there too, go back to the last image that worked.'
  zh:
    title: 对 GPU 或其库的调用失败
    why: 程序有缺陷、库与驱动不匹配、显存不足，或 GPU 故障（内核日志中有 Xid）。对于 NCCL，还可能是 Pod 之间的网络问题，或 /dev/shm 过小。
    fix: 在另一个节点上重启该 Pod；如果同样失败，回退到上一个正常的镜像。
  samples: 'RuntimeError: CUDA error: an illegal memory access was encountered'

- id: gpu-not-visible
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'No CUDA GPUs are available'
    - 'Found no NVIDIA driver on your system'
    - 'CUDA driver version is insufficient for CUDA runtime version'
    - 'no CUDA-capable device is detected'
    - 'Torch not compiled with CUDA enabled'
    - 'Failed to infer device type'
  en:
    title: the program sees no GPU that it can use
    why: The pod does not request nvidia.com/gpu, the node's driver is older than the image's CUDA, or the library was built for CPUs.
    fix: Request nvidia.com/gpu under limits. Then compare the driver of the node with the CUDA release of the image.
  zh:
    title: 程序没有可用的 GPU
    why: Pod 没有申请 nvidia.com/gpu，节点驱动比镜像中的 CUDA 旧，或者库是 CPU 版本。
    fix: 在 limits 中申请 nvidia.com/gpu，然后核对节点驱动与镜像的 CUDA 版本。
  next:
    - kubectl describe {object}
  samples:
    - 'RuntimeError: No CUDA GPUs are available'

- id: gpu-runtime-not-used
  severity: critical
  role: cause
  speakers: any
  superseded_by: crashloop
  patterns:
    - 'exec: "nvidia-smi": executable file not found'
    - 'nvidia-smi: command not found'
    - 'nvidia-smi: not found'
  en:
    title: 'nvidia-smi is missing: the container does not run with the NVIDIA runtime, or the node has no driver'
    why: It comes from the driver on the node; only that runtime brings it into the container.
    fix: 'Set `runtimeClassName: nvidia` in the pod, or make nvidia the default runtime of the node. The driver has to be installed there.'
  zh:
    title: 缺少 nvidia-smi：容器没有使用 NVIDIA 运行时，或节点没有安装驱动
    why: 它来自节点上的驱动，只有该运行时会把它带入容器。
    fix: '在 Pod 中设置 `runtimeClassName: nvidia`，或把 nvidia 设为节点的默认运行时。节点上必须已安装驱动。'
  next:
    - kubectl get runtimeclasses
  samples:
    - 'exec: "nvidia-smi": executable file not found in $PATH: unknown'

- id: gpu-fabric-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'system not yet initialized'
    - 'CUDA_ERROR_SYSTEM_NOT_READY'
    - 'cudaErrorSystemNotReady'
  en:
    title: 'the GPUs are not ready: the NVIDIA fabric manager does not run on the node'
    why: Machines whose GPUs are joined by NVSwitch need this service before CUDA can start.
    fix: Start nvidia-fabricmanager on the node, in the same version as the driver.
  zh:
    title: GPU 未就绪：节点上没有运行 NVIDIA fabric manager
    why: 通过 NVSwitch 互连 GPU 的机器，须先运行该服务，CUDA 才能启动。
    fix: 在节点上启动与驱动版本相同的 nvidia-fabricmanager。
  next:
    - node: systemctl status nvidia-fabricmanager
      en: whether it runs
      zh: 是否正在运行
  samples:
    - 'Failed to allocate device vector A (error code system not yet initialized)!'

# Go, .NET, PHP, Ruby, Rust.

- id: model-access-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cannot access gated repo'
    - 'trying to access a gated repo'
    - 'Access to model {model} is restricted'
  en:
    title: 'Hugging Face does not hand out {model|the model} without an approved login'
    why: Its licence has to be accepted by the account whose token the pod uses.
    fix: Accept it on the page of the model, then give the pod a token of that account as HF_TOKEN.
  zh:
    title: Hugging Face 要求登录并获得批准后才能下载{model|该模型}
    why: Pod 所用令牌的账户必须先接受该模型的许可协议。
    fix: 在模型页面接受协议，再将该账户的令牌以 HF_TOKEN 提供给 Pod。
  samples:
    - 'OSError: You are trying to access a gated repo.'

- id: go-panic
  severity: critical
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
    title: 'the Go program crashed: {reason|a bug in it}'
    why: The first lines of the trace that are its own code tell where.
    fix: Look for this trace in the project's issues and update, or go back to the release before. A setting that is missing often triggers it.
  zh:
    title: Go 程序崩溃：{reason|自身缺陷}
    why: 堆栈中最先出现的自身代码指明位置。
    fix: 在该项目的 issue 中搜索此堆栈并升级，或回退到上一版本。缺少某项设置也常会触发。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'panic: runtime error: invalid memory address or nil pointer dereference'

- id: dotnet-runtime-missing
  severity: critical
  role: cause
  speakers: any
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
  en:
    title: '.NET in the image does not fit the application'
    why: The image has another .NET release, only the runtime without ASP.NET Core, or the dll is named or placed otherwise.
    fix: Use the aspnet image of the release the project targets, and check the dll's name in ENTRYPOINT.
  zh:
    title: 镜像中的 .NET 与应用不匹配
    why: 镜像中是其他 .NET 版本，只有运行时而没有 ASP.NET Core，或者 dll 的名称或位置不符。
    fix: 使用与项目目标版本一致的 aspnet 镜像，并核对 ENTRYPOINT 中的 dll 名称。
  samples:
    - 'You must install or update .NET to run this application.'

- id: dotnet-service-unregistered
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unable to resolve service for type ''{type}'' while attempting to activate ''{user}'''
    - 'No service for type ''{type}'' has been registered'
    - 'Some services are not able to be constructed'
  en:
    title: nothing provides {type|a service that it needs} in the .NET program
    why: Dependency injection has no registration for it, often because a setting switches that part off.
    fix: Register it in Program.cs, or set what the registration depends on.
  zh:
    title: '.NET 程序中没有注册该服务：{type|见原文}'
    why: 依赖注入容器中没有它，常因某项设置关闭了该部分。
    fix: 在 Program.cs 中注册，或补上注册所依赖的设置。
  samples:
    - 'System.InvalidOperationException: Unable to resolve service for type ''Shop.IOrders'' while attempting to activate ''Shop.OrdersController''.'

- id: dotnet-setting-empty
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'The ConnectionString property has not been initialized'
    - 'Value cannot be null. (Parameter ''{name}'')'
    - 'Format of the initialization string does not conform to specification'
    - 'No connection string named ''{name}'' could be found'
  en:
    title: '.NET got no value for {name|its connection string}'
    why: 'Usually a setting is missing in the pod, or its variable is misspelled: levels are separated by two underscores.'
    fix: Set it, for example as ConnectionStrings__Default. Check ASPNETCORE_ENVIRONMENT if it stands in an appsettings file.
  zh:
    title: '.NET 没有得到设置的值：{name|连接字符串}'
    why: 多半是 Pod 中缺少该设置，或变量名写错：层级之间用两个下划线分隔。
    fix: 设置该值，例如 ConnectionStrings__Default。如果它在 appsettings 文件中，检查 ASPNETCORE_ENVIRONMENT。
  next:
    - kubectl describe {object}
  samples:
    - 'System.ArgumentNullException: Value cannot be null. (Parameter ''connectionString'')'

- id: dotnet-icu-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Couldn''t find a valid ICU package installed on the system'
    - 'Only the invariant culture is supported in globalization-invariant mode'
  en:
    title: '.NET lacks the language data (ICU) it needs'
    why: Slim and Alpine images come without it.
    fix: Install icu-libs (Alpine) or libicu, or set DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=true if the program needs no cultures.
  zh:
    title: '.NET 缺少所需的语言数据（ICU）'
    why: 精简镜像和 Alpine 镜像不包含它。
    fix: 安装 icu-libs（Alpine）或 libicu；如果程序不需要区域设置，可设 DOTNET_SYSTEM_GLOBALIZATION_INVARIANT=true。
  samples:
    - 'Process terminated. Couldn''t find a valid ICU package installed on the system.'

- id: dotnet-https-certificate
  severity: critical
  role: cause
  speakers: any
  patterns: 'Unable to configure HTTPS endpoint. No server certificate was specified'
  en:
    title: ASP.NET Core is to serve HTTPS but has no certificate
    why: The developer certificate of a laptop does not exist in the image.
    fix: 'Behind an Ingress, serve HTTP only: ASPNETCORE_URLS=http://+:8080. Else mount a certificate and name it under Kestrel__Certificates__Default__Path.'
  zh:
    title: ASP.NET Core 要提供 HTTPS，却没有证书
    why: 镜像中没有本机的开发证书。
    fix: 位于 Ingress 之后时只需 HTTP：ASPNETCORE_URLS=http://+:8080。否则挂载证书，并用 Kestrel__Certificates__Default__Path 指定。
  samples:
    - 'System.InvalidOperationException: Unable to configure HTTPS endpoint. No server certificate was specified, and the default developer certificate could not be found or is out of date.'

- id: dotnet-keys-not-kept
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Failed to determine the https port for redirect'
    - 'No XML encryptor configured'
    - 'that may not be persisted outside of the container'
    - 'was not found in the key ring'
  en:
    title: ASP.NET Core keeps its login keys in the container only
    why: After a restart, or on another replica, earlier logins and forms are not accepted any more.
    fix: Store the data protection keys on a shared volume, in Redis or in a database.
  zh:
    title: ASP.NET Core 仅把登录密钥保存在容器内
    why: 重启后或在其他副本上，之前的登录和表单会失效。
    fix: 把数据保护密钥存放在共享卷、Redis 或数据库中。
  samples:
    - 'Storing keys in a directory ''/root/.aspnet/DataProtection-Keys'' that may not be persisted outside of the container.'

- id: php-memory-limit
  severity: warning
  role: cause
  speakers: any
  patterns: 'Allowed memory size of {size} bytes exhausted'
  en:
    title: a PHP request needed more memory than PHP allows
    why: The memory_limit ({size} bytes) applies to each request; the container's limit was not reached.
    fix: Raise memory_limit, keeping number of workers × memory_limit below the container's limit. A cheaper way is to load less data at once.
  zh:
    title: PHP 请求所需内存超过 PHP 的限制
    why: memory_limit（{size} 字节）针对每个请求，并未达到容器上限。
    fix: 调高 memory_limit，并保证“进程数 × memory_limit”低于容器上限；更好的做法是减少一次加载的数据量。
  samples:
    - 'PHP Fatal error:  Allowed memory size of 134217728 bytes exhausted (tried to allocate 20480 bytes) in /app/src/Report.php on line 12'

- id: php-part-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Call to undefined function {name}()'
    - 'Uncaught Error: Class "{name}" not found'
    - 'Class ''{name}'' not found'
    - 'could not find driver'
    - 'Unable to load dynamic library ''{name}'''
    - 'requires ext-{name}'
  en:
    title: PHP lacks {name|the driver for its database}
    why: The extension is not installed in the image, or `composer install` did not run, so that the class is not loaded.
    fix: Install it with docker-php-ext-install (such as pdo_mysql), and run `composer install` when the image is built.
  zh:
    title: PHP 缺少组件：{name|数据库驱动}
    why: 镜像中没有安装该扩展，或者没有执行 `composer install`，因而没有加载该类。
    fix: 用 docker-php-ext-install 安装（如 pdo_mysql），并在构建镜像时执行 `composer install`。
  samples:
    - 'PDOException: could not find driver'
    - 'PHP Fatal error:  Uncaught Error: Call to undefined function mysqli_connect()'

- id: php-fpm-full
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'reached pm.max_children setting ({number})'
    - 'server reached pm.max_children'
  en:
    title: all PHP workers are busy
    why: Usually a slow database or API holds the workers.
    fix: Find the slow requests. Raise pm.max_children only as far as the container's memory allows.
  zh:
    title: PHP 工作进程已全部占用
    why: 多半是缓慢的数据库或 API 占住了进程。
    fix: 找出缓慢的请求。只有在容器内存允许时才调高 pm.max_children。
  samples:
    - 'WARNING: [pool www] server reached pm.max_children setting (5), consider raising it'

- id: ruby-gem-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'An error occurred while installing {gem} ('
    - 'bundler: command not found: {gem}'
    - 'Could not find {gem} in any of the sources'
    - 'Could not find {gem} in locally installed gems'
    - 'Bundler::GemNotFound'
    - 'cannot load such file -- {gem}'
    - 'Your Ruby version is {version}, but your Gemfile specified {wanted}'
    - 'Could not find ''bundler'' ({version}) required by'
  en:
    title: Ruby does not find {gem|a gem or release that the Gemfile asks for}
    why: The gems were installed for another Ruby, another platform or without this group, or not copied into the final image.
    fix: Run `bundle install` in the image itself, with the Ruby release of the Gemfile, and add the platform with `bundle lock --add-platform x86_64-linux`.
  zh:
    title: Ruby 找不到 {gem|Gemfile 要求的 gem 或版本}
    why: gem 是为其他 Ruby 版本或平台安装的，安装时不含该分组，或没有复制到最终镜像。
    fix: 在镜像中用 Gemfile 指定的 Ruby 版本执行 `bundle install`，并用 `bundle lock --add-platform x86_64-linux` 添加平台。
  samples:
    - 'Could not find nokogiri-1.15.4 in any of the sources (Bundler::GemNotFound)'
    - 'LoadError: cannot load such file -- bootsnap/setup'

- id: rails-pid-left
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'A server is already running. Check {file}'
    - 'A server is already running (pid: {pid}, file: {file})'
  en:
    title: Rails takes an old pid file for a running server
    why: '{file} was left by a run that was killed, on a volume or in the image.'
    fix: 'Delete {file} before the start: `rm -f tmp/pids/server.pid` in the entrypoint. Keep tmp/ out of the image.'
  zh:
    title: Rails 把遗留的 pid 文件当成了正在运行的服务器
    why: '{file} 是上次被强制终止时留在卷或镜像中的。'
    fix: 启动前删除 {file}：在入口脚本中执行 `rm -f tmp/pids/server.pid`。不要把 tmp/ 放入镜像。
  samples:
    - 'A server is already running. Check /app/tmp/pids/server.pid.'

- id: rust-panic
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'thread ''{thread}'' panicked at ''{reason...}'', src'
    - 'thread ''{thread}'' panicked at'
    - 'called `Result::unwrap()` on an `Err` value: {reason...}'
  en:
    title: 'the Rust program gave up: {reason|the next line says why}'
    why: In newer releases the reason stands on the line after "panicked at".
    fix: 'Read that reason: mostly a missing setting, a file, or a server it could not reach.'
  zh:
    title: Rust 程序中止：{reason|原因见下一行}
    why: 较新版本中，原因在“panicked at”的下一行。
    fix: 查看该原因：多半是缺少设置或文件，或无法连接某个服务器。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'thread ''main'' panicked at src/main.rs:12:34:'

# nginx, Apache, Envoy, HAProxy, Caddy.

- id: nginx-host-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'host not found in upstream "{host}"'
    - '{host} could not be resolved (3: Host not found)'
  en:
    title: the host {host} does not exist, and nginx does not start without it
    why: nginx looks up every host of its configuration at the start.
    fix: Create the Service {host}, or correct the name in proxy_pass or upstream. For another namespace write {host}.NAMESPACE.svc.cluster.local.
  zh:
    title: 主机 {host} 不存在，nginx 因此无法启动
    why: nginx 启动时会解析配置中的每个主机名。
    fix: 创建 Service {host}，或修正 proxy_pass、upstream 中的名称。其他命名空间要写 {host}.NAMESPACE.svc.cluster.local。
  next:
    - kubectl get svc{all}
  samples:
    - 'nginx: [emerg] host not found in upstream "api" in /etc/nginx/conf.d/default.conf:3'

- id: nginx-config-wrong
  severity: critical
  role: cause
  speakers: any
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
  en:
    title: 'the configuration of nginx has an error: {what|the lines above name it}'
    why: A misspelled or misplaced directive, a missing semicolon, or a variable of a template that was not replaced.
    fix: Correct the named line, most often in a ConfigMap, then restart the pods. `nginx -t` checks it beforehand.
  zh:
    title: nginx 的配置有误：{what|见上方几行}
    why: 指令写错或位置不对，缺少分号，或模板中的变量没有被替换。
    fix: 修正所指的行（多半在 ConfigMap 中），然后重启 Pod。可先用 `nginx -t` 检查。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'nginx: [emerg] unknown directive "proxy_pas" in /etc/nginx/conf.d/default.conf:12'

- id: web-certificate-missing
  severity: critical
  role: cause
  speakers: any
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
    title: the server cannot use its TLS certificate {file|or key}
    why: The file is missing, empty or not in PEM form, or key and certificate do not belong together.
    fix: Check that the Secret with tls.crt and tls.key is mounted at that path, and that both come from the same issue.
  zh:
    title: 服务器无法使用其 TLS 证书：{file|证书或私钥}
    why: 文件不存在、为空或不是 PEM 格式，或者私钥与证书不匹配。
    fix: 确认包含 tls.crt 和 tls.key 的 Secret 挂载在该路径，且两者来自同一次签发。
  next:
    - kubectl describe {object}
  samples:
    - 'nginx: [emerg] cannot load certificate "/etc/nginx/tls/tls.crt": BIO_new_file() failed (SSL: error:80000002:system library::No such file or directory)'

- id: upstream-refused
  severity: warning
  role: cause
  speakers: any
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
  en:
    title: 'clients get 502 or 503: the proxy cannot connect to {upstream|the backend}'
    why: The backend may be down or on another port, a NetworkPolicy or firewall may block the connection, or only one side may use TLS.
    fix: Check that the pods of the backend are ready and listen on that port, then the NetworkPolicies and the TLS settings of both sides.
  zh:
    title: 客户端收到 502 或 503，代理无法连接后端：{upstream|见原文}
    why: 可能是后端已停止或端口不符，连接被 NetworkPolicy 或防火墙拦截，或只有一端使用 TLS。
    fix: 确认后端 Pod 已就绪并监听该端口，再检查 NetworkPolicy 和两端的 TLS 设置。
  variants:
    - when: {contains: ['refused', 'error: 111', 'error:_111', '(111', 'failed (2:']}
      en:
        title: 'clients get 502 or 503: nothing listens at {upstream|the backend}'
        why: The program behind the proxy is down or still starting, or the port is wrong.
        fix: Check that the pods of the backend are ready, and compare the port with the one the program listens on.
      zh:
        title: 客户端收到 502 或 503，后端没有程序监听：{upstream|见原文}
        why: 代理后面的程序已停止或仍在启动，或端口写错。
        fix: 确认后端 Pod 已就绪，并核对该端口与程序实际监听的端口。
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
  severity: warning
  role: state
  speakers: any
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
  en:
    title: 'clients get 502 or 503: no server of {upstream|the backend} is left'
    why: The proxy has taken every server out, after failed checks or connections, or there never was one.
    fix: 'Look at the pods behind it: they are not ready, or the health check asks for the wrong port or path.'
  zh:
    title: 客户端收到 502 或 503，后端没有可用的服务器：{upstream|见原文}
    why: 检查或连接失败后，代理已移除所有服务器，或者本来就没有。
    fix: 查看后端的 Pod：它们未就绪，或健康检查的端口或路径不对。
  next:
    - run: kubectl get pods,endpoints{all}
      en: whether the backend is ready
      zh: 后端是否就绪
  samples:
    - 'backend ''shop'' has no server available!'

- id: upstream-slow
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'upstream connect error or disconnect/reset before headers. reset reason: connection timeout'
    - 'Server {upstream} is DOWN, reason: Layer4 timeout'
    - 'upstream timed out (110: {reason}) while reading response header from upstream … upstream: "{upstream}"'
    - 'upstream timed out (110: … while reading response header from upstream'
    - 'upstream timed out (110: … while connecting to upstream'
    - 'upstream request timeout'
    - 'reset reason: connection timeout'
    - 'AH01102: error reading status line from remote server {upstream}'
  en:
    title: 'clients get 504: {upstream|the backend} answers too slowly'
    why: The program is overloaded, blocked, or waits for its database.
    fix: Find out what the program waits for. Raise proxy_read_timeout only for requests that are meant to take long.
  zh:
    title: 客户端收到 504，后端响应过慢：{upstream|见原文}
    why: 程序过载、阻塞，或在等待数据库。
    fix: 查明程序在等待什么。只有确实耗时较长的请求才调高 proxy_read_timeout。
  next:
    - run: kubectl top pods{all}
      en: what uses memory and CPU
      zh: 内存和 CPU 的占用情况
  samples:
    - 'upstream timed out (110: Connection timed out) while reading response header from upstream'

- id: web-server-full
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'worker_connections are not enough'
    - 'server reached MaxRequestWorkers setting'
  en:
    title: the web server has no free connection or worker, so clients wait
    why: Usually a slow backend holds them, or there are more visitors than it is set up for.
    fix: Look for slow backends first. Then raise worker_connections (nginx) or MaxRequestWorkers (Apache), or add replicas.
  zh:
    title: Web 服务器没有空闲的连接或工作进程，客户端只能等待
    why: 通常是后端过慢占用了它们，或访问量超过配置。
    fix: 先排查缓慢的后端。然后调高 worker_connections（nginx）或 MaxRequestWorkers（Apache），或增加副本。
  samples:
    - '[alert] 1#1: 1024 worker_connections are not enough'

- id: upstream-closed
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'upstream prematurely closed connection while reading response header from upstream … upstream: "{upstream}"'
    - 'upstream prematurely closed connection'
    - 'recv() failed (104: Connection reset by peer) while reading response header from upstream'
    - 'reset reason: connection termination'
    - 'upstream connect error or disconnect/reset before headers'
    - 'AH00898: Error reading from remote server'
  en:
    title: 'clients get 502: {upstream|the backend} closed the connection before it answered'
    why: The program crashed or was restarted during the request, closes idle connections sooner than the proxy does, or expects TLS.
    fix: Look for restarts of its pods at that time. If there are none, make its keep-alive timeout longer than the proxy's.
  zh:
    title: 客户端收到 502，后端在应答前关闭了连接：{upstream|见原文}
    why: 程序在处理请求时崩溃或重启，比代理更早关闭空闲连接，或者要求使用 TLS。
    fix: 查看当时其 Pod 是否重启。如果没有，让程序的 keep-alive 超时长于代理。
  next:
    - kubectl get pods{all}
  samples:
    - 'upstream prematurely closed connection while reading response header from upstream, client: 10.0.0.5, upstream: "http://10.244.1.17:8080/"'

- id: proxy-request-too-large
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
  en:
    title: a request or header is larger than the proxy allows
    why: nginx refuses bodies above client_max_body_size (1 MB by default) with 413, and answers with headers above proxy_buffer_size with 502.
    fix: Raise that setting. With ingress-nginx, use the annotation nginx.ingress.kubernetes.io/proxy-body-size or proxy-buffer-size.
  zh:
    title: 请求体或响应头超过代理允许的大小
    why: 请求体超过 client_max_body_size（默认 1 MB）时 nginx 返回 413；响应头超过 proxy_buffer_size 时返回 502。
    fix: 调高相应设置。使用 ingress-nginx 时，设置注解 nginx.ingress.kubernetes.io/proxy-body-size 或 proxy-buffer-size。
  samples:
    - 'client intended to send too large body: 10485761 bytes'

- id: web-page-missing
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'open() "{file}" failed (2: No such file or directory), client'
    - 'directory index of "{file}" is forbidden'
    - 'AH01276: Cannot serve directory {file}'
    - 'AH01630: client denied by server configuration: {file}'
    - 'redirection cycle while internally redirecting to "{file}"'
  en:
    title: somebody asked the web server for {file}, which it does not serve
    why: The file is not there, or the directory has no index page. Single lines come from browsers and scanners and are harmless.
    fix: If it should be there, compare the server's root directory with where the image or volume has the files.
  zh:
    title: 有人访问了 Web 服务器未提供的 {file}
    why: 文件不存在，或目录没有首页。零星出现多为浏览器或扫描器访问，无害。
    fix: 如果本应存在，核对服务器的根目录与镜像或卷中的文件位置。
  samples:
    - 'open() "/usr/share/nginx/html/favicon.ico" failed (2: No such file or directory), client: 10.0.0.5, server: localhost'

- id: web-server-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'the "user" directive makes sense only if the master process runs with super-user privileges'
    - 'Could not reliably determine the server''s fully qualified domain name'
    - 'can not modify /etc/nginx/conf.d/default.conf'
    - '10-listen-on-ipv6-by-default.sh: info'
    - 'a client request body is buffered to a temporary file'
  en:
    title: 'harmless: the web server only notes one of its defaults'
    why: It goes on with a default value and serves normally.
    fix: Nothing to do. A server that does not start says why in another line.
  zh:
    title: 无害：Web 服务器只是提示使用了默认值
    why: 它会以默认值继续运行，正常提供服务。
    fix: 无需处理。如果服务器没有启动，原因在其他行。
  samples:
    - 'AH00558: httpd: Could not reliably determine the server''s fully qualified domain name, using 10.244.1.7. Set the ''ServerName'' directive globally to suppress this message'

- id: web-server-config-wrong
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'AH00526: Syntax error on line {line} of {file}'
    - 'Invalid command ''{directive}'', perhaps misspelled or defined by a module not included'
    - '[ALERT] … Fatal errors found in configuration'
    - '[ALERT] … parsing [{file}]'
    - 'adapting config using caddyfile: {reason...}'
    - 'error initializing configuration ''{file}'': {reason...}'
  en:
    title: 'the configuration of the web server is wrong: {reason|see the named line}'
    why: Often a module is not loaded, or a directive belongs to another release.
    fix: Correct it, most often in a ConfigMap, and restart the pods. Check beforehand with `httpd -t`, `haproxy -c -f FILE` or `caddy validate`.
  zh:
    title: Web 服务器的配置有误：{reason|见所指的行}
    why: 常见原因是没有加载某个模块，或指令属于其他版本。
    fix: 修正配置（多半在 ConfigMap 中），然后重启 Pod。可先用 `httpd -t`、`haproxy -c -f FILE` 或 `caddy validate` 检查。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'AH00526: Syntax error on line 12 of /usr/local/apache2/conf/httpd.conf:'

# CI runners, git, curl.

- id: git-login-refused
  severity: critical
  role: cause
  speakers: any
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
  en:
    title: the Git server refuses the login to {repository|the repository}
    why: 'No token or SSH key was given, it has expired, or it may not read this repository. Passwords are no longer accepted by GitHub. "error in libcrypto" means a damaged key, often one without its last line break.'
    fix: Put a valid token or deploy key into the Secret that the job or pod uses, with the right to read the repository.
  zh:
    title: Git 服务器拒绝登录：{repository|所需仓库}
    why: '没有提供令牌或 SSH 密钥，凭据已过期，或无权读取该仓库。GitHub 已不接受密码。“error in libcrypto”表示密钥已损坏，常见原因是缺少末尾的换行符。'
    fix: 在任务或 Pod 使用的 Secret 中放入有效的令牌或部署密钥，并授予读取该仓库的权限。
  samples:
    - 'fatal: could not read Username for ''https://git.example.com'': terminal prompts disabled'
    - 'git@git.example.com: Permission denied (publickey).'

- id: git-host-key-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Host key verification failed'
    - 'No ECDSA host key is known for {host}'
    - 'No ED25519 host key is known for {host}'
    - 'REMOTE HOST IDENTIFICATION HAS CHANGED'
    - 'knownhosts: key is unknown'
    - 'knownhosts: key mismatch'
  en:
    title: the SSH key of the server is not known, or has changed
    why: SSH connects only to hosts whose key stands in known_hosts; a new container has none.
    fix: Take the host's key from a trusted place (its documentation, or `ssh-keyscan` compared with it) and mount it as known_hosts.
  zh:
    title: 服务器的 SSH 主机密钥未知或已变更
    why: SSH 只连接 known_hosts 中已有密钥的主机，而新容器中没有该文件。
    fix: 从可信来源取得主机密钥（官方文档，或用 `ssh-keyscan` 获取后核对），并挂载为 known_hosts。
  samples:
    - 'Host key verification failed.'

- id: git-owner-differs
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'detected dubious ownership in repository at ''{directory}'''
    - 'unsafe repository (''{directory}'' is owned by someone else)'
  en:
    title: 'git refuses {directory}: it belongs to another user'
    why: The files were checked out by another user than the one that runs git now, as with a volume or in CI.
    fix: 'Run both as the same user, or allow it: `git config --global --add safe.directory {directory}`.'
  zh:
    title: git 拒绝使用 {directory}：它属于其他用户
    why: 检出文件的用户与当前运行 git 的用户不同，常见于卷或 CI。
    fix: 以同一用户运行，或允许该目录：`git config --global --add safe.directory {directory}`。
  samples:
    - 'fatal: detected dubious ownership in repository at ''/workspace/shop'''

- id: git-repository-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'repository ''{repository}'' not found'
    - 'Remote branch {repository} not found in upstream origin'
    - 'couldn''t find remote ref {repository}'
    - 'pathspec ''{repository}'' did not match any file'
    - 'Repository not found'
    - 'Couldn''t find any revision to build'
  en:
    title: the Git server has no {repository|such repository}
    why: The address or branch is misspelled, renamed or deleted, or the repository is private and the login may not see it.
    fix: Correct it, and check that the token or key may read the repository.
  zh:
    title: Git 服务器上没有该仓库或分支：{repository|见原文}
    why: 地址或分支写错、已改名或删除；也可能是私有仓库，而当前凭据无权查看。
    fix: 修正地址或分支，并确认令牌或密钥有权读取该仓库。
  samples:
    - 'fatal: repository ''https://git.example.com/shop/web.git/'' not found'

- id: ci-docker-missing
  severity: critical
  role: cause
  speakers: [pod, tool]
  patterns:
    - 'lookup docker on … no such host'
    - 'error during connect: … lookup docker'
    - 'dial unix /var/run/docker.sock: connect: {reason...}'
    - 'Got permission denied while trying to connect to the Docker daemon socket'
  en:
    title: the CI job has no Docker daemon
    why: The service docker:dind is missing, not yet ready or not privileged.
    fix: Build with BuildKit, Buildah or Kaniko, which need no daemon. Else run docker:dind beside the job and set DOCKER_HOST.
  zh:
    title: CI 任务没有可用的 Docker 守护进程
    why: docker:dind 服务缺失、未就绪或没有特权。
    fix: 改用无需守护进程的 BuildKit、Buildah 或 Kaniko；否则在任务旁运行 docker:dind 并设置 DOCKER_HOST。
  samples:
    - 'error during connect: Get "http://docker:2375/v1.24/info": dial tcp: lookup docker on 10.96.0.10:53: no such host'

- id: ci-runner-pod-late
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'prepare environment: waiting for pod running: {reason...}'
    - 'timed out waiting for pod to start'
    - 'ERROR: Job failed (system failure): {reason...}'
    - 'prepare environment: waiting for pod running: {reason...}. Check https'
    - 'ERROR: Job failed (system failure): prepare environment: {reason...}. Check https'
    - 'Job failed: prepare environment: {reason...}'
  unless: 'prepare environment: exit status'
  en:
    title: 'the CI job''s pod did not start: {reason|too late}'
    why: It got no node, no image or no permission in time.
    fix: Look at the events of the runner's namespace. If the pod only needs longer, raise poll_timeout in the runner's config.toml.
  zh:
    title: CI 任务的 Pod 未能启动：{reason|超时}
    why: 它没有及时得到节点、镜像或权限。
    fix: 查看 Runner 所在命名空间的事件。如果只是启动较慢，在 Runner 的 config.toml 中调高 poll_timeout。
  next:
    - kubectl get events{all}
  samples:
    - 'ERROR: Job failed (system failure): prepare environment: waiting for pod running: timed out waiting for pod to start'

- id: ci-job-not-prepared
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'ERROR: Preparation failed: {reason...}'
    - 'Preparation failed: failed to pull image {image}: {reason...}'
  en:
    title: 'the GitLab runner could not prepare the job: {reason}'
    why: Nothing of the job's own script has run yet.
    fix: Correct what the message names, in the runner's config.toml or on its host.
  zh:
    title: GitLab Runner 无法准备作业环境：{reason}
    why: 作业自身的脚本尚未执行。
    fix: 按消息修正 Runner 的 config.toml 或其主机。
  samples:
    - 'ERROR: Preparation failed: adding cache volume: set volume permissions: running permission container'

- id: ci-job-container-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'pod failed to come online with error: {reason...}'
    - 'Executing the custom container implementation failed'
    - 'running command ''PrepareJob'' did not execute successfully'
  en:
    title: 'the GitHub runner could not start the pod for the job: {reason|its events tell why}'
    why: It found no node, volume or image, or the runner may not create it.
    fix: Look at the events of the runner's namespace, and at the service account of the runner.
  zh:
    title: GitHub Runner 无法启动该任务的 Pod：{reason|见其事件}
    why: 它没有得到节点、卷或镜像，或 Runner 无权创建它。
    fix: 查看 Runner 所在命名空间的事件，以及 Runner 的 ServiceAccount。
  next:
    - kubectl get events{all}
  samples:
    - 'Error: pod failed to come online with error: Error: Pod web-workflow is unhealthy with phase status Failed'

- id: jenkins-agent-ended
  severity: critical
  role: outcome
  speakers: any
  patterns: 'Pod has terminated containers: {pod} ({container...})'
  en:
    title: the container {container} of the Jenkins agent ended before the build began
    why: The container jnlp needs an image with the Jenkins agent, no command that replaces it, and a way to Jenkins.
    fix: 'Read its log. `podRetention: onFailure()` in the pod template keeps the pod for that.'
  zh:
    title: Jenkins 代理的容器 {container} 在构建开始前就已结束
    why: 容器 jnlp 需要包含 Jenkins 代理的镜像，不能用其他命令覆盖，并且要能访问 Jenkins。
    fix: '查看其日志。在 Pod 模板中设置 `podRetention: onFailure()` 可保留该 Pod。'
  samples:
    - 'java.lang.IllegalStateException: Pod has terminated containers: jenkins/agent-2gwl3 (jnlp)'

- id: jenkins-agent-awaited
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'Still waiting to schedule task'
    - 'doesn''t have label ''{label}'''
    - 'Agent is not connected after {seconds} seconds'
    - 'tcpSlaveAgentListener/ is invalid'
  en:
    title: the Jenkins build waits for an agent
    why: No agent with its label is free, or the pod of the agent does not start or cannot reach Jenkins.
    fix: The next line of the build log names the agent. Look at its pod.
  zh:
    title: Jenkins 构建正在等待代理
    why: 没有带有所需标签的空闲代理，或者代理的 Pod 无法启动或无法访问 Jenkins。
    fix: 构建日志的下一行有代理的名称，请检查它的 Pod。
  next:
    - kubectl get pods -A
  samples:
    - 'Still waiting to schedule task'

- id: jenkins-script-approval
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Scripts not permitted to use {method...}'
  en:
    title: Jenkins does not allow the pipeline to use {method}
    why: Pipelines run in a sandbox that permits only listed methods.
    fix: Have an administrator approve it under Manage Jenkins > In-process Script Approval, or do without it.
  zh:
    title: Jenkins 不允许流水线使用 {method}
    why: 流水线在沙箱中运行，只允许列出的方法。
    fix: 请管理员在 Manage Jenkins > In-process Script Approval 中批准，或改用其他方法。
  samples:
    - 'Scripts not permitted to use method java.lang.String getBytes'

- id: jupyter-server-late
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'pod/{pod} did not start in {seconds} seconds'
    - 'pod {pod} did not start in {seconds} seconds'
    - 'Server at {url} didn''t respond in {seconds} seconds'
    - 'spawn failed: Timeout'
    - 'finish_user_spawn() … TimeoutError'
  en:
    title: the notebook server did not start in the time that JupyterHub gives it
    why: Its pod got no node, image or volume in time, or the program in it has ended.
    fix: Look at the events and the log of the pod. If it only needs longer, raise singleuser.startTimeout.
  zh:
    title: Notebook 服务器未在 JupyterHub 规定的时间内启动
    why: Pod 没有及时得到节点、镜像或卷，或者其中的程序已退出。
    fix: 查看该 Pod 的事件和日志。如果只是启动较慢，调高 singleuser.startTimeout。
  next:
    - kubectl get pods{all}
  samples:
    - 'pod jhub/jupyter-ann did not start in 300 seconds!'
    - 'Preventing implicit spawn for ann because last spawn failed: Timeout'

- id: ci-runner-unregistered
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'is deprecated and cannot receive messages'
    - 'A session for this runner already exists'
    - 'The runner registration has been deleted from the server'
    - 'Verifying runner... is removed'
    - 'PANIC: Failed to verify the runner'
    - 'Http response code: NotFound from ''POST https://api.github.com/actions/runner-registration'''
    - 'An error occurred: Not configured'
  en:
    title: the CI server does not accept this runner
    why: It was deleted there, its token has expired, its release is too old, or a second runner has the same name.
    fix: Update the runner's image, then register it again with a new token.
  zh:
    title: CI 服务器不接受该 Runner
    why: 它已在服务器上被删除，令牌过期，版本过旧，或有另一个同名的 Runner。
    fix: 更新 Runner 镜像，然后用新令牌重新注册。
  samples:
    - 'Runner version v2.300.0 is deprecated and cannot receive messages.'

- id: ci-job-too-long
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Job failed: execution took longer than {time}'
    - 'has exceeded the maximum execution time of {time}'
  en:
    title: 'the CI job was ended after {time}: it ran too long'
    why: A step hangs, or the job needs longer than its time limit.
    fix: See in its log where it stood. If it only needs longer, raise the timeout of the job.
  zh:
    title: CI 作业运行时间过长，在 {time} 后被终止
    why: 某个步骤挂起，或作业所需时间超过时限。
    fix: 在日志中查看停在哪一步。如果只是需要更长时间，请调高作业的超时时间。
  samples:
    - 'ERROR: Job failed: execution took longer than 1h0m0s seconds'

- id: ci-runner-none
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'doesn''t have any runners online assigned to it'
    - 'No runner matching the specified labels was found'
    - 'No agent found in pool {pool}'
  en:
    title: no CI runner takes the job
    why: No runner with its tags or labels is online and free.
    fix: Check that the runner pods are running and registered, and compare their tags with those of the job.
  zh:
    title: 没有 CI runner 接收该作业
    why: 没有带有相应标签的 runner 在线且空闲。
    fix: 确认 runner 的 Pod 正在运行并已注册，并核对其标签与作业的标签。
  next:
    - kubectl get pods -A
  samples:
    - 'This job is stuck because the project doesn''t have any runners online assigned to it.'

- id: ci-runner-lost
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'runner: {runner} lost communication with the server'
    - 'The channel is closing down or has closed down'
    - 'Cannot contact {runner}: java'
    - 'Job failed: pod {runner} status is "Failed"'
    - 'Job failed (system failure): pods {runner} not found'
  en:
    title: the CI runner disappeared during the job
    why: Its pod was killed, mostly for its memory, or its node was removed.
    fix: Look at the last state and the events of the runner pod. Raise its memory limit, or keep the autoscaler from moving it.
  zh:
    title: CI runner 在作业期间消失
    why: 其 Pod 被终止（多因内存不足），或者节点被移除。
    fix: 查看 runner Pod 的上一状态和事件。调高内存限制，或避免自动扩缩器迁移它。
  next:
    - kubectl get events -A
  samples:
    - 'The self-hosted runner: runner-7 lost communication with the server. Verify the machine is running and has a healthy network connection.'

- id: ci-scale-set-session
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'already has an active session for owner {owner}'
  en:
    title: 'another listener still holds the session of this runner scale set: {owner}'
    why: The former listener was not ended cleanly, or a second cluster uses the same scale set.
    fix: Wait some minutes until the old session expires. Give each cluster a runnerScaleSetName of its own.
  zh:
    title: 另一个监听器仍占用该 Runner Scale Set 的会话：{owner}
    why: 之前的监听器没有正常结束，或有第二个集群使用同一个 Scale Set。
    fix: 等待几分钟，直到旧会话过期。为每个集群设置各自的 runnerScaleSetName。
  samples:
    - 'The runner scale set arc-runner-set already has an active session for owner arc-runner-set-754b578d-listener.'

- id: download-refused
  severity: warning
  role: generic
  speakers: any
  superseded_by: [upstream-refused, upstream-closed, upstream-slow]
  patterns:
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
  en:
    title: the server answers the request with {code|an error}
    why: 401 and 403 mean a missing login or right, 404 a wrong path, 429 too many requests, 5xx a fault of the server.
    fix: For 4xx correct the address or the credentials; for 5xx look at the log of that server.
  zh:
    title: 服务器以 {code|错误} 应答该请求
    why: 401 和 403 表示缺少凭据或权限，404 表示路径错误，429 表示请求过多，5xx 表示服务器故障。
    fix: '4xx：修正地址或凭据；5xx：查看该服务器的日志。'
  samples:
    - 'curl: (22) The requested URL returned error: 404'

- id: memory-refused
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
    title: the program got no more memory
    why: It asked for more than the container's limit, its own limit (ulimit) or the node has left, often for one very large object.
    fix: Raise the memory limit, or let it work on less at once. If its use only ever grows, look for a leak.
  zh:
    title: 程序无法再分配内存
    why: 所需内存超过容器上限、自身上限（ulimit）或节点余量，常因一次分配过大的对象。
    fix: 调高内存上限，或减少一次处理的数据量。如果占用只增不减，排查内存泄漏。
  next:
    - kubectl describe {object}
  samples:
    - 'numpy.core._exceptions._ArrayMemoryError: Unable to allocate 8.00 GiB for an array'

- id: process-killed
  severity: critical
  role: generic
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
  en:
    title: a process was killed in the middle of its work, mostly for lack of memory
    why: The kernel ends a process when its container reaches the memory limit.
    fix: Raise the memory limit of the container, or let it work on less at once.
  zh:
    title: 某个进程在运行中被杀死，多半是内存不足
    why: 容器达到内存上限时，内核会结束其中的进程。
    fix: 提高容器的内存上限，或减少一次处理的数据量。
  next:
    - kubectl describe {object}
  samples:
    - 'Failed to get the cluster status: signal: killed'

- id: process-crashed
  severity: critical
  role: generic
  speakers: any
  patterns:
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
    why: 'Segmentation fault: a bug or a library that does not fit. Bus error: /dev/shm or a mapped file is full.'
    fix: Go back to the last image that worked. For a bus error mount an emptyDir with medium Memory at /dev/shm.
  zh:
    title: 程序在本机代码中崩溃
    why: Segmentation fault：程序缺陷或动态库不匹配。Bus error：/dev/shm 或映射的文件已满。
    fix: 回退到上一个正常的镜像。Bus error 时在 /dev/shm 挂载 medium 为 Memory 的 emptyDir。
  next:
    - kubectl describe {object}
  samples:
    - 'Segmentation fault (core dumped)'

# Noise of a start that ends well.

- id: program-noise
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Configurations based on environment variables will not be applied'
    - 'Using a password on the command line interface can be insecure'
    - 'SLF4J: {text...}'
    - 'DeprecationWarning'
    - 'ExperimentalWarning'
    - 'npm WARN deprecated'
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
  samples:
    - 'spring.jpa.open-in-view is enabled by default. Therefore, database queries may be performed during view rendering.'
