//! etcd runs a version that may corrupt its data.

use porthole_model::component::Role;
use porthole_model::query::pods::pods_of;

use crate::families::flags_step::describe;
use crate::prelude::*;
use crate::texts::rules_etcd_version_vs_k8s as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod etcd-…",
    depth: Depth::Cause,
    site: &[Site::Etcd],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let mut res: Vec<Candidate> = Vec::new();
    for pod in pods_of(input, Role::Etcd) {
        let Some(image) = pod.containers.iter().find_map(|it| it.image.as_ref()) else { continue };
        let tag = image.value.split('@').next().and_then(|it| it.rsplit_once(':')).map_or("", |(_, tag)| tag.trim_start_matches('v'));
        let version = tag.split('-').next().unwrap_or_default();
        // Source: etcd's announcement of March 2022 and CHANGELOG-3.5; 3.5.3 fixes it.
        if !matches!(version, "3.5.0" | "3.5.1" | "3.5.2") {
            continue;
        }
        if let Some(first) = res.first_mut() {
            first.also.push(pod.id.clone());
            first.evidence = first.evidence.clone().and(image.span, Wording::Empty);
            continue;
        }
        let found = Candidate::info(say!(title, version))
            .about(&pod.id)
            .why(say!(why))
            .fix(say!(fix))
            .run(describe(pod))
            .proof(Proof::new(image.span, say!(note_etcd_version)));
        res.push(found);
    }
    res
}
