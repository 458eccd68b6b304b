//! Stream adapters for unpacking.
//!
//! Not `std::io::Read`, because these streams can skip without reading and report typed faults.

use std::io::{self, Read};

use crate::ingest::link_format::saved_page::{PAGE_HEAD_LEN, is_html};

/// Why a stream ended early.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// The creator of the failed reader reports the reason, so that each fault is reported once.
    Noted,
    /// Bytes are missing.
    Cut,
    /// Bytes are invalid.
    Corrupt,
}

/// A sequence of bytes, parts of which can be skipped.
pub(crate) trait Stream {
    /// Fills the start of `into`; returns how many bytes were written, 0 only at the end.
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault>;

    /// Skips up to that many bytes; returns how many there were.
    fn skip(&mut self, count: u64) -> Result<u64, Fault> {
        let mut scratch = [0; 4096];
        let mut left = count;
        while left > 0 {
            let max_count = usize::try_from(left).unwrap_or(usize::MAX).min(scratch.len());
            let read = self.read(scratch.get_mut(..max_count).unwrap_or_default())?;
            if read == 0 {
                break;
            }
            left = left.saturating_sub(read as u64);
        }
        Ok(count - left)
    }
}

/// Adapts a stream to `std::io::Read` for callers outside.
pub(crate) struct Content<'a>(pub &'a mut dyn Stream);

impl Read for Content<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        self.0.read(into).or(Err(io::Error::from(io::ErrorKind::Other)))
    }
}

/// Reads until `into` is full or the stream ends; returns how many bytes were read, and the fault that ended it, if any.
pub(crate) fn read_until_full(from: &mut dyn Stream, into: &mut [u8]) -> (usize, Result<(), Fault>) {
    let mut have = 0;
    while have < into.len() {
        match from.read(into.get_mut(have..).unwrap_or_default()) {
            Ok(0) => break,
            Ok(read) => have += read,
            Err(fault) => return (have, Err(fault)),
        }
    }
    (have, Ok(()))
}

/// Reads at most that many bytes, as far as they exist and fit into memory; `expected` is the likely number.
pub(crate) fn read_all(from: &mut dyn Stream, max_count: u64, expected: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    // Reserving avoids growth by doubling. If it fails, a smaller size may still fit.
    let _ = bytes.try_reserve_exact(usize::try_from(expected.min(max_count)).unwrap_or_default());
    let mut part = Part::new(from, max_count);
    let mut scratch = [0; 4096];
    // A fault has already been noted, and the bytes before it are valid.
    while let Ok(read) = part.read(&mut scratch)
        && read > 0
        && bytes.try_reserve(read).is_ok()
    {
        bytes.extend_from_slice(scratch.get(..read).unwrap_or_default());
    }
    bytes
}

/// A little-endian number of `length` bytes; 0 if there is none.
pub(crate) fn little_endian(bytes: &[u8], at: usize, length: usize) -> u64 {
    bytes.get(at..at + length).unwrap_or_default().iter().rev().fold(0, |number, byte| number << 8 | u64::from(*byte))
}

/// The next bytes of a stream, up to a length, all of which must exist.
pub(crate) struct Part<'a> {
    stream: &'a mut dyn Stream,
    left: u64,
    /// Whether some were missing.
    pub cut: bool,
}

impl<'a> Part<'a> {
    pub(crate) fn new(stream: &'a mut dyn Stream, length: u64) -> Self {
        Self { stream, left: length, cut: false }
    }

    /// Skips what is left and that many bytes more; returns whether they existed.
    pub(crate) fn finish(&mut self, more: u64) -> Result<bool, Fault> {
        let rest = self.left.saturating_add(more);
        self.left = 0;
        Ok(!self.cut && self.stream.skip(rest)? == rest)
    }
}

impl Stream for Part<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault> {
        let max_count = usize::try_from(self.left).unwrap_or(usize::MAX).min(into.len());
        if max_count == 0 {
            return Ok(0);
        }
        let read = self.stream.read(into.get_mut(..max_count).unwrap_or_default())?;
        self.left = self.left.saturating_sub(read as u64);
        self.cut |= read == 0;
        if self.cut { Err(Fault::Noted) } else { Ok(read) }
    }

    fn skip(&mut self, count: u64) -> Result<u64, Fault> {
        let max_count = count.min(self.left);
        let skipped = self.stream.skip(max_count)?;
        self.left = self.left.saturating_sub(skipped);
        self.cut |= skipped < max_count;
        if self.cut { Err(Fault::Noted) } else { Ok(skipped) }
    }
}

/// Number of bytes that identify a file: the size of a tar header.
pub(crate) const HEAD: usize = 512;

/// A stream whose first bytes were examined.
pub(crate) struct Peeked<'a> {
    head: Vec<u8>,
    have: usize,
    at: usize,
    stream: &'a mut dyn Stream,
    /// Whether it failed before its first byte.
    pub failed: bool,
}

impl<'a> Peeked<'a> {
    pub(crate) fn new(stream: &'a mut dyn Stream) -> Self {
        let mut head = vec![0; HEAD];
        // Bytes before a fault are valid, and the fault will occur again.
        let (mut have, end) = read_until_full(stream, &mut head);
        // Porthole's page begins like any other HTML document.
        if have == HEAD && is_html(&head) {
            head.resize(PAGE_HEAD_LEN, 0);
            have += read_until_full(stream, head.get_mut(HEAD..).unwrap_or_default()).0;
        }
        Self { head, have, at: 0, stream, failed: have == 0 && end.is_err() }
    }

    /// The first bytes.
    pub(crate) fn head(&self) -> &[u8] {
        self.head.get(..self.have).unwrap_or_default()
    }
}

impl Stream for Peeked<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault> {
        if self.at >= self.have {
            return self.stream.read(into);
        }
        let waiting = self.head.get(self.at..self.have).unwrap_or_default();
        let read = copy(waiting, into);
        self.at += read;
        Ok(read)
    }

    fn skip(&mut self, count: u64) -> Result<u64, Fault> {
        let waiting = self.have.saturating_sub(self.at);
        let first = usize::try_from(count).unwrap_or(usize::MAX).min(waiting);
        self.at += first;
        Ok(first as u64 + self.stream.skip(count - first as u64)?)
    }
}

/// Copies as many bytes as fit; returns how many.
pub(crate) fn copy(from: &[u8], into: &mut [u8]) -> usize {
    let count = from.len().min(into.len());
    if let (Some(into), Some(from)) = (into.get_mut(..count), from.get(..count)) {
        into.copy_from_slice(from);
    }
    count
}
