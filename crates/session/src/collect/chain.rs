//! Fetches the custom resources around what is failing, whatever their kind. Their specs can hold credentials, so little of them is kept.

use std::borrow::Cow;
use std::collections::BTreeSet;

use porthole_base::kind::Kind;
use porthole_base::span::Span;
use porthole_base::strings::is_name;
use porthole_diagnose::families::relatives::{not_found_in, unseen_dependencies, unseen_owner};
use porthole_diagnose::result::diagnosis::Diagnosis;
use porthole_model::cluster::Cluster;
use porthole_model::graph::Relation;
use porthole_model::graph::operators::{is_reference, producer_kinds, step_kinds};
use porthole_model::object_ref::ObjectRef;
use porthole_model::statement::statements_about;
use porthole_model::status::{SWITCHES, WANTED};
use serde_json::Value;

use crate::collect::follow_up::is_within;
use crate::collect::query::{Detail, Namespaces, Query, Subject};
use crate::collect::resources::Resource;

const METADATA: [&str; 8] =
    ["name", "namespace", "uid", "generation", "creationTimestamp", "deletionTimestamp", "labels", "ownerReferences"];
/// Endings of the keys under which a status repeats a spec or publishes values.
const COPIES: [&str; 4] = ["spec", "outputs", "atprovider", "template"];

/// The next references of the chains.
#[derive(Default)]
pub struct Relatives {
    pub queries: Vec<Query>,
    /// The kinds that objects refer to, and that the cluster does not serve.
    pub unknown_kinds: BTreeSet<String>,
}

/// The owners, dependencies, steps and producers of the objects in the incidents. `api_resources` is the output of that command.
pub fn relatives(cluster: &Cluster, diagnosis: &Diagnosis, api_resources: &str, namespaces: &Namespaces) -> Relatives {
    let listed = Resource::wanted(api_resources);
    let mut all = Relatives::default();
    for id in wanted(cluster, diagnosis) {
        let is_shown = cluster.others.contains_key(&id);
        let name = Some(id.name).filter(|name| !name.is_empty());
        if !is_within(id.namespace.as_deref(), namespaces) || !name.iter().chain(&id.namespace).all(|word| is_name(word)) {
            continue;
        }
        let resources = Resource::custom(api_resources, id.kind.name());
        if resources.is_empty() && name.is_some() && !is_shown {
            all.unknown_kinds.insert(id.kind.name().to_owned());
        }
        for resource in resources.into_iter().filter(|resource| listed.iter().all(|known| known.name() != resource.name())) {
            all.queries.push(Query::Detail(Detail { namespace: id.namespace.clone(), subject: Subject::Relative(resource, name.clone()) }));
        }
    }
    all
}

/// The most important first. An empty name stands for all objects of that kind in the namespace.
fn wanted(cluster: &Cluster, diagnosis: &Diagnosis) -> Vec<ObjectRef> {
    let mut all = Vec::new();
    for finding in diagnosis.incidents.iter().flat_map(|incident| incident.findings()).filter_map(|at| diagnosis.findings.get(at)) {
        let id = &finding.subject;
        all.extend(unseen_dependencies(cluster, id).cloned().chain(unseen_owner(cluster, id)));
        // The list of another kind has only the states of its objects, and not their references.
        let needed = cluster
            .graph
            .references_from(id)
            .iter()
            .filter(|reference| reference.relation == Relation::DependsOn)
            .map(|reference| &reference.wanted);
        all.extend(needed.chain([id]).filter(|id| has_only_state(cluster, id)).cloned());
        let reported = statements_about(cluster, id).into_iter().filter_map(|statement| not_found_in(statement.text, id));
        let mut kinds: Vec<&str> = step_kinds(&id.kind).collect();
        for missing in reported.filter(|missing| cluster.graph.operators.producer(missing).is_none()) {
            kinds.extend(producer_kinds(&missing.kind));
        }
        all.extend(kinds.into_iter().map(|kind| ObjectRef {
            kind: Kind::Other(kind.to_owned()),
            namespace: id.namespace.clone(),
            name: String::new(),
        }));
    }
    let mut seen = BTreeSet::new();
    all.retain(|id| seen.insert(id.clone()));
    all
}

fn has_only_state(cluster: &Cluster, id: &ObjectRef) -> bool {
    let is_of_list = |line: &Span| cluster.provenance.is_collected(*line);
    id.kind.is_custom() && cluster.others.get(id).is_some_and(|object| object.sightings.iter().all(is_of_list))
}

/// The part of a query's output that is recorded.
pub fn kept_output<'a>(query: &Query, output: &'a [u8]) -> Cow<'a, [u8]> {
    if !matches!(query, Query::Detail(Detail { subject: Subject::Relative(..), .. })) {
        return output.into();
    }
    let Ok(mut value) = serde_json::from_slice::<Value>(output) else { return Cow::default() };
    match value.get_mut("items").and_then(Value::as_array_mut) {
        Some(items) => items.retain_mut(|item| reduce(item, "", &is_kept)),
        None => _ = reduce(&mut value, "", &is_kept),
    }
    serde_json::to_vec_pretty(&value).unwrap_or_default().into()
}

/// Returns whether anything is left of the value.
pub(super) fn reduce(value: &mut Value, path: &str, is_kept: &dyn Fn(&str, &Value) -> bool) -> bool {
    match value {
        Value::Object(map) => {
            map.retain(|key, child| reduce(child, [path, ".", key].concat().trim_start_matches('.'), is_kept));
            !map.is_empty()
        }
        Value::Array(items) => {
            items.retain_mut(|item| reduce(item, path, is_kept));
            !items.is_empty()
        }
        _ => is_kept(path, value),
    }
}

pub(super) fn is_copy(path: &str) -> bool {
    path.split('.').any(|key| COPIES.iter().any(|end| key.to_ascii_lowercase().ends_with(end)))
}

fn is_kept(path: &str, _: &Value) -> bool {
    let mut steps = path.split('.');
    match steps.next() {
        Some("apiVersion" | "kind") => true,
        Some("metadata") => steps.next().is_some_and(|key| METADATA.contains(&key)),
        Some("status") => !is_copy(path),
        _ => is_reference(path) || WANTED.contains(&path) || SWITCHES.iter().any(|(switch, _)| *switch == path),
    }
}
