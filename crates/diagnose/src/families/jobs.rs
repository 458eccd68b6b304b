//! Jobs and their pods.

use porthole_base::span::Span;
use porthole_model::cluster::Other;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::workload::Outcome;

use crate::read::Input;
use crate::read::recency::newest_event;

/// Why a Job failed, and the line that says so. Source: the Job controller's reasons `BackoffLimitExceeded` and `DeadlineExceeded`.
pub(crate) fn job_failure(input: &Input<'_>, job: &ObjectRef, shown: Option<&Other>) -> Option<(String, Span)> {
    match shown.and_then(Other::outcome) {
        Some(Outcome::Complete) => return None,
        Some(Outcome::Failed(reason, span)) => return Some((reason.to_owned(), span)),
        None => {}
    }
    let gave_up = |it: &&porthole_model::event::Event| matches!(it.reason.as_str(), "BackoffLimitExceeded" | "DeadlineExceeded");
    newest_event(input.events_about(job).filter(gave_up)).map(|it| (it.reason.clone(), it.span))
}

/// Whether the text shows that the Job of a pod has finished.
pub(crate) fn is_job_finished(input: &Input<'_>, pod: &Pod) -> bool {
    let names = pod.id.name.match_indices('-').filter_map(|(end, _)| pod.id.name.get(..end));
    let mut jobs = names.flat_map(|name| input.graph.named("Job", name)).filter_map(|job| input.others.get(&job.id));
    jobs.any(|job| job_failure(input, &job.id, Some(job)).is_some() || is_complete(job))
}

/// Whether a Job has completed.
pub(crate) fn is_complete(job: &Other) -> bool {
    job.outcome() == Some(Outcome::Complete)
}
