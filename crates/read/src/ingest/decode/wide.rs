//! UTF-16, and where it begins and ends among other text. `>>` of Windows PowerShell appends it to a file of any encoding.

/// Number of ASCII characters in a row that identify UTF-16.
const MIN_ASCII_RUN: usize = 4;
/// Number of bytes that are examined around a possible change of encoding.
const SAMPLE: usize = 256;
const MARK: u16 = 0xFEFF;
const SWAPPED_MARK: u16 = 0xFFFE;

/// The byte order of UTF-16.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Order {
    Little,
    Big,
}

/// Where text with one byte for each ASCII character ends.
pub(super) enum NarrowEnd {
    /// Not within these bytes.
    None,
    /// Perhaps after this offset; more bytes will show it.
    Undecided(usize),
    /// At `end`. UTF-16 begins at `start`.
    Wide { end: usize, start: usize, order: Order },
}

fn is_text(byte: u8) -> bool {
    byte.is_ascii_graphic() || byte.is_ascii_whitespace() || byte == 0x1B
}

/// Finds the start of UTF-16. `in_line`: whether the byte before these is in the middle of a line.
#[expect(clippy::fn_params_excessive_bools, reason = "both describe the position of the piece in the text")]
pub(super) fn find_start(bytes: &[u8], in_line: bool, last: bool) -> NarrowEnd {
    let mut searched = 0;
    for zero in memchr::memchr_iter(0, bytes) {
        let from = zero.saturating_sub(SAMPLE).max(searched);
        searched = zero;
        let before = bytes.get(from..zero).unwrap_or_default();
        let Some(after) = bytes.get(zero..zero + 2 * MIN_ASCII_RUN - 1) else {
            if last {
                break;
            }
            return NarrowEnd::Undecided(from + memchr::memrchr(b'\n', before).map_or(0, |at| at + 1));
        };
        let is_ascii = after.iter().enumerate().all(|(at, byte)| if at % 2 == 0 { *byte == 0 } else { is_text(*byte) });
        if let Some(at) = before.array_windows().position(|pair| matches!(pair, [0xFF, 0xFE] | [0xFE, 0xFF])).map(|at| from + at)
            && (is_ascii || at.checked_sub(1).map_or(!in_line, |before| bytes.get(before) == Some(&b'\n')))
        {
            let order = if bytes.get(at) == Some(&0xFF) { Order::Little } else { Order::Big };
            return NarrowEnd::Wide { end: at, start: at + 2, order };
        }
        if is_ascii {
            // In little-endian order, the first zero completes the character before it.
            return if before.last().map_or(in_line, |byte| *byte != b'\n') {
                NarrowEnd::Wide { end: zero, start: zero + 1, order: Order::Little }
            } else {
                NarrowEnd::Wide { end: zero, start: zero, order: Order::Big }
            };
        }
    }
    NarrowEnd::None
}

/// The bytes before the first one that only UTF-16 has.
fn narrow_sample(bytes: &[u8]) -> &[u8] {
    let length = bytes.iter().take(SAMPLE).take_while(|byte| !matches!(byte, 0 | 0xFE | 0xFF)).count();
    bytes.get(..length).unwrap_or_default()
}

/// Whether text with one byte for each ASCII character begins here. Chinese in UTF-16 has no zeros either.
pub(super) fn is_narrow(bytes: &[u8]) -> bool {
    let sample = narrow_sample(bytes);
    if sample.iter().any(|byte| byte.is_ascii() && !is_text(*byte)) {
        return false;
    }
    let has_words = sample.contains(&b' ') && sample.array_windows::<4>().any(|word| word.iter().all(u8::is_ascii_alphabetic));
    let is_utf8 = std::str::from_utf8(sample).map_or_else(|error| error.error_len().is_none(), |_| true);
    let is_mostly_ascii = sample.len() >= 32 && sample.iter().filter(|byte| byte.is_ascii()).count() * 10 >= sample.len() * 9;
    sample.starts_with("\u{FEFF}".as_bytes())
        || sample.array_windows().any(|pair| pair == b"\r\n")
        || sample.len() >= 12 && has_words && (is_utf8 || is_mostly_ascii)
}

/// Appends text in UTF-16. Returns how many bytes it used, and the byte order of the rest; `None` if that is not UTF-16.
/// `after_ascii` says whether the last character was ASCII, because only there can another encoding begin.
pub(super) fn push(bytes: &[u8], mut order: Order, after_ascii: &mut bool, last: bool, out: &mut String) -> (usize, Option<Order>) {
    let mut at = 0;
    loop {
        let unit_at = |at: usize| {
            let pair = *bytes.get(at..)?.first_chunk()?;
            Some(if order == Order::Little { u16::from_le_bytes(pair) } else { u16::from_be_bytes(pair) })
        };
        let Some(unit) = unit_at(at) else { return (at, Some(order)) };
        if unit > 0xFF && *after_ascii {
            let rest = bytes.get(at..).unwrap_or_default();
            if is_narrow(rest) {
                return (at, None);
            }
            if !last && narrow_sample(rest).len() == rest.len() {
                return (at, Some(order));
            }
        }
        let starts_line = out.ends_with('\n');
        let low = unit_at(at + 2);
        match unit {
            MARK if starts_line => {}
            SWAPPED_MARK if starts_line => order = if order == Order::Little { Order::Big } else { Order::Little },
            // The rest of the character may still arrive.
            0xD800..0xDC00 if low.is_none() && !last => return (at, Some(order)),
            _ => {
                let c = char::decode_utf16(std::iter::once(unit).chain(low)).next().and_then(Result::ok);
                let c = c.unwrap_or(char::REPLACEMENT_CHARACTER);
                out.push(c);
                *after_ascii = c.is_ascii();
                at += 2 * (c.len_utf16() - 1);
            }
        }
        at += 2;
    }
}
