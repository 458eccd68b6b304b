//! A reference to a ConfigMap, Secret, key, claim, service account, Role, Gateway or scale target is broken.

use std::collections::BTreeSet;

use crate::diagnose::families::broken_names::misnamed;
use crate::diagnose::families::name_list::name_list;
use crate::diagnose::families::wiring::{STOPS_PODS, describe, described, is_unchosen, is_working, list};
use crate::diagnose::rule::prelude::*;
use crate::model::graph::{Break, Link as Reference, Relation, closest};
use crate::model::spec::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("An object refers to a name or a key that does not exist.", "对象引用了不存在的名称或键。"),
    needs: "manifests; kubectl get deploy,configmaps,secrets,pvc,serviceaccounts -o yaml",
    check,
    explains: STOPS_PODS,
    ..Rule::DEFAULT
};

/// One finding for each holder and target, however often the reference is repeated.
fn check(cluster: &Cluster) -> Vec<Finding> {
    let is_own = |it: &&Reference| matches!(it.relation, Relation::Needs | Relation::Uses | Relation::Scales | Relation::Attaches);
    let mut found: Vec<Finding> = Vec::new();
    let mut seen = BTreeSet::new();
    for link in cluster.graph.links().iter().filter(is_own).filter(|it| it.broken().is_some()) {
        let Some(holder) = cluster.graph.spec(&link.from).filter(|it| !is_working(cluster, it)) else { continue };
        let finding = match link.broken() {
            Some(Break::NoKey(key)) => of_key(cluster, holder, link, key),
            _ => of_name(cluster, holder, link),
        };
        let Some(finding) = finding.filter(|_| !is_unchosen(cluster, holder) || is_stopped(cluster, holder, link)) else { continue };
        if seen.insert((&link.from, &link.wanted)) {
            found.push(finding);
        } else if let Some(first) = found.iter_mut().rfind(|it| it.subject == link.from && it.also == finding.also) {
            // The fix is complete only with every line.
            first.evidence = finding.edits().iter().fold(first.evidence.clone(), |proof, edit| proof.with_edit(Some(edit.clone())));
        }
    }
    found
}

/// Whether pods of the holder wait to start, as they do for a reference like this.
fn is_stopped(cluster: &Cluster, holder: &Spec, link: &Reference) -> bool {
    let waits = |pod: &Pod| pod.is_well() == Some(false) && !pod.is_over() && pod.restarts.as_ref().is_none_or(|it| it.value.count == 0);
    link.relation == Relation::Needs
        && !matches!(link.broken(), Some(Break::Missing(_)))
        && cluster.graph.pods_of(cluster, holder).any(waits)
}

/// Whether an event or a container's state names the missing object. The rules for those messages then have the answer.
fn is_reported(cluster: &Cluster, link: &Reference) -> bool {
    let quoted = format!("\"{}\"", link.wanted.name);
    let containers = cluster.noteworthy_pods().flat_map(|pod| &pod.containers).filter_map(|it| it.message.as_ref());
    cluster.events.iter().map(|it| &it.message).chain(containers.map(|it| &it.value)).any(|message| message.contains(&quoted))
}

