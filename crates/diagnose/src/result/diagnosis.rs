//! The result of all rules for one cluster.

use std::collections::BTreeSet;

use porthole_base::i18n::Phrase;
use porthole_base::order::SharedSort;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::result::answer::Answer;
use crate::result::dismissal::Dismissed;
use crate::result::finding::{Evidence, Finding, Severity, Step};
use crate::result::headline::Subject;
use crate::result::incident::{Incident, PastIncident};
use crate::result::unexplained::Unexplained;

/// Findings, the incidents they form, and what was checked.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Diagnosis {
    /// All findings; incidents point into this by index. Most severe first, then by rule and subject.
    pub findings: Vec<Finding>,
    /// Most severe first. Every critical or warning finding is in exactly one.
    pub incidents: Vec<Incident>,
    /// The indices of findings about hardening rather than faults. They belong to no incident.
    pub posture: Vec<usize>,
    /// The findings that the user has dismissed.
    pub dismissed: Vec<Dismissed>,
    /// How many rules ran.
    pub rules_run: u32,
    /// The kinds that were checked, with counts.
    pub looked_at: Phrase,
    /// What the text does not cover, with the command that shows it.
    pub not_judged: Vec<Gap>,
    /// Overviews to ask for when the commands of an incident did not show its cause.
    pub wider_search: Vec<Step>,
    /// The commands in the text other than kubectl, each after the node that it was run on, if the prompt shows that.
    pub shell_commands: Vec<(Option<String>, String)>,
    /// Errors in the text that no finding explains, the most serious first.
    pub unexplained: Vec<Unexplained>,
    /// Whether the author reports a problem that the text does not show.
    pub troubled: bool,
    /// The indices of findings that give a cause, not just a symptom.
    pub causes: Vec<usize>,
    /// Resolved errors, most frequent first.
    pub history: Vec<Resolved>,
    /// Why the first incident comes first, and why other candidates were merged or set aside.
    pub reasoning: Vec<Phrase>,
    /// Why the absence of findings proves nothing, if so.
    pub limit: Option<Limit>,
    /// The object or event that the limit is about, as a headline.
    #[serde(default)]
    pub doubt: Option<Phrase>,
    /// The latest change to a workload, if it is recent and there is no incident.
    #[serde(default)]
    pub last_change: Option<Phrase>,
    /// The first lines of the output that the headline cannot judge. They can hold anything, so they must not be shared.
    #[serde(default)]
    pub unjudged: Vec<Evidence>,
    /// The commands that would show that the first unexplained error is over.
    #[serde(default)]
    pub check: Vec<Step>,
    /// The namespace to which the user has limited it.
    #[doc(hidden)]
    pub namespace: Option<String>,
    /// Those that still need a check come first.
    #[doc(hidden)]
    pub past: Vec<PastIncident>,
    /// The index of the finding whose title is the `doubt`.
    #[doc(hidden)]
    pub doubted_note: Option<usize>,
}

/// A message that no longer describes a fault.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Resolved {
    /// The object concerned; the cluster if unknown.
    pub subject: ObjectRef,
    /// How often it was reported.
    pub count: u64,
    /// The line, with the reason why it counts as resolved.
    pub evidence: Evidence,
}

/// Why a text without findings is not known to be healthy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Limit {
    /// It shows no state that is known to be good.
    NoState,
    /// Lines of its objects could not be read.
    PartlyRead,
    /// It has manifests, which were checked, and no live state.
    OnlyManifests,
    /// Reading was cancelled or reached a limit.
    Stopped,
    /// Commands of a collection timed out or were interrupted.
    NotCollected,
    /// An object has more fields than are checked.
    TooLarge,
    /// A pod is still starting, or a note or a Warning event is not known to be over.
    Unsettled,
    /// A part of the input could not be judged, an object is not known to be healthy, or a repair is not confirmed.
    Unjudged,
    /// A ready application keeps logging an error.
    ErrorsContinue,
    /// The findings in other namespaces are hidden.
    OneNamespace,
}

