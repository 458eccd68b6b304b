//! The lowest reader: an input's own bytes, from any position.

use std::io::{self, Read, Seek, SeekFrom};

use super::guard::Meter;
use super::watch::failure;
use crate::ingest::origin::Origin;

/// Each read of a browser file is slow, regardless of its size.
const CHUNK_LEN: usize = 64 << 10;

/// An origin as a reader. Unlike a `BufReader`, it keeps what it has read ahead after a seek, because a zip seeks for every file.
pub(super) struct Tap<'a> {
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
    pub(super) fn new(origin: &'a dyn Origin, meter: &'a Meter) -> Self {
        Self { origin, size: origin.size(), at: 0, ahead: Vec::new(), from: 0, meter }
    }

    pub(super) fn restart(&mut self) {
        self.at = 0;
    }

    /// The bytes that were already read ahead.
    fn waiting(&self) -> &[u8] {
        let passed = self.at.checked_sub(self.from).and_then(|by| usize::try_from(by).ok());
        passed.and_then(|by| self.ahead.get(by..)).unwrap_or_default()
    }

    fn read_ahead(&mut self, wanted: usize) {
        let left = usize::try_from(self.size - self.at).unwrap_or(usize::MAX);
        self.ahead.resize(CHUNK_LEN.max(wanted).min(left), 0);
        self.from = self.at;
        let count = loop {
            match self.origin.read_at(self.at, &mut self.ahead) {
                Ok(count) => break count,
                Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
                Err(_) => {
                    self.meter.fail();
                    break 0;
                }
            }
        };
        self.ahead.truncate(count);
    }
}

impl Read for Tap<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        if self.waiting().is_empty() && self.at < self.size && !self.meter.exhausted() {
            self.read_ahead(into.len());
        }
        if self.meter.exhausted() {
            return Err(failure());
        }
        let count = self.waiting().read(into)?;
        self.at += count as u64;
        self.meter.count_bytes(count);
        Ok(count)
    }
}

impl Seek for Tap<'_> {
    /// Stops at the end.
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let at = match to {
            SeekFrom::Start(at) => Some(at),
            SeekFrom::Current(by) => self.at.checked_add_signed(by),
            SeekFrom::End(by) => self.size.checked_add_signed(by),
        };
        self.at = at.ok_or(io::ErrorKind::InvalidInput)?.min(self.size);
        Ok(self.at)
    }
}
