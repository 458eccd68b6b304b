//! The logs of several containers in one output. Each is read on its own, so that the work of one never ends the errors of another.

use std::collections::BTreeMap;

use porthole_base::phrase;

use crate::ingest::window::Lookahead;
use crate::parse::format::{Context, Part, Reading, Sink};
use crate::parse::log::begin::LogEvidence;
use crate::parse::log::reading::LogReading;
use crate::parse::log::timing::Mark;
use crate::parse::log::words::describe_log;

#[derive(Default)]
pub(crate) struct ContainerLogs {
    /// In the order of their first lines.
    logs: Vec<LogReading>,
    numbers: BTreeMap<String, usize>,
    current: usize,
}

impl ContainerLogs {
    /// Makes the log of a container the current one. `begin` is called for its first line.
    pub(crate) fn select(&mut self, container: &str, begin: &dyn Fn() -> LogReading, sink: &mut dyn Sink) {
        self.current = self.numbers.get(container).copied().unwrap_or(self.logs.len());
        if self.current == self.logs.len() {
            self.numbers.insert(container.to_owned(), self.current);
            self.logs.push(begin());
        }
        sink.log_mark(Mark::Log(self.current));
    }

    pub(crate) fn current(&mut self) -> Option<&mut LogReading> {
        self.logs.get_mut(self.current)
    }

    pub(crate) fn close(self, sink: &mut dyn Sink) -> Part {
        let mut parts = Vec::new();
        for (number, log) in self.logs.into_iter().enumerate() {
            sink.log_mark(Mark::Log(number));
            parts.push(Box::new(log).close(sink));
        }
        let (count, rows) = (parts.len(), parts.iter().map(|part| part.rows).fold(0, u32::saturating_add));
        match parts.pop() {
            None => Part::new("log", 0, describe_log(None, None, None, 0)),
            Some(only) if count == 1 => only,
            Some(last) => {
                let words = phrase!(
                    "logs of {count} containers, {rows} ‹line|lines›",
                    "{count} 个容器的日志，{rows} 行",
                    count = count,
                    rows = rows
                );
                let namespace = last.namespace.filter(|own| parts.iter().all(|part| part.namespace.as_ref() == Some(own)));
                Part { namespace, ..Part::new("log", rows, words) }
            }
        }
    }
}

/// The output of `kubectl logs --prefix`. A line without a prefix belongs to the log above it.
pub(crate) struct PrefixedLogs {
    pub how: LogEvidence,
    pub context: Context,
    pub logs: ContainerLogs,
}

/// `web-1/app` for a line that begins with `[pod/web-1/app]`.
pub(crate) fn container_in_prefix(line: &str) -> Option<&str> {
    Some(line.strip_prefix("[pod/")?.split_once(']')?.0)
}

impl Reading for PrefixedLogs {
    fn read_lines(&mut self, look: Lookahead<'_>, sink: &mut dyn Sink) -> usize {
        let container = container_in_prefix(look.text(0));
        if container.is_some() || self.logs.current().is_none() {
            self.logs.select(container.unwrap_or_default(), &|| LogReading::new(self.how, look, &self.context), sink);
        }
        self.logs.current().map_or(0, |log| log.read_lines(look, sink))
    }

    fn close(self: Box<Self>, sink: &mut dyn Sink) -> Part {
        self.logs.close(sink)
    }
}
