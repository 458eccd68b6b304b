//! Explains the folded areas of the diagram by listing what is in them.

use std::collections::BTreeMap;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::{phrase, text};
use porthole_diagnose::command::command;
use porthole_model::cluster::Cluster;
use porthole_model::node::Node;
use porthole_model::pod::Pod;
use porthole_model::query::workload::workload_name;

use crate::inspection::{Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::facts::{link_with_kind, list, namespace_link, node_link, pod_list};
use crate::panel::tone::pod_tone;

/// Maximum number of objects whose findings are collected.
const MAX_OBJECTS: usize = 100;
const NOT_SHOWN: Text = text!("state not shown", "状态未显示");

/// The control plane.
pub(crate) fn control_plane(draft: &mut Draft<'_>) {
    let cluster = draft.cluster();
    let pods: Vec<&Pod> = cluster.pods.values().filter(|pod| pod.component.as_ref().is_some_and(|it| it.role.is_control_plane())).collect();
    draft.title(text!("Control plane", "控制平面"), count(cluster, &pods));
    draft.article("control-plane-node");
    if pods.is_empty() {
        draft.add_sentence(text!(
            "The text shows no control-plane pods. Managed clusters and k3s do not list them.",
            "文本中没有控制平面的 Pod。托管集群和 k3s 不会列出它们。"
        ));
    }
    draft.add_section(list(text!("Nodes", "节点"), cluster.nodes.values().filter(|it| it.is_control_plane()).map(node_link)));
    add_pods(draft, &pods);
    draft.suggest(command!("kubectl get --raw '/readyz?verbose'").step(phrase!("the API server's health checks", "API Server 的健康检查")));
}

/// The add-ons that serve the whole cluster.
pub(crate) fn services(draft: &mut Draft<'_>) {
    let cluster = draft.cluster();
    let pods: Vec<&Pod> =
        cluster.pods.values().filter(|pod| pod.component.as_ref().is_some_and(|it| !it.role.is_control_plane())).collect();
    draft.title(text!("Cluster services", "集群服务"), count(cluster, &pods));
    draft.article("add-on");
    add_pods(draft, &pods);
}

/// All nodes.
pub(crate) fn nodes(draft: &mut Draft<'_>) {
    let nodes: Vec<&Node> = draft.cluster().nodes.values().collect();
    let ready = nodes.iter().filter(|it| it.is_ready() == Some(true)).count();
    let subtitle = if nodes.iter().any(|it| it.is_ready().is_some()) {
        phrase!("{ready} of {n} ‹node|nodes› ready", "{n} 个节点中就绪 {ready} 个", ready = ready, n = nodes.len())
    } else {
        NOT_SHOWN.phrase()
    };
    draft.title(text!("Nodes", "节点"), subtitle);
    draft.article("node");
    for node in nodes.iter().filter(|it| it.is_ready() == Some(false)).take(MAX_OBJECTS) {
        draft.add_findings(&node.id);
    }
    draft.add_section(list(text!("Nodes", "节点"), nodes.into_iter().map(node_link)));
    draft.suggest(command!("kubectl get nodes -o wide").step(phrase!("the state of every node", "每个节点的状态")));
}

/// All namespaces, and the objects that name none.
pub(crate) fn namespaces(draft: &mut Draft<'_>) {
    let cluster = draft.cluster();
    // Without applications, the add-ons are drawn in their place.
    if !cluster.pods.is_empty() && cluster.pods.values().all(|pod| pod.component.is_some()) {
        return services(draft);
    }
    let mut all: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
    for pod in cluster.pods.values() {
        all.entry(pod.id.namespace.as_deref().unwrap_or_default()).or_default().push(pod);
    }
    for name in cluster.others.keys().filter_map(|it| it.namespace.as_deref()) {
        all.entry(name).or_default();
    }
    let pods: Vec<&Pod> = cluster.pods.values().collect();
    draft.title(text!("Applications", "应用"), count(cluster, &pods));
    draft.article("namespace-scope");
    let named = all.iter().filter(|(name, _)| !name.is_empty());
    let items = named.map(|(name, pods)| namespace_link(name).with_note(count(cluster, pods)).with_tone(worst(cluster, pods)));
    draft.add_section(list(text!("Namespaces", "命名空间"), items));
    add_contents(draft, None);
}

/// Lists the workloads, Services and other objects of a namespace.
pub(crate) fn add_contents(draft: &mut Draft<'_>, namespace: Option<&str>) {
    let cluster = draft.cluster();
    let mut by_workload: BTreeMap<&str, Vec<&Pod>> = BTreeMap::new();
    for pod in cluster.pods_in(namespace) {
        let name = cluster.graph.workload_of(cluster, &pod.id).filter(|it| it.id.kind != Kind::Pod).map(|it| it.name());
        by_workload.entry(name.unwrap_or_else(|| workload_name(pod))).or_default().push(pod);
    }
    let is_here = |kind: &Kind| kind.namespaced() != Some(false) && !matches!(kind, Kind::Cluster | Kind::Event | Kind::ReplicaSet);
    let (mut workloads, mut services, mut others) = (Vec::new(), Vec::new(), Vec::new());
    for id in cluster.others.keys().filter(|it| it.namespace.as_deref() == namespace && is_here(&it.kind)) {
        let value = link_with_kind(id);
        match id.kind {
            Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::Job | Kind::CronJob => {
                workloads.push(match by_workload.remove(&id.name.as_str()) {
                    Some(pods) => value.with_note(count(cluster, &pods)).with_tone(worst(cluster, &pods)),
                    None => value,
                });
            }
            Kind::Service => services.push(value),
            _ => others.push(value),
        }
    }
    // A workload that is known only from its pods links to its worst pod.
    for (name, pods) in &by_workload {
        let Some(pod) = pods.iter().min_by_key(|it| pod_tone(cluster, it)) else { continue };
        let value = Value { text: Phrase::untranslated(*name), ..link_with_kind(&pod.id) };
        workloads.push(value.with_note(count(cluster, pods)).with_tone(worst(cluster, pods)));
    }
    draft.add_section(list(text!("Workloads", "工作负载"), workloads));
    draft.add_section(list(text!("Services", "Service"), services));
    draft.add_section(list(text!("Other objects", "其他对象"), others));
}

fn add_pods(draft: &mut Draft<'_>, pods: &[&Pod]) {
    let cluster = draft.cluster();
    for pod in pods.iter().filter(|it| pod_tone(cluster, it) == Tone::Bad).take(MAX_OBJECTS) {
        draft.add_findings(&pod.id);
    }
    draft.add_section(pod_list(cluster, text!("Pods", "Pod"), pods.iter().copied()));
}

fn worst(cluster: &Cluster, pods: &[&Pod]) -> Tone {
    pods.iter().map(|it| pod_tone(cluster, it)).min().unwrap_or_default()
}

/// "3 of 4 pods healthy".
fn count(cluster: &Cluster, pods: &[&Pod]) -> Phrase {
    if pods.iter().all(|it| pod_tone(cluster, it) == Tone::Plain) {
        return NOT_SHOWN.phrase();
    }
    let healthy = pods.iter().filter(|it| pod_tone(cluster, it) == Tone::Good).count();
    phrase!("{healthy} of {n} ‹pod|pods› healthy", "{n} 个 Pod 中 {healthy} 个正常", healthy = healthy, n = pods.len())
}
