//! The second side of a comparison. It has its own session, so that the two texts are not merged.

use std::borrow::Cow;

use crate::compare::compare;
use crate::compare::comparison::Comparison;
use crate::report::{Report, SourceReport};
use crate::session::Session;
use crate::ui::worker::protocol::AnalysisOptions;
use crate::ui::worker::report_summary::ReportSummary;

/// The other side of a comparison.
pub(super) struct OtherSide {
    pub session: Session,
    /// The report that is not shown: this side's, or the first side's while this side is `shown`.
    pub report: Option<Report>,
    /// Whether the page shows this side.
    pub shown: bool,
    /// The number of this side's first source. Numbering continues from the first side.
    first: usize,
    compared: Option<Comparison>,
}

impl OtherSide {
    pub fn new(session: Session) -> Self {
        Self { session, report: None, shown: false, first: 0, compared: None }
    }

    /// Analyses this side and compares it with `main`. Returns the report to show: the newer one, unless the user has chosen the older.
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

    /// Adds the comparison and the hidden side's sources to the summary of the report that is shown.
    pub fn add_to_summary<'a>(&'a self, brief: &mut ReportSummary<'a>) {
        let other = self.report.as_ref().map(|it| it.sources.as_slice()).unwrap_or_default();
        let shown = std::mem::take(&mut brief.sources);
        let (first, second) = if self.shown { (other, &*shown) } else { (&*shown, other) };
        let inputs = first.last().map_or(0, |it| it.input + 1);
        let beyond = second.iter().map(|it| SourceReport { input: it.input + inputs, ..it.clone() });
        brief.sources = Cow::Owned(first.iter().cloned().chain(beyond).collect());
        brief.compared = self.compared.as_ref().map_or(Cow::Borrowed(&[]), |it| Cow::Borrowed(std::slice::from_ref(it)));
    }

    /// Whether a source belongs to this side.
    pub fn contains_source(&self, source: u32) -> bool {
        source as usize >= self.first
    }
}
