//! The reason and the proof in the answer for an incident. General explanations are left to the full report.

use porthole_base::span::Span;
use porthole_model::query::pods::{pod_line, pod_reason};

use crate::families::image_pull::named_registry;
use crate::families::last_run::merely_finishes;
use crate::prelude::*;
use crate::read::Message;
use crate::render::owners::Owners;
use crate::render::quote::{MAX_PROOF_BYTES, shorten_proof, shorten_quote};
use crate::result::answer::{Answer, Gist, Leads};
use crate::result::finding::{Finding, Specificity};
use crate::result::incident::Trouble;
use crate::texts::render_answer as texts;
use crate::views::chain_steps::is_same_line;
use crate::wording::short_why::short_why;

/// Equal lines are dropped later, so there are more than the answer shows.
const MAX_PROOFS: usize = 4;
/// A finding can quote thousands of messages.
const MAX_MESSAGES: usize = 8;
/// A value that begins with this many characters of a message is a quote of it.
const MIN_QUOTE_CHARS: usize = 24;

/// The parts of the answer that the root alone decides, and how much they say about the cause.
pub(super) fn of_root(input: &Input<'_>, owners: &Owners<'_>, root: &Candidate, finding: &Finding) -> (Answer, Specificity) {
    let quoted = |value: &str| place_of(root, quoted_message(input, root, value)?);
    // A sentence that quotes a message is replaced by the line itself, unless that is cut before the end of the quote.
    let is_in_proof = |value: &str| quoted_message(input, root, value).is_some_and(|message| shows_value(&proof_of(message), value));
    let lines: Vec<_> = root.evidence.iter().take(MAX_MESSAGES).collect();
    let in_why = (0..lines.len()).find(|at| root.why.has_value(&|_, value| quoted(value) == Some(*at)));
    let lead = in_why.or_else(|| line_of_reason(input, root));
    // Beside the message that gives the reason, only what settles it proves more, or another error that the explanation quotes.
    let is_needed = |at: &usize| {
        let is_quoted_too = in_why.is_some_and(|first| lines.get(first).map(|line| &line.note) == lines.get(*at).map(|line| &line.note));
        let is_state = *at > 0 && lines.get(*at).is_some_and(|line| is_state_line(input, root, line.span));
        Some(*at) != lead && !is_state && (lead.is_none() || root.is_settled || is_quoted_too)
    };
    let gist = |line: Span| match message_at(input, root, line) {
        Some(message) => Gist::Message(proof_of(message)),
        None => owners.field_at(line, finding).map_or(Gist::Unknown, Gist::Field),
    };
    let has_only_states = root.depth == Depth::Failure && lines.iter().all(|line| is_state_line(input, root, line.span));
    let is_explained = root.is_settled || input.pods.get(&root.subject).is_some_and(merely_finishes);
    let is_bare_symptom = lead.is_none() && !is_explained && (root.depth < Depth::Failure || has_only_states);
    let is_message = |value: &str| {
        root.quotes(input).take(MAX_MESSAGES).any(|own| own.statement.text.contains(' ') && value.ends_with(own.statement.text))
    };
    let quotes_reason = root.title.has_value(&|_, value| quoted(value).is_some() || is_message(value));
    let offers_reason = quotes_reason || root.has_guess_in_title();
    let places = lead.into_iter().chain((0..lines.len()).filter(is_needed));
    let proof: Vec<_> =
        places.take(MAX_PROOFS).filter_map(|at| finding.evidence.iter().nth(at)).map(|line| (line.clone(), gist(line.span))).collect();
    let specificity = match (is_bare_symptom, root.depth) {
        (true, _) if offers_reason || root.is_conclusive() => Specificity::SymptomWithHint,
        (true, _) => Specificity::Symptom,
        (false, Depth::GenericCause) => Specificity::General,
        (false, _) => Specificity::Specific,
    };
    let is_of_named_pod = input.pods.contains_key(&root.subject) && !root.subject.is_stand_in();
    let is_title_only_state = is_of_named_pod && !quotes_reason && !root.title.has_reason() && root.reading.is_none();
    let unnamed_error = match proof.first() {
        Some((_, Gist::Message(message))) if is_title_only_state && !is_bare_symptom => Some(shorten_quote(message, MAX_PROOF_BYTES / 2)),
        _ => None,
    };
    let reason = short_why(root, &finding.title.en, &is_in_proof).into_iter().reduce(|all, next| all.then(&next));
    let answer =
        Answer { reason: reason.unwrap_or_default().phrase(), proof, unnamed_error, leads: leads(input, root), ..Answer::default() };
    (answer, specificity)
}

/// The answer for a root that is only a note, although it has harmful effects.
pub(super) fn of_note(note: &Finding) -> Answer {
    let proof = note.evidence.iter().take(1).map(|line| (line.clone(), Gist::Unknown)).collect();
    Answer { reason: note.why.clone(), proof, ..Answer::default() }
}

