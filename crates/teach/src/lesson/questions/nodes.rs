//! Questions about nodes.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Seen;
use porthole_base::{phrase, text};
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::quantity::milli;
use porthole_model::query::pods::{pod_line, pod_status};

use crate::lesson::case::{Case, Input, plain};

/// Maximum number of evidence lines for a count.
const MAX_EVIDENCE_LINES: usize = 10;

/// How many control-plane nodes, how many workers?
pub(crate) fn roles(input: &Input<'_>) -> Option<Case> {
    let cluster = input.cluster;
    let seen: Vec<_> = cluster.nodes.values().filter_map(|node| Some((node, node.roles_seen?))).collect();
    (cluster.scope.covers_all(&Kind::Node) && !seen.is_empty() && seen.len() == cluster.nodes.len()).then_some(())?;
    // A node with both roles could be counted either way, and a dedicated etcd or storage node is neither.
    let working = |it: &String| matches!(it.as_str(), "worker" | "node" | "agent");
    let clear = |node: &Node| if node.is_control_plane() { !node.roles.iter().any(working) } else { node.roles.iter().all(working) };
    seen.iter().all(|(node, _)| clear(node)).then_some(())?;
    let deciding = seen.iter().filter(|(node, _)| node.is_control_plane()).count();
    let working = seen.len() - deciding;
    let why = if deciding == 0 {
        text!(
            "No node has the `control-plane` role. Managed clusters usually do not list their control-plane nodes.",
            "没有节点带 `control-plane` 角色：托管集群的控制平面通常不会以节点的形式出现。"
        )
    } else if working == 0 {
        text!(
            "Every node has the `control-plane` role. There are no workers, so the control plane also runs the applications.",
            "ROLES 列显示所有节点都是 `control-plane`。没有工作节点，所以控制平面也运行业务应用。"
        )
    } else {
        text!(
            "Nodes with the `control-plane` (or `master`) role form the control plane; the rest are workers.",
            "ROLES 列中带 `control-plane`（或 `master`）的是控制平面节点，其余是工作节点。"
        )
    };
    let workers = |n: usize| plain("workers", if n == 1 { "worker" } else { "workers" });
    let mut case = Case::new().with("deciding", deciding).with("working", working).say("why", why.phrase());
    case.values.push(workers(working));
    let wrong = [(working, deciding), (1, seen.len() - 1), (0, seen.len()), (deciding.max(1) - 1, working + deciding.min(1))];
    let case = wrong.into_iter().fold(case, |case, (d, w)| case.or(vec![plain("d", d), plain("w", w), workers(w)]));
    Some(seen.iter().take(MAX_EVIDENCE_LINES).fold(case, |case, (node, span)| case.show(*span, Phrase::untranslated(&node.id.name))))
}

/// What does `Ready` prove on a node whose API server is down?
pub(crate) fn what_ready_proves(input: &Input<'_>) -> Option<Case> {
    let cluster = input.cluster;
    let (node, known, server) = cluster.topology.control_plane.iter().find_map(|member| {
        let known = cluster.nodes.get(&member.node)?.status.as_ref()?;
        let server = cluster.pods.get(member.api_server.pod()?)?;
        let contrast = cluster.nodes.get(&member.node)?.is_ready() == Some(true) && server.is_ready() == Some(false);
        contrast.then_some((member.node.as_str(), known, server))
    })?;
    let case = Case::new().with("node", node).with("status", pod_status(server));
    let case = case.show(known.span, phrase!("the node is ready", "节点就绪"));
    Some(case.show(pod_line(server), phrase!("its API server is not ready", "它的 API Server 未就绪")))
}

/// Maximum number of wrong answers taken from a list.
const MAX_WRONG_CHOICES: usize = 3;

/// The one node that differs from all others in what a column shows, and some of the others.
fn odd(cluster: &Cluster, cell: fn(&Node) -> Option<&Seen<String>>) -> Option<(&Node, Vec<&Node>)> {
    let value = |node: &Node| cell(node).map(|it| it.value.clone());
    let nodes: Vec<&Node> = cluster.nodes.values().collect();
    let usual = value(nodes.iter().find(|it| nodes.iter().filter(|other| value(other) == value(it)).count() > 1)?)?;
    let (same, other): (Vec<&Node>, Vec<&Node>) = nodes.into_iter().partition(|it| value(it).as_ref() == Some(&usual));
    let [odd] = other.as_slice() else { return None };
    cell(odd)?;
    Some((odd, same.into_iter().take(MAX_WRONG_CHOICES).collect()))
}

