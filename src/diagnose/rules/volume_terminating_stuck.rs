//! A claim or volume is being deleted, but stays because something still uses it.

use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;
use crate::model::query::storage::{claims_of, state_line, storage_field, volume_status};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A PVC or volume is stuck in Terminating.", "PVC 或 PV 一直处于 Terminating。"),
    needs: "kubectl get pvc -A, kubectl get pv",
    check,
    explains: &[Link {
        effect: "volume-terminating-stuck",
        because: |cluster, cause, effect| {
            let claim = [cause.subject.namespace.as_deref().unwrap_or_default(), "/", cause.subject.name.as_str()].concat();
            let bound =
                |id| cluster.others.get(id).and_then(|it| storage_field(it, ["CLAIM", "Claim", ""])).is_some_and(|it| it.value == claim);
            effect.objects().all(bound).then(|| phrase!("a volume is deleted only after its PVC", "卷在其 PVC 之后才会删除"))
        },
    }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let leaves = |it: &&Other| volume_status(it).starts_with("Terminating") || it.fields.contains_key("metadata.deletionTimestamp");
    let claims = cluster.others_of(&Kind::PersistentVolumeClaim).filter(leaves).map(|it| claim(cluster, it));
    let volumes: Vec<&Other> = cluster.others_of(&Kind::PersistentVolume).filter(leaves).collect();
    claims.chain(volume(&volumes)).collect()
}

/// Source: the finalizer `kubernetes.io/pvc-protection` of kube-controller-manager.
fn claim(cluster: &Cluster, it: &Other) -> Finding {
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let mut evidence = Proof::new(state_line(it), phrase!("being deleted", "它正在被删除"));
    let user = cluster.pods_in(it.id.namespace.as_deref()).find(|pod| claims_of(cluster, pod).iter().any(|claim| claim == name));
    if let Some(pod) = user {
        evidence = evidence.and(pod_line(pod), phrase!("a pod that uses it", "使用它的 Pod"));
    }
    Finding::warning(phrase!("PVC {name} is stuck in Terminating", "PVC {name} 正在删除却没有消失", name = name))
        .confidence(if user.is_some() { Confidence::Likely } else { Confidence::Possible })
        .about(&it.id)
        .also(user.iter().map(|pod| pod.id.clone()).collect())
        .why(phrase!(
            "The kubernetes.io/pvc-protection finalizer blocks deletion of a PVC while any pod uses it, to protect the data.",
            "只要还有 Pod 在使用，finalizer kubernetes.io/pvc-protection 就会阻止删除 PVC，以保护数据。"
        ))
        .fix(phrase!(
            "If the data is no longer needed, stop the workload that uses the PVC; deletion then completes automatically. Do not \
            remove the finalizer by hand.",
            "如果数据可以删除，先停止使用它的工作负载，PVC 随后会自行消失。不要手工去掉 finalizer。"
        ))
        .run(command!("kubectl describe pvc{of} {name}", of, name).step(phrase!("Used By: the pods that use it", "Used By：使用它的 Pod")))
        .proof(evidence)
}

/// Sources: the finalizers `kubernetes.io/pv-protection`, `external-attacher/…` and `external-provisioner.volume.kubernetes.io/finalizer`.
fn volume(all: &[&Other]) -> Option<Finding> {
    let (first, rest) = all.split_first()?;
    let name = first.id.name.as_str();
    let proof = Proof::new(state_line(first), phrase!("being deleted", "它正在被删除"));
    Some(
        Finding::warning(if rest.is_empty() {
            phrase!("Volume {name} is stuck in Terminating", "卷 {name} 正在删除却没有消失", name = name)
        } else {
            phrase!("{n} volumes are stuck in Terminating", "{n} 个卷正在删除却没有消失", n = all.len())
        })
        .possible()
        .about(&first.id)
        .also(rest.iter().map(|it| it.id.clone()).collect())
        .why(phrase!(
            "A volume is removed only after its PVC is deleted and the driver has detached it (and, with reclaim policy Delete, \
            deleted the disk). Either the PVC still exists or the driver is failing.",
            "卷会保留到其 PVC 已删除、驱动已将其分离为止；回收策略为 Delete 时，还要等驱动删除磁盘。要么 PVC 还在，\
            要么驱动出错。"
        ))
        .fix(phrase!(
            "Check whether the PVC still exists, then check the driver's controller. Do not remove the finalizer while the volume \
            may still be attached to a node.",
            "先看 PVC 是否还在，再看驱动的控制器。只要节点上可能还挂接着它，就不要去掉 finalizer。"
        ))
        .run(
            command!(
                "kubectl get pv {name} -o jsonpath='{{.spec.claimRef.namespace}}/{{.spec.claimRef.name}} \
                {{.metadata.finalizers}}'",
                name
            )
            .step(phrase!("the volume's PVC and finalizers", "它的 PVC 与 finalizer")),
        )
        .run(
            command!("kubectl get volumeattachments")
                .step(phrase!("whether the volume is still attached to a node", "是否有节点仍挂接着它")),
        )
        .proof(rest.iter().take(3).fold(proof, |proof, it| proof.and(state_line(it), phrase!("the same", "同上")))),
    )
}
