//! Pods that failed and were replaced. Their objects remain until someone deletes them, but they are not a current fault.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;

use crate::base::kind::Kind;
use crate::base::pod_status::PodState;
use crate::base::strings::{scheduled_run, split_last_part};
use crate::base::time::HOUR_SECS;
use crate::base::time::Stamp;
use crate::model::cluster::Cluster;
use crate::model::cluster::Other;
use crate::model::identity::{WorkloadId, whole_of};
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::pods::{pod_reason, pod_status};
use crate::model::query::workload::replica_set;
use crate::model::workload::Outcome;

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

/// A namespace and a name.
type Key = (Option<String>, String);

/// What was found for each workload. One workload can leave thousands of failed pods, and each asks the same.
#[derive(Default)]
pub(crate) struct SuccessorCache {
    by_workload: Mutex<BTreeMap<(Option<Kind>, Key), Successors>>,
    youngest_by_replica_set: Mutex<BTreeMap<Key, Option<ObjectRef>>>,
}

/// The ages of the youngest pods of a workload that are well, in seconds.
#[derive(Clone, Copy, Default)]
struct Successors {
    completed: Option<i64>,
    running: Option<i64>,
    /// Among those that have run for longer than [`RECENT_SECS`].
    settled: Option<i64>,
}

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

    /// The Jobs and custom resources that ran once, before a run of the same owner, pipeline or schedule succeeded.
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
        let mut superseded = self.superseded_jobs();
        for runs in series.values() {
            let last_success = runs.iter().filter(|(_, has_succeeded, _)| *has_succeeded).map(|(created, ..)| created).max();
            superseded.extend(runs.iter().filter(|(created, ..)| Some(created) < last_success).map(|(.., id)| *id));
        }
        superseded
    }

    /// The runs of `CronJob`s that events are about, if an object, an event or a pod shows that a later run has completed.
    fn superseded_jobs(&self) -> BTreeSet<&ObjectRef> {
        let mut reported = BTreeMap::new();
        let mut completed: Vec<&ObjectRef> = Vec::new();
        for event in &self.events {
            let Some(job) = event.object.as_ref().filter(|id| id.kind == Kind::Job) else { continue };
            if event.reason == "Completed" {
                completed.push(job);
            } else if event.kind == "Warning" {
                reported.extend(scheduled_run(&job.name).map(|run| (job, run)));
            }
        }
        if reported.is_empty() {
            return BTreeSet::new();
        }
        completed.extend(self.others_of(&Kind::Job).filter(|job| job.outcome() == Some(Outcome::Complete)).map(|job| &job.id));
        completed.extend(self.pods.values().filter(|pod| pod.is_completed() && pod.has_finished()).map(|pod| &pod.id));
        let mut latest = BTreeMap::new();
        for id in completed {
            let job = if id.kind == Kind::Pod { split_last_part(&id.name).map_or("", |(job, _)| job) } else { &id.name };
            if let Some((cron_job, minute)) = scheduled_run(job) {
                let known = latest.entry((&id.namespace, cron_job)).or_insert(minute);
                *known = minute.max(*known);
            }
        }
        reported.retain(|job, (cron_job, minute)| latest.get(&(&job.namespace, *cron_job)).is_some_and(|last| last > minute));
        reported.into_keys().collect()
    }

    /// Whether a pod has failed, and a later pod of its workload or `CronJob` runs or has completed.
    pub(crate) fn is_replaced(&self, pod: &Pod) -> bool {
        let workload = WorkloadId::of(&pod.id);
        if !pod.has_ended() && !self.is_surplus(pod) || pod.is_well() == Some(true) || workload.name() == pod.id.name {
            return false;
        }
        let was_evicted = pod.status.as_ref().is_some_and(|it| it.value == "Evicted");
        if pod.events.iter().any(|it| it.reason == "Evicted" && it.age_secs.is_none_or(|age| age <= RECENT_SECS)) {
            return false;
        }
        let Some(old) = age_of(pod) else { return false };
        let Ok(mut cache) = self.graph.lookups.successors.by_workload.lock() else { return false };
        let key = (workload.kind().cloned(), (pod.id.namespace.clone(), workload.name().to_owned()));
        let youngest = *cache.entry(key).or_insert_with(|| self.successors(workload));
        let is_no_older = |age: Option<i64>| age.is_some_and(|new| new <= old);
        is_no_older(youngest.completed) || is_no_older(youngest.settled) || !was_evicted && youngest.running.is_some_and(|new| new < old)
    }

    fn successors(&self, workload: WorkloadId<'_>) -> Successors {
        let mut youngest = Successors::default();
        let namesakes = self.pods_starting(workload.namespace(), workload.name());
        for pod in namesakes.filter(|pod| pod.is_well() == Some(true) && WorkloadId::of(&pod.id) == workload) {
            let Some(age) = age_of(pod) else { continue };
            let lower = |least: &mut Option<i64>| *least = Some(least.map_or(age, |least| least.min(age)));
            if pod.has_finished() {
                lower(&mut youngest.completed);
                continue;
            }
            lower(&mut youngest.running);
            if age > RECENT_SECS {
                lower(&mut youngest.settled);
            }
        }
        youngest
    }

    /// The youngest pod of a `ReplicaSet`. One that was evicted or is being deleted replaces nothing, and does not count.
    pub(crate) fn youngest_replica(&self, namespace: Option<&str>, set: &str) -> Option<&Pod> {
        let find = || {
            let can_replace = |pod: &Pod| !pod_status(pod).starts_with("Terminating") && pod_status(pod) != "Evicted";
            let replicas = self.pods_related(namespace, set).filter(|pod| replica_set(pod) == Some(set) && can_replace(pod));
            replicas.filter(|pod| pod.age_secs.is_some()).min_by_key(|pod| age_of(pod)).map(|pod| pod.id.clone())
        };
        let mut cache = self.graph.lookups.successors.youngest_by_replica_set.lock().ok()?;
        self.pods.get(cache.entry((namespace.map(str::to_owned), set.to_owned())).or_insert_with(find).as_ref()?)
    }
}

pub(super) fn age_of(pod: &Pod) -> Option<i64> {
    pod.age_secs.as_ref().map(|age| age.value)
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
