//! A `CronJob` does not start its Jobs.

use std::collections::BTreeSet;

use crate::diagnose::families::termination::{join_sentences, shorten_message};
use crate::diagnose::read::recency::newest_event;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A CronJob is not starting its Jobs.", "CronJob 没有启动 Job。"),
    needs: "kubectl get events -A; kubectl describe cronjob …",
    check,
    ..Rule::DEFAULT
};

/// Source: the reasons of the `CronJob` controller (pkg/controller/cronjob).
fn missed(event: &Event) -> bool {
    matches!(event.reason.as_str(), "TooManyMissedTimes" | "MissSchedule" | "FailedNeedsStart" | "FailedCreate" | "UnknownTimeZone")
        && event.object.as_ref().is_some_and(|it| it.kind == Kind::CronJob)
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let crons: BTreeSet<_> = cluster.events.iter().filter(|it| missed(it)).filter_map(|it| it.object.clone()).collect();
    crons.iter().filter_map(|cron| finding(cluster, cron)).collect()
}

fn finding(cluster: &Cluster, cron: &ObjectRef) -> Option<Finding> {
    let about = || cluster.events_about(cron);
    let event = newest_event(about().filter(|it| missed(it)))?;
    let started = newest_event(about().filter(|it| it.reason == "SuccessfulCreate"));
    // It has started a Job since then.
    if started.and_then(|it| it.age_secs).zip(event.age_secs).is_some_and(|(started, missed)| started < missed) {
        return None;
    }
    let name = cron.name.as_str();
    let (why, fix) = match event.reason.as_str() {
        // Source: kubernetes/kubernetes pkg/controller/cronjob/utils.go: since 1.21 only a warning.
        "TooManyMissedTimes" | "FailedNeedsStart" => (
            join_sentences(
                &phrase!(
                    "The CronJob missed more than 100 runs: it was suspended or blocked by `concurrencyPolicy: Forbid`, or the \
                    controller was down.",
                    "它错过了 100 次以上的调度：曾被暂停、被 `concurrencyPolicy: Forbid` 阻塞，或控制器未运行。"
                ),
                &if event.reason == "FailedNeedsStart" {
                    phrase!(
                        "In this old Kubernetes release, the controller then stops creating Jobs.",
                        "在这个较旧的 Kubernetes 版本中，控制器此后不再创建 Job。"
                    )
                } else {
                    phrase!("The controller starts only the most recent missed run.", "控制器只补跑最近一次。")
                },
            ),
            phrase!(
                "Set `startingDeadlineSeconds`, for example to 3600, so that older runs are ignored.",
                "设置 `startingDeadlineSeconds`，例如 3600：更早错过的调度不再计入。"
            ),
        ),
        "UnknownTimeZone" => (
            phrase!(
                "The controller does not recognise the CronJob's time zone: `{message}`.",
                "控制器无法识别它的时区：`{message}`。",
                message = shorten_message(&event.message)
            ),
            phrase!("Set `timeZone` to a valid IANA time zone name.", "把 `timeZone` 改为有效的 IANA 时区名称。"),
        ),
        "MissSchedule" => (
            phrase!(
                "A run could not start within `startingDeadlineSeconds`: the controller was late, or the previous run \
                had not finished.",
                "未能在 `startingDeadlineSeconds` 内启动：控制器延迟，或上一次运行仍未结束。"
            ),
            phrase!(
                "Increase `startingDeadlineSeconds`, and check whether runs take longer than their interval.",
                "调大 `startingDeadlineSeconds`，并检查每次运行是否超过了调度间隔。"
            ),
        ),
        _ => (
            phrase!(
                "The CronJob cannot create its Job: `{message}`.",
                "CronJob 无法创建 Job：`{message}`。",
                message = shorten_message(&event.message)
            ),
            phrase!("Fix the error in the message. The next run then starts automatically.", "修复消息中的错误；下次调度会自行启动。"),
        ),
    };
    Some(
        Finding::warning(phrase!(
            "CronJob {name} is not running on schedule: {reason}",
            "CronJob {name} 错过了调度：{reason}",
            name = name,
            reason = event.reason
        ))
        .about(cron)
        .why(why)
        .fix(fix)
        .run(
            command!("kubectl describe cronjob{of} {name}", of = namespace_flag(cron), name)
                .step(phrase!("schedule, last run, events", "调度、上次运行与事件")),
        )
        .proof(Proof::new(event.span, phrase!("the controller's message", "控制器报告的原因"))),
    )
}
