//! Within one object: a deeper finding explains a shallower one about the same line, or about the same phase of the same revision.

use std::collections::BTreeMap;

use porthole_catalogue::level::Level;
use porthole_catalogue::schema::Speaker;
use porthole_model::identity::{Basis, identify, runs_pods, whole_of};

use crate::families::log_findings::is_about_pod;
use crate::families::service_log::last_word;
use crate::join::Edge;
use crate::join::faults::{Explanation, Fault, Faults, Key, MAX_CAUSES};
use crate::prelude::*;
use crate::read::Record;
use crate::texts::join_same_object as texts;

pub(super) fn edges(faults: &Faults<'_>) -> Vec<Edge> {
    let input = faults.input;
    let logged: Vec<&Fault<'_>> = faults.all.iter().filter(|fault| is_chosen_log_line(input, fault)).take(MAX_CAUSES).collect();
    let mut edges = Vec::new();
    for effect in &faults.all {
        let objects = std::iter::once(&effect.subject).chain(&effect.wholes).cloned().chain([ObjectRef::cluster()]);
        let keys = objects.map(Key::Object).chain(effect.messages.iter().copied().map(Key::Message));
        let near = keys.flat_map(|key| faults.with(&key)).chain(logged.iter().copied());
        let near: BTreeMap<usize, &Fault<'_>> = near.filter(|cause| cause.at != effect.at).map(|cause| (cause.at, cause)).collect();
        for cause in near.into_values() {
            if let Some((because, basis)) = explain(input, cause, effect) {
                edges.push(Edge { cause: cause.at, effect: effect.at, because, basis });
            }
        }
    }
    edges
}

fn explain(input: &Input<'_>, cause: &Fault<'_>, effect: &Fault<'_>) -> Option<(Wording, Basis)> {
    // A rule that compares objects has found why the call fails.
    if is_setting(cause) && effect.call.is_some() && !is_setting(effect) && shares_line(cause, effect) {
        return Some((say!(same_call), Basis::Proved));
    }
    if is_logged_by_unit(input, cause, effect) {
        return Some((say!(own_messages), Basis::Proved));
    }
    if is_logged_by_component(input, cause, effect) {
        return Some((say!(own_messages), Basis::Guessed));
    }
    if !(is_same_object(input, cause, effect)
        && is_same_phase(cause, effect)
        && is_deeper(input, cause, effect)
        && is_enough(input, cause, effect))
    {
        return None;
    }
    let because = if cause.reading.is_some() { say!(own_messages) } else { stopped_by(cause, effect) };
    Some((because, basis(input, cause, effect)))
}

/// How it is known that two faults are about one workload.
pub(super) fn basis(cluster: &Cluster, cause: &Fault<'_>, effect: &Fault<'_>) -> Basis {
    if cause.failing.is_disjoint(&effect.failing) {
        identify(cluster, &cause.subject).1.min(identify(cluster, &effect.subject).1)
    } else {
        Basis::Proved
    }
}

/// The reading of a line explains the finding of a rule that quotes it.
pub(super) fn edges_of_lines(faults: &Faults<'_>) -> Vec<Edge> {
    let has_reason = |cause: &Fault<'_>| (cause.reading.is_some() || cause.depth == Depth::Failure) && !cause.has_tag(Tag::WaitsForClaim);
    let mut edges = Vec::new();
    for effect in faults.all.iter().filter(|effect| effect.reading.is_none()) {
        let causes = effect.messages.iter().flat_map(|line| faults.find(&Key::Message(*line), &has_reason)).collect();
        if let Some(explanation) = Explanation::new(causes, Wording::Empty, Basis::Proved) {
            edges.extend(explanation.edges(effect.at));
        }
    }
    edges
}

fn shares_line(one: &Fault<'_>, other: &Fault<'_>) -> bool {
    one.messages.iter().take(MAX_CAUSES).any(|line| other.messages.contains(line))
}

/// Whether a rule has found the setting or the limit that is at fault.
fn is_setting(fault: &Fault<'_>) -> bool {
    fault.reading.is_none() && fault.depth == Depth::Cause && !fault.is_symptom()
}

