//! The lowest reader: an input's own bytes, from any position.

use std::io::ErrorKind::Interrupted;

use super::guard::Meter;
use super::stream::{Fault, Stream, copy};
use crate::ingest::origin::Origin;

/// Size of the read-ahead buffer. Each read of a browser file is slow, regardless of its size.
const CHUNK_LEN: usize = 64 << 10;

/// An origin's bytes from a position on.
pub(crate) struct Tap<'a> {
    origin: &'a dyn Origin,
    size: u64,
    /// The position of the next byte.
    at: u64,
    /// Bytes read ahead, and their position.
    ahead: Vec<u8>,
    from: u64,
    meter: &'a Meter,
}

impl<'a> Tap<'a> {
    /// At the start.
    pub(crate) fn new(origin: &'a dyn Origin, meter: &'a Meter) -> Self {
        Self { origin, size: origin.size(), at: 0, ahead: Vec::new(), from: 0, meter }
    }

    /// The position of the next byte.
    pub(crate) fn place(&self) -> u64 {
        self.at
    }

    /// Moves to a position, or to the end if it does not exist.
    pub(crate) fn go(&mut self, to: u64) {
        self.at = to.min(self.size);
    }

    /// The bytes that were already read ahead.
    fn waiting(&self) -> &[u8] {
        let passed = self.at.checked_sub(self.from).and_then(|by| usize::try_from(by).ok());
        passed.and_then(|by| self.ahead.get(by..)).unwrap_or_default()
    }
}

impl Stream for Tap<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault> {
        if self.meter.exhausted() {
            return Err(Fault::Noted);
        }
        if self.waiting().is_empty() {
            let left = usize::try_from(self.size.saturating_sub(self.at)).unwrap_or(usize::MAX);
            self.ahead = read_at(self.origin, self.meter, self.at, CHUNK_LEN.max(into.len()).min(left));
            self.from = self.at;
            if self.meter.exhausted() {
                return Err(Fault::Noted);
            }
        }
        let read = copy(self.waiting(), into);
        self.at += read as u64;
        self.meter.count_bytes(read);
        Ok(read)
    }

    fn skip(&mut self, count: u64) -> Result<u64, Fault> {
        let from = self.at;
        self.go(from.saturating_add(count));
        Ok(self.at.saturating_sub(from))
    }
}

/// Reads up to `length` bytes at an offset. An error is recorded in the meter and ends the read.
pub(crate) fn read_at(origin: &dyn Origin, meter: &Meter, at: u64, length: usize) -> Vec<u8> {
    let mut bytes = vec![0; length];
    let mut have = 0;
    while have < length {
        match origin.read_at(at.saturating_add(have as u64), bytes.get_mut(have..).unwrap_or_default()) {
            Ok(0) => break,
            Ok(read) => have += read,
            Err(error) if error.kind() == Interrupted => {}
            Err(_) => {
                meter.fail();
                break;
            }
        }
    }
    bytes.truncate(have);
    bytes
}
