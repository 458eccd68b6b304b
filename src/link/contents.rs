//! Builds the payload that reproduces a report when it is opened.

use crate::ingest::link_format::Payload;
use crate::link::excerpt::{Detail, Visit, excerpt};
use crate::link::notes::Notes;
use crate::report::Report;

/// The name of the input that holds the texts of an opened payload.
pub const NAME: &str = "shared";
/// The prefix of the names of these texts.
pub const PREFIX: &str = "shared/";

/// Packs the texts of a report. `walk` visits all lines in order; `notes` has corrections, dismissals and the shown cluster.
pub fn parcel(report: &Report, notes: &Notes, detail: Detail, walk: impl FnOnce(&mut Visit<'_>)) -> Payload {
    let excerpt = excerpt(report, detail, walk);
    Payload { notes: notes.moved(report, &excerpt.moved).to_text(), texts: excerpt.texts }
}
