# Nodes: the kubelet itself, container runtimes, the kernel.
# docs/meanings.md describes the format.

# The kubelet does not start.

- id: kubelet-swap-on
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns: 'running with swap on is not supported'
  en:
    title: 'the kubelet refuses to start: swap is on'
    why: Without a setting for it the kubelet does not allow that.
    fix: 'Turn swap off (`swapoff -a`) and remove its line from /etc/fstab, or it is back after the next reboot. To keep it, set failSwapOn: false in the kubelet''s configuration.'
  zh:
    title: kubelet 拒绝启动：节点启用了交换分区
    why: 除非另行配置，kubelet 不允许这样。
    fix: '关闭交换分区（`swapoff -a`），并删除 /etc/fstab 中的对应行，否则重启后会恢复。如需保留，在 kubelet 配置中设置 failSwapOn: false。'
  next:
    - node: 'swapon --show'
      en: whether swap is on
      zh: 是否启用了交换分区
  samples:
    - '"command failed" err="failed to run Kubelet: running with swap on is not supported, please disable swap or set --fail-swap-on flag to false"'

- id: kubelet-cgroup-driver-mismatch
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'misconfiguration: kubelet cgroup driver: "{own}" is different from docker cgroup driver: "{other}"'
    - 'expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups'
  en:
    title: kubelet and container runtime use different cgroup drivers
    why: One says {own|systemd}, the other {other|cgroupfs}.
    fix: 'Set both to systemd: `cgroupDriver` of the kubelet, `SystemdCgroup = true` in containerd, `cgroup_manager` in CRI-O, or native.cgroupdriver=systemd in Docker. Then restart both.'
  zh:
    title: kubelet 与容器运行时使用了不同的 cgroup 驱动
    why: 一方是 {own|systemd}，另一方是 {other|cgroupfs}。
    fix: 两者都设为 systemd：kubelet 的 `cgroupDriver`，以及 containerd 的 `SystemdCgroup = true`、CRI-O 的 `cgroup_manager` 或 Docker 的 native.cgroupdriver=systemd。然后重启两者。
  samples:
    - 'failed to run Kubelet: misconfiguration: kubelet cgroup driver: "systemd" is different from docker cgroup driver: "cgroupfs"'

- id: kubelet-config-missing
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - failed to load kubelet config file … no such file
    - 'failed to load kubelet config file, path: '
  en:
    title: 'the kubelet has no configuration yet: this node has not joined a cluster'
    why: Until then the service starts and ends every few seconds, which is normal.
    fix: 'Run `kubeadm join` (or `init`) on this node. If it had joined before, somebody deleted the file: reset the node and join again.'
  zh:
    title: kubelet 还没有配置：该节点尚未加入集群
    why: 在此之前，服务每隔几秒就重启一次，属于正常现象。
    fix: 在该节点上执行 `kubeadm join`（或 `init`）。如果以前加入过，说明文件被删除：重置节点后重新加入。
  samples:
    - '"command failed" err="failed to load kubelet config file, path: /var/lib/kubelet/config.yaml, error: failed to load Kubelet config file /var/lib/kubelet/config.yaml, error failed to read kubelet config file \"/var/lib/kubelet/config.yaml\", error: open /var/lib/kubelet/config.yaml: no such file or directory"'

- id: kubelet-config-invalid
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns: 'failed to load kubelet config file, path: {file}, error: {reason...}'
  unless: [no such file, failed to read, '>']
  en:
    title: 'the kubelet does not start: its configuration {file} has a mistake'
    why: 'It names the place: {reason}.'
    fix: Correct {file}, then restart the kubelet.
  zh:
    title: kubelet 无法启动：其配置文件 {file} 有错误
    why: 它指明了位置：{reason}。
    fix: 修正 {file}，然后重启 kubelet。
  samples:
    - '"command failed" err="failed to load kubelet config file, path: /var/lib/kubelet/config.yaml, error: failed to load Kubelet config file /var/lib/kubelet/config.yaml, error yaml: line 36: mapping values are not allowed in this context"'

- id: kubelet-config-not-read
  severity: critical
  role: wrapper
  speakers: any
  fatal: true
  patterns: 'failed to load kubelet config file'
  en:
    title: the kubelet cannot load its configuration file
    why: The file is missing, as before `kubeadm init` or `join`, or it has a mistake. The rest of the message tells which.
    fix: Read the whole line in the kubelet's log.
  zh:
    title: kubelet 无法加载配置文件
    why: 文件不存在（执行 `kubeadm init` 或 `join` 之前即如此），或内容有误。消息的其余部分会说明是哪一种。
    fix: 在 kubelet 的日志中查看完整的一行。
  next:
    - node: journalctl -u kubelet -n 50 --no-pager
  samples:
    - 'failed to load Kubelet config file /var/lib/kubelet/con'

- id: kubelet-unknown-flag
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns: 'failed to parse kubelet flag: unknown flag: {flag}'
  en:
    title: 'the kubelet does not start: this release no longer knows the option {flag}'
    why: '--network-plugin ended with 1.24, --container-runtime with 1.27, --pod-infra-container-image with 1.35.'
    fix: Remove {flag} from /var/lib/kubelet/kubeadm-flags.env, /etc/default/kubelet or the systemd drop-in, then restart the kubelet.
  zh:
    title: kubelet 无法启动：该版本已不支持选项 {flag}
    why: '--network-plugin 在 1.24 中移除，--container-runtime 在 1.27 中移除，--pod-infra-container-image 在 1.35 中移除。'
    fix: 从 /var/lib/kubelet/kubeadm-flags.env、/etc/default/kubelet 或 systemd drop-in 中删除 {flag}，然后重启 kubelet。
  next:
    - node: 'grep -rs -- {flag} /var/lib/kubelet/kubeadm-flags.env /etc/default/kubelet /etc/sysconfig/kubelet /etc/systemd/system/kubelet.service.d'
      en: where the option is set
      zh: 该选项的设置位置
  samples:
    - 'Error: failed to parse kubelet flag: unknown flag: --network-plugin'

- id: kubelet-option-refused
  severity: critical
  role: cause
  speakers: any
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
    title: 'the kubelet does not start: it refuses {flag|one of its options}'
    why: The option is misspelled, has a wrong value, or is no longer part of this release.
    fix: Correct the option in the kubelet's unit or environment files, then restart it.
  zh:
    title: kubelet 无法启动：它不接受 {flag|某个选项}
    why: 选项名称写错、取值有误，或该版本已将其移除。
    fix: 在 kubelet 的 unit 文件或环境文件中修正该选项，然后重启 kubelet。
  next:
    - node: 'journalctl -u kubelet --no-pager | grep -E ''unknown|invalid'' | tail -5'
      en: which option it refuses
      zh: 不被接受的选项
  samples:
    - 'unknown flag: --api-servers'
    - '--vmodule moduleSpec    comma-separated list of pattern=N settings for file-filtered logging'

- id: kubelet-no-runtime-endpoint
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns: 'the container runtime endpoint address was not specified or empty'
  en:
    title: the kubelet has not been told which container runtime to use
    why: The versions 1.24 to 1.26 have no default. kubeadm sets it when the node joins, so before that the message is normal.
    fix: Run `kubeadm init` or `join`. Without kubeadm, start the kubelet with --container-runtime-endpoint.
  zh:
    title: kubelet 没有配置要使用的容器运行时
    why: 1.24 至 1.26 版本没有默认值。kubeadm 会在节点加入时设置，因此在此之前出现该消息属于正常。
    fix: 执行 `kubeadm init` 或 `join`。不使用 kubeadm 时，为 kubelet 设置选项 --container-runtime-endpoint。
  next:
    - node: ls -l /run/containerd/containerd.sock /run/crio/crio.sock /run/cri-dockerd.sock
      en: which runtime there is
      zh: 现有的运行时
  samples:
    - '"command failed" err="failed to validate kubelet flags: the container runtime endpoint address was not specified or empty, use --container-runtime-endpoint to set"'

- id: kubelet-feature-gate-unknown
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'unrecognized feature gate: {gate}'
    - 'cannot set feature gate {gate} to'
  en:
    title: 'the program does not start: this release no longer has the feature gate {gate}'
    why: A feature gate is removed some releases after its feature became a permanent part, or was given up.
    fix: Remove {gate} from featureGates or --feature-gates; the feature itself is then usually on for good.
  zh:
    title: 程序无法启动：该版本已没有特性门控 {gate}
    why: 特性成为正式功能或被放弃后，对应的特性门控会在几个版本后移除。
    fix: 从 featureGates 或 --feature-gates 中删除 {gate}；该特性通常已默认启用。
  samples:
    - '"command failed" err="failed to set feature gates from initial flags-based config: unrecognized feature gate: CSIMigrationAWS"'

- id: kubelet-client-cert-expired
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'since a valid client cert was found'
    - 'unable to load bootstrap kubeconfig: stat {file}: no such file or directory'
    - 'failed to run Kubelet: unable to load bootstrap kubeconfig'
    - part of the existing bootstrap client certificate … is expired
    - currently active client certificate has expired
    - 'No valid client certificate is found but the server is not responsive'
  en:
    title: 'the kubelet cannot log in: its client certificate is missing or has expired'
    why: The bootstrap token for a new one was deleted after the node joined.
    fix: Look at the date of /var/lib/kubelet/pki/kubelet-client-current.pem. If it has passed, create a new kubelet.conf on a control plane, or join the node again.
  zh:
    title: kubelet 无法登录：其客户端证书缺失或已过期
    why: 用于申请新证书的引导令牌在节点加入后已被删除。
    fix: 检查 /var/lib/kubelet/pki/kubelet-client-current.pem 的有效期；如已过期，在控制平面上生成新的 kubelet.conf，或重新加入节点。
  next:
    - node: 'openssl x509 -noout -enddate -in /var/lib/kubelet/pki/kubelet-client-current.pem'
      en: until when its certificate is valid
      zh: 其证书的有效期
  samples:
    - 'part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired: 2026-01-12 08:00:00 +0000 UTC'
    - '"command failed" err="failed to run Kubelet: unable to load bootstrap kubeconfig: stat /etc/kubernetes/bootstrap-kubelet.conf: no such file or directory"'

- id: kubelet-cri-v1-missing
  severity: critical
  role: cause
  speakers: any
  fatal: true
  superseded_by: node-runtime-down
  patterns:
    - 'unknown service runtime.v1.RuntimeService'
    - 'unknown service runtime.v1alpha2.RuntimeService'
    - 'unknown service runtime.v1.ImageService'
    - 'unknown service runtime.v1alpha2.ImageService'
    - 'CRI v1 runtime API is not implemented for endpoint "{socket}"'
  en:
    title: the container runtime runs, but does not offer its CRI service
    why: Its CRI plugin is disabled, as in Docker's packages, or it is too old for this kubelet.
    fix: Remove "cri" from disabled_plugins in /etc/containerd/config.toml and restart containerd. If it is not there, update the runtime.
  zh:
    title: 容器运行时在运行，但没有提供 CRI 服务
    why: 其 CRI 插件被禁用（Docker 的软件包默认如此），或者它对该 kubelet 来说过旧。
    fix: 从 /etc/containerd/config.toml 的 disabled_plugins 中删除 "cri" 并重启 containerd；如果没有该项，则升级运行时。
  next:
    - node: 'grep disabled_plugins /etc/containerd/config.toml'
      en: whether the CRI plugin is disabled
      zh: CRI 插件是否被禁用
  samples:
    - '"command failed" err="failed to run Kubelet: validate service connection: validate CRI v1 runtime API for endpoint \"unix:///run/containerd/containerd.sock\": rpc error: code = Unimplemented desc = unknown service runtime.v1.RuntimeService"'

- id: kubelet-runtime-socket
  severity: critical
  role: cause
  speakers: any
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
  en:
    title: 'the container runtime is not running: its socket does not answer'
    why: kubelet and crictl get no answer from containerd, CRI-O or cri-dockerd.
    fix: Start the runtime's service and read its log. If it runs, the configured socket path is wrong.
  zh:
    title: 容器运行时没有运行：其套接字没有应答
    why: containerd、CRI-O 或 cri-dockerd 没有应答 kubelet 和 crictl。
    fix: 启动运行时的服务并查看其日志；如果它在运行，则是配置的套接字路径有误。
  next:
    - node: 'systemctl status containerd crio cri-docker --no-pager'
      en: which runtime runs
      zh: 哪个运行时在运行
  samples:
    - '"command failed" err="failed to run Kubelet: validate service connection: CRI v1 runtime API is not implemented for endpoint: dial unix /run/containerd/containerd.sock: connect: no such file or directory"'

- id: kubelet-dockershim-socket
  severity: critical
  role: cause
  speakers: any
  fatal: true
  superseded_by: node-runtime-down
  patterns:
    - '/var/run/dockershim.sock: connect: no such file or directory'
    - 'dial unix /var/run/dockershim.sock'
  en:
    title: the program asks for dockershim, which Kubernetes removed in 1.24
    why: Docker itself now needs cri-dockerd in between.
    fix: Set the endpoint to the runtime that is there, mostly unix:///run/containerd/containerd.sock; for crictl in /etc/crictl.yaml.
  zh:
    title: 程序访问的是 dockershim，而 Kubernetes 1.24 已将其移除
    why: 现在使用 Docker 需要通过 cri-dockerd。
    fix: 将端点改为实际使用的运行时，多半是 unix:///run/containerd/containerd.sock；crictl 在 /etc/crictl.yaml 中设置。
  samples:
    - 'validate service connection: validate CRI v1 runtime API for endpoint "unix:///var/run/dockershim.sock": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /var/run/dockershim.sock: connect: no such file or directory"'

- id: kubelet-cgroup-v1
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'kubelet is configured to not run on a host using cgroup v1'
    - 'configured to not run on a host using cgroup v1'
  en:
    title: 'the kubelet does not start: this node still uses cgroup v1'
    why: Since Kubernetes 1.35 the kubelet refuses cgroup v1 unless told otherwise.
    fix: 'Boot the node with cgroup v2 (an up-to-date distribution, or systemd.unified_cgroup_hierarchy=1 on the kernel command line). As a stopgap set failCgroupV1: false.'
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
  severity: info
  role: state
  speakers: any
  matches_info: true
  patterns: 'cgroup v1 support is in maintenance mode'
  en:
    title: this node uses cgroup v1, which Kubernetes no longer develops
    why: It still works. From Kubernetes 1.35 on the kubelet refuses to start on such a node by default.
    fix: Plan to move the node to cgroup v2 before the next upgrades.
  zh:
    title: 该节点使用 cgroup v1，Kubernetes 已不再为其开发新功能
    why: 目前仍可使用；从 Kubernetes 1.35 起，kubelet 默认拒绝在这类节点上启动。
    fix: 计划在后续升级之前将节点迁移到 cgroup v2。
  next:
    - node: 'stat -fc %T /sys/fs/cgroup'
      en: cgroup2fs means v2, tmpfs means v1
      zh: cgroup2fs 表示 v2，tmpfs 表示 v1
  samples:
    - 'cgroup v1 support is in maintenance mode, please migrate to cgroup v2'

- id: runtime-cgroup-v1-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'cgroup mountpoint does not exist'
    - 'cannot find cgroup mount destination'
    - 'mountpoint for cgroup not found'
    - 'mountpoint for devices not found'
  # containerd's shim logs this and starts the container all the same.
  unless: 'loading cgroup for'
  en:
    title: the container runtime does not find the control groups (cgroups) that it needs
    why: Mostly the node boots with cgroup v2, and the runtime is so old that it knows only v1 (Docker before 20.10, containerd before 1.4).
    fix: Update the runtime. As a stopgap boot the node with systemd.unified_cgroup_hierarchy=0 on the kernel command line.
  zh:
    title: 容器运行时找不到所需的控制组（cgroup）
    why: 多半是节点以 cgroup v2 启动，而运行时过旧，只支持 v1（20.10 之前的 Docker，1.4 之前的 containerd）。
    fix: 升级运行时。临时办法是在内核命令行中加上 systemd.unified_cgroup_hierarchy=0 后重启节点。
  next:
    - node: 'stat -fc %T /sys/fs/cgroup'
      en: cgroup2fs means v2, tmpfs means v1
      zh: cgroup2fs 表示 v2，tmpfs 表示 v1
  samples:
    - 'failed to create shim task: cgroups: cgroup mountpoint does not exist: unknown'

- id: kubelet-cgroup-subsystem
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'Following Cgroup subsystem not mounted: {missing...}'
    - 'failed to find subsystem mount for required subsystem: {missing...}'
    - '[ERROR SystemVerification]: missing required cgroups: {missing...}'
  en:
    title: 'the node''s kernel lacks cgroups that the kubelet needs: {missing}'
    why: Common on a Raspberry Pi and other small boards, whose kernel starts with the memory cgroup off.
    fix: 'If memory is missing: add `cgroup_enable=memory cgroup_memory=1` to the kernel command line (/boot/firmware/cmdline.txt on a Raspberry Pi) and reboot. For others, such as pids, update the kernel.'
  zh:
    title: 节点内核缺少 kubelet 所需的 cgroup：{missing}
    why: 常见于 Raspberry Pi 等小型主板，其内核默认关闭 memory cgroup。
    fix: 缺少 memory 时，在内核命令行中加上 `cgroup_enable=memory cgroup_memory=1`（Raspberry Pi 为 /boot/firmware/cmdline.txt），然后重启；缺少其他项（如 pids）时，请升级内核。
  samples:
    - 'failed to run Kubelet: system validation failed - Following Cgroup subsystem not mounted: [memory]'

