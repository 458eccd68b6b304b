//! The lease of the scheduler or the controller manager is no longer renewed.

use porthole_base::span::Span;
use porthole_base::time::Stamp;
use porthole_model::identity::runs_pods;

use crate::prelude::*;
use crate::texts::rules_leader_lease_stale as texts;
use crate::wording::duration::duration;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get lease -n kube-system -o yaml",
    depth: Depth::Cause,
    is_symptom: true,
    tags: &[Tag::Outage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let leases = || input.others.values().filter(|it| it.id.kind == Kind::Lease);
    let leads = |it: &&Other| {
        it.id.namespace.as_deref() == Some("kube-system") && matches!(it.id.name.as_str(), "kube-scheduler" | "kube-controller-manager")
    };
    let mut res = Vec::new();
    for lease in leases().filter(leads) {
        let Some((renewed, span)) = renewed(lease) else { continue };
        // Only other leases of the same output show when it was printed.
        let mut others: Vec<(Stamp, Span)> =
            leases().filter(|it| it.id != lease.id).filter_map(self::renewed).filter(|(_, at)| at.source == span.source).collect();
        others.order();
        // The newest may come from a node whose clock is ahead, so the second newest counts.
        let Some((newest, newest_at)) = others.iter().rev().nth(1).copied() else { continue };
        let behind = newest.0.saturating_sub(renewed.0);
        if behind > STALE_SECS && !has_worked_since(input, &lease.id.name, Stamp(renewed.0 + STALE_SECS)) {
            res.push(finding(lease, behind, span, newest_at));
        }
    }
    res
}

/// Source: `--leader-elect-lease-duration` 15 s, `--leader-elect-retry-period` 2 s; node leases of 40 s are renewed every 10 s.
const STALE_SECS: i64 = 60;

fn renewed(lease: &Other) -> Option<(Stamp, Span)> {
    let seen = lease.at("spec.renewTime")?;
    Some((Stamp::parse(&seen.value)?, seen.span))
}

fn finding(lease: &Other, behind: i64, span: Span, newest: Span) -> Candidate {
    let name = lease.id.name.as_str();
    let impact = if name == "kube-scheduler" { say!(why_new_pods) } else { say!(why_workloads_not) };
    let lead = say!(why_leader_normally, age = duration(behind));
    Candidate::critical(say!(title, name, age = duration(behind)))
        .likely()
        .about(&lease.id)
        .why(lead.then(&impact))
        .fix(say!(fix, name))
        .run(command!("kubectl get pods -n kube-system -l component={name} -o wide", name).suggest(say!(shows_replicas_running)))
        .run(command!("kubectl logs -n kube-system -l component={name} --tail=20", name).suggest(say!(shows_replicas_waiting)))
        .proof(Proof::new(span, say!(note_last_renewed)).and(newest, say!(note_another_lease)))
}

/// Whether a pod shows later work of this component, which then has a leader after all.
fn has_worked_since(cluster: &Cluster, component: &str, time: Stamp) -> bool {
    let is_created_by_controller = |pod: &&Pod| pod.owner.as_ref().is_some_and(|owner| runs_pods(&owner.value.kind));
    let mut later = cluster
        .pods
        .values()
        .filter(is_created_by_controller)
        .filter(|pod| pod.created.as_ref().is_some_and(|created| created.value > time));
    later.any(|pod| component != "kube-scheduler" || pod.node.is_some())
}
