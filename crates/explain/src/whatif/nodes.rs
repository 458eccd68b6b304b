//! Describes what happens to unreachable nodes and their pods.

use std::collections::BTreeMap;

use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::component::Role;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::list_names;

use crate::whatif::controller::job_waits;
use crate::whatif::ends::description;
use crate::whatif::evictions::EvictionLimit;
use crate::whatif::left::{End, Left};
use crate::whatif::loss::Lost;
use crate::whatif::situation::Situation;
use crate::whatif::timing::{EVICTION_INTERVAL, SLOW_EVICTION_INTERVAL};
use crate::whatif::volumes::{is_shown, lacks_claim};
use crate::whatif::{Course, Fate, Moment, clock, sources};

/// Adds the moments from the node failure to the last replaced or stuck pod.
pub(super) fn describe(s: &Situation<'_>, lost: &Lost<'_>, course: &mut Course) {
    for (nodes, off) in [(&s.off, true), (&s.cut, false)] {
        let nodes: Vec<&str> = nodes.iter().copied().collect();
        if !nodes.is_empty() {
            begin(s, lost, &nodes, off, course);
        }
    }
    let nodes: Vec<&str> = s.lost().iter().copied().collect();
    if nodes.is_empty() || !s.control.writes() {
        return;
    }
    let names = list_names(nodes.iter().copied());
    let (times, late) = (&s.known.times, s.control.leader_lost == Some(true));
    let ids: Vec<ObjectRef> = nodes.iter().map(|it| ObjectRef::node(*it)).collect();
    let pods = || lost.left.iter().map(|it| &it.pod.id);
    course.moments.push(
        Moment::new(
            times.unknown(late),
            phrase!(
                "{nodes}: NotReady. Services stop routing to the affected pods.",
                "{nodes}：NotReady。Service 不再把请求发给那里的 Pod。",
                nodes = names
            ),
            phrase!(
                "After {grace} s without a Lease renewal, the node controller sets Ready to Unknown and marks the pods not ready. It checks every 5 s.",
                "Lease 超过 {grace} 秒未续约时，节点控制器把 Ready 状况设为 Unknown，并把其 Pod 标记为未就绪。它每 5 秒检查一次。",
                grace = times.grace
            ),
            sources::NODES,
        )
        .touch(ids.iter().chain(pods()), Fate::Out),
    );
    if times.minor.is_none() && !times.own_grace {
        course.assume(
            phrase!(
                "Kubernetes 1.32 or newer. Earlier versions mark a node NotReady after 40 s instead of 50 s.",
                "Kubernetes 1.32 或更高版本。此前，节点静默 40 秒（而不是 50 秒）后标记为 NotReady。"
            ),
            Some(command!("kubectl get nodes -o wide").step(phrase!("the version of each node", "每个节点的版本"))),
        );
    }
    if !evictions_stop(s, lost, &names, course) {
        pods_of(s, lost, &nodes, course);
    }
}

