//! Earlier names of the methods that read, model and diagnose.

use std::fmt::Display;

use crate::base::i18n::{Phrase, Text};
use crate::base::span::Span;
use crate::compare::comparison::{Trend, Turn};
use crate::compare::follow_up::Conversation;
use crate::diagnose::diagnosis::{ByObject, Diagnosis};
use crate::diagnose::finding::Finding;
use crate::explain::flags;
use crate::ingest;
use crate::ingest::viewer_prefix::ViewerPrefix;
use crate::ingest::window::{Lookahead, Window};
use crate::model::cluster::Cluster;
use crate::model::object_ref::ObjectRef;
use crate::model::pod::Pod;
use crate::model::query::workload::Group;
use crate::model::topology::Quorum;
use crate::parse::formats::foreign::sign::Sign;
use crate::parse::inner_table::InnerTable;
use crate::parse::kube_context::KubeContext;
use crate::parse::kubectl_command::KubectlCommand;
use crate::parse::log::line::Line;
use crate::parse::log::owner::Owner;
use crate::parse::log::shapes::json::Pairs;
use crate::parse::outline::Field;
use crate::parse::record::{LogOf, Object};
use crate::parse::table::cell::CellKind;
use crate::parse::table::header::Header;
use crate::parse::table::wrap::Wrap;
use crate::redact::hit::Secret;
use crate::report::Report;

#[doc(hidden)]
impl Phrase {
    #[deprecated(note = "use `from_template`")]
    pub fn fill(joined: &str, values: &[&dyn Display]) -> Self {
        Self::from_template(joined, values)
    }

    #[deprecated(note = "use `untranslated`")]
    pub fn same(name: impl Into<String>) -> Self {
        Self::untranslated(name)
    }
}

#[doc(hidden)]
impl Trend {
    #[deprecated(note = "use `label`")]
    pub const fn word(self) -> Text {
        self.label()
    }
}

#[doc(hidden)]
impl Turn {
    #[deprecated(note = "use `label`")]
    pub const fn word(self) -> Text {
        self.label()
    }
}

#[doc(hidden)]
impl Conversation {
    #[deprecated(note = "use `add_report`")]
    pub fn goes_on(&mut self, texts: Vec<(String, u64)>, report: &Report) {
        self.add_report(texts, report);
    }
}

#[doc(hidden)]
impl<'a> ByObject<'a> {
    #[deprecated(note = "use `findings_about`")]
    pub fn about(&self, object: &ObjectRef) -> impl Iterator<Item = &'a Finding> {
        self.findings_about(object)
    }
}

#[doc(hidden)]
impl Diagnosis {
    #[deprecated(note = "use `findings_about`")]
    pub fn about<'a>(&'a self, object: &'a ObjectRef) -> impl Iterator<Item = (usize, &'a Finding)> {
        self.findings_about(object)
    }
}

#[doc(hidden)]
impl flags::command::Command<'_> {
    #[deprecated(note = "use `has_flag`")]
    pub fn has(&self, name: &str) -> bool {
        self.has_flag(name)
    }
}

#[doc(hidden)]
impl ViewerPrefix {
    #[deprecated(note = "use `detect`")]
    pub fn of(text: &str) -> Self {
        Self::detect(text)
    }
}

#[doc(hidden)]
impl Window<'_> {
    #[deprecated(note = "use `read_more`")]
    pub fn more(&mut self) -> bool {
        self.read_more()
    }

    #[deprecated(note = "use `skip`")]
    pub fn pass(&mut self, bytes: usize, lines: usize) {
        self.skip(bytes, lines);
    }
}

#[doc(hidden)]
impl Cluster {
    #[deprecated(note = "use `noteworthy_pods`")]
    pub fn pods_told(&self) -> impl Iterator<Item = &Pod> {
        self.noteworthy_pods()
    }
}

#[doc(hidden)]
impl<'a> Group<'a> {
    #[deprecated(note = "use `new`")]
    pub fn of(first: &'a Pod) -> Self {
        Self::new(first)
    }
}

#[doc(hidden)]
impl Quorum {
    #[deprecated(note = "use `has_majority`")]
    pub fn holds(self) -> bool {
        self.has_majority()
    }

    #[deprecated(note = "use `new`")]
    pub fn of(members: u32, alive: u32) -> Self {
        Self::new(members, alive)
    }

    #[deprecated(note = "use `failure_tolerance`")]
    pub fn spare(self) -> u32 {
        self.failure_tolerance()
    }
}

#[doc(hidden)]
impl Sign {
    #[deprecated(note = "use `continues`")]
    pub fn goes_on(self, look: Lookahead<'_>) -> bool {
        self.continues(look)
    }
}

#[doc(hidden)]
impl<'a> InnerTable<'a> {
    #[deprecated(note = "use `from_children`")]
    pub fn of(children: &'a [Field]) -> Self {
        Self::from_children(children)
    }
}

#[doc(hidden)]
impl KubeContext {
    #[deprecated(note = "use `add_selection`")]
    pub fn fill(&mut self, asked: &mut KubectlCommand, command: &ingest::command::Command) -> Option<String> {
        self.add_selection(asked, command)
    }

    #[deprecated(note = "use `read_prompt`")]
    pub fn shown(&mut self, line: &str) {
        self.read_prompt(line);
    }
}

#[doc(hidden)]
impl KubectlCommand {
    #[deprecated(note = "use `parse`")]
    pub fn of(command: &ingest::command::Command) -> Self {
        Self::parse(command)
    }
}

#[doc(hidden)]
impl Owner {
    #[deprecated(note = "use `owner_of`")]
    pub fn of<'a>(&'a self, line: &Line<'a>) -> LogOf<'a> {
        self.owner_of(line)
    }
}

#[doc(hidden)]
impl<'a> Pairs<'a> {
    #[deprecated(note = "use `new`")]
    pub fn of(text: &'a str) -> Self {
        Self::new(text)
    }
}

#[doc(hidden)]
impl Object<'_> {
    #[deprecated(note = "use `name_span`")]
    pub fn named(self) -> Span {
        self.name_span()
    }
}

#[doc(hidden)]
impl CellKind {
    #[deprecated(note = "use `accepts`")]
    pub fn fits(self, cell: &str) -> bool {
        self.accepts(cell)
    }

    #[deprecated(note = "use `of_column`")]
    pub fn of(column: &str, resource: &str) -> Self {
        Self::of_column(column, resource)
    }
}

#[doc(hidden)]
impl Wrap {
    #[deprecated(note = "use `continues`")]
    pub fn goes_on(&self, look: Lookahead<'_>) -> bool {
        self.continues(look)
    }

    #[deprecated(note = "use `detect`")]
    pub fn of(first: Header, look: Lookahead<'_>) -> (Header, Self) {
        Self::detect(first, look)
    }
}

#[doc(hidden)]
impl Secret {
    #[deprecated(note = "use `count_phrase`")]
    pub fn words(self, count: u32) -> Phrase {
        self.count_phrase(count)
    }
}

#[doc(hidden)]
impl Report {
    #[deprecated(note = "use `select_cluster`")]
    pub fn show(&mut self, at: usize) {
        self.select_cluster(at);
    }
}
