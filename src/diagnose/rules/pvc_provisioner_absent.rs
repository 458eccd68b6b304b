//! A claim waits for an external provisioner that does not create its volume.

use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{pending_claims, pending_event, state_line};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A claim is waiting for an unresponsive provisioner.", "PVC 等待的制备器没有响应。"),
    needs: "kubectl describe pvc …, kubectl get pods -A",
    check: |cluster| pending_claims(cluster).iter().filter_map(|claim| finding(cluster, claim)).collect(),
    explains: crate::diagnose::families::storage_links::WAITING_PODS,
    ..Rule::DEFAULT
};

/// Cloud disks take a minute or two.
const GRACE_SECS: i64 = 180;

fn finding(cluster: &Cluster, claim: &Other) -> Option<Finding> {
    let name = crate::model::query::storage::claim_name(claim);
    let event = pending_event(cluster, claim).filter(|it| it.reason == "ExternalProvisioning")?;
    let driver = crate::model::query::storage::event_driver(event)?;
    let age = crate::model::query::storage::storage_field(claim, ["AGE", "", ""]).and_then(|it| crate::base::time::parse_age(&it.value));
    if age.or(event.first_age_secs).is_some_and(|it| it < GRACE_SECS) {
        return None;
    }
    let mut evidence = Proof::new(event.span, phrase!("waiting for {driver}", "它在等待 {driver}", driver = driver))
        .and(state_line(claim), phrase!("the claim is Pending", "PVC 处于等待状态"));
    // Other provisioners have no such object: rancher.io/local-path. Source: kubernetes-csi.github.io, "CSIDriver Object".
    let drivers = cluster.scope.covering(&Kind::CSIDriver, None).filter(|_| driver.contains("csi"));
    let drivers = drivers.filter(|_| cluster.others_of(&Kind::CSIDriver).all(|it| it.id.name != driver));
    let words = crate::model::query::storage::driver_name_parts(driver);
    let there = cluster.pods.values().find(|pod| words.iter().any(|word| pod.id.name.contains(word)));
    let why = if let Some(list) = drivers {
        evidence = evidence.and(list.span, phrase!("no such CSI driver is registered", "没有注册这个 CSI 驱动"));
        phrase!(
            "Only {driver} can provision this volume, and the cluster has no CSIDriver with that name, so the driver is \
            probably not installed.",
            "只有 {driver} 能创建该卷，而集群中没有同名的 CSIDriver：该驱动很可能没有安装。",
            driver = driver
        )
    } else if let Some(pod) = there {
        phrase!(
            "Only {driver} can provision this volume. The log of its pod, probably {pod}, should show why it has not.",
            "只有 {driver} 才能创建这个卷。查看它的 Pod（可能是 {pod}）的日志，了解为何没有创建。",
            driver = driver,
            pod = pod.id.name
        )
    } else if cluster.scope.covers_all(&Kind::Pod) {
        phrase!(
            "Only {driver} can provision this volume, and no pod in any namespace has a similar name, so the driver is \
            probably not installed.",
            "只有 {driver} 才能创建这个卷，而所有命名空间中都没有名称相近的 Pod：它很可能没有安装。",
            driver = driver
        )
    } else {
        phrase!(
            "Only {driver} can provision this volume. The input does not show whether it is running.",
            "只有 {driver} 才能创建这个卷。文本中看不出它是否在运行。",
            driver = driver
        )
    };
    Some(
        Finding::critical(phrase!(
            "PVC {name} is waiting for the provisioner {driver}",
            "PVC {name} 在等待制备器 {driver}",
            name = name,
            driver = driver
        ))
        .confidence(if drivers.is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&claim.id)
        .why(why)
        .fix(phrase!(
            "Install or fix the provisioner {driver}, or recreate the claim with another class.",
            "安装或修复制备器 {driver}，或用其他存储类重建 PVC。",
            driver = driver
        ))
        .run(match there {
            Some(pod) => command!("kubectl logs{of} {name} --all-containers --tail=50", of = namespace_flag(&pod.id), name = pod.id.name)
                .step(phrase!("why the volume is not being provisioned", "为何没有创建卷")),
            None => command!("kubectl get csidrivers").step(phrase!("is the CSI driver installed?", "CSI 驱动是否已安装")),
        })
        .run(command!("kubectl get deploy,sts,ds -A").step(phrase!("are the driver's pods running?", "它的 Pod 是否在运行")))
        .run(
            command!("kubectl describe pvc{of} {name}", of = namespace_flag(&claim.id), name)
                .step(phrase!("the latest event", "最新的事件")),
        )
        .proof(evidence),
    )
}
