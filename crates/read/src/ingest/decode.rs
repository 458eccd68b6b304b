//! Bytes → text, as a stream. Recognises UTF-8, UTF-16 (written by PowerShell's `>`), GB18030 with its subsets GBK and GB2312
//! (Chinese Windows consoles) and Windows-1252, also mixed in one file. Anything else is reported, not guessed.

mod narrow;
mod wide;

use narrow::Narrow;
pub(crate) use narrow::is_gb18030;
use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::scan;
use wide::{NarrowEnd, Order};

use crate::ingest::magic::magic;

/// The encoding with which a text begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    /// UTF-8; lines that are not valid in it are read as GB18030 or Windows-1252.
    Utf8,
    /// UTF-16, little-endian.
    Utf16Le,
    /// UTF-16, big-endian.
    Utf16Be,
    /// GB18030.
    Gb18030,
}

/// A streaming GB18030 decoder. The caller provides it, so that the page can use the browser's.
pub trait Gb18030 {
    /// Decodes more bytes into `out`; `last` marks the end.
    fn push(&mut self, bytes: &[u8], last: bool, out: &mut String);
}

/// Creates a decoder for GB18030.
pub type MakeGb18030 = fn() -> Box<dyn Gb18030>;

const UTF8_MARK: &[u8] = b"\xEF\xBB\xBF";

/// How many bytes are examined to detect the encoding.
pub const HEAD: usize = 64 * 1024;

/// Percentage of control characters above which the bytes are not considered text.
const MAX_CONTROL_PERCENT: usize = 10;

/// The encoding of a text by its first bytes, with the length of the byte-order mark; or why it is not text. `gb18030`: whether a decoder
/// exists.
pub fn sniff(head: &[u8], gb18030: bool) -> Result<(Encoding, usize), Phrase> {
    if let Some(what) = magic(head) {
        return Err(what);
    }
    if scan::is_printable(head, b'\n') {
        return Ok((Encoding::Utf8, 0));
    }
    let found = match head {
        [0xFF, 0xFE, ..] => (Encoding::Utf16Le, 2),
        [0xFE, 0xFF, ..] => (Encoding::Utf16Be, 2),
        [0xEF, 0xBB, 0xBF, ..] => (Encoding::Utf8, 3),
        _ => (without_mark(head, gb18030), 0),
    };
    let mut text = String::new();
    let mut decoder = Decoder::new(found.0, gb18030.then_some(Placeholders::boxed));
    decoder.push(head.get(found.1..).unwrap_or_default(), true, &mut text);
    let all = text.chars().count();
    let is_odd = |c: &char| c.is_control() && !matches!(c, '\n' | '\r' | '\t' | '\x1b' | '\x08' | '\x0c' | '\x07');
    let odd = text.chars().filter(is_odd).count();
    let lost = usize::try_from(decoder.lost).unwrap_or(all);
    if (odd + lost) * 100 > all * MAX_CONTROL_PERCENT {
        return Err(phrase!(
            "This file is binary or uses an unsupported encoding (supported: UTF-8, UTF-16, GB18030, Windows-1252). Save the output with \
            `kubectl … > out.txt` and open that file.",
            "这不是可读的文本：它是二进制内容，或者编码不是 UTF-8、UTF-16、GB18030、Windows-1252。请用 `kubectl … > out.txt` 保存输出，再打开该文件。",
        ));
    }
    Ok(found)
}

/// Replaces the caller's decoder where only the number of characters matters.
struct Placeholders;

impl Placeholders {
    fn boxed() -> Box<dyn Gb18030> {
        Box::new(Self)
    }
}

impl Gb18030 for Placeholders {
    fn push(&mut self, bytes: &[u8], _last: bool, out: &mut String) {
        out.extend(bytes.iter().map(|byte| if byte.is_ascii() { char::from(*byte) } else { '?' }));
    }
}

