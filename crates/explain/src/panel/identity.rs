//! What the selected part is: a known component, a known custom kind, or else a workload as the text shows it.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_model::cluster::Cluster;
use porthole_model::graph::Relation;
use porthole_model::identity::groups::owned_pods;
use porthole_model::identity::{Basis, identify};
use porthole_model::object_ref::ObjectRef;
use porthole_model::part::PartId;
use porthole_model::pod::Pod;
use porthole_model::query::pods::list_names;
use porthole_model::recognise::images_of;
use porthole_model::records::{custom_kinds, record};
use porthole_model::spec::Spec;

use crate::panel::draft::Draft;
use crate::words::ago;

pub(super) fn add(draft: &mut Draft<'_>, part: &PartId) {
    let cluster = draft.cluster();
    let known = match part {
        PartId::Pod(id) => cluster.record_of(id).or_else(|| cluster.record_of(&owned_pods(cluster, id).first()?.id)),
        PartId::Component { product, .. } => record(product),
        _ => return,
    };
    draft.inspection().component = known.map(|record| record.id.to_owned());
    if let (None, PartId::Pod(id)) = (known, part) {
        draft.inspection().purpose = of_custom_kind(cluster, id).or_else(|| of_workload(cluster, id));
    }
}

/// Many operators have a `Backup`, so the API group must be known.
fn of_custom_kind(cluster: &Cluster, id: &ObjectRef) -> Option<Phrase> {
    let group = cluster.graph.spec(id).filter(|_| id.kind.is_custom())?.group();
    custom_kinds(id.kind.name()).into_iter().find(|kind| kind.group == group).map(|kind| kind.purpose.phrase())
}

/// Its image, its owner, its pods and their nodes, and its calls.
fn of_workload(cluster: &Cluster, id: &ObjectRef) -> Option<Phrase> {
    let pods = cluster.pods.get(id).map_or_else(|| owned_pods(cluster, id), |pod| vec![pod]);
    let workload = cluster.graph.workload_of(cluster, id);
    // A pod can be of an older revision than its workload's template.
    let of_pod = pods.first().and_then(|pod| images_of(pod).first().copied());
    let of_template = workload.and_then(|workload| workload.pod_spec()?.select("containers.*.image").first()?.text());
    let image = if id.kind == Kind::Pod { of_pod.or(of_template) } else { of_template.or(of_pod) };
    let mut sentences = Vec::new();
    sentences.extend(
        image.map(|image| phrase!("This {kind} runs `{image}`.", "该 {kind} 运行 `{image}`。", kind = id.kind.name(), image = image)),
    );
    let (owner, basis) = identify(cluster, id);
    match owner.kind {
        _ if id.kind != Kind::Pod && !pods.is_empty() => {
            sentences.push(of_pods(&pods));
        }
        Kind::Pod => {}
        _ if id.kind != Kind::Pod => {}
        _ if basis == Basis::Proved => sentences.push(phrase!(
            "The pod belongs to {kind} `{name}`.",
            "该 Pod 属于 {kind} `{name}`。",
            kind = owner.kind.name(),
            name = owner.name
        )),
        _ => sentences.push(phrase!(
            "By its name, the pod belongs to {kind} `{name}`.",
            "从名称看，该 Pod 属于 {kind} `{name}`。",
            kind = owner.kind.name(),
            name = owner.name
        )),
    }
    let nodes: BTreeSet<&str> = pods.iter().filter_map(|pod| pod.node_name()).collect();
    if !nodes.is_empty() {
        sentences.push(phrase!("It is scheduled on {names}.", "它被调度到 {names}。", names = list_names(nodes.into_iter())));
    }
    if sentences.is_empty() && !pods.is_empty() {
        sentences.push(phrase!("The text does not show this pod's owner, image or node.", "文本没有显示该 Pod 的所有者、镜像和节点。"));
    }
    let text = sentences.into_iter().reduce(|text, next| phrase!("{text} {next}", "{text}{next}", text = text, next = next))?;
    Some(match workload {
        Some(workload) => with_calls(cluster, workload, text),
        None => text,
    })
}

/// How many pods the text shows, the age of the oldest, and their restarts.
fn of_pods(pods: &[&Pod]) -> Phrase {
    let n = pods.len();
    let restarts: u64 = pods.iter().filter_map(|pod| Some(pod.restarts.as_ref()?.value.count)).fold(0, u64::saturating_add);
    let oldest = pods.iter().filter_map(|pod| Some(pod.age_secs.as_ref()?.value)).max();
    match oldest.map(ago) {
        None => phrase!("The text shows {n} of its pods.", "文本中有它的 {n} 个 Pod。", n = n),
        Some(ago) if restarts == 0 => {
            phrase!("It has {n} ‹pod|pods›, the first created {ago}.", "它有 {n} 个 Pod，最早的创建于 {ago}。", n = n, ago = ago)
        }
        Some(ago) => phrase!(
            "It has {n} ‹pod|pods›, the first created {ago}. Restarts: {restarts}.",
            "它有 {n} 个 Pod，最早的创建于 {ago}。重启 {restarts} 次。",
            n = n,
            ago = ago,
            restarts = restarts
        ),
    }
}

fn with_calls(cluster: &Cluster, workload: &Spec, mut text: Phrase) -> Phrase {
    let graph = &cluster.graph;
    let incoming = graph.services_of(&workload.id).flat_map(|service| graph.references_to(service));
    let callers: BTreeSet<&str> = incoming
        .filter(|reference| reference.from != workload.id && (reference.relation.is_call() || reference.relation == Relation::Routes))
        .map(|reference| graph.hosts(reference).into_iter().next().unwrap_or(reference.from.workload().1))
        .collect();
    if !callers.is_empty() {
        text = phrase!(
            "{text} It gets requests from {names}.",
            "{text}它接收来自 {names} 的请求。",
            text = text,
            names = list_names(callers.into_iter())
        );
    }
    let callees: BTreeSet<&str> = graph
        .references_from(&workload.id)
        .iter()
        // A workload is often configured with its own address.
        .filter(|reference| reference.relation.is_call() && graph.services_of(&workload.id).all(|own| *own != reference.wanted))
        .map(|reference| reference.wanted.name.as_str())
        .collect();
    if !callees.is_empty() {
        text = phrase!("{text} It calls {names}.", "{text}它调用 {names}。", text = text, names = list_names(callees.into_iter()));
    }
    text
}
