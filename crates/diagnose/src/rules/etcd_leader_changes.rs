//! etcd keeps electing a new leader.

use porthole_base::time::DAY_SECS;

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_etcd_leader_changes as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system etcd-…",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[Consequence::new("leader-election-churn", STALL)],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut facts: Vec<_> = input.logs_meaning("etcd-leader-changes").collect();
    // Each election writes up to three lines, and every start has one. Elections that are spread over days are routine maintenance.
    facts.retain(|it| it.count >= MIN_LINES && matches!((it.first, it.last), (Some(first), Some(last)) if last.0 - first.0 < DAY_SECS));
    let Some(first) = facts.first() else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let span = first.last.zip(first.first).map_or(0, |(last, first)| last.0 - first.0) / 60;
    log_findings::finding(
        input,
        &facts,
        Candidate::warning(say!(title, who, lines = first.count, span))
            .likely()
            // Source: etcd-io/etcd server/embed/config.go: `election-timeout` 1000 ms.
            .why(say!(why))
            .fix(say!(fix))
            .run(
                command!(
                    "kubectl logs -n kube-system {name} --tail=500",
                    name = first
                        .name
                        .as_deref()
                        .filter(|it| it.starts_with("etcd-"))
                        .map_or_else(|| command!("-l component=etcd"), |pod| command!("{pod}", pod))
                )
                .suggest(say!(shows)),
            ),
    )
}

const STALL: Because = |_, _, _| Some(say!(leases_cannot_renewed));

/// Lines of one log: at least three elections besides the one at the start.
const MIN_LINES: u64 = 8;
