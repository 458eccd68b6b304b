//! A Windows image in a pod that selects no Windows node.

use crate::diagnose::families::image_pull::image_to_pull;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_reason;
use crate::model::query::workload::{Group, groups};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod uses a Windows image but does not select Windows nodes.", "Pod 使用 Windows 镜像，但没有选择 Windows 节点。"),
    needs: "kubectl describe pod …",
    check: |cluster| groups(cluster, misplaced).iter().map(finding).collect(),
    ..Rule::DEFAULT
};

/// Parts of the tags of Windows images. Source: the tags of Microsoft's base images.
const TAGS: [&str; 4] = ["ltsc20", "nanoserver", "servercore", "windows"];

fn misplaced(pod: &Pod) -> bool {
    // Only a description or an object shows that there is no selector.
    let none = pod.fields.get("nodeSelector").is_some_and(|it| it.value.is_empty());
    let of_windows = |image: String| image.rsplit_once(':').is_some_and(|(_, tag)| TAGS.iter().any(|it| tag.contains(it)));
    none && pod_reason(pod).contains("Image")
        && image_to_pull(pod).is_some_and(of_windows)
        && !pod.node.as_ref().is_some_and(|it| it.value.contains("win"))
}

fn finding(group: &Group<'_>) -> Finding {
    let name = group.first.id.name.as_str();
    Finding::critical(phrase!(
        "{name} uses a Windows image but does not select Windows nodes",
        "{name} 使用 Windows 镜像，但没有选择 Windows 节点",
        name = name
    ))
    .likely()
    .about(&group.first.id)
    .also(group.also())
    .why(phrase!(
        "The tag indicates a Windows image. Without a nodeSelector, the pod can be scheduled on a Linux node, which cannot run it.",
        "从标签看，这是 Windows 镜像。没有 nodeSelector 时，Pod 可能被调度到无法运行它的 Linux 节点。"
    ))
    .fix(phrase!(
        "Add `kubernetes.io/os: windows` to the pod template's nodeSelector, or use a Linux image.",
        "在 Pod 模板的 nodeSelector 中添加 `kubernetes.io/os: windows`，或改用 Linux 镜像。"
    ))
    .run(command!("kubectl get nodes -L kubernetes.io/os").step(phrase!("which nodes run Windows", "哪些节点运行 Windows")))
    .run(
        command!("kubectl describe pod{of} {name}", of = namespace_flag(&group.first.id), name)
            .step(phrase!("the pod's node and nodeSelector", "它所在的节点与 nodeSelector")),
    )
    .proof(group.proof_of_status(phrase!("waiting for its image", "等待镜像")))
}
