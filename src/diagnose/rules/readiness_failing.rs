//! An event reports that a readiness probe failed.

use crate::catalogue::probe::{Answer, answer};
use crate::diagnose::families::probe_settings::misconfigured;
use crate::diagnose::families::probes::{explain_probe_answer, failed_probe};
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_status;
use crate::model::query::workload::{Group, groups_by};

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!("A readiness probe failed.", "就绪探针失败。"),
    needs: "kubectl describe pod …",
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

fn finding(group: &Group<'_>) -> Option<Finding> {
    let pod = group.first;
    let event = failed_probe(pod, "Readiness")?;
    let name = pod.id.name.as_str();
    let api_server = pod.flag("etcd-servers").is_some();
    let (severity, title, why) = if fails(pod) == Some(true) {
        let explanation = explain_probe_answer(&event.message);
        let rest = phrase!("The pod receives no Service traffic until the probe passes.", "探针成功之前，该 Pod 不会从 Service 收到流量。");
        (
            Severity::Warning,
            group.title(phrase!("{name} is failing its readiness probe", "{name} 的就绪探针失败", name = name), |n, workload| {
                phrase!(
                    "{n} pods of {workload} are failing their readiness probe",
                    "{workload} 的 {n} 个 Pod 就绪探针失败",
                    n = n,
                    workload = workload
                )
            }),
            join_sentences(&explanation, &rest),
        )
    } else {
        let title = group.title(
            phrase!("{name} failed a readiness probe and recovered", "{name} 的就绪探针失败过，随后恢复", name = name),
            |n, workload| {
                phrase!(
                    "{n} pods of {workload} failed a readiness probe and recovered",
                    "{workload} 的 {n} 个 Pod 就绪探针失败过，随后恢复",
                    n = n,
                    workload = workload
                )
            },
        );
        let why = if api_server && answer(&event.message) == Some(Answer::Status(500)) {
            // Source: kubernetes/apiserver pkg/server/healthz/healthz.go.
            phrase!(
                "The pod is ready now. However, an API server returns 500 on `/readyz` only when one of its checks fails, usually \
                the etcd check. Check etcd too, unless the API server had just started.",
                "它现在已就绪。但 API 服务器的 `/readyz` 只有在某项检查失败时才返回 500，多半是 etcd 检查。除非当时刚刚\
                启动，否则也要检查 etcd。",
            )
        } else {
            phrase!("An occasional probe failure is common during startup.", "Pod 启动期间探针偶尔失败一次很常见。")
        };
        (Severity::Info, title, why)
    };
    let next = if api_server {
        vec![command!("kubectl get --raw '/readyz?verbose'").step(phrase!("which check is failing, if any", "若仍在失败，是哪一项检查"))]
    } else {
        let of = namespace_flag(&pod.id);
        vec![
            command!("kubectl describe pod{of} {name}", of, name).step(phrase!("whether the event repeats", "该事件是否重复出现")),
            command!("kubectl logs{of} {name} --tail=50", of, name)
                .step(phrase!("errors logged when the probe runs", "探针执行时日志中的错误")),
        ]
    };
    let others = group.rest.iter().filter_map(|pod| failed_probe(pod, "Readiness"));
    Some(
        Finding::with_severity(severity, title)
            .about(&pod.id)
            .also(group.also())
            .why(why)
            .fix(phrase!(
                "If the failures continue, find out why the health check fails before changing the probe.",
                "如果反复出现，先查明检查为何失败，再考虑修改探针。"
            ))
            .steps(next)
            .proof(others.fold(Proof::new(event.span, phrase!("the event", "该事件")), |proof, it| {
                proof.and(it.span, phrase!("the same", "同上"))
            })),
    )
}
