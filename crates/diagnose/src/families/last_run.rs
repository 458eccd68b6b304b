//! What the times of a container's last run show.

use porthole_base::span::Seen;
use porthole_base::time::Stamp;
use porthole_model::pod::{BACK_OFF_CAP_SECS, Container, Pod};
use porthole_model::probe::ProbeTiming;

use crate::families::termination::out_of_memory;

/// The default `terminationGracePeriodSeconds`.
const GRACE_SECS: i64 = 30;
/// Times are rounded to seconds, and the kubelet needs a moment to act.
const SLACK_SECS: i64 = 10;
/// The back-off doubles from 10 seconds, so a wait this long follows the third crash in a row.
const THIRD_BACK_OFF_SECS: i64 = 40;

/// The probe that can kill the container, if the last run ended with a signal's code or with 0 just when that probe can first have failed.
pub(crate) fn probe_in_time(it: &Container) -> Option<(&'static str, &Seen<String>)> {
    let (name, probe) = ["Startup", "Liveness"].into_iter().find_map(|name| Some((name, it.probes.get(name)?)))?;
    let timing = ProbeTiming::parse(&probe.value);
    let [delay, period, timeout, failures] = [timing.delay?, timing.period?, timing.timeout?, timing.failures?].map(i64::from);
    let grace = match it.exit_code.as_ref()?.value {
        0 | 143 => 0,
        137 if !out_of_memory(it) => GRACE_SECS,
        _ => return None,
    };
    let earliest = delay + period * (failures - 1) + grace;
    let latest = earliest + period + timeout.max(period) + SLACK_SECS;
    (earliest.max(SLACK_SECS)..=latest).contains(&it.last_run_secs()?).then_some((name, probe))
}

/// The kubelet's wait before the current run, if it is a back-off after repeated crashes and this run has not yet outlasted the last one.
/// The kubelet resets the back-off after a run of twice its longest wait.
pub(crate) fn back_off_secs(it: &Container, now: Stamp) -> Option<i64> {
    let (started, run) = (it.started.as_ref()?.value.0, it.last_run_secs()?);
    let wait = started - it.last_finished.as_ref()?.value.0;
    let is_back_off = (THIRD_BACK_OFF_SECS..=BACK_OFF_CAP_SECS + GRACE_SECS).contains(&wait) && run < 2 * BACK_OFF_CAP_SECS;
    (is_back_off && now.0 - started <= run + SLACK_SECS).then_some(wait)
}

/// Whether each crash-looping container of a pod exits with code 0, and has no probe that could have stopped it.
pub(crate) fn merely_finishes(pod: &Pod) -> bool {
    let is_looping = |container: &&Container| container.reason.as_ref().is_some_and(|reason| reason.value == "CrashLoopBackOff");
    let finishes = |container: &Container| {
        container.exit_code.as_ref().is_some_and(|code| code.value == 0)
            && container.last_reason.as_ref().is_some_and(|reason| reason.value == "Completed")
            && container.probes.keys().all(|name| name == "Readiness")
    };
    let mut looping = pod.containers.iter().filter(is_looping).peekable();
    looping.peek().is_some() && looping.all(finishes)
}
