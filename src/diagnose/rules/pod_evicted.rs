//! Pods were evicted by the kubelet.

use crate::base::span::Seen;
use crate::catalogue::eviction::{Pressure, pressures};
use crate::catalogue::stated::states;
use crate::diagnose::families::evictions::evicted_workloads;
use crate::diagnose::families::termination::{RECENT_SECS, shorten_message};
use crate::diagnose::read::recency::newest_event;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_reason;
use crate::model::query::workload::{Group, any_status, groups_by, workload_of};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Pods were evicted by the kubelet.", "Pod 被 kubelet 驱逐。"),
    needs: "kubectl get pods; kubectl describe pod …",
    check,
    ..Rule::DEFAULT
};

/// Why the kubelet evicted it: the newest event, else the message of the pod.
fn eviction_message(pod: &Pod) -> Option<Seen<String>> {
    let event = newest_event(pod.events.iter().filter(|it| it.reason == "Evicted")).map(|it| Seen::new(it.message.clone(), it.span));
    event.or_else(|| pod.fields.get("message").filter(|_| pod_reason(pod) == "Evicted").cloned())
}

fn evicted(pod: &&Pod) -> bool {
    pod_reason(pod) == "Evicted"
        || matches!(pod_reason(pod), "ContainerStatusUnknown" | "Error" | "Failed") && pod.events.iter().any(|it| it.reason == "Evicted")
}

/// Whether the eviction is recent, by its event or the age of the pod. Older ones only leave objects behind.
fn recent(cluster: &Cluster, pod: &Pod) -> bool {
    let event = newest_event(pod.events.iter().filter(|it| it.reason == "Evicted")).map(|it| it.age_secs);
    let young = pod.age_secs.as_ref().is_some_and(|it| it.value <= RECENT_SECS);
    // If the newest thing in the text is the description of an evicted pod, the user is asking about that eviction.
    let newest = pod.fields.contains_key("message") && cluster.now.as_ref().map(|it| it.value) == pod.started.as_ref().map(|it| it.value);
    young || newest || event.is_some_and(|age| age.is_none_or(|age| age <= RECENT_SECS))
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let in_waves = evicted_workloads(cluster);
    let pods = cluster.noteworthy_pods().filter(|pod| evicted(pod) && !in_waves.contains(&(pod.id.namespace.as_deref(), workload_of(pod))));
    let (new, old): (Vec<_>, Vec<_>) = pods.partition(|pod| recent(cluster, pod) && !cluster.is_replaced(pod));
    let groups = [(new, true), (old, false)].map(|(pods, recent)| (groups_by(pods, any_status), recent));
    groups.iter().flat_map(|(groups, recent)| groups.iter().map(|group| finding(group, *recent))).collect()
}

/// The resource that ran out, for the end of the title.
fn ran_short(message: &str) -> Option<Phrase> {
    if pressures(message).any(|it| it == Pressure::Memory) {
        Some(phrase!("the node ran low on memory", "节点内存不足"))
    } else if pressures(message).any(|it| it == Pressure::Disk) {
        Some(phrase!("the node's disk was nearly full", "节点磁盘将满"))
    } else if states("ephemeral-limit-exceeded", message) {
        Some(phrase!("it exceeded its disk limit", "它超出了磁盘用量上限"))
    } else {
        None
    }
}

