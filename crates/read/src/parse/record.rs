//! The records that formats yield: rows, described objects, API objects, messages. They use the words of kubectl and borrow from the
//! text, so the receiver copies what it needs.

use porthole_base::span::{Seen, Span};
use porthole_base::time::Clock;
use porthole_base::tree::{Place, Value};
pub use porthole_catalogue::level::Level;

use crate::parse::formats::alerts::Alert;
use crate::parse::log::peer::Peer;
use crate::parse::outline::Field;

/// The conditions of a node, besides Ready, that a row may have as columns of the same name.
pub const NODE_CONDITIONS: [&str; 4] = ["DiskPressure", "MemoryPressure", "PIDPressure", "NetworkUnavailable"];

/// One piece of information from a text.
#[derive(Clone, Copy)]
pub enum Record<'a> {
    /// A list has been read. It shows which objects exist.
    Listed(Listed<'a>),
    /// A row of `kubectl get`.
    Row(Row<'a>),
    /// A row of `kubectl top`.
    Usage(Row<'a>),
    /// An object printed by `kubectl describe`.
    Described(&'a Described),
    /// An API object in JSON or YAML.
    Object(Object<'a>),
    /// An event of an unnamed object.
    Event(EventLine<'a>),
    /// A line of `kubectl cluster-info`.
    Address(Address<'a>),
    /// A message of kubectl.
    Message(Message<'a>),
    /// A version that `kubectl version` names.
    Version(Version<'a>),
    /// A line of `/readyz?verbose`.
    Check(Check<'a>),
    /// A log line with a meaning.
    Log(LogLine<'a>),
    /// The last log line was repeated this many times.
    LogAgain(u64),
    /// A log has been read.
    LogRead(LogRead<'a>),
    /// Output of another program.
    Program(&'a str, Span),
    /// A log line shows the other end of a connection, at this time.
    LogPeer(LogOf<'a>, Peer<'a>, Option<Clock>, Span),
    /// A log line says that its program listens on a port, of one address if it names that.
    LogListener(LogOf<'a>, Option<core::net::IpAddr>, u16, Span),
    /// A line of a log reports a migration of data.
    LogMigration(LogOf<'a>, Span),
    /// The command on this line selects another cluster for the commands after it.
    ContextSwitch(Span),
    /// A command that may have selected another cluster, or the prompt of another host.
    ShellMove(Span),
    /// A command has inherited a context that was named before such a move.
    StaleContext,
    /// The part is a section of a generated report, such as `minikube logs`.
    ReportSection,
    /// The pod template of a workload's revision with this number.
    Revision(&'a Described, i64),
    /// `ls` has printed these names for a directory, in a pod if one is named.
    Directory(LogOf<'a>, &'a str, &'a [Seen<String>]),
    /// This process listens on a port of a host.
    PortHolder(u16, &'a str, Span),
    /// The container runtime shows this pod as running, in this row.
    RunningPod(LogOf<'a>, Span),
    /// This command requests a log, and has printed nothing.
    EmptyLog(&'a str),
    Alert(&'a Alert),
}

/// A list as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Listed<'a> {
    /// The resource, as kubectl names it; empty if unknown.
    pub resource: &'a str,
    /// Whether its rows name their namespaces.
    pub has_namespaces: bool,
    /// The namespace, if its objects or its file name exactly one.
    pub namespace: Option<&'a str>,
    /// Whether every line was recognised and none is missing.
    pub whole: bool,
    /// How many objects it has.
    pub rows: u32,
    /// The whole list.
    pub span: Span,
}

/// A cell as a byte range of its line.
pub(crate) type Cell = (usize, usize);

/// A column: its name and the character at which it begins.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// `RESTARTS`, `NOMINATED NODE`.
    pub name: String,
    /// First character of the column.
    pub(crate) start: usize,
}

/// A row: cells by column.
#[derive(Clone, Copy, Debug)]
pub struct Row<'a> {
    /// The resource, as kubectl names it; empty if not known.
    pub resource: &'a str,
    /// The namespace, from the column or the command.
    pub namespace: Option<&'a str>,
    /// The NAME cell, without `kind/`.
    pub name: &'a str,
    /// The headers.
    pub columns: &'a [Column],
    /// The text of the row, with wrapped lines joined.
    pub text: &'a str,
    /// The byte range of each cell in `text`, in column order.
    pub cells: &'a [Cell],
    /// The line or lines.
    pub span: Span,
}

impl<'a> Row<'a> {
    /// The cell under a header; `None` if absent, empty, cut (`Ru…`), or `<none>`, `<unset>`.
    pub fn cell(self, header: &str) -> Option<&'a str> {
        let at = self.columns.iter().position(|column| column.name == header)?;
        let (from, to) = *self.cells.get(at)?;
        self.text.get(from..to).filter(|cell| !matches!(*cell, "" | "<none>" | "<unset>") && !cell.ends_with('…'))
    }

    /// Whether the table had that column.
    pub fn has(self, header: &str) -> bool {
        self.columns.iter().any(|column| column.name == header)
    }

    /// Header and cell, in order.
    pub fn iter(self) -> impl Iterator<Item = (&'a str, &'a str)> {
        self.columns
            .iter()
            .zip(self.cells)
            .map(move |(column, (from, to))| (column.name.as_str(), self.text.get(*from..*to).unwrap_or_default()))
    }
}

/// An object printed by describe: an outline of fields.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Described {
    /// The resource, from the command or the fields; empty if not known.
    pub resource: String,
    /// From the `Namespace:` field or the command.
    pub namespace: Option<String>,
    /// The `Name:` field; empty where the beginning is missing.
    pub name: String,
    /// Top-level fields in order.
    pub fields: Vec<Field>,
    /// From first to last line.
    pub span: Span,
}

/// Maps places in a tree to spans in the input.
pub trait Places {
    /// The span of a value.
    fn span(&self, place: Place) -> Span;

    /// The span at which the parsed text begins, if it is raw input. A part of it can then be read again later.
    fn begin(&self) -> Option<Span> {
        None
    }
}

/// An object in JSON or YAML.
#[derive(Clone, Copy)]
pub struct Object<'a> {
    /// `kind`, its own or that of the list it is in.
    pub kind: &'a str,
    /// `metadata.namespace`.
    pub namespace: Option<&'a str>,
    /// `metadata.name`.
    pub name: &'a str,
    /// The whole object.
    pub value: Value<'a>,
    /// Its metadata: below that key, or next to the other keys in dumps of kubectl 1.8.
    pub metadata: Value<'a>,
    /// Maps its values to spans.
    pub places: &'a dyn Places,
}

impl Object<'_> {
    /// The span of a value in the input.
    pub fn span(self, value: Value<'_>) -> Span {
        self.places.span(value.place())
    }

    /// The line that names it.
    pub fn name_span(self) -> Span {
        self.span(name_field(self.metadata).unwrap_or(self.value))
    }
}

/// The field of the metadata that names an object. A manifest may have only `generateName`, the prefix of its future name. An object
/// that the API server has created always has `name`, unless the text was cut off before it.
pub(crate) fn name_field(metadata: Value<'_>) -> Option<Value<'_>> {
    metadata.get("name").or_else(|| metadata.get("generateName").filter(|_| metadata.get("creationTimestamp").is_none()))
}

/// An event as describe prints it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EventLine<'a> {
    /// `Normal` or `Warning`.
    pub kind: &'a str,
    /// `FailedScheduling`.
    pub reason: &'a str,
    /// `42s (x5 over 50s)`.
    pub age: &'a str,
    /// The component that reported the event.
    pub from: &'a str,
    pub message: &'a str,
    pub span: Span,
}

/// `CoreDNS is running at https://…`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Address<'a> {
    /// The name of the component.
    pub what: &'a str,
    pub url: &'a str,
    pub span: Span,
}

/// Errors and notices of kubectl.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Message<'a> {
    pub class: MessageClass,
    /// The text of the message.
    pub text: &'a str,
    /// The namespace that an empty list names.
    pub namespace: Option<&'a str>,
    pub span: Span,
}

/// The category of a kubectl message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageClass {
    /// No resources found.
    Empty,
    /// The connection was refused.
    Refused,
    /// kubectl has no configured cluster and tried localhost:8080.
    NoConfig,
    /// No answer in time.
    Timeout,
    /// The name of the server cannot be resolved, or there is no route.
    Unreachable,
    /// A certificate has expired, or is not valid yet.
    CertificateExpired,
    /// A certificate from an untrusted authority.
    CertificateUnknown,
    /// A certificate for other names, or another certificate error.
    Certificate,
    /// Not logged in.
    Unauthorized,
    /// The kubeconfig cannot be read or names something that does not exist.
    Kubeconfig,
    /// The proxy of this machine refused the request, or is down itself.
    Proxy,
    /// The credential plugin is missing or failed.
    CredentialPlugin,
    /// Not allowed.
    Forbidden,
    /// The named object does not exist.
    NotFound,
    /// The server does not know the kind.
    NoSuchKind,
    /// The API server reports that etcd does not answer.
    Etcd,
    /// The server or its proxy is not available (503).
    Unavailable,
    /// Too many requests (429).
    Throttled,
    /// The server does not use TLS.
    NotTls,
    /// A webhook failed or rejected the request.
    Webhook,
    /// Metrics are not available.
    NoMetrics,
    /// Any other error.
    Other,
}

/// A version of a program.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version<'a> {
    /// Whether this is the version of the API server rather than of kubectl.
    pub server: bool,
    /// `v1.36.2`.
    pub version: &'a str,
    pub span: Span,
}

/// A check of the API server's health.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Check<'a> {
    /// `etcd`, `poststarthook/rbac/bootstrap-roles`.
    pub name: &'a str,
    pub passed: bool,
    pub span: Span,
}

/// The signature of the line with which `rollout status` ends: all pods of a workload are new and available, and the old ones are gone.
pub const ROLLOUT_DONE: &str = "rollout-done";
/// The signature of the line with which a drain ends.
pub const DRAIN_DONE: &str = "drain-done";
/// The same for any other wait.
pub const WAIT_DONE: &str = "wait-done";

/// A line of a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogLine<'a> {
    /// Whose log it is.
    pub of: LogOf<'a>,
    /// The signal or the id of the matching catalogue entry; empty for a warning or error without one.
    pub signature: &'static str,
    pub level: Level,
    /// Its time, if the line has one.
    pub at: Option<porthole_base::time::Stamp>,
    /// The message, without time and level.
    pub message: &'a str,
    pub span: Span,
}

/// A log as a whole, even if none of its lines has a meaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LogRead<'a> {
    /// Whose log it is.
    pub of: LogOf<'a>,
    /// The times of its first and last line, as written; empty if it has none.
    pub times: (&'a str, &'a str),
    /// From its first line to its last.
    pub span: Span,
}

/// The owner of a log, if known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogOf<'a> {
    /// The pod's namespace.
    pub namespace: Option<&'a str>,
    /// The pod, or the node of a journal.
    pub name: Option<&'a str>,
    /// The container or program: `etcd`, `kubelet`.
    pub program: Option<&'a str>,
}
