//! The cards of workloads and of the objects around them.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_base::pod_status::PodState;
use porthole_diagnose::result::finding::Severity;
use porthole_model::cluster::Cluster;
use porthole_model::component::{Placement, Role};
use porthole_model::identity::groups::Workload;
use porthole_model::identity::{Basis, without_ids};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_status;
use porthole_model::records::record_of_pod;
use porthole_model::spec::Form;

use crate::diagram::card::ObjectCard;
use crate::diagram::card::pods::of_pods;
use crate::diagram::chips::words;
use crate::diagram::map::symbol;
use crate::health::{Ranked, Readiness, object_health, pod_health};
use crate::objects::{pod_image, ready_health, template_image};
use crate::scene::{Caption, Drawn, Health, Symbol};
use crate::traffic::routes::{hosts, is_way_in};

/// A workload's card lists this many pods, the least healthy first.
const MAX_PODS: usize = 500;
/// A longer name would be cut, so it loses its ids instead.
const MAX_NAME_WITH_ID: usize = 36;

pub(super) fn pods_of<'a>(draft: &Workload<'a>) -> Vec<&'a Pod> {
    draft.direct.iter().chain(draft.sets.values().flat_map(|it| &it.pods)).copied().collect()
}

pub(super) fn workload_id(namespace: &str, draft: &Workload<'_>) -> ObjectRef {
    draft.owner.id(Some(namespace).filter(|name| !name.is_empty()))
}

/// The card of a workload. A single pod stands for itself, unless its workload was pasted.
pub(super) fn workload(report: &Ranked<'_>, draft: &Workload<'_>, id: &ObjectRef) -> Option<ObjectCard> {
    let mut pods = pods_of(draft);
    let sets = draft.sets.values().filter_map(|set| set.listed);
    let owners: Vec<ObjectRef> = draft.listed.into_iter().chain(sets).map(|owner| owner.id.clone()).collect();
    // Of the runs of a CronJob that is not listed, the last shows its state.
    let shown = if id.kind == Kind::CronJob && draft.listed.is_none() { owners.last() } else { owners.first() };
    let mut card = if pods.is_empty() { without_pods(report, draft, shown?) } else { with_pods(report, draft, id, &pods) };
    let name = &draft.owner.name;
    card.name = Caption::Name(
        Some(name).filter(|name| name.len() > MAX_NAME_WITH_ID).and_then(|name| without_ids(name)).unwrap_or_else(|| name.clone()),
    );
    card.id = match pods.as_slice() {
        [] => card.id,
        [only] if draft.listed.is_none() => PartId::Pod(only.id.clone()),
        _ if id.kind == Kind::Node => PartId::Product(id.name.clone()),
        _ => PartId::Pod(id.clone()),
    };
    card.record = match pods.first() {
        Some(pod) => record_of_pod(pod),
        None => owners.first().and_then(|id| report.cluster.record_of(id)),
    };
    let image = pods.first().and_then(|pod| pod_image(pod)).or_else(|| draft.listed.and_then(template_image));
    // A cut name can look like that of a Deployment, but only a task completes and is not replaced.
    let is_task =
        draft.owner.basis == Basis::Guessed && pods.iter().all(|pod| report.has_finished(pod)) && pods.iter().any(|pod| pod.is_completed());
    card.symbol = if is_task { Symbol::Job } else { symbol::of_workload(&report.cluster, id, image, card.record) };
    card.health = owners.iter().fold(card.health, |health, id| object_health(report, id, health));
    if pods.len() > MAX_PODS {
        pods.sort_by_cached_key(|pod| Reverse(pod_health(report, pod)));
    }
    card.objects = owners.into_iter().chain(pods.iter().take(MAX_PODS).map(|pod| pod.id.clone())).collect();
    Some(card)
}

fn with_pods(report: &Ranked<'_>, draft: &Workload<'_>, id: &ObjectRef, pods: &[&Pod]) -> ObjectCard {
    let completed_age = pods.iter().filter(|pod| pod.is_completed()).filter_map(|pod| Some(pod.age_secs.as_ref()?.value)).min();
    // A Deployment replaces a pod as soon as that is deleted, so it no longer lacks this one.
    let is_deleted = |pod: &&Pod| id.kind == Kind::Deployment && !pod.merely_runs() && pod_status(pod) == "Terminating";
    let (replaced, current): (Vec<&Pod>, Vec<&Pod>) = pods.iter().copied().partition(is_deleted);
    let (superseded, current): (Vec<&Pod>, Vec<&Pod>) = current.into_iter().partition(|pod| is_superseded(report, pod, completed_age));
    let counted = if current.is_empty() { pods } else { &current };
    let mut card = of_pods(report, PartId::Pod(id.clone()), Caption::Name(String::new()), symbol::of_object(id), counted);
    if !superseded.is_empty() {
        card.details.push(words(phrase!("{n} earlier ‹failure|failures›", "此前失败 {n} 次", n = superseded.len())));
    }
    // The text shows all pods if the ready ones agree. Those that the workload wants and has not created then count too.
    let replicas =
        draft.listed.and_then(|owner| owner.replicas()).filter(|own| card.count.all > 0 && own.ready == u64::from(card.count.ready));
    card.count.all = card.count.all.max(replicas.and_then(|own| u32::try_from(own.wanted).ok()).unwrap_or_default());
    if card.count.unreachable > 0 {
        card.health = card.health.max(ready_health(card.count.ready, card.count.all));
    }
    if !card.is_faulty() && replaced.iter().any(|pod| pod_health(report, pod) >= Health::Look) {
        let n = replaced.len();
        card.health = Health::Look;
        card.state = Some(words(phrase!("{n} old ‹pod|pods› Terminating", "{n} 个旧 Pod 处于 Terminating", n = n)));
    }
    // The pods that a lost node or an old revision leaves behind do not break a workload whose other pods serve.
    if card.count.ready > 0 {
        card.health = card.health.min(Health::Look);
    }
    card
}

