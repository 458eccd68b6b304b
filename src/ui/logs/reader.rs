//! Reads logs in the worker. Each request reads one batch, so the page cancels a search by no longer continuing it.

use std::collections::BTreeMap;

use porthole_base::order::SharedSort;
use porthole_base::span::Span;
use porthole_base::strings::hash_of;
use porthole_model::cluster::Cluster;
use porthole_model::log_fact::LogText;
use porthole_model::object_ref::ObjectRef;
use serde::{Deserialize, Serialize};

use crate::ui::logs::rows::{Row, arrange};

const BATCH_LINES: u32 = 50_000;
/// The memory for the rows.
const MAX_BYTES: usize = 256 << 20;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Query {
    /// The line to open. It chooses the workload.
    pub anchor: Span,
    /// Words to find in all logs instead.
    pub search: String,
    pub only_errors: bool,
    pub folds: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PageRequest {
    pub query: Query,
    pub rows: (usize, usize),
    /// Whether to make do with what has been read.
    pub stops: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Page {
    /// Until it is, there are no rows, and the request must be repeated.
    pub is_ready: bool,
    /// Whether lines were left unread.
    pub is_partial: bool,
    pub workload: String,
    pub total: usize,
    pub anchor_row: Option<usize>,
    pub first_row: usize,
    /// Each with the name of its pod.
    pub rows: Vec<(String, Row)>,
}

pub(crate) struct Reader {
    query: Query,
    /// The name and the unread lines of each log, in the order of the text.
    logs: Vec<(String, Span)>,
    next_log: usize,
    rows: Vec<Row>,
    bytes: usize,
    summary: Page,
}

impl Reader {
    pub(crate) fn new(cluster: &Cluster, query: &Query) -> Self {
        let own = cluster.log_texts_beside(query.anchor).find(|log| log.span.has_line(query.anchor));
        let workload = own.map_or_default(workload_of);
        let namespace = own.and_then(|own| namespace_of(cluster, own));
        let is_sibling = |log: &LogText, own: &LogText| {
            let is_namesake = !workload.is_empty() && workload_of(log) == workload && log.program == own.program;
            log.span == own.span || is_namesake && namespace_of(cluster, log) == namespace
        };
        let chosen = cluster.log_texts.iter().filter(|log| !query.search.is_empty() || own.is_some_and(|own| is_sibling(log, own)));
        let mut logs: Vec<(String, Span)> =
            chosen.map(|log| (log.name.clone().or(log.program.clone()).unwrap_or_default(), log.span)).collect();
        logs.order_by_key(|(_, span)| *span);
        Self { query: query.clone(), logs, next_log: 0, rows: Vec::new(), bytes: 0, summary: Page { workload, ..Page::default() } }
    }

    pub(crate) fn answers(&self, query: &Query) -> bool {
        self.query == *query
    }

    /// `lines` gives the masked lines `from..to` of a source, so a search cannot find a secret.
    pub(crate) fn page(&mut self, request: &PageRequest, lines: &dyn Fn(u32, u32, u32) -> Vec<String>) -> Page {
        if !self.summary.is_ready {
            if !request.stops {
                self.read_batch(lines);
            }
            self.summary.is_partial = self.next_log < self.logs.len();
            if self.summary.is_partial && !request.stops && self.bytes < MAX_BYTES {
                return self.summary.clone();
            }
            let anchor = (self.query.anchor.source.0, self.query.anchor.line);
            self.drop_copies(anchor);
            arrange(&mut self.rows, self.query.folds, anchor);
            self.summary.anchor_row = self.rows.iter().position(|row| (row.source, row.line) == anchor);
            (self.summary.is_ready, self.summary.total) = (true, self.rows.len());
        }
        let (first_row, end) = request.rows;
        let named = |row: &Row| (self.logs.get(row.log).map_or_default(|(name, _)| name.clone()), row.clone());
        Page { first_row, rows: self.rows.iter().take(end).skip(first_row).map(named).collect(), ..self.summary.clone() }
    }

    /// While a container waits for its restart, `logs` and `logs --previous` print the same run. The log of the anchor keeps its lines.
    fn drop_copies(&mut self, anchor: (u32, u32)) {
        let opened = self.rows.iter().find(|row| (row.source, row.line) == anchor).map(|row| row.log);
        let key = |row: &Row| Some((&self.logs.get(row.log)?.0, row.time?, hash_of(std::iter::once(row.text.as_str()))));
        let keys: Vec<_> = self.rows.iter().map(key).collect();
        let mut owners = BTreeMap::new();
        for (key, log) in keys.iter().zip(&self.rows).filter_map(|(key, row)| Some(((*key)?, row.log))) {
            let owner = owners.entry(key).or_insert(log);
            if Some(log) == opened {
                *owner = log;
            }
        }
        let mut keys = keys.into_iter();
        self.rows.retain(|row| keys.next().flatten().is_none_or(|key| owners.get(&key) == Some(&row.log)));
    }

    /// A large source is read again for every call of `lines`, so one call serves all logs that begin within a batch.
    fn read_batch(&mut self, lines: &dyn Fn(u32, u32, u32) -> Vec<String>) {
        let Some(&(_, Span { source, line: from, .. })) = self.logs.get(self.next_log) else { return };
        let limit = from.saturating_add(BATCH_LINES);
        let is_within = |span: &Span| span.source == source && span.line < limit;
        let last = self.logs.iter().skip(self.next_log).take_while(|(_, span)| is_within(span)).map(|(_, span)| span.last).max();
        let batch = lines(source.0, from, limit.min(last.unwrap_or(from).saturating_add(1)));
        let (search, anchor) = (self.query.search.to_lowercase(), self.query.anchor);
        while let Some((_, span)) = self.logs.get_mut(self.next_log).filter(|(_, span)| is_within(span)) {
            let own = batch.iter().skip(span.line.saturating_sub(from) as usize).zip(span.line.max(from)..=span.last);
            for (text, line) in own.filter(|(text, _)| search.is_empty() || text.to_lowercase().contains(&search)) {
                let before = self.rows.last().filter(|row| row.log == self.next_log && row.line + 1 == line);
                let row = Row { log: self.next_log, source: source.0, line, ..Row::read(text, before) };
                if row.is_error || !self.query.only_errors || (source, line) == (anchor.source, anchor.line) {
                    self.bytes += row.text.len() + size_of::<Row>();
                    self.rows.push(row);
                }
            }
            span.line = limit;
            self.next_log += usize::from(span.last < limit);
        }
    }
}

fn workload_of(log: &LogText) -> String {
    ObjectRef::pod(None, log.name.as_deref().unwrap_or_default()).workload().1.to_owned()
}

/// A log does not record its namespace, but its errors do, and so does its pod.
fn namespace_of<'a>(cluster: &'a Cluster, log: &LogText) -> Option<&'a str> {
    cluster.pod_named(cluster.log_namespace(log), log.name.as_deref()?)?.id.namespace.as_deref()
}