- id: kubelet-kernel-settings
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns: 'invalid kernel flag: {flag}, expected value: {value}, actual value: {actual}'
  en:
    title: 'the kubelet refuses the kernel setting {flag}: it wants {value}'
    why: With protectKernelDefaults the kubelet does not change kernel settings itself but ends if they differ.
    fix: Set {flag} to {value} in a file in /etc/sysctl.d and run `sysctl --system`, then restart the kubelet.
  zh:
    title: kubelet 不接受内核参数 {flag} 的当前值：应为 {value}
    why: 启用 protectKernelDefaults 后，kubelet 不会修改内核参数，发现不符就退出。
    fix: 在 /etc/sysctl.d 的文件中将 {flag} 设为 {value}，执行 `sysctl --system`，然后重启 kubelet。
  samples:
    - '"Failed to start ContainerManager" err="invalid kernel flag: vm/overcommit_memory, expected value: 1, actual value: 0"'

- id: kubelet-in-container
  severity: critical
  role: cause
  speakers: [node, tool, installer]
  fatal: true
  patterns:
    - 'open /dev/kmsg: no such file or directory'
    - 'open /proc/sys/vm/overcommit_memory: permission denied'
    - 'open /proc/sys/kernel/panic: permission denied'
    - 'open /dev/kmsg: operation not permitted'
  en:
    title: the kubelet runs in a container that does not give it the kernel access it needs
    why: 'Typical of LXC and Proxmox: /dev/kmsg or files below /proc/sys are missing or read-only there.'
    fix: Give the LXC container these rights (privileged, nesting, /dev/kmsg mounted), or better run the node as a virtual machine.
  zh:
    title: kubelet 运行在容器中，而该容器没有提供所需的内核访问权限
    why: 常见于 LXC 和 Proxmox：其中缺少 /dev/kmsg，或 /proc/sys 下的文件只读。
    fix: 为 LXC 容器开放这些权限（特权模式、嵌套、挂载 /dev/kmsg），或改用虚拟机作为节点。
  samples:
    - '"command failed" err="failed to run Kubelet: failed to create kubelet: open /dev/kmsg: no such file or directory"'

- id: kubelet-node-ip-unknown
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns: 'node IP: "{ip}" not found in the host''s network interfaces'
  en:
    title: the address {ip}, given to the kubelet as node IP, is not on this machine
    why: '--node-ip was copied from another node, or the machine has got a new address.'
    fix: Correct or remove --node-ip and restart the kubelet.
  zh:
    title: 配置给 kubelet 的节点 IP {ip} 不在本机上
    why: '--node-ip 从其他节点复制而来，或者本机更换了地址。'
    fix: 修正或删除 --node-ip，然后重启 kubelet。
  next:
    - node: 'ip -br address'
      en: the addresses that the machine has
      zh: 本机的地址
  samples:
    - '"Failed to set some node status fields" err="failed to validate nodeIP: node IP: \"10.0.0.12\" not found in the host''s network interfaces" node="node-1"'

- id: kubelet-ended
  severity: critical
  role: wrapper
  speakers: any
  fatal: true
  superseded_by: [node-service-ends, kubelet-swap-on, kubelet-config-missing, kubelet-unknown-flag, kubelet-cgroup-driver-mismatch, kubelet-client-cert-expired, node-runtime-down]
  patterns:
    - 'failed to run Kubelet: {reason...}'
    - 'failed to validate kubelet flags: {reason...}'
  en:
    title: 'the kubelet does not start: {reason}'
    why: Until it runs, the node is NotReady and no pod starts there.
    fix: Remove that cause, then restart the kubelet.
  zh:
    title: kubelet 无法启动：{reason}
    why: 在它运行之前，节点处于 NotReady 状态，不会启动任何 Pod。
    fix: 排除该原因，然后重启 kubelet。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: its last lines
      zh: 最近的日志
  samples:
    - '"command failed" err="failed to run Kubelet: could not create the Kubelet"'

# The kubelet and the API server.

- id: kubelet-not-allowed-to-modify
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'node "{own}" is not allowed to modify node "{other}"'
    - 'node "{own}" is not allowed to read node "{other}"'
    - 'leases.coordination.k8s.io "{other}" is forbidden: User "system:node:{own}" cannot … in the namespace … can only access node lease with the same name as the requesting node'
    - 'can only access node lease with the same name as the requesting node'
  en:
    title: the kubelet's certificate is for {own|another node}, but it registers as {other|this one}
    why: The host name changed after the node had joined, or --hostname-override differs from it, or the disk was cloned from {own|another node}.
    fix: Give the machine its old name back, or reset it and join it again under the new one.
  zh:
    title: kubelet 的证书属于“{own|其他节点}”，却以“{other|本节点}”的名称注册
    why: 节点加入后更改了主机名、--hostname-override 与之不同，或者磁盘克隆自“{own|其他节点}”。
    fix: 恢复原来的主机名，或重置该节点并以新名称重新加入。
  next:
    - run: 'kubectl get nodes'
      en: which names are registered
      zh: 已注册的名称
  samples:
    - '"Unable to register node with API server, reason is forbidden" err="nodes \"node-1\" is forbidden: node \"node-2\" is not allowed to modify node \"node-1\"" node="node-1"'

- id: kubelet-label-forbidden
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'is not allowed to set the following labels: {labels...}'
    - 'is not allowed to modify labels: {labels...}'
    - 'unknown ''kubernetes.io'' or ''k8s.io'' labels specified with --node-labels: {labels...}'
  en:
    title: 'the kubelet may not give its own node these labels: {labels}'
    why: Labels below kubernetes.io are reserved, so that a node cannot pass itself off as another kind (role, control plane).
    fix: Remove them from --node-labels and set them with `kubectl label node` instead.
  zh:
    title: kubelet 不能为自己的节点设置这些标签：{labels}
    why: kubernetes.io 下的标签是保留的，以防节点冒充其他角色（例如控制平面）。
    fix: 从 --node-labels 中删除它们，改用 `kubectl label node` 设置。
  samples:
    - 'nodes "node-1" is forbidden: is not allowed to set the following labels: node-role.kubernetes.io/worker'

- id: kubelet-register-failed
  severity: critical
  role: wrapper
  speakers: any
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
    why: 'The kubelet runs, but its request fails: {reason}.'
    fix: Check that this machine reaches the API server, and that the kubelet's certificate is valid.
  zh:
    title: 节点无法向 API 服务器注册
    why: kubelet 在运行，但其请求失败：{reason}。
    fix: 确认本机能访问 API 服务器，且 kubelet 的证书有效。
  next:
    - run: 'kubectl get csr'
      en: whether a request waits for approval
      zh: 是否有请求等待批准
  samples:
    - '"Unable to register node with API server" err="Post \"https://10.0.0.10:6443/api/v1/nodes\": dial tcp 10.0.0.10:6443: connect: connection refused" node="node-1"'

- id: kubelet-login-refused
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unable to register node … API server … Unauthorized'
    - 'ensure lease exists, will retry … Unauthorized'
    - 'waiting for CSINode publishing: Unauthorized'
    - 'updating node status, will retry … Unauthorized'
    - 'pkg/kubelet/{file}: Failed to list {type}: Unauthorized'
    - 'pkg/kubelet/{file}: Failed to watch {type}: … Unauthorized'
  en:
    title: the API server does not accept the credentials of the kubelet (401)
    why: On EKS the IAM role of the node is not allowed in; elsewhere the client certificate has expired or is of another cluster.
    fix: On EKS add an access entry of the type EC2_LINUX for that role, or its line in aws-auth. Elsewhere renew kubelet.conf or join the node again.
  zh:
    title: API 服务器不接受 kubelet 的凭据（401）
    why: 在 EKS 上，节点的 IAM 角色未获准访问；在其他环境中，客户端证书已过期或属于其他集群。
    fix: 在 EKS 上为该角色添加类型为 EC2_LINUX 的访问条目，或 aws-auth 中的对应行；其他环境请更新 kubelet.conf，或重新加入节点。
  next:
    - run: kubectl describe configmap aws-auth -n kube-system
      en: 'EKS: which roles may join'
      zh: EKS：允许加入的角色
  variants:
    - when: {facts: [distribution=eks]}
      en:
        title: 'the API server does not accept the credentials of the kubelet (401)'
        why: 'On EKS, the IAM role of the node has no access to the cluster.'
        fix: 'Add an access entry of type EC2_LINUX for the role of the node, or map the role in aws-auth.'
      zh:
        title: 'API 服务器不接受 kubelet 的凭据（401）'
        why: '在 EKS 上，节点的 IAM 角色无权访问集群。'
        fix: '为节点的角色添加 EC2_LINUX 类型的访问条目，或在 aws-auth 中映射该角色。'
      next:
        - run: 'kubectl describe configmap aws-auth -n kube-system'
          en: 'whether the role of the node is listed'
          zh: '其中是否有节点的角色'
    - when: {facts: [distribution=kubeadm, distribution=k3s, distribution=rke2, distribution=k0s, distribution=microk8s]}
      en:
        title: 'the API server does not accept the credentials of the kubelet (401)'
        why: 'Its client certificate has expired, or is from another cluster.'
        fix: 'Renew the kubeconfig of the kubelet, or join the node again.'
      zh:
        title: 'API 服务器不接受 kubelet 的凭据（401）'
        why: '它的客户端证书已过期，或属于其他集群。'
        fix: '更新 kubelet 的 kubeconfig，或重新加入节点。'
      next:
        - node: 'timedatectl'
          en: 'whether the clock is right'
          zh: '时钟是否准确'
  samples:
    - '"Unable to register node with API server" err="Unauthorized" node="ip-10-0-1-17.ec2.internal"'
    - '"Failed to ensure lease exists, will retry" err="Unauthorized" interval="7s"'

- id: kubelet-api-refused
  severity: critical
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
  en:
    title: the kubelet cannot report its node's status to the API server
    why: Usually the API server is down, or this machine cannot reach it. After 40 to 50 seconds the node becomes NotReady; its pods keep running for now.
    fix: From this machine try the address in /etc/kubernetes/kubelet.conf. If nothing answers, see to the API server or the load balancer before it.
  zh:
    title: kubelet 无法向 API 服务器上报节点状态
    why: 通常是 API 服务器已停止，或者本机无法访问它。40 至 50 秒后节点会变为 NotReady；其 Pod 暂时继续运行。
    fix: 在本机测试 /etc/kubernetes/kubelet.conf 中的地址；如果没有应答，检查 API 服务器或其前面的负载均衡器。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are NotReady
      zh: 哪些节点处于 NotReady
  samples:
    - '"Failed to ensure lease exists, will retry" err="Get \"https://10.0.0.10:6443/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1?timeout=10s\": dial tcp 10.0.0.10:6443: connect: connection refused" interval="7s"'

- id: api-asked-at-localhost
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'Failed to list *v1.{kind}: Get "http://localhost:8080/ … refused'
    - 'Failed to list *v1.{kind}: failed to list *v1.{kind}: Get "http://localhost:8080/ … refused'
  en:
    title: the program looks for the API server at localhost:8080, where nothing listens
    why: It does so if it has no kubeconfig.
    fix: Start the program with --kubeconfig.
  zh:
    title: 程序访问 localhost:8080 上的 API 服务器，但该端口没有程序监听
    why: 没有 kubeconfig 时会如此。
    fix: 用 --kubeconfig 启动该程序。
  samples:
    - 'kubelet.go:465: Failed to list *v1.Service: Get http://localhost:8080/api/v1/services?limit=500&resourceVersion=0: dial tcp [::1]:8080: getsockopt: connection refused'

- id: kubelet-node-missing
  severity: warning
  role: state
  speakers: [node, installer]
  signal: kubelet-node-not-found
  superseded_by: kubelet-api-unreachable
  patterns:
    - 'Error getting node … node "{node}" not found'
    - 'Error getting the current node from lister … node "{node}" not found'
    - 'Error updating node status, will retry … nodes "{node}" not found'
    - 'node "{node}" not found'
  en:
    title: 'the API server has no node {node}: it has not registered yet, or was deleted'
    why: Normal for a few seconds after a start. If it stays, the lines before it tell why the kubelet could not register.
    fix: Check that the API server answers this machine and that the host name has not changed; then restart the kubelet.
  zh:
    title: API 服务器中没有节点 {node}：它尚未注册，或已被删除
    why: 启动后几秒内属于正常；如果持续，前面的日志会说明 kubelet 为何未能注册。
    fix: 确认本机能访问 API 服务器，且主机名没有改变，然后重启 kubelet。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is there
      zh: 该节点是否存在
  samples:
    - '"Error getting the current node from lister" err="node \"node-1\" not found"'
    - 'node "node-1" not found'

- id: node-stopped-posting
  severity: critical
  role: state
  speakers: any
  superseded_by: [node-unknown-lost-heartbeat, node-not-ready, node-all-notready-same-time]
  patterns:
    - 'Kubelet stopped posting node status'
    - 'Kubelet never posted node status'
  en:
    title: 'the node is silent: its machine is off, its kubelet has stopped, or the network between is cut'
    why: After five minutes its pods are replaced elsewhere.
    fix: Check that the machine runs and is reachable, then its kubelet.
  zh:
    title: 节点失去联系：主机已关机、kubelet 已停止，或网络中断
    why: 五分钟后，其 Pod 会在其他节点上重建。
    fix: 先确认主机在运行且可达，再检查其 kubelet。
  next:
    - run: 'kubectl get nodes -o wide'
      en: which nodes are affected
      zh: 哪些节点受影响
  samples:
    - 'Kubelet stopped posting node status.'

- id: kubelet-serving-certificate
  severity: critical
  role: cause
  speakers: any
  superseded_by: csr-pending
  matches_info: true
  patterns:
    - 'no serving certificate available for the kubelet'
    - 'http: TLS handshake error from {client}: no serving certificate available for the kubelet'
    - 'http: TLS handshake error from {client}: no serving certificate av'
  en:
    title: 'the kubelet has no certificate for its port 10250: the request waits for approval'
    why: With serverTLSBootstrap somebody has to approve it. Until then logs, exec and metrics fail.
    fix: Look at the pending requests and approve those of your own nodes.
  zh:
    title: kubelet 的 10250 端口没有证书：证书签名请求等待批准
    why: 启用 serverTLSBootstrap 后需要手动批准。在此之前，logs、exec 和指标都不可用。
    fix: 查看待处理的请求，批准属于自己节点的请求。
  next:
    - run: 'kubectl get csr'
      en: which requests are pending
      zh: 待批准的请求
  samples:
    - 'http: TLS handshake error from 10.0.0.10:40212: no serving certificate available for the kubelet'

- id: csr-not-signed
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: csr-pending
  patterns:
    - 'certificate request was not signed: {reason...}'
    - 'certificate signing request is not approved'
    - 'cannot create certificate signing request: Unauthorized'
    - 'failed while requesting a signed certificate from the control plane'
    - 'Failed while requesting a signed certificate from the master'
    - 'cannot create certificate signing request: the server has asked for the client to provide credentials'
  en:
    title: the kubelet gets no certificate from the cluster
    why: Usually the request is waiting for approval or was denied, or the kubelet's bootstrap token has expired.
    fix: Look at the requests. If there is none, join the node again with a new token.
  zh:
    title: kubelet 没有从集群获得证书
    why: 常见原因：其请求等待批准或被拒绝，或者用于申请的引导令牌已过期。
    fix: 查看证书签名请求；如果没有，使用新令牌重新加入节点。
  next:
    - run: 'kubectl get csr'
      en: whether its request is there
      zh: 是否有它的请求
  samples:
    - '"Certificate request was not signed" err="certificate request was not signed: timed out waiting for the condition"'

- id: kubelet-bootstrap-user-forbidden
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'cannot create certificate signing request: User "{user}'
    - 'cannot create certificate signing request: certificatesigningrequests.certificates.k8s.io is forbidden: User "{user}" cannot create'
  en:
    title: 'the kubelet may not ask for its certificate: the bootstrap user has no right to it'
    why: On clusters set up by hand, the binding to system:node-bootstrapper is easily forgotten. Without it no node can join.
    fix: Bind the ClusterRole system:node-bootstrapper to the user or group of the bootstrap token, then restart the kubelet.
  zh:
    title: kubelet 无权申请证书：引导用户缺少相应权限
    why: 手动搭建的集群常漏掉与 system:node-bootstrapper 的绑定；没有它，节点无法加入集群。
    fix: 将 ClusterRole system:node-bootstrapper 绑定到引导令牌所属的用户或用户组，然后重启 kubelet。
  next:
    - run: 'kubectl get clusterrolebindings -o wide'
      en: who is bound to system:node-bootstrapper
      zh: 哪些用户绑定了 system:node-bootstrapper
  samples:
    - 'failed to run Kubelet: cannot create certificate signing request: certificatesigningrequests.certificates.k8s.io is forbidden: User "kubelet-bootstrap" cannot create certificatesigningrequests.certificates.k8s.io at the cluster scope'
    - 'error: failed to run Kubelet: cannot create certificate signing request: User "kubelet-bootstrap" cannot create certificatesigningrequests.certificates.k8s.io at the cluster scope.'

- id: csr-not-recognised
  severity: warning
  role: cause
  speakers: any
  superseded_by: csr-pending
  patterns: 'recognized csr "{csr}" as {kinds...} but subject access review was not approved'
  en:
    title: 'nobody may approve the certificate request {csr} automatically: a role binding is missing'
    why: The controller knows what kind of request it is, but whoever sent it has no right to have it approved.
    fix: Create the bindings for node bootstrapping (kubeadm does), or approve the request by hand once you know the node.
  zh:
    title: 证书签名请求 {csr} 无法自动批准：缺少角色绑定
    why: 控制器已识别请求类型，但请求者没有获得自动批准的权限。
    fix: 创建节点引导所需的绑定（kubeadm 会自动创建），或在确认节点身份后手动批准。
  next:
    - run: 'kubectl get csr'
      en: which requests are pending
      zh: 待批准的请求
  samples:
    - 'recognized csr "csr-2xk7p" as [selfnodeclient] but subject access review was not approved'

