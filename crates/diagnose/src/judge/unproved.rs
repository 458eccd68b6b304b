//! What the user chose to give, and what shows neither a fault nor health. The all-clear must account for it.

use porthole_catalogue::chain::Chain;
use porthole_catalogue::entry::Harm;
use porthole_model::unjudged::UnjudgedKind;

use crate::families::wiring::described;
use crate::judge::Ranked;
use crate::judge::all_clear::Doubt;
use crate::prelude::*;
use crate::read::standing::requests::{is_present, serving};
use crate::read::standing::{Resolution, Standing};
use crate::read::{Message, Record};
use crate::texts::judge_unproved as texts;

/// In a log that nobody chose, fewer refused requests may be those of a scanner.
const MIN_COLLECTED_REQUESTS: usize = 20;
/// A browser alone requests one or two missing icons.
const MIN_CHOSEN_REQUESTS: usize = 3;

/// The last output, text or file that no format reads. `is_rest_well` says that there is no other doubt.
pub(super) fn unjudged(cluster: &Cluster, is_rest_well: bool) -> Option<Doubt> {
    let last = cluster.observations.unjudged.last()?;
    let what = match &last.kind {
        UnjudgedKind::Output(program) => say!(output_of, program),
        UnjudgedKind::Text => say!(part_of_text),
        // A doubt about one of its lines says more.
        UnjudgedKind::Log if !is_rest_well => return None,
        UnjudgedKind::Log => say!(log_without_success),
        UnjudgedKind::File => say!(skipped_file),
    };
    let has_ready_pod = || cluster.pods.values().any(|pod| cluster.is_serving(pod) == Some(true));
    let words = match is_rest_well {
        true if has_ready_pod() => say!(pods_ready_but, what),
        true => say!(rest_well_but, what),
        false => say!(cannot_judge, what),
    };
    Some(Doubt::Unjudged(last.lines.clone(), words))
}

/// A log in which no request succeeds, whatever its status, or that has only warnings and errors.
pub(super) fn log_without_success(ranked: &Ranked<'_, '_>) -> Option<Doubt> {
    let input = ranked.input;
    if !ranked.dismissed.is_empty() {
        return None;
    }
    for (pod, log) in serving(input).filter(|(_, log)| log.failed_run == log.total) {
        let Some(last) = log.last.filter(|last| !ranked.outdated.requests.contains(&last.line)) else { continue };
        let least = if input.provenance.is_collected(last.line) { MIN_COLLECTED_REQUESTS } else { MIN_CHOSEN_REQUESTS };
        if log.total >= least && is_present(input, log, &last, false) {
            return Some(Doubt::Requests(say!(no_request_succeeded, object = described(pod), status = last.status)));
        }
    }
    let pod = input.messages.iter().find(|message| fills_chosen_log(input, message))?.statement.object.as_ref()?;
    Some(Doubt::Object(pod.clone(), say!(no_work, object = described(pod))))
}

fn fills_chosen_log(cluster: &Cluster, message: &Message<'_>) -> bool {
    let Record::Log(fact) = message.record else { return false };
    let is_recent = matches!(message.standing, Standing::Recurring | Standing::Resolved(Resolution::Isolated));
    let is_chosen = message.origin.is_some_and(|origin| !origin.collected && !origin.previous_run && origin.typed.verb == "logs");
    let is_harmless = message.chain.as_ref().map(Chain::harm) == Some(Harm::None);
    let work = || cluster.log_around(fact.last_span).and_then(|log| cluster.observations.activity.get(&log.span));
    is_recent && is_chosen && !is_harmless && work().is_none_or(|activity| activity.lines == 0)
}
