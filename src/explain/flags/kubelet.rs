//! Flags of the kubelet. Most are set in its configuration file today.

use crate::explain::flags::command::Command;
use crate::explain::flags::flag::Opinion;
use crate::explain::flags::table::{Table, flags};
use crate::{phrase, text};

/// Warns about the main thresholds that are disabled because others are set.
fn eviction_hard(value: &str, command: &Command<'_>) -> Option<Opinion> {
    // A flag has all signals in its value; in the configuration file each is a field of its own.
    let has = |signal: &&str| value.contains(signal) || command.has_flag(&format!("evictionHard.{signal}"));
    let off: Vec<&str> = ["memory.available", "nodefs.available"].into_iter().filter(|it| !has(it)).collect();
    (!off.is_empty() && command.get("mergeDefaultEvictionSettings") != Some("true")).then_some(())?;
    Opinion::notable(phrase!(
        "These thresholds are not set and are therefore disabled: `{off}`.",
        "此处未设置，因此不起作用：`{off}`。",
        off = off.join(", ")
    ))
}

pub const FLAGS: Table = flags![
    Flag::new(
        "config",
        text!(
            "The main configuration file; kubeadm uses `/var/lib/kubelet/config.yaml`.",
            "写有大部分配置的文件；kubeadm 放在 `/var/lib/kubelet/config.yaml`。"
        ),
    ),
    Flag::new(
        "bootstrap-kubeconfig",
        text!(
            "The credentials used to join the cluster until the kubelet has its own certificate.",
            "加入集群时使用的凭据，直到取得自己的证书为止。"
        ),
    ),
    Flag::new(
        "node-ip",
        text!(
            "The node's IP address in the cluster. Set this if the machine has several.",
            "节点在集群中使用的 IP；机器有多个地址时需要指定。"
        ),
    ),
    Flag::new("hostname-override", text!("The node name, if it differs from the hostname.", "节点名称与主机名不同时，在此指定。")),
    Flag::new("container-runtime-endpoint", text!("The socket of the container runtime (CRI).", "容器运行时（CRI）的套接字地址。")),
    Flag::new(
        "container-runtime",
        text!("The container runtime type: `docker` or `remote`.", "容器运行时的类型：`docker` 或 `remote`。"),
    ),
    Flag::new(
        "network-plugin",
        text!("The network plugin type for Docker, used only by dockershim.", "用于 Docker 的网络插件类型；它属于 dockershim。"),
    ),
    Flag::new(
        "pod-infra-container-image",
        text!(
            "The pause image; set it in the container runtime instead.",
            "pause 镜像；应改在容器运行时中设置。"
        ),
    ),
    // Source: kubernetes/website feature-gates/KubeletCgroupDriverFromCRI.md; setup/production-environment/container-runtimes.md, "cgroup drivers".
    Flag::new(
        "cgroup-driver",
        text!(
            "Must match the container runtime's cgroup driver. Since Kubernetes 1.31, the kubelet reads it from runtimes that report \
             it.",
            "必须与容器运行时一致。自 Kubernetes 1.31 起，如果运行时支持，kubelet 会直接采用它的设置。"
        ),
    )
    .default("cgroupfs")
    .judged(|value, _| match value {
        "systemd" => Opinion::good(text!("Correct for systemd hosts, and the kubeadm default.", "适合使用 systemd 的主机，也是 kubeadm 的设置。")),
        "cgroupfs" => Opinion::notable(text!(
            "On a systemd host, this results in two cgroup managers, which can make the node unstable under load.",
            "在使用 systemd 的主机上会有两个 cgroup 管理器，负载高时节点可能不稳定。"
        )),
        _ => None,
    }),
    Flag::new("fail-swap-on", text!("Prevents the kubelet from starting if swap is enabled.", "节点启用了交换分区时不启动。")).switch("true"),
    Flag::new("max-pods", text!("The maximum number of Pods on the node.", "节点上允许运行的 Pod 数量上限。")).default("110").judged(|value, _| {
        (value.parse::<u32>().ok()? > 110).then_some(())?;
        Opinion::notable(text!(
            "More than the 110 that Kubernetes is tested with. The node's Pod range must have enough addresses: a /24 has 254.",
            "超过 Kubernetes 测试所用的 110。节点的 Pod 网段要有足够的地址：/24 有 254 个。"
        ))
    }),
    Flag::new("pod-cidr", text!("The Pod CIDR in standalone mode (no API server).", "没有 API 服务器时使用的 Pod 网段。")),
    Flag::new(
        "cluster-dns",
        text!("The DNS server for Pods, usually the IP of the `kube-dns` Service.", "Pod 使用的 DNS 地址，通常是 `kube-dns` 这个 Service。"),
    ),
    Flag::new(
        "cluster-domain",
        text!("The cluster's DNS domain, usually `cluster.local`.", "集群内部域名，一般为 `cluster.local`。"),
    ),
    // Source: coredns/coredns plugin/loop/README.md.
    Flag::new(
        "resolv-conf",
        text!(
            "The host's resolver file that Pods inherit. If it points to `127.0.0.53`, CoreDNS ends up in a forwarding loop.",
            "Pod 继承的主机解析配置。如果其中指向 `127.0.0.53`，CoreDNS 会循环地把查询转发给自己。"
        ),
    )
    .default("/etc/resolv.conf"),
    Flag::new(
        "pod-manifest-path",
        text!(
            "The directory for static Pod manifests; kubeadm uses `/etc/kubernetes/manifests`.",
            "静态 Pod 清单目录；kubeadm 使用 `/etc/kubernetes/manifests`。"
        ),
    ),
    Flag::new("anonymous-auth", text!("Accepts unauthenticated requests.", "接受不带凭据的请求。"))
        .switch("true")
        .judged(|value, _| match value {
            "true" => Opinion::notable(text!(
                "Only `--authorization-mode` protects the kubelet from anonymous users.",
                "只有 `--authorization-mode` 能阻止匿名用户访问 kubelet。"
            )),
            "false" => Opinion::good(text!("Disabled, which is the kubeadm default.", "已关闭，与 kubeadm 的设置一致。")),
            _ => None,
        }),
    Flag::new(
        "authorization-mode",
        text!(
            "How requests to the kubelet are authorised; `Webhook` delegates to the API server.",
            "如何对访问 kubelet 的请求鉴权；`Webhook` 表示询问 API 服务器。"
        ),
    )
    .default("AlwaysAllow")
    .judged(|value, _| match value {
        "AlwaysAllow" => Opinion::bad(text!(
            "Anyone who passes authentication, including anonymous users if enabled, can run commands in any Pod on the node.",
            "任何通过认证的人（启用匿名访问时包括匿名用户）都可以在该节点的任意 Pod 中执行命令。"
        )),
        "Webhook" => Opinion::good(text!("The API server authorises each request.", "由 API 服务器决定。")),
        _ => None,
    }),
    Flag::new("client-ca-file", text!("The CA used to verify client certificates.", "接受由该 CA 签发证书的客户端。")),
    Flag::new(
        "read-only-port",
        text!("An unauthenticated read-only port that exposes all Pods on the node; 0 disables it.", "无需认证即可查看本节点所有 Pod 的端口；0 表示关闭。"),
    )
    .default("10255")
    .judged(|value, _| {
        if value == "0" {
            return Opinion::good(text!("0 disables the port.", "0 表示关闭。"));
        }
        Opinion::bad(text!(
            "Pod specs, including environment variables, can be read without authentication.",
            "无需认证即可读取 Pod 规约，包括其中的环境变量。"
        ))
    }),
    Flag::new("port", text!("The kubelet's HTTPS port, used by the API servers.", "供 API 服务器访问的端口。")).default("10250"),
    Flag::new("rotate-certificates", text!("Rotates the client certificate automatically.", "自动轮换自己的客户端证书。"))
        .switch("false")
        .judged(|value, _| match value {
            "true" => Opinion::good(text!("The certificate is renewed before it expires.", "证书会在到期前更新。")),
            "false" => {
                Opinion::notable(text!("When the certificate expires, the node becomes NotReady.", "证书一旦到期，节点就会变为 NotReady。"))
            }
            _ => None,
        }),
    Flag::new(
        "rotate-server-certificates",
        text!(
            "Requests the serving certificate from the cluster. Each request must be approved.",
            "向集群申请服务端证书；每个请求都需要批准。"
        ),
    )
    .switch("false"),
    // Source: kubernetes/website content/en/docs/concepts/scheduling-eviction/node-pressure-eviction.md.
    Flag::new(
        "eviction-hard",
        text!(
            "Pods are evicted immediately when free memory, disk or inodes fall below these thresholds. Setting any threshold \
             disables the other defaults, unless `mergeDefaultEvictionSettings` is true.",
            "可用内存、磁盘或 inode 低于这些阈值时立即驱逐 Pod。只要设置了一项，其他各项的默认值就都失效，除非 `mergeDefaultEvictionSettings` 为 true。"
        ),
    )
    .default("memory.available<100Mi,nodefs.available<10%,nodefs.inodesFree<5%,imagefs.available<15%,imagefs.inodesFree<5%")
    .judged(eviction_hard),
    Flag::new(
        "eviction-soft",
        text!("Thresholds below which Pods are evicted after a grace period.", "低于这些阈值并持续一段宽限时间后才驱逐 Pod。"),
    ),
    Flag::new("system-reserved", text!("Resources reserved for system services.", "为主机系统服务预留的资源。")),
    Flag::new("kube-reserved", text!("Resources reserved for the kubelet and the container runtime.", "为 kubelet 和容器运行时预留的资源。")),
    Flag::new(
        "image-gc-high-threshold",
        text!("The disk usage percentage at which image garbage collection starts.", "磁盘使用率达到该百分比时开始清理未使用的镜像。"),
    )
    .default("85"),
    Flag::new(
        "image-gc-low-threshold",
        text!("The disk usage percentage at which image garbage collection stops.", "磁盘使用率降到该百分比时停止清理镜像。"),
    )
    .default("80"),
    Flag::new("node-status-update-frequency", text!("How often the kubelet computes the node's status.", "多久计算一次节点状态。")).default("10s"),
    Flag::new("serialize-image-pulls", text!("Pulls images one at a time.", "逐个拉取镜像。")).switch("true"),
    Flag::new("cpu-manager-policy", text!("Whether containers can get exclusive CPU cores.", "是否允许容器独占 CPU 核。")).default("none"),
    Flag::new(
        "topology-manager-policy",
        text!("Whether the CPU cores and devices of a Pod must be on the same NUMA node.", "是否要求同一 Pod 的 CPU 与设备位于同一 NUMA 节点。"),
    )
    .default("none"),
    Flag::new("protect-kernel-defaults", text!("Fails to start if kernel settings differ from the expected values, instead of changing them.", "内核参数不符合预期时报错，而不是自行修改。"))
        .switch("false"),
    Flag::new("register-with-taints", text!("Taints added when the node registers.", "节点注册时自带的污点。")),
    Flag::new("node-labels", text!("Labels added when the node registers.", "节点注册时自带的标签。")),
    Flag::new(
        "container-log-max-size",
        text!("The size at which a container's log file is rotated.", "单个容器日志文件达到该大小后轮转。"),
    )
    .default("10Mi"),
    Flag::new("container-log-max-files", text!("How many log files are kept per container.", "每个容器保留的日志文件数。")).default("5"),
    Flag::new(
        "cloud-provider",
        text!(
            "The cloud provider; `external` delegates to the cloud-controller-manager.",
            "集群所在的云；`external` 表示交给 cloud-controller-manager 处理。"
        ),
    ),
    Flag::new("root-dir", text!("The directory for kubelet data and Pod volumes.", "存放自身数据与 Pod 卷的目录。"))
        .default("/var/lib/kubelet"),
    Flag::new("cert-dir", text!("The directory for the kubelet's certificates.", "证书目录。")).default("/var/lib/kubelet/pki"),
    Flag::new("tls-cert-file", text!("The TLS serving certificate.", "向客户端出示的证书。")),
    Flag::new("tls-private-key-file", text!("The private key for the serving certificate.", "服务端证书对应的私钥。")),
    // Fields of the configuration file that have no flag.
    Flag::new(
        "nodeLeaseDurationSeconds",
        text!("The node lease duration. The lease is renewed every quarter of this period.", "节点租约的有效秒数；每过四分之一续约一次。"),
    )
    .default("40"),
    Flag::new(
        "shutdownGracePeriod",
        text!(
            "How long node shutdown is delayed so that Pods can exit; 0 disables graceful node shutdown.",
            "节点关机时等待 Pod 退出的时间；0 表示关闭节点体面关闭功能。"
        ),
    )
    .default("0s"),
    Flag::new(
        "shutdownGracePeriodCriticalPods",
        text!("The part of the shutdown grace period reserved for critical Pods.", "关机宽限期的最后一段，留给关键 Pod。"),
    )
    .default("0s"),
    // Source: kubernetes/website, content/en/docs/concepts/architecture/cgroups.md, "Deprecation of cgroup v1".
    Flag::new(
        "failCgroupV1",
        text!(
            "Prevents the kubelet from starting on a cgroup v1 host. Enabled by default since Kubernetes 1.35.",
            "在使用 cgroup v1 的主机上不启动；自 Kubernetes 1.35 起默认开启。"
        ),
    )
    .judged(|value, _| {
        (value == "false").then_some(())?;
        Opinion::notable(text!(
            "Disabled: the kubelet also starts on cgroup v1, which is deprecated.",
            "已关闭：在 cgroup v1 上也能启动，但对它的支持已弃用。"
        ))
    }),
];
