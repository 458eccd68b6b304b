//! What the STATUS of a pod means. The reason of a container's state uses the same words.
//!
//! Source: kubernetes, `printPod` in `pkg/printers/internalversion`, and the errors of `pkg/kubelet/images` and `pkg/kubelet/kuberuntime`.

use self::PodState::{
    CannotConfigure, CannotPull, CannotStart, Completed, CrashLooping, Creating, Exited, HookFailed, Lost, Other, Pending, Rejected,
    Running, Stopped, Terminating,
};

/// The classes of STATUS, in the order of a pod's life.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodState {
    Pending,
    /// The kubelet has refused the pod.
    Rejected,
    /// Volumes, the sandbox, images or init containers are in progress.
    Creating,
    CannotPull,
    CannotConfigure,
    /// The runtime could not run the program, so there is no log.
    CannotStart,
    HookFailed,
    Running,
    /// A container has exited with an error, and may be restarted.
    Exited,
    CrashLooping,
    Completed,
    /// The pod has failed or was evicted, and is never restarted.
    Stopped,
    Terminating,
    /// Its node no longer reports it.
    Lost,
    /// The word is unknown or absent.
    Other,
}

/// Mounting volumes, setting up the network and pulling images takes a while.
pub const STARTING_SECS: i64 = 600;

const WORDS: [(PodState, &[&str]); 16] = [
    (Running, &["Running", "NotReady"]),
    (Completed, &["Completed", "Succeeded"]),
    (Pending, &["Pending", "SchedulingGated"]),
    (Rejected, &["UnexpectedAdmissionError", "NodeAffinity", "NodePorts", "AppArmor", "PodOSNotSupported", "SysctlForbidden"]),
    (Rejected, &["TopologyAffinityError", "SMTAlignmentError", "VolumeAttachmentLimitExceeded"]),
    (Creating, &["ContainerCreating", "PodInitializing"]),
    (CannotPull, &["ImagePullBackOff", "ErrImagePull", "ErrImageNeverPull", "InvalidImageName"]),
    (CannotPull, &["ImageInspectError", "RegistryUnavailable", "SignatureValidationFailed"]),
    (CannotConfigure, &["CreateContainerConfigError", "CreateContainerError", "PreCreateHookError"]),
    (CannotStart, &["RunContainerError", "StartError", "ContainerCannotRun"]),
    (HookFailed, &["PreStartHookError", "PostStartHookError"]),
    (Exited, &["Error", "OOMKilled"]),
    (CrashLooping, &["CrashLoopBackOff"]),
    (Stopped, &["Failed", "Evicted", "DeadlineExceeded", "Preempting", "ContainerStatusUnknown"]),
    (Stopped, &["Terminated", "NodeShutdown", "Shutdown"]),
    (Lost, &["Unknown", "NodeLost"]),
];
/// These words are followed by a value: `OutOfcpu`, `ExitCode:2`, `Terminating (lasts 3m)`.
const BEGINNINGS: [(PodState, &str); 4] = [(Rejected, "OutOf"), (Exited, "ExitCode:"), (Exited, "Signal:"), (Terminating, "Terminating")];

impl PodState {
    /// An init container's state counts as the pod's: `Init:Error` is `Exited`, and `Init:0/2` is `Creating`.
    pub fn of(status: &str) -> Self {
        let word = status.strip_prefix("Init:").unwrap_or(status);
        if let Some((state, _)) = WORDS.iter().find(|(_, words)| words.contains(&word)) {
            return *state;
        }
        if word.len() < status.len() && word.contains('/') {
            return Creating;
        }
        BEGINNINGS.iter().find(|(_, beginning)| word.starts_with(beginning)).map_or(Other, |(state, _)| *state)
    }

    /// Whether a container fails, as opposed to not being ready yet.
    pub const fn is_failing(self) -> bool {
        matches!(self, CannotPull | CannotConfigure | HookFailed) || self.is_crashing()
    }

    pub const fn is_crashing(self) -> bool {
        matches!(self, CannotStart | Exited | CrashLooping)
    }

    /// Whether the pod waits for its containers, without an error.
    pub const fn is_starting(self) -> bool {
        matches!(self, Pending | Creating)
    }

    /// Whether a container has yet to be created, with or without an error.
    pub const fn is_waiting(self) -> bool {
        matches!(self, Pending | Creating | CannotPull | CannotConfigure)
    }

    /// Whether its program runs or has just crashed.
    pub const fn has_run(self) -> bool {
        matches!(self, Running | Exited | CrashLooping)
    }

    /// Whether the pod has failed permanently.
    pub const fn is_final(self) -> bool {
        matches!(self, Rejected | Stopped)
    }
}

/// The phase that goes with a STATUS. Source: the kubelet's `getPhase`.
pub fn phase_of(status: &str, has_restarted: bool) -> &'static str {
    match PodState::of(status) {
        Rejected | Stopped => "Failed",
        _ if status.starts_with("Init:") => "Pending",
        Completed => "Succeeded",
        Exited if !has_restarted => "Failed",
        Lost => "Unknown",
        state if state.is_waiting() && !has_restarted => "Pending",
        _ => "Running",
    }
}

/// The words for a failing container that mean nothing else.
pub fn failure_words() -> impl Iterator<Item = &'static str> {
    WORDS.iter().filter(|(state, _)| state.is_failing()).flat_map(|(_, words)| words.iter().copied()).filter(|word| *word != "Error")
}
