//! `NetworkPolicies` exist, but the pod network does not enforce them.

use porthole_model::component::Role;
use porthole_model::query::pods::{list_names, pod_line, pods_of};

use crate::prelude::*;
use crate::texts::rules_netpol_unenforced_by_cni as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get networkpolicies -A; kubectl get pods -A",
    depth: Depth::Cause,
    site: &[Site::Network],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

/// Words in the names of pods that can enforce policies beside flannel.
const ENFORCERS: [&str; 9] = ["network-policies", "netpol", "kube-router", "calico", "canal", "antrea", "cilium", "npm", "ovn"];

fn finding(cluster: &Cluster) -> Option<Candidate> {
    if !cluster.scope.covers_all(&Kind::Pod) {
        return None;
    }
    let policies: Vec<&Other> = cluster.others_of(&Kind::NetworkPolicy).collect();
    let place = policies.first()?.sightings.first().copied()?;
    let agents: Vec<&Pod> = pods_of(cluster, Role::Cni).collect();
    let agent = *agents.first()?;
    // Flannel's chart can add a second container that enforces them (`netpol.enabled`, Documentation/netpol.md). k3s enforces them without a
    // pod, but has no flannel pod either.
    let alone = |pod: &&Pod| {
        pod.component.as_ref().is_some_and(|it| it.product == "flannel") && pod.ready.as_ref().is_some_and(|it| it.value.total == 1)
    };
    let other = cluster.pods.keys().any(|id| ENFORCERS.iter().any(|word| id.name.contains(word)));
    if other || !agents.iter().all(alone) {
        return None;
    }
    Some(
        Candidate::warning(say!(title, n = policies.len()))
            .likely()
            .also(policies.iter().map(|it| it.id.clone()).collect())
            .why(say!(why, which = list_names(policies.iter().map(|it| it.id.name.as_str()))))
            // Source: flannel-io/flannel chart/kube-flannel/values.yaml.
            .fix(say!(fix))
            .run(command!("kubectl get networkpolicies -A").suggest(say!(shows)))
            .proof(Proof::new(pod_line(agent), say!(note_pod_network)).and(place, say!(note_policy))),
    )
}
