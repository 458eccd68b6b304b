//! Small functions and methods that the product no longer calls.

use crate::base::i18n::{Lang, Phrase};
use crate::catalogue::entry::{Entry, EntryText};
use crate::diagnose::finding::Place;
use crate::model::cluster::Other;
use crate::model::part::PartId;
use crate::model::query::storage::storage_field;
use crate::phrase;
use crate::ui::state::analysis::Analysis;

impl Entry {
    /// The texts in one language.
    #[deprecated(note = "use the fields `en` and `zh`")]
    pub fn text_in(&self, lang: Lang) -> &EntryText {
        match lang {
            Lang::En => &self.en,
            Lang::Zh => &self.zh,
        }
    }
}

impl Analysis {
    /// The part at the root of an incident.
    #[deprecated(note = "use `part_of_finding`")]
    pub fn root_part(&self, incident: usize) -> Option<PartId> {
        let root = self.brief.diagnosis.incidents.get(incident)?.root;
        self.finding(root).and_then(|finding| self.part_of_finding(finding))
    }
}

/// A number of its status, by any of its names.
#[deprecated(note = "use `pod_counts`")]
pub fn status_number(budget: &Other, names: [&str; 3]) -> Option<u32> {
    storage_field(budget, names).and_then(|it| it.value.parse().ok())
}

/// Where to run a command.
#[deprecated(note = "match on `Place`")]
pub fn where_to_run(place: &Place) -> Phrase {
    match place {
        Place::Kubectl => phrase!("from any machine with kubectl access", "任何能用 kubectl 的地方"),
        Place::Node(node) => phrase!("on node {node}", "在节点 {node} 上", node = node),
    }
}
