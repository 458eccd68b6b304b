# Containers: what runtimes and the kubelet say of starting, probing, limiting and ending them.
# docs/catalogue.md describes the format.

# What a container is configured with.

- id: env-configmap-missing
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: critical
  site: [kubelet, config]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'configmap "{configmap}" not found'
    - 'CreateContainerConfigError: "configmap "{configmap}" not found'
  programs: [kubelet, kubectl]
  unless: [MountVolume, references non-existent]
  en:
    title: 'the ConfigMap {configmap} does not exist'
    why: A pod can only reference ConfigMaps in its own namespace.
    fix: Create the ConfigMap {configmap} in that namespace, or correct the name in the workload.
  zh:
    title: 'ConfigMap {configmap} 不存在'
    why: Pod 只能引用自己所在命名空间中的 ConfigMap。
    fix: 在该命名空间中创建 ConfigMap {configmap}，或在工作负载中修正名称。
  next:
    - kubectl get configmaps{in}
  samples:
    - 'Error: configmap "app-config" not found'

- id: env-secret-missing
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: critical
  site: [kubelet, config]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'secret "{secret}" not found'
    - 'CreateContainerConfigError: "secret "{secret}" not found'
  programs: [kubelet, kubectl]
  unless: [MountVolume, references non-existent, '"/"']
  en:
    title: 'the Secret {secret} does not exist'
    why: A pod can only reference Secrets in its own namespace.
    fix: Create the Secret {secret} in that namespace, or correct the name in the workload.
  zh:
    title: 'Secret {secret} 不存在'
    why: Pod 只能引用自己所在命名空间中的 Secret。
    fix: 在该命名空间中创建 Secret {secret}，或在工作负载中修正名称。
  next:
    - kubectl get secrets{in}
  samples:
    - 'Error: secret "db-credentials" not found'

- id: named-secret-missing
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'secret "{namespace}"/"{secret}" not found'
    - 'secret ''{namespace}/{secret}'' not found'
    - 'load auth credentials: … ''{namespace}/{secret}'' not found'
  short_why: [2]
  brief: [Secret not found, 找不到 Secret]
  en:
    title: 'the controller cannot find the referenced Secret {secret}'
    why: A resource such as an Ingress or a middleware refers to it. Usually the Secret does not exist, but it may also be in a namespace that the controller does not watch.
    fix: Create the Secret, or correct the reference. Most controllers look only in the namespace of the referring resource.
  zh:
    title: '控制器找不到被引用的 Secret {secret}'
    why: Ingress 或中间件等资源引用了该 Secret。通常是该 Secret 不存在，但也可能位于控制器未监视的命名空间中。
    fix: 创建该 Secret，或修正引用。多数控制器只在引用方资源所在的命名空间中查找。
  next:
    - kubectl get secrets -A
  samples:
    - 'Error while reading basic auth middleware: failed to load auth credentials: secret ''default/users'' not found'

- id: env-configmap-key-missing
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: critical
  site: [kubelet, config]
  role: cause
  certain: true
  speakers: any
  patterns: "couldn't find key {key} in ConfigMap {where}/{configmap}"
  en:
    title: 'the ConfigMap {configmap} has no key {key}'
    why: A container reads an environment variable from this key.
    fix: 'Add the key {key}, or correct the reference; keys are case-sensitive. To start the container without it, set `optional: true` on the reference.'
  zh:
    title: 'ConfigMap {configmap} 中没有键 {key}'
    why: 容器从该键读取环境变量。
    fix: '补上键 {key}，或修正引用处的键名，注意区分大小写。若在引用处设置 `optional: true`，缺少该键也能启动。'
  next:
    - kubectl describe configmap {configmap} -n {where}
  samples:
    - "Error: couldn't find key LOG_LEVEL in ConfigMap shop/app-config"

- id: env-secret-key-missing
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: critical
  site: [kubelet, config]
  role: cause
  certain: true
  speakers: any
  patterns: "couldn't find key {key} in Secret {where}/{secret}"
  en:
    title: 'the Secret {secret} has no key {key}'
    why: A container reads an environment variable from this key.
    fix: 'Add the key {key}, or correct the reference; keys are case-sensitive.'
  zh:
    title: 'Secret {secret} 中没有键 {key}'
    why: 容器从该键读取环境变量。
    fix: 补上键 {key}，或修正引用处的键名，注意区分大小写。
  next:
    - kubectl describe secret {secret} -n {where}
  samples:
    - "Error: couldn't find key password in Secret shop/db-credentials"

- id: services-not-yet-read
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: harmless
  role: noise
  speakers: any
  patterns: 'services have not yet been read at least once, cannot construct envvars'
  en:
    title: 'the kubelet has just started and has not listed Services yet'
    why: The kubelet needs the list of Services to build a container's environment variables.
    fix: Nothing to do unless it continues for several minutes. In that case, check that the kubelet can reach the API server and is not newer than it.
  zh:
    title: 'kubelet 刚启动，尚未获取 Service 列表'
    why: kubelet 需要 Service 列表才能生成容器的环境变量。
    fix: 除非持续数分钟，否则无需处理。若持续出现，请确认 kubelet 能访问 API Server，且版本不比 API Server 新。
  samples:
    - 'Error: services have not yet been read at least once, cannot construct envvars'

- id: run-as-root-image
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/security_context_others.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'container has runAsNonRoot and image will run as root'
    - "container's runAsUser breaks non-root policy"
    - 'which will be regarded as root identity and will break non-root policy'
  brief: [Would run as root, 将以 root 运行]
  en:
    title: the container would run as root, which runAsNonRoot forbids
    why: '`runAsNonRoot` is set, but the image defaults to root or the pod sets `runAsUser: 0`. On Windows, ContainerAdministrator counts as root, so set `windowsOptions.runAsUserName` to ContainerUser there.'
    fix: Set `runAsUser` to a non-zero UID that the application supports, or build the image with a numeric, non-root `USER`.
  zh:
    title: 容器将以 root 运行，而 runAsNonRoot 禁止这样做
    why: '已设置 `runAsNonRoot`，但镜像默认以 root 运行，或 Pod 设置了 `runAsUser: 0`。在 Windows 上，ContainerAdministrator 被视为 root，请将 `windowsOptions.runAsUserName` 设为 ContainerUser。'
    fix: 将 `runAsUser` 设为应用支持的非零 UID，或在构建镜像时用数字形式的 `USER` 指定非 root 用户。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.securityContext} {.spec.containers[*].securityContext}'
      en: which user the pod sets
      zh: Pod 设置的用户
  samples:
    - 'Error: container has runAsNonRoot and image will run as root (pod: "web-7d4b9c6f5-x2x4z_shop(0f7a3f0e)", container: web)'

- id: run-as-user-by-name
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/security_context_others.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'container has runAsNonRoot and image has non-numeric user ({user}), cannot verify user is non-root'
  brief: [Image user is not numeric, 镜像的用户不是数字]
  en:
    title: 'runAsNonRoot requires a numeric UID, but the image''s user is "{user}"'
    why: The kubelet cannot verify from a name that the user is not root.
    fix: Set `runAsUser` to that user's UID, or use the UID in the Dockerfile's `USER` instruction.
  zh:
    title: 'runAsNonRoot 要求数字 UID，但镜像的用户是“{user}”'
    why: kubelet 无法仅凭用户名确认该用户不是 root。
    fix: 将 `runAsUser` 设为该用户的 UID，或在 Dockerfile 的 `USER` 指令中使用 UID。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: container has runAsNonRoot and image has non-numeric user (nginx), cannot verify user is non-root (pod: "web-7d4b9c6f5-x2x4z_shop(0f7a3f0e)", container: web)'

- id: container-volume-unknown
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: any
  patterns: 'cannot find volume "{volume}" to mount into container "{container}"'
  brief: [Volume not found, 找不到卷]
  en:
    title: 'the kubelet cannot find volume {volume} for container {container}'
    why: The volume was not mounted when the kubelet tried to start the container. This can happen just after a kubelet restart.
    fix: Wait for the kubelet to retry. If the error persists, delete the pod so that its controller recreates it.
  zh:
    title: 'kubelet 找不到容器 {container} 的卷 {volume}'
    why: kubelet 尝试启动容器时，该卷尚未挂载。这可能发生在 kubelet 刚重启之后。
    fix: 等待 kubelet 重试。如果错误持续存在，请删除该 Pod，由其控制器重建。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: cannot find volume "config" to mount into container "web"'

- id: subpath-not-prepared
  source: kubernetes/kubernetes pkg/kubelet/kubelet_pods.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to prepare subPath for volumeMount "{volume}" of container "{container}"'
    - 'failed to create subPath directory for volumeMount "{volume}" of container "{container}"'
  short_why: [2]
  brief: [Cannot mount the subPath, 无法挂载 subPath]
  en:
    title: 'the subPath of volume {volume} cannot be mounted into container {container}'
    why: The kubelet could not create or bind-mount the path. Common causes are a read-only volume, missing permissions and a symlink. The kubelet log has the exact error.
    fix: Create the directory or file in the volume, or correct `subPath`.
  zh:
    title: '卷 {volume} 的 subPath 无法挂载到容器 {container}'
    why: kubelet 无法创建或绑定挂载该路径。常见原因是卷只读、权限不足或存在符号链接。具体错误见 kubelet 日志。
    fix: 在卷中创建该目录或文件，或修正 subPath。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to prepare subPath for volumeMount "data" of container "db"'

# The program cannot be started.

- id: container-program-missing
  source: opencontainers/runc libcontainer/standard_init_linux.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  superseded_by: crashloop
  patterns:
    - 'exec: "{program}": executable file not found in $PATH'
    - 'exec: "{program}": stat {path}: no such file or directory'
    - 'executable file `{program}` not found in $PATH'
    - 'executable file `{program}` not found'
    - 'executable file not found in $PATH'
    - "Container command '{program}' not found or does not exist"
    - 'Container command not found or does not exist'
  unless: [exec failed, runtime exec failed, runtime validation, probe errored, probe failed, getting credentials]
  en:
    title: '{program|the executable} was not found'
    why: Usually the executable is not in the image, the path or `PATH` is wrong, or a mounted volume hides the file. Any Go program prints the same words when a tool that it runs is missing.
    fix: Correct `command` in the workload or `ENTRYPOINT` in the Dockerfile. If another program runs the executable, install it where that program runs.
  zh:
    title: '找不到 {program|可执行文件}'
    why: 通常是镜像中没有该文件、路径或 `PATH` 有误，或挂载的卷遮住了它。任何 Go 程序在找不到要调用的工具时也会这样报错。
    fix: 修正工作负载中的 `command` 或 Dockerfile 中的 `ENTRYPOINT`。如果是其他程序调用该可执行文件，请将其安装到该程序的运行环境中。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.containers[*].command} {.spec.containers[*].args}'
      en: the configured command and arguments
      zh: 配置的命令和参数
  variants:
    - when: {speakers: [installer]}
      en:
        title: '{program|the executable} was not found'
        why: 'The executable is not installed on this host, or its directory is not in the `PATH` of the program that runs it. `sudo` and systemd use their own `PATH`.'
        fix: 'Install it on this host, in a directory such as /usr/local/bin.'
      zh:
        title: '找不到 {program|可执行文件}'
        why: '本机没有安装该程序，或其目录不在调用方的 `PATH` 中。`sudo` 和 systemd 使用各自的 `PATH`。'
        fix: '在本机上安装它，例如安装到 /usr/local/bin。'
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "/app/start.sh": stat /app/start.sh: no such file or directory: unknown'
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "gunicorn": executable file not found in $PATH: unknown'

- id: container-argument-as-program
  source: opencontainers/runc libcontainer/standard_init_linux.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  superseded_by: crashloop
  patterns:
    - 'exec: "-{argument}": executable file not found in $PATH'
    - 'exec: "-{argument}": stat {path}: no such file or directory'
  unless: [exec failed, runtime exec failed, probe failed]
  brief: [Argument used as command, 参数被当作命令]
  en:
    title: 'the container tries to execute the argument -{argument} as its command'
    why: Either the pod sets only `args` and the image has no `ENTRYPOINT`, or `command` starts with the argument.
    fix: Put the executable first in `command`, and its arguments in `args`.
  zh:
    title: '容器试图把参数 -{argument} 当作命令执行'
    why: Pod 只设置了 `args` 而镜像没有 `ENTRYPOINT`，或者 `command` 以该参数开头。
    fix: 将可执行文件写在 `command` 的第一项，其参数写入 `args`。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.containers[*].command} {.spec.containers[*].args}'
      en: the configured command and arguments
      zh: 配置的命令和参数
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "--config=/etc/web.yaml": executable file not found in $PATH: unknown'

- id: gpu-runtime-absent
  source: moby/moby daemon/errors.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'could not select device driver "{driver}" with capabilities: [[gpu'
    - 'could not select device driver "" with capabilities: [[gpu'
    - 'Unknown runtime specified nvidia'
  brief: [Runtime has no GPU support, 运行时不支持 GPU]
  en:
    title: the container runtime on this node is not set up for GPUs
    why: The NVIDIA Container Toolkit is not installed, or the runtime has not been configured for it and restarted.
    fix: Install the toolkit on the node. Then run `nvidia-ctk runtime configure --runtime=docker` (or containerd) and restart the runtime. Restarting Docker stops its containers unless `live-restore` is enabled.
  zh:
    title: 该节点的容器运行时未配置 GPU 支持
    why: 节点没有安装 NVIDIA Container Toolkit，或没有为它配置容器运行时，或配置后没有重启。
    fix: 在节点上安装该工具包，再执行 `nvidia-ctk runtime configure --runtime=docker`（或 containerd）并重启运行时。除非启用了 `live-restore`，重启 Docker 会停止其容器。
  next:
    - node: nvidia-smi
      en: whether the driver works
      zh: 驱动是否正常
  samples:
    - 'docker: Error response from daemon: could not select device driver "" with capabilities: [[gpu]].'

- id: container-program-with-arguments-in-one
  source: opencontainers/runc libcontainer/standard_init_linux.go
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'exec: "{program} {argument}": executable file not found in $PATH'
    - 'exec: "{program} {argument} {more}": executable file not found in $PATH'
    - 'exec: "{program} {argument} {more} {last}": executable file not found in $PATH'
    - 'exec: "{program} {argument}": stat {program} {argument}: no such file or directory'
    - 'exec: "{program} {argument} {more}": stat'
  unless: [exec failed, runtime exec failed]
  brief: [Command is not split, 命令未拆分]
  en:
    title: 'the command line "{program} {argument} …" is treated as a single executable name'
    why: In `command`, the executable and each argument must be separate list items.
    fix: 'Write `command: ["{program}", "{argument}"]`, or run the line through a shell: `command: ["sh", "-c", "…"]`.'
  zh:
    title: '整行命令“{program} {argument} …”被当作一个可执行文件名'
    why: 在 `command` 中，程序和每个参数应各占一项。
    fix: '写成 `command: ["{program}", "{argument}"]`，或交给 shell 解析：`command: ["sh", "-c", "…"]`。'
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.containers[*].command}'
      en: how the command is written
      zh: 命令的写法
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "npm start": executable file not found in $PATH: unknown'

- id: container-program-not-executable
  source: opencontainers/runc libcontainer/standard_init_linux.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  superseded_by: crashloop
  patterns:
    - 'exec: "{program}": permission denied'
    - 'exec {program}: permission denied'
    - 'exec user process caused: permission denied'
    - 'open executable: Permission denied'
  unless: [exec failed, runtime exec failed]
  brief: [Command is not executable, 命令不可执行]
  en:
    title: '{program|the container''s command} cannot be executed: permission denied'
    why: The file usually lacks the execute bit, which is common for scripts copied from Windows or mounted from a ConfigMap. The path may also be a directory or on a `noexec` mount.
    fix: 'Add `RUN chmod +x` for the file to the Dockerfile. For a script from a ConfigMap, set `defaultMode: 0755` on the volume or run it with `sh`.'
  zh:
    title: '无法执行 {program|容器的命令}：权限被拒绝'
    why: 通常是文件缺少执行权限，常见于从 Windows 复制或从 ConfigMap 挂载的脚本。该路径也可能是目录，或位于 `noexec` 挂载上。
    fix: '在 Dockerfile 中为该文件添加 `RUN chmod +x`。若脚本来自 ConfigMap，请在卷上设置 `defaultMode: 0755`，或用 `sh` 运行。'
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: exec: "/app/entrypoint.sh": permission denied: unknown'
    - 'standard_init_linux.go:228: exec user process caused: permission denied'

- id: container-program-is-directory
  source: opencontainers/runc libcontainer/standard_init_linux.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  patterns:
    - 'exec: "{program}": is a directory'
    - 'exec {program}: is a directory'
  en:
    title: '{program} is a directory, not an executable'
    why: The command points to a directory, or a volume is mounted over the executable.
    fix: Set `command` to the executable itself, and do not mount a volume over it.
  zh:
    title: '{program} 是目录，不是可执行文件'
    why: 命令指向了一个目录，或有卷挂载在可执行文件所在的位置。
    fix: 将 `command` 设为可执行文件本身，并且不要把卷挂载到它上面。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: exec: "/app": is a directory: unknown'

- id: container-program-interpreter-missing
  source: opencontainers/runc internal/linux/linux.go
  severity: critical
  site: [pod]
  role: cause
  tags: [guesses]
  speakers: any
  unless: fork/exec
  patterns:
    - 'exec {program}: no such file or directory'
    - 'exec user process caused: no such file or directory'
    - 'exec user process caused "no such file or directory"'
  brief: [Interpreter probably missing, 很可能缺少解释器]
  en:
    title: '{program|the container''s command} cannot run, probably because its interpreter or dynamic loader is missing'
    why: Usually a script has Windows line endings or uses a shell that is not in the image, or a binary needs a missing loader, such as a glibc build on Alpine. If the message says `fork/exec`, the file itself may be missing.
    fix: Save the script with Unix line endings and use a shell that exists, usually `#!/bin/sh`. Build a binary against the image's libraries, or link it statically (`CGO_ENABLED=0` for Go).
  zh:
    title: '{program|容器的命令} 无法运行，可能是缺少解释器或动态加载器'
    why: 通常是脚本使用了 Windows 换行符或镜像中没有的 shell；或者二进制文件所需的加载器不存在，例如在 Alpine 上运行基于 glibc 构建的程序。如果消息中有 `fork/exec`，也可能是文件本身不存在。
    fix: 用 Unix 换行符保存脚本，并使用镜像中已有的 shell，通常是 `#!/bin/sh`。二进制文件应针对镜像中的库构建，或静态链接（Go 使用 `CGO_ENABLED=0`）。
  next:
    - kubectl describe {object}
  samples:
    - 'exec /app/entrypoint.sh: no such file or directory'
    - 'standard_init_linux.go:228: exec user process caused: no such file or directory'

- id: container-program-of-other-cpu
  source: opencontainers/runc internal/linux/linux.go
  severity: critical
  site: [pod]
  role: cause
  tags: [guesses]
  speakers: any
  superseded_by: exec-format-error
  patterns:
    - 'exec {program}: exec format error'
    - 'exec user process caused: exec format error'
    - 'exec user process caused "exec format error"'
    - 'exec: "{program}": exec format error'
    - 'cannot execute binary file: Exec format error'
    - 'exec format error'
  brief: [Probably wrong architecture, 很可能是 CPU 架构不对]
  en:
    title: '{program|the executable} was probably built for a different CPU architecture'
    why: Typically an image built on an ARM laptop is running on amd64 nodes. A script without a `#!` line, an empty or corrupt file, or a kernel module built for another kernel causes the same error.
    fix: Build the image for the nodes' architecture, or for both with `docker buildx build --platform linux/amd64,linux/arm64`.
  zh:
    title: '{program|可执行文件} 可能是为其他 CPU 架构构建的'
    why: 典型情况是在 ARM 笔记本上构建的镜像运行在 amd64 节点上。脚本缺少 `#!` 行、文件为空或损坏，或内核模块是为其他内核构建的，也会这样报错。
    fix: 为节点的架构构建镜像，或用 `docker buildx build --platform linux/amd64,linux/arm64` 同时构建两种架构。
  next:
    - run: kubectl get nodes -L kubernetes.io/arch
      en: the architecture of each node
      zh: 各节点的架构
  samples:
    - 'exec /app/server: exec format error'
    - 'standard_init_linux.go:228: exec user process caused: exec format error'

