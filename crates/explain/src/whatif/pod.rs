//! Describes the failure of a single pod: whether other replicas take over, and what depends on it.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::component::{Placement, Role};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::replicas::Serving;

use crate::whatif::failure::{Failure, What};
use crate::whatif::known::Known;
use crate::whatif::situation::Situation;
use crate::whatif::timing::RESTARTS;
use crate::whatif::users::{Workload, ready_siblings};
use crate::whatif::{Course, Fate, Loss, Moment, sources};

/// Roles whose outage affects other workloads.
const NEEDED: [Role; 3] = [Role::Dns, Role::Ingress, Role::Storage];

/// The pod that a failure names.
fn pod<'a>(known: &Known<'a>, failure: &Failure) -> Option<&'a Pod> {
    let (namespace, name) = failure.of.rsplit_once('/').map_or((None, failure.of.as_str()), |(namespace, name)| (Some(namespace), name));
    known.cluster.pods.get(&ObjectRef::pod(namespace, name)).filter(|_| failure.what == What::Pod)
}

/// Whether the pod serves only its own node.
fn is_of_node(pod: &Pod) -> bool {
    pod.component.as_ref().is_some_and(|it| it.placement != Placement::Replicas)
}

/// The pod's workload, and the number of its other ready pods.
fn others<'a>(known: &Known<'a>, pod: &'a Pod) -> Option<(Serving<'a>, usize)> {
    let stopped = BTreeSet::from_iter([&pod.id]);
    let workload = known.replicas.workloads_of(&stopped).into_iter().next()?;
    let ready = workload.ready(&stopped).len() + ready_siblings(known.cluster, &workload, &stopped);
    Some((workload, ready))
}

/// One failure for each DNS, ingress or storage pod that has no other ready replica.
pub(crate) fn alone(known: &Known<'_>) -> Vec<Failure> {
    let needed = |pod: &&Pod| {
        let own = pod.component.as_ref().filter(|it| it.placement == Placement::Replicas);
        own.is_some_and(|it| NEEDED.contains(&it.role)) && pod.is_ready() == Some(true)
    };
    let pods = known.cluster.pods.values().filter(needed).filter(|pod| others(known, pod).is_some_and(|(_, ready)| ready == 0));
    pods.map(|pod| Failure::new(What::Pod, &ObjectRef::path(pod.id.namespace.as_deref(), &pod.id.name))).collect()
}

/// The pods that the failures name.
pub(crate) fn stopped<'a>(s: &Situation<'a>) -> Vec<&'a Pod> {
    s.failures.iter().filter_map(|it| pod(s.known, it)).collect()
}

/// The workloads that have no ready pod besides the one that stops.
pub(crate) fn down<'a>(s: &Situation<'a>) -> Vec<Workload<'a>> {
    let workloads = stopped(s).into_iter().filter(|pod| !is_of_node(pod)).filter_map(|pod| others(s.known, pod));
    workloads.filter(|(_, ready)| *ready == 0).map(|(workload, _)| Workload::new(workload, false)).collect()
}

/// What is lost by the pods that stop, as numbers and in words.
pub(crate) fn loss(s: &Situation<'_>) -> (Loss, Vec<Phrase>) {
    let (mut loss, mut sentences) = (Loss::default(), Vec::new());
    for pod in s.failures.iter().filter_map(|it| pod(s.known, it)) {
        loss.pods += 1;
        let Some((workload, 0)) = others(s.known, pod).filter(|_| !is_of_node(pod)) else { continue };
        loss.down += 1;
        let role = pod.component.as_ref().map(|it| it.role);
        loss.grave = loss.grave.max(u32::from(matches!(role, Some(Role::Dns | Role::Ingress))));
        let name = workload.name;
        sentences.push(phrase!("{name} is down until its only pod restarts.", "{name} 在其唯一的 Pod 重启之前不可用。", name = name));
    }
    (loss, sentences)
}

/// Adds the moments at which each pod stops and restarts.
pub(super) fn describe(s: &Situation<'_>, course: &mut Course) {
    for pod in s.failures.iter().filter_map(|it| pod(s.known, it)) {
        let name = ObjectRef::path(pod.id.namespace.as_deref(), &pod.id.name);
        let Some((workload, ready)) = others(s.known, pod) else { continue };
        let ready = if is_of_node(pod) { 0 } else { ready };
        let record = s.known.cluster.record_of(&pod.id).filter(|_| ready == 0);
        let stops = phrase!("The containers of {name} stop.", "{name} 的容器停止。", name = name);
        let rule = record
            .map_or_else(|| phrase!("A Service routes only to ready pods.", "Service 只把请求发给就绪的 Pod。"), |it| it.without.phrase());
        let moment = Moment::new((0, 0), stops, rule, sources::PODS).touch([&pod.id], Fate::Stopped);
        course.moments.push(if ready == 0 && !is_of_node(pod) {
            moment.act(phrase!("Run a second pod on another node in advance.", "提前在另一个节点上增加一个 Pod。"))
        } else {
            moment
        });
        if ready > 0 {
            course.works.push(phrase!(
                "Other ready pods of {name}: {n}.",
                "{name} 的其他就绪 Pod：{n} 个。",
                name = workload.name,
                n = ready
            ));
        }
        course.moments.push(
            Moment::new(
                RESTARTS,
                phrase!("The kubelet restarts the containers.", "kubelet 重新启动这些容器。"),
                phrase!(
                    "The first restart is immediate. After that, the back-off starts at 10 s and doubles up to 5 min.",
                    "第一次立即启动。如果反复停止，则先等待 10 秒，此后每次加倍，最长 5 分钟。"
                ),
                sources::RESTARTS,
            )
            .touch([&pod.id], Fate::Replaced),
        );
    }
}
