//! The last stage: turns the results of the other stages into the [`Diagnosis`], with one [`Answer`] for each incident. Nothing edits it
//! afterwards.

mod answer;
mod brief;
mod checked_references;
mod conclusion;
mod coverage;
mod dependents;
pub mod entry;
mod errors;
mod facts;
mod finding;
mod fix;
mod follow_up;
pub(crate) mod impact;
mod incident;
pub(super) mod missing_input;
mod owners;
pub mod quote;
mod reasoning;
mod story;
mod subject;
mod times;
mod title;
mod words;

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_model::query::replicas::Replicas;

use crate::advise::change::describe_rollout;
use crate::candidate::Candidate;
use crate::candidate::depth::Depth;
use crate::command::complete::{Completer, odd_names};
use crate::join::{Cascade, Causes};
use crate::judge::Judgement;
use crate::judge::all_clear::Doubt;
use crate::rank::Rank;
use crate::read::Input;
use crate::recovery::review::Reviewed;
use crate::recovery::{changed, check, story as earlier};
use crate::render::owners::Owners;
use crate::render::subject::Subjects;
use crate::result::answer::Answer;
use crate::result::diagnosis::{Diagnosis, Gap, Limit};
use crate::result::dismissal::{Dismissal, Dismissed};
use crate::result::finding::{Confidence, Evidence, Finding, Role};
use crate::trace::Trace;
use crate::{Options, RULES};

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

/// The diagnosis of the newest state. `reviewed` are the earlier incidents that its own findings do not report.
pub(super) fn render(reasoned: &Reasoned<'_>, reviewed: &[Reviewed<'_>], options: &Options<'_>) -> Diagnosis {
    let (cluster, mut diagnosis) = (reasoned.input.cluster, draft(reasoned));
    let doubted = reasoned.judgement.doubt.as_ref().and_then(|doubt| doubt.subject(&reasoned.candidates));
    earlier::add_earlier(cluster, &mut diagnosis, reviewed, options.dismissals, doubted.as_ref());
    changed::withdraw_outdated_changes(cluster, &mut diagnosis);
    if let Some(namespace) = options.namespace {
        diagnosis.limit_to(namespace);
    }
    if options.is_stopped && !matches!(diagnosis.limit, Some(Limit::NotCollected | Limit::OneNamespace)) {
        diagnosis.limit = Some(Limit::Stopped);
    }
    for incident in diagnosis.incidents.iter_mut().filter(|_| options.is_excerpt) {
        incident.still_works.clear();
        incident.at_risk.clear();
    }
    conclusion::complete_answers(&mut diagnosis);
    diagnosis
}

/// The diagnosis of an earlier state, with only its own incidents.
pub(super) fn render_earlier(reasoned: &Reasoned<'_>) -> Diagnosis {
    let mut diagnosis = draft(reasoned);
    conclusion::complete_answers(&mut diagnosis);
    diagnosis
}

/// The findings and incidents of one state, with their sentences and their commands as text.
fn draft(reasoned: &Reasoned<'_>) -> Diagnosis {
    let Reasoned { input, candidates, judgement, .. } = reasoned;
    let mut subjects = Subjects::new(input.cluster);
    let all = candidates.iter().chain(reasoned.dismissed.iter().map(|(candidate, _)| candidate));
    let names = odd_names(input, all.flat_map(Candidate::objects));
    let (mut findings, mut answers) = findings(reasoned, &names, &mut subjects);
    let waiting = input.waiting.unexplained.iter().flat_map(|group| group.pods()).map(|pod| &pod.id).collect();
    let mut incidents = Vec::new();
    for ranked in &reasoned.incidents {
        let Some(root) = findings.get_mut(ranked.0.root) else { continue };
        let mut answer = answers.remove(&ranked.0.root).unwrap_or_else(|| answer::of_note(root));
        answer.fix = root.typed_fix.take().unwrap_or_default();
        incidents.extend(incident::incident(reasoned, &findings, &waiting, &names, ranked, answer));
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
        Doubt::Note(at) => Some(findings.get(*at)?.title.clone()),
        Doubt::Own(wording)
        | Doubt::Requests(wording)
        | Doubt::Unjudged(_, wording)
        | Doubt::Object(_, wording)
        | Doubt::Event(_, wording) => Some(subjects.headline(wording).phrase()),
    });
    let mut diagnosis = Diagnosis {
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
        past: Vec::new(),
        doubted_note: if let Some(Doubt::Note(at)) = judgement.doubt { Some(at) } else { None },
    };
    check::add_checks(input.cluster, &mut diagnosis);
    diagnosis
}

fn dismissed(input: &Input<'_>, names: &[String], candidate: &Candidate) -> Finding {
    let finding = candidate.finding_titled(&candidate.title);
    let completer = Completer::new(input, names, &finding);
    Finding { fix: completer.fix(&candidate.fix).phrase(), next: completer.steps(&candidate.next), ..finding }
}

/// The finding of each candidate, with its objects named, and the beginning of the answer for each root.
fn findings(reasoned: &Reasoned<'_>, names: &[String], subjects: &mut Subjects<'_>) -> (Vec<Finding>, BTreeMap<usize, Answer>) {
    let Reasoned { input, candidates, causes, .. } = reasoned;
    let owners = Owners::new(input, candidates);
    let (mut findings, mut answers) = (Vec::new(), BTreeMap::new());
    for (at, candidate) in candidates.iter().enumerate() {
        let edge = causes.of.get(&at);
        let mut finding = candidate.finding_titled(&subjects.title(candidate, edge.and_then(|edge| candidates.get(edge.cause))));
        owners.name_objects(&mut finding);
        facts::add(input, candidate, edge, &mut finding);
        if edge.is_none() && candidate.is_alarm() {
            let (answer, specificity) = answer::of_root(input, &owners, candidate, &finding);
            answers.insert(at, answer);
            finding.role = Role::Root(specificity);
            // A bare symptom claims no cause, so it can stay certain.
            if candidate.has_open_causes && !finding.names_no_cause() {
                finding.confidence = finding.confidence.min(Confidence::Likely);
            }
        }
        let completer = Completer::new(input, names, &finding);
        let (next, fix) = (completer.steps(&candidate.next), completer.fix(&candidate.fix));
        findings.push(Finding { next, fix: fix.phrase(), typed_fix: edge.is_none().then_some(fix), ..finding });
    }
    (findings, answers)
}
