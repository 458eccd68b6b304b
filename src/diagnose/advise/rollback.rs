//! Offers a rollback if the fault came with the current revision of a Deployment: what that revision changed appears in the evidence.

use std::collections::BTreeSet;

use crate::base::span::Seen;
use crate::diagnose::advise::reverted::{Reverted, reverted};
use crate::diagnose::candidate::FixCommands;
use crate::diagnose::duration::duration;
use crate::diagnose::prelude::*;
use crate::diagnose::read::Message;
use crate::diagnose::texts::advise_rollback as texts;
use crate::model::spec::Node;

const REVISION: &str = "deployment.kubernetes.io/revision";
/// A revision that has been in place for longer has probably worked, and the one before it may be long obsolete.
const MAX_AGE_SECS: i64 = 86_400;
/// A revision that was replaced sooner may be a failed attempt.
const MIN_WORKING_SECS: i64 = 3_600;
/// Shorter words appear in a message by chance.
const MIN_WORD_LEN: usize = 3;

/// A scalar in a pod's spec, with the keys that lead to it.
type Leaf<'a> = (Vec<&'a str>, &'a Seen<String>);

/// The command, and the sentences that say what it reverts.
pub(super) fn rollback(input: &Input<'_>, root: &Candidate) -> Option<(FixCommands, Wording)> {
    let deployment = input.graph.workload_of(input, &root.subject).filter(|it| it.id.kind == Kind::Deployment && it.form == Form::Live)?;
    let mut revisions = revisions(input, deployment);
    let (current, set) = revisions.pop().filter(|(number, _)| Some(*number) == deployment.annotation(REVISION).and_then(Node::int))?;
    let (previous, old) = last_working(input, &revisions, set)?;
    let is_recent = input.others.get(&set.id).and_then(|it| input.age_of(it)).is_some_and(|age| age <= MAX_AGE_SECS);
    let is_current = |pod: &Pod| pod.owner.as_ref().is_some_and(|it| it.value.name == set.name());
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
    // A long value, such as a script, is more likely to contain a word by chance.
    let (path, _) = leaves(input, &deployment.id)
        .into_iter()
        .filter(|it| !before.is_empty() && is_new(it))
        .filter(is_blamed)
        .min_by_key(|(_, it)| it.value.len())?;
    let field = path.into_iter().find(|it| *it != "containers")?;
    let (name, of) = (deployment.name(), namespace_flag(&deployment.id));
    let command =
        command!("kubectl rollout undo deployment/{name}{of} --to-revision={previous}", name, of, previous = previous.to_string());
    let Reverted { fields, has_image, has_masked_values } = reverted(input.others.get(&old.id)?, input.others.get(&deployment.id)?);
    let mut sentences = say!(changed, current, field);
    if has_image {
        sentences = sentences.then(&say!(check_migration));
    }
    let fields = fields.join(", ");
    let offer = if has_masked_values { say!(roll_back_masked, previous, fields) } else { say!(roll_back, previous, fields) };
    Some((FixCommands { object: deployment.id.clone(), commands: vec![command] }, sentences.then(&offer)))
}

/// Which fields the current revision of a failing Deployment changed, if it is recent. This is a fact, and need not be the cause.
pub(super) fn last_change(cluster: &Cluster, root: &Candidate) -> Option<Wording> {
    let deployment = cluster.graph.workload_of(cluster, &root.subject).filter(|workload| workload.id.kind == Kind::Deployment)?;
    let [(_, old), (current, new)] = *revisions(cluster, deployment).last_chunk()?;
    let (old, new) = (cluster.others.get(&old.id)?, cluster.others.get(&new.id)?);
    // A rollback reuses an older ReplicaSet, whose age is not that of the change.
    let age = cluster.age_of(new).filter(|age| *age <= MAX_AGE_SECS && Some(*age) < cluster.age_of(old))?;
    let fields = reverted(old, new).fields.join(", ");
    let has_templates = [old, new].iter().all(|set| set.below("spec.template").next().is_some());
    (has_templates && !fields.is_empty()).then(|| say!(last_change, current, fields, age = duration(age)))
}

/// The earlier revision that still serves the most pods. If none does, the last one, unless it may have failed too.
fn last_working<'a>(cluster: &Cluster, earlier: &[(i64, &'a Spec)], current: &Spec) -> Option<(i64, &'a Spec)> {
    let replicas = |set: &Spec| cluster.others.get(&set.id).and_then(Other::replicas);
    let ready = |set: &Spec| replicas(set).map_or(0, |count| count.ready);
    // Of equal ones, this is the last.
    let &(revision, set) = earlier.iter().max_by_key(|(_, set)| ready(set))?;
    let age = |set: &Spec| cluster.age_of(cluster.others.get(&set.id)?);
    let has_lasted = earlier.len() == 1 || age(set).zip(age(current)).is_some_and(|(old, new)| old - new >= MIN_WORKING_SECS);
    let is_failing = replicas(set).is_some_and(|count| count.wanted > 0);
    (ready(set) > 0 || has_lasted && !is_failing).then_some((revision, set))
}

/// Each ReplicaSet of a Deployment, the oldest revision first.
fn revisions<'a>(cluster: &'a Cluster, deployment: &Spec) -> Vec<(i64, &'a Spec)> {
    let sets = cluster.graph.of_kind("ReplicaSet");
    let named = sets
        .iter()
        .skip(sets.partition_point(|it| it.name() < deployment.name()))
        .take_while(|it| it.name().starts_with(deployment.name()));
    let is_owned = |set: &&Spec| {
        set.namespace() == deployment.namespace()
            && set.root.select("metadata.ownerReferences.*.name").iter().any(|it| it.text() == Some(deployment.name()))
    };
    let mut all: Vec<(i64, &Spec)> = named.filter(is_owned).filter_map(|it| Some((it.annotation(REVISION)?.int()?, it))).collect();
    all.order_by_key(|(revision, _)| *revision);
    all
}

/// The spec of a ReplicaSet has no template, so these come from the observed objects.
fn leaves<'a>(cluster: &'a Cluster, id: &ObjectRef) -> Vec<Leaf<'a>> {
    let fields = cluster.others.get(id).into_iter().flat_map(|it| it.below("spec.template.spec"));
    fields.map(|(path, value)| (path.split('.').filter(|key| key.parse::<usize>().is_err()).collect(), value)).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_' | '.')).map(|it| it.trim_end_matches('.'))
}
