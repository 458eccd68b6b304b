//! A Job has failed and is not retried.

use std::collections::BTreeSet;

use crate::base::span::Span;
use crate::diagnose::families::jobs::{is_complete, job_failure, scheduled_run};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;

pub(super) const DEPTH: Depth = Depth::Outcome;

pub(super) const RULE: Rule =
    Rule {
        summary: text!("A Job has failed.", "Job 已失败。"), needs: "kubectl get jobs; kubectl describe job …", check, ..Rule::DEFAULT
    };

fn check(cluster: &Cluster) -> Vec<Finding> {
    let jobs = cluster.others.keys().chain(cluster.events.iter().filter_map(|it| it.object.as_ref())).filter(|id| id.kind == Kind::Job);
    let found: BTreeSet<_> = jobs.cloned().collect();
    found
        .iter()
        .filter_map(|job| {
            let (reason, span) = job_failure(cluster, job, cluster.others.get(job))?;
            Some(finding(cluster, job, &reason, span))
        })
        .collect()
}

/// Whether a younger Job is the same task again: with another generated suffix, or a run of its `CronJob` that was started by hand.
fn is_rerun(cluster: &Cluster, failed: &ObjectRef, other: &Other) -> bool {
    let family = scheduled_run(&failed.name).map_or(failed.workload().1, |(cron, _)| cron);
    let is_manual = other.id.name.strip_prefix(family).is_some_and(|rest| rest.starts_with("-manual"));
    let ages = cluster.age_of(other).zip(cluster.others.get(failed).and_then(|it| cluster.age_of(it)));
    family != failed.name && (is_manual || other.id.workload().1 == family) && ages.is_some_and(|(new, old)| new < old)
}

fn finding(cluster: &Cluster, job: &ObjectRef, reason: &str, span: Span) -> Finding {
    let name = job.name.as_str();
    let of = namespace_flag(job);
    // After a later successful run of the same CronJob, this is only a note.
    let later = cluster.others.values().find(|it| {
        let newer = scheduled_run(&it.id.name).zip(scheduled_run(name)).is_some_and(|((cron, at), (own, then))| cron == own && at > then);
        it.id.kind == Kind::Job && it.id.namespace == job.namespace && is_complete(it) && (newer || is_rerun(cluster, job, it))
    });
    let mut evidence = Proof::new(span, phrase!("the Job has failed", "Job 已失败"));
    let own = |pod: &&Pod| {
        pod.owner
            .as_ref()
            .map_or_else(|| pod.id.name.strip_prefix(name).is_some_and(|it| it.starts_with('-')), |owner| owner.value.name == name)
    };
    let pods: Vec<&Pod> = cluster.pods_related(job.namespace.as_deref(), name).filter(own).collect();
    for pod in pods.iter().take(3) {
        evidence = evidence.and(pod_line(pod), phrase!("one of its attempts", "它的一次尝试"));
    }
    if let Some(it) = later.and_then(|it| it.sightings.first()) {
        evidence = evidence.and(*it, phrase!("a later run succeeded", "之后的一次运行成功了"));
    }
    // Source: k8s.io/api batch/v1/types.go, `backoffLimit`.
    let why = match reason {
        "DeadlineExceeded" => phrase!(
            "The Job exceeded `activeDeadlineSeconds`, so its pods were terminated. It will not be retried.",
            "运行时间超过了 `activeDeadlineSeconds`，它的 Pod 已被终止。Job 不会再重试。"
        ),
        "BackoffLimitExceeded" => phrase!(
            "The Job's pods failed more times than `backoffLimit` allows (6 by default). It will not be retried.",
            "它的 Pod 失败次数超过了 `backoffLimit`（默认 6）。Job 不会再重试。"
        ),
        _ => phrase!("A failed Job is not retried.", "失败的 Job 不会再重试。"),
    };
    Finding::with_severity(
        if later.is_some() { Severity::Info } else { Severity::Warning },
        if later.is_some() {
            phrase!("Job {name} failed, but a later run succeeded", "Job {name} 失败过，但之后的运行已成功", name = name)
        } else {
            phrase!("Job {name} has failed", "Job {name} 已失败", name = name)
        },
    )
    .about(job)
    .also(pods.iter().map(|pod| pod.id.clone()).collect())
    .why(why)
    .fix(if later.is_some() {
        phrase!("No action is needed unless you need the result of that run.", "无需处理，除非需要那次运行的结果。")
    } else {
        phrase!(
            "Read the log of a failed pod and fix the cause, then delete and recreate the Job. A finished Job cannot be restarted.",
            "查看失败 Pod 的日志并修复原因，然后删除并重新创建 Job：已结束的 Job 无法重新启动。"
        )
    })
    .run(command!("kubectl logs{of} job/{name} --tail=50", of, name).step(phrase!("why the pod failed", "它的 Pod 为何失败")))
    .run(command!("kubectl describe job{of} {name}", of, name).step(phrase!("attempts, limits and events", "尝试次数、上限与事件")))
    .proof(evidence)
}
