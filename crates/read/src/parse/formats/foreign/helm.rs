//! Tables in other programs' output that are read like those of kubectl: `helm status` (Helm 2) lists the objects of a release, one
//! table for each kind; `helm list` and similar commands show the state of what they manage.
//!
//! ```text
//! ==> v1/Pod(related)
//! NAME   READY  STATUS   RESTARTS  AGE
//! web-1  0/1    Pending  0         0s
//! ```

use std::rc::Rc;

use porthole_base::command_line::CommandLine;
use porthole_base::kind::plural;
use porthole_base::span::Span;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Part, Reading, Sink};
use crate::parse::record::Record;
use crate::parse::table::header::header;
use crate::parse::table::reading::TableReading;

/// The kind listed by such a table, if one starts at the first line ahead.
pub(crate) fn helm_table_kind(look: Lookahead<'_>) -> Option<&str> {
    let (_, kind) = look.text(0).trim().strip_prefix("==> ")?.rsplit_once('/')?;
    header(look.text(1))?;
    Some(kind.split('(').next().unwrap_or(kind)).filter(|kind| kind.starts_with(|c: char| c.is_ascii_uppercase()))
}

/// Lists of other programs: the program, part of its header, and the listed kind. `NAMESPACE` needs a space or tab after it, to exclude the
/// header of Helm 2, which ends there.
const LISTS: &[(&str, &str, &str)] =
    &[("helm list", "NAMESPACE ", "Helm release"), ("helm list", "NAMESPACE\t", "Helm release"), ("flux get", "READY ", "Flux resource")];

/// What a program lists, if it is in `LISTS`.
pub(crate) fn what_is_listed(program: &str, header: &str) -> Option<&'static str> {
    LISTS.iter().find(|(own, column, _)| *own == program && header.contains(column)).map(|(.., kind)| *kind)
}

/// Whether the release that is printed ahead was only simulated. Its status is then always pending.
pub(crate) fn is_dry_run(look: Lookahead<'_>, context: &Context) -> bool {
    let typed = &context.typed.command;
    if typed.is_dry_run() {
        return true;
    }
    let has = |begin: &str| (0..look.len()).any(|at| look.text(at).starts_with(begin));
    // `helm get all` also prints the manifests, but names the chart. `helm status --debug` prints the values before them.
    let prints_manifests =
        (has("HOOKS:") || has("MANIFEST:")) && !has("CHART:") && !typed.has_operand("get") && !typed.has_operand("status");
    has("DESCRIPTION: Dry run complete") || has("STATUS: pending-") && prints_manifests
}

/// The sections in which Helm prints a release. Source: helm/helm `pkg/cmd/status.go`.
pub(super) struct Release {
    is_dry_run: bool,
    /// The heading of the section with the chart's own text, once one has begun.
    section: Option<&'static str>,
}

impl Release {
    pub(super) fn new(is_dry_run: bool) -> Self {
        Self { is_dry_run, section: None }
    }

    pub(super) fn is_dry_run(&self) -> bool {
        self.is_dry_run
    }

    pub(super) fn in_values(&self) -> bool {
        self.section.is_some_and(|it| it.ends_with("VALUES:"))
    }

    pub(super) fn in_manifests(&self) -> bool {
        matches!(self.section, Some("HOOKS:" | "MANIFEST:"))
    }

    /// Whether a line reports nothing about the cluster: the status of a dry run, or the chart's values, manifests and notes.
    pub(super) fn is_inert(&mut self, line: &str) -> bool {
        let headings = ["USER-SUPPLIED VALUES:", "COMPUTED VALUES:", "HOOKS:", "MANIFEST:", "NOTES:"];
        self.section = headings.into_iter().find(|it| line.trim_end() == *it).or(self.section);
        let is_error = ["Error", "error: "].iter().any(|it| line.starts_with(it));
        self.section.is_some() && !is_error || self.is_dry_run && line.starts_with("STATUS: ")
    }
}

/// A table of one release, or a list of releases.
pub(crate) struct Related {
    table: Box<TableReading>,
    /// How many lines precede its header.
    above: usize,
    program: &'static str,
}

impl Related {
    /// Starts reading a table of one release.
    pub(crate) fn new(kind: &str, look: Lookahead<'_>, context: &Context) -> Self {
        Self { above: 1, ..Self::list(kind, "", look.from(1), context) }
    }

    /// Starts reading another program's list.
    pub(crate) fn list(kind: &str, program: &'static str, look: Lookahead<'_>, context: &Context) -> Self {
        // The list has only some objects of its kind, like that of `get -f`.
        let options = vec![("filename".into(), String::new())];
        let command = CommandLine { verb: "get".to_owned(), resources: vec![plural(kind)], options, ..CommandLine::default() };
        let context = Context { asked: Rc::new(command), ..context.clone() };
        Self { table: Box::new(TableReading::with_header(look, &context)), above: 0, program }
    }
}

impl Reading for Related {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let above = std::mem::take(&mut self.above);
        let program = std::mem::take(&mut self.program);
        if !program.is_empty() {
            sink.record(Record::Program(program, look.span(0)));
        }
        above + self.table.read_lines(look.from(above), &mut Rows(sink))
    }

    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.table.close(&mut Rows(sink))
    }
}

/// Forwards the rows, but not the claim that the list is complete: it covers one release only.
struct Rows<'a>(&'a mut dyn Sink);

impl Sink for Rows<'_> {
    fn begin(&mut self, at: Span, context: &Context) {
        self.0.begin(at, context);
    }

    fn record(&mut self, record: Record<'_>) {
        if !matches!(record, Record::Listed(_)) {
            self.0.record(record);
        }
    }
}
