//! Steps on control-plane and worker nodes, and on the columns of the node and pod lists.

use std::collections::BTreeSet;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::{phrase, text};
use porthole_diagnose::command::command;
use porthole_diagnose::result::finding;
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::part::{PartId, Section};
use porthole_model::pod::Pod;
use porthole_model::products;
use porthole_model::query::pods::{list_names, pod_line};
use porthole_session::report::Report;

use crate::lesson::Step;
use crate::lesson::case::Case;
use crate::lesson::steps::rows::rows;
use crate::lesson::steps::{MAX_LINES, commands, components, needs, step, taint};

/// Maximum number of nodes to highlight.
const MAX_HIGHLIGHTED_NODES: usize = 60;

/// The steps about nodes, and the first ones about pods.
pub(crate) fn steps(report: &Report) -> Vec<Step> {
    let cluster = &report.cluster;
    let nodes = || cluster.nodes.keys().take(MAX_HIGHLIGHTED_NODES).map(|it| PartId::Node(it.clone())).collect::<Vec<_>>();
    let mut steps: Vec<Step> = [
        step("pod-and-node", Case::new(), vec![PartId::pods_on_nodes()]),
        two_halves(cluster),
        commands::four_commands(cluster),
        column(cluster, "node-roles", roles(cluster), control_plane_sections(cluster)),
        taint::control_plane_taint(report),
        column(cluster, "node-status", status(cluster), nodes()),
        column(cluster, "node-version", version(cluster), nodes()),
        components::kube_system(cluster),
    ]
    .into_iter()
    .flatten()
    .collect();
    if let Some(it) = step("pod-list", pods(cluster), Vec::new()) {
        let mut it = if cluster.pods.is_empty() { needs(it, list_of_pods()) } else { it };
        let listed = by_need(cluster).into_iter().chain(cluster.pods.values());
        let mut seen = BTreeSet::new();
        it.rows = rows(cluster, &Kind::Pod, listed.filter(|pod| seen.insert(&pod.id)).map(|pod| &pod.sightings));
        steps.push(it);
    }
    steps
}

fn two_halves(cluster: &Cluster) -> Option<Step> {
    let mut step = step("two-halves", Case::new(), control_plane_sections(cluster))?;
    if !cluster.nodes.is_empty() && cluster.nodes.values().all(Node::is_control_plane) {
        step.screen.push(phrase!("In this cluster, the same nodes do both jobs.", "在这个集群里，两种工作由同一批节点承担。"));
    }
    Some(step)
}

/// A step on one column of the node list.
fn column(cluster: &Cluster, id: &str, case: Case, lit: Vec<PartId>) -> Option<Step> {
    let mut step = step(id, case, lit)?;
    if cluster.nodes.is_empty() {
        let list = command!("kubectl get nodes -o wide").step(phrase!("the nodes with their roles and versions", "节点及其角色和版本"));
        return Some(needs(step, list));
    }
    step.rows = rows(cluster, &Kind::Node, cluster.nodes.values().map(|node| &node.sightings));
    Some(step)
}

/// The control plane's part of each node. Highlighting the nodes themselves would reveal their state, which a later step asks for.
fn control_plane_sections(cluster: &Cluster) -> Vec<PartId> {
    let nodes = cluster.nodes.values().filter(|node| node.is_control_plane()).take(MAX_HIGHLIGHTED_NODES);
    nodes.map(|node| PartId::Section { of: node.id.name.clone(), section: Section::ControlPlane }).collect()
}

pub(super) fn is_distribution(cluster: &Cluster, ids: &[&str]) -> bool {
    cluster.distribution.as_ref().is_some_and(|distribution| ids.contains(&distribution.value.as_str()))
}

/// The command for the list of pods.
pub(crate) fn list_of_pods() -> finding::Step {
    command!("kubectl get pods -A -o wide").step(phrase!("the Pods and their status", "Pod 及其状态"))
}

/// The pods that most need attention: not ready first, then by restarts.
fn by_need(cluster: &Cluster) -> Vec<&Pod> {
    let mut pods: Vec<&Pod> = cluster.pods.values().filter(|it| it.is_ready().is_some() && !it.is_done()).collect();
    pods.order_by_key(|pod| (pod.is_ready(), std::cmp::Reverse(pod.restart_count())));
    pods.truncate(MAX_LINES);
    pods
}

/// The number of ready pods, with those that most need attention as evidence.
fn pods(cluster: &Cluster) -> Case {
    let known = || cluster.pods.values().filter(|it| it.is_ready().is_some() && !it.is_done());
    let ready = known().filter(|it| cluster.is_serving(it) == Some(true)).count();
    let case = Case::new().with("ready", ready).with("n", known().count());
    by_need(cluster).iter().fold(case, |case, it| case.show(pod_line(it), Phrase::untranslated(&it.id.name)))
}

/// Adds one cell as evidence for each distinct value in a column.
fn cells<'a>(
    case: Case,
    column: &str,
    nodes: impl Iterator<Item = &'a Node>,
    cell: fn(&Node) -> Option<&porthole_base::span::Seen<String>>,
) -> Case {
    let mut seen: Vec<&str> = Vec::new();
    let mut case = case;
    for it in nodes.filter_map(cell) {
        if !seen.contains(&it.value.as_str()) && seen.len() < MAX_LINES {
            seen.push(&it.value);
            case = case.cell(column, it);
        }
    }
    case
}

