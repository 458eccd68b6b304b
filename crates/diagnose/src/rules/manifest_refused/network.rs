//! Fields of a Service, a route or a `NetworkPolicy` that depend on each other.

use porthole_model::spec::{Content, Node};

use super::fault::{Fault, given, lacks, shown};
use super::scope::GATEWAY_API;
use super::scope::Scope::Of;
use crate::prelude::*;
use crate::texts::rules_manifest_refused_network as texts;

pub(super) fn faults(spec: &Spec) -> Vec<Fault> {
    let mut faults = Vec::new();
    for service in Of("Service").select(spec, "spec") {
        faults.extend([no_ports(spec, service), unnamed_port(service), wrong_type(spec, service)].into_iter().flatten());
    }
    faults.extend(Of("Ingress").select(spec, "spec.rules.*.http.paths.*").into_iter().filter_map(|it| relative_path(spec, it)));
    faults.extend(Of("NetworkPolicy").select(spec, "spec.ingress|egress.*.ports.*").into_iter().filter_map(end_port));
    if spec.group() == GATEWAY_API {
        let routes = Of("HTTPRoute GRPCRoute TCPRoute TLSRoute UDPRoute");
        faults.extend(routes.select(spec, "spec.rules.*.backendRefs.*").into_iter().filter_map(backend_without_port));
    }
    faults
}

/// A Service with neither selector nor ports is usually a patch.
fn no_ports(spec: &Spec, service: &Node) -> Option<Fault> {
    let is_exempt = spec.is_headless() || spec.is_external_name() || service.select("type|clusterIP").iter().any(|it| it.has_placeholder());
    (!is_exempt && service.get("selector").is_some() && lacks(service, "ports") && spec.root.get("ports").is_none())
        .then(|| Fault::missing(service, "spec", "ports"))
}

fn unnamed_port(service: &Node) -> Option<Fault> {
    // An item without `port` is a stray dash, which is reported as a missing field.
    let ports: Vec<&Node> = service.select("ports.*").into_iter().filter(|it| it.get("port").is_some()).collect();
    let unnamed = ports.iter().find(|it| lacks(it, "name")).filter(|_| ports.len() > 1)?.get("port")?;
    Some(Fault::new(unnamed, say!(several_ports_port, port = shown(unnamed)), say!(why_every_port), say!(fix_give_each)))
}

fn wrong_type(spec: &Spec, service: &Node) -> Option<Fault> {
    match service.text_at("type").unwrap_or("ClusterIP") {
        "ClusterIP" => {
            let node_port = service.select("ports.*.nodePort").into_iter().find(|it| it.int().is_some_and(|port| port != 0));
            let policy = given(service, "externalTrafficPolicy").filter(|_| given(service, "externalIPs").is_none());
            let field = node_port.or(policy)?;
            let title = say!(title_set_but, field = field.key);
            Some(Fault { title, ..Fault::needs(field, service, "type", "NodePort/LoadBalancer") })
        }
        "NodePort" | "LoadBalancer" if spec.is_headless() => {
            let title = say!(title_clusterip_none);
            let reason = say!(why_only_service);
            Some(Fault { title, reason, ..Fault::needs(service.get("clusterIP")?, service, "type", "ClusterIP") })
        }
        "ExternalName" => lacks(service, "externalName").then(|| Fault::missing(service, "spec", "externalName")),
        _ => None,
    }
}

fn relative_path(spec: &Spec, item: &Node) -> Option<Fault> {
    let Some(field) = given(item, "path") else {
        let is_required = matches!(item.text_at("pathType"), Some("Prefix" | "Exact"));
        return (is_required && lacks(item, "path")).then(|| Fault::missing(item, "http.paths", "path"));
    };
    let path = field.literal().filter(|it| !it.starts_with('/'))?;
    let fault = Fault::new(field, say!(path_not_start, path = shown(field)), say!(why_ingress_path), say!(fix_start_path));
    let is_plain = path.starts_with(char::is_alphanumeric);
    Some(fault.with_edit(Edit::set(spec, field, &format!("/{path}")).filter(|_| is_plain)))
}

fn end_port(item: &Node) -> Option<Fault> {
    let (end, start) = (item.get("endPort")?, item.get("port"));
    let is_wrong = match start {
        Some(start) if matches!(start.content, Content::Plain(_)) => start.int()? > end.int()?,
        Some(named) => named.literal().is_some() && named.int().is_none(),
        None => lacks(item, "port"),
    };
    is_wrong
        .then(|| Fault::new(end, say!(port_endport_not, end = shown(end)), say!(why_endport_requires), say!(fix_set_port)).against(start))
}

/// Source: kubernetes-sigs/gateway-api, `BackendObjectReference`: "Must have port for Service reference".
fn backend_without_port(backend: &Node) -> Option<Fault> {
    let is_service = given(backend, "group").is_none() && backend.text_at("kind").is_none_or(|it| it == "Service");
    (is_service && lacks(backend, "port")).then(|| Fault::missing(backend, "backendRef", "port"))
}