- id: windows-program-missing
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'CreateProcess {container}: The system cannot find the file specified'
    - 'hcs::System::CreateProcess … The system cannot find the file specified'
    - 'hcsshim::System::CreateProcess: failure in a Windows system call: The system cannot find the file specified'
  brief: [Command not found, 找不到命令]
  en:
    title: the container's command was not found in the Windows image
    why: Nano Server images do not include powershell.exe, and shell built-ins such as echo need `cmd /c`.
    fix: Correct `command`, or use an image that includes the executable, such as Server Core. In a Dockerfile, write `CMD` and `ENTRYPOINT` as lists.
  zh:
    title: Windows 镜像中找不到容器的命令
    why: Nano Server 镜像不包含 powershell.exe，而 echo 等 shell 内置命令需要通过 `cmd /c` 执行。
    fix: 修正 `command`，或换用包含该程序的镜像，例如 Server Core。在 Dockerfile 中，CMD 和 ENTRYPOINT 要写成列表形式。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.containers[*].command} {.spec.containers[*].args}'
      en: the configured command and arguments
      zh: 配置的命令和参数
  samples:
    - 'Error: failed to start containerd task "web": hcs::System::CreateProcess web: The system cannot find the file specified.: unknown'

- id: windows-container-refused
  source: unconfirmed
  severity: critical
  role: wrapper
  speakers: any
  fallback: true
  patterns:
    - 'hcs::CreateComputeSystem {id}: {reason...}'
    - 'hcsshim::CreateComputeSystem {id}: {reason...}'
    - 'encountered an error during CreateContainer: failure in a Windows system call: {reason...}'
    - 'hcsshim::PrepareLayer - {reason...}'
    - 'hcsshim::ActivateLayer - {reason...}'
  short_why: [2]
  en:
    title: Windows could not create the container or prepare an image layer
    why: 'Windows reports: {reason}. Common causes are an image built for a different Windows version, low memory on the node, and a hung container service. Layer errors can also come from a full disk or files locked by antivirus software.'
    fix: Check the mounts, and that the image matches the node's Windows version. If other containers also fail, drain and reboot the node.
  zh:
    title: Windows 无法创建容器或准备镜像层
    why: 'Windows 报告：{reason}。常见原因是镜像对应的 Windows 版本不同、节点内存不足，或容器服务卡住。镜像层错误也可能源于磁盘已满或文件被杀毒软件锁定。'
    fix: 检查挂载，并确认镜像与节点的 Windows 版本一致。如果其他容器也失败，请排空并重启节点。
  next:
    - kubectl get nodes -o wide
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: hcs::CreateComputeSystem web: The directory name is invalid.: unknown'
    - 'RunContainerError: failed to create containerd task: failed to mount container storage: hcsshim::PrepareLayer - failed failed in Win32: The device is not ready. (0x15): unknown'

- id: no-command
  source: containerd/containerd internal/cri/opts/spec_opts.go; containerd/containerd internal/cri/server/podsandbox/sandbox_run_linux.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'spec: … no command specified'
    - 'Error response from daemon: No command specified'
    - 'invalid empty entrypoint and cmd in image config'
  brief: [No command, 没有命令]
  en:
    title: neither the image nor the pod specifies a command
    why: The image has no `ENTRYPOINT` or `CMD`, and the container has no `command`.
    fix: Set `command` for the container, or CMD in the Dockerfile.
  zh:
    title: '镜像和 Pod 都没有指定要运行的命令'
    why: 镜像没有 ENTRYPOINT 和 CMD，Pod 中的容器也没有 `command`。
    fix: 为容器设置 `command`，或在 Dockerfile 中设置 CMD。
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: ['invalid empty entrypoint']}
      certain: true
      en:
        title: 'the sandbox image has no command, so pods cannot start'
        why: 'containerd''s sandbox (pause) image has no `ENTRYPOINT` or `CMD`. The pod''s own image is not the cause.'
        fix: 'Set containerd''s sandbox image to a valid pause image, or pull that image again on the node.'
      zh:
        title: '沙箱镜像没有命令，Pod 无法启动'
        why: 'containerd 的沙箱（pause）镜像没有 `ENTRYPOINT` 和 `CMD`。原因不在 Pod 自己的镜像。'
        fix: '将 containerd 的沙箱镜像设为有效的 pause 镜像，或在节点上重新拉取该镜像。'
      next:
        - node: 'grep -n sandbox /etc/containerd/config.toml'
          en: 'which sandbox image is configured'
          zh: '配置的沙箱镜像'
  samples:
    - 'Error: failed to generate container "8d5e3f9c1b7a" spec: failed to generate container spec: no command specified'

- id: working-directory-missing
  source: opencontainers/runc libcontainer/init_linux.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'chdir to cwd ("{path}") set in config.json failed: no such file or directory'
    - 'chdir to cwd ("{path}") set in config.json failed: permission denied'
    - 'mkdir-ing cwd {path}'
  brief: [Bad working directory, 工作目录不可用]
  en:
    title: 'the container cannot enter its working directory {path}'
    why: The directory does not exist in the image, or the container's user has no permission to enter it.
    fix: Correct `workingDir` in the workload or `WORKDIR` in the Dockerfile, and give the user read and execute permission on the directory.
  zh:
    title: '容器无法进入工作目录 {path}'
    why: 镜像中没有该目录，或容器的用户无权进入。
    fix: 修正工作负载中的 `workingDir` 或 Dockerfile 中的 `WORKDIR`，并授予用户对该目录的读取和执行权限。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: chdir to cwd ("/app") set in config.json failed: permission denied: unknown'

- id: working-directory-relative
  source: opencontainers/runc utils_linux.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'Cwd must be an absolute path'
  brief: [Bad working directory, 工作目录不可用]
  en:
    title: the container's working directory is not an absolute path
    why: '`workingDir` is a relative path or starts with an unexpanded variable.'
    fix: Set `workingDir` to an absolute path. If the error came from `docker exec -w` in Git Bash, set `MSYS_NO_PATHCONV=1`.
  zh:
    title: 容器的工作目录不是绝对路径
    why: '`workingDir` 是相对路径，或以未展开的变量开头。'
    fix: 将 `workingDir` 设为绝对路径。如果错误来自 Git Bash 中的 `docker exec -w`，请设置 `MSYS_NO_PATHCONV=1`。
  next:
    - kubectl describe {object}
  samples:
    - 'OCI runtime create failed: Cwd must be an absolute path: unknown'

- id: container-user-unknown
  source: containerd/containerd pkg/oci/spec_opts.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  patterns:
    - 'unable to find user {user}: no matching entries in passwd file'
    - 'unable to find user {user}: invalid argument'
    - 'failed to apply OCI options: no users found'
    - 'unable to find group {user}: no matching entries in group file'
  programs: [kubelet, containerd, crio, runc, docker, dockerd]
  brief: [User not in the image, 镜像中没有该用户]
  en:
    title: 'the container''s user or group is not defined in the image: {user|unknown name}'
    why: The Dockerfile's `USER`, or an option such as Docker's `--user`, refers to a name that is not in the container's /etc/passwd or /etc/group.
    fix: Create the user or group in the Dockerfile, or use numeric IDs in `USER` or in `runAsUser` and `runAsGroup`.
  zh:
    title: '镜像中没有定义容器的用户或组：{user|名称未知}'
    why: Dockerfile 的 `USER` 或 Docker 的 `--user` 等选项指定了名称，但容器的 /etc/passwd 或 /etc/group 中没有它。
    fix: 在 Dockerfile 中创建该用户或组，或在 `USER` 或 `runAsUser` 和 `runAsGroup` 中使用数字 ID。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: unable to find user app: no matching entries in passwd file: unknown'

# Mounts.

- id: mount-file-over-directory
  source: opencontainers/runc libcontainer/rootfs_linux.go; moby/moby daemon/errors.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  superseded_by: crashloop
  patterns:
    - 'error mounting "{source}" to rootfs at "{path}": … not a directory'
    - 'Are you trying to mount a directory onto a file (or vice-versa)?'
    - 'create mountpoint for {path} mount: … not a directory'
    - 'mount through procfd: not a directory'
    - 'mounting "{source}" to rootfs at "{path}" caused … not a directory'
    - 'mounting "{source}" to rootfs "{root}" at "{path}" caused … not a directory'
  brief: [Wrong mount path, 挂载路径不对]
  en:
    title: 'a directory is mounted onto a file, or the reverse, at {path|the mount path}'
    why: Without `subPath`, a ConfigMap is always mounted as a directory. A host path that does not exist is usually created as a directory too.
    fix: To mount a single file, set `subPath` to its name and `mountPath` to its full path. For a host path, check that the file exists on the node.
  zh:
    title: '{path|挂载路径} 处把目录挂载到了文件上，或者相反'
    why: 不使用 `subPath` 时，ConfigMap 总是挂载为目录。不存在的主机路径通常也会被创建为目录。
    fix: 挂载单个文件时，将 `subPath` 设为文件名，将 `mountPath` 设为其完整路径。如果是主机路径，请确认节点上存在该文件。
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: [volume-subpaths]}
      brief: [subPath does not match, subPath 不匹配]
      en:
        title: 'the subPath mounted at {path|the mount path} is a directory where a file is expected, or the reverse'
        why: 'If the volume has no key or file that matches subPath, the kubelet creates a directory instead. The mount already uses subPath.'
        fix: 'Make subPath match a key of the ConfigMap or Secret exactly, and check that mountPath is the full path of the file.'
      zh:
        title: '挂载到 {path|挂载路径} 的 subPath 是目录而目标是文件，或者相反'
        why: '如果卷中没有与 subPath 同名的键或文件，kubelet 会改为创建一个目录。该挂载已经使用了 subPath。'
        fix: '让 subPath 与 ConfigMap 或 Secret 中的键完全一致，并确认 mountPath 是文件的完整路径。'
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/0f7a/volume-subpaths/config/web/0" to rootfs at "/etc/app/app.yaml": create mountpoint for /etc/app/app.yaml mount: cannot create subdirectories in "/run/rootfs/etc/app": not a directory: unknown'

- id: mount-into-read-only
  source: opencontainers/runc libcontainer/rootfs_linux.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'error mounting "{source}" to rootfs at "{path}": … read-only file system'
    - 'create mountpoint for {path} mount: … read-only file system'
  brief: [Mount target is read-only, 挂载目标只读]
  en:
    title: 'the mount at {path} failed: the file system is read-only'
    why: Usually the mount path is inside a read-only volume, so the runtime cannot create the mount point.
    fix: Mount the volumes side by side instead of nesting them, or create the directory in the outer volume first.
  zh:
    title: '无法挂载到 {path}：文件系统只读'
    why: 通常是挂载路径位于只读卷之内，运行时因此无法创建挂载点。
    fix: 把各个卷挂载到并列的路径，而不是一个在另一个之内；或事先在外层卷中创建该目录。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~projected/kube-api-access-7k2xq" to rootfs at "/var/run/secrets/kubernetes.io/serviceaccount": create mountpoint for /var/run/secrets/kubernetes.io/serviceaccount mount: make mountpoint "/var/run/secrets/kubernetes.io/serviceaccount": mkdirat: read-only file system: unknown'

- id: subpath-of-changed-configmap
  source: opencontainers/runc libcontainer/rootfs_linux.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '/volume-subpaths/{volume}" to rootfs "{root}" at "{path}" caused … no such file or directory'
    - 'error mounting "{source}/volume-subpaths/{volume}" to rootfs at "{path}": … no such file or directory'
    - 'mounting "{source}/volume-subpaths/{volume}" to rootfs at "{path}" … no such file or directory'
  brief: [subPath no longer exists, subPath 已不存在]
  en:
    title: 'the subPath mount at {path} failed: its source or target no longer exists'
    why: Usually the ConfigMap or Secret changed while the pod was running. A subPath mount does not receive updates.
    fix: Delete the pod so that its controller recreates it with the new file. To avoid the problem, mount the whole volume instead of a subPath.
  zh:
    title: '{path} 处的 subPath 挂载失败：源或目标已不存在'
    why: 通常是 ConfigMap 或 Secret 在 Pod 运行期间发生了变更。subPath 挂载不会收到更新。
    fix: 删除该 Pod，由其控制器重建并使用新文件。挂载整个卷而不使用 subPath 可以避免此问题。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: error mounting "/var/lib/kubelet/pods/0f7a/volume-subpaths/config/web/0" to rootfs at "/etc/app/app.yaml": mount src=/proc/self/fd/9, dst=/etc/app/app.yaml: no such file or directory: unknown'

- id: mount-source-missing
  source: opencontainers/runc libcontainer/rootfs_linux.go; moby/moby daemon/volume/mounts/validate.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  speakers: any
  patterns:
    - 'error mounting "{source}" to rootfs at "{path}": … no such file or directory'
    - 'failed to generate spec: failed to stat "{source}": no such file or directory'
    - 'failed to generate spec: lstat {source}: no such file or directory'
    - 'bind source path does not exist: {source}'
  brief: [Mount path not found, 找不到挂载路径]
  en:
    title: '{source} cannot be mounted: a path does not exist'
    why: Usually a hostPath volume points to a path that is missing on this node, or a network file system is no longer mounted there. The missing path can also be the mount point in the container.
    fix: 'Check which path the error names. Restore a lost mount first, or data is written to the node''s own disk. Otherwise create the path, or set `type: DirectoryOrCreate` on the hostPath volume. If the path is under /var/lib/kubelet/pods, recreate the pod.'
  zh:
    title: '无法挂载 {source}：路径不存在'
    why: 通常是 hostPath 卷指向的路径在该节点上不存在，或网络文件系统已不再挂载于该处。缺失的也可能是容器内的挂载点。
    fix: '查看错误指出的是哪个路径。如果挂载已丢失，请先恢复挂载，否则数据会写入节点自身的磁盘。其他情况下请创建该路径，或为 hostPath 卷设置 `type: DirectoryOrCreate`。如果路径位于 /var/lib/kubelet/pods 之下，请重建 Pod。'
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to generate container "8d5e3f9c1b7a" spec: failed to generate spec: failed to stat "/mnt/data": no such file or directory'

- id: host-path-not-writable
  source: containerd/containerd internal/cri/opts/spec_linux_opts.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error while creating mount source path ''{source}'': mkdir … read-only file system'
    - 'failed to mkdir "{source}": mkdir … read-only file system'
    - 'failed to mkdir "{source}": {reason...}'
  brief: [Cannot create a directory, 无法创建目录]
  en:
    title: 'the node cannot create the directory {source} for the pod'
    why: Usually the path is on a read-only file system, or permission is denied. Most of the root file system is read-only on Talos, Bottlerocket, Flatcar and Container-Optimized OS.
    fix: Use a writable host path, usually under /var, or a PersistentVolumeClaim.
  zh:
    title: '节点无法为 Pod 创建目录 {source}'
    why: 通常是该路径位于只读文件系统上，或权限被拒绝。在 Talos、Bottlerocket、Flatcar 和 Container-Optimized OS 上，根文件系统大部分是只读的。
    fix: 改用可写的主机路径（通常在 /var 之下），或使用 PersistentVolumeClaim。
  next:
    - kubectl describe {object}
  variants:
    - when: {contains: ['not a directory', 'file exists']}
      brief: [Cannot create a directory, 无法创建目录]
      certain: true
      en:
        title: 'the node cannot create the directory {source} for the pod: part of the path is not a directory'
        why: 'A file, a broken symbolic link or a stale mount occupies part of the path.'
        fix: 'Correct the host path, or check each part of it on the node.'
      zh:
        title: '节点无法为 Pod 创建目录 {source}：路径的某一部分不是目录'
        why: '路径的某一部分被文件、失效的符号链接或失效的挂载占用。'
        fix: '修正主机路径，或在节点上逐级检查该路径。'
    - when: {contains: ['no space left on device']}
      brief: [Node disk is full, 节点磁盘已满]
      certain: true
      en:
        title: 'the node cannot create the directory {source} for the pod: the file system is full'
        why: 'The file system that holds this path has no free space or inodes.'
        fix: 'Free up space or inodes on that file system, or expand it.'
      zh:
        title: '节点无法为 Pod 创建目录 {source}：文件系统已满'
        why: '该路径所在的文件系统没有可用空间或 inode。'
        fix: '释放该文件系统的空间或 inode，或为其扩容。'
  samples:
    - 'Error: failed to generate container "8d5e3f9c1b7a" spec: failed to generate spec: failed to mkdir "/data": mkdir /data: read-only file system'

- id: mount-not-shared
  source: containerd/containerd internal/cri/opts/spec_linux_opts.go
  severity: critical
  site: [kubelet, storage]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'is mounted on {mount} but it is not a shared mount'
    - 'is mounted on {mount} but it is not a shared or slave mount'
  brief: [Mount is not shared, 挂载点不是共享的]
  en:
    title: 'the pod needs mount propagation, but {mount} is not a shared mount on the node'
    why: This is common on WSL, in nested containers and with Docker installed as a snap.
    fix: 'Run `mount --make-rshared {mount}` on the node, and configure it to run at every boot.'
  zh:
    title: 'Pod 需要挂载传播，但节点上的 {mount} 不是共享挂载'
    why: 在 WSL、嵌套容器以及 snap 版 Docker 中很常见。
    fix: '在节点上执行 `mount --make-rshared {mount}` 使其共享，并确保每次开机都会执行。'
  next:
    - node: findmnt -o TARGET,PROPAGATION {mount}
      en: whether the mount is shared
      zh: 该挂载点是否共享
  samples:
    - 'Error: failed to generate container "8d5e3f9c1b7a" spec: failed to generate spec: path "/var/lib/kubelet" is mounted on "/" but it is not a shared mount'

- id: idmap-mount-unsupported
  source: opencontainers/runc libcontainer/mount_linux.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'failed to set MOUNT_ATTR_IDMAP on {path}'
    - "maybe the filesystem used doesn't support idmap mounts on this kernel?"
  short_why: [1, 2]
  en:
    title: one of the pod's volumes does not support user namespaces
    why: 'The pod sets `hostUsers: false`, which needs ID-mapped mounts. Usually the file system of {path|the volume}, often NFS, does not support them on this kernel.'
    fix: 'Use an ext4 or XFS volume, or upgrade the node''s kernel. Removing `hostUsers: false` also works, but weakens isolation.'
  zh:
    title: Pod 的某个卷不支持用户命名空间
    why: 'Pod 设置了 `hostUsers: false`，因此需要 ID 映射挂载。通常是 {path|该卷} 的文件系统（常为 NFS）在此内核上不支持这种挂载。'
    fix: '使用 ext4 或 XFS 卷，或升级节点内核。删除 `hostUsers: false` 也可以，但会削弱隔离。'
  next:
    - run: kubectl get nodes -o wide
      en: which kernel each node has
      zh: 各节点的内核版本
  samples:
    - "Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: failed to set MOUNT_ATTR_IDMAP on /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~nfs/data: invalid argument (maybe the filesystem used doesn't support idmap mounts on this kernel?)"

