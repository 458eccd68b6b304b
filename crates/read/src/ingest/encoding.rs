//! Bytes → text, as a stream. A text has one encoding, which its beginning shows.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{CoderResult, Encoding, GBK, UTF_8, WINDOWS_1252};
use porthole_base::i18n::{Phrase, Text};
use porthole_base::{scan, text};

use crate::ingest::magic::magic;

/// How many bytes are examined to detect the encoding.
pub const HEAD: usize = 64 * 1024;
/// A text with this many bytes outside ASCII that are valid UTF-8 is UTF-8, even if `--limit-bytes` has cut a later character.
const ENOUGH_FOR_UTF8: usize = 24;
/// Percentage of control characters and undecodable bytes above which the bytes are not text.
const MAX_ODD_PERCENT: usize = 10;

const NOT_TEXT: Text = text!(
    "This file is binary, has two encodings, or is UTF-16 without a byte-order mark. Save it as UTF-8, or run `kubectl … > out.txt` again.",
    "这个文件是二进制文件、混用了两种编码，或是没有字节顺序标记的 UTF-16。请将它另存为 UTF-8，或重新运行 `kubectl … > out.txt`。"
);
pub const UNDECODED: Text = text!(
    "From this line on, NUL bytes or bytes in another encoding were skipped. If words are missing, save the file as UTF-8.",
    "从这一行起，NUL 字节或其他编码的字节已跳过。如果缺少文字，请将文件另存为 UTF-8。"
);

pub struct Decoder {
    inner: encoding_rs::Decoder,
    line_ends: usize,
    /// The first line with NUL or with bytes that are invalid in the encoding.
    pub undecoded_line: Option<usize>,
}

impl Decoder {
    /// The decoder for a text that begins with `head`, or why it is not text.
    pub fn new(head: &[u8]) -> Result<Self, Phrase> {
        if let Some(what) = magic(head) {
            return Err(what);
        }
        if scan::is_printable(head, b'\n') {
            return Ok(Self::of(UTF_8));
        }
        let encoding = Encoding::for_bom(head).map_or_else(|| guess(head), |(encoding, _)| encoding);
        let (text, ..) = encoding.decode(head);
        let is_odd = |c: &char| *c == char::REPLACEMENT_CHARACTER || c.is_control() && !"\n\r\t\x1b\x08\x0c\x07".contains(*c);
        if text.chars().filter(is_odd).count() * 100 > text.chars().count() * MAX_ODD_PERCENT {
            return Err(NOT_TEXT.phrase());
        }
        Ok(Self::of(encoding))
    }

    fn of(encoding: &'static Encoding) -> Self {
        Self { inner: encoding.new_decoder(), line_ends: 0, undecoded_line: None }
    }

    /// Decodes more bytes into `out`. A character that the end of the text cuts is dropped.
    pub fn push(&mut self, mut bytes: &[u8], out: &mut String) {
        let (from, mut has_invalid) = (out.len(), false);
        loop {
            // With room for one character at least.
            out.reserve(bytes.len() + 4);
            let (result, read, has_replaced) = self.inner.decode_to_string(bytes, out, false);
            has_invalid |= has_replaced;
            bytes = bytes.get(read..).unwrap_or_default();
            if result == CoderResult::InputEmpty {
                break;
            }
        }
        let fresh = out.get(from..).unwrap_or_default();
        let has_nul = memchr::memchr(0, fresh.as_bytes()).is_some();
        if self.undecoded_line.is_none() {
            let damage = if has_invalid || has_nul { fresh.split_once(['\0', char::REPLACEMENT_CHARACTER]) } else { None };
            self.line_ends += bytecount::count(damage.map_or(fresh, |(before, _)| before).as_bytes(), b'\n');
            self.undecoded_line = damage.map(|_| self.line_ends + 1);
        }
        // Lines are shown without NUL, so the search for secrets must not see it either.
        if has_nul {
            let kept = out.split_off(from).replace('\0', "");
            out.push_str(&kept);
        }
    }
}

