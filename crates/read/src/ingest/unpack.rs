//! Streams the files in gzip, xz, tar and zip archives, which may be nested. Nothing is written to disk.
//!
//! Files are identified by their first bytes. Other formats (zstd, bzip2, 7z, rar) are passed on unchanged and reported by the text
//! reader. Limits protect against decompression bombs.

mod guard;
mod gzip;
mod kind;
mod name;
mod payload;
mod refusal;
mod tap;
mod tar;
mod watch;
mod zip;

use std::io::{BufReader, Read};
use std::ops::ControlFlow;

use lzma_rust2::XzReader;

use self::guard::{Guard, Meter};
use self::gzip::Members;
use self::kind::{Kind, kind, read_head};
use self::name::{Name, printable_name};
use self::tap::Tap;
use self::tar::Bytes;
use self::watch::Watch;
use crate::ingest::link_format::saved_page::{is_html, is_page};
use crate::ingest::origin::Origin;

pub use guard::Limits;
pub use refusal::{Damage, Refusal, Refused};

/// The header of an xz file chooses how much memory its decoder takes. `xz -9` needs 65 MiB.
const MAX_XZ_MEMORY_KIB: u32 = 256 << 10;
/// How many compressed bytes are read at a time.
const CHUNK_LEN: usize = 32 << 10;

/// A file that is not an archive itself, with the archives around it.
pub struct Packed<'a> {
    /// The archives that contain it and its path in them, `bundle.tar.gz/pods/default.json`; for a plain file, its name.
    pub path: String,
    /// Its bytes. They end with an error if the archive is cut off or damaged; [`Refused`] says why.
    pub content: &'a mut dyn Read,
    /// Its size, if the archive states it.
    pub size: Option<u64>,
}

/// Receives the files.
pub type Visit<'a> = dyn FnMut(Packed<'_>) -> ControlFlow<()> + 'a;

/// Visits every file of an input in archive order, or the input itself if it is not an archive. Unread content is skipped, and a break
/// stops unpacking. Returns what could not be opened.
pub fn unpack(name: &str, origin: &dyn Origin, limits: Limits, visit: &mut Visit<'_>) -> Vec<Refused> {
    let meter = Meter::new(limits);
    let mut walk = Walk { meter: &meter, visit, refused: Vec::new(), unlisted: 0, entries: 0, held: 0, is_aborted: false };
    walk.input(name, origin);
    if meter.unreadable() {
        walk.refuse(name.to_owned(), Refusal::Unreadable);
    }
    if walk.unlisted > 0 {
        walk.refused.push(Refused { path: name.to_owned(), why: Refusal::More(walk.unlisted) });
    }
    walk.refused
}

/// Whether an input is a file, a page or a link that Porthole has shared.
pub fn is_shared_file(origin: &dyn Origin) -> bool {
    let head = read_head(&mut Tap::new(origin, &Meter::new(Limits::default()))).unwrap_or_default();
    if is_html(&head) { is_page(&head) } else { kind(&head) == Kind::Payload }
}

/// A file in an archive whose type is not known yet.
struct File<'a> {
    archive: &'a str,
    name: &'a str,
    size: Option<u64>,
    /// How many archives contain it.
    level: u8,
}

/// The state while one input is unpacked.
struct Walk<'a> {
    meter: &'a Meter,
    visit: &'a mut Visit<'a>,
    refused: Vec<Refused>,
    /// How many refusals did not fit into the list.
    unlisted: u64,
    entries: u32,
    /// Bytes of nested zips currently in memory.
    held: u64,
    is_aborted: bool,
}

