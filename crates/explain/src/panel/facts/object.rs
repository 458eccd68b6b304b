//! The facts of a workload, a Service or any other object, whether live or from a manifest.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::{phrase, text};
use porthole_model::cluster::{Cluster, Other};
use porthole_model::object_ref::ObjectRef;
use porthole_model::pod::Pod;
use porthole_model::query::pods::pod_status;
use porthole_model::query::replicas::{pods_behind, shown_selector};
use porthole_model::spec::{Node, Selector, ServicePort, Spec};

use crate::inspection::{FactSection, Tone, Value};
use crate::panel::draft::Draft;
use crate::panel::facts::{containers, list, namespace_link, pair, pod_list, readiness, records, relations, seen};

/// Fields that any kind may have, by their name in the API and their path.
const FIELDS: [(&str, &str); 12] = [
    ("schedule", "spec.schedule"),
    ("strategy", "spec.strategy|updateStrategy.type"),
    ("ingressClass", "spec.ingressClassName"),
    ("hosts", "spec.rules.*.host"),
    ("hostnames", "spec.hostnames.*"),
    ("storageClass", "spec.storageClassName"),
    ("accessModes", "spec.accessModes.*"),
    ("storage", "spec.resources.requests.storage"),
    ("minReplicas", "spec.minReplicas"),
    ("maxReplicas", "spec.maxReplicas"),
    ("policyTypes", "spec.policyTypes.*"),
    ("externalName", "spec.externalName"),
];

/// Adds the facts, events, logs and sources of an object. One that was not pasted may still have pods, events and users.
pub(crate) fn add(draft: &mut Draft<'_>, id: &ObjectRef, pods: &[&Pod]) {
    let cluster = draft.cluster();
    let (other, spec) = (cluster.others.get(id), cluster.graph.spec(id));
    draft.inspection().status = other.and_then(|it| status(cluster, it)).or_else(|| pods_ready(cluster, pods));
    if let Some(spec) = spec {
        draft.add_section(declared(cluster, spec, other));
        for section in containers::of_template(spec) {
            draft.add_section(section);
        }
    }
    let listed = if id.kind == Kind::Service { pods_behind(cluster, id) } else { pods.to_vec() };
    draft.add_section(pod_list(cluster, text!("Pods", "Pod"), listed));
    relations::add(draft, id);
    draft.add_section(list(text!("Labels", "标签"), pairs(spec.and_then(Spec::labels))));
    records::add(draft, id, other.map_or_default(|it| it.sightings.as_slice()), pods);
    if spec.is_some_and(|it| it.pod_spec().is_some()) {
        relations::offer_reach(draft, id);
    } else if let Some(pod) = pods.iter().find(|it| !it.has_finished()) {
        relations::offer_reach(draft, &pod.id);
    }
}

/// `None` if no pod shows its readiness.
fn pods_ready(cluster: &Cluster, pods: &[&Pod]) -> Option<Value> {
    let live = pods.iter().filter(|pod| !pod.is_done() && pod_status(pod) != "Terminating");
    let states: Vec<bool> = live.filter_map(|pod| cluster.is_serving(pod)).collect();
    (!states.is_empty()).then(|| readiness(states.iter().filter(|is_ready| **is_ready).count() as u64, states.len() as u64))
}

fn status(cluster: &Cluster, it: &Other) -> Option<Value> {
    match it.id.kind {
        Kind::Service => cluster.no_endpoints(it).map(|_| Value::new(text!("no endpoints", "没有端点")).with_tone(Tone::Bad)),
        Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet => it.replicas().map(|it| readiness(it.ready, it.wanted)),
        _ => seen(it.at("status.phase")),
    }
}

