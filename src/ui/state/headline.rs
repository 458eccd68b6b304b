//! The headline, the open incident and the next commands.

use crate::base::command_line::CommandLine;
use crate::base::i18n::{Phrase, Text};
use crate::diagnose::diagnosis::Limit;
use crate::diagnose::finding::{Severity, Step};
use crate::diagnose::glance;
use crate::diagnose::incident::Incident;
use crate::diagnose::verdict::Verdict;
use crate::report::outputs::Outputs;
use crate::report::{ANSWER, SourceReport, answered};
use crate::ui::state::AppState;
use crate::ui::state::analysis::Analysis;

/// A younger first sign is usually just the newest line of the text, not the start of the incident.
const MIN_AGE_SECS: i64 = 60;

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
    /// The open incident and its index: the chosen one, or else the first.
    pub fn shown_incident(&self) -> Option<(usize, &Incident)> {
        let incidents = &self.analysis.as_ref()?.brief.diagnosis.incidents;
        let at = self.incident.unwrap_or(0);
        incidents.get(at).map(|it| (at, it))
    }

    /// For how many seconds an incident has lasted at least; `None` if the text does not show it.
    pub fn incident_age(&self, index: usize) -> Option<i64> {
        let secs = self.analysis.as_ref()?.brief.incident_ages.get(index).copied().flatten();
        secs.filter(|secs| *secs >= MIN_AGE_SECS)
    }

    /// The incident to open in a new result: the one that the user chose in the previous result, or else the first.
    pub(super) fn same_incident(&self, next: &Analysis) -> Option<usize> {
        let incidents = &next.brief.diagnosis.incidents;
        // A restored session knows its incident only by index.
        let noted = self.incident.filter(|at| self.analysis.is_none() && *at < incidents.len());
        let chosen = self.shown_incident().filter(|_| self.tracing).and_then(|(_, it)| self.analysis.as_ref()?.finding(it.root));
        let again =
            chosen.and_then(|it| next.find_same(it)).and_then(|root| incidents.iter().position(|it| it.findings().any(|at| at == root)));
        noted.or(again).or((!incidents.is_empty()).then_some(0))
    }

    /// The headline; `None` until some input has been recognised.
    pub fn headline(&self) -> Option<Headline> {
        let diagnosis = &self.analysis.as_ref().filter(|it| it.brief.understood())?.brief.diagnosis;
        let first = diagnosis.headline();
        let (severity, title) =
            self.shown_incident().map_or((first.severity, first.title), |(_, it)| (Some(it.severity), it.headline.clone()));
        Some(Headline { verdict: first.verdict, severity, title, why: first.why })
    }

    /// The short form of the open incident.
    #[cfg(feature = "web")]
    pub(crate) fn short_answer(&self) -> Option<crate::export::short::ShortAnswer<'_>> {
        let (diagnosis, (_, incident)) = (&self.analysis.as_ref()?.brief.diagnosis, self.shown_incident()?);
        crate::export::short::ShortAnswer::new(diagnosis, incident, self.next_steps().first().copied())
    }

    /// Whether a paste without a command line looks like the output of `command`.
    fn fits(&self, input: u32, command: &str) -> bool {
        let (Some(at), Some(analysis)) = (self.inputs.iter().position(|it| it.id == input), &self.analysis) else { return false };
        let format = match CommandLine::parse(command).verb.as_str() {
            "describe" => "describe",
            "logs" => "log",
            _ => "",
        };
        let mut blocks = analysis.brief.sources.iter().filter(|it| it.input == at).flat_map(|it| &it.blocks);
        blocks.all(|it| it.command.is_none() && (format.is_empty() || it.format == format))
    }

    /// The commands to run next, without those that the user has already run.
    pub fn next_steps(&self) -> Vec<&Step> {
        let Some(summary) = self.analysis.as_ref().map(|it| &it.brief) else { return Vec::new() };
        let diagnosis = &*summary.diagnosis;
        let outputs = Outputs::new(&summary.sources);
        let done =
            |command: &str| outputs.is_redundant(command) || self.ran.iter().any(|(id, it)| **it == *command && self.fits(*id, command));
        if let Some((_, incident)) = self.shown_incident() {
            // A user who has confirmed the cause needs the fix, not more commands.
            let seen = |source: &&SourceReport| source.blocks.iter().any(|block| block.format == ANSWER && block.rows > 0);
            let seen: Vec<SourceReport> = summary.sources.iter().filter(seen).cloned().collect();
            let found = incident.settle.iter().any(|it| answered(&seen, &it.command));
            return if found { Vec::new() } else { glance::next_steps(diagnosis, incident, &done) };
        }
        let headline = diagnosis.headline();
        // A verdict that names no fault and cannot call the cluster healthy asks for the output that is missing.
        if headline.severity.is_none() && headline.verdict != Verdict::Healthy && diagnosis.limit != Some(Limit::PartlyRead) {
            return diagnosis.not_judged.iter().map(|gap| &gap.step).filter(|it| !done(&it.command)).collect();
        }
        let unexplained = diagnosis.unexplained.first().map(|it| &it.next);
        let note = || diagnosis.first_note().filter(|_| Verdict::from_diagnosis(diagnosis) == Verdict::NothingJudged).map(|it| &it.next);
        unexplained.or_else(note).into_iter().flatten().filter(|it| !done(&it.command)).collect()
    }
}
