//! Shortens the name of a part by what it shares with its neighbours.

use porthole_base::i18n::Lang;
use porthole_layout::measure::ems;
use porthole_layout::scene::{Caption, Part, Scene};

use crate::captions::title_text;
use crate::svg::chip::fit_name;

/// The name within `room` pixels, at an em of `size` pixels. A shared prefix goes before anything else is cut.
pub(super) fn name_within(scene: &Scene, part: &Part, room: f32, size: f32, lang: Lang) -> String {
    let name = title_text(part, lang);
    let fits = |text: &str| ems(text) * size <= room;

    if !name.contains('-') {
        return fit_name(&name, room, size);
    }
    let siblings = scene.parts.iter().filter(|other| other.parent == part.parent && other.id != part.id);
    let neighbours: Vec<&str> = siblings.chain(part.parent.and_then(|at| scene.parts.get(at))).filter_map(name_of).collect();
    let mut short = name.clone();
    for (at, _) in name.match_indices('-') {
        let (prefix, rest) = name.split_at(at);
        let has_prefix = |other: &&str| other.strip_prefix(prefix).is_some_and(|rest| rest.is_empty() || rest.starts_with('-'));
        // What is left must still be a name, not a hash or a number.
        let has_word = rest.split('-').nth(1).is_some_and(|word| word.len() > 1 && word.bytes().all(|byte| byte.is_ascii_alphabetic()));
        // Names with the same prefix lose it together.
        let all_fit = short != name || neighbours.iter().filter(|other| has_prefix(other)).all(|other| fits(other));
        if fits(&short) && all_fit || !has_word || !neighbours.iter().any(has_prefix) {
            break;
        }
        short = rest.replacen('-', "…", 1);
    }
    fit_name(&short, room, size)
}

fn name_of(part: &Part) -> Option<&str> {
    if let Caption::Name(name) = &part.texts()?.name { Some(name) } else { None }
}
