//! The checks of every target: no panic, blocks in order and in range, spans in range, and the same result for any chunk size.

use std::io::Read;

use porthole_base::span::{SourceId, Span};
use porthole_diagnose::{Options, diagnose};
use porthole_model::build::Builder;
use porthole_read::ingest::sources::Source;
use porthole_read::ingest::window::Window;
use porthole_read::parse::format::{Context, Sink};
use porthole_read::parse::reader::{Read as Block, read};
use porthole_read::parse::record::Record;
use porthole_session::Session;

/// The costly checks run on one input in this many, chosen by its length, so that an input always gets the same checks.
const COSTLY_EVERY: usize = 16;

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
    let mut window = Window::new(SourceId(0), from, usize::MAX).ok()?;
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

/// Reads an input below `prefix`, which selects its format, and builds the model. Some inputs are also read in small chunks, and some
/// are diagnosed.
pub fn below(prefix: &str, input: &[u8]) {
    let text = [prefix.as_bytes(), input].concat();
    let mut builder = Builder::default();
    let mut bytes = text.as_slice();
    let Ok(mut window) = Window::new(SourceId(0), &mut bytes, 0) else { return };
    read(&mut window, "paste", &[], &mut builder);
    let clusters = builder.clusters(&[1]);
    match input.len() % COSTLY_EVERY {
        0 => assert_eq!(blocks(&mut text.as_slice()), blocks(&mut Drip(&text, 7)), "the result depends on the chunk size"),
        1 | 2 => clusters.iter().for_each(|cluster| drop(diagnose(cluster, &Options::default()))),
        _ => {}
    }
}

/// Reads an input as the fetched log of a ready pod, with a time before each line.
pub fn fetched_log(input: &[u8]) {
    let mut log = Vec::new();
    for (line, second) in input.split_inclusive(|byte| *byte == b'\n').zip((0..3_600).step_by(5)) {
        log.extend(format!("2026-03-04T09:{:02}:{:02}Z ", second / 60, second % 60).bytes());
        log.extend(line);
    }
    let prefix = "$ kubectl get pods\nNAME    READY   STATUS    RESTARTS   AGE\nweb-1   1/1     Running   0          9d\n\
        $ kubectl logs web-1 --since=10m --tail=100 --timestamps --limit-bytes=1000000\n";
    below(prefix, &log);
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
