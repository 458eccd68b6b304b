//! docker:// on 1.24 or newer: the built-in shim is gone, so something else connects the kubelet to Docker.

use porthole_model::node::Node;

use crate::facts::releases::minor;
use crate::families::name_list::name_list;
use crate::prelude::*;
use crate::texts::rules_runtime_dockershim as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes -o wide",
    depth: Depth::Cause,
    site: &[Site::Runtime],
    check,
    ..Rule::DEFAULT
};

/// The release that removed dockershim. Source: kubernetes.io, "Dockershim removal FAQ".
const REMOVED_IN: u32 = 24;

fn affected(node: &Node) -> bool {
    let docker = node.runtime.as_ref().is_some_and(|it| it.value.starts_with("docker://"));
    docker && node.version.as_ref().and_then(|it| minor(&it.value)).is_some_and(|it| it >= REMOVED_IN)
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let nodes: Vec<&Node> = input.nodes.values().filter(|node| affected(node)).collect();
    let Some(first) = nodes.first() else { return Vec::new() };
    let span = |node: &Node| node.runtime.as_ref().map_or_default(|it| it.span);
    let evidence =
        nodes.iter().skip(1).fold(Proof::new(span(first), say!(note_version_runtime)), |proof, node| proof.and(span(node), Wording::Empty));
    vec![
        Candidate::info(say!(title))
            .likely()
            .also(nodes.iter().map(|node| node.id.clone()).collect())
            .why(say!(why, which = name_list(nodes.iter().map(|node| node.id.name.as_str()))))
            .fix(say!(fix))
            .run(command!("systemctl status cri-docker --no-pager").suggest_on(&first.id.name, say!(shows)))
            .proof(evidence),
    ]
}
