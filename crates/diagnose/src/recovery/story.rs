//! Adds the earlier incidents to the diagnosis that `render` is making: an open one as it was, and any other with its recovery.

use std::collections::BTreeMap;

use porthole_base::i18n::Phrase;
use porthole_base::time::age;
use porthole_model::identity::{WorkloadId, runs_pods};

use crate::judge::all_clear::Doubted;
use crate::prelude::*;
use crate::recovery::NOTE_ID;
use crate::recovery::decision::Tested;
use crate::recovery::proof::TestResult;
use crate::recovery::review::Reviewed;
use crate::result::answer::{Answer, Check, Gist, Recovery, State};
use crate::result::diagnosis::{Diagnosis, Limit};
use crate::result::dismissal::{Dismissal, Dismissed};
use crate::result::finding::{Evidence, Finding};
use crate::result::incident::PastIncident;
use crate::result::verdict::Verdict;
use crate::texts::recovery_story as texts;
use crate::views::glance;
use crate::views::moments;

/// An incident can cover thousands of workloads.
const MAX_SENTENCES: usize = 4;

/// `doubted` is about the current outputs.
pub(crate) fn add_earlier(
    cluster: &Cluster,
    diagnosis: &mut Diagnosis,
    reviewed: &[Reviewed<'_>],
    dismissals: &[Dismissal],
    doubted: Option<&Doubted>,
) {
    let mut notes = Vec::new();
    for incident in reviewed {
        match incident.state {
            None => reopen(cluster, diagnosis, incident, dismissals),
            Some(state) => notes.extend(past(cluster, incident, state).map(|(note, answer)| (incident, note, answer))),
        }
    }
    notes.retain(|(_, note, _)| !is_dismissed(diagnosis, note, dismissals));
    notes.order_by_key(|(incident, note, _)| (incident.allows_all_clear(note), incident.state == Some(State::Gone)));
    if let Some((incident, note, answer)) = notes.first_mut().filter(|_| diagnosis.incidents.is_empty()) {
        make_headline(diagnosis, incident, note, answer, doubted);
    }
    for (_, note, answer) in notes {
        diagnosis.past.push(PastIncident { note: diagnosis.findings.len(), answer: Answer { headline: note.title.clone(), ..answer } });
        diagnosis.findings.push(note);
    }
}

/// Puts an earlier incident above any remark on the rest of the text, unless that shows new trouble of its own objects or of users.
/// Its note must be the next finding that is added.
fn make_headline(diagnosis: &mut Diagnosis, incident: &Reviewed<'_>, note: &mut Finding, answer: &mut Answer, doubted: Option<&Doubted>) {
    let is_read = matches!(diagnosis.limit, None | Some(Limit::NoState | Limit::Unsettled | Limit::Unjudged | Limit::ErrorsContinue));
    let has_remark = diagnosis.doubt.is_some() || !diagnosis.unexplained.is_empty();
    let is_troubled = match doubted {
        Some(Doubted::Users) => true,
        // It may be the check, and show that the repair has not worked.
        Some(Doubted::Output(line)) if incident.earlier.state.precedes(*line) => true,
        Some(Doubted::Object(id)) if incident.concerns(id) => true,
        _ => diagnosis.unexplained.iter().any(|error| incident.concerns(&error.subject)),
    };
    let remark = has_remark.then(|| diagnosis.headline().title);
    if !incident.allows_all_clear(note) {
        if !is_read || (is_troubled && !diagnosis.unexplained.is_empty()) {
            return;
        }
        diagnosis.limit = Some(Limit::Unjudged);
    } else if incident.state == Some(State::Resolved)
        && is_read
        && !is_troubled
        && (has_remark || Verdict::from_diagnosis(diagnosis) == Verdict::Healthy)
    {
        note.title = say!(resolved, what = answer.recovery.fault).phrase();
    } else {
        return;
    }
    diagnosis.doubt = Some(note.title.clone());
    diagnosis.doubted_note = Some(diagnosis.findings.len());
    answer.recovery.remark = remark.filter(|_| !is_troubled);
}

fn is_dismissed(diagnosis: &mut Diagnosis, finding: &Finding, dismissals: &[Dismissal]) -> bool {
    let by = dismissals.iter().find(|dismissal| dismissal.covers(finding));
    diagnosis.dismissed.extend(by.map(|by| Dismissed { finding: finding.clone(), by: by.clone() }));
    by.is_some()
}

impl<'a> Reviewed<'a> {
    fn tests(&self) -> impl Iterator<Item = &Tested<'a>> {
        self.cause.iter().chain(&self.requests)
    }

    /// Deleting a claim or a route is often the repair, but a workload or node that has vanished serves nobody.
    fn allows_all_clear(&self, note: &Finding) -> bool {
        let is_over = match self.state {
            Some(State::Gone) => !runs_pods(&note.subject.kind) && note.subject.kind != Kind::Node,
            state => state == Some(State::Resolved),
        };
        is_over && self.requests.iter().all(|(_, outcome)| outcome.works())
    }

    fn missing(&self) -> Vec<Phrase> {
        let mut sentences = Vec::new();
        for (_, outcome) in self.tests() {
            if let TestResult::Unproved(what) = outcome
                && sentences.len() < MAX_SENTENCES
                && !sentences.contains(&what.phrase())
            {
                sentences.push(what.phrase());
            }
        }
        sentences
    }

    fn concerns(&self, id: &ObjectRef) -> bool {
        let mut objects = self.earlier.members().flat_map(Finding::objects).chain(&self.earlier.incident.affected);
        objects.any(|own| WorkloadId::of(own).is_same(WorkloadId::of(id)))
    }

    /// A finding about the pod that has replaced its subject. Its commands name the old pod, so they are dropped.
    fn moved(&self, finding: &Finding) -> Finding {
        let mut finding = finding.clone();
        if let Some(successor) = self.successors.get(&finding.subject) {
            finding.subject = successor.clone();
            finding.next.clear();
        }
        finding
    }
}

