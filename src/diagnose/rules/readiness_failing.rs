//! An event reports that a readiness probe failed.

use crate::catalogue::probe::{Answer, answer};
use crate::diagnose::families::probe_settings::misconfigured;
use crate::diagnose::families::probes::{explain_probe_answer, failed_probe};
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_readiness_failing as texts;
use crate::model::query::pods::pod_status;
use crate::model::query::workload::{Group, groups_by};

pub(super) const RULE: Rule = Rule {
    summary: texts::summary,
    needs: "kubectl describe pod …",
    depth: Depth::Failure,
    site: &[Site::Pod],
    check: |cluster| groups_by(cluster.noteworthy_pods().filter(is_reportable).collect(), alike).iter().filter_map(finding).collect(),
    ..Rule::DEFAULT
};

/// A pod younger than this may still be starting.
const STARTING_SECS: i64 = 120;
/// The kubelet repeats the event of a lasting failure at least this often: client-go lets one through every five minutes.
const STILL_SECS: i64 = 300;
/// Fewer failures may be a coincidence.
const MIN_FAILURES: u64 = 5;

/// Whether the failure is worth reporting. It is not if the pod is starting or terminating, or its container is not running.
fn is_reportable(pod: &&Pod) -> bool {
    let starting = pod.is_ready() == Some(false) && pod.age_secs.as_ref().is_some_and(|it| it.value < STARTING_SECS);
    // A pod that is known only from events has no STATUS.
    let runs = matches!(pod_status(pod), "Running" | "NotReady" | "");
    failed_probe(pod, "Readiness").is_some() && !starting && runs && fails(pod).is_some() && misconfigured(pod).is_none()
}

/// Pods that are not ready are grouped apart from those that recovered.
fn alike(pod: &Pod) -> &str {
    if fails(pod) == Some(true) { "failing" } else { "recovered" }
}

/// Whether the probe still fails; `None` if the text does not show it. Events alone show it if they keep coming.
fn fails(pod: &Pod) -> Option<bool> {
    let again = || {
        let event = failed_probe(pod, "Readiness")?;
        let since = event.first_age_secs.unwrap_or_default() - event.age_secs.unwrap_or_default();
        (event.age_secs? <= STILL_SECS && since >= STARTING_SECS && event.count? >= MIN_FAILURES).then_some(true)
    };
    pod.is_ready().map(|it| !it).or_else(again)
}

fn finding(group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    let event = failed_probe(pod, "Readiness")?;
    let name = pod.id.name.as_str();
    let api_server = pod.flag("etcd-servers").is_some();
    let (severity, title, why) = if fails(pod) == Some(true) {
        let explanation = explain_probe_answer(&event.message);
        let rest = say!(why_pod_receives);
        (
            Severity::Warning,
            group.one_or_several(say!(title_failing_readiness, name), |n, workload| say!(title_pods_failing, n, workload)),
            Wording::then(&explanation, &rest),
        )
    } else {
        let title = group.one_or_several(say!(title_failed_readiness, name), |n, workload| say!(title_pods_failed, n, workload));
        let why = if api_server && answer(&event.message) == Some(Answer::Status(500)) {
            // Source: kubernetes/apiserver pkg/server/healthz/healthz.go.
            say!(why_pod_ready)
        } else {
            say!(why_occasional_probe)
        };
        (Severity::Info, title, why)
    };
    let next = if api_server {
        vec![command!("kubectl get --raw '/readyz?verbose'").suggest(say!(shows_check_failing))]
    } else {
        let of = namespace_flag(&pod.id);
        vec![
            command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_event_repeats)),
            command!("kubectl logs{of} {name} --tail=50", of, name).suggest(say!(shows_errors_logged)),
        ]
    };
    let others = group.rest.iter().filter_map(|pod| failed_probe(pod, "Readiness"));
    Some(
        Candidate::with_severity(severity, title)
            .about(&pod.id)
            .also(group.also())
            .why(why)
            .fix(say!(fix))
            .steps(next)
            .proof(others.fold(Proof::new(event.span, say!(note_event)), |proof, it| proof.and(it.span, say!(note_same)))),
    )
}
