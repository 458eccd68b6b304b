//! The history of pods: restarts, started and terminated containers, conditions.

use porthole_base::pod_status::PodState;

use crate::moment::events::of_event;
use crate::moment::{Gathered, Grade, Moment, MomentKind};
use crate::pod::{Container, Pod};

pub(super) fn pods(gathered: &mut Gathered<'_>) {
    let cluster = gathered.cluster;
    match gathered.only {
        Some(id) => cluster.pods.get(id).into_iter().for_each(|pod| of_pod(gathered, pod)),
        None => cluster.pods.values().for_each(|pod| of_pod(gathered, pod)),
    }
}

fn of_pod(gathered: &mut Gathered<'_>, pod: &Pod) {
    let before = gathered.found.len();
    for event in &pod.events {
        of_event(gathered, &pod.id, event);
    }
    restarts(gathered, pod);
    for container in &pod.containers {
        ends(gathered, pod, container);
    }
    if let Some(deleted) = &pod.deleted {
        gathered.add(&pod.id, Moment::at(deleted.value, MomentKind::Deleted, Grade::Warning, deleted.span));
    }
    conditions(gathered, pod);
    // When all pods are collected, those to which nothing happened are left out.
    let has_history = gathered.found.get(before..).is_some_and(|own| own.iter().any(|(_, it)| !it.still));
    if !has_history && gathered.only.is_none() {
        return gathered.found.truncate(before);
    }
    let created = pod.created.as_ref().map(|it| (it.value, it.span));
    let created = created.or_else(|| pod.age_secs.as_ref().map(|it| (gathered.ago(it.value), it.span)));
    if let Some((at, span)) = created {
        gathered.add(&pod.id, Moment::still(at, MomentKind::Created, span));
    }
}

/// Lists only show the time of the last restart; objects and descriptions show more.
fn restarts(gathered: &mut Gathered<'_>, pod: &Pod) {
    let Some(restarts) = &pod.restarts else { return };
    let has_termination = pod.containers.iter().any(|it| it.last_finished.is_some());
    if let (Some(ago), false) = (restarts.value.last_ago_secs, has_termination) {
        let moment = Moment::at(gathered.ago(ago), MomentKind::Restarted, Grade::Warning, restarts.span);
        gathered.add(&pod.id, Moment { count: restarts.value.count, ..moment });
    }
}

fn ends(gathered: &mut Gathered<'_>, pod: &Pod, container: &Container) {
    let name = || container.name.clone();
    let code = container.exit_code.as_ref().map(|it| it.value);
    if let Some(ended) = &container.last_finished {
        let reason = container.last_reason.as_ref().map_or("", |it| it.value.as_str());
        let well = code == Some(0) || reason == "Completed";
        // A terminated init container is normal: the next one follows.
        let grade = match (well, container.init && !container.sidecar) {
            (true, true) => Grade::Normal,
            (true, false) => Grade::Warning,
            (false, _) => Grade::Failure,
        };
        let why = match code {
            Some(code) if reason.is_empty() || reason == "Error" => format!("exit {code}"),
            _ => reason.to_owned(),
        };
        let moment = Moment::at(ended.value, MomentKind::Ended(name(), why), grade, ended.span);
        let count = container.restarts.as_ref().map_or(1, |it| it.value.max(1));
        gathered.add(&pod.id, Moment { count, still: grade == Grade::Normal, ..moment });
    }
    if let Some(started) = &container.started {
        let moment = Moment::still(started.value, MomentKind::Started(name()), started.span);
        gathered.add(&pod.id, Moment { still: container.last_finished.is_none() || container.init, ..moment });
    }
}

fn conditions(gathered: &mut Gathered<'_>, pod: &Pod) {
    let done = pod.state() == PodState::Completed;
    for (kind, seen) in &pod.conditions {
        let condition = &seen.value;
        let Some(since) = condition.since else { continue };
        let what = MomentKind::Condition(kind.clone(), condition.status.clone());
        // `ContainersReady` and `Initialized` matter only when False. `Ready` covers the former.
        let moment = match (kind.as_str(), condition.status.as_str()) {
            ("Ready", "True") => Moment::still(since, what, seen.span),
            ("ContainersReady", _) | (_, "True") => continue,
            _ if done => continue,
            _ => Moment::at(since, what, Grade::Warning, seen.span),
        };
        gathered.add(&pod.id, Moment { message: condition.message.clone().unwrap_or_default(), ..moment });
    }
}