fn reopen(cluster: &Cluster, diagnosis: &mut Diagnosis, reviewed: &Reviewed<'_>, dismissals: &[Dismissal]) {
    let earlier = &reviewed.earlier;
    let mut findings: Vec<Finding> = earlier.members().map(|member| reviewed.moved(member)).collect();
    for finding in &mut findings {
        finding.also.retain(|id| cluster.pods.contains_key(id) || !earlier.state.cluster.pods.contains_key(id));
    }
    let Some(root) = findings.first_mut().filter(|root| !is_dismissed(diagnosis, root, dismissals)) else { return };
    let mut incident = earlier.incident.clone();
    let mut remark = reviewed.missing().first().map_or_default(Worded::wording);
    if let Some(line) = reviewed.restart {
        let was_printed_again = root.evidence.iter().any(|quoted| quoted.span > line);
        remark = if was_printed_again { say!(only_restarted) } else { say!(only_restarted).then(&remark) };
        root.evidence.add(line, say!(note_restart).phrase());
        incident.settle.clear();
        root.next.clear();
        // The restart has added a revision, so that a plain rollback would now return to the broken one.
        incident.answer.fix.withdraw(&|command| {
            is_relative_undo(command) || reviewed.successors.keys().any(|old| command.words().any(|word| word == old.name))
        });
        root.fix = incident.answer.fix.phrase();
        incident.answer.state = State::AwaitsCheck;
    }
    root.why = root.why.wording().then(&remark).phrase();
    incident.answer.reason = incident.answer.reason.wording().then(&remark).phrase();
    if !reviewed.check.open.is_empty() {
        incident.answer.check = reviewed.check.clone();
    }
    let places: BTreeMap<usize, usize> = earlier.incident.findings().zip(diagnosis.findings.len()..).collect();
    incident.renumber(&|at| places.get(at).copied());
    diagnosis.causes.extend(places.iter().filter(|(old, _)| earlier.diagnosis.causes.binary_search(old).is_ok()).map(|(_, new)| new));
    diagnosis.findings.extend(findings);
    if diagnosis.incidents.is_empty() {
        (diagnosis.doubt, diagnosis.last_change) = (None, None);
    }
    let place = diagnosis.incidents.partition_point(|other| other.severity >= incident.severity);
    diagnosis.incidents.insert(place, incident);
}

