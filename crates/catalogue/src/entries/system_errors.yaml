# The innermost causes that no other entry names for every speaker: errno texts, resolver errors, gRPC codes and HTTP statuses.
# All are fallbacks, so they speak only where no more specific entry does.

- id: errno-not-found
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'no such file or directory'
    - '没有那个文件或目录'
    - 'The system cannot find the path specified'
  en:
    title: 'a file or directory does not exist'
    why: 'The path {path|in the message} does not exist where the process runs. When a program is executed, its interpreter or loader may be what is missing.'
    fix: Correct the path, or create or mount the missing file or directory.
  zh:
    title: '文件或目录不存在'
    why: '在进程所在的主机或容器中，路径 {path|（见消息）} 不存在。执行程序时，缺少的也可能是它的解释器或加载器。'
    fix: 更正路径，或创建、挂载缺少的文件或目录。
  samples:
    - 'cannot stage the bundle: The system cannot find the path specified'

- id: errno-not-permitted
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'operation not permitted'
    - '不允许的操作'
  en:
    title: the operation is not permitted
    why: Usually the process lacks a capability or does not own the file, or seccomp or a security module blocked the call. For network calls, a firewall rule or network policy can be the cause.
    fix: Run the process as a user with the required permission, or grant only the capability that it needs.
  zh:
    title: 该操作不被允许
    why: 通常是进程缺少某项 capability、不是文件的属主，或该调用被 seccomp 或安全模块拦截。如果是网络调用，也可能是防火墙规则或网络策略所致。
    fix: '改用有权限的用户运行，或只授予它所需的那项 capability。'
  samples:
    - 'cannot raise the priority: operation not permitted'

- id: errno-access-denied
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - '权限不够'
  en:
    title: 'permission was denied'
    why: 'The user lacks permission on the file or a parent directory, or SELinux or AppArmor blocked access.'
    fix: 'Check the owner and mode of the path, and grant the user only the access that it needs.'
  zh:
    title: '权限不足'
    why: '该用户对文件或其上级目录没有权限，或访问被 SELinux、AppArmor 拦截。'
    fix: '检查该路径的属主和权限，只为该用户授予所需的访问权限。'
  samples:
    - '创建目录 /data 失败，权限不够'

- id: errno-busy
  source: unconfirmed
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'device or resource busy'
    - '设备或资源忙'
    - 'text file busy'
  en:
    title: 'a device or file is in use'
    why: 'Usually {path|the file or device} is open in another process or is a mount point.'
    fix: Find the process with `fuser -vm` or the mount with `findmnt`, then stop or unmount it.
  zh:
    title: '设备或文件正被占用'
    why: '通常是 {path|该文件或设备} 正被另一个进程使用，或是一个挂载点。'
    fix: 用 `fuser -vm` 找到该进程，或用 `findmnt` 找到挂载点，然后停止进程或卸载。
  samples:
    - 'cannot swap the index: rename /srv/index: device or resource busy'

- id: errno-wrong-type
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - ': not a directory'
    - ': is a directory'
    - '不是目录'
  brief: [File and directory mixed up, 文件与目录混淆]
  en:
    title: a path is a file where a directory is expected, or vice versa
    why: 'The path {path|in the message}, or one of its parent components, has the wrong type.'
    fix: Check the path and any volume mounted there.
  zh:
    title: '文件与目录的类型不符'
    why: '路径 {path|（见消息）} 或其某个上级路径的类型不对。'
    fix: 检查该路径以及挂载在该处的卷。
  samples:
    - 'cannot load the profile: read /srv/profile: is a directory'

- id: errno-not-empty
  source: torvalds/linux include/uapi/asm-generic/errno.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'directory not empty'
    - '目录非空'
  short_why: [1, 2]
  en:
    title: 'a directory is not empty'
    why: 'The operation requires {path|the directory} to be empty. It may contain files from an earlier run, or `lost+found`.'
    fix: Check the contents before removing anything, or use a subdirectory.
  zh:
    title: '目录非空'
    why: '该操作要求 {path|该目录} 为空。其中可能有之前运行留下的文件或 `lost+found`。'
    fix: 删除前先确认其中的内容，或改用子目录。
  samples:
    - 'cannot reset the spool: remove /srv/spool: directory not empty'