- id: static-pod-manifest
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Could not process manifest file … path="{file}" … err="{reason...}'
    - 'Can''t process manifest file "{file}": {reason...}'
    - '{file}: couldn''t parse as pod({reason...}'
  en:
    title: the static pod manifest {file} cannot be read, so its pod does not run
    why: 'The kubelet says: {reason}. Typical is a wrong indentation, or a backup copy in that directory.'
    fix: Correct the file. Keep copies outside of that directory, since the kubelet reads every file in it.
  zh:
    title: 无法读取静态 Pod 清单 {file}，其 Pod 因此没有运行
    why: kubelet 的说明：{reason}。常见原因是缩进有误，或在该目录中留下了备份文件。
    fix: 修正该文件；备份要放在该目录之外，因为 kubelet 会读取其中的每个文件。
  samples:
    - '"Could not process manifest file" path="/etc/kubernetes/manifests/kube-apiserver.yaml" err="/etc/kubernetes/manifests/kube-apiserver.yaml: couldn''t parse as pod(yaml: line 14: did not find expected key), please check config file"'

- id: kubelet-manifests-missing
  severity: harmless
  role: noise
  speakers: any
  patterns: 'Unable to read config path … path does not exist, ignoring'
  en:
    title: 'harmless: this node has no static pods'
    why: Only control planes need the directory /etc/kubernetes/manifests.
    fix: Nothing to do.
  zh:
    title: 无害：该节点没有静态 Pod
    why: 只有控制平面节点需要 /etc/kubernetes/manifests 目录。
    fix: 无需处理。
  samples:
    - '"Unable to read config path" err="path does not exist, ignoring" path="/etc/kubernetes/manifests"'

# The state of the runtime and the network.

- id: node-pleg
  severity: critical
  role: state
  speakers: any
  signal: node-runtime-down
  superseded_by: node-runtime-down
  patterns: 'PLEG is not healthy: pleg was last seen active {ago} ago'
  unless: ['container runtime is down']
  en:
    title: the container runtime is too slow or hangs, so the kubelet calls its node NotReady
    why: Usually disk or CPU are overloaded, there are too many containers, or the runtime is stuck.
    fix: Look at the load of the machine first. If the runtime does not answer `crictl ps`, restart its service.
  zh:
    title: 容器运行时过慢或卡住，kubelet 因此将节点标为 NotReady
    why: 多半是磁盘或 CPU 过载、容器过多，或运行时卡住。
    fix: 先检查主机负载；如果运行时对 `crictl ps` 没有应答，重启其服务。
  next:
    - node: 'cat /proc/pressure/io'
      en: whether the disk is overloaded
      zh: 磁盘是否过载
    - node: 'crictl ps'
      en: whether the runtime answers
      zh: 运行时是否应答
  samples:
    - 'PLEG is not healthy: pleg was last seen active 4m32.118s ago; threshold is 3m0s'

- id: runtime-too-slow
  severity: critical
  role: cause
  speakers: any
  superseded_by: node-runtime-down
  patterns:
    - 'from runtime service failed … code = DeadlineExceeded'
    - 'KillPodSandboxError: … code = DeadlineExceeded'
    - 'KillContainerError: … code = DeadlineExceeded'
    - 'tried to kill container, but did not receive an exit event'
  unless: ['pull']
  en:
    title: the container runtime does not finish its work in time on this node
    why: Usually disk or CPU are overloaded, there are too many containers, or the runtime is stuck.
    fix: Look at the load of the machine first. If the runtime does not answer `crictl ps`, restart its service.
  zh:
    title: 该节点上的容器运行时未能及时完成操作
    why: 多半是磁盘或 CPU 过载、容器过多，或运行时卡住。
    fix: 先检查主机负载；如果运行时对 `crictl ps` 没有应答，重启其服务。
  next:
    - node: 'cat /proc/pressure/io /proc/pressure/cpu'
      en: what the machine is short of
      zh: 主机缺少哪种资源
  samples:
    - '"StopPodSandbox from runtime service failed" err="rpc error: code = DeadlineExceeded desc = context deadline exceeded" podSandboxID="8d5e"'

- id: runtime-needs-root
  severity: warning
  role: cause
  speakers: [tool, installer]
  patterns: 'dial unix {socket}: connect: permission denied'
  unless: ['docker']
  en:
    title: only root may talk to the container runtime at {socket}
    why: The runtime runs; this user lacks the right to use its socket.
    fix: Put `sudo` before the command.
  zh:
    title: 只有 root 能访问容器运行时的套接字 {socket}
    why: 运行时在运行，只是当前用户无权使用其套接字。
    fix: 在命令前加上 `sudo`。
  samples:
    - 'dial unix /run/containerd/containerd.sock: connect: permission denied'

- id: node-runtime-stopped
  severity: critical
  role: state
  speakers: any
  signal: node-runtime-down
  superseded_by: node-runtime-down
  patterns:
    - 'container runtime is down'
    - 'Container runtime sanity check failed'
    - 'container runtime status check … rpc error: code = DeadlineExceeded'
    - 'Container runtime not ready … RuntimeReady=false'
    - 'runtime is not ready … RuntimeReady=false'
  unless: ['may not have completed yet']
  en:
    title: 'the node''s container runtime does not answer: it has stopped or hangs'
    why: Without it the kubelet can neither start nor check containers.
    fix: Look at the runtime's service and its log, then restart it. Running containers usually survive that.
  zh:
    title: 节点的容器运行时没有应答：已停止或卡住
    why: 没有它，kubelet 既不能启动也不能检查容器。
    fix: 查看运行时的服务和日志，然后重启它；正在运行的容器通常不受影响。
  next:
    - node: 'systemctl status containerd crio docker --no-pager'
      en: which runtime is there, and its state
      zh: 使用的运行时及其状态
  samples:
    - '[container runtime is down, PLEG is not healthy: pleg was last seen active 4m32.118s ago; threshold is 3m0s]'

- id: node-network-not-ready
  severity: critical
  role: cause
  speakers: any
  tags: [no-pod-network]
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
  en:
    title: 'the node has no pod network yet: no CNI configuration is there'
    why: Either no network plugin is installed, or its pod does not start here.
    fix: Install exactly one network plugin. If there is one, look at its pod on this node.
  zh:
    title: 节点还没有 Pod 网络：缺少 CNI 配置
    why: 要么没有安装网络插件，要么它的 Pod 没有在此启动。
    fix: 安装且只安装一种网络插件；如果已安装，检查该节点上的插件 Pod。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether a network plugin runs on that node
      zh: 该节点上是否运行网络插件
  samples:
    - 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized'

- id: kubelet-starting
  severity: harmless
  role: noise
  speakers: any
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
    title: 'harmless: the kubelet has just started and lacks its first figures'
    why: It reports this once or twice until it has heard from the runtime and measured the disk.
    fix: Nothing to do. It matters only if it goes on for minutes.
  zh:
    title: 无害：kubelet 刚刚启动，尚未获得首批数据
    why: 在收到运行时的应答并测量磁盘之前，它会报告一两次。
    fix: 无需处理；只有持续数分钟才需要关注。
  samples:
    - '"Image garbage collection failed once. Stats initialization may not have completed yet" err="failed to get imageFs info: unable to find data in memory cache"'
    - '"Skipping pod synchronization" err="[container runtime status check may not have completed yet, PLEG is not healthy: pleg has yet to be successful]"'

- id: kubelet-noise
  severity: harmless
  role: noise
  speakers: any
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
    - 'Using dockershim is deprecated'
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
    - 'Kubelet needs to run as uid'
    - 'Partial failure issuing'
    - 'Failed to update stats for container'
    - 'Path "/var/lib/kubelet/pods/{pod}/volumes" does not exist'
    - 'failed to read pod IP from plugin/docker … terminated container'
    - 'Logging security options'
    - 'Provided manifest path is a directory, not recursing'
  en:
    title: 'harmless: housekeeping of the kubelet that found nothing left to do'
    why: Pods are not affected.
    fix: Nothing to do.
  zh:
    title: 无害：kubelet 的日常清理，目标已不存在
    why: Pod 不受影响。
    fix: 无需处理。
  samples:
    - '"ContainerStatus from runtime service failed" err="rpc error: code = NotFound desc = an error occurred when try to find container \"3e9f1a7c\": not found" containerID="3e9f1a7c"'
    - '"Failed to get system container stats" err="failed to get cgroup stats for \"/system.slice/kubelet.service\": failed to get container info for \"/system.slice/kubelet.service\": unknown container \"/system.slice/kubelet.service\"" containerName="/system.slice/kubelet.service"'

- id: kubelet-orphaned-volumes
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'orphaned pod "{uid}" found, but volume paths are still present on disk'
    - 'orphaned pod "{uid}" found, but volume subpaths are still present on disk'
    - 'orphaned pod "{uid}" found, but error {reason...}'
    - 'There were many similar errors. Turn up verbosity to see them.'
  en:
    title: a deleted pod left volume directories on the node that the kubelet cannot clean up
    why: Mostly after a crash or a forced deletion.
    fix: 'Look whether something is still mounted below that pod''s directory and unmount it. Only then remove the empty directories: a mounted volume would lose its data.'
  zh:
    title: 已删除的 Pod 在节点上留下了卷目录，kubelet 无法清理
    why: 多半发生在崩溃或强制删除之后。
    fix: 检查该 Pod 的目录下是否仍有挂载并将其卸载，然后才能删除空目录，否则会丢失已挂载卷中的数据。
  next:
    - node: 'grep /var/lib/kubelet/pods /proc/mounts'
      en: what is still mounted
      zh: 仍然挂载的内容
  samples:
    - 'orphaned pod "0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11" found, but volume paths are still present on disk : There were a total of 1 errors similar to this. Turn up verbosity to see them.'

# Disk, memory, process ids.

- id: node-reclaims-disk
  severity: warning
  role: cause
  speakers: any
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
  en:
    title: the node's disk is nearly full or out of inodes; the kubelet frees space and evicts pods
    why: It first removes unused images and dead containers, then pods, those with most on disk first.
    fix: Find the largest directories and clean them up, or enlarge the disk before pods are evicted. If `df -i` shows few free inodes, clean up the directories with the most files.
  zh:
    title: 节点磁盘即将写满或 inode 即将耗尽；kubelet 正在清理空间并驱逐 Pod
    why: 它先删除未使用的镜像和已停止的容器，然后驱逐占用磁盘最多的 Pod。
    fix: 找出最大的目录并清理，或在 Pod 被驱逐之前扩容磁盘。如果 `df -i` 显示 inode 所剩无几，请清理文件数量最多的目录。
  next:
    - node: 'df -h /var/lib/kubelet /var/lib/containerd /var/log'
      en: which file system is full
      zh: 哪个文件系统已满
    - node: 'df -i /var/lib/kubelet /var/lib/containerd /var/log'
      en: which file system is out of inodes
      zh: 哪个文件系统的 inode 已耗尽
  samples:
    - 'Attempting to reclaim ephemeral-storage'
    - '"Eviction manager: attempting to reclaim" resourceName="ephemeral-storage"'

- id: node-reclaims-memory
  severity: warning
  role: cause
  speakers: any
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
  en:
    title: the node is nearly out of memory; the kubelet evicts pods
    why: Pods that use more than they request go first.
    fix: Find the pod that grows, and set honest memory requests so that the scheduler leaves room.
  zh:
    title: 节点内存即将耗尽；kubelet 正在驱逐 Pod
    why: 用量超过请求的 Pod 最先被驱逐。
    fix: 找出内存持续增长的 Pod，并设置符合实际的内存请求，使调度器留出余量。
  next:
    - run: 'kubectl top pods -A --sort-by=memory'
      en: which pods use most
      zh: 哪些 Pod 占用最多
  samples:
    - '"Eviction manager: attempting to reclaim" resourceName="memory"'

- id: node-reclaims-pids
  severity: warning
  role: cause
  speakers: any
  signal: node-pid-pressure
  superseded_by: node-pid-pressure
  matches_info: true
  patterns:
    - 'attempting to reclaim" resourceName="pids'
    - 'status is now: NodeHasInsufficientPID'
    - 'kubelet has insufficient PID available'
    - 'cgroup: fork rejected by pids controller in {cgroup}'
  en:
    title: 'processes run out: a pod starts too many of them'
    why: Either a container reached its own limit of process ids, or the whole node is near its end.
    fix: Find the program that leaves processes or threads behind, and restart it. Raise podPidsLimit only if it truly needs that many.
  zh:
    title: 进程数即将耗尽：某个 Pod 启动了过多进程
    why: 要么某个容器达到了自身的进程数上限，要么整个节点接近上限。
    fix: 找出遗留大量进程或线程的程序并重启；只有确有需要时才调高 podPidsLimit。
  next:
    - node: 'ps -eo nlwp,pid,cmd --sort=-nlwp | head'
      en: which processes have most threads
      zh: 线程最多的进程
  samples:
    - 'cgroup: fork rejected by pids controller in /kubepods.slice/kubepods-burstable.slice/kubepods-burstable-pod0f7a.slice'

- id: node-image-gc
  severity: critical
  role: cause
  speakers: any
  superseded_by: node-image-gc-failing
  patterns:
    - 'Failed to free sufficient space by deleting unused images'
    - 'failed to garbage collect required amount of images'
    - 'Disk usage on image filesystem is at {percent}% which is over the high threshold'
    - 'FreeDiskSpaceFailed'
  en:
    title: the node's disk is full, and there are no unused images left to remove
    why: 'Something else fills it: logs, emptyDir volumes, other files, or images in use.'
    fix: Find the largest directories and clean them up, or enlarge the disk before pods are evicted.
  zh:
    title: 节点磁盘已满，且没有可清理的未使用镜像
    why: 占满磁盘的是其他内容：日志、emptyDir 卷、其他文件或正在使用的镜像。
    fix: 找出最大的目录并清理，或在 Pod 被驱逐之前扩容磁盘。
  next:
    - node: 'du -xh -d 2 /var/lib /var/log --threshold=1G'
      en: what takes the space
      zh: 占用空间的内容
  samples:
    - 'Insufficient free disk space on the node''s image filesystem (91% of 49.2 GiB used). Failed to free sufficient space by deleting unused images (freed 0 bytes). Investigate disk usage, as it could be used by active images, logs, volumes, or other data.'

- id: node-image-gc-error
  severity: warning
  role: wrapper
  speakers: any
  superseded_by: node-image-gc-failing
  patterns:
    - 'Image garbage collection failed multiple times in a row … err="{reason...}'
    - 'Image garbage collection failed multiple times in a row: {reason...}'
  unless: ['Failed to free sufficient space', 'garbage collect required amount']
  en:
    title: 'the kubelet cannot clean up images: {reason}'
    why: Mostly the runtime does not tell how full its disk is, or does not answer.
    fix: Check the container runtime, then restart it and the kubelet.
  zh:
    title: kubelet 无法清理镜像：{reason}
    why: 多半是运行时没有报告磁盘用量，或没有应答。
    fix: 检查容器运行时，然后重启它和 kubelet。
  next:
    - node: 'crictl imagefsinfo'
      en: what the runtime tells of its disk
      zh: 运行时报告的磁盘信息
  samples:
    - '"Image garbage collection failed multiple times in a row" err="invalid capacity 0 on image filesystem"'

- id: node-image-gc-in-use
  severity: warning
  role: wrapper
  speakers: any
  superseded_by: node-image-gc-failing
  patterns:
    - 'wanted to free {bytes} bytes, but freed {freed} bytes space with errors in image deletion: {reason...}'
    - 'wanted to free {bytes}, but freed {freed} space with errors in image deletion: {reason...}'
  en:
    title: 'the kubelet cannot remove some images: {reason}'
    why: Usually stopped containers, or containers outside Kubernetes, still use the images. Otherwise the runtime's storage may be damaged or read-only.
    fix: List the containers on the node and remove those that nobody needs.
  zh:
    title: kubelet 无法删除部分镜像：{reason}
    why: 常见原因：Kubernetes 之外的容器或已停止的容器仍在使用它们，或者运行时受损或只读。
    fix: 列出节点上的容器，删除不再需要的容器。
  next:
    - node: 'crictl ps -a'
      en: which containers hold them
      zh: 哪些容器占用镜像
  samples:
    - 'wanted to free 9223372036854775807 bytes, but freed 0 bytes space with errors in image deletion: rpc error: code = Unknown desc = Error response from daemon: conflict: unable to remove repository reference'

- id: node-oom-event
  aliases: kernel-oom-node
  severity: critical
  role: cause
  speakers: any
  signal: oom-killed-node
  superseded_by: exit-137-node-oom
  patterns:
    - 'System OOM encountered, victim process: {process}, pid: {pid}'
    - 'System OOM encountered'
    - 'Out of memory: Killed process {pid} ({process})'
    - 'Out of memory: Kill process {pid} ({process})'
    - 'oom-kill:constraint=CONSTRAINT_NONE … task={process},pid='
  unless: ['Memory cgroup']
  en:
    title: the node ran out of memory, and the kernel killed {process|a process}
    why: The machine's memory was used up, not the limit of one container; the victim need not be the culprit.
    fix: Set memory requests and limits for what runs there, and keep a reserve (systemReserved), so that this does not hit system services.
  zh:
    title: 节点内存耗尽，内核终止了 {process|一个进程}
    why: 用尽的是整台主机的内存，而不是某个容器的限制；被终止的进程不一定是元凶。
    fix: 为其中的 Pod 设置内存请求和限制，并预留系统资源（systemReserved），以免影响系统服务。
  next:
    - run: 'kubectl top pods -A --sort-by=memory'
      en: which pods use most
      zh: 哪些 Pod 占用最多
  samples:
    - 'System OOM encountered, victim process: java, pid: 23711'
    - 'Out of memory: Killed process 23711 (java) total-vm:4194304kB, anon-rss:1048576kB, file-rss:0kB, shmem-rss:0kB, UID:1000 pgtables:2048kB oom_score_adj:0'

