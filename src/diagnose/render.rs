//! The last stage: candidates, causes and ranks → the [`Diagnosis`], with its text and commands. It only decides what needs proof before it is
//! said: an all-clear, and dangerous advice.

mod advice;
mod all_clear;
mod checked_links;
mod coverage;
mod dependents;
pub(crate) mod entry;
mod errors;
mod follow_up;
pub(crate) mod impact;
mod incident;
mod mentioned;
mod missing_input;
pub(crate) mod quote;
mod reasoning;
mod released;
mod safety;
pub(crate) mod single_rule;
mod title;
mod words;

use crate::base::i18n::Phrase;
use crate::base::strings::truncate;
use crate::catalogue::schema::{Speaker, Tag};
use crate::diagnose::DEFINITIONS;
use crate::diagnose::candidate::Candidate;
use crate::diagnose::commands;
use crate::diagnose::depth::Depth;
use crate::diagnose::diagnosis::Diagnosis;
use crate::diagnose::dismissal::{Dismissal, Dismissed};
use crate::diagnose::finding::{Confidence, Finding};
use crate::diagnose::hazard::Hazard;
use crate::diagnose::link::node_groups::{NodeGroup, Shared};
use crate::diagnose::link::{Cascade, Causes};
use crate::diagnose::merge::{is_possible_fault, shows_objects};
use crate::diagnose::rank::Rank;
use crate::diagnose::read::Messages;
use crate::diagnose::read::innermost_error::{innermost, with_short_paths};
use crate::diagnose::read::standing::Standing;
use crate::diagnose::render::words::with_reason;
use crate::diagnose::trace::Trace;
use crate::diagnose::unexplained::Unexplained;
use crate::model::query::replicas::Replicas;
use crate::phrase;

/// Maximum length of a probe's response in a title.
const MAX_ANSWER_CHARS: usize = 120;

/// The results of all earlier stages.
pub(super) struct Reasoned<'a> {
    pub messages: Messages<'a>,
    pub replicas: Replicas<'a>,
    pub candidates: Vec<Candidate>,
    pub dismissed: Vec<(Candidate, Dismissal)>,
    pub causes: Causes,
    /// The first incident first.
    pub incidents: Vec<(Cascade, Rank)>,
    pub trace: Trace,
}

pub(super) fn render(reasoned: &Reasoned<'_>) -> Diagnosis {
    let Reasoned { messages, candidates, causes, .. } = reasoned;
    let cluster = messages.cluster;
    let unexplained = errors::unexplained(reasoned);
    let mut findings: Vec<Finding> = candidates.iter().map(|it| finding(messages, it)).collect();
    add_exit_reasons(&mut findings, candidates, &unexplained);
    for it in &mut findings {
        title::trim_end(&mut it.title);
    }
    for group in &causes.node_groups {
        if let Some(first) = group.members.first().and_then(|at| findings.get_mut(*at)) {
            first.title = title_of_group(&first.title, group);
        }
    }
    let incidents =
        reasoned.incidents.iter().filter_map(|(cascade, rank)| incident::incident(reasoned, &findings, cascade, rank)).collect();
    defer_to_causes(&mut findings, candidates, causes);
    let indices = |wanted: fn(&Candidate) -> bool| candidates.iter().enumerate().filter(|(_, it)| wanted(it)).map(|(at, _)| at).collect();
    let reports_trouble = messages.all.iter().any(|it| it.speaker == Some(Speaker::Person) && it.is_open());
    let (limit, doubt) = all_clear::limit(reasoned, &findings);
    let mut not_judged = missing_input::gaps(cluster);
    if reasoned.incidents.is_empty()
        && let Some(gap) = all_clear::not_understood(cluster)
    {
        not_judged.retain(|it| it.step.command != gap.step.command);
        not_judged.insert(0, gap);
    }
    let mut diagnosis = Diagnosis {
        reasoning: reasoning::reasoning(reasoned, &findings),
        findings,
        incidents,
        posture: indices(|it| it.rule.is_some_and(|rule| rule.posture)),
        causes: indices(|it| it.depth >= Depth::Failure && it.confidence > Confidence::Possible),
        dismissed: reasoned.dismissed.iter().map(|(it, by)| Dismissed { finding: finding(messages, it), by: by.clone() }).collect(),
        rules_run: u32::try_from(DEFINITIONS.len()).unwrap_or(u32::MAX),
        looked_at: coverage::coverage(cluster),
        limit,
        doubt,
        not_judged,
        wider_search: follow_up::wider_search(cluster),
        shell_commands: follow_up::shell_commands(cluster),
        unexplained,
        history: errors::history(reasoned),
        troubled: reports_trouble
            || starts_with_wait(messages, candidates)
            || !shows_objects(cluster) && candidates.iter().any(is_possible_fault),
    };
    commands::complete_all(cluster, &mut diagnosis);
    diagnosis
}

