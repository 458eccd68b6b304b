//! What systemd reports about its units, in `systemctl` and in the journal. The vocabulary is closed.
//! Source: systemd, `src/basic/unit-def.c`, `src/core/service.c` and `src/core/job.c`.

use porthole_base::span::Span;

use crate::parse::format::{Context, Sink};
use crate::parse::unit_report::{UnitReport, UnitState};

/// Maximum number of reports in one output.
const MAX_REPORTS: usize = 200;
/// A service that keeps crashing is active for at most this long.
const JUST_STARTED_SECS: u32 = 15;

/// Phrases that show how a unit exited. The first match counts.
const ENDS: &[(&str, UnitState)] = &[
    ("oom-kill", UnitState::OutOfMemory),
    ("OOM killer", UnitState::OutOfMemory),
    ("Watchdog timeout", UnitState::Watchdog),
    ("watchdog timeout", UnitState::Watchdog),
    ("result 'watchdog'", UnitState::Watchdog),
    ("Result: watchdog", UnitState::Watchdog),
    ("timed out", UnitState::TimedOut),
    ("result 'timeout'", UnitState::TimedOut),
    ("Result: timeout", UnitState::TimedOut),
    ("a timeout was exceeded", UnitState::TimedOut),
    ("status=9/KILL", UnitState::Killed),
    ("signal=KILL", UnitState::Killed),
    ("code=dumped", UnitState::Exited),
    ("'exit-code'", UnitState::Exited),
    ("'core-dump'", UnitState::Exited),
    ("entered failed state", UnitState::Exited),
];

/// Before version 250, the lines `Started …` and `Stopped …` have only the description of a unit. This maps part of it to the unit.
const DESCRIPTIONS: &[(&str, &str)] = &[
    ("kubelet", "kubelet"),
    ("kubernetes node agent", "kubelet"),
    ("containerd container runtime", "containerd"),
    ("docker application container engine", "docker"),
    ("cri-o", "crio"),
    ("kubernetes api server", "kube-apiserver"),
    ("kubernetes scheduler", "kube-scheduler"),
    ("kubernetes controller manager", "kube-controller-manager"),
    ("kube-proxy", "kube-proxy"),
    ("etcd", "etcd"),
    ("lightweight kubernetes", "k3s"),
    ("engine v2 (server)", "rke2-server"),
    ("engine v2 (agent)", "rke2-agent"),
];

/// Collects the reports of one output.
#[derive(Debug, Default)]
pub(crate) struct UnitReader {
    /// The unit that was named last.
    current: String,
    /// The host of the last journal line.
    journal_host: String,
    reports: Vec<UnitReport>,
}

impl UnitReader {
    /// A reader for output that is known to come from a host.
    pub(crate) fn on_host(host: &str) -> Self {
        Self { journal_host: host.to_owned(), ..Self::default() }
    }

    /// Reads a line of `systemctl status`, or a row of `systemctl list-units`.
    pub(crate) fn status_line(&mut self, text: &str, span: Span) {
        let text = text.trim_start_matches(['●', '○', '×', '↻', '*', ' ', '\t']);
        let mut words = text.split_whitespace();
        let first = words.next().unwrap_or_default();
        if let Some(unit) = first.strip_suffix(".service") {
            unit.clone_into(&mut self.current);
            // `kubelet.service loaded activating auto-restart kubelet: …`
            if let (Some("loaded" | "masked"), Some(active), Some(detail)) = (words.next(), words.next(), words.next()) {
                self.note(active_state(&[active, " (", detail].concat()), span);
            }
            return;
        }
        match first {
            "Loaded:" if text.contains("masked") => self.note(Some(UnitState::Masked), span),
            "Loaded:" if text.contains("; disabled") => self.note(Some(UnitState::Disabled), span),
            // A unit that does not exist is shown as inactive.
            "Loaded:" if text.contains("not-found") => self.current.clear(),
            "Active:" => {
                self.note(active_state(text.trim_start_matches("Active:").trim_start()), span);
                self.note(end(text), span);
            }
            "Main" if text.contains("signal=KILL") => self.note(Some(UnitState::Killed), span),
            _ => {}
        }
    }

    /// Notes the state that `systemctl is-active` prints for a unit.
    pub(crate) fn state_of(&mut self, unit: &str, state: &str, span: Span) {
        unit.trim_end_matches(".service").clone_into(&mut self.current);
        self.note(active_state(state), span);
        self.note(end(state), span);
    }

