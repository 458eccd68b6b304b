//! The part of a text that is in memory: the next lines, cleaned. Lines that were read are dropped.

mod lookahead;

use std::borrow::Cow;
use std::io::Read;

use memchr::memchr;
use porthole_base::i18n::Phrase;
use porthole_base::span::{SourceId, Span};
use porthole_redact::hit::Found;
use porthole_redact::masked;
use porthole_redact::scan::Scan;

use crate::ingest::clean::clean;
use crate::ingest::encoding::{Decoder, HEAD};
use crate::ingest::repair::{FILLER, repair};
use crate::ingest::sources::{LineIndex, Source, offset};
use crate::ingest::viewer_prefix::ViewerPrefix;
use crate::ingest::white_space::WhiteSpace;
pub(crate) use crate::ingest::window::lookahead::Lookahead;
use crate::ingest::window::lookahead::Queued;

/// Minimum number of lines ahead, unless the text ends before: enough to recognise a wrapped table.
pub(crate) const AHEAD: usize = 32;
/// How many bytes are read at a time.
const CHUNK: usize = 256 * 1024;
/// Longer lines are split into pieces.
const MAX_LINE_LEN: usize = 64 * 1024;
/// A damaged copy is repaired in one piece, up to this size.
const MAX_REPAIRED: usize = 16 * 1024 * 1024;
/// Texts are read up to this size, because offsets have 32 bits.
const MAX_TEXT_LEN: usize = u32::MAX as usize - 2 * CHUNK;

/// A text being read.
pub struct Window<'a> {
    source: SourceId,
    from: &'a mut dyn Read,
    decoder: Decoder,
    frame: ViewerPrefix,
    index: LineIndex,
    /// Searches for secrets, if the text is read for that purpose.
    secrets: Option<Scan>,
    /// The whole text, while it is small enough to be kept.
    kept: Option<String>,
    may_keep: usize,
    bytes: u64,
    chunk: Vec<u8>,
    /// The decoded text from `base` on.
    raw: String,
    base: usize,
    /// How much of `raw` has been split into lines, and the number of the next line.
    split: usize,
    next_line: u32,
    lines: Vec<Queued>,
    head: usize,
    ended: bool,
    white_space: WhiteSpace,
}

impl<'a> Window<'a> {
    /// Starts reading; `may_keep` is how many bytes of text may be kept. An error says why this is not text.
    pub fn new(source: SourceId, from: &'a mut dyn Read, may_keep: usize) -> Result<Self, Phrase> {
        Self::open(source, from, may_keep, None)
    }

    /// The secrets of a text, which is read only for that.
    pub fn secrets(from: &'a mut dyn Read) -> Vec<Found> {
        let Ok(mut window) = Self::open(SourceId::default(), from, 0, Some(Scan::default())) else { return Vec::new() };
        window.drain();
        window.secrets.take().map_or_default(Scan::finish)
    }

    fn open(source: SourceId, from: &'a mut dyn Read, may_keep: usize, secrets: Option<Scan>) -> Result<Self, Phrase> {
        let head = read_up_to(from, HEAD);
        let filled = head.len();
        let mut window = Self {
            source,
            from,
            decoder: Decoder::new(&head)?,
            frame: ViewerPrefix::default(),
            index: LineIndex::default(),
            secrets,
            kept: Some(String::new()),
            may_keep,
            bytes: 0,
            chunk: Vec::new(),
            raw: String::new(),
            base: 0,
            split: 0,
            next_line: 1,
            lines: Vec::new(),
            head: 0,
            ended: filled < HEAD,
            white_space: WhiteSpace::default(),
        };
        window.bytes = filled as u64;
        window.decode(&head);
        window.repair();
        window.record(0);
        Ok(window)
    }

    /// Repairs the text if its beginning shows damage.
    fn repair(&mut self) {
        let (frame, mut repaired) = repair(&self.raw);
        self.frame = frame;
        if repaired.is_some() && !self.ended {
            let rest = read_up_to(self.from, MAX_REPAIRED);
            self.ended = rest.len() < MAX_REPAIRED;
            self.bytes += rest.len() as u64;
            self.decode(&rest);
            (self.frame, repaired) = repair(&self.raw);
        }
        if let Some(repaired) = repaired {
            self.raw = repaired;
        }
    }