/// Whether the first finding is a note that an object reports a wait in its own state. That note is the answer, not "No fault found".
fn starts_with_wait(messages: &Messages<'_>, candidates: &[Candidate]) -> bool {
    let first = candidates.iter().find(|it| !it.rule.is_some_and(|rule| rule.posture));
    let wait = first.filter(|it| !it.is_alarm() && it.depth == Depth::State && is_possible_fault(it));
    let message = wait.and_then(|it| messages.get(it.reading.as_ref()?.message));
    message.is_some_and(|it| it.statement.state.is_some() && it.standing == Standing::Current && !it.is_collected())
}

fn finding(messages: &Messages<'_>, candidate: &Candidate) -> Finding {
    let (mut finding, hazards) = with_text(messages, candidate);
    safety::settle(messages, candidate, hazards, &mut finding);
    finding
}

fn with_text(messages: &Messages<'_>, candidate: &Candidate) -> (Finding, Vec<Hazard>) {
    if let Some((reading, message)) = candidate.reading.as_ref().and_then(|it| Some((it, messages.get(it.message)?))) {
        return entry::finding(messages, candidate, reading, message);
    }
    let mut finding = candidate.finding();
    if let Some(reason) = quoted_reason(messages, candidate).filter(|_| candidate.depth == Depth::Failure && candidate.is_alarm()) {
        finding.title = with_reason(finding.title, &Phrase::untranslated(reason));
    }
    (finding, candidate.hazards.clone())
}

/// The innermost reason in the longest message of a failure that no entry explains.
fn quoted_reason(messages: &Messages<'_>, candidate: &Candidate) -> Option<String> {
    let quoted = candidate.messages.iter().filter_map(|at| messages.get(*at)).filter(|it| it.statement.is_loud());
    // A message about a state or an outcome, such as a timeout, has no reason.
    let with_reason = quoted.filter(|it| it.chain.as_ref().is_none_or(|chain| Depth::from(chain.cause().entry.role()) >= Depth::Failure));
    let text = with_short_paths(with_reason.map(|it| it.statement.text).max_by_key(|text| text.len())?);
    match text.split_once("probe failed: ") {
        Some((_, answer)) => Some(innermost(answer).map_or_else(|| truncate(answer.trim(), MAX_ANSWER_CHARS), str::to_owned)),
        None => innermost(&text).map(str::to_owned),
    }
}

/// If all that is known is that a program exited, its unexplained error is the reason.
fn add_exit_reasons(findings: &mut [Finding], candidates: &[Candidate], unexplained: &[Unexplained]) {
    let Some(error) = unexplained.first().filter(|_| candidates.iter().all(|it| it.has_tag(Tag::Exit) || !it.is_alarm())) else { return };
    for (finding, _) in findings.iter_mut().zip(candidates).filter(|(_, it)| it.has_tag(Tag::Exit)) {
        finding.title = with_reason(finding.title.clone(), &Phrase::untranslated(error.message.as_str()));
    }
}

fn title_of_group(title: &Phrase, group: &NodeGroup) -> Phrase {
    let n = group.members.len();
    let nodes = match &group.shared {
        Shared::AllNodes => phrase!("All {n} nodes", "全部 {n} 个节点", n = n),
        Shared::Zone(zone) => phrase!("{n} nodes in zone {zone}", "可用区 {zone} 的 {n} 个节点", n = n, zone = zone),
        Shared::Pool(pool) => phrase!("{n} nodes in pool {pool}", "节点池 {pool} 的 {n} 个节点", n = n, pool = pool),
        Shared::Nothing => phrase!("{n} nodes", "{n} 个节点", n = n),
    };
    phrase!("{title}. {nodes} are affected", "{title}。{nodes}都有此故障", title = title, nodes = nodes)
}

/// Once a message has given the cause of a state, the state's own guesses and commands are replaced by a reference to it.
fn defer_to_causes(findings: &mut [Finding], candidates: &[Candidate], causes: &Causes) {
    for edge in causes.of.values() {
        let is_explained = candidates.get(edge.cause).is_some_and(|it| it.reading.is_some() && it.depth > Depth::Failure)
            && candidates.get(edge.effect).is_some_and(|it| it.rule.is_some() && it.depth <= Depth::Failure);
        let cause = findings.get(edge.cause).filter(|_| is_explained).map(|it| it.title.clone());
        if let Some((cause, effect)) = cause.zip(findings.get_mut(edge.effect)) {
            effect.why = edge.because.phrase();
            effect.fix = phrase!("Fix the root cause: {cause}.", "先解决原因：{cause}。", cause = cause);
            effect.next = Vec::new();
        }
    }
}
