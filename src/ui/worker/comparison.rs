//! The second side of a comparison. It has its own session, so that the two texts are not merged.

use std::borrow::Cow;

use porthole_explain::compare::compare;
use porthole_explain::compare::comparison::Comparison;
use porthole_session::Session;
use porthole_session::report::{Report, SourceReport};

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
    first_source: usize,
    compared: Option<Comparison>,
}

impl OtherSide {
    pub(crate) fn new(session: Session) -> Self {
        Self { session, report: None, shown: false, first_source: 0, compared: None }
    }

    /// Analyses this side and compares it with `main`. Returns the report to show: the newer one, unless the user has chosen the older.
    pub(crate) fn compare(&mut self, main: Report, options: &AnalysisOptions, last_options: &AnalysisOptions) -> Report {
        self.session.dismiss(options.dismissals.clone());
        let other = match self.report.take().filter(|_| last_options.corrections == options.corrections) {
            Some(mut report) => {
                if last_options.dismissals != options.dismissals {
                    self.session.judge(&mut report);
                }
                report
            }
            None => {
                self.first_source = main.sources.len();
                self.session.correct(options.corrections.clone());
                self.session.number_from(u32::try_from(self.first_source).unwrap_or(u32::MAX));
                self.session.analyze()
            }
        };
        self.compared = other.understood().then(|| compare(&main, &other, options.turned));
        self.shown = self.compared.as_ref().is_some_and(|it| it.swapped == options.older);
        let (shown, kept) = if self.shown { (other, main) } else { (main, other) };
        self.report = Some(kept);
        shown
    }

    /// Adds the comparison and the hidden side's sources to the summary of the report that is shown.
    pub(crate) fn add_to_summary<'a>(&'a self, summary: &mut ReportSummary<'a>) {
        let other = self.report.as_ref().map_or_default(|it| it.sources.as_slice());
        let shown = std::mem::take(&mut summary.sources);
        let (first, second) = if self.shown { (other, &*shown) } else { (&*shown, other) };
        let inputs = first.last().map_or(0, |it| it.input + 1);
        let renumbered = second.iter().map(|it| SourceReport { input: it.input + inputs, ..it.clone() });
        summary.sources = Cow::Owned(first.iter().cloned().chain(renumbered).collect());
        summary.compared = self.compared.as_ref().map_or(Cow::Borrowed(&[]), |it| Cow::Borrowed(std::slice::from_ref(it)));
    }

    /// Whether a source belongs to this side.
    pub(crate) fn contains_source(&self, source: u32) -> bool {
        source as usize >= self.first_source
    }
}
