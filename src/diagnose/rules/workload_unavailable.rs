//! A Deployment, `StatefulSet` or `DaemonSet` lacks ready pods, and nothing else in the text explains it: its pods are not shown, or were
//! never created.

use std::collections::BTreeMap;

use crate::base::span::Span;
use crate::diagnose::families::name_list::name_list;
use crate::diagnose::families::refused_pods::refused;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;
use crate::model::query::workload::workload_name;
use crate::model::workload::Replicas;

pub(super) const DEPTH: Depth = Depth::Outcome;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A Deployment, StatefulSet or DaemonSet has fewer ready pods than desired.",
        "Deployment、StatefulSet 或 DaemonSet 的就绪 Pod 少于期望。"
    ),
    needs: "kubectl get deploy,sts,ds -A",
    check,
    explains: &[
        Link { effect: "log-refused-joined", because: crate::diagnose::families::service_links::link_called_service },
        Link { effect: "webhook-backend-down", because: crate::diagnose::families::webhook::link_service },
        Link {
            effect: "svc-no-endpoints",
            because: |_, cause, effect| {
                let named = |id: &ObjectRef| id.namespace == effect.subject.namespace && id.name == effect.subject.name;
                cause
                    .also
                    .iter()
                    .chain([&cause.subject])
                    .any(named)
                    .then(|| phrase!("the workload with that name has no ready pods", "同名的工作负载没有就绪的 Pod"))
            },
        },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut by_namespace: BTreeMap<Option<&str>, Vec<Short<'_>>> = BTreeMap::new();
    for short in cluster.others.values().filter_map(|it| short(cluster, it)) {
        by_namespace.entry(short.it.id.namespace.as_deref()).or_default().push(short);
    }
    by_namespace.values().filter_map(|all| finding(all)).collect()
}

/// A workload that lacks pods.
struct Short<'a> {
    it: &'a Other,
    wanted: u64,
    ready: u64,
    /// Its pods are listed and ready, but fewer than it wants.
    uncreated: bool,
    /// One of its pods, if all that it wants are listed as ready and it still counts fewer.
    listed: Option<&'a Pod>,
    span: Span,
}

/// Longer than the start of one pod takes, image included.
const STARTING_SECS: i64 = 600;

/// Whether a pod belongs to it, by its owner or its name.
fn owns(it: &Other, pod: &Pod) -> bool {
    let workload = workload_name(pod);
    let own = workload == it.id.name
        || it.id.kind == Kind::StatefulSet
            && workload.rsplit_once('-').is_some_and(|(name, at)| name == it.id.name && at.parse::<u32>().is_ok());
    own && pod.id.namespace == it.id.namespace
}

fn short<'a>(cluster: &'a Cluster, it: &'a Other) -> Option<Short<'a>> {
    if !matches!(it.id.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicationController) {
        return None;
    }
    let Replicas { wanted, ready, updated, created, span } = it.replicas().filter(|it| it.wanted > it.ready)?;
    // Its newest version was complete once, so it is not starting.
    let served = it.condition("Progressing").is_some_and(|it| it.reason == "NewReplicaSetAvailable");
    // Only a Deployment has conditions. Without its pods in the text, the one that says it is unavailable is the answer.
    let unavailable = cluster.pods.is_empty() && it.condition("Available").is_some_and(|it| it.status == "False");
    // A row without an age, or a description that ends before its conditions, shows no sign of a start.
    let only_counts = it.condition("Progressing").is_none() && it.field(&["READY", "DESIRED", "Replicas"]).is_some();
    let may_be_starting = it.id.kind == Kind::Deployment && cluster.age_of(it).is_none() && !only_counts;
    let old = served || unavailable || !may_be_starting && cluster.has_had_time(it, STARTING_SECS);
    // A rollout replaces some of the pods at a time.
    let rolling = ready > 0 && updated.is_some_and(|it| it < created.unwrap_or(wanted).min(wanted));
    // Missing pods on a node that is down are a fault of the node.
    let down = cluster.nodes.values().filter(|node| node.is_ready() == Some(false)).count() as u64;
    let of_node = if it.id.kind == Kind::DaemonSet { wanted - ready <= down } else { down > 0 };
    let stuck = it.condition("Progressing").is_some_and(|it| it.reason == "ProgressDeadlineExceeded")
        || cluster.messages.iter().any(|message| message.text.contains(&format!("deployment \"{}\"", it.id.name)));
    if !old || rolling || of_node || stuck {
        return None;
    }
    // A pod that is not ready has its own finding, or is starting. If one has just become ready, the counts are older than the list.
    let pods: Vec<&Pod> = cluster.pods_related(it.id.namespace.as_deref(), &it.id.name).filter(|pod| owns(it, pod)).collect();
    let enough = pods.len() as u64 >= wanted;
    let for_long = |pod: &&Pod| {
        let restarted =
            pod.restarts.as_ref().is_some_and(|it| it.value.count > 0 && it.value.last_ago_secs.is_none_or(|ago| ago < STARTING_SECS));
        !restarted && pod.age_secs.as_ref().is_some_and(|it| it.value >= STARTING_SECS)
    };
    if pods.iter().any(|pod| pod.is_ready() != Some(true)) || enough && !(ready == 0 && pods.iter().all(for_long)) {
        return None;
    }
    let listed = pods.first().copied().filter(|_| enough);
    let refused =
        refused(cluster, &[""]).iter().any(|refused| refused.workload.name == it.id.name && refused.workload.namespace == it.id.namespace);
    let has_event = cluster.events.iter().any(|event| {
        event.kind == "Warning"
            && event.object.as_ref().is_some_and(|id| {
                id.kind == Kind::Pod
                    && id.name.starts_with(&it.id.name)
                    && !cluster.pods.contains_key(id)
                    && owns(it, &Pod::new(id.clone()))
            })
    });
    if refused || has_event {
        return None;
    }
    // Pod names truncate a long workload name, so the pods cannot be matched to it.
    if it.id.name.len() > 40 && cluster.pods_in(it.id.namespace.as_deref()).next().is_some() {
        return None;
    }
    let uncreated = it.id.namespace.is_some() && cluster.scope.covering(&Kind::Pod, it.id.namespace.as_deref()).is_some();
    Some(Short { it, wanted, ready, uncreated, listed, span })
}

