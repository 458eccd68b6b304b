//! All containers of a pod are ready, but one of its readiness gates is not met.

use porthole_model::query::workload::{Group, any_status, groups_by};

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::texts::rules_readiness_gate_unmet as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods -o wide; kubectl describe pod …",
    depth: Depth::Cause,
    phases: &[Phase::Ready],
    is_symptom: true,
    site: &[Site::Pod],
    check: |input| groups_by(input.noteworthy_pods().filter(waits).collect(), any_status).iter().filter_map(finding).collect(),
    ..Rule::DEFAULT
};

/// A cloud's load balancer needs a few minutes to register a new pod.
const GRACE_SECS: i64 = 300;

fn waits(pod: &&Pod) -> bool {
    let is_young = pod.printed_age_secs().is_some_and(|age| age < GRACE_SECS);
    pod.unmet_readiness_gate().is_some() && pod.is_well() == Some(true) && !pod.is_over() && !is_young
}

fn finding(group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let mut why = say!(why_containers_ready);
    if let Some(message) = pod.conditions.get("Ready").and_then(|it| it.value.message.as_deref()) {
        let quote = say!(why_kubelet_reports, message = shorten_message(message.trim_end_matches('.')));
        why = why.then(&quote);
    }
    let title = group.one_or_several(say!(title_not_ready, name), |n, workload| say!(title_pods_not, n, workload));
    Some(
        Candidate::warning(title)
            .about(&pod.id)
            .also(group.also())
            .why(why)
            .fix(say!(fix))
            .run(command!("kubectl get pod{of} {name} -o yaml", of = namespace_flag(&pod.id), name).suggest(say!(shows)))
            .proof(Proof::new(pod.unmet_readiness_gate()?, say!(note))),
    )
}
