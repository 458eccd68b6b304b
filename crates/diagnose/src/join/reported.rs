//! An alert or the user's failed request follows from a fault of its object, or from an outage in its namespace.

use std::collections::BTreeMap;

use porthole_model::identity::{Basis, whole_of};

use crate::families::reported::{failed_request, is_reported, namespace_of, server_error};
use crate::families::survey::examined_application;
use crate::join::bare_counts::is_down;
use crate::join::faults::{Fault, Faults, Key};
use crate::join::{Edge, strength};
use crate::prelude::*;
use crate::texts::join as texts;

/// The outage of each namespace, as the index of its fault. `None` stands for the namespace that the user has examined.
type Outages = BTreeMap<Option<String>, Option<usize>>;

pub(super) fn edges(faults: &Faults<'_>) -> Vec<Edge> {
    let mut outages = Outages::new();
    faults.all.iter().filter_map(|symptom| edge(faults, symptom, &mut outages)).collect()
}

fn edge(faults: &Faults<'_>, symptom: &Fault<'_>, outages: &mut Outages) -> Option<Edge> {
    let (input, subject) = (faults.input, &symptom.subject);
    if !is_reported(input, symptom) {
        return None;
    }
    let fault_of = |id: ObjectRef| faults.with(&Key::Object(id)).next().map(|fault| fault.at);
    let cause = match subject.kind {
        Kind::Cluster | Kind::Namespace => outage(faults, symptom, outages),
        Kind::Service | Kind::Ingress => fault_of(subject.clone()).or_else(|| outage(faults, symptom, outages)),
        _ => fault_of(subject.clone()).or_else(|| fault_of(whole_of(input, subject))),
    };
    // The edge only adds an impact, so it leaves the confidence in the cause alone.
    let because = if symptom.has_tag(Tag::Alert) { say!(same_as_alert) } else { say!(same_as_request) };
    Some(Edge { cause: cause?, effect: symptom.at, because, basis: Basis::Proved })
}

/// The outage in the namespace of a symptom.
fn outage(faults: &Faults<'_>, symptom: &Fault<'_>, outages: &mut Outages) -> Option<usize> {
    let input = faults.input;
    let namespace = namespace_of(input, symptom);
    // Any other failure of an unknown address may come from the user's own network.
    if namespace.is_none() && !symptom.site().contains(&Site::Entry) && failed_request(input, symptom).and_then(server_error).is_none() {
        return None;
    }
    *outages.entry(namespace.map(str::to_owned)).or_insert_with(|| match namespace {
        Some(_) => strongest_outage(faults, namespace),
        None => strongest_outage(faults, examined_application(input)?.namespace.as_deref()),
    })
}

/// The strongest fault that fails requests in a namespace.
fn strongest_outage(faults: &Faults<'_>, namespace: Option<&str>) -> Option<usize> {
    let mut causes = Vec::new();
    for kind in [Kind::Pod, Kind::Deployment, Kind::StatefulSet, Kind::Service, Kind::Ingress] {
        let is_entry = matches!(kind, Kind::Service | Kind::Ingress);
        let all = faults.with(&Key::Kind(kind, namespace.map(str::to_owned)));
        causes.extend(all.filter(|cause| is_entry || cause.call.is_some() || is_down(faults, cause)));
    }
    causes.into_iter().max_by_key(|cause| (cause.has_tag(Tag::FailsRequests), strength(cause))).map(|cause| cause.at)
}
