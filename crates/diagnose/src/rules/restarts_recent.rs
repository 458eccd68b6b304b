//! Pods are ready now, but keep restarting.

use std::collections::BTreeSet;

use porthole_base::time::{DAY_SECS, HOUR_SECS};
use porthole_model::pod::Container;
use porthole_model::query::pods::pod_status;
use porthole_model::query::workload::{Group, any_status, groups_by, workload_name};

use crate::families::last_run::back_off_secs;
use crate::families::lease_churn::{churning, restarting_holders};
use crate::families::name_list::name_list;
use crate::families::reboot::reboot;
use crate::families::termination::{exit_code_meaning, exit_meaning, has_placeholder_code, out_of_memory};
use crate::prelude::*;
use crate::read::recency::{ended_ago, recovered_secs, secs_to_outlive};
use crate::read::standing::is_old;
use crate::texts::rules_restarts_recent as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get pods", depth: Depth::State, phases: &[Phase::Run], check, ..Rule::DEFAULT };

/// Fewer restarts may have had a single transient cause.
const MIN_RESTARTS: u64 = 5;
/// Restarts this close to each other count as simultaneous.
const MOMENT_SECS: i64 = 90;
/// After a reboot some come up later than others.
const AFTER_SECS: i64 = 600;
/// When this many workloads restart together, the cause is outside them.
const MIN_WORKLOADS: usize = 3;

/// The age in days of a pod that restarted at least hourly on average. Tables of old releases do not show the last restart.
fn always(pod: &Pod) -> Option<i64> {
    let age = pod.age_secs.as_ref()?.value;
    let restarts = pod.restarts.as_ref().filter(|it| it.value.last_ago_secs.is_none())?.value.count;
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_control_plane());
    let often = age >= DAY_SECS && i64::try_from(restarts).is_ok_and(|it| it >= age / HOUR_SECS);
    (often && !own && pod_status(pod) == "Running" && pod.containers.is_empty()).then_some(age / DAY_SECS)
}

/// Seconds since the last restart by the object alone, if the pod had restarted hourly on average until then.
fn of_object(cluster: &Cluster, pod: &Pod) -> Option<i64> {
    let last = pod.containers.iter().filter_map(|it| it.last_finished.as_ref()).map(|it| it.value.0).max()?;
    let life = last - pod.created.as_ref()?.value.0;
    let often = i64::try_from(pod.restarts.as_ref()?.value.count).is_ok_and(|it| it > life / HOUR_SECS);
    often.then_some((cluster.now.as_ref()?.value.0 - last).max(0))
}

fn restarts(cluster: &Cluster, pod: &Pod) -> Option<(u64, i64)> {
    let count = pod.restarts.as_ref()?.value.count;
    let is_core = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let ago = ended_ago(cluster, pod).or_else(|| of_object(cluster, pod))?;
    // The control plane restarts a few times during an upgrade, and a repaired static pod keeps its count.
    if is_core && (count < 2 * MIN_RESTARTS || is_overdue(pod, count, ago)) {
        return None;
    }
    (count > 0 && pod_status(pod) == "Running" && pod.is_ready() == Some(true)).then_some((count, ago))
}

/// The average seconds between a pod's restarts, of which the last was `ago` seconds ago.
fn mean_interval(pod: &Pod, count: u64, ago: i64) -> Option<i64> {
    (pod.age_secs.as_ref()?.value - ago).checked_div(i64::try_from(count).ok()?)
}

