//! A backup or clean-up job is suspended, which nobody notices until it is needed.

use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A backup or clean-up job is suspended.", "备份或清理任务被暂停。"),
    needs: "kubectl get cronjobs -A",
    check: |cluster| cluster.others_of(&Kind::CronJob).filter_map(finding).collect(),
    ..Rule::DEFAULT
};

/// Most jobs are suspended on purpose. For these, nobody notices until it is too late.
const KEEPING: [&str; 10] = ["backup", "snapshot", "dump", "etcd", "renew", "rotate", "cleanup", "clean-up", "prune", "purge"];

fn finding(cron: &Other) -> Option<Finding> {
    let name = cron.id.name.as_str();
    let suspended = cron.field(&["SUSPEND", "Suspend", "spec.suspend"]).filter(|it| it.value.eq_ignore_ascii_case("true"))?;
    KEEPING.iter().find(|word| name.contains(**word))?;
    let last = cron.field(&["LAST SCHEDULE", "Last Schedule Time", "status.lastScheduleTime"]).map_or("", |it| it.value.as_str());
    let never = matches!(last, "" | "<none>" | "<unset>");
    let resume = command!("kubectl patch cronjob{of} {name} -p '{{\"spec\":{{\"suspend\":false}}}}'", of = namespace_flag(&cron.id), name);
    Some(
        Finding::info(phrase!("CronJob {name} is suspended and will not run", "CronJob {name} 已暂停：不会运行", name = name))
            .about(&cron.id)
            .why(if never {
                phrase!(
                    "The name suggests a backup or clean-up job. No previous run is shown, and none will start until the \
                    CronJob is resumed.",
                    "从名称看，它负责备份或清理。文本中看不到它运行过，恢复之前也不会启动。"
                )
            } else {
                phrase!(
                    "The name suggests a backup or clean-up job. No run will start until the CronJob is resumed. Last run: {last}.",
                    "从名称看，它负责备份或清理。恢复之前不会再启动。上次运行：{last}。",
                    last = last
                )
            })
            // Source: kubernetes.io, "CronJob", schedule suspension.
            .fix(phrase!(
                "Find out who suspended the CronJob, then resume it with `{resume}`. Choose the time carefully: unless \
                `startingDeadlineSeconds` is set, a missed run starts immediately.",
                "先确认是谁暂停的。恢复：`{resume}`。如果没有设置 `startingDeadlineSeconds`，错过的任务会立即启动，请选\
                择合适的时间。",
                resume = resume
            ))
            .run(
                command!("kubectl get cronjob{of} {name} -o yaml --show-managed-fields", of = namespace_flag(&cron.id), name)
                    .step(phrase!("who suspended it, and when", "是谁在何时暂停的")),
            )
            .proof(Proof::new(suspended.span, phrase!("suspended", "它已暂停"))),
    )
}
