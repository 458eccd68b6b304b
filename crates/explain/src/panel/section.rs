//! Explains a section: a row of parts inside another part.

use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::command::command;
use porthole_model::component::Placement;
use porthole_model::part::Section;
use porthole_model::pod::Pod;

use crate::panel::draft::Draft;
use crate::panel::{node, sentences};
use crate::words;

/// Explains a section of the cluster, or of the node `of`.
pub(crate) fn section(draft: &mut Draft<'_>, of: &str, section: Section) {
    if section == Section::ControlPlane && !of.is_empty() {
        node::node(draft, of);
    }
    let name = words::section(section).phrase();
    let title = if of.is_empty() { name } else { sentences::phrase_of(format!("{} · {of}", name.en), format!("{of} · {}", name.zh)) };
    draft.title(title, phrase!("component group", "一组组件"));
    match section {
        Section::ControlPlane => draft.article("control-plane-node"),
        Section::EveryNode => every_node(draft),
        Section::Workloads => {
            draft.article("pod");
            draft.add_sentence(phrase!(
                "Pods on this node other than control-plane and per-node components.",
                "该节点上除控制平面和每节点组件之外的 Pod。"
            ));
        }
        Section::ClusterServices => cluster_services(draft),
    }
    draft.suggest(command!("kubectl get pods -A -o wide").step(phrase!("every Pod with its node", "所有 Pod 及其所在节点")));
}

fn every_node(draft: &mut Draft<'_>) {
    draft.article("node");
    draft.add_sentence(phrase!(
        "Components that run on every node: the kubelet, Service routing, the Pod network, and monitoring or storage agents.",
        "每个节点都有的组件：kubelet、Service 转发、Pod 网络，以及负责监控或存储的代理。"
    ));
    if draft.cluster().pods.values().any(|it| per_node(it) && it.node.is_none()) {
        draft.add_sentence(phrase!(
            "The text does not show which node each Pod runs on. If the Pod and node counts match, one Pod per node is assumed.",
            "文本没有显示这些 Pod 各在哪个节点上。Pod 数与节点数相等时，按每个节点一个推断。"
        ));
    }
}

fn cluster_services(draft: &mut Draft<'_>) {
    let pods: Vec<&Pod> =
        draft.cluster().pods.values().filter(|pod| pod.component.as_ref().is_some_and(|it| it.placement == Placement::Replicas)).collect();
    let ready = pods.iter().filter(|it| draft.cluster().is_serving(it) == Some(true)).count();
    draft.article("namespace-scope");
    draft.add_sentence(phrase!(
        "Cluster-wide components that run a few replicas rather than one per node.",
        "为整个集群服务的组件：只运行几个副本，而不是每个节点一个。"
    ));
    if !pods.is_empty() {
        draft.add_sentence(phrase!(
            "Pods ready in this group: {ready} of {n}.",
            "文本中这类 Pod 有 {n} 个，就绪 {ready} 个。",
            ready = ready,
            n = pods.len()
        ));
    }
    for pod in pods.iter().filter(|it| it.is_ready() == Some(false)) {
        draft.add_findings(&pod.id);
    }
    if !draft.cluster().scope.covers_all(&Kind::Pod) {
        draft.add_sentence(phrase!(
            "Only the pasted namespaces are shown. Other namespaces may contain more.",
            "这里只显示已粘贴的命名空间，其他命名空间里可能还有。"
        ));
    }
}

fn per_node(pod: &Pod) -> bool {
    pod.component.as_ref().is_some_and(|it| it.placement == Placement::PerNode)
}
