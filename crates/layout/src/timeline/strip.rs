//! The times of an incident's key moments, as the strip below the diagram shows them.

use porthole_base::i18n::Phrase;
use porthole_base::phrase;
use porthole_base::time::Stamp;
use porthole_diagnose::views::moments::{KeyMoment, When};
use porthole_explain::words::ago;

/// Moments that are all closer together than this get seconds.
const SHORT_SPAN_SECS: i64 = 600;

/// One text for each moment. The first clock time names the zone.
pub fn times(moments: &[KeyMoment]) -> Vec<Phrase> {
    let stamps: Vec<Stamp> = moments.iter().filter_map(|moment| if let When::At(time) = moment.when { Some(time) } else { None }).collect();
    // Positions in `2025-11-20 03:21:30 UTC`.
    let shown = match stamps.first().zip(stamps.last()) {
        Some((first, last)) if first.date() != last.date() => 0..16,
        Some((first, last)) if last.0 - first.0 < SHORT_SPAN_SECS => 11..19,
        _ => 11..16,
    };
    let mut zone = " UTC";
    let mut texts = Vec::new();
    for moment in moments {
        texts.push(match moment.when {
            When::At(time) => Phrase::untranslated([time.utc().get(shown.clone()).unwrap_or_default(), std::mem::take(&mut zone)].concat()),
            When::SecondsAgo(0) => phrase!("latest output", "最新输出"),
            When::SecondsAgo(secs) => ago(secs),
        });
    }
    texts
}
