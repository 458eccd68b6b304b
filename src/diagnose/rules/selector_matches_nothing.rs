//! The selector of a monitor, a budget or a policy matches nothing, and its evident target is left out.

use crate::diagnose::families::selection::mismatch;
use crate::diagnose::families::wiring::{described, is_unchosen};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{Link as Reference, Relation};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A monitor, PodDisruptionBudget or NetworkPolicy selects nothing.", "监控对象、PDB 或网络策略没有选中任何对象。"),
    needs: "manifests; kubectl get servicemonitors,pdb,networkpolicies,svc,deploy -o yaml",
    check: |cluster| {
        let selectors = cluster.graph.links().iter().filter(|it| it.relation == Relation::Selects && it.from.kind != Kind::Service);
        selectors.filter_map(|link| finding(cluster, link)).collect()
    },
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, link: &Reference) -> Option<Finding> {
    let holder = cluster.graph.spec(&link.from).filter(|it| !is_unchosen(cluster, it))?;
    let it = mismatch(cluster, holder, link)?;
    let target = it.target?;
    // A policy or a budget may be meant for pods that come later, and nothing stops working without it.
    let (severity, why) = match holder.id.kind {
        Kind::NetworkPolicy => {
            (Severity::Info, phrase!("A NetworkPolicy applies only to the pods it selects.", "策略只对它选中的 Pod 生效。"))
        }
        Kind::PodDisruptionBudget => {
            (Severity::Info, phrase!("A PodDisruptionBudget protects only the pods it selects.", "PDB 只保护它选中的 Pod。"))
        }
        _ if target.kind == Kind::Service => (
            Severity::Warning,
            phrase!(
                "A ServiceMonitor matches the Service's own labels, not the Service's selector. Prometheus scrapes nothing for this \
                monitor.",
                "ServiceMonitor 匹配的是 Service 自身的标签，而不是它的选择算符。Prometheus 不会为它抓取任何指标。"
            ),
        ),
        _ => (Severity::Warning, phrase!("Prometheus scrapes nothing for this monitor.", "Prometheus 不会为它抓取任何指标。")),
    };
    let title = phrase!(
        "{holder} matches nothing: it selects {wanted}, but {but}",
        "{holder} 没有选中任何对象：它选择 {wanted}；{but}",
        holder = described(&holder.id),
        wanted = it.wanted,
        but = it.but
    );
    let labels = command!("kubectl get {kind}{of} --show-labels", kind = link.wanted.kind.plural(), of = namespace_flag(&holder.id));
    Some(
        Finding::with_severity(severity, title)
            .confidence(it.confidence)
            .about(&holder.id)
            .why(why)
            .fix(phrase!(
                "Make the selector match the labels of {target}, in the same namespace.",
                "让选择算符与 {target} 的标签一致，且二者位于同一命名空间。",
                target = described(&target)
            ))
            .also(vec![target])
            .run(labels.step(phrase!("whether any object has these labels", "是否有对象带这些标签")))
            .proof(it.proof),
    )
}
