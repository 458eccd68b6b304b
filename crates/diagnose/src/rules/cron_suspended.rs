//! A backup or clean-up job is suspended, which nobody notices until it is needed.

use crate::command::patch::{Patch, Value};
use crate::prelude::*;
use crate::texts::rules_cron_suspended as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get cronjobs -A",
    depth: Depth::Cause,
    site: &[Site::Controllers],
    check: |input| input.others_of(&Kind::CronJob).filter_map(finding).collect(),
    ..Rule::DEFAULT
};

/// Most jobs are suspended on purpose. For these, nobody notices until it is too late.
const KEEPING: [&str; 10] = ["backup", "snapshot", "dump", "etcd", "renew", "rotate", "cleanup", "clean-up", "prune", "purge"];

fn finding(cron: &Other) -> Option<Candidate> {
    let name = cron.id.name.as_str();
    let suspended = cron.at("spec.suspend").filter(|it| it.value.eq_ignore_ascii_case("true"))?;
    KEEPING.iter().find(|word| name.contains(**word))?;
    let last = cron.at("status.lastScheduleTime").map_or("", |it| it.value.as_str());
    let never = matches!(last, "" | "<none>" | "<unset>");
    let resume = Patch::replace("/spec/suspend", Value::Plain("true"), Value::Plain("false")).command(&format!("cronjob/{name}"), &cron.id);
    Some(
        Candidate::info(say!(title, name))
            .about(&cron.id)
            .why(if never { say!(why_never_ran) } else { say!(why, last) })
            // Source: kubernetes.io, "CronJob", schedule suspension.
            .fix(say!(fix))
            .fix_commands(&cron.id, resume)
            .run(
                command!("kubectl get cronjob{of} {name} -o yaml --show-managed-fields", of = namespace_flag(&cron.id), name)
                    .suggest(say!(shows)),
            )
            .proof(Proof::new(suspended.span, say!(note))),
    )
}
