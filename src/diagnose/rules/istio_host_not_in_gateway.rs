//! An Istio Gateway does not serve the hosts of a `VirtualService`, or cannot find its certificate.
//! Source: istio.io, reference of `Gateway`, `Server.hosts`.

mod credential;

use crate::base::strings::truncate;
use crate::diagnose::families::wiring::is_unchosen;
use crate::diagnose::rule::prelude::*;
use crate::model::graph::Relation;
use crate::model::query::pods::list_names;
use crate::model::spec::{Node, may_be_same_namespace};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "An Istio Gateway does not serve a VirtualService's hosts, or cannot find its certificate.",
        "Istio Gateway 不服务 VirtualService 的主机，或找不到其证书。"
    ),
    needs: "kubectl get gateways.networking.istio.io,virtualservices -A -o yaml",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let routes = cluster.graph.of_kind("VirtualService").iter().filter(|it| it.is_complete() && !is_unchosen(cluster, it));
    routes.filter_map(|route| finding(cluster, route)).chain(credential::findings(cluster)).collect()
}

/// Whether a Gateway is Istio's own, and fully shown.
fn is_istio(gateway: &Spec) -> bool {
    gateway.group() == "networking.istio.io" && gateway.is_complete()
}

fn show(gateway: &Spec, purpose: Phrase) -> Step {
    command!("kubectl get gateways.networking.istio.io{of} {name} -o yaml", of = namespace_flag(&gateway.id), name = gateway.name())
        .step(purpose)
}

fn finding(cluster: &Cluster, route: &Spec) -> Option<Finding> {
    let hosts = route.root.at("spec.hosts").filter(|it| !it.has_placeholder())?.children();
    let links: Vec<_> = cluster.graph.links_from(&route.id).iter().filter(|it| it.relation == Relation::Attaches).collect();
    let gateways = links.iter().filter_map(|it| cluster.graph.spec(it.targets.first()?));
    let refusing: Vec<&Spec> = gateways.filter(|it| is_istio(it) && refuses(it, route, hosts)).collect();
    let gateway = *refusing.first()?;
    let served = gateway.root.select("spec.servers.*.hosts.*");
    let proof = Proof::new(hosts.first()?.span, phrase!("the VirtualService's host", "VirtualService 的主机"))
        .and(served.first()?.span, phrase!("a host that the Gateway serves", "Gateway 服务的主机"));
    let title = phrase!(
        "VirtualService {route} is for {hosts}, but Gateway {gateway} serves only {served}",
        "VirtualService {route} 的主机是 {hosts}，但 Gateway {gateway} 只服务 {served}",
        route = route.name(),
        hosts = truncate(&list_names(hosts.iter().filter_map(Node::text)), 80),
        gateway = gateway.name(),
        served = truncate(&list_names(served.iter().filter_map(|it| it.text())), 80)
    );
    // Another of its Gateways may serve the hosts.
    let severity = if refusing.len() == links.len() { Severity::Warning } else { Severity::Info };
    Some(
        Finding::with_severity(severity, title)
            .about(&route.id)
            .also(vec![gateway.id.clone()])
            .why(phrase!(
                "A VirtualService applies to a Gateway only for hosts that both list, and the `namespace/host` form also \
                restricts the namespace. The Gateway ignores these routes, so requests get a 404 or fail to connect.",
                "Gateway 只对双方都列出的主机使用 VirtualService，`namespace/host` 还会限定其命名空间。这个 Gateway 会忽略这些路由，请求会得到 404 或无法连接。"
            ))
            .fix(phrase!(
                "Add the host to one of the Gateway's servers, or correct `hosts` in the VirtualService.",
                "把该主机添加到 Gateway 的某个 server 中，或更正 VirtualService 的 `hosts`。"
            ))
            .run(show(gateway, phrase!("the hosts listed in the Gateway's servers", "各 server 的主机")))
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
