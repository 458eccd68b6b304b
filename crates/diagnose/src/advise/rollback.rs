//! Offers a rollback if the fault came with the current revision of a Deployment: what that revision changed appears in the evidence,
//! only the previous revision works, or requests began to fail with the rollout.

mod proof;

use std::collections::BTreeSet;

use porthole_base::strings::MASK;
use porthole_model::rollout::template::{Difference, Template, differences};
use porthole_model::rollout::{MAX_AGE_SECS, Rollout, revision_of, template_of};

use crate::advise::change::{blamed, fails_only_in_new_pods, quoted_field};
use crate::advise::failing_path::FailingPath;
use crate::advise::rollback::proof::Migration;
use crate::candidate::FixCommands;
use crate::prelude::*;
use crate::read::Message;
use crate::texts::advise_rollback as texts;

/// The command, and the sentences that say what it reverts.
pub(super) fn rollback(input: &Input<'_>, root: &Candidate, path: &FailingPath<'_>) -> Option<(FixCommands, Wording)> {
    let behind_service = || if let [_, only] = path.own.as_slice() { input.graph.spec(only) } else { None };
    let deployment = input
        .graph
        .workload_of(input, &root.subject)
        .or_else(behind_service)
        .filter(|it| it.id.kind == Kind::Deployment && it.form == Form::Live)?;
    let live = input.others.get(&deployment.id)?;
    let (&(_, set), earlier) =
        input.rollouts.revisions_of(&live.id).split_last().filter(|((number, _), _)| Some(*number) == revision_of(live))?;
    let (previous, old) = proof::last_working(input, live, earlier, set)?;
    let is_recent = input.age_of(set).is_some_and(|age| age <= MAX_AGE_SECS);
    let is_current = |pod: &Pod| pod.owner.as_ref().is_some_and(|it| it.value.name == set.id.name);
    let only_current_fails = root.objects().filter_map(|id| input.pods.get(id)).all(is_current);
    if !is_recent || !only_current_fails || deployment.root.is_true("spec.paused") {
        return None;
    }
    let before = template_of(input, old)?;
    // A rule quotes the Deployment, but only the masks of the revisions are numbered.
    let is_in_evidence = blamed(input, root, before, &differences(before, Template::of(deployment)?)).is_some();
    // A call can begin to fail at its other end.
    let has_broken_requests = |rollout: &Rollout<'_>| {
        path.onset.is_some_and(|onset| rollout.just_precedes(onset))
            && !rollout.has_never_run
            && !root.quotes(input).any(Message::is_failed_call)
    };
    let is_at_fault = |rollout: &Rollout<'_>| fails_only_in_new_pods(input, root, rollout) || has_broken_requests(rollout);
    if !is_in_evidence && !input.rollouts.of(&live.id).is_some_and(is_at_fault) {
        return None;
    }
    let differences = differences(before, template_of(input, set)?);
    // An annotation only restarts the pods. Unless a tool such as Helm reverts their configuration too, it stays as it is.
    let is_mere_restart =
        differences.iter().all(|difference| difference.is_restart() || difference.is_checksum() && deployment.delivered_by().is_none());
    let migration = proof::migration(input, deployment, set);
    if is_mere_restart || migration == Migration::Shown || proof::needs_deleted_object(input, old) {
        return None;
    }
    let (name, of) = (deployment.name(), namespace_flag(&deployment.id));
    let command =
        command!("kubectl rollout undo deployment/{name}{of} --to-revision={previous}", name, of, previous = previous.to_string());
    let settings: BTreeSet<String> = differences.iter().map(Difference::setting).collect();
    let fields = settings.iter().map(|setting| quoted_field(setting)).collect::<Vec<_>>().join(", ");
    let has_masked_values = before.values().any(|value| value.contains(MASK));
    let mut offer = if has_masked_values { say!(roll_back_masked, previous, fields) } else { say!(roll_back, previous, fields) };
    if migration == Migration::Possible {
        offer = say!(check_migration).then(&offer);
    }
    Some((FixCommands { object: deployment.id.clone(), commands: vec![command] }, offer))
}
