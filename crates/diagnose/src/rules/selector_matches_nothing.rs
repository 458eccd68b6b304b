//! The selector of a monitor, a budget or a policy matches nothing, and its evident target is left out.

use porthole_model::graph::{Reference, Relation};

use crate::families::selection::mismatch;
use crate::families::wiring::{described, is_unchosen};
use crate::prelude::*;
use crate::texts::rules_selector_matches_nothing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl get servicemonitors,pdb,networkpolicies,svc,deploy -o yaml",
    depth: Depth::Cause,
    check: |input| {
        let selectors = input.graph.references().iter().filter(|it| it.relation == Relation::Selects && it.from.kind != Kind::Service);
        selectors.filter_map(|reference| finding(input, reference)).collect()
    },
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, reference: &Reference) -> Option<Candidate> {
    let holder = cluster.graph.spec(&reference.from).filter(|it| !is_unchosen(cluster, it))?;
    let it = mismatch(cluster, holder, reference)?;
    let target = it.target?;
    // A policy or a budget may be meant for pods that come later, and nothing stops working without it.
    let (severity, why) = match holder.id.kind {
        Kind::NetworkPolicy => (Severity::Info, say!(why_networkpolicy_applies)),
        Kind::PodDisruptionBudget => (Severity::Info, say!(why_poddisruptionbudget_protects)),
        _ if target.kind == Kind::Service => (Severity::Warning, say!(why_servicemonitor_matches)),
        _ => (Severity::Warning, say!(why_prometheus_scrapes)),
    };
    let title = say!(title, holder = described(&holder.id), wanted = it.wanted, but = it.but);
    let labels = command!("kubectl get {kind}{of} --show-labels", kind = reference.wanted.kind.plural(), of = namespace_flag(&holder.id));
    Some(
        Candidate::with_severity(severity, title)
            .confidence(it.confidence)
            .about(&holder.id)
            .why(why)
            .fix(say!(fix, target = described(&target)))
            .also(vec![target])
            .run(labels.suggest(say!(shows)))
            .proof(it.proof),
    )
}
