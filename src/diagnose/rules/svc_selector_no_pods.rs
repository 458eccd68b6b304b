//! The selector of a Service matches no pod: all pods of its namespace are shown with their labels, or an evident target is left unused.

use crate::diagnose::families::selection::mismatch;
use crate::diagnose::families::wiring::is_unchosen;
use crate::diagnose::rule::prelude::*;
use crate::model::health::Health;
use crate::model::query::services::scaled_to_zero;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Service selects no pods.", "Service 的选择算符没有匹配到任何 Pod。"),
    needs: "manifests; kubectl get svc,pods -o yaml; kubectl get pods --show-labels",
    check: |cluster| cluster.graph.of_kind("Service").iter().filter_map(|service| finding(cluster, service)).collect(),
    explains: &[
        Link { effect: "svc-no-endpoints", because: SAME },
        Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
        Link { effect: "webhook-backend-down", because: crate::diagnose::families::webhook::link_service },
    ],
    ..Rule::DEFAULT
};

const SAME: Because = |_, cause, effect| {
    (effect.subject == cause.subject).then(|| phrase!("a Service that selects nothing has no endpoints", "选不到 Pod 的 Service 没有端点"))
};

fn finding(cluster: &Cluster, service: &Spec) -> Option<Finding> {
    let it = mismatch(cluster, service, cluster.graph.selection(&service.id)?)?;
    let other = cluster.others.get(&service.id)?;
    let endpoints = ObjectRef { kind: Kind::Endpoints, ..service.id.clone() };
    let has_endpoints =
        cluster.health(&endpoints) == Health::Healthy || other.field(&["Endpoints"]).is_some() && cluster.no_endpoints(other).is_none();
    if has_endpoints || it.target.is_none() && scaled_to_zero(cluster, other) {
        return None;
    }
    // Support bundles leave pods out, which `cluster-info dump` does not.
    let is_leftover =
        is_unchosen(cluster, service) && cluster.scope.dumps.is_empty() && (it.target.is_none() || it.confidence < Confidence::Certain);
    let (name, of) = (service.name(), namespace_flag(&service.id));
    let title = phrase!(
        "Service {name} matches no pods: it selects {wanted}, but {but}",
        "Service {name} 没有选中任何 Pod：它选择 {wanted}；{but}",
        name = name,
        wanted = it.wanted,
        but = it.but
    );
    Some(
        Finding::with_severity(if is_leftover { Severity::Info } else { Severity::Warning }, title)
            .confidence(it.confidence)
            .about(&service.id)
            .also(it.target.into_iter().collect())
            .why(phrase!(
                "A Service sends traffic only to pods in its own namespace that have every label in its selector. With no such pods \
                it has no endpoints, and clients get \"connection refused\".",
                "Service 只把流量发给同一命名空间中带有选择算符全部标签的 Pod。没有这样的 Pod 就没有端点，客户端会得到 \"connection refused\"。"
            ))
            .fix(phrase!(
                "Make the selector match the pod template's labels, in the same namespace.",
                "让选择算符与同一命名空间中 Pod 模板的标签一致。"
            ))
            .run(command!("kubectl get pods{of} --show-labels", of).step(phrase!("the pod labels", "Pod 实际的标签")))
            .run(
                command!("kubectl get svc{of} {name} -o jsonpath='{{.spec.selector}}'", of, name)
                    .step(phrase!("the Service's selector", "Service 的选择算符")),
            )
            .proof(it.proof),
    )
}
