//! The states of systemd units, as the parser reports them to a sink.

use porthole_base::span::Span;

/// A state of a unit, or an event in its life.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum UnitState {
    /// `active (running)`
    Running,
    /// Active or activating for a few seconds only.
    JustStarted,
    /// `activating`
    Activating,
    /// `activating (auto-restart)`
    AutoRestart,
    /// `inactive (dead)`
    Inactive,
    /// `failed`
    Failed,
    /// It does not start at boot.
    Disabled,
    /// It cannot be started.
    Masked,
    /// The journal reports a start.
    Started,
    /// The journal reports a request to stop it.
    Stopping,
    /// The journal reports that it has stopped.
    Stopped,
    /// systemd has scheduled a restart.
    Restarted,
    /// Its process exited with an error, or crashed.
    Exited,
    /// Its process got SIGKILL.
    Killed,
    /// systemd killed it after a timeout.
    TimedOut,
    /// systemd killed it because it missed its watchdog.
    Watchdog,
    /// It was killed for lack of memory.
    OutOfMemory,
}

/// The last line that reports one state of a unit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnitReport {
    /// Without `.service`.
    pub unit: String,
    pub host: Option<String>,
    pub state: UnitState,
    /// How often it was reported, or the restart counter.
    pub count: u32,
    pub span: Span,
}
