//! Kubelets of several minor releases: an upgrade is in progress, or was never finished.

use porthole_model::node::Node;

use crate::facts::releases::minor;
use crate::families::name_list::name_list;
use crate::prelude::*;
use crate::texts::rules_skew_nodes_mixed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes",
    depth: Depth::Cause,
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

fn of(node: &Node) -> Option<u32> {
    minor(&node.version.as_ref()?.value)
}

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let newest = cluster.nodes.values().filter_map(of).max()?;
    let behind: Vec<&Node> = cluster.nodes.values().filter(|node| of(node).is_some_and(|it| it < newest)).collect();
    let first = behind.first()?.version.as_ref()?;
    let ahead = cluster.nodes.values().find(|node| of(node) == Some(newest))?.version.as_ref()?;
    let evidence =
        Proof::new(first.span, say!(note_still, version = first.value)).and(ahead.span, say!(note_already, version = ahead.value));
    Some(
        Candidate::info(say!(title, which = name_list(behind.iter().map(|node| node.id.name.as_str()))))
            .also(behind.iter().map(|node| node.id.clone()).collect())
            .why(say!(why))
            // Source: kubernetes.io, "Version Skew Policy".
            .fix(say!(fix))
            .run(command!("kubectl get nodes --sort-by=.status.nodeInfo.kubeletVersion").suggest(say!(shows)))
            .proof(evidence),
    )
}