fn of_name(cluster: &Cluster, holder: &Spec, link: &Reference) -> Option<Finding> {
    let is_missing = matches!(link.broken(), Some(Break::Missing(_)));
    // Governing Services, classes, scale targets and certificates have rules of their own, which know when the absence does harm.
    let has_own_rule = match link.wanted.kind {
        Kind::Service => true,
        _ if link.wanted.kind == Kind::StorageClass || link.relation == Relation::Scales => holder.form != Form::Manifest || is_missing,
        _ => is_missing && (link.relation == Relation::Uses || is_reported(cluster, link)),
    };
    let has_run = cluster.graph.pods_of(cluster, holder).any(|pod| pod.restarts.as_ref().is_some_and(|it| it.value.count > 0));
    let it = misnamed(cluster, holder, link).filter(|_| !has_own_rule && !has_run)?;
    let why = match (link.relation, &link.wanted.kind) {
        (Relation::Needs, Kind::ServiceAccount) => {
            phrase!(
                "The API server rejects pods whose service account does not exist.",
                "ServiceAccount 不存在时，API 服务器会拒绝创建 Pod。"
            )
        }
        (Relation::Needs, Kind::PersistentVolumeClaim) => {
            phrase!("The pods stay Pending until the PVC exists.", "在该 PVC 存在之前，它的 Pod 会一直 Pending。")
        }
        (Relation::Needs, _) => phrase!(
            "The containers cannot start until the object exists. The pods stay in ContainerCreating or CreateContainerConfigError.",
            "在该对象存在之前容器不会启动：Pod 会停在 ContainerCreating 或 CreateContainerConfigError。"
        ),
        (Relation::Scales, _) => phrase!("An autoscaler has no effect without its target.", "找不到目标的自动扩缩器不会扩缩任何对象。"),
        (Relation::Attaches, _) => {
            phrase!("A route receives no traffic unless it is attached to a Gateway.", "没有挂接到 Gateway 的路由不会收到流量。")
        }
        _ => phrase!("The API server accepts the reference, but it has no effect.", "API 服务器会接受该引用，但它不起作用。"),
    };
    let title = phrase!(
        "{holder} refers to {target}, {but}",
        "{holder} 引用 {target}，{but}",
        holder = described(&holder.id),
        target = described(&link.wanted),
        but = it.but
    );
    Some(
        Finding::warning(title)
            .confidence(it.confidence)
            .about(&holder.id)
            .also(it.also)
            .why(why)
            .fix(it.fix)
            .run(list(&link.wanted, phrase!("which names exist", "实际有哪些名称")))
            .proof(it.proof),
    )
}

fn of_key(cluster: &Cluster, holder: &Spec, link: &Reference, key: &Node) -> Option<Finding> {
    let target = cluster.graph.spec(link.targets.first()?)?;
    let (entries, wanted) = (target.data_entries(), key.text()?);
    let keys = || entries.iter().map(|it| it.key.as_str());
    let similar = closest(wanted, keys());
    let meant = entries.iter().find(|it| Some(it.key.as_str()) == similar).or(entries.first().filter(|_| entries.len() == 1));
    let title = phrase!(
        "{holder} reads the key {wanted}, but {target} has only {keys}",
        "{holder} 读取键 {wanted}，但 {target} 只有 {keys}",
        holder = described(&holder.id),
        wanted = wanted,
        target = described(&target.id),
        keys = name_list(similar.into_iter().chain(keys().filter(|it| Some(*it) != similar)))
    );
    // Source: kubelet, `makeMounts`: a subPath that does not exist is created as a directory.
    let why = if key.key == "subPath" {
        phrase!(
            "A subPath must be a key of the mounted object. Otherwise an empty directory is mounted in place of the file, or the mount fails.",
            "subPath 必须是所挂载对象的键，否则挂载的是空目录而不是文件，或者挂载失败。"
        )
    } else {
        phrase!(
            "Keys are case-sensitive. The containers cannot start until the key exists.",
            "键区分大小写。在该键存在之前，容器不会启动。"
        )
    };
    let fix = match similar {
        Some(meant) => phrase!("Change {wanted} to {meant}.", "把 {wanted} 改为 {meant}。", wanted = wanted, meant = meant),
        None => phrase!(
            "Use a key that exists, or add {wanted} to {target}.",
            "改用已有的键，或在 {target} 中添加 {wanted}。",
            wanted = wanted,
            target = described(&target.id)
        ),
    };
    // A wrong key for a file can only mean the existing key, but a variable may really be missing.
    let is_file = !holder.containers().iter().flat_map(|it| it.select("env.*.valueFrom.*.key")).any(|it| it == key);
    let edit = meant.filter(|_| similar.is_some() || is_file).and_then(|it| Edit::set(holder, key, &it.key));
    let proof = Proof::new(key.span, phrase!("the referenced key", "它读取的键"))
        .and(meant.or(entries.first())?.span, phrase!("a key that exists", "实际存在的键"))
        .with_edit(edit);
    Some(
        Finding::warning(title)
            .about(&holder.id)
            .also(vec![target.id.clone()])
            .why(why)
            .fix(fix)
            .run(describe(&target.id, phrase!("its keys in the cluster", "它在集群中的键")))
            .proof(proof),
    )
}
