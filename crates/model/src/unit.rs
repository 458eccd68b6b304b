//! The systemd units of each host, and what their reports add up to.

use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_read::parse::unit_report::UnitReport;
pub use porthole_read::parse::unit_report::UnitState;

use crate::log_fact::LogFact;
use crate::timing::Timing;

/// From this many restarts on, a unit keeps crashing.
const MIN_RESTARTS: u32 = 3;
/// The states that `systemctl` shows. They describe the present, while the journal is history.
const PRESENT: [UnitState; 6] =
    [UnitState::Running, UnitState::JustStarted, UnitState::Activating, UnitState::AutoRestart, UnitState::Inactive, UnitState::Failed];
/// The ways in which a unit fails, the most specific first.
const FAILURES: [UnitState; 5] = [UnitState::OutOfMemory, UnitState::Watchdog, UnitState::TimedOut, UnitState::Killed, UnitState::Exited];
/// The lines of one failure are at most this far apart.
const FAILURE_LINES: u32 = 20;

/// One service on one host.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unit {
    /// Without `.service`.
    pub name: String,
    pub host: Option<String>,
    /// Sorted by place.
    reports: Vec<UnitReport>,
}

/// What a unit does now.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    Running,
    /// It has not finished starting.
    Starting,
    /// systemd keeps restarting it.
    Restarting,
    Failed,
    /// It was stopped, or never started.
    Stopped,
}

/// Groups reports by unit and host. A report without a host belongs to the only host that has such a unit.
pub(crate) fn units(mut reports: Vec<UnitReport>) -> Vec<Unit> {
    reports.order_by(|a, b| (&a.unit, &a.host, a.span, a.state).cmp(&(&b.unit, &b.host, b.span, b.state)));
    let mut units = Vec::new();
    for of_name in reports.chunk_by(|a, b| a.unit == b.unit) {
        let hosts = of_name.iter().filter_map(|it| it.host.as_deref());
        let has_one_host = hosts.clone().min() == hosts.max();
        for group in of_name.chunk_by(|a, b| has_one_host || a.host == b.host) {
            let Some(last) = group.last() else { continue };
            let mut reports = group.to_vec();
            reports.order_by_key(|it| it.span);
            units.push(Unit { name: last.unit.clone(), host: last.host.clone(), reports });
        }
    }
    units
}

impl Unit {
    /// The last line that reports a state.
    pub fn line(&self, state: UnitState) -> Option<Span> {
        self.reports.iter().rfind(|it| it.state == state).map(|it| it.span)
    }

    /// All lines about it.
    pub fn lines(&self) -> impl Iterator<Item = Span> + '_ {
        self.reports.iter().map(|it| it.span)
    }

    /// The last state that `systemctl` shows.
    pub fn status(&self) -> Option<(UnitState, Span)> {
        self.reports.iter().rfind(|it| PRESENT.contains(&it.state)).map(|it| (it.state, it.span))
    }

    /// How it last failed.
    pub fn failure(&self) -> Option<(UnitState, Span)> {
        let last = self.reports.iter().rfind(|it| FAILURES.contains(&it.state))?.span;
        let is_near = |line: &Span| line.source == last.source && line.line.saturating_add(FAILURE_LINES) >= last.line;
        FAILURES.iter().find_map(|state| Some((*state, self.line(*state).filter(is_near)?)))
    }

    /// What it does now, with the line that shows it; `None` if the text leaves that open.
    pub fn activity(&self) -> Option<(Activity, Span)> {
        let Some((state, line)) = self.status() else { return self.activity_in_journal() };
        let activity = match state {
            UnitState::AutoRestart => Activity::Restarting,
            UnitState::JustStarted | UnitState::Activating if self.keeps_restarting() => Activity::Restarting,
            UnitState::Activating => Activity::Starting,
            UnitState::Inactive => Activity::Stopped,
            UnitState::Failed => Activity::Failed,
            _ => Activity::Running,
        };
        Some((activity, line))
    }

    fn activity_in_journal(&self) -> Option<(Activity, Span)> {
        let [started, stopping, stopped, restarted] =
            [UnitState::Started, UnitState::Stopping, UnitState::Stopped, UnitState::Restarted].map(|state| self.line(state));
        let failure = self.failure();
        let failed = failure.map(|(_, line)| line);
        // Every automatic restart logs `Stopped`, too. Only a request logs `Stopping`.
        let was_asked =
            stopping > started.max(restarted) && failure.is_none_or(|(state, _)| state == UnitState::Exited || failed < stopping);
        if stopped > started && (was_asked || failed.max(restarted).is_none()) {
            return Some((Activity::Stopped, stopped?));
        }
        // A manual start may have fixed it. An automatic restart is not a recovery.
        if started > failed && restarted <= failed.max(stopping) {
            return None;
        }
        Some((
            if self.keeps_restarting() { Activity::Restarting } else { Activity::Failed },
            failed.or(restarted.filter(|_| self.keeps_restarting()))?,
        ))
    }

    fn keeps_restarting(&self) -> bool {
        self.reports.iter().any(|it| it.state == UnitState::Restarted && it.count >= MIN_RESTARTS)
    }

    /// Whether it may run on a host. An unknown host may be any.
    pub fn is_on(&self, host: Option<&str>) -> bool {
        let is_address = |name: &str| name.parse::<core::net::IpAddr>().is_ok();
        self.host
            .as_deref()
            .zip(host)
            .is_none_or(|(own, other)| own == other || !is_address(own) && own.split('.').next() == other.split('.').next())
    }

    /// Whether its own process wrote a log fact. `rke2` writes for `rke2-server`, and `dockerd` for `docker`.
    pub fn wrote(&self, fact: &LogFact) -> bool {
        let name = self.name.trim_start_matches("snap.");
        let is_own = |program: &str| {
            name.strip_prefix(program).is_some_and(|rest| matches!(rest, "" | "-server" | "-agent" | "controller" | "worker"))
                || program.strip_suffix('d') == Some(name)
        };
        fact.namespace.is_none() && self.is_on(fact.name.as_deref()) && fact.program.as_deref().is_some_and(is_own)
    }

    /// Whether a log fact is about an earlier run of a unit that is running now. Errors of the current run are not.
    pub fn has_outlived(&self, fact: &LogFact, timing: &Timing) -> bool {
        let Some((UnitState::Running, status)) = self.status() else { return false };
        let precedes = |line: Span| timing.follows(line, fact.last_span);
        if self.wrote(fact) {
            return fact.is_last_word() || self.line(UnitState::Started).is_some_and(precedes);
        }
        let is_named =
            || fact.message.split(' ').any(|word| word.trim_end_matches([':', '.']).strip_suffix(".service") == Some(self.name.as_str()));
        (fact.program.as_deref() == Some("systemd") || precedes(status)) && self.is_on(fact.name.as_deref()) && is_named()
    }
}
