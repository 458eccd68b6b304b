//! Passes on the files of a zip.

use zip::read::{ArchiveOffset, Config, ZipFileEntry};
use zip::result::ZipError;
// `ZipArchive` would load the whole directory before any limit applies, and hide files of the same name.
use zip::unstable::read::ZipIterable;
use zip::{SUPPORTED_COMPRESSION_METHODS, ZipReadOptions};

use super::guard::Guard;
use super::name::{self, Name, looks_readable};
use super::refusal::{Damage, Refusal};
use super::tap::Tap;
use super::watch::Watch;
use super::{File, Walk};
use crate::ingest::origin::Origin;

impl Walk<'_> {
    pub(super) fn zip(&mut self, path: &str, origin: &dyn Origin, level: u8) {
        if self.zip_entries(path, origin, level).is_err() && !self.stopped() {
            self.refuse(path.to_owned(), Refusal::Damaged(Damage::NoDirectory));
        }
    }

    fn zip_entries(&mut self, path: &str, origin: &dyn Origin, level: u8) -> Result<(), ZipError> {
        // With a search for the offset, a zip inside a cut one could pass for the whole.
        let mut directory = ZipIterable::try_new(Tap::new(origin, self.meter), Config { archive_offset: ArchiveOffset::Known(0) })?;
        let (mut contents, mut unclaimed) = (Tap::new(origin, self.meter), origin.size());
        for entry in directory.files()? {
            let entry = entry?;
            let Some(left) = unclaimed.checked_sub(entry.compressed_size()) else {
                self.refuse(path.to_owned(), Refusal::Overlap);
                break;
            };
            unclaimed = left;
            if self.stopped() || !self.count(path) {
                break;
            }
            let name = name::decoded(entry.name_raw());
            if let Some(why) = self.zip_entry(File { archive: path, name: &name, size: Some(entry.size()), level }, entry, &mut contents) {
                self.refuse_entry(path, &name, why);
            }
        }
        Ok(())
    }

    /// Returns why the file could not be read.
    fn zip_entry<'a>(&mut self, file: File<'_>, entry: ZipFileEntry<'a>, contents: &'a mut Tap<'_>) -> Option<Refusal> {
        if name::name(file.name) == Name::Nothing {
            return None;
        }
        if entry.is_symlink() {
            return looks_readable(file.name).then_some(Refusal::Link);
        }
        if entry.encrypted() {
            return Some(Refusal::Encrypted);
        }
        if !SUPPORTED_COMPRESSION_METHODS.contains(&entry.compression()) {
            #[expect(deprecated, reason = "the library has no other way to name a method that it lacks")]
            return Some(Refusal::UnknownMethod(entry.compression().to_u16()));
        }
        let size = entry.size();
        match entry.with_reader(contents, ZipReadOptions::new()) {
            Ok(mut content) => {
                // The directory is at the end, so nothing is cut.
                let whole = Watch::default();
                let mut guard = Guard::new(&mut content, self.meter, &whole);
                self.entry(file, &mut guard);
                let has_wrong_size = guard.whole_length().is_some_and(|length| length != size);
                guard.fault.or(has_wrong_size.then_some(Refusal::Damaged(Damage::Corrupt)))
            }
            Err(_) => (!self.meter.exhausted()).then_some(Refusal::Damaged(Damage::Corrupt)),
        }
    }
}
