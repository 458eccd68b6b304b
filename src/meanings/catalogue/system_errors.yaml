# The innermost causes that no other entry names for every speaker: errno texts, resolver errors, gRPC codes and HTTP statuses.
# All are fallbacks, so they speak only where no more specific entry does.

- id: errno-not-found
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
    why: 'The path {path|in the message} does not exist on the machine or in the container where the program runs.'
    fix: 'Correct the path, or create or mount what should be there.'
  zh:
    title: '文件或目录不存在'
    why: '在程序所在的机器或容器中，路径 {path|（见消息）} 不存在。'
    fix: '更正路径，或创建、挂载该位置应有的内容。'
  samples:
    - 'cannot stage the bundle: The system cannot find the path specified'

- id: errno-not-permitted
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'operation not permitted'
    - '不允许的操作'
    - '权限不够'
  en:
    title: 'the kernel refuses the operation'
    why: 'The process lacks a capability or does not own the file, or seccomp, AppArmor or SELinux blocks the call.'
    fix: 'Run it as a user that is allowed to, or grant the one capability that it needs.'
  zh:
    title: '内核拒绝了该操作'
    why: '进程缺少某项 capability、不是文件的属主，或该调用被 seccomp、AppArmor、SELinux 拦截。'
    fix: '改用有权限的用户运行，或只授予它所需的那项 capability。'
  samples:
    - 'cannot raise the priority: operation not permitted'

- id: errno-busy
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
    why: 'Another process has {path|it} open, or it is a mount point.'
    fix: 'Find that process with `fuser -vm` or the mount with `findmnt`, and release it.'
  zh:
    title: '设备或文件正被占用'
    why: '另一个进程正在使用 {path|它}，或它是一个挂载点。'
    fix: '用 `fuser -vm` 找到该进程，或用 `findmnt` 找到挂载，然后释放它。'
  samples:
    - 'cannot swap the index: rename /srv/index: device or resource busy'

- id: errno-wrong-type
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - ': not a directory'
    - ': is a directory'
    - '不是目录'
  en:
    title: 'a file is where a directory is expected, or the reverse'
    why: 'The path {path|in the message} exists, but has the other type.'
    fix: 'Check the path and whatever is mounted there.'
  zh:
    title: '文件与目录的类型不符'
    why: '路径 {path|（见消息）} 存在，但类型不对。'
    fix: '检查该路径以及挂载在那里的内容。'
  samples:
    - 'cannot load the profile: read /srv/profile: is a directory'

- id: errno-not-empty
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'directory not empty'
    - '目录非空'
  en:
    title: 'a directory is not empty'
    why: 'The program expects {path|the directory} to be empty, but it holds files of an earlier run or `lost+found`.'
    fix: 'Check what is in it before you move anything, or use a subdirectory.'
  zh:
    title: '目录非空'
    why: '程序要求 {path|该目录} 为空，但其中有之前运行留下的文件或 `lost+found`。'
    fix: '先确认其中的内容再移走，或改用子目录。'
  samples:
    - 'cannot reset the spool: remove /srv/spool: directory not empty'

- id: errno-no-resources
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'resource temporarily unavailable'
    - '资源暂时不可用'
  en:
    title: 'a lock is held, or a limit on processes is reached'
    why: 'The kernel returns this error for a file that another process has locked, and when no further process or thread may start.'
    fix: 'Check for a second instance of the program, then the limit on processes.'
  zh:
    title: '锁被占用，或进程数达到上限'
    why: '文件被其他进程锁定，或无法再创建进程、线程时，内核会返回此错误。'
    fix: '先检查是否有该程序的第二个实例，再检查进程数限制。'
  samples:
    - 'cannot take the spool: resource temporarily unavailable'

- id: errno-no-device
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - ': no such device'
    - '没有那个设备'
  en:
    title: 'a device or kernel feature is missing'
    why: 'The disk or network interface does not exist on this machine, or the kernel module for it is not loaded.'
    fix: 'Check the name with `lsblk` or `ip link`, and load the module.'
  zh:
    title: '缺少设备或内核功能'
    why: '这台机器上没有该磁盘或网卡，或相应的内核模块没有加载。'
    fix: '用 `lsblk` 或 `ip link` 核对名称，并加载相应模块。'
  samples:
    - 'cannot attach the filter: no such device'

- id: errno-cross-device
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'invalid cross-device link'
  en:
    title: 'a file cannot be renamed across file systems'
    why: 'Source and destination are on different mounts.'
    fix: 'Put both on the same volume, or copy the file instead.'
  zh:
    title: '无法跨文件系统重命名文件'
    why: '源路径和目标路径位于不同的挂载点。'
    fix: '把两者放在同一个卷上，或改为复制文件。'
  samples:
    - 'cannot publish the report: rename /tmp/r /srv/r: invalid cross-device link'

- id: errno-too-long
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'argument list too long'
    - 'file name too long'
  en:
    title: 'an argument, the environment or a name is too long'
    why: 'The kernel limits the size of arguments and environment, and the length of a file name to 255 bytes.'
    fix: 'Shorten it. In a namespace with many Services, set `enableServiceLinks: false`.'
  zh:
    title: '参数、环境变量或名称过长'
    why: '内核限制参数和环境变量的总大小，文件名最长 255 字节。'
    fix: '缩短它。如果命名空间中的 Service 很多，可设置 `enableServiceLinks: false`。'
  samples:
    - 'cannot run the hook: argument list too long'

