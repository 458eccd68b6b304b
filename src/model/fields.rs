//! Fields of objects without a type of their own, from any output.

use crate::base::kind::Kind;
use crate::base::span::{Seen, Span};
use crate::base::time::{Stamp, parse_age};
use crate::model::cluster::{Cluster, Other};

/// A condition of an object.
#[derive(Clone, Copy, Debug)]
pub struct ObjectCondition<'a> {
    /// `True`, `False` or `Unknown`.
    pub status: &'a str,
    /// The reason, a single word; empty if unknown.
    pub reason: &'a str,
    /// The message; empty if unknown.
    pub message: &'a str,
    pub span: Span,
}

/// The API server keeps events for an hour. Source: kube-apiserver, `--event-ttl`.
const EVENTS_KEPT_SECS: i64 = 3_600;

/// No object takes longer than this to start.
const LONG_SECS: i64 = 600;

impl Other {
    /// A field by the name that it has in any of the forms: a column, a `describe` key, an API path.
    pub fn field(&self, names: &[&str]) -> Option<&Seen<String>> {
        names.iter().find_map(|name| self.fields.get(*name))
    }

    /// The same as text; empty if unknown.
    pub fn field_text(&self, names: &[&str]) -> &str {
        self.field(names).map_or("", |it| it.value.as_str())
    }

    /// The number at the start of a field.
    pub fn field_number(&self, names: &[&str]) -> Option<u64> {
        self.field(names)?.value.trim().split([' ', '/']).next()?.parse().ok()
    }

    /// A condition by its type, from a description or an API object.
    pub fn condition(&self, kind: &str) -> Option<ObjectCondition<'_>> {
        if let Some(row) = self.fields.get(format!("Conditions.{kind}").as_str()) {
            let (status, reason) = row.value.split_once(' ').unwrap_or((&row.value, ""));
            let message = self.field_text(&[&format!("Conditions.{kind}.message")]);
            return Some(ObjectCondition { status, reason, message, span: row.span });
        }
        let at = (0..20).find(|at| self.field_text(&[&format!("status.conditions.{at}.type")]) == kind)?;
        let field = |key: &str| self.fields.get(format!("status.conditions.{at}.{key}").as_str());
        let word = |key: &str| field(key).map_or("", |it| it.value.as_str());
        let span = field("reason").or_else(|| field("status"))?.span;
        Some(ObjectCondition { status: word("status"), reason: word("reason"), message: word("message"), span })
    }

    /// Whether its description shows no events, although its controller writes one for every action.
    fn is_quiet(&self) -> bool {
        let writes_events = matches!(
            self.id.kind,
            Kind::Deployment
                | Kind::StatefulSet
                | Kind::DaemonSet
                | Kind::ReplicaSet
                | Kind::Job
                | Kind::CronJob
                | Kind::PersistentVolumeClaim
        );
        writes_events && self.field_text(&["Events"]) == "<none>"
    }
}

impl Cluster {
    /// The minimum age of an object in seconds; `None` if the text mentions no time after its creation.
    pub fn age_of(&self, it: &Other) -> Option<i64> {
        if let Some(cell) = it.fields.get("AGE") {
            return parse_age(&cell.value);
        }
        let created = it.field(&["metadata.creationTimestamp", "CreationTimestamp", "Start Time"]).and_then(|it| Stamp::parse(&it.value));
        created.and_then(|created| self.since(it, created)).max(it.is_quiet().then_some(EVENTS_KEPT_SECS))
    }

    /// Whether an object has had this many seconds to settle. A description or an API object alone does not show its age: then only
    /// a recent event shows that it is still changing. A manifest was never created.
    pub(crate) fn has_had_time(&self, it: &Other, secs: i64) -> bool {
        let is_manifest = it.fields.contains_key("metadata.name") && !it.fields.contains_key("metadata.creationTimestamp");
        match self.age_of(it) {
            Some(age) => age >= secs,
            None => !is_manifest && !self.events_about(&it.id).any(|event| event.age_secs.is_some_and(|age| age < secs)),
        }
    }

    /// How many seconds ago a time in an object was, at least; `None` if unknown. The latest time in the object itself
    /// can prove that this is long ago, but never that it is not.
    pub fn since(&self, it: &Other, at: Stamp) -> Option<i64> {
        let now = self.now.as_ref()?;
        let own = it.fields.values().any(|seen| seen.span == now.span);
        Some(now.value.0 - at.0).filter(|secs| *secs >= if own { LONG_SECS } else { 0 })
    }
}
