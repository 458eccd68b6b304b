//! An Istio Gateway does not serve the hosts of a `VirtualService`, or cannot find its certificate.
//! Source: istio.io, reference of `Gateway`, `Server.hosts`.

mod credential;

use porthole_base::strings::truncate;
use porthole_model::graph::Relation;
use porthole_model::query::pods::list_names;
use porthole_model::spec::{Node, may_be_same_namespace};

use crate::families::wiring::is_unchosen;
use crate::prelude::*;
use crate::texts::rules_istio_host_not_in_gateway as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get gateways.networking.istio.io,virtualservices -A -o yaml",
    depth: Depth::Cause,
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let routes = input.graph.of_kind("VirtualService").iter().filter(|it| it.is_complete() && !is_unchosen(input, it));
    routes.filter_map(|route| finding(input, route)).chain(credential::findings(input)).collect()
}

/// Whether a Gateway is Istio's own, and fully shown.
fn is_istio(gateway: &Spec) -> bool {
    gateway.group() == "networking.istio.io" && gateway.is_complete()
}

fn show(gateway: &Spec, purpose: Wording) -> Suggestion {
    command!("kubectl get gateways.networking.istio.io{of} {name} -o yaml", of = namespace_flag(&gateway.id), name = gateway.name())
        .suggest(purpose)
}

fn finding(cluster: &Cluster, route: &Spec) -> Option<Candidate> {
    let hosts = route.root.at("spec.hosts").filter(|it| !it.has_placeholder())?.children();
    let references: Vec<_> = cluster.graph.references_from(&route.id).iter().filter(|it| it.relation == Relation::Attaches).collect();
    let gateways = references.iter().filter_map(|it| cluster.graph.spec(it.targets.first()?));
    let refusing: Vec<&Spec> = gateways.filter(|it| is_istio(it) && refuses(it, route, hosts)).collect();
    let gateway = *refusing.first()?;
    let served = gateway.root.select("spec.servers.*.hosts.*");
    let proof = Proof::new(hosts.first()?.span, say!(note_virtualservice_host)).and(served.first()?.span, say!(note_host_gateway));
    let title = say!(
        title,
        route = route.name(),
        hosts = truncate(&list_names(hosts.iter().filter_map(Node::text)), 80),
        gateway = gateway.name(),
        served = truncate(&list_names(served.iter().filter_map(|it| it.text())), 80)
    );
    // Another of its Gateways may serve the hosts.
    let severity = if refusing.len() == references.len() { Severity::Warning } else { Severity::Info };
    Some(
        Candidate::with_severity(severity, title)
            .about(&route.id)
            .also(vec![gateway.id.clone()])
            .why(say!(why))
            .fix(say!(fix))
            .run(show(gateway, say!(hosts_listed_gateway)))
            .proof(proof),
    )
}

/// Whether the text shows that no server of a Gateway serves any of these hosts.
fn refuses(gateway: &Spec, route: &Spec, hosts: &[Node]) -> bool {
    let serves = |entry: &str| {
        let (namespace, pattern) = entry.split_once('/').unwrap_or(("*", entry));
        let namespace = if namespace == "." { gateway.namespace() } else { Some(namespace).filter(|it| *it != "*") };
        may_be_same_namespace(namespace, route.namespace()) && hosts.iter().filter_map(Node::text).any(|host| overlap(pattern, host))
    };
    let entries = gateway.root.select("spec.servers.*.hosts.*");
    !entries.is_empty() && !entries.iter().any(|it| it.literal().is_none_or(serves))
}

fn overlap(pattern: &str, host: &str) -> bool {
    let (pattern, host) = (pattern.to_ascii_lowercase(), host.to_ascii_lowercase());
    let covers = |wide: &str, narrow: &str| wide.strip_prefix('*').is_some_and(|suffix| narrow.ends_with(suffix));
    // A short name stands for the full name of a Service.
    let may_expand = !host.contains('.') && (pattern.contains(".svc.") || pattern.contains("cluster.local"));
    pattern == host || covers(&pattern, &host) || covers(&host, &pattern) || may_expand
}