    /// The lines ahead; empty only at the end of the text.
    pub fn look(&mut self) -> Lookahead<'_> {
        while self.lines.len() - self.head < AHEAD && self.split_line() {}
        self.lookahead_view()
    }

    fn lookahead_view(&self) -> Lookahead<'_> {
        Lookahead { source: self.source, raw: &self.raw, base: self.base, lines: self.lines.get(self.head..).unwrap_or_default() }
    }

    /// The number of a line ahead.
    pub fn number(&self, at: usize) -> u32 {
        self.lookahead_view().span(at).line
    }

    /// A line ahead as a terminal would show it, with these secrets masked.
    pub fn masked(&self, at: usize, secrets: &[Found]) -> Cow<'_, str> {
        let look = self.lookahead_view();
        match masked(look.as_it_stands(at), look.span(at).start as usize, secrets) {
            Cow::Borrowed(_) => Cow::Borrowed(look.text(at)),
            Cow::Owned(line) => clean(&line, &self.frame).unwrap_or(line).into(),
        }
    }

    /// Drops the first lines.
    pub fn advance(&mut self, lines: usize) {
        self.head = (self.head + lines).min(self.lines.len());
        if self.head >= 4 * AHEAD {
            self.lines.drain(..self.head);
            self.head = 0;
        }
    }

    /// The raw text ahead, from the first line on, with that line's number. Lines are split again afterwards.
    pub(crate) fn raw(&mut self) -> (&str, Span) {
        if let Some(first) = self.lines.get(self.head) {
            self.split = first.start - self.base;
            self.next_line = first.number;
            self.lines.clear();
            self.head = 0;
        }
        let here = offset(self.base + self.split);
        (
            self.raw.get(self.split..).unwrap_or_default(),
            Span { source: self.source, line: self.next_line, last: self.next_line, start: here, end: here },
        )
    }

    /// The offset of the first byte that was not consumed yet.
    pub(crate) fn position(&self) -> usize {
        self.lines.get(self.head).map_or(self.base + self.split, |first| first.start)
    }

    /// How many bytes of the input were read so far.
    pub(crate) fn bytes_read(&self) -> u64 {
        self.bytes
    }

    /// Whether the raw text ahead begins at the start of a line.
    pub(crate) fn at_line_start(&self) -> bool {
        self.split == 0 || self.raw.as_bytes().get(self.split - 1) == Some(&b'\n')
    }

    /// Reads more; returns whether there was any.
    pub(crate) fn read_more(&mut self) -> bool {
        if self.ended || self.base + self.raw.len() >= MAX_TEXT_LEN {
            return false;
        }
        self.drop_consumed();
        // Double the unread part, so that an object larger than a chunk is only rescanned a logarithmic number of times.
        let wanted = CHUNK.max(self.raw.len() - self.split);
        let mut chunk = std::mem::take(&mut self.chunk);
        if chunk.len() < wanted {
            chunk = vec![0; wanted];
        }
        let filled = fill(self.from, chunk.get_mut(..wanted).unwrap_or_default());
        self.ended = filled < wanted;
        self.bytes += filled as u64;
        self.take(chunk.get(..filled).unwrap_or_default());
        self.chunk = chunk;
        filled > 0
    }

    /// Drops the text before the first line ahead once that is the larger part.
    fn drop_consumed(&mut self) {
        let gone = self.lines.get(self.head).map_or(self.split, |first| first.start - self.base);
        if gone > CHUNK && gone * 2 > self.raw.len() {
            self.raw.drain(..gone);
            self.base += gone;
            self.split -= gone;
        }
    }

    /// The lines `from..to` unchanged, each with its offset; skips those before.
    pub fn lines(&mut self, from: u32, to: u32) -> Vec<(usize, String)> {
        self.skip_chunks_before(from);
        let mut found = Vec::new();
        loop {
            let look = self.look();
            let Some(first) = (0..look.len()).map(|at| look.span(at)).next() else { return found };
            if first.line >= to {
                return found;
            }
            if first.line >= from {
                found.push((look.span(0).start as usize, look.as_it_stands(0).to_owned()));
            }
            self.advance(1);
        }
    }

    /// Drops the chunks that end before a line. Counting line ends is much faster than splitting and cleaning lines.
    fn skip_chunks_before(&mut self, line: u32) {
        while !self.frame.rows {
            let (text, here) = self.raw();
            let lines = bytecount::count(text.as_bytes(), b'\n');
            let Some(last) = text.rfind('\n').filter(|_| here.line.saturating_add(offset(lines)) <= line) else { return };
            self.skip(last + 1, lines);
            if !self.read_more() {
                return;
            }
        }
    }

    /// Drops raw text that was read.
    pub(crate) fn skip(&mut self, bytes: usize, lines: usize) {
        self.split += bytes;
        self.next_line += offset(lines);
    }

    /// The source's data after all of it was read.
    pub fn finish(mut self, source: &mut Source) {
        self.drain();
        source.bytes = self.bytes;
        source.undecoded_line = self.decoder.undecoded_line.map(offset);
        source.text = self.kept.take();
        self.index.into_source(source);
    }

    /// Reads to the end.
    fn drain(&mut self) {
        while self.read_more() {
            self.lines.clear();
            self.head = 0;
            self.split = self.raw.len();
        }
    }

    fn take(&mut self, bytes: &[u8]) {
        let from = self.raw.len();
        self.decode(bytes);
        self.record(from);
    }

    fn decode(&mut self, bytes: &[u8]) {
        let from = self.raw.len();
        self.decoder.push(bytes, &mut self.raw);
        self.white_space.normalise(&mut self.raw, from);
    }

    /// Indexes, searches and keeps the text from this offset on.
    fn record(&mut self, from: usize) {
        let fresh = self.raw.get(from..).unwrap_or_default();
        self.index.push(fresh);
        if let Some(secrets) = &mut self.secrets {
            secrets.push(fresh);
        }
        self.kept.take_if(|kept| kept.len() + fresh.len() > self.may_keep);
        if let Some(kept) = &mut self.kept {
            kept.push_str(fresh);
        }
    }

    /// Adds a line to those ahead.
    fn split_line(&mut self) -> bool {
        let (length, complete) = loop {
            let rest = self.raw.as_bytes().get(self.split..).unwrap_or_default();
            let row = if self.frame.rows { row_end(self.raw.get(self.split..).unwrap_or_default()) } else { None };
            match row.or_else(|| memchr(b'\n', rest)) {
                Some(at) => break (at, rest.get(at) == Some(&b'\n')),
                None if rest.len() >= MAX_LINE_LEN => break (boundary(&self.raw, self.split + MAX_LINE_LEN) - self.split, false),
                None if !self.read_more() => {
                    let rest = self.raw.len() - self.split;
                    if rest == 0 {
                        return false;
                    }
                    break (rest, true);
                }
                None => {}
            }
        };
        let end = self.split + length;
        let line = self.raw.get(self.split..end).unwrap_or_default();
        let bare = line.strip_suffix('\r').unwrap_or(line);
        let start = self.base + self.split;
        let after = (end + usize::from(complete)).min(self.raw.len());
        let last = self.next_line + if self.frame.rows { offset(bytecount::count(bare.as_bytes(), b'\n')) } else { 0 };
        if bare != FILLER {
            self.lines.push(Queued { start, end: start + bare.len(), number: self.next_line, last, clean: clean(bare, &self.frame) });
        } else if let Some(joined) = self.lines.last_mut() {
            joined.last = last;
        }
        self.split = after;
        self.next_line = last + u32::from(complete);
        true
    }
}