fn without_mark(head: &[u8], gb18030: bool) -> Encoding {
    // ASCII text in UTF-16 has a zero in every other byte.
    let sample = head.get(..head.len().min(512)).unwrap_or_default();
    let zeros = |parity: usize| sample.iter().skip(parity).step_by(2).filter(|byte| **byte == 0).count();
    // A short line in ASCII may precede it, and shift its pairs. The decoder finds where it begins.
    let first_line = sample.split(|byte| *byte == b'\n').next().unwrap_or_default();
    let starts_narrow = wide::is_narrow(sample) || first_line.len() > 1 && first_line.iter().all(|byte| (b' '..=b'~').contains(byte));
    let pairs = if starts_narrow { 0 } else { sample.len() / 2 };
    if pairs >= 4 && zeros(1) * 10 >= pairs * 9 {
        return Encoding::Utf16Le;
    }
    if pairs >= 4 && zeros(0) * 10 >= pairs * 9 {
        return Encoding::Utf16Be;
    }
    // The last character of the head may be incomplete.
    let utf8 = std::str::from_utf8(head).map_or_else(|error| error.error_len().is_none(), |_| true);
    if !utf8 && gb18030 && is_gb18030(head) { Encoding::Gb18030 } else { Encoding::Utf8 }
}

/// Decodes a text as a stream.
pub struct Decoder {
    narrow: Narrow,
    /// The byte order, while the text is in UTF-16.
    order: Option<Order>,
    /// Trailing bytes that cannot be decoded until more arrive.
    cut: Vec<u8>,
    /// Whether the last character in UTF-16 was ASCII.
    after_ascii: bool,
    /// Whether the last byte outside UTF-16 was in the middle of a line.
    in_line: bool,
    /// How many bytes were invalid, or were read as Windows-1252 for lack of a better encoding.
    pub(crate) lost: u64,
}

impl Decoder {
    /// A decoder for the bytes after the byte-order mark.
    pub fn new(encoding: Encoding, gb18030: Option<MakeGb18030>) -> Self {
        let order = match encoding {
            Encoding::Utf16Le => Some(Order::Little),
            Encoding::Utf16Be => Some(Order::Big),
            Encoding::Utf8 | Encoding::Gb18030 => None,
        };
        Self {
            narrow: Narrow::new(gb18030, encoding == Encoding::Gb18030),
            order,
            cut: Vec::new(),
            after_ascii: false,
            in_line: false,
            lost: 0,
        }
    }

    /// Decodes more bytes into `out`; `last` marks the end.
    pub fn push(&mut self, bytes: &[u8], last: bool, out: &mut String) {
        let mut joined = std::mem::take(&mut self.cut);
        let mut rest = if joined.is_empty() {
            bytes
        } else {
            joined.extend_from_slice(bytes);
            &joined
        };
        loop {
            let (used, has_changed) = match self.order {
                Some(order) => self.push_wide(rest, order, last, out),
                None => self.push_narrow(rest, last, out),
            };
            rest = rest.get(used..).unwrap_or_default();
            if !has_changed {
                break;
            }
        }
        self.cut = rest.to_vec();
    }

    /// Decodes up to the end of UTF-16. Returns the number of bytes, and whether another encoding follows.
    fn push_wide(&mut self, bytes: &[u8], order: Order, last: bool, out: &mut String) -> (usize, bool) {
        let from = out.len();
        let (used, next) = wide::push(bytes, order, &mut self.after_ascii, last, out);
        self.lost += out.get(from..).unwrap_or_default().matches(char::REPLACEMENT_CHARACTER).count() as u64;
        (self.order, self.in_line) = (next, false);
        let has_mark = next.is_none() && bytes.get(used..).is_some_and(|rest| rest.starts_with(UTF8_MARK));
        (used + if has_mark { UTF8_MARK.len() } else { 0 }, next.is_none())
    }

