//! What happened when, if the text gives a time: events, restarts, terminated containers, conditions, logs.
//! Ages are converted to times, counted back from the latest time in the text, or from zero if there is none.

mod events;
mod nodes;
mod pods;

use porthole_base::kind::Kind;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_base::time::Stamp;
use serde::{Deserialize, Serialize};

use crate::cluster::Cluster;
use crate::log_fact::{Level, LogFact};
use crate::object_ref::ObjectRef;

/// What happened.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MomentKind {
    /// An event, by its reason.
    Event(String),
    /// The object was created.
    Created,
    /// Its deletion was requested.
    Deleted,
    /// A container restarted.
    Restarted,
    /// A container started; its name.
    Started(String),
    /// A container terminated: its name, and the reason or exit code.
    Ended(String, String),
    /// A condition changed: type and new status.
    Condition(String, String),
    /// Two outputs show different values of a field.
    Changed(String),
    /// Log lines with this meaning; empty for warnings and errors without a known one.
    Log(String),
    /// The last renewal of a node's lease.
    Renewed,
}

/// How serious it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Grade {
    /// Normal operation.
    Normal,
    /// Suspicious.
    Warning,
    /// Something was killed, failed, or stopped responding.
    Failure,
}

/// One or repeated occurrences of something that happened to an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Moment {
    /// When it was first seen.
    pub from: Stamp,
    /// When it was last seen.
    pub to: Stamp,
    pub what: MomentKind,
    pub grade: Grade,
    /// How often.
    pub count: u64,
    /// The original text.
    pub message: String,
    pub span: Span,
    /// Whether the moment only marks the start of a healthy state. Objects with no other moments are left out.
    pub(crate) still: bool,
}

impl Moment {
    /// A single occurrence.
    fn at(at: Stamp, what: MomentKind, grade: Grade, span: Span) -> Self {
        Self { from: at, to: at, what, grade, count: 1, message: String::new(), span, still: false }
    }

    /// The start of a healthy state.
    fn still(at: Stamp, what: MomentKind, span: Span) -> Self {
        Self { still: true, ..Self::at(at, what, Grade::Normal, span) }
    }
}

/// The time from which ages are counted back.
pub fn newest_time(cluster: &Cluster) -> Stamp {
    cluster.now.as_ref().map_or(Stamp(0), |now| now.value)
}

/// The history of one object, in order.
pub fn moments_of(cluster: &Cluster, id: &ObjectRef) -> Vec<Moment> {
    gather(cluster, Some(id)).into_iter().flat_map(|(_, moments)| moments).collect()
}

/// The history of every object that has more than the start of a healthy state.
pub fn all_moments(cluster: &Cluster) -> Vec<(ObjectRef, Vec<Moment>)> {
    gather(cluster, None)
}

/// Collects the history of all objects or of one.
struct Gathered<'a> {
    cluster: &'a Cluster,
    only: Option<&'a ObjectRef>,
    found: Vec<(ObjectRef, Moment)>,
}

impl Gathered<'_> {
    fn wants(&self, id: &ObjectRef) -> bool {
        self.only.is_none_or(|only| only == id)
    }

    fn ago(&self, secs: i64) -> Stamp {
        Stamp(newest_time(self.cluster).0.saturating_sub(secs))
    }

    fn add(&mut self, id: &ObjectRef, moment: Moment) {
        self.found.push((id.clone(), moment));
    }
}

fn gather(cluster: &Cluster, only: Option<&ObjectRef>) -> Vec<(ObjectRef, Vec<Moment>)> {
    let mut gathered = Gathered { cluster, only, found: Vec::new() };
    pods::pods(&mut gathered);
    nodes::nodes(&mut gathered);
    events::of_others(&mut gathered);
    logs(&mut gathered);
    changes(&mut gathered);
    let mut found = gathered.found;
    found.order();
    let mut all: Vec<(ObjectRef, Vec<Moment>)> = Vec::new();
    for (id, moment) in found {
        match all.last_mut().filter(|(last, _)| *last == id) {
            Some((_, moments)) => events::add_moment(moments, moment),
            None => all.push((id, vec![moment])),
        }
    }
    all.retain(|(_, moments)| only.is_some() || moments.iter().any(|it| !it.still));
    all
}

fn logs(gathered: &mut Gathered<'_>) {
    let cluster = gathered.cluster;
    for fact in &cluster.logs {
        let (Some(to), Some(name)) = (fact.last.or(fact.first), &fact.name) else { continue };
        let id = if cluster.nodes.contains_key(name) { ObjectRef::node(name) } else { ObjectRef::pod(fact.namespace.as_deref(), name) };
        if gathered.wants(&id) {
            let from = fact.first.unwrap_or(to).min(to);
            let what = MomentKind::Log(fact.signature.clone());
            let moment =
                Moment { from, count: fact.count, message: fact.message.clone(), ..Moment::at(to, what, of_level(fact), fact.span) };
            gathered.add(&id, moment);
        }
    }
}

fn of_level(fact: &LogFact) -> Grade {
    match fact.level {
        Level::Fatal => Grade::Failure,
        Level::Error | Level::Warning => Grade::Warning,
        _ if fact.signature.is_empty() => Grade::Normal,
        _ => Grade::Warning,
    }
}

/// A change between two outputs happened some time before the newer one, which is at the end of the text.
fn changes(gathered: &mut Gathered<'_>) {
    let cluster = gathered.cluster;
    for change in &cluster.changes {
        let dated = matches!(change.object.kind, Kind::Pod | Kind::Node);
        if dated && gathered.wants(&change.object) {
            let what = MomentKind::Changed(change.field.clone());
            let message = format!("{} → {}", change.from.value, change.to.value);
            let moment = Moment { message, ..Moment::at(newest_time(cluster), what, Grade::Warning, change.to.span) };
            gathered.add(&change.object, moment);
        }
    }
}
