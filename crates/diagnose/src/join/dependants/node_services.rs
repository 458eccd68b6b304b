//! A service of a node that is down, such as the kubelet or the container runtime, explains what needs its duty.

use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_model::identity::Basis;
use porthole_model::node::Node;

use crate::families::service_log::{Duty, duty};
use crate::join::dependants::Providers;
use crate::join::dependants::cluster_wide::waits_for_node;
use crate::join::faults::{Explanation, Fault, Faults, MAX_CAUSES, is_node_down};
use crate::prelude::*;
use crate::texts::join_dependants as texts;

#[derive(Clone, Copy)]
struct Service<'a> {
    fault: &'a Fault<'a>,
    duty: Duty,
    /// The cluster, if its node is unknown.
    node: &'a ObjectRef,
}

/// The services that are down, by their node and by their duty. In a large outage, every node has one.
#[derive(Default)]
pub(super) struct Services<'a> {
    on_node: BTreeMap<&'a ObjectRef, Vec<Service<'a>>>,
    /// An effect that can be on any node needs only a few examples of each duty.
    examples: Vec<Service<'a>>,
    duties: BTreeMap<usize, Duty>,
}

/// A service on an unknown host is on the only node that is not ready.
pub(super) fn services_down<'a>(faults: &'a Faults<'a>) -> Services<'a> {
    let mut unready = faults.input.nodes.values().filter(|node| node.is_ready() == Some(false));
    let only_unready = unready.next().filter(|_| unready.next().is_none());
    let mut services = Services::default();
    for fault in faults.all.iter().filter(|fault| fault.has_tag(Tag::NodeServiceDown)) {
        let Some(duty) = duty_in(faults.input, fault) else { continue };
        let node = only_unready.filter(|_| fault.subject.kind == Kind::Cluster).map_or(&fault.subject, |node| &node.id);
        let service = Service { fault, duty, node };
        services.duties.insert(fault.at, duty);
        services.on_node.entry(node).or_default().push(service);
        if services.examples.iter().filter(|example| example.duty == duty).count() < MAX_CAUSES {
            services.examples.push(service);
        }
    }
    services
}

impl<'a> Services<'a> {
    /// Those on the node of an effect; for an effect on the whole cluster, those on any node.
    fn near(&self, cluster: &Cluster, effect: &Fault<'_>) -> &[Service<'a>] {
        if effect.subject.kind == Kind::Cluster {
            return &self.examples;
        }
        let of_pod = cluster.pods.get(&effect.subject).and_then(|pod| pod.node.as_ref()).map(|node| ObjectRef::node(node.value.as_str()));
        let on_node = of_pod.and_then(|node| self.on_node.get(&node));
        on_node.or_else(|| self.on_node.get(&effect.subject)).map_or(&[], Vec::as_slice)
    }
}

fn duty_in(input: &Input<'_>, fault: &Fault<'_>) -> Option<Duty> {
    let is_quoted = |line: Span| fault.evidence.iter().any(|evidence| evidence.span == line);
    let unit = input.observations.units.iter().find(|unit| unit.lines().any(is_quoted)).map(|unit| unit.name.as_str());
    duty(unit.or_else(|| input.log_history().find(|fact| is_quoted(fact.last_span))?.program.as_deref())?)
}

pub(super) fn service(providers: &Providers<'_>, effect: &Fault<'_>) -> Option<Explanation> {
    let (input, services) = (providers.input, &providers.services_down);
    let among = |services: &[Service<'_>], because: Wording, test: &dyn Fn(&Service<'_>) -> bool| {
        Explanation::new(services.iter().filter(|service| test(service)).map(|service| service.fault.at).collect(), because, Basis::Proved)
    };
    let any = |because: Wording, test: &dyn Fn(&Service<'_>) -> bool| among(&services.examples, because, test);
    let local = |because: Wording, duties: &[Duty]| {
        among(services.near(input, effect), because, &|service| duties.contains(&service.duty) && is_on(input, effect, service.node))
    };
    if let Some(own) = services.duties.get(&effect.at) {
        return match own {
            Duty::Kubelet if effect.is_open() => local(say!(cannot_start_without), &[Duty::Runtime]),
            Duty::ApiServer if effect.is_open() => local(say!(cannot_start_without), &[Duty::Etcd]),
            _ => None,
        };
    }
    let is_state = effect.depth == Depth::State;
    let is_silent_node = effect.rule.is_none() && effect.subject.kind == Kind::Node && effect.site() == [Site::Kubelet, Site::ApiServer];
    match effect.site() {
        [_, Site::Runtime] => local(say!(runtime_of_node), &[Duty::Runtime]),
        [Site::Runtime] if effect.phases == [Phase::Sandbox] => local(say!(runtime_of_node), &[Duty::Runtime]),
        _ if is_state && (is_node_down(effect) || is_silent_node) => {
            local(say!(keeps_node_ready), &[Duty::Kubelet, Duty::Distribution, Duty::Runtime])
        }
        [Site::Scheduler] if waits_for_node(effect) && effect.is_open() => {
            any(say!(no_scheduler), &|service| service.duty == Duty::Scheduler)
        }
        [Site::Kubectl | Site::Kubelet, Site::ApiServer] if is_state => {
            any(say!(serves_api), &|service| serves_api(input, service, effect))
        }
        _ => None,
    }
}

fn is_on(cluster: &Cluster, effect: &Fault<'_>, node: &ObjectRef) -> bool {
    let runs_there = |id: &ObjectRef| cluster.pods.get(id).and_then(|pod| pod.node.as_ref()).is_some_and(|own| own.value == node.name);
    effect.subject == *node || effect.subject.kind == Kind::Cluster || effect.objects().all(runs_there)
}

fn serves_api(cluster: &Cluster, service: &Service<'_>, effect: &Fault<'_>) -> bool {
    match service.duty {
        Duty::ApiServer | Duty::Etcd => true,
        // These run the API server, or its static pod, on a control-plane node.
        Duty::Kubelet | Duty::Distribution | Duty::Runtime | Duty::Support => {
            effect.subject.kind == Kind::Cluster && cluster.nodes.get(&service.fault.subject.name).is_none_or(Node::is_control_plane)
        }
        Duty::Scheduler | Duty::ControllerManager | Duty::Proxy => false,
    }
}
