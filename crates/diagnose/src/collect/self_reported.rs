//! Faults that match no catalogue pattern but are evident from their form: a bad state, a fatal log line, a message that keeps repeating.
//! Their catalogue entries have no pattern.

use porthole_base::kind::Kind;
use porthole_base::strings::truncate;
use porthole_base::time::age;
use porthole_catalogue::chain::Chain;
use porthole_catalogue::entries::entry;
use porthole_catalogue::level::Level;
use porthole_catalogue::{Circumstances, Meaning, find};
use porthole_model::cluster::Cluster;
use porthole_model::statement::{Carrier, Statement};
use porthole_model::status::{Sign, State};

use crate::read::standing::{RECENT_SECS, Standing};
use crate::read::{Message, Record};

/// A younger object may still be starting.
const YOUNG_SECS: i64 = 300;
/// Longest message in a title.
const MAX_TITLE_CHARS: usize = 200;

/// Derives a meaning from the form of a message.
pub(super) fn chain(cluster: &Cluster, message: &Message<'_>) -> Option<Chain> {
    let statement = Some(&message.statement).filter(|it| it.is_loud() || it.state.is_some())?;
    let quote = |text: &str| ("said", truncate(text.trim_end_matches('.'), MAX_TITLE_CHARS));
    let (id, slots) = match statement.state {
        Some(state) => {
            let (id, (name, value), text) = own_state(cluster, statement, state)?;
            let said = match text {
                _ if text == value && text.contains(' ') => text.to_owned(),
                _ if text == value => [name, " is ", value].concat(),
                _ => [name, " is ", value, ": ", text].concat(),
            };
            // `STATUS: pending-upgrade`
            if let Some(known) = find(&[name, ": ", value].concat(), Circumstances::default()) {
                return Some(Chain::of(known));
            }
            (statement.is_loud().then_some(id)?, vec![quote(&said)])
        }
        None if statement.carrier == Carrier::Log && statement.level == Level::Fatal => ("program-gives-up", vec![quote(statement.text)]),
        None if matches!(message.record, Record::Log(_)) && message.standing != Standing::Recurring && !works_despite(cluster, message) => {
            let lasted = message.lasted_secs(cluster).filter(|secs| *secs >= RECENT_SECS / 2 && statement.count > 2)?;
            ("log-keeps-repeating", vec![quote(statement.text), ("duration", age(lasted))])
        }
        _ => return None,
    };
    Some(Chain::of(Meaning { entry: entry(id)?, slots }))
}

/// Whether a node's service in a bundle has started a pod since it began to repeat the error. Such a service is not waiting.
fn works_despite(cluster: &Cluster, message: &Message<'_>) -> bool {
    let Record::Log(fact) = message.record else { return false };
    if !message.is_collected() || message.standing != Standing::Unknown || !fact.is_of_node_service() {
        return false;
    }
    // Both times are in seconds before the end of the log.
    let began = cluster.observations.series(fact.span).and_then(|it| Some(it.silent_secs?.saturating_add(it.lasted_secs?)));
    let starts = cluster.logs.iter().filter(|it| it.signature == "pod-network-up" && it.span.source == fact.span.source);
    let own = starts.filter(|it| it.name == fact.name && it.program == fact.program);
    own.filter_map(|it| cluster.observations.series(it.span)?.silent_secs).any(|started| Some(started) < began)
}

/// The entry, the state and the message to report. All signs of a failing object get its most informative one, so that they merge.
fn own_state<'a>(
    cluster: &'a Cluster,
    statement: &Statement<'a>,
    state: (&'a str, &'a str),
) -> Option<(&'static str, (&'a str, &'a str), &'a str)> {
    let id = statement.object.as_ref()?;
    if id.kind == Kind::Node {
        // The node still works.
        let entry = if state.0 == "MaintenancePlanned" { "own-remark" } else { "own-state" };
        return (state.0 != "Ready").then_some((entry, state, statement.text));
    }
    let object = cluster.others.get(id).filter(|_| id.kind.is_custom())?;
    let status = object.status();
    // A description has no clock. There, a bare "not ready" beside a recent event shows a new object.
    let is_bare = status.signs.first().is_some_and(|sign| sign.text.eq_ignore_ascii_case("false"));
    let is_young = cluster
        .age_of(object)
        .map_or(is_bare && !object.is_structured() && !cluster.has_had_time(object, YOUNG_SECS), |age| age < YOUNG_SECS);
    if is_young && !status.signs.iter().any(Sign::names_failure) {
        return None;
    }
    let Some(sign) = status.signs.first().filter(|_| status.state == State::Bad) else {
        return Some(("own-remark", state, statement.text));
    };
    let is_release = id.kind.name().to_ascii_lowercase().starts_with("helm release");
    Some((if is_release { "helm-release-state" } else { "own-state" }, (sign.field, sign.value), sign.text))
}
