//! Judges the values of flags that several components share.

use porthole_base::text;

use crate::flags::command::Command;
use crate::flags::flag::Opinion;

pub(crate) fn feature_gates(value: &str, _: &Command<'_>) -> Option<Opinion> {
    value.contains("AllAlpha=true").then_some(())?;
    Opinion::notable(text!(
        "`AllAlpha=true` enables every alpha feature. These are unstable and may not work together.",
        "`AllAlpha=true` 会开启所有 Alpha 特性：它们不稳定，同时开启可能出问题。"
    ))
}

pub(crate) fn verbosity(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let level: u32 = value.parse().ok()?;
    (level >= 6).then_some(())?;
    Opinion::notable(text!(
        "A debug level: requests are logged at 6 and above, and their bodies at 8 and above.",
        "这是调试级别：6 起会记录请求，8 起连请求体也会记录。"
    ))
}

pub(crate) fn bind_address(value: &str, command: &Command<'_>) -> Option<Opinion> {
    (matches!(value, "127.0.0.1" | "::1") && command.has_flag("kubeconfig")).then_some(())?;
    Opinion::good(text!(
        "Reachable only from the same node, which is the kubeadm default. Prometheus on another node cannot scrape the metrics.",
        "只能从本节点访问，这是 kubeadm 的设置。其他节点上的 Prometheus 抓不到它的指标。"
    ))
}
