//! An Ingress or a route of the Gateway API points to a Service that does not exist.

use crate::diagnose::rule::prelude::*;
use crate::span::Span;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An Ingress points to a Service that does not exist.", "Ingress 指向不存在的 Service。"),
    needs: "kubectl describe ingress …",
    check,
    explains: &[Link { effect: "ingress-no-address", because: crate::diagnose::services::link_same_ingress }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let ingresses = cluster.others_of(&Kind::Ingress).filter_map(|ingress| finding(ingress, missing(cluster, ingress)?));
    let routes = cluster.others.values().filter(|it| matches!(it.id.kind, Kind::Other(_)));
    ingresses.chain(routes.filter_map(|route| finding(route, unresolved(route)?))).collect()
}

/// kubectl before 1.22 looks up this Service for an Ingress without a default backend; its absence means nothing.
/// Source: kubectl's describe.go, `describeIngressV1beta1`.
const UNSAID: &str = "default-http-backend";

/// The port of a backend that is no Service, but an action in the annotations. Source: aws-load-balancer-controller, `enhanced_backend_builder.go`.
const ACTION: &str = "use-annotation";

/// The missing Service and its place in the text: a description names it as missing, an object is compared with the list of Services.
fn missing<'a>(cluster: &Cluster, ingress: &'a Other) -> Option<(&'a str, Span)> {
    for seen in ingress.fields.values() {
        let quoted = ["<error: services \"", "<error: endpoints \""].iter().find_map(|begin| seen.value.split_once(begin));
        if let Some((name, rest)) = quoted.and_then(|(_, rest)| rest.split_once('"'))
            && rest.starts_with(" not found")
            && name != UNSAID
            && !seen.value.contains([name, ":", ACTION].concat().as_str())
        {
            return Some((name, seen.span));
        }
    }
    let namespace = ingress.id.namespace.as_deref()?;
    cluster.scope.covering(&Kind::Service, Some(namespace))?;
    let named = |path: &str| {
        path.ends_with(".backend.service.name") || path.ends_with(".backend.serviceName") || path == "spec.defaultBackend.service.name"
    };
    let absent = |name: &str| !cluster.others.contains_key(&ObjectRef::namespaced(Kind::Service, namespace, name));
    let port = |path: &str| {
        let of = path.strip_suffix(".name").map(|it| [it, ".port.name"].concat());
        let port = of.or_else(|| Some([path.strip_suffix("serviceName")?, "servicePort"].concat()))?;
        Some(ingress.fields.get(port.as_str())?.value.as_str())
    };
    let backend = |path: &str, name: &str| named(path) && port(path) != Some(ACTION) && absent(name);
    ingress.fields.iter().find(|(path, seen)| backend(path, &seen.value)).map(|(_, seen)| (seen.value.as_str(), seen.span))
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

fn finding(ingress: &Other, (service, span): (&str, Span)) -> Option<Finding> {
    let name = ingress.id.name.as_str();
    Some(
        Finding::warning(phrase!(
            "{kind} {name} points to Service {service}, which does not exist",
            "{kind} {name} 指向不存在的 Service {service}",
            kind = ingress.id.kind.name(),
            name = name,
            service = service
        ))
        .about(&ingress.id)
        // Source: gateway-api `HTTPRouteRule.backendRefs` for 500.
        .why(phrase!(
            "These requests have no backend and get an error: 503, 500 or 404. The Service must be in the same \
            namespace, unless a ReferenceGrant of the Gateway API allows another.",
            "这些请求没有后端，会得到错误响应：503、500 或 404。Service 必须在同一命名空间中，除非 Gateway API 的 \
            ReferenceGrant 允许跨命名空间。"
        ))
        .fix(phrase!(
            "Correct the name, or create {service} in the same namespace.",
            "更正名称，或在同一命名空间创建 {service}。",
            service = service
        ))
        .run(kubectl(format!("kubectl get svc{}", in_namespace(&ingress.id)), phrase!("the existing Services", "现有的 Service")))
        .proof(Proof::new(span, phrase!("the Service it points to", "它指向的 Service"))),
    )
}
