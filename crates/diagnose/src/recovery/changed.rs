//! Withdraws the changes for objects that the user has changed since they were printed, and asks for the check instead.
//! A rollback could undo the repair.

use porthole_base::command_line::CommandLine;
use porthole_base::span::Span;
use porthole_model::identity::WorkloadId;
use porthole_model::provenance::Origin;
use porthole_model::spec::may_be_same_namespace;

use crate::prelude::*;
use crate::recovery::restart::{is_change, is_restart};
use crate::result::answer::State;
use crate::result::diagnosis::Diagnosis;
use crate::result::finding::Step;
use crate::result::fix::Fix;
use crate::texts::recovery_story as texts;

pub(crate) fn withdraw_outdated_changes(cluster: &Cluster, diagnosis: &mut Diagnosis) {
    let changes: Vec<&Origin> = cluster.provenance.origins.iter().filter(|origin| has_changed_objects(cluster, origin)).collect();
    if changes.is_empty() {
        return;
    }
    for incident in &mut diagnosis.incidents {
        let Some(root) = diagnosis.findings.get_mut(incident.root) else { continue };
        let last_proof = root.evidence.iter().map(|line| line.span).max().unwrap_or_default();
        let is_outdated = |command: &Command| command.is_mutating() && has_changed_target(cluster, &changes, command, last_proof);
        let is_current = |step: &Step| !is_outdated(step.parsed());
        incident.settle.retain(is_current);
        root.next.retain(is_current);
        let has_outdated_fix = incident.answer.fix.has_command(&is_outdated);
        if has_outdated_fix {
            root.fix = say!(changed_since).phrase();
            incident.answer.fix = Fix::of_advice(&root.fix);
            root.evidence.clear_edits();
        }
        // The pods that showed the fault are being replaced, so their logs are no next step.
        let is_edited = !incident.answer.check.open.is_empty()
            && changes.iter().any(|change| change.start > last_proof && edits(&change.typed, &root.subject));
        if has_outdated_fix || is_edited {
            incident.answer.state = State::AwaitsCheck;
        }
    }
}

fn has_changed_objects(cluster: &Cluster, origin: &Origin) -> bool {
    let typed = &origin.typed;
    let is_client = (typed.is_kubectl() && !typed.is_read()) || typed.program == "helm";
    let has_failed = || cluster.messages.iter().any(|error| error.span.has_line(origin.start));
    is_client && !typed.is_dry_run() && !is_restart(typed) && is_change(origin) && !has_failed()
}

/// Whether a command changes the workload of an object by its name.
fn edits(change: &CommandLine, id: &ObjectRef) -> bool {
    let Some(changed) = target(change).filter(|_| matches!(change.verb.as_str(), "rollout" | "set" | "patch" | "edit")) else {
        return false;
    };
    may_be_same_namespace(changed.namespace.as_deref(), id.namespace.as_deref())
        && WorkloadId::of(&changed).in_namespace(id.namespace.as_deref()).is_same(WorkloadId::of(id))
}

fn has_changed_target(cluster: &Cluster, changes: &[&Origin], command: &Command, last_proof: Span) -> bool {
    let Some(id) = target(&command.line()) else { return false };
    // A later row of a table does not show the fields that the command relies on.
    let printed = cluster.graph.spec(&id).filter(|spec| spec.is_complete()).map_or(last_proof, |spec| spec.span);
    changes.iter().any(|change| change.start > printed && may_change(&change.typed, &id))
}

/// The object in `rollout undo deploy/web`, `patch svc web` or `uncordon worker-1`.
fn target(command: &CommandLine) -> Option<ObjectRef> {
    let mut words = std::iter::once(&command.verb).chain(&command.operands).flat_map(|word| word.split('/'));
    let kind = words.find_map(|word| match word {
        "cordon" | "uncordon" | "drain" => Some(Kind::Node),
        _ => Some(Kind::parse(word)).filter(|kind| !matches!(kind, Kind::Other(_))),
    })?;
    Some(ObjectRef { kind, namespace: command.option("namespace").map(str::to_owned), name: words.next()?.to_owned() })
}

/// A manifest or a chart can hold any object but a node.
pub(super) fn may_change(change: &CommandLine, id: &ObjectRef) -> bool {
    if !may_be_same_namespace(change.option("namespace"), id.namespace.as_deref()) {
        return false;
    }
    if change.program == "helm" || ["filename", "kustomize", "selector", "all"].iter().any(|option| change.has(option)) {
        return id.kind != Kind::Node;
    }
    let is_named = change.operands.iter().any(|word| word.rsplit('/').next() == Some(&id.name));
    is_named && target(change).is_some_and(|first| first.kind == id.kind)
}