impl Walk<'_> {
    /// Opens the top-level input, which supports random access.
    fn input(&mut self, name: &str, origin: &dyn Origin) {
        let mut tap = Tap::new(origin, self.meter);
        let Some(head) = read_head(&mut tap) else { return };
        let may_open = self.meter.limits.depth > 0;
        match kind(&head) {
            Kind::Zip if may_open => self.zip(name, origin, 1),
            Kind::Tar if may_open => {
                tap.restart();
                self.tar(name, Bytes::Input(&mut tap), 1);
            }
            _ => self.open(name.to_owned(), &mut head.as_slice().chain(tap), Some(origin.size()), 0, 0),
        }
    }

    /// Opens a file from an archive.
    fn entry(&mut self, file: File<'_>, content: &mut dyn Read) {
        match name::name(file.name) {
            Name::File(name) => self.open([file.archive, "/", &name].concat(), content, file.size, file.level, 0),
            Name::Nothing => {}
            Name::Trick => self.refuse_entry(file.archive, file.name, Refusal::PathTrick),
        }
    }

    /// Refuses a file from an archive.
    fn refuse_entry(&mut self, archive: &str, name: &str, why: Refusal) {
        let name = match name::name(name) {
            Name::File(name) => name,
            _ => printable_name(name),
        };
        self.refuse([archive, "/", &name].concat(), why);
    }

    /// Opens content that is nested in `level` archives; `layers` counts the layers of compression inside the innermost one.
    fn open(&mut self, path: String, content: &mut dyn Read, size: Option<u64>, level: u8, layers: u8) {
        let max_depth = self.meter.limits.depth;
        let Some(head) = read_head(content) else { return };
        let mut content = head.as_slice().chain(content);
        let watch = Watch::default();
        match kind(&head) {
            Kind::Gzip | Kind::Xz if layers >= max_depth => self.refuse(path, Refusal::TooDeep(max_depth)),
            Kind::Tar | Kind::Zip if level >= max_depth => self.refuse(path, Refusal::TooDeep(max_depth)),
            Kind::Gzip => {
                let mut decoder = Members::new(BufReader::with_capacity(CHUNK_LEN, watch.over(&mut content)));
                self.decompress(path, Guard::new(&mut decoder, self.meter, &watch), level, layers);
            }
            Kind::Xz => {
                let mut decoder = XzReader::new_mem_limit(BufReader::new(watch.over(&mut content)), true, MAX_XZ_MEMORY_KIB);
                self.decompress(path, Guard::new(&mut decoder, self.meter, &watch), level, layers);
            }
            Kind::Tar => self.tar(&path, Bytes::Stream(&mut content), level + 1),
            Kind::Zip => self.zip_in_stream(&path, &mut content, size, level + 1),
            // A page among other files is usually the saved result of an earlier run, whose faults may be over.
            Kind::Payload if path.contains('/') && is_page(&head) => self.refuse(path, Refusal::SavedPage),
            Kind::Payload => self.payload(&path, &mut content),
            Kind::Plain => {
                let path = (0..layers).fold(path, without_compression);
                if (self.visit)(Packed { path, content: &mut content, size }).is_break() {
                    self.is_aborted = true;
                }
            }
        }
    }

    fn decompress(&mut self, path: String, mut guard: Guard<'_>, level: u8, layers: u8) {
        self.open(path.clone(), &mut guard, None, level, layers + 1);
        if let Some(why) = guard.fault {
            self.refuse(path, why);
        }
    }

    /// Opens a zip inside another archive. It is loaded into memory if it is not too large.
    fn zip_in_stream(&mut self, path: &str, content: &mut dyn Read, size: Option<u64>, level: u8) {
        let limit = self.meter.limits.held;
        let free = limit.saturating_sub(self.held);
        let too_large = |length: u64| length > free;
        let bytes =
            if size.is_some_and(too_large) { None } else { Some(read_all(content, free.saturating_add(1), size.unwrap_or_default())) };
        let Some(bytes) = bytes.filter(|it| !too_large(it.len() as u64)) else {
            return self.refuse(path.to_owned(), Refusal::TooLargeInside(limit));
        };
        let length = bytes.len() as u64;
        self.held += length;
        self.zip(path, &bytes, level);
        self.held -= length;
    }

    /// Counts an entry of an archive; returns whether it may be opened.
    fn count(&mut self, archive: &str) -> bool {
        let limit = self.meter.limits.entries;
        if self.entries == limit {
            self.refuse(archive.to_owned(), Refusal::TooManyEntries(limit));
            self.is_aborted = true;
            return false;
        }
        self.entries += 1;
        true
    }

    /// Whether to stop.
    fn stopped(&self) -> bool {
        self.is_aborted || self.meter.exhausted()
    }

    fn refuse(&mut self, path: String, why: Refusal) {
        // The reason why reading stopped is listed even if the list is full.
        let is_limit = matches!(why, Refusal::Bomb(_) | Refusal::TooLarge(_) | Refusal::TooManyEntries(_));
        if self.refused.len() < self.meter.limits.listed as usize || is_limit && self.refused.iter().all(|it| it.why != why) {
            self.refused.push(Refused { path, why });
        } else {
            self.unlisted += 1;
        }
    }
}

/// Reads at most that many bytes, as far as they exist and fit into memory; `expected` is the likely number.
fn read_all(from: &mut dyn Read, max_count: u64, expected: u64) -> Vec<u8> {
    let mut bytes = Vec::new();
    // Reserving avoids growth by doubling. If it fails, a smaller size may still fit.
    let _ = bytes.try_reserve_exact(usize::try_from(expected.min(max_count)).unwrap_or_default());
    // The reader reports its failure itself, and the bytes before it are valid.
    let _ = from.take(max_count).read_to_end(&mut bytes);
    bytes
}

/// A compressed file's name without the extension of the compression.
fn without_compression(path: String, _: u8) -> String {
    match path.len().checked_sub(3).and_then(|at| path.split_at_checked(at)) {
        Some((name, end)) if [".gz", ".xz"].iter().any(|it| end.eq_ignore_ascii_case(it)) && !name.is_empty() && !name.ends_with('/') => {
            name.to_owned()
        }
        _ => path,
    }
}
