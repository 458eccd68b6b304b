//! The cards of workloads and of the objects around them.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::base::kind::Kind;
use crate::layout::architecture::cards::{Detail, group_card_without_objects};
use crate::layout::card::Card;
use crate::layout::diagram::chips::words;
use crate::layout::health::{Ranked, Readiness, object_health, pod_health};
use crate::layout::objects::ready_health;
use crate::layout::scene::{Caption, Drawn, Health};
use crate::layout::traffic::routes::{hosts, is_way_in};
use crate::layout::workloads::gather::Draft;
use crate::model::cluster::Cluster;
use crate::model::component::{Placement, Role};
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::pod::Pod;
use crate::model::records::record_of_pod;
use crate::model::spec::Form;
use crate::phrase;

/// A workload's card lists this many pods, the least healthy first.
const MAX_PODS: usize = 500;

pub(super) fn pods_of<'a>(draft: &Draft<'a>) -> Vec<&'a Pod> {
    draft.direct.iter().chain(draft.sets.values().flat_map(|it| &it.pods)).copied().collect()
}

/// The count of a workload's pods, with those that it wants and has not created. The text shows all pods if the ready ones agree.
pub(super) fn readiness(report: &Ranked<'_>, draft: &Draft<'_>, pods: &[&Pod]) -> Readiness {
    let count = Readiness::of(report, pods.iter().copied());
    let replicas = draft.listed.and_then(|it| it.replicas()).filter(|it| count.all > 0 && it.ready == u64::from(count.ready));
    Readiness { all: replicas.and_then(|it| u32::try_from(it.wanted).ok()).unwrap_or_default().max(count.all), ..count }
}

