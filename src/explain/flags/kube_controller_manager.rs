//! Flags of kube-controller-manager.

use crate::explain::flags::flag::Opinion;
use crate::explain::flags::table::{Table, flags};
use crate::text;

pub const FLAGS: Table = flags![
    Flag::new(
        "controllers",
        text!(
            "The controllers to run: `*` enables the default set, and `-name` disables one.",
            "运行哪些控制器：`*` 表示所有默认开启的，`-name` 表示关闭某一个。"
        ),
    )
    .judged(|value, _| {
        (!value.split(',').any(|it| it.trim() == "*")).then_some(())?;
        Opinion::notable(text!("Without `*`, only the controllers listed here run.", "没有 `*`，只有这里列出的控制器会运行。"))
    }),
    Flag::new(
        "use-service-account-credentials",
        text!(
            "Each controller uses its own service account, with only the permissions it needs.",
            "每个控制器使用各自的服务账号，只拥有必要的权限。"
        ),
    )
    .switch("false")
    .judged(|value, _| match value {
        "true" => Opinion::good(text!("The kubeadm default.", "与 kubeadm 的设置一致。")),
        "false" => Opinion::notable(text!("All controllers share one privileged account.", "所有控制器共用一个高权限账号。")),
        _ => None,
    }),
    Flag::new(
        "cluster-cidr",
        text!(
            "The Pod address range. It must contain the network plugin's address pool.",
            "Pod 的地址网段，必须包含网络插件使用的地址池。"
        ),
    ),
    Flag::new(
        "allocate-node-cidrs",
        text!(
            "Assigns each node a subnet of the Pod range. Flannel and some other plugins require this; Calico with its own IPAM does \
             not.",
            "为每个节点分配一段 Pod 网段。Flannel 等插件需要它；自带地址管理的 Calico 不需要。"
        ),
    )
    .switch("false"),
    Flag::new("cidr-allocator-type", text!("The allocator that assigns Pod CIDRs to nodes.", "节点 Pod 网段的分配方式。"))
        .default("RangeAllocator"),
    Flag::new(
        "node-cidr-mask-size",
        text!(
            "The prefix length of each node's Pod CIDR. The IPv4 default, 24, gives 254 addresses.",
            "每个节点 Pod 网段的前缀长度；IPv4 默认为 24，即 254 个地址。"
        ),
    ),
    Flag::new(
        "node-cidr-mask-size-ipv4",
        text!("The prefix length of each node's IPv4 Pod CIDR in a dual-stack cluster.", "双栈集群中 IPv4 网段的前缀长度。"),
    ),
    Flag::new(
        "node-cidr-mask-size-ipv6",
        text!("The prefix length of each node's IPv6 Pod CIDR in a dual-stack cluster.", "双栈集群中 IPv6 网段的前缀长度。"),
    ),
    Flag::new(
        "service-cluster-ip-range",
        text!("The IP range for Services. Must match the API servers' setting.", "Service 虚拟 IP 的网段，须与 API 服务器一致。"),
    ),
    Flag::new("cluster-name", text!("The cluster name used for cloud resources.", "在云上创建资源时使用的集群名称。"))
        .default("kubernetes"),
    Flag::new("node-monitor-period", text!("How often node status is checked.", "检查节点状态的间隔。")).default("5s"),
    // Source: kubernetes/kubernetes#126287, released with 1.32.
    Flag::new(
        "node-monitor-grace-period",
        text!(
            "How long a node can miss heartbeats before it is marked not ready. Defaults to 50 s since Kubernetes 1.32 and 40 s \
             before.",
            "节点失去心跳多久后被判为未就绪。未设置时，Kubernetes 1.32 起为 50 秒，之前为 40 秒。"
        ),
    ),
    Flag::new(
        "node-startup-grace-period",
        text!("How long a starting node can be unresponsive before it is marked unhealthy.", "节点启动阶段失去心跳的宽限时间。")
    )
    .default("1m0s"),
    Flag::new(
        "node-eviction-rate",
        text!("The maximum number of failed nodes per second whose Pods are evicted.", "节点故障时，每秒最多驱逐多少个节点上的 Pod。"),
    )
    .default("0.1"),
    Flag::new("pod-eviction-timeout", text!("Replaced by taints and tolerations.", "已由污点和容忍度取代。"),).judged(|_, _| {
        Opinion::notable(text!(
            "This flag has no effect. Set toleration seconds on the API server or on the Pods instead.",
            "该参数不起作用：应改为在 API 服务器或 Pod 上设置容忍时间。"
        ))
    }),
    Flag::new(
        "terminated-pod-gc-threshold",
        text!("How many finished Pods are kept before the oldest are deleted.", "保留多少个已终止的 Pod，超过后从最旧的开始删除。"),
    )
    .default("12500"),
    Flag::new(
        "root-ca-file",
        text!("The CA given to every Pod to verify the API server's certificate.", "下发给每个 Pod、用于校验 API 服务器证书的 CA。"),
    ),
    Flag::new(
        "service-account-private-key-file",
        text!("The private key for long-lived service account tokens.", "签发长期服务账号令牌的私钥。"),
    ),
    Flag::new(
        "cluster-signing-cert-file",
        text!("The CA that signs certificate requests, such as those of kubelets.", "用来签发证书签名请求（例如 kubelet 的）的 CA 证书。"),
    ),
    Flag::new("cluster-signing-key-file", text!("The private key of that CA.", "该 CA 的私钥。")),
    Flag::new(
        "cluster-signing-duration",
        text!("The maximum validity of signed certificates. The default is one year.", "所签证书的最长有效期；默认一年。"),
    )
    .default("8760h0m0s"),
    Flag::new("horizontal-pod-autoscaler-sync-period", text!("How often HPAs check their metrics.", "HPA 检查指标的间隔。")).default("15s"),
    Flag::new(
        "horizontal-pod-autoscaler-downscale-stabilization",
        text!("The HPA stabilisation window for scaling down.", "HPA 缩容之前的稳定等待时间。"),
    )
    .default("5m0s"),
    Flag::new(
        "horizontal-pod-autoscaler-tolerance",
        text!("How far a metric must deviate from its target before an HPA scales.", "指标偏离目标多少时 HPA 才动作。"),
    )
    .default("0.1"),
    Flag::new(
        "cloud-provider",
        text!(
            "The cloud provider; `external` delegates to the cloud-controller-manager.",
            "集群所在的云；`external` 表示交给 cloud-controller-manager 处理。"
        ),
    ),
    Flag::new("cloud-config", text!("The cloud provider's configuration file.", "云平台的配置文件。")),
    // Source: kubernetes/kubernetes#138002, also of `concurrent-service-syncs`.
    Flag::new(
        "configure-cloud-routes",
        text!(
            "No effect since Kubernetes 1.31: the cloud-controller-manager sets the routes.",
            "自 Kubernetes 1.31 起不起作用：路由由 cloud-controller-manager 配置。"
        ),
    )
    .switch("true"),
    Flag::new("concurrent-deployment-syncs", text!("The number of Deployments reconciled concurrently.", "同时处理的 Deployment 数。"))
        .default("5"),
    Flag::new("concurrent-replicaset-syncs", text!("The number of ReplicaSets reconciled concurrently.", "同时处理的 ReplicaSet 数。"))
        .default("5"),
    Flag::new("concurrent-statefulset-syncs", text!("The number of StatefulSets reconciled concurrently.", "同时处理的 StatefulSet 数。"))
        .default("5"),
    Flag::new("concurrent-daemonset-syncs", text!("The number of DaemonSets reconciled concurrently.", "同时处理的 DaemonSet 数。"))
        .default("2"),
    Flag::new(
        "concurrent-endpoint-syncs",
        text!("The number of Services whose Endpoints are reconciled concurrently.", "同时处理 Endpoints 的 Service 数。")
    )
    .default("5"),
    Flag::new(
        "concurrent-service-endpoint-syncs",
        text!("The number of Services whose EndpointSlices are reconciled concurrently.", "同时处理 EndpointSlice 的 Service 数。"),
    )
    .default("5"),
    Flag::new(
        "concurrent-service-syncs",
        text!(
            "The number of load balancers reconciled concurrently. No effect since Kubernetes 1.31.",
            "同时处理的负载均衡器数；自 Kubernetes 1.31 起不起作用。"
        ),
    ),
    Flag::new("concurrent-namespace-syncs", text!("The number of namespaces cleaned up concurrently.", "同时清理的命名空间数。"))
        .default("10"),
    Flag::new("concurrent-gc-syncs", text!("The number of garbage collector workers.", "垃圾回收的并发数。")).default("20"),
    Flag::new("concurrent-job-syncs", text!("The number of Jobs reconciled concurrently.", "同时处理的 Job 数。")).default("5"),
    Flag::new(
        "enable-garbage-collector",
        text!(
            "Deletes objects whose owner no longer exists. Must match the API server's setting.",
            "删除属主已不存在的对象；须与 API 服务器的设置一致。"
        ),
    )
    .switch("true"),
    Flag::new("flex-volume-plugin-dir", text!("The directory for legacy FlexVolume plugins.", "旧式 FlexVolume 插件所在目录。")),
    Flag::new(
        "enable-leader-migration",
        text!("Migrates controllers to a cloud-controller-manager without downtime.", "将部分控制器平滑移交给 cloud-controller-manager。"),
    )
    .switch("false"),
    Flag::new("address", text!("The address of the legacy unencrypted port.", "旧的非加密端口的监听地址。"),),
];