fn leads(input: &Input<'_>, root: &Candidate) -> Leads {
    let is_conclusive = root.is_conclusive();
    let has_run = root.phases(input).is_empty() || root.phases(input).iter().any(|phase| matches!(phase, Phase::Run | Phase::Ready));
    let is_open = root.depth < Depth::Cause || root.is_vague() || root.is_symptom() || root.confidence == Confidence::Possible;
    // The workloads show where the address of a call is set, and why a Service has no pods.
    let is_of_wiring = root.call.is_some() || (root.subject.kind == Kind::Service && root.also.is_empty());
    if has_run && !is_conclusive && (is_open || root.call.is_some()) {
        let is_of_network = root.call.is_some() || root.has_tag(Tag::Unreachable) || root.has_tag(Tag::CalleeFailed);
        let has_own_reason = root.reading.is_some() && root.depth >= Depth::GenericCause && !root.is_vague() && !is_of_network;
        if has_own_reason && root.site().iter().all(|site| matches!(site, Site::Pod | Site::Config)) {
            Leads::Namespace
        } else {
            Leads::All
        }
    } else if is_of_wiring || (root.depth <= Depth::Failure && !is_conclusive) {
        Leads::Objects
    } else {
        Leads::None
    }
}

fn proof_of(message: &Message<'_>) -> String {
    shorten_proof(&message.statement.text.replace('\n', " "))
}

/// A long value is itself cut, so it would say no more than the proof.
fn shows_value(proof: &str, value: &str) -> bool {
    value.len() > MAX_PROOF_BYTES / 2 || !proof.contains('…') || proof.contains(value)
}

/// The place of the message that says why. A rule that has found the cause by comparing objects has put its own lines first.
fn line_of_reason(input: &Input<'_>, root: &Candidate) -> Option<usize> {
    if root.reading.is_none() && root.depth == Depth::Cause {
        return None;
    }
    let has_reason =
        |message: &&Message<'_>| message.chain.as_ref().is_some_and(|chain| Depth::from(chain.cause().entry.role()) >= Depth::Failure);
    let message = root.lead(input).into_iter().chain(root.quotes(input).take(MAX_MESSAGES)).find(has_reason)?;
    place_of(root, message)
}

/// Whether a line only gives the phase or the restarts of one of its objects.
fn is_state_line(input: &Input<'_>, root: &Candidate, line: Span) -> bool {
    root.objects().take(MAX_MESSAGES).any(|id| {
        let of_pod = input
            .pods
            .get(id)
            .into_iter()
            .flat_map(|pod| [Some(pod_line(pod)), pod.status.as_ref().map(|it| it.span), pod.restarts.as_ref().map(|it| it.span)]);
        let phase = input.others.get(id).and_then(|other| Some(other.at("status.phase")?.span));
        of_pod.chain([phase]).flatten().any(|state| is_same_line(state, line))
    })
}

fn message_at<'m, 'a>(input: &'m Input<'a>, root: &'m Candidate, line: Span) -> Option<&'m Message<'a>> {
    root.quotes(input)
        .take(MAX_MESSAGES)
        .find(|message| is_same_line(line, message.statement.span) && message.statement.text.trim().contains(' '))
}

fn place_of(root: &Candidate, message: &Message<'_>) -> Option<usize> {
    root.evidence.iter().take(MAX_MESSAGES).position(|line| is_same_line(line.span, message.statement.span))
}

/// The message that a value quotes.
fn quoted_message<'m, 'a>(input: &'m Input<'a>, root: &'m Candidate, value: &str) -> Option<&'m Message<'a>> {
    let (end, _) = value.char_indices().nth(MIN_QUOTE_CHARS).filter(|_| value.contains(' '))?;
    root.quotes(input).take(MAX_MESSAGES).find(|message| message.statement.text.contains(value.split_at(end).0))
}

pub(super) fn trouble(input: &Input<'_>, root: &Candidate) -> Option<Trouble> {
    let pod = input.pods.get(&root.subject).filter(|pod| !pod.id.is_stand_in())?;
    let phases = root.phases(input);
    let has_restarted = pod.restarts.as_ref().is_some_and(|restarts| restarts.value.count > 1);
    let predicate = match phases {
        [Phase::Schedule] => say!(not_scheduled),
        [Phase::Mount] => say!(not_mounted),
        [Phase::Pull] => say!(not_pulled),
        [Phase::Sandbox | Phase::Configure] => say!(not_started),
        [Phase::Run] if pod.is_in_crash_loop() => say!(crashing),
        [Phase::Run] if pod_reason(pod) == "Running" && root.depth == Depth::State && root.call.is_none() && has_restarted => {
            say!(restarting)
        }
        [Phase::Ready] => say!(not_ready),
        _ => say!(alike),
    };
    let waiting = pod.containers.iter().find(|container| container.reason.is_some()).filter(|_| phases == [Phase::Pull]);
    let registry = waiting.and_then(|container| named_registry(&container.image.as_ref()?.value));
    let mut nodes = root.objects().map(|id| Some(input.pods.get(id)?.node.as_ref()?.value.as_str()));
    let node = nodes.next().flatten().filter(|first| nodes.all(|node| node == Some(first)));
    let circumstances = [
        registry.map(|host| say!(registry, host)),
        node.map(|node| say!(on_node, node)),
        pod.id.namespace.as_ref().map(|namespace| say!(in_namespace, namespace)),
    ];
    Some(Trouble {
        predicate: predicate.phrase(),
        reason: root.reading.as_ref().map_or_default(|reading| reading.chain.cause().entry.id.to_owned()),
        circumstances: circumstances.iter().flatten().map(Wording::phrase).collect(),
    })
}
