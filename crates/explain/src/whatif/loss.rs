//! Determines which workloads lose their last pod, and whether they recover on their own.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::component::Role;
use porthole_model::identity::WorkloadId;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;

use crate::whatif::control_plane::{address, why};
use crate::whatif::controller::{Controller, controller};
use crate::whatif::evictions::EvictionLimit;
use crate::whatif::failure::What;
use crate::whatif::left::{End, Left, abbreviated, left};
use crate::whatif::pod;
use crate::whatif::room::{Gaps, Room};
use crate::whatif::situation::Situation;
use crate::whatif::users::{Impact, Tier, Workload, impact, ready_siblings};
use crate::whatif::{Course, Loss};
use crate::words::span_of;

/// The pods on lost nodes, and the workloads that they belong to.
pub(crate) struct Lost<'a> {
    pub left: Vec<Left<'a>>,
    /// Workloads without any ready pod now.
    pub gone: Vec<Workload<'a>>,
    /// Workloads that still have ready pods elsewhere.
    pub kept: Vec<Workload<'a>>,
    /// The impact on users, including that of single pods that stop.
    pub impact: Impact,
    /// How the node controller limits evictions.
    pub eviction_limit: EvictionLimit,
    /// What was assumed to place the replacements.
    pub gaps: Gaps<'a>,
}

/// Determines what is lost with the failed nodes.
pub(crate) fn lost<'a>(s: &Situation<'a>) -> Lost<'a> {
    let lost = s.lost();
    let silent: BTreeSet<&str> = lost.iter().chain(&s.control.stranded).copied().collect();
    let eviction_limit = if lost.is_empty() { EvictionLimit::None } else { s.known.zones.eviction_limit(s.known.cluster, &silent) };
    let mut room = Room::new(s.known, &|node| silent.contains(node) || s.drained.contains(node));
    let nodes: Vec<&str> = lost.iter().copied().collect();
    let left = left(s.known, &nodes, &mut room);
    let counts = |it: &Left<'_>| it.end != End::Bound && controller(s.known.cluster, it.pod) != Controller::Job;
    let ids: BTreeSet<&ObjectRef> = left.iter().filter(|it| counts(it)).map(|it| &it.pod.id).collect();
    let mut by_workload: BTreeMap<WorkloadId<'_>, Vec<&Left<'_>>> = BTreeMap::new();
    for it in &left {
        by_workload.entry(WorkloadId::of_replica(it.pod)).or_default().push(it);
    }
    let (mut gone, mut kept) = (Vec::new(), Vec::new());
    let halted = !s.control.writes() || matches!(eviction_limit, EvictionLimit::All | EvictionLimit::Zone { .. });
    for (id, hit) in by_workload {
        // A workload that was already down is not a new loss.
        if !hit.iter().any(|it| counts(it)) || hit.iter().all(|it| it.pod.is_ready() == Some(false)) {
            continue;
        }
        let Some(workload) = s.known.replicas.workload(id) else { continue };
        let serves = |pod: &&Pod| pod.is_ready() == Some(true) && !ids.contains(&&pod.id);
        if !workload.pods.iter().any(serves) && ready_siblings(s.known.cluster, &workload, &ids) == 0 {
            let stuck = halted || hit.iter().all(|it| it.end.is_stuck());
            gone.push(Workload::new(workload, stuck));
        } else {
            kept.push(Workload::new(workload, false));
        }
    }
    gone.order_by_key(|it| it.tier);
    let down: Vec<Workload<'a>> = gone.iter().cloned().chain(pod::down(s)).collect();
    let stopped: BTreeSet<&ObjectRef> = left.iter().map(|it| it.pod).chain(pod::stopped(s)).map(|it| &it.id).collect();
    let impact = impact(s.known.cluster, &down, &stopped);
    Lost { left, gone, kept, impact, eviction_limit, gaps: room.gaps }
}

/// Summarises the loss as numbers.
pub(crate) fn loss(s: &Situation<'_>, lost: &Lost<'_>) -> Loss {
    let count = |stuck: bool| u32::try_from(lost.gone.iter().filter(|it| it.stuck == stuck).count()).unwrap_or(u32::MAX);
    let vital = lost.gone.iter().any(|it| matches!(it.role, Some(Role::Dns | Role::Ingress)));
    let grave = if !s.control.writes() {
        3
    } else if s.control.no_address {
        2
    } else {
        u32::from(vital || s.failures.iter().any(|it| it.what == What::Dns))
    };
    let (of_pods, _) = pod::loss(s);
    Loss {
        grave: grave.max(of_pods.grave),
        stuck: count(true),
        down: count(false).saturating_add(of_pods.down),
        pods: u32::try_from(lost.left.len()).unwrap_or(u32::MAX).saturating_add(of_pods.pods),
    }
}

