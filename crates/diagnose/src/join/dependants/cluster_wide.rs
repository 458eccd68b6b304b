//! Providers that serve the whole cluster, of which one working replica is enough, and groups that need a majority.

use porthole_base::strings::without_ordinal;
use porthole_catalogue::schema::Speaker;
use porthole_model::component::Role;
use porthole_model::identity::{Basis, backends, is_dns_service, role_of, runs_pods};
use porthole_model::query::pods::pod_status;
use porthole_model::query::storage::driver_name_parts;

use crate::families::dns::{lookup_failed, servers};
use crate::join::dependants::{Providers, Shared};
use crate::join::faults::{Explanation, Fault, Faults, Key, MAX_CAUSES, is_node_down};
use crate::prelude::*;
use crate::read::scheduler::{Reason, RefusalReason, refusal};
use crate::read::standing::calls::calls;
use crate::texts::join_dependants as texts;

/// Why no replica with a role works. A stale Lease shows that even if a pod is ready.
pub(super) fn outage(faults: &Faults<'_>, role: Role, replicas: &[&Pod], because: Wording) -> Option<Explanation> {
    let key = Key::Role(role);
    let mut causes = faults.find(&key, &|fault| fault.subject.kind == Kind::Lease);
    if !replicas.iter().any(|pod| faults.is_serving(pod)) {
        causes.extend(replicas.iter().flat_map(|pod| faults.stopping_pod(pod)));
        // An event about one unlisted pod does not show that its siblings are down.
        let has_no_pod = |fault: &Fault<'_>| fault.rule.is_some() && fault.pods(faults.input).next().is_none();
        causes.extend(faults.find(&key, &|fault| faults.stops(fault) && has_no_pod(fault)));
    }
    let basis = faults.with(&key).filter_map(|fault| role_of(faults.input, &fault.subject)).map(|(_, basis)| basis).max();
    Explanation::new(causes, because, basis.unwrap_or(Basis::Proved))
}

/// [`outage`] for all pods with the role.
pub(super) fn outage_of_role(providers: &Providers<'_>, role: Role, because: &Wording) -> Option<Explanation> {
    providers.once(Shared::Role(role), &|| outage(providers, role, &providers.input.pods_of(role).collect::<Vec<_>>(), because.clone()))
}

/// Pods were not created, or endpoints not updated, and no message says why.
pub(super) fn controller_manager(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let is_left_undone = match &effect.subject.kind {
        // A Service without any pod has no endpoints anyway.
        Kind::Service => effect.is_in(Phase::Ready) && !effect.also.is_empty(),
        Kind::Pod | Kind::Job => false,
        kind => runs_pods(kind) && effect.pods(providers.input).next().is_none(),
    };
    if !is_left_undone || !effect.is_open() || !effect.messages.is_empty() {
        return None;
    }
    outage_of_role(providers, Role::ControllerManager, &say!(no_controller_manager))
}

/// Pods wait for a node, and the scheduler has given no reason.
pub(super) fn scheduler(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let is_unseen =
        |pod: &Pod| refusal(pod).is_none() && pod.fields.get("schedulerName").is_none_or(|name| name.value == "default-scheduler");
    if !waits_for_node(effect) || !effect.is_open() || !effect.messages.is_empty() || !effect.pods(providers.input).all(is_unseen) {
        return None;
    }
    outage_of_role(providers, Role::Scheduler, &say!(no_scheduler))
}

pub(super) fn waits_for_node(effect: &Fault<'_>) -> bool {
    effect.phases == [Phase::Schedule] && effect.subject.kind != Kind::Node
}

pub(super) fn device_plugin(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if !waits_for_node(effect) {
        return None;
    }
    let refusal = refusal(providers.input.pods.get(&effect.subject)?)?;
    let resource = refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).find(|name| name.contains('/'))?;
    // For `nvidia.com/gpu`, the plugin is named after the vendor or the device.
    let is_plugin =
        |id: &ObjectRef| id.name.contains("device-plugin") && driver_name_parts(resource).iter().any(|word| id.name.contains(word));
    providers.once(Shared::DevicePlugin(resource.to_owned()), &|| {
        Explanation::new(providers.stopping_any(&is_plugin), say!(device_plugin, resource), Basis::Guessed)
    })
}

