//! Reads a zip without its central directory, as after an interrupted download: file by file from the start.

use super::Walk;
use super::guard::{Guard, Meter};
use super::inflate::Inflate;
use super::stream::Stream as _;
use super::tap::{Tap, read_at};
use super::zip::DEFLATED;
use super::zip_record::{CENTRAL, LOCAL, Record};
use crate::ingest::origin::Origin;

impl Walk<'_> {
    /// Passes on the files of a zip as long as the next one can be found.
    pub(super) fn zip_from_front(&mut self, path: &str, origin: &dyn Origin, level: u8) {
        let mut tap = Tap::new(origin, self.meter);
        // Inflating only to find the end is metered separately, because nothing of it is shown.
        let measured = Meter::new(self.meter.limits);
        // A mark may precede the first file.
        let mut at = if read_at(origin, self.meter, 0, 4) == LOCAL { 0 } else { 4 };
        while !self.stopped() {
            tap.go(at);
            let Some(mut record) = Record::local(&mut tap) else { return };
            let from = tap.place();
            if record.open_ended {
                // Only deflated data shows where it ends.
                if record.method != DEFLATED || record.encrypted() {
                    return;
                }
                record.packed = deflated_length(origin, from, &measured).unwrap_or(origin.size().saturating_sub(from));
            }
            if !self.count(path) {
                return;
            }
            self.zip_entry(path, &record, &mut tap, level);
            at = self.after(origin, from.saturating_add(record.packed));
        }
    }

    /// The position of the next header after a file: at once, or after sizes and checksum, with or without a signature, in 32 or 64 bits.
    fn after(&self, origin: &dyn Origin, end: u64) -> u64 {
        let steps = [0, 16, 24, 12, 20];
        let next = |by: &u64| [LOCAL, CENTRAL].contains(&read_at(origin, self.meter, end.saturating_add(*by), 4).as_slice());
        end.saturating_add(steps.into_iter().find(next).unwrap_or_default())
    }
}

/// The compressed length of deflated data at a position, if it is complete.
fn deflated_length(origin: &dyn Origin, from: u64, meter: &Meter) -> Option<u64> {
    let mut tap = Tap::new(origin, meter);
    tap.go(from);
    let mut inflate = Inflate::new(&mut tap);
    let end = Guard::new(&mut inflate, meter, None).skip(u64::MAX);
    end.ok().map(|_| inflate.taken())
}