- id: node-allocatable-failed
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to update Node Allocatable Limits {reason...}'
    - 'Failed to enforce {what} Reserved Cgroup Limits on "{cgroup}": {reason...}'
  en:
    title: the kubelet cannot set the limit that keeps memory free for the system
    why: Usually the cgroup named in kubeReservedCgroup or systemReservedCgroup does not exist, or the limit is below what is already in use.
    fix: Create that cgroup (a systemd slice), or take it out of enforceNodeAllocatable.
  zh:
    title: kubelet 无法设置为系统预留资源的限制
    why: 常见原因：kubeReservedCgroup 或 systemReservedCgroup 指定的 cgroup 不存在，或者限制低于当前用量。
    fix: 创建该 cgroup（systemd slice），或从 enforceNodeAllocatable 中去掉它。
  samples:
    - 'Failed to update Node Allocatable Limits ["kubepods"]: failed to set supported cgroup subsystems for cgroup [kubepods]'

- id: node-swap-secrets
  severity: info
  role: cause
  speakers: any
  matches_info: true
  patterns: 'The tmpfs noswap option is not supported'
  en:
    title: Secrets on this node can be written to the swap partition
    why: The kernel is too old to keep memory-backed volumes out of swap.
    fix: Use a kernel from 6.3 on, encrypt swap, or turn it off.
  zh:
    title: 该节点上的 Secret 可能被写入交换分区
    why: 内核版本过旧，无法使基于内存的卷不被换出。
    fix: 使用 6.3 或更高版本的内核、加密交换分区，或将其关闭。
  samples:
    - 'The tmpfs noswap option is not supported. Memory-backed volumes (e.g. secrets, emptyDirs, etc.) might be swapped to disk and should no longer be considered secure.'

- id: node-rebooted
  severity: warning
  role: cause
  speakers: any
  patterns: 'has been rebooted, boot id: {boot}'
  en:
    title: the node was restarted; all its pods started anew
    why: 'Somebody rebooted it, or it crashed or lost power: the kernel''s boot id has changed.'
    fix: If nobody did it on purpose, read the end of the log of the previous boot.
  zh:
    title: 节点已重启，其上的 Pod 全部重新启动
    why: 可能是人为重启、系统崩溃或断电：内核的 boot id 已改变。
    fix: 如果并非有意重启，查看上次启动日志的末尾。
  next:
    - node: 'journalctl -b -1 -n 50 --no-pager'
      en: the last lines before the reboot
      zh: 重启前的最后几行日志
  samples:
    - 'Node node-1 has been rebooted, boot id: 5f1c2b7e-3a44-4d0f-9a3e-7c2d8e1b6f90'

- id: node-shutdown
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Shutdown manager detected new shutdown event'
    - 'Pod was terminated in response to imminent node shutdown'
    - 'Pod was rejected as the node is shutting down'
    - 'node is shutting down'
  en:
    title: the node is being shut down and ends its pods in good order
    why: Controllers start the pods on other nodes.
    fix: Nothing to do, unless nobody meant it to happen.
  zh:
    title: 节点正在关机，并有序终止其 Pod
    why: 控制器会在其他节点上启动这些 Pod。
    fix: 无需处理，除非并非有意关机。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is back
      zh: 节点是否已恢复
  samples:
    - 'Pod was terminated in response to imminent node shutdown.'

- id: node-state-events
  severity: harmless
  role: noise
  speakers: any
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
  severity: warning
  role: state
  speakers: any
  superseded_by: [node-not-ready, node-unknown-lost-heartbeat, node-all-notready-same-time, pod-terminating-node-lost]
  event_reasons: [NodeNotReady]
  patterns: 'Node is not ready'
  unless: ['calico', 'bird']
  en:
    title: the pod's node is NotReady, so the pod gets no traffic
    why: After five minutes the pod is replaced on another node, if a controller owns it.
    fix: Find out why the node is silent.
  zh:
    title: Pod 所在节点未就绪，Pod 因此不再接收流量
    why: 如果 Pod 由控制器管理，五分钟后会在其他节点上重建。
    fix: 查明节点失联的原因。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are NotReady
      zh: 哪些节点处于 NotReady
  samples:
    - 'Node is not ready'

- id: node-unschedulable
  severity: info
  role: state
  speakers: any
  patterns: 'status is now: NodeNotSchedulable'
  en:
    title: 'the node is cordoned: it takes no new pods'
    why: Somebody ran `kubectl cordon` or `drain`, or an upgrade did. What runs there goes on.
    fix: After the maintenance run `kubectl uncordon`.
  zh:
    title: 节点已标记为不可调度，不接收新的 Pod
    why: 有人执行了 `kubectl cordon` 或 `drain`，或由升级过程触发；正在运行的 Pod 不受影响。
    fix: 维护结束后执行 `kubectl uncordon`。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are cordoned
      zh: 哪些节点不可调度
  samples:
    - 'Node node-1 status is now: NodeNotSchedulable'

- id: node-not-ready-event
  severity: critical
  role: state
  speakers: any
  superseded_by: [node-all-notready-same-time, node-not-ready, node-unknown-lost-heartbeat, node-runtime-down, node-cni-not-initialised]
  patterns: 'status is now: NodeNotReady'
  en:
    title: the node became NotReady
    why: Its kubelet no longer reports, or says itself that runtime or network are not ready.
    fix: 'Read the Ready condition of the node: its message names the reason.'
  zh:
    title: 节点变为 NotReady
    why: 其 kubelet 停止上报，或报告运行时、网络未就绪。
    fix: 查看节点的 Ready 状况，其中的消息会说明原因。
  next:
    - kubectl describe {object}
  samples:
    - 'Node node-1 status is now: NodeNotReady'

- id: node-resolv-conf-limits
  severity: harmless
  role: noise
  speakers: any
  patterns:
    - 'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: {servers...}'
    - 'Nameserver limits exceeded'
    - 'DNSConfigForming'
  en:
    title: 'harmless: the node lists more than three DNS servers; the first three are used'
    why: '/etc/resolv.conf may have three, so the kubelet leaves the others out: {servers|see the line}.'
    fix: Nothing to do, as long as the first three work. To be rid of the message, shorten the node's resolv.conf.
  zh:
    title: 无害：节点配置了超过三个 DNS 服务器，只使用前三个
    why: /etc/resolv.conf 最多支持三个，kubelet 因此省略其余的：{servers|见该行}。
    fix: 只要前三个可用，就无需处理；如需消除该消息，精简节点的 resolv.conf。
  samples:
    - 'Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: 10.0.0.2 10.0.0.3 10.0.0.4'

- id: node-resolv-conf-search
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Search Line limits were exceeded, some search paths have been omitted'
    - 'Resolv.conf file ''{file}'' contains search line consisting of more than'
  en:
    title: 'too many DNS search domains: some were left out'
    why: Short names of the omitted domains do not resolve.
    fix: Remove needless search domains from the node's resolv.conf, or use full names.
  zh:
    title: DNS 搜索域过多，部分已被省略
    why: 被省略的域中的短名称无法解析。
    fix: 从节点的 resolv.conf 中删除不需要的搜索域，或使用完整名称。
  samples:
    - 'Search Line limits were exceeded, some search paths have been omitted, the applied search line is: shop.svc.cluster.local svc.cluster.local cluster.local example.com'

- id: kubelet-no-cluster-dns
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'kubelet does not have ClusterDNS IP configured'
    - 'MissingClusterDNS'
  en:
    title: the kubelet does not know the address of the cluster DNS
    why: clusterDNS is missing in its configuration, so pods on this node use the node's DNS and cannot resolve Services.
    fix: Set clusterDNS in /var/lib/kubelet/config.yaml to the IP of the Service kube-dns, restart the kubelet and then the pods.
  zh:
    title: kubelet 不知道集群 DNS 的地址
    why: 其配置中缺少 clusterDNS，该节点上的 Pod 因此使用节点的 DNS，无法解析 Service。
    fix: 在 /var/lib/kubelet/config.yaml 中将 clusterDNS 设为 Service kube-dns 的 IP，依次重启 kubelet 和 Pod。
  next:
    - run: 'kubectl get svc -n kube-system kube-dns'
      en: the address that belongs there
      zh: 应填写的地址
  samples:
    - 'pod: "web-7d4b9c6f5-x2x4z_shop(0f7a3f0e-6f4c-4b52-8d2e-5d0f6a1b7c11)". kubelet does not have ClusterDNS IP configured and cannot create Pod using "ClusterFirst" policy. Falling back to "Default" policy.'

# Container runtimes.

- id: containerd-cri-plugin-failed
  severity: critical
  role: wrapper
  speakers: any
  superseded_by: node-runtime-down
  patterns:
    - 'failed to load plugin io.containerd.grpc.v1.cri" error="{reason...}'
    - 'failed to load plugin" error="{reason...}" id=io.containerd.grpc.v1.cri'
    - 'failed to load plugin io.containerd.cri.v1.{part}" error="{reason...}'
    - 'failed to load plugin … io.containerd.cri.v1.runtime'
    - 'invalid plugin config: {reason...}'
  en:
    title: containerd cannot load its CRI plugin
    why: The usual cause is a mistake in containerd's configuration. The kubelet then finds no runtime, and the node stays NotReady.
    fix: Correct /etc/containerd/config.toml and restart containerd. A fresh one comes from `containerd config default`; save the old file first.
  zh:
    title: containerd 无法加载 CRI 插件
    why: 常见原因是 containerd 的配置有误。此时 kubelet 找不到运行时，节点一直处于 NotReady。
    fix: 修正 /etc/containerd/config.toml 并重启 containerd；`containerd config default` 可输出默认配置，替换前先备份旧文件。
  next:
    - node: 'journalctl -u containerd -n 50 --no-pager'
      en: what it says of its plugins
      zh: 插件相关的日志
  samples:
    - 'level=warning msg="failed to load plugin io.containerd.grpc.v1.cri" error="invalid plugin config: `mirrors` cannot be set when `config_path` is provided"'

- id: containerd-config-unreadable
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'containerd: failed to load TOML'
    - 'failed to unmarshal TOML: {reason...}'
    - 'containerd: toml: {reason...}'
    - 'containerd: expected containerd config version equal to or greater than `{version}`, got `{got}`'
  en:
    title: 'containerd does not start: its configuration file cannot be read'
    why: /etc/containerd/config.toml has a syntax error, or a version that this containerd no longer knows.
    fix: Correct the line that is named. A fresh file comes from `containerd config default`; save the old one first.
  zh:
    title: containerd 无法启动：配置文件无法解析
    why: /etc/containerd/config.toml 有语法错误，或其 version 不受该版本 containerd 支持。
    fix: 修正所指的行；`containerd config default` 可输出默认配置，替换前先备份旧文件。
  next:
    - node: 'journalctl -u containerd -n 20 --no-pager'
      en: the line that it names
      zh: 所指出的行
  samples:
    - 'containerd: failed to load TOML: /etc/containerd/config.toml: (12, 3): unexpected token'

- id: containerd-cni-at-start
  severity: info
  role: cause
  speakers: any
  patterns: 'failed to load cni during init, please check CRI plugin status before setting up network for pods'
  en:
    title: containerd started before a network plugin had written its configuration
    why: Normal on a new node.
    fix: Nothing to do once the node is Ready. If it stays NotReady, install a network plugin or look at its pod on this node.
  zh:
    title: containerd 启动时，网络插件尚未写入配置
    why: 在新节点上属于正常。
    fix: 节点变为 Ready 后无需处理；如果一直 NotReady，安装网络插件或检查该节点上的插件 Pod。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is Ready
      zh: 节点是否就绪
  samples:
    - 'level=error msg="failed to load cni during init, please check CRI plugin status before setting up network for pods" error="cni config load failed: no network config found in /etc/cni/net.d: cni plugin not initialized: failed to load cni config"'

- id: containerd-noise
  severity: harmless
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
    title: 'harmless: the runtime tidies up, or leaves out what this node does not use'
    why: Such lines come with every ended container and every start of the runtime.
    fix: Nothing to do.
  zh:
    title: 无害：运行时在清理，或跳过该节点用不到的组件
    why: 每次容器结束或运行时启动都会出现这类日志。
    fix: 无需处理。
  samples:
    - 'cleaning up after shim disconnected'
    - 'WARN[0000] runtime connect using default endpoints: [unix:///run/containerd/containerd.sock unix:///run/crio/crio.sock unix:///var/run/cri-dockerd.sock]. As the default settings are now deprecated, you should set the endpoint instead.'

- id: containerd-timeout
  severity: critical
  role: wrapper
  speakers: any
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
    title: the connection to containerd fails
    why: Usually containerd does not answer because it is still starting, overloaded, or stuck. After a reboot with many containers it can need minutes; on a slow disk it may never finish.
    fix: Look at its log and at the load of the disk, then restart it.
  zh:
    title: 连接 containerd 失败
    why: 通常是 containerd 仍在启动、过载或卡住，因而没有应答。容器很多时，重启后可能需要几分钟；磁盘很慢时可能一直无法完成。
    fix: 查看其日志和磁盘负载，然后重启它。
  next:
    - node: 'journalctl -u containerd -n 50 --no-pager'
      en: what it is busy with
      zh: 它正在做什么
  samples:
    - 'failed to dial "/run/containerd/containerd.sock": context deadline exceeded'

- id: runtime-database-damaged
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'panic: invalid page type: {page}'
    - 'panic: page {page} already freed'
    - 'panic: freepages: failed to get all reachable pages'
    - 'panic: assertion failed: Page expected to be: {page}'
  superseded_by: [etcd-data-corrupt, etcd-damaged]
  en:
    title: a local database is damaged (a bbolt file), so its program ends at each start
    why: Mostly a power cut or a full disk in the middle of a write.
    fix: 'For containerd or Docker: move the damaged meta.db or local-kv.db aside and start again; images are pulled anew. For etcd restore the member from the others or from a snapshot instead.'
  zh:
    title: 本地数据库（bbolt 文件）已损坏，程序每次启动都会退出
    why: 多半是写入过程中断电或磁盘写满。
    fix: containerd 或 Docker：将损坏的 meta.db 或 local-kv.db 移到别处后重新启动，镜像会重新拉取。etcd 则应从其他成员或快照恢复。
  variants:
    - when: {programs: [etcd]}
      en:
        title: 'the database of this etcd member is damaged, so etcd crashes at each start'
        why: 'A power failure or a full disk usually interrupted a write.'
        fix: 'Keep a copy of the data directory. If other members are healthy, remove this member and add it again; otherwise restore a snapshot.'
      zh:
        title: '该 etcd 成员的数据库已损坏，etcd 每次启动都会崩溃'
        why: '通常是断电或磁盘写满中断了一次写入。'
        fix: '先备份数据目录。如果其他成员健康，移除该成员后重新加入；否则从快照恢复。'
    - when: {programs: [containerd]}
      en:
        title: 'the metadata database of containerd is damaged, so containerd crashes at each start'
        why: 'A power failure or a full disk usually interrupted a write.'
        fix: 'Stop containerd, move the damaged meta.db under /var/lib/containerd aside, and start it again. Images are then pulled again.'
      zh:
        title: 'containerd 的元数据库已损坏，每次启动都会崩溃'
        why: '通常是断电或磁盘写满中断了一次写入。'
        fix: '停止 containerd，移走 /var/lib/containerd 下损坏的 meta.db，再启动。镜像会被重新拉取。'
    - when: {programs: [docker]}
      en:
        title: 'a local database of Docker is damaged, so Docker crashes at each start'
        why: 'A power failure or a full disk usually interrupted a write.'
        fix: 'Stop Docker, move the damaged file under /var/lib/docker aside (usually network/files/local-kv.db), and start it again.'
      zh:
        title: 'Docker 的本地数据库已损坏，每次启动都会崩溃'
        why: '通常是断电或磁盘写满中断了一次写入。'
        fix: '停止 Docker，移走 /var/lib/docker 下损坏的文件（通常是 network/files/local-kv.db），再启动。'
  samples:
    - 'panic: invalid page type: 0: 4'

- id: runtime-container-fails
  severity: warning
  role: state
  speakers: any
  patterns:
    - 'the runtime lists container «{container}» ({id}) as {fault}'
  en:
    title: 'container {container} is {fault}'
    why: 'The list of the container runtime shows only the state. The reason is in the log of the container.'
    fix: 'Read the last lines of its log, and fix the error there.'
  zh:
    title: '容器 {container} 的状态为 {fault}'
    why: '容器运行时的列表只显示状态，原因在容器的日志中。'
    fix: '查看它最后的日志，解决其中的错误。'
  next:
    - node: 'crictl logs --tail 30 {id}'
      en: 'why it fails'
      zh: '它为何失败'
  variants:
    - when: {programs: [docker, podman, nerdctl]}
      en:
        title: 'container {container} is {fault}'
        why: 'The list of containers shows only the state. The reason is in the log of the container.'
        fix: 'Read the last lines of its log, and fix the error there.'
      zh:
        title: '容器 {container} 的状态为 {fault}'
        why: '容器列表只显示状态，原因在容器的日志中。'
        fix: '查看它最后的日志，解决其中的错误。'
      next:
        - node: 'docker logs --tail 30 {id}'
          en: 'why it fails'
          zh: '它为何失败'
  samples:
    - 'the runtime lists container «web» (0a1b2c3d4e5f6) as restarting'

- id: runtime-layer-damaged
  severity: critical
  role: wrapper
  speakers: any
  covers: [file-missing]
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
    fix: If the error persists and names a missing or unreadable layer, remove the image on the node (`crictl rmi` with its name) and pull it again.
  zh:
    title: 容器运行时无法读取或解压镜像层
    why: 可能是拉取被中断、运行时无法写入其存储，或该节点上的镜像已损坏。断电、磁盘写满或手动清理都可能使镜像存储缺少某些层。
    fix: 如果错误持续出现，且指出某一层缺失或无法读取，请在该节点上删除该镜像（`crictl rmi` 加镜像名称）并重新拉取。
  next:
    - node: 'crictl images'
      en: which images are there
      zh: 现有的镜像
  samples:
    - 'error creating read-write layer with ID "3e9f1a7c5b2d": Stat /var/lib/containers/storage/overlay/8d5e: no such file or directory'

