//! A `PodDisruptionBudget` allows no disruption, so a drain cannot finish.

use porthole_catalogue::eviction::drained_namespaces;
use porthole_catalogue::said::Said;
use porthole_model::cluster::KubectlMessage;

use crate::prelude::*;
use crate::texts::rules_pdb_blocks_drain as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pdb -A",
    depth: Depth::Cause,
    phases: &[Phase::Stop],
    check: |input| input.others_of(&Kind::PodDisruptionBudget).filter_map(|pdb| finding(input, pdb)).collect(),
    ..Rule::DEFAULT
};

fn finding(input: &Input<'_>, pdb: &Other) -> Option<Candidate> {
    let allowed = pdb.known_at("status.disruptionsAllowed")?;
    if allowed.value != "0" {
        return None;
    }
    let (current, desired, total) = porthole_model::query::pdb::pod_counts(pdb);
    if total == Some(0) {
        return None;
    }
    let name = pdb.id.name.as_str();
    let namespace = pdb.id.namespace.as_deref();
    // A drain that it blocks, or a cordoned node, which is most likely being drained.
    let here = |it: &&KubectlMessage| drained_namespaces(&it.text).any(|of| namespace.is_none() || of == namespace);
    let drain = input.answers().filter(here).max_by_key(|it| Said::BudgetForbidsEviction.is_in(&it.text));
    let cordoned = input.nodes.values().find(|node| node.is_cordoned());
    let mut evidence = Proof::new(allowed.span, say!(note_no_disruption));
    if let Some(error) = drain {
        evidence = evidence.and(error.span, say!(note_drain_fails));
    }
    if let Some(status) = cordoned.and_then(|node| node.status.as_ref()) {
        evidence = evidence.and(status.span, say!(note_node_being));
    }
    // Source: kubernetes.io, "Specifying a Disruption Budget for your Application", unhealthy pod eviction policy.
    let unhealthy = say!(fix);
    let strict = say!(why_all_pods);
    let (why, fix) = match (current.zip(desired), total) {
        (Some((current, desired)), _) if current < desired => (say!(why_budget_healthy, current, desired), unhealthy),
        (Some((_, desired)), Some(total)) if desired >= total => (say!(why_budget_requires, desired, total), strict),
        _ => (say!(why_kubectl_drain), unhealthy.then(&strict)),
    };
    Some(
        Candidate::with_severity(if drain.is_some() || cordoned.is_some() { Severity::Warning } else { Severity::Info }, say!(title, name))
            .confidence(if drain.is_some() || cordoned.is_none() { Confidence::Certain } else { Confidence::Likely })
            .about(&pdb.id)
            .why(why)
            .fix(fix)
            .run(command!("kubectl describe pdb{of} {name}", of = namespace_flag(&pdb.id), name).suggest(say!(shows_current_desired)))
            .run(command!("kubectl get nodes").suggest(say!(shows_nodes_cordoned)))
            .proof(evidence),
    )
}
