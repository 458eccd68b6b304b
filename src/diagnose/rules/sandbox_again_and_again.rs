//! The sandboxes of a node's pods keep being recreated although their programs do not fail: runtime and kubelet use different cgroup
//! drivers.

use std::collections::{BTreeMap, BTreeSet};

use crate::diagnose::families::name_list::name_list;
use crate::diagnose::families::termination::RECENT_SECS;
use crate::diagnose::read::recency::ended_ago;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;
use crate::model::query::pods::pod_line;
use crate::model::query::workload::workload_of;

pub(super) const DEPTH: Depth = Depth::State;

pub(super) const RULE: Rule = Rule {
    summary: text!("Pod sandboxes on a node keep being recreated.", "节点上 Pod 的沙箱反复重建。"),
    needs: "kubectl describe pod …, kubectl get pods -A -o wide",
    check,
    explains: &[
        Link { effect: "crashloop", because: ENDS },
        Link { effect: "restarts-recent", because: ENDS },
        Link { effect: "running-not-ready", because: ENDS },
        Link { effect: "readiness-failing", because: ENDS },
        Link { effect: "apiserver-crashloop", because: ENDS },
        Link { effect: "etcd-crashloop", because: ENDS },
        Link { effect: "kcm-crashloop", because: ENDS },
        Link { effect: "scheduler-crashloop", because: ENDS },
        Link { effect: "leader-election-churn", because: ENDS },
        Link { effect: "coredns-not-ready", because: ENDS },
        Link { effect: "cni-agent-crashloop-blast", because: ENDS },
    ],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let mut by_node: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
    for pod in cluster.noteworthy_pods().filter(|pod| recreation_event(pod).is_some() || too_often(cluster, pod)) {
        by_node.entry(pod.node.as_ref().map_or("", |it| it.value.as_str())).or_default().push(pod);
    }
    by_node.iter().filter_map(|(node, pods)| finding(node, pods)).collect()
}

const ENDS: Because = |cluster, cause, effect| {
    let node = |it: &Finding| cluster.pods.get(&it.subject).and_then(|pod| pod.node.as_ref()).map(|node| node.value.clone());
    let there = node(cause).zip(node(effect)).is_none_or(|(one, other)| one == other);
    let restarted = cluster.pods.get(&effect.subject).and_then(|pod| pod.restarts.as_ref()).is_some_and(|it| it.value.count > 0);
    (there && restarted)
        .then(|| phrase!("its pod is being recreated along with the others on that node", "其 Pod 与该节点上的其他 Pod 一起被重建"))
};

/// A reboot or a restart of the runtime causes one or two such events, which are kept for an hour.
const MIN_EVENTS: u64 = 5;
/// After this many restarts the back-off of the kubelet has reached its maximum.
const QUICK: i64 = 6;
/// This many workloads do not fail together by chance.
const MIN_WORKLOADS: usize = 3;

/// The event that shows that the kubelet keeps recreating the sandbox.
fn recreation_event(pod: &Pod) -> Option<&Event> {
    let failed = pod.events.iter().any(|it| it.reason == "FailedCreatePodSandBox");
    let often = |it: &&Event| {
        it.reason == "SandboxChanged"
            && it.count.is_some_and(|count| count >= MIN_EVENTS)
            && it.age_secs.is_none_or(|age| age < RECENT_SECS)
    };
    pod.events.iter().find(often).filter(|_| !failed)
}

/// Whether it restarted more often than the back-off of the kubelet allows for a failing program.
fn too_often(cluster: &Cluster, pod: &Pod) -> bool {
    let count = pod.restarts.as_ref().and_then(|it| i64::try_from(it.value.count).ok()).unwrap_or_default();
    // RESTARTS is the sum over its containers.
    let containers = pod.ready.as_ref().map_or(1, |it| i64::from(it.value.total));
    pod.restarts_possible().is_some_and(|it| count > (it + QUICK) * containers)
        && ended_ago(cluster, pod).is_some_and(|ago| ago < RECENT_SECS)
}

fn finding(node: &str, pods: &[&Pod]) -> Option<Finding> {
    let event = pods.iter().find_map(|pod| Some((*pod, recreation_event(pod)?)));
    if event.is_none() && pods.iter().map(|pod| workload_of(pod)).collect::<BTreeSet<_>>().len() < MIN_WORKLOADS {
        return None;
    }
    let first = event.map_or_else(|| pods.first().copied(), |(pod, _)| Some(pod))?;
    let mut evidence = match event {
        Some((_, event)) => Proof::new(event.span, phrase!("the kubelet is recreating the pod's sandbox", "kubelet 重建它的沙箱")),
        None => Proof::new(pod_line(first), phrase!("more restarts than crash back-off allows", "重启次数超过退避机制允许的上限")),
    };
    for pod in pods.iter().take(5) {
        evidence = evidence.and(pod_line(pod), phrase!("its restarts", "它的重启次数"));
    }
    Some(
        Finding::critical(phrase!(
            "{n} ‹pod keeps|pods keep› being recreated, probably because of a cgroup driver mismatch: {which}",
            "{n} 个 Pod 反复被重建，很可能是 cgroup 驱动不一致：{which}",
            n = pods.len(),
            which = name_list(pods.iter().map(|pod| pod.id.name.as_str()))
        ))
        .likely()
        .about(&first.id)
        .also(pods.iter().filter(|pod| pod.id != first.id).map(|pod| pod.id.clone()).collect())
        .why(phrase!(
            "The applications are probably not at fault. Usually the kubelet uses the systemd cgroup driver and containerd does not, \
            so systemd removes the cgroups that containerd creates.",
            "应用本身很可能没有出错。通常是 kubelet 使用 systemd cgroup 驱动而 containerd 没有，systemd 会清理 containerd 创建的 \
             cgroup。"
        ))
        // Source: containerd/containerd docs/cri/config.md.
        .fix(phrase!(
            "Set `SystemdCgroup = true` for runc in /etc/containerd/config.toml on that node, then restart \
            containerd and the kubelet.",
            "在该节点的 /etc/containerd/config.toml 中为 runc 设置 `SystemdCgroup = true`，再重启 containerd 和 \
            kubelet。"
        ))
        .run(command!("grep -i cgroup /var/lib/kubelet/config.yaml /etc/containerd/config.toml").step_on(
            if node.is_empty() { "NODE" } else { node },
            phrase!("whether the two cgroup drivers match", "两者的 cgroup 驱动是否一致"),
        ))
        .proof(evidence),
    )
}
