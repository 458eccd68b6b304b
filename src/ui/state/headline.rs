//! What the page says before anything else, and what stands in the title of its tab.

use crate::base::i18n::{Phrase, Text};
use crate::diagnose::diagnosis::Limit;
use crate::diagnose::finding::{Severity, Step};
use crate::diagnose::glance;
use crate::diagnose::incident::Incident;
use crate::diagnose::verdict::Verdict;
use crate::report::{ANSWER, SourceReport, answered};
use crate::ui::state::AppState;
use crate::ui::state::analysis::Analysis;

/// A younger first sign is usually just the newest line of the text, not the start of the incident.
const MIN_AGE_SECS: i64 = 60;

/// The verdict on what is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// What was found, all in all.
    pub verdict: Verdict,
    /// How bad it is, where it is a fault or a remark.
    pub severity: Option<Severity>,
    /// In one line.
    pub title: Phrase,
    /// What that means, where the title leaves it open.
    pub why: Option<Text>,
}

impl AppState {
    /// The incident in sight: the chosen one, else the gravest.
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

    /// The incident of a new result that the reader has chosen in the one before; else its gravest.
    pub(super) fn same_incident(&self, next: &Analysis) -> Option<usize> {
        let incidents = &next.brief.diagnosis.incidents;
        // A session that is taken up again has its incident noted by its place.
        let noted = self.incident.filter(|at| self.analysis.is_none() && *at < incidents.len());
        let chosen = self.shown_incident().filter(|_| self.tracing).and_then(|(_, it)| self.analysis.as_ref()?.finding(it.root));
        let again =
            chosen.and_then(|it| next.find_same(it)).and_then(|root| incidents.iter().position(|it| it.findings().any(|at| at == root)));
        noted.or(again).or((!incidents.is_empty()).then_some(0))
    }

    /// The headline; `None` until something was read and understood.
    pub fn headline(&self) -> Option<Headline> {
        let diagnosis = &self.analysis.as_ref().filter(|it| it.brief.understood())?.brief.diagnosis;
        let first = diagnosis.headline();
        let (severity, title) =
            self.shown_incident().map_or((first.severity, first.title), |(_, it)| (Some(it.severity), it.headline.clone()));
        Some(Headline { verdict: first.verdict, severity, title, why: first.why })
    }

    /// Whether a paste that does not show its command looks like what that one prints.
    fn fits(&self, input: u32, command: &str) -> bool {
        let (Some(at), Some(analysis)) = (self.inputs.iter().position(|it| it.id == input), &self.analysis) else { return false };
        let format = match command.split_whitespace().nth(1) {
            Some("describe") => "describe",
            Some("logs") => "log",
            _ => "",
        };
        let mut blocks = analysis.brief.sources.iter().filter(|it| it.input == at).flat_map(|it| &it.blocks);
        blocks.all(|it| it.command.is_none() && (format.is_empty() || it.format == format))
    }

    /// What to run next, without what was run already, and what it is for.
    pub fn next_steps(&self) -> Vec<&Step> {
        let Some(brief) = self.analysis.as_ref().map(|it| &it.brief) else { return Vec::new() };
        let diagnosis = &*brief.diagnosis;
        let done = |command: &str| {
            answered(&brief.sources, command) || self.ran.iter().any(|(id, it)| **it == *command && self.fits(*id, command))
        };
        if let Some((_, incident)) = self.shown_incident() {
            // Whoever has seen the cause needs no more commands, but what to do.
            let seen = |it: &&SourceReport| it.blocks.iter().any(|it| it.format == ANSWER && it.rows > 0);
            let seen: Vec<SourceReport> = brief.sources.iter().filter(seen).cloned().collect();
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
