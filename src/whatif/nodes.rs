//! What happens to nodes that nobody hears of any more, and to their pods.

use crate::diagnose::command::command;
use crate::diagnose::queries::list_names;
use crate::model::component::Role;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::order::Map;
use crate::phrase;
use crate::whatif::ends::told;
use crate::whatif::evictions::Brake;
use crate::whatif::left::{End, Left};
use crate::whatif::loss::Lost;
use crate::whatif::situation::Situation;
use crate::whatif::timing::{PACE, SLOW_PACE};
use crate::whatif::volumes::is_shown;
use crate::whatif::{Course, Fate, Moment, clock, sources};

/// From the silence to the last pod that is replaced, or that waits.
pub(super) fn tell(s: &Situation<'_>, lost: &Lost<'_>, course: &mut Course) {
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
                "{nodes}: NotReady. Services send no more requests to the pods there.",
                "{nodes}：NotReady。Service 不再把请求发给那里的 Pod。",
                nodes = names
            ),
            phrase!(
                "After {grace} s without a renewed Lease, the node controller sets the condition Ready to Unknown and marks the pods not ready. \
                It looks every 5 s.",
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
                "Kubernetes 1.32 or newer. Before, a node was called NotReady after 40 s instead of 50.",
                "Kubernetes 1.32 或更高版本。此前，节点静默 40 秒（而不是 50 秒）后标记为 NotReady。"
            ),
            Some(command!("kubectl get nodes -o wide").step(phrase!("the version of each node", "每个节点的版本"))),
        );
    }
    if !spared(s, lost, &names, course) {
        pods_of(s, lost, &nodes, course);
    }
}

/// The moment of the failure.
fn begin(s: &Situation<'_>, lost: &Lost<'_>, nodes: &[&str], off: bool, course: &mut Course) {
    let here = |it: &&Left<'_>| it.pod.node.as_ref().is_some_and(|node| nodes.contains(&node.value.as_str()));
    // Without the nodes of all pods there is no number.
    let unplaced = |it: &Pod| it.node.is_none() && it.status.as_ref().is_none_or(|it| it.value != "Pending");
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
            "{nodes}: no network. What runs there runs on, out of reach.",
            "{nodes} 断网：那里的容器继续运行，但外部无法访问。",
            nodes = names
        ),
        (false, _) => phrase!(
            "{nodes}: no network. Pods that run on, but out of reach: {n}.",
            "{nodes} 断网：{n} 个 Pod 继续运行，但外部无法访问。",
            nodes = names,
            n = n
        ),
    };
    let rule = phrase!(
        "A kubelet renews the Lease of its node every 10 s; nobody misses it yet. Services still send requests to these pods, and those fail.",
        "kubelet 每 10 秒续约一次节点的 Lease，此时还没有谁发现异常。Service 仍把请求发给这些 Pod，这些请求会失败。"
    );
    let ids: Vec<ObjectRef> = nodes.iter().map(|it| ObjectRef::node(*it)).collect();
    let pods = lost.left.iter().filter(here).map(|it| &it.pod.id);
    let fate = if off { Fate::Stopped } else { Fate::CutOff };
    course.moments.push(Moment::new((0, 0), what, rule, sources::NODES).touch(ids.iter().chain(pods), fate));
    if lost.gone.iter().any(|it| it.role == Some(Role::Dns)) {
        let dns = lost.left.iter().filter(|it| it.pod.component.as_ref().is_some_and(|it| it.role == Role::Dns));
        course.moments.push(
            Moment::new(
                (0, 0),
                phrase!(
                    "The cluster's DNS is down as well: no pod can look up a name.",
                    "集群 DNS 也随之不可用：所有 Pod 都无法解析名称。"
                ),
                phrase!("All its pods ran there, and every pod asks them first.", "它的所有 Pod 都在那里，而每个 Pod 都先向它查询。"),
                sources::DNS,
            )
            .touch(dns.map(|it| &it.pod.id), fate)
            .act(phrase!("Spread its pods over several nodes before it happens.", "提前把它的 Pod 分散到多个节点。")),
        );
    }
    let rest = s.known.nodes.len().saturating_sub(s.lost().len());
    if off && s.control.writes() && rest > 0 && !lost.left.is_empty() && matches!(lost.brake, Brake::None | Brake::Slow) {
        let (from, _) = s.known.times.deleted(s.known.times.toleration, s.control.leader_lost == Some(true));
        course.works.push(phrase!(
            "If power is back within {long}, nothing moves: the kubelet starts the containers again where they were.",
            "如果在 {long}内恢复供电，就不会迁移任何 Pod：kubelet 在原处重新启动容器。",
            long = clock(from)
        ));
    }
}

