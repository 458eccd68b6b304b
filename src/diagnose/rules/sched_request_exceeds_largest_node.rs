//! A pod requests more of a resource than the largest node can allocate, so it can never be scheduled.

use crate::diagnose::families::pending::{Stuck, Verdict, Words, check};
use crate::diagnose::read::scheduler::{Reason, RefusalReason};
use crate::diagnose::rule::prelude::*;
use crate::model::quantity::format_quantity;
use crate::model::query::node_fit::{allocatable, request};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod requests more than any node can allocate.", "Pod 请求的资源超过任何一个节点。"),
    needs: "kubectl describe pod …, kubectl describe nodes",
    check: |cluster| check(cluster, Verdict::ExceedsLargest, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let pod = stuck.pod;
    let over = |resource: &&str| {
        let largest = cluster.nodes.values().filter_map(|node| allocatable(node, resource)).max();
        request(pod, resource).zip(largest).is_some_and(|(want, have)| want > have)
    };
    let resource = stuck.refusal.of_kind(RefusalReason::Insufficient).filter_map(Reason::resource).find(over).unwrap_or_default();
    let node = cluster.nodes.values().max_by_key(|node| allocatable(node, resource));
    let have = node.and_then(|node| allocatable(node, resource)).unwrap_or(0);
    let name = node.map_or("", |node| node.id.name.as_str());
    let want = format_quantity(resource, request(pod, resource).unwrap_or(0));
    let have = format_quantity(resource, have);
    Words {
        tail: phrase!(
            "it requests {want} {resource}, but the largest node has {have}",
            "它请求 {want} {resource}，最大的节点只能提供 {have}",
            want = want,
            resource = resource,
            have = have
        ),
        why: phrase!(
            "The pod requests {want} {resource}, so it would not fit even on an empty node. The largest node, {name}, has {have} \
            allocatable.",
            "该 Pod 请求 {want} {resource}，即使节点是空的也放不下。最大的节点 {name} 可分配 {have}。",
            name = name,
            resource = resource,
            have = have,
            want = want
        ),
        fix: phrase!(
            "Lower the request to what the application needs, or add a node with more than {want} {resource}.",
            "把请求降到程序实际需要的量，或加入一个大于 {want} {resource} 的节点。",
            want = want,
            resource = resource
        ),
        next: vec![
            command!(
                "kubectl get nodes -o \
            custom-columns=NAME:.metadata.name,CPU:.status.allocatable.cpu,MEMORY:.status.allocatable.memory"
            )
            .step(phrase!("the allocatable resources of each node", "每个节点能提供多少")),
        ],
    }
}
