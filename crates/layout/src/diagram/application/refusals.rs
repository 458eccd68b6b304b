//! The nodes that refuse a Pending pod, grouped by the scheduler's reasons.

use std::cmp::Reverse;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_diagnose::families::pending::{counts, deciding_reason};
use porthole_diagnose::read::scheduler::{Reason, Refusal, RefusalReason};
use porthole_model::pod::Pod;
use porthole_model::quantity::format_quantity;
use porthole_model::query::node_fit::{affinity, allocatable, request, selected, selector, untolerated};

use crate::diagram::application::neighbours::wire;
use crate::diagram::application::panel::Panel;
use crate::diagram::application::subject::Subject;
use crate::diagram::card::ObjectCard;
use crate::diagram::chips::words;
use crate::nodes::capacity::requested;
use crate::scene::{Figure, Health, Setting, Symbol};

const MAX_NODES: usize = 4;

/// The nodes that the verdict is about are first, and red.
pub(super) fn panels(subject: &Subject<'_>) -> Vec<Panel> {
    let Some((pod, mut refusal)) = subject.pod.as_deref().zip(subject.refusal()) else { return Vec::new() };
    let deciding = deciding_reason(&subject.report.cluster, pod, &refusal);
    refusal.reasons.order_by_key(|reason| Reverse((reason.what == deciding, reason.what)));
    // The scheduler lists each value of a taint separately.
    refusal.reasons.dedup_by(|next, first| {
        let is_same_taint = first.taint().is_some() && first.taint() == next.taint();
        if is_same_taint {
            first.nodes = first.nodes.saturating_add(next.nodes);
        }
        is_same_taint
    });
    let mut panels = Vec::new();
    // If its claim is the cause, that has a card of its own.
    for reason in refusal.reasons.iter().filter(|reason| reason.what != RefusalReason::Claim || subject.is_cause) {
        let title = match reason.nodes {
            _ if reason.what == RefusalReason::Claim => phrase!("Waits for a PVC", "等待 PVC"),
            0 => phrase!("No node fits", "没有合适的节点"),
            _ => counts(&Refusal { reasons: vec![*reason], ..refusal }).phrase(),
        };
        let total = refusal.of.map(|n| phrase!("0 of {n} ‹node fits|nodes fit›", "{n} 个节点都不合适", n = n));
        let health = if reason.what == deciding { Health::Broken } else { Health::Unknown };
        let symbol = if reason.what == RefusalReason::Claim { Symbol::Volume } else { Symbol::Node };
        let mut card = ObjectCard::new(subject.part(&format!("refusal:{}", panels.len())), words(title.clone()), symbol);
        (card.health, card.state) = (health, total.map(words));
        let mut settings = vec![Setting::new(phrase!("Scheduler", "调度器"), reason.words).failing_if(reason.what == deciding)];
        settings.extend(details(subject, pod, reason));
        panels.push(Panel { wire: Some(wire(&subject.part(""), &card.id, health, title)), card, settings });
    }
    panels
}

fn details(subject: &Subject<'_>, pod: &Pod, reason: &Reason<'_>) -> Vec<Setting> {
    let nodes = subject.report.cluster.nodes.values();
    match reason.what {
        RefusalReason::Insufficient => reason.resource().map_or_default(|resource| room_left(subject, pod, resource)),
        RefusalReason::Selector => {
            let labels = selector(pod).into_iter().map(|(key, value)| format!("{key}={value}")).chain(affinity(pod));
            labels.take(MAX_NODES).map(|label| Setting::new(phrase!("Pod requires", "Pod 要求"), label)).collect()
        }
        RefusalReason::Taint => {
            let is_meant = |taint: &&str| reason.taint().is_none_or(|key| taint.starts_with(key));
            let tainted = nodes.filter_map(|node| Some((&node.id.name, untolerated(pod, node).into_iter().find(is_meant)?)));
            tainted.take(MAX_NODES).map(|(name, taint)| Setting::new(Phrase::untranslated(name), taint)).collect()
        }
        RefusalReason::Unschedulable if reason.is_cordon() => nodes
            .filter(|node| node.is_cordoned())
            .take(MAX_NODES)
            .map(|node| Setting::new(phrase!("Node", "节点"), &node.id.name))
            .collect(),
        _ => Vec::new(),
    }
}

/// The nodes that would take the pod but for this resource, those with most of it left first.
fn room_left(subject: &Subject<'_>, pod: &Pod, resource: &str) -> Vec<Setting> {
    let Some(wanted) = request(pod, resource) else { return Vec::new() };
    let nodes = subject.report.cluster.nodes.values();
    let eligible = nodes.filter(|node| !node.is_cordoned() && untolerated(pod, node).is_empty() && selected(pod, node) != Some(false));
    let mut amounts: Vec<_> =
        eligible.filter_map(|node| Some((node, allocatable(node, resource)?, requested(subject.report, node, resource)))).collect();
    let left = |offered: i64, taken: Option<i64>| offered.saturating_sub(taken.unwrap_or(0)).max(0);
    amounts.retain(|(_, offered, taken)| left(*offered, *taken) < wanted);
    amounts.order_by_key(|(_, offered, taken)| Reverse(left(*offered, *taken)));
    let mut all = Vec::new();
    for (node, offered, taken) in amounts.into_iter().take(MAX_NODES) {
        let [left, needed] = [left(offered, taken), wanted].map(|amount| format_quantity(resource, amount));
        let value = match taken {
            Some(_) => phrase!("{left} left, {needed} needed", "剩余 {left}，需要 {needed}", left = left, needed = needed),
            None => phrase!("{left} in total, {needed} needed", "总共 {left}，需要 {needed}", left = left, needed = needed),
        };
        let figure = Some(Figure::bar(taken.unwrap_or(0), wanted, offered, phrase!("allocatable", "可分配")));
        all.push(Setting { figure, ..Setting::worded(Phrase::untranslated(&node.id.name), value) });
    }
    all
}
