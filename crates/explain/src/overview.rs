//! Facts about the whole cluster, each with its place in the text; shown while no part is selected.

use std::collections::BTreeSet;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::span::{Seen, Span};
use porthole_base::text;
use porthole_model::cluster::{Cluster, Inference};
use porthole_model::component::{Certainty, Role};
use porthole_model::hosting::hosting;
use porthole_model::products;
use porthole_model::records::drawn_role;
use serde::{Deserialize, Serialize};

/// One fact.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fact {
    /// What it is about: "Pod network".
    pub label: Phrase,
    /// The fact: "Calico".
    pub value: Phrase,
    /// Whether it was inferred, not read.
    pub inferred: bool,
    /// What it was inferred from; empty if it was read.
    pub sign: Phrase,
    /// Its place in the text, if it is a single line.
    pub span: Option<Span>,
}

/// Maximum number of changes listed.
const MAX_CHANGES: usize = 12;

/// The facts about a cluster, general ones first.
pub fn overview(cluster: &Cluster) -> Vec<Fact> {
    counts(cluster).into_iter().chain(properties(cluster)).collect()
}

fn counts(cluster: &Cluster) -> Vec<Fact> {
    let mut facts = Vec::new();
    if !cluster.nodes.is_empty() {
        let control_plane = cluster.nodes.values().filter(|node| node.is_control_plane()).count();
        let span = cluster.nodes.values().find_map(|node| node.sightings.first().copied());
        facts.push(read(text!("Nodes", "节点"), nodes(control_plane, cluster.nodes.len() - control_plane), span));
    }
    if !cluster.pods.is_empty() {
        facts.push(read(text!("Pods in the text", "文本中的 Pod"), Phrase::untranslated(cluster.pods.len().to_string()), None));
    }
    facts
}

/// The facts that do not count objects, and so also hold for an excerpt.
pub fn properties(cluster: &Cluster) -> Vec<Fact> {
    let mut facts = Vec::new();
    if let Some(Seen { value, span }) = &cluster.version {
        facts.push(read(text!("Kubernetes", "Kubernetes"), Phrase::untranslated(value), Some(*span)));
    }
    if let Some(endpoint) = cluster.endpoints.first() {
        facts.push(read(text!("API address", "API 地址"), Phrase::untranslated(&endpoint.value.url), Some(endpoint.span)));
    }
    let conclusions = [
        (text!("Pod network", "Pod 网络"), &cluster.cni),
        (text!("Container runtime", "容器运行时"), &cluster.runtime),
        (text!("Installed with", "安装方式"), &cluster.distribution),
    ];
    facts.extend(conclusions.into_iter().filter_map(|(label, inference)| Some(concluded(label, inference.as_ref()?))));
    facts.extend(hosting(cluster).map(|hosting| read(text!("Control plane", "控制平面"), hosting.phrase(), None)));
    facts.extend(installed(cluster, text!("Ingress", "Ingress"), Role::Ingress));
    facts.extend(installed(cluster, text!("Storage", "存储"), Role::Storage));
    if let Some(now) = &cluster.now {
        let stamp = porthole_base::phrase!("{stamp} or later", "{stamp} 或更晚", stamp = now.value.utc());
        facts.push(read(text!("Captured", "文本时间"), stamp, Some(now.span)));
    }
    // Controllers rewrite annotations all the time.
    let is_annotation = |field: &str| field.split('.').any(|part| part.eq_ignore_ascii_case("annotations"));
    for change in cluster.changes.iter().filter(|change| !is_annotation(&change.field)).take(MAX_CHANGES) {
        facts.push(read(text!("Changed between outputs", "两次输出之间的变化"), change.phrase(), Some(change.to.span)));
    }
    facts
}

/// The products with a role. "open-local" also stands for "open-local controller".
fn installed(cluster: &Cluster, label: Text, role: Role) -> Option<Fact> {
    // A default backend is no ingress, and a snapshot controller no storage.
    let pods = || cluster.pods_of(role).filter(|pod| pod.component.as_ref().is_some_and(|own| drawn_role(&own.product) == Some(role)));
    let all: BTreeSet<&str> = pods().filter_map(|it| Some(products::name(&it.component.as_ref()?.product))).collect();
    let is_part = |name: &&str| name.split_once(' ').is_some_and(|(first, _)| all.contains(first));
    let names: Vec<&str> = all.iter().copied().filter(|it| !is_part(it)).collect();
    let span = pods().find_map(|it| it.sightings.first().copied());
    (!names.is_empty()).then(|| read(label, Phrase::untranslated(names.join(", ")), span))
}

fn read(label: Text, value: Phrase, span: Option<Span>) -> Fact {
    Fact { label: label.phrase(), value, inferred: false, sign: Phrase::default(), span }
}

fn concluded(label: Text, inference: &Inference) -> Fact {
    Fact {
        label: label.phrase(),
        value: Phrase::untranslated(
            products::product(&inference.value)
                .filter(|product| product.role == Role::Cni)
                .map_or(inference.value.as_str(), |network| network.name),
        ),
        inferred: inference.certainty != Certainty::Certain,
        sign: inference.sign.clone(),
        span: inference.evidence.first().copied(),
    }
}

/// `3 control plane, 0 workers`.
fn nodes(control_plane: usize, workers: usize) -> Phrase {
    let worker = if workers == 1 { "worker" } else { "workers" };
    Phrase {
        en: format!("{control_plane} control plane, {workers} {worker}"),
        zh: format!("{control_plane} 个控制平面节点，{workers} 个工作节点"),
    }
}
