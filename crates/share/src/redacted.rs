//! The input without the values that look private. This is the second defence, for quotes that nobody reviews; `SECURITY.md` says what
//! it removes.

pub(crate) mod commands;
mod needed_names;
mod reduction;
mod requests;

use std::borrow::Cow;

use porthole_base::span::Span;
use porthole_redact::mask_text;
use porthole_redact::masks::Masks;
use porthole_session::Session;
use porthole_session::report::Report;

use crate::excerpt::{Filter, Visit};
use crate::redacted::reduction::Reduction;

/// A report and its text. Lines keep their numbers, and are reduced as they are read.
pub struct Redacted<'a> {
    session: &'a Session,
    report: Cow<'a, Report>,
    reduction: Reduction,
}

impl<'a> Redacted<'a> {
    /// Titles and pictures shorten what they quote, so the diagnosis is made again from the reduced messages.
    pub fn new(session: &'a Session, original: &'a Report) -> Self {
        let reduction = Reduction::new(original, session.first);
        let mut report = Cow::Borrowed(original);
        if reduction.changes_commands() || report.states().any(|state| reduction.affects(state)) {
            let own = report.to_mut();
            for block in own.sources.iter_mut().flat_map(|source| &mut source.blocks) {
                for command in block.command.iter_mut().chain(&mut block.whole) {
                    *command = reduction.command(command).to_owned();
                }
            }
            for cluster in own.others.iter_mut().map(|(cluster, _)| cluster).chain([&mut own.cluster]) {
                cluster.rewrite(&|line, text| reduction.message(reduction.place(line), text));
                cluster.rewrite_commands(&|command| reduction.command(command).to_owned());
            }
            session.judge(own);
        }
        Self { session, report, reduction }
    }

    /// Whole lines, apart from recognised secrets, for a user who chooses to share everything.
    pub(crate) fn whole(session: &'a Session, report: &'a Report) -> Self {
        Self { session, report: Cow::Borrowed(report), reduction: Reduction::default() }
    }

    /// The sender's note as it may be shared. `session` has the masks already. The note is never kept whole, and needs no new diagnosis.
    pub(crate) fn note(session: &Session, report: &Report, masks: &Masks, note: &str) -> String {
        if note.is_empty() {
            return String::new();
        }
        Reduction::note(report, &masks.apply(&session.mask_known_secrets(&mask_text(note).text)))
    }

    pub fn report(&self) -> &Report {
        &self.report
    }

    /// Like [`Session::line_text`].
    pub fn line_text(&self, span: Span) -> (String, u32, String) {
        let (source, _) = self.reduction.place(span);
        self.session.quote(span, &|number, line| self.reduction.line((source, number), &line).into_owned())
    }

    /// Like [`Session::walk`], for the lines that pass a filter. It sees them before they are reduced, because reducing a log is slow.
    pub(crate) fn walk(&self, filter: &Filter<'_>, visit: &mut Visit<'_>) {
        self.session.walk(&mut |source, number, line| {
            if filter(source, number, line) {
                visit(source, number, &self.reduction.line((source, number), line));
            }
        });
    }
}
