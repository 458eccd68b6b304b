//! A pod's volume is bound to a node or zone, and no node there can take the pod.

use crate::catalogue::scheduler::Detail;
use crate::diagnose::families::pending::{Stuck, Verdict, Words, check, counts};
use crate::diagnose::families::refused_pods::between;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::list_names;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod's volume is restricted to nodes where the pod cannot run.", "卷只能在某些节点使用，而这些节点无法接收该 Pod。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| check(cluster, Verdict::Volume, words),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout, "coredns-not-ready" because crate::diagnose::families::causal_links::dns_pods],
    ..Rule::DEFAULT
};

/// The node or zone of the only volume that the text shows with one. Source: the API, `spec.nodeAffinity.required` of a volume.
fn place(cluster: &Cluster) -> String {
    let own = |path: &str| path.starts_with("spec.nodeAffinity.") && path.contains(".values.");
    let places = cluster.others_of(&Kind::PersistentVolume).map(|it| {
        // `Term 0:  kubernetes.io/hostname in [node-4]`
        let described = it.fields.get("Node Affinity.0").and_then(|term| between(&term.value, "[", "]"));
        list_names(described.into_iter().chain(it.fields.iter().filter(|(path, _)| own(path)).map(|(_, seen)| seen.value.as_str())))
    });
    let mut places = places.filter(|it| !it.is_empty());
    places.next().filter(|_| places.next().is_none()).unwrap_or_default()
}

fn words(cluster: &Cluster, stuck: &Stuck<'_>) -> Words {
    let sum = counts(&stuck.refusal);
    let count = stuck.refusal.reasons.iter().any(|it| it.detail == Some(Detail::VolumeLimit));
    let next = vec![
        command!("kubectl get pvc{of}", of = namespace_flag(&stuck.pod.id))
            .step(phrase!("which volume the pod's PVC is bound to", "它的 PVC 绑定到哪个卷")),
        command!("kubectl describe pv")
            .step(phrase!("the node or zone of each volume, under `Node Affinity`", "`Node Affinity` 写明每个卷所属的节点或可用区")),
    ];
    if count {
        return Words {
            tail: phrase!("the nodes have reached their volume limit ({sum})", "节点可挂接的卷数已达上限（{sum}）", sum = sum),
            why: phrase!(
                "Storage drivers limit the number of volumes per node, and every otherwise suitable node has reached its limit.",
                "每个驱动都限制单个节点的卷数，其余条件合适的节点都已达到上限。"
            ),
            fix: phrase!("Spread the pods that use volumes across more nodes.", "把带卷的 Pod 分散到更多节点。"),
            next,
        };
    }
    let place = place(cluster);
    Words {
        tail: if place.is_empty() {
            phrase!("its volume is tied to other nodes ({sum})", "它的卷属于别的节点（{sum}）", sum = sum)
        } else {
            phrase!("its volume is tied to {place} ({sum})", "它的卷属于 {place}（{sum}）", place = place, sum = sum)
        },
        why: phrase!(
            "A local volume is tied to its node, and a cloud disk to its zone. The pod must run there, but those nodes are full, \
            tainted, cordoned or gone.",
            "本地卷固定在其节点上，云盘固定在其可用区内。Pod 必须在那里运行，而那里的节点已满、带污点、标记为不可调\
            度，或已不存在。",
        ),
        // Source: kubernetes.io, "Well-Known Labels", topology.kubernetes.io/zone.
        fix: phrase!(
            "Free up capacity on a node that can use the volume. For a cloud disk, you can also add a node in its zone. If a local \
            volume's node is permanently lost, restore a backup to a new PVC.",
            "在能使用该卷的节点上腾出空间。对于云盘，也可以在其可用区内增加节点。如果本地卷的节点已永久丢失，把备份恢复到新的 PVC。"
        ),
        next,
    }
}
