//! The test for a command of the user: it was run again, and printed its sign of success.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::command_line::CommandLine;
use porthole_base::span::Span;
use porthole_model::log_fact::{DRAIN_DONE, ROLLOUT_DONE, WAIT_DONE};
use porthole_model::provenance::Origin;

use crate::prelude::*;
use crate::recovery::proof::logs::is_complaint;
use crate::recovery::proof::{NewerOutputs, TestResult};
use crate::texts::recovery_proof as texts;

#[derive(Clone, Copy)]
pub(super) struct Run<'a> {
    origin: &'a Origin,
    has_failed: bool,
    /// Whether no format reads its output, or a part of it.
    is_unjudged: bool,
}

impl NewerOutputs<'_> {
    /// Tests the last run of a command, or of any kubectl command that needs the API server.
    pub(in crate::recovery) fn has_successful_run(&self, failed: &Origin, must_be_same: bool) -> TestResult {
        let runs = self.runs_of(must_be_same.then_some(failed));
        let Some(last) = runs.last().filter(|last| (self.has)(last.origin.start)) else { return TestResult::Unproved(say!(lacks_run)) };
        if last.has_failed {
            TestResult::Fails
        } else if failed.host != last.origin.host || failed.typed.has_sudo != last.origin.typed.has_sudo {
            TestResult::Unproved(say!(lacks_run))
        } else if !must_be_same {
            TestResult::Works(last.origin.start, say!(answers))
        } else if last.is_unjudged {
            TestResult::Unproved(say!(lacks_sign))
        } else {
            TestResult::Works(last.origin.start, say!(succeeds))
        }
    }

    /// Whether a command was run again, and has printed something other than an error or a sign of success.
    pub(in crate::recovery) fn has_unjudged_run(&self, failed: &Origin) -> bool {
        let runs = self.runs_of(Some(failed));
        // Another answer is no sign of a change if the answers alternate anyway.
        let alternates = runs.array_windows().any(|[before, after]| !before.has_failed && after.has_failed);
        !alternates && runs.last().is_some_and(|last| (self.has)(last.origin.start) && last.is_unjudged && !last.has_failed)
    }

    /// Whether each run of a request got an answer without an error; empty for any other command.
    pub(in crate::recovery) fn results_of_request(&self, failed: &Origin) -> Vec<bool> {
        self.runs_of(Some(failed)).iter().filter(|_| is_request(&failed.typed)).map(|run| !run.has_failed).collect()
    }

    fn runs_of(&self, command: Option<&Origin>) -> &[Run<'_>] {
        self.runs.get_or_init(|| runs_by_command(self.now)).get(&command.map(key)).map_or(&[], Vec::as_slice)
    }
}

/// Equal for all runs of a command. A request stays the same if the user adds an option that prints its status.
fn key(origin: &Origin) -> String {
    let typed = &origin.typed;
    let url = typed.operands.iter().chain(&typed.passed_on).find(|word| word.contains("://")).filter(|_| typed.inner_program() == "curl");
    let pod = typed.operands.first().filter(|_| typed.is_kubectl());
    url.map_or_else(|| typed.canonical(), |url| format!("{url} {}", pod.map_or("", String::as_str)))
}

/// A command that changes something meets another state each time, so its earlier results say nothing about chance.
fn is_request(command: &CommandLine) -> bool {
    if command.is_kubectl() { command.verb == "exec" || command.has("raw") } else { command.program != "helm" }
}

/// Such a command prints no error if it is interrupted, or if its output is copied before it has finished.
fn waits(command: &CommandLine) -> bool {
    let is_rollout_status = command.verb == "rollout" && command.operands.first().is_some_and(|word| word == "status");
    command.is_kubectl() && (is_rollout_status || matches!(command.verb.as_str(), "drain" | "wait"))
}

fn runs_by_command(cluster: &Cluster) -> BTreeMap<Option<String>, Vec<Run<'_>>> {
    let mut errors = Vec::new();
    errors.extend(cluster.messages.iter().filter(|message| !message.text.starts_with("Warning")).map(|message| message.span));
    errors.extend(cluster.logs.iter().filter(|fact| is_complaint(fact)).map(|fact| fact.last_span));
    errors.extend(cluster.checks.iter().filter(|check| !check.passed).map(|check| check.span));
    let start_of = |line: Span| Some(cluster.provenance.origin(line)?.start);
    let failed: BTreeSet<Span> = errors.into_iter().filter_map(start_of).collect();
    let unjudged = cluster.observations.unjudged.iter().filter_map(|output| start_of(*output.lines.first()?));
    let unjudged: BTreeSet<Span> = unjudged.collect();
    let listing: BTreeSet<Span> = cluster.scope.listings.iter().filter_map(|list| start_of(list.span)).collect();
    let last_lines = [ROLLOUT_DONE, DRAIN_DONE, WAIT_DONE].into_iter().flat_map(|signature| cluster.logs_meaning(signature));
    let finished: BTreeSet<Span> = last_lines.filter_map(|line| start_of(line.last_span)).collect();
    let mut runs: BTreeMap<_, Vec<Run<'_>>> = BTreeMap::new();
    for origin in &cluster.provenance.origins {
        let command = &origin.typed;
        let has_failed = failed.contains(&origin.start) || (waits(command) && !finished.contains(&origin.start));
        let run = Run { origin, has_failed, is_unjudged: unjudged.contains(&origin.start) };
        runs.entry(Some(key(origin))).or_default().push(run);
        let needs_server = matches!(command.verb.as_str(), "get" | "describe" | "apply" | "cluster-info") && !command.is_dry_run();
        if needs_server || listing.contains(&origin.start) {
            runs.entry(None).or_default().push(run);
        }
    }
    runs
}
