//! The cards of workloads and of the objects around them.

use std::cmp::Reverse;

use crate::base::kind::Kind;
use crate::layout::architecture::cards::{Detail, group_card_without_objects};
use crate::layout::card::Card;
use crate::layout::diagram::chips::words;
use crate::layout::health::{Ranked, Readiness, object_health, pod_health};
use crate::layout::objects::ready_health;
use crate::layout::scene::{Caption, Drawn, Health};
use crate::layout::workloads::gather::Draft;
use crate::model::cluster::Cluster;
use crate::model::graph::{Break, Link, State};
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::pod::Pod;
use crate::model::spec::Form;
use crate::phrase;

/// A workload's card lists this many pods, the least healthy first.
const MAX_PODS: usize = 500;

pub(super) fn pods_of<'a>(draft: &Draft<'a>) -> Vec<&'a Pod> {
    draft.direct.iter().chain(draft.sets.values().flat_map(|it| &it.pods)).copied().collect()
}

/// The card of a workload. It has the id of its object if that was pasted, else that of its worst pod.
pub(super) fn workload(report: &Ranked<'_>, draft: &Draft<'_>) -> Option<Card> {
    let mut pods = pods_of(draft);
    let sets = draft.sets.values().filter_map(|it| it.listed);
    let owners: Vec<ObjectRef> = draft.listed.into_iter().chain(sets).map(|it| it.id.clone()).collect();
    let mut card = match group_card_without_objects(report, &pods, None, Detail::Restarts) {
        Some(card) => card,
        None => object(report, owners.first()?),
    };
    if let Some(title) = card.captions.first_mut() {
        *title = Caption::Name(draft.place.name.clone());
    }
    if let (true, Some(it)) = (pods.is_empty(), draft.listed.and_then(|it| it.replicas()).filter(|_| !is_manifest(&report.cluster, &card)))
    {
        let [ready, wanted] = [it.ready, it.wanted].map(|count| u32::try_from(count).unwrap_or(u32::MAX));
        card.health = ready_health(ready, wanted);
        card.captions.insert(1, if wanted == 0 { Caption::ScaledToZero } else { Caption::ReadyOf(ready, wanted) });
    }
    let count = Readiness::of(report, pods.iter().copied());
    if count.unreachable > 0 {
        card.health = card.health.max(ready_health(count.ready, count.all));
    }
    let runs = |pod: &Pod| pod.status.as_ref().is_some_and(|it| it.value == "Running");
    if let [only] = pods.as_slice()
        && runs(only)
    {
        card.captions.truncate(if card.health == Health::Ok || count.unreachable > 0 { 1 } else { 2 });
        card.captions.insert(1, count.caption());
    }
    for caption in &mut card.captions {
        if let Caption::StatusRestarts(status, 0) = caption {
            *caption = Caption::Verbatim(std::mem::take(status));
        }
    }
    // A status other than Running matters more than the count, and a narrow chip shows only the first detail.
    if matches!(card.captions.get(2), Some(Caption::StatusRestarts(it, _) | Caption::Verbatim(it)) if it != "Running") && pods.len() > 1 {
        card.captions.swap(1, 2);
    }
    if pods.len() > MAX_PODS {
        pods.sort_by_cached_key(|it| Reverse(pod_health(report, it)));
    }
    card.health = owners.iter().fold(card.health, |health, id| object_health(report, id, health));
    card.id = draft.listed.map_or(card.id, |it| PartId::Pod(it.id.clone()));
    card.objects = owners.into_iter().chain(pods.iter().take(MAX_PODS).map(|it| it.id.clone())).collect();
    Some(card)
}

fn is_manifest(cluster: &Cluster, card: &Card) -> bool {
    card.objects.first().and_then(|id| cluster.graph.spec(id)).is_some_and(|it| it.form == Form::Manifest)
}

/// The kind of an object, short enough for a chip.
pub(crate) fn short_kind(id: &ObjectRef) -> &str {
    match id.kind {
        Kind::PersistentVolumeClaim => "PVC",
        Kind::HorizontalPodAutoscaler => "HPA",
        Kind::PodDisruptionBudget => "PDB",
        _ => id.kind.name().split('.').next().unwrap_or_default(),
    }
}

/// The card of any object. A route is titled with its host, and an object that was not pasted is drawn as a placeholder.
pub(super) fn object(report: &Ranked<'_>, id: &ObjectRef) -> Card {
    let cluster = &report.cluster;
    let (listed, spec) = (cluster.others.get(id), cluster.graph.spec(id));
    let kind = short_kind(id);
    let host = cluster.graph.links_from(id).iter().find_map(|it| cluster.graph.hosts(it).first().copied());
    let mut captions = match host {
        Some(host) => vec![Caption::Name(host.to_owned()), Caption::Verbatim(format!("{kind} {}", id.name))],
        None if id.is_stand_in() => vec![Caption::Verbatim(kind.to_owned()), words(phrase!("name not shown", "未显示名称"))],
        None => vec![Caption::Name(id.name.clone()), Caption::Verbatim(kind.to_owned())],
    };
    captions.extend(
        listed
            .and_then(|it| it.field(&["STATUS", "Status", "status.phase"]))
            .filter(|it| !it.value.is_empty())
            .map(|it| Caption::Verbatim(it.value.clone())),
    );
    let is_live = spec.map_or(listed.is_some(), |it| it.form != Form::Manifest);
    let health = object_health(report, id, if is_live { Health::Ok } else { Health::Unknown });
    let is_seen = listed.is_some() || spec.is_some() || health >= Health::Look;
    let presence = if is_seen { Drawn::Seen } else { Drawn::NotShown };
    Card { health, presence, objects: vec![id.clone()], ..Card::new(PartId::Pod(id.clone()), captions) }
}

/// The object at which the line of a reference ends. For a misspelt name or selector, that is the evident counterpart.
pub(super) fn ends(link: &Link) -> Vec<&ObjectRef> {
    match &link.state {
        State::Broken(Break::NearMiss(it) | Break::OtherNamespace(it)) => vec![it],
        _ if link.targets.is_empty() && !link.wanted.name.is_empty() => vec![&link.wanted],
        _ => link.targets.iter().collect(),
    }
}

/// The card at the end of a reference.
pub(super) fn target(report: &Ranked<'_>, link: &Link) -> Option<Card> {
    let mut card = object(report, ends(link).first()?);
    if matches!(link.state, State::Broken(Break::Missing(_))) {
        (card.presence, card.health) = (Drawn::Absent, Health::Broken);
        card.captions.push(words(phrase!("does not exist", "不存在")));
    } else if card.presence == Drawn::NotShown {
        card.captions.push(words(phrase!("not shown", "未展示")));
    }
    Some(card)
}

/// Whether the object is created automatically in every namespace.
pub(super) fn is_given(id: &ObjectRef) -> bool {
    ["kube-root-ca.crt", "default", "openshift-service-ca.crt"].contains(&id.name.as_str())
}
