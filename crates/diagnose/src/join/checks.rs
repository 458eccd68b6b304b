//! A check that the user ran after seeing a fault, such as `ls` or `kubectl exec`, fails because of that fault. It is no second incident.

use porthole_base::command_line::{CommandLine, without_pod_kind};
use porthole_model::identity::{Basis, whole_of};
use porthole_model::statement::Carrier;

use crate::families::reported::is_failed_check;
use crate::join::Edge;
use crate::join::faults::{Explanation, Fault, Faults, MAX_CAUSES};
use crate::prelude::*;
use crate::read::Message;
use crate::texts::join_checks as texts;

/// A shorter operand appears in a message by chance.
const MIN_OPERAND_LEN: usize = 3;

pub(super) fn edges(faults: &Faults<'_>) -> Vec<Edge> {
    let input = faults.input;
    let of_check = |fault: &Fault<'_>| fault.reading.is_some() && fault.quotes(input).all(is_failed_check);
    let mut edges = Vec::new();
    for effect in faults.all.iter().filter(|fault| of_check(fault)).take(MAX_CAUSES) {
        let Some(message) = effect.lead(input) else { continue };
        let Some(command) = message.origin.map(|origin| &origin.typed) else { continue };
        let operands = operands(command);
        let causes = faults.all.iter().filter(|cause| cause.is_alarm() && !of_check(cause)).take(MAX_CAUSES);
        // An error from inside the pod can be the reason for its state, but kubectl's own error cannot.
        let is_refused = message.statement.carrier == Carrier::Answer;
        let stops_pod = |cause: &Fault<'_>, operand: &str| {
            let target = ObjectRef::pod(command.option("namespace"), operand);
            match input.pod_named(target.namespace.as_deref(), &target.name).filter(|_| target.kind == Kind::Pod) {
                Some(pod) => cause.wholes.contains(&whole_of(input, &pod.id)),
                None => cause
                    .wholes
                    .iter()
                    .any(|own| (&own.kind, &own.name) == (&target.kind, &target.name) && own.may_share_namespace(&target)),
            }
        };
        let is_about = |cause: &Fault<'_>, operand: &str| {
            is_refused && faults.stops(cause) && stops_pod(cause, operand)
                || (is_refused || cause.depth >= effect.depth) && cause.quotes(input).any(|own| names(own, operand))
        };
        let causes = causes.filter(|cause| operands.iter().any(|operand| is_about(cause, operand))).map(|cause| cause.at).collect();
        edges.extend(Explanation::new(causes, say!(because), Basis::Proved).iter().flat_map(|explanation| explanation.edges(effect.at)));
    }
    edges
}

/// The names, hosts and paths in a command, without its namespace and its resource.
fn operands(command: &CommandLine) -> Vec<&str> {
    let has_resource =
        matches!(command.verb.as_str(), "get" | "describe") && command.operands.first().is_some_and(|word| !word.contains('/'));
    let own = command.operands.iter().skip(usize::from(has_resource));
    let passed_on = command.passed_on.iter().skip(1).filter(|word| !word.starts_with('-'));
    let without_scheme = own.chain(passed_on).map(|word| word.split_once("://").map_or(word.as_str(), |(_, rest)| rest));
    without_scheme.map(|word| without_pod_kind(word).trim_end_matches('/')).filter(|word| word.len() >= MIN_OPERAND_LEN).collect()
}

/// Whether a message has a name as a word of its own, or a path that begins with this directory.
fn names(message: &Message<'_>, operand: &str) -> bool {
    let mut words = message.statement.text.split(|c: char| !c.is_alphanumeric() && !"/.-_:".contains(c));
    words.any(|word| {
        word.trim_end_matches([':', '.']).strip_prefix(operand).is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', ':']))
    })
}
