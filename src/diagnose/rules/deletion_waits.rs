//! An object is marked for deletion, and one of its finalizers keeps it.

use crate::base::time::Stamp;
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A finalizer is blocking an object's deletion.", "finalizer 阻止了对象的删除。"),
    needs: "kubectl get … -o yaml",
    check: |cluster| cluster.others.values().filter_map(|it| finding(cluster, it)).collect(),
    ..Rule::DEFAULT
};

/// Most controllers clean up within seconds, those of clouds within minutes.
const GRACE_SECS: i64 = 600;

fn finding(cluster: &Cluster, it: &Other) -> Option<Finding> {
    // These have rules of their own.
    if matches!(it.id.kind, Kind::Namespace | Kind::PersistentVolumeClaim | Kind::PersistentVolume) {
        return None;
    }
    let marked = it.field(&["metadata.deletionTimestamp", "Metadata.Deletion Timestamp"])?;
    let holder = it.field(&["metadata.finalizers.0", "Metadata.Finalizers"])?;
    let since = Stamp::parse(&marked.value).and_then(|at| cluster.since(it, at));
    if since.is_some_and(|secs| secs < GRACE_SECS) {
        return None;
    }
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let kind = it.id.kind.name().to_ascii_lowercase();
    Some(
        // `describe` lists them below.
        Finding::warning(if holder.value.is_empty() {
            phrase!("Deletion of {name} is waiting for its finalizers", "{name} 正在删除，在等待其 finalizer", name = name)
        } else {
            phrase!(
                "Deletion of {name} is waiting for finalizer {finalizer}",
                "{name} 正在删除，在等待 finalizer {finalizer}",
                name = name,
                finalizer = holder.value.as_str()
            )
        })
        .confidence(if since.is_some() { Confidence::Certain } else { Confidence::Possible })
        .about(&it.id)
        .why(phrase!(
            "The object remains until the controller that set the finalizer has cleaned up and removed it. If this takes more \
            than a few minutes, the controller is probably not running, or its clean-up is failing.",
            "只有设置该 finalizer 的控制器完成清理并将其移除后，对象才会消失。如果几分钟后仍未消失，很可能是该控制器没有运行，或清理失\
             败。"
        ))
        .fix(phrase!(
            "Check that controller's log, or reinstall the controller if it was removed first. Removing the finalizer by hand would \
            orphan anything that it should have cleaned up.",
            "查看该控制器的日志；如果它已先被删除，则重新安装。手动移除 finalizer 会使本应清理的资源遗留下来。"
        ))
        .run(
            command!("kubectl describe {kind}{of} {name}", kind, of, name)
                .step(phrase!("the object's events and conditions", "它的事件和状况")),
        )
        .proof(
            Proof::new(marked.span, phrase!("when deletion was requested", "此时被删除"))
                .and(holder.span, phrase!("the finalizer blocking deletion", "阻止删除的 finalizer")),
        ),
    )
}
