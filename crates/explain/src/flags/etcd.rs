//! Judges the values of etcd's flags.

use porthole_base::{phrase, text};
use porthole_model::topology::Quorum;

use crate::flags::command::Command;
use crate::flags::flag::Opinion;

const GIB: u64 = 1 << 30;

fn urls(value: &str) -> impl Iterator<Item = &str> {
    value.split(',').map(str::trim).filter(|it| !it.is_empty())
}

fn is_local(url: &str) -> bool {
    ["://127.", "://localhost", "://[::1]"].iter().any(|local| url.contains(local))
}

// Source: etcd.io/docs/v3.5/faq, "What is failure tolerance?".
pub(crate) fn initial_cluster(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let members = u32::try_from(urls(value).count()).ok()?;
    match members {
        0 => None,
        1 => Opinion::plain(text!(
            "Only one member is listed, so this member bootstrapped the cluster. Others may have joined later.",
            "只有一个名称：它是集群的首个成员，之后可能有其他成员加入。"
        )),
        even if even % 2 == 0 => Opinion::notable(phrase!(
            "Bootstrapped with {even} members. An even number adds no fault tolerance over one member fewer.",
            "首次启动时有 {even} 个成员：偶数个成员能容忍的故障数，并不比少一个成员时多。",
            even = even
        )),
        odd => Opinion::plain(phrase!(
            "Bootstrapped with {count} members; writes need {needed} of them.",
            "首次启动时有 {count} 个成员：写入需要其中 {needed} 个。",
            count = odd,
            needed = Quorum::new(odd, odd).needed
        )),
    }
}

pub(crate) fn listen(value: &str, _: &Command<'_>) -> Option<Opinion> {
    if urls(value).any(|url| url.starts_with("http://") && !is_local(url)) {
        return Opinion::bad(text!(
            "Exposed to the network without encryption. Unless etcd authentication is enabled, anyone who can connect can read and \
             modify all cluster data.",
            "对网络开放且不加密。除非启用了 etcd 认证，否则任何能连接的人都可以读写集群的全部数据。"
        ));
    }
    urls(value).any(|url| url.contains("://0.0.0.0")).then_some(())?;
    Opinion::notable(text!(
        "Listens on all interfaces, protected only by client certificates.",
        "监听节点的所有地址；只有客户端证书提供保护。"
    ))
}

pub(crate) fn listen_metrics(value: &str, _: &Command<'_>) -> Option<Opinion> {
    if urls(value).all(is_local) {
        return Opinion::good(text!("Reachable only from the same node.", "只能从本节点访问。"));
    }
    Opinion::notable(text!(
        "Metrics and health checks are exposed to the network without authentication.",
        "无需认证即可从网络读取指标和健康状态。"
    ))
}

// Source: etcd.io/docs/v3.5/faq, "System requirements".
pub(crate) fn quota(value: &str, _: &Command<'_>) -> Option<Opinion> {
    let bytes: u64 = value.parse().ok()?;
    if bytes > 8 * GIB {
        return Opinion::notable(text!("Exceeds etcd's recommended maximum of 8 GiB.", "超过了 etcd 建议的上限 8 GiB。"));
    }
    (bytes > 0).then_some(())?;
    let tenths = (bytes * 10 + GIB / 2) / GIB;
    Opinion::plain(phrase!("About {gib} GiB.", "约 {gib} GiB。", gib = format!("{}.{}", tenths / 10, tenths % 10)))
}

// Source: etcd.io/docs/v3.5/tuning, with the heartbeat interval in place of the round-trip time.
pub(crate) fn election(value: &str, command: &Command<'_>) -> Option<Opinion> {
    let election: u64 = value.parse().ok()?;
    let heartbeat = command.number("heartbeat-interval").unwrap_or(100);
    (election < heartbeat.saturating_mul(10)).then_some(())?;
    Opinion::notable(phrase!(
        "Less than ten times the {heartbeat} ms heartbeat interval, so a brief disk or network delay can trigger an election.",
        "不足 {heartbeat} 毫秒心跳的十倍：磁盘或网络稍有延迟，就会触发重新选举。",
        heartbeat = heartbeat
    ))
}
