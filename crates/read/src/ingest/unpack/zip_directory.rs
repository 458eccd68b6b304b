//! Finds and reads a zip's central directory.

use porthole_base::order::SharedSort;

use super::guard::Meter;
use super::stream::little_endian;
use super::tap::{Tap, read_at};
use super::zip_record::{CENTRAL, LOCAL, Record};
use crate::ingest::origin::Origin;

/// The position of the central directory.
pub(crate) struct Directory {
    /// Its start.
    pub from: u64,
    /// Its end.
    until: u64,
    /// How many records it has, as stated after it.
    count: u64,
    /// Whether that number can exceed 65 535.
    wide: bool,
    /// How many bytes precede the zip. Its offsets do not include them.
    pub shift: u64,
}

/// Signatures of the record after the central directory, and of the zip64 records before that.
const END: &[u8] = b"PK\x05\x06";
const END_64: &[u8] = b"PK\x06\x06";
const LOCATOR_64: &[u8] = b"PK\x06\x07";

/// Lengths of the end record without its comment, of the zip64 end record, and of its locator.
const END_LENGTH: usize = 22;
const END_64_LENGTH: usize = 56;
const LOCATOR_64_LENGTH: u64 = 20;

/// Maximum length of the comment.
const COMMENT: u64 = 0xFFFF;

/// How many signatures in a comment are tried.
const TRIES: usize = 8;

/// Whether the file ends in a zip without a comment, whatever its first bytes are.
pub(crate) fn ends_with_zip(origin: &dyn Origin, meter: &Meter) -> bool {
    let end = origin.size().checked_sub(END_LENGTH as u64);
    let ends = end.is_some_and(|at| read_at(origin, meter, at, END_LENGTH).starts_with(END));
    ends && Directory::find(origin, meter).is_some_and(|it| it.count > 0)
}

impl Directory {
    /// Searches for it from the end.
    pub(crate) fn find(origin: &dyn Origin, meter: &Meter) -> Option<Self> {
        let from = origin.size().saturating_sub(COMMENT + END_LENGTH as u64);
        let tail = read_at(origin, meter, from, usize::from(u16::MAX) + END_LENGTH);
        let marks = tail.windows(4).enumerate().rev().filter(|(_, mark)| *mark == END).map(|(at, _)| at);
        marks.take(TRIES).find_map(|at| Self::read(origin, meter, from + at as u64, tail.get(at..at + END_LENGTH)?))
    }

    /// Reads an end record if a central directory is where it says.
    fn read(origin: &dyn Origin, meter: &Meter, place: u64, end: &[u8]) -> Option<Self> {
        let (mut until, mut count, mut length, mut claimed) =
            (place, little_endian(end, 10, 2), little_endian(end, 12, 4), little_endian(end, 16, 4));
        let mut wide = false;
        let locator = place.checked_sub(LOCATOR_64_LENGTH).map_or_default(|at| read_at(origin, meter, at, 20));
        if locator.starts_with(LOCATOR_64) {
            // If bytes precede the zip, the directory is not at the stated offset but directly before the end record.
            for at in [little_endian(&locator, 8, 8), place.saturating_sub(LOCATOR_64_LENGTH + END_64_LENGTH as u64)] {
                let end = read_at(origin, meter, at, END_64_LENGTH);
                if !wide && end.len() == END_64_LENGTH && end.starts_with(END_64) {
                    (until, count, length, claimed) =
                        (at, little_endian(&end, 32, 8), little_endian(&end, 40, 8), little_endian(&end, 48, 8));
                    wide = true;
                }
            }
        }
        let begins = |at: u64| count == 0 || read_at(origin, meter, at, 4) == CENTRAL;
        let before_end = until.checked_sub(length).filter(|at| *at >= claimed && begins(*at));
        let (from, shift) = match before_end {
            // A file that starts with a zip entry has nothing before the zip. So this is the end record of a nested zip, and the outer one
            // is cut off.
            Some(from) if from > claimed && read_at(origin, meter, 0, 4) == LOCAL => return None,
            Some(from) => (from, from - claimed),
            None => (Some(claimed).filter(|at| *at < until && begins(*at))?, 0),
        };
        Some(Self { from, until, count, wide, shift })
    }

    /// For each record, up to `max_count`, whether it overlaps an earlier one in the file. `None` if the records are invalid.
    pub(crate) fn overlaps(&self, origin: &dyn Origin, meter: &Meter, max_count: u32) -> Option<Vec<bool>> {
        let mut tap = Tap::new(origin, meter);
        tap.go(self.from);
        let mut spans = Vec::new();
        while tap.place() < self.until && spans.len() <= max_count as usize {
            let record = Record::central(&mut tap)?;
            let at = record.at.saturating_add(self.shift);
            // At least the header, whose fields may have other lengths than here.
            spans.push((at, spans.len(), at.saturating_add(record.packed).saturating_add(30)));
        }
        // Old programs count modulo 65 536.
        let counted = spans.len() as u64;
        if tap.place() >= self.until && counted != self.count && (self.wide || counted & 0xFFFF != self.count) {
            return None;
        }
        let mut shared = vec![false; spans.len()];
        spans.order_by_key(|it| *it);
        let mut reach = 0;
        for (from, index, until) in spans {
            if let Some(shared) = shared.get_mut(index).filter(|_| from < reach) {
                *shared = true;
            }
            reach = reach.max(until);
        }
        Some(shared)
    }
}
