//! An Ingress, a route or a webhook names a port that its Service does not have.

use porthole_model::graph::{Break, Reference, Relation};

use crate::families::broken_names::{meant_port, printed_ports};
use crate::families::wiring::{describe, described};
use crate::prelude::*;
use crate::texts::rules_route_port_missing as texts;

pub(super) const RULE: Rule = Rule {
    summary: texts::summary(),
    needs: "manifests; kubectl get ingress,svc -o yaml; kubectl describe ingress,svc",
    depth: Depth::Cause,
    site: &[Site::Entry, Site::Service],
    check: |input| {
        let broken = input.graph.references().iter().filter(|it| it.relation == Relation::Routes && it.broken() == Some(&Break::NoPort));
        let mut found: Vec<Candidate> = broken.filter_map(|reference| finding(input, reference)).collect();
        found.dedup_by(|a, b| a.subject == b.subject && a.also == b.also);
        found
    },
    ..Rule::DEFAULT
};

fn finding(cluster: &Cluster, reference: &Reference) -> Option<Candidate> {
    let (route, service) = (cluster.graph.spec(&reference.from)?, cluster.graph.spec(reference.targets.first()?)?);
    let field = reference.port.as_ref()?;
    let port = field.text()?;
    let ports = service.service_ports();
    let meant = meant_port(service, port);
    // ingress-nginx accepts the target port too, and may be the default class.
    let may_work = route.id.kind == Kind::Ingress
        && route.root.at("spec.ingressClassName").is_none()
        && ports.iter().any(|it| it.target.is_none_or(|target| target.text() == Some(port)));
    let title = say!(title, route = described(&route.id), port, name = service.name(), ports = printed_ports(service));
    let value = meant.and_then(|it| if field.int().is_some() { it.number.text() } else { it.name?.text() });
    let proof = Proof::new(field.span, say!(note_referenced_port))
        .and(meant.or(ports.first().copied())?.number.span, say!(note_port_service))
        .with_edit(value.and_then(|it| Edit::set(route, field, it)));
    Some(
        Candidate::warning(title)
            .confidence(if may_work { Confidence::Likely } else { Confidence::Certain })
            .about(&route.id)
            .also(vec![service.id.clone()])
            .why(say!(why))
            .fix(say!(fix, port))
            .run(describe(&service.id, say!(shows)))
            .proof(proof),
    )
}
