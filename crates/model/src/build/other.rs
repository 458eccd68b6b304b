//! Objects without a type of their own: keeps their fields as printed, or by API path.

use porthole_base::kind::Kind;
use porthole_base::order::Map;
use porthole_base::span::Seen;
use porthole_base::time::Stamp;
use porthole_read::parse::outline::{Field, find};
use porthole_read::parse::record::{Described, Object, Row};

use crate::build::custom;
use crate::build::flatten::flatten;
use crate::build::managed_fields;
use crate::build::part::Part;
use crate::cluster::Other;
use crate::object_ref::ObjectRef;

mod endpoints;

/// The kind of objects whose table does not reveal it. It contains a space, so no real kind can have this name.
pub(super) const CUSTOM: &str = "custom resource";

/// Whether a row of an unknown table shows its object's state, as columns of custom resources do.
pub(super) fn has_state_column(row: Row<'_>) -> bool {
    let has_detail = ["MESSAGE", "REASON", "STATUS", "AGE"].iter().any(|it| row.has(it));
    let has_version = row.has("VERSION") && row.has("STATUS");
    has_version
        || has_detail
            && ["READY", "SYNCED", "SUCCEEDED", "PROGRAMMED", "READYTOUSE", "STATE", "PHASE", "HEALTH"].iter().any(|it| row.has(it))
}

/// A row of a table.
pub(super) fn row(id: ObjectRef, row: Row<'_>) -> Option<Other> {
    if row.resource.is_empty() || row.name.is_empty() {
        return None;
    }
    let cells = row.iter().filter(|(column, _)| !matches!(*column, "NAME" | "NAMESPACE"));
    let mut fields: Map<String, Seen<String>> =
        cells.map(|(column, cell)| (column.to_owned(), Seen::new(cell.to_owned(), row.span))).collect();
    if row.cell("NAME").is_some_and(|name| name.ends_with(" (default)")) {
        fields.insert("DEFAULT".to_owned(), Seen::new("true".to_owned(), row.span));
    }
    Some(Other { id, fields, sightings: vec![row.span] })
}

/// CPU and memory usage, as printed by `kubectl top`.
pub(super) fn read_usage(fields: &mut Map<String, Seen<String>>, row: Row<'_>) {
    // This is the usage of a container, not of the pod.
    if row.cell("POD").is_some() {
        return;
    }
    for (column, cell) in row.iter().filter(|(column, _)| !matches!(*column, "NAME" | "NAMESPACE")) {
        let field = column.replace("(%)", "%");
        fields.insert(format!("usage.{field}"), Seen::new(cell.to_owned(), row.span));
    }
}

/// A description. The values of Secrets and `ConfigMaps` are left out.
pub(super) fn described_object(id: ObjectRef, it: &Described) -> Option<Other> {
    if it.resource.is_empty() || it.name.is_empty() {
        return None;
    }
    let mut fields = Vec::new();
    // The events themselves are read elsewhere. That there are none is worth recording.
    let is_kept =
        |field: &&Field| !matches!(field.key.as_str(), "" | "Name" | "Namespace") && (field.key != "Events" || field.value == "<none>");
    for field in it.fields.iter().filter(is_kept) {
        if matches!(id.kind, Kind::Secret | Kind::ConfigMap) && field.key == "Data" {
            continue;
        }
        // The items of a slice are read by API path, because each has its own readiness.
        if id.kind == Kind::EndpointSlice
            && field.key == "Endpoints"
            && field.children.iter().any(|it| it.value.starts_with("- Addresses:"))
        {
            continue;
        }
        let value = field.values().map(|(value, _)| value).collect::<Vec<_>>().join("\n");
        fields.push((field.key.clone(), Seen::new(value, field.span)));
        if field.key == "Conditions" {
            // `Conditions.Progressing` = `False ProgressDeadlineExceeded`, with the row as its place.
            for row in field.table().rows() {
                let text = [row.cell("Status"), row.cell("Reason")].into_iter().flatten().collect::<Vec<_>>().join(" ");
                if let Some(kind) = row.cell("Type") {
                    if let Some(message) = row.cell("Message") {
                        fields.push((format!("Conditions.{kind}.message"), Seen::new(message.to_owned(), row.span)));
                    }
                    fields.push((format!("Conditions.{kind}"), Seen::new(text, row.span)));
                }
            }
        }
        for child in field.children.iter().filter(|child| !child.key.is_empty()) {
            fields.push((format!("{}.{}", field.key, child.key), Seen::new(child.value.clone(), child.span)));
        }
        // The paths of an Ingress are listed below their host, and the terms of a volume below whether they are required.
        if matches!((&id.kind, field.key.as_str()), (Kind::Ingress, "Rules") | (Kind::PersistentVolume, "Node Affinity")) {
            for (at, line) in field.children.iter().flat_map(|host| &host.children).enumerate() {
                fields.push((format!("{}.{at}", field.key), Seen::new(line.raw.trim().to_owned(), line.span)));
            }
        }
    }
    let mut fields: Map<_, _> = fields.into_iter().collect();
    if id.kind == Kind::Service {
        ports(&mut fields, it);
    }
    if matches!(id.kind, Kind::Endpoints | Kind::EndpointSlice) {
        endpoints::read(&it.fields, &mut fields);
    }
    if id.kind == Kind::ResourceQuota {
        quota(&mut fields, it);
    }
    if id.kind == Kind::NetworkPolicy {
        policy(&mut fields, it);
    }
    custom::read(&it.fields, &mut fields);
    Some(Other { id, fields, sightings: vec![it.span] })
}

