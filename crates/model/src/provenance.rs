//! Where the lines of a text came from: the command above them, the file around them, and their place in their log.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::command_line::CommandLine;
use porthole_base::i18n::Text;
use porthole_base::shell_kind::Shell;
use porthole_base::span::{Seen, SourceId, Span};
use porthole_base::text;
use porthole_base::time::{Clock, Stamp};
use porthole_read::parse::formats::alerts::Alert;

use crate::client::Client;
use crate::cluster::Cluster;
use crate::newer::Versions;
use crate::object_ref::ObjectRef;
use crate::remarks::{Remarks, RequestCount};
use crate::spec::Spec;
use crate::timing::Timing;
use crate::traffic::Traffic;
use crate::unit::Unit;
use crate::unjudged::Unjudged;

/// The provenance of everything that was read about a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Provenance {
    /// Sorted by start.
    pub origins: Vec<Origin>,
    pub timing: Timing,
    /// Sorted by first line.
    pub series: Vec<Series>,
    /// The last requests in each log, sorted by the pod's name.
    pub traffic: Vec<Traffic>,
    pub versions: Versions,
    pub stalls: Vec<Stall>,
    pub directories: Vec<Directory>,
    /// The processes that listen on the ports of a host.
    pub port_holders: Vec<(u16, Seen<String>)>,
    /// The revisions that `rollout history` has printed, with their numbers, sorted by workload and number.
    pub revisions: Vec<(i64, Spec)>,
    pub cautions: Cautions,
    pub client: Client,
    pub alerts: Vec<Alert>,
    /// The namespace to which the user has limited the diagnosis.
    pub chosen_namespace: Option<String>,
    /// The oldest first. Empty for one moment.
    pub earlier: Vec<EarlierState>,
    /// By the lines of each log.
    pub activity: BTreeMap<Span, Activity>,
    /// What the user chose to give and no format reads, in the order of the text.
    pub unjudged: Vec<Unjudged>,
    /// For each object that has failed again after a recovery, whether each output shows it as healthy, the oldest first.
    pub relapses: BTreeMap<ObjectRef, Vec<bool>>,
    /// Whether someone else has shared a part of the text.
    pub is_received: bool,
    /// The cluster as it would be with the manifests that the live objects overrule, and the objects of those manifests.
    pub intended: Option<Box<(Cluster, BTreeSet<ObjectRef>)>>,
    /// The first and last lines of the log facts whose pod is a guess.
    pub guessed: BTreeSet<Span>,
    /// The systemd units whose state the text shows.
    pub units: Vec<Unit>,
    /// The events whose UID is that of an earlier object with the same name, sorted.
    pub events_of_predecessors: Vec<Span>,
    /// Number of lines inside objects and tables that could not be read.
    pub unread_lines: usize,
    /// For the link of one incident, the number of pods in the sender's text.
    pub pods_of_sender: Option<usize>,
    /// The same for namespaces, which titles name if there are several. 0 if it is not known.
    pub namespaces_of_sender: u64,
    pub remarks: Remarks,
    /// The messages that only the second pass over a small paste has found.
    pub recovered: Vec<Seen<String>>,
    /// The charts and overlays in the input, which were not read.
    pub unrendered: Vec<Unrendered>,
    /// Whether the cluster is what one root of a Kustomization declares.
    pub is_kustomization: bool,
    /// Whether the cluster is the rest of an input that has such roots.
    pub(crate) is_beside_kustomizations: bool,
}

/// A pod's tasks keep starting, and no longer finish.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stall {
    pub pod: ObjectRef,
    /// The start and the end of each of the last tasks that finished.
    pub finished: Vec<Span>,
    /// The last starts.
    pub unfinished: Vec<Span>,
}

/// What `ls` has printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Directory {
    /// `None` on a host.
    pub pod: Option<ObjectRef>,
    /// Absolute, without a slash at the end.
    pub path: String,
    pub files: Vec<Seen<String>>,
}

