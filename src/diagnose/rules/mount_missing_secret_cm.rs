//! A pod mounts a ConfigMap or Secret that does not exist.

use crate::diagnose::families::volume_mounts::{MountProblem, Trouble, missing_object, mount_problems};
use crate::diagnose::rule::prelude::*;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A pod mounts a ConfigMap or Secret that does not exist.", "Pod 挂载的 ConfigMap 或 Secret 不存在。"),
    needs: "kubectl describe pod …, kubectl get events",
    check: |cluster| mount_problems(cluster, MountProblem::Missing).iter().map(|it| finding(cluster, it)).collect(),
    explains: crate::diagnose::families::causal_links::of_pods!["deploy-rollout-stuck" because crate::diagnose::families::causal_links::rollout],
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, trouble: &Trouble<'_>) -> Finding {
    let name = trouble.id.name.as_str();
    // The kubelet names one at a time.
    let of_pod = cluster.events_about(&trouble.id);
    let mut lacking: Vec<(&str, &str)> = Vec::new();
    for it in std::iter::once(trouble.event).chain(of_pod).filter_map(missing_object) {
        if !lacking.contains(&it) {
            lacking.push(it);
        }
    }
    let what = lacking.iter().map(|(kind, name)| format!("{kind} {name}")).collect::<Vec<_>>().join(", ");
    let scope = namespace_flag(&trouble.id);
    Finding::critical(
        phrase!("{name} cannot start: {what} not found", "{name} 无法启动：它挂载的 {what} 不存在", name = name, what = what,),
    )
    .about(&trouble.id)
    .also(trouble.also.clone())
    .why(phrase!(
        "The object does not exist in the pod's namespace, and containers cannot start until the volume is mounted. The \
        kubelet keeps retrying, so the pod starts automatically once the object exists.",
        "Pod 的命名空间中没有这个名称的对象，而卷就绪之前 kubelet 不会启动容器。它会不断重试，对象出现后 Pod 会自动启动。"
    ))
    .fix(phrase!(
        "Create the object in that namespace, or correct the name in the workload.",
        "在该命名空间创建它，或更正工作负载中的名称。"
    ))
    .run(
        command!("kubectl get configmaps,secrets{scope}", scope)
            .step(phrase!("the existing ConfigMaps and Secrets", "现有的 ConfigMap 和 Secret")),
    )
    .proof(Proof::new(trouble.event.span, phrase!("the kubelet's reason", "kubelet 报告的原因")))
}
