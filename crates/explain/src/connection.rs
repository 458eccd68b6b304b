//! The answer to "Can it reach …?", as the inspector shows it.

use porthole_base::i18n::Phrase;
use porthole_base::span::Span;
use porthole_diagnose::reach::{Hop, Outcome, reach};
use porthole_model::cluster::Cluster;
use serde::{Deserialize, Serialize};

/// Whether one workload can connect to another.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Connection {
    /// The answer in one line, or why the question was not understood.
    pub title: Phrase,
    /// Whether the connection gets through; `None` if the text does not show it.
    pub passes: Option<bool>,
    /// In the order in which a connection passes them; empty if the question was not understood.
    pub checks: Vec<Check>,
    /// What the answer assumes because the text does not show it.
    pub assumptions: Vec<Phrase>,
}

/// One thing that a connection needs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Check {
    /// What is checked: "Service port".
    pub name: Phrase,
    /// The result; `None` if the text does not show it.
    pub passes: Option<bool>,
    /// The reason, as a sentence.
    pub reason: Phrase,
    /// The line that shows it.
    pub line: Option<Span>,
}

/// Follows a connection. Both ends are written as for [`reach`].
pub fn connection(cluster: &Cluster, from: &str, to: &str) -> Connection {
    let check = |hop: Hop| Check { name: hop.stage.label().phrase(), passes: passes(hop.outcome), reason: hop.what, line: hop.line };
    match reach(cluster, from, to.trim()) {
        Ok(it) => Connection {
            title: it.title,
            passes: passes(it.outcome),
            checks: it.hops.into_iter().map(check).collect(),
            assumptions: it.assumptions,
        },
        Err(title) => Connection { title, ..Connection::default() },
    }
}

fn passes(outcome: Outcome) -> Option<bool> {
    (outcome != Outcome::Unknown).then_some(outcome == Outcome::Passes)
}
