# Flags of the kubelet. Most are set in its configuration file today. The keys are described in crates/codegen/src/flags.rs.

- name: config
  en: The main configuration file; kubeadm uses `/var/lib/kubelet/config.yaml`.
  zh: 写有大部分配置的文件；kubeadm 放在 `/var/lib/kubelet/config.yaml`。
- name: bootstrap-kubeconfig
  en: The credentials used to join the cluster until the kubelet has its own certificate.
  zh: 加入集群时使用的凭据，直到取得自己的证书为止。
- name: node-ip
  en: The node's IP address in the cluster. Set this if the machine has several.
  zh: 节点在集群中使用的 IP；机器有多个地址时需要指定。
- name: hostname-override
  en: The node name, if it differs from the hostname.
  zh: 节点名称与主机名不同时，在此指定。
- name: container-runtime-endpoint
  en: The socket of the container runtime (CRI).
  zh: 容器运行时（CRI）的套接字地址。
- name: container-runtime
  en: "The container runtime type: `docker` or `remote`."
  zh: 容器运行时的类型：`docker` 或 `remote`。
- name: network-plugin
  en: The network plugin type for Docker, used only by dockershim.
  zh: 用于 Docker 的网络插件类型；它属于 dockershim。
- name: pod-infra-container-image
  en: The pause image; set it in the container runtime instead.
  zh: pause 镜像；应改在容器运行时中设置。
# Source: kubernetes/website feature-gates/KubeletCgroupDriverFromCRI.md; setup/production-environment/container-runtimes.md, "cgroup drivers".
- name: cgroup-driver
  en: Must match the container runtime's cgroup driver. Since Kubernetes 1.31, the kubelet reads it from runtimes that report it.
  zh: 必须与容器运行时一致。自 Kubernetes 1.31 起，如果运行时支持，kubelet 会直接采用它的设置。
  default: cgroupfs
  remarks:
    - values: [systemd]
      verdict: good
      en: Correct for systemd hosts, and the kubeadm default.
      zh: 适合使用 systemd 的主机，也是 kubeadm 的设置。
    - values: [cgroupfs]
      verdict: notable
      en: On a systemd host, this results in two cgroup managers, which can make the node unstable under load.
      zh: 在使用 systemd 的主机上会有两个 cgroup 管理器，负载高时节点可能不稳定。
- name: fail-swap-on
  en: Prevents the kubelet from starting if swap is enabled.
  zh: 节点启用了交换分区时不启动。
  switch: true
  default: "true"
- name: max-pods
  en: The maximum number of Pods on the node.
  zh: 节点上允许运行的 Pod 数量上限。
  default: "110"
  judge: kubelet::max_pods
- name: pod-cidr
  en: The Pod CIDR in standalone mode (no API server).
  zh: 没有 API Server 时使用的 Pod 网段。
- name: cluster-dns
  en: The DNS server for Pods, usually the IP of the `kube-dns` Service.
  zh: Pod 使用的 DNS 地址，通常是 `kube-dns` 这个 Service。
- name: cluster-domain
  en: The cluster's DNS domain, usually `cluster.local`.
  zh: 集群内部域名，一般为 `cluster.local`。
# Source: coredns/coredns plugin/loop/README.md.
- name: resolv-conf
  en: The host's resolver file that Pods inherit. If it points to `127.0.0.53`, CoreDNS ends up in a forwarding loop.
  zh: Pod 继承的主机解析配置。如果其中指向 `127.0.0.53`，CoreDNS 会循环地把查询转发给自己。
  default: /etc/resolv.conf
- name: pod-manifest-path
  en: The directory for static Pod manifests; kubeadm uses `/etc/kubernetes/manifests`.
  zh: 静态 Pod 清单目录；kubeadm 使用 `/etc/kubernetes/manifests`。
- name: anonymous-auth
  en: Accepts unauthenticated requests.
  zh: 接受不带凭据的请求。
  switch: true
  default: "true"
  remarks:
    - values: ["true"]
      verdict: notable
      en: Only `--authorization-mode` protects the kubelet from anonymous users.
      zh: 只有 `--authorization-mode` 能阻止匿名用户访问 kubelet。
    - values: ["false"]
      verdict: good
      en: Disabled, which is the kubeadm default.
      zh: 已关闭，与 kubeadm 的设置一致。
- name: authorization-mode
  en: How requests to the kubelet are authorised; `Webhook` delegates to the API server.
  zh: 如何对访问 kubelet 的请求鉴权；`Webhook` 表示询问 API Server。
  default: AlwaysAllow
  remarks:
    - values: [AlwaysAllow]
      verdict: bad
      en: Anyone who passes authentication, including anonymous users if enabled, can run commands in any Pod on the node.
      zh: 任何通过认证的人（启用匿名访问时包括匿名用户）都可以在该节点的任意 Pod 中执行命令。
    - values: [Webhook]
      verdict: good
      en: The API server authorises each request.
      zh: 由 API Server 决定。
- name: client-ca-file
  en: The CA used to verify client certificates.
  zh: 接受由该 CA 签发证书的客户端。
- name: read-only-port
  en: An unauthenticated read-only port that exposes all Pods on the node; 0 disables it.
  zh: 无需认证即可查看本节点所有 Pod 的端口；0 表示关闭。
  default: "10255"
  remarks:
    - values: ["0"]
      verdict: good
      en: 0 disables the port.
      zh: 0 表示关闭。
    - verdict: bad
      en: Pod specs, including environment variables, can be read without authentication.
      zh: 无需认证即可读取 Pod 规约，包括其中的环境变量。
