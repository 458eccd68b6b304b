//! Pods stay Terminating because their node does not report.

use crate::diagnose::families::node_trouble::{is_silent, out_of_service};
use crate::diagnose::hanging::of_stateful_set;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{on_lost_node, pod_names, pod_status};
use crate::model::query::workload::status_line;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Pods on an unreachable node are stuck in Terminating.", "失联节点上的 Pod 一直处于 Terminating。"),
    needs: "kubectl get nodes; kubectl get pods -A -o wide",
    check: |cluster| cluster.nodes.values().filter(|node| !node.answers()).filter_map(|node| finding(cluster, &node.id.name)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, node: &str) -> Option<Finding> {
    let here = |pod: &&Pod| pod_status(pod).starts_with("Terminating") && on_lost_node(cluster, pod);
    let pods: Vec<&Pod> = cluster.pods_on(node).filter(here).collect();
    let (first, rest) = pods.split_first()?;
    let fixed: Vec<&Pod> = pods.iter().copied().filter(|pod| of_stateful_set(pod)).collect();
    let mut evidence = Proof::new(status_line(first), phrase!("being deleted, on a node that is not Ready", "正在删除，所在节点未就绪"));
    for pod in rest {
        evidence = evidence.and(status_line(pod), phrase!("also affected", "同上"));
    }
    // Source: kubernetes.io, "Force Delete StatefulSet Pods".
    let why = if fixed.is_empty() {
        phrase!(
            "The pods were evicted because {node} stopped reporting, but only its kubelet can confirm that they have \
            stopped. Deployments create replacements on other nodes.",
            "节点 {node} 失联后，这些 Pod 被驱逐，但只有该节点的 kubelet 能确认它们已停止。Deployment 会在别处创建替\
            代的 Pod。",
            node = node
        )
    } else {
        phrase!(
            "The pods were evicted because {node} stopped reporting, but only its kubelet can confirm that they have \
            stopped. Deployments create replacements on other nodes. StatefulSets do not, to prevent two pods from writing \
            to the same volume, so {which} will not be replaced until the node recovers.",
            "节点 {node} 失联后，这些 Pod 被驱逐，但只有该节点的 kubelet 能确认它们已停止。Deployment 会在别处创建替\
            代的 Pod；StatefulSet 不会，以免两个同名 Pod 写入同一个卷：节点恢复之前，{which} 不会有替代的 Pod。",
            node = node,
            which = pod_names(&fixed),
        )
    };
    Some(
        Finding::warning(phrase!(
            "{n} ‹pod|pods› on {node} ‹is|are› stuck in Terminating: the node has stopped reporting",
            "节点 {node} 失联，其上 {n} 个 Pod 停留在 Terminating",
            n = pods.len(),
            node = node
        ))
        // A kubelet that still reports can be unable to stop a pod, too.
        .confidence(if is_silent(cluster, cluster.nodes.get(node)?) { Confidence::Certain } else { Confidence::Likely })
        .about(&first.id)
        .also(rest.iter().map(|pod| pod.id.clone()).collect())
        .why(why)
        .fix(phrase!("Bring the node back online; the pods are then removed automatically.", "让节点恢复在线；这些 Pod 随后会被自动移除。"))
        .last_resort(out_of_service(node))
        .run(
            command!("kubectl get pods -A -o wide --field-selector spec.nodeName={node}", node)
                .step(phrase!("every pod on that node", "该节点上的所有 Pod")),
        )
        .proof(evidence),
    )
}