/// Something that the text does not cover.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Gap {
    /// What is not known.
    pub what: Phrase,
    /// The command that shows it.
    pub step: Step,
}

impl Diagnosis {
    /// Whether the headline is a doubt about an object, a note or a part of the input.
    #[doc(hidden)]
    pub const fn is_in_doubt(&self) -> bool {
        matches!(self.limit, Some(Limit::Unsettled | Limit::Unjudged))
    }

    /// The findings in no incident: first those about hardening, then the others.
    pub fn of_no_incident(&self) -> (Vec<usize>, Vec<usize>) {
        let in_incidents: BTreeSet<_> = self.incidents.iter().flat_map(Incident::findings).collect();
        (0..self.findings.len()).filter(|at| !in_incidents.contains(at)).partition(|at| self.posture.contains(at))
    }

    /// [`Self::of_no_incident`] without the notes about earlier incidents, which are shown as stories.
    #[doc(hidden)]
    pub fn notes(&self) -> (Vec<usize>, Vec<usize>) {
        let (posture, mut notes) = self.of_no_incident();
        notes.retain(|at| self.findings.get(*at).is_some_and(|note| !note.is_past()));
        (posture, notes)
    }

    /// The incidents that are no longer open, each with its note.
    #[doc(hidden)]
    pub fn past_incidents(&self) -> impl Iterator<Item = (&Finding, &Answer)> {
        self.past.iter().filter_map(|past| Some((self.findings.get(past.note)?, &past.answer)))
    }

    /// The one that the headline is about.
    #[doc(hidden)]
    pub fn leading_past_incident(&self) -> Option<(&Finding, &Answer)> {
        if let Subject::Past(note, answer) = self.subject() { Some((note, answer)) } else { None }
    }

    /// All but that one.
    #[doc(hidden)]
    pub fn further_past_incidents(&self) -> impl Iterator<Item = (&Finding, &Answer)> {
        self.past_incidents().skip(usize::from(self.leading_past_incident().is_some()))
    }

    /// The first finding in no incident that is not about hardening.
    pub fn first_note(&self) -> Option<&Finding> {
        self.of_no_incident().1.first().and_then(|at| self.findings.get(*at))
    }

    /// The findings about `object` (as subject or in `also`), with their indices. For many objects, use [`Self::by_object`].
    pub fn findings_about<'a>(&'a self, object: &'a ObjectRef) -> impl Iterator<Item = (usize, &'a Finding)> {
        self.findings.iter().enumerate().filter(move |(_, it)| it.subject == *object || it.also.contains(object))
    }

    /// Indexes the findings by object.
    pub fn by_object(&self) -> ByObject<'_> {
        self.by_object_of(&|_| true)
    }

    /// Indexes the findings by object, for the `wanted` objects only.
    pub fn by_object_of(&self, wanted: &dyn Fn(&ObjectRef) -> bool) -> ByObject<'_> {
        let mut all: Vec<(&ObjectRef, usize)> = Vec::new();
        for (at, finding) in self.findings.iter().enumerate() {
            all.extend(finding.objects().filter(|id| wanted(id)).map(|id| (id, at)));
        }
        all.order();
        all.dedup();
        ByObject { findings: &self.findings, all }
    }
}

/// Findings by object.
#[derive(Debug)]
pub struct ByObject<'a> {
    findings: &'a [Finding],
    /// Sorted.
    all: Vec<(&'a ObjectRef, usize)>,
}

impl<'a> ByObject<'a> {
    /// The findings about `object` (as subject or in `also`), in their order.
    pub fn findings_about(&self, object: &ObjectRef) -> impl Iterator<Item = &'a Finding> {
        let from = self.all.partition_point(|(id, _)| *id < object);
        let of = self.all.get(from..).unwrap_or_default().iter().take_while(move |(id, _)| *id == object);
        of.filter_map(|(_, at)| self.findings.get(*at))
    }

    /// The highest severity of any finding about `object`, if there is one.
    pub fn severity_of(&self, object: &ObjectRef) -> Option<Severity> {
        self.findings_about(object).map(|finding| finding.severity).max()
    }
}
