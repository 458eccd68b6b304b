//! A binary was built for a different CPU architecture from its node's.

use crate::base::span::Span;
use crate::diagnose::families::log_findings::is_from_pod;
use crate::diagnose::families::termination::{join_sentences, share_object};
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::pod_line;
use crate::model::query::workload::{Group, any_status, groups_by};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!(
        "A container's binary cannot run on its node (exec format error).",
        "程序无法在该节点的 CPU 上运行（exec format error）。"
    ),
    needs: "kubectl logs … --previous; kubectl describe pod …",
    check,
    explains: crate::diagnose::families::causal_links::of_pods!["crashloop" because CPU, "deploy-rollout-stuck" because CPU],
    ..Rule::DEFAULT
};

const WORDS: &str = "exec format error";

/// The line with the error, from a container's state, an event or a log.
fn error_line(cluster: &Cluster, pod: &Pod) -> Option<Span> {
    let in_state = pod.containers.iter().filter_map(|it| it.message.as_ref()).find(|it| it.value.contains(WORDS)).map(|it| it.span);
    let in_event = || pod.events.iter().find(|it| it.message.contains(WORDS)).map(|it| it.span);
    let in_log = || {
        cluster.logs_named(&pod.id.name).filter(|it| is_from_pod(it, &pod.id)).find(|it| it.message.contains(WORDS)).map(|it| it.last_span)
    };
    in_state.or_else(in_event).or_else(in_log)
}

fn check(cluster: &Cluster) -> Vec<Finding> {
    let pods = cluster.noteworthy_pods().filter(|pod| pod.is_ready() != Some(true) && error_line(cluster, pod).is_some()).collect();
    groups_by(pods, any_status).iter().filter_map(|group| finding(cluster, group)).collect()
}

const CPU: Because = |_, cause, effect| share_object(cause, effect).then(|| phrase!("its binary cannot be executed", "它的程序无法启动"));

fn finding(cluster: &Cluster, group: &Group<'_>) -> Option<Finding> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let node = pod.node.as_ref().and_then(|it| cluster.nodes.get(&it.value));
    let arch = node.and_then(|it| {
        it.labels
            .get("kubernetes.io/arch")
            .cloned()
            .or_else(|| it.fields.get("status.nodeInfo.architecture").map(|field| field.value.clone()))
    });
    let mut why = phrase!(
        "The image was built for a different architecture (for example, built on an arm64 laptop and run on amd64 nodes), or \
        its entrypoint is a script without a `#!` line.",
        "镜像是为其他架构构建的（例如在 arm64 笔记本上构建、节点是 amd64），或入口脚本缺少 `#!` 行。"
    );
    if let Some(arch) = arch {
        why = join_sentences(&phrase!("The node's architecture is {arch}.", "它的节点是 {arch}。", arch = arch), &why);
    }
    Some(
        Finding::critical(group.title(
            phrase!("{name} cannot run on its node: exec format error", "{name} 无法在所在节点上运行：exec format error", name = name),
            |n, workload| {
                phrase!(
                    "{n} pods of {workload} cannot run on their nodes: exec format error",
                    "{workload} 的 {n} 个 Pod 无法在所在节点上运行：exec format error",
                    n = n,
                    workload = workload
                )
            },
        ))
        .about(&pod.id)
        .also(group.also())
        .why(why)
        .fix(phrase!(
            "Build the image for the nodes' architecture, build a multi-arch image (`docker buildx build --platform \
            linux/amd64,linux/arm64`), or select nodes by `kubernetes.io/arch`.",
            "为节点的架构构建镜像，或构建多平台镜像（`docker buildx build --platform linux/amd64,linux/arm64`），或\
            按 `kubernetes.io/arch` 选择节点。"
        ))
        .run(command!("kubectl get nodes -L kubernetes.io/arch").step(phrase!("the architecture of each node", "各节点的架构")))
        .run(
            command!(
                "kubectl get pod{of} {name} -o jsonpath='{{.spec.nodeName}} {{.spec.containers[*].image}}'",
                of = namespace_flag(&pod.id),
                name
            )
            .step(phrase!("the pod's node and image", "Pod 的节点与镜像")),
        )
        .proof(Proof::new(error_line(cluster, pod)?, phrase!("the error", "报错原文")).and(pod_line(pod), phrase!("the pod", "该 Pod"))),
    )
}
