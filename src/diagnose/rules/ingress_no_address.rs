//! An Ingress has no address: no controller serves it, or its controller fails.

use crate::base::span::Seen;
use crate::diagnose::families::termination::shorten_message;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::services::on_cloud;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("No controller has assigned an address to an Ingress.", "Ingress 没有得到控制器分配的地址。"),
    needs: "kubectl get ingress -A; kubectl describe ingress …",
    check,
    ..Rule::DEFAULT
};

/// A controller writes the address within seconds, a cloud within minutes.
const GRACE_SECS: i64 = 600;

fn check(cluster: &Cluster) -> Vec<Finding> {
    let controllers = cluster.pods_of(Role::Ingress).chain(cluster.pods_of(Role::Mesh));
    let ready: Vec<bool> = controllers.map(|pod| pod.is_ready() == Some(true)).collect();
    // Other rules report a controller that is absent or fails.
    if ready.is_empty() && cluster.scope.covers_all(&Kind::Pod) && !on_cloud(cluster) || !ready.is_empty() && !ready.contains(&true) {
        return Vec::new();
    }
    cluster.others_of(&Kind::Ingress).filter_map(|it| finding(cluster, it, !ready.is_empty())).collect()
}

fn finding(cluster: &Cluster, it: &Other, runs: bool) -> Option<Finding> {
    // The Ingress of config.openshift.io holds cluster settings. A bundle may store it without its API group.
    if it.fields.contains_key("spec.domain") {
        return None;
    }
    let is_none = |it: &&Seen<String>| matches!(it.value.as_str(), "" | "<none>");
    let has_status = it.fields.keys().any(|path| path.starts_with("status.loadBalancer.ingress"));
    let line = match it.field(&["ADDRESS", "Address"]) {
        Some(cell) => Some(cell).filter(is_none)?.span,
        // An API object omits the empty address. A manifest has no creation time.
        None => *it.sightings.first().filter(|_| !has_status && it.fields.contains_key("metadata.creationTimestamp"))?,
    };
    if cluster.age_of(it).is_some_and(|it| it < GRACE_SECS) {
        return None;
    }
    let refused = cluster.events_about(&it.id).filter(|it| it.kind == "Warning").min_by_key(|it| it.age_secs);
    let class = it.field(&["CLASS", "Ingress Class", "spec.ingressClassName", "metadata.annotations.kubernetes.io/ingress.class"]);
    let unclassed = class.as_ref().map_or_else(|| it.fields.contains_key("metadata.name"), is_none);
    // A running controller can be set to write no addresses; one that wrote events serves the Ingress.
    if refused.is_none() && (runs && !unclassed || cluster.events_about(&it.id).next().is_some()) {
        return None;
    }
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let mut evidence = Proof::new(line, phrase!("no address", "它没有地址"));
    let (confidence, why, fix) = if let Some(event) = refused {
        evidence = evidence.and(event.span, phrase!("the controller's event", "控制器的事件"));
        (
            Confidence::Certain,
            phrase!(
                "The ingress controller reports an error: {message}",
                "控制器报告错误：{message}",
                message = shorten_message(&event.message)
            ),
            phrase!("Fix the error in the event. The controller retries automatically.", "修复事件中的错误；控制器会自动重试。"),
        )
    } else {
        (
            Confidence::Possible,
            phrase!(
                "A controller normally publishes its address on every Ingress it serves. Either no controller is running, none \
                serves this class, or the Ingress sets no class and there is no default.",
                "控制器通常会把地址写入它处理的每个 Ingress。这里没有地址：没有控制器在运行，没有控制器处理该类，或没有指定类而又没有默\
                 认的 IngressClass。"
            ),
            phrase!("Set `ingressClassName` to the class of a running controller.", "把 `ingressClassName` 设为某个正在运行的控制器的类。"),
        )
    };
    Some(
        Finding::warning(phrase!("Ingress {name} has no address", "Ingress {name} 没有地址", name = name))
            .confidence(confidence)
            .about(&it.id)
            .why(why)
            .fix(fix)
            .run(
                command!("kubectl describe ingressclass")
                    .step(phrase!("the IngressClasses; an annotation marks the default", "现有的类；注解标明哪个是默认")),
            )
            .run(
                command!("kubectl describe ingress{of} {name}", of, name)
                    .step(phrase!("the Ingress's class and the controller's events", "它的类与控制器的事件")),
            )
            .proof(evidence),
    )
}
