//! Small functions and methods that the product no longer calls.

use crate::base::i18n::{Lang, Phrase};
use crate::base::span::Seen;
use crate::base::strings::without_generated;
use crate::catalogue::entry::{Entry, EntryText};
use crate::diagnose::finding::Place;
use crate::ingest::link_format::wrapped::{DRILL, payload_of_file};
use crate::layout::geometry::{Rect, Size};
use crate::model::cluster::Other;
use crate::model::fields::is_known;
use crate::model::part::PartId;
use crate::phrase;
use crate::teach::lesson::Step;
use crate::ui::diagram::camera::Camera;
use crate::ui::lesson::class_state::Class;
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
#[expect(deprecated, reason = "both functions are deprecated")]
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

/// A field by any of its names: a column, a key of describe, an API path. Empty values count as missing.
#[deprecated(note = "use `Other::fields`")]
pub fn storage_field<'a>(other: &'a Other, names: [&str; 3]) -> Option<&'a Seen<String>> {
    names.into_iter().find_map(|name| other.fields.get(name).filter(|it| is_known(it)))
}

/// A name without generated suffixes: the hash of a ReplicaSet, and for a pod five more characters.
#[deprecated(note = "use `workload_of`")]
pub fn strip_generated_suffix(name: &str, of_pod: bool) -> String {
    without_generated(name, of_pod).to_owned()
}

/// Extracts the payload of a drill from a file, a saved page, or a link that was saved or pasted as text. Does not validate it.
#[deprecated(note = "`Payload::of_file` returns `Flaw::Drill` for a drill")]
pub fn drill_of_file(bytes: &[u8]) -> Option<String> {
    payload_of_file(bytes).filter(|payload| payload.split('.').next() == Some(DRILL))
}

impl Class {
    /// Whether a part has been introduced yet.
    #[deprecated(note = "use `Board`")]
    #[doc(hidden)]
    pub fn draws(&self, part: &PartId, steps: &[Step]) -> bool {
        self.whole || steps.iter().take(self.at + 1).any(|it| it.drawn.contains(part))
    }

    /// Whether a part's state has been revealed, in this step or an earlier one.
    #[deprecated(note = "use `Board`")]
    #[doc(hidden)]
    pub fn tells(&self, part: &PartId, steps: &[Step]) -> bool {
        let done = |(at, step): (usize, &Step)| at < self.at || self.uncovered >= step.covered.len();
        self.states || steps.iter().enumerate().take(self.at + 1).any(|it| it.1.lit.contains(part) && done(it))
    }
}

impl Camera {
    /// Adapts to a new viewport size. A camera that the user has not moved is reset to the initial one for that size.
    #[must_use]
    #[deprecated(note = "use `start`")]
    pub fn resized(self, scene: Size, window: Size, anchor: Option<Rect>) -> Self {
        if self == Self::start(scene, self.window, anchor) {
            return Self::start(scene, window, anchor);
        }
        Self { window, ..self }.clamped(scene)
    }
}