/// The cluster before newer outputs replaced a part of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EarlierState {
    pub cluster: Cluster,
    /// For each output, by its source and first line, whether it was printed afterwards.
    pub(crate) outputs: BTreeMap<(SourceId, u32), bool>,
}

impl EarlierState {
    /// Whether a line was printed after this state.
    pub fn precedes(&self, line: Span) -> bool {
        self.outputs.range((line.source, 0)..=(line.source, line.line)).next_back().is_some_and(|(_, is_later)| *is_later)
    }
}

/// The ordinary lines of one log. Probes and failed requests are not among them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Activity {
    pub lines: u32,
    /// The times of the first and the last one that is no request.
    pub period: Option<(Clock, Seen<Clock>)>,
    /// The kinds of those lines. Only the most recent ones are kept.
    pub kinds: Vec<LineKind>,
}

/// The lines of a log that differ only in numbers and generated names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LineKind {
    pub template: u64,
    pub last: Span,
    /// Whether it recurs over time, unlike the messages with which a program starts.
    pub is_routine: bool,
}

impl Cluster {
    /// Its earlier states, the oldest first, and then itself.
    pub fn states(&self) -> impl Iterator<Item = &Self> {
        self.provenance.earlier.iter().map(|state| &state.cluster).chain([self])
    }
}

/// Lines that show no fault, but make a command unsafe or useless.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cautions {
    /// The last command that selected another cluster.
    pub(crate) last_switch: Option<Span>,
    /// The last command that may have done so, or the last prompt of another host.
    pub(crate) last_move: Option<Span>,
    /// Whether such a command lies between the name of a context and an output that has inherited it.
    pub(crate) has_stale_context: bool,
    /// A line about a migration, by the name of the pod that logged it; the name is empty if unknown.
    pub migrations: BTreeMap<String, Span>,
    /// The commands whose log was empty.
    pub empty_logs: Vec<String>,
}

impl Cautions {
    pub(crate) fn append(&mut self, next: Self) {
        self.last_switch = next.last_switch.or(self.last_switch);
        self.last_move = next.last_move.or(self.last_move);
        self.has_stale_context |= next.has_stale_context;
        self.migrations.extend(next.migrations);
        self.empty_logs.extend(next.empty_logs);
    }
}

/// A folder whose files become objects only when a program renders them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unrendered {
    pub renderer: Renderer,
    /// The path, which begins with the name of the folder or archive that the user opened.
    pub folder: String,
    /// The first line of its `Chart.yaml` or Kustomization.
    pub span: Span,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Renderer {
    Helm,
    Kustomize,
}

/// The command or file that produced the lines from `start` up to the next origin.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Origin {
    pub start: Span,
    /// `command`, parsed.
    pub typed: CommandLine,
    /// The typed command, with secrets masked.
    pub command: String,
    /// The line of the command, which distinguishes two runs of it.
    pub command_line: u32,
    /// The host on which the command ran: the one after `ssh`, else the one in the prompt.
    pub host: Option<String>,
    /// Whether the command is visible, but not which cluster it used.
    pub(crate) lacks_context: bool,
    pub(crate) shell: Shell,
    /// Whether it is the log of a container's previous run.
    pub previous_run: bool,
    /// Whether a collector gathered it, so that nobody chose its lines.
    pub collected: bool,
    /// In a dump, the earliest time at which any of its logs can have been read.
    pub(crate) dump_time: Option<Stamp>,
}

/// How the lines of one log fact are spread over their log.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Series {
    /// The first line of the fact.
    pub(crate) first: Span,
    /// Whether the lines carry a host name, as in a journal.
    pub from_journal: bool,
    /// How often the last message was repeated.
    pub repeats: u64,
    /// Seconds between its first and last repetition.
    pub lasted_secs: Option<i64>,
    /// The time of its last repetition.
    pub last: Option<Clock>,
    /// Seconds that the log continues without it.
    pub silent_secs: Option<i64>,
    /// Number of lines that follow it.
    pub lines_after: u32,
    /// Those among them that show normal work.
    pub progress_after: u32,
    /// The usual pause between its repetitions, in lines of normal work and in seconds.
    pub gap_lines: u32,
    pub gap_secs: i64,
    /// How often it was logged since the last line of normal work before it.
    pub run: u64,
    /// Whether neither its last line nor any later one has a time. It may then be much newer than `last`.
    pub is_undated: bool,
    /// The first of the errors directly above its last line.
    pub opening: Option<Seen<String>>,
    /// The last lines of an ordinary message that was repeated until this one began.
    pub replaced_lines: Option<[Span; 3]>,
    /// If its reader has recognised it: the slots of the entry that its signature names.
    pub(crate) values: Option<Vec<(&'static str, String)>>,
}