# Memory, cgroups, devices.

- id: limit-below-runtime
  source: opencontainers/runc libcontainer/process_linux.go; cri-o/cri-o internal/config/cgmgr/cgmgr_linux.go; moby/moby daemon/daemon_unix.go
  severity: critical
  role: cause
  speakers: any
  superseded_by: crashloop
  patterns:
    - 'container init was OOM-killed (memory limit too low?)'
    - '(possibly OOM-killed)'
    - "can't copy bootstrap data to pipe: write init-p: broken pipe"
    - 'copying bootstrap data to pipe caused: write init-p: broken pipe'
    - 'copying bootstrap data to pipe caused "write init-p: broken pipe"'
    - "getting the final child's pid from pipe caused"
    - "can't get final child's PID from pipe: EOF"
    - 'memory.limit_in_bytes: device or resource busy'
    - 'set memory limit {limit} too low; should be at least {least} bytes'
    - 'Minimum memory limit allowed is {least}'
  en:
    title: the container's memory limit is probably too low
    why: 'Often the unit is missing or wrong: `512` means 512 bytes, and `400m` means 0.4 bytes. "Device or resource busy" means that the limit is below the memory already in use.'
    fix: Raise the container's `limits.memory` and include a unit, such as 256Mi.
  zh:
    title: 容器的内存限制可能过低
    why: 常见原因是单位缺失或写错：`512` 表示 512 字节，`400m` 表示 0.4 字节。“device or resource busy”表示该限制低于已使用的内存。
    fix: 调高容器的 limits.memory，并写明单位，例如 256Mi。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.containers[*].resources}'
      en: which limits are set
      zh: 设置的限制
  variants:
    - when: {contains: ['possibly OOM-killed']}
      brief: [Command could not start, 命令未能启动]
      en:
        title: 'a command could not start in the container, possibly because it was OOM-killed'
        why: 'A process in the container was OOM-killed while runc was starting an exec command, such as a probe.'
        fix: 'Compare the container''s memory usage with `limits.memory`, and raise the limit if there is no headroom.'
      zh:
        title: '命令无法在容器中启动，可能是因内存不足被杀死（OOM）'
        why: 'runc 启动 exec 命令（例如探针）时，容器中有进程因内存不足被杀死。'
        fix: '对比容器的内存用量与 `limits.memory`，如果没有余量，请调高限制。'
    - when: {contains: ['bootstrap data', 'from pipe']}
      brief: [Init process exited, init 进程已退出]
      certain: true
      en:
        title: 'the container''s init process exited before the application could start'
        why: 'A very low memory limit is a common cause; node limits and kernel or runtime problems can also cause this. runc lost contact with the process.'
        fix: 'Check that `limits.memory` is high enough and has a unit, such as 256Mi. If so, check the node''s kernel log and the container runtime''s log.'
      zh:
        title: '容器的 init 进程在应用启动前就已退出'
        why: '常见原因是内存限制过低；节点的资源限制、内核或运行时问题也可能导致此错误。runc 与该进程失去了联系。'
        fix: '确认 `limits.memory` 足够大且带有单位，例如 256Mi。如果没有问题，请查看节点的内核日志和容器运行时日志。'
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: container init was OOM-killed (memory limit too low?): unknown'

- id: cgroup-no-space
  source: opencontainers/runc libcontainer/process_linux.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'unable to apply cgroup configuration: … no space left on device'
    - 'mkdir /sys/fs/cgroup/… no space left on device'
  short_why: [2]
  en:
    title: the node cannot set up a cgroup for the container
    why: Despite the wording, this is not about disk space. Usually leaked cgroups have exhausted the kernel's limit. If the error names a cpuset, that cgroup may have no CPUs or memory nodes assigned.
    fix: Drain and reboot the node. Upgrade the kernel and the container runtime to prevent a recurrence.
  zh:
    title: 节点无法为容器设置 cgroup
    why: 尽管报错如此，这与磁盘空间无关。通常是泄漏的 cgroup 耗尽了内核的上限。如果错误提到 cpuset，则可能是该 cgroup 没有分配到 CPU 或内存节点。
    fix: 排空并重启节点。升级内核和容器运行时以避免再次发生。
  next:
    - node: cat /proc/cgroups
      en: how many cgroups exist
      zh: cgroup 的数量
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: unable to apply cgroup configuration: mkdir /sys/fs/cgroup/memory/kubepods/burstable/pod0f7a/8d5e: no space left on device: unknown'

- id: cgroup-threaded
  source: unconfirmed
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'with domain controllers -- it is in threaded mode'
    - 'with domain controllers -- it is in an invalid state'
  en:
    title: the node's cgroup is in threaded or invalid mode, so containers cannot start
    why: This can happen when Docker or Kubernetes runs inside a container, or with real-time settings.
    fix: In a nested setup, check the outer container's cgroup namespace (`--cgroupns`), and move its processes into a child cgroup before the inner runtime starts. Otherwise drain and reboot the node.
  zh:
    title: 节点的 cgroup 处于 threaded 或 invalid 模式，容器无法启动
    why: 在容器中运行 Docker 或 Kubernetes，或使用实时调度设置时，可能出现此问题。
    fix: 在嵌套环境中，请检查外层容器的 cgroup 命名空间（`--cgroupns`），并在内层运行时启动前将外层容器的进程移入子 cgroup。其他情况下请排空并重启节点。
  next:
    - kubectl describe {object}
  samples:
    - 'unable to apply cgroup configuration: cannot enter cgroupv2 "/sys/fs/cgroup/kubepods" with domain controllers -- it is in threaded mode'

- id: cgroup-cpus-refused
  source: unconfirmed
  severity: critical
  site: [runtime]
  role: cause
  tags: [guesses]
  speakers: any
  patterns: '/cpuset.cpus: permission denied'
  en:
    title: the container's CPU set was rejected, probably because its parent cgroup lacks those CPUs
    why: The node's CPUs may have changed since the kubelet assigned them. With Kata Containers, the virtual machine may have too few CPUs.
    fix: Drain the node, delete /var/lib/kubelet/cpu_manager_state and restart the kubelet. For Kata, give the virtual machine more CPUs.
  zh:
    title: 容器的 CPU 集合被拒绝，可能是因为父 cgroup 没有这些 CPU
    why: kubelet 分配之后，节点的 CPU 可能发生了变化。使用 Kata Containers 时，可能是虚拟机的 CPU 太少。
    fix: 排空节点，删除 /var/lib/kubelet/cpu_manager_state 并重启 kubelet；对于 Kata，请增加虚拟机的 CPU。
  next:
    - node: cat /sys/devices/system/cpu/online
      en: which CPUs are online
      zh: 在线的 CPU
  samples:
    - 'applying cgroup configuration for process caused "failed to write 0-1 to cpuset.cpus: write /sys/fs/cgroup/cpuset/kubepods/pod0f7a/web/cpuset.cpus: permission denied"'

- id: cgroup-driver-differs
  source: opencontainers/runc libcontainer/specconv/spec_linux.go; cri-o/cri-o internal/config/cgmgr/cgroupfs_linux.go
  severity: critical
  site: [runtime]
  role: cause
  certain: true
  speakers: any
  superseded_by: kubelet-cgroup-driver-mismatch
  patterns:
    - 'expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups, got'
    - 'cri-o configured with systemd cgroup manager, but did not receive slice as parent'
    - 'cri-o configured with cgroupfs cgroup manager, but received systemd slice as parent'
  brief: [Cgroup drivers differ, cgroup 驱动不一致]
  en:
    title: the kubelet and the container runtime use different cgroup drivers, so containers cannot start
    why: One uses the systemd driver and the other uses cgroupfs.
    fix: 'Drain the node and set both to systemd: `cgroupDriver` for the kubelet, and `SystemdCgroup = true` in containerd, `cgroup_manager` in CRI-O or `native.cgroupdriver=systemd` in Docker. Then restart both.'
  zh:
    title: 'kubelet 与容器运行时的 cgroup 驱动不一致，容器无法启动'
    why: 一方使用 systemd 驱动，另一方使用 cgroupfs。
    fix: 排空节点，并将两者都设为 systemd：kubelet 的 `cgroupDriver`，以及 containerd 的 `SystemdCgroup = true`、CRI-O 的 `cgroup_manager` 或 Docker 的 `native.cgroupdriver=systemd`。然后重启两者。
  next:
    - node: grep -rn -i cgroup /var/lib/kubelet/config.yaml /etc/containerd/config.toml /etc/crio
      en: which driver each of them uses
      zh: 两者各自使用的驱动
  samples:
    - 'OCI runtime create failed: expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups, got "/kubepods/burstable/pod0f7a/8d5e" instead: unknown'

- id: container-device-missing
  source: moby/moby daemon/pkg/oci/devices_linux.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  patterns:
    - 'failed to apply OCI options: lstat {device}: no such file or directory'
    - 'error gathering device information while adding custom device "{device}": no such file or directory'
    - 'failed to apply OCI options: stat {device}: no such file or directory'
  brief: [Device not found, 找不到设备]
  en:
    title: 'the requested device {device} does not exist on the node'
    why: Usually the device's driver is not loaded, or the device was unplugged or disappeared in a driver update. The path may also be wrong.
    fix: Check the path and the device, and install or load its driver on the node. Then restart the device plugin, if any, to refresh its device list.
  zh:
    title: '节点上没有容器所需的设备 {device}'
    why: 通常是设备驱动没有加载，或设备已被拔出、在驱动更新时消失。也可能是路径有误。
    fix: 检查路径和设备，并在节点上安装或加载其驱动。如果使用了设备插件，再重启该插件以刷新设备列表。
  next:
    - node: ls -l {device}
      en: whether the device exists
      zh: 设备是否存在
    - kubectl describe {object}
  samples:
    - 'Error: failed to generate container "6d1f0a7c2b" spec: failed to apply OCI options: lstat /dev/nvidia0: no such file or directory'

- id: nvidia-driver-differs
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'nvml error: driver/library version mismatch'
    - 'Failed to initialize NVML: Driver/library version mismatch'
  brief: [NVIDIA driver mismatch, NVIDIA 驱动不匹配]
  en:
    title: the loaded NVIDIA kernel driver does not match the installed libraries
    why: This usually follows a driver update without a reboot, and new containers cannot use the GPU until the versions match. If only one image is affected, it probably includes its own driver libraries.
    fix: If `nvidia-smi` also fails on the node, drain and reboot the node, and exclude the driver from automatic updates. Otherwise remove the driver libraries from the image.
  zh:
    title: 已加载的 NVIDIA 内核驱动与已安装的库版本不一致
    why: 这通常发生在更新驱动后未重启时；版本一致之前，新容器无法使用 GPU。如果只有某个镜像受影响，则可能是它自带了驱动库。
    fix: 如果 `nvidia-smi` 在节点上也失败，请排空并重启节点，并将驱动排除在自动更新之外。否则请从镜像中删除驱动库。
  next:
    - node: cat /proc/driver/nvidia/version
      en: which driver is loaded
      zh: 当前加载的驱动版本
  samples:
    - 'error running prestart hook #0: exit status 1, stdout: , stderr: nvidia-container-cli: initialization error: nvml error: driver/library version mismatch: unknown'

- id: nvidia-driver-missing
  source: https://github.com/NVIDIA/nvidia-docker/issues/1523; https://github.com/NVIDIA/nvidia-container-toolkit/issues/237
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'nvidia-container-cli: initialization error: load library failed: libnvidia-ml.so.1'
    - 'nvidia-container-cli: initialization error: nvml error: driver not loaded'
    - 'nvidia-container-cli: initialization error: {reason...}'
    - 'nvidia-container-cli.real: initialization error: {reason...}'
    - 'couldn''t communicate with the NVIDIA driver'
    - 'nvidia-container-cli: mount error: stat failed: /proc/driver/nvidia'
  unless: version mismatch
  brief: [NVIDIA driver unavailable, NVIDIA 驱动不可用]
  en:
    title: the NVIDIA driver on the node is missing or could not be accessed
    why: Usually the driver is not installed, is not loaded, or needs rebuilding after a kernel update. Timeouts and permission errors can also occur with a working driver.
    fix: Run `nvidia-smi` on the node. If it fails, install the driver there or with the GPU Operator; if it works, check the NVIDIA Container Toolkit's configuration. Do not use the nvidia runtime for pods that need no GPU.
  zh:
    title: 节点上的 NVIDIA 驱动缺失或无法访问
    why: 通常是驱动没有安装、没有加载，或内核更新后需要重新构建。驱动正常时也可能出现超时和权限错误。
    fix: 在节点上运行 `nvidia-smi`。如果失败，请直接在节点上或通过 GPU Operator 安装驱动；如果正常，请检查 NVIDIA Container Toolkit 的配置。不需要 GPU 的 Pod 不要使用 nvidia 运行时。
  next:
    - node: nvidia-smi
      en: whether the driver works
      zh: 驱动是否正常
  samples:
    - "error running prestart hook #0: exit status 1, stdout: , stderr: Auto-detected mode as 'legacy' nvidia-container-cli: initialization error: load library failed: libnvidia-ml.so.1: cannot open shared object file: no such file or directory: unknown"
    - 'stderr: nvidia-container-cli.real: initialization error: driver error: failed to process request: unknown'
    - 'NVIDIA-SMI has failed because it couldn''t communicate with the NVIDIA driver.'

- id: cdi-device-unknown
  source: containerd/containerd internal/cri/server/container_create_linux.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'unresolvable CDI devices {device}'
    - 'CDI devices ({device...}) requested but CDI support is explicitly disabled'
  en:
    title: 'the container runtime cannot resolve the CDI device {device}'
    why: The device's CDI spec file on the node is missing or outdated, or CDI is disabled in the runtime.
    fix: Regenerate the spec with the vendor's tool (`nvidia-ctk cdi generate` for NVIDIA), or restart the driver pod on that node. If CDI is disabled, enable it in the runtime.
  zh:
    title: '容器运行时无法解析 CDI 设备 {device}'
    why: 节点上该设备的 CDI 规范文件缺失或过时，或者运行时禁用了 CDI。
    fix: 用厂商的工具重新生成规范文件（NVIDIA 用 `nvidia-ctk cdi generate`），或重启该节点上的驱动 Pod。如果 CDI 被禁用，请在运行时中启用。
  next:
    - node: ls -l /etc/cdi /var/run/cdi
      en: which CDI spec files exist
      zh: 现有的 CDI 规范文件
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: could not apply required modification to OCI specification: error modifying OCI spec: failed to inject CDI devices: unresolvable CDI devices nvidia.com/gpu=0: unknown'

- id: devices-unhealthy
  source: kubernetes/kubernetes pkg/kubelet/cm/devicemanager/manager.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'no healthy devices present; cannot allocate unhealthy devices {device}'
    - 'previously allocated devices are no longer healthy; cannot allocate unhealthy devices {device}'
  brief: [No healthy devices, 没有健康的设备]
  en:
    title: 'the node lacks healthy {device} devices for the pod'
    why: The device plugin reports its devices as unhealthy, or has not re-registered since the kubelet or the node restarted.
    fix: Check the device plugin pod and the driver on that node. Delete the rejected pod once they are healthy.
  zh:
    title: '节点缺少可供该 Pod 使用的健康 {device} 设备'
    why: 设备插件报告设备不健康，或在 kubelet 或节点重启后尚未重新注册。
    fix: 检查该节点上的设备插件 Pod 和驱动。恢复正常后，删除被拒绝的 Pod。
  next:
    - run: kubectl get pods -A -o wide
      en: whether the device plugin runs on that node
      zh: 该节点上的设备插件是否在运行
  samples:
    - 'Allocate failed due to no healthy devices present; cannot allocate unhealthy devices nvidia.com/gpu, which is unexpected'

- id: devices-too-few
  source: kubernetes/kubernetes pkg/kubelet/cm/devicemanager/manager.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'requested number of devices unavailable for {device}. Requested: {wanted}, Available: {left}'
    - 'cannot allocate unregistered device {device}'
  brief: [Not enough devices, 设备不足]
  en:
    title: 'the node does not have enough {device} devices available for the pod'
    why: Other pods may still hold the devices, or some may have become unhealthy. This also happens after a node or kubelet restart, before the device plugin has re-registered.
    fix: Delete the rejected pod; its controller, if any, replaces it. If this recurs, check the device plugin on that node.
  zh:
    title: '节点上可供该 Pod 使用的 {device} 设备不足'
    why: 设备可能仍被其他 Pod 占用，或部分设备已不健康。在节点或 kubelet 重启之后、设备插件重新注册之前，也会出现这种情况。
    fix: 删除被拒绝的 Pod；如果它由控制器管理，控制器会重建。如果反复出现，请检查该节点上的设备插件。
  next:
    - kubectl describe {object}
  samples:
    - 'Allocate failed due to requested number of devices unavailable for nvidia.com/gpu. Requested: 1, Available: 0, which is unexpected'

# Security settings.

- id: apparmor-profile-missing
  source: opencontainers/runc libcontainer/apparmor/apparmor_linux.go; containerd/containerd internal/cri/sputil/apparmor_linux.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'apparmor profile not found {profile}'
    - 'AppArmor profile "{profile}" specified but not loaded'
    - 'unable to apply apparmor profile'
    - 'apparmor failed to apply profile'
    - 'write /proc/self/attr/apparmor/exec: no such file or directory'
  brief: [Cannot apply AppArmor profile, 无法应用 AppArmor 配置]
  en:
    title: 'the runtime cannot apply the AppArmor profile {profile|of the pod}'
    why: Usually the profile is not loaded on the node. It must be loaded on every node, including new ones.
    fix: Load the profile on all nodes, for example with the Security Profiles Operator or a DaemonSet, or use the `RuntimeDefault` profile, which may be less strict.
  zh:
    title: '运行时无法应用 {profile|Pod 指定的} AppArmor 配置文件'
    why: 通常是节点上没有加载该配置文件。每个节点都必须加载，包括新节点。
    fix: 在所有节点上加载该配置文件，例如使用 Security Profiles Operator 或 DaemonSet；或改用 `RuntimeDefault` 配置文件，但其限制可能更宽松。
  next:
    - node: aa-status
      en: which profiles are loaded
      zh: 已加载的配置文件
  samples:
    - 'Error: failed to get container spec opts: failed to generate apparmor spec opts: apparmor profile not found shop-web'

- id: apparmor-tools-missing
  source: containerd/containerd contrib/apparmor/template.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'exec: "apparmor_parser": executable file not found in $PATH'
  en:
    title: AppArmor is enabled on the node but apparmor_parser is missing, so containers cannot start
    why: The runtime needs apparmor_parser to load its default profile.
    fix: Install the package on the node (`apparmor` on Debian and Ubuntu, `apparmor-parser` on SUSE) and restart the container runtime.
  zh:
    title: '节点启用了 AppArmor，但缺少程序 apparmor_parser，容器无法启动'
    why: 运行时需要用 apparmor_parser 加载其默认配置文件。
    fix: 在节点上安装软件包（Debian 和 Ubuntu 为 `apparmor`，SUSE 为 `apparmor-parser`），并重启容器运行时。
  next:
    - node: cat /sys/module/apparmor/parameters/enabled
      en: whether the kernel uses AppArmor
      zh: 内核是否启用了 AppArmor
  samples:
    - 'Error: failed to create containerd container: get apparmor_parser version: exec: "apparmor_parser": executable file not found in $PATH'

