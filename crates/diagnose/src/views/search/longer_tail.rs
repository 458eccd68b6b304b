//! A tail that is full of stack traces shows too few errors and requests to judge them.

use porthole_model::log_fact::LogText;
use porthole_model::provenance::COLLECTOR_LOG_OPTIONS;

use crate::prelude::*;
use crate::texts::views_search as texts;

const LONG_TAIL_LINES: u32 = 2_000;
/// The errors of a log are stack traces if it has at least this many lines for each.
const MIN_TRACE_LINES: u64 = 10;

/// More of a log, if stack traces have left little room for anything else in its tail.
pub(super) fn longer_tail(cluster: &Cluster, log: &LogText) -> Option<Suggestion> {
    let tail: u32 = cluster.provenance.origin(log.span)?.typed.option("tail")?.parse().ok()?;
    let lines = log.span.last.saturating_sub(log.span.line) + 1;
    let name = log.name.as_deref().filter(|_| lines >= tail && tail < LONG_TAIL_LINES)?;
    let errors = cluster.logs_named(name).filter(|fact| fact.is_error() && log.contains_line(fact.last_span));
    let count: u64 = errors.map(|fact| fact.count).sum();
    let work = cluster.observations.activity.get(&log.span).map_or(0, |activity| activity.lines);
    if count == 0 || count.saturating_mul(MIN_TRACE_LINES) > u64::from(lines) || work > lines / 2 {
        return None;
    }
    let of = namespace_flag(&ObjectRef::pod(cluster.log_namespace(log), name));
    let options = Command::parse(&format!("--tail={LONG_TAIL_LINES} {COLLECTOR_LOG_OPTIONS}"));
    Some(command!("kubectl logs{of} {name} --all-containers --prefix {options}", of, name, options).suggest(say!(shows_longer_tail)))
}
