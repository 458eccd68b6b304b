//! An egress rule names the cluster IP of a Service, which is usually replaced by the address of an endpoint before policies apply.
//! Source: kubernetes.io, "Network Policies", on `ipBlock`.

use std::collections::BTreeMap;

use porthole_model::graph::{Direction, Policies};
use porthole_model::spec::Node;

use crate::families::wiring::{is_unchosen, is_working};
use crate::prelude::*;
use crate::texts::rules_netpol_service_address as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get networkpolicies,services -o yaml",
    depth: Depth::Cause,
    site: &[Site::Network],
    check: findings,
    ..Rule::DEFAULT
};

/// The Service `kubernetes` has the first address of the Service range. These are the defaults of kubeadm, k3s, EKS (two), OpenShift,
/// Kubespray, `MicroK8s` and GKE. The AKS default, 10.0.0.1, is left out because it is often a router.
const API_ADDRESSES: [&str; 8] =
    ["10.96.0.1", "10.43.0.1", "10.100.0.1", "172.20.0.1", "172.30.0.1", "10.233.0.1", "10.152.183.1", "34.118.224.1"];

/// Each Service with the field that shows its cluster IP.
type Services<'a> = BTreeMap<&'a str, (&'a Spec, &'a Node)>;

fn findings(input: &Input<'_>) -> Vec<Candidate> {
    let fields = input.graph.of_kind("Service").iter().filter_map(|it| Some((it, it.root.at("spec.clusterIP")?)));
    let services: Services<'_> = fields.filter_map(|(service, field)| Some((field.text()?, (service, field)))).collect();
    let policies = Policies::all(input).filter(|it| Direction::Egress.declared_in(it).is_some() && !is_unchosen(input, it));
    policies.filter_map(|it| finding(input, &services, it)).collect()
}

/// The `cidr` field and the address of a peer that is one cluster IP.
fn cluster_ip<'a>(services: &Services<'_>, peer: &'a Node) -> Option<(&'a Node, &'a str)> {
    let cidr = peer.at("ipBlock.cidr")?;
    let address = cidr.text()?.strip_suffix("/32").or(cidr.text()?.strip_suffix("/128"))?;
    (services.contains_key(address) || API_ADDRESSES.contains(&address)).then_some((cidr, address))
}

/// A node-local DNS cache answers on the cluster IP itself, so rules for DNS may name it.
fn is_for_dns(rule: &Node) -> bool {
    let ports = rule.select("ports.*.port");
    !ports.is_empty() && ports.iter().all(|it| it.text() == Some("53"))
}

fn finding(cluster: &Cluster, services: &Services<'_>, policy: &Spec) -> Option<Candidate> {
    let mut rules = Direction::Egress.rules(policy);
    rules.retain(|it| !is_for_dns(it));
    let peers: Vec<&Node> = rules.iter().flat_map(|it| it.select("to.*")).collect();
    let (cidr, address) = peers.iter().find_map(|it| cluster_ip(services, it))?;
    let pasted = services.get(address).copied();
    // Portable policies name both the cluster IP and the endpoints. Those of the API server are not pods.
    let has_pods = pasted.is_some_and(|(service, _)| service.name() != "kubernetes");
    let may_be_endpoint = |peer: &&Node| if peer.get("ipBlock").is_some() { cluster_ip(services, peer).is_none() } else { has_pods };
    if peers.iter().any(may_be_endpoint) || rules.iter().any(|it| it.select("to.*").is_empty()) {
        return None;
    }
    let service = pasted.map_or_else(|| ObjectRef::namespaced(Kind::Service, "default", "kubernetes"), |(it, _)| it.id.clone());
    let workloads = cluster.graph.selected_workloads(cluster, &policy.id);
    let works = !workloads.is_empty() && workloads.iter().all(|it| is_working(cluster, it));
    let mut proof = Proof::new(cidr.span, say!(note_policy_allows));
    if let Some((_, field)) = pasted {
        proof = proof.and(field.span, say!(note_cluster_ip));
    }
    let whose = if pasted.is_some() { say!(cluster_ip_service, name = service.name) } else { say!(usually_cluster_ip) };
    let title = say!(title, policy = policy.name(), address, whose);
    let fix = if has_pods { say!(fix_replace_ipblock) } else { say!(fix_allow_api) };
    let finding = Candidate::with_severity(if works { Severity::Info } else { Severity::Warning }, title)
        .likely()
        .about(&policy.id)
        .also(pasted.map(|(it, _)| it.id.clone()).into_iter().collect())
        .why(say!(why))
        .fix(fix)
        .run(
            command!(
                "kubectl get endpointslices{of} -l kubernetes.io/service-name={name}",
                of = namespace_flag(&service),
                name = service.name
            )
            .suggest(say!(shows)),
        )
        .proof(proof);
    Some(finding)
}