/// The note and the answer for an incident that is no longer open.
fn past(cluster: &Cluster, reviewed: &Reviewed<'_>, state: State) -> Option<(Finding, Answer)> {
    let (earlier, before) = (&reviewed.earlier, &reviewed.earlier.incident.answer);
    let root = earlier.members().next()?;
    let what = &root.title;
    let (mut proofs, mut lines) = (Vec::new(), Vec::new());
    for (_, outcome) in reviewed.tests() {
        let (span, sentence) = match outcome {
            TestResult::Works(line, sentence) => (*line, sentence.phrase()),
            TestResult::Gone(line) if state == State::Gone => (*line, say!(why_gone).phrase()),
            _ => continue,
        };
        if proofs.len() < MAX_SENTENCES && lines.iter().all(|known: &Evidence| known.span != span) {
            proofs.push(sentence);
            lines.push(Evidence { span, note: say!(note_newer).phrase() });
        }
    }
    let best = before.proof.first().map(|(line, _)| line);
    let mut lines = lines.iter().chain(best).chain(root.evidence.iter());
    let mut evidence = lines.next().map(|first| Proof::new(first.span, first.note.clone()))?;
    lines.for_each(|line| evidence.add(line.span, line.note.clone()));
    let results = || earlier.members().zip(&reviewed.members);
    let unchecked = results().skip(1).filter(|(effect, works)| works.is_none() && effect.severity > Severity::Info);
    let is_over = |at: usize, works: &Option<bool>| state == State::Resolved && (at == 0 || *works == Some(true));
    let is_confirmed = state == State::Resolved && reviewed.missing().is_empty();
    let past = Recovery {
        rule: root.rule.clone(),
        fault: what.clone(),
        course: course(cluster, reviewed),
        moments: moments::of_past(cluster, earlier.state, &earlier.diagnosis, &earlier.incident, is_confirmed),
        proofs,
        requests_succeed: reviewed.requests.as_ref().is_some_and(|(_, outcome)| outcome.works()),
        lasted_secs: glance::age_and_start(&earlier.state.cluster, &earlier.diagnosis, &earlier.incident)
            .and_then(|(secs, first)| first.map(|_| secs))
            .filter(|_| is_confirmed),
        missing: reviewed.missing(),
        remark: None,
        not_checked: unchecked.take(MAX_SENTENCES).map(|(effect, _)| effect.title.clone()).collect(),
        members: results()
            .enumerate()
            .map(|(at, (member, works))| (member.rule.clone(), member.subject.clone(), is_over(at, works)))
            .collect(),
    };
    let (title, fix) = match state {
        State::Open | State::AwaitsCheck | State::Unconfirmed => (say!(unconfirmed, what), say!(fix_check)),
        State::Gone => (say!(gone, what), say!(fix_gone)),
        State::Resolved if past.missing.is_empty() => (say!(over, what), say!(fix_none)),
        State::Resolved => (say!(requests_unchecked, what), say!(fix_check)),
    };
    let Check { open, answered, .. } = reviewed.check.clone();
    let (open, answered) = match state {
        State::Unconfirmed if open.is_empty() => (before.check.open.clone(), Vec::new()),
        // The workload may come back, or the list may have been copied only in part.
        State::Gone if runs_pods(&root.subject.kind) => (before.check.open.clone(), Vec::new()),
        _ if past.missing.is_empty() && reviewed.requests.iter().all(|(_, outcome)| !matches!(outcome, TestResult::Fails)) => {
            (Vec::new(), Vec::new())
        }
        _ => (open, answered),
    };
    let proof = evidence.iter().take(past.proofs.len() + 1).map(|line| (line.clone(), Gist::Unknown)).collect();
    let note = Finding {
        confidence: root.confidence,
        title: title.phrase(),
        why: root.why.clone(),
        fix: fix.phrase(),
        next: open.clone(),
        ..Finding::new(NOTE_ID, reviewed.successors.get(&root.subject).unwrap_or(&root.subject).clone(), evidence)
    };
    let check = Check { open, answered, needs_own_command: false };
    Some((note, Answer { state, reason: before.reason.clone(), proof, check, recovery: past, ..Answer::default() }))
}

fn course(cluster: &Cluster, reviewed: &Reviewed<'_>) -> Vec<Phrase> {
    let earlier = &reviewed.earlier;
    let mut sentences = Vec::from_iter(earlier.incident.answer.impact.first().map(|impact| say!(impact, impact).phrase()));
    match glance::age_and_start(&earlier.state.cluster, &earlier.diagnosis, &earlier.incident) {
        Some((_, Some(first))) => sentences.push(say!(first_sign, time = first.utc()).phrase()),
        Some((secs @ 1.., None)) => sentences.push(say!(lasted, time = age(secs)).phrase()),
        _ => {}
    }
    let confirmed = cluster.now.as_ref().filter(|now| reviewed.state == Some(State::Resolved) && earlier.state.precedes(now.span));
    sentences.extend(confirmed.map(|now| say!(confirmed, time = now.value.utc()).phrase()));
    sentences
}

fn is_relative_undo(command: &Command) -> bool {
    command.words().any(|word| word == "undo") && !command.words().any(|word| word.starts_with("--to-revision"))
}
