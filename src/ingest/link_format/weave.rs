//! Texts ↔ bytes in which like stands beside like.

use crate::ingest::link_format::named::Named;
use crate::ingest::link_format::{Payload, keyed, table};

/// What begins a part of a text, in place of a line; the end of a text, its name or the notes.
const END: u8 = 0;
const TABLE: u8 = 1;
const KEYED: u8 = 2;
/// Lines between tables that are fewer are put as they stand.
const FEW: usize = 64;

/// The bytes of a parcel; `by_key` puts the values of one key beside each other.
pub fn weave(parcel: &Payload, by_key: bool) -> Vec<u8> {
    let mut out = Vec::new();
    word(&parcel.notes, &mut out);
    for it in &parcel.texts {
        word(&it.name, &mut out);
        let text = plain(&it.text);
        let lines: Vec<&str> = text.lines().collect();
        let (mut at, mut waiting) = (0, 0);
        while at < lines.len() {
            let mut table = vec![TABLE];
            let taken = table::write(lines.get(at..).unwrap_or_default(), &mut table);
            if taken > 0 {
                between(lines.get(waiting..at).unwrap_or_default(), by_key, &mut out);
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

/// The parcel of those bytes; `None` if they are of none.
pub fn unweave(mut from: &[u8]) -> Option<Payload> {
    let mut parcel = Payload { notes: read_word(&mut from)?, texts: Vec::new() };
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
        parcel.texts.push(it);
    }
    Some(parcel)
}

/// Takes a line off the front, without its end.
pub fn line<'a>(from: &mut &'a [u8]) -> Option<&'a str> {
    let end = memchr::memchr(b'\n', from)?;
    let (line, rest) = from.split_at_checked(end)?;
    *from = rest.get(1..)?;
    std::str::from_utf8(line).ok()
}

fn between(lines: &[&str], by_key: bool, out: &mut Vec<u8>) {
    if by_key && lines.len() >= FEW {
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

/// A text without the signs that have a meaning here. No program prints them.
fn plain(text: &str) -> std::borrow::Cow<'_, str> {
    let sign = |c: char| c <= '\u{2}';
    if text.contains(sign) { text.replace(sign, "").into() } else { text.into() }
}
