//! An Ingress or a route of the Gateway API points to a Service that does not exist.

use std::collections::BTreeSet;

use crate::base::span::Span;
use crate::diagnose::families::broken_names::misnamed;
use crate::diagnose::families::wiring::described;
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{Break, Link as Reference, Relation};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An Ingress points to a Service that does not exist.", "Ingress 指向不存在的 Service。"),
    needs: "manifests; kubectl describe ingress …",
    check,
    explains: &[Link { effect: "ingress-no-address", because: crate::diagnose::families::service_links::link_same_ingress }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let routes = cluster.graph.links().iter().filter(|it| it.relation == Relation::Routes);
    let mut found: Vec<Finding> = routes.filter_map(|link| of_link(cluster, link)).collect();
    found.dedup_by(|a, b| a.subject == b.subject);
    let known: BTreeSet<ObjectRef> = found.iter().map(|it| it.subject.clone()).collect();
    for route in cluster.others.values().filter(|it| !known.contains(&it.id)) {
        let reported = match route.id.kind {
            Kind::Ingress => missing(route),
            Kind::Other(_) => unresolved(route),
            _ => None,
        };
        found.extend(reported.map(|it| of_report(route, it)));
    }
    found
}

/// kubectl before 1.22 looks up this Service for an Ingress without a default backend; its absence means nothing.
/// Source: kubectl's describe.go, `describeIngressV1beta1`.
const IMPLICIT_BACKEND: &str = "default-http-backend";

/// The port of a backend that is no Service, but an action in the annotations. Source: aws-load-balancer-controller, `enhanced_backend_builder.go`.
const ACTION: &str = "use-annotation";

/// The missing Service and its line, where a description names it as missing.
fn missing(ingress: &Other) -> Option<(&str, Span)> {
    for seen in ingress.fields.values() {
        let quoted = ["<error: services \"", "<error: endpoints \""].iter().find_map(|begin| seen.value.split_once(begin));
        if let Some((name, rest)) = quoted.and_then(|(_, rest)| rest.split_once('"'))
            && rest.starts_with(" not found")
            && name != IMPLICIT_BACKEND
            && !seen.value.contains([name, ":", ACTION].concat().as_str())
        {
            return Some((name, seen.span));
        }
    }
    None
}

/// The same for a route of the Gateway API, as its controller reports it. Source: gateway-api, `RouteReasonBackendNotFound`.
fn unresolved(route: &Other) -> Option<(&str, Span)> {
    let (path, seen) = route.fields.iter().find(|(path, seen)| path.ends_with(".reason") && seen.value == "BackendNotFound")?;
    let message = route.fields.get([path.strip_suffix("reason")?, "message"].concat().as_str())?;
    let named = message.value.split('"').nth(1).map(|it| it.rsplit('/').next().unwrap_or(it));
    let listed =
        || route.fields.iter().find_map(|(path, it)| path.rsplit_once(".backendRefs")?.1.strip_suffix(".name").map(|_| it.value.as_str()));
    Some((named.or_else(listed)?, seen.span))
}

fn of_link(cluster: &Cluster, link: &Reference) -> Option<Finding> {
    let route = cluster.graph.spec(&link.from)?;
    // Other rules report a webhook or an APIService without its Service, together with what fails because of it.
    let has_own_rule = route.id.kind.namespaced() == Some(false) && matches!(link.broken(), Some(Break::Missing(_)));
    let it = misnamed(cluster, route, link).filter(|_| !has_own_rule && link.wanted.name != IMPLICIT_BACKEND)?;
    let title = phrase!(
        "{route} points to {target}, {but}",
        "{route} 指向 {target}，{but}",
        route = described(&route.id),
        target = described(&link.wanted),
        but = it.but
    );
    Some(draft(title, &route.id).confidence(it.confidence).also(it.also).fix(it.fix).proof(it.proof))
}

fn of_report(route: &Other, (service, span): (&str, Span)) -> Finding {
    let title = phrase!(
        "{route} points to Service {service}, which does not exist",
        "{route} 指向不存在的 Service {service}",
        route = described(&route.id),
        service = service
    );
    draft(title, &route.id)
        .fix(phrase!(
            "Correct the name, or create {service} in the same namespace.",
            "更正名称，或在同一命名空间创建 {service}。",
            service = service
        ))
        .proof(Proof::new(span, phrase!("the backend Service", "它指向的 Service")))
}

fn draft(title: Phrase, route: &ObjectRef) -> Draft {
    Finding::warning(title)
        .about(route)
        // Source: gateway-api `HTTPRouteRule.backendRefs` for 500.
        .why(phrase!(
            "These requests have no backend and fail with 503, 500 or 404. The Service must be in the same namespace, unless a \
            Gateway API ReferenceGrant allows otherwise.",
            "这些请求没有后端，会得到错误响应：503、500 或 404。Service 必须在同一命名空间中，除非 Gateway API 的 \
            ReferenceGrant 允许跨命名空间。"
        ))
        .run(command!("kubectl get svc{of}", of = namespace_flag(route)).step(phrase!("the existing Services", "现有的 Service")))
}
