//! Looks up the volume of a claim that stays unbound. Source: kubernetes.io, "Persistent Volumes", reclaiming.

use crate::diagnose::advise::settled::Settled;
use crate::diagnose::prelude::*;
use crate::diagnose::texts::advise_lookup_claim as texts;
use crate::model::query::storage::{state_line, volume_status};

pub(super) fn released_volume(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let claim = Some(&root.subject).filter(|id| id.kind == Kind::PersistentVolumeClaim);
    // Another finding has the reason if a provisioner fails.
    if !(root.has_tag(Tag::WaitsForClaim) || claim.is_some() && (root.is_symptom() || root.depth <= Depth::State)) {
        return None;
    }
    let volumes = || input.others_of(&Kind::PersistentVolume);
    let is_kept = |volume: &&Other| volume_status(volume) == "Released" && volume.text_at("spec.persistentVolumeReclaimPolicy") == "Retain";
    let was_of_claim = |volume: &&Other| {
        let former = volume.text_at("spec.claimRef.name");
        let (namespace, name) = former.split_once('/').unwrap_or((volume.text_at("spec.claimRef.namespace"), former));
        root.subject.namespace.as_deref().is_none_or(|own| own == namespace) && claim.is_none_or(|claim| claim.name == name)
    };
    let volume = volumes().filter(is_kept).find(was_of_claim).filter(|_| volumes().all(|volume| volume_status(volume) != "Available"))?;
    let name = &volume.id.name;
    Some(Settled::new(say!(why, name), say!(fix, name)).because(say!(reason, name)).shown_by(state_line(volume), say!(note)))
}
