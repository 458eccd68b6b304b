//! Puts the letter of another incident on its card, where no frame has it.

use crate::diagram::focus::Focus;
use crate::scene::{Health, Part, Scene};

pub(super) fn add(scene: &mut Scene, focus: &Focus<'_>) {
    for other in &focus.others {
        let Some(cause) = other.objects.first().filter(|_| scene.parts.iter().all(|part| part.letter != Some(other.letter))) else {
            continue;
        };
        let shows_only_it = |part: &&mut Part| {
            let is_named = (part.is_card() || part.is_chip() || part.is(cause)) && !part.is_fold() && part.letter.is_none();
            is_named && part.health >= Health::Look && part.objects.contains(cause) && focus.rank_of(&part.id, &part.objects).is_none()
        };
        if let Some(part) = scene.parts.iter_mut().find(shows_only_it) {
            part.letter = Some(other.letter);
        }
    }
}
