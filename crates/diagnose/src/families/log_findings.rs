//! Log lines for the rules: lines with the same meaning become one finding.

use std::collections::BTreeSet;

use porthole_base::strings::{shorten, truncate};
use porthole_catalogue::complaint::tells_of_failure;
use porthole_catalogue::entry::Harm;
use porthole_model::log_fact::{Level, LogFact};
use porthole_model::query::pods::list_names;

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::families_log_findings as texts;

/// An error further above the last one may be unrelated to it.
const MAX_LINES_BEFORE: u32 = 10;

/// The total number of log lines.
pub(crate) fn line_count(facts: &[&LogFact]) -> u64 {
    facts.iter().map(|it| it.count).sum()
}

/// The names of the pods or programs that wrote the logs, at most three.
pub(crate) fn log_names(facts: &[&LogFact]) -> String {
    let mut all: BTreeSet<&str> = BTreeSet::new();
    for fact in facts {
        all.insert(fact.name.as_deref().or(fact.program.as_deref()).unwrap_or("etcd"));
    }
    list_names(all.iter().copied())
}

/// Whether the fact comes from a container or program with that name, or from a pod whose name starts with it.
pub(crate) fn is_from_program(fact: &LogFact, program: &str) -> bool {
    fact.program.as_deref() == Some(program) || fact.name.as_deref().is_some_and(|name| name.starts_with(program))
}

/// Whether kubeadm reports a failed preflight check. The catalogue explains which.
pub(crate) fn kubeadm_complains(fact: &LogFact) -> bool {
    let stops = ["[ERROR ", "error execution phase preflight"].iter().any(|words| fact.message.contains(words));
    fact.program.as_deref() == Some("kubeadm") && stops
}

/// The object of a log: its pod; the cluster if the log has no name.
pub(crate) fn log_object(cluster: &Cluster, fact: &LogFact) -> ObjectRef {
    let Some(name) = fact.name.as_deref() else { return ObjectRef::cluster() };
    let known = cluster.pod_named(fact.namespace.as_deref(), name);
    known.map_or_else(|| ObjectRef::pod(fact.namespace.as_deref(), name), |pod| pod.id.clone())
}

/// Whether a finding from logs is about a pod. `crictl logs <id>` does not name it: then the pod must be the only failing one of its role.
pub(crate) fn is_about_pod(cluster: &Cluster, cause: &Candidate, pod: &ObjectRef) -> bool {
    let role = |id: &ObjectRef| cluster.pods.get(id).and_then(|pod| pod.component.as_ref()).map(|it| it.role);
    let alone = || {
        let failing = cluster.pods.values().filter(|it| it.is_ready() == Some(false) && role(&it.id) == role(pod));
        role(pod).is_some() && failing.count() == 1
    };
    cause.is_about(pod) || cause.subject.kind == Kind::Cluster && cause.also.is_empty() && alone()
}

/// Whether the lines are from that pod. Pods in two namespaces can have the same name.
pub(crate) fn is_from_pod(fact: &LogFact, pod: &ObjectRef) -> bool {
    fact.name.as_deref() == Some(pod.name.as_str()) && (fact.namespace.is_none() || fact.namespace == pod.namespace)
}

/// The worst line in the log of a pod, if that was pasted. Warnings and lines without a level count if the catalogue knows them.
pub(crate) fn worst_line<'a>(input: &'a Input<'_>, pod: &ObjectRef) -> Option<&'a LogFact> {
    let bad = |it: &LogFact| it.is_error() || matches!(it.level, Level::Unknown | Level::Warning) && !it.signature.is_empty();
    // The user chose this log to show why the pod fails.
    let is_chosen = |it: &LogFact| it.level == Level::Warning && !input.provenance.is_collected(it.span) && tells_of_failure(&it.message);
    let own = input.logs_named(&pod.name).filter(|it| is_from_pod(it, pod) && (bad(it) || is_chosen(it)) && !is_noise(it));
    let own: Vec<&LogFact> = own.collect();
    let worst = *own.iter().max_by_key(|it| (it.level != Level::Warning, !it.signature.is_empty(), it.level, it.last_span))?;
    // A specific error beats a general one that follows it.
    let is_specific = |fact: &LogFact| {
        input
            .starting_at(fact.last_span)
            .filter_map(|message| message.chain.as_ref())
            .any(|chain| !chain.is_vague() && chain.harm() != Harm::Info)
    };
    let just_before = worst.last_span.line.saturating_sub(MAX_LINES_BEFORE)..worst.last_span.line;
    let earlier =
        own.into_iter().filter(|fact| fact.last_span.source == worst.last_span.source && just_before.contains(&fact.last_span.line));
    let better = earlier.filter(|fact| fact.level != Level::Warning && is_specific(fact)).max_by_key(|fact| fact.last_span);
    better.filter(|_| !is_specific(worst)).or(Some(worst))
}

