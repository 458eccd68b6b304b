//! The short form of an incident, for the page, the terminal and the copied summary: what is broken and why, who notices, and one next step.

use crate::base::i18n::Phrase;
use crate::base::kind::Kind;
use crate::diagnose::commands::CHANGES_MARK;
use crate::diagnose::diagnosis::Diagnosis;

use crate::diagnose::finding::{Confidence, Evidence, Finding, Step};
use crate::diagnose::glance;
use crate::diagnose::incident::{Effect, Incident};
use crate::diagnose::marks::Gist;
use crate::diagnose::render::essentials::is_caution;
use crate::export::fix_parts::{has_exact_change, open_causes};

pub(crate) struct ShortAnswer<'a> {
    pub root: &'a Finding,
    /// The explanation, as far as it is about this input.
    pub facts: &'a Phrase,
    /// `None` if the text does not show it, or the title says it.
    pub impact: Option<Phrase>,
    /// The index of the effect that says the same.
    said_by_impact: Option<usize>,
    pub risk: Option<&'a Phrase>,
    /// `None` while only a pod's symptom is known, and a command can show more.
    pub fix: Option<&'a Phrase>,
    /// Whether the fix has a command that makes the change. That is the next command, unless the cause is still in doubt.
    pub has_change: bool,
    pub step: Option<(Purpose, &'a Step)>,
}

/// Why a command is suggested.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    Next,
    CheckRepair,
    DoubleCheck,
}

impl<'a> ShortAnswer<'a> {
    /// A check comes before the change that it may rule out.
    pub fn is_check_first(&self) -> bool {
        self.has_change && matches!(self.step, Some((Purpose::Next, step)) if step.safe)
    }

    /// `open` is the first command of the incident that has not been answered.
    pub(crate) fn new(diagnosis: &'a Diagnosis, incident: &'a Incident, open: Option<&'a Step>) -> Option<Self> {
        let root = diagnosis.findings.get(incident.root)?;
        let essentials = root.essentials();
        let is_proved = glance::is_proved(diagnosis, incident) && open_causes(&root.fix.en).len() < 2;
        let is_bare_symptom = !is_proved && essentials.is_some_and(|own| own.is_bare_symptom);
        let has_change = root.fix.en.contains(CHANGES_MARK.en());
        // A general command may need values from the check. One that was written for this input needs a check only if the cause is in doubt.
        let needs_check = match (has_change, has_exact_change(&root.fix.en)) {
            (false, _) => !is_proved,
            (true, false) => true,
            (true, true) => !is_proved && incident.confidence < Confidence::Certain,
        };
        // While only a symptom is known, even a wider search is worth it.
        let question = open.filter(|step| !step.safe || is_bare_symptom || needs_check && incident.settle.contains(step));
        // The description or the log of a named pod will give the reason. Any other search may find nothing.
        let is_named_pod = root.subject.kind == Kind::Pod && !root.subject.is_stand_in();
        let can_wait =
            is_bare_symptom && is_named_pod && !has_change && question.is_some_and(|step| step.safe && incident.settle.contains(step));
        let fix = Some(&root.fix).filter(|fix| !fix.en.is_empty() && (!can_wait || is_caution(&fix.en)));
        let awaits_check = essentials.is_some_and(|own| own.awaits_check);
        let step = match (question.filter(|_| !awaits_check), root.check().first().filter(|_| fix.is_some() || awaits_check)) {
            (Some(step), _) => Some((Purpose::Next, step)),
            (None, Some(step)) => Some((Purpose::CheckRepair, step)),
            (None, None) => open.map(|step| (if is_proved || has_change { Purpose::DoubleCheck } else { Purpose::Next }, step)),
        };
        let impact = glance::impact(diagnosis, incident).into_iter().next().filter(|impact| !says_impact(root, impact));
        Some(Self {
            root,
            said_by_impact: impact.as_ref().and_then(|impact| said_by(diagnosis, incident, impact)),
            facts: essentials.map_or(&root.why, |own| &own.facts),
            impact,
            risk: incident.at_risk.first(),
            fix,
            has_change,
            step,
        })
    }

    /// The finding that a step of the chain shows: the first that the impact does not already say.
    pub(crate) fn finding_of<'d>(&self, diagnosis: &'d Diagnosis, step: &[Effect]) -> Option<&'d Finding> {
        diagnosis.findings.get(step.iter().find(|effect| Some(effect.finding) != self.said_by_impact)?.finding)
    }

    /// The lines that can prove it, the best first.
    pub(crate) fn proofs(&self) -> Vec<(&'a Evidence, &'a Gist)> {
        match self.root.essentials() {
            Some(own) => own.proofs.iter().filter_map(|(at, gist)| Some((self.root.evidence.iter().nth(*at)?, gist))).collect(),
            None => self.root.evidence.iter().take(1).map(|line| (line, &Gist::Unknown)).collect(),
        }
    }
}

fn says_impact(finding: &Finding, impact: &Phrase) -> bool {
    finding.evidence.marks.as_ref().is_some_and(|marks| marks.as_impact.as_ref() == Some(impact))
}

/// The effect that counts the same requests as the impact, or else reports the failed call of the caller that the impact names.
fn said_by(diagnosis: &Diagnosis, incident: &Incident, impact: &Phrase) -> Option<usize> {
    let find = |test: &dyn Fn(&Finding) -> bool| incident.findings().skip(1).find(|at| diagnosis.findings.get(*at).is_some_and(test));
    let caller = incident.affected.first().filter(|caller| impact.en.split(' ').any(|word| word == caller.name));
    let is_of_caller = |effect: &Finding| effect.is_relay() && caller.is_some_and(|caller| caller.workload() == effect.subject.workload());
    find(&|effect| says_impact(effect, impact)).or_else(|| find(&is_of_caller))
}

/// Whether the text only suggests that a step of the chain follows from its cause.
pub(crate) fn is_inferred(step: &[Effect]) -> bool {
    step.iter().any(|effect| is_caution(&effect.because.en))
}
