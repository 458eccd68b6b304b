//! The deletion of a namespace does not finish.

use crate::base::time::Stamp;
use crate::diagnose::families::termination::{join_sentences, shorten_message};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A namespace is stuck in Terminating.", "命名空间一直处于 Terminating。"),
    needs: "kubectl get namespaces; kubectl describe namespace …",
    check: |cluster| cluster.others_of(&Kind::Namespace).filter_map(|it| finding(cluster, it)).collect(),
    ..Rule::DEFAULT
};

/// An orderly deletion takes seconds, or as long as the pods' grace periods.
const GRACE_SECS: i64 = 300;

fn finding(cluster: &Cluster, it: &Other) -> Option<Finding> {
    let state = it.field(&["STATUS", "Status", "status.phase"]).filter(|it| it.value == "Terminating")?;
    let deleted_at = it.fields.get("metadata.deletionTimestamp").and_then(|it| Stamp::parse(&it.value));
    if deleted_at.and_then(|deleted_at| cluster.since(it, deleted_at)).is_some_and(|secs| secs < GRACE_SECS) {
        return None;
    }
    let name = it.id.name.as_str();
    let stated = |kind: &str| it.condition(kind).filter(|it| it.status == "True");
    let mut evidence = Proof::new(state.span, phrase!("being deleted", "它正在被删除"));
    let discovery = stated("NamespaceDeletionDiscoveryFailure");
    let has_discovery_failure = discovery.as_ref().is_some();
    let last = discovery
        .or_else(|| stated("NamespaceFinalizersRemaining"))
        .or_else(|| stated("NamespaceDeletionContentFailure"))
        .or_else(|| stated("NamespaceContentRemaining"));
    let mut details = last.as_ref().map_or_else(String::new, |it| shorten_message(it.message));
    if let Some(it) = &last {
        evidence = evidence.and(it.span, phrase!("what blocks the deletion", "为何没有删除完成"));
    }
    // Another condition names the objects.
    if let Some(it) = stated("NamespaceContentRemaining").filter(|it| !has_discovery_failure && !details.starts_with(it.message)) {
        evidence = evidence.and(it.span, phrase!("the remaining resources", "残留的对象"));
        details = [details.as_str(), "; ", &shorten_message(it.message)].concat();
    }
    let (why, fix) = if has_discovery_failure {
        (
            phrase!(
                "A namespace is only removed once all its objects are gone. An APIService is unavailable, so the namespace \
                controller cannot list what remains.",
                "只有其中的对象全部删除之后，命名空间才会被删除。某个 APIService 不可用，命名空间控制器无法列出剩余的对象。"
            ),
            phrase!(
                "Restore the unavailable APIService, or delete it if it is unused; the deletion then completes automatically. Do \
                not remove the namespace's finalizer, as that would orphan its objects.",
                "恢复不可用的 APIService；若已不再需要，则删除它，命名空间随后会自行消失。不要移除命名空间的 \
                finalizer：其中的对象会残留。"
            ),
        )
    } else {
        (
            phrase!(
                "A namespace is only removed once it is empty. The usual blocker is an object whose finalizer needs a controller \
                that was already uninstalled, or a pod on an unreachable node.",
                "只有清空之后，命名空间才会被删除。残留的通常是 finalizer 仍在等待已卸载控制器的对象，或位于失联节点上的 Pod。"
            ),
            phrase!(
                "Find the remaining object and restore its controller. Removing that object's finalizer would skip the cleanup of \
                resources such as cloud disks. Never remove the namespace's own finalizer.",
                "找出残留的对象并恢复它的控制器。移除该对象的 finalizer 会跳过对云盘等资源的清理；不要移除命名空间的 finalizer。"
            ),
        )
    };
    Some(
        // A table does not show when the deletion began. A description suggests that the user has already waited.
        Finding::with_severity(
            if last.is_some() || deleted_at.is_some() || it.fields.contains_key("Status") { Severity::Warning } else { Severity::Info },
            phrase!("Namespace {name} is stuck in Terminating", "命名空间 {name} 一直处于 Terminating", name = name),
        )
        .confidence(if last.is_some() { Confidence::Certain } else { Confidence::Possible })
        .about(&it.id)
        .why(if details.is_empty() { why } else { join_sentences(&why, &Phrase::untranslated(details)) })
        .fix(fix)
        .run(
            command!("kubectl describe namespace {name}", name)
                .step(phrase!("the conditions show what remains and what could not be listed", "其状况会说明还剩下什么，哪些无法列出")),
        )
        .run(command!("kubectl get apiservices").step(phrase!("is any APIService unavailable (False)?", "是否有不可用（False）的 API？")))
        .run(
            command!(
                "kubectl api-resources --verbs=list --namespaced -o name | xargs -n1 kubectl get -n {name} \
                --ignore-not-found --show-kind",
                name
            )
            .step(phrase!("all objects remaining in the namespace", "其中残留的所有对象")),
        )
        .proof(evidence),
    )
}
