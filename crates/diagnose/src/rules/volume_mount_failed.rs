//! A volume cannot be attached to a node or mounted there.

use crate::families::volume_mounts::{MountProblem, Trouble, mount_problems, volume};
use crate::prelude::*;
use crate::texts::rules_volume_mount_failed as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …, kubectl get events",
    depth: Depth::Failure,
    site: &[Site::Kubelet, Site::Storage],
    check,
    ..Rule::DEFAULT
};

fn check(input: &Input<'_>) -> Vec<Candidate> {
    let all = [MountProblem::Mount, MountProblem::Attach, MountProblem::TimedOut].into_iter().flat_map(|sort| mount_problems(input, sort));
    all.map(|it| finding(&it)).collect()
}

fn finding(trouble: &Trouble<'_>) -> Candidate {
    let name = trouble.id.name.as_str();
    let disk = volume(trouble.event);
    Candidate::critical(if disk.is_empty() { say!(title_cannot_start, name) } else { say!(title_cannot_start_disk, name, disk) })
        .about(&trouble.id)
        .also(trouble.also.clone())
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&trouble.id), name).suggest(say!(shows)))
        .proof(Proof::new(trouble.event.span, say!(note)))
}