    /// Decodes up to the start of UTF-16. Returns the number of bytes, and whether UTF-16 follows.
    fn push_narrow(&mut self, bytes: &[u8], last: bool, out: &mut String) -> (usize, bool) {
        let end = match wide::find_start(bytes, self.in_line, last) {
            NarrowEnd::None => bytes.len(),
            NarrowEnd::Undecided(end) => end,
            NarrowEnd::Wide { end, start, order } => {
                self.narrow.push(bytes.get(..end).unwrap_or_default(), true, out, &mut self.lost);
                // The first character is taken as UTF-16 in any case, so that decoding always advances.
                (self.order, self.after_ascii) = (Some(order), false);
                return (start, true);
            }
        };
        let used = self.narrow.push(bytes.get(..end).unwrap_or_default(), last, out, &mut self.lost);
        self.in_line = used.checked_sub(1).and_then(|at| bytes.get(at)).map_or(self.in_line, |byte| *byte != b'\n');
        (used, false)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn decode(bytes: &[u8]) -> Result<String, Phrase> {
        let (encoding, mark) = sniff(bytes, true)?;
        let mut out = String::new();
        Decoder::new(encoding, None).push(&bytes[mark..], true, &mut out);
        Ok(out)
    }

    #[test]
    fn utf16_with_and_without_a_mark_reads_like_utf8() {
        let text = "NAME   STATUS\nworker Ready\n";
        let le: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let be: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        let marked: Vec<u8> = [vec![0xFF, 0xFE], le.clone()].concat();
        for bytes in [le, be, marked, text.as_bytes().to_vec(), [vec![0xEF, 0xBB, 0xBF], text.as_bytes().to_vec()].concat()] {
            assert_eq!(decode(&bytes).as_deref(), Ok(text));
        }
    }

    #[test]
    fn chinese_of_a_windows_console_is_told_from_other_bytes() {
        // "节点 Ready" in GBK; Cyrillic in Windows-1251; Latin-1.
        assert_eq!(sniff(b"\xBD\xDA\xB5\xE3 Ready\n", true), Ok((Encoding::Gb18030, 0)));
        assert_eq!(sniff(b"\xBD\xDA\xB5\xE3 Ready and much more\n", false), Ok((Encoding::Utf8, 0)));
        assert_eq!(sniff(b"NAME   STATUS   caf\xE9 x\n", true), Ok((Encoding::Utf8, 0)));
        assert_eq!(sniff("节点 Ready\n".as_bytes(), true), Ok((Encoding::Utf8, 0)));
    }

    #[test]
    fn encodings_may_change_between_lines() {
        let (head, table) = ("pods of shop\r\n", "NAME    STATUS\r\n节点-1   Ready\r\n");
        let le: Vec<u8> = table.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let be: Vec<u8> = table.encode_utf16().flat_map(u16::to_be_bytes).collect();
        for wide in [[b"\xFF\xFE", le.as_slice()].concat(), [b"\xFE\xFF", be.as_slice()].concat(), le, be] {
            for pad in ["", "x"] {
                let bytes = [pad.as_bytes(), head.as_bytes(), &wide, head.as_bytes(), &wide].concat();
                assert_eq!(decode(&bytes), Ok([pad, head, table, head, table].concat()));
            }
        }
    }

    #[test]
    fn windows_1252_is_read_with_its_spaces_and_accents() {
        let bytes = b"NAME\xA0\xA0 STATUS \x96 termin\xE9\xA0\xA0 and the rest of the line\nGr\xF6\xDFe of the volume\n";
        let text = "NAME\u{A0}\u{A0} STATUS – terminé\u{A0}\u{A0} and the rest of the line\nGröße of the volume\n";
        assert_eq!(decode(bytes).as_deref(), Ok(text));
    }

    #[test]
    fn bytes_that_are_no_text_are_named() {
        for bytes in [vec![0u8, 1, 2, 3, 4, 5, 6, 7, 8, 9], vec![0x80; 64]] {
            assert!(sniff(&bytes, true).is_err());
        }
    }

    proptest! {
        #[test]
        fn pieces_read_like_the_whole(text in "\\PC{0,60}", cuts in proptest::collection::vec(0usize..200, 0..6), wide in any::<bool>()) {
            let bytes: Vec<u8> = if wide { text.encode_utf16().flat_map(u16::to_le_bytes).collect() } else { text.clone().into_bytes() };
            let mut cuts: Vec<usize> = cuts.into_iter().map(|cut| cut.min(bytes.len())).collect();
            cuts.sort_unstable();
            let mut decoder = Decoder::new(if wide { Encoding::Utf16Le } else { Encoding::Utf8 }, None);
            let (mut out, mut from) = (String::new(), 0);
            for cut in cuts {
                decoder.push(&bytes[from..cut], false, &mut out);
                from = cut;
            }
            decoder.push(&bytes[from..], true, &mut out);
            prop_assert_eq!(out, text);
        }

        #[test]
        fn any_bytes_are_decoded(bytes in proptest::collection::vec(prop_oneof![Just(0u8), Just(b'a'), Just(b'\n'), any::<u8>()], 0..80)) {
            let mut out = String::new();
            Decoder::new(Encoding::Utf8, None).push(&bytes, true, &mut out);
            prop_assert!(out.chars().count() <= bytes.len());
        }
    }
}
