//! Images cannot be pulled on one node, while the same images run on others.

use std::collections::BTreeSet;

use crate::diagnose::families::image_pull::{Refusal, classify_pull_error, image_to_pull, pull_error, registry, registry_check};
use crate::diagnose::families::termination::share_object;
use crate::diagnose::rule::prelude::*;
use crate::model::query::pods::{list_names, pod_line, pod_reason, pod_status};
use crate::model::query::workload::replica_set;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("One node cannot pull images that run on other nodes.", "某个节点拉取不到其他节点上正在运行的镜像。"),
    needs: "kubectl get pods -A -o wide; kubectl describe pod …",
    check,
    explains: &[Link {
        effect: "image-pull",
        because: |_, cause, effect| {
            share_object(cause, effect).then(|| phrase!("the same image runs on other nodes", "同一镜像在其他节点上正常运行"))
        },
    }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    let waiting: Vec<&Pod> =
        cluster.noteworthy_pods().filter(|pod| matches!(pod_reason(pod), "ImagePullBackOff" | "ErrImagePull")).collect();
    let nodes: BTreeSet<_> = waiting.iter().filter_map(|pod| node(pod)).collect();
    // If two nodes fail, the cause is not in one node.
    let Some(on) = nodes.first().filter(|_| nodes.len() == 1 && waiting.iter().all(|pod| pod.node.is_some())) else {
        return Vec::new();
    };
    let elsewhere: Vec<(&Pod, &Pod)> =
        waiting.iter().filter(|pod| of_node(pod)).filter_map(|pod| Some((*pod, twin(cluster, pod, on)?))).collect();
    finding(on, &elsewhere).into_iter().collect()
}

fn node(pod: &Pod) -> Option<&str> {
    pod.node.as_ref().map(|it| it.value.as_str())
}

/// Whether the error can be specific to one node: a missing tag or login would fail on all of them.
fn of_node(pod: &Pod) -> bool {
    let class = pull_error(pod).and_then(|it| classify_pull_error(&it.value));
    class.is_none_or(|it| matches!(it, Refusal::Name | Refusal::Tls | Refusal::Unreachable | Refusal::Disk))
}

/// A pod with the same image that is ready on another node. It must not be much older: a node keeps images that the registry no longer
/// has.
fn twin<'a>(cluster: &'a Cluster, pod: &Pod, on: &str) -> Option<&'a Pod> {
    let wanted = image_to_pull(pod);
    let age = |pod: &Pod| pod.age_secs.as_ref().map(|it| it.value);
    let same = |it: &Pod| {
        let by_image = wanted.as_ref().is_some_and(|wanted| {
            it.containers.iter().any(|container| container.image.as_ref().is_some_and(|image| image.value == *wanted))
        });
        // The pods of a ReplicaSet have one template.
        by_image || it.id.namespace == pod.id.namespace && replica_set(it).is_some() && replica_set(it) == replica_set(pod)
    };
    let late = |it: &Pod| age(it).zip(age(pod)).is_none_or(|(its, own)| its <= own + 600);
    cluster.pods.values().find(|it| {
        pod_status(it) == "Running" && it.is_ready() == Some(true) && node(it).is_some_and(|name| name != on) && late(it) && same(it)
    })
}

fn finding(on: &str, elsewhere: &[(&Pod, &Pod)]) -> Option<Finding> {
    let ((first, twin), rest) = elsewhere.split_first()?;
    let there = node(twin).unwrap_or_default();
    let mut evidence = Proof::new(pod_line(first), phrase!("waiting for its image on {on}", "在 {on} 上等待镜像", on = on))
        .and(pod_line(twin), phrase!("running the same image on {there}", "在 {there} 上运行同一镜像", there = there));
    if let Some(error) = pull_error(first) {
        evidence = evidence.and(error.span, phrase!("the pull error", "拉取错误"));
    }
    for (pod, _) in rest.iter().take(3) {
        evidence = evidence.and(pod_line(pod), phrase!("another pod on {on}", "{on} 上的另一个 Pod", on = on));
    }
    let which = image_to_pull(first).unwrap_or_default();
    let mut next = vec![
        command!("df -h; cat /etc/resolv.conf; ls /etc/containerd/certs.d; systemctl show containerd -p Environment").step_on(
            on,
            phrase!(
                "disk, DNS, registry and proxy settings; compare them with a working node",
                "磁盘、DNS、镜像仓库配置与代理，与其他节点对比"
            ),
        ),
        command!("kubectl get events -A -o wide --field-selector reason=Failed")
            .step(phrase!("whether the SOURCE column lists other nodes too", "SOURCE 列是否也有其他节点？")),
    ];
    if !which.is_empty() {
        next.insert(
            0,
            registry_check(registry(&which))
                .step_on(on, phrase!("200 or 401 means the node can reach the registry", "该节点能否访问镜像仓库？200 或 401 表示可以")),
        );
    }
    Some(
        Finding::critical(phrase!(
            "Node {on} cannot pull an image that runs on other nodes",
            "节点 {on} 拉取不到其他节点上正在运行的镜像",
            on = on
        ))
        .confidence(if pull_error(first).is_some() { Confidence::Likely } else { Confidence::Possible })
        .about(&ObjectRef::node(on))
        .also(elsewhere.iter().map(|(pod, _)| pod.id.clone()).collect())
        .why(phrase!(
            "Only pods on {on} are waiting for their image ({which}), while a pod of similar age runs the same image on \
            {there}. The name, tag and pull secret are therefore probably correct. Check the node's network path to the \
            registry, DNS, proxy, trusted certificates, clock and disk.",
            "只有 {on} 上的 Pod 在等待镜像（{which}），而 {there} 上创建时间相近的 Pod 正在运行同一镜像。因此名称、标签和拉取凭据很可能\
             没有问题。请检查该节点到镜像仓库的网络、DNS、代理、受信任的证书、时钟或磁盘。",
            on = on,
            there = there,
            which = list_names(elsewhere.iter().map(|(pod, _)| pod.id.name.as_str())),
        ))
        .fix(phrase!(
            "Run `kubectl cordon {on}` so that new pods are scheduled elsewhere, then compare the node with a working one.",
            "先将该节点标记为不可调度，让 Pod 调度到能拉取镜像的节点：`kubectl cordon {on}`；再与正常节点对比。",
            on = on
        ))
        .steps(next)
        .proof(evidence),
    )
}
