//! The short form of an incident, for the page, the terminal and the copied summary: what is broken and why, who notices, and one next step.

use std::borrow::Cow;

use porthole_base::i18n::{Phrase, Text};
use porthole_base::kind::Kind;
use porthole_base::text;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::{Evidence, Finding, Severity};
use porthole_diagnose::result::fix::Fix;
use porthole_diagnose::result::incident::{Effect, Incident};
use porthole_diagnose::result::marks::Gist;
use porthole_diagnose::views::chain_steps::effect_groups;
use porthole_diagnose::views::glance;
use porthole_model::identity::WorkloadId;

use crate::next_step::{NextStep, is_bare_symptom};
use crate::words;

pub struct ShortAnswer<'a> {
    pub root: &'a Finding,
    /// The sentence that says why, and what else the input shows about the cause.
    pub facts: &'a Phrase,
    /// `None` if the text does not show it, or the title says it.
    pub impact: Option<Phrase>,
    /// The index of the effect that says the same.
    said_by_impact: Option<usize>,
    pub(crate) risk: Option<&'a Phrase>,
    /// `None` while only a pod's symptom is known, and a command can show more.
    pub fix: Option<Cow<'a, Fix>>,
    /// Whether the fix has a command that makes the change. That is the next command, unless the cause is still in doubt.
    pub(crate) has_change: bool,
    pub next: NextStep<'a>,
}

impl<'a> ShortAnswer<'a> {
    /// A check comes before the change that it may rule out.
    pub fn is_check_first(&self) -> bool {
        self.has_change && matches!(self.next, NextStep::Run(step) if step.safe)
    }

    pub fn new(diagnosis: &'a Diagnosis, incident: &'a Incident, next: NextStep<'a>) -> Option<Self> {
        let root = diagnosis.findings.get(incident.root)?;
        let essentials = root.essentials();
        let fix = root.typed_fix();
        let has_change = fix.has_change();
        // The description or the log of a named pod will give the reason. Any other search may find nothing.
        let is_named_pod = root.subject.kind == Kind::Pod && !root.subject.is_stand_in();
        let asks_pod = is_named_pod && matches!(next, NextStep::Run(step) if step.safe && incident.settle.contains(step));
        let can_wait = asks_pod && !has_change && is_bare_symptom(diagnosis, incident, root);
        let fix = (!root.fix.en.is_empty() && (!can_wait || essentials.is_some_and(|own| own.has_warning))).then_some(fix);
        let impact = glance::impact(diagnosis, incident).into_iter().next().filter(|impact| !says_impact(root, impact));
        Some(Self {
            root,
            said_by_impact: impact.as_ref().and_then(|impact| said_by(diagnosis, incident, impact)),
            facts: essentials.map_or(&root.why, |own| &own.facts),
            impact,
            risk: incident.at_risk.first(),
            fix,
            has_change,
            next,
        })
    }

    /// The finding that a step of the chain shows: the first that the impact does not already say.
    pub fn finding_of<'d>(&self, diagnosis: &'d Diagnosis, step: &[Effect]) -> Option<&'d Finding> {
        diagnosis.findings.get(step.iter().find(|effect| Some(effect.finding) != self.said_by_impact)?.finding)
    }

    /// The effects of the incident with this index that add to the impact, each with whether it is only inferred.
    /// The impact sums up the callers that only pass the failure on.
    pub(crate) fn effects<'d>(&self, diagnosis: &'d Diagnosis, incident: usize) -> Vec<(&'d Finding, bool)> {
        let mut effects = Vec::new();
        for step in effect_groups(diagnosis, incident) {
            let Some(effect) = self.finding_of(diagnosis, step) else { continue };
            let is_summed_up = effect.is_relay() && self.impact.is_some();
            if effect.reported().is_some() || (effect.severity > Severity::Info && !is_summed_up) {
                effects.push((effect, is_inferred(diagnosis, step)));
            }
        }
        effects
    }

    /// The lines that can prove it, the best first.
    pub(crate) fn proofs(&self) -> Vec<(&'a Evidence, &'a Gist)> {
        match self.root.essentials() {
            Some(own) => own.proofs.iter().filter_map(|(at, gist)| Some((self.root.evidence.iter().nth(*at)?, gist))).collect(),
            None => self.root.evidence.iter().take(1).map(|line| (line, &Gist::Unknown)).collect(),
        }
    }
}

pub(crate) fn says_impact(finding: &Finding, impact: &Phrase) -> bool {
    finding.evidence.marks.as_ref().is_some_and(|marks| marks.as_impact.as_ref() == Some(impact))
}

/// The effect that counts the same requests as the impact, or else reports the failed call of the caller that the impact names.
fn said_by(diagnosis: &Diagnosis, incident: &Incident, impact: &Phrase) -> Option<usize> {
    let find = |test: &dyn Fn(&Finding) -> bool| incident.findings().skip(1).find(|at| diagnosis.findings.get(*at).is_some_and(test));
    let caller = diagnosis.findings.get(incident.root)?.essentials().and_then(|own| own.affected_caller.as_ref()).map(WorkloadId::of);
    let is_of_caller = |effect: &Finding| effect.is_relay() && caller.is_some_and(|caller| caller.is_same(WorkloadId::of(&effect.subject)));
    find(&|effect| says_impact(effect, impact)).or_else(|| find(&is_of_caller))
}

/// Whether the text only suggests that a step of the chain follows from its cause.
pub fn is_inferred(diagnosis: &Diagnosis, step: &[Effect]) -> bool {
    step.iter().filter_map(|effect| diagnosis.findings.get(effect.finding)?.evidence.marks.as_ref()).any(|marks| marks.is_inferred)
}

/// The words beside the title of an incident. A bare symptom names no cause in which one could have confidence.
pub fn confidence_label(diagnosis: &Diagnosis, incident: &Incident) -> Text {
    let root = diagnosis.findings.get(incident.root);
    let quotes_end_of_log = || root.is_some_and(|root| root.evidence.iter().any(|line| line.span.is_end_of_log()));
    match root.and_then(Finding::essentials) {
        _ if incident.findings().filter_map(|at| diagnosis.findings.get(at)).any(Finding::is_possible_effect) => {
            text!("one cause is possible", "可能是同一原因")
        }
        Some(own) if own.names_no_cause && quotes_end_of_log() => text!("cause not recognised", "未能识别原因"),
        Some(own) if own.names_no_cause => text!("cause not shown yet", "尚未看到原因"),
        _ => words::confidence(incident.confidence),
    }
}