- id: crio-runtime-missing
  severity: critical
  role: wrapper
  speakers: any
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
    why: Usually conmon or the OCI runtime (crun, runc) is not installed, or is not at the configured path.
    fix: Install the package, or correct the path in /etc/crio/crio.conf or crio.conf.d, then restart CRI-O.
  zh:
    title: CRI-O 的运行时配置未通过校验
    why: 常见原因：conmon 或 OCI 运行时（crun、runc）未安装，或不在配置所指的路径。
    fix: 安装对应的软件包，或修正 /etc/crio/crio.conf 或 crio.conf.d 中的路径，然后重启 CRI-O。
  next:
    - node: 'journalctl -u crio -n 20 --no-pager'
      en: which program it misses
      zh: 缺少的程序
  samples:
    - 'validating runtime config: conmon validation: invalid conmon path: stat /usr/libexec/crio/conmon: no such file or directory'

- id: crio-storage-damaged
  severity: critical
  role: wrapper
  speakers: any
  covers: [file-missing]
  patterns:
    - 'creating read-write layer with ID "{layer}": {reason...}'
    - 'Errors found while checking storage directory {directory} for errors'
  en:
    title: CRI-O cannot use its image store on this node
    why: 'Usually the store is damaged: layers are missing in /var/lib/containers/storage after a power failure or a full disk.'
    fix: If layers are missing, drain the node, stop CRI-O, run `crio wipe -f` there and start CRI-O. All images are then pulled again.
  zh:
    title: CRI-O 无法使用该节点上的镜像存储
    why: 通常是存储已损坏：断电或磁盘写满后，/var/lib/containers/storage 中缺少某些层。
    fix: 如果缺少镜像层，请排空节点，停止 CRI-O，在节点上执行 `crio wipe -f` 后再启动。所有镜像随后会重新拉取。
  samples:
    - 'creating container storage: creating read-write layer with ID "9c1d": Stat /var/lib/containers/storage/overlay/77aa: no such file or directory'

- id: runtime-cni-config-broken
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Error validating CNI config file {file}: {reason...}'
    - 'error loading CNI config file {file}: {reason...}'
    - 'Error loading CNI config list file {file}: {reason...}'
  en:
    title: the network configuration {file} on this node cannot be used
    why: 'The runtime says: {reason}.'
    fix: Restart the pod of the network plugin on this node, which writes the file again. Remove files of a former plugin.
  zh:
    title: 该节点上的网络配置 {file} 无法使用
    why: 运行时的说明：{reason}。
    fix: 重启该节点上网络插件的 Pod，使其重新写入该文件；删除旧插件遗留的文件。
  next:
    - node: 'ls -l /etc/cni/net.d /opt/cni/bin'
      en: configurations and plugins that are there
      zh: 现有的配置和插件
  samples:
    - 'Error validating CNI config file /etc/cni/net.d/10-old.conflist: [failed to find plugin "weave-net" in path [/opt/cni/bin]]'

- id: docker-not-running
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Cannot connect to the Docker daemon at {socket}. Is the docker daemon running?'
    - 'Cannot connect to the Docker daemon at {socket}'
    - 'error during connect: … docker daemon is not running'
    - 'docker daemon is not running'
  en:
    title: Docker is not running here, or not at {socket|the address that was asked}
    why: In a pod there is none, since Kubernetes nodes use containerd or CRI-O.
    fix: 'On a machine: start the service docker. In CI or a pod: use a builder that needs no daemon (BuildKit rootless, buildah), or a docker-in-docker service with DOCKER_HOST set.'
  zh:
    title: Docker 没有运行，或不在 {socket|所访问的地址}
    why: Pod 中没有它，因为 Kubernetes 节点使用 containerd 或 CRI-O。
    fix: 在主机上：启动 docker 服务。在 CI 或 Pod 中：改用不需要守护进程的构建工具（rootless BuildKit、buildah），或使用 docker-in-docker 服务并设置 DOCKER_HOST。
  samples:
    - 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock. Is the docker daemon running?'

- id: docker-socket-denied
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'permission denied while trying to connect to the Docker daemon socket'
    - 'permission denied while trying to connect to the docker API'
    - 'Got permission denied while trying to connect to the Docker daemon socket'
  en:
    title: 'this user may not use Docker: its socket belongs to root and the group docker'
    why: The daemon runs; only the access is missing.
    fix: Run the command with sudo, or add the user to the group docker and log in again. That group is as powerful as root.
  zh:
    title: 当前用户无权使用 Docker：其套接字属于 root 和 docker 组
    why: 守护进程在运行，只是缺少访问权限。
    fix: 用 sudo 执行命令，或将用户加入 docker 组后重新登录；注意该组的权限等同于 root。
  samples:
    - 'permission denied while trying to connect to the Docker daemon socket at unix:///var/run/docker.sock'

- id: docker-config-conflict
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'the following directives are specified both as a flag and in the configuration file: {what...}'
    - 'unable to configure the Docker daemon with file {file}: {reason...}'
  en:
    title: 'Docker does not start: its configuration in /etc/docker/daemon.json is wrong'
    why: The file is no valid JSON, or sets something that the service's command line sets as well, mostly hosts.
    fix: Correct the file, or remove the option from the service with a systemd drop-in.
  zh:
    title: Docker 无法启动：/etc/docker/daemon.json 中的配置有误
    why: 该文件不是有效的 JSON，或者设置了服务命令行中已有的选项（多半是 hosts）。
    fix: 修正该文件，或用 systemd drop-in 从服务中去掉该选项。
  next:
    - node: 'journalctl -u docker -n 20 --no-pager'
      en: what it complains of
      zh: 报错内容
  samples:
    - 'unable to configure the Docker daemon with file /etc/docker/daemon.json: the following directives are specified both as a flag and in the configuration file: hosts: (from flag: [fd://], from file: [tcp://127.0.0.1:2375])'

- id: docker-start-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'failed to start daemon: {reason...}'
    - 'Error starting daemon: {reason...}'
    - 'error initializing graphdriver: {reason...}'
  en:
    title: 'Docker does not start: {reason}'
    why: 'Frequent causes: a firewall tool that removed its iptables chains, a damaged storage directory, or an old docker.pid.'
    fix: Remove that cause, then restart the service docker.
  zh:
    title: Docker 无法启动：{reason}
    why: 常见原因：防火墙工具清除了它的 iptables 链、存储目录损坏，或遗留了旧的 docker.pid。
    fix: 排除该原因，然后重启 docker 服务。
  next:
    - node: 'journalctl -u docker -n 50 --no-pager'
      en: its last lines
      zh: 最近的日志
  samples:
    - 'failed to start daemon: Error initializing network controller: Error creating default "bridge" network: Failed to program NAT chain'

- id: docker-thin-pool-full
  severity: critical
  role: cause
  speakers: any
  patterns: 'Thin Pool has {free} free {kind} blocks which is less than minimum required'
  en:
    title: 'Docker''s storage pool on the node is full'
    why: With devicemapper, images and containers share a pool of their own. `df` does not show it.
    fix: Remove unused containers and images on that node, or enlarge the pool (with LVM by `lvextend`).
  zh:
    title: 节点上 Docker 的存储池已满
    why: 使用 devicemapper 时，镜像和容器共用一个单独的存储池，`df` 不会显示它。
    fix: 清理该节点上未使用的容器和镜像，或扩大存储池（使用 LVM 时执行 `lvextend`）。
  next:
    - node: docker info | grep Space
      en: how much is left
      zh: 剩余空间
  samples:
    - 'devmapper: Thin Pool has 14237 free data blocks which is less than minimum required 14591 free data blocks. Create more free space in thin pool or use dm.min_free_space option to change behavior'

- id: docker-address-pools-used
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'could not find an available, non-overlapping IPv4 address pool'
    - 'all predefined address pools have been fully subnetted'
  en:
    title: Docker has no free address range for another network
    why: Each network of Docker, Compose, kind or minikube takes one, and a VPN can cover them all.
    fix: Disconnect the VPN, remove networks that nothing needs with `docker network rm`, or set default-address-pools in /etc/docker/daemon.json.
  zh:
    title: Docker 没有空闲的地址段可用于新网络
    why: Docker、Compose、kind 或 minikube 的每个网络都占用一段，VPN 也可能覆盖全部地址段。
    fix: 断开 VPN，用 `docker network rm` 删除不再需要的网络，或在 /etc/docker/daemon.json 中设置 default-address-pools。
  next:
    - run: docker network ls
      en: which networks there are
      zh: 现有的网络
  samples:
    - 'Error response from daemon: could not find an available, non-overlapping IPv4 address pool among the defaults to assign to the network'

- id: wsl-no-tap
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'opening tap interface: no such file or directory'
    - 'creating tap device {device} failed: no such file or directory'
  en:
    title: the kernel of WSL has no TAP network device, so Docker Desktop does not start
    why: WSL 2.5.4, a pre-release, came without this module.
    fix: Run `wsl --update`, then `wsl --shutdown`, and start it again.
  zh:
    title: WSL 的内核缺少 TAP 网络设备，Docker Desktop 无法启动
    why: 预发布版 WSL 2.5.4 没有包含该模块。
    fix: 执行 `wsl --update` 和 `wsl --shutdown`，再重新启动。
  samples:
    - '[init][E] FATAL: initializing TAP AF_VSOCK: opening tap interface: no such file or directory'

- id: node-program-missing
  severity: critical
  role: cause
  speakers: any
  tags: [blocks-sandboxes]
  patterns: 'nsenter: failed to execute {program}: No such file or directory'
  en:
    title: 'the program {program} is missing on the node, and pods there get no network'
    why: The kubelet needs it to read the address of each pod.
    fix: Install it on the node; `ip` comes with the package iproute2 (iproute on Red Hat).
  zh:
    title: 节点上缺少程序 {program}，该节点的 Pod 无法获得网络
    why: kubelet 需要用它读取每个 Pod 的地址。
    fix: 在节点上安装该程序；`ip` 属于软件包 iproute2（Red Hat 系为 iproute）。
  next:
    - node: 'command -v ip nsenter'
      en: whether they are there
      zh: 这些程序是否存在
  samples:
    - 'NetworkPlugin cni failed on the status hook for pod "web-1_shop": Unexpected command output nsenter: failed to execute ip: No such file or directory'

- id: iptables-chain-gone
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'iptables: No chain/target/match by that name'
    - 'iptables failed: … No chain/target/match by that name'
    - 'CHAIN_ADD failed (No such file or directory)'
    - 'RULE_APPEND failed (No such file or directory)'
  en:
    title: 'the firewall of the node lacks a chain or kernel module that the program relies on'
    why: firewalld or another tool was restarted and wiped the rules of Docker or kube-proxy, or a kernel module is missing.
    fix: 'Restart the program that owns the chain (Docker, kube-proxy), also after each restart of another firewall tool. For Istio''s init container, load the modules xt_REDIRECT, xt_owner and iptable_nat on the node.'
  zh:
    title: '节点防火墙缺少程序所依赖的链或内核模块'
    why: firewalld 或其他工具重启后清除了 Docker 或 kube-proxy 的规则，或者缺少内核模块。
    fix: '重启拥有该链的程序（Docker、kube-proxy）；其他防火墙工具每次重启后也要如此。如果是 Istio 的 Init 容器，请在节点上加载内核模块 xt_REDIRECT、xt_owner 和 iptable_nat。'
  samples:
    - 'iptables failed: iptables --wait -t nat -A DOCKER -p tcp -d 0/0 --dport 8080 -j DNAT: iptables: No chain/target/match by that name.'

# systemd.

- id: systemd-exec-missing
  severity: critical
  role: cause
  speakers: any
  superseded_by: node-service-ends
  patterns:
    - 'Failed at step EXEC spawning {program}: No such file or directory'
    - 'Failed to locate executable {program}: No such file or directory'
    - 'status=203/EXEC'
  en:
    title: 'the service cannot start: its program is missing or not executable'
    why: The path under ExecStart does not exist, lacks the right to execute, or is for another CPU.
    fix: Install the package, or correct the path in the unit; then run `systemctl daemon-reload` and restart the service.
  zh:
    title: 服务无法启动：其程序不存在或不可执行
    why: ExecStart 中的路径不存在、缺少执行权限，或适用于其他 CPU 架构。
    fix: 安装对应的软件包，或修正单元中的路径，然后执行 `systemctl daemon-reload` 并重启服务。
  samples:
    - 'kubelet.service: Failed at step EXEC spawning /usr/bin/kubelet: No such file or directory'

- id: systemd-unit-missing
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Unit {unit} could not be found'
    - 'Unit {unit} not found'
    - 'Failed to start {unit}: Unit {unit_again} not found'
    - 'Failed to restart {unit}: Unit {unit_again} not found'
  unless: [bird.service]
  en:
    title: this machine has no service {unit}
    why: 'The package is not installed, or the service has another name here: k3s, RKE2, microk8s and k0s have no kubelet service of their own.'
    fix: Look up which service runs the kubelet here, or install the package.
  zh:
    title: 本机没有服务 {unit}
    why: 软件包未安装，或者服务名称不同：k3s、RKE2、microk8s 和 k0s 没有单独的 kubelet 服务。
    fix: 查找本机由哪个服务运行 kubelet，或安装软件包。
  next:
    - node: 'systemctl list-units --type=service ''k*'' ''rke2*'' ''snap.microk8s*'' ''containerd*'' --all --no-pager'
      en: which services there are
      zh: 现有的服务
  samples:
    - 'Unit kubelet.service could not be found.'

- id: systemd-unit-masked
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Unit {unit} is masked'
    - 'Failed to start {unit}: Unit {unit_again} is masked'
  superseded_by: [service-stopped]
  en:
    title: 'the service {unit} is masked: systemd may not start it'
    why: Somebody, or a package, locked it with `systemctl mask`.
    fix: Find out why. To allow it again run `systemctl unmask` with its name.
  zh:
    title: 服务 {unit} 已被屏蔽，systemd 不能启动它
    why: 有人或某个软件包用 `systemctl mask` 锁定了它。
    fix: 先弄清原因；如需恢复，执行 `systemctl unmask` 加服务名称。
  samples:
    - 'Failed to start docker.service: Unit docker.service is masked.'

- id: systemd-oom-kill
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{unit}: Failed with result ''oom-kill'''
    - '{unit}: A process of this unit has been killed by the OOM killer'
  superseded_by: [node-service-ends]
  en:
    title: the service {unit} was killed for lack of memory
    why: The machine, or the memory limit of this service, had nothing left. systemd starts it again, if the unit says so.
    fix: 'Free memory on the machine: set limits for pods, and reserve memory for the system in the kubelet''s configuration (systemReserved).'
  zh:
    title: 服务 {unit} 因内存不足被终止
    why: 主机内存或该服务的内存限制已耗尽；如果单元配置允许，systemd 会重新启动它。
    fix: 释放主机内存：为 Pod 设置限制，并在 kubelet 配置中为系统预留内存（systemReserved）。
  next:
    - node: 'journalctl -k --no-pager -n 200 | grep -i -e oom -e ''killed process'''
      en: what the kernel killed
      zh: 内核终止了什么
  samples:
    - 'containerd.service: Failed with result ''oom-kill''.'

- id: systemd-start-limit
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [node-service-ends, service-stopped]
  patterns:
    - '{unit}: Start request repeated too quickly'
    - '{unit}: Failed with result ''start-limit-hit'''
    - '{unit}: Scheduled restart job, restart counter is at {count}'
  en:
    title: the service {unit} keeps failing
    why: The reason is in its log before each failure.
    fix: Correct the reason. If systemd no longer starts it, run `systemctl reset-failed` first.
  zh:
    title: 服务 {unit} 反复失败
    why: 原因在每次失败之前的日志中。
    fix: 排除原因；如果 systemd 不再启动它，先执行 `systemctl reset-failed`。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: why it fails
      zh: 失败原因
  samples:
    - 'kubelet.service: Start request repeated too quickly.'

- id: systemd-start-timeout
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - '{unit}: start operation timed out. Terminating'
    - '{unit}: Failed with result ''timeout'''
  superseded_by: [node-service-ends]
  en:
    title: the service {unit} did not report in time that it is ready, so systemd ended it
    why: 'It waits for something: a slow disk, a database that recovers, an address that does not answer.'
    fix: Read its log for what it waits for. Raise TimeoutStartSec only if it truly needs that long.
  zh:
    title: 服务 {unit} 未能及时报告就绪，被 systemd 终止
    why: 它在等待某些条件：磁盘过慢、数据库恢复，或某个地址没有应答。
    fix: 从日志中查明它在等待什么；只有确实需要更长时间时才调高 TimeoutStartSec。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: what it waits for
      zh: 它在等待什么
  samples:
    - 'k3s.service: start operation timed out. Terminating.'

- id: systemd-job-failed
  severity: critical
  role: outcome
  speakers: any
  superseded_by: [node-service-ends, service-stopped]
  patterns:
    - 'Job for {unit} failed because {reason...}'
    - 'Dependency failed for {unit}'
    - '{unit}: Job {job}/start failed with result ''dependency'''
  en:
    title: the service {unit} did not start
    why: systemd only reports that it failed; the reason is in the log of the service, or of one that it needs.
    fix: Read that log and correct the first error in it.
  zh:
    title: 服务 {unit} 未能启动
    why: systemd 只报告失败；原因在该服务或其依赖服务的日志中。
    fix: 查看日志并修正其中的第一个错误。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: why it fails
      zh: 失败原因
  samples:
    - 'Job for kubelet.service failed because the control process exited with error code.'

- id: systemd-changed-on-disk
  severity: info
  role: state
  speakers: any
  patterns: 'changed on disk. Run ''systemctl daemon-reload'' to reload units'
  en:
    title: the service's configuration was edited, and systemd has not read it yet
    why: Until then the old settings hold.
    fix: Run `systemctl daemon-reload` and restart the service.
  zh:
    title: 服务的配置已修改，但 systemd 尚未重新读取
    why: 在此之前，旧设置仍然有效。
    fix: 执行 `systemctl daemon-reload`，然后重启服务。
  samples:
    - 'Warning: The unit file, source configuration file or drop-ins of kubelet.service changed on disk. Run ''systemctl daemon-reload'' to reload units.'

