//! Whether a recurring error is background: it is much rarer than the requests that succeed at the same time.

use porthole_base::span::Span;
use porthole_model::traffic::{Answered, Flow, TREND, Traffic};

use crate::read::standing::ready::is_known_failure;
use crate::read::standing::requests::serving;
use crate::read::{Input, Message};

/// How many requests must have succeeded for each repetition of the error.
const SUCCESSES_PER_ERROR: u64 = 10;

/// The last successful requests, if the error is background.
pub(crate) fn successes_beside(input: &Input<'_>, error: &Message<'_>) -> Option<Vec<Span>> {
    let pod = error.statement.object.as_ref().filter(|_| error.harm.is_none() && !is_known_failure(error) && input.outages.is_empty())?;
    // Many programs log only their errors. In a log that nobody chose, the other pods of the application then show its work.
    let near = serving(input).filter(|(writer, _)| *writer == pod || (error.is_collected() && writer.namespace == pod.namespace));
    let logs: Vec<&Traffic> = near.map(|(_, log)| log).collect();
    let own = logs.iter().flat_map(|log| log.backends()).map(Flow::successes).sum();
    // A shared text keeps only the requests that are quoted.
    let successes = input.observations.remarks.sender_requests.map_or(own, |count| count.total.saturating_sub(count.server_errors));
    if (successes as u64) < error.statement.count.saturating_mul(SUCCESSES_PER_ERROR) {
        return None;
    }
    let mut ends = logs.iter().flat_map(|log| log.backends()).map(|backend| backend.last(TREND));
    let end = ends.find(|end| end.len() == TREND && !end.iter().any(Answered::has_failed))?;
    Some(end.iter().map(|request| request.line).collect())
}
