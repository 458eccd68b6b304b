//! What the sender chooses to share.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use porthole_base::command_line::CommandLine;
use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Finding;
use porthole_model::identity::WorkloadId;
use porthole_session::report::{BlockReport, Report};
use serde::{Deserialize, Serialize};

use crate::draft::Place;
use crate::excerpt::is_received;
use crate::reduce::quotes::proof_spans;

/// An assistant gets all of a paste that has no more lines.
const MAX_PASTE_LINES: u64 = 200;
/// The objects of a longer input do not fit into a link.
pub(crate) const MAX_LINES_IN_LINK: u64 = 3_000;
/// Each incident needs a few quotes and objects, so more than this do not fit into a link.
pub const MAX_INCIDENTS: usize = 12;
/// About as many as a person reads.
pub(super) const MAX_QUOTES: usize = 30;
/// A link has about this many quotes for each line that its findings cite.
const QUOTES_PER_PROOF: usize = 2;
/// The last lines of each failing workload's log, in a drill.
const DRILL_LOG_LINES: u32 = 100;
/// The last lines of each log that a reply adds.
const REPLY_LOG_LINES: u32 = 10;
/// The lines on each side of a chosen one: enough for most tracebacks.
pub(crate) const LOG_CONTEXT: u32 = 30;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Scope {
    /// All objects, and the quotes that the diagnosis and the diagram depend on.
    #[default]
    Needed,
    /// What the incident with this index depends on. If none is open, index 0 is the earlier one that the headline is about.
    Incident(usize),
    /// What this many of the first open incidents depend on.
    Incidents(usize),
    /// Like `Needed`, with the rest of a small paste, in which an assistant may see what no rule has.
    Assistant,
    /// Like `Needed`, with the logs of the failing workloads.
    Drill,
    /// Every line, masked.
    Everything,
}

impl Scope {
    /// The scope of a link for which the user has chosen none.
    pub fn of_link(report: &Report) -> Self {
        let diagnosis = &report.diagnosis;
        if report.sources.iter().any(is_received) || !report.others.is_empty() {
            Self::Needed
        } else if diagnosis.incidents.is_empty() {
            // The outputs after a repair would double its length.
            if diagnosis.leading_past_incident().is_some() { Self::Incident(0) } else { Self::Needed }
        } else if report.lines() > MAX_LINES_IN_LINK {
            Self::Incidents(incidents_in_link(report))
        } else {
            Self::Needed
        }
    }
}

/// Estimates how many of the first incidents a link can hold. To search for the quotes of all would take many analyses of a long text.
pub(super) fn incidents_in_link(report: &Report) -> usize {
    let diagnosis = &report.diagnosis;
    let is_in_table = |line: &Span| {
        let blocks = report.sources.get(line.source.0 as usize).map_or(&[][..], |source| &source.blocks);
        blocks.get(blocks.partition_point(|block| block.lines.1 < line.line)).is_some_and(|block| block.format == "table")
    };
    let mut proofs = BTreeSet::new();
    for (count, incident) in diagnosis.incidents.iter().enumerate() {
        let findings = incident.findings().filter_map(|at| diagnosis.findings.get(at));
        proofs.extend(findings.flat_map(proof_spans).filter(|line| !is_in_table(line)));
        if count == MAX_INCIDENTS || proofs.len() * QUOTES_PER_PROOF > MAX_QUOTES {
            return count.max(1);
        }
    }
    diagnosis.incidents.len()
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contents {
    pub scope: Scope,
    /// The namespace filter. Other namespaces are shared only as far as its incidents need them.
    pub namespace: Option<String>,
    /// The log lines whose neighbours are shared too.
    pub around: Vec<Span>,
}

impl From<Scope> for Contents {
    fn from(scope: Scope) -> Self {
        Self { scope, ..Self::default() }
    }
}

impl Contents {
    /// Whether an assistant gets the rest of the input.
    pub(super) fn has_paste(&self, report: &Report) -> bool {
        report.lines() <= MAX_PASTE_LINES && self.scope == Scope::Assistant && self.namespace.is_none()
    }

    /// The indices of the shared incidents; `None` for the whole diagnosis.
    pub(super) fn incidents(&self, diagnosis: &Diagnosis) -> Option<Vec<usize>> {
        let all = (0..).zip(&diagnosis.incidents);
        match (self.scope, self.namespace.as_deref()) {
            (Scope::Incident(at), _) => Some(vec![at]),
            (_, Some(namespace)) => Some(all.filter(|(_, incident)| diagnosis.concerns(incident, namespace)).map(|(at, _)| at).collect()),
            (Scope::Incidents(count), None) => Some(all.map(|(at, _)| at).take(count).collect()),
            _ => None,
        }
    }

    /// The lines to share beside those that the answer needs, sorted and without overlaps. `first` is the number of the first source.
    pub(super) fn wanted_lines(&self, report: &Report, first: u32) -> Vec<RangeInclusive<Place>> {
        let mut all = Vec::new();
        let is_whole = self.namespace.is_none() && !matches!(self.scope, Scope::Incident(_) | Scope::Incidents(_));
        let is_reply = is_whole && report.sources.iter().any(is_received);
        let has_paste = self.has_paste(report);
        for (source, index) in report.sources.iter().zip(0..) {
            if is_reply && is_received(source) {
                all.push((index, 1)..=(index, source.lines));
                continue;
            }
            for block @ BlockReport { lines: (start, end), .. } in &source.blocks {
                if has_paste && !is_of_exec(block) {
                    all.push((index, *start)..=(index, *end));
                } else if is_reply && block.format == "log" {
                    all.push((index, end.saturating_sub(REPLY_LOG_LINES - 1).max(*start))..=(index, *end));
                }
            }
        }
        let roots = report.diagnosis.incidents.iter().flat_map(|incident| incident.findings());
        let failing = roots.filter_map(|at| report.diagnosis.findings.get(at)).flat_map(Finding::objects);
        let failing: Vec<WorkloadId<'_>> = failing.filter(|_| self.scope == Scope::Drill).map(WorkloadId::of).collect();
        for log in report.cluster.states().flat_map(|state| &state.log_texts) {
            let (span, source) = (log.span, log.span.source.0.saturating_sub(first));
            let pod = log.name.as_deref().and_then(|name| report.cluster.pod_named(log.namespace.as_deref(), name));
            if pod.is_some_and(|pod| failing.iter().any(|workload| workload.is_same(WorkloadId::of(&pod.id)))) {
                all.push((source, span.last.saturating_sub(DRILL_LOG_LINES - 1).max(span.line))..=(source, span.last));
            }
            for open in self.around.iter().filter(|open| span.has_line(**open)) {
                all.push((source, open.line.saturating_sub(LOG_CONTEXT).max(span.line))..=(source, span.last.min(open.line + LOG_CONTEXT)));
            }
        }
        all.order_by_key(|range| *range.start());
        all.dedup_by(|next, before| {
            let overlaps = next.start() <= before.end();
            if overlaps {
                *before = *before.start()..=*before.end().max(next.end());
            }
            overlaps
        });
        all
    }
}

/// A program in a container can print anything, such as a password.
fn is_of_exec(block: &BlockReport) -> bool {
    block
        .command
        .as_deref()
        .map(CommandLine::parse)
        .is_some_and(|typed| !typed.passed_on.is_empty() || typed.verb == "exec" || typed.has_operand("exec"))
}