/// What is lost, in words: what users lose, then the control plane, then add-ons.
pub(crate) fn outcome(s: &Situation<'_>, lost: &Lost<'_>) -> Phrase {
    let mut sentences = lost.impact.sentences.clone();
    let cluster = s.known.cluster;
    let is_all_off =
        !s.off.is_empty() && cluster.scope.covers_all(&Kind::Node) && cluster.nodes.keys().all(|name| s.off.contains(name.as_str()));
    let shows_whole_cluster =
        !cluster.topology.control_plane.is_empty() && !cluster.on_node.is_empty() && cluster.scope.covers_all(&Kind::Pod);
    if is_all_off {
        sentences.insert(0, phrase!("Every pod stops: no node is left.", "所有 Pod 都会停止：没有剩余的节点。"));
    } else if shows_whole_cluster && s.known.nodes.iter().all(|name| s.off.contains(*name)) {
        sentences.insert(0, phrase!("Every pod stops: the text shows no other node.", "所有 Pod 都会停止：文本中没有其他节点。"));
    }
    if s.failures.iter().any(|it| it.what == What::Dns) {
        sentences.push(phrase!(
            "DNS lookups in the cluster fail. Existing connections stay open.",
            "集群内无法再解析名称。已有的连接不受影响。"
        ));
    }
    sentences.extend(pod::loss(s).1);
    let named = |add_ons: bool, stuck: bool| {
        let fits = lost.gone.iter().filter(|it| (it.tier == Tier::AddOn) == add_ons && it.stuck == stuck);
        let all: Vec<&str> = fits.map(|it| it.name.as_str()).collect();
        (!all.is_empty()).then(|| abbreviated(&all))
    };
    let long = span_of(i64::from(s.known.times.deleted(s.known.times.toleration, s.control.leader_lost == Some(true)).1));
    if let Some(names) = named(false, true) {
        sentences.push(phrase!("Down until an operator intervenes: {names}.", "在有人处理之前不可用：{names}。", names = names));
    }
    if let Some(names) = named(false, false) {
        sentences.push(if lost.gaps.any() || lost.left.iter().any(|it| matches!(it.end, End::Moves("") | End::NotShown)) {
            phrase!(
                "Down for about {long}, or longer if the new pods cannot be scheduled: {names}.",
                "约 {long}内不可用（新 Pod 无法调度时会更久）：{names}。",
                long = long,
                names = names
            )
        } else {
            phrase!("Down for about {long}: {names}.", "约 {long}内不可用：{names}。", long = long, names = names)
        });
    }
    if !s.control.writes() && is_all_off {
        sentences.push(why(s));
    } else if !s.control.writes() {
        sentences.push(phrase!(
            "{why} Surviving pods keep running, but nothing can be changed or rescheduled.",
            "{why}未受影响的 Pod 继续运行，但无法做任何更改或重新调度。",
            why = why(s)
        ));
    } else if s.control.no_address {
        sentences.push(address::outcome(s));
    }
    if let Some(names) = named(true, true) {
        sentences.push(phrase!(
            "Add-ons down until an operator intervenes: {names}.",
            "在有人处理之前不可用的附加组件：{names}。",
            names = names
        ));
    }
    if let Some(names) = named(true, false) {
        sentences.push(phrase!(
            "Add-ons down for about {long}: {names}.",
            "约 {long}内不可用的附加组件：{names}。",
            long = long,
            names = names
        ));
    }
    if sentences.is_empty() && !s.lost().is_empty() {
        let whole = s.known.cluster.scope.covers_all(&Kind::Pod);
        sentences.push(if whole && !lost.left.is_empty() {
            phrase!("No workload loses its last pod.", "没有工作负载失去最后一个 Pod。")
        } else if lost.left.is_empty() {
            phrase!("Cannot tell what is lost: the paste shows no pods there.", "无法判断损失：文本中没有那里的 Pod。")
        } else {
            phrase!(
                "No workload in the paste loses its last pod, but the pod list is incomplete.",
                "文本中的工作负载都不会失去最后一个 Pod，但 Pod 列表不完整。"
            )
        });
    }
    let (en, zh): (Vec<&str>, Vec<&str>) = sentences.iter().map(|it| (it.en.as_str(), it.zh.as_str())).unzip();
    Phrase { en: en.join(" "), zh: zh.concat() }
}

/// Lists the workloads that keep running with fewer pods, except those that users cannot reach or whose calls fail.
pub(crate) fn keeps(s: &Situation<'_>, lost: &Lost<'_>, course: &mut Course) {
    let is_wide = lost.impact.is_wide || s.failures.iter().any(|it| it.what == What::Dns);
    let suffers = |it: &Workload<'_>| (is_wide && it.tier == Tier::Application) || lost.impact.callers.contains(&it.name);
    let working: Vec<&str> = lost.kept.iter().filter(|it| !suffers(it)).map(|it| it.name.as_str()).collect();
    if !working.is_empty() {
        let names = abbreviated(&working);
        course.works.push(phrase!(
            "Workloads with ready pods on other nodes: {names}.",
            "这些工作负载在其他节点上还有 Pod：{names}。",
            names = names
        ));
    }
    let missing = |pod: &Pod| pod.node.is_none() && pod.component.as_ref().is_none_or(|it| !it.role.is_control_plane());
    if !s.lost().is_empty() && (!s.known.cluster.scope.covers_all(&Kind::Pod) || s.known.cluster.pods.values().take(200).any(missing)) {
        let ask = command!("kubectl get pods -A -o wide").step(phrase!("all pods and their nodes", "所有 Pod 及其节点"));
        course.assume(phrase!("Only pods whose node appears in the paste are counted.", "只统计文本中显示了节点的 Pod。"), Some(ask));
    }
}
