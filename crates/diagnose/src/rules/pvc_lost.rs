//! A claim whose volume is gone, or a volume that could not be reclaimed.

use porthole_model::query::storage::{state_line, volume_status};

use crate::prelude::*;
use crate::texts::rules_pvc_lost as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pvc -A, kubectl get pv",
    depth: Depth::Cause,
    is_symptom: true,
    site: &[Site::Storage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let claims = input.others_of(&Kind::PersistentVolumeClaim).filter(|it| volume_status(it) == "Lost");
    claims.chain(input.others_of(&Kind::PersistentVolume).filter(|it| volume_status(it) == "Failed")).map(finding).collect()
}

fn finding(other: &Other) -> Candidate {
    let name = other.id.name.as_str();
    let claim = other.id.kind == Kind::PersistentVolumeClaim;
    let volume = other.known_at("spec.volumeName").map_or("", |it| it.value.as_str());
    let (title, why, fix) = if claim {
        (
            say!(pvc_lost_volume, name, volume),
            say!(why_persistentvolume_deleted),
            // Source: kubernetes/kubernetes pkg/controller/volume/persistentvolume/pv_controller.go, syncBoundClaim: a claimRef without the
            // uid of the claim leaves it Lost.
            say!(why_disk_still),
        )
    } else {
        (say!(volume_failed_could, name), say!(why_volume_claim), say!(fix))
    };
    let command = if claim {
        command!("kubectl describe pvc{of} {name}", of = namespace_flag(&other.id), name)
    } else {
        command!("kubectl describe pv {name}", name)
    };
    Candidate::with_severity(if claim { Severity::Critical } else { Severity::Warning }, title)
        .about(&other.id)
        .why(why)
        .fix(fix)
        .run(command.suggest(say!(shows)))
        .proof(Proof::new(state_line(other), Wording::Empty))
}
