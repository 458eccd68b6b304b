//! Nodes of one cluster run different container runtimes.

use std::collections::BTreeMap;

use porthole_model::node::Node;
use porthole_model::query::pods::list_names;

use crate::prelude::*;
use crate::texts::rules_node_mixed_runtime as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get nodes -o wide",
    depth: Depth::Cause,
    site: &[Site::Node],
    check: |input| finding(input).into_iter().collect(),
    ..Rule::DEFAULT
};

fn runtime(node: &Node) -> Option<&str> {
    Some(node.runtime.as_ref()?.value.split_once("://")?.0)
}

fn finding(cluster: &Cluster) -> Option<Candidate> {
    let first = cluster.nodes.values().find(|node| runtime(node).is_some())?;
    let other = cluster.nodes.values().find(|node| runtime(node).is_some_and(|it| Some(it) != runtime(first)))?;
    let (one, two) = (first.runtime.as_ref()?, other.runtime.as_ref()?);
    let mut counts = BTreeMap::new();
    for node in cluster.nodes.values() {
        *counts.entry(runtime(node)).or_insert(0_usize) += 1;
    }
    let count = |like: &Node| counts.get(&runtime(like)).copied().unwrap_or_default();
    Some(
        Candidate::info(say!(title, a = runtime(first)?, n = count(first), b = runtime(other)?, m = count(other)))
            .also(cluster.nodes.values().filter(|node| runtime(node) == runtime(other)).map(|node| node.id.clone()).collect())
            .why(say!(why))
            .fix(say!(
                fix,
                which = list_names(
                    cluster.nodes.values().filter(|node| count(node) <= cluster.nodes.len() / 2).map(|node| node.id.name.as_str())
                )
            ))
            .run(command!("kubectl get nodes -o wide").suggest(say!(shows)))
            .proof(Proof::new(one.span, say!(note_one_runtime)).and(two.span, say!(note_different_runtime))),
    )
}
