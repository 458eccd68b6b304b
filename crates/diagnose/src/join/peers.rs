//! One workload with one trouble is one incident, even if none of its findings causes another.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use porthole_model::identity::{Basis, whole_of};

use crate::families::dns::fails_on_dns;
use crate::join::Edge;
use crate::join::faults::Fault;
use crate::prelude::*;
use crate::texts::join_peers as texts;

/// Replicas that keep crashing are seen in different states, and a pod that waits for two things starts only when both are fixed.
pub(super) fn same_trouble(input: &Input<'_>, faults: &[Fault<'_>]) -> Vec<Edge> {
    let mut first_of: BTreeMap<(ObjectRef, Wording, &str), usize> = BTreeMap::new();
    let mut edges = Vec::new();
    let mut alarms: Vec<&Fault<'_>> = faults
        .iter()
        .filter(|fault| fault.is_alarm() && (matches!(fault.subject.kind, Kind::Pod | Kind::Node) || fault.subject.kind.is_custom()))
        .collect();
    // The finding of a rule has the pod's state too, so it leads. For a custom resource, the deepest does.
    alarms.order_by_key(|fault| (Reverse(fault.subject.kind.is_custom().then_some(fault.depth)), fault.rule.is_none()));
    for fault in alarms {
        let (object, because) = match fault.phases {
            // A node reports each of its victims.
            _ if fault.subject.kind == Kind::Node && fault.rule.is_none() => (fault.subject.clone(), say!(same_node)),
            _ if fault.subject.kind == Kind::Node => continue,
            [_, ..] if fault.subject.kind.is_custom() && !fault.messages.is_empty() && !fault.subject.is_stand_in() => {
                (fault.subject.clone(), say!(same_resource))
            }
            [Phase::Run | Phase::Ready] if fault.depth == Depth::State && fault.reading.is_none() => {
                (whole_of(input, &fault.subject), say!(same_workload))
            }
            [Phase::Mount | Phase::Pull | Phase::Configure, ..] if !fault.messages.is_empty() => {
                (fault.subject.clone(), say!(also_blocked))
            }
            _ => continue,
        };
        let trouble = if object.kind == Kind::Node { fault.id } else { "" };
        let cause = *first_of.entry((object, because.clone(), trouble)).or_insert(fault.at);
        if cause != fault.at {
            edges.push(Edge { cause, effect: fault.at, because, basis: Basis::Proved });
        }
    }
    edges
}

/// The failed lookups of Services that exist are one fault of cluster DNS. `roots` has the faults that nothing else explains.
pub(super) fn same_dns<'f, 'a: 'f>(input: &Input<'_>, roots: impl Iterator<Item = &'f Fault<'a>>) -> Vec<Edge> {
    let mut lookups = roots.filter(|fault| fault.is_alarm() && fault.reading.is_some() && fails_on_dns(input, fault));
    let Some(first) = lookups.next() else { return Vec::new() };
    lookups.map(|fault| Edge { cause: first.at, effect: fault.at, because: say!(same_dns), basis: Basis::Guessed }).collect()
}
