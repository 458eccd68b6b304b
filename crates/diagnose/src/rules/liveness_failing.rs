//! The kubelet kills a container because its liveness or startup probe fails.

use porthole_base::time::HOUR_SECS;
use porthole_catalogue::container_start::{Setback, container, setback};
use porthole_catalogue::probe::{Answer, Probe, answer};
use porthole_model::event::Event;
use porthole_model::pod::Container;
use porthole_model::query::pods::pod_status;
use porthole_model::query::workload::{Group, any_status, groups_by, groups_with};

use crate::families::probe_settings::misconfigured;
use crate::families::probes::{budget, explain_probe_answer, failed_probe, probe_fix};
use crate::families::service_log::{Duty, duty};
use crate::families::termination::{failing, out_of_memory};
use crate::prelude::*;
use crate::read::recency::{ended_ago, newest_event};
use crate::read::standing::is_old;
use crate::texts::rules_liveness_failing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …",
    depth: Depth::Failure,
    phases: &[Phase::Run],
    site: &[Site::Pod],
    check,
    ..Rule::DEFAULT
};

/// Failures of a probe until the kubelet kills the container. Source: the API's default of `failureThreshold`.
const THRESHOLD: u64 = 3;
/// This many failed checks are reported even if the container was not killed.
const MIN_FAILED_CHECKS: u64 = 10;

/// The event of the kill, or of many failed checks, and the failure before it.
fn killed<'a>(input: &Input<'_>, pod: &'a Pod) -> Option<(&'a Event, &'a Event)> {
    let failure = failed_probe(input, pod, "Liveness").or_else(|| failed_probe(input, pod, "Startup"))?;
    // Without that event: a program that often answers with an error status is killed, it does not exit by itself.
    let by_itself = |it: &Container| it.exit_code.as_ref().is_some_and(|code| !matches!(code.value, 137 | 143));
    let answers = matches!(answer(&failure.message), Some(Answer::Status(_))) && !pod.containers.iter().any(by_itself);
    let often = answers && failure.count.is_some_and(|it| it >= THRESHOLD);
    let is_kill = |it: &&Event| it.reason == "Killing" && Probe::that_killed(&it.message).is_some();
    let is_back_off = |it: &&Event| it.reason == "BackOff" && setback(&it.message) == Some(Setback::RestartBackOff);
    let back_off = || newest_event(input.events_of(pod).filter(is_back_off)).filter(|_| often);
    let is_liveness = Probe::that_failed(&failure.message) == Some(Probe::Liveness);
    let many = || Some(failure).filter(|it| is_liveness && it.count.is_some_and(|count| count >= MIN_FAILED_CHECKS));
    let kill = newest_event(input.events_of(pod).filter(is_kill)).or_else(back_off).or_else(many)?;
    let is_oom = pod.containers.iter().any(out_of_memory);
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    (!is_oom && !own && misconfigured(input, pod).is_none_or(|it| it.probe == "Readiness")).then_some((kill, failure))
}

/// The part of the control plane that an event has killed. Events that were copied without their pod still name the container.
fn killed_component<'a>(kill: &'a Event, failure: &Event) -> Option<&'a str> {
    let name = container(&kill.message)?;
    match duty(name)? {
        Duty::ApiServer | Duty::Scheduler | Duty::ControllerManager if name.starts_with("kube-") => Some(name),
        // Applications run etcd too, but only a static pod is probed on the node's loopback address.
        Duty::Etcd if failure.message.contains("//127.0.0.1:") => Some(name),
        _ => None,
    }
}

/// This many restarts, at a rate of more than one per hour, indicate a persistent fault.
const MIN_RESTARTS: u64 = 5;

/// For a pod without events: a container with a liveness probe that keeps being stopped by a signal, but not for lack of memory.
fn by_code<'a>(input: &Input<'_>, pod: &'a Pod) -> Option<&'a Container> {
    let hours = pod.age_secs.as_ref().map_or(0, |it| u64::try_from(it.value / HOUR_SECS).unwrap_or_default());
    let often = |it: &Container| it.restarts.as_ref().is_some_and(|restarts| restarts.value >= MIN_RESTARTS && restarts.value > hours);
    let signal = |it: &Container| it.exit_code.as_ref().is_some_and(|code| matches!(code.value, 137 | 143)) && !out_of_memory(it);
    let old = ended_ago(input, pod).is_some_and(is_old);
    let own = pod.component.as_ref().is_some_and(|it| it.role.is_core());
    let is_excluded = old || own || input.has_events(pod) || pod_status(pod) != "Running";
    pod.containers.iter().find(|it| often(it) && signal(it) && it.probes.contains_key("Liveness")).filter(|_| !is_excluded)
}

