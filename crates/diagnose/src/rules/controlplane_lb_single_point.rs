//! There are several API servers, but kubectl uses the address of one node.

use crate::prelude::*;
use crate::texts::rules_controlplane_lb_single_point as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl cluster-info; kubectl get nodes -o wide",
    depth: Depth::Cause,
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let Some(endpoint) = input.endpoints.first().filter(|_| input.topology.control_plane.len() > 1) else { return Vec::new() };
    let host = endpoint.value.host.as_str();
    let at_host = |node: &&porthole_model::node::Node| node.id.name == host || node.internal_ip.as_ref().is_some_and(|ip| ip.value == host);
    let Some(node) = input.nodes.values().find(at_host) else { return Vec::new() };
    let name = node.id.name.as_str();
    let at = node.internal_ip.as_ref().map(|ip| ip.span).or(node.sightings.first().copied()).unwrap_or_default();
    vec![
        Candidate::info(say!(title, host, name))
            .also(vec![node.id.clone()])
            .why(say!(why, n = input.topology.control_plane.len(), name))
            .fix(say!(fix))
            .run(command!("kubectl config view --minify -o jsonpath='{{.clusters[0].cluster.server}}'").suggest(say!(shows)))
            .proof(Proof::new(endpoint.span, say!(note_address_use)).and(at, say!(note_node_address))),
    ]
}
