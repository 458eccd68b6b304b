//! Two nodes have the same address.

use crate::families::duplicate_values::{DuplicateValue, addresses, duplicate_values};
use crate::prelude::*;
use crate::texts::rules_node_internal_ip_duplicate as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes -o wide; kubectl describe nodes",
    depth: Depth::Cause,
    site: &[Site::Node],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    // 10.0.2.15 has a rule of its own.
    let others = duplicate_values(addresses(input), || say!(node_address)).into_iter().filter(|it| it.value != "10.0.2.15");
    others.map(finding).collect()
}

fn finding(found: DuplicateValue<'_>) -> Candidate {
    let (a, b) = found.first_two_nodes();
    Candidate::critical(say!(title, a, b, value = found.value))
        .also(found.nodes.iter().map(|node| ObjectRef::node(*node)).collect())
        .why(say!(why))
        .fix(say!(fix))
        .run(
            command!(
                "kubectl get nodes -o \
        custom-columns='NAME:.metadata.name,IP:.status.addresses[0].address,\
                MACHINE:.status.nodeInfo.machineID,UUID:.status.nodeInfo.systemUUID'"
            )
            .suggest(say!(shows)),
        )
        .proof(found.evidence)
}
