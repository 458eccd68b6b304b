//! Argo CD keeps syncing the same commit, because something else reverts the objects.

use std::collections::BTreeMap;

use crate::catalogue::argo::{SyncEvent, sync_event};
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Argo CD keeps syncing the same commit.", "Argo CD 反复同步同一个提交。"),
    needs: "kubectl describe application",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut by_object: BTreeMap<Option<&ObjectRef>, Vec<(&Event, SyncEvent<'_>)>> = BTreeMap::new();
    for event in &cluster.events {
        if let Some(sync) = sync_event(&event.message) {
            by_object.entry(event.object.as_ref()).or_default().push((event, sync));
        }
    }
    by_object.into_iter().filter_map(|(object, events)| repeated_sync(object, &events)).collect()
}

fn repeated_sync(object: Option<&ObjectRef>, events: &[(&Event, SyncEvent<'_>)]) -> Option<Finding> {
    // Two manual syncs would leave the application in sync.
    let (undone, _) = events.iter().find(|(_, sync)| *sync == SyncEvent::Drifted)?;
    let mut first_syncs: BTreeMap<&str, &Event> = BTreeMap::new();
    events.iter().find_map(|(event, sync)| {
        let SyncEvent::Synced(revision) = sync else { return None };
        let first = *first_syncs.entry(revision).or_insert(event);
        let subject = object.cloned().unwrap_or_else(ObjectRef::cluster);
        (first.span != event.span).then(|| finding(&subject, revision, [first, event, undone]))
    })
}

fn finding(subject: &ObjectRef, revision: &str, [first, again, undone]: [&Event; 3]) -> Finding {
    let commit = revision.get(..7).unwrap_or(revision);
    Finding::warning(phrase!("Argo CD keeps syncing the same commit ({commit})", "Argo CD 反复同步同一个提交（{commit}）", commit = commit))
        .about(subject)
        .why(phrase!(
            "Each sync succeeds, but the objects soon drift from the repository again. Another controller is modifying them: an \
        autoscaler (replicas), a webhook or operator (other fields), or a second Application.",
            "每次同步都成功，但对象很快又与仓库不一致。有别的组件在改写它们：自动扩缩器改副本数，Webhook 或 Operator 改其他字段，或者另\
        一个 Application 也管理它们。"
        ))
        .fix(phrase!(
            "Find the field that drifts with `argocd app diff`. Remove it from the repository, or list it under \
        `ignoreDifferences` and set the sync option RespectIgnoreDifferences=true.",
            "查看哪个字段不一致（`argocd app diff`）。从仓库中去掉该字段，或把它列入 `ignoreDifferences`，并设置同步选项 \
        RespectIgnoreDifferences=true。"
        ))
        .run(command!("kubectl get applications.argoproj.io -A").step(phrase!("the state of every Application", "各个 Application 的状态")))
        .proof(
            Proof::new(first.span, phrase!("synced", "已同步"))
                .and(undone.span, phrase!("out of sync again", "又变得不一致"))
                .and(again.span, phrase!("the same commit", "同一个提交")),
        )
}
