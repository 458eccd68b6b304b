//! The health, the count and the state of a card that stands for pods.

use std::cmp::Reverse;

use porthole_base::phrase;
use porthole_diagnose::result::finding::Severity;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_status;

use crate::diagram::card::{MAX_DOTS, ObjectCard};
use crate::diagram::chips::words;
use crate::health::{Ranked, Readiness, is_serving, pod_health, pods_ready};
use crate::scene::{Caption, Symbol};

/// The caller lists the objects, because a workload can have thousands of pods.
pub(in crate::diagram) fn of_pods(report: &Ranked<'_>, id: PartId, name: Caption, symbol: Symbol, pods: &[&Pod]) -> ObjectCard {
    let mut card = ObjectCard::new(id, name, symbol);
    // Pods that have ended do not count if others run, unless they are an incident, or have failed and are the newest.
    let (live, ended): (Vec<&Pod>, Vec<&Pod>) = pods.iter().partition(|pod| !report.has_finished(pod));
    let is_incident = |pod: &&Pod| report.findings_about(&pod.id).any(|finding| finding.is_root() && finding.severity > Severity::Info);
    let youngest = if ended.is_empty() { None } else { live.iter().filter_map(|pod| pod.printed_age_secs()).min() };
    let is_newest_failure = |pod: &Pod| pod.is_well() == Some(false) && pod.printed_age_secs().is_some_and(|secs| Some(secs) < youngest);
    let shown = ended.into_iter().filter(|pod| live.is_empty() || is_newest_failure(pod) || is_incident(pod));
    let counted: Vec<&Pod> = live.iter().copied().chain(shown).collect();
    let urgency = |pod: &Pod| (Reverse(pod_health(report, pod)), pod.is_well() != Some(false), Reverse(pod.restart_count()));
    let Some(worst) = counted.iter().min_by_key(|pod| urgency(pod)) else { return card };
    card.health = pod_health(report, worst);
    card.count = Readiness::of(report, live.iter().copied());
    if counted.len() <= MAX_DOTS && counted.iter().any(|pod| pod.status.is_some()) {
        card.dots = counted.iter().map(|pod| (pod.id.clone(), pod_health(report, pod))).collect();
    }
    card.state = if live.is_empty() && pods.len() > 1 && !card.is_faulty() { Some(pods_ready(report, pods)) } else { state(worst) };
    card
}

/// A card for one pod, without a count.
pub(in crate::diagram) fn of_pod(report: &Ranked<'_>, name: Caption, symbol: Symbol, pod: &Pod) -> ObjectCard {
    let mut card = ObjectCard::new(PartId::Pod(pod.id.clone()), name, symbol);
    (card.health, card.objects, card.state) = (pod_health(report, pod), vec![pod.id.clone()], state(pod));
    if card.state.is_none() && is_serving(report, pod) == Some(false) {
        card.state = Some(words(phrase!("not serving", "无法提供服务")));
    }
    card.explain_colour(report);
    card
}

/// `None` for a pod that runs and is ready.
pub(in crate::diagram) fn state(pod: &Pod) -> Option<Caption> {
    let restarts = pod.restart_count();
    let is_unwell = pod.is_well() == Some(false);
    match pod_status(pod) {
        "" | "Running" if !is_unwell => None,
        "" | "Running" if restarts == 0 => Some(words(phrase!("not ready", "未就绪"))),
        "" | "Running" => Some(words(phrase!("not ready · {n} ‹restart|restarts›", "未就绪 · 重启 {n} 次", n = restarts))),
        status if is_unwell && restarts > 0 => Some(Caption::StatusRestarts(status.to_owned(), restarts)),
        status => Some(Caption::Verbatim(status.to_owned())),
    }
}
