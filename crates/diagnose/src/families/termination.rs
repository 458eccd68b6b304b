//! How containers exited: the meaning of an exit code, and the fix for the last log lines.

use porthole_base::strings::truncate;
use porthole_model::log_fact::LogFact;
use porthole_model::pod::Container;

use crate::prelude::*;
use crate::texts::families_termination as texts;
use crate::wording::entry_fix::fix;

/// The meaning of an exit code, and the fix.
pub(crate) struct Meaning {
    /// What causes this exit code.
    pub why: Wording,
    /// What to do.
    pub fix: Wording,
}

/// The meaning of an exit code. Sources: POSIX for 126 and 127; signal(7) for 128 + signal; containerd internal/cri/server for 128 (could
/// not start) and 255 (lost), and pkg/oom/v2 for `OOMKilled`, which cgroup v2 also reports if the node ran out of memory.
pub(crate) fn exit_code_meaning(code: i64) -> Meaning {
    let (why, fix) = match code {
        0 => (say!(why_container_exited), say!(fix_run_one)),
        126 => (say!(why_command_exists), say!(fix_correct_permissions)),
        127 => (say!(why_command_not), say!(fix_check_command)),
        128 => (say!(why_runtime_could), say!(fix_check_message)),
        132 => (say!(why_process_hit), say!(fix_set_virtual)),
        134 => (say!(why_process_aborted), say!(fix_check_log_abort)),
        137 => (say!(why_container_killed), say!(fix_check_killing_pod)),
        139 => (say!(why_process_crashed), say!(why_roll_back)),
        130 | 143 => (say!(why_container_stopped), say!(fix_check_killing_see)),
        255 => (say!(why_process_exited), say!(why_reason_unknown)),
        2 => (say!(why_often_indicates), say!(fix_check_log_failed)),
        _ => (say!(why_usually_indicates), say!(fix_check_log_failed)),
    };
    Meaning { why, fix }
}

/// The meaning of a container's last exit. A reason that the kubelet states comes before the code.
pub(crate) fn exit_meaning(container: &Container, code: i64) -> Meaning {
    match placeholder_reason(container) {
        Some("RestartingAllContainers") => Meaning { why: say!(why_restarted_together), fix: say!(fix_find_first_exit) },
        Some(_) => Meaning { why: say!(why_container_lost), fix: say!(fix_check_node_events) },
        None => exit_code_meaning(code),
    }
}

/// Whether the kubelet has made up the exit code, because it removed or lost the container.
pub(crate) fn has_placeholder_code(container: &Container) -> bool {
    placeholder_reason(container).is_some()
}

/// Source: kubernetes/kubernetes, `convertToAPIContainerStatuses` in `pkg/kubelet/kubelet_pods.go`.
fn placeholder_reason(container: &Container) -> Option<&str> {
    let mut reasons = container.reason.iter().chain(&container.last_reason).map(|reason| reason.value.as_str());
    reasons.find(|reason| matches!(*reason, "RestartingAllContainers" | "ContainerStatusUnknown"))
}

/// Whether a container was last killed for memory.
pub(crate) fn out_of_memory(it: &Container) -> bool {
    let is = |reason: &Option<porthole_base::span::Seen<String>>| reason.as_ref().is_some_and(|it| it.value == "OOMKilled");
    is(&it.reason) || is(&it.last_reason)
}

/// Whether a container has just failed or waits for its next start.
pub(crate) fn failing(pod: &Pod) -> bool {
    pod.state().is_crashing()
}

/// The fix for what a program logs before it exits.
pub(crate) fn fix_for_log(cluster: &Cluster, log: &LogFact) -> Wording {
    // A grant needs its own finding, which checks the account.
    let meaning = log.meaning_in(cluster).filter(|it| !it.entry.has_tag(Tag::Grants));
    meaning.map(|it| fix(&it, &|slot| it.slot(slot).map(Wording::Value))).filter(|it| !it.is_empty()).unwrap_or_else(|| say!(fix_fix_error))
}

/// Whether two findings share an object.
pub(crate) fn share_object(cause: &Candidate, effect: &Candidate) -> bool {
    let (few, many) = if cause.also.len() < effect.also.len() { (cause, effect) } else { (effect, cause) };
    few.objects().any(|id| many.is_about(id))
}

/// A text cut to fit into a sentence.
pub(crate) fn shorten_message(text: &str) -> String {
    truncate(text, 180)
}
