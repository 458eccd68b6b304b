//! The texts that were read and the positions of their lines, which spans refer to.

use std::cell::OnceCell;

use porthole_base::i18n::Phrase;
use porthole_base::tree::bytes::Digest;
use porthole_redact::hit::Found;

/// The position of every `STEP`th line is stored; others are found from there.
pub const STEP: u32 = 64;

/// One text: an input, or a file in an archive.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    /// File name with its path in the archive, or the name given to a paste.
    pub name: String,
    /// The input that contains it.
    pub input: usize,
    /// Bytes before decoding.
    pub bytes: u64,
    /// Number of lines.
    pub lines: u32,
    /// The text, unless it is too large to be kept; then it is read again for each quote.
    pub text: Option<String>,
    /// Byte offset of the lines 1, 1 + [`STEP`], ….
    pub index: Vec<u32>,
    /// Its secrets, in order, once a line was requested. They are never shown.
    pub secrets: OnceCell<Vec<Found>>,
    /// A hash of the content, to detect identical texts.
    pub digest: u64,
    /// The first line with bytes that did not decode.
    pub undecoded_line: Option<u32>,
    /// Why it could not be read.
    pub problem: Option<Phrase>,
}

/// Records where lines begin while a text is being read.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineIndex {
    starts: Vec<u32>,
    lines: u32,
    length: usize,
    digest: Digest,
    open: bool,
}

/// Line ends are counted in blocks of this size. They are located one by one only in blocks with a position to be stored.
const BLOCK: usize = 256;

impl LineIndex {
    /// Processes more text.
    pub(crate) fn push(&mut self, text: &str) {
        for block in text.as_bytes().chunks(BLOCK) {
            let ended = matches!(block, [.., b'\n']);
            // A line end starts another line only if text follows.
            let begun = offset(bytecount::count(block, b'\n') + usize::from(!self.open) - usize::from(ended));
            if self.lines.next_multiple_of(STEP) < self.lines + begun {
                self.note(block);
            } else {
                self.lines += begun;
            }
            self.open = !ended;
            self.length += block.len();
        }
        self.digest.push(text.as_bytes());
    }

    /// Processes the lines that begin in a block.
    fn note(&mut self, block: &[u8]) {
        let first = (!self.open).then_some(0);
        let others = memchr::memchr_iter(b'\n', block).map(|end| end + 1).filter(|start| *start < block.len());
        for start in first.into_iter().chain(others) {
            if self.lines.is_multiple_of(STEP) {
                self.starts.push(offset(self.length + start));
            }
            self.lines += 1;
        }
    }

    /// Stores the result in a source.
    pub(crate) fn into_source(self, source: &mut Source) {
        source.lines = self.lines;
        source.index = self.starts;
        source.digest = self.digest.finish(u64::from(self.lines));
    }
}

/// Offsets have 32 bits, so a text is read up to 4 GiB.
pub fn offset(at: usize) -> u32 {
    u32::try_from(at).unwrap_or(u32::MAX)
}

/// The lines `from..to` (1-based) of a text, each with its byte offset. Line `first` begins at the byte `start`.
pub fn lines_of(text: &str, start: usize, first: u32, from: u32, to: u32) -> Vec<(usize, String)> {
    let mut next = start;
    let lines = text.get(start..).unwrap_or_default().split_inclusive('\n').map(|line| {
        let begins = next;
        next += line.len();
        (begins, line)
    });
    let (skip, wanted) = (from.saturating_sub(first) as usize, to.saturating_sub(from) as usize);
    lines.skip(skip).take(wanted).map(|(at, line)| (at, line.trim_end_matches(['\n', '\r']).to_owned())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_and_digest_do_not_depend_on_the_pieces() {
        let text = "one\ntwo\n\nfour, which is longer\nfive";
        let read = |cuts: &[usize]| {
            let (mut index, mut source, mut from) = (LineIndex::default(), Source::default(), 0);
            for cut in cuts.iter().copied().chain([text.len()]) {
                index.push(text.get(from..cut).unwrap());
                from = cut;
            }
            index.into_source(&mut source);
            source
        };
        assert_eq!((read(&[]).lines, read(&[]).index), (5, vec![0]));
        for cuts in [&[1][..], &[4, 8], &[3, 4, 5, 20]] {
            assert_eq!(read(cuts), read(&[]), "{cuts:?}");
        }
        assert_ne!(read(&[]).digest, Source::default().digest);
    }

    #[test]
    fn every_64th_line_is_noted_where_it_begins() {
        for (line, count) in [("", 1_000), ("x", 1_000), ("a line of some length, 例", 300), ("\n\n\n", 100)] {
            let text = format!("{line}\n").repeat(count);
            let begins: Vec<u32> = (0..text.len()).filter(|at| *at == 0 || text.as_bytes()[at - 1] == b'\n').map(offset).collect();
            let expected: Vec<u32> = begins.iter().copied().step_by(STEP as usize).collect();
            for piece in [1, 7, 255, 256, 257, 5_000] {
                let (mut index, mut source, mut rest) = (LineIndex::default(), Source::default(), text.as_str());
                while !rest.is_empty() {
                    let (now, later) = rest.split_at(rest.ceil_char_boundary(piece));
                    index.push(now);
                    rest = later;
                }
                index.into_source(&mut source);
                assert_eq!((source.lines as usize, source.index), (begins.len(), expected.clone()), "{line:?} in pieces of {piece}");
            }
        }
    }
}
