//! The eighth stage: completes what each candidate says and suggests, now that its causes and effects are known.

pub(crate) mod causes;
mod chain;
pub mod change;
mod comparison;
pub(super) mod confidence;
mod edits;
mod entry;
mod failing_path;
mod fix_commands;
mod kubeadm;
mod lookup;
mod mentioned;
mod other_products;
mod owner;
mod rollback;
mod safety;
mod settled;
mod steps;

use std::cell::LazyCell;

use porthole_base::kind::Kind;
use porthole_base::strings::truncate;
use porthole_catalogue::schema::Speaker;
use porthole_model::comparison::{Comparer, is_suspect};
use porthole_model::query::pods::pod_status;

pub(super) use self::steps::{ask_speaker, find_name};
use crate::advise::failing_path::FailingPath;
use crate::advise::lookup::Lookup;
use crate::command::Call;
use crate::families::reported::{failed_request, server_error};
use crate::join::Causes;
use crate::join::node_groups::{NodeGroup, Shared};
use crate::judge::Judgement;
use crate::prelude::*;
use crate::read::innermost_error::{innermost, with_short_paths};
use crate::read::speaker::container_of;
use crate::texts::advise as texts;

/// Maximum length of a probe's response in a title.
const MAX_ANSWER_CHARS: usize = 120;

pub(super) fn advise(input: &Input<'_>, candidates: &mut [Candidate], causes: &Causes, judgement: &Judgement<'_>) {
    for candidate in candidates.iter_mut() {
        complete(input, candidate);
    }
    if let Some(error) = judgement.unexplained.first() {
        add_exit_reason(candidates, &error.summary());
    }
    for group in &causes.node_groups {
        if let Some(first) = group.members.first().and_then(|at| candidates.get_mut(*at)) {
            first.title = title_of_group(&first.title, group);
        }
    }
    let (lookup, comparer) = (Lookup::new(input), LazyCell::new(|| Comparer::new(input.cluster, &input.rollouts)));
    for (_, root) in
        candidates.iter_mut().enumerate().filter(|(at, it)| (it.is_alarm() || it.fix_commands.is_some()) && !causes.of.contains_key(at))
    {
        lookup.settle(root);
        if let Some(pod) = input.pods.get(&root.subject).filter(|pod| root.is_alarm() && is_suspect(input, pod)) {
            comparison::add(input, &comparer, pod, root);
        }
        if root.subject.kind == Kind::Pod && root.evidence.iter().any(|line| input.observations.guessed.contains(&line.span)) {
            root.why = root.why.then(&say!(pod_inferred));
        }
        let path = FailingPath::of(input, root);
        change::add(input, root, &path);
        edits::add(input, root, &path);
        chain::add(input, root);
        fix_commands::add(input, root, &path);
        confidence::limit(input, root);
    }
    defer_to_causes(candidates, causes);
}

/// The part that does not depend on other candidates.
pub(super) fn complete(input: &Input<'_>, candidate: &mut Candidate) {
    if let Some((reading, message)) = candidate.reading.clone().and_then(|it| input.message(it.message).map(|message| (it, message))) {
        entry::fill(input, candidate, &reading, message);
    } else if candidate.depth == Depth::Failure
        && candidate.is_alarm()
        && let Some(reason) = quoted_reason(input, candidate)
    {
        candidate.title = candidate.title.clone().with_reason(Wording::Value(reason));
    }
    causes::fit(input, candidate);
    word_failed_request(input, candidate);
    name_container(input, candidate);
    edits::name_who_stopped(input, candidate);
    candidate.next.retain(|step| can_run(input, &step.command));
    ask_for_whole_line(input, candidate);
    kubeadm::guard(input, candidate);
    safety::settle(input, candidate);
    replace_unnamed(candidate);
    if lacks_metrics(input) {
        candidate.next.retain(|it| it.command.first().and_then(Call::verb) != Some("top"));
    }
}

/// The catalogue's words for a status code are written for a program that calls another.
fn word_failed_request(input: &Input<'_>, candidate: &mut Candidate) {
    if candidate.has_tag(Tag::CalleeFailed)
        && candidate.site().is_empty()
        && let Some(status) = failed_request(input, candidate).and_then(server_error)
    {
        (candidate.title, candidate.why, candidate.fix) =
            (say!(request_failed, status), say!(why_request_failed), say!(fix_request_failed));
    }
}

/// Without `-c`, kubectl prints the log of the pod's first container, whichever one has failed.
fn name_container(input: &Input<'_>, candidate: &mut Candidate) {
    let mut statements = candidate.messages.iter().filter_map(|at| input.message(*at)).map(|message| &message.statement);
    let named = statements.find_map(|statement| statement.object.as_ref().zip(container_of(input, statement)));
    let Some((pod, container)) = named else { return };
    if input.pods.get(pod).is_some_and(|pod| pod.containers.len() == 1) {
        return;
    }
    for step in &mut candidate.next {
        step.command.choose_container(&pod.name, container);
    }
}

