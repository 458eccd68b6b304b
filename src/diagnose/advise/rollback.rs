//! Offers a rollback if the fault came with the current revision of a Deployment: what that revision changed appears in the evidence,
//! or only the previous revision works.

mod proof;

use std::collections::BTreeSet;

use crate::base::span::Seen;
use crate::base::strings::MASK;
use crate::diagnose::advise::change::{fails_only_in_new_pods, quoted_field};
use crate::diagnose::advise::rollback::proof::Migration;
use crate::diagnose::candidate::FixCommands;
use crate::diagnose::prelude::*;
use crate::diagnose::read::Message;
use crate::diagnose::texts::advise_rollback as texts;
use crate::model::rollout::template::{Difference, differences};
use crate::model::rollout::{MAX_AGE_SECS, revision_of};

/// Shorter words appear in a message by chance.
const MIN_WORD_LEN: usize = 3;

/// A scalar in a pod's spec, with the keys that lead to it.
type Leaf<'a> = (Vec<&'a str>, &'a Seen<String>);

/// The command, and the sentences that say what it reverts.
pub(super) fn rollback(input: &Input<'_>, root: &Candidate) -> Option<(FixCommands, Wording)> {
    let deployment = input.graph.workload_of(input, &root.subject).filter(|it| it.id.kind == Kind::Deployment && it.form == Form::Live)?;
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
    let before = leaves(input, &old.id);
    let known: BTreeSet<&str> = before.iter().flat_map(|(_, it)| words(&it.value)).collect();
    let messages: Vec<&Message<'_>> = root.messages.iter().filter_map(|at| input.message(*at)).collect();
    let is_said = |word: &str| word.len() >= MIN_WORD_LEN && messages.iter().any(|it| words(it.statement.text).any(|own| own == word));
    let is_new = |(path, field): &Leaf<'_>| !before.iter().any(|(old, it)| old == path && it.value == field.value);
    let is_blamed = |(path, field): &Leaf<'_>| {
        root.evidence
            .iter()
            .any(|it| it.span.source == field.span.source && it.span.start < field.span.end && field.span.start < it.span.end)
            || words(&field.value).any(|word| !known.contains(word) && !matches!(word, "true" | "false") && is_said(word))
            || path.last().is_some_and(|key| (key.contains(char::is_uppercase) || path.contains(&"resources")) && is_said(key))
            || path.iter().any(|it| it.ends_with("Probe")) && messages.iter().any(|it| it.statement.reason == Some("Unhealthy"))
    };
    let is_in_evidence = !before.is_empty() && leaves(input, &live.id).iter().any(|leaf| is_new(leaf) && is_blamed(leaf));
    if !is_in_evidence && !input.rollouts.of(&live.id).is_some_and(|rollout| fails_only_in_new_pods(input, root, rollout)) {
        return None;
    }
    let differences = differences(old, live);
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
    let has_masked_values = before.iter().any(|(_, field)| field.value.contains(MASK));
    let mut offer = if has_masked_values { say!(roll_back_masked, previous, fields) } else { say!(roll_back, previous, fields) };
    if migration == Migration::Possible {
        offer = say!(check_migration).then(&offer);
    }
    Some((FixCommands { object: deployment.id.clone(), commands: vec![command] }, offer))
}

/// The spec of a ReplicaSet has no template, so these come from the observed objects.
fn leaves<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Vec<Leaf<'a>> {
    let fields = cluster.others.get(id).into_iter().flat_map(|it| it.below("spec.template.spec"));
    fields.map(|(path, value)| (path.split('.').filter(|key| key.parse::<usize>().is_err()).collect(), value)).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_' | '.')).map(|it| it.trim_end_matches('.'))
}