fn without_events(group: &Group<'_>, it: &Container) -> Option<Candidate> {
    let pod = group.first;
    let (name, of) = (pod.id.name.as_str(), namespace_flag(&pod.id));
    let (code, probe) = (it.exit_code.as_ref()?, it.probes.get("Liveness")?);
    let evidence = Proof::new(code.span, say!(note_stopped_signal))
        .and(porthole_model::query::pods::pod_line(pod), say!(note_restart_count))
        .and(probe.span, Wording::Empty);
    Some(
        Candidate::warning(say!(title_keeps_being, name, code = code.value))
            .possible()
            .about(&pod.id)
            .also(group.also())
            .why(say!(why_container_stopped))
            .fix(say!(fix_find_failing))
            .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_unhealthy_killing)))
            .proof(evidence),
    )
}

fn probe(input: &Input<'_>, pod: &Pod) -> &'static str {
    if failed_probe(input, pod, "Liveness").is_some() { "Liveness" } else { "Startup" }
}

/// Source of the wording: kubelet, `Container %s failed %s probe, will be restarted`.
fn check(input: &Input<'_>) -> Vec<Candidate> {
    let pods = input.noteworthy_pods().filter(|pod| killed(input, pod).is_some()).collect();
    let mut found: Vec<Candidate> = groups_with(pods, |pod| probe(input, pod)).iter().filter_map(|it| finding(input, it)).collect();
    let silent = input.noteworthy_pods().filter(|pod| killed(input, pod).is_none() && by_code(input, pod).is_some()).collect();
    found.extend(groups_by(silent, any_status).iter().filter_map(|group| without_events(group, by_code(input, group.first)?)));
    found
}

/// The probes of the control plane are generous, so the advice to relax them would be wrong.
fn of_component(pod: &Pod, name: &str, kill: &Event, failure: &Event) -> Candidate {
    Candidate::warning(say!(title_killed_liveness, name))
        .likely()
        .about(&pod.id)
        .why(say!(why_component))
        .fix(say!(fix_component))
        .run(command!("kubectl get --raw '/livez?verbose'").suggest(say!(shows_failing_check)))
        .proof(Proof::new(failure.span, say!(note_probe_failure)).and(kill.span, say!(note_kubelet_kills)))
}

fn finding(input: &Input<'_>, group: &Group<'_>) -> Option<Candidate> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let (kill, failure) = killed(input, pod)?;
    if let Some(component) = killed_component(kill, failure).filter(|_| pod.id.is_stand_in()) {
        return Some(of_component(pod, component, kill, failure));
    }
    let broken = group.pods().any(|pod| failing(pod) || pod.is_ready() == Some(false));
    let of = namespace_flag(&pod.id);
    let startup = probe(input, pod) == "Startup";
    let budget = budget(pod, probe(input, pod));
    let explanation = explain_probe_answer(&failure.message);
    let specific_fix = probe_fix(&failure.message);
    let time = match budget {
        Some(budget) => say!(why_after_each, budget),
        None => say!(why_application_may),
    };
    let mut evidence = crate::result::finding::Proof::new(failure.span, say!(note_probe_failure))
        .and(kill.span, say!(note_kubelet_kills))
        .and(porthole_model::query::pods::pod_line(pod), say!(note_restart_count));
    if let Some(shown) = pod.containers.iter().find_map(|it| it.probes.get(probe(input, pod))) {
        evidence = evidence.and(shown.span, Wording::Empty);
    }
    Some(
        Candidate::with_severity(
            if broken { Severity::Critical } else { Severity::Warning },
            if kill.span == failure.span {
                say!(title_keeps_failing, name)
            } else if startup {
                say!(title_killed_startup, name)
            } else {
                say!(title_killed_liveness, name)
            },
        )
        .confidence(if kill.reason == "Killing" { Confidence::Certain } else { Confidence::Likely })
        .about(&pod.id)
        .also(group.also())
        .why(if specific_fix.is_some() { explanation } else { explanation.then(&time) })
        .fix(if let Some(specific_fix) = specific_fix {
            specific_fix
        } else if startup {
            say!(fix_raise_startup)
        } else {
            say!(fix_add_startup)
        })
        .run(command!("kubectl describe pod{of} {name}", of, name).suggest(say!(shows_probe_settings)))
        .run(command!("kubectl logs{of} {name} --previous --tail=50", of, name).suggest(say!(shows_container_log)))
        .proof(evidence),
    )
}
