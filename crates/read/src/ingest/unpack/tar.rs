//! Passes on the files of a tar.

use std::cell::Cell;
use std::io::{self, Read, Seek, SeekFrom};

use tar::{Archive, Entry};

use super::name::looks_readable;
use super::refusal::Refusal;
use super::tap::Tap;
use super::watch::{Watch, failure};
use super::{File, Walk};

const BLOCK: u64 = 512;
/// How many bytes may lie between two files. The library keeps long names and pax records in memory, whatever size they state.
const MAX_BETWEEN_FILES: u64 = 16 << 20;

/// Where a tar comes from. In the input itself, files that nobody reads are skipped at once.
pub(super) enum Bytes<'a, 'b> {
    Input(&'a mut Tap<'b>),
    Stream(&'a mut dyn Read),
}

/// How far the library has read.
#[derive(Default)]
struct Progress {
    watch: Watch,
    position: Cell<u64>,
    /// The bytes since the last file; `None` inside one.
    between_files: Cell<Option<u64>>,
}

struct Reader<'a, 'b, 'c> {
    bytes: Bytes<'a, 'b>,
    progress: &'c Progress,
}

impl Read for Reader<'_, '_, '_> {
    fn read(&mut self, into: &mut [u8]) -> io::Result<usize> {
        let Progress { watch, position, between_files } = self.progress;
        let count = match &mut self.bytes {
            Bytes::Input(tap) => watch.read(tap, into)?,
            Bytes::Stream(stream) => watch.read(stream, into)?,
        };
        position.update(|at| at + count as u64);
        between_files.update(|bytes| Some(bytes? + count as u64));
        match between_files.get() {
            Some(bytes) if bytes > MAX_BETWEEN_FILES => Err(failure()),
            // To the library, a cut file just ends.
            None if count == 0 && !into.is_empty() => Err(failure()),
            _ => Ok(count),
        }
    }
}

impl Seek for Reader<'_, '_, '_> {
    /// The library only skips forward.
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let Progress { watch, position, .. } = self.progress;
        let SeekFrom::Current(by @ 0..) = to else { return Err(io::ErrorKind::Unsupported.into()) };
        position.set(match &mut self.bytes {
            Bytes::Input(tap) => tap.seek(to)?,
            Bytes::Stream(stream) => position.get() + io::copy(&mut watch.over(stream).take(by.unsigned_abs()), &mut io::sink())?,
        });
        Ok(position.get())
    }
}

impl Walk<'_> {
    pub(super) fn tar(&mut self, path: &str, bytes: Bytes<'_, '_>, level: u8) {
        let progress = Progress::default();
        if self.tar_entries(path, Reader { bytes, progress: &progress }, level).is_err()
            && let Some(damage) = progress.watch.damage()
        {
            self.refuse(path.to_owned(), Refusal::Damaged(damage));
        }
    }

    fn tar_entries(&mut self, path: &str, reader: Reader<'_, '_, '_>, level: u8) -> io::Result<()> {
        let progress = reader.progress;
        let mut archive = Archive::new(reader);
        // Another tar may follow the zeros at the end, and the checksum of a gzip around it does.
        archive.set_ignore_zeros(true);
        let mut entries = archive.entries_with_seek()?;
        let mut end_of_files = 0;
        while !self.stopped() {
            progress.between_files.set(Some(0));
            let Some(mut entry) = entries.next().transpose()? else {
                let has_end_mark = progress.position.get().saturating_sub(end_of_files) >= BLOCK;
                return if has_end_mark { Ok(()) } else { Err(failure()) };
            };
            progress.between_files.set(None);
            let stored = if entry.header().entry_type().is_gnu_sparse() { entry.header().entry_size()? } else { entry.size() };
            end_of_files = entry.raw_file_position().saturating_add(stored);
            if self.count(path) {
                self.tar_entry(path, &mut entry, level);
            }
        }
        Ok(())
    }

    fn tar_entry(&mut self, archive: &str, entry: &mut Entry<'_, impl Read>, level: u8) {
        let name = String::from_utf8_lossy(&entry.path_bytes()).into_owned();
        let why = match entry.header().entry_type().as_byte() {
            // Hard links refer to files that are in the archive anyway. The letters are labels and notes.
            b'1' | b'3'..=b'6' | b'V' | b'D' | b'g' | b'x' => return,
            b'2' if looks_readable(&name) => Refusal::Link,
            b'2' => return,
            b'S' => Refusal::Sparse,
            b'0' | b'7' if is_sparse(entry) => Refusal::Sparse,
            b'0' | b'7' => return self.entry(File { archive, name: &name, size: Some(entry.size()), level }, entry),
            other => Refusal::UnknownType(other),
        };
        self.refuse_entry(archive, &name, why);
    }
}

fn is_sparse(entry: &mut Entry<'_, impl Read>) -> bool {
    let Ok(Some(records)) = entry.pax_extensions() else { return false };
    records.flatten().any(|record| record.key_bytes().starts_with(b"GNU.sparse."))
}
