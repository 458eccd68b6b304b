//! Where an input's bytes come from: memory, a file in the terminal, a file that the browser holds. They can be read again from any
//! position, so they need not be kept in memory.

use std::io::{self, Read};

/// Bytes that can be read from any position, any number of times.
pub trait Origin {
    /// The total number of bytes.
    fn size(&self) -> u64;

    /// Fills `into` with the bytes from `at` on; returns how many were written, 0 only at the end.
    fn read_at(&self, at: u64, into: &mut [u8]) -> io::Result<usize>;

    /// Whether these are only the first bytes of a stream that was too long to be stored.
    fn is_truncated(&self) -> bool {
        false
    }

    /// Whether it is a stream that had to be stored in memory, which then counts towards the limit on memory.
    fn is_buffered(&self) -> bool {
        false
    }
}

impl Origin for Vec<u8> {
    fn size(&self) -> u64 {
        self.len() as u64
    }

    fn read_at(&self, at: u64, into: &mut [u8]) -> io::Result<usize> {
        let at = usize::try_from(at).unwrap_or(usize::MAX);
        let mut rest = self.get(at..).unwrap_or_default();
        rest.read(into)
    }
}
