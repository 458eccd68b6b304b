//! The fix of a catalogue entry. Both `advise` and the rules that quote a log use it.

use porthole_catalogue::Meaning;
use porthole_catalogue::schema::Tag;
use porthole_model::cluster::is_bare_value;

use crate::candidate::hazard::{Hazard, LastResort};
use crate::wording::Wording;

/// The fix, with unusual values quoted for a shell.
pub(crate) fn fix(meaning: &Meaning, value: &dyn Fn(&str) -> Option<Wording>) -> Wording {
    let fix = Wording::of_templates([meaning.entry.en.fix, meaning.entry.zh.fix], value);
    let odd: Vec<String> = meaning.slots.iter().map(|(_, value)| value.clone()).filter(|it| !is_bare_value(it)).collect();
    if odd.is_empty() || fix.is_empty() { fix } else { Wording::Quoting(Box::new(fix), odd) }
}

/// The marks on an entry's dangerous advice.
pub(crate) fn hazards(meaning: &Meaning, value: &dyn Fn(&str) -> Option<Wording>) -> Vec<Hazard> {
    let last_resorts = meaning.entry.last_resorts().iter().map(|it| {
        let advice = Wording::of_templates([&it.en, &it.zh], value);
        Hazard::LastResort(LastResort { advice, needs: it.needs, component: &it.component, distribution: &it.distribution })
    });
    meaning.entry.has_tag(Tag::Grants).then_some(Hazard::Grant(None)).into_iter().chain(last_resorts).collect()
}
