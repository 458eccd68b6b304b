//! Whether the user has only restarted pods since an incident was seen.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use porthole_base::command_line::CommandLine;
use porthole_base::span::{SourceId, Span};
use porthole_base::strings::without_ordinal;
use porthole_model::identity::WorkloadId;
use porthole_model::provenance::Origin;
use porthole_model::spec::may_be_same_namespace;
use porthole_model::timing::Timing;

use crate::prelude::*;

/// The restarts after the last command that may have changed anything else.
pub(super) struct Restarts<'a> {
    timing: &'a Timing,
    /// The sources with outputs that followed the earlier state. Files have no order but this.
    newer: BTreeSet<SourceId>,
    last_change: Option<Span>,
    commands: Vec<&'a Origin>,
}

impl<'a> Restarts<'a> {
    /// `is_newer` says whether a line was printed after the earlier state.
    pub(super) fn new(cluster: &'a Cluster, is_newer: &dyn Fn(Span) -> bool) -> Self {
        let (timing, mut origins) = (&cluster.provenance.timing, Vec::from_iter(&cluster.provenance.origins));
        let newer: BTreeSet<SourceId> = origins.iter().filter(|origin| is_newer(origin.start)).map(|origin| origin.start.source).collect();
        if !timing.is_sequence {
            origins.order_by_key(|origin| (newer.contains(&origin.start.source), origin.start));
        }
        let mut restarts = Self { timing, newer, last_change: None, commands: Vec::new() };
        // No output shows the effect of the changes at the end.
        let origins = origins.into_iter().rev().skip_while(|origin| is_change(origin));
        for origin in origins.filter(|origin| !origin.command.is_empty() && !origin.typed.is_dry_run()) {
            if is_restart(&origin.typed) {
                restarts.commands.push(origin);
            } else if is_change(origin) {
                restarts.last_change = Some(origin.start);
                break;
            }
        }
        restarts
    }

    /// Whether the user has changed anything after a line, other than by a restart, and has then looked again.
    pub(super) fn has_change_after(&self, line: Span) -> bool {
        self.last_change.is_some_and(|change| self.is_after(change, line))
    }

    /// Whether the user has changed or restarted anything after a line.
    pub(super) fn has_command_after(&self, line: Span) -> bool {
        self.has_change_after(line) || self.commands.iter().any(|restart| self.is_after(restart.start, line))
    }

    /// The output of a command that has restarted one of these objects, if nothing else was changed after these lines.
    /// The last of them can follow the restart, because a check prints an unchanged object again.
    pub(super) fn only_restart(&self, lines: RangeInclusive<Span>, objects: &[&ObjectRef]) -> Option<Span> {
        let mut later = self.commands.iter().filter(|origin| self.is_after(origin.start, *lines.start()));
        let restart = later.find(|origin| objects.iter().any(|id| may_restart(&origin.typed, id)))?;
        (!self.has_change_after(*lines.end())).then_some(restart.start)
    }

    fn is_after(&self, output: Span, line: Span) -> bool {
        if self.timing.is_sequence || self.timing.are_in_one_text(output, line) {
            return output > line;
        }
        self.newer.contains(&output.source) && !self.newer.contains(&line.source)
    }
}

pub(super) fn is_restart(command: &CommandLine) -> bool {
    let first = command.operands.first().and_then(|operand| operand.split('/').next()).unwrap_or_default();
    (command.verb == "rollout" && first == "restart") || (command.verb == "delete" && Kind::parse(first) == Kind::Pod)
}

pub(super) fn is_change(origin: &Origin) -> bool {
    let typed = &origin.typed;
    if !typed.is_kubectl() {
        return Command::parse(&origin.command).is_mutating();
    }
    // The user may have typed an alias.
    command!("kubectl {verb} {first}", verb = typed.verb, first = typed.operands.first().map_or("", String::as_str)).is_mutating()
}

/// Without names, a command restarts all workloads of its kind or selector.
fn may_restart(command: &CommandLine, id: &ObjectRef) -> bool {
    let mut kind = None;
    let mut named = Vec::new();
    for operand in command.operands.iter().skip(usize::from(command.verb == "rollout")) {
        let (kind, name) = match (operand.split_once('/'), &kind) {
            (Some((own, name)), _) => (Kind::parse(own), name),
            (None, Some(kind)) => (Kind::clone(kind), operand.as_str()),
            (None, None) => {
                kind = Some(Kind::parse(operand));
                continue;
            }
        };
        named.push(ObjectRef { kind, namespace: id.namespace.clone(), name: name.to_owned() });
    }
    let is_own = |named: &ObjectRef| WorkloadId::of(named).is_same(WorkloadId::of(id)) || without_ordinal(&id.name) == Some(&named.name);
    may_be_same_namespace(command.option("namespace"), id.namespace.as_deref()) && (named.is_empty() || named.iter().any(is_own))
}