- name: port
  en: The kubelet's HTTPS port, used by the API servers.
  zh: 供 API Server 访问的端口。
  default: "10250"
- name: rotate-certificates
  en: Rotates the client certificate automatically.
  zh: 自动轮换自己的客户端证书。
  switch: true
  default: "false"
  remarks:
    - values: ["true"]
      verdict: good
      en: The certificate is renewed before it expires.
      zh: 证书会在到期前更新。
    - values: ["false"]
      verdict: notable
      en: When the certificate expires, the node becomes NotReady.
      zh: 证书一旦到期，节点就会变为 NotReady。
- name: rotate-server-certificates
  en: Requests the serving certificate from the cluster. Each request must be approved.
  zh: 向集群申请服务端证书；每个请求都需要批准。
  switch: true
  default: "false"
# Source: kubernetes/website content/en/docs/concepts/scheduling-eviction/node-pressure-eviction.md.
- name: eviction-hard
  en: Pods are evicted immediately when free memory, disk or inodes fall below these thresholds. Setting any threshold disables the other defaults, unless `mergeDefaultEvictionSettings` is true.
  zh: 可用内存、磁盘或 inode 低于这些阈值时立即驱逐 Pod。只要设置了一项，其他各项的默认值就都失效，除非 `mergeDefaultEvictionSettings` 为 true。
  default: memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,imagefs.available<15%,imagefs.inodesFree<5%
  judge: kubelet::eviction_hard
- name: eviction-soft
  en: Thresholds below which Pods are evicted after a grace period.
  zh: 低于这些阈值并持续一段宽限时间后才驱逐 Pod。
- name: system-reserved
  en: Resources reserved for system services.
  zh: 为主机系统服务预留的资源。
- name: kube-reserved
  en: Resources reserved for the kubelet and the container runtime.
  zh: 为 kubelet 和容器运行时预留的资源。
- name: image-gc-high-threshold
  en: The disk usage percentage at which image garbage collection starts.
  zh: 磁盘使用率达到该百分比时开始清理未使用的镜像。
  default: "85"
- name: image-gc-low-threshold
  en: The disk usage percentage at which image garbage collection stops.
  zh: 磁盘使用率降到该百分比时停止清理镜像。
  default: "80"
- name: node-status-update-frequency
  en: How often the kubelet computes the node's status.
  zh: 多久计算一次节点状态。
  default: 10s
- name: serialize-image-pulls
  en: Pulls images one at a time.
  zh: 逐个拉取镜像。
  switch: true
  default: "true"
- name: cpu-manager-policy
  en: Whether containers can get exclusive CPU cores.
  zh: 是否允许容器独占 CPU 核。
  default: none
- name: topology-manager-policy
  en: Whether the CPU cores and devices of a Pod must be on the same NUMA node.
  zh: 是否要求同一 Pod 的 CPU 与设备位于同一 NUMA 节点。
  default: none
- name: protect-kernel-defaults
  en: Fails to start if kernel settings differ from the expected values, instead of changing them.
  zh: 内核参数不符合预期时报错，而不是自行修改。
  switch: true
  default: "false"
- name: register-with-taints
  en: Taints added when the node registers.
  zh: 节点注册时自带的污点。
- name: node-labels
  en: Labels added when the node registers.
  zh: 节点注册时自带的标签。
- name: container-log-max-size
  en: The size at which a container's log file is rotated.
  zh: 单个容器日志文件达到该大小后轮转。
  default: 10Mi
- name: container-log-max-files
  en: How many log files are kept per container.
  zh: 每个容器保留的日志文件数。
  default: "5"
- name: cloud-provider
  en: The cloud provider; `external` delegates to the cloud-controller-manager.
  zh: 集群所在的云；`external` 表示交给 cloud-controller-manager 处理。
- name: root-dir
  en: The directory for kubelet data and Pod volumes.
  zh: 存放自身数据与 Pod 卷的目录。
  default: /var/lib/kubelet
- name: cert-dir
  en: The directory for the kubelet's certificates.
  zh: 证书目录。
  default: /var/lib/kubelet/pki
- name: tls-cert-file
  en: The TLS serving certificate.
  zh: 向客户端出示的证书。
- name: tls-private-key-file
  en: The private key for the serving certificate.
  zh: 服务端证书对应的私钥。
# Fields of the configuration file that have no flag.
- name: nodeLeaseDurationSeconds
  en: The node lease duration. The lease is renewed every quarter of this period.
  zh: 节点租约的有效秒数；每过四分之一续约一次。
  default: "40"
- name: shutdownGracePeriod
  en: How long node shutdown is delayed so that Pods can exit; 0 disables graceful node shutdown.
  zh: 节点关机时等待 Pod 退出的时间；0 表示关闭节点体面关闭功能。
  default: 0s
- name: shutdownGracePeriodCriticalPods
  en: The part of the shutdown grace period reserved for critical Pods.
  zh: 关机宽限期的最后一段，留给关键 Pod。
  default: 0s
# Source: kubernetes/website, content/en/docs/concepts/architecture/cgroups.md, "Deprecation of cgroup v1".
- name: failCgroupV1
  en: Prevents the kubelet from starting on a cgroup v1 host. Enabled by default since Kubernetes 1.35.
  zh: 在使用 cgroup v1 的主机上不启动；自 Kubernetes 1.35 起默认开启。
  remarks:
    - values: ["false"]
      verdict: notable
      en: "Disabled: the kubelet also starts on cgroup v1, which is deprecated."
      zh: 已关闭：在 cgroup v1 上也能启动，但对它的支持已弃用。
