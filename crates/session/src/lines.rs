//! The masked lines of a text. A text that was too large to be kept is read again.

use std::io::Read;
use std::ops::ControlFlow;

use porthole_base::span::SourceId;
use porthole_read::ingest::sources::{STEP, Source, lines_of};
use porthole_read::ingest::unpack::{Limits, unpack};
use porthole_read::ingest::window::Window;
use porthole_redact::hit::{Found, Tally, tally};
use porthole_redact::masked;
use porthole_redact::scan::Scan;

use crate::Session;

impl Session {
    /// The lines `from..to` (1-based) of a text, with every secret masked.
    pub fn lines(&self, source: u32, from: u32, to: u32) -> Vec<String> {
        let Some(source) = self.source(source) else { return Vec::new() };
        let last = source.lines.saturating_add(1);
        let (from, to) = (from.max(1).min(last), to.min(last));
        if from >= to {
            return Vec::new();
        }
        // The nearest indexed line at or before `from`.
        let step = (from - 1) / STEP;
        let known = step * STEP + 1;
        let start = source.index.get(step as usize).copied().unwrap_or_default() as usize;
        let lines = match &source.text {
            Some(text) => lines_of(text, start, known, from, to),
            None => self.lines_again(source, from, to),
        };
        lines.into_iter().map(|(at, line)| self.recurring.apply(masked(&line, at, self.secrets(source))).into_owned()).collect()
    }

    /// The number of secrets in each text, by kind. Scans the texts if necessary.
    pub fn tallies(&self) -> Vec<Vec<Tally>> {
        self.sources.iter().map(|it| tally(self.secrets(it))).collect()
    }

    /// The secrets of a text. The scan is deferred until a line is needed, so that it does not slow down reading.
    pub(crate) fn secrets<'a>(&self, source: &'a Source) -> &'a [Found] {
        source.secrets.get_or_init(|| {
            if let Some(text) = &source.text {
                let mut scan = Scan::default();
                scan.push(text);
                return scan.finish();
            }
            let mut found = Vec::new();
            self.read_again(source, &mut |content| found = Window::secrets(content));
            found
        })
    }

    pub(crate) fn source(&self, number: u32) -> Option<&Source> {
        self.sources.get(number.checked_sub(self.first)? as usize)
    }

    /// Reads a text again that was too large to be kept.
    fn lines_again(&self, source: &Source, from: u32, to: u32) -> Vec<(usize, String)> {
        let mut lines = Vec::new();
        self.read_again(source, &mut |content| {
            if let Ok(mut window) = Window::new(SourceId::default(), content, 0) {
                lines = window.lines(from, to);
            }
        });
        lines
    }

    fn read_again(&self, source: &Source, read: &mut dyn FnMut(&mut dyn Read)) {
        let Some(input) = self.inputs.get(source.input) else { return };
        unpack(&input.name, input.origin.as_ref(), Limits::default(), &mut |packed| {
            if packed.path != source.name {
                return ControlFlow::Continue(());
            }
            // Reading may have stopped before the end.
            read(&mut packed.content.take(source.bytes));
            ControlFlow::Break(())
        });
    }
}
