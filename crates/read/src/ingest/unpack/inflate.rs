//! Streaming deflate for gzip and zip. Uses flate2's low-level API, which leaves the bytes after the compressed data to the caller.

use flate2::{Decompress, FlushDecompress, Status};

use super::stream::{Fault, Stream};

/// How many bytes are requested from the stream below at a time.
const CHUNK_LEN: usize = 32 << 10;

/// The compressed bytes, in chunks.
pub(crate) struct Pieces<'a> {
    stream: &'a mut dyn Stream,
    piece: Vec<u8>,
    have: usize,
    at: usize,
}

impl<'a> Pieces<'a> {
    pub(crate) fn new(stream: &'a mut dyn Stream) -> Self {
        Self { stream, piece: vec![0; CHUNK_LEN], have: 0, at: 0 }
    }

    /// The next bytes; empty only at the end.
    pub(crate) fn next(&mut self) -> Result<&[u8], Fault> {
        if self.at >= self.have {
            self.have = self.stream.read(&mut self.piece)?;
            self.at = 0;
        }
        Ok(self.piece.get(self.at..self.have).unwrap_or_default())
    }

    /// Skips that many bytes.
    pub(crate) fn pass(&mut self, count: usize) {
        self.at += count;
    }

    /// The next byte, which must exist.
    pub(crate) fn byte(&mut self) -> Result<u8, Fault> {
        let byte = self.next()?.first().copied().ok_or(Fault::Cut)?;
        self.pass(1);
        Ok(byte)
    }
}

/// The inflated content.
pub(crate) struct Inflate<'a> {
    pub below: Pieces<'a>,
    state: Decompress,
    ended: bool,
}

impl<'a> Inflate<'a> {
    pub(crate) fn new(stream: &'a mut dyn Stream) -> Self {
        Self { below: Pieces::new(stream), state: Decompress::new(false), ended: false }
    }

    /// Starts again with the bytes that follow.
    pub(crate) fn restart(&mut self) {
        self.state.reset(false);
        self.ended = false;
    }

    /// How many compressed bytes it has consumed.
    pub(crate) fn taken(&self) -> u64 {
        self.state.total_in()
    }
}

impl Stream for Inflate<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault> {
        while !self.ended && !into.is_empty() {
            let (taken, given) = (self.state.total_in(), self.state.total_out());
            let piece = self.below.next()?;
            let at_end = piece.is_empty();
            let status = self.state.decompress(piece, into, FlushDecompress::None).or(Err(Fault::Corrupt))?;
            // Both are bounded by the buffer sizes, so they fit.
            let taken = usize::try_from(self.state.total_in() - taken).unwrap_or_default();
            let given = usize::try_from(self.state.total_out() - given).unwrap_or_default();
            self.below.pass(taken);
            self.ended = status == Status::StreamEnd;
            if given > 0 {
                return Ok(given);
            }
            if !self.ended && taken == 0 {
                return Err(if at_end { Fault::Cut } else { Fault::Corrupt });
            }
        }
        Ok(0)
    }
}
