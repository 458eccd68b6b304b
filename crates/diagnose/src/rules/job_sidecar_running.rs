//! A container of a Job has completed, but another one keeps the pod running.

use std::collections::BTreeMap;

use porthole_model::identity::scheduled_run;
use porthole_model::pod::Container;

use crate::prelude::*;
use crate::texts::rules_job_sidecar_running as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl describe pod …", depth: Depth::Cause, site: &[Site::Pod], check, ..Rule::DEFAULT };

/// Containers that share the work do not finish at the same moment.
const MIN_AGE_SECS: i64 = 600;

/// The runs of a `CronJob` are one finding.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut found: BTreeMap<ObjectRef, Candidate> = BTreeMap::new();
    for pod in input.noteworthy_pods() {
        let Some(job) = pod.owner.as_ref().map(|owner| &owner.value).filter(|owner| owner.kind == Kind::Job) else { continue };
        let (kind, name) = scheduled_run(&job.name).map_or((Kind::Job, job.name.as_str()), |(name, _)| (Kind::CronJob, name));
        let owner = ObjectRef { kind, namespace: pod.id.namespace.clone(), name: name.to_owned() };
        if let Some(candidate) = finding(input, pod, &owner) {
            found.entry(owner).and_modify(|first| first.also.push(pod.id.clone())).or_insert(candidate);
        }
    }
    found.into_values().collect()
}

fn finding(input: &Input<'_>, pod: &Pod, owner: &ObjectRef) -> Option<Candidate> {
    let containers = || pod.containers.iter().filter(|container| !container.init);
    let is_in = |container: &Container, state: &str| container.state.as_ref().is_some_and(|own| own.value == state);
    let done = containers()
        .find(|container| is_in(container, "Terminated") && container.exit_code.as_ref().is_some_and(|code| code.value == 0))?;
    let running = containers().find(|container| is_in(container, "Running"))?;
    let blocks_next_run = || input.events_about(owner).any(|event| event.reason == "JobAlreadyActive");
    if pod.age_secs.as_ref().is_none_or(|age| age.value < MIN_AGE_SECS) && !blocks_next_run() {
        return None;
    }
    let (sidecar, of) = (&running.name, namespace_flag(&pod.id));
    Some(
        Candidate::warning(say!(title, kind = owner.kind.name(), name = owner.name, sidecar))
            .likely()
            .about(&pod.id)
            .why(say!(why, done = done.name))
            .fix(say!(fix, sidecar))
            .run(command!("kubectl logs{of} {name} -c {sidecar} --tail=20", of, name = pod.id.name, sidecar).suggest(say!(shows, sidecar)))
            .proof(
                Proof::new(running.state.as_ref()?.span, say!(note_running, sidecar))
                    .and(done.state.as_ref()?.span, say!(note_done, done = done.name)),
            ),
    )
}
