//! Limits for unpacking, so that no archive can exhaust memory or take forever.

use std::cell::Cell;
use std::io::{self, Read};

use super::refusal::Refusal;
use super::watch::{Watch, failure};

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

/// Enforces the limits on a decoder. The first fault ends the stream, and the creator of the guard reports it.
pub(super) struct Guard<'a> {
    decoder: &'a mut dyn Read,
    meter: &'a Meter,
    /// Watches what the decoder reads.
    watch: &'a Watch,
    begun: u64,
    produced: u64,
    has_ended: bool,
    has_failed: bool,
    /// Why it ended early. Faults of the layers below are reported there.
    pub fault: Option<Refusal>,
}

impl<'a> Guard<'a> {
    pub(super) fn new(decoder: &'a mut dyn Read, meter: &'a Meter, watch: &'a Watch) -> Self {
        Self { decoder, meter, watch, begun: meter.consumed.get(), produced: 0, has_ended: false, has_failed: false, fault: None }
    }

    /// The length of the stream, if it was read to its end.
    pub(super) fn whole_length(&self) -> Option<u64> {
        self.has_ended.then_some(self.produced)
    }

    /// Checks the limits after a read.
    fn check(&mut self, count: usize) -> Option<Refusal> {
        let limits = &self.meter.limits;
        self.produced += count as u64;
        if self.meter.count_produced(count) {
            return Some(Refusal::TooLarge(limits.total));
        }
        let consumed = (self.meter.consumed.get() - self.begun).saturating_add(limits.spare);
        (self.produced > consumed.saturating_mul(limits.ratio)).then_some(Refusal::Bomb(limits.ratio))
    }
}

impl Read for Guard<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        if self.has_failed || self.meter.exhausted() {
            return Err(failure());
        }
        let read = self.decoder.read(into);
        self.has_ended |= matches!(read, Ok(0)) && !into.is_empty();
        self.fault = match read {
            Ok(count) => self.check(count),
            Err(_) => self.watch.damage().filter(|_| !self.meter.exhausted()).map(Refusal::Damaged),
        };
        self.has_failed = read.is_err() || self.fault.is_some();
        if self.has_failed { Err(failure()) } else { read }
    }
}