/// Whether a pod would have restarted again by now, at its earlier rate.
fn is_overdue(pod: &Pod, count: u64, ago: i64) -> bool {
    mean_interval(pod, count, ago).is_some_and(|interval| ago > interval * 2)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // `leader-election-churn` reports these.
    let churning: BTreeSet<&ObjectRef> = churning(input).into_iter().map(|pod| &pod.id).collect();
    let recent = |pod: &Pod| restarts(input, pod).filter(|(_, ago)| !is_old(*ago) && !churning.contains(&pod.id));
    let mut restarted: Vec<(i64, &Pod)> = input.noteworthy_pods().filter_map(|pod| Some((recent(pod)?.1, pod))).collect();
    restarted.order_by_key(|(ago, _)| *ago);
    // These exit by themselves whenever they lose their lease, so they are no sign that others were stopped.
    let self_stopping: BTreeSet<&ObjectRef> = restarting_holders(input).map(|pod| &pod.id).collect();
    // A pod that restarts with others or shortly after them, on the same node if that is known, was stopped from outside.
    let alone = |ago: i64, node: Option<&str>| {
        let there = |pod: &Pod| pod.node_name().zip(node).is_none_or(|(a, b)| a == b) && !self_stopping.contains(&pod.id);
        let from = restarted.partition_point(|(at, _)| *at < ago - MOMENT_SECS);
        let mut together = restarted.iter().skip(from).take_while(|(at, _)| *at <= ago + AFTER_SECS).filter(|(_, pod)| there(pod));
        let mut workloads = BTreeSet::new();
        !together.any(|(_, pod)| workloads.insert(workload_name(pod)) && workloads.len() >= MIN_WORKLOADS)
    };
    let rebooted = explained_by_reboots(input, &restarted.iter().filter_map(|(_, pod)| pod.node_name()).collect());
    let often = |pod: &&Pod| {
        let is_looping = |count: u64, ago: i64| count >= MIN_RESTARTS || ago < secs_to_outlive(0) && was_watched_crashing(input, pod);
        !rebooted.contains(&pod.id) && recent(pod).is_some_and(|(count, ago)| is_looping(count, ago) && alone(ago, pod.node_name()))
    };
    let by_rate = groups_by(input.noteworthy_pods().filter(|pod| always(pod).is_some()).collect(), any_status);
    let mut found: Vec<Candidate> =
        groups_by(input.noteworthy_pods().filter(often).collect(), any_status).iter().filter_map(|group| finding(input, group)).collect();
    found.extend(by_rate.iter().filter_map(|group| {
        let (pod, days) = (group.first, always(group.first)?);
        let name = pod.id.name.as_str();
        let count = group.pods().filter_map(|pod| pod.restarts.as_ref()).map(|it| it.value.count).max()?;
        let title = group
            .one_or_several(say!(title_keeps_restarting, name, count, days), |n, workload| say!(title_pods_keep, n, workload, count, days));
        Some(restart_finding(group, title))
    }));
    let shared =
        restarted.iter().filter(|(ago, pod)| !rebooted.contains(&pod.id) && restarts_daily(input, pod) && !alone(*ago, pod.node_name()));
    found.extend(together(&shared.map(|(_, pod)| *pod).collect::<Vec<_>>()));
    if found.is_empty() {
        found.extend(asked_about(input));
    }
    found
}

/// Whether a watch shows the pod's back-off just before the row in which it runs.
fn was_watched_crashing(cluster: &Cluster, pod: &Pod) -> bool {
    let last = cluster.changes.iter().rfind(|change| change.object == pod.id && change.field == "STATUS");
    let origin = |line| cluster.provenance.origin(line);
    last.is_some_and(|change| PodState::of(&change.from.value).is_crashing() && origin(change.from.span) == origin(change.to.span))
}

/// The pods whose last restart is in the note about a reboot. One reboot explains neither a pod that restarts every hour, nor a node
/// on which most pods restart several times a day.
fn explained_by_reboots<'a>(cluster: &'a Cluster, nodes: &BTreeSet<&str>) -> BTreeSet<&'a ObjectRef> {
    let mut explained = BTreeSet::new();
    for reboot in nodes.iter().filter_map(|node| reboot(cluster, node)) {
        let frequent = reboot.pods.iter().filter(|pod| restarts_daily(cluster, pod)).count();
        if 2 * frequent <= reboot.pods.len() {
            explained.extend(reboot.pods.into_iter().filter(|pod| pod.age_secs.is_none() || !pod.restarts_hourly()).map(|pod| &pod.id));
        }
    }
    explained
}

/// Whether a pod has restarted several times a day, which neither reboots nor a slow first start explain.
fn restarts_daily(cluster: &Cluster, pod: &Pod) -> bool {
    let Some(((count, _), age)) = restarts(cluster, pod).zip(pod.age_secs.as_ref()) else { return false };
    let is_frequent = i64::try_from(count).is_ok_and(|count| age.value / count <= DAY_SECS / 4);
    count >= 2 * MIN_RESTARTS && age.value > 2 * HOUR_SECS && is_frequent
}

/// One finding for the pods that keep restarting at the same time as others.
fn together(pods: &[&Pod]) -> Option<Candidate> {
    let (first, rest) = pods.split_first()?;
    let workloads: BTreeSet<&str> = pods.iter().map(|pod| workload_name(pod)).collect();
    let group = Group { rest: rest.to_vec(), ..Group::new(first) };
    let title = match workloads.first().filter(|_| workloads.len() == 1) {
        Some(name) => say!(title_with_others, name = *name),
        None => say!(title_together, names = name_list(workloads.into_iter())),
    };
    Some(Candidate { why: say!(why_together), fix: say!(fix_together), ..restart_finding(&group, title) })
}