- id: errno-no-resources
  source: unconfirmed
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'resource temporarily unavailable'
    - '资源暂时不可用'
  en:
    title: a resource is temporarily unavailable
    why: Common causes of EAGAIN are a file locked by another process, a process or thread limit, and a socket that is not ready.
    fix: Check for a second instance that holds the lock, then check the PID and thread limits.
  zh:
    title: 资源暂时不可用
    why: EAGAIN 的常见原因是文件被其他进程锁定、进程或线程数达到上限，或套接字尚未就绪。
    fix: 先检查是否有另一个实例持有锁，再检查 PID 和线程数限制。
  samples:
    - 'cannot take the spool: resource temporarily unavailable'

- id: errno-no-device
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - ': no such device'
    - '没有那个设备'
  en:
    title: 'a device or kernel feature is missing'
    why: Usually the disk or network interface does not exist on this host, or its kernel module is not loaded. "No such device or address" can also mean that there is no terminal (/dev/tty).
    fix: Check the name with `lsblk` or `ip link`, and load any missing module.
  zh:
    title: '缺少设备或内核功能'
    why: 通常是这台主机上没有该磁盘或网卡，或相应的内核模块没有加载。“No such device or address”也可能表示没有终端（/dev/tty）。
    fix: 用 `lsblk` 或 `ip link` 核对名称，并加载缺少的模块。
  samples:
    - 'cannot attach the filter: no such device'

- id: errno-cross-device
  source: torvalds/linux include/uapi/asm-generic/errno-base.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'invalid cross-device link'
  en:
    title: a file cannot be renamed or hard-linked across file systems
    why: Source and destination are on different mounts. On overlayfs, renaming a directory that comes from the image can also fail this way.
    fix: Put both under the same mount, or copy instead of renaming.
  zh:
    title: 无法跨文件系统重命名文件或创建硬链接
    why: 源路径和目标路径位于不同的挂载点。在 overlayfs 上，重命名来自镜像的目录也可能这样失败。
    fix: 把两者放在同一个挂载点下，或用复制代替重命名。
  samples:
    - 'cannot publish the report: rename /tmp/r /srv/r: invalid cross-device link'

- id: errno-too-long
  source: torvalds/linux include/uapi/asm-generic/errno-base.h; torvalds/linux include/uapi/asm-generic/errno.h
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'argument list too long'
    - 'file name too long'
  en:
    title: the argument list, environment or file name is too long
    why: The kernel limits the total size of arguments and environment variables. File names are usually limited to 255 bytes.
    fix: 'Shorten the arguments, environment or name. If variables for many Services fill the environment, set `enableServiceLinks: false`.'
  zh:
    title: 参数列表、环境变量或文件名过长
    why: 内核限制参数和环境变量的总大小。文件名通常最长 255 字节。
    fix: '缩短参数、环境变量或文件名。如果环境变量被大量 Service 的变量占满，设置 `enableServiceLinks: false`。'
  samples:
    - 'cannot run the hook: argument list too long'

- id: errno-not-supported
  source: unconfirmed
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'operation not supported'
    - 'function not implemented'
    - '不支持的操作'
  brief: [Operation not supported, 不支持该操作]
  en:
    title: 'the kernel or file system does not support the operation'
    why: Network file systems, sandboxed runtimes and old kernels do not support every system call.
    fix: Use a different file system or node, or disable the feature in the application.
  zh:
    title: '内核或文件系统不支持该操作'
    why: '网络文件系统、沙箱运行时和旧内核不支持某些系统调用。'
    fix: '换用其他文件系统或节点，或在程序中关闭该功能。'
  samples:
    - 'cannot label the spool: setxattr /srv/spool: operation not supported'

- id: dns-lookup-failed
  source: unconfirmed
  severity: warning
  site: [pod, dns]
  role: generic
  speakers: any
  pull_failure: name
  fallback: true
  patterns:
    - 'server misbehaving'
    - 'Temporary failure in name resolution'
    - '域名解析暂时失败'
    - 'lookup {host} on {server}:53: '
    - 'dial tcp: lookup {host}: '
  brief: [DNS lookup fails, DNS 解析失败]
  en:
    title: 'the DNS lookup of {host|a name} failed'
    why: The DNS server returned an error or did not respond. The name itself may be correct.
    fix: Check that the nameservers in `/etc/resolv.conf` are correct and reachable from the failing pod or host.
  zh:
    title: '{host|某个名称} 的 DNS 查询失败'
    why: DNS 服务器返回了错误或没有应答。名称本身可能是正确的。
    fix: 确认 `/etc/resolv.conf` 中的 DNS 服务器正确，且能从出错的 Pod 或主机访问。
  samples:
    - 'cannot find the mirror: server misbehaving'

