//! The facts of a pod.

use porthole_base::i18n::thousands;
use porthole_base::kind::Kind;
use porthole_base::text;
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::workload::workload_name;

use crate::inspection::{FactSection, Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::facts::{
    conditions, containers, labels, link, link_with_kind, namespace_link, node_link, pod_list, readiness, records, relations, seen,
};
use crate::panel::tone::pod_tone;
use crate::words::span_of;

/// Adds the facts, events, logs and sources of a pod. `node` is the name of its node, if known.
pub(crate) fn add(draft: &mut Draft<'_>, pod: &Pod, node: Option<&str>) {
    let cluster = draft.cluster();
    let workload = cluster.graph.workload_of(cluster, &pod.id).map(|it| &it.id);
    for container in &pod.containers {
        draft.add_section(containers::of_pod(container));
    }
    draft.add_section(placement(cluster, pod, node, workload));
    // A workload that is known only from its pods is selected through one of them, so list the others here.
    let siblings: Vec<&Pod> = cluster.pods_in(pod.id.namespace.as_deref()).filter(|it| workload_name(it) == workload_name(pod)).collect();
    if siblings.len() > 1 {
        draft.add_section(pod_list(cluster, text!("Pods of this workload", "同一工作负载的 Pod"), siblings));
    }
    relations::add(draft, workload.unwrap_or(&pod.id));
    draft.add_section(labels(&pod.labels));
    let is_over = pod.has_finished();
    draft.add_section(conditions(&pod.conditions, &|name, status| match (name, status) {
        ("DisruptionTarget", "True") => Tone::Warning,
        (_, "False") if !is_over => Tone::Bad,
        _ => Tone::Plain,
    }));
    records::add(draft, &pod.id, &pod.sightings, &[pod]);
    let tone = pod_tone(cluster, pod);
    let status = pod.ready.as_ref().filter(|_| !is_over).map(|count| {
        let (ready, all) = (count.value.ready, count.value.total);
        let text = porthole_base::phrase!("{ready}/{all} containers ready", "{ready}/{all} 个容器就绪", ready = ready, all = all);
        Value { text, ..readiness(ready.into(), all.into()) }
    });
    let inspection = draft.inspection();
    inspection.status = status.map(|it| if it.tone == Tone::Good { it.with_tone(tone) } else { it });
    inspection.is_down = tone == Tone::Bad || is_over;
    if !is_over {
        relations::offer_reach(draft, &pod.id);
    }
}

fn placement(cluster: &Cluster, pod: &Pod, node: Option<&str>, workload: Option<&ObjectRef>) -> FactSection {
    let node = node.map(|name| cluster.nodes.get(name).map_or_else(|| link(&ObjectRef::node(name)), node_link));
    // The owner of a static pod is its node, which has its own row.
    let owner = pod.owner.as_ref().map(|it| &it.value).filter(|it| it.kind != Kind::Node);
    let owner = owner.map(|it| ObjectRef { namespace: pod.id.namespace.clone(), ..it.clone() });
    let controller = workload.filter(|it| it.kind != Kind::Pod && Some(*it) != owner.as_ref());
    FactSection::new(text!("Pod", "Pod"))
        .field(text!("Namespace", "命名空间"), pod.id.namespace.as_deref().map(namespace_link))
        .field(text!("Owner", "属主"), controller.into_iter().chain(owner.as_ref()).map(link_with_kind))
        .field(text!("Node", "节点"), node)
        .field(text!("IP", "IP"), seen(pod.ip.as_ref()))
        .field(text!("Restarts", "重启次数"), pod.restarts.as_ref().map(|it| Value::plain(&thousands(it.value.count))))
        .field(text!("Age", "存在时间"), pod.age_secs.as_ref().map(|it| Value::new(span_of(it.value))))
        .field(text!("QoS class", "QoS 类"), seen(pod.fields.get("qosClass")))
        .field(text!("Service account", "服务账号"), seen(pod.fields.get("serviceAccountName")))
}
