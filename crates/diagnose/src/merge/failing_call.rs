//! Gives a candidate the edge on which its message says that a call fails.

use porthole_catalogue::schema::Speaker;

use crate::candidate::FailingCall;
use crate::prelude::*;
use crate::read::standing::calls::{service_in_slot, targets, unresolved_service};

pub(super) fn add(input: &Input<'_>, candidate: &mut Candidate) {
    let Some(message) = candidate.lead(input) else { return };
    if candidate.call.is_some() || candidate.reading.is_none() || message.speaker != Some(Speaker::Pod) {
        return;
    }
    // A headless Service has a DNS record only while it has ready pods.
    let headless = unresolved_service(input, message).filter(|service| service.is_headless()).map(|service| &service.id);
    let to = match headless.or_else(|| service_in_slot(input, message)) {
        Some(service) => vec![service.clone()],
        None if message.is_failed_call() => targets(input, message).into_iter().cloned().collect(),
        None => return,
    };
    candidate.call = message.statement.object.clone().map(|from| FailingCall { from, to });
}
