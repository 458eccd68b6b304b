//! An etcd member cannot join: it starts as one of another cluster, or as a new one.

use porthole_model::health::Health;

use crate::families::log_findings;
use crate::prelude::*;
use crate::texts::rules_etcd_initial_cluster_state_existing_wrong as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl logs -n kube-system etcd-…",
    depth: Depth::Cause,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut facts: Vec<_> = input.logs_meaning("etcd-initial-cluster-state-existing-wrong").collect();
    facts.extend(input.logs_meaning("etcd-member-removed"));
    // A member that is ready has joined. It logs the same words about a peer that has not.
    facts.retain(|it| input.health(&log_findings::log_object(input, it)) != Health::Healthy);
    let Some(first) = facts.first() else { return Vec::new() };
    let who = log_findings::log_names(&facts);
    let node = first.name.as_deref().and_then(|it| it.strip_prefix("etcd-")).unwrap_or("control-plane");
    let removed = first.signature == "etcd-member-removed";
    log_findings::finding(
        input,
        &facts,
        Candidate::critical(if removed { say!(title_removed_etcd, who) } else { say!(title_cannot_join, who) })
            .why(say!(why, said = log_findings::excerpt(&first.message)))
            .fix(say!(fix))
            // Source: etcd.io, "Runtime reconfiguration"; kubeadm, phases/reset/removeetcdmember.go.
            .last_resort(LastResort::if_down("etcd", say!(last_resort_run_kubeadm)).on("kubeadm"))
            .last_resort(LastResort::if_down("etcd", say!(last_resort_replace_member)))
            .run(command!("kubectl get pods -n kube-system -l component=etcd -o wide").suggest(say!(shows_healthy_member)))
            .run(
                command!("grep -- '--initial-cluster' /etc/kubernetes/manifests/etcd.yaml; ls /var/lib/etcd/member")
                    .suggest_on(node, say!(shows_member_flags)),
            ),
    )
}
