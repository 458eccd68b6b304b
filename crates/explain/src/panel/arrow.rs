//! Explains an arrow of the application map, with the lines that prove it.

use porthole_base::i18n::Phrase;
use porthole_base::{phrase, text};
use porthole_model::graph::{Reference, Relation, State};
use porthole_model::part::PartId;

use crate::panel::draft::Draft;
use crate::panel::facts::{link_with_kind, list};
use crate::panel::unknown;

/// An event can repeat a link many times.
const MAX_PROOFS: usize = 4;

/// `name` is that of the arrow's group.
pub(crate) fn arrow(draft: &mut Draft<'_>, part: &PartId, name: &str) {
    let is_own = |it: &&Reference| name.ends_with(&it.wanted.name) && PartId::arrow(&it.from, &it.wanted) == *part;
    let references: Vec<&Reference> = draft.cluster().graph.references().iter().filter(is_own).take(MAX_PROOFS).collect();
    let Some(first) = references.first() else { return unknown(draft, name) };
    let (from, ends) = (first.from.workload().1, first.ends());
    let to = ends.first().map_or("", |it| it.workload().1);
    let kind = match first.relation {
        it if it.is_call() => text!("Call", "调用"),
        Relation::Routes | Relation::Attaches => text!("Route", "路由"),
        _ => text!("Reference", "引用"),
    };
    draft.title(Phrase::untranslated(format!("{from} → {to}")), kind);
    for reference in &references {
        draft.add_evidence(reference.field.span, reference.purpose());
    }
    draft.add_sentence(phrase!("{from} {purpose}.", "{from} {purpose}。", from = from, purpose = first.purpose()));
    if first.state == State::NotPasted && !first.wanted.is_outside_host() {
        draft.add_sentence(text!("The target is not in the text.", "文本中没有它的目标。"));
    }
    if first.broken().is_some() {
        draft.add_serious_findings(&first.from);
    }
    draft.add_section(list(text!("From", "起点"), [link_with_kind(&first.from)]));
    draft.add_section(list(text!("To", "终点"), ends.iter().map(link_with_kind)));
}