/// Whether a run has completed or a replica has started since this one failed, and the diagnosis has no warning about it.
fn is_superseded(report: &Ranked<'_>, pod: &Pod, completed_age: Option<i64>) -> bool {
    let is_older = completed_age.zip(pod.age_secs.as_ref()).is_some_and(|(completed, own)| completed <= own.value);
    (pod.has_finished() || pod.state() == PodState::Exited)
        && !pod.is_completed()
        && (is_older && pod.has_finished() || report.cluster.is_replaced(pod))
        && report.findings_about(&pod.id).all(|finding| finding.severity == Severity::Info)
}

/// Its icon shows its kind, so its detail is its schedule or its number of replicas.
fn without_pods(report: &Ranked<'_>, draft: &Workload<'_>, id: &ObjectRef) -> ObjectCard {
    let mut card = object(report, id);
    // No icon shows the kind of a custom resource.
    if !id.kind.is_custom() {
        card.details.clear();
    }
    let spec = report.cluster.graph.spec(id).filter(|spec| spec.form == Form::Manifest || id.kind == Kind::CronJob).map(|spec| &spec.root);
    let schedule = spec.and_then(|spec| spec.text_at("spec.schedule")).map(str::to_owned);
    let replicas = spec.and_then(|spec| spec.select("spec.replicas|instances").first()?.int()).filter(|count| *count != 1);
    card.details.extend(schedule.or(replicas.map(|count| format!("×{count}"))).map(Caption::Verbatim));
    let Some(own) = draft.listed.and_then(|owner| owner.replicas()).filter(|_| !is_manifest(&report.cluster, &card)) else { return card };
    let [ready, all] = [own.ready, own.wanted].map(|count| u32::try_from(count).unwrap_or(u32::MAX));
    card.health = if all == 0 { Health::Unknown } else { ready_health(ready, all) };
    match all {
        0 if id.kind == Kind::DaemonSet => card.state = Some(words(phrase!("matches no node", "没有匹配的节点"))),
        0 => card.state = Some(Caption::ScaledToZero),
        _ => card.count = Readiness { ready, all, ..Readiness::default() },
    }
    card
}

pub(in crate::diagram) fn is_manifest(cluster: &Cluster, card: &ObjectCard) -> bool {
    card.objects.first().and_then(|id| cluster.graph.spec(id)).is_some_and(|spec| spec.form == Form::Manifest)
}

/// The card of any object. A route is titled with its host, and an object that was not pasted is drawn as a placeholder.
pub(in crate::diagram) fn object(report: &Ranked<'_>, id: &ObjectRef) -> ObjectCard {
    let mut card = ObjectCard::new(PartId::Pod(id.clone()), Caption::Name(id.name.clone()), symbol::of_object(id));
    card.objects.push(id.clone());
    if id.is_outside_host() {
        return card;
    }
    let cluster = &report.cluster;
    let (listed, kind) = (cluster.others.get(id), id.kind.short_name());
    let all_hosts: BTreeSet<&str> = cluster.graph.references_from(id).iter().flat_map(|reference| cluster.graph.hosts(reference)).collect();
    let host =
        all_hosts.first().map(|first| if all_hosts.len() > 1 { format!("{first} +{}", all_hosts.len() - 1) } else { (*first).to_owned() });
    let printed = listed.filter(|_| is_way_in(&id.kind)).map(hosts).filter(|host| host.contains('.'));
    let (name, detail) = match host.or(printed) {
        Some(host) => (Caption::Name(host), Caption::Verbatim(format!("{kind} {}", id.name))),
        None if id.is_stand_in() => (Caption::Verbatim(kind.to_owned()), words(phrase!("name not shown", "未显示名称"))),
        None => (Caption::Name(id.name.clone()), Caption::Verbatim(kind.to_owned())),
    };
    (card.name, card.details) = (name, vec![detail]);
    // That an object exists does not show that it works.
    card.health = object_health(report, id, Health::Unknown);
    let phase = listed.and_then(|listed| listed.at("status.phase")).filter(|phase| !phase.value.is_empty());
    match phase.map(|phase| (phase.value.as_str(), Caption::Verbatim(phase.value.clone()))) {
        Some(("Bound" | "Active", phase)) => card.details.push(phase),
        other => card.state = other.map(|(_, phase)| phase),
    }
    if listed.is_none() && cluster.graph.spec(id).is_none() && !card.is_faulty() {
        card.presence = Drawn::NotShown;
    }
    card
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
