//! The kubelet, the container runtime or another service of a node exits, is killed or does not finish starting.

use porthole_base::span::Span;
use porthole_base::strings::truncate;
use porthole_model::log_fact::LogFact;
use porthole_model::unit::{Activity, Unit, UnitState};

use crate::families::log_findings::excerpt;
use crate::families::service_log::{Duty, OF_UNIT, duty, host_name, is_up, last_word, node_of, pods_hit, service_on, units_down};
use crate::prelude::*;
use crate::texts::rules_node_service_ends as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "systemctl status kubelet; journalctl -u kubelet",
    depth: Depth::State,
    restates: &["kubelet-ended", "systemd-oom-kill"],
    site: &[Site::Node],
    check,
    tags: &[Tag::NodeServiceDown],
    explains: OF_UNIT,
    ..Rule::DEFAULT
};

/// Longest error in a title.
const MAX_ERROR_CHARS: usize = 120;

/// The title, reason and fix of a finding, and the command that shows more with its purpose.
struct Words {
    title: Wording,
    why: Wording,
    fix: Wording,
    command: (Command, Wording),
}

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let failing = units_down(input).filter(|(_, activity, _)| *activity != Activity::Stopped);
    let mut found: Vec<Candidate> = failing.map(|(unit, activity, line)| of_unit(input, unit, activity, line)).collect();
    // Without a message from systemd, a program's last error shows that it exited.
    let mut nodes = Vec::new();
    for fact in input.logs().rev().filter(|it| !it.is_of_pod(input) && it.is_last_word()) {
        let Some(service) = fact.program.as_deref().filter(|it| is_service(it, fact)) else { continue };
        let node = fact.node(input);
        let has_state = input.observations.units.iter().any(|unit| unit.wrote(fact) && unit.activity().is_some());
        if has_state || nodes.contains(&node) || is_up(input, fact) {
            continue;
        }
        let words = exited(&service_on(service, &node), service, Activity::Failed, Some(fact));
        found.push(draft(Severity::Critical, words, &node).likely().proof(Proof::new(fact.last_span, last_error())));
        nodes.push(node);
    }
    found
}

/// Without a host name in the log, a component of the control plane is a pod.
fn is_service(program: &str, fact: &LogFact) -> bool {
    match duty(program) {
        Some(Duty::Kubelet | Duty::Distribution | Duty::Runtime) => true,
        Some(Duty::Etcd) => fact.name.as_deref().is_some_and(|host| !host.starts_with("etcd")),
        _ => false,
    }
}

fn of_unit(input: &Input<'_>, unit: &Unit, activity: Activity, line: Span) -> Candidate {
    let node = node_of(input, unit);
    let (service, name) = (service_on(&unit.name, &node), unit.name.as_str());
    let (failure, last) = (unit.failure(), last_word(input, unit));
    let state = || say!(reported_systemd);
    let killed = failure.and_then(|(how, line)| Some((killed(&service, name, how)?, Proof::new(line, state()))));
    let (words, proof) = killed.unwrap_or_else(|| {
        let proof = last.map_or_else(|| Proof::new(line, state()), |it| Proof::new(it.last_span, last_error()));
        (if activity == Activity::Starting { starting(&service, name) } else { exited(&service, name, activity, last) }, proof)
    });
    let others = [UnitState::Killed, UnitState::Exited, UnitState::Restarted].into_iter().filter_map(|it| unit.line(it));
    let proof = others.fold(proof.and(line, state()), |proof, line| proof.and(line, state()));
    let severity = if matches!(duty(&unit.name), None | Some(Duty::Support)) { Severity::Warning } else { Severity::Critical };
    draft(severity, words, &node).likely().also(pods_hit(input, unit)).proof(proof)
}

fn draft(severity: Severity, words: Words, node: &ObjectRef) -> Draft {
    let Words { title, why, fix, command: (command, purpose) } = words;
    Candidate::with_severity(severity, title).about(node).why(why).fix(fix).run(command.suggest_on(host_name(node), purpose))
}

fn last_error() -> Wording {
    say!(last_error)
}

fn last_lines(name: &str) -> (Command, Wording) {
    (command!("journalctl -u {name} -n 50 --no-pager", name), say!(service_doing_waiting))
}

/// The text for a service that did not exit by itself.
fn killed(service: &Wording, name: &str, how: UnitState) -> Option<Words> {
    let kernel_log = || {
        let command = command!("journalctl -k --no-pager -n 200 | grep -i -e oom -e 'killed process'");
        (command, say!(kernel_killed_used))
    };
    Some(match how {
        UnitState::TimedOut => Words {
            title: say!(title_timed_out, service),
            why: say!(why_service_did),
            fix: say!(fix_check_service),
            command: last_lines(name),
        },
        UnitState::Watchdog => Words {
            title: say!(title_hung_systemd, service),
            why: say!(why_service_missed),
            fix: say!(fix_check_host),
            command: last_lines(name),
        },
        UnitState::OutOfMemory => {
            Words { title: say!(title_ran_out, service), why: say!(why_host_ran), fix: say!(fix_set_memory), command: kernel_log() }
        }
        UnitState::Killed => Words {
            title: say!(title_killed_sigkill, service),
            why: say!(why_signal_came),
            fix: say!(fix_check_kernel),
            command: kernel_log(),
        },
        _ => return None,
    })
}

fn starting(service: &Wording, name: &str) -> Words {
    Words { title: say!(title_stuck_starting, service), why: say!(why_unit_still), fix: say!(fix_read_service), command: last_lines(name) }
}

fn exited(service: &Wording, name: &str, activity: Activity, last: Option<&LogFact>) -> Words {
    let (title, state) = if activity == Activity::Restarting {
        (say!(crash_looping, service), say!(why_systemd_restarts))
    } else {
        (say!(exited_error, service), say!(why_service_failed))
    };
    // An error that the catalogue knows has its own finding.
    let title = match last.filter(|it| it.meaning().is_none()) {
        Some(it) => say!(title_title_reason, title, reason = truncate(&it.message, MAX_ERROR_CHARS)),
        None => title,
    };
    let reason = last.map_or_else(|| say!(why_cause_service), |it| say!(why_last_error, error = excerpt(&it.message)));
    // It may only wait for another service.
    let waits =
        last.is_some_and(|it| ["connection refused", "i/o timeout", "deadline exceeded"].iter().any(|words| it.message.contains(words)));
    let fix = if waits { say!(fix_restore_unreachable) } else { say!(fix_fix_last) };
    let (command, _) = last_lines(name);
    let why = say!(why_state_reason, state, reason);
    Words { title, why, fix, command: (command, say!(line_shows_cause)) }
}
