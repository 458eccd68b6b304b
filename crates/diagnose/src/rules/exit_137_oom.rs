//! A container was killed because it ran out of memory.

use porthole_base::span::Span;
use porthole_base::time::HOUR_SECS;
use porthole_model::object_ref::CONTAINER_NAME;
use porthole_model::pod::{Container, MEMORY_LIMIT};
use porthole_model::quantity::milli;
use porthole_model::query::pods::pod_reason;
use porthole_model::query::workload::{Group, any_status, groups_by};

use crate::families::termination::{failing, out_of_memory};
use crate::prelude::*;
use crate::read::recency::ended_ago;
use crate::read::standing::is_old;
use crate::texts::rules_exit_137_oom as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl describe pod …", depth: Depth::Cause, site: &[Site::Pod], check, ..Rule::DEFAULT };

/// Whether it was killed recently enough to matter: a pod that has worked for a while since is left out.
fn affected(cluster: &Cluster, pod: &Pod) -> bool {
    let killed = pod_reason(pod) == "OOMKilled" || pod.containers.iter().any(out_of_memory) || earlier_kill(cluster, pod).is_some();
    let ended = matches!(pod.state(), PodState::Completed | PodState::Terminating);
    killed && !ended && !cluster.is_replaced(pod) && (failing(pod) || ended_ago(cluster, pod).is_none_or(|ago| !is_old(ago)))
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let pods = input.noteworthy_pods().filter(|pod| affected(input, pod)).collect();
    groups_by(pods, any_status).iter().map(|group| finding(input, group)).collect()
}

fn finding(cluster: &Cluster, group: &Group<'_>) -> Candidate {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let mut evidence = group.quote(say!(note_pod_restart));
    let (mut limit, mut oom_line) = (None, None);
    let containers = group.pods().flat_map(|pod| pod.containers.iter().map(move |container| (pod, container)));
    for (pod, container) in containers.filter(|(_, container)| out_of_memory(container)).take(6) {
        let killed = [&container.last_reason, &container.reason].into_iter().flatten().find(|it| it.value == "OOMKilled");
        if let Some(killed) = killed {
            oom_line = oom_line.or(Some(killed.span));
            let note = if container.name == CONTAINER_NAME {
                say!(note_container_oomkilled)
            } else {
                say!(note_container_oomkilled_name, name = container.name)
            };
            evidence = evidence.and(killed.span, note);
        }
        if let Some(set) = pod.memory_limit(container) {
            evidence = evidence.and(set.span, say!(note_memory_limit));
            limit = limit.or(Some((container, set.value.as_str())));
        }
    }
    if let Some(row) = earlier_kill(cluster, pod) {
        evidence = evidence.and(row, say!(note_container_oomkilled));
    }
    if let Some(oom_line) = oom_line {
        evidence = evidence.led_by(oom_line);
    }
    let broken = group.pods().any(|pod| failing(pod) && pod.is_ready() != Some(true) || pod.is_ready() == Some(false));
    // If the text has only this pod, the user is asking about it.
    let known = cluster.pods.len() == 1 || group.pods().any(|pod| ended_ago(cluster, pod).is_some());
    let has_ended_long_ago = |pod: &Pod| pod.has_ended() && ended_ago(cluster, pod).or(pod.printed_age_secs()) > Some(24 * HOUR_SECS);
    let severity = match (broken, known) {
        // A task that ran once, days ago, is not restarted, and nothing waits for it now.
        (true, _) if group.pods().all(has_ended_long_ago) => Severity::Warning,
        (true, _) => Severity::Critical,
        (false, true) => Severity::Warning,
        (false, false) => Severity::Info,
    };
    // Source: containerd pkg/oom/v2/v2.go; Linux, Documentation/admin-guide/cgroup-v2.rst: `oom_kill` counts every OOM killer.
    let why = limit.map_or_else(|| say!(why_kernel_killed), |(container, limit)| explain_limit(container, limit));
    let of = namespace_flag(&pod.id);
    let title = group.one_or_several(say!(title_ran_out, name = group.title_name()), |n, workload| say!(title_pods_ran, n, workload));
    Candidate::with_severity(severity, title)
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(say!(fix))
        .run(command!("kubectl top pod{of} {name} --containers", of, name).suggest(say!(shows_current_memory)))
        .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_limits_last)))
        .proof(evidence)
}

fn explain_limit(container: &Container, limit: &str) -> Wording {
    let (name, declared) = (&container.name, container.fields.get(MEMORY_LIMIT));
    match declared {
        None => say!(why_pod_limit, limit),
        Some(wanted) if milli(&wanted.value) != milli(limit) => say!(why_not_resized, limit, wanted = wanted.value),
        Some(_) if name == CONTAINER_NAME => say!(why_container_memory, limit),
        Some(_) => say!(why_container_memory_container, container = name, limit),
    }
}

/// The row that shows the kill before the pod's current back-off.
fn earlier_kill(cluster: &Cluster, pod: &Pod) -> Option<Span> {
    cluster.status_before_back_off(pod).filter(|status| status.value.ends_with("OOMKilled")).map(|status| status.span)
}
