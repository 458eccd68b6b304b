//! Says what has recently changed in a failing workload. That is a fact; it is called the cause only with evidence.

use crate::diagnose::duration::duration;
use crate::diagnose::prelude::*;
use crate::diagnose::read::standing::requests::Outage;
use crate::diagnose::texts::advise_change as texts;
use crate::model::identity::whole_of;
use crate::model::rollout::Rollout;
use crate::model::rollout::template::Difference;

/// Further fields are only counted.
const MAX_FIELDS: usize = 3;

pub(super) fn add(input: &Input<'_>, root: &mut Candidate) {
    let selected = input.graph.selected_workloads(input, &root.subject);
    let own =
        input.rollouts.of(&whole_of(input, &root.subject)).or_else(|| selected.iter().find_map(|workload| input.rollouts.of(&workload.id)));
    let at_onset = at_onset(input, root, own);
    if let Some(rollout) = own.filter(|own| at_onset.is_none_or(|other| other.workload != own.workload)) {
        root.why = root.why.then(&describe_rollout(rollout));
        if fails_only_in_new_pods(input, root, rollout) {
            root.why = root.why.then(&say!(previous_works));
        }
    }
    if let Some(rollout) = at_onset {
        root.why = root.why.then(&describe_rollout(rollout)).then(&say!(failures_began));
    }
}

/// A known cause, such as a full quota, can also stop only new pods, whatever has changed in them.
pub(super) fn fails_only_in_new_pods(input: &Input<'_>, root: &Candidate, rollout: &Rollout<'_>) -> bool {
    let has_started = matches!(root.phases(input), [Phase::Run | Phase::Ready, ..]);
    let is_unready = input.pods.get(&root.subject).is_some_and(|pod| pod.is_ready() == Some(false));
    rollout.only_previous_works && root.depth < Depth::Cause && has_started && is_unready
}

/// The rollout in the namespace after which requests began to fail, preferably that of the failing workload.
fn at_onset<'r, 'a>(input: &'r Input<'a>, root: &Candidate, own: Option<&'r Rollout<'a>>) -> Option<&'r Rollout<'a>> {
    if root.call.is_none() && root.quotes(input).all(|message| message.harm.is_none()) {
        return None;
    }
    let namespace = &root.subject.namespace;
    let onset = input.outages.iter().filter(|outage| outage.subject.namespace == *namespace).filter_map(Outage::onset).min()?;
    let near = input.rollouts.recent.iter().filter(|rollout| rollout.workload.namespace == *namespace && rollout.just_precedes(onset));
    own.filter(|rollout| rollout.just_precedes(onset)).or_else(|| near.max_by_key(|rollout| rollout.began))
}

/// One sentence with the workload, the age of the change and its values.
pub(crate) fn describe_rollout(rollout: &Rollout<'_>) -> Wording {
    let mut differences: Vec<&Difference<'_>> = rollout.differences.iter().collect();
    differences
        .order_by_key(|difference| (difference.field != "image", difference.field.starts_with("labels."), difference.container.is_empty()));
    let mut parts: Vec<Wording> = differences.into_iter().map(describe_difference).collect();
    parts.dedup();
    let more = parts.len().checked_sub(MAX_FIELDS).filter(|n| *n > 0).map(|n| say!(more_fields, n));
    let changes = parts.into_iter().take(MAX_FIELDS).chain(more).reduce(|first, next| say!(both, first, next)).unwrap_or_default();
    say!(changed, name = rollout.workload.name, age = duration(rollout.age_secs), revision = rollout.revision, changes)
}

fn describe_difference(difference: &Difference<'_>) -> Wording {
    let field =
        quoted_field(difference.field.split_once(".-").map_or(&difference.field, |(list, _)| difference.field.split_at(list.len() + 1).1));
    match (difference.values(), difference.field.strip_prefix("annotations.")) {
        (Some([Some(before), Some(after)]), _) => say!(replaced, field, before, after),
        (Some([None, Some(after)]), _) => say!(added, field, after),
        (Some([Some(before), None]), _) => say!(removed, field, before),
        _ if difference.is_restart() => say!(restarted),
        (_, Some(key)) if difference.is_checksum() => say!(configuration, field = quoted_field(key)),
        _ => say!(edited, field),
    }
}

pub(super) fn quoted_field(field: &str) -> String {
    format!("`{}`", field.replace(['`', ' '], "_"))
}