/// How the page begins the name of a paste.
pub const PASTE_NAME: Text = text!("Pasted text", "粘贴的文本");
/// The options with which Porthole's collectors fetch every log. The limit is needed because a single line can have any length, and
/// the times because many programs print none.
pub const COLLECTOR_LOG_OPTIONS: &str = "--timestamps --limit-bytes=1000000";
/// The options with which the plugin lists the other custom kinds. Their objects are large, so it requests smaller pages.
pub const COLLECTOR_LIST_OPTIONS: &str = "--chunk-size=250 --show-managed-fields=false";
/// The further options for the log of a ready container: enough for three stack traces, and nothing that is over.
pub const RECENT_LOG_OPTIONS: [&str; 2] = ["--since=10m", "--tail=100"];

impl Origin {
    /// Whether it is a log that Porthole fetched itself, after it had listed the objects.
    fn is_fetched_log(&self) -> bool {
        self.command.contains(COLLECTOR_LOG_OPTIONS)
    }
}

impl Provenance {
    pub fn is_of_predecessor(&self, event: Span) -> bool {
        self.events_of_predecessors.binary_search(&event).is_ok()
    }

    pub fn request_count(&self) -> RequestCount {
        RequestCount {
            total: self.traffic.iter().map(|log| log.total).sum(),
            server_errors: self.traffic.iter().map(|log| log.server_errors).sum(),
        }
    }

    /// The origin of a line.
    pub fn origin(&self, line: Span) -> Option<&Origin> {
        self.origins.get(self.origin_index(line)?)
    }

    pub fn is_of_previous_run(&self, line: Span) -> bool {
        self.origin(line).is_some_and(|origin| origin.previous_run)
    }

    /// Whether a collector gathered a line, so that nobody chose it.
    pub fn is_collected(&self, line: Span) -> bool {
        self.origin(line).is_some_and(|it| it.collected)
    }

    /// The first lines of the unjudged outputs that decide whether a repair is confirmed. A shared text keeps a placeholder for each.
    pub fn unjudged_answers(&self) -> impl Iterator<Item = Span> {
        self.unjudged.iter().filter(|_| !self.earlier.is_empty()).filter_map(|output| output.lines.first().copied())
    }

    /// The sources of the texts that one of Porthole's collectors wrote.
    pub fn collections(&self) -> BTreeSet<SourceId> {
        let mut sources = BTreeSet::new();
        for origin in &self.origins {
            if origin.is_fetched_log() && !sources.contains(&origin.start.source) {
                let text = self.timing.text_of(origin.start.source);
                sources.extend((text.start().0..=text.end().0).map(SourceId));
            }
        }
        sources
    }

    /// The origins that follow that of a line in the same text.
    pub fn origins_after(&self, line: Span) -> impl Iterator<Item = &Origin> {
        let from = self.origin_index(line).map_or(self.origins.len(), |at| at + 1);
        self.origins.iter().skip(from).take_while(move |it| self.timing.are_in_one_text(it.start, line))
    }

    fn origin_index(&self, line: Span) -> Option<usize> {
        let at = self.origins.partition_point(|it| (it.start.source, it.start.line) <= (line.source, line.line)).checked_sub(1)?;
        (self.origins.get(at)?.start.source == line.source).then_some(at)
    }

    /// The series of the log fact that begins at this line.
    pub fn series(&self, first: Span) -> Option<&Series> {
        self.series.get(self.series.binary_search_by_key(&first, |it| it.first).ok()?)
    }
}
