//! Callers are effects: a failed call follows from the fault of its target, or of something that the target depends on.

use std::collections::{BTreeMap, BTreeSet};

use crate::catalogue::schema::Speaker;
use crate::diagnose::link::Edge;
use crate::diagnose::prelude::*;
use crate::diagnose::read::Message;
use crate::diagnose::read::standing::calls::{calls, targets};
use crate::diagnose::texts::link_callers as texts;
use crate::model::component::Role;

/// The candidates that rest on failed calls, by a Service that each may have called.
type ByTarget<'a> = BTreeMap<&'a ObjectRef, Vec<usize>>;

pub(super) fn edges(input: &Input<'_>, candidates: &[Candidate]) -> Vec<Edge> {
    let with_message = |test: fn(&Message<'_>) -> bool| {
        let all = candidates.iter().enumerate().filter_map(move |(at, it)| Some((at, only_words(input, it)?)));
        all.filter(move |(_, message)| test(message)).collect::<Vec<_>>()
    };
    let failed = with_message(|it| it.is_failed_call());
    let lookups = with_message(|it| calls(it, Site::Dns));
    if failed.is_empty() && lookups.is_empty() {
        return Vec::new();
    }
    let mut by_target = ByTarget::new();
    for (at, message) in &failed {
        let services = targets(input, message).into_iter().flat_map(|id| input.graph.services_behind(input, id));
        services.for_each(|service| by_target.entry(service).or_default().push(*at));
    }
    let mut edges = Vec::new();
    for (at, cause) in candidates.iter().enumerate().filter(|(_, it)| it.is_alarm()) {
        let mut add = |effect: usize, because: Wording| edges.extend((effect != at).then_some(Edge { cause: at, effect, because }));
        let (down, erring) = failing_services(input, cause);
        for (service, is_direct) in with_dependents(input, down.iter().chain(&erring).copied()) {
            // A Service without ready pods has a finding of its own, which is the direct cause.
            if !is_direct && input.graph.is_down(input, service) {
                continue;
            }
            // A Service with ready pods accepts connections, whatever is wrong behind it.
            let can_refuse = down.contains(service);
            let fits = |effect: &&usize| can_refuse || candidates.get(**effect).is_some_and(|it| !it.has_tag(Tag::Unreachable));
            for effect in by_target.get(service).into_iter().flatten().filter(fits) {
                add(*effect, if is_direct { say!(calls_service, name = service.name) } else { say!(calls_dependent, name = service.name) });
            }
        }
        if cause.reading.is_none() && cause.depth == Depth::Cause {
            let is_quoted =
                |effect: usize| candidates.get(effect).is_some_and(|it| it.messages.iter().any(|own| cause.messages.contains(own)));
            failed.iter().filter(|(effect, _)| is_quoted(*effect)).for_each(|(effect, _)| add(*effect, say!(same_call)));
        }
        if down.iter().any(|it| it.name == "kube-dns" && input.graph.is_down(input, it)) {
            for (effect, _) in &lookups {
                add(*effect, say!(dns_is_down));
            }
        }
        if input.pods.get(&cause.subject).and_then(|pod| pod.component.as_ref()).is_some_and(|it| it.role == Role::KubeProxy) {
            let to_ready_service = by_target.iter().filter(|(service, _)| !input.graph.is_down(input, service));
            to_ready_service.flat_map(|(_, effects)| effects).for_each(|effect| add(*effect, say!(proxy_is_stale)));
        }
    }
    edges
}

/// The message of a candidate that says no more than a line in a pod's log.
fn only_words<'m, 'a>(input: &'m Input<'a>, candidate: &Candidate) -> Option<&'m Message<'a>> {
    let at = candidate.reading.as_ref().map(|it| it.message).or(candidate
        .messages
        .first()
        .copied()
        .filter(|_| candidate.has_tag(Tag::Unreachable)));
    input.message(at?).filter(|it| it.speaker == Some(Speaker::Pod))
}

/// The Services of a candidate that accept no connections, and those whose ready pods have its error.
fn failing_services<'a>(input: &'a Input<'_>, cause: &Candidate) -> (BTreeSet<&'a ObjectRef>, BTreeSet<&'a ObjectRef>) {
    let graph = &input.graph;
    // The other objects of a failed call are its target, which it does not explain.
    let objects = cause.objects().take(if only_words(input, cause).is_some() && cause.reading.is_none() { 1 } else { usize::MAX });
    let objects = objects.flat_map(|id| {
        let is_lost_node = id.kind == Kind::Node && input.nodes.get(&id.name).is_some_and(|it| it.is_ready() == Some(false));
        std::iter::once(id).chain(is_lost_node.then(|| input.pods_on(&id.name)).into_iter().flatten().map(|pod| &pod.id))
    });
    let services = objects.flat_map(|id| graph.services_behind(input, id));
    let down = services.filter(|it| **it == cause.subject && cause.reading.is_none() || graph.is_down(input, it));
    let logged = cause.messages.iter().filter_map(|at| input.message(*at)).filter(|it| it.is_open() && it.speaker == Some(Speaker::Pod));
    let writers =
        logged.filter_map(|it| it.statement.object.as_ref()).filter(|id| input.pods.get(id).and_then(Pod::is_ready) == Some(true));
    let miscalling = (cause.id == "call-target-broken").then_some(&cause.subject);
    (down.collect(), writers.chain(miscalling).flat_map(|id| graph.services_behind(input, id)).collect())
}

/// The Services, and those of the workloads that depend on them. The value says whether it is one of the former.
fn with_dependents<'a>(input: &'a Input<'_>, services: impl Iterator<Item = &'a ObjectRef> + Clone) -> BTreeMap<&'a ObjectRef, bool> {
    let dependents = input.graph.dependents(services.clone());
    let further = dependents.iter().flat_map(|it| input.graph.services_of(&it.link.from));
    further.map(|it| (it, false)).chain(services.map(|it| (it, true))).collect()
}
