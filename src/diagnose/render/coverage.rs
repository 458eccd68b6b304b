//! What the rules checked, in words.

use crate::i18n::{Phrase, thousands};
use crate::kind::Kind;
use crate::meanings::PEOPLE;
use crate::model::cluster::Cluster;
use crate::order::Map;
use crate::phrase;

/// How many kinds are counted by name; the others are counted together.
const MOST: usize = 6;

/// `Node 3 · Pod 26 · Event 41 · Service 12 · 310 relevant log lines`; empty if there is nothing.
pub(crate) fn coverage(cluster: &Cluster) -> Phrase {
    let mut kinds: Map<&str, usize> = Map::new();
    for other in cluster.others.values() {
        *kinds.slot(other.id.kind.name(), || 0) += 1;
    }
    let first = [(Kind::Node, cluster.nodes.len()), (Kind::Pod, cluster.pods.len()), (Kind::Event, cluster.events.len())];
    let count = |name: &str, n: usize| Phrase::untranslated(format!("{name} {}", thousands(n as u64)));
    let mut all: Vec<Phrase> = first.iter().filter(|(_, n)| *n > 0).map(|(kind, n)| count(kind.name(), *n)).collect();
    all.extend(kinds.iter().take(MOST).map(|(kind, n)| count(kind, *n)));
    let rest: usize = kinds.iter().skip(MOST).map(|(_, n)| n).sum();
    if rest > 0 {
        all.push(phrase!("{n} others", "其他 {n} 个", n = rest));
    }
    let logs = cluster.logs.iter().filter(|it| it.program.as_deref() != Some(PEOPLE)).count();
    if logs > 0 {
        all.push(phrase!("{n} relevant log lines", "{n} 行可作依据的日志", n = logs));
    }
    let join = |say: fn(&Phrase) -> &String| all.iter().map(|it| say(it).as_str()).collect::<Vec<_>>().join(" · ");
    Phrase { en: join(|it| &it.en), zh: join(|it| &it.zh) }
}
