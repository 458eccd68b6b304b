//! An API server cannot connect to etcd.

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_apiserver_etcd_unreachable as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system kube-apiserver-…",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::ApiServer, Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut facts: Vec<_> = input.logs_meaning("apiserver-etcd-unreachable").collect();
    facts.retain(|it| log_findings::is_from_program(it, "kube-apiserver"));
    // A few attempts fail while both start.
    let Some(first) = facts.first().filter(|_| log_findings::line_count(&facts) >= MIN_LINES) else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let node = first.name.as_deref().and_then(|it| it.strip_prefix("kube-apiserver-")).unwrap_or("control-plane");
    log_findings::finding(
        input,
        &facts,
        Candidate::critical(say!(title, who))
            .why(say!(why, said = log_findings::excerpt(&first.message)))
            .fix(say!(fix))
            .run(
                command!("crictl ps -a --name etcd; grep -- '--etcd-servers' /etc/kubernetes/manifests/kube-apiserver.yaml")
                    .suggest_on(node, say!(shows_member_running)),
            )
            .run(command!("kubectl get pods -n kube-system -l component=etcd -o wide").suggest(say!(shows_etcd_members))),
    )
}

/// Fewer lines than this are normal during startup.
const MIN_LINES: u64 = 3;
