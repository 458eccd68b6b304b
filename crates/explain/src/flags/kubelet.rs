//! Judges the values of the kubelet's flags.

use porthole_base::{phrase, text};

use crate::flags::command::Command;
use crate::flags::flag::Opinion;

/// Warns about the main thresholds that are disabled because others are set.
pub(crate) fn eviction_hard(value: &str, command: &Command<'_>) -> Option<Opinion> {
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

pub(crate) fn max_pods(value: &str, _: &Command<'_>) -> Option<Opinion> {
    (value.parse::<u32>().ok()? > 110).then_some(())?;
    Opinion::notable(text!(
        "More than the 110 that Kubernetes is tested with. The node's Pod range must have enough addresses: a /24 has 254.",
        "超过 Kubernetes 测试所用的 110。节点的 Pod 网段要有足够的地址：/24 有 254 个。"
    ))
}