- id: systemd-none
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'System has not been booted with systemd as init system'
    - 'Failed to connect to bus: No such file or directory'
    - 'Failed to get D-Bus connection: Operation not permitted'
  en:
    title: there is no systemd here, so `systemctl` cannot work
    why: Typical inside a container or in WSL.
    fix: Start the program directly, or run it on a real machine. In WSL switch systemd on in /etc/wsl.conf.
  zh:
    title: 此处没有 systemd，`systemctl` 无法使用
    why: 常见于容器内部或 WSL。
    fix: 直接启动程序，或在真正的主机上运行；在 WSL 中可在 /etc/wsl.conf 中启用 systemd。
  samples:
    - 'System has not been booted with systemd as init system (PID 1). Can''t operate.'

# The kernel: memory and CPU.

- id: kernel-oom-container
  severity: critical
  role: cause
  speakers: any
  superseded_by: exit-137-oom
  patterns:
    - 'Memory cgroup out of memory: Killed process {pid} ({process})'
    - 'Memory cgroup out of memory: Kill process {pid} ({process})'
    - 'oom-kill:constraint=CONSTRAINT_MEMCG … task={process},pid='
  en:
    title: '{process} was killed: its container reached its memory limit'
    why: The limit of the container counts, not the memory of the node.
    fix: See whether the program's memory grows without end. Otherwise raise the limit, or make the program respect it (heap size of Java, Node.js).
  zh:
    title: '{process} 被终止：其容器达到了内存限制'
    why: 起作用的是容器的限制，而不是节点的内存。
    fix: 检查程序的内存是否持续增长；如果不是，调高限制，或让程序遵守限制（如 Java、Node.js 的堆大小）。
  next:
    - run: 'kubectl get pods -A'
      en: which pod was killed (OOMKilled)
      zh: 哪个 Pod 被终止（OOMKilled）
  samples:
    - 'Memory cgroup out of memory: Killed process 23711 (java) total-vm:4194304kB, anon-rss:1048576kB, file-rss:0kB, shmem-rss:0kB, UID:1000 pgtables:2048kB oom_score_adj:968'

- id: kernel-invoked-oom
  severity: warning
  role: outcome
  speakers: any
  superseded_by: [exit-137-oom, exit-137-node-oom]
  patterns: '{process} invoked oom-killer'
  en:
    title: memory ran out when {process} asked for more, so the kernel looks for a process to kill
    why: This process only asked at that moment; the lines below name the one that was killed.
    fix: Read the line that begins with "Killed process" or "oom-kill:".
  zh:
    title: '{process} 申请内存时内存已耗尽，内核正在选择要终止的进程'
    why: 它只是恰好在此时申请内存；后面的日志会指出被终止的进程。
    fix: 查看以 “Killed process” 或 “oom-kill:” 开头的行。
  samples:
    - 'java invoked oom-killer: gfp_mask=0xcc0(GFP_KERNEL), order=0, oom_score_adj=968'

- id: kernel-soft-lockup
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'soft lockup - CPU#{cpu} stuck for {time}'
    - 'Watchdog detected hard LOCKUP on cpu {cpu}'
    - 'self-detected stall on CPU'
    - 'rcu_sched detected stalls on CPUs/tasks'
    - 'rcu_preempt detected stalls on CPUs/tasks'
  en:
    title: a CPU of this machine made no progress for many seconds
    why: A virtual machine was paused, or its host is overloaded; otherwise a driver or the hardware is at fault.
    fix: Look at the load and the steal time of the host. If it recurs without load, update kernel and firmware.
  zh:
    title: 本机的某个 CPU 长时间没有进展
    why: 虚拟机被暂停，或宿主机过载；否则可能是驱动或硬件问题。
    fix: 检查宿主机的负载和 steal 时间；如果无负载时仍反复出现，更新内核和固件。
  next:
    - node: 'vmstat 1 5'
      en: 'the column st: time that the host took away'
      zh: st 列：被宿主机占用的时间
  samples:
    - 'watchdog: BUG: soft lockup - CPU#3 stuck for 23s! [kworker/3:1:4711]'

- id: kernel-task-blocked
  severity: critical
  role: state
  speakers: any
  patterns: 'task {task} blocked for more than {seconds} seconds'
  en:
    title: processes on the node hang, since they wait for a disk or network file system
    why: 'One of them is {task}. The storage is overloaded or does not answer, for instance an NFS server that is gone.'
    fix: Check the disk and the mounted network file systems of this node.
  zh:
    title: 节点上的进程卡住，正在等待磁盘或网络文件系统
    why: 其中一个是 {task}。存储过载或没有应答，例如 NFS 服务器已停止。
    fix: 检查该节点的磁盘和已挂载的网络文件系统。
  next:
    - node: 'cat /proc/pressure/io'
      en: how much time is lost waiting for disks
      zh: 等待磁盘所耗的时间
  samples:
    - 'INFO: task jbd2/dm-0-8:412 blocked for more than 120 seconds.'

- id: kernel-allocation-failed
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'page allocation failure: order:{order}'
    - 'SLUB: Unable to allocate memory on node'
  en:
    title: the kernel found no free memory when it needed some at once
    why: Memory is nearly used up or fragmented.
    fix: Free memory on the node. If it recurs, raise vm.min_free_kbytes a little.
  zh:
    title: 内核急需内存时没有找到可用内存
    why: 内存即将耗尽或碎片过多。
    fix: 释放节点内存；如果反复出现，适当调高 vm.min_free_kbytes。
  next:
    - node: 'free -m'
      en: how much memory is left
      zh: 剩余内存
  samples:
    - 'kswapd0: page allocation failure: order:4, mode:0x40d0'

- id: kernel-panic
  severity: critical
  role: cause
  speakers: any
  patterns: 'Kernel panic - not syncing: {reason...}'
  en:
    title: 'the machine crashed: {reason}'
    why: Its pods move to other nodes after some minutes.
    fix: Update kernel and drivers. If it recurs on this machine only, test its memory and disks.
  zh:
    title: 主机崩溃：{reason}
    why: 几分钟后，其 Pod 会迁移到其他节点。
    fix: 更新内核和驱动；如果只有这台主机反复出现，检测其内存和磁盘。
  next:
    - run: 'kubectl get nodes'
      en: whether the node is back
      zh: 节点是否已恢复
  samples:
    - 'Kernel panic - not syncing: Fatal exception in interrupt'

- id: kernel-bug
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'BUG: unable to handle kernel NULL pointer dereference'
    - 'BUG: unable to handle page fault for address'
    - 'BUG: kernel NULL pointer dereference'
    - 'kernel BUG at {place}'
    - 'general protection fault, probably for non-canonical address'
  en:
    title: the kernel itself, or a driver, has hit a bug
    why: The task that ran then is gone, and the machine may be unstable until it is restarted.
    fix: Drain and reboot the node, and update its kernel. Name the first lines when you report it to the distribution.
  zh:
    title: 内核或某个驱动触发了缺陷
    why: 当时运行的任务已丢失，在重启之前，主机可能不稳定。
    fix: 排空并重启该节点，更新内核；向发行版报告时附上最初几行。
  samples:
    - 'BUG: unable to handle kernel NULL pointer dereference at 0000000000000008'

- id: kernel-hardware
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '[Hardware Error]: {reason...}'
    - 'mce: [Hardware Error]'
    - 'EDAC {controller}: {count} CE memory read error'
    - 'EDAC {controller}: {count} UE memory'
    - 'Machine check events logged'
  en:
    title: the machine reports a hardware fault, mostly in memory or CPU
    why: Corrected errors (CE) are repaired on the fly, but announce a failing part; uncorrected ones (UE) crash programs or the machine.
    fix: Drain the node and have the hardware tested or replaced; in a cloud, replace the instance.
  zh:
    title: 主机报告硬件故障，多半在内存或 CPU
    why: 可纠正错误（CE）会即时修复，但预示部件将要失效；不可纠正错误（UE）会导致程序或主机崩溃。
    fix: 排空该节点，检测或更换硬件；在云上则更换实例。
  next:
    - node: 'journalctl -k --no-pager -n 200 | grep -i -e ''hardware error'' -e edac'
      en: which part it names
      zh: 所指的部件
  samples:
    - 'mce: [Hardware Error]: Machine check events logged'

- id: kernel-thermal
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'Core temperature above threshold, cpu clock throttled'
    - 'Package temperature above threshold, cpu clock throttled'
  en:
    title: the CPU is too hot and slows itself down
    why: 'Cooling does not suffice: fans, dust, or a hot room.'
    fix: Check fans and airflow of the machine.
  zh:
    title: CPU 过热，正在自动降频
    why: 散热不足：风扇故障、积尘或环境温度过高。
    fix: 检查主机的风扇和通风。
  samples:
    - 'CPU0: Core temperature above threshold, cpu clock throttled (total events = 12)'

- id: kernel-files-limit
  severity: critical
  role: cause
  speakers: any
  patterns: 'VFS: file-max limit {limit} reached'
  en:
    title: the whole node has reached its limit of open files ({limit})
    why: Every program on it now fails to open files or connections.
    fix: Find the process with most open files and restart it; raise fs.file-max with sysctl.
  zh:
    title: 整个节点打开的文件数已达到上限（{limit}）
    why: 节点上的所有程序都无法再打开文件或连接。
    fix: 找出打开文件最多的进程并重启；用 sysctl 调高 fs.file-max。
  next:
    - node: 'cat /proc/sys/fs/file-nr'
      en: open files, and the limit
      zh: 打开的文件数及上限
  samples:
    - 'VFS: file-max limit 1048576 reached'

- id: kernel-nvidia-xid
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'NVRM: Xid (PCI:{device}): {code}, {reason...}'
    - 'NVRM: Xid (PCI:{device}): {code}'
    - 'XidCriticalError: Xid={code} on Device={device}; marking device as unhealthy'
  en:
    title: the GPU {device} reports error Xid {code}
    why: Xid 79 means that the card has fallen off the bus, 48, 63 and 64 faulty memory, 13 and 31 mostly a fault of the program that used it.
    fix: Drain the node and reset or reboot it. If the same card reports again, replace it.
  zh:
    title: GPU {device} 报告错误 Xid {code}
    why: Xid 79 表示显卡已从总线上掉线，48、63 和 64 表示显存故障，13 和 31 多半是使用它的程序有误。
    fix: 排空节点并重置或重启；如果同一张卡再次报错，更换它。
  next:
    - node: 'nvidia-smi -q -d ECC,PAGE_RETIREMENT'
      en: the state of the card's memory
      zh: 显存状态
  samples:
    - 'NVRM: Xid (PCI:0000:3b:00): 79, pid=4711, GPU has fallen off the bus.'

# The kernel: disks.

- id: kernel-disk-error
  severity: critical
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
  en:
    title: the disk {device|or volume} does not deliver its data
    why: A disk with read errors is about to fail; for a virtual or network volume the connection was lost.
    fix: Save the data first. Then check the disk (`smartctl`), or the volume and its attachment.
  zh:
    title: 磁盘 {device|或卷} 无法读写数据
    why: 出现读取错误的物理磁盘即将损坏；如果是虚拟磁盘或网络存储，则是连接中断。
    fix: 先保存数据，然后检查磁盘（`smartctl`），或检查卷及其挂接状态。
  next:
    - node: 'lsblk'
      en: which disks and volumes are there
      zh: 现有的磁盘和卷
  samples:
    - 'blk_update_request: I/O error, dev sda, sector 2048000 op 0x0:(READ)'
    - 'stat /var/lib: input/output error'

- id: kernel-readonly-remount
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'EXT4-fs ({device}): Remounting filesystem read-only'
    - 'Remounting filesystem read-only'
    - 'Aborting journal on device {device}'
    - 'Filesystem has been shut down due to log error'
    - 'Corruption of in-memory data detected. Shutting down filesystem'
    - 'Corruption of in-memory data … Shutting down filesystem'
    - 'Please unmount the filesystem and rectify the problem'
  en:
    title: a file system was switched to read-only to protect its data, after an error of its disk
    why: Every write there now fails. The lines before name the error of the disk.
    fix: Save the data, drain the node and check the disk. Repair the file system unmounted (`fsck`, `xfs_repair`), then reboot.
  zh:
    title: 磁盘出错后，文件系统被切换为只读以保护数据
    why: 所有写入都会失败。前面的日志会指出磁盘错误。
    fix: 保存数据，排空节点并检查磁盘；卸载后修复文件系统（`fsck`、`xfs_repair`），然后重启。
  next:
    - node: 'grep '' ro,'' /proc/mounts'
      en: what is mounted read-only
      zh: 以只读方式挂载的内容
  samples:
    - 'EXT4-fs (sda1): Remounting filesystem read-only'

- id: kernel-filesystem-error
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'EXT4-fs error (device {device}): {reason...}'
    - 'XFS ({device}): Metadata corruption detected'
    - 'XFS ({device}): Metadata I/O error'
    - 'XFS ({device}): log I/O error'
    - 'EXT4-fs warning (device {device}): {reason...}'
    - 'BTRFS error (device {device}): {reason...}'
    - 'BTRFS: error (device {device}) in {reason...}'
  en:
    title: the file system on {device} is damaged, or its disk does not answer
    why: Often the consequence of a power cut or a failing disk. It may become read-only at any time.
    fix: Save the data, unmount it and check it with `fsck` or `xfs_repair`.
  zh:
    title: '{device} 上的文件系统已损坏，或其磁盘没有应答'
    why: 多半由断电或磁盘故障引起；它随时可能变为只读。
    fix: 保存数据，卸载后用 `fsck` 或 `xfs_repair` 检查。
  next:
    - node: 'lsblk -f'
      en: which file system it is
      zh: 是哪个文件系统
  samples:
    - 'EXT4-fs error (device sda1): ext4_lookup:1785: inode #131: comm kubelet: deleted inode referenced: 4711'

- id: kernel-disk-timeout
  severity: warning
  role: cause
  speakers: any
  patterns:
    - '{device}: I/O {tag} QID {queue} timeout'
    - '{device}: controller is down; will reset'
    - '{device}: exception Emask'
    - '{device}: hard resetting link'
    - '{device}: failed command: {command}'
    - 'tag#{tag} FAILED Result: hostbyte'
  en:
    title: the disk {device|of this machine} does not answer in time, and the kernel resets it
    why: A failing disk or cable, an overloaded volume, or a virtual disk whose host is busy.
    fix: Check the disk (`smartctl`) or the limits of the cloud volume.
  zh:
    title: 磁盘 {device|（见该行）} 没有及时应答，内核正在重置它
    why: 可能是磁盘或线缆故障、卷过载，或虚拟磁盘的宿主机繁忙。
    fix: 检查磁盘（`smartctl`）或云硬盘的性能上限。
  next:
    - node: 'cat /proc/pressure/io'
      en: how much time is lost waiting for disks
      zh: 等待磁盘所耗的时间
  samples:
    - 'nvme nvme0: I/O 12 QID 3 timeout, aborting'

- id: kernel-nfs-not-responding
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'nfs: server {server} not responding, still trying'
    - 'nfs: server {server} not responding, timed out'
    - 'CIFS VFS: Server {server} has not responded'
    - 'libceph: {server} connect error'
  en:
    title: the file server {server} does not answer; whoever uses its volume hangs
    why: Processes that touch the mount wait without end and cannot be killed; their pods stay Terminating.
    fix: Bring the file server or the network to it back. The processes then go on by themselves.
  zh:
    title: 文件服务器 {server} 没有应答，使用其卷的进程会卡住
    why: 访问该挂载点的进程会一直等待且无法终止，其 Pod 停留在 Terminating。
    fix: 恢复文件服务器或通往它的网络，进程随后会自动继续。
  next:
    - node: 'grep -e '' nfs'' -e '' cifs'' -e '' ceph'' /proc/mounts'
      en: what is mounted from there
      zh: 从那里挂载的内容
  samples:
    - 'nfs: server 10.0.0.40 not responding, still trying'

# The kernel: network.

- id: conntrack-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'nf_conntrack: table full, dropping packet'
    - 'table full, dropping packet'
  en:
    title: the node's table of connections is full; new connections are dropped
    why: Many short connections, or a flood of DNS queries, fill the table.
    fix: 'Raise net.netfilter.nf_conntrack_max (kube-proxy: conntrack.maxPerCore), and find who opens so many connections.'
  zh:
    title: 节点的连接跟踪表已满，新连接被丢弃
    why: 大量短连接或 DNS 查询会占满该表。
    fix: 调高 net.netfilter.nf_conntrack_max（kube-proxy：conntrack.maxPerCore），并找出打开大量连接的程序。
  next:
    - node: 'sysctl net.netfilter.nf_conntrack_count net.netfilter.nf_conntrack_max'
      en: entries in use, and the limit
      zh: 已用条目和上限
  samples:
    - 'nf_conntrack: nf_conntrack: table full, dropping packet'

- id: kernel-neighbour-table
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'neighbor table overflow'
    - 'neighbour table overflow'
    - 'arp_cache: neighbor table overflow'
  en:
    title: the node's ARP table is full, so some addresses cannot be reached
    why: Large flat pod networks have more neighbours than the kernel remembers by default (1,024).
    fix: Raise net.ipv4.neigh.default.gc_thresh1, 2 and 3 with sysctl.
  zh:
    title: 节点的 ARP 表已满，部分地址无法访问
    why: 大型扁平 Pod 网络的邻居数超过内核默认能记录的数量（1024）。
    fix: 用 sysctl 调高 net.ipv4.neigh.default.gc_thresh1、2 和 3。
  next:
    - node: 'sysctl net.ipv4.neigh.default.gc_thresh3'
      en: the limit
      zh: 上限
  samples:
    - 'neighbour: arp_cache: neighbor table overflow!'

