//! What the selected part is: a known component, a known custom kind, or else a workload as the text shows it.

use std::collections::BTreeSet;

use crate::base::i18n::Phrase;
use crate::explain::panel::draft::Draft;
use crate::model::cluster::Cluster;
use crate::model::graph::Relation;
use crate::model::object_ref::ObjectRef;
use crate::model::part::PartId;
use crate::model::query::pods::list_names;
use crate::model::recognise::images_of;
use crate::model::records::{custom_kinds, record};
use crate::phrase;

pub(super) fn add(draft: &mut Draft<'_>, part: &PartId) {
    let cluster = draft.cluster();
    let known = match part {
        PartId::Pod(id) => cluster.record_of(id),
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

fn of_workload(cluster: &Cluster, id: &ObjectRef) -> Option<Phrase> {
    let graph = &cluster.graph;
    let workload = graph.workload_of(cluster, id)?;
    // A pod can be of an older revision than its workload's template.
    let own = cluster.pods.get(id).and_then(|pod| images_of(pod).first().copied());
    let image = own.or_else(|| workload.pod_spec()?.select("containers.*.image").first()?.text())?;
    let mut text = phrase!("This {kind} runs `{image}`.", "该 {kind} 运行 `{image}`。", kind = id.kind.name(), image = image);
    let incoming = graph.services_of(&workload.id).flat_map(|service| graph.links_to(service));
    let callers: BTreeSet<&str> =
        incoming.filter(|link| link.relation.is_call() || link.relation == Relation::Routes).map(|link| link.from.workload().1).collect();
    if !callers.is_empty() {
        text = phrase!(
            "{text} It gets requests from {names}.",
            "{text}它接收来自 {names} 的请求。",
            text = text,
            names = list_names(callers.into_iter())
        );
    }
    let callees: BTreeSet<&str> =
        graph.links_from(&workload.id).iter().filter(|link| link.relation.is_call()).map(|link| link.wanted.name.as_str()).collect();
    if !callees.is_empty() {
        text = phrase!("{text} It calls {names}.", "{text}它调用 {names}。", text = text, names = list_names(callees.into_iter()));
    }
    Some(text)
}
