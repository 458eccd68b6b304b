//! Pods → cards with title, details and health.

use std::cmp::Reverse;

use crate::base::order::SharedSort;
use crate::layout::card::Card;
use crate::layout::health::{Ranked, is_serving, pod_health, pods_ready};
use crate::layout::scene::{Caption, Drawn, Health};
use crate::model::identity::WorkloadId;
use crate::model::part::PartId;
use crate::model::pod::{Pod, Restarts};
use crate::text;

#[doc(hidden)]
pub use crate::compat::f09e732::layout_architecture_cards::*;

/// What the card of a healthy pod shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// Only the name.
    Name,
    /// The name and restarts.
    Restarts,
    /// The name, role and restarts.
    Job,
}

/// The card of one pod.
pub fn pod_card(report: &Ranked<'_>, pod: &Pod, detail: Detail) -> Card {
    let title = match &pod.component {
        Some(component) => Caption::Product(component.product.clone()),
        None => Caption::Name(WorkloadId::around(pod).name().to_owned()),
    };
    let health = pod_health(report, pod);
    let mut captions = vec![title];
    if let (Detail::Job, Some(component)) = (detail, &pod.component) {
        captions.push(Caption::Role(component.role));
    }
    let runs = pod.status.as_ref().is_none_or(|it| it.value == "Running");
    if runs && pod.is_well() == Some(true) && is_serving(report, pod) == Some(false) {
        captions.push(Caption::Words(text!("not serving", "无法提供服务").phrase()));
    } else {
        captions.extend(state(pod).filter(|_| detail != Detail::Name || health > Health::Ok || !runs));
    }
    Card { health, objects: vec![pod.id.clone()], ..Card::new(PartId::Pod(pod.id.clone()), captions) }
}

/// The card of the pods of one product or workload. Without an `id`, the card gets the id of the least healthy pod.
pub fn group_card(report: &Ranked<'_>, pods: &[&Pod], id: Option<PartId>, detail: Detail) -> Option<Card> {
    let card = group_card_without_objects(report, pods, id, detail)?;
    Some(Card { objects: pods.iter().map(|pod| pod.id.clone()).collect(), ..card })
}

/// Like [`group_card`], but leaves `objects` for the caller to fill.
fn group_card_without_objects(report: &Ranked<'_>, pods: &[&Pod], id: Option<PartId>, detail: Detail) -> Option<Card> {
    // Pods that have ended are not counted if others are running.
    let counted: Vec<&Pod> = pods.iter().copied().filter(|pod| !report.has_finished(pod)).collect();
    let counted = if counted.is_empty() { pods } else { &counted };
    let worst = *counted.iter().min_by_key(|pod| (Reverse(pod_health(report, pod)), &pod.id))?;
    if pods.len() == 1 {
        return Some(pod_card(report, worst, detail));
    }
    let count = u32::try_from(counted.len()).unwrap_or(u32::MAX);
    let title = match &worst.component {
        Some(component) => Caption::ProductCount(component.product.clone(), count),
        None => Caption::Name(WorkloadId::around(worst).name().to_owned()),
    };
    let mut captions = vec![title];
    if let (Detail::Job, Some(component)) = (detail, &worst.component) {
        captions.push(Caption::Role(component.role));
    }
    captions.push(pods_ready(report, counted));
    if worst.is_well() == Some(false) {
        captions.extend(state(worst));
    }
    Some(Card { health: pod_health(report, worst), ..Card::new(id.unwrap_or_else(|| PartId::Pod(worst.id.clone())), captions) })
}

/// Limits the number of cards: keeps the worst, and adds one with the number of the others.
pub fn cap_cards(mut cards: Vec<Card>, cap: usize, more: PartId) -> Vec<Card> {
    if cards.len() <= cap {
        return cards;
    }
    cards.order_by_key(|card| Reverse(card.health));
    let left = cards.split_off(cap.saturating_sub(1));
    let caption = Caption::More(u32::try_from(left.len()).unwrap_or(u32::MAX));
    let health = left.iter().map(|card| card.health).max().unwrap_or_default();
    let objects = left.into_iter().flat_map(|card| card.objects).collect();
    cards.push(Card { health, objects, presence: Drawn::Seen, ..Card::new(more, vec![caption]) });
    cards
}

/// The details: STATUS and restarts if it is unhealthy, else restarts.
fn state(pod: &Pod) -> Option<Caption> {
    let restarts = pod.restarts.as_ref().map(|it| it.value);
    let status = pod.status.as_ref().map(|it| it.value.clone());
    match (status, restarts, pod.is_well()) {
        (Some(status), Some(restarts), Some(false)) => Some(Caption::StatusRestarts(status, restarts.count)),
        (Some(status), Some(Restarts { count: 0, .. }) | None, _) => Some(Caption::Verbatim(status)),
        (_, restarts, _) => restarts.map(|it| Caption::Restarts(it.count, None)),
    }
}
