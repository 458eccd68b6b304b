//! A Service and its pods declare different protocols for a port.

use porthole_model::spec::ServicePort;

use crate::families::wiring::{describe, described};
use crate::prelude::*;
use crate::texts::rules_svc_protocol_mismatch as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl get svc,pods -o yaml; kubectl describe svc,pods",
    depth: Depth::Cause,
    site: &[Site::Service, Site::Pod],
    check: |input| {
        let services = input.graph.of_kind("Service").iter().filter(|it| !it.is_partial && !it.is_headless());
        services.filter_map(|service| service.service_ports().into_iter().find_map(|port| finding(input, service, port))).collect()
    },
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, service: &Spec, port: ServicePort<'_>) -> Option<Candidate> {
    let target = port.target?.literal()?;
    let workloads = cluster.graph.selected_workloads(cluster, &service.id);
    let declared: Vec<_> = workloads.iter().flat_map(|it| it.container_ports()).filter(|it| it.is(target)).collect();
    // A Service that offers both protocols, as one for DNS does, is right about at least one.
    let is_offered =
        |protocol: &str| service.service_ports().iter().any(|it| it.protocol == protocol && it.number.text() == port.number.text());
    let other = declared.first().filter(|_| declared.iter().all(|it| !is_offered(it.protocol)))?;
    let workload =
        workloads.first().filter(|it| !it.is_partial && [port.protocol, other.protocol].iter().all(|protocol| is_protocol(protocol)))?;
    let title = say!(
        title,
        name = service.name(),
        number = port.number.text()?,
        own = port.protocol,
        workload = described(&workload.id),
        other = other.protocol
    );
    let written = port.item.get("protocol");
    // TCP is the default, so the side that specifies another protocol is the suspect.
    let edit = written.filter(|_| other.protocol == "TCP").and_then(|it| Edit::set(service, it, "TCP"));
    let proof = Proof::new(written.unwrap_or(port.number).span, say!(note_service_protocol))
        .and(other.number.span, say!(note_port_pods))
        .with_edit(edit);
    Some(
        Candidate::warning(title)
            .likely()
            .about(&service.id)
            .also(vec![workload.id.clone()])
            .why(say!(why, other = other.protocol))
            .fix(say!(fix))
            .run(describe(&service.id, say!(shows)))
            .proof(proof),
    )
}

fn is_protocol(text: &str) -> bool {
    matches!(text, "TCP" | "UDP" | "SCTP")
}
