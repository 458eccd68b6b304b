//! Pods of several workloads have been Terminating since the same minute: most likely they share a node that was lost.

use crate::diagnose::hanging::{holds, together};
use crate::diagnose::rule::prelude::*;
use crate::model::query::workload::{status_line, youngest_sibling};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("Pods from several workloads got stuck at the same time.", "多个工作负载的 Pod 同时停滞。"),
    needs: "kubectl get pods -A",
    check,
    explains: &[Link { effect: "volume-multi-attach", because: holds }],
    story: |cluster, root| Story {
        still_works: replaced(cluster, root),
        alternatives: vec![
            phrase!(
                "The node is up, but its container runtime or network agent cannot stop the pods.",
                "节点正常，但其容器运行时或网络代理无法停止这些 Pod。"
            ),
            phrase!("The pods were deleted together and are waiting for a finalizer.", "它们被一起删除，正在等待 finalizer。"),
        ],
        ..Story::default()
    },
    ..Rule::DEFAULT
};

/// Describes the pods whose replacement is ready.
fn replaced(cluster: &Cluster, root: &Finding) -> Vec<Phrase> {
    let ready = |pod: &&Pod| youngest_sibling(cluster, pod).is_some_and(|it| it.is_ready() == Some(true));
    let n = root.objects().filter_map(|id| cluster.pods.get(id)).filter(ready).count();
    let all = root.also.len() + 1;
    let words =
        || phrase!("Of the {all} pods, {n} ‹has|have› a ready replacement.", "{all} 个中有 {n} 个已有就绪的替代 Pod。", n = n, all = all);
    (n > 0).then(words).into_iter().collect()
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let Some(it) = together(cluster) else { return Vec::new() };
    let Some((first, rest)) = it.pods.split_first() else { return Vec::new() };
    let minutes = it.since.0 / 60;
    let n = it.pods.len();
    let proof = rest.iter().fold(Proof::new(status_line(first), phrase!("being deleted", "正在删除")), |proof, pod| {
        proof.and(status_line(pod), phrase!("also affected", "同上"))
    });
    let (title, confidence) = match it.node {
        Some(node) => (
            phrase!(
                "{n} pods that got stuck at the same time are all on {node}",
                "从同一分钟起停滞的 {n} 个 Pod 都在 {node} 上",
                n = n,
                node = node
            ),
            Confidence::Certain,
        ),
        None => (
            phrase!(
                "{n} pods got stuck at the same time: a node was probably lost",
                "{n} 个 Pod 从同一分钟起停滞：可能有一个节点失联",
                n = n
            ),
            if it.apart { Confidence::Likely } else { Confidence::Possible },
        ),
    };
    let nodes = command!("kubectl get nodes").step(phrase!("is any node NotReady?", "是否有节点未就绪？"));
    let next = match it.node {
        Some(node) => {
            vec![nodes, command!("kubectl describe node {node}", node).step(phrase!("why the node is not responding", "它为何没有响应"))]
        }
        None => {
            vec![
                command!("kubectl get pods -A -o wide").step(phrase!("are the pods all on one node?", "它们是否都在同一个节点上？")),
                nodes,
            ]
        }
    };
    vec![
        Finding::warning(title)
            .confidence(confidence)
            .about(&first.id)
            .also(rest.iter().map(|pod| pod.id.clone()).collect())
            .why(phrase!(
                "The pods belong to at least {workloads} workloads and have been Terminating for about {minutes} minutes. The \
                common cause is most likely their node, as only its kubelet can confirm that they have stopped.",
                "它们至少属于 {workloads} 个工作负载，处于 Terminating 约 {minutes} 分钟。共同点很可能是所在节点：只有该\
                节点的 kubelet 能确认它们已停止。",
                workloads = it.workloads,
                minutes = minutes
            ))
            .fix(phrase!(
                "Check the nodes before investigating individual pods. Do not force-delete the pods while the node may still be \
                running: two pods could write to the same volume.",
                "先检查节点，再逐个排查 Pod。节点可能仍在运行时不要强制删除：两个 Pod 可能同时写入一个卷。"
            ))
            .steps(next)
            .proof(proof.and(
                it.since.1,
                phrase!(
                    "{minutes} minutes ago, one of the pods was replaced or due for deletion",
                    "{minutes} 分钟前其中一个被替换，或本应删除完成",
                    minutes = minutes
                ),
            )),
    ]
}