fn is_same_object(input: &Input<'_>, cause: &Fault<'_>, effect: &Fault<'_>) -> bool {
    // The other objects of a symptom or a node are its victims, whose own faults do not explain it.
    if (effect.is_symptom() || effect.subject.kind == Kind::Node) && !cause.wholes.contains(&whole_of(input, &effect.subject)) {
        return false;
    }
    if cause.subject.kind == Kind::Node && cause.failing.is_disjoint(&effect.failing) {
        return false;
    }
    let sums_up_pods = cause.is_symptom() && cause.depth == Depth::State;
    if (sums_up_pods || !effect.is_alarm()) && !effect.wholes.is_subset(&cause.wholes) {
        return false;
    }
    let mut shared = cause.wholes.intersection(&effect.wholes).peekable();
    if shared.peek().is_none() {
        return false;
    }
    if shared.all(|id| id.kind == Kind::Cluster) {
        // Two messages without an object belong together only if somebody pasted them together.
        let origin = |fault: &Fault<'_>| fault.lead(input).and_then(|message| message.origin);
        let is_collected = [cause, effect].into_iter().filter_map(origin).any(|origin| origin.collected);
        return (cause.reading.is_some() || cause.depth == Depth::Failure) && (!is_collected || origin(cause) == origin(effect));
    }
    cause.revisions.is_empty() || effect.revisions.is_empty() || !cause.revisions.is_disjoint(&effect.revisions)
}

fn is_same_phase(cause: &Fault<'_>, effect: &Fault<'_>) -> bool {
    let is_shared = cause.phases.iter().any(|phase| effect.is_in(*phase));
    let is_of_same_pod = cause.subject.kind == Kind::Pod && !cause.failing.is_disjoint(&effect.failing);
    // A pod that reports that it is stuck in one phase cannot complete the later ones.
    let is_earlier =
        is_of_same_pod && !cause.messages.is_empty() && cause.phases.last().is_some_and(|last| Some(last) < effect.phases.first());
    is_shared || is_earlier && !effect.is_in(Phase::Stop) || keeps_unready(cause, effect)
}

fn keeps_unready(cause: &Fault<'_>, effect: &Fault<'_>) -> bool {
    cause.phases == [Phase::Run] && effect.phases == [Phase::Ready]
}

fn is_deeper(input: &Input<'_>, cause: &Fault<'_>, effect: &Fault<'_>) -> bool {
    // A probe sees only a status or a refused connection, so the program's own error is the deeper reason.
    let is_own_error = cause.depth >= Depth::GenericCause && cause.lead(input).is_some_and(|line| line.speaker == Some(Speaker::Pod));
    if is_probe(input, effect) && effect.reading.is_some() && (is_own_error || is_setting(cause)) {
        return true;
    }
    // A container that keeps crashing cannot answer its probes, unless they are what kills it.
    let is_crash = cause.lead(input).is_some_and(|line| line.statement.reason == Some("BackOff"));
    let is_killed = || effect.pods(input).flat_map(|pod| &pod.events).any(|event| event.reason == "Killing");
    if is_crash && is_probe(input, effect) && effect.reading.is_some() && !is_killed() {
        return true;
    }
    if keeps_unready(cause, effect) && cause.rule.is_some() && !effect.is_symptom() && !is_setting(effect) {
        return cause.depth >= Depth::Failure || effect.depth <= Depth::Failure;
    }
    // A rule about a failed operation leaves open which setting is wrong, even if the catalogue has read its message.
    let declared = |fault: &Fault<'_>| fault.rule.filter(|rule| !rule.is_entry).map_or(fault.depth, |rule| rule.depth);
    if effect.depth > Depth::Failure {
        return is_setting(cause) && (effect.is_symptom() || declared(effect) == Depth::Failure);
    }
    if cause.reading.is_some() {
        return cause.depth > effect.depth;
    }
    if cause.is_symptom() && effect.rule.is_none() && shares_line(cause, effect) {
        return false;
    }
    // A state that sums up several objects says more than the failure of each.
    let depth = |fault: &Fault<'_>| if fault.is_symptom() { (fault.depth.max(Depth::Failure), true) } else { (declared(fault), false) };
    depth(cause) > depth(effect)
}

