//! Flags of kube-scheduler.

use crate::explain::flags::table::{Table, flags};

pub const FLAGS: Table = flags![
    Flag::new(
        "config",
        text!(
            "The configuration file with scheduling profiles and plugins. It overrides the API client and profiling flags.",
            "写有调度配置与插件的文件，决定如何挑选节点。它会覆盖 API 请求与性能剖析方面的参数。"
        ),
    ),
    Flag::new(
        "kube-api-qps",
        text!("The sustained rate limit for requests to the API server, per second.", "平均每秒最多向 API 服务器发送的请求数。"),
    )
    .default("50"),
    Flag::new("kube-api-burst", text!("The burst limit for requests to the API server.", "允许瞬间向 API 服务器发送的请求数。"))
        .default("100"),
    Flag::new(
        "pod-max-in-unschedulable-pods-duration",
        text!("The longest an unschedulable Pod waits before it is retried.", "找不到节点的 Pod 最迟多久后重新尝试调度。"),
    )
    .default("5m0s"),
    Flag::new(
        "policy-config-file",
        text!("The legacy scheduling policy file, replaced by `--config`.", "旧的调度策略文件；由 `--config` 取代。"),
    ),
    Flag::new("address", text!("The address of the legacy unencrypted port.", "旧的非加密端口的监听地址。"),),
];