fn guess(head: &[u8]) -> &'static Encoding {
    // The detector would say the same of valid UTF-8, but takes milliseconds for each file of a bundle.
    let valid = match std::str::from_utf8(head) {
        Err(error) if error.error_len().is_some() => head.get(..error.valid_up_to()).unwrap_or_default(),
        _ => return UTF_8,
    };
    if valid.iter().filter(|byte| !byte.is_ascii()).count() >= ENOUGH_FOR_UTF8 {
        return UTF_8;
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(head, false);
    // A few Chinese words look Korean without the hint. With it, Western accents and no-break spaces look Chinese.
    match detector.guess(None, Utf8Detection::Deny) {
        documented if documented == WINDOWS_1252 || documented == GBK => documented,
        _ => detector.guess(Some(b"cn"), Utf8Detection::Deny),
    }
}

#[cfg(test)]
mod tests {
    use encoding_rs::GB18030;
    use proptest::prelude::*;

    use super::*;

    const TABLE: &str = "NAME    READY   STATUS             RESTARTS   AGE\r\nweb-1   0/1     CrashLoopBackOff   7          5m\r\n";

    /// The text, and its first line with undecoded bytes.
    fn decode(bytes: &[u8]) -> Result<(String, Option<usize>), Phrase> {
        let (mut decoder, mut text) = (Decoder::new(&bytes[..bytes.len().min(HEAD)])?, String::new());
        decoder.push(bytes, &mut text);
        Ok((text, decoder.undecoded_line))
    }

    fn utf16(text: &str, order: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(order).collect()
    }

    #[test]
    fn a_byte_order_mark_names_the_encoding() {
        let marked = format!("\u{feff}{TABLE}节点");
        for bytes in [utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes), marked.into_bytes()] {
            assert_eq!(decode(&bytes), Ok((format!("{TABLE}节点"), None)));
        }
    }

    #[test]
    fn a_few_words_are_enough_to_show_the_encoding() {
        for (encoding, line) in [
            (GB18030, "C:\\Users\\运维> kubectl get pods"),
            (GB18030, "ERROR 连接被拒绝"),
            (GB18030, "D:\\工作>kubectl get pods"),
            (GB18030, "找不到文件或目录"),
            (WINDOWS_1252, "C:\\Users\\Jürgen>kubectl get pods"),
            (WINDOWS_1252, "Größe des Volumes"),
            (WINDOWS_1252, "took 5µs – “done”"),
            (WINDOWS_1252, "NAME \u{a0} \u{a0}READY \u{a0} STATUS"),
            (UTF_8, "é"),
        ] {
            let text = format!("{line}\r\n{TABLE}");
            assert_eq!(decode(&encoding.encode(&text).0), Ok((text, None)));
        }
    }

    #[test]
    fn a_cut_character_does_not_change_the_others() {
        let log = "starting\nERROR 无法连接到数据库，正在重试".as_bytes();
        let cut = &log[..log.len() - 1];
        assert_eq!(decode(cut), Ok(("starting\nERROR 无法连接到数据库，正在重".to_owned(), None)));
        let text = "starting\nERROR 无法连接到数据库，正在重\u{fffd}\n节点".to_owned();
        assert_eq!(decode(&[cut, "\n节点".as_bytes()].concat()), Ok((text, Some(2))));
    }

    #[test]
    fn what_does_not_decode_is_named() {
        let wide = utf16(TABLE, u16::to_le_bytes);
        for bytes in [wide.clone(), [TABLE.as_bytes(), &wide].concat(), (0..=255).collect()] {
            assert_eq!(decode(&bytes), Err(NOT_TEXT.phrase()));
        }
        let long = TABLE.repeat(1_000);
        assert_eq!(decode(&[long.as_bytes(), &wide].concat()), Ok((TABLE.repeat(1_001), Some(2_001))));
        assert_eq!(decode(&[long.as_bytes(), b"caf\xE9\n"].concat()), Ok((long + "caf\u{fffd}\n", Some(2_001))));
    }

    proptest! {
        #[test]
        fn pieces_read_like_the_whole(text in "[a-z\n节点é😀]{0,60}", size in 1_usize..9, is_wide in any::<bool>()) {
            let marked = format!("\u{feff}{text}");
            let bytes = if is_wide { utf16(&marked, u16::to_le_bytes) } else { marked.into_bytes() };
            let (mut decoder, mut out) = (Decoder::new(&bytes).unwrap(), String::new());
            for piece in bytes.chunks(size) {
                decoder.push(piece, &mut out);
            }
            prop_assert_eq!((out, decoder.undecoded_line), (text, None));
        }
    }
}
