# Nodes: the kubelet itself, container runtimes, the kernel.
# docs/catalogue.md describes the format.

# The kubelet does not start.

- id: kubelet-swap-on
  source: kubernetes/kubernetes pkg/kubelet/cm/container_manager_linux.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns: 'running with swap on is not supported'
  en:
    title: 'the kubelet refuses to start: swap is on'
    why: By default, the kubelet does not run on a node with swap enabled.
    fix: 'Run `swapoff -a` and remove the swap entry from /etc/fstab so that it stays off after a reboot. To keep swap, set `failSwapOn: false` in the kubelet configuration.'
  zh:
    title: kubelet 拒绝启动：节点启用了交换分区
    why: 默认情况下，kubelet 不会在启用了交换分区的节点上运行。
    fix: '关闭交换分区（`swapoff -a`），并删除 /etc/fstab 中的对应行，否则重启后会恢复。如需保留，在 kubelet 配置中设置 failSwapOn: false。'
  next:
    - node: 'swapon --show'
      en: whether swap is on
      zh: 是否启用了交换分区
  samples:
    - '"command failed" err="failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false"'

- id: kubelet-cgroup-driver-mismatch
  source: Mirantis/cri-dockerd core/docker_service.go
  severity: critical
  site: [kubelet, runtime]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns:
    - 'misconfiguration: kubelet cgroup driver: "{own}" is different from docker cgroup driver: "{other}"'
    - 'expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups'
  brief: [Cgroup drivers differ, cgroup 驱动不一致]
  en:
    title: the kubelet and the container runtime use different cgroup drivers
    why: 'One uses {own|systemd} and the other uses {other|cgroupfs}.'
    fix: 'Set both to systemd: `cgroupDriver` for the kubelet, and `SystemdCgroup = true` in containerd, `cgroup_manager` in CRI-O or `native.cgroupdriver=systemd` in Docker. Then restart both.'
  zh:
    title: kubelet 与容器运行时使用了不同的 cgroup 驱动
    why: 一方是 {own|systemd}，另一方是 {other|cgroupfs}。
    fix: 两者都设为 systemd：kubelet 的 `cgroupDriver`，以及 containerd 的 `SystemdCgroup = true`、CRI-O 的 `cgroup_manager` 或 Docker 的 native.cgroupdriver=systemd。然后重启两者。
  samples:
    - 'failed to run Kubelet: misconfiguration: kubelet cgroup driver: "systemd" is different from docker cgroup driver: "cgroupfs"'

- id: kubelet-config-missing
  source: kubernetes/kubernetes cmd/kubelet/app/server.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  fatal: true
  patterns:
    - failed to load kubelet config file … no such file
    - 'failed to load kubelet config file, path: '
  brief: [Kubelet has no configuration, kubelet 没有配置文件]
  en:
    title: 'the kubelet has no configuration file: the node has probably not joined a cluster'
    why: kubeadm writes the file during `init` or `join`. Until then, it is normal for the kubelet to restart every few seconds. If the line is cut off, the file may instead be invalid or unreadable.
    fix: Run `kubeadm join` (or `init`) on this node. If the node has already joined, check the `--config` path and restore the file.
  zh:
    title: kubelet 没有配置文件：该节点可能尚未加入集群
    why: kubeadm 在 `init` 或 `join` 时写入该文件。在此之前，kubelet 每隔几秒重启一次属于正常现象。如果该行被截断，也可能是文件无效或无法读取。
    fix: 在该节点上运行 `kubeadm join`（或 `init`）。如果节点已加入过集群，请检查 `--config` 路径并恢复该文件。
  variants:
    - when: {contains: ['permission denied', 'is a directory', 'input/output error']}
      certain: true
      en:
        title: 'the kubelet cannot read its configuration file'
        why: 'The `--config` path is not a readable file.'
        fix: 'Check the path, its permissions and the disk, then restart the kubelet.'
      zh:
        title: 'kubelet 无法读取配置文件'
        why: '`--config` 路径不是可读的文件。'
        fix: '检查该路径、其权限和磁盘，然后重启 kubelet。'
  samples:
    - '"command failed" err="failed to load kubelet config file, path: /var/lib/kubelet/config.yaml, error: failed to load Kubelet config file /var/lib/kubelet/config.yaml, error failed to read kubelet config file \"/var/lib/kubelet/config.yaml\", error: open /var/lib/kubelet/config.yaml: no such file or directory"'

- id: kubelet-config-invalid
  source: kubernetes/kubernetes cmd/kubelet/app/server.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns: 'failed to load kubelet config file, path: {file}, error: {reason...}'
  unless: [no such file, failed to read, '>']
  brief: [Invalid kubelet configuration, kubelet 配置无效]
  en:
    title: 'the kubelet cannot start: {file} is invalid or unreadable'
    why: 'Loading the configuration failed with: {reason}.'
    fix: Correct {file}, then restart the kubelet.
  zh:
    title: 'kubelet 无法启动：{file} 无效或无法读取'
    why: '加载配置时报错：{reason}。'
    fix: 修正 {file}，然后重启 kubelet。
  samples:
    - '"command failed" err="failed to load kubelet config file, path: /var/lib/kubelet/config.yaml, error: failed to load Kubelet config file /var/lib/kubelet/config.yaml, error yaml: line 36: mapping values are not allowed in this context"'

- id: kubelet-config-not-read
  source: kubernetes/kubernetes cmd/kubelet/app/server.go
  severity: critical
  site: [kubelet]
  role: wrapper
  speakers: cluster
  fatal: true
  patterns: 'failed to load kubelet config file'
  en:
    title: the kubelet cannot load its configuration file
    why: The file is invalid or missing, as it is before `kubeadm init` or `join`. The rest of the message shows which.
    fix: Read the full error in the kubelet log.
  zh:
    title: kubelet 无法加载配置文件
    why: 文件不存在（执行 `kubeadm init` 或 `join` 之前即如此），或内容有误。消息的其余部分会说明是哪一种。
    fix: 在 kubelet 日志中查看完整的错误。
  next:
    - node: journalctl -u kubelet -n 50 --no-pager
  samples:
    - 'failed to load Kubelet config file /var/lib/kubelet/con'

- id: kubelet-unknown-flag
  source: kubernetes/kubernetes cmd/kubelet/app/server.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns: 'failed to parse kubelet flag: unknown flag: {flag}'
  en:
    title: 'the kubelet cannot start: unknown flag {flag}'
    why: The flag is misspelled or has been removed. For example, --network-plugin was removed in 1.24 and --container-runtime in 1.27.
    fix: Remove {flag} from /var/lib/kubelet/kubeadm-flags.env, /etc/default/kubelet or the systemd drop-in, then restart the kubelet.
  zh:
    title: 'kubelet 无法启动：未知参数 {flag}'
    why: 该参数拼写有误或已被移除。例如，--network-plugin 在 1.24 中移除，--container-runtime 在 1.27 中移除。
    fix: 从 /var/lib/kubelet/kubeadm-flags.env、/etc/default/kubelet 或 systemd drop-in 中删除 {flag}，然后重启 kubelet。
  next:
    - node: 'grep -rs -- {flag} /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet /etc/systemd/system/kubelet.service.d'
      en: where the flag is set
      zh: 该参数的设置位置
  samples:
    - 'Error: failed to parse kubelet flag: unknown flag: --network-plugin'

- id: kubelet-option-refused
  source: kubernetes/kubernetes staging/src/k8s.io/component-base/logs/api/v1/options.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  fatal: true
  programs: [kubelet]
  requires_program: true
  patterns:
    - 'unknown flag: {flag}'
    - 'unknown shorthand flag: {flag...}'
    - 'invalid argument {value} for {flag} flag: {reason...}'
    - 'comma-separated list of pattern=N settings for file-filtered logging'
  unless: [parse kubelet flag, feature gate]
  en:
    title: 'the kubelet cannot start: it rejects {flag|a flag or setting}'
    why: Usually the flag is misspelled, has an invalid value, or was removed in this release. If the log shows the usage text, the actual error is just before or after it.
    fix: Correct the flag in the kubelet's systemd unit or environment files, then restart the kubelet.
  zh:
    title: 'kubelet 无法启动：它不接受 {flag|某个参数或设置}'
    why: 通常是参数名称写错、取值有误，或该版本已将其移除。如果日志中显示的是用法说明，真正的错误就在它的前面或后面。
    fix: 在 kubelet 的 unit 文件或环境文件中修正该参数，然后重启 kubelet。
  next:
    - node: 'journalctl -u kubelet --no-pager | grep -E ''unknown|invalid'' | tail -5'
      en: which flag is rejected
      zh: 哪个参数被拒绝
  samples:
    - 'unknown flag: --api-servers'
    - '--vmodule moduleSpec    comma-separated list of pattern=N settings for file-filtered logging'

- id: kubelet-no-runtime-endpoint
  source: unconfirmed
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns: 'the container runtime endpoint address was not specified or empty'
  en:
    title: the kubelet has no container runtime endpoint configured
    why: Versions 1.24 to 1.26 have no default endpoint. kubeadm sets it when the node joins, so this error is normal until then.
    fix: Run `kubeadm init` or `join`. Without kubeadm, start the kubelet with --container-runtime-endpoint.
  zh:
    title: kubelet 未配置容器运行时端点
    why: 1.24 至 1.26 版本没有默认值。kubeadm 会在节点加入时设置，因此在此之前出现该消息属于正常。
    fix: 执行 `kubeadm init` 或 `join`。不使用 kubeadm 时，为 kubelet 设置选项 --container-runtime-endpoint。
  next:
    - node: ls -l /run/containerd/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock
      en: which runtime socket exists
      zh: 存在哪个运行时套接字
  samples:
    - '"command failed" err="failed to validate kubelet flags: the container runtime endpoint address was not specified or empty, use --container-runtime-endpoint to set"'

- id: kubelet-feature-gate-unknown
  source: kubernetes/kubernetes staging/src/k8s.io/component-base/featuregate/feature_gate.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  fatal: true
  patterns:
    - 'unrecognized feature gate: {gate}'
    - 'cannot set feature gate {gate} to'
  short_why: [2]
  en:
    title: 'the feature gate {gate} is unknown or cannot be set in this release'
    why: The component does not start. The gate is misspelled, was removed, is not available yet, or is locked to its default value.
    fix: 'Remove {gate} from `featureGates` or `--feature-gates`, or correct its name.'
  zh:
    title: '此版本不识别或不允许设置特性门控 {gate}'
    why: 组件因此无法启动。该门控拼写有误、已被移除、尚不可用，或已锁定为默认值。
    fix: '从 `featureGates` 或 `--feature-gates` 中删除 {gate}，或改正其名称。'
  samples:
    - '"command failed" err="failed to set feature gates from initial flags-based config: unrecognized feature gate: CSIMigrationAWS"'

- id: kubelet-client-cert-expired
  source: kubernetes/kubernetes pkg/kubelet/certificate/bootstrap/bootstrap.go
  severity: critical
  site: [kubelet, api-server]
  role: cause
  speakers: cluster
  fatal: true
  patterns:
    - 'since a valid client cert was found'
    - 'unable to load bootstrap kubeconfig: stat {file}: no such file or directory'
    - 'failed to run Kubelet: unable to load bootstrap kubeconfig'
    - part of the existing bootstrap client certificate … is expired
    - currently active client certificate has expired
    - 'No valid client certificate is found but the server is not responsive'
  brief: [No valid client certificate, 没有有效的客户端证书]
  en:
    title: 'the kubelet cannot authenticate: its client certificate is missing or has expired'
    why: Usually the node never finished joining, or the certificate expired before it was rotated. To request a new one, the kubelet needs a valid bootstrap kubeconfig and a reachable API server.
    fix: Check /var/lib/kubelet/pki/kubelet-client-current.pem. If it is missing, join the node. If it has expired, generate a new kubelet.conf on a control-plane node, or rejoin the node.
  zh:
    title: kubelet 认证失败：客户端证书缺失或已过期
    why: 通常是节点从未完成加入，或证书在轮换前已过期。要申请新证书，kubelet 需要有效的引导 kubeconfig，并且能访问 API Server。
    fix: 检查 /var/lib/kubelet/pki/kubelet-client-current.pem。如果不存在，请将节点加入集群；如果已过期，请在控制平面节点上生成新的 kubelet.conf，或重新加入节点。
  next:
    - node: 'openssl x509 -noout -enddate -in /var/lib/kubelet/pki/kubelet-client-current.pem'
      en: when the certificate expires
      zh: 证书何时过期
  samples:
    - 'part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: 2026-01-12 08:00:00 +0000 UTC'
    - '"command failed" err="failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory"'

