//! The last stage: turns the results of the other stages into the [`Diagnosis`], with its sentences and its commands as text.

mod brief;
mod checked_references;
mod coverage;
mod dependents;
pub mod entry;
mod errors;
pub mod essentials;
mod finding;
mod fix;
mod follow_up;
pub(crate) mod impact;
mod incident;
mod marks;
pub(super) mod missing_input;
mod owners;
pub mod quote;
mod reasoning;
mod story;
mod subject;
mod times;
mod title;
mod words;

use porthole_base::i18n::Phrase;
use porthole_model::query::replicas::Replicas;

use crate::RULES;
use crate::advise::change::describe_rollout;
use crate::candidate::Candidate;
use crate::candidate::depth::Depth;
use crate::command::complete::{Completer, odd_names};
use crate::join::{Cascade, Causes};
use crate::judge::Judgement;
use crate::judge::all_clear::Doubt;
use crate::rank::Rank;
use crate::read::Input;
use crate::render::owners::Owners;
use crate::render::subject::Subjects;
use crate::result::diagnosis::{Diagnosis, Gap};
use crate::result::dismissal::{Dismissal, Dismissed};
use crate::result::finding::Evidence;
use crate::result::finding::{Confidence, Finding};
use crate::trace::Trace;

/// The results of all earlier stages.
pub(super) struct Reasoned<'a> {
    pub input: &'a Input<'a>,
    pub replicas: Replicas<'a>,
    pub candidates: Vec<Candidate>,
    pub dismissed: Vec<(Candidate, Dismissal)>,
    pub causes: Causes,
    /// The first incident first.
    pub incidents: Vec<(Cascade, Rank)>,
    pub judgement: Judgement<'a>,
    pub trace: Trace,
}

pub(super) fn render(reasoned: &Reasoned<'_>) -> Diagnosis {
    let Reasoned { input, candidates, judgement, .. } = reasoned;
    let mut subjects = Subjects::new(input.cluster);
    let all = candidates.iter().chain(reasoned.dismissed.iter().map(|(candidate, _)| candidate));
    let names = odd_names(input, all.flat_map(Candidate::objects));
    let mut findings = findings(reasoned, &names, &mut subjects);
    let waiting = input.waiting.unexplained.iter().flat_map(|group| group.pods()).map(|pod| &pod.id).collect();
    let mut incidents = Vec::new();
    for ranked in &reasoned.incidents {
        let Some((incident, caller)) = incident::incident(reasoned, &findings, &waiting, &names, ranked) else { continue };
        if let Some(own) = findings.get_mut(incident.root).and_then(Finding::essentials_mut) {
            own.affected_caller = caller;
        }
        incidents.push(incident);
    }
    let indices = |wanted: fn(&Candidate) -> bool| candidates.iter().enumerate().filter(|(_, it)| wanted(it)).map(|(at, _)| at).collect();
    let mut not_judged = missing_input::gaps(input);
    if reasoned.incidents.is_empty() {
        not_judged.splice(..0, missing_input::about_application(input));
    }
    if let Some((what, suggestion)) = &judgement.not_understood {
        let gap = Gap { what: what.phrase(), step: suggestion.fitted_or_outlined(input) };
        not_judged.retain(|it| it.step.command != gap.step.command);
        not_judged.insert(0, gap);
    }
    if let Some(Doubt::Object(id, _)) = &judgement.doubt {
        not_judged.splice(..0, missing_input::about_pod(input, id));
    }
    let doubt = judgement.doubt.as_ref().and_then(|doubt| match doubt {
        Doubt::Note(at) => Some(findings.get_mut(*at)?.make_doubt()),
        Doubt::Own(wording)
        | Doubt::Requests(wording)
        | Doubt::Unjudged(_, wording)
        | Doubt::Object(_, wording)
        | Doubt::Event(_, wording) => Some(subjects.headline(wording).phrase()),
    });
    Diagnosis {
        reasoning: reasoning::reasoning(reasoned, &findings),
        incidents,
        findings,
        posture: indices(Candidate::is_posture),
        causes: indices(|it| it.depth >= Depth::Failure && it.confidence > Confidence::Possible),
        dismissed: reasoned.dismissed.iter().map(|(it, by)| Dismissed { finding: dismissed(input, &names, it), by: by.clone() }).collect(),
        rules_run: u32::try_from(RULES.len()).unwrap_or(u32::MAX),
        looked_at: coverage::coverage(input),
        limit: judgement.limit,
        doubt,
        last_change: input.rollouts.latest().filter(|_| reasoned.incidents.is_empty()).map(|rollout| describe_rollout(rollout).phrase()),
        not_judged,
        wider_search: follow_up::wider_search(input),
        shell_commands: follow_up::shell_commands(input),
        unexplained: judgement.unexplained.iter().map(|group| errors::unexplained(input, group)).collect(),
        history: judgement.history.iter().filter_map(errors::resolved).collect(),
        troubled: judgement.is_troubled,
        unjudged: judgement.doubt.iter().flat_map(Doubt::lines).map(|span| Evidence { span: *span, note: Phrase::default() }).collect(),
        check: Vec::new(),
        namespace: None,
    }
}

fn dismissed(input: &Input<'_>, names: &[String], candidate: &Candidate) -> Finding {
    let finding = candidate.finding_titled(&candidate.title);
    let completer = Completer::new(input, names, &finding);
    Finding { fix: completer.fix(&candidate.fix).phrase(), next: completer.steps(&candidate.next), ..finding }
}

/// The finding of each candidate, with its objects named.
fn findings(reasoned: &Reasoned<'_>, names: &[String], subjects: &mut Subjects<'_>) -> Vec<Finding> {
    let Reasoned { input, candidates, causes, .. } = reasoned;
    let owners = Owners::new(input, candidates);
    let finding = |(at, candidate): (usize, &Candidate)| {
        let cause = causes.of.get(&at).and_then(|edge| candidates.get(edge.cause));
        let mut finding = candidate.finding_titled(&subjects.title(candidate, cause));
        owners.name_objects(&mut finding);
        let essentials = (cause.is_none() && candidate.is_alarm()).then(|| essentials::essentials(input, &owners, candidate, &finding));
        // A bare symptom claims no cause, so it can stay certain.
        if candidate.has_open_causes && essentials.as_ref().is_some_and(|own| !own.names_no_cause) {
            finding.confidence = finding.confidence.min(Confidence::Likely);
        }
        finding.evidence.marks = marks::marks(input, candidate, essentials, causes.of.get(&at));
        let as_impact = finding.reported().map(|_| incident::as_impact(&finding));
        if let Some((marks, sentence)) = finding.evidence.marks.as_mut().zip(as_impact) {
            marks.as_impact = Some(sentence);
        }
        let completer = Completer::new(input, names, &finding);
        finding.next = completer.steps(&candidate.next);
        match cause {
            None => finding.set_fix(completer.fix(&candidate.fix)),
            Some(_) => finding.fix = completer.fix(&candidate.fix).phrase(),
        }
        finding
    };
    let mut findings: Vec<Finding> = candidates.iter().enumerate().map(finding).collect();
    for (cascade, _) in &reasoned.incidents {
        if let Some(own) = findings.get_mut(cascade.root).and_then(Finding::essentials_mut) {
            own.needs_confirmation = own.is_observed && incident::has_unproved_cause(reasoned, cascade);
        }
    }
    findings
}
