//! Two exceptions of one stack trace are one incident, also if the outer one is too specific to be merged into its cause.

use porthole_model::identity::Basis;

use crate::join::Edge;
use crate::join::faults::{Fault, Faults, Key, MAX_CAUSES};
use crate::prelude::*;
use crate::read::standing::MAX_TRACE_LINES;
use crate::texts::join as texts;

pub(super) fn edges(faults: &Faults<'_>) -> Vec<Edge> {
    let mut edges = Vec::new();
    for inner in faults.all.iter().filter(|fault| fault.is_alarm()) {
        let Some(outer) = outer_exception(faults, inner) else { continue };
        // A specific message about a connection says more than the errno inside it.
        let is_failed_call = inner.has_tag(Tag::Unreachable) && !outer.has_tag(Tag::Unreachable);
        let is_deeper = !inner.is_vague() && (inner.depth == Depth::Cause || is_failed_call);
        let (cause, effect) = if is_deeper { (inner.at, outer.at) } else { (outer.at, inner.at) };
        edges.push(Edge { cause, effect, because: say!(same_trace), basis: Basis::Proved });
    }
    edges
}

/// The nearest finding further up in the same trace.
fn outer_exception<'s, 'a>(faults: &'s Faults<'a>, inner: &Fault<'_>) -> Option<&'s Fault<'a>> {
    let own = inner.reading.as_ref()?.message;
    for at in (0..own).rev().take(MAX_CAUSES) {
        let (above, below) = faults.input.message(at).zip(faults.input.message(at + 1))?;
        let is_near = below.statement.span.line.abs_diff(above.statement.span.line) < MAX_TRACE_LINES;
        if !below.is_inner_exception() || !is_near || above.origin != below.origin || above.statement.object != below.statement.object {
            return None;
        }
        if let Some(outer) = faults.with(&Key::Message(at)).find(|outer| outer.reading.is_some() && outer.at != inner.at) {
            return Some(outer);
        }
    }
    None
}
