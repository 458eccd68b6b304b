//! The texts of a picture, as values.

use porthole_base::i18n::Phrase;
use porthole_base::kind::Kind;
use porthole_base::time::Stamp;
use porthole_model::moment::MomentKind;
use porthole_model::part::{PartId, Section};
use porthole_model::topology::Quorum;
use serde::{Deserialize, Serialize};

use crate::edge_purpose::EdgePurpose;
use crate::request::Grouping;

/// The content of a caption. The painter puts it into words in the user's language.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Caption {
    /// A name from the text, in full.
    Name(String),
    /// A component's display name (product id).
    Product(String),
    /// A value as printed in the text (STATUS, an address, a version).
    Verbatim(String),
    /// Restarts, and seconds since the last.
    Restarts(u64, Option<i64>),
    /// STATUS and restarts of an unhealthy pod.
    StatusRestarts(String, u64),
    /// This many of this many are ready.
    ReadyOf(u32, u32),
    /// A titled area.
    Section(Section),
    /// Address, role and version of a node, in one line.
    NodeLine {
        /// INTERNAL-IP.
        ip: Option<String>,
        /// Roles, as printed.
        roles: String,
        /// Short version.
        version: Option<String>,
    },
    Quorum(Quorum),
    /// "expected here, not in the list".
    ExpectedAbsent,
    /// "in a namespace that was not pasted".
    NamespaceNotPasted,
    /// "placed by counting: one per node".
    PlacedByCounting,
    /// "load-balanced endpoint" or one address.
    EndpointKind {
        /// Whether it balances between several API servers.
        balanced: bool,
    },
    /// "refused": the connection fails.
    Refused,
    /// This many more are not drawn.
    More(u32),
    /// "only these namespaces were pasted"; empty if they are unknown.
    OnlyNamespaces(Vec<String>),
    /// "no list of these was pasted".
    NotPasted(Kind),
    /// The number of nodes, and how many are ready; `None` if unknown.
    NodesReady(u32, Option<u32>),
    /// Nodes without a known value for the grouping.
    NoValue(Grouping),
    /// This many of this many pods are ready.
    PodsReady(u32, u32),
    /// CPU requested by pods, in percent of the node's.
    CpuRequests(u32),
    /// Memory requested by pods, in percent of the node's.
    MemoryRequests(u32),
    /// The number of pods, and the node's limit.
    PodsOf(u32, u32),
    /// Something that happened.
    Happened(MomentKind),
    /// How often something happened; nothing for once.
    Times(u64),
    /// This many seconds before the end of the text; 0 is the end itself.
    Ago(i64),
    /// From this many seconds before the end to that many.
    Between(i64, i64),
    /// A time in UTC: a date, or a time of day.
    Clock(Stamp, Fineness),
    /// How to read the time axis.
    TimeAxis {
        /// Whether its sections have different scales.
        uneven: bool,
        /// Whether absolute times are known.
        clock: bool,
    },
    /// The first sign of an incident.
    FirstSign {
        /// The incident.
        headline: Phrase,
        /// Whether the text ends at the incident's line instead of beginning there.
        before: bool,
    },
    /// "the text does not name their namespace".
    NamespaceNotTold,
    /// The number of workloads.
    Workloads(u32),
    /// This many of this many runs are complete.
    Completed(u32, u32),
    /// "scaled to zero".
    ScaledToZero,
    /// Ports opened on every node.
    NodePort(String),
    /// The purpose and port of an edge.
    Talks {
        what: EdgePurpose,
        /// The port; empty if it is unknown and there is no documented default.
        port: String,
        /// Whether it comes from the text; otherwise it is the default.
        is_configured: bool,
    },
    /// A text in both languages.
    Words(Phrase),
    /// The ports of an application, such as `80, 443`.
    Port(String),
    /// The purpose of an arrow of the application map.
    Reference {
        /// What the text declares or shows.
        words: Phrase,
        /// The part whose explanation has the proof.
        proof: Option<Box<PartId>>,
    },
    /// What a known component does, in a few words, by its id.
    Component(String),
    /// "Service inferred from its name".
    JoinedByName,
}

impl Caption {
    /// Whether it says that all pods are ready.
    pub fn is_full_count(&self) -> bool {
        matches!(self, Self::ReadyOf(ready, all) | Self::PodsReady(ready, all) if ready == all)
    }

    /// The percentage of a detail that is drawn as a bar, on a line of its own.
    pub fn bar_percent(&self) -> Option<u32> {
        if let Self::CpuRequests(percent) | Self::MemoryRequests(percent) = self { Some(*percent) } else { None }
    }
}

/// The format of a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Fineness {
    /// `2025-11-20`.
    Day,
    /// `03:21`.
    Minute,
    /// `03:21:30`.
    Second,
}
