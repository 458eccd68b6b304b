//! Failed probes, from events and definitions.

use porthole_model::event::Event;
use porthole_model::probe::ProbeTiming;

use crate::prelude::*;
use crate::read::recency::newest_event;
use crate::texts::families_probes as texts;

/// The newest event in which a probe of that name (`Readiness`, `Liveness`, `Startup`) failed.
pub(crate) fn failed_probe<'a>(input: &Input<'_>, pod: &'a Pod, probe: &str) -> Option<&'a Event> {
    newest_event(input.events_of(pod).filter(|it| it.reason == "Unhealthy" && it.message.starts_with(probe)))
}

/// What the answer to a probe says about the cause.
pub(crate) fn explain_probe_answer(message: &str) -> Wording {
    let code = message.split_once("statuscode: ").map(|(_, code)| code.trim());
    let has = |words: &[&str]| words.iter().any(|word| message.contains(word));
    match code {
        Some("404") => say!(why_probe_gets_application),
        Some("401" | "403") => say!(why_probe_gets_requires, code = code.unwrap_or_default()),
        Some("400") => say!(why_probe_gets_usually),
        Some(code) if code.starts_with('5') => say!(why_application_running, code),
        _ if has(&["connection refused", "failed to connect service"]) => say!(why_nothing_listening),
        _ if has(&["context deadline exceeded", "timeout", "Timeout", "timed out"]) => say!(why_probe_timed),
        _ if has(&["no route to host", "network is unreachable"]) => say!(why_node_no),
        _ => say!(why_event_shows),
    }
}

/// The fix for a probe failure that more time would not help: the probe got a response, or there is no route.
pub(crate) fn probe_fix(message: &str) -> Option<Wording> {
    let code = message.split_once("statuscode: ").map(|(_, code)| code.trim());
    Some(match code {
        Some("404") => say!(fix_correct_probe),
        Some("401" | "403") => say!(fix_use_path),
        Some("400") => say!(fix_set_scheme),
        Some(code) if code.starts_with('5') => say!(fix_find_failing),
        None if ["no route to host", "network is unreachable"].iter().any(|it| message.contains(it)) => {
            say!(fix_fix_pod)
        }
        _ => return None,
    })
}

/// Seconds that a probe gives a container before it is killed: delay + period × failures.
pub(crate) fn budget(pod: &Pod, probe: &str) -> Option<u64> {
    budget_of(&pod.containers.iter().find_map(|it| it.probes.get(probe))?.value)
}

/// Like `budget`, from the probe's definition: `http-get http://:8080/ delay=10s timeout=1s period=10s #success=1 #failure=3`.
pub fn budget_of(definition: &str) -> Option<u64> {
    let timing = ProbeTiming::parse(definition);
    u64::try_from(i64::from(timing.delay?) + i64::from(timing.period?) * i64::from(timing.failures?)).ok()
}
