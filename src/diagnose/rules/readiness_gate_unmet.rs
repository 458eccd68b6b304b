//! All containers of a pod are ready, but one of its readiness gates is not met.

use crate::diagnose::families::causal_links::rollout;
use crate::diagnose::families::termination::{join_sentences, share_object, shorten_message};
use crate::diagnose::rule::prelude::*;
use crate::model::query::workload::{Group, any_status, groups_by};

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A readiness gate keeps a pod from becoming ready.", "就绪门控（readiness gate）使 Pod 无法就绪。"),
    needs: "kubectl get pods -o wide; kubectl describe pod …",
    check: |cluster| groups_by(cluster.noteworthy_pods().filter(waits).collect(), any_status).iter().filter_map(finding).collect(),
    explains: &[
        Link { effect: "deploy-rollout-stuck", because: rollout },
        Link { effect: "workload-unavailable", because: rollout },
        Link {
            effect: "svc-no-endpoints",
            because: |_, cause, effect| {
                share_object(cause, effect).then(|| phrase!("a Service sends traffic only to ready pods", "Service 只把流量发给就绪的 Pod"))
            },
        },
    ],
    ..Rule::DEFAULT
};

/// A cloud's load balancer needs a few minutes to register a new pod.
const GRACE_SECS: i64 = 300;

fn waits(pod: &&Pod) -> bool {
    let is_young = pod.printed_age_secs().is_some_and(|age| age < GRACE_SECS);
    pod.unmet_readiness_gate().is_some() && pod.is_well() == Some(true) && !pod.is_over() && !is_young
}

fn finding(group: &Group<'_>) -> Option<Finding> {
    let pod = group.first;
    let name = pod.id.name.as_str();
    let mut why = phrase!(
        "The containers are ready, but an external controller, usually a load balancer controller, must also set a pod condition. \
        Until then the pod receives no Service traffic and rollouts stall.",
        "它的容器已就绪，但还需要 Pod 之外的控制器（通常是负载均衡器的控制器）设置一个状况。在此之前，该 Pod 不会从 Service 收到流量，发\
         布也会停滞。"
    );
    if let Some(message) = pod.conditions.get("Ready").and_then(|it| it.value.message.as_deref()) {
        let quote = phrase!(
            "The kubelet reports: `{message}`.",
            "kubelet 报告：`{message}`。",
            message = shorten_message(message.trim_end_matches('.'))
        );
        why = join_sentences(&why, &quote);
    }
    let title = group.title(
        phrase!("{name} is not ready: a readiness gate is not met", "{name} 未就绪：就绪门控未满足", name = name),
        |n, workload| {
            phrase!(
                "{n} pods of {workload} are not ready: a readiness gate is not met",
                "{workload} 的 {n} 个 Pod 未就绪：就绪门控未满足",
                n = n,
                workload = workload
            )
        },
    );
    Some(
        Finding::warning(title)
            .about(&pod.id)
            .also(group.also())
            .why(why)
            .fix(phrase!(
                "Check the logs of the controller that sets this condition, and the load balancer's health check.",
                "查看负责设置该状况的控制器的日志，以及其负载均衡器的健康检查。"
            ))
            .run(
                command!("kubectl get pod{of} {name} -o yaml", of = namespace_flag(&pod.id), name).step(phrase!(
                    "the status and message of the condition listed in `readinessGates`",
                    "`readinessGates` 指定的状况及其消息"
                )),
            )
            .proof(Proof::new(pod.unmet_readiness_gate()?, phrase!("its readiness gates", "它的就绪门控"))),
    )
}
