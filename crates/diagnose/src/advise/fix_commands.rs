//! Says how to make the change that a fix needs: through the owner of the object, or else with the exact command.

use porthole_model::identity::whole_of;

use crate::advise::change::point_at_change;
use crate::advise::failing_path::FailingPath;
use crate::advise::owner::Owner;
use crate::advise::rollback::rollback;
use crate::candidate::FixCommands;
use crate::prelude::*;
use crate::result::edit::patch::target;
use crate::texts::advise_fix_commands as texts;

/// `root` is the root cause of an incident. An effect needs no change of its own.
pub(super) fn add(input: &Input<'_>, root: &mut Candidate, path: &FailingPath<'_>) {
    let is_sure = root.confidence > Confidence::Possible;
    let change = if is_sure && root.fix_commands.is_none() { of_edits(input, root) } else { root.fix_commands.clone() };
    let mut advice = None;
    if let Some(change) = change {
        let owner = owner(input, &change.object);
        if matches!(owner, Some(Owner::Operator(..))) {
            root.evidence.clear_edits();
        }
        advice = owner.map(|owner| owner.how_to_change(&change.object)).or_else(|| how_to_run(input, &change));
    }
    if advice.is_none() && is_sure {
        let is_open = !root.is_settled && root.reading.is_some() && root.evidence.edits().is_empty();
        advice = how_to_roll_back(input, root, path).or_else(|| point_at_change(input, root, path).filter(|_| is_open));
    }
    if let Some(advice) = advice.or_else(|| operator_of_setting(input, root)) {
        root.fix = root.fix.then(&advice);
    }
}

/// A fix that names a setting of a pod without a command must not lead to a direct change either, if an operator would undo it.
fn operator_of_setting(input: &Input<'_>, root: &Candidate) -> Option<Wording> {
    if !root.is_alarm() || root.reading.is_some() || !root.is_specific_cause() || root.subject.kind != Kind::Pod {
        return None;
    }
    let object = whole_of(input, &root.subject);
    owner(input, &object).filter(|owner| matches!(owner, Owner::Operator(..))).map(|owner| owner.how_to_change(&object))
}

/// A pod is only ever deleted, which its owner expects. A manifest is the source itself.
fn owner<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Option<Owner<'a>> {
    Owner::of(cluster, cluster.graph.spec(id).filter(|spec| spec.id.kind != Kind::Pod && spec.form != Form::Manifest)?)
}

fn how_to_roll_back(input: &Input<'_>, root: &Candidate, path: &FailingPath<'_>) -> Option<Wording> {
    let (change, what_it_reverts) = rollback(input, root, path)?;
    let how = owner(input, &change.object).map(|owner| owner.how_to_roll_back(&change.object)).or_else(|| how_to_run(input, &change))?;
    Some(what_it_reverts.then(&how))
}

fn how_to_run(cluster: &Cluster, change: &FixCommands) -> Option<Wording> {
    let line = cluster.graph.spec(&change.object).map(|spec| spec.span);
    let origin = line.and_then(|line| cluster.provenance.origin(line));
    if change.commands.is_empty() || !change.commands.iter().all(Command::is_safe_to_suggest) {
        return None;
    }
    let run = Wording::Change(change.commands.clone());
    Some(match origin.and_then(|origin| origin.typed.ssh_host.as_ref()) {
        Some(host) => run.then(&say!(run_on_host, host)),
        None if !cluster.client.knows_cluster => run.then(&say!(fill_in_context)),
        None => run,
    })
}

/// The object that the edits of a candidate change: one of its own, or a ConfigMap that its workload reads.
fn of_edits(input: &Input<'_>, candidate: &Candidate) -> Option<FixCommands> {
    let (graph, (edit, further)) = (&input.graph, candidate.evidence.edits().split_first()?);
    let workload = graph.workload_of(input, &candidate.subject);
    let configuration = workload
        .into_iter()
        .flat_map(|it| graph.references_from(&it.id))
        .flat_map(|it| it.targets.iter())
        .filter(|it| it.kind == Kind::ConfigMap);
    let mut holders = candidate.objects().chain(configuration).filter_map(|id| graph.spec(id)).chain(workload);
    let holder = holders.find(|spec| edit.is_in(spec))?;
    let commands = if further.is_empty() { commands(edit, holder, workload) } else { None };
    Some(FixCommands { object: holder.id.clone(), commands: commands.unwrap_or_default() })
}

fn commands(edit: &Edit, holder: &Spec, workload: Option<&Spec>) -> Option<Vec<Command>> {
    let mut commands = vec![edit.command(holder)?];
    if holder.id.kind == Kind::ConfigMap {
        // Variables are read when a container starts.
        let reader = workload.filter(|it| matches!(it.id.kind, Kind::Deployment | Kind::DaemonSet))?;
        commands.push(command!("kubectl rollout restart {target}{of}", target = target(reader), of = namespace_flag(&reader.id)));
    }
    Some(commands)
}
