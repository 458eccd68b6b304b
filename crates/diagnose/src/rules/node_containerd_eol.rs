//! The release of containerd on some nodes gets no more fixes, or is too old for their kubelet.

use porthole_model::node::Node;
use porthole_model::query::pods::list_names;

use crate::facts::releases::{containerd_end_of_life, day, minor};
use crate::prelude::*;
use crate::texts::rules_node_containerd_eol as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes -o wide",
    depth: Depth::Cause,
    site: &[Site::Node],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

/// The last release that supports containerd 1.x. Source: kubernetes/enhancements#6087, which moved the removal to 1.38.
const LAST: u32 = 37;

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let day = day(cluster.now.as_ref().map(|it| it.value));
    let end = |node: &Node| containerd_end_of_life(&node.runtime.as_ref()?.value).filter(|end| *end < day.as_str());
    let mut nodes: Vec<(&Node, &str)> = cluster.nodes.values().filter_map(|node| Some((node, end(node)?))).collect();
    nodes.order_by_key(|(node, end)| (*end, node.runtime.as_ref().map(|it| it.value.clone())));
    // One entry and one line for each release.
    let release = |node: &Node| node.runtime.as_ref().map(|it| it.value.replace("://", " "));
    let mut releases: Vec<String> = Vec::new();
    let mut lines = Vec::new();
    for same in nodes.chunk_by(|(a, _), (b, _)| release(a) == release(b)) {
        let (first, end) = same.first()?;
        releases.push(format!("{} ({})", release(first)?, list_names(same.iter().map(|(node, _)| node.id.name.as_str()))));
        lines.push((first.runtime.as_ref()?.span, say!(no_fixes_since, end)));
    }
    let mut lines = lines.into_iter();
    let (span, note) = lines.next()?;
    let evidence = lines.fold(Proof::new(span, note), |proof, (span, note)| proof.and(span, note));
    let nodes: Vec<&Node> = nodes.into_iter().map(|(node, _)| node).collect();
    let of_1 = |node: &Node| node.runtime.as_ref().is_some_and(|it| it.value.starts_with("containerd://1."));
    let newer = |node: &&&Node| of_1(node) && node.version.as_ref().and_then(|it| minor(&it.value)).is_some_and(|it| it > LAST);
    let beyond = list_names(nodes.iter().filter(newer).map(|node| node.id.name.as_str()));
    Some(
        Candidate::with_severity(
            if beyond.is_empty() { Severity::Info } else { Severity::Warning },
            say!(title, releases = releases.join(", ")),
        )
        .also(nodes.iter().map(|node| node.id.clone()).collect())
        .why(if beyond.is_empty() { say!(why_containerd_project) } else { say!(why_kubernetes_last, which = beyond) })
        // k3s and RKE2 bring their own build: `containerd://2.1.4-k3s2`.
        .fix(if releases.iter().all(|it| it.contains("-k3s")) { say!(fix_upgrade_k3s) } else { say!(fix_upgrade_containerd) })
        .run(command!("kubectl get nodes -o wide").suggest(say!(shows)))
        .proof(evidence),
    )
}
