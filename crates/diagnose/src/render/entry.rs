//! The texts of a catalogue entry on its own, for the reference.

use porthole_base::i18n::Phrase;
use porthole_catalogue::entries::entry;
use porthole_catalogue::entry::EntryText;

/// Title, reason and fix of a catalogue entry.
pub fn texts(id: &str) -> Option<[Phrase; 3]> {
    let entry = entry(id).filter(|it| !it.en.title.is_empty())?;
    let text = |part: fn(&EntryText) -> &'static str| entry.phrase(part, &|_| Some("…".to_owned()));
    Some([text(|it| it.title), text(|it| it.why), text(|it| it.fix)])
}
