//! The fallback for incidents without a specific picture: their findings, cause before effect.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::phrase;
use porthole_diagnose::result::finding::{Finding, Severity};
use porthole_model::cluster::Cluster;
use porthole_model::object_ref::ObjectRef;

use crate::incident::{Form, Group, Item, State};

/// Maximum number of items shown.
const MAX_ITEMS: usize = 8;

/// One item for each finding, named after its subject, and one for each further object of the same kind.
pub(crate) fn group(cluster: &Cluster, findings: &[&Finding]) -> Option<Group> {
    let item = |finding: &&Finding| {
        let state = if finding.severity == Severity::Critical { State::Failed } else { State::Look };
        let mut item = Item::new(state, finding.title.clone());
        if finding.subject.kind != Kind::Cluster {
            item = Item::of(state, &finding.subject).note(Phrase::untranslated(finding.subject.kind.name()));
            item.why = finding.title.clone();
        }
        item.line = finding.evidence.iter().next().map(|it| it.span);
        item
    };
    let alike = |finding: &&Finding| {
        let state = item(finding).state;
        let line = |id: &ObjectRef| cluster.others.get(id)?.sightings.first().copied();
        let others = finding.also.iter().filter(|id| id.kind == finding.subject.kind && **id != finding.subject);
        others.filter_map(|id| Some(Item { line: Some(line(id)?), ..Item::of(state, id) })).collect::<Vec<_>>()
    };
    let mut items: Vec<Item> = findings.iter().flat_map(|it| std::iter::once(item(it)).chain(alike(it))).collect();
    items.truncate(MAX_ITEMS);
    (!items.is_empty()).then(|| Group { title: phrase!("What is broken", "哪里出了故障"), form: Form::Way, items })
}
