//! A `StatefulSet` does not name the headless Service of its pods, so DNS has no names for them.

use crate::diagnose::families::log_findings::current_facts;
use crate::diagnose::rule::prelude::*;
use crate::model::query::services::{selector, selects_workload};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A StatefulSet's serviceName does not match its headless Service.",
        "StatefulSet 的 serviceName 不是其 Pod 的 headless Service。"
    ),
    needs: "kubectl get sts,svc -o yaml",
    check: |cluster| cluster.others_of(&Kind::StatefulSet).filter_map(|set| finding(cluster, set)).collect(),
    ..Rule::DEFAULT
};

/// Source: kubernetes.io, stable network ID of a `StatefulSet`: a pod is called `$(pod).$(serviceName).$(namespace).svc`.
fn finding(cluster: &Cluster, set: &Other) -> Option<Finding> {
    let stated = set.field(&["spec.serviceName"]);
    let named = stated.map_or("", |it| it.value.as_str());
    let headless = |it: &&Other| it.field(&["CLUSTER-IP", "IP", "spec.clusterIP"]).is_some_and(|field| field.value == "None");
    let its = |it: &&Other| selector(it).is_some_and(|(pairs, _)| !pairs.is_empty() && selects_workload(&pairs, set) == Some(true));
    let beside = || cluster.others_of(&Kind::Service).filter(|it| it.id.namespace == set.id.namespace);
    let service = beside().filter(headless).find(its)?;
    // Several may select the same pods.
    if service.id.name == named || beside().any(|it| it.id.name == named && headless(&it)) {
        return None;
    }
    // A table does not show the name. A Service that is named but not in the text may still exist.
    set.fields.get("spec.template.spec.containers.0.name")?;
    let certain = named.is_empty() || beside().any(|it| it.id.name == named);
    let (name, service_name) = (set.id.name.as_str(), service.id.name.as_str());
    let proof = service.sightings.first().copied().unwrap_or_default();
    let place = stated.map(|it| it.span).or(set.sightings.first().copied())?;
    // The Service that it names may exist unpasted, and no pod fails without one unless it looks up its peers.
    let severity = if certain || !current_facts(cluster, "host-unknown").is_empty() { Severity::Warning } else { Severity::Info };
    Some(
        Finding::with_severity(
            severity,
            phrase!(
                "The pods of StatefulSet {name} have no DNS names: its serviceName is not {service}",
                "StatefulSet {name} 的 Pod 没有 DNS 名称：它的 serviceName 不是 {service}",
                name = name,
                service = service_name
            ),
        )
        .confidence(if certain { Confidence::Certain } else { Confidence::Possible })
        .about(&set.id)
        .also(vec![service.id.clone()])
        .why(phrase!(
            "Pods get DNS names such as `{name}-0.{service}` only from the headless Service set in `serviceName`. {service} selects \
            the pods, but the StatefulSet does not refer to it.",
            "只有 `serviceName` 指定的 headless Service 才会为 Pod 提供 `{name}-0.{service}` 这样的名称。{service} \
            选中了这些 Pod，但 StatefulSet 没有指定它。",
            name = name,
            service = service_name
        ))
        // Source: kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go, initIdentity: only new pods get the subdomain.
        .fix(phrase!(
            "Set `serviceName: {service}`. The field is immutable, so delete the StatefulSet with `--cascade=orphan` (which keeps \
            its pods) and recreate it. Then restart the pods: only new ones get DNS names.",
            "设置 `serviceName: {service}`。该字段不可修改：用 `--cascade=orphan` 删除 StatefulSet（保留其 Pod），重新创建，再重启各 \
             Pod：只有新建的 Pod 才有 DNS 名称。",
            service = service_name
        ))
        .run(
            command!("kubectl get sts{of} {name} -o jsonpath='{{.spec.serviceName}}'", of = namespace_flag(&set.id), name)
                .step(phrase!("the current serviceName", "它指定了哪个 Service")),
        )
        .proof(
            Proof::new(place, phrase!("serviceName of the StatefulSet", "StatefulSet 的 serviceName"))
                .and(proof, phrase!("the headless Service of its pods", "其 Pod 的 headless Service")),
        ),
    )
}