pub(super) fn dns(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    let is_lookup = effect.lead(input).is_some_and(|message| message.speaker == Some(Speaker::Pod) && calls(message, Site::Dns));
    let has_failed_lookup = || effect.is_open() && effect.is_in(Phase::Run) && lookup_failed(input, &effect.subject).is_some();
    if effect.reading.is_none() && effect.depth == Depth::Cause || !is_lookup && !has_failed_lookup() {
        return None;
    }
    providers.once(Shared::Role(Role::Dns), &|| {
        let mut causes = Vec::new();
        for service in input.others_of(&Kind::Service).filter(|service| is_dns_service(input, &service.id)) {
            causes.extend(providers.find(&Key::Object(service.id.clone()), &|fault| fault.is_in(Phase::Ready)));
            causes.extend(providers.stopping_all(&backends(input, &service.id)).unwrap_or_default());
        }
        Explanation::new(causes, say!(no_dns), Basis::Proved).or_else(|| outage(providers, Role::Dns, &servers(input), say!(no_dns)))
    })
}

pub(super) fn load_balancer(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let input = providers.input;
    let lacks_address = effect.subject.kind == Kind::Service && effect.phases == [Phase::Expose];
    // A controller that has written an event is running.
    if !lacks_address || input.events_about(&effect.subject).any(|event| event.kind == "Warning") {
        return None;
    }
    providers.once(Shared::Role(Role::LoadBalancer), &|| {
        let roles = [Role::LoadBalancer, Role::CloudControllerManager];
        // MetalLB's speakers announce addresses, but do not assign them.
        let pods: Vec<&Pod> =
            roles.into_iter().flat_map(|role| input.pods_of(role)).filter(|pod| !pod.id.name.contains("speaker")).collect();
        roles.into_iter().find_map(|role| outage(providers, role, &pods, say!(assigns_addresses)))
    })
}

pub(super) fn lease_holder(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if effect.subject.kind != Kind::Lease {
        return None;
    }
    let (role, basis) = role_of(providers.input, &effect.subject)?;
    Explanation::new(providers.find(&Key::Role(role), &|fault| providers.stops(fault)), say!(renews_lease), basis)
}

pub(super) fn etcd_members(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    if !effect.has_tag(Tag::CountsEtcdMembers) {
        return None;
    }
    let mut causes =
        providers.find(&Key::Role(Role::Etcd), &|fault| fault.subject.kind == Kind::Pod && fault.is_open() && providers.stops(fault));
    for member in providers.input.topology.control_plane.iter().filter(|member| member.etcd.pod().is_some()) {
        causes.extend(providers.find(&Key::Object(ObjectRef::node(member.node.as_str())), &is_node_down));
    }
    Explanation::new(causes, say!(etcd_member_down), Basis::Proved)
}

/// A member of a `StatefulSet` logs that it is waiting, and its peers do not run.
pub(super) fn other_members(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let (input, member) = (providers.input, &effect.subject);
    if effect.depth != Depth::State || effect.reading.is_none() || effect.lead(input)?.speaker != Some(Speaker::Pod) {
        return None;
    }
    let set = without_ordinal(&member.name)?;
    let peers =
        input.pods_starting(member.namespace.as_deref(), set).take(MAX_CAUSES).filter(|pod| without_ordinal(&pod.id.name) == Some(set));
    let is_of_peers = |fault: &Fault<'_>| providers.stops(fault) && !fault.failing.contains(member);
    let causes =
        peers.filter(|pod| pod_status(pod) != "Running").flat_map(|pod| providers.find(&Key::Object(pod.id.clone()), &is_of_peers));
    Explanation::new(causes.collect(), say!(other_members), Basis::Guessed)
}
