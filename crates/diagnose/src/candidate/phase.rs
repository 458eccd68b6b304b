//! What fails for the object of a candidate. A cause explains only what fails in the same phase.

use porthole_base::pod_status::PodState;
use porthole_catalogue::probe::Probe;
use porthole_catalogue::schema::Speaker;
use porthole_model::identity::runs_pods;
use porthole_model::query::pods::{pod_reason, pod_status};

use self::Phase::{Configure, Create, Expose, Mount, Pull, Ready, Run, Sandbox, Schedule, Stop};
use crate::prelude::{Candidate, Depth, Input, Kind, Pod, Site};
use crate::read::Message;

/// A step in the life of a pod. For a node or Service, `Ready` is its readiness or its endpoints; for a claim, `Mount` is its binding.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Phase {
    Create,
    Schedule,
    Mount,
    Sandbox,
    Pull,
    Configure,
    Run,
    Ready,
    /// A Service or Ingress gets its address.
    Expose,
    /// A pod is evicted or deleted.
    Stop,
}

/// For a failure whose phase the text does not show.
const ANY: &[Phase] = &[Create, Schedule, Mount, Sandbox, Pull, Configure, Run, Ready, Expose, Stop];

impl Candidate {
    /// The phases in which its object may be failing. Empty if it describes a risk or a setting, and stops nothing.
    pub(crate) fn phases(&self, input: &Input<'_>) -> &'static [Phase] {
        if let Some(rule) = self.rule.filter(|rule| !rule.phases.is_empty()) {
            return rule.phases;
        }
        let is_observed = self.reading.is_some() || self.depth <= Depth::Failure;
        let lead = self.lead(input);
        match (&self.subject.kind, self.site()) {
            (Kind::Service, [Site::Service, ..]) => &[Ready],
            (Kind::Service, _) if is_observed => lead.and_then(of_message).unwrap_or(&[Expose]),
            (Kind::PersistentVolumeClaim, _) => &[Mount],
            (kind, _) if !runs_pods(kind) => {
                if is_observed {
                    ANY
                } else {
                    &[]
                }
            }
            (_, [Site::Scheduler, _]) if !is_observed => &[Schedule],
            (_, [Site::Pod, ..]) if !is_observed => &[Run],
            _ if let Some(phases) = lead.and_then(of_message) => phases,
            _ if is_observed || self.is_symptom() || lead.is_some() => input.pods.get(&self.subject).map_or(ANY, of_state),
            _ => &[],
        }
    }
}

/// Source of the reasons: kubernetes/kubernetes, `pkg/kubelet/events/event.go`.
pub(crate) fn of_message(message: &Message<'_>) -> Option<&'static [Phase]> {
    if message.speaker == Some(Speaker::Pod) {
        return Some(&[Run]);
    }
    Some(match message.statement.reason? {
        "FailedCreate" => &[Create],
        "FailedScheduling" | "Unschedulable" => &[Schedule],
        "FailedMount" | "FailedMapVolume" | "FailedAttachVolume" => &[Mount],
        "FailedCreatePodSandBox" | "NetworkNotReady" => &[Sandbox],
        "Unhealthy" if Probe::that_failed(message.statement.text) == Some(Probe::Readiness) => &[Ready],
        "Unhealthy" => &[Run],
        "Evicted" | "FailedKillPod" => &[Stop],
        _ => return None,
    })
}

fn of_state(pod: &Pod) -> &'static [Phase] {
    match pod.state() {
        PodState::Pending if pod.node.is_none() => &[Schedule],
        PodState::Creating if pod_reason(pod) == "ContainerCreating" => &[Mount, Sandbox, Pull],
        PodState::CannotConfigure => &[Configure],
        state if state.has_run() => &[Run],
        state if state == PodState::Terminating || pod_reason(pod) == "Evicted" => &[Stop],
        PodState::CannotPull => &[Pull],
        _ if pod_status(pod).starts_with("Init:") => &[Mount, Sandbox, Pull, Run],
        _ => ANY,
    }
}
