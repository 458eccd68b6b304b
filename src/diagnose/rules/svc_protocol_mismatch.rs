//! A Service and its pods declare different protocols for a port.

use crate::diagnose::families::service_links::link_called_service;
use crate::diagnose::families::wiring::{describe, described, is_unchosen};
use crate::diagnose::rule::prelude::*;
use crate::model::spec::ServicePort;

pub(super) const DEPTH: Depth = Depth::Cause;

pub(super) const RULE: Rule = Rule {
    summary: text!("A Service and its pods use different protocols for a port.", "Service 与其 Pod 对同一端口使用了不同的协议。"),
    needs: "manifests; kubectl get svc,pods -o yaml; kubectl describe svc,pods",
    check: |cluster| {
        let services =
            cluster.graph.of_kind("Service").iter().filter(|it| !it.is_partial && !it.is_headless() && !is_unchosen(cluster, it));
        services.filter_map(|service| service.service_ports().into_iter().find_map(|port| finding(cluster, service, port))).collect()
    },
    explains: &[Link { effect: "log-refused-joined", because: link_called_service }, Link { effect: "svc-no-endpoints", because: SAME }],
    ..Rule::DEFAULT
};

const SAME: Because = |_, cause, effect| {
    (effect.subject == cause.subject).then(|| phrase!("a named port matches only with the same protocol", "命名端口只有协议相同时才匹配"))
};

fn finding(cluster: &Cluster, service: &Spec, port: ServicePort<'_>) -> Option<Finding> {
    let target = port.target?.literal()?;
    let workloads = cluster.graph.selected_workloads(cluster, &service.id);
    let declared: Vec<_> = workloads.iter().flat_map(|it| it.container_ports()).filter(|it| it.is(target)).collect();
    // A Service that offers both protocols, as one for DNS does, is right about at least one.
    let is_offered =
        |protocol: &str| service.service_ports().iter().any(|it| it.protocol == protocol && it.number.text() == port.number.text());
    let other = declared.first().filter(|_| declared.iter().all(|it| !is_offered(it.protocol)))?;
    let workload =
        workloads.first().filter(|it| !it.is_partial && [port.protocol, other.protocol].iter().all(|protocol| is_protocol(protocol)))?;
    let title = phrase!(
        "Service {name} exposes port {number} as {own}, but {workload} declares it as {other}",
        "Service {name} 以 {own} 提供端口 {number}，但 {workload} 声明的协议是 {other}",
        name = service.name(),
        number = port.number.text()?,
        own = port.protocol,
        workload = described(&workload.id),
        other = other.protocol
    );
    let written = port.item.get("protocol");
    // TCP is the default, so the side that specifies another protocol is the suspect.
    let edit = written.filter(|_| other.protocol == "TCP").and_then(|it| Edit::set(service, it, "TCP"));
    let proof = Proof::new(written.unwrap_or(port.number).span, phrase!("the Service's protocol", "Service 的协议"))
        .and(other.number.span, phrase!("the port that the pods declare", "Pod 声明的端口"))
        .with_edit(edit);
    Some(
        Finding::warning(title)
            .likely()
            .about(&service.id)
            .also(vec![workload.id.clone()])
            .why(phrase!(
                "A Service forwards only the protocol set on its port. {other} traffic is not forwarded, even if the Service has \
                endpoints.",
                "Service 只转发其端口所声明协议的流量。即使它有端点，发给它的 {other} 流量也不会被转发。",
                other = other.protocol
            ))
            .fix(phrase!(
                "Set `protocol` on the Service port to the protocol that the application uses.",
                "把 Service 端口的 `protocol` 改为程序实际使用的协议。"
            ))
            .run(describe(&service.id, phrase!("its ports and protocols", "它的端口与协议")))
            .proof(proof),
    )
}

fn is_protocol(text: &str) -> bool {
    matches!(text, "TCP" | "UDP" | "SCTP")
}
