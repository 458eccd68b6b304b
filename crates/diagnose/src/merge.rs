//! The third stage: candidates about the same line or object become one. The deepest supplies the text, and the evidence is joined.

mod bare_status;
mod duplicates;
pub(super) mod failed_reads;
mod failing_call;
mod http_answers;
pub(super) mod index;
mod scale_up;
mod shared_target;
mod traces;

use std::cmp::Reverse;

use porthole_catalogue::chain::Chain;
use porthole_catalogue::entry::Harm;
use porthole_catalogue::level::Level;
use porthole_catalogue::schema::Speaker;

use crate::candidate::Reading;
use crate::merge::index::Index;
use crate::prelude::*;
use crate::read::standing::RECENT_SECS;
use crate::read::{Input, Message};
use crate::trace::{Decision, Trace};

/// A message that is normal for a short time is a fault once it has been repeated this often.
const MAX_PASSING_COUNT: u64 = 20;

/// The candidates that remain, the most severe first.
pub(super) fn merge(input: &Input<'_>, candidates: Vec<Candidate>, trace: &mut Trace) -> Vec<Candidate> {
    // A candidate rests either on the meaning of one message, or on a check of objects that may quote several.
    let (mut checks, meanings): (Vec<_>, Vec<_>) = candidates.into_iter().partition(|it| it.reading.is_none());
    checks.retain(|it| {
        let is_passing = it.depth == Depth::Failure && is_passing(input, it);
        is_passing.then(|| trace.note(it, Decision::Passing)).is_none()
    });
    let meanings = traces::yield_to_causes(input, meanings);
    let meanings = yield_to_checks(input, &mut checks, meanings);
    let meanings = http_answers::yield_to_bodies(input, meanings);
    let meanings = yield_to_meanings(input.cluster, duplicates::join_same_meaning(input, meanings));
    let meanings = bare_status::yield_to_causes(input, &checks, meanings);
    let mut all = explain_failures(input, checks, meanings);
    weigh_lone_messages(input, &mut all, trace);
    for candidate in &mut all {
        shared_target::name_shared_target(input, candidate);
        failing_call::add(input, candidate);
    }
    scale_up::await_nodes(input, &mut all);
    all.order_by(|a, b| order(a).cmp(&order(b)));
    duplicates::join_same_words(all)
}

/// The order of the findings in a report. It does not depend on the order of the inputs.
fn order(it: &Candidate) -> impl Ord + '_ {
    (Reverse(it.severity), Reverse(it.confidence), it.id, &it.subject)
}

/// Whether a failure is based only on messages that are normal for a short time, and has not lasted longer than that.
fn is_passing(input: &Input<'_>, candidate: &Candidate) -> bool {
    let has_lasted = |id: &ObjectRef| {
        let pod = input.cluster.pods.get(id).filter(|pod| pod.is_well() == Some(false));
        pod.and_then(|pod| pod.age_secs.as_ref()).is_some_and(|age| age.value > RECENT_SECS)
    };
    let is_harmless = |it: &Message<'_>| {
        it.statement.count < MAX_PASSING_COUNT && it.chain.as_ref().is_some_and(|chain| matches!(chain.harm(), Harm::None | Harm::Info))
    };
    !candidate.messages.is_empty()
        && candidate.messages.iter().filter_map(|at| input.message(*at)).all(is_harmless)
        && !candidate.objects().any(has_lasted)
}

