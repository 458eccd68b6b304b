//! Says what has recently been rolled out in a failing workload or along its failing path. That is a fact; it is called the cause only
//! with evidence.

use std::collections::BTreeSet;

use porthole_model::quantity::milli;
use porthole_model::rollout::template::{Difference, Template};
use porthole_model::rollout::{Rollout, template_of};

use crate::advise::failing_path::FailingPath;
use crate::prelude::*;
use crate::read::Message;
use crate::texts::advise_change as texts;
use crate::wording::duration::duration;

/// Further fields are only counted.
const MAX_FIELDS: usize = 3;
/// An older change of another workload is mentioned only if the failures began with it.
pub(super) const RECENT_CHANGE_SECS: i64 = 3_600;
/// Shorter words appear in a message by chance.
const MIN_WORD_LEN: usize = 3;

pub(super) fn add(input: &Input<'_>, root: &mut Candidate, path: &FailingPath<'_>) {
    // A revision that never ran cannot have failed a request.
    let can_matter = |rollout: &&Rollout<'_>| !(rollout.has_never_run && path.has_traffic);
    let is_at_onset = |rollout: &Rollout<'_>| path.onset.is_some_and(|onset| rollout.just_precedes(onset));
    let own = path.own.iter().find_map(|workload| input.rollouts.of(workload)).filter(can_matter);
    let of_callees = || path.callees.iter().filter_map(|workload| input.rollouts.of(workload));
    // Unless the current revision has served requests first, the fault may have begun with it.
    let may_be_at_onset = path.onset.is_none();
    let is_named = || point_at_change(input, root, path).is_some();
    if let Some(rollout) = own.filter(|rollout| is_at_onset(rollout) || may_be_at_onset || is_named()) {
        root.why = root.why.then(&describe_rollout(rollout));
        if is_at_onset(rollout) {
            root.why = root.why.then(&say!(failures_began));
            return;
        }
        if fails_only_in_new_pods(input, root, rollout) {
            root.why = root.why.then(&say!(previous_works));
        }
    }
    let of_callers = path.callers.iter().filter_map(|workload| input.rollouts.of(workload)).filter(|rollout| is_at_onset(rollout));
    let recent = of_callees()
        .filter(|rollout| is_at_onset(rollout) || path.onset.is_none() && rollout.age_secs <= RECENT_CHANGE_SECS)
        .chain(of_callers);
    let on_path = recent.filter(can_matter).max_by_key(|rollout| (is_at_onset(rollout), rollout.began));
    // The graph lacks a call whose address is in a Secret, so an error without a target may be about any neighbour.
    let names_target = |message: &Message<'_>| input.graph.named_in(input, message.statement.namespace, message.statement.text).is_some();
    let beside = || {
        let all =
            input.rollouts.recent.iter().filter(|rollout| rollout.workload.namespace == root.subject.namespace && is_at_onset(rollout));
        all.filter(can_matter).max_by_key(|rollout| rollout.began).filter(|_| !root.quotes(input).any(names_target))
    };
    if let Some(rollout) = on_path.or_else(|| path.onset.and_then(|_| beside())) {
        root.why = root.why.then(&describe_rollout(rollout));
        if is_at_onset(rollout) {
            root.why = root.why.then(&say!(failures_began));
        }
    }
}

/// Names the changed field that the evidence points at, where the text does not prove that a rollback is safe.
pub(super) fn point_at_change(input: &Input<'_>, root: &Candidate, path: &FailingPath<'_>) -> Option<Wording> {
    let rollout =
        path.own.iter().find_map(|workload| input.rollouts.of(workload)).filter(|rollout| rollout.age_secs <= RECENT_CHANGE_SECS)?;
    let is_compared = |number: i64| rollout.earlier.map_or(number < rollout.revision, |earlier| number == earlier);
    let (_, compared) = input.rollouts.revisions_of(&rollout.workload).iter().rfind(|(number, _)| is_compared(*number))?;
    let difference = blamed(input, root, template_of(input, compared)?, &rollout.differences)?;
    Some(say!(check_blamed, field = name_of(difference)))
}

/// The first difference that the evidence of a finding quotes or names. `old` is the template that had the values before.
pub(super) fn blamed<'d, 'a>(
    input: &Input<'_>,
    root: &Candidate,
    old: Template<'_>,
    differences: &'d [Difference<'a>],
) -> Option<&'d Difference<'a>> {
    let known: BTreeSet<&str> = old.values().flat_map(words).chain(["true", "false"]).collect();
    let messages: Vec<&Message<'_>> = root.quotes(input).collect();
    let is_said = |word: &str| word.len() >= MIN_WORD_LEN && messages.iter().any(|own| words(own.statement.text).any(|said| said == word));
    differences.iter().find(|difference| {
        let (field, key) = (&difference.field, difference.field.rsplit('.').next().unwrap_or_default());
        let is_quoted = difference.after.iter().any(|value| {
            let mut lines = root.evidence.iter().map(|line| line.span);
            lines.any(|line| line.source == value.span.source && line.start < value.span.end && value.span.start < line.end)
        });
        is_quoted
            || difference.after.iter().flat_map(|value| words(value.value)).any(|word| !known.contains(word) && is_said(word))
            || (key.contains(char::is_uppercase) || field.starts_with("resources.")) && is_said(key)
            || field.contains("Probe.") && messages.iter().any(|message| message.statement.reason == Some("Unhealthy"))
            || field.starts_with("nodeSelector.") && is_said("selector")
            || is_fatal_limit(input, root, difference)
            || is_unpulled_image(input, root, difference)
    })
}

