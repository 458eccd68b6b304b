//! Links between findings about Services and Ingresses.

use crate::diagnose::prelude::*;
use crate::diagnose::texts::families_service_links as texts;

/// The cause is about the Service or pod that a program cannot reach.
pub fn link_called_service(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    let target = cause.objects().any(|id| *id != effect.subject && effect.also.contains(id));
    target.then(|| say!(application_connects_target))
}

/// Both are about one Ingress.
pub fn link_same_ingress(_: &Input<'_>, cause: &Candidate, effect: &Candidate) -> Option<Wording> {
    (cause.subject == effect.subject).then(|| say!(controller_therefore_cannot))
}
