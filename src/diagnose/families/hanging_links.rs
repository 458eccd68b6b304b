//! Links to and from pods that are stuck in Terminating.

use crate::diagnose::prelude::*;
use crate::diagnose::texts::families_hanging_links as texts;

/// Links the only node that is not Ready to pods that got stuck together.
pub fn lost_with(input: &Input<'_>, cause: &Candidate, _: &Candidate) -> Option<Wording> {
    let mut lost = input.nodes.values().filter(|it| it.is_ready() == Some(false));
    let only = lost.next().filter(|_| lost.next().is_none())?;
    (cause.subject == only.id).then(|| say!(pods_got_stuck, node = only.id.name))
}

/// Links a terminating pod to a pod that waits for its volume.
pub fn holds(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let holder = cause.objects().any(|id| effect.subject != *id && effect.also.contains(id));
    holder.then(|| say!(pod_holds_volume))
}
