//! A systemd unit that the cluster needs is stopped, disabled or masked. Nothing restarts it.

use porthole_base::span::Span;
use porthole_model::unit::{Activity, Unit, UnitState};

use crate::families::log_findings::excerpt;
use crate::families::service_log::{Duty, OF_UNIT, duty, host_name, last_word, node_of, pods_hit, service_on, units_down};
use crate::prelude::*;
use crate::texts::rules_service_stopped as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "systemctl status kubelet; journalctl -u kubelet",
    depth: Depth::Cause,
    check,
    tags: &[Tag::NodeServiceDown],
    explains: OF_UNIT,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let stopped = units_down(input).filter(|(_, activity, _)| *activity == Activity::Stopped);
    stopped.map(|(unit, _, line)| finding(input, unit, line)).collect()
}

fn finding(input: &Input<'_>, unit: &Unit, line: Span) -> Candidate {
    let node = node_of(input, unit);
    let (service, name) = (service_on(&unit.name, &node), command!("{name}", name = unit.name));
    let (masked, disabled) = (unit.line(UnitState::Masked), unit.line(UnitState::Disabled));
    let (title, mut why, fix) = if masked.is_some() {
        (say!(stopped_masked, service), say!(why_masked_unit), say!(fix_find_out, name))
    } else if disabled.is_some() {
        (say!(stopped_disabled, service), say!(why_disabled_unit), say!(fix_start_enable, name))
    } else {
        (say!(stopped, service), say!(why_unit_not), say!(fix_run_systemctl, name))
    };
    why = why.then(&consequence(duty(&unit.name)));
    let mut proof = Proof::new(line, say!(note_not_running));
    if let Some(loaded) = masked.or(disabled) {
        proof = proof.and(loaded, say!(note_not_start));
    }
    if let Some(last) = last_word(input, unit) {
        let error = say!(why_earlier_run, error = excerpt(&last.message));
        why = why.then(&error);
        proof = proof.and(last.last_span, say!(note_last_error));
    }
    Candidate::with_severity(severity(input, unit), title)
        .confidence(if unit.status().is_some() { Confidence::Certain } else { Confidence::Likely })
        .about(&node)
        .also(pods_hit(input, unit))
        .why(why)
        .fix(fix)
        .run(command!("journalctl -u {name} -n 50 --no-pager", name).suggest_on(host_name(&node), say!(shows)))
        .proof(proof)
}

fn severity(cluster: &Cluster, unit: &Unit) -> Severity {
    let runs = |it: &Unit| it.name == unit.name && matches!(it.activity(), Some((Activity::Running, _)));
    match duty(&unit.name) {
        // Many services of a host are off on purpose.
        None => Severity::Info,
        Some(Duty::Support) => Severity::Warning,
        // Another replica takes over.
        Some(Duty::Scheduler | Duty::ControllerManager) if cluster.observations.units.iter().any(runs) => Severity::Warning,
        Some(_) => Severity::Critical,
    }
}

fn consequence(duty: Option<Duty>) -> Wording {
    match duty {
        Some(Duty::Kubelet | Duty::Distribution) => {
            say!(why_without_service)
        }
        Some(Duty::Runtime) => say!(why_without_container),
        Some(Duty::ApiServer) => say!(why_host_cannot),
        Some(Duty::Etcd) => {
            say!(why_api_server)
        }
        Some(Duty::Scheduler) => {
            say!(why_without_running_scheduler)
        }
        Some(Duty::ControllerManager) => say!(why_without_running_controller),
        Some(Duty::Proxy) => say!(why_node_service),
        Some(Duty::Support) | None => say!(why_matters_only),
    }
}
