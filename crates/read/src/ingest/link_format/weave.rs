//! Serialises a payload so that similar text is adjacent and compresses well.

use porthole_base::scan;

use crate::ingest::link_format::named::Named;
use crate::ingest::link_format::{Payload, keyed, table};

/// Marker bytes. `END` terminates a text, a name or the notes; the others start an encoded section.
const END: u8 = 0;
const TABLE: u8 = 1;
const KEYED: u8 = 2;
/// Minimum number of lines for the keyed encoding.
const MIN_KEYED_LINES: usize = 64;

/// Serialises a payload. `by_key` groups the values of each key.
pub(crate) fn weave(payload: &Payload, by_key: bool) -> Vec<u8> {
    let mut out = Vec::new();
    word(&payload.notes, &mut out);
    for it in &payload.texts {
        word(&it.name, &mut out);
        let text = plain(&it.text);
        let lines: Vec<&str> = scan::lines(&text).collect();
        let (mut at, mut waiting) = (0, 0);
        while at < lines.len() {
            let mut table = Vec::new();
            let taken = table::write(lines.get(at..).unwrap_or_default(), &mut table);
            if taken > 0 {
                between(lines.get(waiting..at).unwrap_or_default(), by_key, &mut out);
                out.push(TABLE);
                out.append(&mut table);
                waiting = at + taken;
            }
            at += taken.max(1);
        }
        between(lines.get(waiting..).unwrap_or_default(), by_key, &mut out);
        out.push(END);
    }
    out
}

/// Serialises a payload line by line, for when its size does not matter.
pub(super) fn as_lines(payload: &Payload) -> Vec<u8> {
    let mut out = Vec::with_capacity(payload.size());
    word(&payload.notes, &mut out);
    for it in &payload.texts {
        word(&it.name, &mut out);
        between(&scan::lines(&plain(&it.text)).collect::<Vec<_>>(), false, &mut out);
        out.push(END);
    }
    out
}

/// The inverse of [`weave`]; `None` if the data is malformed.
pub(crate) fn unweave(mut from: &[u8]) -> Option<Payload> {
    let mut payload = Payload { notes: read_word(&mut from)?, texts: Vec::new() };
    while !from.is_empty() {
        let mut it = Named { name: read_word(&mut from)?, text: String::new() };
        loop {
            match *from.first()? {
                sign @ (END | TABLE | KEYED) => {
                    from = from.get(1..)?;
                    match sign {
                        TABLE => table::read(&mut from, &mut it.text)?,
                        KEYED => keyed::read(&mut from, &mut it.text)?,
                        _ => break,
                    }
                }
                _ => {
                    it.text.push_str(line(&mut from)?);
                    it.text.push('\n');
                }
            }
        }
        payload.texts.push(it);
    }
    Some(payload)
}

/// Consumes a line and returns it without its newline.
pub(crate) fn line<'a>(from: &mut &'a [u8]) -> Option<&'a str> {
    let end = memchr::memchr(b'\n', from)?;
    let (line, rest) = from.split_at_checked(end)?;
    *from = rest.get(1..)?;
    std::str::from_utf8(line).ok()
}

fn between(lines: &[&str], by_key: bool, out: &mut Vec<u8>) {
    if by_key && lines.len() >= MIN_KEYED_LINES {
        out.push(KEYED);
        return keyed::write(lines, out);
    }
    for line in lines {
        out.extend_from_slice(line.as_bytes());
        out.push(b'\n');
    }
}

fn word(word: &str, out: &mut Vec<u8>) {
    out.extend_from_slice(plain(word).as_bytes());
    out.push(END);
}

fn read_word(from: &mut &[u8]) -> Option<String> {
    let end = memchr::memchr(END, from)?;
    let (word, rest) = from.split_at_checked(end)?;
    *from = rest.get(1..)?;
    std::str::from_utf8(word).ok().map(str::to_owned)
}

/// Removes the marker bytes, which do not occur in real output.
fn plain(text: &str) -> std::borrow::Cow<'_, str> {
    if memchr::memchr3(END, TABLE, KEYED, text.as_bytes()).is_some() {
        text.replace([END, TABLE, KEYED].map(char::from), "").into()
    } else {
        text.into()
    }
}
