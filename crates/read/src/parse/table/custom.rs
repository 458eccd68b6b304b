//! Columns that the user chose: which they are, from the command or from their headers, and how a row splits into them.

pub(crate) mod meaning;
pub(crate) mod translate;

use meaning::{Meaning, normalised};
use porthole_base::strings::{has_random_end, is_name};
use translate::node_readiness;

use crate::ingest::command::split_outside_quotes;
use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, MatchCertainty};
use crate::parse::record::Column;
use crate::parse::table::cell::CellKind;
use crate::parse::table::cut::Cutter;
use crate::parse::table::header::{Apart, header, words_apart};
use crate::parse::table::kinds::identify;

/// Number of rows that are searched for values that identify the kind.
const SAMPLE_ROWS: usize = 8;
const PHASES: [&str; 5] = ["Pending", "Running", "Succeeded", "Failed", "Unknown"];
/// Parts of reasons that only containers have.
const CONTAINER_REASONS: [&str; 6] = ["BackOff", "ErrImage", "OOMKilled", "Container", "PodInitializing", "Evicted"];

/// The columns of such a table.
#[derive(Debug, Default)]
pub(crate) struct Layout {
    pub(crate) resource: String,
    pub(crate) meanings: Vec<Meaning>,
    pub(crate) has_header: bool,
    /// How certain the resource is, if no command names it.
    pub(crate) certainty: Option<MatchCertainty>,
    /// The positions of the columns, if a header shows them.
    cutter: Option<Cutter>,
}

impl Layout {
    /// The table that begins at the first line ahead.
    pub(crate) fn detect(look: Lookahead<'_>, context: &Context) -> Option<Self> {
        if !context.asked.may_show_kubectl() || context.correction.is_some() {
            return None;
        }
        let layout =
            context.asked.prints_values().then(|| Self::of_command(look, context)).flatten().or_else(|| Self::of_header(look, context))?;
        layout.row(look.text(usize::from(layout.has_header))).is_some().then_some(layout)
    }

    fn of_command(look: Lookahead<'_>, context: &Context) -> Option<Self> {
        let resource = context.resource()?;
        let list = context.typed.command.option("output")?.strip_prefix("custom-columns=")?;
        let columns: Option<Vec<(&str, &str)>> = split_outside_quotes(list, ',').into_iter().map(|it| it.split_once(':')).collect();
        let columns = columns.filter(|it| it.len() > 1)?;
        let meanings: Vec<Meaning> = columns.iter().map(|(title, path)| Meaning::of_path(resource, title, path)).collect();
        let needed = if resource == "events" { "MESSAGE" } else { "NAME" };
        let first = look.text(0);
        let has_header = first.split_whitespace().eq(columns.iter().flat_map(|(title, _)| title.split_whitespace()));
        let cutter = has_header.then(|| cutter(first)).filter(|it| it.columns.len() == columns.len());
        meanings.contains(&Meaning::Column(needed)).then(|| Self {
            resource: resource.to_owned(),
            meanings,
            has_header,
            certainty: None,
            cutter,
        })
    }

