//! A dump has an error in place of the log of a container that runs. The error describes the moment of the dump, not the application.

use porthole_model::log_fact::LogFact;

use crate::prelude::*;
use crate::result::diagnosis::Limit;
use crate::texts::rules_logs_refused as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl cluster-info dump",
    depth: Depth::State,
    limit: Some(Limit::Unjudged),
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

/// The entries for a container that had not started or was gone when its log was requested.
const NOT_RUNNING: [&str; 2] = ["dump-log-not-started", "log-not-fetched"];
const MAX_QUOTED: usize = 3;

fn finding(input: &Input<'_>) -> Option<Candidate> {
    let mut refused: Vec<(&LogFact, &Pod)> = Vec::new();
    for fact in input.log_history().filter(|fact| fact.replaces_log() && !NOT_RUNNING.contains(&fact.signature.as_str())) {
        let pod = fact.name.as_deref().and_then(|name| input.pod_named(fact.namespace.as_deref(), name));
        refused.extend(pod.filter(|pod| input.is_serving(pod) == Some(true)).map(|pod| (fact, pod)));
    }
    let ((first, pod), rest) = refused.split_first()?;
    let mut evidence = Proof::new(first.span, say!(note_error));
    for (fact, _) in rest.iter().take(MAX_QUOTED - 1) {
        evidence.add(fact.span, Wording::Empty);
    }
    // A dump reduces HTTP 403 to this word.
    let is_forbidden = first.message.contains(": unknown (");
    let (why, fix) = if is_forbidden { (say!(why_forbidden), say!(fix_forbidden)) } else { (say!(why_kubelet), say!(fix_kubelet)) };
    let logs = command!("kubectl logs{of} {name} --tail=5", of = namespace_flag(&pod.id), name = pod.id.name);
    Some(Candidate::info(say!(title, n = refused.len())).why(why).fix(fix).run(logs.suggest(say!(shows_error))).proof(evidence))
}