/// Whether the pod that a command enters or measures is running, as far as the text shows.
fn can_run(cluster: &Cluster, command: &Command) -> bool {
    let verb = command.first().and_then(Call::verb);
    if !matches!(verb, Some("exec" | "cp" | "port-forward" | "attach" | "top")) {
        return true;
    }
    let pod = command.words().take_while(|word| *word != "--").skip(2).find_map(|word| cluster.pod_named(command.namespace(), word));
    // A pod can have metrics between its crashes, but none once it has ended.
    if verb == Some("top") {
        return !pod.is_some_and(Pod::has_ended);
    }
    pod.is_none_or(|pod| pod_status(pod).is_empty() || matches!(pod.state(), PodState::Running | PodState::Terminating))
}

/// `journalctl` and `systemctl` cut long lines, and mark them with `>` or three dots. The reason of an error is at its end.
fn ask_for_whole_line(input: &Input<'_>, candidate: &mut Candidate) {
    let lead = candidate.messages.first().and_then(|at| input.message(*at)).filter(|_| candidate.depth <= Depth::Failure);
    let is_cut = |text: &str| {
        let is_paged = text.ends_with('>') && text.matches('>').count() > text.matches('<').count();
        let has_open_quote = text.matches('"').count() % 2 == 1;
        is_paged || (has_open_quote && text.ends_with("..."))
    };
    let Some(message) = lead.filter(|it| it.speaker == Some(Speaker::Node) && is_cut(it.statement.text)) else { return };
    candidate.why = say!(why_line_cut);
    candidate.fix = say!(fix_line_cut);
    let node = Some(&candidate.subject).filter(|it| it.kind == Kind::Node).cloned().unwrap_or_else(ObjectRef::cluster);
    candidate.next.splice(..0, steps::ask_speaker(message, &node));
}

/// Whether the list of API services shows that `kubectl top` cannot work.
fn lacks_metrics(cluster: &Cluster) -> bool {
    cluster.scope.covers_all(&Kind::APIService) && cluster.others_of(&Kind::APIService).all(|it| !it.id.name.ends_with(".metrics.k8s.io"))
}

/// A command about an object without a name cannot be run, so the list that shows the name takes its place.
fn replace_unnamed(candidate: &mut Candidate) {
    let Some(at) = candidate.next.iter().position(|it| it.command.lacks_name()) else { return };
    if candidate.next.iter().any(|step| step.command.lacks_name() && step.command.words().any(|word| word == "--previous")) {
        candidate.fix = candidate.fix.then(&say!(fix_previous_log));
    }
    let list = steps::find_name(&candidate.subject);
    candidate.next.retain(|it| !it.command.lacks_name());
    if candidate.next.iter().all(|it| it.command != list.command) {
        candidate.next.insert(at, list);
    }
}

/// The innermost reason in the longest message of a failure that no entry explains.
fn quoted_reason(input: &Input<'_>, candidate: &Candidate) -> Option<String> {
    let quoted = candidate.messages.iter().filter_map(|at| input.message(*at)).filter(|it| it.statement.is_loud());
    // A message about a state or an outcome, such as a timeout, has no reason.
    let with_reason = quoted.filter(|it| it.chain.as_ref().is_none_or(|chain| Depth::from(chain.cause().entry.role()) >= Depth::Failure));
    let text = with_short_paths(with_reason.map(|it| it.statement.text).max_by_key(|text| text.len())?);
    match text.split_once("probe failed: ") {
        Some((_, answer)) => Some(innermost(answer).map_or_else(|| truncate(answer.trim(), MAX_ANSWER_CHARS), str::to_owned)),
        None => innermost(&text).map(str::to_owned),
    }
}

/// If all that is known is that a program exited, its unexplained error is the reason.
fn add_exit_reason(candidates: &mut [Candidate], error: &str) {
    if candidates.iter().all(|it| it.has_tag(Tag::Exit) || !it.is_alarm()) {
        for candidate in candidates.iter_mut().filter(|it| it.has_tag(Tag::Exit)) {
            candidate.title = candidate.title.clone().with_reason(Wording::value(error));
        }
    }
}

fn title_of_group(title: &Wording, group: &NodeGroup) -> Wording {
    let n = group.members.len();
    let nodes = match &group.shared {
        Shared::AllNodes if n == 2 => say!(both_nodes),
        Shared::AllNodes => say!(all_nodes, n),
        Shared::Zone(zone) => say!(nodes_zone, n, zone),
        Shared::Pool(pool) => say!(nodes_pool, n, pool),
        Shared::Nothing => say!(nodes, n),
    };
    say!(title_of_group, title, nodes)
}

/// Once a message has given the cause of a state, the state's own guesses and commands are replaced by a reference to it.
fn defer_to_causes(candidates: &mut [Candidate], causes: &Causes) {
    for edge in causes.of.values() {
        let is_explained = candidates.get(edge.cause).is_some_and(|it| it.reading.is_some() && it.depth > Depth::Failure)
            && candidates.get(edge.effect).is_some_and(|it| it.rule.is_some() && it.depth <= Depth::Failure);
        let cause = candidates.get(edge.cause).filter(|_| is_explained).map(|it| it.title.clone());
        if let Some((cause, effect)) = cause.zip(candidates.get_mut(edge.effect)) {
            if !edge.because.is_empty() {
                effect.why = edge.because.clone();
            }
            effect.fix = say!(fix_root_cause, cause);
            effect.next = Vec::new();
        }
    }
}
