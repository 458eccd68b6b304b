//! A node evicted pods of several workloads at once, and the text does not show which resource is short.

use crate::diagnose::families::evictions::{Wave, waves};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A node low on disk, memory or process IDs evicted pods from several workloads.",
        "节点同时驱逐了多个工作负载的 Pod：磁盘、内存或进程 ID 不足。"
    ),
    needs: "kubectl get pods -A -o wide",
    check: |cluster| waves(cluster).iter().filter_map(finding).collect(),
    ..Rule::DEFAULT
};

fn finding(wave: &Wave<'_>) -> Option<Finding> {
    let node = wave.node;
    let (_, ago, replacement) = wave.pods.iter().min_by_key(|(_, ago, _)| *ago)?;
    let mut lines = wave.pods.iter().map(|(pod, ..)| pod_line(pod));
    let first = Proof::new(lines.next()?, phrase!("evicted from this node", "从该节点被驱逐"));
    let evidence = lines.take(3).fold(first, |proof, span| {
        proof.and(span, phrase!("a different workload, evicted from the same node", "另一个工作负载的 Pod，来自同一节点"))
    });
    let minutes = ago / 60 + 1;
    Some(
        Finding::warning(phrase!(
            "Node {node} is under pressure: it evicted pods from {n} workloads",
            "节点 {node} 资源紧张：驱逐了 {n} 个工作负载的 Pod",
            node = node,
            n = wave.pods.len()
        ))
        .likely()
        .about(&ObjectRef::node(node))
        .also(wave.pods.iter().map(|(pod, ..)| pod.id.clone()).collect())
        .why(phrase!(
            "The last evicted pod was replaced within the past {minutes} min. Exceeding a pod's own limit only evicts that \
            pod. Evictions across several workloads mean the node is low on disk, memory or process IDs, and they continue \
            until that is fixed.",
            "最后一个被驱逐的 Pod 在过去 {minutes} 分钟内被替换。Pod 超出自身限制时只会单独被驱逐；多个工作负载同时被驱逐，说明节点的磁\
             盘、内存或进程 ID 不足，解决之前驱逐会继续。",
            minutes = minutes,
        ))
        .fix(phrase!(
            "Free up the resource named in the node's conditions and the eviction messages.",
            "释放不足的资源：节点的状况和被驱逐 Pod 的消息会说明是哪一种。"
        ))
        .run(command!("kubectl describe node {node}", node).step(phrase!(
            "DiskPressure, MemoryPressure or PIDPressure, and the events",
            "DiskPressure、MemoryPressure 或 PIDPressure，以及事件"
        )))
        .run(
            command!("df -h; df -i; free -m")
                .step_on(node, phrase!("which disk is full, or how much memory is left", "哪个磁盘已满，或还剩多少内存")),
        )
        .proof(
            evidence.and(*replacement, phrase!("the replacement pod or event that dates the eviction", "表明驱逐时间的替代 Pod 或事件")),
        ),
    )
}
