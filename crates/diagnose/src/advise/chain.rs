//! Asks for the next object in a chain of custom resources.

use crate::families::relatives::{unseen_dependencies, unseen_owner};
use crate::families::wiring::describe;
use crate::prelude::*;
use crate::texts::advise_chain as texts;

pub(super) fn add(input: &Input<'_>, root: &mut Candidate) {
    let is_open = root.depth < Depth::Cause || root.is_symptom();
    let dependency = unseen_dependencies(input, &root.subject).next().map(|id| describe(id, say!(shows_dependency)));
    if let Some(step) = dependency.filter(|step| root.next.iter().all(|known| known.command != step.command)) {
        // The commands of a rule were chosen for its finding.
        root.next.insert(if is_open && root.rule.is_none() { 0 } else { root.next.len() }, step);
    }
    if is_open || root.subject.kind == Kind::Service {
        root.next.extend(unseen_owner(input, &root.subject).map(|id| describe(&id, say!(shows_owner))));
    }
}
