//! The checks of every target: no panic, blocks in order and in range, spans in range, and the same result for any chunk size.

use std::io::Read;

use porthole::base::span::{SourceId, Span};
use porthole::ingest::sources::Source;
use porthole::ingest::window::Window;
use porthole::parse::format::{Context, Sink};
use porthole::parse::reader::{Read as Block, read};
use porthole::parse::record::Record;
use porthole::session::Session;

/// Counts records, and notes how far their spans reach.
#[derive(Default)]
struct Counter {
    records: u64,
    max_offset: u32,
    max_line: u32,
}

impl Counter {
    fn check(&mut self, span: Span) {
        assert!(span.start <= span.end && span.line >= 1, "{span:?}");
        self.max_offset = self.max_offset.max(span.end);
        self.max_line = self.max_line.max(span.line);
    }
}

impl Sink for Counter {
    fn begin(&mut self, at: Span, _context: &Context) {
        self.check(at);
    }

    fn record(&mut self, record: Record<'_>) {
        self.records += 1;
        match record {
            Record::Row(row) | Record::Usage(row) => self.check(row.span),
            Record::Described(it) => self.check(it.span),
            Record::Event(it) => self.check(it.span),
            Record::Address(it) => self.check(it.span),
            Record::Message(it) => self.check(it.span),
            Record::Log(it) => self.check(it.span),
            Record::Object(it) => {
                let mut open = vec![it.value];
                while let Some(value) = open.pop() {
                    self.check(it.span(value));
                    open.extend(value.children());
                }
            }
            _ => {}
        }
    }
}

/// A reader that returns a few bytes at a time.
struct Drip<'a>(&'a [u8], usize);

impl Read for Drip<'_> {
    fn read(&mut self, into: &mut [u8]) -> std::io::Result<usize> {
        let n = self.1.min(into.len());
        let (now, later) = self.0.split_at(n.min(self.0.len()));
        into[..now.len()].copy_from_slice(now);
        self.0 = later;
        Ok(now.len())
    }
}

fn blocks(from: &mut dyn Read) -> Option<(Vec<Block>, u64)> {
    let mut sink = Counter::default();
    let mut window = Window::new(SourceId(0), from, None, usize::MAX).ok()?;
    let blocks = read(&mut window, "paste", &[], &mut sink);
    // Spans refer to the decoded text, whose length and lines can differ from those of the input.
    let mut source = Source::default();
    window.finish(&mut source);
    let (length, lines) = (source.text.map_or(0, |text| text.len()), source.lines);
    assert!(sink.max_offset as usize <= length, "a span ends at {} of {length} bytes", sink.max_offset);
    assert!(sink.max_line <= lines, "a span is on line {} of {lines}", sink.max_line);
    let mut last = 0;
    for block in &blocks {
        assert!(
            block.lines.0 > last && block.lines.0 <= block.lines.1 && block.lines.1 <= lines,
            "blocks in order and in range: {blocks:?}"
        );
        last = block.lines.1;
    }
    Some((blocks, sink.records))
}

/// Parses a text whole and in small chunks, then analyses it.
pub fn text(text: &str) {
    let whole = blocks(&mut text.as_bytes());
    let drip = blocks(&mut Drip(text.as_bytes(), 7));
    assert_eq!(whole, drip, "the result depends on the chunk size");
    session(text.as_bytes());
}

/// Analyses an input, and fetches every evidence line.
pub fn session(bytes: &[u8]) {
    let mut session = Session::default();
    session.add("paste", bytes.to_vec());
    let report = session.analyze();
    for finding in &report.diagnosis.findings {
        for evidence in finding.evidence.iter() {
            let (_, line, _) = session.line_text(evidence.span);
            assert!(line > 0);
        }
    }
}
