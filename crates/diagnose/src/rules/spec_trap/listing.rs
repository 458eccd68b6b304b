//! A table shows a route, and the list of Services has none that it could send to.

use std::collections::BTreeSet;

use crate::families::wiring::{describe, described};
use crate::prelude::*;
use crate::texts::rules_spec_trap_listing as texts;

/// The kinds of routes whose backends are usually in their own namespace.
const ROUTES: [&str; 6] = ["Ingress", "IngressRoute", "IngressRouteTCP", "HTTPRoute", "GRPCRoute", "HTTPProxy"];

pub(super) fn findings(cluster: &Cluster) -> Vec<Candidate> {
    let Some(any_list) = cluster.scope.listings.iter().find(|it| it.kind == Kind::Service && it.complete && it.command_seen) else {
        return Vec::new();
    };
    let services = cluster.others_of(&Kind::Service).filter(|it| it.id.name != "kubernetes");
    let served: BTreeSet<Option<&str>> = services.map(|it| it.id.namespace.as_deref()).collect();
    let is_route =
        |it: &&Other| ROUTES.iter().any(|kind| it.id.kind.name().split('.').next().is_some_and(|own| own.eq_ignore_ascii_case(kind)));
    // Any other form names the backends, which the graph resolves.
    let is_row = |it: &&Other| cluster.graph.spec(&it.id).is_none_or(|spec| spec.form == Form::Row);
    let finding = |route: &Other| {
        let namespace = route.id.namespace.as_deref();
        let list = match namespace {
            Some(_) if !served.contains(&namespace) && !served.contains(&None) => cluster.scope.covering(&Kind::Service, namespace)?,
            None if served.is_empty() => any_list,
            _ => return None,
        };
        let row = route.sightings.first().copied().filter(|it| !cluster.provenance.is_collected(*it))?;
        Some(
            Candidate::info(say!(title, route = described(&route.id)))
                .likely()
                .about(&route.id)
                .why(say!(why))
                .fix(say!(fix))
                .run(describe(&route.id, say!(shows)))
                .proof(Proof::new(row, say!(note_route)).and(list.span, say!(note_list_services))),
        )
    };
    cluster.others.values().filter(is_route).filter(is_row).filter_map(finding).collect()
}
