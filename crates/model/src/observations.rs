//! What the text shows beside objects, events and log lines: requests, alerts, units, files, and what could not be read.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::span::{Seen, Span};
use porthole_base::time::Clock;
use porthole_read::parse::formats::alerts::Alert;

use crate::object_ref::ObjectRef;
use crate::remarks::{Remarks, RequestCount};
use crate::traffic::Traffic;
use crate::unit::Unit;
use crate::unjudged::Unjudged;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Observations {
    /// Sorted by first line.
    pub series: Vec<Series>,
    /// The last requests in each log, sorted by the pod's name.
    pub traffic: Vec<Traffic>,
    /// By the lines of each log.
    pub activity: BTreeMap<Span, Activity>,
    pub stalls: Vec<Stall>,
    /// The first and last lines of the log facts whose pod is a guess.
    pub guessed: BTreeSet<Span>,
    pub alerts: Vec<Alert>,
    /// The systemd units whose state the text shows.
    pub units: Vec<Unit>,
    pub directories: Vec<Directory>,
    /// The processes that listen on the ports of a host.
    pub port_holders: Vec<(u16, Seen<String>)>,
    pub cautions: Cautions,
    pub remarks: Remarks,
    /// The messages that only the second pass over a small paste has found.
    pub recovered: Vec<Seen<String>>,
    /// What the user chose to give and no format reads, in the order of the text.
    pub unjudged: Vec<Unjudged>,
    /// Number of lines inside objects and tables that could not be read.
    pub unread_lines: usize,
    /// The charts and overlays in the input, which were not read.
    pub unrendered: Vec<Unrendered>,
}

impl Observations {
    pub fn request_count(&self) -> RequestCount {
        RequestCount {
            total: self.traffic.iter().map(|log| log.total).sum(),
            server_errors: self.traffic.iter().map(|log| log.server_errors).sum(),
        }
    }

    /// The series of the log fact that begins at this line.
    pub fn series(&self, first: Span) -> Option<&Series> {
        self.series.get(self.series.binary_search_by_key(&first, |it| it.first).ok()?)
    }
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
