//! Lines in UTF-8, GB18030 or Windows-1252. Each line is decoded by itself, because tools with different encodings append to one file.

use super::MakeGb18030;

/// The bytes 0x80 to 0x9F of Windows-1252; the others are those of Latin-1. Source: the WHATWG Encoding Standard.
const WINDOWS_1252: &str = "€\u{FFFD}‚ƒ„…†‡ˆ‰Š‹Œ\u{FFFD}Ž\u{FFFD}\u{FFFD}‘’“”•–—˜™š›œ\u{FFFD}žŸ";
const NO_BREAK_SPACE: u8 = 0xA0;
/// Maximum number of bytes to buffer for an unfinished line.
const MAX_WAITING: usize = 4096;

/// Decodes text whose ASCII characters take one byte.
pub(super) struct Narrow {
    gb18030: Option<MakeGb18030>,
    /// Whether the text is known to contain GB18030.
    is_chinese: bool,
}

impl Narrow {
    pub(super) fn new(gb18030: Option<MakeGb18030>, is_chinese: bool) -> Self {
        Self { is_chinese: is_chinese && gb18030.is_some(), gb18030 }
    }

    /// Appends the text and returns how many bytes it used: all of them if `last`. Adds the doubtful bytes to `lost`.
    pub(super) fn push(&mut self, bytes: &[u8], last: bool, out: &mut String, lost: &mut u64) -> usize {
        if !self.is_chinese
            && let Ok(text) = std::str::from_utf8(bytes)
        {
            out.push_str(text);
            return bytes.len();
        }
        let mut used = 0;
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            let line = if last || line.ends_with(b"\n") { line } else { decidable(line) };
            *lost += self.line(line, out) as u64;
            used += line.len();
        }
        used
    }

    /// Appends a line and returns the number of doubtful bytes.
    fn line(&mut self, line: &[u8], out: &mut String) -> usize {
        // Short words in GBK can be valid UTF-8 by chance, but hardly ever with characters of three bytes.
        let is_certain = |text: &&str| !self.is_chinese || text.is_ascii() || text.contains(|c: char| c.len_utf8() > 2);
        let utf8 = std::str::from_utf8(line).ok();
        if let Some(text) = utf8.filter(is_certain) {
            out.push_str(text);
            return 0;
        }
        if let Some(make) = self.gb18030
            && (is_gb18030(line) || self.is_chinese && utf8.is_none() && !has_lone_space(line))
        {
            self.is_chinese = true;
            make().push(line, true, out);
            return 0;
        }
        // UTF-8 that was cut inside a character stays UTF-8.
        if line.utf8_chunks().any(|chunk| !chunk.valid().is_ascii()) && (utf8.is_some() || !has_lone_space(line)) {
            out.push_str(&String::from_utf8_lossy(line));
            return line.utf8_chunks().filter(|chunk| !chunk.invalid().is_empty()).count();
        }
        out.extend(line.iter().map(|byte| windows_1252(*byte)));
        line.iter().filter(|byte| !byte.is_ascii() && **byte != NO_BREAK_SPACE).count()
    }
}

/// The start of an unfinished line that can be decoded without the rest.
fn decidable(line: &[u8]) -> &[u8] {
    let end = if line.is_ascii() {
        line.len()
    } else if line.len() <= MAX_WAITING {
        0
    } else {
        // No character of several bytes contains a byte below `0`.
        let near = |at: &usize| line.len() - at <= MAX_WAITING;
        let gap = line.iter().rposition(|byte| *byte < b'0').map(|at| at + 1).filter(near);
        gap.or_else(|| line.iter().rposition(|byte| byte & 0xC0 != 0x80).filter(near)).unwrap_or(line.len())
    };
    line.get(..end).unwrap_or_default()
}

/// Whether a no-break space of Windows-1252 follows an ASCII character.
fn has_lone_space(line: &[u8]) -> bool {
    line.array_windows().any(|[before, byte]| before.is_ascii() && *byte == NO_BREAK_SPACE) || line.starts_with(&[NO_BREAK_SPACE])
}

fn windows_1252(byte: u8) -> char {
    match byte {
        0x80..=0x9F => WINDOWS_1252.chars().nth(usize::from(byte - 0x80)).unwrap_or(char::REPLACEMENT_CHARACTER),
        _ => char::from(byte),
    }
}

/// Whether all non-ASCII bytes form GB18030 pairs or quadruples, most of them everyday Chinese characters and punctuation (GB2312).
/// Source: GB 18030-2005, the ranges of its two- and four-byte codes.
pub(crate) fn is_gb18030(bytes: &[u8]) -> bool {
    let (mut at, mut codes, mut common, mut in_words) = (0, 0_usize, 0_usize, 0_usize);
    while let Some(lead) = bytes.get(at).copied() {
        if lead < 0x80 {
            at += 1;
            continue;
        }
        let Some(trail) = bytes.get(at + 1).copied() else { break };
        // Two accented letters in a Latin word, as in `Größe`, look like one Chinese character.
        let follows_letter = at.checked_sub(1).and_then(|before| bytes.get(before)).is_some_and(u8::is_ascii_alphabetic);
        in_words += usize::from(follows_letter && lead >= 0xC0 && trail >= 0xC0 && bytes.get(at + 2).is_none_or(u8::is_ascii));
        codes += 1;
        at += match (lead, trail) {
            (0x81..=0xFE, 0x30..=0x39) => 4,
            (0x81..=0xFE, 0x40..=0x7E | 0x80..=0xFE) => 2,
            _ => return false,
        };
        common += usize::from(matches!(lead, 0xA1..=0xA3 | 0xB0..=0xF7) && trail >= 0xA1);
    }
    codes > in_words && common * 10 >= codes * 7
}
