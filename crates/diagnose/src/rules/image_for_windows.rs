//! A Windows image in a pod that selects no Windows node.

use porthole_model::query::pods::pod_reason;
use porthole_model::query::workload::{Group, groups_by};

use crate::families::image_pull::image_to_pull;
use crate::prelude::*;
use crate::texts::rules_image_for_windows as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "kubectl describe pod …",
    depth: Depth::Cause,
    site: &[Site::Pod],
    check: |input| {
        groups_by(input.noteworthy_pods().filter(|pod| misplaced(input, pod)).collect(), pod_reason).iter().map(finding).collect()
    },
    ..Rule::DEFAULT
};

/// Parts of the tags of Windows images. Source: the tags of Microsoft's base images.
const TAGS: [&str; 4] = ["ltsc20", "nanoserver", "servercore", "windows"];

fn misplaced(input: &Input<'_>, pod: &Pod) -> bool {
    // Only a description or an object shows that there is no selector.
    let lacks_selector = || pod.fields.get("nodeSelector").is_some_and(|it| it.value.is_empty());
    let of_windows = |image: String| image.rsplit_once(':').is_some_and(|(_, tag)| TAGS.iter().any(|it| tag.contains(it)));
    pod_reason(pod).contains("Image")
        && lacks_selector()
        && image_to_pull(input, pod).is_some_and(of_windows)
        && !pod.node.as_ref().is_some_and(|it| it.value.contains("win"))
}

fn finding(group: &Group<'_>) -> Candidate {
    let name = group.first.id.name.as_str();
    Candidate::critical(say!(title, name))
        .likely()
        .about(&group.first.id)
        .also(group.also())
        .why(say!(why))
        .fix(say!(fix))
        .run(command!("kubectl get nodes -L kubernetes.io/os").suggest(say!(shows_nodes_run)))
        .run(command!("kubectl describe pod{of} {name}", of = namespace_flag(&group.first.id), name).suggest(say!(shows_pod_node)))
        .proof(group.quote_status(say!(note)))
}
