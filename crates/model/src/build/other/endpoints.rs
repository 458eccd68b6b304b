//! The addresses in the description of Endpoints or an `EndpointSlice`, by API path. Source: kubectl's `describeEndpoints` and
//! `describeEndpointSliceV1`.

use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_read::parse::outline::{Field, find};

/// The label with which a slice names its Service.
const OWNER: &str = "kubernetes.io/service-name";

pub(super) fn read(described: &[Field], fields: &mut Map<String, Seen<String>>) {
    let children = |key: &str| find(described, key).into_iter().flat_map(|it| &it.children);
    let mut add = |path: String, value: &str, span| fields.insert(path, Seen::new(value.to_owned(), span));
    for (subset, field) in children("Subsets").filter(|it| it.key == "Addresses").enumerate() {
        for (at, address) in field.known().into_iter().flat_map(|it| it.split(',')).enumerate() {
            add(format!("subsets.{subset}.addresses.{at}.ip"), address.trim(), field.span);
        }
    }
    for (at, item) in children("Endpoints").enumerate() {
        let Some(address) = item.value.strip_prefix("- Addresses:") else { continue };
        add(format!("endpoints.{at}.addresses.0"), address.trim(), item.span);
        if let Some(ready) = item.child("Conditions").and_then(|it| it.child("Ready")).filter(|it| it.known().is_some()) {
            add(format!("endpoints.{at}.conditions.ready"), &ready.value, ready.span);
        }
    }
    for (label, span) in find(described, "Labels").into_iter().flat_map(Field::values) {
        if let Some((OWNER, service)) = label.split_once('=') {
            add(format!("metadata.labels.{OWNER}"), service, span);
        }
    }
}
