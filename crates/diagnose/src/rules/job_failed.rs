//! A Job has failed and is not retried.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::identity::scheduled_run;
use porthole_model::query::pods::pod_line;
use porthole_model::query::workload::replica_set;

use crate::families::jobs::job_failure;
use crate::families::log_findings::{quote_error, worst_line};
use crate::prelude::*;
use crate::recovery::decision::end_of_run;
use crate::recovery::proof::NewerOutputs;
use crate::texts::rules_job_failed as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get jobs; kubectl describe job …", depth: Depth::Outcome, check, ..Rule::DEFAULT };

/// A Job that failed longer ago is a leftover.
const OLD_DAYS: i64 = 30;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let jobs = input.others.keys().chain(input.events().filter_map(|it| it.object.as_ref())).filter(|id| id.kind == Kind::Job);
    let found: BTreeSet<_> = jobs.cloned().collect();
    let within = NewerOutputs::within(input);
    let mut findings = Vec::new();
    for job in &found {
        let Some((reason, span)) = job_failure(input, job, input.others.get(job)) else { continue };
        findings.push(finding(input, job, &reason, span, end_of_run(job, &within)));
    }
    findings
}

/// With a `later` run that has succeeded, the failure is only a note.
fn finding(input: &Input<'_>, job: &ObjectRef, reason: &str, span: Span, later: Option<Span>) -> Candidate {
    let cluster = input.cluster;
    let name = job.name.as_str();
    let of = namespace_flag(job);
    let mut evidence = Proof::new(span, say!(note_job_failed));
    let own = |pod: &&Pod| {
        pod.owner.as_ref().map_or_else(
            || pod.id.name.strip_prefix(name).is_some_and(|it| it.starts_with('-')) && replica_set(pod).is_none_or(|set| set == name),
            |owner| owner.value.name == name,
        )
    };
    let pods: Vec<&Pod> = cluster.pods_related(job.namespace.as_deref(), name).filter(own).collect();
    for pod in pods.iter().take(3) {
        evidence = evidence.and(pod_line(pod), say!(note_one_attempts));
    }
    if let Some(line) = later {
        evidence = evidence.and(line, say!(note_later_run));
    }
    // Source: k8s.io/api batch/v1/types.go, `backoffLimit`.
    let mut why = match reason {
        "DeadlineExceeded" => say!(why_job_exceeded),
        "BackoffLimitExceeded" => say!(why_job_pods),
        _ => say!(why_failed_job),
    };
    let mut fix = say!(fix_read_log);
    let by_job = ObjectRef { name: format!("job/{name}"), ..job.clone() };
    // A known error has a finding of its own.
    let error =
        pods.iter().map(|pod| &pod.id).chain([&by_job]).find_map(|id| worst_line(input, id)).filter(|line| line.signature.is_empty());
    if let Some(error) = error {
        why = why.then(&quote_error(input, error, &mut evidence));
        fix = say!(fix_logged_error);
    }
    // The last run of a CronJob matters however old it is.
    let days = cluster.others.get(job).and_then(|it| cluster.age_of(it)).map(|secs| secs / 86_400);
    let old = days.filter(|days| *days > OLD_DAYS && scheduled_run(name).is_none());
    let (severity, title) = match (later, old) {
        (Some(_), _) => (Severity::Info, say!(title_job_failed_but, name)),
        (None, Some(days)) => (Severity::Info, say!(title_old_job, name, days)),
        (None, None) => (Severity::Warning, say!(title_job_failed, name)),
    };
    Candidate::with_severity(severity, title)
        .about(job)
        .also(pods.iter().map(|pod| pod.id.clone()).collect())
        .why(why)
        .fix(if later.is_some() { say!(fix_no_action) } else { fix })
        .run(command!("kubectl logs{of} job/{name} --tail=50", of, name).suggest(say!(shows_why_pod)))
        .run(command!("kubectl describe job{of} {name}", of, name).suggest(say!(shows_attempts_limits)))
        .proof(evidence)
}
