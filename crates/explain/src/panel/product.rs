//! Explains all pods of one product, which the picture shows as one card.

use porthole_base::i18n::thousands;
use porthole_base::phrase;
use porthole_diagnose::command::{command, namespace_flag};
use porthole_model::cluster::Cluster;
use porthole_model::component::Placement;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::products;
use porthole_model::query::pods::pod_line;
use porthole_model::records::{naming_record, record, record_named, record_of_pod};
use porthole_model::topology::Presence;

use crate::panel::draft::Draft;
use crate::panel::{pod, sentences, unknown};
use crate::words::role;

/// Explains a product by its id.
pub(crate) fn product(draft: &mut Draft<'_>, id: &str) {
    let cluster = draft.cluster();
    let pods = pods_of(cluster, id);
    let named = naming_record(id, pods.iter().map(|pod| record_of_pod(pod)));
    draft.inspection().component = record(named).map(|record| record.id.to_owned());
    let (Some(first), Some(component)) = (pods.first(), pods.first().and_then(|it| it.component.as_ref())) else {
        return unknown(draft, id);
    };
    if let [only] = pods.as_slice() {
        return pod::pod(draft, &only.id);
    }
    let name = products::name(named);
    let ready = pods.iter().filter(|it| draft.cluster().is_serving(it) == Some(true)).count();
    let missing = missing_members(cluster, id);
    let n = pods.len() + missing.len();
    draft.article_of_product(id);
    draft.title(
        phrase!("{name} ×{n}", "{name} ×{n}", name = name, n = n),
        sentences::join_with_dots([
            record(named).map_or(role(component.role), |record| record.label).phrase(),
            phrase!("{ready} of {n} ready", "{n} 个中就绪 {ready} 个", ready = ready, n = n),
        ]),
    );
    draft.add_sentence(if ready == n {
        phrase!("{n} ‹Pod, ready|Pods, all ready›.", "{n} 个 Pod 全部就绪。", n = n)
    } else {
        phrase!("Pods ready: {ready} of {n}.", "{n} 个 Pod 中有 {ready} 个就绪。", ready = ready, n = n)
    });
    for expected in missing {
        draft.add_sentence(phrase!("`{name}` is missing from the list.", "列表中缺少 `{name}`。", name = expected.name));
        draft.add_findings(expected);
    }
    restarts(draft, &pods);
    if component.placement == Placement::PerNode {
        draft.add_sentence_if(pod::per_node(draft, id));
    }
    for pod in &pods {
        draft.add_findings(&pod.id);
        draft.add_evidence(pod_line(pod), phrase!("Pod {name}", "Pod {name}", name = pod.id.name));
    }
    let at = namespace_flag(&first.id);
    if component.placement != Placement::Static && pods.iter().any(|it| it.node.is_none()) {
        draft.add_sentence(phrase!(
            "The Pods' nodes are unknown because the list was printed without `-o wide`.",
            "文本没有显示它们所在的节点：列表没有加 `-o wide`。"
        ));
        draft.suggest(command!("kubectl get pods{at} -o wide", at).step(phrase!("the same list with nodes", "带节点信息的同一份列表")));
    }
    if let Some(worst) = pods.iter().find(|it| it.is_ready() == Some(false)).or(Some(first)) {
        draft.suggest(
            command!("kubectl describe pod{at} {name}", at, name = worst.id.name)
                .step(phrase!("the Pod's containers, probes and events", "它的容器、探针和事件")),
        );
    }
}

/// The pods of a control-plane component that its nodes should have, and do not.
fn missing_members<'a>(cluster: &'a Cluster, id: &str) -> Vec<&'a ObjectRef> {
    let mut missing = Vec::new();
    for presence in cluster.topology.control_plane.iter().flat_map(|node| node.components()) {
        if let Presence::Absent { expected, .. } = presence
            && record_named(expected.namespace.as_deref(), &expected.name, &[]).is_some_and(|record| record.product() == id)
        {
            missing.push(expected);
        }
    }
    missing
}

fn pods_of<'a>(cluster: &'a Cluster, id: &str) -> Vec<&'a Pod> {
    let mut pods: Vec<&Pod> = cluster.pods.values().filter(|pod| pod.component.as_ref().is_some_and(|it| it.product == id)).collect();
    // The Jobs that installed it are no replicas.
    if !pods.iter().all(|pod| pod.is_done()) {
        pods.retain(|pod| !pod.is_done() || pod.is_well() != Some(true));
    }
    pods
}

fn restarts(draft: &mut Draft<'_>, pods: &[&Pod]) {
    let counts = pods.iter().filter_map(|it| Some((it.restarts.as_ref()?.value.count, it)));
    let Some((most, pod)) = counts.clone().max_by_key(|(count, _)| *count) else { return };
    let total: u64 = counts.map(|(count, _)| count).sum();
    if total == 0 {
        return draft.add_sentence(phrase!("No Pod has restarted.", "它们都没有重启过。"));
    }
    draft.add_sentence(phrase!(
        "Total restarts: {total}. `{pod}` has the most ({most}).",
        "合计重启 {total} 次，最多的是 `{pod}`（{most} 次）。",
        total = thousands(total),
        pod = pod.id.name,
        most = thousands(most)
    ));
}
