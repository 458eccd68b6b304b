//! A pod cannot be scheduled because its claim has no volume, or does not exist.

use crate::catalogue::mention::mention;
use crate::diagnose::families::pending::{Stuck, Verdict, Words, pending_by_verdict};
use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{claims_of, pending_claims};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod is waiting for an unbound claim.", "Pod 在等待尚未绑定卷的 PVC。"),
    needs: "kubectl describe pod …, kubectl get pvc",
    check: |cluster| pending_by_verdict(cluster, Verdict::Claim).iter().map(|it| finding(cluster, it)).collect(),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, stuck: &Stuck<'_>) -> Finding {
    let pod = stuck.pod;
    let claims = claims_of(cluster, pod);
    let quoted = mention(stuck.refusal.words, "persistentvolumeclaim");
    // The claim in question: the one that the message names, else one that the text shows waiting, else the first.
    let shown =
        pending_claims(cluster).into_iter().map(|it| it.id).find(|id| id.namespace == pod.id.namespace && claims.contains(&id.name));
    let claim = quoted.map(|it| it.name.to_owned()).or_else(|| shown.map(|id| id.name)).or_else(|| claims.first().cloned());
    let absent = quoted.is_some_and(|it| it.is_missing);
    let name = claim.as_ref().map_or_else(Command::default, |name| command!("{name}", name));
    let scope = namespace_flag(&pod.id);
    let tail = match (&claim, absent) {
        (Some(claim), true) => phrase!("its claim {claim} (PVC) does not exist", "它的 PVC {claim} 不存在", claim = claim),
        (Some(claim), false) => phrase!("its claim {claim} (PVC) is unbound", "它的 PVC {claim} 还没有绑定卷", claim = claim),
        (None, _) => phrase!("its claim (PVC) is unbound", "它的 PVC 还没有绑定卷"),
    };
    let words = Words {
        tail,
        why: phrase!(
            "A pod is not scheduled until its claims are bound, unless their class uses WaitForFirstConsumer. The nodes are \
            not the problem.",
            "PVC 绑定之前不会调度 Pod，除非存储类在等待该 Pod（WaitForFirstConsumer）。节点本身没有问题。"
        ),
        fix: if absent {
            phrase!("Create the claim, or correct its name in the pod.", "创建该 PVC，或更正 Pod 中的名称。")
        } else {
            phrase!("Check the claim's events to see why it is Pending.", "查看该 PVC 的事件，了解它为何在等待。")
        },
        next: vec![command!("kubectl describe pvc{scope} {name}", scope, name).step(phrase!("why the claim is Pending", "PVC 为何在等待"))],
    };
    let mut finding = crate::diagnose::families::pending::finding(cluster, stuck, words);
    if let Some(name) = claim {
        let pod = std::mem::replace(
            &mut finding.subject,
            ObjectRef { kind: Kind::PersistentVolumeClaim, namespace: pod.id.namespace.clone(), name },
        );
        finding.also.insert(0, pod);
    }
    finding
}
