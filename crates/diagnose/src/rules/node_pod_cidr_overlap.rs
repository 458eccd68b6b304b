//! Two nodes have the same pod CIDR.

use crate::families::duplicate_values::{DuplicateValue, duplicate_values};
use crate::prelude::*;
use crate::texts::rules_node_pod_cidr_overlap as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes -o wide; kubectl describe nodes",
    depth: Depth::Cause,
    site: &[Site::Node],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let ranges = input.nodes.iter().filter_map(|(name, node)| Some((name.as_str(), node.fields.get("spec.podCIDR")?)));
    duplicate_values(ranges.collect(), || say!(podcidr)).into_iter().map(finding).collect()
}

fn finding(found: DuplicateValue<'_>) -> Candidate {
    let (a, b) = found.first_two_nodes();
    Candidate::critical(say!(title, a, b, value = found.value))
        .also(found.nodes.iter().map(|node| ObjectRef::node(*node)).collect())
        .why(say!(why))
        // Deletion frees the range although the other node has it; a restart marks it as used again.
        // Source: kubernetes/kubernetes pkg/controller/nodeipam/ipam/range_allocator.go
        .fix(say!(fix))
        .run(command!("kubectl get nodes -o custom-columns=NAME:.metadata.name,CIDR:.spec.podCIDR").suggest(say!(shows)))
        .proof(found.evidence)
}
