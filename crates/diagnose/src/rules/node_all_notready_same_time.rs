//! Most nodes stopped reporting at the same time: the cause is something they share, not each node.

use porthole_model::node::Node;
use porthole_model::node_trouble::node_trouble;
use porthole_model::query::pods::list_names;

use crate::families::node_trouble::lost_together;
use crate::prelude::*;
use crate::texts::rules_node_all_notready_same_time as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe nodes",
    depth: Depth::Cause,
    phases: &[Phase::Ready],
    is_symptom: true,
    site: &[Site::Node],
    check,
    story,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let nodes = lost_together(input);
    finding(input, &nodes).into_iter().collect()
}

fn story(_: &Input<'_>, _: &Candidate) -> Story {
    Story { still_works: vec![say!(still_works)], ..Story::default() }
}

fn finding(cluster: &Cluster, nodes: &[&Node]) -> Option<Candidate> {
    let span = |node: &Node| node_trouble(cluster, node).map_or_default(|(_, span)| span);
    let (first, rest) = nodes.split_first()?;
    let evidence = rest.iter().fold(Proof::new(span(first), say!(note_unknown, name = first.id.name)), |proof, node| {
        proof.and(span(node), say!(note_same_time, name = node.id.name))
    });
    let at = first.conditions.get("Ready").and_then(|it| it.value.since).map_or_default(porthole_base::time::Stamp::utc);
    Some(
        Candidate::critical(say!(title, n = nodes.len(), all = cluster.nodes.len()))
            .likely()
            .also(nodes.iter().map(|node| node.id.clone()).collect())
            .why(say!(why_became_unknown, which = list_names(nodes.iter().map(|node| node.id.name.as_str())), at))
            .fix(say!(fix))
            .run(command!("kubectl get --raw '/readyz?verbose'").suggest(say!(shows_api_server)))
            .run(
                command!("kubectl get leases -n kube-node-lease -o custom-columns=NODE:.metadata.name,RENEWED:.spec.renewTime")
                    .suggest(say!(shows_any_nodes)),
            )
            .proof(evidence),
    )
}
