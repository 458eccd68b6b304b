//! The objects around a failing one that the text does not show, and that may hold the cause.

use porthole_catalogue::mention::missing;
use porthole_model::graph::{Relation, State};

use crate::prelude::*;

/// A finding about many pods quotes the same message for each.
const MAX_QUOTES: usize = 8;

/// The Secrets, `ConfigMaps` and Services that a candidate names and that the text does not show.
pub(crate) fn missing_objects(input: &Input<'_>, candidate: &Candidate) -> Vec<ObjectRef> {
    let mut all: Vec<ObjectRef> =
        candidate.objects().filter(|id| matches!(id.kind, Kind::Secret | Kind::ConfigMap | Kind::Service)).cloned().collect();
    for message in candidate.quotes(input).take(MAX_QUOTES) {
        all.extend(not_found_in(message.statement.text, &candidate.subject));
    }
    all.retain(|id| !input.others.contains_key(id));
    all
}

/// The object in the API server's error `secret "db" not found`.
pub fn not_found_in(message: &str, reporter: &ObjectRef) -> Option<ObjectRef> {
    let (resource, name) = missing(message)?;
    Some(ObjectRef { kind: Kind::parse(resource), namespace: reporter.namespace.clone(), name: name.to_owned() })
}

/// The custom resources that an object depends on, and that the text does not show.
pub fn unseen_dependencies<'a>(cluster: &'a Cluster, id: &ObjectRef) -> impl Iterator<Item = &'a ObjectRef> + use<'a> {
    let references = cluster
        .graph
        .references_from(id)
        .iter()
        .filter(|reference| reference.relation == Relation::DependsOn && reference.state == State::NotPasted);
    references.map(|reference| &reference.wanted)
}

/// The nearest custom resource that controls an object, and that the text does not show. A Helm release is no resource.
pub fn unseen_owner(cluster: &Cluster, id: &ObjectRef) -> Option<ObjectRef> {
    let is_resource = |owner: &ObjectRef| owner.kind.is_custom() && !owner.kind.name().contains(' ');
    // The mark of Argo CD usually has no namespace.
    cluster
        .owners(id)
        .find(|owner| is_resource(owner) && !cluster.others.contains_key(owner))
        .filter(|owner| owner.namespace.is_some() || id.namespace.is_none())
}
