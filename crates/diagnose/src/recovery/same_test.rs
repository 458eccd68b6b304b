//! Whether a change has touched the command or the probe that showed a pod's fault. It may only have switched the symptom off.

use porthole_model::identity::whole_of;
use porthole_model::provenance::Origin;
use porthole_model::query::pods::{pod_line, pod_status};
use porthole_model::spec::Node;

use crate::prelude::*;
use crate::recovery::changed::may_change;
use crate::recovery::proof::NewerOutputs;
use crate::recovery::restart::is_change;

/// The field of a probe in a spec, and its name in a description.
type Probe = (&'static str, &'static str);
const READINESS: Probe = ("readinessProbe", "Readiness");
const LIVENESS: Probe = ("livenessProbe", "Liveness");
const STARTUP: Probe = ("startupProbe", "Startup");

pub(super) fn has_changed_test(failed: &Pod, later: &NewerOutputs<'_>) -> bool {
    // The fault of a pod that was never started has nothing to do with either.
    let has_run = failed.has_restarted() || failed.state().has_run() || pod_status(failed) == "Running";
    if !has_run && failed.state() != PodState::CannotStart {
        return false;
    }
    let mut probes = vec![STARTUP];
    probes.extend((pod_status(failed) == "Running").then_some(READINESS));
    probes.extend(failed.has_restarted().then_some(LIVENESS));
    let workload = whole_of(later.then, &failed.id);
    let is_typed = |change: &Origin| change.start > pod_line(failed) && may_change(&change.typed, &workload) && names_test(change, &probes);
    later.now.provenance.origins.iter().any(is_typed)
        || later.pods(&failed.id).into_iter().any(|new| later.sighting(&new.id).is_some() && pods_differ(failed, new, &probes))
        || templates_differ(later, &workload, &probes)
}

/// Whether every change has only set a log level. That repairs nothing, and may hide the error.
pub(super) fn has_only_set_logging(later: &NewerOutputs<'_>) -> bool {
    let is_log_level = |setting: &String| {
        let key = setting.split('=').next().unwrap_or_default().to_ascii_lowercase();
        key.ends_with("_log") || (key.contains("log") && key.contains("level"))
    };
    let sets_only_level = |change: &Origin| {
        let mut settings = change.typed.operands.iter().filter(|word| word.contains('=')).peekable();
        change.typed.verb == "set" && settings.peek().is_some() && settings.all(is_log_level)
    };
    let mut changes = later.now.provenance.origins.iter().filter(|origin| is_change(origin)).peekable();
    changes.peek().is_some() && changes.all(sets_only_level)
}

/// Whether a patch names the command or one of these probes. A new value for an option leaves the program as it is.
fn names_test(change: &Origin, probes: &[Probe]) -> bool {
    let text = change.command.replace(['\\', ' '], "");
    let names = |field: &str| text.contains(&format!("/{field}")) || text.contains(&format!("\"{field}\""));
    let sets_option =
        ["\"value\":\"-", "\"value\":[\"-", "\"args\":[\"-"].iter().any(|start| text.contains(start)) && !text.contains("[\"-c\"");
    let sets_program = (names("command") || names("args")) && !sets_option;
    change.typed.verb == "patch" && (sets_program || probes.iter().any(|(field, _)| names(field)))
}

fn pods_differ(old: &Pod, new: &Pod, probes: &[Probe]) -> bool {
    // Without its image, a container is known only from a status or an event.
    old.containers.iter().filter(|before| before.image.is_some()).any(|before| {
        let Some(after) = new.containers.iter().find(|after| after.name == before.name && after.image.is_some()) else { return false };
        let [was, is] = [before, after].map(|container| program(container.command.iter().map(|word| word.value.as_str())));
        let is_other = |name: &str| before.probes.get(name).map(|probe| &probe.value) != after.probes.get(name).map(|probe| &probe.value);
        was != is || probes.iter().any(|(_, name)| is_other(name))
    })
}

fn templates_differ(later: &NewerOutputs<'_>, workload: &ObjectRef, probes: &[Probe]) -> bool {
    let Some((old, new)) = later.then.graph.spec(workload).zip(later.now.graph.spec(workload)) else { return false };
    let differ = |(before, after): (&Node, &Node)| {
        let [was, is] = [before, after].map(|container| {
            program(
                ["command", "args"].into_iter().filter_map(|field| container.get(field)).flat_map(Node::children).filter_map(Node::text),
            )
        });
        let is_other = |field: &str| match (before.get(field), after.get(field)) {
            (Some(was), Some(is)) => !was.has_values_of(is),
            (was, is) => was.is_some() != is.is_some(),
        };
        was != is || probes.iter().any(|(field, _)| is_other(field))
    };
    old.form == new.form && (later.has)(new.span) && old.containers().into_iter().zip(new.containers()).any(differ)
}

/// The words of a command that say what it runs: those before its first option, or all if it is a shell.
fn program<'a>(words: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let words: Vec<&str> = words.collect();
    let is_script = words.first().is_some_and(|first| matches!(first.rsplit('/').next(), Some("sh" | "bash" | "-c")));
    words.into_iter().take_while(|word| is_script || !word.starts_with('-')).collect()
}
