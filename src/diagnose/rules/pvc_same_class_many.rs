//! Claims of several workloads wait for volumes of one class, and no event says why: the provisioner is the likely cause.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{pending_claims, pending_event, state_line, storage_class, storage_field, volume_status};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Several claims of the same StorageClass are Pending.", "多个 PVC 在等待同一存储类的卷。"),
    needs: "kubectl get pvc -A",
    check: |cluster| {
        let mut by_class: BTreeMap<String, Vec<Other>> = BTreeMap::new();
        for claim in pending_claims(cluster) {
            if let Some(class) = class_that_is_late(cluster, &claim) {
                by_class.entry(class.to_owned()).or_default().push(claim);
            }
        }
        by_class.into_iter().filter_map(|(class, claims)| finding(cluster, &class, &claims)).collect()
    },
    explains: &[Link {
        effect: "pvc-pending",
        because: |_, cause, effect| {
            cause
                .objects()
                .any(|id| *id == effect.subject)
                .then(|| phrase!("it is Pending for the same reason", "它因同一原因处于 Pending"))
        },
    }],
    story: |_, _| Story {
        alternatives: vec![phrase!(
            "The class is waiting for a pod to use the claim (`WaitForFirstConsumer`), and none does yet.",
            "该存储类要等待使用 PVC 的 Pod（`WaitForFirstConsumer`），而目前没有这样的 Pod。"
        )],
        ..Story::default()
    },
    ..Rule::DEFAULT
};

/// Provisioning takes a while.
const GRACE_SECS: i64 = 300;
/// Minimum number of waiting claims that points to the provisioner.
const MIN_CLAIMS: usize = 3;

/// The class of a claim that is overdue for no visible reason; empty if the claim has no class.
fn class_that_is_late<'a>(cluster: &Cluster, claim: &'a Other) -> Option<&'a str> {
    let class = storage_class(claim).unwrap_or_default();
    let shown = cluster.others.get(&ObjectRef::cluster_scoped(Kind::StorageClass, class));
    let waits = shown.and_then(|it| storage_field(it, ["VOLUMEBINDINGMODE", "VolumeBindingMode", "volumeBindingMode"]));
    let missing = !class.is_empty() && shown.is_none() && cluster.scope.covering(&Kind::StorageClass, None).is_some();
    let by_name = storage_field(claim, ["VOLUME", "Volume", "spec.volumeName"]).is_some();
    let late = cluster.age_of(claim).is_some_and(|it| it >= GRACE_SECS);
    let is_explained = pending_event(cluster, claim).is_some() || missing || by_name || waits.is_some_and(|it| it.value != "Immediate");
    (late && !is_explained).then_some(class)
}

fn finding(cluster: &Cluster, class: &str, claims: &[Other]) -> Option<Finding> {
    let (first, rest) = claims.split_first()?;
    // `data-db-0` and `data-db-1` belong to one StatefulSet.
    let set = |it: &Other| (it.id.namespace.clone(), it.id.name.trim_end_matches(|c: char| c.is_ascii_digit()).to_owned());
    let newest = claims.iter().filter_map(|it| cluster.age_of(it)).min()?;
    // A younger claim that has its volume shows that the provisioner works.
    let works = |it: &Other| {
        storage_class(it).unwrap_or_default() == class
            && volume_status(it) == "Bound"
            && cluster.age_of(it).is_some_and(|age| age <= newest)
    };
    // All claims without a class wait for the same thing: a default class.
    let listed = |kind: &Kind| cluster.scope.covering(kind, None).is_some();
    let alike = class.is_empty() && claims.len() > 1 && !listed(&Kind::StorageClass) && !listed(&Kind::PersistentVolume);
    let many = !class.is_empty() && claims.len() >= MIN_CLAIMS && claims.iter().map(set).collect::<BTreeSet<_>>().len() > 1;
    if !(alike || many) || cluster.others_of(&Kind::PersistentVolumeClaim).any(works) {
        return None;
    }
    let evidence =
        rest.iter().fold(Proof::new(state_line(first), phrase!("the claim is Pending", "PVC 处于等待状态")), |proof, it| {
            proof.and(state_line(it), phrase!("also Pending", "同上"))
        });
    if alike {
        return Some(
            Finding::warning(phrase!(
                "{n} claims with no StorageClass are Pending: there is probably no default class",
                "{n} 个没有存储类的 PVC 在等待：可能没有默认存储类",
                n = claims.len()
            ))
            .possible()
            .about(&first.id)
            .also(rest.iter().map(|it| it.id.clone()).collect())
            .why(phrase!(
                "Without a StorageClass, no volumes are provisioned, so the claims can only bind to manually created volumes.",
                "没有存储类就不会自动创建卷，只能绑定人工创建的卷。"
            ))
            .fix(phrase!(
                "Mark a StorageClass as the default, or set `storageClassName` in the claims.",
                "将一个存储类设为默认，或在 PVC 中写明 `storageClassName`。"
            ))
            .run(command!("kubectl get storageclass").step(phrase!("is any class marked as the default?", "其中是否有默认的存储类？")))
            .proof(evidence),
        );
    }
    Some(
        Finding::warning(phrase!(
            "{n} claims of class {class} are Pending: its provisioner is probably not working",
            "{n} 个 PVC 在等待存储类 {class} 的卷：可能是其制备器没有工作",
            n = claims.len(),
            class = class
        ))
        .possible()
        .about(&first.id)
        .also(rest.iter().map(|it| it.id.clone()).collect())
        .why(phrase!(
            "The claims belong to several workloads and have been Pending for more than {minutes} minutes. They all use the \
            same StorageClass.",
            "它们属于多个工作负载，已等待超过 {minutes} 分钟。共同点是存储类。",
            minutes = newest / 60
        ))
        .fix(phrase!("Check the class's provisioner before investigating individual claims.", "先检查该存储类的制备器，再逐个排查 PVC。"))
        .run(
            command!("kubectl get events -A --field-selector involvedObject.kind=PersistentVolumeClaim")
                .step(phrase!("what each claim is waiting for", "每个 PVC 在等待什么")),
        )
        .run(
            command!("kubectl get storageclass {class}", class)
                .step(phrase!("the class's provisioner and volume binding mode", "它的制备器，以及是否等待 Pod")),
        )
        .proof(evidence),
    )
}
