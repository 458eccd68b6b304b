//! A claim or volume is being deleted, but stays because something still uses it.

use porthole_model::query::pods::pod_line;
use porthole_model::query::storage::{claims_of, state_line, volume_status};

use crate::prelude::*;
use crate::read::recency::is_deletion_recent;
use crate::texts::rules_volume_terminating_stuck as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pvc -A, kubectl get pv",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Storage],
    check,
    explains: &[Consequence::new("volume-terminating-stuck", |input, cause, effect| {
        let claim = [cause.subject.namespace.as_deref().unwrap_or_default(), "/", cause.subject.name.as_str()].concat();
        let bound = |id| input.others.get(id).and_then(|it| it.known_at("spec.claimRef.name")).is_some_and(|it| it.value == claim);
        effect.objects().all(bound).then(|| say!(volume_deleted_only))
    })],
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let leaves = |it: &&Other| {
        (volume_status(it).starts_with("Terminating") || it.at("metadata.deletionTimestamp").is_some()) && !is_deletion_recent(input, it)
    };
    let claims = input.others_of(&Kind::PersistentVolumeClaim).filter(leaves).map(|it| claim(input, it));
    let volumes: Vec<&Other> = input.others_of(&Kind::PersistentVolume).filter(leaves).collect();
    claims.chain(volume(&volumes)).collect()
}

/// Source: the finalizer `kubernetes.io/pvc-protection` of kube-controller-manager.
fn claim(cluster: &Cluster, it: &Other) -> Candidate {
    let (name, of) = (it.id.name.as_str(), namespace_flag(&it.id));
    let mut evidence = Proof::new(state_line(it), say!(note_being_deleted));
    let user = cluster.pods_in(it.id.namespace.as_deref()).find(|pod| claims_of(cluster, pod).iter().any(|claim| claim == name));
    if let Some(pod) = user {
        evidence = evidence.and(pod_line(pod), say!(note_pod_uses));
    }
    Candidate::warning(say!(title_pvc_stuck, name))
        .confidence(if user.is_some() { Confidence::Likely } else { Confidence::Possible })
        .about(&it.id)
        .also(user.iter().map(|pod| pod.id.clone()).collect())
        .why(say!(why_kubernetes_io))
        .fix(say!(fix_data_no))
        .run(command!("kubectl describe pvc{of} {name}", of, name).suggest(say!(shows_used_pods)))
        .proof(evidence)
}

/// Sources: the finalizers `kubernetes.io/pv-protection`, `external-attacher/…` and `external-provisioner.volume.kubernetes.io/finalizer`.
fn volume(all: &[&Other]) -> Option<Candidate> {
    let (first, rest) = all.split_first()?;
    let name = first.id.name.as_str();
    let proof = Proof::new(state_line(first), say!(note_being_deleted));
    Some(
        Candidate::warning(if rest.is_empty() { say!(title_volume_stuck, name) } else { say!(title_volumes_stuck, n = all.len()) })
            .possible()
            .about(&first.id)
            .also(rest.iter().map(|it| it.id.clone()).collect())
            .why(say!(why_volume_removed))
            .fix(say!(fix_check_pvc))
            .run(
                command!(
                    "kubectl get pv {name} -o jsonpath='{{.spec.claimRef.namespace}}/{{.spec.claimRef.name}} \
                {{.metadata.finalizers}}'",
                    name
                )
                .suggest(say!(shows_volume_pvc)),
            )
            .run(command!("kubectl get volumeattachments").suggest(say!(shows_volume_still)))
            .proof(rest.iter().take(3).fold(proof, |proof, it| proof.and(state_line(it), Wording::Empty))),
    )
}
