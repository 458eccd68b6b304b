//! Reads a browser `File` in chunks, so that it is never in memory as a whole.

use std::cell::RefCell;
use std::io;

use js_sys::Uint8Array;
use porthole_read::ingest::origin::Origin;
use web_sys::{File, FileReaderSync};

/// Bytes per read. Each read waits for another process of the browser.
const CHUNK_LEN: usize = 4 << 20;

/// A file, with the offset and content of the chunk that was read last.
pub(crate) struct BrowserFile {
    file: File,
    size: u64,
    chunk: RefCell<(u64, Vec<u8>)>,
}

impl BrowserFile {
    pub(crate) fn new(file: File) -> Self {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a size in bytes: a whole number below 2^53")]
        let size = file.size() as u64;
        Self { file, size, chunk: RefCell::default() }
    }

    fn read(&self, at: u64) -> Option<Vec<u8>> {
        let end = (at + CHUNK_LEN as u64).min(self.size);
        let part = self.file.slice_with_f64_and_f64(at as f64, end as f64).ok()?;
        let buffer = FileReaderSync::new().ok()?.read_as_array_buffer(&part).ok()?;
        Some(Uint8Array::new(&buffer).to_vec())
    }
}

impl Origin for BrowserFile {
    fn size(&self) -> u64 {
        self.size
    }

    fn read_at(&self, at: u64, into: &mut [u8]) -> io::Result<usize> {
        if at >= self.size {
            return Ok(0);
        }
        let mut chunk = self.chunk.borrow_mut();
        let within = |(start, bytes): &(u64, Vec<u8>)| at >= *start && at < start + bytes.len() as u64;
        if !within(&chunk) {
            // Reading fails if the file has been changed, moved or deleted since it was chosen.
            let bytes = self.read(at).filter(|bytes| !bytes.is_empty());
            *chunk = (at, bytes.ok_or(io::ErrorKind::NotFound)?);
        }
        let (start, bytes) = &*chunk;
        let from = usize::try_from(at - start).unwrap_or(usize::MAX);
        let rest = bytes.get(from..).unwrap_or_default();
        let count = rest.len().min(into.len());
        if let (Some(into), Some(rest)) = (into.get_mut(..count), rest.get(..count)) {
            into.copy_from_slice(rest);
        }
        Ok(count)
    }
}
