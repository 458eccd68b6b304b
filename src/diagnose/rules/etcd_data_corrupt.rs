//! The data of an etcd member is damaged.

use crate::diagnose::families::log_findings;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::rules_etcd_data_corrupt as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary,
    needs: "kubectl logs -n kube-system etcd-…",
    depth: Depth::Cause,
    site: &[Site::Etcd],
    tags: &[Tag::BlocksApi],
    check,
    explains: &[Link::new("etcd-crashloop", SAME)],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Candidate> {
    let facts = log_findings::current_facts(cluster, "etcd-data-corrupt");
    let Some(first) = facts.first() else { return Vec::new() };
    // etcdctl only reports the alarm.
    let who = log_findings::log_names(&facts).replace("etcdctl", "etcd");
    let node = first.name.as_deref().map_or("control-plane", |it| it.strip_prefix("etcd-").unwrap_or(it));
    log_findings::finding(
        cluster,
        &facts,
        Candidate::critical(say!(title, who))
            .why(say!(why, said = log_findings::excerpt(&first.message)))
            .fix(say!(fix))
            // After `kubeadm init` and every upgrade the manifest names this member alone. Source: kubernetes/kubernetes
            // cmd/kubeadm/app/phases/etcd/local.go.
            .last_resort(LastResort::if_down("etcd", say!(last_resort_run_kubeadm)).on("kubeadm"))
            .last_resort(LastResort::if_down("etcd", say!(last_resort_replace_member)))
            .run(command!("kubectl get pods -n kube-system -l component=etcd -o wide").suggest(say!(shows_other_members)))
            .run(
                command!("ls -l /var/lib/etcd/member/snap /var/lib/etcd/member/wal; dmesg | grep -iE 'i/o error|ext4|xfs' | tail")
                    .suggest_on(node, say!(shows_disk_reports)),
            ),
    )
}

const SAME: Because =
    |cluster, cause, effect| log_findings::is_about_pod(cluster, cause, &effect.subject).then(|| say!(log_reports_unreadable));
