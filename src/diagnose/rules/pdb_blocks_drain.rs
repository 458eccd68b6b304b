//! A `PodDisruptionBudget` allows no disruption, so a drain cannot finish.

use crate::catalogue::eviction::drained_namespaces;
use crate::catalogue::said::Said;
use crate::diagnose::families::termination::join_sentences;
use crate::diagnose::rule::prelude::*;
use crate::model::cluster::KubectlMessage;
use crate::model::query::storage::storage_field;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A PodDisruptionBudget allows no eviction.", "PodDisruptionBudget 不允许驱逐任何 Pod。"),
    needs: "kubectl get pdb -A",
    check: |cluster| cluster.others_of(&Kind::PodDisruptionBudget).filter_map(|pdb| finding(cluster, pdb)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, pdb: &Other) -> Option<Finding> {
    let allowed = storage_field(pdb, ["ALLOWED DISRUPTIONS", "Status.Allowed disruptions", "status.disruptionsAllowed"])
        .or_else(|| pdb.fields.get("ALLOWED-DISRUPTIONS"))?;
    if allowed.value != "0" {
        return None;
    }
    let (current, desired, total) = crate::model::query::pdb::pod_counts(pdb);
    if total == Some(0) {
        return None;
    }
    let name = pdb.id.name.as_str();
    let namespace = pdb.id.namespace.as_deref();
    // A drain that it blocks, or a cordoned node, which is most likely being drained.
    let here = |it: &&KubectlMessage| drained_namespaces(&it.text).any(|of| namespace.is_none() || of == namespace);
    let drain = cluster.messages.iter().filter(here).max_by_key(|it| Said::BudgetForbidsEviction.is_in(&it.text));
    let cordoned = cluster.nodes.values().find(|node| node.is_cordoned());
    let mut evidence = Proof::new(allowed.span, phrase!("no disruption is allowed", "不允许任何干扰"));
    if let Some(error) = drain {
        evidence = evidence.and(error.span, phrase!("the drain fails", "排空节点失败"));
    }
    if let Some(status) = cordoned.and_then(|node| node.status.as_ref()) {
        evidence =
            evidence.and(status.span, phrase!("a node is being drained, or was left cordoned", "有节点正在排空，或仍标记为不可调度"));
    }
    // Source: kubernetes.io, "Specifying a Disruption Budget for your Application", unhealthy pod eviction policy.
    let unhealthy = phrase!(
        "Fix the unready pods, or set `unhealthyPodEvictionPolicy: AlwaysAllow` so that they can be evicted.",
        "修复其中未就绪的 Pod，或设置 `unhealthyPodEvictionPolicy: AlwaysAllow`，使它们可以被驱逐。"
    );
    let strict = phrase!(
        "If all the pods are ready, change the budget to `maxUnavailable: 1`, or add a replica if `minAvailable` is a \
        number.",
        "如果 Pod 都已就绪，把预算改为 `maxUnavailable: 1`；若 `minAvailable` 是具体数字，也可以增加一个副本。"
    );
    let (why, fix) = match (current.zip(desired), total) {
        (Some((current, desired)), _) if current < desired => (
            phrase!(
                "The budget has {current} healthy ‹pod|pods› and requires {desired}. By default, none of its running pods can be \
                evicted until enough are healthy.",
                "它有 {current} 个健康的 Pod，而要求至少 {desired} 个。在健康的 Pod 足够之前，默认不能驱逐它正在运行的 Pod。",
                current = current,
                desired = desired
            ),
            unhealthy,
        ),
        (Some((_, desired)), Some(total)) if desired >= total => (
            phrase!(
                "The budget requires {desired} healthy ‹pod|pods› out of {total}, so no pod can ever be evicted. `kubectl drain` \
                and node upgrades will hang.",
                "它要求 {total} 个 Pod 中保持 {desired} 个健康，因此永远不能驱逐：`kubectl drain` 和节点升级会一直等待。",
                desired = desired,
                total = total
            ),
            strict,
        ),
        _ => (
            phrase!(
                "`kubectl drain` and node upgrades hang on these pods' nodes until the budget allows an eviction. Either some \
                pods are unhealthy, or the budget requires all replicas.",
                "在它允许驱逐之前，`kubectl drain` 和节点升级会停在其 Pod 所在的节点上。可能现在有 Pod 不健康，也可能预算要求的数量等于\
                 副本数。",
            ),
            join_sentences(&unhealthy, &strict),
        ),
    };
    Some(
        Finding::with_severity(
            if drain.is_some() || cordoned.is_some() { Severity::Warning } else { Severity::Info },
            phrase!(
                "PodDisruptionBudget {name} allows no eviction, which blocks node drains",
                "PodDisruptionBudget {name} 不允许驱逐：其 Pod 所在的节点无法排空",
                name = name
            ),
        )
        .confidence(if drain.is_some() || cordoned.is_none() { Confidence::Certain } else { Confidence::Likely })
        .about(&pdb.id)
        .why(why)
        .fix(fix)
        .run(
            command!("kubectl describe pdb{of} {name}", of = namespace_flag(&pdb.id), name)
                .step(phrase!("the Current, Desired and Total counts, and the selector", "当前、期望与总数，以及选择算符")),
        )
        .run(command!("kubectl get nodes").step(phrase!("which nodes are cordoned", "哪些节点已标记为不可调度")))
        .proof(evidence),
    )
}