- id: node-inside-lxc
  source: https://github.com/opencontainers/runc/issues/4968
  severity: critical
  site: [node]
  role: cause
  tags: [guesses]
  speakers: any
  patterns:
    - 'open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd … permission denied'
    - 'open /proc/sys/net/ipv4/ip_unprivileged_port_start: permission denied'
  en:
    title: runc cannot set a sysctl, probably because the node runs inside LXC (Proxmox, Incus)
    why: Since its November 2025 security fixes, runc opens sysctl files in a way that older LXC AppArmor profiles deny.
    fix: 'Update LXC or Incus on the host to get the corrected profile. Do not downgrade runc: older versions are vulnerable.'
  zh:
    title: runc 无法设置 sysctl，可能是因为节点运行在 LXC（Proxmox、Incus）中
    why: 自 2025 年 11 月的安全修复起，runc 打开 sysctl 文件的方式会被旧版 LXC 的 AppArmor 配置文件拒绝。
    fix: 在宿主机上升级 LXC 或 Incus，以获得修正后的配置文件。不要降级 runc：旧版本存在安全漏洞。
  next:
    - node: systemd-detect-virt
      en: whether the node is itself a container
      zh: 节点本身是不是容器
  samples:
    - 'OCI runtime create failed: runc create failed: unable to start container process: error during container init: open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd 8: permission denied: unknown'

- id: apparmor-not-enabled
  source: kubernetes/kubernetes pkg/security/apparmor/validate.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Cannot enforce AppArmor: AppArmor is not enabled on the host'
    - 'profile "{profile}" specified but AppArmor is disabled on the host'
    - 'apparmor is not supported'
  brief: [AppArmor is not enabled, 未启用 AppArmor]
  en:
    title: the pod requires AppArmor, which is not enabled on the node
    why: Red Hat, Amazon Linux and Bottlerocket nodes use SELinux instead.
    fix: Schedule the pod on nodes with AppArmor, or remove its AppArmor profile if it can run without that protection.
  zh:
    title: 'Pod 要求 AppArmor，而节点没有启用'
    why: Red Hat、Amazon Linux 和 Bottlerocket 节点使用 SELinux。
    fix: 将 Pod 调度到启用了 AppArmor 的节点；如果不需要该保护，也可以删除其 AppArmor 配置。
  next:
    - run: kubectl get nodes -o wide
      en: which operating system each node runs
      zh: 各节点的操作系统
  samples:
    - 'Cannot enforce AppArmor: AppArmor is not enabled on the host'

- id: seccomp-profile-missing
  source: containerd/containerd contrib/seccomp/seccomp.go; cri-o/cri-o internal/config/seccomp/seccomp.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'cannot load seccomp profile "{profile}"'
    - 'unable to load local profile "{profile}"'
    - 'setup seccomp: {reason...}'
    - 'failed to generate seccomp spec opts: {reason...}'
  brief: [Cannot load seccomp profile, 无法加载 seccomp 配置]
  en:
    title: 'the seccomp profile {profile|of the pod} cannot be loaded on the node'
    why: 'Usually a Localhost profile is missing or invalid: it must be under /var/lib/kubelet/seccomp on every node that can run the pod. The node may also lack seccomp support.'
    fix: Distribute a valid file to all nodes, for example with the Security Profiles Operator, or use the `RuntimeDefault` profile, which may be less strict. If seccomp is unsupported, use a kernel and runtime that support it.
  zh:
    title: '节点无法加载 {profile|Pod 指定的} seccomp 配置文件'
    why: 通常是 Localhost 配置文件缺失或无效：可能运行该 Pod 的每个节点都必须在 /var/lib/kubelet/seccomp 下有该文件。也可能是节点不支持 seccomp。
    fix: 将有效的文件分发到所有节点，例如使用 Security Profiles Operator；或改用 `RuntimeDefault` 配置文件，但其限制可能更宽松。如果不支持 seccomp，请换用支持它的内核和运行时。
  next:
    - node: ls -lR /var/lib/kubelet/seccomp
      en: which profiles the node has
      zh: 节点上的配置文件
  samples:
    - 'Error: failed to get container spec opts: failed to generate seccomp spec opts: cannot load seccomp profile "/var/lib/kubelet/seccomp/profiles/audit.json": open /var/lib/kubelet/seccomp/profiles/audit.json: no such file or directory'

- id: seccomp-filter-refused
  source: opencontainers/runc libcontainer/seccomp/seccomp_linux.go; opencontainers/runc libcontainer/seccomp/seccomp_unsupported.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'error loading seccomp filter into kernel'
    - 'seccomp: config provided but seccomp not supported'
  en:
    title: the container's seccomp filter cannot be loaded
    why: Usually the kernel or the runtime lacks the required seccomp support. With errno 524, the kernel may have exhausted its BPF JIT memory.
    fix: Upgrade the node's kernel and container runtime. For errno 524, raise `net.core.bpf_jit_limit` as a workaround.
  zh:
    title: 无法加载容器的 seccomp 过滤器
    why: 通常是内核或运行时缺少所需的 seccomp 支持。如果是 errno 524，内核可能已耗尽 BPF JIT 内存。
    fix: 升级节点的内核和容器运行时。对于 errno 524，可临时调高 `net.core.bpf_jit_limit`。
  next:
    - run: kubectl get nodes -o wide
      en: which kernel each node has
      zh: 各节点的内核版本
  samples:
    - 'unable to init seccomp: error loading seccomp filter into kernel: error loading seccomp filter: errno 524'

- id: capability-unknown
  source: cri-o/cri-o internal/factory/container/container.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'unknown capability "{capability}" to add'
    - 'unknown capability "{capability}"'
  programs: [kubelet, containerd, crio, runc, docker, dockerd]
  en:
    title: '{capability} is not a known capability'
    why: The name is misspelled or unsupported. Kubernetes uses names without the CAP_ prefix, such as NET_ADMIN.
    fix: Correct the name in the workload.
  zh:
    title: '{capability} 不是已知的权能（capability）'
    why: 名称拼写有误或不受支持。Kubernetes 中的名称不带 CAP_ 前缀，例如 NET_ADMIN。
    fix: 在工作负载中修正名称。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: unknown capability "CAP_NET_ADMINS" to add'

- id: capabilities-refused
  source: opencontainers/runc libcontainer/init_linux.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'unable to apply caps: operation not permitted'
  brief: [Capabilities not granted, 无法授予所需权能]
  en:
    title: the container requests capabilities that the runtime cannot grant
    why: This is common with rootless runtimes and when Kubernetes runs inside a container.
    fix: Remove the capability from the workload, or use a node whose runtime has full privileges.
  zh:
    title: 容器请求了运行时无法授予的权能（capability）
    why: 在 rootless 运行时以及容器内的 Kubernetes 中很常见。
    fix: 从工作负载中去掉该权能，或使用运行时具有完整权限的节点。
  next:
    - kubectl describe {object}
  samples:
    - 'unable to start container process: error during container init: unable to apply caps: operation not permitted: unknown'

- id: capability-of-file
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'exec {program}: operation not permitted'
    - 'line {number}: {program}: Operation not permitted'
  brief: [Operation not permitted, 操作不被允许]
  en:
    title: '{program} cannot be executed or accessed: operation not permitted'
    why: Usually the binary has a file capability that the pod drops, often NET_BIND_SERVICE (for ports below 1024). A security policy can also block it, and a shell prints the same words when it cannot write to a file.
    fix: Check the file with `getcap`. If it has a capability, add that to `securityContext.capabilities.add`, or use an image without file capabilities.
  zh:
    title: '无法执行或访问 {program}：操作不被允许'
    why: 通常是该二进制文件带有被 Pod 丢弃的文件权能，常见的是 NET_BIND_SERVICE（用于 1024 以下的端口）。安全策略也可能阻止执行；shell 无法写入文件时也会这样报错。
    fix: 用 `getcap` 检查该文件。如果它带有权能，请将其加入 `securityContext.capabilities.add`，或改用不带文件权能的镜像。
  next:
    - kubectl get {object} -o yaml
  samples:
    - 'exec /usr/bin/dumb-init: operation not permitted'

- id: sysctl-forbidden
  source: kubernetes/kubernetes pkg/kubelet/sysctl/allowlist.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'forbidden sysctl: "{sysctl}" not allowlisted'
    - 'forbidden sysctl: "{sysctl}" not whitelisted'
    - 'forbidden sysctl: {reason...}'
    - 'SysctlForbidden'
  en:
    title: 'the kubelet does not allow the sysctl {sysctl|that the pod sets}'
    why: Only a few safe sysctls are allowed by default. Network and IPC sysctls are also forbidden with `hostNetwork` and `hostIPC` respectively.
    fix: Remove the sysctl, or add it to the kubelet's `allowedUnsafeSysctls` on dedicated nodes; unsafe sysctls can affect other pods. Then delete the rejected pod.
  zh:
    title: 'kubelet 不允许 {sysctl|Pod 设置的} sysctl'
    why: 默认只允许少数安全的 sysctl。使用 `hostNetwork` 或 `hostIPC` 时，还分别禁止网络类或 IPC 类 sysctl。
    fix: 删除该 sysctl，或在专用节点上将其加入 kubelet 的 `allowedUnsafeSysctls`；不安全的 sysctl 可能影响其他 Pod。然后删除被拒绝的 Pod。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.securityContext.sysctls}'
      en: which sysctls the pod sets
      zh: Pod 设置的 sysctl
  variants:
    - when: {contains: ['not allowed with host']}
      certain: true
      en:
        title: 'the pod sets a sysctl in a namespace that it shares with the node'
        why: 'Network sysctls are forbidden with `hostNetwork`, and IPC sysctls with `hostIPC`, even if they are in `allowedUnsafeSysctls`.'
        fix: 'Remove the sysctl, or stop using `hostNetwork` or `hostIPC`. Then delete the rejected pod.'
      zh:
        title: 'Pod 在与节点共享的命名空间中设置了 sysctl'
        why: '使用 `hostNetwork` 时禁止网络类 sysctl，使用 `hostIPC` 时禁止 IPC 类 sysctl，即使已列入 `allowedUnsafeSysctls` 也是如此。'
        fix: '删除该 sysctl，或不再使用 `hostNetwork` 或 `hostIPC`。然后删除被拒绝的 Pod。'
  samples:
    - 'forbidden sysctl: "net.core.somaxconn" not allowlisted'

- id: selinux-label-refused
  source: opencontainers/runc libcontainer/standard_init_linux.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'write /proc/self/attr/keycreate: {reason...}'
    - "can't set process label"
  programs: [kubelet, containerd, crio, runc, docker, dockerd]
  en:
    title: the container's SELinux label cannot be set on the node
    why: Usually the container SELinux policy is missing or outdated, or the pod's `seLinuxOptions` specify an unknown label.
    fix: Install or update the container-selinux package on the node, and check `seLinuxOptions`.
  zh:
    title: 无法在节点上设置容器的 SELinux 标签
    why: 通常是容器的 SELinux 策略缺失或过旧，或者 Pod 的 `seLinuxOptions` 指定了未知的标签。
    fix: 在节点上安装或更新 container-selinux 软件包，并检查 seLinuxOptions。
  next:
    - node: ausearch -m avc -ts recent
      en: what SELinux denied
      zh: SELinux 拒绝的操作
  samples:
    - 'unable to start container process: error during container init: write /proc/self/attr/keycreate: permission denied: unknown'

# The runtime itself.

- id: container-name-taken
  source: moby/moby daemon/errors.go
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Conflict. The container name "{container}" is already in use by container "{holder}"'
    - 'Conflict. The container name "{container}" is already in use by container'
  brief: [Container name in use, 容器名称被占用]
  en:
    title: the container name is already in use by another container on the node
    why: An earlier container with this name was not removed. On a Kubernetes node, this often follows an abrupt stop of Docker or the node.
    fix: Remove the old container if it is not running; its writable layer is lost. If that fails, restart Docker, which can stop its other containers.
  zh:
    title: 容器名称已被节点上的另一个容器占用
    why: 之前的同名容器没有被删除。在 Kubernetes 节点上，这常发生在 Docker 或节点异常终止之后。
    fix: 如果旧容器没有在运行，请将其删除，其可写层会随之丢失。如果删除失败，请重启 Docker，这可能会停止其他容器。
  next:
    - node: docker ps -a --no-trunc
      en: whether the old container is still running
      zh: 旧容器是否仍在运行
  samples:
    - 'Error response from daemon: Conflict. The container name "/k8s_web_web-1_shop_0f7a_3" is already in use by container "4b0c". You have to remove (or rename) that container to be able to reuse that name.'

- id: container-name-reserved
  source: containerd/containerd internal/cri/server/container_create.go
  severity: warning
  site: [pod]
  role: cause
  speakers: any
  patterns:
    - 'failed to reserve container name "{container}": name "{container}" is reserved for "{id}"'
    - 'failed to reserve container name {container}; check if another CreateContainer request is in progress'
    - 'failed to reserve container name'
    - 'error reserving ctr name {container} for id'
  brief: [Container name in use, 容器名称被占用]
  en:
    title: the container name is still reserved by an earlier attempt to create it
    why: The runtime is probably slow, often because of heavy disk I/O.
    fix: Check the node's CPU and disk load. If the error persists for more than a few minutes, restart the container runtime.
  zh:
    title: 容器名称仍被上一次创建请求占用
    why: 可能是运行时响应缓慢，常见原因是磁盘 I/O 繁重。
    fix: 检查节点的 CPU 和磁盘负载。如果错误持续超过几分钟，请重启容器运行时。
  next:
    - node: cat /proc/pressure/io /proc/pressure/memory
      en: whether the node is under I/O or memory pressure
      zh: 节点是否存在 I/O 或内存压力
  samples:
    - 'Error: failed to reserve container name "web_web-7d4b9c6f5-x2x4z_shop_0f7a3f0e_0": name "web_web-7d4b9c6f5-x2x4z_shop_0f7a3f0e_0" is reserved for "8d5e3f9c1b7a"'

- id: container-create-timeout
  source: cri-o/cri-o server/utils.go
  severity: critical
  site: [kubelet, runtime]
  role: cause
  speakers: any
  patterns:
    - 'Error: failed to create containerd task: … context deadline exceeded'
    - 'failed to create shim task: context deadline exceeded'
    - 'RunContainerError: "context deadline exceeded'
    - 'CreateContainerError: "context deadline exceeded'
    - 'Kubelet may be retrying requests that are timing out in CRI-O due to system load'
  brief: [Runtime timed out, 容器运行时超时]
  en:
    title: the container runtime timed out while creating or starting the container or the pod's sandbox
    why: Common causes are an overloaded disk, low memory on the node and a hung volume. For a sandbox, the network plugin may also be slow.
    fix: Check the node's CPU, disk and memory load. The kubelet usually retries automatically.
  zh:
    title: 容器运行时在创建或启动容器或 Pod 沙箱时超时
    why: 常见原因是磁盘负载过高、节点内存不足，或某个卷没有响应。对于沙箱，也可能是网络插件响应缓慢。
    fix: 检查节点的 CPU、磁盘和内存负载。kubelet 通常会自动重试。
  next:
    - node: cat /proc/pressure/io /proc/pressure/memory
      en: whether the node is under I/O or memory pressure
      zh: 节点是否存在 I/O 或内存压力
  samples:
    - 'failed to "StartContainer" for "web" with RunContainerError: "context deadline exceeded"'

- id: runtime-handler-missing
  source: containerd/containerd internal/cri/config/config.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'no runtime for "{handler}" is configured'
    - 'failed to find runtime handler {handler} from runtime list'
    - 'failed to find runtime handler "{handler}"'
    - 'RuntimeHandler "{handler}" not supported'
  brief: [Runtime handler not configured, 未配置运行时处理程序]
  en:
    title: 'the runtime handler {handler} is not configured on the node'
    why: The pod's RuntimeClass usually names the handler. Handlers such as gVisor, Kata and NVIDIA must be configured in each node's container runtime.
    fix: 'Install and configure {handler} on the node, or set `scheduling.nodeSelector` in the RuntimeClass to select nodes that have it.'
  zh:
    title: '节点上没有配置运行时处理程序 {handler}'
    why: 处理程序通常由 Pod 的 RuntimeClass 指定。gVisor、Kata 和 NVIDIA 等处理程序必须在每个节点的容器运行时中配置。
    fix: 在节点上安装并配置 {handler}，或通过 RuntimeClass 的 `scheduling.nodeSelector` 把 Pod 限制在具备它的节点上。
  next:
    - kubectl get runtimeclasses
  samples:
    - 'Failed to create pod sandbox: rpc error: code = Unknown desc = failed to get sandbox runtime: no runtime for "kata" is configured'

- id: runtime-binary-missing
  source: containerd/containerd core/runtime/v2/shim_manager.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'runtime "{runtime}" binary not installed "{program}"'
    - 'exec: "{program}": executable file not found in $PATH: … failed to start shim'
    - 'failed to start shim: start failed: … executable file not found'
    - 'unable to retrieve OCI runtime error … fork/exec {program}: no such file or directory'
    - 'unable to retrieve OCI runtime error … exec: "{program}": executable file not found'
  en:
    title: '{program|a binary} is required by the container runtime but missing on the node'
    why: containerd is configured with a runtime that was never installed, was removed by an update, or is not in its `PATH`.
    fix: Install the missing runtime or shim on the node (for runc, the containerd.io or runc package), then restart containerd.
  zh:
    title: '节点上缺少容器运行时所需的 {program|二进制文件}'
    why: containerd 配置的运行时从未安装、在更新时被删除，或不在其 `PATH` 中。
    fix: 在节点上安装缺少的运行时或 shim（runc 对应 containerd.io 或 runc 软件包），然后重启 containerd。
  next:
    - node: containerd --version; runc --version
      en: whether both are installed
      zh: 两者是否已安装
  samples:
    - 'failed to start shim: failed to resolve runtime path: runtime "io.containerd.runsc.v1" binary not installed "containerd-shim-runsc-v1": file does not exist: unknown'
    - 'OCI runtime create failed: unable to retrieve OCI runtime error (open /run/containerd/io.containerd.runtime.v2.task/k8s.io/8d5e/log.json: no such file or directory): fork/exec /usr/local/bin/runc: no such file or directory: unknown'

- id: shim-version-differs
  source: containerd/containerd core/runtime/v2/shim.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: any
  patterns: 'unsupported shim version'
  en:
    title: the running containerd is older than its shim, so containers cannot start
    why: Usually an update replaced containerd-shim-runc-v2 while the old containerd kept running.
    fix: Drain the node, install both from the same release, and restart containerd (and Docker, if it is used).
  zh:
    title: 正在运行的 containerd 比其 shim 旧，容器无法启动
    why: 通常是更新替换了 containerd-shim-runc-v2，而旧的 containerd 仍在运行。
    fix: 排空节点，安装同一版本的 containerd 和 shim，并重启 containerd（如使用 Docker，也要重启）。
  next:
    - node: containerd --version
      en: which release is installed
      zh: 已安装的版本
  samples:
    - 'failed to start shim: start failed: unsupported shim version (3): not implemented'

- id: container-snapshot-missing
  source: containerd/containerd internal/cri/server/container_create.go
  severity: critical
  site: [pod]
  role: wrapper
  speakers: any
  patterns:
    - 'failed to create containerd container: … snapshot {snapshot} does not exist: not found'
    - 'failed to create containerd container: error unpacking image'
    - 'parent snapshot {snapshot} does not exist: not found'
  en:
    title: 'the runtime cannot unpack the image on the node'
    why: Usually the node's copy of the image is missing a layer after a full disk, a hard reset or manual file deletion.
    fix: Check that the node has free disk space. Then remove the image with `crictl rmi` so that it is pulled again; an image that was loaded manually must be imported again.
  zh:
    title: '运行时无法在节点上解包镜像'
    why: '常见原因是节点上的镜像副本不完整：磁盘写满、强制重启或手动删除文件之后，缺少了其中一层。'
    fix: 确认节点有可用磁盘空间，然后用 `crictl rmi` 删除镜像，使其重新拉取；手动导入的镜像需要重新导入。
  next:
    - node: crictl images
      en: which images the node has
      zh: 节点上已有的镜像
  samples:
    - 'Error: failed to create containerd container: error creating container rootfs: parent snapshot sha256:7d1f does not exist: not found'

