//! Faults that match no catalogue pattern but are evident from their form: a bad state, a fatal log line, a message that keeps repeating.
//! Their catalogue entries have no pattern.

use crate::base::kind::Kind;
use crate::base::strings::truncate;
use crate::base::time::age;
use crate::catalogue::chain::Chain;
use crate::catalogue::entries::entry;
use crate::catalogue::level::Level;
use crate::catalogue::{Circumstances, Meaning, find};
use crate::diagnose::read::standing::{RECENT_SECS, Standing};
use crate::diagnose::read::{Message, Record};
use crate::model::cluster::Cluster;
use crate::model::statement::{Carrier, Statement};

/// A younger object may still be starting.
const YOUNG_SECS: i64 = 300;
/// Longest message in a title.
const MAX_TITLE_CHARS: usize = 200;

/// Conditions about an object as a whole.
const SUMMARY: &[&str] =
    &["Ready", "Available", "Healthy", "Synced", "Established", "Programmed", "Degraded", "Stalled", "Failed", "NotReady"];

/// Derives a meaning from the form of a message.
pub(super) fn chain(cluster: &Cluster, message: &Message<'_>) -> Option<Chain> {
    let statement = Some(&message.statement).filter(|it| it.is_loud())?;
    let quote = |text: &str| ("said", truncate(text.trim_end_matches('.'), MAX_TITLE_CHARS));
    let (id, slots) = match statement.state {
        Some((name, value)) if is_overall_state(cluster, statement, name) => {
            // `STATUS: pending-upgrade`
            if let Some(known) = find(&[name, ": ", value].concat(), Circumstances::default()) {
                return Some(Chain::of(known));
            }
            let why = if statement.text == value { String::new() } else { [": ", statement.text].concat() };
            let is_release = statement.object.as_ref().is_some_and(|id| id.kind.name().to_ascii_lowercase().starts_with("helm release"));
            (if is_release { "helm-release-state" } else { "own-state" }, vec![quote(&[name, " is ", value, &why].concat())])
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
    let began = cluster.provenance.series(fact.span).and_then(|it| Some(it.silent_secs?.saturating_add(it.lasted_secs?)));
    let starts = cluster.logs.iter().filter(|it| it.signature == "pod-network-up" && it.span.source == fact.span.source);
    let own = starts.filter(|it| it.name == fact.name && it.program == fact.program);
    own.filter_map(|it| cluster.provenance.series(it.span)?.silent_secs).any(|started| Some(started) < began)
}

/// Whether a condition or column is the overall state of a node, or of an object of an unknown kind that is old enough.
fn is_overall_state(cluster: &Cluster, it: &Statement<'_>, name: &str) -> bool {
    let Some(object) = &it.object else { return false };
    let young = cluster.others.get(object).and_then(|it| cluster.age_of(it)).is_some_and(|age| age < YOUNG_SECS);
    match object.kind {
        Kind::Node => name != "Ready",
        // Names of columns and fields look different from those of conditions.
        Kind::Other(_) => {
            !young && (SUMMARY.contains(&name) || !name.starts_with(char::is_uppercase) || !name.contains(char::is_lowercase))
        }
        _ => false,
    }
}