/// Adds the moment of the failure itself.
fn begin(s: &Situation<'_>, lost: &Lost<'_>, nodes: &[&str], off: bool, course: &mut Course) {
    let here = |it: &&Left<'_>| it.pod.node.as_ref().is_some_and(|node| nodes.contains(&node.value.as_str()));
    // The count is meaningless unless the node of every pod is known.
    let unplaced = |pod: &Pod| pod.node.is_none() && pod.status.as_ref().is_none_or(|it| it.value != "Pending");
    let n = if s.known.cluster.pods.values().any(unplaced) { 0 } else { lost.left.iter().filter(here).count() };
    let names = list_names(nodes.iter().copied());
    let what = match (off, n) {
        (true, 0) => phrase!("Power is off on {nodes}.", "{nodes} 断电。", nodes = names),
        (true, _) if !s.control.writes() || s.control.no_address => {
            phrase!("Power is off on {nodes}. Pods that stop: {n}.", "{nodes} 断电：{n} 个 Pod 停止。", nodes = names, n = n)
        }
        (true, _) => phrase!(
            "Power is off on {nodes}. Pods that stop: {n}. kubectl still lists them as Running.",
            "{nodes} 断电：{n} 个 Pod 停止。kubectl 仍显示它们为 Running。",
            nodes = names,
            n = n
        ),
        (false, 0) => phrase!(
            "{nodes}: network down. The containers keep running but are unreachable.",
            "{nodes} 断网：那里的容器继续运行，但外部无法访问。",
            nodes = names
        ),
        (false, _) => phrase!(
            "{nodes}: network down. Pods that keep running but are unreachable: {n}.",
            "{nodes} 断网：{n} 个 Pod 继续运行，但外部无法访问。",
            nodes = names,
            n = n
        ),
    };
    let rule = if s.control.writes() {
        phrase!(
            "A kubelet renews its node's Lease every 10 s, so the failure is not detected yet. Services still route to these pods, \
                and those requests fail.",
            "kubelet 每 10 秒续约一次节点的 Lease，此时还没有谁发现异常。Service 仍把请求发给这些 Pod，这些请求会失败。"
        )
    } else {
        phrase!("Services still route to these pods, and those requests fail.", "Service 仍把请求发给这些 Pod，这些请求会失败。")
    };
    let ids: Vec<ObjectRef> = nodes.iter().map(|it| ObjectRef::node(*it)).collect();
    let members = s.known.cluster.topology.control_plane.iter().filter(|member| nodes.contains(&member.node.as_str()));
    let components = members.flat_map(|member| member.components()).filter_map(|component| component.pod());
    let pods = lost.left.iter().filter(here).map(|it| &it.pod.id).chain(components);
    let fate = if off { Fate::Stopped } else { Fate::CutOff };
    course.moments.push(Moment::new((0, 0), what, rule, sources::NODES).touch(ids.iter().chain(pods), fate));
    if lost.gone.iter().any(|it| it.role == Some(Role::Dns)) {
        let dns = lost.left.iter().filter(|left| left.pod.component.as_ref().is_some_and(|it| it.role == Role::Dns));
        course.moments.push(
            Moment::new(
                (0, 0),
                phrase!("Cluster DNS is down too: pods cannot resolve names.", "集群 DNS 也随之不可用：所有 Pod 都无法解析名称。"),
                phrase!("All DNS pods ran on the failed nodes.", "所有 DNS Pod 都在故障节点上。"),
                sources::DNS,
            )
            .touch(dns.map(|it| &it.pod.id), fate)
            .act(phrase!("Spread the DNS pods across more nodes in advance.", "提前把 DNS Pod 分散到更多节点。")),
        );
    }
    let rest = s.known.nodes.len().saturating_sub(s.lost().len());
    if off
        && s.control.writes()
        && rest > 0
        && !lost.left.is_empty()
        && matches!(lost.eviction_limit, EvictionLimit::None | EvictionLimit::Slow)
    {
        let (from, _) = s.known.times.deleted(s.known.times.toleration, s.control.leader_lost == Some(true));
        course.works.push(phrase!(
            "If power is back within {long}, no pods are rescheduled: the kubelet restarts the containers in place.",
            "如果在 {long}内恢复供电，就不会迁移任何 Pod：kubelet 在原处重新启动容器。",
            long = clock(from)
        ));
    }
}

/// If the node controller stops evictions, adds that moment and returns `true`.
fn evictions_stop(s: &Situation<'_>, lost: &Lost<'_>, nodes: &str, course: &mut Course) -> bool {
    let (what, rule) = match lost.eviction_limit {
        EvictionLimit::None | EvictionLimit::Slow => return false,
        EvictionLimit::All => (
            phrase!("No pod is replaced: no node of the cluster is ready.", "不会替换任何 Pod：集群中没有就绪的节点。"),
            phrase!(
                "When all nodes are unreachable, the node controller assumes a connectivity problem and stops evictions.",
                "所有节点都没有响应时，故障更可能出在控制器与节点之间，因此它不做任何迁移。"
            ),
        ),
        EvictionLimit::Zone { lost, of } => (
            phrase!(
                "No pod is replaced: {lost} of {of} nodes are not ready.",
                "不会替换任何 Pod：{of} 个节点中有 {lost} 个未就绪。",
                lost = lost,
                of = of
            ),
            phrase!(
                "When more than 2 nodes and at least 55% of a zone are not ready, the node controller stops evictions. Pods on a node that failed a few seconds earlier may still be evicted.",
                "未就绪的节点超过 2 个且至少占可用区的 55% 时，节点控制器停止驱逐。早几秒失效的节点上的 Pod 仍可能被驱逐。"
            ),
        ),
    };
    let movable = lost.left.iter().filter(|it| it.end != End::Bound).map(|it| &it.pod.id);
    course.moments.push(
        Moment::new(s.known.times.unknown(s.control.leader_lost == Some(true)), what, rule, sources::RATES)
            .touch(movable, Fate::Stuck)
            .act(if s.control.stranded.is_empty() {
                phrase!(
                    "Bring {nodes} back, or delete the nodes that cannot be recovered.",
                    "恢复 {nodes}，或删除无法恢复的节点。",
                    nodes = nodes
                )
            } else {
                phrase!(
                    "Bring {nodes} back. The other NotReady nodes are healthy.",
                    "恢复 {nodes}。其他 NotReady 的节点没有故障。",
                    nodes = nodes
                )
            }),
    );
    true
}