- id: container-root-not-mounted
  source: containerd/containerd cmd/containerd-shim-runc-v2/runc/container.go
  severity: critical
  site: [pod]
  role: wrapper
  certain: true
  speakers: any
  covers: [value-refused]
  patterns:
    - 'failed to mount rootfs component: {reason...}'
  short_why: [2]
  brief: [Cannot mount root file system, 无法挂载根文件系统]
  en:
    title: the runtime cannot mount the container's root file system
    why: 'The mount failed with: {reason}. A common cause is a runtime data directory on overlayfs, NFS or old XFS, as when Kubernetes runs inside a container.'
    fix: Check the file system of the runtime's data directory. If it does not support overlayfs, move the directory to ext4 or XFS with `ftype=1`.
  zh:
    title: 运行时无法挂载容器的根文件系统
    why: '挂载失败：{reason}。常见原因是运行时的数据目录位于 overlayfs、NFS 或旧格式的 XFS 上，例如在容器中运行 Kubernetes 时。'
    fix: 检查运行时数据目录所在的文件系统。如果它不支持 overlayfs，请将该目录迁移到 ext4 或启用了 `ftype=1` 的 XFS。
  next:
    - node: df -T /var/lib/containerd /var/lib/containers
      en: which file system the runtime uses
      zh: 运行时使用的文件系统
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: failed to mount rootfs component: invalid argument: unknown'

- id: pod-sandbox-gone
  source: containerd/containerd internal/cri/server/podsandbox/sandbox_status.go
  severity: warning
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'failed to get sandbox container task: no running task found'
  brief: [Sandbox has exited, 沙箱已退出]
  en:
    title: the pod's sandbox has exited, so its containers cannot start
    why: 'The sandbox may have been OOM-killed or lost in a runtime restart. The kubelet creates a new one, but a pod with `restartPolicy: Never` may fail instead.'
    fix: Ignore a single occurrence. If it recurs, check the node's memory and the container runtime log.
  zh:
    title: Pod 的沙箱已退出，其容器无法启动
    why: '沙箱可能因内存不足被杀死（OOM），或在运行时重启时丢失。kubelet 会创建新的沙箱，但设置了 `restartPolicy: Never` 的 Pod 可能直接失败。'
    fix: 只出现一次可以忽略。如果反复出现，请检查节点内存和容器运行时日志。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to get sandbox container task: no running task found: task 8d5e3f9c1b7a not found: not found'

- id: pod-cgroup-not-made
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'unable to ensure pod container exists: {reason...}'
  short_why: [2]
  en:
    title: the kubelet cannot create the pod's cgroup
    why: 'The kubelet reports: {reason}. Common causes are an unresponsive systemd and a kernel that has run out of memory or cgroups.'
    fix: Restart the kubelet on that node. If the error recurs, drain and reboot the node.
  zh:
    title: kubelet 无法创建 Pod 的 cgroup
    why: 'kubelet 报告：{reason}。常见原因是 systemd 无响应，或内核的内存或 cgroup 已耗尽。'
    fix: 重启该节点上的 kubelet。如果错误再次出现，请排空并重启节点。
  next:
    - kubectl describe {object}
  samples:
    - 'unable to ensure pod container exists: failed to create container for [kubepods burstable pod0f7a3f0e] : dbus: connection closed by user'

- id: pod-directories-not-made
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  role: wrapper
  speakers: any
  covers: [kernel-disk-full-node, disk-full, file-system-read-only]
  patterns:
    - 'error making pod data directories: {reason...}'
  short_why: [2]
  en:
    title: the kubelet cannot create the pod's directories
    why: 'The kubelet reports: {reason}. Usually the disk is full, out of inodes or read-only.'
    fix: 'Free space on the file system that holds /var/lib/kubelet. If it is read-only, check `dmesg` for disk errors and repair it.'
  zh:
    title: 'kubelet 无法创建 Pod 的目录'
    why: 'kubelet 报告：{reason}。通常是磁盘已满、inode 耗尽或变为只读。'
    fix: '释放 /var/lib/kubelet 所在文件系统的空间。如果它变为只读，请用 `dmesg` 检查磁盘错误并修复。'
  next:
    - node: df -h /var/lib/kubelet; df -i /var/lib/kubelet
      en: how much space and how many inodes are left
      zh: 剩余的空间和 inode
  samples:
    - 'error making pod data directories: mkdir /var/lib/kubelet/pods/0f7a3f0e: no space left on device'

- id: volume-relabel-failed
  source: cri-o/cri-o server/label_linux.go
  severity: critical
  site: [storage]
  role: cause
  speakers: any
  patterns:
    - 'relabel failed {path}: lsetxattr'
    - 'failed to set file label on {path}: {reason...}'
  en:
    title: 'the volume at {path} cannot be relabelled for SELinux'
    why: Usually the file system does not allow relabelling, as with NFS, some FUSE file systems and read-only volumes. A full volume or an invalid label can also cause this.
    fix: Check the error at the end of the message. If relabelling is unsupported, use a CSI driver that supports `seLinuxMount`, or mount the volume with the `context=` option.
  zh:
    title: '无法为 {path} 处的卷重新设置 SELinux 标签'
    why: 通常是文件系统不允许重新设置标签，例如 NFS、某些 FUSE 文件系统和只读卷。卷已满或标签无效也可能导致此错误。
    fix: 查看消息末尾的错误。如果不支持重新设置标签，请使用支持 `seLinuxMount` 的 CSI 驱动，或用 `context=` 选项挂载该卷。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: relabel failed /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~nfs/data: lsetxattr /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~nfs/data/x: operation not supported'

- id: shim-gone
  source: unconfirmed
  severity: warning
  site: [runtime]
  role: cause
  speakers: any
  patterns:
    - 'ttrpc: closed: unknown'
  en:
    title: containerd lost its connection to the container's shim
    why: Usually the shim process exited or was killed, for example because the node ran out of memory.
    fix: Wait for the kubelet to retry. If the error recurs, check the node's memory and the containerd log.
  zh:
    title: containerd 与容器的 shim 之间的连接已断开
    why: 通常是 shim 进程已退出或被杀死，例如因为节点内存耗尽。
    fix: 等待 kubelet 重试。如果错误再次出现，请检查节点内存和 containerd 日志。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to start containerd task "web": ttrpc: closed: unknown'

- id: container-start-refused
  source: containerd/containerd internal/cri/server/container_start.go
  severity: critical
  site: [pod]
  role: wrapper
  speakers: any
  superseded_by: [crashloop, config-error]
  patterns:
    - 'runtime create failed: {reason...}'
    - 'runtime start failed: {reason...}'
    - 'container create failed: {reason...}'
    - 'runc create failed: {reason...}'
    - 'failed to start containerd task "{task}": {reason...}'
    - 'failed to start shim: start failed: {reason...}'
    - 'oci runtime error: {reason...}'
    - 'create shim task: {reason...}'
    - 'create containerd task: {reason...}'
  unless: ['hcs::', hcsshim, exec failed, runtime exec failed, FailedCreatePodSandBox, 'ttrpc: closed', unsupported shim version]
  en:
    title: 'the runtime could not start the container'
    why: 'The container failed before its command ran: {reason|the reason is in the pod''s events}.'
    fix: 'Compare the container''s command, mounts and limits with what the error names. The kubelet retries automatically, but a pod with `restartPolicy: Never` may need to be recreated.'
  zh:
    title: '容器运行时无法启动容器'
    why: '容器在其命令运行之前就失败了：{reason|原因见 Pod 的事件}。'
    fix: '对照报错内容，检查容器的命令、挂载和资源限制。kubelet 会自动重试，但设置了 `restartPolicy: Never` 的 Pod 可能需要重建。'
  next:
    - kubectl describe {object}
  samples:
    - 'Error: failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: invalid rootfs: not an absolute path, or a symlink: unknown'

- id: named-object-missing
  source: unconfirmed
  fallback: true
  severity: warning
  role: generic
  speakers: any
  patterns:
    - 'secrets "{missing}" not found'
    - 'secret {space}/{missing} does not exist'
    - 'secret {space}/{missing} not found'
    - 'configmaps "{missing}" not found'
    - 'serviceaccounts "{missing}" not found'
    - 'secret not found'
    - 'Couldn''t get secret {missing}'
    - 'configmap not found'
  unless: ['Error from server', 'Issuing certificate', 'provision volume', 'Volume.', 'presenting challenge', 'webhook']
  brief: [Referenced object unavailable, 引用的对象不可用]
  en:
    title: 'a referenced object is missing or could not be read ({missing|a Secret or ConfigMap})'
    why: Usually it has not been created yet, was deleted, is in another namespace, or its name is misspelled. "Couldn't get secret" also appears when access is forbidden or the request times out.
    fix: If the object is missing, create it in the expected namespace, or correct the reference to it. Otherwise check the error at the end of the message.
  zh:
    title: '被引用的对象不存在或无法读取（{missing|Secret 或 ConfigMap}）'
    why: 通常是该对象尚未创建、已被删除、位于其他命名空间，或名称拼写有误。访问被禁止或请求超时时，也会出现“Couldn't get secret”。
    fix: 如果对象不存在，请在预期的命名空间中创建它，或修正对它的引用。否则请查看消息末尾的错误。
  samples:
    - 'the credentials are missing: secret shop/storage-key does not exist'

- id: container-not-made
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go
  severity: warning
  site: [pod]
  role: state
  speakers: any
  superseded_by: [config-error, crashloop]
  patterns:
    - 'Error: CreateContainerConfigError'
    - 'Error: CreateContainerError'
    - 'Error: RunContainerError'
    - 'Reason: CreateContainerConfigError'
    - 'Reason: CreateContainerError'
    - 'Reason: RunContainerError'
    - 'Reason: ContainerCannotRun'
  en:
    title: the container could not be created or started
    why: CreateContainerConfigError usually means a missing ConfigMap, Secret or key. The other reasons come from the runtime and usually concern the command or a mount.
    fix: Check the preceding "Failed" event, or the message in the container's state.
  zh:
    title: 容器无法创建或启动
    why: CreateContainerConfigError 通常表示缺少 ConfigMap、Secret 或其中的键。其他几种原因来自运行时，通常与命令或挂载有关。
    fix: 查看紧接在它之前的“Failed”事件，或容器状态中的消息。
  next:
    - kubectl describe {object}
  samples:
    - 'Error: CreateContainerConfigError'

- id: device-hook-failed
  source: kubernetes/kubernetes pkg/kubelet/cm/devicemanager/manager.go; kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Internal PreStartContainer hook failed: {reason...}'
    - 'Internal PreCreateContainer hook failed: {reason...}'
    - 'device plugin PreStartContainer rpc failed with err: {reason...}'
  en:
    title: 'the node could not prepare devices or CPUs for the container'
    why: 'A pre-start call to the device plugin or the kubelet''s resource managers failed: {reason}.'
    fix: Check the device plugin pod and the kubelet log on that node. The kubelet retries automatically.
  zh:
    title: '节点无法为容器准备设备或 CPU'
    why: '启动前对设备插件或 kubelet 资源管理器的调用失败：{reason}。'
    fix: 检查该节点上的设备插件 Pod 和 kubelet 日志。kubelet 会自动重试。
  next:
    - run: kubectl get pods -A -o wide
      en: whether the device plugin runs on that node
      zh: 该节点上的设备插件是否在运行
  samples:
    - 'Internal PreStartContainer hook failed: device plugin PreStartContainer rpc failed with err: rpc error: code = Unavailable desc = connection error'

# Probes.

- id: probe-path-missing
  source: kubernetes/kubernetes pkg/probe/http/http.go
  severity: warning
  site: [pod]
  role: cause
  certain: true
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - '{probe} probe failed: HTTP probe failed with statuscode: 404'
    - 'HTTP probe failed with statuscode: 404'
  brief: [Probe path returns 404, 探针路径返回 404]
  en:
    title: the probe's path returns 404 Not Found
    why: The application does not serve the path that the probe requests. A failing readiness probe stops Service traffic to the pod. Repeated liveness or startup failures restart the container.
    fix: Set the probe's `path` to an endpoint that this version of the application serves, such as /healthz. If the path is right, check the port and whether the application has finished starting.
  zh:
    title: 探针的路径返回 404 Not Found
    why: 应用没有提供探针所请求的路径。就绪探针失败时，Service 不再向该 Pod 转发流量。存活探针或启动探针连续失败会导致容器重启。
    fix: 将探针的 `path` 设为该版本应用提供的端点，例如 /healthz。如果路径无误，请检查端口以及应用是否已完成启动。
  next:
    - kubectl describe {object}
    - kubectl logs {pod}
  samples:
    - 'Readiness probe failed: HTTP probe failed with statuscode: 404'

- id: probe-login-needed
  source: kubernetes/kubernetes pkg/probe/http/http.go
  severity: warning
  site: [pod]
  role: cause
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - '{probe} probe failed: HTTP probe failed with statuscode: 401'
    - '{probe} probe failed: HTTP probe failed with statuscode: 403'
  short_why: [2]
  brief: [Probe is denied access, 探针被拒绝访问]
  en:
    title: the probe is rejected as unauthorized or forbidden
    why: 'The {probe} probe received a 401 or 403. The kubelet sends no credentials by default, and the application may also reject its source address or `Host` header.'
    fix: Point the probe at a path that needs no authentication, or send credentials with `httpHeaders` (readable by anyone who can view the pod).
  zh:
    title: 探针请求因未认证或无权限被拒绝
    why: '{probe} 探针收到了 401 或 403。kubelet 默认不发送凭据；应用也可能拒绝其源地址或 `Host` 请求头。'
    fix: 将探针指向无需认证的路径，或用 `httpHeaders` 发送凭据（能查看该 Pod 的人都能读到）。
  next:
    - kubectl describe {object}
  samples:
    - 'Liveness probe failed: HTTP probe failed with statuscode: 401'

- id: probe-bad-request
  source: kubernetes/kubernetes pkg/probe/http/http.go
  severity: warning
  site: [pod]
  role: cause
  tags: [guesses]
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - '{probe} probe failed: HTTP probe failed with statuscode: 400'
    - '{probe} probe failed: … malformed HTTP response'
    - '{probe} probe failed: … malformed HTTP status code'
  brief: [Probe gets a bad response, 探针收到异常响应]
  en:
    title: the probe gets a 400 or a malformed response, often because of its Host header or HTTP on an HTTPS port
    why: A port that uses TLS, gRPC or another protocol does not accept plain HTTP.
    fix: 'Set `scheme: HTTPS` on the probe, or use a `grpc` or `tcpSocket` probe. If the application rejects unknown hostnames, set `Host` in `httpHeaders`.'
  zh:
    title: 探针收到 400 或格式错误的响应，常见原因是 Host 头被拒绝，或向 HTTPS 端口发送 HTTP
    why: 使用 TLS、gRPC 或其他协议的端口不接受明文 HTTP。
    fix: '在探针上设置 `scheme: HTTPS`，或改用 `grpc` 或 `tcpSocket` 探针。如果应用会拒绝未知的主机名，请在 `httpHeaders` 中设置 `Host`。'
  next:
    - kubectl describe {object}
  samples:
    - 'Readiness probe failed: HTTP probe failed with statuscode: 400'

- id: probe-server-error
  source: kubernetes/kubernetes pkg/probe/http/http.go
  severity: warning
  site: [pod]
  role: generic
  tags: [symptom]
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, crashloop, exit-137-oom, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - '{probe} probe failed: HTTP probe failed with statuscode: 5{code}'
    - 'HTTP probe failed with statuscode: 5{code}'
  en:
    title: 'the probe receives a server error (5{code})'
    why: 'The {probe|kubelet''s} probe failed, usually because the application is still starting or a dependency such as its database is unavailable. A sidecar that forwards probes, such as Istio''s, also returns a server error when it cannot reach the application.'
    fix: Check the application log. Keep dependency checks out of liveness probes, or an outage elsewhere will restart this container too.
  zh:
    title: '探针收到服务器错误（5{code}）'
    why: '{probe|kubelet 的} 探针失败，通常是因为应用仍在启动，或数据库等依赖不可用。转发探针请求的 sidecar（例如 Istio 的 sidecar）在无法访问应用时也会返回服务器错误。'
    fix: 查看应用日志。不要在存活探针中检查依赖，否则别处的故障也会导致该容器重启。
  next:
    - kubectl logs {pod}
    - kubectl describe {object}
  samples:
    - 'Liveness probe failed: HTTP probe failed with statuscode: 503'

- id: probe-other-status
  source: kubernetes/kubernetes pkg/probe/http/http.go
  severity: warning
  site: [pod]
  role: generic
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns: '{probe} probe failed: HTTP probe failed with statuscode: {code}'
  brief: ['Probe gets HTTP {code}', '探针收到 HTTP {code}']
  en:
    title: 'the probe fails with HTTP status {code}'
    why: 'The {probe} probe succeeds only on status codes 200 to 399.'
    fix: Check the application log for why it returns this status. Point the probe at a path that returns 200 when the application is healthy.
  zh:
    title: '探针失败，HTTP 状态码为 {code}'
    why: 对 {probe} 探针来说，只有 200 到 399 之间的状态码才算成功。
    fix: 在应用日志中查找返回该状态码的原因。将探针指向应用健康时返回 200 的路径。
  next:
    - kubectl logs {pod}
  samples:
    - 'Readiness probe failed: HTTP probe failed with statuscode: 429'

- id: probe-refused
  source: kubernetes/kubernetes pkg/probe/grpc/grpc.go
  severity: warning
  site: [pod]
  role: generic
  tags: [symptom]
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, crashloop, exit-137-oom, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - '{probe} probe failed: error: failed to connect service at "{address}": … connection refused'
    - '{probe} probe failed: timeout: failed to connect service "{address}" within … connection refused'
    - '{probe} probe failed: … dial tcp {address}: … connection refused'
    - '{probe} probe failed: connection refused'
  short_why: [2]
  brief: [Probe port is not listening, 探针的端口无人监听]
  en:
    title: the probe finds nothing listening on {address|its port}
    why: 'The {probe} probe''s connection was refused. Usually the application is starting or stopping, has crashed, or listens on another port or only on localhost. This is normal for a few seconds after startup. A firewall rule can also reject the connection.'
    fix: Check that the probe uses the application's port and that the application listens on the probed address, usually with 0.0.0.0. If it is just slow to start, add a startup probe.
  zh:
    title: 探针访问的 {address|端口} 上没有程序监听
    why: '{probe} 探针的连接被拒绝。通常是应用正在启动或退出、已崩溃、监听了其他端口，或只监听 localhost。启动后的最初几秒出现属于正常。防火墙规则也可能拒绝连接。'
    fix: 确认探针使用的是应用的端口，且应用监听了被探测的地址。如果只是启动较慢，请添加启动探针。
  next:
    - kubectl logs {pod}
    - kubectl describe {object}
  variants:
    - when: {contains: ['tcp 127.0.0.1', 'tcp [::1]']}
      en:
        title: 'the probe finds nothing listening on {address|its port}'
        why: The program has not opened its port, so it is stuck while starting or has exited. The probe uses the loopback address of the node, as those of network agents and control-plane pods do.
        fix: Read the container's log for the step at which it is waiting or failing.
      zh:
        title: '探针访问的 {address|端口} 上没有程序监听'
        why: 程序没有打开端口，说明它卡在启动过程中或已退出。该探针访问的是节点的回环地址，网络代理和控制平面的 Pod 都是如此。
        fix: 查看容器日志，确认它在哪一步等待或失败。
    - when: {contains: [startup probe failed]}
      brief: [Startup probe is refused, 启动探针连接被拒绝]
      en:
        title: 'the startup probe finds nothing listening on {address|its port}'
        why: The application is not listening yet, or listens on another port or only on localhost. This is normal until `failureThreshold` is reached.
        fix: Check the startup probe's port, and that the application listens on 0.0.0.0. If it is just slow to start, raise `failureThreshold`.
      zh:
        title: '启动探针发现 {address|其端口} 上没有监听'
        why: 应用尚未开始监听、监听了其他端口，或只监听 localhost。在达到 `failureThreshold` 之前，这属于正常。
        fix: 检查启动探针的端口，并确认应用监听 0.0.0.0。如果只是启动较慢，请调高 `failureThreshold`。
  samples:
    - 'Liveness probe failed: Get "http://10.244.1.17:8080/healthz": dial tcp 10.244.1.17:8080: connect: connection refused'
    - 'Readiness probe failed: dial tcp 10.244.1.17:5432: connect: connection refused'
    - 'Liveness probe failed: Get http://10.244.1.17:8080/healthz: dial tcp 10.244.1.17:8080: getsockopt: connection refused'