/// A Service has endpoints for each port: `Endpoints.http`. `Endpoints` is set if any port has some.
fn ports(fields: &mut Map<String, Seen<String>>, it: &Described) {
    let mut port = "";
    for field in &it.fields {
        if field.key == "Port" {
            let mut words = field.value.split_whitespace().filter(|word| *word != "<unset>");
            port = words.next().unwrap_or_default();
        }
        if field.key == "Endpoints" {
            fields.insert(format!("Endpoints.{port}"), Seen::new(field.value.clone(), field.span));
        }
    }
    if let Some(some) = it.fields.iter().find(|field| field.key == "Endpoints" && field.known().is_some()) {
        fields.insert("Endpoints".to_owned(), Seen::new(some.value.clone(), some.span));
    }
}

/// A quota's table `Resource  Used  Hard`, by API path.
fn quota(fields: &mut Map<String, Seen<String>>, it: &Described) {
    for row in it.fields.iter().filter(|field| field.key.is_empty()) {
        let mut cells = row.value.split_whitespace();
        if let (Some(resource), Some(used), Some(hard), None) = (cells.next(), cells.next(), cells.next(), cells.next())
            && hard.starts_with(|c: char| c.is_ascii_digit())
        {
            fields.insert(format!("status.used.{resource}"), Seen::new(used.to_owned(), row.span));
            fields.insert(format!("status.hard.{resource}"), Seen::new(hard.to_owned(), row.span));
        }
    }
}

/// The rules of a `NetworkPolicy`, by API path. Source: kubectl's `describeNetworkPolicySpec`.
fn policy(fields: &mut Map<String, Seen<String>>, it: &Described) {
    let Some(spec) = find(&it.fields, "Spec") else { return };
    if let Some(types) = spec.child("Policy Types") {
        for (at, kind) in types.value.split(", ").enumerate() {
            fields.insert(format!("spec.policyTypes.{at}"), Seen::new(kind.to_owned(), types.span));
        }
    }
    for (key, path) in [("Allowing ingress traffic", "spec.ingress"), ("Allowing egress traffic", "spec.egress")] {
        let mut rule = 0;
        for (at, line) in spec.child(key).into_iter().flat_map(|it| &it.children).enumerate() {
            let (field, value) = match line.key.as_str() {
                // `5432/TCP`; `<any>` stands for a rule without ports.
                "To Port" if !line.value.starts_with('<') => (format!("ports.{at}.port"), line.value.split('/').next().unwrap_or_default()),
                "To" => ("to".to_owned(), line.value.as_str()),
                "From" => ("from".to_owned(), line.value.as_str()),
                _ => {
                    rule += usize::from(line.value.starts_with("---"));
                    continue;
                }
            };
            fields.insert(format!("{path}.{rule}.{field}"), Seen::new(value.to_owned(), line.span));
        }
    }
}

/// Times of past observations, in contrast to expiry times of certificates and tokens.
const OBSERVED: [&str; 4] = ["metadata.creationTimestamp", "spec.renewTime", "status.lastScheduleTime", "status.completionTime"];

/// An API object.
pub(super) fn object(id: ObjectRef, it: Object<'_>, part: &mut Part) -> Other {
    let mut fields = flatten(it, &id.kind);
    // These are the most numerous, and only their controllers write them.
    if !matches!(id.kind, Kind::ReplicaSet | Kind::Job | Kind::Endpoints | Kind::EndpointSlice) && !id.kind.is_custom()
        || id.kind.name().ends_with("Route")
    {
        managed_fields::read(it, &mut fields, part);
    }
    let of_condition = |path: &str| path.starts_with("status.conditions.") && path.ends_with("Time");
    for (_, seen) in fields.iter().filter(|(path, _)| OBSERVED.contains(&path.as_str()) || of_condition(path)) {
        part.observed(Stamp::parse(&seen.value), seen.span);
    }
    Other { id, fields, sightings: vec![it.name_span()] }
}