- id: kernel-syn-flood
  severity: info
  role: cause
  speakers: any
  patterns:
    - 'Possible SYN flooding on port {port}. Sending cookies'
    - 'Possible SYN flooding on port {port}. Dropping request'
  en:
    title: more connections arrive at port {port} than the program accepts
    why: 'Rarely an attack: mostly the program is slow, or its queue of waiting connections is short.'
    fix: See whether the program behind port {port} is overloaded. Raise its backlog and net.core.somaxconn.
  zh:
    title: 到达端口 {port} 的连接数超过程序的处理能力
    why: 很少是攻击，多半是程序过慢或等待队列过短。
    fix: 检查端口 {port} 背后的程序是否过载；调高其 backlog 和 net.core.somaxconn。
  samples:
    - 'TCP: request_sock_TCP: Possible SYN flooding on port 8080. Sending cookies. Check SNMP counters.'

- id: kernel-tcp-memory
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'TCP: out of memory -- consider tuning tcp_mem'
    - 'TCP: too many orphaned sockets'
  en:
    title: the node has no memory left for network connections
    why: Too many connections are open, or some programs do not read what they receive.
    fix: Find who holds most connections; raise net.ipv4.tcp_mem if they are all needed.
  zh:
    title: 节点已没有可用于网络连接的内存
    why: 打开的连接过多，或某些程序没有读取收到的数据。
    fix: 找出占用连接最多的程序；如果都有必要，调高 net.ipv4.tcp_mem。
  next:
    - node: 'ss -s'
      en: how many connections are open
      zh: 打开的连接数
  samples:
    - 'TCP: out of memory -- consider tuning tcp_mem'

- id: kernel-link-down
  severity: critical
  role: cause
  speakers: any
  patterns:
    - '{device}: Link is Down'
    - '{device}: NIC Link is Down'
    - '{device}: Lost carrier'
    - '{device}: link is not ready … carrier lost'
    - '{device}: carrier lost'
  unless: ['veth', 'cali']
  en:
    title: the network card {device} has lost its link
    why: If this is the node's main interface, the node becomes NotReady.
    fix: Check cable and switch, or the network of the virtual machine.
  zh:
    title: 网卡 {device} 的链路已断开
    why: 如果这是节点的主网卡，节点会变为 NotReady。
    fix: 检查网线和交换机，或虚拟机的网络。
  next:
    - node: 'ip -br link'
      en: the state of each interface
      zh: 各网卡的状态
  samples:
    - 'e1000e 0000:00:1f.6 eth0: NIC Link is Down'

- id: kernel-nic-hangs
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'NETDEV WATCHDOG: {device} {rest...} transmit queue'
    - 'Detected Tx Unit Hang'
    - '{device}: Reset adapter unexpectedly'
  en:
    title: the network card hangs, so packets are lost until it is reset
    why: Usually a fault of the driver, often together with hardware offloading on Intel cards.
    fix: Update kernel and driver. As a stopgap turn off offloading with `ethtool -K`.
  zh:
    title: 网卡卡死，重置之前会丢失数据包
    why: 多半是驱动缺陷，在 Intel 网卡上常与硬件卸载有关。
    fix: 更新内核和驱动；临时办法是用 `ethtool -K` 关闭卸载功能。
  next:
    - node: 'ip -s link'
      en: errors of each interface
      zh: 各网卡的错误计数
  samples:
    - 'e1000e 0000:00:1f.6 eth0: Detected Hardware Unit Hang: Detected Tx Unit Hang'

- id: kernel-unregister-netdevice
  severity: warning
  role: cause
  speakers: any
  patterns: 'unregister_netdevice: waiting for {device} to become free'
  en:
    title: the kernel cannot remove a network interface of a pod that has ended
    why: If the line comes again and again, new pods on this node hang without a network.
    fix: If it stops after some seconds, nothing is wrong. Otherwise drain and reboot the node, and update its kernel.
  zh:
    title: 内核无法移除已结束 Pod 的网络接口
    why: 如果该行反复出现，节点上的新 Pod 会因没有网络而卡住。
    fix: 如果几秒后消失，则没有问题；否则排空并重启节点，并更新内核。
  samples:
    - 'unregister_netdevice: waiting for lo to become free. Usage count = 1'

- id: kernel-noise
  severity: harmless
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
    - 'overlayfs: missing ''lowerdir'''
    - 'oom_reaper: reaped process'
    - 'cgroup: cgroup2: unknown option'
    - 'audit: type='
  unless: ['carrier lost']
  en:
    title: 'harmless: the kernel notes that interfaces of pods come and go'
    why: Each pod has a virtual network card, which appears and disappears with it.
    fix: Nothing to do.
  zh:
    title: 无害：内核记录 Pod 的网络接口创建和移除
    why: 每个 Pod 都有一个虚拟网卡，随 Pod 出现和消失。
    fix: 无需处理。
  samples:
    - 'cni0: port 3(veth1a2b3c4d) entered disabled state'

# The clock.

- id: clock-not-synchronised
  severity: warning
  role: cause
  speakers: any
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
    title: this machine's clock is not synchronised
    why: A wrong clock makes certificates and tokens invalid and puts events in the wrong order.
    fix: Allow UDP port 123 to the time servers, or name reachable ones in /etc/chrony.conf or /etc/systemd/timesyncd.conf.
  zh:
    title: 本机时钟没有同步
    why: 时钟有误会使证书和令牌失效，并打乱事件顺序。
    fix: 放行通往时间服务器的 UDP 123 端口，或在 /etc/chrony.conf 或 /etc/systemd/timesyncd.conf 中配置可达的服务器。
  next:
    - node: 'timedatectl'
      en: whether the clock is right and synchronised
      zh: 时钟是否准确并已同步
  samples:
    - 'chronyd[812]: Can''t synchronise: no selectable sources'

- id: own-host-name-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'listen tcp: lookup {host} on … no such host'
    - 'listen tcp: lookup {host}: no such host'
  en:
    title: the machine cannot resolve its own name {host}
    why: The program wants to listen under this name, which is neither in /etc/hosts nor in DNS.
    fix: 'Add a line to /etc/hosts: the address of this machine, then {host}.'
  zh:
    title: 本机无法解析自己的主机名 {host}
    why: 程序要在该名称对应的地址上监听，但它既不在 /etc/hosts 中，也不在 DNS 中。
    fix: 在 /etc/hosts 中添加一行：本机的地址，然后是 {host}。
  next:
    - node: cat /etc/hosts
      en: which names are entered
      zh: 已写入的名称
  samples:
    - 'Failed to run CRI service: stream server error: listen tcp: lookup node-1 on 10.0.0.2:53: no such host'

# Further faults of nodes.

- id: inotify-limit
  severity: critical
  role: cause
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
    title: the node has used up its inotify instances or watches
    why: Neither disk nor file handles are the problem, but the kernel limits fs.inotify.max_user_instances and max_user_watches.
    fix: Raise both with sysctl, for instance to 8192 and 524288, and keep them in /etc/sysctl.d. Then restart what failed.
  zh:
    title: 节点的 inotify 实例或监视数已用尽
    why: 问题不在磁盘或文件句柄，而在内核限制 fs.inotify.max_user_instances 和 max_user_watches。
    fix: 用 sysctl 调高两者，例如设为 8192 和 524288，并写入 /etc/sysctl.d，然后重启失败的程序。
  next:
    - node: 'sysctl fs.inotify'
      en: the limits in force
      zh: 当前的限制
  samples:
    - 'failed to run Kubelet: inotify_init: too many open files'

- id: node-host-ip-unknown
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'host IP unknown; known addresses: [{addresses...}]'
    - 'host IP unknown; known addresses: []'
  en:
    title: the pod's node has no address in the cluster, so the pod cannot start
    why: With an external cloud provider the address is missing until the cloud-controller-manager has set up the node.
    fix: Make the cloud-controller-manager run, or set --node-ip for the kubelet.
  zh:
    title: Pod 所在节点在集群中没有 IP 地址，Pod 因此无法启动
    why: 使用外部云驱动时，在云控制器管理器初始化节点之前没有该地址。
    fix: 让云控制器管理器运行起来，或为 kubelet 设置 --node-ip。
  next:
    - run: 'kubectl get nodes -o wide'
      en: whether the nodes have an INTERNAL-IP
      zh: 节点是否有 INTERNAL-IP
  samples:
    - 'Error: host IP unknown; known addresses: []'

- id: kubelet-root-cgroup
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns: 'root container [{group}] doesn''t exist'
  en:
    title: the kubelet does not find the node's control groups (cgroups)
    why: They were not set up again after a restart, a controller is disabled in the kernel, or kubelet and runtime use different cgroup drivers.
    fix: Compare the cgroup drivers, then restart the node.
  zh:
    title: kubelet 找不到节点的 cgroup
    why: 重启后没有重新建立、内核禁用了某个控制器，或 kubelet 与容器运行时的 cgroup 驱动不一致。
    fix: 先核对两者的 cgroup 驱动，然后重启节点。
  next:
    - node: 'cat /sys/fs/cgroup/cgroup.controllers; grep -i cgroup /var/lib/kubelet/config.yaml'
      en: which controllers there are, and the driver of the kubelet
      zh: 可用的控制器，以及 kubelet 的驱动
  samples:
    - 'root container [kubepods] doesn''t exist'
- id: systemd-exited
  severity: critical
  role: outcome
  speakers: any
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
  unless: ['status=15/TERM', 'status=0/SUCCESS']
  en:
    title: the service {unit} exited with an error
    why: systemd only reports that it failed; the reason is in the log of the service, or of one that it needs.
    fix: Read that log and correct the first error in it.
  zh:
    title: 服务 {unit} 因错误退出
    why: systemd 只报告失败；原因在该服务或其依赖服务的日志中。
    fix: 查看日志并修正其中的第一个错误。
  next:
    - node: 'journalctl -u {unit} -n 50 --no-pager'
      en: its last lines
      zh: 最近的日志
  samples:
    - 'containerd.service: Main process exited, code=exited, status=1/FAILURE'

- id: kernel-segfault
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'segfault at {address} ip {ip} sp {sp} error {code} in {library}'
    - 'segfault at {address} ip'
    - 'traps: … general protection'
  en:
    title: 'a program crashed: it touched memory that is not its own'
    why: A bug in it or in {library|a library}, or a library that does not fit.
    fix: Update the program or its image. If many different programs crash on this machine only, test its memory.
  zh:
    title: 某个程序崩溃：它访问了不属于自己的内存
    why: 程序或 {library|某个库}存在缺陷，或库版本不匹配。
    fix: 更新程序或其镜像；如果只有这台主机上的多个程序崩溃，检测其内存。
  next:
    - run: 'kubectl get pods -A'
      en: which pod restarted
      zh: 哪个 Pod 重启过
  samples:
    - 'worker[23711]: segfault at 0 ip 00007f3c2a1b4c52 sp 00007ffd4a6f6e30 error 4 in libc.so.6[7f3c2a128000+195000]'

- id: kernel-disk-full-node
  severity: critical
  role: generic
  speakers: any
  pull_failure: disk
  superseded_by: etcd-nospace-alarm
  programs: [kubelet, containerd, crio, dockerd, systemd, etcd, k3s, rke2]
  patterns: 'no space left on device'
  en:
    title: a disk of this node is full
    why: Images, container logs, emptyDir volumes or other files took the last space (or the last inodes).
    fix: Find the largest directories and clean them up, or enlarge the disk before pods are evicted.
  zh:
    title: 该节点的磁盘已满
    why: 镜像、容器日志、emptyDir 卷或其他文件占满了空间（或 inode）。
    fix: 找出最大的目录并清理，或在 Pod 被驱逐之前扩容磁盘。
  next:
    - node: 'df -h; df -i'
      en: which file system is full, by space and by inodes
      zh: 哪个文件系统已满（空间和 inode）
  samples:
    - 'write /var/lib/kubelet/pods/0f7a/volumes/x: no space left on device'

- id: filesystem-full
  severity: warning
  role: cause
  speakers: any
  programs: [df]
  requires_program: true
  patterns:
    - 'df: {path} has used {share} of its {what}'
  en:
    title: '{path} has used {share} of its {what}'
    why: By default the kubelet evicts pods when less than 10 % is free. With nothing left programs cannot write, and etcd and the kubelet stop.
    fix: Find the largest directories there and clean them up, or enlarge the disk.
  zh:
    title: '{path} 的 {what} 已用 {share}'
    why: 默认情况下，可用空间低于 10% 时 kubelet 会驱逐 Pod；空间耗尽后程序无法写入，etcd 和 kubelet 会停止。
    fix: 找出其中最大的目录并清理，或扩容磁盘。
  next:
    - node: 'du -xhd1 {path} | sort -h | tail'
      en: the largest directories
      zh: 最大的目录
  samples:
    - 'df: /var/lib/etcd has used 100% of its space'
    - 'df: / has used 97% of its inodes'

- id: etcd-manifest-missing
  severity: warning
  role: cause
  speakers: any
  tags: [blocks-api]
  programs: [ls]
  requires_program: true
  superseded_by: etcd-member-missing
  patterns: 'ls: kube-apiserver.yaml is there, etcd.yaml is not'
  en:
    title: this host has no manifest for etcd
    why: The kubelet starts etcd from `/etc/kubernetes/manifests/etcd.yaml`. The directory has that of the API server, but not this one. With an external etcd that is as it should be.
    fix: Find out who moved or deleted the file, and put it back from a backup; the kubelet then starts the member.
  zh:
    title: 这台主机上没有 etcd 的清单文件
    why: kubelet 根据 `/etc/kubernetes/manifests/etcd.yaml` 启动 etcd。该目录中有 API 服务器的清单，却没有这一份。如果使用外部 etcd，则属正常。
    fix: 查明是谁移走或删除了该文件，从备份恢复；kubelet 随后会启动该成员。
  next:
    - node: 'ls -l /etc/kubernetes /var/lib/etcd'
      en: whether the file was moved, and whether the data is there
      zh: 文件是否被移走，数据是否还在
  samples:
    - 'ls: kube-apiserver.yaml is there, etcd.yaml is not'

- id: node-problem-detector
  severity: warning
  role: wrapper
  speakers: any
  patterns:
    - 'Node condition {condition} is now: True, reason: {reason}, message: "{message...}"'
    - 'Node condition {condition} is now: True, reason: {reason}'
  en:
    title: 'the node reports a problem: {reason}'
    why: 'The node-problem-detector has found it in the machine''s log: {message|see its conditions}.'
    fix: Look at the machine's kernel log; drain the node before you repair it.
  zh:
    title: 节点报告了问题：{reason}
    why: 由 node-problem-detector 从主机日志中发现：{message|见该状况}。
    fix: 查看主机的内核日志；修复之前先排空节点。
  next:
    - node: 'journalctl -k -n 100 --no-pager'
      en: what the kernel says
      zh: 内核日志
  samples:
    - 'Node condition ReadonlyFilesystem is now: True, reason: FilesystemIsReadOnly, message: "Remounting filesystem read-only"'

- id: node-lease-normal
  severity: harmless
  role: noise
  speakers: any
  matches_info: true
  patterns:
    - 'Fast updating node status as it just became ready'
    - 'Successfully registered node'
    - 'Attempting to register node'
    - 'Node was previously registered'
  samples:
    - '"Fast updating node status as it just became ready"'

- id: cri-dockerd-network
  severity: critical
  role: cause
  speakers: any
  signal: node-cni-not-initialised
  superseded_by: [node-cni-not-initialised, cni-none-detected, coredns-pending-no-cni, cni-agent-missing-on-node, cni-agent-crashloop-blast, api-asked-at-localhost]
  patterns:
    - 'docker: network plugin is not ready: cni config uninitialized'
    - 'Couldn''t initialize network plugin'
  en:
    title: no network plugin has configured this node yet
    why: Either no network plugin is installed, or its pod cannot start on this node.
    fix: Install one network plugin, and see that its pod runs on this node.
  zh:
    title: 该节点上还没有网络插件的配置
    why: 要么没有安装网络插件，要么其 Pod 无法在该节点上启动。
    fix: 安装一种网络插件，并确认其 Pod 在该节点上运行。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether a network plugin runs on that node
      zh: 该节点上是否运行网络插件
  samples:
    - 'container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady message:docker: network plugin is not ready: cni config uninitialized'

- id: cgroup-create-failed
  severity: critical
  role: wrapper
  speakers: any
  patterns:
    - 'Failed to start transient scope unit: {reason...}'
    - 'failed to create cgroup: {reason...}'
    - 'cannot enter cgroupv2 "{path}" with domain controllers -- it is in an invalid state'
    - 'Failed to ensure that the pod: … cgroups exist and are correctly applied: {reason...}'
    - 'failed to ensure that the pod: … cgroups exist and are correctly applied: {reason...}'
  en:
    title: 'the node cannot create the cgroup of a pod: {reason|the kernel refuses}'
    why: '`unit already exists` is left over from an earlier container.'
    fix: Drain and reboot the node.
  zh:
    title: 节点无法为 Pod 创建 cgroup：{reason|被内核拒绝}
    why: '`unit already exists` 是先前容器的残留。'
    fix: 排空并重启节点。
  samples:
    - 'failed to create cgroup: unable to start unit "kubepods-pod0f7a.slice": Unit kubepods-pod0f7a.slice already exists'

