//! Calico nodes do not exchange routes, because their BGP sessions are down.

use crate::base::span::Span;
use crate::catalogue::said::Said;
use crate::diagnose::rule::prelude::*;
use crate::model::event::Event;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("Calico nodes are not exchanging routes.", "Calico 节点之间没有交换路由。"),
    needs: "kubectl describe pods of calico-node; its log",
    check,
    explains: &[Link { effect: "readiness-failing", because: SAME }],
    ..Rule::DEFAULT
};

fn check(cluster: &Cluster) -> Vec<Finding> {
    // From pods that are not ready and say why; otherwise from the log alone.
    let by_pod: Vec<(&Pod, &Event)> = cluster
        .noteworthy_pods()
        .filter(|pod| pod.is_ready() == Some(false))
        .filter_map(|pod| Some((pod, pod.events.iter().find(says)?)))
        .collect();
    if let Some((first, event)) = by_pod.first() {
        let spans: Vec<Span> = by_pod.iter().skip(1).map(|(_, event)| event.span).collect();
        let also = by_pod.iter().skip(1).map(|(pod, _)| pod.id.clone()).collect();
        return vec![finding(
            first.id.clone(),
            also,
            Confidence::Certain,
            event.span,
            &spans,
            first.node.as_ref().map(|it| it.value.as_str()),
        )];
    }
    let mut facts = cluster.logs.iter().filter(|it| it.signature == "bgp-not-established");
    let Some(first) = facts.next() else { return Vec::new() };
    let subject = match &first.name {
        Some(name) => ObjectRef::pod(first.namespace.as_deref(), name.as_str()),
        None => ObjectRef { kind: Kind::DaemonSet, namespace: first.namespace.clone(), name: "calico-node".to_owned() },
    };
    let spans: Vec<Span> = facts.map(|it| it.span).collect();
    vec![finding(subject, Vec::new(), Confidence::Likely, first.span, &spans, None)]
}

const SAME: Because = |_, cause, effect| {
    let same = effect.subject == cause.subject || cause.also.contains(&effect.subject);
    same.then(|| phrase!("its readiness probe checks the BGP sessions", "它的就绪探针检查的正是这一点"))
};

fn says(event: &&Event) -> bool {
    event.reason == "Unhealthy" && Said::BgpDown.is_in(&event.message)
}

fn finding(subject: ObjectRef, also: Vec<ObjectRef>, confidence: Confidence, first: Span, rest: &[Span], node: Option<&str>) -> Finding {
    let evidence =
        rest.iter().take(3).fold(Proof::new(first, phrase!("calico-node's message", "calico-node 报告的原因")), |proof, span| {
            proof.and(*span, phrase!("the same error on another node", "另一个节点上也是如此"))
        });
    let name = subject.name.clone();
    Finding::with_severity(
        if confidence == Confidence::Certain { Severity::Critical } else { Severity::Warning },
        phrase!("{name}: BGP sessions with other nodes are down", "{name}：与其他节点的 BGP 会话未建立", name = name),
    )
    .confidence(confidence)
    .about(&subject)
    .also(also)
    // Source: projectcalico/calico node/pkg/health and node/pkg/lifecycle/startup.
    .why(phrase!(
        "Calico nodes exchange pod routes over BGP (TCP port 179). Without a session between two nodes, their pods cannot \
        reach each other. Usually port 179 is blocked, or Calico detected the address of the wrong interface (\"unexpected \
        connect from unknown address\").",
        "Calico 节点通过 BGP（TCP 179 端口）交换各自 Pod 的路由。两个节点之间没有会话时，其上的 Pod 互不可达。常\
        见原因：179 端口被拦截，或 Calico 选错了网卡地址（\"unexpected connect from unknown address\"）。",
    ))
    .fix(phrase!(
        "Compare each node's `projectcalico.org/IPv4Address` with its INTERNAL-IP. If they differ, set \
        `IP_AUTODETECTION_METHOD` (nodeAddressAutodetectionV4 with the operator). If they match, open TCP port 179 between \
        all nodes.",
        "对比每个节点的 `projectcalico.org/IPv4Address` 与 INTERNAL-IP。不一致时设置 `IP_AUTODETECTION_METHOD`\
        （使用 operator 时为 nodeAddressAutodetectionV4）；一致时放通所有节点之间的 TCP 179。"
    ))
    .run(
        command!("calicoctl node status")
            .step_on(node.unwrap_or("NODE"), phrase!("which sessions are not Established", "哪些会话不是 Established")),
    )
    .run(
        command!(
            "kubectl get nodes -o \
        custom-columns='NAME:.metadata.name,CALICO:.metadata.annotations.projectcalico\\.org/IPv4Address'"
        )
        .step(phrase!("the address Calico detected on each node", "Calico 在各节点上选用的地址")),
    )
    .run(
        command!("kubectl logs{of} {name} -c calico-node --tail=50", of = namespace_flag(&subject), name)
            .step(phrase!("BIRD's log", "BIRD 的日志")),
    )
    .proof(evidence)
}
