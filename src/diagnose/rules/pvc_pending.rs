//! A claim waits for a volume, and no event explains it: its class binds at once, or it names one volume.

use crate::diagnose::families::storage_links::WAITING_PODS;
use crate::diagnose::families::termination::{join_sentences, shorten_message};
use crate::diagnose::rule::prelude::*;
use crate::model::query::storage::{pending_claims, pending_event, state_line, storage_class, storage_field, volume_status};

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("A claim is Pending, and no event explains why.", "PVC 一直在等待卷，而没有事件说明原因。"),
    needs: "kubectl get pvc,pv,sc -A",
    check: |cluster| pending_claims(cluster).iter().filter_map(|claim| finding(cluster, claim)).collect(),
    explains: WAITING_PODS,
    ..Rule::DEFAULT
};

/// Provisioning takes a while.
const GRACE_SECS: i64 = 300;
/// After this long, even a claim whose class waits for a pod usually has its volume.
const LONG_SECS: i64 = 3_600;

/// An informational finding: whether the claim is overdue depends on its class, which the text does not show.
fn class_not_shown(claim: &Other, class: &str, evidence: Proof, mut next: Vec<Step>) -> Finding {
    next.push(
        command!("kubectl get storageclass {class}", class)
            .step(phrase!("whether the class binds immediately or waits for a pod", "它是立即绑定，还是等待 Pod")),
    );
    Finding::info(phrase!(
        "PVC {name} is Pending: no volume of class {class} yet",
        "PVC {name} 处于 Pending：尚未得到存储类 {class} 的卷",
        name = claim.id.name,
        class = class
    ))
    .about(&claim.id)
    .why(phrase!(
        "This is normal if the StorageClass waits for a pod to use the claim (WaitForFirstConsumer). Otherwise, the \
        provisioner is not responding or the class does not exist.",
        "如果该存储类等待第一个使用此 PVC 的 Pod（WaitForFirstConsumer），这是正常的。如果它立即绑定，则是制备器\
        没有响应，或该存储类不存在。"
    ))
    .fix(phrase!("Check the claim's events to see what it is waiting for.", "查看该 PVC 的事件：其中说明它在等待什么。"))
    .steps(next)
    .proof(evidence)
}

fn finding(cluster: &Cluster, claim: &Other) -> Option<Finding> {
    let age = cluster.age_of(claim);
    if age.is_some_and(|it| it < GRACE_SECS) {
        return None;
    }
    let event = pending_event(cluster, claim);
    let name = claim.id.name.as_str();
    let mut evidence = Proof::new(state_line(claim), phrase!("the claim is Pending", "PVC 处于等待状态"));
    let volume = storage_field(claim, ["VOLUME", "Volume", "spec.volumeName"]);
    let next = vec![
        command!("kubectl describe pvc{of} {name}", of = namespace_flag(&claim.id), name)
            .step(phrase!("the events show why the claim is Pending", "它的事件：为何等待")),
    ];
    // Other rules cover events that say more; waiting for a pod is not a fault.
    if event.is_some_and(|it| it.reason != "Provisioning" && (volume.is_none() || it.reason != "FailedBinding")) {
        return None;
    }
    if let Some(event) = event {
        evidence = evidence.and(event.span, phrase!("the latest event", "最近的事件"));
    }
    if let Some(volume) = volume {
        Some(waits_for_named_volume(cluster, claim, &volume.value, evidence, next))
    } else if cluster.scope.covering(&Kind::StorageClass, None).is_none() && event.is_none() {
        reason_not_shown(claim, age, evidence, next)
    } else {
        class_binds_immediately(cluster, claim, evidence, next)
    }
}

/// The finding for a claim whose `volumeName` is `wanted`.
fn waits_for_named_volume(cluster: &Cluster, claim: &Other, wanted: &str, mut evidence: Proof, mut next: Vec<Step>) -> Finding {
    let name = claim.id.name.as_str();
    let shown = cluster.others.get(&ObjectRef::cluster_scoped(Kind::PersistentVolume, wanted));
    let owner = shown.and_then(|it| storage_field(it, ["CLAIM", "Claim", "spec.claimRef.name"]));
    let mut severity = Severity::Critical;
    let (volume_state, confidence) = match shown {
        Some(it) => {
            evidence = evidence.and(state_line(it), phrase!("the requested volume", "它等待的卷"));
            let of = owner.map_or_else(|| "—".to_owned(), |it| it.value.clone());
            (
                phrase!(
                    "The volume is {state} and reserved for {of}.",
                    "该卷的状态是 {state}，归属于 {of}。",
                    state = volume_status(it),
                    of = of
                ),
                Confidence::Likely,
            )
        }
        None if cluster.scope.covering(&Kind::PersistentVolume, None).is_some() => {
            (phrase!("No volume with that name exists.", "没有这个名称的卷。"), Confidence::Certain)
        }
        None => {
            // The volume may exist, so the claim may still bind.
            severity = Severity::Warning;
            (phrase!("The input does not include that volume.", "文本中没有显示该卷。"), Confidence::Likely)
        }
    };
    let title =
        phrase!("PVC {name} is waiting for a specific volume, {wanted}", "PVC {name} 只等待卷 {wanted}", name = name, wanted = wanted);
    let why = join_sentences(
        &phrase!(
            "A claim that names a volume cannot bind to any other, and the class, size and access modes must still match.",
            "指定了卷名的 PVC 只能绑定到该卷，且存储类、容量和访问模式也必须匹配。"
        ),
        &volume_state,
    );
    let fix = phrase!(
        "Create that volume or make it available (a Released volume keeps its old `claimRef` until you remove it), or \
        recreate the claim without `volumeName`.",
        "创建该卷或使其可用（Released 的卷在清除旧的 `claimRef` 之前不会重新绑定），或去掉 `volumeName` 重建 PVC。"
    );
    next.insert(
        0,
        command!("kubectl get pv {wanted} -o yaml", wanted)
            .step(phrase!("the volume's status, claimRef, class, size and access modes", "它的状态、claimRef、存储类、容量与访问模式")),
    );
    Finding::with_severity(severity, title).confidence(confidence).about(&claim.id).why(why).fix(fix).steps(next).proof(evidence)
}