#[cfg(test)]
mod tests {
    use porthole_session::Session;

    use super::*;

    const LOGS: &str = "$ kubectl logs crane-5d8f7c6b94-x2x4z --timestamps
2026-03-04T09:00:01.5Z INFO lifted crate 1
2026-03-04T09:00:02.5Z INFO lifted crate 2
2026-03-04T09:00:04.5Z ERROR cannot reach postgres://crane:Tr0ub4dor-x9@db/quay
$ kubectl logs crane-5d8f7c6b94-k7m2p --timestamps
2026-03-04T09:00:04.25Z INFO starting
$ kubectl logs crane-5d8f7c6b94-k7m2p --timestamps --previous
2026-03-04T09:00:04.25Z INFO starting
$ kubectl logs tally-0 --timestamps
2026-03-04T09:00:00.5Z INFO counted a crate
";

    #[test]
    fn logs_are_merged_folded_filtered_and_searched_without_their_secrets() {
        let mut session = Session::default();
        session.add("logs", LOGS.as_bytes().to_vec());
        let cluster = session.analyze().cluster;
        for (search, only_errors, stops, wanted) in [
            ("", false, false, &[(2, 1), (6, 0), (4, 0)][..]),
            ("", true, false, &[(4, 0)]),
            ("CRATE", false, false, &[(10, 0), (2, 1)]),
            ("Tr0ub4dor", false, false, &[]),
            ("crate", false, true, &[]),
        ] {
            let query = Query { anchor: Span { line: 4, ..Span::default() }, search: search.to_owned(), only_errors, folds: true };
            let mut reader = Reader::new(&cluster, &query);
            assert!(reader.answers(&query));
            let page = reader.page(&PageRequest { query, rows: (0, 9), stops }, &|source, from, to| session.lines(source, from, to));
            assert_eq!(page.rows.iter().map(|(_, row)| (row.line, row.repeats)).collect::<Vec<_>>(), wanted, "{search}");
            assert_eq!(page.is_partial, stops);
        }
    }
}
