//! docker:// on 1.24 or newer: the built-in shim is gone, so something else connects the kubelet to Docker.

use crate::diagnose::facts::releases::minor;
use crate::diagnose::queries::list_names;
use crate::diagnose::rule::prelude::*;
use crate::model::node::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A node uses Docker although its release has no dockershim.", "版本已移除 dockershim，运行时却仍是 Docker。"),
    needs: "kubectl get nodes -o wide",
    check,
    ..Rule::DEFAULT
};

/// The release that removed dockershim. Source: kubernetes.io, "Dockershim removal FAQ".
const REMOVED_IN: u32 = 24;

fn affected(node: &Node) -> bool {
    let docker = node.runtime.as_ref().is_some_and(|it| it.value.starts_with("docker://"));
    docker && node.version.as_ref().and_then(|it| minor(&it.value)).is_some_and(|it| it >= REMOVED_IN)
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let nodes: Vec<&Node> = cluster.nodes.values().filter(|node| affected(node)).collect();
    let Some(first) = nodes.first() else { return Vec::new() };
    let span = |node: &Node| node.runtime.as_ref().map(|it| it.span).unwrap_or_default();
    let evidence =
        nodes.iter().skip(1).fold(Proof::new(span(first), phrase!("version and runtime", "版本与运行时")), |proof, node| {
            proof.and(span(node), phrase!("the same", "同上"))
        });
    vec![
        Finding::info(phrase!(
            "The nodes still run containers with Docker, through cri-dockerd or a vendor patch",
            "节点仍通过 Docker 运行容器，经由 cri-dockerd 或厂商补丁"
        ))
        .likely()
        .also(nodes.iter().map(|node| node.id.clone()).collect())
        .why(phrase!(
            "Kubernetes has had no dockershim since v1.24, yet {which} report `docker://`. So a separate adapter \
            connects the kubelet to Docker: one more component that can fail and needs updates.",
            "Kubernetes 自 v1.24 起不再内置 dockershim，但 {which} 仍报告 `docker://`。这说明 kubelet 与 Docker 之间\
            另有一个适配器：多了一个可能出错、需要单独更新的组件。",
            which = list_names(nodes.iter().map(|node| node.id.name.as_str())),
        ))
        .fix(phrase!("Move to containerd with the next upgrade, node by node.", "在下次升级时逐个节点迁移到 containerd。"))
        .run(
            command!("systemctl status cri-docker --no-pager")
                .step_on(&first.id.name, phrase!("is cri-dockerd the adapter?", "适配器是 cri-dockerd 吗？")),
        )
        .proof(evidence),
    ]
}