/// The most frequent open error of a ready pod that no entry knows.
pub(crate) fn unknown_error<'a>(input: &'a Input<'_>, pod: &ObjectRef) -> Option<&'a LogFact> {
    let is_unknown = |fact: &LogFact| input.starting_at(fact.last_span).any(|message| message.is_open() && message.chain.is_none());
    let errors: Vec<&LogFact> =
        input.logs_named(&pod.name).filter(|fact| is_from_pod(fact, pod) && fact.is_error() && is_unknown(fact)).collect();
    let most = errors.iter().map(|fact| fact.count).max()?;
    // Equally frequent errors come together, and a stack trace ends with its reason.
    errors.into_iter().filter(|fact| fact.count == most).max_by_key(|fact| fact.last_span)
}

/// Quotes an error, and the first of those that come with it. Adds their lines to the proof.
pub(crate) fn quote_error(input: &Input<'_>, error: &LogFact, proof: &mut Proof<Wording>) -> Wording {
    let message = with_both_ends(&error.message);
    let above = input.observations.series(error.span).and_then(|series| series.opening.as_ref()).map(|first| (first.span, &first.value));
    let opening = above.or_else(|| companion(input, error).map(|first| (first.last_span, &first.message)));
    for line in opening.map(|(line, _)| line).into_iter().chain([error.last_span]) {
        proof.add(line, say!(note_log));
    }
    match opening {
        Some((_, first)) => say!(log_shows_both, first = with_both_ends(first), message),
        None => say!(log_shows, message),
    }
}

/// Another error that is logged shortly before this one, and just as often.
fn companion<'a>(input: &'a Input<'_>, error: &LogFact) -> Option<&'a LogFact> {
    let just_before = error.last_span.line.saturating_sub(MAX_LINES_BEFORE)..error.last_span.line;
    let is_near = |other: &LogFact| other.last_span.source == error.last_span.source && just_before.contains(&other.last_span.line);
    let mut others = input.logs_named(error.name.as_deref()?).filter(|other| other.is_error() && is_near(other));
    others.find(|other| other.count == error.count && error.count > 1)
}

/// An error cut to fit into a sentence. It loses its middle, because a wrapped error ends with its cause.
fn with_both_ends(error: &str) -> String {
    let start = shorten_message(error);
    if start == error { start } else { shorten(error, start.len()) }
}

/// Entries for messages that replace a log that could not be fetched. They are not from the program.
pub const NO_LOG: &[&str] =
    &["dump-log-unreachable", "dump-log-not-started", "logs-gone", "logs-no-previous", "log-not-fetched", "log-request-failed"];

/// Whether the catalogue knows the line as harmless.
fn is_noise(fact: &LogFact) -> bool {
    fact.meaning().is_some_and(|it| it.entry.harm == Harm::None || NO_LOG.contains(&it.entry.id))
}

/// A message cut to fit into a sentence.
pub(crate) fn excerpt(message: &str) -> String {
    truncate(message, 280)
}

/// One finding for all facts: about the pod, or about the cluster if there are several pods.
pub(crate) fn finding(cluster: &Cluster, facts: &[&LogFact], draft: Draft) -> Vec<Candidate> {
    let Some((first, rest)) = facts.split_first() else { return Vec::new() };
    let subject = log_object(cluster, first);
    let mut also: Vec<ObjectRef> = Vec::new();
    let mut evidence = log_proof(first);
    for fact in rest {
        let id = log_object(cluster, fact);
        if id != subject && !also.contains(&id) {
            also.push(id);
        }
        evidence = evidence.and(fact.last_span, log_note(fact));
    }
    let subject = if also.is_empty() {
        subject
    } else {
        also.insert(0, subject);
        ObjectRef::cluster()
    };
    vec![draft.about(&subject).also(also).proof(evidence)]
}

/// The last line of a fact as proof.
pub(crate) fn log_proof(fact: &LogFact) -> Proof<Wording> {
    Proof::new(fact.last_span, log_note(fact))
}

/// The note beside the line of a fact.
pub(crate) fn log_note(fact: &LogFact) -> Wording {
    if fact.count > 1 { say!(last_such_log, n = fact.count) } else { Wording::Empty }
}

#[cfg(test)]
mod tests {
    use super::with_both_ends;

    #[test]
    fn a_long_error_keeps_its_cause() {
        for wrapper in ["call failed: ", "调用失败："] {
            let error = |depth: usize| format!("upload: {}body too large", wrapper.repeat(depth));
            assert_eq!(with_both_ends(&error(10)), error(10));
            let short = with_both_ends(&error(100));
            assert!(short.starts_with("upload: ") && short.ends_with("body too large") && short.chars().count() < 200, "{short}");
        }
    }
}