/// Which node is not ready?
pub(crate) fn not_ready(input: &Input<'_>) -> Option<Case> {
    let lost: Vec<&Node> = input.cluster.nodes.values().filter(|it| it.is_ready() == Some(false)).collect();
    let [lost] = lost.as_slice() else { return None };
    let case = Case::new().with("node", &lost.id.name).cell("STATUS", lost.status.as_ref()?);
    let ready = input.cluster.nodes.values().filter(|it| it.is_ready() == Some(true)).take(MAX_WRONG_CHOICES);
    Some(ready.fold(case, |case, it| case.or(vec![plain("other", &it.id.name)])))
}

/// Which node has a different version?
pub(crate) fn version(input: &Input<'_>) -> Option<Case> {
    let (odd, same) = odd(input.cluster, |node| node.version.as_ref())?;
    let cell = odd.version.as_ref()?;
    let case = Case::new().with("node", &odd.id.name).with("version", &cell.value).cell("VERSION", cell);
    let case = case.cell("VERSION", same.first()?.version.as_ref()?);
    Some(same.iter().fold(case, |case, it| case.or(vec![plain("other", &it.id.name)])))
}

/// Which runtime?
pub(crate) fn runtime(input: &Input<'_>) -> Option<Case> {
    let node = input.pick(input.cluster.nodes.values().filter(|it| it.runtime.is_some()).collect())?;
    let cell = node.runtime.as_ref()?;
    let name = |id: &str| match id {
        "docker" => Some("Docker"),
        "containerd" => Some("containerd"),
        "cri-o" => Some("CRI-O"),
        _ => None,
    };
    let own = cell.value.split(':').next()?;
    let case = Case::new().of(&node.id.name).with("node", &node.id.name).with("runtime", name(own)?).cell("CONTAINER-RUNTIME", cell);
    // Docker itself uses containerd.
    let others = ["docker", "containerd", "cri-o"].into_iter().filter(|it| *it != own && (own, *it) != ("docker", "containerd"));
    Some(others.filter_map(name).fold(case, |case, it| case.or(vec![plain("other", it)])))
}

/// What becomes of the pods on a cordoned node?
pub(crate) fn cordoned(input: &Input<'_>) -> Option<Case> {
    let cordoned = |node: &&Node| node.status.as_ref().is_some_and(|it| it.value == "Ready,SchedulingDisabled");
    let node = input.pick(input.cluster.nodes.values().filter(cordoned).collect())?;
    Some(Case::new().of(&node.id.name).with("node", &node.id.name).cell("STATUS", node.status.as_ref()?))
}

/// What keeps ordinary pods off a control-plane node?
pub(crate) fn taint(input: &Input<'_>) -> Option<Case> {
    let own = |node: &Node| {
        let mut taints = node.taints.iter().flatten();
        taints.find(|it| it.value.starts_with("node-role.kubernetes.io/") && it.value.ends_with(":NoSchedule")).cloned()
    };
    let sound = |node: &&Node| node.status.as_ref().is_some_and(|it| it.value == "Ready") && own(node).is_some();
    let node = input.pick(input.cluster.nodes.values().filter(sound).collect())?;
    let taint = own(node)?;
    Some(Case::new().of(&node.id.name).with("node", &node.id.name).with("taint", &taint.value).cell("Taints", &taint))
}

/// Which node has most CPU left for new pods?
pub(crate) fn room(input: &Input<'_>) -> Option<Case> {
    let free = |node: &Node| {
        let of = |kind: &str| milli(&node.fields.get(format!("status.{kind}.cpu").as_str())?.value);
        Some(of("allocatable")? - of("allocated")?)
    };
    let mut nodes: Vec<(i64, &Node)> = input.cluster.nodes.values().filter_map(|it| Some((-free(it)?, it))).collect();
    (nodes.len() == input.cluster.nodes.len()).then_some(())?;
    nodes.order_by_key(|(free, _)| *free);
    let ((most, node), rest) = nodes.split_first()?;
    // Free capacity does not count if the node is tainted or cordoned.
    let open = node.taints.as_ref().is_some_and(|taints| taints.iter().all(|it| it.value.ends_with(":PreferNoSchedule")));
    (open && *most + 50 < rest.first()?.0).then_some(())?;
    let shown = |free: i64| format!("{}m", -free);
    let case = Case::new().with("node", &node.id.name).with("free", shown(*most));
    let case = case.cell("Allocatable cpu", node.fields.get("status.allocatable.cpu")?);
    let case = case.cell("Requests cpu", node.fields.get("status.allocated.cpu")?);
    Some(
        rest.iter()
            .take(MAX_WRONG_CHOICES)
            .fold(case, |case, (free, it)| case.or(vec![plain("other", &it.id.name), plain("its", shown(*free))])),
    )
}
