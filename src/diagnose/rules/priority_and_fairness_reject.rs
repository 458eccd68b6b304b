//! The API server rejects requests because there are too many.

use crate::catalogue::said::Said;
use crate::diagnose::families::log_findings;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_priority_and_fairness_reject as texts;
use crate::model::cluster::MessageClass;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary,
    needs: "kubectl logs, or the error of kubectl",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Candidate> {
    // An eviction that a PodDisruptionBudget refuses has the same code, which is normal in a drain.
    let error = cluster.messages.iter().find(|it| it.class == MessageClass::Throttled && !Said::BudgetForbidsEviction.is_in(&it.text));
    let facts = log_findings::current_facts(cluster, "priority-and-fairness-reject");
    let lines = log_findings::line_count(&facts);
    let evidence = match (error, facts.first()) {
        (Some(error), _) => Proof::new(error.span, say!(note)),
        (None, Some(fact)) if lines >= MIN_REJECTIONS => log_findings::log_proof(fact),
        _ => return Vec::new(),
    };
    vec![
        Candidate::warning(say!(title))
            .also(facts.iter().map(|it| log_findings::log_object(cluster, it)).filter(|it| *it != ObjectRef::cluster()).collect())
            .why(say!(why))
            .fix(say!(fix))
            // Source: kubernetes/apiserver pkg/util/flowcontrol/apf_controller_debug.go.
            .run(command!("kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels").suggest(say!(shows)))
            .proof(evidence),
    ]
}

/// After fewer rejections, clients simply retry.
const MIN_REJECTIONS: u64 = 5;
