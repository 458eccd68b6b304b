//! The workload that a Service selects is scaled to zero.

use crate::diagnose::rule::prelude::*;
use crate::model::query::services::{is_external_name, is_zero, matches, pods_beside, selector, selects_workload, workloads_beside};
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Service selects a workload that is scaled to zero.", "Service 指向的工作负载被缩容到了 0。"),
    needs: "kubectl get svc,deploy,sts -o wide",
    check,
    explains: &[
        Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
        Link { effect: "webhook-backend-down", because: crate::diagnose::families::webhook::link_service },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let kinds = [Kind::Deployment, Kind::ReplicationController, Kind::StatefulSet];
    let stopped: Vec<&Other> = kinds.iter().flat_map(|kind| cluster.others_of(kind)).filter(|it| is_zero(it)).collect();
    cluster.others_of(&Kind::Service).filter_map(|service| finding(cluster, service, &stopped)).collect()
}

fn finding(cluster: &Cluster, service: &Other, stopped: &[&Other]) -> Option<Finding> {
    let (pairs, span) = selector(service).filter(|(pairs, _)| !pairs.is_empty())?;
    let name = service.id.name.as_str();
    // Where the labels of a workload are not shown, a selector value that equals its name counts.
    let named = |it: &Other| pairs.iter().any(|(_, value)| *value == it.id.name);
    let is_selected = |it: &Other| selects_workload(&pairs, it);
    let zero =
        stopped.iter().copied().find(|it| it.id.namespace == service.id.namespace && is_selected(it).unwrap_or_else(|| named(it)))?;
    let workload = zero.id.name.as_str();
    // Other pods may serve it: the other half of a blue-green pair, a canary, a pod created by hand.
    let alike = |other: &str| other.starts_with(name) || other.starts_with(workload);
    let other = workloads_beside(cluster, service).any(|it| !is_zero(it) && is_selected(it).unwrap_or_else(|| alike(&it.id.name)));
    let pod = pods_beside(cluster, service).any(|pod| if pod.labels.is_empty() { alike(&workload_of(pod)) } else { matches(pod, &pairs) });
    let endpoints = cluster.others.get(&ObjectRef { kind: Kind::Endpoints, ..service.id.clone() });
    let shown = endpoints.and_then(|it| it.fields.get("ENDPOINTS")).or_else(|| service.fields.get("Endpoints"));
    let served = shown.is_some_and(|it| !matches!(it.value.as_str(), "" | "<none>"));
    // Knative scales idle revisions to zero and starts them at the next request.
    let knative = workload.ends_with("-deployment") && name.ends_with("-private");
    if other || pod || served || knative || is_external_name(service) {
        return None;
    }
    let proof = zero.field(&["READY", "DESIRED", "Replicas", "spec.replicas"])?.span;
    let of = namespace_flag(&service.id);
    let resource = zero.id.kind.name().to_ascii_lowercase();
    Some(
        Finding::warning(phrase!(
            "Service {name} has no pods: {workload} is scaled to 0",
            "Service {name} 没有可用的 Pod：{workload} 已缩容到 0",
            name = name,
            workload = workload
        ))
        .confidence(if is_selected(zero) == Some(true) { Confidence::Likely } else { Confidence::Possible })
        .about(&service.id)
        .also(vec![zero.id.clone()])
        .why(phrase!(
            "No other workload in the text matches the Service's selector, so clients get \"connection refused\". This is expected \
            if {workload} was stopped on purpose.",
            "文本中没有其他工作负载带有该 Service 选择的标签，访问它会得到 \"connection refused\"。如果是有意停止 {workload} 的，则属正\
             常。",
            workload = workload,
        ))
        // Source: kubernetes/enhancements 2021-scale-from-zero: an HPA can do so by default since 1.37.
        .fix(phrase!(
            "Find out what scaled the workload down. An autoscaler that scales to 0, such as KEDA, will also scale it back up. \
            Otherwise, if it should be running, run `kubectl scale {resource}{of} {workload} --replicas=1`.",
            "先确认是谁缩容的：能缩容到 0 的自动扩缩组件（如 KEDA）也会重新扩容。否则，如果它应当运行：`kubectl \
            scale {resource}{of} {workload} --replicas=1`。",
            resource = resource,
            of = of,
            workload = workload
        ))
        .run(
            command!("kubectl describe {resource}{of} {workload}", resource, of, workload)
                .step(phrase!("when it was scaled down", "何时被缩容")),
        )
        .run(
            command!("kubectl get {resource}{of} {workload} -o yaml --show-managed-fields", resource, of, workload)
                .step(phrase!("who set `replicas`", "是谁设置了 `replicas`")),
        )
        .proof(
            Proof::new(proof, phrase!("scaled to 0 replicas", "期望副本数为 0"))
                .and(span, phrase!("what the Service selects", "Service 的选择算符")),
        ),
    )
}
