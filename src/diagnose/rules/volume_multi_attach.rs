//! A volume that only one node may attach is still attached to the node of the old pod.

use crate::diagnose::families::node_trouble::out_of_service;
use crate::diagnose::families::volume_mounts::{MountProblem, Trouble, mount_problems, volume};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{pod_line, pod_status};
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A volume is still attached to another node.", "卷仍挂接在另一个节点上。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| mount_problems(cluster, MountProblem::MultiAttach).iter().map(|it| finding(cluster, it)).collect(),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout],
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, trouble: &Trouble<'_>) -> Finding {
    let name = trouble.id.name.as_str();
    let event = trouble.event;
    let disk = volume(event);
    let workload = trouble.pod.map_or_else(|| workload_of(&Pod::new(trouble.id.clone())), workload_of);
    // `Volume is already used by pod(s) web-1`; else the terminating pod of the same workload.
    let named_holder = event.message.split_once("used by pod(s) ").and_then(|(_, rest)| rest.split([',', ' ']).next());
    let leaving = |pod: &&Pod| {
        pod.id.namespace == trouble.id.namespace
            && pod.id != trouble.id
            && (Some(pod.id.name.as_str()) == named_holder || pod_status(pod) == "Terminating" && workload_of(pod) == workload)
    };
    let holder = cluster.pods.values().find(leaving);
    let node = holder.and_then(|pod| pod.node.as_ref()).map(|it| it.value.as_str());
    let lost = node.and_then(|node| cluster.nodes.get(node)).is_some_and(|node| node.is_ready() == Some(false));
    let mut evidence = Proof::new(event.span, phrase!("why the attachment fails", "挂接失败的原因"));
    if let Some(pod) = holder {
        evidence = evidence.and(pod_line(pod), phrase!("the pod that uses it", "占用该卷的 Pod"));
    }
    let who = holder.map(|pod| pod.id.name.as_str()).or(named_holder).unwrap_or_default();
    // Source: kubernetes/kubernetes, pkg/controller/volume/attachdetach/attach_detach_controller.go: MaxWaitForUnmountDuration is six minutes,
    // and applies only to nodes that are not healthy.
    let why = match (who.is_empty(), lost) {
        (false, true) => phrase!(
            "This volume can be attached to only one node at a time. {who} still holds it on {node}, which is not ready and cannot \
            confirm the unmount. Kubernetes force-detaches the volume only six minutes after that pod is removed from the API.",
            "该卷同一时间只能挂接到一个节点，而 {who} 仍在 {node} 上占用它；该节点未就绪，无法确认已卸载。该 Pod 从 \
            API 中消失六分钟之后，Kubernetes 才会强制分离。",
            who = who,
            node = node.unwrap_or_default()
        ),
        (false, false) => phrase!(
            "This volume can be attached to only one node at a time, and {who} is still using it. A rolling update deadlocks here: \
            the old pod stays until the new one is ready, while the new one waits for the volume.",
            "该卷同一时间只能挂接到一个节点，而 {who} 仍占用它。滚动更新时会形成死锁：旧 Pod 要等新 Pod 就绪才会退\
            出，新 Pod 又在等这个卷。",
            who = who
        ),
        (true, _) => phrase!(
            "This volume can be attached to only one node at a time, and another node still holds it. It can move once the old pod \
            is gone and that node has unmounted it.",
            "该卷同一时间只能挂接到一个节点，而它仍挂接在另一个节点上。旧 Pod 消失、其节点卸载该卷之后，它才能转移。",
        ),
    };
    let fix = if lost {
        phrase!("Bring the old node back so that it releases the volume.", "恢复旧节点后，它会释放该卷。")
    } else {
        // Source: kubernetes/kubernetes pkg/controller/deployment/recreate.go, which scales the old ReplicaSets down first.
        phrase!(
            "Set the Deployment's strategy to Recreate, which stops the old pod first and so causes brief downtime. A StatefulSet \
            always replaces pods this way.",
            "把 Deployment 的更新策略改为 Recreate，它会先停止旧 Pod，因此服务会短暂中断。StatefulSet 始终如此。"
        )
    };
    // During a rollout the old pod still serves.
    let serves = !lost && holder.is_some_and(|pod| pod.is_ready() == Some(true) && pod.deleted.is_none());
    Finding::with_severity(
        if serves { Severity::Warning } else { Severity::Critical },
        phrase!(
            "{name} is waiting for volume {disk}, which is attached to another node",
            "{name} 在等待卷 {disk}，它仍挂接在另一个节点上",
            name = name,
            disk = disk
        ),
    )
    .about(&trouble.id)
    .also(trouble.also.iter().cloned().chain(holder.map(|pod| pod.id.clone())).collect())
    .why(why)
    .fix(fix)
    .last_resort(node.filter(|_| lost).map(out_of_service))
    .run(command!("kubectl get volumeattachments").step(phrase!("which node the volume is attached to", "该卷挂接在哪个节点")))
    .run(
        command!("kubectl get pods{of} -o wide", of = namespace_flag(&trouble.id))
            .step(phrase!("whether the old pod still exists", "旧 Pod 是否还在")),
    )
    .proof(evidence)
}