    /// Pods or nodes, known by the usual titles of their columns and by their values.
    fn of_header(look: Lookahead<'_>, context: &Context) -> Option<Self> {
        let text = look.text(0);
        let is_title = |byte: u8| byte.is_ascii_alphabetic() || b" _-".contains(&byte);
        if !text.bytes().all(is_title) || !text.trim().contains("  ") || !matches!(context.asked.verb.as_str(), "" | "get") {
            return None;
        }
        let cutter = cutter(text);
        let titles: Vec<String> = cutter.columns.iter().map(|column| normalised(&column.name)).collect();
        let has = |names: &[&str]| titles.iter().any(|title| names.contains(&title.as_str()));
        let rows = (1..look.len().min(SAMPLE_ROWS)).map_while(|at| split(Some(&cutter), titles.len(), look.text(at)));
        let words: Vec<&str> = rows.flatten().flat_map(|cell| cell.split(',')).collect();
        let any = |test: &dyn Fn(&str) -> bool| words.iter().any(|word| test(word));
        let is_default =
            header(text).is_some_and(|it| !identify(&it.columns.iter().map(|col| col.name.as_str()).collect::<Vec<_>>()).is_empty());
        if is_default
            && (has(&["AGE"])
                || !any(&|word| {
                    matches!(word, "true" | "false" | "True" | "False")
                        || word.starts_with("Kubelet")
                        || word == "<none>" && has(&["RESTARTS"])
                }))
        {
            return None;
        }
        // Custom resources have phases and nodes too, but kubectl prints their age.
        let is_chosen = !has(&["AGE"]);
        let has_phase = any(&|word| PHASES.contains(&word));
        let of_pods = has(&["RESTARTS", "RESTARTCOUNT"]) && (is_chosen || has_phase || header(text).is_none())
            || is_chosen && any(&|word| CONTAINER_REASONS.iter().any(|reason| word.contains(reason)))
            || is_chosen
                && has_phase
                && (has(&["POD", "PODNAME", "PODIP", "NODENAME"]) || has(&["NAME"]) && has(&["NODE"]) || any(&has_random_end));
        let of_nodes = any(&|word| word.starts_with("Kubelet") && node_readiness(word).is_some() || word == "NodeStatusUnknown")
            || is_chosen && any(&is_kubelet_version) && any(&|word| node_readiness(word).is_some()) && !has(&["NAMESPACE", "NS"]);
        let resource = match context.resource() {
            Some(requested @ ("pods" | "nodes")) if context.asked.prints_values() => requested,
            None if of_pods => "pods",
            None if of_nodes => "nodes",
            _ => return None,
        };
        let meanings: Vec<Meaning> = titles.iter().map(|title| Meaning::of_title(resource, title)).collect();
        let has_one_name = meanings.iter().filter(|it| **it == Meaning::Column("NAME")).count() == 1;
        let certainty = context.resource().is_none().then_some(MatchCertainty::Likely);
        has_one_name.then(|| Self { resource: resource.to_owned(), meanings, has_header: true, certainty, cutter: Some(cutter) })
    }

    /// The cells of a line with their meanings; `None` if it is not a row.
    pub(crate) fn row<'a>(&'a self, text: &'a str) -> Option<Vec<(&'a Meaning, &'a str)>> {
        let cells: Vec<(&Meaning, &str)> = self.meanings.iter().zip(split(self.cutter.as_ref(), self.meanings.len(), text)?).collect();
        let fits = |(meaning, cell): &(&Meaning, &str)| match meaning {
            // Names of roles contain colons.
            Meaning::Column("NAME") => cell.split(':').all(is_name),
            Meaning::Column("NAMESPACE") => is_name(cell) || *cell == "<none>",
            _ => true,
        };
        cells.iter().all(fits).then_some(cells)
    }
}

fn cutter(header: &str) -> Cutter {
    let columns: Vec<Column> = words_apart(header, 2).into_iter().map(|(start, name)| Column { name: name.to_owned(), start }).collect();
    Cutter { sorts: vec![CellKind::Text; columns.len()], columns, apart: Apart::Place }
}

/// Splits a line by the positions of the header, else by wide gaps, else by single spaces.
fn split<'a>(cutter: Option<&Cutter>, count: usize, text: &'a str) -> Option<Vec<&'a str>> {
    let mut cells = Vec::new();
    let has_gap = text.trim().contains("  ");
    if has_gap && cutter.is_some_and(|it| it.exactly(text, &mut cells)) {
        return cells.iter().map(|(from, to)| text.get(*from..*to)).collect();
    }
    // Below a header with its gaps, a line without any is a sentence.
    let gap = if has_gap || cutter.is_some() { 2 } else { 1 };
    Some(words_apart(text, gap).into_iter().map(|(_, cell)| cell).collect::<Vec<_>>()).filter(|cells| cells.len() == count)
}

/// `v1.34.3`, `v1.31.4-eks-2d5f260`.
fn is_kubelet_version(word: &str) -> bool {
    let minor = word.strip_prefix("v1.").and_then(|rest| rest.split_once('.')).and_then(|(minor, _)| minor.parse::<u8>().ok());
    minor.is_some_and(|minor| minor >= 20)
}
