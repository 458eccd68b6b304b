//! Converts between the types of the engine and the released types.

use crate::base::i18n::Phrase;
use crate::catalogue::entries::entry;
use crate::diagnose::advise::causes::alternatives;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::command::Suggestion;
use crate::diagnose::depth::Depth;
use crate::diagnose::finding::{Confidence, Finding, Step};
use crate::diagnose::read::Input;
use crate::diagnose::render::title::trim_end;
use crate::diagnose::wording::{Worded, Wording};
use crate::diagnose::{rule, rule_with_id};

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
            rule: self.id.to_owned(),
            severity: self.severity,
            confidence: self.confidence,
            subject: self.subject.clone(),
            also: self.also.clone(),
            title,
            why: self.why.phrase(),
            fix: Phrase::default(),
            next: Vec::new(),
            evidence: self.evidence.map(Wording::phrase).conclusive_if(self.is_conclusive()),
        }
    }

    /// A certain symptom is not a proved cause. A likely cause counts if the text shows the exact change that fixes it.
    fn is_conclusive(&self) -> bool {
        let has_change = self.fix_commands.is_some() || !self.evidence.edits().is_empty();
        let is_symptom = self.depth < Depth::Cause || self.is_vague() || self.is_symptom();
        let is_certain_cause = self.confidence == Confidence::Certain && !is_symptom;
        !self.fix.is_empty()
            && (is_certain_cause || (has_change || self.is_settled && self.next.is_empty()) && self.confidence > Confidence::Possible)
    }
}

/// For released functions that take a finding.
impl From<&Finding> for Candidate {
    fn from(it: &Finding) -> Self {
        let draft = Self::with_severity(it.severity, it.title.wording()).confidence(it.confidence).about(&it.subject).also(it.also.clone());
        let draft = draft.why(it.why.wording()).fix(it.fix.wording()).steps(it.next.iter().map(Step::suggestion).collect());
        let id = rule_with_id(&it.rule).map(|rule| rule.id).or_else(|| Some(entry(&it.rule)?.id));
        Self { id: id.unwrap_or_default(), ..draft.proof(it.evidence.map(Worded::wording)) }
    }
}

impl Suggestion {
    pub(crate) fn step(&self) -> Step {
        self.command.step_at(self.place.clone(), self.purpose.phrase())
    }
}

fn steps(suggestions: &[Suggestion]) -> Vec<Step> {
    suggestions.iter().map(Suggestion::step).collect()
}

/// What the incident with this root says beyond it.
pub(super) fn story(input: &Input<'_>, root: &Candidate) -> rule::Story {
    let (story, settle) = story_and_commands(input, root);
    rule::Story { settle: steps(&settle), ..story }
}

/// The same with the commands that settle it as values.
pub(super) fn story_and_commands(input: &Input<'_>, root: &Candidate) -> (rule::Story, Vec<Suggestion>) {
    let story = root.rule.map(|rule| (rule.story)(input, root)).unwrap_or_default();
    let lists = [story.hit, story.still_works, story.at_risk, alternatives(input, root, &story.ruled_out)];
    let [hit, still_works, at_risk, alternatives] = lists.map(|list| list.iter().map(Wording::phrase).collect());
    (rule::Story { hit, still_works, at_risk, alternatives, settle: Vec::new() }, story.settle)
}
