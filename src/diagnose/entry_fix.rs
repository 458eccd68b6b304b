//! The fix of a catalogue entry. Both `render` and the rules that quote a log use it.

use crate::base::i18n::Phrase;
use crate::catalogue::Meaning;
use crate::catalogue::entry::fill_slots;
use crate::catalogue::schema::Tag;
use crate::diagnose::commands::quote_in;
use crate::diagnose::hazard::{Hazard, LastResort};
use crate::model::cluster::is_bare_value;

/// The fix, with unusual values quoted for a shell.
pub fn fix(meaning: &Meaning, value: &dyn Fn(&str) -> Option<String>) -> Phrase {
    let mut fix = meaning.entry.phrase(|words| words.fix, value);
    let odd: Vec<String> = meaning.slots.iter().map(|(_, value)| value.clone()).filter(|it| !is_bare_value(it)).collect();
    quote_in(&mut fix, &odd);
    fix
}

/// The marks on an entry's dangerous advice.
pub(crate) fn hazards(meaning: &Meaning, value: &dyn Fn(&str) -> Option<String>) -> Vec<Hazard> {
    let last_resorts = meaning.entry.last_resorts().iter().map(|it| {
        let advice = Phrase { en: fill_slots(&it.en, value), zh: fill_slots(&it.zh, value) };
        Hazard::LastResort(LastResort { advice, needs: it.needs, component: &it.component, distribution: &it.distribution })
    });
    meaning.entry.has_tag(Tag::Grants).then_some(Hazard::Grant(None)).into_iter().chain(last_resorts).collect()
}
