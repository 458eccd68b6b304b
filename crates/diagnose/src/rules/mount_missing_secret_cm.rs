//! A pod mounts a ConfigMap or Secret that does not exist.

use crate::families::volume_mounts::{MountProblem, Trouble, missing_object, mount_problems};
use crate::prelude::*;
use crate::texts::rules_mount_missing_secret_cm as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Cause,
    site: &[Site::Kubelet, Site::Config],
    check: |input| mount_problems(input, MountProblem::Missing).iter().map(|it| finding(input, it)).collect(),
    ..Rule::DEFAULT
};

fn finding(input: &Input<'_>, trouble: &Trouble<'_>) -> Candidate {
    let name = trouble.id.name.as_str();
    // The kubelet names one at a time.
    let of_pod = input.events_about(&trouble.id);
    let mut lacking: Vec<(&str, &str)> = Vec::new();
    for it in std::iter::once(trouble.event).chain(of_pod).filter_map(missing_object) {
        if !lacking.contains(&it) {
            lacking.push(it);
        }
    }
    let what = lacking.iter().map(|(kind, name)| format!("{kind} {name}")).collect::<Vec<_>>().join(", ");
    let scope = namespace_flag(&trouble.id);
    Candidate::critical(say!(title, name, what))
        .about(&trouble.id)
        .also(trouble.also.clone())
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl get configmaps,secrets{scope}", scope).suggest(say!(shows)))
        .proof(Proof::new(trouble.event.span, say!(note)))
}