- id: cgroups-used-up
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'mkdir /sys/fs/cgroup/{path}: no space left on device'
    - 'mkdir /sys/fs/cgroup/memory/{path}: cannot allocate memory'
    - 'cgroups exist and are correctly applied: … mkdir /sys/fs/cgroup/{path}: no space left on device'
    - 'cgroups exist and are correctly applied: … mkdir /sys/fs/cgroup/memory/{path}: cannot allocate memory'
  en:
    title: 'the kernel cannot create more cgroups on this node: an old kernel leaks them'
    why: Neither the disk nor the memory is full.
    fix: Drain and reboot the node, which frees them. Then update the kernel, or boot this one with `cgroup.memory=nokmem`.
  zh:
    title: 节点内核无法再创建 cgroup：旧内核存在 cgroup 泄漏
    why: 磁盘和内存都没有用尽。
    fix: 排空并重启节点即可释放；之后升级内核，或以启动参数 `cgroup.memory=nokmem` 启动当前内核。
  next:
    - node: cat /proc/cgroups
      en: 'num_cgroups of memory: tens of thousands is a leak'
      zh: memory 一行的 num_cgroups：数以万计表示泄漏
  samples:
    - 'mkdir /sys/fs/cgroup/memory/kubepods/burstable/pod0f7a: no space left on device'
    - 'failed to ensure that the pod: 0f7a cgroups exist and are correctly applied: failed to create container for [kubepods besteffort pod0f7a] : mkdir /sys/fs/cgroup/memory/kubepods/besteffort/pod0f7a: cannot allocate memory'

- id: cpu-manager-state
  severity: critical
  role: cause
  speakers: any
  fatal: true
  patterns:
    - 'start cpu manager error: could not restore state from checkpoint: {reason...}'
    - 'could not restore state from checkpoint: {reason...}'
    - 'configured policy "{new}" differs from state checkpoint policy "{old}"'
    - '[cpumanager] could not initialize checkpoint manager'
  en:
    title: 'the kubelet does not start: its saved CPU or memory assignment does not fit the new settings'
    why: The policy of the CPU or memory manager, or the number of CPUs, has changed since the file was written.
    fix: Drain the node, stop the kubelet, remove /var/lib/kubelet/cpu_manager_state (or memory_manager_state) and start it again.
  zh:
    title: kubelet 无法启动：保存的 CPU 或内存分配状态与新配置不符
    why: 写入该文件之后，CPU 或内存管理器的策略或 CPU 数量发生了变化。
    fix: 排空节点，停止 kubelet，删除 /var/lib/kubelet/cpu_manager_state（或 memory_manager_state），然后重新启动。
  samples:
    - 'start cpu manager error: could not restore state from checkpoint: configured policy "static" differs from state checkpoint policy "none", please drain this node and delete the CPU manager checkpoint file "/var/lib/kubelet/cpu_manager_state" before restarting Kubelet'

- id: kubelet-port-used
  severity: critical
  role: cause
  speakers: [node, tool, installer]
  fatal: true
  patterns:
    - 'Failed to listen and serve … listen tcp {address}: bind: address already in use'
    - 'listen tcp 0.0.0.0:10250: bind: address already'
    - 'listen tcp 127.0.0.1:10248: bind: address already'
  en:
    title: another kubelet already runs on this machine
    why: 'Port {address|10250} is taken: an old process, or k3s or MicroK8s beside a kubeadm installation.'
    fix: Find the process with `ss -ltnp` and decide for one of the two.
  zh:
    title: 本机已有另一个 kubelet 在运行
    why: 端口 {address|10250} 已被占用：可能是旧进程，或 k3s、MicroK8s 与 kubeadm 安装并存。
    fix: 用 `ss -ltnp` 找出该进程，二者只保留其一。
  next:
    - node: 'ss -ltnp'
      en: which process has the port
      zh: 哪个进程占用了端口
  samples:
    - '"Failed to listen and serve" err="listen tcp 0.0.0.0:10250: bind: address already in use"'

- id: kubelet-device-plugin
  severity: info
  role: state
  speakers: any
  patterns:
    - 'no registered device plugin'
    - 'Unable to register device plugin'
    - 'Unable to connect to device plugin client'
    - 'Endpoint is stopped … device'
    - 'listAndWatch ended unexpectedly for device plugin'
  en:
    title: a device plugin has left the kubelet, so its devices (GPU, network) cannot be assigned
    why: After a restart of the kubelet plugins have to register again; old ones do not notice it.
    fix: Restart the plugin's pod on this node if the devices stay missing.
  zh:
    title: 某个设备插件与 kubelet 断开，其设备（GPU、网卡）暂时无法分配
    why: kubelet 重启后，插件需要重新注册，旧版插件不会察觉。
    fix: 如果设备一直缺失，重启该节点上的插件 Pod。
  next:
    - run: 'kubectl get pods -A -o wide'
      en: whether the plugin runs on that node
      zh: 插件是否在该节点上运行
  samples:
    - 'listAndWatch ended unexpectedly for device plugin nvidia.com/gpu with error rpc error: code = Unavailable desc = error reading from server: EOF'

# Still more of nodes.

- id: node-no-processes
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'fork/exec {program}: resource temporarily unavailable'
    - 'fork/exec {program}: cannot allocate memory'
    - 'runtime: failed to create new OS thread'
    - 'cannot fork: Resource temporarily unavailable'
    - 'fork: retry: Resource temporarily unavailable'
  en:
    title: no further process or thread can be started
    why: The limit of process ids of the container or the node is reached, or its memory is used up.
    fix: Find the program that leaves processes or threads behind, and restart it. Raise podPidsLimit only if it truly needs that many.
  zh:
    title: 无法再启动新的进程或线程
    why: 容器或节点的进程数已达上限，或内存已用尽。
    fix: 找出遗留大量进程或线程的程序并重启；只有确有需要时才调高 podPidsLimit。
  next:
    - node: 'ps -eo nlwp,pid,cmd --sort=-nlwp | head'
      en: which processes have most threads
      zh: 线程最多的进程
  samples:
    - 'fork/exec /usr/bin/runc: resource temporarily unavailable'

- id: kubelet-container-manager
  severity: critical
  role: wrapper
  speakers: any
  fatal: true
  superseded_by: [kubelet-swap-on, kubelet-cgroup-driver-mismatch]
  patterns:
    - 'Failed to start ContainerManager … err="{reason...}'
    - 'failed to start ContainerManager {reason...}'
    - 'failed to initialize top level QOS containers'
  en:
    title: 'the kubelet cannot set up its cgroups and ends: {reason|no cgroup for pods}'
    why: Often kubelet and runtime use different cgroup drivers, or remains of an older run are in the way.
    fix: Make both use systemd, and reboot the node if the message stays.
  zh:
    title: kubelet 无法建立 cgroup 并退出：{reason|没有用于 Pod 的 cgroup}
    why: 多半是 kubelet 与运行时的 cgroup 驱动不一致，或旧的残留造成阻碍。
    fix: 将两者都设为 systemd；如果仍然报错，重启节点。
  next:
    - node: 'journalctl -u kubelet -n 50 --no-pager'
      en: its last lines
      zh: 最近的日志
  samples:
    - '"Failed to start ContainerManager" err="failed to initialize top level QOS containers: root container [kubelet kubepods] doesn''t exist"'

- id: node-slow-start
  severity: warning
  role: state
  speakers: any
  patterns: 'Node not becoming ready in time after startup'
  en:
    title: the node is still not Ready minutes after its kubelet started
    why: Mostly the pod network is missing, or the runtime does not answer.
    fix: 'Read the Ready condition of the node: its message names the reason.'
  zh:
    title: kubelet 启动数分钟后，节点仍未就绪
    why: 多半是缺少 Pod 网络，或运行时没有应答。
    fix: 查看节点的 Ready 状况，其中的消息会说明原因。
  next:
    - run: 'kubectl get nodes'
      en: which nodes are NotReady
      zh: 哪些节点处于 NotReady
  samples:
    - '"Node not becoming ready in time after startup"'

- id: address-not-here
  severity: critical
  role: generic
  speakers: any
  patterns:
    - 'listen tcp {address}: bind: cannot assign requested address'
    - 'listen udp {address}: bind: cannot assign requested address'
  en:
    title: this machine does not have the address {address}, on which the program should listen
    why: The configuration was copied from another host, or the machine has got a new IP.
    fix: Write an address that the machine has, or 0.0.0.0, into the program's configuration.
  zh:
    title: 本机没有程序要监听的地址 {address}
    why: 配置从其他主机复制而来，或本机更换了 IP。
    fix: 在程序的配置中写入本机拥有的地址，或 0.0.0.0。
  next:
    - node: 'ip -br address'
      en: the addresses that the machine has
      zh: 本机的地址
  samples:
    - 'listen tcp 10.0.0.12:2380: bind: cannot assign requested address'

- id: kernel-raid-failure
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'Disk failure on {device}, disabling device'
    - 'md/raid1:{array}: Disk failure on {device}, disabling device'
    - 'md/raid:{array}: Disk failure on {device}, disabling device'
  en:
    title: the disk {device} of the RAID has failed
    why: The array goes on without it, but the next failure loses data.
    fix: Replace the disk and let the array rebuild. Save the data first.
  zh:
    title: RAID 中的磁盘 {device} 已损坏
    why: 阵列仍可继续工作，但再损坏一块就会丢失数据。
    fix: 先保存数据，然后更换磁盘并重建阵列。
  next:
    - node: 'cat /proc/mdstat'
      en: the state of the arrays
      zh: 阵列状态
  samples:
    - 'md/raid1:md0: Disk failure on sdb1, disabling device.'

- id: kernel-thin-pool-full
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'device-mapper: thin: {device}: switching pool to out-of-data-space'
    - 'device-mapper: thin: {device}: no free data space available'
    - 'reached low water mark for data device: sending event'
  en:
    title: the LVM thin pool of this node is full
    why: All volumes in it (containers of Docker with devicemapper, or local volumes) can no longer write.
    fix: Extend the pool with `lvextend`, or remove volumes and images that nobody needs.
  zh:
    title: 该节点的 LVM 精简池已满
    why: 其中的所有卷（使用 devicemapper 的 Docker 容器，或本地卷）都无法继续写入。
    fix: 用 `lvextend` 扩展该池，或删除不再需要的卷和镜像。
  next:
    - node: 'lvs'
      en: how full the pool is
      zh: 该池的使用率
  samples:
    - 'device-mapper: thin: 253:2: switching pool to out-of-data-space (queue IO) mode'

- id: kernel-apparmor
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'apparmor="DENIED" operation="{operation}" … name="{file}"'
    - 'apparmor="DENIED" operation="{operation}"'
  en:
    title: AppArmor on this node forbids a program the operation {operation}
    why: The program only sees "permission denied".
    fix: Use a profile that allows what the program needs, named in the pod's securityContext.appArmorProfile.
  zh:
    title: 该节点上的 AppArmor 阻止了程序的 {operation} 操作
    why: 程序只会看到 “permission denied”。
    fix: 在 Pod 的 securityContext.appArmorProfile 中指定允许所需操作的配置文件。
  samples:
    - 'audit: type=1400 audit(1762070950.123:42): apparmor="DENIED" operation="open" profile="cri-containerd.apparmor.d" name="/proc/kcore" pid=4711 comm="cat"'

- id: kernel-selinux
  severity: warning
  role: cause
  speakers: any
  matches_info: true
  patterns:
    - 'avc: denied { {access...} } for'
    - 'SELinux is preventing {program} from {what...}'
  en:
    title: SELinux on this node forbids {program|a program} to access a file
    why: Usually a host directory lacks the label that containers may use.
    fix: Label the directory (`chcon -Rt container_file_t`, or :z with Docker and Podman). For k3s and RKE2 themselves install the package k3s-selinux or rke2-selinux. Do not switch SELinux off.
  zh:
    title: 该节点上的 SELinux 阻止 {program|程序} 访问文件
    why: 多半是主机目录缺少容器可用的标签。
    fix: 为目录设置标签（`chcon -Rt container_file_t`，或在 Docker、Podman 中使用 :z）；k3s 和 RKE2 自身需要安装 k3s-selinux 或 rke2-selinux 软件包。不要关闭 SELinux。
  next:
    - node: 'ausearch -m avc -ts recent'
      en: what was refused
      zh: 被拒绝的操作
  samples:
    - 'SELinux is preventing /usr/bin/nginx from read access on the file index.html.'

- id: nodes-did-not-join
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'Instances failed to join the kubernetes cluster'
    - 'NodeCreationFailure: {reason...}'
    - 'have registered; cluster may be unhealthy'
    - 'VMExtensionProvisioningError: {reason...}'
    - 'have registered; this is likely due to the Nodes failing to start correctly'
    - 'Node failed to report startup in'
  en:
    title: the cloud started the machines, but they did not join the cluster
    why: They do not reach the API server or the registry (route, NAT gateway, security group, DNS), or their role may not join.
    fix: Check the way out of their subnet and the role's permissions. The log of the kubelet on one of them names the reason.
  zh:
    title: 云平台已启动主机，但它们没有加入集群
    why: 主机无法访问 API 服务器或镜像仓库（路由、NAT 网关、安全组、DNS），或其角色无权加入。
    fix: 检查所在子网的出口和角色权限；其中一台主机上的 kubelet 日志会说明原因。
  next:
    - run: 'kubectl get nodes'
      en: which nodes have joined
      zh: 已加入的节点
  samples:
    - 'NodeCreationFailure: Instances failed to join the kubernetes cluster'

- id: directory-still-mounted
  severity: warning
  role: cause
  speakers: any
  patterns:
    - 'unlinkat {path}: device or resource busy'
    - 'Failed to unmount mounted directory in {where}: {path}'
    - 'errors while unmounting directories in "{where}": {reason...}'
  en:
    title: 'a directory cannot be cleared, because something is still mounted there: {path|see the line}'
    why: A process still uses the volume, or its storage does not answer. `kubeadm reset` goes on all the same and deletes what it finds below /var/lib/kubelet, files on a mounted volume too.
    fix: Stop the containers and unmount everything that is listed, before you delete or reset again. If unmounting hangs, restart the machine.
  zh:
    title: 目录无法清除，其中仍有挂载：{path|见该行}
    why: 仍有进程在使用该卷，或其存储没有应答。即使如此，`kubeadm reset` 仍会继续，并删除 /var/lib/kubelet 下的所有内容，包括已挂载卷中的文件。
    fix: 再次删除或重置之前，先停止容器并卸载列出的所有挂载。如果卸载卡住，重启主机。
  next:
    - node: findmnt -l -o TARGET,SOURCE
      en: what is still mounted
      zh: 仍存在的挂载
  samples:
    - 'Error: errors received during clean-up: [failed to delete /var/lib/k0s. err: unlinkat /var/lib/k0s/kubelet/pods/0f7a/volumes/kubernetes.io~projected/kube-api-access-x2x4z: device or resource busy]'
    - '[reset] Failed to unmount mounted directory in /var/lib/kubelet/: /var/lib/kubelet/pods/0f7a/volumes/kubernetes.io~csi/data/mount'

- id: aks-node-no-way-out
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'processing extension ''vmssCSE'' … exit status=50'
    - 'OutboundConnFailVMExtensionError'
  en:
    title: 'AKS could not set up the node: it has no way out to the internet'
    why: The script stops with 50 if the machine does not reach mcr.microsoft.com, from where the node's images come.
    fix: Check the network security group, the route table, the firewall and the DNS servers of its subnet. Then repeat the operation.
  zh:
    title: AKS 无法配置节点：该节点无法访问外网
    why: 主机无法访问 mcr.microsoft.com（节点镜像的来源）时，脚本以 50 退出。
    fix: 检查所在子网的网络安全组、路由表、防火墙和 DNS 服务器，然后重试该操作。
  samples:
    - 'VM has reported a failure when processing extension ''vmssCSE''. Error message: "Enable failed: failed to execute command: command terminated with exit status=50"'

- id: aks-node-no-api-server
  severity: critical
  role: cause
  speakers: any
  patterns:
    - 'processing extension ''vmssCSE'' … exit status=51'
    - 'processing extension ''vmssCSE'' … exit status=52'
    - 'processing extension ''vmssCSE'' … exit status=53'
    - 'K8SAPIServerConnFailVMExtensionError'
    - 'K8SAPIServerDNSLookupFailVMExtensionError'
  en:
    title: 'AKS could not set up the node: it does not reach the API server'
    why: 51 means that the connection is blocked; 52 and 53, that DNS does not know the server's name, often because own DNS servers do not see the private zone.
    fix: Open port 443 to the API server, or link the private DNS zone to the network of the DNS servers. Then repeat the operation.
  zh:
    title: AKS 无法配置节点：该节点无法访问 API 服务器
    why: 51 表示连接被拦截；52 和 53 表示 DNS 无法解析服务器名称，多半因为自建 DNS 服务器看不到专用区域。
    fix: 放行到 API 服务器的 443 端口，或把专用 DNS 区域链接到 DNS 服务器所在的网络，然后重试该操作。
  samples:
    - 'VM has reported a failure when processing extension ''vmssCSE''. Error message: "Enable failed: failed to execute command: command terminated with exit status=52"'

- id: aks-node-setup-failed
  severity: critical
  role: outcome
  speakers: any
  patterns:
    - 'processing extension ''vmssCSE'' … exit status={status}'
    - 'Provisioning of VM extension vmssCSE has timed out'
  en:
    title: 'AKS could not set up the node: its script ended with {status|a time-out}'
    why: A number names the step that failed. 34, for instance, means that the kubelet did not start.
    fix: Look it up among Microsoft's error codes of the vmssCSE extension, or read /var/log/azure/cluster-provision.log on the machine.
  zh:
    title: AKS 无法配置节点：脚本退出状态：{status|超时}
    why: 数字表示失败的步骤，例如 34 表示 kubelet 没有启动。
    fix: 在微软的 vmssCSE 扩展错误代码中查找该数字，或查看主机上的 /var/log/azure/cluster-provision.log。
  samples:
    - 'VM has reported a failure when processing extension ''vmssCSE'' (publisher ''Microsoft.Azure.Extensions'' and type ''CustomScript''). Error message: ''Enable failed: failed to execute command: command terminated with exit status=34'

- id: journal-damaged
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
    title: 'harmless: the machine tidies up after a restart'
    why: After a hard shutdown journals and file systems are checked and go on.
    fix: Nothing to do.
  zh:
    title: 无害：主机在重启后进行清理
    why: 非正常关机后，日志和文件系统会自动检查并恢复使用。
    fix: 无需处理。
  samples:
    - 'systemd-journald[312]: File /var/log/journal/0f7a/system.journal corrupted or uncleanly shut down, renaming and replacing.'
