//! The headline, the open incident and the next commands.

use porthole_base::i18n::{Phrase, Text};
use porthole_diagnose::result::finding::{Severity, Step};
use porthole_diagnose::result::incident::Incident;
use porthole_diagnose::result::verdict::Verdict;
use porthole_diagnose::views::namespace_filter::none_in;
use porthole_session::next_step::{Case, NextStep};
use porthole_session::report::outputs::Outputs;

use crate::ui::state::AppState;
use crate::ui::state::analysis::Analysis;

/// A younger first sign is usually just the newest line of the text, not the start of the incident.
pub(crate) const MIN_AGE_SECS: i64 = 60;

/// The verdict on the current result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    pub verdict: Verdict,
    /// `None` if the verdict names no finding.
    pub severity: Option<Severity>,
    pub title: Phrase,
    /// An explanation, if the title needs one.
    pub why: Option<Text>,
}

impl AppState {
    /// The open incident and its index: the chosen one, or else the first that the namespace filter leaves.
    pub fn shown_incident(&self) -> Option<(usize, &Incident)> {
        let incidents = &self.analysis.as_ref()?.summary.diagnosis.incidents;
        let at = self.incident.into_iter().chain(0..incidents.len()).find(|at| self.is_listed(*at))?;
        incidents.get(at).map(|it| (at, it))
    }

    /// The incident that the user or a link has opened is never hidden.
    fn is_listed(&self, at: usize) -> bool {
        let Some((analysis, namespace)) = self.analysis.as_ref().zip(self.incident_filter()) else { return true };
        let diagnosis = &analysis.summary.diagnosis;
        (self.tracing && self.incident == Some(at))
            || diagnosis.incidents.get(at).is_some_and(|incident| diagnosis.concerns(incident, namespace))
    }

    pub(crate) fn incident_count(&self) -> usize {
        self.analysis.as_ref().map_or(0, |analysis| analysis.summary.diagnosis.incidents.len())
    }

    /// The indices of the incidents that the namespace filter leaves.
    pub(crate) fn listed_incidents(&self) -> Vec<usize> {
        (0..self.incident_count()).filter(|at| self.is_listed(*at)).collect()
    }

    pub(crate) fn hidden_incidents(&self) -> usize {
        self.incident_count() - self.listed_incidents().len()
    }

    /// For how many seconds an incident has lasted at least; `None` if the text does not show it.
    pub fn incident_age(&self, index: usize) -> Option<i64> {
        let secs = self.analysis.as_ref()?.summary.incident_ages.get(index).copied().flatten();
        secs.filter(|secs| *secs >= MIN_AGE_SECS)
    }

    /// The incident to open in a new result: the one that the user chose in the previous result, or else the first.
    pub(super) fn same_incident(&self, next: &Analysis) -> Option<usize> {
        let incidents = &next.summary.diagnosis.incidents;
        // A restored session knows its incident only by index.
        let noted = self.incident.filter(|at| self.analysis.is_none() && *at < incidents.len());
        let chosen = self.shown_incident().filter(|_| self.tracing).and_then(|(_, it)| self.analysis.as_ref()?.finding(it.root));
        let again =
            chosen.and_then(|it| next.find_same(it)).and_then(|root| incidents.iter().position(|it| it.findings().any(|at| at == root)));
        noted.or(again).or((!incidents.is_empty()).then_some(0))
    }

    /// The headline; `None` until some input has been recognised.
    pub fn headline(&self) -> Option<Headline> {
        let diagnosis = &self.analysis.as_ref().filter(|it| it.summary.understood())?.summary.diagnosis;
        if let Some(namespace) = self.incident_filter().filter(|_| self.shown_incident().is_none() && !diagnosis.incidents.is_empty()) {
            let title = none_in(namespace, self.hidden_incidents());
            return Some(Headline { verdict: Verdict::NothingJudged, severity: None, title, why: None });
        }
        let first = diagnosis.headline();
        let (severity, title) =
            self.shown_incident().map_or((first.severity, first.title), |(_, it)| (Some(it.severity), it.headline.clone()));
        Some(Headline { verdict: first.verdict, severity, title, why: first.why })
    }

    fn with_case<'a, T>(&'a self, answer: impl FnOnce(&Case<'a, '_>) -> T) -> Option<T> {
        let summary = &self.analysis.as_ref()?.summary;
        let outputs = Outputs::new(&summary.sources);
        let mut case = Case::new(&summary.diagnosis, &summary.search, &outputs);
        case.also_run = self.inputs.iter().filter_map(|input| self.pastes.command_of(input.id)).collect();
        case.namespace = self.incident_filter();
        Some(answer(&case))
    }

    pub(crate) fn next_step(&self) -> NextStep<'_> {
        self.with_case(|case| case.next_step(self.shown_incident().map(|(_, incident)| incident))).unwrap_or(NextStep::None)
    }

    /// The commands to run next, without those that the user has already run.
    pub fn next_steps(&self) -> Vec<&Step> {
        match self.shown_incident() {
            Some((_, incident)) => self.with_case(|case| case.open_steps(incident)).unwrap_or_default(),
            None => self.next_step().first().into_iter().collect(),
        }
    }
}
