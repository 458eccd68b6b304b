//! The content of an xz file, including several streams (`cat a.xz b.xz`).

use std::cell::Cell;
use std::io::{self, Read};

use lzma_rust2::XzReader;

use super::stream::{Fault, Stream};

/// The header of a file chooses how much memory its decoder takes. `xz -9` needs 65 MiB.
const MAX_MEMORY_KIB: u32 = 256 << 10;

pub(crate) struct Unxz<'a> {
    reader: XzReader<io::BufReader<Compressed<'a>>>,
    end: &'a Cell<Option<Fault>>,
}

/// The compressed bytes. The decoder hides why they ended, so that is noted here.
struct Compressed<'a> {
    stream: &'a mut dyn Stream,
    end: &'a Cell<Option<Fault>>,
}

impl<'a> Unxz<'a> {
    pub(crate) fn new(stream: &'a mut dyn Stream, end: &'a Cell<Option<Fault>>) -> Self {
        Self { reader: XzReader::new_mem_limit(io::BufReader::new(Compressed { stream, end }), true, MAX_MEMORY_KIB), end }
    }
}

impl Read for Compressed<'_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let read = self.stream.read(into);
        self.end.set(if read == Ok(0) { Some(Fault::Cut) } else { read.err() });
        read.or(Err(io::ErrorKind::Other.into()))
    }
}

impl Stream for Unxz<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault> {
        self.reader.read(into).ok().ok_or_else(|| self.end.get().unwrap_or(Fault::Corrupt))
    }
}