    /// Reads a line of a journal. `text` is its message.
    pub(crate) fn journal_line(&mut self, host: &str, program: &str, text: &str, span: Span) {
        if host != self.journal_host {
            host.clone_into(&mut self.journal_host);
        }
        if program != "systemd" {
            return;
        }
        let named = text.split(' ').take(3).find_map(|word| word.trim_end_matches([':', '.']).strip_suffix(".service"));
        let Some((unit, state)) = named.map(str::to_owned).or_else(|| self.described(text)).zip(event(text)) else { return };
        self.current = unit;
        let counter = text.split_once("restart counter is at ").and_then(|(_, count)| count.trim_end_matches('.').parse().ok());
        self.add(Some(host.to_owned()), state, counter, span);
    }

    /// Emits the reports. Those of `systemctl` are about the host of the journal lines below them, else about that of the command.
    pub(crate) fn emit(self, context: &Context, sink: &mut dyn Sink) {
        let host = Some(self.journal_host).filter(|it| !it.is_empty()).or_else(|| context.typed.target_host().map(str::to_owned));
        for report in self.reports {
            sink.unit(UnitReport { host: report.host.or_else(|| host.clone()), ..report });
        }
    }

    /// The unit of a line such as `Stopped Kubernetes Kubelet.`
    fn described(&self, text: &str) -> Option<String> {
        let description = ["Started ", "Stopping ", "Stopped "].iter().find_map(|verb| text.strip_prefix(verb))?.to_ascii_lowercase();
        // Scopes and mounts have the names of programs in their paths.
        let is_service = !description.contains(['/', '@']) && !description.contains(".scope") && !description.contains("slice");
        let (_, unit) = DESCRIPTIONS.iter().find(|(words, _)| is_service && description.contains(words))?;
        Some(if self.current.starts_with(unit) { self.current.clone() } else { (*unit).to_owned() })
    }

    fn note(&mut self, state: Option<UnitState>, span: Span) {
        if let Some(state) = state.filter(|_| !self.current.is_empty()) {
            self.add(None, state, None, span);
        }
    }

    fn add(&mut self, host: Option<String>, state: UnitState, counter: Option<u32>, span: Span) {
        let is_full = self.reports.len() >= MAX_REPORTS;
        match self.reports.iter_mut().find(|it| it.state == state && it.unit == self.current && it.host == host) {
            Some(have) => (have.count, have.span) = (counter.unwrap_or(have.count.saturating_add(1)), span),
            None if is_full => {}
            None => self.reports.push(UnitReport { unit: self.current.clone(), host, state, count: counter.unwrap_or(1), span }),
        }
    }
}

/// The state in `active (running) since …; 3s ago`, or in its first word alone.
pub(crate) fn active_state(text: &str) -> Option<UnitState> {
    let age = text.rsplit_once("; ").and_then(|(_, age)| age.trim_end().strip_suffix("s ago"));
    let is_new = age.is_some_and(|it| it.ends_with('m') || it.parse::<u32>().is_ok_and(|secs| secs <= JUST_STARTED_SECS));
    match text.split(' ').next()? {
        "activating" if text.contains("(auto-restart") => Some(UnitState::AutoRestart),
        "active" | "activating" if is_new => Some(UnitState::JustStarted),
        "active" | "reloading" => Some(UnitState::Running),
        "activating" => Some(UnitState::Activating),
        "inactive" => Some(UnitState::Inactive),
        "failed" => Some(UnitState::Failed),
        _ => None,
    }
}

/// Whether a line of systemd says that the main process of a program's unit has exited with an error.
pub(crate) fn has_failed(program: &str, text: &str) -> bool {
    !program.is_empty()
        && text.trim_start_matches("snap.").starts_with(program.strip_suffix('d').unwrap_or(program))
        && text.contains("ain process exited, code=exited")
        && !text.contains("status=0")
}

/// How a unit exited abnormally. SIGTERM and status 0 are a normal stop.
fn end(text: &str) -> Option<UnitState> {
    let has_error = text.contains("code=exited") && !text.contains("status=0");
    ENDS.iter().find(|(words, _)| text.contains(words)).map(|(_, state)| *state).or(has_error.then_some(UnitState::Exited))
}

/// The event in a line that systemd writes to the journal.
fn event(text: &str) -> Option<UnitState> {
    match text.split(' ').next()? {
        "Started" => Some(UnitState::Started),
        "Stopping" => Some(UnitState::Stopping),
        "Stopped" => Some(UnitState::Stopped),
        _ if text.contains("Scheduled restart job") || text.contains("scheduling restart") => Some(UnitState::Restarted),
        _ if text.ends_with("Deactivated successfully.") || text.ends_with(": Succeeded.") => Some(UnitState::Stopped),
        _ => end(text),
    }
}
