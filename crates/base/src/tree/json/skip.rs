//! Finds the end of a JSON value without parsing it.

use memchr::{memchr, memrchr};

use crate::tree::json::{Fault, strings};

/// The end of the value at `from`, and the number of newlines in it.
pub fn skip(bytes: &[u8], from: usize) -> Result<(usize, usize), Fault> {
    match bytes.get(from) {
        None => Err(Fault::Cut),
        Some(b'"') => strings::closing_quote(bytes, from + 1).map(|(end, _)| (end + 1, 0)),
        Some(b'{' | b'[') => by_indent(bytes, from).map_or_else(|| by_brackets(bytes, from), Ok),
        Some(_) => scalar(bytes, from).map(|end| (end, 0)),
    }
}

/// The end of a number or keyword.
pub(super) fn scalar(bytes: &[u8], from: usize) -> Result<usize, Fault> {
    let rest = bytes.get(from..).unwrap_or_default();
    let len = rest.iter().position(|byte| !(byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'+' | b'.'))).ok_or(Fault::Cut)?;
    if len == 0 { Err(Fault::Bad(from)) } else { Ok(from + len) }
}

/// Fast path for pretty-printed JSON: a container closes on the first line with the indentation of its opening line, because strings cannot
/// contain newlines. `None` if the text is formatted differently or truncated.
pub(super) fn by_indent(bytes: &[u8], from: usize) -> Option<(usize, usize)> {
    if bytes.get(from + 1) != Some(&b'\n') {
        return None;
    }
    let begin = memrchr(b'\n', bytes.get(..from)?).map_or(0, |at| at + 1);
    let indent = bytes.get(begin..)?.iter().take_while(|byte| **byte == b' ').count();
    let mut at = from + 1;
    let mut lines = 0;
    loop {
        at += memchr(b'\n', bytes.get(at..)?)? + 1;
        lines += 1;
        // In pretty-printed JSON, each line is either indented further or closes the container.
        let head = bytes.get(at..=at + indent)?;
        let (last, blanks) = head.split_last()?;
        if blanks.iter().any(|byte| *byte != b' ') {
            return None;
        }
        match last {
            b' ' => {}
            b'}' | b']' => return Some((at + indent + 1, lines)),
            _ => return None,
        }
    }
}

fn by_brackets(bytes: &[u8], from: usize) -> Result<(usize, usize), Fault> {
    let (mut depth, mut lines, mut at) = (0_usize, 0_usize, from);
    loop {
        match bytes.get(at) {
            None => return Err(Fault::Cut),
            Some(b'"') => at = strings::closing_quote(bytes, at + 1)?.0,
            Some(b'{' | b'[') => depth += 1,
            Some(b'}' | b']') => {
                depth -= 1;
                if depth == 0 {
                    return Ok((at + 1, lines));
                }
            }
            Some(b'\n') => lines += 1,
            Some(_) => {}
        }
        at += 1;
    }
}
