//! The test for a run that has failed permanently, such as a Job: a later run of the same schedule, task or pipeline has completed.

use std::collections::BTreeMap;

use porthole_base::span::Span;
use porthole_base::strings::{is_generated, split_last_part};
use porthole_base::time::{Stamp, parse_age};
use porthole_model::health::Health;
use porthole_model::identity::{WorkloadId, scheduled_run};
use porthole_model::query::pods::pod_line;
use porthole_model::workload::Outcome as JobOutcome;

use crate::prelude::*;
use crate::recovery::proof::{NewerOutputs, TestResult};
use crate::texts::recovery_proof as texts;

/// Fields that the runs of one pipeline or schedule share.
const SERIES_FIELDS: [&str; 5] = [
    "metadata.labels.tekton.dev/pipeline",
    "spec.pipelineRef.name",
    "spec.workflowTemplateRef.name",
    "metadata.ownerReferences.0.name",
    "metadata.generateName",
];
/// A number with this many digits at the end of a name is a date or a time. A shorter one may tell two tasks apart.
const MIN_STAMP_DIGITS: usize = 8;

/// The runs that can be compared: they repeat one task, and the same measure orders them.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Series {
    kind: Kind,
    namespace: Option<String>,
    task: String,
    /// Whether a time orders them, and not their ages.
    is_by_schedule: bool,
}

/// The position of the last completed run of each series, and the line that shows it.
pub(super) type Completed = BTreeMap<Series, (i64, Span)>;

impl NewerOutputs<'_> {
    pub(in crate::recovery) fn has_later_run(&self, failed: &ObjectRef) -> TestResult {
        let completed = self.completed.get_or_init(|| completed_runs(self.now));
        // Ages count from their own output, so the newer one must still have the failed run.
        for (series, position) in positions(self.now, failed) {
            if let Some((_, line)) = completed.get(&series).filter(|(last, line)| *last > position && (self.has)(*line)) {
                return TestResult::Works(*line, say!(completed, name = WorkloadId::of_task(failed).name()));
            }
        }
        if self.then.health(failed) == Health::Harmed {
            return self.has_sound_object(failed);
        }
        TestResult::Unproved(say!(lacks_object, kind = failed.kind.name(), name = failed.name))
    }
}

/// An object, an event or a pod can show that a run has completed.
fn completed_runs(cluster: &Cluster) -> Completed {
    let mut runs = Vec::new();
    for pod in cluster.pods.values().filter(|pod| pod.is_completed() && pod.has_finished()) {
        if let Some((job, _)) = split_last_part(&pod.id.name) {
            runs.push((ObjectRef { kind: Kind::Job, namespace: pod.id.namespace.clone(), name: job.to_owned() }, pod_line(pod)));
        }
    }
    for event in cluster.events.iter().filter(|event| event.reason == "Completed") {
        runs.extend(event.object.clone().filter(|id| id.kind == Kind::Job).map(|job| (job, event.span)));
    }
    for run in cluster.others.values().filter(|object| has_succeeded(object) == Some(true)) {
        runs.extend(run.sightings.last().map(|line| (run.id.clone(), *line)));
    }
    let mut completed = Completed::new();
    for (run, line) in runs {
        for (series, position) in positions(cluster, &run) {
            if completed.get(&series).is_none_or(|(last, _)| *last <= position) {
                completed.insert(series, (position, line));
            }
        }
    }
    completed
}

/// Where a run is in its series. A Job has its scheduled minute, and also its age, because a run can be started by hand.
fn positions(cluster: &Cluster, id: &ObjectRef) -> Vec<(Series, i64)> {
    let series = |task: &str, is_by_schedule| Series {
        kind: id.kind.clone(),
        namespace: id.namespace.clone(),
        task: task.to_owned(),
        is_by_schedule,
    };
    let (run, mut positions) = (cluster.others.get(id), Vec::new());
    if id.kind == Kind::Job {
        positions.extend(scheduled_run(&id.name).map(|(cron_job, minute)| (series(cron_job, true), minute.cast_signed())));
        let task = id.name.split_once("-manual").map_or(WorkloadId::of_task(id).name(), |(task, _)| task);
        positions.extend(run.and_then(|job| cluster.age_of(job)).map(|age| (series(task, false), -age)));
    } else if let Some(run) = run.filter(|run| has_succeeded(run).is_some())
        && let Some(parent) = parent_of(run)
    {
        let task = format!("{parent}/{}", run.text_at("metadata.labels.tekton.dev/pipelineTask"));
        let created = Stamp::parse(run.text_at("metadata.creationTimestamp"));
        positions.extend(created.map(|created| (series(&task, true), created.0)));
        let age = run.field(&["AGE", "STARTTIME"]).and_then(|cell| parse_age(&cell.value));
        positions.extend(age.map(|age| (series(&task, false), -age)));
    }
    positions
}

/// What the runs of one pipeline or schedule have in common.
fn parent_of(run: &Other) -> Option<&str> {
    if let Some(field) = SERIES_FIELDS.iter().find_map(|path| run.at(path)) {
        return Some(&field.value);
    }
    let (stem, stamp) = run.id.name.rsplit_once('-')?;
    let is_time = stamp.len() >= MIN_STAMP_DIGITS && stamp.bytes().all(|byte| byte.is_ascii_digit());
    (is_time || is_generated(stamp, 5..=5)).then_some(stem)
}

/// `None` if the object is no run, or still runs.
pub(in crate::recovery) fn has_succeeded(run: &Other) -> Option<bool> {
    if run.id.kind == Kind::Job {
        return run.outcome().map(|outcome| outcome == JobOutcome::Complete);
    }
    if !run.id.kind.is_custom() {
        return None;
    }
    let verdict = run.condition("Succeeded").map(|condition| condition.status).or_else(|| Some(&run.field(&["SUCCEEDED"])?.value));
    let phase = || run.at("status.phase").or_else(|| run.field(&["STATUS", "PHASE"])).map(|field| field.value.as_str());
    match verdict.or_else(phase)?.to_ascii_lowercase().as_str() {
        "true" if verdict.is_some() => Some(true),
        "false" if verdict.is_some() => Some(false),
        "succeeded" | "successful" | "completed" | "complete" => Some(true),
        "failed" | "partiallyfailed" | "error" => Some(false),
        _ => None,
    }
}
