//! Nodes of one cluster run different container runtimes.

use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Nodes run different container runtimes.", "节点使用不同的容器运行时。"),
    needs: "kubectl get nodes -o wide",
    check: |cluster| finding(cluster).into_iter().collect(),
    ..Rule::DEFAULT
};

fn runtime(node: &Node) -> Option<&str> {
    Some(node.runtime.as_ref()?.value.split_once("://")?.0)
}

fn finding(cluster: &Cluster) -> Option<Finding> {
    let first = cluster.nodes.values().find(|node| runtime(node).is_some())?;
    let other = cluster.nodes.values().find(|node| runtime(node).is_some_and(|it| Some(it) != runtime(first)))?;
    let (one, two) = (first.runtime.as_ref()?, other.runtime.as_ref()?);
    let count = |like: &Node| cluster.nodes.values().filter(|node| runtime(node) == runtime(like)).count();
    Some(
        Finding::info(phrase!(
            "Nodes run different container runtimes: {a} on {n}, {b} on {m}",
            "节点的容器运行时不一致：{n} 个为 {a}，{m} 个为 {b}",
            a = runtime(first)?,
            n = count(first),
            b = runtime(other)?,
            m = count(other)
        ))
        .also(cluster.nodes.values().filter(|node| runtime(node) == runtime(other)).map(|node| node.id.clone()).collect())
        .why(phrase!(
            "A migration is in progress or was never finished. Each runtime stores images, logs and registry settings in a \
            different place, so what works on one node can fail on another.",
            "运行时迁移正在进行，或没有完成。各运行时存放镜像、日志和镜像仓库配置的位置不同，在一个节点上正常的操作在\
            另一个节点上可能失败。"
        ))
        .fix(phrase!(
            "Finish the migration one node at a time, starting with {which}.",
            "逐个节点完成迁移，从 {which} 开始。",
            which =
                list_names(cluster.nodes.values().filter(|node| count(node) <= cluster.nodes.len() / 2).map(|node| node.id.name.as_str()))
        ))
        .run(command!("kubectl get nodes -o wide").step(phrase!("each node's runtime", "各节点的运行时")))
        .proof(Proof::new(one.span, phrase!("one runtime", "一种运行时")).and(two.span, phrase!("a different runtime", "另一种"))),
    )
}
