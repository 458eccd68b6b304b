//! Lists the custom kinds that no rule needs, so that a failing resource is found without an incident that leads to it. Only the name,
//! the owners and the state of each object are kept.

use std::collections::BTreeMap;

use porthole_base::order::SharedSort;
use porthole_model::status::{END_TIMES, SWITCHES};
use serde_json::Value;

use crate::collect::chain::{is_copy, reduce};
use crate::collect::query::{Detail, Namespaces, Query, Subject};
use crate::collect::resources::Resource;

/// The most kinds that are listed.
const MAX_KINDS: usize = 100;
/// A larger list takes too much memory to reduce.
const MAX_LIST_BYTES: usize = 32 << 20;
/// A longer value is no state, and may be a message or a credential.
const MAX_STATE_LEN: usize = 64;

/// Endings of kinds that hold credentials, sometimes in their names.
const CREDENTIALS: [&str; 4] = ["credentials", "passwords", "tokens", "authcodes"];
/// Endings of kinds with an object for each pod, image or run. Their lists are huge, and a failed run is no fault of the cluster.
const NUMEROUS: [&str; 8] = ["reports", "runs", "workflows", "endpoints", "identities", "images", "imagetags", "packagemanifests"];

const METADATA: [&str; 7] = ["name", "namespace", "uid", "generation", "creationTimestamp", "deletionTimestamp", "ownerReferences"];
const CONDITION_KEYS: [&str; 7] = ["type", "status", "reason", "message", "lastTransitionTime", "lastUpdateTime", "observedGeneration"];
/// Endings of the keys in a status that hold a state.
const STATES: [&str; 4] = ["phase", "state", "health", "status"];
/// Endings of the keys that hold a count or a flag.
const COUNTS: [&str; 5] = ["replicas", "instances", "observedgeneration", "ready", "healthy"];

/// The served custom kinds that the collection does not list in full.
pub struct OtherKinds {
    /// Each kind with its query, the most useful first.
    pub queries: Vec<(String, Query)>,
    /// The kinds beyond the limit, and those that are never requested.
    pub left_out: Vec<String>,
}

/// `api_resources` is the output of that command.
pub fn other_kinds(api_resources: &str, namespaces: &Namespaces) -> OtherKinds {
    let (mut wanted, unwanted): (Vec<_>, Vec<_>) = Resource::unlisted(api_resources).into_iter().partition(is_wanted);
    // A provider with hundreds of kinds must not use up the limit before a database operator with three.
    let mut group_sizes: BTreeMap<String, usize> = BTreeMap::new();
    for resource in &wanted {
        *group_sizes.entry(vendor(resource)).or_default() += 1;
    }
    wanted.order_by_key(|resource| group_sizes.get(&vendor(resource)).copied());
    let beyond_limit = wanted.split_off(wanted.len().min(MAX_KINDS));
    let query = |resource: Resource| {
        (resource.name().to_owned(), Query::Detail(Detail { namespace: None, subject: Subject::States(resource, namespaces.clone()) }))
    };
    OtherKinds {
        queries: wanted.into_iter().map(query).collect(),
        left_out: beyond_limit.iter().chain(&unwanted).map(|resource| resource.name().to_owned()).collect(),
    }
}

/// The end of its API group, such as `upbound.io`.
fn vendor(resource: &Resource) -> String {
    resource.name().rsplit('.').take(2).collect()
}

fn is_wanted(resource: &Resource) -> bool {
    let (plural, group) = resource.name().split_once('.').unwrap_or_default();
    plural != "secrets" && !group.starts_with("oauth.") && !CREDENTIALS.iter().chain(&NUMEROUS).any(|end| plural.ends_with(end))
}

/// The part of a list that is recorded, which is empty if the list is. `None` if the output cannot be read.
pub fn kept_states(output: &str) -> Option<Vec<u8>> {
    let mut list: Value = serde_json::from_str(Some(output).filter(|text| text.len() <= MAX_LIST_BYTES)?).ok()?;
    let items = list.get_mut("items")?.as_array_mut()?;
    items.retain_mut(|item| reduce(item, "", &is_kept));
    if items.is_empty() { Some(Vec::new()) } else { serde_json::to_vec_pretty(&list).ok() }
}

fn is_kept(path: &str, value: &Value) -> bool {
    let mut steps = path.split('.');
    let key = path.rsplit('.').next().unwrap_or_default();
    let ends_in = |endings: &[&str]| endings.iter().any(|end| key.to_ascii_lowercase().ends_with(end));
    let is_count = !value.is_string() && ends_in(&COUNTS);
    match steps.next() {
        Some("apiVersion" | "kind") => true,
        Some("metadata") => steps.next().is_some_and(|field| METADATA.contains(&field)),
        Some("status") if is_copy(path) => false,
        Some("status") if path.contains("onditions.") => CONDITION_KEYS.contains(&key),
        Some("status") => {
            let is_state = ends_in(&STATES) && value.as_str().is_some_and(|state| state.len() <= MAX_STATE_LEN);
            is_state || is_count || END_TIMES.contains(&path) || path == "status.instances.name"
        }
        // Without these, an object that was stopped on purpose would seem to fail.
        Some("spec") => is_count && value.is_number() || SWITCHES.iter().any(|(switch, _)| *switch == path),
        _ => false,
    }
}
