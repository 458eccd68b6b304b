//! A claim waits for a `StorageClass` that does not exist.

use porthole_catalogue::said::Said;
use porthole_model::query::storage::{pending_claims, pending_event, state_line, storage_class};

use crate::prelude::*;
use crate::texts::rules_pvc_pending_class_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pvc …, kubectl get pvc,sc",
    depth: Depth::Cause,
    site: &[Site::Storage],
    check: |input| pending_claims(input).iter().filter_map(|claim| finding(input, claim)).collect(),
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, claim: &Other) -> Option<Candidate> {
    let class = storage_class(claim)?;
    let name = claim.id.name.as_str();
    let last_event = pending_event(cluster, claim).filter(|it| Said::ClassMissing.is_in(&it.message));
    let proof = match last_event {
        Some(event) => Proof::new(event.span, say!(note_class_not_found)).and(state_line(claim), say!(note_claim_pending)),
        None => {
            // A volume created by hand may name a class that has no object.
            let list = cluster.scope.covering(&Kind::StorageClass, None)?;
            let made = |kind| {
                cluster.others_of(kind).any(|it| it.id.name == class || porthole_model::query::storage::storage_class(it) == Some(class))
            };
            if made(&Kind::StorageClass) || made(&Kind::PersistentVolume) {
                return None;
            }
            Proof::new(state_line(claim), say!(note_claim_requests, class)).and(list.span, say!(note_class_not_list))
        }
    };
    let near: Vec<&str> = cluster.others_of(&Kind::StorageClass).map(|it| it.id.name.as_str()).collect();
    let why = if near.is_empty() {
        say!(why_volume_only)
    } else {
        say!(why_volume_only_not, class, near = porthole_model::query::pods::list_names(near.into_iter()))
    };
    Some(
        Candidate::critical(say!(title, name, class))
            .confidence(if last_event.is_some() { Confidence::Certain } else { Confidence::Likely })
            .about(&claim.id)
            .why(why)
            // Source: kubernetes/kubernetes pkg/apis/core/validation: the spec of a claim is immutable.
            .fix(say!(fix))
            .run(command!("kubectl get storageclass").suggest(say!(shows_existing_classes)))
            .run(command!("kubectl describe pvc{of} {name}", of = namespace_flag(&claim.id), name).suggest(say!(shows_claim_class)))
            .proof(proof),
    )
}