fn roles(cluster: &Cluster) -> Case {
    let deciding = cluster.nodes.values().filter(|it| it.is_control_plane()).count();
    let case = Case::new().with("deciding", deciding).with("working", cluster.nodes.len() - deciding);
    let case = case.say("here", here(cluster, deciding).phrase());
    let lines = cluster.nodes.values().filter_map(|it| Some((it, it.roles_seen?))).take(MAX_LINES);
    lines.fold(case, |case, (node, span)| case.show(span, Phrase::untranslated(&node.id.name)))
}

/// Whether the cluster looks as it does between `kubeadm init` and the installation of a network plugin.
fn lacks_network_plugin(cluster: &Cluster) -> bool {
    let none_is_ready = !cluster.nodes.is_empty() && cluster.nodes.values().all(|node| node.is_ready() == Some(false));
    none_is_ready && cluster.cni.is_none() && cluster.scope.covers_all(&Kind::Pod)
}

/// Why a component has no pod in a complete list.
pub(crate) fn unseen(cluster: &Cluster, product: &str) -> Text {
    if product == "cni" && lacks_network_plugin(cluster) {
        return text!(
            "No namespace has a Pod of a known plugin, and every node is `NotReady`. Probably none is installed yet.",
            "所有命名空间都没有已知网络插件的 Pod，节点也全是 `NotReady`。很可能还没有安装网络插件。"
        );
    }
    let distribution = cluster.distribution.as_ref().map_or("", |it| it.value.as_str());
    // Source: talos.dev, "Control Plane".
    if distribution == "talos" && product == "etcd" {
        return text!("Talos runs etcd as a system service, so etcd has no Pod.", "Talos 把 etcd 作为系统服务运行，所以 etcd 没有 Pod。");
    }
    if matches!(distribution, "k3s" | "k0s" | "microk8s") {
        // Source: docs.k3s.io, "Cluster Datastore": a single server uses SQLite by default.
        if product == "etcd" {
            return text!(
                "In this cluster, etcd is either embedded in the distribution's process or replaced by a database such as SQLite.",
                "在这里，它运行在发行版自己的进程中，或由 SQLite 等其他数据库代替。"
            );
        }
        return text!(
            "In this cluster, it is embedded in the distribution's process, so it has no Pod.",
            "在这里，它运行在发行版自己的进程中，所以 Pod 列表里看不到它。"
        );
    }
    let is_of_control_plane = products::product(product).is_some_and(|known| known.role.is_control_plane());
    if !is_of_control_plane || cluster.nodes.values().any(|it| it.is_control_plane()) {
        return text!(
            "It has no Pod in any namespace: it either runs directly on the host or is replaced by another component.",
            "完整的列表中没有它的 Pod：它不以 Pod 运行，或由别的组件代劳。"
        );
    }
    text!("The cloud provider manages it, so it is not visible here.", "它由云厂商托管，在这里看不到。")
}

/// A remark on how this cluster divides control plane and workers.
fn here(cluster: &Cluster, deciding: usize) -> Text {
    let distribution = cluster.distribution.as_ref().map_or("", |it| it.value.as_str());
    match distribution {
        "k3s" => text!(
            "k3s runs the whole control plane in one process, so it has no Pods.",
            "k3s 把整个控制平面放在一个进程里，所以 Pod 列表里看不到它。"
        ),
        "kind" => text!("With kind, each node is a container on one machine.", "用 kind 时，每个节点都是同一台机器上的一个容器。"),
        "openshift" => text!(
            "OpenShift keeps its control plane in its own `openshift-…` namespaces.",
            "OpenShift 的控制平面在它自己的命名空间里，名为 `openshift-…`。"
        ),
        _ if deciding == 0 => text!(
            "No control-plane nodes are listed: the provider manages them, or the list is incomplete.",
            "看不到控制平面：由云厂商托管，或者列表中没有包含它。"
        ),
        _ if cluster.nodes.len() > 100 => {
            text!(
                "With this many nodes, heartbeats alone are a steady write load on etcd.",
                "节点这么多，光是心跳就会给 etcd 带来持续的写入。"
            )
        }
        _ if cluster.nodes.len() == 1 => text!("A single node does both jobs.", "同一个节点承担两种角色。"),
        _ if deciding == cluster.nodes.len() => {
            text!("Without workers, the control plane runs the applications as well.", "没有工作节点，控制平面也要运行业务应用。")
        }
        _ => text!("The control plane manages the workers.", "控制平面负责管理工作节点。"),
    }
}

fn status(cluster: &Cluster) -> Case {
    let ready = cluster.nodes.values().filter(|it| it.is_ready() == Some(true)).count();
    let case = Case::new().with("ready", ready).with("n", cluster.nodes.len());
    let mut nodes: Vec<&Node> = cluster.nodes.values().collect();
    nodes.order_by_key(|it| it.is_ready());
    cells(case, "STATUS", nodes.into_iter(), |it| it.status.as_ref())
}

fn version(cluster: &Cluster) -> Case {
    let versions: BTreeSet<_> = cluster.nodes.values().filter_map(|it| Some(it.version.as_ref()?.value.as_str())).collect();
    let case = Case::new().with("versions", list_names(versions.iter().copied()));
    cells(case, "VERSION", cluster.nodes.values(), |it| it.version.as_ref())
}
