//! An image cannot be pulled.

use crate::catalogue::container_start::{Setback, setback};
use crate::diagnose::families::image_pull::{image_to_pull, pull_error};
use crate::diagnose::families::termination::share_object;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;
use crate::model::query::pods::pod_reason;
use crate::model::query::workload::{Group, groups_by};

pub(super) const DEPTH: Depth = Depth::Failure;

pub(super) const RULE: Rule = Rule {
    summary: text!("An image cannot be pulled.", "镜像拉取失败。"),
    needs: "kubectl get pods",
    check: |cluster| groups_by(cluster.noteworthy_pods().filter(waiting).collect(), alike).iter().map(finding).collect(),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because |_, cause, effect| share_object(cause, effect).then(|| phrase!(
        "its new pods cannot pull their image",
        "它的新 Pod 拉取不到镜像"))],
    ..Rule::DEFAULT
};

fn waiting(pod: &&Pod) -> bool {
    matches!(
        pod_reason(pod),
        "ImagePullBackOff"
            | "ErrImagePull"
            | "InvalidImageName"
            | "ErrImageNeverPull"
            | "ImageInspectError"
            | "RegistryUnavailable"
            | "SignatureValidationFailed"
    )
}

/// The kubelet alternates between `ErrImagePull` and `ImagePullBackOff`.
fn alike(pod: &Pod) -> &str {
    if pod_reason(pod) == "ErrImagePull" { "ImagePullBackOff" } else { pod_reason(pod) }
}

fn is_about_image(event: &Event) -> bool {
    matches!(event.reason.as_str(), "InspectFailed" | "ErrImageNeverPull" | "FailedToRetrieveImagePullSecret")
        || matches!(setback(&event.message), Some(Setback::PullFailed | Setback::PullBackOff))
}

fn finding(group: &Group<'_>) -> Finding {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let state = pod_reason(pod);
    let mut evidence = group.proof_of_status(phrase!("STATUS is {state}", "STATUS 为 {state}", state = state));
    let error = group.pods().find_map(pull_error);
    if let Some(error) = &error {
        evidence = evidence.and(error.span, phrase!("the error from the registry or runtime", "镜像仓库或运行时返回的错误"));
    }
    for event in pod.events.iter().filter(|it| error.is_none() && it.kind == "Warning" && is_about_image(it)).take(1) {
        evidence = evidence.and(event.span, phrase!("the reason given by the kubelet", "kubelet 报告的原因"));
    }
    let (what, why, fix) = match state {
        "InvalidImageName" => (
            phrase!("invalid image name", "镜像名称无效"),
            phrase!("The image name is invalid, so the kubelet does not attempt the pull.", "镜像名称无效，kubelet 不会尝试拉取。"),
            phrase!(
                "Correct the image name in the workload. Spaces, upper-case letters in the path, two tags and a \
                leading `https://` are not allowed.",
                "更正工作负载中的镜像名称：不允许空格、路径中的大写字母、两个标签或 `https://` 前缀。"
            ),
        ),
        "ErrImageNeverPull" => (
            phrase!("not on the node, and pulling is disabled", "节点上没有该镜像，又不允许拉取"),
            phrase!(
                "`imagePullPolicy: Never` is set, and the image is not on the node.",
                "设置了 `imagePullPolicy: Never`，而节点上没有该镜像。"
            ),
            phrase!(
                "Load the image onto the node (`kind load docker-image`, `minikube image load`, `ctr -n k8s.io images \
                import`), or change `imagePullPolicy`.",
                "把镜像加载到节点上（`kind load docker-image`、`minikube image load`、`ctr -n k8s.io images import`）\
                ，或修改 `imagePullPolicy`。"
            ),
        ),
        "ImageInspectError" => (
            phrase!("the runtime cannot read the image", "运行时无法读取"),
            phrase!(
                "The runtime has the image but cannot read it. The node's image store may be corrupt, or its disk full.",
                "运行时有该镜像却无法读取：可能是节点上的镜像存储损坏，或磁盘已满。"
            ),
            phrase!(
                "Check the runtime's disk on that node, then delete the image there so that it is pulled again.",
                "检查该节点上运行时的磁盘，然后删除该镜像，让它重新拉取。"
            ),
        ),
        _ => (
            Phrase::untranslated(state),
            phrase!(
                "The node cannot pull the image. Possible causes are a wrong name or tag, missing credentials, a rejected \
                signature or an unreachable registry. The pod's events show which.",
                "节点拉取不到镜像。可能是名称或标签有误、缺少凭据、签名未通过验证，或镜像仓库无法访问。事件会说明是哪一种。"
            ),
            phrase!(
                "Read the error in the pod's events, then correct the image name, the pull secret or the network path \
                to the registry.",
                "查看 Pod 事件中的错误，再修正镜像名称、拉取凭据或到镜像仓库的网络。"
            ),
        ),
    };
    let which = group.pods().find_map(image_to_pull).unwrap_or_default();
    let shown = if which.is_empty() { Phrase::default() } else { phrase!(" {image}", " {image}", image = which) };
    Finding::critical(group.title(
        Phrase {
            en: format!("{name} cannot get its image{}: {}", shown.en, what.en),
            zh: format!("{name} 拉取不到镜像{}：{}", shown.zh, what.zh),
        },
        |n, workload| Phrase {
            en: format!("{n} pods of {workload} cannot get their image{}: {}", shown.en, what.en),
            zh: format!("{workload} 的 {n} 个 Pod 拉取不到镜像{}：{}", shown.zh, what.zh),
        },
    ))
    .about(&pod.id)
    .also(group.also())
    .why(why)
    .fix(fix)
    .run(
        command!("kubectl describe pod{of} {name}", of = namespace_flag(&pod.id), name)
            .step(phrase!("the exact pull error", "具体的拉取错误")),
    )
    .proof(evidence)
}
