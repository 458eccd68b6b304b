//! An event. Fields that the text does not show are empty.

use porthole_base::span::Span;
use porthole_base::time::Stamp;

use crate::object_ref::ObjectRef;

/// An event from a list, a description or an API object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Event {
    /// The object; `None` if the text shows only the event.
    pub object: Option<ObjectRef>,
    /// `Normal` or `Warning`.
    pub kind: String,
    /// Such as `Unhealthy`.
    pub reason: String,
    pub message: String,
    /// When it was last seen, if the text gives a time.
    pub last: Option<Stamp>,
    /// How many seconds before the output it was last seen.
    pub age_secs: Option<i64>,
    /// How many seconds before the output it was first seen.
    pub first_age_secs: Option<i64>,
    /// How often it occurred, if known.
    pub count: Option<u64>,
    /// The source: `kubelet`, `default-scheduler`.
    pub source: Option<String>,
    pub span: Span,
}