/// Drops the entries that a rule covers in more detail. An entry for a line that the rule quotes is kept as the rule's reason.
fn yield_to_checks(input: &Input<'_>, checks: &mut [Candidate], meanings: Vec<Candidate>) -> Vec<Candidate> {
    let index = Index::new(input.cluster, checks);
    let autoscalers: Vec<_> = input.cluster.others_of(&Kind::HorizontalPodAutoscaler).take(2).collect();
    let only_autoscaler = autoscalers.first().filter(|_| autoscalers.len() == 1).map(|it| it.id.clone());
    let mut kept = Vec::new();
    for mut candidate in meanings {
        let Some((reading, message)) = candidate.reading.as_ref().and_then(|it| Some((it, input.message(it.message)?))) else { continue };
        if let Some(rule) = relaying_rule(input, &index, checks, &candidate).and_then(|at| checks.get_mut(at)) {
            rule.reading.get_or_insert_with(|| reading.clone());
            continue;
        }
        let Some(at) = better_check(input, &index, checks, &candidate, reading, message) else {
            // A rule about the same line may know the object that the line does not name.
            let subjects = index.quoting(reading.message).iter().filter_map(|at| checks.get(*at)).map(|it| &it.subject);
            let subjects = subjects.chain(only_autoscaler.as_ref().filter(|_| candidate.has_tag(Tag::OfAutoscaler)));
            let is_unnamed = candidate.subject.kind == Kind::Cluster || candidate.subject.is_stand_in();
            if let Some(subject) = subjects.into_iter().find(|id| is_unnamed && id.kind != Kind::Cluster) {
                candidate.subject = subject.clone();
            }
            kept.push(candidate);
            continue;
        };
        let Some(rule) = checks.get_mut(at) else { continue };
        if rule.reading.is_some() || !rule.is_alarm() || !rule.messages.contains(&reading.message) || reading.chain.is_vague() {
            continue;
        }
        let lacks_reason = rule.depth == Depth::Failure || rule.depth == Depth::Outcome && reading.chain.inner.is_some();
        if lacks_reason && candidate.depth > Depth::Failure || is_routine_disruption(&candidate, message) {
            rule.reading = Some(Reading { is_only_reason: true, ..reading.clone() });
        } else if wrapper_knows_more(&reading.chain, rule.id) {
            rule.reading = Some(reading.clone());
            rule.severity = rule.severity.max(candidate.severity);
        }
    }
    kept
}

/// The finding about the same object that only passes on the message which this entry explains.
fn relaying_rule(input: &Input<'_>, index: &Index, checks: &[Candidate], entry: &Candidate) -> Option<usize> {
    let chain = entry.chain().filter(|it| !it.is_vague() && !it.is_stated && has_pattern(entry) && entry.is_alarm())?;
    let relays = |it: &Candidate| {
        it.subject == entry.subject && !chain.outer.entry.is_superseded_by(it.id) && it.rule.is_some_and(|rule| rule.relays)
    };
    index.about(input.cluster, &entry.subject).iter().copied().find(|at| checks.get(*at).is_some_and(relays))
}

/// Whether a note says why a pod was stopped. It is the reason for what a rule finds about that condition.
fn is_routine_disruption(candidate: &Candidate, message: &Message<'_>) -> bool {
    !candidate.is_alarm() && candidate.depth == Depth::Cause && message.statement.state.is_some_and(|(name, _)| name == "DisruptionTarget")
}

/// Whether a wrapper was written for its cause, while a rule knows only that cause.
fn wrapper_knows_more(chain: &Chain, rule: &str) -> bool {
    let outer = chain.outer.entry;
    chain.inner.as_ref().is_some_and(|inner| outer.covers(inner.entry)) && !outer.is_superseded_by(rule)
}

fn better_check(
    input: &Input<'_>,
    index: &Index,
    checks: &[Candidate],
    candidate: &Candidate,
    reading: &Reading,
    message: &Message<'_>,
) -> Option<usize> {
    let on_line = index.quoting(reading.message);
    let on_workload = message.statement.object.as_ref().map_or(&[][..], |id| index.about(input.cluster, id));
    let rules = |indices: &[usize]| indices.iter().filter_map(|at| Some((*at, checks.get(*at)?))).collect::<Vec<_>>();
    // A message that no entry knows yields to any alarm about its workload.
    if message.chain.is_none() {
        return on_line.first().copied().or_else(|| rules(on_workload).into_iter().find(|(_, it)| it.is_alarm()).map(|(at, _)| at));
    }
    if let Some(at) = on_line.first().filter(|_| is_routine_disruption(candidate, message)) {
        return Some(*at);
    }
    if candidate.is_vague() {
        // A finding about several pods quotes the log of one.
        let quotes_same =
            |it: &Candidate| it.messages.iter().filter_map(|at| input.message(*at)).any(|own| own.statement.text == message.statement.text);
        let same = || rules(on_workload).into_iter().find(|(_, it)| quotes_same(it)).map(|(at, _)| at);
        if let Some(at) = on_line.first().copied().or_else(same) {
            return Some(at);
        }
    }
    // On one line, the rule that names the component says more than a cause that any program can have.
    if candidate.depth == Depth::GenericCause
        && reading.chain.inner.is_none()
        && let Some((at, _)) = rules(on_line)
            .into_iter()
            .find(|(_, it)| it.depth == Depth::Cause && it.is_alarm() && it.evidence.iter().count() == it.messages.len())
    {
        return Some(at);
    }
    // A rule about the wrapper does not know a specific cause inside it.
    let chain = &reading.chain;
    let outer = (chain.inner.is_none() || candidate.depth < Depth::Cause).then_some(&chain.outer);
    let ids: Vec<&str> = outer.into_iter().chain(&chain.inner).flat_map(|it| it.entry.rule.split_whitespace()).collect();
    // The entry can be the reason only of a rule that quotes its line.
    if let Some(at) = ids.iter().find_map(|id| on_line.iter().find(|at| checks.get(**at).is_some_and(|check| check.id == *id))) {
        return Some(*at);
    }
    let node = message.statement.object.as_ref().and_then(|id| input.cluster.pods.get(id)?.node.as_ref());
    let is_about_node = |at: &&usize| {
        checks
            .get(**at)
            .is_some_and(|check| check.objects().any(|id| id.kind == Kind::Node && node.is_some_and(|node| node.value == id.name)))
    };
    let on_node = node.map_or(&[][..], |node| index.about(input.cluster, &ObjectRef::node(node.value.as_str())));
    ids.iter().find_map(|id| {
        if message.statement.object.is_none() {
            return index.with_id(id).first().copied();
        }
        let named = chain.outer.slots.iter().filter_map(|(_, value)| index.first_naming(id, value));
        let near = on_workload.iter().chain(on_node.iter().filter(is_about_node)).copied();
        near.filter(|at| checks.get(*at).is_some_and(|check| check.id == *id)).chain(named).min()
    })
}