/// Adds one moment for each group of pods with the same toleration and outcome.
fn pods_of(s: &Situation<'_>, lost: &Lost<'_>, nodes: &[&str], course: &mut Course) {
    let mut groups: BTreeMap<(u32, u32), Vec<&Left<'_>>> = BTreeMap::new();
    for it in &lost.left {
        groups.entry((it.stays, class(it.end))).or_default().push(it);
    }
    // The controller evicts one node at a time.
    let pace = if lost.eviction_limit == EvictionLimit::Slow { SLOW_EVICTION_INTERVAL } else { EVICTION_INTERVAL };
    let later = u32::try_from(nodes.len().saturating_sub(1)).unwrap_or_default().saturating_mul(pace);
    for ((stays, _), pods) in &groups {
        let (from, to) = s.known.times.deleted(*stays, s.control.leader_lost == Some(true));
        let Some(first) = pods.first() else { continue };
        let description = description(s, first.end, pods, lost.gaps.any());
        let rule = match first.end {
            End::Moves(_) | End::NoRoom(_) | End::NotShown => phrase!(
                "A pod on an unreachable node is evicted after {n} s. Its ReplicaSet then creates a replacement immediately.",
                "Pod 在不可达的节点上保留 {n} 秒，随后被删除，ReplicaSet 立即创建替代的 Pod。",
                n = stays
            ),
            _ => description.rule,
        };
        let ids = pods.iter().filter(|it| it.end != End::Bound).map(|it| &it.pod.id);
        let targets: Vec<ObjectRef> =
            pods.iter().filter_map(|it| if let End::Moves(node) = it.end { Some(ObjectRef::node(node)) } else { None }).collect();
        let moment = Moment::new((from, to.saturating_add(later)), description.what, rule, description.source);
        course.moments.push(moment.touch(ids, description.fate).touch(&targets, Fate::Gets).act(description.act).run(description.run));
    }
    let movable = || lost.left.iter().filter(|it| matches!(it.end, End::Moves(_) | End::NoRoom(_) | End::Waits));
    assume_no_disks(s, movable().map(|it| it.pod), course);
    if lost.left.iter().any(|left| left.end == End::Held && lacks_claim(s.known.cluster, left.pod)) {
        let ask = command!("kubectl get pvc -A").step(phrase!("the access mode of each claim", "各个 PVC 的访问模式"));
        course.assume(phrase!("Claims that are not shown are ReadWriteOnce.", "未显示的 PVC 都是 ReadWriteOnce。"), Some(ask));
    }
    lost.gaps.assume(course);
    if lost.left.iter().any(|it| it.end == End::Job && job_waits(s.known.cluster, it.pod).is_none()) {
        let ask = command!("kubectl get jobs -A -o yaml")
            .step(phrase!("podFailurePolicy and podReplacementPolicy", "podFailurePolicy 和 podReplacementPolicy"));
        course.assume(phrase!("No Job waits for its old pod to terminate.", "没有 Job 会等待旧 Pod 终止。"), Some(ask));
    }
    if lost.left.iter().any(|it| it.end == End::NotShown) {
        let ask =
            command!("kubectl get daemonsets,statefulsets,jobs -A").step(phrase!("which controller owns each pod", "由谁替换哪些 Pod"));
        course.assume(phrase!("Pods with an unknown controller are replaced.", "控制器类型不明的 Pod 会被替换。"), Some(ask));
    }
}

/// Assumes that no volume ties the pods to their nodes, unless the text shows their claims.
pub(super) fn assume_no_disks<'a>(s: &Situation<'_>, mut pods: impl Iterator<Item = &'a Pod>, course: &mut Course) {
    if pods.any(|pod| !is_shown(s.known.cluster, pod)) {
        let ask = command!("kubectl describe pvc -A").step(phrase!("which pods use each volume", "各个卷以及使用它们的 Pod"));
        course.assume(
            phrase!("These pods use no volume that is tied to their node or zone.", "这些 Pod 没有使用只限于所在节点或可用区的卷。"),
            Some(ask),
        );
    }
}

fn class(end: End<'_>) -> u32 {
    match end {
        End::Moves(_) => 0,
        End::NotShown => 1,
        End::Job => 2,
        End::NoRoom(why) => 11 + why as u32,
        End::Held => 3,
        End::Waits => 4,
        End::Local => 5,
        End::Bare => 6,
        End::Stays => 7,
        End::Bound => 8,
        End::JobWaits => 9,
        End::Unstarted => 10,
    }
}
