//! The text that the page compares with what it shows: read on its own, so that the two stay apart.

use std::borrow::Cow;

use crate::compare::compare;
use crate::compare::comparison::Comparison;
use crate::report::{Report, SourceReport};
use crate::session::Session;
use crate::ui::worker::protocol::AnalysisOptions;
use crate::ui::worker::report_summary::ReportSummary;

/// The other side of a comparison.
pub(super) struct OtherSide {
    /// Its inputs.
    pub session: Session,
    /// What they yielded; while this side is `shown`, what those of the desk did.
    pub report: Option<Report>,
    /// Whether the desk shows this side.
    pub shown: bool,
    /// How many sources the desk has: the numbers of these follow.
    first: usize,
    compared: Option<Comparison>,
}

impl OtherSide {
    pub fn new(session: Session) -> Self {
        Self { session, report: None, shown: false, first: 0, compared: None }
    }

    /// Reads and compares; gives back the report to show: that of the newer text, unless the reader wants to see the older.
    pub fn compare(&mut self, main: Report, wish: &AnalysisOptions, seen: &AnalysisOptions) -> Report {
        self.session.dismiss(wish.dismissals.clone());
        let other = match self.report.take().filter(|_| seen.corrections == wish.corrections) {
            Some(mut report) => {
                if seen.dismissals != wish.dismissals {
                    self.session.judge(&mut report);
                }
                report
            }
            None => {
                self.first = main.sources.len();
                self.session.correct(wish.corrections.clone());
                self.session.number_from(u32::try_from(self.first).unwrap_or(u32::MAX));
                self.session.analyze()
            }
        };
        self.compared = other.understood().then(|| compare(&main, &other, wish.turned));
        self.shown = self.compared.as_ref().is_some_and(|it| it.swapped == wish.older);
        let (shown, kept) = if self.shown { (other, main) } else { (main, other) };
        self.report = Some(kept);
        shown
    }

    /// Adds to the brief of the report that is shown what the other side has.
    pub fn add_to_summary<'a>(&'a self, brief: &mut ReportSummary<'a>) {
        let other = self.report.as_ref().map(|it| it.sources.as_slice()).unwrap_or_default();
        let shown = std::mem::take(&mut brief.sources);
        let (first, second) = if self.shown { (other, &*shown) } else { (&*shown, other) };
        let inputs = first.last().map_or(0, |it| it.input + 1);
        let beyond = second.iter().map(|it| SourceReport { input: it.input + inputs, ..it.clone() });
        brief.sources = Cow::Owned(first.iter().cloned().chain(beyond).collect());
        brief.compared = self.compared.as_ref().map_or(Cow::Borrowed(&[]), |it| Cow::Borrowed(std::slice::from_ref(it)));
    }

    /// Whether a source is one of these.
    pub fn contains_source(&self, source: u32) -> bool {
        source as usize >= self.first
    }
}
