//! A claim cannot bind to the hand-made volume that it is clearly meant for.

mod difference;
mod pairs;

use self::difference::{Difference, Field};
use self::pairs::Pair;
use crate::base::strings::truncate;
use crate::diagnose::families::storage_links::same_claim;
use crate::diagnose::families::wiring::describe;
use crate::diagnose::rule::prelude::*;
use crate::model::spec::Node;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A PVC does not match the volume created for it.", "PVC 与为它创建的卷不匹配。"),
    needs: "kubectl get pvc,pv,sc -o yaml",
    check: |cluster| pairs::mismatched(cluster).iter().filter_map(finding).collect(),
    explains: &[
        Link { effect: "pvc-pending", because: SAME_CLAIM },
        Link { effect: "pvc-pending-no-class", because: SAME_CLAIM },
        Link { effect: "pvc-pending-class-missing", because: SAME_CLAIM },
        Link { effect: "pvc-unbound", because: USES_CLAIM },
        Link { effect: "sched-no-event", because: USES_CLAIM },
    ],
    ..Rule::DEFAULT
};

const SAME_CLAIM: Because = |_, cause, effect| {
    (cause.severity > Severity::Info && cause.subject == effect.subject)
        .then(|| phrase!("the claim does not match its volume", "PVC 与卷不匹配"))
};
const USES_CLAIM: Because = |cluster, cause, effect| same_claim(cluster, cause, effect).filter(|_| cause.severity > Severity::Info);

fn finding(pair: &Pair<'_>) -> Option<Finding> {
    let Pair { claim, volume, .. } = *pair;
    // If there is a definite difference, a doubt about the default class is not reported.
    let is_definite = pair.differences.iter().any(|it| !it.is_doubt);
    let shown: Vec<&Difference<'_>> = pair.differences.iter().filter(|it| it.is_doubt != is_definite).collect();
    let first = *shown.first()?;
    let join = |all: Phrase, next: Phrase| phrase!("{all}; {next}", "{all}；{next}", all = all, next = next);
    let (name, volume_name) = (claim.name(), volume.name());
    let detail = shown.iter().copied().map(statement).reduce(join)?;
    let title = if is_definite {
        phrase!(
            "PVC {name} cannot bind to volume {volume}: {detail}",
            "PVC {name} 无法绑定卷 {volume}：{detail}",
            name = name,
            volume = volume_name,
            detail = detail
        )
    } else {
        phrase!(
            "PVC {name} might not bind to volume {volume}: {detail}",
            "PVC {name} 可能无法绑定卷 {volume}：{detail}",
            name = name,
            volume = volume_name,
            detail = detail
        )
    };
    let why = if claim.root.text_at("spec.volumeName").is_some_and(|it| !it.is_empty()) {
        phrase!(
            "The claim requests this volume by name and cannot bind to any other, so it stays Pending.",
            "该 PVC 指定了这个卷，不会绑定其他卷，因此会一直处于 Pending。"
        )
    } else {
        phrase!(
            "A claim never binds to a volume that does not match. If its StorageClass has a provisioner, it gets a new, empty \
            volume; otherwise it stays Pending until a matching volume exists.",
            "PVC 会忽略不匹配的卷。如果它的存储类有制备器，它会得到一个新的空卷；否则会一直处于 Pending，直到出现匹配的卷。"
        )
    };
    let span = |field: Option<&Node>, spec: &Spec| field.map_or(spec.span, |it| it.span);
    let (wanted, offered) = (|| phrase!("what the claim requests", "PVC 的要求"), || phrase!("what the volume offers", "卷的设置"));
    let proof = shown.iter().fold(Proof::new(span(first.in_claim, claim), wanted()), |proof, it| {
        proof.and(span(it.in_claim, claim), wanted()).and(span(it.in_volume, volume), offered())
    });
    Some(
        Finding::with_severity(if is_definite { Severity::Warning } else { Severity::Info }, title)
            .confidence(if pair.is_named && is_definite { Confidence::Certain } else { Confidence::Likely })
            .about(&claim.id)
            .also(vec![volume.id.clone()])
            .why(why)
            .fix(fix(first))
            .run(describe(&claim.id, phrase!("the claim's StorageClass, volume and events", "它的存储类、卷和事件")))
            .run(
                command!("kubectl get pv,storageclass")
                    .step(phrase!("available volumes and the default StorageClass", "空闲的卷，以及哪个存储类是默认")),
            )
            .proof(proof.with_edit(edit(claim, first).filter(|_| shown.len() == 1))),
    )
}

fn quoted(value: &str) -> String {
    if value.is_empty() { "\"\"".to_owned() } else { truncate(value, 80) }
}

fn statement(difference: &Difference<'_>) -> Phrase {
    let (wanted, offered) = (quoted(&difference.wanted), quoted(&difference.offered));
    let key = match difference.field {
        Field::Class => "storageClassName",
        Field::Size => "storage",
        Field::AccessModes => "accessModes",
        Field::VolumeMode => "volumeMode",
        Field::DefaultClass if difference.wanted.is_empty() => {
            return phrase!(
                "the claim sets no StorageClass and gets the default, if any, but the volume uses {offered}",
                "它没有指定存储类，会使用默认存储类（如果有），而卷的存储类是 {offered}",
                offered = offered
            );
        }
        Field::DefaultClass => {
            return phrase!(
                "the claim sets no StorageClass and gets the default, {wanted}, but the volume uses {offered}",
                "它没有指定存储类，会使用默认存储类 {wanted}，而卷的存储类是 {offered}",
                wanted = wanted,
                offered = offered
            );
        }
        Field::Selector => {
            return phrase!(
                "the claim selects {wanted}, but the volume's labels are {offered}",
                "它的 selector 是 {wanted}，而卷的标签是 {offered}",
                wanted = wanted,
                offered = offered
            );
        }
        Field::ClaimRef => {
            return phrase!(
                "the volume's claimRef points to {offered}, not {wanted}",
                "卷的 claimRef 指向 {offered}，而不是 {wanted}",
                wanted = wanted,
                offered = offered
            );
        }
    };
    phrase!(
        "the claim requests {key} {wanted}, but the volume has {offered}",
        "它要求 {key} 为 {wanted}，而卷是 {offered}",
        key = key,
        wanted = wanted,
        offered = offered
    )
}

/// Source: kubernetes/kubernetes pkg/apis/core/validation: the spec of an unbound claim is immutable.
fn fix(difference: &Difference<'_>) -> Phrase {
    match difference.field {
        Field::Class | Field::DefaultClass => phrase!(
            "Set `storageClassName: {class}` in the claim. If the claim already exists, recreate it.",
            "在 PVC 中设置 `storageClassName: {class}`。如果 PVC 已存在，需要重新创建。",
            class = quoted(&difference.offered)
        ),
        Field::ClaimRef => phrase!(
            "Correct `claimRef` in the volume, or use another volume if this one holds another claim's data.",
            "更正卷的 `claimRef`；如果该卷保存着其他 PVC 的数据，请改用别的卷。"
        ),
        Field::Selector => {
            phrase!("Add the labels to the volume, or correct the claim's selector.", "为卷添加这些标签，或更正 PVC 的 selector。")
        }
        Field::Size | Field::AccessModes | Field::VolumeMode => phrase!(
            "Request only what the volume offers, or update the volume if its storage supports more. An existing claim must be \
            recreated to apply the change.",
            "只申请该卷能提供的规格；如果底层存储支持，也可以修改卷。已存在的 PVC 需要重新创建才能修改。"
        ),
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
