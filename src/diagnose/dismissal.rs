//! Findings that the user has set aside, so that a known oddity does not hide the next fault.

use serde::{Deserialize, Serialize};

use crate::catalogue::entries::entry;
use crate::diagnose::finding::Finding;
use crate::model::object_ref::ObjectRef;

/// The user's request to set findings aside.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dismissal {
    /// The rule's id.
    pub rule: String,
    /// The object; `None` for all findings of the rule.
    pub subject: Option<ObjectRef>,
    /// The user's words; may be empty.
    pub reason: String,
}

impl Dismissal {
    /// Whether it is about that finding.
    pub fn covers(&self, finding: &Finding) -> bool {
        let is_alias = || entry(&finding.rule).is_some_and(|it| it.aliases().contains(&self.rule));
        (self.rule == finding.rule || is_alias()) && self.subject.as_ref().is_none_or(|it| *it == finding.subject)
    }
}

/// A finding that was set aside. It is in no incident or picture and explains nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Dismissed {
    /// What was found.
    pub finding: Finding,
    /// The request.
    pub by: Dismissal,
}