fn finding(all: &[Short<'_>]) -> Option<Finding> {
    let (first, rest) = all.split_first()?;
    let Short { it, wanted, ready, uncreated, listed, span } = first;
    let name = it.id.name.as_str();
    let mut evidence =
        Proof::new(*span, phrase!("{ready} of {wanted} ready", "就绪 {ready}，期望 {wanted}", ready = ready, wanted = wanted));
    for other in rest.iter().take(5) {
        evidence = evidence.and(other.span, phrase!("the same", "同上"));
    }
    let of = namespace_flag(&it.id);
    let resource = it.id.kind.name();
    let lower = resource.to_ascii_lowercase();
    let describe =
        command!("kubectl describe {lower}{of} {name}", lower, of, name).step(phrase!("its conditions and events", "它的状况与事件"));
    let pods = command!("kubectl get pods{of} -o wide", of)
        .step(phrase!("which pods are not ready, and on which nodes", "哪些 Pod 未就绪，在哪些节点上"));
    let (why, fix, next) = if let Some(pod) = listed {
        evidence = evidence.and(pod_line(pod), phrase!("its pod: all containers ready", "它的 Pod：所有容器均已就绪"));
        (
            phrase!(
                "A pod's READY column counts containers, but controllers use its Ready condition. That condition is False while the \
                node is not reporting (its kubelet is unreachable or was restarted) or a readiness gate is unmet. Services also \
                send no traffic to such a pod.",
                "Pod 的 READY 列统计的是容器；控制器依据的是 Pod 的 Ready 状况。节点没有上报（kubelet 失联或刚重启）或就\
                绪门控（readiness gate）未满足时，该状况为 False。Service 也不会向这样的 Pod 发送流量。"
            ),
            phrase!(
                "Check the node first, then the pod's conditions. If both are fine, kube-controller-manager may be lagging.",
                "先检查节点，再看 Pod 的状况。如果两者都正常，可能是 kube-controller-manager 滞后。"
            ),
            vec![
                command!("kubectl get nodes").step(phrase!("whether its node is Ready", "它所在的节点是否为 Ready")),
                command!("kubectl describe pod{of} {name}", of, name = pod.id.name)
                    .step(phrase!("its conditions and readiness gates", "它的状况与就绪门控")),
            ],
        )
    } else if *uncreated {
        (
            phrase!(
                "The text lists every pod in the namespace: the workload's existing pods are ready, and the rest were never created. \
                Either they are being rejected (quota, Pod Security, a webhook), or the controller manager is not working.",
                "文本中有该命名空间的所有 Pod：已有的都就绪，其余的根本没有创建。可能是创建请求被拒绝（配额、Pod 安全标\
                准、Webhook），或控制器管理器没有工作。"
            ),
            phrase!(
                "Check the FailedCreate events of the workload or its ReplicaSet. If there are none, check kube-controller-manager.",
                "查看该工作负载或其 ReplicaSet 的 FailedCreate 事件；如果没有，检查 kube-controller-manager。"
            ),
            vec![
                command!("kubectl get events{of} --field-selector reason=FailedCreate", of)
                    .step(phrase!("what is rejecting the pods, and why", "是谁拒绝了 Pod，为什么")),
                describe,
            ],
        )
    } else {
        (
            phrase!(
                "The text does not show the missing pods, so the cause is unknown. They may be Pending, crashing or failing their \
                readiness probe.",
                "文本中没有缺少的 Pod，因此看不出原因：它们可能处于 Pending、崩溃，或就绪探针失败。"
            ),
            phrase!("List the pods, then describe one that is not ready.", "列出 Pod，再查看其中一个未就绪的。"),
            vec![pods, describe],
        )
    };
    let none = all.iter().any(|it| it.ready == 0);
    let parts = name_list(all.iter().map(|it| it.it.id.name.as_str()));
    Some(
        Finding::with_severity(
            if none { Severity::Critical } else { Severity::Warning },
            if rest.is_empty() {
                phrase!(
                    "{resource} {name}: {ready} of {wanted} ‹pod is|pods are› ready",
                    "{resource} {name}：{wanted} 个 Pod 中有 {ready} 个就绪",
                    resource = resource,
                    name = name,
                    ready = ready,
                    wanted = wanted
                )
            } else {
                phrase!(
                    "{n} workloads have too few ready pods: {parts}",
                    "{n} 个工作负载缺少就绪的 Pod：{parts}",
                    n = all.len(),
                    parts = parts
                )
            },
        )
        .likely()
        .about(&it.id)
        .also(rest.iter().map(|it| it.it.id.clone()).collect())
        .why(why)
        .fix(fix)
        .steps(next)
        .proof(evidence),
    )
}
