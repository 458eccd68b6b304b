//! Log lines grouped by their meaning: a message repeated a thousand times is one fact.

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::time::Stamp;
use porthole_catalogue::code_name::{self, CodeName};
use porthole_catalogue::{Circumstances, Meaning, chain};
pub use porthole_read::parse::record::Level;
pub use porthole_read::parse::record::{DRAIN_DONE, ROLLOUT_DONE, WAIT_DONE};

use crate::cluster::Cluster;
use crate::object_ref::ObjectRef;

/// Services of a node, whose journal names the host.
const OF_NODE: &[&str] = &[
    "kubelet",
    "containerd",
    "crio",
    "dockerd",
    "cri-dockerd",
    "k3s",
    "rke2",
    "k0s",
    "kernel",
    "systemd",
    "kubelite",
    "microk8s.",
    "snap.microk8s.",
];

/// Programs that show a log of the host on which they run.
const LOCAL_READERS: &[&str] = &["journalctl", "systemctl", "tail", "head", "cat", "less", "grep", "dmesg"];

/// Lines of one log with the same meaning.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogFact {
    /// The id of their meaning; empty for warnings and errors without a known one.
    pub signature: String,
    /// The pod's namespace, if known.
    pub namespace: Option<String>,
    /// The pod; for a journal, the node.
    pub name: Option<String>,
    /// The container or program.
    pub program: Option<String>,
    /// The worst level of the lines.
    pub level: Level,
    /// How many lines.
    pub count: u64,
    /// The times of the first and last line, if known.
    pub first: Option<Stamp>,
    /// See `first`.
    pub last: Option<Stamp>,
    /// The message of the last line.
    pub message: String,
    /// The first line.
    pub span: Span,
    /// The last line.
    pub last_span: Span,
}

/// A log, even if none of its lines has a meaning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogText {
    /// The pod's namespace, if its command or file states it.
    pub namespace: Option<String>,
    /// The pod; for a journal, the node.
    pub name: Option<String>,
    /// The container or program.
    pub program: Option<String>,
    /// The times of its first and last line, as written; empty if it has none.
    pub(crate) times: (String, String),
    /// All of its lines.
    pub span: Span,
}

impl LogText {
    /// Whether it starts after the other has ended.
    pub fn follows(&self, other: &Self) -> bool {
        let (began, ended) = (self.times.0.as_str(), other.times.1.as_str());
        // Times of the same format sort as text.
        !began.is_empty() && began.len() == ended.len() && began >= ended
    }

    /// Whether it contains a line.
    pub fn contains_line(&self, line: Span) -> bool {
        self.span.source == line.source && (self.span.start..self.span.end.max(self.span.start + 1)).contains(&line.start)
    }
}

impl LogFact {
    /// Whether it is the error that a dump has in place of a log.
    pub fn replaces_log(&self) -> bool {
        self.message.starts_with("Request log error: ")
    }

    /// The workload whose rollout this line reports as finished.
    pub fn rolled_out(&self) -> Option<ObjectRef> {
        let (kind, name) = self.program.as_deref().zip(self.name.clone()).filter(|_| self.signature == ROLLOUT_DONE)?;
        Some(ObjectRef { kind: Kind::parse(&kind.replace(' ', "")), namespace: self.namespace.clone(), name })
    }

    /// Whether its lines are logged as errors.
    pub fn is_error(&self) -> bool {
        matches!(self.level, Level::Error | Level::Fatal)
    }

    /// Whether a program gives the reason for its exit. Source: kubernetes, `component-base/cli/run.go`: `"command failed" err="…"`.
    pub fn is_last_word(&self) -> bool {
        self.level == Level::Fatal || ["failed to run Kubelet", "\"command failed\""].iter().any(|words| self.message.contains(words))
    }

    /// Whether a service of a node wrote it.
    pub fn is_of_node_service(&self) -> bool {
        self.namespace.is_none() && self.program.as_deref().is_some_and(|program| OF_NODE.iter().any(|own| program.starts_with(own)))
    }

    /// The node of the service that wrote it: by host name, else the only node, else the host on which its log was read; the cluster if
    /// none is known.
    pub fn node(&self, cluster: &Cluster) -> ObjectRef {
        let Some(name) = &self.name else {
            let only = cluster.nodes.keys().next().filter(|_| cluster.nodes.len() == 1);
            let origin =
                cluster.provenance.origin(self.span).filter(|it| self.is_of_node_service() && LOCAL_READERS.contains(&&*it.typed.program));
            return only.or_else(|| origin?.host.as_ref()).map_or_else(ObjectRef::cluster, |node| ObjectRef::node(node.as_str()));
        };
        ObjectRef::node(cluster.node_of_hostname(name).unwrap_or(name))
    }

    /// The meaning of its last line, if the catalogue has it.
    pub fn meaning(&self) -> Option<Meaning> {
        porthole_catalogue::find(&self.message, self.circumstances())
    }

    /// Its meaning, if its reader has recognised it.
    pub fn stated_meaning(&self, cluster: &Cluster) -> Option<Meaning> {
        let slots = cluster.observations.series(self.span)?.values.clone()?;
        Some(Meaning { entry: porthole_catalogue::entries::entry(&self.signature)?, slots })
    }

    pub(super) fn circumstances(&self) -> Circumstances<'_> {
        Circumstances { program: self.program.as_deref(), reason: None, level: self.level }
    }
}

/// The ids of the catalogue's entries for a message and for its cause. `logged` gives the program and the level.
pub fn entries_of(message: &str, logged: Option<&LogFact>) -> Option<[&'static str; 2]> {
    meaning_of(message, logged).map(|chain| [chain.outer.entry.id, chain.cause().entry.id])
}

/// Those entries with the values of their slots, and the address or file that the message is about.
pub fn meaning_of(message: &str, logged: Option<&LogFact>) -> Option<chain::Chain> {
    let circumstances = logged.map_or_default(LogFact::circumstances);
    let context = chain::Context { circumstances, speaker: None, is_application: false, holds: &|_| false, shows: &|_| None };
    chain::read(message, context)
}

/// The classes, modules and migrations that the catalogue's entries find in a message.
pub fn code_names_of(message: &str) -> Vec<CodeName> {
    code_name::code_names(message)
}