fn declared(cluster: &Cluster, spec: &Spec, other: Option<&Other>) -> FactSection {
    let texts = |path: &str| -> Vec<Value> { spec.root.select(path).into_iter().filter_map(Node::text).map(Value::plain).collect() };
    let mut section =
        FactSection::new(Phrase::untranslated(spec.kind())).field(text!("Namespace", "命名空间"), spec.namespace().map(namespace_link));
    if spec.id.kind == Kind::Service {
        let kind = spec.root.text_at("spec.type").or_else(|| spec.is_complete().then_some("ClusterIP"));
        section = section
            .field(text!("Type", "类型"), kind.map(Value::plain))
            .field(text!("Cluster IP", "集群 IP"), texts("spec.clusterIP"))
            .field(text!("Ports", "端口"), spec.service_ports().iter().map(service_port))
            .field(text!("Endpoints", "端点"), other.map_or_default(|it| endpoints(cluster, it)));
    }
    let selector = shown_selector(cluster, &spec.id).or_else(|| spec.root.at("spec.selector").map(Selector::new));
    // Only the names of the keys: the values may be secret.
    let keys = spec.root.select("data|stringData|binaryData.*").into_iter().map(|it| Value::plain(&it.key));
    section = section
        .field(text!("Replicas", "副本数"), replicas(spec, other))
        .field(text!("Selector", "选择算符"), selector.filter(|it| !it.is_empty()).map(|it| Value::plain(&it.to_string())))
        .field(text!("Pod labels", "Pod 标签"), pairs(spec.pod_labels()))
        .field(text!("Keys", "键"), keys.take(40));
    FIELDS.into_iter().fold(section, |section, (name, path)| section.field(Phrase::untranslated(name), texts(path)))
}

fn replicas(spec: &Spec, other: Option<&Other>) -> Option<Value> {
    let is_workload = matches!(spec.id.kind, Kind::Deployment | Kind::StatefulSet | Kind::DaemonSet | Kind::ReplicaSet);
    let Some(live) = other.filter(|_| is_workload).and_then(Other::replicas) else {
        return spec.root.text_at("spec.replicas").map(Value::plain);
    };
    let updated = live.updated.map(|n| phrase!("{n} up to date", "{n} 个已更新", n = n));
    Some(readiness(live.ready, live.wanted).with_note(updated.unwrap_or_default()))
}

fn pairs(map: Option<&Node>) -> Vec<Value> {
    map.into_iter().flat_map(Node::children).map(|it| pair(&it.key, it.text().unwrap_or_default())).collect()
}

/// `80/TCP → 8080`.
fn service_port(port: &ServicePort<'_>) -> Value {
    let target = port.target.and_then(Node::text).map_or_default(|it| format!(" → {it}"));
    let name = port.name.and_then(Node::text).map(str::to_owned);
    let node_port = port.item.text_at("nodePort").map(|it| format!("nodePort {it}"));
    let note = name.into_iter().chain(node_port).collect::<Vec<_>>().join(" · ");
    Value::plain(&format!("{}/{}{target}", port.number.text().unwrap_or_default(), port.protocol)).with_note(Phrase::untranslated(note))
}

/// The addresses behind a Service, from its Endpoints, its slices or its description.
fn endpoints(cluster: &Cluster, service: &Other) -> Vec<Value> {
    if cluster.no_endpoints(service).is_some() {
        return vec![Value::new(text!("none ready", "没有就绪的端点")).with_tone(Tone::Bad)];
    }
    let addresses = |it: &Other| -> Vec<Value> {
        if let Some(cell) = it.at("summary.endpoints") {
            return cell.value.split(',').map(Value::plain).collect();
        }
        let is_address = |path: &str| {
            let steps: Vec<&str> = path.split('.').collect();
            matches!(steps.as_slice(), ["subsets", _, "addresses", _, "ip"] | ["endpoints", _, "addresses", _])
        };
        it.fields.iter().filter(|(path, _)| is_address(path)).map(|(_, seen)| Value::plain(&seen.value)).take(20).collect()
    };
    let own = cluster.others.get(&ObjectRef { kind: Kind::Endpoints, ..service.id.clone() });
    let slices = cluster.others_of(&Kind::EndpointSlice).filter(|it| it.service_behind() == service.id);
    own.into_iter().chain(slices).chain([service]).map(addresses).find(|it| !it.is_empty()).unwrap_or_default()
}