/// The finding if the text has neither an event nor the list of classes. `age` is in seconds.
fn reason_not_shown(claim: &Other, age: Option<i64>, evidence: Proof, mut next: Vec<Step>) -> Option<Finding> {
    let name = claim.id.name.as_str();
    // A row without an age does not suggest that the claim is new.
    let is_undated_row = age.is_none() && claim.field(&["STATUS"]).is_some();
    let may_be_new = !is_undated_row && age.is_none_or(|it| it < LONG_SECS);
    if let Some(class) = storage_class(claim).filter(|_| may_be_new) {
        return Some(class_not_shown(claim, class, evidence, next));
    }
    // Old tables have no column for the class.
    let shows_class = claim.field(&["STORAGECLASS", "StorageClass", "spec.accessModes.0"]).is_some();
    if !shows_class && may_be_new {
        return None;
    }
    let title =
        phrase!("PVC {name} is still unbound, and the input does not show why", "PVC {name} 一直没有卷，文本没有说明原因", name = name);
    let why = match storage_class(claim) {
        Some(class) => phrase!(
            "Either StorageClass {class} is waiting for a pod to use the claim, or its provisioner is failing.",
            "可能是存储类 {class} 在等待使用该 PVC 的 Pod，而没有这样的 Pod；也可能是其制备器出错。",
            class = class
        ),
        None if is_undated_row => phrase!(
            "Unless the claim is new or is waiting for its first pod, no volume matches it or its provisioner is failing.",
            "除非该 PVC 刚刚创建或在等待第一个 Pod，否则是没有匹配的卷，或其制备器出错。"
        ),
        None => phrase!(
            "The claim has no StorageClass, so no volume is provisioned. Either there is no default class, or the claim sets \
            `storageClassName: \"\"`.",
            "它没有存储类，因此不会自动创建卷：集群没有默认存储类，或该 PVC 写了 `storageClassName: \"\"`。"
        ),
    };
    let fix = phrase!("Check the claim's events and fix the error they report.", "查看它的事件，并修复其中报告的错误。");
    next.push(
        command!("kubectl get storageclass").step(phrase!("the classes, and which is the default", "现有的存储类，以及默认的是哪个")),
    );
    Some(Finding::warning(title).likely().about(&claim.id).why(why).fix(fix).steps(next).proof(evidence))
}

/// The finding for a claim whose class should have provided a volume without waiting for a pod.
fn class_binds_immediately(cluster: &Cluster, claim: &Other, mut evidence: Proof, mut next: Vec<Step>) -> Option<Finding> {
    let name = claim.id.name.as_str();
    let class = storage_class(claim)?;
    let shown = cluster.others.get(&ObjectRef::cluster_scoped(Kind::StorageClass, class))?;
    let mode = storage_field(shown, ["VOLUMEBINDINGMODE", "VolumeBindingMode", "volumeBindingMode"]);
    let mode = mode.filter(|it| it.value == "Immediate")?;
    let driver = storage_field(shown, ["PROVISIONER", "Provisioner", "provisioner"]).map_or("?", |it| it.value.as_str());
    evidence = evidence.and(mode.span, phrase!("the class binds immediately", "它的存储类立即绑定"));
    // This class has no provisioner. Source: kubernetes.io, "Storage Classes", local.
    let manual = driver == "kubernetes.io/no-provisioner";
    let title = phrase!(
        "PVC {name} is Pending, waiting for a volume of class {class}",
        "PVC {name} 处于 Pending，在等待存储类 {class} 的卷",
        name = name,
        class = class
    );
    let why = if manual {
        phrase!(
            "The class has no provisioner, so its volumes must be created manually, and none matches this claim.",
            "该存储类没有制备器：卷由人工创建，而没有一个符合该 PVC。"
        )
    } else {
        phrase!(
            "The class binds immediately, so the volume should exist within a minute or two. The provisioner {driver} is \
            unresponsive or failing.",
            "该存储类立即绑定，卷应在一两分钟内创建好。制备器 {driver} 没有响应，或创建失败。",
            driver = driver
        )
    };
    let fix = if manual {
        phrase!(
            "Create a PersistentVolume of this class with enough capacity and the same access mode.",
            "创建一个属于该存储类、容量足够且访问模式相同的 PersistentVolume。"
        )
    } else {
        phrase!(
            "Check that the {driver} pods are running, and read the controller's log.",
            "检查 {driver} 的 Pod 是否在运行，并查看其控制器的日志。",
            driver = shorten_message(driver)
        )
    };
    next.push(command!("kubectl get deploy,sts,ds -A").step(phrase!("is the provisioner running?", "制备器是否在运行")));
    Some(Finding::critical(title).likely().about(&claim.id).why(why).fix(fix).steps(next).proof(evidence))
}