fn is_unpulled_image(input: &Input<'_>, root: &Candidate, difference: &Difference<'_>) -> bool {
    let containers = input.pods.get(&root.subject).into_iter().flat_map(|pod| &pod.containers);
    let mut reasons = containers.filter(|own| own.name == difference.container).flat_map(|own| &own.reason);
    difference.field == "image" && reasons.any(|reason| PodState::of(&reason.value) == PodState::CannotPull)
}

/// Whether a container has been killed at a memory limit that is lower than before.
fn is_fatal_limit(input: &Input<'_>, root: &Candidate, difference: &Difference<'_>) -> bool {
    let Some([before, Some(after)]) = difference.values().filter(|_| difference.field == "resources.limits.memory") else { return false };
    let containers = input.pods.get(&root.subject).into_iter().flat_map(|pod| &pod.containers);
    let mut reasons = containers.filter(|own| own.name == difference.container).flat_map(|own| own.reason.iter().chain(&own.last_reason));
    before.is_none_or(|before| milli(after) < milli(before)) && reasons.any(|reason| reason.value == "OOMKilled")
}

pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '-' | '_' | '.')).map(|word| word.trim_end_matches('.'))
}

/// A known cause, such as a full quota, can also stop only new pods, whatever has changed in them.
pub(super) fn fails_only_in_new_pods(input: &Input<'_>, root: &Candidate, rollout: &Rollout<'_>) -> bool {
    let has_started = matches!(root.phases(input), [Phase::Run | Phase::Ready, ..]);
    let is_unready = input.pods.get(&root.subject).is_some_and(|pod| pod.is_ready() == Some(false));
    rollout.only_previous_works && root.depth < Depth::Cause && has_started && is_unready
}

/// One sentence with the workload, the age of the change and its values.
pub fn describe_rollout(rollout: &Rollout<'_>) -> Wording {
    let (name, revision) = (&rollout.workload.name, rollout.revision);
    let when = match rollout.age_secs {
        _ if rollout.is_age_unknown => say!(at, time = rollout.began.utc()),
        ..60 => say!(just_now),
        secs => say!(ago, age = duration(secs)),
    };
    let changes = list(&rollout.differences, describe_difference);
    match rollout.earlier {
        _ if changes.is_empty() => say!(changed_unseen, name, when, revision),
        Some(earlier) => say!(changed_since, name, when, revision, earlier, changes),
        None => say!(changed, name, when, revision, changes),
    }
}

/// The most telling differences as one clause.
pub(super) fn list(differences: &[Difference<'_>], describe: fn(&Difference<'_>) -> Wording) -> Wording {
    let added: Vec<&str> = differences.iter().filter_map(added_container).collect();
    let mut differences: Vec<&Difference<'_>> = differences.iter().filter(|difference| !added.contains(&difference.container)).collect();
    differences
        .order_by_key(|difference| (difference.field != "image", difference.field.starts_with("labels."), difference.container.is_empty()));
    let mut parts: Vec<Wording> = differences.into_iter().map(describe).collect();
    parts.dedup();
    let more = parts.len().checked_sub(MAX_FIELDS).filter(|n| *n > 0).map(|n| say!(more_fields, n));
    parts.into_iter().take(MAX_FIELDS).chain(more).reduce(|first, next| say!(both, first, next)).unwrap_or_default()
}

/// The name of the container that a difference adds. Its own fields need no mention.
fn added_container<'a>(difference: &Difference<'a>) -> Option<&'a str> {
    let is_list = matches!(difference.field.as_str(), "containers.name" | "initContainers.name");
    let [before, after] = difference.values().filter(|_| is_list)?;
    after.filter(|_| before.is_none())
}

/// An option is known by its name alone.
pub(super) fn name_of(difference: &Difference<'_>) -> String {
    quoted_field(difference.field.split_once(".-").map_or(&difference.field, |(list, _)| difference.field.split_at(list.len() + 1).1))
}

fn describe_difference(difference: &Difference<'_>) -> Wording {
    if let Some(name) = added_container(difference) {
        return if difference.field.starts_with("init") { say!(init_container_added, name) } else { say!(container_added, name) };
    }
    let field = name_of(difference);
    match (shown_values(difference), difference.field.strip_prefix("annotations.")) {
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

/// The API prints the mode of a file in decimal, but people write it in octal.
pub(super) fn shown_values(difference: &Difference<'_>) -> Option<[Option<String>; 2]> {
    let is_mode = difference.field.starts_with("volumes.") && matches!(difference.field.rsplit('.').next(), Some("defaultMode" | "mode"));
    let shown = |value: &str| match value.parse::<u32>() {
        Ok(mode) if is_mode && !value.starts_with('0') => format!("0{mode:o}"),
        _ => value.to_owned(),
    };
    Some(difference.values()?.map(|value| value.map(shown)))
}
