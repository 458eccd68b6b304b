//! Two API servers advertise the same address.

use std::collections::BTreeMap;

use porthole_base::span::Seen;
use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::prelude::*;
use crate::texts::rules_apiserver_advertise_address_conflict as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod kube-apiserver-…",
    depth: Depth::Cause,
    site: &[Site::ApiServer],
    tags: &[Tag::BlocksApi],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut by_address: BTreeMap<String, Vec<(&Pod, Seen<String>)>> = BTreeMap::new();
    for pod in pods_of(input, Role::ApiServer) {
        if let Some(flag) = pod.flag("advertise-address").filter(|it| !matches!(it.value.as_str(), "0.0.0.0" | "::")) {
            by_address.entry(flag.value.clone()).or_default().push((pod, flag));
        }
    }
    by_address.into_iter().filter_map(|(address, pods)| finding(&address, &pods)).collect()
}

fn finding(address: &str, pods: &[(&Pod, Seen<String>)]) -> Option<Candidate> {
    let [(pod, flag), (other, second), ..] = pods else { return None };
    // Two pods on one node are the old and the new one of a restart.
    if pod.node.is_some() && pod.node.as_ref().map(|it| &it.value) == other.node.as_ref().map(|it| &it.value) {
        return None;
    }
    Some(
        Candidate::warning(say!(title, one = pod.id.name, two = other.id.name, address))
            .about(&pod.id)
            .also(vec![other.id.clone()])
            // Source: `kube-apiserver --help`: the address on which to advertise the apiserver to members of the cluster.
            .why(say!(why))
            .fix(say!(fix))
            .run(
                command!("kubectl get endpointslices -n default -l kubernetes.io/service-name=kubernetes -o wide")
                    .suggest(say!(shows_addresses_pods)),
            )
            .run(command!("kubectl get nodes -o wide").suggest(say!(shows_address_each)))
            .proof(Proof::new(flag.span, say!(note_one_api)).and(second.span, say!(note_other_api))),
    )
}
