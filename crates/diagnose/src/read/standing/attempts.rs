//! An error of a command that the user has run again since.

use std::collections::BTreeMap;

use porthole_base::command_line::CommandLine;
use porthole_base::span::{SourceId, Span};
use porthole_base::strings::same_but_for_digits;
use porthole_catalogue::schema::Speaker;
use porthole_model::cluster::Cluster;
use porthole_model::provenance::Origin;
use porthole_model::statement::Carrier;

use crate::read::Message;
use crate::read::standing::{Resolution, Standing};

/// The commands of one text, in order.
struct Runs<'a> {
    all: Vec<&'a Origin>,
    /// The positions of the commands with a word. A script can leave thousands of errors, and each looks for its retry.
    by_word: BTreeMap<String, Vec<usize>>,
}

impl<'a> Runs<'a> {
    fn new(cluster: &'a Cluster, source: SourceId) -> Self {
        let mut runs = Self { all: Vec::new(), by_word: BTreeMap::new() };
        for origin in cluster.provenance.timing.in_text(source, &cluster.provenance.origins, |origin| origin.start.source) {
            for word in words(&origin.typed) {
                runs.by_word.entry(word.to_owned()).or_default().push(runs.all.len());
            }
            runs.all.push(origin);
        }
        runs
    }

    /// The first run of a command after a line.
    fn retry(&self, own: &Origin, line: Span) -> Option<&'a Origin> {
        let next = self.all.partition_point(|origin| (origin.start.source, origin.start.line) <= (line.source, line.line));
        // A retry has all words of the first run, so the commands with the rarest one are enough.
        let rarest = words(&own.typed).filter_map(|word| self.by_word.get(word)).min_by_key(|positions| positions.len())?;
        let mut later = rarest.get(rarest.partition_point(|at| *at < next)..)?.iter().filter_map(|at| self.all.get(*at));
        later.find(|origin| origin.typed.program == own.typed.program && own.typed.was_run_as(&origin.typed)).copied()
    }
}

/// The arguments and the values of the options.
fn words(command: &CommandLine) -> impl Iterator<Item = &str> {
    command.arguments.iter().map(String::as_str).chain(command.output_options().map(|(_, value)| value))
}

/// Marks errors as superseded if a later run of the same command has a different error.
pub(in crate::read) fn resolve_earlier_attempts(cluster: &Cluster, messages: &mut [Message<'_>]) {
    let is_error = |it: &Message<'_>| matches!(it.speaker, Some(Speaker::Tool | Speaker::Installer)) && it.is_open();
    let run_of = |origin: &Origin| (origin.start.source, origin.command_line);
    let errors: BTreeMap<_, &str> =
        messages.iter().filter(|it| is_error(it)).filter_map(|it| Some((run_of(it.origin?), it.statement.text))).collect();
    let mut by_text = BTreeMap::new();
    for message in messages.iter_mut().filter(|it| is_error(it) && it.statement.carrier != Carrier::Event) {
        let Some(own) = message.origin.filter(|it| !it.command.is_empty()) else { continue };
        let span = message.statement.span;
        let text = *cluster.provenance.timing.text_of(span.source).start();
        let runs = by_text.entry(text).or_insert_with(|| Runs::new(cluster, span.source));
        let Some(retry) = runs.retry(own, span) else { continue };
        // A later run that succeeds with other options does not resolve the first error.
        if errors.get(&run_of(retry)).is_some_and(|error| !same_but_for_digits(error, message.statement.text)) {
            message.standing = Standing::Resolved(Resolution::Superseded);
        }
    }
}
