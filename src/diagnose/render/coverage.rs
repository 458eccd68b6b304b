//! What was checked, and what keeps the checks from proving that nothing is wrong.

use std::collections::BTreeMap;

use crate::base::i18n::{Phrase, thousands};
use crate::base::kind::Kind;
use crate::catalogue::PEOPLE;
use crate::diagnose::diagnosis::Limit;
use crate::diagnose::families::wiring::manifests;
use crate::diagnose::read::Messages;
use crate::diagnose::read::standing::{Resolution, Standing};
use crate::diagnose::render::checked_links;
use crate::model::cluster::{Cluster, Other};
use crate::model::health::Health;
use crate::phrase;

/// How many kinds are counted by name; the others are counted together.
const MAX_KINDS: usize = 6;

/// `Node 3 · Pod 26 · Event 41 · Service 12 · 310 log messages`; empty if there is nothing.
pub(crate) fn coverage(cluster: &Cluster) -> Phrase {
    let mut kinds: BTreeMap<&str, usize> = BTreeMap::new();
    for other in cluster.others.values() {
        *kinds.entry(other.id.kind.name()).or_default() += 1;
    }
    let first = [(Kind::Node, cluster.nodes.len()), (Kind::Pod, cluster.pods.len()), (Kind::Event, cluster.events.len())];
    let count = |name: &str, n: usize| Phrase::untranslated(format!("{name} {}", thousands(n as u64)));
    let mut all: Vec<Phrase> = first.iter().filter(|(_, n)| *n > 0).map(|(kind, n)| count(kind.name(), *n)).collect();
    all.extend(kinds.iter().take(MAX_KINDS).map(|(kind, n)| count(kind, *n)));
    let rest: usize = kinds.iter().skip(MAX_KINDS).map(|(_, n)| n).sum();
    if rest > 0 {
        all.push(phrase!("{n} ‹other|others›", "其他 {n} 个", n = rest));
    }
    let logs = cluster.logs.iter().filter(|it| it.program.as_deref() != Some(PEOPLE)).count();
    match logs {
        0 => {}
        1 => all.push(phrase!("1 log message", "1 条日志消息")),
        n => all.push(phrase!("{n} log messages", "{n} 条日志消息", n = n)),
    }
    all.extend(checked_links::checked(cluster));
    let join = |say: fn(&Phrase) -> &String| all.iter().map(|it| say(it).as_str()).collect::<Vec<_>>().join(" · ");
    Phrase { en: join(|it| &it.en), zh: join(|it| &it.zh) }
}

/// "No fault found" needs objects that were read completely, and a live state that some check applies to.
pub(crate) fn limit(messages: &Messages<'_>) -> Option<Limit> {
    let cluster = messages.cluster;
    let shows_state = cluster.shows_state()
        || cluster.others.values().any(|it| has_live_state(cluster, it))
        || !cluster.events.is_empty()
        || !cluster.checks.is_empty()
        || messages.all.iter().any(|it| it.standing == Standing::Resolved(Resolution::Succeeded));
    if cluster.messages.iter().any(|it| it.is_collection_gap()) {
        return Some(Limit::NotCollected);
    }
    if cluster.provenance.unread_lines > 0 {
        return Some(Limit::PartlyRead);
    }
    let is_checked = manifests(cluster).any(|it| !it.is_partial);
    (!shows_state).then_some(if is_checked { Limit::OnlyManifests } else { Limit::NoState })
}

fn has_live_state(cluster: &Cluster, it: &Other) -> bool {
    let only_holds_data = matches!(it.id.kind, Kind::ConfigMap | Kind::Secret | Kind::ServiceAccount);
    let is_state = |key: &str| matches!(key, "AGE" | "STATUS" | "Status" | "Events") || key.starts_with("status.");
    let shows_state = it.fields.keys().any(|key| is_state(key));
    !only_holds_data && (shows_state || it.id.kind != Kind::Endpoints && cluster.health(&it.id) != Health::Unknown)
}