/// If the only pod in the text is running again after an error exit, the user is asking about that exit, even if its time is unknown.
fn asked_about(cluster: &Cluster) -> Option<Candidate> {
    let pod = cluster.pods.values().next().filter(|it| cluster.pods.len() == 1 && ended_ago(cluster, it).is_none())?;
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let runs = |it: &&Container| {
        it.state.as_ref().is_some_and(|state| state.value == "Running") && it.ready.as_ref().is_none_or(|ready| ready.value)
    };
    let exited = pod.containers.iter().filter(runs).filter(|it| !it.init && !own && !out_of_memory(it) && it.last_reason.is_some());
    let container = exited.min_by_key(|container| has_placeholder_code(container))?;
    let code = container.exit_code.as_ref().filter(|it| it.value != 0)?;
    let (meaning, name) = (exit_meaning(container, code.value), pod.id.name.as_str());
    let of = namespace_flag(&pod.id);
    let title = match container.restarts.as_ref().filter(|restarts| restarts.value > 1) {
        Some(restarts) => say!(title_container_restarted, name, count = restarts.value, code = code.value),
        None => say!(title_container_running, code = code.value),
    };
    let evidence = Proof::new(code.span, say!(note_last_exit));
    Some(
        Candidate::warning(title)
            .likely()
            .about(&pod.id)
            .why(meaning.why.wording())
            .fix(meaning.fix.wording())
            .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_probes_events)))
            .run(command!("kubectl logs{of} {name} --previous --tail=50", of, name).suggest(say!(shows_log_before)))
            .proof(evidence),
    )
}

/// Whether another restart is to be expected: the last one was just now, or is not overdue by the pod's own rate.
fn goes_on(cluster: &Cluster, pod: &Pod) -> bool {
    let Some((count, ago)) = restarts(cluster, pod) else { return false };
    let is_frequent = mean_interval(pod, count, ago).is_none_or(|interval| interval <= DAY_SECS / 4);
    ago <= AFTER_SECS || is_frequent && !is_overdue(pod, count, ago)
}

fn finding(cluster: &Cluster, group: &Group<'_>) -> Option<Candidate> {
    let name = group.first.id.name.as_str();
    let (count, ago) = group.pods().filter_map(|pod| restarts(cluster, pod)).max_by_key(|(count, ago)| (*count, -ago))?;
    let minutes = (ago / 60).max(1);
    if let Some(secs) = group.pods().map(|pod| recovered_secs(cluster, pod)).min().flatten() {
        let title = group.one_or_several(say!(title_recovered, name, count, minutes = secs / 60), |n, workload| {
            say!(title_pods_recovered, n, workload, count, minutes = secs / 60)
        });
        let draft = Candidate::info(title).likely().about(&group.first.id).also(group.also()).why(say!(why_recovered));
        return Some(draft.fix(say!(fix_recovered)).proof(group.quote(say!(note_restart_count))));
    }
    if let Some(found) = between_crashes(cluster, group, count) {
        return Some(found);
    }
    if !group.pods().any(|pod| goes_on(cluster, pod)) {
        let title = say!(title_restarted_times, name, count, minutes);
        return Some(Candidate { severity: Severity::Info, ..restart_finding(group, title) });
    }
    let title = group
        .one_or_several(say!(title_ready_but, name, count, minutes), |n, workload| say!(title_pods_ready, n, workload, count, minutes));
    Some(restart_finding(group, title))
}

/// Without a readiness probe, a container in a crash loop is ready for as long as each run lasts.
fn between_crashes(cluster: &Cluster, group: &Group<'_>, count: u64) -> Option<Candidate> {
    let now = cluster.now.as_ref()?.value;
    let mut containers = group.first.containers.iter().filter(|it| !out_of_memory(it));
    let (code, secs, wait) = containers.find_map(|it| Some((it.exit_code.as_ref()?, it.last_run_secs()?, back_off_secs(it, now)?)))?;
    let meaning = exit_code_meaning(code.value);
    let title = say!(title_between_crashes, name = group.first.id.name, count);
    Some(Candidate {
        severity: Severity::Critical,
        why: say!(why_between_crashes, code = code.value, secs, wait).then(&meaning.why.wording()),
        fix: meaning.fix.wording(),
        ..restart_finding(group, title)
    })
}

fn restart_finding(group: &Group<'_>, title: Wording) -> Candidate {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    Candidate::warning(title)
        .likely()
        .about(&pod.id)
        .also(group.also())
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_last_state)))
        .run(command!("kubectl logs{of} {name} --previous --tail=50", of, name).suggest(say!(shows_log_before)))
        .proof(group.quote(say!(note_restart_count)))
}
