//! Looks up the volume of a claim that stays unbound. Source: kubernetes.io, "Persistent Volumes", reclaiming.

use porthole_catalogue::mention::missing;
use porthole_model::query::storage::{state_line, volume_status};

use crate::advise::settled::Settled;
use crate::prelude::*;
use crate::texts::advise_lookup_claim as texts;

/// Another finding has the reason if a provisioner fails.
fn is_unexplained_wait(root: &Candidate) -> bool {
    root.has_tag(Tag::WaitsForClaim)
        || root.subject.kind == Kind::PersistentVolumeClaim && (root.is_symptom() || root.depth <= Depth::State)
}

pub(super) fn released_volume(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    if !is_unexplained_wait(root) {
        return None;
    }
    let claim = Some(&root.subject).filter(|id| id.kind == Kind::PersistentVolumeClaim);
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

/// A claim with `volumeName` binds only to that volume, and is never provisioned.
pub(super) fn named_volume(input: &Input<'_>, root: &mut Candidate) -> Option<Settled> {
    if !is_unexplained_wait(root) {
        return None;
    }
    let is_claim = root.subject.kind == Kind::PersistentVolumeClaim;
    let is_meant = |claim: &&Spec| {
        let was_bound = input.others.get(&claim.id).is_some_and(|live| matches!(live.text_at("status.phase"), "Bound" | "Lost"));
        claim.id.kind == Kind::PersistentVolumeClaim
            && !was_bound
            && claim.id.may_share_namespace(&root.subject)
            && (!is_claim || claim.id == root.subject)
    };
    let mut claims = input.graph.specs().iter().filter(is_meant);
    let claim = claims.next().filter(|_| claims.next().is_none())?;
    let field = claim.root.at("spec.volumeName")?;
    let (name, volume) = (claim.name(), field.text().filter(|volume| !volume.is_empty())?);
    // Other rules compare the claim with a volume that the text shows.
    if input.graph.specs().iter().any(|spec| spec.id.kind == Kind::PersistentVolume && spec.name() == volume) {
        return None;
    }
    root.confidence = root.confidence.min(Confidence::Likely);
    let settled = Settled::new(say!(why_named, name, volume), say!(fix_named, volume)).because(say!(wants_volume, name, volume));
    let next = command!("kubectl get pv {volume} -o yaml", volume).suggest(say!(shows_volume));
    Some(Settled { next: Some(next), ..settled.shown_by(field.span, say!(note_named)) })
}

/// Without a class, no volume is provisioned for any claim.
pub(super) fn no_class(input: &Input<'_>, root: &Candidate) -> Option<Settled> {
    let list = input.scope.covering(&Kind::StorageClass, None).filter(|list| list.objects == 0 && is_unexplained_wait(root))?;
    let has_free_volume = input.others_of(&Kind::PersistentVolume).any(|volume| volume_status(volume) == "Available");
    let is_missing = root.quotes(input).any(|message| missing(message.statement.text).is_some());
    if has_free_volume || is_missing {
        return None;
    }
    Some(Settled::new(say!(why_no_class), say!(fix_no_class)).because(say!(no_class)).shown_by(list.span, say!(note_no_class)))
}
