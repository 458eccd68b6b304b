//! Puts the letter of another incident on its cards, where no frame has it.

use porthole_base::kind::Kind;

use crate::diagram::focus::Focus;
use crate::scene::{Health, Part, Scene};

/// An incident can have thousands of objects.
const MAX_TRIED: usize = 8;

pub(super) fn add(scene: &mut Scene, focus: &Focus<'_>) {
    for other in &focus.others {
        // A chip gets the letter only if no other part has it.
        let mut may_be_chip = scene.parts.iter().all(|part| part.letter != Some(other.letter));
        // The outline of an absent part stands for the cluster too.
        for id in other.objects.iter().filter(|id| id.kind != Kind::Cluster).take(MAX_TRIED) {
            let has_letter = |part: &Part| part.letter.is_some() || part.parent.is_some_and(|at| is_lettered(scene, at));
            let shows_only = |part: &Part| {
                let is_named = part.is_card() || may_be_chip && (part.is_chip() || part.is(id));
                part.health >= Health::Look
                    && is_named
                    && !part.is_fold()
                    && part.objects.contains(id)
                    && focus.rank_of(&part.id, &part.objects).is_none()
            };
            let place = scene.parts.iter().position(shows_only).filter(|at| !scene.parts.get(*at).is_some_and(has_letter));
            if let Some(part) = place.and_then(|at| scene.parts.get_mut(at)) {
                part.letter = Some(other.letter);
                may_be_chip = false;
            }
        }
    }
}

fn is_lettered(scene: &Scene, at: usize) -> bool {
    scene.parts.get(at).is_some_and(|part| part.letter.is_some())
}
