//! The volume of a claim cannot be enlarged.

use std::collections::BTreeSet;

use porthole_model::event::Event;

use crate::families::termination::shorten_message;
use crate::prelude::*;
use crate::read::recency::newest_event;
use crate::texts::rules_pvc_resize_failed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get events, kubectl describe pvc …",
    depth: Depth::Cause,
    site: &[Site::Storage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let claims: BTreeSet<_> = input.events().filter(failed).filter_map(|it| it.object.clone()).collect();
    let failed = claims.iter().filter_map(|claim| finding(input, claim));
    failed.chain(input.others_of(&Kind::PersistentVolumeClaim).filter_map(half_way)).collect()
}

/// The disk has grown, and its file system waits for a pod. Source: external-resizer, `FileSystemResizePending`.
fn half_way(claim: &Other) -> Option<Candidate> {
    let stated = claim.condition("FileSystemResizePending").filter(|it| it.status == "True")?;
    let (name, of) = (claim.id.name.as_str(), namespace_flag(&claim.id));
    Some(
        Candidate::info(say!(title_disk_expanded, name))
            .likely()
            .about(&claim.id)
            .why(say!(why_node_resizes))
            .fix(say!(fix_start_pod))
            .run(command!("kubectl describe pvc{of} {name}", of, name).suggest(say!(shows_used_pod)))
            .proof(Proof::new(stated.span, say!(note_waiting_pod))),
    )
}

/// Whether the event reports a failed resize. Sources: k8s.io/kubernetes pkg/kubelet/events; external-resizer pkg/util.
fn failed(event: &&Event) -> bool {
    matches!(event.reason.as_str(), "VolumeResizeFailed" | "FileSystemResizeFailed")
        && event.object.as_ref().is_some_and(|it| matches!(it.kind, Kind::PersistentVolumeClaim | Kind::Pod))
}

fn finding(input: &Input<'_>, id: &ObjectRef) -> Option<Candidate> {
    let about = || input.events_about(id);
    let event = newest_event(about().filter(failed))?;
    let (name, of) = (id.name.as_str(), namespace_flag(id));
    let resource = if id.kind == Kind::Pod { "pod" } else { "pvc" };
    let kind = if id.kind == Kind::Pod { say!(pod) } else { say!(pvc) };
    Some(
        Candidate::warning(say!(title_volume_cannot, kind, name))
            .about(id)
            .why(say!(why_volume_keeps, said = shorten_message(&event.message)))
            // Source: kubernetes.io, feature gate RecoverVolumeExpansionFailure.
            .fix(say!(fix_fix_error))
            .run(command!("kubectl describe {resource}{of} {name}", resource, of, name).suggest(say!(shows_resize_conditions)))
            .run(command!("kubectl get storageclass").suggest(say!(shows_allowvolumeexpansion_claim)))
            .proof(Proof::new(event.span, Wording::Empty)),
    )
}
