//! Finds out whether the inputs already contain what a command prints. An outage has thousands of both, so the outputs are indexed.

use std::collections::{BTreeMap, BTreeSet};

use porthole_base::command_line::CommandLine;
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_diagnose::result::finding::Step;
use porthole_diagnose::views::glance::was_run_on_other_node;
use porthole_read::parse::describe::reading::description_of;

use crate::report::{ANSWER, BlockReport, SourceReport};

#[derive(Default)]
pub struct Outputs<'a> {
    /// The blocks that show their command.
    typed: Vec<(CommandLine, &'a BlockReport)>,
    /// Positions in `typed`, by each argument and by all arguments.
    by_word: BTreeMap<String, Vec<usize>>,
    by_arguments: BTreeMap<Vec<String>, Vec<usize>>,
    /// The descriptions without a command or its namespace, by what they were taken for.
    descriptions: BTreeMap<&'a str, Vec<&'a BlockReport>>,
    /// The kind of each table without a command, and whether it has all namespaces.
    tables: BTreeSet<(&'a str, bool)>,
    confirmed: Vec<CommandLine>,
}

impl<'a> Outputs<'a> {
    pub fn new(sources: &'a [SourceReport]) -> Self {
        let mut outputs = Self::default();
        for block in sources.iter().flat_map(|source| &source.blocks) {
            if let Some(command) = block.whole.as_deref().or(block.command.as_deref()) {
                // A suggestion names the namespace that the description has shown.
                if block.format == "describe" && !CommandLine::parse(command).has("namespace") && !command.contains('|') {
                    outputs.descriptions.entry(&block.taken_for.en).or_default().push(block);
                }
                for request in CommandLine::parse_all(command) {
                    outputs.add_typed(request, block);
                }
            } else if block.format == "describe" {
                outputs.descriptions.entry(&block.taken_for.en).or_default().push(block);
            } else if block.format == "table"
                && let Some(kind) = &block.resource
            {
                outputs.tables.insert((kind, block.namespace.as_deref() == Some("*")));
            }
        }
        outputs
    }

    fn add_typed(&mut self, request: CommandLine, block: &'a BlockReport) {
        if block.format == ANSWER && block.rows > 0 {
            self.confirmed.push(request.clone());
        }
        for word in &request.arguments {
            self.by_word.entry(word.clone()).or_default().push(self.typed.len());
        }
        if has_beginning(block) {
            self.by_arguments.entry(request.arguments.clone()).or_default().push(self.typed.len());
        }
        self.typed.push((request, block));
    }

    /// Whether they contain everything that a step would print, on its node. A step that makes changes is never redundant.
    pub fn has_output_of(&self, diagnosis: &Diagnosis, step: &Step) -> bool {
        step.safe && self.contains(step) && !was_run_on_other_node(diagnosis, step)
    }

    /// Whether a command was run, or its output is part of a broader one, such as a collection's list of all pods.
    pub fn is_redundant(&self, step: &Step) -> bool {
        self.was_run(&step.line()) || !step.command.is_empty() && self.contains(step)
    }

    pub fn was_run(&self, command: &CommandLine) -> bool {
        let words = &command.arguments;
        let with_rarest_word = words.iter().map(|word| self.by_word.get(word)).min_by_key(|places| places.map(Vec::len)).flatten();
        if self.typed_at(with_rarest_word).any(|(typed, block)| command.was_run_as(typed) && !is_broader_refusal(block, command)) {
            return true;
        }
        // A description that was copied without its command still names what it describes.
        words.get(1).is_some_and(|verb| verb == "describe") && words.iter().skip(3).any(|name| !self.descriptions_of(name).is_empty())
    }

    /// Whether the user has answered yes to the question about a command's output.
    pub fn is_confirmed(&self, step: &Step) -> bool {
        self.confirmed.iter().any(|typed| step.line().was_run_as(typed))
    }

    fn contains(&self, step: &Step) -> bool {
        step.parsed().lines().iter().all(|request| self.has_typed(request) || self.has_untyped(request))
    }

    fn has_typed(&self, request: &CommandLine) -> bool {
        // A broader request has the first of these arguments.
        let beginnings = (1..=request.arguments.len()).filter_map(|count| request.arguments.get(..count));
        beginnings.flat_map(|arguments| self.typed_at(self.by_arguments.get(arguments))).any(|(typed, block)| {
            // A narrower request can succeed where a broader one was refused.
            typed.includes(request) && (!block.is_error() || request.includes(typed))
        })
    }

    fn has_untyped(&self, request: &CommandLine) -> bool {
        match request.arguments.as_slice() {
            [_, verb, kind, name] if verb == "describe" => {
                self.descriptions_of(name).iter().any(|block| block.resource.as_ref() == Some(kind) && has_beginning(block))
            }
            [_, verb, kind] if verb == "get" => {
                let only_selects_namespace = request.output_options().all(|(name, _)| matches!(name, "all-namespaces" | "namespace"));
                self.tables.contains(&(kind, true)) && only_selects_namespace
                    || self.tables.contains(&(kind, false)) && request.output_options().next().is_none()
            }
            _ => false,
        }
    }

    fn typed_at(&self, places: Option<&Vec<usize>>) -> impl Iterator<Item = &(CommandLine, &'a BlockReport)> {
        places.into_iter().flatten().filter_map(|at| self.typed.get(*at))
    }

    fn descriptions_of(&self, name: &str) -> &[&'a BlockReport] {
        self.descriptions.get(description_of(name).en.as_str()).map_or(&[], Vec::as_slice)
    }
}

/// A description with an issue has lost its beginning.
fn has_beginning(block: &BlockReport) -> bool {
    block.format != "describe" || block.issues.iter().all(|issue| issue.is_about_encoding())
}

/// A request for one namespace can succeed where that for all was refused.
fn is_broader_refusal(block: &BlockReport, request: &CommandLine) -> bool {
    block.is_error() && block.namespace.as_deref() == Some("*") && request.output_options().all(|(name, _)| name != "all-namespaces")
}
