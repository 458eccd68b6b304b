//! A claim cannot bind to the hand-made volume that it is clearly meant for.

mod difference;
mod pairs;

use porthole_base::strings::truncate;
use porthole_model::spec::Node;

use self::difference::{Difference, Field};
use self::pairs::Pair;
use crate::families::wiring::describe;
use crate::prelude::*;
use crate::texts::rules_claim_misses_volume as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get pvc,pv,sc -o yaml",
    depth: Depth::Cause,
    site: &[Site::Storage],
    check: |input| pairs::mismatched(input).iter().filter_map(finding).collect(),
    explains: &[Consequence::new("pvc-pending-no-class", SAME_CLAIM), Consequence::new("pvc-pending-class-missing", SAME_CLAIM)],
    ..Rule::DEFAULT
};

const SAME_CLAIM: Because =
    |_, cause, effect| (cause.severity > Severity::Info && cause.subject == effect.subject).then(|| say!(claim_not_match));

fn finding(pair: &Pair<'_>) -> Option<Candidate> {
    let Pair { claim, volume, .. } = *pair;
    // If there is a definite difference, a doubt about the default class is not reported.
    let is_definite = pair.differences.iter().any(|it| !it.is_doubt);
    let shown: Vec<&Difference<'_>> = pair.differences.iter().filter(|it| it.is_doubt != is_definite).collect();
    let first = *shown.first()?;
    let join = |all: Wording, next: Wording| say!(all_next, all, next);
    let (name, volume_name) = (claim.name(), volume.name());
    let detail = shown.iter().copied().map(statement).reduce(join)?;
    let title = if is_definite {
        say!(title_pvc_cannot, name, volume = volume_name, detail)
    } else {
        say!(title_pvc_might, name, volume = volume_name, detail)
    };
    let why = if claim.root.text_at("spec.volumeName").is_some_and(|it| !it.is_empty()) {
        say!(why_claim_requests)
    } else {
        say!(why_claim_never)
    };
    let span = |field: Option<&Node>, spec: &Spec| field.map_or(spec.span, |it| it.span);
    let (wanted, offered) = (|| say!(claim_requests), || say!(volume_offers));
    let proof = shown.iter().fold(Proof::new(span(first.in_claim, claim), wanted()), |proof, it| {
        proof.and(span(it.in_claim, claim), wanted()).and(span(it.in_volume, volume), offered())
    });
    Some(
        Candidate::with_severity(if is_definite { Severity::Warning } else { Severity::Info }, title)
            .confidence(if pair.is_named && is_definite { Confidence::Certain } else { Confidence::Likely })
            .about(&claim.id)
            .also(vec![volume.id.clone()])
            .why(why)
            .fix(fix(first))
            .run(describe(&claim.id, say!(shows_claim_storageclass)))
            .run(command!("kubectl get pv,storageclass").suggest(say!(shows_available_volumes)))
            .proof(proof.with_edit(edit(claim, first).filter(|_| shown.len() == 1))),
    )
}

fn quoted(value: &str) -> String {
    if value.is_empty() { "\"\"".to_owned() } else { truncate(value, 80) }
}

fn statement(difference: &Difference<'_>) -> Wording {
    let (wanted, offered) = (quoted(&difference.wanted), quoted(&difference.offered));
    let key = match difference.field {
        Field::Class => "storageClassName",
        Field::Size => "storage",
        Field::AccessModes => "accessModes",
        Field::VolumeMode => "volumeMode",
        Field::DefaultClass if difference.wanted.is_empty() => {
            return say!(claim_sets_no_any, offered);
        }
        Field::DefaultClass => {
            return say!(claim_sets_no_wanted, wanted, offered);
        }
        Field::Selector => {
            return say!(claim_selects_but, wanted, offered);
        }
        Field::ClaimRef => {
            return say!(volume_claimref_points, wanted, offered);
        }
    };
    say!(claim_requests_but, key, wanted, offered)
}

/// Source: kubernetes/kubernetes pkg/apis/core/validation: the spec of an unbound claim is immutable.
fn fix(difference: &Difference<'_>) -> Wording {
    match difference.field {
        Field::Class | Field::DefaultClass => say!(fix_set_storageclassname, class = quoted(&difference.offered)),
        Field::ClaimRef => say!(fix_correct_claimref),
        Field::Selector => {
            say!(fix_add_labels)
        }
        Field::Size | Field::AccessModes | Field::VolumeMode => say!(why_request_only),
    }
}

/// Only the class has one evident fix: for the other fields, either end may be wrong.
fn edit(claim: &Spec, difference: &Difference<'_>) -> Option<Edit> {
    match difference.field {
        Field::Class if claim.form == Form::Manifest && !difference.wanted.is_empty() && !difference.offered.is_empty() => {
            Edit::set(claim, difference.in_claim?, &difference.offered)
        }
        Field::DefaultClass => {
            let sibling = claim.root.select("spec.volumeName|volumeMode").into_iter().next()?;
            Edit::add(claim, sibling, "storageClassName", &quoted(&difference.offered))
        }
        _ => None,
    }
}
