//! Flags of kube-proxy.

use crate::explain::flags::flag::Opinion;
use crate::explain::flags::table::{Table, flags};
use crate::text;

pub const FLAGS: Table = flags![
    Flag::new(
        "config",
        text!(
            "The configuration file; kubeadm stores it in the `kube-proxy` ConfigMap. If set, most other flags are ignored.",
            "写有全部配置的文件，kubeadm 取自 ConfigMap `kube-proxy`。设置后其他多数参数会被忽略。"
        ),
    ),
    Flag::new("hostname-override", text!("The node name, if it differs from the hostname.", "节点名称与主机名不同时，在此指定。")),
    Flag::new(
        "proxy-mode",
        text!(
            "How Services are implemented on Linux nodes. Defaults to `iptables`.",
            "Linux 节点上 Service 的实现方式；未设置时为 `iptables`。"
        ),
    )
    .judged(|value, _| match value {
        "ipvs" => Opinion::notable(text!(
            "Fast with thousands of Services, but deprecated since Kubernetes 1.35 in favour of `nftables`.",
            "Service 上千时性能好，但自 Kubernetes 1.35 起已弃用，由 `nftables` 接替。"
        )),
        "userspace" => Opinion::bad(text!("Removed in Kubernetes 1.26.", "Kubernetes 1.26 已移除。")),
        "iptables" => Opinion::plain(text!("The default on Linux.", "Linux 上的默认方式。")),
        "nftables" => Opinion::good(text!(
            "The successor to `iptables` and `ipvs`, stable since Kubernetes 1.33.",
            "`iptables` 与 `ipvs` 的后继者，自 Kubernetes 1.33 起稳定。"
        )),
        _ => None,
    }),
    Flag::new(
        "cluster-cidr",
        text!(
            "The Pod address range. Service traffic from outside this range is masqueraded.",
            "Pod 的地址网段：从网段之外访问 Service 的流量会做源地址转换。"
        ),
    ),
    Flag::new("masquerade-all", text!("Masquerades all traffic to Service addresses.", "对所有发往 Service IP 的流量做源地址转换。"))
        .switch("false"),
    Flag::new("conntrack-max-per-core", text!("Connection tracking entries per CPU core.", "每个 CPU 核对应的连接跟踪表条目数。"))
        .default("32768"),
    Flag::new("conntrack-min", text!("The minimum size of the connection tracking table.", "连接跟踪表的最小条目数。")).default("131072"),
    Flag::new(
        "ipvs-strict-arp",
        text!(
            "Answers ARP requests only for addresses on the receiving interface. MetalLB and kube-vip require this with `ipvs`.",
            "只应答接收网卡自身地址的 ARP 请求；使用 `ipvs` 时 MetalLB 和 kube-vip 需要它。"
        ),
    )
    .switch("false"),
    Flag::new("ipvs-scheduler", text!("The load-balancing algorithm for `ipvs`.", "`ipvs` 选择 Pod 的算法。")),
    Flag::new(
        "metrics-bind-address",
        text!(
            "The listen address for metrics. By default, it is reachable only from the same node.",
            "指标的监听地址；默认只能从本节点访问。"
        ),
    )
    .default("127.0.0.1:10249"),
    Flag::new(
        "healthz-bind-address",
        text!("The listen address for health checks, also used by load balancers.", "健康检查的监听地址，负载均衡器也会访问它。"),
    )
    .default("0.0.0.0:10256"),
    // Source: kubernetes/website content/en/docs/reference/networking/virtual-ips.md.
    Flag::new(
        "nodeport-addresses",
        text!(
            "The node addresses that accept NodePort traffic. Defaults to all addresses, or only the primary one with `nftables`.",
            "NodePort 在节点的哪些地址上生效。未设置时为所有地址，但 `nftables` 模式下只有主地址。"
        ),
    ),
    Flag::new(
        "bind-address",
        text!(
            "Overrides the node's primary IP, which determines the primary IP family. kube-proxy does not listen on this address.",
            "覆盖节点的主 IP，主 IP 决定首选 IPv4 还是 IPv6。kube-proxy 并不监听该地址。"
        )
    )
    .default("0.0.0.0"),
    Flag::new("cleanup", text!("Removes kube-proxy's rules and exits.", "清理自身规则后退出。")).switch("false"),
    Flag::new(
        "oom-score-adj",
        text!(
            "The OOM score adjustment. Lower values make an OOM kill less likely; −1000 prevents it.",
            "内存耗尽时被内核终止的优先程度：值越低越晚，−1000 表示不会被终止。"
        ),
    )
    .default("-999"),
];