- id: kubelet-cri-v1-missing
  source: kubernetes/kubernetes staging/src/k8s.io/cri-client/pkg/remote_runtime.go
  severity: critical
  site: [kubelet, runtime]
  role: cause
  speakers: cluster
  fatal: true
  superseded_by: node-runtime-down
  patterns:
    - 'unknown service runtime.v1.RuntimeService'
    - 'unknown service runtime.v1alpha2.RuntimeService'
    - 'unknown service runtime.v1.ImageService'
    - 'unknown service runtime.v1alpha2.ImageService'
    - 'CRI v1 runtime API is not implemented for endpoint "{socket}"'
  en:
    title: the container runtime is running but does not serve the required CRI API
    why: Its CRI plugin is disabled (the default in Docker's packages) or failed to load, or the runtime and its client (the kubelet, crictl or an agent) support different CRI versions.
    fix: Remove "cri" from `disabled_plugins` in /etc/containerd/config.toml and restart containerd. If it is not listed, check the runtime's log and the versions of the runtime and the client.
  zh:
    title: 容器运行时在运行，但没有提供所需的 CRI API
    why: 其 CRI 插件被禁用（Docker 软件包的默认设置）或加载失败，或者运行时与其客户端（kubelet、crictl 或某个代理程序）支持的 CRI 版本不同。
    fix: 从 /etc/containerd/config.toml 的 `disabled_plugins` 中删除 "cri" 并重启 containerd。如果其中没有该项，请检查运行时的日志，以及运行时和客户端的版本。
  next:
    - node: 'grep disabled_plugins /etc/containerd/config.toml'
      en: whether the CRI plugin is disabled
      zh: CRI 插件是否被禁用
  samples:
    - '"command failed" err="failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint \"unix:///run/containerd/containerd.sock\": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"'

- id: kubelet-runtime-socket
  source: kubernetes/kubernetes staging/src/k8s.io/cri-client/pkg/remote_image.go
  severity: critical
  site: [kubelet, runtime]
  role: cause
  speakers: cluster
  fatal: true
  superseded_by: node-runtime-down
  patterns:
    - 'dial unix {socket}: connect: no such file or directory … runtime'
    - 'dial unix {socket}: connect: connection refused … runtime'
    - 'validate service connection: … dial unix {socket}: connect: {reason...}'
    - 'dial unix /run/containerd/containerd.sock: connect: {reason...}'
    - 'dial unix /var/run/containerd/containerd.sock: connect: {reason...}'
    - 'dial unix /var/run/crio/crio.sock: connect: {reason...}'
    - 'dial unix /run/crio/crio.sock: connect: {reason...}'
    - 'dial unix /var/run/cri-dockerd.sock: connect: {reason...}'
    - 'dial unix /run/cri-dockerd.sock: connect: {reason...}'
    - 'Failed to connect to cri-dockerd'
    - 'make sure you are running as root and the endpoint has been started'
    - 'make sure you are running as root and the runtime has been started'
  unless: ['permission denied']
  brief: [Runtime unreachable, 容器运行时不可达]
  en:
    title: the container runtime is not reachable on its socket
    why: Usually containerd, CRI-O or cri-dockerd is not running. The client may also be trying the wrong socket path, or run in a pod that does not mount the socket.
    fix: Start the runtime service and check its log. If it is already running, check the configured socket path.
  zh:
    title: 无法通过套接字连接容器运行时
    why: 通常是 containerd、CRI-O 或 cri-dockerd 没有运行。也可能是客户端尝试的套接字路径不对，或它所在的 Pod 没有挂载该套接字。
    fix: 启动运行时服务并查看其日志。如果它已在运行，请检查配置的套接字路径。
  next:
    - node: 'systemctl status containerd crio cri-docker --no-pager'
      en: which runtime is running
      zh: 哪个运行时在运行
  samples:
    - '"command failed" err="failed to run Kubelet: validate service connection: CRI v1 runtime API is not implemented for endpoint: dial unix /run/containerd/containerd.sock: connect: no such file or directory"'

- id: kubelet-dockershim-socket
  source: unconfirmed
  severity: critical
  site: [kubelet, runtime]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  superseded_by: node-runtime-down
  patterns:
    - '/var/run/dockershim.sock: connect: no such file or directory'
    - 'dial unix /var/run/dockershim.sock'
  en:
    title: the dockershim socket is unreachable; Kubernetes 1.24 removed dockershim
    why: Docker Engine now requires the cri-dockerd adapter. Older crictl versions try this socket first if no endpoint is set. Before 1.24, the kubelet served it, so it is also unreachable while an older kubelet is down.
    fix: Set the endpoint to the installed runtime, usually unix:///run/containerd/containerd.sock. For crictl, set it in /etc/crictl.yaml.
  zh:
    title: 无法连接 dockershim 套接字；Kubernetes 1.24 已移除 dockershim
    why: Docker Engine 现在需要 cri-dockerd 适配器。未设置端点时，旧版 crictl 会先尝试该套接字。在 1.24 之前，它由 kubelet 提供，因此旧版 kubelet 停止时同样无法连接。
    fix: 将端点设为已安装的运行时，通常是 unix:///run/containerd/containerd.sock。crictl 的端点在 /etc/crictl.yaml 中设置。
  samples:
    - 'validate service connection: validate CRI v1 runtime API for endpoint "unix:///var/run/dockershim.sock": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/run/dockershim.sock: connect: no such file or directory"'

- id: kubelet-cgroup-v1
  source: kubernetes/kubernetes pkg/kubelet/apis/config/validation/validation_linux.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns:
    - 'kubelet is configured to not run on a host using cgroup v1'
    - 'configured to not run on a host using cgroup v1'
  en:
    title: 'the kubelet cannot start: this node still uses cgroup v1'
    why: Since Kubernetes 1.35, the kubelet does not run on cgroup v1 by default.
    fix: 'Boot the node with cgroup v2: use a current distribution, or add `systemd.unified_cgroup_hierarchy=1` to the kernel command line. As a workaround, set `failCgroupV1: false`.'
  zh:
    title: kubelet 无法启动：该节点仍在使用 cgroup v1
    why: 自 Kubernetes 1.35 起，除非另行配置，kubelet 拒绝在 cgroup v1 上运行。
    fix: '让节点以 cgroup v2 启动（较新的发行版，或在内核命令行中加上 systemd.unified_cgroup_hierarchy=1）；临时办法是设置 failCgroupV1: false。'
  next:
    - node: 'stat -fc %T /sys/fs/cgroup'
      en: cgroup2fs means v2, tmpfs means v1
      zh: cgroup2fs 表示 v2，tmpfs 表示 v1
  samples:
    - '"command failed" err="failed to run Kubelet: kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is unsupported and will be removed in a future release"'

- id: kubelet-cgroup-v1-notice
  source: unconfirmed
  severity: info
  site: [kubelet]
  role: noise
  speakers: cluster
  matches_info: true
  patterns:
    - 'cgroup v1 support is in maintenance mode'
    - 'cgroup v1 support is deprecated and will be removed'
  en:
    title: this node uses cgroup v1, which is being phased out
    why: It still works, but from Kubernetes 1.35 the kubelet does not start on cgroup v1 by default.
    fix: Migrate the node to cgroup v2 before you upgrade to 1.35.
  zh:
    title: 该节点使用的 cgroup v1 正在被淘汰
    why: 目前仍可使用；从 Kubernetes 1.35 起，kubelet 默认拒绝在这类节点上启动。
    fix: 在升级到 1.35 之前，将节点迁移到 cgroup v2。
  next:
    - node: 'stat -fc %T /sys/fs/cgroup'
      en: cgroup2fs means v2, tmpfs means v1
      zh: cgroup2fs 表示 v2，tmpfs 表示 v1
  samples:
    - 'cgroup v1 support is in maintenance mode, please migrate to cgroup v2'

- id: runtime-cgroup-v1-missing
  source: unconfirmed
  severity: critical
  site: [runtime]
  role: cause
  speakers: cluster
  patterns:
    - 'cgroup mountpoint does not exist'
    - 'cannot find cgroup mount destination'
    - 'mountpoint for cgroup not found'
    - 'mountpoint for devices not found'
  # containerd's shim logs this and starts the container all the same.
  unless: 'loading cgroup for'
  en:
    title: the container runtime cannot find the cgroup mounts it needs
    why: Usually the node uses cgroup v2 and the runtime supports only v1 (Docker before 20.10, containerd before 1.4). Under WSL or Docker-in-Docker, a v1 hierarchy such as /sys/fs/cgroup/systemd may not be mounted.
    fix: On cgroup v1, mount the missing hierarchy. On v2, upgrade the runtime, or as a workaround boot with `systemd.unified_cgroup_hierarchy=0` on the kernel command line; from 1.35, the kubelet rejects cgroup v1 by default.
  zh:
    title: 容器运行时找不到所需的 cgroup 挂载点
    why: 通常是节点使用 cgroup v2，而运行时只支持 v1（20.10 之前的 Docker、1.4 之前的 containerd）。在 WSL 或 Docker-in-Docker 中，也可能是 /sys/fs/cgroup/systemd 等 v1 层级没有挂载。
    fix: 使用 cgroup v1 时，挂载缺少的层级。使用 v2 时，升级运行时，或临时在内核命令行中加上 `systemd.unified_cgroup_hierarchy=0` 后重启节点；从 1.35 起，kubelet 默认拒绝在 cgroup v1 上运行。
  next:
    - node: 'stat -fc %T /sys/fs/cgroup'
      en: cgroup2fs means v2, tmpfs means v1
      zh: cgroup2fs 表示 v2，tmpfs 表示 v1
  samples:
    - 'failed to create shim task: cgroups: cgroup mountpoint does not exist: unknown'

- id: kubelet-cgroup-subsystem
  source: kubernetes/kubernetes pkg/kubelet/cm/container_manager_linux.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns:
    - 'Following Cgroup subsystem not mounted: {missing...}'
    - 'failed to find subsystem mount for required subsystem: {missing...}'
    - '[ERROR SystemVerification]: missing required cgroups: {missing...}'
  en:
    title: 'required cgroup controllers are missing on the node: {missing}'
    why: This is common on a Raspberry Pi and similar boards, where the memory cgroup is disabled by default.
    fix: For the memory controller, add `cgroup_enable=memory cgroup_memory=1` to the kernel command line (/boot/firmware/cmdline.txt on a Raspberry Pi) and reboot. For others, check that the kernel supports them and, if the node is a container, that the host delegates them.
  zh:
    title: '节点缺少必需的 cgroup 控制器：{missing}'
    why: 常见于 Raspberry Pi 等小型主板，其内核默认关闭 memory cgroup。
    fix: 缺少 memory 时，在内核命令行中加上 `cgroup_enable=memory cgroup_memory=1`（Raspberry Pi 为 /boot/firmware/cmdline.txt），然后重启。缺少其他项时，确认内核支持它们；如果节点本身是容器，还要确认宿主机已委派这些控制器。
  samples:
    - 'failed to run Kubelet: system validation failed - Following Cgroup subsystem not mounted: [memory]'

- id: kubelet-kernel-settings
  source: kubernetes/kubernetes pkg/kubelet/cm/container_manager_linux.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns: 'invalid kernel flag: {flag}, expected value: {value}, actual value: {actual}'
  en:
    title: 'the kubelet requires the kernel setting {flag} to be {value}'
    why: With `protectKernelDefaults` enabled, the kubelet exits instead of changing kernel settings itself.
    fix: Set {flag} to {value} in a file in /etc/sysctl.d and run `sysctl --system`, then restart the kubelet.
  zh:
    title: 'kubelet 要求内核参数 {flag} 的值为 {value}'
    why: 启用 protectKernelDefaults 后，kubelet 不会修改内核参数，发现不符就退出。
    fix: 在 /etc/sysctl.d 的文件中将 {flag} 设为 {value}，执行 `sysctl --system`，然后重启 kubelet。
  samples:
    - '"Failed to start ContainerManager" err="invalid kernel flag: vm/overcommit_memory, expected value: 1, actual value: 0"'

- id: kubelet-in-container
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  site: [kubelet]
  role: cause
  tags: [guesses]
  speakers: [node, tool, installer]
  fatal: true
  patterns:
    - 'open /dev/kmsg: no such file or directory'
    - 'open /proc/sys/vm/overcommit_memory: permission denied'
    - 'open /proc/sys/kernel/panic: permission denied'
    - 'open /dev/kmsg: operation not permitted'
  en:
    title: the kubelet lacks kernel access, probably because it runs in a container
    why: In LXC containers, such as on Proxmox, /dev/kmsg and files under /proc/sys are often missing or read-only. A kubelet that does not run as root is also denied access.
    fix: Run the kubelet as root on a virtual or physical machine. Otherwise make the LXC container privileged, enable nesting and mount /dev/kmsg; this weakens its isolation from the host.
  zh:
    title: kubelet 缺少内核访问权限，可能是因为它运行在容器中
    why: 在 LXC 容器（例如 Proxmox 上的）中，/dev/kmsg 和 /proc/sys 下的文件常常缺失或只读。kubelet 不以 root 运行时也会被拒绝访问。
    fix: 在虚拟机或物理机上以 root 运行 kubelet。否则，请将 LXC 容器设为特权容器、启用 nesting 并挂载 /dev/kmsg；这会削弱它与宿主机的隔离。
  samples:
    - '"command failed" err="failed to run Kubelet: failed to create kubelet: open /dev/kmsg: no such file or directory"'

- id: kubelet-not-root
  source: kubernetes/kubernetes cmd/kubelet/app/server_others.go
  severity: warning
  site: [kubelet]
  role: cause
  speakers: cluster
  patterns: 'kubelet needs to run as uid'
  en:
    title: 'the kubelet is not running as root'
    why: 'The kubelet continues to start, but usually fails later because it cannot manage mounts and cgroups.'
    fix: 'Start the kubelet as root, normally through its systemd service.'
  zh:
    title: 'kubelet 没有以 root 身份运行'
    why: 'kubelet 会继续启动，但之后通常会因无法管理挂载和 cgroup 而失败。'
    fix: '以 root 身份启动 kubelet，通常通过其 systemd 服务启动。'
  samples:
    - 'kubelet needs to run as uid `0`. It is being run as 1000'

- id: kubelet-node-ip-unknown
  source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  fatal: true
  patterns: 'node IP: "{ip}" not found in the host''s network interfaces'
  en:
    title: 'the configured node IP {ip} is not assigned to this machine'
    why: --node-ip was copied from another node, or the machine's address has changed.
    fix: Correct or remove --node-ip and restart the kubelet.
  zh:
    title: 配置给 kubelet 的节点 IP {ip} 不在本机上
    why: '--node-ip 从其他节点复制而来，或者本机更换了地址。'
    fix: 修正或删除 --node-ip，然后重启 kubelet。
  next:
    - node: 'ip -br address'
      en: which addresses the machine has
      zh: 本机的地址
  samples:
    - '"Failed to set some node status fields" err="failed to validate nodeIP: node IP: \"10.0.0.12\" not found in the host''s network interfaces" node="node-1"'

- id: kubelet-ended
  source: kubernetes/kubernetes cmd/kubelet/app/server.go
  severity: critical
  site: [kubelet]
  role: wrapper
  speakers: cluster
  fatal: true
  superseded_by: [node-service-ends, kubelet-swap-on, kubelet-config-missing, kubelet-unknown-flag, kubelet-cgroup-driver-mismatch, kubelet-client-cert-expired, node-runtime-down]
  patterns:
    - 'failed to run Kubelet: {reason...}'
    - 'failed to validate kubelet flags: {reason...}'
  en:
    title: 'the kubelet cannot start: {reason}'
    why: Until the kubelet runs, the node is NotReady and cannot start pods.
    fix: 'Check the flag, file or socket that the error names in /var/lib/kubelet/config.yaml and `systemctl cat kubelet`, then restart the kubelet.'
  zh:
    title: kubelet 无法启动：{reason}
    why: 在它运行之前，节点处于 NotReady 状态，不会启动任何 Pod。
    fix: '在 /var/lib/kubelet/config.yaml 和 `systemctl cat kubelet` 中检查报错提到的参数、文件或套接字，然后重启 kubelet。'
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: the last error before the exit
      zh: 退出前的最后一个错误
  samples:
    - '"command failed" err="failed to run Kubelet: could not create the Kubelet"'

# The kubelet and the API server.

- id: kubelet-not-allowed-to-modify
  source: kubernetes/kubernetes plugin/pkg/admission/noderestriction/admission.go
  severity: critical
  site: [kubelet, api-server]
  role: cause
  speakers: cluster
  fatal: true
  patterns:
    - 'node "{own}" is not allowed to modify node "{other}"'
    - 'node "{own}" is not allowed to read node "{other}"'
    - 'leases.coordination.k8s.io "{other}" is forbidden: User "system:node:{own}" cannot … in the namespace … can only access node lease with the same name as the requesting node'
    - 'can only access node lease with the same name as the requesting node'
  en:
    title: 'the kubelet authenticates as {own|one node} but registers as {other|another}'
    why: 'The hostname changed after the node joined, --hostname-override does not match the credentials, or the disk was cloned from {own|another node}.'
    fix: Restore the original hostname, or set the kubelet's --hostname-override to it.
  zh:
    title: 'kubelet 以 {own|某个节点} 的身份认证，却注册为 {other|另一个节点}'
    why: '节点加入后更改了主机名、--hostname-override 与凭据不符，或者磁盘克隆自 {own|其他节点}。'
    fix: 恢复原来的主机名，或把 kubelet 的 --hostname-override 设为该名称。
  next:
    - run: 'kubectl get nodes'
      en: which names are registered
      zh: 已注册的名称
  samples:
    - '"Unable to register node with API server, reason is forbidden" err="nodes \"node-1\" is forbidden: node \"node-2\" is not allowed to modify node \"node-1\"" node="node-1"'

- id: kubelet-label-forbidden
  source: kubernetes/kubernetes cmd/kubelet/app/options/options.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  fatal: true
  patterns:
    - 'is not allowed to set the following labels: {labels...}'
    - 'is not allowed to modify labels: {labels...}'
    - 'unknown ''kubernetes.io'' or ''k8s.io'' labels specified with --node-labels: {labels...}'
  en:
    title: 'the kubelet is not allowed to set these node labels: {labels}'
    why: Most labels under kubernetes.io and k8s.io are reserved so that a node cannot claim a role, such as control plane, for itself.
    fix: Remove them from --node-labels and set them with `kubectl label node` instead.
  zh:
    title: kubelet 不能为自己的节点设置这些标签：{labels}
    why: kubernetes.io 和 k8s.io 下的大多数标签是保留的，以防节点冒充其他角色（例如控制平面）。
    fix: 从 --node-labels 中删除它们，改用 `kubectl label node` 设置。
  samples:
    - 'nodes "node-1" is forbidden: is not allowed to set the following labels: node-role.kubernetes.io/worker'

- id: kubelet-register-failed
  source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go
  severity: critical
  site: [kubelet, api-server]
  role: wrapper
  certain: true
  speakers: cluster
  covers: [connection-refused]
  fatal: true
  signal: kubelet-api-unreachable
  superseded_by: kubelet-api-unreachable
  patterns:
    - 'Unable to register node with API server … err="{reason...}'
    - 'Unable to register node "{node}" with API server: {reason...}'
  unless: ['is not allowed to', 'Unauthorized']
  en:
    title: the node cannot register with the API server
    why: 'The kubelet is running, but its registration request failed: {reason}.'
    fix: Check that this machine can reach the API server and that the kubelet's certificate is valid.
  zh:
    title: 节点无法向 API Server 注册
    why: 'kubelet 在运行，但其注册请求失败：{reason}。'
    fix: 确认本机能访问 API Server，且 kubelet 的证书有效。
  next:
    - run: 'kubectl get csr'
      en: whether a request is pending approval
      zh: 是否有请求等待批准
  samples:
    - '"Unable to register node with API server" err="Post \"https://10.0.0.10:6443/api/v1/nodes\": dial tcp 10.0.0.10:6443: connect: connection refused" node="node-1"'

- id: kubelet-login-refused
  source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go
  severity: critical
  site: [kubelet, api-server]
  role: cause
  speakers: cluster
  patterns:
    - 'Unable to register node … API server … Unauthorized'
    - 'ensure lease exists, will retry … Unauthorized'
    - 'waiting for CSINode publishing: Unauthorized'
    - 'updating node status, will retry … Unauthorized'
    - 'pkg/kubelet/{file}: Failed to list {type}: Unauthorized'
    - 'pkg/kubelet/{file}: Failed to watch {type}: … Unauthorized'
  short_why: [1, 2]
  en:
    title: the API server rejects the kubelet's credentials (401)
    why: On EKS, the node's IAM role usually has no access to the cluster. Elsewhere, the client certificate has usually expired or belongs to another cluster.
    fix: On EKS, add an EC2_LINUX access entry for the role, or map it in aws-auth. Elsewhere, renew kubelet.conf or rejoin the node.
  zh:
    title: API Server 不接受 kubelet 的凭据（401）
    why: 在 EKS 上，通常是节点的 IAM 角色无权访问集群。在其他环境中，通常是客户端证书已过期或属于其他集群。
    fix: 在 EKS 上，为该角色添加 EC2_LINUX 类型的访问条目，或在 aws-auth 中映射该角色。在其他环境中，请更新 kubelet.conf，或重新加入节点。
  next:
    - run: kubectl describe configmap aws-auth -n kube-system
      en: 'EKS: which roles may join'
      zh: EKS：允许加入的角色
  variants:
    - when: {facts: [distribution=eks]}
      en:
        title: the API server rejects the kubelet's credentials (401)
        why: On EKS, this usually means that the node's IAM role has no access to the cluster.
        fix: Add an EC2_LINUX access entry for the node's role, or map the role in aws-auth.
      zh:
        title: 'API Server 不接受 kubelet 的凭据（401）'
        why: 在 EKS 上，这通常表示节点的 IAM 角色无权访问集群。
        fix: '为节点的角色添加 EC2_LINUX 类型的访问条目，或在 aws-auth 中映射该角色。'
      next:
        - run: 'kubectl describe configmap aws-auth -n kube-system'
          en: whether the node's role is listed
          zh: '其中是否有节点的角色'
    - when: {facts: [distribution=kubeadm, distribution=k3s, distribution=rke2, distribution=k0s, distribution=microk8s]}
      en:
        title: the API server rejects the kubelet's credentials (401)
        why: Usually the client certificate has expired or belongs to another cluster.
        fix: Renew the kubelet's kubeconfig, or rejoin the node.
      zh:
        title: 'API Server 不接受 kubelet 的凭据（401）'
        why: 通常是客户端证书已过期，或属于其他集群。
        fix: '更新 kubelet 的 kubeconfig，或重新加入节点。'
      next:
        - node: 'timedatectl'
          en: 'whether the clock is right'
          zh: '时钟是否准确'
  samples:
    - '"Unable to register node with API server" err="Unauthorized" node="ip-10-0-1-17.ec2.internal"'
    - '"Failed to ensure lease exists, will retry" err="Unauthorized" interval="7s"'

- id: kubelet-api-refused
  source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go
  severity: critical
  site: [kubelet, api-server]
  role: wrapper
  speakers: [node, tool, installer]
  covers: [connection-refused]
  fatal: true
  signal: kubelet-api-unreachable
  superseded_by: kubelet-api-unreachable
  patterns:
    - 'Failed to ensure lease exists, will retry'
    - 'Error updating node status, will retry'
    - 'Failed to update lease'
    - 'Unable to update node status'
    - 'Failed to contact API server when waiting for CSINode publishing'
    - 'update node status exceeds retry count'
    - 'error trying to get node lease'
  unless: ['the object has been modified', 'not found', 'Unauthorized']
  brief: [Cannot report its status, 无法上报状态]
  en:
    title: the kubelet cannot report its node's status to the API server
    why: Usually the API server is down or unreachable from this machine. If this lasts 40 to 50 seconds, the node is marked NotReady; its pods keep running for now. An error about a lease outside kube-node-lease concerns another component, usually its leader election.
    fix: From this machine, test the server address in the kubelet's kubeconfig. If it does not respond, check the API server and the load balancer in front of it.
  zh:
    title: kubelet 无法向 API Server 上报节点状态
    why: 通常是 API Server 已停止，或者本机无法访问它。如果持续 40 至 50 秒，节点会被标记为 NotReady；其 Pod 暂时继续运行。如果报错的租约不在 kube-node-lease 中，则涉及的是其他组件，通常是其领导者选举。
    fix: 在这台机器上测试 kubelet 的 kubeconfig 中的服务器地址。如果没有响应，请检查 API Server 及其前面的负载均衡器。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are NotReady
      zh: 哪些节点处于 NotReady
  samples:
    - '"Failed to ensure lease exists, will retry" err="Get \"https://10.0.0.10:6443/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1?timeout=10s\": dial tcp 10.0.0.10:6443: connect: connection refused" interval="7s"'

- id: api-asked-at-localhost
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/tools/clientcmd/client_config.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  fatal: true
  patterns:
    - 'Failed to list *v1.{kind}: Get "http://localhost:8080/ … refused'
    - 'Failed to list *v1.{kind}: failed to list *v1.{kind}: Get "http://localhost:8080/ … refused'
  en:
    title: the client tries to reach the API server at localhost:8080, where nothing is listening
    why: Clients fall back to this address when they have no kubeconfig. Old configurations may also set it explicitly.
    fix: Start the component with --kubeconfig, and remove any --master flag that points to this address.
  zh:
    title: 客户端尝试访问 localhost:8080 上的 API Server，但该端口无人监听
    why: 客户端没有 kubeconfig 时会回退到该地址。旧的配置也可能显式指定了它。
    fix: 用 --kubeconfig 启动该组件，并删除指向该地址的 --master 参数（如有）。
  samples:
    - 'kubelet.go:465: Failed to list *v1.Service: Get http://localhost:8080/api/v1/services?limit=500&resourceVersion=0: dial tcp [::1]:8080: getsockopt: connection refused'

- id: kubelet-node-missing
  source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go
  severity: warning
  site: [kubelet, api-server]
  role: state
  speakers: [node, installer]
  signal: kubelet-node-not-found
  superseded_by: kubelet-api-unreachable
  patterns:
    - 'Error getting node … node "{node}" not found'
    - 'Error getting the current node from lister … node "{node}" not found'
    - 'Error updating node status, will retry … nodes "{node}" not found'
    - 'node "{node}" not found'
  short_why: [2]
  en:
    title: 'the kubelet cannot find its node {node}'
    why: This is normal for a few seconds after startup. If it persists, the node was deleted or cannot be registered, or the kubelet cannot connect or authenticate to the API server. Earlier log lines show which.
    fix: Check that this machine can reach the API server and that its hostname has not changed, then restart the kubelet.
  zh:
    title: 'kubelet 找不到自己的节点 {node}'
    why: 启动后几秒内属于正常。如果持续，则是节点已被删除或无法注册，或者 kubelet 无法连接 API Server 或未通过认证。前面的日志会说明是哪一种。
    fix: 确认本机能访问 API Server，且主机名没有改变，然后重启 kubelet。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is listed
      zh: 该节点是否存在
    - node: 'journalctl -u kubelet -n 200 --no-pager'
      en: the error before these lines, which says why the node is not registered
      zh: 这些行之前的报错，它说明节点为什么没有注册
  samples:
    - '"Error getting the current node from lister" err="node \"node-1\" not found"'
    - 'node "node-1" not found'

- id: node-stopped-posting
  source: kubernetes/kubernetes pkg/controller/nodelifecycle/node_lifecycle_controller.go
  severity: critical
  site: [kubelet, api-server]
  role: state
  tags: [guesses]
  speakers: cluster
  superseded_by: [node-unknown-lost-heartbeat, node-not-ready, node-all-notready-same-time]
  patterns:
    - 'Kubelet stopped posting node status'
    - 'Kubelet never posted node status'
  short_why: []
  brief: [Stopped reporting, 已停止上报]
  en:
    title: 'the node is not reporting its status: the machine is down, the kubelet has stopped, or it cannot reach the API server'
    why: By default, its pods are evicted after five minutes, except DaemonSet and static pods. An expired kubelet certificate also stops the reports.
    fix: Check that the machine is running and reachable, then check its kubelet.
  zh:
    title: 节点未上报状态：主机已宕机、kubelet 已停止，或 kubelet 无法访问 API Server
    why: 默认情况下，其上的 Pod 会在五分钟后被驱逐，DaemonSet Pod 和静态 Pod 除外。kubelet 证书过期也会使上报中断。
    fix: 先确认主机在运行且可达，再检查其 kubelet。
  next:
    - run: 'kubectl get nodes -o wide'
      en: which nodes are affected
      zh: 哪些节点受影响
  samples:
    - 'Kubelet stopped posting node status.'

- id: kubelet-serving-certificate
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  site: [kubelet]
  role: cause
  tags: [guesses]
  speakers: cluster
  superseded_by: csr-pending
  matches_info: true
  patterns:
    - 'no serving certificate available for the kubelet'
    - 'http: TLS handshake error from {client}: no serving certificate available for the kubelet'
    - 'http: TLS handshake error from {client}: no serving certificate av'
  en:
    title: 'the kubelet has no serving certificate: its request is probably pending approval'
    why: With `serverTLSBootstrap`, Kubernetes does not approve these requests automatically. Logs, exec and metrics fail until the request is approved.
    fix: Review the pending CSRs and approve those from your own nodes with `kubectl certificate approve`.
  zh:
    title: kubelet 没有服务端证书：其证书请求可能仍在等待批准
    why: 启用 `serverTLSBootstrap` 后，Kubernetes 不会自动批准这类请求。在请求获批之前，日志、exec 和指标都不可用。
    fix: 检查待批准的 CSR，并用 `kubectl certificate approve` 批准来自你自己节点的请求。
  next:
    - run: 'kubectl get csr'
      en: which requests are pending
      zh: 待批准的请求
  samples:
    - 'http: TLS handshake error from 10.0.0.10:40212: no serving certificate available for the kubelet'

- id: csr-not-signed
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/util/certificate/certificate_manager.go
  severity: critical
  role: wrapper
  speakers: cluster
  superseded_by: csr-pending
  patterns:
    - 'certificate request was not signed: {reason...}'
    - 'certificate signing request is not approved'
    - 'cannot create certificate signing request: Unauthorized'
    - 'failed while requesting a signed certificate from the control plane'
    - 'Failed while requesting a signed certificate from the master'
    - 'cannot create certificate signing request: the server has asked for the client to provide credentials'
  en:
    title: the kubelet cannot obtain a certificate from the cluster
    why: Usually the request is waiting for approval or was denied, the bootstrap token has expired, or the API server is unreachable.
    fix: Check the node's certificate signing request. If there is none, test the connection to the API server; on Unauthorized, rejoin the node with a new token.
  zh:
    title: kubelet 无法从集群获得证书
    why: 通常是请求正在等待批准或已被拒绝、引导令牌已过期，或 API Server 不可达。
    fix: 检查该节点的证书签名请求。如果没有，请测试到 API Server 的连接；如果报 Unauthorized，请用新令牌重新加入节点。
  next:
    - run: 'kubectl get csr'
      en: whether the request is pending or denied
      zh: 请求是否待批准或已被拒绝
  samples:
    - '"Certificate request was not signed" err="certificate request was not signed: timed out waiting for the condition"'

- id: kubelet-bootstrap-user-forbidden
  source: kubernetes/kubernetes staging/src/k8s.io/client-go/util/certificate/csr/csr.go
  severity: critical
  site: [kubelet, api-server]
  role: cause
  speakers: cluster
  fatal: true
  patterns:
    - 'failed to run Kubelet: cannot create certificate signing request: … User "{user}" cannot create'
    - 'Failed while requesting a signed certificate from the … cannot create certificate signing request: … User "{user}" cannot create'
  en:
    title: the bootstrap user is forbidden from requesting the kubelet's certificate
    why: Usually the binding to system:node-bootstrapper is missing, as is common in manually built clusters. If the user is system:anonymous, the kubelet was not authenticated at all.
    fix: Bind the ClusterRole system:node-bootstrapper to the user or group of the bootstrap token, then restart the kubelet. Never bind it to system:anonymous; correct the kubelet's credentials instead.
  zh:
    title: kubelet 无权申请证书：引导用户缺少相应权限
    why: 通常是缺少与 system:node-bootstrapper 的绑定，这在手动搭建的集群中很常见。如果用户是 system:anonymous，则 kubelet 根本没有通过身份认证。
    fix: 将 ClusterRole system:node-bootstrapper 绑定到引导令牌所属的用户或用户组，然后重启 kubelet。切勿绑定到 system:anonymous，而应修正 kubelet 的凭据。
  next:
    - run: 'kubectl get clusterrolebindings -o wide'
      en: who is bound to system:node-bootstrapper
      zh: 哪些用户绑定了 system:node-bootstrapper
  samples:
    - 'failed to run Kubelet: cannot create certificate signing request: certificatesigningrequests.certificates.k8s.io is forbidden: User "kubelet-bootstrap" cannot create certificatesigningrequests.certificates.k8s.io at the cluster scope'
    - 'error: failed to run Kubelet: cannot create certificate signing request: User "kubelet-bootstrap" cannot create certificatesigningrequests.certificates.k8s.io at the cluster scope.'

- id: csr-not-recognised
  source: kubernetes/kubernetes pkg/controller/certificates/approver/sarapprove.go
  severity: warning
  role: cause
  certain: true
  speakers: cluster
  superseded_by: csr-pending
  patterns: 'recognized csr "{csr}" as {kinds...} but subject access review was not approved'
  en:
    title: 'the certificate request {csr} cannot be approved automatically: a role binding is missing'
    why: The controller recognises the request, but the requester lacks the RBAC permission for automatic approval.
    fix: Create the role bindings for node bootstrapping, as kubeadm does, or verify the node and approve the request manually.
  zh:
    title: 证书签名请求 {csr} 无法自动批准：缺少角色绑定
    why: 控制器已识别该请求，但请求者缺少自动批准所需的 RBAC 权限。
    fix: 创建节点引导所需的绑定（kubeadm 会自动创建），或在确认节点身份后手动批准。
  next:
    - run: 'kubectl get csr'
      en: which requests are pending
      zh: 待批准的请求
  samples:
    - 'recognized csr "csr-2xk7p" as [selfnodeclient] but subject access review was not approved'

- id: static-pod-manifest
  source: kubernetes/kubernetes pkg/kubelet/config/file.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  patterns:
    - 'Could not process manifest file … path="{file}" … err="{reason...}'
    - 'Can''t process manifest file "{file}": {reason...}'
    - '{file}: couldn''t parse as pod({reason...}'
  short_why: [2]
  en:
    title: 'the kubelet cannot load the static pod manifest {file}'
    why: 'The kubelet reports: {reason}. Common causes are wrong indentation and stray files in the manifest directory.'
    fix: 'Correct the file. Keep backups elsewhere: the kubelet reads every non-hidden file in that directory.'
  zh:
    title: 'kubelet 无法加载静态 Pod 清单 {file}'
    why: 'kubelet 报告：{reason}。常见原因是缩进有误，或清单目录中有多余的文件。'
    fix: 改正该文件。请将备份放在别处：kubelet 会读取该目录中所有非隐藏文件。
  samples:
    - '"Could not process manifest file" path="/etc/kubernetes/manifests/kube-apiserver.yaml" err="/etc/kubernetes/manifests/kube-apiserver.yaml: couldn''t parse as pod(yaml: line 14: did not find expected key), please check config file"'

- id: kubelet-manifests-missing
  source: kubernetes/kubernetes pkg/kubelet/config/file.go
  severity: harmless
  site: [kubelet]
  role: noise
  speakers: cluster
  patterns: 'Unable to read config path … path does not exist, ignoring'
  en:
    title: 'this node has no static pods'
    why: Only nodes that run static pods, such as control-plane nodes, need /etc/kubernetes/manifests.
    fix: Nothing to do, unless this node should run static pods.
  zh:
    title: 该节点没有静态 Pod
    why: 只有运行静态 Pod 的节点（如控制平面节点）才需要 /etc/kubernetes/manifests。
    fix: 无需处理，除非该节点本应运行静态 Pod。
  samples:
    - '"Unable to read config path" err="path does not exist, ignoring" path="/etc/kubernetes/manifests"'

# The state of the runtime and the network.

- id: node-pleg
  source: kubernetes/kubernetes pkg/kubelet/pleg/generic.go
  severity: critical
  site: [kubelet, runtime]
  role: state
  speakers: cluster
  signal: node-runtime-down
  superseded_by: node-runtime-down
  patterns: 'PLEG is not healthy: pleg was last seen active {ago} ago'
  unless: ['container runtime is down']
  brief: [Runtime is slow or hung, 容器运行时缓慢或无响应]
  en:
    title: the node is NotReady because the container runtime is slow or hung (PLEG is not healthy)
    why: Usually the disk or CPU is overloaded, the node runs too many containers, or the runtime is stuck.
    fix: Check the load on the node first. If `crictl ps` hangs, restart the runtime service.
  zh:
    title: 容器运行时缓慢或卡住，节点因此 NotReady（PLEG 不健康）
    why: 通常是磁盘或 CPU 过载、节点上容器过多，或运行时卡住。
    fix: 先检查节点负载。如果 `crictl ps` 卡住，请重启运行时服务。
  next:
    - node: 'cat /proc/pressure/io'
      en: whether the disk is overloaded
      zh: 磁盘是否过载
    - node: 'crictl ps'
      en: whether the runtime responds
      zh: 运行时是否应答
  samples:
    - 'PLEG is not healthy: pleg was last seen active 4m32.118s ago; threshold is 3m0s'

- id: runtime-too-slow
  source: moby/moby daemon/kill.go
  severity: critical
  site: [kubelet, runtime]
  role: cause
  speakers: cluster
  superseded_by: node-runtime-down
  patterns:
    - 'from runtime service failed … code = DeadlineExceeded'
    - 'KillPodSandboxError: … code = DeadlineExceeded'
    - 'KillContainerError: … code = DeadlineExceeded'
    - 'tried to kill container, but did not receive an exit event'
  unless: ['failed to exec in container: timeout', 'pull']
  brief: [Runtime times out, 容器运行时超时]
  en:
    title: container runtime operations are timing out on this node
    why: Usually the disk or CPU is overloaded, the node runs too many containers, or the runtime is stuck. Sandbox operations also time out when the network plugin hangs. An ExecSync timeout usually means only that an exec probe's command was too slow.
    fix: Check the load on the node first. If `crictl ps` hangs, restart the runtime service.
  zh:
    title: 该节点上的容器运行时操作超时
    why: 通常是磁盘或 CPU 过载、节点上容器过多，或运行时卡住。网络插件卡住时，沙箱操作也会超时。ExecSync 超时通常只表示 exec 探针的命令太慢。
    fix: 先检查节点负载。如果 `crictl ps` 卡住，请重启运行时服务。
  next:
    - node: 'cat /proc/pressure/io /proc/pressure/cpu'
      en: whether the disk or CPU is saturated
      zh: 磁盘或 CPU 是否饱和
  samples:
    - '"StopPodSandbox from runtime service failed" err="rpc error: code = DeadlineExceeded desc = context deadline exceeded" podSandboxID="8d5e"'

- id: runtime-needs-root
  source: unconfirmed
  severity: warning
  site: [runtime]
  role: cause
  certain: true
  speakers: [tool, installer]
  patterns: 'dial unix {socket}: connect: permission denied'
  unless: ['docker']
  short_why: [2]
  en:
    title: 'permission denied on the socket {socket}'
    why: This user cannot open the socket. Container runtime sockets normally require root.
    fix: Run the command with `sudo`.
  zh:
    title: '无权访问套接字 {socket}'
    why: 当前用户无法打开该套接字。容器运行时的套接字通常需要 root 权限。
    fix: 在命令前加上 `sudo`。
  samples:
    - 'dial unix /run/containerd/containerd.sock: connect: permission denied'

- id: node-runtime-stopped
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  site: [kubelet, runtime]
  role: state
  speakers: cluster
  signal: node-runtime-down
  superseded_by: node-runtime-down
  patterns:
    - 'container runtime is down'
    - 'Container runtime sanity check failed'
    - 'container runtime status check … rpc error: code = DeadlineExceeded'
    - 'Container runtime not ready … RuntimeReady=false'
    - 'runtime is not ready … RuntimeReady=false'
  unless: ['may not have completed yet']
  short_why: []
  brief: [Runtime not responding, 容器运行时无响应]
  en:
    title: the node's container runtime is down or not responding
    why: Without the runtime, the kubelet cannot start or monitor containers.
    fix: Check the runtime service and its log, then restart it. Containers usually survive a restart of containerd or CRI-O.
  zh:
    title: 节点的容器运行时已停止或没有响应
    why: 没有运行时，kubelet 无法启动或监控容器。
    fix: 检查运行时服务及其日志，然后重启它。重启 containerd 或 CRI-O 通常不影响运行中的容器。
  next:
    - node: 'systemctl status containerd crio docker --no-pager'
      en: which runtime is installed, and whether it is running
      zh: 使用的运行时及其状态
  samples:
    - '[container runtime is down, PLEG is not healthy: pleg was last seen active 4m32.118s ago; threshold is 3m0s]'

- id: node-network-not-ready
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  site: [kubelet, network]
  role: cause
  speakers: cluster
  tags: [symptom, no-pod-network]
  signal: node-cni-not-initialised
  superseded_by: [node-cni-not-initialised, cni-none-detected, coredns-pending-no-cni, cni-agent-missing-on-node, cni-agent-crashloop-blast]
  patterns:
    - 'cni plugin not initialized'
    - 'cni config uninitialized'
    - 'no networks found in /etc/cni/net.d'
    - 'no network config found in /etc/cni/net.d'
    - 'No CNI configuration file in /etc/cni/net.d'
    - 'NetworkReady=false reason:NetworkPluginNotReady'
    - 'container runtime network not ready'
  brief: [No pod network, 没有 Pod 网络]
  en:
    title: 'the node has no pod network yet: no usable CNI configuration was found'
    why: Usually no network plugin is installed, or its pod cannot start on this node.
    fix: Install exactly one network plugin. If one is already installed, check its pod on this node.
  zh:
    title: 节点还没有 Pod 网络：未找到可用的 CNI 配置
    why: 通常是没有安装网络插件，或其 Pod 无法在该节点上启动。
    fix: 安装且只安装一种网络插件；如果已安装，检查该节点上的插件 Pod。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether a network plugin runs on that node
      zh: 该节点上是否运行网络插件
  samples:
    - 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'

- id: kubelet-starting
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: harmless
  site: [kubelet]
  role: noise
  speakers: cluster
  patterns:
    - 'container runtime status check may not have completed yet'
    - 'pleg has yet to be successful'
    - 'Image garbage collection failed once. Stats initialization may not have completed yet'
    - 'invalid capacity 0 on image filesystem'
    - 'unable to find data in memory cache'
    - 'Skipping pod synchronization'
    - 'No need to create a mirror pod, since failed to get node info from the cluster'
    - 'Eviction manager: failed to get summary stats'
    - 'nodes have not yet been read at least once, cannot construct node object'
    - 'InvalidDiskCapacity'
    - 'eviction manager: failed to construct signal'
    - 'eviction manager: failed to get summary stats'
  unless: ['pleg was last seen active', 'container runtime is down']
  en:
    title: 'the kubelet has no runtime status, statistics or node information yet'
    why: These messages are normal while the kubelet initialises. If statistics keep failing later, the kubelet may be unable to evict pods under resource pressure.
    fix: Nothing to do unless they continue for several minutes. In that case, check the container runtime and whether the node has registered.
  zh:
    title: kubelet 尚未获得运行时状态、统计数据或节点信息
    why: kubelet 初始化期间出现这些消息属于正常。如果之后仍一直无法获取统计数据，kubelet 在资源紧张时可能无法驱逐 Pod。
    fix: 无需处理，除非持续数分钟；此时请检查容器运行时，以及节点是否已注册。
  samples:
    - '"Image garbage collection failed once. Stats initialization may not have completed yet" err="failed to get imageFs info: unable to find data in memory cache"'
    - '"Skipping pod synchronization" err="[container runtime status check may not have completed yet, PLEG is not healthy: pleg has yet to be successful]"'

- id: kubelet-noise
  source: kubernetes/kubernetes pkg/kubelet/certificate/transport.go
  severity: harmless
  site: [kubelet]
  role: noise
  speakers: cluster
  patterns:
    - 'Failed to retrieve checkpoint for sandbox'
    - 'Failed to get system container stats'
    - 'failed to get cgroup stats for "/system.slice/'
    - 'failed to get container info for "/system.slice/'
    - 'ContainerStatus from runtime service failed … code = NotFound'
    - 'DeleteContainer returned error … code = NotFound'
    - 'RemoveContainer from runtime service failed … code = NotFound'
    - 'StopPodSandbox from runtime service failed … code = NotFound'
    - 'an error occurred when try to find container "{id}": not found'
    - 'CPUAccounting not enabled for process'
    - 'MemoryAccounting not enabled for process'
    - 'Path "{path}" does not exist … cgroup'
    - 'Unable to fetch container log stats'
    - 'Unable to fetch pod log stats'
    - 'Failed to create existing container'
    - 'du and find on following dirs took'
    - 'Flag {flag} has been deprecated, This parameter should be set via the config file'
    - 'Failed to remove cgroup (will retry)'
    - 'RemoveStaleState: removing container'
    - 'Housekeeping took longer than expected'
    - 'Nodes topology is not available, providing CPU topology'
    - 'Cannot read vendor id correctly, set empty'
    - 'RemoveStaleState removing state'
    - 'Kubelet cannot determine CPU online state'
    - 'Certificate rotation detected, shutting down client connections'
    - 'failed to get the kubelet''s cgroup: cpu and memory cgroup hierarchy not unified'
    - 'Server rejected event … (will not retry!)'
    - 'Nameserver limits exceeded … debug'
    - 'the error of pods not found in cache'
    - 'Failed to process watch event … task not found'
    - 'Failed to delete status for pod'
    - 'Failed to get status for pod … not found'
    - 'Failed to update status for pod … not found'
    - 'setting OOM scores is unsupported in this build'
    - 'Partial failure issuing'
    - 'Failed to update stats for container'
    - 'Path "/var/lib/kubelet/pods/{pod}/volumes" does not exist'
    - 'failed to read pod IP from plugin/docker … terminated container'
    - 'Logging security options'
    - 'Provided manifest path is a directory, not recursing'
  unless: [Unauthorized, 'cannot create resource', 'cannot patch resource', 'cannot delete resource', 'no space left', 'input/output error']
  en:
    title: 'routine kubelet housekeeping'
    why: These messages do not normally affect pods.
    fix: Nothing to do, unless the API server keeps rejecting the kubelet's requests or pods stay Terminating. In that case, read the error in the line.
  zh:
    title: kubelet 的例行维护信息
    why: 这些消息通常不影响 Pod。
    fix: 无需处理，除非 API Server 持续拒绝 kubelet 的请求，或 Pod 一直处于 Terminating；此时请查看该行中的错误。
  samples:
    - '"ContainerStatus from runtime service failed" err="rpc error: code = NotFound desc = an error occurred when try to find container \"3e9f1a7c\": not found" containerID="3e9f1a7c"'
    - '"Failed to get system container stats" err="failed to get cgroup stats for \"/system.slice/kubelet.service\": failed to get container info for \"/system.slice/kubelet.service\": unknown container \"/system.slice/kubelet.service\"" containerName="/system.slice/kubelet.service"'

- id: kubelet-orphaned-volumes
  source: kubernetes/kubernetes pkg/kubelet/kubelet_volumes.go
  severity: warning
  site: [kubelet]
  role: cause
  speakers: cluster
  patterns:
    - 'orphaned pod "{uid}" found, but volume paths are still present on disk'
    - 'orphaned pod "{uid}" found, but volume subpaths are still present on disk'
    - 'orphaned pod "{uid}" found, but error {reason...}'
    - 'There were many similar errors. Turn up verbosity to see them.'
  en:
    title: the kubelet cannot clean up the volume directories of a deleted pod
    why: This usually follows a node crash or a forced deletion.
    fix: Unmount anything still mounted under the pod's directory, then remove the empty directories. Deleting files on a mounted volume destroys its data.
  zh:
    title: 已删除的 Pod 在节点上留下了卷目录，kubelet 无法清理
    why: 通常发生在节点崩溃或强制删除之后。
    fix: 先卸载该 Pod 目录下仍存在的挂载，再删除空目录。删除已挂载卷上的文件会销毁其数据。
  next:
    - node: 'grep /var/lib/kubelet/pods /proc/mounts'
      en: what is still mounted
      zh: 仍然挂载的内容
  samples:
    - 'orphaned pod "0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11" found, but volume paths are still present on disk : There were a total of 1 errors similar to this. Turn up verbosity to see them.'

# Disk, memory, process ids.

- id: node-reclaims-disk
  source: kubernetes/kubernetes pkg/kubelet/eviction/eviction_manager.go
  severity: warning
  site: [kubelet]
  role: cause
  speakers: cluster
  signal: node-disk-pressure
  superseded_by: node-disk-pressure
  matches_info: true
  patterns:
    - 'Attempting to reclaim ephemeral-storage'
    - 'attempting to reclaim" resourceName="ephemeral-storage'
    - 'Attempting to reclaim inodes'
    - 'attempting to reclaim nodefs'
    - 'attempting to reclaim imagefs'
    - 'eviction thresholds have been met, but no pods are active to evict'
    - 'attempting to reclaim" resourceName="inodes'
    - 'must evict pod(s) to reclaim" resourceName="ephemeral-storage'
    - 'status is now: NodeHasDiskPressure'
    - 'kubelet has disk pressure'
    - 'had condition: [DiskPressure]'
    - 'node has conditions: [DiskPressure]'
    - 'NodeHasDiskPressure'
  short_why: []
  brief: [Low on disk space or inodes, 磁盘空间或 inode 不足]
  en:
    title: the node is low on disk space or inodes, so the kubelet may evict pods
    why: The kubelet first removes dead containers and unused images. If that is not enough, it evicts pods, ranked by priority and disk usage.
    fix: Clean up the largest directories or expand the disk. If `df -i` shows few free inodes, clean up the directories with the most files.
  zh:
    title: 节点的磁盘空间或 inode 不足，kubelet 可能驱逐 Pod
    why: kubelet 先删除已退出的容器和未使用的镜像。如果仍然不够，就按优先级和磁盘用量驱逐 Pod。
    fix: 清理最大的目录，或扩容磁盘。如果 `df -i` 显示 inode 所剩无几，请清理文件数量最多的目录。
  next:
    - node: 'df -h /var/lib/kubelet /var/lib/containerd /var/log'
      en: which file system is full
      zh: 哪个文件系统已满
    - node: 'df -i /var/lib/kubelet /var/lib/containerd /var/log'
      en: which file system is out of inodes
      zh: 哪个文件系统的 inode 已耗尽
  variants:
    - when: {contains: ['no pods are active to evict']}
      certain: true
      en:
        title: 'the node is low on disk space, memory or PIDs, and has no pods left to evict'
        why: 'An eviction threshold is exceeded, but no pods are active, so the usage comes from elsewhere on the machine.'
        fix: 'Check the node''s conditions to see which resource is low, then free it on the machine.'
      zh:
        title: '节点的磁盘空间、内存或 PID 不足，且已没有可驱逐的 Pod'
        why: '已超过驱逐阈值，但没有活动的 Pod，因此占用来自主机上的其他地方。'
        fix: '查看节点状况以确定哪种资源不足，然后在主机上释放该资源。'
  samples:
    - 'Attempting to reclaim ephemeral-storage'
    - '"Eviction manager: attempting to reclaim" resourceName="ephemeral-storage"'

- id: node-reclaims-memory
  source: kubernetes/kubernetes pkg/kubelet/nodestatus/setters.go
  severity: warning
  site: [kubelet]
  role: cause
  tags: [guesses]
  speakers: cluster
  signal: node-memory-pressure
  superseded_by: node-memory-pressure
  matches_info: true
  patterns:
    - 'Attempting to reclaim memory'
    - 'attempting to reclaim" resourceName="memory'
    - 'must evict pod(s) to reclaim" resourceName="memory'
    - 'status is now: NodeHasInsufficientMemory'
    - 'kubelet has insufficient memory available'
    - 'had condition: [MemoryPressure]'
    - 'node has conditions: [MemoryPressure]'
  brief: [Low on memory, 内存不足]
  en:
    title: the node is low on memory, so the kubelet may evict pods
    why: Pods that use more memory than they request are evicted first.
    fix: Find the pods that use the most memory, and set their requests to match so that the scheduler does not overcommit the node.
  zh:
    title: 节点内存不足，kubelet 可能驱逐 Pod
    why: 内存用量超过请求值的 Pod 最先被驱逐。
    fix: 找出内存用量最大的 Pod，并按实际用量设置其请求值，以免调度器超额分配该节点。
  next:
    - run: 'kubectl top pods -A --sort-by=memory'
      en: which pods use the most memory
      zh: 哪些 Pod 占用最多
  samples:
    - '"Eviction manager: attempting to reclaim" resourceName="memory"'

- id: node-reclaims-pids
  source: kubernetes/kubernetes pkg/kubelet/nodestatus/setters.go
  severity: warning
  site: [kubelet]
  role: cause
  speakers: cluster
  signal: node-pid-pressure
  superseded_by: node-pid-pressure
  matches_info: true
  patterns:
    - 'attempting to reclaim" resourceName="pids'
    - 'status is now: NodeHasInsufficientPID'
    - 'kubelet has insufficient PID available'
    - 'cgroup: fork rejected by pids controller in {cgroup}'
  brief: [Low on process IDs, 进程 ID 不足]
  en:
    title: a container, a service or the node is running out of process IDs
    why: Either a pod or a systemd unit has reached its PID limit, or the node has few PIDs left.
    fix: Find and restart the application that is leaking processes or threads. Raise `podPidsLimit`, or the unit's `TasksMax`, only if it really needs that many.
  zh:
    title: 某个容器、服务或整个节点的进程 ID 即将耗尽
    why: 要么某个 Pod 或 systemd 单元达到了 PID 上限，要么节点的 PID 所剩无几。
    fix: 找出泄漏进程或线程的应用并重启。只有确实需要这么多时才调高 `podPidsLimit` 或该单元的 `TasksMax`。
  next:
    - node: 'ps -eo nlwp,pid,cmd --sort=-nlwp | head'
      en: which processes have the most threads
      zh: 线程最多的进程
  samples:
    - 'cgroup: fork rejected by pids controller in /kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod0f7a.slice'

- id: node-image-gc
  source: kubernetes/kubernetes pkg/kubelet/images/image_gc_manager.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  superseded_by: node-image-gc-failing
  patterns:
    - 'Failed to free sufficient space by deleting unused images'
    - 'failed to garbage collect required amount of images'
    - 'FreeDiskSpaceFailed'
  brief: [Image disk nearly full, 镜像磁盘即将写满]
  en:
    title: the node's image filesystem is nearly full, and garbage collection has not freed enough space
    why: The space is usually taken up by logs, emptyDir volumes, other files, or images that are in use.
    fix: Clean up the largest directories, or expand the disk before pods are evicted.
  zh:
    title: 节点的镜像文件系统快满了，垃圾回收尚未释放足够空间
    why: 空间通常被日志、emptyDir 卷、其他文件或正在使用的镜像占用。
    fix: 找出最大的目录并清理，或在 Pod 被驱逐之前扩容磁盘。
  next:
    - node: 'du -xh -d 2 /var/lib /var/log --threshold=1G'
      en: what is using the space
      zh: 占用空间的内容
  samples:
    - 'Insufficient free disk space on the node''s image filesystem (91% of 49.2 GiB used). Failed to free sufficient space by deleting unused images (freed 0 bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.'

- id: node-image-gc-started
  source: kubernetes/kubernetes pkg/kubelet/images/image_gc_manager.go
  severity: info
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  superseded_by: [node-image-gc, node-image-gc-failing]
  patterns:
    - 'Disk usage on image filesystem is at {percent}% which is over the high threshold'
    - 'Disk usage on image filesystem is over the high threshold'
  en:
    title: 'the kubelet is deleting unused images to free disk space'
    why: 'Image garbage collection starts when disk usage reaches imageGCHighThresholdPercent (85% by default).'
    fix: 'No action is needed unless this repeats or FreeDiskSpaceFailed follows. In that case, clean up or expand the disk.'
  zh:
    title: 'kubelet 正在删除未使用的镜像以释放磁盘空间'
    why: '磁盘使用率达到 imageGCHighThresholdPercent（默认 85%）时，会开始镜像垃圾回收。'
    fix: '除非反复出现或随后出现 FreeDiskSpaceFailed，否则无需处理；出现这些情况时，请清理或扩容磁盘。'
  samples:
    - 'Disk usage on image filesystem is over the high threshold, trying to free bytes down to the low threshold'

- id: node-image-gc-error
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: warning
  site: [kubelet]
  role: wrapper
  speakers: cluster
  superseded_by: node-image-gc-failing
  patterns:
    - 'Image garbage collection failed multiple times in a row … err="{reason...}'
    - 'Image garbage collection failed multiple times in a row: {reason...}'
  unless: ['Failed to free sufficient space', 'garbage collect required amount']
  en:
    title: 'image garbage collection keeps failing: {reason}'
    why: Usually the disk is nearly full with too few unused images to delete, or the runtime is not responding or does not report its disk usage.
    fix: If the disk is nearly full, clean it up or expand it. Otherwise check the container runtime, then restart it and the kubelet.
  zh:
    title: '镜像垃圾回收持续失败：{reason}'
    why: 通常是磁盘快满了而可删除的未使用镜像太少，或者运行时没有响应或没有报告磁盘用量。
    fix: 如果磁盘快满了，请清理或扩容。否则请检查容器运行时，然后重启它和 kubelet。
  next:
    - node: 'crictl imagefsinfo'
      en: the disk usage that the runtime reports
      zh: 运行时报告的磁盘用量
  samples:
    - '"Image garbage collection failed multiple times in a row" err="invalid capacity 0 on image filesystem"'

- id: node-image-gc-in-use
  source: kubernetes/kubernetes pkg/kubelet/images/image_gc_manager.go
  severity: warning
  site: [kubelet]
  role: wrapper
  speakers: cluster
  superseded_by: node-image-gc-failing
  patterns:
    - 'wanted to free {bytes} bytes, but freed {freed} bytes space with errors in image deletion: {reason...}'
    - 'wanted to free {bytes}, but freed {freed} space with errors in image deletion: {reason...}'
  en:
    title: 'the kubelet cannot remove some images: {reason}'
    why: Usually stopped containers, or containers outside Kubernetes, still use the images. Otherwise the runtime's storage may be damaged or read-only.
    fix: List the containers on the node and remove those that are no longer needed; their logs and writable layers are lost. Containers outside Kubernetes appear only in `docker ps -a` or `nerdctl ps -a`.
  zh:
    title: kubelet 无法删除部分镜像：{reason}
    why: 通常是已停止的容器或 Kubernetes 之外的容器仍在使用这些镜像。也可能是运行时的存储已损坏或只读。
    fix: 列出节点上的容器，删除不再需要的容器；其日志和可写层会丢失。Kubernetes 之外的容器只会出现在 `docker ps -a` 或 `nerdctl ps -a` 中。
  next:
    - node: 'crictl ps -a'
      en: which containers use the images
      zh: 哪些容器占用镜像
  samples:
    - 'wanted to free 9223372036854775807 bytes, but freed 0 bytes space with errors in image deletion: rpc error: code = Unknown desc = Error response from daemon: conflict: unable to remove repository reference'

- id: node-oom-event
  source: kubernetes/kubernetes pkg/kubelet/oom/oom_watcher_linux.go
  aliases: kernel-oom-node
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  signal: oom-killed-node
  superseded_by: exit-137-node-oom
  patterns:
    - 'System OOM encountered, victim process: {process}, pid: {pid}'
    - 'System OOM encountered'
    - 'Out of memory: Killed process {pid} ({process})'
    - 'Out of memory: Kill process {pid} ({process})'
    - 'oom-kill:constraint=CONSTRAINT_NONE … task={process},pid='
  unless: ['Memory cgroup']
  brief: [Node is out of memory, 节点内存耗尽]
  en:
    title: the node ran out of memory, and the kernel killed {process|a process}
    why: Usually the whole machine ran out of memory, although some kubelet versions also report a container's OOM kill as System OOM. The killed process is not necessarily the one that caused it.
    fix: Set memory requests and limits for the pods on this node, and reserve memory for system services with `systemReserved`.
  zh:
    title: 节点内存耗尽，内核终止了 {process|一个进程}
    why: 通常是整台主机内存耗尽，但某些版本的 kubelet 也会把容器的 OOM 报告为 System OOM。被终止的进程不一定是起因。
    fix: 为该节点上的 Pod 设置内存请求和限制，并用 `systemReserved` 为系统服务预留内存。
  next:
    - run: 'kubectl top pods -A --sort-by=memory'
      en: which pods use the most memory
      zh: 哪些 Pod 占用最多
  samples:
    - 'System OOM encountered, victim process: java, pid: 23711'
    - 'Out of memory: Killed process 23711 (java) total-vm:4194304kB, anon-rss:1048576kB, file-rss:0kB, shmem-rss:0kB, UID:1000 pgtables:2048kB oom_score_adj:0'

- id: node-allocatable-failed
  source: kubernetes/kubernetes pkg/kubelet/cm/node_container_manager_linux.go
  severity: warning
  site: [node]
  role: wrapper
  speakers: cluster
  covers: [errno-busy]
  patterns:
    - 'Failed to update Node Allocatable Limits {reason...}'
    - 'Failed to enforce {what} Reserved Cgroup Limits on "{cgroup}": {reason...}'
  en:
    title: the kubelet cannot enforce the node's allocatable or reserved resource limits
    why: For kubepods, the limit is usually below current usage or a cgroup controller is missing; the kubelet retries every minute. For reserved limits, the cgroup in kubeReservedCgroup or systemReservedCgroup usually does not exist.
    fix: For kubepods, reduce memory usage on the node or enable the controller named in the error. For reserved limits, create the cgroup (a systemd slice) or remove its entry from `enforceNodeAllocatable`.
  zh:
    title: kubelet 无法实施节点的可分配或预留资源限制
    why: 对于 kubepods，通常是限制低于当前用量或缺少 cgroup 控制器；kubelet 每分钟重试一次。对于预留限制，通常是 kubeReservedCgroup 或 systemReservedCgroup 指定的 cgroup 不存在。
    fix: 对于 kubepods，请降低节点的内存用量，或启用错误中指出的控制器。对于预留限制，请创建该 cgroup（systemd slice），或从 `enforceNodeAllocatable` 中删除对应项。
  samples:
    - 'Failed to update Node Allocatable Limits ["kubepods"]: failed to set supported cgroup subsystems for cgroup [kubepods]'

- id: node-swap-secrets
  source: kubernetes/kubernetes pkg/kubelet/cm/container_manager_linux.go
  severity: info
  site: [node]
  role: cause
  tags: [guesses]
  speakers: cluster
  matches_info: true
  patterns: 'The tmpfs noswap option is not supported'
  en:
    title: Secrets on this node may be written to swap
    why: The tmpfs `noswap` option is unavailable, usually because the kernel is too old, so memory-backed volumes can be swapped out.
    fix: Upgrade to kernel 6.4 or later, encrypt swap, or disable it.
  zh:
    title: 该节点上的 Secret 可能被写入交换分区
    why: tmpfs 的 `noswap` 选项不可用（通常是内核太旧），因此基于内存的卷可能被换出。
    fix: 将内核升级到 6.4 或更高版本、加密交换分区，或将其关闭。
  samples:
    - 'The tmpfs noswap option is not supported. Memory-backed volumes (e.g. secrets, emptyDirs, etc.) might be swapped to disk and should no longer be considered secure.'

- id: node-rebooted
  source: kubernetes/kubernetes pkg/kubelet/nodestatus/setters.go
  severity: warning
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns: 'has been rebooted, boot id: {boot}'
  en:
    title: the node rebooted, which restarted its containers
    why: 'The boot ID has changed: the machine was rebooted, crashed or lost power.'
    fix: If the reboot was unplanned, check the end of the previous boot's log.
  zh:
    title: 节点已重启，其上的容器也随之重启
    why: 可能是人为重启、系统崩溃或断电：内核的 boot id 已改变。
    fix: 如果并非有意重启，查看上次启动日志的末尾。
  next:
    - node: 'journalctl -b -1 -n 50 --no-pager'
      en: the last lines before the reboot
      zh: 重启前的最后几行日志
  samples:
    - 'Node node-1 has been rebooted, boot id: 5f1c2b7e-3a44-4d0f-9a3e-7c2d8e1b6f90'

- id: node-shutdown
  source: kubernetes/kubernetes pkg/kubelet/nodeshutdown/nodeshutdown_manager.go
  severity: info
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'Shutdown manager detected new shutdown event'
    - 'Pod was terminated in response to imminent node shutdown'
    - 'Pod was rejected as the node is shutting down'
    - 'node is shutting down'
  en:
    title: the node is shutting down and terminating its pods gracefully
    why: Pods managed by a controller, except DaemonSet pods, are recreated on other nodes. If the kubelet logs the event as "cancelled", the shutdown was called off.
    fix: Nothing to do if the shutdown was planned.
  zh:
    title: 节点正在关机，并有序终止其 Pod
    why: 由控制器管理的 Pod（DaemonSet Pod 除外）会在其他节点上重建。如果 kubelet 将该事件记录为“cancelled”，则关机已取消。
    fix: 无需处理，除非并非有意关机。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is back
      zh: 节点是否已恢复
  samples:
    - 'Pod was terminated in response to imminent node shutdown.'

- id: node-state-events
  source: kubernetes/kubernetes pkg/kubelet/cm/node_container_manager_linux.go
  severity: harmless
  site: [node]
  role: noise
  speakers: cluster
  patterns:
    - 'status is now: NodeReady'
    - 'status is now: NodeHasSufficientMemory'
    - 'status is now: NodeHasNoDiskPressure'
    - 'status is now: NodeHasSufficientPID'
    - 'status is now: NodeSchedulable'
    - 'Updated Node Allocatable limit across pods'
    - 'Starting kubelet.'
    - 'event: Registered Node {node} in Controller'
    - 'kubelet has sufficient memory available'
    - 'kubelet has no disk pressure'
    - 'kubelet has sufficient PID available'
    - 'kubelet is posting ready status'
  samples:
    - 'Node node-1 status is now: NodeHasSufficientMemory'

- id: pod-on-lost-node
  source: kubernetes/kubernetes pkg/controller/util/node/controller_utils.go
  severity: warning
  role: state
  speakers: cluster
  superseded_by: [node-not-ready, node-unknown-lost-heartbeat, node-all-notready-same-time, pod-terminating-node-lost]
  event_reasons: [NodeNotReady]
  patterns: 'Node is not ready'
  unless: ['calico', 'bird']
  brief: [Node is not ready, 节点未就绪]
  en:
    title: the pod's node is NotReady, so the pod normally receives no Service traffic
    why: By default, the pod is evicted after five minutes, unless it is a DaemonSet or static pod. Its controller, if any, replaces an evicted pod once it can.
    fix: Check the node's conditions and its kubelet.
  zh:
    title: Pod 所在节点处于 NotReady，Pod 因此通常收不到 Service 流量
    why: 默认情况下，Pod 会在五分钟后被驱逐，DaemonSet Pod 和静态 Pod 除外。如果被驱逐的 Pod 由控制器管理，控制器会在条件允许时创建替代的 Pod。
    fix: 检查节点的状况及其 kubelet。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are NotReady
      zh: 哪些节点处于 NotReady
  samples:
    - 'Node is not ready'

- id: node-unschedulable
  source: kubernetes/kubernetes pkg/kubelet/events/event.go
  severity: info
  site: [node]
  role: state
  speakers: cluster
  patterns: 'status is now: NodeNotSchedulable'
  en:
    title: the node is cordoned, so ordinary pods are no longer scheduled on it
    why: An operator, an upgrade or an autoscaler cordoned or drained it. Cordoning alone does not affect running pods or DaemonSets.
    fix: Run `kubectl uncordon` when the maintenance is finished.
  zh:
    title: 节点已标记为不可调度，普通 Pod 不再调度到该节点
    why: 运维人员、升级流程或自动扩缩器对它执行了 cordon 或 drain。仅执行 cordon 不影响正在运行的 Pod 和 DaemonSet。
    fix: 维护结束后执行 `kubectl uncordon`。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are cordoned
      zh: 哪些节点不可调度
  samples:
    - 'Node node-1 status is now: NodeNotSchedulable'

- id: node-not-ready-event
  source: kubernetes/kubernetes pkg/kubelet/nodestatus/setters.go
  severity: critical
  site: [node]
  role: state
  speakers: cluster
  superseded_by: [node-all-notready-same-time, node-not-ready, node-unknown-lost-heartbeat, node-runtime-down, node-cni-not-initialised]
  patterns: 'status is now: NodeNotReady'
  en:
    title: the node became NotReady
    why: The kubelet has stopped reporting, or reports that the runtime or the network is not ready.
    fix: Check the message of the node's Ready condition for the reason.
  zh:
    title: 节点变为 NotReady
    why: 其 kubelet 停止上报，或报告运行时、网络未就绪。
    fix: 查看节点的 Ready 状况，其中的消息会说明原因。
  next:
    - kubectl describe {object}
  samples:
    - 'Node node-1 status is now: NodeNotReady'

- id: node-resolv-conf-limits
  source: kubernetes/kubernetes pkg/kubelet/network/dns/dns.go
  severity: harmless
  site: [node]
  role: noise
  speakers: cluster
  patterns:
    - 'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: {servers...}'
    - 'Nameserver limits exceeded'
    - 'DNSConfigForming'
  unless: ['Search Line limits']
  en:
    title: 'more than three DNS servers are configured; the first three are used'
    why: 'resolv.conf supports at most three name servers, so the kubelet omits the rest. In use: {servers|the first three}.'
    fix: Nothing to do if the first three are enough. To silence the warning, remove the extra entries from the node's resolv.conf or the pod's `dnsConfig`.
  zh:
    title: 配置了超过三个 DNS 服务器，只使用前三个
    why: 'resolv.conf 最多支持三个域名服务器，因此 kubelet 会省略其余的。正在使用：{servers|前三个}。'
    fix: 只要前三个够用，就无需处理；如需消除该消息，请从节点的 resolv.conf 或 Pod 的 `dnsConfig` 中删除多余的条目。
  samples:
    - 'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: 10.0.0.2 10.0.0.3 10.0.0.4'

- id: node-resolv-conf-search
  source: kubernetes/kubernetes pkg/kubelet/network/dns/dns.go
  severity: info
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'Search Line limits were exceeded, some search paths have been omitted'
    - 'Resolv.conf file ''{file}'' contains search line consisting of more than'
  en:
    title: there are too many DNS search domains, so some were omitted
    why: Short names in the omitted domains do not resolve.
    fix: Remove unneeded search domains from the node's resolv.conf or the pod's `dnsConfig`, or use fully qualified names.
  zh:
    title: DNS 搜索域过多，部分已被省略
    why: 被省略的域中的短名称无法解析。
    fix: 从节点的 resolv.conf 或 Pod 的 `dnsConfig` 中删除不需要的搜索域，或使用完全限定域名。
  samples:
    - 'Search Line limits were exceeded, some search paths have been omitted, the applied search line is: shop.svc.cluster.local svc.cluster.local cluster.local example.com'

- id: kubelet-no-cluster-dns
  source: kubernetes/kubernetes pkg/kubelet/network/dns/dns.go
  severity: critical
  site: [kubelet]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'kubelet does not have ClusterDNS IP configured'
    - 'MissingClusterDNS'
  en:
    title: the kubelet has no cluster DNS address configured
    why: '`clusterDNS` is not set, so pods on this node use the node''s DNS and cannot resolve Services.'
    fix: Set `clusterDNS` in /var/lib/kubelet/config.yaml to the IP of the kube-dns Service, restart the kubelet, then recreate the pods.
  zh:
    title: kubelet 未配置集群 DNS 地址
    why: 其配置中缺少 clusterDNS，该节点上的 Pod 因此使用节点的 DNS，无法解析 Service。
    fix: 在 /var/lib/kubelet/config.yaml 中将 `clusterDNS` 设为 kube-dns Service 的 IP，重启 kubelet，然后重建 Pod。
  next:
    - run: 'kubectl get svc -n kube-system kube-dns'
      en: the cluster IP to use
      zh: 应使用的集群 IP
  samples:
    - 'pod: "web-7d4b9c6f5-x2x4z_shop(0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11)". kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.'

# Container runtimes.

- id: containerd-cri-plugin-failed
  source: containerd/containerd plugins/cri/runtime/plugin.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: cluster
  superseded_by: node-runtime-down
  patterns:
    - 'failed to load plugin io.containerd.grpc.v1.cri" error="{reason...}'
    - 'failed to load plugin" error="{reason...}" id=io.containerd.grpc.v1.cri'
    - 'failed to load plugin io.containerd.cri.v1.{part}" error="{reason...}'
    - 'failed to load plugin … io.containerd.cri.v1.runtime'
    - 'failed to load plugin … io.containerd.cri.v1.images'
    - 'invalid cri image config: {reason...}'
    - 'invalid plugin config: {reason...}'
  en:
    title: containerd cannot load its CRI plugin
    why: The usual cause is an error in containerd's configuration. The kubelet then has no runtime, and the node stays NotReady.
    fix: Correct /etc/containerd/config.toml and restart containerd. To start from the defaults, back up the file, regenerate it with `containerd config default`, and reapply settings such as `SystemdCgroup`.
  zh:
    title: containerd 无法加载 CRI 插件
    why: 常见原因是 containerd 的配置有误。此时 kubelet 找不到运行时，节点一直处于 NotReady。
    fix: 修正 /etc/containerd/config.toml 并重启 containerd。如需从默认配置开始，请先备份该文件，用 `containerd config default` 重新生成，再恢复 `SystemdCgroup` 等设置。
  next:
    - node: 'journalctl -u containerd -n 50 --no-pager'
      en: why the plugin failed to load
      zh: 插件加载失败的原因
  samples:
    - 'level=warning msg="failed to load plugin io.containerd.grpc.v1.cri" error="invalid plugin config: `mirrors` cannot be set when `config_path` is provided"'

- id: containerd-config-unreadable
  source: containerd/containerd cmd/containerd/server/config/config.go
  severity: critical
  site: [runtime]
  role: cause
  speakers: cluster
  patterns:
    - 'containerd: failed to load TOML'
    - 'failed to unmarshal TOML: {reason...}'
    - 'containerd: toml: {reason...}'
    - 'containerd: expected containerd config version equal to or greater than `{version}`, got `{got}`'
    - 'expected containerd config version equal to or less than `{version}`, got `{got}`'
  en:
    title: 'containerd cannot start: its configuration file is invalid'
    why: /etc/containerd/config.toml or a file that it imports has a syntax error, a value of the wrong type, or a config version that this containerd does not support.
    fix: Correct the reported line. To start from the defaults, back up the file, regenerate it with `containerd config default`, and reapply settings such as `SystemdCgroup`.
  zh:
    title: containerd 无法启动：配置文件无效
    why: /etc/containerd/config.toml 或其导入的文件有语法错误、类型不对的值，或此 containerd 不支持的配置版本。
    fix: 修正报错的行。如需从默认配置开始，请先备份该文件，用 `containerd config default` 重新生成，再恢复 `SystemdCgroup` 等设置。
  next:
    - node: 'journalctl -u containerd -n 20 --no-pager'
      en: which line is invalid
      zh: 哪一行无效
  samples:
    - 'containerd: failed to load TOML: /etc/containerd/config.toml: (12, 3): unexpected token'
    - 'containerd: expected containerd config version equal to or less than `3`, got `4`'

- id: containerd-cni-at-start
  source: containerd/containerd internal/cri/server/cni_conf_syncer.go
  severity: info
  site: [runtime]
  role: cause
  certain: true
  speakers: cluster
  patterns: 'failed to load cni during init, please check CRI plugin status before setting up network for pods'
  en:
    title: containerd found no usable CNI configuration at startup
    why: This is normal on a new node, until the network plugin writes its configuration. An invalid file in /etc/cni/net.d causes the same message.
    fix: Nothing to do once the node is Ready. If it stays NotReady, install a network plugin or check its pod on this node.
  zh:
    title: containerd 启动时未找到可用的 CNI 配置
    why: 在新节点上，网络插件写入配置之前属于正常。/etc/cni/net.d 中的文件无效时也会出现该消息。
    fix: 节点变为 Ready 后无需处理；如果一直 NotReady，安装网络插件或检查该节点上的插件 Pod。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is Ready
      zh: 节点是否就绪
  samples:
    - 'level=error msg="failed to load cni during init, please check CRI plugin status before setting up network for pods" error="cni config load failed: no network config found in /etc/cni/net.d: cni plugin not initialized: failed to load cni config"'

- id: containerd-noise
  source: containerd/containerd core/runtime/v2/shim.go
  severity: harmless
  site: [runtime]
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'cleaning up after shim disconnected'
    - 'failed to clean up after shim disconnected'
    - 'cleanup warnings time='
    - 'shim disconnected'
    - 'skip loading plugin'
    - 'could not use snapshotter {snapshotter} in metadata plugin'
    - 'failed to load plugin io.containerd.snapshotter.v1.{snapshotter}'
    - 'failed to load plugin io.containerd.internal.v1.tracing'
    - 'no OpenTelemetry endpoint: skip plugin'
    - 'skipping tracing processor initialization'
    - 'failed to load plugin io.containerd.tracing.processor.v1.otlp'
    - 'ttrpc: received message on inactive stream'
    - 'runtime connect using default endpoints'
    - 'image connect using default endpoints'
    - 'Ignoring unknown key in TOML for plugin'
    - 'sandbox "{sandbox}" is not found when stopping it'
    - 'get container info failed … no such process'
    - 'could not restore sandbox {pod} container {id}:'
    - 'unable to get oom kill count'
  en:
    title: 'the runtime is cleaning up or skipping unused plugins'
    why: These lines usually appear when a container exits, or when the runtime or crictl starts.
    fix: Nothing to do, unless you rely on a plugin or setting that is reported as skipped or ignored.
  zh:
    title: 运行时正在清理，或跳过未使用的插件
    why: 这些日志通常在容器退出，或运行时、crictl 启动时出现。
    fix: 无需处理，除非你依赖其中被跳过或忽略的插件或设置。
  samples:
    - 'cleaning up after shim disconnected'
    - 'WARN[0000] runtime connect using default endpoints: [unix:///run/containerd/containerd.sock unix:///run/crio/crio.sock unix:///var/run/cri-dockerd.sock]. As the default settings are now deprecated, you should set the endpoint instead.'

- id: containerd-timeout
  source: moby/moby daemon/internal/containerd/server/supervisor/remote_daemon.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: cluster
  superseded_by: node-runtime-down
  patterns:
    - 'containerd: timeout waiting for containerd to start'
    - 'failed to dial "/run/containerd/containerd.sock": context deadline exceeded'
    - 'timeout waiting for containerd to start'
    - 'containerd did not respond in time'
    - 'failed to connect to containerd: {reason...}'
    - 'containerd not ready: {reason...}'
    - 'dial unix:///run/containerd/containerd.sock: timeout'
  en:
    title: cannot connect to containerd
    why: Usually containerd is stopped, still starting, overloaded or stuck. After a reboot, it can take minutes to start on a node with many containers or a slow disk.
    fix: Check the containerd log and the disk load, then restart containerd.
  zh:
    title: 连接 containerd 失败
    why: 通常是 containerd 已停止、仍在启动、过载或卡住。如果节点上容器很多或磁盘很慢，重启后它可能需要几分钟才能启动。
    fix: 检查 containerd 日志和磁盘负载，然后重启 containerd。
  next:
    - node: 'journalctl -u containerd -n 50 --no-pager'
      en: where containerd is stuck
      zh: containerd 卡在哪一步
  samples:
    - 'failed to dial "/run/containerd/containerd.sock": context deadline exceeded'

- id: runtime-database-damaged
  source: unconfirmed
  severity: critical
  site: [runtime]
  role: cause
  speakers: cluster
  patterns:
    - 'panic: invalid page type: {page}'
    - 'panic: page {page} already freed'
    - 'panic: freepages: failed to get all reachable pages'
    - 'panic: assertion failed: Page expected to be: {page}'
  superseded_by: etcd-data-corrupt
  en:
    title: a local bbolt database is corrupt, so the process that uses it crashes on startup
    why: Usually a power failure or a full disk interrupted a write.
    fix: Find out which program crashed, and keep a copy of its data directory.
  zh:
    title: 本地 bbolt 数据库已损坏，使用它的进程启动时崩溃
    why: 通常是断电或磁盘写满中断了一次写入。
    fix: 确认崩溃的是哪个程序，并备份其数据目录。
  variants:
    - when: {programs: [etcd]}
      en:
        title: this etcd member's database is corrupt, so etcd crashes on startup
        why: Usually a power failure or a full disk interrupted a write.
        fix: Keep a copy of the data directory.
      zh:
        title: '该 etcd 成员的数据库已损坏，etcd 每次启动都会崩溃'
        why: '通常是断电或磁盘写满中断了一次写入。'
        fix: 先备份数据目录。
    - when: {programs: [containerd]}
      en:
        title: containerd's metadata database is corrupt, so containerd crashes on startup
        why: Usually a power failure or a full disk interrupted a write.
        fix: Drain the node.
      zh:
        title: 'containerd 的元数据库已损坏，每次启动都会崩溃'
        why: '通常是断电或磁盘写满中断了一次写入。'
        fix: 先排空节点。
    - when: {programs: [docker]}
      en:
        title: a local Docker database is corrupt, so Docker crashes on startup
        why: Usually a power failure or a full disk interrupted a write.
        fix: Keep a copy of /var/lib/docker/network.
      zh:
        title: 'Docker 的本地数据库已损坏，每次启动都会崩溃'
        why: '通常是断电或磁盘写满中断了一次写入。'
        fix: 先备份 /var/lib/docker/network。
  last_resort:
    - needs: down
      component: etcd
      en: If the other members have quorum, remove this member and add it again; otherwise restore a snapshot, which loses all later changes.
      zh: 如果其他成员仍满足法定人数，移除该成员后重新加入；否则从快照恢复，快照之后的更改会全部丢失。
    - needs: down
      component: containerd
      en: Then stop containerd, move the corrupt meta.db under /var/lib/containerd aside, and start containerd. Its container records are lost, and images must be pulled again.
      zh: 然后停止 containerd，移走 /var/lib/containerd 下损坏的 meta.db，再启动 containerd。容器记录会丢失，镜像需要重新拉取。
    - needs: down
      component: docker
      en: Then stop Docker, move the corrupt file under /var/lib/docker aside (usually network/files/local-kv.db), and start Docker. Custom networks must then be recreated.
      zh: 然后停止 Docker，移走 /var/lib/docker 下损坏的文件（通常是 network/files/local-kv.db），再启动 Docker。之后需要重新创建自定义网络。
  samples:
    - 'panic: invalid page type: 0: 4'

- id: runtime-container-fails
  source: unconfirmed
  severity: warning
  site: [runtime]
  role: state
  speakers: cluster
  stated: [container, id, fault]
  short_why: [2]
  en:
    title: 'container {container} is {fault}'
    why: The container list shows only the state. The reason is in the container's log.
    fix: Read the end of the container's log and fix the error it reports.
  zh:
    title: '容器 {container} 的状态为 {fault}'
    why: '容器运行时的列表只显示状态。原因在容器的日志中。'
    fix: 查看容器日志的末尾，修复其中报告的错误。
  next:
    - node: 'crictl logs --tail 30 {id}'
      en: 'why it fails'
      zh: '它为何失败'
  variants:
    - when: {programs: [docker, podman, nerdctl]}
      en:
        title: 'container {container} is {fault}'
        why: The container list shows only the state; the reason is in the container's log.
        fix: Read the end of the container's log and fix the error it reports.
      zh:
        title: '容器 {container} 的状态为 {fault}'
        why: '容器列表只显示状态，原因在容器的日志中。'
        fix: 查看容器日志的末尾，修复其中报告的错误。
      next:
        - node: 'docker logs --tail 30 {id}'
          en: 'why it fails'
          zh: '它为何失败'

- id: runtime-layer-damaged
  source: containerd/containerd pkg/rootfs/apply.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: cluster
  covers: [file-missing, file-not-permitted, errno-access-denied]
  patterns:
    - 'layer not known'
    - 'failed to get reader from content store: content digest {digest}: not found'
    - 'failed to extract layer {digest}: {reason...}'
    - 'error creating read-write layer with ID "{layer}": {reason...}'
    - 'unable to find image layer {layer}'
    - '/overlay2: invalid argument'
    - 'Error response from daemon: layer does not exist'
    - 'open /var/lib/docker/overlay2/{layer}/link: no such file or directory'
  unless: ['no space left', 'exec format', lchown]
  en:
    title: the container runtime cannot read or unpack an image layer
    why: Either the pull was interrupted, the runtime cannot write to its storage, or the image on this node is damaged. A power failure, a full disk or a manual cleanup can leave layers missing from the image store.
    fix: If the error persists and names a missing or unreadable layer, remove the image on the node (`crictl rmi` with its name) and pull it again. If permission is denied, check the runtime's storage directory and whether SELinux or a security agent blocks access.
  zh:
    title: 容器运行时无法读取或解压镜像层
    why: 可能是拉取被中断、运行时无法写入其存储，或该节点上的镜像已损坏。断电、磁盘写满或手动清理都可能使镜像存储缺少某些层。
    fix: 如果错误持续出现，且指出某一层缺失或无法读取，请在该节点上删除该镜像（`crictl rmi` 加镜像名称）并重新拉取。如果是权限被拒绝，请检查运行时的存储目录，以及 SELinux 或安全代理是否阻止了访问。
  next:
    - node: 'crictl images'
      en: which images are on the node
      zh: 现有的镜像
  samples:
    - 'error creating read-write layer with ID "3e9f1a7c5b2d": Stat /var/lib/containers/storage/overlay/8d5e: no such file or directory'

- id: crio-runtime-missing
  source: cri-o/cri-o pkg/config/config.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: cluster
  covers: [file-missing]
  patterns:
    - 'invalid conmon path: {reason...}'
    - 'conmon validation: {reason...}'
    - 'runtime validation: "{runtime}" not found in $PATH'
    - 'invalid runtime_path for runtime ''{runtime}'': "{reason...}'
    - 'validating runtime config: {reason...}'
    - 'Runtime handler "{runtime}" is being ignored due to: {reason...}'
  en:
    title: CRI-O cannot validate its runtime configuration
    why: Usually conmon or an OCI runtime (crun, runc) is not installed or not at the configured path; other settings can be invalid too. If only a non-default handler is ignored, CRI-O still starts, and only pods that use that handler fail.
    fix: Install the package, or correct the reported path or setting in /etc/crio/crio.conf or crio.conf.d, then restart CRI-O.
  zh:
    title: CRI-O 的运行时配置未通过校验
    why: 通常是 conmon 或 OCI 运行时（crun、runc）未安装或不在配置的路径；也可能是其他设置无效。如果只是某个非默认 handler 被忽略，CRI-O 仍会启动，只有使用该 handler 的 Pod 会失败。
    fix: 安装对应的软件包，或在 /etc/crio/crio.conf 或 crio.conf.d 中修正报错的路径或设置，然后重启 CRI-O。
  next:
    - node: 'journalctl -u crio -n 20 --no-pager'
      en: which binary or setting is at fault
      zh: 哪个程序或设置有问题
  samples:
    - 'validating runtime config: conmon validation: invalid conmon path: stat /usr/libexec/crio/conmon: no such file or directory'

- id: crio-storage-damaged
  source: cri-o/cri-o internal/criocli/check.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: cluster
  covers: [file-missing]
  patterns:
    - 'creating read-write layer with ID "{layer}": {reason...}'
    - 'Errors found while checking storage directory {directory} for errors'
  en:
    title: CRI-O or Podman cannot use its image store
    why: 'Usually the store is damaged: layers are missing in /var/lib/containers/storage after a power failure or a full disk.'
    fix: Remove the affected image and pull it again.
  zh:
    title: CRI-O 或 Podman 无法使用其镜像存储
    why: 通常是存储已损坏：断电或磁盘写满后，/var/lib/containers/storage 中缺少某些层。
    fix: 删除受影响的镜像并重新拉取。
  last_resort:
    - needs: down
      component: crio
      en: If CRI-O still fails, drain the node, stop CRI-O, run `crio wipe -f` and start CRI-O. This deletes the node's containers and images.
      zh: 如果 CRI-O 仍然失败，请排空节点、停止 CRI-O、运行 `crio wipe -f`，再启动 CRI-O。这会删除节点上的容器和镜像。
  samples:
    - 'creating container storage: creating read-write layer with ID "9c1d": Stat /var/lib/containers/storage/overlay/77aa: no such file or directory'

- id: runtime-cni-config-broken
  source: Mirantis/cri-dockerd network/cni/cni.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Error validating CNI config file {file}: {reason...}'
    - 'error loading CNI config file {file}: {reason...}'
    - 'Error loading CNI config list file {file}: {reason...}'
    - 'failed to load CNI config list file {file}: {reason...}'
  en:
    title: 'the runtime cannot load the CNI configuration {file}'
    why: 'The runtime reports: {reason}.'
    fix: Restart the network plugin's pod on this node so that it rewrites the file. Remove any files left by a previous plugin.
  zh:
    title: '运行时无法加载 CNI 配置 {file}'
    why: '运行时报告：{reason}。'
    fix: 重启该节点上网络插件的 Pod，使其重新写入该文件；删除旧插件遗留的文件。
  next:
    - node: 'ls -l /etc/cni/net.d /opt/cni/bin'
      en: which configurations and plugin binaries are installed
      zh: 现有的配置和插件
  samples:
    - 'Error validating CNI config file /etc/cni/net.d/10-old.conflist: [failed to find plugin "weave-net" in path [/opt/cni/bin]]'

- id: docker-not-running
  source: moby/moby client/errors.go
  severity: critical
  role: cause
  site: [node, runtime]
  speakers: any
  patterns:
    - 'Cannot connect to the Docker daemon at {socket}. Is the docker daemon running?'
    - 'Cannot connect to the Docker daemon at {socket}'
    - 'error during connect: … docker daemon is not running'
    - 'docker daemon is not running'
  en:
    title: 'no Docker daemon is reachable at {socket|the configured address}'
    why: The daemon is stopped, or the address is wrong. Pods have no Docker daemon by default.
    fix: On a host, start the docker service. In CI or a pod, use a rootless builder (BuildKit, Buildah), or a Docker-in-Docker service with `DOCKER_HOST` set; the latter needs a privileged container, which weakens isolation.
  zh:
    title: '无法连接 {socket|所配置地址} 上的 Docker 守护进程'
    why: 守护进程已停止，或地址有误。Pod 中默认没有 Docker 守护进程。
    fix: 在主机上，启动 docker 服务。在 CI 或 Pod 中，使用 rootless 构建工具（BuildKit、Buildah），或使用 Docker-in-Docker 服务并设置 `DOCKER_HOST`；后者需要特权容器，会削弱隔离。
  samples:
    - 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?'

- id: docker-socket-denied
  source: moby/moby client/request.go
  severity: warning
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'permission denied while trying to connect to the Docker daemon socket'
    - 'permission denied while trying to connect to the docker API'
    - 'Got permission denied while trying to connect to the Docker daemon socket'
  en:
    title: this user has no permission to access the Docker socket
    why: By default, only root and members of the docker group can use it.
    fix: Run the command with sudo, or add the user to the docker group and log in again. Membership of that group is equivalent to root access.
  zh:
    title: 当前用户无权访问 Docker 套接字
    why: 默认只有 root 和 docker 组的成员可以使用它。
    fix: 用 sudo 执行命令，或将用户加入 docker 组后重新登录；注意该组的权限等同于 root。
  samples:
    - 'permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock'

- id: docker-config-conflict
  source: moby/moby daemon/config/config.go
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'the following directives are specified both as a flag and in the configuration file: {what...}'
    - 'unable to configure the Docker daemon with file {file}: {reason...}'
  en:
    title: 'Docker cannot start: {file|/etc/docker/daemon.json} is invalid'
    why: The file is unreadable, is not valid JSON, has an invalid option, or repeats an option from the service's command line, usually `hosts`.
    fix: Correct the file, or remove the option from the service with a systemd drop-in.
  zh:
    title: 'Docker 无法启动：{file|/etc/docker/daemon.json} 无效'
    why: 该文件无法读取、不是有效的 JSON、含有无效选项，或与服务命令行重复设置了某个选项（通常是 `hosts`）。
    fix: 修正该文件，或用 systemd drop-in 从服务中去掉该选项。
  next:
    - node: 'journalctl -u docker -n 20 --no-pager'
      en: which option is rejected
      zh: 哪个选项被拒绝
  samples:
    - 'unable to configure the Docker daemon with file /etc/docker/daemon.json: the following directives are specified both as a flag and in the configuration file: hosts: (from flag: [fd://], from file: [tcp://127.0.0.1:2375])'

- id: docker-start-failed
  source: moby/moby daemon/internal/layer/layer_store.go
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to start daemon: {reason...}'
    - 'Error starting daemon: {reason...}'
    - 'error initializing graphdriver: {reason...}'
  en:
    title: 'Docker cannot start: {reason}'
    why: Common causes are a firewall tool that removed Docker's iptables chains, a corrupt storage directory, and a stale docker.pid.
    fix: 'Check the setting that the error names in /etc/docker/daemon.json and `systemctl cat docker`, then restart the docker service.'
  zh:
    title: Docker 无法启动：{reason}
    why: 常见原因：防火墙工具清除了它的 iptables 链、存储目录损坏，或遗留了旧的 docker.pid。
    fix: '在 /etc/docker/daemon.json 和 `systemctl cat docker` 中检查报错提到的设置，然后重启 docker 服务。'
  next:
    - node: 'journalctl -u docker -n 50 --no-pager'
      en: the last error before the exit
      zh: 退出前的最后一个错误
  samples:
    - 'failed to start daemon: Error initializing network controller: Error creating default "bridge" network: Failed to program NAT chain'

- id: docker-thin-pool-full
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns: 'Thin Pool has {free} free {kind} blocks which is less than minimum required'
  en:
    title: Docker's storage pool on the node is full or nearly full
    why: With devicemapper, images and containers share a dedicated thin pool that `df` does not show.
    fix: Remove unused containers and images from the node, or extend the pool (`lvextend` with LVM).
  zh:
    title: 节点上 Docker 的存储池已满或即将写满
    why: 使用 devicemapper 时，镜像和容器共用一个专用的精简池，`df` 不会显示它。
    fix: 清理该节点上未使用的容器和镜像，或扩大存储池（使用 LVM 时执行 `lvextend`）。
  next:
    - node: docker info | grep Space
      en: how much space is left in the pool
      zh: 剩余空间
  samples:
    - 'devmapper: Thin Pool has 14237 free data blocks which is less than minimum required 14591 free data blocks. Create more free space in thin pool or use dm.min_free_space option to change behavior'

- id: docker-address-pools-used
  source: moby/moby daemon/libnetwork/ipamapi/contract.go
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'could not find an available, non-overlapping IPv4 address pool'
    - 'all predefined address pools have been fully subnetted'
  en:
    title: Docker has no free address range for another network
    why: Every Docker network, including those of Compose, kind and minikube, uses one range. VPN routes can overlap all of them.
    fix: Disconnect the VPN, remove unused networks with `docker network rm`, or set `default-address-pools` in /etc/docker/daemon.json.
  zh:
    title: Docker 没有空闲的地址段可用于新网络
    why: 每个 Docker 网络（包括 Compose、kind 和 minikube 的网络）都占用一个地址段。VPN 路由可能与所有地址段重叠。
    fix: 断开 VPN，用 `docker network rm` 删除不再需要的网络，或在 /etc/docker/daemon.json 中设置 default-address-pools。
  next:
    - run: docker network ls
      en: which networks exist
      zh: 现有的网络
  samples:
    - 'Error response from daemon: could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network'

- id: wsl-no-tap
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'opening tap interface: no such file or directory'
    - 'creating tap device {device} failed: no such file or directory'
  en:
    title: 'Docker Desktop cannot start: the WSL kernel has no TAP device'
    why: The tun module is missing from this WSL kernel or is not loaded.
    fix: Run `wsl --update` and `wsl --shutdown`, then restart Docker Desktop.
  zh:
    title: WSL 的内核缺少 TAP 网络设备，Docker Desktop 无法启动
    why: 此 WSL 内核缺少 tun 模块，或该模块未加载。
    fix: 执行 `wsl --update` 和 `wsl --shutdown`，然后重启 Docker Desktop。
  samples:
    - '[init][E] FATAL: initializing TAP AF_VSOCK: opening tap interface: no such file or directory'

- id: node-program-missing
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: any
  tags: [blocks-sandboxes]
  patterns: 'nsenter: failed to execute {program}: No such file or directory'
  en:
    title: '{program} is not installed on the node, or nsenter cannot find it'
    why: The kubelet or the runtime runs `ip` through nsenter to read each pod's IP address. Storage drivers run host tools such as `iscsiadm` the same way.
    fix: Install it on the node. `ip` is in the iproute2 package (iproute on Red Hat).
  zh:
    title: '节点上未安装 {program}，或 nsenter 找不到它'
    why: kubelet 或运行时通过 nsenter 运行 `ip` 来读取每个 Pod 的 IP 地址。存储驱动也以同样的方式运行 `iscsiadm` 等主机工具。
    fix: 在节点上安装该程序；`ip` 属于软件包 iproute2（Red Hat 系为 iproute）。
  next:
    - node: 'command -v {program}'
      en: whether it is installed
      zh: 该程序是否已安装
  samples:
    - 'NetworkPlugin cni failed on the status hook for pod "web-1_shop": Unexpected command output nsenter: failed to execute ip: No such file or directory'

- id: iptables-chain-gone
  source: unconfirmed
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'iptables: No chain/target/match by that name'
    - 'iptables failed: … No chain/target/match by that name'
    - 'CHAIN_ADD failed (No such file or directory)'
    - 'RULE_APPEND failed (No such file or directory)'
  en:
    title: an iptables chain or kernel module is missing on the node
    why: Usually firewalld or another tool flushed the Docker or kube-proxy rules when it restarted, or a kernel module is not loaded.
    fix: Restart the component that owns the chain (Docker or kube-proxy). For Istio's init container, load the xt_REDIRECT, xt_owner and iptable_nat modules on the node.
  zh:
    title: 节点上缺少某个 iptables 链或内核模块
    why: 通常是 firewalld 或其他工具重启时清除了 Docker 或 kube-proxy 的规则，或者某个内核模块未加载。
    fix: 重启该链所属的组件（Docker 或 kube-proxy）。对于 Istio 的 Init 容器，请在节点上加载 xt_REDIRECT、xt_owner 和 iptable_nat 模块。
  samples:
    - 'iptables failed: iptables --wait -t nat -A DOCKER -p tcp -d 0/0 --dport 8080 -j DNAT: iptables: No chain/target/match by that name.'

# systemd.

- id: systemd-exec-missing
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'Failed at step EXEC spawning {program}: No such file or directory'
    - 'Failed to locate executable {program}: No such file or directory'
    - 'status=203/EXEC'
    - 'Main process exited, code=exited, status=203/EXEC'
  en:
    title: 'the service cannot start: its binary is missing or cannot be executed'
    why: Usually the file in `ExecStart` does not exist, is not executable, or was built for another CPU architecture. SELinux, a noexec mount or a script's missing interpreter has the same effect.
    fix: Install the package, or correct the path in the unit; then run `systemctl daemon-reload` and restart the service.
  zh:
    title: 服务无法启动：其程序不存在或不可执行
    why: 通常是 `ExecStart` 中的文件不存在、不可执行，或是为其他 CPU 架构构建的。SELinux、noexec 挂载或脚本缺少解释器也会导致同样的结果。
    fix: 安装对应的软件包，或修正单元中的路径，然后执行 `systemctl daemon-reload` 并重启服务。
  samples:
    - 'kubelet.service: Failed at step EXEC spawning /usr/bin/kubelet: No such file or directory'
    - 'kubelet.service: Main process exited, code=exited, status=203/EXEC'

- id: systemd-setup-failed
  source: systemd/systemd src/shared/exit-status.h; www.freedesktop.org/software/systemd/man/latest/systemd.exec.html
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'code=exited, status=200/CHDIR'
    - 'code=exited, status=216/GROUP'
    - 'code=exited, status=217/USER'
    - 'Main process exited, code=exited, status=200/CHDIR'
    - 'Main process exited, code=exited, status=216/GROUP'
    - 'Main process exited, code=exited, status=217/USER'
  brief: [Unit's user or group is missing, 服务的用户或组不存在]
  en:
    title: 'the service cannot start: systemd cannot switch to its user or group'
    why: Usually the account in `User=` or `Group=` does not exist. The program never ran, so it has logged nothing.
    fix: Create the account, or correct it in the unit; then run `systemctl daemon-reload` and restart the service.
  zh:
    title: 服务无法启动：systemd 无法切换到它的用户或组
    why: 通常是 `User=` 或 `Group=` 中的账号不存在。程序从未运行，因此没有日志。
    fix: 创建该账号，或在 unit 文件中更正；然后执行 `systemctl daemon-reload` 并重启服务。
  variants:
    - when: {contains: [200/CHDIR]}
      brief: [Working directory is missing, 工作目录不存在]
      en:
        title: 'the service cannot start: systemd cannot enter its working directory'
        why: The directory in `WorkingDirectory=` does not exist, or the service's user cannot enter it. The program never ran, so it has logged nothing.
        fix: Create the directory, or correct it in the unit; then run `systemctl daemon-reload` and restart the service.
      zh:
        title: 服务无法启动：systemd 无法进入它的工作目录
        why: '`WorkingDirectory=` 中的目录不存在，或服务的用户无权进入。程序从未运行，因此没有日志。'
        fix: 创建该目录，或在 unit 文件中更正；然后执行 `systemctl daemon-reload` 并重启服务。
  samples:
    - 'etcd.service: Main process exited, code=exited, status=217/USER'

- id: systemd-unit-missing
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'Unit {unit} could not be found'
    - 'Unit {unit} not found'
    - 'Failed to start {unit}: Unit {unit_again} not found'
    - 'Failed to restart {unit}: Unit {unit_again} not found'
  unless: [bird.service]
  en:
    title: 'systemd cannot find {unit} or a unit that it requires'
    why: Usually the package is not installed, or the service has a different name. k3s, RKE2, MicroK8s and k0s have no separate kubelet service.
    fix: Check the service name on this machine, or install the package.
  zh:
    title: 'systemd 找不到 {unit} 或它依赖的单元'
    why: 通常是软件包未安装，或者服务名称不同。k3s、RKE2、MicroK8s 和 k0s 没有单独的 kubelet 服务。
    fix: 核对本机上的服务名称，或安装软件包。
  next:
    - node: 'systemctl list-units --type=service ''k*'' ''rke2*'' ''snap.microk8s*'' ''containerd*'' --all --no-pager'
      en: which services are installed
      zh: 现有的服务
  samples:
    - 'Unit kubelet.service could not be found.'

- id: systemd-unit-masked
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'Unit {unit} is masked'
    - 'Failed to start {unit}: Unit {unit_again} is masked'
  superseded_by: [service-stopped]
  en:
    title: 'systemd cannot start {unit}: it or a unit that it requires is masked'
    why: Usually an administrator or a package disabled the unit with `systemctl mask`. An empty unit file also counts as masked.
    fix: Check why the unit was masked, then re-enable it with `systemctl unmask`.
  zh:
    title: 'systemd 无法启动 {unit}：它或它依赖的单元已被屏蔽'
    why: 通常是管理员或某个软件包用 `systemctl mask` 禁用了该单元。空的单元文件也会被视为已屏蔽。
    fix: 先查明该单元被屏蔽的原因，再用 `systemctl unmask` 恢复。
  samples:
    - 'Failed to start docker.service: Unit docker.service is masked.'

- id: systemd-oom-kill
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - '{unit}: Failed with result ''oom-kill'''
    - '{unit}: A process of this unit has been killed by the OOM killer'
  superseded_by: [node-service-ends]
  en:
    title: 'a process of {unit} was OOM-killed'
    why: The machine ran out of memory, or the service reached its own memory limit. systemd restarts it if the unit is configured to.
    fix: Set memory limits for pods, and reserve memory for the system with `systemReserved` in the kubelet configuration. Also check the unit's `MemoryMax`.
  zh:
    title: '{unit} 的进程因内存不足被杀死'
    why: 主机内存或该服务的内存限制已耗尽。如果单元配置允许，systemd 会重新启动它。
    fix: 为 Pod 设置内存限制，并在 kubelet 配置中用 `systemReserved` 为系统预留内存。同时检查该单元的 `MemoryMax`。
  next:
    - node: 'journalctl -k --no-pager -n 200 | grep -i -e oom -e ''killed process'''
      en: what the kernel killed
      zh: 内核终止了什么
  samples:
    - 'containerd.service: Failed with result ''oom-kill''.'

- id: systemd-start-limit
  source: unconfirmed
  severity: critical
  site: [node]
  role: outcome
  speakers: cluster
  superseded_by: [node-service-ends, service-stopped]
  patterns:
    - '{unit}: Start request repeated too quickly'
    - '{unit}: Failed with result ''start-limit-hit'''
    - '{unit}: Scheduled restart job, restart counter is at {count}'
  en:
    title: 'the service {unit} has been restarted repeatedly'
    why: Usually it keeps failing, and its log shows the error before each failure. Clean exits with `Restart=always` and rapid manual restarts also cause these messages.
    fix: Fix the error in the log. If systemd has stopped restarting the service, run `systemctl reset-failed` before you start it.
  zh:
    title: '服务 {unit} 已反复重启'
    why: 通常是它反复失败，原因在每次失败之前的日志中。设置了 `Restart=always` 的服务正常退出，或短时间内多次手动重启，也会产生这些消息。
    fix: 修复日志中的错误。如果 systemd 已不再重启该服务，请先运行 `systemctl reset-failed` 再启动。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: why it fails
      zh: 失败原因
  variants:
    - when: {contains: ['restart counter is at 1.']}
      en:
        title: 'systemd is restarting the service {unit}'
        why: 'The service exited. This is its first automatic restart.'
        fix: 'Check the log for the reason, and whether the restart counter keeps rising.'
      zh:
        title: 'systemd 正在重启服务 {unit}'
        why: '该服务已退出。这是它的第一次自动重启。'
        fix: '在日志中查找原因，并检查重启计数是否持续增加。'
  samples:
    - 'kubelet.service: Start request repeated too quickly.'

- id: systemd-start-timeout
  source: unconfirmed
  severity: critical
  site: [node]
  role: outcome
  speakers: cluster
  patterns:
    - '{unit}: start operation timed out. Terminating'
    - '{unit}: Failed with result ''timeout'''
  superseded_by: [node-service-ends]
  short_why: [2]
  en:
    title: 'the service {unit} timed out, so systemd terminated it'
    why: It did not finish starting or stopping in time. Common causes are a slow disk, a database recovery and an unreachable address.
    fix: Check the log to see what the service was waiting for. Raise `TimeoutStartSec` or `TimeoutStopSec` only if it really needs that long.
  zh:
    title: '服务 {unit} 超时，已被 systemd 终止'
    why: 它未能按时完成启动或停止。常见原因是磁盘缓慢、数据库正在恢复或某个地址不可达。
    fix: 从日志中查明服务在等待什么。只有确实需要这么久时才调高 `TimeoutStartSec` 或 `TimeoutStopSec`。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: what the service was waiting for
      zh: 它在等待什么
  samples:
    - 'k3s.service: start operation timed out. Terminating.'

- id: systemd-job-failed
  source: unconfirmed
  severity: critical
  site: [node]
  role: outcome
  speakers: cluster
  superseded_by: [node-service-ends, service-stopped]
  patterns:
    - 'Job for {unit} failed because {reason...}'
    - 'Dependency failed for {unit}'
    - '{unit}: Job {job}/start failed with result ''dependency'''
  short_why: [2]
  en:
    title: 'the service {unit} failed to start or reload'
    why: systemd reports only the failure. The reason is in the log of the service or one of its dependencies.
    fix: Read the log and fix the first error.
  zh:
    title: '服务 {unit} 未能启动或重新加载'
    why: systemd 只报告失败。原因在该服务或其依赖服务的日志中。
    fix: 查看日志并修正其中的第一个错误。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: why it fails
      zh: 失败原因
  samples:
    - 'Job for kubelet.service failed because the control process exited with error code.'

- id: systemd-changed-on-disk
  source: unconfirmed
  severity: info
  site: [node]
  role: state
  speakers: cluster
  patterns: 'changed on disk. Run ''systemctl daemon-reload'' to reload units'
  en:
    title: the unit file has changed, but systemd has not reloaded it
    why: The old settings apply until it is reloaded.
    fix: Run `systemctl daemon-reload` and restart the service.
  zh:
    title: 单元文件已修改，但 systemd 尚未重新加载
    why: 重新加载之前，旧设置仍然有效。
    fix: 执行 `systemctl daemon-reload`，然后重启服务。
  samples:
    - 'Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. Run ''systemctl daemon-reload'' to reload units.'

- id: systemd-none
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  speakers: any
  patterns:
    - 'System has not been booted with systemd as init system'
    - 'Failed to connect to bus: No such file or directory'
    - 'Failed to get D-Bus connection: Operation not permitted'
  en:
    title: '`systemctl` cannot connect to systemd'
    why: systemd usually does not run inside containers, and may be disabled in WSL. On a host with systemd, a bus error means that D-Bus or the user's session (`--user`) is not running.
    fix: Start the process directly, or use a host that runs systemd. In WSL, enable systemd in /etc/wsl.conf. For `--user`, log in directly as that user.
  zh:
    title: '`systemctl` 无法连接到 systemd'
    why: 容器内通常不运行 systemd，WSL 中也可能未启用。在运行 systemd 的主机上，总线错误表示 D-Bus 或用户会话（`--user`）没有运行。
    fix: 直接启动进程，或使用运行 systemd 的主机。在 WSL 中，请在 /etc/wsl.conf 中启用 systemd。使用 `--user` 时，请直接以该用户登录。
  samples:
    - 'System has not been booted with systemd as init system (PID 1). Can''t operate.'

# The kernel: memory and CPU.

- id: kernel-oom-container
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  superseded_by: exit-137-oom
  patterns:
    - 'Memory cgroup out of memory: Killed process {pid} ({process})'
    - 'Memory cgroup out of memory: Kill process {pid} ({process})'
    - 'oom-kill:constraint=CONSTRAINT_MEMCG … task={process},pid='
  brief: [Out of memory, 内存耗尽]
  en:
    title: '{process} was OOM-killed: its cgroup reached its memory limit'
    why: This is usually the container's own limit, and can happen while the node has free memory.
    fix: Check the application for a memory leak. If there is none, raise the limit or reduce the heap size (Java, Node.js) to fit it.
  zh:
    title: '{process} 被 OOM 杀死：其 cgroup 达到了内存限制'
    why: 这通常是容器自身的限制，即使节点还有空闲内存也会发生。
    fix: 检查应用是否存在内存泄漏。如果没有，请调高限制，或减小堆大小（Java、Node.js）以适应限制。
  next:
    - run: 'kubectl get pods -A'
      en: which pod was killed (OOMKilled)
      zh: 哪个 Pod 被终止（OOMKilled）
  samples:
    - 'Memory cgroup out of memory: Killed process 23711 (java) total-vm:4194304kB, anon-rss:1048576kB, file-rss:0kB, shmem-rss:0kB, UID:1000 pgtables:2048kB oom_score_adj:968'

- id: kernel-invoked-oom
  source: unconfirmed
  severity: warning
  site: [node]
  role: outcome
  speakers: cluster
  superseded_by: [exit-137-oom, exit-137-node-oom]
  patterns: '{process} invoked oom-killer'
  brief: [Out of memory, 内存耗尽]
  en:
    title: 'a memory allocation by {process} triggered the OOM killer'
    why: This process is not necessarily the one that was killed. The following log lines name the victim.
    fix: Find the line that contains "Killed process" or "oom-kill:".
  zh:
    title: '{process} 的一次内存分配触发了 OOM killer'
    why: 该进程不一定是被终止的进程。后面的日志会指出被终止的是谁。
    fix: 查找包含“Killed process”或“oom-kill:”的行。
  samples:
    - 'java invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=968'

- id: kernel-oom-reaped
  source: unconfirmed
  severity: warning
  site: [node]
  role: outcome
  speakers: cluster
  superseded_by: [node-oom-event, kernel-oom-container]
  patterns: 'oom_reaper: reaped process {pid} ({process})'
  short_why: [2]
  en:
    title: '{process} was OOM-killed'
    why: 'The kernel has reclaimed the memory of the killed process. Earlier log lines show whether a cgroup or the whole machine ran out of memory.'
    fix: 'Find the preceding line that contains "Killed process" or "oom-kill:".'
  zh:
    title: '{process} 被 OOM 杀死'
    why: '内核已回收被终止进程的内存。前面的日志会显示内存耗尽的是某个 cgroup 还是整台主机。'
    fix: '查找前面包含“Killed process”或“oom-kill:”的行。'
  samples:
    - 'oom_reaper: reaped process 23711 (java), now anon-rss:0kB, file-rss:0kB, shmem-rss:0kB'

- id: kernel-soft-lockup
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'soft lockup - CPU#{cpu} stuck for {time}'
    - 'Watchdog detected hard LOCKUP on cpu {cpu}'
    - 'self-detected stall on CPU'
    - 'rcu_sched detected stalls on CPUs/tasks'
    - 'rcu_preempt detected stalls on CPUs/tasks'
  en:
    title: a CPU on this machine stalled for several seconds
    why: A virtual machine may have been paused or starved by its host. Otherwise, suspect the kernel, a driver or the hardware.
    fix: Check the load and CPU steal time. If it recurs without load, update the kernel and firmware.
  zh:
    title: 本机的某个 CPU 停滞了数秒
    why: 虚拟机可能被宿主机暂停或分不到 CPU。否则应怀疑内核、驱动或硬件。
    fix: 检查负载和 CPU steal 时间。如果无负载时仍反复出现，请更新内核和固件。
  next:
    - node: 'vmstat 1 5'
      en: CPU steal time in the st column
      zh: st 列中的 CPU steal 时间
  samples:
    - 'watchdog: BUG: soft lockup - CPU#3 stuck for 23s! [kworker/3:1:4711]'

- id: kernel-task-blocked
  source: kubernetes/node-problem-detector config/kernel-monitor.json
  severity: critical
  site: [node]
  role: state
  tags: [guesses]
  speakers: cluster
  patterns: 'task {task} blocked for more than {seconds} seconds'
  short_why: [2]
  en:
    title: processes on the node are hung, usually on disk or network storage
    why: 'The kernel reports {task} as blocked. Usually the storage is overloaded or unresponsive, such as an unreachable NFS server.'
    fix: Check the node's disks and network mounts.
  zh:
    title: 节点上的进程卡住，通常是在等待磁盘或网络存储
    why: '内核报告 {task} 被阻塞。通常是存储过载或没有响应，例如 NFS 服务器不可达。'
    fix: 检查该节点的磁盘和已挂载的网络文件系统。
  next:
    - node: 'cat /proc/pressure/io'
      en: how much time is lost waiting for disks
      zh: 等待磁盘所耗的时间
  samples:
    - 'INFO: task jbd2/dm-0-8:412 blocked for more than 120 seconds.'

- id: kernel-allocation-failed
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'page allocation failure: order:{order}'
    - 'SLUB: Unable to allocate memory on node'
  en:
    title: a kernel memory allocation failed
    why: Usually memory is nearly exhausted or fragmented. The SLUB message also appears when a container reaches its cgroup's memory limit.
    fix: Free memory on the node, or raise the limit if the log names a pod's cgroup. If page allocation failures recur, raise vm.min_free_kbytes a little.
  zh:
    title: 内核内存分配失败
    why: 通常是内存即将耗尽或碎片过多。容器达到其 cgroup 的内存限制时，也会出现 SLUB 消息。
    fix: 释放节点内存；如果日志指出了某个 Pod 的 cgroup，则调高其限制。如果页分配反复失败，请小幅调高 vm.min_free_kbytes。
  next:
    - node: 'free -m'
      en: how much memory is left
      zh: 剩余内存
  samples:
    - 'kswapd0: page allocation failure: order:4, mode:0x40d0'

- id: kernel-panic
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns: 'Kernel panic - not syncing: {reason...}'
  en:
    title: 'the machine crashed with a kernel panic: {reason}'
    why: If the node stays down, its pods are by default evicted after about five minutes, except DaemonSet and static pods.
    fix: Check the console log before the panic for the cause, such as memory exhaustion or a missing root file system. For a kernel fault, update the kernel and drivers; if only this machine is affected, test its memory and disks.
  zh:
    title: '主机因内核 panic 崩溃：{reason}'
    why: 如果节点一直不可用，其上的 Pod 默认会在约五分钟后被驱逐，DaemonSet Pod 和静态 Pod 除外。
    fix: 在 panic 之前的控制台日志中查找原因，例如内存耗尽或找不到根文件系统。如果是内核故障，请更新内核和驱动；如果只有这台主机受影响，请检测其内存和磁盘。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is back
      zh: 节点是否已恢复
  samples:
    - 'Kernel panic - not syncing: Fatal exception in interrupt'

- id: kernel-bug
  source: kubernetes/node-problem-detector config/kernel-monitor.json
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'BUG: unable to handle kernel NULL pointer dereference'
    - 'BUG: unable to handle page fault for address'
    - 'BUG: kernel NULL pointer dereference'
    - 'kernel BUG at {place}'
    - 'general protection fault, probably for non-canonical address'
  en:
    title: the kernel or a driver hit a bug
    why: A Kubernetes node usually panics and reboots, because the kubelet sets `kernel.panic_on_oops`. Otherwise the affected task is killed, and the machine may be unstable until it is rebooted. Faulty memory can cause the same message.
    fix: Drain and reboot the node, and update its kernel. Include the call trace if you report the bug to your distribution.
  zh:
    title: 内核或某个驱动触发了缺陷
    why: 由于 kubelet 会设置 `kernel.panic_on_oops`，Kubernetes 节点通常会 panic 并重启。否则受影响的任务会被终止，重启之前主机可能不稳定。内存故障也可能产生同样的消息。
    fix: 排空并重启节点，然后更新内核。向发行版报告此问题时，请附上调用栈。
  samples:
    - 'BUG: unable to handle kernel NULL pointer dereference at 0000000000000008'

- id: kernel-hardware
  source: kubernetes/node-problem-detector config/kernel-monitor.json
  severity: critical
  site: [node]
  role: cause
  tags: [guesses]
  speakers: cluster
  patterns:
    - '[Hardware Error]: {reason...}'
    - 'mce: [Hardware Error]'
    - 'EDAC {controller}: {count} CE memory read error'
    - 'EDAC {controller}: {count} UE memory'
    - 'Machine check events logged'
  short_why: [1, 2]
  en:
    title: the machine reports a hardware error, usually in memory or the CPU
    why: Corrected errors (CE) do no immediate harm but can indicate a failing part. Uncorrected errors (UE) can crash processes or the machine.
    fix: For uncorrected or recurring errors, drain the node and have the hardware tested or replaced; in a cloud, replace the instance.
  zh:
    title: 主机报告硬件错误，通常出在内存或 CPU
    why: 可纠正错误（CE）不会立即造成危害，但可能预示部件即将失效。不可纠正错误（UE）可能导致进程或主机崩溃。
    fix: 如果错误不可纠正或反复出现，请排空节点并检测或更换硬件；在云上则更换实例。
  next:
    - node: 'journalctl -k --no-pager -n 200 | grep -i -e ''hardware error'' -e edac'
      en: which component is affected
      zh: 哪个部件受影响
  samples:
    - 'mce: [Hardware Error]: Machine check events logged'

- id: kernel-thermal
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'Core temperature above threshold, cpu clock throttled'
    - 'Package temperature above threshold, cpu clock throttled'
  short_why: [2]
  en:
    title: the CPU is overheating and being throttled
    why: Brief throttling can occur during load peaks. If it persists, cooling is insufficient, for example because of a failed fan, dust or a hot room.
    fix: Check the machine's fans and airflow.
  zh:
    title: CPU 过热，正在自动降频
    why: 负载高峰时可能短暂降频。如果持续出现，则是散热不足，例如风扇故障、积尘或环境温度过高。
    fix: 检查主机的风扇和通风。
  samples:
    - 'CPU0: Core temperature above threshold, cpu clock throttled (total events = 12)'

- id: kernel-files-limit
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns: 'VFS: file-max limit {limit} reached'
  en:
    title: 'the node has reached its system-wide limit of open files ({limit})'
    why: Unprivileged processes can no longer open files or sockets.
    fix: Find and restart the process with the most open files, or raise `fs.file-max` with sysctl.
  zh:
    title: 整个节点打开的文件数已达到上限（{limit}）
    why: 非特权进程无法再打开文件或套接字。
    fix: 找出打开文件最多的进程并重启，或用 sysctl 调高 `fs.file-max`。
  next:
    - node: 'cat /proc/sys/fs/file-nr'
      en: open files, and the limit
      zh: 打开的文件数及上限
  samples:
    - 'VFS: file-max limit 1048576 reached'

- id: kernel-nvidia-xid
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'NVRM: Xid (PCI:{device}): {code}, {reason...}'
    - 'NVRM: Xid (PCI:{device}): {code}'
    - 'XidCriticalError: Xid={code} on Device={device}; marking device as unhealthy'
  short_why: [1, 2]
  en:
    title: 'GPU {device} reports Xid error {code}'
    why: Xid 79 means that the GPU has fallen off the bus. 48, 63 and 64 indicate memory errors; 13 and 31 usually indicate an application bug.
    fix: For an application error, debug the workload. For a hardware error, drain the node and reset the GPU or reboot; replace the GPU if it recurs. Look up other codes in NVIDIA's Xid catalogue.
  zh:
    title: GPU {device} 报告错误 Xid {code}
    why: Xid 79 表示 GPU 已从总线上掉线。48、63 和 64 表示显存错误；13 和 31 通常表示应用有缺陷。
    fix: 如果是应用错误，请排查工作负载。如果是硬件错误，请排空节点并重置 GPU 或重启；再次出现则更换 GPU。其他代码请查阅 NVIDIA 的 Xid 目录。
  next:
    - node: 'nvidia-smi -q -d ECC,PAGE_RETIREMENT'
      en: ECC errors and retired pages
      zh: ECC 错误和已停用的显存页
  samples:
    - 'NVRM: Xid (PCI:0000:3b:00): 79, pid=4711, GPU has fallen off the bus.'

# The kernel: disks.

- id: kernel-disk-error
  source: kubernetes/node-problem-detector config/kernel-monitor.json
  severity: critical
  site: [node]
  role: generic
  speakers: any
  patterns:
    - 'I/O error, dev {device}, sector {sector}'
    - 'Buffer I/O error on dev {device}, logical block {block}'
    - 'Buffer I/O error on device {device}, logical block {block}'
    - '{device}: Medium Error'
    - 'Unrecovered read error'
    - 'critical medium error, dev {device}, sector {sector}'
    - 'critical target error, dev {device}, sector {sector}'
    - ': input/output error'
    - 'input/output error'
    - 'device offline error, dev {device}, sector {sector}'
    - 'mount {device} on … failed: No data available'
  unless: [ptmx, pts/, tty]
  brief: [Disk I/O errors, 磁盘 I/O 错误]
  en:
    title: '{device|a disk or volume} returns I/O errors'
    why: A physical disk may be failing, or its file system may be damaged. A virtual or network volume may have lost its connection. FUSE mounts and closed terminals also return "input/output error", with no disk at fault.
    fix: Check which device or path the error names. For a disk, back up the data first, then check it with `smartctl`. For a volume, check its attachment and its driver's log.
  zh:
    title: '{device|磁盘或卷} 出现 I/O 错误'
    why: 物理磁盘可能即将损坏，或其文件系统已损坏。虚拟卷或网络卷则可能已断开连接。FUSE 挂载和已关闭的终端也会返回“input/output error”，此时并非磁盘故障。
    fix: 先确认错误指向哪个设备或路径。如果是磁盘，请先备份数据，再用 `smartctl` 检查。如果是卷，请检查其挂接状态和驱动日志。
  next:
    - node: 'lsblk'
      en: which disks and volumes are attached
      zh: 现有的磁盘和卷
  samples:
    - 'blk_update_request: I/O error, dev sda, sector 2048000 op 0x0:(READ)'
    - 'stat /var/lib: input/output error'

- id: kernel-readonly-remount
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'EXT4-fs ({device}): Remounting filesystem read-only'
    - 'Remounting filesystem read-only'
    - 'Aborting journal on device {device}'
    - 'Filesystem has been shut down due to log error'
    - 'Corruption of in-memory data detected. Shutting down filesystem'
    - 'Corruption of in-memory data … Shutting down filesystem'
    - 'Please unmount the filesystem and rectify the problem'
  short_why: [2]
  brief: [File system has failed, 文件系统故障]
  en:
    title: a file system was remounted read-only or shut down after an error
    why: All writes to it now fail. Earlier log lines show the underlying error.
    fix: Back up the data, drain the node and check the disk. Unmount the file system, repair it with `fsck` or `xfs_repair`, then reboot.
  zh:
    title: 文件系统出错后被重新挂载为只读或被关闭
    why: 对它的所有写入都会失败。前面的日志会显示底层错误。
    fix: 备份数据，排空节点并检查磁盘。卸载文件系统，用 `fsck` 或 `xfs_repair` 修复，然后重启。
  next:
    - node: 'grep '' ro,'' /proc/mounts'
      en: what is mounted read-only
      zh: 以只读方式挂载的内容
  samples:
    - 'EXT4-fs (sda1): Remounting filesystem read-only'

- id: kernel-filesystem-error
  source: kubernetes/node-problem-detector config/kernel-monitor.json
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'EXT4-fs error (device {device}): {reason...}'
    - 'XFS ({device}): Metadata corruption detected'
    - 'XFS ({device}): Metadata I/O error'
    - 'XFS ({device}): log I/O error'
    - 'EXT4-fs warning (device {device}): {reason...}'
    - 'BTRFS error (device {device}): {reason...}'
    - 'BTRFS: error (device {device}) in {reason...}'
  en:
    title: 'the file system on {device} reports errors or warnings'
    why: Common causes are a power failure, a failing disk and a detached volume. The file system may become read-only. An EXT4 warning can also report a limit, such as a full directory index.
    fix: If the message reports corruption or I/O errors, back up the data, unmount the file system, and check it with `fsck`, `xfs_repair` or `btrfs check`.
  zh:
    title: '{device} 上的文件系统报告错误或警告'
    why: 常见原因是断电、磁盘故障或卷被分离。文件系统可能变为只读。EXT4 警告也可能表示达到了某项上限，例如目录索引已满。
    fix: 如果消息报告的是损坏或 I/O 错误，请备份数据，卸载文件系统，然后用 `fsck`、`xfs_repair` 或 `btrfs check` 检查。
  next:
    - node: 'lsblk -f'
      en: the file system type and mount point
      zh: 文件系统类型和挂载点
  samples:
    - 'EXT4-fs error (device sda1): ext4_lookup:1785: inode #131: comm kubelet: deleted inode referenced: 4711'

- id: kernel-disk-timeout
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '{device}: I/O {tag} QID {queue} timeout'
    - '{device}: controller is down; will reset'
    - '{device}: exception Emask'
    - '{device}: hard resetting link'
    - '{device}: failed command: {command}'
    - 'tag#{tag} FAILED Result: hostbyte'
  en:
    title: 'commands to {device|a disk} are timing out or failing'
    why: Possible causes are a failing disk or cable, a throttled or disconnected volume, and an overloaded hypervisor. With the sense key "Illegal Request", the device usually just does not support the command.
    fix: Check the disk with `smartctl`, or check the volume's connection and its IOPS and throughput limits.
  zh:
    title: '发往 {device|磁盘} 的命令超时或失败'
    why: 可能的原因有磁盘或线缆故障、卷被限流或断开连接，以及宿主机过载。如果 sense key 为“Illegal Request”，通常只是设备不支持该命令。
    fix: 用 `smartctl` 检查磁盘，或检查卷的连接及其 IOPS 和吞吐量上限。
  next:
    - node: 'cat /proc/pressure/io'
      en: how much time is lost waiting for disks
      zh: 等待磁盘所耗的时间
  samples:
    - 'nvme nvme0: I/O 12 QID 3 timeout, aborting'

- id: kernel-nfs-not-responding
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'nfs: server {server} not responding, still trying'
    - 'nfs: server {server} not responding, timed out'
    - 'CIFS VFS: Server {server} has not responded'
    - 'libceph: {server} connect error'
  en:
    title: 'the storage server {server} is not responding to this node'
    why: Processes that access the mount can hang until the server responds, and their pods can get stuck in Terminating. A Ceph client can keep working through other monitors or OSDs.
    fix: Restore the storage server or the network path to it. Blocked processes then usually resume.
  zh:
    title: '存储服务器 {server} 没有响应该节点'
    why: 访问该挂载的进程可能一直卡到服务器恢复响应，其 Pod 可能卡在 Terminating。Ceph 客户端可能通过其他 monitor 或 OSD 继续工作。
    fix: 恢复存储服务器或通往它的网络。被阻塞的进程随后通常会继续运行。
  next:
    - node: 'grep -e '' nfs'' -e '' cifs'' -e '' ceph'' /proc/mounts'
      en: which mounts use that server
      zh: 哪些挂载使用该服务器
  samples:
    - 'nfs: server 10.0.0.40 not responding, still trying'

# The kernel: network.

- id: conntrack-full
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'nf_conntrack: table full, dropping packet'
    - 'table full, dropping packet'
  brief: [Conntrack table is full, conntrack 表已满]
  en:
    title: the node's conntrack table is full, so new connections are dropped
    why: Common causes are many short-lived connections and heavy DNS traffic.
    fix: Raise `net.netfilter.nf_conntrack_max` (`conntrack.maxPerCore` in kube-proxy), and find the workload that opens the most connections.
  zh:
    title: 节点的连接跟踪表已满，新连接被丢弃
    why: 常见原因是大量短连接和繁重的 DNS 流量。
    fix: 调高 `net.netfilter.nf_conntrack_max`（kube-proxy 中为 `conntrack.maxPerCore`），并找出建立连接最多的工作负载。
  next:
    - node: 'sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max'
      en: entries in use, and the limit
      zh: 已用条目和上限
  samples:
    - 'nf_conntrack: nf_conntrack: table full, dropping packet'

- id: kernel-neighbour-table
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'neighbor table overflow'
    - 'neighbour table overflow'
    - 'arp_cache: neighbor table overflow'
  en:
    title: the node's ARP table is full, so some addresses cannot be reached
    why: Large, flat pod networks can exceed the kernel's default limit of 1,024 neighbour entries.
    fix: Raise `net.ipv4.neigh.default.gc_thresh1`, `gc_thresh2` and `gc_thresh3` with sysctl. For ndisc_cache, raise those under `net.ipv6`.
  zh:
    title: 节点的 ARP 表已满，部分地址无法访问
    why: 大型扁平 Pod 网络可能超过内核默认的 1024 条邻居表项上限。
    fix: 用 sysctl 调高 `net.ipv4.neigh.default.gc_thresh1`、`gc_thresh2` 和 `gc_thresh3`。如果是 ndisc_cache，请调高 `net.ipv6` 下的对应项。
  next:
    - node: 'sysctl net.ipv4.neigh.default.gc_thresh3'
      en: the limit
      zh: 上限
  samples:
    - 'neighbour: arp_cache: neighbor table overflow!'

- id: kernel-syn-flood
  source: unconfirmed
  severity: info
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'Possible SYN flooding on port {port}. Sending cookies'
    - 'Possible SYN flooding on port {port}. Dropping request'
  en:
    title: 'connections to port {port} arrive faster than the server accepts them'
    why: Usually the server is slow or its listen backlog is too small. On a public port, it can also be an attack.
    fix: 'Check whether the server on port {port} is overloaded. Raise its backlog and `net.core.somaxconn`.'
  zh:
    title: '端口 {port} 的连接到达速度超过服务器的接受速度'
    why: 通常是服务器过慢或其监听队列（backlog）过小。如果端口对公网开放，也可能是攻击。
    fix: '检查端口 {port} 上的服务器是否过载。调高其 backlog 和 `net.core.somaxconn`。'
  samples:
    - 'TCP: request_sock_TCP: Possible SYN flooding on port 8080. Sending cookies. Check SNMP counters.'

- id: kernel-tcp-memory
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'TCP: out of memory -- consider tuning tcp_mem'
    - 'TCP: too many orphaned sockets'
  en:
    title: the node has reached a kernel limit for TCP memory or orphaned sockets
    why: Too many connections are open, or applications are not reading from their sockets.
    fix: Find the process with the most connections. If they are all needed, raise `net.ipv4.tcp_mem` (`tcp_max_orphans` for orphaned sockets).
  zh:
    title: 节点达到了内核的 TCP 内存或孤儿套接字上限
    why: 打开的连接过多，或某些程序没有读取收到的数据。
    fix: 找出连接最多的进程。如果这些连接都是必需的，请调高 `net.ipv4.tcp_mem`（孤儿套接字则调高 `tcp_max_orphans`）。
  next:
    - node: 'ss -s'
      en: how many connections are open
      zh: 打开的连接数
  samples:
    - 'TCP: out of memory -- consider tuning tcp_mem'

- id: kernel-link-down
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - '{device}: Link is Down'
    - '{device}: NIC Link is Down'
    - '{device}: Lost carrier'
    - '{device}: link is not ready … carrier lost'
    - '{device}: carrier lost'
  unless: ['veth', 'cali']
  en:
    title: 'the network interface {device} has lost its link'
    why: If this is the node's main interface and the link stays down, the node becomes NotReady. For a pod's virtual interface (veth, cali, lxc), this is normal when the pod stops.
    fix: For a node interface, check the cable and switch port, or the virtual machine's network.
  zh:
    title: 网卡 {device} 的链路已断开
    why: 如果这是节点的主网卡且链路一直未恢复，节点会变为 NotReady。如果是 Pod 的虚拟网卡（veth、cali、lxc），则在 Pod 停止时属于正常现象。
    fix: 如果是节点的网卡，请检查网线和交换机端口，或虚拟机的网络。
  next:
    - node: 'ip -br link'
      en: the state of each interface
      zh: 各网卡的状态
  samples:
    - 'e1000e 0000:00:1f.6 eth0: NIC Link is Down'

- id: kernel-nic-hangs
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'NETDEV WATCHDOG: {device} {rest...} transmit queue'
    - 'Detected Tx Unit Hang'
    - '{device}: Reset adapter unexpectedly'
  en:
    title: the network adapter is hung and drops packets until it is reset
    why: This is usually a driver bug, often related to hardware offloading on Intel adapters.
    fix: Update the kernel and driver. As a workaround, disable offloading with `ethtool -K`.
  zh:
    title: 网卡卡死，重置之前会丢失数据包
    why: 通常是驱动缺陷，常与 Intel 网卡的硬件卸载有关。
    fix: 更新内核和驱动；临时办法是用 `ethtool -K` 关闭卸载功能。
  next:
    - node: 'ip -s link'
      en: error counts per interface
      zh: 各网卡的错误计数
  samples:
    - 'e1000e 0000:00:1f.6 eth0: Detected Hardware Unit Hang: Detected Tx Unit Hang'

- id: kernel-unregister-netdevice
  source: kubernetes/node-problem-detector config/kernel-monitor.json
  severity: warning
  site: [node]
  role: cause
  tags: [guesses]
  speakers: cluster
  patterns: 'unregister_netdevice: waiting for {device} to become free'
  en:
    title: the kernel cannot release a network interface, usually that of a deleted pod
    why: If the message keeps repeating, new pods on this node can hang during network setup.
    fix: Ignore it if it stops within seconds. Otherwise drain and reboot the node, and update its kernel.
  zh:
    title: 内核无法释放某个网络接口，通常属于已删除的 Pod
    why: 如果该消息不断重复，该节点上的新 Pod 可能在配置网络时卡住。
    fix: 如果几秒后消失，则没有问题；否则排空并重启节点，并更新内核。
  samples:
    - 'unregister_netdevice: waiting for lo to become free. Usage count = 1'

- id: kernel-noise
  source: unconfirmed
  severity: harmless
  site: [node]
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'entered blocking state'
    - 'entered disabled state'
    - 'entered forwarding state'
    - 'entered promiscuous mode'
    - 'left promiscuous mode'
    - 'link becomes ready'
    - 'link is not ready'
    - 'callbacks suppressed'
    - 'renamed from veth'
    - 'IPv6: ADDRCONF'
    - 'perf: interrupt took too long'
    - 'Gained IPv6LL'
    - 'cgroup: cgroup2: unknown option'
    - 'audit: type='
  unless: ['carrier lost', 'denied', 'type=1326', 'type=1701']
  en:
    title: 'routine kernel messages'
    why: Most appear when a pod's virtual network interface is created or removed.
    fix: Nothing to do.
  zh:
    title: 内核的例行消息
    why: 大多在 Pod 的虚拟网卡创建或删除时出现。
    fix: 无需处理。
  samples:
    - 'cni0: port 3(veth1a2b3c4d) entered disabled state'

# The clock.

- id: clock-not-synchronised
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  tags: [guesses]
  speakers: cluster
  patterns:
    - 'Can''t synchronise: no selectable sources'
    - 'Can''t synchronise: no majority'
    - 'Timed out waiting for reply from {server}'
    - 'System clock synchronized: no'
    - 'System clock wrong by {seconds} seconds'
    - 'No suitable source for synchronisation'
    - 'Clock skew detected'
    - 'RequestTimeTooSkewed'
    - 'The difference between the request time and the server''s time is too large'
  en:
    title: this machine's clock may be out of sync
    why: A time server is unusable, or the clock differs from another machine's. Clock skew can make certificates and tokens fail validation, and puts events in the wrong order.
    fix: Check the clock. If it is not synchronised, allow UDP port 123 to the time servers, or configure reachable servers in /etc/chrony.conf or /etc/systemd/timesyncd.conf.
  zh:
    title: 本机时钟可能不同步
    why: 某个时间服务器不可用，或本机时钟与另一台机器不一致。时钟偏差可能导致证书和令牌校验失败，并打乱事件顺序。
    fix: 检查时钟。如果未同步，请放行通往时间服务器的 UDP 123 端口，或在 /etc/chrony.conf 或 /etc/systemd/timesyncd.conf 中配置可达的服务器。
  next:
    - node: 'timedatectl'
      en: whether the clock is right and synchronised
      zh: 时钟是否准确并已同步
  samples:
    - 'chronyd[812]: Can''t synchronise: no selectable sources'

- id: own-host-name-unknown
  source: unconfirmed
  severity: critical
  role: cause
  certain: true
  speakers: any
  patterns:
    - 'listen tcp: lookup {host} on … no such host'
    - 'listen tcp: lookup {host}: no such host'
  en:
    title: 'the listen address {host} cannot be resolved'
    why: The server is configured to listen on this name, which is not in /etc/hosts or DNS.
    fix: 'Correct the listen address, or map {host} to this machine''s IP address in /etc/hosts.'
  zh:
    title: '无法解析监听地址 {host}'
    why: 服务器被配置为监听该名称，但它既不在 /etc/hosts 中，也不在 DNS 中。
    fix: '改正监听地址，或在 /etc/hosts 中将 {host} 映射到本机 IP 地址。'
  next:
    - node: cat /etc/hosts
      en: whether the name is listed
      zh: 其中是否有该名称
  samples:
    - 'Failed to run CRI service: stream server error: listen tcp: lookup node-1 on 10.0.0.2:53: no such host'

# Further faults of nodes.

- id: inotify-limit
  source: kubernetes/kubernetes staging/src/k8s.io/cri-client/pkg/logs/logs.go
  severity: critical
  role: cause
  tags: [guesses]
  speakers: any
  fatal: true
  patterns:
    - 'inotify_init: too many open files'
    - 'failed to create inotify: too many open files'
    - 'unable to create inotify watcher: too many open files'
    - 'inotify_add_watch {file}: no space left on device'
    - 'failed to create fsnotify watcher: {reason...}'
    - 'system limit for number of file watchers reached'
    - 'too many open files … inotify'
  en:
    title: the node has probably run out of inotify instances or watches
    why: Although the error mentions open files or disk space, the limit is usually `fs.inotify.max_user_instances` or `max_user_watches`.
    fix: Raise both with sysctl, for example to 8192 and 524288, and persist them in /etc/sysctl.d. Then restart the failed process. If the error persists, check its open file limit.
  zh:
    title: 节点的 inotify 实例或监视数很可能已用尽
    why: 虽然报错提到打开的文件或磁盘空间，但触及的通常是 `fs.inotify.max_user_instances` 或 `max_user_watches` 限制。
    fix: 用 sysctl 调高两者，例如设为 8192 和 524288，并写入 /etc/sysctl.d，然后重启失败的进程。如果错误仍然存在，请检查其打开文件数限制。
  next:
    - node: 'sysctl fs.inotify'
      en: the current limits
      zh: 当前的限制
  samples:
    - 'failed to run Kubelet: inotify_init: too many open files'

- id: node-host-ip-unknown
  source: kubernetes/kubernetes pkg/util/node/node.go
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'host IP unknown; known addresses: [{addresses...}]'
    - 'host IP unknown; known addresses: []'
  short_why: [2]
  en:
    title: the node has no IP address in its status
    why: Containers that read `status.hostIP` cannot start. With an external cloud provider, the address is missing until the cloud-controller-manager initialises the node.
    fix: Check that the cloud-controller-manager is running, or set --node-ip on the kubelet.
  zh:
    title: 节点状态中没有 IP 地址
    why: 读取 `status.hostIP` 的容器无法启动。使用外部云提供商时，在 cloud-controller-manager 初始化节点之前没有该地址。
    fix: 确认 cloud-controller-manager 正在运行，或为 kubelet 设置 --node-ip。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the nodes have an INTERNAL-IP
      zh: 节点是否有 INTERNAL-IP
  samples:
    - 'Error: host IP unknown; known addresses: []'

- id: kubelet-root-cgroup
  source: kubernetes/kubernetes pkg/kubelet/cm/qos_container_manager_linux.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  fatal: true
  patterns: 'root container [{group}] doesn''t exist'
  en:
    title: the kubelet cannot find the root cgroup for pods
    why: The cgroup was not recreated after a restart, a controller is disabled in the kernel, or the kubelet and the runtime use different cgroup drivers.
    fix: Check that the cgroup drivers match and that the controllers are enabled, then drain and reboot the node.
  zh:
    title: kubelet 找不到 Pod 的根 cgroup
    why: 重启后没有重新建立、内核禁用了某个控制器，或 kubelet 与容器运行时的 cgroup 驱动不一致。
    fix: 确认 cgroup 驱动一致且控制器已启用，然后排空并重启节点。
  next:
    - node: 'cat /sys/fs/cgroup/cgroup.controllers; grep -i cgroup /var/lib/kubelet/config.yaml'
      en: the available controllers and the kubelet's cgroup driver
      zh: 可用的控制器，以及 kubelet 的 cgroup 驱动
  samples:
    - 'root container [kubepods] doesn''t exist'
- id: systemd-exited
  source: unconfirmed
  severity: critical
  site: [node]
  role: outcome
  speakers: cluster
  tags: [exit]
  fatal: true
  signal: systemd-unit-failed
  superseded_by: [node-service-ends, kubelet-config-missing, kubelet-swap-on, kubelet-unknown-flag, kubelet-cgroup-driver-mismatch, kubelet-client-cert-expired, node-runtime-down, service-stopped]
  patterns:
    - '{unit}: Main process exited, code=exited, status={status}/'
    - '{unit}: Main process exited, code=killed, status={status}/'
    - '{unit}: Main process exited, code=dumped, status={status}/'
    - '{unit}: Failed with result ''exit-code'''
    - '{unit}: Failed with result ''signal'''
    - '{unit}: Failed with result ''core-dump'''
  unless: ['status=15/TERM', 'status=0/SUCCESS', 'status=203/EXEC', 'status=200/CHDIR', 'status=216/GROUP', 'status=217/USER']
  short_why: [2]
  en:
    title: 'the service {unit} exited with an error or was killed'
    why: systemd reports only the exit status or the signal that killed the service. The reason is usually in the service's log; after SIGKILL, also check for an OOM kill. Some services also report this when they are stopped on purpose.
    fix: Read the log and fix the first error.
  zh:
    title: '服务 {unit} 因错误退出或被终止'
    why: systemd 只报告退出状态或终止该服务的信号。原因通常在服务日志中；如果是 SIGKILL，还应检查是否发生了 OOM。某些服务被主动停止时也会出现该消息。
    fix: 查看日志并修正其中的第一个错误。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: the last error before the exit
      zh: 退出前的最后一个错误
  samples:
    - 'containerd.service: Main process exited, code=exited, status=1/FAILURE'

- id: kernel-segfault
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'segfault at {address} ip {ip} sp {sp} error {code} in {library}'
    - 'segfault at {address} ip'
    - 'traps: … general protection'
  en:
    title: a process crashed with a segmentation fault
    why: 'The cause is usually a bug in the application or in {library|a library}, or an incompatible library version.'
    fix: Update the application or its image. If many different processes crash on this machine only, test its memory.
  zh:
    title: 某个进程因段错误崩溃
    why: '通常是应用或 {library|某个库} 存在缺陷，或库版本不兼容。'
    fix: 更新程序或其镜像；如果只有这台主机上的多个程序崩溃，检测其内存。
  next:
    - run: 'kubectl get pods -A'
      en: which pod restarted
      zh: 哪个 Pod 重启过
  samples:
    - 'worker[23711]: segfault at 0 ip 00007f3c2a1b4c52 sp 00007ffd4a6f6e30 error 4 in libc.so.6[7f3c2a128000+195000]'

- id: kernel-disk-full-node
  source: unconfirmed
  severity: critical
  site: [node]
  role: generic
  tags: [guesses]
  speakers: cluster
  pull_failure: disk
  superseded_by: etcd-nospace-alarm
  programs: [kubelet, containerd, crio, dockerd, systemd, etcd, k3s, rke2]
  patterns: 'no space left on device'
  brief: [A disk is probably full, 磁盘很可能已满]
  en:
    title: a disk or volume on this node is probably full
    why: Usually images, container logs, emptyDir volumes or other files have used up the space or the inodes. Kernel limits on inotify watches, cgroups and mounts cause the same error.
    fix: Check which file system is full. Clean up its largest directories, or expand it before pods are evicted.
  zh:
    title: 该节点上的某个磁盘或卷很可能已满
    why: 通常是镜像、容器日志、emptyDir 卷或其他文件占满了空间或 inode。达到内核对 inotify 监视数、cgroup 数或挂载数的限制时，也会出现同样的错误。
    fix: 确认哪个文件系统已满，清理其中最大的目录，或在 Pod 被驱逐之前扩容。
  next:
    - node: 'df -h; df -i'
      en: which file system is out of space or inodes
      zh: 哪个文件系统已满（空间和 inode）
  samples:
    - 'write /var/lib/kubelet/pods/0f7a/volumes/x: no space left on device'

- id: filesystem-full
  source: kubernetes/kubernetes pkg/kubelet/eviction/defaults_linux.go
  severity: warning
  site: [node]
  role: cause
  certain: true
  speakers: any
  programs: [df]
  requires_program: true
  stated: [path, share, what]
  en:
    title: '{path} has used {share} of its {what}'
    why: By default, the kubelet evicts pods when its file system has less than 10% of its space (15% if it also holds the images) or 5% of its inodes free. On a full disk, writes fail and etcd or the kubelet can stop.
    fix: Clean up the largest directories on that file system, or expand the disk.
  zh:
    title: '{path} 的 {what} 已用 {share}'
    why: 默认情况下，kubelet 所在文件系统的可用空间低于 10%（同时存放镜像时为 15%）或可用 inode 低于 5% 时会驱逐 Pod。磁盘写满后写入会失败，etcd 或 kubelet 可能停止。
    fix: 找出其中最大的目录并清理，或扩容磁盘。
  next:
    - node: 'du -xhd1 {path} | sort -h | tail'
      en: the largest directories
      zh: 最大的目录

- id: etcd-manifest-missing
  source: unconfirmed
  severity: warning
  site: [etcd]
  role: cause
  certain: true
  speakers: cluster
  tags: [blocks-api]
  programs: [ls]
  requires_program: true
  superseded_by: etcd-member-missing
  stated: []
  short_why: [2, 3]
  en:
    title: this host has no manifest for etcd
    why: The kubelet starts etcd from `/etc/kubernetes/manifests/etcd.yaml`. The API server's manifest is present, but etcd's is not. This is expected with an external etcd.
    fix: Unless etcd is external, check why the file was moved or deleted, then restore it from a backup. The kubelet then starts the member.
  zh:
    title: 这台主机上没有 etcd 的清单文件
    why: kubelet 根据 `/etc/kubernetes/manifests/etcd.yaml` 启动 etcd。清单目录中有 API Server 的清单，却没有 etcd 的清单。如果使用外部 etcd，则属正常。
    fix: 如果使用的不是外部 etcd，请查明该文件为何被移走或删除，再从备份恢复。kubelet 随后会启动该成员。
  next:
    - node: 'ls -l /etc/kubernetes /var/lib/etcd'
      en: whether the file was moved, and whether the data is there
      zh: 文件是否被移走，数据是否还在

- id: node-problem-detector
  source: kubernetes/node-problem-detector pkg/util/helpers.go
  severity: warning
  site: [node]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Node condition {condition} is now: True, reason: {reason}, message: "{message...}"'
    - 'Node condition {condition} is now: True, reason: {reason}'
  en:
    title: 'the node reports a problem: {reason}'
    why: 'node-problem-detector set the condition {condition}: {message|this line has no further details}.'
    fix: Check the machine's kernel and service logs. Drain the node before you repair it.
  zh:
    title: 节点报告了问题：{reason}
    why: 'node-problem-detector 设置了状况 {condition}：{message|该行没有更多详情}。'
    fix: 检查机器的内核日志和服务日志。修复前先排空节点。
  next:
    - node: 'journalctl -k -n 100 --no-pager'
      en: recent kernel errors
      zh: 最近的内核错误
  samples:
    - 'Node condition ReadonlyFilesystem is now: True, reason: FilesystemIsReadOnly, message: "Remounting filesystem read-only"'

- id: node-lease-normal
  source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go
  severity: harmless
  site: [node]
  role: noise
  speakers: cluster
  matches_info: true
  patterns:
    - 'Fast updating node status as it just became ready'
    - 'Successfully registered node'
    - 'Attempting to register node'
    - 'Node was previously registered'
  samples:
    - '"Fast updating node status as it just became ready"'

- id: cri-dockerd-network
  source: Mirantis/cri-dockerd core/docker_service.go
  severity: critical
  role: cause
  tags: [symptom]
  speakers: cluster
  signal: node-cni-not-initialised
  superseded_by: [node-cni-not-initialised, cni-none-detected, coredns-pending-no-cni, cni-agent-missing-on-node, cni-agent-crashloop-blast, api-asked-at-localhost]
  patterns:
    - 'docker: network plugin is not ready: cni config uninitialized'
    - 'Couldn''t initialize network plugin'
  brief: [No pod network, 没有 Pod 网络]
  en:
    title: no network plugin has configured this node yet
    why: Usually no network plugin is installed, or its pod cannot start on this node.
    fix: Install one network plugin, and check that its pod is running on this node.
  zh:
    title: 该节点上还没有网络插件的配置
    why: 通常是没有安装网络插件，或其 Pod 无法在该节点上启动。
    fix: 安装一种网络插件，并确认其 Pod 在该节点上运行。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether a network plugin runs on that node
      zh: 该节点上是否运行网络插件
  samples:
    - 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:docker: network plugin is not ready: cni config uninitialized'

- id: cgroup-create-failed
  source: kubernetes/kubernetes pkg/kubelet/kubelet.go
  severity: critical
  site: [runtime]
  role: wrapper
  speakers: cluster
  patterns:
    - 'Failed to start transient scope unit: {reason...}'
    - 'failed to create cgroup: {reason...}'
    - 'cannot enter cgroupv2 "{path}" with domain controllers -- it is in an invalid state'
    - 'Failed to ensure that the pod: … cgroups exist and are correctly applied: {reason...}'
    - 'failed to ensure that the pod: … cgroups exist and are correctly applied: {reason...}'
  en:
    title: 'the node cannot create a pod''s cgroup: {reason|the request was rejected}'
    why: Common causes are a leftover systemd unit (`already exists`), an unresponsive systemd and a missing cgroup controller.
    fix: Check the kubelet and systemd logs. To clear leftover units, drain and reboot the node.
  zh:
    title: '节点无法为 Pod 创建 cgroup：{reason|请求被拒绝}'
    why: 常见原因是残留的 systemd 单元（`already exists`）、systemd 无响应或缺少 cgroup 控制器。
    fix: 检查 kubelet 和 systemd 的日志。要清除残留的单元，请排空并重启节点。
  samples:
    - 'failed to create cgroup: unable to start unit "kubepods-pod0f7a.slice": Unit kubepods-pod0f7a.slice already exists'

- id: cgroups-used-up
  source: unconfirmed
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'mkdir /sys/fs/cgroup/{path}: no space left on device'
    - 'mkdir /sys/fs/cgroup/memory/{path}: cannot allocate memory'
    - 'cgroups exist and are correctly applied: … mkdir /sys/fs/cgroup/{path}: no space left on device'
    - 'cgroups exist and are correctly applied: … mkdir /sys/fs/cgroup/memory/{path}: cannot allocate memory'
  en:
    title: the kernel cannot create any more cgroups on this node
    why: Despite the wording of the error, the usual cause is a memory cgroup leak in older kernels.
    fix: Drain and reboot the node to release them. Then upgrade the kernel, or boot with `cgroup.memory=nokmem`.
  zh:
    title: 内核无法在该节点上创建更多 cgroup
    why: 尽管报错如此，常见原因其实是旧内核的内存 cgroup 泄漏。
    fix: 排空并重启节点即可释放；之后升级内核，或以启动参数 `cgroup.memory=nokmem` 启动当前内核。
  next:
    - node: cat /proc/cgroups
      en: a very high num_cgroups for memory, which indicates a leak
      zh: memory 的 num_cgroups 是否很高，很高则表示泄漏
  samples:
    - 'mkdir /sys/fs/cgroup/memory/kubepods/burstable/pod0f7a: no space left on device'
    - 'failed to ensure that the pod: 0f7a cgroups exist and are correctly applied: failed to create container for [kubepods besteffort pod0f7a] : mkdir /sys/fs/cgroup/memory/kubepods/besteffort/pod0f7a: cannot allocate memory'

- id: cpu-manager-state
  source: kubernetes/kubernetes pkg/kubelet/cm/cpumanager/state/state_checkpoint.go; kubernetes/kubernetes pkg/kubelet/allocation/state/state_checkpoint.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: cluster
  fatal: true
  patterns:
    - 'start cpu manager error: could not restore state from checkpoint: {reason...}'
    - 'could not restore state from checkpoint: {reason...}'
    - 'configured policy "{new}" differs from state checkpoint policy "{old}"'
    - '[cpumanager] could not initialize checkpoint manager'
  en:
    title: 'the kubelet cannot start: a resource manager checkpoint cannot be restored'
    why: The CPU or memory manager's policy, the number of CPUs or the kubelet version has changed since the file was written, or the file is corrupt.
    fix: Drain the node, stop the kubelet, remove the file named in the error (usually /var/lib/kubelet/cpu_manager_state or memory_manager_state) and start it again.
  zh:
    title: kubelet 无法启动：无法恢复资源管理器的检查点
    why: 写入该文件后，CPU 或内存管理器的策略、CPU 数量或 kubelet 版本发生了变化，或者文件已损坏。
    fix: 排空节点，停止 kubelet，删除错误中指出的文件（通常是 /var/lib/kubelet/cpu_manager_state 或 memory_manager_state），然后重新启动 kubelet。
  samples:
    - 'start cpu manager error: could not restore state from checkpoint: configured policy "static" differs from state checkpoint policy "none", please drain this node and delete the CPU manager checkpoint file "/var/lib/kubelet/cpu_manager_state" before restarting Kubelet'

- id: kubelet-port-used
  source: kubernetes/kubernetes pkg/kubelet/server/server.go
  severity: critical
  site: [kubelet]
  role: cause
  speakers: [node, tool, installer]
  fatal: true
  tags: [port-in-use]
  patterns:
    - 'Failed to listen and serve … listen tcp {address}: bind: address already in use'
    - 'listen tcp 0.0.0.0:10250: bind: address already'
    - 'listen tcp 127.0.0.1:10248: bind: address already'
  en:
    title: the kubelet's port is already in use
    why: 'Another process is listening on {address|port 10250 or 10248}, usually an old kubelet, or k3s or MicroK8s installed alongside kubeadm.'
    fix: Find the process with `ss -ltnp`, and stop whichever installation you do not need.
  zh:
    title: kubelet 的端口已被占用
    why: '另一个进程正在监听 {address|端口 10250 或 10248}，通常是旧的 kubelet，或与 kubeadm 并存的 k3s、MicroK8s。'
    fix: 用 `ss -ltnp` 找出该进程，并停止不需要的那套安装。
  next:
    - node: 'ss -ltnp'
      en: which process is using the port
      zh: 哪个进程占用了端口
  samples:
    - '"Failed to listen and serve" err="listen tcp 0.0.0.0:10250: bind: address already in use"'

- id: kubelet-device-plugin
  source: kubernetes/kubernetes pkg/kubelet/cm/devicemanager/plugin/v1beta1/client.go
  severity: info
  site: [kubelet]
  role: state
  speakers: cluster
  patterns:
    - 'no registered device plugin'
    - 'Unable to register device plugin'
    - 'Unable to connect to device plugin client'
    - 'Endpoint is stopped … device'
    - 'listAndWatch ended unexpectedly for device plugin'
  en:
    title: a device plugin is not connected to the kubelet, so its devices cannot be allocated
    why: Plugins must register again after they or the kubelet restart. Some older plugins fail to do so.
    fix: Restart the plugin's pod on this node if the devices stay missing.
  zh:
    title: 某个设备插件未连接到 kubelet，其设备无法分配
    why: 插件或 kubelet 重启后，插件必须重新注册。某些旧版插件不会这样做。
    fix: 如果设备一直缺失，重启该节点上的插件 Pod。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether the plugin runs on that node
      zh: 插件是否在该节点上运行
  samples:
    - 'listAndWatch ended unexpectedly for device plugin nvidia.com/gpu with error rpc error: code = Unavailable desc = error reading from server: EOF'

# Still more of nodes.

- id: node-no-processes
  source: unconfirmed
  severity: critical
  site: [node]
  role: generic
  speakers: any
  patterns:
    - 'fork/exec {program}: resource temporarily unavailable'
    - 'fork/exec {program}: cannot allocate memory'
    - 'runtime: failed to create new OS thread'
    - 'cannot fork: Resource temporarily unavailable'
    - 'fork: retry: Resource temporarily unavailable'
  en:
    title: a new process or thread cannot be created
    why: The container or the node has reached its PID limit or run out of memory, or the user has reached `ulimit -u`.
    fix: Find and restart the application that is leaking processes or threads. Raise `podPidsLimit` only if it really needs that many.
  zh:
    title: 无法创建新的进程或线程
    why: 容器或节点已达到 PID 上限或内存耗尽，或者该用户达到了 `ulimit -u` 限制。
    fix: 找出泄漏进程或线程的应用并重启。只有确实需要这么多时才调高 `podPidsLimit`。
  next:
    - node: 'ps -eo nlwp,pid,cmd --sort=-nlwp | head'
      en: which processes have the most threads
      zh: 线程最多的进程
  samples:
    - 'fork/exec /usr/bin/runc: resource temporarily unavailable'

- id: kubelet-container-manager
  source: kubernetes/kubernetes pkg/kubelet/cm/container_manager_linux.go
  severity: critical
  site: [kubelet]
  role: wrapper
  speakers: cluster
  fatal: true
  superseded_by: [kubelet-swap-on, kubelet-cgroup-driver-mismatch]
  patterns:
    - 'Failed to start ContainerManager … err="{reason...}'
    - 'failed to start ContainerManager {reason...}'
    - 'failed to initialize top level QOS containers'
  en:
    title: 'the kubelet cannot start its container manager: {reason|the pod cgroups could not be created}'
    why: Common causes are mismatched cgroup drivers, cgroups left over from an earlier run, and resource reservations that exceed the node's capacity.
    fix: 'For cgroup errors, check that the kubelet and the runtime use the same cgroup driver (systemd on hosts that run it), and reboot the node if the error persists.'
  zh:
    title: 'kubelet 无法启动容器管理器：{reason|无法创建 Pod 的 cgroup}'
    why: 常见原因是 cgroup 驱动不一致、之前运行残留的 cgroup，以及预留资源超过节点容量。
    fix: '如果是 cgroup 错误，请确认 kubelet 和运行时使用相同的 cgroup 驱动（运行 systemd 的主机应使用 systemd）；如果错误仍然存在，请重启节点。'
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: the last error before the exit
      zh: 退出前的最后一个错误
  samples:
    - '"Failed to start ContainerManager" err="failed to initialize top level QOS containers: root container [kubelet kubepods] doesn''t exist"'

- id: node-slow-start
  source: kubernetes/kubernetes pkg/kubelet/kubelet_node_status.go
  severity: warning
  site: [node]
  role: state
  speakers: cluster
  patterns: 'Node not becoming ready in time after startup'
  en:
    title: the node is still not Ready minutes after its kubelet started
    why: Usually the pod network is missing or the runtime is not responding.
    fix: Check the message of the node's Ready condition for the reason.
  zh:
    title: kubelet 启动数分钟后，节点仍未就绪
    why: 通常是缺少 Pod 网络，或运行时没有响应。
    fix: 查看节点的 Ready 状况，其中的消息会说明原因。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are NotReady
      zh: 哪些节点处于 NotReady
  samples:
    - '"Node not becoming ready in time after startup"'

- id: address-not-here
  source: unconfirmed
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'listen tcp {address}: bind: cannot assign requested address'
    - 'listen udp {address}: bind: cannot assign requested address'
  brief: [Address is not its own, 该地址不属于本机]
  en:
    title: 'cannot listen on {address}: the IP address is not assigned to this machine or pod'
    why: Usually the configuration was copied from another host, the IP address has changed, or the interface is not up yet. A pod cannot listen on a Service IP, or on the node's IP without hostNetwork. For [::1], IPv6 is usually disabled.
    fix: Set the listen address to one of the machine's or pod's own addresses. 0.0.0.0 also works, but exposes the port on every interface.
  zh:
    title: '无法监听 {address}：该 IP 地址未分配给本机或该 Pod'
    why: 通常是配置从其他主机复制而来、IP 地址已更换，或网卡尚未启用。Pod 无法监听 Service IP，未使用 hostNetwork 时也无法监听节点 IP。如果是 [::1]，通常是 IPv6 已被禁用。
    fix: 将监听地址设为本机或该 Pod 自己的某个地址。也可以使用 0.0.0.0，但这会在所有网卡上暴露该端口。
  next:
    - node: 'ip -br address'
      en: which addresses the machine has
      zh: 本机的地址
  samples:
    - 'listen tcp 10.0.0.12:2380: bind: cannot assign requested address'

- id: kernel-raid-failure
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  speakers: cluster
  patterns:
    - 'Disk failure on {device}, disabling device'
    - 'md/raid1:{array}: Disk failure on {device}, disabling device'
    - 'md/raid:{array}: Disk failure on {device}, disabling device'
  en:
    title: 'the RAID member {device} has failed'
    why: The array is degraded, and another disk failure may cause data loss.
    fix: Back up the data, then replace the disk and let the array rebuild.
  zh:
    title: 'RAID 成员 {device} 发生故障'
    why: 阵列已降级，再有磁盘故障可能导致数据丢失。
    fix: 先备份数据，然后更换磁盘并等待阵列重建。
  next:
    - node: 'cat /proc/mdstat'
      en: the state of the arrays
      zh: 阵列状态
  samples:
    - 'md/raid1:md0: Disk failure on sdb1, disabling device.'

- id: kernel-thin-pool-full
  source: unconfirmed
  severity: critical
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'device-mapper: thin: {device}: switching pool to out-of-data-space'
    - 'device-mapper: thin: {device}: no free data space available'
    - 'reached low water mark for data device: sending event'
  en:
    title: the node's LVM thin pool is full or nearly full
    why: Once the pool is full, writes to its volumes hang or fail, including those of Docker with devicemapper.
    fix: Extend the pool with `lvextend`, or remove unused volumes and images.
  zh:
    title: 节点的 LVM 精简池已满或即将写满
    why: 精简池写满后，对其中各卷的写入会卡住或失败，包括使用 devicemapper 的 Docker。
    fix: 用 `lvextend` 扩展该池，或删除不再需要的卷和镜像。
  next:
    - node: 'lvs'
      en: how full the pool is
      zh: 该池的使用率
  samples:
    - 'device-mapper: thin: 253:2: switching pool to out-of-data-space (queue IO) mode'

- id: kernel-apparmor
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  certain: true
  speakers: cluster
  matches_info: true
  patterns:
    - 'apparmor="DENIED" operation="{operation}" … name="{file}"'
    - 'apparmor="DENIED" operation="{operation}"'
  en:
    title: 'AppArmor denied the operation {operation} on this node'
    why: The application sees only "permission denied". The `profile` field shows whether a container or a host program was affected.
    fix: If the access is legitimate, allow it in the AppArmor profile. For a pod, use a custom profile and set it in `securityContext.appArmorProfile`.
  zh:
    title: 该节点上的 AppArmor 阻止了程序的 {operation} 操作
    why: 应用只会看到“permission denied”。`profile` 字段表明受影响的是容器还是主机程序。
    fix: 如果该访问是正当的，请在 AppArmor 配置文件中允许它。对于 Pod，请使用自定义配置文件，并在 `securityContext.appArmorProfile` 中指定。
  samples:
    - 'audit: type=1400 audit(1762070950.123:42): apparmor="DENIED" operation="open" profile="cri-containerd.apparmor.d" name="/proc/kcore" pid=4711 comm="cat"'

- id: kernel-selinux
  source: unconfirmed
  severity: warning
  site: [node]
  role: cause
  speakers: cluster
  matches_info: true
  patterns:
    - 'avc: denied { {access...} } for'
    - 'SELinux is preventing {program} from {what...}'
  en:
    title: 'SELinux on this node blocked {program|a process}'
    why: For a container, usually a host directory is not labelled for container access. With `permissive=1`, the access was only logged, not blocked.
    fix: For a container's data directory, relabel it with `chcon -Rt container_file_t`, or `:z` with Docker and Podman. SELinux then lets any container that mounts it read and write it; never relabel system directories. For k3s or RKE2, install k3s-selinux or rke2-selinux. Do not disable SELinux.
  zh:
    title: '该节点上的 SELinux 拒绝了 {program|某个进程} 的访问'
    why: 对于容器，通常是主机目录缺少允许容器访问的标签。如果带有 `permissive=1`，该访问只被记录，并未被阻止。
    fix: 如果是容器的数据目录，请用 `chcon -Rt container_file_t`（Docker 和 Podman 用 `:z`）重新标记。此后 SELinux 会允许任何挂载该目录的容器读写它；切勿重新标记系统目录。对于 k3s 或 RKE2，请安装 k3s-selinux 或 rke2-selinux。不要禁用 SELinux。
  next:
    - node: 'ausearch -m avc -ts recent'
      en: what was denied
      zh: 被拒绝的操作
  samples:
    - 'SELinux is preventing /usr/bin/nginx from read access on the file index.html.'

- id: nodes-did-not-join
  source: unconfirmed
  severity: critical
  role: outcome
  speakers: cluster
  patterns:
    - 'Instances failed to join the kubernetes cluster'
    - 'NodeCreationFailure: {reason...}'
    - 'have registered; cluster may be unhealthy'
    - 'VMExtensionProvisioningError: {reason...}'
    - 'have registered; this is likely due to the Nodes failing to start correctly'
    - 'Node failed to report startup in'
  en:
    title: one or more new machines failed to join the cluster
    why: Usually they cannot reach the API server or the registry (routes, NAT gateway, security groups, DNS), or their role is not authorised to join. The error also appears when a setup script fails or the nodes never become Ready.
    fix: Check the subnet's outbound connectivity and the node role's permissions, then read the kubelet log on one of the machines.
  zh:
    title: 一台或多台新机器未能加入集群
    why: 通常是主机无法访问 API Server 或镜像仓库（路由、NAT 网关、安全组、DNS），或其角色无权加入。安装脚本失败或节点始终未就绪时，也会出现该错误。
    fix: 检查子网的出站连通性和节点角色的权限，然后查看其中一台主机上的 kubelet 日志。
  next:
    - run: 'kubectl get nodes'
      en: which nodes have joined
      zh: 已加入的节点
  samples:
    - 'NodeCreationFailure: Instances failed to join the kubernetes cluster'

- id: directory-still-mounted
  source: kubernetes/kubernetes cmd/kubeadm/app/cmd/phases/reset/cleanupnode.go
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unlinkat {path}: device or resource busy'
    - 'Failed to unmount mounted directory in {where}: {path}'
    - 'errors while unmounting directories in "{where}": {reason...}'
  short_why: [1, 2]
  en:
    title: '{path|a directory} cannot be removed because it is still mounted or in use'
    why: A process is still using the volume, or its storage is not responding. Cleaning up /var/lib/kubelet while a volume is mounted can delete the data on that volume.
    fix: Stop the containers and unmount the listed paths before you retry the deletion or reset. If unmounting hangs, reboot the machine.
  zh:
    title: '{path|某个目录} 仍被挂载或占用，无法删除'
    why: 仍有进程在使用该卷，或其存储没有响应。在卷仍挂载时清理 /var/lib/kubelet 可能删除卷上的数据。
    fix: 再次删除或重置之前，先停止容器并卸载列出的所有挂载。如果卸载卡住，重启主机。
  next:
    - node: findmnt -l -o TARGET,SOURCE
      en: what is still mounted
      zh: 仍存在的挂载
  samples:
    - 'Error: errors received during clean-up: [failed to delete /var/lib/k0s. err: unlinkat /var/lib/k0s/kubelet/pods/0f7a/volumes/kubernetes.io~projected/kube-api-access-x2x4z: device or resource busy]'
    - '[reset] Failed to unmount mounted directory in /var/lib/kubelet/: /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/data/mount'

- id: aks-node-no-way-out
  source: Azure/AgentBaker parts/linux/cloud-init/artifacts/cse_helpers.sh
  severity: critical
  role: cause
  certain: true
  speakers: cluster
  patterns:
    - 'processing extension ''vmssCSE'' … exit status=50'
    - 'OutboundConnFailVMExtensionError'
  en:
    title: 'AKS could not provision the node: its outbound connectivity check failed'
    why: The provisioning script exits with code 50 if the machine cannot reach its image registry, normally mcr.microsoft.com.
    fix: Check the subnet's network security group, route table, firewall and DNS servers, then retry the operation.
  zh:
    title: AKS 无法配置节点：出站连通性检查失败
    why: 主机无法访问其镜像仓库（通常是 mcr.microsoft.com）时，配置脚本以代码 50 退出。
    fix: 检查所在子网的网络安全组、路由表、防火墙和 DNS 服务器，然后重试该操作。
  samples:
    - 'VM has reported a failure when processing extension ''vmssCSE''. Error message: "Enable failed: failed to execute command: command terminated with exit status=50"'

- id: aks-node-no-api-server
  source: Azure/AgentBaker parts/linux/cloud-init/artifacts/cse_helpers.sh
  severity: critical
  role: cause
  speakers: cluster
  patterns:
    - 'processing extension ''vmssCSE'' … exit status=51'
    - 'processing extension ''vmssCSE'' … exit status=52'
    - 'processing extension ''vmssCSE'' … exit status=53'
    - 'K8SAPIServerConnFailVMExtensionError'
    - 'K8SAPIServerDNSLookupFailVMExtensionError'
  short_why: [1, 2]
  en:
    title: 'AKS could not provision the node: it cannot reach the API server'
    why: Exit code 51 means that the connection failed. Codes 52 and 53 mean that the server's name did not resolve, often because custom DNS servers cannot see the private zone.
    fix: Allow port 443 to the API server, or link the private DNS zone to the DNS servers' virtual network. Then retry the operation.
  zh:
    title: AKS 无法配置节点：该节点无法访问 API Server
    why: 退出码 51 表示连接失败。52 和 53 表示无法解析服务器名称，常见原因是自定义 DNS 服务器看不到专用区域。
    fix: 放行到 API Server 的 443 端口，或把专用 DNS 区域链接到 DNS 服务器所在的虚拟网络，然后重试该操作。
  samples:
    - 'VM has reported a failure when processing extension ''vmssCSE''. Error message: "Enable failed: failed to execute command: command terminated with exit status=52"'

- id: aks-node-setup-failed
  source: Azure/AgentBaker parts/linux/cloud-init/artifacts/cse_helpers.sh
  severity: critical
  role: outcome
  speakers: cluster
  patterns:
    - 'processing extension ''vmssCSE'' … exit status={status}'
    - 'Provisioning of VM extension vmssCSE has timed out'
  en:
    title: 'AKS could not provision the node: the setup script failed ({status|timed out})'
    why: The exit code identifies the failed step. For example, 34 means that the kubelet did not start.
    fix: Look up the code in Microsoft's list of vmssCSE errors, or read /var/log/azure/cluster-provision.log on the machine.
  zh:
    title: 'AKS 无法初始化节点：安装脚本失败（{status|超时}）'
    why: 退出码表明失败的步骤。例如 34 表示 kubelet 没有启动。
    fix: 在微软的 vmssCSE 扩展错误代码中查找该数字，或查看主机上的 /var/log/azure/cluster-provision.log。
  samples:
    - 'VM has reported a failure when processing extension ''vmssCSE'' (publisher ''Microsoft.Azure.Extensions'' and type ''CustomScript''). Error message: ''Enable failed: failed to execute command: command terminated with exit status=34'

- id: journal-damaged
  source: unconfirmed
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'corrupted or uncleanly shut down, renaming and replacing'
    - 'Suppressed {count} messages from'
    - 'Time has been changed'
    - 'recovery complete'
    - 'orphan cleanup on readonly fs'
  en:
    title: 'routine journal or file system housekeeping'
    why: These lines report recovery after an unclean shutdown, log rate limiting or a clock change.
    fix: Nothing to do.
  zh:
    title: 日志或文件系统的例行维护
    why: 这些行表示非正常关机后的恢复、日志限流或时钟变更。
    fix: 无需处理。
  samples:
    - 'systemd-journald[312]: File /var/log/journal/0f7a/system.journal corrupted or uncleanly shut down, renaming and replacing.'
