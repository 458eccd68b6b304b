//! Describes both ends of a broken reference: what it expects, and what exists instead.

use porthole_base::i18n::Text;
use porthole_base::text;
use porthole_model::cluster::Cluster;
use porthole_model::graph::{Break, Reference, Relation, State};
use porthole_model::object_ref::ObjectRef;
use porthole_model::spec::Node;

use crate::diagram::focus::Focus;
use crate::scene::{Mismatch, MismatchEnd};

/// The first broken reference that one of the `holders` has.
pub(super) fn callout<'a>(cluster: &Cluster, focus: &Focus<'_>, holders: impl Iterator<Item = &'a ObjectRef>) -> Option<Mismatch> {
    let mut references = holders.flat_map(|id| cluster.graph.references_from(id));
    let ends = references.find_map(|reference| both_ends(cluster, focus, reference))?;
    let [wanted, found] = ends.map(|(label, value)| MismatchEnd { label: label.phrase(), value });
    Some(Mismatch { wanted, found })
}

fn both_ends(cluster: &Cluster, focus: &Focus<'_>, reference: &Reference) -> Option<[(Text, String); 2]> {
    let graph = &cluster.graph;
    let target = || reference.targets.first().and_then(|id| graph.spec(id));
    let listed = |all: Vec<&str>| Some(all.join(", ")).filter(|it| !it.is_empty());
    Some(match &reference.state {
        State::Broken(Break::NearMiss(near)) if reference.relation == Relation::Selects => {
            let spec = graph.spec(near).or_else(|| graph.workload_of(cluster, near))?;
            let labels = spec.pod_labels().or_else(|| spec.labels())?;
            let selector = reference.field.get("matchLabels").unwrap_or(&reference.field);
            let (mut wanted, mut found) = (split(selector), split(labels));
            // Labels on which both agree do not explain anything.
            let same: Vec<String> = wanted.iter().filter(|it| found.contains(it)).cloned().collect();
            wanted.retain(|it| !same.contains(it));
            let has_key = |it: &String| wanted.iter().any(|own| own.split('=').next() == it.split('=').next());
            if found.iter().any(has_key) {
                found.retain(has_key);
            }
            [(text!("Selector", "选择器"), wanted.join(", ")), (text!("Labels", "标签"), found.join(", "))]
        }
        State::Broken(Break::NearMiss(near)) => {
            [(text!("Refers to", "引用的是"), reference.wanted.name.clone()), (text!("Exists", "实际存在"), near.name.clone())]
        }
        State::Broken(Break::OtherNamespace(near)) => {
            [(text!("Looks in", "查找于"), reference.wanted.namespace.clone()?), (text!("Exists in", "实际位于"), near.namespace.clone()?)]
        }
        State::Broken(Break::NoPort) => {
            let ports = target()?.service_ports().into_iter().filter_map(|it| it.number.text()).collect();
            [
                (text!("Uses port", "使用端口"), reference.port.as_ref()?.literal()?.to_owned()),
                (text!("Service has", "Service 端口"), listed(ports)?),
            ]
        }
        State::Broken(Break::NoKey(key)) => {
            let keys = target()?.root.select("data|stringData|binaryData.*").into_iter().map(|it| it.key.as_str()).collect();
            [(text!("Reads key", "读取的键"), key.text()?.to_owned()), (text!("Keys", "现有的键"), listed(keys)?)]
        }
        State::Resolved
            if reference.relation == Relation::Selects && focus.joins(std::slice::from_ref(&reference.from), &reference.targets) =>
        {
            let declared = graph.selected_workloads(cluster, &reference.from).first()?.container_ports();
            let sent = graph.spec(&reference.from)?.service_ports().into_iter().filter_map(|it| it.target?.literal());
            let missed = sent.filter(|port| declared.iter().all(|it| !it.is(port))).collect();
            let ports = declared.iter().filter_map(|it| it.number.text()).collect();
            [(text!("targetPort", "targetPort"), listed(missed)?), (text!("Pods declare", "Pod 声明的端口"), listed(ports)?)]
        }
        _ => return None,
    })
}

/// `key=value` for each label.
fn split(labels: &Node) -> Vec<String> {
    labels.children().iter().filter_map(|it| Some(format!("{}={}", it.key, it.text()?))).collect()
}