/// The end of the HTML table row that begins here, or of the text before the next one on its line.
fn row_end(text: &str) -> Option<usize> {
    const END: &str = "</tr>";
    let line = text.split('\n').next().unwrap_or_default();
    match line.find("<tr")? {
        at if line.get(..at).is_some_and(|before| before.trim().is_empty()) => {
            Some(text.find(END)? + END.len()).filter(|end| *end < MAX_LINE_LEN)
        }
        at => Some(at),
    }
}

/// Reads at most `limit` bytes into a buffer that grows with them, because most files are far smaller.
fn read_up_to(from: &mut dyn Read, limit: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    while bytes.len() < limit {
        let start = bytes.len();
        let end = (start * 4).max(4096).min(limit);
        bytes.resize(end, 0);
        let filled = start + fill(from, bytes.get_mut(start..).unwrap_or_default());
        if filled < end {
            bytes.truncate(filled);
            break;
        }
    }
    bytes
}

/// Reads until `into` is full or the input ends. An input that fails is treated as cut off.
fn fill(from: &mut dyn Read, into: &mut [u8]) -> usize {
    let mut filled = 0;
    while let Some(rest) = into.get_mut(filled..).filter(|rest| !rest.is_empty()) {
        match from.read(rest) {
            Ok(n) if n > 0 => filled += n,
            Err(error) if error.kind() == std::io::ErrorKind::Interrupted => {}
            _ => break,
        }
    }
    filled
}

/// The last character boundary up to `at`.
fn boundary(text: &str, at: usize) -> usize {
    (0..=at).rev().find(|at| text.is_char_boundary(*at)).unwrap_or(0)
}
