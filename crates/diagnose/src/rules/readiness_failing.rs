//! An event reports that a readiness probe failed.

use porthole_catalogue::probe::{Answer, answer};
use porthole_model::query::pods::pod_status;
use porthole_model::query::workload::{Group, groups_with};

use crate::families::probe_settings::misconfigured;
use crate::families::probes::{explain_probe_answer, failed_probe};
use crate::prelude::*;
use crate::read::standing::{is_recent, lasted_secs};
use crate::texts::rules_readiness_failing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …",
    depth: Depth::Failure,
    phases: &[Phase::Ready],
    site: &[Site::Pod],
    check: |input| {
        groups_with(input.noteworthy_pods().filter(|it| is_reportable(input, it)).collect(), |it| alike(input, it))
            .iter()
            .filter_map(|it| finding(input, it))
            .collect()
    },
    ..Rule::DEFAULT
};

/// A pod younger than this may still be starting.
const STARTING_SECS: i64 = 120;
/// Fewer failures may be a coincidence.
const MIN_FAILURES: u64 = 5;

/// Whether the failure is worth reporting. It is not if the pod is starting or terminating, or its container is not running.
fn is_reportable(input: &Input<'_>, pod: &&Pod) -> bool {
    let starting = pod.is_ready() == Some(false) && pod.age_secs.as_ref().is_some_and(|it| it.value < STARTING_SECS);
    // A pod that is known only from events has no STATUS.
    let runs = matches!(pod_status(pod), "Running" | "NotReady" | "");
    failed_probe(input, pod, "Readiness").is_some()
        && (!starting || input.has_victim(pod))
        && runs
        && fails(input, pod).is_some()
        && misconfigured(input, pod).is_none()
}

/// Pods that are not ready are grouped apart from those that recovered.
fn alike<'a>(input: &Input<'_>, pod: &'a Pod) -> &'a str {
    if fails(input, pod) == Some(true) { "failing" } else { "recovered" }
}

/// Whether the probe still fails; `None` if the text does not show it. Events alone show it if they keep coming.
fn fails(input: &Input<'_>, pod: &Pod) -> Option<bool> {
    let again = || {
        let event = failed_probe(input, pod, "Readiness")?;
        (is_recent(event) && lasted_secs(event)? >= STARTING_SECS && event.count? >= MIN_FAILURES).then_some(true)
    };
    pod.is_ready().map(|it| !it).or_else(again)
}

fn finding(input: &Input<'_>, group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    let event = failed_probe(input, pod, "Readiness")?;
    let name = pod.id.name.as_str();
    let api_server = pod.flag("etcd-servers").is_some();
    let (severity, title, why) = if fails(input, pod) == Some(true) {
        let explanation = explain_probe_answer(&event.message);
        let rest = say!(why_pod_receives);
        (
            Severity::Warning,
            group.one_or_several(say!(title_failing_readiness, name), |n, workload| say!(title_pods_failing, n, workload)),
            explanation.then(&rest),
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
    let others = group.rest.iter().filter_map(|pod| failed_probe(input, pod, "Readiness"));
    Some(
        Candidate::with_severity(severity, title)
            .about(&pod.id)
            .also(group.also())
            .why(why)
            .fix(say!(fix))
            .steps(next)
            .proof(others.fold(Proof::new(event.span, Wording::Empty), |proof, it| proof.and(it.span, Wording::Empty))),
    )
}