/// Whether a message is serious and specific enough for the effect. A rule has checked that itself.
pub(super) fn is_enough(input: &Input<'_>, cause: &Fault<'_>, effect: &Fault<'_>) -> bool {
    if cause.reading.is_none() || cause.rule.is_some() && keeps_unready(cause, effect) {
        return !effect.is_remark();
    }
    let is_as_severe = cause.severity >= effect.severity;
    let is_error = !cause.is_vague() && cause.quotes(input).any(|message| message.statement.level >= Level::Error);
    match effect.depth {
        Depth::Outcome => !cause.is_vague(),
        Depth::State => is_as_severe || is_error,
        _ if is_probe(input, effect) && is_error => true,
        _ => is_as_severe && !cause.is_vague(),
    }
}

fn is_probe(input: &Input<'_>, fault: &Fault<'_>) -> bool {
    fault.lead(input).is_some_and(|message| message.statement.reason == Some("Unhealthy"))
}

fn is_chosen_log_line(input: &Input<'_>, fault: &Fault<'_>) -> bool {
    let is_chosen = fault.lead(input).is_some_and(|message| matches!(message.record, Record::Log(_)) && !message.is_collected());
    is_chosen && fault.is_alarm() && fault.reading.is_some() && fault.depth == Depth::Cause
}

/// Whether a service of a node has logged why it fails, whichever object the line is about.
fn is_logged_by_unit(input: &Input<'_>, cause: &Fault<'_>, effect: &Fault<'_>) -> bool {
    let Some(Record::Log(fact)) = cause.lead(input).map(|message| message.record) else { return false };
    if effect.rule.is_none() || effect.depth != Depth::State {
        return false;
    }
    let is_quoted = |line| effect.evidence.iter().any(|evidence| evidence.span == line);
    let units: &[_] = if effect.has_tag(Tag::NodeServiceDown) { &input.observations.units } else { &[] };
    let unit = units.iter().find(|unit| unit.wrote(fact) && unit.lines().any(is_quoted));
    // A program that has given its reason did not exit because of an earlier error.
    if let Some(reason) = unit.and_then(|unit| last_word(input, unit)) {
        return reason.last_span == fact.last_span && cause.is_alarm() && cause.depth >= Depth::GenericCause && !cause.is_vague();
    }
    if cause.severity < effect.severity || !is_chosen_log_line(input, cause) {
        return false;
    }
    // The kubelet may have to start the API server that it waits for.
    if effect.site() == [Site::Kubelet, Site::ApiServer] {
        return fact.node(input) == effect.subject && (cause.has_tag(Tag::BlocksSandboxes) || fact.message.contains("RunPodSandbox"));
    }
    unit.is_some()
}

/// Whether a log without a pod's name is about a component of the control plane, of which only the effect's pod fails.
fn is_logged_by_component(input: &Input<'_>, cause: &Fault<'_>, effect: &Fault<'_>) -> bool {
    let is_unnamed_log = cause.subject.kind == Kind::Cluster && cause.lead(input).is_some_and(|line| matches!(line.record, Record::Log(_)));
    let is_same_part = matches!(effect.site(), [part @ (Site::Etcd | Site::ApiServer)] if cause.site().first() == Some(part));
    let is_deeper = cause.rule.is_some() && cause.depth == Depth::Cause && effect.depth == Depth::State;
    is_unnamed_log && is_same_part && is_deeper && effect.subject.kind == Kind::Pod && is_about_pod(input, cause, &effect.subject)
}

fn stopped_by(cause: &Fault<'_>, effect: &Fault<'_>) -> Wording {
    if !runs_pods(&effect.subject.kind) {
        return say!(same_object, kind = effect.subject.kind.name());
    }
    match effect.phases {
        _ if cause.depth == Depth::State && cause.is_symptom() => say!(same_pods),
        [Phase::Create] => say!(not_created),
        [Phase::Schedule] => say!(not_scheduled),
        [Phase::Run] => say!(not_running),
        [Phase::Ready] => say!(not_ready),
        [Phase::Stop] => say!(same_pods),
        _ => say!(not_started),
    }
}
