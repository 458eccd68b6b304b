//! A pod runs but is not ready long after its start, and nothing in the text explains it.

use porthole_model::identity::WorkloadId;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::pods::{is_row_without_age, pod_status};
use porthole_model::query::workload::{Group, groups_by};

use crate::families::dns::all_down;
use crate::families::probes::failed_probe;
use crate::prelude::*;
use crate::texts::rules_running_not_ready as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pods",
    depth: Depth::State,
    phases: &[Phase::Ready],
    site: &[Site::Pod],
    check,
    ..Rule::DEFAULT
};

/// A pod that is not ready this long after its last start is no longer starting.
const STARTING_SECS: i64 = 300;

/// A workload that was running and now has no ready pod is down, so it gets less time.
const OUTAGE_SECS: i64 = 120;
/// Fewer restarts may all have happened at the beginning.
const OFTEN: u64 = 5;
/// A pod that restarts at this rate does not get ready in between.
const SOON_SECS: i64 = 600;

/// The restart count of a pod that is most likely still restarting. Without "(31d ago)" the time of the last restart is unknown, but a rate
/// of one per hour is enough.
fn restarts_again(pod: &Pod) -> Option<u64> {
    let (again, age) = (&pod.restarts.as_ref()?.value, pod.age_secs.as_ref()?.value);
    let count = i64::try_from(again.count).ok()?;
    let hourly = again.last_ago_secs.is_none() && again.count >= OFTEN && count > age / 3600;
    let hurried = again.last_ago_secs.is_none_or(|it| it < STARTING_SECS) && count > 1 && age / count <= SOON_SECS;
    (hourly || hurried).then_some(again.count)
}

fn affected(input: &Input<'_>, pod: &Pod) -> bool {
    let known = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let since = |secs: i64| secs >= STARTING_SECS;
    let old = pod.age_secs.as_ref().is_some_and(|it| since(it.value));
    let settled = old && pod.restarts.as_ref().is_some_and(|it| it.value.count == 0 || it.value.last_ago_secs.is_some_and(since));
    let is_explained = failed_probe(input, pod, "Readiness").is_some() || input.events_of(pod).any(|it| it.kind == "Warning");
    let since_restart = pod.restarts.as_ref().and_then(|it| it.value.last_ago_secs);
    let has_ready_pod = || WorkloadId::of_replica(pod).replicas(input).any(|replica| input.is_serving(replica) == Some(true));
    let is_outage = old && since_restart >= Some(OUTAGE_SECS) && pod.is_ready() == Some(false) && !has_ready_pod();
    let lasts = settled || is_outage || is_row_without_age(pod) || restarts_again(pod).is_some() || input.has_victim(pod);
    !known && pod_status(pod) == "Running" && pod.is_ready() == Some(false) && lasts && !is_explained
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // The control plane sets the pods of a node that does not report to not ready.
    let silent = |pod: &Pod| pod.node.as_ref().and_then(|it| input.nodes.get(&it.value)).is_some_and(|node| node.is_ready() == Some(false));
    // Another rule covers DNS that is down as a whole.
    let dns = all_down(input);
    let is_explained = |pod: &Pod| silent(pod) || dns.iter().any(|it| it.id == pod.id);
    groups_by(input.noteworthy_pods().filter(|pod| affected(input, pod)).collect(), pod_reason)
        .iter()
        .filter(|group| !group.pods().all(is_explained))
        .map(finding)
        .collect()
}

fn finding(group: &Group<'_>) -> Candidate {
    let name = group.first.id.name.as_str();
    let of = namespace_flag(&group.first.id);
    if let Some(count) = group.pods().filter_map(restarts_again).max() {
        return restarting(group, count);
    }
    let (why, seen) = match &group.first.age_secs {
        Some(age) if age.value < STARTING_SECS => (say!(why_already_needed), say!(running_but_not)),
        Some(_) => (say!(why_pod_had), say!(still_not_ready)),
        None => (say!(why_text_not), say!(running_but_not)),
    };
    Candidate::warning(group.one_or_several(say!(title_running_but, name), |n, workload| say!(title_pods_running, n, workload)))
        .likely()
        .about(&group.first.id)
        .also(group.also())
        .why(why)
        .fix(say!(fix_find_failing))
        .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_container_not)))
        .run(command!("kubectl logs{of} {name} --all-containers --tail=50", of, name).suggest(say!(shows_application_waiting)))
        .proof(group.quote(seen))
}

fn restarting(group: &Group<'_>, count: u64) -> Candidate {
    let name = group.first.id.name.as_str();
    let of = namespace_flag(&group.first.id);
    Candidate::warning(
        group.one_or_several(say!(title_keeps_restarting, name, count), |n, workload| say!(title_pods_keep, n, workload, count)),
    )
    .likely()
    .about(&group.first.id)
    .also(group.also())
    .why(say!(why_either_container))
    .fix(say!(fix_check_exit))
    .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_last_state)))
    .run(command!("kubectl logs{of} {name} --previous --tail=50", of, name).suggest(say!(shows_log_before)))
    .proof(group.quote(say!(note)))
}