- id: grpc-aborted
  source: https://grpc.io/docs/guides/status-codes
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'code = Aborted'
  en:
    title: the server aborted the request
    why: This usually indicates a concurrency conflict. CSI drivers return it while an earlier operation on the same volume is still running.
    fix: Retry. If the error persists, read the server's log starting from the first attempt.
  zh:
    title: 服务器中止了该请求
    why: 这通常表示并发冲突。同一个卷上的前一个操作尚未结束时，CSI 驱动会返回该错误。
    fix: 重试。如果持续报错，从第一次尝试开始查看服务器的日志。
  samples:
    - 'cannot take the copy: rpc error: code = Aborted desc = pending'

- id: grpc-unauthenticated
  source: https://grpc.io/docs/guides/status-codes
  severity: warning
  call_label: [login refused, 登录被拒绝]
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'grpc_status:16'
    - 'grpc-status: 16'
  en:
    title: the server rejected the credentials
    why: 'The token, key or password is missing, wrong or expired.'
    fix: Update the credentials in the client's Secret or configuration.
  zh:
    title: '服务器不接受该凭据'
    why: '令牌、密钥或密码缺失、有误或已过期。'
    fix: '更新调用方所用 Secret 或配置中的凭据。'
  samples:
    - 'cannot take the copy: {grpc_status:16, grpc_message:"bad ticket"}'

- id: grpc-resource-exhausted
  source: https://grpc.io/docs/guides/status-codes
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'code = ResourceExhausted'
  brief: [Limit exceeded, 超出限制]
  en:
    title: a quota, capacity, rate or message size limit was exceeded
    why: The text after `desc =` usually identifies the limit.
    fix: Reduce usage or raise the limit.
  zh:
    title: 超出了配额、容量、速率或消息大小限制
    why: '`desc =` 之后的文字通常会说明是哪项限制。'
    fix: 减少用量，或提高限额。
  samples:
    - 'cannot take the copy: rpc error: code = ResourceExhausted desc = pool is used up'

- id: grpc-failed-precondition
  source: https://grpc.io/docs/guides/status-codes
  severity: warning
  role: generic
  tags: [status]
  speakers: any
  fallback: true
  patterns:
    - 'code = FailedPrecondition'
  short_why: [2]
  en:
    title: the target is not in the state that the request requires
    why: Retrying does not help until that state changes. The text after `desc =` usually names the precondition.
    fix: Meet the precondition, then retry.
  zh:
    title: '目标不处于请求所要求的状态'
    why: 状态改变之前重试没有用。`desc =` 之后的文字通常会说明前提条件。
    fix: 满足前提条件后重试。
  samples:
    - 'cannot take the copy: rpc error: code = FailedPrecondition desc = still attached'

- id: request-invalid
  source: https://grpc.io/docs/guides/status-codes
  severity: warning
  role: generic
  tags: [status]
  speakers: any
  fallback: true
  patterns:
    - 'code = InvalidArgument'
    - 'code = OutOfRange'
    - '400 Bad Request'
    - 'status code 400'
    - '422 Unprocessable'
  en:
    title: the server rejected the request as invalid
    why: Usually a parameter is wrong or missing, so retrying the same request does not help.
    fix: Correct the parameter named in the message or in the server's log.
  zh:
    title: 服务器认为请求无效，已将其拒绝
    why: 通常是某个参数有误或缺失，因此重试同一请求没有用。
    fix: 更正消息或服务器日志中提到的参数。
  samples:
    - 'cannot take the copy: rpc error: code = InvalidArgument desc = tier is not known'

- id: http-server-error
  source: unconfirmed
  severity: warning
  call_label: [HTTP 500, HTTP 500]
  role: generic
  tags: [callee-failed]
  speakers: any
  fallback: true
  patterns:
    - '500 Internal Server Error'
    - 'status code 500'
    - 'status code: 500'
  en:
    title: the server returned an internal error (HTTP 500)
    why: 'The request reached {address|the server} or a proxy in front of it, and failed there.'
    fix: Check the server's log around the time of the error.
  zh:
    title: 服务器返回了内部错误（HTTP 500）
    why: '请求已到达 {address|服务器} 或其前面的代理，并在那里失败。'
    fix: '查看服务器在该时刻的日志。'
  samples:
    - 'cannot renew the ticket: the broker sent status code 500'
