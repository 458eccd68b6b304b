//! Agents of two network plugins run side by side.

use porthole_model::component::Role;
use porthole_model::object_ref::NODE;
use porthole_model::products;
use porthole_model::query::pods::{pod_line, pods_of};

use crate::prelude::*;
use crate::texts::rules_cni_several as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get pods -A", depth: Depth::Cause, site: &[Site::Network], check, ..Rule::DEFAULT };

/// Each of these can give pods their addresses. A cloud's own plugin often runs beside one of them, which then only enforces policies.
const WHOLE: [&str; 8] = ["flannel", "weave-net", "calico", "canal", "cilium", "antrea", "kube-router", "kube-ovn"];

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let product = |pod: &Pod| pod.component.as_ref().map_or_default(|it| it.product.clone());
    let agents = || pods_of(input, Role::Cni).filter(|pod| WHOLE.contains(&product(pod).as_str()));
    let Some(first) = agents().next() else { return Vec::new() };
    let Some(second) = agents().find(|pod| product(pod) != product(first)) else { return Vec::new() };
    let (one, other) = (product(first), product(second));
    let (one, other) = (products::name(&one), products::name(&other));
    let node = first.node.as_ref().map_or(NODE, |it| it.value.as_str());
    vec![
        Candidate::warning(say!(title, one, other))
            // Only their configuration would show whether they are meant to run together.
            .possible()
            .also(vec![first.id.clone(), second.id.clone()])
            // Source: kubernetes.io, "Network Plugins"; containerd's `max_conf_num` is 1.
            .why(say!(why))
            .fix(say!(fix))
            .run(command!("grep '\"type\"' /etc/cni/net.d/*").suggest_on(node, say!(shows_first_file)))
            .run(command!("kubectl get pods -A -o wide").suggest(say!(shows_pod_ips)))
            .proof(Proof::new(pod_line(first), say!(note, name = one)).and(pod_line(second), say!(note, name = other))),
    ]
}
