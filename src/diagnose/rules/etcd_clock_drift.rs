//! The clocks of etcd members differ.

use crate::diagnose::families::log_findings;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_etcd_clock_drift as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary,
    needs: "kubectl logs -n kube-system etcd-…",
    depth: Depth::Cause,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Candidate> {
    let facts = log_findings::current_facts(cluster, "etcd-clock-drift");
    let who = log_findings::log_names(&facts);
    let node = facts.first().and_then(|it| it.name.as_deref()).and_then(|it| it.strip_prefix("etcd-")).unwrap_or("control-plane");
    log_findings::finding(
        cluster,
        &facts,
        Candidate::warning(say!(title, who))
            // Source: etcd `rafthttp/probing_status.go`: the warning comes above one second.
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("chronyc tracking || timedatectl status").suggest_on(node, say!(shows))),
    )
}
