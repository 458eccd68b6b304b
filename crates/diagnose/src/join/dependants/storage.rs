//! What a pod needs for its volumes, and a claim for its binding.

use porthole_model::identity::{Basis, DriverPart, driver_part};
use porthole_model::query::storage::{claims_of, event_driver, storage_class};
use porthole_model::query::workload::workload_name;

use crate::join::dependants::cluster_wide::waits_for_node;
use crate::join::dependants::{Providers, Shared};
use crate::join::faults::{Explanation, Fault, Key};
use crate::prelude::*;
use crate::texts::join_dependants as texts;

pub(super) fn claim(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    let says_so = effect.has_tag(Tag::WaitsForClaim);
    if !(says_so || waits_for_node(effect) && effect.is_open()) {
        return None;
    }
    let mut claims: Vec<ObjectRef> = effect.objects().filter(|id| id.kind == Kind::PersistentVolumeClaim).cloned().collect();
    for pod in effect.pods(input) {
        let beside = |name| ObjectRef { kind: Kind::PersistentVolumeClaim, namespace: pod.id.namespace.clone(), name };
        claims.extend(claims_of(input, pod).into_iter().map(beside));
    }
    if !claims.is_empty() {
        return Explanation::new(claims.iter().flat_map(|id| providers.stopping(id)).collect(), say!(unbound_claim), Basis::Proved);
    }
    // A table does not show the volumes of a pod. Then the scheduler's reason or the name of the claim connects them.
    let rows: Vec<&str> = effect.pods(input).filter(|pod| pod.containers.is_empty()).map(workload_name).collect();
    let fits = |claim: &Fault<'_>| providers.stops(claim) && (says_so || rows.iter().any(|name| claim.subject.name.contains(name)));
    let mut namespace = effect.subject.namespace.clone();
    if effect.subject.kind == Kind::Cluster || effect.subject.is_stand_in() {
        namespace.clone_from(&providers.all.iter().find(|fault| fault.subject.kind == Kind::PersistentVolumeClaim)?.subject.namespace);
    }
    Explanation::new(providers.find(&Key::Kind(Kind::PersistentVolumeClaim, namespace), &fits), say!(unbound_claim), Basis::Guessed)
}

pub(super) fn provisioner(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let (input, claim) = (providers.input, &effect.subject);
    if claim.kind != Kind::PersistentVolumeClaim || effect.depth == Depth::Cause && !effect.is_symptom() {
        return None;
    }
    let driver = input.events_about(claim).find_map(event_driver).or_else(|| driver_of_class(input, claim))?;
    providers.once(Shared::Provisioner(driver.to_owned()), &|| {
        let causes = providers.stopping_any(&|id| driver_part(id, driver) == Some(DriverPart::Provisioner));
        Explanation::new(causes, say!(provisions, driver), Basis::Guessed)
    })
}

fn driver_of_class<'a>(cluster: &'a Cluster, claim: &ObjectRef) -> Option<&'a str> {
    let name = storage_class(cluster.others.get(claim)?)?;
    // A table prints `standard (default)`.
    let class = cluster.others_of(&Kind::StorageClass).find(|class| class.id.name.split(' ').next() == Some(name))?;
    Some(&class.known_at("provisioner")?.value)
}

pub(super) fn node_plugin(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    if effect.phases != [Phase::Mount] {
        return None;
    }
    let driver = input.events_about(&effect.subject).find_map(|event| event.message.split_once("driver name ")?.1.split(' ').next())?;
    let neighbours = input.pods_on(node_name(input, &effect.subject)?).filter(|pod| pod.id != effect.subject);
    let plugins = neighbours.filter(|pod| driver_part(&pod.id, driver) == Some(DriverPart::NodePlugin));
    Explanation::new(plugins.flat_map(|pod| providers.stopping_pod(pod)).collect(), say!(node_plugin, driver), Basis::Guessed)
}

fn node_name<'a>(cluster: &'a Cluster, pod: &ObjectRef) -> Option<&'a str> {
    Some(&cluster.pods.get(pod)?.node.as_ref()?.value)
}

/// A volume cannot be attached while another pod holds it, which is stuck or on a lost node.
pub(super) fn detached_volume(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if effect.site() != [Site::Controllers, Site::Storage] {
        return None;
    }
    let mut causes = Vec::new();
    for holder in effect.pods(providers.input).filter(|pod| pod.id != effect.subject) {
        causes.extend(providers.stopping_node_of(holder));
        causes.extend(providers.find(&Key::Object(holder.id.clone()), &|fault| fault.phases == [Phase::Stop]));
    }
    Explanation::new(causes, say!(volume_is_held), Basis::Proved)
}
