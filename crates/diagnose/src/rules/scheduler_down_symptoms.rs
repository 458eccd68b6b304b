//! Pods are Pending, and no scheduler has handled them.

use porthole_base::span::{Seen, Span};
use porthole_model::component::Role;
use porthole_model::query::pods::{on_lost_node, pod_line, pod_reason, pod_status};
use porthole_model::query::workload::{Group, groups_by};

use crate::prelude::*;
use crate::texts::rules_scheduler_down_symptoms as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …",
    depth: Depth::Cause,
    phases: &[Phase::Schedule],
    is_symptom: true,
    site: &[Site::Scheduler],
    tags: &[Tag::Outage],
    check: |input| {
        groups_by(input.noteworthy_pods().filter(|pod| unseen(input, pod)).collect(), pod_reason)
            .iter()
            .map(|group| finding(input, group))
            .collect()
    },
    ..Rule::DEFAULT
};

/// A younger pod may still be in the queue of the scheduler.
const GRACE_SECS: i64 = 120;

/// Whether the pod is shown in full and yet lacks the condition `PodScheduled`, which a scheduler sets at its first attempt.
fn unseen(input: &Input<'_>, pod: &Pod) -> bool {
    let in_full = pod.containers.iter().any(|it| it.image.is_some());
    let old = pod.age_secs.as_ref().is_some_and(|it| it.value >= GRACE_SECS);
    in_full && old && pod_status(pod) == "Pending" && pod.node.is_none() && pod.conditions.is_empty() && !input.has_events(pod)
}

fn finding(cluster: &Cluster, group: &Group<'_>) -> Candidate {
    let pod = group.first;
    let (name, of) = (pod.id.name.as_str(), namespace_flag(&pod.id));
    let mut evidence = group.quote(say!(note_pending_no));
    let title = group.one_or_several(say!(title_pending_no, name), |n, workload| say!(title_pods_pending, n, workload));
    let print_pod = command!("kubectl get pod{of} {name} -o yaml", of, name).suggest(say!(shows_what_holds));
    let print_lease = command!("kubectl get lease -n kube-system kube-scheduler -o yaml").suggest(say!(shows_scheduler_running));
    // A description shows neither the scheduler's name nor the claims.
    let is_whole = pod.created.is_some();
    let draft = if let Some(own) = pod.fields.get("schedulerName").filter(|it| it.value != "default-scheduler") {
        evidence.add(own.span, say!(note_requested_scheduler));
        Candidate::critical(title).likely().why(say!(why_pod_specifies, own = own.value)).fix(say!(fix_install_restart))
    } else if let Some(claim) = unseen_claim(cluster, pod) {
        evidence.add(claim.span, say!(note_claim));
        waits_for_claim(cluster, pod, &claim.value)
    } else if let Some(line) = working_scheduler(cluster) {
        evidence.add(line, say!(note_scheduler_works));
        let draft = Candidate::warning(title).possible();
        if is_whole {
            draft.why(say!(why_scheduler_stalls)).fix(say!(fix_read_scheduler_log))
        } else {
            draft.why(say!(why_held_back)).fix(say!(fix_check_spec)).run(print_pod)
        }
    } else if is_whole {
        // Source: kubernetes/kubernetes pkg/scheduler/schedule_one.go, handleSchedulingFailure.
        Candidate::critical(title).likely().why(say!(why_scheduler_sets)).fix(say!(fix_check_kube)).run(print_lease)
    } else {
        Candidate::critical(title).likely().why(say!(why_unknown)).fix(say!(fix_check_spec)).steps(vec![print_pod, print_lease])
    };
    draft
        .about(&pod.id)
        .also(group.rest.iter().map(|pod| pod.id.clone()).collect())
        .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_pod_events)))
        .proof(evidence)
}

/// The name of a `ResourceClaim` that the pod needs and the text does not show.
fn unseen_claim<'a>(cluster: &Cluster, pod: &'a Pod) -> Option<&'a Seen<String>> {
    let kind = Kind::parse("resourceclaims");
    let mut names = pod.fields.iter().filter(|(path, _)| path.starts_with("resourceClaims.") && path.ends_with(".resourceClaimName"));
    let exists = |name: &str| cluster.others_of(&kind).any(|claim| claim.id.name == name && claim.id.may_share_namespace(&pod.id));
    Some(names.find(|(_, name)| !exists(&name.value))?.1)
}

/// Source: the scheduler's plugin `DynamicResources`, whose `PreEnqueue` holds a pod back without an event.
fn waits_for_claim(cluster: &Cluster, pod: &Pod, claim: &str) -> Draft {
    let name = &pod.id.name;
    if cluster.scope.covering(&Kind::parse("resourceclaims"), pod.id.namespace.as_deref()).is_some() {
        return Candidate::critical(say!(title_claim_missing, name, claim)).why(say!(why_claim)).fix(say!(fix_create_claim, claim));
    }
    let list = command!("kubectl get resourceclaims{of}", of = namespace_flag(&pod.id)).suggest(say!(shows_claim, claim));
    Candidate::critical(say!(title_claim_unknown, name, claim)).possible().why(say!(why_claim)).fix(say!(fix_check_claim, claim)).run(list)
}

/// The line that shows a ready scheduler, or a holder of its lease. `leader-lease-stale` reports a lease that is no longer renewed.
fn working_scheduler(cluster: &Cluster) -> Option<Span> {
    let is_serving = |pod: &&Pod| pod.is_ready() == Some(true) && !on_lost_node(cluster, pod);
    let lease = cluster.others_of(&Kind::Lease).find(|lease| lease.id.name == "kube-scheduler");
    let holder = lease.and_then(|lease| lease.at("spec.holderIdentity")).filter(|holder| !holder.value.is_empty());
    match cluster.pods_of(Role::Scheduler).next() {
        Some(_) => cluster.pods_of(Role::Scheduler).find(is_serving).map(pod_line),
        None => holder.map(|holder| holder.span),
    }
}