- id: probe-timeout
  source: kubernetes/kubernetes pkg/probe/grpc/grpc.go
  severity: warning
  site: [pod]
  role: generic
  tags: [symptom]
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, crashloop, exit-137-oom, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - '{probe} probe failed: Get "{url}": context deadline exceeded'
    - '{probe} probe failed: Get "{url}": net/http: request canceled'
    - '{probe} probe failed: Get "{url}": net/http: timeout awaiting response headers'
    - '{probe} probe failed: Get "{url}": net/http: TLS handshake timeout'
    - '{probe} probe failed: Get "{url}": dial tcp {address}: i/o timeout'
    - '{probe} probe failed: dial tcp {address}: i/o timeout'
    - '{probe} probe failed: timeout: health rpc did not complete within {limit}'
    - '{probe} probe failed: timeout: failed to connect service "{url}" within {limit}'
  unless: [connection refused]
  short_why: [2]
  en:
    title: the probe timed out
    why: 'The {probe} probe waits for `timeoutSeconds`, one second by default. The application may be starting, CPU-throttled or hung. If the connection itself times out, the pod network or a firewall may be dropping packets. A gRPC probe also times out if the port is closed or expects TLS.'
    fix: Compare the container's CPU usage with its limit, and check its log. Raise `timeoutSeconds` if the application is healthy but slow to respond.
  zh:
    title: 探针超时
    why: '{probe} 探针的等待时间为 `timeoutSeconds`，默认一秒。应用可能正在启动、受到 CPU 限流或已卡死。如果是建立连接时超时，则可能是 Pod 网络或防火墙在丢包。端口未监听或要求 TLS 时，gRPC 探针也会超时。'
    fix: 对比容器的 CPU 用量与其限制，并查看日志。如果应用正常而只是响应较慢，请调高 `timeoutSeconds`。
  next:
    - run: kubectl top pod {pod} --containers
      en: each container's CPU usage
      zh: 各容器的 CPU 用量
    - kubectl logs {pod}
  samples:
    - 'Readiness probe failed: Get "http://10.244.1.17:8080/healthz": context deadline exceeded (Client.Timeout exceeded while awaiting headers)'
    - 'Readiness probe failed: Get http://10.244.1.17:8080/healthz: net/http: request canceled (Client.Timeout exceeded while awaiting headers)'

- id: probe-no-route
  source: kubernetes/kubernetes pkg/kubelet/prober/prober.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - 'probe failed: … no route to host'
    - 'probe failed: … network is unreachable'
  en:
    title: the probe has no network route to its target
    why: The cause is usually the pod network or a firewall on the node, not the application. It can also appear briefly while a pod is being deleted.
    fix: Check the network plugin pod on that node, and any firewalld or other firewall rules.
  zh:
    title: 探针没有到达目标的网络路由
    why: 问题通常在 Pod 网络或节点的防火墙，而不在应用。删除 Pod 期间也可能短暂出现。
    fix: 检查该节点上网络插件的 Pod，以及 firewalld 等防火墙规则。
  next:
    - kubectl get pods -n kube-system -o wide
  samples:
    - 'Readiness probe failed: Get "http://10.244.1.17:8080/healthz": dial tcp 10.244.1.17:8080: connect: no route to host'

- id: probe-connection-closed
  source: kubernetes/kubernetes pkg/kubelet/prober/prober.go
  severity: warning
  site: [pod]
  role: generic
  tags: [symptom]
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, crashloop, exit-137-oom, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - '{probe} probe failed: Get "http{url}": EOF'
    - '{probe} probe failed: … connection reset by peer'
    - '{probe} probe failed: … server closed idle connection'
    - '{probe} probe failed: … unexpected EOF'
    - 'Probe errored … unexpected EOF'
  brief: [Probe connection closed, 探针的连接被关闭]
  en:
    title: the probe's connection was closed without a complete response
    why: Usually the application is shutting down, crashing or overloaded, or expects a different protocol on that port.
    fix: Check the application log at that time, and confirm that the port serves the protocol that the probe uses.
  zh:
    title: 探针的连接在收到完整响应之前被关闭
    why: 通常是应用正在退出、崩溃或过载，或者该端口使用的是其他协议。
    fix: 查看该时刻的应用日志，并确认该端口提供的正是探针所用的协议。
  next:
    - kubectl logs {pod}
  samples:
    - 'Liveness probe failed: Get "http://10.244.1.17:8080/healthz": EOF'
    - 'Liveness probe failed: Get "http://10.244.1.17:8080/healthz": read tcp 10.244.1.1:41852->10.244.1.17:8080: read: connection reset by peer'

- id: probe-tls
  source: kubernetes/kubernetes pkg/kubelet/prober/prober.go
  severity: warning
  site: [pod]
  role: cause
  certain: true
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - 'probe failed: … server gave HTTP response to HTTPS client'
    - 'probe failed: … tls: first record does not look like a TLS handshake'
  brief: [Probe uses the wrong protocol, 探针的协议不对]
  en:
    title: the probe uses HTTPS, but the port does not use TLS
    why: 'The probe has `scheme: HTTPS` or was redirected to HTTPS, but the application responds in plain text.'
    fix: 'Remove `scheme: HTTPS` from the probe, or point it at the TLS port or at a path that does not redirect.'
  zh:
    title: 探针使用 HTTPS，但该端口没有启用 TLS
    why: '探针设置了 `scheme: HTTPS` 或被重定向到 HTTPS，但应用以明文响应。'
    fix: '从探针中去掉 `scheme: HTTPS`，或将其指向 TLS 端口或不会重定向的路径。'
  next:
    - kubectl describe {object}
  samples:
    - 'Readiness probe failed: Get "https://10.244.1.17:8080/healthz": http: server gave HTTP response to HTTPS client'

- id: probe-grpc-unimplemented
  source: kubernetes/kubernetes pkg/probe/grpc/grpc.go
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: any
  patterns: 'this server does not implement the grpc health protocol (grpc.health.v1.Health)'
  brief: [No gRPC health service, 没有 gRPC 健康检查服务]
  en:
    title: the application does not implement the gRPC health service that the probe calls
    why: A `grpc` probe calls grpc.health.v1.Health.
    fix: Register the gRPC health service in the application, or use a `tcpSocket` probe.
  zh:
    title: 应用没有实现探针调用的 gRPC 健康检查服务
    why: '`grpc` 探针调用 grpc.health.v1.Health。'
    fix: 在应用中注册 gRPC 健康检查服务，或改用 `tcpSocket` 探针。
  next:
    - kubectl describe {object}
  samples:
    - 'Liveness probe failed: error: this server does not implement the grpc health protocol (grpc.health.v1.Health): unknown service grpc.health.v1.Health'

- id: probe-grpc-not-serving
  source: kubernetes/kubernetes pkg/probe/grpc/grpc.go
  severity: warning
  site: [pod]
  role: wrapper
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - 'service unhealthy (responded with "{status}")'
    - 'probe failed: error: health rpc probe failed: {reason...}'
  en:
    title: 'the gRPC health check failed'
    why: 'The usual cause is that the application is not ready: it is starting or stopping, or a dependency is unavailable. The probe may also name a service that the application has not registered.'
    fix: Check the application log, and compare the probe's `service` with the names that the application registers.
  zh:
    title: 'gRPC 健康检查失败'
    why: '常见原因是应用未就绪：正在启动或退出，或所依赖的服务不可用。也可能探针指定了应用未注册的服务名。'
    fix: 查看应用日志，并核对探针的 `service` 与应用注册的名称。
  next:
    - kubectl logs {pod}
  samples:
    - 'Readiness probe failed: service unhealthy (responded with "NOT_SERVING")'

- id: probe-command-timeout
  source: kubernetes/kubernetes staging/src/k8s.io/cri-client/pkg/remote_runtime.go
  severity: warning
  site: [pod]
  role: generic
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - 'ExecSync … failed to exec in container: timeout {limit} exceeded'
    - 'probe failed: command timed out: "{command...}" timed out after {limit}'
    - 'probe failed: command "{command...}" timed out'
    - 'probe errored: … failed to exec in container: timeout {limit} exceeded'
    - 'probe errored and resulted in unknown state: … timeout {limit} exceeded'
    - 'probe errored and resulted in unknown state: … DeadlineExceeded'
    - 'probe errored: … DeadlineExceeded'
  short_why: [2]
  en:
    title: the probe's command timed out
    why: The probe waits for `timeoutSeconds`, one second by default. The command may be slow, or the application or the container runtime may be overloaded or hung.
    fix: If the application is healthy, raise `timeoutSeconds` or use a lighter check, such as `httpGet` or `tcpSocket`.
  zh:
    title: 探针的命令超时
    why: 探针的等待时间为 `timeoutSeconds`，默认一秒。可能是命令本身较慢，也可能是应用或容器运行时过载或卡死。
    fix: 如果应用正常，请调高 `timeoutSeconds`，或改用更轻量的检查，例如 `httpGet` 或 `tcpSocket`。
  next:
    - kubectl describe {object}
  samples:
    - 'Liveness probe failed: command timed out: "/bin/sh -c /app/check.sh" timed out after 1s'

- id: probe-program-missing
  source: containerd/containerd cmd/containerd-shim-runc-v2/process/exec.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  patterns:
    - 'probe errored… exec: "{program}": executable file not found in $PATH'
    - 'probe errored… exec: "{program}": stat {path}: no such file or directory'
    - 'probe failed: OCI runtime exec failed… exec: "{program}": executable file not found in $PATH'
    - 'probe failed: /bin/sh: {program}: not found'
    - 'probe failed: sh: {program}: not found'
  brief: [Probe command not found, 找不到探针的命令]
  en:
    title: 'the probe runs {program}, which was not found in the image'
    why: Minimal images often lack curl, wget and bash. The path may also be wrong, or the command and its arguments may be written as one list item.
    fix: 'Correct the command, add {program} to the image, or use an `httpGet`, `tcpSocket` or `grpc` probe, which needs no tools in the image.'
  zh:
    title: '探针要运行 {program}，但镜像中找不到它'
    why: 精简镜像往往没有 curl、wget 和 bash。也可能是路径有误，或命令和参数写成了同一个列表项。
    fix: '修正命令、把 {program} 加入镜像，或改用 `httpGet`、`tcpSocket` 或 `grpc` 探针（无需镜像中有任何工具）。'
  next:
    - kubectl describe {object}
  samples:
    - 'Readiness probe errored and resulted in unknown state: rpc error: code = Unknown desc = failed to exec in container: failed to start exec "3e9f": OCI runtime exec failed: exec failed: unable to start container process: exec: "curl": executable file not found in $PATH: unknown'

- id: probe-port-name-unknown
  source: kubernetes/kubernetes pkg/probe/util.go
  severity: critical
  site: [pod]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'probe errored… strconv.Atoi: parsing "{port}": invalid syntax'
    - 'probe errored… port {port} not found'
  brief: [Probe port not declared, 探针的端口未声明]
  en:
    title: 'the probe uses the port name {port}, which the container does not declare'
    why: A named port must be listed under `ports` in the same container.
    fix: Add that name to the container's port, or use the port number in the probe.
  zh:
    title: '探针使用了端口名称 {port}，而容器没有声明它'
    why: 端口名称必须写在同一容器的 `ports` 之下才有效。
    fix: 在容器中为端口加上该名称，或在探针中直接写端口号。
  next:
    - run: kubectl get pod {pod} -o jsonpath='{.spec.containers[*].ports}'
      en: which ports are declared
      zh: 声明了哪些端口
  samples:
    - 'Readiness probe errored: strconv.Atoi: parsing "http": invalid syntax'

- id: probe-container-gone
  source: containerd/containerd cmd/containerd-shim-runc-v2/process/init_state.go
  severity: info
  site: [pod]
  role: state
  speakers: any
  patterns:
    - 'probe errored… container not running'
    - 'probe errored… no running task found'
    - 'probe errored… container is in CONTAINER_EXITED state'
    - 'probe errored… cannot exec in a stopped'
    - 'probe failed: … cannot exec in a stopped'
  en:
    title: the probe ran while the container was stopping or had already exited
    why: This message does not show why the container stopped.
    fix: Leave the probe as it is. If the container keeps crashing, check the log of its previous run.
  zh:
    title: 探针执行时容器正在停止或已经退出
    why: 该消息不能说明容器停止的原因。
    fix: 无需修改探针。如果容器反复崩溃，请查看上次运行的日志。
  next:
    - kubectl logs {pod} --previous
  samples:
    - 'Readiness probe errored and resulted in unknown state: rpc error: code = NotFound desc = failed to exec in container: failed to load task: no running task found: task 8d5e not found: not found'

- id: probe-file-missing
  source: kubernetes/kubernetes pkg/kubelet/prober/prober.go
  severity: warning
  site: [pod]
  role: cause
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing]
  patterns:
    - "{probe} probe failed: cat: can't open '{file}': No such file or directory"
    - '{probe} probe failed: cat: {file}: No such file or directory'
    - '{probe} probe failed: stat: {file}: No such file or directory'
  brief: [Probe file not found, 找不到探针检查的文件]
  en:
    title: 'the file {file} that the probe checks does not exist'
    why: The application has not created it yet or removed it to signal that it is unhealthy, or the probe's path is wrong.
    fix: Check the path in the probe, and the application log to see what it is waiting for.
  zh:
    title: '探针检查的文件 {file} 不存在'
    why: 应用尚未创建该文件，或删除了它以表示自身不健康；也可能是探针中的路径有误。
    fix: 检查探针中的路径，并查看应用日志，了解它在等待什么。
  next:
    - kubectl logs {pod}
  samples:
    - "Readiness probe failed: cat: can't open '/tmp/ready': No such file or directory"

- id: probe-said-no
  source: kubernetes/kubernetes pkg/kubelet/prober/prober.go
  severity: warning
  site: [pod]
  role: wrapper
  tags: [symptom]
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, crashloop, exit-137-oom, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - 'Readiness probe failed: {reason...}'
    - 'Liveness probe failed: {reason...}'
    - 'Startup probe failed: {reason...}'
    - '{probe} probe failed'
  short_why: []
  en:
    title: 'a probe failed'
    why: 'Probe output: {reason|not included in this message}. Once failures reach `failureThreshold`, a readiness probe stops Service traffic to the pod, and a liveness or startup probe restarts the container.'
    fix: Check the application log at that time. A single failure just after startup is normal.
  zh:
    title: '探针失败'
    why: '探针输出：{reason|此消息中未包含}。连续失败达到 `failureThreshold` 后，就绪探针会使 Service 不再向该 Pod 转发流量，存活探针或启动探针会导致容器重启。'
    fix: 查看该时刻的应用日志。刚启动时失败一次属于正常。
  next:
    - kubectl logs {pod}
    - kubectl describe {object}
  samples:
    - 'Readiness probe failed: waiting for the first replication to finish'

- id: probe-answered-with-error
  source: unconfirmed
  severity: warning
  site: [pod]
  role: state
  speakers: any
  matches_info: true
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, running-not-ready, crashloop]
  patterns:
    - 'HTTP/{version}" 5{code} {bytes} "{referer}" "kube-probe/'
  brief: [Probe gets a server error, 探针收到服务器错误]
  en:
    title: 'the application returns an error to the kubelet''s probe (5{code})'
    why: Usually the application is still starting, or a dependency is unavailable. A failing readiness probe stops Service traffic to the pod; repeated liveness failures restart the container. The error is normal for a few seconds after startup.
    fix: Check the log for an unavailable dependency, such as a database. The health endpoint may list the failing checks.
  zh:
    title: '应用对 kubelet 的探针返回错误（5{code}）'
    why: 通常是应用仍在启动，或某个依赖不可用。就绪探针失败时，Service 不再向该 Pod 转发流量；存活探针连续失败会导致容器重启。启动后的最初几秒出现属于正常。
    fix: 在日志中查找不可用的依赖，例如数据库。健康检查端点可能会列出失败的检查项。
  next:
    - kubectl logs {pod}
    - kubectl describe {object}
  samples:
    - '10.244.1.1 - - [23/Nov/2026:20:11:02 +0000] "GET /ready HTTP/1.1" 503 19 "-" "kube-probe/1.33"'

- id: probe-request-failed
  source: kubernetes/kubernetes pkg/kubelet/prober/prober.go
  severity: warning
  site: [pod]
  role: wrapper
  tags: [symptom]
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, crashloop, exit-137-oom, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - '{probe} probe failed: Get "http{url}": {reason...}'
  en:
    title: a probe's HTTP request failed
    why: 'The kubelet received no valid response: {reason|the rest of the message is cut off}.'
    fix: Check that the probe's port, path and scheme match the application, and read its log at that time. If it is just slow to start, add a startup probe.
  zh:
    title: 探针的 HTTP 请求失败
    why: 'kubelet 没有收到有效的响应：{reason|消息的其余部分被截断}。'
    fix: 核对探针的端口、路径和协议与应用是否一致，并查看该时刻的应用日志。如果只是启动较慢，请添加启动探针。
  next:
    - kubectl logs {pod}
    - kubectl describe {object}
  variants:
    - when: {contains: [startup probe failed]}
      en:
        title: the startup probe's HTTP request failed
        why: 'The kubelet received no valid response: {reason|the rest of the message is cut off}.'
        fix: Check the startup probe's port and path. If the application is just slow to start, raise `failureThreshold`.
      zh:
        title: '启动探针的 HTTP 请求失败'
        why: 'kubelet 没有收到有效的响应：{reason|消息的其余部分被截断}。'
        fix: 核对启动探针的端口和路径。如果应用只是启动较慢，请调高 `failureThreshold`。
  samples:
    - 'Liveness probe failed: Get "http://10.244.1.17:8080/healthz": http2: server sent GOAWAY and closed the connection'
    - 'Readiness probe failed: Get http://10.244.1.17:8080/rea'

