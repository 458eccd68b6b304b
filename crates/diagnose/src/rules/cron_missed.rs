//! A `CronJob` does not start its Jobs.

use std::collections::BTreeSet;

use porthole_model::event::Event;

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::read::recency::newest_event;
use crate::texts::rules_cron_missed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events -A; kubectl describe cronjob …",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Controllers],
    check,
    ..Rule::DEFAULT
};

/// Source: the reasons of the `CronJob` controller (pkg/controller/cronjob).
fn missed(event: &Event) -> bool {
    matches!(event.reason.as_str(), "TooManyMissedTimes" | "MissSchedule" | "FailedNeedsStart" | "FailedCreate" | "UnknownTimeZone")
        && event.object.as_ref().is_some_and(|it| it.kind == Kind::CronJob)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let crons: BTreeSet<_> = input.events().filter(|it| missed(it)).filter_map(|it| it.object.clone()).collect();
    crons.iter().filter_map(|cron| finding(input, cron)).collect()
}

fn finding(input: &Input<'_>, cron: &ObjectRef) -> Option<Candidate> {
    let about = || input.events_about(cron);
    let event = newest_event(about().filter(|it| missed(it)))?;
    let name = cron.name.as_str();
    let (why, fix) = match event.reason.as_str() {
        // Source: kubernetes/kubernetes pkg/controller/cronjob/utils.go: since 1.21 only a warning.
        "TooManyMissedTimes" | "FailedNeedsStart" => (
            say!(why_cronjob_missed).then(&if event.reason == "FailedNeedsStart" {
                say!(why_old_kubernetes)
            } else {
                say!(why_controller_starts)
            }),
            say!(fix_set_startingdeadlineseconds),
        ),
        "UnknownTimeZone" => (say!(why_controller_not, message = shorten_message(&event.message)), say!(fix_set_timezone)),
        "MissSchedule" => (say!(why_run_could), say!(fix_increase_startingdeadlineseconds)),
        _ => (say!(why_cronjob_cannot, message = shorten_message(&event.message)), say!(fix_fix_error)),
    };
    Some(
        Candidate::warning(say!(title, name, reason = event.reason))
            .about(cron)
            .why(why)
            .fix(fix)
            .run(command!("kubectl describe cronjob{of} {name}", of = namespace_flag(cron), name).suggest(say!(shows)))
            .proof(Proof::new(event.span, say!(note))),
    )
}
