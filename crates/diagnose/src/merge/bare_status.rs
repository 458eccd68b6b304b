//! The kubelet reports a failure twice: once with its reason, and once as a bare status such as `Error: InvalidImageName`.

use porthole_model::query::pods::pod_reason;

use crate::candidate::Candidate;
use crate::candidate::depth::Depth;
use crate::merge::index::Index;
use crate::read::Input;

/// Drops an entry that only repeats the status of pods, if the rule about that status also quotes a message with the cause.
pub(super) fn yield_to_causes(input: &Input<'_>, checks: &[Candidate], meanings: Vec<Candidate>) -> Vec<Candidate> {
    let rules = Index::new(input.cluster, checks);
    let entries = Index::new(input.cluster, &meanings);
    let has_cause = |at: usize| {
        let mut quoting = entries.quoting(at).iter().filter_map(|entry| meanings.get(*entry));
        !is_bare_status(input, at) && quoting.any(|it| it.depth == Depth::Cause && it.is_alarm() && !it.is_vague())
    };
    let explained_by = |at: usize| {
        let mut quoting = rules.quoting(at).iter().filter_map(|rule| checks.get(*rule));
        quoting.find(|it| it.depth == Depth::Failure && it.messages.iter().any(|own| has_cause(*own)))
    };
    let is_redundant = |candidate: &Candidate| {
        !candidate.messages.is_empty() && candidate.messages.iter().all(|at| is_bare_status(input, *at) && explained_by(*at).is_some())
    };
    let are_redundant: Vec<bool> = meanings.iter().map(is_redundant).collect();
    meanings.into_iter().zip(are_redundant).filter_map(|(candidate, is_redundant)| (!is_redundant).then_some(candidate)).collect()
}

/// Whether the message contains nothing but the status of its pod.
fn is_bare_status(input: &Input<'_>, at: usize) -> bool {
    input.message(at).is_some_and(|message| {
        let pod = message.statement.object.as_ref().and_then(|id| input.cluster.pods.get(id));
        pod.is_some_and(|pod| message.statement.text.strip_prefix("Error: ") == Some(pod_reason(pod)))
    })
}
