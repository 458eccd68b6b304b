//! What was checked.

use std::collections::BTreeMap;

use porthole_base::i18n::{Phrase, thousands};
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_catalogue::PEOPLE;
use porthole_model::cluster::Cluster;
use porthole_model::query::pods::list_names;
use porthole_model::remarks::RequestCount;

use crate::render::checked_references;

/// How many kinds are counted by name; the others are counted together.
const MAX_KINDS: usize = 6;

/// `3 nodes · 26 pods · 41 events · 12 services · 310 notable log messages`; empty if there is nothing.
pub(crate) fn coverage(cluster: &Cluster) -> Phrase {
    let mut kinds: BTreeMap<&str, usize> = BTreeMap::new();
    for other in cluster.others.values() {
        *kinds.entry(other.id.kind.name()).or_default() += 1;
    }
    // A controller also logs its events. Those do not show that the events were listed.
    let listed_events = cluster.events.iter().filter(|event| cluster.log_around(event.span).is_none()).count();
    let first = [(Kind::Node, cluster.nodes.len()), (Kind::Pod, cluster.pods.len()), (Kind::Event, listed_events)];
    let mut all: Vec<Phrase> = first.iter().filter(|(_, n)| *n > 0).map(|(kind, n)| count(kind.name(), *n)).collect();
    all.extend(kinds.iter().take(MAX_KINDS).map(|(kind, n)| count(kind, *n)));
    let rest: usize = kinds.iter().skip(MAX_KINDS).map(|(_, n)| n).sum();
    if rest > 0 {
        all.push(phrase!("{n} ‹other|others›", "其他 {n} 个", n = rest));
    }
    let logs = cluster.logs.iter().filter(|it| it.program.as_deref() != Some(PEOPLE)).count();
    match logs {
        0 => {}
        1 => all.push(phrase!("1 notable log message", "1 条值得注意的日志消息")),
        n => all.push(phrase!("{n} notable log messages", "{n} 条值得注意的日志消息", n = n)),
    }
    all.extend(of_logs(cluster));
    all.extend(checked_references::checked(cluster));
    let unread = &cluster.observations.remarks.unread_kinds;
    if !unread.is_empty() {
        all.push(phrase!("not read: {kinds}", "未读取：{kinds}", kinds = list_names(unread.iter().map(String::as_str))));
    }
    let join = |say: fn(&Phrase) -> &String| all.iter().map(|it| say(it).as_str()).collect::<Vec<_>>().join(" · ");
    Phrase { en: join(|it| &it.en), zh: join(|it| &it.zh) }
}

fn count(kind: &str, n: usize) -> Phrase {
    let noun = match Kind::parse(kind) {
        Kind::Other(_) => kind.to_owned(),
        Kind::Endpoints if n == 1 => format!("{kind} object"),
        _ if n == 1 => kind.to_lowercase(),
        known => known.plural().to_owned(),
    };
    let n = thousands(n as u64);
    Phrase { en: format!("{n} {noun}"), zh: format!("{n} 个 {kind}") }
}

/// What the logs add to the state of ready pods, or that there are none.
fn of_logs(cluster: &Cluster) -> Option<Phrase> {
    let of_sender = cluster.observations.remarks.sender_requests;
    let RequestCount { total: n, server_errors: failed } = of_sender.unwrap_or_else(|| cluster.observations.request_count());
    match n {
        0 if cluster.pods.is_empty() => None,
        0 if of_sender.is_some() => Some(phrase!("no requests in the sender's logs", "发送方的日志中没有请求记录")),
        0 if cluster.log_texts.is_empty() => Some(phrase!("no logs", "没有日志")),
        0 => Some(phrase!("no requests in the logs", "日志中没有请求记录")),
        _ if of_sender.is_some() => Some(phrase!(
            "{n} ‹request|requests› in the sender's logs, {failed} with a server error",
            "发送方的日志中有 {n} 个请求，其中 {failed} 个服务端错误",
            n = n,
            failed = failed
        )),
        _ => Some(phrase!(
            "{n} ‹request|requests›, {failed} with a server error",
            "{n} 个请求，其中 {failed} 个服务端错误",
            n = n,
            failed = failed
        )),
    }
}
