//! Tells a cut archive from a corrupt one, and both from a failure of the layer below. The errors of the libraries do not.

use std::cell::Cell;
use std::io::{self, Read};

use super::refusal::Damage;

/// What became of the bytes that a library reads.
#[derive(Default)]
pub(super) struct Watch {
    has_ended: Cell<bool>,
    has_failed: Cell<bool>,
}

impl Watch {
    pub(super) fn over<'a>(&'a self, bytes: &'a mut dyn Read) -> Watched<'a> {
        Watched { bytes, watch: self }
    }

    pub(super) fn read(&self, bytes: &mut dyn Read, into: &mut [u8]) -> io::Result<usize> {
        let read = bytes.read(into);
        match read {
            Ok(0) if !into.is_empty() => self.has_ended.set(true),
            Ok(_) => {}
            Err(_) => self.has_failed.set(true),
        }
        read
    }

    /// Why the library has failed. `None` if the layer below has, which reports that itself.
    pub(super) fn damage(&self) -> Option<Damage> {
        (!self.has_failed.get()).then_some(if self.has_ended.get() { Damage::Cut } else { Damage::Corrupt })
    }
}

pub(super) struct Watched<'a> {
    bytes: &'a mut dyn Read,
    watch: &'a Watch,
}

impl Read for Watched<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        self.watch.read(self.bytes, into)
    }
}

/// The error of a reader whose reason is reported elsewhere.
pub(super) fn failure() -> io::Error {
    io::ErrorKind::Other.into()
}
