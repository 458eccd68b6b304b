//! `metadata.managedFields` → who has written which fields, and when. Source: kubernetes.io, "Server-Side Apply", field management.

use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_base::time::Stamp;
use porthole_base::tree::{Tree, Value};
use porthole_read::parse::record::Object;

use crate::build::part::Part;
use crate::writes::MANAGED_FIELDS;

const MAX_MANAGERS: usize = 16;
const MAX_FIELDS: usize = 32;

/// Adds the entries about what an object declares, as `model/writes.rs` reads them.
pub(super) fn read(object: Object<'_>, fields: &mut Map<String, Seen<String>>, part: &mut Part) {
    let Some(written) = object.metadata.get("managedFields") else { return };
    let mut tree = Tree::default();
    let entries = written.unskipped(&mut tree).into_iter().flat_map(Value::children);
    for (number, entry) in entries.take(MAX_MANAGERS).enumerate() {
        let seen = |key: &str| entry.get(key).and_then(|value| Some(Seen::new(value.str()?.to_owned(), object.span(value))));
        let owned = owned_fields(entry);
        let Some(manager) = seen("manager").filter(|_| !owned.is_empty()) else { continue };
        if let Some(time) = seen("time") {
            part.observed(Stamp::parse(&time.value), time.span);
            fields.insert(format!("{MANAGED_FIELDS}.{number}.time"), time);
        }
        // This has the line on which the whole list begins.
        fields.insert(format!("{MANAGED_FIELDS}.{number}.fields"), Seen::new(owned.join(" "), object.span(written)));
        fields.insert(format!("{MANAGED_FIELDS}.{number}.manager"), manager);
    }
}

/// Such as `spec.replicas` and `data`.
fn owned_fields(entry: Value<'_>) -> Vec<String> {
    let below = |key: &str| entry.get("fieldsV1").and_then(|all| all.get(key));
    let of_spec = below("f:spec").into_iter().flat_map(Value::children).filter_map(|field| field.key().strip_prefix("f:"));
    let data = below("f:data").or_else(|| below("f:binaryData")).map(|_| "data".to_owned());
    of_spec.take(MAX_FIELDS).map(|key| format!("spec.{key}")).chain(data).collect()
}
