//! Byte-level routines that run over the whole input.

use memchr::memchr;

/// Skips JSON strings, starting outside a string at `from`, up to the last one that opens at or before `until`. Returns the start of the
/// string before that one, which may be its key.
pub fn pass_strings(text: &[u8], from: usize, until: usize) -> usize {
    let (mut before, mut this, mut at) = (from, from, from);
    while at <= until
        && let Some(open) = text.get(at..).and_then(|rest| memchr(b'"', rest)).map(|open| at + open)
    {
        (before, this) = (this, open);
        let Some(end) = string_end(text, open + 1) else { break };
        at = end + 1;
    }
    before
}

/// The offset of the first unescaped quote at or after `from`.
fn string_end(text: &[u8], from: usize) -> Option<usize> {
    let mut at = from;
    loop {
        at += memchr(b'"', text.get(at..)?)?;
        let slashes = text.get(from..at)?.iter().rev().take_while(|it| **it == b'\\').count();
        if slashes % 2 == 0 {
            return Some(at);
        }
        at += 1;
    }
}

/// A streaming, non-cryptographic hash: FNV-1a over 64-bit words, in four independent lanes.
///
/// Not std's `Hasher`, which does not promise the same result when the input is split into different chunks.
#[derive(Clone, Debug, Default)]
pub struct Digest {
    lanes: [u64; 4],
    /// Bytes that do not fill a block yet; `held` is their count.
    pending: [u8; 32],
    held: usize,
}

impl Digest {
    /// Hashes more bytes.
    pub fn push(&mut self, bytes: &[u8]) {
        let missing = if self.held == 0 { 0 } else { bytes.len().min(self.pending.len() - self.held) };
        let (first, rest) = bytes.split_at(missing);
        self.hold(first);
        if self.held == self.pending.len() {
            let pending = self.pending;
            self.held = 0;
            self.mix(&pending);
        }
        let (whole, last) = rest.as_chunks::<32>();
        for block in whole {
            self.mix(block);
        }
        self.hold(last);
    }

    /// Returns the hash, with `extra` mixed in.
    pub fn finish(mut self, extra: u64) -> u64 {
        for byte in self.pending.iter_mut().skip(self.held) {
            *byte = 0;
        }
        let pending = self.pending;
        self.mix(&pending);
        let all = self.lanes.into_iter().chain([self.held as u64, extra]);
        all.fold(0, mixed)
    }

    fn hold(&mut self, bytes: &[u8]) {
        for (to, byte) in self.pending.iter_mut().skip(self.held).zip(bytes) {
            *to = *byte;
        }
        self.held += bytes.len();
    }

    #[inline(always)]
    fn mix(&mut self, block: &[u8; 32]) {
        // Unrolled by hand, because the compiler does not unroll loops when it optimises for size.
        let [first, second, third, fourth] = &mut self.lanes;
        if let [a, b, c, d] = block.as_chunks::<8>().0 {
            (*first, *second) = (mixed(*first, u64::from_le_bytes(*a)), mixed(*second, u64::from_le_bytes(*b)));
            (*third, *fourth) = (mixed(*third, u64::from_le_bytes(*c)), mixed(*fourth, u64::from_le_bytes(*d)));
        }
    }
}

#[inline(always)]
fn mixed(lane: u64, word: u64) -> u64 {
    (lane ^ word).wrapping_mul(0x0100_0000_01B3).rotate_left(5)
}
