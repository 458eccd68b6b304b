//! Two or more `StorageClasses` are marked as the default.

use crate::families::name_list::name_list;
use crate::prelude::*;
use crate::texts::rules_storageclass_two_defaults as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl get storageclass",
    depth: Depth::Cause,
    site: &[Site::Storage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let all: Vec<&Other> = input.others_of(&Kind::StorageClass).filter(|it| default(it)).collect();
    finding(input, &all).into_iter().collect()
}

fn default(class: &Other) -> bool {
    let annotated = ["storageclass.kubernetes.io/is-default-class", "storageclass.beta.kubernetes.io/is-default-class"];
    let marked = |name: &&str| class.at(&format!("metadata.annotations.{name}")).is_some_and(|it| it.value == "true");
    class.column("summary.isDefault").is_some()
        || class.label("summary.isDefault").is_some_and(|it| it.value == "Yes")
        || annotated.iter().any(marked)
}

fn finding(cluster: &Cluster, all: &[&Other]) -> Option<Candidate> {
    let [first, second, ..] = all else { return None };
    let place = |it: &Other| it.sightings.first().copied().unwrap_or_default();
    let minor = cluster.version.as_ref().and_then(|it| it.value.trim_start_matches('v').split('.').nth(1)?.parse::<u32>().ok());
    // Source: kubernetes/kubernetes#110559, CHANGELOG-1.26: with several defaults the newest is used; before, a claim without a class was
    // refused (kubernetes/kubernetes#34549).
    let old = minor.is_some_and(|it| it < 26);
    Some(
        Candidate::with_severity(
            if old { Severity::Warning } else { Severity::Info },
            say!(title, n = all.len(), which = name_list(all.iter().map(|it| it.id.name.as_str()))),
        )
        .about(&first.id)
        .also(all.iter().skip(1).map(|it| it.id.clone()).collect())
        .why(if old { say!(why_multiple_defaults) } else { say!(why_pvc_not) })
        .fix(say!(fix))
        .run(command!("kubectl get storageclass").suggest(say!(shows)))
        .proof(Proof::new(place(first), say!(note_default)).and(place(second), say!(note_another_default))),
    )
}
