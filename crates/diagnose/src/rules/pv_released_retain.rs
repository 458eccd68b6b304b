//! Released volumes: their claims are gone, and the reclaim policy decides whether their data is kept or deleted.

use porthole_model::query::pods::list_names;
use porthole_model::query::storage::{state_line, volume_status};

use crate::command::patch::{Patch, Value};
use crate::prelude::*;
use crate::texts::rules_pv_released_retain as texts;

pub(super) const RULE: Rule =
    Rule { summary: texts::summary(), needs: "kubectl get pv", depth: Depth::Cause, site: &[Site::Storage], check, ..Rule::DEFAULT };

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let released = || input.others_of(&Kind::PersistentVolume).filter(|it| volume_status(it) == "Released");
    let by_policy = |wanted: &[&str]| released().filter(|it| wanted.contains(&policy(it))).collect::<Vec<_>>();
    kept(&by_policy(&["Retain"])).into_iter().chain(deleted(&by_policy(&["Delete", "Recycle"]))).collect()
}

fn policy(volume: &Other) -> &str {
    volume.known_at("spec.persistentVolumeReclaimPolicy").map_or("", |it| it.value.as_str())
}

/// Volumes of any other policy. Source: sig-storage-lib-external-provisioner, `shouldDelete`: their deletion is retried until it succeeds.
fn deleted(volumes: &[&Other]) -> Option<Candidate> {
    let first = volumes.first()?;
    let retain = Patch::replace("/spec/persistentVolumeReclaimPolicy", Value::Text(policy(first)), Value::Text("Retain"));
    let words = Words {
        title: say!(title_released_volumes, n = volumes.len(), which = list_names(volumes.iter().map(|it| it.id.name.as_str()))),
        why: say!(why_reclaim_policy),
        fix: say!(fix_you_still, retain = retain.command(&format!("pv/{}", first.id.name), &first.id)?),
        step: say!(why_volume_not),
        note: say!(note_claim_gone_due),
    };
    finding(volumes, words)
}

fn kept(volumes: &[&Other]) -> Option<Candidate> {
    let words = Words {
        title: say!(title_volumes_retained, n = volumes.len(), which = list_names(volumes.iter().map(|it| it.id.name.as_str()))),
        why: say!(why_retain_reclaim),
        fix: say!(fix_reuse_data),
        step: say!(volume_former_claim),
        note: say!(note_claim_gone_retained),
    };
    finding(volumes, words)
}

struct Words {
    title: Wording,
    why: Wording,
    fix: Wording,
    step: Wording,
    note: Wording,
}

fn finding(volumes: &[&Other], words: Words) -> Option<Candidate> {
    let (first, rest) = volumes.split_first()?;
    let evidence = rest
        .iter()
        .take(4)
        .fold(Proof::new(state_line(first), words.note.clone()), |proof, it| proof.and(state_line(it), words.note.clone()));
    Some(
        Candidate::info(words.title)
            .about(&first.id)
            .also(rest.iter().map(|it| it.id.clone()).collect())
            .why(words.why)
            .fix(words.fix)
            .run(command!("kubectl describe pv {name}", name = first.id.name).suggest(words.step))
            .proof(evidence),
    )
}
