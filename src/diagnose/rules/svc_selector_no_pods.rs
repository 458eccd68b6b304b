//! The selector of a Service matches no pod, though all pods of its namespace are shown with their labels.

use crate::diagnose::rule::prelude::*;
use crate::diagnose::services::{is_external_name, matches, pods_beside, scaled_to_zero, selector};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Service selects no pod.", "Service 的选择算符没有匹配到任何 Pod。"),
    needs: "kubectl get svc,pods -o yaml; kubectl get pods --show-labels",
    check: |cluster| cluster.others_of(&Kind::Service).filter_map(|service| finding(cluster, service)).collect(),
    explains: &[
        Link { effect: "svc-no-endpoints", because: SAME },
        Link { effect: "log-refused-joined", because: crate::diagnose::services::link_called_service },
        Link { effect: "webhook-backend-down", because: crate::diagnose::families::webhook::link_service },
    ],
    ..Rule::DEFAULT
};

const SAME: Because = |_, cause, effect| {
    (effect.subject == cause.subject).then(|| phrase!("a Service that selects nothing has no endpoints", "选不到 Pod 的 Service 没有端点"))
};

fn finding(cluster: &Cluster, service: &Other) -> Option<Finding> {
    let namespace = service.id.namespace.as_deref();
    let (selector, span) = selector(service)?;
    let pods: Vec<&Pod> = pods_beside(cluster, service).collect();
    let listed = namespace.is_some() && cluster.scope.covering(&Kind::Pod, namespace).is_some();
    // The labels of every pod must be known.
    let known = !pods.is_empty() && pods.iter().all(|pod| !pod.labels.is_empty());
    let none = listed && known && !selector.is_empty() && !pods.iter().any(|pod| matches(pod, &selector));
    if !none || is_external_name(service) || scaled_to_zero(cluster, service) {
        return None;
    }
    let name = service.id.name.as_str();
    let wanted = selector.iter().map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(",");
    let mut evidence = Proof::new(span, phrase!("its selector", "它的选择算符"));
    // The closest match: a pod with the same key, and another label of the selector or a similar name.
    let nearest = pods.iter().find_map(|pod| {
        let (key, _) = selector.iter().find(|(key, _)| pod.labels.contains_key(*key))?;
        let close = pod.id.name.starts_with(name) || selector.iter().any(|(key, value)| pod.labels.get(*key).is_some_and(|it| it == value));
        close.then(|| Some((*pod, format!("{key}={}", pod.labels.get(*key)?))))?
    });
    let why = match &nearest {
        Some((pod, label)) => {
            evidence = evidence.and(pod.sightings.last().copied().unwrap_or_default(), phrase!("the closest match", "最接近的 Pod"));
            phrase!(
                "It selects {wanted}, and no pod in the namespace has these labels. The closest match, {pod}, has \
                {label}.",
                "它选择 {wanted}，而该命名空间中没有 Pod 带有这些标签；最接近的 {pod} 带有 {label}。",
                wanted = wanted,
                pod = pod.id.name,
                label = label
            )
        }
        None => phrase!(
            "It selects {wanted}, and no pod in the namespace has these labels.",
            "它选择 {wanted}，而该命名空间中没有 Pod 带有这些标签。",
            wanted = wanted
        ),
    };
    Some(
        Finding::warning(phrase!("Service {name} selects no pod", "Service {name} 没有选中任何 Pod", name = name))
            .about(&service.id)
            .also(nearest.iter().map(|(pod, _)| pod.id.clone()).collect())
            .why(why)
            .fix(phrase!(
                "Make the selector match the labels of the pod template. Until then, clients of the Service get \
                \"connection refused\".",
                "让选择算符与 Pod 模板的标签一致。在此之前，访问该 Service 会得到 \"connection refused\"。"
            ))
            .run(kubectl(
                format!("kubectl get pods{} --show-labels", in_namespace(&service.id)),
                phrase!("the labels of the pods", "Pod 实际的标签"),
            ))
            .run(kubectl(
                format!("kubectl get svc{} {name} -o jsonpath='{{.spec.selector}}'", in_namespace(&service.id)),
                phrase!("the selector of the Service", "Service 的选择算符"),
            ))
            .proof(evidence),
    )
}
