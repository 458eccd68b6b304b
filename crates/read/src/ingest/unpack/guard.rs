//! Limits for unpacking, so that no archive can exhaust memory or take forever.

use std::cell::Cell;

use flate2::Crc;

use super::refusal::{Damage, Refusal};
use super::stream::{Fault, Stream};

/// The limits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Bytes that all decoders of one input may produce.
    pub total: u64,
    /// Maximum ratio of produced to consumed bytes.
    pub ratio: u64,
    /// Bytes credited to a decoder from the start, for data still in the buffers below it. Times the ratio, this allows every
    /// decoder at least 32 MiB.
    pub spare: u64,
    /// Entries of one input, including nested archives.
    pub entries: u32,
    /// Depth of nested archives. A gzip around an archive does not count separately.
    pub depth: u8,
    /// Bytes of nested zips that may be in memory at the same time.
    pub held: u64,
    /// Maximum number of refusals listed one by one.
    pub listed: u32,
}

impl Default for Limits {
    fn default() -> Self {
        Self { total: 8 << 30, ratio: 500, spare: 64 << 10, entries: 200_000, depth: 3, held: 64 << 20, listed: 1_000 }
    }
}

/// What has been consumed and produced so far, shared by all readers of one input.
pub(crate) struct Meter {
    pub limits: Limits,
    /// Bytes read from the input, or from a zip in memory.
    consumed: Cell<u64>,
    /// Bytes produced by decoders.
    produced: Cell<u64>,
    over: Cell<bool>,
    unreadable: Cell<bool>,
}

impl Meter {
    pub(crate) fn new(limits: Limits) -> Self {
        let none = || Cell::new(0);
        Self { limits, consumed: none(), produced: none(), over: Cell::new(false), unreadable: Cell::new(false) }
    }

    /// Counts bytes that were read.
    pub(crate) fn count_bytes(&self, count: usize) {
        self.consumed.set(self.consumed.get().saturating_add(count as u64));
    }

    /// Notes that the input itself cannot be read any further.
    pub(crate) fn fail(&self) {
        self.unreadable.set(true);
    }

    pub(crate) fn unreadable(&self) -> bool {
        self.unreadable.get()
    }

    /// Whether reading must stop.
    pub(crate) fn exhausted(&self) -> bool {
        self.over.get() || self.unreadable.get()
    }

    /// Counts bytes that a decoder produced; returns whether a limit was exceeded.
    fn count_produced(&self, count: usize) -> bool {
        self.produced.set(self.produced.get().saturating_add(count as u64));
        self.over.set(self.over.get() || self.produced.get() > self.limits.total);
        self.over.get()
    }
}

/// The size and checksum that a zip declares for an entry.
#[derive(Clone, Copy)]
pub(crate) struct Declared {
    pub size: u64,
    pub crc: u32,
}

/// Enforces the limits on a decoder. The first fault ends the stream, and the creator of the guard reports it.
pub(crate) struct Guard<'a> {
    decoder: &'a mut dyn Stream,
    meter: &'a Meter,
    declared: Option<Declared>,
    crc: Crc,
    begun: u64,
    produced: u64,
    /// Why it ended early. Faults of the layers below are reported there.
    pub fault: Option<Refusal>,
}

impl<'a> Guard<'a> {
    pub(crate) fn new(decoder: &'a mut dyn Stream, meter: &'a Meter, declared: Option<Declared>) -> Self {
        Self { decoder, meter, declared, crc: Crc::new(), begun: meter.consumed.get(), produced: 0, fault: None }
    }

    /// Checks the limits after a read. At the end of the stream, when `bytes` is empty, also verifies size and checksum.
    fn check(&mut self, bytes: &[u8]) -> Option<Refusal> {
        let limits = &self.meter.limits;
        self.produced += bytes.len() as u64;
        if self.meter.count_produced(bytes.len()) {
            return Some(Refusal::TooLarge(limits.total));
        }
        let consumed = (self.meter.consumed.get() - self.begun).saturating_add(limits.spare);
        if self.produced > consumed.saturating_mul(limits.ratio) {
            return Some(Refusal::Bomb(limits.ratio));
        }
        let declared = self.declared.as_ref()?;
        self.crc.update(bytes);
        let kept = !bytes.is_empty() || declared.size == self.produced && declared.crc == self.crc.sum();
        (!kept).then_some(Refusal::Damaged(Damage::Corrupt))
    }
}

impl Stream for Guard<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault> {
        if self.fault.is_some() || self.meter.exhausted() {
            return Err(Fault::Noted);
        }
        if into.is_empty() {
            return Ok(0);
        }
        let read = self.decoder.read(into);
        self.fault = match read {
            Ok(count) => self.check(into.get(..count).unwrap_or_default()),
            Err(Fault::Noted) => None,
            Err(Fault::Cut) => Some(Refusal::Damaged(Damage::Cut)),
            Err(Fault::Corrupt) => Some(Refusal::Damaged(Damage::Corrupt)),
        };
        if self.fault.is_some() { Err(Fault::Noted) } else { read }
    }
}