/// Drops the entries that another entry about the same object supersedes.
fn yield_to_meanings(cluster: &Cluster, candidates: Vec<Candidate>) -> Vec<Candidate> {
    let index = Index::new(cluster, &candidates);
    let outcomes: Vec<&Candidate> =
        candidates.iter().filter(|candidate| candidate.subject.kind == Kind::Cluster && candidate.depth == Depth::Outcome).collect();
    let has_better = |candidate: &Candidate| {
        let Some(chain) = candidate.chain() else { return false };
        // The last line of a program names no object.
        let is_same = |other: &&Candidate| {
            candidate.subject.kind == Kind::Cluster || other.objects().any(|id| candidate.objects().any(|own| own == id))
        };
        let declared = chain.outer.entry.rule.split_whitespace().flat_map(|id| index.with_id(id)).filter_map(|at| candidates.get(*at));
        // An entry without a pattern only says that something is wrong.
        let object = Some(&candidate.subject).filter(|id| id.kind != Kind::Cluster && !has_pattern(candidate));
        let known = object.into_iter().flat_map(|id| index.about(cluster, id)).filter_map(|at| candidates.get(*at));
        let known = known.filter(|it| has_pattern(it) && it.is_alarm());
        // A tool can print the reason of its outcome on a line of its own.
        let covering = outcomes.iter().filter(|outcome| {
            candidate.subject == outcome.subject && outcome.chain().is_some_and(|own| own.outer.entry.covers(chain.outer.entry))
        });
        declared.filter(is_same).chain(known).chain(covering.copied()).next().is_some()
    };
    let are_redundant: Vec<bool> = candidates.iter().map(has_better).collect();
    candidates.into_iter().zip(are_redundant).filter_map(|(candidate, is_redundant)| (!is_redundant).then_some(candidate)).collect()
}

fn has_pattern(candidate: &Candidate) -> bool {
    candidate.chain().is_some_and(|chain| chain.is_stated || !chain.outer.entry.says.is_empty())
}

/// A rule that names a failed operation takes the words of the entry that explains it. It keeps its id, which dismissals and links store.
fn explain_failures(input: &Input<'_>, checks: Vec<Candidate>, mut meanings: Vec<Candidate>) -> Vec<Candidate> {
    let index = Index::new(input.cluster, &meanings);
    let mut kept = Vec::new();
    let mut objects = vec![duplicates::Objects::new(); meanings.len()];
    for mut rule in checks {
        let found = Some(&rule).filter(|it| it.depth == Depth::Failure).and_then(|it| explanation(input, &index, &meanings, it));
        let Some((entry, objects)) = found.and_then(|at| meanings.get_mut(at).zip(objects.get_mut(at))) else {
            if rule.depth == Depth::Failure {
                let reason = rule.reading.as_ref().map(|it| it.chain.cause().entry.role().into());
                // Without a message, only a status is known.
                rule.depth = reason.unwrap_or(if rule.messages.is_empty() { Depth::State } else { Depth::Failure });
            }
            kept.push(rule);
            continue;
        };
        let is_first = objects.is_empty();
        duplicates::absorb(entry, &rule, objects);
        entry.severity = if is_first { rule.severity } else { entry.severity.max(rule.severity) };
        // A generic cause or a message that is usually harmless does not say what failed, but the rule does.
        if let Some(reading) = entry.reading.as_mut()
            && reading.chain.inner.is_none()
            && (entry.depth == Depth::GenericCause || reading.chain.harm() == Harm::None && rule.is_alarm())
        {
            reading.is_only_reason = true;
            (entry.title, entry.why, entry.fix, entry.next) = (rule.title, rule.why, rule.fix, rule.next);
        }
        (entry.id, entry.rule) = (rule.id, rule.rule);
    }
    kept.extend(meanings);
    kept
}

