//! Which references between manifests were followed, and which lead to objects that were not pasted.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_model::cluster::{Cluster, is_bare_value};
use porthole_model::graph::{Reference, Relation, State};
use porthole_model::object_ref::ObjectRef;
use porthole_model::query::pods::list_names;

use crate::command::{command, namespace_flag};
use crate::families::wiring::{described, manifests};
use crate::result::diagnosis::Gap;

/// How many references are named, and how many kinds of absent objects are asked for.
const MAX_NAMED: usize = 4;

fn references(cluster: &Cluster) -> impl Iterator<Item = &Reference> {
    manifests(cluster).flat_map(|it| cluster.graph.references_from(&it.id)).filter(|it| it.relation.is_declared())
}

/// `3 valid references ( Ingress shop → Service web, …)`; `None` if there are none.
pub(super) fn checked(cluster: &Cluster) -> Option<Phrase> {
    let sound = references(cluster).filter(|it| it.state == State::Resolved);
    let ends: BTreeSet<(Relation, &ObjectRef, &ObjectRef)> =
        sound.filter_map(|it| Some((it.relation, &it.from, it.targets.last()?))).collect();
    let named: Vec<String> = ends.iter().take(MAX_NAMED).map(|(_, from, to)| format!("{} → {}", described(from), described(to))).collect();
    let list = named.join(", ") + if ends.len() > MAX_NAMED { " …" } else { "" };
    match ends.len() {
        0 => None,
        1 => Some(phrase!("1 valid reference ({list})", "1 个正常的引用（{list}）", list = list)),
        n => Some(phrase!("{n} valid references ({list})", "{n} 个正常的引用（{list}）", n = n, list = list)),
    }
}

/// The objects that manifests need and that were not pasted, by kind and namespace.
pub(super) fn not_pasted(cluster: &Cluster) -> Vec<Gap> {
    let is_needed =
        |it: &&Reference| it.state == State::NotPasted && !it.is_optional && !matches!(it.relation, Relation::Selects | Relation::Calls);
    let is_askable = |id: &&ObjectRef| [id.kind.name(), &id.name].into_iter().chain(id.namespace.as_deref()).all(is_bare_value);
    let wanted: BTreeSet<&ObjectRef> = references(cluster).filter(is_needed).map(|it| &it.wanted).filter(is_askable).collect();
    let wanted: Vec<&ObjectRef> = wanted.into_iter().collect();
    let gap = |group: &[&ObjectRef]| {
        let (first, names) = (group.first()?, || group.iter().map(|id| id.name.as_str()));
        let command = command!("kubectl get {kind}{of}", kind = first.kind.plural().to_ascii_lowercase(), of = namespace_flag(first));
        Some(Gap {
            what: phrase!(
                "Referenced but not in the input: {kind} {names}.",
                "被引用但未粘贴：{kind} {names}。",
                kind = first.kind.name(),
                names = list_names(names())
            ),
            step: command.step_for(cluster, phrase!("whether these objects exist", "这些对象是否存在")),
        })
    };
    wanted.chunk_by(|a, b| (&a.kind, &a.namespace) == (&b.kind, &b.namespace)).filter_map(gap).take(MAX_NAMED).collect()
}