- id: errno-not-supported
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'operation not supported'
    - 'function not implemented'
    - '不支持的操作'
  en:
    title: 'the kernel or file system does not support the operation'
    why: 'Network file systems, sandboxed runtimes and old kernels lack some system calls.'
    fix: 'Use another file system or node, or turn the feature off in the program.'
  zh:
    title: '内核或文件系统不支持该操作'
    why: '网络文件系统、沙箱运行时和旧内核不支持某些系统调用。'
    fix: '换用其他文件系统或节点，或在程序中关闭该功能。'
  samples:
    - 'cannot label the spool: setxattr /srv/spool: operation not supported'

- id: dns-lookup-failed
  severity: warning
  role: generic
  speakers: any
  pull_failure: name
  fallback: true
  patterns:
    - 'server misbehaving'
    - 'Temporary failure in name resolution'
    - '域名解析暂时失败'
  en:
    title: 'DNS gives no usable answer'
    why: 'The name cannot be resolved, because the DNS server fails or does not answer. The name itself may be correct.'
    fix: 'Check the servers in `/etc/resolv.conf` where the program runs, and whether they can be reached.'
  zh:
    title: 'DNS 没有给出可用的应答'
    why: 'DNS 服务器出错或没有应答，因此无法解析名称；名称本身可能是正确的。'
    fix: '检查程序所在位置 `/etc/resolv.conf` 中的服务器，以及能否访问它们。'
  samples:
    - 'cannot find the mirror: server misbehaving'

- id: grpc-aborted
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'code = Aborted'
  en:
    title: 'an earlier request for the same thing is still running'
    why: 'The server rejects the retry while the first attempt has not finished. This error is an effect.'
    fix: 'Read the server''s log from the first attempt on.'
  zh:
    title: '针对同一对象的上一个请求仍在进行'
    why: '第一次尝试尚未结束时，服务器会拒绝重试。这条报错只是结果。'
    fix: '从第一次尝试开始查看服务器的日志。'
  samples:
    - 'cannot take the copy: rpc error: code = Aborted desc = pending'

- id: grpc-unauthenticated
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'grpc_status:16'
    - 'grpc-status: 16'
  en:
    title: 'the server does not accept the credentials'
    why: 'The token, key or password is missing, wrong or expired.'
    fix: 'Renew the credentials in the Secret or configuration that the caller uses.'
  zh:
    title: '服务器不接受该凭据'
    why: '令牌、密钥或密码缺失、有误或已过期。'
    fix: '更新调用方所用 Secret 或配置中的凭据。'
  samples:
    - 'cannot take the copy: {grpc_status:16, grpc_message:"bad ticket"}'

- id: grpc-resource-exhausted
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'code = ResourceExhausted'
  en:
    title: 'a quota, capacity or rate limit of the server is reached'
    why: 'The words after `desc =` name the limit.'
    fix: 'Free what is limited, or raise the limit.'
  zh:
    title: '已达到服务器的配额、容量或速率限制'
    why: '`desc =` 之后的文字说明了是哪项限制。'
    fix: '释放受限的资源，或提高限额。'
  samples:
    - 'cannot take the copy: rpc error: code = ResourceExhausted desc = pool is used up'

- id: grpc-failed-precondition
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'code = FailedPrecondition'
  en:
    title: 'the target is not in the state that the request needs'
    why: 'Retrying does not help until that state changes. The words after `desc =` name it.'
    fix: 'Bring the target into that state first.'
  zh:
    title: '目标不处于请求所要求的状态'
    why: '状态改变之前重试没有用。`desc =` 之后的文字说明了所需的状态。'
    fix: '先让目标进入所需的状态。'
  samples:
    - 'cannot take the copy: rpc error: code = FailedPrecondition desc = still attached'

- id: request-invalid
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - 'code = InvalidArgument'
    - 'code = OutOfRange'
    - '400 Bad Request'
    - 'status code 400'
    - '422 Unprocessable'
  en:
    title: 'the server rejects a value in the request'
    why: 'The request arrived, but a parameter is wrong or missing. Retrying does not help.'
    fix: 'Correct the parameter that the message names.'
  zh:
    title: '服务器拒绝了请求中的某个值'
    why: '请求已送达，但某个参数有误或缺失。重试没有用。'
    fix: '更正消息中提到的参数。'
  samples:
    - 'cannot take the copy: rpc error: code = InvalidArgument desc = tier is not known'

- id: http-server-error
  severity: warning
  role: generic
  speakers: any
  fallback: true
  patterns:
    - '500 Internal Server Error'
    - 'status code 500'
    - 'status code: 500'
  en:
    title: 'the server failed while it handled the request'
    why: 'The request reached {address|the server}, so the network works. The reason is in the log of the server.'
    fix: 'Read the server''s log at that time.'
  zh:
    title: '服务器处理请求时出错'
    why: '请求已到达 {address|服务器}，说明网络是通的。原因在服务器的日志中。'
    fix: '查看服务器在该时刻的日志。'
  samples:
    - 'cannot renew the ticket: the broker sent status code 500'