/// The entry that explains a rule's failure: one for the same line, or else one for the same kind of message from the same workload.
fn explanation(input: &Input<'_>, index: &Index, meanings: &[Candidate], rule: &Candidate) -> Option<usize> {
    let quoted = |it: &Candidate| it.messages.iter().filter_map(|at| input.message(*at)).collect::<Vec<_>>();
    let reasons: Vec<Option<&str>> = quoted(rule).iter().map(|it| it.statement.reason).collect();
    let is_same_kind =
        |it: &&Message<'_>| it.speaker != Some(Speaker::Pod) && (reasons.is_empty() || reasons.contains(&it.statement.reason));
    let on_line = rule.messages.iter().flat_map(|at| index.quoting(*at));
    let on_workload = rule.objects().flat_map(|id| index.about(input.cluster, id));
    let on_workload = on_workload.filter(|at| meanings.get(**at).is_some_and(|it| it.is_alarm() && quoted(it).iter().any(is_same_kind)));
    let deepest = |indices: &mut dyn Iterator<Item = &usize>| {
        let usable = indices.filter_map(|at| Some((*at, meanings.get(*at)?))).filter(|(_, it)| it.is_alarm() || rule.is_alarm());
        usable.min_by_key(|(_, it)| (!it.is_alarm(), Reverse(it.depth))).map(|(at, _)| at)
    };
    deepest(&mut { on_line }).or_else(|| deepest(&mut { on_workload }))
}

/// Keeps the user's own description only if the output shows no fault. Raises a lone note to a warning if it was logged as an error.
fn weigh_lone_messages(input: &Input<'_>, candidates: &mut Vec<Candidate>, trace: &mut Trace) {
    let is_hearsay = |it: &Candidate| it.depth == Depth::Hearsay;
    let has_unknown_error = input.messages.iter().any(|it| it.is_open() && it.chain.is_none() && it.statement.is_loud());
    let shows_objects = shows_objects(input.cluster);
    if has_unknown_error || candidates.iter().any(|it| it.is_alarm() && !is_hearsay(it)) {
        candidates.retain(|it| is_hearsay(it).then(|| trace.note(it, Decision::Hearsay)).is_none());
    } else if shows_objects {
        candidates.iter_mut().filter(|it| is_hearsay(it)).for_each(|it| it.severity = Severity::Info);
    }
    if candidates.iter().any(Candidate::is_alarm) {
        return;
    }
    // A server logs such errors for any passing client, but here the user's own request got one.
    let is_response = |it: &Candidate| it.depth == Depth::Cause && it.lead(input).is_some_and(Message::is_from_client);
    for candidate in candidates.iter_mut().filter(|it| is_possible_fault(it) && is_response(it)) {
        candidate.severity = Severity::Warning;
    }
    if shows_objects {
        return;
    }
    let is_error = |at: &usize| input.message(*at).is_some_and(|it| it.statement.level >= Level::Error);
    let is_picked_out = |it: &Candidate| it.has_tag(Tag::FaultIfChosen) && it.quotes(input).all(|message| !message.is_collected());
    for candidate in candidates.iter_mut().filter(|it| is_possible_fault(it) && it.messages.iter().any(is_error) || is_picked_out(it)) {
        candidate.severity = Severity::Warning;
        if candidate.has_tag(Tag::FaultIfChosen) {
            candidate.depth = Depth::Cause;
        }
    }
}

/// Whether the text shows the state of objects, and not only messages.
pub(super) fn shows_objects(cluster: &Cluster) -> bool {
    !cluster.nodes.is_empty() || !cluster.others.is_empty() || cluster.pods.values().any(|pod| pod.is_well() == Some(true))
}

/// Whether a note may be about a fault, and not about normal noise.
pub(super) fn is_possible_fault(candidate: &Candidate) -> bool {
    candidate.chain().map_or(!candidate.messages.is_empty(), |chain| chain.harm() == Harm::Info)
}