fn finding(group: &Group<'_>, recent: bool) -> Finding {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let of = namespace_flag(&pod.id);
    let mut evidence = group.proof_of_status(phrase!("the pod's STATUS", "它的 STATUS"));
    let eviction = group.pods().find_map(eviction_message);
    if let Some(eviction) = &eviction {
        evidence = evidence.and(eviction.span, phrase!("the kubelet's message", "kubelet 报告的原因"));
    }
    let message = eviction.map(|it| it.value).unwrap_or_default();
    let (why, fix) = if states("ephemeral-limit-exceeded", &message) || states("emptydir-limit-exceeded", &message) {
        (
            phrase!(
                "The pod exceeded its disk limit: `{message}`. The kubelet evicts such pods even if the node has free space.",
                "它超出了磁盘用量上限：`{message}`。无论节点还有多少空间，kubelet 都会驱逐这样的 Pod。",
                message = shorten_message(&message)
            ),
            phrase!(
                "Raise the limit (`emptyDir.sizeLimit`, `limits.ephemeral-storage`) or reduce disk usage, which is usually logs \
                and caches. A pod without a controller is not recreated.",
                "调高上限（`emptyDir.sizeLimit`、`limits.ephemeral-storage`）或减少写入，通常是日志和缓存在增长。没有控\
                制器的 Pod 不会被重建。"
            ),
        )
    } else if pressures(&message).next().is_some() {
        (
            phrase!(
                "The node ran low on a resource: `{message}`. The kubelet evicts pods until the node recovers, starting with \
                those that exceed their requests.",
                "节点资源不足：`{message}`。kubelet 会持续驱逐 Pod 直到节点恢复，先驱逐用量超过请求值的。",
                message = shorten_message(&message)
            ),
            phrase!(
                "Free up that resource on the node, and set requests so that the scheduler and kubelet can account for each pod.",
                "在该节点上释放这种资源，并设置 requests，让调度器和 kubelet 了解每个 Pod 的需求。"
            ),
        )
    } else {
        (
            phrase!(
                "The kubelet evicted the pod because the node ran low on a resource or the pod exceeded a limit. The Pod object \
                remains until it is deleted.",
                "节点资源不足，或 Pod 超出了允许的用量，因此 kubelet 将其驱逐。Pod 对象会保留到被删除为止。"
            ),
            phrase!("Check the pod's status message to see which resource ran out.", "查看 Pod 的状态消息，确认是哪种资源不足。"),
        )
    };
    let leftovers = || {
        (
            phrase!(
                "Only the Pod object remains; its controller has created a replacement. The list does not show when the eviction \
                happened, but one within the last hour would have an event.",
                "只剩下 Pod 对象，控制器已经创建了替代的 Pod。列表看不出是何时驱逐的；最近一小时内的驱逐会有事件。"
            ),
            phrase!("Delete these pods once you no longer need their status messages.", "如果不再需要其中的消息，删除这些 Pod 即可。"),
        )
    };
    let (why, fix) = match (recent, message.is_empty()) {
        (true, _) => (why, fix),
        (false, true) => leftovers(),
        (false, false) => (why, leftovers().1),
    };
    let next = match &pod.node {
        Some(node) if !message.is_empty() => command!("kubectl describe node {node}", node = node.value)
            .step(phrase!("whether the node is still under pressure", "该节点是否仍然缺少这种资源")),
        None if !message.is_empty() => {
            command!("kubectl get pod{of} {name} -o wide", of, name).step(phrase!("which node the pod was on", "它原来在哪个节点上"))
        }
        _ => command!("kubectl describe pod{of} {name}", of, name).step(phrase!("which resource ran out", "是哪种资源")),
    };
    let mut title = if recent {
        group.title(phrase!("{name} was evicted", "{name} 被驱逐", name = name), |n, workload| {
            phrase!("{n} pods of {workload} were evicted", "{workload} 的 {n} 个 Pod 被驱逐", n = n, workload = workload)
        })
    } else {
        group.title(phrase!("{name} was evicted earlier", "{name} 早先被驱逐", name = name), |n, workload| {
            phrase!("{n} pods of {workload} were evicted earlier", "{workload} 的 {n} 个 Pod 早先被驱逐", n = n, workload = workload)
        })
    };
    if let Some(reason) = ran_short(&message) {
        title = phrase!("{title}: {reason}", "{title}：{reason}", title = title, reason = reason);
    }
    Finding::with_severity(if recent { Severity::Warning } else { Severity::Info }, title)
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(fix)
        .run(next)
        .proof(evidence)
}