/// The card of a workload. It has the id of its object if that was pasted, else that of its worst pod.
pub(super) fn workload(report: &Ranked<'_>, draft: &Draft<'_>, count: Readiness) -> Option<Card> {
    let mut pods = pods_of(draft);
    let sets = draft.sets.values().filter_map(|it| it.listed);
    let owners: Vec<ObjectRef> = draft.listed.into_iter().chain(sets).map(|it| it.id.clone()).collect();
    let mut card = match group_card_without_objects(report, &pods, None, Detail::Restarts) {
        Some(card) => card,
        None => declared(report, owners.first()?),
    };
    if let Some(title) = card.captions.first_mut() {
        *title = Caption::Name(draft.place.name.clone());
    }
    if let (true, Some(it)) = (pods.is_empty(), draft.listed.and_then(|it| it.replicas()).filter(|_| !is_manifest(&report.cluster, &card)))
    {
        let [ready, wanted] = [it.ready, it.wanted].map(|count| u32::try_from(count).unwrap_or(u32::MAX));
        card.health = if wanted == 0 { Health::Unknown } else { ready_health(ready, wanted) };
        let state = match wanted {
            0 if draft.place.kind == Some(Kind::DaemonSet) => words(phrase!("matches no node", "没有匹配的节点")),
            0 => Caption::ScaledToZero,
            _ => Caption::ReadyOf(ready, wanted),
        };
        card.captions.insert(1, state);
    }
    for caption in card.captions.iter_mut().filter(|it| matches!(it, Caption::ReadyOf(..)) && count.all > 0) {
        *caption = count.caption();
    }
    if count.unreachable > 0 {
        card.health = card.health.max(ready_health(count.ready, count.all));
    }
    // The pods that a lost node or an old revision leaves behind do not break a workload whose other pods serve.
    if count.ready > 0 {
        card.health = card.health.min(Health::Look);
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
    if pods.len() > 1 {
        card.put_status_first();
    }
    if pods.len() > MAX_PODS {
        pods.sort_by_cached_key(|it| Reverse(pod_health(report, it)));
    }
    let record = match pods.first() {
        Some(pod) => record_of_pod(pod),
        None => owners.first().and_then(|id| report.cluster.record_of(id)),
    };
    card.captions.extend(record.map(|record| Caption::Component(record.id.to_owned())));
    card.health = owners.iter().fold(card.health, |health, id| object_health(report, id, health));
    card.id = draft.listed.map_or(card.id, |it| PartId::Pod(it.id.clone()));
    card.objects = owners.into_iter().chain(pods.iter().take(MAX_PODS).map(|it| it.id.clone())).collect();
    Some(card)
}

/// The card of a workload without pods. Its icon shows its kind, so its detail is its schedule or its number of replicas.
fn declared(report: &Ranked<'_>, id: &ObjectRef) -> Card {
    let mut card = object(report, id);
    let spec = report.cluster.graph.spec(id).filter(|it| it.form == Form::Manifest || id.kind == Kind::CronJob).map(|it| &it.root);
    let schedule = spec.and_then(|it| it.text_at("spec.schedule")).map(|it| Caption::Verbatim(it.to_owned()));
    let replicas = spec
        .and_then(|it| it.select("spec.replicas|instances").first()?.int())
        .filter(|it| *it != 1)
        .map(|it| Caption::Verbatim(format!("×{it}")));
    // No icon shows the kind of a custom resource.
    card.captions.splice(if id.kind.is_custom() { 2..2 } else { 1..2 }, schedule.or(replicas));
    card
}

pub(in crate::layout::diagram) fn is_manifest(cluster: &Cluster, card: &Card) -> bool {
    card.objects.first().and_then(|id| cluster.graph.spec(id)).is_some_and(|it| it.form == Form::Manifest)
}

/// The card of any object. A route is titled with its host, and an object that was not pasted is drawn as a placeholder.
pub(in crate::layout::diagram) fn object(report: &Ranked<'_>, id: &ObjectRef) -> Card {
    let cluster = &report.cluster;
    let (listed, spec) = (cluster.others.get(id), cluster.graph.spec(id));
    let kind = id.kind.short_name();
    let all_hosts: BTreeSet<&str> = cluster.graph.links_from(id).iter().flat_map(|it| cluster.graph.hosts(it)).collect();
    let host =
        all_hosts.first().map(|first| if all_hosts.len() > 1 { format!("{first} +{}", all_hosts.len() - 1) } else { (*first).to_owned() });
    let printed = listed.filter(|_| is_way_in(&id.kind)).map(hosts).filter(|it| it.contains('.'));
    let mut captions = match host.or(printed) {
        _ if id.is_outside_host() => {
            return Card {
                health: Health::Unknown,
                objects: vec![id.clone()],
                ..Card::new(PartId::Pod(id.clone()), vec![Caption::Name(id.name.clone())])
            };
        }
        Some(host) => vec![Caption::Name(host), Caption::Verbatim(format!("{kind} {}", id.name))],
        None if id.is_stand_in() => vec![Caption::Verbatim(kind.to_owned()), words(phrase!("name not shown", "未显示名称"))],
        None => vec![Caption::Name(id.name.clone()), Caption::Verbatim(kind.to_owned())],
    };
    captions.extend(
        listed.and_then(|it| it.at("status.phase")).filter(|it| !it.value.is_empty()).map(|it| Caption::Verbatim(it.value.clone())),
    );
    // That an object exists does not show that it works.
    let health = object_health(report, id, Health::Unknown);
    let is_seen = listed.is_some() || spec.is_some() || health >= Health::Look;
    let presence = if is_seen { Drawn::Seen } else { Drawn::NotShown };
    Card { health, presence, objects: vec![id.clone()], ..Card::new(PartId::Pod(id.clone()), captions) }
}

/// Whether the object is created automatically in every namespace.
pub(super) fn is_given(id: &ObjectRef) -> bool {
    match id.kind {
        // Before Kubernetes 1.22, every pod mounted the Secret with its account's token.
        Kind::Secret => id.name.starts_with("default-token-"),
        Kind::ServiceAccount => id.name == "default",
        Kind::ConfigMap => matches!(id.name.as_str(), "kube-root-ca.crt" | "openshift-service-ca.crt"),
        _ => false,
    }
}

/// Whether a pod serves the cluster, and is none of its applications.
pub(super) fn is_infrastructure(pod: &Pod) -> bool {
    pod.component.as_ref().is_some_and(|component| {
        let is_application = matches!(component.role, Role::Monitoring | Role::Logging | Role::Delivery | Role::Management | Role::AddOn);
        !is_application || component.placement == Placement::PerNode || pod.id.namespace.as_deref() == Some("kube-system")
    })
}