/// Whether so many nodes are lost that their pods stay where they are.
fn spared(s: &Situation<'_>, lost: &Lost<'_>, nodes: &str, course: &mut Course) -> bool {
    let (what, rule) = match lost.brake {
        Brake::None | Brake::Slow => return false,
        Brake::All => (
            phrase!("No pod is replaced: no node of the cluster is ready.", "不会替换任何 Pod：集群中没有就绪的节点。"),
            phrase!(
                "If no node answers, the fault is more likely between the controller and the nodes, so it moves nothing.",
                "所有节点都没有响应时，故障更可能出在控制器与节点之间，因此它不做任何迁移。"
            ),
        ),
        Brake::Zone { lost, of } => (
            phrase!(
                "No pod is replaced: {lost} of {of} nodes are not ready.",
                "不会替换任何 Pod：{of} 个节点中有 {lost} 个未就绪。",
                lost = lost,
                of = of
            ),
            phrase!(
                "If more than 2 nodes are lost and they make up 55 % of a zone, the controller suspects the network. A node that fell silent some \
                seconds before the others may still be given up.",
                "失去的节点超过 2 个且占可用区的 55% 以上时，控制器认为是网络故障。比其他节点早几秒静默的节点仍可能被放弃。"
            ),
        ),
    };
    let movable = lost.left.iter().filter(|it| it.end != End::Bound).map(|it| &it.pod.id);
    course.moments.push(
        Moment::new(s.known.times.unknown(s.control.leader_lost == Some(true)), what, rule, sources::RATES)
            .touch(movable, Fate::Stuck)
            .act(if s.control.deaf.is_empty() {
                phrase!("Bring {nodes} back, or delete the nodes that stay lost.", "恢复 {nodes}，或删除无法恢复的节点。", nodes = nodes)
            } else {
                phrase!("Bring {nodes} back. The other silent nodes are fine.", "恢复 {nodes}。其他静默的节点没有故障。", nodes = nodes)
            }),
    );
    true
}

/// What becomes of the pods, by how long they stay.
fn pods_of(s: &Situation<'_>, lost: &Lost<'_>, nodes: &[&str], course: &mut Course) {
    let mut groups: Map<(u32, u32), Vec<&Left<'_>>> = Map::new();
    for it in &lost.left {
        groups.slot((it.stays, class(it.end)), Vec::new).push(it);
    }
    // The controller gives up one node after the other.
    let pace = if lost.brake == Brake::Slow { SLOW_PACE } else { PACE };
    let later = u32::try_from(nodes.len().saturating_sub(1)).unwrap_or_default().saturating_mul(pace);
    for ((stays, _), pods) in groups.iter() {
        let (from, to) = s.known.times.deleted(*stays, s.control.leader_lost == Some(true));
        let Some(first) = pods.first() else { continue };
        let told = told(s, first.end, pods, nodes, lost.unsure);
        let rule = match first.end {
            End::Moves(_) | End::NoRoom(_) | End::NotShown => phrase!(
                "A pod stays on an unreachable node for {n} s. Then it is deleted, and a ReplicaSet replaces it at once.",
                "Pod 在不可达的节点上保留 {n} 秒，随后被删除，ReplicaSet 立即创建替代的 Pod。",
                n = stays
            ),
            _ => told.rule,
        };
        let ids = pods.iter().filter(|it| it.end != End::Bound).map(|it| &it.pod.id);
        let targets: Vec<ObjectRef> =
            pods.iter().filter_map(|it| if let End::Moves(node) = it.end { Some(ObjectRef::node(node)) } else { None }).collect();
        let moment = Moment::new((from, to.saturating_add(later)), told.what, rule, told.source);
        course.moments.push(moment.touch(ids, told.fate).touch(&targets, Fate::Gets).act(told.act).run(told.run));
    }
    let movable = || lost.left.iter().filter(|it| matches!(it.end, End::Moves(_) | End::NoRoom(_) | End::Waits));
    assume_no_disks(s, movable().map(|it| it.pod), course);
    if lost.unsure && movable().any(|it| matches!(it.end, End::Moves(_))) {
        let ask = command!("kubectl describe nodes").step(phrase!("taints, labels and free capacity", "污点、标签和剩余容量"));
        course.assume(phrase!("The other nodes have room.", "其他节点有足够的空间。"), Some(ask));
    }
    if lost.left.iter().any(|it| it.end == End::NotShown) {
        let ask = command!("kubectl get daemonsets,statefulsets,jobs -A").step(phrase!("who replaces which pods", "由谁替换哪些 Pod"));
        course.assume(
            phrase!("Pods that several kinds of controllers could own are replaced.", "控制器类型不明的 Pod 会被替换。"),
            Some(ask),
        );
    }
}

/// Whether a claim ties a pod to the disk of its node is seldom in the text.
pub(super) fn assume_no_disks<'a>(s: &Situation<'_>, mut pods: impl Iterator<Item = &'a Pod>, course: &mut Course) {
    if pods.any(|pod| !is_shown(s.known.cluster, pod)) {
        let ask = command!("kubectl describe pvc -A").step(phrase!("the volumes, and which pods use them", "各个卷以及使用它们的 Pod"));
        course.assume(phrase!("These pods keep no data on the disk of their node.", "这些 Pod 没有把数据保存在节点的磁盘上。"), Some(ask));
    }
}

fn class(end: End<'_>) -> u32 {
    match end {
        End::Moves(_) => 0,
        End::NotShown => 1,
        End::Job => 2,
        End::NoRoom(why) => 10 + why as u32,
        End::Held => 3,
        End::Waits => 4,
        End::Local => 5,
        End::Bare => 6,
        End::Stays => 7,
        End::Bound => 8,
    }
}
