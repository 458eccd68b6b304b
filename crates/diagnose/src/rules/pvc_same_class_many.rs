//! Claims of several workloads wait for volumes of one class, and no event says why: the provisioner is the likely cause.

use std::collections::{BTreeMap, BTreeSet};

use porthole_model::query::storage::{pending_claims, pending_event, state_line, storage_class, volume_status};

use crate::prelude::*;
use crate::texts::rules_pvc_same_class_many as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pvc -A",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Storage],
    check: |input| {
        let mut by_class: BTreeMap<String, Vec<Other>> = BTreeMap::new();
        for claim in pending_claims(input) {
            if let Some(class) = class_that_is_late(input, &claim) {
                by_class.entry(class.to_owned()).or_default().push(claim);
            }
        }
        by_class.into_iter().filter_map(|(class, claims)| finding(input, &class, &claims)).collect()
    },
    ..Rule::DEFAULT
};

/// Provisioning takes a while.
const GRACE_SECS: i64 = 300;
/// Minimum number of waiting claims that points to the provisioner.
const MIN_CLAIMS: usize = 3;

/// The class of a claim that is overdue for no visible reason; empty if the claim has no class.
fn class_that_is_late<'a>(cluster: &Cluster, claim: &'a Other) -> Option<&'a str> {
    let class = storage_class(claim).unwrap_or_default();
    let shown = cluster.others.get(&ObjectRef::cluster_scoped(Kind::StorageClass, class));
    let waits = shown.and_then(|it| it.known_at("volumeBindingMode"));
    let missing = !class.is_empty() && shown.is_none() && cluster.scope.covering(&Kind::StorageClass, None).is_some();
    let by_name = claim.known_at("spec.volumeName").is_some();
    let late = cluster.age_of(claim).is_some_and(|it| it >= GRACE_SECS);
    let is_explained = pending_event(cluster, claim).is_some() || missing || by_name || waits.is_some_and(|it| it.value != "Immediate");
    (late && !is_explained).then_some(class)
}

fn finding(cluster: &Cluster, class: &str, claims: &[Other]) -> Option<Candidate> {
    let (first, rest) = claims.split_first()?;
    // `data-db-0` and `data-db-1` belong to one StatefulSet.
    let set = |it: &Other| (it.id.namespace.clone(), it.id.name.trim_end_matches(|c: char| c.is_ascii_digit()).to_owned());
    let newest = claims.iter().filter_map(|it| cluster.age_of(it)).min()?;
    // A younger claim that has its volume shows that the provisioner works.
    let works = |it: &Other| {
        storage_class(it).unwrap_or_default() == class
            && volume_status(it) == "Bound"
            && cluster.age_of(it).is_some_and(|age| age <= newest)
    };
    // All claims without a class wait for the same thing: a default class.
    let listed = |kind: &Kind| cluster.scope.covering(kind, None).is_some();
    let alike = class.is_empty() && claims.len() > 1 && !listed(&Kind::StorageClass) && !listed(&Kind::PersistentVolume);
    let many = !class.is_empty() && claims.len() >= MIN_CLAIMS && claims.iter().map(set).collect::<BTreeSet<_>>().len() > 1;
    if !(alike || many) || cluster.others_of(&Kind::PersistentVolumeClaim).any(works) {
        return None;
    }
    let evidence = rest
        .iter()
        .fold(Proof::new(state_line(first), say!(note_claim_pending)), |proof, it| proof.and(state_line(it), say!(note_also_pending)));
    if alike {
        return Some(
            Candidate::warning(say!(title_claims_no, n = claims.len()))
                .possible()
                .about(&first.id)
                .also(rest.iter().map(|it| it.id.clone()).collect())
                .why(say!(why_without_storageclass))
                .fix(say!(fix_mark_storageclass))
                .run(command!("kubectl get storageclass").suggest(say!(shows_any_class)))
                .proof(evidence),
        );
    }
    Some(
        Candidate::warning(say!(title_claims_class, n = claims.len(), class))
            .possible()
            .about(&first.id)
            .also(rest.iter().map(|it| it.id.clone()).collect())
            .why(say!(why_claims_belong, minutes = newest / 60))
            .fix(say!(fix_check_class))
            .run(
                command!("kubectl get events -A --field-selector involvedObject.kind=PersistentVolumeClaim")
                    .suggest(say!(shows_each_claim)),
            )
            .run(command!("kubectl get storageclass {class}", class).suggest(say!(shows_class_provisioner)))
            .proof(evidence),
    )
}
