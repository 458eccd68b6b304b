//! Findings that the user has set aside, so that a known oddity does not hide the next fault.

use porthole_catalogue::entries::entry;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::result::finding::Finding;

/// The user's request to dismiss findings.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dismissal {
    /// The rule's id.
    pub rule: String,
    /// The object; `None` for all findings of the rule.
    pub subject: Option<ObjectRef>,
    /// The reason that the user gave; may be empty.
    pub reason: String,
}

impl Dismissal {
    /// Whether this dismissal applies to `finding`.
    pub(crate) fn covers(&self, finding: &Finding) -> bool {
        self.applies_to(&finding.rule, &finding.subject)
    }

    pub(crate) fn applies_to(&self, id: &str, subject: &ObjectRef) -> bool {
        let is_alias = || entry(id).is_some_and(|it| it.aliases().contains(&self.rule));
        (self.rule == id || is_alias()) && self.subject.as_ref().is_none_or(|it| it == subject)
    }
}

/// A dismissed finding. It appears in no incident or picture and is never a cause.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dismissed {
    pub finding: Finding,
    /// The dismissal that matched.
    pub by: Dismissal,
}
