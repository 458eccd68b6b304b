//! The two revisions of a Deployment whose rollout has not finished.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_explain::words::ago;
use porthole_model::identity::groups::Workload;
use porthole_model::pod::Pod;

use crate::diagram::card::ObjectCard;
use crate::diagram::card::pods::of_pods;
use crate::diagram::chips::{pod_part, words};
use crate::health::Ranked;
use crate::scene::Symbol;

/// A row for each. Empty unless their ages differ, only the new one fails, and the old one has a ready pod.
pub(super) fn rows(report: &Ranked<'_>, draft: &Workload<'_>) -> Vec<ObjectCard> {
    let mut sets: Vec<(i64, Vec<&Pod>)> = Vec::new();
    for (_, set) in draft.sets.iter().filter(|((kind, _), _)| *kind == Kind::ReplicaSet) {
        let pods: Vec<&Pod> = set.pods.iter().copied().filter(|pod| !report.has_finished(pod)).collect();
        sets.extend(pods.iter().filter_map(|pod| Some(pod.age_secs.as_ref()?.value)).max().map(|age| (age, pods)));
    }
    sets.order_by_key(|(age, _)| *age);
    let [new, old] = sets.as_slice() else { return Vec::new() };
    let rows = row(report, phrase!("Old revision", "旧版本"), old).zip(row(report, phrase!("New revision", "新版本"), new));
    match rows {
        Some((older, newer)) if old.0 > new.0 && older.count.ready > 0 && !older.is_faulty() && newer.is_faulty() => vec![older, newer],
        _ => Vec::new(),
    }
}

fn row(report: &Ranked<'_>, name: Phrase, (age, pods): &(i64, Vec<&Pod>)) -> Option<ObjectCard> {
    let mut card = of_pods(report, pod_part(&pods.first()?.id, "revision"), words(name), Symbol::Group, pods);
    let state = if card.count.ready > 0 { phrase!("serves", "仍在服务") } else { phrase!("not ready", "未就绪") };
    card.state = Some(words(phrase!("{state} · {age}", "{state} · {age}", state = state, age = ago(*age))));
    card.objects = pods.iter().map(|pod| pod.id.clone()).collect();
    Some(card)
}
