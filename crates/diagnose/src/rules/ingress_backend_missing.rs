//! An Ingress or a route of the Gateway API points to a Service that does not exist.

use std::collections::BTreeSet;

use porthole_base::span::Span;
use porthole_model::graph::{Break, Reference, Relation};

use crate::families::broken_names::misnamed;
use crate::families::wiring::described;
use crate::prelude::*;
use crate::texts::rules_ingress_backend_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl describe ingress …",
    depth: Depth::Cause,
    phases: &[Phase::Expose],
    site: &[Site::Entry, Site::Service],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let routes = input.graph.references().iter().filter(|it| it.relation == Relation::Routes);
    let mut found: Vec<Candidate> = routes.filter_map(|reference| of_reference(input, reference)).collect();
    found.dedup_by(|a, b| a.subject == b.subject);
    let known: BTreeSet<ObjectRef> = found.iter().map(|it| it.subject.clone()).collect();
    for route in input.others.values().filter(|it| !known.contains(&it.id)) {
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
    for seen in ingress.values() {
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
    let (path, seen) = route.below("status").find(|(path, seen)| path.ends_with(".reason") && seen.value == "BackendNotFound")?;
    let message = route.at(["status.", path.strip_suffix("reason")?, "message"].concat().as_str())?;
    let named = message.value.split('"').nth(1).map(|it| it.rsplit('/').next().unwrap_or(it));
    let listed =
        || route.below("spec").find_map(|(path, it)| path.rsplit_once(".backendRefs")?.1.strip_suffix(".name").map(|_| it.value.as_str()));
    Some((named.or_else(listed)?, seen.span))
}

fn of_reference(cluster: &Cluster, reference: &Reference) -> Option<Candidate> {
    let route = cluster.graph.spec(&reference.from)?;
    // Other rules report a webhook or an APIService without its Service, together with what fails because of it.
    let has_own_rule = route.id.kind.namespaced() == Some(false) && matches!(reference.broken(), Some(Break::Missing(_)));
    let it = misnamed(cluster, route, reference).filter(|_| !has_own_rule && reference.wanted.name != IMPLICIT_BACKEND)?;
    let title = say!(title_points, route = described(&route.id), target = described(&reference.wanted), but = it.but);
    Some(draft(title, &route.id).confidence(it.confidence).also(it.also).fix(it.fix).proof(it.proof))
}

fn of_report(route: &Other, (service, span): (&str, Span)) -> Candidate {
    let title = say!(title_points_service, route = described(&route.id), service);
    draft(title, &route.id).fix(say!(fix, service)).proof(Proof::new(span, say!(note)))
}

fn draft(title: Wording, route: &ObjectRef) -> Draft {
    Candidate::warning(title)
        .about(route)
        // Source: gateway-api `HTTPRouteRule.backendRefs` for 500.
        .why(say!(why))
        .run(command!("kubectl get svc{of}", of = namespace_flag(route)).suggest(say!(shows)))
}
