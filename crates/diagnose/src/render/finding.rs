//! Turns a candidate into a finding, and a suggestion into a step.

use porthole_model::cluster::Cluster;

use crate::candidate::Candidate;
use crate::candidate::depth::Depth;
use crate::command::Suggestion;
use crate::definition::Rule;
use crate::read::Input;
use crate::render::title::trim_end;
use crate::result::finding::{Confidence, Finding, Step};
use crate::wording::Wording;

impl Rule {
    /// The findings of this rule before the other stages change them, for the tests of its advice.
    pub fn own_findings(&'static self, cluster: &Cluster) -> Vec<Finding> {
        self.candidates(&Input::read(cluster)).map(|candidate| candidate.finding()).collect()
    }
}

impl Candidate {
    /// The finding with its sentences, and with its commands as the rule has written them.
    pub(crate) fn finding(&self) -> Finding {
        Finding { fix: self.fix.phrase(), next: steps(&self.next), ..self.finding_titled(&self.title) }
    }

    /// The finding without its fix and its commands.
    pub(super) fn finding_titled(&self, title: &Wording) -> Finding {
        let mut title = title.phrase();
        trim_end(&mut title);
        Finding {
            severity: self.severity,
            confidence: self.confidence,
            also: self.also.clone(),
            title,
            why: self.why.phrase(),
            ..Finding::new(self.id, self.subject.clone(), self.evidence.map(Wording::phrase))
        }
    }

    /// Whether its lines show why the fault happens, so that only the fix is left to do.
    /// A certain symptom is not a proved cause. A likely cause counts if the text shows the exact change that fixes it.
    pub(super) fn is_conclusive(&self) -> bool {
        let has_change = self.fix_commands.is_some() || !self.evidence.edits().is_empty();
        let is_symptom = self.depth < Depth::Cause || self.is_vague() || self.is_symptom();
        let is_certain_cause = self.confidence == Confidence::Certain && !is_symptom;
        !self.fix.is_empty()
            && (is_certain_cause || (has_change || self.is_settled && self.next.is_empty()) && self.confidence > Confidence::Possible)
    }
}

impl Suggestion {
    pub fn step(&self) -> Step {
        self.command.step_at(self.place.clone(), self.purpose.phrase())
    }
}

fn steps(suggestions: &[Suggestion]) -> Vec<Step> {
    suggestions.iter().map(Suggestion::step).collect()
}
