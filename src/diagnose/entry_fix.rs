//! The fix of a catalogue entry. Both `render` and the rules that quote a log use it.

use crate::base::i18n::Phrase;
use crate::catalogue::Meaning;
use crate::diagnose::commands::quote_in;
use crate::model::cluster::is_plain;

/// The fix, with unusual values quoted for a shell.
pub fn fix(meaning: &Meaning, value: &dyn Fn(&str) -> Option<String>) -> Phrase {
    let mut fix = meaning.entry.phrase(|words| words.fix, value);
    let odd: Vec<String> = meaning.slots.iter().map(|(_, value)| value.clone()).filter(|it| !is_plain(it)).collect();
    quote_in(&mut fix, &odd);
    fix
}
