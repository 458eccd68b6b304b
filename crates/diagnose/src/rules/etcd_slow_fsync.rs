//! etcd logs that its disk or its answers are too slow.

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_etcd_slow_fsync as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system etcd-…",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[
        Consequence::new("leader-election-churn", LATE),
        // The whole k3s process exits when its controllers lose their lease.
        Consequence::new("node-service-ends", LATE),
        Consequence::new("apiserver-request-timeout-etcd", STALLS),
    ],
    ..Rule::DEFAULT
};

/// A few slow answers happen at any start and during every large list.
const MIN_LINES: u64 = 3;

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut facts: Vec<_> = input.logs_meaning("etcd-slow-fsync").collect();
    facts.extend(input.logs_meaning("etcd-readindex-slow"));
    let lines = log_findings::line_count(&facts);
    let lost = input.logs_meaning("leader-election-lost").next().is_some();
    let Some(first) = facts.first().filter(|_| lost || lines >= MIN_LINES) else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let timed_out = input.logs_meaning("apiserver-request-timeout-etcd").next().is_some();
    // Source: etcd's own limits, 100 ms for an answer and 1 s for a write to disk, as its messages print them.
    let (severity, title) = if lost {
        (Severity::Warning, say!(etcd_too_slow_controllers, who))
    } else if timed_out {
        (Severity::Warning, say!(etcd_too_slow_api, who))
    } else {
        (Severity::Info, say!(etcd_reports_slow, who, lines))
    };
    let name = first.name.as_deref();
    let node = name.map_or("control-plane", |it| it.strip_prefix("etcd-").unwrap_or(it));
    let logs = name.filter(|it| it.starts_with("etcd-")).map_or_else(|| command!("-l component=etcd"), |pod| command!("{pod}", pod));
    log_findings::finding(
        input,
        &facts,
        Candidate::with_severity(severity, title)
            .likely()
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("kubectl logs -n kube-system {logs} --tail=200", logs).suggest(say!(shows_slow_fdatasync)))
            .run(
                // kubeadm, k3s and RKE2 serve etcd's metrics there.
                command!(
                    "curl -s http://127.0.0.1:2381/metrics | grep -e wal_fsync_duration_seconds_sum -e wal_fsync_duration_seconds_count"
                )
                .suggest_on(node, say!(shows_sum_divided)),
            ),
    )
}

const LATE: Because = |input, cause, _| {
    let lost = cause.severity > Severity::Info && input.logs_meaning("leader-election-lost").next().is_some();
    lost.then(|| say!(logs_show_lease))
};

const STALLS: Because = |_, cause, _| (cause.severity > Severity::Info).then(|| say!(etcd_log_shows));
