//! What every format implements.

use std::rc::Rc;

use porthole_base::command_line::CommandLine;
use porthole_base::i18n::Phrase;
use porthole_base::shell_kind::Shell;
use porthole_base::span::Span;
use porthole_base::time::Clock;
use serde::{Deserialize, Serialize};

use crate::ingest::window::{Lookahead, Window};
use crate::parse::correction::CorrectedFields;
use crate::parse::issue::Issue;
use crate::parse::log::access::Request;
use crate::parse::log::timing::Mark;
use crate::parse::record::LogOf;
use crate::parse::record::Record;
use crate::parse::unit_report::UnitReport;

/// What is known before a block is read.
#[derive(Clone, Debug, Default)]
pub struct Context {
    /// The command with the context and namespace that earlier ones have selected; default if none is visible.
    pub asked: Rc<CommandLine>,
    /// Whether a command is visible.
    pub command_seen: bool,
    /// The file's name with its path.
    pub path: Rc<str>,
    /// The user's correction of this block.
    pub correction: Option<Rc<CorrectedFields>>,
    /// The command as it was typed; default if none is visible.
    pub typed: Rc<Typed>,
}

/// A command at a prompt.
#[derive(Clone, Debug, Default)]
pub struct Typed {
    pub text: String,
    pub command: CommandLine,
    pub line: u32,
    /// The host in the prompt.
    pub host: Option<String>,
    /// If the prompt has no host, the one that the user last logged in to.
    pub remote: Option<String>,
    pub shell: Shell,
}

impl Typed {
    /// The host on which the command ran: the one after `ssh`, else the one in the prompt.
    pub fn target_host(&self) -> Option<&str> {
        self.command.ssh_host.as_deref().or(self.host.as_deref())
    }
}

impl Context {
    /// The resource, from the user's correction or the command.
    pub fn resource(&self) -> Option<&str> {
        let of_verb = (self.asked.verb == "events").then_some("events");
        self.correction.as_ref().and_then(|it| it.resource.as_deref()).or(of_verb).or_else(|| self.asked.resource())
    }

    /// The namespace, from the same places.
    pub fn namespace(&self) -> Option<&str> {
        self.correction.as_ref().and_then(|it| it.namespace.as_deref()).or(self.asked.namespace.as_deref())
    }
}

/// Receives records in the order of the text.
pub trait Sink {
    /// A part begins; records belong to it until the next one does.
    fn begin(&mut self, at: Span, context: &Context);

    /// Something was read.
    fn record(&mut self, record: Record<'_>);

    /// A block has ended, recognised or not, with this many issues.
    fn end(&mut self, _issues: usize) {}

    /// The time of the log line in the next record, or of the last line of a log that ends, and whether the line names a host.
    fn log_time(&mut self, _clock: Option<Clock>, _from_journal: bool) {}

    /// The reader itself has recognised the log line in the next record. These are the slots of the entry that its signature names.
    fn log_values(&mut self, _values: Vec<(&'static str, String)>) {}

    /// A line of a pod's log records a request.
    fn request(&mut self, _of: LogOf<'_>, _request: Request<'_>, _time: Option<Clock>, _line: Span) {}

    /// What happens in a log between its errors.
    fn log_mark(&mut self, _mark: Mark) {}

    /// A line of a log reports nothing wrong. If it has no time, its number is given as an uptime.
    fn ordinary_line(&mut self, _of: LogOf<'_>, _message: &str, _time: Clock, _line: Span) {}

    /// systemd reports a state of a unit.
    fn unit(&mut self, _report: UnitReport) {}

    /// A hand-written manifest is not valid YAML at this line.
    fn yaml_error(&mut self, _line: Span, _reason: Phrase) {}

    /// The objects on these lines, whose records follow, may lack fields: lines were left out or not understood.
    fn incomplete_yaml(&mut self, _lines: Span) {}

    /// A Kustomization starts at this line.
    fn kustomization(&mut self, _line: Span) {}

    /// This line of a manifest has a template action that was not rendered.
    fn template(&mut self, _line: Span) {}
}

/// How certain the recognition of a block is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum MatchCertainty {
    /// Several formats match.
    Guessed,
    /// The format matches, but a header or the beginning is missing.
    Likely,
    /// The format is clear.
    Certain,
}

/// A recognised part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// The id of the format, as in the JSON report.
    pub format: &'static str,
    /// How certain this is.
    pub certainty: MatchCertainty,
    /// Resource, where it is about one.
    pub resource: Option<String>,
    /// Namespace; `*` = all.
    pub namespace: Option<String>,
    /// Objects, rows, events or lines.
    pub rows: u32,
    /// A description for the user: "26 pods".
    pub taken_for: Phrase,
    /// Lines that were not recognised, or not for certain.
    pub issues: Vec<Issue>,
}

impl Part {
    /// A part without resource, namespace and issues.
    pub(crate) fn new(format: &'static str, rows: u32, taken_for: Phrase) -> Self {
        Self { format, certainty: MatchCertainty::Certain, resource: None, namespace: None, rows, taken_for, issues: Vec::new() }
    }
}

/// One kind of output. Stateless.
pub trait Format: Sync {
    /// Whether this format begins at the first line ahead.
    fn matches(&self, look: Lookahead<'_>, context: &Context) -> bool;

    /// Begins to read there.
    fn open(&self, look: Lookahead<'_>, context: &Context) -> Opened;
}

/// How a format reads.
pub enum Opened {
    /// Line by line.
    Lines(Box<dyn Reading>),
    /// From the raw text, without splitting it into lines.
    Text(Box<dyn TextReading>),
}

/// A part that is being read line by line.
pub trait Reading {
    /// Takes lines from the front and returns how many. The first time it takes at least one; 0 means that the part is complete.
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize;

    /// Whether the next line is inside an object. Then a command on it is a value, not a typed command.
    fn is_inside_object(&self, _look: Lookahead<'_>) -> bool {
        false
    }

    /// Ends the part.
    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part;
}

/// A part that is not split into lines, which may be megabytes long.
pub trait TextReading {
    /// Reads to the end of the part and releases the text.
    fn read(self: Box<Self>, window: &mut Window<'_>, sink: &mut dyn Sink) -> Part;
}
