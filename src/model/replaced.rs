//! Pods that failed and were replaced. Their objects remain until someone deletes them, but they are not a current fault.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

use crate::base::pod_status::PodState;
use crate::base::strings::without_minute;
use crate::base::time::HOUR_SECS;
use crate::base::time::Stamp;
use crate::model::cluster::Cluster;
use crate::model::cluster::Other;
use crate::model::identity::whole_of;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::pods::pod_reason;

/// Within this time, a pod's failure may still be ongoing: its node may still be under pressure, or its replicas were created with it.
const RECENT_SECS: i64 = 600;
/// Fields that the runs of one series share.
const SERIES_FIELDS: [&str; 5] = [
    "metadata.labels.tekton.dev/pipeline",
    "spec.pipelineRef.name",
    "spec.workflowTemplateRef.name",
    "metadata.ownerReferences.0.name",
    "metadata.generateName",
];
/// A number with this many digits at the end of a name is a date or a time. A shorter one may tell two tasks apart.
const MIN_STAMP_DIGITS: usize = 8;

impl Pod {
    /// Whether its containers have stopped and have never been restarted.
    pub(crate) fn has_ended(&self) -> bool {
        self.has_finished() || (self.has_exited() && self.restarts.is_some() && !self.has_restarted())
    }

    fn has_exited(&self) -> bool {
        // The kubelet tries again after this error.
        matches!(self.state(), PodState::Exited | PodState::CannotStart) && pod_reason(self) != "RunContainerError"
    }
}

impl Cluster {
    /// Whether a pod has exited and is no longer restarted, while its workload has all the ready pods that it wants.
    pub(crate) fn is_surplus(&self, pod: &Pod) -> bool {
        let is_complete = || self.others.get(&whole_of(self, &pod.id))?.replicas().map(|count| count.ready >= count.wanted);
        // The kubelet restarts a container within five minutes.
        let silent_secs =
            pod.restarts.as_ref().and_then(|restarts| restarts.value.last_ago_secs).or(pod.age_secs.as_ref().map(|age| age.value));
        pod.has_exited() && silent_secs > Some(HOUR_SECS) && is_complete() == Some(true)
    }

    /// The custom resources that ran once and failed, before a run of the same owner, pipeline or schedule succeeded.
    pub(crate) fn superseded_runs(&self) -> BTreeSet<&ObjectRef> {
        let mut series: BTreeMap<_, Vec<_>> = BTreeMap::new();
        for run in self.others.values().filter(|object| object.id.kind.is_custom()) {
            if let Some((has_succeeded, created)) = outcome_of_run(run).zip(Stamp::parse(run.text_at("metadata.creationTimestamp")))
                && let Some(parent) = series_of(run)
            {
                let task = run.text_at("metadata.labels.tekton.dev/pipelineTask");
                series.entry((&run.id.kind, &run.id.namespace, parent, task)).or_default().push((created, has_succeeded, &run.id));
            }
        }
        let mut superseded = BTreeSet::new();
        for runs in series.values() {
            let last_success = runs.iter().filter(|(_, has_succeeded, _)| *has_succeeded).map(|(created, ..)| created).max();
            superseded.extend(runs.iter().filter(|(created, ..)| Some(created) < last_success).map(|(.., id)| *id));
        }
        superseded
    }

    /// Whether a pod has failed, and a later pod of its workload or `CronJob` runs or has completed.
    pub(crate) fn is_replaced(&self, pod: &Pod) -> bool {
        let family = family_of(&pod.id);
        if !pod.has_ended() && !self.is_surplus(pod) || pod.is_well() == Some(true) || family == pod.id.name {
            return false;
        }
        let was_evicted = pod.status.as_ref().is_some_and(|it| it.value == "Evicted");
        if pod.events.iter().any(|it| it.reason == "Evicted" && it.age_secs.is_none_or(|age| age <= RECENT_SECS)) {
            return false;
        }
        let age = |it: &Pod| it.age_secs.as_ref().map(|age| age.value);
        let replaces = |other: &Pod| match age(other).zip(age(pod)) {
            Some((new, old)) if other.has_finished() => new <= old,
            Some((new, old)) => {
                if was_evicted {
                    new <= old && new > RECENT_SECS
                } else {
                    new < old || new == old && old > RECENT_SECS
                }
            }
            None => false,
        };
        let place = |id: &ObjectRef| {
            let by_name = if id.name.starts_with(family) { Ordering::Equal } else { id.name.as_str().cmp(family) };
            id.namespace.cmp(&pod.id.namespace).then(by_name)
        };
        self.pods.part(&place).any(|(id, other)| other.is_well() == Some(true) && replaces(other) && family_of(id) == family)
    }
}

/// The name of a pod's workload. The runs of a `CronJob` differ in the minute of their schedule.
pub(crate) fn family_of(id: &ObjectRef) -> &str {
    let (_, name) = id.workload();
    without_minute(name).filter(|_| name != id.name).unwrap_or(name)
}

/// What the runs of one pipeline or schedule have in common.
fn series_of(run: &Other) -> Option<&str> {
    if let Some(field) = SERIES_FIELDS.iter().find_map(|path| run.at(path)) {
        return Some(&field.value);
    }
    let (stem, stamp) = run.id.name.rsplit_once('-')?;
    (stamp.len() >= MIN_STAMP_DIGITS && stamp.bytes().all(|byte| byte.is_ascii_digit())).then_some(stem)
}

/// Whether a resource that runs once has succeeded; `None` if it still runs, or is of another sort.
fn outcome_of_run(run: &Other) -> Option<bool> {
    match run.condition("Succeeded").map_or_else(|| run.text_at("status.phase"), |condition| condition.status) {
        "True" | "Succeeded" | "Successful" | "Completed" | "Complete" => Some(true),
        "False" | "Failed" | "PartiallyFailed" | "Error" => Some(false),
        _ => None,
    }
}