- id: probe-failed-silently
  source: kubernetes/kubernetes pkg/kubelet/prober/prober.go
  severity: warning
  site: [pod]
  role: state
  speakers: any
  superseded_by: [probe-misconfigured, readiness-failing, liveness-failing, crashloop, exit-137-oom, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - 'Readiness probe failed:'
    - 'Liveness probe failed:'
    - 'Startup probe failed:'
  en:
    title: a probe failed without any output
    why: Usually the probe's command exited with a non-zero code and printed nothing.
    fix: Run the probe's command in the container, and check the application log.
  zh:
    title: 探针失败，且没有任何输出
    why: 通常是探针的命令以非零退出码退出，且没有输出任何内容。
    fix: 在容器中运行探针的命令，并查看应用日志。
  next:
    - kubectl describe {object}
    - kubectl logs {pod}
  samples:
    - 'Readiness probe failed:'

- id: probe-redirect
  source: kubernetes/kubernetes pkg/probe/http/http.go
  severity: info
  site: [pod]
  role: cause
  speakers: any
  patterns: 'probe warning: Probe terminated redirects, Response body: {reason...}'
  en:
    title: the probe received a redirect that it did not follow, which counts as success
    why: The kubelet does not follow redirects to another host, so the real health endpoint may never be checked. Such redirects often lead to HTTPS or a login page.
    fix: Point the probe at a path that responds without a redirect.
  zh:
    title: 探针收到未跟随的重定向，这被视为成功
    why: kubelet 不跟随指向其他主机的重定向，因此真正的健康检查端点可能从未被检查。这类重定向常指向 HTTPS 或登录页。
    fix: 将探针指向不经重定向直接响应的路径。
  next:
    - kubectl describe {object}
  samples:
    - 'Liveness probe warning: Probe terminated redirects, Response body: <a href="https://shop.example.com/login">Found</a>.'

- id: container-killed-by-probe
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: warning
  site: [pod]
  role: outcome
  speakers: any
  superseded_by: [probe-misconfigured, liveness-failing]
  patterns:
    - 'Container {container} failed liveness probe, will be restarted'
    - 'Container {container} failed startup probe, will be restarted'
    - 'Init container {container} failed liveness probe'
    - 'Init container {container} failed startup probe'
    - 'Container {container} failed liveness probe'
    - 'container "{container}" is unhealthy, it will be killed and re-created'
    - 'Killing container with id docker://{container}:Container failed liveness probe'
  brief: [Killed by its probe, 被探针终止]
  en:
    title: 'the kubelet is restarting container {container} because its probe failed'
    why: 'The container did not crash: the kubelet killed it after the probe reached `failureThreshold`.'
    fix: Check the "probe failed" events for the reason. If the application is just slow to start, add a startup probe with a high `failureThreshold`.
  zh:
    title: '因探针失败，kubelet 正在重启容器 {container}'
    why: 容器并没有崩溃：探针失败次数达到 `failureThreshold` 后，kubelet 将其终止。
    fix: 在“probe failed”事件中查看原因。如果应用只是启动较慢，请添加 `failureThreshold` 较大的启动探针。
  next:
    - kubectl describe {object}
    - kubectl logs {pod} --previous
  variants:
    - when: {contains: [container kube-apiserver failed]}
      brief: [Killed by its probe, 被探针终止]
      en:
        title: 'the kubelet is restarting {container} because its health check failed'
        why: 'Its /livez check usually fails because etcd is slow or unreachable, or because the node is overloaded.'
        fix: 'Check etcd, and the disk and CPU load of the control-plane node. Leave the probe as it is.'
      zh:
        title: '因健康检查失败，kubelet 正在重启 {container}'
        why: '它的 /livez 检查失败，通常是因为 etcd 过慢或不可达，或节点过载。'
        fix: '检查 etcd，以及控制平面节点的磁盘和 CPU 负载。不要修改探针。'
      next:
        - run: 'kubectl get --raw ''/livez?verbose'''
          en: 'which check fails'
          zh: '哪项检查失败'
        - node: 'crictl logs --tail 50 $(crictl ps -a -q --name {container} | head -1)'
          en: 'the errors before the restart'
          zh: '重启之前的错误'
    - when: {contains: [container etcd failed]}
      brief: [Killed by its probe, 被探针终止]
      en:
        title: 'the kubelet is restarting {container} because its health check failed'
        why: etcd usually fails its health check because its disk is slow or it has lost quorum.
        fix: Check the node's disk latency and load, and whether the other members are running. Leave the probe as it is.
      zh:
        title: '因健康检查失败，kubelet 正在重启 {container}'
        why: etcd 健康检查失败，通常是因为磁盘过慢或失去了法定人数（quorum）。
        fix: '检查节点的磁盘延迟和负载，以及其他成员是否在运行。不要修改探针。'
      next:
        - node: 'crictl logs --tail 50 $(crictl ps -a -q --name {container} | head -1)'
          en: 'the errors before the restart'
          zh: '重启之前的错误'
    - when: {contains: [container kube-scheduler failed, container kube-controller-manager failed]}
      brief: [Killed by its probe, 被探针终止]
      en:
        title: 'the kubelet is restarting {container} because its health check failed'
        why: Usually the node is overloaded, or the API server and etcd are responding slowly.
        fix: 'Check the CPU, memory and disk load of the control-plane node, then etcd. Leave the probe as it is.'
      zh:
        title: '因健康检查失败，kubelet 正在重启 {container}'
        why: '通常是节点过载，或 API Server 和 etcd 响应过慢。'
        fix: '检查控制平面节点的 CPU、内存和磁盘负载，再检查 etcd。不要修改探针。'
      next:
        - run: 'kubectl get --raw ''/readyz?verbose'''
          en: 'whether the API server and etcd are healthy'
          zh: 'API Server 和 etcd 是否健康'
        - node: 'crictl logs --tail 50 $(crictl ps -a -q --name {container} | head -1)'
          en: 'the errors before the restart'
          zh: '重启之前的错误'
    - when: {contains: [failed startup probe]}
      brief: [Killed by its startup probe, 被启动探针终止]
      en:
        title: 'the kubelet is restarting container {container} because its startup probe failed'
        why: The startup probe did not succeed within `failureThreshold` × `periodSeconds`.
        fix: Check the startup probe's port and path. If the log shows that the application was still starting, raise `failureThreshold`.
      zh:
        title: '因启动探针失败，kubelet 正在重启容器 {container}'
        why: 启动探针没有在 `failureThreshold` × `periodSeconds` 的时间内成功。
        fix: 核对启动探针的端口和路径。如果日志显示应用当时仍在启动，请调高 `failureThreshold`。
  samples:
    - 'Container web failed liveness probe, will be restarted'

- id: container-definition-changed
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: info
  site: [pod]
  role: cause
  speakers: any
  patterns:
    - 'Container {container} definition changed, will be restarted'
    - 'Init container {container} definition changed'
  en:
    title: 'container {container} is restarting because its definition changed'
    why: Usually a user or a controller changed the image on the pod itself instead of on its workload.
    fix: If the pod has a workload, make the change there too. Otherwise its next pod uses the old image.
  zh:
    title: '容器 {container} 因定义变更而重启'
    why: 通常是用户或控制器直接修改了 Pod 的镜像，而不是修改其工作负载。
    fix: 如果该 Pod 属于某个工作负载，请同时修改工作负载，否则下一个 Pod 仍会使用旧镜像。
  next:
    - kubectl describe {object}
  samples:
    - 'Container web definition changed, will be restarted'

# Hooks.

- id: hook-failed
  source: kubernetes/kubernetes pkg/kubelet/lifecycle/handlers.go
  severity: warning
  site: [pod]
  role: wrapper
  speakers: any
  unless: [PostStartHook, PreStopHook]
  patterns:
    - 'lifecycle hook for Container in Pod failed'
    - 'Exec lifecycle hook ({command...}) for Container "{container}" in Pod "{name}" failed - error: {reason...}'
    - 'HTTP lifecycle hook ({path}) for Container "{container}" in Pod "{name}" failed - error: {reason...}'
  short_why: [2]
  en:
    title: 'a lifecycle hook of {container|a container} failed'
    why: 'The message does not say which hook. After a failed postStart hook, the kubelet kills the container; after a failed preStop hook, shutdown continues.'
    fix: 'Check the pod''s events for FailedPostStartHook or FailedPreStopHook, then test the hook''s command or URL in the container.'
  zh:
    title: '{container|容器} 的生命周期回调失败'
    why: '消息未指明是哪个回调。postStart 回调失败后，kubelet 会终止容器；preStop 回调失败后，终止流程照常继续。'
    fix: '在 Pod 的事件中查找 FailedPostStartHook 或 FailedPreStopHook，然后在容器中测试回调的命令或 URL。'
  next:
    - kubectl describe {object}
  samples:
    - 'Exec lifecycle hook ([/app/hook.sh]) for Container "web" in Pod "web-7d4b9c6f5-x2x4z_shop(0f7a3f0e)" failed - error: command ''/app/hook.sh'' exited with 1: , message: ""'

- id: hook-http-failed
  source: kubernetes/kubernetes pkg/kubelet/lifecycle/handlers.go
  severity: critical
  site: [pod]
  role: wrapper
  speakers: any
  covers: [connection-refused]
  event_reasons: [FailedPostStartHook]
  patterns: 'HTTP lifecycle hook ({path}) for Container "{container}" in Pod "{name}" failed - error: {reason...}'
  short_why: [2]
  brief: [Lifecycle hook failed, 生命周期回调失败]
  en:
    title: 'the lifecycle hook {path} of container {container} failed'
    why: The kubelet's request failed. Usually the application is not listening yet (postStart) or has already stopped listening (preStop).
    fix: Check the hook's port and path. For postStart, use an exec hook that waits for the application.
  zh:
    title: '容器 {container} 的生命周期回调 {path} 失败'
    why: kubelet 的请求失败。通常是应用尚未开始监听（postStart），或已经停止监听（preStop）。
    fix: 核对回调的端口和路径。对于 postStart，可改用会等待应用就绪的 exec 回调。
  next:
    - kubectl describe {object}
  samples:
    - 'HTTP lifecycle hook (/register) for Container "web" in Pod "web-7d4b9c6f5-x2x4z_shop(0f7a3f0e)" failed - error: Get "http://10.244.1.17:8080/register": dial tcp 10.244.1.17:8080: connect: connection refused'

- id: hook-start-failed
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_container.go
  severity: critical
  site: [pod]
  role: wrapper
  speakers: any
  event_reasons: [FailedPostStartHook, Killing, PostStartHookError]
  patterns:
    - 'Exec lifecycle hook ({command...}) for Container "{container}" in Pod "{name}" failed - error: {reason...}'
    - 'PostStartHook failed'
    - 'FailedPostStartHook'
    - 'PostStartHookError'
  unless: ['FailedPreStopHook', 'PreStop hook failed']
  short_why: [2]
  en:
    title: 'the postStart hook of {container|a container} failed'
    why: The kubelet kills the container and applies the pod's restart policy. The hook runs concurrently with the application, which may not be ready yet.
    fix: Check that the hook's command exists in the image, or that its URL is correct. Make the hook wait until the application is ready.
  zh:
    title: '{container|容器} 的 postStart 回调失败'
    why: kubelet 会终止容器，并按 Pod 的重启策略处理。回调与应用同时运行，此时应用可能尚未就绪。
    fix: 确认镜像中有回调的命令，或回调的 URL 正确。让回调等待应用就绪。
  next:
    - kubectl describe {object}
    - kubectl logs {pod} --previous
  samples:
    - "Exec lifecycle hook ([/bin/sh -c /app/register.sh]) for Container \"web\" in Pod \"web-7d4b9c6f5-x2x4z_shop(0f7a3f0e)\" failed - error: command '/bin/sh -c /app/register.sh' exited with 126: , message: \"\""
    - 'PostStartHook failed'

- id: hook-stop-failed
  source: kubernetes/kubernetes pkg/kubelet/lifecycle/handlers.go
  severity: warning
  site: [pod]
  role: wrapper
  speakers: any
  event_reasons: [FailedPreStopHook]
  patterns:
    - 'Exec lifecycle hook ({command...}) for Container "{container}" in Pod "{name}" failed - error: {reason...}'
    - 'HTTP lifecycle hook ({path}) for Container "{container}" in Pod "{name}" failed - error: {reason...}'
    - 'PreStopHook failed'
    - 'FailedPreStopHook'
  en:
    title: the preStop hook failed
    why: The hook returned an error or was cut short, so in-flight requests may have been dropped. Exit code 137 is harmless if the hook itself stops the application.
    fix: Check the hook's command or URL, and that `terminationGracePeriodSeconds` covers both the hook and the application's shutdown.
  zh:
    title: 'preStop 回调失败'
    why: 回调返回了错误或被中断，因此处理中的请求可能已丢失。如果是回调自己停止了应用，退出码 137 并无影响。
    fix: 检查回调的命令或 URL，并确认 `terminationGracePeriodSeconds` 足够完成回调和应用的退出。
  next:
    - kubectl describe {object}
  samples:
    - 'PreStopHook failed'
    - 'Exec lifecycle hook ([/bin/sh -c nginx -s quit; sleep 20]) for Container "web" in Pod "web-7d4b9c6f5-x2x4z_shop(0f7a3f0e)" failed - error: command ''/bin/sh -c nginx -s quit; sleep 20'' exited with 137: , message: ""'

# Ends and restarts.

- id: container-back-off
  source: kubernetes/kubernetes pkg/kubelet/kuberuntime/kuberuntime_manager.go
  severity: warning
  site: [pod]
  role: state
  speakers: any
  tags: [exit]
  superseded_by: [crashloop, exit-137-oom, liveness-failing, exec-format-error, init-blocking, restarts-recent, config-error, cni-agent-crashloop-blast, apiserver-crashloop, etcd-crashloop, kcm-crashloop, scheduler-crashloop, leader-election-churn, controlplane-container-exits, coredns-loop, coredns-not-ready]
  patterns:
    - 'Back-off restarting failed container {container} in pod {place}'
    - 'back-off {time} restarting failed container={container} pod={place}'
    - 'Back-off restarting failed container'
    - 'Reason: CrashLoopBackOff'
  short_why: [2]
  brief: [Keeps crashing, 反复崩溃]
  en:
    title: 'the {container|pod''s} container keeps crashing'
    why: 'The kubelet is backing off between restarts. This message does not show why the container exits: it may also have finished normally or been killed after a failed probe.'
    fix: Check the log of the previous run; the last lines usually show the cause. If it is empty, check the container's last state and exit code.
  zh:
    title: '{container|Pod 的} 容器反复崩溃'
    why: kubelet 在两次重启之间退避等待。这条消息没有说明容器为什么退出：它也可能是正常结束，或因探针失败而被终止。
    fix: 查看上次运行的日志，最后几行通常会说明原因。如果日志为空，请查看容器的上一次状态和退出码。
  next:
    - kubectl logs {pod} --previous
    - kubectl describe {object}
  samples:
    - 'Back-off restarting failed container web in pod web-7d4b9c6f5-x2x4z_shop(0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11)'
    - 'back-off 5m0s restarting failed container=web pod=web-7d4b9c6f5-x2x4z_shop(0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11)'
    - 'Back-off restarting failed container'

- id: container-oom-killed
  source: containerd/containerd internal/cri/server/helpers.go
  severity: critical
  site: [pod]
  role: cause
  speakers: any
  superseded_by: [exit-137-oom, exit-137-node-oom]
  patterns:
    - 'Reason: OOMKilled'
    - 'was OOMKilled'
    - 'is OOMKilled'
    - 'gets OOMKilled'
    - 'got OOMKilled'
    - 'OOMKilled (exit code'
  en:
    title: a container was OOM-killed
    why: The container exceeded `limits.memory`, or the node ran out of memory (exit code 137).
    fix: Check whether memory usage keeps growing, which suggests a leak. If the application simply needs more, raise `limits.memory`.
  zh:
    title: 容器因内存不足被杀死（OOMKilled）
    why: 容器超出了 `limits.memory`，或节点内存耗尽（退出码 137）。
    fix: 检查内存用量是否持续增长，持续增长可能意味着泄漏。如果应用只是需要更多内存，请调高 `limits.memory`。
  next:
    - kubectl describe {object}
    - run: kubectl top pods{all} --containers
      en: how much memory the containers use
      zh: 各容器的内存用量
  samples:
    - 'my pod is OOMKilled again and again'

- id: container-state-lost
  source: kubernetes/kubernetes pkg/kubelet/status/status_manager.go
  severity: warning
  site: [pod]
  superseded_by: pod-evicted
  role: state
  speakers: any
  patterns:
    - 'The container could not be located when the pod was terminated'
    - 'The container could not be located when the pod was deleted. The container used to be Running'
    - 'ContainerStatusUnknown'
  brief: [Exit status unknown, 退出状态未知]
  en:
    title: the kubelet lost track of the container, so its exit status is unknown
    why: This happens after an eviction, a node restart or a manual cleanup. Exit code 137 is only a placeholder.
    fix: Check for an eviction or a node restart at that time. If the pod has been replaced, delete the old one.
  zh:
    title: kubelet 找不到该容器，因此其退出状态未知
    why: 这会发生在驱逐、节点重启或手动清理之后。退出码 137 只是占位值。
    fix: 检查当时是否发生过驱逐或节点重启。如果 Pod 已被替换，可删除旧的 Pod。
  next:
    - kubectl get events{all}
    - kubectl describe {object}
  samples:
    - 'The container could not be located when the pod was terminated'

- id: pod-grace-period-exceeded
  source: kubernetes/kubernetes pkg/kubelet/pod_workers.go
  severity: warning
  role: outcome
  speakers: any
  patterns:
    - 'Container runtime did not kill the pod within specified grace period'
    - 'ExceededGracePeriod'
  short_why: [2]
  en:
    title: the pod did not stop within its grace period
    why: The kubelet timed out while evicting or preempting the pod. The runtime may be slow or hung, or a process may be blocked on unresponsive storage.
    fix: Check the node's container runtime and the pod's volumes, especially NFS mounts.
  zh:
    title: 'Pod 没有在宽限期内停止'
    why: kubelet 在驱逐或抢占该 Pod 时超时。可能是运行时缓慢或卡死，也可能是有进程阻塞在无响应的存储上。
    fix: 检查节点的容器运行时和 Pod 的卷，尤其是 NFS 挂载。
  next:
    - kubectl describe {object}
  samples:
    - 'Container runtime did not kill the pod within specified grace period.'

- id: pod-kill-failed
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: warning
  role: wrapper
  certain: true
  speakers: any
  covers: [time-limit-passed]
  patterns:
    - 'error killing pod: {reason...}'
    - 'failed to "KillContainer" for "{container}" with KillContainerError: {reason...}'
    - 'failed to "KillPodSandbox" for "{container}" with KillPodSandboxError: {reason...}'
    - 'FailedKillPod'
  en:
    title: the kubelet cannot stop the pod
    why: 'Stopping a container or tearing down the pod''s network failed: {reason|the reason is in the pod''s events}. A deleted pod stays Terminating until this succeeds.'
    fix: Wait for the kubelet to retry. If the error persists, check the network plugin for a network error; otherwise check the container runtime log or restart the runtime. Containers usually survive a restart of containerd or CRI-O.
  zh:
    title: kubelet 无法停止该 Pod
    why: '停止容器或清理 Pod 网络失败：{reason|原因见 Pod 的事件}。在成功之前，已删除的 Pod 会一直处于 Terminating 状态。'
    fix: 等待 kubelet 重试。如果错误持续存在，网络错误请检查网络插件；其他错误请检查容器运行时日志或重启运行时。重启 containerd 或 CRI-O 通常不影响运行中的容器。
  next:
    - kubectl describe {object}
  samples:
    - 'error killing pod: failed to "KillContainer" for "web" with KillContainerError: "rpc error: code = DeadlineExceeded desc = context deadline exceeded"'

- id: pod-deadline-exceeded
  source: kubernetes/kubernetes pkg/kubelet/active_deadline.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns: 'Pod was active on the node longer than the specified deadline'
  brief: [Deadline exceeded, 超过截止时间]
  en:
    title: the pod was terminated because it exceeded its deadline
    why: It was on the node for longer than its `activeDeadlineSeconds`, which includes image pulls and init containers.
    fix: Raise activeDeadlineSeconds, or find out why the work takes so long.
  zh:
    title: 'Pod 运行时间超过限制，已被终止'
    why: 它在节点上的时间超过了 `activeDeadlineSeconds`，拉取镜像和运行 Init 容器的时间也计算在内。
    fix: 调高 activeDeadlineSeconds，或查明任务为何耗时过长。
  next:
    - kubectl logs {pod}
  samples:
    - 'Pod was active on the node longer than the specified deadline'

# Eviction.

- id: evicted-for-memory
  source: kubernetes/kubernetes pkg/kubelet/eviction/helpers.go
  severity: warning
  site: [pod]
  role: cause
  certain: true
  speakers: any
  superseded_by: [node-evicts-pods, node-memory-pressure]
  patterns:
    - 'The node was low on resource: memory… Container {container} was using {used}, request is {request}'
    - 'The node was low on resource: memory'
  en:
    title: 'the pod was evicted: its node was low on memory'
    why: Pods that use more memory than they request are evicted first.
    fix: Set `requests.memory` to the container's real usage so that the scheduler picks a node with enough memory. The pod's controller, if any, replaces it.
  zh:
    title: 'Pod 被驱逐：节点内存不足'
    why: 内存用量超过请求量的 Pod 最先被驱逐。
    fix: 将 `requests.memory` 设为容器的实际用量，以便调度器选择内存充足的节点。如果 Pod 由控制器管理，控制器会创建替代的 Pod。
  next:
    - run: kubectl top nodes
      en: memory usage per node
      zh: 各节点的内存用量
    - kubectl describe {object}
  samples:
    - 'The node was low on resource: memory. Threshold quantity: 100Mi, available: 71824Ki. Container web was using 1843200Ki, request is 256Mi, has larger consumption of memory.'

- id: evicted-for-disk
  source: kubernetes/kubernetes pkg/kubelet/eviction/helpers.go
  severity: warning
  site: [pod]
  role: cause
  certain: true
  speakers: any
  superseded_by: [node-evicts-pods, node-disk-pressure]
  patterns:
    - 'The node was low on resource: ephemeral-storage'
    - 'The node was low on resource: inodes'
    - 'The node was low on resource: imagefs'
    - 'The node was low on resource: nodefs'
    - 'The node was low on resource: [DiskPressure]'
  brief: ['Evicted: node low on disk', 被驱逐：节点磁盘不足]
  en:
    title: 'the pod was evicted: its node was low on disk space or inodes'
    why: Logs, emptyDir volumes, container writable layers and images all use the node's disk.
    fix: Free space on the node or expand its disk. Set `limits.ephemeral-storage` on write-heavy pods so that they are evicted before they fill the disk.
  zh:
    title: Pod 被驱逐：节点的磁盘空间或 inode 不足
    why: 日志、emptyDir 卷、容器可写层和镜像都会占用节点的磁盘。
    fix: 清理或扩容节点磁盘。为写入较多的 Pod 设置 `limits.ephemeral-storage`，使其在写满磁盘之前被驱逐。
  next:
    - kubectl describe {object}
    - run: kubectl get events{all} --field-selector reason=Evicted
      en: which other pods were evicted
      zh: 还有哪些 Pod 被驱逐
  samples:
    - 'The node was low on resource: ephemeral-storage. Threshold quantity: 4293918720, available: 3801088Ki. Container web was using 9175040Ki, request is 0, has larger consumption of ephemeral-storage.'

- id: evicted-for-pids
  source: kubernetes/kubernetes pkg/kubelet/eviction/helpers.go
  severity: warning
  site: [pod]
  role: cause
  speakers: any
  superseded_by: node-evicts-pods
  patterns: 'The node was low on resource: pids'
  brief: ['Evicted: node low on PIDs', 被驱逐：节点进程 ID 不足]
  en:
    title: 'the pod was evicted: its node was low on process IDs'
    why: Usually an application on the node is leaking processes or threads, or not reaping zombies.
    fix: Find and restart that application. Set the kubelet's `podPidsLimit` so that one pod cannot exhaust the node's PIDs.
  zh:
    title: Pod 被驱逐：节点的进程 ID 不足
    why: 通常是节点上有应用在泄漏进程或线程，或没有回收僵尸进程。
    fix: 找出并重启该应用。设置 kubelet 的 `podPidsLimit`，防止单个 Pod 耗尽节点的 PID。
  next:
    - kubectl describe {object}
  samples:
    - 'The node was low on resource: pids. Threshold quantity: 3276, available: 1200.'

- id: emptydir-limit-exceeded
  source: kubernetes/kubernetes pkg/kubelet/eviction/helpers.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  superseded_by: pod-evicted
  patterns: 'Usage of EmptyDir volume "{volume}" exceeds the limit "{limit}"'
  brief: ['Evicted: volume over its limit', 被驱逐：卷超出限制]
  en:
    title: 'the pod was evicted: its volume {volume} exceeded {limit}'
    why: This limit is the emptyDir's `sizeLimit`, not the size of the node's disk.
    fix: Raise the volume's `sizeLimit`, or make the application clean up its files.
  zh:
    title: 'Pod 被驱逐：卷 {volume} 的内容超过了 {limit}'
    why: 该限制是 emptyDir 的 `sizeLimit`，不是节点磁盘的大小。
    fix: 调高该卷的 `sizeLimit`，或让应用清理自己的文件。
  next:
    - kubectl describe {object}
  samples:
    - 'Usage of EmptyDir volume "cache" exceeds the limit "500Mi".'

- id: ephemeral-limit-exceeded
  source: kubernetes/kubernetes pkg/kubelet/eviction/helpers.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Container {container} exceeded its local ephemeral storage limit "{limit}"'
    - 'Pod ephemeral local storage usage exceeds the total limit of containers {limit}'
  brief: ['Evicted: over its disk limit', 被驱逐：超出磁盘限制]
  en:
    title: 'the pod was evicted: it exceeded its ephemeral storage limit of {limit}'
    why: Logs and writable layers count towards `limits.ephemeral-storage`. emptyDir volumes also count towards the pod's total.
    fix: Raise `limits.ephemeral-storage`, or reduce what the application writes. Unrotated log files are a common cause.
  zh:
    title: 'Pod 被驱逐：超过了临时存储限制 {limit}'
    why: 日志和可写层计入 `limits.ephemeral-storage`。emptyDir 卷还会计入 Pod 的总量。
    fix: 调高 limits.ephemeral-storage，或减少写入；未轮转的日志是常见原因。
  next:
    - kubectl describe {object}
  samples:
    - 'Container web exceeded its local ephemeral storage limit "1Gi".'
    - 'Pod ephemeral local storage usage exceeds the total limit of containers 2Gi.'

- id: kubelet-preempts-pod
  source: kubernetes/kubernetes pkg/kubelet/preemption/preemption.go
  severity: warning
  site: [kubelet]
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Preempted in order to admit critical pod'
    - 'Pod was preempted by Kubelet to accommodate a critical pod'
  brief: [Preempted, 被抢占]
  en:
    title: the pod was preempted to make room for a critical pod
    why: The node lacked resources for a static or system-critical pod, such as kube-proxy or a network agent.
    fix: Nothing to do if a controller replaces the pod. If this recurs, reduce the requests on the node or use a larger node.
  zh:
    title: Pod 被抢占，以便为关键 Pod 腾出资源
    why: 节点没有足够资源运行某个静态 Pod 或系统关键 Pod，例如 kube-proxy 或网络代理。
    fix: 如果控制器会重建该 Pod，则无需处理。如果反复出现，请减少节点上的资源请求或使用更大的节点。
  next:
    - kubectl describe nodes
  samples:
    - 'Preempted in order to admit critical pod'

# The kubelet does not admit a pod that the scheduler gave it.

- id: node-out-of-resource
  source: kubernetes/kubernetes pkg/kubelet/lifecycle/predicate.go
  severity: critical
  site: [node]
  role: cause
  speakers: any
  patterns:
    - "Node didn't have enough resource: {resource}, requested: {wanted}, used: {used}, capacity: {capacity}"
    - "Pod was rejected: Node didn't have enough resource: {resource}, requested: {wanted}, used: {used}, capacity: {capacity}"
  short_why: [1, 2]
  brief: ['Not enough {resource}', '{resource} 不足']
  en:
    title: 'the node rejected the pod: insufficient {resource}'
    why: 'The pod requests {wanted}, and {used} of {capacity} is already requested (CPU in millicores, memory in bytes). Usually the node filled up after scheduling, its allocatable capacity shrank (a resize, or a device plugin that is not ready), or the pod bypassed the scheduler.'
    fix: Delete the rejected pod; its controller, if any, replaces it. If the pod sets `nodeName`, remove that field so that the scheduler picks a node.
  zh:
    title: '节点拒绝了该 Pod：{resource} 不足'
    why: '该 Pod 请求 {wanted}，而 {capacity} 中已有 {used} 被请求（CPU 单位为毫核，内存单位为字节）。通常是节点在调度之后被占满、可分配容量减少（节点缩容或设备插件未就绪），或 Pod 绕过了调度器。'
    fix: 删除被拒绝的 Pod；如果它由控制器管理，控制器会重建。如果 Pod 设置了 `nodeName`，请删除该字段，交由调度器选择节点。
  next:
    - kubectl describe nodes
  variants:
    - when: {contains: ['resource: pods']}
      certain: true
      en:
        title: 'the node rejected the pod: insufficient {resource}'
        why: 'The node already runs {used} pods, and its limit (`maxPods`) is {capacity}. Usually the node filled up after scheduling, or the pod bypassed the scheduler.'
        fix: 'Delete the rejected pod; its controller, if any, replaces it. If the pod sets `nodeName`, remove that field so that the scheduler picks a node.'
      zh:
        title: '节点拒绝了该 Pod：{resource} 不足'
        why: '该节点已运行 {used} 个 Pod，而上限（`maxPods`）为 {capacity}。通常是节点在调度之后被占满，或 Pod 绕过了调度器。'
        fix: '删除被拒绝的 Pod；如果它由控制器管理，控制器会重建。如果 Pod 设置了 `nodeName`，请删除该字段，交由调度器选择节点。'
  samples:
    - "Pod was rejected: Node didn't have enough resource: cpu, requested: 500, used: 3750, capacity: 3920"

- id: node-affinity-refuses
  source: kubernetes/kubernetes pkg/kubelet/lifecycle/predicate.go
  severity: warning
  site: [node]
  role: wrapper
  speakers: any
  patterns:
    - 'Predicate NodeAffinity failed'
    - 'Predicate {predicate} failed: {reason...}'
  en:
    title: 'the kubelet rejected the pod'
    why: Usually the node's labels no longer match the pod's node affinity or selector, because they changed after scheduling or were lost in a reboot. The kubelet also checks host ports and NoExecute taints.
    fix: Delete the rejected pod; its controller, if any, replaces it. If labels were lost, define them in the node's configuration so that they survive a restart.
  zh:
    title: 'kubelet 拒绝了该 Pod'
    why: 通常是节点的标签在调度之后发生了变化或在重启时丢失，不再匹配 Pod 的节点亲和性或选择器。kubelet 还会检查主机端口和 NoExecute 污点。
    fix: 删除被拒绝的 Pod；如果它由控制器管理，控制器会重建。如果标签丢失，请在节点配置中定义标签，使其在重启后保留。
  next:
    - run: kubectl get nodes --show-labels
      en: which labels each node has
      zh: 各节点的标签
  variants:
    - when: {contains: ['Predicate NodePorts', 'Predicate PodFitsHostPorts']}
      brief: [Host port is in use, 主机端口被占用]
      en:
        title: 'the kubelet rejected the pod: another pod on the node uses its host port'
        why: 'Usually the pod bypassed the scheduler, as static pods and pods with `nodeName` do, or the previous pod was still terminating.'
        fix: 'Change the `hostPort`, or remove `nodeName` so that the scheduler picks a node. Then delete the rejected pod.'
      zh:
        title: 'kubelet 拒绝了该 Pod：其主机端口已被节点上的另一个 Pod 占用'
        why: '通常是 Pod 绕过了调度器（静态 Pod 和设置了 `nodeName` 的 Pod 都是如此），或之前的 Pod 仍在终止中。'
        fix: '修改 `hostPort`，或删除 `nodeName`，交由调度器选择节点。然后删除被拒绝的 Pod。'
      next:
        - run: 'kubectl describe {object}'
          en: 'which host ports the pod uses'
          zh: 'Pod 使用的主机端口'
    - when: {contains: ['Predicate TaintToleration']}
      brief: [Untolerated taint, 未容忍的污点]
      en:
        title: 'the kubelet rejected the pod: it does not tolerate a NoExecute taint on the node'
        why: 'The node was tainted after scheduling, or the pod bypassed the scheduler with `nodeName`.'
        fix: 'Delete the rejected pod; its controller, if any, replaces it. Remove `nodeName` if it is set, or add a toleration if the pod must run on this node.'
      zh:
        title: 'kubelet 拒绝了该 Pod：它不容忍节点上的 NoExecute 污点'
        why: '节点在调度之后被加上了污点，或 Pod 通过 `nodeName` 绕过了调度器。'
        fix: '删除被拒绝的 Pod；如果它由控制器管理，控制器会重建。如果设置了 `nodeName`，请将其删除；如果 Pod 必须在该节点上运行，请添加容忍。'
      next:
        - run: 'kubectl describe nodes'
          en: 'which taints each node has'
          zh: '各节点的污点'
  samples:
    - "Pod was rejected: Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"

- id: topology-affinity-refuses
  source: kubernetes/kubernetes pkg/kubelet/cm/topologymanager/topology_manager.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'Resources cannot be allocated with Topology locality'
    - 'TopologyAffinityError'
  en:
    title: 'the node rejected the pod: its resources cannot be NUMA-aligned'
    why: The Topology Manager policy requires aligned CPUs, memory and devices, but the default scheduler does not take this into account.
    fix: Reduce the pod's requests, or relax `topologyManagerPolicy` on the nodes. Delete the rejected pods.
  zh:
    title: 节点拒绝了该 Pod：其资源无法按 NUMA 对齐
    why: 拓扑管理器的策略要求 CPU、内存和设备按 NUMA 对齐，而默认调度器不考虑这一点。
    fix: 减少请求量，或放宽节点上的 topologyManagerPolicy。删除被拒绝的 Pod。
  next:
    - kubectl describe {object}
  samples:
    - 'Resources cannot be allocated with Topology locality'

- id: whole-cores-refuse
  source: kubernetes/kubernetes pkg/kubelet/cm/cpumanager/policy_static.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'SMTAlignmentError'
    - 'SMT Alignment Error: requested {wanted} cpus not multiple cpus per core = {core}'
    - 'SMT Alignment Error: not enough free physical CPUs'
  en:
    title: the node allocates only whole physical cores and cannot satisfy the CPU request
    why: With `full-pcpus-only`, the request must be a whole number of cores, and that many cores must be free.
    fix: Request a multiple of the threads per core (usually an even number of CPUs), on a node with enough free cores.
  zh:
    title: 节点只分配完整的物理核心，无法满足该 CPU 请求
    why: 启用 `full-pcpus-only` 后，请求量必须是整数个物理核心，并且要有这么多空闲核心。
    fix: 请求每核线程数的整数倍（通常是偶数个 CPU），并使用空闲核心足够的节点。
  next:
    - kubectl describe {object}
  samples:
    - 'SMT Alignment Error: requested 3 cpus not multiple cpus per core = 2'

- id: admission-unexpected
  source: kubernetes/kubernetes pkg/kubelet/cm/admission/errors.go; kubernetes/kubernetes pkg/kubelet/lifecycle/predicate.go; kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Allocate failed due to {reason...}, which is unexpected'
    - 'Update plugin resources failed due to {reason...}, which is unexpected'
    - 'Pod was rejected: {reason...}'
    - 'UnexpectedAdmissionError'
  en:
    title: the node rejected the pod
    why: 'The kubelet''s admission check failed: {reason|the reason is in the pod''s events}.'
    fix: Delete the rejected pod; its controller, if any, replaces it. If the replacement is also rejected, check that node's conditions, kubelet and device plugins.
  zh:
    title: '节点拒绝了该 Pod'
    why: 'kubelet 的准入检查失败：{reason|原因见 Pod 的事件}。'
    fix: 删除被拒绝的 Pod；如果它由控制器管理，控制器会重建。如果新的 Pod 也被拒绝，请检查该节点的状况、kubelet 和设备插件。
  next:
    - kubectl describe {object}
  samples:
    - 'Allocate failed due to rpc error: code = Unavailable desc = transport is closing, which is unexpected'

# Resizing in place.

- id: resize-infeasible
  source: kubernetes/kubernetes pkg/kubelet/allocation/handlers.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - "Node didn't have enough capacity: {resource}, requested: {wanted}, capacity: {capacity}"
    - 'Resize is infeasible for Guaranteed Pods alongside CPU Manager policy'
    - 'Resize is infeasible for Guaranteed Pods alongside Memory Manager policy'
  en:
    title: the pod cannot be resized in place on this node
    why: The new request exceeds the node's capacity, or a static CPU or memory manager policy prevents resizing. The pod keeps its current resources.
    fix: Reduce the request, or change the workload so that a new pod is scheduled with the new size.
  zh:
    title: 该 Pod 无法在此节点上原地调整资源
    why: 新的请求量超过了节点容量，或 CPU、内存管理器的静态策略不允许调整。Pod 会继续使用当前的资源。
    fix: 减少请求量，或修改工作负载，让新的 Pod 按新的资源量调度。
  next:
    - kubectl describe nodes
  samples:
    - "Node didn't have enough capacity: memory, requested: 68719476736, capacity: 16384008192"

- id: resize-deferred
  source: kubernetes/kubernetes pkg/kubelet/lifecycle/predicate.go
  severity: info
  role: state
  speakers: any
  patterns:
    - '^PodResizePending'
    - "Node didn't have enough resource: {resource}, requested: {wanted}, used: {used}, capacity: {capacity}"
    - 'Pod resize Deferred: {reason...}'
  event_reasons: [ResizeDeferred, Deferred, PodResizePending]
  en:
    title: the pod's resize is deferred until its node has enough free resources
    why: Other pods have requested the remaining capacity. The kubelet retries automatically.
    fix: Wait, or move other pods off the node.
  zh:
    title: Pod 的资源调整被推迟，直到节点有足够的空闲资源
    why: 剩余容量已被其他 Pod 请求。kubelet 会自动重试。
    fix: 等待，或将其他 Pod 移出该节点。
  next:
    - kubectl describe nodes
  variants:
    - when: {contains: [PodResizePending]}
      en:
        title: the pod's resize has not been applied
        why: Its node lacks the resources, for now or permanently. The pod keeps its current resources.
        fix: Read the reason of the condition `PodResizePending` in the pod's YAML. If it is `Infeasible`, reduce the request or replace the pod.
      zh:
        title: 该 Pod 的资源调整尚未生效
        why: 节点暂时或始终没有足够的资源。Pod 会继续使用当前的资源。
        fix: 在 Pod 的 YAML 中查看 `PodResizePending` 状况的原因。如果是 `Infeasible`，请减少请求量或替换该 Pod。
  samples:
    - 'Pod resize Deferred: {"containers":[{"name":"web"}]}'
