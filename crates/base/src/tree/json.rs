//! A JSON parser for the output of kubectl and jq: pretty or compact, possibly truncated, possibly several documents.

pub mod documents;
pub mod read;
pub mod skip;
mod strings;

pub use crate::tree::json::read::{Filter, read};

/// Why a value could not be parsed completely.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The text ends inside the value.
    Cut,
    /// The byte at this offset is invalid.
    Bad(usize),
}

/// Eight spaces. Indentation dominates pretty-printed JSON, so it is skipped a word at a time.
const SPACES: u64 = u64::from_le_bytes([b' '; 8]);

/// Skips whitespace and counts newlines.
#[inline(always)]
fn blank(bytes: &[u8], at: usize, line: &mut usize) -> usize {
    if bytes.get(at).is_some_and(|byte| *byte > b' ') { at } else { blanks(bytes, at, line) }
}

fn blanks(bytes: &[u8], mut at: usize, line: &mut usize) -> usize {
    loop {
        match bytes.get(at) {
            Some(b' ') => at = spaces(bytes, at + 1),
            Some(b'\n') => {
                *line += 1;
                at = spaces(bytes, at + 1);
            }
            Some(b'\t' | b'\r' | b'\x0b' | b'\x0c') => at += 1,
            _ => return at,
        }
    }
}

/// Skips spaces.
#[inline(always)]
fn spaces(bytes: &[u8], mut at: usize) -> usize {
    while let Some(odd) = word(bytes, at).map(|word| word ^ SPACES) {
        if odd != 0 {
            return at + first(odd);
        }
        at += 8;
    }
    while matches!(bytes.get(at), Some(b' ')) {
        at += 1;
    }
    at
}

/// The eight bytes at `at` as a little-endian word.
#[inline(always)]
fn word(bytes: &[u8], at: usize) -> Option<u64> {
    bytes.get(at..at + 8)?.try_into().ok().map(u64::from_le_bytes)
}

/// The index of the first non-zero byte.
#[inline(always)]
fn first(word: u64) -> usize {
    (word.trailing_zeros() / 8) as usize
}
