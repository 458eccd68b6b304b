//! An ingress controller logs a rejected setting only once. The error stands for as long as the route has that value.

use std::cell::LazyCell;

use porthole_catalogue::level::Level;
use porthole_model::cluster::Cluster;
use porthole_model::component::Role;
use porthole_model::graph::RouteNames;
use porthole_model::identity::role_of;
use porthole_model::log_fact::LogFact;
use porthole_model::object_ref::ObjectRef;
use porthole_model::spec::Node;

use crate::read::standing::Standing;
use crate::read::standing::logs::was_starting;
use crate::read::standing::ready::Sign;
use crate::read::standing::requests::flows_of;
use crate::read::{Message, Record};

/// Shorter values, such as `true`, appear in a message by chance.
const MIN_VALUE_LEN: usize = 6;

pub(in crate::read) fn reopen(cluster: &Cluster, messages: &mut [Message<'_>]) {
    let routes = LazyCell::new(|| RouteNames::new(&cluster.graph));
    for message in messages.iter_mut().filter(|message| message.statement.level >= Level::Error) {
        let Record::Log(fact @ LogFact { name: Some(name), .. }) = message.record else { continue };
        let pod = ObjectRef::pod(fact.namespace.as_deref(), name.as_str());
        // A controller that is starting has not loaded all its configuration yet.
        if !matches!(role_of(cluster, &pod), Some((Role::Ingress, _))) || was_starting(cluster, &pod, fact) == Some(true) {
            continue;
        }
        let Some(reference) = routes.find(&fact.message).iter().find(|reference| has_quoted_value(cluster, &reference.from, &fact.message))
        else {
            continue;
        };
        let backends =
            flows_of(cluster, &pod).filter(|backend| routes.find(&backend.backend).iter().any(|named| named.from == reference.from));
        let works_again = backends.flat_map(|backend| backend.last(1)).any(|last| !last.has_failed() && last.line > fact.last_span);
        if !works_again {
            (message.standing, message.harm) = (Standing::Recurring, Some(Sign::RejectedValue));
            message.statement.object = Some(reference.from.clone());
        }
    }
}

/// Only annotations count. The graph checks the references in the spec against the objects themselves.
fn has_quoted_value(cluster: &Cluster, route: &ObjectRef, message: &str) -> bool {
    let annotations = cluster.graph.spec(route).into_iter().flat_map(|spec| spec.root.select("metadata.annotations.*"));
    let values = annotations.filter_map(Node::text).flat_map(|list| list.split(',')).map(str::trim);
    let mut settings =
        values.filter(|value| value.len() >= MIN_VALUE_LEN && *value != route.name && Some(*value) != route.namespace.as_deref());
    settings.any(|value| message.split(['"', '\'', '\\', '(', ')']).any(|quoted| quoted == value))
}
