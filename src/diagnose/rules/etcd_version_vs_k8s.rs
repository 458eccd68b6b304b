//! etcd runs a version that may corrupt its data.

use crate::diagnose::families::flags_step::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::component::Role;
use crate::model::query::pods::pods_of;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("This etcd version has a known data corruption bug.", "etcd 的版本存在会损坏数据的已知缺陷。"),
    needs: "kubectl describe pod etcd-…",
    check,
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut res: Vec<Finding> = Vec::new();
    for pod in pods_of(cluster, Role::Etcd) {
        let Some(image) = pod.containers.iter().find_map(|it| it.image.as_ref()) else { continue };
        let tag = image.value.split('@').next().and_then(|it| it.rsplit_once(':')).map_or("", |(_, tag)| tag.trim_start_matches('v'));
        let version = tag.split('-').next().unwrap_or_default();
        // Source: etcd's announcement of March 2022 and CHANGELOG-3.5; 3.5.3 fixes it.
        if !matches!(version, "3.5.0" | "3.5.1" | "3.5.2") {
            continue;
        }
        if let Some(first) = res.first_mut() {
            first.also.push(pod.id.clone());
            first.evidence = first.evidence.clone().and(image.span, phrase!("same here", "同上"));
            continue;
        }
        let found = Finding::info(phrase!(
            "etcd {version} can corrupt its data if it is killed",
            "etcd {version} 被强制终止时可能损坏数据",
            version = version
        ))
        .about(&pod.id)
        .why(phrase!(
            "In 3.5.0 to 3.5.2, a member that crashes under load can restart with data that silently differs from the other \
            members'. The etcd project advises against these versions.",
            "3.5.0 至 3.5.2 的成员若在负载下异常终止，重启后数据可能与其他成员不同，而且没有任何提示。etcd 项目不建\
            议使用这些版本。",
        ))
        .fix(phrase!(
            "Take a snapshot, then upgrade to the latest 3.5 release, one member at a time. Until then, set \
            `--experimental-initial-corrupt-check=true`.",
            "先做快照，再逐个成员升级到最新的 3.5；在此之前设置 `--experimental-initial-corrupt-check=true`。"
        ))
        .run(describe(pod))
        .proof(Proof::new(image.span, phrase!("the etcd version", "它的版本")));
        res.push(found);
    }
    res
}
