//! The marks on advice that can do harm. A rule or an entry sets them, and `advise::safety` decides whether the advice is given.

pub(crate) use porthole_catalogue::schema::Needs;

use crate::wording::Wording;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Hazard {
    LastResort(LastResort),
    /// The fix grants a permission to this service account, or to an unknown one.
    Grant(Option<String>),
}

/// Advice that erases data, resets a node or forces a deletion. It is kept apart from the fix until the text proves what it needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct LastResort {
    pub advice: Wording,
    pub needs: Needs,
    /// The names of the programs that it is for, separated by spaces.
    pub component: &'static str,
    /// The distribution that it is for; empty if it is the same on all.
    pub distribution: &'static str,
}

impl LastResort {
    /// Advice for a component that is down.
    pub(crate) fn if_down(component: &'static str, advice: Wording) -> Self {
        Self { advice, needs: Needs::Down, component, distribution: "" }
    }

    /// Advice for pods on a node that has stopped reporting.
    pub(crate) fn if_node_lost(advice: Wording) -> Self {
        Self { advice, needs: Needs::NodeLost, component: "", distribution: "" }
    }

    /// Limits it to one distribution.
    pub(crate) fn on(self, distribution: &'static str) -> Self {
        Self { distribution, ..self }
    }
}
